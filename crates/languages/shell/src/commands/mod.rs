//! Command lookup and dispatch: builtins, file and process tools, scripts and host commands.

mod archive;
mod builtins;
mod cat;
pub(crate) mod condition;
mod control;
mod copy;
mod disk;
mod find;
mod gzip;
mod listing;
mod options;
mod output;
mod read;
mod system;
mod table;
mod text_tools;
mod xargs;

pub use options::{Launch, inline_script, script_file};
pub use output::formatted as date;

use std::sync::Arc;

use api::evidence::{Detail, FileError};
use base::path::base_name;
use base::{Duration, Str};

use crate::cause::Causes;
use crate::files::{Kind, MISSING, Root, join};
use crate::getopt::{Options, supported};
use crate::parse::{Script, command, compile};
use crate::process::{Handle, Process, Running, Until, Value, Variable, Wait};
use crate::tools;
use crate::vm::{Ask, Processes, ProgramAction, ReadResult, World};
use table::TOOLS;
use text_tools::text_tool;

/// The number of times that a command can hand over to another one, as `env` and `#!` do.
const REPLACEMENTS_MAX: u8 = 40;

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
    pub process: &'a mut Process,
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
    /// Run a script in a child process, with an optional timeout and the exit status to use if it
    /// expires.
    Child(Arc<Script>, Vec<Str>, Option<(Duration, i32)>),
    /// Start a child shell that reads commands from stdin. The script is empty and only carries the options.
    Reads(Launch),
    /// Read one line or record from this file descriptor, leaving the rest unread.
    Line(u8, Until),
    /// Exit the process with this status.
    Exit(i32),
    /// The command has transferred control, for example to a function.
    Left,
    /// The command ran out of memory.
    Full,
}

/// Returns whether the userland has a tool of this name.
pub fn knows(name: &str) -> bool {
    TOOLS.iter().any(|(known, ..)| *known == name)
        || control::NAMES.contains(&name)
        || is_shell(name)
        || tools::knows(name)
        || script(name).is_some()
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
            Err(why) => {
                self.err = why;
                Step::Done(2)
            }
        }
    }

    /// Returns the operands.
    pub fn plain(&self) -> Vec<String> {
        self.options.words.iter().map(|word| word.to_string()).collect()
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

    /// Prints an error as `name: what: why`.
    pub fn fail(&mut self, what: &str, why: &str) {
        self.err += &format!("{}: {what}: {why}\n", self.name);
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
    let chance = |count: usize| -> Vec<u8> {
        let mut rng = base::Rng::stream(world.now.0 as u64, &process.random.to_string());
        (0..count).map(|_| rng.below(256) as u8).collect()
    };
    match path {
        "/dev/null" => Ok(Str::new()),
        "/dev/zero" => Ok("\0".repeat(4_096).into()),
        "/dev/urandom" | "/dev/random" => Ok(base::bytes::text(&chance(8_192)).into()),
        "/proc/sys/kernel/random/uuid" => {
            let mut id = chance(16);
            (id[6], id[8]) = (id[6] & 0x0f | 0x40, id[8] & 0x3f | 0x80);
            let parts = [0..4, 4..6, 6..8, 8..10, 10..16].map(|part| base::bytes::hex(&id[part]));
            Ok(format!("{}\n", parts.join("-")).into())
        }
        path if !process.may_invent(path) && world.files.node(path).is_none() => {
            Err(world.files.fail(path, MISSING))
        }
        path => world.files.load(path),
    }
}

impl Processes {
    /// Runs the next step of a process's current command.
    pub(crate) fn tool(&mut self, at: usize, mut running: Box<Running>, world: &mut World<'_>) {
        loop {
            if let Some((out, err, status)) = running.later.take() {
                return self.done(at, running, (&out, &err), status, world);
            }
            let words = std::mem::take(&mut running.words);
            let mut kept = Vec::new();
            for name in &running.unset {
                let gone = Variable::default();
                kept.push((
                    name.clone(),
                    Arc::make_mut(&mut self.list[at].vars).insert(name.clone(), gone),
                ));
            }
            for (name, value) in &running.vars {
                kept.push((name.clone(), self.list[at].vars.get(name).cloned()));
                self.list[at].set(name, value.clone());
                self.list[at].export(name);
            }
            world.files.set_failure(None);
            let (step, out, err) = self.act(at, &words, &mut running, world);
            self.list[at].note_step(&words, &step, &running, &err, world);
            self.list[at].restore(kept);
            running.words = words;
            match step {
                Step::Done(status) => return self.done(at, running, (&out, &err), status, world),
                Step::Left => return self.print(at, 2, &err, world),
                Step::Exit(status) => {
                    self.print(at, 2, &err, world);
                    return self.exit(at, status, world);
                }
                Step::Full => {
                    self.full = true;
                    return;
                }
                _ => {
                    self.print(at, 1, &out, world);
                    self.print(at, 2, &err, world);
                }
            }
            if !self.list[at].lives() {
                return;
            }
            if self.list[at].write_failed && matches!(step, Step::More | Step::Again(_)) {
                return self.done(at, running, ("", ""), 1, world);
            }
            let wait = match step {
                Step::More => match self.take(at, 0, None) {
                    (ReadResult::Text(text), ends) => {
                        running.input.push_str(&text);
                        running.ended = ends;
                        self.list[at].running = Some(running);
                        self.account_memory(text.len(), world);
                        let Some(back) = self.list[at].running.take() else { return };
                        running = back;
                        continue;
                    }
                    (ReadResult::End, _) => {
                        running.ended = true;
                        continue;
                    }
                    (ReadResult::Later, _) => Wait::Input(0),
                },
                Step::Line(stream, until) => match self.take(at, stream, Some(until)).0 {
                    ReadResult::Text(text) => {
                        (running.input, running.ended) = (text, true);
                        continue;
                    }
                    ReadResult::End => {
                        running.ended = true;
                        continue;
                    }
                    ReadResult::Later => Wait::Record(stream, self.buffered(at, stream).0),
                },
                Step::Becomes(words) => {
                    // A script whose `#!` line names itself would never get to run.
                    running.replaced += 1;
                    if running.replaced > REPLACEMENTS_MAX {
                        let why = "sh: Too many levels of symbolic links\n";
                        return self.done(at, running, ("", why), 126, world);
                    }
                    running.words = words;
                    continue;
                }
                Step::Again(after) => Wait::Until(world.now + after),
                Step::Later(after, status) => {
                    running.later = Some((String::new(), String::new(), status));
                    Wait::Until(world.now + after)
                }
                Step::Child(script, args, limit) => {
                    return self.child(at, running, (script, args), false, limit, world);
                }
                Step::Reads(launch) => return self.child(at, running, launch, true, None, world),
                _ => match self.list[at].wait.clone() {
                    // The host or a job sets the wait state itself.
                    Wait::Ready => Wait::Signal,
                    wait => wait,
                },
            };
            if running.pid == 0 {
                self.last += 1;
                running.pid = self.last;
            }
            self.list[at].running = Some(running);
            self.list[at].wait = wait;
            return;
        }
    }

    fn done(
        &mut self,
        at: usize,
        running: Box<Running>,
        output: (&str, &str),
        status: i32,
        world: &mut World<'_>,
    ) {
        // A reader of the archive stops at its end, so warnings must come first.
        let warns_first = running.words.first().is_some_and(|name| name == "tar");
        self.list[at].running = Some(running);
        let (before, after) = if warns_first { (output.1, "") } else { ("", output.1) };
        self.print(at, 2, before, world);
        self.print(at, 1, output.0, world);
        self.print(at, 2, after, world);
        self.finish(at, status);
    }

    /// Starts a child process that runs a script and then, with `reads`, commands from stdin.
    fn child(
        &mut self,
        at: usize,
        running: Box<Running>,
        (script, args): Launch,
        reads: bool,
        limit: Option<(Duration, i32)>,
        world: &mut World<'_>,
    ) {
        self.list[at].running = Some(running);
        let Some(place) = self.fork(at, world.now) else {
            self.print(at, 2, "sh: can't fork: Resource temporarily unavailable\n", world);
            return self.finish(at, 2);
        };
        let words = self.list[at].running.as_ref().map(|r| r.words.clone()).unwrap_or_default();
        let vars = self.list[at].running.as_ref().map(|r| r.vars.clone()).unwrap_or_default();
        let root = self.list[at].running.as_ref().and_then(|running| running.root.clone());
        let unset = self.list[at].running.as_ref().map(|r| r.unset.clone()).unwrap_or_default();
        let tty = self.is_tty(place);
        let child = &mut self.list[place];
        if let Some(root) = root {
            child.enter_root(root);
        }
        for name in unset {
            child.put(&name, Value::Gone);
        }
        for (name, value) in vars {
            child.set(&name, value);
            child.export(&name);
        }
        let kept = child
            .vars
            .iter()
            .filter(|(name, var)| var.exported || var.value == Value::Gone || *name == "PS1");
        let plain =
            |var: &Variable| Variable { is_integer: false, is_read_only: false, ..var.clone() };
        child.vars = Arc::new(kept.map(|(name, var)| (name.clone(), plain(var))).collect());
        (child.functions, child.aliases) = Default::default();
        child.flags = script.startup.flags;
        child.script_name = script.startup.name.clone();
        child.quiet = false;
        child.causes = Causes::default();
        child.flags.bash = words.first().is_some_and(|word| word.ends_with("bash"));
        child.name = words.join(" ").into();
        child.loops.clear();
        child.deadline = limit.map(|(time, status)| (world.now + time, status));
        (child.pc, child.seconds_from) = (0, world.now);
        child.slots = vec![Str::new(); script.slots];
        (child.script, child.args) = (script, args);
        (child.reads, child.flags.prompts) = (reads, reads && tty);
        let pid = child.pid;
        self.list[at].parts = vec![pid];
        self.list[at].wait = Wait::Child(pid, None);
    }

    /// Returns whether a process's stdin is a TTY.
    fn is_tty(&self, at: usize) -> bool {
        matches!(self.list[at].stream(0), Handle::Terminal(id, _)
            if self.terminals.get(&id).is_some_and(|terminal| terminal.is_tty))
    }

    /// Dispatches a command. Returns its next step, stdout and stderr.
    fn act(
        &mut self,
        at: usize,
        words: &[String],
        running: &mut Running,
        world: &mut World<'_>,
    ) -> (Step, String, String) {
        let Some(full) = words.first() else {
            return (Step::Done(0), String::new(), String::new());
        };
        let name = base_name(full);
        let args = words[1..].iter().map(String::as_str).collect();
        self.list[at].flags.tty = self.is_tty(at);
        let open = matches!(self.list[at].stream(0), Handle::Terminal(id, _)
            if self.terminals.get(&id).is_some_and(|terminal| terminal.open));
        let rows = match name {
            "ps" | "top" => self.rows_with_command(at, words, running),
            _ if control::NAMES.contains(&name) => self.rows(),
            _ => Vec::new(),
        };
        let process = &mut self.list[at];
        let (out, err) = (String::new(), String::new());
        let mut cx =
            Cx { name, args, options: Options::default(), running, out, err, process, world };
        let step = if name != full
            && cx.world.host.shadows_tool(full, &cx.process.cwd, &cx.world.files)
        {
            host(words, &mut self.asked, open, &mut cx).unwrap_or_else(|| missing(full, &mut cx))
        } else if let Some(step) = builtins::run(&mut cx) {
            step
        } else if let Some(step) = program(full, words, &mut cx) {
            step
        } else if cx.world.files.root.is_none() && cx.world.host.lacks(name, &cx.world.files) {
            missing(full, &mut cx)
        } else if cx.world.host.knows(name) {
            host(words, &mut self.asked, open, &mut cx).unwrap_or_else(|| missing(full, &mut cx))
        } else if control::NAMES.contains(&name) {
            control::run(&rows, &mut cx)
        } else if let Some((_, spec, tool)) = TOOLS.iter().find(|(known, ..)| *known == name) {
            match spec {
                Some(spec) => cx.with_options(spec, tool),
                None => tool(&mut cx),
            }
        } else if is_shell(name) {
            options::shell(&mut cx)
        } else if tools::knows(name) {
            text_tool(&mut cx)
        } else if let Some(text) = script(name) {
            scripted_tool(text, &mut cx)
        } else if let Some(step) = host(words, &mut self.asked, open, &mut cx) {
            step
        } else if let Some(path) = in_path(full, &cx) {
            program(&path, words, &mut cx).unwrap_or(Step::Done(126))
        } else {
            missing(full, &mut cx)
        };
        let (out, err) = (cx.out, cx.err);
        for (pid, signal) in std::mem::take(&mut self.list[at].sends) {
            if !self.deliver(pid, &signal, world) {
                self.list[at].status = 1;
            }
        }
        (step, out, err)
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
    let path = cx.path(name);
    let is_in_volume = name.contains('/') && cx.world.files.mounted(&path).is_some();
    cx.world.files.set_failure(Some(if is_in_volume {
        Detail::File { path: path.into(), error: FileError::NotFound }
    } else {
        Detail::MissingProgram(name.into())
    }));

    cx.err = if cx.process.flags.bash {
        format!("bash: line 1: {name}: command not found\n")
    } else {
        format!("sh: {name}: not found\n")
    };
    Step::Done(127)
}

/// Passes a command to the host.
fn host(words: &[String], asked: &mut u64, open: bool, cx: &mut Cx<'_, '_>) -> Option<Step> {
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
    };
    Some(match cx.world.host.command(&ask, &mut cx.world.files)? {
        ProgramAction::Ends(after, out, err, status) if after == Duration::ZERO => {
            (cx.out, cx.err) = (out, err);
            Step::Done(status)
        }
        ProgramAction::Ends(after, out, err, status) => {
            cx.running.later = Some((out, err, status));
            Step::Again(after)
        }
        action @ (ProgramAction::Waits | ProgramAction::Spawns) => {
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

/// The placeholder contents of a program that a package manager installed (see `installed.sh`).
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
        let is_renamed = target.rsplit('/').next() != Some(cx.name);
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
    if !cx.world.files.user.may(&node, 1) {
        cx.world.files.set_failure(failure(FileError::NotExecutable));
        cx.err = format!("sh: {path}: Permission denied\n");
        return Some(Step::Done(126));
    }
    if let Err(why) = cx.world.files.open(&node) {
        cx.err = format!("sh: {path}: {why}\n");
        return Some(Step::Done(126));
    }

    let first = crate::parse::without_byte_order_mark(text).lines().next().unwrap_or_default();
    let mut line: Vec<String> = match first.strip_prefix("#!") {
        Some(rest) => rest.split_whitespace().map(str::to_string).collect(),
        None => vec!["sh".into()],
    };
    if line.first().is_some_and(|word| word.ends_with("/env")) {
        line.remove(0);
    }
    // A shell script sees its path as it was typed, in `$0`.
    line.push(if line.first().is_some_and(|word| word.ends_with("sh")) {
        path.into()
    } else {
        full
    });
    line.extend_from_slice(&words[1..]);
    Some(Step::Becomes(line))
}

fn in_path(name: &str, cx: &Cx<'_, '_>) -> Option<String> {
    let path = cx.process.get("PATH")?;
    let mut places = path.split(':').map(|dir| format!("{dir}/{name}"));
    places.find(|place| cx.world.files.read(place).is_some_and(|text| !text.is_empty()))
}

impl Process {
    /// Records what a step of a command used, and why it failed.
    fn note_step(
        &mut self,
        words: &[String],
        step: &Step,
        running: &Running,
        error: &str,
        world: &mut World<'_>,
    ) {
        let name = words.first().map_or("", |word| base_name(word));
        let status = match (&running.later, step) {
            (Some((.., status)), _) | (_, Step::Done(status) | Step::Later(_, status)) => {
                Some(*status)
            }
            _ => None,
        };
        let failure = status.and_then(|_| world.files.take_failure());

        // A test depends on a missing file whatever its result is.
        let matters = status != Some(0) || matches!(name, "test" | "[");
        self.weigh(failure.as_ref().filter(|_| matters), world);
        if status.is_some_and(|status| status != 0) {
            self.weigh_error(name, error);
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

    /// Returns whether the current command is the script's last.
    pub(crate) fn is_last(&self) -> bool {
        use crate::parse::Code;
        let rest = self.script.code.get(self.pc..).unwrap_or_default();
        self.frames.is_empty()
            && rest.iter().all(|code| matches!(code, Code::Nop | Code::Check | Code::End))
    }

    /// Returns whether the process only runs its current command, as after `exec`.
    pub(crate) fn is_alone(&self) -> bool {
        use crate::parse::Code;
        let runs = |code: &&Code| !matches!(code, Code::Nop | Code::Check);
        self.frames.is_empty() && self.script.code.iter().filter(runs).count() == 1
    }
}

/// Returns a script with one command for each list of words.
pub(crate) fn commands(lists: &[Vec<String>]) -> Arc<Script> {
    let code = lists.iter().flat_map(|words| command(words).code.clone()).collect();
    Arc::new(Script { code, ..Script::default() })
}
