//! Requests that wait for a pending reply, and connections that carry a response in chunks.
//!
//! Every kind of client waits here in the same way. An exchange is plain data and its steps are
//! events, so a fork in the middle of a request continues exactly like the original.
//!
//! Known deviations:
//! - There is no flow control, and a request's body arrives whole.
//! - A proxy's read timeout limits the whole response for a client that doesn't stream, and only the
//!   head for one that does.
//! - Segments that a partition holds up are resent every second, without backoff or a limit.

use base::{BTreeMap, Duration, Instant};
use network::journey::Wait;
use network::{Journey, Origin, Reply, ResponseBuffer, Segment, Transfer};

use super::clients::{Client, Progress};
use crate::Cluster;
use crate::engine::Event;
use crate::process::{Body, Pid};

/// The maximum number of exchanges in a cluster. Further connections are reset.
const EXCHANGES_MAX: usize = 10_000;
/// The maximum number of segments that wait for a partition to end. More reset the connection.
const HELD_MAX: usize = 10_000;
/// The minimum interval between a script's requests to guest code. Each one runs the handler, so a
/// load generator's loop would otherwise slow the simulation to a crawl.
const SCRIPT_INTERVAL_MIN: Duration = Duration::millis(20);
/// The interval between attempts to cross a partition.
const RESEND_AFTER: Duration = Duration::secs(1);

/// Identifies an exchange.
pub(crate) type ExchangeId = u64;

/// All exchanges of a cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Exchanges {
    open: BTreeMap<ExchangeId, Exchange>,
    /// The exchange that each container's socket belongs to.
    sockets: BTreeMap<Socket, (ExchangeId, Side)>,
    last: ExchangeId,
}

/// One end of a connection, on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Socket {
    /// The node's kubelet.
    pub pid: Pid,
    pub id: u64,
}

/// The sender of a segment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Side {
    Client,
    Server,
}

/// What a client waits for.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Server {
    /// Guest code in a container.
    Handler(Socket),
    /// The API server, with a watch or a parked request.
    Api,
}

#[derive(Clone, Debug)]
struct Exchange {
    client: Client,
    server: Server,
    wait: Wait,
    /// The request, until its response begins to stream.
    request: Option<Box<WaitingRequest>>,
    /// When the client gets the head of the response, which no chunk may overtake.
    head_arrives: Instant,
    /// The segments that a partition holds up.
    held: Vec<(Side, Segment)>,
}

#[derive(Clone, Debug)]
struct WaitingRequest {
    journey: Journey,
    since: Instant,
    timeout: sim::Ticket,
    response: ResponseBuffer,
}

/// Something that happens to an exchange.
#[derive(Clone, Debug)]
pub(crate) enum ExchangeEvent {
    /// One side has sent a segment.
    Sent(Side, Segment),
    /// The client or a proxy gives up.
    Timeout,
    /// The segments that a partition holds up are sent again.
    Resend,
}

impl Exchanges {
    /// Allocates the ID of a new exchange, and assigns it the sockets of both sides.
    fn register(&mut self, client: Client, server: Server) -> ExchangeId {
        self.last += 1;
        if let Some(socket) = client.socket() {
            self.sockets.insert(socket, (self.last, Side::Client));
        }
        if let Server::Handler(socket) = server {
            self.sockets.insert(socket, (self.last, Side::Server));
        }
        self.last
    }

    /// Returns the IDs of the open exchanges that `is_selected` accepts.
    fn select(&self, is_selected: &dyn Fn(Client, Server) -> bool) -> Vec<ExchangeId> {
        let open = self.open.iter();
        let selected = open.filter(|(_, exchange)| is_selected(exchange.client, exchange.server));
        selected.map(|(id, _)| *id).collect()
    }

    /// Removes an exchange and releases its sockets.
    fn remove(&mut self, id: ExchangeId) -> Option<Exchange> {
        let exchange = self.open.remove(&id)?;
        if let Some(socket) = exchange.client.socket() {
            self.sockets.remove(&socket);
        }
        if let Server::Handler(socket) = exchange.server {
            self.sockets.remove(&socket);
        }
        Some(exchange)
    }
}

impl Cluster {
    /// Makes a request wait for its server's segments.
    pub(super) fn open_exchange(
        &mut self,
        client: Client,
        server: Server,
        journey: Journey,
        wait: Wait,
    ) -> ExchangeId {
        let id = self.traffic.exchanges.register(client, server);
        if self.traffic.exchanges.open.len() >= EXCHANGES_MAX {
            self.send_to_server(server, Segment::Reset, wait.delay);
            self.send_segment(id, Side::Server, Segment::Reset);
        }

        let now = self.now;
        let timeout = self.schedule_exchange(id, wait.timeout, ExchangeEvent::Timeout);
        let response = ResponseBuffer::default();
        let request = Some(Box::new(WaitingRequest { journey, since: now, timeout, response }));
        let exchange =
            Exchange { client, server, wait, request, head_arrives: now, held: Vec::new() };
        self.traffic.exchanges.open.insert(id, exchange);
        id
    }

    /// Sends a segment on behalf of one side of an exchange.
    pub(crate) fn send_segment(&mut self, id: ExchangeId, from: Side, segment: Segment) {
        self.schedule_exchange(id, Duration::ZERO, ExchangeEvent::Sent(from, segment));
    }

    /// Sends the segments that a node's containers have written.
    pub(crate) fn collect_segments(&mut self, pid: Pid) {
        let Body::Kubelet(kubelet) = &mut self.processes[pid].body else { return };
        self.has_run_code |= kubelet.runtime().has_run_code();
        let segments = kubelet.take_segments();
        self.send_segments(pid, segments);
    }

    /// Sends segments, each from the socket with its ID.
    pub(crate) fn send_segments(&mut self, pid: Pid, segments: Vec<(u64, Segment)>) {
        for (id, segment) in segments {
            if let Some(&(exchange, side)) = self.traffic.exchanges.sockets.get(&Socket { pid, id })
            {
                self.send_segment(exchange, side, segment);
            }
        }
    }

    /// Resets, on behalf of one side, the exchanges that `is_affected` selects.
    pub(crate) fn reset_exchanges(
        &mut self,
        from: Side,
        is_affected: &dyn Fn(Client, Server) -> bool,
    ) {
        for id in self.traffic.exchanges.select(is_affected) {
            self.send_segment(id, from, Segment::Reset);
        }
    }

    /// Discards all exchanges, for when the whole cluster is replaced.
    pub(crate) fn drop_exchanges(&mut self) {
        for id in self.traffic.exchanges.select(&|_, _| true) {
            self.close_exchange(id);
        }
    }

    fn schedule_exchange(
        &mut self,
        id: ExchangeId,
        after: Duration,
        event: ExchangeEvent,
    ) -> sim::Ticket {
        self.queue.schedule(self.now + after, Event::Exchange(id, Box::new(event)))
    }

    pub(crate) fn advance_exchange(&mut self, id: ExchangeId, event: ExchangeEvent) {
        let Some(exchange) = self.traffic.exchanges.open.get_mut(&id) else { return };
        let links = &self.fabric.links;
        let is_cut = exchange.wait.links.iter().any(|(from, to)| !links.open(from, to));
        let server = exchange.server;
        let delay = exchange.wait.delay;

        match event {
            ExchangeEvent::Timeout => {
                self.send_to_server(server, Segment::Reset, delay);
                self.complete_exchange(id, Reply::Hang);
            }
            ExchangeEvent::Sent(..) if exchange.held.len() >= HELD_MAX => {
                self.send_to_server(server, Segment::Reset, delay);
                self.pass_to_client(id, Segment::Reset);
            }
            ExchangeEvent::Sent(from, segment) if is_cut || !exchange.held.is_empty() => {
                exchange.held.push((from, segment));
                if exchange.held.len() == 1 {
                    self.schedule_exchange(id, RESEND_AFTER, ExchangeEvent::Resend);
                }
            }
            ExchangeEvent::Sent(Side::Server, segment) => self.pass_to_client(id, segment),
            ExchangeEvent::Sent(Side::Client, segment) => {
                if segment.closes(false) {
                    self.complete_exchange(id, Reply::Hang);
                }
                self.send_to_server(server, segment, delay);
            }
            ExchangeEvent::Resend if is_cut => {
                self.schedule_exchange(id, RESEND_AFTER, ExchangeEvent::Resend);
            }
            ExchangeEvent::Resend => {
                for (from, segment) in std::mem::take(&mut exchange.held) {
                    self.advance_exchange(id, ExchangeEvent::Sent(from, segment));
                }
            }
        }
    }

    /// Passes a server's segment on, or collects it for a client that doesn't stream.
    fn pass_to_client(&mut self, id: ExchangeId, segment: Segment) {
        let Some(exchange) = self.traffic.exchanges.open.get_mut(&id) else { return };
        let is_last = segment.closes(true);
        let server = exchange.server;
        let delay = exchange.wait.delay;

        let Some(request) = &mut exchange.request else {
            if let Some(socket) = exchange.client.socket() {
                let at = exchange.head_arrives.max(self.now + delay);
                self.queue.schedule(at, Event::Segment(socket, Box::new(segment)));
            }
            if is_last {
                self.close_exchange(id);
            }
            return;
        };

        let streams = exchange.wait.streams && exchange.client.socket().is_some();
        let reply = match segment {
            Segment::Head(response) if streams => return self.begin_streaming(id, response),
            Segment::Head(response) if exchange.wait.only_connects => {
                Some(Reply::Respond { after: Duration::ZERO, response })
            }
            segment => request.response.push(segment),
        };
        if let Some(reply) = reply {
            if !is_last {
                self.hang_up(server, delay);
            }
            self.complete_exchange(id, reply);
        }
    }

    /// Gives the client the head of a response, and keeps the connection open for the rest.
    fn begin_streaming(&mut self, id: ExchangeId, head: network::Response) {
        let Some(exchange) = self.traffic.exchanges.open.get_mut(&id) else { return };
        let Some(request) = exchange.request.take() else { return };
        let client = exchange.client;
        let WaitingRequest { mut journey, since, timeout, .. } = *request;
        self.queue.cancel(timeout);

        let reply = Reply::Respond { after: Duration::ZERO, response: head };
        journey.resume(self.now - since, reply, Transfer::Open);
        let Progress::Ended(trace) = self.step_journey(client, &mut journey) else {
            unreachable!("a response ends the journey");
        };
        if trace.transfer != Transfer::Open {
            // The client timed out while the head was on its way.
            self.send_segment(id, Side::Client, Segment::Reset);
        }

        let head_arrives = self.deliver_trace(client, &journey, trace);
        if let Some(exchange) = self.traffic.exchanges.open.get_mut(&id) {
            exchange.head_arrives = head_arrives;
        }
    }

    /// Closes an exchange, and lets its request go on with a reply if it is still waiting.
    fn complete_exchange(&mut self, id: ExchangeId, reply: Reply) {
        let Some(Exchange { client, wait, request: Some(request), .. }) = self.close_exchange(id)
        else {
            return;
        };
        let WaitingRequest { mut journey, since, timeout, mut response } = *request;
        self.queue.cancel(timeout);

        let transfer = response.take().map(Box::new).map_or(Transfer::Awaited, Transfer::Partial);
        journey.resume(self.now - since, reply, transfer);

        let is_from_script = client.socket().is_some()
            && !wait.streams
            && matches!(journey.caller(), Origin::Pod(_));
        let earliest =
            if is_from_script { journey.began() + SCRIPT_INTERVAL_MIN } else { self.now };
        let journey = Box::new(journey);
        self.queue.schedule(earliest.max(self.now), Event::Call { client, journey });
    }

    fn close_exchange(&mut self, id: ExchangeId) -> Option<Exchange> {
        let exchange = self.traffic.exchanges.remove(id)?;
        if matches!(exchange.server, Server::Api) {
            self.close_pod_watch(id);
        }
        Some(exchange)
    }

    /// Closes a connection for a client that wants no more of it.
    pub(super) fn hang_up(&mut self, server: Server, delay: Duration) {
        self.send_to_server(server, Segment::End, delay);
        self.send_to_server(server, Segment::Reset, delay);
    }

    fn send_to_server(&mut self, server: Server, segment: Segment, delay: Duration) {
        if let Server::Handler(socket) = server {
            self.queue.schedule(self.now + delay, Event::Segment(socket, Box::new(segment)));
        }
    }
}
