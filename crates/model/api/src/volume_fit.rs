//! Checks whether a PV satisfies a PVC.
//!
//! Upstream: `pkg/controller/volume/persistentvolume/index.go`.

use base::{Str, lit};

use crate::core::v1::{ObjectReference, PersistentVolume, PersistentVolumeClaim};
use crate::quantity::Quantity;
use crate::selector::Selector;

/// The reason why a PV doesn't satisfy a PVC.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mismatch {
    /// Its capacity is less than the PVC requests.
    TooSmall,
    /// The StorageClasses differ.
    StorageClass,
    /// The VolumeAttributesClasses differ.
    AttributesClass,
    /// The volume modes differ.
    VolumeMode,
    /// It lacks one of the PVC's access modes.
    AccessMode,
}

impl Mismatch {
    /// Returns Kubernetes' wording.
    pub fn as_str(self) -> &'static str {
        match self {
            Mismatch::TooSmall => "requested PV is too small",
            Mismatch::StorageClass => "storageClassName does not match",
            Mismatch::AttributesClass => "volumeAttributesClassName does not match",
            Mismatch::VolumeMode => "incompatible volumeMode",
            Mismatch::AccessMode => "incompatible accessMode",
        }
    }

    /// Returns Kubernetes' wording, with both sizes if the PV is too small.
    pub fn explain(self, claim: &PersistentVolumeClaim, volume: &PersistentVolume) -> String {
        let reason = self.as_str();
        match claim.spec.resources.requests.get("storage") {
            Some(requested) if self == Mismatch::TooSmall => {
                format!("{reason}. It has {}, and the PVC requests {requested}", capacity(volume))
            }
            _ => reason.into(),
        }
    }

    /// Returns the PVC's field that asks for what the PV lacks.
    pub fn field(self) -> &'static str {
        match self {
            Mismatch::TooSmall => "spec.resources.requests.storage",
            Mismatch::AccessMode => "spec.accessModes",
            _ => "spec",
        }
    }
}

/// Checks that the PV satisfies the PVC. The error gives the reason.
pub fn fits(claim: &PersistentVolumeClaim, volume: &PersistentVolume) -> Result<(), Mismatch> {
    let result = fits_apart_from_class(claim, volume);
    if result != Err(Mismatch::TooSmall) && volume.class_name() != claim.class_name() {
        return Err(Mismatch::StorageClass);
    }
    result
}

/// Like [`fits`], for any StorageClass.
pub fn fits_apart_from_class(
    claim: &PersistentVolumeClaim,
    volume: &PersistentVolume,
) -> Result<(), Mismatch> {
    let requested = claim.spec.resources.requests.get("storage").cloned().unwrap_or_default();
    let mode = |mode: &Option<Str>| mode.clone().unwrap_or(lit!("Filesystem"));

    if capacity(volume) < requested {
        Err(Mismatch::TooSmall)
    } else if attributes(&claim.spec.volume_attributes_class_name)
        != attributes(&volume.spec.volume_attributes_class_name)
    {
        Err(Mismatch::AttributesClass)
    } else if mode(&claim.spec.volume_mode) != mode(&volume.spec.volume_mode) {
        Err(Mismatch::VolumeMode)
    } else if !claim.spec.access_modes.iter().all(|mode| volume.spec.access_modes.contains(mode)) {
        Err(Mismatch::AccessMode)
    } else {
        Ok(())
    }
}

fn attributes(class: &Option<Str>) -> &str {
    class.as_deref().unwrap_or("")
}

/// Returns whether a PV matches the PVC's selector, if that has one.
pub fn is_selected(claim: &PersistentVolumeClaim, volume: &PersistentVolume) -> bool {
    claim.spec.selector.as_ref().is_none_or(|selector| {
        Selector::of(selector)
            .is_ok_and(|selector| selector.matches(|key| volume.metadata.labels.text(key)))
    })
}

/// Returns a PV's size.
pub fn capacity(volume: &PersistentVolume) -> Quantity {
    volume.spec.capacity.get("storage").cloned().unwrap_or_default()
}

/// Returns whether a PV's phase lets it be bound. Its `claimRef` may still reserve it.
pub fn is_available(volume: &PersistentVolume) -> bool {
    matches!(&*volume.status.phase, "Available" | "Pending" | "")
}

/// Returns whether a PV's `claimRef` names this PVC, and not an earlier one of the same name.
pub fn refers_to(reference: &ObjectReference, claim: &PersistentVolumeClaim) -> bool {
    reference.name == claim.metadata.name
        && reference.namespace == claim.metadata.namespace
        && (reference.uid.is_empty() || reference.uid == claim.metadata.uid)
}

/// Finds a free PV that only its StorageClass keeps from a PVC whose own class has none. For a bound
/// PVC, that is one that it has passed over.
pub fn find_in_other_class<'a>(
    claim: &PersistentVolumeClaim,
    volumes: impl Iterator<Item = &'a PersistentVolume>,
) -> Option<&'a PersistentVolume> {
    let takes_any = claim.spec.volume_name.is_empty() || claim.status.phase == "Bound";
    let candidates = volumes.filter(|volume| {
        is_available(volume)
            && volume.spec.claim_ref.as_ref().is_none_or(|holder| refers_to(holder, claim))
            && (takes_any || claim.spec.volume_name == volume.metadata.name)
    });

    let mut found = None;
    for volume in candidates {
        if volume.class_name() == claim.class_name() {
            return None;
        }
        if fits_apart_from_class(claim, volume).is_ok() && is_selected(claim, volume) {
            found = found.or(Some(volume));
        }
    }
    found
}
