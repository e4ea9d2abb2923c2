//! The state of a process: variables, file descriptors and position in its script.

mod variables;

use std::sync::Arc;

use base::{BTreeMap, Instant, Str};

use crate::cause::Causes;
use crate::commands::ask::Dialog;
use crate::files::Root;
use crate::guess::Guesses;
use crate::parse::Script;
use crate::terminal::Keyboard;
use crate::vm::JobOwner;

/// Environment variables.
pub type Env = BTreeMap<Str, Str>;

/// The value of a shell variable.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Value {
    /// A string.
    Text(Str),
    /// An array, as keys and values. Without `declare -A`, the keys are ascending numbers.
    List(Vec<(Str, Str)>),
    /// Unset. This also hides an environment variable of the same name.
    #[default]
    Gone,
}

impl Value {
    /// Returns the bytes that the value uses.
    pub(crate) fn memory(&self) -> usize {
        match self {
            Value::Text(text) => text.len(),
            Value::List(list) => list.iter().map(|(key, value)| key.len() + value.len() + 32).sum(),
            Value::Gone => 0,
        }
    }
}

/// A shell variable.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Variable {
    /// The current value.
    pub value: Value,
    /// Whether child processes inherit the variable.
    pub exported: bool,
    /// Whether the variable is an associative array (`declare -A`).
    pub map: bool,
    /// Whether assigned values are evaluated as arithmetic (`declare -i`).
    pub is_integer: bool,
    /// Whether assignments fail.
    pub is_read_only: bool,
}

/// Shell options, most of which `set` controls.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Flags {
    /// `-e`: exit when a command fails.
    pub exit: bool,
    /// `-u`: unset variables are errors.
    pub unset: bool,
    /// `-x`: print commands before running them.
    pub trace: bool,
    /// `-f`: disable globbing.
    pub no_glob: bool,
    /// `-o pipefail`: a pipeline fails if any of its commands fails.
    pub pipefail: bool,
    /// `-a`: export every variable that is assigned.
    pub export_all: bool,
    /// `inherit_errexit`: bash keeps `-e` inside command substitutions.
    pub inherit_exit: bool,
    /// `nullglob`: a glob without matches expands to nothing.
    pub null_glob: bool,
    /// Whether the shell is bash instead of sh.
    pub bash: bool,
    /// `--norc`: an interactive bash doesn't read `~/.bashrc`.
    pub skips_bashrc: bool,
    /// Whether the shell prints a prompt.
    pub prompts: bool,
    /// Whether this is a subshell of an interactive shell, such as a command of its pipeline.
    pub is_interactive_subshell: bool,
    /// Whether the shell's terminal is a TTY.
    pub tty: bool,
}

/// The target of a file descriptor.
#[derive(Clone, Debug, PartialEq)]
pub enum Handle {
    /// `/dev/null`.
    Null,
    /// A terminal or plain stream: its ID and the stream number.
    Terminal(u32, u8),
    /// The read end of a pipe.
    From(u32),
    /// The write end of a pipe.
    Into(u32),
    /// A file that is opened for appending, and the root directory that its path is in.
    File(Str, Option<Arc<Root>>),
    /// Buffered input and the read offset.
    Text(Str, usize),
}

/// A call frame: where to resume when the current function or script returns.
#[derive(Clone, Debug)]
pub(crate) struct Frame {
    pub script: Arc<Script>,
    pub pc: usize,
    /// The caller's positional parameters, unless it shares them, as with `eval`.
    pub args: Option<Vec<Str>>,
    pub slots: Vec<Str>,
    /// The previous values of local variables, restored on return.
    pub locals: Vec<(Str, Option<Variable>)>,
    pub opens: usize,
    pub loops: usize,
    pub quiet: bool,
    /// Whether this is a function call, which `return` leaves.
    pub function: bool,
}

/// What a process is blocked on.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Wait {
    /// Not blocked.
    Ready,
    /// Sleeping until this time.
    Until(Instant),
    /// Waiting for input on a file descriptor.
    Input(u8),
    /// Waiting for input beyond these bytes, which hold no complete record.
    Record(u8, usize),
    /// Waiting for space in a pipe.
    Room(u32),
    /// Waiting for a command that the host runs.
    Host(u64),
    /// Waiting for the foreground children to exit.
    Child {
        /// The last child, or 0 if it couldn't be forked.
        pid: u32,
        /// Set for a command substitution.
        capture: Option<Capture>,
    },
    /// Waiting for these background jobs, or for all if there are none. With `any`, only for the first to end.
    Jobs { pids: Vec<u32>, any: bool },
    /// Waiting for a signal.
    Signal,
    /// Exited with this status.
    Ended(i32),
}

/// Where the output of a command substitution goes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Capture {
    /// The pipe that collects the output while the command runs.
    pub pipe: u32,
    /// The slot that receives it afterward.
    pub slot: usize,
}

/// When `timeout` kills a process, and the exit status that it reports.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Deadline {
    pub time: Instant,
    pub status: i32,
}

/// The last output of a command, and its exit status.
#[derive(Clone, Debug, Default)]
pub(crate) struct Completion {
    pub out: String,
    pub err: String,
    pub status: i32,
}

/// Where a read ends: after a delimiter, or after a number of characters.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Until {
    pub delimiter: char,
    pub length: usize,
}

impl Until {
    pub const LINE: Until = Until { delimiter: '\n', length: usize::MAX };

    /// Returns the length of the first record of `text` in bytes, if it is complete.
    pub fn end_in(self, text: &str) -> Option<usize> {
        let mut chars = text.char_indices().zip(1..);
        let ((at, last), _) =
            chars.find(|((_, c), count)| *c == self.delimiter || *count >= self.length)?;
        Some(at + last.len_utf8())
    }
}

/// The state of a command that takes more than one step.
#[derive(Clone, Debug, Default)]
pub(crate) struct Running {
    pub words: Vec<String>,
    /// Input that has been read but not consumed.
    pub input: String,
    /// State that the command keeps between steps.
    pub state: i64,
    /// Variables set only for this command.
    pub vars: Vec<(Str, Str)>,
    /// Variables removed only for this command, by `env`.
    pub unset: Vec<Str>,
    /// The number of commands that have handed over to another, up to this one.
    pub replaced: u8,
    /// The result to deliver when the wait ends.
    pub later: Option<Completion>,
    /// Whether the input has reached EOF.
    pub ended: bool,
    /// Whether the host needs the whole input first.
    pub gathers: bool,
    /// Whether the host has answered with [`crate::ProgramAction::Spawns`].
    pub is_program: bool,
    /// Whether the terminal must not echo what the command reads, as for `read -s`.
    pub hides_input: bool,
    /// See [`crate::Question::key_count`].
    pub key_count: Option<usize>,
    /// Whether the command has a timeout that no answer has canceled.
    pub has_timeout: bool,
    /// What the command has asked so far.
    pub dialog: Dialog,
    /// Whether a spawned program listens to its stdin.
    pub is_listening: bool,
    /// Whether the program has received a Ctrl-C.
    pub is_interrupted: bool,
    /// The command's PID, assigned when it first blocks.
    pub pid: u32,
    /// The root directory for the command's child process, if it differs.
    pub root: Option<Arc<Root>>,
}

/// A simulated process.
#[derive(Clone, Debug)]
pub struct Process {
    /// The process ID.
    pub pid: u32,
    /// The parent's process ID.
    pub parent: u32,
    /// The command line that `ps` shows.
    pub name: Str,
    /// The start time.
    pub started: Instant,
    /// The working directory.
    pub cwd: Str,
    /// The controlling terminal, regardless of redirections.
    pub terminal: Option<u32>,
    /// The root directory, if it has been changed.
    pub root: Option<Arc<Root>>,
    pub(crate) script: Arc<Script>,
    pub(crate) pc: usize,
    pub(crate) args: Vec<Str>,
    pub(crate) slots: Vec<Str>,
    pub(crate) frames: Vec<Frame>,
    pub(crate) loops: Vec<(Str, std::vec::IntoIter<String>)>,
    /// Saved file descriptors, restored when each redirection ends.
    pub(crate) opens: Vec<Vec<(u8, Handle)>>,
    pub(crate) streams: Vec<(u8, Handle)>,
    pub(crate) env: Arc<Env>,
    pub(crate) vars: Arc<BTreeMap<Str, Variable>>,
    pub(crate) functions: Arc<BTreeMap<Str, (Arc<Script>, usize)>>,
    /// The aliases.
    pub aliases: Arc<BTreeMap<Str, Str>>,
    /// Trap commands by signal name, such as `TERM` or `EXIT`.
    pub(crate) traps: Arc<BTreeMap<Str, Str>>,
    pub(crate) flags: Flags,
    pub(crate) status: i32,
    pub(crate) wait: Wait,
    pub(crate) running: Option<Box<Running>>,
    /// Whether the exit status is being tested, which suspends `set -e`.
    pub(crate) quiet: bool,
    /// A fatal error that aborts the script.
    pub(crate) fault: Option<String>,
    /// The read end of the pipe for the next command of the pipeline being started.
    pub(crate) pipe: Option<u32>,
    /// The children that the current command waits for.
    pub(crate) foreground: Vec<u32>,
    /// The PID of the latest background job (`$!`).
    pub(crate) job: u32,
    pub(crate) job_owner: JobOwner,
    pub(crate) signal: Option<Str>,
    /// Signals to send, with their target PIDs.
    pub(crate) sends: Vec<(u32, Str)>,
    /// The status to exit with once the `EXIT` trap has run.
    pub(crate) leaving: Option<i32>,
    pub(crate) deadline: Option<Deadline>,
    /// Whether the shell reads its commands from stdin.
    pub(crate) reads: bool,
    pub(crate) partial: String,
    pub(crate) prompted: bool,
    /// The state of the controlling terminal, as of the current command's latest step.
    pub(crate) keyboard: Keyboard,
    /// The PID of the interactive shell whose history this process sees, or 0 for the host's history.
    pub(crate) history_owner: u32,
    pub(crate) random: u32,
    /// The value of `$0`, if it isn't the shell's name.
    pub(crate) script_name: Option<Str>,
    /// Whether the current command couldn't write its output.
    pub(crate) write_failed: bool,
    /// The exit status of the current command's last substitution.
    pub(crate) substituted: Option<i32>,
    /// The exit statuses of the last pipeline's commands, if it had several (`PIPESTATUS`).
    pub(crate) statuses: Vec<i32>,
    /// The directories of `pushd`.
    pub(crate) directories: Vec<Str>,
    /// The current time and user, for `SECONDS` and `UID`.
    pub(crate) now: Instant,
    pub(crate) uid: u32,
    /// The permission bits that new files lack.
    pub(crate) umask: u16,
    /// The time at which `SECONDS` was 0.
    pub(crate) seconds_from: Instant,
    /// Whether each variable has a size limit, because the host enforces no memory limit.
    pub(crate) limits_variables: bool,
    pub(crate) causes: Causes,
    pub(crate) guesses: Guesses,
}

/// The maximum depth of the call stack.
pub(crate) const FRAMES_MAX: usize = 512;

impl Process {
    pub(crate) fn new(pid: u32, script: Arc<Script>, args: Vec<Str>, env: Arc<Env>) -> Process {
        let slots = vec![Str::new(); script.slots];

        Process {
            pid,
            parent: 0,
            name: Str::new(),
            started: Instant::START,
            cwd: base::lit!("/"),
            terminal: None,
            root: None,
            script,
            pc: 0,
            args,
            slots,
            frames: Vec::new(),
            loops: Vec::new(),
            opens: Vec::new(),
            streams: Vec::new(),
            env,
            vars: Arc::default(),
            functions: Arc::default(),
            aliases: Arc::default(),
            traps: Arc::default(),
            flags: Flags::default(),
            status: 0,
            wait: Wait::Ready,
            running: None,
            quiet: false,
            fault: None,
            pipe: None,
            foreground: Vec::new(),
            job: 0,
            job_owner: JobOwner::new(pid),
            signal: None,
            sends: Vec::new(),
            leaving: None,
            deadline: None,
            reads: false,
            partial: String::new(),
            prompted: false,
            keyboard: Keyboard::Closed,
            history_owner: 0,
            random: pid.wrapping_mul(7_919),
            script_name: None,
            write_failed: false,
            substituted: None,
            statuses: Vec::new(),
            directories: Vec::new(),
            now: Instant::START,
            uid: 0,
            umask: crate::files::UMASK,
            seconds_from: Instant::START,
            limits_variables: false,
            causes: Causes::default(),
            guesses: Guesses::default(),
        }
    }

    /// Returns whether the current command reads from a TTY.
    pub fn has_tty(&self) -> bool {
        self.flags.tty
    }

    /// Returns whether input can arrive on the controlling terminal, whatever stdin is.
    pub fn has_keyboard(&self) -> bool {
        self.keyboard != Keyboard::Closed
    }

    /// Moves on to the next value of `RANDOM`.
    pub(crate) fn advance_random(&mut self) {
        self.random = self.random.wrapping_mul(1_103_515_245).wrapping_add(12_345);
    }

    /// Notes that a command reads a parameter.
    pub(crate) fn note_expansion(&mut self, name: &str) {
        self.guesses.expand(name);
        if name == "RANDOM" {
            self.advance_random();
        }
    }

    /// Replaces the current script, and continues at its start.
    pub(crate) fn load_script(&mut self, script: Arc<Script>) {
        self.slots = vec![Str::new(); script.slots];
        self.script = script;
        self.pc = 0;
    }

    /// Runs code as part of the current function, as `eval` and traps do.
    pub(crate) fn include(&mut self, script: Arc<Script>) {
        self.push_frame(script, 0, None, false);
    }

    /// Calls a function or a sourced file, which `return` leaves. Without `args`, it shares the
    /// caller's positional parameters.
    pub(crate) fn call(&mut self, script: Arc<Script>, pc: usize, args: Option<Vec<Str>>) {
        self.push_frame(script, pc, args, true);
    }

    fn push_frame(
        &mut self,
        script: Arc<Script>,
        pc: usize,
        args: Option<Vec<Str>>,
        function: bool,
    ) {
        if self.frames.len() >= FRAMES_MAX {
            return self.fatal_error("sh", "maximum nesting level exceeded");
        }

        let slots = vec![Str::new(); script.slots];
        self.frames.push(Frame {
            script: std::mem::replace(&mut self.script, script),
            pc: std::mem::replace(&mut self.pc, pc),
            args: args.map(|args| std::mem::replace(&mut self.args, args)),
            slots: std::mem::replace(&mut self.slots, slots),
            locals: Vec::new(),
            opens: self.opens.len(),
            loops: self.loops.len(),
            quiet: self.quiet,
            function,
        });
    }

    /// Makes the current command's redirections last until the innermost frame returns.
    pub(crate) fn keep_redirections_in_frame(&mut self) {
        if let Some(frame) = self.frames.last_mut() {
            frame.opens = frame.opens.saturating_sub(1);
        }
    }

    /// Pops a call frame. Returns false if the stack is empty.
    pub(crate) fn leave(&mut self) -> bool {
        let Some(frame) = self.frames.pop() else { return false };

        self.script = frame.script;
        self.pc = frame.pc;
        if let Some(args) = frame.args {
            self.args = args;
        }
        self.slots = frame.slots;
        self.quiet = frame.quiet;

        self.loops.truncate(frame.loops);
        while self.opens.len() > frame.opens {
            self.shut();
        }
        self.restore(frame.locals);
        true
    }

    pub(crate) fn restore(&mut self, vars: Vec<(Str, Option<Variable>)>) {
        for (name, old) in vars.into_iter().rev() {
            match old {
                Some(old) => drop(Arc::make_mut(&mut self.vars).insert(name, old)),
                None => drop(Arc::make_mut(&mut self.vars).remove(&name)),
            }
        }
    }

    pub(crate) fn slot(&self, slot: usize) -> Str {
        self.slots.get(slot).cloned().unwrap_or_default()
    }

    /// Returns the target of a file descriptor.
    pub(crate) fn stream(&self, number: u8) -> Handle {
        let found = self.streams.iter().find(|(fd, _)| *fd == number);
        found.map_or(Handle::Null, |(_, handle)| handle.clone())
    }

    /// Redirects a file descriptor and returns its previous target.
    pub(crate) fn redirect(&mut self, number: u8, to: Handle) -> Handle {
        match self.streams.iter_mut().find(|(fd, _)| *fd == number) {
            Some((_, handle)) => std::mem::replace(handle, to),
            None => {
                self.streams.push((number, to));
                Handle::Null
            }
        }
    }

    /// Undoes the most recent group of redirections.
    pub(crate) fn shut(&mut self) {
        for (number, handle) in self.opens.pop().into_iter().flatten().rev() {
            self.redirect(number, handle);
        }
    }

    /// Returns the bytes used by variables, large arguments and buffered input.
    pub(crate) fn memory(&self) -> usize {
        let args = self.frames.iter().filter_map(|frame| frame.args.as_ref()).chain([&self.args]);
        let args = args.map(|args| args.iter().map(|arg| arg.len()).sum::<usize>());
        self.vars.values().map(|var| var.value.memory()).sum::<usize>()
            + args.filter(|bytes| *bytes >= crate::vm::LARGE).sum::<usize>()
            + self.running.as_ref().map_or(0, |running| running.input.len())
    }

    /// Returns whether the process is still running.
    pub fn lives(&self) -> bool {
        !matches!(self.wait, Wait::Ended(_))
    }
}
