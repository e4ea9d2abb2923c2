//! The DaemonSet diagram: every node with its daemon Pod, or the reason that it has none.

mod labels;

use api::apps::v1::DaemonSet;
use api::core::v1::{Node, Pod};
use api::object::Key;
use base::{BTreeMap, Str};
use diagnosis::verdict::{CONTROL_PLANE_TAINT, Placement, PodState, Workload, WorkloadState};
use i18n::t;
use protocol::model::daemonset::{self as model, Exclusion};
use protocol::{Answer, Edge, Item, Model, State, StatusIcon};

use super::bounded::{dropped_item, has_problem, is_subject, is_system, listing, truncate};
use super::cluster::is_control_plane_node;
use super::{DiagramContent, DiagramContext, marked, says};
use crate::item::{fact, of_deleted_pod, of_object, of_pod, pairs};
use crate::memory::DELETED_POD_SHOWN;
use crate::order::counted;
use crate::status::{node_state, workload_state};
use crate::verdicts;

/// The maximum number of nodes shown.
const NODES_MAX: usize = 200;
/// With more nodes, no pane has space for their other Pods.
const BACKGROUND_NODES_MAX: usize = 12;
/// The maximum number of other Pods shown per node.
const BACKGROUND_PODS_MAX: usize = 6;

/// A [`Placement`], with the statuses to draw.
struct Row<'a> {
    key: Key,
    node: &'a Node,
    state: State,
    pod: Option<(&'a Pod, StatusIcon)>,
    exclusion: Option<Exclusion>,
}

/// Builds the items and summary of the DaemonSet diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let key = &cx.about.key;
    let (Some(set), Some(verdict)) =
        (cx.world.get::<DaemonSet>(key), cx.workload("DaemonSet", key))
    else {
        return DiagramContent::default();
    };
    let placements = Placement::all(cx.world, &verdict.subject);
    let mut nodes: Vec<Row<'_>> = placements.iter().filter_map(|it| Row::of(cx, it)).collect();
    base::sort::by(&mut nodes, |a, b| counted(&a.key.name, &b.key.name));

    let is_ready =
        |row: &&Row<'_>| row.exclusion.is_none() && matches!(row.pod, Some((_, StatusIcon::Ready)));
    let model = model::DaemonSet {
        ready: nodes.iter().filter(is_ready).count() as u32,
        eligible: verdict.replicas.desired,
        nodes: nodes.len() as u32,
        node_selector: pairs(set.spec.template.spec.node_selector.iter()),
    };
    let answer = answer(&verdict, &nodes, &model);

    let head = Item {
        state: workload_state(&verdict),
        facts: vec![fact("summary", t!("daemonset-view-summary"))],
        handles: vec![labels::selector_handle(key, &model.node_selector)],
        model: Model::DaemonSet(model),
        ..of_object(set, key)
    };

    let background =
        if nodes.len() <= BACKGROUND_NODES_MAX { other_pods(cx, set) } else { BTreeMap::new() };
    let has_subject = |row: &Row<'_>| {
        is_subject(cx.world, row.node) || row.pod.is_some_and(|(pod, _)| is_subject(cx.world, pod))
    };
    let dropped = truncate(&mut nodes, NODES_MAX, has_subject, |row| {
        has_problem(row.state.mark) || row.pod.is_some_and(|(_, mark)| has_problem(mark))
    });

    let mut items = vec![head.clone()];
    for row in &nodes {
        let others = background.get(&row.key.name).map_or(&[][..], Vec::as_slice);
        let node = row.node_item(set, others.len());
        let pods = row.pod_items(cx, set, &head.key, others);

        let parent = Some(node.key.clone());
        items.push(node);
        items.extend(pods.into_iter().map(|pod| Item { parent: parent.clone(), ..pod }));
    }
    items.extend(dropped_item(None, dropped, listing("Node", "", "")));
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Returns the unfinished Pods of the user's other workloads, by node.
fn other_pods<'a>(cx: &DiagramContext<'a>, set: &DaemonSet) -> BTreeMap<&'a Str, Vec<&'a Pod>> {
    let mut by_node: BTreeMap<&Str, Vec<&Pod>> = BTreeMap::new();
    for (key, pod) in cx.world.all::<Pod>() {
        if !is_system(&key.namespace) && !pod.has_finished() && !is_owned(pod, set) {
            by_node.entry(&pod.spec.node_name).or_default().push(pod);
        }
    }
    by_node
}

fn is_owned(pod: &Pod, set: &DaemonSet) -> bool {
    pod.metadata.owner_references.iter().any(|owner| owner.uid == set.metadata.uid)
}

impl<'a> Row<'a> {
    fn of(cx: &DiagramContext<'_>, placement: &'a Placement) -> Option<Row<'a>> {
        let node = placement.node.get::<Node>()?;
        let pod = placement.pod.as_ref().and_then(|pod| pod.get::<Pod>());
        Some(Row {
            key: Key::of(&node.metadata),
            node,
            state: node_state(node, cx.world.infra.machine(&node.metadata.name).powered),
            pod: pod.map(|pod| (pod, PodState::of(pod).icon())),
            exclusion: placement.exclusion.clone(),
        })
    }

    fn node_item(&self, set: &DaemonSet, other_pods: usize) -> Item {
        let note = match &self.exclusion {
            None if self.pod.is_some() => String::new(),
            None => t!("daemonset-view-no-pod").into(),
            Some(Exclusion::Taint(taint)) => t!("daemonset-view-not-tolerated", taint),
            Some(Exclusion::ControlPlaneTaint) => {
                t!("daemonset-view-not-tolerated", taint = CONTROL_PLANE_TAINT)
            }
            Some(_) => t!("daemonset-view-not-selected").into(),
        };

        let labels = labels::relevant(&set.spec.template.spec, self.node);
        let handles = labels::node_handles(&self.key, self.node, &labels);
        let model = model::DaemonNode {
            is_control_plane: is_control_plane_node(self.node),
            exclusion: self.exclusion.clone(),
            labels,
            other_pods: other_pods as u32,
        };
        Item {
            state: State { note, ..self.state.clone() },
            handles,
            model: Model::DaemonNode(Box::new(model)),
            ..of_object(self.node, &self.key)
        }
    }

    /// Returns the items for the daemon Pod, or for the one that was just deleted, and for the
    /// first of the `others`. `set_key` is the DaemonSet's item key.
    fn pod_items(
        &self,
        cx: &DiagramContext<'_>,
        set: &DaemonSet,
        set_key: &str,
        others: &[&Pod],
    ) -> Vec<Item> {
        let mut items = Vec::new();
        if let Some((pod, _)) = self.pod {
            let edges = vec![Edge { to: set_key.into(), word: String::new(), live: true }];
            items.push(Item { edges, ..of_pod(pod) });
        }

        let mut deleted = cx.world.memory.deleted_pods(cx.now, DELETED_POD_SHOWN);
        let deleted =
            deleted.find(|(pod, _)| pod.spec.node_name == self.key.name && is_owned(pod, set));
        items.extend(deleted.map(|(pod, _)| of_deleted_pod(cx.world, pod)));

        let background = others.iter().take(BACKGROUND_PODS_MAX).map(|pod| of_pod(pod));
        items.extend(background.map(|pod| Item { model: Model::BackgroundPod, ..pod }));
        items
    }
}

/// Puts the verdict into words, in terms of nodes where it can.
fn answer(verdict: &Workload, nodes: &[Row<'_>], counts: &model::DaemonSet) -> Answer {
    use WorkloadState::*;

    let name = verdict.subject.name();
    let answer = verdicts::workload(verdict);
    match verdict.state {
        TooFewPods | NotReady | NotReported => {
            let ready = counts.ready;
            let total = counts.eligible;
            Answer { text: t!("summary-daemonset-progress", name, ready, total), ..answer }
        }
        Complete => coverage(name, nodes, counts.eligible),
        Deleting
        | NotObserved
        | Paused
        | Rejected { .. }
        | Stalled
        | RollingOut
        | TooManyPods
        | NotAvailable
        | Held
        | Empty => answer,
    }
}

/// Says which nodes a complete DaemonSet leaves out. It has a ready Pod on `total` of them.
fn coverage(name: &str, nodes: &[Row<'_>], total: u32) -> Answer {
    // A taint is usually intended, so removing it is never suggested.
    let is_tainted =
        |row: &&Row<'_>| row.pod.is_none() && matches!(row.exclusion, Some(Exclusion::Taint(_)));
    if let Some(row) = nodes.iter().find(is_tainted) {
        return says(t!("summary-daemonset-tainted", name, node = row.key.name));
    }

    let mut exclusions = nodes.iter().filter_map(|row| row.exclusion.as_ref()).peekable();
    if exclusions.peek().is_none() {
        marked(StatusIcon::Ready, t!("summary-daemonset-all-nodes", name, total))
    } else if exclusions.all(|exclusion| *exclusion == Exclusion::ControlPlaneTaint) {
        marked(StatusIcon::Ready, t!("summary-daemonset-all-workers", name, total))
    } else {
        says(t!("summary-daemonset-some-nodes", name, total, nodes = nodes.len()))
    }
}
