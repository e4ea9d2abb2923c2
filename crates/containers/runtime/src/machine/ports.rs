//! Detects port conflicts between containers that share a network namespace.

use network::Protocol;
use software::server::Server;

use super::Machine;

impl Machine {
    /// Returns a port of `server` that is already in use in the Pod's network namespace, which may
    /// be the host's.
    pub fn taken(&self, uid: &str, index: usize, server: &Server) -> Option<(u16, Protocol)> {
        let sandbox = self.pod(uid)?;
        let siblings = sandbox.slots.iter().enumerate().filter(|(at, _)| *at != index);
        let neighbors = sandbox.host_network.then(|| self.pods()).into_iter().flatten();
        let on_host = neighbors
            .filter(|(other, pod)| other.as_str() != uid && pod.host_network && pod.ready)
            .flat_map(|(_, pod)| &pod.slots);
        let others = siblings.map(|(_, slot)| slot).chain(on_host);
        let running = others.filter_map(|slot| slot.current.as_deref().filter(|c| c.running()));
        let busy: Vec<&Server> = running.filter_map(|container| container.any_server()).collect();
        let mut wanted = server.ports.iter().copied();
        wanted.find(|port| busy.iter().any(|other| other.ports.contains(port)))
    }
}
