//! Command lookup and dispatch: builtins, file and process tools, scripts and host commands.

mod archive;
pub(crate) mod ask;
mod builtins;
mod cat;
pub(crate) mod condition;
mod control;
mod copy;
mod date;
mod dd;
mod disk;
mod driver;
mod find;
mod getopts;
mod gzip;
mod history;
mod jobs;
mod listing;
mod options;
mod output;
mod query;
mod read;
pub mod sysctl;
mod system;
mod table;
mod text_tools;
mod xargs;

pub use ask::OPEN_TERMINAL;
pub use control::Row as ProcessRow;
pub use date::format_time as date;
pub use history::History;
pub use options::{Launch, inline_script, script_file};
pub use query::Query;

use std::sync::Arc;

use api::evidence::{Detail, FileError};
use base::path::base_name;
use base::{BTreeMap, Duration, Rng, Str, ToolError, bytes};

use crate::files::{EXECUTE, Kind, MISSING, join};
use crate::getopt::{Options, supported};
use crate::parse::{Code, Script, command, compile, without_byte_order_mark};
use crate::process::{Completion, Deadline, Handle, Process, Running, Until, Wait};
use crate::report::ErrorKind;
use crate::terminal::{Keyboard, Terminal};
use crate::tools;
use crate::vm::{Ask, Jobs, Processes, ProgramAction, World};
use table::TOOLS;
use text_tools::text_tool;

/// The builtin with which a script of `content/bin` prints and reports a gap in the simulator.
pub(crate) const REPORT_GAP: &str = "__not_simulated";

/// The context of a running command.
pub(crate) struct Cx<'a, 'w> {
    pub name: &'a str,
    pub args: Vec<&'a str>,
    /// The parsed arguments, once [`Cx::with_options`] has run.
    pub options: Options<'a>,
    /// The command's buffered input and saved state.
    pub running: &'a mut Running,
    pub out: String,
    pub err: String,
    /// Whether the command has run into a gap in the simulator.
    pub has_gap: bool,
    pub process: &'a mut Process,
    pub jobs: &'a mut Jobs,
    pub histories: &'a mut BTreeMap<u32, History>,
    pub world: &'a mut World<'w>,
}

/// What a command asks the VM to do next.
pub(crate) enum Step {
    /// Finish with this exit status.
    Done(i32),
    /// Wait for more input.
    More,
    /// Run the command again after this delay.
    Again(Duration),
    /// Finish after this delay, with this exit status.
    Later(Duration, i32),
    /// Block until a signal ends the command.
    RunsForever,
    /// Run this other command instead.
    Becomes(Vec<String>),
    /// Run a script with these arguments in a child process, which is killed at the deadline.
    Child(Arc<Script>, Vec<Str>, Option<Deadline>),
    /// Start a child shell that reads commands from stdin. The script is empty and only carries the options.
    Reads(Launch),
    /// Read one line or record from this file descriptor, leaving the rest unread.
    Line(u8, Until),
    /// Wait for the background job with this PID, as if it had been started in the foreground.
    Foreground(u32),
    /// Exit the process with this status.
    Exit(i32),
    /// The command has transferred control, for example to a function.
    Left,
    /// The command ran out of memory.
    Full,
}

/// What one step of a command printed, and how the command goes on.
struct Progress {
    step: Step,
    out: String,
    err: String,
    has_gap: bool,
}

/// Returns whether the userland has a tool of this name.
pub fn knows(name: &str) -> bool {
    TOOLS.iter().any(|(known, ..)| *known == name)
        || control::NAMES.contains(&name)
        || is_shell(name)
        || tools::knows(name)
        || script(name).is_some()
}

/// Returns the names of the userland's tools.
pub fn names() -> impl Iterator<Item = &'static str> {
    let scripts = assets::folder("bin").filter_map(|(path, _)| path.strip_suffix(".sh"));
    let tools = TOOLS.iter().map(|(name, ..)| *name).chain(tools::names()).chain(scripts);
    tools.chain(control::NAMES.iter().copied()).chain(["sh", "bash"])
}

/// Returns whether a command name is a shell.
pub fn is_shell(name: &str) -> bool {
    matches!(name, "sh" | "bash" | "ash" | "dash" | "zsh")
}

/// Returns the source of a tool that is written as a script, in `content/bin/`.
fn script(name: &str) -> Option<&'static str> {
    let file = assets::folder("bin").find(|(path, _)| path.strip_suffix(".sh") == Some(name));
    file.map(|(_, source)| source)
}

impl Cx<'_, '_> {
    /// Resolves a path relative to the working directory.
    pub fn path(&self, path: &str) -> String {
        join(&self.process.cwd, path)
    }

    /// Parses the arguments by a [`crate::getopt`] specification, and runs the command if they are valid.
    pub fn with_options(
        &mut self,
        spec: &'static str,
        run: impl FnOnce(&mut Self) -> Step,
    ) -> Step {
        if self.args == ["--help"] {
            self.out = supported(self.name, spec);
            return Step::Done(0);
        }
        match Options::parse(self.name, spec, &self.args) {
            Ok(options) => {
                self.options = options;
                run(self)
            }
            Err(error) => {
                self.report_gap(&error);
                self.err = error;
                Step::Done(2)
            }
        }
    }

    /// Returns the operands.
    pub fn plain(&self) -> Vec<String> {
        self.options.words.iter().map(|word| word.to_string()).collect()
    }

    /// Returns the operands, or `default` if there are none.
    pub fn operands_or(&self, default: &str) -> Vec<String> {
        if self.options.words.is_empty() { vec![default.into()] } else { self.plain() }
    }

    /// Returns whether an option is present.
    pub fn has(&self, letter: char) -> bool {
        self.options.has(letter)
    }

    /// Returns the value of an option.
    pub fn value(&self, letter: char) -> Option<String> {
        self.options.value(letter).map(String::from)
    }

    /// Prints a line about what the command did, if `-v` is given.
    pub fn verbose(&mut self, line: std::fmt::Arguments<'_>) {
        if self.has('v') {
            self.out += &format!("{line}\n");
        }
    }

    /// Prints an error as `name: what: error`.
    pub fn fail(&mut self, what: &str, error: &str) {
        self.err += &format!("{}: {what}: {error}\n", self.name);
    }

    /// Reports the cause of the error that was printed last.
    pub fn report(&mut self, kind: ErrorKind) {
        self.has_gap |= kind == ErrorKind::NotSimulated;
        self.process.report(kind, &self.err, self.world);
    }

    /// Reports a gap in the simulator, with the message that the command prints about it.
    pub fn report_gap(&mut self, message: &str) {
        self.has_gap = true;
        self.process.report(ErrorKind::NotSimulated, message, self.world);
    }

    /// Reports an error that the command prints, if its cause is a gap in the simulator.
    pub fn report_if_gap(&mut self, error: &ToolError) {
        if error.is_gap {
            self.report_gap(&error.message);
        }
    }

    /// Finishes with status 1 if an error was printed, and otherwise 0.
    pub fn ended(&self) -> Step {
        Step::Done(i32::from(!self.err.is_empty()))
    }

    /// Looks up a user or group name in `file`, falling back to the numeric ID.
    pub fn name_of(&self, file: &str, id: u32) -> String {
        let text = self.world.files.read(file).unwrap_or_default();
        let line = text.lines().find(|line| line.split(':').nth(2) == Some(&id.to_string()));
        let name = line.and_then(|line| line.split(':').next());
        name.map_or_else(|| id.to_string(), str::to_string)
    }

    /// Reads a file or device.
    pub fn load(&self, path: &str) -> Result<Str, &'static str> {
        load(&self.path(path), self.process, self.world)
    }
}

/// Reads a file or device by absolute path.
pub(crate) fn load(path: &str, process: &Process, world: &World<'_>) -> Result<Str, &'static str> {
    match path {
        "/dev/null" => Ok(Str::new()),
        "/dev/zero" => Ok("\0".repeat(4_096).into()),
        "/dev/urandom" | "/dev/random" => {
            Ok(bytes::text(&random_bytes(8_192, process, world)).into())
        }
        "/proc/sys/kernel/random/uuid" => Ok(random_uuid(process, world).into()),
        path if !process.may_invent(path) && world.files.node(path).is_none() => {
            Err(world.files.fail(path, MISSING))
        }
        path => world.files.load(path),
    }
}

/// Returns a random stream that differs for each process, instruction and time.
fn random_stream(process: &Process, world: &World<'_>) -> Rng {
    Rng::stream(world.now.0 as u64, &process.random.to_string())
}

fn random_bytes(count: usize, process: &Process, world: &World<'_>) -> Vec<u8> {
    let mut rng = random_stream(process, world);
    (0..count).map(|_| rng.below(256) as u8).collect()
}

/// Returns a line with a version 4 UUID.
fn random_uuid(process: &Process, world: &World<'_>) -> String {
    let mut id = random_bytes(16, process, world);
    id[6] = id[6] & 0x0f | 0x40;
    id[8] = id[8] & 0x3f | 0x80;

    let groups = [0..4, 4..6, 6..8, 8..10, 10..16].map(|range| bytes::hex(&id[range]));
    format!("{}\n", groups.join("-"))
}

impl Processes {
    /// Looks up a command, and runs one step of it.
    fn dispatch(
        &mut self,
        at: usize,
        words: &[String],
        running: &mut Running,
        world: &mut World<'_>,
    ) -> Progress {
        let Some((path, args)) = words.split_first() else {
            return Progress {
                step: Step::Done(0),
                out: String::new(),
                err: String::new(),
                has_gap: false,
            };
        };
        let name = base_name(path);

        // A command sees only its own process, so collect what it needs of the others.
        self.list[at].flags.tty = self.stream_is_tty(at, 0);
        let terminal = self.list[at].terminal.and_then(|id| self.terminals.get(&id));
        self.list[at].keyboard = terminal.map_or(Keyboard::Closed, Terminal::keyboard);
        let is_stdin_open = matches!(self.list[at].stream(0), Handle::Terminal(id, _)
            if self.terminals.get(&id).is_some_and(|terminal| terminal.open));
        let mut rows = match name {
            "ps" | "top" => self.rows_with_command(at, words, running),
            _ if control::NAMES.contains(&name) => self.rows(),
            _ => Vec::new(),
        };
        if !rows.is_empty() {
            self.keep_rows_of_login(at, &mut rows);
            world.host.list_processes(&mut rows);
        }

        let mut cx = Cx {
            name,
            args: args.iter().map(String::as_str).collect(),
            options: Options::default(),
            running,
            out: String::new(),
            err: String::new(),
            has_gap: false,
            process: &mut self.list[at],
            jobs: &mut self.jobs,
            histories: &mut self.histories,
            world,
        };
        let mut ask_host =
            |cx: &mut Cx<'_, '_>| host(words, &rows, &mut self.asked, is_stdin_open, cx);
        let step = look_up_and_run(words, &rows, &mut ask_host, &mut cx)
            .unwrap_or_else(|| missing(path, &mut cx));
        if !cx.err.is_empty() {
            // A shell that can't start reports that itself, unless it doesn't exist.
            let is_new_shell = is_shell(name) && matches!(step, Step::Done(2));
            let shell = if is_new_shell { path.as_str() } else { cx.process.shell_name() };
            cx.err = crate::with_shell_name(&cx.err, shell);
        }
        let progress = Progress { step, out: cx.out, err: cx.err, has_gap: cx.has_gap };

        for (pid, signal) in std::mem::take(&mut self.list[at].sends) {
            if !self.deliver(pid, &signal, world) && !world.host.signal_listed(pid, &signal) {
                self.list[at].status = 1;
            } else if signal != "0" {
                self.signal_count += 1;
            }
        }
        progress
    }
}

/// Runs the first implementation of a command, in order of precedence. Returns `None` if there is none.
fn look_up_and_run(
    words: &[String],
    rows: &[control::Row],
    ask_host: &mut dyn FnMut(&mut Cx<'_, '_>) -> Option<Step>,
    cx: &mut Cx<'_, '_>,
) -> Option<Step> {
    let path = &words[0];
    let name = cx.name;
    if name != path && cx.world.host.shadows_tool(path, &cx.process.cwd, &cx.world.files) {
        return ask_host(cx);
    }

    if let Some(step) = builtins::run(cx).or_else(|| program(path, words, cx)) {
        return Some(step);
    }

    // The host can remove or override a standard tool.
    if cx.world.files.root.is_none() && cx.world.host.lacks(name, &cx.world.files) {
        return None;
    }
    if cx.world.host.knows(name) {
        return ask_host(cx);
    }
    if cx.world.host.answers_for_machine(words, &cx.world.files)
        && !control::is_about_own_processes(rows, cx)
    {
        return ask_host(cx);
    }

    if let Some(step) = standard_tool(rows, cx).or_else(|| ask_host(cx)) {
        return Some(step);
    }

    let found = in_path(path, cx)?;
    Some(program(&found, words, cx).unwrap_or(Step::Done(126)))
}

/// Runs a tool of the userland. Returns `None` for any other command.
fn standard_tool(rows: &[control::Row], cx: &mut Cx<'_, '_>) -> Option<Step> {
    let name = cx.name;
    if control::NAMES.contains(&name) {
        Some(control::run(rows, cx))
    } else if let Some((_, spec, tool)) = TOOLS.iter().find(|(known, ..)| *known == name) {
        Some(match spec {
            Some(spec) => cx.with_options(spec, tool),
            None => tool(cx),
        })
    } else if is_shell(name) {
        Some(options::shell(cx))
    } else if tools::knows(name) {
        Some(text_tool(cx))
    } else {
        script(name).map(|text| scripted_tool(text, cx))
    }
}

/// Runs a tool from `content/bin/`. A first line `#options SPEC` lists the options that it accepts.
fn scripted_tool(text: &'static str, cx: &mut Cx<'_, '_>) -> Step {
    let start = |cx: &mut Cx<'_, '_>| match compile(text) {
        Ok(script) => {
            Step::Child(script, cx.args.iter().map(|arg| Str::from(*arg)).collect(), None)
        }
        Err(_) => missing(cx.name, cx),
    };
    match text.lines().next().and_then(|line| line.strip_prefix("#options")) {
        Some(spec) => cx.with_options(spec, start),
        None => start(cx),
    }
}

fn missing(name: &str, cx: &mut Cx<'_, '_>) -> Step {
    let files = &cx.world.files;
    let path = cx.path(name);
    let path_in_volume = if name.contains('/') && files.mounted(&path).is_some() {
        Some(path)
    } else {
        cx.world.host.hidden_path(name, files)
    };
    files.set_failure(Some(match path_in_volume {
        Some(path) => Detail::File { path: path.into(), error: FileError::NotFound },
        None => Detail::MissingProgram(name.into()),
    }));

    // A plain `sh` is mostly a small image's, where the real program is missing too.
    if cx.process.flags.bash {
        cx.err = cx.process.bash_error(name, "command not found");
        cx.report(ErrorKind::UnknownProgram(name.into()));
    } else {
        cx.err = format!("sh: {name}: not found\n");
    }
    Step::Done(127)
}

/// Passes a command to the host.
fn host(
    words: &[String],
    processes: &[control::Row],
    asked: &mut u64,
    open: bool,
    cx: &mut Cx<'_, '_>,
) -> Option<Step> {
    *asked += 1;
    let stdin = cx.running.gathers.then(|| cx.running.input.clone());
    if cx.running.gathers && !cx.running.ended {
        return Some(Step::More);
    }

    let ask = Ask {
        id: *asked,
        process: &*cx.process,
        words,
        env: &cx.running.vars,
        stdin: stdin.as_deref(),
        open,
        piped: matches!(cx.process.stream(0), Handle::From(_) | Handle::Text(..)),
        tty: matches!(cx.process.stream(1), Handle::Terminal(..)),
        last: cx.process.is_last(),
        processes,
    };
    let action = cx.world.host.command(&ask, &mut cx.world.files)?;

    Some(match action {
        ProgramAction::Ends { after, out, err, status } if after == Duration::ZERO => {
            cx.out = out;
            cx.err = err;
            Step::Done(status)
        }
        ProgramAction::Ends { after, out, err, status } => {
            cx.running.later = Some(Completion { out, err, status });
            Step::Again(after)
        }
        ProgramAction::Fails { kind, err, status } => {
            cx.err = err;
            cx.report(kind);
            Step::Done(status)
        }
        ProgramAction::Waits | ProgramAction::Spawns => {
            cx.running.is_program = matches!(action, ProgramAction::Spawns);
            cx.process.wait = Wait::Host(*asked);
            Step::RunsForever
        }
        ProgramAction::Reads => {
            cx.running.gathers = true;
            Step::More
        }
        ProgramAction::Runs(script, args) => Step::Child(script, args, None),
        ProgramAction::Becomes(words) => Step::Becomes(words),
        ProgramAction::Enters(root, words) => {
            cx.running.root = Some(root);
            Step::Becomes(words)
        }
        ProgramAction::RunsForever => Step::RunsForever,
    })
}

/// The placeholder contents of a program that a package manager installed.
pub const INSTALLED: &str = "#installed\n";

/// Runs a script file by its path.
fn program(path: &str, words: &[String], cx: &mut Cx<'_, '_>) -> Option<Step> {
    if !path.contains('/') {
        return None;
    }

    let full = cx.path(path);
    let Some(node) = cx.world.files.node(&full) else {
        // Most of an image's programs have no file, so a link to one runs it by name.
        let target = cx.world.files.real_path(&full);
        let is_renamed = base_name(&target) != cx.name;
        return is_renamed.then(|| Step::Becomes([&[target], &words[1..]].concat()));
    };

    let failure = |error| Some(Detail::File { path: full.as_str().into(), error });
    let Kind::File(text, _) = &node.kind else {
        cx.world.files.set_failure(failure(FileError::IsDirectory));
        cx.fail(path, "Permission denied");
        return Some(Step::Done(126));
    };

    // An empty or placeholder file is a program of the image, so run it by name.
    if text.is_empty() || text.as_str() == INSTALLED {
        return None;
    }

    if !cx.world.files.user.may(&node, EXECUTE) {
        cx.world.files.set_failure(failure(FileError::NotExecutable));
        cx.err = format!("sh: {path}: Permission denied\n");
        return Some(Step::Done(126));
    }
    if let Err(error) = cx.world.files.open(&node) {
        cx.err = format!("sh: {path}: {error}\n");
        return Some(Step::Done(126));
    }

    // The kernel takes a carriage return as part of the interpreter's name. On the user's own machine,
    // which may run Windows, such a script works.
    let first_line = text.split('\n').next().unwrap_or_default();
    if first_line.starts_with("#!")
        && first_line.ends_with('\r')
        && cx.world.files.mounted(&full).is_some()
    {
        cx.err =
            format!("sh: {path}: not found\norrery: the script has Windows line endings (CRLF).\n");
        return Some(Step::Done(127));
    }

    // A shell script sees its path as it was typed, in `$0`.
    let mut command_line = interpreter(text);
    let is_shell_script = command_line.first().is_some_and(|word| word.ends_with("sh"));
    command_line.push(if is_shell_script { path.into() } else { full });
    command_line.extend_from_slice(&words[1..]);
    Some(Step::Becomes(command_line))
}

/// Returns the command in a script's `#!` line, without `env`. The default is `sh`.
fn interpreter(script: &str) -> Vec<String> {
    let first_line = without_byte_order_mark(script).lines().next().unwrap_or_default();
    let mut words = first_line.strip_prefix("#!").unwrap_or("sh").split_whitespace().peekable();
    words.next_if(|word| word.ends_with("/env"));
    words.map(str::to_string).collect()
}

fn in_path(name: &str, cx: &Cx<'_, '_>) -> Option<String> {
    let path = cx.process.get("PATH")?;
    let mut places = path.split(':').map(|dir| format!("{dir}/{name}"));
    places.find(|place| cx.world.files.read(place).is_some_and(|text| !text.is_empty()))
}

impl Process {
    /// Returns whether the current command is the script's last.
    pub(crate) fn is_last(&self) -> bool {
        let rest = self.script.code.get(self.pc..).unwrap_or_default();
        self.frames.is_empty()
            && rest.iter().all(|code| matches!(code, Code::Nop | Code::Check | Code::End))
    }

    /// Returns whether the process only runs its current command, as after `exec`.
    pub(crate) fn is_alone(&self) -> bool {
        let runs = |code: &&Code| !matches!(code, Code::Nop | Code::Check);
        self.frames.is_empty() && self.script.code.iter().filter(runs).count() == 1
    }
}

/// Returns a script with one command for each list of words.
pub(crate) fn commands(lists: &[Vec<String>]) -> Arc<Script> {
    let code = lists.iter().flat_map(|words| command(words).code.clone()).collect();
    Arc::new(Script { code, ..Script::default() })
}
