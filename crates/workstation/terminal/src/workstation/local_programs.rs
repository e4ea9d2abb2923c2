//! Runs the terminal's Node.js processes. A server listens on the terminal's `localhost`.
//!
//! Known deviations:
//! - The terminal has its own copy of the limits on guest code.
//! - A program reaches forwarded ports, but not `kubectl proxy`. Pods can't reach its servers.

use base::Instant;
use network::{IpAddr, Payload, Place, Reply};
use nodejs::{Programs, Quota, Resources, Sockets, Wire, limits};
use runtime::Requests;
use runtime::cpu::CpuAccount;

use super::sessions::{Sessions, advance_sessions};
use crate::access::{EXTERNAL_CLIENT_IP, LocalSender};
use crate::{ClusterAccess, Workstation};

/// The terminal's Node.js processes, and the machine that they run on.
#[derive(Clone, Default)]
pub struct LocalPrograms {
    /// The processes.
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
        let handler = self.programs.handler(place.at.port());
        if handler.is_some_and(|handler| handler.has_tls_mismatch(payload)) {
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

/// Lets the terminal's processes react to traffic, if `deliver` finds a receiver for it.
pub fn deliver_to_programs(
    cluster: &mut dyn ClusterAccess,
    deliver: &dyn Fn(&mut Programs) -> bool,
) {
    let local = cluster.workstation_mut().local_programs.as_mut();
    if local.is_some_and(|local| deliver(&mut local.programs)) {
        advance_sessions(cluster);
    }
}

/// Hands the traffic of the terminal's processes to the network.
pub(super) fn send_traffic(cluster: &mut dyn ClusterAccess) {
    let Some(local) = &mut cluster.workstation_mut().local_programs else { return };
    let segments = std::mem::take(&mut local.sockets).take_sent();

    for (id, call) in std::mem::take(&mut local.calls) {
        if let Some(mut call) = cluster.address_call("", call) {
            // A kept connection mustn't outlive its port forward.
            if is_to_localhost(&call) {
                call.over = None;
            }
            cluster.send_local_call(LocalSender::Programs, id, call);
        }
    }
    cluster.send_local_segments(LocalSender::Programs, segments);
}

fn is_to_localhost(call: &network::Call) -> bool {
    match &call.to {
        network::To::Name(name) => name == "localhost",
        network::To::Ip(ip) => ip.is_loopback(),
        network::To::Resolver => false,
    }
}

impl Workstation {
    /// Returns whether a program in the terminal listens on a port of `localhost`.
    pub fn has_local_server(&self, port: u16) -> bool {
        self.local_programs.as_ref().is_some_and(|local| local.programs.handler(port).is_some())
    }

    /// Passes Ctrl-C to a session's program, if it has a handler for SIGINT.
    pub(super) fn interrupt_nodejs(&mut self, session: usize) -> bool {
        self.local_programs.as_ref().is_some_and(|local| local.programs.handles("INT"))
            && self.sessions.processes.interrupt_program(session as u32)
    }
}

impl Sessions {
    /// Lets the Node.js processes handle their events.
    pub fn run_programs(&mut self, cluster: &mut dyn ClusterAccess) {
        let local = &mut cluster.workstation_mut().local_programs;
        let Some(mut local) = local.take_if(|local| !local.programs.is_empty()) else { return };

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

        let requests = self.with_shells(cluster, &mut |processes, world| {
            programs.run(processes, world, &mut resources);
        });

        // The user has seen the notices already.
        programs.report = Default::default();
        cluster.workstation_mut().local_programs = Some(local);
        self.abandon(&requests.ended, cluster);
    }

    /// Collects the Node.js processes' input and traffic after the shells have run. Returns when to run them again.
    pub fn settle_programs(&mut self, cluster: &mut dyn ClusterAccess) -> Option<Instant> {
        let now = cluster.now();
        let local = cluster.workstation_mut().local_programs.as_mut()?;
        let (programs, mut wire) = local.split();
        programs.exchange(&mut self.processes, &mut wire, now);
        programs.next_wake(now)
    }
}
