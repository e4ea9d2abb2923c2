//! Containers and their processes.

mod assumed;
mod exec;
mod handlers;
pub(crate) mod neighbors;
mod reload;
mod requirements;
mod sandbox;
mod serve;
mod settings;
mod signals;
mod usage;

use std::sync::Arc;

use api::evidence::Detail;
use base::{Instant, Rng, Str};
use network::{Call, IpAddr, Protocol, Trace};
use nodejs::{Programs, Quota, Resources, Sockets};
use shell::files::{Files, Tree};
use shell::{Basis, Handle, Processes, Script, Start, Terminal, World};
use software::assumption::Assumption;
use software::net::Tool;
use software::server::{Server, Turns};

use super::cpu::CpuAccount;
use super::guesses::is_strict;
use super::log::Log;
use super::node_tools::{ContainerCall, ToolOutput};
use super::process_table::{ContainerHost, NO_COMMAND, ProcessTable, ScheduledCall};
use super::program::Program;
use super::rootfs::{RootFs, at};
use super::streams::Streams;

pub use exec::ExecIo;
pub use neighbors::{Effect, Neighbor, PidNamespace, Surroundings};
pub use sandbox::{Exit, PreviousInstance, Sandbox, Slot};
pub use settings::Settings;

/// One instance of a container.
#[derive(Clone, Debug)]
pub struct Container {
    /// The container ID, as `containerd://…`.
    pub id: Str,
    /// The PID of the main process, as the node sees it.
    pub node_pid: u32,
    /// The restart count.
    pub attempt: i32,
    /// The fully qualified image name.
    pub image: Str,
    /// The image reference with its digest.
    pub image_id: Str,
    /// The start time.
    pub started: Instant,
    /// When its server last read its configuration again. The simulation never reads it.
    pub reloaded: Option<Instant>,
    /// The termination status, or `None` while running.
    pub exit: Option<Exit>,
    /// What makes the main process fail, if that is known. Only evidence depends on it.
    pub cause: Option<Box<Detail>>,
    /// The container log.
    pub log: Log,
    /// The container's configuration.
    pub set: Arc<Settings>,
    /// The writable layer: files that differ from the image.
    pub files: Tree,
    /// The newest paths that it had written to that layer when it ended. Nothing in a run reads them.
    pub written_paths: Box<[Str]>,
    /// Whether the writable layer outlives the container, as for a step of an image build.
    pub keeps_files: bool,
    /// Resident memory in bytes.
    pub memory: i64,
    /// The CPU time spent on requests and scripts, excluding idle usage.
    cpu: Option<Box<CpuAccount>>,
    /// Whether one of its processes has contacted anything outside the Pod.
    pub calls_others: bool,
    /// Whether it has a program that the simulator doesn't run, whose files and ports are unknown.
    pub has_skipped_program: bool,
    /// Whether a script, probe or hook failed on a guess, and was assumed to work.
    pub has_assumed_success: bool,
    /// The latest file access that failed in any of its shells. Only evidence depends on it.
    pub failed_access: Option<Box<Detail>>,
    /// Whether one of its processes has read a file that the simulator invented.
    pub has_read_invented_file: bool,
    /// The number of signals that its processes have sent. The simulation never reads it.
    pub signal_count: usize,
    /// The main process.
    pub process: Process,
    /// The time of the main process's next scheduled action.
    due: Option<Instant>,
    /// The processes started by scripts and by `exec`.
    process_table: Option<Box<ProcessTable>>,
    /// Whose turn it is on the routes that have several URLs.
    turns: Turns,
    /// The notes about what its server has accepted without enforcing it.
    unenforced: Vec<&'static str>,
    /// Why its server refused the latest request, if it did.
    pub last_refusal: Option<Arc<network::Refusal>>,
    /// The next time the container needs to run.
    pub wake: Option<Instant>,
}

/// The main process of a container.
#[derive(Clone, Debug)]
pub enum Process {
    /// A long-running server.
    Server(Arc<Server>),
    /// A shell script.
    Script,
    /// A fixed-duration task, with its output and exit code.
    Task(Str, i32),
    /// Shutting down after a signal, with the exit code to report.
    Ending(i32),
    /// Terminated.
    Gone,
}

/// The sandbox and node state that a container can access while it runs.
pub struct Host<'a> {
    /// The current virtual time.
    pub now: Instant,
    /// The random number generator.
    pub rng: &'a mut Rng,
    /// The Pod's volumes.
    pub volumes: &'a mut [Arc<Tree>],
    /// The Pod's name.
    pub pod: &'a str,
    /// The Pod's hostname.
    pub hostname: &'a str,
    /// The Pod's IP address.
    pub ip: Option<IpAddr>,
    /// The block that the address is from, or `None` in the host network.
    pub pod_cidr: Option<network::Cidr>,
    /// The queue of outgoing network calls.
    pub calls: &'a mut Vec<(u64, Call)>,
    /// The ID of the next network call.
    pub next_call: &'a mut u64,
    /// The changes that apply to the run's latest command.
    pub compat: compat::Compat,
    /// The sockets for pending replies and chunks.
    pub sockets: &'a mut Sockets,
    /// The limits on guest code. Its usage leaves out this container.
    pub quota: &'a mut Quota,
    /// The output streams of `exec` sessions.
    pub streams: &'a mut Streams,
    /// Free bytes on the node's disk.
    pub free: u64,
    /// The millicores per unit of weight, while the node's CPUs are contended.
    pub cpu_level: Option<f64>,
    /// Receives the assumptions that the container's programs make.
    pub assumed: &'a mut Vec<Assumption>,
    /// Ports that other containers in the Pod listen on.
    pub taken: &'a [(u16, Protocol)],
    /// The Pod's other containers and the kernel's settings.
    pub surroundings: Surroundings<'a>,
}

impl Host<'_> {
    /// Returns the millicores that a container can use at present.
    fn cpu_share(&self, set: &Settings) -> i64 {
        super::cpu::share(set, self.cpu_level)
    }
}

/// A callback that operates on a container's processes.
type ProcessAction<'a> = &'a mut dyn FnMut(&mut Processes, &mut World<'_>);

impl Container {
    /// Creates a container that has not started yet.
    pub fn new(set: Settings, image: Str, image_id: Str, attempt: i32, now: Instant) -> Container {
        Container {
            id: Str::new(),
            node_pid: 0,
            attempt,
            image,
            image_id,
            started: now,
            reloaded: None,
            exit: None,
            cause: None,
            log: Log::default(),
            memory: set.image_context.image.memory,
            files: set.image_context.image.built_files(),
            keeps_files: false,
            set: Arc::new(set),
            cpu: None,
            calls_others: false,
            has_skipped_program: false,
            has_assumed_success: false,
            failed_access: None,
            written_paths: Box::default(),
            has_read_invented_file: false,
            signal_count: 0,
            process: Process::Gone,
            due: None,
            process_table: None,
            turns: Turns::new(),
            unenforced: Vec::new(),
            last_refusal: None,
            wake: None,
        }
    }

    /// Returns whether the container is running.
    pub fn running(&self) -> bool {
        self.exit.is_none()
    }

    /// Starts the main process.
    pub fn begin(&mut self, program: &Program, host: &mut Host<'_>) {
        match program {
            Program::Server(server) => {
                self.due = server.ends.map(|(after, _)| host.now + after);
                self.process = Process::Server(server.clone());
                self.has_skipped_program = server.is_stand_in;
                self.populate_own_data_dir(server, host);
                self.check_requirement(0, 0, host);
            }
            Program::Script(script, args) => {
                self.process = Process::Script;
                self.process_table = Some(Box::new(self.start_script(script, args, host)));
            }
            Program::Task { takes, prints, code } => {
                self.process = Process::Task(prints.clone(), *code);
                self.due = Some(host.now + *takes);
                self.has_skipped_program = self.set.names_unknown_program();
            }
        }
        self.step(host, &mut |_, _| {});
    }

    /// Returns a process table whose main process runs a script.
    fn start_script(&self, script: &Arc<Script>, args: &[Str], host: &Host<'_>) -> ProcessTable {
        let set = &*self.set;
        let mut table = ProcessTable::new(&self.id, self.set.first_pid);
        table.processes.terminals.insert(0, Terminal::new(set.tty, set.stdin));

        let stdin = if set.stdin { Handle::Terminal(0, 0) } else { Handle::Null };
        let start = Start {
            script: Some((script.clone(), args.to_vec())),
            streams: [stdin, Handle::Terminal(0, 1), Handle::Terminal(0, 2)],
            ..start(set, set.title.clone(), host.hostname)
        };
        table.main = table.processes.start(start, host.now);
        if !set.stdin {
            table.processes.set_unattended(table.main);
        }
        table
    }

    /// Runs the processes when their wake-up time is reached.
    pub fn run(&mut self, host: &mut Host<'_>) {
        if self.due.take_if(|due| *due <= host.now).is_some() {
            match &self.process {
                Process::Server(server) => {
                    let code = server.ends.map_or(0, |(_, code)| code);
                    return self.end(host.now, code, "");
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
                // The script was replaced by a server that has finished draining.
                Process::Script => return self.end(host.now, 0, ""),
                Process::Gone => {}
            }
        }
        self.step(host, &mut |_, _| {});
    }

    /// Applies `act` to the processes, runs them until they block, then handles signals, exits and
    /// OOM kills.
    fn step(&mut self, host: &mut Host<'_>, act: ProcessAction<'_>) {
        let memory_used = self.memory_used();
        let cpu_usage = self.cpu_usage(host.now);
        let Some(mut process_table) = self.process_table.take().filter(|_| self.running()) else {
            self.wake = self.due;
            return;
        };

        let (set, now) = (self.set.clone(), host.now);
        let (system, cpu_share) = (at(set.system), host.cpu_share(&set));
        let listening = self.listening(&process_table, host);
        let server =
            if let Process::Server(server) = &self.process { Some(&**server) } else { None };
        let known_server =
            server.filter(|server| !server.is_stand_in || is_strict(&set.image_context));
        let neighbors = neighbors::of(&set, host.surroundings.siblings);
        let mounts = neighbors::mounts(&set, &neighbors);
        let rootfs = RootFs::new(&set, host.hostname, now, &listening)
            .with_page(server)
            .with_proc(server, &neighbors, host.surroundings.kernel.clone())
            .using(memory_used)
            .measured(cpu_usage, host.surroundings.disk_bytes);
        let files = Files {
            own: &mut self.files,
            mounts: &mounts,
            volumes: host.volumes,
            below: &rootfs,
            user: &set.user,
            read_only: set.read_only,
            now,
            free: host.free,
            root: None,
            umask: shell::files::UMASK,
        };
        let tmpfs_before = files.tmpfs_used();

        let mut signals = Vec::new();
        let mut launches = Vec::new();
        let code_server = process_table.programs.as_deref().and_then(Programs::server);
        let code_ports = code_server.map(|server| server.ports.clone()).unwrap_or_default();
        let mut other_ports = Vec::new();
        if process_table.programs.is_some() {
            let servers = known_server
                .into_iter()
                .chain(process_table.servers.iter().map(|serving| &*serving.server));
            other_ports.extend(servers.flat_map(|server| &server.ports).chain(host.taken));
        }

        let received_signals = std::mem::take(&mut process_table.received_signals);
        let ProcessTable { processes, programs, calls, planned, servers, tool_calls, .. } =
            &mut *process_table;
        let due: Vec<(u32, i32)> = servers
            .iter()
            .filter_map(|serving| {
                serving.ends.filter(|(at, _)| *at <= now).map(|e| (serving.pid, e.1))
            })
            .collect();
        let mut reach = ContainerHost {
            now,
            image_context: &set.image_context,
            set: &set,
            cpu_share,
            assumed: host.assumed,
            basis: None,
            has_skipped_program: &mut self.has_skipped_program,
            has_assumed_success: &mut self.has_assumed_success,
            failed_access: &mut self.failed_access,
            system,
            hostname: host.hostname,
            ip: host.ip,
            pod_cidr: host.pod_cidr,
            log: &mut self.log,
            streams: host.streams,
            outgoing: host.calls,
            next_call: host.next_call,
            compat: host.compat,
            calls,
            planned,
            tool_calls,
            servers,
            signals: &mut signals,
            launches: &mut launches,
            code_ports: &code_ports,
            main_ports: known_server.map_or(&[], |server| &server.ports),
            taken: host.taken,
            main_server: server,
            neighbors: &neighbors,
            effects: &mut host.surroundings.effects,
        };
        if !reach.planned.is_empty() {
            reach.call_planned();
        }

        let memory = (set.memory - self.memory).max(1 << 20) as u64;
        let mut world = World { now, files, host: &mut reach, hostname: host.hostname, memory };
        for (pid, code) in due {
            processes.stop(pid, code, &mut world);
        }
        for (pid, signal) in received_signals {
            processes.deliver(pid, &signal, &mut world);
        }
        act(processes, &mut world);
        if let Some(programs) = programs {
            let mut resources = Resources {
                ip: host.ip.unwrap_or(network::Ipv4Addr::LOCALHOST.into()),
                taken: &other_ports,
                cpu: self.cpu.get_or_insert_default().as_mut(),
                cpu_share,
                memory: set.memory - usage::beside_code(self.memory, &self.process, &set),
                quota: host.quota,
            };
            programs.run(processes, &mut world, &mut resources);
        }

        let (idle, before) = (CpuAccount::default(), processes.busy);
        let cpu = self.cpu.as_deref().unwrap_or(&idle);
        processes.throttled = cpu.computed(now, shell::REST, cpu_share);
        processes.run(&mut world);

        // The files in a tmpfs count toward the memory of the container that wrote them.
        let tmpfs_growth = world.files.tmpfs_used() as i64 - tmpfs_before as i64;
        let idle_memory = self.memory.min(set.image_context.image.memory);
        self.memory = (self.memory + tmpfs_growth).max(idle_memory);

        self.has_read_invented_file |= rootfs.has_invented();
        neighbors::collect_writes(&mut self.files, &neighbors, &mut host.surroundings.effects);
        if processes.busy > before {
            self.cpu.get_or_insert_default().compute(now, processes.busy - before, cpu_share);
        }
        servers.retain(|serving| processes.stays(serving.pid));
        let (full, ended) = (processes.full, processes.take_ended());
        let full = full || process_table.server_memory() > set.memory;
        let report = self.settle_programs(&mut process_table, launches, host);
        if report.is_out_of_memory || tmpfs_growth > 0 && self.memory > set.memory {
            return self.end(now, 137, "OOMKilled");
        }

        self.signal_count += std::mem::take(&mut process_table.processes.signal_count)
            + signals.iter().filter(|(_, signal)| signal.as_str() != "0").count();
        for (pid, signal) in signals {
            self.deliver_signal(pid, &signal, &mut process_table, host);
        }
        for end in ended {
            if let Some(at) = process_table.streams.iter().position(|(pid, _)| *pid == end.pid) {
                let (_, stream) = process_table.streams.remove(at);
                process_table.processes.terminals.remove(&stream);
                let status = self.exec_status(&end, host);
                host.streams.end(stream, status);
            } else if end.pid == process_table.main
                && let Some(status) = self.script_ended(&end, &mut process_table, host)
            {
                self.cause = end.cause.map(Box::new);
                self.end(now, status, "");
                if let Some(exit) = self.exit.as_mut().filter(|_| status != 0) {
                    exit.error = report.error;
                }
                return;
            }
        }
        if full {
            return self.end(now, 137, "OOMKilled");
        }

        // If only the main server process is left, drop the process table.
        let script = matches!(self.process, Process::Script);
        if !script && process_table.processes.all().count() <= 1 && !process_table.follows() {
            self.wake = self.due;
            return;
        }
        let code_wake =
            process_table.programs.as_ref().and_then(|programs| programs.next_wake(now));
        self.wake = self.due.into_iter().chain(process_table.next()).chain(code_wake).min();
        self.process_table = Some(process_table);
    }

    /// Returns the Pod's listening ports and protocols, one per line, for `netstat` to read from `/proc`.
    fn listening(&self, process_table: &ProcessTable, host: &Host<'_>) -> String {
        let main_server = match &self.process {
            Process::Server(server) => Some(&**server),
            _ => None,
        };
        let servers = main_server
            .into_iter()
            .chain(process_table.programs.as_deref().and_then(Programs::server))
            .chain(process_table.servers.iter().map(|serving| &*serving.server));
        let slots = host.surroundings.siblings.into_iter().flatten();
        let siblings = slots.filter_map(|slot| slot.current.as_deref()?.any_server());

        let mut lines = String::new();
        for server in servers.chain(siblings) {
            for (port, protocol) in &server.ports {
                let address = if server.loopback.contains(port) { "127.0.0.1" } else { "0.0.0.0" };
                lines += &format!("{} {address}:{port}\n", protocol.lower());
            }
        }
        lines
    }

    /// Delivers the result of a network call to the process that made it.
    pub fn called(&mut self, id: u64, trace: &Trace, host: &mut Host<'_>) {
        if self.programs_mut().is_some_and(|programs| programs.called(id, trace)) {
            return self.step(host, &mut |_, _| {});
        }

        let Some((ask, mut tool)) =
            self.process_table.as_mut().and_then(|process_table| process_table.called(id))
        else {
            return;
        };
        if let Tool::Requires(pid, index) = tool {
            return self.requirement_checked(pid, index, trace, host);
        }
        if let Tool::Checks(check) = tool {
            return self.name_checked(ask, check, trace, host);
        }

        let context = &self.set.image_context;
        host.assumed.extend(
            tool.assumption(trace, &context.name, &context.container).map(Assumption::from),
        );
        host.assumed.extend(self.assumption_of_own_address(&tool, trace, host));
        if let Some(url) = tool.invented_download(trace) {
            host.assumed.push(crate::guesses::assumption_of_download(context, &url).into());
            // The files that it would unpack or install are unknown.
            self.has_skipped_program = true;
        }

        let mut basis = self.basis_of_call(&tool, trace, host);
        let mut next = None;
        self.step(host, &mut |processes, world| {
            if let Some(basis) = basis.take() {
                processes.note_basis(ask, basis);
            }
            let (out, err, status) = tool.finish(trace, &mut world.files);
            next = tool.next(trace, &world.files);
            processes.answer(ask, &out, &err, next.is_none().then_some(status), world);
        });

        let waits = self
            .process_table
            .as_ref()
            .is_some_and(|process_table| process_table.processes.waits_for(ask));
        if let Some((pause, call)) =
            next.filter(|_| waits || ask == NO_COMMAND && self.any_server().is_some())
        {
            self.plan(ScheduledCall { at: host.now + pause, ask, call, tool });
        }
    }

    /// Drains the calls that processes made to the node's tools.
    pub(crate) fn take_tool_calls(&mut self) -> Vec<ContainerCall> {
        let table = self.process_table.as_mut();
        table.map(|table| std::mem::take(&mut table.tool_calls)).unwrap_or_default()
    }

    /// Delivers a tool's output to the process that called it.
    pub fn answer_tool(&mut self, call: &ContainerCall, output: &ToolOutput, host: &mut Host<'_>) {
        if let Some(error) = output.report() {
            host.streams.note_error(error);
        }

        self.step(host, &mut |processes, world| {
            world.files.root.clone_from(&call.root);
            let output = output.clone().written(&call.call.cwd, &mut world.files);
            world.files.root = None;
            let status = (!output.continues).then_some(output.status);
            if output.status != 0 {
                processes.note_basis(call.ask, Basis::Fact);
            }
            processes.answer(call.ask, &output.out, &output.err, status, world);
        });
    }

    /// Returns whether a process still waits for the output of its call.
    pub fn awaits_tool(&self, call: &ContainerCall) -> bool {
        self.id == call.instance
            && self.process_table.as_ref().is_some_and(|table| table.processes.waits_for(call.ask))
    }

    fn plan(&mut self, next: ScheduledCall) {
        self.wake = Some(self.wake.map_or(next.at, |wake| wake.min(next.at)));
        self.process_table().planned.push(next);
    }

    /// Returns the process table, creating it on first use.
    fn process_table(&mut self) -> &mut ProcessTable {
        self.process_table.get_or_insert_with(|| {
            let mut process_table = ProcessTable::new(&self.id, self.set.first_pid);
            process_table.processes.adopt(self.set.title.clone(), self.started);
            Box::new(process_table)
        })
    }

    /// Terminates the container. An empty `reason` is derived from the exit code.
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
        self.exit = Some(Exit { at: now, code, reason: reason.into(), message, error: None });
        if let Some(run) = &mut self.log.component {
            run.ended = Some(now);
        }
        self.process = Process::Gone;
        (self.due, self.wake, self.process_table) = (None, None, None);
        let written = written_after(&self.files, "", self.started);
        self.written_paths = written.into_iter().map(|path| format!("/{path}").into()).collect();
        if !self.keeps_files {
            self.files = Tree::new();
        }
    }

    /// Returns the container's server if it has started listening.
    pub fn server(&self, now: Instant) -> Option<&Server> {
        let since = match &self.process {
            Process::Server(_) => self.started,
            _ => self.process_table.as_ref()?.servers.first()?.since,
        };
        self.any_server().filter(|server| now >= since + server.starts_in)
    }

    /// Returns the container's server if it will listen on a TCP port, but is still starting.
    pub fn starting_on(&self, port: u16, now: Instant) -> Option<&Server> {
        let in_shell = self.process_table.as_ref().and_then(|table| table.servers.first());
        let since = in_shell.map_or(self.started, |serving| serving.since);
        self.any_server()
            .filter(|server| now < since + server.starts_in && server.listens(port, Protocol::Tcp))
    }

    /// Returns the container's server, even if it is still starting.
    pub fn any_server(&self) -> Option<&Server> {
        match &self.process {
            Process::Server(server) => Some(server),
            _ => match self.process_table.as_ref()?.servers.first() {
                Some(serving) => Some(&serving.server),
                None => self.programs()?.server(),
            },
        }
    }

    /// Returns the text that a configuration file had when the container's server last read it.
    pub fn loaded_file(&self, path: &str) -> Option<&Str> {
        self.any_server()?.loaded_files.get(path)
    }

    /// Returns the container's server mutably, for fault injection.
    pub fn server_mut(&mut self) -> Option<&mut Server> {
        match &mut self.process {
            Process::Server(server) => Some(Arc::make_mut(server)),
            _ => {
                let table = self.process_table.as_mut()?;
                match table.servers.first_mut() {
                    Some(serving) => Some(&mut serving.server),
                    None => table.programs.as_mut()?.server_mut(),
                }
            }
        }
    }
}

/// Returns the default start parameters for a process in the container.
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
        root: None,
    }
}

/// Returns the newest paths below `start` that were written after `time`, without that prefix.
pub fn written_after<'a>(tree: &'a Tree, start: &'a str, time: Instant) -> Vec<&'a str> {
    const PATHS_MAX: usize = 64;

    let mut paths = newest_paths(tree, start, |node| node.time > time);
    paths.truncate(PATHS_MAX);
    paths
}

/// Returns the existing paths below `start` that pass a test, newest first and without that prefix.
pub fn newest_paths<'a>(
    tree: &'a Tree,
    start: &'a str,
    is_wanted: impl Fn(&shell::files::Node) -> bool,
) -> Vec<&'a str> {
    let mut found: Vec<_> = shell::files::below(tree, start)
        .filter(|(path, node)| {
            !path.is_empty() && node.kind != shell::files::Kind::Gone && is_wanted(node)
        })
        .collect();
    base::sort::by_key(&mut found, |(_, node)| std::cmp::Reverse(node.time));
    found.into_iter().map(|(path, _)| path).collect()
}
