//! Runs the terminal's kubectl commands step by step, and passes their output to the shells that wait for them.

use super::*;
use crate::journal::Journal;

/// A running kubectl command.
#[derive(Clone)]
pub(super) struct Running {
    pub line: usize,
    pub session: kubectl::Session,
    /// The ID of the waiting shell command, or `None` if it runs without a shell.
    pub asked: Option<u64>,
    pub directory: Directory,
    /// The environment of a child process, and its PID while it runs.
    pub env: Arc<shell::Env>,
    pub child: Option<u32>,
    /// The latest time at which to resume the command.
    pub next: Instant,
    pub watches: context::Watches,
    /// The etcd result for the command's current step.
    pub etcd_result: EtcdResult,
    pub journal: Journal,
}

impl Running {
    /// Returns when to resume the command, or `None` while it waits for etcd or guest code.
    pub fn due(&self) -> Option<Instant> {
        (self.etcd_result != EtcdResult::Asked && !self.journal.is_waiting()).then_some(self.next)
    }
}

impl Terminals {
    /// Delivers input to running commands.
    pub(super) fn deliver_input(&mut self, typed: Vec<(u64, String)>, now: Instant) {
        for (asked, text) in typed {
            for running in self.running.values_mut().filter(|running| running.asked == Some(asked))
            {
                running.session.input(&text);
                running.next = now;
            }
        }
    }

    /// Passes Ctrl-C on to a program in a container, if a session is attached to one.
    pub(super) fn forward_interrupt(&mut self, line: usize, now: Instant) -> bool {
        for running in self.running.values_mut().filter(|running| running.line == line) {
            if running.session.forward_interrupt() {
                running.next = now;
                return true;
            }
        }
        false
    }

    pub(super) fn begin(
        &mut self,
        line: usize,
        asked: Option<u64>,
        call: Call,
        directory: Directory,
        next: Instant,
    ) {
        self.started += 1;
        let env = Arc::new(call.env.iter().cloned().collect());
        let session = terminal::start(call);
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
            journal: Journal::default(),
        };
        self.running.insert(self.started, running);
    }

    /// Runs one step of a command and forwards its output.
    pub(super) fn advance(&mut self, id: u64, cluster: &mut Cluster) {
        let Some(mut running) = self.running.remove(&id) else { return };
        // An apply from the editor ignores the terminal's kubeconfig.
        let mut home =
            if running.asked.is_some() { std::mem::take(&mut self.home) } else { Home::default() };
        let now = cluster.now;
        let Running { line, directory, watches, etcd_result, session, journal, .. } = &mut running;
        let step_began = journal.begin(cluster);
        let may_wait = cluster.may_wait() || step_began.is_some();
        let before = may_wait.then(|| (session.clone(), home.clone(), watches.opened()));
        let step_began = step_began.unwrap_or(now);
        let (progress, waits) =
            self.with_context(cluster, *line, directory, watches, *etcd_result, |context| {
                context.journal = std::mem::take(journal);
                let progress = session.advance(step_began, context, &mut home);
                *journal = std::mem::take(&mut context.journal);
                (progress, context.waits)
            });

        // A step that has to wait is rolled back, and runs again later.
        let is_waiting = waits.is_some() || running.journal.is_waiting();
        if let Some((session, home, opened)) = before.filter(|_| is_waiting) {
            if running.asked.is_some() {
                self.home = home;
            }
            running.session = session;
            if let Some(needs) = waits {
                running.journal.end(cluster);
                running.watches.close_from(opened, cluster);
                running.etcd_result = EtcdResult::Asked;
                cluster.wait_for_members(needs, Waits::Command(id));
            }
            self.running.insert(id, running);
            return;
        }

        running.journal.end(cluster);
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
    pub(super) fn abandon(&mut self, asked: &[u64], cluster: &mut Cluster) {
        self.editors.retain(|editor| !asked.contains(&editor.asked));
        for asked in asked {
            let found = self.running.iter().find(|(_, running)| running.asked == Some(*asked));
            if let Some(id) = found.map(|(id, _)| *id) {
                self.end(id, cluster);
            }
        }
    }

    /// Interrupts a command that its shell no longer waits for.
    pub(super) fn end(&mut self, id: u64, cluster: &mut Cluster) {
        let Some(mut running) = self.running.remove(&id) else { return };
        running.journal.end(cluster);
        let (now, mut home) = (cluster.now, std::mem::take(&mut self.home));
        let Running { line, directory, watches, session, .. } = &mut running;
        // Cleanup requests cannot wait for etcd.
        let etcd_result = EtcdResult::at_once(cluster);
        let progress =
            self.with_context(cluster, *line, directory, watches, etcd_result, |context| {
                session.interrupt(now, context, &mut home)
            });
        if !progress.printed.is_empty() {
            cluster.print(running.line, &format!("\n{}", progress.text()), None);
        }
        self.home = home;
        running.watches.close(cluster);
    }

    fn provided_files(&self, cluster: &Cluster) -> ProvidedFiles {
        ProvidedFiles {
            home: cluster.files.clone(),
            watch: self.watch.clone(),
            recorder: self.downloads.recorder.clone(),
        }
    }

    /// Calls `act` with the shell processes and their environment.
    pub(super) fn with<R>(
        &mut self,
        host: &mut Shells<'_>,
        act: impl FnOnce(&mut Processes, &mut World<'_>) -> R,
    ) -> R {
        let now = host.cluster.now;
        let provided = self.provided_files(host.cluster);
        let (mounts, mut volumes) = host.cluster.node_volumes();
        let files = files(&mut self.tree, &provided, (&mounts, &mut volumes), now);
        let mut world = World { now, files, host, hostname: "terminal", memory: 64 << 20 };
        let result = act(&mut self.processes, &mut world);
        host.cluster.store_node_files(&volumes);
        result
    }

    /// Calls `act` with a command's context.
    pub(super) fn with_context<R>(
        &mut self,
        cluster: &mut Cluster,
        line: usize,
        directory: &Directory,
        watches: &mut context::Watches,
        etcd_result: EtcdResult,
        act: impl FnOnce(&mut KubectlContext<'_, '_>) -> R,
    ) -> R {
        let provided = self.provided_files(cluster);
        let (mounts, mut volumes) = cluster.node_volumes();
        let mut files = files(&mut self.tree, &provided, (&mounts, &mut volumes), cluster.now);
        files.root.clone_from(&directory.root);
        let command = self.lines.get(line).map_or(0, |line| line.command);
        let result = act(&mut KubectlContext {
            cluster,
            files,
            downloads: &mut self.downloads,
            folder: &directory.path,
            line,
            command,
            watches,
            etcd_result,
            waits: None,
            journal: Journal::default(),
        });
        cluster.store_node_files(&volumes);
        result
    }
}
