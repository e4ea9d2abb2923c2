//! A node as a shelf: what its pods ask for, what they use and may use, and the pod that does not fit.

use api::core::v1::{Node, Pod};
use api::object::Key;
use api::quantity::Quantity;
use i18n::t;
use protocol::{Answer, Gauge, Item, StatusIcon};

use super::{DiagramContext, Picture, help, in_namespace, marked};
use crate::facts::Usage;
use crate::item::{fact, of_object, of_pod};
use crate::status::node_state;

/// Pods that are drawn.
const PODS_MAX: usize = 110;
/// Pods that are looked through for those on the node.
const GIB: f64 = 1_073_741_824.0;

/// Draws it.
pub fn draw(look: &DiagramContext<'_>) -> Picture {
    let (world, name) = (look.world, &look.about.key.name);
    let Some(node) = world.get::<Node>(&look.about.key) else { return Picture::default() };
    let mut head = of_object(node, &look.about.key);
    head.state = node_state(node, world.infra.machine(name).powered);
    let has = |what: &str| node.status.allocatable.get(what).cloned().unwrap_or_default();
    let (cpu, memory) = (milli(&has("cpu")), bytes(&has("memory")));
    let holder = head.key.clone();
    let mut items = Vec::new();
    let usage = look.facts.usage(name);
    let (mut asked, mut modest) = ((0, 0), 0);
    for (key, pod) in world.all::<Pod>().filter(|(_, pod)| pod.spec.node_name == *name) {
        if matches!(pod.status.phase.as_str(), "Succeeded" | "Failed") {
            continue;
        }
        let (block, ask) = block(usage.get(key), pod);
        (asked.0, asked.1) = (asked.0 + ask.0, asked.1 + ask.1);
        modest += usize::from(ask == (0, 0));
        if items.len() < PODS_MAX {
            items.push(Item { parent: Some(holder.clone()), ..block });
        }
    }
    let used = usage.values().fold((0, 0), |sum, one| (sum.0 + one.cpu, sum.1 + one.memory));
    head.gauges = vec![
        gauge(
            "CPU",
            asked.0,
            cpu,
            t!("node-resources-view-cpu", total = short_cores(cpu), used = short_cores(used.0)),
        ),
        gauge(
            "Memory",
            asked.1,
            memory,
            t!("node-resources-view-memory", total = gib_of(memory), used = gib_of(used.1)),
        ),
    ];
    let free = (cpu.saturating_sub(asked.0), memory.saturating_sub(asked.1));
    head.facts = vec![
        fact("free CPU", short_cores(free.0)),
        fact("free Memory", gib_of(free.1)),
        fact("allocatable CPU", short_cores(cpu)),
        fact("allocatable Memory", gib_of(memory)),
    ];
    let mut waiting = world.all::<Pod>().filter(|(_, pod)| pod.spec.node_name.is_empty());
    let stuck = waiting.find_map(|(key, pod)| {
        let (mut block, ask) = block(None, pod);
        if ask.0 > free.0 {
            let over = short_cores(ask.0 - free.0);
            block.facts = vec![
                fact("lacks", "CPU"),
                fact("over", t!("node-resources-view-over", amount = over)),
            ];
        } else if ask.1 > free.1 {
            let over = gib_of(ask.1 - free.1);
            block.facts = vec![
                fact("lacks", "Memory"),
                fact("over", t!("node-resources-view-over", amount = over)),
            ];
        } else {
            return None;
        }
        Some((key, pod, block, ask))
    });
    let answer = match &stuck {
        Some((key, pod, _, ask)) => misfit(key, pod, name, *ask, free, (cpu, memory)),
        None => Answer {
            why: match modest {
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
    items.extend(stuck.map(|(_, _, block, _)| block));
    items.insert(0, head);
    Picture { items, answer, ..Picture::default() }
}

pub(super) fn milli(quantity: &Quantity) -> u64 {
    quantity.milli_value().max(0) as u64
}

pub(super) fn bytes(quantity: &Quantity) -> u64 {
    quantity.value().max(0) as u64
}

/// A pod with what it asks for, may use and uses.
fn block(usage: Option<&Usage>, pod: &Pod) -> (Item, (u64, u64)) {
    let (requests, limits) = api::quota::pod_totals(&pod.spec);
    let of = |map: &api::Map<Quantity>, what: &str| map.get(what).cloned().unwrap_or_default();
    let ask = (milli(&of(&requests, "cpu")), bytes(&of(&requests, "memory")));
    let most = (milli(&of(&limits, "cpu")), bytes(&of(&limits, "memory")));
    let usage = usage.copied().unwrap_or_default();
    let mut item = of_pod(pod);
    item.gauges = vec![
        gauge("CPU", ask.0, most.0, cores_of(ask.0)),
        gauge("Memory", ask.1, most.1, gib_of(ask.1)),
        gauge("CPU in use", usage.cpu, 0, cores_of(usage.cpu)),
        gauge("Memory in use", usage.memory, 0, gib_of(usage.memory)),
    ];
    (item, ask)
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

/// With at most two decimals.
fn short(number: f64) -> String {
    let text = format!("{number:.2}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Why a waiting pod does not fit.
fn misfit(
    key: &Key,
    pod: &Pod,
    node: &str,
    ask: (u64, u64),
    free: (u64, u64),
    all: (u64, u64),
) -> Answer {
    let (wants, left) = match ask.0 > free.0 {
        true => (cores_of(ask.0), short_cores(free.0)),
        false => (gib_of(ask.1), gib_of(free.1)),
    };
    let name = of_pod(pod).label;
    let text = t!("node-resources-view-insufficient", request = wants, name, node, left);
    let mut answer = marked(StatusIcon::Pending, text);
    answer.why = match ask.0 > all.0 || ask.1 > all.1 {
        true => t!("node-resources-view-too-large").into(),
        false => t!("node-resources-view-requests-count").into(),
    };
    let line = format!("kubectl describe pod {}{}", key.name, in_namespace(&key.namespace));
    answer.help.push(help(t!("shared-view-describe-pod"), line));
    answer
}
