//! A cache of the API objects that diagrams read, indexed by kind, owner and Service.

use api::apps::v1::Deployment;
use api::autoscaling::v2::HorizontalPodAutoscaler;
use api::core::v1::{Pod, Service};
use api::object::{Key, KindInfo};
use api::well_known::SERVICE_NAME;
use api::wire::{Change, WatchEvent};
use api::{Kind, Object};
use base::{BTreeMap, BTreeSet, HashMap, Instant, Str};
use diagnosis::verdict::{Autoscaler, Objects, PodCounts, PodIndex};

use crate::diagrams::Subject;
use crate::infra::Infra;
use crate::memory::{Memory, Relabeling};

/// The latest state of everything that diagrams draw.
#[derive(Clone, Default)]
pub struct World {
    /// The state of nodes and components.
    pub infra: Infra,
    /// Recent history.
    pub memory: Memory,
    /// What the user is working on.
    pub subject: protocol::Subject,
    objects: BTreeMap<&'static str, BTreeMap<Key, Object>>,
    /// The objects that each controller owns, by the owner's kind and key.
    owned: HashMap<(&'static str, Key), BTreeSet<(&'static str, Key)>>,
    /// The EndpointSlices of each Service.
    slices: HashMap<Key, BTreeSet<Key>>,
    pod_index: PodIndex,
}

/// Identifies the object that a watch event changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangedObject {
    /// The object's kind.
    pub kind: &'static str,
    /// The object's namespace and name.
    pub key: Key,
}

impl World {
    /// Applies a watch event. Returns the changed object's identity and previous state, or `None`
    /// for a bookmark.
    pub fn apply(
        &mut self,
        now: Instant,
        event: &WatchEvent,
    ) -> Option<(ChangedObject, Option<Object>)> {
        let is_deleted = match event.change {
            Change::Bookmark => return None,
            Change::Deleted => true,
            Change::Added | Change::Modified => false,
        };

        let kind = event.object.info().kind;
        let key = Key::of(event.object.meta());
        let objects = self.objects.entry(kind).or_default();
        let before = if is_deleted {
            objects.remove(&key)
        } else {
            objects.insert(key.clone(), event.object.clone())
        };

        if is_deleted {
            self.memory.note_deleted(now, &key, &event.object);
        } else {
            self.memory.note(now, &key, before.as_ref(), &event.object);
        }
        if let Some(old) = &before
            && kind == "Pod"
            && old.meta().labels != event.object.meta().labels
        {
            let selected_by = self.selecting(old);
            self.memory.note_relabeling(Relabeling { before: old.clone(), at: now, selected_by });
        }

        if let Some(old) = before.as_ref().and_then(Object::get::<Pod>) {
            self.pod_index.remove(old);
        }
        if !is_deleted && let Some(new) = event.object.get::<Pod>() {
            self.pod_index.add(new);
        }

        let old_owner = before.as_ref().and_then(controlling_owner);
        let new_owner = controlling_owner(&event.object);
        let has_moved = old_owner != new_owner;
        if (is_deleted || has_moved)
            && let Some(old_owner) = old_owner
        {
            self.disown(&old_owner, &(kind, key.clone()));
        }
        if !is_deleted
            && has_moved
            && let Some(new_owner) = new_owner
        {
            self.owned.entry(new_owner).or_default().insert((kind, key.clone()));
        }

        if kind == "EndpointSlice"
            && let Some(service) = event.object.meta().labels.get(SERVICE_NAME)
        {
            let service = Key::new(key.namespace.clone(), service.clone());
            let slices = self.slices.entry(service.clone()).or_default();
            if !is_deleted {
                slices.insert(key.clone());
            } else if slices.remove(&key) && slices.is_empty() {
                self.slices.remove(&service);
            }
        }

        let is_active = |object: &Object| object.get::<Pod>().is_some_and(Pod::is_active);
        let may_change_replicas = match kind {
            "Pod" => {
                before.as_ref().is_some_and(is_active) != (!is_deleted && is_active(&event.object))
            }
            _ => matches!(
                kind,
                "HorizontalPodAutoscaler" | "Deployment" | "ReplicaSet" | "StatefulSet"
            ),
        };
        if may_change_replicas {
            self.sample_autoscalers(now, &key);
        }

        Some((ChangedObject { kind, key }, before))
    }

    /// Records the verdicts on the HPAs that a change concerns. The name of a workload's ReplicaSet or
    /// Pod starts with that of the workload.
    fn sample_autoscalers(&mut self, now: Instant, changed: &Key) {
        let concerned =
            self.within::<HorizontalPodAutoscaler>(&changed.namespace).filter(|(key, hpa)| {
                *key == changed || changed.name.starts_with(hpa.spec.scale_target_ref.name.as_str())
            });
        let subjects = concerned.filter_map(|(key, _)| self.object("HorizontalPodAutoscaler", key));
        let verdicts: Vec<Autoscaler> =
            subjects.filter_map(|hpa| Autoscaler::of(self, hpa, now)).collect();
        for verdict in &verdicts {
            self.memory.note_autoscaler(now, verdict);
        }
    }

    fn disown(&mut self, owner: &(&'static str, Key), child: &(&'static str, Key)) {
        if let Some(children) = self.owned.get_mut(owner) {
            children.remove(child);
            if children.is_empty() {
                self.owned.remove(owner);
            }
        }
    }

    /// Returns an untyped object by kind and key.
    pub fn object(&self, kind: &str, key: &Key) -> Option<&Object> {
        self.objects.get(kind)?.get(key)
    }

    /// Returns whether an item key is that of the page's subject, or of a part of it.
    pub fn is_subject(&self, key: &str) -> bool {
        self.subject.key.as_deref() == Some(protocol::object_of(key))
    }

    /// Returns whether an object exists.
    pub fn contains(&self, object: &Subject) -> bool {
        self.object(object.kind, &object.key).is_some()
    }

    /// Returns a typed object by key.
    pub fn get<K: Kind>(&self, key: &Key) -> Option<&K> {
        self.object(K::INFO.kind, key)?.get()
    }

    /// Returns the kinds that have had at least one object.
    pub fn kinds(&self) -> impl Iterator<Item = &'static str> {
        self.objects.keys().copied()
    }

    /// Returns the number of objects of a kind.
    pub fn count(&self, kind: &str) -> usize {
        self.objects.get(kind).map_or(0, |objects| objects.len())
    }

    /// Returns the keys of all objects of a kind, in order.
    pub fn keys(&self, kind: &str) -> impl Iterator<Item = &Key> {
        self.objects.get(kind).into_iter().flat_map(|objects| objects.keys())
    }

    /// Returns all objects of a kind, untyped. Also works for custom kinds.
    pub fn all_of(&self, kind: &str) -> impl Iterator<Item = (&Key, &Object)> {
        self.objects.get(kind).into_iter().flatten()
    }

    /// Returns all objects of a kind, sorted by namespace and name.
    pub fn all<K: Kind>(&self) -> impl Iterator<Item = (&Key, &K)> {
        let objects = self.objects.get(K::INFO.kind).into_iter().flatten();
        objects.filter_map(|(key, object)| Some((key, object.get()?)))
    }

    /// Returns the objects of a kind in a namespace, sorted by name.
    pub fn within<K: Kind>(&self, namespace: &str) -> impl Iterator<Item = (&Key, &K)> {
        let objects = self.objects.get(K::INFO.kind);
        let namespace = Str::from(namespace);
        let from = objects.map(|objects| objects.range(Key::new(namespace.clone(), "")..));
        let here =
            from.into_iter().flatten().take_while(move |(key, _)| key.namespace == namespace);
        here.filter_map(|(key, object)| Some((key, object.get()?)))
    }

    /// Returns the objects of kind `K` whose controller is `owner` of kind `O`, sorted by name.
    pub fn owned<O: Kind, K: Kind>(&self, owner: &Key) -> impl Iterator<Item = (&Key, &K)> {
        let children = self.owned.get(&(O::INFO.kind, owner.clone())).into_iter().flatten();
        let ours = children.filter(|(kind, _)| *kind == K::INFO.kind);
        ours.filter_map(|(_, key)| Some((key, self.get::<K>(key)?)))
    }

    /// Returns the Services and Deployments whose selector has only labels that a Pod has. A
    /// Deployment's `matchExpressions` are ignored.
    fn selecting(&self, pod: &Object) -> Vec<Subject> {
        let namespace = pod.namespace();
        let labels = &pod.meta().labels;
        let has = |(key, value): (&Str, &Str)| labels.get(key) == Some(value);

        let mut subjects = Vec::new();
        for (key, service) in self.within::<Service>(namespace) {
            if service.has_pod_selector() && service.spec.selector.iter().all(has) {
                subjects.push(Subject { kind: "Service", key: key.clone() });
            }
        }
        for (key, deployment) in self.within::<Deployment>(namespace) {
            if deployment.spec.selector.match_labels.iter().all(has) {
                subjects.push(Subject { kind: "Deployment", key: key.clone() });
            }
        }
        subjects
    }

    /// Returns an object's controlling owner.
    pub fn controller(&self, child: &Subject) -> Option<Subject> {
        let (kind, key) = controlling_owner(self.object(child.kind, &child.key)?)?;
        Some(Subject { kind, key })
    }

    /// Returns a Service's EndpointSlices, sorted by name.
    pub fn slices_of(
        &self,
        service: &Key,
    ) -> impl Iterator<Item = &api::discovery::v1::EndpointSlice> {
        self.slices.get(service).into_iter().flatten().filter_map(|key| self.get(key))
    }
}

impl Objects for World {
    fn find(&self, kind: &'static KindInfo, key: &Key) -> Option<Object> {
        self.object(kind.kind, key).cloned()
    }

    fn list(&self, kind: &'static KindInfo, namespace: &str) -> Vec<Object> {
        let Some(objects) = self.objects.get(kind.kind) else { return Vec::new() };
        let from = objects.range(Key::new(namespace, "")..);
        let here = from.take_while(|(key, _)| namespace.is_empty() || key.namespace == namespace);
        here.map(|(_, object)| object.clone()).collect()
    }

    fn endpoint_slices(&self, service: &Key) -> Vec<Object> {
        let keys = self.slices.get(service).into_iter().flatten();
        keys.filter_map(|key| self.object("EndpointSlice", key)).cloned().collect()
    }

    fn controlled_by(&self, owner: &Object, kind: &'static KindInfo) -> Vec<Object> {
        let children = self.owned.get(&(owner.info().kind, Key::of(owner.meta())));
        let children = children.into_iter().flatten().filter(|(known, _)| *known == kind.kind);

        // The index also has the dependents of an earlier owner with the same name.
        let is_controlled = |child: &Object| child.meta().is_controlled_by(owner.meta());
        children.filter_map(|(_, key)| self.find(kind, key)).filter(is_controlled).collect()
    }

    fn pod_counts(&self, owner: &Object, revision: Option<&str>) -> PodCounts {
        self.pod_index.counts(&owner.meta().uid, revision)
    }
}

/// Returns the kind and key of an object's controlling owner.
fn controlling_owner(object: &Object) -> Option<(&'static str, Key)> {
    let meta = object.meta();
    let owner = meta.controller()?;
    let kind = api::KINDS.iter().find(|info| owner.kind == info.kind)?.kind;
    Some((kind, Key::new(meta.namespace.clone(), owner.name.clone())))
}
