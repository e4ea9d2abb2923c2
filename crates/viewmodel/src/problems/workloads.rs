//! Finds workloads that can't create Pods, stalled rollouts, failed Jobs and HPAs that can't scale.

use api::Object;
use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::autoscaling::v2::HorizontalPodAutoscaler;
use api::batch::v1::{CronJob, Job};
use api::core::v1::{Pod, PodTemplateSpec};
use api::object::Key;
use base::Duration;
use i18n::t;
use protocol::StatusIcon;

use super::scan::{Backend, Finding, SETTLES_IN, Scan, instant, subject};

/// How long a controller gets to create a missing Pod.
const CREATES_IN: Duration = Duration::secs(10);
/// How long new Pods take to report their first metrics.
const METRICS_IN: Duration = Duration::secs(90);

/// Reports the problems of all workloads.
pub fn scan(scan: &mut Scan<'_>) {
    scan.each("ReplicaSet").for_each(|object| replica_set(scan, object));
    scan.each("Deployment").for_each(|object| deployment(scan, object));
    for object in scan.each("StatefulSet") {
        let Some(StatefulSet { spec, status, .. }) = object.get() else { continue };
        let wanted = spec.replicas.unwrap_or(1);
        // By default, a StatefulSet creates its next Pod only when the others are available.
        if status.replicas < wanted && status.available_replicas.unwrap_or(0) == status.replicas {
            missing_pods(scan, object);
        }
        add_backend(scan, object, &spec.template, status.ready_replicas < wanted);
    }
    for object in scan.each("DaemonSet") {
        let Some(DaemonSet { spec, status, .. }) = object.get() else { continue };
        let wanted = status.desired_number_scheduled;
        if status.current_number_scheduled < wanted {
            missing_pods(scan, object);
        }
        add_backend(scan, object, &spec.template, status.number_ready < wanted);
    }
    scan.each("Job").for_each(|object| job(scan, object));
    scan.each("HorizontalPodAutoscaler").for_each(|object| autoscaler(scan, object));
}

/// Notes a workload that lacks ready Pods, so that its Services aren't blamed for that.
fn add_backend<'a>(scan: &mut Scan<'a>, object: &Object, of: &'a PodTemplateSpec, lacks: bool) {
    if lacks {
        let cause = scan.causes.get(&subject(object)).copied();
        let backend = Backend { meta: &of.metadata, cause };
        scan.backends.entry(object.namespace().clone()).or_default().push(backend);
    }
}

fn replica_set<'a>(scan: &mut Scan<'a>, object: &'a Object) {
    let Some(ReplicaSet { spec, status, .. }) = object.get() else { return };
    let count = spec.replicas.unwrap_or(1) - status.replicas;
    let failure =
        status.conditions.iter().find(|c| c.type_ == "ReplicaFailure" && c.status == "True");
    let Some(failure) = failure.filter(|_| count > 0) else { return };
    let workload = scan.workload(object);
    let since = instant(failure.last_transition_time);
    // Right after a namespace is created, its ServiceAccount is briefly missing.
    let is_known = |id: &usize| scan.findings[*id].reason == "create";
    if !scan.has_lasted(since, SETTLES_IN)
        || scan.causes.get(&subject(workload)).is_some_and(is_known)
    {
        return;
    }
    let finding = Finding::new(workload, "create", &failure.reason, since);
    let id = scan.report(subject(workload), Finding { evidence: Some(object.clone()), ..finding });
    scan.affects(id, workload, t!("problem-impact-missing-pods", count));
}

fn deployment<'a>(scan: &mut Scan<'a>, object: &'a Object) {
    let Some(Deployment { spec, status, .. }) = object.get() else { return };
    let wanted = spec.replicas.unwrap_or(1);
    let stalled = status.conditions.iter().find(|c| c.reason == "ProgressDeadlineExceeded");
    let has_old_pods = status.replicas > status.updated_replicas;
    match (scan.causes.get(&subject(object)).copied(), stalled) {
        (Some(cause), _) if has_old_pods && scan.findings[cause].reason != "stuck" => {
            let text = t!("problem-impact-rollout", ready = status.ready_replicas);
            scan.affects(cause, object, text);
        }
        (None, Some(stalled)) => {
            let since = instant(stalled.last_transition_time);
            let seconds = spec.progress_deadline_seconds.unwrap_or(600);
            let cause = Some(t!("problem-progress-deadline", seconds));
            let finding = Finding::new(object, "stalled", &stalled.reason, since);
            scan.report(subject(object), Finding { cause, ..finding });
        }
        _ => {}
    }
    add_backend(scan, object, &spec.template, status.ready_replicas < wanted);
}

/// Reports a workload whose controller doesn't create its Pods. These kinds have no ReplicaFailure
/// condition.
fn missing_pods(scan: &mut Scan<'_>, object: &Object) {
    let since = scan.written(object.meta());
    let key = Key::of(object.meta());
    let is_replacing = || {
        let is_deleted = |(_, pod): (&Key, &Pod)| pod.metadata.deletion_timestamp.is_some();
        scan.world.owned::<StatefulSet, Pod>(&key).any(is_deleted)
            || scan.world.owned::<DaemonSet, Pod>(&key).any(is_deleted)
    };
    let is_explained = scan.causes.contains_key(&subject(object))
        || ["kube-controller-manager", "kube-apiserver"].iter().any(|c| scan.outage(c).is_some());
    if scan.has_lasted(since, CREATES_IN) && !is_explained && !is_replacing() {
        let finding = Finding::new(object, "create", t!("problem-pods-not-created"), since);
        scan.report(subject(object), finding);
    }
}

fn job<'a>(scan: &mut Scan<'a>, object: &'a Object) {
    let Some(Job { metadata, spec, status, .. }) = object.get() else { return };
    let failed = status.conditions.iter().find(|c| c.type_ == "Failed" && c.status == "True");
    let Some(failed) = failed else {
        let is_held = spec.suspend == Some(true) || spec.parallelism == Some(0);
        let has_run = status.active + status.succeeded + status.failed > 0;
        if !is_held && !has_run && !status.conditions.iter().any(|c| c.status == "True") {
            missing_pods(scan, object);
        }
        return;
    };
    let workload = scan.workload(object);
    // A CronJob's failed runs are history once a later one succeeds.
    let succeeded = workload.get::<CronJob>().and_then(|cron| cron.status.last_successful_time);
    let is_history = succeeded.is_some() && succeeded > metadata.creation_timestamp;
    if is_history || scan.causes.contains_key(&subject(workload)) {
        return;
    }
    let since = instant(failed.last_transition_time);
    let finding = Finding::new(workload, "failed", &failed.reason, since);
    let evidence = Some(object.clone());
    scan.report(subject(workload), Finding { mark: StatusIcon::Failed, evidence, ..finding });
}

fn autoscaler(scan: &mut Scan<'_>, object: &Object) {
    let Some(HorizontalPodAutoscaler { spec, status, .. }) = object.get() else { return };
    let mut failures = status.conditions.iter().filter(|c| c.status == "False");
    let Some(failure) = failures.find(|c| c.reason.starts_with("Failed")) else { return };
    let since = instant(failure.last_transition_time);
    let is_lasting = failure.type_ == "AbleToScale" || failure.message.contains("missing request");
    if !scan.has_lasted(since, if is_lasting { SETTLES_IN } else { METRICS_IN }) {
        return;
    }
    let target = &spec.scale_target_ref;
    let key = Key::new(object.namespace().clone(), target.name.clone());
    let workload = scan.world.object(&target.kind, &key);
    // Pods that don't run have no metrics.
    let cause = workload.and_then(|workload| scan.causes.get(&subject(workload)).copied());
    if let Some(cause) = cause.filter(|_| !is_lasting) {
        return scan.affects(cause, object, t!("problem-impact-metrics", name = object.name()));
    }
    let finding = Finding::new(object, "scale", &failure.reason, since);
    let id = scan.report(subject(object), Finding { mark: StatusIcon::NotReady, ..finding });
    if let Some(workload) = workload {
        let text = t!("problem-impact-autoscaling", kind = target.kind, name = target.name);
        scan.affects(id, workload, text);
    }
}
