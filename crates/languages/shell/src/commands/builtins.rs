//! Shell builtins that change variables, options or control flow.

use std::sync::Arc;

use base::Str;

use super::{Cx, REPORT_GAP, Step, condition};
use crate::arithmetic::sum;
use crate::expand::ProcessVariables;
use crate::parse::{CONNECT, Script, command, compile};
use crate::process::{Value, Variable};
use crate::report::ErrorKind;
use crate::text::split_value;
use crate::vm::signal_name;

/// Runs a builtin. Returns `None` for any other command.
pub(super) fn run(cx: &mut Cx<'_, '_>) -> Option<Step> {
    let (spec, builtin): (_, fn(&mut Cx<'_, '_>) -> Step) = match cx.name {
        "cd" => ("+ L P", cd),
        "pushd" | "popd" => ("+", directory_stack),
        "export" => ("+ n p f", declare),
        "readonly" => ("+ a A p", declare),
        "declare" | "typeset" | "local" => ("+ a A i r x g p", declare),
        "unset" => ("+ v f", unset),
        "read" => ("+ r s e a: p: t: u: d: n: N:", super::read::read),
        "mapfile" | "readarray" => ("+ t d:", super::read::mapfile),
        "jobs" => ("+ p l r", super::jobs::list),
        "wait" => ("+ n", super::jobs::wait),
        "fg" => ("+", super::jobs::foreground),
        "disown" => ("+ a h", super::jobs::disown),
        "trap" => ("+ p", trap),
        "type" => ("+ t p P a", describe),
        "command" | "builtin" => ("+ v V p", |cx| {
            if cx.has('v') || cx.has('V') { describe(cx) } else { Step::Becomes(cx.plain()) }
        }),
        "alias" | "unalias" => ("+ a p", alias),
        "history" if cx.process.flags.bash || cx.process.history_owner != 0 => {
            ("+ c | a d n p r s w", super::history::history)
        }
        "umask" => ("+", super::disk::umask),
        "shopt" => ("+ s u q o", super::options::shopt),
        _ => return run_without_options(cx),
    };
    Some(cx.with_options(spec, builtin))
}

fn run_without_options(cx: &mut Cx<'_, '_>) -> Option<Step> {
    Some(match cx.name {
        ":" | "hash" | "times" | "bg" | "enable" => Step::Done(0),
        "complete" => complete(cx),
        // Inside a loop, the compiler has turned these into jumps.
        "break" | "continue" => Step::Done(0),

        "exit" | "logout" => Step::Exit(status_argument(cx)),
        "return" => return_from_function(cx),
        "exec" => exec(cx),
        "eval" | "." | "source" => include(cx),

        "shift" => shift(cx),
        "set" => set(cx),
        "let" => evaluate(cx),
        "getopts" => super::getopts::getopts(cx),
        "ulimit" => ulimit(cx),
        REPORT_GAP => report_gap(cx),
        super::OPEN_TERMINAL => super::ask::open_terminal(cx),
        super::query::BUILTIN => super::query::answer(cx),

        CONNECT if !cx.process.flags.bash || !cx.world.host.knows(CONNECT) => {
            cx.err = format!("sh: can't create {}: nonexistent directory\n", cx.args.first()?);
            Step::Done(1)
        }
        _ => return None,
    })
}

/// Implements `complete`. kubectl, Helm and their aliases are completed without it.
fn complete(cx: &mut Cx<'_, '_>) -> Step {
    let is_built_in = |arg: &&str| matches!(*arg, "__start_kubectl" | "__start_helm");
    if cx.process.has_job_control() && !cx.args.iter().any(is_built_in) {
        cx.err = "complete: custom completions have no effect here; Tab completes kubectl and its aliases\n".into();
    }
    Step::Done(0)
}

/// Prints its arguments as `echo` does, and reports them as a gap in the simulator.
fn report_gap(cx: &mut Cx<'_, '_>) -> Step {
    let message = cx.args.join(" ");
    cx.report_gap(&message);
    cx.out = message + "\n";
    Step::Done(0)
}

/// Returns the argument of `exit` or `return`. The default is the last command's status.
fn status_argument(cx: &Cx<'_, '_>) -> i32 {
    cx.args.first().and_then(|text| text.parse().ok()).unwrap_or(cx.process.status)
}

/// Implements `return`, which exits the shell if there is no function to leave.
fn return_from_function(cx: &mut Cx<'_, '_>) -> Step {
    let status = status_argument(cx);
    while cx.process.frames.last().is_some_and(|frame| !frame.function) {
        cx.process.leave();
    }
    if !cx.process.leave() {
        return Step::Exit(status);
    }

    cx.process.status = status & 255;
    Step::Left
}

fn exec(cx: &mut Cx<'_, '_>) -> Step {
    let process = &mut *cx.process;

    // Without a command, `exec` makes its redirections permanent.
    if cx.args.is_empty() {
        process.opens.pop();
        process.status = 0;
        return Step::Left;
    }

    process.opens.clear();
    process.frames.clear();
    process.loops.clear();
    process.traps = Arc::default();
    process.reads = false;

    let words = cx.args.strip_prefix(&["--"]).unwrap_or(&cx.args);
    // If the program can't start, the error is still the shell's.
    process.script_name = Some(process.shell_name().into());
    process.name = words.join(" ").into();
    process.script = command(words);
    process.pc = 0;
    Step::Left
}

fn shift(cx: &mut Cx<'_, '_>) -> Step {
    let count = cx.args.first().and_then(|text| text.parse().ok()).unwrap_or(1usize);
    if count > cx.process.args.len() {
        return Step::Done(1);
    }

    cx.process.args.drain(..count);
    Step::Done(0)
}

/// Implements `let`.
fn evaluate(cx: &mut Cx<'_, '_>) -> Step {
    let mut value = 0;
    for expression in &cx.args {
        value = sum(expression, &mut ProcessVariables(cx.process));
    }

    // An invalid expression only fails the command.
    cx.err = cx.process.fault.take().unwrap_or_default();
    Step::Done(i32::from(value == 0 || !cx.err.is_empty()))
}

/// Implements `ulimit`, which prints fixed limits and ignores new ones.
fn ulimit(cx: &mut Cx<'_, '_>) -> Step {
    if cx.args.iter().all(|arg| arg.starts_with('-')) {
        let asks_for_open_files = cx.args.concat().contains('n');
        cx.out = if asks_for_open_files { "1048576\n" } else { "unlimited\n" }.into();
    }
    Step::Done(0)
}

fn cd(cx: &mut Cx<'_, '_>) -> Step {
    let to = match cx.options.words.first().copied() {
        None => cx.process.get("HOME").unwrap_or_default(),
        Some("-") => cx.process.get("OLDPWD").unwrap_or_default(),
        Some(to) if cx.has('P') => cx.world.files.real_path(&cx.path(to)).into(),
        Some(to) => to.into(),
    };

    match cx.process.change_dir(&to, cx.world) {
        Ok(()) if cx.options.words == ["-"] => cx.out = format!("{}\n", cx.process.cwd),
        Ok(()) => {}
        Err(error) => cx.err = error,
    }
    cx.ended()
}

/// Implements `pushd DIRECTORY` and `popd`.
fn directory_stack(cx: &mut Cx<'_, '_>) -> Step {
    let mut stack = cx.process.directories.clone();
    let to = match cx.options.words.first() {
        Some(to) if cx.name == "pushd" => {
            stack.push(cx.process.cwd.clone());
            Some(Str::from(*to))
        }
        _ => stack.pop().filter(|_| cx.name == "popd"),
    };

    let empty = || format!("bash: {}: directory stack empty\n", cx.name);
    match to.ok_or_else(empty).and_then(|to| cx.process.change_dir(&to, cx.world)) {
        Ok(()) => {
            let newest_first: Vec<&str> =
                stack.iter().chain([&cx.process.cwd]).rev().map(Str::as_str).collect();
            cx.out = newest_first.join(" ") + "\n";
            stack.drain(..stack.len().saturating_sub(crate::process::FRAMES_MAX));
            cx.process.directories = stack;
        }
        Err(error) => cx.err = error,
    }
    cx.ended()
}

fn unset(cx: &mut Cx<'_, '_>) -> Step {
    for operand in cx.plain() {
        if !cx.has('v') && (cx.has('f') || cx.process.get(&operand).is_none()) {
            Arc::make_mut(&mut cx.process.functions).remove(operand.as_str());
        }
        if cx.has('f') {
            continue;
        }

        let (name, key) = operand.split_once('[').unwrap_or((&operand, ""));
        if cx.process.vars.get(name).is_some_and(|var| var.is_read_only) {
            cx.fail(name, "cannot unset: readonly variable");
        } else if key.is_empty() {
            Arc::make_mut(&mut cx.process.vars).insert(name.into(), Variable::default());
        } else {
            let mut list = cx.process.elements(name);
            list.retain(|(index, _)| *index != key.trim_end_matches(']'));
            cx.process.put(name, Value::List(list));
        }
    }
    cx.ended()
}

/// Implements `alias` and `unalias`.
fn alias(cx: &mut Cx<'_, '_>) -> Step {
    let words = cx.plain();
    let removes_all = cx.has('a');
    let aliases = Arc::make_mut(&mut cx.process.aliases);
    if cx.name == "unalias" {
        aliases.retain(|name, _| !removes_all && !words.iter().any(|word| name == word.as_str()));
        return Step::Done(0);
    }

    let is_shown = |name: &Str| words.is_empty() || words.iter().any(|word| name == word.as_str());
    let shown = aliases.iter().filter(|(name, _)| is_shown(name));
    let keyword = if cx.process.flags.bash { "alias " } else { "" };
    cx.out = shown.map(|(name, text)| format!("{keyword}{name}='{text}'\n")).collect();

    let defined = words.iter().filter_map(|word| word.split_once('='));
    aliases.extend(defined.map(|(name, text)| (Str::from(name), Str::from(text))));
    Step::Done(0)
}

/// Implements `eval` and `source`, which run code in the current shell.
fn include(cx: &mut Cx<'_, '_>) -> Step {
    let script = match included_script(cx) {
        Ok(script) => script,
        Err(message) => {
            cx.err = format!("{message}\n");
            return Step::Done(2);
        }
    };

    // The status is that of the script's last command, so without one it must not be the previous status.
    if script.code.is_empty() {
        return Step::Done(0);
    }

    if cx.name == "eval" {
        cx.process.include(script);
    } else {
        let args: Vec<Str> = cx.args.iter().skip(1).map(|arg| Str::from(*arg)).collect();
        cx.process.call(script, 0, (!args.is_empty()).then_some(args));
    }
    cx.process.keep_redirections_in_frame();
    Step::Left
}

fn included_script(cx: &Cx<'_, '_>) -> Result<Arc<Script>, String> {
    if cx.name == "eval" {
        return Ok(compile(&cx.args.join(" "))?);
    }

    let path = cx.args.first().copied().unwrap_or_default();
    let text =
        cx.load(path).map_err(|error| format!("sh: {}: can't open '{path}': {error}", cx.name))?;
    Ok(compile(&text)?)
}

/// Implements `declare` and its relatives for the operands that the parser didn't see as assignments.
fn declare(cx: &mut Cx<'_, '_>) -> Step {
    if cx.has('f') {
        cx.fail("-f", "functions can't be exported in the simulator");
        cx.report(ErrorKind::NotSimulated);
        return Step::Done(1);
    }

    let letters: String = cx.options.flags.iter().map(|(letter, _)| letter).collect();
    for operand in cx.plain() {
        declare_operand(cx, &operand, &letters);
    }

    if cx.options.words.is_empty() && (cx.args.is_empty() || cx.has('p')) {
        let environment = cx.process.environment();
        cx.out = environment
            .iter()
            .map(|(name, value)| format!("{} {name}='{value}'\n", cx.name))
            .collect();
    }
    cx.ended()
}

/// Declares `name` or `name=value`, or prints the variable for `-p`.
fn declare_operand(cx: &mut Cx<'_, '_>, operand: &str, letters: &str) {
    let (name, value) = split_value(operand);
    if !crate::lex::is_name(name) {
        return cx.fail(operand, "not a valid identifier");
    }

    if cx.has('p') {
        match cx.process.get(name) {
            Some(value) => cx.out += &format!("declare -- {name}=\"{value}\"\n"),
            None => cx.fail(name, "not found"),
        }
        return;
    }

    cx.process.declare(cx.name, letters, name, |process| {
        if let Some(value) = value {
            process.set(name, value);
        }
    });
}

fn set(cx: &mut Cx<'_, '_>) -> Step {
    if cx.args.is_empty() {
        let mut variables = cx.process.environment();
        for (name, var) in cx.process.vars.iter() {
            if let Value::Text(text) = &var.value {
                variables.insert(name.clone(), text.clone());
            }
        }
        cx.out = variables.iter().map(|(name, value)| format!("{name}='{value}'\n")).collect();
        return Step::Done(0);
    }
    super::options::set(cx)
}

fn trap(cx: &mut Cx<'_, '_>) -> Step {
    let Some((command, signals)) = cx.options.words.split_first().filter(|_| !cx.has('p')) else {
        let traps = cx.process.traps.iter();
        cx.out = traps.map(|(name, command)| format!("trap -- '{command}' {name}\n")).collect();
        return Step::Done(0);
    };

    // A signal without a command resets the trap to the default action.
    let (command, signals) = match signals {
        [] => ("-", &cx.options.words[..]),
        signals => (*command, signals),
    };

    for signal in signals {
        let name = if *signal == "0" { Some(base::lit!("EXIT")) } else { signal_name(signal) };
        let Some(name) = name else {
            cx.err += &format!("sh: trap: {signal}: invalid signal specification\n");
            return Step::Done(1);
        };
        let traps = Arc::make_mut(&mut cx.process.traps);
        match command {
            "-" => drop(traps.remove(&name)),
            command => drop(traps.insert(name, command.into())),
        }
    }
    Step::Done(0)
}

/// Implements `type` and `command -v`.
fn describe(cx: &mut Cx<'_, '_>) -> Step {
    let is_short = cx.has('v') || cx.has('p') || cx.has('P');
    let mut status = 0;

    for name in cx.plain() {
        let Some(description) = Description::of(&name, cx) else {
            status = if cx.has('v') && !cx.process.flags.bash { 127 } else { 1 };
            if !is_short && !cx.has('t') {
                cx.err += &format!("{name}: not found\n");
            }
            continue;
        };

        cx.out += &if cx.has('t') {
            format!("{}\n", description.kind)
        } else if is_short {
            format!("{}\n", description.short)
        } else {
            format!("{name} is {}\n", description.long)
        };
    }
    Step::Done(status)
}

/// What a command name refers to, in the words of `type -t`, `command -v` and `type`.
struct Description {
    kind: &'static str,
    short: String,
    long: String,
}

impl Description {
    fn of(name: &str, cx: &Cx<'_, '_>) -> Option<Description> {
        Some(if let Some(text) = cx.process.aliases.get(name) {
            let short = format!("alias {name}='{text}'");
            Description { kind: "alias", short, long: format!("an alias for {text}") }
        } else if cx.process.functions.contains_key(name) {
            Description { kind: "function", short: name.into(), long: "a function".into() }
        } else if condition::is_builtin(name) {
            Description { kind: "builtin", short: name.into(), long: "a shell builtin".into() }
        } else {
            let path = super::system::place(name, cx)?;
            Description { kind: "file", short: path.clone(), long: path }
        })
    }
}
