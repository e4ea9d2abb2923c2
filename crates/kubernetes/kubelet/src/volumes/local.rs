//! Mounts the node's directory behind a `local` PersistentVolume.
//!
//! Upstream: `pkg/volume/local/local.go`.
//!
//! Known deviations:
//! - A block device is an empty directory, whether or not the node has it.
//! - A missing directory is assumed to exist while a privileged container on the node has skipped a
//!   program, such as `nsenter`, that may have created it.

use std::sync::Arc;

use api::core::v1::{PersistentVolume, Pod, Volume};
use api::evidence::Input;
use base::Str;
use shell::files::{Kind, Mount, Node, clean};

use super::{HOST, Operation, VolumeError, block, host_files, host_path, persistent_volume};
use crate::env::Source;
use crate::kubelet::Kubelet;
use crate::refs::References;

/// Returns whether a new Pod's volume is a `local` directory. Earlier releases gave it a new disk.
pub(super) fn is_on_host(source: &Source<'_>, spec: &Volume) -> bool {
    source.machine.compat.has(compat::Change::LocalVolumes)
        && directory(source.pod, spec, source.refs).is_some()
}

/// Returns the kubelet's error if the node lacks the volume's directory.
pub(super) fn check(source: &Source<'_>, spec: &Volume) -> Result<(), VolumeError> {
    let Some(path) = directory(source.pod, spec, source.refs) else { return Ok(()) };
    let may_exist = !source.machine.compat.has(compat::Change::LocalVolumes)
        || host_path::kind_at(&host_files(source), &path).is_some()
        || source.machine.has_skipped_privileged_program();
    if may_exist {
        return Ok(());
    }

    let Some(volume) = persistent_volume(source.pod, spec, source.refs) else { return Ok(()) };
    let message = format!("path \"{path}\" does not exist");
    let input = Input::of(volume, "spec.local.path");
    Err(VolumeError::caused_by(input, Operation::NewMounter, message))
}

/// Returns whether a volume is a block device of its node.
pub(super) fn is_device(volume: &PersistentVolume) -> bool {
    let local = volume.spec.local.as_ref();
    local.is_some_and(|local| local.path.starts_with("/dev/") || block::is_raw(volume))
}

fn directory(pod: &Pod, spec: &Volume, refs: &References) -> Option<String> {
    let volume = persistent_volume(pod, spec, refs).filter(|volume| !is_device(volume))?;
    Some(clean(&format!("/{}", volume.spec.local.as_ref()?.path)))
}

impl Kubelet {
    /// Returns the directory of a Pod's volume in the node's files, if it's a `local` one.
    pub(super) fn local_root(&self, uid: &Str, pod: &Pod, volume: usize) -> Option<String> {
        let path = directory(pod, pod.spec.volumes.get(volume)?, &self.agent.refs)?;
        let disk = self.machine.pod(uid)?.disks.get(volume)?;
        (disk == HOST).then(|| path[1..].to_owned())
    }

    /// Points the mounts of `local` volumes to their directories.
    pub(super) fn mount_local(&mut self, uid: &Str, pod: &Pod, mounts: &mut [Mount]) {
        for mount in mounts {
            if let Some(root) = self.local_root(uid, pod, mount.volume) {
                self.mount_local_directory(uid, mount, &root);
            } else if let Some(spec) = pod.spec.volumes.get(mount.volume)
                && persistent_volume(pod, spec, &self.agent.refs).is_some_and(is_device)
                && self.machine.compat.has(compat::Change::VolumeFields)
            {
                let message = format!(
                    "The simulator assumes that the node has the block device of volume {}, and that it's empty.",
                    spec.name
                );
                self.assume(uid, message);
            }
        }
    }

    #[cold]
    fn mount_local_directory(&mut self, uid: &Str, mount: &mut Mount, key: &str) {
        mount.sub_path = format!("{key}/{}", mount.sub_path).trim_matches('/').into();

        let Some(tree) = self.machine.volume(uid, mount.volume) else { return };
        let tree = Arc::make_mut(tree);
        let root = tree.get(key).cloned().unwrap_or(Node::new(Kind::Dir, 0o755));
        for path in [Str::from(key), mount.sub_path.clone()] {
            tree.entry(path).or_insert(root.clone());
        }
    }
}
