//! Finds when the next timer fires, so that the clock can skip to it.

use api::wire::Trigger;
use base::{Duration, Instant};
use cluster::Cluster;

use crate::observe::actions::is_routine;
use crate::run::SLICE_MS;

/// How far ahead to search for a timer.
const TIMER_MAX: Duration = Duration::secs(24 * 3600);
/// Simulator events between reads of the wall clock.
const EVENTS_PER_CLOCK_READ: u32 = 64;
/// The number of time slices after which the user is told that the search is still running.
const SLOW_SLICES: u32 = 60;
/// The number of time slices between such reports. The next one must come before a notice expires.
const REPORT_SLICES: u32 = 240;

/// A copy of the cluster that runs ahead until a timer causes a write that isn't routine.
pub(crate) struct TimerLookahead {
    copy: Cluster,
    until: Instant,
    /// The revision up to which the writes have been searched.
    seen: i64,
    /// The number of time slices that the search has used up.
    slices: u32,
}

/// The result of searching for one time slice.
pub(crate) enum TimerSearch {
    Unfinished,
    Found(Instant),
    NotFound,
}

impl TimerLookahead {
    pub fn new(cluster: &Cluster) -> TimerLookahead {
        let until = cluster.now() + TIMER_MAX;
        TimerLookahead {
            copy: cluster.clone(),
            until,
            seen: cluster.server().revision(),
            slices: 0,
        }
    }

    /// Continues the search for one time slice.
    pub fn advance(&mut self, clock: &dyn Fn() -> f64) -> TimerSearch {
        let begun = clock();
        loop {
            for _ in 0..EVENTS_PER_CLOCK_READ {
                if !self.copy.step_before(self.until) {
                    return TimerSearch::NotFound;
                }
                if self.has_timer_fired() {
                    return TimerSearch::Found(self.copy.now());
                }
            }

            if clock() - begun >= SLICE_MS {
                self.slices += 1;
                return TimerSearch::Unfinished;
            }
        }
    }

    /// Returns how far the search has come, in whole minutes, if it's time to tell the user.
    pub fn due_report(&self) -> Option<Duration> {
        let searched = TIMER_MAX.as_secs() - (self.until - self.copy.now()).as_secs();
        (self.slices % REPORT_SLICES == SLOW_SLICES).then(|| Duration::mins(searched / 60))
    }

    /// Searches the writes since the last call.
    fn has_timer_fired(&mut self) -> bool {
        let server = self.copy.server();
        let seen = std::mem::replace(&mut self.seen, server.revision());
        let mut fresh = server.writes().take_while(|write| write.revision > seen);
        fresh.any(|write| write.cause.trigger == Trigger::Timer && !is_routine(write))
    }
}
