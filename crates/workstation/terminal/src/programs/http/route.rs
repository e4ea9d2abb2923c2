//! Chooses how a request from the terminal enters the cluster.
//!
//! Known deviations:
//! - If a host is unreachable from outside, the request is retried from a Pod in the namespace,
//!   with a notice. This makes cluster DNS names and IP addresses usable. A node never retries.

use base::{BTreeMap, Str};
use kubectl::cx::Cx;
use kubectl::json_ext::JsonExt;
use kubectl::resource;
use network::{Call, HttpRequest, HttpResponse, Ipv4Addr, Outcome, Payload, Response, To, Trace};

/// The sender that stands for the terminal itself.
const OUTSIDE: &str = "";

/// Routes the requests of one command.
#[derive(Clone, Debug, Default)]
pub(super) struct Router {
    /// The last host for which the notice about retrying from a Pod was printed.
    announced_host: String,
    /// The sender that last connected to each address. No other can reuse that connection.
    senders: BTreeMap<String, String>,
}

impl Router {
    /// Sends a call through a forwarded port, from outside the cluster, or failing that from a Pod.
    pub fn send(&mut self, cx: &mut Cx<'_>, url: &str, call: &Call) -> Trace {
        let host = match &call.to {
            To::Name(name) => name.to_string(),
            To::Ip(ip) => ip.to_string(),
            To::Resolver => String::new(),
        };
        let address = host.parse().ok().or_else(|| cx.server.known_host(&host));
        if address.is_some_and(|address| address.is_loopback()) {
            return self.send_to_localhost(cx, url, call);
        }

        // Nodes are reachable from outside, and whoever is on a node means to test from there.
        let stays_on_node = cx.server.is_on_node()
            && (address.is_some() || cx.server.compat().has(compat::Change::StrictConnections));
        let outside = self.send_from(cx, OUTSIDE, url, call.clone());
        if matches!(outside.outcome, Outcome::Answered(_) | Outcome::Reset(_))
            || outside.has_waited()
            || stays_on_node
            || is_node(cx, &address.map_or_else(|| host.clone(), |address| address.to_string()))
        {
            return outside;
        }

        let namespace = cx.place.namespace.clone();
        let running = [("fieldSelector", "status.phase=Running")];
        let pods = cx.list(&resource::known("pods"), &namespace, &running).unwrap_or_default();
        let Some(pod) = pods.first().map(|pod| pod.text("metadata.name")) else { return outside };
        let inside = self.send_from(cx, &format!("{namespace}/{pod}"), url, call.clone());
        if matches!(inside.outcome, Outcome::Unresolved { .. }) {
            return outside;
        }

        if self.announced_host != host {
            cx.eprint(&format!(
                "# {host} is only reachable inside the cluster; sent the request from pod/{pod}\n"
            ));
            self.announced_host = host;
        }
        inside
    }

    fn send_to_localhost(&mut self, cx: &mut Cx<'_>, url: &str, call: &Call) -> Trace {
        let node = cx.server.node();
        let is_shared = !cx.server.compat().has(compat::Change::StrictConnections);
        let mut ports = cx.home.ports.iter_mut().filter(|port| is_shared || port.node == node);
        let Some(forward) = ports.find(|port| port.number == call.port) else {
            // The platform may publish the port.
            return self.send_from(cx, OUTSIDE, url, call.clone());
        };
        forward.connections += 1;

        match (forward.to.clone(), &call.payload) {
            (Some((pod, port)), _) => {
                let parts = base::Url::parse(url);
                let scheme = parts.scheme.unwrap_or("http");
                let url = format!("{scheme}://localhost:{port}{}", parts.request_target());
                let to = To::Name(base::lit!("localhost"));
                self.send_from(cx, &pod, &url, Call { to, port, ..call.clone() })
            }
            (None, Payload::Http(request)) => {
                let credentials = forward.credentials.clone();
                Trace::local(Outcome::Answered(send_through_proxy(cx, request, &credentials)))
            }
            (None, _) => Trace::local(Outcome::Answered(Response::Connected)),
        }
    }

    fn send_from(&mut self, cx: &mut Cx<'_>, sender: &str, url: &str, mut call: Call) -> Trace {
        let address = base::Url::parse(url).address;
        if self.senders.get(address).is_none_or(|last| last != sender) {
            call.over = None;
        }

        let port = call.port;
        let trace = cx.server.send(sender, url, call).unwrap_or_else(|| refused(port));
        if trace.connected() {
            self.senders.insert(address.into(), sender.into());
        }
        trace
    }
}

fn is_node(cx: &mut Cx<'_>, host: &str) -> bool {
    let nodes = cx.list(&resource::known("nodes"), "", &[]).unwrap_or_default();
    let mut addresses = nodes.iter().flat_map(|node| node.list("status.addresses"));
    addresses.any(|address| address.text("address") == host)
}

/// Passes a request to the API server, as `kubectl proxy` does.
fn send_through_proxy(
    cx: &mut Cx<'_>,
    request: &HttpRequest,
    credentials: &[(Str, Str)],
) -> Response {
    let mut headers = vec![("accept", "application/json"), ("content-type", "application/json")];
    for (name, value) in request.headers.iter().filter(|(_, value)| value != "*/*") {
        headers.retain(|(existing, _)| !existing.eq_ignore_ascii_case(name));
        headers.push((name, value));
    }

    // The proxy authenticates with its own kubeconfig user, which a client cannot override by naming another.
    headers.retain(|(name, _)| !name.to_ascii_lowercase().starts_with("x-remote-"));
    headers.extend(credentials.iter().map(|(name, value)| (name.as_str(), value.as_str())));

    let body = request.body.as_bytes();
    cx.server.note_secret(kubectl::secrets::in_request(&request.method, &request.path, body));
    let response = cx.server.http(&request.method, &request.path, &headers, body);
    // The proxy reports an unreachable API server as its own error.
    let status = if response.code == 0 { 500 } else { response.code };
    let body = Str::from(&*String::from_utf8_lossy(&response.body));
    Response::Http(HttpResponse { status, headers: response.headers, body })
}

fn refused(port: u16) -> Trace {
    Trace::local(Outcome::Refused((Ipv4Addr::LOCALHOST, port).into()))
}
