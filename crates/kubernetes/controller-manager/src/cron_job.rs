//! The CronJob controller: creates Jobs on a schedule.
//!
//! Upstream: `pkg/controller/cronjob/cronjob_controllerv2.go`.
//!
//! Known deviations:
//! - A new Job is added to `status.active` when it appears in the cache, not from the create
//!   response.
//! - A Job that isn't in the cache counts as missing, without a live read.

use std::sync::Arc;

use api::batch::v1::{CronJob, CronJobStatus, Job};
use api::core::v1::ObjectReference;
use api::cron::{self, Schedule, zone::Zone};
use api::evidence::{Detail, Outcome};
use api::meta::v1::{DeleteOptions, ObjectMeta};
use api::object::{Key, Kind, KindInfo};
use api::time::Time;
use api::well_known::SCHEDULED_TIMESTAMP;
use base::{HashSet, Instant, Str, list, lit};
use client::owner::{controller_reference, reference_to};
use client::{Comparison, Cx, Delta, Enqueue, EventSpec, Plan, Reconcile, Reconciled, Write};

use crate::claim::is_kind;
use missed::{Missed, most_recent};

pub mod missed;

/// How often the controller may check a schedule, according to Kubernetes' documentation.
const CHECK_SECONDS: i64 = 10;

/// The CronJob controller.
#[derive(Clone, Default)]
pub struct CronJobs;

impl Reconcile for CronJobs {
    fn name(&self) -> &'static str {
        "cronjob-controller"
    }

    fn watches(&self) -> Vec<&'static KindInfo> {
        vec![CronJob::INFO, Job::INFO]
    }

    fn on_delta(&mut self, _cx: &Cx<'_>, delta: &Delta, queue: &mut Enqueue) {
        if delta.is::<CronJob>() {
            return queue.add(delta.key());
        }
        let owner = delta.meta().controller();
        if let Some(owner) =
            owner.filter(|owner| is_kind::<CronJob>(&owner.kind, &owner.api_version))
        {
            queue.named(delta.meta().namespace.clone(), owner.name.clone());
        }
    }

    fn reconcile(&mut self, cx: &Cx<'_>, key: &Key) -> Reconciled {
        let Some(cron) = cx.cron_jobs().get(key) else { return Reconciled::done() };
        let mut jobs: Vec<&Job> = cx.jobs().owned_by(&cron.metadata.uid).collect();
        base::sort::by_key(&mut jobs, |job| job.metadata.creation_timestamp);
        let mut sync = Sync {
            cx: *cx,
            cron,
            status: (*cron.status).clone(),
            deleted: HashSet::default(),
            plan: Plan::settled(),
            jobs,
        };

        let schedule = sync.parse();
        sync.sync_active_jobs(schedule.as_ref().ok());
        let outcome = match schedule {
            Ok(schedule) => sync.start(&schedule),
            Err(outcome) => outcome,
        };
        sync.clean_up();

        if *cron.status != sync.status {
            let status = Arc::new(sync.status);
            sync.plan.status(CronJob { status, ..cron.clone() });
        }
        sync.plan.ends(outcome)
    }
}

/// The state of one CronJob reconcile.
struct Sync<'a> {
    cx: Cx<'a>,
    cron: &'a CronJob,
    status: CronJobStatus,
    /// The CronJob's Jobs, oldest first.
    jobs: Vec<&'a Job>,
    /// UIDs of the Jobs that the plan deletes.
    deleted: HashSet<Str>,
    plan: Plan,
}

impl Sync<'_> {
    /// Parses the schedule. Fails with the outcome if no Job may start.
    fn parse(&mut self) -> Result<Schedule, Outcome> {
        let cron = self.cron;
        let spec = &self.cron.spec;
        if cron.metadata.deletion_timestamp.is_some() {
            return Err(Outcome::DONE);
        }
        if spec.suspend == Some(true) {
            let message = "The CronJob is suspended, so it creates no Jobs.";
            return Err(
                Outcome::waiting(cron, "spec.suspend", message).with_detail(Detail::Suspended)
            );
        }

        if let Some(name) = &spec.time_zone
            && let Err(error) = Zone::named(name)
        {
            let message = format!("invalid timeZone: {name:?}: {error}");
            let refusal = Outcome::refused(cron, "spec.timeZone", "UnknownTimeZone", &message);
            self.plan.event(cron, "Warning", "UnknownTimeZone", message);
            return Err(refusal);
        }

        if spec.schedule.contains("TZ") {
            let link = "https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/";
            let message = format!(
                "CRON_TZ or TZ used in schedule {:?} is not officially supported, see {link} for more details",
                spec.schedule
            );
            self.plan.event(cron, "Warning", "UnsupportedSchedule", message);
        }

        match cron::of(&spec.schedule, spec.time_zone.as_ref()) {
            Ok(schedule) => Ok(schedule),
            Err(error) => {
                let message = format!("unparseable schedule: {:?} : {error}", spec.schedule);
                let refusal =
                    Outcome::refused(cron, "spec.schedule", "UnparseableSchedule", &message);
                self.plan.event(cron, "Warning", "UnparseableSchedule", message);
                Err(refusal)
            }
        }
    }

    fn position(&self, job: &ObjectMeta) -> Option<usize> {
        self.status.active.iter().position(|active| active.uid == job.uid)
    }

    /// Syncs `status.active` with the actual Jobs.
    fn sync_active_jobs(&mut self, schedule: Option<&Schedule>) {
        let due = schedule.and_then(|schedule| self.due(schedule, false));
        for job in self.jobs.clone() {
            // The history limit may delete the Job in this very reconcile.
            let outcome = job.finished_condition();
            if outcome.is_some_and(|outcome| outcome.type_ == "Complete") {
                let last = &mut self.status.last_successful_time;
                *last = (*last).max(job.status.completion_time);
            }

            match (self.position(&job.metadata), outcome) {
                (Some(index), Some(outcome)) => {
                    self.status.active.remove(index);
                    let name = &job.metadata.name;
                    let outcome = &outcome.type_;
                    let message = format!("Saw completed job: {name}, condition: {outcome}");
                    self.plan.event(self.cron, "Normal", "SawCompletedJob", message);
                }
                (None, None) => match due {
                    Some(at) if job.metadata.name == self.job_name(at) => {
                        self.note_started(job, at)
                    }
                    _ => {
                        let message = format!(
                            "Saw a job that the controller did not create or forgot: {}",
                            job.metadata.name
                        );
                        self.plan.event(self.cron, "Warning", "UnexpectedJob", message);
                    }
                },
                _ => {}
            }
        }

        // A Job that was deleted while it ran would otherwise block a `Forbid` CronJob forever.
        let job_uids: HashSet<Str> = self.jobs.iter().map(|job| job.metadata.uid.clone()).collect();
        let gone = self.status.active.iter().filter(|active| !job_uids.contains(&active.uid));
        for name in gone.map(|active| active.name.clone()).collect::<Vec<_>>() {
            let message = format!("Active job went missing: {name}");
            self.plan.event(self.cron, "Normal", "MissingJob", message);
        }
        self.status.active.retain(|active| job_uids.contains(&active.uid));
    }

    /// Marks a Job that an earlier reconcile created as active.
    fn note_started(&mut self, job: &Job, at: Instant) {
        let reference = reference_to(job);
        self.status.active.push(ObjectReference { ..reference });
        self.status.last_schedule_time = Some(Time::from(at));
    }

    /// Returns the most recent scheduled time that is due. With `record_events`, also reports
    /// problems.
    fn due(&mut self, schedule: &Schedule, record_events: bool) -> Option<Instant> {
        let cron = self.cron;
        match most_recent(cron, &self.status, self.cx.now, schedule, true) {
            Ok(recent) => {
                let at = recent.time.filter(|at| *at <= self.cx.now)?;
                if record_events && recent.missed == Missed::Many {
                    let message = "too many missed start times. Set or decrease \
                                   .spec.startingDeadlineSeconds or check clock skew";
                    self.plan.event(cron, "Warning", "TooManyMissedTimes", message);
                }
                Some(at)
            }
            Err(error) => {
                if record_events {
                    let text = &cron.spec.schedule;
                    let message = format!("invalid schedule schedule: {text} : {error}");
                    self.plan.event(cron, "Warning", "InvalidSchedule", message);
                }
                None
            }
        }
    }

    /// Starts the Job that is due and requeues for the next run.
    fn start(&mut self, schedule: &Schedule) -> Outcome {
        let cron = self.cron;
        let now = self.cx.now;
        let Some(at) = self.due(schedule, true) else {
            if let Err(error) = most_recent(cron, &self.status, now, schedule, true) {
                return Outcome::refused(
                    cron,
                    "spec.schedule",
                    "InvalidSchedule",
                    &error.to_string(),
                );
            }
            self.requeue_for_next_run(schedule);
            return self.idle_outcome(schedule);
        };

        let last_started = self.status.last_schedule_time.map(Instant::from);
        self.plan.compared(Comparison::Schedule { due: at, last_started });

        // Times that have missed the starting deadline are never returned, so upstream's
        // MissSchedule event can't occur.
        let name = self.job_name(at);
        let is_done = self.status.active.iter().any(|active| active.name == name)
            || self.status.last_schedule_time == Some(Time::from(at));
        let outcome = if is_done {
            Outcome::DONE
        } else if cron.spec.concurrency_policy == "Forbid" && !self.status.active.is_empty() {
            let message = "Not starting job because prior execution is running and concurrency \
                           policy is Forbid";
            self.plan.event(cron, "Normal", "JobAlreadyActive", message);
            Outcome::waiting(cron, "spec.concurrencyPolicy", message)
                .with_reason("JobAlreadyActive")
        } else {
            self.create(at, name)
        };

        self.requeue_for_next_run(schedule);
        outcome
    }

    /// Says why no Job starts, unless the CronJob is simply between two runs.
    fn idle_outcome(&self, schedule: &Schedule) -> Outcome {
        let (cron, now) = (self.cron, self.cx.now);
        let without_deadline = most_recent(cron, &self.status, now, schedule, false).ok();
        let has_missed = without_deadline.and_then(|it| it.time).is_some_and(|at| at <= now);
        let has_run = self.status.last_schedule_time.is_some();

        match cron.spec.starting_deadline_seconds {
            Some(seconds) if has_missed || !has_run && seconds < CHECK_SECONDS => {
                let message = format!(
                    "The controller skips every run that it doesn't start within \
                     startingDeadlineSeconds ({seconds} s)"
                );
                Outcome::waiting(cron, "spec.startingDeadlineSeconds", &message)
            }
            _ if !has_run => {
                let message =
                    "The CronJob has created no Job, because its schedule hasn't been due yet";
                Outcome::waiting(cron, "spec.schedule", message)
            }
            _ => Outcome::DONE,
        }
    }

    fn requeue_for_next_run(&mut self, schedule: &Schedule) {
        if let Some(wait) = missed::until_next(self.cron, &self.status, self.cx.now, schedule) {
            self.plan.again(wait);
        }
    }

    fn create(&mut self, at: Instant, name: Str) -> Outcome {
        let cron = self.cron;
        if cron.spec.concurrency_policy == "Replace" {
            let active: HashSet<Str> =
                self.status.active.iter().map(|active| active.uid.clone()).collect();
            for job in self.jobs.clone() {
                if active.contains(&job.metadata.uid) {
                    self.delete(job);
                }
            }
        }

        let existing = self.cx.jobs().named(&cron.metadata.namespace, &name);
        if existing.is_some() {
            // Another actor created the Job and is responsible for recording it.
            return Outcome::DONE;
        }

        let write = self.plan.create(job_for(cron, at, name));
        write.on_success(EventSpec::new(cron, "Normal", "SuccessfulCreate", "Created job {name}"));
        write.on_failure(EventSpec::new(
            cron,
            "Warning",
            "FailedCreate",
            "Error creating job: {error}",
        ));
        Outcome::DONE
    }

    fn delete(&mut self, job: &Job) {
        if !self.deleted.insert(job.metadata.uid.clone()) {
            return;
        }
        if let Some(index) = self.position(&job.metadata) {
            self.status.active.remove(index);
        }

        let background = Some(lit!("Background"));
        let options = DeleteOptions { propagation_policy: background, ..Default::default() };
        let mut write = Write::delete(job, options);
        let message = format!("Deleted job {}", job.metadata.name);
        write.on_success(EventSpec::new(self.cron, "Normal", "SuccessfulDelete", message));
        write.on_failure(EventSpec::new(
            self.cron,
            "Warning",
            "FailedDelete",
            "Deleted job: {error}",
        ));
        self.plan.batch(vec![write]);
    }

    /// Deletes the oldest finished Jobs beyond the history limits.
    fn clean_up(&mut self) {
        let spec = &self.cron.spec;
        let limits = [
            ("Complete", spec.successful_jobs_history_limit),
            ("Failed", spec.failed_jobs_history_limit),
        ];

        for (outcome, limit) in limits {
            let Some(limit) = limit.and_then(|limit| usize::try_from(limit).ok()) else { continue };
            let mut ended: Vec<&Job> = self.jobs.clone();
            ended.retain(|job| {
                job.finished_condition().is_some_and(|condition| condition.type_ == outcome)
            });
            base::sort::by_key(&mut ended, |job| {
                let start = job.status.start_time;
                (start.is_none(), start, job.metadata.name.clone())
            });

            let surplus = ended.len().saturating_sub(limit);
            ended.truncate(surplus);
            ended.into_iter().for_each(|job| self.delete(job));
        }
    }

    /// Names a Job after its scheduled time, so that a retry can't start the same run twice.
    fn job_name(&self, at: Instant) -> Str {
        format!("{}-{}", self.cron.metadata.name, at.unix_seconds() / 60).into()
    }
}

/// Builds the Job for a scheduled time.
fn job_for(cron: &CronJob, at: Instant, name: Str) -> Job {
    let template = &cron.spec.job_template;
    let zone = cron.spec.time_zone.as_ref().and_then(|name| Zone::named(name).ok());
    let mut annotations = template.metadata.annotations.clone();
    annotations.insert(SCHEDULED_TIMESTAMP, zone.unwrap_or_default().format(at).into());
    Job {
        metadata: Arc::new(ObjectMeta {
            name,
            namespace: cron.metadata.namespace.clone(),
            labels: template.metadata.labels.clone(),
            annotations,
            owner_references: list![controller_reference(cron)],
            ..ObjectMeta::default()
        }),
        spec: Arc::new(template.spec.clone()),
        ..Job::default()
    }
}

#[cfg(test)]
mod tests;
