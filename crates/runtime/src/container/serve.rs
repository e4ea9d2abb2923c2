//! Dispatches requests to a container's servers and charges their CPU cost.

use std::sync::Arc;

use base::Instant;
use network::{IpAddr, Payload, Protocol, Reply, SocketAddr};
use shell::files::Files;

use super::{Container, Host, Process};
use crate::ground::RootFs;
use crate::images::store::DbProtocol;
use crate::inner::{NOBODY, Planned};
use crate::net::{Tool, heard};
use crate::server::{DefaultResponse, Desk, Kept, Server};

/// A batch of identical requests that arrive at the same time. Usually there is just one.
#[derive(Clone, Copy, Debug)]
pub struct Requests<'a> {
    /// The destination address and port.
    pub at: SocketAddr,
    /// The transport protocol.
    pub protocol: Protocol,
    /// The client's IP address, as the server sees it.
    pub client: IpAddr,
    /// The payload of each request.
    pub payload: &'a Payload,
    /// The number of requests.
    pub count: u32,
}

impl Container {
    /// Handles the requests, passing each reply to `take`. Returns `false` if the container isn't
    /// listening on the port.
    pub fn answer(
        &mut self,
        requests: &Requests<'_>,
        host: &mut Host<'_>,
        take: &mut dyn FnMut(Reply),
    ) -> bool {
        let Some(server) = self.listener(requests, host.now) else { return false };
        let set = &*self.set;
        let ground = RootFs::new(set, host.hostname, host.now, "").for_server();
        let mut desk = Desk {
            now: host.now,
            started: self.started,
            client: requests.client,
            port: requests.at.port(),
            rng: host.rng,
            files: Files {
                own: &mut self.files,
                mounts: &set.mounts,
                volumes: host.volumes,
                below: &ground,
                user: &set.user,
                read_only: set.read_only,
                now: host.now,
                free: host.free,
            },
            log: &mut self.log,
            hostname: host.hostname,
            ip: host.ip,
            kept: Kept::default(),
        };
        for _ in 0..requests.count {
            let mut reply = server.answer(requests.payload, &mut desk);
            if matches!(requests.payload, Payload::Http(_)) {
                let wait =
                    self.processor.get_or_insert_default().serve(host.now, server.cost, set.cpu);
                if let Reply::Respond { after, .. } | Reply::Forward { after, .. } = &mut reply {
                    *after = *after + wait;
                }
            }
            take(reply);
        }
        if let (Some(store), Some(ip)) = (server.store_of(DbProtocol::Mysql), host.ip)
            && !self.inner.as_ref().is_some_and(|inner| inner.follows())
            && let Some(call) = store.ask_source(ip, &desk.files)
        {
            let tool = Tool::Follows(store.clone(), ip);
            self.plan(Planned { at: host.now, ask: NOBODY, call, tool });
        }
        if let DefaultResponse::Raw { stays, .. } = server.says {
            self.hear(requests, stays, host);
        }
        true
    }

    /// Makes `nc -l` print what it received, then exit unless `stays` is set.
    fn hear(&mut self, requests: &Requests<'_>, stays: bool, host: &mut Host<'_>) {
        let mut servers = self.inner.iter().flat_map(|inner| &inner.servers);
        let own = servers.find(|own| own.server.listens(requests.at.port(), requests.protocol));
        let Some(pid) = own.map(|own| own.pid) else { return };
        // Release the port first, because a shell loop may listen on it again right away.
        self.inner().servers.retain(|own| stays || own.pid != pid);
        self.turn(host, &mut |processes, world| {
            processes.say(pid, &heard(requests.payload), world);
            if !stays {
                processes.stop(pid, 0, world);
            }
        });
    }

    /// Returns whether the container has a server for a TCP port, even one that is still starting.
    pub fn serves(&self, port: u16) -> bool {
        let others = self.inner.iter().flat_map(|inner| &inner.servers).map(|own| &*own.server);
        self.any_server().into_iter().chain(others).any(|own| own.listens(port, Protocol::Tcp))
    }

    fn listener(&self, requests: &Requests<'_>, now: Instant) -> Option<Arc<Server>> {
        let listens = |server: &Server, since: Instant| {
            server.listens(requests.at.port(), requests.protocol) && now >= since + server.starts_in
        };
        match &self.process {
            Process::Server(server) if listens(server, self.started) => Some(server.clone()),
            _ => {
                let mut servers = self.inner.as_ref()?.servers.iter();
                let found = servers.find(|serving| listens(&serving.server, serving.since))?;
                Some(Arc::new((*found.server).clone()))
            }
        }
    }
}
