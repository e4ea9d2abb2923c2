//! The processor time of a container: what it has used, and how long work waits for it at the limit.
//!
//! Stands for the bandwidth control of the kernel's scheduler.
//!
//! Known deviations:
//! - Containers do not take time from each other; one without a limit may use all processors of its node.
//! - Requests and scripts slow down; the start of a server and programs of a fixed duration do not.
//! - No request waits longer than [`WAIT_MAX`].

use base::{Duration, Instant};

/// The time of one such period may be used at once.
const PERIOD: Duration = Duration::millis(100);
/// The longest wait of a request.
pub const WAIT_MAX: Duration = Duration::secs(10);

/// What a container has asked of the processors. Limits are in thousandths of one.
#[derive(Clone, Debug, Default)]
pub struct Processor {
    /// All time, also what it has not got yet.
    asked: Duration,
    requests: Backlog,
    scripts: Backlog,
}

/// Work that is done at a steady rate.
#[derive(Clone, Copy, Debug, Default)]
struct Backlog {
    until: Instant,
    milli: i64,
}

impl Backlog {
    /// With more work. It has half of the limit while the other sort of work goes on.
    fn with(self, now: Instant, cost: Duration, limit: i64, other: Backlog) -> Backlog {
        let milli = if other.until > now + PERIOD { limit / 2 } else { limit }.clamp(1, 1 << 20);
        Backlog { until: self.until.max(now) + Duration(cost.0 * 1_000 / milli), milli }
    }

    fn left(self, now: Instant) -> Duration {
        Duration((self.until.max(now) - now).0 * self.milli / 1_000)
    }
}

impl Processor {
    /// Takes the work of a request; how much later than usual it is answered.
    pub fn serve(&mut self, now: Instant, cost: Duration, limit: i64) -> Duration {
        if self.wait(now) < WAIT_MAX {
            self.requests = self.requests.with(now, cost, limit, self.scripts);
            self.asked = self.asked + cost;
        }
        self.wait(now).min(WAIT_MAX)
    }

    /// How long requests wait just now.
    pub fn wait(&self, now: Instant) -> Duration {
        self.requests.until.max(now + PERIOD) - (now + PERIOD)
    }

    /// When scripts would have got so much more time.
    pub fn computed(&self, now: Instant, cost: Duration, limit: i64) -> Instant {
        self.scripts.with(now, cost, limit, self.requests).until
    }

    /// Takes the work of scripts.
    pub fn compute(&mut self, now: Instant, cost: Duration, limit: i64) {
        self.scripts = self.scripts.with(now, cost, limit, self.requests);
        self.asked = self.asked + cost;
    }

    /// The time that it has got by a moment.
    pub fn used(&self, now: Instant) -> Duration {
        (self.asked - self.requests.left(now) - self.scripts.left(now)).max(Duration::ZERO)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// So many requests of 40 ms at once: the wait of the last and the time used a second later, in milliseconds.
    fn check(count: usize, limit: i64, want: (i64, i64)) {
        let (mut processor, now) = (Processor::default(), Instant::START);
        let wait = (0..count).map(|_| processor.serve(now, Duration::millis(40), limit)).max();
        let used = processor.used(now + Duration::secs(1));
        assert_eq!((wait.unwrap().as_millis(), used.as_millis()), want);
    }

    #[test]
    fn what_fits_into_a_period_does_not_wait() {
        check(1, 500, (0, 40));
    }

    #[test]
    fn more_waits_and_uses_the_limit() {
        check(1, 100, (300, 40));
        check(50, 500, (3_900, 500));
        check(9_999, 500, (10_000, 500));
    }
}
