//! Simulates the kubelet's volume manager: builds the contents and mounts of a Pod's volumes.
//!
//! Upstream: `pkg/kubelet/volumemanager/volume_manager.go` and `pkg/kubelet/kubelet_pods.go`.
//!
//! Known deviations:
//! - Attached volumes mount instantly, and CSI node plugins are not called.
//! - ConfigMap and similar files are regular files, not symlinks into a versioned directory.
//! - No NFS server is contacted. Each server and path is a simulated disk.
//! - The files of a memory-backed `emptyDir` count toward the memory of the container instance that
//!   wrote them.

mod block;
mod host_path;
mod image;
mod local;
mod mounts;
mod ownership;
mod persistent;

use std::sync::Arc;

use api::core::v1::{
    ConfigMap, Container, DownwardAPIVolumeFile, KeyToPath, PersistentVolume,
    PersistentVolumeClaim, Pod, Secret, Volume as Spec, VolumeProjection,
};
use api::evidence::{Detail, Input};
use api::object::Key;
use base::{BTreeMap, BTreeSet, List, Str};
use shell::files::{Kind, Node, Tree};

use crate::env::{Source, field_value, resource_value, text};
use crate::kubelet::Kubelet;
use crate::refs::{Known, Name, References};
use crate::worker::container;
use runtime::Disks;
use runtime::machine::{disk_of, share_of};
use runtime::tokens::marker;

/// The contents of a Pod's volumes and the name of the disk behind each. The name is empty for
/// ephemeral volumes.
pub(crate) type Contents = (Vec<Arc<Tree>>, Vec<Str>);

pub(crate) use image::mounted_images;
pub(crate) use mounts::{check_mounts, mounts};
pub(crate) use persistent::is_unbound;
pub(crate) use runtime::machine::HOST;

/// A volume that can't be set up.
pub(crate) struct FailedVolume {
    pub name: Str,
    /// The name that Events use: that of its PersistentVolume, if it has one.
    pub spec_name: Str,
    pub error: VolumeError,
}

/// Why a volume can't be set up.
pub(crate) struct VolumeError {
    pub message: String,
    pub detail: Detail,
    pub operation: Operation,
    /// The deciding field, if it isn't one of the Pod's.
    pub input: Option<Box<Input>>,
}

/// The operation of the volume manager that fails, which decides how the failure is reported.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Operation {
    /// Finding the PersistentVolume of a PVC. No mount is attempted.
    Process,
    /// Finding the plugin for a raw block device. That records no Event.
    FindMapper,
    NewMounter,
    MountDevice,
    SetUp,
}

impl FailedVolume {
    /// Returns the message of this volume's own `FailedMount` Event, if it gets one.
    pub fn event(&self) -> Option<String> {
        let operation = match self.error.operation {
            Operation::Process | Operation::FindMapper => return None,
            Operation::NewMounter => "NewMounter initialization",
            Operation::MountDevice => "MountDevice",
            Operation::SetUp => "SetUp",
        };
        let (name, why) = (&self.spec_name, &self.error.message);
        Some(format!("MountVolume.{operation} failed for volume \"{name}\" : {why}"))
    }
}

impl VolumeError {
    fn new(message: String, detail: Detail) -> VolumeError {
        VolumeError { message, detail, operation: Operation::SetUp, input: None }
    }

    /// Creates the error of an operation that a field of another object decides.
    fn caused_by(input: Input, operation: Operation, message: String) -> VolumeError {
        VolumeError { operation, input: Some(Box::new(input)), ..message.into() }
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

    for spec in &source.pod.spec.volumes {
        let persistent = persistent_volume(source.pod, spec, source.refs);
        let is_kubelets = spec.empty_dir.is_some() || is_generated(spec);
        let group = ownership::fs_group(source.pod).filter(|_| is_kubelets);

        let mut volume = VolumeBuilder { tree: Tree::new(), mode: 0o644, group };
        if let Err(error) = fill(source, spec, &mut volume)
            && is_used(source.pod, spec)
        {
            let spec_name = persistent.map_or(&spec.name, |volume| &volume.metadata.name).clone();
            failed.push(FailedVolume { name: spec.name.clone(), spec_name, error });
        }

        // With `fsGroup`, the volume's root belongs to that group and has the setgid bit.
        let root = match group {
            Some(gid) => Node { gid, ..Node::new(Kind::Dir, 0o2777) },
            None => Node::new(Kind::Dir, 0o777),
        };
        volume.tree.insert(Str::new(), root);
        if let Some(disk) = persistent.and_then(block::formatted) {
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

/// Returns the PersistentVolume behind a volume's PVC.
pub(crate) fn persistent_volume<'a>(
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
        return share_of(nfs);
    }
    if let Some(volume) = persistent_volume(source.pod, spec, source.refs) {
        return disk_of(volume);
    }

    let Some(name) = claim(source.pod, spec) else { return Str::new() };
    format!("claim:{}/{name}", source.pod.metadata.namespace).into()
}

fn fill(source: &Source<'_>, spec: &Spec, out: &mut VolumeBuilder) -> Result<(), VolumeError> {
    let key = |name: &Str| Key::new(source.pod.metadata.namespace.clone(), name.clone());
    out.mode = default_mode(spec).map_or(0o644, |mode| mode as u16);

    persistent::check(source, spec)?;
    if let Some(host) = &spec.host_path {
        host_path::check(&host_files(source), host)?;
    }
    if let Some(host) = persistent_volume(source.pod, spec, source.refs)
        .and_then(|volume| volume.spec.host_path.as_ref())
    {
        host_path::check(&host_files(source), host)?;
    }
    local::check(source, spec)?;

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

        // The token is private if the kubelet knows who needs it.
        let user = ownership::common_user(source.pod);
        let is_private = user.is_some() || out.group.is_some();
        out.put(&projection.path, token, is_private.then_some(0o600));
        if let Some((uid, file)) = user.zip(out.tree.get_mut(&projection.path)) {
            file.uid = uid;
        }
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
}
