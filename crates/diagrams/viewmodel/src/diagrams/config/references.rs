//! Finds the environment variables and files through which a Pod reads a ConfigMap or Secret.

use api::core::v1::{Container, KeyToPath, PodSpec, Volume, VolumeMount};
use base::Str;
use diagnosis::inside::RunningContainer;
use protocol::model::config::Delivery;

use super::uses::{self, Use};
use crate::diagrams::Subject;

/// A container's reference to a ConfigMap or Secret.
pub struct Reference {
    /// The name of the container.
    pub container: Str,
    /// How the value gets into the container.
    pub delivery: Delivery,
    /// The path of its entry in the Pod.
    pub path: String,
    /// The name of the environment variable, or the path of the file.
    pub name: String,
    /// The referenced key, or `None` for all keys of an object that has none.
    pub key: Option<Str>,
    /// Whether the container starts without the object or the key.
    pub is_optional: bool,
}

impl Reference {
    /// Returns the value that the container works with. For a server's configuration file, that is
    /// the text that the server last read.
    pub fn value_in_use<'a>(&self, container: RunningContainer<'a>) -> Option<&'a Str> {
        match self.delivery {
            Delivery::Variable => container.variable(&self.name),
            _ => container.loaded_file(&self.name).or_else(|| container.mounted_file(&self.name)),
        }
    }
}

/// The keys of the object that a volume contains.
struct Projection<'a> {
    /// Empty for all keys.
    items: &'a [KeyToPath],
    is_optional: bool,
}

/// Returns a Pod's references to an object with these keys. Each container's files come first.
pub fn of_spec(spec: &PodSpec, object: &Subject, keys: &[Str]) -> Vec<Reference> {
    let init_containers = spec.init_containers.iter().map(|it| ("initContainers", it));
    let containers = spec.containers.iter().map(|it| ("containers", it));

    let mut all = Vec::new();
    for (list, container) in init_containers.chain(containers) {
        let path = format!("spec.{list}[{}]", container.name);

        for (index, mount) in container.volume_mounts.iter().enumerate() {
            let path = format!("{path}.volumeMounts[{index}]");
            let volume = spec.volumes.iter().find(|volume| volume.name == mount.name);
            for projection in volume.map(|volume| projections(volume, object)).unwrap_or_default() {
                all.extend(files(container, &path, mount, &projection, keys));
            }
        }
        all.extend(named_variables(container, &path, object));
        all.extend(imported_variables(container, &path, object, keys));
    }
    all
}

fn projections<'a>(volume: &'a Volume, object: &Subject) -> Vec<Projection<'a>> {
    let sources = uses::in_volume(volume).into_iter().filter(|(used, _)| used.is_of(object));
    sources.map(|(used, items)| Projection { items, is_optional: used.is_optional }).collect()
}

fn files(
    container: &Container,
    entry_path: &str,
    mount: &VolumeMount,
    projection: &Projection<'_>,
    keys: &[Str],
) -> Vec<Reference> {
    let directory = mount.mount_path.trim_end_matches('/');
    let is_sub_path = !mount.sub_path.is_empty();
    let file = |name: String, key: Option<&Str>| Reference {
        container: container.name.clone(),
        delivery: if is_sub_path { Delivery::SubPath } else { Delivery::File },
        name,
        key: key.cloned(),
        is_optional: projection.is_optional,
        path: entry_path.into(),
    };

    // A mount with subPath has only that file or directory of the volume.
    let listed = |item: &KeyToPath| {
        let path = match item.path.strip_prefix(mount.sub_path.as_str())? {
            rest if !is_sub_path => format!("{directory}/{rest}"),
            rest if rest.is_empty() || rest.starts_with('/') => format!("{directory}{rest}"),
            _ => return None,
        };
        Some(file(path, Some(&item.key)))
    };

    if !projection.items.is_empty() {
        projection.items.iter().filter_map(listed).collect()
    } else if keys.is_empty() {
        vec![file(mount.mount_path.to_string(), None)]
    } else if is_sub_path {
        // Without that key, the kubelet mounts an empty directory.
        vec![Reference { is_optional: true, ..file(directory.into(), Some(&mount.sub_path)) }]
    } else {
        keys.iter().map(|key| file(format!("{directory}/{key}"), Some(key))).collect()
    }
}

fn variable(
    container: &Container,
    path: &str,
    name: String,
    key: Option<&Str>,
    used: &Use,
) -> Reference {
    Reference {
        container: container.name.clone(),
        delivery: Delivery::Variable,
        path: path.into(),
        name,
        key: key.cloned(),
        is_optional: used.is_optional,
    }
}

/// Returns the references in `env`.
fn named_variables(container: &Container, path: &str, object: &Subject) -> Vec<Reference> {
    let references = container.env.iter().filter_map(|entry| {
        let (used, key) = uses::in_variable(entry).filter(|(used, _)| used.is_of(object))?;
        let path = format!("{path}.env[{}]", entry.name);
        Some(variable(container, &path, entry.name.to_string(), Some(key), &used))
    });
    references.collect()
}

/// Returns the references in `envFrom`.
fn imported_variables(
    container: &Container,
    path: &str,
    object: &Subject,
    keys: &[Str],
) -> Vec<Reference> {
    let mut all = Vec::new();
    for (index, from) in container.env_from.iter().enumerate() {
        let path = format!("{path}.envFrom[{index}]");
        let Some(used) = uses::in_import(from).filter(|used| used.is_of(object)) else { continue };

        let before = all.len();
        for key in keys {
            let name = format!("{}{key}", from.prefix);
            // An entry of `env` takes precedence.
            if container.env.iter().all(|entry| entry.name != name.as_str()) {
                all.push(variable(container, &path, name, Some(key), &used));
            }
        }
        if all.len() == before {
            all.push(variable(container, &path, "envFrom".into(), None, &used));
        }
    }
    all
}
