//! Simulates the kubelet's prober: startup, readiness and liveness probes.
//!
//! Upstream: `pkg/kubelet/prober/worker.go` and `pkg/kubelet/prober/prober.go`.
//!
//! Known deviations:
//! - A probe whose result cannot change is suspended until something changes, so those requests are
//!   missing from the server's access log. The probes of a Pod that runs guest code never are.

pub(crate) mod requests;

use api::core::v1::{Container, Probe};
use api::evidence::{ProbeFailure, ProbeKind};
use api::expansion::expand;
use base::{Duration, Instant, Str};
use client::decision::StepDetail;

use crate::evidence::probe_kind;
use crate::exec::{ExecResult, Purpose};
use crate::kill::StopReason;
use crate::kubelet::Kubelet;
use crate::progress::StepReport;
use crate::timers::Timer;
use crate::worker::{Stage, container};
use requests::named_port_error;
use runtime::LifecycleEvent;
use runtime::container::Process;
use runtime::probe::{Kind, Probed};
use software::server::Row;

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
    pending: Option<Box<ProbeError>>,
    /// The stream ID of the running exec command.
    exec_stream: Option<u32>,
    /// Whether the evidence has a failure that no success has withdrawn. It outlasts a restart.
    has_failed: bool,
}

impl Prober {
    fn new(kind: Kind, serial: u32) -> Prober {
        Prober {
            kind,
            result: None,
            last: None,
            streak: 0,
            armed: false,
            held: false,
            serial,
            pending: None,
            exec_stream: None,
            has_failed: false,
        }
    }
}

/// The result of one probe attempt: its duration, plus the error on failure.
pub(crate) type ProbeResult = Result<Duration, (Duration, ProbeError)>;

/// How one attempt of a probe ends.
#[must_use]
enum Attempt {
    /// The probe has passed or failed.
    Ended(Result<(), ProbeError>),
    /// The probe can't run, for this reason.
    Errored(String),
    /// A response, the command's exit or the timeout will end the attempt.
    Pending,
    /// The container has ended, and its exit has a record of its own.
    Abandoned,
}

/// Why a probe attempt failed.
#[derive(Clone, Debug)]
pub(crate) struct ProbeError {
    pub message: Str,
    pub failure: ProbeFailure,
}

impl ProbeError {
    fn refused(port: u16, message: String) -> ProbeError {
        ProbeError { message: message.into(), failure: ProbeFailure::Refused(port) }
    }

    fn other(message: impl Into<Str>) -> ProbeError {
        let message: Str = message.into();
        ProbeError { failure: ProbeFailure::Other(message.trim().into()), message }
    }
}

fn probe_spec(spec: &Container, kind: Kind) -> Option<&Probe> {
    match kind {
        Kind::Startup => spec.startup_probe.as_deref(),
        Kind::Liveness => spec.liveness_probe.as_deref(),
        Kind::Readiness => spec.readiness_probe.as_deref(),
    }
}

/// Expands `$(NAME)` in a probe's command. The prober sees only the spec, so a variable with
/// `valueFrom` is empty, and one from `envFrom` isn't expanded.
#[cold]
fn expand_command(command: &[Str], spec: &Container) -> Vec<Str> {
    let value =
        |name: &str| spec.env.iter().rfind(|var| var.name == name).map(|var| var.value.as_str());
    command.iter().map(|word| expand(word, value).into()).collect()
}

impl Kubelet {
    /// Returns the probe that has to succeed next, for a running container to become ready.
    pub fn awaited_probe(&self, uid: &Str, container: &str) -> Option<ProbeKind> {
        let worker = self.agent.workers.get(uid)?;
        let index = worker.index_of(container)?;
        let record = &worker.containers[index];
        if record.ready || !self.machine.container(uid, index)?.running() {
            return None;
        }

        let kind = if record.started { Kind::Readiness } else { Kind::Startup };
        record.probes.iter().any(|prober| prober.kind == kind).then(|| probe_kind(kind))
    }

    /// Sets up the probes of a new Pod.
    pub(crate) fn begin_probes(&mut self, uid: &Str) {
        let now = self.now;
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        worker.probes_from = now;

        for index in 0..worker.containers.len() {
            let spec = container(&worker.pod, index);
            let kinds = [Kind::Startup, Kind::Liveness, Kind::Readiness];
            worker.containers[index].probes = kinds
                .into_iter()
                .filter(|kind| probe_spec(spec, *kind).is_some())
                .map(|kind| Prober::new(kind, 0))
                .collect();
        }
    }

    /// Resets a container's probes after a restart.
    pub(crate) fn reset_probes(&mut self, uid: &Str, index: usize) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        for prober in &mut worker.containers[index].probes {
            *prober = Prober {
                has_failed: prober.has_failed,
                ..Prober::new(prober.kind, prober.serial + 1)
            };
        }
    }

    /// Starts the probes of a running container. A readiness probe runs immediately if its initial
    /// delay has passed.
    pub(crate) fn arm_probes(&mut self, uid: &Str, index: usize) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        if worker.stage != Stage::Syncing || worker.containers[index].probes.is_empty() {
            return;
        }

        let started = worker.containers[index].started;
        for probe_index in 0..self.agent.workers[uid].containers[index].probes.len() {
            let Some(worker) = self.agent.workers.get_mut(uid) else { return };
            let prober = &mut worker.containers[index].probes[probe_index];

            // A startup probe holds the other probes back, so that a slow start isn't mistaken for
            // a hang.
            let awaits_startup = prober.kind != Kind::Startup && !started;
            if prober.armed || prober.held || awaits_startup {
                continue;
            }

            prober.armed = true;
            let runs_immediately = prober.kind == Kind::Readiness
                && self.delay_over(uid, index, probe_index, self.now);
            if runs_immediately {
                let serial = self.agent.workers[uid].containers[index].probes[probe_index].serial;
                self.agent
                    .timers
                    .schedule(self.now, Timer::Probe(uid.clone(), index, probe_index, serial));
            } else {
                self.next_tick(uid, index, probe_index);
            }
        }
    }

    fn delay_over(&self, uid: &Str, index: usize, probe_index: usize, at: Instant) -> bool {
        let worker = &self.agent.workers[uid];
        let spec = worker.spec(index);
        let Some(probe) = probe_spec(spec, worker.containers[index].probes[probe_index].kind)
        else {
            return true;
        };
        let started_at =
            self.started_at(uid, index).map_or(at, |at| Instant(at.0 - at.0.rem_euclid(1_000_000)));
        at.since(started_at).as_secs() >= i64::from(probe.initial_delay_seconds)
    }

    /// Schedules the next attempt at a period boundary after the initial delay.
    fn next_tick(&mut self, uid: &Str, index: usize, probe_index: usize) {
        let worker = &self.agent.workers[uid];
        let Some(probe) =
            probe_spec(worker.spec(index), worker.containers[index].probes[probe_index].kind)
        else {
            return;
        };
        let period = Duration::secs(i64::from(probe.period_seconds.max(1)));
        let from = worker.probes_from;
        let serial = worker.containers[index].probes[probe_index].serial;

        // Upstream counts the delay from `startedAt` in the status, which has whole seconds.
        let started_at = self.started_at(uid, index).unwrap_or(self.now);
        let started_at = Instant(started_at.0 - started_at.0.rem_euclid(1_000_000));
        let earliest = started_at + Duration::secs(i64::from(probe.initial_delay_seconds));

        let next_period = self.now.since(from).0.div_euclid(period.0) + 1;
        let first_allowed_period = (earliest.since(from).0 + period.0 - 1).div_euclid(period.0);
        let at = from + period * next_period.max(first_allowed_period);
        self.agent.timers.schedule(at, Timer::Probe(uid.clone(), index, probe_index, serial));
    }

    /// Runs a probe when its timer fires.
    pub(crate) fn probe_due(&mut self, uid: &Str, index: usize, probe_index: usize, serial: u32) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let stage = worker.stage;
        let Some(prober) =
            worker.containers.get_mut(index).and_then(|record| record.probes.get_mut(probe_index))
        else {
            return;
        };

        // Only readiness is still probed during termination, because a restart would be pointless.
        let is_running = self.machine.container(uid, index).is_some_and(|c| c.running());
        let is_terminating = stage != Stage::Syncing;
        if prober.serial != serial
            || prober.held
            || !is_running
            || is_terminating && prober.kind != Kind::Readiness
            || matches!(stage, Stage::Stopped | Stage::Finished)
        {
            return;
        }

        // With a pending result, this timer is the timeout of an earlier attempt.
        if let Some(error) = prober.pending.take() {
            if let Some(stream) = prober.exec_stream.take() {
                self.abort_exec(stream);
            }
            return self.probed(uid, index, probe_index, Err(*error));
        }

        let kind = prober.kind;
        let spec = worker.spec(index).clone();
        let Some(probe) = probe_spec(&spec, kind).cloned() else { return };
        match self.attempt(uid, index, probe_index, &spec, &probe) {
            Attempt::Ended(result) => self.probed(uid, index, probe_index, result),
            Attempt::Errored(why) => self.errored(uid, index, probe_index, &why),
            Attempt::Pending | Attempt::Abandoned => {}
        }
    }

    /// Runs a probe once.
    fn attempt(
        &mut self,
        uid: &Str,
        index: usize,
        probe_index: usize,
        spec: &Container,
        probe: &Probe,
    ) -> Attempt {
        if self.remote_probe(uid, index, probe_index, spec, probe) {
            return Attempt::Pending;
        }
        let timeout = Duration::secs(i64::from(probe.timeout_seconds.max(1)));
        if let Some(exec) = &probe.exec {
            if exec.command.iter().any(|word| word.contains('$')) {
                let command = expand_command(&exec.command, spec);
                return self.run_exec_probe(uid, index, probe_index, &command, timeout);
            }
            return self.run_exec_probe(uid, index, probe_index, &exec.command, timeout);
        }
        if let Some(why) = named_port_error(spec, probe) {
            return Attempt::Errored(why.to_string());
        }

        let kind = self.agent.workers[uid].containers[index].probes[probe_index].kind;
        match self.run_network_probe(uid, spec, kind, probe) {
            Err((elapsed, error)) if elapsed >= timeout => {
                self.fail_after(uid, index, probe_index, timeout, error, None)
            }
            Err((_, error)) => Attempt::Ended(Err(error)),
            Ok(_) => Attempt::Ended(Ok(())),
        }
    }

    /// Makes an attempt fail after `timeout`, unless its command `exec_stream` exits before that.
    fn fail_after(
        &mut self,
        uid: &Str,
        index: usize,
        probe_index: usize,
        timeout: Duration,
        error: ProbeError,
        exec_stream: Option<u32>,
    ) -> Attempt {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return Attempt::Abandoned };
        let prober = &mut worker.containers[index].probes[probe_index];
        prober.pending = Some(Box::new(error));
        prober.exec_stream = exec_stream;
        let serial = prober.serial;
        self.later(timeout, Timer::Probe(uid.clone(), index, probe_index, serial));
        Attempt::Pending
    }

    /// Records the result of one attempt and schedules the next.
    fn probed(
        &mut self,
        uid: &Str,
        index: usize,
        probe_index: usize,
        result: Result<(), ProbeError>,
    ) {
        let kind = self.agent.workers[uid].containers[index].probes[probe_index].kind;
        if let Err(error) = &result {
            let text = format!("{} probe failed: {}", kind.name(), error.message);
            let detail = StepDetail::Probe(probe_kind(kind));
            let report = StepReport::warning("Unhealthy", text.into(), detail);
            self.detailed_event(uid, Some(index), report);
        }

        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let Some(probe) = probe_spec(container(&worker.pod, index), kind) else { return };
        let failure_threshold = probe.failure_threshold.max(1);
        let success_threshold = probe.success_threshold.max(1);
        let period = Duration::secs(i64::from(probe.period_seconds.max(1)));

        let prober = &mut worker.containers[index].probes[probe_index];
        let succeeded = result.is_ok();
        if prober.last == Some(succeeded) {
            prober.streak = prober.streak.saturating_add(1);
        } else {
            prober.last = Some(succeeded);
            prober.streak = 1;
        }

        let meets_threshold =
            prober.streak >= if succeeded { success_threshold } else { failure_threshold };
        let previous = prober.result;
        if meets_threshold {
            prober.result = Some(succeeded);

            // A failed liveness or startup probe kills the container, and a passed startup probe is
            // finished. Neither runs again until a restart.
            if !succeeded && kind != Kind::Readiness || succeeded && kind == Kind::Startup {
                prober.held = true;
            }
        }
        let has_recovered = succeeded && meets_threshold && prober.has_failed;
        prober.has_failed = !succeeded || prober.has_failed && !has_recovered;
        let held = prober.held;
        let settled = meets_threshold && succeeded && previous == Some(true);
        let can_suspend = settled && self.result_is_stable(uid, index, kind);

        let reported = Probed {
            container: self.agent.workers[uid].spec(index).name.clone(),
            probe: kind,
            good: succeeded,
            fatal: meets_threshold && !succeeded && kind != Kind::Readiness,
            every: can_suspend.then_some(period),
        };
        if let Err(error) = result {
            self.record_probe(uid, index, kind, error, reported.fatal);
        } else if has_recovered {
            self.withdraw_probe(uid, index, kind);
        }
        self.machine.record_event(uid, self.now, LifecycleEvent::Probed(reported));

        if !held && !can_suspend {
            self.next_tick(uid, index, probe_index);
        } else if !held {
            // The result cannot change, so suspend the probe until `wake_probes` is called.
            self.agent.workers.get_mut(uid).expect("the worker exists").containers[index].probes
                [probe_index]
                .armed = false;
        }

        if meets_threshold && previous != Some(succeeded) {
            self.probe_result_changed(uid, index, kind, succeeded);
        }
    }

    /// Acts on a change in a probe's effective result.
    fn probe_result_changed(&mut self, uid: &Str, index: usize, kind: Kind, succeeded: bool) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let name = worker.spec(index).name.clone();
        let record = &mut worker.containers[index];

        match (kind, succeeded) {
            // A failed readiness probe never restarts the container. It only changes the status,
            // which takes the Pod out of its Services.
            (Kind::Readiness, succeeded) => {
                if record.ready == succeeded {
                    return;
                }
                record.ready = succeeded;
                self.decide_status(uid);
            }
            (Kind::Startup, true) => {
                record.started = true;
                self.observe_containers(uid);
                self.decide_status(uid);
                self.want_sync(uid);
            }
            (Kind::Liveness, true) => {}
            (Kind::Startup | Kind::Liveness, false) => {
                let probe_name = kind.name().to_lowercase();
                let text = format!("Container {name} failed {probe_name} probe, will be restarted");
                let detail = StepDetail::Probe(probe_kind(kind));
                record.unhealthy = Some(StopReason { message: text.into(), detail });
                self.want_sync(uid);
            }
        }
    }

    /// Returns whether a successful probe will keep succeeding unless something external changes.
    fn result_is_stable(&self, uid: &Str, index: usize, kind: Kind) -> bool {
        let worker = &self.agent.workers[uid];
        let Some(probe) = probe_spec(worker.spec(index), kind) else { return true };
        let Some(target) = self.machine.container(uid, index) else { return false };
        if self.machine.runs_code(uid) || self.probe_call(uid, worker.spec(index), probe).is_some()
        {
            return false;
        }

        if probe.exec.is_none() {
            let mounted = !target.set.mounts.is_empty() && !self.is_idle(uid);
            let steady = target.any_server().is_some_and(|server| server.steady());
            return steady && !mounted && !target.is_throttled(self.now);
        }

        let relays = target.any_server().is_some_and(|server| server.rows.iter().any(Row::relays));
        let changes = target.any_server().is_some_and(|server| !server.steady());
        self.is_idle(uid) && !target.calls_others && !relays && !changes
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
        let count = self.agent.workers.get(uid).map_or(0, |worker| worker.containers.len());
        for index in 0..count {
            for probe_index in 0..self.agent.workers[uid].containers[index].probes.len() {
                let Some(worker) = self.agent.workers.get_mut(uid) else { return };
                let prober = &mut worker.containers[index].probes[probe_index];
                if prober.result.is_some() && !prober.armed && !prober.held {
                    prober.armed = true;
                    self.next_tick(uid, index, probe_index);
                }
            }
        }
    }

    /// Runs an exec probe, which fails if it exceeds `timeout`.
    fn run_exec_probe(
        &mut self,
        uid: &Str,
        index: usize,
        probe_index: usize,
        command: &[Str],
        timeout: Duration,
    ) -> Attempt {
        let executable = command.first().cloned().unwrap_or_default();
        if let Some(why) = self.exec_error(uid, index, &executable) {
            return Attempt::Errored(format!("rpc error: code = Unknown desc = {why}"));
        }

        let serial = self.agent.workers[uid].containers[index].probes[probe_index].serial;
        match self.run_command(uid, index, command, Purpose::Probe(probe_index, serial)) {
            Some(ExecResult::Ended(_, 0)) => Attempt::Ended(Ok(())),
            Some(ExecResult::Ended(output, _)) => Attempt::Ended(Err(ProbeError::other(output))),
            Some(ExecResult::Running(stream)) => {
                // Prepare the failure now. `probe_ran` discards it if the command exits in time.
                let words: Vec<&str> = command.iter().map(Str::as_str).collect();
                let words = words.join(" ");
                let after = timeout.go();
                let why = format!("command timed out: \"{words}\" timed out after {after}");
                self.fail_after(
                    uid,
                    index,
                    probe_index,
                    timeout,
                    ProbeError::other(why),
                    Some(stream),
                )
            }
            None => Attempt::Abandoned,
        }
    }

    /// Handles an exec probe command that exited before its timeout.
    pub(crate) fn probe_ran(
        &mut self,
        uid: &Str,
        index: usize,
        probe_index: usize,
        serial: u32,
        out: String,
        status: i32,
    ) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let prober =
            worker.containers.get_mut(index).and_then(|record| record.probes.get_mut(probe_index));
        let Some(prober) = prober.filter(|prober| prober.serial == serial) else { return };

        // Invalidate the timeout timer.
        prober.serial += 1;
        prober.pending = None;
        prober.exec_stream = None;
        if self.machine.container(uid, index).is_some_and(|container| container.running()) {
            let result = if status == 0 { Ok(()) } else { Err(ProbeError::other(out)) };
            self.probed(uid, index, probe_index, result);
        }
    }

    /// Reports a probe that could not run. The attempt doesn't count toward any threshold.
    fn errored(&mut self, uid: &Str, index: usize, probe_index: usize, why: &str) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let prober = &mut worker.containers[index].probes[probe_index];
        prober.has_failed = true;
        let kind = prober.kind;

        self.record_probe(uid, index, kind, ProbeError::other(why), false);
        let text = format!("{} probe errored and resulted in unknown state: {why}", kind.name());
        let detail = StepDetail::Probe(probe_kind(kind));
        let report = StepReport::warning("Unhealthy", text.into(), detail);
        self.detailed_event(uid, Some(index), report);
        self.next_tick(uid, index, probe_index);
    }
}
