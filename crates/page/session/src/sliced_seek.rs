//! Runs a [`Seek`] in time slices.

use base::Instant;
use cluster::Cluster;
use history::Seek;

use crate::feed::Feed;
use crate::host::SLICE_MS;

/// Events to replay between reads of the wall clock.
const EVENTS_PER_CLOCK_READ: u32 = 64;

/// A seek that yields after each time slice.
pub(crate) struct SlicedSeek(Seek);

impl SlicedSeek {
    /// Wraps `seek`.
    pub(crate) fn new(seek: Seek) -> SlicedSeek {
        SlicedSeek(seek)
    }

    /// Replays for one time slice. Returns true once the target is reached.
    pub(crate) fn advance_seek(&mut self, feed: &Feed, clock: &dyn Fn() -> f64) -> bool {
        let begun = clock();
        while !self.0.work(EVENTS_PER_CLOCK_READ) {
            if clock() - begun >= SLICE_MS {
                // Whoever displays the result lists its objects.
                feed.initial_watches().for_each(|watch| self.0.discard_watched(watch));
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
