//! Finds out whether the current step will pass without another command, so that a correct fix
//! doesn't look wrong while it waits for a back-off.

use api::Kind as _;
use api::core::v1::Pod;
use api::wire::WatchSpec;
use base::{Duration, Instant};
use cluster::Cluster;
use protocol::{Clock, LessonState, Speed, Wait};
use scenario::{Rehearsal, catalog};

use crate::run::Run;

/// How long after a command the forecast starts. Most steps have passed by then.
const DELAY: Duration = Duration::secs(4);
/// How far to look ahead: past the kubelet's longest back-off, and the eviction from a lost node.
const HORIZON: Duration = Duration::secs(420);
/// How long a forecast stays valid after its time, because a fast clock evaluates checks late.
const GRACE: Duration = Duration::secs(20);
/// The fastest speed at which lessons are validated.
const FAST: Speed = Speed::Times(64.0);

/// The forecast for the current step.
#[derive(Default)]
pub(crate) struct Forecast {
    /// The host's count of boots, which tells one log from another.
    boots: u32,
    /// The index of the step that the forecast is for.
    step: usize,
    /// The length of the command log that it has seen.
    entry_count: usize,
    /// The copy that is running ahead, and when it started.
    running: Option<(Box<Rehearsal>, Instant)>,
    /// When the checks will pass.
    passes_at: Option<Instant>,
}

impl Forecast {
    /// Tells the learner to wait, in place of hints that no longer apply.
    pub(crate) fn annotate(&self, lesson: &mut LessonState, cluster: &Cluster) {
        let Some(step) = lesson.steps.last_mut() else { return };
        let will_pass = self.passes_at.is_some_and(|at| cluster.now() <= at + GRACE);
        if !will_pass || step.checks.iter().all(|check| check.done) {
            return;
        }

        step.hints.clear();
        step.hints_left = 0;
        lesson.wait = Some(if is_backing_off(cluster) { Wait::Backoff } else { Wait::Cluster });
    }

    /// Starts over after a new command, step or run.
    pub(crate) fn restart_if_outdated(&mut self, run: &Run, boots: u32) {
        let session = run.lesson();
        let Some(session) = session.filter(|session| !session.is_checked()) else {
            *self = Forecast::default();
            return;
        };
        let step = session.at();
        if self.boots != boots || self.step != step {
            *self = Forecast { boots, step, ..Forecast::default() };
        }

        let log = run.live().log();
        let is_due = log
            .last()
            .is_some_and(|last| last.at >= session.opened() && last.at + DELAY <= run.live().now());
        if !is_due || log.len() == self.entry_count || run.is_fast_forwarding() {
            return;
        }

        // An exam doesn't say whether an answer is right.
        let is_exam = catalog::task_names().any(|name| session.scenario().name == name);
        self.entry_count = log.len();
        if !is_exam && !run.is_large() {
            self.running = Some((Box::new(run.rehearse(session)), run.live().now()));
        }
    }

    pub(crate) fn is_running(&self) -> bool {
        self.running.is_some()
    }

    /// Runs the copy for a moment. Returns true if that has finished the forecast.
    pub(crate) fn advance(&mut self) -> bool {
        let Some((rehearsal, start)) = &mut self.running else { return false };
        let has_passed = rehearsal.advance(*start);
        let now = rehearsal.cluster().now();

        let is_finished = has_passed || now.since(*start) >= HORIZON;
        if is_finished {
            self.running = None;
            self.passes_at = has_passed.then_some(now);
        }
        is_finished
    }

    /// Returns the command that speeds up the clock until the checks will pass.
    pub(crate) fn fast_forward(&self, now: Instant) -> Option<Clock> {
        let span = self.passes_at?.since(now).as_micros().max(0);
        Some(Clock::SpeedFor(FAST, span as u64))
    }
}

/// Returns whether any container is waiting for a restart or another image pull.
fn is_backing_off(cluster: &Cluster) -> bool {
    let Ok(list) = cluster.server().list(&WatchSpec::all(Pod::INFO)) else { return false };
    let pods = list.items.iter().filter_map(|object| object.get::<Pod>());
    let mut containers = pods.flat_map(|pod| pod.status.container_statuses.iter());
    containers.any(|container| match &container.state.waiting {
        Some(waiting) => waiting.reason.ends_with("BackOff") || waiting.reason == "ErrImagePull",
        // The status says CrashLoopBackOff only some time after the exit.
        None => container.state.terminated.is_some() && container.restart_count > 0,
    })
}
