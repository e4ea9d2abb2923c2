//! Findings about a Pod that isn't scheduled, isn't ready or keeps restarting.

use api::core::v1::{ContainerStatus, Node, Pod};
use api::evidence::Topic;
use api::{Kind as _, Object};
use base::Duration;
use cluster::{Cluster, ComponentKind, EvidenceRecord};
use i18n::t;

use super::{Finding, controller, latest, objects, process, stopped, warning};
use crate::field_ref::FieldRef;
use crate::path::Path;

/// How long an exit or a refused eviction still counts as current.
pub(super) const RECENT: Duration = Duration::secs(150);
/// How long after an exit a container that is ready again still counts as restarting.
const FLAPPING: Duration = Duration::secs(90);
/// The longest time between a Pod's removal and the creation of its replacement.
const REPLACEMENT: Duration = Duration::secs(60);
/// Maximum number of a workload's Pods that are examined.
const PODS_MAX: usize = 32;

/// Returns the findings behind a field of a Pod.
pub(super) fn of(cluster: &Cluster, object: &Object, path: &Path) -> Vec<Finding> {
    let Some(pod) = object.get::<Pod>() else { return Vec::new() };
    let refused = latest(cluster, object, Topic::Admission, "")
        .filter(|record| cluster.now() - record.at < RECENT);
    let is_deleted = pod.metadata.deletion_timestamp.is_some();
    if let Some(record) = refused.filter(|_| !is_deleted && !path.is_status()) {
        return vec![objects::refusal(cluster, record)];
    }
    if path.has("nodeName") && !pod.spec.node_name.is_empty()
        || path.has("deletionTimestamp") && !is_deleted
    {
        return Vec::new();
    }
    if let [_, list, name, rest @ ..] = path.steps()
        && let Some(container) = statuses(pod, list.name())
            .iter()
            .enumerate()
            .find(|(at, one)| one.name == *name.name() || at.to_string() == name.name().as_str())
    {
        let is_past = rest
            .first()
            .is_some_and(|step| matches!(step.name().as_str(), "restartCount" | "lastState"));
        let is_state = rest
            .first()
            .is_none_or(|step| matches!(step.name().as_str(), "state" | "ready" | "started"));
        if !is_past && !is_state {
            return Vec::new();
        }
        let found = of_container(cluster, object, list.name(), container.1, is_past);
        if is_past || !found.is_empty() || container.1.ready {
            return found;
        }
    }
    let is_set = path.has("conditions")
        && path.of(&object.to_json()).is_some_and(|value| value.as_str() == Some("True"));
    if is_set && !path.has("DisruptionTarget") {
        return Vec::new();
    }
    let mut found = problem(cluster, object);
    if found.is_empty() && !is_deleted {
        found = if is_ready(pod) {
            failed_calls(cluster, object, path)
        } else {
            Vec::from_iter(delayed_probe(cluster, object, pod))
        };
    }
    found
}

/// For a question about a healthy Pod as a whole, returns its recent failed requests.
fn failed_calls(cluster: &Cluster, object: &Object, path: &Path) -> Vec<Finding> {
    Vec::from_iter(process::dependency(cluster, object, cluster.now()).filter(|_| path.is_empty()))
}

/// Returns the findings about the Pod with the most telling problem.
pub(super) fn worst(cluster: &Cluster, pods: &[Object]) -> Vec<Finding> {
    let is_troubled = |pod: &Pod| {
        pod.status.phase != "Succeeded"
            && (!is_ready(pod)
                || pod.status.container_statuses.iter().any(|one| one.restart_count > 1))
    };
    let mut troubled: Vec<&Object> =
        pods.iter().filter(|pod| pod.get().is_some_and(is_troubled)).collect();
    let recorded: base::HashSet<_> =
        cluster.evidence().map(|record| &record.evidence.subject.uid).collect();
    base::sort::by_key(&mut troubled, |pod| {
        let meta = pod.meta();
        (
            meta.deletion_timestamp.is_some(),
            !recorded.contains(&meta.uid),
            std::cmp::Reverse(meta.creation_timestamp),
        )
    });
    let mut best = Vec::new();
    for pod in troubled.into_iter().take(PODS_MAX) {
        let found = problem(cluster, pod);
        // Healthy Pods pass through these states when they start.
        let is_ordinary =
            |one: &Finding| one.place.path.has("ready") || one.place.path.has("running");
        if found.iter().any(|one| !is_ordinary(one)) {
            return found;
        } else if best.is_empty() {
            best = found;
        }
    }
    best
}

pub(super) fn is_ready(pod: &Pod) -> bool {
    pod.status.conditions.iter().any(|one| one.type_ == "Ready" && one.status == "True")
}

fn statuses<'a>(pod: &'a Pod, list: &str) -> &'a [ContainerStatus] {
    match list {
        "containerStatuses" => &pod.status.container_statuses,
        "initContainerStatuses" => &pod.status.init_container_statuses,
        _ => &[],
    }
}

/// Returns the findings about the first step in the Pod's lifecycle that fails.
fn problem(cluster: &Cluster, object: &Object) -> Vec<Finding> {
    let Some(pod) = object.get::<Pod>() else { return Vec::new() };
    if let Some(record) = latest(cluster, object, Topic::Removal, "") {
        return vec![Finding::recorded(record, "status.phase")];
    }
    let node = &pod.spec.node_name;
    let predecessor = || replaced(cluster, object).map(|record| Finding::recorded(record, ""));
    if node.is_empty() {
        return match (unscheduled(cluster, object, pod), predecessor()) {
            (Some(finding), Some(removal)) => vec![finding.superseded(), removal],
            (finding, removal) => Vec::from_iter(finding.or(removal)),
        };
    }
    let place = FieldRef::of(object, "status.conditions[Ready].status");
    if objects::is_down(cluster, node) {
        let mut finding = Finding::observed(
            cluster,
            place,
            "node-controller",
            "NodeNotReady",
            &t!("finding-pod-node-down", node),
        );
        match cluster.server().get(Node::INFO, "", node) {
            Some(node) => {
                finding.follows = Some(FieldRef::of(&node, "status.conditions[Ready].status"))
            }
            None => finding = finding.because("spec.nodeName"),
        }
        return vec![finding];
    }
    if pod.metadata.deletion_timestamp.is_some() {
        return Vec::new();
    }
    for list in ["initContainerStatuses", "containerStatuses"] {
        let mut all =
            statuses(pod, list).iter().map(|one| of_container(cluster, object, list, one, false));
        if let Some(found) = all.find(|found| !found.is_empty()) {
            return found;
        }
    }
    let is_open = |gate: &str| {
        pod.status.conditions.iter().any(|one| one.type_ == gate && one.status == "True")
    };
    if let Some(gate) = pod.spec.readiness_gates.iter().find(|gate| !is_open(&gate.condition_type))
    {
        let message = t!("finding-readiness-gate", condition = gate.condition_type);
        return vec![
            Finding::observed(cluster, place, "kubelet", "ReadinessGatesNotReady", &message)
                .because("spec.readinessGates"),
        ];
    }
    let has_started = pod
        .status
        .conditions
        .iter()
        .any(|one| one.type_ == "PodReadyToStartContainers" && one.status == "True");
    let mount = || {
        latest(cluster, object, Topic::Volume, "")
            .map(|record| Finding::recorded(record, "status.phase"))
    };
    let sandbox =
        || warning(cluster, object).filter(|one| one.observation.reason != "FailedScheduling");
    let mut found = if has_started { None } else { mount().or_else(sandbox) };
    // A lost node keeps its volumes attached.
    if let Some(finding) =
        found.as_mut().filter(|one| one.observation.reason == "FailedAttachVolume")
    {
        let is_lost = |node: &str| {
            cluster.server().get(Node::INFO, "", node).is_some() && objects::is_down(cluster, node)
        };
        finding.faults =
            super::faults(cluster, &|fault| super::fault_target(fault).is_some_and(is_lost));
    }
    Vec::from_iter(found.or_else(|| predecessor().filter(|_| !is_ready(pod))))
}

fn unscheduled(cluster: &Cluster, object: &Object, pod: &Pod) -> Option<Finding> {
    let place = FieldRef::of(object, "status.conditions[PodScheduled].status");
    let waits = |reason, message: &str| {
        Finding::observed(cluster, place.clone(), "kube-scheduler", reason, message)
    };
    if !pod.spec.scheduling_gates.is_empty() {
        return Some(
            waits("SchedulingGated", t!("finding-scheduling-gated"))
                .because("spec.schedulingGates"),
        );
    }
    let name = &pod.spec.scheduler_name;
    if cluster.config().scheduler.profile(name).is_none() {
        return Some(
            waits("NoScheduler", &t!("finding-no-such-scheduler", name))
                .because("spec.schedulerName"),
        );
    }
    let record = latest(cluster, object, Topic::Scheduling, "");
    let found =
        record.map(|record| Finding::recorded(record, &place.path.to_string())).map(|finding| {
            let is_tainted = finding
                .inputs
                .first()
                .is_some_and(|input| input.path.has("taints") && !super::is_derived(input));
            if is_tainted { finding.because("spec.tolerations") } else { finding }
        });
    found.or_else(|| stopped(cluster, place, ComponentKind::Scheduler))
}

/// Returns the record of the removal of the Pod that this one replaces.
fn replaced<'a>(cluster: &'a Cluster, pod: &Object) -> Option<&'a EvidenceRecord> {
    let (owner, created) = (controller(pod.meta())?, pod.meta().creation_timestamp?.instant());
    let is_it = |record: &&EvidenceRecord| {
        record.evidence.topic == Topic::Removal
            && (created - REPLACEMENT..=created + Duration::secs(1)).contains(&record.at)
            && controller(&record.evidence.subject).as_ref() == Some(&owner)
    };
    cluster.evidence().filter(is_it).max_by_key(|record| record.at)
}

/// Returns the findings about a container's current state or, if `is_past`, about its last exit.
fn of_container(
    cluster: &Cluster,
    object: &Object,
    list: &str,
    status: &ContainerStatus,
    is_past: bool,
) -> Vec<Finding> {
    let (name, state) = (&status.name, &status.state);
    let record = |topic, part: &str| {
        Some(Finding::recorded(
            latest(cluster, object, topic, name)?,
            &format!("status.{list}[{name}].{part}"),
        ))
    };
    let start = || record(Topic::Start, "state.waiting.reason");
    let exit = || {
        let part = if state.terminated.is_some() {
            "state.terminated.reason"
        } else {
            "lastState.terminated.reason"
        };
        [start(), record(Topic::Exit, part)].into_iter().flatten().max_by_key(|finding| finding.at)
    };
    let is_init = list != "containerStatuses";
    let found = match state.waiting.as_ref().map(|waiting| waiting.reason.as_str()) {
        _ if is_past => {
            exit().filter(|_| status.restart_count > 0 || status.last_state.terminated.is_some())
        }
        Some("ContainerCreating" | "PodInitializing") => None,
        Some("CrashLoopBackOff") => exit(),
        Some(_) => start(),
        None if state.terminated.is_some() => exit().filter(|_| !(is_init && status.ready)),
        None => {
            let restarts = status.restart_count > i32::from(status.ready);
            let recent = exit().filter(|exit| {
                restarts && cluster.now() - exit.at < if status.ready { FLAPPING } else { RECENT }
            });
            recent.or_else(|| record(Topic::Readiness, "ready").filter(|_| !status.ready)).or_else(
                || {
                    let place =
                        FieldRef::of(object, &format!("status.{list}[{name}].state.running"));
                    let finding = Finding::observed(
                        cluster,
                        place,
                        "kubelet",
                        "ContainersNotInitialized",
                        &t!("finding-init-running", name),
                    );
                    (is_init && !status.ready)
                        .then(|| finding.because(&format!("spec.initContainers[{name}]")))
                },
            )
        }
    };
    found.map(|finding| process::explain(cluster, object, finding)).unwrap_or_default()
}

/// Returns a finding if a running container's readiness probe hasn't run yet.
fn delayed_probe(cluster: &Cluster, object: &Object, pod: &Pod) -> Option<Finding> {
    let status = pod
        .status
        .container_statuses
        .iter()
        .find(|one| one.state.running.is_some() && !one.ready)?;
    let name = &status.name;
    let probe = if status.started == Some(true) { "readinessProbe" } else { "startupProbe" };
    let place = FieldRef::of(object, &format!("status.containerStatuses[{name}].ready"));
    let finding = Finding::observed(
        cluster,
        place,
        "kubelet",
        "ContainersNotReady",
        &t!("finding-probe-pending", name, probe),
    );
    Some(finding.because(&format!("spec.containers[{name}].{probe}")))
}
