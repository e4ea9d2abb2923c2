//! Scale-down: finds unneeded nodes, drains them and terminates their VMs.

use std::sync::Arc;

use api::core::v1::{Node, Pod};
use api::object::{Key, Kind, Object};
use api::policy::v1::Eviction;
use api::wire::{Request, Subresource, Verb};
use base::{BTreeMap, Duration, Str};
use client::cloud::{CloudRequest, GroupInfo};
use client::resources::{Resources, of_pod};
use client::{Cx, EventSpec, Plan, Write};

use super::drain::{movable, to_move};
use super::sim_node::SimulatedNode;
use super::{Autoscaler, FollowUp, Removal, has_ended, status_note};
use crate::nodes::{TO_BE_DELETED, UNINITIALIZED, is_ready, is_tainted, tainted, untainted};

/// How long a node must be unneeded before removal (`--scale-down-unneeded-time`).
const UNNEEDED: Duration = Duration::mins(10);
/// How long a NotReady node must be unneeded before removal (`--scale-down-unready-time`).
const UNREADY: Duration = Duration::mins(20);
/// The scale-down delay after a scale-up (`--scale-down-delay-after-add`).
const AFTER_GROWTH: Duration = Duration::mins(10);
/// The scale-down delay after a failed removal (`--scale-down-delay-after-failure`).
const AFTER_FAILURE: Duration = Duration::mins(3);
/// The utilization below which a node is a scale-down candidate.
const UTILIZATION_THRESHOLD: f64 = 0.5;
/// The maximum number of empty nodes removed at once.
const EMPTY_MAX: usize = 10;
/// How long rejected evictions are retried.
const EVICTION_TIMEOUT: Duration = Duration::mins(2);
/// How long evicted Pods may take to terminate.
const TERMINATION_TIMEOUT: Duration = Duration::mins(10);
const DISABLED: &str = "cluster-autoscaler.kubernetes.io/scale-down-disabled";

impl Autoscaler {
    /// Advances the node removals in progress.
    pub(super) fn advance_removals(&mut self, cx: &Cx<'_>, groups: &[GroupInfo], plan: &mut Plan) {
        // Remove taints left over from before a restart.
        for node in cx.nodes().all().filter(|node| is_tainted(node, TO_BE_DELETED)) {
            let name = &node.metadata.name;
            let is_ours = groups.iter().any(|group| group.nodes.contains(name));
            if !self.leaving.contains_key(name) && is_ours {
                plan.update(untainted(node, TO_BE_DELETED)).ignore_failure();
            }
        }
        for name in self.leaving.keys().cloned().collect::<Vec<_>>() {
            let leaving = &self.leaving[&name];
            let Some(node) = cx.nodes().named("", &name) else { continue };
            if leaving.termination_requested {
                continue;
            }
            let pods: Vec<&Pod> = to_move(cx, &name).collect();
            let waited = cx.now - leaving.since;
            let refused = pods.iter().any(|pod| pod.metadata.deletion_timestamp.is_none());
            if pods.is_empty() {
                self.terminate(node, plan);
            } else if waited > TERMINATION_TIMEOUT || refused && waited > EVICTION_TIMEOUT {
                self.leaving.remove(&name);
                self.failed = Some(cx.now);
                let text = "failed to drain the node, aborting ScaleDown";
                plan.event(node, "Warning", "ScaleDownFailed", text);
                plan.update(untainted(node, TO_BE_DELETED)).ignore_failure();
            } else {
                evict(pods, plan);
            }
        }
    }

    /// Finds unneeded nodes, and removes those that have been unneeded long enough.
    pub(super) fn shrink(&mut self, cx: &Cx<'_>, groups: &[GroupInfo], plan: &mut Plan) {
        // The groups that can shrink, each with the number of nodes that it can lose.
        let mut budgets: Vec<(&GroupInfo, usize)> = groups
            .iter()
            .map(|group| (group, self.budget(group)))
            .filter(|(_, n)| *n > 0)
            .collect();
        let found = self.find_unneeded(cx, &budgets);
        let before = std::mem::take(&mut self.unneeded);
        for (name, _) in &found {
            let since = before.get(name).copied().unwrap_or(cx.now);
            self.unneeded.insert(name.clone(), since);
        }
        let backoffs = |at: Option<base::Instant>, pause| at.is_some_and(|at| cx.now < at + pause);
        if backoffs(self.grown, AFTER_GROWTH) || backoffs(self.failed, AFTER_FAILURE) {
            return;
        }
        let ripe = |name: &Str| {
            let node = cx.nodes().named("", name)?;
            let wait = if is_ready(node) { UNNEEDED } else { UNREADY };
            (cx.now >= self.unneeded[name] + wait).then_some(node)
        };
        let ripe: Vec<(&Node, usize)> =
            found.iter().filter_map(|(name, pods)| Some((ripe(name)?, *pods))).collect();
        let mut may_go = |node: &&Node| {
            let removable =
                |(group, _): &&mut (&GroupInfo, usize)| group.nodes.contains(&node.metadata.name);
            let left = budgets.iter_mut().find(removable).filter(|(_, left)| *left > 0);
            left.map(|(_, left)| *left -= 1).is_some()
        };
        let empty = ripe.iter().filter(|(_, pods)| *pods == 0).map(|(node, _)| *node);
        let empty: Vec<&Node> = empty.filter(&mut may_go).take(EMPTY_MAX).collect();
        let draining = self.leaving.values().any(|leaving| !leaving.empty);
        for node in &empty {
            self.mark(cx, node, true, plan);
        }
        if empty.is_empty()
            && !draining
            && let Some((node, _)) = ripe.first()
        {
            self.mark(cx, node, false, plan);
        }
    }

    /// Returns how many more nodes the group can lose, besides removals in progress.
    fn budget(&self, group: &GroupInfo) -> usize {
        let leaves = |name: &&Str| {
            self.leaving.get(*name).is_some_and(|leaving| !leaving.termination_requested)
        };
        let leaving = group.nodes.iter().filter(leaves).count();
        group.size.saturating_sub(group.min + leaving)
    }

    /// Returns the underutilized nodes whose Pods fit elsewhere, each with its number of Pods to
    /// move.
    fn find_unneeded(&self, cx: &Cx<'_>, groups: &[(&GroupInfo, usize)]) -> Vec<(Str, usize)> {
        let mut found: Vec<(Str, usize)> = Vec::new();
        let mut sim_nodes: Option<BTreeMap<Str, SimulatedNode<'_>>> = None;
        for name in groups.iter().flat_map(|(group, _)| &group.nodes) {
            let Some(node) = cx.nodes().named("", name) else { continue };
            let candidate = !self.leaving.contains_key(name)
                && !is_tainted(node, UNINITIALIZED)
                && node.metadata.annotations.text(DISABLED) != Some("true")
                && used(cx, node).2 < UTILIZATION_THRESHOLD;
            let Some(pods) = movable(cx, name).filter(|_| candidate) else { continue };
            if pods.is_empty() {
                found.push((name.clone(), 0));
                if let Some(sim_nodes) = &mut sim_nodes {
                    sim_nodes.remove(name);
                }
                continue;
            }
            let sim_nodes = sim_nodes.get_or_insert_with(|| self.sim_nodes(cx, &found));
            let removed = sim_nodes.remove(name);
            let count = pods.len();
            if place_all(pods, sim_nodes) {
                found.push((name.clone(), count));
            } else {
                sim_nodes.extend(removed.map(|sim_node| (name.clone(), sim_node)));
            }
        }
        found
    }

    /// Returns the free capacity of the ready nodes that aren't being removed.
    fn sim_nodes<'a>(
        &self,
        cx: &Cx<'a>,
        without: &[(Str, usize)],
    ) -> BTreeMap<Str, SimulatedNode<'a>> {
        let stays = |node: &&Node| {
            let name = &node.metadata.name;
            is_ready(node)
                && !self.leaving.contains_key(name)
                && !without.iter().any(|(gone, _)| gone == name)
        };
        let nodes = cx.nodes().all().filter(stays);
        nodes.map(|node| (node.metadata.name.clone(), SimulatedNode::of(cx, node))).collect()
    }

    /// Begins to remove a node.
    fn mark(&mut self, cx: &Cx<'_>, node: &Node, empty: bool, plan: &mut Plan) {
        let name = &node.metadata.name;
        self.unneeded.remove(name);
        let leaving = Removal { since: cx.now, empty, termination_requested: false };
        self.leaving.insert(name.clone(), leaving);
        let pods: Vec<&Pod> = to_move(cx, name).collect();
        if empty {
            let text = format!("Scale-down: removing empty node {name:?}");
            plan.note(status_note("Normal", "ScaleDownEmpty", text));
        } else {
            let (cpu, memory, most) = used(cx, node);
            let resource = if cpu > memory { "cpu" } else { "memory" };
            let names: Vec<&str> = pods.iter().map(|pod| pod.metadata.name.as_str()).collect();
            let text = format!(
                "Scale-down: removing node {name}, utilization: {{{cpu} {memory} 0 0 {resource} {most}}}, \
                 pods to reschedule: {}",
                names.join(",")
            );
            plan.note(status_note("Normal", "ScaleDown", text));
        }
        let since = cx.now.unix_seconds().to_string();
        let text = "marked the node as toBeDeleted/unschedulable";
        let marked = EventSpec::new(node, "Normal", "ScaleDown", text);
        let text = "failed to mark the node as toBeDeleted/unschedulable: {error}";
        let failed = EventSpec::new(node, "Warning", "ScaleDownFailed", text);
        let node_marked = tainted(node, TO_BE_DELETED, since.into(), None);
        plan.update(node_marked).on_success(marked).on_failure(failed);
        if empty {
            self.terminate(node, plan);
        } else {
            evict(pods, plan);
        }
    }

    /// Requests the termination of a node's VM.
    fn terminate(&mut self, node: &Node, plan: &mut Plan) {
        let name = &node.metadata.name;
        let Some(leaving) = self.leaving.get_mut(name) else { return };
        leaving.termination_requested = true;
        let text = "failed to delete the node: {error}";
        let failed = EventSpec::new(node, "Warning", "ScaleDownFailed", text);
        plan.ask(CloudRequest::Terminate { node: name.clone() }).on_failure(failed);
        let (reason, text) = match leaving.empty {
            true => ("ScaleDownEmpty", format!("Scale-down: empty node {name} removed")),
            false => ("ScaleDown", format!("Scale-down: node {name} removed with drain")),
        };
        let node_event =
            EventSpec::new(node, "Normal", "ScaleDown", "node removed by cluster autoscaler");
        let notes = vec![node_event, status_note("Normal", reason, text)];
        self.after.push_back(FollowUp { notes, grown: None });
    }
}

/// Places either all of the Pods or none.
fn place_all<'a>(pods: Vec<&'a Pod>, sim_nodes: &mut BTreeMap<Str, SimulatedNode<'a>>) -> bool {
    let mut placed = Vec::new();
    for pod in pods {
        match sim_nodes
            .iter_mut()
            .find_map(|(name, sim_node)| sim_node.takes(pod).then(|| name.clone()))
        {
            Some(name) => placed.push(name),
            None => {
                for name in placed.iter().rev() {
                    sim_nodes.get_mut(name).expect("a Pod was placed on this node").remove_last();
                }
                return false;
            }
        }
    }
    true
}

/// Evicts the Pods that aren't already terminating.
fn evict(pods: Vec<&Pod>, plan: &mut Plan) {
    for pod in pods.into_iter().filter(|pod| pod.metadata.deletion_timestamp.is_none()) {
        let mut eviction = Eviction::default();
        let meta = Arc::make_mut(&mut eviction.metadata);
        meta.name = pod.metadata.name.clone();
        meta.namespace = pod.metadata.namespace.clone();
        let key = Key::of(&pod.metadata);
        let request = Request::new(Pod::INFO, &key, Verb::Create(Object::new(eviction)));
        let mut write = Write::new(request);
        let text = "deleting pod for node scale down";
        write.on(Subresource::Eviction).ignore_failure();
        write.on_success(EventSpec::new(pod, "Normal", "ScaleDown", text));
        plan.batch(vec![write]);
    }
}

/// Returns the requested fractions of a node's CPU and memory, and the larger of the two.
fn used(cx: &Cx<'_>, node: &Node) -> (f64, f64, f64) {
    let mut sum = Resources::default();
    for pod in cx.pods().on_node(&node.metadata.name).filter(|pod| !has_ended(pod)) {
        sum.add(&of_pod(&pod.spec, false));
    }
    let all = Resources::of(&node.status.allocatable);
    let share = |used: i64, all: i64| if all > 0 { used as f64 / all as f64 } else { 0.0 };
    let (cpu, memory) = (share(sum.cpu, all.cpu), share(sum.memory, all.memory));
    (cpu, memory, cpu.max(memory))
}
