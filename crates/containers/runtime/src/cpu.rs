//! CPU accounting and throttling for a container. Simulates the Linux CFS bandwidth controller.
//!
//! Known deviations:
//! - The containers' shares of a contended node are recomputed every ten seconds.
//! - Throttling slows requests, scripts and server startup, but not fixed-duration programs.
//! - No request waits longer than [`WAIT_MAX`].

use base::{Duration, Instant};

use crate::container::Settings;

/// The CFS period. One period's quota can be used in a burst.
const PERIOD: Duration = Duration::millis(100);
/// The maximum throttling delay of a request.
pub const WAIT_MAX: Duration = Duration::secs(10);

/// A container's CPU usage and backlog. Limits are in millicores.
#[derive(Clone, Debug, Default)]
pub struct CpuAccount {
    /// The total CPU time demanded, including work that is still queued.
    asked: Duration,
    requests: Backlog,
    scripts: Backlog,
    /// The time of the last sample, and the CPU time used until then.
    sampled: (Instant, Duration),
    /// The part of the constant load that didn't get a CPU: the total up to a time, and the rate since.
    denied: (Duration, Instant, i64),
}

/// Returns the millicores that a container can use, given the node's level of contention.
pub(crate) fn share(set: &Settings, level: Option<f64>) -> i64 {
    level.map_or(set.cpu, |level| set.cpu.min((level * set.cpu_weight as f64) as i64).max(1))
}

/// Queued work that is processed at a constant rate.
#[derive(Clone, Copy, Debug, Default)]
struct Backlog {
    until: Instant,
    milli: i64,
}

impl Backlog {
    /// Adds work to the backlog. It gets half of the limit while the `other` backlog is busy.
    fn with(self, now: Instant, cost: Duration, limit: i64, other: Backlog) -> Backlog {
        let milli = if other.until > now + PERIOD { limit / 2 } else { limit }.clamp(1, 1 << 20);
        Backlog { until: self.until.max(now) + Duration(cost.0 * 1_000 / milli), milli }
    }

    fn left(self, now: Instant) -> Duration {
        Duration((self.until.max(now) - now).0 * self.milli / 1_000)
    }
}

impl CpuAccount {
    /// Charges the CPU cost of a request and returns its throttling delay.
    pub fn serve(&mut self, now: Instant, cost: Duration, limit: i64) -> Duration {
        if self.wait(now) < WAIT_MAX {
            self.requests = self.requests.with(now, cost, limit, self.scripts);
            self.asked = self.asked + cost;
        }
        self.wait(now).min(WAIT_MAX)
    }

    /// Returns the current throttling delay for requests.
    pub fn wait(&self, now: Instant) -> Duration {
        self.requests.until.max(now + PERIOD) - (now + PERIOD)
    }

    /// Returns when scripts would finish `cost` more CPU time.
    pub fn computed(&self, now: Instant, cost: Duration, limit: i64) -> Instant {
        self.scripts.with(now, cost, limit, self.requests).until
    }

    /// Charges CPU time used by scripts.
    pub fn compute(&mut self, now: Instant, cost: Duration, limit: i64) {
        self.scripts = self.scripts.with(now, cost, limit, self.requests);
        self.asked = self.asked + cost;
    }

    /// Charges CPU time without delaying anything.
    pub fn charge(&mut self, cost: Duration) {
        self.asked = self.asked + cost;
    }

    /// Returns the average usage in millicores since the last call, or since `started`.
    pub fn sample(&mut self, now: Instant, started: Instant) -> i64 {
        let millicores = self.since_sample(now, started);
        self.sampled = (now, self.used(now));
        millicores
    }

    /// Returns what [`CpuAccount::sample`] would, without taking a sample.
    pub fn since_sample(&self, now: Instant, started: Instant) -> i64 {
        let (since, before) = self.sampled;
        (self.used(now) - before).0.max(0) * 1_000 / now.since(since.max(started)).0.max(PERIOD.0)
    }

    /// Moves a sample taken at `from` to `to`, for an account that used no CPU in between.
    pub fn postpone_sample(&mut self, from: Instant, to: Instant) {
        if self.sampled.0 == from {
            self.sampled.0 = to;
        }
    }

    /// Returns whether any work is still queued.
    pub fn has_backlog(&self, now: Instant) -> bool {
        self.requests.until.max(self.scripts.until) > now
    }

    /// Sets how many millicores of the constant load get no CPU from now on.
    pub fn deny(&mut self, now: Instant, milli: i64) {
        self.denied = (self.denied(now), now, milli);
    }

    /// Returns how much of the constant load got no CPU up to `now`.
    pub fn denied(&self, now: Instant) -> Duration {
        let (total, since, milli) = self.denied;
        if milli == 0 { total } else { total + Duration(now.since(since).0 * milli / 1_000) }
    }

    /// Returns the CPU time consumed up to `now`.
    pub fn used(&self, now: Instant) -> Duration {
        (self.asked - self.requests.left(now) - self.scripts.left(now)).max(Duration::ZERO)
    }
}

impl nodejs::Cpu for CpuAccount {
    fn serve(&mut self, now: Instant, cost: Duration, limit: i64) -> Duration {
        CpuAccount::serve(self, now, cost, limit)
    }

    fn compute(&mut self, now: Instant, cost: Duration, limit: i64) {
        CpuAccount::compute(self, now, cost, limit);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Sends `count` simultaneous 40 ms requests, then checks the longest delay and the CPU time
    /// used after one second, in milliseconds.
    fn check(count: usize, limit: i64, want: (i64, i64)) {
        let (mut cpu, now) = (CpuAccount::default(), Instant::START);
        let wait = (0..count).map(|_| cpu.serve(now, Duration::millis(40), limit)).max();
        let used = cpu.used(now + Duration::secs(1));
        assert_eq!((wait.unwrap().as_millis(), used.as_millis()), want);
    }

    #[test]
    fn work_within_one_period_is_not_throttled() {
        check(1, 500, (0, 40));
    }

    #[test]
    fn a_postponed_sample_equals_the_samples_that_were_skipped() {
        let at = |seconds| Instant::START + Duration::secs(seconds);
        let (mut sampled, mut skipped) = (CpuAccount::default(), CpuAccount::default());
        for seconds in [10, 20, 30] {
            sampled.sample(at(seconds), at(0));
        }
        skipped.sample(at(10), at(0));
        skipped.postpone_sample(at(10), at(30));
        for account in [&mut sampled, &mut skipped] {
            account.charge(Duration::secs(5));
            assert_eq!(account.sample(at(40), at(0)), 500);
        }
    }

    #[test]
    fn excess_work_is_throttled_to_the_limit() {
        check(1, 100, (300, 40));
        check(50, 500, (3_900, 500));
        check(9_999, 500, (10_000, 500));
    }
}
