//! Simulates `systemctl` and `service`, for a node's kubelet and containerd.

use base::Str;
use kubectl::Choices;
use runtime::node_tools::options::Options;
use runtime::node_tools::{ToolCall, ToolOutput};

use super::journalctl;
use super::node_tools::{ToolResult, arguments, in_words, running_node};
use crate::ClusterAccess;
use crate::access::{Unit, UnitStatus};

const OPTIONS: &str = "now q|quiet n|lines= no-pager l|full a|all t|type=";
/// The commands that take the names of units.
const UNIT_VERBS: [&str; 9] =
    ["status", "start", "stop", "restart", "enable", "disable", "is-active", "is-enabled", "cat"];
const STALE_WARNING: &str = "Warning: The unit file, source configuration file or drop-ins of \
    kubelet.service changed on disk. Run 'systemctl daemon-reload' to reload units.\n";
const UNIT_DIRECTORY: &str = "/usr/lib/systemd/system";
/// The directory with a symlink for each enabled unit.
const WANTS_DIRECTORY: &str = "/etc/systemd/system/multi-user.target.wants";
/// The number of journal lines that `status` shows by default.
const STATUS_LINES: usize = 10;

/// The exit codes for a unit that isn't running, and for one that doesn't exist.
const NOT_RUNNING: i32 = 3;
const NO_SUCH_UNIT: i32 = 4;

/// Runs `systemctl`.
pub(super) fn run(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    let node = running_node(cluster, node, call)?;
    Systemctl { cluster, node }.run(&arguments(call))
}

/// Runs `service`, which takes the unit first.
pub(super) fn run_service(
    cluster: &mut dyn ClusterAccess,
    node: Option<&Str>,
    call: &ToolCall,
) -> ToolResult {
    let node = running_node(cluster, node, call)?;
    match arguments(call)[..] {
        [unit, verb] => Systemctl { cluster, node }.run(&[verb, unit]),
        _ => Err(ToolOutput::error("Usage: service NAME COMMAND", 1)),
    }
}

/// Returns the completions for the first argument of `systemctl`.
pub(super) fn subcommands() -> Choices {
    let verbs = UNIT_VERBS.into_iter().chain(["daemon-reload", "list-units", "list-unit-files"]);
    verbs.map(|verb| (verb.to_owned(), String::new())).collect()
}

/// Returns the completions for the word after `verb`, if that is a command that takes a unit.
pub(super) fn units_for(verb: &str) -> Option<Choices> {
    let units = Unit::ALL.into_iter().map(|unit| (unit.name().to_owned(), String::new()));
    UNIT_VERBS.contains(&verb).then(|| units.collect())
}

/// A connection to one node's systemd.
struct Systemctl<'a> {
    cluster: &'a mut dyn ClusterAccess,
    node: Str,
}

impl Systemctl<'_> {
    fn run(&mut self, args: &[&str]) -> ToolResult {
        let options = Options::parse("systemctl", OPTIONS, args)?;
        let (verb, names) = options.words.split_first().unwrap_or((&"list-units", &[]));

        match *verb {
            "daemon-reload" | "daemon-reexec" => {
                self.cluster.reload_units(&self.node);
                Ok(ToolOutput::default())
            }
            "list-units" => Ok(ToolOutput::of(self.list_units())),
            "list-unit-files" => Ok(ToolOutput::of(self.list_unit_files())),
            _ if UNIT_VERBS.contains(verb) => self.run_on_units(verb, names, &options),
            _ => {
                let message =
                    format!("systemctl: the command {verb:?} is unknown or not simulated");
                Err(ToolOutput::error(message, 1).not_simulated())
            }
        }
    }

    fn run_on_units(&mut self, verb: &str, names: &[&str], options: &Options<'_>) -> ToolResult {
        if names.is_empty() {
            return Err(ToolOutput::error("Too few arguments.", 1));
        }

        let mut output = ToolOutput::default();
        for name in names {
            let unit = Unit::parse(name).ok_or_else(|| not_found(name))?;
            let status = self.cluster.unit_status(&self.node, unit);
            let is_stale = status.loaded_files != status.files_on_disk;
            if is_stale && matches!(verb, "status" | "start" | "stop" | "restart") {
                output.err += STALE_WARNING;
            }

            let result = self.run_on_unit(verb, unit, &status, options)?;
            if !options.has("quiet") {
                output.out += &result.out;
            }
            output.status = output.status.max(result.status);
        }
        Ok(output)
    }

    fn run_on_unit(
        &mut self,
        verb: &str,
        unit: Unit,
        status: &UnitStatus,
        options: &Options<'_>,
    ) -> ToolResult {
        let mut output = ToolOutput::default();
        match verb {
            "status" => output.out = self.describe(unit, status, options.number("lines")?),
            "is-active" => output.out = format!("{}\n", State::of(status).active),
            "is-enabled" => output.out = format!("{}\n", enablement(status)),
            "cat" => output.out = cat(unit, status)?,
            "enable" => output.out = self.enable(unit, status, options),
            "disable" => output.out = self.disable(unit, status, options),
            "start" => self.cluster.start_unit(&self.node, unit),
            "stop" => self.cluster.stop_unit(&self.node, unit),
            _ => self.cluster.restart_unit(&self.node, unit),
        }

        output.status = match verb {
            "status" | "is-active" if !status.is_running => NOT_RUNNING,
            "is-enabled" if !status.is_enabled => 1,
            _ => 0,
        };
        Ok(output)
    }

    fn enable(&mut self, unit: Unit, status: &UnitStatus, options: &Options<'_>) -> String {
        let mut text = String::new();
        if !status.is_enabled {
            self.cluster.enable_unit(&self.node, unit);
            let file = format!("{}.service", unit.name());
            text = format!("Created symlink {WANTS_DIRECTORY}/{file} → {UNIT_DIRECTORY}/{file}.\n");
        }

        if options.has("now") {
            self.cluster.start_unit(&self.node, unit);
        }
        text
    }

    fn disable(&mut self, unit: Unit, status: &UnitStatus, options: &Options<'_>) -> String {
        let mut text = String::new();
        if status.is_enabled {
            self.cluster.disable_unit(&self.node, unit);
            text = format!("Removed \"{WANTS_DIRECTORY}/{}.service\".\n", unit.name());
        }

        if options.has("now") {
            self.cluster.stop_unit(&self.node, unit);
        }
        text
    }

    fn list_units(&self) -> String {
        let mut text =
            String::from("UNIT               LOAD   ACTIVE     SUB          DESCRIPTION\n");
        for unit in Unit::ALL {
            let (name, description) = unit.title().split_once(" - ").unwrap_or_default();
            let State { active, sub } = State::of(&self.cluster.unit_status(&self.node, unit));
            text += &format!("{name:18} loaded {active:10} {sub:12} {description}\n");
        }
        text
    }

    fn list_unit_files(&self) -> String {
        let mut text = String::from("UNIT FILE          STATE\n");
        for unit in Unit::ALL {
            let name = format!("{}.service", unit.name());
            let status = self.cluster.unit_status(&self.node, unit);
            text += &format!("{name:18} {}\n", enablement(&status));
        }
        text
    }

    /// Returns the output of `systemctl status`.
    fn describe(&self, unit: Unit, status: &UnitStatus, line_count: Option<usize>) -> String {
        let State { active, sub } = State::of(status);
        let name = unit.name();
        let symbol = if active == "inactive" { '○' } else { '●' };
        let mut text = format!("{symbol} {}\n", unit.title());

        text += &format!(
            "     Loaded: loaded ({UNIT_DIRECTORY}/{name}.service; {}; preset: enabled)\n",
            enablement(status),
        );
        let drop_ins = status.loaded_files.iter().skip(1);
        for (directory, file) in drop_ins.filter_map(|(path, _)| path.rsplit_once('/')) {
            text += &format!("    Drop-In: {directory}\n             └─{file}\n");
        }

        text += &format!(
            "     Active: {active} ({sub}) since {}; {} ago\n",
            shell::commands::date(status.since, "%a %Y-%m-%d %H:%M:%S UTC"),
            in_words(self.cluster.now().since(status.since)),
        );
        let command = &status.command;
        if let Some(failure) = status.failure {
            text += &format!("    Process: ExecStart={command} ({failure})\n");
        } else if status.is_running {
            text += &format!("   Main PID: {} ({name})\n", status.pid);
            text +=
                &format!("     CGroup: /system.slice/{name}.service\n             └─{command}\n");
        }

        let mut lines = self.cluster.journal(&self.node);
        lines.retain(|line| line.unit == unit);
        let tail = &lines[lines.len().saturating_sub(line_count.unwrap_or(STATUS_LINES))..];
        text.push('\n');
        text.extend(tail.iter().map(|line| journalctl::render(line, &self.node)));
        text
    }
}

/// A unit's active state and substate.
struct State {
    active: &'static str,
    sub: &'static str,
}

impl State {
    fn of(status: &UnitStatus) -> State {
        match status.failure {
            Some(_) => State { active: "activating", sub: "auto-restart" },
            None if status.is_running => State { active: "active", sub: "running" },
            None => State { active: "inactive", sub: "dead" },
        }
    }
}

fn enablement(status: &UnitStatus) -> &'static str {
    if status.is_enabled { "enabled" } else { "disabled" }
}

fn cat(unit: Unit, status: &UnitStatus) -> Result<String, ToolOutput> {
    if status.files_on_disk.is_empty() {
        return Err(ToolOutput::error(format!("No files found for {}.service.", unit.name()), 1));
    }
    Ok(status.files_on_disk.iter().map(|(path, text)| format!("# {path}\n{text}\n")).collect())
}

fn not_found(name: &str) -> ToolOutput {
    let name = name.trim_end_matches(".service");
    ToolOutput::error(format!("Unit {name}.service could not be found."), NO_SUCH_UNIT)
}
