//! Runs a simple command: its expansions, assignments and redirections, then an alias, function or program.

use std::sync::Arc;

use base::Str;

use crate::arithmetic::sum;
use crate::expand::ProcessVariables;
use crate::parse::{Assign, Code, DECLARES, Piece, Script, Simple};
use crate::process::{Process, Running, Value};
use crate::vm::{BYTES_PER_INSTRUCTION, Processes, World};

/// The result of a command's assignments.
#[derive(Default)]
struct Assigned {
    /// The variables that are set only for the command.
    temporary: Vec<(Str, Str)>,
    /// The size of all assigned values.
    bytes: usize,
}

impl Processes {
    pub(super) fn run_simple(&mut self, at: usize, simple: &Simple, world: &mut World<'_>) {
        let process = &mut self.list[at];
        process.causes.begin_command();
        let mut words = process.fields(&simple.words, world);
        if simple.is_timed && !process.has_time_keyword() {
            words.insert(0, "time".into());
        }
        let substitution_status = process.substituted.take();
        let Some(assigned) = process.run_assignments(&simple.assign, &words, world) else { return };

        if process.flags.trace && !words.is_empty() {
            self.print(at, 2, &format!("+ {}\n", words.join(" ")), world);
        }

        // A long command costs as much as printing it.
        let bytes = assigned.bytes + words.iter().map(String::len).sum::<usize>();
        self.account_memory(bytes, world);
        self.work += (bytes + words.len()) / BYTES_PER_INSTRUCTION;
        base::meter::count(|usage| usage.text_bytes += (bytes + words.len()) as u64);

        if !self.apply_redirects(at, &simple.redirects, world) {
            return self.list[at].shut();
        }

        // A command that only assigns is finished already.
        let process = &mut self.list[at];
        let Some(name) = words.first() else {
            process.status = substitution_status.unwrap_or(0);
            process.guesses.end_command(substitution_status.map_or(":", |_| ""), process.status);
            return process.shut();
        };
        if !simple.assign.is_empty() && words.len() == 1 && DECLARES.contains(&name.as_str()) {
            process.status = 0;
            process.guesses.end_command(":", 0);
            return process.shut();
        }

        // Quoting bypasses an alias, as in `\rm`.
        let first_piece = simple.words.first().and_then(|word| word.first());
        if !matches!(first_piece, Some(Piece::Text(text, true)) if !text.is_empty()) {
            words = crate::expand_aliases(&process.aliases, words);
        }
        let function = words.first().and_then(|name| process.functions.get(name.as_str()));
        if let Some((script, pc)) = function.cloned() {
            let args = words.drain(1..).map(Str::from).collect();
            return process.call_function(script, pc, args, assigned.temporary);
        }

        self.announce_command(at, &words, world);
        let running = Running { words, vars: assigned.temporary, ..Running::default() };
        self.run_command(at, Box::new(running), world);
    }
}

impl Process {
    fn call_function(
        &mut self,
        script: Arc<Script>,
        pc: usize,
        args: Vec<Str>,
        locals: Vec<(Str, Str)>,
    ) {
        // `set -e` doesn't apply inside a function whose status is tested.
        let is_tested = matches!(self.script.code.get(self.pc), Some(Code::Nop | Code::Not));
        self.call(script, pc, Some(args));
        self.quiet |= is_tested;
        self.keep_redirections_in_frame();

        for (name, value) in locals {
            self.localize(&name);
            self.set(&name, value);
        }
    }

    /// Performs the assignments of the command with these words. Returns `None` after a fatal error.
    fn run_assignments(
        &mut self,
        assignments: &[Assign],
        words: &[String],
        world: &mut World<'_>,
    ) -> Option<Assigned> {
        let declaration = words.first().filter(|word| DECLARES.contains(&word.as_str()));
        let letters: String = match declaration {
            Some(_) => words.iter().filter_map(|word| word.strip_prefix('-')).collect(),
            None => String::new(),
        };

        let mut assigned = Assigned::default();
        for assign in assignments {
            let value = self.value(assign, world);
            if self.fault.is_some() {
                return None;
            }
            assigned.bytes += value.memory();
            self.guesses.assign(&assign.name);

            if let Some(builtin) = declaration {
                self.declare(builtin, &letters, &assign.name, |process| {
                    process.assign(assign, value, world)
                });
            } else if words.is_empty() {
                self.assign(assign, value, world);
            } else if let Value::Text(text) = value {
                assigned.temporary.push((assign.name.as_str().into(), text));
            }
        }

        self.fault.is_none().then_some(assigned)
    }

    fn assign(&mut self, assign: &Assign, value: Value, world: &mut World<'_>) {
        let name = assign.name.as_str();
        match (&assign.index, value) {
            (Some(index), Value::Text(mut text)) => {
                let mut key = self.text(index, world);
                if !self.is_map(name) {
                    key = sum(&key, &mut ProcessVariables(self)).to_string();
                }

                if assign.add {
                    text = format!("{}{text}", self.element(name, &key).unwrap_or_default()).into();
                }
                self.set_element(name, &key, text);
            }
            (_, Value::Text(text)) if assign.add => self.append_text(name, &text),
            (_, Value::List(elements)) if assign.add => self.append_elements(name, elements),
            (_, value) => self.put(name, value),
        }
    }

    /// Implements `name+=text`, which adds to an integer variable.
    fn append_text(&mut self, name: &str, text: &str) {
        let old = self.get(name).unwrap_or_default();
        let is_integer = self.vars.get(name).is_some_and(|var| var.is_integer);
        self.set(name, if is_integer { format!("{old}+({text})") } else { format!("{old}{text}") });
    }

    /// Implements `name+=(…)`. In an indexed array, the new elements follow the last one.
    fn append_elements(&mut self, name: &str, elements: Vec<(Str, Str)>) {
        let mut list = self.elements(name);
        let last_index = list.last().and_then(|(key, _)| key.parse::<usize>().ok());
        let first_index = last_index.map_or(0, |last| last.saturating_add(1));

        let is_map = self.is_map(name);
        for (offset, (key, value)) in elements.into_iter().enumerate() {
            let key =
                if is_map { key } else { first_index.saturating_add(offset).to_string().into() };
            list.push((key, value));
        }
        self.put(name, Value::List(list));
    }
}
