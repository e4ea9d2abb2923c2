//! The virtual machine that schedules processes. It can be suspended between any two commands.
//!
//! Known deviations:
//! - A command that finishes immediately gets no process. One that blocks appears as a child of its
//!   shell.
//! - A busy loop runs about 20,000 instructions per virtual second.

mod memory;
mod pipes;
mod programs;
mod signals;
mod world;

use std::sync::Arc;

use api::evidence::Detail;
use base::{BTreeMap, Duration, Instant, Str};

use crate::files::{FILE_BYTES_MAX, Files, Root};
use crate::guess::{Basis, Guesses};
use crate::parse::Script;
use crate::process::{Env, Flags, Handle, Process, Until, Variable, Wait};
use crate::terminal::{Key, Terminal};

pub(crate) use memory::LARGE;
pub use programs::{ProgramInfo, ProgramSignal};
pub use signals::{number, signal_name};
pub use world::{Ask, Host, ProgramAction, World};

/// The parameters for starting a process.
#[derive(Clone, Debug)]
pub struct Start {
    /// The script and its positional parameters. With `None`, commands are read from stdin.
    pub script: Option<(Arc<Script>, Vec<Str>)>,
    /// The command line that `ps` shows. Its first word is the shell's name.
    pub name: Str,
    /// The environment variables.
    pub env: Arc<Env>,
    /// The working directory.
    pub cwd: Str,
    /// The targets of stdin, stdout and stderr.
    pub streams: [Handle; 3],
    /// The prompt's format.
    pub prompt: Str,
    /// The value of `$HOSTNAME`.
    pub hostname: Str,
    /// State inherited from an earlier shell.
    pub state: Option<State>,
    /// The root directory, if it isn't the default one.
    pub root: Option<Arc<Root>>,
}

/// The state that carries over from one shell to the next.
#[derive(Clone, Debug, Default)]
pub struct State {
    /// The shell variables.
    pub vars: Arc<BTreeMap<Str, Variable>>,
    pub(crate) functions: Arc<BTreeMap<Str, (Arc<Script>, usize)>>,
    pub(crate) aliases: Arc<BTreeMap<Str, Str>>,
    pub(crate) flags: Flags,
    /// The working directory.
    pub cwd: Str,
    /// The last exit status (`$?`).
    pub status: i32,
}

/// The result of a process started with [`Processes::start`].
#[derive(Clone, Debug)]
pub struct Ended {
    /// The process ID.
    pub pid: u32,
    /// The exit status.
    pub status: i32,
    /// What explains a failure, if anything is known to.
    pub cause: Option<Detail>,
    /// The guess that a failure rests on, if the process was unattended.
    pub guess: Option<Str>,
    /// Whether the process was unattended, and no signal asked it to exit.
    pub is_unattended: bool,
    /// The shell's final state.
    pub state: State,
}

/// A process table with its pipes and terminals. Clone it to take a checkpoint.
#[derive(Clone, Debug, Default)]
pub struct Processes {
    pub(crate) list: Vec<Process>,
    pub(crate) pipes: BTreeMap<u32, String>,
    /// Terminals and plain streams by ID.
    pub terminals: BTreeMap<u32, Terminal>,
    /// Makes the random numbers differ from those of other process tables.
    pub seed: u32,
    pub(crate) last: u32,
    pub(crate) asked: u64,
    ended: Vec<Ended>,
    program_signals: Vec<ProgramSignal>,
    /// Extra work done in this run, charged on top of the instruction count.
    pub(crate) work: usize,
    /// Whether the processes ran out of memory.
    pub full: bool,
    /// CPU time consumed by busy loops.
    pub busy: Duration,
    /// If the instruction budget runs out, the processes pause at least until this time. The host
    /// uses it for CPU throttling.
    pub throttled: Instant,
    /// When to run again because the budget ran out while a blocked process may have been able to continue.
    resume: Option<Instant>,
}

/// The number of instructions per run. When it runs out, all processes pause for [`REST`].
const BUDGET: usize = 10_000;
/// Handling this much text counts as one instruction.
pub(crate) const BYTES_PER_INSTRUCTION: usize = 256;
/// The CPU time that a full instruction budget represents.
pub const REST: Duration = Duration::millis(500);
/// The time slice of one process, in instructions.
const SLICE: usize = 256;
pub(crate) const PROCESSES_MAX: usize = 64;
const PIPE_MAX: usize = 64 * 1024;

/// The result of reading from a file descriptor.
pub(crate) enum ReadResult {
    Text(String),
    Later,
    End,
}

impl Processes {
    /// Starts a process and returns its PID. [`Processes::take_ended`] reports when it exits.
    pub fn start(&mut self, start: Start, now: Instant) -> u32 {
        self.last += 1;
        let reads = start.script.is_none();
        let (script, args) = start.script.unwrap_or_default();
        let mut process = Process::new(self.last, script, args, start.env);
        (process.started, process.seconds_from) = (now, now);
        process.random ^= self.seed;
        process.flags = process.script.startup.flags;
        process.script_name = process.script.startup.name.clone();
        process.flags.bash = start.name.split(' ').next().is_some_and(|sh| sh.ends_with("bash"));
        process.name = start.name;
        process.cwd = start.cwd;
        process.root = start.root;
        process.reads = reads;
        if let Handle::Terminal(id, _) = start.streams[0] {
            process.flags.prompts = reads && self.terminals.get(&id).is_some_and(|t| t.is_tty);
        }
        process.terminal = start.streams.iter().find_map(|handle| match handle {
            Handle::Terminal(id, _) => Some(*id),
            _ => None,
        });
        process.streams = (0..).zip(start.streams).collect();
        if let Some(state) = start.state {
            process.vars = state.vars;
            process.functions = state.functions;
            process.aliases = state.aliases;
            process.flags = Flags { prompts: process.flags.prompts, ..state.flags };
            process.cwd = state.cwd;
            process.status = state.status;
        }
        process.set("PS1", start.prompt);
        process.set("HOSTNAME", start.hostname);
        process.export("HOSTNAME");
        self.list.push(process);
        self.last
    }

    /// Registers a process that the host runs, so that `ps` lists it and its signals go to the
    /// host.
    pub fn adopt(&mut self, name: Str, now: Instant) -> u32 {
        self.last += 1;
        let mut process = Process::new(self.last, Arc::default(), Vec::new(), Arc::default());
        (process.name, process.started, process.wait) = (name, now, Wait::Signal);
        self.list.push(process);
        self.last
    }

    /// Returns the started processes that have exited since the last call.
    pub fn take_ended(&mut self) -> Vec<Ended> {
        std::mem::take(&mut self.ended)
    }

    /// Returns all processes.
    pub fn all(&self) -> impl Iterator<Item = &Process> {
        self.list.iter().filter(|process| process.lives())
    }

    /// Returns the memory that the processes use, in bytes.
    pub fn memory(&self) -> usize {
        self.all().map(Process::memory).sum()
    }

    /// Runs until every process is blocked. Returns when to run again, if a timer is pending.
    pub fn run(&mut self, world: &mut World<'_>) -> Option<Instant> {
        let mut budget = BUDGET;
        let mut moved = true;
        while moved && budget > 0 && !self.full {
            moved = false;
            let mut at = 0;
            while at < self.list.len() && !self.full {
                moved |= self.turn(at, &mut budget, world);
                at += 1;
            }
            if self.list.len() > PROCESSES_MAX / 2 {
                self.reap();
            }
        }
        self.resume = None;
        if budget == 0 {
            self.busy = self.busy + REST;
            let resume = self.throttled.max(world.now + REST);
            let rest = Wait::Until(resume);
            self.resume = self.list.iter().any(Process::lives).then_some(resume);
            for process in &mut self.list {
                let goes_on = match process.wait {
                    Wait::Ready => true,
                    Wait::Until(at) => at <= world.now,
                    _ => false,
                };
                if goes_on {
                    process.wait = rest.clone();
                }
            }
        }
        self.reap();
        self.next()
    }

    /// Returns the next time that a process needs to run.
    pub fn next(&self) -> Option<Instant> {
        let moments = self.list.iter().filter(|process| process.lives()).flat_map(|process| {
            let until = match process.wait {
                Wait::Until(at) => Some(at),
                Wait::Ready => Some(Instant(0)),
                _ => None,
            };
            until.into_iter().chain(process.deadline.map(|(at, _)| at))
        });
        moments.chain(self.resume).min()
    }

    /// Runs a process for one time slice. Returns false if it is blocked.
    fn turn(&mut self, at: usize, budget: &mut usize, world: &mut World<'_>) -> bool {
        if !self.wakes(at, world) {
            return false;
        }
        let process = &mut self.list[at];
        process.limits_variables = !world.host.ends_when_full();
        (process.now, process.uid) = (world.now, world.files.user.uid);
        world.files.umask = process.umask;
        world.files.root.clone_from(&self.list[at].root);
        for _ in 0..SLICE {
            if self.list[at].wait != Wait::Ready || *budget == 0 || self.full {
                break;
            }
            match self.list[at].running.take() {
                Some(running) => self.tool(at, running, world),
                None => self.step(at, world),
            }
            self.kill_if_full(at, world);
            *budget = budget.saturating_sub(1 + std::mem::take(&mut self.work));
        }
        (world.files.root, world.files.umask) = (None, crate::files::UMASK);
        true
    }

    /// Returns whether a blocked process can continue.
    fn wakes(&mut self, at: usize, world: &mut World<'_>) -> bool {
        let process = &self.list[at];
        if let Some((_, status)) = process.deadline.filter(|(when, _)| *when <= world.now)
            && process.lives()
        {
            self.end(at, status, world);
            return true;
        }
        let ready = match process.wait {
            Wait::Ready => true,
            Wait::Until(until) => until <= world.now,
            Wait::Input(number) => self.readable(at, number),
            Wait::Record(number, seen) => self.buffered(at, number) != (seen, false),
            Wait::Room(pipe) => !self.crowded(pipe),
            Wait::Child(_, slot) => return self.children_ended(at, slot),
            Wait::Jobs { ref pids, any } => {
                let is_meant = |job: &&Process| {
                    job.parent == process.pid && (pids.is_empty() || pids.contains(&job.pid))
                };
                let jobs = || self.list.iter().filter(is_meant);
                let ended =
                    jobs().find(|job| !job.lives() && (any || pids.last() == Some(&job.pid)));
                if jobs().any(Process::lives) && !(any && ended.is_some()) {
                    return false;
                }
                let (pid, status) = ended.map_or((0, 0), |job| (job.pid, job.ended_with()));
                let cause = ended.and_then(|job| job.causes.of_exit(status));
                if let Some(guesses) = ended.map(|job| job.guesses.clone()) {
                    self.list[at].guesses.join_command(&guesses, status);
                }
                self.list[at].causes.note(cause);
                // `wait -n` reports each job once.
                self.list
                    .iter_mut()
                    .filter(|job| any && job.pid == pid)
                    .for_each(|job| job.parent = 0);
                self.finish(at, status);
                true
            }
            Wait::Host(_) | Wait::Signal | Wait::Ended(_) => false,
        };
        if ready {
            self.list[at].wait = Wait::Ready;
        }
        ready
    }

    /// Collects the exit status of a process's children once all of them have exited.
    fn children_ended(&mut self, at: usize, slot: Option<(u32, usize)>) -> bool {
        let parts = &self.list[at].parts;
        let find = |pid: &u32| self.list.iter().position(|process| process.pid == *pid);
        let places: Vec<usize> = parts.iter().filter_map(find).collect();
        if places.iter().any(|place| self.list[*place].lives()) {
            return false;
        }
        let statuses: Vec<i32> = places.iter().map(|p| self.list[*p].ended_with()).collect();
        let mut children = places.iter().map(|place| &self.list[*place]);
        let cause = children.find_map(|child| child.causes.of_exit(child.ended_with()));
        for (place, status) in places.iter().zip(&statuses) {
            self.list[*place].parent = 0;

            let child = std::mem::take(&mut self.list[*place].guesses);
            let guesses = &mut self.list[at].guesses;
            match (slot, places.len()) {
                (Some(_), _) => guesses.join_substitution(&child),
                (None, 1) => guesses.join_command(&child, *status),
                (None, _) => guesses.join(&child),
            }
        }

        let process = &mut self.list[at];
        let last = statuses.last().copied().unwrap_or(0);
        let failed = statuses.iter().rev().find(|status| **status != 0);
        match failed {
            _ if slot.is_some() => process.substituted = Some(last),
            Some(status) if process.flags.pipefail => process.status = *status,
            _ => process.status = last,
        }
        match slot {
            None if process.running.is_some() => process.causes.note(cause),
            None => {
                process.causes.set(cause.filter(|_| process.status != 0));
                process.guesses.end_command("", process.status);
            }
            Some(_) if last != 0 => process.causes.set(cause),
            Some(_) => {}
        }
        if slot.is_none() {
            process.statuses = statuses;
        }
        process.parts.clear();
        process.wait = Wait::Ready;
        if let Some((pipe, slot)) = slot {
            let text = self.pipes.remove(&pipe).unwrap_or_default().replace('\0', "");
            if let Some(place) = process.slots.get_mut(slot) {
                *place = text.trim_end_matches('\n').into();
            }
        }
        if process.running.is_some() {
            let status = process.status;
            self.finish(at, status);
        }
        true
    }

    /// Reaps exited processes whose status is no longer needed.
    fn reap(&mut self) {
        if self.pipes.is_empty() && self.list.iter().all(Process::lives) {
            return;
        }

        let living: Vec<u32> = self.all().map(|process| process.pid).collect();
        let awaited: Vec<u32> =
            self.list.iter().flat_map(|process| process.parts.iter().copied()).collect();
        // When the table is getting full, also reap finished background jobs.
        let crowded = self.list.len() > PROCESSES_MAX / 2;
        self.list.retain(|process| {
            process.lives()
                || awaited.contains(&process.pid)
                || !crowded && living.contains(&process.parent)
        });
        let used = |pipe: &u32| {
            self.list.iter().any(|process| {
                let holds = |handle: &Handle| {
                    matches!(handle, Handle::From(open) | Handle::Into(open) if open == pipe)
                };
                process.pipe == Some(*pipe)
                    || matches!(process.wait, Wait::Child(_, Some((open, _))) if open == *pipe)
                    || process.handles().any(holds)
            })
        };
        let unused: Vec<u32> = self.pipes.keys().copied().filter(|pipe| !used(pipe)).collect();
        unused.iter().for_each(|pipe| drop(self.pipes.remove(pipe)));
    }

    /// Terminates a process.
    pub(crate) fn end(&mut self, at: usize, status: i32, world: &mut World<'_>) {
        let process = &mut self.list[at];
        if let Wait::Host(id) = process.wait {
            world.host.end(id);
        }
        process.wait = Wait::Ended(status);
        process.status = status;
        process.running = None;
        process.streams.clear();
        process.opens.clear();
        process.frames.clear();
        let (pid, parent) = (process.pid, process.parent);
        if parent == 0 {
            let state = State {
                vars: process.vars.clone(),
                functions: process.functions.clone(),
                aliases: process.aliases.clone(),
                flags: process.flags,
                cwd: process.cwd.clone(),
                status,
            };
            let cause = process.causes.of_exit(status);
            let guess = process.guesses.of_exit(status);
            let is_unattended = process.guesses.is_unattended;
            self.ended.push(Ended { pid, status, cause, guess, is_unattended, state });
        }
        // Foreground children terminate with it. Background jobs keep running.
        let parts = std::mem::take(&mut self.list[at].parts);
        for part in parts {
            if let Some(place) = self.list.iter().position(|p| p.pid == part && p.lives()) {
                self.list[place].parent = u32::MAX;
                self.end(place, status, world);
            }
        }
    }

    /// Ends a long-running command with this exit status.
    pub fn stop(&mut self, pid: u32, status: i32, world: &mut World<'_>) {
        if let Some(at) = self.list.iter().position(|p| p.pid == pid && p.wait == Wait::Signal) {
            self.list[at].guesses.note(Basis::Fact);
            if self.list[at].running.is_some() {
                self.finish(at, status)
            } else {
                self.end(at, status, world)
            }
        }
    }

    /// Prints output on behalf of a long-running command.
    pub fn say(&mut self, pid: u32, text: &str, world: &mut World<'_>) {
        if let Some(at) = self.list.iter().position(|p| p.pid == pid && p.wait == Wait::Signal) {
            self.print(at, 1, text, world);
        }
    }

    /// Returns whether a process runs until a signal ends it.
    pub fn stays(&self, pid: u32) -> bool {
        self.list.iter().any(|process| process.pid == pid && process.wait == Wait::Signal)
    }

    /// Returns whether a process only runs its current command, as after `exec`, so that signals go
    /// to that command.
    pub fn is_alone(&self, pid: u32) -> bool {
        self.list.iter().any(|process| process.pid == pid && process.is_alone())
    }

    /// Delivers input to a terminal.
    pub fn input(&mut self, id: u32, text: &str, world: &mut World<'_>) {
        let front = self.list.iter().rev().find(|process| {
            matches!(process.stream(0), Handle::Terminal(terminal, _) if terminal == id)
                && process.lives()
        });
        if let Some(Wait::Host(command)) = front.map(|process| process.wait.clone())
            && front.and_then(Process::program_id).is_none()
            && !text.contains('\x03')
        {
            return world.host.input(command, text);
        }
        let Some(terminal) = self.terminals.get_mut(&id) else { return };
        let (shows, keys) = terminal.input(text);
        if !shows.is_empty() {
            world.host.print(id, 1, &shows);
        }
        for key in keys {
            match key {
                Key::Interrupt => self.interrupt(id, world),
                Key::Clear => {
                    let line = self.terminals.get(&id).map(|t| t.line().to_string());
                    if let Some(at) = self.reader(id) {
                        self.prompt(at, world);
                    }
                    world.host.print(id, 1, &line.unwrap_or_default());
                }
            }
        }
    }

    /// Closes a terminal's input.
    pub fn close_input(&mut self, id: u32) {
        if let Some(terminal) = self.terminals.get_mut(&id) {
            terminal.open = false;
        }
    }

    /// Returns the index of the innermost shell that reads commands from a terminal.
    fn reader(&self, id: u32) -> Option<usize> {
        self.list.iter().rposition(|process| {
            process.reads
                && process.lives()
                && matches!(process.stream(0), Handle::Terminal(terminal, _) if terminal == id)
        })
    }

    /// Returns whether the shell that reads commands from a terminal is at its prompt, or `None` if
    /// there is no such shell.
    pub fn is_at_prompt(&self, id: u32) -> Option<bool> {
        let shell = &self.list[self.reader(id)?];
        Some(shell.wait == Wait::Input(0) && shell.running.is_none())
    }

    /// Returns whether a process is still waiting for the host command `id`.
    pub fn waits_for(&self, id: u64) -> bool {
        self.list.iter().any(|process| process.wait == Wait::Host(id))
    }

    /// Delivers a host command's output, and its exit status once it has finished.
    pub fn answer(
        &mut self,
        id: u64,
        out: &str,
        err: &str,
        status: Option<i32>,
        world: &mut World<'_>,
    ) {
        let Some(at) = self.list.iter().position(|process| process.wait == Wait::Host(id)) else {
            return;
        };
        self.print(at, 1, out, world);
        self.print(at, 2, err, world);
        self.kill_if_full(at, world);
        if let Some(status) = status.filter(|_| self.list[at].wait == Wait::Host(id)) {
            self.list[at].wait = Wait::Ready;
            self.finish(at, status);
        }
    }

    /// Finishes the current command and resumes its shell.
    pub(crate) fn finish(&mut self, at: usize, status: i32) {
        let process = &mut self.list[at];
        if !process.lives() {
            return;
        }
        let running = process.running.take();
        if running.is_some() {
            process.shut();
        }
        process.statuses.clear();
        let write_failed = std::mem::take(&mut process.write_failed);
        process.status = if write_failed && status == 0 { 1 } else { status };
        let name = running.as_ref().and_then(|running| running.words.first());
        let name = name.map_or("", String::as_str);
        process.causes.end_command(name, process.status);
        process.guesses.end_command(name, process.status);
        process.wait = Wait::Ready;
        let full = self.list[at].streams.iter().find_map(|(_, handle)| match handle {
            Handle::Into(pipe) if self.crowded(*pipe) => Some(*pipe),
            _ => None,
        });
        if let Some(pipe) = full {
            self.list[at].wait = Wait::Room(pipe);
        }
    }

    /// Writes to a process's file descriptor.
    pub(crate) fn print(&mut self, at: usize, stream: u8, text: &str, world: &mut World<'_>) {
        if text.is_empty() {
            return;
        }
        self.work += text.len() / BYTES_PER_INSTRUCTION;
        match self.list[at].stream(stream) {
            Handle::Null | Handle::From(_) | Handle::Text(..) => {}
            Handle::Terminal(id, stream) => {
                let is_tty = self.terminals.get(&id).is_some_and(|terminal| terminal.is_tty);
                if is_tty {
                    world.host.print(id, stream, &text.replace('\n', "\r\n"));
                } else {
                    world.host.print(id, stream, text);
                }
            }
            Handle::Into(pipe) if !self.has_reader(pipe) => self.end(at, 141, world),
            Handle::Into(pipe) => {
                self.pipes.entry(pipe).or_default().push_str(text);
                self.account_memory(text.len(), world);
            }
            Handle::File(path, root) => {
                let own_root = std::mem::replace(&mut world.files.root, root);
                self.append(at, stream, &path, text, world);
                world.files.root = own_root;
            }
        }
    }

    /// Appends a process's output to a file. A failure makes the current command fail.
    fn append(&mut self, at: usize, stream: u8, path: &str, text: &str, world: &mut World<'_>) {
        let before =
            world.files.node(path).map_or(0, |node| node.text().map_or(0, |old| old.len()));
        // An append copies the file.
        self.work += before / LARGE;
        let message = match world.files.write(path, text, true) {
            Err(why) => {
                self.list[at].write_failed |= stream != 2;
                self.list[at].causes.note(world.files.take_failure());
                self.list[at].guesses.note(Basis::Fact);
                format!("sh: write error: {why}\n")
            }
            Ok(())
                if before + text.len() > FILE_BYTES_MAX
                    && !world.files.below.keeps_whole_files() =>
            {
                format!(
                    "sh: {path}: dropped the oldest lines; the simulator stores 1 MiB of a file\n"
                )
            }
            Ok(()) => return,
        };
        if stream != 2 {
            self.print(at, 2, &message, world);
        }
    }

    /// Forks a process. Returns `None` if the process table is full.
    pub(crate) fn fork(&mut self, at: usize, now: Instant) -> Option<usize> {
        if self.list.len() >= PROCESSES_MAX {
            return None;
        }
        self.last += 1;
        let parent = &self.list[at];
        let mut child = parent.clone();
        child.pid = self.last;
        child.parent = parent.pid;
        child.started = now;
        child.random ^= self.seed.wrapping_mul(child.pid);
        child.guesses = parent.guesses.fork();
        child.frames.clear();
        child.opens.clear();
        child.parts.clear();
        (child.pipe, child.running, child.signal, child.deadline) = (None, None, None, None);
        (child.reads, child.flags.prompts, child.wait) = (false, false, Wait::Ready);
        let kept = parent.traps.iter().filter(|(_, command)| command.is_empty());
        child.traps =
            Arc::new(kept.map(|(name, command)| (name.clone(), command.clone())).collect());
        self.list.push(child);
        Some(self.list.len() - 1)
    }
}

impl Process {
    fn ended_with(&self) -> i32 {
        if let Wait::Ended(status) = self.wait { status } else { 0 }
    }

    fn handles(&self) -> impl Iterator<Item = &Handle> {
        self.streams.iter().chain(self.opens.iter().flatten()).map(|(_, handle)| handle)
    }
}
