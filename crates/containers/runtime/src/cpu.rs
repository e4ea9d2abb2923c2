//! CPU accounting and throttling for a container. Simulates the Linux CFS bandwidth controller.
//!
//! Known deviations:
//! - The containers' shares of a contended node are recomputed every ten seconds.
//! - Throttling slows requests, scripts and server startup, but not fixed-duration programs.
//! - No request waits longer than [`WAIT_MAX`].
//! - The counters of `cpu.stat` apply the current limit to the container's whole life. Every period
//!   counts, even an idle one, and all time is user time.

use base::{Duration, Instant};

use crate::container::Settings;

/// The CFS period. One period's quota can be used in a burst.
const PERIOD: Duration = Duration::millis(100);
/// The longest pause that doesn't interrupt a run of work.
const PAUSE_MAX: Duration = Duration::millis(10);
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

/// A container's CPU usage since its start.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct CpuUsage {
    pub age: Duration,
    pub used: Duration,
    /// The constant load that it would have without a limit, in millicores.
    pub load: i64,
    /// The number of periods that requests or scripts have filled.
    pub busy_periods: i64,
}

impl CpuUsage {
    /// Returns the text of `cpu.stat` for a limit in millicores. Without one, the kernel counts no periods.
    pub fn stat(&self, limit: Option<i64>) -> String {
        let (mut periods, mut throttled, mut throttled_micros) = (0, 0, 0);
        if let Some(limit) = limit {
            periods = self.age.0 / PERIOD.0;
            let quota_micros = (limit.saturating_mul(PERIOD.0) / 1_000).max(1);

            // A period that was lost to other containers didn't use up its quota.
            let busy = if self.load > limit { periods } else { self.busy_periods };
            throttled = busy.min(periods).min(self.used.0 / quota_micros);

            // Each waiting thread wants a whole CPU.
            let wanted = (self.load.max(limit + 1) + 999) / 1_000 * 1_000;
            throttled_micros = throttled.saturating_mul((wanted - limit) * PERIOD.0 / 1_000);
        }

        let used_micros = self.used.0;
        format!(
            "usage_usec {used_micros}\nuser_usec {used_micros}\nsystem_usec 0\nnr_periods {periods}\n\
             nr_throttled {throttled}\nthrottled_usec {throttled_micros}\nnr_bursts 0\nburst_usec 0\n"
        )
    }
}

/// Queued work that is processed at a constant rate.
#[derive(Clone, Copy, Debug, Default)]
struct Backlog {
    until: Instant,
    milli: i64,
    /// When the current run of work began.
    since: Instant,
    /// The number of whole periods in the earlier runs.
    earlier_periods: i64,
}

impl Backlog {
    /// Adds work to the backlog. It gets half of the limit while the `other` backlog is busy.
    fn with(self, now: Instant, cost: Duration, limit: i64, other: Backlog) -> Backlog {
        let milli = if other.until > now + PERIOD { limit / 2 } else { limit }.clamp(1, 1 << 20);
        let until = self.until.max(now) + Duration(cost.0 * 1_000 / milli);
        if now > self.until + PAUSE_MAX {
            return Backlog { until, milli, since: now, earlier_periods: self.busy_periods(now) };
        }
        Backlog { until, milli, ..self }
    }

    fn busy_periods(self, now: Instant) -> i64 {
        self.earlier_periods + (self.until.min(now) - self.since).0.max(0) / PERIOD.0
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

    /// Returns the number of periods in which work has waited for the quota.
    pub(crate) fn busy_periods(&self, now: Instant, limit: i64) -> i64 {
        // A script has one thread, which a whole CPU doesn't hold back.
        let of_scripts = if limit < 1_000 { self.scripts.busy_periods(now) } else { 0 };
        of_scripts.max(self.requests.busy_periods(now))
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
