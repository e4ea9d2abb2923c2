//! Dispatches requests to a container's servers and charges their CPU cost.

use std::sync::Arc;

use base::Instant;
use network::{HttpRequest, Payload, Protocol, Reply, Response};
use shell::files::{Files, User};
use shell::report::ErrorReport;
use software::database::DbProtocol;
use software::net::{Tool, received_text};
use software::server::{BatchCache, DefaultResponse, RequestContext, Requests, Row, Server};
use software::stand_in::{self, Subject};

use super::{Container, Host, Process};
use crate::process_table::{NO_COMMAND, ScheduledCall};
use crate::rootfs::RootFs;

const UNKNOWN_PATH: &str = "the simulator doesn't know every path of the server, and has answered a \
    request for another one with 200. The real server may respond differently, such as with 404.";

impl Container {
    /// Creates the files of the main server's data directory, unless that is on a volume.
    ///
    /// The server opened the directory before the container had a writable layer to keep them in.
    pub(super) fn populate_own_data_dir(&mut self, server: &Server, host: &mut Host<'_>) {
        let Some(data) = &server.data else { return };

        let rootfs = RootFs::new(&self.set, host.hostname, host.now, "");
        let mut files = Files {
            mounts: &self.set.mounts,
            volumes: host.volumes,
            below: &rootfs,
            ..Files::of(&mut self.files, host.now)
        };
        if files.mounted(&data.path).is_none() {
            // An error would have stopped the server when it opened the directory.
            let _ = data.populate_in_image(&mut files);
        }
    }

    /// Handles the requests, passing each reply to `take`. Returns `false` if the container isn't
    /// listening on the port.
    pub fn answer(
        &mut self,
        requests: &Requests<'_>,
        host: &mut Host<'_>,
        take: &mut dyn FnMut(Reply),
    ) -> bool {
        if self.answer_with_code(requests, host, take) {
            self.last_refusal = None;
            return true;
        }

        let Some(server) = self.listener(requests, host.now) else { return false };
        let is_local = requests.client.is_loopback() || Some(requests.client) == host.ip;
        if server.loopback.iter().any(|port| [0, requests.at.port()].contains(port)) && !is_local
            || server.refuses_loopback && requests.client.is_loopback()
            || self.process_table.as_ref().is_some_and(|table| table.checks_requirements())
        {
            return false;
        }
        let (set, cpu_share) = (&*self.set, host.cpu_share(&self.set));
        let rootfs = RootFs::new(set, host.hostname, host.now, "").for_server();
        // The image's own data directory is writable for whichever user runs the database.
        let is_mounted =
            |folder: &str| set.mounts.iter().any(|mount| folder.starts_with(mount.path.as_str()));
        let owns_files = server.store.as_ref().is_some_and(|store| !is_mounted(&store.folder));
        let reported = self.unenforced.len();
        let mut cx = RequestContext {
            now: host.now,
            started: self.started,
            client: requests.client,
            port: requests.at.port(),
            rng: host.rng,
            files: Files {
                own: &mut self.files,
                mounts: &set.mounts,
                volumes: host.volumes,
                below: &rootfs,
                user: if owns_files { User::ROOT } else { &set.user },
                read_only: set.read_only,
                now: host.now,
                free: host.free,
                root: None,
                umask: shell::files::UMASK,
            },
            log: &mut self.log,
            hostname: host.hostname,
            ip: host.ip,
            subject: Subject {
                pod: host.pod,
                ip: host.ip,
                image: &self.image,
                config: set.public_config.as_deref(),
                env: &set.env,
            },
            turns: &mut self.turns,
            cache: BatchCache::default(),
            gap_note: None,
            unenforced: &mut self.unenforced,
            refusal: None,
            compat: host.compat,
        };
        let route = server.costly_route(requests.payload, &cx);
        let cost = route.and_then(|row| row.cost).unwrap_or(server.cost);
        let guesses_paths = matches!(server.says, DefaultResponse::Fine)
            && !server.is_stand_in
            && set.image_context.is_product();
        for _ in 0..requests.count {
            let mut reply = server.answer(requests.payload, &mut cx);
            if guesses_paths && is_invented(&reply) {
                cx.assume(UNKNOWN_PATH);
            }
            if matches!(requests.payload, Payload::Http(_)) {
                let wait = self.cpu.get_or_insert_default().serve(host.now, cost, cpu_share);
                if let Reply::Respond { after, .. }
                | Reply::Forward { after, .. }
                | Reply::Calls { after, .. } = &mut reply
                {
                    *after = *after + wait;
                }
            }
            take(reply);
        }
        self.last_refusal = cx.refusal.take().map(Arc::new);
        for note in &cx.unenforced[reported..] {
            let note = note.trim_start_matches("orrery: ");
            host.assumed.push(format!("In container {}, {note}", set.image_context.name).into());
        }
        if let Some(note) = cx.gap_note {
            host.streams.note_error(ErrorReport::gap_note(note));
        }
        if let (Some(store), Some(ip)) = (server.store_of(DbProtocol::Mysql), host.ip)
            && !self.process_table.as_ref().is_some_and(|process_table| process_table.follows())
            && let Some(call) = store.poll_source(ip, &cx.files)
        {
            let tool = Tool::Follows(store.clone(), ip);
            self.plan(ScheduledCall { at: host.now, ask: NO_COMMAND, call, tool });
        }
        if let Payload::Http(request) = requests.payload
            && !server.triggers.is_empty()
        {
            self.apply_triggers(request, requests.count, host.now);
        }
        if let DefaultResponse::Raw { stays, .. } = server.says {
            self.deliver_to_listener(requests, stays, host);
        }
        true
    }

    /// Applies the effects of `count` identical requests that the container's server has answered.
    fn apply_triggers(&mut self, request: &HttpRequest, count: u32, now: Instant) {
        let Some(trigger) =
            self.server_mut().and_then(|server| server.pull_trigger(request, count))
        else {
            return;
        };

        if let Some(line) = trigger.log {
            self.log.line(now, line);
        }
        if let Some(code) = trigger.exit_code {
            self.end(now, code, "");
        }
    }

    /// Makes `nc -l` print what it received, then exit unless `stays` is set.
    fn deliver_to_listener(&mut self, requests: &Requests<'_>, stays: bool, host: &mut Host<'_>) {
        let mut servers =
            self.process_table.iter().flat_map(|process_table| &process_table.servers);
        let entry =
            servers.find(|entry| entry.server.listens(requests.at.port(), requests.protocol));
        let Some(pid) = entry.map(|entry| entry.pid) else { return };
        // Release the port first, because a shell loop may listen on it again right away.
        self.process_table().servers.retain(|entry| stays || entry.pid != pid);
        self.step(host, &mut |processes, world| {
            processes.say(pid, &received_text(requests.payload), world);
            if !stays {
                processes.stop(pid, 0, world);
            }
        });
    }

    /// Returns whether the container has a server for a TCP port, even one that is still starting.
    pub fn serves(&self, port: u16) -> bool {
        self.servers().any(|server| server.listens(port, Protocol::Tcp))
    }

    /// Returns whether one of its servers is known to use a port, rather than accepting any.
    pub(crate) fn binds(&self, port: u16, protocol: Protocol) -> bool {
        self.servers().any(|server| server.ports.contains(&(port, protocol)))
    }

    pub(crate) fn servers(&self) -> impl Iterator<Item = &Server> {
        let others = self.process_table.iter().flat_map(|table| &table.servers);
        let code = self.programs().and_then(|programs| programs.server());
        self.any_server().into_iter().chain(others.map(|entry| &*entry.server)).chain(code)
    }

    /// Returns whether the container listens on a port, and certainly without TLS.
    ///
    /// Only a configuration file says which ports have TLS. Otherwise, apart from port 80, this takes a
    /// built-in image with no volume that could hold a certificate, and a port that isn't usual for TLS.
    pub fn lacks_tls(&self, port: u16, now: Instant) -> bool {
        if let Some(has_tls) = self.server(now).and_then(|server| server.has_tls(port)) {
            return !has_tls;
        }

        let context = &self.set.image_context;
        let is_known =
            !context.is_open && context.description.is_none() && context.image.program.is_none();
        let is_listening = self.server(now).is_some_and(|server| {
            !server.is_stand_in && server.store.is_none() && server.listens(port, Protocol::Tcp)
        });

        let has_only_token =
            self.set.mounts.iter().all(|mount| mount.path.ends_with("/serviceaccount"));
        let is_usual_for_tls = port % 1_000 == 443 || port >= 9_000;
        is_known && is_listening && (port == 80 || has_only_token && !is_usual_for_tls)
    }

    /// Returns whether the container answers a GET request only after calling another server.
    pub fn relays(&self, port: u16, path: &str, now: Instant) -> bool {
        let server = self.server(now).filter(|server| server.listens(port, Protocol::Tcp));
        let row =
            server.and_then(|server| server.route("GET", path, port, now.since(self.started)));
        row.is_some_and(Row::relays)
    }

    fn listener(&self, requests: &Requests<'_>, now: Instant) -> Option<Arc<Server>> {
        let listens = |server: &Server, since: Instant| {
            server.listens(requests.at.port(), requests.protocol) && now >= since + server.starts_in
        };
        match &self.process {
            Process::Server(server) if listens(server, self.started) => Some(server.clone()),
            _ => {
                let mut servers = self.process_table.as_ref()?.servers.iter();
                let found = servers.find(|serving| listens(&serving.server, serving.since))?;
                Some(Arc::new((*found.server).clone()))
            }
        }
    }
}

/// Returns whether a reply is marked as a stand-in's.
fn is_invented(reply: &Reply) -> bool {
    let Reply::Respond { response: Response::Http(response), .. } = reply else { return false };
    response.header(stand_in::HEADER).is_some()
}
