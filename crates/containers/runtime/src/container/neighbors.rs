//! PID namespaces: the processes that a container sees beside those of its shell, and what it does
//! to them.
//!
//! Known deviations:
//! - With `hostPID`, the node's tools list its processes, and signal them for root. `/proc` and `$$`
//!   still describe the container alone.
//! - A server's workers are only listed. They ignore signals, and keep their PIDs after a reload.
//! - Each container numbers its processes in a range of its own, which a long script can outgrow.

use std::borrow::Cow;

use base::{Instant, Str};
use shell::commands::ProcessRow;
use shell::files::{Mount, Node, Tree, below};
use software::server::Server;

use super::{Container, Process, Settings, Slot};
use crate::kernel::{Kernel, PARAMETERS};
use crate::process_table::RunningServer;
use crate::rootfs::process_files::{inside_root, split};

/// The bit of `CAP_SYS_PTRACE`, which lets root inspect any process.
const SYS_PTRACE: u64 = 1 << 19;
/// How far after its master's PID those of the workers begin.
const WORKER_PID_OFFSET: u32 = 28;
const WORKERS_MAX: usize = 64;

/// The PID namespace that a container joins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PidNamespace {
    /// A new one, in which its main process has PID 1.
    Own,
    /// The Pod's (`shareProcessNamespace`), in which the pause process has PID 1.
    Pod,
    /// That of the container with this index (`targetContainerName`).
    Of(usize),
}

impl PidNamespace {
    /// Returns the PID of the main process of the container with this index.
    pub fn first_pid(self, index: usize) -> u32 {
        if self == PidNamespace::Own { 1 } else { 7 + 1_000 * index as u32 }
    }

    /// Returns a value that is equal for the containers of one namespace.
    fn identity(self, index: usize) -> PidNamespace {
        if self == PidNamespace::Own { PidNamespace::Of(index) } else { self }
    }
}

/// What a running container shares with its Pod and its node.
#[derive(Default)]
pub struct Surroundings<'a> {
    /// The Pod's containers before and after this one.
    pub siblings: [&'a [Slot]; 2],
    /// The kernel's settings.
    pub kernel: Kernel,
    /// The size of the node's disk, if it's known.
    pub disk_bytes: Option<u64>,
    /// Receives what the container does to them.
    pub effects: Vec<Effect>,
}

/// A change that a container makes outside itself.
pub enum Effect {
    /// Sets the kernel parameter with this key.
    Parameter(Str, Node),
    /// Stores a file, by its key, in the container with this index.
    File(usize, Str, Node),
    /// Sends a signal to a PID of the container with this index.
    Signal(usize, u32, Str),
}

/// Another running container in the same PID namespace.
pub struct Neighbor<'a> {
    pub(crate) index: usize,
    pub(crate) container: &'a Container,
    pub(crate) processes: Vec<ProcessRow>,
    /// Whether the kernel's ptrace check allows reading its files and variables.
    pub(crate) is_accessible: bool,
}

/// Returns the neighbors of a container with these settings.
pub(super) fn of<'a>(settings: &Settings, siblings: [&'a [Slot]; 2]) -> Vec<Neighbor<'a>> {
    let [before, after] = siblings;
    let namespace = settings.pid_namespace.identity(before.len());

    let mut neighbors = Vec::new();
    for (index, slot) in before.iter().enumerate().chain((before.len() + 1..).zip(after)) {
        if let Some(container) = slot.current.as_deref()
            && container.running()
            && container.set.pid_namespace.identity(index) == namespace
        {
            let is_accessible = may_inspect(settings, &container.set);
            let processes = container.process_rows();
            neighbors.push(Neighbor { index, container, processes, is_accessible });
        }
    }
    neighbors
}

fn may_inspect(caller: &Settings, target: &Settings) -> bool {
    let is_same_user = caller.user.uid == target.user.uid;
    if caller.user.uid != 0 {
        return is_same_user;
    }

    let has_its_capabilities = target.capabilities & !caller.capabilities == 0;
    caller.capabilities & SYS_PTRACE != 0 || is_same_user && has_its_capabilities
}

/// Returns the neighbor that runs a process, and the process.
pub(crate) fn find<'a>(
    neighbors: &'a [Neighbor<'a>],
    pid: u32,
) -> Option<(&'a Neighbor<'a>, &'a ProcessRow)> {
    neighbors.iter().find_map(|neighbor| {
        Some((neighbor, neighbor.processes.iter().find(|process| process.pid == pid)?))
    })
}

/// Returns a container's mounts, and those of its neighbors below `/proc/PID/root`.
pub(super) fn mounts<'a>(settings: &'a Settings, neighbors: &[Neighbor<'_>]) -> Cow<'a, [Mount]> {
    let mut mounts = Cow::Borrowed(settings.mounts.as_slice());
    for neighbor in neighbors.iter().filter(|neighbor| neighbor.is_accessible) {
        for process in &neighbor.processes {
            for mount in &neighbor.container.set.mounts {
                let path = format!("/proc/{}/root{}", process.pid, mount.path).into();
                mounts.to_mut().push(Mount { path, ..mount.clone() });
            }
        }
    }
    mounts
}

/// Turns what a container has written below `/proc` into effects, and removes it from its layer.
pub(super) fn collect_writes(
    layer: &mut Tree,
    neighbors: &[Neighbor<'_>],
    effects: &mut Vec<Effect>,
) {
    let paths: Vec<String> =
        below(layer, "proc/").map(|(rest, _)| format!("/proc/{rest}")).collect();

    for path in paths {
        let key = &path[1..];
        let Some(node) = layer.remove(key) else { continue };
        if key.starts_with(PARAMETERS) && node.text().is_some() {
            effects.push(Effect::Parameter(key.into(), node));
        } else if let Some((pid, file)) = split(&path)
            && let Some(inner) = inside_root(file).and_then(|inner| inner.strip_prefix('/'))
            && let Some((neighbor, _)) = find(neighbors, pid)
        {
            effects.push(Effect::File(neighbor.index, inner.into(), node));
        }
    }
}

/// Renames the processes of the servers that have workers, and adds the workers.
pub(crate) fn add_workers(
    rows: &mut Vec<ProcessRow>,
    settings: &Settings,
    main: Option<&Server>,
    others: &[RunningServer],
) {
    let main = main.map(|server| (settings.first_pid, server));
    let others = others.iter().map(|running| (running.pid, &*running.server));

    for (pid, server) in main.into_iter().chain(others) {
        let Some(titles) = &server.processes else { continue };

        // A server that hasn't replaced its shell is listed as that shell's child.
        let is_child =
            |row: &ProcessRow| row.parent == pid && titles.master.ends_with(row.name.as_str());
        let child = rows.iter().position(is_child);
        let Some(at) = child.or_else(|| rows.iter().position(|row| row.pid == pid)) else {
            continue;
        };
        rows[at].name = titles.master.clone();
        let ProcessRow { pid: master, started, .. } = rows[at];

        let cpus = ((settings.node.0 + 999) / 1_000) as usize;
        let count = titles.worker_count.unwrap_or(cpus).min(WORKERS_MAX);
        let is_free = |pid: &u32| rows.iter().all(|row| row.pid != *pid);
        let pids: Vec<u32> = (master + WORKER_PID_OFFSET..).filter(is_free).take(count).collect();
        for pid in pids {
            let user = (settings.user.uid == 0).then(|| titles.worker_user.clone());
            let worker = ProcessRow::new(pid, master, titles.worker.clone());
            rows.push(ProcessRow { user, started, ..worker });
        }
    }
}

/// Adds the processes of the neighbors, and the pause process if the namespace is the Pod's.
pub(crate) fn add_processes(
    rows: &mut Vec<ProcessRow>,
    settings: &Settings,
    neighbors: &[Neighbor<'_>],
) {
    if settings.pid_namespace == PidNamespace::Pod {
        let user = Some(base::lit!("65535"));
        rows.push(ProcessRow { user, ..ProcessRow::new(1, 0, base::lit!("/pause")) });
    }
    rows.extend(neighbors.iter().flat_map(|neighbor| &neighbor.processes).cloned());
    base::sort::by_key(rows, |row| row.pid);
}

impl Container {
    /// Returns whether a PID is that of a process that handles signals, which a server's worker doesn't.
    pub(crate) fn handles_signals(&self, pid: u32) -> bool {
        let mut rows = self.process_table.iter().flat_map(|table| table.processes.rows());
        pid == self.set.first_pid || rows.any(|row| row.pid == pid)
    }

    /// Returns the container's processes as its neighbors and its node see them.
    pub(crate) fn process_rows(&self) -> Vec<ProcessRow> {
        let table = self.process_table.as_deref();
        let mut rows = match table {
            Some(table) => table.processes.rows(),
            None => {
                let main = ProcessRow::new(self.set.first_pid, 0, self.set.title.clone());
                vec![ProcessRow { started: self.started, ..main }]
            }
        };

        let main = if let Process::Server(server) = &self.process { Some(&**server) } else { None };
        add_workers(&mut rows, &self.set, main, table.map_or(&[][..], |table| &table.servers[..]));
        for row in &mut rows {
            row.user.get_or_insert_with(|| self.set.user.uid.to_string().into());
        }
        rows
    }

    /// Takes a signal from a neighbor or the node, and handles it at the time `at`.
    pub(crate) fn receive_signal(&mut self, pid: u32, signal: Str, at: Instant) {
        self.process_table().received_signals.push((pid, signal));
        self.wake = Some(self.wake.map_or(at, |wake| wake.min(at)));
    }
}
