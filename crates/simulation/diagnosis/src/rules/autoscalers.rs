//! Findings about a HorizontalPodAutoscaler that can't scale, or that is at one of its bounds.

use api::autoscaling::v2::HorizontalPodAutoscaler;
use api::core::v1::Service;
use api::evidence::Topic;
use api::{Kind as _, KindInfo, Object};

use cluster::Cluster;

use super::services::{pod_labels, workloads};
use crate::lookup::{is_or_depends_on, latest, list, text, top_controller, value};
use crate::{Cause, FieldRef, Finding, Path, findings};

/// The APIService that metrics-server registers.
const METRICS_API: &str = "v1beta1.metrics.k8s.io";

/// Returns the controller's current wait or refusal for an HPA.
pub fn of(cluster: &Cluster, object: &Object) -> Option<Finding> {
    let record = latest(cluster, object, Topic::Status, "")?;
    let decision = Finding::recorded(record, "status");
    let lacks_metrics = matches!(
        record.evidence.reason.as_str(),
        "FailedGetResourceMetric" | "FailedGetContainerResourceMetric"
    );

    Some(match &decision.cause {
        Cause::Missing { object: missing, .. } => {
            // The record lasts until the next check, so the target may exist by now.
            let cause = match missing.get(cluster) {
                Some(_) => Cause::Reported(record.evidence.message.clone()),
                None => Cause::MissingTarget {
                    kind: missing.kind.kind.into(),
                    name: missing.key.name.clone(),
                },
            };
            decision.caused_by(cause)
        }
        Cause::MissingRequest(_) => without_request(cluster, object, decision),
        Cause::Reported(_) if lacks_metrics => match target(cluster, object) {
            Some(target) => without_metrics(cluster, decision, target),
            None => decision,
        },
        _ => decision,
    })
}

/// Returns the status of an HPA's target, if that exists.
pub fn target(cluster: &Cluster, autoscaler: &Object) -> Option<FieldRef> {
    let (kind, key) = autoscaler.get::<HorizontalPodAutoscaler>()?.target()?;
    let target = FieldRef::named(kind, &key.namespace, &key.name, "status");
    target.get(cluster).map(|_| target)
}

/// Blames the target's selector if the Pod without a request belongs to another workload.
fn without_request(cluster: &Cluster, autoscaler: &Object, decision: Finding) -> Finding {
    let pod = decision.inputs.first().and_then(|input| input.get(cluster));
    match pod.zip(target(cluster, autoscaler)) {
        Some((pod, target)) if !is_or_depends_on(cluster, &pod, &target) => {
            let (cause, selector) = overlapping(target, &top_controller(cluster, pod));
            Finding { cause, inputs: vec![selector], ..decision.superseded() }
        }
        _ => decision,
    }
}

/// Finds another workload whose Pods an HPA measures along with those of its target.
pub fn overlap(cluster: &Cluster, autoscaler: &Object) -> Option<Finding> {
    let target = target(cluster, autoscaler)?;
    let document = target.get(cluster)?.to_json();
    if value(&document, "spec.selector.matchExpressions").is_some() {
        return None;
    }

    let selector = value(&document, "spec.selector.matchLabels")?;
    let other = workloads(cluster, autoscaler.namespace()).into_iter().find(|workload| {
        let labels = pod_labels(workload);
        !is_or_depends_on(cluster, workload, &target)
            && selector.fields().iter().all(|(key, wanted)| labels.get(key) == Some(wanted))
    })?;

    let (cause, selector) = overlapping(target, &other);
    let finding = Finding::about(cluster, autoscaler, "Orrery", "SelectorOverlap", cause);
    Some(Finding { inputs: vec![selector], ..finding })
}

/// Returns the cause of an overlap, and the selector that decides it.
fn overlapping(target: FieldRef, other: &Object) -> (Cause, FieldRef) {
    let selector = target.at(Path::default().field("spec").field("selector"));
    (Cause::SelectorOverlap { target, other: FieldRef::of(other, "") }, selector)
}

/// Leads from missing resource metrics to the target's Pods, or to the metrics API.
fn without_metrics(cluster: &Cluster, decision: Finding, target: FieldRef) -> Finding {
    if findings(cluster, &target).iter().any(Finding::is_failure) {
        return decision.superseded().following(target);
    }
    if cluster.server().measured().is_some() {
        return decision;
    }

    let registration = KindInfo::find("apiregistration.k8s.io/v1", "APIService")
        .and_then(|kind| cluster.server().get(kind, "", METRICS_API));
    let follows = registration.map(|registration| {
        let document = registration.to_json();
        let namespace = text(&document, "spec.service.namespace");
        FieldRef::named(Service::INFO, namespace, text(&document, "spec.service.name"), "")
    });
    Finding { follows, ..decision.superseded().caused_by(Cause::NoMetricsApi) }
}

/// Lists the HPAs that scale a workload.
pub fn of_workload(cluster: &Cluster, workload: &Object) -> Vec<Object> {
    let mut scalers = list(cluster, HorizontalPodAutoscaler::INFO, workload.namespace());
    scalers.retain(|scaler| {
        let target = scaler.get::<HorizontalPodAutoscaler>().and_then(|it| it.target());
        target.is_some_and(|(kind, key)| kind == workload.info() && key.name == *workload.name())
    });
    scalers
}

/// Returns why an HPA holds a workload at its replicas.
pub fn of_replicas(cluster: &Cluster, workload: &Object) -> Option<Finding> {
    of_workload(cluster, workload).iter().find_map(|scaler| {
        let wait = of(cluster, scaler).filter(|finding| !finding.is_failure())?;

        // A bound has had no effect until the HPA has set the replicas.
        let has_scaled = scaler.get::<HorizontalPodAutoscaler>()?.status.last_scale_time.is_some();
        (has_scaled || wait.inputs.first()?.path.has("behavior")).then_some(wait)
    })
}
