//! Detects port conflicts between containers that share a network namespace.

use network::Protocol;

use super::Machine;
use crate::Server;

impl Machine {
    /// Returns a port of `server` that is already in use in the Pod's network namespace, which may
    /// be the host's.
    pub fn taken(&self, uid: &str, index: usize, server: &Server) -> Option<(u16, Protocol)> {
        let sandbox = self.pod(uid)?;
        let shared = self.pods().filter(|(other, pod)| {
            other.as_str() == uid || sandbox.host_network && pod.host_network && pod.ready
        });
        let others = shared.flat_map(|(other, pod)| {
            let slots = pod.slots.iter().enumerate();
            slots.filter(move |(at, _)| other.as_str() != uid || *at != index)
        });
        let running =
            others.filter_map(|(_, slot)| slot.current.as_deref().filter(|c| c.running()));
        let busy: Vec<&Server> = running.filter_map(|container| container.any_server()).collect();
        let mut wanted = server.ports.iter().copied();
        wanted.find(|(port, protocol)| busy.iter().any(|other| other.listens(*port, *protocol)))
    }
}
