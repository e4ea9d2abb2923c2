//! Finds the smallest PV that satisfies a PVC.
//!
//! Upstream: `pkg/controller/volume/persistentvolume/index.go`.

use api::core::v1::{PersistentVolume, PersistentVolumeClaim};
use api::evidence::Input;
use api::quantity::Quantity;
use api::selector::Selector;
use client::Cx;
use client::owner::selects;

use super::claims::class_of;

/// Returns the best PV for a PVC, preferring a pre-bound one. With `only_reserved`, only a
/// pre-bound PV qualifies.
pub(super) fn find<'a>(
    cx: &Cx<'a>,
    claim: &PersistentVolumeClaim,
    only_reserved: bool,
) -> Option<&'a PersistentVolume> {
    let mut best: Option<&PersistentVolume> = None;
    for volume in cx.volumes().all() {
        if let Some(reference) = &volume.spec.claim_ref {
            let is_reserved = super::refers_to(reference, claim);
            if is_reserved && (reference.uid == claim.metadata.uid || fits(claim, volume).is_ok()) {
                return Some(volume);
            }
            continue;
        }

        let usable = matches!(&*volume.status.phase, "Available" | "Pending" | "")
            && volume.metadata.deletion_timestamp.is_none();
        if only_reserved || !usable || fits(claim, volume).is_err() || !is_selected(claim, volume) {
            continue;
        }
        if best.is_none_or(|best| capacity(volume) < capacity(best)) {
            best = Some(volume);
        }
    }
    best
}

/// Explains why the PV that comes closest doesn't bind to a PVC, with the field that prevents it.
pub(super) fn nearest(cx: &Cx<'_>, claim: &PersistentVolumeClaim) -> Option<(String, Input)> {
    let same_class =
        cx.volumes().all().filter(|volume| volume.spec.storage_class_name == class_of(claim));
    let volume = same_class
        .min_by_key(|volume| (volume.status.phase == "Bound", fits(claim, volume).is_err()))?;

    let (reason, input) = match fits(claim, volume) {
        _ if volume.spec.claim_ref.is_some() => {
            ("it belongs to another claim", Input::of(volume, "spec.claimRef"))
        }
        Err(reason @ "requested PV is too small") => {
            (reason, Input::of(claim, "spec.resources.requests.storage"))
        }
        Err(reason @ "incompatible accessMode") => (reason, Input::of(claim, "spec.accessModes")),
        Err(reason) => (reason, Input::of(claim, "spec")),
        Ok(()) if !is_selected(claim, volume) => {
            ("its labels don't match", Input::of(claim, "spec.selector"))
        }
        Ok(()) => (
            "no Pod that uses the claim can run on its node",
            Input::of(volume, "spec.nodeAffinity"),
        ),
    };
    Some((format!("Cannot bind to volume {}: {reason}", volume.metadata.name), input))
}

/// Checks that the PV satisfies the PVC. The error gives the reason.
pub(super) fn fits(
    claim: &PersistentVolumeClaim,
    volume: &PersistentVolume,
) -> Result<(), &'static str> {
    let requested = claim.spec.resources.requests.get("storage").cloned().unwrap_or_default();
    let mode = |mode: &Option<base::Str>| mode.clone().unwrap_or(base::lit!("Filesystem"));

    if capacity(volume) < requested {
        Err("requested PV is too small")
    } else if volume.spec.storage_class_name != class_of(claim) {
        Err("storageClassName does not match")
    } else if attributes(&claim.spec.volume_attributes_class_name)
        != attributes(&volume.spec.volume_attributes_class_name)
    {
        Err("volumeAttributesClassName does not match")
    } else if mode(&claim.spec.volume_mode) != mode(&volume.spec.volume_mode) {
        Err("incompatible volumeMode")
    } else if !claim.spec.access_modes.iter().all(|mode| volume.spec.access_modes.contains(mode)) {
        Err("incompatible accessMode")
    } else {
        Ok(())
    }
}

fn attributes(class: &Option<base::Str>) -> &str {
    class.as_deref().unwrap_or("")
}

fn is_selected(claim: &PersistentVolumeClaim, volume: &PersistentVolume) -> bool {
    claim.spec.selector.as_ref().is_none_or(|selector| {
        Selector::of(selector).is_ok_and(|selector| selects(&selector, &volume.metadata))
    })
}

fn capacity(volume: &PersistentVolume) -> Quantity {
    volume.spec.capacity.get("storage").cloned().unwrap_or_default()
}
