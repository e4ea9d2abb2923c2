//! Converts a network trace into the form that the page displays.

use base::Instant;
use i18n::t;
use network::{HopKind, Trace};
use protocol::{Hop, Key, Outcome};

use crate::changes::micros;
use crate::external::is_answered;

/// The maximum number of response body characters sent to the page.
const BODY_MAX: usize = 2_000;

/// Converts the trace of a request that was sent at `at`.
pub fn trace(id: u32, at: Instant, from: Key, url: String, trace: &Trace) -> protocol::Trace {
    let mut after = 0;
    let mut hops: Vec<Hop> = Vec::new();
    for hop in &trace.hops {
        after += hop.took.0.max(0) as u64;
        hops.push(convert_hop(after, &hop.what));
    }

    let ok = is_answered(trace);
    let place = trace.place.as_ref().and_then(|place| place.pod.as_ref());
    let result = match (&trace.outcome, place) {
        (network::Outcome::Answered(_), Some((_, pod))) => {
            t!("trace-hop-response", outcome = trace.outcome, pod)
        }
        _ => trace.outcome.to_string(),
    };
    let body: String =
        trace.http().map(|http| http.body.chars().take(BODY_MAX).collect()).unwrap_or_default();

    let took = trace.latency.0.max(0) as u64;
    let services = Vec::new();
    protocol::Trace {
        id,
        branch: 0,
        at: micros(at),
        from,
        url,
        ok,
        result,
        body,
        took,
        hops,
        services,
    }
}

fn convert_hop(after: u64, kind: &HopKind) -> Hop {
    let (place, key, outcome) = match kind {
        HopKind::Resolve { found, .. } => ("DNS".to_owned(), None, passed_if(!found.is_empty())),
        HopKind::Tables { node, passage, .. } => {
            let outcome = match passage.verdict {
                network::Verdict::Accept if passage.translated => Outcome::Chosen,
                network::Verdict::Accept => Outcome::Passed,
                network::Verdict::Reject | network::Verdict::Drop => Outcome::Dropped,
            };
            (t!("trace-hop-iptables", node), Some(format!("node/{node}")), outcome)
        }
        HopKind::Balance { at, node } => {
            let outcome = if node.is_some() { Outcome::Chosen } else { Outcome::Dropped };
            (t!("trace-hop-load-balancer", at), None, outcome)
        }
        HopKind::SourceBlocked { at, .. } => {
            (t!("trace-hop-load-balancer", at), None, Outcome::Dropped)
        }
        HopKind::Link { from, to, cut, .. } => {
            let name = |name: &str| {
                if name.is_empty() { t!("trace-hop-external").to_owned() } else { name.to_owned() }
            };
            (t!("trace-hop-link", from = name(from), to = name(to)), None, passed_if(!cut))
        }
        HopKind::Admitted { place, .. } => {
            (t!("trace-hop-policies", address = place.at), pod_key(place), Outcome::Passed)
        }
        HopKind::Denied { place, .. } => {
            (t!("trace-hop-policies", address = place.at), pod_key(place), Outcome::Dropped)
        }
        HopKind::TlsHandshake { certificate_error, .. } => {
            (t!("trace-hop-certificate").to_owned(), None, passed_if(certificate_error.is_none()))
        }
        HopKind::LookedUp(..) => ("DNS".to_owned(), None, Outcome::Passed),
        HopKind::Arrive { place, listening, .. } => {
            let name =
                place.pod.as_ref().map_or_else(|| place.at.to_string(), |(_, pod)| pod.to_string());
            (name, pod_key(place), passed_if(*listening))
        }
        HopKind::Upstream { to, trace, .. } => {
            (to.to_string(), trace.place.as_ref().and_then(pod_key), passed_if(trace.succeeded()))
        }
        HopKind::Nowhere { to } => (to.to_string(), None, Outcome::Dropped),
    };

    Hop { after, place, key, text: kind.to_string(), outcome, rules: rules_of(kind) }
}

fn passed_if(has_passed: bool) -> Outcome {
    if has_passed { Outcome::Passed } else { Outcome::Dropped }
}

/// Returns the iptables rules that a hop has passed through.
fn rules_of(kind: &HopKind) -> Vec<String> {
    let HopKind::Tables { passage, .. } = kind else { return Vec::new() };
    let rules = passage.steps.iter().map(|step| {
        let rule = format!("-A {} {}", step.chain, rule_without_comment(&step.rule.to_string()));
        if step.matched { rule } else { t!("trace-hop-random-miss", rule) }
    });
    rules.collect()
}

/// Removes the `-m comment` match from an iptables rule.
pub fn rule_without_comment(rule: &str) -> String {
    const COMMENT: &str = "-m comment --comment \"";
    let without = rule.split_once(COMMENT).and_then(|(before, comment)| {
        let (_, after) = comment.split_once('"')?;
        Some(format!("{before}{}", after.trim_start()))
    });
    without.unwrap_or_else(|| rule.to_owned())
}

fn pod_key(place: &network::Place) -> Option<Key> {
    place.pod.as_ref().map(|(namespace, name)| format!("pod/{namespace}/{name}"))
}
