//! Shell builtins that change variables, options or control flow.

use std::sync::Arc;

use base::{Duration, Str};

use super::{Cx, Step, condition};
use crate::expand::ProcessVariables;
use crate::parse::{CONNECT, command, compile};
use crate::process::{Value, Variable, Wait};
use crate::text::sum;
use crate::vm::signal_name;

/// Runs a builtin. Returns `None` for any other command.
pub(super) fn run(cx: &mut Cx<'_, '_>) -> Option<Step> {
    let first = cx.args.first().copied();
    let status = first.and_then(|text| text.parse().ok()).unwrap_or(cx.process.status);
    Some(match cx.name {
        "umask" if first.is_none() => {
            cx.out = "0022\n".into();
            Step::Done(0)
        }
        "ulimit" if cx.plain().is_empty() => {
            cx.out = if cx.has('n') { "1048576\n" } else { "unlimited\n" }.into();
            Step::Done(0)
        }
        ":" | "ulimit" | "umask" | "hash" | "times" | "disown" | "bg" | "enable" | "complete" => {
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
            cx.process.status = status;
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
        "cd" => {
            let to = match first {
                None | Some("--") => cx.process.get("HOME").unwrap_or_default(),
                Some("-") => cx.process.get("OLDPWD").unwrap_or_default(),
                Some(to) => to.into(),
            };
            match cx.process.change_dir(&to, cx.world) {
                Ok(()) => Step::Done(0),
                Err(why) => {
                    cx.err = why;
                    Step::Done(1)
                }
            }
        }
        "export" | "readonly" | "declare" | "typeset" | "local" => declare(cx),
        "unset" => {
            for name in cx.plain() {
                let functions = Arc::make_mut(&mut cx.process.functions);
                if functions.remove(name.as_str()).is_none() {
                    let (name, key) = name.split_once('[').unwrap_or((&name, ""));
                    let mut list = cx.process.elements(name);
                    list.retain(|(index, _)| *index != key.trim_end_matches(']'));
                    let gone = if key.is_empty() { Value::Gone } else { Value::List(list) };
                    let var = Variable { value: gone, exported: false, map: false };
                    Arc::make_mut(&mut cx.process.vars).insert(name.into(), var);
                }
            }
            Step::Done(0)
        }
        "shift" => {
            let count = first.and_then(|n| n.parse().ok()).unwrap_or(1usize);
            let args = &mut cx.process.args;
            let enough = count <= args.len();
            args.drain(..count.min(args.len()));
            Step::Done(i32::from(!enough))
        }
        "set" => set(cx),
        "shopt" => super::options::shopt(cx),
        "let" => {
            let values = cx.args.iter().map(|text| sum(text, &mut ProcessVariables(cx.process)));
            Step::Done(i32::from(values.last().unwrap_or(0) == 0))
        }
        "trap" => trap(cx),
        "wait" => {
            let pid = first.and_then(|pid| pid.trim_start_matches('%').parse().ok());
            let job = cx.process.job;
            cx.process.wait =
                Wait::Jobs(pid.map(|pid| if pid < 64 && job > pid { job } else { pid }));
            Step::RunsForever
        }
        "read" => read(cx),
        "mapfile" | "readarray" => {
            if !cx.running.ended {
                return Some(Step::More);
            }
            let lines = cx.running.input.lines().enumerate();
            let list = lines.map(|(i, line)| (i.to_string().into(), line.into())).collect();
            let name = cx.plain().pop().unwrap_or("MAPFILE".into());
            cx.process.put(&name, Value::List(list));
            Step::Done(0)
        }
        "getopts" => options(cx),
        "alias" => {
            for word in cx.args.clone() {
                if let Some((name, text)) = word.split_once('=') {
                    Arc::make_mut(&mut cx.process.aliases).insert(name.into(), text.into());
                }
            }
            if cx.args.is_empty() {
                for (name, text) in cx.process.aliases.iter() {
                    cx.out += &format!("{name}='{text}'\n");
                }
            }
            Step::Done(0)
        }
        "unalias" => {
            for name in &cx.args {
                Arc::make_mut(&mut cx.process.aliases).remove(*name);
            }
            Step::Done(0)
        }
        "type" => kinds(cx),
        "command" | "builtin" => match first {
            Some("-v" | "-V") => kinds(cx),
            Some(_) => Step::Becomes(cx.args.iter().map(|arg| arg.to_string()).collect()),
            None => Step::Done(0),
        },
        _ => return None,
    })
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
            let mut args = cx.process.args.clone();
            if cx.name != "eval" && cx.args.len() > 1 {
                args = cx.args[1..].iter().map(|arg| Str::from(*arg)).collect();
            }
            cx.process.enter(script, 0, args, false);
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

fn declare(cx: &mut Cx<'_, '_>) -> Step {
    let names = cx.plain();
    let map = cx.has('A');
    for name in &names {
        if cx.name == "export" {
            cx.process.export(name);
        } else if cx.name != "readonly" {
            cx.process.localize(name);
            let value = if map || cx.has('a') { Value::List(Vec::new()) } else { Value::Gone };
            let var = Variable { value, exported: cx.has('x'), map };
            Arc::make_mut(&mut cx.process.vars).insert(name.as_str().into(), var);
        }
    }
    if cx.args.is_empty() || cx.args == ["-p"] {
        let all = cx.process.environment();
        cx.out =
            all.iter().map(|(name, value)| format!("{} {name}='{value}'\n", cx.name)).collect();
    }
    Step::Done(0)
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
    let Some((command, signals)) = cx.args.split_first() else {
        let traps = cx.process.traps.iter();
        cx.out = traps.map(|(name, command)| format!("trap -- '{command}' {name}\n")).collect();
        return Step::Done(0);
    };
    // A signal without a command resets the trap to the default action.
    let (command, signals) = match signals {
        [] => ("-", &cx.args[..]),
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

fn read(cx: &mut Cx<'_, '_>) -> Step {
    let (mut names, mut stream, mut list, mut raw, mut wait) = (Vec::new(), 0, false, false, None);
    let mut prompt = "";
    let mut args = cx.args.iter().copied();
    while let Some(arg) = args.next() {
        let Some(flags) = arg.strip_prefix('-') else {
            names.push(arg.to_string());
            continue;
        };
        raw |= flags.contains('r');
        list |= flags.contains('a');
        match flags.chars().last() {
            Some('p') => prompt = args.next().unwrap_or_default(),
            Some('t') => wait = args.next().and_then(|text| text.parse::<f64>().ok()),
            Some('u') => stream = args.next().and_then(|text| text.parse().ok()).unwrap_or(0),
            Some('n' | 'd' | 'N') => drop(args.next()),
            _ => {}
        }
    }
    if !cx.running.ended {
        if cx.running.state == 0 {
            cx.running.state = 1;
            if cx.process.flags.tty {
                cx.err = prompt.to_string();
            }
        } else if let Some(seconds) = wait {
            return Step::Later(Duration::micros((seconds.clamp(0.0, 1e10) * 1e6) as i64), 142);
        }
        return Step::Line(stream);
    }
    let text = std::mem::take(&mut cx.running.input);
    let status = i32::from(!text.ends_with('\n'));
    let mut line = text.trim_end_matches('\n').to_string();
    if !raw {
        line = line.replace('\\', "");
    }
    let separators = cx.process.get("IFS").unwrap_or(base::lit!(" \t\n"));
    let blank = |c: char| separators.contains(c) && c.is_whitespace();
    let mut rest = line.trim_matches(blank);
    let mut cut = || {
        let end = rest.find(|c| separators.contains(c)).unwrap_or(rest.len());
        let field = &rest[..end];
        let mut after = rest[end..].trim_start_matches(blank);
        if let Some(c) = after.chars().next().filter(|c| separators.contains(*c)) {
            after = after[c.len_utf8()..].trim_start_matches(blank);
        }
        let before = std::mem::replace(&mut rest, after);
        (field, before)
    };
    if list {
        let mut values = Vec::new();
        while let (field, before) = cut()
            && !before.is_empty()
        {
            values.push((values.len().to_string().into(), field.into()));
        }
        cx.process.put(names.first().map_or("REPLY", String::as_str), Value::List(values));
        return Step::Done(status);
    }
    if names.is_empty() {
        cx.process.set("REPLY", line);
        return Step::Done(status);
    }
    for (i, name) in names.iter().enumerate() {
        let (field, before) = cut();
        cx.process.set(name, if i + 1 == names.len() { before } else { field });
    }
    Step::Done(status)
}

fn options(cx: &mut Cx<'_, '_>) -> Step {
    let [form, name, given @ ..] = cx.args.as_slice() else { return Step::Done(2) };
    let given: Vec<Str> = match given {
        [] => cx.process.args.clone(),
        given => given.iter().map(|arg| Str::from(*arg)).collect(),
    };
    let number = |text: Option<Str>| text.and_then(|n| n.parse::<usize>().ok());
    let at = number(cx.process.get("OPTIND")).unwrap_or(1).max(1);
    let inner = number(cx.process.get("OPTPOS")).unwrap_or(1).max(1);
    let word = given.get(at - 1).filter(|word| word.starts_with('-') && word.len() > 1);
    let Some(letter) = word.filter(|w| *w != "--").and_then(|word| word.chars().nth(inner)) else {
        cx.process.set(name, "?");
        return Step::Done(1);
    };
    let word = word.cloned().unwrap_or_default();
    let rest: String = word.chars().skip(inner + 1).collect();
    let known = form.trim_start_matches(':').find(letter);
    let takes = known.is_some_and(|_| form.contains(&format!("{letter}:")));
    let (mut next, mut position) = if rest.is_empty() { (at + 1, 1) } else { (at, inner + 1) };
    if takes {
        let value = if rest.is_empty() {
            next += 1;
            given.get(at).cloned().unwrap_or_default()
        } else {
            next = at + 1;
            rest.into()
        };
        position = 1;
        cx.process.set("OPTARG", value);
    }
    if known.is_none() && !form.starts_with(':') {
        cx.err = format!("sh: illegal option -{letter}\n");
    }
    cx.process.set(name, if known.is_some() { letter.to_string() } else { "?".into() });
    cx.process.set("OPTIND", next.to_string());
    cx.process.set("OPTPOS", position.to_string());
    Step::Done(0)
}

/// Implements `type` and `command -v`.
fn kinds(cx: &mut Cx<'_, '_>) -> Step {
    let short = cx.name == "command";
    let mut status = 0;
    for name in cx.plain() {
        let word = if cx.process.functions.contains_key(name.as_str()) {
            if short { name.clone() } else { format!("{name} is a function") }
        } else if condition::is_part(&name) {
            if short { name.clone() } else { format!("{name} is a shell builtin") }
        } else if let Some(path) = super::system::place(&name, cx) {
            if short { path } else { format!("{name} is {path}") }
        } else {
            status = if short { 127 } else { 1 };
            if !short {
                cx.err += &format!("{name}: not found\n");
            }
            continue;
        };
        cx.out += &format!("{word}\n");
    }
    Step::Done(status)
}
