//! Shell builtins that change variables, options or control flow.

use std::sync::Arc;

use base::Str;

use super::{Cx, Step, condition};
use crate::arithmetic::sum;
use crate::expand::ProcessVariables;
use crate::parse::{CONNECT, command, compile};
use crate::process::{Value, Variable, Wait};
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
        "wait" => ("+ n", wait),
        "trap" => ("+ p", trap),
        "type" => ("+ t p P a", kinds),
        "command" | "builtin" => ("+ v V p", |cx| match cx.has('v') || cx.has('V') {
            true => kinds(cx),
            false => Step::Becomes(cx.plain()),
        }),
        "alias" | "unalias" => ("+ a p", alias),
        "umask" => ("+", super::disk::umask),
        "shopt" => ("+ s u q o", super::options::shopt),
        _ => return run_without_options(cx),
    };
    Some(cx.with_options(spec, builtin))
}

fn run_without_options(cx: &mut Cx<'_, '_>) -> Option<Step> {
    let first = cx.args.first().copied();
    let status = first.and_then(|text| text.parse().ok()).unwrap_or(cx.process.status);
    Some(match cx.name {
        "ulimit" if cx.args.iter().all(|arg| arg.starts_with('-')) => {
            cx.out =
                if cx.args.concat().contains('n') { "1048576\n" } else { "unlimited\n" }.into();
            Step::Done(0)
        }
        ":" | "ulimit" | "hash" | "times" | "disown" | "bg" | "enable" | "complete" => {
            Step::Done(0)
        }
        CONNECT if !cx.process.flags.bash || !cx.world.host.knows(CONNECT) => {
            cx.err = format!("sh: can't create {}: nonexistent directory\n", first?);
            Step::Done(1)
        }
        "exit" | "logout" => Step::Exit(status),
        "return" => {
            while cx.process.frames.last().is_some_and(|frame| !frame.function) {
                cx.process.leave();
            }
            if !cx.process.leave() {
                return Some(Step::Exit(status));
            }
            cx.process.status = status & 255;
            Step::Left
        }
        // Outside a loop, these do nothing.
        "break" | "continue" => Step::Done(0),
        "exec" => match first {
            None => {
                // `exec` makes its redirections permanent.
                cx.process.opens.pop();
                cx.process.status = 0;
                Step::Left
            }
            Some(_) => {
                let words = &cx.args[usize::from(first == Some("--"))..];
                let process = &mut *cx.process;
                (process.opens, process.frames, process.loops) = Default::default();
                process.script = command(words);
                process.name = words.join(" ").into();
                (process.pc, process.reads, process.traps) = (0, false, Arc::default());
                Step::Left
            }
        },
        "eval" | "." | "source" => included(cx),
        "shift" => {
            let count = first.and_then(|n| n.parse().ok()).unwrap_or(1usize);
            let args = &mut cx.process.args;
            let enough = count <= args.len();
            args.drain(..if enough { count } else { 0 });
            Step::Done(i32::from(!enough))
        }
        "set" => set(cx),
        "let" => {
            let values = cx.args.iter().map(|text| sum(text, &mut ProcessVariables(cx.process)));
            let value = values.last().unwrap_or(0);
            // An invalid expression only fails the command.
            cx.err = cx.process.fault.take().unwrap_or_default();
            Step::Done(i32::from(value == 0 || !cx.err.is_empty()))
        }
        "getopts" => options(cx),
        _ => return None,
    })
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
        Err(why) => cx.err = why,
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
            let all: Vec<&str> =
                stack.iter().chain([&cx.process.cwd]).rev().map(Str::as_str).collect();
            cx.out = all.join(" ") + "\n";
            stack.drain(..stack.len().saturating_sub(crate::process::FRAMES_MAX));
            cx.process.directories = stack;
        }
        Err(why) => cx.err = why,
    }
    cx.ended()
}

fn unset(cx: &mut Cx<'_, '_>) -> Step {
    for name in cx.plain() {
        if !cx.has('v') && (cx.has('f') || cx.process.get(&name).is_none()) {
            Arc::make_mut(&mut cx.process.functions).remove(name.as_str());
        }
        let (name, key) = name.split_once('[').unwrap_or((&name, ""));
        if cx.has('f') {
        } else if cx.process.vars.get(name).is_some_and(|var| var.is_read_only) {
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

fn wait(cx: &mut Cx<'_, '_>) -> Step {
    let pids = cx.options.words.iter().map(|word| match word.strip_prefix('%') {
        Some(_) => cx.process.job,
        None => word.parse().unwrap_or(0),
    });
    cx.process.wait = Wait::Jobs { pids: pids.collect(), any: cx.has('n') };
    Step::RunsForever
}

/// Implements `alias` and `unalias`.
fn alias(cx: &mut Cx<'_, '_>) -> Step {
    let (words, all) = (cx.plain(), cx.has('a'));
    let aliases = Arc::make_mut(&mut cx.process.aliases);
    if cx.name == "unalias" {
        aliases.retain(|name, _| !all && !words.iter().any(|word| name == word.as_str()));
        return Step::Done(0);
    }
    let is_shown = |name: &Str| words.is_empty() || words.iter().any(|word| name == word.as_str());
    let shown = aliases.iter().filter(|(name, _)| is_shown(name));
    cx.out = shown.map(|(name, text)| format!("{name}='{text}'\n")).collect();
    let defined = words.iter().filter_map(|word| word.split_once('='));
    aliases.extend(defined.map(|(name, text)| (Str::from(name), Str::from(text))));
    Step::Done(0)
}

/// Implements `eval` and `source`, which run code in the current shell.
fn included(cx: &mut Cx<'_, '_>) -> Step {
    let text: Str = if cx.name == "eval" {
        cx.args.join(" ").into()
    } else {
        let path = cx.args.first().copied().unwrap_or_default();
        match cx.load(path) {
            Ok(text) => text,
            Err(why) => {
                cx.err = format!("sh: {}: can't open '{path}': {why}\n", cx.name);
                return Step::Done(2);
            }
        }
    };
    match compile(&text) {
        Ok(script) => {
            let is_file = cx.name != "eval";
            let args = cx.args.iter().skip(1).map(|arg| Str::from(*arg));
            // `return` leaves a file as it does a function.
            cx.process.enter(
                script,
                0,
                (is_file && args.len() > 0).then(|| args.collect()),
                is_file,
            );
            if let Some(frame) = cx.process.frames.last_mut() {
                // This command's redirections end when the included code does.
                frame.opens = frame.opens.saturating_sub(1);
            }
            Step::Left
        }
        Err(why) => {
            cx.err = format!("{why}\n");
            Step::Done(2)
        }
    }
}

/// Implements `declare` and its relatives for the operands that the parser didn't see as assignments.
fn declare(cx: &mut Cx<'_, '_>) -> Step {
    if cx.has('f') {
        let why = "functions can't be exported in the simulator";
        cx.fail("-f", why);
        return Step::Done(1);
    }
    let letters: String = cx.options.flags.iter().map(|(letter, _)| letter).collect();
    for word in cx.plain() {
        let (name, value) =
            word.split_once('=').map_or((word.as_str(), None), |(name, value)| (name, Some(value)));
        if !crate::lex::is_name(name) {
            cx.fail(&word, "not a valid identifier");
        } else if cx.has('p') {
            match cx.process.get(name) {
                Some(value) => cx.out += &format!("declare -- {name}=\"{value}\"\n"),
                None => cx.fail(name, "not found"),
            }
        } else {
            let value = value.map(|value| Value::Text(value.into()));
            cx.process.declare(cx.name, &letters, name, |process| {
                value.into_iter().for_each(|value| process.put(name, value))
            });
        }
    }
    if cx.options.words.is_empty() && (cx.args.is_empty() || cx.has('p')) {
        let all = cx.process.environment();
        cx.out =
            all.iter().map(|(name, value)| format!("{} {name}='{value}'\n", cx.name)).collect();
    }
    cx.ended()
}

fn set(cx: &mut Cx<'_, '_>) -> Step {
    if cx.args.is_empty() {
        let mut all = cx.process.environment();
        for (name, var) in cx.process.vars.iter() {
            if let Value::Text(text) = &var.value {
                all.insert(name.clone(), text.clone());
            }
        }
        cx.out = all.iter().map(|(name, value)| format!("{name}='{value}'\n")).collect();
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

fn options(cx: &mut Cx<'_, '_>) -> Step {
    let [form, name, arguments @ ..] = cx.args.as_slice() else { return Step::Done(2) };
    let arguments: Vec<Str> = match arguments {
        [] => cx.process.args.clone(),
        arguments => arguments.iter().map(|arg| Str::from(*arg)).collect(),
    };
    let number = |text: Option<Str>| text.and_then(|n| n.parse::<usize>().ok());
    let at = number(cx.process.get("OPTIND")).unwrap_or(1).max(1);
    let inner = number(cx.process.get("OPTPOS")).unwrap_or(1).max(1);
    let word = arguments.get(at - 1).filter(|word| word.starts_with('-') && word.len() > 1);
    let Some(letter) = word.filter(|w| *w != "--").and_then(|word| word.chars().nth(inner)) else {
        cx.process.set(name, "?");
        cx.process.set("OPTIND", (at + usize::from(word.is_some())).to_string());
        return Step::Done(1);
    };
    let word = word.cloned().unwrap_or_default();
    let rest: String = word.chars().skip(inner + 1).collect();
    let known = form.find(letter).filter(|_| letter != ':');
    let takes = known.is_some_and(|_| form.contains(&format!("{letter}:")));
    let (mut next, mut position) = if rest.is_empty() { (at + 1, 1) } else { (at, inner + 1) };
    let (is_silent, lacks_value) =
        (form.starts_with(':'), takes && rest.is_empty() && arguments.get(at).is_none());
    if takes && !lacks_value {
        let value = if rest.is_empty() {
            next += 1;
            arguments.get(at).cloned().unwrap_or_default()
        } else {
            next = at + 1;
            rest.into()
        };
        position = 1;
        cx.process.set("OPTARG", value);
    } else {
        cx.process.set("OPTARG", "");
    }
    let result = match (known, lacks_value) {
        (Some(_), false) => letter,
        (_, true) if is_silent => ':',
        _ => '?',
    };
    if result != letter && is_silent {
        cx.process.set("OPTARG", letter.to_string());
    } else if result != letter {
        let why = if lacks_value { "option requires an argument" } else { "illegal option" };
        cx.err = format!("sh: {why} -{letter}\n");
    }
    cx.process.set(name, result.to_string());
    cx.process.set("OPTIND", next.to_string());
    cx.process.set("OPTPOS", position.to_string());
    Step::Done(0)
}

/// Implements `type` and `command -v`.
fn kinds(cx: &mut Cx<'_, '_>) -> Step {
    let is_short = cx.has('v') || cx.has('p') || cx.has('P');
    let mut status = 0;
    for name in cx.plain() {
        let (kind, short, long) = if let Some(text) = cx.process.aliases.get(name.as_str()) {
            ("alias", format!("alias {name}='{text}'"), format!("an alias for {text}"))
        } else if cx.process.functions.contains_key(name.as_str()) {
            ("function", name.clone(), "a function".into())
        } else if condition::is_part(&name) {
            ("builtin", name.clone(), "a shell builtin".into())
        } else if let Some(path) = super::system::place(&name, cx) {
            ("file", path.clone(), path)
        } else {
            status = if cx.has('v') && !cx.process.flags.bash { 127 } else { 1 };
            if !is_short && !cx.has('t') {
                cx.err += &format!("{name}: not found\n");
            }
            continue;
        };
        cx.out += &match () {
            () if cx.has('t') => format!("{kind}\n"),
            () if is_short => format!("{short}\n"),
            () => format!("{name} is {long}\n"),
        };
    }
    Step::Done(status)
}
