//! Short labels for the markers that animate API writes in the cluster diagram.

use api::Object;
use api::apps::v1::{Deployment, ReplicaSet, StatefulSet};
use api::core::v1::Pod;
use api::discovery::v1::EndpointSlice;
use api::well_known::SERVICE_NAME;
use base::words::abbreviate;
use i18n::t;

use crate::inspect::Write;
use crate::item::short_name;
use crate::status::pod_state;

/// The maximum label length in characters. A label must be readable while it moves.
const WORD_MAX: usize = 34;

/// Returns the label of a write: `web-…abcde to node-2`, `web: 6 Pods`. Empty for status updates of
/// other kinds than Pod. `object` is the state after the write, or `None` if it was deleted.
pub fn of_write(write: &Write, object: Option<&Object>) -> String {
    let name = workload(write, object).unwrap_or_else(|| name(write, object));
    let kind = write.kind.kind;
    let words = if let Some(pod) = object.and_then(|object| object.get::<Pod>()) {
        match write.verb {
            "bind" => t!("marker-bind", name, node = pod.spec.node_name),
            "create" => t!("marker-create-pod", name),
            "delete" => t!("marker-delete-pod", name),
            _ => format!("{name}: {}", pod_state(pod).word),
        }
    } else {
        let pods = object.and_then(ready_endpoints).or_else(|| object.and_then(replicas));
        match (write.verb, pods) {
            ("status", _) => return String::new(),
            ("delete", _) => t!("marker-delete", kind, name),
            (_, Some(pods)) => t!("marker-pods", name, pods),
            ("create", None) => t!("marker-create", kind, name),
            (_, None) => t!("marker-update", kind, name),
        }
    };
    cut(words)
}

/// Returns the label of a write that changed a workload's replicas: `web: 3 → 4`.
pub fn of_scaling(write: &Write, object: &Object, was: usize) -> Option<String> {
    let name = workload(write, Some(object)).unwrap_or_else(|| name(write, Some(object)));
    Some(cut(format!("{name}: {was} → {}", replicas(object)?)))
}

/// Returns a ReplicaSet's name without its `pod-template-hash` suffix, which is the Deployment's
/// name.
fn workload(write: &Write, object: Option<&Object>) -> Option<String> {
    let hash = object?.get::<ReplicaSet>()?.metadata.labels.get("pod-template-hash")?;
    write.key.name.strip_suffix(&format!("-{hash}")).map(str::to_owned)
}

/// Returns an object's display name: the short name for a Pod, and the Service's name for an
/// EndpointSlice.
pub fn name(write: &Write, object: Option<&Object>) -> String {
    if let Some(pod) = object.and_then(Object::get::<Pod>) {
        return short_name(pod);
    }
    if let Some(slice) = object.and_then(Object::get::<EndpointSlice>)
        && let Some(service) = slice.metadata.labels.get(SERVICE_NAME)
    {
        return service.to_string();
    }
    write.key.name.to_string()
}

/// Returns the desired replicas of a Deployment, ReplicaSet or StatefulSet.
pub fn replicas(object: &Object) -> Option<usize> {
    let wanted = object
        .get::<Deployment>()
        .map(|deployment| deployment.spec.replicas)
        .or_else(|| object.get::<ReplicaSet>().map(|set| set.spec.replicas))
        .or_else(|| object.get::<StatefulSet>().map(|set| set.spec.replicas))?;
    Some(wanted.unwrap_or(1).max(0) as usize)
}

/// Returns the number of ready endpoints in an EndpointSlice.
pub fn ready_endpoints(object: &Object) -> Option<usize> {
    let slice = object.get::<EndpointSlice>()?;
    Some(slice.endpoints.iter().filter(|endpoint| endpoint.is_ready()).count())
}

fn cut(words: String) -> String {
    abbreviate(&words, WORD_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_words_are_cut_and_short_ones_are_not() {
        assert_eq!(cut("web-…abcde to node-2".into()), "web-…abcde to node-2");
        let long = cut("ä".repeat(80));
        assert_eq!(long.chars().count(), WORD_MAX);
        assert!(long.ends_with('…'));
    }
}
