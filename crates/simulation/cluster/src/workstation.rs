//! The cluster's interface to the user's machine, which the `terminal` crate simulates.

pub(crate) mod access;
mod platform;

use std::sync::Arc;

use base::{BTreeMap, Str};
use runtime::registry::pushed::Pushed;
use runtime::{Image, Reference};
use shell::commands::{History, Query};
use shell::terminal::{USER_PRESENT, USER_TIMEOUT};
use terminal::download::DownloadError;
use terminal::workstation::{
    self, Checkout, DownloadTrial, EditRequest, FileTrial, FileWatch, PrivateFileTrial,
    RunningSession, TerminalOutput, TrialScope,
};

use crate::{Cluster, Command};

impl Cluster {
    /// Returns the number of sessions opened so far, which is also the next session's number.
    pub fn sessions(&self) -> usize {
        self.workstation.session_count()
    }

    /// Returns whether any command line or background job of the terminal hasn't ended.
    pub fn has_running_commands(&self) -> bool {
        self.workstation.has_running_commands()
    }

    /// Returns the log's command lines that haven't ended, or whose background jobs haven't, oldest
    /// first. A scenario's own commands aren't in the log.
    pub fn running_lines(&self) -> Vec<(RunningSession, Str)> {
        let with_line = |running: RunningSession| {
            let entry = self.log().get(running.started_by.checked_sub(1)? as usize)?;
            let Command::Terminal(line) = &entry.command else { return None };
            Some((running, line.clone()))
        };
        self.workstation.running_sessions().into_iter().filter_map(with_line).collect()
    }

    /// Returns whether a session has ended, with its background jobs.
    pub fn has_session_ended(&self, session: usize) -> bool {
        self.workstation.has_session_ended(session)
    }

    /// Drains the output of all sessions.
    pub fn take_printed(&mut self) -> Vec<TerminalOutput> {
        self.workstation.take_printed(&|stream| self.streams.question(stream, &self.processes))
    }

    /// Returns what a command of a session waits to read.
    pub fn question(&self, session: usize) -> Option<shell::Question> {
        self.workstation.question(session, &|stream| self.streams.question(stream, &self.processes))
    }

    /// Returns the input that a host must send at once if a user watches a session, because a
    /// command such as `rm -i` asks only then.
    pub fn presence_report(&self, session: usize) -> Option<Command> {
        let in_stream = |stream| self.streams.question(stream, &self.processes);
        if !self.workstation.awaits_user(session, &in_stream) {
            return None;
        }

        // A report may be on its way to a container, or may have been lost.
        let report = Command::Input { session, text: USER_PRESENT.into() };
        let mut latest_reports = self.log().iter().rev().take_while(|entry| {
            entry.at + USER_TIMEOUT >= self.now
                && matches!(&entry.command, Command::Input { text, .. } if text == USER_PRESENT)
        });
        latest_reports.all(|entry| entry.command != report).then_some(report)
    }

    /// Returns the command for a line that the user types into a session now.
    pub fn typed(&self, session: usize, line: &str) -> Command {
        let Some(question) = self.question(session) else {
            return Command::Input { session, text: line.into() };
        };

        let text = question.keys(line).into();
        if question.is_hidden {
            Command::HiddenInput { session, text }
        } else {
            Command::Input { session, text }
        }
    }

    /// Drains the files that commands opened in the editor.
    pub fn take_edits(&mut self) -> Vec<EditRequest> {
        self.workstation.take_edits()
    }

    /// Returns the current kubeconfig context and its namespace.
    pub fn terminal_context(&self) -> (Str, Str) {
        let home = workstation::prompt_home(self);
        (home.context().into(), home.namespace())
    }

    /// Returns the tab completions for a command line.
    pub fn complete(&mut self, line: &str) -> kubectl::Completion {
        // These lookups aren't logged, so a replay wouldn't count them.
        let decisions = self.decisions.clone();
        let completion = workstation::complete(self, line);
        self.decisions = decisions;
        completion
    }

    /// Returns the tab completions for a line of a session's shell, on a node or in a container.
    pub fn complete_input(&self, session: usize, line: &str) -> kubectl::Completion {
        let ask = |query: Query<'_>| self.query_shell(session, query);
        workstation::complete_input(&mut self.clone(), session, line, &ask)
    }

    /// Returns what `history` lists in a session's shell, or with `None` at the terminal's prompt.
    /// It's empty unless that shell waits for a new command.
    pub fn shell_history(&self, session: Option<usize>) -> History {
        let Some(session) = session else { return self.workstation.history() };

        let mut items = self.query_shell(session, Query::History).into_iter();
        let dropped = items.next().and_then(|count| count.parse().ok()).unwrap_or(0);
        History { dropped, lines: Arc::new(items.map(Str::from).collect()) }
    }

    /// Types a query into a copy of a session's shell.
    fn query_shell(&self, session: usize, query: Query<'_>) -> Vec<String> {
        if self.question(session).is_some() {
            return Vec::new();
        }

        let mut copy = self.clone();
        copy.take_printed();
        copy.command(Command::Input { session, text: query.line().into() });
        copy.run_until(self.now);

        let outputs = copy.take_printed().into_iter().filter(|output| output.session == session);
        Query::items(&outputs.map(|output| output.text).collect::<String>())
    }

    /// Returns the Pod and port that `kubectl port-forward` connects a local port to.
    pub fn forwarded_port(&self, local: u16) -> Option<(api::Key, u16)> {
        self.workstation.forwarded_port(local)
    }

    /// Returns whether a program in the terminal listens on a port of `localhost`.
    pub fn has_local_server(&self, port: u16) -> bool {
        self.workstation.has_local_server(port)
    }

    /// Returns the contents of a file, which is named as in [`Command::File`].
    pub fn read_file(&self, name: &str) -> Option<Str> {
        workstation::read_file(self, name)
    }

    /// Returns whether the disk has, or has lost, a file with this name.
    pub fn has_had_file(&self, name: &str) -> bool {
        self.workstation.has_had_file(name)
    }

    /// Returns whether a file of the home directory can only be listed.
    pub fn has_placeholder(&self, name: &str) -> bool {
        self.workstation.has_placeholder(name)
    }

    /// Returns the regular files below the home directory, by their paths in it.
    pub fn home_files(&self) -> BTreeMap<Str, Str> {
        self.workstation.home_files()
    }

    /// Returns the absolute path that `path` stands for at the terminal's prompt.
    pub fn terminal_path(&self, path: &str) -> String {
        self.workstation.absolute_path(path)
    }

    /// Starts recording the terminal's file accesses, here and in later copies of this cluster.
    pub fn watch_files(&mut self) -> Arc<FileWatch> {
        self.workstation.watch_files()
    }

    /// Returns what would happen to `files` after `input` if they were in the home directory. They
    /// are names and contents, as in [`Command::File`].
    ///
    /// The trial covers the commands that are running too, which are all that it has without an input.
    pub fn try_files(&self, input: Option<Command>, files: &[(Str, Str)]) -> FileTrial {
        let mut copy = self.clone();
        let trial = PrivateFileTrial::begin(&mut copy, files);
        let scope = match input {
            Some(Command::Terminal(_)) => TrialScope::Session(copy.sessions()),
            _ => TrialScope::RunningCommands,
        };

        if let Some(input) = input {
            copy.command(input);
        }
        trial.finish(&mut copy, scope)
    }

    /// Returns whether a line is worth a [`crate::download::Preparation`], whose trial runs cost as
    /// much as the line.
    pub fn may_download(&self, line: &str) -> bool {
        self.workstation.may_download(line)
    }

    /// Returns the resources that `line` uses in a trial run after `inputs`.
    pub(crate) fn resources_used(&self, line: &str, inputs: Vec<Command>) -> Vec<Str> {
        let mut copy = self.clone();
        for input in inputs {
            copy.command(input);
        }

        let trial = DownloadTrial::begin(&mut copy);
        copy.command(Command::Terminal(line.into()));
        trial.finish(&mut copy, line, &self.workstation)
    }

    /// Returns the contents of a resource that the log has.
    pub fn downloaded(&self, resource: &str) -> Result<Str, DownloadError> {
        self.workstation.downloaded(resource)
    }

    /// Returns the name of the download that a file of a cloned repository waits for.
    pub fn awaited_download(&self, name: &str) -> Option<&str> {
        self.workstation.awaited_download(name)
    }

    /// Returns the cloned repositories, oldest first.
    pub fn checkouts(&self) -> &[Checkout] {
        self.workstation.checkouts()
    }

    /// Returns the image with this name on the user's machine.
    pub fn local_image(&self, name: &str) -> Option<Arc<Image>> {
        self.workstation.local_image(name)
    }

    /// Returns what the user has pushed to registries.
    pub fn pushed_images(&self) -> &Pushed {
        &self.image_registry.pushed
    }

    /// Returns the built image that a node has under a name.
    pub fn stored_image(&self, node: &str, name: &Reference) -> Option<&Arc<Image>> {
        let runtime = self.kubelet(node)?.runtime();
        runtime.image_registry.stored(name).filter(|_| runtime.images.contains_key(&name.full()))
    }

    /// Returns the number of `etcdctl` commands that have changed a key or a lease.
    pub fn etcdctl_writes(&self) -> u64 {
        self.user_keys.writes()
    }

    /// Returns the real resources that guest code holds in containers.
    pub fn code_usage(&self) -> nodejs::Usage {
        self.quota.usage()
    }
}
