//! The virtual machine that schedules processes. It can be suspended between any two commands.
//!
//! Known deviations:
//! - A command that finishes immediately gets no process. One that blocks appears as a child of its
//!   shell.
//! - A busy loop runs about 20,000 instructions per virtual second.

mod children;
mod io;
mod jobs;
mod memory;
mod pipes;
mod programs;
mod signals;
mod watched;
mod world;

use std::sync::Arc;

use api::evidence::Detail;
use base::{BTreeMap, Duration, Instant, Str, meter};

use crate::commands::History;
use crate::files::{FILE_BYTES_MAX, Files, Root};
use crate::guess::{Basis, Guesses};
use crate::parse::Script;
use crate::process::{Capture, Env, Flags, Handle, Process, Until, Variable, Wait};
use crate::terminal::{Key, Terminal};

pub(crate) use jobs::{Job, JobOwner, Jobs};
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
    /// The aliases.
    pub aliases: Arc<BTreeMap<Str, Str>>,
    pub(crate) flags: Flags,
    /// The working directory.
    pub cwd: Str,
    /// The last exit status (`$?`).
    pub status: i32,
    /// The PID of the latest background job (`$!`).
    pub(crate) job: u32,
}

impl State {
    /// Creates the state of a shell that has run nothing yet.
    pub fn new(cwd: Str) -> State {
        State { cwd, ..State::default() }
    }

    /// Returns whether two states differ at most in their last exit status and job.
    pub fn has_same_settings(&self, other: &State) -> bool {
        let State { vars, functions, aliases, flags, cwd, status: _, job: _ } = self;
        let has_same_functions = functions.keys().eq(other.functions.keys())
            && functions
                .values()
                .zip(other.functions.values())
                .all(|(a, b)| Arc::ptr_eq(&a.0, &b.0));

        has_same_functions
            && *vars == other.vars
            && *aliases == other.aliases
            && *flags == other.flags
            && *cwd == other.cwd
    }

    /// Merges in what other shells changed while this one ran. `inherited` is the state that this
    /// one started with, and `latest` the one that they left. Its own changes take precedence.
    #[cold]
    pub fn merge(&mut self, inherited: &State, latest: &State) {
        merge_map(&mut self.vars, &inherited.vars, &latest.vars, |a, b| a == b);
        merge_map(&mut self.aliases, &inherited.aliases, &latest.aliases, |a, b| a == b);
        merge_map(&mut self.functions, &inherited.functions, &latest.functions, |a, b| {
            Arc::ptr_eq(&a.0, &b.0) && a.1 == b.1
        });

        if self.flags == inherited.flags {
            self.flags = latest.flags;
        }
        if self.cwd == inherited.cwd {
            self.cwd = latest.cwd.clone();
        }
        if self.job == inherited.job {
            self.job = latest.job;
        }
    }
}

/// Takes each entry from `latest`, unless `map` has changed it since `inherited`.
fn merge_map<V: Clone>(
    map: &mut Arc<BTreeMap<Str, V>>,
    inherited: &BTreeMap<Str, V>,
    latest: &BTreeMap<Str, V>,
    is_same: fn(&V, &V) -> bool,
) {
    let mut merged = latest.clone();
    merged.retain(|name, _| map.contains_key(name) || !inherited.contains_key(name));
    for (name, value) in map.iter() {
        if !inherited.get(name).is_some_and(|old| is_same(old, value)) {
            merged.insert(name.clone(), value.clone());
        }
    }
    *map = Arc::new(merged);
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
    pub(crate) jobs: Jobs,
    /// The command histories, by [`Process::history_owner`].
    pub(crate) histories: BTreeMap<u32, History>,
    /// Terminals and plain streams by ID.
    pub terminals: BTreeMap<u32, Terminal>,
    /// Makes the random numbers differ from those of other process tables.
    pub seed: u32,
    pub(crate) last: u32,
    pub(crate) asked: u64,
    ended: Vec<Ended>,
    watched: watched::Watched,
    program_signals: Vec<ProgramSignal>,
    /// Extra work done in this run, charged on top of the instruction count.
    pub(crate) work: usize,
    /// The number of signals that commands have sent since the host last reset it.
    pub signal_count: usize,
    /// Whether the processes ran out of memory.
    pub full: bool,
    /// CPU time consumed by busy loops.
    pub busy: Duration,
    /// If the instruction budget runs out, the processes pause at least until this time. The host
    /// uses it for CPU throttling.
    pub throttled: Instant,
    /// When to run again because the budget ran out while a blocked process may have been able to continue.
    resume: Option<Instant>,
    /// The memory that the [`meter`] knows of, in bytes.
    metered_bytes: usize,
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
pub(crate) const FORK_FAILED: &str = "sh: can't fork: Resource temporarily unavailable\n";
const PIPE_MAX: usize = 64 * 1024;

/// The result of reading from a file descriptor.
pub(crate) enum ReadResult {
    /// Some input, and whether EOF follows it.
    Text { text: String, at_end: bool },
    /// Nothing has arrived yet.
    Later,
    /// EOF.
    End,
}

/// The unread input of a file descriptor.
pub(crate) struct Buffered {
    pub bytes: usize,
    /// Whether no more can follow.
    pub at_end: bool,
}

impl Processes {
    /// Starts a process and returns its PID. [`Processes::take_ended`] reports when it exits.
    pub fn start(&mut self, start: Start, now: Instant) -> u32 {
        self.last += 1;
        let reads_stdin = start.script.is_none();
        let (script, args) = start.script.unwrap_or_default();
        let mut process = Process::new(self.last, script, args, start.env);

        process.started = now;
        process.seconds_from = now;
        process.random ^= self.seed;
        process.cwd = start.cwd;
        process.root = start.root;

        process.flags = process.script.startup.flags;
        process.flags.bash = start.name.split(' ').next().is_some_and(|sh| sh.ends_with("bash"));
        process.script_name = process.script.startup.name.clone();
        process.name = start.name;

        process.reads = reads_stdin;
        if let Handle::Terminal(id, _) = start.streams[0] {
            process.flags.prompts = reads_stdin && self.is_tty(id);
        }
        process.terminal = start.streams.iter().find_map(|handle| match handle {
            Handle::Terminal(id, _) => Some(*id),
            _ => None,
        });
        process.streams = (0..).zip(start.streams).collect();

        if let Some(state) = start.state {
            process.inherit(state);
        }
        process.set("PS1", start.prompt);
        process.set("HOSTNAME", start.hostname);
        process.export("HOSTNAME");

        self.list.push(process);
        self.last
    }

    /// Makes `pid` the ID of the next process.
    pub fn number_from(&mut self, pid: u32) {
        self.last = pid.saturating_sub(1);
    }

    /// Registers a process that the host runs, so that `ps` lists it and its signals go to the
    /// host.
    pub fn adopt(&mut self, name: Str, now: Instant) -> u32 {
        self.last += 1;
        let process = Process::new(self.last, Arc::default(), Vec::new(), Arc::default());
        self.list.push(Process { name, started: now, wait: Wait::Signal, ..process });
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
        let mut has_progressed = true;
        while has_progressed && budget > 0 && !self.full {
            has_progressed = false;

            // A child that is forked during a round gets its turn in the same round.
            let mut at = 0;
            while at < self.list.len() && !self.full {
                has_progressed |= self.run_slice(at, &mut budget, world);
                at += 1;
            }

            if self.list.len() > PROCESSES_MAX / 2 {
                self.reap();
            }
        }

        self.resume = None;
        if budget == 0 {
            self.pause(world.now);
        }

        self.reap();
        self.meter_memory();
        self.next()
    }

    /// Charges a full budget of CPU time, and makes the runnable processes sleep through it.
    fn pause(&mut self, now: Instant) {
        self.busy = self.busy + REST;
        let resume = self.throttled.max(now + REST);
        self.resume = self.list.iter().any(Process::lives).then_some(resume);

        for process in &mut self.list {
            let is_runnable = match process.wait {
                Wait::Ready => true,
                Wait::Until(time) => time <= now,
                _ => false,
            };
            if is_runnable {
                process.wait = Wait::Until(resume);
            }
        }
    }

    /// Returns the next time that a process needs to run.
    pub fn next(&self) -> Option<Instant> {
        let moments = self.list.iter().filter(|process| process.lives()).flat_map(|process| {
            let until = match process.wait {
                Wait::Until(at) => Some(at),
                Wait::Ready => Some(Instant(0)),
                _ => None,
            };
            until.into_iter().chain(process.deadline.map(|deadline| deadline.time))
        });
        moments.chain(self.resume).min()
    }

    /// Runs a process for one time slice. Returns false if it is blocked.
    fn run_slice(&mut self, at: usize, budget: &mut usize, world: &mut World<'_>) -> bool {
        if !self.wake(at, world) {
            return false;
        }

        let process = &mut self.list[at];
        process.limits_variables = !world.host.ends_when_full();
        process.now = world.now;
        process.uid = world.files.user.uid;
        world.files.umask = process.umask;
        world.files.root.clone_from(&process.root);
        if process.root.is_some() {
            world.host.prepare_root(&mut world.files);
        }

        for _ in 0..SLICE {
            if self.list[at].wait != Wait::Ready || *budget == 0 || self.full {
                break;
            }
            match self.list[at].running.take() {
                Some(running) => self.run_command(at, running, world),
                None => self.step(at, world),
            }
            self.kill_if_full(at, world);
            *budget = budget.saturating_sub(1 + std::mem::take(&mut self.work));

            meter::count(|usage| usage.instructions += 1);
            if meter::must_stop() {
                *budget = 0;
            }
        }

        world.files.root = None;
        world.files.umask = crate::files::UMASK;
        true
    }

    /// Unblocks a process if what it waits for has happened. Returns whether it has.
    fn wake(&mut self, at: usize, world: &mut World<'_>) -> bool {
        let process = &self.list[at];
        if let Some(deadline) = process.deadline
            && deadline.time <= world.now
            && process.lives()
        {
            self.end(at, deadline.status, world);
            return true;
        }

        let is_ready = match process.wait {
            Wait::Ready => true,
            Wait::Until(time) => time <= world.now,
            Wait::Input(stream) => self.readable(at, stream),
            Wait::Record(stream, seen_bytes) => {
                let buffered = self.buffered(at, stream);
                buffered.bytes != seen_bytes || buffered.at_end
            }
            Wait::Room(pipe) => !self.is_pipe_full(pipe),
            Wait::Child { capture, .. } => return self.collect_children(at, capture),
            Wait::Jobs { .. } => self.collect_jobs(at),
            Wait::Host(_) | Wait::Signal | Wait::Ended(_) => false,
        };

        if is_ready {
            self.list[at].wait = Wait::Ready;
        }
        is_ready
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

        let write_failed = std::mem::take(&mut process.write_failed);
        process.status = if write_failed && status == 0 { 1 } else { status };
        process.statuses.clear();
        self.watched.finish(process.pid, process.status);

        let name = running.as_ref().and_then(|running| running.words.first());
        let name = name.map_or("", String::as_str);
        process.causes.end_command(name, process.status);
        process.guesses.end_command(name, process.status);

        // Writes never block, so the next command waits instead while the pipe is full.
        process.wait = Wait::Ready;
        let full_pipe = self.list[at].streams.iter().find_map(|(_, handle)| match handle {
            Handle::Into(pipe) if self.is_pipe_full(*pipe) => Some(*pipe),
            _ => None,
        });
        if let Some(pipe) = full_pipe {
            self.list[at].wait = Wait::Room(pipe);
        }
    }
}

impl Process {
    /// Takes over the state of an earlier shell.
    fn inherit(&mut self, state: State) {
        self.vars = state.vars;
        self.functions = state.functions;
        self.aliases = state.aliases;
        self.flags = Flags { prompts: self.flags.prompts, ..state.flags };
        self.cwd = state.cwd;
        self.status = state.status;
        self.job = state.job;
    }

    /// Returns the state for a later shell to inherit.
    fn state(&self) -> State {
        State {
            vars: self.vars.clone(),
            functions: self.functions.clone(),
            aliases: self.aliases.clone(),
            flags: self.flags,
            cwd: self.cwd.clone(),
            status: self.status,
            job: self.job,
        }
    }

    /// Returns the exit status, or 0 while the process runs.
    fn exit_status(&self) -> i32 {
        if let Wait::Ended(status) = self.wait { status } else { 0 }
    }

    /// Returns whether the process waits for a command substitution that writes to this pipe.
    fn captures(&self, pipe: u32) -> bool {
        matches!(self.wait, Wait::Child { capture: Some(capture), .. } if capture.pipe == pipe)
    }

    /// Returns whether stdin is this terminal.
    fn reads_terminal(&self, id: u32) -> bool {
        matches!(self.stream(0), Handle::Terminal(terminal, _) if terminal == id)
    }

    fn handles(&self) -> impl Iterator<Item = &Handle> {
        self.streams.iter().chain(self.opens.iter().flatten()).map(|(_, handle)| handle)
    }
}
