//! What the page knows about a goal: a line that asks the reader to do something.

use serde::{Deserialize, Serialize};

use super::SceneAddress;

/// The state of a stage's goal, or of a chapter's task.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GoalStatus {
    /// The stage that has the goal, or `None` for the task.
    pub stage: Option<SceneAddress>,
    /// How far it has come.
    pub state: GoalState,
    /// Whether the solution was performed for the reader.
    pub was_shown: bool,
    /// The index of the reply that applies, among all of the goal's replies.
    pub reply: Option<usize>,
    /// The placeholders of that reply without their braces, each with its text in this run.
    pub values: Vec<(String, String)>,
}

/// How far a goal has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum GoalState {
    /// Its checks haven't passed yet.
    #[default]
    Open,
    /// They have passed.
    Passed,
    /// It can no longer be completed.
    Failed,
}
