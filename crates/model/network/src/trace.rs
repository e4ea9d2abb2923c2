//! Request traces: the hops that a request took, and its outcome.

use core::net::{IpAddr, SocketAddr};
use std::fmt;
use std::sync::Arc;

use base::{Duration, Str};

use crate::certificate::{Certificate, CertificateError};
use crate::destination::Routing;
use crate::dns;
use crate::evaluate::{Evaluation, Verdict};
use crate::packet::{HttpResponse, Protocol};
use crate::refusal::Refusal;
use crate::request::Origin;

/// The trace of one request.
#[derive(Clone, Debug)]
pub struct Trace {
    /// The hops, in order.
    pub hops: Vec<Hop>,
    /// The outcome.
    pub outcome: Outcome,
    /// The time until the client saw the outcome.
    pub latency: Duration,
    /// The destination that the last attempt reached, if any.
    pub place: Option<Place>,
    /// Whether the request reused an open connection.
    pub reused: bool,
    /// How much of the response the outcome covers.
    pub transfer: Transfer,
    /// Why the request failed, if whatever refused it says.
    pub refusal: Option<Arc<Refusal>>,
    /// The client's [`crate::Call::is_guess`].
    pub is_guess: bool,
}

/// How much of a response a [`Trace`] covers. Only guest code and API watches leave one incomplete.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Transfer {
    /// The outcome is all there is.
    #[default]
    Complete,
    /// The outcome is all there is, and its latency has passed while the request waited for it.
    Awaited,
    /// The outcome is the head, and [`crate::Segment`]s follow. See [`crate::Call::streams`].
    Open,
    /// The request timed out or was reset after this much of the response.
    Partial(Box<HttpResponse>),
    /// The request reached a handler, whose reply is unknown. The outcome counts it as connected.
    NotAwaited,
    /// The client began a TLS handshake with a server that has no TLS. The outcome is a reset.
    NotTls,
}

/// Extracts the `namespace/name` of each NetworkPolicy from a hop's text, such as `egress policies
/// default/a, default/b`.
pub fn policies(by: &str) -> impl Iterator<Item = &str> {
    by.splitn(3, ' ').nth(2).unwrap_or_default().split(", ")
}

/// One step of a request's path.
#[derive(Clone, Debug)]
pub struct Hop {
    /// The duration of the hop.
    pub took: Duration,
    /// The details of the hop.
    pub what: HopKind,
}

/// The kind and details of a hop.
#[derive(Clone, Debug)]
pub enum HopKind {
    /// A name lookup.
    Resolve {
        /// The name as the client gave it.
        name: Str,
        /// The DNS server queried, or `None` if the hosts file had the name.
        server: Option<SocketAddr>,
        /// The fully qualified names tried, and whether each exists.
        tried: Vec<(Str, bool)>,
        /// The resolved addresses.
        found: Vec<IpAddr>,
    },
    /// An evaluation of a node's iptables rules.
    Tables {
        /// The node.
        node: Str,
        /// The original destination.
        to: SocketAddr,
        /// The result of the evaluation.
        passage: Evaluation,
    },
    /// A cloud load balancer chose a node.
    Balance {
        /// The load balancer's address.
        at: SocketAddr,
        /// The chosen node, or `None` if no node passes the health check.
        node: Option<Str>,
    },
    /// A cloud load balancer blocked the client because of its source ranges.
    SourceBlocked {
        /// The load balancer's address.
        at: SocketAddr,
        /// The client's IP address.
        client: IpAddr,
    },
    /// A link between nodes. An empty name means outside the cluster.
    Link {
        /// The source node.
        from: Str,
        /// The destination node.
        to: Str,
        /// The number of packets lost before one got through.
        lost: u32,
        /// Whether no packet got through.
        cut: bool,
    },
    /// A NetworkPolicy allowed the connection.
    Admitted {
        /// The destination.
        place: Place,
        /// The allowing policy.
        by: Str,
    },
    /// NetworkPolicies denied the connection.
    Denied {
        /// The destination.
        place: Place,
        /// The policies that apply, none of which allows the connection.
        by: Str,
    },
    /// The packet reached its destination.
    Arrive {
        /// The destination.
        place: Place,
        /// The client's IP address, as the server sees it.
        client: IpAddr,
        /// Whether a process listens on the port.
        listening: bool,
        /// The lookups that the process made, if it's an ingress controller.
        routing: Option<Arc<Routing>>,
    },
    /// The server presented its TLS certificate.
    TlsHandshake {
        /// The certificate.
        certificate: Arc<Certificate>,
        /// The verification error, if any. The outcome is then [`Outcome::Reset`].
        certificate_error: Option<CertificateError>,
    },
    /// A DNS server's responses to the call's questions, in order.
    ///
    /// The name is the one that was asked for, without a search domain.
    LookedUp(Vec<dns::Answer>, Str),
    /// The server called one of its dependencies before responding.
    Upstream {
        /// The server.
        from: Place,
        /// The dependency's host and port.
        to: Str,
        /// The trace of the call.
        trace: Arc<Trace>,
    },
    /// No host has the destination address.
    Nowhere {
        /// The destination address.
        to: SocketAddr,
    },
}

/// The final destination of a packet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// The node, or empty for outside the cluster.
    pub node: Str,
    /// The Pod's namespace and name, or `None` for the host network and external hosts.
    pub pod: Option<(Str, Str)>,
    /// The address and port.
    pub at: SocketAddr,
    /// The transport protocol.
    pub protocol: Protocol,
}

impl Place {
    /// Returns the origin of the requests that the process at this destination sends.
    pub fn origin(&self) -> Origin {
        match &self.pod {
            Some(_) => Origin::Pod(self.at.ip()),
            None => Origin::Node(self.node.clone()),
        }
    }
}

/// The outcome of a request.
#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    /// The server responded.
    Answered(Response),
    /// The connection was refused: nothing is listening, or a rule rejected it.
    Refused(SocketAddr),
    /// The peer reset the connection.
    Reset(SocketAddr),
    /// The connection attempt timed out.
    ConnectTimeout(SocketAddr),
    /// The client timed out waiting for a response.
    AnswerTimeout(SocketAddr),
    /// Name resolution failed.
    Unresolved {
        /// The name as the client gave it.
        name: Str,
        /// The DNS server queried, or `None` if none is configured.
        server: Option<SocketAddr>,
        /// The reason for the failure.
        why: NoAddress,
    },
}

/// The reason that name resolution failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoAddress {
    /// The name has no address.
    NoSuchHost,
    /// The DNS server did not respond.
    Timeout,
    /// The DNS server's port refused the connection.
    Refused,
    /// The DNS server failed (SERVFAIL).
    ServerFailure,
}

/// A server's response.
#[derive(Clone, Debug, PartialEq)]
pub enum Response {
    /// The connection was established, with no data.
    Connected,
    /// An HTTP response.
    Http(HttpResponse),
    /// The state of a gRPC health check: `SERVING`, `NOT_SERVING`, …
    GrpcHealth(Str),
    /// Any other text.
    Text(Str),
}

impl Trace {
    /// Creates the trace of a request that never entered the cluster network.
    pub fn local(outcome: Outcome) -> Trace {
        Trace {
            hops: Vec::new(),
            outcome,
            latency: Duration::ZERO,
            place: None,
            reused: false,
            transfer: Transfer::Complete,
            refusal: None,
            is_guess: false,
        }
    }

    /// Returns the HTTP response, if there is one.
    pub fn http(&self) -> Option<&HttpResponse> {
        match &self.outcome {
            Outcome::Answered(Response::Http(response)) => Some(response),
            _ => None,
        }
    }

    /// Returns the hops after those of the DNS lookup, which come first.
    pub fn hops_after_lookup(&self) -> &[Hop] {
        let is_lookup = |hop: &Hop| matches!(hop.what, HopKind::Resolve { .. });
        &self.hops[self.hops.iter().rposition(is_lookup).map_or(0, |at| at + 1)..]
    }

    /// Returns the address that the request had before any node's rules translated it.
    pub fn sent_to(&self) -> Option<SocketAddr> {
        self.hops_after_lookup().iter().find_map(|hop| match &hop.what {
            HopKind::Tables { to, .. } | HopKind::Nowhere { to } => Some(*to),
            _ => None,
        })
    }

    /// Returns the namespace and name of the first Pod that the request reached, which may be a proxy.
    pub fn first_pod(&self) -> Option<&(Str, Str)> {
        self.hops.iter().find_map(|hop| match &hop.what {
            HopKind::Arrive { place, .. } => place.pod.as_ref(),
            _ => None,
        })
    }

    /// Returns the DNS response to each of the call's questions.
    pub fn answers(&self) -> &[dns::Answer] {
        let found = self.hops.iter().find_map(|hop| match &hop.what {
            HopKind::LookedUp(answers, _) => Some(&answers[..]),
            _ => None,
        });
        found.unwrap_or_default()
    }

    /// Returns the server's certificate and its verification error, if any.
    pub fn certificate(&self) -> Option<(&Arc<Certificate>, Option<&CertificateError>)> {
        self.hops.iter().find_map(|hop| match &hop.what {
            HopKind::TlsHandshake { certificate, certificate_error } => {
                Some((certificate, certificate_error.as_ref()))
            }
            _ => None,
        })
    }

    /// Returns whether the request has waited for a pending reply.
    pub fn has_waited(&self) -> bool {
        matches!(self.transfer, Transfer::Awaited | Transfer::Open | Transfer::Partial(_))
    }

    /// Returns whether the peer accepted the connection.
    pub fn connected(&self) -> bool {
        matches!(self.outcome, Outcome::Answered(_) | Outcome::Reset(_) | Outcome::AnswerTimeout(_))
    }
}

impl Outcome {
    /// Returns the error as a Go program would print it, or `None` if the server responded.
    pub fn error(&self) -> Option<String> {
        Some(match self {
            Outcome::Answered(_) => return None,
            Outcome::Refused(at) => format!("dial tcp {at}: connect: connection refused"),
            Outcome::Reset(at) => format!("read tcp {at}: read: connection reset by peer"),
            Outcome::ConnectTimeout(at) if at.port() == 0 => format!("no reply from {}", at.ip()),
            Outcome::ConnectTimeout(at) => format!("dial tcp {at}: i/o timeout"),
            Outcome::AnswerTimeout(_) => "context deadline exceeded".to_string(),
            Outcome::Unresolved { name, server, why } => {
                let on = server.map(|s| format!(" on {s}")).unwrap_or_default();
                let why = match why {
                    NoAddress::NoSuchHost => "no such host",
                    NoAddress::Timeout => "i/o timeout",
                    NoAddress::Refused => "connection refused",
                    NoAddress::ServerFailure => "server misbehaving",
                };
                format!("dial tcp: lookup {name}{on}: {why}")
            }
        })
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Outcome::Answered(Response::Connected) => write!(f, "connected"),
            Outcome::Answered(Response::Http(r)) => write!(f, "{} {}", r.status, r.reason()),
            Outcome::Answered(Response::GrpcHealth(state)) => write!(f, "{state}"),
            Outcome::Answered(Response::Text(text)) => write!(f, "{text}"),
            other => f.write_str(&other.error().unwrap_or_default()),
        }
    }
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.pod {
            Some((namespace, name)) => write!(f, "pod {namespace}/{name} at {}", self.at),
            None if self.node.is_empty() => write!(f, "{} outside the cluster", self.at),
            None => write!(f, "node {} at {}", self.node, self.at),
        }
    }
}

impl fmt::Display for HopKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            HopKind::Resolve { name, server, found, .. } => {
                let ips: Vec<String> = found.iter().map(IpAddr::to_string).collect();
                let by = server.map_or("the hosts file".to_string(), |s| format!("DNS at {s}"));
                if ips.is_empty() {
                    write!(f, "{by} has no address for {name}")
                } else {
                    write!(f, "{by} resolves {name} to {}", ips.join(", "))
                }
            }
            HopKind::Tables { node, to, passage } => write_passage(f, node, to, passage),
            HopKind::Balance { at, node: Some(node) } => {
                write!(f, "load balancer {at} picks node {node}")
            }
            HopKind::Balance { at, node: None } => {
                write!(f, "load balancer {at} has no healthy node")
            }
            HopKind::SourceBlocked { at, client } => {
                write!(f, "load balancer {at} blocks {client}")
            }
            HopKind::Link { from, to, lost, cut } => {
                let name = |n: &Str| if n.is_empty() { "outside".into() } else { n.clone() };
                write!(f, "{} → {}", name(from), name(to))?;
                match (cut, lost) {
                    (true, _) => write!(f, ": the link is cut"),
                    (false, 0) => Ok(()),
                    (false, lost) => write!(f, ", {lost} packets lost"),
                }
            }
            HopKind::Admitted { place, by } => write!(f, "{by} allows traffic to {place}"),
            HopKind::Denied { place, by } => write!(f, "no rule in {by} allows traffic to {place}"),
            HopKind::Arrive { place, client, listening: true, .. } => {
                write!(f, "{place} accepts the connection from {client}")
            }
            HopKind::Arrive { place, listening: false, .. } => {
                write!(f, "{place} has nothing listening on port {}", place.at.port())
            }
            HopKind::TlsHandshake { certificate, certificate_error } => {
                write!(f, "the certificate of {}", certificate.subject)?;
                certificate_error.as_ref().map_or(Ok(()), |why| write!(f, " is rejected: {why}"))
            }
            HopKind::LookedUp(answers, _) => {
                let records = answers.iter().flat_map(|answer| &answer.answers);
                let records: Vec<String> = records.map(ToString::to_string).collect();
                write!(
                    f,
                    "DNS answers: {}",
                    if records.is_empty() { "nothing".into() } else { records.join(", ") }
                )
            }
            HopKind::Upstream { from, to, trace } => match &trace.outcome {
                Outcome::Answered(Response::Text(_)) => write!(f, "{from} queries {to}"),
                outcome => write!(f, "{from} calls {to}: {outcome}"),
            },
            HopKind::Nowhere { to } => write!(f, "no host has the address {to}"),
        }
    }
}

fn write_passage(
    f: &mut fmt::Formatter<'_>,
    node: &str,
    to: &SocketAddr,
    passage: &Evaluation,
) -> fmt::Result {
    match passage.verdict {
        Verdict::Reject => return write!(f, "{node} refuses packets to {to}"),
        Verdict::Drop => return write!(f, "{node} drops packets to {to}"),
        Verdict::Accept => {}
    }
    let new = passage.destination;
    match (passage.translated, passage.tracked) {
        (true, true) => write!(f, "conntrack on {node} maps {to} to {new}"),
        (true, false) => write!(f, "{node} sends {to} to {new}"),
        (false, _) => write!(f, "{node} forwards packets to {to} unchanged"),
    }
}
