//! Drives a command through its steps: feeds it input, prints its output, and blocks or forks for it.

use std::sync::Arc;

use base::path::base_name;
use base::{Instant, Str};

use super::{Progress, Step};
use crate::cause::Causes;
use crate::files::Root;
use crate::parse::Script;
use crate::process::{Completion, Process, Running, Until, Value, Variable, Wait};
use crate::vm::{FORK_FAILED, JobOwner, Processes, ReadResult, World};

/// The number of times that a command can hand over to another one, as `env` and `#!` do.
const REPLACEMENTS_MAX: u8 = 40;

impl Processes {
    /// Runs a process's current command until it finishes or blocks.
    pub(crate) fn run_command(&mut self, at: usize, running: Box<Running>, world: &mut World<'_>) {
        let mut runnable = Some(running);
        while let Some(running) = runnable {
            runnable = self.advance(at, running, world);
        }
    }

    /// Runs one step of a command. Returns the command if it can take another one right away.
    fn advance(
        &mut self,
        at: usize,
        mut running: Box<Running>,
        world: &mut World<'_>,
    ) -> Option<Box<Running>> {
        if let Some(completion) = running.later.take() {
            self.complete(at, running, completion, world);
            return None;
        }

        let Progress { step, out, err, .. } = self.run_step(at, &mut running, world);
        match step {
            Step::Done(status) => {
                self.complete(at, running, Completion { out, err, status }, world)
            }
            Step::Left => self.print(at, 2, &err, world),
            Step::Exit(status) => {
                self.print(at, 2, &err, world);
                self.exit(at, status, world);
            }
            Step::Full => self.full = true,
            _ => {
                self.print(at, 1, &out, world);
                self.print(at, 2, &err, world);

                // Printing can kill the process, for example through a broken pipe.
                if self.list[at].lives() {
                    return self.serve(at, running, step, world);
                }
            }
        }
        None
    }

    /// Calls the command, with its temporary variables in effect.
    fn run_step(&mut self, at: usize, running: &mut Running, world: &mut World<'_>) -> Progress {
        let words = std::mem::take(&mut running.words);
        let saved_vars = self.list[at].apply_temporary_vars(running);

        world.files.set_failure(None);
        let progress = self.dispatch(at, &words, running, world);
        self.list[at].note_step(&words, &progress, running, world);

        self.list[at].restore(saved_vars);
        running.words = words;
        progress
    }

    /// Does what an unfinished command asks for. Returns the command if it can continue right away.
    fn serve(
        &mut self,
        at: usize,
        mut running: Box<Running>,
        step: Step,
        world: &mut World<'_>,
    ) -> Option<Box<Running>> {
        match step {
            Step::More | Step::Again(_) if self.list[at].write_failed => {
                self.complete(
                    at,
                    running,
                    Completion { status: 1, ..Completion::default() },
                    world,
                );
            }
            Step::More => return self.feed_input(at, running, world),
            Step::Line(stream, until) => return self.feed_record(at, running, stream, until),
            Step::Becomes(words) => return self.hand_over(at, running, words, world),

            Step::Again(delay) => self.block(at, running, Wait::Until(world.now + delay)),
            Step::Later(delay, status) => {
                running.later = Some(Completion { status, ..Completion::default() });
                self.block(at, running, Wait::Until(world.now + delay));
            }

            Step::Child(script, args, deadline) => {
                let child = self.start_child(at, running, script, args, world)?;
                self.list[child].deadline = deadline;
            }
            Step::Reads((script, args)) => {
                let child = self.start_child(at, running, script, args, world)?;
                self.list[child].reads = true;
                self.list[child].flags.prompts = self.stream_is_tty(child, 0);
            }

            Step::Foreground(pid) => {
                self.list[at].running = Some(running);
                self.move_to_foreground(at, pid);
            }

            _ => {
                // The host or a job sets the wait state itself.
                let wait = match self.list[at].wait.clone() {
                    Wait::Ready => Wait::Signal,
                    wait => wait,
                };
                self.block(at, running, wait);
            }
        }
        None
    }

    /// Gives a command whatever has arrived on stdin, or blocks it.
    fn feed_input(
        &mut self,
        at: usize,
        mut running: Box<Running>,
        world: &mut World<'_>,
    ) -> Option<Box<Running>> {
        match self.read(at, 0, None) {
            ReadResult::Text { text, at_end } => {
                running.input.push_str(&text);
                running.ended = at_end;

                // The input counts toward the memory limit, which may kill the process.
                self.list[at].running = Some(running);
                self.account_memory(text.len(), world);
                self.list[at].running.take()
            }
            ReadResult::End => {
                running.ended = true;
                Some(running)
            }
            ReadResult::Later => {
                self.block(at, running, Wait::Input(0));
                None
            }
        }
    }

    /// Gives a command one record as its whole input, or blocks it.
    fn feed_record(
        &mut self,
        at: usize,
        mut running: Box<Running>,
        stream: u8,
        until: Until,
    ) -> Option<Box<Running>> {
        match self.read(at, stream, Some(until)) {
            ReadResult::Text { text, .. } => running.input = text,
            ReadResult::End => {}
            ReadResult::Later => {
                let seen_bytes = self.buffered(at, stream).bytes;
                self.block(at, running, Wait::Record(stream, seen_bytes));
                return None;
            }
        }

        running.ended = true;
        Some(running)
    }

    /// Replaces a command with another one.
    fn hand_over(
        &mut self,
        at: usize,
        mut running: Box<Running>,
        words: Vec<String>,
        world: &mut World<'_>,
    ) -> Option<Box<Running>> {
        // A script whose `#!` line names itself would never get to run.
        running.replaced += 1;
        if running.replaced > REPLACEMENTS_MAX {
            let err = "sh: Too many levels of symbolic links\n".into();
            self.complete(at, running, Completion { out: String::new(), err, status: 126 }, world);
            return None;
        }

        self.announce_handover(at, &words, world);
        running.words = words;
        Some(running)
    }

    /// Suspends a command, which from then on appears as a process of its own.
    fn block(&mut self, at: usize, mut running: Box<Running>, wait: Wait) {
        self.assign_pid(&mut running);
        self.list[at].running = Some(running);
        self.list[at].wait = wait;
    }

    /// Gives a command a PID, unless it has one.
    pub(super) fn assign_pid(&mut self, running: &mut Running) {
        if running.pid == 0 {
            self.last += 1;
            running.pid = self.last;
        }
    }

    /// Prints a command's last output, and finishes it.
    fn complete(
        &mut self,
        at: usize,
        running: Box<Running>,
        completion: Completion,
        world: &mut World<'_>,
    ) {
        // A reader of the archive stops at its end, so warnings must come first.
        let warns_first = running.words.first().is_some_and(|name| name == "tar");
        self.list[at].running = Some(running);

        if warns_first {
            self.print(at, 2, &completion.err, world);
            self.print(at, 1, &completion.out, world);
        } else {
            self.print(at, 1, &completion.out, world);
            self.print(at, 2, &completion.err, world);
        }
        self.finish(at, completion.status);
    }

    /// Starts a new shell that runs a script for a command, and returns its index. If the process
    /// table is full, the command fails.
    fn start_child(
        &mut self,
        at: usize,
        running: Box<Running>,
        script: Arc<Script>,
        args: Vec<Str>,
        world: &mut World<'_>,
    ) -> Option<usize> {
        let Some(index) = self.fork(at, world.now) else {
            self.list[at].running = Some(running);
            self.print_error(at, FORK_FAILED, world);
            self.finish(at, 2);
            return None;
        };

        let child = &mut self.list[index];
        child.keep_environment(&running);
        child.become_shell(&running.words, script, args, world.now);

        let pid = child.pid;
        self.list[at].running = Some(running);
        self.list[at].wait_for_child(pid, None);
        Some(index)
    }
}

impl Process {
    /// Sets and unsets the variables that apply only to a command. Returns their previous state.
    fn apply_temporary_vars(&mut self, running: &Running) -> Vec<(Str, Option<Variable>)> {
        let mut saved = Vec::new();
        for name in &running.unset {
            let previous = Arc::make_mut(&mut self.vars).insert(name.clone(), Variable::default());
            saved.push((name.clone(), previous));
        }
        for (name, value) in &running.vars {
            saved.push((name.clone(), self.vars.get(name).cloned()));
            self.set(name, value.clone());
            self.export(name);
        }
        saved
    }

    /// Reduces a forked process's variables to the environment that a command gives its child.
    fn keep_environment(&mut self, running: &Running) {
        if let Some(root) = &running.root {
            self.enter_root(root.clone());
        }
        for name in &running.unset {
            self.put(name, Value::Gone);
        }
        for (name, value) in &running.vars {
            self.set(name, value.clone());
            self.export(name);
        }

        // An unset variable stays, because it hides the one in the initial environment.
        let inherited = self
            .vars
            .iter()
            .filter(|(name, var)| var.exported || var.value == Value::Gone || *name == "PS1");
        let without_attributes =
            |var: &Variable| Variable { is_integer: false, is_read_only: false, ..var.clone() };
        self.vars = Arc::new(
            inherited.map(|(name, var)| (name.clone(), without_attributes(var))).collect(),
        );
    }

    /// Turns a forked process into a new shell with the command line `words`, as `execve` does.
    fn become_shell(
        &mut self,
        words: &[String],
        script: Arc<Script>,
        args: Vec<Str>,
        now: Instant,
    ) {
        self.functions = Arc::default();
        self.aliases = Arc::default();
        self.job_owner = JobOwner::new(self.pid);
        self.loops.clear();
        self.quiet = false;
        self.causes = Causes::default();
        self.seconds_from = now;

        self.name = words.join(" ").into();
        self.flags = script.startup.flags;
        self.flags.bash = words.first().is_some_and(|word| word.ends_with("bash"));
        self.flags.prompts = false;

        self.script_name = script.startup.name.clone();
        self.args = args;
        self.load_script(script);
    }

    /// Records what a step of a command used, and why it failed.
    fn note_step(
        &mut self,
        words: &[String],
        progress: &Progress,
        running: &Running,
        world: &mut World<'_>,
    ) {
        let step = &progress.step;
        let name = words.first().map_or("", |word| base_name(word));
        let status = match (&running.later, step) {
            (Some(Completion { status, .. }), _)
            | (_, Step::Done(status) | Step::Later(_, status)) => Some(*status),
            _ => None,
        };
        let failure = status.and_then(|_| world.files.take_failure());

        // A test depends on a missing file whatever its result is.
        let matters = status != Some(0) || matches!(name, "test" | "[");
        self.weigh(failure.as_ref().filter(|_| matters), world);
        if status.is_some_and(|status| status != 0) {
            if progress.has_gap {
                self.weigh_gap(name);
            }
            self.report_missing_file(failure.as_ref(), &progress.err, world);
        }
        self.causes.note(failure);

        // These commands never finish. A bare `exit` or `return` passes the last status on.
        if matches!(step, Step::Exit(_) | Step::Left) && words.len() > 1 {
            self.guesses.end_command(name, 0);
        }
    }

    /// Changes the root directory of a new process.
    fn enter_root(&mut self, root: Arc<Root>) {
        self.cwd = if root.is_login { "/root" } else { "/" }.into();
        if root.is_login {
            self.vars = Arc::default();
            self.set("PS1", "\\u@\\h:\\w\\$ ");
            self.set("HOSTNAME", root.hostname.clone());
            self.export("HOSTNAME");
        }
        self.root = Some(root);
    }
}
