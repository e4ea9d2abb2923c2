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

use api::Json;
use jaq_core::compile::Undefined;
use jaq_core::load::parse::{Def, Term};
use jaq_core::load::{Arena, File, Lexer, Loader, Parser};
use jaq_core::{Compiler, Ctx, Filter, ValT, Vars};

use super::{Done, Invocation};
use functions::Data;
use value::Value;

/// jaq's lexer, parser and compiler are recursive, so a program's brackets and nesting are limited.
const BRACKETS_MAX: usize = 300;
const PARSE_DEPTH_MAX: usize = 300;

thread_local! {
    /// The inputs that haven't been read yet. `input` and `inputs` share them with the main loop.
    static INPUTS: RefCell<VecDeque<Json>> = const { RefCell::new(VecDeque::new()) };
}

fn next_input() -> Option<Json> {
    INPUTS.with_borrow_mut(VecDeque::pop_front)
}

pub(super) fn jq(invocation: &mut Invocation<'_>) -> Result<Done, Done> {
    let (names, values): (Vec<String>, Vec<Json>) = variables(invocation)?.into_iter().unzip();
    let first = invocation.words.first().copied().unwrap_or_default();
    let program = if invocation.has('f') { invocation.load(first)? } else { first.into() };
    let program = if program.trim().is_empty() { "." } else { &program };
    let indent = indentation(invocation)?;
    let filter = compile(program, &names).map_err(|why| {
        Done::fail(
            format!("jq: error: {why} at <top-level>, line 1:\n{program}\njq: 1 compile error\n"),
            3,
        )
    })?;
    let reads = !invocation.has('n') || program.contains("input");
    let (text, missing) =
        if reads { invocation.text(first_file(invocation)) } else { Default::default() };
    let mut inputs = parse_inputs(invocation, &text)?;
    if invocation.has('n') {
        inputs.insert(0, Json::Null);
    }
    INPUTS.set(inputs.into());
    limits::reset();
    let variables = Vars::new(values.into_iter().map(Value::new));
    let mut done = super::ended(String::new(), missing);
    let mut last_is_true = false;
    'inputs: while let Some(input) = next_input() {
        let context = Ctx::<Data>::new(&filter.lut, variables.clone());
        let mut error = None;
        for output in filter.id.run((context, Value::new(input))) {
            match output.map_err(|exception| exception.get_err()) {
                _ if !limits::spend(limits::STEP_COST) => break,
                Ok(value) => {
                    show(invocation, value.read(), &indent, &mut done.out);
                    last_is_true = value.as_bool();
                }
                Err(Ok(raised)) => {
                    error = Some(print::raw(&raised.into_val().json));
                    break;
                }
                Err(Err(exception)) => {
                    done.status = exception.get_halt().unwrap_or(5);
                    break 'inputs;
                }
            }
        }
        if let Some(why) = limits::exceeded().or(error.as_deref()) {
            done.err += &format!("jq: error (at <stdin>:0): {why}\n");
            done.status = 5;
        }
        if invocation.has('n') || limits::exceeded().is_some() {
            break;
        }
    }
    INPUTS.take();
    if invocation.has('e') && done.status == 0 {
        done.status = i32::from(!last_is_true);
    }
    Ok(done)
}

/// Returns the index of the first operand that is a file. With `--args`, none is.
fn first_file(invocation: &Invocation<'_>) -> usize {
    if invocation.long("args").next().is_some() { invocation.words.len() } else { 1 }
}

/// Returns one level of indentation. It is empty for compact output.
fn indentation(invocation: &Invocation<'_>) -> Result<String, Done> {
    match invocation.long("indent").last().map_or(Ok(2), str::parse) {
        _ if invocation.has('c') => Ok(String::new()),
        _ if invocation.long("tab").next().is_some() => Ok("\t".into()),
        Ok(width @ 0..=7) => Ok(" ".repeat(width)),
        _ => Err(Done::fail("jq: --indent takes a number between 0 and 7\n", 2)),
    }
}

/// Returns the predefined variables and those that options set, each name with its `$`.
fn variables(invocation: &Invocation<'_>) -> Result<Vec<(String, Json)>, Done> {
    let mut named = Json::object();
    for option in ["arg", "argjson", "rawfile", "slurpfile"] {
        for text in invocation.long(option) {
            let (name, value) = text.split_once('=').unwrap_or((text, ""));
            let parse = |text: &str| {
                let invalid =
                    |_| Done::fail(format!("jq: Invalid JSON text passed to --{option}\n"), 2);
                Json::parse(text.as_bytes()).map_err(invalid)
            };
            let value = match option {
                "arg" => value.into(),
                "argjson" => parse(value)?,
                "rawfile" => invocation.load(value)?.into(),
                _ => Json::Array(
                    documents(&invocation.load(value)?)
                        .into_iter()
                        .map(parse)
                        .collect::<Result<_, _>>()?,
                ),
            };
            named.set(name, value);
        }
    }
    let environment = invocation.context.environment().into_iter();
    let positional = invocation.words.iter().take(first_file(invocation)).skip(1);
    let mut arguments = Json::object();
    arguments.set("positional", Json::Array(positional.map(|word| Json::from(*word)).collect()));
    arguments.set("named", named.clone());
    named.set("ARGS", arguments);
    named.set(
        "ENV",
        Json::Object(environment.map(|(name, text)| (name, Json::Str(text))).collect()),
    );
    named.set("__now", Json::Float(invocation.context.now().0 as f64 / 1e6));
    Ok(named.fields().iter().map(|(name, value)| (format!("${name}"), value.clone())).collect())
}

fn parse_inputs(invocation: &Invocation<'_>, text: &str) -> Result<Vec<Json>, Done> {
    let inputs = match invocation.has('R') {
        true if invocation.has('s') => return Ok(vec![text.into()]),
        true => text.lines().map(Json::from).collect(),
        false => documents(text)
            .into_iter()
            .map(|part| Json::parse(part.as_bytes()))
            .collect::<Result<_, _>>()
            .map_err(|why| Done::fail(format!("jq: parse error: {why}\n"), 2))?,
    };
    Ok(if invocation.has('s') { vec![Json::Array(inputs)] } else { inputs })
}

fn compile(program: &str, variables: &[String]) -> Result<Filter<Data>, String> {
    const TOO_COMPLEX: &str = "the program is too long or too deeply nested for the simulator";
    let expected =
        |what: Option<&str>| format!("syntax error, expected {}", what.unwrap_or("a filter"));
    if program.matches(['(', '[', '{']).count() > BRACKETS_MAX {
        return Err(TOO_COMPLEX.into());
    }
    let tokens = Lexer::new(program).lex();
    let tokens = tokens.map_err(|errors| expected(errors.first().map(|error| error.0.as_str())))?;
    if limits::parse_depth(&tokens) > PARSE_DEPTH_MAX {
        return Err(TOO_COMPLEX.into());
    }
    let body = Parser::new(&tokens).parse(|parser| parser.term());
    let mut body = body.map_err(|errors| expected(errors.first().map(|error| error.0.as_str())))?;
    limits::instrument(&mut body, true);
    // The loader accepts a syntax tree only as part of the prelude, so the program becomes a function.
    let mut prelude = functions::definitions();
    prelude.push(Def { name: "!main", args: Vec::new(), body });
    prelude.push(Def { name: "__main__", args: Vec::new(), body: Term::Call("!main", Vec::new()) });
    let arena = Arena::default();
    let modules = Loader::new(prelude).load(&arena, File { code: "__main__", path: () });
    let compiler = Compiler::default().with_funs(functions::natives());
    let compiler = compiler.with_global_vars(variables.iter().map(String::as_str));
    compiler.compile(modules.map_err(|_| expected(None))?).map_err(|errors| {
        match errors.iter().flat_map(|(_, errors)| errors).next() {
            Some((name, Undefined::Filter(arity))) => format!("{name}/{arity} is not defined"),
            Some((name, _)) => format!("{name} is not defined"),
            None => expected(None),
        }
    })
}

fn show(invocation: &Invocation<'_>, value: &Json, indent: &str, out: &mut String) {
    let layout = (!indent.is_empty()).then_some((indent, 0));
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
    let (mut parts, mut start, mut depth, mut quoted, mut escaped) =
        (Vec::new(), 0, 0_usize, false, false);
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
