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
        let mut to = None;
        let has_passed = match kind {
            HopKind::Resolve { found, .. } => !found.is_empty(),
            HopKind::Tables { passage, .. } => {
                let refused = passage.verdict != Verdict::Accept;
                if !refused && (!passage.translated || passage.tracked) {
                    continue;
                }
                to = service.cloned();
                !refused
            }
            HopKind::Balance { node, .. } => {
                to = node.as_ref().map(|node| format!("node/{node}"));
                node.is_some()
            }
            HopKind::Link { cut: false, .. } | HopKind::Admitted { .. } | HopKind::LookedUp(..) => {
                continue;
            }
            HopKind::TlsHandshake { certificate_error, .. } => certificate_error.is_none(),
            HopKind::Upstream { .. } => {
                upstream_steps(kind, &mut |text, path, tone| stops.push(stop(text, path, tone)));
                continue;
            }
            HopKind::Arrive { place, listening, .. } => {
                to = place.pod.as_ref().map(|(namespace, name)| format!("pod/{namespace}/{name}"));
                *listening
            }
            HopKind::Link { .. }
            | HopKind::SourceBlocked { .. }
            | HopKind::Denied { .. }
            | HopKind::Nowhere { .. } => false,
        };

        let path = to.map(|to| vec![std::mem::replace(&mut position, to.clone()), to]);
        let tone = if has_passed { Tone::Request } else { Tone::Failed };
        let text = match kind {
            HopKind::Tables { node, to, passage } if has_passed && is_host_port(passage) => {
                t!("follow-step-host-port", to, node, endpoint = passage.destination)
            }
            HopKind::Tables { node, to, passage } if has_passed => {
                t!("follow-step-iptables", to, node, endpoint = passage.destination)
            }
            _ => sentence(&kind.to_string()),
        };
        stops.push(stop(text, path.unwrap_or_default(), tone));
    }

    let answered = is_answered(trace);
    let text = t!("follow-step-response", client = client_name, outcome = trace.outcome);
    let back =
        if answered && position != *from { vec![position, from.clone()] } else { Vec::new() };
    stops.push(stop(text, back, if answered { Tone::Request } else { Tone::Failed }));
    stops
}

/// Adds a step for a server's call to a dependency, and for the calls that this one causes.
fn upstream_steps(what: &HopKind, add: &mut dyn FnMut(String, Vec<Key>, Tone)) {
    let HopKind::Upstream { from, trace, .. } = what else { return };
    let pods = [Some(from), trace.place.as_ref()].into_iter().filter_map(|at| at?.pod.as_ref());
    let path = pods.map(|(namespace, name)| format!("pod/{namespace}/{name}")).collect();
    let tone = if trace.succeeded() { Tone::Request } else { Tone::Failed };
    add(sentence(&what.to_string()), path, tone);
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
