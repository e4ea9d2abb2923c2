//! Who wrote a value, and why: from what one sees back to the act that caused it.
//!
//! Each link is a field and the write that gave it its value. The next one is found by what the API and the ledger say,
//! whatever the kinds involved: a copy leads to its original, an observation to the complaint about it and that to the
//! field whose value it names, everything else to what its writer reacted to. See [`leads`], and [`grounds`] for what
//! no write tells.

mod grounds;
mod leads;
mod shut;
mod words;

use api::Json;
use api::time::MicroTime;
use api::wire::Trigger;
use apiserver::ledger::WriteRecord;
use base::{Instant, Str};
use cluster::{Cluster, Command};

use crate::place::Place;
use crate::records::Records;

/// So many links are told.
const LINKS_MAX: usize = 5;
/// So many are followed.
const STEPS_MAX: usize = 16;
/// So many writes to one object are looked through for the one that changed a field.
const WRITES_MAX: usize = 4_096;

/// One value, and the write that made it so.
#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    /// The field.
    pub place: Place,
    /// When it was written.
    pub at: Instant,
    /// The revision that this made.
    pub revision: i64,
    /// The value before; none if there was none.
    pub before: Option<Json>,
    /// The value since; none if it is gone, or was never there.
    pub after: Option<Json>,
    /// Who wrote it.
    pub who: Str,
    /// `create`, `update`, `status`, `patch`, `delete` …
    pub verb: &'static str,
    /// What it goes back to, where the chain ends.
    pub end: Option<End>,
}

/// Where a chain of causes ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct End {
    /// What it was.
    pub act: Act,
    /// When.
    pub at: Instant,
    /// The command's words, or what broke.
    pub said: String,
}

/// What causes go back to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act {
    /// A command, by its number; see [`cluster::Cluster::command_of`].
    Command(u32),
    /// A fault, by the number of its command.
    Fault(u32),
    /// A part of the cluster acted by itself, when its time had come.
    Timer,
    /// The cluster started so.
    Start,
}

impl Link {
    /// As `GET /orrery/why` answers with it. Times are those of the cluster's clock.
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
                Act::Command(_) => "command",
                Act::Fault(_) => "fault",
                Act::Timer => "timer",
                Act::Start => "start",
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

/// From what is seen back to its cause, at most five links. None where nothing is known of the object.
pub(crate) fn why(records: &mut Records<'_>, place: &Place) -> Vec<Link> {
    let newest = records.then().server().revision();
    let Some(first) = link(records, place, newest) else { return Vec::new() };
    let mut links = vec![first];
    let mut copies = Vec::new();
    while links.len() < STEPS_MAX {
        let last = links.last().expect("there is one");
        let Some(lead) = leads::next(records, last) else { break };
        let next = match lead.to {
            leads::To::Place(place, until) => link(records, &place, until),
            leads::To::End(end) => {
                links.last_mut().expect("there is one").end = Some(end);
                break;
            }
        };
        let known = |next: &Link| {
            links.iter().any(|link| link.place == next.place && link.revision <= next.revision)
        };
        let Some(next) = next.filter(|next| !known(next)) else { break };
        links.last_mut().expect("there is one").end = None;
        copies.push(lead.is_copy);
        links.push(next);
    }
    let last = links.last_mut().expect("there is one");
    last.end.get_or_insert_with(|| by_itself(last.at));
    fold(links, &copies)
}

fn by_itself(at: Instant) -> End {
    End { act: Act::Timer, at, said: String::new() }
}

/// Leaves out what is on the way from a copy to its original, and of what is still too much the middle.
fn fold(links: Vec<Link>, copies: &[bool]) -> Vec<Link> {
    let last = links.len() - 1;
    let on_the_way = |at: usize| at > 0 && at < last && copies[at] && copies[at - 1];
    let mut told: Vec<Link> =
        links.into_iter().enumerate().filter(|(at, _)| !on_the_way(*at)).map(|(_, l)| l).collect();
    while told.len() > LINKS_MAX {
        told.remove(LINKS_MAX / 2);
    }
    told
}

/// The write that gave a field the value that it has at a revision.
///
/// Of a value that parts of the cluster would write and have not, it is the last write to what would hold it.
fn link(records: &mut Records<'_>, place: &Place, revision: i64) -> Option<Link> {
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

/// The end of a chain at a write by a person or from the start.
fn end_of(then: &Cluster, write: &WriteRecord) -> Option<End> {
    let at = write.time;
    match write.cause.trigger {
        Trigger::Command(0) | Trigger::Start => {
            Some(End { act: Act::Start, at, said: String::new() })
        }
        Trigger::Command(number) => {
            let said = then.command_of(number).map(Command::words).unwrap_or_default();
            Some(End { act: Act::Command(number), at, said })
        }
        Trigger::Revision(_) | Trigger::Timer => None,
    }
}
