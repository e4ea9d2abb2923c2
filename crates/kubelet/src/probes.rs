//! Simulates the kubelet's prober: startup, readiness and liveness probes.
//!
//! Known deviations:
//! - A probe whose result cannot change is suspended until something changes, so those requests are
//!   missing from the server's access log.

use api::core::v1::{Container, HTTPGetAction, Probe};
use api::int_or_string::IntOrString;
use base::{Duration, Instant, Str};
use network::{
    Call, HttpRequest, IpAddr, Origin, Outcome, Payload, Protocol, Reply, Response, To, Trace,
    authority,
};

use crate::exec::{ExecResult, Purpose};
use crate::kubelet::Kubelet;
use crate::timers::Timer;
use crate::worker::{Stage, container};
use runtime::LifecycleEvent;
use runtime::container::Process;
use runtime::probe::{Kind, Probed};
use runtime::server::Row;

/// The state of one probe of a container.
#[derive(Clone, Debug)]
pub(crate) struct Prober {
    pub kind: Kind,
    /// The effective result, after applying the success and failure thresholds.
    pub result: Option<bool>,
    /// The result of the last attempt. `streak` counts its consecutive occurrences.
    last: Option<bool>,
    streak: i32,
    /// Whether the probe is scheduled for the running instance.
    armed: bool,
    /// Whether the probe is on hold until the container restarts.
    held: bool,
    /// A serial number used to ignore stale timers.
    serial: u32,
    /// A failure to report when the timeout expires.
    pending: Option<Box<Result<(), Str>>>,
    /// The stream ID of the running exec command.
    runs: Option<u32>,
}

/// The result of one probe attempt: its duration, plus a message on failure.
pub(crate) type ProbeResult = Result<Duration, (Duration, String)>;

fn probe(spec: &Container, kind: Kind) -> Option<&Probe> {
    match kind {
        Kind::Startup => spec.startup_probe.as_deref(),
        Kind::Liveness => spec.liveness_probe.as_deref(),
        Kind::Readiness => spec.readiness_probe.as_deref(),
    }
}

impl Kubelet {
    /// Sets up the probes of a new Pod.
    pub(crate) fn begin_probes(&mut self, uid: &Str) {
        let now = self.now;
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        worker.probes_from = now;
        for index in 0..worker.units.len() {
            let spec = container(&worker.pod, index);
            let kinds = [Kind::Startup, Kind::Liveness, Kind::Readiness];
            worker.units[index].probes = kinds
                .into_iter()
                .filter(|kind| probe(spec, *kind).is_some())
                .map(|kind| Prober {
                    kind,
                    result: None,
                    last: None,
                    streak: 0,
                    armed: false,
                    held: false,
                    serial: 0,
                    pending: None,
                    runs: None,
                })
                .collect();
        }
    }

    /// Resets a container's probes after a restart.
    pub(crate) fn reset_probes(&mut self, uid: &Str, index: usize) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        for prober in &mut worker.units[index].probes {
            let serial = prober.serial + 1;
            let kind = prober.kind;
            let (result, last, pending) = (None, None, None);
            *prober = Prober {
                kind,
                result,
                last,
                streak: 0,
                armed: false,
                held: false,
                serial,
                pending,
                runs: None,
            };
        }
    }

    /// Starts the probes of a running container. A readiness probe runs immediately if its initial
    /// delay has passed.
    pub(crate) fn arm_probes(&mut self, uid: &Str, index: usize) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        if worker.stage != Stage::Syncing || worker.units[index].probes.is_empty() {
            return;
        }
        let started = worker.units[index].started;
        for place in 0..self.agent.workers[uid].units[index].probes.len() {
            let Some(worker) = self.agent.workers.get_mut(uid) else { return };
            let prober = &mut worker.units[index].probes[place];
            let waits = prober.kind != Kind::Startup && !started;
            if prober.armed || prober.held || waits {
                continue;
            }
            prober.armed = true;
            let at_once =
                prober.kind == Kind::Readiness && self.delay_over(uid, index, place, self.now);
            if at_once {
                let serial = self.agent.workers[uid].units[index].probes[place].serial;
                self.agent
                    .timers
                    .schedule(self.now, Timer::Probe(uid.clone(), index, place, serial));
            } else {
                self.next_tick(uid, index, place);
            }
        }
    }

    fn delay_over(&self, uid: &Str, index: usize, place: usize, at: Instant) -> bool {
        let worker = &self.agent.workers[uid];
        let spec = worker.spec(index);
        let Some(probe) = probe(spec, worker.units[index].probes[place].kind) else { return true };
        let began =
            self.began(uid, index).map_or(at, |at| Instant(at.0 - at.0.rem_euclid(1_000_000)));
        at.since(began).as_secs() >= i64::from(probe.initial_delay_seconds)
    }

    /// Schedules the next attempt at a period boundary after the initial delay.
    fn next_tick(&mut self, uid: &Str, index: usize, place: usize) {
        let worker = &self.agent.workers[uid];
        let Some(probe) = probe(worker.spec(index), worker.units[index].probes[place].kind) else {
            return;
        };
        let period = Duration::secs(i64::from(probe.period_seconds.max(1)));
        let from = worker.probes_from;
        let serial = worker.units[index].probes[place].serial;
        let began = self.began(uid, index).unwrap_or(self.now);
        let began = Instant(began.0 - began.0.rem_euclid(1_000_000));
        let earliest = began + Duration::secs(i64::from(probe.initial_delay_seconds));
        let past = self.now.since(from).0.div_euclid(period.0) + 1;
        let due = (earliest.since(from).0 + period.0 - 1).div_euclid(period.0);
        let at = from + period * past.max(due);
        self.agent.timers.schedule(at, Timer::Probe(uid.clone(), index, place, serial));
    }

    /// Runs a probe when its timer fires.
    pub(crate) fn probe_due(&mut self, uid: &Str, index: usize, place: usize, serial: u32) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let stage = worker.stage;
        let Some(prober) = worker.units.get_mut(index).and_then(|unit| unit.probes.get_mut(place))
        else {
            return;
        };
        let runs = self.machine.container(uid, index).is_some_and(|c| c.running());
        let ends = stage != Stage::Syncing;
        if prober.serial != serial
            || prober.held
            || !runs
            || ends && prober.kind != Kind::Readiness
            || stage as u8 > 1
        {
            return;
        }
        if let Some(result) = prober.pending.take() {
            if let Some(stream) = prober.runs.take() {
                self.abort_exec(stream);
            }
            return self.probed(uid, index, place, *result);
        }
        let kind = prober.kind;
        let spec = worker.spec(index).clone();
        let Some(wanted) = probe(&spec, kind).cloned() else { return };
        if self.remote_probe(uid, index, place, &spec, &wanted) {
            return;
        }
        let timeout = Duration::secs(i64::from(wanted.timeout_seconds.max(1)));
        if let Some(exec) = &wanted.exec {
            return self.run_exec_probe(uid, index, place, &exec.command, timeout);
        }
        if let Some(why) = named_port_error(&spec, &wanted) {
            return self.errored(uid, index, place, &why);
        }
        let result = self.run_network_probe(uid, &spec, &wanted);
        match result {
            Err((took, why)) if took >= timeout => {
                let Some(worker) = self.agent.workers.get_mut(uid) else { return };
                let prober = &mut worker.units[index].probes[place];
                prober.pending = Some(Box::new(Err(why.into())));
                let serial = prober.serial;
                self.later(timeout, Timer::Probe(uid.clone(), index, place, serial));
            }
            Err((_, why)) => self.probed(uid, index, place, Err(why.into())),
            Ok(_) => self.probed(uid, index, place, Ok(())),
        }
    }

    /// Records the result of one attempt and schedules the next.
    fn probed(&mut self, uid: &Str, index: usize, place: usize, result: Result<(), Str>) {
        let kind = self.agent.workers[uid].units[index].probes[place].kind;
        if let Err(why) = &result {
            let text = format!("{} probe failed: {why}", kind.name());
            self.pod_event(uid, Some(index), "Warning", "Unhealthy", text);
        }
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let Some(wanted) = probe(container(&worker.pod, index), kind) else { return };
        let (failures, successes) =
            (wanted.failure_threshold.max(1), wanted.success_threshold.max(1));
        let period = Duration::secs(i64::from(wanted.period_seconds.max(1)));
        let prober = &mut worker.units[index].probes[place];
        let good = result.is_ok();
        if prober.last == Some(good) {
            prober.streak = prober.streak.saturating_add(1);
        } else {
            prober.last = Some(good);
            prober.streak = 1;
        }
        let counts = prober.streak >= if good { successes } else { failures };
        let before = prober.result;
        if counts {
            prober.result = Some(good);
            if !good && kind != Kind::Readiness || good && kind == Kind::Startup {
                prober.held = true;
            }
        }
        let held = prober.held;
        let settled = counts && good && before == Some(true);
        let idle = settled && self.result_is_stable(uid, index, kind);
        let reported = Probed {
            container: self.agent.workers[uid].spec(index).name.clone(),
            probe: kind,
            good,
            fatal: counts && !good && kind != Kind::Readiness,
            every: idle.then_some(period),
        };
        if let Err(why) = &result {
            self.record_probe(uid, index, kind.name(), why, reported.fatal);
        }
        self.machine.record_event(uid, self.now, LifecycleEvent::Probed(reported));
        if !held && !idle {
            self.next_tick(uid, index, place);
        } else if !held {
            // The result cannot change, so suspend the probe until `wake_probes` is called.
            self.agent.workers.get_mut(uid).expect("the worker exists").units[index].probes
                [place]
                .armed = false;
        }
        if counts && before != Some(good) {
            self.verdict(uid, index, kind, good);
        }
    }

    /// Acts on a change in a probe's effective result.
    fn verdict(&mut self, uid: &Str, index: usize, kind: Kind, good: bool) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let name = worker.spec(index).name.clone();
        let unit = &mut worker.units[index];
        match (kind, good) {
            (Kind::Readiness, good) => {
                if unit.ready == good {
                    return;
                }
                unit.ready = good;
                self.decide_status(uid);
            }
            (Kind::Startup, true) => {
                unit.started = true;
                self.observe_units(uid);
                self.decide_status(uid);
                self.want_sync(uid);
            }
            (Kind::Liveness, true) => {}
            (Kind::Startup | Kind::Liveness, false) => {
                let what = kind.name().to_lowercase();
                unit.unhealthy =
                    Some(format!("Container {name} failed {what} probe, will be restarted").into());
                self.want_sync(uid);
            }
        }
    }

    /// Returns whether a successful probe will keep succeeding unless something external changes.
    fn result_is_stable(&self, uid: &Str, index: usize, kind: Kind) -> bool {
        let worker = &self.agent.workers[uid];
        let Some(wanted) = probe(worker.spec(index), kind) else { return true };
        let Some(target) = self.machine.container(uid, index) else { return false };
        if self.probe_call(uid, worker.spec(index), wanted).is_some() {
            return false;
        }
        if wanted.exec.is_none() {
            let mounted = !target.set.mounts.is_empty() && !self.is_idle(uid);
            let steady = target.any_server().is_some_and(|server| server.steady());
            return steady && !mounted && !target.is_throttled(self.now);
        }
        let relays = target.any_server().is_some_and(|server| server.rows.iter().any(Row::relays));
        self.is_idle(uid) && !target.calls_others && !relays
    }

    /// Returns whether all of the Pod's processes are idle, with nothing scheduled.
    fn is_idle(&self, uid: &Str) -> bool {
        let slots = self.machine.pod(uid).map(|pod| pod.slots.as_slice()).unwrap_or_default();
        slots.iter().filter_map(|slot| slot.current.as_deref()).all(|container| {
            container.wake.is_none() && !matches!(container.process, Process::Task(..))
        })
    }

    /// Resumes a Pod's suspended probes after an external change.
    pub(crate) fn wake_probes(&mut self, uid: &Str) {
        let count = self.agent.workers.get(uid).map_or(0, |worker| worker.units.len());
        for index in 0..count {
            for place in 0..self.agent.workers[uid].units[index].probes.len() {
                let Some(worker) = self.agent.workers.get_mut(uid) else { return };
                let prober = &mut worker.units[index].probes[place];
                if prober.result.is_some() && !prober.armed && !prober.held {
                    prober.armed = true;
                    self.next_tick(uid, index, place);
                }
            }
        }
    }

    /// Sends a probe over the network if it depends on another host. Returns whether it did.
    fn remote_probe(
        &mut self,
        uid: &Str,
        index: usize,
        place: usize,
        spec: &Container,
        wanted: &Probe,
    ) -> bool {
        let Some(call) = self.probe_call(uid, spec, wanted) else { return false };
        let id = self.machine.call_number();
        let serial = self.agent.workers[uid].units[index].probes[place].serial;
        self.agent.probe_calls.insert(id, (uid.clone(), index, place, serial));
        self.machine.outgoing.push((id, call));
        true
    }

    /// Builds the network call for a probe that sets `host`, or that the Pod passes on to another server.
    fn probe_call(&self, uid: &Str, spec: &Container, wanted: &Probe) -> Option<Call> {
        self.remote_call(spec, wanted).or_else(|| {
            let (http, pod) = (wanted.http_get.as_deref()?, self.machine.pod(uid)?);
            let (ip, port) = (pod.ip?, number(&http.port, spec)?);
            let path = format!("/{}", http.path.split('?').next()?.trim_start_matches('/'));
            let mut containers = pod.slots.iter().filter_map(|slot| slot.current.as_deref());
            containers.any(|container| container.relays(port, &path, self.now)).then_some(())?;
            let payload = Payload::Http(request(http, &authority(ip, port)));
            let call = Call::new(Origin::Node(self.config.name.clone()), To::Ip(ip), port, payload);
            let timeout = Duration::secs(i64::from(wanted.timeout_seconds.max(1)));
            Some(Call { timeout, detail: false, ..call })
        })
    }

    /// Builds the network call for a probe or hook that sets `host`.
    pub(crate) fn remote_call(&self, spec: &Container, wanted: &Probe) -> Option<Call> {
        let http = wanted.http_get.as_deref();
        let host = http.map(|http| &http.host).or(wanted.tcp_socket.as_ref().map(|tcp| &tcp.host));
        let host = host.filter(|host| !host.is_empty()).cloned()?;
        let port = http.map(|h| &h.port).or(wanted.tcp_socket.as_ref().map(|tcp| &tcp.port));
        let port = port.and_then(|port| number(port, spec)).unwrap_or(0);
        let payload = http.map_or(Payload::Connect, |http| Payload::Http(request(http, &host)));
        let from = Origin::Node(self.config.name.clone());
        let to = host.parse().map_or_else(|_| To::Name(host.clone()), To::Ip);
        let mut call = Call::new(from, to, port, payload);
        call.timeout = Duration::secs(i64::from(wanted.timeout_seconds.max(1)));
        call.detail = false;
        Some(call)
    }

    /// Handles the result of a probe sent over the network.
    pub(crate) fn probe_called(
        &mut self,
        uid: &Str,
        index: usize,
        place: usize,
        serial: u32,
        trace: &Trace,
    ) {
        let fits = |w: &crate::worker::Worker| {
            w.units.get(index).and_then(|u| u.probes.get(place)).is_some_and(|p| p.serial == serial)
        };
        if !self.agent.workers.get(uid).is_some_and(fits) {
            return;
        }
        let result = match &trace.outcome {
            Outcome::Answered(Response::Http(response)) => judge(response.status),
            Outcome::Answered(_) => Ok(()),
            other => Err(other.error().unwrap_or_default()),
        };
        self.probed(uid, index, place, result.map_err(Str::from));
    }

    /// Runs an HTTP, TCP or gRPC probe against the Pod's own IP address.
    pub(crate) fn run_network_probe(
        &mut self,
        uid: &Str,
        spec: &Container,
        wanted: &Probe,
    ) -> ProbeResult {
        let timeout = Duration::secs(i64::from(wanted.timeout_seconds.max(1)));
        let Some(ip) = self.machine.pod(uid).and_then(|pod| pod.ip) else {
            return Err((Duration::ZERO, "the pod has no IP address".into()));
        };
        if let Some(http) = &wanted.http_get {
            let port = number(&http.port, spec).unwrap_or(0);
            let scheme = if http.scheme == "HTTPS" { "https" } else { "http" };
            let path = if http.path.starts_with('/') {
                http.path.to_string()
            } else {
                format!("/{}", http.path)
            };
            let url = format!("Get \"{scheme}://{}{path}\"", authority(ip, port));
            let payload = Payload::Http(request(http, &authority(ip, port)));
            let slow = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)";
            return match self.send_probe(ip, port, &payload, timeout) {
                ProbeResponse::Answer(Response::Http(response), took) => {
                    judge(response.status).map(|()| took).map_err(|why| (took, why))
                }
                ProbeResponse::Answer(_, took) | ProbeResponse::Reset(took) => {
                    Err((took, format!("{url}: EOF")))
                }
                ProbeResponse::Refused => Err((
                    Duration::ZERO,
                    format!("{url}: dial tcp {}: connect: connection refused", authority(ip, port)),
                )),
                ProbeResponse::Slow => Err((timeout, format!("{url}: {slow}"))),
            };
        }
        if let Some(tcp) = &wanted.tcp_socket {
            let port = number(&tcp.port, spec).unwrap_or(0);
            return match self.send_probe(ip, port, &Payload::Connect, timeout) {
                ProbeResponse::Refused => Err((
                    Duration::ZERO,
                    format!("dial tcp {}: connect: connection refused", authority(ip, port)),
                )),
                ProbeResponse::Answer(_, took) | ProbeResponse::Reset(took) => Ok(took),
                ProbeResponse::Slow => Ok(Duration::ZERO),
            };
        }
        if let Some(grpc) = &wanted.grpc {
            let port = grpc.port as u16;
            let service = grpc.service.clone().unwrap_or_default();
            let at = authority(ip, port);
            let seconds = timeout.as_secs();
            return match self.send_probe(ip, port, &Payload::GrpcHealth(service), timeout) {
                ProbeResponse::Answer(Response::GrpcHealth(state), took) if state == "SERVING" => {
                    Ok(took)
                }
                ProbeResponse::Answer(Response::GrpcHealth(state), took) => {
                    Err((took, format!("service unhealthy (responded with \"{state}\")")))
                }
                _ => Err((
                    timeout,
                    format!(
                        "timeout: failed to connect service \"{at}\" within {seconds}s: context deadline exceeded"
                    ),
                )),
            };
        }
        Ok(Duration::ZERO)
    }

    /// Runs an exec probe, which fails if it exceeds `timeout`.
    fn run_exec_probe(
        &mut self,
        uid: &Str,
        index: usize,
        place: usize,
        command: &[Str],
        timeout: Duration,
    ) {
        let first = command.first().cloned().unwrap_or_default();
        if let Some(why) = self.cannot_run(uid, index, &first) {
            return self.errored(
                uid,
                index,
                place,
                &format!("rpc error: code = Unknown desc = {why}"),
            );
        }
        let serial = self.agent.workers[uid].units[index].probes[place].serial;
        match self.run_command(uid, index, command, Purpose::Probe(place, serial)) {
            Some(ExecResult::Ended(_, 0)) => self.probed(uid, index, place, Ok(())),
            Some(ExecResult::Ended(out, _)) => self.probed(uid, index, place, Err(out.into())),
            Some(ExecResult::Goes(stream)) => {
                let words: Vec<&str> = command.iter().map(Str::as_str).collect();
                let (words, after) = (words.join(" "), timeout.go());
                let why = format!("command timed out: \"{words}\" timed out after {after}");
                let Some(worker) = self.agent.workers.get_mut(uid) else { return };
                let prober = &mut worker.units[index].probes[place];
                (prober.pending, prober.runs) = (Some(Box::new(Err(why.into()))), Some(stream));
                self.later(timeout, Timer::Probe(uid.clone(), index, place, serial));
            }
            None => {}
        }
    }

    /// Handles an exec probe command that exited before its timeout.
    pub(crate) fn probe_ran(
        &mut self,
        uid: &Str,
        index: usize,
        place: usize,
        serial: u32,
        out: String,
        status: i32,
    ) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let prober = worker.units.get_mut(index).and_then(|unit| unit.probes.get_mut(place));
        let Some(prober) = prober.filter(|prober| prober.serial == serial) else { return };
        // Invalidate the timeout timer.
        prober.serial += 1;
        (prober.pending, prober.runs) = (None, None);
        if self.machine.container(uid, index).is_some_and(|container| container.running()) {
            let result = if status == 0 { Ok(()) } else { Err(out.into()) };
            self.probed(uid, index, place, result);
        }
    }

    /// Reports a probe that could not run. The attempt doesn't count toward any threshold.
    fn errored(&mut self, uid: &Str, index: usize, place: usize, why: &str) {
        let kind = self.agent.workers[uid].units[index].probes[place].kind;
        self.record_probe(uid, index, kind.name(), why, false);
        let text = format!("{} probe errored and resulted in unknown state: {why}", kind.name());
        self.pod_event(uid, Some(index), "Warning", "Unhealthy", text);
        self.next_tick(uid, index, place);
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

fn judge(status: u16) -> Result<(), String> {
    if (200..400).contains(&status) {
        return Ok(());
    }
    Err(format!("HTTP probe failed with statuscode: {status}"))
}

fn request(http: &HTTPGetAction, host: &str) -> HttpRequest {
    let path = if http.path.starts_with('/') {
        http.path.clone()
    } else {
        format!("/{}", http.path).into()
    };
    let mut request = HttpRequest::get(host, path);
    request.tls = http.scheme == "HTTPS";
    request.headers.push((base::lit!("User-Agent"), base::lit!("kube-probe/1.36")));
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
fn number(port: &IntOrString, spec: &Container) -> Option<u16> {
    match port {
        IntOrString::Int(number) => u16::try_from(*number).ok(),
        IntOrString::Str(name) => {
            let named = spec.ports.iter().find(|port| port.name == *name);
            named.map(|port| port.container_port as u16).or_else(|| name.parse().ok())
        }
    }
}

/// Returns the error if the probe uses a port name that the container doesn't define.
fn named_port_error(spec: &Container, wanted: &Probe) -> Option<String> {
    let http = wanted.http_get.as_ref().map(|http| &http.port);
    let port = http.or(wanted.tcp_socket.as_ref().map(|tcp| &tcp.port))?;
    match port {
        IntOrString::Str(name) if number(port, spec).is_none() => {
            Some(format!("strconv.Atoi: parsing \"{name}\": invalid syntax"))
        }
        _ => None,
    }
}
