//! Simulates the kubelet's volume manager: builds the contents and mounts of a Pod's volumes.
//!
//! Upstream: `pkg/kubelet/volumemanager/volume_manager.go` and `pkg/kubelet/kubelet_pods.go`.
//!
//! Known deviations:
//! - Attached volumes mount instantly, and CSI node plugins are not called.
//! - ConfigMap and similar files are regular files, not symlinks into a versioned directory.
//! - No NFS server is contacted. Each PersistentVolume, and each inline NFS server and path, is a
//!   simulated disk.
//! - The size of a memory-backed `emptyDir` isn't capped at the Pod's memory limit. Its files count
//!   toward the memory of the container instance that wrote them.

mod host_path;
mod local;
mod ownership;

use std::sync::Arc;

use api::core::v1::{
    ConfigMap, Container, DownwardAPIVolumeFile, KeyToPath, PersistentVolume,
    PersistentVolumeClaim, Pod, Secret, Volume as Spec, VolumeProjection,
};
use api::evidence::Detail;
use api::object::Key;
use base::{BTreeMap, BTreeSet, List, Str};
use shell::files::{Kind, Mount, Node, Tree};

use crate::NodeConfig;
use crate::env::{Source, field_value, resource_value, text};
use crate::kubelet::Kubelet;
use crate::refs::{Known, Name, References};
use crate::worker::container;
use runtime::Disks;
use runtime::registry::Reference;
use runtime::tokens::marker;

/// The contents of a Pod's volumes and the name of the disk behind each. The name is empty for
/// ephemeral volumes.
pub(crate) type Contents = (Vec<Arc<Tree>>, Vec<Str>);

pub(crate) use runtime::machine::HOST;

/// A volume that can't be set up.
pub(crate) struct FailedVolume {
    pub name: Str,
    pub error: VolumeError,
}

/// Why a volume can't be set up.
pub(crate) struct VolumeError {
    pub message: String,
    pub detail: Detail,
    /// Whether the volume's PVC is missing or unbound, so that no mount was attempted.
    pub is_about_claim: bool,
}

impl VolumeError {
    fn new(message: String, detail: Detail) -> VolumeError {
        VolumeError { message, detail, is_about_claim: false }
    }
}

impl From<String> for VolumeError {
    fn from(message: String) -> VolumeError {
        VolumeError::new(message, Detail::None)
    }
}

/// A builder for a volume's contents.
struct VolumeBuilder {
    tree: Tree,
    /// The default file mode.
    mode: u16,
    group: Option<u32>,
}

impl VolumeBuilder {
    fn put(&mut self, path: &Str, text: Str, mode: Option<i32>) {
        let mode = mode.map_or(self.mode, |mode| mode as u16);
        let (mode, gid) = match self.group {
            Some(group) => (mode | 0o440, group),
            None => (mode, 0),
        };
        self.tree.insert(path.clone(), Node { gid, ..Node::new(Kind::File(text, 0), mode) });
    }
}

/// Returns whether a volume must be refreshed periodically. The `kube-api-access-*` volume is
/// excluded.
pub(crate) fn needs_refresh(volume: &Spec) -> bool {
    let projected = volume.projected.is_some() && !volume.name.starts_with("kube-api-access-");
    volume.config_map.is_some()
        || volume.secret.is_some()
        || volume.downward_api.is_some()
        || projected
}

/// Returns the objects that a Pod's volumes refer to.
pub(crate) fn references(pod: &Pod) -> BTreeSet<Name> {
    let mut out = BTreeSet::new();
    let key = |name: &Str| Key::new(pod.metadata.namespace.clone(), name.clone());
    for volume in &pod.spec.volumes {
        out.extend(volume.config_map.as_ref().map(|v| Name::ConfigMap(key(&v.name))));
        out.extend(volume.secret.as_ref().map(|v| Name::Secret(key(&v.secret_name))));
        out.extend(claim(pod, volume).map(|name| Name::Claim(key(&name))));
        for source in volume.projected.iter().flat_map(|v| v.sources.iter()) {
            out.extend(source.config_map.as_ref().map(|v| Name::ConfigMap(key(&v.name))));
            out.extend(source.secret.as_ref().map(|v| Name::Secret(key(&v.name))));
        }
    }
    out
}

/// Returns the containers that mount a volume or use it as a device.
pub(crate) fn users<'a>(pod: &'a Pod, volume: &'a Spec) -> impl Iterator<Item = &'a Container> {
    pod.spec.init_containers.iter().chain(&pod.spec.containers).filter(|spec| {
        spec.volume_mounts.iter().any(|mount| mount.name == volume.name)
            || spec.volume_devices.iter().any(|device| device.name == volume.name)
    })
}

/// Returns whether a Pod has to wait for a volume. The kubelet skips one that no container uses.
pub(crate) fn is_used(pod: &Pod, volume: &Spec) -> bool {
    users(pod, volume).next().is_some()
}

/// Returns the name of a volume's PVC, if it has one.
pub(crate) fn claim(pod: &Pod, volume: &Spec) -> Option<Str> {
    if let Some(claim) = &volume.persistent_volume_claim {
        return Some(claim.claim_name.clone());
    }
    volume.ephemeral.as_ref().map(|_| format!("{}-{}", pod.metadata.name, volume.name).into())
}

/// Builds the contents of all volumes, or returns the volumes that failed.
pub(crate) fn contents(source: &Source<'_>) -> Result<Contents, Vec<FailedVolume>> {
    let mut volumes = Vec::new();
    let mut disks = Vec::new();
    let mut failed = Vec::new();
    let context = source.pod.spec.security_context.as_deref();
    let group = context.and_then(|context| context.fs_group).map(|group| group as u32);

    for spec in &source.pod.spec.volumes {
        let mut volume = VolumeBuilder { tree: Tree::new(), mode: 0o644, group };
        if let Err(error) = fill(source, spec, &mut volume)
            && is_used(source.pod, spec)
        {
            failed.push(FailedVolume { name: spec.name.clone(), error });
        }

        // With `fsGroup`, the volume's root belongs to that group and has the setgid bit.
        let root = match group {
            Some(gid) => Node { gid, ..Node::new(Kind::Dir, 0o2777) },
            None => Node::new(Kind::Dir, 0o777),
        };
        volume.tree.insert(Str::new(), root);
        if let Some(disk) =
            persistent_volume(source.pod, spec, source.refs).and_then(ownership::formatted)
        {
            volume.tree = disk;
        }

        if host_directory(source.pod, spec, source.refs).is_some()
            || local::is_on_host(source, spec)
        {
            volumes.push(host_files(source));
        } else {
            volumes.push(Arc::new(volume.tree));
        }
        disks.push(disk(source, spec));
    }

    if failed.is_empty() { Ok((volumes, disks)) } else { Err(failed) }
}

/// Builds the files of one volume that the kubelet writes, or returns `None` if that fails.
pub(crate) fn generate(source: &Source<'_>, spec: &Spec) -> Option<Tree> {
    let mut volume = VolumeBuilder { tree: Tree::new(), mode: 0o644, group: None };
    fill(source, spec, &mut volume).ok()?;
    Some(volume.tree)
}

fn host_files(source: &Source<'_>) -> Arc<Tree> {
    source.host.clone().unwrap_or_else(|| Arc::new(crate::host::initial_files(source.config)))
}

/// Returns the host directory of a `hostPath` volume, or of a PVC bound to a `hostPath`
/// PersistentVolume.
fn host_directory<'a>(pod: &'a Pod, spec: &'a Spec, refs: &'a References) -> Option<&'a Str> {
    if let Some(host) = &spec.host_path {
        return Some(&host.path);
    }
    let volume = persistent_volume(pod, spec, refs)?;
    volume.spec.host_path.as_ref().map(|host| &host.path)
}

/// Returns the host directory of a PVC's volume, if a provisioner created it.
fn provisioned_directory<'a>(pod: &Pod, spec: &Spec, refs: &'a References) -> Option<&'a Str> {
    let volume = persistent_volume(pod, spec, refs)?;
    let is_dynamic = volume.metadata.annotations.contains_key("pv.kubernetes.io/provisioned-by");
    volume.spec.host_path.as_ref().filter(|_| is_dynamic).map(|host| &host.path)
}

/// Returns the PersistentVolume behind a volume's PVC.
fn persistent_volume<'a>(
    pod: &Pod,
    spec: &Spec,
    refs: &'a References,
) -> Option<&'a PersistentVolume> {
    let key = Key::new(pod.metadata.namespace.clone(), claim(pod, spec)?);
    let claim = refs.object::<PersistentVolumeClaim>(&Name::Claim(key))?;
    refs.object(&Name::Volume(claim.spec.volume_name.clone()))
}

fn disk(source: &Source<'_>, spec: &Spec) -> Str {
    if host_directory(source.pod, spec, source.refs).is_some() || local::is_on_host(source, spec) {
        return HOST.into();
    }
    if let Some(nfs) = &spec.nfs {
        return format!("nfs:{}:{}", nfs.server, nfs.path.trim_end_matches('/')).into();
    }
    let Some(name) = claim(source.pod, spec) else { return Str::new() };
    let key = Key::new(source.pod.metadata.namespace.clone(), name);
    let volume = source.refs.object::<PersistentVolumeClaim>(&Name::Claim(key.clone()));
    let volume = volume.map(|claim| claim.spec.volume_name.clone()).unwrap_or_default();
    if volume.is_empty() { format!("claim:{key}").into() } else { volume }
}

/// Fills an image volume with the image's files.
fn image(source: &Source<'_>, reference: &str, out: &mut VolumeBuilder) {
    let Ok(reference) = Reference::parse(reference) else { return };
    for (path, text) in source.images.find(&reference).files.iter() {
        out.put(&path.trim_start_matches('/').into(), text.clone(), None);
    }
}

fn fill(source: &Source<'_>, spec: &Spec, out: &mut VolumeBuilder) -> Result<(), VolumeError> {
    let key = |name: &Str| Key::new(source.pod.metadata.namespace.clone(), name.clone());
    out.mode = default_mode(spec).map_or(0o644, |mode| mode as u16);

    if let Some(host) = &spec.host_path {
        host_path::check(&host_files(source), host)?;
    }
    if let Some(host) = persistent_volume(source.pod, spec, source.refs)
        .and_then(|volume| volume.spec.host_path.as_ref())
    {
        host_path::check(&host_files(source), host)?;
    }
    local::check(source, spec)?;

    if let Some(volume) = &spec.image {
        image(source, &volume.reference, out);
    }
    if let Some(volume) = &spec.config_map {
        config_map(
            source,
            &Name::ConfigMap(key(&volume.name)),
            &volume.items,
            volume.optional,
            out,
        )?;
    }
    if let Some(volume) = &spec.secret {
        secret(
            source,
            &Name::Secret(key(&volume.secret_name)),
            &volume.items,
            volume.optional,
            out,
        )?;
    }
    if let Some(volume) = &spec.downward_api {
        downward(source, &volume.items, out)?;
    }

    if let Some(name) = claim(source.pod, spec) {
        check_claim(source, &key(&name))?;
    }
    for part in spec.projected.iter().flat_map(|volume| volume.sources.iter()) {
        projected(source, part, out)?;
    }
    Ok(())
}

/// Returns the `defaultMode` of a volume whose files the kubelet writes.
fn default_mode(spec: &Spec) -> Option<i32> {
    let config_map = spec.config_map.as_ref().and_then(|volume| volume.default_mode);
    let secret = spec.secret.as_ref().and_then(|volume| volume.default_mode);
    let downward_api = spec.downward_api.as_ref().and_then(|volume| volume.default_mode);
    let projected = spec.projected.as_ref().and_then(|volume| volume.default_mode);
    config_map.or(secret).or(downward_api).or(projected)
}

/// Fails unless the PVC exists and is bound.
fn check_claim(source: &Source<'_>, key: &Key) -> Result<(), VolumeError> {
    let name = Name::Claim(key.clone());
    let why = match source.refs.get(&name) {
        Some(Known::Found(_)) if source.refs.object(&name).is_some_and(is_unbound) => {
            "PVC is not bound".into()
        }
        Some(Known::Found(_)) => String::new(),
        Some(Known::Failed(message)) => {
            format!("failed to fetch PVC from API server: {message}")
        }
        _ => format!(
            "failed to fetch PVC from API server: persistentvolumeclaims \"{}\" not found",
            key.name
        ),
    };

    if !why.is_empty() {
        let message = format!("error processing PVC {}/{}: {why}", key.namespace, key.name);
        let is_missing = matches!(source.refs.get(&name), Some(Known::Missing));
        let detail = if is_missing { name.missing(None) } else { Detail::None };
        return Err(VolumeError { message, detail, is_about_claim: true });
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

fn projected(
    source: &Source<'_>,
    part: &VolumeProjection,
    out: &mut VolumeBuilder,
) -> Result<(), VolumeError> {
    let key = |name: &Str| Key::new(source.pod.metadata.namespace.clone(), name.clone());

    if let Some(projection) = &part.config_map {
        config_map(
            source,
            &Name::ConfigMap(key(&projection.name)),
            &projection.items,
            projection.optional,
            out,
        )?;
    }
    if let Some(projection) = &part.secret {
        secret(
            source,
            &Name::Secret(key(&projection.name)),
            &projection.items,
            projection.optional,
            out,
        )?;
    }
    if let Some(projection) = &part.downward_api {
        downward(source, &projection.items, out)?;
    }
    if let Some(projection) = &part.service_account_token {
        let token = marker(
            &key(&source.pod.spec.service_account_name),
            &projection.audience,
            projection.expiration_seconds.unwrap_or(3_600),
        );
        out.put(&projection.path, token, None);
    }
    Ok(())
}

fn config_map(
    source: &Source<'_>,
    name: &Name,
    items: &List<KeyToPath>,
    optional: Option<bool>,
    out: &mut VolumeBuilder,
) -> Result<(), VolumeError> {
    let Some(map) = cached_object::<ConfigMap>(source, name, optional)? else { return Ok(()) };
    let mut entries: BTreeMap<Str, Str> =
        map.data.iter().map(|(k, v)| (k.clone(), v.clone())).collect();
    entries.extend(map.binary_data.iter().map(|(k, v)| (k.clone(), text(&v.0))));
    let missing = |key: &Str| {
        let message = format!("configmap references non-existent config key: {key}");
        VolumeError::new(message, name.missing(Some(key)))
    };
    project_items(entries, items, optional, out, missing)
}

fn secret(
    source: &Source<'_>,
    name: &Name,
    items: &List<KeyToPath>,
    optional: Option<bool>,
    out: &mut VolumeBuilder,
) -> Result<(), VolumeError> {
    let Some(secret) = cached_object::<Secret>(source, name, optional)? else { return Ok(()) };
    let entries = secret.data.iter().map(|(k, v)| (k.clone(), text(&v.0))).collect();
    let missing = |key: &Str| {
        let message = format!("references non-existent secret key: {key}");
        VolumeError::new(message, name.missing(Some(key)))
    };
    project_items(entries, items, optional, out, missing)
}

fn cached_object<'a, K: api::Kind>(
    source: &'a Source<'_>,
    name: &Name,
    optional: Option<bool>,
) -> Result<Option<&'a K>, VolumeError> {
    match source.refs.get(name) {
        Some(Known::Found(objects)) => Ok(objects.first().and_then(|object| object.get())),
        _ if optional == Some(true) => Ok(None),
        Some(Known::Failed(message)) => Err(message.to_string().into()),
        _ => Err(VolumeError::new(name.not_found(), name.missing(None))),
    }
}

fn project_items(
    entries: BTreeMap<Str, Str>,
    items: &List<KeyToPath>,
    optional: Option<bool>,
    out: &mut VolumeBuilder,
    missing: impl Fn(&Str) -> VolumeError,
) -> Result<(), VolumeError> {
    if items.is_empty() {
        entries.into_iter().for_each(|(path, text)| out.put(&path, text, None));
        return Ok(());
    }

    for item in items {
        match entries.get(&item.key) {
            Some(value) => out.put(&item.path, value.clone(), item.mode),
            None if optional == Some(true) => {}
            None => return Err(missing(&item.key)),
        }
    }
    Ok(())
}

fn downward(
    source: &Source<'_>,
    items: &List<DownwardAPIVolumeFile>,
    out: &mut VolumeBuilder,
) -> Result<(), String> {
    for item in items {
        let value = if let Some(field) = &item.field_ref {
            field_value(source, &field.field_path)?
        } else if let Some(field) = &item.resource_field_ref {
            resource_value(source, container(source.pod, 0), field)?
        } else {
            continue;
        };
        out.put(&item.path, value, item.mode);
    }
    Ok(())
}

/// Validates a container's `subPath` and `subPathExpr`: they must stay inside the volume and use
/// only defined variables.
pub(crate) fn check_mounts(pod: &Pod, index: usize, env: &shell::Env) -> Result<(), String> {
    for mount in container(pod, index).volume_mounts.iter() {
        let missing = std::cell::RefCell::new(Vec::new());
        let path = match mount.sub_path_expr.is_empty() {
            true => mount.sub_path.to_string(),
            false => api::expansion::expand(&mount.sub_path_expr, |name| {
                let found = env.get(name).map(Str::as_str);
                if found.is_none() {
                    missing.borrow_mut().push(name.to_string());
                }
                found
            }),
        };

        let missing = missing.into_inner();
        if !missing.is_empty() {
            return Err(format!("missing value for {:?}", missing.join(", ")));
        }
        if path.starts_with('/') {
            return Err(format!("error SubPath `{path}` must not be an absolute path"));
        }
        if path.split('/').any(|part| part == "..") {
            return Err(format!("unable to provision SubPath `{path}`: must not contain '..'"));
        }
    }
    Ok(())
}

/// Resolves a container's volume mounts.
pub(crate) fn mounts(
    pod: &Pod,
    index: usize,
    env: &shell::Env,
    refs: &References,
    config: &NodeConfig,
) -> Vec<Mount> {
    let volume_index = |name: &Str| pod.spec.volumes.iter().position(|volume| volume.name == *name);
    let resolve = |mount: &api::core::v1::VolumeMount| {
        let expanded =
            api::expansion::expand(&mount.sub_path_expr, |name| env.get(name).map(Str::as_str));
        let sub_path = if expanded.is_empty() { mount.sub_path.clone() } else { expanded.into() };
        let volume = volume_index(&mount.name)?;
        let spec = &pod.spec.volumes[volume];

        // All `hostPath` volumes share the node's filesystem, so the host directory is part of the
        // subpath.
        let sub_path = match host_directory(pod, spec, refs) {
            Some(directory) => {
                let path = format!("{directory}/{sub_path}");
                path.trim_matches('/').into()
            }
            None => sub_path,
        };

        Some(Mount {
            path: mount.mount_path.trim_end_matches('/').into(),
            volume,
            sub_path,
            read_only: mount.read_only || is_read_only(spec),
            memory: in_memory(spec),
            capacity: tmpfs_size(spec, config),
        })
    };

    container(pod, index).volume_mounts.iter().filter_map(resolve).collect()
}

/// Returns the size of a memory-backed `emptyDir` in bytes: its `sizeLimit`, or the node's memory.
fn tmpfs_size(spec: &Spec, config: &NodeConfig) -> Option<u64> {
    let empty_dir = spec.empty_dir.as_ref().filter(|dir| dir.medium == "Memory")?;
    let limit = empty_dir.size_limit.as_ref().map(|limit| limit.value()).filter(|limit| *limit > 0);
    Some(limit.unwrap_or(i64::MAX).min(config.memory.value()) as u64)
}

/// Returns whether a volume is backed by tmpfs.
fn in_memory(spec: &Spec) -> bool {
    let is_memory_medium = spec.empty_dir.as_ref().is_some_and(|dir| dir.medium == "Memory");
    is_memory_medium
        || spec.secret.is_some()
        || spec.projected.is_some()
        || spec.downward_api.is_some()
}

/// Returns whether a volume is always read-only for containers.
fn is_read_only(spec: &Spec) -> bool {
    is_generated(spec) || spec.image.is_some()
}

/// Returns whether a volume's source sets `readOnly`, which overrides that of its mounts.
fn has_read_only_source(spec: &Spec) -> bool {
    spec.persistent_volume_claim.as_ref().is_some_and(|claim| claim.read_only)
        || spec.nfs.as_ref().is_some_and(|nfs| nfs.read_only)
}

/// Returns whether the kubelet writes a volume's files, from API objects.
pub(crate) fn is_generated(spec: &Spec) -> bool {
    spec.config_map.is_some()
        || spec.secret.is_some()
        || spec.projected.is_some()
        || spec.downward_api.is_some()
}

impl Kubelet {
    /// Syncs the node's disks with the cluster's. Call this before and after running anything on
    /// the node.
    pub fn share_disks(&mut self, cluster_disks: &mut Disks) {
        if self.machine.has_cluster_disks() {
            for uid in self.machine.share_disks(cluster_disks) {
                self.wake_probes(&uid);
            }
        }
    }

    /// Drains the ServiceAccounts of newly started Pods, whose UIDs the caller must supply.
    pub fn take_missing_accounts(&mut self) -> Vec<Key> {
        std::mem::take(&mut self.machine.missing_accounts)
    }

    /// Sets a ServiceAccount's UID, for use in tokens.
    pub fn set_account_uid(&mut self, account: Key, uid: Str) {
        self.machine.issuer.accounts.insert(account, uid);
    }

    /// Creates the `subPath` directories of a new container. A `subPath` mount of a ConfigMap or
    /// similar volume gets a snapshot that never updates. Also applies the `readOnly` of a volume's source.
    pub(crate) fn pin_mounts(&mut self, uid: &Str, mounts: &mut [Mount]) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        let pod = worker.pod.clone();

        if self.machine.compat.has(compat::Change::ReadOnlySources) {
            for mount in mounts.iter_mut() {
                mount.read_only |=
                    pod.spec.volumes.get(mount.volume).is_some_and(has_read_only_source);
            }
        }
        self.mount_local(uid, &pod, mounts);

        for mount in mounts.iter_mut().filter(|mount| !mount.sub_path.is_empty()) {
            let spec = &pod.spec.volumes[mount.volume];
            if is_read_only(spec) {
                // Snapshots are stored after the Pod's volumes, where a refresh doesn't reach them.
                let Some(sandbox) = self.machine.pod_mut(uid) else { return };
                let snapshot = sandbox.volumes.get(mount.volume).cloned().unwrap_or_default();
                let existing = sandbox
                    .volumes
                    .iter()
                    .skip(pod.spec.volumes.len())
                    .position(|v| Arc::ptr_eq(v, &snapshot));
                mount.volume = pod.spec.volumes.len()
                    + existing.unwrap_or_else(|| {
                        sandbox.volumes.push(snapshot);
                        sandbox.disks.push(Str::new());
                        sandbox.volumes.len() - 1 - pod.spec.volumes.len()
                    });
                continue;
            }

            let is_file = spec
                .host_path
                .as_ref()
                .is_some_and(|host| host.type_.as_deref() == Some("FileOrCreate"));
            let provisioned = provisioned_directory(&pod, spec, &self.agent.refs).cloned();
            let Some(tree) = self.machine.volume(uid, mount.volume) else { continue };

            // A provisioner's directory is writable by every user, and subpaths inherit that.
            if let Some(directory) = provisioned {
                for path in [Str::from(directory.trim_matches('/')), mount.sub_path.clone()] {
                    if !tree.contains_key(&path) {
                        Arc::make_mut(tree).insert(path, Node::new(Kind::Dir, 0o777));
                    }
                }
            }

            if !tree.contains_key(&mount.sub_path) {
                let root = tree.get("").cloned().unwrap_or(Node::new(Kind::Dir, 0o755));
                let kind = if is_file { Kind::File(Str::new(), 0) } else { Kind::Dir };
                let mode = if spec.host_path.is_some() { 0o755 } else { root.mode };
                Arc::make_mut(tree).insert(mount.sub_path.clone(), Node { kind, mode, ..root });
            }
        }
    }
}
