//! Puts the verdicts on workloads into the sentences that diagrams and Why? share.
//!
//! Each sentence is a plain fact, which is also true while a fault isn't listed in Problems yet.

use api::core::v1::Pod;
use api::{Kind as _, Object};
use base::Instant;
use diagnosis::verdict::{
    Autoscaler, AutoscalerState, CronJobState, CronJobVerdict, JobState, JobVerdict, Objects,
    PodState, Replicas, Utilization, Workload, WorkloadState,
};
use i18n::t;
use protocol::{Answer, Help, StatusIcon};

use crate::diagrams::cronjob::wording::{clock, format_duration};
use crate::diagrams::{help, in_namespace, marked, query};
use crate::logs;
use crate::status::workload_state;

/// Describes a workload that keeps Pods running. The icon is that of its badge.
pub fn workload(verdict: &Workload) -> Answer {
    let subject = &verdict.subject;
    let name = subject.name();
    let Replicas { desired, existing, up_to_date, up_to_date_ready, ready, available } =
        verdict.replicas;

    let mut help = Vec::new();
    let text = match &verdict.state {
        WorkloadState::Deleting => t!("summary-workload-deleting", name),
        WorkloadState::NotObserved => t!("summary-workload-not-observed", name, ready),
        WorkloadState::Paused => {
            help.push(command(t!("deployment-view-resume"), "rollout resume", subject, ""));
            t!("summary-workload-paused", name, up_to_date, existing)
        }
        WorkloadState::Rejected { .. } => t!("summary-workload-rejected", name),
        WorkloadState::Stalled => t!("summary-workload-stalled", name),
        WorkloadState::RollingOut => {
            let done = up_to_date_ready.min(desired);
            let old = ready - up_to_date_ready;
            t!("summary-workload-rolling-out", done, desired, old)
        }
        WorkloadState::TooManyPods => t!("summary-workload-surplus", name, existing, desired),
        WorkloadState::TooFewPods | WorkloadState::NotReady | WorkloadState::NotReported => {
            t!("summary-workload-ready-count", ready, desired)
        }
        WorkloadState::NotAvailable => {
            t!("summary-workload-not-available", count = ready - available)
        }
        WorkloadState::Held => t!("summary-workload-held", count = existing - up_to_date),
        WorkloadState::Empty if subject.info().kind == "DaemonSet" => {
            t!("summary-daemonset-no-node", name)
        }
        WorkloadState::Empty => {
            // A Deployment would scale its ReplicaSet back at once.
            if subject.meta().controller().is_none() {
                help.push(command(
                    t!("deployment-view-scale-up"),
                    "scale",
                    subject,
                    " --replicas=1",
                ));
            }
            t!("summary-workload-empty", name)
        }
        WorkloadState::Complete => t!("summary-workload-complete", desired),
    };
    Answer { help, ..marked(workload_state(verdict).mark, text) }
}

/// Describes a Job.
pub fn job(objects: &dyn Objects, verdict: &JobVerdict) -> Answer {
    let subject = &verdict.subject;
    let name = subject.name();
    match &verdict.state {
        JobState::Failed { reason, .. } => {
            let help = vec![after_failure(objects, subject)];
            Answer { help, ..marked(StatusIcon::Failed, t!("summary-job-failed", name, reason)) }
        }
        JobState::Complete => {
            let text = t!("summary-job-complete", name, succeeded = verdict.succeeded);
            marked(StatusIcon::Succeeded, text)
        }
        JobState::Deleting => {
            marked(StatusIcon::Terminating, t!("summary-workload-deleting", name))
        }
        JobState::Suspended => {
            let patch = r#" -p '{"spec":{"suspend":false}}'"#;
            let help = vec![command(t!("job-view-resume"), "patch", subject, patch)];
            Answer { help, ..marked(StatusIcon::Pending, t!("summary-job-suspended", name)) }
        }
        JobState::NoParallelism => {
            marked(StatusIcon::Plain, t!("summary-job-no-parallelism", name))
        }
        JobState::Blocked { finished, running } => Answer {
            why: t!("job-view-container-running-why").into(),
            ..marked(StatusIcon::NotReady, t!("summary-job-blocked", finished, running))
        },
        JobState::NotObserved | JobState::Running | JobState::Waiting => {
            let done = verdict.succeeded;
            let running = verdict.running();
            let text = match verdict.completions {
                Some(completions @ 2..) => t!("summary-job-progress", done, completions, running),
                _ => t!("summary-job-unfinished", name, running),
            };
            marked(StatusIcon::Creating, text)
        }
    }
}

/// Suggests the logs of a Job's last failed Pod, or the Job's Events if no such log is left.
fn after_failure(objects: &dyn Objects, job: &Object) -> Help {
    let pods = objects.controlled_by(job, Pod::INFO);
    let failed =
        pods.iter().filter_map(Object::get).filter(|pod| PodState::of(pod) == PodState::Failed);
    let commands =
        failed.filter_map(|pod: &Pod| Some((pod.metadata.creation_timestamp, logs::command(pod)?)));

    match commands.max() {
        Some((_, line)) => query(t!("shared-view-show-logs"), line),
        None => Help {
            only_prints: true,
            ..command(t!("shared-view-describe-job"), "describe", job, "")
        },
    }
}

/// Describes a CronJob.
pub fn cron_job(verdict: &CronJobVerdict, now: Instant) -> Answer {
    let subject = &verdict.subject;
    let name = subject.name();
    match verdict.state {
        CronJobState::Deleting => {
            marked(StatusIcon::Terminating, t!("summary-workload-deleting", name))
        }
        CronJobState::Suspended => {
            marked(StatusIcon::Pending, t!("summary-cronjob-suspended", name))
        }
        CronJobState::Skipped(at) => {
            let patch = r#" -p '{"spec":{"concurrencyPolicy":"Allow"}}'"#;
            let help = vec![command(t!("cronjob-view-allow"), "patch", subject, patch)];
            let text = t!("summary-cronjob-skipped", time = clock(at));
            Answer { help, ..marked(StatusIcon::NotReady, text) }
        }
        CronJobState::Waiting(at) => {
            marked(StatusIcon::Pending, t!("summary-cronjob-waiting", time = clock(at)))
        }
        CronJobState::NotObserved(at) => {
            marked(StatusIcon::Pending, t!("summary-cronjob-missed", time = clock(at)))
        }
        CronJobState::Scheduled(at) => {
            let time = format_duration(at.since(now));
            let unfinished = verdict.unfinished();
            marked(StatusIcon::Plain, t!("summary-cronjob-next", time, unfinished))
        }
        CronJobState::NeverDue => marked(StatusIcon::Plain, t!("summary-cronjob-never")),
    }
}

/// Describes a HorizontalPodAutoscaler.
pub fn autoscaler(verdict: &Autoscaler) -> Answer {
    let desired = verdict.desired;
    let (mark, text) = match &verdict.state {
        AutoscalerState::Deleting => (
            StatusIcon::Terminating,
            t!("summary-workload-deleting", name = verdict.subject.name()),
        ),
        AutoscalerState::NotObserved => {
            (StatusIcon::Pending, t!("summary-hpa-not-observed").into())
        }
        AutoscalerState::Disabled => (StatusIcon::Plain, t!("summary-hpa-disabled").into()),
        AutoscalerState::Failed { reason, .. } => {
            (StatusIcon::NotReady, t!("summary-hpa-failed", reason))
        }
        AutoscalerState::AtMaximum => {
            (StatusIcon::NotReady, t!("summary-hpa-at-max", max = desired))
        }
        AutoscalerState::ScalingUp(measured) => {
            let Utilization { percent: used, target_percent: target, .. } = *measured;
            let resource = resource(measured);
            (StatusIcon::Creating, t!("summary-hpa-scaling-up", resource, used, target, desired))
        }
        AutoscalerState::Stabilizing { needed } => {
            let seconds = verdict.window_secs;
            (StatusIcon::Plain, t!("summary-hpa-stabilizing", needed, desired, seconds))
        }
        AutoscalerState::Steady(measured) => {
            let Utilization { percent: used, target_percent: target, .. } = *measured;
            let resource = resource(measured);
            (StatusIcon::Ready, t!("summary-hpa-steady", pods = desired, resource, used, target))
        }
        AutoscalerState::Active => (StatusIcon::Plain, t!("summary-hpa-active", desired)),
    };
    marked(mark, text)
}

fn resource(utilization: &Utilization) -> &'static str {
    if utilization.resource == "memory" { "RAM" } else { "CPU" }
}

/// Suggests a kubectl command about an object. `flags` is empty or starts with a space.
fn command(label: &str, verb: &str, object: &Object, flags: &str) -> Help {
    let kind = object.info().singular;
    let name = object.name();
    let namespace_flag = in_namespace(object.namespace());
    help(label, format!("kubectl {verb} {kind}/{name}{flags}{namespace_flag}"))
}
