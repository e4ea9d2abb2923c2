//! The NetworkPolicy diagram: a connectivity matrix of Pod groups, showing which policy denies each
//! connection.
//!
//! Each pair of groups is probed with a connection between two of their Pods, which takes the same
//! route and passes the same policies as other traffic.

mod describe;
mod handles;
mod peers;
mod summary;

use std::ops::Range;

use api::core::v1::Namespace;
use api::networking::v1::NetworkPolicy;
use api::object::Key;
use base::Str;
use diagnosis::verdict::denial;
use i18n::t;
use network::{HopKind, Outcome, Payload, Trace};
use protocol::model::network_policy::{Check, Connection, Policy};
use protocol::{Edge, Field, Gauge, Item, Kind, Model, Overflow, StatusIcon};

use super::bounded::{dropped_item, has_problem, is_subject, listing, truncate};
use super::{DiagramContent, DiagramContext};
use crate::item::{fact, of_object, plain, state, subject_of};
use crate::subject::concerns;
use crate::traffic::Refusal;
pub use describe::describe_allowed;
use peers::Peer;

/// The maximum number of NetworkPolicies listed.
const POLICIES_MAX: usize = 24;
/// The maximum number of Pod groups in the matrix.
const GROUPS_SHOWN: usize = 26;

/// The probe results for connections from one peer to another.
struct Pair {
    from: usize,
    to: usize,
    /// Each probed port, with the policies that deny it, or `None` if it is allowed.
    ports: Vec<(u16, Option<Str>)>,
    /// Whether a probe was lost on its way, before any policy applied.
    is_unreachable: bool,
}

impl Pair {
    /// Returns the policies that denied an observed connection. Any port matches for external
    /// traffic, because it arrives on a different port than the Pod's.
    fn denied_by(&self, peers: &[Peer], refusal: &Refusal) -> Option<&Str> {
        let outside = peers[self.from].is_outside();
        let mut asked = self.ports.iter().filter(|(port, _)| outside || *port == refusal.port);
        asked.find_map(|(_, by)| by.as_ref())
    }

    /// Returns the policies that deny the first denied port.
    fn any_denied(&self) -> Option<&Str> {
        self.ports.iter().find_map(|(_, by)| by.as_ref())
    }

    /// Returns the denying policies if every port is denied.
    fn fully_denied(&self) -> Option<&Str> {
        let is_open = self.ports.iter().any(|(_, by)| by.is_none());
        if is_open { None } else { self.any_denied() }
    }
}

/// Builds the items and summary of the NetworkPolicy diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let namespace = &cx.about.key.name;
    let (peers, is_complete) = peers::all(cx.world, namespace);
    let first_group = peers.iter().take_while(|peer| peer.item.kind != Kind::Pod).count();
    let pairs = pairs(cx, &peers);
    let (chosen, answer) = summary::answer(cx, &peers, &pairs, is_complete);

    let mut groups = ranked_groups(cx, &peers, first_group..peers.len(), &pairs, chosen);
    let hidden = groups.split_off(GROUPS_SHOWN.min(groups.len()));
    let failing = hidden.iter().filter(|group| has_problem(peers[**group].item.state.mark));
    let dropped = Overflow {
        hidden: hidden.len() as u32,
        failing: failing.count() as u32,
        ..Overflow::default()
    };

    // The peers before the groups are always shown, at the lowest rank.
    let rank = |peer: usize| match groups.iter().position(|group| *group == peer) {
        Some(place) => Some((GROUPS_SHOWN - place) as i64),
        None => (peer < first_group).then_some(0),
    };
    let ranks: Vec<Option<i64>> = (0..peers.len()).map(rank).collect();
    let shown = peers.iter().zip(&ranks);
    let mut items: Vec<Item> = shown
        .filter_map(|(peer, rank)| Some(Item { rank: (*rank)?, ..peer.item.clone() }))
        .collect();
    items.extend(dropped_item(None, dropped, listing("Pod", namespace, "")));

    for (index, pair) in pairs.iter().enumerate() {
        if ranks[pair.from].is_some() && ranks[pair.to].is_some() {
            let checks = (chosen == Some(index)).then(|| direction_checks(cx, &peers, pair));
            let handles = Vec::from_iter(handles::of_pair(cx.world, &peers, pair));
            items.push(Item { handles, ..cell(cx, &peers, pair, checks.unwrap_or_default()) });
        }
    }
    items.extend(namespace_item(cx, &pairs, is_complete));

    let mut policies: Vec<(&Key, &NetworkPolicy)> = cx.world.within(namespace).collect();
    let dropped =
        truncate(&mut policies, POLICIES_MAX, |(_, it)| is_subject(cx.world, *it), |_| false);
    items.extend(policies.into_iter().map(|(key, policy)| policy_item(key, policy)));
    items.extend(dropped_item(None, dropped, listing("NetworkPolicy", namespace, "")));
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Returns the namespace's item. Its status counts the policies, and its gauge the allowed
/// connections if all of them are known.
fn namespace_item(cx: &DiagramContext<'_>, pairs: &[Pair], is_complete: bool) -> Option<Item> {
    let key = &cx.about.key;
    let mut item = of_object(cx.world.get::<Namespace>(key)?, key);
    let count = cx.world.within::<NetworkPolicy>(&key.name).count();
    item.state = state(StatusIcon::Plain, t!("network-policy-view-policies", count));

    if is_complete && !pairs.is_empty() && pairs.iter().all(|pair| !pair.ports.is_empty()) {
        let total = pairs.len() as u64;
        let allowed = pairs.iter().filter(|pair| pair.fully_denied().is_none()).count() as u64;
        let text = t!("network-policy-view-allowed-count", allowed, total);
        let name = t!("network-policy-view-allowed").into();
        item.gauges.push(Gauge { name, value: allowed, max: total, text });
    }
    Some(Item { is_deletable: false, ..item })
}

fn policy_item(key: &Key, policy: &NetworkPolicy) -> Item {
    let facts = describe::facts(policy);
    let rules: Vec<String> =
        facts[1..].iter().map(|it| format!("{}: {}", it.name, it.value)).collect();
    let model = Model::Policy(Policy { rules: rules.join(" · ") });
    Item { facts, model, ..of_object(policy, key) }
}

/// Sorts the Pod groups by how much they belong in a matrix that can't hold them all. First come
/// the subject's groups, the source and the destination of the `chosen` pair, and the groups that
/// the subject's rules allow. Next are the group with the most denied connections and the
/// namespace's own with the fewest, which is usually the one that a policy allows. Failing groups
/// follow, then the rest by denied connections.
fn ranked_groups(
    cx: &DiagramContext<'_>,
    peers: &[Peer],
    groups: Range<usize>,
    pairs: &[Pair],
    chosen: Option<usize>,
) -> Vec<usize> {
    let world = cx.world;
    let mut denials = vec![0; groups.end];
    for pair in pairs.iter().filter(|pair| pair.any_denied().is_some()) {
        denials[pair.from] += 1;
        denials[pair.to] += 1;
    }

    let by_denials = |group: &usize| denials[*group];
    let most = groups.clone().max_by_key(by_denials).filter(|group| denials[*group] > 0);
    let own_groups = groups.clone().filter(|group| peers[*group].namespace == cx.about.key.name);
    let fewest = if most.is_some() { own_groups.min_by_key(by_denials) } else { None };

    let subject = world.subject.key.as_deref().and_then(subject_of);
    let policy_key = subject.as_ref().filter(|it| it.kind == "NetworkPolicy").map(|it| &it.key);
    let mut groups: Vec<usize> = groups.collect();
    base::sort::by_key(&mut groups, |&group| {
        let pod = peers[group].pods.first().and_then(|(key, _)| world.get(key));
        let is_subject =
            subject.as_ref().zip(pod).is_some_and(|(it, pod)| concerns(world, it, pod));
        let is_source = chosen.is_some_and(|index| pairs[index].from == group);
        let is_chosen =
            chosen.is_some_and(|index| [pairs[index].from, pairs[index].to].contains(&group));
        let is_allowed =
            policy_key.zip(pod).is_some_and(|(key, pod)| handles::allows(world, key, pod));
        let is_extreme = [most, fewest].contains(&Some(group));
        let is_failing = has_problem(peers[group].item.state.mark);
        std::cmp::Reverse((
            is_subject,
            is_source,
            is_chosen,
            is_allowed,
            is_extreme,
            is_failing,
            denials[group],
        ))
    });
    groups
}

/// Probes every pair of peers, omitting the pairs that have no route.
fn pairs(cx: &DiagramContext<'_>, peers: &[Peer]) -> Vec<Pair> {
    let mut pairs = Vec::new();
    let mut calls = Vec::new();
    // The index of the pair and the port of each call.
    let mut targets = Vec::new();
    let has_policies = cx.world.keys("NetworkPolicy").next().is_some();

    for from in 0..peers.len() {
        for to in 0..peers.len() {
            let pair_calls = peers::calls(&peers[from], &peers[to], from == to);
            if pair_calls.is_empty() {
                continue;
            }

            // Without policies, only an external request has a route that needs tracing.
            if !has_policies && !peers[from].is_outside() {
                let ports = pair_calls.iter().map(|call| (call.port, None)).collect();
                pairs.push(Pair { from, to, ports, is_unreachable: false });
                continue;
            }
            targets.extend(pair_calls.iter().map(|call| (pairs.len(), call.port)));
            calls.extend(pair_calls);
            pairs.push(Pair { from, to, ports: Vec::new(), is_unreachable: false });
        }
    }

    let traces = cx.facts.tries(&calls, true);
    for ((pair, port), (call, trace)) in targets.into_iter().zip(calls.iter().zip(&traces)) {
        let by = denial(trace).cloned();
        let pods = &peers[pairs[pair].to].pods;

        // A request through an Ingress counts only if it was denied or reached one of the group's
        // Pods.
        let reached_pod = trace.place.as_ref().and_then(|place| place.pod.as_ref());
        let reached_group = pods.iter().any(|(key, _)| {
            reached_pod
                .is_some_and(|(namespace, name)| (namespace, name) == (&key.namespace, &key.name))
        });

        if by.is_none() && is_lost(trace, &peers[pairs[pair].to]) {
            pairs[pair].is_unreachable = true;
        } else if by.is_some() || reached_group || !matches!(call.payload, Payload::Http(_)) {
            pairs[pair].ports.push((port, by));
        }
    }

    pairs.retain(|pair| !pair.ports.is_empty() || pair.is_unreachable);
    pairs
}

/// Returns whether a probe ended at a node that is down or partitioned, so that it says nothing
/// about the policies.
fn is_lost(trace: &Trace, to: &Peer) -> bool {
    let has_arrived = trace.hops.iter().any(|hop| match &hop.what {
        HopKind::Admitted { place, .. } | HopKind::Arrive { place, .. } if place.pod.is_some() => {
            true
        }
        // No external host answers, so any hop shows that the packet left its Pod.
        _ => to.is_outside(),
    });
    !has_arrived && matches!(trace.outcome, Outcome::ConnectTimeout(_))
}

/// Returns the matrix cell for a pair of peers. A cell with `checks` is highlighted.
fn cell(cx: &DiagramContext<'_>, peers: &[Peer], pair: &Pair, checks: Vec<Check>) -> Item {
    let from = &peers[pair.from].item;
    let to = &peers[pair.to].item;
    let open_ports: Vec<String> = pair
        .ports
        .iter()
        .filter(|(_, by)| by.is_none())
        .map(|(port, _)| port.to_string())
        .collect();

    let word = match open_ports.len() {
        _ if pair.ports.is_empty() => t!("network-policy-view-unreachable").to_owned(),
        0 => t!("network-policy-view-denied").to_owned(),
        count if count == pair.ports.len() => t!("network-policy-view-allowed").to_owned(),
        _ => t!("network-policy-view-some-ports", ports = open_ports.join(", ")),
    };
    let mark = match open_ports.len() {
        _ if pair.ports.is_empty() => StatusIcon::Unknown,
        0 => StatusIcon::Off,
        _ => StatusIcon::Ready,
    };

    let mut item = Item {
        parent: Some(from.key.clone()),
        state: state(mark, word),
        edges: vec![Edge { to: to.key.clone(), word: String::new(), live: !open_ports.is_empty() }],
        ..plain(
            &format!("way/{}>{}", from.key, to.key),
            Kind::Cell,
            &t!("network-policy-view-connection", from = from.label, to = to.label),
        )
    };

    let by = pair.any_denied();
    item.state.note = by.map_or_else(String::new, ToString::to_string);
    let only_ports =
        if open_ports.len() < pair.ports.len() { open_ports.join(", ") } else { String::new() };
    for (direction, check) in ["egress", "ingress"].into_iter().zip(&checks) {
        item.state.mark = StatusIcon::Failed;
        item.facts.push(fact(direction, check.reason.as_str()));
    }
    let rules = [rules(cx, &peers[pair.from], "Egress"), rules(cx, &peers[pair.to], "Ingress")];
    item.model = Model::Connection(Connection { only_ports, checks, rules });

    if peers[pair.from].item.kind == Kind::Client {
        let through =
            peers[pair.to].entry_points.iter().map(|(name, _)| fact("through", name.as_str()));
        item.facts.extend(through);
    }
    item
}

/// Returns the fields that decide a peer's traffic in one direction.
fn rules(cx: &DiagramContext<'_>, peer: &Peer, direction: &str) -> Vec<Field> {
    let field = |(key, policy): (&Key, &NetworkPolicy)| {
        let path = match direction {
            "Ingress" if !policy.spec.ingress.is_empty() => "spec.ingress",
            "Egress" if !policy.spec.egress.is_empty() => "spec.egress",
            // Without rules, naming the direction denies everything.
            _ => "spec.policyTypes",
        };
        Field::new(&format!("networkpolicy/{key}"), path)
    };
    handles::selecting(cx.world, peer, direction).take(POLICIES_MAX).map(field).collect()
}

/// Returns the verdict and its reason for the source's egress and the destination's ingress.
fn direction_checks(cx: &DiagramContext<'_>, peers: &[Peer], pair: &Pair) -> Vec<Check> {
    let namespace = &cx.about.key.name;
    let by = pair.any_denied();
    let egress_allowed = by.is_none_or(|by| !by.starts_with("egress"));

    let calls = peers::calls(&peers[pair.from], &peers[pair.to], pair.from == pair.to);
    let denied_port = pair.ports.iter().find(|(_, by)| by.is_some()).map(|(port, _)| *port);
    let index = calls.iter().position(|call| Some(call.port) == denied_port).unwrap_or(0);
    let without_egress = cx.facts.tries(calls.get(index..=index).unwrap_or_default(), false);
    let ingress_denied_by = without_egress.first().and_then(denial);
    let is_admitted = without_egress
        .iter()
        .flat_map(|trace| &trace.hops)
        .any(|hop| matches!(&hop.what, HopKind::Admitted { by, .. } if by.contains("ingress")));

    let describe_allowed = |by: Option<&Str>, direction: &str| {
        by.map_or_else(String::new, |by| {
            describe::describe_allowed(cx.world, namespace, by, direction)
        })
    };
    let ingress_reason = if is_admitted {
        t!("network-policy-view-policy-allows")
    } else {
        t!("network-policy-view-no-policy")
    };
    let egress = if egress_allowed {
        t!("network-policy-view-not-blocked").into()
    } else {
        describe_allowed(by, "egress")
    };
    let ingress = match ingress_denied_by {
        None => ingress_reason.into(),
        by => describe_allowed(by, "ingress"),
    };

    vec![
        Check { denied: !egress_allowed, reason: egress },
        Check { denied: ingress_denied_by.is_some(), reason: ingress },
    ]
}
