//! Gathers what the inspector shows of the selected object.

use protocol::Inspection;
use viewmodel::{Facts as _, ObjectProblem, inspect_with};

use crate::actions;
use crate::feed::ClusterFacts;
use crate::run::Run;
use crate::source::ClusterSource;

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
        if let Ok(object) = diagnosis::FieldRef::read(cluster, protocol::object_of(key), "") {
            let fixes = ClusterFacts(&self.feed, cluster).fixes(object.kind, &object.key);
            inspection.answer.help.splice(0..0, fixes);

            if object.kind.kind == "Secret" {
                inspection.masked_yaml = object.get(cluster).as_ref().map(editor::masked_yaml);
            }
        }
        Some(inspection)
    }
}
