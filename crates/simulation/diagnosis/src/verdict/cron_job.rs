//! The verdict on a CronJob: its Jobs, the scheduled times that got none, and the next time.

use api::batch::v1::{CronJob, Job};
use api::cron::Schedule;
use api::time::Time;
use api::well_known::SCHEDULED_TIMESTAMP;
use api::{Kind as _, Object};
use base::{Duration, Instant};

use super::{JobState, JobVerdict, Objects};
use crate::lookup::instant;

/// The number of past scheduled times that are checked for a missing Job.
const PAST_TIMES: usize = 5;
/// The time that the controller gets to create a Job before its run counts as missed.
const START_TOLERANCE: Duration = Duration::secs(5);

/// The verdict on a CronJob.
#[derive(Clone, Debug)]
pub struct CronJobVerdict {
    /// The CronJob.
    pub subject: Object,
    /// The first of the states that applies.
    pub state: CronJobState,
    /// Its Jobs, newest first.
    pub runs: Vec<Run>,
    /// The recent scheduled times that got no Job, oldest first.
    pub gaps: Vec<(Instant, Gap)>,
    /// The next scheduled time, even if the CronJob is suspended.
    pub next: Option<Instant>,
}

/// The state of a CronJob, in the order in which the states are checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CronJobState {
    /// The CronJob is being deleted.
    Deleting,
    /// The CronJob is suspended.
    Suspended,
    /// `concurrencyPolicy` skipped the run of this recent time.
    Skipped(Instant),
    /// The run of this time waits for the previous Job.
    Waiting(Instant),
    /// The controller hasn't acted on this time.
    NotObserved(Instant),
    /// The next run is due at this time.
    Scheduled(Instant),
    /// The schedule matches no time in the future.
    NeverDue,
}

/// A Job of a CronJob.
#[derive(Clone, Debug)]
pub struct Run {
    /// The verdict on the Job.
    pub job: JobVerdict,
    /// When the Job was created.
    pub begun: Instant,
    /// When it completed or failed.
    pub ended: Option<Instant>,
    /// The time that it was scheduled for. A manual Job has none.
    pub due: Option<Instant>,
}

/// The reason that a past scheduled time has no Job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gap {
    /// The Job will start when the previous one has finished.
    Waiting,
    /// `concurrencyPolicy` skipped it.
    Forbidden,
    /// The CronJob is suspended.
    Suspended,
    /// The reason is unknown.
    Missed,
}

impl CronJobVerdict {
    /// Returns the verdict on a CronJob, or `None` for another kind.
    pub fn of(objects: &dyn Objects, subject: &Object, now: Instant) -> Option<CronJobVerdict> {
        let cron = subject.get::<CronJob>()?;
        let jobs = objects.controlled_by(subject, Job::INFO);
        let mut runs: Vec<Run> = jobs.iter().filter_map(|job| Run::of(objects, job)).collect();
        base::sort::by_key(&mut runs, |run| std::cmp::Reverse(run.begun));

        let is_deleting = cron.metadata.deletion_timestamp.is_some();
        let schedule = api::cron::of(&cron.spec.schedule, cron.spec.time_zone.as_ref()).ok();
        let next = if is_deleting { None } else { schedule.as_ref().and_then(|it| it.next(now)) };
        let gaps = schedule.map(|schedule| gaps(cron, &schedule, &runs, now)).unwrap_or_default();

        let latest = |kind: Gap| gaps.iter().rfind(|(_, gap)| *gap == kind).map(|(at, _)| *at);
        let state = if is_deleting {
            CronJobState::Deleting
        } else if cron.spec.suspend == Some(true) {
            CronJobState::Suspended
        } else if let Some(at) = latest(Gap::Forbidden) {
            CronJobState::Skipped(at)
        } else if let Some(at) = latest(Gap::Waiting) {
            CronJobState::Waiting(at)
        } else if let Some(at) = latest(Gap::Missed) {
            CronJobState::NotObserved(at)
        } else {
            next.map_or(CronJobState::NeverDue, CronJobState::Scheduled)
        };
        Some(CronJobVerdict { subject: subject.clone(), state, runs, gaps, next })
    }

    /// Counts the Jobs that have neither completed nor failed.
    pub fn unfinished(&self) -> usize {
        self.runs.iter().filter(|run| run.ended.is_none()).count()
    }
}

impl Run {
    fn of(objects: &dyn Objects, object: &Object) -> Option<Run> {
        let Job { metadata, status, .. } = object.get()?;
        let job = JobVerdict::of(objects, object)?;
        let ended = match job.state {
            JobState::Failed { since, .. } => since,
            _ => status.completion_time.map(Time::instant),
        };

        let due = metadata.annotations.get(SCHEDULED_TIMESTAMP).and_then(|at| Time::parse(at).ok());
        let begun = instant(metadata.creation_timestamp);
        Some(Run { job, begun, ended, due: due.map(Time::instant) })
    }
}

fn gaps(cron: &CronJob, schedule: &Schedule, runs: &[Run], now: Instant) -> Vec<(Instant, Gap)> {
    let spec = &cron.spec;
    let created = cron.metadata.creation_timestamp.map(Time::instant);
    let last_started = cron.status.last_schedule_time.map(Time::instant);
    let times = past_times(schedule, now);

    // A manual Job isn't in the CronJob's list of active Jobs, so it blocks no run.
    let blockers =
        || runs.iter().filter(|run| spec.concurrency_policy == "Forbid" && run.due.is_some());
    let is_blocked = blockers().any(|run| run.ended.is_none());

    let gap = |at: Instant| {
        let has_started = last_started == Some(at) || runs.iter().any(|run| run.due == Some(at));
        if has_started || Some(at) <= created {
            return None;
        }

        let age = now.since(at);
        // An earlier schedule may have had a later run.
        let is_latest = times.last() == Some(&at) && Some(at) > last_started;
        let was_blocked = blockers().any(|run| run.begun < at && run.ended.unwrap_or(now) >= at);
        // The controller starts the most recent missed run, until `startingDeadlineSeconds` passes.
        let can_start = is_latest
            && spec.starting_deadline_seconds.is_none_or(|seconds| age.as_secs() <= seconds);

        if spec.suspend == Some(true) && Some(at) > last_started {
            Some(Gap::Suspended)
        } else if was_blocked && can_start {
            is_blocked.then_some(Gap::Waiting)
        } else if was_blocked {
            Some(Gap::Forbidden)
        } else {
            // An earlier time has probably only lost its Job to the history limit.
            (Some(at) > last_started && age > START_TOLERANCE).then_some(Gap::Missed)
        }
    };
    times.iter().filter_map(|at| Some((*at, gap(*at)?))).collect()
}

/// Returns about [`PAST_TIMES`] scheduled times up to `now`, oldest first.
fn past_times(schedule: &Schedule, now: Instant) -> Vec<Instant> {
    /// Bounds the search in a schedule whose intervals differ greatly.
    const STEPS_MAX: usize = 400;

    let Some(next) = schedule.next(now) else { return Vec::new() };
    let Some(interval) = schedule.next(next).map(|after| after.since(next)) else {
        return Vec::new();
    };

    let from = Instant(now.0 - interval.0.saturating_mul(PAST_TIMES as i64));
    let times = std::iter::successors(schedule.next(from), |at| schedule.next(*at));
    let mut times: Vec<Instant> = times.take_while(|at| *at <= now).take(STEPS_MAX).collect();
    times.split_off(times.len().saturating_sub(PAST_TIMES))
}
