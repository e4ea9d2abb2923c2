//! Builds the steps of Follow for a network request, from its trace.

use base::Instant;
use i18n::t;
use network::{HopKind, Trace, Verdict};
use protocol::{Key, Stop, StopInside, Tone, View};

use crate::changes::micros;
use crate::external::is_answered;

/// Returns the steps of a network request: DNS lookup, routing, endpoint selection and response.
/// `service` is the key of the target Service's item.
pub fn of_request(
    at: Instant,
    from: &Key,
    url: &str,
    service: Option<&Key>,
    trace: &Trace,
) -> Vec<Stop> {
    let client_name = match from.as_str() {
        "client/kubectl" => t!("follow-step-terminal"),
        protocol::EXTERNAL_CLIENT => t!("follow-step-external"),
        from => from.rsplit('/').next().unwrap_or(from),
    };

    let stop = |text: String, path: Vec<Key>, tone: Tone| {
        let about = path.last().cloned().or_else(|| Some(from.clone()));
        let inside = Some(StopInside { view: View::RequestPath, revision: 0 });
        Stop { at: micros(at), text, word: String::new(), path, tone, about, inside }
    };

    let mut stops =
        vec![stop(t!("follow-step-send", client = client_name, url), Vec::new(), Tone::Request)];

    // Skip the hops that carry the DNS lookup, which come first.
    let resolved = |hop: &network::Hop| matches!(hop.what, HopKind::Resolve { .. });
    let first = trace.hops.iter().rposition(resolved).unwrap_or(0);
    let mut position = from.clone();
    for kind in trace.hops[first..].iter().map(|hop| &hop.what) {
        if matches!(kind, HopKind::Upstream { .. }) {
            upstream_steps(kind, &mut |text, path, tone| stops.push(stop(text, path, tone)));
        } else if let Some(has_passed) = outcome(kind) {
            let mut path = Vec::new();
            if let Some(next) = destination(kind, service) {
                path = vec![position, next.clone()];
                position = next;
            }
            stops.push(stop(describe(kind, has_passed), path, tone(has_passed)));
        }
    }

    let answered = is_answered(trace);
    let text = t!("follow-step-response", client = client_name, outcome = trace.outcome);
    let back =
        if answered && position != *from { vec![position, from.clone()] } else { Vec::new() };
    stops.push(stop(text, back, tone(answered)));
    stops
}

/// Returns whether the request got past a hop, or `None` if the hop isn't worth a step.
fn outcome(hop: &HopKind) -> Option<bool> {
    match hop {
        HopKind::Resolve { found, .. } => Some(!found.is_empty()),
        HopKind::Tables { passage, .. } if passage.verdict != Verdict::Accept => Some(false),
        // Only the rule that chooses an endpoint is of interest, not conntrack repeating that choice.
        HopKind::Tables { passage, .. } if passage.translated && !passage.tracked => Some(true),
        HopKind::Balance { node, .. } => Some(node.is_some()),
        HopKind::TlsHandshake { certificate_error, .. } => Some(certificate_error.is_none()),
        HopKind::Arrive { listening, .. } => Some(*listening),
        HopKind::Link { cut: true, .. }
        | HopKind::SourceBlocked { .. }
        | HopKind::Denied { .. }
        | HopKind::Nowhere { .. } => Some(false),
        HopKind::Tables { .. }
        | HopKind::Link { .. }
        | HopKind::Admitted { .. }
        | HopKind::LookedUp(..)
        | HopKind::Upstream { .. } => None,
    }
}

/// Returns the item to which a hop moves the request, if it has one.
fn destination(hop: &HopKind, service: Option<&Key>) -> Option<Key> {
    match hop {
        HopKind::Tables { .. } => service.cloned(),
        HopKind::Balance { node, .. } => node.as_ref().map(|node| format!("node/{node}")),
        HopKind::Arrive { place, .. } => {
            place.pod.as_ref().map(|(namespace, name)| format!("pod/{namespace}/{name}"))
        }
        _ => None,
    }
}

fn describe(hop: &HopKind, has_passed: bool) -> String {
    match hop {
        HopKind::Tables { node, to, passage } if has_passed && is_host_port(passage) => {
            t!("follow-step-host-port", to, node, endpoint = passage.destination)
        }
        HopKind::Tables { node, to, passage } if has_passed => {
            t!("follow-step-iptables", to, node, endpoint = passage.destination)
        }
        _ => sentence(&hop.to_string()),
    }
}

fn tone(has_passed: bool) -> Tone {
    if has_passed { Tone::Request } else { Tone::Failed }
}

/// Adds a step for a server's call to a dependency, and for the calls that this one causes.
fn upstream_steps(what: &HopKind, add: &mut dyn FnMut(String, Vec<Key>, Tone)) {
    let HopKind::Upstream { from, trace, .. } = what else { return };
    let pods = [Some(from), trace.place.as_ref()].into_iter().filter_map(|at| at?.pod.as_ref());
    let path = pods.map(|(namespace, name)| format!("pod/{namespace}/{name}")).collect();
    add(sentence(&what.to_string()), path, tone(trace.succeeded()));
    for hop in &trace.hops {
        upstream_steps(&hop.what, add);
    }
}

/// Capitalizes a text and ends it with a period.
fn sentence(text: &str) -> String {
    let mut letters = text.chars();
    let first: String = letters.next().into_iter().flat_map(char::to_uppercase).collect();
    // Don't capitalize the name of a node or Pod.
    let starts_with_name = text.split(' ').next().is_some_and(|word| word.contains(['-', '/']));
    if starts_with_name { format!("{text}.") } else { format!("{first}{}.", letters.as_str()) }
}

/// Returns whether a packet matched a host port's rule, which the network plugin writes.
pub(crate) fn is_host_port(passage: &network::Evaluation) -> bool {
    passage.steps.iter().any(|step| step.chain == "CNI-HOSTPORT-DNAT")
}
