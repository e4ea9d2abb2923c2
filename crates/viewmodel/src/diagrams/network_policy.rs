//! Who reaches whom: groups of equal pods, and for each pair whether a connection comes through, or which policy stops it.
//!
//! Each pair is tried with a connection between two of its pods, by the same way and the same policies that real ones
//! meet.

mod ends;
mod words;

use api::networking::v1::NetworkPolicy;
use api::object::Key;
use base::Str;
use i18n::t;
use network::{Payload, Trace, What};
use protocol::{Answer, Edge, Help, Item, Kind, StatusIcon};

use super::{DiagramContext, Picture, create, help, in_namespace, marked, says, shortened};
use crate::item::{fact, of_object, plain, state};
use crate::traffic::Refusal;
use ends::End;

/// Policies that are listed.
const POLICIES_MAX: usize = 6;

/// What became of connections from one end to another.
struct Pair {
    from: usize,
    to: usize,
    /// By port: the policies that stop it, or none.
    ports: Vec<(u16, Option<Str>)>,
}

impl Pair {
    /// The policies that stopped a connection that somebody wanted. What comes from outside asks at another port than the
    /// pod's.
    fn stopped(&self, ends: &[End], refusal: &Refusal) -> Option<&Str> {
        let outside = ends[self.from].is_outside();
        let mut asked = self.ports.iter().filter(|(port, _)| outside || *port == refusal.port);
        asked.find_map(|(_, by)| by.as_ref())
    }

    /// The policies that stop it at every port.
    fn shut(&self) -> Option<&Str> {
        let first = self.ports.first()?.1.as_ref();
        first.filter(|_| self.ports.iter().all(|(_, by)| by.is_some()))
    }
}

/// Draws it.
pub fn draw(look: &DiagramContext<'_>) -> Picture {
    let space = &look.about.key.name;
    let ends = ends::all(look.world, space);
    let pairs = pairs(look, &ends);
    let (chosen, answer) = answer(look, &ends, &pairs);
    let mut items: Vec<Item> = ends.iter().map(|end| end.item.clone()).collect();
    for (i, pair) in pairs.iter().enumerate() {
        let mut item = cell(&ends, pair);
        if chosen == Some(i) {
            item.state.mark = StatusIcon::Failed;
            item.facts.extend(fences(look, &ends, pair));
        }
        items.push(item);
    }
    let policies = look.world.within::<NetworkPolicy>(space).take(POLICIES_MAX);
    items.extend(
        policies
            .map(|(key, policy)| Item { facts: words::facts(policy), ..of_object(policy, key) }),
    );
    Picture { items, answer: shortened(answer), ..Picture::default() }
}

/// Tries every pair.
fn pairs(look: &DiagramContext<'_>, ends: &[End]) -> Vec<Pair> {
    let (mut pairs, mut calls, mut asked) = (Vec::new(), Vec::new(), Vec::new());
    for from in 0..ends.len() {
        for to in 0..ends.len() {
            let ways = ends::calls(&ends[from], &ends[to], from == to);
            if ways.is_empty() {
                continue;
            }
            asked.extend(ways.iter().map(|call| (pairs.len(), call.port)));
            calls.extend(ways);
            pairs.push(Pair { from, to, ports: Vec::new() });
        }
    }
    let traces = look.facts.tries(&calls, true);
    for ((pair, port), (call, trace)) in asked.into_iter().zip(calls.iter().zip(&traces)) {
        let (by, pods) = (denied(trace).cloned(), &ends[pairs[pair].to].pods);
        // What leads through an Ingress is a way if it leads to a pod at all.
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

/// The policies that stopped a connection.
fn denied(trace: &Trace) -> Option<&Str> {
    trace.hops.iter().find_map(|hop| match &hop.what {
        What::Denied { by, .. } => Some(by),
        _ => None,
    })
}

/// The item of a pair.
fn cell(ends: &[End], pair: &Pair) -> Item {
    let (from, to) = (&ends[pair.from].item, &ends[pair.to].item);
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
        ties: vec![Edge { to: to.key.clone(), word: String::new(), live: !open.is_empty() }],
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
    if ends[pair.from].item.kind == Kind::Client {
        let through = ends[pair.to].doors.iter().map(|(name, _)| fact("through", name.as_str()));
        item.facts.extend(through);
    }
    item
}

/// Both sides of a pair: each has to let a connection through.
fn fences(look: &DiagramContext<'_>, ends: &[End], pair: &Pair) -> Vec<protocol::Fact> {
    let space = &look.about.key.name;
    let by = pair.ports.iter().find_map(|(_, by)| by.as_ref());
    let leaves = by.is_none_or(|by| !by.starts_with("egress"));
    let calls = ends::calls(&ends[pair.from], &ends[pair.to], pair.from == pair.to);
    let beyond = look.facts.tries(calls.get(..1).unwrap_or_default(), false);
    let enters = beyond.first().and_then(denied);
    let passes = beyond
        .iter()
        .flat_map(|trace| &trace.hops)
        .any(|hop| matches!(&hop.what, What::Admitted { by, .. } if by.contains("ingress")));
    let lets = |by: Option<&Str>, way: &str| {
        by.map_or_else(String::new, |by| words::lets(look.world, space, by, way))
    };
    let welcome = if passes {
        t!("network-policy-view-policy-allows")
    } else {
        t!("network-policy-view-no-policy")
    };
    vec![
        fact("egress", if leaves { "allowed" } else { "denied" }),
        fact(
            "egress reason",
            if leaves { t!("network-policy-view-not-blocked").into() } else { lets(by, "egress") },
        ),
        fact("ingress", if enters.is_none() { "allowed" } else { "denied" }),
        fact(
            "ingress reason",
            if enters.is_none() { welcome.into() } else { lets(enters, "ingress") },
        ),
    ]
}

/// What matters most: names that nobody can look up, connections that were refused, or how much is shut.
fn answer(look: &DiagramContext<'_>, ends: &[End], pairs: &[Pair]) -> (Option<usize>, Answer) {
    let deaf = pairs.iter().position(|pair| ends[pair.to].is_dns() && pair.shut().is_some());
    if let Some(at) = deaf {
        return (Some(at), no_names(look, &ends[pairs[at].from], &pairs[at]));
    }
    for refusal in look.traffic.refusals() {
        let is = |end: &End, pod: &Key| end.pods.iter().any(|(own, _)| own == pod);
        let found = pairs.iter().position(|pair| {
            let from = match &refusal.from {
                Some(pod) => is(&ends[pair.from], pod),
                None => ends[pair.from].is_outside(),
            };
            from && is(&ends[pair.to], &refusal.to) && pair.stopped(ends, refusal).is_some()
        });
        if let Some(at) = found {
            return (Some(at), refused(look, ends, &pairs[at], refusal));
        }
    }
    let space = &look.about.key.name;
    let groups = ends.iter().filter(|end| end.item.kind == Kind::Pod).count();
    let shut: Vec<&Str> = pairs.iter().filter_map(Pair::shut).collect();
    let text = match (groups, look.world.within::<NetworkPolicy>(space).count(), shut.len()) {
        (0, ..) => return (None, says(t!("network-policy-view-no-pods", space))),
        (_, 0, 0) => {
            let text = t!("network-policy-view-none");
            return (None, Answer { help: vec![deny_all(space)], ..says(text) });
        }
        (_, policies, 0) => {
            t!("network-policy-view-nothing-denied", policies)
        }
        (.., ways) => {
            let mut by: Vec<String> = shut.iter().flat_map(|by| words::names(by, space)).collect();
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

/// A command that shuts every way, so that one can see what has to be opened again.
fn deny_all(space: &str) -> Help {
    let spec = r#"{"podSelector":{},"policyTypes":["Ingress","Egress"]}"#;
    let meta = format!(r#"{{"name":"deny-all","namespace":"{space}"}}"#);
    let head = r#""apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy""#;
    help(
        t!("network-policy-view-deny-all"),
        create(&format!(r#"{{{head},"metadata":{meta},"spec":{spec}}}"#)),
    )
}

/// Pods that cannot ask the cluster's DNS.
fn no_names(look: &DiagramContext<'_>, from: &End, pair: &Pair) -> Answer {
    let by = pair.shut().cloned().unwrap_or_default();
    let names = words::names(&by, &from.namespace);
    let policy = |name: &String| {
        let (space, name) = name.split_once('/').unwrap_or((&from.namespace, name));
        look.world.get::<NetworkPolicy>(&Key::new(space, name))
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
    let cure = opens.or(all.first()).map(|policy| {
        let empty = policy.spec.egress.is_empty();
        help(t!("network-policy-view-allow-dns", who), patch(policy, "egress", empty, rule))
    });
    Answer { help: cure.into_iter().collect(), ..marked(StatusIcon::Failed, text) }
}

/// A connection that somebody wanted.
fn refused(look: &DiagramContext<'_>, ends: &[End], pair: &Pair, refusal: &Refusal) -> Answer {
    let (from, to) = (&ends[pair.from], &ends[pair.to]);
    let by = pair.stopped(ends, refusal).cloned().unwrap_or_default();
    let way = if by.starts_with("egress") { "egress" } else { "ingress" };
    let (own, other) = if way == "egress" { (from, to) } else { (to, from) };
    let lets = words::lets(look.world, &own.namespace, &by, way);
    let text = t!(
        "network-policy-view-blocked",
        from = from.item.label,
        to = to.item.label,
        reason = lets
    );
    let names = words::names(&by, &own.namespace);
    let policy = names.first().and_then(|name| {
        look.world.get::<NetworkPolicy>(&Key::new(own.namespace.clone(), name.as_str()))
    });
    let through = to.doors.iter().any(|(_, call)| matches!(call.payload, Payload::Http(_)));
    let peer = match from.is_outside() {
        true => through.then(words::ingress_controller),
        false => words::peer(own, other),
    };
    let cure = policy.zip(peer).map(|(policy, peer)| {
        let (side, label) = match way {
            "egress" => ("to", t!("network-policy-view-allow-egress", name = other.item.label)),
            _ if from.is_outside() => ("from", t!("network-policy-view-allow-controller").into()),
            _ => ("from", t!("network-policy-view-allow-ingress", name = other.item.label)),
        };
        let rule = format!("{{\"{side}\":[{peer}],\"ports\":[{{\"port\":{}}}]}}", refusal.port);
        let empty = match way {
            "egress" => policy.spec.egress.is_empty(),
            _ => policy.spec.ingress.is_empty(),
        };
        help(label, patch(policy, way, empty, &rule))
    });
    let help: Vec<Help> = cure.into_iter().collect();
    Answer { help, ..marked(StatusIcon::Failed, text) }
}

/// A command that adds a rule to a policy.
fn patch(policy: &NetworkPolicy, way: &str, empty: bool, rule: &str) -> String {
    let meta = &policy.metadata;
    let (path, value) = match empty {
        true => (format!("/spec/{way}"), format!("[{rule}]")),
        false => (format!("/spec/{way}/-"), rule.to_owned()),
    };
    format!(
        "kubectl patch networkpolicy {}{} --type=json -p '[{{\"op\":\"add\",\"path\":\"{path}\",\"value\":{value}}}]'",
        meta.name,
        in_namespace(&meta.namespace)
    )
}
