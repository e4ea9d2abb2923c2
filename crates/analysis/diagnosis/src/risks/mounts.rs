//! Finds mounts that don't deliver the file that they are meant to.

use api::core::v1::{ConfigMap, Pod, Secret};
use api::{Kind as _, Object};
use cluster::Cluster;
use i18n::t;

use super::risk;
use crate::lookup::{items, text};
use crate::rules::containers::ContainerRef;
use crate::wording::label;
use crate::{FieldRef, Finding};

/// Finds a `subPath` that isn't a key of its ConfigMap or Secret.
pub fn of_pod(cluster: &Cluster, object: &Object, pod: &Pod) -> Option<Finding> {
    let document = object.to_json();
    let volumes = items(&document, "spec.volumes");

    ContainerRef::all(pod).find_map(|container| {
        container.spec.volume_mounts.iter().enumerate().find_map(|(index, mount)| {
            let key = mount.sub_path.as_str().trim_start_matches("./").trim_end_matches('/');
            let volume = volumes.iter().find(|it| text(it, "name") == mount.name.as_str())?;
            let (kind, source, name) = match volume.get("configMap") {
                Some(source) => (ConfigMap::INFO, source, "name"),
                None => (Secret::INFO, volume.get("secret")?, "secretName"),
            };
            // With `items`, the files aren't named after the keys.
            if matches!(key, "" | ".") || !items(source, "items").is_empty() {
                return None;
            }

            let source = FieldRef::named(kind, object.namespace(), text(source, name), "");
            let content = source.get(cluster)?.to_json();
            let mut maps = ["data", "binaryData"].into_iter().filter_map(|it| content.get(it));
            if maps.any(|map| map.get(key).is_some()) {
                return None;
            }

            let field = container.field(&format!("volumeMounts[{index}].subPath"));
            let sentence = t!("risk-sub-path", object = label(&source), key);
            Some(risk(cluster, object, &field, "KeyNotFound", sentence))
        })
    })
}
