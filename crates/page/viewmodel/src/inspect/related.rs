//! The objects related to an inspected object.

use api::apps::v1::ReplicaSet;
use api::core::v1::{ConfigMap, PersistentVolume, PersistentVolumeClaim, Pod, Secret, Service};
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
    let namespace = object.namespace();
    let link = |info: &'static KindInfo, name: &Str| {
        let scope = if info.namespaced { namespace.clone() } else { Str::new() };
        linked(info.kind, name.as_str(), key_of(info, &Key::new(scope, name.clone())))
    };
    let pods = |all: Vec<&Pod>| -> Vec<Fact> {
        let fact =
            |pod: &&Pod| linked("Pod", short_name(pod), key_of(Pod::INFO, &Key::of(&pod.metadata)));
        all.iter().take(EACH_MAX).map(fact).collect()
    };
    if let Some(pod) = object.get::<Pod>() {
        let services = source.select(Service::INFO, namespace, &Selector::default());
        let picks = |service: &&Service| service.selects(&pod.metadata.labels);
        let picking = services.iter().filter_map(|service| service.get::<Service>()).filter(picks);
        let mut out: Vec<Fact> = picking
            .take(EACH_MAX)
            .map(|service| link(Service::INFO, &service.metadata.name))
            .collect();
        let mounted = pod.spec.volumes.iter().filter_map(|volume| {
            let claim = volume.persistent_volume_claim.as_ref();
            let claim = claim.map(|claim| (PersistentVolumeClaim::INFO, &claim.claim_name));
            let map = || volume.config_map.as_ref().map(|map| (ConfigMap::INFO, &map.name));
            claim
                .or_else(map)
                .or_else(|| volume.secret.as_ref().map(|s| (Secret::INFO, &s.secret_name)))
        });
        out.extend(mounted.take(EACH_MAX).map(|(info, name)| link(info, name)));
        return out;
    }
    if let Some(claim) = object.get::<PersistentVolumeClaim>() {
        let volume = Some(&claim.spec.volume_name).filter(|name| !name.is_empty());
        let mut out: Vec<Fact> =
            volume.map(|name| link(PersistentVolume::INFO, name)).into_iter().collect();
        out.extend(users(claim, source).iter().take(EACH_MAX).map(|name| link(Pod::INFO, name)));
        return out;
    }
    if let Some(service) = object.get::<Service>() {
        let selector = Selector::from_labels(service.spec.selector.iter());
        let all = if !service.has_pod_selector() {
            Vec::new()
        } else {
            source.select(Pod::INFO, namespace, &selector)
        };
        return pods(all.iter().filter_map(|pod| pod.get()).collect());
    }
    let mut out = Vec::new();
    if object.info().kind == "Deployment" {
        let name = Key::of(object.meta());
        let sets = source.select(ReplicaSet::INFO, namespace, &Selector::default());
        let ours =
            sets.iter().filter(|set| owner(set.resource(), "Deployment").as_ref() == Some(&name));
        out.extend(ours.take(EACH_MAX).map(|set| link(ReplicaSet::INFO, set.name())));
    }
    if matches!(
        object.info().kind,
        "Deployment" | "ReplicaSet" | "StatefulSet" | "DaemonSet" | "Job"
    ) {
        let all = pods_of(object, source);
        out.extend(pods(all.iter().filter_map(Object::get).collect()));
    }
    out
}

/// Returns the object's controlling owner, if it is of this kind.
pub fn owner(object: &dyn api::Resource, kind: &str) -> Option<Key> {
    let meta = object.meta();
    let owner = meta.owner_references.iter().find(|owner| owner.controller == Some(true))?;
    (owner.kind == kind).then(|| Key::new(meta.namespace.clone(), owner.name.clone()))
}

/// Returns the names of the Pods that use a PVC.
pub fn users(claim: &PersistentVolumeClaim, source: &dyn Source) -> Vec<base::Str> {
    let uses_claim = |pod: &Pod| {
        let mut claims = pod.spec.volumes.iter().flat_map(|it| &it.persistent_volume_claim);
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
    let labels =
        document.at(&["spec", "selector", "matchLabels"]).into_iter().flat_map(|it| it.fields());
    let labels: Vec<_> =
        labels.filter_map(|(key, value)| Some((key, base::Str::from(value.as_str()?)))).collect();
    if labels.is_empty() {
        return Vec::new();
    }

    let selector = Selector::from_labels(labels.iter().map(|(key, value)| (*key, value)));
    source.select(Pod::INFO, workload.namespace(), &selector)
}
