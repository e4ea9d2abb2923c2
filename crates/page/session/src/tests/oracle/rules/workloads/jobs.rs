//! The rules for Jobs and CronJobs.

use api::batch::v1::{CronJob, Job};
use api::core::v1::Pod;
use api::time::Time;
use base::{Duration, Instant};

use super::{named_subject, owned};
use crate::tests::oracle::api_objects::ApiObject;
use crate::tests::oracle::claim::{Check, Claim, ensure};

const SCHEDULED: &str = "batch.kubernetes.io/cronjob-scheduled-timestamp";

/// Returns when a Job got one of these conditions, with the condition's reason.
fn condition<'a>(job: &'a ApiObject, types: &[&str]) -> Option<(Instant, &'a str)> {
    let mut conditions = job.typed::<Job>().status.conditions.iter();
    let found = conditions.find(|it| it.status == "True" && types.contains(&it.type_.as_str()))?;
    Some((found.last_transition_time?.instant(), &found.reason))
}

fn ended(job: &ApiObject) -> Option<Instant> {
    condition(job, &["Complete", "Failed"]).map(|(at, _)| at)
}

fn count_pods(claim: &Claim<'_>, job: &ApiObject, statuses: &[&str]) -> usize {
    let pods = owned(claim, job, "pod").into_iter().filter(|pod| !pod.is_terminating());
    pods.filter(|pod| statuses.contains(&pod.column("Status").as_str())).count()
}

fn succeeded(claim: &Claim<'_>, job: &ApiObject) -> usize {
    count_pods(claim, job, &["Completed"]).max(job.typed::<Job>().status.succeeded as usize)
}

pub fn failed(claim: &Claim<'_>) -> Check {
    let failure = condition(named_subject(claim)?, &["Failed", "FailureTarget"]);
    claim.equals("reason", failure.ok_or("it hasn't failed")?.1)
}

pub fn complete(claim: &Claim<'_>) -> Check {
    let job = named_subject(claim)?;
    ensure(job.column("Status") == "Complete", "it isn't complete")?;
    claim.equals("succeeded", job.typed::<Job>().status.succeeded)
}

pub fn suspended(claim: &Claim<'_>) -> Check {
    ensure(named_subject(claim)?.typed::<Job>().spec.suspend == Some(true), "it isn't suspended")
}

pub fn no_parallelism(claim: &Claim<'_>) -> Check {
    ensure(named_subject(claim)?.typed::<Job>().spec.parallelism == Some(0), "it isn't 0")
}

pub fn blocked(claim: &Claim<'_>) -> Check {
    let (finished, running) = (claim.argument("finished"), claim.argument("running"));
    let is_blocked = |pod: &&ApiObject| {
        let statuses = &pod.typed::<Pod>().status.container_statuses;
        let state = |name: &str| statuses.iter().find(|it| it.name == name).map(|it| &it.state);
        state(finished).is_some_and(|it| it.terminated.is_some())
            && state(running).is_some_and(|it| it.running.is_some())
    };
    ensure(owned(claim, claim.subject()?, "pod").iter().any(is_blocked), "no Pod has both")
}

pub fn progress(claim: &Claim<'_>) -> Check {
    let job = claim.subject()?;
    claim.equals("completions", job.typed::<Job>().spec.completions.unwrap_or(0))?;
    claim.equals("done", succeeded(claim, job))?;
    claim.equals("running", count_pods(claim, job, &["Running", "NotReady"]))
}

pub fn unfinished(claim: &Claim<'_>) -> Check {
    let job = named_subject(claim)?;
    ensure(ended(job).is_none(), "it has finished")?;
    claim.equals("running", count_pods(claim, job, &["Running", "NotReady"]))
}

pub fn schedule_suspended(claim: &Claim<'_>) -> Check {
    ensure(
        named_subject(claim)?.typed::<CronJob>().spec.suspend == Some(true),
        "it isn't suspended",
    )
}

/// Returns the first scheduled time after `after`.
fn next_time(cron_job: &ApiObject, after: Instant) -> Option<Instant> {
    let spec = &cron_job.typed::<CronJob>().spec;
    api::cron::of(&spec.schedule, spec.time_zone.as_ref()).ok()?.next(after)
}

/// Returns the past scheduled time that the argument `time` names, which must have no Job.
fn time_without_job(claim: &Claim<'_>) -> Result<Instant, String> {
    let cron_job = claim.subject()?;
    let created = cron_job.object.meta().creation_timestamp.map(Time::instant);
    let times = std::iter::successors(created, |at| next_time(cron_job, *at)).skip(1);
    let is_named = |at: &Instant| Time::from(*at).to_string()[11..16] == *claim.argument("time");
    let at = times.take_while(|at| *at <= claim.cluster.now()).find(is_named);
    let at = at.ok_or("no run was due then")?;

    let is_for_it = |job: &&ApiObject| {
        let due = job.object.meta().annotations.get(SCHEDULED).and_then(|it| Time::parse(it).ok());
        due.map(Time::instant) == Some(at)
    };
    ensure(!owned(claim, cron_job, "job").iter().any(is_for_it), "that run has a Job")?;
    Ok(at)
}

/// Checks that `concurrencyPolicy` is Forbid, and that a Job ran from before `from` until `to`.
fn ensure_forbidden(claim: &Claim<'_>, from: Instant, to: Instant) -> Check {
    let cron_job = claim.subject()?;
    ensure(cron_job.typed::<CronJob>().spec.concurrency_policy == "Forbid", "it isn't Forbid")?;
    let was_running = |job: &&ApiObject| {
        job.object.meta().creation_timestamp.is_some_and(|created| created.instant() < from)
            && ended(job).is_none_or(|ended| ended >= to)
    };
    ensure(owned(claim, cron_job, "job").iter().any(was_running), "no Job was running")
}

pub fn run_skipped(claim: &Claim<'_>) -> Check {
    let at = time_without_job(claim)?;
    let last = claim.subject()?.typed::<CronJob>().status.last_schedule_time.map(Time::instant);
    let is_overtaken = last > Some(at)
        || next_time(claim.subject()?, at).is_some_and(|next| next <= claim.cluster.now());
    let deadline = claim.subject()?.typed::<CronJob>().spec.starting_deadline_seconds;
    let is_too_late = deadline.is_some_and(|it| at + Duration::secs(it) < claim.cluster.now());
    ensure(is_overtaken || is_too_late, "it can still start")?;
    ensure_forbidden(claim, at, at)
}

pub fn run_waiting(claim: &Claim<'_>) -> Check {
    let at = time_without_job(claim)?;
    let now = claim.cluster.now();
    ensure(next_time(claim.subject()?, at).is_none_or(|next| next > now), "a later run is due")?;
    ensure_forbidden(claim, at, now)
}

pub fn run_missed(claim: &Claim<'_>) -> Check {
    let at = time_without_job(claim)?;
    let last = claim.subject()?.typed::<CronJob>().status.last_schedule_time.map(Time::instant);
    ensure(last < Some(at), "a Job may have been created, and deleted since")
}

pub fn next_run(claim: &Claim<'_>) -> Check {
    let (cron_job, now) = (claim.subject()?, claim.cluster.now());
    ensure(cron_job.typed::<CronJob>().spec.suspend != Some(true), "it is suspended")?;
    let jobs = owned(claim, cron_job, "job");
    claim.equals("unfinished", jobs.iter().filter(|job| ended(job).is_none()).count())?;

    let left = next_time(cron_job, now).ok_or("no run is due")?.since(now).as_secs_f64();
    let (number, unit) = claim.argument("time").split_once(' ').ok_or("the time has no unit")?;
    let unit_secs = match unit {
        "s" => 1.0,
        "min" => 60.0,
        _ => 3_600.0,
    };
    let said: f64 = number.parse().map_err(|_| "the time is no number")?;
    ensure((left / unit_secs - said).abs() < 1.0, format_args!("it is due in {left} s"))
}

pub fn never_due(claim: &Claim<'_>) -> Check {
    ensure(next_time(claim.subject()?, claim.cluster.now()).is_none(), "a run is due")
}
