//! The built-in terminal: shells and kubectl commands that run in virtual time.
//!
//! Known deviations:
//! - Each command line runs in a new shell, which inherits the previous one's variables, aliases
//!   and working directory.

use std::sync::Arc;

use apiserver::http::HttpRequest;
use base::{BTreeMap, Duration, Instant, Str, lit};
use etcd::members::NoAnswer;
use kubectl::kubeconfig::HOME;
use kubectl::{Call, Home};
use runtime::node_tools;
use shell::files::{Below, Kind, Mount, Node, Root, Tree, User, join};
use shell::{
    Ask, Files, Handle, Host, Processes, ProgramAction, Start, State, Terminal, World, compile,
};

use crate::Cluster;
use crate::engine::Event;
use crate::quorum::Waits;

mod cluster_tools;
mod commands;
mod context;
mod disk;
mod downloads;
mod editor;
mod host;
mod kubeconfig;
mod nodejs;
mod ssh;
mod tools;
mod trial;

use commands::Running;
use context::{EtcdResult, KubectlContext};
use disk::{ProvidedFiles, files};
pub use downloads::Checkout;
use downloads::{Downloads, ResourceRecorder};
pub(crate) use editor::Pagers;
pub use editor::{EDITOR_CLOSED, EDITOR_OPENED, EditRequest};
use host::Shells;
pub(crate) use nodejs::{LocalPrograms, TERMINAL_PID};
pub(crate) use ssh::NodeMounts;
pub use trial::{FileTrial, FileUse, FileWatch};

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
    /// Set by [`Cluster::watch_files`].
    watch: Option<Arc<FileWatch>>,
    downloads: Downloads,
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

/// A command with this prefix applies the manifest that follows, using kubectl's default settings.
/// The editor and scenarios use it.
const APPLY: &str = "kubectl apply -f -\n";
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
        let script = terminal::script(text).and_then(|script| compile(&script));
        let script = match script {
            Ok(script) => script,
            Err(why) => return self.print(number, &format!("{why}\n"), Some(2)),
        };
        let all = &mut self.terminals;
        let stream = number as u32;
        // The input buffers of sessions that have ended are no longer needed.
        let in_use: Vec<u32> = all.processes.all().filter_map(|process| process.terminal).collect();
        all.processes.terminals.retain(|id, _| in_use.contains(id));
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
        let command = self.inputs.current;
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
                line.command = self.inputs.current;
            }
            return self.advance_session(number);
        }
        if text == "\x03" && self.terminals.forward_interrupt(number, self.now) {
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

    /// Makes the terminal's tools accept what earlier releases accepted, so that an old submission
    /// keeps its grade.
    pub fn make_tools_lenient(&mut self) {
        self.has_lenient_tools = true;
    }

    /// Makes containers guess what their JavaScript does, as earlier releases did, so that an old submission keeps its grade.
    pub fn guess_code(&mut self) {
        self.quota.guesses_code = true;
    }

    /// Returns the real resources that guest code holds in containers.
    pub fn code_usage(&self) -> runtime::nodejs::Usage {
        self.quota.usage()
    }

    /// Returns the number of sessions opened so far, which is also the next session's number.
    pub fn sessions(&self) -> usize {
        self.terminals.lines.len()
    }

    /// Interrupts a session, like Ctrl-C.
    pub(crate) fn interrupt(&mut self, number: usize) {
        if self.terminals.forward_interrupt(number, self.now) {
            return self.advance_session(number);
        }

        if self.interrupt_nodejs(number) {
            self.print(number, "^C\n", None);
            return self.advance_session(number);
        }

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
                || processes.is_at_prompt(output.session as u32).is_some()
                || self
                    .docker
                    .as_ref()
                    .is_some_and(|engine| engine.containers.reads(output.session as u32));
        }
        printed
    }

    /// Drains the files that commands opened in the editor.
    pub fn take_edits(&mut self) -> Vec<EditRequest> {
        std::mem::take(&mut self.terminals.edits)
    }

    /// Returns the current kubeconfig context and its namespace.
    pub fn terminal_context(&self) -> (Str, Str) {
        let home = self.prompt_home();
        (home.context().into(), home.namespace())
    }

    /// Returns the Pod and port that `kubectl port-forward` connects a local port to.
    pub fn forwarded_port(&self, local: u16) -> Option<(api::Key, u16)> {
        let (pod, port) = self.terminals.home.forwarded(local)?;
        let (namespace, name) = pod.split_once('/')?;
        Some((api::Key::new(namespace, name), *port))
    }

    /// Returns the tab completions for a command line.
    pub fn complete(&mut self, line: &str) -> kubectl::Completion {
        let home = self.prompt_home();
        let mut all = std::mem::take(&mut self.terminals);
        let folder = Directory::local(all.state.as_ref().map_or(HOME, |state| &state.cwd));
        let now = self.now;
        let mut watches = context::Watches::default();

        // These lookups aren't logged, so a replay wouldn't count them.
        let decisions = self.decisions.clone();
        let found = all.with_context(self, 0, &folder, &mut watches, EtcdResult::Not, |context| {
            terminal::complete(line, now, context, &home)
        });
        self.decisions = decisions;
        self.terminals = all;
        found
    }

    /// Resumes the sessions after the event queue was replaced, which has lost their timer.
    pub(crate) fn resume_sessions(&mut self) {
        self.terminals.wake = None;
        self.advance_session(0);
    }

    /// Resumes the commands that wait for guest code, now that a reply has arrived.
    pub(crate) fn resume_waiting_commands(&mut self) {
        if self.terminals.running.values().any(|running| running.journal.is_waiting()) {
            self.advance_session(0);
        }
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
        if let Some(status) = done {
            self.inputs.outcomes.end_session(session, status);
        }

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
        for running in all.running.values_mut() {
            running.journal.poll(self);
        }

        let (now, mut begun) = (self.now, 0);
        all.run_programs(self);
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
                let Some(line) = all.lines.iter().rposition(|line| line.pid == Some(ended.pid))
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
        let next = editors.chain(shells).chain(commands).min().map(|next| next.max(now + SOON));
        if let Some(next) = next.into_iter().chain(all.settle_programs(self)).min() {
            all.wake = Some(self.queue.schedule(next, Event::Session(0)));
        }
        self.terminals = all;
        self.send_local_traffic();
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
fn failed(message: String, status: i32) -> ProgramAction {
    ProgramAction::Ends(Duration::ZERO, String::new(), message, status)
}
