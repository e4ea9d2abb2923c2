//! Explains why a Pod is unscheduled, by parsing the scheduler's message.

use api::core::v1::{Node, Pod, Taint};
use api::{Kind as _, node_fit};
use base::Str;
use i18n::{Message, msg, t};
use protocol::{Answer, Help, Kind, StatusIcon};

use super::capacity::fitting_request;
use super::{help, quoted, says, sentence, storage, within};
use crate::inspect::Source;
use crate::inspect::why::pod::Workload;

/// The taint on control plane nodes.
const CONTROL_PLANE: &str = "node-role.kubernetes.io/control-plane";

/// One reason in the scheduler's message, and the number of nodes that it applies to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// The number of nodes, or 0 if the reason is not about nodes.
    pub nodes: usize,
    /// The scheduler's reason, without the `node(s)` prefix.
    pub reason: String,
}

/// Parses a message such as `0/3 nodes are available: 1 Insufficient cpu, 2 node(s) had untolerated
/// taint(s). no new claims to deallocate, preemption: …` into the node count and the reasons.
/// Returns `None` for other messages.
pub fn refusals(message: &str) -> Option<(usize, Vec<Refusal>)> {
    let (all, rest) = message.strip_prefix("0/")?.split_once(" nodes are available: ")?;
    // Names within a reason contain periods too, but never followed by a space.
    let reasons = rest.split_once(". ").map_or(rest, |(reasons, _)| reasons).trim_end_matches('.');
    let mut out: Vec<Refusal> = Vec::new();
    for part in reasons.split(", ") {
        let counted = part.split_once(' ').and_then(|(n, reason)| Some((n.parse().ok()?, reason)));
        match (counted, out.last_mut()) {
            (Some((nodes, reason)), _) => {
                let reason = reason.strip_prefix("node(s) ").unwrap_or(reason).to_owned();
                out.push(Refusal { nodes, reason });
            }
            // The comma was inside a reason.
            (None, Some(last)) => last.reason = format!("{}, {part}", last.reason),
            (None, None) => out.push(Refusal { nodes: 0, reason: part.to_owned() }),
        }
    }
    Some((all.parse().ok()?, out))
}

/// Prefixes of the scheduler's reasons, and a short text for each.
const REASONS: [(&str, Message); 14] = [
    ("Insufficient cpu", msg!("why-scheduling-cpu")),
    ("Insufficient memory", msg!("why-scheduling-memory")),
    ("Insufficient ephemeral", msg!("why-scheduling-disk")),
    ("Too many pods", msg!("why-scheduling-pod-limit")),
    ("had untolerated taint", msg!("why-scheduling-taint")),
    ("didn't match Pod's node aff", msg!("why-scheduling-node-affinity")),
    ("didn't match node sel", msg!("why-scheduling-node-affinity")),
    ("were unschedulable", msg!("why-scheduling-cordoned")),
    ("didn't match pod anti-aff", msg!("why-scheduling-anti-affinity")),
    ("didn't match pod aff", msg!("why-scheduling-pod-affinity")),
    ("didn't have free ports", msg!("why-scheduling-host-port")),
    ("didn't match pod topology", msg!("why-scheduling-topology")),
    ("had volume node affinity", msg!("why-scheduling-volume-affinity")),
    ("didn't find available pers", msg!("why-scheduling-no-volume")),
];

/// Returns a short translation of a scheduler reason, or the reason itself if it is unknown.
fn reason_text(refusal: &Refusal) -> String {
    let found = REASONS.iter().find(|(start, _)| refusal.reason.starts_with(start));
    match (found, refusal.reason.strip_prefix("Insufficient ")) {
        (Some((_, message)), _) => message.text().into(),
        (None, Some(resource)) => t!("why-scheduling-resource", resource),
        (None, None) => refusal.reason.clone(),
    }
}

/// Explains why a Pod is unscheduled, and suggests fixes.
pub fn of(pod: &Pod, source: &dyn Source) -> Answer {
    let gates = &pod.spec.scheduling_gates;
    if !gates.is_empty() {
        let names: Vec<Str> = gates.iter().map(|gate| gate.name.clone()).collect();
        let text = t!("why-scheduling-gated", gates = super::listed(&names));
        let line = format!(
            "kubectl patch pod {}{} -p '{{\"spec\":{{\"schedulingGates\":null}}}}'",
            pod.metadata.name,
            within(&pod.metadata.namespace)
        );
        return Answer {
            help: vec![help(t!("why-scheduling-remove-gates"), line)],
            ..says(StatusIcon::Pending, text)
        };
    }
    let infra = source.infra();
    if !infra.parts.is_empty() && !infra.runs(Kind::Scheduler) {
        return says(StatusIcon::Pending, t!("why-scheduling-scheduler-off"));
    }
    let found =
        pod.status.conditions.iter().find(|c| c.type_ == "PodScheduled" && c.status == "False");
    let Some(refused) = found.filter(|c| !c.message.is_empty()) else {
        return says(StatusIcon::Pending, t!("why-scheduling-waiting"));
    };
    if let Some(claim) = storage::waits_for(pod, source) {
        return claim;
    }
    let Some((all, refusals)) = refusals(&refused.message) else {
        return match refused.message.as_str() {
            "no nodes available to schedule pods" => {
                says(StatusIcon::Pending, t!("why-scheduling-no-nodes"))
            }
            other => says(StatusIcon::Pending, sentence(other)),
        };
    };
    let mut parts: Vec<&Refusal> = refusals.iter().collect();
    base::sort::by_key(&mut parts, |refusal| std::cmp::Reverse(refusal.nodes));
    let text = match parts.as_slice() {
        [only] if only.nodes == 0 => sentence(&only.reason),
        [only] if only.nodes == all && all > 1 => {
            t!("why-scheduling-all-nodes", reason = reason_text(only), all)
        }
        parts => {
            let words: Vec<String> = parts
                .iter()
                .map(|r| t!("why-scheduling-reason", reason = reason_text(r), nodes = r.nodes))
                .collect();
            t!("why-scheduling-unschedulable", reasons = words.join(", "))
        }
    };
    let mut fixes = Vec::new();
    for refusal in &refusals {
        fixes.extend(fix(pod, &refusal.reason, source));
    }
    fixes.dedup();
    fixes.truncate(2);
    Answer { help: fixes, ..says(StatusIcon::Pending, text) }
}

/// Suggests a fix for one of the scheduler's reasons.
fn fix(pod: &Pod, reason: &str, source: &dyn Source) -> Option<Help> {
    let (namespace, name) = (&pod.metadata.namespace, &pod.metadata.name);
    let nodes = source.select(Node::INFO, "", &Default::default());
    let nodes = || nodes.iter().filter_map(|node| node.get::<Node>());
    let workload = Workload::of(pod, source);
    if reason.starts_with("had untolerated taint") {
        // Control plane nodes are tainted on purpose. Suggest them only if there are no other
        // nodes.
        let is_control_plane =
            |node: &&Node| node.spec.taints.iter().any(|t| t.key == CONTROL_PLANE);
        let only = nodes().all(|node| is_control_plane(&node));
        let mut open = nodes().filter(|node| only || !is_control_plane(node));
        let (node, taint) = open.find_map(|node| Some((node, removable(node, pod)?)))?;
        let node = &node.metadata.name;
        let value =
            if taint.value.is_empty() { String::new() } else { format!("={}", taint.value) };
        let line = format!("kubectl taint nodes {node} {}{value}:{}-", taint.key, taint.effect);
        return Some(help(t!("why-scheduling-remove-taint", node), line));
    }
    if reason.starts_with("were unschedulable") {
        let node = nodes().find(|node| node.spec.unschedulable)?;
        let node = &node.metadata.name;
        return Some(help(t!("why-scheduling-uncordon", node), format!("kubectl uncordon {node}")));
    }
    if reason.starts_with("didn't match Pod's node aff")
        || reason.starts_with("didn't match node sel")
    {
        let wanted = wanted_labels(pod)?;
        let free = |node: &&Node| {
            !node.spec.unschedulable && untolerated_taints(node, pod).next().is_none()
        };
        let node = nodes().find(free).or_else(|| nodes().next())?;
        let node = &node.metadata.name;
        let line = format!("kubectl label nodes {node} {wanted} --overwrite");
        return Some(help(t!("why-scheduling-label-node", node), line));
    }
    for (what, resource) in [("Insufficient cpu", "cpu"), ("Insufficient memory", "memory")] {
        if reason.starts_with(what) {
            let fits = fitting_request(resource, source)?;
            return Some(match workload {
                Some(workload) if workload.can_change() => {
                    let line =
                        format!("kubectl set resources {workload} --requests={resource}={fits}");
                    help(t!("why-scheduling-lower-request", fits), line)
                }
                _ => {
                    let container = &pod.spec.containers.first()?.name;
                    let line = format!(
                        "kubectl patch pod {name}{} --subresource resize -p '{{\"spec\":{{\"containers\":[{{\"name\":\
                         \"{container}\",\"resources\":{{\"requests\":{{\"{resource}\":\"{fits}\"}}}}}}]}}}}'",
                        within(namespace)
                    );
                    help(t!("why-scheduling-lower-request", fits), line)
                }
            });
        }
    }
    let crowded =
        ["didn't match pod anti-aff", "didn't have free ports", "didn't match pod topology"];
    if crowded.iter().any(|start| reason.starts_with(start)) {
        let workload = workload.filter(Workload::can_scale)?;
        let placed =
            workload.pods(source).iter().filter(|pod| !pod.spec.node_name.is_empty()).count();
        let line = format!("kubectl scale {workload} --replicas={}", placed.max(1));
        return Some(help(t!("why-scheduling-scale-down"), line));
    }
    None
}

/// Returns the node's taints that prevent scheduling the Pod.
fn untolerated_taints<'a>(node: &'a Node, pod: &'a Pod) -> impl Iterator<Item = &'a Taint> {
    node.spec.taints.iter().filter(|taint| {
        taint.effect != "PreferNoSchedule"
            && !pod.spec.tolerations.iter().any(|toleration| node_fit::tolerates(toleration, taint))
    })
}

/// Returns an untolerated taint that a user set. Kubernetes would add its own taints back.
fn removable<'a>(node: &'a Node, pod: &'a Pod) -> Option<&'a Taint> {
    untolerated_taints(node, pod).find(|taint| !taint.key.starts_with("node.kubernetes.io/"))
}

/// Returns the node labels that a Pod requires, as arguments for `kubectl label`.
fn wanted_labels(pod: &Pod) -> Option<String> {
    let mut words: Vec<String> = pod
        .spec
        .node_selector
        .iter()
        .map(|(key, value)| quoted(&format!("{key}={value}")))
        .collect();
    let affinity = pod.spec.affinity.as_ref().and_then(|affinity| affinity.node_affinity.as_ref());
    let required =
        affinity.and_then(|a| a.required_during_scheduling_ignored_during_execution.as_ref());
    for expression in required
        .iter()
        .flat_map(|r| r.node_selector_terms.first())
        .flat_map(|t| t.match_expressions.iter())
    {
        match expression.operator.as_str() {
            "In" => {
                words.push(quoted(&format!("{}={}", expression.key, expression.values.first()?)))
            }
            "Exists" => words.push(quoted(&format!("{}=true", expression.key))),
            _ => return None,
        }
    }
    (!words.is_empty()).then(|| words.join(" "))
}
