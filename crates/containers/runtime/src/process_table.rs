//! A container's process table, and the shell's interface to image programs, servers and the
//! network.

mod busybox;
mod interfaces;
mod nodejs;

use ::nodejs::{Launch, Programs};
use api::evidence::{Detail, FileError};
use base::{Duration, Instant, Str};
use network::{Call, IpAddr, Origin, Protocol};
use shell::commands::ProcessRow;
use shell::{Ask, Basis, Files, Processes, ProgramAction};
use software::assumption::Assumption;
use software::invocation::{self, ProcessEnv};
use software::net::{self, Tool};
use software::server::{DefaultResponse, Server};

use super::container::{Effect, Neighbor, Settings, neighbors};
use super::guesses;
use super::log::Log;
use super::node_tools::{self, ContainerCall, ToolCall, programs};
use super::packages;
use super::rootfs::System;
use super::streams::Streams;
use crate::resolve::ImageContext;
use crate::resolve::tools::may_be_installed;
use crate::resolve::unknown::SERVER;

/// The command ID of network calls that a server makes, which no shell command waits for.
pub const NO_COMMAND: u64 = u64::MAX;

/// The processes started by scripts and by `exec`, and their pending work.
#[derive(Clone, Debug, Default)]
pub struct ProcessTable {
    /// The shell's process table.
    pub processes: Processes,
    /// The processes that run servers.
    pub servers: Vec<RunningServer>,
    /// The Node.js processes, while there are any.
    pub programs: Option<Box<Programs>>,
    /// In-flight network calls: call ID, ID of the waiting command, and the tool that made the
    /// call.
    pub calls: Vec<(u64, u64, Tool)>,
    /// Network calls scheduled for later.
    pub planned: Vec<ScheduledCall>,
    /// New calls to the node's tools.
    pub tool_calls: Vec<ContainerCall>,
    /// The PID and stream ID of each `exec` command.
    pub streams: Vec<(u32, u32)>,
    /// The signals from other containers that have yet to be handled, by PID.
    pub received_signals: Vec<(u32, Str)>,
    /// The PID of the main process, or 0 if the main process is a server.
    pub main: u32,
}

/// The next network call of a program that makes several.
#[derive(Clone, Debug)]
pub struct ScheduledCall {
    /// The time to send the call.
    pub at: Instant,
    /// The ID of the waiting command.
    pub ask: u64,
    /// The call to send.
    pub call: Call,
    /// The tool that makes the call.
    pub tool: Tool,
}

/// A server run by a shell process.
#[derive(Clone, Debug)]
pub struct RunningServer {
    /// The process ID.
    pub pid: u32,
    /// The start time.
    pub since: Instant,
    /// The server.
    pub server: Box<Server>,
    /// The scheduled exit time and exit code.
    pub ends: Option<(Instant, i32)>,
}

/// The [`shell::Host`] of a container: everything its processes can access other than files.
pub struct ContainerHost<'a> {
    /// The current virtual time.
    pub now: Instant,
    /// The container's image.
    pub image_context: &'a ImageContext,
    /// The container's configuration.
    pub set: &'a Settings,
    /// The millicores that the container can use.
    pub cpu_share: i64,
    /// Receives the assumptions that programs make.
    pub assumed: &'a mut Vec<Assumption>,
    /// What the result of the latest command rests on.
    pub basis: Option<Basis>,
    /// See [`super::Container::has_skipped_program`].
    pub has_skipped_program: &'a mut bool,
    /// See [`super::Container::has_assumed_success`].
    pub has_assumed_success: &'a mut bool,
    /// See [`super::Container::failed_access`].
    pub failed_access: &'a mut Option<Box<Detail>>,
    /// The image's base OS.
    pub system: &'static System,
    /// The Pod's hostname.
    pub hostname: &'a str,
    /// The Pod's IP address.
    pub ip: Option<IpAddr>,
    /// The block that the address is from, or `None` in the host network.
    pub pod_cidr: Option<network::Cidr>,
    /// The container log.
    pub log: &'a mut Log,
    /// The output streams of `exec` sessions.
    pub streams: &'a mut Streams,
    /// The queue of outgoing network calls.
    pub outgoing: &'a mut Vec<(u64, Call)>,
    /// The ID of the next network call.
    pub next_call: &'a mut u64,
    /// The changes that apply to the run's latest command.
    pub compat: compat::Compat,
    /// In-flight network calls. See [`ProcessTable::calls`].
    pub calls: &'a mut Vec<(u64, u64, Tool)>,
    /// The processes that run servers.
    pub servers: &'a mut Vec<RunningServer>,
    /// Network calls scheduled for later.
    pub planned: &'a mut Vec<ScheduledCall>,
    /// New calls to the node's tools.
    pub tool_calls: &'a mut Vec<ContainerCall>,
    /// The Node.js processes to start.
    pub launches: &'a mut Vec<Launch>,
    /// Signals to deliver to servers, by PID.
    pub signals: &'a mut Vec<(u32, Str)>,
    /// The ports of the container's main process, if they are more than a guess.
    pub main_ports: &'a [(u16, Protocol)],
    /// The ports of its Node.js processes.
    pub code_ports: &'a [(u16, Protocol)],
    /// Ports that other containers in the Pod listen on.
    pub taken: &'a [(u16, Protocol)],
    /// The main process, if it is a server.
    pub main_server: Option<&'a Server>,
    /// The other containers in the PID namespace.
    pub neighbors: &'a [Neighbor<'a>],
    /// Receives what the processes do to those containers.
    pub effects: &'a mut Vec<Effect>,
}

impl ProcessTable {
    /// Creates an empty table, whose random numbers depend on the container's ID.
    pub fn new(container_id: &str, first_pid: u32) -> ProcessTable {
        let mut table = ProcessTable::default();
        table.processes.seed = base::fnv::fnv32a(container_id.as_bytes());
        table.processes.number_from(first_pid);
        table
    }

    /// Removes an in-flight call and returns its command ID and tool.
    pub fn called(&mut self, id: u64) -> Option<(u64, Tool)> {
        let at = self.calls.iter().position(|(call_id, ..)| *call_id == id)?;
        let (_, ask, tool) = self.calls.remove(at);
        Some((ask, tool))
    }

    /// Returns whether the container's server is replicating from another server.
    pub fn follows(&self) -> bool {
        self.calls.iter().any(|(_, ask, _)| *ask == NO_COMMAND)
            || self.planned.iter().any(|next| next.ask == NO_COMMAND)
    }

    /// Returns the memory that its servers have allocated, in bytes.
    pub fn server_memory(&self) -> i64 {
        self.servers.iter().filter_map(|running| running.server.memory).fold(0, i64::saturating_add)
    }

    /// Returns whether a starting server is waiting for one of its requirements.
    pub fn checks_requirements(&self) -> bool {
        let sent = self.calls.iter().map(|(.., tool)| tool);
        sent.chain(self.planned.iter().map(|next| &next.tool))
            .any(|tool| matches!(tool, Tool::Requires(..)))
    }

    /// Returns the next time the processes need to run.
    pub fn next(&self) -> Option<Instant> {
        let ends = self.servers.iter().filter_map(|serving| serving.ends.map(|(at, _)| at));
        ends.chain(self.planned.iter().map(|next| next.at)).chain(self.processes.next()).min()
    }
}

/// Exposes a container's files to image programs as an [`invocation::Tree`].
pub(crate) struct FileTree<'a, 'f>(pub &'a Files<'f>);

impl invocation::Tree for FileTree<'_, '_> {
    fn read(&self, path: &str) -> Option<Str> {
        self.0.read(path)
    }

    fn list(&self, folder: &str) -> Vec<String> {
        self.0.list(folder)
    }

    fn is_from_image(&self, path: &str) -> bool {
        self.0.mounted(path).is_none() && !self.0.own.contains_key(path.trim_start_matches('/'))
    }

    fn error(&self, path: &str) -> FileError {
        let why = self.0.contents(path).err();
        why.and_then(shell::files::file_error).unwrap_or(FileError::NotFound)
    }
}

impl ContainerHost<'_> {
    /// Starts a server for process `pid`, or fails if one of its ports is in use.
    fn serve(&mut self, pid: u32, mut server: Server, files: &mut Files<'_>) -> ProgramAction {
        self.image_context.yield_guessed_ports(&mut server, self.taken);
        if self.servers.is_empty() && !matches!(server.says, DefaultResponse::Raw { .. }) {
            server.memory.get_or_insert(self.set.program_memory());
        }

        let used = |port: &&(u16, Protocol)| {
            let bound_here = self.servers.iter().any(|serving| serving.server.ports.contains(port));
            bound_here
                || self.main_ports.contains(port)
                || self.code_ports.contains(port)
                || self.taken.contains(port)
        };
        if let Some((port, _)) = server.ports.iter().find(used) {
            self.basis = Some(Basis::Fact);
            return ProgramAction::failure(Duration::ZERO, server.cannot_bind(*port), 1);
        }
        if let Err(why) = server.open_files(files, &self.set.locked) {
            return ProgramAction::failure(Duration::millis(300), why + "\n", 1);
        }
        server.throttle_startup(self.cpu_share);
        if let Some((requirement, ip)) = server.requires.first().zip(self.ip) {
            self.call(NO_COMMAND, requirement.call(ip), Tool::Requires(pid, 0));
        } else {
            let at = self.now + server.starts_in;
            server.greeting.iter().for_each(|line| self.log.line(at, line.clone()));
        }
        let ends = server.ends.map(|(after, code)| (self.now + after, code));
        self.servers.push(RunningServer { pid, since: self.now, server: Box::new(server), ends });
        ProgramAction::RunsForever
    }

    /// Returns whether a stand-in runs for a program whose real process name is unknown.
    fn runs_unknown_program(&self) -> bool {
        self.set.names_unknown_program()
            || self.servers.iter().any(|running| running.server.is_stand_in)
    }

    /// Answers `pgrep` or `pidof` for the name of an unknown program, which is assumed to be right.
    fn find_unknown_process(&mut self, name: &str, words: &[String]) -> Option<ProgramAction> {
        if !matches!(name, "pgrep" | "pidof") {
            return None;
        }
        let pattern = words[1..].iter().rfind(|word| !word.starts_with('-'))?;
        let container = &self.image_context.container;
        self.assumed.push(Assumption::from(format!(
            "The simulator doesn't know the process names in container {container}, and assumes that {name} finds \
             {pattern}. A probe on a port checks the program more closely."
        )));
        let pid = self.servers.first().map_or(self.set.first_pid, |running| running.pid);
        Some(ProgramAction::success(Duration::ZERO, format!("{pid}\n")))
    }

    /// Records what was guessed about the program `name`.
    fn note_guesses(&mut self, name: &str, process_env: ProcessEnv<'_>) {
        let is_skipped = process_env.has_skipped_program();
        *self.has_skipped_program |= is_skipped;

        let assumptions = process_env.into_assumptions();
        if assumptions.iter().any(|assumption| assumption.unread.is_none()) {
            let how = if is_skipped { "doesn't run" } else { "only approximates" };
            self.basis = Some(Basis::Guess(format!("{name}, which the simulator {how}").into()));
        }

        // The server's assumptions were already recorded when the container started.
        if name != SERVER {
            self.assumed.extend(assumptions);
        }
    }

    /// Sends the scheduled calls that are due.
    pub fn call_planned(&mut self) {
        while let Some(due) = self.planned.iter().position(|next| next.at <= self.now) {
            let ScheduledCall { ask, call, tool, .. } = self.planned.remove(due);
            self.call(ask, call, tool);
        }
    }

    /// Returns whether `ps` lists all of the node's processes even without options, as BusyBox's does.
    fn has_busybox_on_node(&self) -> bool {
        let context = self.image_context;
        context.has_host_pid && matches!(context.name.as_str(), "alpine" | "busybox")
    }

    /// Has the node run a command.
    fn call_node(&mut self, ask: &Ask<'_>, files: &Files<'_>) -> ProgramAction {
        let (mut call, root) = (ToolCall::new(ask, files), files.root.clone());
        if call.name == "ps" && call.args.is_empty() {
            call.args = vec!["-eo".into(), "pid,user,time,args".into()];
        }

        let (container, instance) = Default::default();
        self.tool_calls.push(ContainerCall { container, instance, ask: ask.id, call, root });
        ProgramAction::Waits
    }

    fn call(&mut self, ask: u64, call: Call, tool: Tool) -> ProgramAction {
        let id = *self.next_call;
        *self.next_call += 1;
        self.outgoing.push((id, call));
        self.calls.push((id, ask, tool));
        ProgramAction::Waits
    }
}

impl shell::Host for ContainerHost<'_> {
    fn knows(&self, name: &str) -> bool {
        net::knows(name)
            || packages::MANAGERS.contains(&name)
            || name == "ps" && self.has_busybox_on_node()
            || self.image_context.is_open
                && matches!(name, "pgrep" | "pidof")
                && self.runs_unknown_program()
            || self
                .image_context
                .image
                .programs
                .iter()
                .any(|candidate| candidate.names.iter().any(|candidate| candidate == name))
    }

    fn answers_for_machine(&self, words: &[String], files: &Files<'_>) -> bool {
        // Sockets belong to the network namespace, which `chroot` doesn't change.
        if programs::lists_sockets(words) {
            return self.pod_cidr.is_none() && !self.set.name.is_empty();
        }
        if self.image_context.has_host_pid && programs::may_see_node(words, files.user.uid) {
            return true;
        }
        node_tools::has_node_root(files)
            && (programs::describes_node(words) || programs::refusal_after_chroot(words).is_some())
    }

    fn shadows_tool(&self, path: &str, folder: &str, files: &Files<'_>) -> bool {
        let context = self.image_context;
        files.root.is_none()
            && context.shadows_tool(path, folder)
            && !context.is_provided_by_user(&shell::files::join(folder, path), &FileTree(files))
    }

    fn lacks(&self, name: &str, files: &Files<'_>) -> bool {
        if self.image_context.is_open {
            return false;
        }
        let image_file = || files.own.contains_key(format!("usr/bin/{name}").as_str());
        let is_left_out = (!self.image_context.image.shell
            || self.system.lacks(self.image_context, name))
            && !self.image_context.has(name)
            && !image_file();
        is_left_out || self.hidden_path(name, files).is_some()
    }

    fn hidden_path(&self, name: &str, files: &Files<'_>) -> Option<String> {
        if self.set.hiding_mounts.is_empty() {
            return None;
        }
        let (path, mount) = self.image_context.covered_program(name, &self.set.env, files)?;
        self.set.hiding_mounts.contains(&mount.path).then_some(path)
    }

    fn provides(&self, name: &str, files: &Files<'_>) -> bool {
        self.image_context.has(name) || may_be_installed(name, files)
    }

    fn program_names(&self) -> Vec<String> {
        let image = &self.image_context.image;
        let own = image.programs.iter().flat_map(|program| &program.names).chain(&image.clients);
        own.map(|name| name.to_string()).chain(net::names().map(String::from)).collect()
    }

    fn may_have_user(&self, name: &str) -> bool {
        // A server's image has a user that is named after it, such as `mongodb` in `mongo`.
        let image = self.image_context.name.as_str();
        self.image_context.is_open || *self.has_skipped_program || name.starts_with(image)
    }

    fn take_basis(&mut self) -> Option<Basis> {
        self.basis.take()
    }

    fn judge(&mut self, failure: &Detail, files: &Files<'_>) -> Option<Basis> {
        if matches!(failure, Detail::File { .. }) {
            *self.failed_access = Some(Box::new(failure.clone()));
        }

        if let Detail::File { path, error: FileError::NotFound } = failure
            && self.image_context.file(path).is_some()
            && files.mounted(path).is_none()
            && !guesses::is_strict(self.image_context)
        {
            self.assumed.push(guesses::assumption_of_files(self.image_context).into());
        }
        guesses::judge(failure, self.set, *self.has_skipped_program, files)
    }

    fn may_end_wait(&mut self, guess: &str) -> bool {
        let context = self.image_context;
        let is_assumed = !guesses::is_strict(context);
        if is_assumed {
            self.assumed.push(guesses::assumption(context, "A loop", "kept waiting", guess));
            *self.has_assumed_success = true;
        }
        is_assumed
    }

    fn command(&mut self, ask: &Ask<'_>, files: &mut Files<'_>) -> Option<ProgramAction> {
        let name = base::path::base_name(&ask.words[0]);
        if self.answers_for_machine(ask.words, files) {
            let refusal = programs::refusal_after_chroot(ask.words);
            return Some(refusal.unwrap_or_else(|| self.call_node(ask, files)));
        }
        if node_tools::is_available(ask.words, self.image_context, &ask.process.cwd, files) {
            if let Some(action) = node_tools::etcdctl::prepare(ask) {
                return Some(action);
            }
            if ask.stdin.is_none() && ask.piped && node_tools::reads_input(ask.words) {
                return Some(ProgramAction::Reads);
            }
            return Some(self.call_node(ask, files));
        }
        if let Some(act) = self.find_unknown_process(name, ask.words) {
            return Some(act);
        }
        if let Some(words) = self.image_context.entrypoint_command(ask.words, &FileTree(files)) {
            return Some(ProgramAction::Becomes(words));
        }
        let first = ask.words.get(1).map(String::as_str);
        if packages::MANAGERS.contains(&name) && !self.image_context.brings(name, first) {
            let container = &self.image_context.container;
            return Some(packages::run(
                name,
                ask.words,
                container,
                self.compat,
                files,
                self.assumed,
            ));
        }
        if net::knows(name)
            && !self.image_context.brings(name, first)
            && !self.shadows_tool(&ask.words[0], &ask.process.cwd, files)
        {
            let ip = self.ip?;
            self.assume_busybox_options(name, ask.words, files);
            if net::ip::NAMES.contains(&name) {
                return Some(self.list_network(name, ask, ip, files));
            }
            return Some(match net::begin(name, ask, ip, files) {
                net::ToolStart::Said(out, err, status) => {
                    ProgramAction::Ends { after: Duration::ZERO, out, err, status }
                }
                net::ToolStart::Fails(kind, err, status) => {
                    ProgramAction::Fails { kind, err, status }
                }
                net::ToolStart::Calls(call, mut tool) => {
                    if let Tool::Telnet(client) = &mut tool {
                        client.is_busybox = self.has_busybox();
                    }
                    self.call(ask.id, *call, tool)
                }
                net::ToolStart::Listens(server) => self.serve(ask.process.pid, *server, files),
                net::ToolStart::Runs(script) => ProgramAction::Runs(script, Vec::new()),
                net::ToolStart::Reads => ProgramAction::Reads,
            });
        }
        let mut env = ask.process.environment();
        env.extend(ask.env.iter().cloned());
        let input = match ask.stdin {
            Some(text) => Some(text),
            None if ask.open || ask.piped => None,
            None => Some(""),
        };

        // Only the main script's last command can start the container's server; `exec` commands
        // cannot.
        let last = ask.last && ask.process.terminal == Some(0);
        let folder = ask.process.cwd.trim_end_matches('/').into();
        let is_installed = may_be_installed(name, files);
        let mut is_open = self.image_context.is_open || is_installed;
        if !is_open
            && let Some(assumption) =
                self.image_context.assumption_of_program(&ask.words[0], &env, files)
        {
            self.assumed.push(assumption.into());
            is_open = true;
        }
        let here = ImageContext { folder, is_open, ..self.image_context.clone() };
        if let Some(action) = self.start_nodejs(ask, &here, last, files) {
            return Some(action);
        }

        let tree = FileTree(files);
        let mut process_env = ProcessEnv::new(&env, self.hostname, &tree);
        process_env.has_keyboard = ask.process.has_keyboard();
        process_env.compat = self.compat;
        // A program that wasn't run, such as `su`, may have switched to another user.
        process_env.is_root =
            files.user.uid == 0 && !self.image_context.is_open && !*self.has_skipped_program;
        let act = here.command(ask.words, input, last, &process_env)?;
        files.set_failure(process_env.take_cause());
        let is_skipped = process_env.has_skipped_program() || here.is_unknown_program(name);
        self.note_guesses(name, process_env);

        // Without a TTY, a client reads all of its input, because a statement can span lines.
        let reads_script = ask.stdin.is_none() && (ask.piped || ask.open && !ask.process.has_tty());
        Some(match act {
            invocation::ProgramAction::Serves(server) => {
                self.serve(ask.process.pid, *server, files)
            }
            invocation::ProgramAction::Runs(..) if reads_script && here.has_client(name) => {
                ProgramAction::Reads
            }
            invocation::ProgramAction::Runs(script, args) => ProgramAction::Runs(script, args),
            invocation::ProgramAction::RunsJavaScript(source) => {
                self.start_described_code(ask, &source, files)
            }
            invocation::ProgramAction::Ends { takes, mut note, prints, code } => {
                let is_silent = note.is_empty() && prints.is_empty() && code == 0;
                let has_own_programs = self.image_context.is_open || here.image.language;
                let is_users_command =
                    !ask.process.is_unattended() && ask.process.terminal != Some(0);
                let needs_note = is_installed && here.is_unknown_program(name)
                    || is_users_command && has_own_programs && is_skipped;
                if is_silent && needs_note {
                    note = format!("orrery: {name} isn't run, and is assumed to succeed.\n").into();
                }

                // The simulator's own note must not end up in a pipe or a variable.
                ProgramAction::Ends {
                    after: takes,
                    out: prints.to_string(),
                    err: note.to_string(),
                    status: code,
                }
            }
            invocation::ProgramAction::Fails(why) => {
                ProgramAction::failure(Duration::millis(20), why + "\n", 1)
            }
            invocation::ProgramAction::Signals(signal) => {
                self.signals.push((server_pid(self.servers), signal));
                ProgramAction::success(Duration::ZERO, String::new())
            }
            invocation::ProgramAction::Checks(check) => {
                let call = check.names[0].call(self.ip?);
                self.call(ask.id, call, Tool::Checks(check))
            }
            invocation::ProgramAction::Asks(question) => {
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

    fn report(&mut self, _terminal: u32, error: shell::report::ErrorReport) {
        self.streams.note_error(error);
    }

    fn end(&mut self, id: u64) {
        self.calls.retain(|(_, ask, _)| *ask != id);
        self.planned.retain(|next| next.ask != id);
    }

    fn signal(&mut self, pid: u32, signal: &str) {
        self.signals.push((pid, signal.into()));
    }

    fn list_processes(&self, rows: &mut Vec<ProcessRow>) {
        neighbors::add_workers(rows, self.set, self.main_server, &self.servers[..]);
        neighbors::add_processes(rows, self.set, self.neighbors);
    }

    fn signal_listed(&mut self, pid: u32, signal: &str) -> bool {
        let Some((neighbor, _)) = neighbors::find(self.neighbors, pid) else { return false };
        self.effects.push(Effect::Signal(neighbor.index, pid, signal.into()));
        true
    }
}

/// Returns the PID of a container's server: the first one that a shell started, or else the main process.
pub fn server_pid(servers: &[RunningServer]) -> u32 {
    servers.first().map_or(1, |serving| serving.pid)
}
