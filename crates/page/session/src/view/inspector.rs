//! Gathers what the inspector shows of the selected object.

use api::Json;
use cluster::Cluster;
use diagnosis::FieldRef;
use protocol::{Fact, Inspection, Key, Message};
use viewmodel::{Facts as _, ObjectProblem, inspect_with};

use crate::observe::actions;
use crate::observe::source::ClusterSource;
use crate::observe::values;
use crate::outbox::Outbox;
use crate::run::Run;

/// The most fields that are listed with a failure.
const INPUTS_MAX: usize = 2;

/// The selected object, and what the page has been sent about it.
#[derive(Default)]
pub(crate) struct Inspector {
    selected: Option<Key>,
    sent: Option<Inspection>,
    /// The problem that went into `sent`.
    sent_problem: Option<ObjectProblem>,
}

impl Inspector {
    pub fn select(&mut self, key: Option<Key>) {
        self.selected = key;
        self.forget();
    }

    pub fn forget(&mut self) {
        self.sent = None;
    }

    /// Sends the content, if the cluster or the object's problem has changed it.
    pub fn refresh(&mut self, has_cluster_changed: bool, run: &Run, out: &mut Outbox) {
        let problem = self.problem(run);
        if !has_cluster_changed && problem == self.sent_problem {
            return;
        }

        if let Some(inspection) = self.inspect(problem.as_ref(), run)
            && self.sent.as_ref() != Some(&inspection)
        {
            out.push(Message::Inspection(Box::new(inspection.clone())));
            self.sent = Some(inspection);
        }
        self.sent_problem = problem;
    }

    /// Returns the problem of the selected object, as of the last frame.
    pub fn problem(&self, run: &Run) -> Option<ObjectProblem> {
        let mut problem = run.views().problem_of(self.selected.as_ref()?, &run.facts())?;

        // While explanations are off, the page hides the Why? tab, but not the heading.
        if run.reason_to_hide_problems().is_some() {
            problem.status = None;
        }
        Some(problem)
    }

    /// Inspects the selected object. `problem` comes from [`Inspector::problem`].
    pub fn inspect(&self, problem: Option<&ObjectProblem>, run: &Run) -> Option<Inspection> {
        let key = self.selected.as_ref()?;
        let cluster = run.cluster();
        let inspection = inspect_with(&ClusterSource(cluster), key, problem)?;
        let change = actions::cause_of(cluster, key);
        let mut inspection = Inspection { key: key.clone(), change, ..inspection };

        // A `#` suffix distinguishes several rows of the same object.
        if let Ok(object) = FieldRef::read(cluster, protocol::object_of(key), "") {
            let fixes = run.facts().fixes(object.kind, &object.key);
            inspection.repair_count = fixes.len() as u32;
            inspection.answer.help.splice(0..0, fixes);

            if problem.is_some() && run.reason_to_hide_problems().is_none() {
                inspection.inputs = inputs_of_failure(cluster, &object);
            }

            if object.kind.kind == "Secret" {
                inspection.masked_yaml = object.get(cluster).as_ref().map(editor::masked_yaml);
            }
        }
        Some(inspection)
    }
}

/// Returns the fields that decided the deepest failure of an object, if they hold a single value.
fn inputs_of_failure(cluster: &Cluster, object: &FieldRef) -> Vec<Fact> {
    let chain = diagnosis::findings(cluster, object);
    let Some(failure) = diagnosis::root_failure(&chain) else { return Vec::new() };

    let fact = |input: &FieldRef| {
        let document = input.get(cluster)?.to_json();
        let value = input.path.of(&document)?;
        if matches!(value, Json::Array(_) | Json::Object(_)) {
            return None;
        }

        let name = input.path.to_string();
        let value = values::shown(input.kind.kind, &name, Some(value));
        let value = diagnosis::hide_secrets(cluster, &value, &input.key);
        Some(Fact { name, value, link: Some(input.object()) })
    };
    failure.inputs.iter().filter_map(fact).take(INPUTS_MAX).collect()
}
