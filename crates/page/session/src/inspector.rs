//! Gathers what the inspector shows of the selected object.

use api::Json;
use cluster::Cluster;
use diagnosis::FieldRef;
use protocol::{Fact, Inspection};
use viewmodel::{Facts as _, ObjectProblem, inspect_with};

use crate::actions;
use crate::feed::ClusterFacts;
use crate::run::Run;
use crate::source::ClusterSource;
use crate::why;

/// The most fields that are listed with a failure.
const INPUTS_MAX: usize = 2;

impl Run {
    /// Returns the problem of the selected object, as of the last frame.
    pub(crate) fn inspected_problem(&self) -> Option<ObjectProblem> {
        let facts = ClusterFacts(&self.feed, &self.cluster);
        let mut problem = self.views.problem_of(self.inspected.as_ref()?, &facts)?;

        // While explanations are off, the page hides the Why? tab, but not the heading.
        if self.reason_to_hide_problems().is_some() {
            problem.status = None;
        }
        Some(problem)
    }

    /// Inspects the selected object. `problem` comes from [`Run::inspected_problem`].
    pub(crate) fn inspect(&self, problem: Option<&ObjectProblem>) -> Option<Inspection> {
        let (key, cluster) = (self.inspected.as_ref()?, &self.cluster);
        let inspection = inspect_with(&ClusterSource(cluster), key, problem)?;
        let change = actions::cause_of(cluster, key);
        let mut inspection = Inspection { key: key.clone(), change, ..inspection };

        // A `#` suffix distinguishes several rows of the same object.
        if let Ok(object) = FieldRef::read(cluster, protocol::object_of(key), "") {
            let fixes = ClusterFacts(&self.feed, cluster).fixes(object.kind, &object.key);
            inspection.repair_count = fixes.len() as u32;
            inspection.answer.help.splice(0..0, fixes);

            if problem.is_some() && self.reason_to_hide_problems().is_none() {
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
        let value = why::shown(input.kind.kind, &name, Some(value));
        let value = diagnosis::hide_secrets(cluster, &value, &input.key);
        Some(Fact { name, value, link: Some(input.object()) })
    };
    failure.inputs.iter().filter_map(fact).take(INPUTS_MAX).collect()
}
