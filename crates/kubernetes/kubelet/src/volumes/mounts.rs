//! Resolves a container's `volumeMounts` and `volumeDevices`.
//!
//! Upstream: `makeMounts` and `makeBlockVolumes` in `pkg/kubelet/kubelet_pods.go`.

use std::cell::RefCell;
use std::sync::Arc;

use api::core::v1::{PersistentVolume, Pod, Volume, VolumeDevice, VolumeMount};
use api::expansion::expand;
use base::{BTreeSet, Str, lit};
use runtime::resources;
use shell::Env;
use shell::files::{Device, Kind, Mount, Node};

use super::{block, has_read_only_source, host_directory, is_generated, persistent_volume};
use crate::env::Source;
use crate::kubelet::Kubelet;
use crate::refs::References;
use crate::worker::container;

/// Resolves a container's mounts. A raw block device is the mount of a single file.
pub(crate) fn mounts(source: &Source<'_>, index: usize, env: &Env) -> Vec<Mount> {
    let spec = container(source.pod, index);
    let mounts = spec.volume_mounts.iter().filter_map(|mount| resolve(source, mount, env));
    let devices = spec.volume_devices.iter().filter_map(|device| resolve_device(source, device));
    mounts.chain(devices).collect()
}

/// Validates a container's `subPath` and `subPathExpr`: they must stay inside the volume and use
/// only variables that have a value.
pub(crate) fn check_mounts(source: &Source<'_>, index: usize, env: &Env) -> Result<(), String> {
    let allows_empty = !source.machine.compat.has(compat::Change::VolumeFields);

    for mount in container(source.pod, index).volume_mounts.iter() {
        let missing = RefCell::new(BTreeSet::new());
        expand(&mount.sub_path_expr, |name| {
            if env.get(name).is_none_or(|value| value.is_empty() && !allows_empty) {
                missing.borrow_mut().insert(name.to_string());
            }
            None
        });
        let missing: Vec<String> = missing.into_inner().into_iter().collect();
        if !missing.is_empty() {
            return Err(format!("missing value for {}", missing.join(", ")));
        }

        let path = sub_path(mount, env);
        if path.starts_with('/') {
            return Err(format!("error SubPath `{path}` must not be an absolute path"));
        }
        if path.split('/').any(|part| part == "..") {
            return Err(format!("unable to provision SubPath `{path}`: must not contain '..'"));
        }
    }
    Ok(())
}

fn sub_path(mount: &VolumeMount, env: &Env) -> Str {
    if mount.sub_path_expr.is_empty() {
        return mount.sub_path.clone();
    }
    expand(&mount.sub_path_expr, |name| env.get(name).map(Str::as_str)).into()
}

fn resolve(source: &Source<'_>, mount: &VolumeMount, env: &Env) -> Option<Mount> {
    let Source { pod, refs, .. } = *source;
    let volume = pod.spec.volumes.iter().position(|volume| volume.name == mount.name)?;
    let spec = &pod.spec.volumes[volume];

    // All `hostPath` volumes share the node's filesystem, so the host directory is part of the
    // subpath.
    let mut sub_path = sub_path(mount, env);
    if let Some(directory) = host_directory(pod, spec, refs) {
        sub_path = format!("{directory}/{sub_path}").trim_matches('/').into();
    }

    let persistent = persistent_volume(pod, spec, refs);
    let nfs = spec.nfs.as_ref().or(persistent.and_then(|volume| volume.spec.nfs.as_ref()));
    let disk = persistent.filter(|volume| block::is_formatted(volume));
    let (capacity, device) = match (disk, nfs) {
        (Some(disk), _) if source.machine.compat.has(compat::Change::VolumeFields) => {
            (block::capacity(disk), Some(block_device(source, volume, disk)))
        }
        (_, Some(nfs)) => {
            let name = format!("{}:{}", nfs.server, nfs.path).into();
            (None, Some(Arc::new(Device { name, file_system: Some(lit!("nfs4")), shared: None })))
        }
        _ => (tmpfs_size(source, spec), None),
    };

    Some(Mount {
        path: mount_point(&mount.mount_path),
        volume,
        sub_path,
        read_only: mount.read_only || is_read_only(spec),
        memory: in_memory(spec),
        capacity,
        device,
    })
}

fn resolve_device(source: &Source<'_>, device: &VolumeDevice) -> Option<Mount> {
    let volumes = &source.pod.spec.volumes;
    let volume = volumes.iter().position(|volume| volume.name == device.name)?;
    let disk = persistent_volume(source.pod, &volumes[volume], source.refs)?;
    if !source.machine.compat.has(compat::Change::VolumeFields) {
        return None;
    }

    Some(Mount {
        path: mount_point(&device.device_path),
        volume,
        sub_path: block::RAW_FILE.into(),
        read_only: false,
        memory: false,
        capacity: block::capacity(disk),
        device: Some(block_device(source, volume, disk)),
    })
}

/// Returns the device of the Pod's volume with this index.
fn block_device(source: &Source<'_>, index: usize, disk: &PersistentVolume) -> Arc<Device> {
    let earlier = source.pod.spec.volumes.iter().take(index);
    let earlier = earlier.filter_map(|spec| persistent_volume(source.pod, spec, source.refs));
    block::device(disk, earlier.filter(|volume| block::is_formatted(volume)).count())
}

/// Returns a path without a trailing slash. A relative one starts at the root directory.
fn mount_point(path: &str) -> Str {
    if path.starts_with('/') {
        return path.trim_end_matches('/').into();
    }
    shell::files::join("/", path).trim_end_matches('/').into()
}

/// Returns the size of a memory-backed `emptyDir` in bytes: the least of its `sizeLimit`, the Pod's
/// memory limit and the node's memory.
fn tmpfs_size(source: &Source<'_>, spec: &Volume) -> Option<u64> {
    let empty_dir = spec.empty_dir.as_ref().filter(|dir| dir.medium == "Memory")?;

    let pod = &source.pod.spec;
    let count = pod.init_containers.len() + pod.containers.len() - pod.ephemeral_containers.len();
    let mut containers = pod.init_containers.iter().chain(&pod.containers).take(count);
    let has_pod_limit = containers.all(|spec| resources::limit(pod, spec, "memory").is_some());
    let limits = resources::of_pod(pod).limits;
    let pod_limit = limits.get("memory").filter(|_| has_pod_limit);

    let sizes = [empty_dir.size_limit.as_ref(), pod_limit, Some(&source.config.memory)];
    let sizes = sizes.into_iter().flatten().map(|size| size.value());
    sizes.filter(|size| *size > 0).min().map(|size| size as u64)
}

/// Returns whether a volume is backed by tmpfs.
fn in_memory(spec: &Volume) -> bool {
    let is_memory_medium = spec.empty_dir.as_ref().is_some_and(|dir| dir.medium == "Memory");
    is_memory_medium
        || spec.secret.is_some()
        || spec.projected.is_some()
        || spec.downward_api.is_some()
}

/// Returns whether a volume is always read-only for containers.
fn is_read_only(spec: &Volume) -> bool {
    is_generated(spec) || spec.image.is_some()
}

/// Returns the host directory of a PVC's volume, if a provisioner created it.
fn provisioned_directory<'a>(pod: &Pod, spec: &Volume, refs: &'a References) -> Option<&'a Str> {
    let volume = persistent_volume(pod, spec, refs)?;
    let is_dynamic = volume.metadata.annotations.contains_key("pv.kubernetes.io/provisioned-by");
    volume.spec.host_path.as_ref().filter(|_| is_dynamic).map(|host| &host.path)
}

impl Kubelet {
    /// Prepares the mounts of the new container `index`: fills image volumes, applies the `readOnly` of
    /// a volume's source, and creates or copies what each `subPath` names.
    pub(crate) fn pin_mounts(&mut self, uid: &Str, index: usize, mounts: &mut [Mount]) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        let pod = worker.pod.clone();

        if self.machine.compat.has(compat::Change::ReadOnlySources) {
            for mount in mounts.iter_mut() {
                mount.read_only |=
                    pod.spec.volumes.get(mount.volume).is_some_and(has_read_only_source);
            }
        }
        self.mount_images(uid, &pod, index);
        self.mount_local(uid, &pod, mounts);

        for mount in mounts.iter_mut().filter(|mount| !mount.sub_path.is_empty()) {
            if is_read_only(&pod.spec.volumes[mount.volume]) {
                self.use_snapshot(uid, &pod, mount);
            } else {
                self.create_sub_path(uid, &pod, mount);
            }
        }
    }

    /// Points a mount to a copy of its volume that never updates.
    fn use_snapshot(&mut self, uid: &Str, pod: &Pod, mount: &mut Mount) {
        let Some(sandbox) = self.machine.pod_mut(uid) else { return };
        let snapshot = sandbox.volumes.get(mount.volume).cloned().unwrap_or_default();

        // Snapshots are stored after the Pod's volumes, where a refresh doesn't reach them.
        let first = pod.spec.volumes.len();
        let mut snapshots = sandbox.volumes.iter().skip(first);
        if let Some(position) = snapshots.position(|other| Arc::ptr_eq(other, &snapshot)) {
            mount.volume = first + position;
            return;
        }

        mount.volume = sandbox.volumes.len();
        sandbox.volumes.push(snapshot);
        sandbox.disks.push(Str::new());
    }

    /// Creates the file or directory that a mount's subpath names, unless it exists.
    fn create_sub_path(&mut self, uid: &Str, pod: &Pod, mount: &Mount) {
        let spec = &pod.spec.volumes[mount.volume];
        let persistent = persistent_volume(pod, spec, &self.agent.refs);
        let host = spec.host_path.as_ref().or(persistent.and_then(|it| it.spec.host_path.as_ref()));
        let is_file = host.is_some_and(|host| host.type_.as_deref() == Some("FileOrCreate"));
        let provisioned = provisioned_directory(pod, spec, &self.agent.refs).cloned();
        let Some(tree) = self.machine.volume(uid, mount.volume) else { return };

        // A provisioner's directory is writable by every user, and subpaths inherit that.
        if let Some(directory) = provisioned {
            for path in [Str::from(directory.trim_matches('/')), mount.sub_path.clone()] {
                if !tree.contains_key(&path) {
                    Arc::make_mut(tree).insert(path, Node::new(Kind::Dir, 0o777));
                }
            }
        }
        if tree.contains_key(&mount.sub_path) {
            return;
        }

        let root = tree.get("").cloned().unwrap_or(Node::new(Kind::Dir, 0o755));
        let node = if mount.file_system().is_none() {
            block::raw_file()
        } else if is_file {
            Node::file("")
        } else if spec.host_path.is_some() {
            Node { mode: 0o755, ..root }
        } else {
            root
        };
        Arc::make_mut(tree).insert(mount.sub_path.clone(), node);
    }
}
