//! The volumes that are block devices, such as cloud disks: their file system, size and expansion.
//!
//! Known deviations:
//! - A CSI driver's name and a volume's access modes decide whether it is a block device.
//! - A device has the size that its PersistentVolume states, and all of it is available for files.
//! - A file system grows with its PersistentVolume, instead of at the Pod's next sync.
//! - A raw device is a file that can't outgrow the volume.

use std::sync::Arc;

use api::core::v1::PersistentVolume;
use api::object::Object;
use base::{Str, lit};
use runtime::machine::disk_of;
use shell::files::{BLOCK_DEVICE, Device, Kind, Node, Tree};

use crate::kubelet::Kubelet;
use crate::refs::Name;

/// Parts of the names of CSI drivers that serve directories, not block devices.
const FILE_DRIVERS: [&str; 6] = ["nfs", "efs", "file", "smb", "hostpath", "cephfs"];
/// The file on a disk that holds the contents of a raw device.
pub(super) const RAW_FILE: &str = "device";
/// The ID of the group `disk`, which owns block devices.
const DISK_GROUP: u32 = 6;

/// Returns whether a volume is a block device with a file system of its own.
pub(super) fn is_formatted(volume: &PersistentVolume) -> bool {
    let Some(csi) = &volume.spec.csi else { return false };
    volume.spec.access_modes.iter().all(|mode| mode != "ReadWriteMany")
        && FILE_DRIVERS.iter().all(|part| !csi.driver.contains(part))
}

/// Returns whether a volume has `volumeMode: Block`.
pub(super) fn is_raw(volume: &PersistentVolume) -> bool {
    volume.spec.volume_mode.as_deref() == Some("Block")
}

/// Returns the freshly formatted file system of a volume, if it is a block device.
pub(super) fn formatted(volume: &PersistentVolume) -> Option<Tree> {
    if !is_formatted(volume) {
        return None;
    }

    let mut tree = Tree::new();
    tree.insert(Str::new(), Node::new(Kind::Dir, 0o755));
    if file_system(volume).starts_with("ext") {
        tree.insert(lit!("lost+found"), Node::new(Kind::Dir, 0o700));
    }
    Some(tree)
}

/// Returns an unwritten raw device.
pub(super) fn raw_file() -> Node {
    Node { gid: DISK_GROUP, ..Node::new(Kind::File(Str::new(), 0), BLOCK_DEVICE | 0o660) }
}

/// Returns the size of a volume in bytes.
pub(super) fn capacity(volume: &PersistentVolume) -> Option<u64> {
    volume.spec.capacity.get("storage")?.value().try_into().ok()
}

/// Returns the device of a volume. `position` counts the Pod's earlier block devices.
pub(super) fn device(volume: &PersistentVolume, position: usize) -> Arc<Device> {
    let name = match volume.spec.csi.as_ref().map(|csi| csi.driver.as_str()) {
        Some("ebs.csi.aws.com") => format!("/dev/nvme{}n1", position + 1),
        _ => format!("/dev/sd{}", char::from(b'b' + (position % 25) as u8)),
    };
    let file_system = (!is_raw(volume)).then(|| file_system(volume));
    Arc::new(Device { name: name.into(), file_system, shared: None })
}

fn file_system(volume: &PersistentVolume) -> Str {
    match &volume.spec.csi {
        Some(csi) if !csi.fs_type.is_empty() => csi.fs_type.clone(),
        _ => lit!("ext4"),
    }
}

impl Kubelet {
    /// Gives the mounts of a changed PersistentVolume its current size, as its driver's node plugin would.
    pub fn expand_file_system(&mut self, object: &Object) {
        let Some(volume) = object.get::<PersistentVolume>() else { return };

        // A container that restarts gets the size from the cache.
        let name = Name::Volume(volume.metadata.name.clone());
        if self.agent.refs.get(&name).is_some() {
            self.agent.refs.insert(name, vec![object.clone()]);
        }

        let Some(bytes) = capacity(volume) else { return };
        for uid in self.machine.resize_disk(&disk_of(volume), bytes) {
            self.wake_probes(&uid);
        }
    }
}
