//! The processes of a container, and what they reach: programs of the image, servers, the network.

use base::{Duration, Instant, Str};
use network::{Call, IpAddr, Origin, Protocol};
use shell::{Act, Ask, Files, Processes};

use super::ground::System;
use super::images::{self, ImageContext, ProcessEnv};
use super::log::Log;
use super::net::{self, Tool};
use super::server::{Server, Term};
use super::streams::Streams;

/// The number of no command: the call is that of a server.
pub const NOBODY: u64 = u64::MAX;

/// Processes that scripts and commands from outside have started.
#[derive(Clone, Debug, Default)]
pub struct Inner {
    /// The processes.
    pub processes: Processes,
    /// Servers among them.
    pub servers: Vec<Serving>,
    /// Calls on their way: their numbers, and who waits for what.
    pub calls: Vec<(u64, u64, Tool)>,
    /// Calls that programs will make after a pause.
    pub planned: Vec<Planned>,
    /// Streams of commands by process.
    pub streams: Vec<(u32, u32)>,
    /// The process with which the container ends; 0 if that is a server.
    pub main: u32,
}

/// The next call of a program that makes several.
#[derive(Clone, Debug)]
pub struct Planned {
    /// When it leaves.
    pub at: Instant,
    /// The command that waits for it.
    pub ask: u64,
    /// The call.
    pub call: Call,
    /// The program.
    pub tool: Tool,
}

/// A server that a process runs.
#[derive(Clone, Debug)]
pub struct Serving {
    /// The process.
    pub pid: u32,
    /// When it began.
    pub since: Instant,
    /// The server.
    pub server: Box<Server>,
    /// When it ends, and with which code.
    pub ends: Option<(Instant, i32)>,
}

/// What the processes of a container reach beside their files.
pub struct Reach<'a> {
    /// The moment.
    pub now: Instant,
    /// The image.
    pub inside: &'a ImageContext,
    /// Its system.
    pub system: &'static System,
    /// The pod's host name.
    pub hostname: &'a str,
    /// The pod's address.
    pub ip: Option<IpAddr>,
    /// What the container prints.
    pub log: &'a mut Log,
    /// What is said to those outside.
    pub streams: &'a mut Streams,
    /// Calls to make.
    pub outgoing: &'a mut Vec<(u64, Call)>,
    /// The number of the next one.
    pub next_call: &'a mut u64,
    /// See [`Inner`].
    pub calls: &'a mut Vec<(u64, u64, Tool)>,
    /// See [`Inner`].
    pub servers: &'a mut Vec<Serving>,
    /// See [`Inner`].
    pub planned: &'a mut Vec<Planned>,
    /// Signals for servers.
    pub signals: &'a mut Vec<(u32, Str)>,
    /// Ports that other containers of the pod listen on.
    pub taken: &'a [(u16, Protocol)],
}

impl Inner {
    /// The call on its way with this number.
    pub fn called(&mut self, id: u64) -> Option<(u64, Tool)> {
        let at = self.calls.iter().position(|(own, ..)| *own == id)?;
        let (_, ask, tool) = self.calls.remove(at);
        Some((ask, tool))
    }

    /// Whether its server follows another one.
    pub fn follows(&self) -> bool {
        self.calls.iter().any(|(_, ask, _)| *ask == NOBODY)
            || self.planned.iter().any(|next| next.ask == NOBODY)
    }

    /// When it wants to be run again.
    pub fn next(&self) -> Option<Instant> {
        let ends = self.servers.iter().filter_map(|serving| serving.ends.map(|(at, _)| at));
        ends.chain(self.planned.iter().map(|next| next.at)).chain(self.processes.next()).min()
    }
}

/// The files of a container as programs of the image ask for them.
pub struct Seen<'a, 'f>(pub &'a Files<'f>);

impl images::Tree for Seen<'_, '_> {
    fn read(&self, path: &str) -> Option<Str> {
        self.0.read(path)
    }

    fn list(&self, folder: &str) -> Vec<String> {
        self.0.list(folder)
    }
}

impl Reach<'_> {
    /// Lets a program of the image listen.
    fn serve(&mut self, pid: u32, server: Server) -> Act {
        let used = |port: &&(u16, Protocol)| {
            let own = self.servers.iter().any(|serving| serving.server.ports.contains(port));
            own || self.taken.contains(port)
        };
        if let Some((port, _)) = server.ports.iter().find(used) {
            let why = format!("listen tcp :{port}: bind: address already in use\n");
            return Act::Ends(Duration::ZERO, String::new(), why, 1);
        }
        let at = self.now + server.starts_in;
        server.greeting.iter().for_each(|line| self.log.line(at, line.clone()));
        let ends = server.ends.map(|(after, code)| (self.now + after, code));
        self.servers.push(Serving { pid, since: self.now, server: Box::new(server), ends });
        Act::Stays
    }

    /// Makes the calls whose pause is over.
    pub fn call_planned(&mut self) {
        while let Some(due) = self.planned.iter().position(|next| next.at <= self.now) {
            let Planned { ask, call, tool, .. } = self.planned.remove(due);
            self.call(ask, call, tool);
        }
    }

    fn call(&mut self, ask: u64, call: Call, tool: Tool) -> Act {
        let id = *self.next_call;
        *self.next_call += 1;
        self.outgoing.push((id, call));
        self.calls.push((id, ask, tool));
        Act::Waits
    }
}

impl shell::Host for Reach<'_> {
    fn knows(&self, name: &str) -> bool {
        net::knows(name)
            || images::is_httpd(&self.inside.name, name)
            || self.inside.image.programs.iter().any(|own| own.names.iter().any(|own| own == name))
    }

    fn lacks(&self, name: &str, files: &Files<'_>) -> bool {
        if self.inside.image.open || self.inside.has(name) {
            return false;
        }
        let brought = || files.own.contains_key(format!("usr/bin/{name}").as_str());
        (!self.inside.image.shell || self.system.lacks(&self.inside.name, name)) && !brought()
    }

    fn command(&mut self, ask: &Ask<'_>, files: &mut Files<'_>) -> Option<Act> {
        let name = ask.words[0].rsplit('/').next().unwrap_or_default();
        if let ("nginx" | "nginx-debug", Some("-s")) = (name, ask.words.get(1).map(String::as_str))
        {
            let signal =
                if ask.words.get(2).is_some_and(|w| w == "reload") { "HUP" } else { "QUIT" };
            let own = self.servers.first().map_or(1, |serving| serving.pid);
            self.signals.push((own, signal.into()));
            return Some(Act::Ends(Duration::ZERO, String::new(), String::new(), 0));
        }
        let first = ask.words.get(1).map(String::as_str);
        if net::knows(name) && !self.inside.brings(name, first) {
            let ip = self.ip?;
            return Some(match net::begin(name, ask, ip, files) {
                net::Begun::Said(out, err, status) => Act::Ends(Duration::ZERO, out, err, status),
                net::Begun::Calls(call, tool) => self.call(ask.id, *call, tool),
                net::Begun::Listens(server) => self.serve(ask.process.pid, *server),
                net::Begun::Runs(script) => Act::Runs(script, Vec::new()),
                net::Begun::Reads => Act::Reads,
            });
        }
        let mut env = ask.process.environment();
        env.extend(ask.env.iter().cloned());
        let input = match ask.stdin {
            Some(text) => Some(text),
            None if ask.open || ask.piped => None,
            None => Some(""),
        };
        let around = ProcessEnv { env: &env, hostname: self.hostname, files: &Seen(files) };
        // What somebody else starts in the container is no server of its own.
        let last = ask.last && ask.process.terminal == Some(0);
        let folder = ask.process.cwd.trim_end_matches('/').into();
        let here = ImageContext { folder, ..self.inside.clone() };
        let act = here.command(ask.words, input, last, &around)?;
        Some(match act {
            images::Act::Serves(server) => self.serve(ask.process.pid, *server),
            images::Act::Runs(..)
                if ask.piped && self.inside.image.clients.iter().any(|c| c == name) =>
            {
                Act::Reads
            }
            images::Act::Runs(script, args) => Act::Runs(script, args),
            images::Act::Ends { takes, prints, code } => {
                Act::Ends(takes, prints.to_string(), String::new(), code)
            }
            images::Act::Asks(question) => {
                let ip = self.ip?;
                let mut call = question.call(Origin::Pod(ip));
                if matches!(question.host.as_str(), "localhost" | "127.0.0.1") {
                    call.to = network::To::Ip(ip);
                }
                self.call(ask.id, call, Tool::Asks(question))
            }
        })
    }

    fn print(&mut self, terminal: u32, stream: u8, text: &str) {
        if terminal == 0 {
            self.log.print(self.now, text);
        } else {
            self.streams.print(terminal, stream, text);
        }
    }

    fn end(&mut self, id: u64) {
        self.calls.retain(|(_, ask, _)| *ask != id);
        self.planned.retain(|next| next.ask != id);
    }

    fn signal(&mut self, pid: u32, signal: &str) {
        self.signals.push((pid, signal.into()));
    }
}

/// How a server ends at a signal: its code and after which time; none if it goes on.
pub fn ending(server: &Server, signal: &str) -> Option<(i32, Duration)> {
    match (signal, server.term) {
        ("KILL", _) => Some((137, Duration::ZERO)),
        ("TERM" | "QUIT" | "INT", Term::Ends(code, after)) => Some((code, after)),
        _ => None,
    }
}
