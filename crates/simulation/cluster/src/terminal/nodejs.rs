//! Runs `node`, `npm` and `yarn` in the terminal. A server listens on the terminal's `localhost`.
//!
//! Known deviations:
//! - The terminal has its own copy of the limits on guest code.
//! - A program reaches forwarded ports, but not `kubectl proxy`. Pods can't reach its servers.

use network::{IpAddr, Journey, Payload, Place, Reply};
use runtime::Requests;
use runtime::cpu::CpuAccount;
use runtime::nodejs::{self, Installation, Programs, Quota, Resources, Wire, limits};
use runtime::sockets::Sockets;

use super::*;
use crate::Pid;
use crate::traffic::{Client, EXTERNAL_CLIENT_IP};

/// Stands for the terminal where a socket or a call names a node's kubelet.
pub(crate) const TERMINAL_PID: Pid = Pid::MAX - 1;

/// The terminal's Node.js processes, and the machine that they run on.
#[derive(Clone, Default)]
pub(crate) struct LocalPrograms {
    pub programs: Programs,
    sockets: Sockets,
    calls: Vec<(u64, network::Call)>,
    next_call: u64,
    cpu: CpuAccount,
    quota: Quota,
}

impl LocalPrograms {
    /// Accepts a request to `localhost`. The process handles it when the terminal runs next.
    pub fn answer(&mut self, place: &Place, client: IpAddr, payload: &Payload) -> Reply {
        if self.programs.handler(place.at.port()).is_some_and(|it| it.has_tls_mismatch(payload)) {
            return Reply::Reset;
        }

        let request =
            Requests { at: place.at, protocol: place.protocol, client, payload, count: 1 };
        let (programs, mut wire) = self.split();
        programs.accept(&request, &mut wire).unwrap_or(Reply::NotListening)
    }

    fn split(&mut self) -> (&mut Programs, Wire<'_>) {
        let LocalPrograms { programs, sockets, calls, next_call, .. } = self;
        (programs, Wire { calls, next_call, sockets })
    }
}

impl Cluster {
    /// Starts a command that comes with Node.js. Returns `None` for any other.
    pub(super) fn start_nodejs(
        &mut self,
        name: &str,
        ask: &Ask<'_>,
        files: &mut Files<'_>,
    ) -> Option<ProgramAction> {
        if files.root.is_some() || self.quota.guesses_code {
            return None;
        }
        if !nodejs::knows(name) {
            let is_in_npm_script = ask.process.get("npm_lifecycle_event").is_some();
            let is_from_package = name == "npx" || is_in_npm_script && !terminal::knows(name);
            let feature = format!("the programs of npm packages, such as {name}");
            return is_from_package.then(|| failed(nodejs::unsupported(&feature), 127));
        }

        let mut launches = Vec::new();
        let installation = Installation { has_init: true, ..Installation::default() };
        let action = nodejs::begin(ask, installation, files, &mut launches);
        for launch in launches {
            self.has_run_code = true;
            self.local_programs.get_or_insert_default().programs.launch(launch, self.now);
        }
        Some(action.unwrap_or_else(|feature| failed(nodejs::unsupported(&feature), 1)))
    }

    /// Lets the terminal's processes react to traffic, if `deliver` finds a receiver for it.
    pub(crate) fn deliver_to_terminal(&mut self, deliver: &dyn Fn(&mut Programs) -> bool) {
        if self.local_programs.as_mut().is_some_and(|local| deliver(&mut local.programs)) {
            self.advance_session(0);
        }
    }

    /// Passes Ctrl-C to a session's program, if it has a handler for SIGINT.
    pub(super) fn interrupt_nodejs(&mut self, session: usize) -> bool {
        self.local_programs.as_ref().is_some_and(|local| local.programs.handles("INT"))
            && self.terminals.processes.interrupt_program(session as u32)
    }
}

impl Terminals {
    /// Lets the Node.js processes handle their events.
    pub(super) fn run_programs(&mut self, cluster: &mut Cluster) {
        let Some(mut local) = cluster.local_programs.take_if(|local| !local.programs.is_empty())
        else {
            return;
        };
        let LocalPrograms { programs, cpu, quota, .. } = &mut *local;
        let forwarded: Vec<_> =
            self.home.ports.iter().map(|port| (port.number, network::Protocol::Tcp)).collect();
        let mut resources = Resources {
            ip: EXTERNAL_CLIENT_IP,
            taken: &forwarded,
            cpu,
            cpu_share: 1_000,
            // Only the simulator's own limits apply.
            memory: 8 * limits::CLUSTER_MEMORY_MAX,
            quota,
        };

        let mut host = Shells::new(cluster);
        self.with(&mut host, |processes, world| programs.run(processes, world, &mut resources));
        let Shells { ended, .. } = host;

        // The user has seen the notices already.
        programs.report = Default::default();
        cluster.local_programs = Some(local);
        self.abandon(&ended, cluster);
    }

    /// Collects the Node.js processes' input and traffic after the shells have run. Returns when to run them again.
    pub(super) fn settle_programs(&mut self, cluster: &mut Cluster) -> Option<Instant> {
        let local = cluster.local_programs.as_mut()?;
        let (programs, mut wire) = local.split();
        programs.exchange(&mut self.processes, &mut wire, cluster.now);
        programs.next_wake(cluster.now)
    }
}

impl Cluster {
    /// Hands the traffic of the terminal's processes to the network.
    pub(super) fn send_local_traffic(&mut self) {
        let Some(local) = &mut self.local_programs else { return };
        let segments = std::mem::take(&mut local.sockets).take_sent();

        for (id, call) in std::mem::take(&mut local.calls) {
            let Some(call) = self.call_from("", call) else { continue };
            let client = Client::Process { pid: TERMINAL_PID, epoch: 0, id };
            let journey = Box::new(Journey::new(call, self.now));
            self.queue.schedule(self.now, Event::Call { client, journey });
        }
        self.send_segments(TERMINAL_PID, segments);
    }

    /// Returns whether a program in the terminal listens on a port of `localhost`.
    pub fn has_local_server(&self, port: u16) -> bool {
        self.local_programs.as_ref().is_some_and(|local| local.programs.handler(port).is_some())
    }
}
