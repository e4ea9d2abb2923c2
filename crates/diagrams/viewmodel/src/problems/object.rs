//! Puts the problem of one object into words, for the inspector.

use diagnosis::problems::{Problem, Symptom};
use i18n::t;
use protocol::{Answer, State, StatusIcon};

use super::Problems;
use super::index::{Involvement, pod_key};
use crate::facts::Facts;
use crate::item::state;
use crate::world::World;

/// The problem that a diagram about an object has as its summary.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObjectProblem {
    /// The problem and its cause.
    pub answer: Answer,
    /// The icon and the words for the inspector's heading. The page shows that heading even while
    /// explanations are off, so the caller has to remove them then.
    pub status: Option<State>,
}

impl Problems {
    /// Returns the problem that involves an item's object most closely.
    pub fn of_object(&self, world: &World, facts: &dyn Facts, key: &str) -> Option<ObjectProblem> {
        let (involvement, rank) = self.closest(world, key)?;
        let problem = &self.index.all()[rank];
        let text = problem.sentence();
        let why = self.cause(world, facts, rank);

        Some(ObjectProblem {
            answer: Answer { mark: problem.mark, text, why, ..Answer::default() },
            status: Some(status(problem, involvement, key)),
        })
    }
}

fn status(problem: &Problem, involvement: Involvement, key: &str) -> State {
    // The title of a stuck Pod already says that it's about a Pod.
    let is_title_of_pod = problem.is_of_pod() && problem.symptom != Symptom::StuckDeleting;

    if involvement == Involvement::Impact {
        state(StatusIcon::NotReady, t!("inspect-affected"))
    } else if is_title_of_pod && pod_key(key).is_none() {
        state(problem.mark, t!("map-pod-problem", title = problem.title))
    } else {
        state(problem.mark, problem.title.as_str())
    }
}
