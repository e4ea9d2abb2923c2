//! Scale-up: finds unschedulable Pods and estimates how many nodes they need.

use api::core::v1::Pod;
use api::object::Key;
use base::{BTreeMap, Duration, Str};
use client::cloud::{CloudRequest, GroupInfo};
use client::resources::{Resources, of_pod};
use client::{Cx, EventSpec, Plan};

use super::sim_node::{SimulatedNode, has_inter_pod_constraints};
use super::{Autoscaler, FollowUp, status_note};
use crate::nodes::{UNINITIALIZED, is_ready, is_tainted};

/// How long the scheduler may take to use a new node.
const SETTLING: Duration = Duration::secs(60);
/// The minimum interval between identical events for a Pod.
const EVENT_INTERVAL: Duration = Duration::mins(5);
const AT_MAX: &str = "max node group size reached";
const RESTS: &str = "in backoff after failed scale-up";

/// The estimated result of scaling up one group.
struct ScaleUpOption<'g, 'a> {
    group: &'g GroupInfo,
    /// The number of nodes to add.
    count: usize,
    /// The Pods that would become schedulable.
    helped: Vec<&'a Pod>,
    /// The sum of the unrequested CPU and memory fractions of the new nodes.
    waste: f64,
}

impl Autoscaler {
    /// Adds nodes for unschedulable Pods. Returns `true` if there are any.
    ///
    /// One group scales up per scan. Pods that it doesn't help wait for the next scan.
    pub(super) fn grow(&mut self, cx: &Cx<'_>, groups: &[GroupInfo], plan: &mut Plan) -> bool {
        let waiting: Vec<&Pod> =
            cx.pods().on_node("").filter(|pod| is_unschedulable(pod)).collect();
        if waiting.is_empty() {
            return false;
        }
        let sim_nodes: Vec<SimulatedNode<'_>> =
            groups.iter().map(|group| SimulatedNode::new_machine(cx, group)).collect();
        let (without_volume, waiting): (Vec<&Pod>, Vec<&Pod>) =
            waiting.into_iter().partition(|pod| lacks_volume(pod).is_some());
        for pod in without_volume {
            if let Some(why) = lacks_volume(pod) {
                let text = format!("pod didn't trigger scale-up: {} {why}", groups.len());
                self.say_seldom(cx, pod, text, plan);
            }
        }
        let waiting = self.still_unschedulable(cx, groups, &sim_nodes, waiting);
        let mut best: Option<ScaleUpOption<'_, '_>> = None;
        // For each Pod, the groups' rejection reasons and whether any group fits.
        let mut verdicts: Vec<(Vec<String>, bool)> = vec![Default::default(); waiting.len()];
        for (group, sim_node) in groups.iter().zip(&sim_nodes) {
            if self.in_backoff(cx.now, &group.name) {
                verdicts.iter_mut().for_each(|(reasons, _)| reasons.push(RESTS.to_owned()));
                continue;
            }
            let growth = estimate(group, sim_node, &waiting, &mut verdicts);
            let is_better = best.as_ref().is_none_or(|best| growth.waste < best.waste);
            if growth.count > 0 && is_better {
                best = Some(growth);
            }
        }
        for (pod, (reasons, _)) in waiting.iter().zip(verdicts).filter(|(_, (_, helped))| !helped) {
            if !reasons.is_empty() {
                let text = format!("pod didn't trigger scale-up: {}", counted(reasons));
                self.say_seldom(cx, pod, text, plan);
            }
        }
        if let Some(ScaleUpOption { group, count, helped, .. }) = &best {
            self.ask_for(cx, group, *count, helped, plan);
        }
        best.is_some()
    }

    fn ask_for(
        &mut self,
        cx: &Cx<'_>,
        group: &GroupInfo,
        count: usize,
        helped: &[&Pod],
        plan: &mut Plan,
    ) {
        let GroupInfo { name, size: old, max, .. } = group;
        let new = old + count;
        let sizes = format!("{new} instead of {old} (max: {max})");
        let text = format!("Scale-up: setting group {name} size to {sizes}");
        plan.note(status_note("Normal", "ScaledUpGroup", text));
        let text = format!("Scale-up failed for group {name}: {{error}}");
        let failed = status_note("Warning", "FailedToScaleUpGroup", text);
        let request = CloudRequest::Grow { group: name.clone(), size: new };
        plan.ask(request).on_failure(failed);
        let text = format!("Scale-up: group {name} size set to {sizes}");
        let mut notes = vec![status_note("Normal", "ScaledUpGroup", text)];
        let text =
            Str::from(format!("pod triggered scale-up: [{{{name} {old}->{new} (max: {max})}}]"));
        let note = |pod: &&Pod| EventSpec::new(*pod, "Normal", "TriggeredScaleUp", text.clone());
        notes.extend(helped.iter().map(note));
        self.after.push_back(FollowUp { notes, grown: Some(name.clone()) });
        self.grown = Some(cx.now);
    }

    /// Returns the Pods that fit neither on existing nodes nor on upcoming ones.
    fn still_unschedulable<'a>(
        &self,
        cx: &Cx<'a>,
        groups: &[GroupInfo],
        empty: &[SimulatedNode<'a>],
        pods: Vec<&'a Pod>,
    ) -> Vec<&'a Pod> {
        let (mut coming, mut settled) = (Vec::new(), Vec::new());
        let known: BTreeMap<&str, _> =
            cx.nodes().all().map(|n| (n.metadata.name.as_str(), n)).collect();
        for (group, empty) in groups.iter().zip(empty) {
            let comes =
                |name: &&Str| !known.contains_key(name.as_str()) && !self.is_lost(cx.now, name);
            let booting = group.nodes.iter().filter(comes);
            coming.extend(booting.map(|_| empty.clone()));
        }
        for node in known.into_values() {
            let born = node.metadata.creation_timestamp;
            let young = born.is_none_or(|at| cx.now < at.instant() + SETTLING);
            let starts = is_tainted(node, UNINITIALIZED) || young;
            if starts {
                coming.push(SimulatedNode::of(cx, node));
            } else if is_ready(node) {
                settled.push(SimulatedNode::of(cx, node));
            }
        }
        let Some(first) = groups.first() else { return Vec::new() };
        let mut pods: Vec<&Pod> = by_size(first, &pods).into_iter().map(|(_, pod)| pod).collect();
        pods.retain(|pod| {
            let soon = coming.iter_mut().any(|sim_node| sim_node.takes(pod));
            // Trust the scheduler's result for Pods with inter-Pod constraints.
            !soon
                && (has_inter_pod_constraints(pod)
                    || !settled.iter_mut().any(|sim_node| sim_node.takes(pod)))
        });
        pods
    }

    fn say_seldom(&mut self, cx: &Cx<'_>, pod: &Pod, text: String, plan: &mut Plan) {
        let (key, text) = (Key::of(&pod.metadata), Str::from(text));
        let known = self.last_messages.get(&key);
        if known.is_some_and(|(last_messages, at)| {
            *last_messages == text && cx.now < *at + EVENT_INTERVAL
        }) {
            return;
        }
        plan.event(pod, "Normal", "NotTriggerScaleUp", text.clone());
        self.last_messages.insert(key, (text, cx.now));
    }
}

/// Estimates how many nodes the group should add, within its maximum, and which Pods they would
/// fit.
fn estimate<'g, 'a>(
    group: &'g GroupInfo,
    empty: &SimulatedNode<'a>,
    waiting: &[&'a Pod],
    verdicts: &mut [(Vec<String>, bool)],
) -> ScaleUpOption<'g, 'a> {
    let free = group.max.saturating_sub(group.size);
    let mut fresh: Vec<SimulatedNode<'_>> = Vec::new();
    let mut helped = Vec::new();
    let mut needs = Resources::default();
    for (at, pod) in by_size(group, waiting) {
        let (reasons, is_helped) = &mut verdicts[at];
        if free == 0 {
            reasons.push(AT_MAX.to_owned());
            continue;
        }
        let mut sim_node = empty.clone();
        let refusals = sim_node.refusals(pod);
        if !refusals.is_empty() {
            reasons.extend(refusals);
            continue;
        }
        *is_helped = true;
        if !fresh.iter_mut().any(|sim_node| sim_node.takes(pod)) {
            if fresh.len() == free {
                continue;
            }
            sim_node.take(pod);
            fresh.push(sim_node);
        }
        needs.add(&of_pod(&pod.spec, false));
        helped.push(pod);
    }
    let count = fresh.len();
    let idle = |need: i64, of: i64| {
        let all = (of * count as i64).max(1) as f64;
        (all - need as f64) / all
    };
    let waste = idle(needs.cpu, group.cpu_milli) + idle(needs.memory, group.memory);
    ScaleUpOption { group, count, helped, waste }
}

/// Returns the Pods with their indexes, ordered by the fraction of a node that they request,
/// largest first.
fn by_size<'a>(group: &GroupInfo, pods: &[&'a Pod]) -> Vec<(usize, &'a Pod)> {
    let mut pods: Vec<(usize, &Pod)> = pods.iter().copied().enumerate().collect();
    base::sort::by_key(&mut pods, |(_, pod)| {
        let needs = of_pod(&pod.spec, false);
        let share = |need: i64, of: i64| need.saturating_mul(1_000) / of.max(1);
        -(share(needs.cpu, group.cpu_milli) + share(needs.memory, group.memory))
    });
    pods
}

/// Whether the scheduler has found no node for the Pod.
fn is_unschedulable(pod: &Pod) -> bool {
    let placed = pod.status.conditions.iter().find(|c| c.type_ == "PodScheduled");
    pod.metadata.deletion_timestamp.is_none()
        && placed.is_some_and(|c| c.status == "False" && c.reason == "Unschedulable")
}

/// Returns the scheduler's volume-related failure reason, if a new node would fail in the same way.
fn lacks_volume(pod: &Pod) -> Option<&str> {
    let placed = pod.status.conditions.iter().find(|c| c.type_ == "PodScheduled")?;
    let (_, why) = placed.message.split_once("nodes are available: ")?;
    let why = why.split(". ").next().unwrap_or(why).trim_end_matches('.');
    let is_claim = why.starts_with("persistentvolumeclaim ");
    (is_claim || why == "pod has unbound immediate PersistentVolumeClaims").then_some(why)
}

/// How many groups have each reason: `1 Insufficient cpu, 2 max node group size reached`.
fn counted(reasons: Vec<String>) -> String {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    reasons.into_iter().for_each(|reason| *counts.entry(reason).or_default() += 1);
    let mut counted: Vec<String> =
        counts.into_iter().map(|(reason, count)| format!("{count} {reason}")).collect();
    base::sort::naturally(&mut counted);
    counted.join(", ")
}
