//! Routes incoming requests to the container that listens on their address and port.

use std::sync::Arc;

use base::{Instant, Str};
use network::{IpAddr, Payload, Protocol, Refusal, Reply, SocketAddr};
use software::server::error_log::{ErrorEntry, Flavor};
use software::server::{Requests, Row};

use super::Machine;
use crate::container::Container;

impl Machine {
    /// Delivers a request to the process that listens on an address and port, and returns its
    /// reply.
    pub fn answer(
        &mut self,
        ip: IpAddr,
        port: u16,
        protocol: Protocol,
        client: IpAddr,
        payload: &Payload,
        now: Instant,
    ) -> Reply {
        let batch = Requests { at: SocketAddr::new(ip, port), protocol, client, payload, count: 1 };
        let mut answer = Reply::Lost;
        self.answer_batch(&batch, now, &mut |reply| answer = reply);
        answer
    }

    /// Returns the UID of the host-network Pod that listens on a port.
    pub fn host_pod_on(&self, port: u16, protocol: Protocol) -> Option<&Str> {
        self.host_pods.iter().find(|uid| {
            let slots = self.pods.get(uid).into_iter().flat_map(|pod| &pod.slots);
            let mut servers = slots.filter_map(|slot| slot.current.as_ref()?.any_server());
            servers.any(|server| server.ports.contains(&(port, protocol)))
        })
    }

    /// Returns whether the configuration of the server at an address says that it has no TLS.
    pub fn is_plain_port(&self, at: SocketAddr) -> bool {
        let uids = self.pods_at(at.ip()).unwrap_or_default();
        let slots = uids.iter().filter_map(|uid| self.pods.get(uid)).flat_map(|pod| &pod.slots);
        let mut servers = slots.filter_map(|slot| slot.current.as_ref()?.any_server());
        servers.any(|server| server.has_tls(at.port()) == Some(false))
    }

    /// Returns whether the server at an address may call another one before it responds.
    pub fn may_relay(&self, at: SocketAddr, protocol: Protocol) -> bool {
        let mut servers = self.containers_at(at.ip()).flat_map(|container| container.servers());
        servers.any(|server| {
            let later_rows = server.triggers.iter().flat_map(|trigger| &trigger.rows);
            let mut rows = server.rows.iter().chain(later_rows);
            server.listens(at.port(), protocol) && (server.store.is_some() || rows.any(Row::relays))
        })
    }

    /// Returns why the server at an address refused its latest request, if it did.
    pub fn last_refusal(&self, at: SocketAddr) -> Option<Arc<Refusal>> {
        let mut containers = self.containers_at(at.ip());
        containers.find(|it| it.binds(at.port(), Protocol::Tcp))?.last_refusal.clone()
    }

    /// Describes a port that has refused a connection.
    #[cold]
    pub fn closed_port(&self, at: SocketAddr, protocol: Protocol) -> Refusal {
        let port = at.port();
        let mut is_loopback = self.handler_at(at, protocol).is_some_and(|it| it.is_loopback);
        let mut open = Vec::new();
        for server in self.containers_at(at.ip()).flat_map(|it| it.servers()) {
            if server.listens(port, protocol) {
                is_loopback |= server.loopback.iter().any(|it| [0, port].contains(it));
                open.push(port);
            } else if !server.is_stand_in {
                for (other, _) in server.ports.iter().filter(|it| it.1 == protocol) {
                    if !open.contains(other) {
                        open.push(*other);
                    }
                }
            }
        }
        if is_loopback {
            return Refusal::LoopbackOnly { port };
        }

        // The port is the right one if its server is only starting or stopping.
        if open.contains(&port) {
            open.clear();
        }
        Refusal::ClosedPort { port, open }
    }

    /// Writes to the error log of the proxy at an address. `is_nginx` is for the ingress controller,
    /// whose nginx is simulated outside of its container.
    #[cold]
    pub fn log_refusal(&mut self, at: SocketAddr, entry: &ErrorEntry<'_>, is_nginx: bool) {
        let is_proxy = |container: &Container| is_nginx || container.serves(at.port());
        let Some(proxy) = self.container_at_mut(at.ip(), &is_proxy) else { return };

        let flavor =
            if is_nginx { Some(Flavor::Nginx) } else { proxy.servers().find_map(Flavor::of) };
        if let Some(line) = flavor.and_then(|flavor| entry.line(flavor)) {
            proxy.log.line(entry.now, line);
        }
    }

    /// Corrects a line in the access log of the server at an address.
    #[cold]
    pub fn correct_log(&mut self, at: SocketAddr, correction: &network::StatusCorrection<'_>) {
        if let Some(server) = self.container_at_mut(at.ip(), &|it| it.serves(at.port())) {
            server.log.correct(correction);
        }
    }

    /// Returns the first running container of the Pod at an address that `is_wanted` accepts.
    fn container_at_mut(
        &mut self,
        ip: IpAddr,
        is_wanted: &dyn Fn(&Container) -> bool,
    ) -> Option<&mut Container> {
        let uid = self.uid_at(ip)?.clone();
        let slots = self.pods.get_mut(&uid)?.slots.iter_mut();
        let mut containers = slots.filter_map(|slot| slot.current.as_deref_mut());
        containers.find(|container| container.running() && is_wanted(container))
    }

    /// Iterates over the running containers that share an address.
    fn containers_at(&self, ip: IpAddr) -> impl Iterator<Item = &Container> {
        // Unlike `pods_at`, this doesn't allocate, because it runs for every reply of a database.
        let is_node = ip == self.node_ip || ip.is_loopback();
        let on_host = is_node.then(|| self.host_pods.iter()).into_iter().flatten();
        let uids = self.by_ip.get(&ip).into_iter().chain(on_host);
        let slots = uids.filter_map(|uid| self.pods.get(uid)).flat_map(|pod| &pod.slots);
        slots.filter_map(|slot| slot.current.as_deref()).filter(|it| it.running())
    }

    /// Returns the UIDs of the Pods that share an address, or `None` if it isn't on this node.
    pub(super) fn pods_at(&self, ip: IpAddr) -> Option<Vec<Str>> {
        match self.by_ip.get(&ip) {
            Some(uid) => Some(vec![uid.clone()]),
            None if ip == self.node_ip || ip.is_loopback() => {
                Some(self.host_pods.iter().cloned().collect())
            }
            None => None,
        }
    }

    /// Delivers a batch of identical requests, passing each reply to `take`.
    pub fn answer_batch(
        &mut self,
        requests: &Requests<'_>,
        now: Instant,
        take: &mut dyn FnMut(Reply),
    ) {
        let Some(uids) = self.pods_at(requests.at.ip()) else {
            return (0..requests.count).for_each(|_| take(Reply::Lost));
        };
        let handler = self.handler_at(requests.at, requests.protocol);
        if handler.is_some_and(|handler| handler.has_tls_mismatch(requests.payload)) {
            return (0..requests.count).for_each(|_| take(Reply::Reset));
        }

        // A stand-in that accepts any port gets only the requests that no other server is for.
        let binds = |container: &Container| container.binds(requests.at.port(), requests.protocol);
        let slots = uids.iter().filter_map(|uid| self.pods.get(uid)).flat_map(|pod| &pod.slots);
        let is_bound = slots.filter_map(|slot| slot.current.as_deref()).any(binds);

        for uid in uids {
            let count = self.pods.get(&uid).map_or(0, |pod| pod.slots.len());
            for index in 0..count {
                if is_bound && !self.container(&uid, index).is_some_and(binds) {
                    continue;
                }
                let listens = self.with(&uid, index, now, None, |container, host| {
                    container.answer(requests, host, take)
                });
                if listens == Some(true) {
                    return;
                }
            }
        }
        (0..requests.count).for_each(|_| take(Reply::NotListening));
    }
}
