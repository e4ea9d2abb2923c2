//! Mounts the node's directory behind a `local` PersistentVolume.
//!
//! Upstream: `pkg/volume/local/local.go`.
//!
//! Known deviations:
//! - A block device is a new disk, whether or not the node has it.
//! - A missing directory is assumed to exist while a privileged container on the node has skipped a
//!   program, such as `nsenter`, that may have created it.

use std::sync::Arc;

use api::core::v1::{Pod, Volume};
use base::Str;
use shell::files::{Kind, Mount, Node, clean};

use super::{HOST, host_files, host_path, persistent_volume};
use crate::env::Source;
use crate::kubelet::Kubelet;
use crate::refs::References;

/// Returns whether a new Pod's volume is a `local` directory. Earlier releases gave it a new disk.
pub(super) fn is_on_host(source: &Source<'_>, spec: &Volume) -> bool {
    source.machine.compat.has(compat::Change::LocalVolumes)
        && directory(source.pod, spec, source.refs).is_some()
}

/// Returns the kubelet's error if the node lacks the volume's directory.
pub(super) fn check(source: &Source<'_>, spec: &Volume) -> Result<(), String> {
    let Some(path) = directory(source.pod, spec, source.refs) else { return Ok(()) };
    let may_exist = !source.machine.compat.has(compat::Change::LocalVolumes)
        || host_path::kind_at(&host_files(source), &path).is_some()
        || source.machine.has_skipped_privileged_program();
    if may_exist { Ok(()) } else { Err(format!("path \"{path}\" does not exist")) }
}

fn directory(pod: &Pod, spec: &Volume, refs: &References) -> Option<String> {
    let volume = persistent_volume(pod, spec, refs)?;
    let path = clean(&format!("/{}", volume.spec.local.as_ref()?.path));
    let is_device =
        path.starts_with("/dev/") || volume.spec.volume_mode.as_deref() == Some("Block");
    (!is_device).then_some(path)
}

impl Kubelet {
    /// Points the mounts of `local` volumes to their directories, and applies the Pod's `fsGroup`.
    pub(super) fn mount_local(&mut self, uid: &Str, pod: &Pod, mounts: &mut [Mount]) {
        for mount in mounts {
            let spec = pod.spec.volumes.get(mount.volume);
            if let Some(path) = spec.and_then(|spec| directory(pod, spec, &self.agent.refs)) {
                self.mount_local_directory(uid, pod, mount, &path[1..]);
            }
        }
    }

    #[cold]
    #[inline(never)]
    fn mount_local_directory(&mut self, uid: &Str, pod: &Pod, mount: &mut Mount, key: &str) {
        let disk = self.machine.pod(uid).and_then(|sandbox| sandbox.disks.get(mount.volume));
        if disk.is_none_or(|disk| disk.as_str() != HOST) {
            return;
        }
        mount.sub_path = format!("{key}/{}", mount.sub_path).trim_matches('/').into();

        let Some(tree) = self.machine.volume(uid, mount.volume) else { return };
        let tree = Arc::make_mut(tree);
        let root = tree.get(key).cloned().unwrap_or(Node::new(Kind::Dir, 0o755));
        for path in [Str::from(key), mount.sub_path.clone()] {
            tree.entry(path).or_insert(root.clone());
        }

        let group = pod.spec.security_context.as_ref().and_then(|context| context.fs_group);
        let Some(group) = group else { return };
        if mount.read_only || root.gid == group as u32 && root.mode & 0o2070 == 0o2070 {
            return;
        }

        let inside = format!("{key}/");
        for (path, node) in tree.iter_mut() {
            if path.as_str() == key || path.starts_with(inside.as_str()) {
                node.gid = group as u32;
                node.mode |= if node.is_dir() { 0o2770 } else { 0o660 };
            }
        }
    }
}
