//! Sends HTTP, TCP and gRPC probes, and words their failures.
//!
//! Upstream: `pkg/probe/http`, `pkg/probe/tcp` and `pkg/probe/grpc`.
//!
//! Known deviations:
//! - An HTTPS probe fails on the protocol only if the server certainly has no TLS, and an HTTP probe
//!   only if the configuration of nginx or HAProxy gives the port TLS.
//! - A redirect counts as a success without being followed if it changes the port or the scheme, or
//!   if the probe sets `host`, is passed on to another server or is answered by guest code.

use std::sync::LazyLock;

use api::core::v1::{Container, HTTPGetAction, Probe};
use api::evidence::ProbeFailure;
use api::int_or_string::IntOrString;
use base::url::Url;
use base::{Duration, Str};
use network::{
    Call, HttpRequest, HttpResponse, IpAddr, Origin, Outcome, Payload, Protocol, Reply, Response,
    Segment, SocketAddr, To, Trace, Transfer, authority,
};
use runtime::probe::Kind;

use super::{ProbeError, ProbeResult};
use crate::kubelet::Kubelet;

static USER_AGENT: LazyLock<base::Str> =
    LazyLock::new(|| format!("kube-probe/1.{}", api::version::MINOR).into());

/// The most redirects that a probe follows.
const REDIRECTS_MAX: usize = 10;

impl Kubelet {
    /// Sends a probe over the network if its result has to be awaited. Returns whether it did.
    pub(super) fn remote_probe(
        &mut self,
        uid: &Str,
        index: usize,
        probe_index: usize,
        spec: &Container,
        probe: &Probe,
    ) -> bool {
        let Some(call) = self.probe_call(uid, spec, probe) else { return false };
        let id = self.machine.call_number();
        let serial = self.agent.workers[uid].containers[index].probes[probe_index].serial;
        self.agent.probe_calls.insert(id, (uid.clone(), index, probe_index, serial));
        self.machine.outgoing.push((id, call));
        true
    }

    /// Builds the network call for a probe that sets `host`, that the Pod passes on to another
    /// server, or that guest code answers.
    pub(super) fn probe_call(&self, uid: &Str, spec: &Container, probe: &Probe) -> Option<Call> {
        self.remote_call(spec, probe).or_else(|| {
            let http = probe.http_get.as_deref()?;
            let pod = self.machine.pod(uid)?;
            let ip = pod.ip?;
            let port = port_number(&http.port, spec)?;
            let path = format!("/{}", http.path.split('?').next()?.trim_start_matches('/'));
            let mut containers = pod.slots.iter().filter_map(|slot| slot.current.as_deref());
            let is_awaited = self.machine.handler_at((ip, port).into(), Protocol::Tcp).is_some()
                || containers.any(|container| container.relays(port, &path, self.now));
            is_awaited.then_some(())?;

            let payload = Payload::Http(request(http, &authority(ip, port)));
            let call = Call::new(Origin::Node(self.config.name.clone()), To::Ip(ip), port, payload);
            let timeout = Duration::secs(i64::from(probe.timeout_seconds.max(1)));
            Some(Call { timeout, detail: false, ..call })
        })
    }

    /// Builds the network call for a probe or hook that sets `host`.
    pub(crate) fn remote_call(&self, spec: &Container, probe: &Probe) -> Option<Call> {
        let http = probe.http_get.as_deref();
        let host = http.map(|http| &http.host).or(probe.tcp_socket.as_ref().map(|tcp| &tcp.host));
        let host = host.filter(|host| !host.is_empty()).cloned()?;
        let port = http.map(|h| &h.port).or(probe.tcp_socket.as_ref().map(|tcp| &tcp.port));
        let port = port.and_then(|port| port_number(port, spec)).unwrap_or(0);

        let payload = http.map_or(Payload::Connect, |http| Payload::Http(request(http, &host)));
        let from = Origin::Node(self.config.name.clone());
        let to = host.parse().map_or_else(|_| To::Name(host.clone()), To::Ip);
        let mut call = Call::new(from, to, port, payload);
        call.timeout = Duration::secs(i64::from(probe.timeout_seconds.max(1)));
        call.detail = false;
        Some(call)
    }

    /// Handles the result of a probe sent over the network.
    pub(crate) fn probe_called(
        &mut self,
        uid: &Str,
        index: usize,
        probe_index: usize,
        serial: u32,
        trace: &Trace,
    ) {
        let is_current = |worker: &crate::worker::Worker| {
            worker
                .containers
                .get(index)
                .and_then(|record| record.probes.get(probe_index))
                .is_some_and(|prober| prober.serial == serial)
        };
        if !self.agent.workers.get(uid).is_some_and(is_current) {
            return;
        }

        // A handler that exits resets its requests, which says nothing about the next instance.
        let has_exited =
            !self.machine.container(uid, index).is_some_and(|container| container.running());
        if has_exited && trace.has_waited() {
            return;
        }

        let result = match &trace.outcome {
            Outcome::Answered(Response::Http(response)) => check_status_code(response.status),
            Outcome::Answered(_) => Ok(()),
            other => Err(self
                .handler_error(uid, index, probe_index, trace)
                .unwrap_or_else(|| ProbeError::other(other.error().unwrap_or_default()))),
        };
        self.probed(uid, index, probe_index, result);
    }

    /// Words the failure of an HTTP probe that guest code should have answered.
    fn handler_error(
        &self,
        uid: &Str,
        index: usize,
        probe_index: usize,
        trace: &Trace,
    ) -> Option<ProbeError> {
        let worker = &self.agent.workers[uid];
        let kind = worker.containers[index].probes[probe_index].kind;
        let http = super::probe_spec(worker.spec(index), kind)?.http_get.as_deref()?;
        if !http.host.is_empty() || !self.machine.runs_code(uid) {
            return None;
        }

        let (address, failure) = match trace.outcome {
            Outcome::Reset(at) if trace.transfer == Transfer::NotTls => (at, HttpFailure::NotTls),
            Outcome::Reset(at) => (at, HttpFailure::Closed),
            Outcome::Refused(at) => (at, HttpFailure::Refused),
            Outcome::AnswerTimeout(at) => (at, HttpFailure::Slow),
            _ => return None,
        };
        Some(failure.error(http, address))
    }

    /// Runs an HTTP, TCP or gRPC probe against the Pod's own IP address.
    pub(crate) fn run_network_probe(
        &mut self,
        uid: &Str,
        spec: &Container,
        kind: Kind,
        probe: &Probe,
    ) -> ProbeResult {
        let timeout = Duration::secs(i64::from(probe.timeout_seconds.max(1)));
        let Some(ip) = self.machine.pod(uid).and_then(|pod| pod.ip) else {
            return Err((Duration::ZERO, ProbeError::other("the pod has no IP address")));
        };

        if let Some(http) = &probe.http_get {
            return self.run_http_probe(ip, spec, kind, http, timeout);
        }

        if let Some(tcp) = &probe.tcp_socket {
            let port = port_number(&tcp.port, spec).unwrap_or(0);
            return match self.send_probe(ip, port, &Payload::Connect, timeout) {
                ProbeResponse::Refused => Err((
                    Duration::ZERO,
                    ProbeError::refused(
                        port,
                        format!("dial tcp {}: connect: connection refused", authority(ip, port)),
                    ),
                )),
                ProbeResponse::Answer(_, elapsed) | ProbeResponse::Reset(elapsed) => Ok(elapsed),
                // The kernel accepts the connection even if the process hangs.
                ProbeResponse::Slow => Ok(Duration::ZERO),
            };
        }

        if let Some(grpc) = &probe.grpc {
            let port = grpc.port as u16;
            let service = grpc.service.clone().unwrap_or_default();
            let address = authority(ip, port);
            let seconds = timeout.as_secs();
            let no_answer = || {
                format!(
                    "timeout: failed to connect service \"{address}\" within {seconds}s: context deadline exceeded"
                )
            };
            return match self.send_probe(ip, port, &Payload::GrpcHealth(service), timeout) {
                ProbeResponse::Answer(Response::GrpcHealth(state), elapsed)
                    if state == "SERVING" =>
                {
                    Ok(elapsed)
                }
                ProbeResponse::Answer(Response::GrpcHealth(state), elapsed) => {
                    let message = format!("service unhealthy (responded with \"{state}\")");
                    Err((elapsed, ProbeError::other(message)))
                }
                ProbeResponse::Refused => Err((timeout, ProbeError::refused(port, no_answer()))),
                _ => Err((timeout, ProbeError::other(no_answer()))),
            };
        }
        Ok(Duration::ZERO)
    }

    /// Sends a probe's HTTP request to a server that replies at once.
    fn run_http_probe(
        &mut self,
        ip: IpAddr,
        spec: &Container,
        kind: Kind,
        http: &HTTPGetAction,
        timeout: Duration,
    ) -> ProbeResult {
        let port = port_number(&http.port, spec).unwrap_or(0);
        let error = |failure: HttpFailure| failure.error(http, SocketAddr::new(ip, port));

        let pod = self.machine.uid_at(ip).and_then(|uid| self.machine.pod(uid));
        let mut containers =
            pod.iter().flat_map(|pod| &pod.slots).filter_map(|slot| slot.current.as_deref());
        if http.scheme == "HTTPS" && containers.any(|container| container.lacks_tls(port, self.now))
        {
            return Err((Duration::ZERO, error(HttpFailure::NotTls)));
        }

        let payload = Payload::Http(request(http, &authority(ip, port)));
        let mut reply = self.send_probe(ip, port, &payload, timeout);
        if reply.redirect().is_some() {
            reply = self
                .follow_redirects(SocketAddr::new(ip, port), http, kind, reply, timeout)
                .ok_or_else(|| (Duration::ZERO, error(HttpFailure::RedirectLoop)))?;
        }

        match reply {
            ProbeResponse::Answer(Response::Http(response), elapsed) => {
                check_status_code(response.status).map(|()| elapsed).map_err(|why| (elapsed, why))
            }
            ProbeResponse::Answer(_, elapsed) | ProbeResponse::Reset(elapsed) => {
                Err((elapsed, error(HttpFailure::Closed)))
            }
            ProbeResponse::Refused => Err((Duration::ZERO, error(HttpFailure::Refused))),
            ProbeResponse::Slow => Err((timeout, error(HttpFailure::Slow))),
        }
    }

    /// Follows a probe's redirects on the same host. Returns the last reply, or `None` if they don't end.
    #[cold]
    fn follow_redirects(
        &mut self,
        address: SocketAddr,
        http: &HTTPGetAction,
        kind: Kind,
        mut reply: ProbeResponse,
        timeout: Duration,
    ) -> Option<ProbeResponse> {
        let (ip, port) = (address.ip(), address.port());
        let Some(uid) = self.machine.uid_at(ip).cloned() else { return Some(reply) };
        let (scheme, default_port) =
            if http.scheme == "HTTPS" { ("https", 443) } else { ("http", 80) };
        let mut next = request(http, &authority(ip, port));

        for _ in 0..REDIRECTS_MAX {
            let Some((response, location)) = reply.redirect() else { return Some(reply) };
            let current = format!("{scheme}://{address}{}", next.path);
            let current = Url::parse(&current);
            let target = current.join(location);
            let target = Url::parse(&target);
            if target.host != current.host {
                let text = format!("Probe terminated redirects, Response body: {}", response.body);
                self.pod_event(
                    &uid,
                    None,
                    "Warning",
                    "ProbeWarning",
                    format!("{} probe warning: {text}", kind.name()),
                );
                return Some(reply);
            }

            next.path = target.request_target().into();
            let mut containers =
                self.machine.pod(&uid)?.slots.iter().filter_map(|slot| slot.current.as_deref());
            let is_relayed =
                containers.any(|container| container.relays(port, next.bare_path(), self.now));
            if is_relayed
                || target.scheme != current.scheme
                || target.port_or(default_port) != Some(port)
            {
                return Some(reply);
            }
            reply = self.send_probe(ip, port, &Payload::Http(next.clone()), timeout);
        }
        None
    }

    fn send_probe(
        &mut self,
        ip: IpAddr,
        port: u16,
        payload: &Payload,
        timeout: Duration,
    ) -> ProbeResponse {
        let client = self.config.internal_ip;
        match self.machine.answer(ip, port, Protocol::Tcp, client, payload, self.now) {
            Reply::Respond { after, response } if after < timeout => {
                ProbeResponse::Answer(response, after)
            }
            Reply::Calls { after, responder, .. } if after < timeout => {
                ProbeResponse::Answer(Response::Http(responder.respond(&[])), after)
            }
            Reply::Respond { .. } | Reply::Calls { .. } | Reply::Hang => ProbeResponse::Slow,
            Reply::Reset | Reply::Forward { .. } => ProbeResponse::Reset(Duration::ZERO),
            Reply::Pending(socket) => {
                // HTTP probes of guest code go over the network, so this one needs no reply.
                self.machine.received(socket, &Segment::End, self.now);
                self.machine.received(socket, &Segment::Reset, self.now);
                ProbeResponse::Answer(Response::Connected, Duration::ZERO)
            }
            Reply::NotListening | Reply::Lost => ProbeResponse::Refused,
        }
    }
}

enum ProbeResponse {
    Answer(Response, Duration),
    Reset(Duration),
    Refused,
    Slow,
}

impl ProbeResponse {
    /// Returns the response and its `Location`, if it is a redirect.
    fn redirect(&self) -> Option<(&HttpResponse, &Str)> {
        match self {
            ProbeResponse::Answer(Response::Http(response), _)
                if matches!(response.status, 301..=303 | 307 | 308) =>
            {
                Some((response, response.header("location")?))
            }
            _ => None,
        }
    }
}

/// Why an HTTP probe got no response.
#[derive(Clone, Copy)]
enum HttpFailure {
    NotTls,
    RedirectLoop,
    Closed,
    Refused,
    Slow,
}

impl HttpFailure {
    /// Words the failure like Go's HTTP client.
    fn error(self, http: &HTTPGetAction, address: SocketAddr) -> ProbeError {
        let scheme = if http.scheme == "HTTPS" { "https" } else { "http" };
        let path = http.path.strip_prefix('/').unwrap_or(&http.path);
        let action = format!("Get \"{scheme}://{address}/{path}\"");

        let cause = match self {
            HttpFailure::NotTls => "http: server gave HTTP response to HTTPS client",
            HttpFailure::Closed => "EOF",
            HttpFailure::RedirectLoop => "stopped after 10 redirects",
            HttpFailure::Slow => {
                "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
            }
            HttpFailure::Refused => {
                let message = format!("{action}: dial tcp {address}: connect: connection refused");
                return ProbeError::refused(address.port(), message);
            }
        };
        ProbeError::other(format!("{action}: {cause}"))
    }
}

fn check_status_code(status: u16) -> Result<(), ProbeError> {
    if (200..400).contains(&status) {
        return Ok(());
    }
    let message = format!("HTTP probe failed with statuscode: {status}").into();
    Err(ProbeError { message, failure: ProbeFailure::Status(status) })
}

fn request(http: &HTTPGetAction, host: &str) -> HttpRequest {
    let path = if http.path.starts_with('/') {
        http.path.clone()
    } else {
        format!("/{}", http.path).into()
    };
    let mut request = HttpRequest::get(host, path);
    request.tls = http.scheme == "HTTPS";
    request.headers.push((base::lit!("User-Agent"), USER_AGENT.clone()));

    for header in &http.http_headers {
        if header.name.eq_ignore_ascii_case("host") {
            request.host = header.value.clone();
        } else {
            request.headers.retain(|(name, _)| !name.eq_ignore_ascii_case(&header.name));
            request.headers.push((header.name.clone(), header.value.clone()));
        }
    }
    request
}

/// Resolves a named or numeric port.
pub(crate) fn port_number(port: &IntOrString, spec: &Container) -> Option<u16> {
    match port {
        IntOrString::Int(number) => u16::try_from(*number).ok(),
        IntOrString::Str(name) => {
            let named = spec.ports.iter().find(|port| port.name == *name);
            named.map(|port| port.container_port as u16).or_else(|| name.parse().ok())
        }
    }
}

/// Returns the error if the probe uses a port name that the container doesn't define.
pub(super) fn named_port_error(spec: &Container, probe: &Probe) -> Option<String> {
    let name = undefined_port(spec, probe)?;
    Some(format!("strconv.Atoi: parsing \"{name}\": invalid syntax"))
}

/// Returns the name of a probe's port if the container has no port with that name.
pub(crate) fn undefined_port<'a>(spec: &Container, probe: &'a Probe) -> Option<&'a str> {
    let http = probe.http_get.as_ref().map(|http| &http.port);
    let port = http.or(probe.tcp_socket.as_ref().map(|tcp| &tcp.port))?;
    port.as_str().filter(|_| port_number(port, spec).is_none())
}
