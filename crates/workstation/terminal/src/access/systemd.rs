//! Access to a node's systemd and its journal.

use base::{Instant, Str};

/// One of a node's services.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// `containerd.service`
    Containerd,
    /// `kubelet.service`
    Kubelet,
}

impl Unit {
    /// All units, in the order in which they start.
    pub const ALL: [Unit; 2] = [Unit::Containerd, Unit::Kubelet];

    /// Parses a name, with or without `.service`.
    pub fn parse(name: &str) -> Option<Unit> {
        Unit::ALL.into_iter().find(|unit| unit.name() == name.trim_end_matches(".service"))
    }

    /// Returns the name without `.service`.
    pub fn name(self) -> &'static str {
        match self {
            Unit::Containerd => "containerd",
            Unit::Kubelet => "kubelet",
        }
    }

    /// Returns the unit's name and description, as systemd prints them.
    pub fn title(self) -> &'static str {
        match self {
            Unit::Containerd => "containerd.service - containerd container runtime",
            Unit::Kubelet => "kubelet.service - kubelet: The Kubernetes Node Agent",
        }
    }
}

/// The paths and contents of a unit file and its drop-ins, in the order they apply.
pub type UnitFiles = Vec<(String, Str)>;

/// What systemd knows about a unit.
#[derive(Clone, Debug)]
pub struct UnitStatus {
    /// Whether its process is running.
    pub is_running: bool,
    /// The PID of that process, or of the latest one.
    pub pid: u32,
    /// How its last start ended, such as `code=exited, status=1/FAILURE`, while systemd keeps retrying.
    pub failure: Option<&'static str>,
    /// Whether it starts at boot.
    pub is_enabled: bool,
    /// When it last started or stopped.
    pub since: Instant,
    /// Its files as of the last reload.
    pub loaded_files: UnitFiles,
    /// Its files as they are now.
    pub files_on_disk: UnitFiles,
    /// Its `ExecStart`, with the variables as they were at its latest start.
    pub command: String,
}

/// An entry of a node's journal.
#[derive(Clone, Debug)]
pub struct JournalLine {
    /// When it was written.
    pub at: Instant,
    /// The unit that it belongs to.
    pub unit: Unit,
    /// Whether systemd wrote the line about the unit, instead of the unit's own program.
    pub is_from_systemd: bool,
    /// The PID of the process that wrote it.
    pub pid: u32,
    /// The message.
    pub text: Str,
}

/// The systemd of each node. Every method needs a node that exists.
pub trait SystemdAccess {
    /// Returns whether a unit's process is running.
    fn is_unit_running(&self, node: &str, unit: Unit) -> bool;

    /// Returns a unit's status.
    fn unit_status(&self, node: &str, unit: Unit) -> UnitStatus;

    /// Returns a node's journal, oldest first.
    fn journal(&self, node: &str) -> Vec<JournalLine>;

    /// Reads the unit files again.
    fn reload_units(&mut self, node: &Str);

    /// Starts a unit, unless it's running.
    fn start_unit(&mut self, node: &Str, unit: Unit);

    /// Stops a unit, and any attempts to restart it.
    fn stop_unit(&mut self, node: &Str, unit: Unit);

    /// Stops a unit and starts it again.
    fn restart_unit(&mut self, node: &Str, unit: Unit);

    /// Makes a unit start at boot.
    fn enable_unit(&mut self, node: &Str, unit: Unit);

    /// Makes a unit stay stopped at boot.
    fn disable_unit(&mut self, node: &Str, unit: Unit);
}
