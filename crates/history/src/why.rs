//! Traces a field's value back through the writes that caused it.
//!
//! Each link in the chain is a field and the write that set it. General rules find the next link: a
//! copied value leads to its source, a status to a Warning event about it, an event to the field
//! that its message mentions, and anything else to the write that triggered it. See [`heuristics`], and
//! [`implicit_causes`] for causes that no write records.

mod heuristics;
mod implicit_causes;
mod message_match;
mod policy_probe;

use api::Json;
use api::time::MicroTime;
use api::wire::Trigger;
use apiserver::ledger::WriteRecord;
use base::{Instant, Str};
use cluster::{Cluster, Command};

use crate::field_ref::FieldRef;
use crate::records::Records;

/// Maximum number of links returned.
const LINKS_MAX: usize = 5;
/// Maximum number of links followed before the chain is shortened.
const STEPS_MAX: usize = 16;
/// Maximum number of an object's writes to search for the one that changed a field.
const WRITES_MAX: usize = 4_096;

/// A link in a causal chain: a field and the write that set it.
#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    /// The field.
    pub place: FieldRef,
    /// When the write happened.
    pub at: Instant,
    /// The etcd revision of the write.
    pub revision: i64,
    /// The previous value, or `None` if the field was unset.
    pub before: Option<Json>,
    /// The new value, or `None` if the field is unset.
    pub after: Option<Json>,
    /// The component or client that made the write.
    pub who: Str,
    /// The kind of write, such as `create`, `update`, `status`, `patch` or `delete`.
    pub verb: &'static str,
    /// The root cause. Set on the last link of a chain.
    pub end: Option<RootCause>,
}

/// The root cause of a chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RootCause {
    /// The kind of cause.
    pub act: CauseKind,
    /// When it happened.
    pub at: Instant,
    /// A description of the command or fault, in English. Empty for other causes.
    pub said: String,
}

/// The kinds of root cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CauseKind {
    /// A command, by its log position. See [`cluster::Cluster::command_of`].
    Command(u32),
    /// A fault, by the log position of the command that injected it.
    Fault(u32),
    /// A component's own timer.
    Timer,
    /// The cluster's initial setup.
    Start,
}

impl Link {
    /// Serializes the link as `GET /orrery/why` returns it. Timestamps are in simulated time.
    pub fn to_json(&self) -> Json {
        let time = |at: Instant| Json::str(MicroTime::from(at).to_string());
        let mut json = Json::object();
        json.set("object", self.place.object());
        json.set("field", self.place.path.to_string());
        json.set("at", time(self.at));
        json.set("revision", self.revision);
        for (name, value) in [("before", &self.before), ("after", &self.after)] {
            if let Some(value) = value {
                json.set(name, value.clone());
            }
        }
        json.set("who", self.who.clone());
        json.set("verb", self.verb);
        if let Some(end) = &self.end {
            let act = match end.act {
                CauseKind::Command(_) => "command",
                CauseKind::Fault(_) => "fault",
                CauseKind::Timer => "timer",
                CauseKind::Start => "start",
            };
            let end =
                [("act", act.into()), ("at", time(end.at)), ("said", end.said.as_str().into())];
            json.set(
                "end",
                end.into_iter().map(|(name, value)| (name.into(), value)).collect::<Json>(),
            );
        }
        json
    }
}

/// Returns the chain from a field to its root cause, in at most five links. Empty if the object has
/// no recorded writes.
pub(crate) fn why(records: &mut Records<'_>, place: &FieldRef) -> Vec<Link> {
    let newest = records.then().server().revision();
    let Some(first) = link(records, place, newest) else { return Vec::new() };
    let mut links = vec![first];
    let mut copies = Vec::new();
    while links.len() < STEPS_MAX {
        let last = links.last().expect("the list is never empty");
        let Some(lead) = heuristics::next(records, last) else { break };
        let next = match lead.to {
            heuristics::Next::FieldRef(place, until) => link(records, &place, until),
            heuristics::Next::RootCause(end) => {
                links.last_mut().expect("the list is never empty").end = Some(end);
                break;
            }
        };
        let known = |next: &Link| {
            links.iter().any(|link| link.place == next.place && link.revision <= next.revision)
        };
        let Some(next) = next.filter(|next| !known(next)) else { break };
        links.last_mut().expect("the list is never empty").end = None;
        copies.push(lead.is_copy);
        links.push(next);
    }
    let last = links.last_mut().expect("the list is never empty");
    last.end.get_or_insert_with(|| timer_cause(last.at));
    fold(links, &copies)
}

fn timer_cause(at: Instant) -> RootCause {
    RootCause { act: CauseKind::Timer, at, said: String::new() }
}

/// Shortens a chain: drops intermediate copies of a value, then links from the middle until it
/// fits.
fn fold(links: Vec<Link>, copies: &[bool]) -> Vec<Link> {
    let last = links.len() - 1;
    let is_intermediate_copy = |at: usize| at > 0 && at < last && copies[at] && copies[at - 1];
    let mut chain: Vec<Link> = links
        .into_iter()
        .enumerate()
        .filter(|(at, _)| !is_intermediate_copy(*at))
        .map(|(_, l)| l)
        .collect();
    while chain.len() > LINKS_MAX {
        chain.remove(LINKS_MAX / 2);
    }
    chain
}

/// Finds the write that set the value that a field has at `revision`.
///
/// For an unset status field, uses the last write to its nearest existing parent.
fn link(records: &mut Records<'_>, place: &FieldRef, revision: i64) -> Option<Link> {
    let (kind, key) = (place.kind, &place.key);
    let mut write = records.last_write(place, revision)?;
    let document = records.object(kind, key, write.revision).map(|object| object.to_json());
    let mut path = place.path.clone();
    while path.is_status() && document.as_ref().is_some_and(|document| path.of(document).is_none())
    {
        path = path.parent()?;
    }
    let after = document.as_ref().and_then(|document| path.of(document)).cloned();
    let mut before = None;
    for _ in 0..WRITES_MAX {
        let Some(object) = records.object(kind, key, write.revision - 1) else { break };
        before = path.of(&object.to_json()).cloned();
        let earlier = object.meta().resource_version.parse().ok();
        match earlier.filter(|_| before == after).and_then(|earlier| records.write(earlier)) {
            Some(earlier) => (write, before) = (earlier, None),
            None => break,
        }
    }
    let is_whole = path == place.path;
    Some(Link {
        place: place.clone(),
        at: write.time,
        revision: write.revision,
        before: before.filter(|_| is_whole),
        after: after.filter(|_| is_whole),
        end: end_of(records.then(), &write),
        who: write.cause.actor,
        verb: write.verb,
    })
}

/// Returns the root cause if a command or the initial setup triggered `write`.
fn end_of(then: &Cluster, write: &WriteRecord) -> Option<RootCause> {
    let at = write.time;
    match write.cause.trigger {
        Trigger::Command(0) | Trigger::Start => {
            Some(RootCause { act: CauseKind::Start, at, said: String::new() })
        }
        Trigger::Command(number) => {
            let said = then.command_of(number).map(Command::words).unwrap_or_default();
            Some(RootCause { act: CauseKind::Command(number), at, said })
        }
        Trigger::Revision(_) | Trigger::Timer => None,
    }
}
