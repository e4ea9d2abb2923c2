//! Finds the PV that best satisfies a PVC.
//!
//! Upstream: `pkg/controller/volume/persistentvolume/index.go`.

use api::core::v1::{PersistentVolume, PersistentVolumeClaim};
use api::evidence::{Input, Origin};
use api::volume_fit::{
    capacity, fits, fits_apart_from_class, is_available, is_selected, refers_to,
};
use client::Cx;

/// Returns the best PV for a PVC. With `only_reserved`, only a pre-bound PV qualifies.
///
/// The fewest access modes come first, which keeps shared volumes for the PVCs that need them. Among
/// those, a pre-bound PV wins, and otherwise the smallest.
pub(super) fn find<'a>(
    cx: &Cx<'a>,
    claim: &PersistentVolumeClaim,
    only_reserved: bool,
) -> Option<&'a PersistentVolume> {
    let rank = |volume: &PersistentVolume| {
        (volume.spec.access_modes.len(), volume.spec.claim_ref.is_none(), capacity(volume))
    };

    let mut best: Option<&PersistentVolume> = None;
    for volume in cx.volumes().all() {
        let qualifies = match &volume.spec.claim_ref {
            Some(reference) if !refers_to(reference, claim) => false,
            // The PV was provisioned for this PVC, or its binding was interrupted.
            Some(reference) if reference.uid == claim.metadata.uid => return Some(volume),
            // A reservation overrides the class and the selector.
            Some(_) => fits_apart_from_class(claim, volume).is_ok(),
            None => {
                !only_reserved
                    && is_available(volume)
                    && fits(claim, volume).is_ok()
                    && is_selected(claim, volume)
            }
        };

        let is_terminating = volume.metadata.deletion_timestamp.is_some();
        if qualifies && !is_terminating && best.is_none_or(|best| rank(volume) < rank(best)) {
            best = Some(volume);
        }
    }
    best
}

/// Explains why the PV that comes closest doesn't bind to a PVC, with the field that prevents it.
pub(super) fn nearest(cx: &Cx<'_>, claim: &PersistentVolumeClaim) -> Option<(String, Input)> {
    let is_reserved = |volume: &PersistentVolume| {
        volume.spec.claim_ref.as_ref().is_some_and(|reference| refers_to(reference, claim))
    };
    let volumes = cx.volumes().all();
    let candidates =
        volumes.filter(|volume| is_reserved(volume) || volume.class_name() == claim.class_name());
    let volume = candidates.min_by_key(|volume| {
        (!is_reserved(volume), volume.status.phase == "Bound", fits(claim, volume).is_err())
    })?;

    let (reason, input): (String, _) = match fits_apart_from_class(claim, volume) {
        _ if volume.spec.claim_ref.is_some() && !is_reserved(volume) => {
            ("it belongs to another claim".into(), Input::of(volume, "spec.claimRef"))
        }
        Err(mismatch) => (mismatch.explain(claim, volume), Input::of(claim, mismatch.field())),
        Ok(()) if !is_selected(claim, volume) => {
            ("its labels don't match".into(), Input::of(claim, "spec.selector"))
        }
        Ok(()) => (
            "no Pod that uses the claim can run on its node".into(),
            Input::of(volume, "spec.nodeAffinity"),
        ),
    };
    let message = format!("Cannot bind to volume {}: {reason}", volume.metadata.name);
    Some((message, input))
}

/// Names a PV that would satisfy a PVC if another claim didn't have it.
pub(super) fn taken(cx: &Cx<'_>, claim: &PersistentVolumeClaim) -> Option<Origin> {
    cx.volumes().all().filter(|volume| fits(claim, volume).is_ok()).find_map(|volume| {
        let holder = &volume.spec.claim_ref.as_ref().filter(|it| !refers_to(it, claim))?.name;
        let why = match &*volume.status.phase {
            "Released" => format!("is Released: its claimRef still names an earlier PVC {holder}"),
            _ => format!("PVC {holder} has it. A volume binds to only one claim"),
        };
        let message =
            format!("PersistentVolume {} would fit the PVC, but {why}.", volume.metadata.name);
        Some(Origin::new(message, vec![Input::of(volume, "spec.claimRef")]))
    })
}
