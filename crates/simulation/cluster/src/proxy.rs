//! The API server's `proxy` subresource for Pods, Services and nodes.
//!
//! Upstream: `pkg/registry/core/pod/rest/subresources.go`.
//!
//! Known deviations:
//! - The API server has no host of its own, so its requests originate on the target's node, unless a
//!   NetworkPolicy denies the API server's address.
//! - Connections are not upgraded.

mod links;

use apiserver::bootstrap::ADDRESS;
use apiserver::http::{Forward, HttpRequest, Response};
use base::Instant;
use network::{Call, HttpResponse, Origin, Payload, To, Trace};

use crate::{Body, Process};
use links::Links;

/// The kubelet's HTTPS port.
pub(crate) const KUBELET_PORT: u16 = 10_250;

/// Headers that are not forwarded: hop-by-hop headers and those meant for the API server.
const UNFORWARDED_HEADERS: [&str; 8] = [
    "host",
    "connection",
    "content-length",
    "transfer-encoding",
    "upgrade",
    "te",
    "authorization",
    "x-forwarded-uri",
];

/// The CORS headers of a target, which would otherwise speak for the API server.
const CORS_HEADERS: [&str; 4] = [
    "access-control-allow-credentials",
    "access-control-allow-headers",
    "access-control-allow-methods",
    "access-control-allow-origin",
];

/// Builds the call to the target of an authorized `proxy` request. The error is the response to a
/// request with an invalid address.
pub(crate) fn call_to_target(request: &HttpRequest, forward: &Forward) -> Result<Call, Response> {
    let url = forward.query.iter().find(|(key, _)| key == "url").map(|(_, url)| url.as_str());
    let url = url.unwrap_or_default();
    let Some(mut call) = crate::traffic::call_of(url) else {
        return Err(unreachable(request, &format!("invalid address {url}")));
    };
    call.from = match forward.node.as_str() {
        "" => Origin::Outside(ADDRESS.parse().expect("an address")),
        _ => Origin::Node(forward.node.clone()),
    };

    if let Payload::Http(outgoing) = &mut call.payload {
        outgoing.method = request.method.clone();
        outgoing.tls = url.starts_with("https:");
        outgoing.headers =
            request.headers.iter().filter(|(name, _)| is_forwarded(name)).cloned().collect();
        outgoing.headers.push((base::lit!("X-Forwarded-Uri"), request.path.clone()));
        outgoing.body = base::bytes::text(&request.body).into();
    }
    Ok(call)
}

fn is_forwarded(header: &str) -> bool {
    let header = header.to_ascii_lowercase();
    let is_identity = header.starts_with("impersonate-") || header.starts_with("x-remote-");
    !is_identity && !UNFORWARDED_HEADERS.contains(&header.as_str())
}

/// Returns the response of a process if it is a reachable kubelet and the target of the call.
pub(crate) fn kubelet_response(now: Instant, process: &Process, call: &Call) -> Option<Response> {
    let (Body::Kubelet(kubelet), Payload::Http(request)) = (&process.body, &call.payload) else {
        return None;
    };

    let is_target = call.port == KUBELET_PORT && call.to == To::Ip(kubelet.config().internal_ip);
    (is_target && process.is_reachable())
        .then(|| api_response(&kubelet.handle_http_get(now, request.bare_path())))
}

/// Returns the response to a `proxy` request, given the trace of the call to its target.
pub(crate) fn response_of(request: &HttpRequest, trace: &Trace) -> Response {
    let Some(response) = trace.http() else {
        let reason = crate::webhooks::client_error(trace);
        return unreachable(request, reason.as_deref().unwrap_or("EOF"));
    };

    let mut response = response.clone();
    response
        .headers
        .retain(|(name, _)| !CORS_HEADERS.contains(&name.to_ascii_lowercase().as_str()));
    let links = Links {
        prefix: subresource_path(&request.path),
        target: trace.place.as_ref().map(|place| place.at),
        client_host: request.value("host"),
    };
    links.rewrite(&mut response);
    api_response(&response)
}

/// Returns the start of a request's path, up to and including `/proxy`.
fn subresource_path(path: &str) -> &str {
    // A namespace or an object may be named `proxy` too, so count the segments.
    let segments = if path.starts_with("/api/v1/nodes/") { 5 } else { 7 };
    path.match_indices('/').nth(segments).map_or(path, |(index, _)| &path[..index])
}

/// Converts a response from the cluster network, whose chunks have been joined.
pub(crate) fn api_response(response: &HttpResponse) -> Response {
    let mut headers = response.headers.clone();
    headers.retain(|(name, _)| !name.eq_ignore_ascii_case("transfer-encoding"));
    Response { code: response.status, headers, body: base::bytes::bytes(&response.body) }
}

fn unreachable(request: &HttpRequest, reason: &str) -> Response {
    let message = format!("error trying to reach service: {reason}");
    apiserver::http::refusal(request, &api::wire::failure(503, "ServiceUnavailable", message))
}
