//! Replays a submission as if the student had waited for a slower cluster.
//!
//! A submission doesn't say which commands belong to which step. So before each command, a copy of
//! the cluster runs on without input. If that completes the open step, the replay continues from
//! the copy, and the remaining commands run that much later. Otherwise the copy is discarded.

use base::Duration;
use compat::Change;

use crate::replay::Replay;

/// The extra time of each retry. The smallest comes first, because some steps need quick action.
pub const ALLOWANCES: [Allowance; 4] = [
    Allowance { pause: Duration::ZERO, wait: Duration::secs(30), without: LENIENT_TOOLS },
    Allowance { pause: Duration::secs(5), wait: Duration::secs(30), without: LENIENT_TOOLS },
    Allowance { pause: Duration::secs(30), wait: WAIT_MAX, without: LENIENT_TOOLS },
    Allowance { pause: Duration::ZERO, wait: Duration::secs(30), without: GUESSED_PROGRAMS },
];

/// Accepts what the real tools refuse. A submission doesn't say whether it's older than these changes.
const LENIENT_TOOLS: &[Change] = &[Change::StrictKustomize];
/// Also accepts the programs and image builds that the first releases didn't run.
const GUESSED_PROGRAMS: &[Change] = &[Change::StrictKustomize, Change::RealPrograms];

/// The longest wait. A fix that now just misses a restart takes effect after the kubelet's backoff,
/// which is up to five minutes.
const WAIT_MAX: Duration = Duration::secs(360);
/// The limit on a retry's waiting, in simulator events. A long log could multiply it otherwise.
const WAIT_EVENTS_MAX: u64 = 1_000_000;
/// What an evaluation of the checks counts toward that limit.
const EVENTS_PER_EVALUATION: u64 = 50;

/// The extra time that a retry gives the cluster.
#[derive(Clone, Copy)]
pub struct Allowance {
    /// The delay before every command, for those that need an earlier one to have taken effect,
    /// such as `kubectl exec` in a new Pod.
    pause: Duration,
    /// How long a command waits for the open step's checks to become true.
    wait: Duration,
    /// The changes that are left out once the lesson has opened.
    without: &'static [Change],
}

/// A replay with extra time.
pub struct Retry {
    replay: Replay,
    /// The copy that runs without input while `replay` waits.
    fork: Option<Replay>,
    wait: Duration,
    wait_events: u64,
    steps_claimed: usize,
}

impl Retry {
    /// Takes a replay that hasn't run yet. Only the first `steps_claimed` steps are waited for.
    pub fn new(mut replay: Replay, allowance: Allowance, steps_claimed: usize) -> Retry {
        replay.relax_timing(allowance.pause);
        for change in allowance.without {
            replay.set_compat(replay.compat().without(*change));
        }
        Retry { replay, fork: None, wait: allowance.wait, wait_events: 0, steps_claimed }
    }

    /// Does one unit of work. Returns false at the end of the run or at the event limit.
    pub fn work(&mut self) -> bool {
        if let Some(fork) = self.fork.take() {
            return self.run_fork(fork);
        }
        if self.replay.advance().is_err() {
            return false;
        }

        let is_at_end = self.replay.is_at_end();
        let is_behind = self.replay.steps_checked() < self.steps_claimed;
        if is_behind && (is_at_end || self.replay.is_command_due()) {
            let wait = if is_at_end { WAIT_MAX } else { self.wait };
            self.fork = Some(self.replay.fork_without_input(wait));
            return true;
        }
        self.act()
    }

    /// Returns the replay in the state that it has reached.
    pub fn into_replay(self) -> Replay {
        self.replay
    }

    fn run_fork(&mut self, mut fork: Replay) -> bool {
        let events_before = fork.events_done();
        let is_running = fork.work() == Ok(true);
        self.wait_events += fork.events_done() - events_before + EVENTS_PER_EVALUATION;

        if fork.steps_checked() > self.replay.steps_checked() {
            self.replay.continue_from(fork);
        } else if is_running && self.wait_events < WAIT_EVENTS_MAX {
            self.fork = Some(fork);
        } else {
            return self.act();
        }
        true
    }

    /// Runs the commands that are due. Returns whether there is more to do.
    fn act(&mut self) -> bool {
        // A command at the instant of the submission still gets its wait.
        let had_command = self.replay.is_command_due();
        self.replay.act();

        // The wait at the end matters most, so earlier ones must not use up its limit.
        if had_command && !self.replay.has_commands() {
            self.wait_events = 0;
        }
        had_command || !self.replay.is_at_end()
    }
}
