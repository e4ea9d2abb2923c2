//! Command lookup and dispatch: builtins, file and process tools, scripts and host commands.

pub mod archive;
mod builtins;
pub(crate) mod condition;
mod control;
mod disk;
mod find;
mod gzip;
mod listing;
mod options;
mod output;
mod system;

pub use options::{Launch, inline_script, script_file};
pub use output::formatted as date;

use std::cell::Cell;
use std::sync::Arc;

use base::{Duration, Instant, Str};

use crate::files::{Kind, Root, join};
use crate::parse::{Script, command, compile};
use crate::process::{Handle, Process, Running, Wait};
use crate::tools;
use crate::vm::{Act, Ask, Processes, ReadResult, World};

/// The context of a running command.
pub(crate) struct Cx<'a, 'w> {
    pub name: &'a str,
    pub args: Vec<&'a str>,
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
    /// Read one line from this file descriptor, leaving the rest unread.
    Line(u8),
    /// Exit the process with this status.
    Exit(i32),
    /// The command has transferred control, for example to a function.
    Left,
    /// The command ran out of memory.
    Full,
}

type Tool = fn(&mut Cx<'_, '_>) -> Step;

/// The tools in every image that has a userland.
const TOOLS: &[(&str, Tool)] = &[
    ("[", condition::test),
    ("cat", disk::cat),
    ("chgrp", disk::chown),
    ("chmod", disk::chmod),
    ("chown", disk::chown),
    ("chroot", system::chroot),
    ("cp", disk::copy),
    ("date", output::date),
    ("dd", disk::dd),
    ("df", listing::df),
    ("du", listing::du),
    ("echo", output::echo),
    ("env", system::env),
    ("envsubst", system::envsubst),
    ("expr", output::expr),
    ("fallocate", disk::truncate),
    ("false", |_| Step::Done(1)),
    ("find", find::find),
    ("groups", system::id),
    ("gunzip", gzip::gzip),
    ("gzip", gzip::gzip),
    ("head", output::head),
    ("hostname", system::hostname),
    ("id", system::id),
    ("ln", disk::link),
    ("ls", listing::ls),
    ("mkdir", disk::mkdir),
    ("mktemp", disk::mktemp),
    ("mount", listing::mount),
    ("mv", disk::copy),
    ("nohup", system::instead),
    ("nice", system::instead),
    ("printenv", system::env),
    ("printf", output::printf),
    ("pwd", system::pwd),
    ("readlink", disk::readlink),
    ("realpath", disk::readlink),
    ("rm", disk::rm),
    ("rmdir", disk::rm),
    ("setsid", system::instead),
    ("sleep", system::sleep),
    ("stat", listing::stat),
    ("stdbuf", system::instead),
    ("sudo", system::instead),
    ("sync", |_| Step::Done(0)),
    ("tail", output::tail),
    ("tar", archive::tar),
    ("tee", disk::tee),
    ("test", condition::test),
    ("timeout", system::timeout),
    ("touch", disk::touch),
    ("true", |_| Step::Done(0)),
    ("truncate", disk::truncate),
    ("uname", system::uname),
    ("which", system::which),
    ("whoami", system::id),
    ("xargs", system::xargs),
    ("yes", output::yes),
    ("zcat", gzip::gzip),
];

/// Returns whether the userland has a tool of this name.
pub fn knows(name: &str) -> bool {
    TOOLS.iter().any(|(known, _)| *known == name)
        || control::NAMES.contains(&name)
        || is_shell(name)
        || tools::knows(name)
        || script(name).is_some()
}

/// Returns whether a command name is a shell.
pub fn is_shell(name: &str) -> bool {
    matches!(name, "sh" | "bash" | "ash" | "dash" | "zsh")
}

/// Returns the source of a tool that is written as a script. In `tools.txt`, each follows a line
/// `== name`.
fn script(name: &str) -> Option<&'static str> {
    let text = assets::text("tools.txt");
    let start = text.find(&format!("== {name}\n"))? + name.len() + 4;
    let end = text[start..].find("\n== ").map_or(text.len(), |end| start + end + 1);
    Some(&text[start..end])
}

impl Cx<'_, '_> {
    /// Resolves a path relative to the working directory.
    pub fn path(&self, path: &str) -> String {
        join(&self.process.cwd, path)
    }

    /// Returns the arguments that aren't flags.
    pub fn plain(&self) -> Vec<String> {
        let flag = |arg: &&&str| arg.starts_with('-') && arg.len() > 1;
        self.args.iter().filter(|arg| !flag(arg)).map(|arg| arg.to_string()).collect()
    }

    /// Returns whether a single-letter flag is set.
    pub fn has(&self, flag: char) -> bool {
        let short = |arg: &&str| arg.starts_with('-') && !arg.starts_with("--");
        self.args.iter().any(|arg| short(arg) && arg.contains(flag))
    }

    /// Returns the value of a flag.
    pub fn value(&self, flag: &str) -> Option<String> {
        let at = self.args.iter().position(|arg| arg.starts_with(flag))?;
        let joined = self.args[at][flag.len()..].trim_start_matches('=');
        let value = if joined.is_empty() { *self.args.get(at + 1)? } else { joined };
        Some(value.to_string())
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
        load(&self.path(path), self.process.random, self.world)
    }
}

/// Reads a file or device by absolute path. `random` seeds the random devices.
pub(crate) fn load(path: &str, random: u32, world: &World<'_>) -> Result<Str, &'static str> {
    let chance = |count: usize| -> Vec<u8> {
        let mut rng = base::Rng::stream(world.now.0 as u64, &random.to_string());
        (0..count).map(|_| rng.below(256) as u8).collect()
    };
    match path {
        "/dev/null" => Ok(Str::new()),
        "/dev/zero" => Ok("\0".repeat(4_096).into()),
        "/dev/urandom" | "/dev/random" => Ok(crate::bytes::text(&chance(8_192)).into()),
        "/proc/sys/kernel/random/uuid" => {
            let mut id = chance(16);
            (id[6], id[8]) = (id[6] & 0x0f | 0x40, id[8] & 0x3f | 0x80);
            let parts = [0..4, 4..6, 6..8, 8..10, 10..16].map(|part| crate::bytes::hex(&id[part]));
            Ok(format!("{}\n", parts.join("-")).into())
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
            for (name, value) in &running.vars {
                kept.push((name.clone(), self.list[at].vars.get(name).cloned()));
                self.list[at].set(name, value.clone());
                self.list[at].export(name);
            }
            let (step, out, err) = self.act(at, &words, &mut running, world);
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
                Step::More => match self.take(at, 0, false) {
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
                Step::Line(stream) => match self.take(at, stream, true).0 {
                    ReadResult::Text(text) => {
                        (running.input, running.ended) = (text, true);
                        continue;
                    }
                    ReadResult::End => {
                        running.ended = true;
                        continue;
                    }
                    ReadResult::Later => Wait::Input(stream),
                },
                Step::Becomes(words) => {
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
        said: (&str, &str),
        status: i32,
        world: &mut World<'_>,
    ) {
        // A reader of the archive stops at its end, so warnings must come first.
        let warns_first = running.words.first().is_some_and(|name| name == "tar");
        self.list[at].running = Some(running);
        let (before, after) = if warns_first { (said.1, "") } else { ("", said.1) };
        self.print(at, 2, before, world);
        self.print(at, 1, said.0, world);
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
        let tty = self.is_tty(place);
        let child = &mut self.list[place];
        if let Some(root) = root {
            child.enter_root(root);
        }
        for (name, value) in vars {
            child.set(&name, value);
            child.export(&name);
        }
        let kept = child.vars.iter().filter(|(name, var)| var.exported || *name == "PS1");
        child.vars = Arc::new(kept.map(|(name, var)| (name.clone(), var.clone())).collect());
        (child.functions, child.aliases) = Default::default();
        child.flags = script.startup.flags;
        child.script_name = script.startup.name.clone();
        child.quiet = false;
        child.flags.bash = words.first().is_some_and(|word| word.ends_with("bash"));
        child.name = words.join(" ").into();
        child.loops.clear();
        child.deadline = limit.map(|(time, status)| (world.now + time, status));
        child.pc = 0;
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
        let name = full.rsplit('/').next().unwrap_or_default();
        let args = words[1..].iter().map(String::as_str).collect();
        self.list[at].flags.tty = self.is_tty(at);
        let open = matches!(self.list[at].stream(0), Handle::Terminal(id, _)
            if self.terminals.get(&id).is_some_and(|terminal| terminal.open));
        let rows = if control::NAMES.contains(&name) { self.rows() } else { Vec::new() };
        let process = &mut self.list[at];
        let (out, err) = (String::new(), String::new());
        let mut cx = Cx { name, args, running, out, err, process, world };
        let step = if let Some(step) = builtins::run(&mut cx) {
            step
        } else if let Some(step) = program(full, words, &mut cx) {
            step
        } else if cx.world.files.root.is_none() && cx.world.host.lacks(name, &cx.world.files) {
            missing(full, &mut cx)
        } else if cx.world.host.knows(name) {
            host(words, &mut self.asked, open, &mut cx).unwrap_or_else(|| missing(full, &mut cx))
        } else if control::NAMES.contains(&name) {
            control::run(&rows, &mut cx)
        } else if let Some((_, tool)) = TOOLS.iter().find(|(known, _)| *known == name) {
            tool(&mut cx)
        } else if is_shell(name) {
            options::shell(&mut cx)
        } else if tools::knows(name) {
            text_tool(&mut cx)
        } else if let Some(script) = script(name).and_then(|text| compile(text).ok()) {
            Step::Child(script, words[1..].iter().map(Str::from).collect(), None)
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

fn missing(name: &str, cx: &mut Cx<'_, '_>) -> Step {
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
        Act::Ends(after, out, err, status) if after == Duration::ZERO => {
            (cx.out, cx.err) = (out, err);
            Step::Done(status)
        }
        Act::Ends(after, out, err, status) => {
            cx.running.later = Some((out, err, status));
            Step::Again(after)
        }
        Act::Waits => {
            cx.process.wait = Wait::Host(*asked);
            Step::RunsForever
        }
        Act::Reads => {
            cx.running.gathers = true;
            Step::More
        }
        Act::Runs(script, args) => Step::Child(script, args, None),
        Act::Enters(root, words) => {
            cx.running.root = Some(root);
            Step::Becomes(words)
        }
        Act::RunsForever => Step::RunsForever,
    })
}

/// The placeholder contents of a program that a package manager installed (see `tools.txt`).
const INSTALLED: &str = "#installed\n";

/// Runs a script file by its path.
fn program(path: &str, words: &[String], cx: &mut Cx<'_, '_>) -> Option<Step> {
    if !path.contains('/') {
        return None;
    }
    let full = cx.path(path);
    let node = cx.world.files.node(&full)?;
    let Kind::File(text, _) = &node.kind else {
        cx.fail(path, "Permission denied");
        return Some(Step::Done(126));
    };
    // An empty or placeholder file is a program of the image, so run it by name.
    if text.is_empty() || text.as_str() == INSTALLED {
        return None;
    }
    if !cx.world.files.user.may(&node, 1) {
        cx.err = format!("sh: {path}: Permission denied\n");
        return Some(Step::Done(126));
    }
    let first = text.lines().next().unwrap_or_default();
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

/// Runs one of the text tools in [`crate::tools`].
fn text_tool(cx: &mut Cx<'_, '_>) -> Step {
    let args = cx.args.clone();
    read_text(cx, &args)
}

/// Runs a text tool as soon as enough of its input has arrived.
fn read_text(cx: &mut Cx<'_, '_>, args: &[&str]) -> Step {
    let (needs, endless) = (Cell::new(false), Cell::new(false));
    let run = |input: &str| {
        let read = |path: &str| {
            if path == "-" {
                needs.set(true);
                return Some(input.to_string());
            }
            endless.set(endless.get() || path == "/dev/zero" && cx.name != "head");
            cx.load(path).ok().map(|text| text.to_string())
        };
        tools::run(cx.name, args, &read).unwrap_or_default()
    };
    let open = !cx.running.ended;
    let whole = cx.running.input.rfind('\n').map_or(0, |end| end + 1);
    let mut done = run(if open { &cx.running.input[..whole] } else { &cx.running.input });
    if endless.get() {
        return Step::Full;
    }
    if needs.get() && open {
        let flags = |letters: &str| {
            let mut flags = args.iter().filter(|arg| arg.starts_with('-'));
            flags.any(|arg| arg.contains(|c| letters.contains(c)))
        };
        let stops = cx.name == "head" || cx.name == "grep" && flags("qm");
        let more = format!("{}\u{1}\n", &cx.running.input[..whole]);
        if !stops || whole == 0 || done.status != 0 || run(&more) != done {
            let streams = match cx.name {
                "grep" | "egrep" | "fgrep" => !flags("cmnqlLABC"),
                "cut" | "tr" | "rev" => true,
                "awk" => !args.iter().any(|arg| arg.contains(['=', 'E', 'N', 'B'])),
                "sed" => !args.iter().any(|arg| arg.starts_with(|c: char| c.is_ascii_digit())),
                _ => false,
            };
            if streams && whole > 0 {
                cx.running.input.drain(..whole);
                cx.running.state |= i64::from(done.status == 0);
                cx.out = done.out;
            }
            return Step::More;
        }
    }
    for (path, text) in std::mem::take(&mut done.files) {
        let path = cx.path(&path);
        if let Err(why) = cx.world.files.write(&path, &text, false) {
            cx.fail(&path, why);
            done.status = 1;
        }
    }
    cx.out = done.out;
    cx.err += &done.err;
    // A match in input that was already consumed also counts for grep's exit status.
    let found = cx.name.ends_with("grep") && done.status == 1 && cx.running.state == 1;
    Step::Done(if found { 0 } else { done.status })
}

impl Process {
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
    fn is_last(&self) -> bool {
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

/// Returns the time to show for a file: its modification time, or the image's build time.
pub(crate) fn shown(time: Instant) -> Instant {
    if time.0 == 0 { Instant::START - Duration::mins(60 * 24 * 78) } else { time }
}
