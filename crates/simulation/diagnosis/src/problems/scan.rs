//! The state of one scan: its problems, and the links from symptoms to their causes.

use std::sync::Arc;

use api::meta::v1::ObjectMeta;
use api::object::Key;
use api::{Kind, Object};
use base::{BTreeMap, BTreeSet, Duration, Instant, Str};
use cluster::Cluster;
use i18n::t;
use protocol::StatusIcon;

use super::missing::missing_object;
use super::{Problem, SharedCause, Symptom, Target};
use crate::lookup::{self, list};
use crate::{Finding, explain};

/// How long controllers get to react to a change before its effect counts as a problem.
pub const SETTLES_IN: Duration = Duration::secs(3);
/// The maximum number of unsettled objects that are named.
const UNSETTLED_MAX: usize = 12;

/// The index of a problem in [`Scan::problems`].
pub type ProblemId = usize;
/// An object's kind and key. A component has the kind `Component`.
pub type Subject = (&'static str, Key);

/// One pass over the cluster.
pub struct Scan<'a> {
    pub cluster: &'a Cluster,
    pub problems: Vec<Problem>,
    pub unsettled: Vec<(Object, String)>,
    /// The first problem of each object.
    pub causes: BTreeMap<Subject, ProblemId>,
    /// The Pods that fail or wait because of a problem.
    pub affected_pods: Vec<(Key, ProblemId)>,
    /// By namespace, the Pods and Pod templates that a Service may be waiting for.
    pub backends: BTreeMap<Str, Vec<Backend>>,
    /// The workloads that have a terminating Pod.
    pub replacing: BTreeSet<Subject>,
    pub visits: usize,
}

/// A Pod that isn't ready, or the template of a workload that lacks ready Pods.
#[derive(Clone)]
pub struct Backend {
    /// The metadata that holds the labels.
    pub meta: Arc<ObjectMeta>,
    /// The workload, if this is its template.
    pub workload: Option<Object>,
    /// The problem that keeps it from becoming ready. `None` if it's only starting.
    pub cause: Option<ProblemId>,
}

pub fn subject(object: &Object) -> Subject {
    (object.info().kind, Key::of(object.meta()))
}

impl Problem {
    /// Creates a problem that the object's own findings explain.
    pub(super) fn new(object: &Object, symptom: Symptom, title: &str, since: Instant) -> Problem {
        Problem {
            target: Target::Object(object.clone()),
            symptom,
            title: title.into(),
            mark: StatusIcon::CrashLoop,
            since,
            evidence: Some(object.clone()),
            cause: None,
            missing: None,
            summary: None,
            impacts: Vec::new(),
            pods: Vec::new(),
            is_outage: false,
            is_minor: false,
            shared_cause: None,
        }
    }

    pub(super) fn marked(self, mark: StatusIcon) -> Problem {
        Problem { mark, ..self }
    }

    pub(super) fn shown_by(self, evidence: &Object) -> Problem {
        Problem { evidence: Some(evidence.clone()), ..self }
    }

    /// Takes the cause from a finding, for an object that can have several problems at once.
    pub(super) fn found(self, cluster: &Cluster, finding: Finding) -> Problem {
        let missing = missing_object(&finding);
        let shared_cause = SharedCause::of(&finding);
        let cause = explain(cluster, &[finding]).map(|it| it.sentences());
        Problem { cause, missing, shared_cause, ..self }
    }
}

impl<'a> Scan<'a> {
    pub fn new(cluster: &'a Cluster) -> Scan<'a> {
        Scan {
            cluster,
            problems: Vec::new(),
            unsettled: Vec::new(),
            causes: BTreeMap::new(),
            affected_pods: Vec::new(),
            backends: BTreeMap::new(),
            replacing: BTreeSet::new(),
            visits: 0,
        }
    }

    /// Lists the objects of a kind that aren't being deleted, and counts the cost.
    pub fn each<K: Kind>(&mut self) -> Vec<Object> {
        self.each_of(K::INFO)
    }

    pub fn each_of(&mut self, kind: &'static api::KindInfo) -> Vec<Object> {
        let mut objects = list(self.cluster, kind, "");
        self.visits += objects.len();
        objects.retain(|object| object.meta().deletion_timestamp.is_none());
        objects
    }

    pub fn get<K: Kind>(&self, key: &Key) -> Option<Object> {
        lookup::get::<K>(self.cluster, key)
    }

    /// Records a problem of its target.
    pub fn report(&mut self, problem: Problem) -> ProblemId {
        let subject = match &problem.target {
            Target::Object(object) => subject(object),
            Target::Component(name, node) => ("Component", Key::new(node.clone(), name.clone())),
        };

        let id = self.problems.len();
        self.problems.push(problem);
        self.causes.entry(subject).or_insert(id);
        self.visits += 4;
        id
    }

    /// Records the symptom of an object that is held back, or hasn't been failing for long enough to
    /// be a problem.
    pub fn note_unsettled(&mut self, object: &Object, symptom: &str) {
        let is_same = |(known, _): &(Object, String)| known.meta().uid == object.meta().uid;
        if self.unsettled.len() < UNSETTLED_MAX && !self.unsettled.iter().any(is_same) {
            let label = Target::Object(object.clone()).label();
            self.unsettled.push((object.clone(), t!("problem-unsettled", label, symptom)));
        }
    }

    /// Records that a problem affects an object, unless that is already known.
    pub fn affects(&mut self, cause: ProblemId, object: &Object, text: String) {
        let impacts = &mut self.problems[cause].impacts;
        self.visits += impacts.len() / 8;
        if !impacts
            .iter()
            .any(|(known, known_text)| *known_text == text && known.meta().uid == object.meta().uid)
        {
            impacts.push((object.clone(), text));
        }
    }

    /// Returns the first problem of an object.
    pub fn cause(&self, kind: &'static str, key: Key) -> Option<ProblemId> {
        self.causes.get(&(kind, key)).copied()
    }

    pub fn cause_of(&self, object: &Object) -> Option<ProblemId> {
        self.causes.get(&subject(object)).copied()
    }

    /// Returns the symptom of an object's first problem.
    pub fn symptom_of(&self, object: &Object) -> Option<Symptom> {
        self.cause_of(object).map(|id| self.problems[id].symptom)
    }

    /// Returns the problem of a control plane component.
    pub fn outage(&self, component: &str) -> Option<ProblemId> {
        self.cause("Component", Key::new("", component))
    }

    pub fn has_lasted(&self, since: Instant, duration: Duration) -> bool {
        self.cluster.now().since(since) >= duration
    }

    pub fn written(&self, meta: &ObjectMeta) -> Instant {
        lookup::written(self.cluster, meta)
    }
}
