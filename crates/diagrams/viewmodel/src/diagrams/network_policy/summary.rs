//! The summary of the NetworkPolicy diagram, and the commands that it suggests.

use api::networking::v1::NetworkPolicy;
use api::object::Key;
use base::Str;
use diagnosis::fixes::Repair;
use i18n::t;
use network::Payload;
use protocol::{Answer, Help, Kind, StatusIcon};

use super::peers::{self, Peer};
use super::{Pair, describe};
use crate::diagrams::{DiagramContext, create, help, marked, says};
use crate::item::subject_of;
use crate::subject::concerns;
use crate::traffic::Refusal;
use crate::world::World;

/// Returns the summary, and the index of the pair that it describes. Blocked DNS takes priority,
/// then a recently denied connection, then the number of denied pairs. `complete` is whether the
/// peers cover all Pods.
pub fn answer(
    cx: &DiagramContext<'_>,
    peers: &[Peer],
    pairs: &[Pair],
    complete: bool,
) -> (Option<usize>, Answer) {
    let is_egress = |by: &Str| by.starts_with("egress");
    let dns_denied = pairs
        .iter()
        .position(|pair| peers[pair.to].is_dns() && pair.fully_denied().is_some_and(is_egress));
    if let Some(index) = dns_denied {
        return (Some(index), dns_denied_summary(cx, peers, &pairs[index]));
    }

    for refusal in cx.traffic.refusals().filter(|refusal| is_about_subject(cx.world, refusal)) {
        let has_pod = |peer: &Peer, pod: &Key| peer.pods.iter().any(|(member, _)| member == pod);
        let found = pairs.iter().position(|pair| {
            let from = match &refusal.from {
                Some(pod) => has_pod(&peers[pair.from], pod),
                None => peers[pair.from].is_outside(),
            };
            from && has_pod(&peers[pair.to], &refusal.to)
                && pair.denied_by(peers, refusal).is_some()
        });
        if let Some(index) = found {
            return (Some(index), denied_summary(cx, peers, &pairs[index], refusal));
        }
    }

    (None, counts(cx, peers, pairs, complete))
}

/// Counts the checked connections that are denied.
fn counts(cx: &DiagramContext<'_>, peers: &[Peer], pairs: &[Pair], complete: bool) -> Answer {
    let namespace = &cx.about.key.name;
    let groups = peers.iter().filter(|peer| peer.item.kind == Kind::Pod).count();
    if groups == 0 {
        return says(t!("summary-policies-no-pods", space = namespace));
    }
    if cx.world.count("NetworkPolicy") == 0 {
        return Answer { help: vec![deny_all(namespace)], ..says(t!("summary-policies-none")) };
    }

    let mut denials: Vec<&Str> = pairs.iter().filter_map(Pair::fully_denied).collect();
    let mut extent = "all";
    if denials.is_empty() {
        denials.extend(pairs.iter().filter_map(Pair::any_denied));
        extent = "ports";
    }
    let mut names: Vec<String> =
        denials.iter().flat_map(|by| describe::names(by, namespace)).collect();
    base::sort::naturally(&mut names);
    names.dedup();

    let total = pairs.iter().filter(|pair| !pair.ports.is_empty()).count();
    let text = match (names.first(), names.last()) {
        (Some(first), Some(last)) => {
            let count = denials.len();
            let policies = names.len();
            t!("summary-policies-denied", extent, count, total, policies, first, last)
        }
        _ => t!("summary-policies-allowed", total),
    };
    let why = match pairs.len() - total {
        0 if complete => String::new(),
        0 => t!("network-policy-view-sample", groups),
        count => t!("network-policy-view-unchecked", count),
    };

    let has_own = cx.world.within::<NetworkPolicy>(namespace).next().is_some();
    let help = if has_own || !denials.is_empty() { Vec::new() } else { vec![deny_all(namespace)] };
    Answer { why, help, ..says(text) }
}

/// Returns false if the subject is a Service, and the denied connection was to another one's Pod.
fn is_about_subject(world: &World, refusal: &Refusal) -> bool {
    let subject = world.subject.key.as_deref().and_then(subject_of);
    let service = subject.filter(|subject| subject.kind == "Service");
    service.zip(world.get(&refusal.to)).is_none_or(|(service, pod)| concerns(world, &service, pod))
}

/// Returns a command that creates a default-deny policy for ingress and egress.
fn deny_all(namespace: &str) -> Help {
    let spec = r#"{"podSelector":{},"policyTypes":["Ingress","Egress"]}"#;
    let meta = format!(r#"{{"name":"deny-all","namespace":"{namespace}"}}"#);
    let head = r#""apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy""#;
    help(
        t!("network-policy-view-deny-all"),
        create(&format!(r#"{{{head},"metadata":{meta},"spec":{spec}}}"#)),
    )
}

/// Returns the summary for Pods whose egress to the cluster DNS is denied.
fn dns_denied_summary(cx: &DiagramContext<'_>, peers: &[Peer], pair: &Pair) -> Answer {
    let from = &peers[pair.from];
    let by = pair.fully_denied().cloned().unwrap_or_default();
    let names = describe::names(&by, &from.namespace);
    let policy = |name: &String| {
        let (namespace, name) = name.split_once('/').unwrap_or((&from.namespace, name));
        cx.world.get::<NetworkPolicy>(&Key::new(namespace, name))
    };
    let all: Vec<&NetworkPolicy> = names.iter().filter_map(policy).collect();
    let opens = all.iter().find(|policy| !policy.spec.egress.is_empty());

    let who = &from.item.label;
    let text = t!("summary-policies-no-dns", who);
    let why = format!("{}.", describe::describe_allowed(cx.world, &from.namespace, &by, "egress"));

    let fix = opens.or(all.first()).and_then(|policy| {
        let queries = peers::calls(from, &peers[pair.to], false);
        cx.tried(t!("network-policy-view-allow-dns", who), Repair::allow_dns(policy, queries))
    });
    Answer { why, help: fix.into_iter().collect(), ..marked(StatusIcon::Failed, text) }
}

/// Returns the summary for a connection that a client attempted and a policy denied.
fn denied_summary(
    cx: &DiagramContext<'_>,
    peers: &[Peer],
    pair: &Pair,
    refusal: &Refusal,
) -> Answer {
    let from = &peers[pair.from];
    let to = &peers[pair.to];
    let by = pair.denied_by(peers, refusal).cloned().unwrap_or_default();
    let direction = if by.starts_with("egress") { "egress" } else { "ingress" };
    let (protected, other) = if direction == "egress" { (from, to) } else { (to, from) };
    let rules = describe::describe_allowed(cx.world, &protected.namespace, &by, direction);

    let port = pair.ports.iter().find(|(_, denier)| denier.as_ref() == Some(&by));
    let port = if from.is_outside() { port.map_or(0, |(port, _)| *port) } else { refusal.port };
    let text = t!("summary-policies-blocked", from = from.item.label, to = to.item.label, port);

    let names = describe::names(&by, &protected.namespace);
    let policy = names.first().and_then(|name| {
        cx.world.get::<NetworkPolicy>(&Key::new(protected.namespace.clone(), name.as_str()))
    });
    let uses_ingress =
        to.entry_points.iter().any(|(_, call)| matches!(call.payload, Payload::Http(_)));
    let peer = if from.is_outside() {
        uses_ingress.then(describe::ingress_controller)
    } else {
        describe::peer(protected, other)
    };

    let fix = policy.zip(peer).and_then(|(policy, peer)| {
        let label = match direction {
            "egress" => t!("network-policy-view-allow-egress", name = other.item.label),
            _ if from.is_outside() => t!("network-policy-view-allow-controller").into(),
            _ => t!("network-policy-view-allow-ingress", name = other.item.label),
        };
        let mut calls = peers::calls(from, to, pair.from == pair.to);
        calls.retain(|call| from.is_outside() || call.port == refusal.port);
        cx.tried(label, Repair::allow_peer(policy, direction, &peer, refusal.port, calls))
    });
    let help: Vec<Help> = fix.into_iter().collect();
    Answer { why: format!("{rules}."), help, ..marked(StatusIcon::Failed, text) }
}
