//! The state of a process: variables, file descriptors and position in its script.

use std::sync::Arc;

use base::{BTreeMap, Instant, Str};

use crate::arithmetic::sum;
use crate::cause::Causes;
use crate::expand::ProcessVariables;
use crate::files::Root;
use crate::guess::Guesses;
use crate::parse::Script;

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
    /// Whether the shell prints a prompt.
    pub prompts: bool,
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
    /// Waiting for a child to exit. For a command substitution, also holds the pipe and the slot
    /// for the output.
    Child(u32, Option<(u32, usize)>),
    /// Waiting for these background jobs, or for all if there are none. With `any`, only for the first to end.
    Jobs { pids: Vec<u32>, any: bool },
    /// Waiting for a signal.
    Signal,
    /// Exited with this status.
    Ended(i32),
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
    /// The stdout, stderr and exit status to deliver when the wait ends.
    pub later: Option<(String, String, i32)>,
    /// Whether the input has reached EOF.
    pub ended: bool,
    /// Whether the host needs the whole input first.
    pub gathers: bool,
    /// Whether the host has answered with [`crate::ProgramAction::Spawns`].
    pub is_program: bool,
    /// Whether that program has received a Ctrl-C.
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
    pub(crate) aliases: Arc<BTreeMap<Str, Str>>,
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
    pub(crate) parts: Vec<u32>,
    /// The PID of the latest background job (`$!`).
    pub(crate) job: u32,
    pub(crate) signal: Option<Str>,
    /// Signals to send, with their target PIDs.
    pub(crate) sends: Vec<(u32, Str)>,
    /// The status to exit with once the `EXIT` trap has run.
    pub(crate) leaving: Option<i32>,
    /// When to kill the process and with which exit status, for `timeout`.
    pub(crate) deadline: Option<(Instant, i32)>,
    /// Whether the shell reads its commands from stdin.
    pub(crate) reads: bool,
    pub(crate) partial: String,
    pub(crate) prompted: bool,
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
    /// Whether [`VARIABLE_BYTES_MAX`] applies.
    pub(crate) limits_variables: bool,
    pub(crate) causes: Causes,
    pub(crate) guesses: Guesses,
}

/// The maximum size of a variable, unless the host enforces a memory limit.
const VARIABLE_BYTES_MAX: usize = 1 << 20;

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
            parts: Vec::new(),
            job: 0,
            signal: None,
            sends: Vec::new(),
            leaving: None,
            deadline: None,
            reads: false,
            partial: String::new(),
            prompted: false,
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

    /// Pushes a call frame and continues in `script` at `pc`.
    pub(crate) fn enter(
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

    /// Returns a variable's value as a string.
    pub fn get(&self, name: &str) -> Option<Str> {
        Some(match name {
            "?" => self.status.to_string().into(),
            "$" => self.pid.to_string().into(),
            "!" => self.job.to_string().into(),
            "#" => self.args.len().to_string().into(),
            "-" => self.flags.letters().into(),
            "0" => match &self.script_name {
                Some(name) => name.clone(),
                None => self.name.split(' ').next().unwrap_or("sh").into(),
            },
            "RANDOM" => (self.random >> 8 & 0x7fff).to_string().into(),
            "SECONDS" if self.flags.bash => {
                self.now.since(self.seconds_from).as_secs().to_string().into()
            }
            "UID" | "EUID"
                if self.flags.bash
                    && !self.env.contains_key(name)
                    && !self.vars.contains_key(name) =>
            {
                self.uid.to_string().into()
            }
            "BASH_SOURCE" if self.flags.bash => self.script_name.clone()?,
            "PIPESTATUS" => self.statuses.first().unwrap_or(&self.status).to_string().into(),
            "PWD" => self.cwd.clone(),
            "IFS" if !self.vars.contains_key(name) => base::lit!(" \t\n"),
            "PPID" => self.parent.to_string().into(),
            _ => match name.parse::<usize>() {
                Ok(n) => self.args.get(n.checked_sub(1)?)?.clone(),
                Err(_) => match self.vars.get(name).map(|var| &var.value) {
                    Some(Value::Text(text)) => text.clone(),
                    Some(Value::List(list)) => list.first()?.1.clone(),
                    Some(Value::Gone) => return None,
                    None => self.env.get(name)?.clone(),
                },
            },
        })
    }

    /// Sets a variable to a string.
    pub fn set(&mut self, name: &str, value: impl Into<Str>) {
        self.put(name, Value::Text(value.into()));
    }

    pub(crate) fn put(&mut self, name: &str, mut value: Value) {
        match (self.vars.get(name), &value) {
            (Some(Variable { is_read_only: true, .. }), _) => {
                return self.fatal_error(name, "readonly variable");
            }
            (Some(Variable { is_integer: true, .. }), Value::Text(text)) => {
                value = Value::Text(sum(text, &mut ProcessVariables(self)).to_string().into());
            }
            (_, Value::Text(text)) if name == "SECONDS" => {
                self.seconds_from =
                    self.now - base::Duration::secs(text.parse::<i32>().unwrap_or(0).into());
            }
            _ => {}
        }
        if self.limits_variables && value.memory() > VARIABLE_BYTES_MAX {
            return self.fatal_error(name, "value too large (the limit is 1 MiB)");
        }
        let exported = self.env.contains_key(name);
        let vars = Arc::make_mut(&mut self.vars);
        match vars.get_mut(name) {
            Some(var) => match (&mut var.value, value) {
                // Assigning a string to an array sets its first element.
                (Value::List(list), Value::Text(text)) if !list.is_empty() => list[0].1 = text,
                (old, value) => *old = value,
            },
            None => {
                drop(vars.insert(name.into(), Variable { value, exported, ..Variable::default() }))
            }
        }
        if let Some(var) = vars.get_mut(name).filter(|_| self.flags.export_all) {
            var.exported = true;
        }
    }

    pub(crate) fn export(&mut self, name: &str) {
        if !self.vars.contains_key(name) {
            let value = self.env.get(name).cloned().map_or(Value::Gone, Value::Text);
            self.put(name, value);
        }
        if let Some(var) = Arc::make_mut(&mut self.vars).get_mut(name) {
            var.exported = true;
        }
    }

    /// Declares a variable with a builtin such as `local` and its option letters. `assign` gives it its value.
    pub(crate) fn declare(
        &mut self,
        builtin: &str,
        letters: &str,
        name: &str,
        assign: impl FnOnce(&mut Process),
    ) {
        let has = |letter| letters.contains(letter);
        let in_function = self.frames.iter().any(|frame| frame.function);
        if in_function
            && !matches!(builtin, "export" | "readonly")
            && !has('g')
            && self.localize(name)
        {
            let exported =
                self.vars.get(name).map_or(self.env.contains_key(name), |var| var.exported);
            Arc::make_mut(&mut self.vars)
                .insert(name.into(), Variable { exported, ..Variable::default() });
        } else if !self.vars.contains_key(name) {
            self.put(name, self.env.get(name).cloned().map_or(Value::Gone, Value::Text));
        }
        let change = |process: &mut Process, change: &dyn Fn(&mut Variable)| {
            Arc::make_mut(&mut process.vars).get_mut(name).map(change)
        };
        change(self, &|var| {
            (var.map, var.is_integer) = (var.map || has('A'), var.is_integer || has('i'));
            if (has('a') || has('A')) && var.value == Value::Gone {
                var.value = Value::List(Vec::new());
            }
        });
        assign(self);
        change(self, &|var| {
            var.exported = !has('n') && (var.exported || has('x') || builtin == "export");
            var.is_read_only |= has('r') || builtin == "readonly";
        });
    }

    pub(crate) fn is_map(&self, name: &str) -> bool {
        self.vars.get(name).is_some_and(|var| var.map)
    }

    /// Returns an array's keys and values. A string counts as an array of one element.
    pub(crate) fn elements(&self, name: &str) -> Vec<(Str, Str)> {
        match self.vars.get(name).map(|var| &var.value) {
            Some(Value::List(list)) => list.clone(),
            _ if name == "PIPESTATUS" && !self.statuses.is_empty() => {
                let text = |number: i32| Str::from(number.to_string());
                (0..).zip(&self.statuses).map(|(i, status)| (text(i), text(*status))).collect()
            }
            _ => self.get(name).map(|text| (base::lit!("0"), text)).into_iter().collect(),
        }
    }

    pub(crate) fn element(&self, name: &str, key: &str) -> Option<Str> {
        let list = self.elements(name);
        let key = match key.parse::<i64>() {
            // A negative index counts from the end.
            Ok(n) if n < 0 => (list.len() as i64 + n).to_string(),
            _ => key.to_string(),
        };
        list.into_iter().find(|(name, _)| *name == key.as_str()).map(|(_, value)| value)
    }

    pub(crate) fn set_element(&mut self, name: &str, key: &str, value: Str) {
        let mut list = match self.vars.get(name).map(|var| &var.value) {
            Some(Value::Gone) | None => Vec::new(),
            _ => self.elements(name),
        };
        match list.iter_mut().find(|(name, _)| *name == key) {
            Some((_, old)) => *old = value,
            None => {
                list.push((key.into(), value));
                if !self.is_map(name) {
                    base::sort::by_key(&mut list, |(key, _)| key.parse::<i64>().unwrap_or(0));
                }
            }
        }
        self.put(name, Value::List(list));
    }

    /// Returns the environment that a child process inherits.
    pub fn environment(&self) -> Env {
        let mut env = (*self.env).clone();
        for (name, var) in self.vars.iter() {
            match &var.value {
                Value::Text(text) if var.exported => drop(env.insert(name.clone(), text.clone())),
                Value::Gone => drop(env.remove(name)),
                _ => {}
            }
        }
        env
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
