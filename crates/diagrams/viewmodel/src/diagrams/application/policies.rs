//! Checks calls against NetworkPolicies with dry-run connections, so that the verdict comes from
//! the code that enforces them.

use base::{Duration, HashMap, Instant, Str};
use diagnosis::verdict::denial;
use network::{Call, IpAddr, Origin, Outcome, Payload, Protocol, To};
use protocol::model::application::CallStatus;

use crate::diagrams::DiagramContext;

/// How long a verdict is reused.
const VALID_FOR: Duration = Duration::secs(1);
/// How long it may take until a changed policy is enforced. No verdict is reused meanwhile.
const PROPAGATION: Duration = Duration::millis(200);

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

/// What the policies do with a probe.
#[derive(Clone)]
pub struct Verdict {
    /// `Ok`, `Denied` or `DnsDenied`.
    pub status: CallStatus,
    pub denied_by: Option<Str>,
}

/// The latest verdicts.
#[derive(Default)]
pub struct PolicyProbes {
    verdicts: HashMap<Probe, Verdict>,
    /// When the verdicts began to be collected, or `None` if they can't be reused.
    since: Option<Instant>,
    /// When the first check after the latest change to a policy took place.
    changed_at: Option<Instant>,
    has_new_change: bool,
}

impl PolicyProbes {
    /// Notes that a NetworkPolicy has changed.
    pub fn invalidate(&mut self) {
        self.has_new_change = true;
        self.since = None;
    }

    /// Returns the verdict for each probe.
    pub fn check(&mut self, cx: &DiagramContext<'_>, probes: &[&Probe]) -> Vec<Verdict> {
        if std::mem::take(&mut self.has_new_change) {
            self.changed_at = Some(cx.now);
        }

        let is_within = |start: Option<Instant>, span| {
            start.is_some_and(|start| (start..start + span).contains(&cx.now))
        };
        if !is_within(self.since, VALID_FOR) {
            self.verdicts.clear();
            self.since = (!is_within(self.changed_at, PROPAGATION)).then_some(cx.now);
        }

        let unchecked: Vec<&Probe> =
            probes.iter().copied().filter(|probe| !self.verdicts.contains_key(probe)).collect();
        // Each probe connects by IP address and then, if it has a name, by that name too.
        let mut calls = Vec::new();
        for probe in &unchecked {
            let protocol = if probe.is_udp { Protocol::Udp } else { Protocol::Tcp };
            let targets = [Some(To::Ip(probe.to)), probe.name.clone().map(To::Name)];
            calls.extend(targets.into_iter().flatten().map(|to| {
                let call = Call::new(Origin::Pod(probe.from), to, probe.port, Payload::Connect);
                Call { protocol, detail: false, ..call }
            }));
        }

        let traces = if calls.is_empty() { Vec::new() } else { cx.facts.tries(&calls, true) };
        let mut traces = traces.iter();
        for probe in unchecked {
            let direct = traces.next();
            let by_name = probe.name.as_ref().and_then(|_| traces.next());
            let unresolved =
                by_name.filter(|trace| matches!(trace.outcome, Outcome::Unresolved { .. }));
            let (status, by) = match (direct.and_then(denial), unresolved.and_then(denial)) {
                (by @ Some(_), _) => (CallStatus::Denied, by),
                (None, by @ Some(_)) => (CallStatus::DnsDenied, by),
                (None, None) => (CallStatus::Ok, None),
            };
            self.verdicts.insert(probe.clone(), Verdict { status, denied_by: by.cloned() });
        }

        probes.iter().map(|probe| self.verdicts[*probe].clone()).collect()
    }
}
