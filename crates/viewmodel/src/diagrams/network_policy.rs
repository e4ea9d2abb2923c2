//! The NetworkPolicy diagram: a connectivity matrix of Pod groups, showing which policy denies each
//! connection.
//!
//! Each pair of groups is probed with a connection between two of their Pods, which takes the same
//! route and passes the same policies as other traffic.

mod describe;
mod peers;

use api::networking::v1::NetworkPolicy;
use api::object::Key;
use base::Str;
use i18n::t;
use network::{Payload, Trace, What};
use protocol::{Answer, Edge, Help, Item, Kind, StatusIcon};

use super::{DiagramContent, DiagramContext, create, help, in_namespace, marked, says, shortened};
use crate::item::{fact, of_object, plain, state};
use crate::traffic::Refusal;
use peers::Peer;

/// The maximum number of NetworkPolicies listed.
const POLICIES_MAX: usize = 6;

/// The probe results for connections from one peer to another.
struct Pair {
    from: usize,
    to: usize,
    /// Each probed port, with the policies that deny it, or `None` if it is allowed.
    ports: Vec<(u16, Option<Str>)>,
}

impl Pair {
    /// Returns the policies that denied an observed connection. Any port matches for external
    /// traffic, because it arrives on a different port than the Pod's.
    fn denied_by(&self, peers: &[Peer], refusal: &Refusal) -> Option<&Str> {
        let outside = peers[self.from].is_outside();
        let mut asked = self.ports.iter().filter(|(port, _)| outside || *port == refusal.port);
        asked.find_map(|(_, by)| by.as_ref())
    }

    /// Returns the denying policies if every port is denied.
    fn fully_denied(&self) -> Option<&Str> {
        let first = self.ports.first()?.1.as_ref();
        first.filter(|_| self.ports.iter().all(|(_, by)| by.is_some()))
    }
}

/// Builds the items and summary of the NetworkPolicy diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let space = &cx.about.key.name;
    let peers = peers::all(cx.world, space);
    let pairs = pairs(cx, &peers);
    let (chosen, answer) = answer(cx, &peers, &pairs);
    let mut items: Vec<Item> = peers.iter().map(|end| end.item.clone()).collect();
    for (i, pair) in pairs.iter().enumerate() {
        let mut item = cell(&peers, pair);
        if chosen == Some(i) {
            item.state.mark = StatusIcon::Failed;
            item.facts.extend(direction_verdicts(cx, &peers, pair));
        }
        items.push(item);
    }
    let policies = cx.world.within::<NetworkPolicy>(space).take(POLICIES_MAX);
    items.extend(
        policies
            .map(|(key, policy)| Item { facts: describe::facts(policy), ..of_object(policy, key) }),
    );
    DiagramContent { items, answer: shortened(answer), ..DiagramContent::default() }
}

/// Probes every pair of peers, omitting the pairs that have no route.
fn pairs(cx: &DiagramContext<'_>, peers: &[Peer]) -> Vec<Pair> {
    let (mut pairs, mut calls, mut asked) = (Vec::new(), Vec::new(), Vec::new());
    for from in 0..peers.len() {
        for to in 0..peers.len() {
            let ways = peers::calls(&peers[from], &peers[to], from == to);
            if ways.is_empty() {
                continue;
            }
            asked.extend(ways.iter().map(|call| (pairs.len(), call.port)));
            calls.extend(ways);
            pairs.push(Pair { from, to, ports: Vec::new() });
        }
    }
    let traces = cx.facts.tries(&calls, true);
    for ((pair, port), (call, trace)) in asked.into_iter().zip(calls.iter().zip(&traces)) {
        let (by, pods) = (denied(trace).cloned(), &peers[pairs[pair].to].pods);
        // A request through an Ingress counts only if it was denied or reached one of the group's
        // Pods.
        let met = trace.place.as_ref().and_then(|place| place.pod.as_ref());
        let led = pods.iter().any(|(key, _)| {
            met.is_some_and(|(space, name)| (space, name) == (&key.namespace, &key.name))
        });
        if by.is_some() || led || !matches!(call.payload, Payload::Http(_)) {
            pairs[pair].ports.push((port, by));
        }
    }
    pairs.retain(|pair| !pair.ports.is_empty());
    pairs
}

/// Returns the policies that denied a traced connection.
fn denied(trace: &Trace) -> Option<&Str> {
    trace.hops.iter().find_map(|hop| match &hop.what {
        What::Denied { by, .. } => Some(by),
        _ => None,
    })
}

/// Returns the matrix cell for a pair of peers.
fn cell(peers: &[Peer], pair: &Pair) -> Item {
    let (from, to) = (&peers[pair.from].item, &peers[pair.to].item);
    let open: Vec<String> = pair
        .ports
        .iter()
        .filter(|(_, by)| by.is_none())
        .map(|(port, _)| port.to_string())
        .collect();
    let word = match open.len() {
        0 => t!("network-policy-view-denied").to_owned(),
        all if all == pair.ports.len() => t!("network-policy-view-allowed").to_owned(),
        _ => t!("network-policy-view-some-ports", ports = open.join(", ")),
    };
    let mark = if open.is_empty() { StatusIcon::Off } else { StatusIcon::Ready };
    let mut item = Item {
        parent: Some(from.key.clone()),
        state: state(mark, word),
        edges: vec![Edge { to: to.key.clone(), word: String::new(), live: !open.is_empty() }],
        ..plain(
            &format!("way/{}>{}", from.key, to.key),
            Kind::Cell,
            &t!("network-policy-view-connection", from = from.label, to = to.label),
        )
    };
    let by = pair.ports.iter().find_map(|(_, by)| by.as_ref());
    item.state.note = by.map_or_else(String::new, ToString::to_string);
    if !open.is_empty() && open.len() < pair.ports.len() {
        item.facts.push(fact("allowed ports", open.join(", ")));
    }
    if peers[pair.from].item.kind == Kind::Client {
        let through =
            peers[pair.to].entry_points.iter().map(|(name, _)| fact("through", name.as_str()));
        item.facts.extend(through);
    }
    item
}

/// Returns the verdict and its reason for the source's egress and the destination's ingress. The
/// verdicts `allowed` and `denied` are untranslated keys.
fn direction_verdicts(cx: &DiagramContext<'_>, peers: &[Peer], pair: &Pair) -> Vec<protocol::Fact> {
    let space = &cx.about.key.name;
    let by = pair.ports.iter().find_map(|(_, by)| by.as_ref());
    let egress_allowed = by.is_none_or(|by| !by.starts_with("egress"));
    let calls = peers::calls(&peers[pair.from], &peers[pair.to], pair.from == pair.to);
    let beyond = cx.facts.tries(calls.get(..1).unwrap_or_default(), false);
    let ingress_denied_by = beyond.first().and_then(denied);
    let passes = beyond
        .iter()
        .flat_map(|trace| &trace.hops)
        .any(|hop| matches!(&hop.what, What::Admitted { by, .. } if by.contains("ingress")));
    let describe_allowed = |by: Option<&Str>, direction: &str| {
        by.map_or_else(String::new, |by| describe::describe_allowed(cx.world, space, by, direction))
    };
    let ingress_reason = if passes {
        t!("network-policy-view-policy-allows")
    } else {
        t!("network-policy-view-no-policy")
    };
    vec![
        fact("egress", if egress_allowed { "allowed" } else { "denied" }),
        fact(
            "egress reason",
            if egress_allowed {
                t!("network-policy-view-not-blocked").into()
            } else {
                describe_allowed(by, "egress")
            },
        ),
        fact("ingress", if ingress_denied_by.is_none() { "allowed" } else { "denied" }),
        fact(
            "ingress reason",
            if ingress_denied_by.is_none() {
                ingress_reason.into()
            } else {
                describe_allowed(ingress_denied_by, "ingress")
            },
        ),
    ]
}

/// Returns the summary, and the index of the pair that it describes. Blocked DNS takes priority,
/// then a recently denied connection, then the number of denied pairs.
fn answer(cx: &DiagramContext<'_>, peers: &[Peer], pairs: &[Pair]) -> (Option<usize>, Answer) {
    let dns_denied =
        pairs.iter().position(|pair| peers[pair.to].is_dns() && pair.fully_denied().is_some());
    if let Some(at) = dns_denied {
        return (Some(at), dns_denied_summary(cx, &peers[pairs[at].from], &pairs[at]));
    }
    for refusal in cx.traffic.refusals() {
        let is = |end: &Peer, pod: &Key| end.pods.iter().any(|(member, _)| member == pod);
        let found = pairs.iter().position(|pair| {
            let from = match &refusal.from {
                Some(pod) => is(&peers[pair.from], pod),
                None => peers[pair.from].is_outside(),
            };
            from && is(&peers[pair.to], &refusal.to) && pair.denied_by(peers, refusal).is_some()
        });
        if let Some(at) = found {
            return (Some(at), denied_summary(cx, peers, &pairs[at], refusal));
        }
    }
    let space = &cx.about.key.name;
    let groups = peers.iter().filter(|end| end.item.kind == Kind::Pod).count();
    let fully_denied: Vec<&Str> = pairs.iter().filter_map(Pair::fully_denied).collect();
    let text = match (groups, cx.world.within::<NetworkPolicy>(space).count(), fully_denied.len()) {
        (0, ..) => return (None, says(t!("network-policy-view-no-pods", space))),
        (_, 0, 0) => {
            let text = t!("network-policy-view-none");
            return (None, Answer { help: vec![deny_all(space)], ..says(text) });
        }
        (_, policies, 0) => {
            t!("network-policy-view-nothing-denied", policies)
        }
        (.., ways) => {
            let mut by: Vec<String> =
                fully_denied.iter().flat_map(|by| describe::names(by, space)).collect();
            base::sort::naturally(&mut by);
            by.dedup();
            let by = match by.as_slice() {
                [one] => one.clone(),
                [first, second] => t!("network-policy-view-two-policies", first, second),
                all => t!("network-policy-view-policies", count = all.len()),
            };
            t!("network-policy-view-some-denied", count = ways, total = pairs.len(), by)
        }
    };
    (None, says(text))
}

/// Returns a command that creates a default-deny policy for ingress and egress.
fn deny_all(space: &str) -> Help {
    let spec = r#"{"podSelector":{},"policyTypes":["Ingress","Egress"]}"#;
    let meta = format!(r#"{{"name":"deny-all","namespace":"{space}"}}"#);
    let head = r#""apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy""#;
    help(
        t!("network-policy-view-deny-all"),
        create(&format!(r#"{{{head},"metadata":{meta},"spec":{spec}}}"#)),
    )
}

/// Returns the summary for Pods whose egress to the cluster DNS is denied.
fn dns_denied_summary(cx: &DiagramContext<'_>, from: &Peer, pair: &Pair) -> Answer {
    let by = pair.fully_denied().cloned().unwrap_or_default();
    let names = describe::names(&by, &from.namespace);
    let policy = |name: &String| {
        let (space, name) = name.split_once('/').unwrap_or((&from.namespace, name));
        cx.world.get::<NetworkPolicy>(&Key::new(space, name))
    };
    let all: Vec<&NetworkPolicy> = names.iter().filter_map(policy).collect();
    let opens = all.iter().find(|policy| !policy.spec.egress.is_empty());
    let (who, count) = (&from.item.label, names.len());
    let text = match opens {
        None => t!("network-policy-view-no-egress", policies = names.join(", "), who, count),
        Some(_) => t!("network-policy-view-no-dns", who, count),
    };
    let rule =
        "{\"ports\":[{\"port\":53,\"protocol\":\"UDP\"},{\"port\":53,\"protocol\":\"TCP\"}]}";
    let fix = opens.or(all.first()).map(|policy| {
        let empty = policy.spec.egress.is_empty();
        help(t!("network-policy-view-allow-dns", who), patch(policy, "egress", empty, rule))
    });
    Answer { help: fix.into_iter().collect(), ..marked(StatusIcon::Failed, text) }
}

/// Returns the summary for a connection that a client attempted and a policy denied.
fn denied_summary(
    cx: &DiagramContext<'_>,
    peers: &[Peer],
    pair: &Pair,
    refusal: &Refusal,
) -> Answer {
    let (from, to) = (&peers[pair.from], &peers[pair.to]);
    let by = pair.denied_by(peers, refusal).cloned().unwrap_or_default();
    let direction = if by.starts_with("egress") { "egress" } else { "ingress" };
    let (protected, other) = if direction == "egress" { (from, to) } else { (to, from) };
    let describe_allowed =
        describe::describe_allowed(cx.world, &protected.namespace, &by, direction);
    let text = t!(
        "network-policy-view-blocked",
        from = from.item.label,
        to = to.item.label,
        reason = describe_allowed
    );
    let names = describe::names(&by, &protected.namespace);
    let policy = names.first().and_then(|name| {
        cx.world.get::<NetworkPolicy>(&Key::new(protected.namespace.clone(), name.as_str()))
    });
    let through = to.entry_points.iter().any(|(_, call)| matches!(call.payload, Payload::Http(_)));
    let peer = match from.is_outside() {
        true => through.then(describe::ingress_controller),
        false => describe::peer(protected, other),
    };
    let fix = policy.zip(peer).map(|(policy, peer)| {
        let (side, label) = match direction {
            "egress" => ("to", t!("network-policy-view-allow-egress", name = other.item.label)),
            _ if from.is_outside() => ("from", t!("network-policy-view-allow-controller").into()),
            _ => ("from", t!("network-policy-view-allow-ingress", name = other.item.label)),
        };
        let rule = format!("{{\"{side}\":[{peer}],\"ports\":[{{\"port\":{}}}]}}", refusal.port);
        let empty = match direction {
            "egress" => policy.spec.egress.is_empty(),
            _ => policy.spec.ingress.is_empty(),
        };
        help(label, patch(policy, direction, empty, &rule))
    });
    let help: Vec<Help> = fix.into_iter().collect();
    Answer { help, ..marked(StatusIcon::Failed, text) }
}

/// Returns a command that adds an ingress or egress rule to a policy.
fn patch(policy: &NetworkPolicy, direction: &str, empty: bool, rule: &str) -> String {
    let meta = &policy.metadata;
    let (path, value) = match empty {
        true => (format!("/spec/{direction}"), format!("[{rule}]")),
        false => (format!("/spec/{direction}/-"), rule.to_owned()),
    };
    format!(
        "kubectl patch networkpolicy {}{} --type=json -p '[{{\"op\":\"add\",\"path\":\"{path}\",\"value\":{value}}}]'",
        meta.name,
        in_namespace(&meta.namespace)
    )
}
