//! The node resources diagram: the requests, limits and usage of a node's Pods, and a pending Pod
//! that doesn't fit.

use api::core::v1::{Node, Pod};
use api::object::Key;
use api::quantity::Quantity;
use i18n::t;
use protocol::{Answer, Gauge, Item, StatusIcon};

use super::{DiagramContent, DiagramContext, help, in_namespace, marked};
use crate::facts::Usage;
use crate::item::{fact, of_object, of_pod};
use crate::status::node_state;

/// The maximum number of Pods shown.
const PODS_MAX: usize = 110;
/// The number of bytes in a GiB.
const GIB: f64 = 1_073_741_824.0;

/// Builds the items and summary of the node resources diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let (world, name) = (cx.world, &cx.about.key.name);
    let Some(node) = world.get::<Node>(&cx.about.key) else { return DiagramContent::default() };
    let mut head = of_object(node, &cx.about.key);
    head.state = node_state(node, world.infra.machine(name).powered);
    let has = |what: &str| node.status.allocatable.get(what).cloned().unwrap_or_default();
    let (cpu, memory) = (milli(&has("cpu")), bytes(&has("memory")));
    let node_key = head.key.clone();
    let mut items = Vec::new();
    let usage = cx.facts.usage(name);
    let (mut requested, mut without_requests) = ((0, 0), 0);
    for (key, pod) in world.all::<Pod>().filter(|(_, pod)| pod.spec.node_name == *name) {
        if matches!(pod.status.phase.as_str(), "Succeeded" | "Failed") {
            continue;
        }
        let (pod_item, request) = pod_item(usage.get(key), pod);
        (requested.0, requested.1) = (requested.0 + request.0, requested.1 + request.1);
        without_requests += usize::from(request == (0, 0));
        if items.len() < PODS_MAX {
            items.push(Item { parent: Some(node_key.clone()), ..pod_item });
        }
    }
    let used = usage.values().fold((0, 0), |sum, one| (sum.0 + one.cpu, sum.1 + one.memory));
    head.gauges = vec![
        gauge(
            "CPU",
            requested.0,
            cpu,
            t!("node-resources-view-cpu", total = short_cores(cpu), used = short_cores(used.0)),
        ),
        gauge(
            "Memory",
            requested.1,
            memory,
            t!("node-resources-view-memory", total = gib_of(memory), used = gib_of(used.1)),
        ),
    ];
    let free = (cpu.saturating_sub(requested.0), memory.saturating_sub(requested.1));
    head.facts = vec![
        fact("free CPU", short_cores(free.0)),
        fact("free Memory", gib_of(free.1)),
        fact("allocatable CPU", short_cores(cpu)),
        fact("allocatable Memory", gib_of(memory)),
    ];
    let mut waiting = world.all::<Pod>().filter(|(_, pod)| pod.spec.node_name.is_empty());
    let stuck = waiting.find_map(|(key, pod)| {
        let (mut pod_item, request) = pod_item(None, pod);
        if request.0 > free.0 {
            let over = short_cores(request.0 - free.0);
            pod_item.facts = vec![
                fact("lacks", "CPU"),
                fact("over", t!("node-resources-view-over", amount = over)),
            ];
        } else if request.1 > free.1 {
            let over = gib_of(request.1 - free.1);
            pod_item.facts = vec![
                fact("lacks", "Memory"),
                fact("over", t!("node-resources-view-over", amount = over)),
            ];
        } else {
            return None;
        }
        Some((key, pod, pod_item, request))
    });
    let answer = match &stuck {
        Some((key, pod, _, request)) => {
            explain_insufficient(key, pod, name, *request, free, (cpu, memory))
        }
        None => Answer {
            why: match without_requests {
                0 => String::new(),
                all => t!("node-resources-view-no-requests", count = all),
            },
            ..marked(
                StatusIcon::Plain,
                t!(
                    "node-resources-view-free",
                    cpu = cores_of(free.0),
                    memory = gib_of(free.1),
                    name
                ),
            )
        },
    };
    items.extend(stuck.map(|(_, _, pod_item, _)| pod_item));
    items.insert(0, head);
    DiagramContent { items, answer, ..DiagramContent::default() }
}

pub(super) fn milli(quantity: &Quantity) -> u64 {
    quantity.milli_value().max(0) as u64
}

pub(super) fn bytes(quantity: &Quantity) -> u64 {
    quantity.value().max(0) as u64
}

/// Returns a Pod's item, with gauges for requests, limits and usage, and its requests as
/// (millicores, bytes).
fn pod_item(usage: Option<&Usage>, pod: &Pod) -> (Item, (u64, u64)) {
    let (requests, limits) = api::quota::pod_totals(&pod.spec);
    let of = |map: &api::Map<Quantity>, what: &str| map.get(what).cloned().unwrap_or_default();
    let request = (milli(&of(&requests, "cpu")), bytes(&of(&requests, "memory")));
    let most = (milli(&of(&limits, "cpu")), bytes(&of(&limits, "memory")));
    let usage = usage.copied().unwrap_or_default();
    let mut item = of_pod(pod);
    item.gauges = vec![
        gauge("CPU", request.0, most.0, cores_of(request.0)),
        gauge("Memory", request.1, most.1, gib_of(request.1)),
        gauge("CPU in use", usage.cpu, 0, cores_of(usage.cpu)),
        gauge("Memory in use", usage.memory, 0, gib_of(usage.memory)),
    ];
    (item, request)
}

fn gauge(name: &str, value: u64, max: u64, text: String) -> Gauge {
    Gauge { name: name.into(), value, max, text }
}

pub(super) fn short_cores(milli: u64) -> String {
    short(milli as f64 / 1e3)
}

fn cores_of(milli: u64) -> String {
    match milli {
        1_000 => "1 CPU".into(),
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

/// Explains why a pending Pod doesn't fit on the node. The tuples are (millicores, bytes).
fn explain_insufficient(
    key: &Key,
    pod: &Pod,
    node: &str,
    request: (u64, u64),
    free: (u64, u64),
    all: (u64, u64),
) -> Answer {
    let (wants, left) = match request.0 > free.0 {
        true => (cores_of(request.0), short_cores(free.0)),
        false => (gib_of(request.1), gib_of(free.1)),
    };
    let name = of_pod(pod).label;
    let text = t!("node-resources-view-insufficient", request = wants, name, node, left);
    let mut answer = marked(StatusIcon::Pending, text);
    answer.why = match request.0 > all.0 || request.1 > all.1 {
        true => t!("node-resources-view-too-large").into(),
        false => t!("node-resources-view-requests-count").into(),
    };
    let line = format!("kubectl describe pod {}{}", key.name, in_namespace(&key.namespace));
    answer.help.push(help(t!("shared-view-describe-pod"), line));
    answer
}
