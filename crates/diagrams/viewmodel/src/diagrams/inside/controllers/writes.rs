//! Counts and words the writes of a reconcile.

use api::KindInfo;
use api::wire::Subresource;
use base::BTreeSet;
use cluster::Cluster;
use cluster::decisions::{Reconciliation, WriteResult};
use i18n::t;
use protocol::model::inside::controllers::Verb;
use protocol::{Fact, State, StatusIcon};

use super::trigger::Versions;
use crate::item::{fact, state};
use crate::words::replicas;

/// The kinds through which the controllers that report comparisons act on them.
const WORKLOAD_KINDS: [&str; 5] = ["Node", "Pod", "ReplicaSet", "Job", "EndpointSlice"];

/// The writes of a reconcile.
pub struct Writes<'a> {
    /// The writes, the most telling first.
    pub all: Vec<Write<'a>>,
    /// Their counts by verb and kind, in the same order.
    groups: Vec<Group>,
}

/// One write.
pub struct Write<'a> {
    pub report: &'a WriteResult,
    pub verb: Verb,
    /// A ReplicaSet's replicas before and after the write, if that changed them.
    pub scaling: Option<(usize, usize)>,
}

/// The writes with the same verb and kind.
pub struct Group {
    pub verb: Verb,
    pub kind: &'static KindInfo,
    pub succeeded: usize,
    pub failed: usize,
    /// The reason of the first failure, such as `Forbidden`.
    pub error: Option<String>,
    message: String,
}

impl<'a> Writes<'a> {
    pub fn of(cluster: &Cluster, report: &'a Reconciliation) -> Writes<'a> {
        let mut all: Vec<Write<'a>> = report.writes().map(|it| Write::new(cluster, it)).collect();
        base::sort::by_key(&mut all, |write| {
            let kind = WORKLOAD_KINDS.iter().position(|kind| *kind == write.report.kind.kind);
            let is_success = write.report.result.is_ok();
            (write.verb == Verb::Status, kind.is_none(), write.verb, kind, is_success)
        });

        // An object that was written twice, such as a Node's status and then its taints, counts
        // once.
        let mut written = BTreeSet::new();
        all.retain(|Write { report, verb, .. }| {
            report.result.is_err()
                || *verb == Verb::Scale
                || written.insert((*verb, report.kind.kind, report.key.clone()))
        });

        let mut groups: Vec<Group> = Vec::new();
        for write in &all {
            let verb = write.verb;
            let kind = write.report.kind;
            let known = groups.iter().position(|group| group.verb == verb && group.kind == kind);
            let index = known.unwrap_or_else(|| {
                let message = String::new();
                groups.push(Group { verb, kind, succeeded: 0, failed: 0, error: None, message });
                groups.len() - 1
            });
            groups[index].count(write);
        }
        Writes { all, groups }
    }

    /// Returns the writes that say the most about the reconcile.
    pub fn main(&self) -> Option<&Group> {
        self.groups.first()
    }

    /// Returns the number of Pods or replicas that a reconcile added, less those that it removed.
    pub fn net_change(&self) -> i64 {
        let succeeded = self.all.iter().filter(|write| write.report.result.is_ok());
        succeeded.map(Write::change).sum()
    }

    /// Like [`Writes::net_change`], with the writes that failed.
    pub fn attempted_change(&self) -> i64 {
        self.all.iter().map(Write::change).sum()
    }

    /// Returns the status of the Act stage. Its note is a shorter form.
    pub fn state(&self) -> State {
        let Some(main) = self.main() else { return state(StatusIcon::Plain, "") };
        let (mark, word, note) = match &main.error {
            Some(reason) => {
                let word = t!("controllers-act-failed", count = main.failed, reason);
                (StatusIcon::Failed, word, reason.clone())
            }
            None => (StatusIcon::Plain, main.done(), participle(main.verb).into()),
        };
        State { mark, word, note }
    }

    /// Returns all writes, counted, with the API server's messages.
    pub fn facts(&self) -> Vec<Fact> {
        let mut facts = Vec::new();
        for group in &self.groups {
            if group.succeeded > 0 {
                facts.push(fact(group.kind.kind, group.done()));
            }
            if group.failed > 0 {
                let text =
                    t!("controllers-act-failed", count = group.failed, reason = group.message);
                facts.push(fact(group.kind.kind, text));
            }
        }
        facts
    }
}

impl<'a> Write<'a> {
    fn new(cluster: &Cluster, report: &'a WriteResult) -> Write<'a> {
        let scaling = scaling_of(cluster, report);
        let verb = match (report.verb, report.subresource) {
            // A Node's status is how the node lifecycle controller acts.
            (_, Subresource::Status) if report.kind.kind != "Node" => Verb::Status,
            ("create", Subresource::None) => Verb::Create,
            ("delete", _) | (_, Subresource::Eviction) => Verb::Delete,
            (_, Subresource::Scale) => Verb::Scale,
            _ if scaling.is_some() => Verb::Scale,
            _ => Verb::Update,
        };
        Write { report, verb, scaling }
    }

    /// Returns the ways to say what the write did, the longest first.
    pub fn notes(&self) -> Vec<String> {
        let outcome = match (&self.report.result, self.scaling) {
            (Err(status), _) => return vec![reason_of(status)],
            (_, Some((was, now))) if self.verb == Verb::Scale => {
                Some(t!("controllers-change-replicas", now, was))
            }
            _ => None,
        };
        outcome.into_iter().chain([participle(self.verb).to_owned()]).collect()
    }

    fn change(&self) -> i64 {
        match (self.report.kind.kind, self.verb, self.scaling) {
            (.., Some((was, now))) => now as i64 - was as i64,
            ("Pod", Verb::Create, _) => 1,
            ("Pod", Verb::Delete, _) => -1,
            _ => 0,
        }
    }
}

impl Group {
    /// Returns whether the writes can follow from a comparison, unlike those of a
    /// ControllerRevision.
    pub fn is_of_workload(&self) -> bool {
        self.verb == Verb::Status || WORKLOAD_KINDS.contains(&self.kind.kind)
    }

    /// Returns the name by which a message selects the verb.
    pub fn verb_name(&self) -> &'static str {
        match self.verb {
            Verb::Create => "create",
            Verb::Delete => "delete",
            Verb::Scale => "scale",
            Verb::Update | Verb::Status => "update",
        }
    }

    /// Returns what was written, as it follows a number: `Pod`, `Pods`, or `status` for any status.
    pub fn noun(&self, count: usize) -> String {
        let KindInfo { kind, plural, .. } = self.kind;
        match (self.verb, count) {
            (Verb::Status, _) => "status".into(),
            (_, 1) => (*kind).into(),
            _ => {
                // The resource has the plural's ending, and the kind has its capitals.
                let letters = kind.bytes().zip(plural.bytes());
                let stem = letters.take_while(|(a, b)| a.eq_ignore_ascii_case(b)).count();
                format!("{}{}", &kind[..stem], &plural[stem..])
            }
        }
    }

    fn done(&self) -> String {
        let count = self.succeeded;
        t!("controllers-act-done", verb = self.verb_name(), count, objects = self.noun(count))
    }

    fn count(&mut self, write: &Write<'_>) {
        let Err(status) = &write.report.result else {
            self.succeeded += 1;
            return;
        };
        self.failed += 1;
        if self.error.is_none() {
            self.error = Some(reason_of(status));
            self.message = status.message.to_string();
        }
    }
}

fn participle(verb: Verb) -> &'static str {
    match verb {
        Verb::Create => t!("controllers-event-created"),
        Verb::Delete => t!("controllers-event-deleted"),
        Verb::Scale => t!("controllers-event-scaled"),
        Verb::Update | Verb::Status => t!("controllers-event-updated"),
    }
}

fn reason_of(status: &api::meta::v1::Status) -> String {
    let code = || status.code.unwrap_or_default().to_string();
    if status.reason.is_empty() { code() } else { status.reason.to_string() }
}

fn scaling_of(cluster: &Cluster, write: &WriteResult) -> Option<(usize, usize)> {
    if write.kind.kind != "ReplicaSet" || write.subresource != Subresource::None {
        return None;
    }
    let revision = (*write.result.as_ref().ok()?)?;
    let Versions { before, after } = Versions::at(cluster, write.kind, &write.key, revision)?;

    let was = before.as_ref().and_then(replicas).unwrap_or(0);
    let now = replicas(&after?)?;
    (was != now).then_some((was, now))
}
