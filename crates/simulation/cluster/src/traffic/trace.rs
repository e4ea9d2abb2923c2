//! Traces one request through the network, for `POST /orrery/trace` and `orrery trace`.

use std::fmt::Write as _;

use api::Json;
use base::Str;
use network::{Entry, Fabric, HopKind, IpAddr, Outcome, Packet, SocketAddr, Trace};

/// The maximum number of response body characters included.
const BODY_MAX: usize = 4_000;
/// An arbitrary ephemeral port, for evaluating iptables rules.
const CLIENT_PORT: u16 = 40_000;

/// The request to trace.
pub(super) struct Question {
    /// The source, as for [`crate::Cluster::origin`].
    pub from: Str,
    pub url: String,
}

impl Question {
    pub fn parse(json: &Json) -> Result<Question, String> {
        let to = json.get("to").and_then(Json::as_str).filter(|to| !to.is_empty());
        let to = to.ok_or("\"to\" must be a URL or an address with a port")?;
        let url = if to.contains("://") { to.to_string() } else { format!("tcp://{to}") };

        let from = match json.get("from").map(Json::fields).unwrap_or_default() {
            [] => Str::new(),
            [(kind, source)] if matches!(kind.as_str(), "pod" | "node" | "ip") => source
                .as_str()
                .map(Str::from)
                .ok_or_else(|| format!("\"from.{kind}\" must be a string"))?,
            _ => return Err("\"from\" must have one of \"pod\", \"node\" or \"ip\"".into()),
        };
        Ok(Question { from, url })
    }
}

/// A packet whose destination a node's iptables rules have translated.
pub(super) struct Translation<'a> {
    pub node: &'a Str,
    pub packet: Packet,
    pub entry: Entry,
}

impl<'a> Translation<'a> {
    /// Returns the translation by the first rules that a request passed after its DNS lookups.
    pub fn of(trace: &'a Trace, fabric: &Fabric) -> Option<Translation<'a>> {
        let last_lookup =
            trace.hops.iter().rposition(|hop| matches!(hop.what, HopKind::Resolve { .. }));
        let hops = &trace.hops[last_lookup.map_or(0, |index| index + 1)..];
        let (node, to, passage) = hops.iter().find_map(|hop| match &hop.what {
            HopKind::Tables { node, to, passage } => Some((node, to, passage)),
            _ => None,
        })?;
        if !passage.translated {
            return None;
        }

        let protocol = trace.place.as_ref().map(|place| place.protocol).unwrap_or_default();
        let client = client_of(trace).unwrap_or(to.ip());
        let packet = Packet { src: SocketAddr::new(client, CLIENT_PORT), dst: *to, protocol };
        let entry = if fabric.node_at(client).is_some() { Entry::Local } else { Entry::Arrived };
        Some(Translation { node, packet, entry })
    }
}

fn client_of(trace: &Trace) -> Option<IpAddr> {
    trace.hops.iter().rev().find_map(|hop| match &hop.what {
        HopKind::Arrive { client, .. } => Some(*client),
        _ => None,
    })
}

/// Describes a request, given the endpoints among which iptables rules chose its destination.
pub(super) fn report(trace: &Trace, fabric: &Fabric, mut endpoints: Vec<SocketAddr>) -> Json {
    base::sort::naturally(&mut endpoints);
    endpoints.dedup();
    if endpoints.is_empty() {
        endpoints.extend(trace.place.as_ref().map(|place| place.at));
    }
    let probability = 1.0 / endpoints.len().max(1) as f64;
    let endpoints = endpoints.into_iter().map(|at| endpoint(fabric, at, probability));

    let text = |text: String| Json::Str(text.into());
    let mut answer = Json::object();
    answer.set("verdict", text(verdict(trace).into()));
    answer.set("result", text(trace.outcome.to_string()));
    answer.set("latencyMicroseconds", Json::Int(trace.latency.as_micros()));
    answer.set("endpoints", Json::Array(endpoints.collect()));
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
    answer
}

fn endpoint(fabric: &Fabric, at: SocketAddr, probability: f64) -> Json {
    let mut endpoint = Json::object();
    endpoint.set("address", Json::Str(at.to_string().into()));
    endpoint.set("probability", Json::Float(probability));

    let site = fabric.pod_at(at.ip());
    if let Some(site) = site {
        endpoint.set("pod", Json::Str(format!("{}/{}", site.namespace, site.name).into()));
    }
    if let Some(node) = site.map(|site| &site.node).or_else(|| fabric.node_at(at.ip())) {
        endpoint.set("node", Json::Str(node.clone()));
    }
    endpoint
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

/// Formats a result of [`Cluster::trace`](crate::Cluster::trace) as readable text.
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
        let address = word(endpoint, "address");
        let pod = word(endpoint, "pod");
        let _ = writeln!(text, "{:>5.1} %  {address}  {pod}", share * 100.0);
    }
    text
}
