//! The access modes, volume modes and selectors that each known provisioner refuses.
//!
//! Known deviations:
//! - Any other CSI driver accepts every claim.

use api::core::v1::PersistentVolumeClaim;
use api::storage::v1::StorageClass;
use client::Cx;

use crate::csi::{DIGITALOCEAN, EBS};
use crate::local_path_provisioner::{DOCKER_DESKTOP, MINIKUBE, NAME as LOCAL_PATH};
use crate::nfs_provisioner::NAME as NFS;
use crate::provisioning::failure_message;

/// A part of a claim that its provisioner can't provide.
pub(crate) struct Unsupported {
    /// The claim's field.
    pub field: &'static str,
    /// The message of the ProvisioningFailed event.
    pub event: String,
    /// The cause in plain words.
    pub explanation: String,
}

/// Returns why a provisioner refuses a claim, if it does. `program` is the provisioner's standard
/// name, which differs from the class's if an installation can choose its own.
pub(crate) fn check(
    cx: &Cx<'_>,
    claim: &PersistentVolumeClaim,
    class: &StorageClass,
    program: &str,
) -> Option<Unsupported> {
    let spec = &claim.spec;
    let is_ordinary = shared_mode(claim).is_none() && !is_block(claim) && spec.selector.is_none();
    if is_ordinary || !cx.caches.compat.has(compat::Change::ProvisionerLimits) {
        return None;
    }
    find(claim, class, program)
}

#[cold]
fn find(claim: &PersistentVolumeClaim, class: &StorageClass, program: &str) -> Option<Unsupported> {
    let name = &class.provisioner;
    if is_block(claim) && matches!(program, LOCAL_PATH | MINIKUBE | DOCKER_DESKTOP | NFS) {
        return Some(Unsupported {
            field: "spec.volumeMode",
            event: format!("{name} does not support block volume provisioning"),
            explanation: format!(
                "{name} creates directories, so it can't provide volumeMode Block"
            ),
        });
    }

    if claim.spec.selector.is_some() && matches!(program, LOCAL_PATH | NFS | EBS | DIGITALOCEAN) {
        let selector = if program == LOCAL_PATH { "claim.Spec.Selector" } else { "claim Selector" };
        return Some(Unsupported {
            field: "spec.selector",
            event: failure_message(class, &format!("{selector} is not supported")),
            explanation: format!(
                "No volume matches, and {name} creates none for a claim with a selector"
            ),
        });
    }

    let mode = shared_mode(claim)?;
    let error = access_mode_error(claim, class, program, mode)?;
    Some(Unsupported {
        field: "spec.accessModes",
        event: failure_message(class, &error),
        explanation: format!(
            "{name} can't provide {mode}, because only one node at a time can use its volumes"
        ),
    })
}

fn access_mode_error(
    claim: &PersistentVolumeClaim,
    class: &StorageClass,
    program: &str,
    mode: &str,
) -> Option<String> {
    const INVALID: &str = "rpc error: code = InvalidArgument desc =";
    const NODE_PATH: &str =
        "NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes";

    let writes = mode == "ReadWriteMany";
    let capability = if writes { "MULTI_NODE_MULTI_WRITER" } else { "MULTI_NODE_READER_ONLY" };
    match program {
        LOCAL_PATH => Some(NODE_PATH.to_owned()),
        // This is EBS Multi-Attach.
        EBS if writes && is_block(claim) && class.parameters.text("type") == Some("io2") => None,
        EBS => Some(format!("{INVALID} Volume capabilities not supported")),
        // The misspelling is the driver's.
        DIGITALOCEAN => Some(format!(
            "{INVALID} volume capabilities cannot be satisified: unsupported access mode {capability}"
        )),
        _ => None,
    }
}

/// Returns the claim's first access mode that spans nodes.
fn shared_mode(claim: &PersistentVolumeClaim) -> Option<&str> {
    claim.spec.access_modes.iter().map(|mode| mode.as_str()).find(|mode| mode.ends_with("Many"))
}

fn is_block(claim: &PersistentVolumeClaim) -> bool {
    claim.spec.volume_mode.as_deref() == Some("Block")
}
