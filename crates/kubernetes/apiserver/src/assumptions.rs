//! The record of what the simulator guessed or ignored about each object. It has no upstream counterpart.
//!
//! A component reports an assumption as an Event with the reason [`REASON`], as often as it likes.
//! The API server stores that Event once, for a workload on the first of its Pods, and keeps the
//! assumption after the Event expires. It is dropped when its object is deleted or, except for a Pod,
//! edited. The component then reports it again if it still applies.
//!
//! An object has one list of [unread inputs](api::unread), and one of [fields](field_support). A newer
//! list replaces the older one. Where the Pods of a workload have different lists, one that is part of
//! another isn't shown.
//!
//! An assumption is stored as a message, so a list of unread inputs is recognized by its first words,
//! and compared with another word by word.

use std::sync::Arc;

use api::core::v1::{Event, EventSource, ObjectReference, Pod, PodSpec};
use api::meta::v1::ObjectMeta;
use api::object::{Key, Kind, KindInfo, Object};
use api::wire::Subresource;
use base::{BTreeMap, BTreeSet, Str, lit};

use crate::{ApiServer, Write, field_support, registry};

/// The reason of the Event that reports an assumption. Components use `client::EventSpec::assumption`.
pub(crate) const REASON: &str = "SimulationAssumption";
/// The maximum number of assumptions per object.
const PER_OBJECT_MAX: usize = 32;

/// Something that the simulator guessed or ignored, so that a real cluster may behave differently.
#[derive(Clone, Debug, PartialEq)]
pub struct Assumption {
    /// The kind of the object to edit: for a Pod, the workload that has its template.
    pub kind: &'static KindInfo,
    /// The namespace and name of that object.
    pub key: Key,
    /// What was assumed, and how to state the real behavior.
    pub message: Str,
}

impl Assumption {
    /// Returns whether it lists inputs that nothing read, and so guesses no behavior.
    pub fn lists_unread(&self) -> bool {
        api::unread::is_message(&self.message)
    }

    /// Returns whether `other` is a longer list of unread inputs that names all of this one's.
    fn is_part_of(&self, other: &Assumption) -> bool {
        if self.message.len() >= other.message.len()
            || !api::unread::is_same_list(&self.message, &other.message)
        {
            return false;
        }

        let [words, mut others] =
            [self, other].map(|it| it.message.trim_end_matches('.').split([' ', ',']));
        words.filter(|word| !word.is_empty()).all(|word| others.any(|other| other == word))
    }
}

/// The current assumptions. The Pods of a workload share theirs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Assumptions {
    /// Each assumption, and the number of objects that it applies to, by its hash.
    all: BTreeMap<u64, (Arc<Assumption>, u32)>,
    /// The hashes of each object's assumptions, by UID.
    by_object: BTreeMap<Str, Vec<u64>>,
    /// The custom resources that guest code has asked for, by their qualified names.
    operated: BTreeSet<String>,
    /// The last Pod spec that had no assumed field, which saves checking its replicas.
    supported_spec: Option<Arc<PodSpec>>,
}

impl Assumptions {
    /// Notes that guest code uses a kind. For a custom one, that refutes the only assumption about its
    /// objects, which is that no controller acts on them.
    pub(crate) fn note_operator(&mut self, row: &registry::Row) {
        // Custom kinds in Kubernetes' own API groups are simulated, and have other assumptions.
        let is_operated = row.custom.is_some() && !row.info.group.ends_with("k8s.io");
        if is_operated && self.operated.insert(row.info.resource()) {
            let resource = row.info.resource();
            self.all.retain(|_, (assumption, _)| assumption.kind.resource() != resource);
        }
    }

    /// Adds an assumption to an object. Returns how many objects now share it, or `None` if nothing was added.
    fn insert(&mut self, uid: &Str, assumption: Assumption) -> Option<u32> {
        let Assumption { kind, key, message } = &assumption;
        let id = base::fnv::fnv64a(format!("{} {key} {message}", kind.kind).as_bytes());
        let ids = self.by_object.entry(uid.clone()).or_default();
        if ids.contains(&id) || ids.len() >= PER_OBJECT_MAX {
            return None;
        }

        let outdated = ids.iter().position(|id| {
            self.all
                .get(id)
                .is_some_and(|(old, _)| api::unread::is_same_list(message, &old.message))
        });
        let outdated = outdated.map(|index| ids.remove(index));
        ids.push(id);
        if let Some(outdated) = outdated {
            self.release(outdated);
        }

        let (_, count) = self.all.entry(id).or_insert_with(|| (Arc::new(assumption), 0));
        *count += 1;
        Some(*count)
    }

    /// Notes that an assumption applies to one fewer object.
    fn release(&mut self, id: u64) {
        let Some((_, count)) = self.all.get_mut(&id) else { return };
        *count -= 1;
        if *count == 0 {
            self.all.remove(&id);
        }
    }

    /// Drops an object's assumptions if the write deletes or edits it.
    pub(crate) fn note_write(&mut self, write: &Write, old: &Object, is_deleted: bool) {
        let is_edit = write.subresource == Subresource::None && old.info().kind != "Pod";
        if self.by_object.is_empty() || !(is_deleted || is_edit) {
            return;
        }
        for id in self.by_object.remove(&old.meta().uid).unwrap_or_default() {
            self.release(id);
        }
    }
}

impl ApiServer {
    /// Returns all current assumptions, ordered by object. A workload's Pods count once.
    pub fn assumptions(&self) -> Vec<&Assumption> {
        let mut all: Vec<&Assumption> =
            self.assumptions.all.values().map(|(assumption, _)| &**assumption).collect();
        base::sort::by(&mut all, |a, b| {
            (&a.key, a.kind.kind, &a.message).cmp(&(&b.key, b.kind.kind, &b.message))
        });

        let mut distinct = Vec::new();
        for of_object in all.chunk_by(|a, b| (&a.key, a.kind.kind) == (&b.key, b.kind.kind)) {
            let adds_something =
                |it: &&Assumption| !of_object.iter().any(|other| it.is_part_of(other));
            distinct.extend(of_object.iter().copied().filter(adds_something));
        }
        distinct
    }

    /// Returns the assumptions about an object. For a workload, they include those about its Pods.
    pub fn assumptions_of(&self, object: &Object) -> Vec<&Assumption> {
        if let Some(ids) = self.assumptions.by_object.get(&object.meta().uid)
            && object.info().kind == "Pod"
        {
            return ids.iter().filter_map(|id| Some(&*self.assumptions.all.get(id)?.0)).collect();
        }
        let (mut all, key) = (self.assumptions(), Key::of(object.meta()));
        all.retain(|assumption| {
            assumption.kind.kind == object.info().kind && assumption.key == key
        });
        all
    }

    /// Records an assumption that the API server itself makes while it handles a request.
    pub(crate) fn assume(&mut self, write: &Write, object: &Object, message: Str) {
        let shared_by = match write.dry_run {
            true => None,
            false => {
                let (kind, key) = self.workload_of(object);
                self.assumptions
                    .insert(&object.meta().uid, Assumption { kind, key, message: message.clone() })
            }
        };
        if shared_by == Some(1) {
            self.store_assumption_event(write, object, message);
        }
    }

    /// Records the fields of a stored object that aren't fully simulated.
    pub(crate) fn check_field_support(
        &mut self,
        write: &Write,
        old: Option<&Object>,
        object: &Object,
    ) {
        let pod_spec = object.get::<Pod>().map(|pod| pod.spec.shared());
        let needs_check = match pod_spec {
            Some(spec) => {
                let old_spec = old.and_then(Object::get::<Pod>).map(|pod| pod.spec.shared());
                let checked = old_spec.or(self.assumptions.supported_spec.as_ref());
                checked.is_none_or(|checked| !Arc::ptr_eq(checked, spec))
            }
            None => {
                write.subresource == Subresource::None && field_support::is_reporting(object.info())
            }
        };
        if !needs_check {
            return;
        }

        let paths = field_support::assumed_fields(object);
        if !paths.is_empty() {
            self.assume_fields(write, object, &paths);
        } else if pod_spec.is_some() {
            self.assumptions.supported_spec = pod_spec.cloned();
        }
    }

    #[cold]
    fn assume_fields(&mut self, write: &Write, object: &Object, paths: &[String]) {
        // Without the prefix, a Pod's paths also fit its workload's template.
        let paths: Vec<String> =
            paths.iter().map(|path| path.trim_start_matches("spec.").to_owned()).collect();

        // The Event's UID has its own stream. Saved commands name PVs, which are named after later UIDs.
        // Other assumptions must stay on the main stream, where releases 1 to 5 had them.
        let stream = base::Rng::stream(self.etcd.revision() as u64, "kube-apiserver/assumptions");
        let rng = std::mem::replace(&mut self.rng, stream);
        self.assume(write, object, api::unread::fields_message(&paths).into());
        self.rng = rng;
    }

    /// Records an assumption that the API server's host makes about an object.
    pub fn assume_for_host(&mut self, now: base::Instant, object: &Object, message: Str) {
        self.assume(&Write::internal(now, "create", lit!("orrery")), object, message);
    }

    /// Records the assumption that a component's Event reports, unless its object is gone.
    pub(crate) fn assume_reported(&mut self, write: &Write, event: &Event) {
        let about = &event.involved_object;
        let object =
            self.find_object(&about.api_version, &about.kind, &about.namespace, &about.name);
        if let Some(object) = object.filter(|object| object.meta().uid == about.uid).cloned()
            && !self.assumptions.operated.contains(&object.info().resource())
        {
            self.assume(write, &object, event.message.clone());
        }
    }

    fn find_object(
        &self,
        api_version: &str,
        kind: &str,
        namespace: &str,
        name: &str,
    ) -> Option<&Object> {
        let group = api_version.split_once('/').map_or("", |(group, _)| group);
        let custom = self.definitions.values().flat_map(|defined| defined.rows.iter().copied());
        let mut rows = registry::rows().iter().copied().chain(custom);
        let row = rows.find(|row| row.info.kind == kind && row.info.group == group)?;
        self.stored(crate::stored_row(row.info)?, namespace, name)
    }

    /// Follows the controller references of a Pod to the object that a user manages.
    fn workload_of<'a>(&'a self, mut object: &'a Object) -> (&'static KindInfo, Key) {
        // Two steps lead from a Pod to a Deployment or CronJob.
        for _ in 0..if object.info().kind == "Pod" { 2 } else { 0 } {
            let owners = object.meta().owner_references.iter();
            let owner = owners
                .filter(|owner| owner.is_controller())
                .filter(|owner| {
                    matches!(&*owner.api_version, "v1" | "apps/v1" | "batch/v1")
                        && owner.kind != "Node"
                })
                .find_map(|owner| {
                    self.find_object(
                        &owner.api_version,
                        &owner.kind,
                        object.namespace(),
                        &owner.name,
                    )
                });
            object = owner.unwrap_or(object);
        }
        (object.info(), Key::of(object.meta()))
    }

    fn store_assumption_event(&mut self, write: &Write, object: &Object, message: Str) {
        let (info, meta, now) = (object.info(), object.meta(), Some(write.now.into()));
        // The same name makes a second Event fail with AlreadyExists.
        let id = base::fnv::fnv64a(format!("{}/{message}", meta.uid).as_bytes());
        let prefix: String = meta.name.chars().take(200).collect();
        let name = format!("{prefix}.{id:016x}").into();
        let metadata = ObjectMeta { name, ..ObjectMeta::default() }.into();
        let mut event = Event {
            metadata,
            reason: REASON.into(),
            message,
            type_: lit!("Normal"),
            ..Event::default()
        };
        (event.first_timestamp, event.last_timestamp, event.count) = (now, now, 1);
        event.source = EventSource { component: lit!("orrery"), ..EventSource::default() };
        event.involved_object = ObjectReference {
            api_version: info.api_version().into(),
            kind: info.kind.into(),
            namespace: meta.namespace.clone(),
            name: meta.name.clone(),
            uid: meta.uid.clone(),
            ..ObjectReference::default()
        };
        let namespace = if meta.namespace.is_empty() { "default" } else { &meta.namespace };
        let row = registry::of(Event::INFO).expect("registered");
        let mut inner = Write::internal(write.now, "create", lit!("kube-apiserver"));
        // The assumption stands even if its Event can't be stored.
        let _ = self.create(&mut inner, row, namespace, Object::new(event));
    }
}
