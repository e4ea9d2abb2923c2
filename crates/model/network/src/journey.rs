//! The state machine of a network request: DNS lookup, iptables, links, NetworkPolicies, delivery
//! and response, repeated for each proxy.
//!
//! The cluster advances a request in virtual time, so that the server handles it at its arrival
//! time.

mod dependencies;
mod lookup;
mod routing;
mod waiting;

use std::sync::Arc;

use base::{Duration, Instant, Str};
use core::net::{IpAddr, Ipv4Addr, SocketAddr};

use crate::access_log::StatusCorrection;
use crate::connection::Connection;
use crate::destination::Destination;
use crate::dns::QUERY_TIMEOUT;
use crate::evaluate::{Entry, Verdict, evaluate};
use crate::packet::{HttpRequest, HttpResponse, Packet, Payload, Protocol};
use crate::refusal::{FailedLookup, Nameserver, Refusal};
use crate::request::{Call, Origin, Reply, Retry, To, Trust, World};
use crate::resolver::{DnsReply, ResolvConf};
use crate::trace::{Hop, HopKind, NoAddress, Outcome, Place, Response, Trace, Transfer};
use crate::upstream;
use dependencies::Dependencies;

pub use waiting::Wait;

/// The maximum number of times that a packet passes through a node's iptables rules.
const PASSAGES_MAX: usize = 4;
/// The maximum number of proxies that forward a request.
const FORWARDS_MAX: usize = 8;
/// The number of hops of a request to a Service by name.
const USUAL_HOPS: usize = 6;
/// The processing time of a DNS server.
const DNS_WORK: Duration = Duration::micros(150);
/// The initial retransmission timeout, which doubles on each retry.
const RESEND_AFTER: Duration = Duration::secs(1);
/// The time after which Linux gives up connecting, with the default `tcp_syn_retries` of 6.
const CONNECT_TIMEOUT: Duration = Duration::secs(127);
/// A proxy's upstream connect timeout.
const PROXY_CONNECT_TIMEOUT: Duration = Duration::secs(5);
/// A proxy's upstream read timeout.
const PROXY_READ_TIMEOUT: Duration = Duration::secs(60);

/// An in-flight request.
#[derive(Clone, Debug)]
pub struct Journey {
    caller: Origin,
    destination: Destination,
    /// The client's [`Call::host_pod`].
    host_pod: Option<Str>,
    /// The current call: the client's, or that of a proxy forwarding it.
    call: Call,
    began: Instant,
    spent: Duration,
    hops: Vec<Hop>,
    place: Option<Place>,
    /// The destination, while the request is about to arrive or is waiting for a response.
    arrival: Option<Arrival>,
    /// The address that the client's own connection goes to.
    first: Option<SocketAddr>,
    proxies: usize,
    /// Whether an HTTP proxy is involved, which turns upstream failures into error responses.
    behind_http_proxy: bool,
    /// Whether the client reused an open connection.
    reused: bool,
    /// The number of servers that wait for this request as a call to a dependency.
    depth: u8,
    /// The HTTP proxy that made the current call.
    proxy: Option<Box<Proxy>>,
    /// The proxies that see the response, outermost first.
    relays: Vec<Relay>,
    /// The client's [`Call::streams`].
    streams: bool,
    /// The client's [`Call::is_guess`].
    is_guess: bool,
    /// The server's calls to its dependencies, while one of them waits for a reply.
    dependencies: Option<Box<Dependencies>>,
    /// How long the server's pending reply took, until that is added to `spent`.
    waited: Option<Duration>,
    transfer: Transfer,
    refusal: Option<Arc<Refusal>>,
}

/// A proxy that waits for the response to a request.
#[derive(Clone, Debug)]
struct Relay {
    place: Place,
    client: IpAddr,
    request: HttpRequest,
}

/// What an HTTP proxy needs to try another upstream server, and to log the outcome.
#[derive(Clone, Debug)]
struct Proxy {
    place: Place,
    client: IpAddr,
    /// The request as the proxy received it.
    request: HttpRequest,
    /// The number of hops up to the proxy.
    hops: usize,
    attempts: usize,
    arrived: Instant,
    /// The HTTP proxy that forwarded the request to this one.
    outer: Option<Box<Proxy>>,
}

/// The next step of a request.
#[derive(Clone, Debug)]
pub enum Step {
    /// The request reaches a server at this time. Call [`Journey::go`] again then.
    Arrives(Instant),
    /// The request is for the API server. Pass its response to [`Journey::answered`] and continue.
    Asks(HttpRequest),
    /// The server replies later. Pass its reply to [`Journey::resume`], or call [`Journey::skip`],
    /// and continue.
    Waits {
        /// The server's node.
        node: Str,
        /// The server's end of the connection.
        socket: u64,
        /// The terms of the wait.
        wait: Wait,
    },
    /// The request is complete. The client sees the outcome after the trace's latency.
    Ends(Box<Trace>),
}

/// A packet's arrival at its destination.
#[derive(Clone, Debug)]
struct Arrival {
    /// The address that the client connected to.
    to: SocketAddr,
    place: Place,
    /// The client's IP address, as the server sees it.
    client: IpAddr,
    /// The one-way network delay.
    delay: Duration,
    /// The server's reply, once there is one.
    answered: Option<Reply>,
}

/// The reason a packet was not delivered.
enum Failure {
    Refused,
    Lost,
}

impl Journey {
    /// Creates a request that is about to be sent.
    pub fn new(call: Call, now: Instant) -> Journey {
        Journey {
            caller: call.from.clone(),
            destination: Destination::of(&call),
            host_pod: call.host_pod.clone(),
            streams: call.streams,
            is_guess: call.is_guess,
            call,
            began: now,
            spent: Duration::ZERO,
            hops: Vec::with_capacity(USUAL_HOPS),
            place: None,
            arrival: None,
            first: None,
            proxies: 0,
            behind_http_proxy: false,
            reused: false,
            depth: 0,
            proxy: None,
            relays: Vec::new(),
            dependencies: None,
            waited: None,
            transfer: Transfer::Complete,
            refusal: None,
        }
    }

    /// Returns the request's origin.
    pub fn caller(&self) -> &Origin {
        &self.caller
    }

    /// Returns what the client asked for.
    pub fn destination(&self) -> &Destination {
        &self.destination
    }

    /// Returns the UID of the host-network Pod that sent the request, if any.
    pub fn host_pod(&self) -> Option<&Str> {
        self.host_pod.as_ref()
    }

    /// Returns the time the request was sent.
    pub fn began(&self) -> Instant {
        self.began
    }

    /// Advances the request by one step.
    pub fn go(&mut self, world: &mut World<'_>) -> Step {
        let mut step = self.advance(world);
        if let Step::Ends(trace) = &mut step
            && let Outcome::Answered(Response::Http(response)) = &mut trace.outcome
        {
            self.relay(world, response);
            if response.status != 200 && self.proxy.is_some() {
                self.correct_proxy_logs(world, response.status);
            }
        }
        step
    }

    /// Replaces the 200 that each proxy logged when it forwarded the request.
    #[cold]
    fn correct_proxy_logs(&mut self, world: &mut World<'_>, status: u16) {
        while let Some(proxy) = self.proxy.take() {
            let Proxy { place, client, request, arrived, outer, .. } = *proxy;
            let correction =
                StatusCorrection { arrived, client, request: &request, logged: 200, status };
            world.site.correct_log(&place, &correction);
            self.proxy = outer;
        }
    }

    /// Passes the response back through the proxies that change or cache it.
    fn relay(&mut self, world: &mut World<'_>, response: &mut HttpResponse) {
        while let Some(Relay { place, client, request }) = self.relays.pop() {
            let payload = Payload::Relayed(Box::new((request, response.clone())));
            if let Reply::Respond { response: Response::Http(changed), .. } =
                world.site.answer(&place, client, &payload, world.now)
            {
                *response = changed;
            }
        }
    }

    fn advance(&mut self, world: &mut World<'_>) -> Step {
        if let Some(dependencies) = self.dependencies.take() {
            return self.call_dependencies(world, *dependencies);
        }

        match self.arrival.take() {
            Some(arrival) => self.arrive(world, arrival),
            None => match self.leave(world) {
                Ok(arrival) => {
                    self.first = self.first.or(Some(arrival.to));
                    if self.call.protocol != Protocol::Udp && self.call.over.is_none() {
                        self.spent = self.spent + arrival.delay * 2;
                    }
                    self.arrival = Some(arrival);
                    Step::Arrives(self.began + self.spent)
                }
                Err(outcome) => self.retry_or_end(world, outcome),
            },
        }
    }

    /// Runs the request to completion. Time doesn't advance, and there is no API server.
    pub(crate) fn finish(mut self, world: &mut World<'_>) -> Trace {
        loop {
            match self.go(world) {
                Step::Arrives(_) => {}
                Step::Asks(_) => self.unanswered(),
                Step::Waits { .. } => self.skip(),
                Step::Ends(trace) => return *trace,
            }
        }
    }

    /// Supplies the API server's response and its processing time.
    pub fn answered(&mut self, after: Duration, response: HttpResponse) {
        if let Some(arrival) = &mut self.arrival {
            let response = Response::Http(response);
            arrival.answered = Some(Reply::Respond { after, response });
        }
    }

    /// Reports that the API server is not running.
    pub fn unanswered(&mut self) {
        if let Some(arrival) = &mut self.arrival {
            arrival.answered = Some(Reply::NotListening);
        }
    }

    /// Resolves the destination and routes the first packet to it.
    fn leave(&mut self, world: &mut World<'_>) -> Result<Arrival, Outcome> {
        // An earlier attempt may have been refused.
        self.refusal = None;
        if let Some(open) = self.call.over.clone() {
            return self.follow(world, &open);
        }
        let from = self.call.from.clone();
        let ip = match &self.call.to {
            To::Ip(ip) => *ip,
            To::Resolver => {
                let servers = self.config(world).map(|conf| conf.servers).unwrap_or_default();
                servers.first().copied().unwrap_or(IpAddr::V4(Ipv4Addr::LOCALHOST))
            }
            To::Name(name) => match name.parse() {
                Ok(ip) => ip,
                Err(_) => {
                    let name = name.clone();
                    self.resolve(world, &from, &name).map_err(|lookup| self.fail_lookup(lookup))?
                }
            },
        };
        let to = SocketAddr::new(ip, self.call.port);
        match self.deliver(world, &from, self.call.source, to, self.call.protocol) {
            Ok(arrival) => Ok(arrival),
            Err(Failure::Refused) => Err(Outcome::Refused(to)),
            Err(Failure::Lost) => {
                self.wait_for_connect_timeout();
                Err(Outcome::ConnectTimeout(to))
            }
        }
    }

    /// Follows the path of an open connection, where only links can fail.
    fn follow(&mut self, world: &mut World<'_>, open: &Connection) -> Result<Arrival, Outcome> {
        let Connection { to, client, delay, .. } = *open;
        let place = open.place.clone();
        let there = world.fabric.pod_at(place.at.ip());
        if there.map(|site| (site.namespace.clone(), site.name.clone())) != place.pod {
            self.call.over = None;
            return self.leave(world);
        }
        self.reused = true;
        for what in &open.way {
            let HopKind::Link { from: here, to: next, .. } = what else {
                self.hop(Duration::ZERO, what.clone());
                continue;
            };
            if self.cross(world, here, next).is_err() {
                self.wait_for_timeout(PROXY_READ_TIMEOUT);
                return Err(Outcome::AnswerTimeout(to));
            }
        }
        Ok(Arrival { to, place, client, delay, answered: None })
    }

    /// Advances time to the timeout of the client, or of the proxy that made the current call.
    fn wait_for_timeout(&mut self, proxy: Duration) {
        let client_timeout = self.call.timeout;
        self.spent = if self.proxies > 0 { self.spent + proxy } else { client_timeout };
    }

    /// Advances time until the current call's connection attempt fails, at the latest when the
    /// kernel gives up.
    fn wait_for_connect_timeout(&mut self) {
        let gives_up = self.spent + CONNECT_TIMEOUT;
        self.wait_for_timeout(PROXY_CONNECT_TIMEOUT);
        if self.call.protocol == Protocol::Tcp {
            self.spent = self.spent.min(gives_up);
        }
    }

    /// Delivers the request to the process at the destination.
    fn arrive(&mut self, world: &mut World<'_>, mut arrival: Arrival) -> Step {
        let (to, round_trip) = (arrival.to, arrival.delay * 2);
        let reply = match arrival.answered.take() {
            Some(reply) => reply,
            None => {
                if let Some(outcome) = self.tls_handshake(world, &arrival) {
                    return self.end(outcome);
                }
                if let Payload::Http(request) = &self.call.payload
                    && world.site.is_api_server(&arrival.place)
                {
                    let request = request.clone();
                    self.arrival = Some(arrival);
                    return Step::Asks(request);
                }
                let Arrival { place, client, .. } = &arrival;
                match self.call.questions.is_empty() {
                    true => self.reply_of(world, place, *client),
                    false => self.look_up(world, place, arrival.to),
                }
            }
        };
        if let Reply::Pending(socket) = reply {
            return self.begin_wait(world, arrival, socket);
        }
        if matches!(reply, Reply::NotListening) && self.call.over.take().is_some() {
            // The server closed the connection when it exited, so the client reconnects.
            (self.reused, self.first, self.hops) = (false, None, Vec::new());
            return self.go(world);
        }
        let Arrival { place, client, .. } = arrival;
        if matches!(reply, Reply::Lost) {
            self.hop(Duration::ZERO, HopKind::Nowhere { to: place.at });
            self.wait_for_connect_timeout();
            return self.retry_or_end(world, Outcome::ConnectTimeout(to));
        }
        let listening = !matches!(reply, Reply::NotListening);
        let routing = world.site.take_routing(&place).map(Arc::new);
        self.hop(round_trip, HopKind::Arrive { place: place.clone(), client, listening, routing });
        self.place = Some(place.clone());
        if self.spent >= self.call.timeout {
            return self.end(Outcome::ConnectTimeout(to));
        }

        let waited = self.waited.take();
        self.spent = self.spent + waited.unwrap_or_default();
        let outcome = match reply {
            Reply::Respond { after, response } => {
                let talks = !matches!(self.call.payload, Payload::Connect);
                self.spent = self.spent + after;
                if talks || self.call.protocol == Protocol::Udp {
                    self.spent = self.spent + round_trip;
                }
                Outcome::Answered(response)
            }
            Reply::NotListening | Reply::Lost => Outcome::Refused(to),
            Reply::Reset => Outcome::Reset(to),
            Reply::Pending(_) => unreachable!("a pending reply begins a wait"),
            Reply::Hang if waited.is_some() => {
                if self.proxy.is_some() && self.spent < self.call.timeout {
                    self.refusal = waited.map(|limit| Arc::new(Refusal::ReadTimeout(limit)));
                }
                Outcome::AnswerTimeout(to)
            }
            Reply::Hang => {
                self.wait_for_timeout(PROXY_READ_TIMEOUT);
                Outcome::AnswerTimeout(to)
            }
            Reply::Forward { after, to: next, port, payload, sees_response } => {
                if sees_response && let Payload::Http(request) = &self.call.payload {
                    let request = request.clone();
                    self.relays.push(Relay { place: place.clone(), client, request });
                }
                self.spent = self.spent + after + round_trip;
                return self.forward(world, place, client, next, port, payload);
            }
            Reply::Calls { .. } if self.depth >= upstream::DEPTH_MAX => gateway(508),
            Reply::Calls { after, calls, responder } => {
                self.spent = self.spent + after + round_trip;
                let progress = Dependencies::new(place, client, world.now, calls, responder);
                return self.call_dependencies(world, progress);
            }
        };
        self.retry_or_end(world, outcome)
    }

    /// Returns the reply of the process at `place`, and keeps the reason if it refuses.
    fn reply_of(&mut self, world: &mut World<'_>, place: &Place, client: IpAddr) -> Reply {
        let reply = world.site.answer(place, client, &self.call.payload, world.now);
        if !reply.may_refuse() {
            return reply;
        }

        // The kernel answers a ping, without any process.
        if place.protocol == Protocol::Icmp {
            return Reply::Respond { after: Duration::ZERO, response: Response::Connected };
        }
        self.refusal = world.site.refusal(place, &reply);
        reply
    }

    /// Records a failure that the client's outcome won't show: a lost ping, or a proxy's own request.
    #[cold]
    fn note_failure(&mut self, world: &mut World<'_>, outcome: &Outcome) {
        if let (Protocol::Icmp, Outcome::ConnectTimeout(to)) = (self.call.protocol, outcome) {
            self.refusal = Some(Arc::new(Refusal::NoEcho(to.ip())));
        }

        if let Some(proxy) = &self.proxy
            && self.spent < self.call.timeout
        {
            let failure = Refusal::Upstream(outcome.clone());
            world.site.log_refusal(&proxy.place, proxy.client, &proxy.request, &failure);

            // The upstream server's own reason says more.
            self.refusal.get_or_insert_with(|| Arc::new(failure));
        }
    }

    /// Ends the request, unless a proxy failed to connect and has another server to try. The trace
    /// keeps only the last attempt.
    fn retry_or_end(&mut self, world: &mut World<'_>, outcome: Outcome) -> Step {
        if !matches!(outcome, Outcome::Answered(_)) {
            self.note_failure(world, &outcome);
        }

        if let (Outcome::Refused(failed) | Outcome::ConnectTimeout(failed), Some(proxy)) =
            (&outcome, &mut self.proxy)
            && self.spent < self.call.timeout
        {
            proxy.attempts += 1;
            let timed_out = matches!(outcome, Outcome::ConnectTimeout(_));
            let retry = Retry { failed: *failed, timed_out, attempts: proxy.attempts };
            if let Some(next) = world.site.next_upstream(&proxy.place, &proxy.request, &retry) {
                self.hops.truncate(proxy.hops);
                self.place = Some(proxy.place.clone());
                (self.call.to, self.call.port) = (To::Ip(next.ip()), next.port());
                return Step::Arrives(self.began + self.spent);
            }
        }
        self.end(outcome)
    }

    /// Performs the TLS handshake. Returns an outcome if it ends the request, such as when
    /// verification fails.
    fn tls_handshake(&mut self, world: &mut World<'_>, arrival: &Arrival) -> Option<Outcome> {
        let Payload::Http(request) = &self.call.payload else { return None };
        if !request.tls || self.proxies > 0 || self.reused {
            return None;
        }
        if world.site.lacks_tls(&arrival.place) {
            self.transfer = Transfer::NotTls;
            let port = arrival.place.at.port();
            self.refusal = Some(Arc::new(Refusal::Scheme { port, has_tls: false }));
            return Some(Outcome::Reset(arrival.to));
        }

        let named = match &self.call.to {
            To::Name(name) if name.parse::<IpAddr>().is_err() => name.as_str(),
            _ => "",
        };
        let greeted = self.call.server_name.as_deref().unwrap_or(named);
        let certificate = world.site.certificate(&arrival.place, greeted)?;
        let address = arrival.to.ip().to_string();
        let host = if greeted.is_empty() { address.as_str() } else { greeted };
        let certificate_error = match self.call.trust {
            Trust::AnyCertificate => None,
            Trust::Public => certificate.fault(host, world.now, false),
            Trust::Given => {
                let bundle = self.call.authorities.as_ref();
                let trusts =
                    bundle.is_none_or(|pem| world.site.is_issued_by(&arrival.place, greeted, pem));
                certificate.fault(host, world.now, trusts)
            }
        };
        let outcome = certificate_error.is_some().then_some(Outcome::Reset(arrival.to));
        if outcome.is_some() {
            self.refusal = Some(Arc::new(Refusal::Certificate { host: host.into() }));
        }
        self.hop(Duration::ZERO, HopKind::TlsHandshake { certificate, certificate_error });
        outcome
    }

    /// Starts a proxy's upstream request.
    fn forward(
        &mut self,
        world: &World<'_>,
        place: Place,
        client: IpAddr,
        to: To,
        port: u16,
        payload: Payload,
    ) -> Step {
        self.behind_http_proxy |= matches!(self.call.payload, Payload::Http(_));
        self.proxies += 1;
        if self.proxies > FORWARDS_MAX {
            return self.end(gateway(508));
        }
        let call = Call {
            host_pod: world.site.host_pod(&place),
            timeout: self.call.timeout,
            reply_timeout: self.call.reply_timeout,
            detail: self.call.detail,
            ..Call::new(place.origin(), to, port, payload)
        };
        self.proxy = match std::mem::replace(&mut self.call, call).payload {
            Payload::Http(request) => Some(Box::new(Proxy {
                place,
                client,
                request,
                hops: self.hops.len(),
                attempts: 0,
                arrived: world.now,
                outer: self.proxy.take(),
            })),
            _ => None,
        };
        Step::Arrives(self.began + self.spent)
    }

    fn end(&mut self, outcome: Outcome) -> Step {
        let outcome = match outcome {
            Outcome::Answered(_) => outcome,
            _ if !self.behind_http_proxy => outcome,
            // The proxy has passed the head on, so it is too late for an error page.
            _ if matches!(self.transfer, Transfer::Partial(_)) => outcome,
            Outcome::ConnectTimeout(_) | Outcome::AnswerTimeout(_) => gateway(504),
            _ => gateway(502),
        };
        let late = self.spent >= self.call.timeout;
        let outcome = match (outcome, self.first) {
            (Outcome::Answered(_), Some(first)) if late => Outcome::AnswerTimeout(first),
            (outcome, _) => outcome,
        };
        let transfer = match std::mem::take(&mut self.transfer) {
            Transfer::Open if late => Transfer::Awaited,
            transfer => transfer,
        };
        Step::Ends(Box::new(Trace {
            transfer,
            hops: std::mem::take(&mut self.hops),
            outcome,
            latency: self.spent.min(self.call.timeout),
            place: self.place.take(),
            reused: self.reused,
            refusal: self.refusal.take(),
            is_guess: self.is_guess,
        }))
    }

    fn hop(&mut self, took: Duration, what: HopKind) {
        self.hops.push(Hop { took, what });
    }
}

/// Picks an address in the client's IP family, or else the first one.
fn preferred(from: &Origin, found: &[IpAddr]) -> IpAddr {
    let v4 = match from {
        Origin::Pod(ip) | Origin::Outside(ip) => ip.is_ipv4(),
        Origin::Node(_) => true,
    };
    let same_family = found.iter().find(|ip| ip.is_ipv4() == v4);
    same_family.or(found.first()).copied().unwrap_or(IpAddr::V4(Ipv4Addr::UNSPECIFIED))
}

fn pod_place(site: &crate::fabric::PodLocation, at: SocketAddr, protocol: Protocol) -> Place {
    let pod = Some((site.namespace.clone(), site.name.clone()));
    Place { node: site.node.clone(), pod, at, protocol }
}

fn gateway(status: u16) -> Outcome {
    let mut response = HttpResponse::new(status, "");
    response.body = response.reason().into();
    Outcome::Answered(Response::Http(response))
}
