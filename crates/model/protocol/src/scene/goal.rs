//! What the page knows about a goal: a line that asks the reader to do something.

use serde::{Deserialize, Serialize};

use super::SceneAddress;

/// The words of a stage's goal as plain text, for a player that has no article around it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GoalOutline {
    /// What to do.
    pub text: String,
    /// The labels of its buttons.
    pub buttons: Vec<String>,
    /// Its replies, which still have their placeholders.
    pub replies: Vec<String>,
}

impl GoalOutline {
    /// Returns the reply that applies in a state, with the values of that run.
    pub fn reply(&self, status: &GoalStatus) -> Option<String> {
        let mut reply = self.replies.get(status.reply?)?.clone();
        for (placeholder, value) in &status.values {
            reply = reply.replace(&format!("{{{placeholder}}}"), value);
        }
        Some(reply)
    }
}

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
