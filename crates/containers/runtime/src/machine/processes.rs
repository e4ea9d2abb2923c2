//! The processes of a node's Pods as the node sees them, with their ports and signals.
//!
//! Known deviations:
//! - A container's main process has all of its CPU and memory usage, and all of its ports.
//! - Except for the control plane's, a server that is bound to the node's address is listed on all.
//! - Shims, pause processes and a server's workers are only listed.

use core::net::{IpAddr, Ipv4Addr};

use base::path::base_name;
use base::{Duration, Instant, Str, lit};
use network::Protocol;

use super::Machine;
use crate::components::listen_addresses;
use crate::container::{Container, Sandbox};
use crate::node_files::{SOCKET, sandbox_id};

/// The PID of systemd, which is the parent of the services and the shims.
pub const SYSTEMD_PID: u32 = 1;
/// The first PID of a sandbox. The node's services have lower ones.
const FIRST_PID: u32 = 1_214;
/// The number of PIDs that each sandbox and container gets. A long script reuses them.
const PIDS_EACH: u32 = 211;
/// The number of such ranges below `kernel.pid_max`.
const RANGES_MAX: u32 = 19_000;

/// A process of a node.
#[derive(Clone, Debug)]
pub struct NodeProcess {
    /// The process ID.
    pub pid: u32,
    /// The parent's process ID.
    pub parent: u32,
    /// The user's name or ID.
    pub user: Str,
    /// The command line.
    pub command: Str,
    /// The start time.
    pub started: Instant,
    /// The CPU time used since then.
    pub cpu_time: Duration,
    /// The CPU usage in the last seconds.
    pub millicores: i64,
    /// The resident memory.
    pub memory_bytes: i64,
    /// The ports that it listens on in the node's network namespace.
    pub listeners: Vec<Listener>,
    /// Where it runs, if it's a container's process that handles signals.
    pub container: Option<ContainerProcess>,
}

/// A listening socket.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Listener {
    /// The port.
    pub port: u16,
    /// The protocol.
    pub protocol: Protocol,
    /// The address that it's bound to, which is `0.0.0.0` for all.
    pub address: IpAddr,
}

/// Identifies a process in a container.
#[derive(Clone, Debug)]
pub struct ContainerProcess {
    pod_uid: Str,
    index: usize,
    /// The PID in the container's own namespace.
    pid: u32,
}

/// A signal that can be sent from a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Signal {
    /// SIGTERM
    Term,
    /// SIGKILL
    Kill,
}

impl NodeProcess {
    /// Creates an idle process of root.
    pub fn new(pid: u32, parent: u32, command: Str, started: Instant) -> NodeProcess {
        NodeProcess {
            pid,
            parent,
            user: lit!("root"),
            command,
            started,
            cpu_time: Duration::ZERO,
            millicores: 0,
            memory_bytes: 0,
            listeners: Vec::new(),
            container: None,
        }
    }

    /// Returns the name of the executable.
    pub fn program(&self) -> &str {
        match self.command.as_str() {
            "/sbin/init" => "systemd",
            command => base_name(command.split([' ', ':']).next().unwrap_or_default()),
        }
    }

    /// Returns the name in `/proc/PID/comm`, which the kernel limits to 15 bytes.
    pub fn short_name(&self) -> &str {
        let program = self.program();
        &program[..program.floor_char_boundary(15)]
    }
}

impl Listener {
    /// Creates a TCP socket for all addresses.
    pub fn tcp(port: u16) -> Listener {
        Listener { port, protocol: Protocol::Tcp, address: Ipv4Addr::UNSPECIFIED.into() }
    }

    /// Creates a TCP socket for `127.0.0.1`.
    pub fn loopback(port: u16) -> Listener {
        Listener { address: Ipv4Addr::LOCALHOST.into(), ..Listener::tcp(port) }
    }
}

impl Machine {
    /// Returns the processes of all running sandboxes and containers.
    #[cold]
    pub fn processes(&self, now: Instant) -> Vec<NodeProcess> {
        let mut processes = Vec::new();
        for (uid, sandbox) in self.pods().filter(|(_, sandbox)| sandbox.ready) {
            let shim = sandbox.shim_pid;
            let id = sandbox_id(uid);
            let command = format!(
                "/usr/bin/containerd-shim-runc-v2 -namespace k8s.io -id {id} -address {SOCKET}"
            );
            processes.push(NodeProcess::new(shim, SYSTEMD_PID, command.into(), sandbox.created));

            let pause = NodeProcess::new(shim + 1, shim, lit!("/pause"), sandbox.created);
            processes.push(NodeProcess { user: lit!("65535"), ..pause });

            for index in 0..sandbox.slots.len() {
                processes.extend(self.container_processes(uid, sandbox, index, now));
            }
        }
        processes
    }

    fn container_processes(
        &self,
        uid: &Str,
        sandbox: &Sandbox,
        index: usize,
        now: Instant,
    ) -> Vec<NodeProcess> {
        let Some(container) = self.container(uid, index).filter(|it| it.running()) else {
            return Vec::new();
        };
        let main_pid = container.set.first_pid;
        let on_node = |pid: u32| container.node_pid + pid.saturating_sub(main_pid) % PIDS_EACH;

        let mut processes = Vec::new();
        for row in container.process_rows() {
            let parent = if row.parent < main_pid { sandbox.shim_pid } else { on_node(row.parent) };
            let started = row.started.max(container.started);
            let mut process = NodeProcess::new(on_node(row.pid), parent, row.name, started);
            if let Some(user) = row.user.filter(|user| user.as_str() != "0") {
                process.user = user;
            }
            if container.handles_signals(row.pid) {
                process.container =
                    Some(ContainerProcess { pod_uid: uid.clone(), index, pid: row.pid });
            }

            if row.pid == main_pid {
                process.cpu_time = container.cpu_time(now);
                process.millicores = container.recent_cpu(now, self.cpu_level);
                process.memory_bytes = container.memory_used();
                if sandbox.host_network {
                    process.listeners = listeners(container, &process.command, now);
                }
            }
            processes.push(process);
        }
        processes
    }

    /// Sends a signal from the node to a container's process.
    pub fn signal(&mut self, process: &ContainerProcess, signal: Signal, now: Instant) {
        self.with_container(&process.pod_uid, process.index, now, |container, host| {
            let is_main = process.pid == container.set.first_pid;
            match signal {
                Signal::Kill if is_main => container.end(now, 137, ""),
                Signal::Term if is_main => container.terminate(host),
                Signal::Kill => container.receive_signal(process.pid, lit!("KILL"), now),
                Signal::Term => container.receive_signal(process.pid, lit!("TERM"), now),
            }
        });
    }

    /// Returns the first of the PIDs for a new sandbox or container.
    pub(super) fn reserve_pids(&mut self) -> u32 {
        let range = self.pid_reservations;
        self.pid_reservations = (range + 1) % RANGES_MAX;
        FIRST_PID + range * PIDS_EACH
    }
}

/// Returns the sockets of a container's servers that have finished starting.
fn listeners(container: &Container, command: &str, now: Instant) -> Vec<Listener> {
    let words: Vec<&str> = command.split(' ').collect();
    let is_component = container.log.component.is_some();

    let mut listeners = Vec::new();
    for server in container.servers() {
        for &(port, protocol) in &server.ports {
            if container.starting_on(port, now).is_some() {
                continue;
            }

            let is_loopback = server.loopback.iter().any(|bound| [0, port].contains(bound));
            let default = if is_loopback { Ipv4Addr::LOCALHOST } else { Ipv4Addr::UNSPECIFIED };
            let from_flags = if is_component { listen_addresses(&words, port) } else { None };
            for address in from_flags.unwrap_or_else(|| vec![default.into()]) {
                let listener = Listener { port, protocol, address };
                if !listeners.contains(&listener) {
                    listeners.push(listener);
                }
            }
        }
    }
    listeners
}
