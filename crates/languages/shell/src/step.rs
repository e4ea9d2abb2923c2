//! Executes compiled instructions.

mod conditional;
mod interactive;
mod redirect;
mod simple;
mod time;

use std::sync::Arc;

use base::{Str, glob};

use crate::arithmetic::sum;
use crate::expand::ProcessVariables;
use crate::parse::{Code, Fork, Word, compile};
use crate::process::{Capture, Handle, Process, Wait};
use crate::vm::{FORK_FAILED, Processes, World};

impl Processes {
    /// Executes a process's next instruction.
    pub(crate) fn step(&mut self, at: usize, world: &mut World<'_>) {
        let process = &mut self.list[at];
        process.advance_random();

        if let Some(fault) = process.fault.take() {
            let status = if process.flags.bash { 1 } else { 2 };
            process.guesses.end_test();
            self.print_error(at, &fault, world);
            return self.exit(at, status, world);
        }

        if let Some(signal) = process.signal.take()
            && let Some(trap) = process.traps.get(&signal)
            && let Ok(script) = compile(trap)
        {
            return process.include(script);
        }

        let script = process.script.clone();
        match script.code.get(process.pc) {
            Some(code) => self.execute(at, code, world),
            None => self.end_of_script(at, world),
        }
    }

    /// Returns to the caller, reads the next command, or exits.
    fn end_of_script(&mut self, at: usize, world: &mut World<'_>) {
        let process = &mut self.list[at];
        if process.leave() {
            return;
        }

        let last_status = process.status;
        match process.leaving {
            Some(status) => self.end(at, status, world),
            None if process.reads => self.next_line(at, world),
            None => self.exit(at, last_status, world),
        }
    }

    fn execute(&mut self, at: usize, code: &Code, world: &mut World<'_>) {
        let process = &mut self.list[at];
        let pc = process.pc;
        let status = process.status;
        let target = |offset: &isize| pc.wrapping_add_signed(*offset);
        process.pc += 1;

        match code {
            Code::Nop => {}
            Code::Run(simple) => self.run_simple(at, simple, world),
            Code::Sum(expression) => self.run_arithmetic(at, expression, world),
            Code::Test(parts) => self.run_conditional(at, parts, world),

            Code::Fork(kind, offset) => {
                self.start_subshell(at, *kind, world);
                self.list[at].pc = target(offset);
            }
            Code::End => self.exit(at, status, world),

            Code::Jump(offset) => process.pc = target(offset),
            Code::IfFail(offset) | Code::IfOk(offset) => {
                let jumps = (status == 0) == matches!(code, Code::IfOk(_));
                if jumps != process.overrules_branch(pc, target(offset), jumps, world) {
                    process.skip_to(target(offset));
                }
            }
            Code::Unless(word, patterns, offset) => {
                if !process.matches_case(word, patterns, world) {
                    process.pc = target(offset);
                }
            }

            Code::Not => process.status = i32::from(status == 0),
            Code::Ok => {
                process.status = 0;
                process.causes.set(None);
            }
            Code::SaveStatus(slot) => process.slots[*slot] = status.to_string().into(),
            Code::TakeStatus(slot) => {
                process.status = std::mem::take(&mut process.slots[*slot]).parse().unwrap_or(0);
            }
            Code::Check => self.check(at, world),

            Code::StartTimer(slot) => process.slots[*slot] = world.now.0.to_string().into(),
            Code::StopTimer { slot, is_posix, has_program } => {
                if !has_program || process.has_time_keyword() {
                    let report = process.time_report(*slot, *is_posix, world.now);
                    self.print(at, 2, &report, world);
                }
            }

            Code::For(name, words) => process.begin_loop(name, words.as_deref(), world),
            Code::Next(offset) => {
                if !process.advance_loop() {
                    process.pc = target(offset);
                }
            }
            Code::Leave(count) => {
                process.loops.truncate(process.loops.len().saturating_sub(*count))
            }

            Code::Define(name, offset) => {
                let body = (process.script.clone(), pc + 1);
                Arc::make_mut(&mut process.functions).insert(name.as_str().into(), body);
                process.status = 0;
                process.pc = target(offset);
            }
            Code::Return => drop(process.leave()),

            Code::Open(redirects) => {
                if !self.apply_redirects(at, redirects, world) {
                    self.list[at].shut();
                    self.list[at].pc += 1;
                }
            }
            Code::Restore => process.shut(),
        }
    }

    /// Runs `(( … ))`.
    fn run_arithmetic(&mut self, at: usize, expression: &Word, world: &mut World<'_>) {
        let process = &mut self.list[at];
        let text = process.text(expression, world);
        let value = sum(&text, &mut ProcessVariables(process));

        // An invalid expression only fails the command.
        let fault = process.fault.take();
        process.status = i32::from(value == 0 || fault.is_some());
        process.guesses.end_test();
        self.print_error(at, &fault.unwrap_or_default(), world);
    }

    /// Applies `set -e` and `trap … ERR` after a command.
    fn check(&mut self, at: usize, world: &mut World<'_>) {
        let process = &mut self.list[at];
        let status = process.status;
        if status == 0 || process.quiet {
            return;
        }

        if let Some(trap) = process.traps.get("ERR").filter(|_| process.frames.is_empty()) {
            // After the trap, either exit or restore `$?`.
            let ending = if process.flags.exit {
                format!("exit {status}")
            } else {
                format!("(exit {status})")
            };
            if let Ok(script) = compile(&format!("{trap}\n{ending}")) {
                process.guesses.branch();
                process.include(script);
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
        let trap = process.traps.get("EXIT").filter(|_| process.leaving.is_none());
        let Some(script) = trap.and_then(|command| compile(command).ok()) else {
            return self.end(at, status & 255, world);
        };

        while process.leave() {}
        process.causes.freeze();
        process.guesses.freeze();
        process.running = None;

        process.load_script(script);
        process.leaving = Some(status);
        process.status = status;
        process.wait = Wait::Ready;
    }

    /// Forks a child process that runs the following instructions.
    fn start_subshell(&mut self, at: usize, kind: Fork, world: &mut World<'_>) {
        let Some(child) = self.fork(at, world.now) else {
            return self.fail_fork(at, world);
        };

        let pid = self.list[child].pid;
        match kind {
            Fork::Job(index) => {
                let shell = &mut self.list[at];
                let command = shell.script.jobs.get(index).cloned().unwrap_or_default();
                let number = self.jobs.add(shell, pid, command);
                shell.job = pid;
                shell.status = 0;
                self.announce_job(at, number, world);

                if !matches!(self.list[child].stream(0), Handle::From(_)) {
                    self.list[child].redirect(0, Handle::Null);
                }
            }
            Fork::Sub => self.list[at].wait_for_child(pid, None),
            Fork::Capture(slot) => {
                // Unlike other shells, bash turns `-e` off in a command substitution.
                let flags = &mut self.list[child].flags;
                flags.exit &= !flags.bash || flags.inherit_exit;

                let pipe = self.new_pipe();
                self.list[child].redirect(1, Handle::Into(pipe));
                self.list[at].wait_for_child(pid, Some(Capture { pipe, slot }));
            }
            Fork::Stage { last, both } => {
                if let Some(pipe) = self.list[at].pipe.take() {
                    self.list[child].redirect(0, Handle::From(pipe));
                }
                self.list[at].foreground.push(pid);
                if last {
                    self.list[at].wait = Wait::Child { pid, capture: None };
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

    fn fail_fork(&mut self, at: usize, world: &mut World<'_>) {
        self.print_error(at, FORK_FAILED, world);

        let process = &mut self.list[at];
        process.status = 2;
        process.pipe = None;

        // The earlier commands of a pipeline are running already.
        if !process.foreground.is_empty() {
            process.wait = Wait::Child { pid: 0, capture: None };
        }
    }
}

impl Process {
    /// Jumps over a branch that isn't taken.
    fn skip_to(&mut self, pc: usize) {
        self.pc = pc;
        if let Some((skipped, rest)) = self.script.code.split_at_checked(pc) {
            self.causes.skip_branch(skipped, rest);
        }
    }

    /// Blocks until one child has exited.
    pub(crate) fn wait_for_child(&mut self, pid: u32, capture: Option<Capture>) {
        self.foreground = vec![pid];
        self.wait = Wait::Child { pid, capture };
    }

    /// Starts a `for` loop over words, or over the positional parameters.
    fn begin_loop(&mut self, name: &str, words: Option<&[Word]>, world: &mut World<'_>) {
        let values = match words {
            Some(words) => self.fields(words, world),
            None => self.args.iter().map(Str::to_string).collect(),
        };
        if values.is_empty() {
            self.status = 0;
        }
        self.loops.push((name.into(), values.into_iter()));
    }

    /// Assigns the next value of the innermost `for` loop. If there is none, ends the loop and returns false.
    fn advance_loop(&mut self) -> bool {
        if let Some((name, values)) = self.loops.last_mut()
            && let Some(value) = values.next()
        {
            let name = name.clone();
            self.set(&name, value);
            return true;
        }

        self.loops.pop();
        false
    }

    /// Returns whether a word matches one of the patterns of a `case` item.
    fn matches_case(&mut self, word: &Word, patterns: &[Word], world: &mut World<'_>) -> bool {
        let text = self.text(word, world);
        let is_match =
            patterns.iter().any(|pattern| glob::matches(&self.pattern(pattern, world), &text));

        self.guesses.end_test();
        self.guesses.branch();
        is_match
    }
}
