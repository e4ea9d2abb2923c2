//! Warnings for volumes, claims and the kinds of `storage.k8s.io`.
//!
//! Upstream: `util.go` in `pkg/api/persistentvolume`, `persistentvolumeclaim` and `storage`.

use api::Object;
use api::classes::CLASS_BETA;
use api::core::v1::{PersistentVolume, PersistentVolumeClaim, PersistentVolumeClaimSpec, Volume};
use api::meta::v1::ObjectMeta;
use api::storage::v1::{CSIDriver, CSIStorageCapacity, StorageClass};

use super::{fractional_bytes, node};

const MOUNT_OPTIONS_BETA: &str = "volume.beta.kubernetes.io/mount-options";

// The removed volume plugins, each as the end of its warning.
const CEPHFS: &str = "cephfs: deprecated in v1.28, non-functional in v1.31+";
const FLOCKER: &str = "flocker: deprecated in v1.22, non-functional in v1.25+";
const GIT_REPO: &str = "gitRepo: deprecated in v1.11, and disabled by default in v1.33+";
const GLUSTERFS: &str = "glusterfs: deprecated in v1.25, non-functional in v1.26+";
const PHOTON: &str = "photonPersistentDisk: deprecated in v1.11, non-functional in v1.16+";
const QUOBYTE: &str = "quobyte: deprecated in v1.22, non-functional in v1.25+";
const RBD: &str = "rbd: deprecated in v1.28, non-functional in v1.31+";
const SCALE_IO: &str = "scaleIO: deprecated in v1.16, non-functional in v1.22+";
const STORAGE_OS: &str = "storageOS: deprecated in v1.22, non-functional in v1.25+";

/// Adds the warnings for a volume of a Pod.
pub fn pod_volume(list: &mut Vec<String>, volume: &Volume, at: &str) {
    let plugins = [
        (PHOTON, volume.photon_persistent_disk.is_some()),
        (GIT_REPO, volume.git_repo.is_some()),
        (SCALE_IO, volume.scale_io.is_some()),
        (FLOCKER, volume.flocker.is_some()),
        (STORAGE_OS, volume.storageos.is_some()),
        (QUOBYTE, volume.quobyte.is_some()),
        (GLUSTERFS, volume.glusterfs.is_some()),
        (CEPHFS, volume.cephfs.is_some()),
        (RBD, volume.rbd.is_some()),
    ];
    removed_plugins(list, &plugins, at);

    let ephemeral = volume.ephemeral.as_ref();
    if let Some(template) = ephemeral.and_then(|source| source.volume_claim_template.as_ref()) {
        claim_spec(list, &template.spec, &format!("{at}.ephemeral.volumeClaimTemplate.spec"));
    }
}

/// Adds the warnings for a PersistentVolumeClaim.
pub fn claim(list: &mut Vec<String>, claim: &PersistentVolumeClaim) {
    class_annotation(list, &claim.metadata);
    claim_spec(list, &claim.spec, "spec");
}

/// Adds the warnings for the spec of a claim or of a claim's template.
pub fn claim_spec(list: &mut Vec<String>, spec: &PersistentVolumeClaimSpec, at: &str) {
    let resources = &spec.resources;
    for (field, amounts) in [("requests", &resources.requests), ("limits", &resources.limits)] {
        fractional_bytes(list, amounts, "storage", &format!("{at}.resources.{field}"));
    }
}

/// Adds the warnings for a PersistentVolume.
pub fn volume(list: &mut Vec<String>, volume: &PersistentVolume) {
    class_annotation(list, &volume.metadata);
    if volume.metadata.annotations.contains_key(MOUNT_OPTIONS_BETA) {
        list.push(format!(
            "metadata.annotations[{MOUNT_OPTIONS_BETA}]: deprecated since v1.31; use \
             \"mountOptions\" attribute instead"
        ));
    }

    let spec = &volume.spec;
    if spec.persistent_volume_reclaim_policy == "Recycle" {
        let text = "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. \
                    Instead, the recommended approach is to use dynamic provisioning.";
        list.push(text.into());
    }
    if let Some(required) = spec.node_affinity.as_ref().and_then(|it| it.required.as_ref()) {
        node::selector(list, required, "spec.nodeAffinity.required");
    }

    // Upstream leaves out Flocker and Quobyte here.
    let plugins = [
        (CEPHFS, spec.cephfs.is_some()),
        (PHOTON, spec.photon_persistent_disk.is_some()),
        (SCALE_IO, spec.scale_io.is_some()),
        (STORAGE_OS, spec.storageos.is_some()),
        (GLUSTERFS, spec.glusterfs.is_some()),
        (RBD, spec.rbd.is_some()),
    ];
    removed_plugins(list, &plugins, "spec");
}

/// Adds the warnings for a kind of `storage.k8s.io`.
pub fn storage(list: &mut Vec<String>, new: &Object, old: Option<&Object>) {
    if let Some(class) = new.get::<StorageClass>() {
        storage_class(list, class);
    } else if let Some(capacity) = new.get::<CSIStorageCapacity>() {
        storage_capacity(list, capacity);
    } else if let Some(driver) = new.get::<CSIDriver>() {
        csi_driver(list, driver, old.and_then(Object::get));
    }
}

fn storage_class(list: &mut Vec<String>, class: &StorageClass) {
    for (i, term) in class.allowed_topologies.iter().enumerate() {
        for (j, requirement) in term.match_label_expressions.iter().enumerate() {
            let at = format!("allowedTopologies[{i}].matchLabelExpressions[{j}].key");
            node::label(list, &requirement.key, &at);
        }
    }
}

fn storage_capacity(list: &mut Vec<String>, capacity: &CSIStorageCapacity) {
    let Some(topology) = &capacity.node_topology else { return };
    for (i, requirement) in topology.match_expressions.iter().enumerate() {
        let at = format!("nodeTopology.matchExpressions[{i}].key");
        node::label_in_field(list, &requirement.key, &at);
    }
    for key in topology.match_labels.keys() {
        node::label(list, key, &format!("nodeTopology.matchLabels.{key}"));
    }
}

fn csi_driver(list: &mut Vec<String>, driver: &CSIDriver, old: Option<&CSIDriver>) {
    let requests = &driver.spec.token_requests;
    let has_new_requests =
        !requests.is_empty() && old.is_none_or(|old| old.spec.token_requests != *requests);
    if has_new_requests && driver.spec.service_account_token_in_secrets.is_none() {
        let text = "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set \
                    to true to prevent possible logging of tokens in volume attributes";
        list.push(text.into());
    }
}

fn class_annotation(list: &mut Vec<String>, meta: &ObjectMeta) {
    if meta.annotations.contains_key(CLASS_BETA) {
        list.push(format!(
            "metadata.annotations[{CLASS_BETA}]: deprecated since v1.8; use \"storageClassName\" \
             attribute instead"
        ));
    }
}

fn removed_plugins(list: &mut Vec<String>, plugins: &[(&str, bool)], at: &str) {
    for (warning, is_used) in plugins {
        if *is_used {
            list.push(format!("{at}.{warning}"));
        }
    }
}
