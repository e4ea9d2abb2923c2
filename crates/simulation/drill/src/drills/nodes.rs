//! The node drills: a drain, and the sudden loss of a node or a zone.

use std::sync::Arc;

use api::core::v1::Node;
use api::evidence::Filter;
use base::{BTreeMap, Duration, Str};
use cluster::{Command, Fault};
use i18n::t;

use super::data::is_clearly_stateful;
use super::unready::{failed_filters, scheduling_field};
use super::{
    Column, OUTAGE_MIN, Observation, Outcome, cool_down, is_replicable, is_stateful, seconds,
    service_assumption, traffic_assumptions, traffic_state,
};
use crate::cause::{Cause, CauseKind};
use crate::fork::{Fork, TrackedPod};
use crate::patch::lookup;
use crate::traffic::Traffic;
use crate::verdict::Gap;
use crate::warm_up::patience;
use crate::{CellState, Class, Options};

/// How long it takes until a lost node is NotReady and its Pods have left all endpoints.
const DETECTION: Duration = Duration::secs(65);
/// How long Pods tolerate an unreachable node by default.
const TOLERATION: Duration = Duration::secs(300);
/// How long every request must succeed for a Service to count as recovered.
const RECOVERY: Duration = Duration::secs(10);

/// Returns the zones with more than one node, unless the cluster has only one zone.
pub(super) fn zones(nodes: &[Arc<Node>]) -> Vec<(Str, Vec<Str>)> {
    let mut zones: BTreeMap<Str, Vec<Str>> = BTreeMap::new();
    for node in nodes {
        if let Some(zone) = node.metadata.labels.get("topology.kubernetes.io/zone") {
            zones.entry(zone.clone()).or_default().push(node.metadata.name.clone());
        }
    }
    let partial = zones.iter().filter(|(_, members)| (2..nodes.len()).contains(&members.len()));
    partial.map(|(zone, members)| (zone.clone(), members.clone())).collect()
}

/// Returns the workloads whose Service depends entirely on these nodes, each with the reason.
///
/// Any other Service can only go down through a dependency, which has its own finding.
fn exposed(fork: &Fork, nodes: &[Str]) -> Vec<Cause> {
    let targets = fork.targets.iter();
    let exposed =
        targets.filter(|target| fork.available(target).all(|pod| nodes.contains(pod.node())));
    exposed.map(|target| placement_cause(fork, target.workload)).collect()
}

fn placement_cause(fork: &Fork, workload: usize) -> Cause {
    let manifest = fork.manifest(workload);
    let pod = fork.pods_of(workload).next();
    let is_restricted = |pod: &TrackedPod| {
        fork.nodes().iter().any(|node| !api::node_fit::fits_affinity(&pod.pod.spec, node))
    };
    let pins = [
        ("spec.nodeName", true),
        ("spec.affinity.nodeAffinity", pod.is_some_and(is_restricted)),
        ("spec.nodeSelector", pod.is_some_and(is_restricted)),
        ("spec.affinity.podAffinity", true),
    ];
    let pin =
        pins.iter().find(|(field, applies)| *applies && lookup(manifest.pod(), field).is_some());
    let (kind, field) = match (pin, fork.app.claim(workload)) {
        _ if manifest.kind == "Pod" => (CauseKind::SingleReplica, "kind".into()),
        _ if fork.desired(workload) == 1 && is_clearly_stateful(fork, workload) => {
            (CauseKind::SingleStateful, "spec.replicas".into())
        }
        _ if fork.desired(workload) == 1 && is_stateful(fork, workload) => {
            (CauseKind::SingleUnproven, "spec.replicas".into())
        }
        _ if fork.desired(workload) == 1 && manifest.text("spec.strategy.type") == "Recreate" => {
            (CauseKind::SingleRecreate, "spec.replicas".into())
        }
        (Some((field, _)), _) => (CauseKind::Pinned, manifest.pod_path(field)),
        _ if fork.desired(workload) == 1 && !is_replicable(fork, workload) => {
            (CauseKind::SingleUnproven, "spec.replicas".into())
        }
        _ if fork.desired(workload) == 1 => (CauseKind::SingleReplica, "spec.replicas".into()),
        (None, Some(volume)) => {
            (CauseKind::Pinned, manifest.pod_path(&format!("spec.volumes[{volume}]")))
        }
        (None, None) => (CauseKind::SameNode, manifest.pod_path("spec.topologySpreadConstraints")),
    };
    Cause::new(kind, workload, field)
}

/// Returns whether a Pod of the workload is Pending because its volume is on an unavailable node.
fn waits_for_local_volume(fork: &Fork, workload: usize) -> bool {
    let mut pending = fork.pods_of(workload).filter(|pod| pod.unschedulable().is_some());
    pending.any(|pod| failed_filters(fork, pod).contains(&Filter::VolumeAffinity))
}

fn longest_patience(fork: &Fork) -> Duration {
    let scheduled = fork.pods.iter().filter(|pod| !pod.node().is_empty());
    scheduled.map(|pod| patience(fork.manifest(pod.workload))).max().unwrap_or_default()
}

pub(super) fn drain_command(node: &str) -> String {
    format!("kubectl drain {node} --ignore-daemonsets --delete-emptydir-data --force")
}

pub(super) async fn drain(fork: &mut Fork, node: Str, options: &Options) -> Outcome {
    let exposed = exposed(fork, std::slice::from_ref(&node));
    fork.begin_traffic(None, options.rate);
    fork.sleep(Duration::secs(2)).await;
    let session = fork.start(drain_command(&node));
    let patience = longest_patience(fork);
    fork.settle(patience, &|fork| fork.exit_code(session).is_some()).await;
    // The maintenance ends, so that Pods that can only run on this node come back.
    let is_drained = fork.exit_code(session) == Some(0);
    let mut outcome = Outcome::new(Column::Drain(node.clone()), fork);
    let workloads = fork.healthy.clone();
    // An unready Pod blocks a drain only if it would be unready in a real cluster too.
    let all = fork.app.workloads().filter(|(w, _)| !is_drained && !fork.guessed.contains(w));
    let blocked: Vec<Observation> = all.filter_map(|(w, _)| blocked(fork, w, &node)).collect();
    let pinned: Vec<usize> =
        workloads.iter().copied().filter(|w| waits_for_local_volume(fork, *w)).collect();
    if is_drained {
        fork.run(format!("kubectl uncordon {node}")).await;
        let is_up =
            |fork: &Fork| fork.targets.iter().all(|target| fork.available(target).next().is_some());
        fork.settle(patience, &is_up).await;
    }
    fork.sleep(cool_down(fork)).await;
    for found in &blocked {
        outcome.check(found.workload, CellState::Blocked, Some(found.clone()));
        outcome.gaps.push((found.workload, Gap::Blocked(&[Class::DrainOutage])));
    }
    for workload in workloads.into_iter().filter(|w| blocked.iter().all(|it| it.workload != *w)) {
        // With a cached image, the only Pod is replaced almost at once, but requests still fail.
        let is_alone = fork.desired(workload) == 1 && fork.manifest(workload).kind != "DaemonSet";
        let traffic = fork
            .traffic_of(workload)
            .filter(|traffic| traffic.outage >= OUTAGE_MIN || is_alone && traffic.failed > 0);
        if let (Some(traffic), Some(cause)) =
            (traffic, exposed.iter().find(|cause| cause.object == workload))
        {
            let seconds = seconds(traffic.outage).max(1);
            let summary = t!("drill-found-drain-outage", node, seconds);
            let mut found = outage(fork, Class::DrainOutage, traffic, cause, summary);
            found.assumptions.extend(traffic_assumptions(fork));
            found
                .assumptions
                .extend(pinned.contains(&workload).then(|| t!("drill-assume-local-volume").into()));
            outcome.check(workload, CellState::Dropped(traffic.failed), Some(found));
        } else {
            outcome.cells.push((workload, traffic_state(fork, workload)));
        }
    }
    outcome
}

/// Returns a finding if the drain couldn't evict one of the workload's Pods.
fn blocked(fork: &Fork, workload: usize, node: &Str) -> Option<Observation> {
    let pod = fork.pods_of(workload).find(|pod| pod.is_active() && pod.node() == node)?;
    // A replacement that waits for a local volume is due to the StorageClass, not the manifest.
    if fork.manifest(workload).kind == "DaemonSet" || waits_for_local_volume(fork, workload) {
        return None;
    }
    let budgets = fork.app.budgets(workload);
    let budget = fork.manifest(*budgets.last()?);
    let limit = ["spec.minAvailable", "spec.maxUnavailable"]
        .into_iter()
        .find(|f| lookup(&budget.json, f).is_some());
    let field = limit.filter(|_| budgets.len() == 1).unwrap_or("spec.selector");
    let names: Vec<&str> = budgets.iter().map(|budget| &*fork.manifest(*budget).name).collect();
    let blame =
        |kind, field| Some(Cause::new(kind, *budgets.last()?, field).with(names.join(", ")));
    let cause = match fork.pods_of(workload).find_map(TrackedPod::unschedulable) {
        _ if budgets.len() > 1 => blame(CauseKind::BudgetsOverlap, field)?,
        _ if !pod.is_ready() => {
            blame(CauseKind::BudgetKeepsUnready, "spec.unhealthyPodEvictionPolicy")?
        }
        Some(message) => {
            let field = scheduling_field(fork, workload);
            Cause::new(CauseKind::BudgetAwaitsPod, workload, field).with(message)
        }
        None if fork.desired(workload) == 1 && !is_replicable(fork, workload) => {
            blame(CauseKind::BudgetKeepsOnlyPod, field)?
        }
        None => blame(CauseKind::Budget, field)?,
    };
    let summary = t!(
        "drill-found-drain-blocked",
        node,
        pod = pod.name(),
        seconds = seconds(fork.now() - fork.began)
    );
    Some(Observation::new(fork, Class::DrainBlocked, workload, cause, summary))
}

fn outage(
    fork: &Fork,
    class: Class,
    traffic: &Traffic,
    cause: &Cause,
    summary: String,
) -> Observation {
    let mut found = Observation::new(fork, class, cause.object, cause.clone(), summary);
    found.assumptions.push(service_assumption(fork, traffic));
    let replay = traffic.first_outage.as_ref().or(traffic.first_failure.as_ref());
    let replay = replay.cloned().unwrap_or(found.replay);
    Observation { replay, harm: traffic.outage.as_millis(), ..found }
}

/// Powers off the nodes. `name` is that of the node or the zone.
pub(super) async fn lose(fork: &mut Fork, name: Str, nodes: Vec<Str>) -> Outcome {
    let exposed = exposed(fork, &nodes);
    fork.begin_traffic(None, 1);
    fork.sleep(Duration::secs(5)).await;
    let lost = fork.now();
    for node in &nodes {
        fork.cluster.command(Command::Fault(Fault::NodeOff(node.clone())));
    }
    fork.sleep(DETECTION).await;
    let is_up = |fork: &Fork, traffic: &Traffic| {
        traffic.last_failure.is_none_or(|at| fork.now() - at >= RECOVERY)
    };
    let limit = TOLERATION + longest_patience(fork);
    fork.wait(limit, &|fork| fork.traffic.iter().all(|traffic| is_up(fork, traffic))).await;
    let mut outcome = Outcome::new(Column::NodeLoss, fork);
    for traffic in &fork.traffic {
        let workload = traffic.target.workload;
        let Some(cause) = exposed.iter().find(|cause| cause.object == workload) else {
            let recovered = traffic.last_failure.map(|at| CellState::Recovered(seconds(at - lost)));
            outcome.cells.push((workload, recovered.unwrap_or(CellState::Passed)));
            continue;
        };
        let scope = if nodes.len() > 1 { "zone" } else { "node" };
        let seconds = seconds(traffic.outage);
        let summary = match is_up(fork, traffic) {
            true => t!("drill-found-node-loss", scope, name, seconds),
            false => t!("drill-found-node-loss-lasting", scope, name, seconds),
        };
        let mut found = outage(fork, Class::NodeLossOutage, traffic, cause, summary);
        found.assumptions.push(t!("drill-assume-node-stays-off").into());
        if waits_for_local_volume(fork, workload) {
            found.assumptions.push(t!("drill-assume-local-volume").into());
        }
        outcome.check(
            workload,
            CellState::Down(seconds),
            (traffic.outage >= OUTAGE_MIN).then_some(found),
        );
    }
    outcome
}
