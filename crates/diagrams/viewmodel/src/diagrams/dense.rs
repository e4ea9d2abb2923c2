//! The All nodes diagram: every node or Pod of a large cluster as a grid cell, grouped so that
//! related failures appear together.
//!
//! The selected node and the first failed nodes are also sent as items with their Pods. In a small
//! cluster, all nodes are.

mod cells;
mod census;

use api::core::v1::{Node, Pod};
use api::object::Key;
use base::Instant;
use diagnosis::verdict::PodCounts;
use i18n::t;
use protocol::model::cluster::{ALL_NODES, ListedNode, NodeCount};
use protocol::{Answer, GridOptions, Grouping, Item, Kind, Model, StatusIcon};

use super::bounded::{keep_pods, none_of, overflow_item, placed_pod};
use super::lost_node::Timers;
use super::{Diagram, DiagramContext, Extent, Subject, marked};
use crate::canvas::Canvas;
use crate::handles;
use crate::item::{fact, of_object, plain};
use crate::order::counted;
use crate::status::{is_down, node_state};
use crate::world::{ChangedObject, World};
use census::PodStats;

/// Up to this many nodes are drawn as items instead of a grid.
const LISTED_NODES_MAX: usize = 24;
/// The maximum number of nodes listed beside the grid.
const DOWN_MAX: usize = 16;
/// The maximum number of Pods sent for all listed nodes together.
const PODS_MAX: usize = 1_200;

/// The state of the All nodes diagram.
#[derive(Default)]
pub struct AllNodes {
    stats: PodStats,
}

impl Diagram for AllNodes {
    fn touched(&mut self, touched: &ChangedObject) {
        self.stats.touched(touched);
    }

    fn covers(&self, _: &Subject, extent: Extent<'_>) -> bool {
        extent.namespace.is_empty() || extent.has_pods
    }

    fn draw(&mut self, cx: &DiagramContext<'_>, canvas: &mut Canvas) -> Answer {
        self.stats.count(cx.world);
        let lists_all = cx.grid_options == GridOptions::default()
            && cx.world.keys("Node").nth(LISTED_NODES_MAX).is_none();
        let grid = cells::grid(cx, &self.stats);
        let nodes = count_nodes(cx.world);
        let summary = summary(&nodes, cx.grid_options.group, &self.stats.counts);

        let mut items = Vec::from_iter(count_item(nodes));
        items.extend(self.listed_nodes(cx, lists_all));
        canvas.replace(items);
        canvas.cells((!lists_all).then_some(grid));
        summary
    }
}

impl AllNodes {
    /// Returns the items for the listed nodes, ranked, and for their Pods.
    fn listed_nodes(&self, cx: &DiagramContext<'_>, lists_all: bool) -> Vec<Item> {
        let world = cx.world;
        let state = |key: &Key, node| node_state(node, world.infra.machine(&key.name).powered);
        let pod = cx
            .wanted
            .filter(|subject| subject.kind == "Pod")
            .and_then(|subject| world.get::<Pod>(&subject.key));
        let selected_node =
            cx.wanted.filter(|subject| subject.kind == "Node").map(|subject| &subject.key.name);
        let wanted_node =
            if lists_all { None } else { selected_node.or(pod.map(|pod| &pod.spec.node_name)) };

        // The selected node comes first, and then those that are down.
        let is_other = |key: &Key| wanted_node != Some(&key.name);
        let is_listed =
            |&(key, node): &(&Key, _)| lists_all || !is_other(key) || is_down(&state(key, node));
        let mut nodes: Vec<(&Key, &Node)> = world.all::<Node>().filter(is_listed).collect();
        base::sort::by(&mut nodes, |(a, _), (b, _)| {
            is_other(a).cmp(&is_other(b)).then_with(|| counted(&a.name, &b.name))
        });
        let hidden = if lists_all { 0 } else { nodes.len().saturating_sub(DOWN_MAX) };
        nodes.truncate(nodes.len() - hidden);

        let pods_max = PODS_MAX / nodes.len().max(1);
        let mut items =
            Vec::from_iter((hidden > 0).then(|| overflow_item("omitted/nodes", hidden, hidden)));
        for (rank, (key, node)) in (0..).zip(nodes) {
            let mut item = Item { state: state(key, node), rank, ..of_object(node, key) };
            item.handles.push(handles::cordon(node));
            let load = self.stats.load(&key.name);
            if is_down(&item.state) {
                item.state.note = downtime(node, cx.now).unwrap_or(item.state.note);
                Timers::of(cx, node, &mut load.pods.iter()).add_to(&mut item, cx.now);
            }

            let mut listed = ListedNode {
                pod_count: t!("grid-pod-count", count = load.pods.len()),
                is_cordoned: node.spec.unschedulable,
                omitted: none_of("Pod", ""),
            };
            listed.omitted.listing.filter = key.name.to_string();
            item.facts.push(fact(t!("grid-hosts"), listed.pod_count.as_str()));

            // Always include the selected Pod, however many Pods the node has.
            let selected = pod.filter(|pod| pod.spec.node_name == key.name);
            let mut pods: Vec<&Pod> = load.pods.iter().filter_map(|key| world.get(key)).collect();
            pods.retain(|pod| selected.is_none_or(|selected| !std::ptr::eq(selected, *pod)));
            // Beside a grid, only the first node shows its Pods.
            let limit = if lists_all || rank == 0 { pods_max } else { 0 };
            keep_pods(world, &mut pods, limit, &mut listed.omitted);

            let parent = item.key.clone();
            items.push(Item { model: Model::ListedNode(listed), ..item });
            items.extend(selected.into_iter().chain(pods).map(|pod| pod_item(pod, &parent)));
        }
        items
    }
}

fn count_nodes(world: &World) -> NodeCount {
    let mut count = NodeCount::default();
    for (key, node) in world.all::<Node>() {
        let state = node_state(node, world.infra.machine(&key.name).powered);
        count.all += 1;
        count.ready += u32::from(state.mark == StatusIcon::Ready);
    }
    count
}

/// Returns the item that counts the nodes, if there are any.
fn count_item(count: NodeCount) -> Option<Item> {
    let item = plain(ALL_NODES, Kind::Object, &t!("grid-node-count", count = count.all));
    (count.all > 0).then_some(Item { model: Model::NodeCount(count), ..item })
}

/// Returns the item of a Pod on a node. An ellipsis replaces the node's name at the end of a static
/// Pod's name, because the node is drawn around it.
fn pod_item(pod: &Pod, parent: &str) -> Item {
    let mut item = placed_pod(pod, parent);
    let is_static = pod.metadata.owner_references.iter().any(|owner| owner.kind == "Node");
    if is_static && let Some(start) = item.name.strip_suffix(pod.spec.node_name.as_str()) {
        item.label = format!("{start}…");
    }
    item
}

/// Returns the summary: how many of the objects in the grid are ready.
fn summary(nodes: &NodeCount, group: Grouping, pods: &PodCounts) -> Answer {
    let (kind, ready, all) = match group {
        Grouping::Zone => ("node", nodes.ready, nodes.all),
        Grouping::Owner | Grouping::Namespace => ("pod", pods.ready(), pods.live()),
    };
    let mark = if ready == all { StatusIcon::Ready } else { StatusIcon::Creating };
    marked(mark, t!("summary-grid", kind, ready, all, unready = all - ready))
}

/// Formats how long a node has been NotReady, counted from when the control plane noticed.
fn downtime(node: &Node, now: Instant) -> Option<String> {
    let ready = node.ready_condition().filter(|ready| ready.status != "True");
    let since = ready?.last_transition_time?.instant();
    let minutes = now.since(since).as_secs_f64() as u64 / 60;
    Some(if minutes == 0 { "NotReady".into() } else { t!("grid-not-ready-for", minutes) })
}
