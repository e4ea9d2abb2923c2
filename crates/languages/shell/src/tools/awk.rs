//! An `awk` interpreter.
//!
//! Known deviations:
//! - The commands of `system()` and `print | COMMAND` run after the program, in order with its output. A program
//!   can't use their status, and `COMMAND | getline` is an error.
//! - Arrays are iterated in key order.
//! - Changes to `ARGV` don't affect which files are read.

mod builtins;
mod evaluate;
mod input;
mod output;
mod parse;
mod syntax;
mod value;

use base::{BTreeMap, Rng, ToolError};

use super::{Done, TextToolCall, unescape};
use evaluate::Flow;
use input::Input;
use output::Output;
use syntax::{Program, Rule, When};
use value::Value;

/// The maximum number of statements and expressions that a program may evaluate.
const STEPS_MAX: usize = 2_000_000;
const BYTES_MAX: usize = 1 << 22;
const EXCEEDED: &str = "the program exceeded the simulator's limit on steps or size";

/// The state of a running program.
struct Awk<'a> {
    program: &'a Program,
    invocation: &'a TextToolCall<'a>,
    /// The record, followed by its fields.
    fields: Vec<String>,
    vars: BTreeMap<String, Value>,
    arrays: BTreeMap<String, BTreeMap<String, Value>>,
    /// The array that each parameter of a running function refers to.
    aliases: BTreeMap<String, String>,
    input: Input<'a>,
    output: Output,
    rng: Rng,
    steps: usize,
    depth: usize,
    status: i32,
    /// Set when a function runs `exit` or `next`, until the calling statement ends.
    unwinding: Option<Flow>,
    /// The error that ended the program.
    error: Option<ToolError>,
}

pub(super) const OPTIONS: &str = "F:=field-separator v:=assign f:=file";

pub(super) fn awk(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let files: Result<Vec<String>, Done> =
        invocation.values('f').map(|file| invocation.load(file)).collect();
    let (text, operands) = match invocation.words.as_slice() {
        operands if invocation.has('f') => (files?.join("\n"), operands),
        [text, operands @ ..] => (text.to_string(), operands),
        [] => return Err(Done::fail("Usage: awk [OPTIONS] [AWK_PROGRAM] [FILE]...\n", 1)),
    };
    let program = parse::program(&text)
        .map_err(|error| Done::fail(format!("awk: {error}\n"), 2).caused_by(error))?;

    let mut awk = Awk::new(&program, invocation, operands);
    awk.run();

    let splits_lines = awk.variable("RS").text() == "\n";
    let mut done = awk.output.finish(awk.status.max(i32::from(awk.input.has_failed)));
    if let Some(error) = awk.error {
        return Ok(Done {
            out: done.out,
            ..Done::fail(format!("{}awk: {error}\n", done.err), 2).caused_by(error)
        });
    }

    let only_prints = done.files.is_empty() && done.script.is_empty() && done.err.is_empty();
    done.is_per_line = splits_lines && only_prints && !keeps_state(&text);
    Ok(done)
}

/// Returns whether a program may carry state from one record to the next.
fn keeps_state(program: &str) -> bool {
    const SIGNS: [&str; 11] =
        ["=", "++", "--", "BEGIN", "END", "NR", "/,", "exit", "getline", "rand", " in "];
    let program = program.replace("==", "").replace("!=", "");
    SIGNS.iter().any(|sign| program.contains(sign))
}

impl<'a> Awk<'a> {
    fn new(
        program: &'a Program,
        invocation: &'a TextToolCall<'a>,
        operands: &'a [&'a str],
    ) -> Awk<'a> {
        let mut awk = Awk {
            program,
            invocation,
            fields: vec![String::new()],
            vars: BTreeMap::new(),
            arrays: BTreeMap::new(),
            aliases: BTreeMap::new(),
            input: Input::new(operands),
            output: Output::default(),
            rng: Rng::stream(0, "awk"),
            steps: 0,
            depth: 0,
            status: 0,
            unwinding: None,
            error: None,
        };

        awk.define_special_variables(operands);
        for assignment in invocation.values('v') {
            awk.assign_argument(assignment);
        }
        awk
    }

    fn define_special_variables(&mut self, operands: &[&str]) {
        let field_separator = self.invocation.value('F').map_or(" ".into(), unescape);
        self.vars.insert("FS".into(), Value::Text(field_separator));
        for (name, separator) in [("OFS", " "), ("RS", "\n"), ("ORS", "\n"), ("SUBSEP", "\u{1c}")] {
            self.vars.insert(name.into(), Value::Text(separator.into()));
        }
        for (name, count) in [("NR", 0), ("FNR", 0), ("NF", 0), ("ARGC", operands.len() + 1)] {
            self.set(name, count as f64);
        }

        let arguments = ["awk"].iter().chain(operands).enumerate();
        let arguments = arguments.map(|(index, word)| (index.to_string(), Value::input(word)));
        self.arrays.insert("ARGV".into(), arguments.collect());

        let environment = self.invocation.context.environment();
        let environment =
            environment.iter().map(|(name, text)| (name.to_string(), Value::input(text)));
        self.arrays.insert("ENVIRON".into(), environment.collect());
    }

    /// Applies a command-line assignment such as `OFS=,`. Returns whether `word` is one.
    fn assign_argument(&mut self, word: &str) -> bool {
        let assignment = word.split_once('=').filter(|(name, _)| crate::lex::is_name(name));
        let Some((name, value)) = assignment else { return false };
        self.vars.insert(name.into(), Value::Input(unescape(value)));
        true
    }

    fn run(&mut self) {
        let rules = &self.program.rules;
        let is_begin = |rule: &&Rule| matches!(rule.when, When::Begin);
        let has_exited = rules.iter().filter(is_begin).any(|rule| self.list(&rule.body).exits());

        // A program with only `BEGIN` rules reads no input.
        if !has_exited && rules.iter().any(|rule| !is_begin(&rule)) {
            self.read_records();
        }

        for rule in rules.iter().filter(|rule| matches!(rule.when, When::End)) {
            if self.list(&rule.body).exits() {
                break;
            }
        }
    }

    /// Runs the main rules for each record.
    fn read_records(&mut self) {
        let rules = &self.program.rules;
        let mut in_range = vec![false; rules.len()];
        while let Some(record) = self.next_record() {
            self.set_record(&record);
            for (rule, in_range) in rules.iter().zip(&mut in_range) {
                if !self.applies(&rule.when, in_range) {
                    continue;
                }
                match self.list(&rule.body) {
                    Flow::Next => break,
                    Flow::Exit => return,
                    _ => {}
                }
            }
        }
    }

    fn applies(&mut self, when: &When, in_range: &mut bool) -> bool {
        match when {
            When::Begin | When::End => false,
            When::Always => true,
            When::If(test) => self.holds(test),
            When::Range(from, to) => {
                let begins = *in_range || self.holds(from);
                *in_range = begins && !self.holds(to);
                begins
            }
        }
    }

    fn set(&mut self, name: &str, value: f64) {
        self.vars.insert(name.into(), Value::Number(value));
    }

    fn variable(&self, name: &str) -> Value {
        self.vars.get(name).cloned().unwrap_or_default()
    }

    /// Ends the program with an error, unless it already has one.
    fn fail(&mut self, error: impl Into<ToolError>) {
        self.error.get_or_insert_with(|| error.into());
    }

    /// Ends a program that has taken too many steps or too much memory.
    fn exceed_limit(&mut self) {
        self.fail(ToolError::not_simulated(EXCEEDED));
    }

    /// Returns `text`, or fails if it is too long.
    fn limited(&mut self, text: String) -> Value {
        self.steps += text.len() / 256;
        if text.len() > BYTES_MAX {
            self.exceed_limit();
            return Value::Unset;
        }
        Value::Text(text)
    }
}
