//! Drives a request to its end, and hands the result to whoever sent it.

use api::Json;
use base::{BTreeMap, Duration, Instant};
use network::journey::Step;
use network::{Call, Journey, Origin, Outcome, Trace};
use terminal::workstation;

use super::batch::{Batch, Tally};
use super::exchanges::{Server, Side, Socket};
use super::trace::{Question, Translation, report};
use crate::decisions::Sender;
use crate::engine::Event;
use crate::parked::ParkedId;
use crate::process::{Body, Pid};
use crate::workstation::access::TERMINAL_PID;
use crate::{Cluster, local_engine};

/// How long a Pod's call takes if the network adds no delay, as when iptables rejects it. Otherwise, a
/// script that retries in a loop would stop the clock.
const INSTANT_CALL: Duration = Duration::millis(10);
/// The maximum number of requests of a batch that wait for guest code at one time.
const WAITING_MAX: usize = 50;

/// The sender of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Client {
    /// A component, or a container through its node's kubelet.
    Process { pid: Pid, epoch: u32, id: u64 },
    /// A caller that asks for the trace by its ID, with the logged command whose outcome it is.
    Polling { id: RequestId, command: Option<u32> },
    /// The API server, with one of a parked request's webhook calls.
    Webhook { request: ParkedId, number: usize },
    /// The API server, with a parked `proxy` request.
    Proxy(ParkedId),
    /// A caller that can't wait for a pending reply.
    Immediate,
}

impl Client {
    /// Returns the socket on which the client can receive chunks.
    pub(super) fn socket(self) -> Option<Socket> {
        match self {
            Client::Process { pid, id, .. } => Some(Socket { pid, id }),
            _ => None,
        }
    }
}

/// Identifies a request that waits for a handler. See [`Cluster::begin_request`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RequestId(pub(crate) u64);

/// The requests of polling clients, each with its trace once it has ended.
#[derive(Clone, Debug, Default)]
pub(crate) struct PolledRequests {
    traces: BTreeMap<RequestId, Option<Box<Trace>>>,
    last: u64,
}

impl PolledRequests {
    fn next_id(&mut self) -> RequestId {
        self.last += 1;
        RequestId(self.last)
    }

    /// Makes room for the trace of a request that waits.
    fn insert(&mut self, id: RequestId) {
        self.traces.insert(id, None);
    }

    /// Stores a request's trace. Returns `false` if no client polls for it.
    fn finish(&mut self, id: RequestId, trace: Box<Trace>) -> bool {
        let Some(slot) = self.traces.get_mut(&id) else { return false };
        *slot = Some(trace);
        true
    }

    /// Removes the trace of a request, if it has ended.
    fn take(&mut self, id: RequestId) -> Option<Trace> {
        let trace = self.traces.get_mut(&id)?.take()?;
        self.traces.remove(&id);
        Some(*trace)
    }

    /// Resets the waiting requests, for when the whole cluster is replaced.
    pub fn disconnect(&mut self) {
        let reset = Outcome::Reset((network::Ipv4Addr::UNSPECIFIED, 0).into());
        for trace in self.traces.values_mut() {
            trace.get_or_insert_with(|| Box::new(Trace::local(reset.clone())));
        }
    }
}

/// The state of a request after one step.
pub(super) enum Progress {
    /// It reaches a server at this time.
    Arrives(Instant),
    /// An exchange has taken it over.
    Waiting,
    Ended(Box<Trace>),
}

impl Cluster {
    /// Sends a request and runs it to completion, without advancing the cluster's clock. The reply of
    /// guest code is [not awaited](network::Transfer::NotAwaited).
    pub fn request(&mut self, call: &Call) -> Trace {
        self.send_request(Client::Immediate, call).expect("this client never waits")
    }

    /// Sends `count` simultaneous copies of a request from a Pod to a cluster address. The clock
    /// advances only while guest code works on the replies.
    pub fn request_many(&mut self, call: &Call, count: u32) -> Tally {
        let now = self.now;
        let sent = self.with_hosts(|all_hosts, tables, rng| {
            let mut batch = Batch::new(all_hosts, tables, call, now)?;
            batch.send(all_hosts, tables, rng, count);
            Some(batch.tally)
        });
        if let Some(tally) = sent {
            return tally;
        }

        // Without the fast path, each request is sent on its own.
        let mut tally = Tally::default();
        for first in (0..count as usize).step_by(WAITING_MAX) {
            let group = WAITING_MAX.min(count as usize - first);
            let begun: Vec<_> = (0..group).map(|_| self.begin_request(call)).collect();
            for request in begun {
                let trace = request.unwrap_or_else(|id| self.await_response(id));
                tally.add(trace.outcome.error().is_none(), trace.latency);
            }
        }
        tally
    }

    /// Sends a request described as `{"from": {"pod": "ns/name"}, "to": "10.96.0.10:80"}` and
    /// returns its trace.
    ///
    /// `from` can also be `{"node": …}` or `{"ip": …}`, or be omitted for an external client. `to`
    /// is a URL or an address with a port. The result has the verdict, the possible endpoints with
    /// their probabilities, the hops and the response. This is a real request: servers see it and
    /// the input log records it.
    pub fn trace(&mut self, question: &Json) -> Result<Json, String> {
        let Question { from, url } = Question::parse(question)?;
        let trace = self.ask(&from, &url)?;

        let mut endpoints = Vec::new();
        if let Some(Translation { node, packet, entry }) = Translation::of(&trace, &self.fabric) {
            self.with_world(|world| {
                world.tables.with(node, &mut |tables, _| {
                    endpoints = network::reachable(tables, &packet, entry).endpoints;
                });
            });
        }
        Ok(report(&trace, &self.fabric, endpoints))
    }

    /// Like [`Cluster::request`], but returns `Err` with an ID if the reply takes time. Pass that to
    /// [`Cluster::take_response`] as the cluster runs, or to [`Cluster::cancel_request`].
    pub fn begin_request(&mut self, call: &Call) -> Result<Trace, RequestId> {
        self.begin_unattended_request(call, None).inspect_err(|id| self.traffic.polled.insert(*id))
    }

    /// Like [`Cluster::begin_request`], but the trace of a request that waits isn't kept.
    pub(crate) fn begin_unattended_request(
        &mut self,
        call: &Call,
        command: Option<u32>,
    ) -> Result<Trace, RequestId> {
        let id = self.traffic.polled.next_id();
        self.send_request(Client::Polling { id, command }, call).ok_or(id)
    }

    /// Runs the cluster until a request of [`Cluster::begin_request`] has ended, and removes its trace.
    pub fn await_response(&mut self, id: RequestId) -> Trace {
        assert!(self.traffic.polled.traces.contains_key(&id), "the request was taken or canceled");
        loop {
            if let Some(trace) = self.take_response(id) {
                return trace;
            }
            self.wait_until(self.next_event().expect("a waiting request has a timeout"));
        }
    }

    /// Returns the trace that a waiting request will have if no input comes first, by running a fork.
    pub(crate) fn forecast_response(&self, id: RequestId) -> Trace {
        let mut fork = self.clone();
        fork.traffic.polled.insert(id);
        fork.await_response(id)
    }

    /// Removes the trace of a request, if it has ended.
    pub fn take_response(&mut self, id: RequestId) -> Option<Trace> {
        self.traffic.polled.take(id)
    }

    /// Aborts a request, and discards its trace.
    pub fn cancel_request(&mut self, id: RequestId) {
        self.traffic.polled.traces.remove(&id);
        self.reset_exchanges(Side::Client, &|client, _| {
            client == Client::Polling { id, command: None }
        });
    }

    /// Runs a request without advancing the clock. Returns `None` if it has to wait, in which case
    /// the client gets the trace later.
    pub(crate) fn send_request(&mut self, client: Client, call: &Call) -> Option<Trace> {
        let mut journey = Journey::new(call.clone(), self.now);
        loop {
            match self.step_journey(client, &mut journey) {
                Progress::Arrives(_) => {}
                Progress::Waiting => return None,
                Progress::Ended(trace) => return Some(*trace),
            }
        }
    }

    /// Advances a request in virtual time, and schedules its next step.
    pub(crate) fn advance_call(&mut self, client: Client, mut journey: Box<Journey>) {
        match self.step_journey(client, &mut journey) {
            Progress::Arrives(at) => {
                self.queue.schedule(at, Event::Call { client, journey });
            }
            Progress::Waiting => {}
            Progress::Ended(trace) => {
                self.deliver_trace(client, &journey, trace);
            }
        }
    }

    /// Advances a request by one step, handling any call to the API server inline.
    pub(super) fn step_journey(&mut self, client: Client, journey: &mut Journey) -> Progress {
        base::meter::count(|usage| usage.requests += 1);
        loop {
            match self.with_world(|world| journey.go(world)) {
                Step::Arrives(at) => return Progress::Arrives(at),
                Step::Ends(trace) => return Progress::Ended(trace),
                Step::Asks(request) => {
                    if self.ask_api(client, journey, &request).is_pending() {
                        return Progress::Waiting;
                    }
                }
                Step::Waits { node, socket, wait } => {
                    let pid = if node.is_empty() {
                        // The terminal's process has only queued the request.
                        self.queue.schedule(self.now, Event::Sessions);
                        TERMINAL_PID
                    } else if node == local_engine::NODE {
                        local_engine::PID
                    } else {
                        self.nodes.pid(&node).expect("a handler runs on a node")
                    };
                    let server = Server::Handler(Socket { pid, id: socket });

                    if client != Client::Immediate {
                        self.open_exchange(client, server, journey.clone(), wait);
                        return Progress::Waiting;
                    }
                    self.hang_up(server, wait.delay);
                    journey.skip();
                }
            }
        }
    }

    /// Sends a request's result back to its client, and returns when it arrives.
    pub(super) fn deliver_trace(
        &mut self,
        client: Client,
        journey: &Journey,
        trace: Box<Trace>,
    ) -> Instant {
        if let Some(sender) = self.sender_of(client) {
            self.decisions.note_network_request(
                self.now,
                &self.fabric,
                sender,
                journey.caller(),
                journey.destination(),
                &trace,
            );
        }
        if matches!(client, Client::Process { .. }) {
            self.record_request(&trace, journey.caller());
            if let Some(uid) = journey.host_pod() {
                self.record_host_request(&trace, journey.caller(), uid);
            }
        } else if matches!(client, Client::Polling { command: Some(_), .. }) {
            self.traffic.requests.count(self.now, None, &trace);
            self.note_user_result(journey.caller(), &trace);
        }

        let mut at = self.now.max(journey.began() + trace.latency);
        if at == journey.began() && matches!(journey.caller(), Origin::Pod(_)) {
            at += INSTANT_CALL;
        }
        self.queue.schedule(at, Event::Called { client, trace });
        at
    }

    /// Returns who a request that is being delivered is from, unless its caller notes it.
    fn sender_of(&self, client: Client) -> Option<Sender> {
        match client {
            Client::Process { pid, id, .. } => {
                let is_exec = match self.processes.get(pid).map(|process| &process.body) {
                    Some(Body::Kubelet(kubelet)) => kubelet.runtime().is_exec_call(id),
                    _ => false,
                };
                Some(if is_exec { Sender::User } else { Sender::Program })
            }
            Client::Polling { command: Some(_), .. } => Some(Sender::User),
            _ => None,
        }
    }

    /// Hands a request's result to its client.
    pub(crate) fn called(&mut self, client: Client, trace: Box<Trace>) {
        match client {
            Client::Process { pid: TERMINAL_PID, id, .. } => {
                workstation::deliver_to_programs(self, &|programs| programs.called(id, &trace));
            }
            Client::Process { pid: local_engine::PID, id, .. } => {
                let now = self.now;
                workstation::run_containers(self, &|machine| _ = machine.called(id, &trace, now));
            }
            Client::Process { pid, epoch, id } => {
                self.input(pid, epoch, client::Input::Called(id, trace));
            }
            Client::Polling { id, command } => {
                if let Some(command) = command {
                    self.inputs.outcomes.end_request(command, Some(&trace));
                }
                if self.traffic.polled.finish(id, trace) {
                    workstation::resume_waiting_commands(self);
                }
            }
            Client::Webhook { request, number } => self.webhook_responded(request, number, &trace),
            Client::Proxy(request) => self.proxy_target_responded(request, &trace),
            Client::Immediate => {}
        }
    }
}
