//! Names, labels and claims of a StatefulSet's Pods.
//!
//! Upstream: `pkg/controller/statefulset/stateful_set_utils.go` and
//! `pkg/controller/statefulset/stateful_pod_control.go`.

use std::sync::Arc;

use api::apps::v1::StatefulSet;
use api::core::v1::{
    PersistentVolumeClaim, PersistentVolumeClaimVolumeSource, Pod, PodTemplateSpec, Volume,
};
use api::evidence::{Input, Origin};
use api::meta::v1::OwnerReference;
use api::object::{Key, Resource};
use api::well_known::CONTROLLER_REVISION_HASH;
use api::wire::Request;
use base::{List, Str};
use client::owner::controller_reference;
use client::{EventSpec, Write};

use super::StatefulSetSync;
use crate::template;

const NAME_LABEL: &str = "statefulset.kubernetes.io/pod-name";
const INDEX_LABEL: &str = "apps.kubernetes.io/pod-index";

/// Parses the ordinal from a Pod name, if the name belongs to this StatefulSet.
pub fn ordinal_in(set: &StatefulSet, name: &str) -> Option<i32> {
    let (parent, ordinal) = name.rsplit_once('-')?;
    if parent != set.metadata.name || ordinal.starts_with('+') {
        return None;
    }
    ordinal.parse().ok()
}

/// Returns the name of the ControllerRevision that a Pod was created from.
pub fn revision_of(pod: &Pod) -> Option<&str> {
    pod.metadata.labels.text(CONTROLLER_REVISION_HASH)
}

/// Returns the name of the Pod with an ordinal.
pub fn pod_name(set: &StatefulSet, ordinal: i32) -> Str {
    format!("{}-{ordinal}", set.metadata.name).into()
}

/// Returns the origin of a field that [`pod`] or [`claims`] derives. The template has passed
/// validation, so if the field is invalid, that is where the value comes from.
pub fn origin(set: &StatefulSet, field: &str) -> Option<Origin> {
    let (derived, source) = match field {
        "metadata.name" => ("the names of its Pods and PVCs", "metadata.name"),
        "metadata.labels" => ("labels such as controller-revision-hash", "metadata.name"),
        "spec.hostname" => ("each Pod's hostname", "metadata.name"),
        "spec.subdomain" => ("each Pod's subdomain", "spec.serviceName"),
        _ if field.starts_with("spec.volumes[") && !set.spec.volume_claim_templates.is_empty() => {
            ("each Pod's volumes", "spec.volumeClaimTemplates")
        }
        _ => return None,
    };
    let message = format!("The controller builds {derived} from the StatefulSet's {source}.");
    Some(Origin::new(message, vec![Input::of(set, source)]))
}

/// The Pod of one ordinal.
pub fn pod(set: &StatefulSet, template: &PodTemplateSpec, revision: &Str, ordinal: i32) -> Pod {
    let mut pod = template::pod(template, set);
    let name = pod_name(set, ordinal);

    let meta = Arc::make_mut(&mut pod.metadata);
    meta.name = name.clone();
    meta.labels.insert(NAME_LABEL, name.clone());
    meta.labels.insert(INDEX_LABEL, ordinal.to_string().into());
    meta.labels.insert(CONTROLLER_REVISION_HASH, revision.clone());

    // Together with a headless Service, these fields give the Pod its stable DNS name.
    let spec = pod.spec.edit();
    spec.hostname = name;
    spec.subdomain = set.spec.service_name.clone();

    // A claim template replaces the Pod template's volume of the same name.
    let mut volumes: List<Volume> = set
        .spec
        .volume_claim_templates
        .iter()
        .map(|claim| Volume {
            name: claim.metadata.name.clone(),
            persistent_volume_claim: Some(Box::new(PersistentVolumeClaimVolumeSource {
                claim_name: claim_name(set, claim, ordinal),
                read_only: false,
            })),
            ..Volume::default()
        })
        .collect();
    let others =
        spec.volumes.iter().filter(|volume| volumes.iter().all(|new| new.name != volume.name));
    let others: Vec<Volume> = others.cloned().collect();
    volumes.extend(others);
    spec.volumes = volumes;
    pod
}

fn claim_name(set: &StatefulSet, claim: &PersistentVolumeClaim, ordinal: i32) -> Str {
    format!("{}-{}-{ordinal}", claim.metadata.name, set.metadata.name).into()
}

/// Builds the PVCs for one ordinal.
pub fn claims(set: &StatefulSet, ordinal: i32) -> Vec<PersistentVolumeClaim> {
    let from_template = |template: &PersistentVolumeClaim| {
        let mut claim = template.clone();
        claim.status = Arc::default();
        let meta = Arc::make_mut(&mut claim.metadata);
        meta.name = claim_name(set, template, ordinal);
        meta.namespace = set.metadata.namespace.clone();
        for (key, value) in set.spec.selector.match_labels.iter() {
            meta.labels.insert(key.clone(), value.clone());
        }

        // The retention policy works through ownership: the garbage collector does the deleting.
        if deletes(set, |policy| &policy.when_deleted) {
            meta.owner_references.push(controller_reference(set));
        }
        claim
    };
    set.spec.volume_claim_templates.iter().map(from_template).collect()
}

fn deletes(
    set: &StatefulSet,
    when: impl Fn(&api::apps::v1::StatefulSetPersistentVolumeClaimRetentionPolicy) -> &Str,
) -> bool {
    let policy = set.spec.persistent_volume_claim_retention_policy.as_ref();
    policy.is_some_and(|policy| when(policy) == "Delete")
}

impl StatefulSetSync<'_> {
    /// Restores the Pod's StatefulSet identity labels.
    pub(super) fn sync_identity(&mut self, pod: &Pod, ordinal: i32) {
        let name = &pod.metadata.name;
        let index = ordinal.to_string();
        let labels = &pod.metadata.labels;
        if labels.get(NAME_LABEL) == Some(name) && labels.text(INDEX_LABEL) == Some(&*index) {
            return;
        }

        let mut new = pod.clone();
        let meta = Arc::make_mut(&mut new.metadata);
        meta.labels.insert(NAME_LABEL, name.clone());
        meta.labels.insert(INDEX_LABEL, index.into());

        let set = &self.set.metadata.name;
        let mut write = Write::new(Request::update(new.into()));
        let message = format!("Update Pod {name} in StatefulSet {set} successful");
        write.on_success(EventSpec::new(self.set, "Normal", "SuccessfulUpdate", message));
        let message = format!("Update Pod {name} in StatefulSet {set} failed error: {{error}}");
        write.on_failure(EventSpec::new(self.set, "Warning", "FailedUpdate", message));
        self.plan.batch(vec![write]);
    }

    /// Creates a pending Pod's missing PVCs, and sets the owners of existing ones by the retention
    /// policy.
    pub(super) fn sync_claims(&mut self, pod: &Pod, ordinal: i32) {
        let is_pending = pod.status.phase == "Pending";
        for claim in claims(self.set, ordinal) {
            match self.cx.claims().get(&Key::of(&claim.metadata)) {
                None if is_pending => self.create_claim(claim, &pod.metadata.name),
                None => {}
                Some(existing) => {
                    // The PVC has to be created again once it is gone.
                    if is_pending && existing.metadata.deletion_timestamp.is_some() {
                        self.plan.again_with_backoff();
                    }
                    self.apply_retention(existing, pod, false);
                }
            }
        }
    }

    /// Sets the owners of a surplus Pod's PVCs by the retention policy.
    pub(super) fn release_claims(&mut self, pod: &Pod) {
        let Some(ordinal) = ordinal_in(self.set, &pod.metadata.name) else { return };
        for claim in claims(self.set, ordinal) {
            if let Some(existing) = self.cx.claims().get(&Key::of(&claim.metadata)) {
                self.apply_retention(existing, pod, true);
            }
        }
    }

    /// Whether a PVC of a new Pod still belongs to its scaled-down predecessor, so that the garbage
    /// collector is about to delete it.
    pub(super) fn has_stale_claim(&self, pod: &Pod, ordinal: i32) -> bool {
        deletes(self.set, |policy| &policy.when_scaled)
            && claims(self.set, ordinal).iter().any(|claim| {
                let existing = self.cx.claims().get(&Key::of(&claim.metadata));
                existing.is_some_and(|existing| has_stale_owner(existing, pod))
            })
    }

    /// Makes the StatefulSet, the Pod or neither the owner of a PVC, as the retention policy says.
    fn apply_retention(&mut self, claim: &PersistentVolumeClaim, pod: &Pod, is_surplus: bool) {
        let set = self.set;
        if has_stale_owner(claim, set) || has_stale_owner(claim, pod) {
            return;
        }

        let references = claim.metadata.owner_references.iter();
        let mut owners: List<OwnerReference> = references
            .filter(|owner| owner.uid != set.metadata.uid && owner.uid != pod.metadata.uid)
            .cloned()
            .collect();
        let wanted = if is_surplus && deletes(set, |policy| &policy.when_scaled) {
            Some(controller_reference(pod))
        } else {
            deletes(set, |policy| &policy.when_deleted).then(|| controller_reference(set))
        };

        // An object can have only one controller.
        if owners.iter().all(|owner| !owner.is_controller()) {
            owners.extend(wanted);
        } else if wanted.is_some() && pod.status.phase == "Pending" {
            let message = format!(
                "PersistentVolumeClaim {} has a conflicting OwnerReference that acts as a manging \
                 controller, the retention policy is ignored for this claim",
                claim.metadata.name
            );
            self.plan.event(set, "Warning", "ConflictingController", message);
        }

        if owners != claim.metadata.owner_references {
            let mut new = claim.clone();
            Arc::make_mut(&mut new.metadata).owner_references = owners;
            self.plan.update(new);
        }
    }
}

/// Whether a PVC is owned by an earlier object with the kind and name of `object`.
fn has_stale_owner(claim: &PersistentVolumeClaim, object: &dyn Resource) -> bool {
    let meta = object.meta();
    claim.metadata.owner_references.iter().any(|owner| {
        owner.kind == object.info().kind && owner.name == meta.name && owner.uid != meta.uid
    })
}
