//! Computes a CronJob's most recent and next scheduled times.
//!
//! Upstream: `pkg/controller/cronjob/utils.go`.

use api::batch::v1::{CronJob, CronJobStatus};
use api::cron::Schedule;
use api::time::Time;
use base::{Duration, Instant};

/// How many starts were missed, roughly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Missed {
    /// No start was missed, apart from the one that is due now.
    None,
    /// Up to a hundred.
    Few,
    /// More than a hundred.
    Many,
}

/// A summary of the scheduled times up to now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recent {
    /// The start of the period considered.
    pub earliest: Instant,
    /// The most recent scheduled time, if any.
    pub time: Option<Instant>,
    /// Roughly how many scheduled times were missed.
    pub missed: Missed,
}

/// The schedule never fires.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("time difference between two schedules is less than 1 second")]
pub struct Never;

/// How long after a scheduled time the controller reconciles.
const DELAY: Duration = Duration::millis(100);

/// The threshold between `Few` and `Many`.
const FEW_MAX: i64 = 100;

/// Finds the most recent scheduled time. With `deadline`, ignores times that have missed the
/// starting deadline.
///
/// The missed count is estimated from the first interval, so an irregular schedule can skip its
/// most recent time.
pub fn most_recent(
    cron: &CronJob,
    status: &CronJobStatus,
    now: Instant,
    schedule: &Schedule,
    deadline: bool,
) -> Result<Recent, Never> {
    let created = cron.metadata.creation_timestamp.map(Time::instant).unwrap_or_default();
    let mut earliest = status.last_schedule_time.map_or(created, Time::instant);
    if let Some(seconds) = cron.spec.starting_deadline_seconds.filter(|_| deadline) {
        earliest = earliest.max(now - Duration::secs(seconds));
    }

    let found = |time, missed| Ok(Recent { earliest, time, missed });
    let first = schedule.next(earliest).ok_or(Never)?;
    if now < first {
        return found(None, Missed::None);
    }
    let second = schedule.next(first);
    if second.is_some_and(|second| now < second) {
        return found(Some(first), Missed::None);
    }

    // Jump close to the present, because a long outage can leave very many times to walk through.
    let interval_secs = (second.ok_or(Never)? - first).as_secs();
    if interval_secs < 1 {
        return Err(Never);
    }
    let count = (now - first).as_secs() / interval_secs + 1;
    let mut time = None;
    let mut next = schedule.next(first + Duration::secs((count - 2) * interval_secs));
    while let Some(at) = next.filter(|at| *at <= now) {
        time = Some(at);
        next = schedule.next(at);
    }

    let missed = if count > FEW_MAX { Missed::Many } else { Missed::Few };
    found(time, missed)
}

/// Returns the delay until the next reconcile, or `None` if the schedule never fires.
pub fn until_next(
    cron: &CronJob,
    status: &CronJobStatus,
    now: Instant,
    schedule: &Schedule,
) -> Option<Duration> {
    let from = match most_recent(cron, status, now, schedule, false) {
        Ok(Recent { time: Some(time), .. }) => time,
        Ok(Recent { earliest, missed: Missed::None, .. }) => earliest,
        _ => now,
    };
    Some(schedule.next(from)? + DELAY - now)
}
