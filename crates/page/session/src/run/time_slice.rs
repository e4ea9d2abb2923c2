//! Divides long work into time slices, so that the worker can handle commands in between.

use base::Instant;
use cluster::Cluster;
use history::Seek;

use crate::observe::feed::Feed;

/// Milliseconds of simulation between checks for new commands.
pub(crate) const SLICE_MS: f64 = 8.0;
/// Simulator events between reads of the wall clock.
const EVENTS_PER_CLOCK_READ: u32 = 16;
/// The same for a seek, whose events take less time.
const SEEK_EVENTS_PER_CLOCK_READ: u32 = 64;

/// Calls `step` until it returns false, or until `slice_ms` have passed since `begun`. Returns true
/// if the time ran out first.
pub(super) fn step_for_slice(
    begun: f64,
    slice_ms: f64,
    clock: &dyn Fn() -> f64,
    step: &mut dyn FnMut() -> bool,
) -> bool {
    let mut count = 0;
    while step() {
        count += 1;
        if count % EVENTS_PER_CLOCK_READ == 0 && clock() - begun >= slice_ms {
            return true;
        }
    }
    false
}

/// A seek that yields after each time slice.
pub(crate) struct SlicedSeek(Seek);

impl SlicedSeek {
    pub(crate) fn new(seek: Seek) -> SlicedSeek {
        SlicedSeek(seek)
    }

    /// Replays for one time slice. Returns true once the target is reached.
    pub(crate) fn advance(&mut self, feed: &Feed, clock: &dyn Fn() -> f64) -> bool {
        let begun = clock();
        while !self.0.work(SEEK_EVENTS_PER_CLOCK_READ) {
            if clock() - begun >= SLICE_MS {
                // Whoever displays the result lists its objects.
                for watch in feed.initial_watches() {
                    self.0.discard_watched(watch);
                }
                return false;
            }
        }
        true
    }

    /// Returns the virtual time reached so far.
    pub(crate) fn now(&self) -> Instant {
        self.0.now()
    }

    /// Returns the progress, from 0 to 1.
    pub(crate) fn progress(&self) -> f64 {
        self.0.progress()
    }

    /// Finishes the seek synchronously and returns the cluster at the target time.
    pub(crate) fn finish(self) -> Cluster {
        self.0.finish()
    }
}
