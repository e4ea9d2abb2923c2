//! Converts a network trace into the form that the page displays.

use base::Instant;
use i18n::t;
use network::{HopKind, Outcome as End, Trace};
use protocol::{Hop, Key, Outcome};

use crate::changes::micros;
use crate::external::is_answered;

/// The maximum number of response body characters sent to the page.
const BODY_MAX: usize = 2_000;

/// Converts the trace of a request that was sent at `at`.
pub fn trace(id: u32, at: Instant, from: Key, url: String, story: &Trace) -> protocol::Trace {
    let mut after = 0;
    let mut hops: Vec<Hop> = Vec::new();
    for hop in &story.hops {
        after += hop.took.0.max(0) as u64;
        hops.push(stop(after, &hop.what));
    }
    let ok = is_answered(story);
    let place = story.place.as_ref().and_then(|place| place.pod.as_ref());
    let result = match (&story.outcome, place) {
        (End::Answered(_), Some((_, pod))) => {
            t!("trace-hop-response", outcome = story.outcome, pod)
        }
        _ => story.outcome.to_string(),
    };
    let body: String =
        story.http().map(|http| http.body.chars().take(BODY_MAX).collect()).unwrap_or_default();
    let took = story.latency.0.max(0) as u64;
    let services = Vec::new();
    protocol::Trace { id, at: micros(at), from, url, ok, result, body, took, hops, services }
}

fn stop(after: u64, kind: &HopKind) -> Hop {
    let (place, key, outcome) = match kind {
        HopKind::Resolve { found, .. } => {
            let outcome = if found.is_empty() { Outcome::Dropped } else { Outcome::Passed };
            ("DNS".to_owned(), None, outcome)
        }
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
            let outcome = if *cut { Outcome::Dropped } else { Outcome::Passed };
            let name = |name: &str| {
                if name.is_empty() { t!("trace-hop-external").to_owned() } else { name.to_owned() }
            };
            (t!("trace-hop-link", from = name(from), to = name(to)), None, outcome)
        }
        HopKind::Admitted { place, .. } => {
            (t!("trace-hop-policies", address = place.at), pod_key(place), Outcome::Passed)
        }
        HopKind::Denied { place, .. } => {
            (t!("trace-hop-policies", address = place.at), pod_key(place), Outcome::Dropped)
        }
        HopKind::TlsHandshake { certificate_error, .. } => {
            let outcome =
                if certificate_error.is_none() { Outcome::Passed } else { Outcome::Dropped };
            (t!("trace-hop-certificate").to_owned(), None, outcome)
        }
        HopKind::LookedUp(..) => ("DNS".to_owned(), None, Outcome::Passed),
        HopKind::Arrive { place, listening, .. } => {
            let outcome = if *listening { Outcome::Passed } else { Outcome::Dropped };
            let name =
                place.pod.as_ref().map_or_else(|| place.at.to_string(), |(_, pod)| pod.to_string());
            (name, pod_key(place), outcome)
        }
        HopKind::Upstream { to, trace, .. } => {
            let outcome = if trace.succeeded() { Outcome::Passed } else { Outcome::Dropped };
            (to.to_string(), trace.place.as_ref().and_then(pod_key), outcome)
        }
        HopKind::Nowhere { to } => (to.to_string(), None, Outcome::Dropped),
    };

    Hop { after, place, key, text: kind.to_string(), outcome, rules: rules_of(kind) }
}

/// Returns the iptables rules that a hop has passed through.
fn rules_of(kind: &HopKind) -> Vec<String> {
    let HopKind::Tables { passage, .. } = kind else { return Vec::new() };
    let rules = passage.steps.iter().map(|step| {
        let rule = format!("-A {} {}", step.chain, bare(&step.rule.to_string()));
        if step.matched { rule } else { t!("trace-hop-random-miss", rule) }
    });
    rules.collect()
}

/// Removes the `-m comment` match from an iptables rule.
pub fn bare(rule: &str) -> String {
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
