//! The Job controller: runs Pods until enough have succeeded or too many have failed.
//!
//! Upstream: `pkg/controller/job/job_controller.go`.
//!
//! Known deviations:
//! - The status isn't written while deleting a Pod or removing its finalizer keeps failing, nor
//!   while the controller waits to see its own Pod changes.
//! - Adoption doesn't first reread the Job from the API server.
//! - Workloads and PodGroups (alpha) aren't created.

use std::sync::Arc;

use api::batch::v1::{Job, JobCondition, JobStatus};
use api::core::v1::Pod;
use api::evidence::Outcome;
use api::object::{Key, Kind, KindInfo};
use api::selector::Selector;
use api::wire::{Verb, time_of};
use base::{BTreeMap, BTreeSet, Duration, HashMap, HashSet, Str};
use client::owner::selects;
use client::{Cx, Delta, Enqueue, EventSpec, Failure, Plan, Reconcile, Reconciled};

use crate::claim;

pub mod backoff;
mod claimed;
pub mod indexes;
pub mod orphans;
pub mod policy;
mod scale;
mod track;

use indexes::{Indexes, index_of};

/// The finalizer that keeps a finished Pod until the Job status counts it.
pub const TRACKING: &str = "batch.kubernetes.io/job-tracking";

/// The maximum number of Pods created or deleted per reconcile.
const BURST_MAX: usize = 500;

/// How long Pod and status changes are batched before a reconcile.
const BATCH: Duration = Duration::secs(1);

/// The Job controller.
#[derive(Clone, Default)]
pub struct Jobs {
    /// Recent failures by Job.
    records: HashMap<Key, backoff::Record>,
}

impl Reconcile for Jobs {
    fn name(&self) -> &'static str {
        "job-controller"
    }

    fn watches(&self) -> Vec<&'static KindInfo> {
        vec![Job::INFO, Pod::INFO]
    }

    fn on_delta(&mut self, cx: &Cx<'_>, delta: &Delta, queue: &mut Enqueue) {
        if delta.is::<Job>() {
            let is_same_spec = match (delta.before::<Job>(), delta.after::<Job>()) {
                (Some(old), Some(new)) => old.metadata.generation == new.metadata.generation,
                _ => false,
            };
            return if is_same_spec {
                queue.after(delta.key(), BATCH)
            } else {
                queue.add(delta.key())
            };
        }

        let mut owners = Enqueue::default();
        claim::owners_of::<Job>(cx, delta, &mut owners, |job, meta| {
            selector_of(job).is_some_and(|selector| selects(&selector, meta))
        });
        for key in owners.drain() {
            queue.after(key, BATCH);
        }
    }

    fn reconcile(&mut self, cx: &Cx<'_>, key: &Key) -> Reconciled {
        let (plan, outcome) = self.sync(cx, key, true);
        plan.ends(outcome)
    }

    fn failed(&mut self, cx: &Cx<'_>, key: &Key, failure: &Failure) -> Plan {
        match failure.request.verb {
            Verb::Create(_) => self.sync(cx, key, false).0,
            _ => Plan::settled(),
        }
    }

    fn reset(&mut self) {
        self.records.clear();
    }

    fn backoff(&self) -> (Duration, Duration) {
        (Duration::secs(1), Duration::mins(1))
    }
}

impl Jobs {
    /// Reconciles a Job. If `scale` is false, it only updates the status.
    fn sync(&mut self, cx: &Cx<'_>, key: &Key, scale: bool) -> (Plan, Outcome) {
        let Some(job) = cx.jobs().get(key) else {
            self.records.remove(key);
            return (Plan::settled(), Outcome::DONE);
        };

        if has_other_manager(job) {
            let message =
                "The Job controller leaves the Job to the controller that managedBy names";
            return (Plan::settled(), Outcome::waiting(job, "spec.managedBy", message));
        }
        if job.has_finished() {
            self.records.remove(key);
            return (Plan::settled(), Outcome::DONE);
        }
        let Some(selector) = selector_of(job) else {
            return (Plan::settled(), crate::claim::invalid_selector(job));
        };

        // A Job that was recreated under the same name starts without a backoff.
        let record = self.records.entry(key.clone()).or_default();
        if record.uid != job.metadata.uid {
            *record = backoff::Record::new(job.metadata.uid.clone());
        }

        let mut plan = Plan::settled();
        let pods = claimed::pods(cx, job, &selector, &mut plan);
        let mut sync = Sync::new(*cx, job, pods, plan);
        let (succeeded, failed) = sync.count();
        record.note(&succeeded, &failed);
        sync.wait = record.remaining(cx.now);
        let outcome = sync.run(scale);
        (sync.plan, outcome)
    }
}

/// The state of one Job reconcile.
struct Sync<'a> {
    cx: Cx<'a>,
    /// The cached Job.
    job: &'a Job,
    /// The new status.
    status: JobStatus,
    pods: Vec<Arc<Pod>>,
    /// The Pods that are neither terminal nor being deleted.
    active: Vec<Arc<Pod>>,
    plan: Plan,
    /// How long to wait before failed Pods are replaced.
    wait: Duration,
    succeeded: i32,
    failed: i32,
    /// The status counts as they will be once the plan has run.
    active_count: i32,
    ready: i32,
    terminating: i32,
    /// The Job's interim or final (`Complete`, `Failed`) condition.
    finished: Option<JobCondition>,
    succeeded_before: Indexes,
    succeeded_indexes: Indexes,
    failed_indexes: Option<Indexes>,
    /// Failed Pods that hold their index's failure count. Each is kept until its replacement
    /// exists.
    kept: BTreeMap<i32, Arc<Pod>>,
    /// The event to record once the status is written.
    pending_event: Option<EventSpec>,
}

impl<'a> Sync<'a> {
    fn new(cx: Cx<'a>, job: &'a Job, pods: Vec<Arc<Pod>>, plan: Plan) -> Sync<'a> {
        let active: Vec<Arc<Pod>> = pods.iter().filter(|pod| pod.is_active()).cloned().collect();
        let count = |pods: &[Arc<Pod>], test: fn(&Pod) -> bool| {
            pods.iter().filter(|pod| test(pod)).count() as i32
        };

        let mut status = (*job.status).clone();
        status.uncounted_terminated_pods.get_or_insert_default();
        if status.start_time.is_none() && !is_suspended(job) {
            status.start_time = Some(time_of(cx.now));
        }

        Sync {
            job,
            status,
            ready: count(&active, Pod::is_ready),
            terminating: count(&pods, Pod::is_terminating),
            active_count: active.len() as i32,
            pods,
            active,
            plan,
            wait: Duration::ZERO,
            succeeded: 0,
            failed: 0,
            finished: None,
            succeeded_before: Indexes::default(),
            succeeded_indexes: Indexes::default(),
            failed_indexes: None,
            kept: BTreeMap::new(),
            pending_event: None,
            cx,
        }
    }

    /// Counts finished Pods, and returns those that the status doesn't include yet.
    fn count(&mut self) -> (Vec<&Pod>, Vec<&Pod>) {
        let job = self.job;
        let none = Default::default();
        let uncounted = job.status.uncounted_terminated_pods.as_deref().unwrap_or(&none);
        let succeeded = newly_finished(job, &self.pods, &uncounted.succeeded, &|pod| {
            pod.status.phase == "Succeeded"
        });
        let failed =
            newly_finished(job, &self.pods, &uncounted.failed, &|pod| policy::has_failed(job, pod));

        let counted =
            failed.iter().filter(|pod| policy::verdict(job, pod) != policy::Verdict::Ignore);
        self.failed = job.status.failed + (counted.count() + uncounted.failed.len()) as i32;
        self.succeeded =
            job.status.succeeded + (succeeded.len() + uncounted.succeeded.len()) as i32;
        (succeeded, failed)
    }

    fn run(&mut self, scale: bool) -> Outcome {
        self.finished = self.interim();
        if is_indexed(self.job) {
            self.count_indexes();
        }

        let outcome = if self.finished.is_some() {
            self.delete_active();
            Outcome::DONE
        } else {
            self.scale(scale)
        };

        self.status.active = self.active_count;
        self.status.ready = Some(self.ready);
        self.status.terminating = Some(self.terminating);
        self.track();
        if self.finished.is_some() && self.terminating > 0 {
            let message = "The Job gets its final condition once its Pods have terminated";
            return Outcome::waiting(self.job, "status.terminating", message);
        }
        outcome
    }

    fn condition(&self, type_: &'static str, reason: &str, message: &str) -> JobCondition {
        condition(self.cx, type_, "True", reason, message)
    }

    /// Returns the interim condition if the Job's outcome is decided, without considering indexes.
    fn interim(&mut self) -> Option<JobCondition> {
        let job = self.job;
        let now = self.cx.now;

        // An outcome that is in the status is final, whatever the remaining Pods do.
        if let Some(met) = find(&job.status.conditions, "SuccessCriteriaMet") {
            return Some(met.clone());
        }
        if let Some(target) = find(&job.status.conditions, "FailureTarget") {
            return Some(self.condition("Failed", &target.reason, &target.message));
        }

        if let Some(message) = policy::job_failure(job, self.pods.iter().map(|pod| &**pod)) {
            return Some(self.condition("FailureTarget", "PodFailurePolicy", &message));
        }

        let limit = job.spec.backoff_limit.unwrap_or(6);
        if self.failed > limit || self.restarted_too_often(limit) {
            let message = "Job has reached the specified backoff limit";
            return Some(self.condition("FailureTarget", "BackoffLimitExceeded", message));
        }

        let deadline = job.spec.active_deadline_seconds.filter(|_| !is_suspended(job))?;
        let end = self.status.start_time?.instant() + Duration::secs(deadline);
        if end <= now {
            let message = "Job was active longer than specified deadline";
            return Some(self.condition("FailureTarget", "DeadlineExceeded", message));
        }
        self.plan.again(end - now);
        None
    }

    fn restarted_too_often(&self, limit: i32) -> bool {
        // With OnFailure, the kubelet restarts containers in place and the Pod doesn't fail, so the
        // restarts count toward the limit.
        if self.job.spec.template.spec.restart_policy != "OnFailure" {
            return false;
        }

        let is_live = |pod: &&Arc<Pod>| matches!(&*pod.status.phase, "Running" | "Pending");
        let containers = self.pods.iter().filter(is_live).flat_map(|pod| pod.statuses());
        let restarts: i32 = containers.map(|status| status.restart_count).sum();
        restarts > 0 && restarts >= limit
    }

    /// Works out which indexes have succeeded and failed, and whether that ends the Job.
    fn count_indexes(&mut self) {
        let job = self.job;
        let completions = job.spec.completions.unwrap_or(0);
        self.succeeded_before = Indexes::parse(&job.status.completed_indexes, completions);

        let tracked =
            || self.pods.iter().filter(|pod| is_tracked(pod) && has_valid_index(job, pod));
        let indexes_where = |test: &dyn Fn(&Pod) -> bool| -> BTreeSet<i32> {
            tracked().filter(|pod| test(pod)).filter_map(|pod| index_of(pod)).collect()
        };
        let new = indexes_where(&|pod| pod.status.phase == "Succeeded");
        self.succeeded_indexes = self.succeeded_before.with(&new);
        self.succeeded = self.succeeded_indexes.total();

        if job.spec.backoff_limit_per_index.is_some() {
            let before =
                Indexes::parse(job.status.failed_indexes.as_deref().unwrap_or(""), completions);
            let new =
                indexes_where(&|pod| policy::has_failed(job, pod) && policy::fails_index(job, pod));
            self.fail_by_index(before.with(&new));
            self.keep_last_failed();
        }

        if self.finished.is_none()
            && let Some(message) = policy::success(job, &self.succeeded_indexes)
        {
            self.finished = Some(self.condition("SuccessCriteriaMet", "SuccessPolicy", &message));
        }
    }

    fn fail_by_index(&mut self, failed: Indexes) {
        let spec = &self.job.spec;
        let total = failed.total();
        let completions = spec.completions.unwrap_or(0);
        if self.finished.is_none() {
            if spec.max_failed_indexes.is_some_and(|max| total > max) {
                let message = "Job has exceeded the specified maximal number of failed indexes";
                let reason = "MaxFailedIndexesExceeded";
                self.finished = Some(self.condition("FailureTarget", reason, message));
            } else if total > 0 && total + self.succeeded >= completions {
                let message = "Job has failed indexes";
                self.finished = Some(self.condition("FailureTarget", "FailedIndexes", message));
            }
        }
        self.failed_indexes = Some(failed);
    }

    /// Keeps the last failed Pod of each index that awaits a retry.
    fn keep_last_failed(&mut self) {
        let job = self.job;
        let active: HashSet<i32> = self.active.iter().filter_map(|pod| index_of(pod)).collect();
        let needs_no_retry = |index: i32| {
            self.succeeded_indexes.has(index)
                || self.failed_indexes.as_ref().is_some_and(|failed| failed.has(index))
                || active.contains(&index)
        };
        let rank = |pod: &Pod| {
            let (counted, ignored) = policy::index_failures(pod);
            (counted + ignored, backoff::finished_at(pod))
        };

        for pod in self.pods.iter().filter(|pod| is_tracked(pod) && has_valid_index(job, pod)) {
            let Some(index) = index_of(pod).filter(|index| !needs_no_retry(*index)) else {
                continue;
            };
            if policy::has_failed(job, pod)
                && self.kept.get(&index).is_none_or(|kept| rank(kept) <= rank(pod))
            {
                self.kept.insert(index, pod.clone());
            }
        }
    }
}

/// Returns the Pods with an outcome that still have the tracking finalizer, and whose UIDs aren't
/// `listed` in the status yet.
fn newly_finished<'a>(
    job: &Job,
    pods: &'a [Arc<Pod>],
    listed: &[Str],
    has_outcome: &dyn Fn(&Pod) -> bool,
) -> Vec<&'a Pod> {
    let listed: HashSet<&Str> = listed.iter().collect();
    pods.iter()
        .map(|pod| &**pod)
        .filter(|pod| {
            is_tracked(pod)
                && !listed.contains(&pod.metadata.uid)
                && has_valid_index(job, pod)
                && has_outcome(pod)
        })
        .collect()
}

/// Whether the Job has a `Complete` or `Failed` condition.
#[deprecated(note = "use `Job::has_finished`")]
pub fn is_finished(job: &Job) -> bool {
    job.has_finished()
}

/// Returns the `Complete` or `Failed` condition of a finished Job.
#[deprecated(note = "use `Job::finished_condition`")]
pub fn finished_condition(job: &Job) -> Option<&JobCondition> {
    job.finished_condition()
}

fn find<'a>(conditions: &'a [JobCondition], type_: &str) -> Option<&'a JobCondition> {
    conditions.iter().find(|condition| condition.type_ == type_ && condition.status == "True")
}

fn condition(cx: Cx<'_>, type_: &str, status: &str, reason: &str, message: &str) -> JobCondition {
    JobCondition {
        type_: type_.into(),
        status: status.into(),
        reason: reason.into(),
        message: message.into(),
        last_probe_time: Some(time_of(cx.now)),
        last_transition_time: Some(time_of(cx.now)),
    }
}

fn selector_of(job: &Job) -> Option<Selector> {
    Selector::of(job.spec.selector.as_ref()?).ok()
}

/// Whether `spec.managedBy` hands the Job to another controller.
fn has_other_manager(job: &Job) -> bool {
    job.spec.managed_by.as_ref().is_some_and(|name| name != "kubernetes.io/job-controller")
}

fn is_suspended(job: &Job) -> bool {
    job.spec.suspend == Some(true)
}

fn is_indexed(job: &Job) -> bool {
    job.spec.completion_mode.as_deref() == Some("Indexed")
}

/// Whether Pods are replaced only once they have failed, rather than when they start terminating.
fn only_replaces_failed(job: &Job) -> bool {
    let policy = job.spec.pod_replacement_policy.as_deref();
    policy == Some("Failed") || job.spec.pod_failure_policy.is_some()
}

fn is_tracked(pod: &Pod) -> bool {
    pod.metadata.finalizers.iter().any(|finalizer| finalizer == TRACKING)
}

/// Whether the Pod's completion index is in range. Always true for a non-indexed Job.
fn has_valid_index(job: &Job, pod: &Pod) -> bool {
    let end = job.spec.completions.unwrap_or(0);
    !is_indexed(job) || index_of(pod).is_some_and(|index| index < end)
}

#[cfg(test)]
mod tests;
