//! Streaming to containers over upgraded connections: protocol negotiation and dispatch.
//!
//! Simulates kube-apiserver and the kubelet's streaming server together.
//!
//! Known deviations:
//! - An SPDY client has to name its subprotocol.
//! - On a WebSocket, `exec` and `attach` send their first message after a short delay.

mod channels;
mod forward;
mod protocol;
mod response;
mod tunnel;
mod wire;

use apiserver::http::HttpRequest;
use hyper::Response;
use hyper::header::HeaderMap;
use hyper::upgrade::OnUpgrade;
use tokio_tungstenite::tungstenite::handshake::derive_accept_key;

use super::host::{Open, Shared, outlet};
use protocol::Protocol;
pub use response::tell;
use wire::Wire;

/// The stdin channel.
pub const INPUT: u8 = 0;
/// The stdout channel.
pub const OUTPUT: u8 = 1;
/// The stderr channel.
pub const ERRORS: u8 = 2;
/// The channel for the exit status, a `v1.Status` in JSON.
pub const STATUS: u8 = 3;
/// The channel for terminal resize events.
pub const SIZE: u8 = 4;
/// Signals that the client has closed the channel given in the next byte.
pub const CLOSE: u8 = 255;

/// A requested connection upgrade, with the client's subprotocols in order of preference.
pub enum Upgrade {
    /// WebSocket. `key` is the client's `Sec-WebSocket-Key`.
    WebSocket { key: String, protocols: Vec<String> },
    /// SPDY/3.1.
    Spdy { protocols: Vec<String> },
}

impl Upgrade {
    /// Parses the upgrade headers of a request.
    pub fn wanted(headers: &HeaderMap) -> Option<Upgrade> {
        let words = |name: &str| {
            let values = headers.get_all(name).into_iter().filter_map(|value| value.to_str().ok());
            let words = values.flat_map(|value| value.split(',')).map(str::trim);
            words.filter(|word| !word.is_empty()).map(str::to_owned).collect::<Vec<String>>()
        };
        let asks = |wanted: &str| words("upgrade").iter().any(|w| w.eq_ignore_ascii_case(wanted));
        if !words("connection").iter().any(|word| word.eq_ignore_ascii_case("upgrade")) {
            None
        } else if asks("websocket") {
            let key = headers.get("sec-websocket-key")?.to_str().ok()?.to_owned();
            Some(Upgrade::WebSocket { key, protocols: words("sec-websocket-protocol") })
        } else if asks("SPDY/3.1") {
            Some(Upgrade::Spdy { protocols: words("x-stream-protocol-version") })
        } else {
            None
        }
    }

    /// Returns whether this is a WebSocket upgrade.
    pub fn is_socket(&self) -> bool {
        matches!(self, Upgrade::WebSocket { .. })
    }

    fn protocols(&self) -> &[String] {
        match self {
            Upgrade::WebSocket { protocols, .. } | Upgrade::Spdy { protocols } => protocols,
        }
    }

    /// Returns the client's first subprotocol that is in `known`.
    fn choose(&self, known: &[&'static str]) -> Option<&'static str> {
        if self.protocols().is_empty() {
            return known.contains(&protocol::UNNAMED).then_some(protocol::UNNAMED);
        }
        let mut wanted = self.protocols().iter();
        wanted.find_map(|wanted| known.iter().find(|known| *known == wanted).copied())
    }

    /// Builds the 101 Switching Protocols response.
    fn agreed(&self, protocol: &str) -> Response<()> {
        let response = Response::builder().status(101).header("connection", "Upgrade");
        let response = match self {
            Upgrade::WebSocket { key, .. } => {
                let response = response
                    .header("upgrade", "websocket")
                    .header("sec-websocket-accept", derive_accept_key(key.as_bytes()));
                match protocol {
                    "" => response,
                    protocol => response.header("sec-websocket-protocol", protocol),
                }
            }
            Upgrade::Spdy { .. } => {
                response.header("upgrade", "SPDY/3.1").header("x-stream-protocol-version", protocol)
            }
        };
        response.body(()).expect("valid headers")
    }
}

/// Returns whether `path` is a streaming subresource of a Pod.
pub fn is_stream(path: &str) -> bool {
    let last = path.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
    matches!(last, "exec" | "attach" | "portforward")
}

/// Validates a streaming request, accepts the upgrade and spawns a task for the stream. The error
/// is the response to send.
pub fn begin(
    host: &Shared,
    request: HttpRequest,
    upgrade: &Upgrade,
    upgraded: OnUpgrade,
) -> Result<Response<()>, apiserver::http::Response> {
    let is_socket = upgrade.is_socket();
    let is_forward = request.path.ends_with("/portforward");
    let known: &[&str] = match (is_forward, is_socket) {
        (true, true) => protocol::FORWARD_SOCKET,
        (true, false) => protocol::FORWARD_SPDY,
        (false, true) => protocol::COMMAND_SOCKET,
        (false, false) => protocol::COMMAND_SPDY,
    };
    let Some(name) = upgrade.choose(known) else {
        let asked = upgrade.protocols().join(" ");
        let text = format!(
            "unable to upgrade: unable to negotiate protocol: client supports [{asked}], server accepts [{}]",
            known.join(" ").trim_end()
        );
        let status = api::wire::failure(403, "Forbidden", text);
        return Err(apiserver::http::refusal(&request, &status));
    };
    let agreed = upgrade.agreed(name);
    let protocol = Protocol(name);
    if is_forward && is_socket && name != protocol::TUNNEL {
        let ports = forward::Ports::open(host, &request)?;
        spawn_upgraded(upgrade, upgraded, move |wire| ports.run(protocol, wire));
    } else if is_forward {
        {
            let host = host.borrow();
            host.cluster.server().allows_stream(host.cluster.now(), &request)?;
        }
        let host = host.clone();
        spawn_upgraded(upgrade, upgraded, |wire| tunnel::forward(host, request, wire));
    } else {
        let (sender, stream_output) = outlet();
        let open = match Open::new(host, &request, &sender) {
            Ok(open) => open,
            Err(refusal) => {
                let late = if is_socket { cluster::refused_late(&refusal) } else { None };
                let Some(status) = late else { return Err(refusal) };
                spawn_upgraded(upgrade, upgraded, move |wire| {
                    channels::refuse(status, protocol, wire)
                });
                return Ok(agreed);
            }
        };
        let wanted = tunnel::channels(&request.query, protocol);
        match is_socket {
            true => spawn_upgraded(upgrade, upgraded, move |wire| {
                channels::run(open, stream_output, wanted, protocol, wire)
            }),
            false => spawn_upgraded(upgrade, upgraded, move |wire| {
                tunnel::run(open, stream_output, wanted, protocol, wire)
            }),
        }
    }
    Ok(agreed)
}

/// Spawns a task that serves the connection once the upgrade completes.
fn spawn_upgraded<F: Future<Output = ()> + 'static>(
    upgrade: &Upgrade,
    upgraded: OnUpgrade,
    speak: impl FnOnce(Wire) -> F + 'static,
) {
    let is_socket = upgrade.is_socket();
    tokio::task::spawn_local(async move {
        if let Ok(upgraded) = upgraded.await {
            speak(Wire::new(upgraded, is_socket).await).await;
        }
    });
}

/// Extracts the error message from a `v1.Status` or plain text body. Empty for a success.
fn message_of(body: &[u8]) -> String {
    let Ok(json) = api::Json::parse(body) else {
        return String::from_utf8_lossy(body).trim_end().to_owned();
    };
    let text = |key: &str| json.get(key).and_then(api::Json::as_str).unwrap_or_default();
    if text("status") == "Success" { String::new() } else { text("message").to_owned() }
}
