//! Item keys, display names and constructors shared by all diagrams.

use api::core::v1::Pod;
use api::object::{Key as ObjectKey, KindInfo};
use api::{Object, Resource};
use base::Str;
use i18n::t;
use protocol::{Fact, Item, Key, Kind, State, StatusIcon};

use crate::diagrams::Subject;
use crate::diagrams::inside::CONTROLLER;
use crate::status::pod_state;
use crate::world::World;

/// Returns an object's item key: `pod/default/web`, `node/node-1`.
pub fn key_of(info: &KindInfo, key: &ObjectKey) -> Key {
    if key.namespace.is_empty() {
        format!("{}/{}", info.singular, key.name)
    } else {
        format!("{}/{}/{}", info.singular, key.namespace, key.name)
    }
}

/// Returns a component's item key. `node` is empty for control plane components.
pub fn component_key(name: &str, node: &str) -> Key {
    if node.is_empty() { format!("part/{name}") } else { format!("part/{name}/{node}") }
}

/// Parses a component's key into its name and node.
pub fn parse_component_key(key: &str) -> Option<(&str, &str)> {
    let rest = key.strip_prefix("part/")?;
    Some(rest.split_once('/').unwrap_or((rest, "")))
}

/// Parses an item key into the object's kind and key.
///
/// A `#` suffix distinguishes several items of one object, and is ignored.
pub fn reference(key: &str) -> Option<(&'static KindInfo, ObjectKey)> {
    let key = protocol::object_of(key);
    let (singular, rest) = key.split_once('/')?;
    let (namespace, name) = rest.split_once('/').unwrap_or(("", rest));
    let info = api::KINDS
        .iter()
        .copied()
        .find(|info| info.singular == singular && info.namespaced != namespace.is_empty())?;
    Some((info, ObjectKey::new(namespace, name)))
}

/// The custom kinds that diagrams support, with their singular names.
pub const DEFINED: [(&str, &str); 3] =
    [("Gateway", "gateway"), ("GatewayClass", "gatewayclass"), ("HTTPRoute", "httproute")];

/// Parses an item key of a built-in or supported custom kind, or of a controller.
pub fn subject_of(key: &str) -> Option<Subject> {
    if let Some((info, key)) = reference(key) {
        return Some(Subject { kind: info.kind, key });
    }
    let (singular, rest) = protocol::object_of(key).split_once('/')?;
    if singular == "controller" && !rest.contains('/') {
        return Some(Subject { kind: CONTROLLER, key: ObjectKey::new("", rest) });
    }

    let (kind, _) = DEFINED.iter().find(|(_, known)| *known == singular)?;
    let (namespace, name) = rest.split_once('/')?;
    Some(Subject { kind, key: ObjectKey::new(namespace, name) })
}

/// Returns the item key of a diagram's subject.
pub fn key_of_subject(subject: &Subject) -> Option<Key> {
    if let Some(info) = api::KINDS.iter().find(|info| info.kind == subject.kind) {
        return Some(key_of(info, &subject.key));
    }
    let (_, singular) = DEFINED.iter().find(|(kind, _)| *kind == subject.kind)?;
    Some(format!("{singular}/{}/{}", subject.key.namespace, subject.key.name))
}

/// Returns the item kind for an API kind.
pub fn kind_of(info: &KindInfo) -> Kind {
    Kind::of(info.kind)
}

/// Returns an object's name for use in a sentence: `Pod default/web`.
pub fn title(info: &KindInfo, key: &ObjectKey) -> String {
    format!("{} {key}", info.kind)
}

/// Creates a fact without a link.
pub fn fact(name: &str, value: impl Into<String>) -> Fact {
    Fact { name: name.into(), value: value.into(), link: None }
}

/// Creates a fact whose value links to an object.
pub fn linked(name: &str, value: impl Into<String>, link: Key) -> Fact {
    Fact { name: name.into(), value: value.into(), link: Some(link) }
}

/// Creates a status without a note.
pub fn state(mark: StatusIcon, word: impl Into<String>) -> State {
    State { mark, word: word.into(), note: String::new() }
}

/// Creates an item with only a key, a kind and a name.
pub fn plain(key: &str, kind: Kind, label: &str) -> Item {
    Item {
        key: key.into(),
        kind,
        parent: None,
        namespace: String::new(),
        name: label.into(),
        label: if kind == Kind::Volume { volume_label(label) } else { label.into() },
        spoken: label.into(),
        state: state(StatusIcon::Plain, ""),
        rank: 0,
        seat: None,
        model: protocol::Model::None,
        gauges: Vec::new(),
        tags: Vec::new(),
        spans: Vec::new(),
        facts: Vec::new(),
        edges: Vec::new(),
        handles: Vec::new(),
        is_deletable: false,
        is_subject: false,
        is_terminating: false,
    }
}

/// Returns a volume's name without most of the UID that a provisioner gave it: `pvc-81d2…`.
fn volume_label(name: &str) -> String {
    const UID_LEN: usize = 36;
    const SHOWN_LEN: usize = 4;

    if let Some(uid) = name.strip_prefix("pvc-")
        && uid.len() == UID_LEN
        && let Some(start) = uid.get(..SHOWN_LEN)
    {
        return format!("pvc-{start}…");
    }
    name.into()
}

/// Creates the basic item for an API object.
pub fn of_object(object: &dyn Resource, key: &ObjectKey) -> Item {
    let info = object.info();
    Item {
        namespace: key.namespace.to_string(),
        spoken: format!("{} {key}", info.singular),
        is_deletable: object.meta().deletion_timestamp.is_none(),
        is_terminating: is_marked_terminating(object),
        ..plain(&key_of(info, key), kind_of(info), &key.name)
    }
}

/// Returns whether an object's item is marked as terminating. A Pod's status says that already.
pub fn is_marked_terminating(object: &dyn Resource) -> bool {
    object.meta().deletion_timestamp.is_some() && object.info().kind != "Pod"
}

/// Creates the item for a Pod, without a parent.
pub fn of_pod(pod: &Pod) -> Item {
    let key = ObjectKey::of(&pod.metadata);
    let mut facts = Vec::new();
    if !pod.status.pod_ip.is_empty() {
        facts.push(fact("IP", pod.status.pod_ip.as_str()));
    }
    let restarts: i32 =
        pod.status.container_statuses.iter().map(|status| status.restart_count).sum();
    if restarts > 0 {
        facts.push(fact(t!("object-status-restarts-label"), restarts.to_string()));
    }

    let item = of_object(pod, &key);
    let has_finished = pod.has_finished();
    // Deleting the mirror of a static Pod doesn't stop it.
    let is_static = pod.metadata.controller().is_some_and(|owner| owner.kind == "Node");
    let is_deletable = item.is_deletable && !has_finished && !is_static;
    Item { label: short_name(pod), state: pod_state(pod), facts, is_deletable, ..item }
}

/// Creates the item for a Pod from [`Memory::deleted_pods`](crate::memory::Memory::deleted_pods).
///
/// The item keeps the Pod's key, and so its position, unless a new Pod has the same name.
pub fn of_deleted_pod(world: &World, pod: &Pod) -> Item {
    let key = ObjectKey::of(&pod.metadata);
    let mut item = of_object(pod, &key);
    if world.get::<Pod>(&key).is_some() {
        item.key.push_str("#deleted");
    }

    Item {
        label: short_name(pod),
        state: state(StatusIcon::Plain, t!("object-status-deleted")),
        model: protocol::Model::DeletedPod,
        is_deletable: false,
        ..item
    }
}

/// Returns a Pod's name with an ellipsis in place of its template hash or CronJob timestamp:
/// `web-…x7k2p`. Other Pods keep their full names.
pub fn short_name(pod: &Pod) -> String {
    let meta = &pod.metadata;
    match (name_before_hash(pod), meta.name.rsplit_once('-')) {
        (Some(workload), Some((_, suffix))) => format!("{workload}-…{suffix}"),
        _ => meta.name.to_string(),
    }
}

/// Returns the name of a Pod's Deployment, CronJob or other controller, or else its own name.
pub fn workload_name(pod: &Pod) -> &str {
    let name = pod.metadata.name.as_str();
    match pod.metadata.controller() {
        // A static Pod's name ends in its node's name.
        Some(owner) if owner.kind == "Node" => {
            let component = name.strip_suffix(owner.name.as_str());
            component.and_then(|component| component.strip_suffix('-')).unwrap_or(name)
        }
        Some(owner) => name_before_hash(pod).unwrap_or(&owner.name),
        None => name_before_hash(pod).unwrap_or(name),
    }
}

/// Returns the part of a Pod's name before the template hash or CronJob timestamp, if it has one.
fn name_before_hash(pod: &Pod) -> Option<&str> {
    /// A CronJob names its Jobs after the minutes since 1970.
    const TIMESTAMP_DIGITS: usize = 8;

    let meta = &pod.metadata;
    let owner = pod.metadata.controller();
    // A Pod that its ReplicaSet has released still has the prefix that it was named from.
    let prefix = owner.map_or(meta.generate_name.trim_end_matches('-'), |owner| &owner.name);
    if !meta.name.starts_with(prefix) {
        return None;
    }
    let (workload, last) = prefix.rsplit_once('-')?;

    let is_hash = meta.labels.get("pod-template-hash").is_some_and(|hash| hash == last);
    let is_timestamp = owner.is_some_and(|owner| owner.kind == "Job")
        && last.len() == TIMESTAMP_DIGITS
        && last.bytes().all(|byte| byte.is_ascii_digit());
    (is_hash || is_timestamp).then_some(workload)
}

/// Formats an object's labels as a comma-separated `key=value` list.
pub fn labels(object: &Object) -> String {
    pairs(object.meta().labels.iter())
}

/// Formats pairs as a comma-separated `key=value` list.
pub fn pairs<'a>(pairs: impl Iterator<Item = (&'a Str, &'a Str)>) -> String {
    let words: Vec<String> = pairs.map(|(key, value)| format!("{key}={value}")).collect();
    words.join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(key: &str, want: Option<(&str, &str)>) {
        let found = reference(key).map(|(info, key)| (info.kind, key.to_string()));
        assert_eq!(found.as_ref().map(|(kind, key)| (*kind, key.as_str())), want);
    }

    #[test]
    fn object_keys_parse() {
        check("pod/default/web", Some(("Pod", "default/web")));
        check("node/node-1", Some(("Node", "node-1")));
        check("replicaset/shop/web-1", Some(("ReplicaSet", "shop/web-1")));
    }
    #[test]
    fn diagrams_can_be_about_custom_kinds() {
        for key in ["gateway/shop/front", "ingress/shop/front"] {
            assert_eq!(key_of_subject(&subject_of(key).unwrap()).as_deref(), Some(key));
        }
        assert!(subject_of("widget/shop/front").is_none());
    }
    #[test]
    fn component_and_lane_keys_are_not_objects() {
        check("part/etcd", None);
        check("lane/waiting", None);
        assert_eq!(parse_component_key("part/kubelet/node-1"), Some(("kubelet", "node-1")));
        assert_eq!(parse_component_key("part/etcd"), Some(("etcd", "")));
    }
}
