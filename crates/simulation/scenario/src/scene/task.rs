//! A chapter's task, and the evaluation of its checks while the reader works on it.

use base::{Duration, Instant};

use crate::check::{Check, Progress};
use crate::{CheckContext, TimelineEvent};

/// What the reader of a chapter is asked to do. Its texts are Markdown.
#[derive(Clone, Debug, PartialEq)]
pub struct SceneTask {
    /// The goal.
    pub text: String,
    /// Help that the reader can ask for. May be empty.
    pub hint: String,
    /// What happened and why, for when the task has passed. May be empty.
    pub success: String,
    /// The index in [`Scene::steps`](super::Scene::steps) of the stage at whose end it starts.
    pub stage: usize,
    /// The checks, which must all pass at the same time.
    pub checks: Vec<Check>,
    /// The actions that solve it, in order.
    pub solution: Vec<TimelineEvent>,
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

    /// Begins an attempt at the time `start`.
    pub fn attempt(&self, start: Instant) -> TaskAttempt {
        let checks = self.checks.iter().map(|check| (check.clone(), Progress::default()));
        TaskAttempt { checks: checks.collect(), start, next_evaluation: start, has_passed: false }
    }
}

/// The state of a task's checks over time.
#[derive(Clone, Debug)]
pub struct TaskAttempt {
    checks: Vec<(Check, Progress)>,
    start: Instant,
    next_evaluation: Instant,
    has_passed: bool,
}

impl TaskAttempt {
    /// Evaluates the checks if that is due, and returns whether they have ever passed together.
    pub fn evaluate(&mut self, world: &CheckContext<'_>) -> bool {
        let now = world.cluster.now();
        if self.has_passed || now < self.next_evaluation {
            return self.has_passed;
        }
        self.next_evaluation = now + SceneTask::CHECK_INTERVAL;

        // A check may copy the cluster, so after a failure only hold times are kept up to date.
        let mut passes = true;
        for (check, progress) in &mut self.checks {
            if passes || check.hold > Duration::ZERO {
                progress.look(check, world, self.start);
                passes &= progress.done;
            }
        }
        self.has_passed = passes;
        passes
    }

    /// Returns the index and a description of the first check that failed in the latest evaluation.
    pub(super) fn failure(&self) -> Option<(usize, String)> {
        let index = self.checks.iter().position(|(_, progress)| !progress.done)?;
        let (check, progress) = &self.checks[index];
        Some((index, format!("{}: {}", check.describe(), progress.why)))
    }
}
