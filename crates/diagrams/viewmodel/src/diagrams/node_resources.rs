//! The node resources diagram: the requests, limits and usage of a node's Pods, and a pending Pod
//! that doesn't fit.

use api::core::v1::{ContainerStatus, Node, Pod};
use api::quantity::Quantity;
use i18n::t;
use protocol::model::node_resources::{Capacity, Demand, NodeCapacity, PodResources};
use protocol::{Answer, Gauge, Item, Model};

use super::bounded::{is_system, keep_items, none_of};
use super::{DiagramContent, DiagramContext, overview, says};
use crate::facts::Usage;
use crate::handles;
use crate::item::{fact, of_object, of_pod};
use crate::status::node_state;

/// The maximum number of Pods shown.
const PODS_MAX: usize = 250;
/// The number of bytes in a GiB.
const GIB: f64 = 1_073_741_824.0;

/// An amount of each resource.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Amounts {
    cpu_millis: u64,
    memory_bytes: u64,
}

impl Amounts {
    fn of_list(list: &api::Map<Quantity>) -> Amounts {
        Amounts {
            cpu_millis: list.get("cpu").map_or(0, milli),
            memory_bytes: list.get("memory").map_or(0, bytes),
        }
    }

    fn of_usage(usage: &Usage) -> Amounts {
        Amounts { cpu_millis: usage.cpu, memory_bytes: usage.memory }
    }

    fn requested_by(pod: &Pod) -> Amounts {
        let (requests, _) = api::quota::pod_totals(&pod.spec);
        Amounts::of_list(&requests)
    }

    fn plus(self, other: Amounts) -> Amounts {
        Amounts {
            cpu_millis: self.cpu_millis.saturating_add(other.cpu_millis),
            memory_bytes: self.memory_bytes.saturating_add(other.memory_bytes),
        }
    }

    /// Subtracts each resource, down to 0.
    fn minus(self, other: Amounts) -> Amounts {
        Amounts {
            cpu_millis: self.cpu_millis.saturating_sub(other.cpu_millis),
            memory_bytes: self.memory_bytes.saturating_sub(other.memory_bytes),
        }
    }
}

/// Builds the items and summary of the node resources diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let world = cx.world;
    let name = &cx.about.key.name;
    let Some(node) = world.get::<Node>(&cx.about.key) else { return DiagramContent::default() };

    let mut head = of_object(node, &cx.about.key);
    head.state = node_state(node, world.infra.machine(name).powered);
    head.handles.push(handles::cordon(node));

    let usage = cx.facts.usage(name);
    let mut items = Vec::new();
    let mut requested = Amounts::default();
    let mut without_requests = 0;
    for (key, pod) in world.all::<Pod>() {
        if pod.spec.node_name != *name || pod.has_finished() {
            continue;
        }
        let request = Amounts::requested_by(pod);
        requested = requested.plus(request);
        without_requests += usize::from(request == Amounts::default());
        items.push(Item { parent: Some(head.key.clone()), ..pod_item(usage.get(key), pod, None) });
    }

    let allocatable = Amounts::of_list(&node.status.allocatable);
    let used = usage.values().map(Amounts::of_usage).fold(Amounts::default(), Amounts::plus);
    let resources = capacities(allocatable, requested, used);
    for (name, resource) in resource_names().into_iter().zip(&resources) {
        head.gauges.push(gauge(name, resource));
        head.facts.push(fact(&t!("node-resources-view-fact-free", name), resource.free.as_str()));
    }

    let mut omitted = none_of("Pod", "");
    omitted.listing.filter = name.to_string();
    keep_items(cx.world, &mut items, PODS_MAX, &mut omitted);
    let is_cordoned = node.spec.unschedulable;
    head.model = Model::NodeCapacity(Box::new(NodeCapacity { resources, is_cordoned, omitted }));

    let free = allocatable.minus(requested);
    let mut waiting = world.all::<Pod>().filter(|(_, pod)| pod.spec.node_name.is_empty());
    items.extend(waiting.find_map(|(_, pod)| too_large_pod(pod, free)));

    let (cpu, memory) = (cores_of(free.cpu_millis), gib_of(free.memory_bytes));
    let answer = overview::of_node(world, node).unwrap_or_else(|| Answer {
        why: match without_requests {
            0 => String::new(),
            count => t!("node-resources-view-no-requests", count),
        },
        ..says(t!("summary-node-free", cpu, memory, name))
    });

    items.insert(0, head);
    DiagramContent { items, answer, ..DiagramContent::default() }
}

pub(super) fn milli(quantity: &Quantity) -> u64 {
    quantity.milli_value().max(0) as u64
}

pub(super) fn bytes(quantity: &Quantity) -> u64 {
    quantity.value().max(0) as u64
}

fn resource_names() -> [&'static str; 2] {
    ["CPU", t!("cluster-view-memory")]
}

/// Describes the node's CPU and its memory.
fn capacities(allocatable: Amounts, requested: Amounts, used: Amounts) -> [Capacity; 2] {
    let free = allocatable.minus(requested);
    let cpu = Capacity {
        allocatable: allocatable.cpu_millis,
        requested: requested.cpu_millis,
        caption: t!(
            "node-resources-view-cpu",
            total = short_cores(allocatable.cpu_millis),
            used = short_cores(used.cpu_millis)
        ),
        free: short_cores(free.cpu_millis),
    };
    let memory = Capacity {
        allocatable: allocatable.memory_bytes,
        requested: requested.memory_bytes,
        caption: t!(
            "node-resources-view-memory",
            total = gib_of(allocatable.memory_bytes),
            used = gib_of(used.memory_bytes)
        ),
        free: gib_of(free.memory_bytes),
    };
    [cpu, memory]
}

/// Returns the item of a pending Pod, if its requests exceed what is free.
fn too_large_pod(pod: &Pod, free: Amounts) -> Option<Item> {
    let missing = Amounts::requested_by(pod).minus(free);
    let (index, amount) = if missing.cpu_millis > 0 {
        (0, short_cores(missing.cpu_millis))
    } else if missing.memory_bytes > 0 {
        (1, gib_of(missing.memory_bytes))
    } else {
        return None;
    };
    Some(pod_item(None, pod, Some((index, t!("node-resources-view-over", amount)))))
}

/// Returns a Pod's item, with its requests, limits and usage.
fn pod_item(usage: Option<&Usage>, pod: &Pod, shortage: Option<(u8, String)>) -> Item {
    let (requests, limits) = api::quota::pod_totals(&pod.spec);
    let request = Amounts::of_list(&requests);
    let limit = Amounts::of_list(&limits);
    let used = usage.map(Amounts::of_usage).unwrap_or_default();
    let resources = [
        demand(request.cpu_millis, limit.cpu_millis, used.cpu_millis, cores_of),
        demand(request.memory_bytes, limit.memory_bytes, used.memory_bytes, gib_of),
    ];

    let mut item = of_pod(pod);
    let used = [cores_of(used.cpu_millis), gib_of(used.memory_bytes)];
    for ((name, resource), used) in resource_names().into_iter().zip(&resources).zip(used) {
        let text = t!("node-resources-view-fact-pod", request = resource.text, used);
        item.facts.push(fact(name, text));
    }
    if let Some((index, text)) = &shortage {
        item.facts.push(fact(resource_names()[usize::from(*index)], text.as_str()));
    }

    let model = PodResources {
        resources,
        workload: crate::item::workload_name(pod).to_owned(),
        system: is_system(&item.namespace),
        oom_killed: pod.statuses().any(is_oom_killed),
        shortage,
    };
    Item { model: Model::PodResources(model), ..item }
}

fn demand(request: u64, limit: u64, used: u64, format: fn(u64) -> String) -> Demand {
    let format_if_any = |amount| if amount == 0 { String::new() } else { format(amount) };
    Demand {
        request,
        limit,
        used,
        text: format(request),
        limit_text: format_if_any(limit),
        excess_text: format_if_any(used.saturating_sub(request)),
    }
}

/// Returns whether a container was OOMKilled, and hasn't started again.
fn is_oom_killed(status: &ContainerStatus) -> bool {
    let state = if status.state.waiting.is_some() { &status.last_state } else { &status.state };
    state.terminated.as_ref().is_some_and(|ended| ended.reason == "OOMKilled")
}

fn gauge(name: &str, resource: &Capacity) -> Gauge {
    let Capacity { allocatable, requested, caption, .. } = resource;
    Gauge { name: name.into(), value: *requested, max: *allocatable, text: caption.clone() }
}

pub(super) fn short_cores(milli: u64) -> String {
    short(milli as f64 / 1e3)
}

fn cores_of(milli: u64) -> String {
    match milli {
        // Two decimals would round these to 0.
        1..10 => format!("{milli}m CPU"),
        _ => format!("{} CPU", short_cores(milli)),
    }
}

pub(super) fn gib_of(bytes: u64) -> String {
    if bytes < 1 << 30 {
        format!("{} MiB", bytes >> 20)
    } else {
        format!("{} GiB", short(bytes as f64 / GIB))
    }
}

/// Formats a number with at most two decimals.
fn short(number: f64) -> String {
    let text = format!("{number:.2}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}
