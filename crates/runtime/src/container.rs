//! Sandboxes, containers and their processes.

mod serve;

use std::sync::Arc;

use base::{Duration, Instant, Rng, Str};
use network::{Call, IpAddr, Protocol, Trace};
use shell::files::{Files, Mount, Tree, User};
use shell::{Env, Handle, Processes, Start, Terminal, World, command};

use super::ground::{RootFs, at};
use super::images::ImageContext;
use super::inner::{Inner, NOBODY, Planned, Reach, ending};
use super::log::Log;
use super::processor::Processor;
use super::program::Program;
use super::server::{Server, Term};
use super::streams::Streams;
use super::tokens::ProjectedTokens;

pub use serve::Requests;

/// A pod on the node: its network, its volumes and its containers.
#[derive(Clone, Debug)]
pub struct Sandbox {
    /// The pod's namespace.
    pub namespace: Str,
    /// The pod's name.
    pub name: Str,
    /// The host name its processes see.
    pub hostname: Str,
    /// Its address.
    pub ip: Option<IpAddr>,
    /// It lives in the node's own network.
    pub host_network: bool,
    /// It runs; a stopped sandbox only keeps what is left of its containers.
    pub ready: bool,
    /// When it was made.
    pub created: Instant,
    /// How many sandboxes the pod had before.
    pub attempt: u32,
    /// The contents of the pod's volumes, in the order of its spec.
    pub volumes: Vec<Arc<Tree>>,
    /// For each volume the disk of the node on which it lies; empty where it goes with the pod.
    pub disks: Vec<Str>,
    /// The tokens that it was given, once somebody could read them.
    pub tokens: Option<Box<ProjectedTokens>>,
    /// Its containers by the position that the kubelet gives them.
    pub slots: Vec<Slot>,
}

/// A container's newest instance and the one before.
#[derive(Clone, Debug, Default)]
pub struct Slot {
    /// The newest instance.
    pub current: Option<Box<Container>>,
    /// What is left of the instance before.
    pub previous: Option<Box<Past>>,
}

/// What is left of an ended instance.
#[derive(Clone, Debug)]
pub struct Past {
    /// Its id.
    pub id: Str,
    /// When it started.
    pub started: Instant,
    /// How it ended.
    pub exit: Exit,
    /// What it printed.
    pub log: Log,
}

/// How a container ended.
#[derive(Clone, Debug, PartialEq)]
pub struct Exit {
    /// When.
    pub at: Instant,
    /// Its code.
    pub code: i32,
    /// `Completed`, `Error`, `OOMKilled`, `StartError`.
    pub reason: Str,
    /// A message, if there is one.
    pub message: Str,
}

/// What a container is made with. Replicas have equal ones and share them.
#[derive(Clone, Debug, PartialEq)]
pub struct Settings {
    /// Its image, and its part in the pod.
    pub inside: ImageContext,
    /// The system of that image: see [`super::ground`].
    pub system: usize,
    /// Its environment.
    pub env: Arc<Env>,
    /// Its mounts.
    pub mounts: Vec<Mount>,
    /// As whom its processes run.
    pub user: User,
    /// What the kernel lets them do: a bit for each capability.
    pub rights: u64,
    /// Its own files cannot be written.
    pub read_only: bool,
    /// The directory in which its processes start.
    pub folder: Str,
    /// Its command line.
    pub title: Str,
    /// Where it writes its termination message.
    pub message_path: Str,
    /// Somebody may type what it reads; with the second, only once.
    pub stdin: (bool, bool),
    /// That is a terminal.
    pub tty: bool,
    /// Bytes of memory that it may take.
    pub memory: i64,
    /// Processors, in thousandths.
    pub cpu: i64,
    /// Processors and memory of its node, in the same units.
    pub node: (i64, i64),
    /// Processes of other containers that its own see.
    pub others: Vec<Str>,
    /// What those containers were made with, by the number of their process.
    pub near: Vec<(u32, Arc<Settings>)>,
}

/// One instance of a container.
#[derive(Clone, Debug)]
pub struct Container {
    /// `containerd://…`.
    pub id: Str,
    /// How many instances there were before.
    pub attempt: i32,
    /// The image's full name.
    pub image: Str,
    /// The image with its digest.
    pub image_id: Str,
    /// When it started.
    pub started: Instant,
    /// How it ended, if it has.
    pub exit: Option<Exit>,
    /// What it printed.
    pub log: Log,
    /// What it was made with.
    pub set: Arc<Settings>,
    /// Its own files, as far as they are not those of the image.
    pub files: Tree,
    /// Resident memory in bytes.
    pub memory: i64,
    /// Processor time used for work that somebody asked for, beside what it takes to be there.
    processor: Option<Box<Processor>>,
    /// The main process.
    pub process: Process,
    /// When that one does something by itself.
    due: Option<Instant>,
    /// Processes of scripts, and of commands from outside.
    inner: Option<Box<Inner>>,
    /// When it wants to be run next.
    pub wake: Option<Instant>,
}

/// The main process of a container.
#[derive(Clone, Debug)]
pub enum Process {
    /// A server.
    Server(Arc<Server>),
    /// A script.
    Script,
    /// A task; what it prints and its code.
    Task(Str, i32),
    /// On its way out after a signal: the code.
    Ending(i32),
    /// Ended.
    Gone,
}

/// What the parts of a sandbox share while a process runs.
pub struct Host<'a> {
    /// The moment.
    pub now: Instant,
    /// Chance.
    pub rng: &'a mut Rng,
    /// Volumes of the pod.
    pub volumes: &'a mut [Arc<Tree>],
    /// The pod's host name.
    pub hostname: &'a str,
    /// The pod's address.
    pub ip: Option<IpAddr>,
    /// Calls to make.
    pub calls: &'a mut Vec<(u64, Call)>,
    /// The number of the next call.
    pub next_call: &'a mut u64,
    /// What is said to those outside.
    pub streams: &'a mut Streams,
    /// Bytes left on the node's disk.
    pub free: u64,
    /// Ports that other containers of the pod listen on.
    pub taken: &'a [(u16, Protocol)],
}

/// What is done with a container's processes.
type Act<'a> = &'a mut dyn FnMut(&mut Processes, &mut World<'_>);

impl Container {
    /// One that is about to start.
    pub fn new(set: Settings, image: Str, image_id: Str, attempt: i32, now: Instant) -> Container {
        Container {
            id: Str::new(),
            attempt,
            image,
            image_id,
            started: now,
            exit: None,
            log: Log::default(),
            memory: set.inside.image.memory,
            set: Arc::new(set),
            files: Tree::new(),
            processor: None,
            process: Process::Gone,
            due: None,
            inner: None,
            wake: None,
        }
    }

    /// Whether its process runs.
    pub fn running(&self) -> bool {
        self.exit.is_none()
    }

    /// Begins the process.
    pub fn begin(&mut self, program: &Program, host: &mut Host<'_>) {
        match program {
            Program::Server(server) => {
                let at = host.now + server.starts_in;
                server.greeting.iter().for_each(|line| self.log.line(at, line.clone()));
                self.due = server.ends.map(|(after, _)| host.now + after);
                self.process = Process::Server(server.clone());
            }
            Program::Script(script, args) => {
                self.process = Process::Script;
                let set = self.set.clone();
                let mut inner = Inner::default();
                let stdin = if set.stdin.0 { Handle::Terminal(0, 0) } else { Handle::Null };
                inner.processes.terminals.insert(0, Terminal::new(set.tty, set.stdin.0));
                for other in &set.others {
                    inner.processes.adopt(other.clone(), host.now);
                }
                let start = Start {
                    script: Some((script.clone(), args.clone())),
                    streams: [stdin, Handle::Terminal(0, 1), Handle::Terminal(0, 2)],
                    ..start(&set, set.title.clone(), host.hostname)
                };
                inner.main = inner.processes.start(start, host.now);
                self.inner = Some(Box::new(inner));
            }
            Program::Task { takes, prints, code } => {
                self.process = Process::Task(prints.clone(), *code);
                self.due = Some(host.now + *takes);
            }
        }
        self.turn(host, &mut |_, _| {});
    }

    /// Runs the processes at a moment for which they have asked.
    pub fn run(&mut self, host: &mut Host<'_>) {
        if self.due.take_if(|due| *due <= host.now).is_some() {
            match &self.process {
                Process::Server(server) => {
                    if let Some((_, code)) = server.ends {
                        return self.end(host.now, code, "");
                    }
                }
                Process::Task(prints, code) => {
                    let (prints, code) = (prints.clone(), *code);
                    self.log.print(host.now, &prints);
                    return self.end(host.now, code, "");
                }
                Process::Ending(code) => {
                    let code = *code;
                    return self.end(host.now, code, "");
                }
                Process::Script | Process::Gone => {}
            }
        }
        self.turn(host, &mut |_, _| {});
    }

    /// Does something with the processes, lets them run until they wait, and takes up what came of it.
    fn turn(&mut self, host: &mut Host<'_>, act: Act<'_>) {
        let Some(mut inner) = self.inner.take().filter(|_| self.running()) else {
            self.wake = self.due;
            return;
        };
        let (set, now) = (self.set.clone(), host.now);
        let system = at(set.system);
        let listening = self.listening(&inner);
        let server =
            if let Process::Server(server) = &self.process { Some(&**server) } else { None };
        let ground =
            RootFs::new(&set, host.hostname, now, &listening).with_page(server).using(self.memory);
        let files = Files {
            own: &mut self.files,
            mounts: &set.mounts,
            volumes: host.volumes,
            below: &ground,
            user: &set.user,
            read_only: set.read_only,
            now,
            free: host.free,
        };
        let mut signals = Vec::new();
        let Inner { processes, calls, planned, servers, .. } = &mut *inner;
        let due: Vec<(u32, i32)> = servers
            .iter()
            .filter_map(|serving| {
                serving.ends.filter(|(at, _)| *at <= now).map(|e| (serving.pid, e.1))
            })
            .collect();
        let mut reach = Reach {
            now,
            inside: &set.inside,
            system,
            hostname: host.hostname,
            ip: host.ip,
            log: &mut self.log,
            streams: host.streams,
            outgoing: host.calls,
            next_call: host.next_call,
            calls,
            planned,
            servers,
            signals: &mut signals,
            taken: host.taken,
        };
        if !reach.planned.is_empty() {
            reach.call_planned();
        }
        let memory = (set.memory - self.memory).max(1 << 20) as u64;
        let mut world = World { now, files, host: &mut reach, hostname: host.hostname, memory };
        for (pid, code) in due {
            processes.stop(pid, code, &mut world);
        }
        act(processes, &mut world);
        let (idle, before) = (Processor::default(), processes.busy);
        let processor = self.processor.as_deref().unwrap_or(&idle);
        processes.throttled = processor.computed(now, shell::REST, set.cpu);
        processes.run(&mut world);
        if processes.busy > before {
            self.processor.get_or_insert_default().compute(now, processes.busy - before, set.cpu);
        }
        servers.retain(|serving| processes.stays(serving.pid));
        let (full, ended) = (processes.full, processes.take_ended());
        for (pid, signal) in signals {
            self.signalled(pid, &signal, &mut inner, now);
        }
        for end in ended {
            if let Some(at) = inner.streams.iter().position(|(pid, _)| *pid == end.pid) {
                let (_, stream) = inner.streams.remove(at);
                inner.processes.terminals.remove(&stream);
                host.streams.end(stream, end.status);
            } else if end.pid == inner.main {
                return self.end(now, end.status, "");
            }
        }
        if full {
            return self.end(now, 137, "OOMKilled");
        }
        // Beside a server nothing is kept once it has ended.
        let script = matches!(self.process, Process::Script);
        if !script && inner.processes.all().count() <= 1 && !inner.follows() {
            self.wake = self.due;
            return;
        }
        self.wake = self.due.into_iter().chain(inner.next()).min();
        self.inner = Some(inner);
    }

    /// Ports with their protocols, one a line, as `/proc` has them for `netstat`.
    fn listening(&self, inner: &Inner) -> String {
        let own = match &self.process {
            Process::Server(server) => Some(&**server),
            _ => None,
        };
        let servers = own.into_iter().chain(inner.servers.iter().map(|serving| &*serving.server));
        let ports = servers.flat_map(|server| server.ports.iter());
        ports.map(|(port, protocol)| format!("{} 0.0.0.0:{port}\n", protocol.lower())).collect()
    }

    /// A process inside has sent a signal to a server.
    fn signalled(&mut self, pid: u32, signal: &str, inner: &mut Inner, now: Instant) {
        if let Some(serving) = inner.servers.iter_mut().find(|serving| serving.pid == pid) {
            if let Some((code, after)) = ending(&serving.server, signal) {
                serving.ends = Some((now + after, code));
            }
        } else if let Process::Server(server) = &self.process
            && signal != "KILL"
            && let Some((code, after)) = ending(server, signal)
        {
            self.process = Process::Ending(code);
            self.due = Some(now + after);
        }
    }

    /// The result of a network call of one of its processes.
    pub fn called(&mut self, id: u64, trace: &Trace, host: &mut Host<'_>) {
        let Some((ask, mut tool)) = self.inner.as_mut().and_then(|inner| inner.called(id)) else {
            return;
        };
        let mut next = None;
        self.turn(host, &mut |processes, world| {
            let (out, err, status) = tool.finish(trace, &mut world.files);
            next = tool.next(trace, &world.files);
            processes.answer(ask, &out, &err, next.is_none().then_some(status), world);
        });
        let waits = self.inner.as_ref().is_some_and(|inner| inner.processes.waits_for(ask));
        if let Some((pause, call)) =
            next.filter(|_| waits || ask == NOBODY && self.any_server().is_some())
        {
            self.plan(Planned { at: host.now + pause, ask, call, tool });
        }
    }

    fn plan(&mut self, next: Planned) {
        self.wake = Some(self.wake.map_or(next.at, |wake| wake.min(next.at)));
        self.inner().planned.push(next);
    }

    /// Its processes; beside a server there are none until somebody needs them.
    fn inner(&mut self) -> &mut Inner {
        self.inner.get_or_insert_with(|| {
            let mut inner = Inner::default();
            inner.processes.adopt(self.set.title.clone(), self.started);
            Box::new(inner)
        })
    }

    /// Starts a command beside the main process; what it says goes to a stream.
    pub fn exec(
        &mut self,
        words: &[Str],
        stream: u32,
        typed: (bool, bool),
        more: Env,
        host: &mut Host<'_>,
    ) {
        let set = self.set.clone();
        let inner = self.inner();
        let (stdin, tty) = typed;
        inner.processes.terminals.insert(stream, Terminal::new(tty, stdin));
        let input = if stdin { Handle::Terminal(stream, 0) } else { Handle::Null };
        let errors = if tty { 1 } else { 2 };
        let mut start = Start {
            script: Some((command(words), Vec::new())),
            streams: [input, Handle::Terminal(stream, 1), Handle::Terminal(stream, errors)],
            ..start(&set, words.join(" ").into(), host.hostname)
        };
        if tty || !more.is_empty() {
            let mut env = more;
            env.extend(start.env.iter().map(|(name, value)| (name.clone(), value.clone())));
            if tty {
                env.insert(base::lit!("TERM"), base::lit!("xterm"));
            }
            start.env = Arc::new(env);
        }
        let pid = inner.processes.start(start, host.now);
        inner.streams.push((pid, stream));
        self.turn(host, &mut |_, _| {});
    }

    /// Takes what was typed for a stream; 0 is that of the main process.
    pub fn input(&mut self, stream: u32, text: &str, host: &mut Host<'_>) {
        self.turn(host, &mut |processes, world| processes.input(stream, text, world));
    }

    /// Nothing more will be typed.
    pub fn close_input(&mut self, stream: u32, host: &mut Host<'_>) {
        self.turn(host, &mut |processes, _| processes.close_input(stream));
    }

    /// Ends the command of a stream.
    pub fn hang_up(&mut self, stream: u32, host: &mut Host<'_>) {
        let found =
            self.inner.as_ref().and_then(|inner| inner.streams.iter().find(|s| s.1 == stream));
        let Some((pid, _)) = found.copied() else { return };
        self.turn(host, &mut |processes, world| {
            processes.signal(pid, "KILL", true, world);
        });
    }

    /// The termination signal: what is left to do is asked for through `wake`.
    pub fn terminate(&mut self, host: &mut Host<'_>) {
        let ends = |term: Term| {
            if let Term::Ends(code, after) = term { Some((code, after)) } else { None }
        };
        let ending = match &self.process {
            Process::Server(server) => ends(server.term),
            Process::Task(..) => Some((143, Duration::millis(5))),
            Process::Ending(_) | Process::Gone => return,
            Process::Script => {
                let inner = self.inner.as_ref();
                let main = inner.map_or(1, |inner| inner.main);
                let alone = inner.filter(|inner| inner.processes.is_alone(main));
                let own = alone
                    .and_then(|inner| inner.servers.iter().find(|serving| serving.pid == main));
                match own {
                    Some(serving) => ends(serving.server.term),
                    None => {
                        return self.turn(host, &mut |processes, world| {
                            processes.signal(main, "TERM", true, world);
                        });
                    }
                }
            }
        };
        if let Some((code, after)) = ending {
            self.process = Process::Ending(code);
            self.due = Some(host.now + after);
            self.turn(host, &mut |_, _| {});
        }
    }

    /// Ends the process with a code; a reason is made from it where none is given.
    pub fn end(&mut self, now: Instant, code: i32, reason: &'static str) {
        if self.exit.is_some() {
            return;
        }
        let reason = match (reason, code) {
            ("", 0) => "Completed",
            ("", _) => "Error",
            (reason, _) => reason,
        };
        let path = self.set.message_path.trim_start_matches('/');
        let message =
            self.files.get(path).and_then(|node| node.text().cloned()).unwrap_or_default();
        self.exit = Some(Exit { at: now, code, reason: reason.into(), message });
        self.process = Process::Gone;
        (self.due, self.wake, self.inner) = (None, None, None);
        self.files = Tree::new();
    }

    /// The server it runs, if it is one and listens by now.
    pub fn server(&self, now: Instant) -> Option<&Server> {
        let since = match &self.process {
            Process::Server(_) => self.started,
            _ => self.inner.as_ref()?.servers.first()?.since,
        };
        self.any_server().filter(|server| now >= since + server.starts_in)
    }

    /// The server it runs, also before it listens.
    pub fn any_server(&self) -> Option<&Server> {
        match &self.process {
            Process::Server(server) => Some(server),
            _ => self.inner.as_ref()?.servers.first().map(|serving| &*serving.server),
        }
    }

    /// Changes the server it runs: a fault.
    pub fn server_mut(&mut self) -> Option<&mut Server> {
        match &mut self.process {
            Process::Server(server) => Some(Arc::make_mut(server)),
            _ => self.inner.as_mut()?.servers.first_mut().map(|serving| &mut *serving.server),
        }
    }

    /// Processor time used beside what it takes to be there.
    pub fn used(&self, now: Instant) -> Duration {
        self.processor.as_ref().map_or(Duration::ZERO, |processor| processor.used(now))
    }

    /// Whether requests wait for processor time.
    pub fn is_throttled(&self, now: Instant) -> bool {
        self.processor.as_ref().is_some_and(|processor| processor.wait(now) > Duration::ZERO)
    }

    /// Memory that it has now, in bytes: that of its program, and what its scripts hold.
    pub fn memory_used(&self) -> i64 {
        let held = self.inner.as_ref().map_or(0, |inner| inner.processes.memory());
        self.memory + held as i64
    }
}

/// How a process of a container starts.
fn start(set: &Settings, name: Str, hostname: &str) -> Start {
    let system = at(set.system);
    let bash = name.split(' ').next().is_some_and(|shell| shell.ends_with("bash"));
    Start {
        script: None,
        name,
        env: set.env.clone(),
        cwd: if set.folder.is_empty() { base::lit!("/") } else { set.folder.clone() },
        streams: [Handle::Null, Handle::Null, Handle::Null],
        prompt: if bash { system.bash } else { system.prompt }.into(),
        hostname: hostname.into(),
        state: None,
    }
}
