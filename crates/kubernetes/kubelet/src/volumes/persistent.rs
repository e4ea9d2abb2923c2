//! Checks that a Pod can use the PersistentVolume behind a PVC in the way that it asks for.
//!
//! Upstream: `pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go` and
//! `pkg/volume/csi/csi_mounter.go`.
//!
//! Known deviations:
//! - The volume mode is checked only once the volume is attached.

use api::core::v1::{PersistentVolume, PersistentVolumeClaim, Volume};
use api::evidence::{Detail, Input};
use api::object::Key;
use api::storage::v1::CSIDriver;

use super::{Operation, VolumeError, block, claim, persistent_volume, users};
use crate::env::Source;
use crate::refs::{Known, Name};

/// Returns the kubelet's error if a volume has a PVC that the Pod can't use.
pub(super) fn check(source: &Source<'_>, spec: &Volume) -> Result<(), VolumeError> {
    let Some(name) = claim(source.pod, spec) else { return Ok(()) };
    let key = Key::new(source.pod.metadata.namespace.clone(), name);
    check_claim(source, &key)?;

    let Some(volume) = persistent_volume(source.pod, spec, source.refs) else { return Ok(()) };
    if source.machine.compat.has(compat::Change::VolumeFields) {
        check_mode(source, spec, &key, volume)?;
        check_driver(source, volume)?;
    }
    Ok(())
}

/// Returns whether a PVC has no volume. Setting `volumeName` only asks for one.
pub(crate) fn is_unbound(claim: &PersistentVolumeClaim) -> bool {
    // The scheduler goes by the annotation, which is written just before the phase.
    let is_completed = claim.metadata.annotations.contains_key("pv.kubernetes.io/bind-completed");
    claim.spec.volume_name.is_empty()
        || claim.status.phase == "Lost"
        || claim.status.phase == "Pending" && !is_completed
}

/// Fails unless the PVC exists and is bound.
fn check_claim(source: &Source<'_>, key: &Key) -> Result<(), VolumeError> {
    let name = Name::Claim(key.clone());
    let why = match source.refs.get(&name) {
        Some(Known::Found(_)) if source.refs.object(&name).is_some_and(is_unbound) => {
            "PVC is not bound".into()
        }
        Some(Known::Found(_)) => return Ok(()),
        Some(Known::Failed(message)) => {
            format!("failed to fetch PVC from API server: {message}")
        }
        _ => format!(
            "failed to fetch PVC from API server: persistentvolumeclaims \"{}\" not found",
            key.name
        ),
    };

    let message = format!("error processing PVC {}/{}: {why}", key.namespace, key.name);
    let is_missing = matches!(source.refs.get(&name), Some(Known::Missing));
    let detail = if is_missing { name.missing(None) } else { Detail::None };
    Err(VolumeError { operation: Operation::Process, ..VolumeError::new(message, detail) })
}

/// Fails if a container mounts a raw block volume, or asks for the device of another kind of volume.
fn check_mode(
    source: &Source<'_>,
    spec: &Volume,
    claim: &Key,
    volume: &PersistentVolume,
) -> Result<(), VolumeError> {
    let is_raw = block::is_raw(volume);
    let is_misused = users(source.pod, spec).any(|container| {
        if is_raw {
            container.volume_mounts.iter().any(|mount| mount.name == spec.name)
        } else {
            container.volume_devices.iter().any(|device| device.name == spec.name)
        }
    });

    if is_misused {
        let (mode, list) =
            if is_raw { ("Block", "volumeMounts") } else { ("Filesystem", "volumeDevices") };
        let message =
            format!("volume {} has volumeMode {mode}, but is specified in {list}", spec.name);
        let input =
            Input::named::<PersistentVolumeClaim>(&claim.namespace, &claim.name, "spec.volumeMode");
        return Err(VolumeError::caused_by(input, Operation::Process, message));
    }

    if is_raw && (volume.spec.host_path.is_some() || volume.spec.nfs.is_some()) {
        let message = "A hostPath or NFS volume can't be a raw block device".into();
        let input = Input::of(volume, "spec.volumeMode");
        return Err(VolumeError::caused_by(input, Operation::FindMapper, message));
    }
    Ok(())
}

/// Fails if a CSI volume's driver isn't installed, or supports only inline volumes.
fn check_driver(source: &Source<'_>, volume: &PersistentVolume) -> Result<(), VolumeError> {
    let Some(csi) = &volume.spec.csi else { return Ok(()) };
    let name = Name::Driver(csi.driver.clone());

    if matches!(source.refs.get(&name), Some(Known::Missing)) {
        let message = format!(
            "kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: \
             driver name {} not found in the list of registered CSI drivers",
            csi.driver
        );
        let input = Input::of(volume, "spec.csi.driver");
        return Err(VolumeError::caused_by(input, Operation::MountDevice, message));
    }

    let Some(driver) = source.refs.object::<CSIDriver>(&name) else { return Ok(()) };
    let modes = &driver.spec.volume_lifecycle_modes;
    if modes.iter().any(|mode| mode == "Ephemeral") && modes.iter().all(|mode| mode != "Persistent")
    {
        let message = format!(
            "kubernetes.io/csi: mounter.SetupAt failed to check volume lifecycle mode: \
             volume mode \"Persistent\" not supported by driver {} (only supports [\"Ephemeral\"])",
            csi.driver
        );
        let input = Input::of(driver, "spec.volumeLifecycleModes");
        return Err(VolumeError::caused_by(input, Operation::SetUp, message));
    }
    Ok(())
}
