//! Finds stopped components, unhealthy nodes, unbound PVCs and deletions that don't finish.

use api::Object;
use api::core::v1::{Node, PersistentVolumeClaim};
use api::object::Key;
use api::storage::v1::StorageClass;
use base::{BTreeSet, Duration};
use i18n::t;
use protocol::{Kind, StatusIcon, View};

use super::scan::{Finding, SETTLES_IN, Scan, Target, instant, subject};
use crate::diagrams::Subject;
use crate::item::component_key;
use crate::status::{is_down, node_state};

/// How long provisioning a volume may take.
const PROVISIONS_IN: Duration = Duration::secs(30);
/// How long a finalizer's controller gets to remove it.
const FINALIZES_IN: Duration = Duration::secs(10);
/// How long a deletion may take that waits for Pods, whose default grace period is 30 seconds.
const DRAINS_IN: Duration = Duration::secs(45);
/// The annotation that the scheduler sets on a PVC to start its provisioning.
const SELECTED_NODE: &str = "volume.kubernetes.io/selected-node";

/// Reports stopped or partitioned control plane components, and stopped kube-proxies.
pub fn components(scan: &mut Scan<'_>) {
    let infra = &scan.world.infra;
    for part in &infra.parts {
        let is_partitioned = part.member.is_some_and(|member| !member.joined);
        if part.running && !is_partitioned {
            continue;
        }
        let cause = match part.kind {
            Kind::ApiServer => t!("problem-api-server"),
            Kind::Etcd => t!("problem-etcd"),
            Kind::Scheduler => t!("problem-scheduler"),
            Kind::ControllerManager => t!("problem-controller-manager"),
            _ => t!("problem-cloud"),
        };
        let title = if part.running { t!("problem-unreachable") } else { t!("problem-stopped") };
        component(scan, &part.name, "", title, cause);
    }
    for (node, machine) in &infra.machines {
        if machine.powered && machine.kube_proxy == Some(false) {
            component(scan, "kube-proxy", node, t!("problem-stopped"), t!("problem-kube-proxy"));
        }
    }
}

fn component(scan: &mut Scan<'_>, name: &str, node: &str, title: &str, cause: &str) {
    let label = match node {
        "" => name.to_owned(),
        _ => t!("problem-component-on-node", component = name, node),
    };
    let finding = Finding {
        target: Target { key: component_key(name, node), label },
        reason: "stopped",
        title: title.into(),
        mark: StatusIcon::Off,
        since: scan.now,
        view: View::Cluster,
        evidence: None,
        cause: Some(cause.into()),
        summary: None,
        impacts: Vec::new(),
        services: Vec::new(),
    };
    scan.report(Subject { kind: "Component", key: Key::new(node, name) }, finding);
}

/// Reports nodes that are down or under pressure.
pub fn nodes(scan: &mut Scan<'_>) {
    for object in scan.each("Node") {
        let Some(node) = object.get::<Node>() else { continue };
        let machine = scan.world.infra.machine(object.name());
        let conditions = || node.status.conditions.iter();
        let unready = conditions().find(|c| c.type_ == "Ready" && c.status != "True");
        let unready = unready.filter(|_| is_down(&node_state(node, true)));
        let pressure = conditions().find(|c| c.type_.ends_with("Pressure") && c.status == "True");
        let (reason, title, since) = match (unready, pressure) {
            (Some(ready), _) => ("down", "NotReady", instant(ready.last_transition_time)),
            // The node controller takes a while to notice a fault.
            _ if !machine.powered => ("down", t!("problem-powered-off"), scan.now),
            _ if !machine.joined => ("down", t!("problem-unreachable"), scan.now),
            _ if !machine.kubelet => ("down", t!("problem-kubelet-stopped"), scan.now),
            (_, Some(c)) => ("pressure", c.type_.as_str(), instant(c.last_transition_time)),
            _ => continue,
        };
        let mark = if reason == "down" { StatusIcon::Failed } else { StatusIcon::NotReady };
        scan.report(
            subject(object),
            Finding { mark, ..Finding::new(object, reason, title, since) },
        );
    }
}

/// Reports PVCs that are Lost, or Pending for another reason than waiting for their first Pod.
pub fn claims(scan: &mut Scan<'_>) {
    for object in scan.each("PersistentVolumeClaim") {
        let Some(claim) = object.get::<PersistentVolumeClaim>() else { continue };
        let created = instant(claim.metadata.creation_timestamp);
        let finding = match claim.status.phase.as_str() {
            "Lost" => Finding::new(object, "lost", "Lost", scan.written(&claim.metadata)),
            "Pending" => {
                let class = claim.spec.storage_class_name.as_deref().unwrap_or_default();
                let class = scan.world.get::<StorageClass>(&Key::new("", class));
                let waits_for_pod = class.is_some_and(|class| {
                    class.volume_binding_mode.as_deref() == Some("WaitForFirstConsumer")
                        && !claim.metadata.annotations.contains_key(SELECTED_NODE)
                });
                let is_overdue = match class {
                    Some(_) => scan.has_lasted(scan.written(&claim.metadata), PROVISIONS_IN),
                    None => scan.has_lasted(created, SETTLES_IN),
                };
                if waits_for_pod || !is_overdue {
                    continue;
                }
                let finding = Finding::new(object, "pending", "Pending", created);
                Finding { mark: StatusIcon::Pending, ..finding }
            }
            _ => continue,
        };
        scan.report(subject(object), finding);
    }
}

/// Reports objects that finalizers keep from being deleted.
pub fn deletions(scan: &mut Scan<'_>, deleting: &BTreeSet<Subject>) {
    let (world, custom) = (scan.world, scan.facts.custom_objects());
    scan.visits += deleting.len() + custom.len();
    let watched = deleting.iter().filter_map(|one| world.object(one.kind, &one.key));
    for object in watched.filter(|object| object.custom().is_none()).chain(&custom) {
        let Some(deleted) = object.meta().deletion_timestamp else { continue };
        let limit = if waits_for_pods(object) { DRAINS_IN } else { FINALIZES_IN };
        if scan.has_lasted(deleted.instant(), limit) {
            let finding = Finding::new(object, "stuck", t!("problem-stuck"), deleted.instant());
            scan.report(subject(object), Finding { mark: StatusIcon::Terminating, ..finding });
        }
    }
}

fn waits_for_pods(object: &Object) -> bool {
    matches!(object.info().kind, "Namespace" | "PersistentVolumeClaim" | "PersistentVolume")
        || object.meta().finalizers.iter().any(|name| name == "foregroundDeletion")
}
