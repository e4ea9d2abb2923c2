//! Simulates systemd and `systemctl` for a node's two services, the kubelet and containerd.
//!
//! Known deviations:
//! - Stopping containerd also ends the kubelet, which then fails to restart. A real kubelet keeps
//!   running and reports that the container runtime is down.
//! - containerd has no unit file or configuration.

use base::{Duration, Instant, Str};
use runtime::components::klog;
use runtime::node_tools::ToolOutput;

use super::journal::Journal;
use super::kubelet_config::{self, StartError, UnitFiles};
use super::options::Options;
use super::{ToolResult, in_words};
use crate::engine::Event;
use crate::{Cluster, Pid};

/// The unit's `RestartSec`.
const RESTART: Duration = Duration::secs(10);

/// One of a node's services.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Unit {
    Containerd,
    Kubelet,
}

impl Unit {
    pub const ALL: [Unit; 2] = [Unit::Containerd, Unit::Kubelet];

    pub fn parse(name: &str) -> Option<Unit> {
        Unit::ALL.into_iter().find(|unit| unit.name() == name.trim_end_matches(".service"))
    }

    pub fn name(self) -> &'static str {
        ["containerd", "kubelet"][self as usize]
    }

    /// Returns the unit's name and description, as systemd prints them.
    pub fn title(self) -> &'static str {
        [
            "containerd.service - containerd container runtime",
            "kubelet.service - kubelet: The Kubernetes Node Agent",
        ][self as usize]
    }
}

/// The state of a node's systemd. A node that no one has worked on has the default.
#[derive(Clone, Debug, Default)]
pub(crate) struct Services {
    containerd_stopped: bool,
    /// Whether each unit stays stopped at boot.
    disabled: [bool; 2],
    /// When each unit last started or stopped.
    changed: [Option<Instant>; 2],
    /// The kubelet's unit files as of the last reload, or `None` for the original ones.
    unit_files: Option<UnitFiles>,
    /// Why the kubelet's last start failed, and the process epoch in which systemd retries.
    failure: Option<(StartError, u32)>,
    /// The error of a running kubelet that can't reach the API server.
    pub(super) server_error: Option<String>,
    pub(super) journal: Journal,
}

impl Cluster {
    fn services(&mut self, node: &Str) -> &mut Services {
        self.services.entry(node.clone()).or_default()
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

    /// Configures a kubelet from its node's files before a restart. If they are invalid, logs the
    /// error, schedules another attempt and returns `false`.
    pub(crate) fn configure_kubelet(&mut self, pid: Pid) -> bool {
        let (node, now) = (self.processes[pid].node.clone(), self.now);
        let Some(kubelet) = self.kubelet(&node) else { return true };
        let files = kubelet.host_files();
        let command = kubelet_config::command_line(&self.loaded_unit(&node), &files);
        let runtime_runs = self.is_active(&node, Unit::Containerd);
        let loaded = kubelet_config::load(&command, &files, kubelet.config(), runtime_runs);
        self.note_change(&node, Unit::Kubelet, "Started");
        let error = match loaded {
            Ok(loaded) => {
                self.processes[pid].is_misdirected = loaded.server_error.is_some();
                self.processes.with_kubelet(pid, |kubelet| kubelet.set_config(loaded.config));
                let services = self.services(&node);
                (services.failure, services.server_error) = (None, loaded.server_error);
                let started = klog('I', now, "server.go:1262", "\"Started kubelet\"");
                services.journal.program(now, Unit::Kubelet, started);
                return true;
            }
            Err(error) => error,
        };
        // A new epoch cancels the previous retry.
        self.processes[pid].epoch += 1;
        let epoch = self.processes[pid].epoch;
        self.queue.schedule(now + RESTART, Event::Restart { pid, epoch });
        let Services { journal, failure, .. } = self.services(&node);
        match &error {
            StartError::Exec(path) => {
                let why = format!("Failed at step EXEC spawning {path}: No such file or directory");
                journal.systemd(now, Unit::Kubelet, format!("kubelet.service: {why}"));
            }
            StartError::Exit(why) => {
                let message = format!("\"command failed\" err={why:?}");
                journal.program(now, Unit::Kubelet, klog('E', now, "run.go:72", &message));
            }
        }
        let exited = format!("kubelet.service: Main process exited, {}", exit_status(&error));
        journal.systemd(now, Unit::Kubelet, exited);
        journal.systemd(
            now,
            Unit::Kubelet,
            "kubelet.service: Failed with result 'exit-code'.".into(),
        );
        *failure = Some((error, epoch));
        false
    }

    /// Boots a node's systemd, and returns whether it starts the kubelet.
    pub(crate) fn boot_services(&mut self, node: &Str) -> bool {
        let on_disk = self.unit_on_disk(node);
        let services = self.services(node);
        services.unit_files = Some(on_disk);
        services.containerd_stopped = services.disabled[Unit::Containerd as usize];
        !services.disabled[Unit::Kubelet as usize]
    }

    pub(super) fn is_active(&self, node: &str, unit: Unit) -> bool {
        match unit {
            Unit::Containerd => self.services.get(node).is_none_or(|all| !all.containerd_stopped),
            Unit::Kubelet => self.nodes.pid(node).is_some_and(|pid| self.processes[pid].running),
        }
    }

    /// Returns why a unit's last start failed, while systemd keeps retrying.
    fn failure(&self, node: &str, unit: Unit) -> Option<&StartError> {
        let (error, epoch) = self.services.get(node)?.failure.as_ref()?;
        let retries = self.processes[self.nodes.pid(node)?].epoch == *epoch;
        (unit == Unit::Kubelet && retries).then_some(error)
    }

    /// Returns a unit's active state and substate.
    fn state(&self, node: &str, unit: Unit) -> (&'static str, &'static str) {
        match self.failure(node, unit) {
            Some(_) => ("activating", "auto-restart"),
            None if self.is_active(node, unit) => ("active", "running"),
            None => ("inactive", "dead"),
        }
    }

    fn enablement(&self, node: &str, unit: Unit) -> &'static str {
        let is_disabled = self.services.get(node).is_some_and(|all| all.disabled[unit as usize]);
        if is_disabled { "disabled" } else { "enabled" }
    }

    fn note_change(&mut self, node: &Str, unit: Unit, verb: &str) {
        let now = self.now;
        let services = self.services(node);
        services.changed[unit as usize] = Some(now);
        services.journal.systemd(now, unit, format!("{verb} {}.", unit.title()));
    }

    fn stop_unit(&mut self, node: &Str, unit: Unit) {
        let pid = self.nodes.pid(node).expect("the node exists");
        if self.state(node, unit).0 == "inactive" {
            return;
        }
        self.note_change(node, unit, "Stopped");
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

    fn start_unit(&mut self, node: &Str, unit: Unit) {
        match unit {
            Unit::Kubelet => self.start(self.nodes.pid(node).expect("the node exists")),
            Unit::Containerd if !self.is_active(node, unit) => {
                self.services(node).containerd_stopped = false;
                self.note_change(node, unit, "Started");
            }
            Unit::Containerd => {}
        }
    }

    /// Runs `systemctl`.
    pub(super) fn systemctl(&mut self, node: &Str, args: &[&str]) -> ToolResult {
        let spec = "now q|quiet n|lines= no-pager l|full a|all t|type=";
        let options = Options::parse("systemctl", spec, args)?;
        let (verb, names) = options.words.split_first().unwrap_or((&"list-units", &[]));
        match *verb {
            "daemon-reload" | "daemon-reexec" => {
                self.services(node).unit_files = Some(self.unit_on_disk(node));
                return Ok(ToolOutput::default());
            }
            "list-units" | "list-unit-files" => return Ok(self.list_units(node, verb)),
            "status" | "start" | "stop" | "restart" | "enable" | "disable" | "is-active"
            | "is-enabled" | "cat" => {}
            _ => {
                let why = format!("systemctl: the command {verb:?} is unknown or not simulated");
                return Err(ToolOutput::error(why, 1));
            }
        }
        if names.is_empty() {
            return Err(ToolOutput::error("Too few arguments.", 1));
        }
        let mut output = ToolOutput::default();
        for name in names {
            let Some(unit) = Unit::parse(name) else {
                let name = name.trim_end_matches(".service");
                return Err(ToolOutput::error(
                    format!("Unit {name}.service could not be found."),
                    4,
                ));
            };
            let is_stale =
                unit == Unit::Kubelet && self.loaded_unit(node) != self.unit_on_disk(node);
            if is_stale && matches!(*verb, "status" | "start" | "stop" | "restart") {
                output.err += "Warning: The unit file, source configuration file or drop-ins of \
                    kubelet.service changed on disk. Run 'systemctl daemon-reload' to reload units.\n";
            }
            let (text, status) = self.unit_command(node, unit, verb, &options)?;
            output.out += if options.has("quiet") { "" } else { &text };
            output.status = output.status.max(status);
        }
        Ok(output)
    }

    /// Runs a `systemctl` command on one unit. Returns its stdout and exit status.
    fn unit_command(
        &mut self,
        node: &Str,
        unit: Unit,
        verb: &str,
        options: &Options<'_>,
    ) -> Result<(String, i32), ToolOutput> {
        let inactive = if self.is_active(node, unit) { 0 } else { 3 };
        let enablement = self.enablement(node, unit);
        let mut text = String::new();
        match verb {
            "status" => return Ok((self.status(node, unit, options.number("lines")?), inactive)),
            "is-active" => return Ok((format!("{}\n", self.state(node, unit).0), inactive)),
            "is-enabled" => {
                return Ok((format!("{enablement}\n"), (enablement != "enabled").into()));
            }
            "cat" if unit == Unit::Containerd => {
                return Err(ToolOutput::error("No files found for containerd.service.", 1));
            }
            "cat" => {
                let files = self.unit_on_disk(node).into_iter();
                text = files.map(|(path, text)| format!("# {path}\n{text}\n")).collect();
            }
            "enable" | "disable" if !enablement.starts_with(verb) => {
                self.services(node).disabled[unit as usize] = verb == "disable";
                let (name, wants) = (unit.name(), "/etc/systemd/system/multi-user.target.wants");
                text = match verb {
                    "disable" => format!("Removed \"{wants}/{name}.service\".\n"),
                    _ => format!(
                        "Created symlink {wants}/{name}.service → /usr/lib/systemd/system/{name}.service.\n"
                    ),
                };
            }
            _ => {}
        }
        if verb == "restart" && unit == Unit::Containerd {
            // The kubelet survives the short gap.
            self.services(node).containerd_stopped = true;
        } else if matches!((verb, options.has("now")), ("stop" | "restart", _) | ("disable", true))
        {
            self.stop_unit(node, unit);
        }
        if matches!((verb, options.has("now")), ("start" | "restart", _) | ("enable", true)) {
            self.start_unit(node, unit);
        }
        Ok((text, 0))
    }

    fn list_units(&self, node: &str, verb: &str) -> ToolOutput {
        let row = |unit: Unit| {
            let (name, description) = unit.title().split_once(" - ").unwrap_or_default();
            let (active, sub) = self.state(node, unit);
            match verb {
                "list-units" => format!("{name:18} loaded {active:10} {sub:12} {description}\n"),
                _ => format!("{name:18} {}\n", self.enablement(node, unit)),
            }
        };
        let head = match verb {
            "list-units" => "UNIT               LOAD   ACTIVE     SUB          DESCRIPTION\n",
            _ => "UNIT FILE          STATE\n",
        };
        ToolOutput::of(head.to_string() + &Unit::ALL.map(row).concat())
    }

    /// Returns the output of `systemctl status`.
    fn status(&self, node: &Str, unit: Unit, lines: Option<usize>) -> String {
        let (active, sub) = self.state(node, unit);
        let mut text = format!(
            "{} {}\n     Loaded: loaded (/usr/lib/systemd/system/{}.service; {}; preset: enabled)\n",
            if active == "inactive" { '○' } else { '●' },
            unit.title(),
            unit.name(),
            self.enablement(node, unit),
        );
        let files = if unit == Unit::Kubelet { self.loaded_unit(node) } else { Vec::new() };
        for (directory, name) in files.iter().skip(1).filter_map(|(path, _)| path.rsplit_once('/'))
        {
            text += &format!("    Drop-In: {directory}\n             └─{name}\n");
        }
        let changed = self.services.get(node).and_then(|all| all.changed[unit as usize]);
        let since = changed.unwrap_or(self.config.start);
        text += &format!(
            "     Active: {active} ({sub}) since {}; {} ago\n",
            shell::commands::date(since, "%a %Y-%m-%d %H:%M:%S UTC"),
            in_words(self.now.since(since)),
        );
        let command = match self.kubelet(node).filter(|_| unit == Unit::Kubelet) {
            Some(kubelet) => kubelet_config::command_line(&files, &kubelet.host_files()),
            None => "/usr/bin/containerd".into(),
        };
        if let Some(error) = self.failure(node, unit) {
            text += &format!("    Process: ExecStart={command} ({})\n", exit_status(error));
        } else if active == "active" {
            let name = unit.name();
            text +=
                &format!("     CGroup: /system.slice/{name}.service\n             └─{command}\n");
        }
        let log = self.journal_lines(node, &[unit]);
        let tail = &log[log.len().saturating_sub(lines.unwrap_or(10))..];
        text + "\n" + &tail.iter().map(|line| line.render(node)).collect::<String>()
    }
}

fn exit_status(error: &StartError) -> &'static str {
    match error {
        StartError::Exec(_) => "code=exited, status=203/EXEC",
        StartError::Exit(_) => "code=exited, status=1/FAILURE",
    }
}
