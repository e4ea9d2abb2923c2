//! Plays a lesson ahead on a copy of the learner's cluster, for Skip, Reset step and Fast-forward.

use std::rc::Rc;

use base::{Duration, Instant};
use cluster::Cluster;

use super::learner::{Learner, SOLVE_MAX, Speed};
use crate::{History, LessonSession, Scenario, Step, TimelineEvent};

/// How long a learner reads a step. Deleted Pods are gone by then, so no solution relies on them.
const READING_TIME: Duration = Duration::secs(40);
/// The range of intervals between evaluations, which cost more than the simulation itself.
const INTERVAL_MIN: Duration = Duration::secs(1);
const INTERVAL_MAX: Duration = Duration::secs(10);

/// A copy of a lesson in progress.
#[derive(Clone)]
pub struct Rehearsal(Learner);

impl Rehearsal {
    /// Continues from a learner's state.
    pub fn new(cluster: Cluster, history: History, session: LessonSession) -> Rehearsal {
        Rehearsal(Learner::resume(cluster, history, session))
    }

    /// Starts a new cluster and runs the solutions of the steps before index `step`. Returns `None`
    /// if one of them doesn't work.
    pub fn from_solutions(lesson: &Rc<Scenario>, step: usize) -> Option<Rehearsal> {
        let start = Rehearsal(Learner::start(lesson, Speed::SKIP).ok()?);
        (0..step).try_fold(start, |rehearsal, _| rehearsal.into_next_step())
    }

    /// Returns the copy of the cluster.
    pub fn cluster(&self) -> &Cluster {
        self.0.cluster()
    }

    /// Returns the copy of the lesson's progress.
    pub fn session(&self) -> &LessonSession {
        &self.0.session
    }

    fn step(&self) -> &Step {
        &self.session().scenario().steps[self.session().at()]
    }

    /// Performs the actions one after the other.
    pub fn perform(&mut self, actions: &[TimelineEvent]) {
        self.0.perform(actions);
    }

    /// Runs until the next evaluation of the checks, and returns whether they have passed. The
    /// longer the wait since `start`, the longer this runs.
    pub fn advance(&mut self, start: Instant) -> bool {
        let waited = self.cluster().now().since(start);
        let interval = match self.session().is_holding() {
            true => INTERVAL_MIN,
            false => Duration::micros(waited.as_micros() / 4).clamp(INTERVAL_MIN, INTERVAL_MAX),
        };
        self.0.leap(interval);
        self.session().is_checked()
    }

    /// Runs the current step's solution, and returns whether the checks then pass.
    fn solve(&mut self) -> bool {
        // A solution may fail or do harm when it runs a second time.
        if !self.session().is_checked() || self.step().checks.is_empty() {
            let solution = self.step().solution.clone();
            self.perform(&solution);
        }

        let start = self.cluster().now();
        while !self.advance(start) {
            if self.cluster().now().since(start) >= SOLVE_MAX {
                return false;
            }
        }
        true
    }

    /// Solves the current step and opens the next. Returns `None` if the solution doesn't work.
    pub fn into_next_step(mut self) -> Option<Rehearsal> {
        self.solve().then(|| {
            self.0.next();
            self
        })
    }

    /// Returns whether the current step's solution works from this state.
    pub fn is_solvable(&self) -> bool {
        let mut copy = self.clone();
        copy.0.leap(READING_TIME);
        copy.solve()
    }
}
