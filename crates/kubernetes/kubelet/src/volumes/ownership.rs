//! Decides who owns a volume's files: applies `fsGroup`, as `fsGroupChangePolicy` and a CSIDriver's
//! `fsGroupPolicy` allow.
//!
//! Upstream: `pkg/volume/volume_linux.go`, `pkg/volume/csi/csi_mounter.go` and
//! `pkg/volume/local/local.go`.
//!
//! Known deviations:
//! - The change takes no time, and isn't repeated when the kubelet restarts.

use std::sync::Arc;

use api::core::v1::{PersistentVolume, Pod, Volume};
use api::storage::v1::CSIDriver;
use base::Str;
use runtime::container::Settings;
use runtime::registry::ASSUMED_USER;
use shell::files::{Kind, Node, Tree, below};

use super::{block, has_read_only_source, local, persistent_volume};
use crate::kubelet::Kubelet;
use crate::refs::{Name, References};
use crate::worker::container;

/// The permissions that the owner and the group get on a file.
const FILE_MODE: u16 = 0o660;
/// Those on a directory, with the setgid bit.
const DIRECTORY_MODE: u16 = 0o2770;

/// Returns a Pod's `fsGroup`.
pub(super) fn fs_group(pod: &Pod) -> Option<u32> {
    Some(pod.spec.security_context.as_ref()?.fs_group? as u32)
}

/// Returns the `runAsUser` of a Pod's containers, if all have the same one.
pub(super) fn common_user(pod: &Pod) -> Option<u32> {
    let default = pod.spec.security_context.as_ref().and_then(|context| context.run_as_user);
    let mut users = pod.spec.init_containers.iter().chain(&pod.spec.containers).map(|spec| {
        spec.security_context.as_ref().and_then(|context| context.run_as_user).or(default)
    });

    let first = users.next()??;
    users.all(|user| user == Some(first)).then_some(first as u32)
}

/// Returns whether a volume's CSI driver lets the kubelet apply `fsGroup`.
fn driver_allows_change(volume: &PersistentVolume, refs: &References) -> bool {
    let Some(csi) = &volume.spec.csi else { return false };
    let driver = refs.object::<CSIDriver>(&Name::Driver(csi.driver.clone()));

    match driver.and_then(|driver| driver.spec.fs_group_policy.as_deref()) {
        Some("None") => false,
        Some("File") => true,
        _ => {
            let mut modes = volume.spec.access_modes.iter();
            !csi.fs_type.is_empty() && modes.any(|mode| mode.starts_with("ReadWriteOnce"))
        }
    }
}

/// Gives a group access to the directory `root` and to everything in it.
fn change_group(tree: &mut Tree, root: &str, group: u32) {
    let inside = if root.is_empty() { String::new() } else { format!("{root}/") };
    let mut paths: Vec<String> =
        below(tree, &inside).map(|(rest, _)| format!("{inside}{rest}")).collect();
    paths.push(root.into());
    tree.entry(root.into()).or_insert(Node::new(Kind::Dir, 0o755));

    for path in paths {
        let Some(node) = tree.get_mut(path.as_str()) else { continue };
        node.gid = group;
        node.mode |= if node.is_dir() { DIRECTORY_MODE } else { FILE_MODE };
    }
}

impl Kubelet {
    /// Applies a Pod's `fsGroup` to its PersistentVolumes, before the first container of a sandbox starts.
    pub(crate) fn apply_fs_group(&mut self, uid: &Str) {
        let Some(pod) = self.agent.workers.get(uid).map(|worker| worker.pod.clone()) else {
            return;
        };
        let Some((group, sandbox)) = fs_group(&pod).zip(self.machine.pod(uid)) else { return };
        let mut containers = sandbox.slots.iter().filter_map(|slot| slot.current.as_deref());
        if containers.any(|container| container.started >= sandbox.created) {
            return;
        }

        let context = pod.spec.security_context.as_deref();
        let policy = context.and_then(|context| context.fs_group_change_policy.as_deref());
        let trusts_root = policy == Some("OnRootMismatch")
            || !self.machine.compat.has(compat::Change::VolumeFields);
        let has_access =
            |root: &Node| root.gid == group && root.mode & DIRECTORY_MODE == DIRECTORY_MODE;

        for (index, spec) in pod.spec.volumes.iter().enumerate() {
            let Some(root) = self.root_to_change(uid, &pod, index, spec) else { continue };
            let Some(tree) = self.machine.volume(uid, index) else { continue };
            if !trusts_root || !tree.get(root.as_str()).is_some_and(has_access) {
                change_group(Arc::make_mut(tree), &root, group);
            }
        }
    }

    /// Returns a volume's root directory on its disk, if `fsGroup` applies to the volume.
    fn root_to_change(&self, uid: &Str, pod: &Pod, index: usize, spec: &Volume) -> Option<String> {
        let refs = &self.agent.refs;
        let volume = persistent_volume(pod, spec, refs)?;
        let local_root = self.local_root(uid, pod, index);
        if !self.machine.compat.has(compat::Change::VolumeFields) {
            return local_root.or_else(|| block::is_formatted(volume).then(String::new));
        }

        if has_read_only_source(spec) || block::is_raw(volume) || !super::is_used(pod, spec) {
            return None;
        }
        if local_root.is_some() {
            // Only the first Pod that mounts a local volume changes its files.
            return local_root.filter(|_| !self.is_mounted_by_another_pod(uid, volume));
        }
        (local::is_device(volume) || driver_allows_change(volume, refs)).then(String::new)
    }

    fn is_mounted_by_another_pod(&self, uid: &Str, volume: &PersistentVolume) -> bool {
        let uses_volume = |pod: &Pod| {
            let volumes = pod.spec.volumes.iter();
            let mut volumes =
                volumes.filter_map(|spec| persistent_volume(pod, spec, &self.agent.refs));
            volumes.any(|other| other.metadata.name == volume.metadata.name)
        };

        self.machine.pods().any(|(other, sandbox)| {
            let has_started = sandbox.slots.iter().any(|slot| slot.current.is_some());
            other != uid
                && sandbox.ready
                && has_started
                && self.agent.workers.get(other).is_some_and(|worker| uses_volume(&worker.pod))
        })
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
                persistent_volume(&pod, spec, &self.agent.refs).is_some_and(block::is_formatted);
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
