//! Grades an exam task by the state in which its cluster settles. The results page and the teacher's
//! report both use this.

use base::{Duration, Instant};
use protocol::CheckResult;

use crate::replay::Replay;

/// How long nothing must change. A failing probe with default settings acts within this time.
const QUIET: Duration = Duration::secs(60);
/// The longest wait. It covers the kubelet's back-off of five minutes, during which nothing changes.
const WAIT_MAX: Duration = Duration::secs(420);
/// The interval between looks at the cluster.
const INTERVAL: Duration = Duration::secs(10);

/// A run that is replayed to its end, and then continues without input.
pub struct FinalState {
    pub replay: Replay,
    /// The results, once [`FinalState::work`] has returned false.
    pub checks: Vec<CheckResult>,
    waited: Duration,
    /// How long the checks have been observed, while they are.
    observed: Option<Duration>,
    /// Whether the cluster has failed a check while it was quiet, and so gets the longest wait.
    is_last_chance: bool,
}

impl FinalState {
    /// Continues a replay from any point.
    pub fn new(mut replay: Replay) -> FinalState {
        replay.evaluates_checks = false;
        FinalState {
            replay,
            checks: Vec::new(),
            waited: Duration::ZERO,
            observed: None,
            is_last_chance: false,
        }
    }

    /// Does one unit of work. Returns true while there is more to do, and fails if the run exceeds
    /// the event limit.
    pub fn work(&mut self) -> Result<bool, String> {
        if self.replay.work()? {
            return Ok(true);
        }

        let is_quiet = !self.is_last_chance && self.replay.quiet_for() >= QUIET;
        if self.observed.is_none() && (is_quiet || self.waited >= WAIT_MAX) {
            self.checks.clear();
            self.observed = Some(Duration::ZERO);
        }

        if let Some(observed) = self.observed {
            self.evaluate();
            let has_failed = self.checks.iter().any(|check| !check.passed);
            if has_failed && self.waited < WAIT_MAX {
                self.is_last_chance = true;
                self.observed = None;
            } else if observed >= self.observation_time() {
                return Ok(false);
            } else {
                self.observed = Some(observed + INTERVAL);
            }
        }

        self.replay.extend(INTERVAL);
        self.waited = self.waited + INTERVAL;
        Ok(true)
    }

    /// A container that keeps crashing is ready now and then, so one look is enough only in a quiet
    /// cluster.
    fn observation_time(&self) -> Duration {
        let steps = &self.replay.session.scenario().steps;
        let holds = steps.last().into_iter().flat_map(|step| &step.checks).map(|check| check.hold);
        let least = if self.replay.quiet_for() >= QUIET { Duration::ZERO } else { QUIET };
        holds.fold(least, Duration::max).min(WAIT_MAX)
    }

    /// Evaluates the checks that haven't failed during this observation.
    fn evaluate(&mut self) {
        let lesson = self.replay.session.scenario();
        let Some(step) = lesson.steps.last() else { return };
        let world = self.replay.world();
        let opened = Instant::START + lesson.opens;

        self.checks
            .resize(step.checks.len(), CheckResult { passed: true, ..CheckResult::default() });
        for (result, check) in self.checks.iter_mut().zip(&step.checks) {
            if result.passed {
                let failure = check.failure(&world, opened);
                let passed = failure.is_none();
                let (expected, actual) =
                    failure.map(|failure| (failure.expected, failure.actual)).unwrap_or_default();
                *result = CheckResult {
                    text: check.describe(),
                    passed,
                    keep: check.keep,
                    expected,
                    actual,
                };
            }
        }
    }
}

/// Returns the percentage of the checks without `keep` that pass, or 0 if a `keep` check fails.
pub fn percent(checks: &[CheckResult]) -> u32 {
    if checks.iter().any(|check| check.keep && !check.passed) {
        return 0;
    }
    let goals = checks.iter().filter(|check| !check.keep);
    let passed = goals.clone().filter(|check| check.passed).count();
    (passed * 100 / goals.count().max(1)) as u32
}
