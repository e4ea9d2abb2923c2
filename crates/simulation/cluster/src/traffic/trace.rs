//! Traces one request through the network, for `POST /orrery/trace` and `orrery trace`.

use std::fmt::Write as _;

use api::Json;
use base::Str;
use network::{Entry, HopKind, IpAddr, Outcome, Packet, SocketAddr, Trace, reachable};

use crate::Cluster;

/// The maximum number of response body characters included.
const BODY_MAX: usize = 4_000;

impl Cluster {
    /// Sends a request described as `{"from": {"pod": "ns/name"}, "to": "10.96.0.10:80"}` and
    /// returns its trace.
    ///
    /// `from` can also be `{"node": …}` or `{"ip": …}`, or be omitted for an external client. `to`
    /// is a URL or an address with a port. The result has the verdict, the possible endpoints with
    /// their probabilities, the hops and the response. This is a real request: servers see it and
    /// the input log records it.
    pub fn trace(&mut self, question: &Json) -> Result<Json, String> {
        let to = question.get("to").and_then(Json::as_str).filter(|to| !to.is_empty());
        let to = to.ok_or("\"to\" must be a URL or an address with a port")?;
        let url = if to.contains("://") { to.to_string() } else { format!("tcp://{to}") };
        let from = match question.get("from").map(Json::fields).unwrap_or_default() {
            [] => Str::new(),
            [(kind, who)] if matches!(kind.as_str(), "pod" | "node" | "ip") => who
                .as_str()
                .map(Str::from)
                .ok_or_else(|| format!("\"from.{kind}\" must be a string"))?,
            _ => return Err("\"from\" must have one of \"pod\", \"node\" or \"ip\"".into()),
        };

        let trace = self.ask(&from, &url)?;
        let endpoints = self.endpoints_of(&trace);

        let text = |text: String| Json::Str(text.into());
        let mut answer = Json::object();
        answer.set("verdict", text(verdict(&trace).into()));
        answer.set("result", text(trace.outcome.to_string()));
        answer.set("latencyMicroseconds", Json::Int(trace.latency.as_micros()));
        answer.set("endpoints", Json::Array(endpoints));
        answer.set("hops", Json::Array(trace.hops.iter().map(hop).collect()));

        if let Some(http) = trace.http() {
            let headers =
                http.headers.iter().map(|(name, value)| (name.clone(), Json::Str(value.clone())));
            let mut response = Json::object();
            response.set("status", Json::Int(http.status.into()));
            response.set("headers", Json::Object(headers.collect()));
            response.set("body", text(http.body.chars().take(BODY_MAX).collect()));
            answer.set("response", response);
        }
        Ok(answer)
    }

    /// Returns the endpoints that the request could have reached, with their probabilities.
    fn endpoints_of(&mut self, trace: &Trace) -> Vec<Json> {
        let resolved =
            trace.hops.iter().rposition(|hop| matches!(hop.what, HopKind::Resolve { .. }));
        let rest = &trace.hops[resolved.map_or(0, |at| at + 1)..];
        let mut found = Vec::new();
        if let Some(HopKind::Tables { node, to, passage }) =
            rest.iter().map(|hop| &hop.what).find(|what| matches!(what, HopKind::Tables { .. }))
            && passage.translated
        {
            let protocol = trace.place.as_ref().map(|place| place.protocol).unwrap_or_default();
            let client = self.client_of(trace).unwrap_or(to.ip());
            let packet = Packet { src: SocketAddr::new(client, 40_000), dst: *to, protocol };
            let local = self.fabric.node_at(client).is_some();
            let entry = if local { Entry::Local } else { Entry::Arrived };
            self.with_world(|world| {
                world.tables.with(node, &mut |tables, _| {
                    found = reachable(tables, &packet, entry).endpoints;
                });
            });
            base::sort::naturally(&mut found);
            found.dedup();
        }
        if found.is_empty() {
            found.extend(trace.place.as_ref().map(|place| place.at));
        }
        let share = 1.0 / found.len().max(1) as f64;
        found.into_iter().map(|at| self.endpoint(at, share)).collect()
    }

    fn client_of(&self, trace: &Trace) -> Option<IpAddr> {
        trace.hops.iter().rev().find_map(|hop| match &hop.what {
            HopKind::Arrive { client, .. } => Some(*client),
            _ => None,
        })
    }

    fn endpoint(&self, at: SocketAddr, probability: f64) -> Json {
        let mut endpoint = Json::object();
        endpoint.set("address", Json::Str(at.to_string().into()));
        endpoint.set("probability", Json::Float(probability));
        let site = self.fabric.pod_at(at.ip());
        if let Some(site) = site {
            endpoint.set("pod", Json::Str(format!("{}/{}", site.namespace, site.name).into()));
        }
        if let Some(node) = site.map(|site| &site.node).or_else(|| self.fabric.node_at(at.ip())) {
            endpoint.set("node", Json::Str(node.clone()));
        }
        endpoint
    }
}

/// Returns the iptables verdict that corresponds to the outcome.
fn verdict(trace: &Trace) -> &'static str {
    match trace.outcome {
        _ if trace.connected() => "ACCEPT",
        Outcome::Refused(_) => "REJECT",
        _ => "DROP",
    }
}

fn hop(hop: &network::Hop) -> Json {
    let mut json = Json::object();
    json.set("microseconds", Json::Int(hop.took.as_micros()));
    json.set("text", Json::Str(hop.what.to_string().into()));
    if let HopKind::Tables { passage, .. } = &hop.what {
        let matched = passage.steps.iter().filter(|step| step.matched);
        let rules =
            matched.map(|step| format!("-t {} -A {} {}", step.table.name(), step.chain, step.rule));
        json.set("rules", Json::Array(rules.map(|rule| Json::Str(rule.into())).collect()));
    }
    json
}

/// Formats a result of [`Cluster::trace`] as readable text.
pub fn text(answer: &Json) -> String {
    let word = |json: &Json, key: &str| {
        json.get(key).and_then(Json::as_str).unwrap_or_default().to_string()
    };
    let items = |key: &str| answer.get(key).map(Json::items).unwrap_or_default();
    let mut text = String::new();
    for hop in items("hops") {
        let took = hop.get("microseconds").and_then(Json::as_i64).unwrap_or(0);
        let _ = writeln!(text, "{took:>8} µs  {}", word(hop, "text"));
    }
    let _ = writeln!(text, "\n{}: {}", word(answer, "verdict"), word(answer, "result"));
    for endpoint in items("endpoints") {
        let share = endpoint.get("probability").and_then(Json::as_f64).unwrap_or(0.0);
        let (address, pod) = (word(endpoint, "address"), word(endpoint, "pod"));
        let _ = writeln!(text, "{:>5.1} %  {address}  {pod}", share * 100.0);
    }
    text
}
