//! The verdict on a PersistentVolumeClaim.

use api::core::v1::{PersistentVolume, PersistentVolumeClaim, Pod};
use api::storage::v1::StorageClass;
use api::volume_fit::{fits, is_selected, refers_to};
use api::{Key, Kind as _, Object};
use base::Str;

use super::{Objects, PodCounts};
use crate::rules::storage::SELECTED_NODE;

/// The verdict on a PersistentVolumeClaim.
#[derive(Clone, Debug)]
pub struct ClaimVerdict {
    /// The claim.
    pub subject: Key,
    /// The first of the states that applies.
    pub state: ClaimState,
    /// The Pods that use it.
    pub pods: PodCounts,
}

/// The state of a claim, in the order in which the states are checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClaimState {
    /// The claim is being deleted.
    Deleting,
    /// Its volume no longer exists.
    Lost,
    /// It's Bound, but the Pod with this name is still Pending.
    PodPending(Str),
    /// It's Bound, and no Pod waits.
    Bound,
    /// Its class binds at the first consumer, and no Pod that uses it has been given a node.
    AwaitsConsumer,
    /// A free volume fits, but the binder hasn't bound it yet.
    NotObserved,
    /// Its class has a provisioner, which is to create the volume.
    AwaitsProvisioner,
    /// Its class doesn't exist, and no free volume has that class's name.
    MissingClass,
    /// No free volume fits, and nothing creates one.
    NoVolume {
        /// Whether there are free volumes of its class.
        has_candidates: bool,
    },
}

impl ClaimVerdict {
    /// Judges a claim that `pods` use. Without them, only [`ClaimState::PodPending`] goes unnoticed.
    pub fn of(objects: &dyn Objects, claim: &PersistentVolumeClaim, pods: &[&Pod]) -> ClaimVerdict {
        let pending = pods.iter().find(|pod| pod.is_active() && pod.status.phase == "Pending");
        let state = match (claim.status.phase.as_str(), pending) {
            _ if claim.metadata.deletion_timestamp.is_some() => ClaimState::Deleting,
            ("Lost", _) => ClaimState::Lost,
            ("Bound", Some(pod)) => ClaimState::PodPending(pod.metadata.name.clone()),
            ("Bound", None) => ClaimState::Bound,
            _ => unbound(objects, claim),
        };
        ClaimVerdict {
            subject: Key::of(&claim.metadata),
            state,
            pods: pods.iter().copied().collect(),
        }
    }
}

fn unbound(objects: &dyn Objects, claim: &PersistentVolumeClaim) -> ClaimState {
    let name = claim.class_name();
    let class = objects.find(StorageClass::INFO, &Key::new("", name));
    let class = class.as_ref().and_then(Object::get::<StorageClass>);

    // A claim that names its volume is bound at once, and is never provisioned.
    let takes_any = claim.spec.volume_name.is_empty();
    let binding_mode = class.and_then(|class| class.volume_binding_mode.as_deref());
    let has_node = claim.metadata.annotations.contains_key(SELECTED_NODE);
    if takes_any && binding_mode == Some("WaitForFirstConsumer") && !has_node {
        return ClaimState::AwaitsConsumer;
    }
    if takes_any && class.is_some_and(|class| class.external_provisioner().is_some()) {
        return ClaimState::AwaitsProvisioner;
    }

    let volumes = objects.list(PersistentVolume::INFO, "");
    let mut candidates: Vec<&PersistentVolume> = volumes.iter().filter_map(Object::get).collect();
    candidates.retain(|volume| {
        let holder = volume.spec.claim_ref.as_ref();
        volume.class_name() == name && holder.is_none_or(|holder| refers_to(holder, claim))
    });

    let is_bindable = candidates.iter().any(|volume| {
        (takes_any || claim.spec.volume_name == volume.metadata.name)
            && fits(claim, volume).is_ok()
            && is_selected(claim, volume)
    });
    if is_bindable {
        ClaimState::NotObserved
    } else if class.is_none() && !name.is_empty() && candidates.is_empty() {
        ClaimState::MissingClass
    } else {
        ClaimState::NoVolume { has_candidates: !candidates.is_empty() }
    }
}
