//! A way to another moment, in pieces as long as a slice.

use base::Instant;
use cluster::Cluster;
use history::Seek;

use crate::host::SLICE_MS;

/// Events that are repeated before the wall is read.
const EVENTS_BETWEEN: u32 = 64;

/// Under way to another moment.
pub(crate) struct Way(Seek);

impl Way {
    /// Sets out.
    pub(crate) fn new(seek: Seek) -> Way {
        Way(seek)
    }

    /// Goes on for as long as a slice lasts; true once it has arrived.
    pub(crate) fn walk(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let begun = clock();
        while !self.0.work(EVENTS_BETWEEN) {
            if clock() - begun >= SLICE_MS {
                return false;
            }
        }
        true
    }

    /// How far it has come.
    pub(crate) fn now(&self) -> Instant {
        self.0.now()
    }

    /// How much of it is done, from 0 to 1.
    pub(crate) fn progress(&self) -> f64 {
        self.0.progress()
    }

    /// The cluster at the moment to which it leads, however far that still is.
    pub(crate) fn arrived(self) -> Cluster {
        self.0.arrived()
    }
}
