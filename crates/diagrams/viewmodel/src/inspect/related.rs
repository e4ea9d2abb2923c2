//! The objects related to an inspected object.

use api::apps::v1::ReplicaSet;
use api::core::v1::{
    ConfigMap, PersistentVolume, PersistentVolumeClaim, Pod, Secret, Service, Volume,
};
use api::object::Key;
use api::selector::Selector;
use api::{Kind as _, KindInfo, Object};
use base::Str;
use protocol::Fact;

use super::Source;
use crate::item::{key_of, linked, short_name};

/// The maximum number of related objects listed per group.
const EACH_MAX: usize = 12;

/// Returns a link to each related object, labeled with its kind.
pub fn of(object: &Object, source: &dyn Source) -> Vec<Fact> {
    if let Some(pod) = object.get::<Pod>() {
        return of_pod(pod, source);
    }
    if let Some(claim) = object.get::<PersistentVolumeClaim>() {
        return of_claim(claim, source);
    }
    if let Some(service) = object.get::<Service>() {
        return of_service(service, source);
    }

    match object.info().kind {
        "Deployment" => {
            [replica_sets(object, source), pod_links(&pods_of(object, source))].concat()
        }
        "ReplicaSet" | "StatefulSet" | "DaemonSet" | "Job" => pod_links(&pods_of(object, source)),
        _ => Vec::new(),
    }
}

/// Returns the Services that select a Pod, and the objects that it mounts.
fn of_pod(pod: &Pod, source: &dyn Source) -> Vec<Fact> {
    let namespace = &pod.metadata.namespace;
    let services = source.select(Service::INFO, namespace, &Selector::default());
    let services = services.iter().filter_map(Object::get::<Service>);
    let selecting = services.filter(|service| service.selects(&pod.metadata.labels));
    let selecting = selecting.map(|service| (Service::INFO, &service.metadata.name)).take(EACH_MAX);

    let mounted = pod.spec.volumes.iter().filter_map(mounted_object).take(EACH_MAX);
    selecting.chain(mounted).map(|(info, name)| link(info, namespace, name)).collect()
}

/// Returns a PVC's volume, and the Pods that use it.
fn of_claim(claim: &PersistentVolumeClaim, source: &dyn Source) -> Vec<Fact> {
    let mut facts = Vec::new();
    if !claim.spec.volume_name.is_empty() {
        facts.push(link(PersistentVolume::INFO, "", &claim.spec.volume_name));
    }
    for name in users(claim, source).iter().take(EACH_MAX) {
        facts.push(link(Pod::INFO, &claim.metadata.namespace, name));
    }
    facts
}

/// Returns the Pods that a Service selects.
fn of_service(service: &Service, source: &dyn Source) -> Vec<Fact> {
    if !service.has_pod_selector() {
        return Vec::new();
    }
    let selector = Selector::from_labels(service.spec.selector.iter());
    pod_links(&source.select(Pod::INFO, &service.metadata.namespace, &selector))
}

fn replica_sets(deployment: &Object, source: &dyn Source) -> Vec<Fact> {
    let key = Key::of(deployment.meta());
    let sets = source.select(ReplicaSet::INFO, &key.namespace, &Selector::default());
    let owned =
        sets.iter().filter(|set| owner(set.resource(), "Deployment").as_ref() == Some(&key));
    owned.take(EACH_MAX).map(|set| link(ReplicaSet::INFO, &key.namespace, set.name())).collect()
}

fn link(info: &KindInfo, namespace: &str, name: &str) -> Fact {
    linked(info.kind, name, key_of(info, &Key::new(namespace, name)))
}

fn pod_links(pods: &[Object]) -> Vec<Fact> {
    let fact =
        |pod: &Pod| linked("Pod", short_name(pod), key_of(Pod::INFO, &Key::of(&pod.metadata)));
    pods.iter().filter_map(Object::get).take(EACH_MAX).map(fact).collect()
}

/// Returns the kind and name of the PVC, ConfigMap or Secret that a volume mounts.
fn mounted_object(volume: &Volume) -> Option<(&'static KindInfo, &Str)> {
    if let Some(claim) = &volume.persistent_volume_claim {
        return Some((PersistentVolumeClaim::INFO, &claim.claim_name));
    }
    if let Some(config_map) = &volume.config_map {
        return Some((ConfigMap::INFO, &config_map.name));
    }
    volume.secret.as_ref().map(|secret| (Secret::INFO, &secret.secret_name))
}

/// Returns the object's controlling owner, if it is of this kind.
pub fn owner(object: &dyn api::Resource, kind: &str) -> Option<Key> {
    let meta = object.meta();
    let owner = meta.controller()?;
    (owner.kind == kind).then(|| Key::new(meta.namespace.clone(), owner.name.clone()))
}

/// Returns the names of the Pods that use a PVC.
pub fn users(claim: &PersistentVolumeClaim, source: &dyn Source) -> Vec<Str> {
    let uses_claim = |pod: &Pod| {
        let mut claims = pod.spec.volumes.iter().flat_map(|volume| &volume.persistent_volume_claim);
        claims.any(|used| used.claim_name == claim.metadata.name)
    };

    let pods = source.select(Pod::INFO, &claim.metadata.namespace, &Selector::default());
    pods.iter()
        .filter(|pod| pod.get().is_some_and(uses_claim))
        .map(|pod| pod.name().clone())
        .collect()
}

/// Returns the Pods that match a workload's `matchLabels`.
fn pods_of(workload: &Object, source: &dyn Source) -> Vec<Object> {
    let document = workload.to_json();
    let labels = document
        .at(&["spec", "selector", "matchLabels"])
        .into_iter()
        .flat_map(|labels| labels.fields());
    let labels: Vec<_> =
        labels.filter_map(|(key, value)| Some((key, Str::from(value.as_str()?)))).collect();
    if labels.is_empty() {
        return Vec::new();
    }

    let selector = Selector::from_labels(labels.iter().map(|(key, value)| (*key, value)));
    source.select(Pod::INFO, workload.namespace(), &selector)
}
