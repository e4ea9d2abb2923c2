//! Maps a container's failed file access to the fields that decide it.

use api::core::v1::{ConfigMap, PersistentVolumeClaim, Secret, Volume, VolumeMount};
use api::evidence::FileError;
use api::{Kind as _, Object};
use cluster::Cluster;

use super::containers::ContainerRef;
use crate::FieldRef;

/// Returns the fields that decide an access to `path`, most important first. Empty if no volume or
/// security setting is involved.
pub fn deciding_fields(
    cluster: &Cluster,
    container: &ContainerRef<'_>,
    pod: &Object,
    path: &str,
    error: FileError,
) -> Vec<FieldRef> {
    let Some((mount, volume)) = mount_of(container, path) else {
        return Vec::from_iter(in_image(container, pod, error));
    };
    let of_mount = |field: &str| mount_field(container, pod, mount, field);
    let of_volume =
        |field: &str| FieldRef::of(pod, &format!("spec.volumes[{}]{field}", volume.name));
    let files = Projection::of(pod, volume);

    match (error, files) {
        (FileError::NotExecutable | FileError::PermissionDenied, Some(files)) => {
            let mode = if files.has_item_modes { "items" } else { "defaultMode" };
            vec![of_volume(&format!(".{}.{mode}", files.field))]
        }
        (FileError::NotExecutable, None) => Vec::new(),
        (FileError::PermissionDenied, None) => {
            // The kubelet doesn't apply fsGroup to a directory of the node.
            let field = if volume.host_path.is_some() { "runAsUser" } else { "fsGroup" };
            vec![FieldRef::of(pod, &format!("spec.securityContext.{field}"))]
        }
        (FileError::ReadOnly, _) if mount.read_only => vec![of_mount("readOnly")],
        (FileError::ReadOnly, _) => vec![of_mount("mountPath")],
        (FileError::NoSpace, _) => vec![match &volume.persistent_volume_claim {
            Some(claim) => FieldRef::named(
                PersistentVolumeClaim::INFO,
                pod.namespace(),
                &claim.claim_name,
                "spec.resources.requests.storage",
            ),
            None => of_volume(".emptyDir.sizeLimit"),
        }],

        // A subPath that names no key mounts an empty directory.
        (_, Some(files)) if !mount.sub_path.is_empty() => {
            [Some(of_mount("subPath")), files.data].into_iter().flatten().collect()
        }
        (FileError::NotFound, Some(files)) if files.has_items => {
            vec![of_volume(&format!(".{}.items", files.field))]
        }
        // Either the key is missing, or the volume hides a file of the image.
        (FileError::NotFound, Some(files)) => {
            let data = files.data.filter(|data| data.get(cluster).is_some());
            [Some(of_mount("mountPath")), data].into_iter().flatten().collect()
        }
        _ => vec![of_mount("mountPath")],
    }
}

/// Returns a field of the volume mount that covers a path.
pub fn covering_mount(
    container: &ContainerRef<'_>,
    pod: &Object,
    path: &str,
    field: &str,
) -> Option<FieldRef> {
    let (mount, _) = mount_of(container, path)?;
    Some(mount_field(container, pod, mount, field))
}

/// A volume whose files come from API objects.
struct Projection {
    /// The volume's source field.
    field: &'static str,
    /// The data of its ConfigMap or Secret.
    data: Option<FieldRef>,
    has_items: bool,
    has_item_modes: bool,
}

impl Projection {
    fn of(pod: &Object, volume: &Volume) -> Option<Projection> {
        let data = |kind, name: &str| Some(FieldRef::named(kind, pod.namespace(), name, "data"));
        let (field, data, items) = match (&volume.config_map, &volume.secret) {
            (Some(source), _) => {
                ("configMap", data(ConfigMap::INFO, &source.name), &source.items[..])
            }
            (_, Some(source)) => {
                ("secret", data(Secret::INFO, &source.secret_name), &source.items[..])
            }
            _ => volume.projected.as_ref().map(|_| ("projected", None, &[][..]))?,
        };

        let has_item_modes = items.iter().any(|item| item.mode.is_some());
        Some(Projection { field, data, has_items: !items.is_empty(), has_item_modes })
    }
}

/// Returns the security setting that forbids an access to the image's own files.
fn in_image(container: &ContainerRef<'_>, pod: &Object, error: FileError) -> Option<FieldRef> {
    let fields = match error {
        FileError::ReadOnly => vec![container.field("securityContext.readOnlyRootFilesystem")],
        FileError::PermissionDenied => vec![
            container.field("securityContext.runAsUser"),
            "spec.securityContext.runAsUser".into(),
            container.field("securityContext.capabilities"),
        ],
        _ => return None,
    };

    let document = pod.to_json();
    let mut fields = fields.iter().map(|field| FieldRef::of(pod, field));
    fields.find(|field| field.path.of(&document).is_some())
}

/// Returns the innermost mount that contains a path, and its volume.
fn mount_of<'a>(container: &ContainerRef<'a>, path: &str) -> Option<(&'a VolumeMount, &'a Volume)> {
    let mounts = container.spec.volume_mounts.iter().filter(|mount| {
        let rest = path.strip_prefix(mount.mount_path.trim_end_matches('/'));
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    });
    let mount = mounts.max_by_key(|mount| mount.mount_path.len())?;
    Some((mount, container.pod.spec.volumes.iter().find(|volume| volume.name == mount.name)?))
}

/// Refers to a mount by its volume's name or, if the volume is mounted twice, by its index.
fn mount_field(
    container: &ContainerRef<'_>,
    pod: &Object,
    mount: &VolumeMount,
    field: &str,
) -> FieldRef {
    let mounts = &container.spec.volume_mounts;
    let is_repeated =
        |mount: &VolumeMount| mounts.iter().filter(|it| it.name == mount.name).count() > 1;
    let item = match mounts.iter().any(is_repeated) {
        true => mounts.iter().position(|other| other == mount).unwrap_or(0).to_string(),
        false => mount.name.to_string(),
    };
    FieldRef::of(pod, &container.field(&format!("volumeMounts[{item}].{field}")))
}
