//! The summaries that state a problem.

use api::core::v1::Pod;
use cluster::ComponentKind;

use super::{is_down, key_of_label, labeled, reports_ready};
use crate::tests::oracle::api_objects::ApiObject;
use crate::tests::oracle::claim::{Check, Claim, ensure};
use crate::tests::oracle::messages::Text;

const ZONE: &str = "topology.kubernetes.io/zone";

/// Checks that Problems has the entry, whose title has rules of its own, and that the verb is true.
pub fn listed(claim: &Claim<'_>) -> Check {
    let object = labeled(claim, claim.argument("object"))?;
    let (symptom, title) = (claim.argument("symptom"), claim.argument("title"));
    let is_listed = claim.problems.problems.iter().any(|problem| {
        let is_entry = problem.key == object.key
            && problem.id.ends_with(symptom)
            && Text::parse(&problem.title).english == title;

        // An object that shares its cause with another is among that entry's first impacts.
        let mut others = problem.impacts.iter().map(|it| (&it.key, Text::parse(&it.text)));
        let has_same_cause = |text: &Text| text.id() == Some("problem-impact-same-cause");
        let is_omitted =
            problem.more_impacts > 0 && others.clone().all(|(_, text)| has_same_cause(&text));
        is_entry
            || is_omitted
            || others.any(|(key, text)| {
                *key == object.key && has_same_cause(&text) && text.english.ends_with(title)
            })
    });
    ensure(is_listed, "Problems doesn't list that")?;

    let subjects = match claim.argument("part") {
        "pod" => claim.api.pods_of(object),
        _ => vec![object],
    };
    let is_true = subjects.iter().any(|subject| match (symptom, subject.kind) {
        ("StuckDeleting", _) => subject.is_terminating(),
        (_, "pod") => pod_has(subject, symptom),
        ("Failed", kind) => kind.ends_with("job"),
        ("NotScaling", kind) => kind == "horizontalpodautoscaler",
        ("Unbound", _) => subject.status() != "Bound",
        ("ImagePull" | "Configuration" | "Crash" | "Unscheduled" | "NotReady", _) => false,
        _ => true,
    });
    ensure(is_true, format_args!("it doesn't have the symptom {symptom}"))
}

fn pod_has(pod: &ApiObject, symptom: &str) -> bool {
    let Pod { spec, status, .. } = pod.typed();
    let mut containers = status.init_container_statuses.iter().chain(&status.container_statuses);
    match symptom {
        "ImagePull" => pod.status().contains("Image"),
        "Configuration" => pod.status().contains("CreateContainer"),
        "Crash" => containers.any(|it| {
            it.restart_count > 0
                || it.last_state.terminated.is_some()
                || it.state.terminated.is_some()
        }),
        "Unscheduled" => spec.node_name.is_empty(),
        "StuckCreating" => status.phase == "Pending",
        "NotReady" => !pod.is_ready(),
        "Failed" => status.phase == "Failed",
        _ => true,
    }
}

/// Checks that an object doesn't exist, and that Problems gives it as the cause of another's problem.
pub fn missing(claim: &Claim<'_>) -> Check {
    let object = labeled(claim, claim.argument("object"))?;
    let missing = key_of_label(claim.argument("missing"));
    ensure(claim.api.get(&missing).is_none(), "it exists")?;

    let name = missing.rsplit('/').next().unwrap_or_default();
    let is_listed = claim.problems.problems.iter().any(|problem| {
        problem.key == object.key && Text::parse(&problem.cause).english.contains(name)
    });
    ensure(is_listed, "Problems doesn't give that cause")
}

pub fn component(claim: &Claim<'_>) -> Check {
    let node = claim.argument("node");
    let runs = match ComponentKind::parse(claim.argument("component")) {
        Some(ComponentKind::KubeProxy) => !claim.cluster.lacks_proxy(&node.into()),
        Some(kind) => claim.cluster.is_working(kind),
        None if claim.argument("component") == "etcd" => !claim.cluster.is_etcd_stopped(),
        None => claim.cluster.cloud().is_some_and(|cloud| cloud.is_reachable()),
    };
    ensure(!runs, "it runs")
}

pub fn etcd_member(claim: &Claim<'_>) -> Check {
    let name = claim.argument("name");
    let members = claim.cluster.etcd_members();
    let member = members.iter().find(|it| ComponentKind::Etcd(it.id).as_str() == name);
    ensure(member.is_some_and(|member| !member.running || member.cut), "it works")?;
    ensure(has_quorum(claim)?, "there is no quorum")
}

pub fn etcd_quorum(claim: &Claim<'_>) -> Check {
    ensure(!has_quorum(claim)?, "there is a quorum")
}

fn has_quorum(claim: &Claim<'_>) -> Result<bool, String> {
    let members = claim.cluster.etcd_members();
    let left = members.iter().filter(|member| member.running && !member.cut).count();
    claim.equals("left", left)?;
    claim.equals("all", members.len())?;
    Ok(left > members.len() / 2)
}

/// Returns what is wrong with a node's machine, by the name that the message has for it.
pub fn machine_fault(claim: &Claim<'_>, node: &str) -> Option<&'static str> {
    let kubelet = claim.cluster.process(ComponentKind::Kubelet, node)?;
    if !claim.cluster.has_power(node) {
        Some("powered-off")
    } else if kubelet.is_disconnected() {
        Some("partitioned")
    } else {
        (!kubelet.running).then_some("kubelet-stopped")
    }
}

pub fn node(claim: &Claim<'_>) -> Check {
    let node = claim.named("node", "name")?;
    let state = if reports_ready(node) { machine_fault(claim, &node.name) } else { Some("lost") };
    if state == Some("kubelet-stopped") && claim.cluster.is_containerd_stopped(&node.name) {
        return claim.equals("state", "containerd-stopped");
    }
    claim.equals("state", state.unwrap_or("working"))
}

/// Checks the number of nodes that are down, and returns them.
pub fn nodes<'a>(claim: &Claim<'a>) -> Result<Vec<&'a ApiObject>, String> {
    ensure(is_down(claim, claim.named("node", "name")?), "it works")?;
    let down: Vec<_> = claim.api.all("node").filter(|node| is_down(claim, node)).collect();
    claim.equals("others", down.len() - 1)?;
    Ok(down)
}

pub fn zone(claim: &Claim<'_>) -> Check {
    nodes(claim)?.iter().try_for_each(|node| claim.equals("zone", node.label(ZONE).unwrap_or("")))
}
