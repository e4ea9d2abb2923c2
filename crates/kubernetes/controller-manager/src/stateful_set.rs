//! The StatefulSet controller: manages ordered Pods with stable names and volumes.
//!
//! Upstream: `pkg/controller/statefulset/stateful_set_control.go`. The feature gate for
//! `maxUnavailable` is off in v1.36, so the API server drops that field.
//!
//! Known deviations:
//! - A PVC that lost its labels or owners is repaired only for the retention policy.
//! - With Parallel Pod management too, a Pod that waits for its old PVC holds back those above it.
//! - A ControllerRevision whose labels no longer match is released instead of only being ignored.

use std::sync::Arc;

use api::apps::v1::{ControllerRevision, StatefulSet, StatefulSetStatus};
use api::core::v1::{PersistentVolumeClaim, Pod, PodTemplateSpec};
use api::evidence::{Detail, Input, Outcome, Topic};
use api::object::{Key, Kind, KindInfo};
use api::selector::Selector;
use base::{BTreeMap, Str};
use client::owner::selects;
use client::{Counted, Cx, Delta, Enqueue, EventSpec, Failure, Plan, Reconcile, Reconciled, Write};

use crate::{claim, min_ready, pods, revisions};

mod identity;
mod rollout;

/// The label of a revision's hash.
const HASH_LABEL: &str = "controller.kubernetes.io/hash";
/// The maximum number of Pods that a wait names as held back.
const WITHHELD_MAX: usize = 16;

/// The StatefulSet controller.
#[derive(Clone, Default)]
pub struct StatefulSets;

impl Reconcile for StatefulSets {
    fn name(&self) -> &'static str {
        "statefulset-controller"
    }

    fn watches(&self) -> Vec<&'static KindInfo> {
        vec![StatefulSet::INFO, Pod::INFO, ControllerRevision::INFO, PersistentVolumeClaim::INFO]
    }

    fn on_delta(&mut self, cx: &Cx<'_>, delta: &Delta, queue: &mut Enqueue) {
        if delta.is::<StatefulSet>() {
            queue.add(delta.key());
        } else if delta.is::<Pod>() {
            claim::owners_of::<StatefulSet>(cx, delta, queue, |set, meta| {
                identity::ordinal_in(set, &meta.name).is_some()
                    && Selector::of(&set.spec.selector)
                        .is_ok_and(|selector| selects(&selector, meta))
            });
        }
    }

    fn failed(&mut self, cx: &Cx<'_>, key: &Key, failure: &Failure) -> Plan {
        let mut plan = Plan::settled();
        let Some(set) = cx.stateful_sets().get(key) else { return plan };

        let mut causes = failure.status.details.iter().flat_map(|details| &details.causes);
        if let Some(origin) = causes.find_map(|cause| identity::origin(set, &cause.field)) {
            plan.decided(set, Topic::Origin, "FailedCreate", failure.message()).with_origin(origin);
        }
        plan
    }

    fn reconcile(&mut self, cx: &Cx<'_>, key: &Key) -> Reconciled {
        let Some(set) = cx.stateful_sets().get(key) else { return Reconciled::done() };
        let Ok(selector) = Selector::of(&set.spec.selector) else {
            return claim::invalid_selector(set).into();
        };

        // Matching labels aren't enough: a Pod also needs one of the set's names.
        let is_member = |pod: &Pod| identity::ordinal_in(set, &pod.metadata.name).is_some();
        let claimed = claim::claim_where::<Pod>(cx, set, &selector, is_member);
        let mut plan = Plan::settled();
        let owned: Vec<&Pod> = claimed.owned.into_iter().filter(|pod| is_member(pod)).collect();
        plan.batch(claimed.writes);

        let history = revisions::history(cx, set, &selector, &mut plan);
        let mut sync = StatefulSetSync::new(cx, set, &history, plan);
        sync.sort(&owned);
        let is_alive = set.metadata.deletion_timestamp.is_none();
        let outcome = if is_alive { sync.sync_pods() } else { Outcome::DONE };

        sync.write_status();
        sync.prune_history(&history, &owned);

        let (ready, available) =
            (sync.status.ready_replicas, sync.status.available_replicas.unwrap_or(0));
        sync.plan
            .ends(min_ready::outcome(set, set.spec.min_ready_seconds, ready, available).or(outcome))
    }
}

/// The fields of a ControllerRevision that a reconcile needs.
#[derive(Clone)]
struct Revision {
    name: Str,
    template: PodTemplateSpec,
}

/// Returns the revision of the template in the spec, creating or renumbering it if needed.
///
/// Raises `collisions` until the name of a new revision is free.
fn update_revision(
    cx: &Cx<'_>,
    set: &StatefulSet,
    history: &[&ControllerRevision],
    collisions: &mut i32,
    plan: &mut Plan,
) -> Revision {
    let template = set.spec.template.clone();
    let data = revisions::data(&template);
    if let Some(existing) = revisions::reuse(history, &data, plan) {
        return Revision { name: existing.metadata.name.clone(), template };
    }

    let mut hash = revisions::hash_of(&data, *collisions);
    while revisions::collides(cx, &set.metadata, &hash, &data) {
        *collisions = collisions.wrapping_add(1);
        hash = revisions::hash_of(&data, *collisions);
    }

    let number = revisions::next_number(history);
    plan.create(revisions::new(set, &template, number, HASH_LABEL, &hash)).ignore_exists();
    Revision { name: revisions::name(&set.metadata, &hash).into(), template }
}

/// Returns the revision that `status.currentRevision` names, from which a rollout starts.
fn current_revision(set: &StatefulSet, history: &[&ControllerRevision]) -> Option<Revision> {
    let revision =
        history.iter().find(|revision| revision.metadata.name == set.status.current_revision)?;
    Some(Revision {
        name: revision.metadata.name.clone(),
        template: revisions::template(revision)?,
    })
}

/// The state of one StatefulSet reconcile.
struct StatefulSetSync<'a> {
    cx: Cx<'a>,
    set: &'a StatefulSet,
    current: Revision,
    update: Revision,
    /// The Pods in the desired ordinal range, by ordinal.
    replicas: BTreeMap<i32, &'a Pod>,
    /// The Pods outside the desired range, highest ordinal first.
    condemned: Vec<&'a Pod>,
    status: StatefulSetStatus,
    plan: Plan,
}

impl<'a> StatefulSetSync<'a> {
    fn new(
        cx: &Cx<'a>,
        set: &'a StatefulSet,
        history: &[&ControllerRevision],
        mut plan: Plan,
    ) -> StatefulSetSync<'a> {
        let mut collisions = set.status.collision_count.unwrap_or(0);
        let update = update_revision(cx, set, history, &mut collisions, &mut plan);
        let current = current_revision(set, history).unwrap_or_else(|| update.clone());

        let status = StatefulSetStatus {
            observed_generation: set.metadata.generation,
            current_revision: current.name.clone(),
            update_revision: update.name.clone(),
            collision_count: Some(collisions),
            available_replicas: Some(0),
            conditions: set.status.conditions.clone(),
            ..StatefulSetStatus::default()
        };
        StatefulSetSync {
            cx: *cx,
            set,
            current,
            update,
            replicas: BTreeMap::new(),
            condemned: Vec::new(),
            status,
            plan,
        }
    }

    fn start(&self) -> i32 {
        self.set.spec.ordinals.as_ref().map_or(0, |ordinals| ordinals.start)
    }

    fn ordinals(&self) -> std::ops::Range<i32> {
        self.start()..self.start().saturating_add(self.set.spec.replicas.unwrap_or(1))
    }

    fn in_order(&self) -> bool {
        self.set.spec.pod_management_policy != "Parallel"
    }

    /// Splits the Pods into `replicas` and `condemned`, and counts them.
    fn sort(&mut self, owned: &[&'a Pod]) {
        let wanted = self.ordinals();
        let mut condemned = BTreeMap::new();

        for &pod in owned {
            let Some(ordinal) = identity::ordinal_in(self.set, &pod.metadata.name) else {
                continue;
            };
            if wanted.contains(&ordinal) {
                self.replicas.insert(ordinal, pod);
            } else {
                condemned.insert(ordinal, pod);
            }
            self.count(pod);
        }
        self.condemned = condemned.into_values().rev().collect();
    }

    fn count(&mut self, pod: &Pod) {
        self.status.replicas += 1;
        if self.is_ready(pod) {
            self.status.ready_replicas += 1;
            if pods::is_available(pod, self.set.spec.min_ready_seconds, self.cx.now) {
                *self.status.available_replicas.get_or_insert_default() += 1;
            }
        }
        if pod.metadata.deletion_timestamp.is_none() {
            self.count_revision(identity::revision_of(pod).unwrap_or(""), 1);
        }
    }

    fn count_revision(&mut self, revision: &str, by: i32) {
        if revision == self.current.name {
            self.status.current_replicas += by;
        }
        if revision == self.update.name {
            self.status.updated_replicas += by;
        }
    }

    fn is_ready(&self, pod: &Pod) -> bool {
        pod.status.phase == "Running" && pod.is_ready()
    }

    /// Whether the Pod is available and not terminating.
    fn is_healthy(&mut self, pod: &Pod) -> bool {
        let min = self.set.spec.min_ready_seconds;
        if let Some(wait) = pods::available_in(pod, min, self.cx.now) {
            self.plan.again(wait);
        }
        self.is_ready(pod)
            && pods::is_available(pod, min, self.cx.now)
            && pod.metadata.deletion_timestamp.is_none()
    }

    /// Creates missing Pods, then removes surplus ones, then replaces outdated ones.
    fn sync_pods(&mut self) -> Outcome {
        let existing = self.replicas.len() + self.condemned.len();
        self.plan.counted(Counted::Pods, self.ordinals().len(), existing);

        let mut created = 0;
        for ordinal in self.ordinals() {
            let Some(pod) = self.replicas.get(&ordinal).copied() else {
                if let Err(outcome) = self.create(ordinal) {
                    // Changes to PVCs don't trigger a reconcile.
                    self.plan.again_with_backoff();
                    return outcome;
                }
                created += 1;
                // The new Pods trigger the reconcile that creates the next ones.
                if self.in_order() || created == crate::replica_set::BURST_MAX {
                    return Outcome::DONE;
                }
                continue;
            };

            if pod.has_finished() {
                if pod.metadata.deletion_timestamp.is_none() {
                    self.recreate(pod);
                }
                // The Pod is recreated once it is gone. Only OrderedReady makes the others wait for
                // that.
                if self.in_order() {
                    return self.wait_until_gone(pod);
                }
                continue;
            }

            self.sync_identity(pod, ordinal);
            self.sync_claims(pod, ordinal);

            // With OrderedReady, one unhealthy Pod blocks every later step, including the rollout
            // of a fix.
            if !self.is_healthy(pod) && self.in_order() {
                return self.wait_for(pod);
            }
        }

        self.remove_condemned().unwrap_or_else(|| self.roll())
    }

    /// Says what OrderedReady holds back until a Pod is healthy, if anything.
    fn wait_for(&self, pod: &Pod) -> Outcome {
        let missing = self.ordinals().filter(|ordinal| !self.replicas.contains_key(ordinal));
        let names = missing.map(|ordinal| identity::pod_name(self.set, ordinal));
        let withheld: Vec<Str> = names.take(WITHHELD_MAX).collect();
        let kept = self.outdated_names();

        let work = match withheld.first() {
            Some(next) => format!("creates {next}"),
            None if !self.condemned.is_empty() => "scales down".into(),
            None if !kept.is_empty() => "updates Pods".into(),
            None => return Outcome::DONE,
        };
        let message = format!(
            "With podManagementPolicy OrderedReady, the controller {work} only once {} is ready",
            pod.metadata.name
        );
        let detail = if kept.is_empty() {
            Detail::Withheld(withheld)
        } else {
            Detail::KeptOutdated { kept, withheld }
        };
        Outcome::waiting(self.set, "spec.podManagementPolicy", &message).with_detail(detail)
    }

    /// Returns the wait for a Pod that has to be gone before the next step.
    fn wait_until_gone(&self, pod: &Pod) -> Outcome {
        let message = format!("The controller goes on once Pod {} is gone", pod.metadata.name);
        Outcome::waiting_for(self.set, Input::of(pod, "metadata.deletionTimestamp"), &message)
    }

    /// Removes surplus Pods, highest first. Returns the outcome if that ends the reconcile.
    fn remove_condemned(&mut self) -> Option<Outcome> {
        // All surplus Pods get their PVCs first, in case someone else deletes one meanwhile.
        let condemned = std::mem::take(&mut self.condemned);
        for pod in &condemned {
            self.release_claims(pod);
        }

        let replicas: Vec<&Pod> = self.replicas.values().copied().collect();
        let mut first_unhealthy = None;
        for pod in replicas.into_iter().chain(condemned.iter().rev().copied()) {
            if first_unhealthy.is_none() && !self.is_healthy(pod) {
                first_unhealthy = Some(&pod.metadata.name);
            }
        }

        let mut outcome = None;
        for pod in condemned {
            if pod.metadata.deletion_timestamp.is_some() {
                if self.in_order() {
                    return Some(self.wait_until_gone(pod));
                }
                continue;
            }

            // The lowest unhealthy Pod may be deleted, or it would block its own removal.
            let blocked = !self.is_healthy(pod) && first_unhealthy != Some(&pod.metadata.name);
            if blocked && self.in_order() {
                let message = format!(
                    "With podManagementPolicy OrderedReady, the controller doesn't remove {} while \
                     a Pod before it isn't ready",
                    pod.metadata.name
                );
                return Some(Outcome::waiting(self.set, "spec.podManagementPolicy", &message));
            }

            self.delete(pod);
            outcome = Some(Outcome::DONE);
            if self.in_order() {
                break;
            }
        }
        outcome
    }

    fn recreate(&mut self, pod: &Pod) {
        let set = Key::of(&self.set.metadata);
        let name = &pod.metadata.name;
        if pod.status.phase == "Failed" {
            let message = format!("StatefulSet {set} is recreating failed Pod {name}");
            self.plan.event(self.set, "Warning", "RecreatingFailedPod", message);
        } else {
            let message = format!("StatefulSet {set} is recreating terminated Pod {name}");
            self.plan.event(self.set, "Normal", "RecreatingTerminatedPod", message);
        }
        self.delete(pod);
    }

    /// Creates a Pod and its PVCs. Fails with the wait if an old PVC has to be gone first.
    fn create(&mut self, ordinal: i32) -> Result<(), Outcome> {
        let revision = self.revision_for(ordinal);
        let pod = identity::pod(self.set, &revision.template, &revision.name, ordinal);
        let name = pod.metadata.name.clone();
        if self.has_stale_claim(&pod, ordinal) {
            let field = "spec.persistentVolumeClaimRetentionPolicy.whenScaled";
            let message =
                format!("The controller creates {name} once its previous PVCs are deleted");
            return Err(Outcome::waiting(self.set, field, &message));
        }

        let mut errors = Vec::new();
        let mut deleted = None;
        for claim in identity::claims(self.set, ordinal) {
            match self.cx.claims().get(&Key::of(&claim.metadata)) {
                None => self.create_claim(claim, &name),
                Some(existing) if existing.metadata.deletion_timestamp.is_some() => {
                    errors.push(format!("pvc {} is being deleted", existing.metadata.name));
                    deleted.get_or_insert(existing);
                }
                Some(_) => {}
            }
        }

        let set = &self.set.metadata.name;
        let failure = format!("Create Pod {name} in StatefulSet {set} failed error:");
        if let Some(claim) = deleted {
            let error = api::wire::aggregate(&errors);
            self.plan.event(self.set, "Warning", "FailedCreate", format!("{failure} {error}"));
            let message =
                format!("The controller creates {name} once PVC {} is gone", claim.metadata.name);
            return Err(Outcome::waiting_for(
                self.set,
                Input::of(claim, "metadata.deletionTimestamp"),
                &message,
            ));
        }

        let mut write = Write::create(pod);
        let message = format!("Create Pod {name} in StatefulSet {set} successful");
        write.on_success(EventSpec::new(self.set, "Normal", "SuccessfulCreate", message));
        let message = format!("{failure} {{error}}");
        write.on_failure(EventSpec::new(self.set, "Warning", "FailedCreate", message));
        // The status counts the Pod once it appears in the cache.
        self.plan.batch(vec![write]);
        Ok(())
    }

    fn create_claim(&mut self, claim: PersistentVolumeClaim, pod: &str) {
        let name = claim.metadata.name.clone();
        let set = &self.set.metadata.name;
        let mut write = Write::create(claim);
        let message = format!("Create Claim {name} Pod {pod} in StatefulSet {set} success");
        write.on_success(EventSpec::new(self.set, "Normal", "SuccessfulCreate", message));
        let message = format!(
            "Create Claim {name} for Pod {pod} in StatefulSet {set} failed error: {{error}}"
        );
        write.on_failure(EventSpec::new(self.set, "Warning", "FailedCreate", message));
        write.ignore_exists();
        self.plan.batch(vec![write]);
    }

    fn delete(&mut self, pod: &Pod) {
        let name = &pod.metadata.name;
        let set = &self.set.metadata.name;
        let mut write = Write::delete(pod, Default::default());
        let message = format!("Delete Pod {name} in StatefulSet {set} successful");
        write.on_success(EventSpec::new(self.set, "Normal", "SuccessfulDelete", message));
        let message = format!("Delete Pod {name} in StatefulSet {set} failed error: {{error}}");
        write.on_failure(EventSpec::new(self.set, "Warning", "FailedDelete", message));
        self.plan.batch(vec![write]);
        self.count_revision(identity::revision_of(pod).unwrap_or(""), -1);
    }

    fn write_status(&mut self) {
        self.complete_rollout();
        if *self.set.status != self.status {
            let mut new = self.set.clone();
            new.status = Arc::new(self.status.clone());
            self.plan.status(new);
        }
    }

    fn prune_history(&mut self, history: &[&ControllerRevision], owned: &[&Pod]) {
        let is_in_use = |revision: &ControllerRevision| {
            let name = &revision.metadata.name;
            *name == self.current.name
                || *name == self.update.name
                || owned.iter().any(|pod| identity::revision_of(pod) == Some(name))
        };

        let surplus = revisions::surplus(history, self.set.spec.revision_history_limit, is_in_use);
        let writes =
            surplus.into_iter().map(|revision| Write::delete(revision, Default::default()));
        self.plan.batch(writes.collect());
    }
}

#[cfg(test)]
mod tests;
