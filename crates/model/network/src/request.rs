//! Requests over the cluster network, as used by probes, clients and traces.

use core::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use base::{Duration, Instant, Rng, Str};

use crate::certificate::Certificate;
use crate::connection::Connection;
use crate::conntrack::NodeState;
use crate::dns::{self, Question};
use crate::fabric::Fabric;
use crate::journey::Journey;
use crate::packet::{HttpRequest, Payload, Protocol};
use crate::refusal::Refusal;
use crate::resolver::{DnsReply, ResolvConf};
use crate::tables::Tables;
use crate::trace::{Place, Response, Trace};
use crate::upstream::{Responder, Upstream};

/// The source of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A Pod, by IP address. A host-network Pod has its node's address.
    Pod(IpAddr),
    /// A process in a node's host network.
    Node(Str),
    /// A client outside the cluster, by IP address.
    Outside(IpAddr),
}

/// The destination of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum To {
    /// A hostname, or an IP address as text.
    Name(Str),
    /// An IP address.
    Ip(IpAddr),
    /// The first nameserver in the client's resolver configuration.
    Resolver,
}

/// The certificates that a client accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Trust {
    /// Any certificate, like `curl -k` and kubelet probes.
    #[default]
    AnyCertificate,
    /// Certificates from publicly trusted CAs.
    Public,
    /// Certificates from a CA that the client was given, as with `curl --cacert`.
    Given,
}

/// A network request.
#[derive(Clone, Debug)]
pub struct Call {
    /// The source.
    pub from: Origin,
    /// The UID of the sending Pod, if it is in the host network, where its address doesn't identify it.
    pub host_pod: Option<Str>,
    /// The address that the client binds its socket to: one of its host's own, or loopback.
    pub source: Option<IpAddr>,
    /// The destination host.
    pub to: To,
    /// The destination port.
    pub port: u16,
    /// The transport protocol.
    pub protocol: Protocol,
    /// The data to send.
    pub payload: Payload,
    /// DNS questions to send instead of the payload. See [`crate::dns::call`].
    pub questions: Vec<Question>,
    /// The client's timeout.
    pub timeout: Duration,
    /// The timeout that replaces `timeout` once a server has accepted the request to reply later.
    pub reply_timeout: Option<Duration>,
    /// An open connection to reuse. A new one is opened if this is `None` or its server is gone.
    pub over: Option<Arc<Connection>>,
    /// Whether to record the evaluated iptables rules in the trace.
    pub detail: bool,
    /// A resolver configuration that overrides the Pod's, after `/etc/resolv.conf` was edited.
    pub resolver: Option<Arc<ResolvConf>>,
    /// The TLS server name (SNI), if it differs from the destination host.
    pub server_name: Option<Str>,
    /// The certificates that the client accepts for TLS.
    pub trust: Trust,
    /// The CA certificates of [`Trust::Given`], as PEM. Without them, any issuer is accepted.
    pub authorities: Option<Str>,
    /// Whether the client takes a chunked response as it arrives. `timeout` then limits only its head.
    pub streams: bool,
    /// Whether the simulator sends the call for a program that it doesn't run, and which may never
    /// send it. The network treats it like any other.
    pub is_guess: bool,
}

impl Call {
    /// Creates a TCP call with a 30-second timeout that records the evaluated rules.
    pub fn new(from: Origin, to: To, port: u16, payload: Payload) -> Call {
        Call {
            from,
            host_pod: None,
            source: None,
            to,
            port,
            protocol: Protocol::Tcp,
            payload,
            questions: Vec::new(),
            timeout: Duration::secs(30),
            reply_timeout: None,
            over: None,
            detail: true,
            resolver: None,
            server_name: None,
            trust: Trust::AnyCertificate,
            authorities: None,
            streams: false,
            is_guess: false,
        }
    }
}

/// Provides each node's iptables rules and conntrack state.
pub trait NodeTables {
    /// Calls `visit` with a node's rules and state. Does nothing if the node has none.
    fn with(&mut self, node: &str, visit: &mut dyn FnMut(&dyn Tables, &mut NodeState));
}

/// The hosts inside and outside the cluster: their servers, name resolution and NetworkPolicies.
pub trait Environment {
    /// Looks up a name in the client's hosts file.
    fn hosts(&self, call: &Call, name: &str) -> Option<Vec<IpAddr>>;

    /// Returns the client's resolver configuration.
    fn config(&self, call: &Call) -> Option<ResolvConf>;

    /// Returns the UID of the host-network Pod that listens on `place`, if any.
    fn host_pod(&self, place: &Place) -> Option<Str> {
        let _ = place;
        None
    }

    /// Resolves a fully qualified name at the DNS server at `place`. Returns `None` if no DNS
    /// server listens there.
    fn query(&mut self, place: &Place, name: &str) -> Option<DnsReply>;

    /// Returns the full response of the DNS server at `place` to a question.
    fn look_up(&mut self, place: &Place, question: &Question) -> Option<dns::Answer>;

    /// Delivers a request from `client` to the process at `place`, and returns its reply.
    fn answer(&mut self, place: &Place, client: IpAddr, payload: &Payload, now: Instant) -> Reply;

    /// Returns why the last [`Environment::answer`] at `place` was `reply`, if that is a refusal.
    fn refusal(&mut self, place: &Place, reply: &Reply) -> Option<Arc<Refusal>> {
        let _ = (place, reply);
        None
    }

    /// Lets the proxy at `place` write to its error log why a client's request failed.
    fn log_refusal(
        &mut self,
        place: &Place,
        client: IpAddr,
        request: &HttpRequest,
        refusal: &Refusal,
    ) {
        let _ = (place, client, request, refusal);
    }

    /// Corrects a line in the access log of the server at `place`.
    fn correct_log(&mut self, place: &Place, correction: &crate::StatusCorrection<'_>) {
        let _ = (place, correction);
    }

    /// Returns whether a program on the external client's own machine listens on a TCP port.
    fn listens_locally(&self, port: u16) -> bool {
        let _ = port;
        false
    }

    /// Removes the lookups that the process at `place` made for the last [`Environment::answer`], if
    /// it's an ingress controller.
    fn take_routing(&mut self, place: &Place) -> Option<crate::Routing> {
        let _ = place;
        None
    }

    /// Returns whether the API server listens on `place`. The caller handles such requests: see
    /// [`Step::Asks`](crate::journey::Step::Asks).
    fn is_api_server(&self, place: &Place) -> bool {
        let _ = place;
        false
    }

    /// Evaluates NetworkPolicies for a connection from `from` to `place`. Returns the allowing
    /// policy if one is needed, or the denying policies as the error. `client` is the source
    /// address that the destination sees.
    fn admits(&mut self, from: &Origin, client: IpAddr, place: &Place) -> Result<Option<Str>, Str> {
        let _ = (from, client, place);
        Ok(None)
    }

    /// Returns the certificate that the server at `place` presents for `server_name`, which is
    /// empty without SNI.
    fn certificate(&mut self, place: &Place, server_name: &str) -> Option<Arc<Certificate>> {
        let _ = (place, server_name);
        None
    }

    /// Returns whether the server at `place` is known to have no TLS.
    fn lacks_tls(&self, place: &Place) -> bool {
        let _ = place;
        false
    }

    /// Returns whether one of the CAs in a PEM bundle vouches for the certificate that the server at
    /// `place` presents for `server_name`.
    fn is_issued_by(&self, place: &Place, server_name: &str, authorities: &str) -> bool {
        let _ = (place, server_name, authorities);
        true
    }

    /// Returns how long the proxy at `place` waits for the response to a client's request, if that is
    /// configured.
    fn read_timeout(&self, place: &Place, request: &HttpRequest) -> Option<Duration> {
        let _ = (place, request);
        None
    }

    /// Returns the address that the proxy at `place` tries next for a client's request, if any.
    fn next_upstream(
        &self,
        place: &Place,
        request: &HttpRequest,
        retry: &Retry,
    ) -> Option<SocketAddr> {
        let _ = (place, request, retry);
        None
    }
}

/// A proxy's failed attempt to connect to an upstream server.
#[derive(Clone, Copy, Debug)]
pub struct Retry {
    /// The server's address.
    pub failed: SocketAddr,
    /// Whether the attempt timed out, instead of being refused.
    pub timed_out: bool,
    /// The number of attempts so far.
    pub attempts: usize,
}

/// A process's reaction to a request.
#[derive(Clone, Debug)]
pub enum Reply {
    /// The process responds after a delay.
    Respond {
        /// The processing time.
        after: Duration,
        /// The response.
        response: Response,
    },
    /// The process replies later, with [`crate::Segment`]s on this socket of its node.
    Pending(u64),
    /// Nothing listens on the port.
    NotListening,
    /// The process accepts the connection but never responds.
    Hang,
    /// The process accepts the connection and then closes it.
    Reset,
    /// No host has the address.
    Lost,
    /// The process forwards the request and relays the response, as a reverse proxy.
    Forward {
        /// The processing time before forwarding.
        after: Duration,
        /// The upstream host. `timeout` and `detail` are inherited from the original call.
        to: To,
        /// The upstream port.
        port: u16,
        /// The data to send upstream.
        payload: Payload,
        /// Whether the process gets the response as a [`Payload::Relayed`], to change or cache it.
        sees_response: bool,
    },
    /// The process calls its dependencies, and then responds.
    Calls {
        /// The processing time, excluding the calls.
        after: Duration,
        /// The requests to the dependencies.
        calls: Vec<Upstream>,
        /// Builds the response from their outcomes.
        responder: Arc<dyn Responder>,
    },
}

impl Reply {
    /// Returns whether there may be a [`Refusal`] behind the reply.
    pub(crate) fn may_refuse(&self) -> bool {
        match self {
            Reply::Respond { response: Response::Http(response), .. } => response.status >= 400,
            Reply::Respond { response, .. } => matches!(response, Response::Text(_)),
            _ => matches!(self, Reply::NotListening | Reply::Reset),
        }
    }
}

/// The environment that a request runs in.
pub struct World<'a> {
    /// The network topology.
    pub fabric: &'a Fabric,
    /// The hosts and their servers.
    pub site: &'a mut dyn Environment,
    /// The nodes' iptables rules.
    pub tables: &'a mut dyn NodeTables,
    /// The current virtual time.
    pub now: Instant,
    /// The random number generator.
    pub rng: &'a mut Rng,
}

/// Runs a request to completion and returns its trace. Time doesn't advance, and there is no API
/// server.
pub fn request(world: &mut World<'_>, call: &Call) -> Trace {
    Journey::new(call.clone(), world.now).finish(world)
}

#[cfg(test)]
#[path = "request_tests.rs"]
mod tests;
