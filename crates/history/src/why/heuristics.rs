//! Heuristics that find the next link of a causal chain.

use api::core::v1::Event;
use api::object::{Key, Kind as _, KindInfo};
use api::wire::{Trigger, WatchSpec};
use api::{Json, Object};
use apiserver::ledger::WriteRecord;
use base::{Duration, Instant, Str};
use cluster::{Command, Fault};

use super::message_match::{self, FieldMatch};
use super::{CauseKind, Link, RootCause};
use crate::change::{Change, changes, is_noise};
use crate::field_ref::FieldRef;
use crate::path::Path;
use crate::records::Records;

/// The next link to follow, or the root cause.
pub(super) struct Lead {
    pub to: Next,
    /// Whether the target is the source that the value was copied from.
    pub is_copy: bool,
}

pub(super) enum Next {
    /// A field at a revision.
    FieldRef(FieldRef, i64),
    RootCause(RootCause),
}

/// Maximum depth of owner references to follow.
const OWNERS_MAX: usize = 4;
/// Maximum number of Warning events to consider, newest first.
const WARNINGS_MAX: usize = 100;
/// Minimum score for a status message to count as mentioning a field.
const MESSAGE_SCORE_MIN: f64 = 4.0;
/// Maximum number of changed fields to consider per write.
const CHANGES_MAX: usize = 64;
/// Maximum number of writes to search between two reconciles of an object.
const RECONCILE_GAP_MAX: usize = 1_000;
/// Maximum number of writes to search for an intervening user action.
const LOOK_BACK: usize = 50_000;

fn to(place: FieldRef, until: i64) -> Option<Lead> {
    Some(Lead { to: Next::FieldRef(place, until), is_copy: false })
}

/// Returns the next step from `link` toward the root cause, or `None` if no heuristic applies.
pub(super) fn next(records: &mut Records<'_>, link: &Link) -> Option<Lead> {
    if let Some(to) = super::implicit_causes::of(records, link) {
        return Some(Lead { to, is_copy: false });
    }
    if link.place.kind == Event::INFO {
        return event_field(records, link);
    }
    let seen = link.place.path.is_status();
    let warning_event = if seen { warning_event(records, link) } else { None };
    let warning_event = warning_event.or_else(|| status_message(records, link));
    // Check Warning events even if a command made the write: creating an object doesn't choose its
    // status.
    if warning_event.is_some() || link.end.is_some() {
        return warning_event;
    }
    copy(records, link)
        .or_else(|| intervening_action(records, link))
        .or_else(|| triggering_change(records, link))
        .or_else(|| if seen { last_spec_change(records, link) } else { previous_value(link) })
}

/// Finds the most specific Warning event about the object or its dependents since the value was
/// written.
fn warning_event(records: &mut Records<'_>, link: &Link) -> Option<Lead> {
    let server = records.then().server();
    let interest =
        WatchSpec { namespace: link.place.key.namespace.clone(), ..WatchSpec::all(Event::INFO) };
    let events = server.list(&interest).ok()?.items;
    // Event timestamps have a resolution of one second.
    let since = link.at - Duration::secs(1);
    let events = events.iter().filter_map(|object| object.get::<Event>());
    let warnings = events.filter(|event| event.type_ == "Warning" && seen(event) >= since);
    let ours = warnings.filter_map(|event| {
        let subject = subject(records, event)?;
        is_or_depends_on(records, &subject, &link.place).then_some((event, subject))
    });
    let mut ours: Vec<(&Event, Object)> = ours.collect();
    base::sort::by_key(&mut ours, |(event, _)| std::cmp::Reverse(seen(event)));
    let mut best: Option<(f64, Key)> = None;
    for (event, subject) in ours.iter().take(WARNINGS_MAX) {
        let weight =
            message_match::best_match(&event.message, &subject.to_json()).map_or(0.0, |n| n.weight);
        if best.as_ref().is_none_or(|(most, _)| weight > *most) {
            best = Some((weight, Key::of(&event.metadata)));
        }
    }
    let (_, key) = best?;
    let place = FieldRef { kind: Event::INFO, key, path: Path::default().field("message") };
    to(place, records.then().server().revision())
}

/// Finds the field that the `message` next to a status value mentions.
fn status_message(records: &mut Records<'_>, link: &Link) -> Option<Lead> {
    let place = &link.place;
    let beside = place.path.parent().filter(|_| place.path.is_status())?.field("message");
    let document = records.object(place.kind, &place.key, link.revision)?.to_json();
    let found = message_match::best_match(beside.of(&document)?.as_str()?, &document)?;
    to(place.at(found.path), link.revision).filter(|_| found.weight >= MESSAGE_SCORE_MIN)
}

/// Returns when an Event last occurred.
pub(super) fn seen(event: &Event) -> Instant {
    let series = event.series.as_ref().and_then(|series| series.last_observed_time);
    let micro = series.or(event.event_time).map(|time| time.instant());
    let whole = event.last_timestamp.map(|time| time.instant());
    micro.max(whole).unwrap_or(Instant::START)
}

/// Returns the current state of an Event's involved object.
fn subject(records: &Records<'_>, event: &Event) -> Option<Object> {
    let event_field = &event.involved_object;
    let kind = KindInfo::find(&event_field.api_version, &event_field.kind)?;
    records.then().server().get(kind, &event_field.namespace, &event_field.name)
}

/// Returns whether `object` is the referenced object or one of its dependents.
pub(super) fn is_or_depends_on(records: &Records<'_>, object: &Object, place: &FieldRef) -> bool {
    let mut object = object.clone();
    for _ in 0..OWNERS_MAX {
        if place.is_of(object.info(), &Key::of(object.meta())) {
            return true;
        }
        let Some((kind, key)) = owner(&object) else { return false };
        let Some(above) = records.then().server().get(kind, &key.namespace, &key.name) else {
            return false;
        };
        object = above;
    }
    false
}

/// Returns the object's controller, from its owner references.
fn owner(object: &Object) -> Option<(&'static KindInfo, Key)> {
    let meta = object.meta();
    let owner = meta.owner_references.iter().find(|owner| owner.controller == Some(true))?;
    let kind = KindInfo::find(&owner.api_version, &owner.kind)?;
    let namespace = if kind.namespaced { meta.namespace.clone() } else { Str::new() };
    Some((kind, Key::new(namespace, owner.name.clone())))
}

/// Finds the field that an Event's message refers to, in the involved object or else in an object
/// that it names.
fn event_field(records: &mut Records<'_>, link: &Link) -> Option<Lead> {
    let key = &link.place.key;
    let event = records.then().server().get(Event::INFO, &key.namespace, &key.name)?;
    let event = event.get::<Event>()?;
    let subject = subject(records, event)?;
    let newest = records.then().server().revision();
    let found = message_match::best_match(&event.message, &subject.to_json());
    let place = |object: &Object, FieldMatch { path, .. }| FieldRef {
        kind: object.info(),
        key: Key::of(object.meta()),
        path,
    };
    if let Some(found) = found {
        return to(place(&subject, found), newest);
    }
    let others = mentioned(records, &event.message, &subject);
    let found = others.iter().find_map(|other| {
        message_match::best_match(&event.message, &other.to_json()).map(|found| place(other, found))
    });
    to(
        found.unwrap_or_else(|| place(&subject, FieldMatch { path: Path::default(), weight: 0.0 })),
        newest,
    )
}

/// Returns the objects that `text` names, other than `subject`. Namespaced ones must be in its
/// namespace.
fn mentioned(records: &Records<'_>, text: &str, subject: &Object) -> Vec<Object> {
    let server = records.then().server();
    let is_part = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '.');
    let words = text.split(|c| !is_part(c)).map(|word| word.trim_matches('.'));
    let mut found = Vec::new();
    for word in words.filter(|word| word.len() > 1) {
        for kind in api::KINDS.iter().filter(|kind| kind.kind != "Event") {
            let namespace = if kind.namespaced { subject.namespace().as_str() } else { "" };
            let object = server.get(kind, namespace, word);
            found.extend(object.filter(|object| !object.same_as(subject)));
        }
    }
    found
}

/// Finds the source of a copied value, in the object's controller or in the object that triggered
/// the write.
fn copy(records: &mut Records<'_>, link: &Link) -> Option<Lead> {
    let value = link.after.as_ref()?;
    let place = &link.place;
    let made_from = records
        .object(place.kind, &place.key, link.revision)
        .filter(|_| !place.path.is_status())
        .and_then(|object| owner(&object))
        .map(|(kind, key)| (kind, key, link.revision));
    let reacted_to = trigger(records, link).map(|write| (write.kind, write.key, write.revision));
    for (kind, key, revision) in made_from.into_iter().chain(reacted_to) {
        let Some(object) = records.object(kind, &key, revision) else { continue };
        let (document, mut best) = (object.to_json(), (0, Path::default()));
        // A container counts as a copy of the template's even if admission added fields.
        if let ("Pod", [_, list, _]) = (place.kind.kind, place.path.steps())
            && matches!(list.name().as_str(), "containers" | "initContainers")
            && let Ok(path) = format!("spec.template.{}", place.path).parse::<Path>()
            && path.of(&document).is_some()
        {
            best = (1, path);
        }
        find_copy_source(&document, Path::default(), value, &place.path, &mut best);
        let (shared, path) = best;
        if shared > 0 && !place.is_of(kind, &key) {
            let place = FieldRef { kind, key, path };
            return Some(Lead { to: Next::FieldRef(place, revision), is_copy: true });
        }
    }
    None
}

/// Searches `document` for `value`, keeping in `best` the path that shares the longest suffix with
/// `like`.
fn find_copy_source(
    document: &Json,
    path: Path,
    value: &Json,
    like: &Path,
    best: &mut (usize, Path),
) {
    let alike = path.steps().iter().rev().zip(like.steps().iter().rev());
    let shared = alike.take_while(|(a, b)| a.name() == b.name()).count();
    if shared > best.0 && document == value {
        *best = (shared, path.clone());
    }
    for (path, part) in path.parts(document) {
        find_copy_source(part, path, value, like, best);
    }
}

/// Returns the write that triggered the link's write.
///
/// If a controller was triggered by its own previous write, returns the latest write to a dependent
/// in between instead.
fn trigger(records: &mut Records<'_>, link: &Link) -> Option<WriteRecord> {
    let write = records.write(link.revision)?;
    let Trigger::Revision(revision) = write.cause.trigger else { return None };
    let write = records.write(revision).filter(|_| revision < link.revision)?;
    if !link.place.is_of(write.kind, &write.key) || write.cause.actor != link.who {
        return Some(write);
    }
    let then = records.then();
    let between = then.server().writes().skip_while(|write| write.revision >= link.revision);
    let mut between = between.take(RECONCILE_GAP_MAX).take_while(|write| write.revision > revision);
    let ours = between.find(|write| {
        let object = then.server().get(write.kind, &write.key.namespace, &write.key.name);
        object.is_some_and(|object| {
            !link.place.is_of(write.kind, &write.key)
                && is_or_depends_on(records, &object, &link.place)
        })
    });
    ours.cloned()
}

/// Finds the field that changed in the triggering write.
fn triggering_change(records: &mut Records<'_>, link: &Link) -> Option<Lead> {
    let write = trigger(records, link)?;
    if matches!(write.kind.kind, "Event" | "Lease") {
        return None;
    }
    let path = most_relevant_change(records, &write, Some(&link.place.path));
    to(FieldRef { kind: write.kind, key: write.key.clone(), path }, write.revision)
}

/// Returns a write's most relevant changed field: one with the same name as `like`, or else one
/// outside `status`.
fn most_relevant_change(
    records: &mut Records<'_>,
    write: &WriteRecord,
    like: Option<&Path>,
) -> Path {
    let mut state = |revision| {
        let object = records.object(write.kind, &write.key, revision);
        object.map(|object| object.to_json())
    };
    let (Some(before), Some(after)) = (state(write.revision - 1), state(write.revision)) else {
        return Path::default();
    };
    let mut all = changes(&before, &after, CHANGES_MAX);
    all.retain(|change| !is_noise(&change.path));
    let weight = |change: &Change| {
        let last = |path: &Path| path.steps().last().map(|step| step.name().clone());
        let alike = like.is_some_and(|like| last(like) == last(&change.path));
        (alike, !change.path.is_status())
    };
    let best = all.iter().rev().max_by_key(|change| weight(change));
    best.map(|change| change.path.clone()).unwrap_or_default()
}

/// Finds the latest user action or fault since the previous value that affected the object or
/// something that it names.
fn intervening_action(records: &mut Records<'_>, link: &Link) -> Option<Lead> {
    if trigger(records, link).is_some() {
        return None;
    }
    let place = &link.place;
    let object = records.object(place.kind, &place.key, link.revision)?;
    let before = super::link(records, place, link.revision - 1);
    let since = before.map_or(Instant::START, |before| before.at);
    let document = object.to_json();
    let names = |name: &str| *object.name() == *name || mentions(&document, name);
    let then = records.then();
    let recency_bonus = then.server().writes().skip_while(|write| write.revision >= link.revision);
    let mut acts =
        recency_bonus.take(LOOK_BACK).take_while(|write| write.time > since).filter(|write| {
            matches!(write.cause.trigger, Trigger::Command(_)) && names(&write.key.name)
        });
    let act = acts.next().cloned();
    let broken = then.commands().filter(|(_, at, _)| *at > since && *at <= link.at);
    let broken = broken.filter_map(|(number, at, command)| match command {
        Command::Fault(fault) if of_fault(fault).is_some_and(&names) => {
            Some(RootCause { act: CauseKind::Fault(number), at, said: fault.to_string() })
        }
        _ => None,
    });
    let broken = broken.max_by_key(|end| end.at);
    match (act, broken) {
        (Some(act), Some(broken)) if act.time > broken.at => changed_field(records, &act),
        (_, Some(broken)) => Some(Lead { to: Next::RootCause(broken), is_copy: false }),
        (Some(act), None) => changed_field(records, &act),
        (None, None) => None,
    }
}

fn changed_field(records: &mut Records<'_>, act: &WriteRecord) -> Option<Lead> {
    let path = most_relevant_change(records, act, None);
    to(FieldRef { kind: act.kind, key: act.key.clone(), path }, act.revision)
}

/// Returns whether any string in `document` equals `text`.
fn mentions(document: &Json, text: &str) -> bool {
    match document {
        Json::Str(value) => value == text,
        Json::Array(items) => items.iter().any(|item| mentions(item, text)),
        Json::Object(fields) => fields.iter().any(|(_, value)| mentions(value, text)),
        _ => false,
    }
}

/// Returns the name of the node or Pod that a fault targets.
fn of_fault(fault: &Fault) -> Option<&str> {
    match fault {
        Fault::NodeOff(name)
        | Fault::CutLink(name)
        | Fault::StopMachine(name)
        | Fault::TerminateMachine(name)
        | Fault::Unplug(_, name)
        | Fault::ShutDown(_, name)
        | Fault::Crash { pod: name, .. } => Some(name),
        _ => None,
    }
}

/// Falls back to the field's previous value, since a component only modified what another writer
/// set.
fn previous_value(link: &Link) -> Option<Lead> {
    link.before.as_ref()?;
    to(link.place.clone(), link.revision - 1)
}

/// Falls back to the last change to the object's own spec.
fn last_spec_change(records: &mut Records<'_>, link: &Link) -> Option<Lead> {
    let place = &link.place;
    let object = records.object(place.kind, &place.key, link.revision)?;
    let path = Path::default().field("spec");
    let path = if path.of(&object.to_json()).is_some() { path } else { Path::default() };
    let spec = super::link(records, &place.at(path), link.revision)?;
    let write = records.write(spec.revision)?;
    let path = most_relevant_change(records, &write, None);
    to(place.at(path), spec.revision)
}
