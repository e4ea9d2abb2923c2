//! The API server's column: the reconciled object, its owner, and what it owns or was written.
//!
//! The objects are read from the API server, which is a fork's during a preview.

use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::batch::v1::{CronJob, Job};
use api::core::v1::{Node, Pod};
use api::{Key, KindInfo, Object};
use cluster::decisions::{Reconciliation, WriteResult};
use i18n::t;
use protocol::model::inside::controllers::{self as model, Part, Role, Verb};
use protocol::{Item, State, StatusIcon};

use super::trigger::Versions;
use super::writes::Write;
use super::{Inside, Reconcile, Selection, api_server_item, is_system, list, model};
use crate::diagrams::Subject;
use crate::handles::{Target, replicas_slider};
use crate::item::{component_key, fact, key_of, kind_of, of_object, of_pod, plain, state, title};
use crate::status::{node_state, pod_state};
use crate::words::replicas;
use crate::world::World;

/// The number of dependents that are sent.
const DEPENDENTS_MAX: usize = 8;
/// The lengths of the template's hash and of the random suffix in the name of a Deployment's Pod.
const HASH_LEN_MIN: usize = 8;
const SUFFIX_LEN: usize = 5;

/// A workload's replicas in its spec and in its status.
pub struct Replicas {
    pub desired: i32,
    pub current: i32,
}

/// An object that may or may not exist now.
#[derive(Clone, PartialEq)]
struct Reference {
    kind: &'static KindInfo,
    key: Key,
}

/// Returns the object that a reconcile is about, or else the one that triggered it.
pub fn subject_of(inside: &Inside<'_>, reconcile: &Reconcile<'_>) -> Option<Subject> {
    let report = reconcile.report;
    // The Job controller also has Pods as keys, and then compares nothing.
    let reconciled = reconciled(report)
        .filter(|subject| reconcile.finding.is_some() || read(inside, subject).is_some());
    let (kind, key) = match &reconcile.change.object {
        Some((kind, key)) if reconciled.is_none() => (kind.kind, key.clone()),
        _ => return reconciled,
    };
    Some(Subject { kind, key })
}

/// Returns the object to show without a decision: the one in focus, one whose change is waiting,
/// the last one that was reconciled, or any of the user's that the controller is in charge of.
pub fn idle_subject(
    inside: &Inside<'_>,
    selection: &Selection,
    last: Option<&Reconciliation>,
) -> Option<Subject> {
    let world = inside.cx.world;
    let kind = list::kind_of(selection.controller)?;
    let users = |kind: &'static str| {
        let keys = world.keys(kind).filter(|key| !is_system(&key.namespace));
        keys.map(move |key| Subject { kind, key: key.clone() })
    };
    let scalable = if kind == "ReplicaSet" { "Deployment" } else { kind };
    let is_scalable = matches!(scalable, "Deployment" | "StatefulSet");
    let candidates = || users(scalable).take_while(|_| is_scalable);

    let waiting = || candidates().find(|subject| unmet_replicas(inside, subject).is_some());
    let last = || reconciled(last?).filter(|subject| read(inside, subject).is_some());
    let subject = selection.workload.clone().or_else(waiting).or_else(last);
    let subject = subject.or_else(|| candidates().next())?;
    if subject.kind != "Deployment" || kind != "ReplicaSet" {
        return Some(subject);
    }

    let sets = world.owned::<Deployment, ReplicaSet>(&subject.key);
    let largest = sets.max_by_key(|(_, set)| set.spec.replicas);
    Some(largest.map_or(subject.clone(), |(key, _)| Subject { kind, key: key.clone() }))
}

/// Returns the replicas of a workload or its owner, if its spec and its status disagree.
pub fn unmet_replicas(inside: &Inside<'_>, subject: &Subject) -> Option<Replicas> {
    let owner = inside.cx.world.controller(subject);
    let object = read(inside, owner.as_ref().unwrap_or(subject))?;
    let of_deployment = object.get::<Deployment>().map(|it| it.status.replicas);
    let current = of_deployment.or(object.get::<StatefulSet>().map(|it| it.status.replicas))?;

    let desired = replicas(&object)? as i32;
    (desired != current).then_some(Replicas { desired, current })
}

/// Returns the API server and the objects in it. Until the loop shows a later pass, a new Pod is as
/// the reconcile created it.
pub fn items(
    inside: &Inside<'_>,
    subject: Option<&Subject>,
    reconcile: Option<&Reconcile<'_>>,
    has_later_pass: bool,
) -> Vec<Item> {
    let writes = reconcile.map_or(&[][..], |reconcile| &reconcile.writes.all);
    let subject = subject.and_then(Reference::of);
    let owner = subject.as_ref().and_then(|subject| owner_of(inside, subject));
    let chain = [(&owner, Role::Owner), (&subject, Role::Subject)];

    let mut items = vec![api_server_item(inside)];
    for (reference, role) in chain {
        let Some(reference) = reference else { continue };
        let write = writes.iter().find(|write| reference.is_written_by(write));
        let mut card = Card::new(inside, reference, role, write);
        if role == Role::Subject {
            card.model.notes = subject_notes(inside, reference, reconcile);
        }
        items.push(card.into_item());
    }

    let is_in_chain = |it: &Reference| chain.iter().any(|(known, _)| known.as_ref() == Some(it));
    let written = writes.iter().map(|write| (Reference::written(write), Some(write)));
    let owned = subject.iter().flat_map(|subject| dependents(inside.cx.world, subject));
    let mut listed: Vec<Reference> = Vec::new();
    for (reference, write) in written.chain(owned.map(|reference| (reference, None))) {
        let is_gone = write.is_none() && reference.read(inside).is_none();
        if is_gone || is_in_chain(&reference) || listed.contains(&reference) {
            continue;
        }
        if listed.len() == DEPENDENTS_MAX {
            items[0].state.note = overflow_note(inside, subject.as_ref());
            break;
        }

        let mut item = Card::new(inside, &reference, Role::Dependent, write).into_item();
        if !has_later_pass
            && let Some(write) = write
            && let Some(state) = new_pod_state(inside, write)
        {
            item.state = state;
        }
        items.push(Item { rank: -(listed.len() as i64), ..item });
        listed.push(reference);
    }
    items
}

/// Returns the status that a Pod had when a write created it.
fn new_pod_state(inside: &Inside<'_>, write: &Write<'_>) -> Option<State> {
    let WriteResult { kind, key, result, .. } = write.report;
    if write.verb != Verb::Create {
        return None;
    }

    let revision = (*result.as_ref().ok()?)?;
    let created = Versions::at(inside.cluster, kind, key, revision)?.after?;
    created.get::<Pod>().map(pod_state)
}

/// Says that there are more objects, with the number of Pods in the subject's status if it has one.
fn overflow_note(inside: &Inside<'_>, subject: Option<&Reference>) -> String {
    let count = subject.and_then(|subject| subject.read(inside)).and_then(|object| {
        let of_set = object.get::<ReplicaSet>().map(|set| set.status.replicas);
        of_set
            .or(object.get::<StatefulSet>().map(|set| set.status.replicas))
            .or(object.get::<DaemonSet>().map(|set| set.status.current_number_scheduled))
    });
    match count.filter(|count| *count > DEPENDENTS_MAX as i32) {
        Some(count) => t!("controllers-all-pods", count),
        None => t!("controllers-more-objects").into(),
    }
}

/// An object's item, before its model is boxed.
struct Card {
    item: Item,
    model: model::Object,
}

impl Card {
    fn new(
        inside: &Inside<'_>,
        reference: &Reference,
        role: Role,
        write: Option<&Write<'_>>,
    ) -> Card {
        let error = write.and_then(|write| write.report.result.as_ref().err());
        let is_uncreated = error.is_some() && write.is_some_and(|it| it.verb == Verb::Create);
        let object = reference.read(inside);
        let mut item = match &object {
            Some(object) => match object.get::<Pod>() {
                Some(pod) => of_pod(pod),
                None => of_object(object.resource(), &reference.key),
            },
            None if is_uncreated => {
                reference.absent_item(StatusIcon::Failed, t!("controllers-not-created"))
            }
            None => reference.absent_item(StatusIcon::Off, t!("object-status-deleted")),
        };
        item.parent = Some(component_key("kube-apiserver", ""));
        if let Some(node) = object.as_ref().and_then(Object::get::<Node>) {
            item.state = node_state(node, true);
        }

        let mut notes = write.map(Write::notes).unwrap_or_default();
        if let Some(note) = notes.first() {
            let text = error.map_or(note.as_str(), |status| status.message.as_str());
            item.facts.push(fact(t!("controllers-stage-act"), text));
        }

        let count = object.as_ref().and_then(replicas);
        if notes.is_empty() {
            notes.extend(count.map(|count| t!("controllers-count-replicas", count)));
        }
        let is_scalable = matches!(reference.kind.kind, "Deployment" | "StatefulSet")
            || reference.kind.kind == "ReplicaSet" && owner_of(inside, reference).is_none();
        let count = if is_scalable && role != Role::Dependent { count } else { None };
        if let Some(count) = count {
            let settled =
                inside.cx.world.object(reference.kind.kind, &reference.key).and_then(replicas);
            let target = Target { resource: reference.kind.singular, key: &reference.key };
            item.handles.push(replicas_slider(target, count, settled.unwrap_or(count)));
        }

        let model = model::Object {
            role,
            kind: reference.kind.kind.into(),
            replicas: count.map(|count| count as u32),
            notes,
            write: write.map(|write| write.verb),
            has_failed: error.is_some(),
        };
        Card { item, model }
    }

    fn into_item(self) -> Item {
        let is_deletable = self.item.is_deletable && self.item.kind == protocol::Kind::Pod;
        Item { model: model(Part::Object(self.model)), is_deletable, ..self.item }
    }
}

impl Reference {
    fn of(subject: &Subject) -> Option<Reference> {
        let kind = api::KINDS.iter().find(|info| info.kind == subject.kind)?;
        Some(Reference { kind, key: subject.key.clone() })
    }

    fn written(write: &Write<'_>) -> Reference {
        Reference { kind: write.report.kind, key: write.report.key.clone() }
    }

    fn is_written_by(&self, write: &Write<'_>) -> bool {
        write.report.kind == self.kind && write.report.key == self.key
    }

    fn read(&self, inside: &Inside<'_>) -> Option<Object> {
        inside.cluster.server().get(self.kind, &self.key.namespace, &self.key.name)
    }

    fn absent_item(&self, mark: StatusIcon, word: &str) -> Item {
        let Reference { kind, key } = self;
        // The API server generates a name only for an object that it accepts.
        let (item_key, name) = match key.name.as_str() {
            "" => (format!("part/kube-apiserver#{}", kind.singular), kind.kind),
            name => (key_of(kind, key), name),
        };

        let item = plain(&item_key, kind_of(kind), name);
        let label = match (kind.kind, without_hash(name)) {
            ("Pod", Some(short)) => short,
            _ => name.into(),
        };
        let namespace = key.namespace.to_string();
        Item { namespace, label, spoken: title(kind, key), state: state(mark, word), ..item }
    }
}

/// Shortens the name of a Pod without reading it, if it has the form `NAME-HASH-SUFFIX`.
pub fn without_hash(name: &str) -> Option<String> {
    let (prefix, suffix) = name.rsplit_once('-')?;
    let (workload, hash) = prefix.rsplit_once('-')?;
    let is_hash = hash.len() >= HASH_LEN_MIN && hash.contains(|c: char| c.is_ascii_digit());
    (is_hash && suffix.len() == SUFFIX_LEN).then(|| format!("{workload}-…{suffix}"))
}

fn read(inside: &Inside<'_>, subject: &Subject) -> Option<Object> {
    Reference::of(subject)?.read(inside)
}

fn reconciled(report: &Reconciliation) -> Option<Subject> {
    Some(Subject { kind: list::kind_of(report.controller)?, key: report.key.clone() })
}

fn owner_of(inside: &Inside<'_>, reference: &Reference) -> Option<Reference> {
    let object = reference.read(inside)?;
    let owner = object.meta().controller()?;
    let kind = api::KINDS.iter().find(|info| owner.kind == info.kind)?;
    let namespace = if kind.namespaced { reference.key.namespace.as_str() } else { "" };
    Some(Reference { kind, key: Key::new(namespace, owner.name.clone()) })
}

/// Returns the ways to say what triggered a reconcile. Without one, they describe the subject.
fn subject_notes(
    inside: &Inside<'_>,
    subject: &Reference,
    reconcile: Option<&Reconcile<'_>>,
) -> Vec<String> {
    let Some(Reconcile { change, .. }) = reconcile else {
        // Only an owned object's replicas are a note, because the others have a slider.
        let is_owned = owner_of(inside, subject).is_some();
        let count = if is_owned { subject.read(inside).as_ref().and_then(replicas) } else { None };
        return Vec::from_iter(count.map(|count| t!("controllers-count-replicas", count)));
    };

    match &change.object {
        None => Vec::new(),
        Some((kind, key)) if *kind == subject.kind && *key == subject.key => {
            vec![change.detail.clone(), change.event.into()]
        }
        Some((kind, _)) => vec![
            format!("{} {}: {}", kind.kind, change.name, change.detail),
            format!("{}: {}", kind.kind, change.detail),
            change.brief.clone(),
        ],
    }
}

/// Returns the first of the objects that a workload owns, and one more if there are others.
fn dependents(world: &World, owner: &Reference) -> Vec<Reference> {
    fn first<'a, K: api::object::Kind + 'a>(
        owned: impl Iterator<Item = (&'a Key, &'a K)>,
    ) -> Vec<Reference> {
        let reference = |(key, _): (&Key, &K)| Reference { kind: K::INFO, key: key.clone() };
        owned.take(DEPENDENTS_MAX + 1).map(reference).collect()
    }

    let key = &owner.key;
    match owner.kind.kind {
        "Deployment" => {
            let sets = world.owned::<Deployment, ReplicaSet>(key);
            first(sets.filter(|(_, set)| set.spec.replicas != Some(0)))
        }
        "ReplicaSet" => {
            // Its controller stops counting a Pod as soon as that is deleted.
            let pods = world.owned::<ReplicaSet, Pod>(key);
            first(pods.filter(|(_, pod)| pod.metadata.deletion_timestamp.is_none()))
        }
        "StatefulSet" => first(world.owned::<StatefulSet, Pod>(key)),
        "DaemonSet" => first(world.owned::<DaemonSet, Pod>(key)),
        "Job" => first(world.owned::<Job, Pod>(key)),
        "CronJob" => first(world.owned::<CronJob, Job>(key)),
        _ => Vec::new(),
    }
}
