//! Traces a value that no evidence explains through the write ledger: a copy leads to its source,
//! and anything else to the write that triggered it.

use api::Json;
use api::wire::Trigger;
use apiserver::ledger::WriteRecord;
use base::Instant;
use cluster::Command;

use super::writes::link;
use super::{CauseKind, Link, RootCause};
use crate::change::{Change, changes, is_noise};
use crate::records::Records;
use diagnosis::FieldRef;
use diagnosis::Path;
use diagnosis::lookup::{controller, fault_target, is_or_depends_on};

/// The next link to follow, or the root cause.
struct Lead {
    to: Next,
    /// Whether the target is the source that the value was copied from.
    is_copy: bool,
}

enum Next {
    /// A field at a revision.
    FieldRef(FieldRef, i64),
    RootCause(RootCause),
}

/// Maximum number of links followed.
const STEPS_MAX: usize = 16;
/// Maximum number of changed fields to consider per write.
const CHANGES_MAX: usize = 64;
/// Maximum number of writes to search between two reconciles of an object.
const RECONCILE_GAP_MAX: usize = 1_000;
/// Maximum number of writes to search for an intervening user action.
const LOOK_BACK: usize = 50_000;

fn to(place: FieldRef, until: i64) -> Option<Lead> {
    Some(Lead { to: Next::FieldRef(place, until), is_copy: false })
}

/// Returns the chain of writes from `first` to its root cause, without intermediate copies.
pub(super) fn chain(records: &mut Records<'_>, first: Link) -> Vec<Link> {
    let (mut links, mut is_copy) = (vec![first], false);
    for _ in 0..STEPS_MAX {
        let last = links.last().expect("the list is never empty");
        let Some(lead) = next(records, last) else { break };
        let next = match lead.to {
            Next::FieldRef(place, until) => link(records, &place, until),
            Next::RootCause(end) => {
                links.last_mut().expect("the list is never empty").end = Some(end);
                break;
            }
        };
        let known = |next: &Link| {
            links.iter().any(|link| link.place == next.place && link.revision <= next.revision)
        };
        let Some(next) = next.filter(|next| !known(next)) else { break };
        if is_copy && lead.is_copy {
            links.pop();
        }
        is_copy = lead.is_copy;
        links.push(next);
    }
    let last = links.last_mut().expect("the list is never empty");
    let is_timer =
        records.write(last.revision).is_some_and(|write| write.cause.trigger == Trigger::Timer);
    last.end.get_or_insert(RootCause::new(
        if is_timer { CauseKind::Timer } else { CauseKind::Unknown },
        last.at,
    ));
    links
}

/// Returns the next step from `link` toward the root cause, or `None` if no rule applies.
fn next(records: &mut Records<'_>, link: &Link) -> Option<Lead> {
    if link.end.is_some() {
        return None;
    }
    let is_observed = link.place.path.is_status();
    copy(records, link)
        .or_else(|| intervening_action(records, link))
        .or_else(|| triggering_change(records, link))
        .or_else(
            || if is_observed { last_spec_change(records, link) } else { previous_value(link) },
        )
}

/// Finds the source of a copied value, in the object's controller or in the object that triggered
/// the write.
fn copy(records: &mut Records<'_>, link: &Link) -> Option<Lead> {
    let value = link.after.as_ref()?;
    let place = &link.place;
    let made_from = records
        .object(place.kind, &place.key, link.revision)
        .filter(|_| !place.path.is_status())
        .and_then(|object| controller(object.meta()))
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
                && is_or_depends_on(then, &object, &link.place)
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
pub(super) fn most_relevant_change(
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
    let before = super::writes::link(records, place, link.revision - 1);
    let since = before.map_or(Instant::START, |before| before.at);
    let document = object.to_json();
    let names = |name: &str| *object.name() == *name || mentions(&document, name);
    let then = records.then();
    let earlier = then.server().writes().skip_while(|write| write.revision >= link.revision);
    let mut acts = earlier.take(LOOK_BACK).take_while(|write| write.time > since).filter(|write| {
        matches!(write.cause.trigger, Trigger::Command(_)) && names(&write.key.name)
    });
    let act = acts.next().cloned();
    let broken = then.commands().filter(|(_, at, _)| *at > since && *at <= link.at);
    let broken = broken.filter_map(|(number, at, command)| match command {
        Command::Fault(fault) if fault_target(fault).is_some_and(&names) => {
            RootCause::of_command(then, number, at)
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
    let spec = super::writes::link(records, &place.at(path), link.revision)?;
    let write = records.write(spec.revision)?;
    let path = most_relevant_change(records, &write, None);
    to(place.at(path), spec.revision)
}
