//! Tracks which container owns each socket, and resets the sockets of those that exit.

use base::{Instant, Str};
use network::{Protocol, Segment, SocketAddr};
use nodejs::Handler;

use super::Machine;
use crate::container::Container;

/// The container at one end of a connection.
#[derive(Clone, Debug)]
pub(super) struct Owner {
    uid: Str,
    index: usize,
    is_server: bool,
}

impl Machine {
    /// Delivers a segment to the container that owns a socket.
    pub fn received(&mut self, socket: u64, segment: &Segment, now: Instant) {
        let Some(owner) = self.socket_owners.get(&socket).cloned() else { return };
        if segment.closes(!owner.is_server) {
            self.socket_owners.remove(&socket);
        }
        self.with_container(&owner.uid, owner.index, now, |container, host| {
            container.received(socket, segment, host);
        });
    }

    /// Returns the guest code that listens on an address, without running it.
    pub fn handler_at(&self, at: SocketAddr, protocol: Protocol) -> Option<Handler> {
        if !self.has_run_code || protocol != Protocol::Tcp {
            return None;
        }
        let uids = self.pods_at(at.ip())?;
        let mut containers = uids.iter().flat_map(|uid| self.containers_of(uid));
        containers.find_map(|container| container.handler(at.port()))
    }

    /// Returns whether any container on the node has run guest code.
    pub fn has_run_code(&self) -> bool {
        self.has_run_code
    }

    /// Returns whether one of a Pod's containers has a live guest process.
    pub fn runs_code(&self, uid: &str) -> bool {
        self.has_run_code && self.containers_of(uid).any(Container::runs_code)
    }

    /// Returns whether guest code may have left segments, calls or an exit to be collected.
    pub fn has_output_of_code(&self) -> bool {
        self.has_run_code
            && !(self.sockets.sent().is_empty()
                && self.outgoing.is_empty()
                && self.ended.is_empty())
    }

    fn containers_of(&self, uid: &str) -> impl Iterator<Item = &Container> {
        let slots = self.pods.get(uid).into_iter().flat_map(|pod| &pod.slots);
        slots.filter_map(|slot| slot.current.as_deref())
    }

    /// Keeps a call's socket open for the rest of its response, unless the caller is gone.
    pub(super) fn open_client_socket(&mut self, call: u64) {
        let caller = self.calls.get(&call).filter(|(uid, index, id)| {
            let container = self.container(uid, *index);
            container.is_some_and(|container| container.id == *id && container.running())
        });
        match caller.cloned() {
            Some((uid, index, _)) => {
                self.socket_owners.insert(call, Owner { uid, index, is_server: false });
            }
            None => self.sockets.send(call, Segment::Reset),
        }
    }

    /// Records the sockets that a container has just accepted, and forgets those that it has closed
    /// with the segments from `first_segment` on.
    pub(super) fn track_sockets(&mut self, uid: &Str, index: usize, first_segment: usize) {
        while let Some(socket) = self.sockets.pop_accepted() {
            self.socket_owners.insert(socket, Owner { uid: uid.clone(), index, is_server: true });
        }

        for (socket, segment) in &self.sockets.sent()[first_segment..] {
            let is_server = self.socket_owners.get(socket).is_some_and(|owner| owner.is_server);
            if segment.closes(is_server) {
                self.socket_owners.remove(socket);
                self.calls.remove(socket);
            }
        }
    }

    /// Resets a container's connections, as the kernel does when its processes exit.
    pub(super) fn reset_sockets(&mut self, uid: &str, index: usize) {
        let open = self.socket_owners.iter().map(|(id, owner)| (*id, &owner.uid, owner.index));
        let calls = self.calls.iter().map(|(id, (uid, index, _))| (*id, uid, *index));
        let owned = open.chain(calls).filter(|(_, pod, slot)| *pod == uid && *slot == index);
        let mut sockets: Vec<u64> = owned.map(|(socket, ..)| socket).collect();
        base::sort::by_key(&mut sockets, |socket| *socket);

        for socket in sockets {
            self.socket_owners.remove(&socket);
            self.sockets.send(socket, Segment::Reset);
        }
    }
}
