//! The persistent volume controller: binds PVCs to PVs, and reclaims PVs whose PVC was deleted.
//!
//! Upstream: `pkg/controller/volume/persistentvolume/pv_controller.go`.
//!
//! Known deviations:
//! - Only external provisioners create volumes.
//! - Deleting a `hostPath` PV under `/tmp` doesn't delete its directory.
//! - Recycling a PV doesn't run a scrubber Pod. The cluster empties a `hostPath` directory on every node.
//! - A PV whose `claimRef` has the PVC's UID is bound without comparing it with the request.

use std::sync::Arc;

use api::core::v1::{PersistentVolume, PersistentVolumeClaim};
use api::evidence::{Detail, Outcome, Topic};
use api::object::{Key, Kind, KindInfo};
use api::storage::v1::StorageClass;
use api::volume_fit::refers_to;
use api::wire::time_of;
use base::{Duration, Instant, Str, lit};
use client::owner::reference_to;
use client::{Cx, Delta, Enqueue, Plan, Reconcile, Reconciled};

use crate::provisioning::PROVISIONED_BY;

mod claims;
mod matching;

const BIND_COMPLETED: &str = "pv.kubernetes.io/bind-completed";
const BOUND_BY_CONTROLLER: &str = "pv.kubernetes.io/bound-by-controller";
const PROVISIONER: &str = "volume.kubernetes.io/storage-provisioner";
const PROVISIONER_BETA: &str = "volume.beta.kubernetes.io/storage-provisioner";
const SELECTED_NODE: &str = "volume.kubernetes.io/selected-node";
const YES: Str = lit!("yes");
const RECLAIM_POLICY: &str = "spec.persistentVolumeReclaimPolicy";
/// The resync period for PVCs and PVs that still need work.
const PERIOD: Duration = Duration::secs(15);

/// The persistent volume controller. Keys without a namespace are volumes, others claims.
#[derive(Clone, Default)]
pub struct VolumeBinder;

impl Reconcile for VolumeBinder {
    fn name(&self) -> &'static str {
        "persistentvolume-binder-controller"
    }

    fn source(&self) -> &'static str {
        "persistentvolume-controller"
    }

    fn watches(&self) -> Vec<&'static KindInfo> {
        vec![PersistentVolume::INFO, PersistentVolumeClaim::INFO, StorageClass::INFO]
    }

    fn workers(&self) -> usize {
        1
    }

    fn resync(&self) -> Option<Duration> {
        Some(PERIOD)
    }

    fn on_start(&mut self, cx: &Cx<'_>, queue: &mut Enqueue) {
        for claim in cx.claims().all().filter(|claim| claim.status.phase != "Bound") {
            queue.of(&claim.metadata);
        }
    }

    fn on_delta(&mut self, cx: &Cx<'_>, delta: &Delta, queue: &mut Enqueue) {
        if let Some(claim) = delta.of::<PersistentVolumeClaim>() {
            queue.add(delta.key());
            if !claim.spec.volume_name.is_empty() {
                queue.named("", claim.spec.volume_name.clone());
            }
        } else if let Some(volume) = delta.of::<PersistentVolume>() {
            queue.add(delta.key());
            if let Some(claim) = &volume.spec.claim_ref {
                queue.named(claim.namespace.clone(), claim.name.clone());
            } else if delta.added() {
                // A new PV may satisfy pending PVCs.
                for claim in cx.claims().all().filter(|claim| claim.spec.volume_name.is_empty()) {
                    queue.of(&claim.metadata);
                }
            }
        }
    }

    fn reconcile(&mut self, cx: &Cx<'_>, key: &Key) -> Reconciled {
        let mut plan = Plan::settled();
        let outcome = if key.namespace.is_empty() {
            cx.volumes().get(key).map(|volume| sync_volume(cx, volume, &mut plan))
        } else {
            cx.claims().get(key).map(|claim| claims::sync(cx, claim, &mut plan))
        };
        plan.ends(outcome.unwrap_or(Outcome::DONE).on(Topic::Status))
    }
}

fn sync_volume(cx: &Cx<'_>, volume: &PersistentVolume, plan: &mut Plan) -> Outcome {
    let Some(reference) = &volume.spec.claim_ref else {
        set_phase(cx.now, volume.clone(), "Available", plan);
        return Outcome::DONE;
    };

    // A reference without a UID only reserves the PV for a PVC of that name.
    if reference.uid.is_empty() {
        set_phase(cx.now, volume.clone(), "Available", plan);
        return Outcome::DONE;
    }

    // A recreated PVC has a new UID, so it doesn't inherit the old one's data.
    let key = Key::new(reference.namespace.clone(), reference.name.clone());
    let claim = cx.claims().get(&key).filter(|claim| claim.metadata.uid == reference.uid);
    let Some(claim) = claim else { return release(cx, volume, &key, plan) };
    if claim.spec.volume_name == volume.metadata.name {
        set_phase(cx.now, volume.clone(), "Bound", plan);
        return Outcome::DONE;
    }

    // The PVC is bound to another PV. An unbound PVC is handled by its own reconcile.
    if !claim.spec.volume_name.is_empty()
        && volume.metadata.annotations.contains_key(BOUND_BY_CONTROLLER)
    {
        free(cx.now, volume, plan);
    }
    Outcome::DONE
}

/// Returns whether a PV's files are to be deleted, so that another PVC can use it.
pub fn awaits_recycling(volume: &PersistentVolume) -> bool {
    volume.spec.persistent_volume_reclaim_policy == "Recycle" && volume.status.phase == "Released"
}

/// Applies the reclaim policy to a PV whose PVC was deleted.
fn release(cx: &Cx<'_>, volume: &PersistentVolume, claim: &Key, plan: &mut Plan) -> Outcome {
    if awaits_recycling(volume) {
        let has_recycler = volume.spec.host_path.is_some() || volume.spec.nfs.is_some();
        if !has_recycler && cx.caches.compat.has(compat::Change::VolumeReclaim) {
            let message = "No recycler plugin found for the volume!";
            plan.event(volume, "Warning", "VolumeFailedRecycle", message);
            set_phase_with(cx.now, volume.clone(), "Failed", message.into(), plan);
            return Outcome::refused(volume, RECLAIM_POLICY, "VolumeFailedRecycle", message);
        }
        plan.event(volume, "Normal", "VolumeRecycled", "Volume recycled");
        free(cx.now, volume, plan);
        return Outcome::DONE;
    }

    if !matches!(&*volume.status.phase, "Released" | "Failed") {
        set_phase(cx.now, volume.clone(), "Released", plan);
        return Outcome::DONE;
    }
    if volume.metadata.deletion_timestamp.is_some() {
        return Outcome::DONE;
    }
    if volume.spec.persistent_volume_reclaim_policy == "Delete" {
        return remove(cx.now, volume, plan);
    }

    let message = format!(
        "PVC {claim} was deleted. The volume keeps its data and can't be bound again until you clear claimRef."
    );
    Outcome::waiting(volume, "spec.claimRef", &message)
        .with_reason("Released")
        .with_detail(Detail::VolumeReleased(claim.to_string()))
}

/// Deletes a released PV. If nothing can delete it, marks it Failed and records one event.
fn remove(now: Instant, volume: &PersistentVolume, plan: &mut Plan) -> Outcome {
    let reason = match deletion(volume) {
        Deletion::Elsewhere => {
            return Outcome::waiting(
                volume,
                RECLAIM_POLICY,
                "The volume is released, and its provisioner has to delete it",
            );
        }
        Deletion::Here => {
            plan.delete(volume, Default::default());
            return Outcome::DONE;
        }
        Deletion::Impossible(reason) => reason,
    };

    let refusal = Outcome::refused(volume, RECLAIM_POLICY, "VolumeFailedDelete", &reason);
    if volume.status.phase != "Failed" {
        plan.event(volume, "Warning", "VolumeFailedDelete", reason.clone());
        set_phase_with(now, volume.clone(), "Failed", reason.into(), plan);
    }
    refusal
}

/// Which component deletes a PV.
enum Deletion {
    /// The external provisioner that created the PV.
    Elsewhere,
    /// This controller.
    Here,
    /// No component can delete the PV, for the given reason.
    Impossible(String),
}

/// Only dynamically provisioned PVs and `hostPath` PVs under `/tmp` can be deleted.
fn deletion(volume: &PersistentVolume) -> Deletion {
    if volume.metadata.annotations.text(PROVISIONED_BY).is_some_and(|name| !name.is_empty()) {
        return Deletion::Elsewhere;
    }

    let spec = &volume.spec;
    let name = &volume.metadata.name;
    if let Some(source) = &spec.host_path {
        let path = &source.path;
        return match path.split_once("/tmp/") {
            Some((_, rest)) if !rest.is_empty() => Deletion::Here,
            _ => Deletion::Impossible(format!(
                "host_path deleter only supports /tmp/.+ but received provided {path}"
            )),
        };
    }

    let has_plugin = spec.nfs.is_some() || spec.local.is_some() || spec.csi.is_some();
    let kind = if has_plugin { "deletable volume" } else { "volume" };
    Deletion::Impossible(format!(
        "error getting deleter volume plugin for volume {:?}: no {kind} plugin matched",
        &**name
    ))
}

/// Unbinds a PV from its PVC.
fn free(now: Instant, volume: &PersistentVolume, plan: &mut Plan) {
    let mut new = volume.clone();
    let by_controller = volume.metadata.annotations.contains_key(BOUND_BY_CONTROLLER);
    Arc::make_mut(&mut new.metadata).annotations.remove(BOUND_BY_CONTROLLER);
    let spec = Arc::make_mut(&mut new.spec);
    match &mut spec.claim_ref {
        // A user pre-bound the PV, so keep the PVC's name.
        Some(reference) if !by_controller => {
            reference.uid = Str::new();
            reference.resource_version = Str::new();
        }
        reference => *reference = None,
    }

    plan.update(new.clone());
    set_phase(now, new, "Available", plan);
}

fn set_phase(now: Instant, volume: PersistentVolume, phase: &'static str, plan: &mut Plan) {
    set_phase_with(now, volume, phase, Str::new(), plan);
}

fn set_phase_with(
    now: Instant,
    mut volume: PersistentVolume,
    phase: &'static str,
    message: Str,
    plan: &mut Plan,
) {
    if volume.status.phase == phase {
        return;
    }
    let status = Arc::make_mut(&mut volume.status);
    status.phase = phase.into();
    status.message = message;
    status.last_phase_transition_time = Some(time_of(now));
    plan.status(volume);
}

/// Binds a PVC to a PV. The PV is written first, so that the next reconcile can finish after a
/// crash.
fn bind(now: Instant, volume: &PersistentVolume, claim: &PersistentVolumeClaim, plan: &mut Plan) {
    let mut volume = volume.clone();
    let reference = volume.spec.claim_ref.as_deref();
    if reference.is_none_or(|reference| reference.uid != claim.metadata.uid) {
        if reference.is_none() {
            Arc::make_mut(&mut volume.metadata).annotations.insert(BOUND_BY_CONTROLLER, YES);
        }
        Arc::make_mut(&mut volume.spec).claim_ref = Some(Box::new(reference_to(claim)));
        plan.update(volume.clone());
    }
    set_phase(now, volume.clone(), "Bound", plan);

    let mut claim = claim.clone();
    let completed = claim.metadata.annotations.contains_key(BIND_COMPLETED);
    if claim.spec.volume_name.is_empty() || !completed {
        let annotations = &mut Arc::make_mut(&mut claim.metadata).annotations;
        annotations.insert(BIND_COMPLETED, YES);
        if claim.spec.volume_name.is_empty() {
            annotations.insert(BOUND_BY_CONTROLLER, YES);
            Arc::make_mut(&mut claim.spec).volume_name = volume.metadata.name.clone();
        }
        plan.update(claim.clone());
    }

    let mut status = (*claim.status).clone();
    if status.phase != "Bound" {
        // Copy these only when binding. Afterward, the resizer maintains them.
        status.capacity = volume.spec.capacity.clone();
        status.current_volume_attributes_class_name =
            volume.spec.volume_attributes_class_name.clone();
    }
    status.phase = lit!("Bound");
    status.access_modes = volume.spec.access_modes.clone();

    if *claim.status != status {
        claim.status = Arc::new(status);
        plan.status(claim);
    }
}

#[cfg(test)]
mod tests;
