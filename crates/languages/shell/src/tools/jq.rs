//! `jq`, evaluated by the jaq interpreter.
//!
//! Known deviations:
//! - No modules, time zones, `debug` or streaming. Of the math library, only rounding and `sqrt`.
//! - Steps, value size and recursion depth are limited (see [`limits`]).
//! - When both operands of an operator have several outputs, jaq combines them in a different order.

mod dates;
mod functions;
mod limits;
mod operations;
mod print;
#[cfg(test)]
mod tests;
mod value;

use std::cell::RefCell;
use std::collections::VecDeque;
use std::ops::ControlFlow;

use api::Json;
use base::ToolError;
use jaq_core::compile::Undefined;
use jaq_core::load::parse::{Def, Term};
use jaq_core::load::{Arena, File, Lexer, Loader, Parser};
use jaq_core::{Compiler, Ctx, Filter, ValT, Vars};

use super::{Done, TextToolCall};
use functions::Data;
use value::Value;

/// jaq's lexer, parser and compiler are recursive, so a program's brackets and nesting are limited.
const BRACKETS_MAX: usize = 300;
const PARSE_DEPTH_MAX: usize = 300;
const TOO_COMPLEX: &str = "the program is too long or too deeply nested for the simulator";

/// The exit status after a runtime error.
const ERROR_STATUS: i32 = 5;

thread_local! {
    /// The inputs that haven't been read yet. `input` and `inputs` share them with the main loop.
    static INPUTS: RefCell<VecDeque<Json>> = const { RefCell::new(VecDeque::new()) };
    /// The latest error about a gap in the simulator. jaq passes errors on as values, which `try` can catch.
    static RAISED_GAP: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Returns the message with which a function raises an error, and remembers a gap.
fn raise(error: ToolError) -> String {
    if error.is_gap {
        RAISED_GAP.set(Some(error.message.clone()));
    }
    error.message
}

fn next_input() -> Option<Json> {
    INPUTS.with_borrow_mut(VecDeque::pop_front)
}

pub(super) fn jq(invocation: &mut TextToolCall<'_>) -> Result<Done, Done> {
    let (names, values): (Vec<String>, Vec<Json>) = variables(invocation)?.into_iter().unzip();
    let operand = invocation.words.first().copied().unwrap_or_default();
    let program = if invocation.has('f') { invocation.load(operand)? } else { operand.into() };
    let program = if program.trim().is_empty() { "." } else { &program };
    let indent = indentation(invocation)?;

    let filter = compile(program, &names)?;

    // With `-n`, only `input` and `inputs` read anything.
    let reads_input = !invocation.has('n') || program.contains("input");
    let (text, missing) =
        if reads_input { invocation.text(first_file(invocation)) } else { Default::default() };
    let mut inputs = parse_inputs(invocation, &text)?;
    if invocation.has('n') {
        inputs.insert(0, Json::Null);
    }

    INPUTS.set(inputs.into());
    RAISED_GAP.set(None);
    limits::reset();
    let mut run = Run {
        invocation,
        filter: &filter,
        variables: Vars::new(values.into_iter().map(Value::new)),
        indent: &indent,
        done: super::ended(String::new(), missing),
        last_is_true: false,
    };
    while let Some(input) = next_input() {
        if run.process(input).is_break() || invocation.has('n') {
            break;
        }
    }
    INPUTS.take();

    if invocation.has('e') && run.done.status == 0 {
        run.done.status = i32::from(!run.last_is_true);
    }
    Ok(run.done)
}

/// A compiled program and its output so far.
struct Run<'a> {
    invocation: &'a TextToolCall<'a>,
    filter: &'a Filter<Data>,
    variables: Vars<Value>,
    indent: &'a str,
    done: Done,
    /// Whether the last output was neither `false` nor `null`, for `-e`.
    last_is_true: bool,
}

impl Run<'_> {
    /// Runs the program on one input. An error skips only that input, but `halt` or a limit ends the run.
    fn process(&mut self, input: Json) -> ControlFlow<()> {
        let context = Ctx::<Data>::new(&self.filter.lut, self.variables.clone());
        let mut error = None;

        for output in self.filter.id.run((context, Value::new(input))) {
            match output.map_err(|exception| exception.get_err()) {
                _ if !limits::spend(limits::STEP_COST) => break,
                Ok(value) => {
                    show(self.invocation, value.read(), self.indent, &mut self.done.out);
                    self.last_is_true = value.as_bool();
                }
                Err(Ok(raised)) => {
                    error = Some(print::raw(&raised.into_val().json));
                    break;
                }
                Err(Err(exception)) => {
                    self.done.status = exception.get_halt().unwrap_or(ERROR_STATUS);
                    return ControlFlow::Break(());
                }
            }
        }

        if let Some(message) = limits::exceeded().or(error.as_deref()) {
            self.done.err += &format!("jq: error (at <stdin>:0): {message}\n");
            self.done.status = ERROR_STATUS;
            if limits::exceeded().is_some() || RAISED_GAP.take() == error {
                self.done.gap = Some(message.into());
            }
        }
        if limits::exceeded().is_some() {
            ControlFlow::Break(())
        } else {
            ControlFlow::Continue(())
        }
    }
}

/// Returns the index of the first operand that is a file. With `--args`, none is.
fn first_file(invocation: &TextToolCall<'_>) -> usize {
    if invocation.has_long("args") { invocation.words.len() } else { 1 }
}

/// Returns one level of indentation. It is empty for compact output.
fn indentation(invocation: &TextToolCall<'_>) -> Result<String, Done> {
    match invocation.long("indent").last().map_or(Ok(2), str::parse) {
        _ if invocation.has('c') => Ok(String::new()),
        _ if invocation.has_long("tab") => Ok("\t".into()),
        Ok(width @ 0..=7) => Ok(" ".repeat(width)),
        _ => Err(Done::fail("jq: --indent takes a number between 0 and 7\n", 2)),
    }
}

/// Returns the predefined variables and those that options set, each name with its `$`.
fn variables(invocation: &TextToolCall<'_>) -> Result<Vec<(String, Json)>, Done> {
    let mut named = Json::object();
    for option in ["arg", "argjson", "rawfile", "slurpfile"] {
        for text in invocation.long(option) {
            let (name, argument) = text.split_once('=').unwrap_or((text, ""));
            named.set(name, option_value(invocation, option, argument)?);
        }
    }

    let positional = invocation.words.iter().take(first_file(invocation)).skip(1);
    let mut arguments = Json::object();
    arguments.set("positional", Json::Array(positional.map(|word| Json::from(*word)).collect()));
    arguments.set("named", named.clone());
    named.set("ARGS", arguments);

    let environment = invocation.context.environment().into_iter();
    named.set(
        "ENV",
        Json::Object(environment.map(|(name, text)| (name, Json::Str(text))).collect()),
    );
    named.set("__now", Json::Float(invocation.context.now().0 as f64 / 1e6));

    Ok(named.fields().iter().map(|(name, value)| (format!("${name}"), value.clone())).collect())
}

/// Returns the value that an option such as `--argjson` gives its variable.
fn option_value(invocation: &TextToolCall<'_>, option: &str, argument: &str) -> Result<Json, Done> {
    let invalid = || Done::fail(format!("jq: Invalid JSON text passed to --{option}\n"), 2);
    let parse = |text: &str| Json::parse(text.as_bytes()).map_err(|_| invalid());

    match option {
        "arg" => Ok(argument.into()),
        "argjson" => parse(argument),
        "rawfile" => Ok(invocation.load(argument)?.into()),
        _ => {
            let text = invocation.load(argument)?;
            documents(&text).into_iter().map(parse).collect::<Result<_, _>>().map(Json::Array)
        }
    }
}

fn parse_inputs(invocation: &TextToolCall<'_>, text: &str) -> Result<Vec<Json>, Done> {
    let is_raw = invocation.has('R');
    let slurps = invocation.has('s');
    if is_raw && slurps {
        return Ok(vec![text.into()]);
    }

    let inputs = if is_raw {
        text.lines().map(Json::from).collect()
    } else {
        let parsed: Result<_, _> =
            documents(text).into_iter().map(|part| Json::parse(part.as_bytes())).collect();
        parsed.map_err(|error| Done::fail(format!("jq: parse error: {error}\n"), 2))?
    };
    Ok(if slurps { vec![Json::Array(inputs)] } else { inputs })
}

fn compile(program: &str, variables: &[String]) -> Result<Filter<Data>, Done> {
    let mut body = parse(program).map_err(|error| compile_error(program, error))?;
    limits::instrument(&mut body, true);

    // The loader accepts a syntax tree only as part of the prelude, so the program becomes a function.
    let mut prelude = functions::definitions();
    prelude.push(Def { name: "!main", args: Vec::new(), body });
    prelude.push(Def { name: "__main__", args: Vec::new(), body: Term::Call("!main", Vec::new()) });
    let arena = Arena::default();
    let modules = Loader::new(prelude).load(&arena, File { code: "__main__", path: () });

    let compiler = Compiler::default().with_funs(functions::natives());
    let compiler = compiler.with_global_vars(variables.iter().map(String::as_str));
    let modules = modules.map_err(|_| compile_error(program, syntax_error(None)))?;
    compiler.compile(modules).map_err(|errors| {
        match errors.iter().flat_map(|(_, errors)| errors).next() {
            Some((name, Undefined::Filter(arity))) => {
                let message = format!("{name}/{arity} is not defined");
                Done { lacks_function: true, ..compile_error(program, message.into()) }
            }
            Some((name, _)) => compile_error(program, format!("{name} is not defined").into()),
            None => compile_error(program, syntax_error(None)),
        }
    })
}

fn compile_error(program: &str, error: ToolError) -> Done {
    let message =
        format!("jq: error: {error} at <top-level>, line 1:\n{program}\njq: 1 compile error\n");
    Done::fail(message, 3).caused_by(error)
}

fn parse(program: &str) -> Result<Term<&str>, ToolError> {
    if program.matches(['(', '[', '{']).count() > BRACKETS_MAX {
        return Err(ToolError::not_simulated(TOO_COMPLEX));
    }

    let tokens = Lexer::new(program).lex();
    let tokens =
        tokens.map_err(|errors| syntax_error(errors.first().map(|error| error.0.as_str())))?;
    if limits::parse_depth(&tokens) > PARSE_DEPTH_MAX {
        return Err(ToolError::not_simulated(TOO_COMPLEX));
    }

    let term = Parser::new(&tokens).parse(|parser| parser.term());
    term.map_err(|errors| syntax_error(errors.first().map(|error| error.0.as_str())))
}

fn syntax_error(expected: Option<&str>) -> ToolError {
    format!("syntax error, expected {}", expected.unwrap_or("a filter")).into()
}

fn show(invocation: &TextToolCall<'_>, value: &Json, indent: &str, out: &mut String) {
    let layout = print::Layout { indent, depth: 0 };
    match value {
        Json::Str(text) if invocation.has('r') || invocation.has('j') => out.push_str(text),
        value if invocation.has('S') => print::write(&value.clone().sorted(), layout, out),
        value => print::write(value, layout, out),
    }
    if !invocation.has('j') {
        out.push('\n');
    }
    if out.len() > print::OUTPUT_BYTES_MAX {
        limits::exceed(limits::TOO_LARGE);
    }
}

/// Splits a stream of concatenated JSON documents.
pub fn documents(text: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut start = 0;
    let mut depth = 0_usize;
    let mut quoted = false;
    let mut escaped = false;

    for (at, c) in text.char_indices() {
        if quoted {
            quoted = escaped || c != '"';
            escaped = c == '\\' && !escaped;
            continue;
        }

        match c {
            '"' => quoted = true,
            '{' | '[' => depth += 1,
            '}' | ']' => depth = depth.saturating_sub(1),
            c if !c.is_whitespace() => continue,
            _ => {}
        }

        if depth == 0 && !quoted {
            let end = if c.is_whitespace() { at } else { at + 1 };
            parts.push(text[start..end].trim());
            start = end;
        }
    }

    parts.push(text[start..].trim());
    parts.retain(|part| !part.is_empty());
    parts
}
