//! The DaemonSet controller: runs one Pod on every eligible node.
//!
//! Upstream: `pkg/controller/daemon/daemon_controller.go`.
//!
//! Known deviations:
//! - Of several ControllerRevisions with the current template, the newest is used. The others aren't
//!   deleted before they exceed the history limit.

use std::sync::Arc;

use api::apps::v1::{ControllerRevision, DaemonSet, DaemonSetStatus};
use api::codec::Value;
use api::core::v1::{Node, Pod, Toleration};
use api::daemon_fit::{self, Eligibility, node_of};
use api::evidence::{Input, Outcome};
use api::hash::pod_template_hash;
use api::meta::v1::ObjectMeta;
use api::object::{Key, Kind, KindInfo};
use api::selector::Selector;
use api::well_known::CONTROLLER_REVISION_HASH;
use base::{BTreeMap, Duration, HashMap, Instant, Str, lit};
use client::owner::selects;
use client::{Counted, Cx, Delta, Enqueue, EventSpec, Failure, Plan, Reconcile, Reconciled, Write};

use crate::{claim, min_ready, pods, revisions, template};

mod placement;
mod rollout;

/// The deprecated annotation that holds the template generation.
const GENERATION: &str = "deprecated.daemonset.template.generation";
const GENERATION_LABEL: &str = "pod-template-generation";
/// The maximum number of Pods created or deleted per reconcile.
const BURST_MAX: usize = 250;

/// The DaemonSet controller.
#[derive(Clone, Default)]
pub struct DaemonSets {
    /// The backoff for replacing failed Pods, per DaemonSet and node.
    failures: HashMap<(Key, Str), Failures>,
}

/// The failed-Pod backoff of one DaemonSet on one node.
#[derive(Clone, Copy, Debug)]
struct Failures {
    last: Instant,
    wait: Duration,
}

/// The initial backoff for replacing failed Pods. It doubles up to the maximum below.
const WAIT_FIRST: Duration = Duration::secs(1);
const WAIT_MAX: Duration = Duration::mins(15);

impl Reconcile for DaemonSets {
    fn name(&self) -> &'static str {
        "daemon-set-controller"
    }

    fn source(&self) -> &'static str {
        "daemonset-controller"
    }

    fn watches(&self) -> Vec<&'static KindInfo> {
        vec![DaemonSet::INFO, Pod::INFO, Node::INFO, ControllerRevision::INFO]
    }

    fn workers(&self) -> usize {
        2
    }

    fn on_delta(&mut self, cx: &Cx<'_>, delta: &Delta, queue: &mut Enqueue) {
        if delta.is::<DaemonSet>() {
            queue.add(delta.key());
        } else if delta.is::<Pod>() {
            claim::owners_of::<DaemonSet>(cx, delta, queue, is_selected);
        } else if delta.is::<ControllerRevision>() {
            // A new revision that has an owner is normally this controller's own work.
            if !delta.added() || delta.meta().controller().is_none() {
                claim::owners_of::<DaemonSet>(cx, delta, queue, is_selected);
            }
        } else if delta.is::<Node>() {
            node_changed(cx, delta, queue);
        }
    }

    fn reconcile(&mut self, cx: &Cx<'_>, key: &Key) -> Reconciled {
        let Some(set) = cx.daemon_sets().get(key) else { return Reconciled::done() };
        let Ok(selector) = Selector::of(&set.spec.selector) else {
            return claim::invalid_selector(set).into();
        };

        let mut plan = Plan::settled();
        if selector.is_everything() {
            let message =
                "This daemon set is selecting all pods. A non-empty selector is required.";
            plan.event(set, "Warning", "SelectingAll", message);
            return plan.ends(claim::invalid_selector(set));
        }
        if set.metadata.deletion_timestamp.is_some() {
            return plan.done();
        }

        let claimed = claim::claim::<Pod>(cx, set, &selector);
        plan.batch(claimed.writes);
        let history = revisions::history(cx, set, &selector, &mut plan);
        let Some(hash) = current_hash(cx, set, &history, &mut plan) else {
            let message = "The revision's name is taken, so the controller tries another hash";
            return plan.ends(Outcome::waiting(set, "status.collisionCount", message));
        };

        let mut sync = DaemonSetSync::new(cx, set, hash, claimed.owned, plan, &mut self.failures);
        placement::record_ineligible(set, &sync.nodes, &mut sync.plan);

        // A rolling update counts unavailable Pods, so it waits until every node has the right
        // number of Pods.
        let rollout = if sync.manage() { sync.roll() } else { Outcome::DONE };
        let backoff = std::mem::replace(&mut sync.backoff, Outcome::DONE);
        let availability = sync.write_status();
        sync.prune_history(&history);
        sync.plan.ends(backoff.or(availability).or(rollout))
    }

    /// A refused Pod ends the plan before its status write. Upstream writes the status regardless,
    /// so that DESIRED shows how many Pods are missing.
    fn failed(&mut self, cx: &Cx<'_>, key: &Key, failure: &Failure) -> Plan {
        let is_pod = failure.request.kind == Pod::INFO;
        let Some(set) = cx.daemon_sets().get(key).filter(|_| is_pod) else {
            return Plan::settled();
        };
        let Ok(selector) = Selector::of(&set.spec.selector) else { return Plan::settled() };

        let mut discarded = Plan::settled();
        let history = revisions::history(cx, set, &selector, &mut discarded);
        let Some(hash) = current_hash(cx, set, &history, &mut discarded) else {
            return Plan::settled();
        };
        let owned = claim::claim::<Pod>(cx, set, &selector).owned;

        let mut sync =
            DaemonSetSync::new(cx, set, hash, owned, Plan::settled(), &mut self.failures);
        // The runner has the outcome: the refusal.
        _ = sync.write_status();
        sync.plan
    }

    fn reset(&mut self) {
        self.failures.clear();
    }
}

fn is_selected(set: &DaemonSet, meta: &ObjectMeta) -> bool {
    Selector::of(&set.spec.selector).is_ok_and(|selector| selects(&selector, meta))
}

/// Enqueues only the DaemonSets that the node change affects.
fn node_changed(cx: &Cx<'_>, delta: &Delta, queue: &mut Enqueue) {
    let before = delta.before::<Node>();
    let after = delta.after::<Node>();
    if let (Some(old), Some(new)) = (before, after) {
        let is_unchanged =
            old.metadata.labels == new.metadata.labels && old.spec.taints == new.spec.taints;
        if is_unchanged {
            return;
        }
    }

    for set in cx.daemon_sets().all() {
        let before = before.map(|node| daemon_fit::eligibility(&set.spec.template.spec, node));
        let after = after.map(|node| daemon_fit::eligibility(&set.spec.template.spec, node));
        if before != after {
            queue.of(&set.metadata);
        }
    }
}

/// Returns the hash of the current template's ControllerRevision, creating or renumbering the
/// revision if needed.
///
/// On a hash collision, raises `status.collisionCount` and returns `None`. That write triggers a
/// reconcile with another hash.
fn current_hash(
    cx: &Cx<'_>,
    set: &DaemonSet,
    history: &[&ControllerRevision],
    plan: &mut Plan,
) -> Option<Str> {
    let data = revisions::data(&set.spec.template);
    if let Some(existing) = revisions::reuse(history, &data, plan) {
        let hash = existing
            .metadata
            .labels
            .get(CONTROLLER_REVISION_HASH)
            .unwrap_or(&existing.metadata.name);
        return Some(hash.clone());
    }

    let collisions = set.status.collision_count;
    let hash = pod_template_hash(&set.spec.template.to_json(), collisions);
    if revisions::collides(cx, &set.metadata, &hash, &data) {
        let mut new = set.clone();
        Arc::make_mut(&mut new.status).collision_count =
            Some(collisions.unwrap_or(0).saturating_add(1));
        plan.status(new);
        return None;
    }

    let number = revisions::next_number(history);
    plan.create(revisions::new(set, &set.spec.template, number, CONTROLLER_REVISION_HASH, &hash))
        .ignore_exists();
    Some(hash.into())
}

/// The state of one DaemonSet reconcile.
struct DaemonSetSync<'a> {
    cx: Cx<'a>,
    set: &'a DaemonSet,
    hash: Str,
    /// Every node, with its eligibility for the DaemonSet's Pod.
    nodes: Vec<(&'a Node, Eligibility)>,
    by_node: BTreeMap<Str, Vec<&'a Pod>>,
    plan: Plan,
    failures: &'a mut HashMap<(Key, Str), Failures>,
    /// The wait before a failed Pod is replaced.
    backoff: Outcome,
}

impl<'a> DaemonSetSync<'a> {
    fn new(
        cx: &Cx<'a>,
        set: &'a DaemonSet,
        hash: Str,
        owned: Vec<&'a Pod>,
        plan: Plan,
        failures: &'a mut HashMap<(Key, Str), Failures>,
    ) -> Self {
        let nodes = cx
            .nodes()
            .all()
            .map(|node| (node, daemon_fit::eligibility(&set.spec.template.spec, node)))
            .collect();

        let mut by_node = BTreeMap::<_, Vec<_>>::new();
        for pod in owned {
            // A terminal Pod that is being deleted can be replaced immediately.
            if pod.has_finished() && pod.metadata.deletion_timestamp.is_some() {
                continue;
            }
            by_node.entry(node_of(pod)).or_default().push(pod);
        }

        DaemonSetSync { cx: *cx, set, hash, nodes, by_node, plan, failures, backoff: Outcome::DONE }
    }

    /// Creates and deletes Pods so that each eligible node has one. Returns `true` if nothing had
    /// to change.
    fn manage(&mut self) -> bool {
        let mut missing = Vec::new();
        let mut surplus: Vec<&Pod> = Vec::new();
        let mut nodes_desired = 0;
        let mut nodes_with_pod = 0;
        let nodes = std::mem::take(&mut self.nodes);
        for &(node, Eligibility { should_run, may_stay }) in &nodes {
            let pods = self.by_node.get(&node.metadata.name).cloned().unwrap_or_default();
            nodes_desired += usize::from(should_run || may_stay && !pods.is_empty());
            nodes_with_pod += usize::from(!pods.is_empty());
            if !may_stay {
                surplus.extend(pods.iter().filter(|pod| pod.metadata.deletion_timestamp.is_none()));
            } else if pods.is_empty() {
                if should_run {
                    missing.push(node.metadata.name.clone());
                }
            } else {
                self.collect_surplus(&node.metadata.name, pods, &mut surplus);
            }
        }
        self.nodes = nodes;
        self.plan.counted(Counted::Nodes, nodes_desired, nodes_with_pod);

        for (name, pods) in &self.by_node {
            let is_node_gone = !name.is_empty() && self.cx.nodes().named("", name).is_none();
            // Delete unscheduled Pods whose node is gone. The Pod garbage collector handles
            // scheduled ones.
            if is_node_gone {
                surplus.extend(pods.iter().filter(|pod| pod.spec.node_name.is_empty()));
            }
        }

        let settled = missing.is_empty() && surplus.is_empty();
        self.create(&missing);
        self.delete(surplus);
        settled
    }

    /// Marks a node's duplicate and terminal Pods for deletion.
    fn collect_surplus(&mut self, node: &Str, pods: Vec<&'a Pod>, surplus: &mut Vec<&'a Pod>) {
        let mut running = Vec::new();
        for pod in pods.into_iter().filter(|pod| pod.metadata.deletion_timestamp.is_none()) {
            let name = Key::of(&pod.metadata);
            if pod.status.phase == "Failed" {
                // Without a backoff, a kubelet that rejects the Pod would cause a hot loop.
                if let Some(wait) = self.remaining_backoff(node) {
                    self.plan.again(wait);
                    let message = "The controller replaces a failed Pod after a backoff";
                    self.backoff.merge(Outcome::waiting_for(
                        self.set,
                        Input::of(pod, "status.phase"),
                        message,
                    ));
                    continue;
                }
                let message =
                    format!("Found failed daemon pod {name} on node {node}, will try to kill it");
                self.plan.event(self.set, "Warning", "FailedDaemonPod", message);
                surplus.push(pod);
            } else if pod.status.phase == "Succeeded" {
                let message = format!(
                    "Found succeeded daemon pod {name} on node {node}, will try to delete it"
                );
                self.plan.event(self.set, "Normal", "SucceededDaemonPod", message);
                surplus.push(pod);
            } else {
                running.push(pod);
            }
        }

        if running.len() < 2 {
            return;
        }

        // Of several Pods, keep the oldest scheduled one.
        base::sort::by_key(&mut running, |pod| {
            let bound = !pod.spec.node_name.is_empty();
            (!bound, pod.metadata.creation_timestamp, pod.metadata.name.clone())
        });
        let (max_surge, _) = rollout::fenceposts(self.set, 100);
        if max_surge == 0 {
            return surplus.extend(running.into_iter().skip(1));
        }

        // With maxSurge, a node may run one old and one new Pod, until the new one is available or
        // the old one stops being ready.
        let (new, old): (Vec<&Pod>, Vec<&Pod>) =
            running.into_iter().partition(|pod| self.is_current(pod));
        if let (Some(new), Some(old)) = (new.first(), old.first())
            && (!old.is_ready() || self.is_available(new))
        {
            surplus.push(old);
        }
        surplus.extend(new.into_iter().skip(1).chain(old.into_iter().skip(1)));
    }

    /// Returns the remaining backoff for replacing a failed Pod on this node. If there is none,
    /// records the replacement.
    fn remaining_backoff(&mut self, node: &Str) -> Option<Duration> {
        let now = self.cx.now;
        let key = (Key::of(&self.set.metadata), node.clone());
        let backoff = self.failures.get(&key).copied();
        let wait = match backoff.filter(|backoff| backoff.last + WAIT_MAX * 2 >= now) {
            Some(backoff) if backoff.last + backoff.wait > now => {
                return Some(backoff.last + backoff.wait - now);
            }
            Some(backoff) => (backoff.wait * 2).min(WAIT_MAX),
            None => WAIT_FIRST,
        };

        self.failures.insert(key, Failures { last: now, wait });
        None
    }

    fn create(&mut self, nodes: &[Str]) {
        let template = self.template();
        let writes = nodes.iter().take(BURST_MAX).map(|node| {
            let mut write = Write::create(placement::bound_to(template.clone(), node));
            write.on_success(EventSpec::new(
                self.set,
                "Normal",
                "SuccessfulCreate",
                "Created pod: {name}",
            ));
            write.on_failure(EventSpec::new(
                self.set,
                "Warning",
                "FailedCreate",
                "Error creating: {error}",
            ));
            write
        });
        let writes = writes.collect();
        self.plan.slow_start(writes);
    }

    fn delete(&mut self, pods: Vec<&Pod>) {
        let writes = pods.into_iter().take(BURST_MAX).map(|pod| {
            let mut write = Write::delete(pod, Default::default());
            let message = format!("Deleted pod: {}", pod.metadata.name);
            write.on_success(EventSpec::new(self.set, "Normal", "SuccessfulDelete", message));
            write.on_failure(EventSpec::new(
                self.set,
                "Warning",
                "FailedDelete",
                "Error deleting: {error}",
            ));
            write
        });
        let writes = writes.collect();
        self.plan.batch(writes);
    }

    /// Builds the Pod, without a target node.
    fn template(&self) -> Pod {
        let mut pod = template::pod(&self.set.spec.template, self.set);
        let meta = Arc::make_mut(&mut pod.metadata);
        meta.labels.insert(CONTROLLER_REVISION_HASH, self.hash.clone());
        if let Some(generation) = self.set.metadata.annotations.get(GENERATION) {
            meta.labels.insert(GENERATION_LABEL, generation.clone());
        }

        let host_network = pod.spec.host_network;
        let spec = pod.spec.edit();
        for (key, effect) in daemon_fit::default_tolerations(host_network) {
            let toleration = Toleration {
                key: key.into(),
                effect: effect.into(),
                operator: lit!("Exists"),
                ..Toleration::default()
            };
            if spec.tolerations.contains(&toleration) {
                continue;
            }

            // The same toleration with a time limit would still get the Pod evicted.
            for existing in spec.tolerations.iter_mut() {
                let unlimited = Toleration { toleration_seconds: None, ..existing.clone() };
                if unlimited == toleration {
                    *existing = unlimited;
                }
            }
            if !spec.tolerations.contains(&toleration) {
                spec.tolerations.push(toleration);
            }
        }
        pod
    }

    /// Whether the Pod was created from the current template.
    fn is_current(&self, pod: &Pod) -> bool {
        let labels = &pod.metadata.labels;
        let generation = self.set.metadata.annotations.get(GENERATION);
        labels.get(CONTROLLER_REVISION_HASH) == Some(&self.hash)
            || generation.is_some() && labels.get(GENERATION_LABEL) == generation
    }

    fn is_available(&self, pod: &Pod) -> bool {
        pods::is_available(pod, self.set.spec.min_ready_seconds, self.cx.now)
    }

    fn write_status(&mut self) -> Outcome {
        let mut status = DaemonSetStatus {
            observed_generation: self.set.metadata.generation,
            collision_count: self.set.status.collision_count,
            conditions: self.set.status.conditions.clone(),
            ..DaemonSetStatus::default()
        };

        for &(node, Eligibility { should_run, .. }) in &self.nodes {
            let pods = self.by_node.get(&node.metadata.name);
            let oldest = pods.and_then(|pods| {
                pods.iter().min_by_key(|pod| (pod.metadata.creation_timestamp, &pod.metadata.name))
            });
            if !should_run {
                status.number_misscheduled += i32::from(oldest.is_some());
                continue;
            }

            status.desired_number_scheduled += 1;
            let Some(pod) = oldest else { continue };
            status.current_number_scheduled += 1;
            if pod.is_ready() {
                status.number_ready += 1;
                if self.is_available(pod) {
                    status.number_available += 1;
                } else if let Some(wait) =
                    pods::available_in(pod, self.set.spec.min_ready_seconds, self.cx.now)
                {
                    self.plan.again(wait);
                }
            }
            status.updated_number_scheduled += i32::from(self.is_current(pod));
        }

        status.number_unavailable = status.desired_number_scheduled - status.number_available;
        let seconds = self.set.spec.min_ready_seconds;
        let outcome =
            min_ready::outcome(self.set, seconds, status.number_ready, status.number_available);
        if *self.set.status != status {
            let mut new = self.set.clone();
            new.status = Arc::new(status);
            self.plan.status(new);
        }
        outcome
    }

    fn prune_history(&mut self, history: &[&ControllerRevision]) {
        let hashes: HashMap<&Str, ()> = self
            .by_node
            .values()
            .flatten()
            .filter_map(|pod| Some((pod.metadata.labels.get(CONTROLLER_REVISION_HASH)?, ())))
            .collect();
        let is_in_use = |revision: &ControllerRevision| {
            let hash = revision.metadata.labels.get(CONTROLLER_REVISION_HASH);
            hash.is_some_and(|hash| *hash == self.hash || hashes.contains_key(hash))
        };

        let surplus = revisions::surplus(history, self.set.spec.revision_history_limit, is_in_use);
        let writes =
            surplus.into_iter().map(|revision| Write::delete(revision, Default::default()));
        self.plan.batch(writes.collect());
    }
}

/// Whether a DaemonSet controls the Pod.
pub fn owns(pod: &Pod) -> bool {
    pod.metadata.controller().is_some_and(|owner| owner.kind == "DaemonSet")
}

#[cfg(test)]
mod tests;
