//! The built-in terminal: shells and kubectl commands that run in virtual time.
//!
//! Known deviations:
//! - Each command line runs in a new shell, which inherits the previous one's variables, aliases
//!   and working directory.

use std::sync::Arc;

use apiserver::http::HttpRequest;
use base::{BTreeMap, Duration, Instant, Str, lit};
use etcd::members::NoAnswer;
use kubectl::{Call, Home};
use runtime::node_tools;
use shell::files::{Below, Kind, Mount, Node, Root, Tree, User, join, size};
use shell::{Act, Ask, Files, Handle, Host, Processes, Start, State, Terminal, World, compile};

use crate::Cluster;
use crate::engine::Event;
use crate::quorum::Waits;

mod context;
mod editor;
mod ssh;
mod tools;

use context::{EtcdResult, KubectlContext};
pub(crate) use editor::Pagers;
pub use editor::{EDITOR_CLOSED, EDITOR_OPENED, EditRequest};
pub(crate) use ssh::NodeMounts;

/// A request that a terminal command sent over the cluster network.
#[derive(Clone, Debug)]
pub struct Asked {
    /// The time of the request.
    pub at: Instant,
    /// The client Pod as `namespace/name`, or empty for the terminal itself, which is outside the
    /// cluster.
    pub from: Str,
    /// The requested URL.
    pub url: Str,
    /// The request's path and outcome.
    pub trace: network::Trace,
}

/// Output from a terminal session.
#[derive(Clone, Debug, Default)]
pub struct TerminalOutput {
    /// The session number, starting at 0.
    pub session: usize,
    /// The printed text.
    pub text: String,
    /// Whether to clear the session's earlier output.
    pub fresh: bool,
    /// The number of the pager that shows the text, if any. Pagers are numbered from 1.
    pub pager: Option<u32>,
    /// Whether the session is waiting for input.
    pub reads: bool,
    /// The exit code, if the session has ended.
    pub done: Option<i32>,
    /// The last network request that the session sent since its previous output.
    pub asked: Option<Box<Asked>>,
}

/// The state of all terminal sessions, which share one home directory.
#[derive(Clone, Default)]
pub(crate) struct Terminals {
    lines: Vec<Line>,
    processes: Processes,
    /// Files that commands have written.
    tree: Tree,
    /// The shell state left by the last command line.
    state: Option<State>,
    home: Home,
    running: BTreeMap<u64, Running>,
    started: u64,
    wake: Option<sim::Ticket>,
    /// The files to open in the editor.
    edits: Vec<EditRequest>,
    editors: Vec<editor::OpenEditor>,
}

/// A running or finished command line.
#[derive(Clone)]
struct Line {
    /// The number of the log entry that its writes are attributed to.
    command: u32,
    pid: Option<u32>,
    /// Whether one of its commands is reading input.
    reads: bool,
}

/// A running kubectl command.
#[derive(Clone)]
struct Running {
    line: usize,
    session: kubectl::Session,
    /// The ID of the waiting shell command, or `None` if it runs without a shell.
    asked: Option<u64>,
    directory: Directory,
    /// The environment of a child process, and its PID while it runs.
    env: Arc<shell::Env>,
    child: Option<u32>,
    /// The latest time at which to resume the command.
    next: Instant,
    watches: context::Watches,
    /// The etcd result for the command's current step.
    etcd_result: EtcdResult,
}

/// A working directory, and the root directory that it is in if that is a node's.
#[derive(Clone)]
struct Directory {
    path: Str,
    root: Option<Arc<Root>>,
}

impl Directory {
    fn local(path: &str) -> Directory {
        Directory { path: path.into(), root: None }
    }
}

impl Running {
    /// Returns when to resume the command, or `None` while it waits for etcd.
    fn due(&self) -> Option<Instant> {
        (self.etcd_result != EtcdResult::Asked).then_some(self.next)
    }
}

/// The terminal's home directory, which holds the scenario's files.
const HOME: &str = "/root";
/// The terminal's empty directories.
const DIRECTORIES: &str = "etc home mnt opt root srv tmp usr/local/bin var/lib var/log var/tmp";
/// A command with this prefix applies the manifest that follows, using kubectl's default settings.
/// The editor and scenarios use it.
const APPLY: &str = "kubectl apply -f -\n";
/// The terminal's disk quota in bytes.
const DISK: u64 = 1 << 20;
/// The maximum number of commands started at one instant. Further ones are delayed, so that a busy
/// loop lets virtual time advance.
const BEGIN_MAX: usize = 20;
const REST: Duration = Duration::millis(100);
const SOON: Duration = Duration::millis(50);

impl Cluster {
    /// Runs a command line or a multi-line script in a new session.
    pub(crate) fn open_session(&mut self, text: &str) {
        let number = self.add_line();
        if let Some(yaml) = text.strip_prefix(APPLY) {
            let words = APPLY.split_whitespace().map(String::from).collect();
            let call = Call { words, stdin: Some(yaml.into()), ..Call::default() };
            self.terminals.begin(number, None, call, Directory::local(HOME), self.now);
            return self.advance_session(number);
        }
        let script = kubectl::script(text).and_then(|script| compile(&script));
        let script = match script {
            Ok(script) => script,
            Err(why) => return self.print(number, &format!("{why}\n"), Some(2)),
        };
        let all = &mut self.terminals;
        let stream = number as u32;
        all.processes.terminals.insert(stream, Terminal::new(true, true));
        let env = [
            ("HOME", HOME),
            ("PATH", "/usr/local/bin:/usr/bin:/bin"),
            ("USER", "root"),
            ("TERM", "xterm-256color"),
        ];
        let start = Start {
            env: Arc::new(
                env.into_iter().map(|(name, value)| (name.into(), value.into())).collect(),
            ),
            state: all.state.clone(),
            ..shell_start(number, script)
        };
        all.lines[number].pid = Some(all.processes.start(start, self.now));
        self.advance_session(number);
    }

    fn add_line(&mut self) -> usize {
        let command = self.commands;
        self.terminals.lines.push(Line { command, pid: None, reads: false });
        self.terminals.lines.len() - 1
    }

    /// Sends input to a session's running program.
    pub(crate) fn type_into(&mut self, number: usize, text: &str) {
        if self.terminals.type_into_editor(number, text, self.now) {
            if let Some(line) =
                self.terminals.lines.get_mut(number).filter(|_| text == EDITOR_CLOSED)
            {
                // What the command writes from here on is the result of this edit.
                line.command = self.commands;
            }
            return self.advance_session(number);
        }
        self.pagers.end(number);
        let mut all = std::mem::take(&mut self.terminals);
        let mut host = Shells::new(self);
        all.with(&mut host, |processes, world| processes.input(number as u32, text, world));
        let Shells { typed, ended, .. } = host;
        all.deliver_input(typed, self.now);
        all.abandon(&ended, self);
        self.terminals = all;
        self.advance_session(number);
    }

    /// Returns the number of sessions opened so far, which is also the next session's number.
    pub fn sessions(&self) -> usize {
        self.terminals.lines.len()
    }

    /// Interrupts a session, like Ctrl-C.
    pub(crate) fn interrupt(&mut self, number: usize) {
        // An interactive shell, such as that of `ssh`, ends only if it is at its prompt.
        if self.terminals.processes.is_at_prompt(number as u32) == Some(false) {
            return self.type_into(number, "\x03");
        }
        let mut all = std::mem::take(&mut self.terminals);
        let ids: Vec<u64> = all
            .running
            .iter()
            .filter(|(_, running)| running.line == number)
            .map(|(id, _)| *id)
            .collect();
        for id in &ids {
            all.end(*id, self);
        }
        let terminal = Some(number as u32);
        let attached = all.processes.all().filter(|process| process.terminal == terminal);
        let pids: Vec<u32> = attached.map(|process| process.pid).collect();
        let mut host = Shells::new(self);
        all.with(&mut host, |processes, world| {
            for pid in &pids {
                processes.signal(*pid, "KILL", true, world);
            }
        });
        all.processes.take_ended();
        all.editors.retain(|editor| editor.line != number);
        self.pagers.end(number);
        self.terminals = all;
        let lives =
            self.terminals.lines.get_mut(number).is_some_and(|line| line.pid.take().is_some());
        if lives || !ids.is_empty() || !pids.is_empty() {
            self.print(number, "^C\n", Some(130));
        }
        self.advance_session(number);
    }

    /// Drains the output of all sessions.
    pub fn take_printed(&mut self) -> Vec<TerminalOutput> {
        let mut printed = std::mem::take(&mut self.printed);
        for output in &mut printed {
            let Terminals { lines, processes, .. } = &self.terminals;
            output.reads = lines.get(output.session).is_some_and(|line| line.reads)
                || processes.is_at_prompt(output.session as u32).is_some();
        }
        printed
    }

    /// Drains the files that commands opened in the editor.
    pub fn take_edits(&mut self) -> Vec<EditRequest> {
        std::mem::take(&mut self.terminals.edits)
    }

    /// Returns whether the terminal has a file with this name.
    pub fn has_file(&self, name: &str) -> bool {
        self.files.contains_key(name) || self.terminals.tree.contains_key(&join(HOME, name)[1..])
    }

    /// Adds a file to the terminal, replacing any that a command wrote under that name. A name such
    /// as `node-1:/etc/motd` is a file on a node.
    pub(crate) fn put_file(&mut self, name: &Str, text: &Str) {
        if let Some((node, path)) = name.split_once(':').filter(|(_, path)| path.starts_with('/'))
            && let Some(mut tree) = self.kubelet(node).map(kubelet::Kubelet::host_files)
        {
            if Files::of(Arc::make_mut(&mut tree), self.now).write(path, text, false).is_ok() {
                self.change_kubelet(node, |kubelet| kubelet.set_host_files(tree));
            }
            return;
        }
        let path = join(HOME, name);
        if name.contains('/') || self.terminals.tree.contains_key(&path[1..]) {
            let given = ProvidedFiles(BTreeMap::new());
            let (mounts, mut volumes) = self.node_volumes();
            let mut files =
                files(&mut self.terminals.tree, &given, (&mounts, &mut volumes), self.now);
            if files.write(&path, text, false).is_ok() {
                return self.store_node_files(&volumes);
            }
        }
        self.files.insert(name.clone(), text.clone());
    }

    /// Returns the current kubeconfig context and its namespace.
    pub fn terminal_context(&self) -> (Str, Str) {
        (self.terminals.home.context().into(), self.terminals.home.namespace())
    }

    /// Returns the Pod and port that `kubectl port-forward` connects a local port to.
    pub fn forwarded_port(&self, local: u16) -> Option<(api::Key, u16)> {
        let (pod, port) = self.terminals.home.forwarded(local)?;
        let (namespace, name) = pod.split_once('/')?;
        Some((api::Key::new(namespace, name), *port))
    }

    /// Returns the tab completions for a command line.
    pub fn complete(&mut self, line: &str) -> kubectl::Completion {
        let mut all = std::mem::take(&mut self.terminals);
        let home = all.home.clone();
        let folder = Directory::local(all.state.as_ref().map_or(HOME, |state| &state.cwd));
        let now = self.now;
        let mut watches = context::Watches::default();
        let found = all.with_context(self, 0, &folder, &mut watches, EtcdResult::Not, |context| {
            kubectl::complete(line, now, context, &home)
        });
        self.terminals = all;
        found
    }

    /// Retries a command's current step now that etcd has a result for it.
    pub(crate) fn resume_command(&mut self, id: u64, answer: Result<(), NoAnswer>) {
        let now = self.now;
        if let Some(running) = self.terminals.running.get_mut(&id) {
            running.etcd_result = answer.map_or_else(EtcdResult::No, |()| EtcdResult::Yes);
            running.next = now;
            let line = running.line;
            self.advance_session(line);
        }
    }

    fn print(&mut self, session: usize, text: &str, done: Option<i32>) {
        self.print_paged(session, text, done, None);
    }

    fn print_paged(&mut self, session: usize, text: &str, done: Option<i32>, pager: Option<u32>) {
        let last = self.printed.last_mut().filter(|last| last.pager == pager);
        if let Some(last) = last.filter(|last| last.session == session && last.done.is_none()) {
            last.text.push_str(text);
            last.done = done;
            return;
        }
        self.printed.push(TerminalOutput {
            session,
            text: text.into(),
            done,
            pager,
            ..Default::default()
        });
    }

    /// Attaches a network request to a session's output.
    fn note_asked(&mut self, line: usize, asked: Asked) {
        self.print(line, "", None);
        if let Some(output) = self.printed.last_mut() {
            output.asked = Some(Box::new(asked));
        }
    }

    /// Returns whether `call` may change a workload that the same command line has just written.
    /// A real kubectl starts slowly enough for the controller to record each revision.
    fn outruns_controller(&self, command: u32, call: &Call) -> bool {
        let verbs = ["set", "patch", "edit", "rollout"];
        let mut fresh = self.server.writes().take_while(|write| write.time == self.now);
        call.words.iter().any(|word| verbs.contains(&word.as_str()))
            && fresh.any(|write| {
                write.cause.trigger == api::wire::Trigger::Command(command)
                    && matches!(write.kind.kind, "Deployment" | "StatefulSet" | "DaemonSet")
            })
    }

    /// Runs all terminal sessions until they block.
    pub(crate) fn advance_session(&mut self, _: usize) {
        let mut all = std::mem::take(&mut self.terminals);
        if let Some(ticket) = all.wake.take() {
            self.queue.cancel(ticket);
        }
        let (now, mut begun) = (self.now, 0);
        let shells = loop {
            let mut host = Shells::new(self);
            let next = all.with(&mut host, |processes, world| processes.run(world));
            let Shells { started, ended, typed, edits, .. } = host;
            all.add_edits(edits, now);
            for (asked, line, call, folder) in started {
                begun += 1;
                let at = match () {
                    () if begun > BEGIN_MAX => now + REST,
                    () if self.outruns_controller(all.lines[line].command, &call) => now + SOON,
                    () => now,
                };
                all.begin(line, Some(asked), call, folder, at);
            }
            all.deliver_input(typed, now);
            all.abandon(&ended, self);
            for ended in all.processes.take_ended() {
                let mut commands = all.running.values_mut();
                if let Some(parent) = commands.find(|running| running.child == Some(ended.pid)) {
                    parent.session.child_exited(ended.status);
                    (parent.child, parent.next) = (None, now);
                }
                let Some(line) = all.lines.iter().position(|line| line.pid == Some(ended.pid))
                else {
                    continue;
                };
                all.lines[line].pid = None;
                all.state = Some(ended.state);
                self.print(line, "", Some(ended.status));
            }
            let due: Vec<u64> = all
                .running
                .iter()
                .filter(|(_, running)| running.due().is_some_and(|next| next <= now))
                .map(|(id, _)| *id)
                .collect();
            if !all.close_editors(self) && due.is_empty() {
                break next;
            }
            due.into_iter().for_each(|id| all.advance(id, self));
        };
        self.node_mounts.release(&all.processes);
        let commands = all.running.values().filter_map(Running::due).min();
        let editors = all.editors.iter().filter_map(|editor| editor.expires);
        if let Some(next) = editors.chain(shells).chain(commands).min() {
            all.wake = Some(self.queue.schedule(next.max(now + SOON), Event::Session(0)));
        }
        self.terminals = all;
    }
}

impl Terminals {
    /// Delivers input to running commands.
    fn deliver_input(&mut self, typed: Vec<(u64, String)>, now: Instant) {
        for (asked, text) in typed {
            for running in self.running.values_mut().filter(|running| running.asked == Some(asked))
            {
                running.session.input(&text);
                running.next = now;
            }
        }
    }

    fn begin(
        &mut self,
        line: usize,
        asked: Option<u64>,
        call: Call,
        directory: Directory,
        next: Instant,
    ) {
        self.started += 1;
        let env = Arc::new(call.env.iter().cloned().collect());
        let session = kubectl::Session::start(call);
        let (watches, etcd_result) = Default::default();
        let running = Running {
            line,
            session,
            asked,
            directory,
            env,
            child: None,
            next,
            watches,
            etcd_result,
        };
        self.running.insert(self.started, running);
    }

    /// Runs one step of a command and forwards its output.
    fn advance(&mut self, id: u64, cluster: &mut Cluster) {
        let Some(mut running) = self.running.remove(&id) else { return };
        // An apply from the editor ignores the terminal's kubeconfig.
        let mut home =
            if running.asked.is_some() { std::mem::take(&mut self.home) } else { Home::default() };
        let now = cluster.now;
        let Running { line, directory, watches, etcd_result, session, .. } = &mut running;
        let before = cluster.may_wait().then(|| (session.clone(), home.clone(), watches.opened()));
        let (progress, waits) =
            self.with_context(cluster, *line, directory, watches, *etcd_result, |context| {
                (session.advance(now, context, &mut home), context.waits)
            });
        if let (Some(needs), Some((session, home, opened))) = (waits, before) {
            if running.asked.is_some() {
                self.home = home;
            }
            running.watches.close_from(opened, cluster);
            (running.session, running.etcd_result) = (session, EtcdResult::Asked);
            cluster.wait_for_members(needs, Waits::Command(id));
            self.running.insert(id, running);
            return;
        }
        running.etcd_result = EtcdResult::Not;
        if running.asked.is_some() {
            self.home = home;
        }
        if let Some(command) = &progress.spawn {
            self.spawn(&mut running, command, now);
        }
        if progress.clear {
            let session = running.line;
            cluster.printed.push(TerminalOutput { session, fresh: true, ..Default::default() });
        }
        match running.asked {
            None => {
                let text: String = progress.printed.iter().map(|(_, text)| text.as_str()).collect();
                if !text.is_empty() || progress.done.is_some() {
                    cluster.print(running.line, &text, progress.done);
                }
            }
            Some(asked) => {
                let mut host = Shells::new(cluster);
                self.with(&mut host, |processes, world| {
                    for (stream, text) in &progress.printed {
                        let (out, err) =
                            if *stream == 1 { (text.as_str(), "") } else { ("", text.as_str()) };
                        processes.answer(asked, out, err, None, world);
                    }
                    if progress.done.is_some() {
                        processes.answer(asked, "", "", progress.done, world);
                    }
                });
            }
        }
        let line = &mut self.lines[running.line];
        if line.reads != progress.reads {
            line.reads = progress.reads;
            cluster.print(running.line, "", None);
        }
        match progress.done {
            Some(_) => running.watches.close(cluster),
            None => {
                running.next = progress.next.unwrap_or(now).max(now + SOON);
                self.running.insert(id, running);
            }
        }
    }

    /// Starts a command's child process.
    fn spawn(&mut self, running: &mut Running, command: &str, now: Instant) {
        let script = shell::command(&["sh", "-c", command]);
        let Directory { path: cwd, root } = running.directory.clone();
        let start =
            Start { env: running.env.clone(), cwd, root, ..shell_start(running.line, script) };
        running.child = Some(self.processes.start(start, now));
    }

    /// Ends the commands and editors with these shell command IDs.
    fn abandon(&mut self, asked: &[u64], cluster: &mut Cluster) {
        self.editors.retain(|editor| !asked.contains(&editor.asked));
        for asked in asked {
            let found = self.running.iter().find(|(_, running)| running.asked == Some(*asked));
            if let Some(id) = found.map(|(id, _)| *id) {
                self.end(id, cluster);
            }
        }
    }

    /// Interrupts a command that its shell no longer waits for.
    fn end(&mut self, id: u64, cluster: &mut Cluster) {
        let Some(mut running) = self.running.remove(&id) else { return };
        let (now, mut home) = (cluster.now, std::mem::take(&mut self.home));
        let Running { line, directory, watches, session, .. } = &mut running;
        // Cleanup requests cannot wait for etcd.
        let etcd_result = EtcdResult::at_once(cluster);
        self.with_context(cluster, *line, directory, watches, etcd_result, |context| {
            session.interrupt(now, context, &mut home)
        });
        self.home = home;
        running.watches.close(cluster);
    }

    /// Calls `act` with the shell processes and their environment.
    fn with<R>(
        &mut self,
        host: &mut Shells<'_>,
        act: impl FnOnce(&mut Processes, &mut World<'_>) -> R,
    ) -> R {
        let (now, given) = (host.cluster.now, ProvidedFiles(host.cluster.files.clone()));
        let (mounts, mut volumes) = host.cluster.node_volumes();
        let files = files(&mut self.tree, &given, (&mounts, &mut volumes), now);
        let mut world = World { now, files, host, hostname: "terminal", memory: 64 << 20 };
        let result = act(&mut self.processes, &mut world);
        host.cluster.store_node_files(&volumes);
        result
    }

    /// Calls `act` with a command's context.
    fn with_context<R>(
        &mut self,
        cluster: &mut Cluster,
        line: usize,
        directory: &Directory,
        watches: &mut context::Watches,
        etcd_result: EtcdResult,
        act: impl FnOnce(&mut KubectlContext<'_, '_>) -> R,
    ) -> R {
        let given = ProvidedFiles(cluster.files.clone());
        let (mounts, mut volumes) = cluster.node_volumes();
        let mut files = files(&mut self.tree, &given, (&mounts, &mut volumes), cluster.now);
        files.root.clone_from(&directory.root);
        let command = self.lines.get(line).map_or(0, |line| line.command);
        let result = act(&mut KubectlContext {
            cluster,
            files,
            folder: &directory.path,
            line,
            command,
            watches,
            etcd_result,
            waits: None,
            open: Vec::new(),
        });
        cluster.store_node_files(&volumes);
        result
    }
}

/// Returns the parameters of a shell that runs `script` on a session's terminal.
fn shell_start(session: usize, script: Arc<shell::Script>) -> Start {
    Start {
        script: Some((script, Vec::new())),
        name: lit!("bash"),
        env: Arc::default(),
        cwd: HOME.into(),
        streams: [0, 1, 2].map(|end| Handle::Terminal(session as u32, end)),
        prompt: lit!("$ "),
        hostname: lit!("terminal"),
        state: None,
        root: None,
    }
}

/// Ends a command at once with a message on stderr.
fn failed(message: String, status: i32) -> Act {
    Act::Ends(Duration::ZERO, String::new(), message, status)
}

fn files<'a>(
    tree: &'a mut Tree,
    given: &'a ProvidedFiles,
    (mounts, volumes): (&'a [Mount], &'a mut [Arc<Tree>]),
    now: Instant,
) -> Files<'a> {
    for folder in DIRECTORIES.split(' ') {
        tree.entry(folder.into()).or_insert_with(|| Node::new(Kind::Dir, 0o755));
    }
    let free = DISK.saturating_sub(size(tree));
    Files {
        own: tree,
        mounts,
        volumes,
        below: given,
        user: User::ROOT,
        read_only: false,
        now,
        free,
        root: None,
    }
}

/// The files provided by the host application, which appear in the home directory.
struct ProvidedFiles(BTreeMap<Str, Str>);

impl Below for ProvidedFiles {
    fn node(&self, path: &str) -> Option<Node> {
        let name = path.strip_prefix(HOME)?.strip_prefix('/')?;
        self.0.get(name).map(|text| Node::file(text.clone()))
    }

    fn names(&self, start: &str, add: &mut dyn FnMut(&str)) {
        for name in self.0.keys() {
            let path = format!("{HOME}/{name}");
            if path.starts_with(start) {
                add(&path);
            }
        }
    }
}

/// The [`Host`] of the terminal's shells, which collects their requests during one step.
struct Shells<'a> {
    cluster: &'a mut Cluster,
    /// The commands to start: shell command ID, session number, invocation and working directory.
    started: Vec<(u64, usize, Call, Directory)>,
    ended: Vec<u64>,
    typed: Vec<(u64, String)>,
    /// The files to open, each with the ID of its shell command.
    edits: Vec<(u64, EditRequest)>,
}

impl<'a> Shells<'a> {
    fn new(cluster: &'a mut Cluster) -> Shells<'a> {
        Shells {
            cluster,
            started: Vec::new(),
            ended: Vec::new(),
            typed: Vec::new(),
            edits: Vec::new(),
        }
    }
}

impl Host for Shells<'_> {
    fn ends_when_full(&self) -> bool {
        false
    }

    fn knows(&self, name: &str) -> bool {
        matches!(name, "watch" | "ssh" | "scp")
            || node_tools::NAMES.contains(&name)
            || editor::knows(name)
            || kubectl::knows(name)
    }

    fn command(&mut self, ask: &Ask<'_>, files: &mut Files<'_>) -> Option<Act> {
        let name = ask.words.first()?;
        if name == "watch" {
            return Some(watch(&ask.words[1..]));
        }
        let program = name.rsplit('/').next().unwrap_or_default();
        if editor::knows(program) {
            return Some(self.open_editor(program, ask, files));
        }
        if let Some(act) = self.cluster.run_network_tool(ask, files) {
            return Some(act);
        }
        match program {
            "ssh" => {
                return Some(self.cluster.ssh(&ask.words[1..], files).unwrap_or_else(|act| act));
            }
            "scp" => return Some(self.cluster.scp(ask, files).unwrap_or_else(|act| act)),
            "su" if let Some(root) = &files.root => {
                return Some(Act::Enters(root.clone(), vec!["bash".into()]));
            }
            _ if node_tools::NAMES.contains(&program) => {
                return Some(self.cluster.run_node_tool_in_shell(ask, files));
            }
            _ => {}
        }
        if !kubectl::answers(name) {
            return None;
        }
        if ask.stdin.is_none() && ask.piped && kubectl::reads_input(ask.words) {
            return Some(Act::Reads);
        }
        let line = ask.process.terminal?;
        let call = Call {
            words: ask.words.to_vec(),
            stdin: ask.stdin.map(String::from),
            env: ask.process.environment().into_iter().chain(ask.env.iter().cloned()).collect(),
            tty: ask.tty,
        };
        let directory = Directory { path: ask.process.cwd.clone(), root: files.root.clone() };
        self.started.push((ask.id, line as usize, call, directory));
        Some(Act::Waits)
    }

    fn print(&mut self, terminal: u32, stream: u8, text: &str) {
        let (session, text) = (terminal as usize, text.replace("\r\n", "\n"));
        if self.cluster.pagers.switch(session, &text) {
            return;
        }
        // The ANSI sequence that clears the screen.
        let (_, rest) = text.rsplit_once("\x1b[H\x1b[J").unwrap_or(("", &text));
        if rest.len() < text.len() {
            self.cluster.printed.push(TerminalOutput {
                session,
                fresh: true,
                ..Default::default()
            });
        }
        let pager = self.cluster.pagers.of(session).filter(|_| stream == 1);
        self.cluster.print_paged(session, rest, None, pager);
    }

    fn input(&mut self, id: u64, text: &str) {
        self.typed.push((id, text.into()));
    }

    fn end(&mut self, id: u64) {
        self.ended.push(id);
    }
}

/// Implements `watch` as a loop that clears the screen on each iteration.
fn watch(words: &[String]) -> Act {
    let (mut pause, mut words) = ("2".to_string(), words);
    while let [flag, rest @ ..] = words
        && flag.starts_with('-')
    {
        words = rest;
        let joined = flag.strip_prefix("-n").or(flag.strip_prefix("--interval="));
        match (joined, rest) {
            (Some(""), [seconds, rest @ ..]) => (pause, words) = (seconds.clone(), rest),
            (Some(seconds), _) => pause = seconds.into(),
            _ => {}
        }
    }
    let quote = |word: &String| format!("'{}'", word.replace('\'', "'\\''"));
    let command = match words {
        [] => {
            return Act::Ends(
                Duration::ZERO,
                String::new(),
                "Usage: watch [-n SECONDS] COMMAND\n".into(),
                1,
            );
        }
        [line] => line.clone(),
        words => words.iter().map(quote).collect::<Vec<_>>().join(" "),
    };
    let title = quote(&format!("Every {pause}s: {}", words.join(" ")));
    match compile(&format!("while clear; do echo {title}; echo; {command}\nsleep {pause}; done")) {
        Ok(script) => Act::Runs(script, Vec::new()),
        Err(why) => Act::Ends(Duration::ZERO, String::new(), format!("{why}\n"), 2),
    }
}
