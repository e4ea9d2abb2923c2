//! Probes each path with external requests, and has `diagnosis` judge them.

use diagnosis::verdict::{RouteState, RouteVerdict, routing};
use network::{Call, HttpRequest, IpAddr, Ipv4Addr, Origin, Payload, To, Trace};

use super::routing::{PathRule, Routing};
use super::wording::fails_at;
use crate::diagrams::DiagramContext;

/// The IP address of the external client, from a range reserved for documentation.
pub const EXTERNAL_CLIENT: IpAddr = IpAddr::V4(Ipv4Addr::new(203, 0, 113, 7));

/// The number of requests for a rule whose backends take turns.
const TURNS: usize = 20;

/// The requests for one rule, and the verdicts on them.
pub struct Probe {
    /// The request. There is none for a rule with neither an address nor a host.
    pub call: Option<Call>,
    traces: Vec<Trace>,
    /// One for each of the rule's [backends](PathRule::backends).
    pub verdicts: Vec<RouteVerdict>,
}

/// Probes every rule. Without an address, a host's name may still resolve to a controller.
pub fn all(
    cx: &DiagramContext<'_>,
    routing: &Routing,
    is_tls: &dyn Fn(&str) -> bool,
) -> Vec<Probe> {
    let call_for = |rule: &PathRule, may_use_tls: bool| {
        let name = || To::Name(host(&rule.host, &To::Resolver).as_str().into());
        let to = routing.entry_point.clone().or_else(|| (!rule.host.is_empty()).then(name))?;
        let request = request(rule, &to);
        Some(call(&to, HttpRequest { tls: may_use_tls && is_tls(&request.host), ..request }))
    };
    let calls: Vec<_> = routing.path_rules.iter().map(|rule| call_for(rule, true)).collect();
    let sent: Vec<Call> = calls.iter().flatten().cloned().collect();
    let mut traces = cx.facts.tries(&sent, true).into_iter();

    let mut probes = Vec::new();
    for (rule, call) in routing.path_rules.iter().zip(calls) {
        let trace = if call.is_some() { traces.next() } else { None };
        let mut probe = Probe::of(cx, rule, call, Vec::from_iter(trace));

        // A route needn't attach to the HTTPS listener that has a certificate for its host.
        if cx.about.kind == "Gateway" && probe.is_tls() && !probe.is_applied() {
            let plain = Probe::send(cx, rule, call_for(rule, false), 1);
            if plain.is_applied() {
                probe = plain;
            }
        }
        if probe.verdicts.iter().any(|verdict| verdict.state == RouteState::Untested) {
            probe = Probe::send(cx, rule, probe.call, TURNS);
        }
        probes.push(probe);
    }
    probes
}

impl Probe {
    fn send(cx: &DiagramContext<'_>, rule: &PathRule, call: Option<Call>, times: usize) -> Probe {
        let calls: Vec<Call> = call.iter().cycle().take(times).cloned().collect();
        Probe::of(cx, rule, call, cx.facts.tries(&calls, true))
    }

    fn of(
        cx: &DiagramContext<'_>,
        rule: &PathRule,
        call: Option<Call>,
        traces: Vec<Trace>,
    ) -> Probe {
        let judge = |backend: &PathRule| RouteVerdict::of(cx.world, backend.route(), &traces);
        Probe { verdicts: rule.backends().iter().map(judge).collect(), call, traces }
    }

    /// Returns the position of the backend that stands for the rule: one that fails, or one that
    /// works.
    pub fn deciding(&self) -> usize {
        let states = || self.verdicts.iter().map(|verdict| &verdict.state);
        let failing = states().position(|state| fails_at(state).is_some());
        failing.or_else(|| states().position(|state| *state == RouteState::Reached)).unwrap_or(0)
    }

    /// Returns the verdict that stands for the rule.
    pub fn verdict(&self) -> &RouteVerdict {
        &self.verdicts[self.deciding()]
    }

    /// Returns the first request's trace.
    pub fn trace(&self) -> Option<&Trace> {
        self.traces.first()
    }

    /// Returns whether a controller applied a rule of the same object to the request.
    pub fn is_applied(&self) -> bool {
        let rule = self.trace().and_then(routing).and_then(|routing| routing.rule.as_ref());
        rule.is_some_and(|rule| self.verdict().subject.is_in(rule))
    }

    pub fn is_tls(&self) -> bool {
        matches!(&self.call, Some(Call { payload: Payload::Http(request), .. }) if request.tls)
    }
}

/// Wraps an HTTP request in a call from the external client to port 80 or 443.
pub fn call(entry_point: &To, request: HttpRequest) -> Call {
    let port = if request.tls { 443 } else { 80 };
    let server_name = Some(request.host.clone());
    let call = Call::new(
        Origin::Outside(EXTERNAL_CLIENT),
        entry_point.clone(),
        port,
        Payload::Http(request),
    );
    Call { server_name, detail: false, ..call }
}

/// Returns a request that matches a rule.
pub fn request(path_rule: &PathRule, entry_point: &To) -> HttpRequest {
    let headers = path_rule.headers.clone();
    HttpRequest {
        headers,
        ..HttpRequest::get(host(&path_rule.host, entry_point), path(&path_rule.path))
    }
}

/// Returns a host that matches a rule: `www` replaces a wildcard, and the address stands in for an
/// empty host.
pub fn host(rule: &str, entry_point: &To) -> String {
    match (rule.strip_prefix('*'), entry_point) {
        (Some(rest), _) => format!("www{rest}"),
        (None, To::Ip(ip)) if rule.is_empty() => ip.to_string(),
        (None, To::Name(name)) if rule.is_empty() => name.to_string(),
        _ => rule.to_owned(),
    }
}

/// Returns a path that matches a rule. For a regular expression, this is its literal prefix.
pub fn path(rule: &str) -> String {
    // A dot or a plus sign alone is more likely a part of a plain path.
    let is_regex = rule.contains(['(', '*', '$', '^', '\\']);
    let special = ['(', '[', '.', '*', '?', '+', '|', '$', '^', '\\'];
    let prefix = match rule.find(special) {
        Some(end) if is_regex => &rule[..end],
        _ => rule,
    };
    if prefix.is_empty() { "/".into() } else { prefix.into() }
}

/// Returns a response's HTTP status, or else the connection error.
pub fn status(trace: &Trace) -> String {
    trace.http().map_or_else(|| trace.outcome.to_string(), |http| http.status.to_string())
}
