//! Checks calls against NetworkPolicies with dry-run connections, so that the verdict comes from
//! the code that enforces them.

use base::{Duration, HashMap, Instant, Str};
use network::{Call, IpAddr, Origin, Outcome, Payload, Protocol, To, Trace, What};
use protocol::model::application::CallStatus;

use crate::diagrams::DiagramContext;

/// How long a verdict is reused.
const VALID_FOR: Duration = Duration::secs(1);

/// A connection between two Pods.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct Probe {
    pub from: IpAddr,
    pub to: IpAddr,
    pub port: u16,
    pub is_udp: bool,
    /// The hostname that the caller looks up first, if any.
    pub name: Option<Str>,
}

/// The latest verdicts.
#[derive(Default)]
pub struct PolicyProbes {
    verdicts: HashMap<Probe, CallStatus>,
    since: Option<Instant>,
}

impl PolicyProbes {
    /// Returns the verdict for each probe: `Ok`, `Denied` or `DnsDenied`.
    pub fn check(&mut self, cx: &DiagramContext<'_>, probes: &[&Probe]) -> Vec<CallStatus> {
        if self.since.is_none_or(|since| cx.now < since || cx.now.since(since) >= VALID_FOR) {
            self.verdicts.clear();
            self.since = Some(cx.now);
        }
        let new: Vec<&Probe> =
            probes.iter().copied().filter(|probe| !self.verdicts.contains_key(probe)).collect();
        let mut calls = Vec::new();
        for probe in &new {
            let protocol = if probe.is_udp { Protocol::Udp } else { Protocol::Tcp };
            let targets = [Some(To::Ip(probe.to)), probe.name.clone().map(To::Name)];
            calls.extend(targets.into_iter().flatten().map(|to| {
                let call = Call::new(Origin::Pod(probe.from), to, probe.port, Payload::Connect);
                Call { protocol, detail: false, ..call }
            }));
        }
        let traces = if calls.is_empty() { Vec::new() } else { cx.facts.tries(&calls, true) };
        let mut traces = traces.iter();
        for probe in new {
            let (direct, by_name) =
                (traces.next(), probe.name.as_ref().and_then(|_| traces.next()));
            let unresolved = by_name.filter(|it| matches!(it.outcome, Outcome::Unresolved { .. }));
            let verdict = match (direct.is_some_and(is_denied), unresolved.is_some_and(is_denied)) {
                (true, _) => CallStatus::Denied,
                (false, true) => CallStatus::DnsDenied,
                (false, false) => CallStatus::Ok,
            };
            self.verdicts.insert(probe.clone(), verdict);
        }
        probes.iter().map(|probe| self.verdicts[*probe]).collect()
    }
}

fn is_denied(trace: &Trace) -> bool {
    trace.hops.iter().any(|hop| matches!(hop.what, What::Denied { .. }))
}
