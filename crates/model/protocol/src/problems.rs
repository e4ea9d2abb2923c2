//! The list of everything that is currently wrong in the cluster.

use serde::{Deserialize, Serialize};

use crate::{Key, Micros, StatusIcon, View};

/// The cluster's current problems. The counts cover all of them, but the list is bounded.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProblemList {
    /// The number of problems.
    pub total: u32,
    /// The number of problems that each diagram shows. Diagrams without any are left out.
    pub by_view: Vec<(View, u32)>,
    /// The most serious problems, worst first.
    pub problems: Vec<ClusterProblem>,
    /// The number of further problems, which a later step of the lesson asks the learner to find.
    pub withheld: u32,
    /// While there is no problem, the first objects that don't work yet but may only need time.
    pub unsettled: Vec<Impact>,
    /// While there is no problem, the first calls that the Application map draws as failing. A call
    /// that a Pod has made only briefly isn't a problem, because it may have been a test.
    pub failing_calls: Vec<Impact>,
    /// The first of the simulator's assumptions.
    pub assumptions: Vec<crate::AssumptionNote>,
    /// The number of further assumptions.
    pub more_assumptions: u32,
}

impl ProblemList {
    /// Returns whether nothing is wrong, failing, hidden or still starting.
    pub fn is_all_clear(&self) -> bool {
        self.total == 0
            && self.withheld == 0
            && self.unsettled.is_empty()
            && self.failing_calls.is_empty()
    }

    /// Returns the number of problems that a diagram shows.
    pub fn count(&self, view: View) -> u32 {
        self.by_view.iter().find(|(of, _)| *of == view).map_or(0, |(_, count)| *count)
    }
}

/// One cause of trouble. Pods of one workload that fail for the same reason are one problem.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterProblem {
    /// Identifies the problem for as long as it lasts.
    pub id: String,
    /// The status icon.
    pub mark: StatusIcon,
    /// The status or reason, such as `ImagePullBackOff`.
    pub title: String,
    /// The object or component to fix.
    pub key: Key,
    /// Its kind and name: `Deployment redis-cart`.
    pub object: String,
    /// The object whose Events explain the problem, such as one of the failing Pods. `None` for a
    /// component, which has no API object.
    pub evidence: Option<Key>,
    /// When the problem began.
    pub since: Micros,
    /// The cause, in one or two sentences.
    pub cause: String,
    /// The consequences.
    pub impacts: Vec<Impact>,
    /// The number of further consequences.
    pub more_impacts: u32,
    /// The diagram that shows the problem best.
    pub view: View,
}

/// A consequence of a problem.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Impact {
    /// The description: `Service web has no ready endpoints`.
    pub text: String,
    /// The affected object.
    pub key: Key,
}
