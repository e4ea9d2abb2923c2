//! The Cluster diagram's own summaries.

use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::batch::v1::Job;
use api::core::v1::{Pod, Service};
use base::Duration;

use super::{is_down, is_live, labeled};
use crate::tests::oracle::api_objects::ApiObject;
use crate::tests::oracle::claim::{Check, Claim, Rule, ensure};
use crate::tests::oracle::problems::check_all_clear;
use crate::tests::oracle::rules::workloads::replicas::Replicas;

pub fn pods(claim: &Claim<'_>) -> Check {
    let state = claim.argument("state");
    let count = claim.api.all("pod").filter(|pod| state_of(pod) == state).count();
    claim.equals("count", count)
}

/// Returns the message's name for what kubectl prints about a Pod.
fn state_of(pod: &ApiObject) -> &'static str {
    let Pod { spec, status, .. } = pod.typed();
    let word = pod.status().trim_start_matches("Init:");
    let is_error = ["BackOff", "Err", "OOMKilled", "Completed", "ExitCode", "Invalid"]
        .iter()
        .any(|error| word.contains(error));

    match status.phase.as_str() {
        _ if pod.is_terminating() => "terminating",
        _ if !is_live(pod) || pod.is_ready() => "",
        _ if spec.node_name.is_empty() => "unscheduled",
        "Unknown" => "unknown",
        _ if is_error => "failing",
        "Running" => "unready",
        _ => "starting",
    }
}

/// A workload's spec, and its Pods counted one by one.
struct Progress {
    is_observed: bool,
    desired: usize,
    existing: usize,
    up_to_date: usize,
    available: usize,
}

impl Progress {
    fn of<'a>(claim: &Claim<'a>, workload: &'a ApiObject) -> Progress {
        let (desired, observed, min_ready_seconds) = match workload.kind {
            "deployment" => {
                let Deployment { spec, status, .. } = workload.typed();
                (spec.replicas, status.observed_generation, spec.min_ready_seconds)
            }
            "statefulset" => {
                let StatefulSet { spec, status, .. } = workload.typed();
                (spec.replicas, status.observed_generation, spec.min_ready_seconds)
            }
            "daemonset" => {
                let DaemonSet { spec, status, .. } = workload.typed();
                let desired = Some(Replicas::of(claim, workload).desired as i32);
                (desired, status.observed_generation, spec.min_ready_seconds)
            }
            _ => {
                let ReplicaSet { spec, status, .. } = workload.typed();
                (spec.replicas, status.observed_generation, spec.min_ready_seconds)
            }
        };

        let mut pods = claim.api.pods_of(workload);
        pods.retain(|pod| is_live(pod));
        let is_available = |pod: &ApiObject| {
            let mut conditions = pod.typed::<Pod>().status.conditions.iter();
            let since =
                conditions.find(|it| it.type_ == "Ready").and_then(|it| it.last_transition_time);
            let wait = Duration::secs(min_ready_seconds.into());
            pod.is_ready()
                && since.is_some_and(|since| since.instant() + wait <= claim.cluster.now())
        };
        Progress {
            is_observed: observed >= workload.object.meta().generation,
            desired: desired.unwrap_or(1) as usize,
            existing: pods.len(),
            up_to_date: pods.iter().filter(|pod| is_up_to_date(claim, workload, pod)).count(),
            available: pods.iter().filter(|pod| is_available(pod)).count(),
        }
    }
}

/// Returns whether a Pod is of the ReplicaSet or the ControllerRevision with the current template.
fn is_up_to_date(claim: &Claim<'_>, workload: &ApiObject, pod: &ApiObject) -> bool {
    match workload.kind {
        "deployment" => claim.api.controller(pod).is_some_and(|set| {
            let has = &set.typed::<ReplicaSet>().spec.template;
            let wanted = &workload.typed::<Deployment>().spec.template;
            has.spec == wanted.spec && has.metadata.annotations == wanted.metadata.annotations
        }),
        "replicaset" => true,
        _ => {
            let revisions = claim.api.owned(workload, "controllerrevision").into_iter();
            let latest = revisions.max_by_key(|it| it.column("Revision").parse::<u32>().ok());
            let hash = pod.label("controller-revision-hash").unwrap_or("?");
            latest.is_some_and(|latest| latest.name.ends_with(hash))
        }
    }
}

pub fn workload(claim: &Claim<'_>) -> Check {
    let workload = labeled(claim, claim.argument("object"))?;
    let progress = Progress::of(claim, workload);
    let counts = [
        ("desired", progress.desired),
        ("existing", progress.existing),
        ("up_to_date", progress.up_to_date),
        ("available", progress.available),
    ];

    // Two of the variants don't state the counts.
    let mut comparisons = counts.map(|(name, count)| claim.equals(name, count)).into_iter();
    match claim.argument("state") {
        "deleting" => return ensure(workload.is_terminating(), "it isn't being deleted"),
        "not-observed" => return ensure(!progress.is_observed, "the spec was observed"),
        "paused" => ensure(workload.typed::<Deployment>().spec.paused, "it isn't paused")?,
        _ => {}
    }
    comparisons.try_for_each(|comparison| comparison)
}

pub fn unsettled(claim: &Claim<'_>) -> Check {
    const SYMPTOM: &[Rule] = &[("problem-unsettled", |claim| {
        let object = labeled(claim, claim.argument("label"))?;
        let symptom = claim.text("symptom");
        let holds = match (object.kind, symptom.id()) {
            ("service", Some("problem-no-endpoints")) => claim.api.ready_endpoints(object) == 0,
            ("persistentvolumeclaim", _) => object.status() == symptom.english,
            ("deployment", Some("problem-paused")) => object.typed::<Deployment>().spec.paused,
            ("pod", _) => !object.is_ready(),
            // The other symptoms get the titles of problems once they last.
            _ => claim.problems.unsettled.iter().any(|listed| listed.key == object.key),
        };
        ensure(holds, "it works")
    })];
    claim.check_nested("symptom", SYMPTOM)
}

pub fn settled(claim: &Claim<'_>) -> Check {
    check_all_clear(claim.api, claim.cluster)?;
    ensure(claim.problems.total == 0, "Problems lists something")?;

    for kind in ["deployment", "statefulset", "daemonset"] {
        for workload in claim.api.all(kind) {
            let Progress { is_observed, desired, existing, up_to_date, available } =
                Progress::of(claim, workload);
            // A NoSchedule taint leaves a DaemonSet's Pod where it is.
            let has_all = existing == desired || kind == "daemonset" && existing > desired;
            let is_settled =
                is_observed && has_all && up_to_date == existing && available == existing;
            ensure(
                is_settled && !workload.is_terminating(),
                format_args!("{} isn't settled", workload.key),
            )?;
        }
    }
    for job in claim.api.all("job").filter(|job| !job.is_terminating()) {
        let Job { spec, .. } = job.typed();
        let is_held = spec.suspend == Some(true) || spec.parallelism == Some(0);
        ensure(is_held || job.status() != "Running", format_args!("{} is running", job.key))?;
    }
    for node in claim.api.all("node") {
        ensure(!is_down(claim, node), format_args!("{} is down", node.name))?;
    }
    for service in claim.api.all("service").filter(|service| !service.is_terminating()) {
        let Service { spec, .. } = service.typed();
        // kubectl gives an ExternalName Service a selector, which Kubernetes ignores.
        let has_selector = !spec.selector.is_empty() && spec.type_ != "ExternalName";
        let works = !has_selector || claim.api.ready_endpoints(service) > 0;
        ensure(works, format_args!("{} has no ready endpoint", service.key))?;
    }
    Ok(())
}
