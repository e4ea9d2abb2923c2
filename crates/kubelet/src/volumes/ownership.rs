//! The filesystem of a new block device, and the change of ownership that `fsGroup` asks for.

use std::sync::Arc;

use api::core::v1::PersistentVolume;
use base::Str;
use shell::files::{Kind, Node, Tree};

use super::persistent_volume;
use crate::kubelet::Kubelet;

/// Parts of the names of CSI drivers that serve directories, not block devices.
const FILE_DRIVERS: [&str; 6] = ["nfs", "efs", "file", "smb", "hostpath", "cephfs"];

/// Returns the freshly formatted filesystem of a volume, if it is a block device.
pub(super) fn formatted(volume: &PersistentVolume) -> Option<Tree> {
    let csi = volume.spec.csi.as_ref()?;
    let is_shared = volume.spec.access_modes.iter().any(|mode| mode == "ReadWriteMany");
    if is_shared || FILE_DRIVERS.iter().any(|part| csi.driver.contains(part)) {
        return None;
    }
    let mut tree = Tree::new();
    tree.insert(Str::new(), Node::new(Kind::Dir, 0o755));
    if csi.fs_type != "xfs" {
        tree.insert(base::lit!("lost+found"), Node::new(Kind::Dir, 0o700));
    }
    Some(tree)
}

impl Kubelet {
    /// Gives the Pod's `fsGroup` access to everything on its block devices, unless it has that already.
    pub(crate) fn apply_fs_group(&mut self, uid: &Str) {
        let Some(pod) = self.agent.workers.get(uid).map(|worker| worker.pod.clone()) else {
            return;
        };
        let Some(group) = pod.spec.security_context.as_ref().and_then(|context| context.fs_group)
        else {
            return;
        };
        for (index, spec) in pod.spec.volumes.iter().enumerate() {
            let is_block =
                persistent_volume(&pod, spec, &self.agent.refs).and_then(formatted).is_some();
            let Some(tree) = self.machine.volume(uid, index).filter(|_| is_block) else { continue };
            if tree
                .get("")
                .is_some_and(|root| root.gid == group as u32 && root.mode & 0o2070 == 0o2070)
            {
                continue;
            }
            for node in Arc::make_mut(tree).values_mut() {
                node.gid = group as u32;
                node.mode |= if node.is_dir() { 0o2770 } else { 0o660 };
            }
        }
    }
}
