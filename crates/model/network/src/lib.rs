//! The simulated network: packets, addresses, iptables rules and their evaluation, conntrack, and
//! the links between nodes.
//!
//! Addresses are the value types of `core::net`. This crate never opens a socket.

pub mod access_log;
pub mod addr;
pub mod certificate;
pub mod connection;
pub mod conntrack;
pub mod corefile;
pub mod destination;
pub mod dns;
pub mod evaluate;
pub mod fabric;
pub mod http_cache;
pub mod journey;
pub mod outside;
pub mod packet;
pub mod pool;
pub mod ports;
pub mod proxied;
pub mod refusal;
pub mod request;
pub mod resolver;
pub mod save;
pub mod segment;
pub mod tables;
pub mod trace;
pub mod upstream;
pub mod wildcard_dns;

pub use access_log::StatusCorrection;
pub use addr::{Cidr, Family, authority};
pub use certificate::{Certificate, CertificateError};
pub use connection::Connection;
pub use conntrack::NodeState;
pub use core::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
pub use destination::{ChosenBackend, Destination, MatchedRule, Routing};
pub use evaluate::{Entry, Evaluation, Reach, Step, Verdict, evaluate, reachable};
pub use fabric::{Balancer, Fabric, Links, NodeLocation, PodLocation};
pub use journey::Journey;
pub use outside::Outside;
pub use packet::{HttpRequest, HttpResponse, Packet, Payload, Protocol};
pub use pool::{CidrPool, PodPool};
pub use ports::{HostPort, WithHostPorts};
pub use refusal::{FailedLookup, LoginError, Mismatch, Miss, Nameserver, Refusal};
pub use request::{Call, Environment, NodeTables, Origin, Reply, Retry, To, Trust, World, request};
pub use resolver::{DnsReply, ResolvConf};
pub use segment::{ResponseBuffer, Segment};
pub use tables::{Chain, Jump, Match, Rule, Table, Tables, Target};
pub use trace::{Hop, HopKind, Outcome, Place, Response, Trace, Transfer};
pub use upstream::{Responder, Upstream};
