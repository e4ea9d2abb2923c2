//! A fast path for many identical, simultaneous requests from a Pod to a Service, without tracing.
//!
//! The node's iptables rules are evaluated once to find the endpoints. Each request then picks an
//! endpoint, gets a conntrack entry, is checked against egress and ingress NetworkPolicies, and is
//! served, logged and charged CPU by the Pod's server. With session affinity, SNAT, TLS, guest code or
//! packet loss, each request is a full [`network::Journey`] instead. Servers don't call their dependencies on
//! the fast path.

use addons::policy::{Connection, End};
use api::Object;
use base::{Duration, Instant, Rng, Str};
use network::{
    Call, Entry, NodeState, NodeTables, Origin, Packet, Payload, Protocol, Reply, SocketAddr, To,
    reachable,
};
use runtime::Requests;

use super::hosts::Hosts;
use crate::Cluster;

/// The maximum number of concurrent connections.
const OPEN_MAX: u32 = 4_096;
/// The maximum number of requests that wait for guest code at one time.
const WAITING_MAX: usize = 50;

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
    fn add(&mut self, answered: bool, waited: Duration) {
        self.answered += u64::from(answered);
        self.failed += u64::from(!answered);
        self.waited = self.waited + waited;
    }
}

/// A batch of requests in progress.
struct Batch<'a> {
    call: &'a Call,
    now: Instant,
    /// The first packet of each request, except for the source port.
    packet: Packet,
    /// The client's node. `sender` is the client Pod.
    node: Str,
    sender: Object,
    endpoints: Vec<Endpoint>,
    tally: Tally,
    /// The requests that servers proxied to upstreams.
    passed_on: Vec<Call>,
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

impl Cluster {
    /// Sends `count` simultaneous copies of a request from a Pod to a cluster address. The clock
    /// advances only while guest code works on the replies.
    pub fn request_many(&mut self, call: &Call, count: u32) -> Tally {
        let now = self.now;
        let sent = self.with_hosts(|all_hosts, tables, rng| {
            let mut batch = Batch::new(all_hosts, tables, call, now)?;
            tables.with(&batch.node.clone(), &mut |_, state| {
                for done in (0..count).step_by(OPEN_MAX as usize) {
                    let open = batch.connect(all_hosts, state, rng, OPEN_MAX.min(count - done));
                    batch.serve(all_hosts);
                    open.iter().for_each(|packet| state.forget(packet));
                }
            });
            Some((batch.tally, batch.passed_on))
        });
        let unsent = if sent.is_some() { 0 } else { count as usize };
        let (mut tally, passed_on) = sent.unwrap_or_default();
        let calls: Vec<&Call> = std::iter::repeat_n(call, unsent).chain(&passed_on).collect();
        for group in calls.chunks(WAITING_MAX) {
            let begun: Vec<_> = group.iter().map(|call| self.begin_request(call)).collect();
            for request in begun {
                let trace = request.unwrap_or_else(|id| self.await_response(id));
                tally.add(trace.outcome.error().is_none(), trace.latency);
            }
        }
        tally
    }
}

impl<'a> Batch<'a> {
    /// Prepares a batch, or returns `None` if the fast path doesn't apply.
    fn new(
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
        let (fabric, packet) =
            (all_hosts.fabric, Packet::new(call.protocol, *client, 0, *ip, call.port));
        let node = fabric.pod_at(*client)?.node.clone();
        let service = all_hosts.proxy.rules(&node).service_at(*ip, call.port, call.protocol)?;
        if request.tls || service.affinity_seconds.is_some() || fabric.links.loss_per_mille > 0 {
            return None;
        }
        let mut reach = None;
        tables
            .with(&node, &mut |tables, _| reach = Some(reachable(tables, &packet, Entry::Arrived)));
        let reach = reach.filter(|reach| !reach.masquerade && !reach.endpoints.is_empty())?;
        let endpoint = |at: SocketAddr| {
            let (home, pod) = (fabric.pod_at(at.ip())?.node.clone(), all_hosts.pod(at.ip())?);
            let plain = fabric.links.open(&node, &home)
                && !all_hosts.system_pods.contains_key(&at.ip())
                && all_hosts.handler(&home, at, call.protocol).is_none();
            plain.then(|| Endpoint {
                at,
                delay: fabric.delay(&node, &home),
                node: home,
                pod,
                waiting: 0,
            })
        };
        let endpoints = reach.endpoints.into_iter().map(endpoint).collect::<Option<_>>()?;
        let (sender, tally) = (all_hosts.pod(*client)?, Tally::default());
        Some(Batch { call, now, packet, node, sender, endpoints, tally, passed_on: Vec::new() })
    }

    /// Opens `count` connections. Returns the first packet of each one that NetworkPolicies allow.
    fn connect(
        &mut self,
        all_hosts: &mut Hosts<'_>,
        state: &mut NodeState,
        rng: &mut Rng,
        count: u32,
    ) -> Vec<Packet> {
        let (mut packet, mut open) = (self.packet, Vec::with_capacity(count as usize));
        let from = End { ip: packet.src.ip(), pod: self.sender.get() };
        for _ in 0..count {
            let pick = rng.below(self.endpoints.len() as u64) as usize;
            let endpoint = &mut self.endpoints[pick];
            let to = End { ip: endpoint.at.ip(), pod: endpoint.pod.get() };
            let (port, protocol) = (endpoint.at.port(), packet.protocol);
            let connection = Connection { from, seen: from, to, port, protocol };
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
            let (at, round_trip) = (endpoint.at, endpoint.delay * 2);
            let (client, count) = (self.packet.src.ip(), std::mem::take(&mut endpoint.waiting));
            let requests = Requests { at, protocol: *protocol, client, payload, count };
            let mut take = |reply| match reply {
                Reply::Respond { after, .. } | Reply::Calls { after, .. } => {
                    let took = after + round_trip * 2;
                    self.tally.add(took < *timeout, took.min(*timeout));
                }
                Reply::NotListening | Reply::Reset => self.tally.add(false, round_trip),
                Reply::Hang | Reply::Lost | Reply::Pending(_) => self.tally.add(false, *timeout),
                Reply::Forward { to, port, payload, .. } => {
                    self.passed_on.push(Call::new(Origin::Pod(at.ip()), to, port, payload));
                }
            };
            all_hosts
                .at_node(&endpoint.node, |node| node.answer_batch(self.now, &requests, &mut take));
        }
    }
}
