//! Connects the terminal's shells to its programs, its files and its output.

use kubectl::Call;
use shell::report::ErrorReport;
use shell::{Ask, Files, Host, Processes, ProgramAction, World};

use super::editors::EditRequest;
use super::sessions::{Directory, Sessions};
use super::{containers, disk, node_mounts};
use crate::ClusterAccess;
use crate::programs::{self, Launch};

/// The ANSI sequence that clears the screen.
const CLEAR_SCREEN: &str = "\x1b[H\x1b[J";
/// The memory limit of the shells, in bytes.
const MEMORY_BYTES: u64 = 64 << 20;

/// What the shells have asked for during one step. Shell commands are identified by [`Ask::id`].
#[derive(Default)]
pub(crate) struct ShellRequests {
    pub(super) started: Vec<StartRequest>,
    /// The shell commands that no process waits for anymore.
    pub(super) ended: Vec<u64>,
    /// The input for shell commands.
    pub(super) typed: Vec<(u64, String)>,
    /// The files that shell commands open.
    pub edits: Vec<(u64, EditRequest)>,
}

/// A command to run as a [`kubectl::Session`].
pub(super) struct StartRequest {
    /// The session that it belongs to.
    pub line: usize,
    /// The ID of the waiting shell command, or `None` if it runs without a shell.
    pub asked: Option<u64>,
    pub call: Call,
    pub directory: Directory,
}

impl ShellRequests {
    /// Has a shell command run as a [`kubectl::Session`]. Returns `None` if the shell has no terminal.
    pub fn start(&mut self, ask: &Ask<'_>, files: &Files<'_>) -> Option<ProgramAction> {
        let line = ask.process.terminal? as usize;
        let call = Call {
            words: ask.words.to_vec(),
            stdin: ask.stdin.map(String::from),
            env: ask.process.environment().into_iter().chain(ask.env.iter().cloned()).collect(),
            tty: ask.tty,
        };
        let directory = Directory { path: ask.process.cwd.clone(), root: files.root.clone() };

        self.started.push(StartRequest { line, asked: Some(ask.id), call, directory });
        Some(ProgramAction::Waits)
    }
}

impl Sessions {
    /// Calls `act` with the shell processes and their environment. Returns what they have asked for.
    pub fn with_shells(
        &mut self,
        cluster: &mut dyn ClusterAccess,
        act: &mut dyn FnMut(&mut Processes, &mut World<'_>),
    ) -> ShellRequests {
        let now = cluster.now();
        let provided = self.provided_files(cluster.workstation());
        let mut nodes = node_mounts::load(cluster);
        let files = disk::files(&mut self.tree, &provided, &mut nodes, now);

        let mut shells = Shells { cluster, requests: ShellRequests::default() };
        let host = &mut shells;
        let mut world = World { now, files, host, hostname: "terminal", memory: MEMORY_BYTES };
        act(&mut self.processes, &mut world);

        for (id, status) in self.processes.take_finished() {
            shells.cluster.workstation_mut().invocations.finish(id, status);
        }
        node_mounts::store(shells.cluster, &nodes.volumes);
        shells.requests
    }
}

/// The [`Host`] of the terminal's shells.
struct Shells<'a> {
    cluster: &'a mut dyn ClusterAccess,
    requests: ShellRequests,
}

impl Host for Shells<'_> {
    fn ends_when_full(&self) -> bool {
        false
    }

    fn knows(&self, name: &str) -> bool {
        programs::overrides_shell(name, self.cluster)
    }

    fn answers_for_machine(&self, words: &[String], files: &Files<'_>) -> bool {
        programs::answers_for_node(words, self.cluster, files)
    }

    fn prepare_root(&mut self, files: &mut Files<'_>) {
        node_mounts::derive_files(self.cluster, files);
    }

    fn provides(&self, name: &str, files: &Files<'_>) -> bool {
        programs::is_installed(name, self.cluster, files)
    }

    fn program_names(&self) -> Vec<String> {
        programs::names()
    }

    fn command(&mut self, ask: &Ask<'_>, files: &mut Files<'_>) -> Option<ProgramAction> {
        let (path, arguments) = ask.words.split_first()?;
        if let Some(name) = programs::name_at(path) {
            let words = [&[name.to_owned()], arguments].concat();
            return self.command(&Ask { words: &words, ..*ask }, files);
        }

        let name = path.rsplit('/').next().unwrap_or_default();
        let requests = &mut self.requests;
        programs::launch(&mut Launch { name, ask, files, cluster: self.cluster, requests })
    }

    fn watch(&mut self, terminal: u32, words: &[String]) -> Option<usize> {
        self.cluster.workstation_mut().invocations.start(terminal as usize, words)
    }

    fn print(&mut self, terminal: u32, stream: u8, text: &str) {
        let workstation = self.cluster.workstation_mut();
        let session = terminal as usize;
        let text = text.replace("\r\n", "\n");
        if workstation.pagers.switch(session, &text) {
            return;
        }

        let after_clearing = text.rsplit_once(CLEAR_SCREEN).map(|(_, rest)| rest);
        if after_clearing.is_some() {
            workstation.clear_screen(session);
        }

        let pager = workstation.pagers.of(session).filter(|_| stream == 1);
        workstation.print_paged(session, after_clearing.unwrap_or(&text), pager);
    }

    fn announce_job(&mut self, terminal: u32, notice: &str) {
        self.cluster.workstation_mut().note_job(terminal as usize, notice);
    }

    fn report(&mut self, terminal: u32, error: ErrorReport) {
        self.cluster.workstation_mut().note_error(terminal as usize, error);
    }

    fn input(&mut self, id: u64, text: &str) {
        containers::with_attached(self.cluster, &|containers, now| containers.input(id, text, now));
        self.requests.typed.push((id, text.into()));
    }

    fn end(&mut self, id: u64) {
        containers::with_attached(self.cluster, &|containers, now| containers.interrupt(id, now));
        self.requests.ended.push(id);
    }
}
