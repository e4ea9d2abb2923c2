//! The API server's `proxy` subresource for Pods, Services and nodes.
//!
//! Upstream: `pkg/registry/core/pod/rest/subresources.go`.
//!
//! Known deviations:
//! - The API server has no host of its own, so its requests originate on the target's node.
//! - Links in responses are not rewritten, and connections are not upgraded.

use apiserver::bootstrap::ADDRESS;
use apiserver::http::{Forward, HttpRequest, Response};
use network::{Call, HttpResponse, Origin, Payload, To, Trace};

use crate::parked::ParkedId;
use crate::traffic::Client;
use crate::{Body, Cluster};

/// The kubelet's HTTPS port.
const KUBELET_PORT: u16 = 10_250;

/// Headers that are not forwarded: hop-by-hop headers and those meant for the API server.
const UNFORWARDED_HEADERS: [&str; 7] =
    ["host", "connection", "content-length", "transfer-encoding", "upgrade", "te", "authorization"];

impl Cluster {
    /// Forwards an authorized `proxy` request to its target. Returns `None` if it waits for guest
    /// code, in which case it must be parked as `id`.
    pub(crate) fn proxied(
        &mut self,
        id: ParkedId,
        request: &HttpRequest,
        forward: &Forward,
    ) -> Option<Response> {
        let url = forward.query.iter().find(|(key, _)| key == "url").map(|(_, url)| url.as_str());
        let url = url.unwrap_or_default();
        let Some(mut call) = crate::traffic::call_of(url) else {
            return Some(unreachable(request, &format!("invalid address {url}")));
        };
        call.from = match forward.node.as_str() {
            "" => Origin::Outside(ADDRESS.parse().expect("an address")),
            _ => Origin::Node(forward.node.clone()),
        };

        if let Payload::Http(outgoing) = &mut call.payload {
            let is_forwarded = |name: &str| {
                let name = name.to_ascii_lowercase();
                let is_identity = name.starts_with("impersonate-") || name.starts_with("x-remote-");
                !is_identity && !UNFORWARDED_HEADERS.contains(&name.as_str())
            };
            outgoing.method = request.method.clone();
            outgoing.tls = url.starts_with("https:");
            outgoing.headers =
                request.headers.iter().filter(|(name, _)| is_forwarded(name)).cloned().collect();
            outgoing.body = runtime::bytes::text(&request.body).into();
        }

        if let Some(response) = self.kubelet_response(&forward.node, &call) {
            return Some(api_response(&response));
        }
        let trace = self.send_request(Client::Proxy(id), &call)?;
        Some(response_of(request, &trace))
    }

    /// Returns the kubelet's response if the call targets the node's kubelet and it is reachable.
    fn kubelet_response(&self, node: &str, call: &Call) -> Option<HttpResponse> {
        let process = &self.processes[*self.nodes.get(node)?];
        let (Body::Kubelet(kubelet), Payload::Http(request)) = (&process.body, &call.payload)
        else {
            return None;
        };
        let targets_kubelet =
            call.port == KUBELET_PORT && call.to == To::Ip(kubelet.config().internal_ip);
        let is_reachable = targets_kubelet && process.running && !process.link.is_partitioned();
        is_reachable.then(|| kubelet.handle_http_get(self.now, request.bare_path()))
    }
}

/// Returns the response to a `proxy` request, given the trace of the call to its target.
pub(crate) fn response_of(request: &HttpRequest, trace: &Trace) -> Response {
    match trace.http() {
        Some(response) => api_response(response),
        None => {
            unreachable(request, crate::webhooks::client_error(trace).as_deref().unwrap_or("EOF"))
        }
    }
}

/// Converts a response from the cluster network, whose chunks have been joined.
pub(crate) fn api_response(response: &HttpResponse) -> Response {
    let mut headers = response.headers.clone();
    headers.retain(|(name, _)| !name.eq_ignore_ascii_case("transfer-encoding"));
    Response { code: response.status, headers, body: runtime::bytes::bytes(&response.body) }
}

fn unreachable(request: &HttpRequest, why: &str) -> Response {
    let message = format!("error trying to reach service: {why}");
    apiserver::http::refusal(request, &api::wire::failure(503, "ServiceUnavailable", message))
}
