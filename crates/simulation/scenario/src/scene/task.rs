//! A chapter's task: one goal, on the cluster that a stage leaves behind.

use base::{Duration, Instant};

use super::SceneGoal;

/// What the reader of a chapter is asked to do at its end.
#[derive(Clone, Debug, PartialEq)]
pub struct SceneTask {
    /// What to do, and the replies.
    pub goal: SceneGoal,
    /// Help that the reader can ask for, as Markdown. May be empty.
    pub hint: String,
    /// The index in [`Scene::steps`](super::Scene::steps) of the stage at whose end it starts.
    pub stage: usize,
}

impl SceneTask {
    /// The time between two evaluations of the checks.
    pub const CHECK_INTERVAL: Duration = Duration::secs(1);
    /// The time between two actions of the solution, when it's verified.
    pub const ACTION_INTERVAL: Duration = Duration::secs(10);
    /// The time after the solution's last action within which the checks must pass.
    pub const WAIT_MAX: Duration = Duration::secs(120);

    /// Returns when a task starts, given the end of its stage: at the next whole second, because
    /// `$original` compares that time with an object's `creationTimestamp`.
    pub fn start_after(end: Instant) -> Instant {
        end + Duration::micros((-end.since(Instant::START).as_micros()).rem_euclid(1_000_000))
    }
}
