//! Runs Node.js programs as processes of a shell, in a container or in the terminal.
//!
//! This is the operating system under `web/nodejs/`, which has the event loop and Node.js's API. The two
//! exchange JSON: an event goes in, and host calls come out while the event is handled.
//!
//! Known deviations:
//! - An event runs at one instant. Its network traffic and its exit wait for its CPU time, but its output doesn't.
//! - A process uses [`limits::BASE_MEMORY`] plus the growth of its heap, and less under a limit below 64 MiB,
//!   which is an assumption.
//! - A process whose stdin is a pipe starts when that ends, or after two seconds, since a read can't block.
//! - There is no REPL, and SIGSTOP has no effect.

mod client;
mod command;
mod digest;
mod ending;
mod files;
mod launchers;
pub mod limits;
mod message;
mod npm;
mod packages;
mod process;
mod server;
mod sockets;
mod system;
#[cfg(test)]
mod tests;
mod wire;

use std::sync::Arc;

use base::{Duration, Instant, Str};
use network::{IpAddr, Protocol, Reply, Segment, Trace};
use shell::{Processes, World};
use software::server::{DefaultResponse, Requests, Server};

pub use command::{Installation, Launch, begin, is_launcher, knows, script_path, unsupported};
pub use ending::UncaughtError;
pub use launchers::uninstalled_launcher;
pub use limits::{Quota, Usage};
use process::NodeProcess;
pub use wire::{Handler, Sockets, Wire};

/// The Node.js processes of one shell process table.
///
/// In each step, call [`Programs::run`], then run the shell, then [`Programs::exchange`].
#[derive(Clone, Debug, Default)]
pub struct Programs {
    processes: Vec<NodeProcess>,
    /// The listening ports in the form of a described server, which also holds injected faults.
    server: Option<Box<Server>>,
    /// What the processes have to tell their owner, who takes it after each step.
    pub report: Report,
}

/// What has happened to a group of processes.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// The simulator's limits that they have reached, as clauses.
    pub limits: Vec<String>,
    /// Whether a process was killed for its memory.
    pub is_out_of_memory: bool,
    /// The error that ended a process in the latest step.
    pub error: Option<Arc<UncaughtError>>,
}

/// The machine that processes run on.
pub struct Resources<'a> {
    /// The IP address.
    pub ip: IpAddr,
    /// The ports that other programs listen on.
    pub taken: &'a [(u16, Protocol)],
    /// The account that CPU time is charged to.
    pub cpu: &'a mut dyn Cpu,
    /// The millicores that the processes can use.
    pub cpu_share: i64,
    /// The memory limit for all of the processes, in bytes.
    pub memory: i64,
    /// The simulator's limits. Its usage doesn't include these processes.
    pub quota: &'a mut Quota,
}

/// Accounts for the CPU time of processes, and throttles them. Limits are in millicores.
pub trait Cpu {
    /// Charges the CPU time of an event, and returns its throttling delay.
    fn serve(&mut self, now: Instant, cost: Duration, limit: i64) -> Duration;

    /// Charges the CPU time of a computation that keeps a process busy.
    fn compute(&mut self, now: Instant, cost: Duration, limit: i64);
}

impl Programs {
    /// Adds a process, which starts in the next step.
    pub fn launch(&mut self, launch: Launch, now: Instant) {
        self.processes.push(NodeProcess::new(launch, now));
    }

    /// Returns whether no process is left.
    pub fn is_empty(&self) -> bool {
        self.processes.is_empty()
    }

    /// Lets each process handle the events that it has CPU time for.
    pub fn run(
        &mut self,
        shell: &mut Processes,
        world: &mut World<'_>,
        resources: &mut Resources<'_>,
    ) {
        for index in 0..self.processes.len() {
            let mut process = self.processes.remove(index);
            let mut context = process::Context {
                shell,
                world,
                resources,
                others: &self.processes,
                report: &mut self.report,
            };
            process.run(&mut context);
            self.processes.insert(index, process);
        }
    }

    /// Collects signals and input from the shell, sends network traffic, and removes ended processes.
    pub fn exchange(&mut self, shell: &mut Processes, wire: &mut Wire<'_>, now: Instant) {
        let signals = shell.take_program_signals();
        self.processes.retain_mut(|process| {
            let id = process.launch.id;
            if process.busy_until <= now {
                process.sockets.flush(wire);
            }
            if !shell.waits_for(id) {
                process.sockets.reset_all(wire);
                return false;
            }

            if matches!(process.state, process::State::Stopped) {
                std::mem::take(&mut process.sockets).reset_all(wire);
            }

            for signal in signals.iter().filter(|signal| signal.id == id) {
                process.signal(signal, now);
            }
            process.read_input(shell);
            true
        });
        self.update_server();
    }

    /// Returns when to run again.
    pub fn next_wake(&self, now: Instant) -> Option<Instant> {
        self.processes.iter().filter_map(|process| process.next_wake(now)).min()
    }

    /// Accepts one request, or returns `None` if no process listens on its port.
    pub fn accept(&mut self, request: &Requests<'_>, wire: &mut Wire<'_>) -> Option<Reply> {
        self.processes.iter_mut().find_map(|process| process.sockets.accept(request, wire))
    }

    /// Delivers the result of a call. Returns `false` if no process waits for it.
    pub fn called(&mut self, socket: u64, trace: &Trace) -> bool {
        self.processes.iter_mut().any(|process| process.sockets.called(socket, trace))
    }

    /// Delivers a segment. Returns `false` if no process has the socket.
    pub fn received(&mut self, socket: u64, segment: &Segment) -> bool {
        self.processes.iter_mut().any(|process| process.sockets.received(socket, segment))
    }

    /// Returns whether any process has a handler for a signal, such as `INT`.
    pub fn handles(&self, signal: &str) -> bool {
        self.processes
            .iter()
            .flat_map(|process| &process.handled_signals)
            .any(|name| name == signal)
    }

    /// Describes the server on a TCP port.
    pub fn handler(&self, port: u16) -> Option<Handler> {
        let listener = self.listeners().find(|listener| listener.port == port)?;
        Some(Handler {
            is_loopback: listener.is_loopback,
            refuses_loopback: listener.refuses_loopback,
            certificate: listener.certificate.clone(),
        })
    }

    /// Returns the listening ports as a server, if there are any.
    pub fn server(&self) -> Option<&Server> {
        self.server.as_deref()
    }

    /// Like [`Programs::server`], for fault injection.
    pub fn server_mut(&mut self) -> Option<&mut Server> {
        self.server.as_deref_mut()
    }

    /// Returns the resident memory that real processes would have, in bytes.
    pub fn memory(&self) -> i64 {
        self.processes.iter().map(|process| process.memory).sum()
    }

    /// Returns what the processes count toward the [`Quota`].
    pub fn usage(&self) -> Usage {
        process::usage(&self.processes)
    }

    fn listeners(&self) -> impl Iterator<Item = &server::Listener> {
        self.processes.iter().flat_map(|process| &process.sockets.listeners)
    }

    fn update_server(&mut self) {
        let ports: Vec<_> =
            self.listeners().map(|listener| (listener.port, Protocol::Tcp)).collect();
        if ports.is_empty() {
            self.server = None;
            return;
        }

        let local = self.listeners().filter(|listener| listener.is_loopback);
        let loopback = local.map(|listener| listener.port).collect();
        let server =
            self.server.get_or_insert_with(|| Server::new(&[], DefaultResponse::Connects).into());
        server.ports = ports;
        server.loopback = loopback;
    }
}

/// Shortens a program's text to one line for an Event or a diagnosis.
fn excerpt(text: &str) -> Str {
    let line = text.lines().next().unwrap_or_default();
    line[..line.floor_char_boundary(200)].into()
}
