//! The terminal's sessions: shells and kubectl commands that run in virtual time.
//!
//! Known deviations:
//! - Each command line runs in a new shell, which inherits the previous one's variables, aliases
//!   and working directory. All of these shells share their background jobs.
//! - Command lines can overlap. The changes of each one take effect when it ends.

use std::sync::Arc;

use base::{BTreeMap, BTreeSet, Duration, Instant, Str, lit};
use etcd::members::NoAnswer;
use kubectl::kubeconfig::HOME;
use kubectl::{Call, Home};
use shell::files::{Root, Tree};
use shell::process::Value;
use shell::{Handle, Processes, Start, State, Terminal, compile};

use super::commands::Running;
use super::context::EtcdResult;
use super::downloads::Downloads;
use super::editors::{EDITOR_CLOSED, EditRequest, OpenEditor};
use super::output::end_session;
use super::shells::StartRequest;
use super::{FileWatch, local_programs};
use crate::access::Timer;
use crate::{ClusterAccess, Workstation, paste};

/// A command line with this prefix is an [`apply`] of the rest. Logs and links contain such lines, so
/// they must keep running without a shell and without the kubeconfig.
const APPLY: &str = "kubectl apply -f -\n";
/// The maximum number of commands started at one instant. Further ones are delayed, so that a busy
/// loop lets virtual time advance.
const BEGIN_MAX: usize = 20;
const REST: Duration = Duration::millis(100);
/// The shortest interval between two steps of a command or a shell.
pub(super) const SOON: Duration = Duration::millis(50);

/// The variables that every shell starts with.
const ENVIRONMENT: [(&str, &str); 4] = [
    ("HOME", HOME),
    ("PATH", "/usr/local/bin:/usr/bin:/bin"),
    ("USER", "root"),
    ("TERM", "xterm-256color"),
];
/// The `PS1` that every shell starts with. The host application draws its own prompt.
const PROMPT: &str = "$ ";
const PROMPT_NOTE: &str =
    "PS1 has no effect here: the prompt always shows the context and namespace.\n";
const CTRL_C: &str = "\x03";
/// The exit codes of a shell after a syntax error, and after SIGINT.
const SYNTAX_ERROR: i32 = 2;
const INTERRUPTED: i32 = 130;

/// The state of all terminal sessions, which share one home directory.
#[derive(Clone, Default)]
pub(super) struct Sessions {
    pub lines: Vec<Line>,
    pub processes: Processes,
    /// Files that commands have written.
    pub tree: Tree,
    /// The shell state left by the last command line.
    pub state: Option<State>,
    pub home: Home,
    pub running: BTreeMap<u64, Running>,
    /// The number of commands started so far, which is also the ID of the last one.
    pub started: u64,
    pub wake: Option<sim::Ticket>,
    /// The files to open in the editor.
    pub edits: Vec<EditRequest>,
    pub editors: Vec<OpenEditor>,
    /// Set by [`Workstation::watch_files`].
    pub watch: Option<Arc<FileWatch>>,
    pub downloads: Downloads,
}

/// A running or finished command line.
#[derive(Clone)]
pub(super) struct Line {
    /// The number of the log entry that its writes are attributed to.
    pub command: u32,
    /// The number of the log entry that started it.
    started_by: u32,
    pid: Option<u32>,
    /// The state that its shell started with, if another command line has replaced that since.
    inherited: Option<Arc<State>>,
    /// Whether one of its commands is reading input.
    pub reads: bool,
}

/// A session whose command line, or a background job of it, hasn't ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunningSession {
    /// The session number.
    pub session: usize,
    /// The number of the log entry that started it.
    pub started_by: u32,
    /// Whether the command line has exited, so that only its background jobs run.
    pub is_background: bool,
    /// Whether a shell or a program takes the next line that the user types.
    pub reads: bool,
    /// The name of the file whose editor it waits for.
    pub edited_file: Option<String>,
}

/// A working directory, and the root directory that it is in if that is a node's.
#[derive(Clone)]
pub(super) struct Directory {
    pub path: Str,
    pub root: Option<Arc<Root>>,
}

impl Directory {
    pub fn local(path: &str) -> Directory {
        Directory { path: path.into(), root: None }
    }
}

/// Runs a command line or a multi-line script in a new session.
pub fn open_session(cluster: &mut dyn ClusterAccess, text: &str) {
    if let Some(manifests) = text.strip_prefix(APPLY) {
        return apply(cluster, manifests);
    }

    let script = paste::script(text);
    let now = cluster.now();
    let command = cluster.command_number();
    let sessions = &mut cluster.workstation_mut().sessions;
    let number = sessions.add_line(command);
    if let Some(note) = script.as_ref().ok().and_then(|script| paste::dash_note(text, script)) {
        cluster.workstation_mut().print(number, &note);
    }

    match script.and_then(|script| Ok(compile(&script)?)) {
        Ok(script) => {
            cluster.workstation_mut().sessions.start_shell(number, script, now);
            advance_sessions(cluster);
        }
        Err(error) => end_session(cluster, number, &format!("{error}\n"), SYNTAX_ERROR),
    }
}

/// Applies manifests in a new session, with kubectl's default settings. The editor and scenarios use it.
pub fn apply(cluster: &mut dyn ClusterAccess, manifests: &str) {
    let now = cluster.now();
    let command = cluster.command_number();
    let sessions = &mut cluster.workstation_mut().sessions;
    let line = sessions.add_line(command);

    let words = ["kubectl", "apply", "-f", "-"].map(String::from).into();
    let call = Call { words, stdin: Some(manifests.into()), ..Call::default() };
    let directory = Directory::local(HOME);
    sessions.begin(StartRequest { line, asked: None, call, directory }, now);
    advance_sessions(cluster);
}

/// Sends input to a session's running program.
pub fn type_into(cluster: &mut dyn ClusterAccess, number: usize, text: &str) {
    let now = cluster.now();
    let command = cluster.command_number();
    let sessions = &mut cluster.workstation_mut().sessions;

    if sessions.type_into_editor(number, text, now) {
        if let Some(line) = sessions.lines.get_mut(number).filter(|_| text == EDITOR_CLOSED) {
            // What the command writes from here on is the result of this edit.
            line.command = command;
        }
        return advance_sessions(cluster);
    }
    if text == CTRL_C && sessions.forward_interrupt(number, now) {
        return advance_sessions(cluster);
    }

    cluster.workstation_mut().pagers.end(number);
    with_sessions(cluster, |sessions, cluster| {
        let requests = sessions.with_shells(cluster, &mut |processes, world| {
            processes.input(number as u32, text, world);
        });
        sessions.deliver_input(requests.typed, now);
        sessions.abandon(&requests.ended, cluster);
    });
    advance_sessions(cluster);
}

/// Interrupts a session, like Ctrl-C.
pub fn interrupt(cluster: &mut dyn ClusterAccess, number: usize) {
    let now = cluster.now();
    let workstation = cluster.workstation_mut();
    if workstation.sessions.forward_interrupt(number, now) {
        return advance_sessions(cluster);
    }

    if workstation.interrupt_nodejs(number) {
        workstation.print(number, "^C\n");
        return advance_sessions(cluster);
    }

    // An interactive shell, such as that of `ssh`, ends only if it is at its prompt.
    if workstation.sessions.processes.is_at_prompt(number as u32) == Some(false) {
        return type_into(cluster, number, CTRL_C);
    }

    let was_running = with_sessions(cluster, |sessions, cluster| sessions.kill(number, cluster));
    cluster.workstation_mut().pagers.end(number);
    if was_running {
        end_session(cluster, number, "^C\n", INTERRUPTED);
    }
    advance_sessions(cluster);
}

/// Resumes the sessions after the event queue was replaced, which has lost their timer.
pub fn resume_sessions(cluster: &mut dyn ClusterAccess) {
    cluster.workstation_mut().sessions.wake = None;
    advance_sessions(cluster);
}

/// Resumes the commands that wait for guest code, now that a reply has arrived.
pub fn resume_waiting_commands(cluster: &mut dyn ClusterAccess) {
    let commands = &cluster.workstation().sessions.running;
    if commands.values().any(|running| running.journal.is_waiting()) {
        advance_sessions(cluster);
    }
}

/// Retries a command's current step now that etcd has a result for it.
pub fn resume_command(cluster: &mut dyn ClusterAccess, id: u64, result: Result<(), NoAnswer>) {
    let now = cluster.now();
    let Some(running) = cluster.workstation_mut().sessions.running.get_mut(&id) else { return };

    running.etcd_result = result.map_or_else(EtcdResult::No, |()| EtcdResult::Yes);
    running.next = now;
    advance_sessions(cluster);
}

/// Runs all sessions until they block.
pub fn advance_sessions(cluster: &mut dyn ClusterAccess) {
    with_sessions(cluster, |sessions, cluster| {
        if let Some(ticket) = sessions.wake.take() {
            cluster.cancel_timer(ticket);
        }
        for running in sessions.running.values_mut() {
            running.journal.poll(cluster);
        }

        sessions.run_programs(cluster);
        let shells_due = sessions.run_until_blocked(cluster);
        cluster.workstation_mut().node_mounts.release(&sessions.processes);
        sessions.set_timer(shells_due, cluster);
    });
    local_programs::send_traffic(cluster);
}

/// Moves the sessions out of the cluster while `act` runs, so that it can change both.
pub(super) fn with_sessions<R>(
    cluster: &mut dyn ClusterAccess,
    act: impl FnOnce(&mut Sessions, &mut dyn ClusterAccess) -> R,
) -> R {
    let mut sessions = std::mem::take(&mut cluster.workstation_mut().sessions);
    let result = act(&mut sessions, cluster);
    cluster.workstation_mut().sessions = sessions;
    result
}

impl Workstation {
    /// Returns the number of sessions opened so far, which is also the next session's number.
    pub fn session_count(&self) -> usize {
        self.sessions.lines.len()
    }

    /// Returns whether any command line or background job hasn't ended.
    pub fn has_running_commands(&self) -> bool {
        self.sessions.processes.all().next().is_some() || !self.sessions.running.is_empty()
    }

    /// Returns the sessions that still have a process, oldest first.
    pub fn running_sessions(&self) -> Vec<RunningSession> {
        let Sessions { processes, lines, editors, .. } = &self.sessions;
        let terminals: BTreeSet<u32> =
            processes.all().filter_map(|process| process.terminal).collect();

        let mut running = Vec::new();
        for terminal in &terminals {
            let session = *terminal as usize;
            let Some(line) = lines.get(session) else { continue };
            let editor = editors.iter().find(|editor| editor.line == session);
            running.push(RunningSession {
                session,
                started_by: line.started_by,
                is_background: line.pid.is_none(),
                reads: self.is_reading(session),
                edited_file: editor.map(|editor| editor.name.clone()),
            });
        }
        running
    }

    /// Returns whether a session has ended, with its background jobs.
    pub fn has_session_ended(&self, session: usize) -> bool {
        let terminal = Some(session as u32);
        self.sessions.processes.all().all(|process| process.terminal != terminal)
            && self.sessions.running.values().all(|running| running.line != session)
    }

    /// Returns whether this machine has the same files, shell, jobs, Helm repositories and image
    /// names as `other`, a copy that has run other commands.
    pub fn has_same_contents(&self, other: &Workstation) -> bool {
        let (own, others) = (&self.sessions, &other.sessions);
        // The first command line leaves no state if it's interrupted.
        let states = own.state.as_ref().zip(others.state.as_ref());
        let has_same_shell = states.is_none_or(|(a, b)| a.has_same_settings(b));

        let jobs = [own, others].map(|it| it.processes.all().count());
        let [repositories, other_repositories] = [own, others]
            .map(|it| it.home.repositories.iter().map(|it| (&it.name, &it.url, &it.index)));
        let [images, other_images] = [self, other].map(|it| {
            let tags = it.docker.iter().flat_map(|engine| engine.tags().iter());
            tags.map(|(name, image)| (name, Arc::as_ptr(image)))
        });

        has_same_shell
            && own.tree == others.tree
            && self.provided_files == other.provided_files
            && jobs[0] == jobs[1]
            && repositories.eq(other_repositories)
            && images.eq(other_images)
    }

    /// Returns the Pod and port that `kubectl port-forward` connects a local port to.
    pub fn forwarded_port(&self, local: u16) -> Option<(api::Key, u16)> {
        let (pod, port) = self.sessions.home.forwarded(local)?;
        let (namespace, name) = pod.split_once('/')?;
        Some((api::Key::new(namespace, name), *port))
    }
}

impl Sessions {
    /// Returns the working directory at the prompt.
    pub fn working_directory(&self) -> &str {
        self.state.as_ref().map_or(HOME, |state| &state.cwd)
    }

    /// Adds a session for a log entry, and returns its number.
    fn add_line(&mut self, command: u32) -> usize {
        let line = Line { command, started_by: command, pid: None, inherited: None, reads: false };
        self.lines.push(line);
        self.lines.len() - 1
    }

    fn start_shell(&mut self, number: usize, script: Arc<shell::Script>, now: Instant) {
        // The input buffers of sessions that have ended are no longer needed.
        let in_use: Vec<u32> =
            self.processes.all().filter_map(|process| process.terminal).collect();
        self.processes.terminals.retain(|id, _| in_use.contains(id));

        // A user's presence is reported at once, so earlier commands must not fall behind this one.
        for terminal in in_use {
            self.processes.stop_awaiting_user(terminal);
        }
        self.processes.terminals.insert(number as u32, Terminal::new(true, true));

        let env = ENVIRONMENT.into_iter().map(|(name, value)| (name.into(), value.into()));
        let start = Start {
            env: Arc::new(env.collect()),
            state: self.state.clone(),
            ..shell_start(number, script)
        };
        let pid = self.processes.start(start, now);
        self.processes.share_jobs(pid);
        self.lines[number].pid = Some(pid);
    }

    /// Ends a session's commands, processes and editors. Returns whether anything was running.
    fn kill(&mut self, number: usize, cluster: &mut dyn ClusterAccess) -> bool {
        let commands = self.running.iter().filter(|(_, running)| running.line == number);
        let ids: Vec<u64> = commands.map(|(id, _)| *id).collect();
        for id in &ids {
            self.end(*id, cluster);
        }

        let terminal = Some(number as u32);
        let attached = self.processes.all().filter(|process| process.terminal == terminal);
        let pids: Vec<u32> = attached.map(|process| process.pid).collect();
        let requests = self.with_shells(cluster, &mut |processes, world| {
            for pid in &pids {
                processes.signal(*pid, "KILL", true, world);
            }
        });

        // After `fg`, that has also ended a command of an earlier session.
        self.abandon(&requests.ended, cluster);
        self.processes.take_ended();
        self.editors.retain(|editor| editor.line != number);

        let had_shell = self.lines.get_mut(number).is_some_and(|line| line.pid.take().is_some());
        had_shell || !ids.is_empty() || !pids.is_empty()
    }

    /// Runs the shells and their commands in turn. Returns when a shell has to run again.
    fn run_until_blocked(&mut self, cluster: &mut dyn ClusterAccess) -> Option<Instant> {
        let now = cluster.now();
        let mut started_count = 0;
        loop {
            let mut shells_due = None;
            let requests = self.with_shells(cluster, &mut |processes, world| {
                shells_due = processes.run(world);
            });

            self.add_edits(requests.edits, now);
            for request in requests.started {
                started_count += 1;
                let delay = if started_count > BEGIN_MAX {
                    REST
                } else if self.outruns_controller(&request, cluster) {
                    SOON
                } else {
                    Duration::ZERO
                };
                self.begin(request, now + delay);
            }
            self.deliver_input(requests.typed, now);
            self.abandon(&requests.ended, cluster);
            self.reap_shells(cluster);

            let due = self.due_commands(now);
            if !self.close_editors(cluster) && due.is_empty() {
                return shells_due;
            }
            for id in due {
                self.advance(id, cluster);
            }
        }
    }

    /// Returns whether a command may change a workload that the same command line has just written.
    /// A real kubectl starts slowly enough for the controller to record each revision.
    fn outruns_controller(&self, request: &StartRequest, cluster: &dyn ClusterAccess) -> bool {
        const VERBS: [&str; 4] = ["set", "patch", "edit", "rollout"];

        request.call.words.iter().any(|word| VERBS.contains(&word.as_str()))
            && cluster.has_just_written_workload(self.lines[request.line].command)
    }

    /// Reports each shell that has exited to the command or the session that started it.
    fn reap_shells(&mut self, cluster: &mut dyn ClusterAccess) {
        for ended in self.processes.take_ended() {
            let mut commands = self.running.values_mut();
            if let Some(parent) = commands.find(|running| running.child == Some(ended.pid)) {
                parent.session.child_exited(ended.status);
                parent.child = None;
                parent.next = cluster.now();
            }

            if let Some(line) = self.lines.iter().rposition(|line| line.pid == Some(ended.pid)) {
                self.lines[line].pid = None;
                let prompt = ended.state.vars.get("PS1").map(|variable| &variable.value);
                let sets_prompt = matches!(prompt, Some(Value::Text(text)) if text != PROMPT);
                self.keep_state(line, ended.state, cluster);
                end_session(
                    cluster,
                    line,
                    if sets_prompt { PROMPT_NOTE } else { "" },
                    ended.status,
                );
            }
        }
    }

    /// Stores the final state of a session's shell, without undoing the lines that ended meanwhile.
    fn keep_state(&mut self, number: usize, mut state: State, cluster: &dyn ClusterAccess) {
        let latest = Arc::new(self.state.take().unwrap_or_else(|| State::new(HOME.into())));
        if let Some(inherited) = self.lines[number].inherited.take()
            && cluster.compat().has(compat::Change::OverlappingLines)
        {
            state.merge(&inherited, &latest);
        }

        for line in &mut self.lines {
            if line.pid.is_some() && line.inherited.is_none() {
                line.inherited = Some(latest.clone());
            }
        }
        self.state = Some(state);
    }

    fn due_commands(&self, now: Instant) -> Vec<u64> {
        let commands = self.running.iter();
        let due = commands.filter(|(_, running)| running.due().is_some_and(|next| next <= now));
        due.map(|(id, _)| *id).collect()
    }

    /// Sets the timer for whichever shell, command, editor or Node.js process is due first.
    fn set_timer(&mut self, shells_due: Option<Instant>, cluster: &mut dyn ClusterAccess) {
        let earliest = cluster.now() + SOON;
        let commands = self.running.values().filter_map(Running::due);
        let editors = self.editors.iter().filter_map(|editor| editor.expires);
        let next = editors.chain(shells_due).chain(commands).min().map(|next| next.max(earliest));

        let programs_due = self.settle_programs(cluster);
        if let Some(next) = next.into_iter().chain(programs_due).min() {
            self.wake = Some(cluster.set_timer(next, Timer::Sessions));
        }
    }
}

/// Returns the parameters of a shell that runs `script` on a session's terminal.
pub(super) fn shell_start(session: usize, script: Arc<shell::Script>) -> Start {
    Start {
        script: Some((script, Vec::new())),
        name: lit!("bash"),
        env: Arc::default(),
        cwd: HOME.into(),
        streams: [0, 1, 2].map(|end| Handle::Terminal(session as u32, end)),
        prompt: PROMPT.into(),
        hostname: lit!("terminal"),
        state: None,
        root: None,
    }
}
