//! Finds stopped components, unhealthy nodes, unbound PVCs and deletions that don't finish.

use api::core::v1::{Node, PersistentVolumeClaim, Pod};
use api::evidence::{Evidence, Topic};
use api::object::Key;
use api::policy::v1::PodDisruptionBudget;
use api::{Kind as _, Object};
use base::Duration;
use cluster::{ComponentKind, EvidenceRecord};
use i18n::t;
use protocol::StatusIcon;

use super::scan::{ProblemId, SETTLES_IN, Scan};
use super::{BlockedDrain, Problem, Symptom, Target};
use crate::NodeFault;
use crate::lookup::{faults, instant, list, node_fault};
use crate::rules::storage;
use crate::verdict::{ClaimState, ClaimVerdict, NodeState};

/// How long provisioning a volume may take.
const PROVISIONS_IN: Duration = Duration::secs(30);
/// How long a finalizer's controller gets to remove it.
const FINALIZES_IN: Duration = Duration::secs(10);
/// How long a deletion may take that waits for Pods, whose default grace period is 30 seconds.
const DRAINS_IN: Duration = Duration::secs(45);

/// Reports stopped or partitioned control plane components.
pub fn components(scan: &mut Scan<'_>) {
    let cluster = scan.cluster;
    let stopped = t!("problem-stopped");
    if cluster.is_etcd_stopped() {
        component(scan, "etcd", "", stopped, t!("problem-etcd-stopped"));
    }
    if !cluster.api_server_state().is_listening() {
        component(scan, "kube-apiserver", "", stopped, t!("problem-api-server"));
    }

    let members = cluster.etcd_members();
    let lost: Vec<_> = members.iter().filter(|member| !member.running || member.cut).collect();
    let (left, all) = (members.len() - lost.len(), members.len());
    for member in lost {
        let name = ComponentKind::Etcd(member.id).as_str();
        let title = if member.running { t!("problem-unreachable") } else { stopped };
        let id = component(scan, name, "", title, t!("problem-etcd"));
        scan.problems[id].summary = Some(if 2 * left > all {
            t!("summary-problem-etcd-member", name, left, all)
        } else {
            t!("summary-problem-etcd-quorum", left, all)
        });
    }

    for (kind, cause) in [
        (ComponentKind::ControllerManager, t!("problem-controller-manager")),
        (ComponentKind::Scheduler, t!("problem-scheduler")),
        (ComponentKind::CloudControllerManager, t!("problem-cloud")),
    ] {
        if cluster.process(kind, "").is_some() && !cluster.is_working(kind) {
            component(scan, kind.as_str(), "", stopped, cause);
        }
    }
    if let Some(cloud) = cluster.cloud().filter(|cloud| !cloud.is_reachable()) {
        component(scan, cloud.provider().name(), "", stopped, t!("problem-cloud"));
    }
}

fn component(scan: &mut Scan<'_>, name: &str, node: &str, title: &str, cause: &str) -> ProblemId {
    let is_unplugged =
        |kind| !faults(scan.cluster, &|it| scan.cluster.can_stop(it, kind)).is_empty();
    let kind =
        if name == "etcd" { Some(ComponentKind::Etcd(1)) } else { ComponentKind::parse(name) };
    let kind = kind.filter(|kind| !is_unplugged(*kind));
    let error = kind.and_then(|kind| scan.cluster.static_pod_error(kind)).unwrap_or_default();

    scan.report(Problem {
        target: Target::Component(name.into(), node.into()),
        symptom: Symptom::ComponentDown,
        title: title.into(),
        mark: StatusIcon::Off,
        since: scan.cluster.now(),
        evidence: None,
        cause: Some(format!("{cause} {error}").trim_end().into()),
        missing: None,
        summary: Some(t!("summary-problem-component", component = name, node)),
        impacts: Vec::new(),
        pods: Vec::new(),
        is_outage: false,
        is_minor: false,
        shared_cause: None,
    })
}

/// Reports nodes that are down or under pressure, and stopped kube-proxies.
pub fn nodes(scan: &mut Scan<'_>) {
    let cluster = scan.cluster;
    let nodes = scan.each::<Node>();
    let mut down = Vec::new();

    for object in &nodes {
        let Some(node) = object.get::<Node>() else { continue };
        let name = object.name();
        if cluster.lacks_proxy(name) {
            component(scan, "kube-proxy", name, t!("problem-stopped"), t!("problem-kube-proxy"));
        }

        let changed =
            |type_: &str| instant(node.condition(type_).and_then(|it| it.last_transition_time));
        let fault = node_fault(cluster, name);
        let lacks_runtime =
            fault == Some(NodeFault::KubeletStopped) && cluster.is_containerd_stopped(name);
        let verdict = NodeState::of(node, fault);
        let (state, title, since) = match &verdict {
            NodeState::Lost => ("lost", "NotReady", changed("Ready")),
            NodeState::Unnoticed(NodeFault::PoweredOff) => {
                ("powered-off", t!("problem-powered-off"), cluster.now())
            }
            NodeState::Unnoticed(NodeFault::Partitioned) => {
                ("partitioned", t!("problem-unreachable"), cluster.now())
            }
            NodeState::Unnoticed(_) if lacks_runtime => {
                ("containerd-stopped", t!("problem-containerd-stopped"), cluster.now())
            }
            NodeState::Unnoticed(_) => {
                ("kubelet-stopped", t!("problem-kubelet-stopped"), cluster.now())
            }
            NodeState::Pressure(condition) => {
                let problem =
                    Problem::new(object, Symptom::NodePressure, condition, changed(condition));
                scan.report(problem.marked(StatusIcon::NotReady));
                continue;
            }
            NodeState::NotObserved
            | NodeState::Joining
            | NodeState::Cordoned
            | NodeState::Ready => {
                continue;
            }
        };

        let summary = Some(t!("summary-problem-node", name, state));
        let mut problem = Problem::new(object, Symptom::NodeDown, title, since);
        if lacks_runtime {
            problem.cause = Some(t!("problem-containerd").into());
        }
        down.push((scan.report(Problem { summary, ..problem.marked(StatusIcon::Failed) }), object));
    }

    // Nodes that are down together may share a cause, so each one's summary counts the others.
    if let [(_, first), _, ..] = down[..] {
        let is_shared = down.iter().all(|(_, node)| zone(node) == zone(first))
            && nodes.iter().any(|node| zone(node).is_some_and(|other| Some(other) != zone(first)));
        let others = down.len() - 1;
        for (id, node) in &down {
            let name = node.name();
            scan.problems[*id].summary = Some(match zone(node) {
                Some(zone) if is_shared => t!("summary-problem-zone", name, others, zone),
                _ => t!("summary-problem-nodes", name, others),
            });
        }
    }
}

fn zone(node: &Object) -> Option<&str> {
    node.meta().labels.text("topology.kubernetes.io/zone")
}

/// Lists the drains that a PodDisruptionBudget holds up. That is the budget's job, and no problem.
pub fn blocked_drains(scan: &Scan<'_>) -> Vec<BlockedDrain> {
    let blocked = |record: &EvidenceRecord| {
        let Evidence { subject, inputs, .. } = &record.evidence;
        let input = inputs.first().filter(|input| input.kind == PodDisruptionBudget::INFO)?;
        let budget = scan.get::<PodDisruptionBudget>(&input.key)?;
        let pod = scan.get::<Pod>(&Key::of(subject))?;
        let node = scan.get::<Node>(&Key::new("", pod.get::<Pod>()?.spec.node_name.clone()))?;

        let allowed = budget.get::<PodDisruptionBudget>()?.status.disruptions_allowed;
        let is_blocked = pod.meta().uid == subject.uid
            && pod.meta().deletion_timestamp.is_none()
            && node.get::<Node>()?.spec.unschedulable
            && allowed.unwrap_or(0) <= 0;
        let (node, budget) = (node.name().clone(), input.key.clone());
        is_blocked.then_some(BlockedDrain { node, budget, at: record.at })
    };

    let refusals = scan.cluster.evidence().filter(|it| it.evidence.topic == Topic::Admission);
    refusals.filter_map(blocked).collect()
}

/// Reports PVCs that are Lost, or Pending for another reason than waiting for their first Pod.
pub fn claims(scan: &mut Scan<'_>) {
    for object in &scan.each::<PersistentVolumeClaim>() {
        let Some(claim) = object.get::<PersistentVolumeClaim>() else { continue };
        let created = instant(claim.metadata.creation_timestamp);
        let written = scan.written(&claim.metadata);

        let is_overdue = match ClaimVerdict::of(scan.cluster, claim, &[]).state {
            ClaimState::Deleting
            | ClaimState::Bound
            | ClaimState::PodPending(_)
            | ClaimState::AwaitsConsumer => continue,
            ClaimState::Lost => {
                scan.report(Problem::new(object, Symptom::Unbound, "Lost", written));
                continue;
            }
            ClaimState::NotObserved | ClaimState::AwaitsProvisioner => {
                scan.has_lasted(written, PROVISIONS_IN)
            }
            ClaimState::MissingClass | ClaimState::NoVolume { .. } => {
                scan.has_lasted(created, SETTLES_IN)
            }
        };
        if is_overdue {
            let problem = Problem::new(object, Symptom::Unbound, "Pending", created);
            scan.report(problem.marked(StatusIcon::Pending));
        } else {
            scan.note_unsettled(object, "Pending");
        }
    }
}

/// Records the PVCs that wait for a first Pod which can't be created, as impacts of that problem.
pub fn unused_claims(scan: &mut Scan<'_>) {
    let cluster = scan.cluster;
    for id in 0..scan.problems.len() {
        let problem = &scan.problems[id];
        let (Target::Object(workload), Symptom::PodsNotCreated) =
            (&problem.target, problem.symptom)
        else {
            continue;
        };

        for object in storage::claims_of(cluster, workload) {
            let Some(claim) = object.get::<PersistentVolumeClaim>() else { continue };
            scan.visits += 1;
            if ClaimVerdict::of(cluster, claim, &[]).state == ClaimState::AwaitsConsumer {
                scan.affects(id, &object, t!("problem-impact-claim", name = object.name()));
            }
        }
    }
}

/// Reports PVCs whose files are on another node than their Pods. That keeps no Pod from starting.
pub fn files_left_behind(scan: &mut Scan<'_>) {
    let cluster = scan.cluster;
    for object in &scan.each::<PersistentVolumeClaim>() {
        if let Some(finding) = storage::left_behind(cluster, object) {
            let title = t!("problem-left-behind");
            let problem = Problem::new(object, Symptom::FilesLeftBehind, title, cluster.now());
            scan.report(problem.marked(StatusIcon::NotReady).found(cluster, finding));
        }
    }
}

/// Reports objects that finalizers keep from being deleted.
pub fn deletions(scan: &mut Scan<'_>, deleting: &[Object]) {
    let kinds = scan.cluster.server().custom_kinds();
    let custom: Vec<Object> =
        kinds.into_iter().flat_map(|kind| list(scan.cluster, kind, "")).collect();
    scan.visits += deleting.len() + custom.len();

    // A deletion comes before those that may be waiting for it.
    let mut objects: Vec<&Object> = deleting.iter().chain(&custom).collect();
    objects.retain(|object| object.meta().deletion_timestamp.is_some());
    base::sort::by_key(&mut objects, |it| (it.info().kind == "Namespace", waits_for_pods(it)));

    for object in objects {
        let since = instant(object.meta().deletion_timestamp);
        let limit = if waits_for_pods(object) { DRAINS_IN } else { FINALIZES_IN };
        if scan.has_lasted(since, limit) {
            let problem = Problem::new(object, Symptom::StuckDeleting, t!("problem-stuck"), since);
            scan.report(problem.marked(StatusIcon::Terminating));
        }
    }
}

fn waits_for_pods(object: &Object) -> bool {
    matches!(object.info().kind, "Namespace" | "PersistentVolumeClaim" | "PersistentVolume")
        || object.meta().finalizers.iter().any(|name| name == "foregroundDeletion")
}
