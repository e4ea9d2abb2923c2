//! Simulates systemd for a node's two services, the kubelet and containerd.
//!
//! Known deviations:
//! - Stopping containerd also ends the kubelet, which then fails to restart. A real kubelet keeps
//!   running and reports that the container runtime is down. The journal says so.
//! - containerd has no unit file or configuration, and restarts at once after a signal.

use base::{Duration, Instant, Str};
use runtime::components::klog;
use runtime::machine::Signal;
use runtime::node_files::SERVER;
use terminal::access::{JournalLine, SystemdAccess, Unit, UnitFiles, UnitStatus};

use super::journal::Journal;
use super::kubelet_config::{self, StartError};
use crate::component_logs::OWN_SOURCE;
use crate::engine::Event;
use crate::{ApiServerState, Cluster, Pid};

/// The unit's `RestartSec`.
const RESTART: Duration = Duration::secs(10);

/// The PID of each unit's first process. Those of later ones follow it.
const FIRST_PIDS: [u32; 2] = [612, 812];
const PIDS_EACH: u32 = 200;

/// What the journal says while the kubelet fails because containerd is stopped.
const RUNTIME_NOTE: &str = "containerd is stopped, so the simulated kubelet exits. A real kubelet that is \
    already running stays active, and reports Ready=False with \"container runtime is down\".";

/// The state of a node's systemd. A node that no one has worked on has the default.
#[derive(Clone, Debug, Default)]
pub(crate) struct Services {
    containerd_stopped: bool,
    /// Whether each unit stays stopped at boot.
    disabled: [bool; 2],
    /// When each unit last started or stopped.
    changed: [Option<Instant>; 2],
    /// How often each unit has been started again.
    restarts: [u32; 2],
    /// The command line of the kubelet's latest start, or `None` for the original one.
    kubelet_command: Option<String>,
    /// The kubelet's unit files as of the last reload, or `None` for the original ones.
    unit_files: Option<UnitFiles>,
    /// Why the kubelet's last process ended, and the process epoch in which systemd retries.
    failure: Option<(StartError, u32)>,
    /// The error of a running kubelet that can't reach the API server.
    server_error: Option<String>,
    journal: Journal,
}

impl Services {
    /// Boots with these unit files. Returns whether the kubelet starts.
    fn boot(&mut self, unit_files: UnitFiles) -> bool {
        self.unit_files = Some(unit_files);
        self.containerd_stopped = self.disabled[Unit::Containerd as usize];
        !self.disabled[Unit::Kubelet as usize]
    }

    /// Records that a unit was `Started` or `Stopped`.
    fn note_change(&mut self, now: Instant, unit: Unit, verb: &str) {
        self.changed[unit as usize] = Some(now);
        self.journal.systemd(now, unit, format!("{verb} {}.", unit.title()));
    }

    fn note_start(&mut self, now: Instant, unit: Unit) {
        self.restarts[unit as usize] += 1;
        self.note_change(now, unit, "Started");
    }

    /// Returns the PID of a unit's latest process.
    fn pid(&self, unit: Unit) -> u32 {
        FIRST_PIDS[unit as usize] + self.restarts[unit as usize] % PIDS_EACH
    }

    fn start_containerd(&mut self, now: Instant) {
        self.containerd_stopped = false;
        self.note_start(now, Unit::Containerd);
    }

    fn note_kubelet_start(&mut self, now: Instant, server_error: Option<String>) {
        self.failure = None;
        self.server_error = server_error;

        let message = klog('I', now, "server.go:1262", "\"Started kubelet\"");
        self.journal.program(now, Unit::Kubelet, self.pid(Unit::Kubelet), message);
    }

    fn note_kubelet_failure(&mut self, now: Instant, error: StartError, retry_epoch: u32) {
        let unit = Unit::Kubelet;
        match &error {
            StartError::Exec(path) => {
                let reason =
                    format!("Failed at step EXEC spawning {path}: No such file or directory");
                self.journal.systemd(now, unit, format!("kubelet.service: {reason}"));
            }
            StartError::Exit(reason) => {
                let message = format!("\"command failed\" err={reason:?}");
                self.journal.program(
                    now,
                    unit,
                    self.pid(unit),
                    klog('E', now, "run.go:72", &message),
                );
            }
            StartError::Signaled(_) => self.changed[unit as usize] = Some(now),
        }

        let exited = format!("kubelet.service: Main process exited, {}", exit_status(&error));
        self.journal.systemd(now, unit, exited);
        let result = match error {
            StartError::Signaled(Signal::Term) => "Deactivated successfully.",
            StartError::Signaled(Signal::Kill) => "Failed with result 'signal'.",
            _ => "Failed with result 'exit-code'.",
        };
        self.journal.systemd(now, unit, format!("kubelet.service: {result}"));
        self.failure = Some((error, retry_epoch));
    }
}

impl Cluster {
    /// Configures a kubelet from its node's files before a restart. If they are invalid, logs the
    /// error, schedules another attempt and returns `false`.
    pub(crate) fn configure_kubelet(&mut self, pid: Pid) -> bool {
        let now = self.now;
        let node = self.processes[pid].node.clone();
        let Some(kubelet) = self.kubelet(&node) else { return true };

        let files = kubelet.host_files();
        let command = kubelet_config::command_line(&self.loaded_unit(&node), &files);
        let runtime_runs = self.is_unit_running(&node, Unit::Containerd);
        let loaded = kubelet_config::load(&command, &files, kubelet.config(), runtime_runs);
        self.services(&node).note_start(now, Unit::Kubelet);
        self.services(&node).kubelet_command = Some(command);

        match loaded {
            Ok(loaded) => {
                self.processes[pid].is_misdirected = loaded.server_error.is_some();
                self.processes.with_kubelet(pid, |kubelet| kubelet.set_config(loaded.config));
                self.services(&node).note_kubelet_start(now, loaded.server_error);
                true
            }
            Err(error) => {
                self.schedule_kubelet_restart(&node, error);
                false
            }
        }
    }

    /// Ends a unit's process with a signal. systemd then starts it again.
    pub(super) fn kill_unit(&mut self, node: &Str, unit: Unit, signal: Signal) {
        let now = self.now;
        match unit {
            Unit::Kubelet => {
                self.stop(self.kubelet_pid(node));
                self.schedule_kubelet_restart(node, StartError::Signaled(signal));
            }
            Unit::Containerd => {
                let status = exit_status(&StartError::Signaled(signal));
                let services = self.services(node);
                let exited = format!("containerd.service: Main process exited, {status}");
                services.journal.systemd(now, unit, exited);
                services.start_containerd(now);
            }
        }
    }

    fn schedule_kubelet_restart(&mut self, node: &Str, error: StartError) {
        let now = self.now;
        let pid = self.kubelet_pid(node);

        // A new epoch cancels the previous retry.
        self.processes[pid].epoch += 1;
        let epoch = self.processes[pid].epoch;
        self.queue.schedule(now + RESTART, Event::Restart { pid, epoch });
        self.services(node).note_kubelet_failure(now, error, epoch);
    }

    /// Returns why a node's kubelet doesn't start or can't reach the API server, if it has logged that.
    pub fn kubelet_error(&self, node: &str) -> Option<String> {
        let services = self.services.get(node).filter(|_| self.nodes.contains(node))?;
        match self.unit_failure(node, Unit::Kubelet) {
            Some(StartError::Exec(path)) => Some(format!("{path}: No such file or directory")),
            Some(StartError::Exit(reason)) if services.containerd_stopped => {
                Some(format!("containerd is stopped: {reason}"))
            }
            Some(StartError::Exit(reason)) => Some(reason.clone()),
            Some(StartError::Signaled(_)) => None,
            None => services.server_error.clone(),
        }
    }

    /// Returns whether a node's container runtime has been stopped.
    pub fn is_containerd_stopped(&self, node: &str) -> bool {
        !self.is_unit_running(node, Unit::Containerd)
    }

    /// Boots a node's systemd, and returns whether it starts the kubelet.
    pub(crate) fn boot_services(&mut self, node: &Str) -> bool {
        let unit_files = self.unit_on_disk(node);
        self.services(node).boot(unit_files)
    }

    fn services(&mut self, node: &Str) -> &mut Services {
        self.services.entry(node.clone()).or_default()
    }

    fn unit_pid(&self, node: &str, unit: Unit) -> u32 {
        self.services.get(node).map_or(FIRST_PIDS[unit as usize], |services| services.pid(unit))
    }

    fn kubelet_pid(&self, node: &str) -> Pid {
        self.nodes.pid(node).expect("the node exists")
    }

    /// Returns the kubelet's unit files as systemd has loaded them.
    fn loaded_unit(&self, node: &str) -> UnitFiles {
        let loaded = self.services.get(node).and_then(|services| services.unit_files.clone());
        let original = || Some(kubelet_config::unit_files(&self.kubelet(node)?.original_files()));
        loaded.or_else(original).unwrap_or_default()
    }

    fn unit_on_disk(&self, node: &str) -> UnitFiles {
        let files = self.kubelet(node).map(kubelet::Kubelet::host_files);
        files.map(|files| kubelet_config::unit_files(&files)).unwrap_or_default()
    }

    /// Returns why a unit's last start failed, while systemd keeps retrying.
    fn unit_failure(&self, node: &str, unit: Unit) -> Option<&StartError> {
        let (error, epoch) = self.services.get(node)?.failure.as_ref()?;
        let retries = self.processes[self.kubelet_pid(node)].epoch == *epoch;
        (unit == Unit::Kubelet && retries).then_some(error)
    }

    /// Returns the errors that a running kubelet would log now.
    fn current_kubelet_errors(&self, node: &str) -> Journal {
        let mut journal = Journal::default();
        let pid = self.unit_pid(node, Unit::Kubelet);
        if self.is_containerd_stopped(node) && self.unit_failure(node, Unit::Kubelet).is_some() {
            let note = klog('I', self.now, OWN_SOURCE, RUNTIME_NOTE);
            journal.program(self.now, Unit::Kubelet, pid, note);
        }

        let kubelet = self.kubelet(node).filter(|_| self.is_unit_running(node, Unit::Kubelet));
        let Some(kubelet) = kubelet else { return journal };

        let mut errors = kubelet.current_errors();
        let services = self.services.get(node);
        if let Some(error) = services.and_then(|services| services.server_error.as_ref()) {
            let message = format!("\"Unable to register node with API server\" err={error:?}");
            errors.push(("kubelet_node_status.go:106", message));
        } else if !self.server_running {
            let address = SERVER.trim_start_matches("https://");
            let error = if self.api_server_state() == ApiServerState::WithoutEtcd {
                "context deadline exceeded".to_owned()
            } else {
                format!("dial tcp {address}: connect: connection refused")
            };
            let message = format!("\"Failed to ensure lease exists, will retry\" err={error:?}");
            errors.push(("controller.go:145", message));
        }

        for (source, message) in errors {
            journal.program(self.now, Unit::Kubelet, pid, klog('E', self.now, source, &message));
        }
        journal
    }

    /// Returns what a node's kubelets have logged about evictions, each line with the PID of its time.
    fn eviction_lines(&self, node: &str, stored: &[JournalLine]) -> Journal {
        let mut journal = Journal::default();
        for (at, text) in self.kubelet(node).into_iter().flat_map(kubelet::Kubelet::eviction_log) {
            let start = stored.iter().rfind(|line| !line.is_from_systemd && line.at <= *at);
            let pid = start.map_or(FIRST_PIDS[Unit::Kubelet as usize], |line| line.pid);
            journal.program(*at, Unit::Kubelet, pid, text.to_string());
        }
        journal
    }
}

impl SystemdAccess for Cluster {
    fn is_unit_running(&self, node: &str, unit: Unit) -> bool {
        match unit {
            Unit::Containerd => {
                self.services.get(node).is_none_or(|services| !services.containerd_stopped)
            }
            Unit::Kubelet => self.processes[self.kubelet_pid(node)].running,
        }
    }

    fn unit_status(&self, node: &str, unit: Unit) -> UnitStatus {
        let services = self.services.get(node);
        let changed = services.and_then(|services| services.changed[unit as usize]);
        let mut status = UnitStatus {
            is_running: self.is_unit_running(node, unit),
            pid: self.unit_pid(node, unit),
            failure: self.unit_failure(node, unit).map(exit_status),
            is_enabled: services.is_none_or(|services| !services.disabled[unit as usize]),
            since: changed.unwrap_or(self.config.start),
            loaded_files: UnitFiles::new(),
            files_on_disk: UnitFiles::new(),
            command: "/usr/bin/containerd".into(),
        };

        if let Some(kubelet) = self.kubelet(node).filter(|_| unit == Unit::Kubelet) {
            status.loaded_files = self.loaded_unit(node);
            status.files_on_disk = self.unit_on_disk(node);
            let latest = services.and_then(|services| services.kubelet_command.clone());
            status.command = latest.unwrap_or_else(|| {
                let files = kubelet.original_files();
                kubelet_config::command_line(&kubelet_config::unit_files(&files), &files)
            });
        }
        status
    }

    fn journal(&self, node: &str) -> Vec<JournalLine> {
        let mut boot = Journal::default();
        for unit in Unit::ALL {
            boot.systemd(self.config.start, unit, format!("Started {}.", unit.title()));
        }

        let current = self.current_kubelet_errors(node);
        let stored =
            self.services.get(node).into_iter().flat_map(|services| services.journal.lines());
        let mut lines: Vec<JournalLine> = boot.lines().chain(stored).cloned().collect();
        let evictions = self.eviction_lines(node, &lines);
        for line in evictions.lines().chain(current.lines()) {
            let index = lines.partition_point(|other| other.at <= line.at);
            lines.insert(index, line.clone());
        }
        lines
    }

    fn reload_units(&mut self, node: &Str) {
        self.note_direct_effect();
        self.services(node).unit_files = Some(self.unit_on_disk(node));
    }

    fn start_unit(&mut self, node: &Str, unit: Unit) {
        self.note_direct_effect();
        let now = self.now;
        match unit {
            Unit::Kubelet => self.start(self.kubelet_pid(node)),
            Unit::Containerd if self.is_unit_running(node, unit) => {}
            Unit::Containerd => self.services(node).start_containerd(now),
        }
    }

    fn stop_unit(&mut self, node: &Str, unit: Unit) {
        self.note_direct_effect();
        if !self.is_unit_running(node, unit) && self.unit_failure(node, unit).is_none() {
            return;
        }

        let now = self.now;
        let pid = self.kubelet_pid(node);
        self.services(node).note_change(now, unit, "Stopped");
        match unit {
            Unit::Kubelet => self.stop(pid),
            Unit::Containerd => {
                self.services(node).containerd_stopped = true;
                if self.processes[pid].running {
                    self.stop(pid);
                    self.start(pid);
                }
            }
        }
    }

    fn restart_unit(&mut self, node: &Str, unit: Unit) {
        self.note_direct_effect();
        let now = self.now;
        match unit {
            // The kubelet survives the short gap.
            Unit::Containerd => self.services(node).start_containerd(now),
            Unit::Kubelet => {
                self.stop_unit(node, unit);
                self.start_unit(node, unit);
            }
        }
    }

    fn enable_unit(&mut self, node: &Str, unit: Unit) {
        self.note_direct_effect();
        self.services(node).disabled[unit as usize] = false;
    }

    fn disable_unit(&mut self, node: &Str, unit: Unit) {
        self.note_direct_effect();
        self.services(node).disabled[unit as usize] = true;
    }
}

fn exit_status(error: &StartError) -> &'static str {
    match error {
        StartError::Exec(_) => "code=exited, status=203/EXEC",
        StartError::Exit(_) => "code=exited, status=1/FAILURE",
        StartError::Signaled(Signal::Term) => "code=exited, status=0/SUCCESS",
        StartError::Signaled(Signal::Kill) => "code=killed, status=9/KILL",
    }
}
