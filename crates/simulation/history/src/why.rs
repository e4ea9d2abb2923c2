//! Explains a field's value with a chain of causes.
//!
//! [`diagnosis::findings`] says which inputs decided an outcome, [`sources`] finds the
//! writes that set them, [`replay`] runs without a command or fault, and [`proof`] decides whether
//! that confirms it. A value that no evidence explains is traced through the write ledger by [`provenance`].

mod proof;
mod provenance;
mod replay;
mod sources;
mod writes;

use api::time::MicroTime;
use api::{Json, Key};
use base::{Instant, Str};
use cluster::{Cluster, Command};

use crate::records::Records;
use diagnosis::FieldRef;
use diagnosis::lookup::controller;
use diagnosis::{Cause, Finding, Observation};
use replay::Replayer;

/// Maximum number of links returned.
const LINKS_MAX: usize = 5;

/// The verb of a link that stands for a decision alone.
const DECIDE: &str = "decide";

/// A link in a causal chain: a field, and the write or decision behind it.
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
    /// The kind of write, such as `create`, `update`, `status`, `patch` or `delete`. A link that
    /// stands for a decision alone has `decide`.
    pub verb: &'static str,
    /// The decision that explains the field.
    pub evidence: Option<Observation>,
    /// What that decision means. Set only for the deepest decision of a chain, and may be empty.
    /// For an object without findings, it says what couldn't be checked.
    pub explanation: String,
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
    /// The result of replaying the run without the command or fault.
    pub replay: Replay,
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
    /// A restore of etcd's data.
    Restore,
    /// The cluster's initial setup.
    Start,
    /// A component that was never installed.
    Absent,
    /// Nothing is wrong with the object.
    Healthy,
    /// No fault shows, but the simulator didn't act on all of the object's configuration.
    Inconclusive,
    /// The records lead no further.
    Unknown,
}

/// The result of a replay without a command or fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replay {
    /// The outcome didn't occur, although only one value differed and the same programs ran.
    Confirmed,
    /// The outcome occurred anyway.
    Refuted,
    /// There was no replay, because it would prove nothing or take too long.
    Skipped,
}

impl CauseKind {
    /// Returns whether a chain that ends like this has found no cause.
    pub fn is_causeless(self) -> bool {
        matches!(self, CauseKind::Healthy | CauseKind::Inconclusive | CauseKind::Unknown)
    }
}

impl RootCause {
    fn new(act: CauseKind, at: Instant) -> RootCause {
        RootCause { act, at, said: String::new(), replay: Replay::Skipped }
    }

    fn of_command(then: &Cluster, number: u32, at: Instant) -> Option<RootCause> {
        let command = then.command_of(number)?;
        let act = match command {
            Command::Fault(_) => CauseKind::Fault(number),
            _ => CauseKind::Command(number),
        };
        Some(RootCause { said: command.words(), ..RootCause::new(act, at) })
    }
}

impl Link {
    /// Returns whether the link stands for a decision alone, without a write.
    pub fn is_decision(&self) -> bool {
        self.verb == DECIDE
    }

    /// Returns whether the write created the object.
    pub fn is_creation(&self) -> bool {
        self.verb == "create"
    }

    /// Returns whether the write deleted the object.
    pub fn is_deletion(&self) -> bool {
        self.verb == "delete"
    }

    /// Returns the number of the command or fault that ends the chain here.
    pub fn command(&self) -> Option<u32> {
        match self.end.as_ref()?.act {
            CauseKind::Command(number) | CauseKind::Fault(number) => Some(number),
            _ => None,
        }
    }

    /// Hides a Secret's fields, and the values of Secrets in what the link quotes. `pod` is the Pod
    /// that the chain passes through, which may still have older values.
    fn hide_secrets(&mut self, cluster: &Cluster, pod: &Key) {
        let FieldRef { kind, key, path } = &self.place;
        let key = if kind.kind == "Pod" { key } else { pod };

        for value in [&mut self.before, &mut self.after].into_iter().flatten() {
            if kind.kind == "Secret" && !path.is_empty() {
                *value = Json::str("<redacted>");
            } else if let Some(text) = value.as_str().filter(|_| path.is_status()) {
                *value = Json::str(diagnosis::hide_secrets(cluster, text, key));
            }
        }

        if let Some(evidence) = &mut self.evidence {
            evidence.message = diagnosis::hide_secrets(cluster, &evidence.message, key).into();
        }
        if let Some(end) = &mut self.end {
            end.said = diagnosis::hide_secrets(cluster, &end.said, key);
        }
    }

    fn with_replay(mut self, replay: Replay) -> Link {
        self.end.iter_mut().for_each(|end| end.replay = replay);
        self
    }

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
        if let Some(Observation { by, reason, message, .. }) = &self.evidence {
            let mut evidence = Json::object();
            for (name, value) in [("by", by), ("reason", reason), ("message", message)] {
                evidence.set(name, value.clone());
            }
            if !self.explanation.is_empty() {
                evidence.set("explanation", self.explanation.as_str());
            }
            json.set("evidence", evidence);
        }
        if let Some(end) = &self.end {
            let act = match end.act {
                CauseKind::Command(_) => "command",
                CauseKind::Fault(_) => "fault",
                CauseKind::Timer => "timer",
                CauseKind::Restore => "restore",
                CauseKind::Start => "start",
                CauseKind::Absent => "absent",
                CauseKind::Healthy => "none",
                CauseKind::Inconclusive | CauseKind::Unknown => "unknown",
            };
            let mut root = Json::object();
            root.set("act", act);
            root.set("at", time(end.at));
            root.set("said", end.said.as_str());
            if self.evidence.is_none() && !self.explanation.is_empty() {
                root.set("unchecked", self.explanation.as_str());
            }
            if end.replay != Replay::Skipped {
                root.set("confirmed", end.replay == Replay::Confirmed);
            }
            json.set("end", root);
        }
        json
    }
}

/// Returns the chain from a field to its root cause, in at most five links. Empty if nothing is
/// recorded about the object.
pub(crate) fn why(records: &mut Records<'_>, place: &FieldRef) -> Vec<Link> {
    let then = records.then();
    let first = writes::link(records, place, then.server().revision());
    let found = diagnosis::diagnose(then, place);
    let mut replayer = Replayer::new(records, place, &found);
    let mut links = match first {
        _ if !found.is_empty() => from_evidence(records, &mut replayer, first, &found),
        Some(first) if place.path.is_empty() && place.get(then).is_some() => {
            vec![without_finding(records, first)]
        }
        Some(first) => from_ledger(records, &mut replayer, first),
        None => return Vec::new(),
    };

    if let Some(last) = links.pop() {
        let is_confirmed = last.end.as_ref().is_some_and(|end| end.replay == Replay::Confirmed);
        let is_void = is_confirmed
            && !(replayer.kept_running(&last) && proof::holds(records, place, &found, &last));
        links.push(if is_void { last.with_replay(Replay::Skipped) } else { last });
    }

    // Only a question about a Secret itself shows what it holds.
    let is_asked_secret =
        |it: &FieldRef| it.kind.kind == "Secret" && it.is_of(place.kind, &place.key);
    let pod = found.iter().map(|it| &it.place).rfind(|it| it.kind.kind == "Pod").unwrap_or(place);
    for link in links.iter_mut().filter(|link| !is_asked_secret(&link.place)) {
        link.hide_secrets(then, &pod.key);
    }

    note_leftover(records, &found, &mut links);

    // Shorten the chain from the middle, dropping decisions before the fields that they read.
    while links.len() > LINKS_MAX {
        let mut middle = links[..links.len() - 1].iter().skip(2);
        let decision = middle.position(|it| it.evidence.is_some() && it.explanation.is_empty());
        let field = (LINKS_MAX / 2..).find(|at| links[*at].explanation.is_empty());
        links.remove(decision.map(|at| at + 2).or(field).expect("only one link is explained"));
    }
    links.iter_mut().rev().skip(1).for_each(|link| link.end = None);
    links
}

/// Returns the links to show. The last write to an object as a whole says nothing about a decision
/// further on, and its time would be out of order.
pub fn shown_links(links: &[Link]) -> &[Link] {
    match links {
        [first, rest @ ..]
            if first.place.path.is_empty()
                && first.evidence.is_none()
                && rest.iter().any(|link| link.evidence.is_some()) =>
        {
            rest
        }
        _ => links,
    }
}

/// Names what still depends on something that a command has removed, which may have been deliberate.
fn note_leftover(records: &Records<'_>, found: &[Finding], links: &mut [Link]) {
    let is_removal = |link: &Link| {
        link.verb == "delete" || link.after.as_ref().and_then(Json::as_i64) == Some(0)
    };
    if !links.last().is_some_and(|last| last.command().is_some() && is_removal(last)) {
        return;
    }

    // The last finding's inputs are shown anyway. An earlier one's lead to what was removed.
    let earlier = &found[..found.len().saturating_sub(1)];
    let dependents = earlier.iter().filter(|it| it.is_failure() && it.follows.is_some());
    let mut inputs = dependents.filter_map(|finding| finding.inputs.first());
    let Some(input) = inputs.next() else { return };
    let explained = links.iter_mut().find(|link| !link.explanation.is_empty());
    if let Some(link) = explained.filter(|_| input.get(records.then()).is_some()) {
        link.explanation += &format!(
            " If the removal was intended, delete or change what still depends on it: {input}."
        );
    }
}

/// Answers a question about a whole object that diagnosis has found no fault in.
fn without_finding(records: &mut Records<'_>, last_write: Link) -> Link {
    let then = records.then();
    let object = last_write.place.get(then);
    let unsimulated = object.as_ref().and_then(|it| diagnosis::unsimulated(then, it));
    let unchecked = object.as_ref().and_then(|it| diagnosis::unchecked(then, it));

    let act = if unsimulated.is_some() { CauseKind::Inconclusive } else { CauseKind::Healthy };
    let explanation = unsimulated.into_iter().chain(unchecked).collect::<Vec<_>>().join("\n");

    let creation = writes::history(records, &last_write.place).pop().unwrap_or(last_write);
    Link { explanation, end: Some(RootCause::new(act, then.now())), ..creation }
}

fn from_ledger(records: &mut Records<'_>, replayer: &mut Replayer, first: Link) -> Vec<Link> {
    let mut links = provenance::chain(records, first);
    let last = links.pop().expect("a chain is never empty");

    // A command that wrote the field itself needs no confirmation.
    let is_direct = links.is_empty()
        && last.end.as_ref().is_some_and(|end| !matches!(end.act, CauseKind::Fault(_)));
    let replay = if is_direct { Replay::Skipped } else { replayer.test(records, &last) };

    // The value is the same without the command, so the chain ends before it.
    let last = if replay == Replay::Refuted { links.pop().unwrap_or(last) } else { last };
    links.push(match replay {
        Replay::Refuted => Link { end: Some(RootCause::new(CauseKind::Unknown, last.at)), ..last },
        _ => last.with_replay(replay),
    });
    links
}

/// Returns the link that shows a finding. A refused object has no name, so its controller stands in
/// for it.
fn decision_link(cluster: &Cluster, finding: &Finding) -> Link {
    let unnamed = finding.subject.as_ref().filter(|meta| meta.name.is_empty());
    let place = match unnamed.and_then(|meta| controller(meta)) {
        Some((kind, key)) => FieldRef::named(kind, &key.namespace, &key.name, "status"),
        None => finding.place.clone(),
    };
    let value = place.get(cluster).and_then(|object| place.path.of(&object.to_json()).cloned());

    Link {
        after: value.filter(|value| value.as_array().is_none() && !value.is_object()),
        place,
        at: finding.at,
        revision: finding.revision,
        before: None,
        who: finding.observation.by.clone(),
        verb: DECIDE,
        evidence: Some(finding.observation.clone()),
        explanation: String::new(),
        end: None,
    }
}

/// Lists each finding with the writes that set its deciding inputs, and ends with the command or
/// fault that a replay confirms, if there is one.
fn from_evidence(
    records: &mut Records<'_>,
    replayer: &mut Replayer,
    first: Option<Link>,
    found: &[Finding],
) -> Vec<Link> {
    let confirmed = sources::confirmed(records, replayer, found);
    let mut links = Vec::from_iter(first);
    let mut is_explained = false;
    for (index, finding) in found.iter().enumerate() {
        match links.as_mut_slice() {
            [first]
                if first.evidence.is_none()
                    && first.place.is_of(finding.place.kind, &finding.place.key) =>
            {
                first.evidence = Some(finding.observation.clone());

                // The last write to an object as a whole may be much older than the finding.
                if first.place.path.is_empty() && first.verb != "delete" {
                    first.at = finding.at;
                    first.revision = finding.revision;
                    first.who = finding.observation.by.clone();
                    first.verb = DECIDE;
                }
            }
            _ => links.push(decision_link(records.then(), finding)),
        }
        if let Some(link) = links.last_mut().filter(|_| index + 1 == found.len()) {
            link.explanation = diagnosis::elaborate(records.then(), finding);
        }

        links.extend(sources::behind_outdated_pod(records, finding));

        let count = links.len();
        for input in finding.inputs.iter().rev() {
            let deciding = sources::deciding(records, replayer, finding, input);
            links
                .extend(deciding.filter(|link| {
                    !confirmed.as_ref().is_some_and(|cause| is_within(cause, link))
                }));
        }
        is_explained = links.len() > count;
    }
    let last = links.last_mut().expect("there is a finding");
    match confirmed {
        // A fault changes no field, so it ends the chain at the last finding.
        Some(cause) if cause.is_decision() => last.end = cause.end,
        Some(cause) => links.push(cause),
        None if is_explained => {}
        None => {
            let finding = found.last().expect("there is a finding");
            let fault = sources::faults(records.then(), finding)
                .find(|link| replayer.result(link) == Replay::Skipped);
            let is_absent = finding.cause == Cause::NoMetricsApi && finding.follows.is_none()
                || matches!(finding.cause, Cause::Refusal(_));
            let act = if is_absent { CauseKind::Absent } else { CauseKind::Unknown };
            last.end = fault.map_or(Some(RootCause::new(act, last.at)), |link| link.end);
        }
    }
    links
}

/// Returns whether `inner` is about the field of `outer`, or a part of it.
fn is_within(inner: &Link, outer: &Link) -> bool {
    let FieldRef { kind, key, path } = &outer.place;
    inner.place.is_of(kind, key) && inner.place.path.steps().starts_with(path.steps())
}
