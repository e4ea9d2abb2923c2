//! Evaluates a goal's checks while the reader works on it, and chooses its reply.

use base::{Duration, Instant};
use cluster::Cluster;
use protocol::{GoalState, GoalStatus};

use super::placeholders::Baseline;
use super::{Reply, ReplyRole, SceneGoal, ScriptValues};
use crate::check::Progress;
use crate::{CheckContext, SceneTask};

/// The state of a goal over time.
#[derive(Clone, Debug)]
pub struct GoalAttempt {
    goal: SceneGoal,
    values: ScriptValues,
    baseline: Baseline,
    /// The goal can't pass before this time.
    earliest_pass: Instant,
    checks: Vec<Progress>,
    /// The progress of each reply's condition.
    conditions: Vec<Progress>,
    next_evaluation: Instant,
    status: GoalStatus,
}

impl SceneGoal {
    /// Begins an attempt at the cluster's present. The goal stays open for at least `duration`.
    pub fn attempt(
        &self,
        values: &ScriptValues,
        cluster: &Cluster,
        duration: Duration,
    ) -> GoalAttempt {
        GoalAttempt {
            goal: self.clone(),
            values: values.clone(),
            baseline: Baseline::of(cluster),
            earliest_pass: cluster.now() + duration,
            checks: vec![Progress::default(); self.checks.len()],
            conditions: vec![Progress::default(); self.replies.len()],
            next_evaluation: cluster.now(),
            status: GoalStatus::default(),
        }
    }
}

impl GoalAttempt {
    /// Evaluates a task if that is due, and returns whether its checks have ever passed together.
    ///
    /// A task's success text describes the cluster, so it applies only while the checks still pass.
    pub fn evaluate(&mut self, world: &CheckContext<'_>) -> bool {
        let now = world.cluster.now();
        if now >= self.next_evaluation {
            self.next_evaluation = now + SceneTask::CHECK_INTERVAL;
            if self.status.state == GoalState::Passed {
                let passes = self.passes(world);
                let reply = if passes { self.first_reply(ReplyRole::Success, world) } else { None };
                self.show(reply, world);
            } else {
                self.look(world);
            }
        }
        self.status.state == GoalState::Passed
    }

    /// Evaluates the goal, unless it has already passed or failed.
    pub(crate) fn look(&mut self, world: &CheckContext<'_>) {
        if self.status.state != GoalState::Open {
            return;
        }

        let (state, reply) = if let Some(reply) = self.first_reply(ReplyRole::Failure, world) {
            (GoalState::Failed, Some(reply))
        } else if self.passes(world) && world.cluster.now() >= self.earliest_pass {
            (GoalState::Passed, self.first_reply(ReplyRole::Success, world))
        } else {
            (GoalState::Open, self.first_reply(ReplyRole::Hint, world))
        };
        self.status.state = state;
        self.show(reply, world);
    }

    /// Ends an attempt that can't succeed.
    pub(crate) fn give_up(&mut self) {
        self.status = GoalStatus { state: GoalState::Failed, ..GoalStatus::default() };
    }

    /// Returns the result of the latest evaluation. It names no stage.
    pub fn status(&self) -> &GoalStatus {
        &self.status
    }

    /// Returns the reply that applies.
    pub fn reply(&self) -> Option<&Reply> {
        self.goal.replies.get(self.status.reply?)
    }

    /// Returns the time from which the checks count.
    pub fn start(&self) -> Instant {
        self.baseline.at
    }

    /// Returns the index and a description of the first check that failed in the latest evaluation.
    pub(crate) fn failure(&self) -> Option<(usize, String)> {
        let index = self.checks.iter().position(|progress| !progress.done)?;
        Some((index, format!("{}: {}", self.goal.checks[index].describe(), self.checks[index].why)))
    }

    fn passes(&mut self, world: &CheckContext<'_>) -> bool {
        // A check may copy the cluster, so after a failure only hold times are kept up to date.
        let mut passes = true;
        for (check, progress) in self.goal.checks.iter().zip(&mut self.checks) {
            if passes || check.hold > Duration::ZERO {
                progress.look(check, world, self.baseline.at);
                passes &= progress.done;
            }
        }
        passes
    }

    /// Returns the index of the first reply with this role that applies.
    fn first_reply(&mut self, role: ReplyRole, world: &CheckContext<'_>) -> Option<usize> {
        let age = world.cluster.now().since(self.baseline.at);
        let replies = self.goal.replies.iter().zip(&mut self.conditions).enumerate();

        let mut first = None;
        for (index, (reply, progress)) in replies.filter(|(_, (reply, _))| reply.role == role) {
            let applies = match &reply.when {
                None => true,
                Some(when) if first.is_none() || when.hold > Duration::ZERO => {
                    progress.look(when, world, self.baseline.at);
                    progress.done
                }
                Some(_) => false,
            };
            if applies && age >= reply.after {
                first.get_or_insert(index);
            }
        }
        first
    }

    /// Makes a reply the current one. Its values are those of the moment at which it appears.
    fn show(&mut self, reply: Option<usize>, world: &CheckContext<'_>) {
        if reply == self.status.reply {
            return;
        }
        self.status.reply = reply;

        let text = self.reply().map_or("", |reply| reply.text.as_str());
        self.status.values = self.values.of_reply(text, &self.baseline, world);
    }
}
