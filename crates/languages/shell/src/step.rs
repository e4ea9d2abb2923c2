//! Executes compiled instructions.

use std::sync::Arc;

use base::{Str, glob};

use crate::arithmetic::sum;
use crate::commands::{condition, load};
use crate::expand::ProcessVariables;
use crate::files::join;
use crate::parse::{Code, Fork, Part, Redirect, Simple, Target, Var, Word, compile};
use crate::process::{Handle, Process, Running, Until, Value, Variable, Wait};
use crate::vm::{BYTES_PER_INSTRUCTION, Processes, ReadResult, World};

impl Processes {
    /// Executes a process's next instruction.
    pub(crate) fn step(&mut self, at: usize, world: &mut World<'_>) {
        let process = &mut self.list[at];
        process.advance_random();
        if let Some(fault) = process.fault.take() {
            let status = if process.flags.bash { 1 } else { 2 };
            process.guesses.end_test();
            self.print(at, 2, &fault, world);
            return self.exit(at, status, world);
        }
        if let Some(signal) = process.signal.take()
            && let Some(command) = process.traps.get(&signal).cloned()
            && let Ok(script) = compile(&command)
        {
            process.enter(script, 0, None, false);
            return;
        }
        let script = process.script.clone();
        let Some(code) = script.code.get(process.pc) else {
            if process.leave() {
                return;
            }
            return match process.leaving {
                Some(status) => self.end(at, status, world),
                None if process.reads => self.next_line(at, world),
                None => {
                    let status = process.status;
                    self.exit(at, status, world);
                }
            };
        };
        let pc = process.pc;
        let jump = |way: &isize| pc.wrapping_add_signed(*way);
        process.pc += 1;
        match code {
            Code::Nop => {}
            Code::Run(simple) => self.simple(at, simple, world),
            Code::Fork(kind, way) => {
                self.branch(at, *kind, world);
                self.list[at].pc = jump(way);
            }
            Code::End => {
                let status = process.status;
                self.exit(at, status, world);
            }
            Code::Jump(way) => process.pc = jump(way),
            Code::IfFail(way) | Code::IfOk(way) => {
                let jumps = (process.status == 0) == matches!(code, Code::IfOk(_));
                if jumps != process.overrules_branch(pc, jump(way), jumps, world) {
                    process.skip_to(jump(way));
                }
            }
            Code::Not => process.status = i32::from(process.status == 0),
            Code::Ok => {
                process.status = 0;
                process.causes.set(None);
            }
            Code::SaveStatus(slot) => process.slots[*slot] = process.status.to_string().into(),
            Code::TakeStatus(slot) => {
                process.status = std::mem::take(&mut process.slots[*slot]).parse().unwrap_or(0)
            }
            Code::Check => self.check(at, world),
            Code::For(name, words) => {
                let values = match words {
                    Some(words) => process.fields(words, world),
                    None => process.args.iter().map(Str::to_string).collect(),
                };
                if values.is_empty() {
                    process.status = 0;
                }
                process.loops.push((name.as_str().into(), values.into_iter()));
            }
            Code::Next(way) => {
                let next =
                    process.loops.last_mut().map(|(name, words)| (name.clone(), words.next()));
                match next {
                    Some((name, Some(value))) => process.set(&name, value),
                    _ => {
                        process.loops.pop();
                        process.pc = jump(way);
                    }
                }
            }
            Code::Leave(count) => {
                let left = process.loops.len().saturating_sub(*count);
                process.loops.truncate(left);
            }
            Code::Sum(word) => {
                let text = process.text(word, world);
                let is_zero = sum(&text, &mut ProcessVariables(process)) == 0;
                // An invalid expression only fails the command.
                let fault = process.fault.take();
                process.status = i32::from(is_zero || fault.is_some());
                process.guesses.end_test();
                self.print(at, 2, &fault.unwrap_or_default(), world);
            }
            Code::Test(parts) => {
                process.causes.begin_command();
                world.files.set_failure(None);
                let mut test = Test {
                    process,
                    world,
                    parts,
                    at: 0,
                    depth: 0,
                    is_decided: false,
                    regex_error: None,
                };
                let holds = test.any();
                let error = test.regex_error;
                process.causes.end_test();
                process.weigh(world.files.take_failure().as_ref(), world);
                process.guesses.end_test();
                process.status = if error.is_some() { 2 } else { i32::from(!holds) };
                if let Some(why) = error {
                    self.print(
                        at,
                        2,
                        &format!("bash: [[: invalid regular expression: {why}\n"),
                        world,
                    );
                }
            }
            Code::Unless(word, patterns, way) => {
                let word = process.text(word, world);
                let hit = patterns.iter().any(|p| glob::matches(&process.pattern(p, world), &word));
                process.guesses.end_test();
                process.guesses.branch();
                if !hit {
                    process.pc = jump(way);
                }
            }
            Code::Define(name, way) => {
                let body = (script.clone(), pc + 1);
                Arc::make_mut(&mut process.functions).insert(name.as_str().into(), body);
                process.status = 0;
                process.pc = jump(way);
            }
            Code::Return => drop(process.leave()),
            Code::Open(redirects) => {
                if !self.open(at, redirects, world) {
                    self.list[at].shut();
                    self.list[at].pc += 1;
                }
            }
            Code::Restore => process.shut(),
        }
    }

    /// Applies `set -e` and `trap … ERR` after a command.
    fn check(&mut self, at: usize, world: &mut World<'_>) {
        let process = &mut self.list[at];
        if process.status == 0 || process.quiet {
            return;
        }
        let status = process.status;
        if let Some(trap) = process.traps.get("ERR").filter(|_| process.frames.is_empty()) {
            let then = if process.flags.exit {
                format!("exit {status}")
            } else {
                format!("(exit {status})")
            };
            if let Ok(script) = compile(&format!("{trap}\n{then}")) {
                process.guesses.branch();
                process.enter(script, 0, None, false);
                process.quiet = true;
                return;
            }
        }
        if process.flags.exit {
            self.exit(at, status, world);
        }
    }

    /// Exits a process, running its `EXIT` trap first.
    pub(crate) fn exit(&mut self, at: usize, status: i32, world: &mut World<'_>) {
        let process = &mut self.list[at];
        let last = process.traps.get("EXIT").filter(|_| process.leaving.is_none()).cloned();
        if let Some(script) = last.and_then(|command| compile(&command).ok()) {
            while process.leave() {}
            process.causes.freeze();
            process.guesses.freeze();
            process.running = None;
            process.slots = vec![Str::new(); script.slots];
            (process.script, process.pc) = (script, 0);
            (process.leaving, process.status, process.wait) = (Some(status), status, Wait::Ready);
            return;
        }
        self.end(at, status & 255, world);
    }

    /// Reads the next command from stdin, with a prompt if the shell is interactive.
    fn next_line(&mut self, at: usize, world: &mut World<'_>) {
        if !self.list[at].prompted {
            self.prompt(at, world);
        }
        let line = match self.take(at, 0, Some(Until::LINE)).0 {
            ReadResult::Text(line) => line,
            ReadResult::Later => {
                self.list[at].wait = Wait::Input(0);
                return;
            }
            ReadResult::End => {
                let status = self.list[at].status;
                if self.list[at].flags.prompts {
                    self.print(at, 2, "exit\n", world);
                }
                return self.exit(at, status, world);
            }
        };
        let process = &mut self.list[at];
        process.prompted = false;
        process.partial.push_str(&line);
        match compile(&process.partial) {
            Ok(script) => {
                process.partial.clear();
                process.slots = vec![Str::new(); script.slots];
                (process.script, process.pc) = (script, 0);
            }
            Err(why) if why.contains("unexpected end of file") || why.contains("unterminated") => {}
            Err(why) => {
                process.partial.clear();
                process.status = 2;
                self.print(at, 2, &format!("{why}\n"), world);
            }
        }
    }

    /// Prints an interactive shell's prompt.
    pub(crate) fn prompt(&mut self, at: usize, world: &mut World<'_>) {
        let process = &mut self.list[at];
        process.prompted = true;
        if !process.flags.prompts {
            return;
        }
        if !process.partial.is_empty() {
            return self.print(at, 2, "> ", world);
        }
        let root = world.files.user.uid == 0;
        let form = process.get("PS1").unwrap_or(base::lit!("\\$ "));
        let home = process.get("HOME").filter(|home| *home != "/").unwrap_or_default();
        let dir = match process.cwd.strip_prefix(home.as_str()).filter(|_| !home.is_empty()) {
            Some(rest) => format!("~{rest}"),
            None => process.cwd.to_string(),
        };
        let text = form
            .replace("\\w", &dir)
            .replace("\\W", dir.rsplit('/').next().unwrap_or("/"))
            .replace("\\h", world.hostname())
            .replace("\\u", if root { "root" } else { "I have no name!" })
            .replace("\\$", if root { "#" } else { "$" });
        self.print(at, 2, &text, world);
    }

    /// Forks a child process that runs the following instructions.
    fn branch(&mut self, at: usize, kind: Fork, world: &mut World<'_>) {
        let Some(child) = self.fork(at, world.now) else {
            self.print(at, 2, "sh: can't fork: Resource temporarily unavailable\n", world);
            let process = &mut self.list[at];
            (process.status, process.pipe) = (2, None);
            if !process.parts.is_empty() {
                process.wait = Wait::Child(0, None);
            }
            return;
        };
        let pid = self.list[child].pid;
        match kind {
            Fork::Job => {
                self.list[at].job = pid;
                self.list[at].status = 0;
                if !matches!(self.list[child].stream(0), Handle::From(_)) {
                    self.list[child].redirect(0, Handle::Null);
                }
            }
            Fork::Sub => {
                self.list[at].parts = vec![pid];
                self.list[at].wait = Wait::Child(pid, None);
            }
            Fork::Capture(slot) => {
                // Unlike other shells, bash turns `-e` off in a command substitution.
                let flags = &mut self.list[child].flags;
                flags.exit &= !flags.bash || flags.inherit_exit;
                let pipe = self.new_pipe();
                self.list[child].redirect(1, Handle::Into(pipe));
                self.list[at].parts = vec![pid];
                self.list[at].wait = Wait::Child(pid, Some((pipe, slot)));
            }
            Fork::Stage { last, both } => {
                if let Some(pipe) = self.list[at].pipe.take() {
                    self.list[child].redirect(0, Handle::From(pipe));
                }
                self.list[at].parts.push(pid);
                if last {
                    self.list[at].wait = Wait::Child(pid, None);
                    return;
                }
                let pipe = self.new_pipe();
                self.list[child].redirect(1, Handle::Into(pipe));
                if both {
                    self.list[child].redirect(2, Handle::Into(pipe));
                }
                self.list[at].pipe = Some(pipe);
            }
        }
    }

    /// Applies redirections, saving the old targets until [`Code::Restore`]. Returns false if a file
    /// can't be opened.
    fn open(&mut self, at: usize, redirects: &[Redirect], world: &mut World<'_>) -> bool {
        self.list[at].opens.push(Vec::new());
        for redirect in redirects {
            world.files.set_failure(None);
            match self.list[at].target(&redirect.to, world) {
                Ok(handle) => {
                    let old = self.list[at].redirect(redirect.stream, handle);
                    if let Some(opens) = self.list[at].opens.last_mut() {
                        opens.push((redirect.stream, old));
                    }
                }
                Err(why) => {
                    let failure = world.files.take_failure();
                    self.list[at].weigh(failure.as_ref(), world);
                    self.list[at].guesses.end_command("", 1);
                    self.list[at].causes.set(failure);
                    self.print(at, 2, &why, world);
                    self.list[at].status = 1;
                    return false;
                }
            }
        }
        true
    }

    fn simple(&mut self, at: usize, simple: &Simple, world: &mut World<'_>) {
        let process = &mut self.list[at];
        process.causes.begin_command();
        let mut words = process.fields(&simple.words, world);
        let declares = words.first().filter(|word| {
            matches!(word.as_str(), "export" | "local" | "readonly" | "declare" | "typeset")
        });
        let (declares, substituted) = (declares.is_some(), process.substituted.take());
        let letters: String = if declares {
            words.iter().filter_map(|word| word.strip_prefix('-')).collect()
        } else {
            String::new()
        };
        let (mut vars, mut added) = (Vec::<(Str, Str)>::new(), words.iter().map(String::len).sum());
        for assign in &simple.assign {
            let value = process.value(assign, world);
            if process.fault.is_some() {
                return;
            }
            added += value.memory();
            process.guesses.assign(&assign.name);
            if declares {
                process.declare(&words[0], &letters, &assign.name, |process| {
                    process.assign(assign, value, world)
                });
            } else if words.is_empty() {
                process.assign(assign, value, world);
            } else if let Value::Text(text) = value {
                vars.push((assign.name.as_str().into(), text));
            }
        }
        if process.fault.is_some() {
            return;
        }
        if process.flags.trace && !words.is_empty() {
            let line = format!("+ {}\n", words.join(" "));
            self.print(at, 2, &line, world);
        }
        self.account_memory(added, world);
        // A long command costs as much as printing it.
        self.work += (added + words.len()) / BYTES_PER_INSTRUCTION;
        if !self.open(at, &simple.redirects, world) {
            return self.list[at].shut();
        }
        let process = &mut self.list[at];
        let Some(name) = words.first() else {
            process.status = substituted.unwrap_or(0);
            process.guesses.end_command(substituted.map_or(":", |_| ""), process.status);
            return process.shut();
        };
        if declares && !simple.assign.is_empty() && words.len() == 1 {
            process.status = 0;
            process.guesses.end_command(":", 0);
            return process.shut();
        }
        if let Some(text) = process.aliases.get(name.as_str()).cloned() {
            words = expand_alias(&text, words);
        }
        if let Some((script, pc)) =
            words.first().and_then(|name| process.functions.get(name.as_str())).cloned()
        {
            let tested = matches!(process.script.code.get(process.pc), Some(Code::Nop | Code::Not));
            let args = words.drain(1..).map(Str::from).collect();
            process.enter(script, pc, Some(args), true);
            process.quiet |= tested;
            if let Some(frame) = process.frames.last_mut() {
                frame.opens = frame.opens.saturating_sub(1);
            }
            for (name, value) in vars {
                process.localize(&name);
                process.set(&name, value);
            }
            return;
        }
        let running = Running { words, vars, ..Running::default() };
        self.tool(at, Box::new(running), world);
    }
}

/// Replaces a command's first word with the text of its alias.
fn expand_alias(text: &str, words: Vec<String>) -> Vec<String> {
    if !text.contains(|c| "|&;<>()$`\\\"'*~".contains(c)) {
        return text
            .split_whitespace()
            .map(String::from)
            .chain(words.into_iter().skip(1))
            .collect();
    }
    // An alias isn't expanded recursively.
    let bypass = if text.split_whitespace().next() == Some(&words[0]) { "command" } else { "" };
    let args = words[1..].iter().map(|word| crate::tools::shell_quoted(word));
    ["eval", bypass, text].into_iter().map(String::from).chain(args).collect()
}

impl Process {
    /// Jumps over a branch that isn't taken.
    fn skip_to(&mut self, pc: usize) {
        self.pc = pc;
        if let Some((skipped, rest)) = self.script.code.split_at_checked(pc) {
            self.causes.skip_branch(skipped, rest);
        }
    }

    /// Opens the target of a redirection.
    fn target(&mut self, to: &Target, world: &mut World<'_>) -> Result<Handle, String> {
        let (word, append) = match to {
            Target::Text(word) => return Ok(Handle::Text(self.text(word, world).into(), 0)),
            Target::Stream(word) => {
                let text = self.text(word, world);
                return match text.parse() {
                    Ok(number) => Ok(self.stream(number)),
                    Err(_) if text == "-" => Ok(Handle::Null),
                    Err(_) => self.file(&text, false, world),
                };
            }
            Target::Read(word) => {
                let path = self.text(word, world);
                let full = join(&self.cwd, &path);
                return match full.as_str() {
                    "/dev/null" => Ok(Handle::Null),
                    "/dev/stdin" | "/dev/tty" => Ok(self.stream(0)),
                    _ => match load(&full, self, world) {
                        Ok(text) => Ok(Handle::Text(text, 0)),
                        Err(why) => Err(format!("sh: can't open {path}: {}\n", lower(why))),
                    },
                };
            }
            Target::Write(word) => (word, false),
            Target::Append(word) => (word, true),
        };
        let path = self.text(word, world);
        self.file(&path, append, world)
    }

    fn file(&mut self, path: &str, append: bool, world: &mut World<'_>) -> Result<Handle, String> {
        let full = join(&self.cwd, path);
        Ok(match full.as_str() {
            "/dev/null" => Handle::Null,
            "/dev/stdout" | "/dev/fd/1" | "/proc/self/fd/1" => self.stream(1),
            "/dev/stderr" | "/dev/fd/2" | "/proc/self/fd/2" => self.stream(2),
            "/dev/tty" => self.stream(0),
            "/proc/1/fd/1" | "/dev/console" => Handle::Terminal(0, 1),
            "/proc/1/fd/2" => Handle::Terminal(0, 2),
            _ => match world.files.write(&full, "", append) {
                Ok(()) => Handle::File(full.into(), world.files.root.clone()),
                Err(why) => return Err(format!("sh: can't create {path}: {why}\n")),
            },
        })
    }

    /// Makes a variable local, so that its old value is restored when the function returns. Returns
    /// whether it wasn't local before.
    pub(crate) fn localize(&mut self, name: &str) -> bool {
        let old: Option<Variable> = self.vars.get(name).cloned();
        let frame = self.frames.iter_mut().rev().find(|frame| frame.function);
        let frame = frame.filter(|frame| frame.locals.iter().all(|(known, _)| known != name));
        frame.map(|frame| frame.locals.push((name.into(), old))).is_some()
    }

    fn assign(&mut self, assign: &crate::parse::Assign, value: Value, world: &mut World<'_>) {
        let name = assign.name.as_str();
        match (&assign.index, value) {
            (Some(index), Value::Text(mut text)) => {
                let index = self.text(index, world);
                let index = if self.is_map(name) {
                    index
                } else {
                    sum(&index, &mut ProcessVariables(self)).to_string()
                };
                if assign.add {
                    text =
                        format!("{}{text}", self.element(name, &index).unwrap_or_default()).into();
                }
                self.set_element(name, &index, text);
            }
            (_, Value::Text(text)) if assign.add => {
                let old = self.get(name).unwrap_or_default();
                let is_integer = self.vars.get(name).is_some_and(|var| var.is_integer);
                self.set(
                    name,
                    if is_integer { format!("{old}+({text})") } else { format!("{old}{text}") },
                );
            }
            (_, Value::List(new)) if assign.add => {
                let mut list = self.elements(name);
                let last = list.last().and_then(|(key, _)| key.parse::<usize>().ok());
                let count = last.map_or(0, |last| last.saturating_add(1));
                let renamed = new.into_iter().enumerate().map(|(i, (key, value))| {
                    let next = count.saturating_add(i).to_string().into();
                    (if self.is_map(name) { key } else { next }, value)
                });
                list.extend(renamed.collect::<Vec<_>>());
                self.put(name, Value::List(list));
            }
            (_, value) => self.put(name, value),
        }
    }
}

fn lower(why: &str) -> String {
    let mut chars = why.chars();
    chars.next().map(|c| c.to_lowercase().to_string()).unwrap_or_default() + chars.as_str()
}

/// The evaluator for `[[ … ]]`.
struct Test<'a, 'w> {
    process: &'a mut Process,
    world: &'a mut World<'w>,
    parts: &'a [Part],
    at: usize,
    depth: usize,
    /// Whether the result is known already, so that the current test is only skipped.
    is_decided: bool,
    regex_error: Option<String>,
}

impl Test<'_, '_> {
    fn op(&mut self, op: &str) -> bool {
        let fits = matches!(self.parts.get(self.at), Some(Part::Op(found)) if *found == op);
        self.at += usize::from(fits);
        fits
    }

    fn any(&mut self) -> bool {
        let mut holds = self.all();
        while self.op("||") {
            holds |= self.unless(holds, Self::all);
        }
        holds
    }

    fn all(&mut self) -> bool {
        let mut holds = self.one();
        while self.op("&&") {
            holds &= self.unless(!holds, Self::one);
        }
        holds
    }

    /// Evaluates a nested test, without side effects if `is_decided`.
    fn unless(&mut self, is_decided: bool, test: fn(&mut Self) -> bool) -> bool {
        let (before, depth) = (self.is_decided, self.depth);
        (self.is_decided, self.depth) = (before || is_decided, depth + 1);
        let holds = depth < crate::parse::NESTING_MAX && test(self);
        (self.is_decided, self.depth) = (before, depth);
        holds
    }

    fn text(&mut self, word: &Word) -> String {
        match word.as_slice() {
            [crate::parse::Piece::Text(..)] => self.process.text(word, self.world),
            _ if self.is_decided => String::new(),
            _ => self.process.text(word, self.world),
        }
    }

    fn word(&mut self) -> Option<&Word> {
        match self.parts.get(self.at) {
            Some(Part::Word(word)) => {
                self.at += 1;
                Some(word)
            }
            _ => None,
        }
    }

    fn one(&mut self) -> bool {
        if self.op("(") {
            let holds = self.unless(false, Self::any);
            self.op(")");
            return holds;
        }
        let Some(first) = self.word().cloned() else { return false };
        let first = self.text(&first);
        if first == "!" {
            return !self.unless(false, Self::one);
        }
        let Some(second) = self.word().cloned() else { return !first.is_empty() };
        let op = self.text(&second);
        if first.starts_with('-')
            && first.len() == 2
            && !matches!(self.parts.get(self.at), Some(Part::Word(_)))
        {
            return condition::unary(&first, &op, self.process, self.world);
        }
        let Some(third) = self.word().cloned() else { return false };
        match op.as_str() {
            _ if self.is_decided => false,
            "-eq" | "-ne" | "-lt" | "-le" | "-gt" | "-ge" => {
                let [a, b] = [first, self.text(&third)]
                    .map(|text| sum(&text, &mut ProcessVariables(self.process)).to_string());
                // An operand that isn't a number only fails the test.
                self.process.fault.take().is_none()
                    && condition::binary(&a, &op, &b, self.process, self.world)
            }
            "=" | "==" | "!=" => {
                let pattern = self.process.pattern(&third, self.world);
                glob::matches(&pattern, &first) == (op != "!=")
            }
            "=~" => {
                let pattern = self.process.expression(&third, self.world);
                self.matches(&first, &pattern)
            }
            _ => {
                let third = self.process.text(&third, self.world);
                condition::binary(&first, &op, &third, self.process, self.world)
            }
        }
    }

    fn matches(&mut self, text: &str, pattern: &str) -> bool {
        let regex = base::posix_regex::Regex::new(pattern, false)
            .map_err(|why| self.regex_error = Some(why))
            .ok();
        let found = regex.and_then(|regex| regex.find(text));
        let group = |group: &Option<(usize, usize)>| group.map_or("", |(from, to)| &text[from..to]);
        let groups = found.iter().flatten().map(group).enumerate();
        let list =
            Value::List(groups.map(|(i, text)| (i.to_string().into(), text.into())).collect());
        self.process.put("BASH_REMATCH", list);
        found.is_some()
    }
}

impl Process {
    /// Expands a word to a regular expression, escaping its quoted parts.
    fn expression(&mut self, word: &Word, world: &mut World<'_>) -> String {
        let mut out = String::new();
        for piece in word {
            let quoted = matches!(piece, crate::parse::Piece::Text(_, true))
                || matches!(piece, crate::parse::Piece::Var(var) if is_quoted(var));
            let text = self.text(&vec![piece.clone()], world);
            for c in text.chars() {
                if quoted && !c.is_alphanumeric() && c != '_' && c != ' ' {
                    out.push('\\');
                }
                out.push(c);
            }
        }
        out
    }
}

fn is_quoted(var: &Var) -> bool {
    var.quoted
}
