//! Counts finished Pods exactly once, by adding their UIDs to the Job status before removing their
//! finalizers.
//!
//! Upstream: `pkg/controller/job/job_controller.go`.

use std::sync::Arc;

use api::batch::v1::{Job, JobStatus};
use api::core::v1::Pod;
use api::evidence::Topic;
use base::{HashSet, Str};
use client::EventSpec;

use super::indexes::index_of;
use super::policy::{self, Verdict};
use super::{Sync, claimed, condition, find, has_valid_index, is_indexed, is_tracked};

/// The maximum number of Pods counted per reconcile.
const UNCOUNTED_MAX: usize = 500;

impl Sync<'_> {
    /// Writes the uncounted Pods to the status, removes their finalizers and then counts them.
    pub(super) fn track(&mut self) {
        let tracked = self.pods.iter().filter(|pod| is_tracked(pod));
        let mut tracked: HashSet<Str> = tracked.map(|pod| pod.metadata.uid.clone()).collect();
        count_freed(&mut self.status, &tracked);

        let (freed, is_full) = self.register();
        self.set_indexes();
        self.set_interim();
        let interim = self.status.clone();

        for pod in &freed {
            tracked.remove(&pod.metadata.uid);
        }
        count_freed(&mut self.status, &tracked);
        if !is_full {
            self.set_finished();
        }

        // The order of the writes matters. A Pod can disappear once its finalizer is gone, so the
        // status must have recorded it by then.
        let is_last = self.status == interim;
        if *self.job.status != interim {
            self.write(interim, is_last);
        }
        self.plan.batch(freed.iter().map(|pod| claimed::untrack(pod)).collect());
        if !is_last {
            self.write(self.status.clone(), true);
        }
    }

    fn write(&mut self, status: JobStatus, is_last: bool) {
        let job = Job { status: Arc::new(status), ..self.job.clone() };
        let write = self.plan.status(job);
        if is_last && let Some(pending_event) = self.pending_event.take() {
            write.on_success(pending_event);
        }
    }

    /// Adds finished Pods to `uncountedTerminatedPods`. Returns the Pods whose finalizer to remove,
    /// and whether there may be more.
    fn register(&mut self) -> (Vec<Arc<Pod>>, bool) {
        let job = self.job;
        let mut pods = self.pods.clone();
        if is_indexed(job) {
            base::sort::by_key(&mut pods, |pod| index_of(pod).unwrap_or(-1));
        }

        let job_has_failed = self.finished.as_ref().is_some_and(|finished| {
            finished.type_ != "SuccessCriteriaMet" && finished.type_ != "Complete"
        });
        let uncounted = self.status.uncounted_terminated_pods.get_or_insert_default();
        let listed: HashSet<Str> =
            uncounted.failed.iter().chain(&uncounted.succeeded).cloned().collect();

        let mut freed = Vec::new();
        let mut registered = 0;
        for pod in pods.iter().filter(|pod| is_tracked(pod)) {
            let uid = &pod.metadata.uid;
            let failed = policy::has_failed(job, pod);
            let succeeded = pod.status.phase == "Succeeded";
            let is_kept = index_of(pod)
                .and_then(|index| self.kept.get(&index))
                .is_some_and(|kept| kept.metadata.uid == *uid);
            let releases_all = job.metadata.deletion_timestamp.is_some() || self.finished.is_some();
            if !(releases_all || succeeded || failed && !is_kept) {
                continue;
            }
            freed.push(pod.clone());

            if succeeded {
                // An indexed Job records successes in `completedIndexes`, which can't count one
                // twice.
                if is_indexed(job) {
                    registered += usize::from(has_valid_index(job, pod));
                } else if !listed.contains(uid) {
                    uncounted.succeeded.push(uid.clone());
                    registered += 1;
                }
            } else if (failed || job_has_failed)
                && !listed.contains(uid)
                && has_valid_index(job, pod)
                && policy::verdict(job, pod) != Verdict::Ignore
            {
                uncounted.failed.push(uid.clone());
                registered += 1;
            }

            if registered >= UNCOUNTED_MAX {
                return (freed, true);
            }
        }
        (freed, false)
    }

    fn set_indexes(&mut self) {
        if is_indexed(self.job) {
            self.status.succeeded = self.succeeded_indexes.total();
            self.status.completed_indexes = self.succeeded_indexes.text();
            self.status.failed_indexes = self.failed_indexes.as_ref().map(|failed| failed.text());
        }
    }

    /// Sets the interim condition, `FailureTarget` or `SuccessCriteriaMet`.
    fn set_interim(&mut self) {
        let Some(finished) = self.finished.take() else { return };
        let final_type = match &*finished.type_ {
            "FailureTarget" => "Failed",
            "SuccessCriteriaMet" => "Complete",
            _ => return self.finished = Some(finished),
        };

        let final_condition =
            condition(self.cx, final_type, "True", &finished.reason, &finished.message);
        if find(&self.status.conditions, &finished.type_).is_none() {
            self.status.conditions.push(finished);
        }
        self.finished = Some(final_condition);
    }

    /// Sets the final condition, once all Pods are counted and none is terminating.
    fn set_finished(&mut self) {
        let uncounted = self.status.uncounted_terminated_pods.as_deref();
        let has_uncounted =
            uncounted.is_some_and(|pods| !pods.failed.is_empty() || !pods.succeeded.is_empty());
        if has_uncounted || self.terminating > 0 {
            return;
        }

        let Some(finished) = self.finished.take() else { return };
        let job = self.job;
        if finished.type_ == "Complete" {
            self.status.completion_time = finished.last_transition_time;
            if job.spec.completions.is_some_and(|completions| self.status.succeeded > completions) {
                let message = "Too many succeeded pods running after completion count reached";
                self.plan.event(job, "Warning", "TooManySucceededPods", message);
            }
            self.pending_event = Some(EventSpec::new(job, "Normal", "Completed", "Job completed"));
        } else {
            let reason = finished.reason.clone();
            let message = finished.message.clone();
            self.plan.decided(job, Topic::Status, &reason, &message).field(match reason.as_str() {
                "DeadlineExceeded" => "spec.activeDeadlineSeconds",
                "PodFailurePolicy" => "spec.podFailurePolicy",
                "BackoffLimitExceeded" => "spec.backoffLimit",
                _ => "spec.backoffLimitPerIndex",
            });
            self.pending_event = Some(EventSpec::new(job, "Warning", reason, message));
        }
        self.status.conditions.push(finished);
    }
}

/// Moves Pods whose finalizer is gone from `uncountedTerminatedPods` to the counters.
fn count_freed(status: &mut JobStatus, tracked: &HashSet<Str>) {
    let Some(uncounted) = &mut status.uncounted_terminated_pods else { return };
    let count = |uids: &mut base::List<Str>| {
        let before = uids.len();
        uids.retain(|uid| tracked.contains(uid));
        (before - uids.len()) as i32
    };
    status.failed += count(&mut uncounted.failed);
    status.succeeded += count(&mut uncounted.succeeded);
}
