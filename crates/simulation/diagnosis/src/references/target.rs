//! What a reference stands for, the one check that it matches nothing, and what exists instead.

use api::core::v1::{Pod, Service};
use api::selector::{Requirement, Selector};
use api::{Json, Kind as _, KindInfo, Object};
use base::words::edit_distance;
use base::{BTreeSet, Str};
use cluster::Cluster;
use i18n::t;

use super::table::expand;
use crate::lookup::{list, select};
use crate::rules::services::{pod_labels, workloads};
use crate::suggest::{is_typo, nearest};
use crate::wording::{label, listed};
use crate::{FieldRef, Path};

/// The maximum number of alternatives that are named.
const NAMED_MAX: usize = 8;
/// The maximum number of objects whose labels are named.
const LABELED_MAX: usize = 3;
/// The objects that every cluster or namespace has, and that no reference is a mistake for.
const BUILT_IN: [&str; 3] = ["kube-root-ca.crt", "kubernetes", "default"];

/// What a reference stands for.
#[derive(Clone, Debug)]
pub enum Target {
    /// An object, by its name.
    Object(FieldRef),
    /// A part of an object, by its name or number.
    Part { object: FieldRef, part: Part, name: Str },
    /// The objects with matching labels. An empty namespace stands for all.
    Labels { kind: &'static KindInfo, namespaces: Vec<Str>, selector: Selector },
}

/// The parts of objects that can be referred to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// A key of a ConfigMap or a Secret.
    Key,
    /// A port of a Service.
    Port,
    /// A listener of a Gateway.
    Listener,
    /// A named port of a container.
    ContainerPort,
    /// A named port of the Pods that a Service selects.
    TargetPort,
}

impl Target {
    /// Returns whether nothing matches. A part of a missing object doesn't count, since the
    /// reference to that object does.
    pub fn is_absent(&self, cluster: &Cluster) -> bool {
        match self {
            Target::Object(object) => object.get(cluster).is_none(),
            Target::Part { object, part, name } => {
                part.names(cluster, object).is_some_and(|names| !names.contains(name))
            }
            Target::Labels { kind, namespaces, selector } => {
                !labels_in(cluster, kind, namespaces).iter().any(|(_, it)| matches(selector, it))
            }
        }
    }

    /// Returns whether a selector matches an object.
    pub fn selects(&self, object: &Object) -> bool {
        let Target::Labels { kind, namespaces, selector } = self else { return false };
        *kind == object.info()
            && namespaces.contains(object.namespace())
            && selector.matches(|key| object.meta().labels.text(key))
    }

    /// Says what exists in place of an absent target.
    pub fn alternatives(&self, cluster: &Cluster) -> Option<String> {
        match self {
            Target::Object(missing) => other_objects(cluster, missing),
            Target::Part { object, part: Part::Port, .. } => service_ports(cluster, object),
            Target::Part { object, part, name } => {
                let (names, count) = closest(name, part.names(cluster, object)?)?;
                Some(match part {
                    Part::Key => t!("why-config-keys", count, keys = names),
                    Part::Listener => t!("reference-listeners", names),
                    _ => t!("reference-port-names", count, names),
                })
            }
            Target::Labels { kind, namespaces, selector } => {
                other_labels(cluster, kind, namespaces, selector)
            }
        }
    }
}

impl Part {
    /// Lists the names and numbers by which an object's parts go. Returns `None` if the object
    /// doesn't exist, or if any name will do.
    pub fn names(self, cluster: &Cluster, place: &FieldRef) -> Option<Vec<Str>> {
        let object = place.get(cluster)?;
        let document = object.to_json();
        let at = |value: &Json, pattern| -> Vec<Str> {
            let found = expand(&Path::default(), value, pattern);
            found.iter().filter_map(|(_, value)| name_of(value)).collect()
        };

        Some(match self {
            Part::Key => {
                let maps = expand(&Path::default(), &document, "data|binaryData");
                maps.iter().flat_map(|(_, map)| map.fields()).map(|(key, _)| key.clone()).collect()
            }
            Part::Port if object.get::<Service>()?.spec.type_ == "ExternalName" => return None,
            Part::Port => at(&document, "spec.ports[].port|name"),
            Part::Listener => at(&document, "spec.listeners[].name|port"),
            Part::ContainerPort => at(place.path.of(&document)?, "ports[].name"),
            Part::TargetPort => {
                let service = object.get::<Service>().filter(|it| it.has_pod_selector())?;
                let selector = Selector::from_labels(service.spec.selector.iter());
                let pods = select(cluster, Pod::INFO, object.namespace(), selector);
                pods.first()?;

                let specs = pods.iter().filter_map(Object::get::<Pod>).map(|pod| &pod.spec);
                let containers =
                    specs.flat_map(|it| it.init_containers.iter().chain(&it.containers));
                let names = containers.flat_map(|it| &it.ports).map(|port| port.name.clone());
                names.filter(|name| !name.is_empty()).collect()
            }
        })
    }
}

/// Returns a name or a port number as text, unless it's unset.
pub fn name_of(value: &Json) -> Option<Str> {
    match value {
        Json::Str(name) if !name.is_empty() => Some(name.clone()),
        Json::Int(number) if *number != 0 => Some(number.to_string().into()),
        _ => None,
    }
}

/// Lists the objects of a kind with their labels. A workload, with its template's labels, stands in
/// for Pods that it has yet to create.
fn labels_in(
    cluster: &Cluster,
    kind: &'static KindInfo,
    namespaces: &[Str],
) -> Vec<(Object, Json)> {
    let mut found = Vec::new();
    for namespace in namespaces {
        if kind == Pod::INFO {
            let workloads = workloads(cluster, namespace);
            found.extend(workloads.iter().map(|it| (it.clone(), pod_labels(it))));
        }
        for object in list(cluster, kind, namespace) {
            let labels = object.meta().labels.iter();
            let labels = labels.map(|(key, value)| (key.clone(), Json::Str(value.clone())));
            found.push((object.clone(), Json::Object(labels.collect())));
        }
    }
    found
}

fn matches(selector: &Selector, labels: &Json) -> bool {
    selector.matches(|key| labels.get(key)?.as_str())
}

/// Points to an object that has a missing one's name in another namespace, to one with a similar
/// name, or else to the others of its kind.
fn other_objects(cluster: &Cluster, missing: &FieldRef) -> Option<String> {
    let name = &missing.key.name;
    let mut all = list(cluster, missing.kind, "");
    if let Some(other) = all.iter().find(|other| other.name() == name) {
        let namespace = other.namespace();

        // These references have a namespace of their own.
        return Some(match missing.kind.kind {
            "Gateway" | "ServiceAccount" => t!("reference-other-namespace", namespace),
            _ => t!("why-config-other-namespace", namespace),
        });
    }

    all.retain(|other| *other.namespace() == missing.key.namespace);
    let names = all.iter().map(|other| other.name().as_str());
    let near = nearest(name, names.clone());
    let own = names.filter(|name| !BUILT_IN.contains(name) && !name.starts_with("system"));
    let own: Vec<Str> = own.map(Str::from).collect();

    // A name that only begins like the missing one may belong to something else.
    match near {
        Some(near) if is_typo(name, near) || own.len() <= 1 => Some(t!("why-did-you-mean", near)),
        _ => {
            let (names, count) = closest(name, own)?;
            let kind = missing.kind.kind;
            let kinds = format!("{kind}{}", if kind.ends_with('s') { "es" } else { "s" });
            Some(t!("reference-objects", count, kind, kinds, names))
        }
    }
}

fn service_ports(cluster: &Cluster, service: &FieldRef) -> Option<String> {
    let object = service.get(cluster)?;
    let ports = object.get::<Service>()?.spec.ports.iter().map(|port| match &*port.name {
        "" => port.port.to_string().into(),
        name => format!("{} ({name})", port.port).into(),
    });
    let ports: Vec<Str> = ports.collect();
    (!ports.is_empty()).then(|| t!("why-service-ports", ports = listed(&ports)))
}

/// Points to the objects with labels that have the key or the value of a requirement, and to matching
/// objects in another namespace.
fn other_labels(
    cluster: &Cluster,
    kind: &'static KindInfo,
    namespaces: &[Str],
    selector: &Selector,
) -> Option<String> {
    let candidates = labels_in(cluster, kind, namespaces);
    let is_met = |requirement: &&Requirement| {
        let value = |labels: &'_ Json| labels.get(requirement.key())?.as_str().map(Str::from);
        candidates.iter().any(|(_, labels)| requirement.matches(value(labels).as_deref()))
    };

    // If each requirement is met by some object, then their combination is the mistake.
    let all = selector.requirements();
    let mut unmet: Vec<&Requirement> = all.iter().filter(|it| !is_met(it)).collect();
    if unmet.is_empty() {
        unmet.extend(all);
    }

    // Of the objects that have the same labels, the first stands for all.
    let mut seen = BTreeSet::new();
    let mut similar: Vec<(&Object, Vec<Str>)> = candidates
        .iter()
        .map(|(object, labels)| (object, similar_labels(labels, &unmet)))
        .collect();
    similar.retain(|(_, labels)| !labels.is_empty() && seen.insert(labels.clone()));

    let wanted = unmet.first()?.to_string();
    base::sort::by_key(&mut similar, |(_, labels)| {
        labels.iter().map(|label| edit_distance(&wanted, label)).min()
    });
    let labels = similar.iter().take(LABELED_MAX).map(|(holder, labels)| {
        let part = if holder.info() == kind { "whole" } else { "pods" };
        let object = label(&FieldRef::of(holder, ""));
        t!("reference-labels", part, object, count = labels.len(), labels = listed(labels))
    });

    let elsewhere = select(cluster, kind, "", selector.clone()).pop();
    let elsewhere =
        elsewhere.map(|it| t!("reference-labels-elsewhere", namespace = it.namespace()));
    elsewhere.into_iter().chain(labels).reduce(|first, second| format!("{first} {second}"))
}

/// Lists the labels that have the key or a value of a requirement, as `key=value`.
fn similar_labels(labels: &Json, requirements: &[&Requirement]) -> Vec<Str> {
    let labels = labels.fields().iter().filter_map(|(key, value)| Some((key, value.as_str()?)));
    let similar = labels.filter(|(key, value)| {
        let mut requirements = requirements.iter();
        requirements.any(|it| it.key() == *key || it.values().iter().any(|wanted| wanted == value))
    });
    similar.map(|(key, value)| format!("{key}={value}").into()).collect()
}

/// Lists the names that are closest to a wrong one, in their usual order, and counts them.
fn closest(wrong: &str, names: Vec<Str>) -> Option<(String, usize)> {
    let mut seen = BTreeSet::new();
    let mut names: Vec<Str> = names.into_iter().filter(|name| seen.insert(name.clone())).collect();
    if names.len() > NAMED_MAX {
        base::sort::by_key(&mut names, |name| edit_distance(wrong, name));
        names.truncate(NAMED_MAX);
    }
    (!names.is_empty()).then(|| (listed(&names), names.len()))
}
