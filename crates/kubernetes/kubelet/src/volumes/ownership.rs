//! The filesystem of a new block device, and the change of ownership that `fsGroup` asks for.
//!
//! Upstream: `pkg/volume/volume_linux.go`.

use std::sync::Arc;

use api::core::v1::PersistentVolume;
use base::Str;
use runtime::container::Settings;
use runtime::registry::ASSUMED_USER;
use shell::files::{Kind, Node, Tree};

use super::persistent_volume;
use crate::kubelet::Kubelet;
use crate::worker::container;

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

    /// Lets a container whose user is only a guess write to its block devices, and records that.
    pub(crate) fn assume_ownership(&mut self, uid: &Str, index: usize, settings: &Settings) {
        let Some(pod) = self.agent.workers.get(uid).map(|worker| worker.pod.clone()) else {
            return;
        };

        let container = container(&pod, index);
        let has_explicit_user = container
            .security_context
            .as_ref()
            .is_some_and(|context| context.run_as_user.is_some())
            || pod
                .spec
                .security_context
                .as_ref()
                .is_some_and(|context| context.run_as_user.is_some());
        if has_explicit_user || settings.user.uid != ASSUMED_USER {
            return;
        }

        for mount in settings.mounts.iter().filter(|mount| !mount.read_only) {
            let Some(spec) = pod.spec.volumes.get(mount.volume) else { continue };
            let is_block =
                persistent_volume(&pod, spec, &self.agent.refs).and_then(formatted).is_some();
            let Some(tree) = self.machine.volume(uid, mount.volume).filter(|_| is_block) else {
                continue;
            };
            let Some(root) = tree.get("").filter(|root| !settings.user.may(root, 2)).cloned()
            else {
                continue;
            };

            Arc::make_mut(tree).insert(Str::new(), Node { uid: ASSUMED_USER, ..root });
            let message = format!(
                "The simulator doesn't know the user of container {}, and assumes that it can write to volume {}, \
                 which belongs to root. To state the user, set securityContext.runAsUser.",
                container.name, spec.name
            );
            self.assume(uid, message);
        }
    }
}
