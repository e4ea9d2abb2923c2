//! A fast path for many identical, simultaneous requests from a Pod to a Service, without tracing.
//!
//! The node's iptables rules are evaluated once to find the endpoints. Each request then picks an
//! endpoint, gets a conntrack entry, is checked against egress and ingress NetworkPolicies, and is
//! served, logged and charged CPU by the Pod's server. With session affinity, SNAT, TLS, guest code,
//! packet loss or a server that calls another one, each request is a full [`network::Journey`] instead.

use addons::policy::{Connection, End};
use api::Object;
use base::{Duration, Instant, Rng, Str};
use network::{
    Call, Entry, NodeState, NodeTables, Origin, Packet, Payload, Protocol, Reply, SocketAddr, To,
    reachable,
};
use runtime::Requests;

use super::hosts::Hosts;

/// The maximum number of concurrent connections.
const OPEN_MAX: u32 = 4_096;

/// The results of a batch of requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// The number of requests that got a response.
    pub answered: u64,
    /// The number of requests that failed.
    pub failed: u64,
    /// The total latency of all requests.
    pub waited: Duration,
}

impl Tally {
    pub(super) fn add(&mut self, answered: bool, waited: Duration) {
        self.answered += u64::from(answered);
        self.failed += u64::from(!answered);
        self.waited = self.waited + waited;
    }
}

/// A batch of requests in progress.
pub(super) struct Batch<'a> {
    call: &'a Call,
    now: Instant,
    /// The first packet of each request, except for the source port.
    packet: Packet,
    /// The client's node.
    node: Str,
    /// The client Pod.
    sender: Object,
    endpoints: Vec<Endpoint>,
    pub tally: Tally,
}

/// A Service endpoint that requests can be routed to.
struct Endpoint {
    at: SocketAddr,
    node: Str,
    pod: Object,
    /// The one-way network delay.
    delay: Duration,
    /// The number of requests queued for this endpoint.
    waiting: u32,
}

impl Endpoint {
    /// Looks up the endpoint at an address, or returns `None` if requests to it need a full journey.
    fn new(
        all_hosts: &Hosts<'_>,
        client_node: &Str,
        at: SocketAddr,
        protocol: Protocol,
    ) -> Option<Endpoint> {
        let fabric = all_hosts.fabric;
        let node = fabric.pod_at(at.ip())?.node.clone();
        let pod = all_hosts.pod(at.ip())?;

        let is_plain = fabric.links.open(client_node, &node)
            && all_hosts.system_pods.get(at.ip()).is_none()
            && all_hosts.handler(&node, at, protocol).is_none()
            && !all_hosts.may_relay(&node, at, protocol);
        is_plain.then(|| Endpoint {
            at,
            delay: fabric.delay(client_node, &node),
            node,
            pod,
            waiting: 0,
        })
    }
}

impl<'a> Batch<'a> {
    /// Prepares a batch, or returns `None` if the fast path doesn't apply.
    pub fn new(
        all_hosts: &Hosts<'_>,
        tables: &mut dyn NodeTables,
        call: &'a Call,
        now: Instant,
    ) -> Option<Self> {
        let (Origin::Pod(client), To::Ip(ip), Payload::Http(request), Protocol::Tcp) =
            (&call.from, &call.to, &call.payload, call.protocol)
        else {
            return None;
        };

        let fabric = all_hosts.fabric;
        let node = fabric.pod_at(*client)?.node.clone();
        let service = all_hosts.proxy.rules(&node).service_at(*ip, call.port, call.protocol)?;
        if request.tls || service.affinity_seconds.is_some() || fabric.links.loss_per_mille > 0 {
            return None;
        }

        let packet = Packet::new(call.protocol, *client, 0, *ip, call.port);
        let mut reach = None;
        tables
            .with(&node, &mut |tables, _| reach = Some(reachable(tables, &packet, Entry::Arrived)));
        let reach = reach.filter(|reach| !reach.masquerade && !reach.endpoints.is_empty())?;
        let endpoint_at = |at| Endpoint::new(all_hosts, &node, at, call.protocol);
        let endpoints = reach.endpoints.into_iter().map(endpoint_at).collect::<Option<_>>()?;

        let sender = all_hosts.pod(*client)?;
        let tally = Tally::default();
        Some(Batch { call, now, packet, node, sender, endpoints, tally })
    }

    /// Sends `count` requests.
    pub fn send(
        &mut self,
        all_hosts: &mut Hosts<'_>,
        tables: &mut dyn NodeTables,
        rng: &mut Rng,
        count: u32,
    ) {
        tables.with(&self.node.clone(), &mut |_, state| {
            for sent in (0..count).step_by(OPEN_MAX as usize) {
                let open = self.connect(all_hosts, state, rng, OPEN_MAX.min(count - sent));
                self.serve(all_hosts);
                open.iter().for_each(|packet| state.forget(packet));
            }
        });
    }

    /// Opens `count` connections. Returns the first packet of each one that NetworkPolicies allow.
    fn connect(
        &mut self,
        all_hosts: &mut Hosts<'_>,
        state: &mut NodeState,
        rng: &mut Rng,
        count: u32,
    ) -> Vec<Packet> {
        let mut packet = self.packet;
        let mut open = Vec::with_capacity(count as usize);
        let from = End { ip: packet.src.ip(), pod: self.sender.get() };

        for _ in 0..count {
            let pick = rng.below(self.endpoints.len() as u64) as usize;
            let endpoint = &mut self.endpoints[pick];
            let to = End { ip: endpoint.at.ip(), pod: endpoint.pod.get() };
            let port = endpoint.at.port();
            let connection = Connection { from, seen: from, to, port, protocol: packet.protocol };
            if all_hosts.policies.as_mut().is_some_and(|policies| !policies.allows(&connection)) {
                self.tally.add(false, self.call.timeout);
                continue;
            }

            packet.src.set_port(state.next_port());
            state.remember(packet, endpoint.at, false, self.now);
            endpoint.waiting += 1;
            open.push(packet);
        }
        open
    }

    /// Makes each endpoint serve its queued requests.
    fn serve(&mut self, all_hosts: &mut Hosts<'_>) {
        let Call { payload, protocol, timeout, .. } = self.call;
        for endpoint in &mut self.endpoints {
            let at = endpoint.at;
            let round_trip = endpoint.delay * 2;
            let client = self.packet.src.ip();
            let count = std::mem::take(&mut endpoint.waiting);
            let requests = Requests { at, protocol: *protocol, client, payload, count };

            let mut count_reply = |reply| match reply {
                Reply::Respond { after, .. } => {
                    let took = after + round_trip * 2;
                    self.tally.add(took < *timeout, took.min(*timeout));
                }
                Reply::NotListening | Reply::Reset => self.tally.add(false, round_trip),
                Reply::Hang | Reply::Lost | Reply::Pending(_) => self.tally.add(false, *timeout),
                Reply::Forward { .. } | Reply::Calls { .. } => {
                    unreachable!("a server that relays gets no batch")
                }
            };
            all_hosts.at_node(&endpoint.node, |node| {
                node.answer_batch(self.now, &requests, &mut count_reply)
            });
        }
    }
}
