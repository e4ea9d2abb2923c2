//! The nodes with their handles, and the Pods on them.

use api::core::v1::{Node, Pod};
use api::object::Key;
use base::{BTreeMap, Str};
use i18n::t;
use protocol::model::shop::Part;
use protocol::{Fault, Handle, HandleKind, Item, Listing, Overflow, json_string};

use super::traffic::Traffic;
use super::{Scope, part, pods};
use crate::diagrams::DiagramContext;
use crate::diagrams::bounded::{dropped_item, listing, truncate, truncate_pods};
use crate::diagrams::cluster::is_control_plane_node;
use crate::diagrams::node_resources::milli;
use crate::item::of_object;
use crate::status::{is_down, node_state, pod_problem};
use crate::world::World;

/// The maximum number of nodes that are sent, and of Pods on each and without a node.
const NODES_MAX: usize = 8;
const PODS_MAX: usize = 12;

/// Returns the nodes, the namespace's Pods, and the counts of those that aren't sent.
pub fn items(cx: &DiagramContext<'_>, scope: &Scope<'_>, traffic: &Traffic<'_>) -> Vec<Item> {
    let world = cx.world;
    let namespace = &scope.key.namespace;
    let mut pods_by_node: BTreeMap<&str, Vec<&Pod>> = BTreeMap::new();
    for pod in scope.pods.iter().filter(|pod| !pods::is_being_scheduled(pod, cx.now)) {
        pods_by_node.entry(&pod.spec.node_name).or_default().push(pod);
    }

    // If some nodes have to be left out, those with Pods of the namespace stay.
    let has_pods = |key: &Key| pods_by_node.contains_key(key.name.as_str());
    let workers =
        world.all::<Node>().filter(|(key, it)| !is_control_plane_node(it) || has_pods(key));
    let mut nodes: Vec<_> = workers.collect();
    let is_failing = |(key, node): &&(&Key, &Node)| {
        is_down(&node_state(node, world.infra.machine(&key.name).powered))
    };
    let failing = nodes.iter().filter(is_failing).count();
    let hidden = truncate(&mut nodes, NODES_MAX, |_| false, |(key, _)| has_pods(key)).hidden;
    let failing = (failing - nodes.iter().filter(is_failing).count()) as u32;

    let mut items = Vec::new();
    let mut add_pods = |parent: Option<&Item>, mut pods: Vec<&Pod>| {
        let parent_key = parent.map(|node| node.key.as_str());
        let dropped = truncate_pods(world, &mut pods, PODS_MAX);
        for pod in pods {
            let item = pods::item(cx, scope, traffic, pod);
            items.push(Item { parent: parent_key.map(Into::into), ..item });
        }
        dropped
    };

    let requested = requested_cpu(world, &nodes);
    let template = pods::template(world, scope);
    let mut frames = Vec::new();
    for (key, node) in nodes {
        let mut item = node_item(world, key, node, requested[&key.name]);
        if let Some(template) = template
            && world.infra.machine(&key.name).powered
        {
            item.handles.push(start_pod(world, template, &key.name));
        }

        let pods = pods_by_node.remove(key.name.as_str()).unwrap_or_default();
        let on_node = Listing { filter: key.name.to_string(), ..listing("Pod", namespace, "") };
        let more = dropped_item(Some(&item.key), add_pods(Some(&item), pods), on_node);
        frames.push(item);
        frames.extend(more);
    }

    let mut unsent = add_pods(None, pods_by_node.remove("").unwrap_or_default());
    for pod in pods_by_node.values().flatten() {
        unsent.hidden += 1;
        unsent.failing += u32::from(pod_problem(pod).is_some());
    }
    frames.extend(dropped_item(None, unsent, listing("Pod", namespace, "")));
    let hidden_nodes = Overflow { hidden, failing, ..Overflow::default() };
    frames.extend(dropped_item(None, hidden_nodes, listing("Node", "", "")));

    frames.extend(items);
    frames
}

fn node_item(world: &World, key: &Key, node: &Node, requested_millis: u64) -> Item {
    let name = &key.name;
    let item = of_object(node, key);
    let is_on = world.infra.machine(name).powered;
    let (label, fault) = if is_on {
        (t!("shop-handle-unplug", name), Fault::NodeOff(item.key.clone()))
    } else {
        (t!("handle-plug", name), Fault::NodeOn(item.key.clone()))
    };

    let allocatable = node.status.allocatable.get("cpu").map_or(0, milli);
    let percent = requested_millis.saturating_mul(100).checked_div(allocatable).unwrap_or(0);
    Item {
        state: node_state(node, is_on),
        model: part(Part::Node { cpu_percent: percent.try_into().unwrap_or(u32::MAX) }),
        handles: vec![Handle::fault(HandleKind::Power, label, fault)],
        is_deletable: false,
        ..item
    }
}

/// Returns the millicores that the Pods of all namespaces request on each of these nodes.
fn requested_cpu(world: &World, nodes: &[(&Key, &Node)]) -> BTreeMap<Str, u64> {
    let mut totals: BTreeMap<Str, u64> =
        nodes.iter().map(|(key, _)| (key.name.clone(), 0)).collect();
    for (_, pod) in world.all::<Pod>().filter(|(_, pod)| !pod.has_finished()) {
        if let Some(total) = totals.get_mut(&pod.spec.node_name) {
            let (requests, _) = api::quota::pod_totals(&pod.spec);
            *total = total.saturating_add(requests.get("cpu").map_or(0, milli));
        }
    }
    totals
}

/// Returns the handle that runs a Pod with the image and labels of `template` on a node.
fn start_pod(world: &World, template: &Pod, node: &str) -> Handle {
    let namespace = &template.metadata.namespace;
    let (family, _) = pods::split_name(template);
    let is_free =
        |name: &String| world.object("Pod", &Key::new(namespace.clone(), name.as_str())).is_none();
    let name = (1..).map(|number| format!("{family}-{number}")).find(is_free).unwrap_or_default();

    let image = template.spec.containers.first().map_or("", |container| &container.image);
    let image = format!("--image={image}");
    let pairs = template.metadata.labels.iter().map(|(key, value)| format!("{key}={value}"));
    let labels = format!("--labels={}", Vec::from_iter(pairs).join(","));
    let overrides = format!(r#"--overrides={{"spec":{{"nodeName":{}}}}}"#, json_string(node));

    let mut words = vec!["run", &name, &image];
    if !template.metadata.labels.is_empty() {
        words.push(&labels);
    }
    words.push(&overrides);
    Handle::new(HandleKind::StartPod, t!("shop-handle-start", node), namespace, &words)
}
