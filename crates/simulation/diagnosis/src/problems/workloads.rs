//! Finds workloads that can't create Pods, stalled rollouts, failed Jobs and HPAs that can't scale.

use api::Object;
use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::autoscaling::v2::HorizontalPodAutoscaler;
use api::batch::v1::{CronJob, Job};
use api::core::v1::PodTemplateSpec;
use api::evidence::Topic;
use base::{Duration, HashSet, Str};
use i18n::t;
use protocol::StatusIcon;

use super::scan::{Backend, SETTLES_IN, Scan, subject};
use super::{Problem, Symptom};
use crate::lookup::{instant, top_controller};
use crate::references::missing_reference;
use crate::rules::autoscalers;
use crate::verdict::{
    AutoscalerState, JobState, JobVerdict, Replicas, Snapshot, Workload, WorkloadState,
};
use crate::wording::headline;
use crate::{Cause, FieldRef, Stage, findings_of};

const REVISION: &str = "deployment.kubernetes.io/revision";
/// How long a controller gets to create a missing Pod.
const CREATES_IN: Duration = Duration::secs(10);
/// How long new Pods take to report their first metrics.
const METRICS_IN: Duration = Duration::secs(90);

/// Reports the problems of all workloads.
pub fn scan(scan: &mut Scan<'_>) {
    let refusals = scan.cluster.evidence().filter(|it| it.evidence.topic == Topic::Admission);
    let owners = refusals.flat_map(|record| &record.evidence.subject.owner_references);
    let refused: HashSet<Str> = owners.map(|owner| owner.uid.clone()).collect();

    let objects = Snapshot::new(scan.cluster);

    scan.each::<ReplicaSet>().iter().for_each(|object| replica_set(scan, object));
    for object in &scan.each::<Deployment>() {
        let Some(Deployment { spec, .. }) = object.get() else { continue };
        workload(scan, &objects, object, &spec.template, &rollout);
    }

    // These kinds have no ReplicaFailure condition. A missing Pod counts only once the controller has
    // seen it, which the status shows.
    for object in &scan.each::<StatefulSet>() {
        let Some(StatefulSet { spec, status, .. }) = object.get() else { continue };
        workload(scan, &objects, object, &spec.template, &|scan, verdict| {
            // By default, a StatefulSet creates its next Pod only when the others are available.
            let Replicas { desired, available, .. } = verdict.replicas;
            let may_create = available == verdict.pods.existing();
            let is_short =
                i64::from(status.replicas.max(0)) < i64::from(desired) && available < desired;
            if is_short && may_create || is_refused(scan, verdict, &refused) {
                missing_pods(scan, object);
            }
        });
    }
    for object in &scan.each::<DaemonSet>() {
        let Some(DaemonSet { spec, status, .. }) = object.get() else { continue };
        workload(scan, &objects, object, &spec.template, &|scan, verdict| {
            // The status also lags behind a Pod that has just been created.
            let lacks_pod = verdict.replicas.existing < verdict.replicas.desired
                || verdict.state == WorkloadState::TooFewPods;
            let is_short =
                lacks_pod && status.current_number_scheduled < status.desired_number_scheduled;
            if is_short || is_refused(scan, verdict, &refused) {
                missing_pods(scan, object);
            }
        });
    }

    scan.each::<Job>().iter().for_each(|object| job(scan, &objects, object));
    for object in &scan.each::<CronJob>() {
        let Some(cron_job) = object.get::<CronJob>() else { continue };
        next_pod(scan, object, &cron_job.spec.job_template.spec.template);
    }
    scan.each::<HorizontalPodAutoscaler>().iter().for_each(|object| autoscaler(scan, object));
    scan.visits += objects.visits();
}

/// Returns whether the API server refuses a Pod that a workload lacks. The workload's status may not
/// show that. `refused` has the UIDs of the owners of all refused objects.
fn is_refused(scan: &Scan<'_>, verdict: &Workload, refused: &HashSet<Str>) -> bool {
    let Workload { subject, replicas, .. } = verdict;
    replicas.up_to_date < replicas.desired
        && refused.contains(&subject.meta().uid)
        && has_refusal(scan, subject)
}

fn has_refusal(scan: &Scan<'_>, workload: &Object) -> bool {
    findings_of(scan.cluster, workload).iter().any(|it| it.stage == Some(Stage::Admission))
}

/// Checks a workload that keeps Pods running. `check` reports the problems that only its kind has.
fn workload(
    scan: &mut Scan<'_>,
    objects: &Snapshot<'_>,
    object: &Object,
    template: &PodTemplateSpec,
    check: &dyn Fn(&mut Scan<'_>, &Workload),
) {
    // A verdict reads every Pod. If this status is out of date, a Pod or the controller has a problem.
    if let Some(replicas) = Workload::reported_complete(object) {
        if replicas > 0 {
            next_pod(scan, object, template);
        }
        return;
    }

    let Some(verdict) = Workload::of(objects, object, scan.cluster.now()) else { return };
    check(scan, &verdict);

    let cause = scan.cause_of(object);
    let lacks_ready_pods = verdict.replicas.ready < verdict.replicas.desired;
    if cause.is_none() && !verdict.is_settled() {
        let symptom = match verdict.state {
            WorkloadState::Paused => t!("problem-paused"),
            _ if lacks_ready_pods => t!("problem-not-ready"),
            _ => t!("problem-unfinished"),
        };
        scan.note_unsettled(object, symptom);
    }

    // Its Services aren't to blame for a lack of endpoints.
    if lacks_ready_pods {
        let meta = template.metadata.clone().into();
        let backend = Backend { meta, workload: Some(object.clone()), cause };
        scan.backends.entry(object.namespace().clone()).or_default().push(backend);
    }
    if verdict.replicas.ready > 0 {
        next_pod(scan, object, template);
    }
}

/// Reports a workload that couldn't start another Pod, unless one already fails to.
fn next_pod(scan: &mut Scan<'_>, object: &Object, template: &PodTemplateSpec) {
    let is_known =
        matches!(scan.symptom_of(object), Some(Symptom::Configuration | Symptom::StuckCreating));
    let since = scan.written(object.meta());
    if is_known || !scan.has_lasted(since, SETTLES_IN) {
        return;
    }
    let Some(missing) = missing_reference(scan.cluster, object.namespace(), &template.spec) else {
        return;
    };

    let title = t!("problem-missing-config", kind = missing.kind.kind);
    let impact = t!("problem-impact-config", workload = object.name(), name = missing.key.name);
    let cause = Cause::MissingForNextPod(missing.clone());
    let cause = Some(headline(&cause, &FieldRef::of(object, ""), ""));

    let problem = Problem::new(object, Symptom::MissingReference, &title, scan.cluster.now());
    let problem = Problem { cause, missing: Some(missing), is_minor: true, ..problem };
    let id = scan.report(problem.marked(StatusIcon::NotReady));
    scan.affects(id, object, impact);
}

fn replica_set(scan: &mut Scan<'_>, object: &Object) {
    let Some(ReplicaSet { spec, status, .. }) = object.get() else { return };
    let count = spec.replicas.unwrap_or(1) - status.replicas;
    let failure =
        status.conditions.iter().find(|it| it.type_ == "ReplicaFailure" && it.status == "True");
    let Some(failure) = failure.filter(|_| count > 0) else { return };

    // Right after a namespace is created, its ServiceAccount is briefly missing.
    let workload = top_controller(scan.cluster, object.clone());
    let since = instant(failure.last_transition_time);
    if !scan.has_lasted(since, SETTLES_IN)
        || scan.symptom_of(&workload) == Some(Symptom::PodsNotCreated)
    {
        return;
    }

    // An old ReplicaSet keeps failing for a mistake that its Deployment no longer has.
    let revision = |object: &Object| object.meta().annotations.get(REVISION).cloned();
    if revision(object) != revision(&workload) && !has_refusal(scan, &workload) {
        return;
    }

    let id = scan.report(Problem::new(&workload, Symptom::PodsNotCreated, &failure.reason, since));
    scan.affects(id, &workload, t!("problem-impact-missing-pods", count));
}

/// Reports a Deployment's stalled rollout, as an impact if the cause is already a problem.
fn rollout(scan: &mut Scan<'_>, verdict: &Workload) {
    let object = &verdict.subject;
    let Some(deployment) = object.get::<Deployment>() else { return };
    let Replicas { existing, up_to_date, ready, .. } = verdict.replicas;

    if let Some(cause) = scan.cause_of(object) {
        if up_to_date < existing && scan.problems[cause].symptom != Symptom::StuckDeleting {
            scan.affects(cause, object, t!("problem-impact-rollout", ready));
        }
    } else if verdict.state == WorkloadState::Stalled
        && let Some(stalled) = deployment.condition("Progressing")
    {
        let since = instant(stalled.last_transition_time);
        let seconds = deployment.spec.progress_deadline_seconds.unwrap_or(600);
        let cause = Some(t!("problem-progress-deadline", seconds));
        let problem = Problem::new(object, Symptom::RolloutStalled, &stalled.reason, since);
        scan.report(Problem { cause, ..problem });
    }
}

/// Reports a workload whose controller doesn't create its Pods.
fn missing_pods(scan: &mut Scan<'_>, object: &Object) {
    let since = scan.written(object.meta());
    let is_explained = scan.cause_of(object).is_some()
        || scan.replacing.contains(&subject(object))
        || ["kube-controller-manager", "kube-apiserver", "etcd"]
            .iter()
            .any(|it| scan.outage(it).is_some());

    if scan.has_lasted(since, CREATES_IN) && !is_explained {
        let title = t!("problem-pods-not-created");
        scan.report(Problem::new(object, Symptom::PodsNotCreated, title, since));
    }
}

fn job(scan: &mut Scan<'_>, objects: &Snapshot<'_>, object: &Object) {
    let Some(job @ Job { metadata, status, .. }) = object.get() else { return };
    let (reason, since) = match JobState::outcome(job) {
        Some(JobState::Failed { reason, since: Some(since) }) => (reason, since),
        Some(_) => return,
        None if status.active + status.succeeded + status.failed > 0 => return,
        None => {
            let Some(verdict) = JobVerdict::of(objects, object) else { return };
            let should_run = matches!(verdict.state, JobState::NotObserved | JobState::Waiting);
            if should_run && verdict.pods.existing() == 0 {
                missing_pods(scan, object);
            }
            return;
        }
    };

    // A CronJob's failed runs are history once a later one succeeds.
    let workload = top_controller(scan.cluster, object.clone());
    let succeeded = workload.get::<CronJob>().and_then(|it| it.status.last_successful_time);
    let is_history = succeeded.is_some() && succeeded > metadata.creation_timestamp;
    if is_history || scan.cause_of(&workload).is_some() {
        return;
    }

    let problem = Problem::new(&workload, Symptom::Failed, &reason, since);
    scan.report(problem.marked(StatusIcon::Failed).shown_by(object));
}

fn autoscaler(scan: &mut Scan<'_>, object: &Object) {
    let Some(hpa) = object.get::<HorizontalPodAutoscaler>() else { return };
    let Some(AutoscalerState::Failed { reason, since, is_about_target }) =
        AutoscalerState::inactivity(hpa)
    else {
        return;
    };

    // Missing metrics may still arrive, but a missing target or request won't.
    let lacks_request = || {
        findings_of(scan.cluster, object)
            .iter()
            .any(|it| matches!(it.cause, Cause::MissingRequest(_) | Cause::SelectorOverlap { .. }))
    };
    let is_lasting = is_about_target || lacks_request();
    if !scan.has_lasted(since, if is_lasting { SETTLES_IN } else { METRICS_IN }) {
        return;
    }

    // Pods that don't run have no metrics.
    let target = &hpa.spec.scale_target_ref;
    let workload = autoscalers::target(scan.cluster, object).and_then(|it| it.get(scan.cluster));
    if let Some(cause) = workload.as_ref().and_then(|it| scan.cause_of(it)).filter(|_| !is_lasting)
    {
        return scan.affects(cause, object, t!("problem-impact-metrics", name = object.name()));
    }

    let problem = Problem::new(object, Symptom::NotScaling, &reason, since);
    let id = scan.report(Problem { is_minor: true, ..problem.marked(StatusIcon::NotReady) });
    if let Some(workload) = workload {
        let impact = t!("problem-impact-autoscaling", kind = target.kind, name = target.name);
        scan.affects(id, &workload, impact);
    }
}
