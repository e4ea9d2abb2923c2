//! Runs the terminal's kubectl commands step by step, and passes their output to the shells that wait for them.

use std::sync::Arc;

use base::Instant;
use kubectl::{Home, Progress};
use shell::Start;

use super::context::{EtcdResult, KubectlContext, Watches};
use super::journal::Journal;
use super::output::end_session;
use super::sessions::{Directory, SOON, Sessions, shell_start};
use super::shells::StartRequest;
use super::{disk, node_mounts};
use crate::{ClusterAccess, programs};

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
    pub watches: Watches,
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

impl Sessions {
    /// Delivers input to running commands.
    pub fn deliver_input(&mut self, typed: Vec<(u64, String)>, now: Instant) {
        for (asked, text) in typed {
            for running in self.running.values_mut().filter(|running| running.asked == Some(asked))
            {
                running.session.input(&text);
                running.next = now;
            }
        }
    }

    /// Passes Ctrl-C on to a program in a container, if a session is attached to one.
    pub fn forward_interrupt(&mut self, line: usize, now: Instant) -> bool {
        for running in self.running.values_mut().filter(|running| running.line == line) {
            if running.session.forward_interrupt() {
                running.next = now;
                return true;
            }
        }
        false
    }

    /// Adds a command, whose first step is due at `next`.
    pub fn begin(&mut self, request: StartRequest, next: Instant) {
        let StartRequest { line, asked, call, directory } = request;
        let running = Running {
            line,
            asked,
            directory,
            env: Arc::new(call.env.iter().cloned().collect()),
            session: programs::start(call),
            child: None,
            next,
            watches: Watches::default(),
            etcd_result: EtcdResult::Not,
            journal: Journal::default(),
        };

        self.started += 1;
        self.running.insert(self.started, running);
    }

    /// Runs one step of a command and forwards its output.
    pub fn advance(&mut self, id: u64, cluster: &mut dyn ClusterAccess) {
        let Some(mut running) = self.running.remove(&id) else { return };
        let now = cluster.now();

        // An apply from the editor ignores the terminal's kubeconfig.
        let has_shell = running.asked.is_some();
        let mut home = if has_shell { std::mem::take(&mut self.home) } else { Home::default() };
        let progress = self.attempt_step(id, &mut running, &mut home, cluster);
        if has_shell {
            self.home = home;
        }
        let Some(progress) = progress else {
            self.running.insert(id, running);
            return;
        };

        if let Some(command) = &progress.spawn {
            self.spawn(&mut running, command, now);
        }
        self.forward_output(&running, &progress, cluster);

        if progress.done.is_some() {
            running.watches.close(cluster);
        } else {
            running.next = progress.next.unwrap_or(now).max(now + SOON);
            self.running.insert(id, running);
        }
    }

    /// Attempts a command's current step. Returns `None` if it has to wait for etcd or guest code.
    fn attempt_step(
        &mut self,
        id: u64,
        running: &mut Running,
        home: &mut Home,
        cluster: &mut dyn ClusterAccess,
    ) -> Option<Progress> {
        let Running { line, directory, watches, etcd_result, session, journal, .. } = running;
        let first_attempt = journal.begin(cluster);
        let may_wait = cluster.has_etcd_members() || first_attempt.is_some();
        let checkpoint = may_wait.then(|| (session.clone(), home.clone(), watches.opened()));

        let now = first_attempt.unwrap_or(cluster.now());
        let (progress, etcd_operation) =
            self.with_context(cluster, *line, directory, watches, *etcd_result, |context| {
                context.journal = std::mem::take(journal);
                let progress = session.advance(now, context, home);
                *journal = std::mem::take(&mut context.journal);
                (progress, context.waits)
            });

        // A step that has to wait is rolled back, and runs again later.
        let is_waiting = etcd_operation.is_some() || journal.is_waiting();
        if let Some((old_session, old_home, watch_count)) = checkpoint.filter(|_| is_waiting) {
            *session = old_session;
            *home = old_home;
            if let Some(operation) = etcd_operation {
                journal.end(cluster);
                watches.close_from(watch_count, cluster);
                *etcd_result = EtcdResult::Asked;
                cluster.wait_for_etcd(operation, id);
            }
            return None;
        }

        journal.end(cluster);
        *etcd_result = EtcdResult::Not;
        Some(progress)
    }

    /// Passes a step's output to the shell that waits for it, or prints it if there is none.
    fn forward_output(
        &mut self,
        running: &Running,
        progress: &Progress,
        cluster: &mut dyn ClusterAccess,
    ) {
        if progress.clear {
            cluster.workstation_mut().clear_screen(running.line);
        }
        cluster.workstation_mut().note_reports(running.line, &progress.reports);

        if let Some(asked) = running.asked {
            self.with_shells(cluster, &mut |processes, world| {
                for (stream, text) in &progress.printed {
                    match stream {
                        1 => processes.answer(asked, text, "", None, world),
                        _ => processes.answer(asked, "", text, None, world),
                    };
                }
                if progress.done.is_some() {
                    processes.answer(asked, "", "", progress.done, world);
                }
            });
        } else {
            let text: String = progress.printed.iter().map(|(_, text)| text.as_str()).collect();
            if let Some(status) = progress.done {
                // Only an apply runs without a shell, which would have announced it.
                let invocations = &mut cluster.workstation_mut().invocations;
                let words = ["kubectl", "apply", "-f", "-"].map(String::from);
                if let Some(id) = invocations.start(running.line, &words) {
                    invocations.finish(id, status);
                }
                end_session(cluster, running.line, &text, status);
            } else if !text.is_empty() {
                cluster.workstation_mut().print(running.line, &text);
            }
        }

        let line = &mut self.lines[running.line];
        if line.reads != progress.reads {
            line.reads = progress.reads;
            cluster.workstation_mut().print(running.line, "");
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
    pub fn abandon(&mut self, asked: &[u64], cluster: &mut dyn ClusterAccess) {
        self.editors.retain(|editor| !asked.contains(&editor.asked));
        for asked in asked {
            let found = self.running.iter().find(|(_, running)| running.asked == Some(*asked));
            if let Some(id) = found.map(|(id, _)| *id) {
                self.end(id, cluster);
            }
        }
    }

    /// Interrupts a command that its shell no longer waits for.
    pub fn end(&mut self, id: u64, cluster: &mut dyn ClusterAccess) {
        let Some(mut running) = self.running.remove(&id) else { return };
        running.journal.end(cluster);

        let now = cluster.now();
        let mut home = std::mem::take(&mut self.home);
        let Running { line, directory, watches, session, .. } = &mut running;
        // Cleanup requests cannot wait for etcd.
        let etcd_result = EtcdResult::at_once(cluster);
        let progress =
            self.with_context(cluster, *line, directory, watches, etcd_result, |context| {
                session.interrupt(now, context, &mut home)
            });

        if !progress.printed.is_empty() {
            cluster.workstation_mut().print(running.line, &format!("\n{}", progress.text()));
        }
        self.home = home;
        running.watches.close(cluster);
    }

    /// Calls `act` with a command's context.
    pub fn with_context<R>(
        &mut self,
        cluster: &mut dyn ClusterAccess,
        line: usize,
        directory: &Directory,
        watches: &mut Watches,
        etcd_result: EtcdResult,
        act: impl FnOnce(&mut KubectlContext<'_, '_>) -> R,
    ) -> R {
        let provided = self.provided_files(cluster.workstation());
        let mut nodes = node_mounts::load(cluster);
        let mut files = disk::files(&mut self.tree, &provided, &mut nodes, cluster.now());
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

        node_mounts::store(cluster, &nodes.volumes);
        result
    }
}
