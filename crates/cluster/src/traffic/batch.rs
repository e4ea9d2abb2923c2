//! Many equal requests of one moment from a pod to a Service, without lists of what they met.
//!
//! The node's rules are read once, for the endpoints that they choose from. Then every request by itself picks one, is
//! tracked by the node while it lasts, is judged by the policies of both ends, and is answered, logged and paid for
//! by the pod's server. Where a way has more to it (affinity, a hidden sender, TLS, a link that loses packets), each
//! request makes a whole [`network::Journey`].

use addons::policy::{Connection, End};
use api::Object;
use base::{Duration, Instant, Rng, Str};
use network::{
    Call, Entry, NodeState, NodeTables, Origin, Packet, Payload, Protocol, Reply, SocketAddr, To,
    reachable,
};
use runtime::Requests;

use super::site::Here;
use crate::Cluster;

/// So many connections are open at once.
const OPEN_MAX: u32 = 4_096;

/// What became of the requests of a batch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// So many were answered.
    pub answered: u64,
    /// So many were not.
    pub failed: u64,
    /// How long the callers waited, all together.
    pub waited: Duration,
}

impl Tally {
    fn add(&mut self, answered: bool, waited: Duration) {
        self.answered += u64::from(answered);
        self.failed += u64::from(!answered);
        self.waited = self.waited + waited;
    }
}

/// Requests on their way.
struct Batch<'a> {
    call: &'a Call,
    now: Instant,
    /// The first packet of each, but for its source port.
    packet: Packet,
    /// The node and the pod that send them.
    node: Str,
    sender: Object,
    endpoints: Vec<Endpoint>,
    tally: Tally,
    /// What servers have passed on to others.
    passed_on: Vec<Call>,
}

/// One pod that requests may pick.
struct Endpoint {
    at: SocketAddr,
    node: Str,
    pod: Object,
    /// One way.
    delay: Duration,
    /// Requests that wait for its server.
    waiting: u32,
}

impl Cluster {
    /// Sends `count` requests of a pod to an address of the cluster, all at this moment.
    pub fn request_many(&mut self, call: &Call, count: u32) -> Tally {
        let now = self.now;
        let sent = self.with_site(|here, tables, rng| {
            let mut batch = Batch::new(here, tables, call, now)?;
            tables.with(&batch.node.clone(), &mut |_, state| {
                for done in (0..count).step_by(OPEN_MAX as usize) {
                    let open = batch.connect(here, state, rng, OPEN_MAX.min(count - done));
                    batch.serve(here);
                    open.iter().for_each(|packet| state.forget(packet));
                }
            });
            Some((batch.tally, batch.passed_on))
        });
        let unsent = if sent.is_some() { 0 } else { count as usize };
        let (mut tally, passed_on) = sent.unwrap_or_default();
        for call in std::iter::repeat_n(call, unsent).chain(&passed_on) {
            let trace = self.request(call);
            tally.add(trace.outcome.error().is_none(), trace.latency);
        }
        tally
    }
}

impl<'a> Batch<'a> {
    /// None where the way is not a plain one.
    fn new(
        here: &Here<'_>,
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
            (here.fabric, Packet::new(call.protocol, *client, 0, *ip, call.port));
        let node = fabric.pod_at(*client)?.node.clone();
        let service = here.proxy.rules(&node).service_at(*ip, call.port, call.protocol)?;
        if request.tls || service.affinity_seconds.is_some() || fabric.links.loss_per_mille > 0 {
            return None;
        }
        let mut reach = None;
        tables
            .with(&node, &mut |tables, _| reach = Some(reachable(tables, &packet, Entry::Arrived)));
        let reach = reach.filter(|reach| !reach.masquerade && !reach.endpoints.is_empty())?;
        let endpoint = |at: SocketAddr| {
            let (home, pod) = (fabric.pod_at(at.ip())?.node.clone(), here.pod(at.ip())?);
            let plain = fabric.links.open(&node, &home) && !here.fronts.contains_key(&at.ip());
            plain.then(|| Endpoint {
                at,
                delay: fabric.delay(&node, &home),
                node: home,
                pod,
                waiting: 0,
            })
        };
        let endpoints = reach.endpoints.into_iter().map(endpoint).collect::<Option<_>>()?;
        let (sender, tally) = (here.pod(*client)?, Tally::default());
        Some(Batch { call, now, packet, node, sender, endpoints, tally, passed_on: Vec::new() })
    }

    /// Opens so many connections; the first packets of those that the policies let through.
    fn connect(
        &mut self,
        here: &mut Here<'_>,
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
            if here.policies.as_mut().is_some_and(|policies| !policies.allows(&connection)) {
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

    /// Every server answers what waits for it.
    fn serve(&mut self, here: &mut Here<'_>) {
        let Call { payload, protocol, timeout, .. } = self.call;
        for endpoint in &mut self.endpoints {
            let (at, round_trip) = (endpoint.at, endpoint.delay * 2);
            let (client, count) = (self.packet.src.ip(), std::mem::take(&mut endpoint.waiting));
            let requests = Requests { at, protocol: *protocol, client, payload, count };
            let mut take = |reply| match reply {
                Reply::Respond { after, .. } => {
                    let took = after + round_trip * 2;
                    self.tally.add(took < *timeout, took.min(*timeout));
                }
                Reply::NotListening | Reply::Reset => self.tally.add(false, round_trip),
                Reply::Hang | Reply::Lost => self.tally.add(false, *timeout),
                Reply::Forward { to, port, payload, .. } => {
                    self.passed_on.push(Call::new(Origin::Pod(at.ip()), to, port, payload));
                }
            };
            here.at_node(&endpoint.node, |node| node.answer_each(self.now, &requests, &mut take));
        }
    }
}
