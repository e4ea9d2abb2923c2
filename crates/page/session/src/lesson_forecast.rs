//! Finds out whether the current step will pass without another command, so that a correct fix
//! doesn't look wrong while it waits for a back-off.

use api::Kind as _;
use api::core::v1::Pod;
use api::wire::WatchSpec;
use base::{Duration, Instant};
use cluster::Cluster;
use protocol::{Clock, LessonState, Speed, Wait};
use scenario::{Rehearsal, catalog};

use crate::Host;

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
    /// The value of [`Host::boots`] and the index of the step that the forecast is for.
    step: (u32, usize),
    /// The length of the command log that it has seen.
    commands: usize,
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
}

impl Host {
    /// Works on the forecast for a moment. Returns true while work remains.
    pub(crate) fn advance_forecast(&mut self) -> bool {
        self.restart_forecast_if_outdated();
        let Some((rehearsal, start)) = &mut self.forecast.running else { return false };

        let has_passed = rehearsal.advance(*start);
        let now = rehearsal.cluster().now();
        if has_passed || now.since(*start) >= HORIZON {
            self.forecast.running = None;
            self.forecast.passes_at = has_passed.then_some(now);
            self.request_refresh();
        }
        true
    }

    fn restart_forecast_if_outdated(&mut self) {
        let Some(run) = &self.run else { return };
        let session = run.branch_state.session.as_ref();
        let Some(session) = session.filter(|session| !session.is_checked()) else {
            self.forecast = Forecast::default();
            return;
        };
        let step = (self.boots, session.at());
        if self.forecast.step != step {
            self.forecast = Forecast { step, ..Forecast::default() };
        }

        let log = run.live().log();
        let is_due = log
            .last()
            .is_some_and(|last| last.at >= session.opened() && last.at + DELAY <= run.live().now());
        if !is_due || log.len() == self.forecast.commands || run.is_fast_forwarding() {
            return;
        }

        // An exam doesn't say whether an answer is right.
        let is_exam = catalog::task_names().any(|name| session.scenario().name == name);
        self.forecast.commands = log.len();
        if !is_exam && !run.is_large() {
            self.forecast.running = Some((Box::new(run.rehearse(session)), run.live().now()));
        }
    }

    /// Speeds up the clock until the time at which the checks will pass.
    pub(crate) fn fast_forward(&mut self, wall: f64) {
        let Some((run, passes_at)) = self.run.as_ref().zip(self.forecast.passes_at) else { return };
        let span = passes_at.since(run.cluster.now()).as_micros().max(0);
        self.clock(Clock::SpeedFor(FAST, span as u64), wall);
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
