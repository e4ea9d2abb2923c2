//! Commands for the user, host and environment, and wrappers that run other commands.

use std::sync::Arc;

use base::{Duration, Str};

use super::{Cx, Step, commands, is_shell, knows, script};
use crate::files::{MISSING, Mount, Root};
use crate::parse::command;

/// About 300 years.
const SLEEP_MICROS_MAX: i64 = 10_000_000_000_000_000;

pub(super) fn sleep(cx: &mut Cx<'_, '_>) -> Step {
    let mut total = Duration::ZERO;
    for arg in cx.args.clone() {
        match parse_duration(arg) {
            Some(time) => total = Duration(total.0.saturating_add(time.0).min(SLEEP_MICROS_MAX)),
            None if matches!(arg, "infinity" | "inf") => return Step::RunsForever,
            None => {
                cx.err = format!("sleep: invalid number '{arg}'\n");
                return Step::Done(1);
            }
        }
    }
    if cx.args.is_empty() {
        cx.err = "BusyBox v1.37.0 multi-call binary.\n\nUsage: sleep [N]...\n".into();
        return Step::Done(1);
    }
    Step::Later(total, 0)
}

/// Parses a duration such as `1.5`, `10s`, `5m` or `1d`.
fn parse_duration(text: &str) -> Option<Duration> {
    let end = text.find(|c: char| c.is_ascii_alphabetic()).unwrap_or(text.len());
    let scale = match &text[end..] {
        "" | "s" => 1.0,
        "m" => 60.0,
        "h" => 3_600.0,
        "d" => 86_400.0,
        _ => return None,
    };
    let number = text[..end].parse::<f64>().ok()?;
    Some(Duration::micros(((number * scale).clamp(0.0, 1e10) * 1e6) as i64))
}

pub(super) fn id(cx: &mut Cx<'_, '_>) -> Step {
    let user = cx.world.files.user;
    let (uid, gid) = (user.uid, user.gid);
    let mut groups = vec![gid];
    groups.extend(user.groups.iter().copied().filter(|group| *group != gid));
    let name = |cx: &Cx<'_, '_>, file: &str, id: u32| {
        let name = cx.name_of(file, id);
        (name != id.to_string()).then_some(name)
    };
    let shown = |cx: &Cx<'_, '_>, file: &str, id: u32| match name(cx, file, id) {
        Some(name) => format!("{id}({name})"),
        None => id.to_string(),
    };
    let named = cx.name != "id" || cx.has('n');
    let one = |cx: &Cx<'_, '_>, file: &str, id: u32| {
        if named { name(cx, file, id).unwrap_or(id.to_string()) } else { id.to_string() }
    };
    cx.out = if cx.name == "groups" || cx.has('G') {
        groups.iter().map(|id| one(cx, "/etc/group", *id)).collect::<Vec<_>>().join(" ")
    } else if cx.name == "whoami" || cx.has('u') {
        if cx.name == "whoami" && name(cx, "/etc/passwd", uid).is_none() {
            cx.err = format!("whoami: unknown uid {uid}\n");
            return Step::Done(1);
        }
        one(cx, "/etc/passwd", uid)
    } else if cx.has('g') {
        one(cx, "/etc/group", gid)
    } else {
        let all: Vec<String> = groups.iter().map(|id| shown(cx, "/etc/group", *id)).collect();
        let (user, group) = (shown(cx, "/etc/passwd", uid), shown(cx, "/etc/group", gid));
        format!("uid={user} gid={group} groups={}", all.join(","))
    };
    cx.out.push('\n');
    Step::Done(0)
}

pub(super) fn hostname(cx: &mut Cx<'_, '_>) -> Step {
    cx.out = match cx.args.first() {
        Some(&"-i" | &"-I") => {
            let hosts = cx.world.files.read("/etc/hosts").unwrap_or_default();
            let has_hostname =
                |line: &&str| line.split_whitespace().skip(1).any(|n| n == cx.world.hostname());
            let line = hosts.lines().find(has_hostname).unwrap_or_default();
            format!("{}\n", line.split_whitespace().next().unwrap_or_default())
        }
        // The FQDN is the first name on the hostname's line in `/etc/hosts`.
        Some(&"-f" | &"--fqdn") => {
            let hosts = cx.world.files.read("/etc/hosts").unwrap_or_default();
            let mut lines = hosts.lines().map(|line| line.split_whitespace().skip(1));
            let line = lines.find(|names| names.clone().any(|name| name == cx.world.hostname()));
            let name = line.and_then(|mut names| names.next());
            format!("{}\n", name.unwrap_or(cx.world.hostname()))
        }
        _ => format!("{}\n", cx.world.hostname()),
    };
    Step::Done(0)
}

pub(super) fn uname(cx: &mut Cx<'_, '_>) -> Step {
    let (host, kernel) = (cx.world.hostname(), "6.1.0-generic");
    let parts = [
        ('s', "Linux"),
        ('n', host),
        ('r', kernel),
        ('v', "#1 SMP PREEMPT_DYNAMIC"),
        ('m', "x86_64"),
        ('o', "GNU/Linux"),
    ];
    let all = cx.has('a');
    let wanted =
        |(flag, _): &&(char, &str)| all || cx.has(*flag) || cx.args.is_empty() && *flag == 's';
    let words: Vec<&str> = parts.iter().filter(wanted).map(|(_, word)| *word).collect();
    cx.out = format!("{}\n", words.join(" "));
    Step::Done(0)
}

pub(super) fn pwd(cx: &mut Cx<'_, '_>) -> Step {
    cx.out = format!("{}\n", cx.process.cwd);
    Step::Done(0)
}

/// Implements `env` and `printenv`. Given a command, `env` runs it in the modified environment.
pub(super) fn env(cx: &mut Cx<'_, '_>) -> Step {
    let all = cx.process.environment();
    if cx.name == "printenv" && !cx.args.is_empty() {
        for name in &cx.args {
            match all.get(*name) {
                Some(value) => cx.out += &format!("{value}\n"),
                None => cx.running.state = 1,
            }
        }
        return Step::Done(cx.running.state as i32);
    }
    let mut args = cx.args.iter().copied().peekable();
    while let Some(arg) = args.next_if(|arg| arg.starts_with('-') || arg.contains('=')) {
        match arg.split_once('=') {
            Some((name, value)) => cx.running.vars.push((name.into(), value.into())),
            None if arg == "-u" => drop(args.next()),
            None => {}
        }
    }
    if args.peek().is_some() {
        return Step::Becomes(args.map(str::to_string).collect());
    }
    let mut all = all;
    all.extend(cx.running.vars.iter().cloned());
    cx.out = all.iter().map(|(name, value)| format!("{name}={value}\n")).collect();
    Step::Done(0)
}

/// Implements `envsubst`. An argument limits the substitution to the variables that it names.
pub(super) fn envsubst(cx: &mut Cx<'_, '_>) -> Step {
    if !cx.running.ended {
        return Step::More;
    }
    let all = cx.process.environment();
    let wanted = |name: &str| {
        let among =
            |list: &&str| list.split('$').filter_map(variable).any(|listed| listed.0 == name);
        cx.args.first().is_none_or(among)
    };
    let mut parts = cx.running.input.split('$');
    let mut out = parts.next().unwrap_or_default().to_string();
    for part in parts {
        match variable(part).filter(|(name, _)| wanted(name)) {
            Some((name, rest)) => out.extend([all.get(name).map_or("", Str::as_str), rest]),
            None => out.extend(["$", part]),
        }
    }
    cx.out = out;
    Step::Done(0)
}

/// Splits the text after a `$` into the variable name and the rest.
fn variable(text: &str) -> Option<(&str, &str)> {
    let inner = text.strip_prefix('{').unwrap_or(text);
    let end = inner.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(inner.len());
    let (name, rest) = inner.split_at(end);
    let rest = if inner.len() < text.len() { rest.strip_prefix('}')? } else { rest };
    name.starts_with(|c: char| !c.is_ascii_digit()).then_some((name, rest))
}

/// Implements wrappers such as `nohup` and `sudo`, which just run their arguments.
pub(super) fn instead(cx: &mut Cx<'_, '_>) -> Step {
    let takes = |flag: &str| matches!(flag, "-n" | "-u" | "-g");
    let mut at = 0;
    while cx.args.get(at).is_some_and(|arg| arg.starts_with('-')) {
        at += 1 + usize::from(takes(cx.args[at]));
    }
    while cx.name == "sudo"
        && let Some((name, value)) = cx.args.get(at).and_then(|arg| arg.split_once('='))
    {
        cx.running.vars.push((name.into(), value.into()));
        at += 1;
    }
    match cx.args.get(at..) {
        Some(rest) if !rest.is_empty() => {
            Step::Becomes(rest.iter().map(|arg| arg.to_string()).collect())
        }
        _ if cx.name == "sudo" && cx.world.files.root.is_some() && (cx.has('i') || cx.has('s')) => {
            Step::Becomes(vec!["bash".into()])
        }
        _ => Step::Done(1),
    }
}

/// Implements `chroot`, for directories in a volume.
pub(super) fn chroot(cx: &mut Cx<'_, '_>) -> Step {
    let Some((directory, words)) =
        cx.args.split_first().filter(|(first, _)| !first.starts_with('-'))
    else {
        cx.err = "Usage: chroot NEWROOT [PROG ARGS]\n".into();
        return Step::Done(1);
    };
    let (files, path) = (&cx.world.files, cx.path(directory));
    let mount = match files.mounted(&path) {
        _ if !files.is_dir(&path) => Err(MISSING),
        _ if files.user.uid != 0 => Err("Operation not permitted"),
        None => Err("the simulator supports this only for a directory in a volume"),
        Some((mount, inner)) => {
            Ok(Mount { path: Str::new(), sub_path: inner.into(), ..mount.clone() })
        }
    };
    match mount {
        Ok(mount) => {
            let hostname = cx.world.hostname().into();
            cx.running.root = Some(Arc::new(Root { mount, hostname, is_login: false }));
            match words {
                [] => Step::Becomes(vec!["sh".into()]),
                words => Step::Child(command(words), Vec::new(), None),
            }
        }
        Err(why) => {
            cx.err = format!("chroot: can't change root directory to '{directory}': {why}\n");
            Step::Done(1)
        }
    }
}

pub(super) fn timeout(cx: &mut Cx<'_, '_>) -> Step {
    let mut args = cx.args.iter().copied().peekable();
    while let Some(flag) = args.next_if(|arg| arg.starts_with('-')) {
        if matches!(flag, "-s" | "-k" | "--signal" | "--kill-after") {
            args.next();
        }
    }
    let time = args.next().and_then(parse_duration);
    let words: Vec<&str> = args.collect();
    match time {
        Some(time) if !words.is_empty() => {
            let status = if cx.world.host.lacks("busybox", &cx.world.files) { 124 } else { 143 };
            Step::Child(command(&words), Vec::new(), Some((time, status)))
        }
        _ => {
            cx.err = "Usage: timeout [-s SIG] SECS PROG ARGS\n".into();
            Step::Done(1)
        }
    }
}

/// Returns the path of a program, as `which` does.
pub(super) fn place(name: &str, cx: &Cx<'_, '_>) -> Option<String> {
    let directories = ["/usr/local/bin", "/usr/bin", "/bin", "/usr/sbin", "/sbin"];
    let lies = |dir: &&&str| cx.world.files.node(&format!("{dir}/{name}")).is_some();
    if let Some(dir) = directories.iter().find(lies) {
        return Some(format!("{dir}/{name}"));
    }
    let there =
        (knows(name) || cx.world.host.knows(name)) && !cx.world.host.lacks(name, &cx.world.files);
    let dir = if is_shell(name) || script(name).is_none() && name.len() < 6 {
        "/bin"
    } else {
        "/usr/bin"
    };
    there.then(|| format!("{dir}/{name}"))
}

pub(super) fn which(cx: &mut Cx<'_, '_>) -> Step {
    let mut status = 0;
    for name in cx.plain() {
        match place(&name, cx) {
            Some(path) => cx.out += &format!("{path}\n"),
            None => status = 1,
        }
    }
    Step::Done(status)
}

pub(super) fn xargs(cx: &mut Cx<'_, '_>) -> Step {
    if !cx.running.ended {
        return Step::More;
    }
    let (mut count, mut mark, mut cut) = (usize::MAX, None, None);
    let mut quiet = false;
    let mut args = cx.args.iter().copied().peekable();
    while let Some(flag) = args.next_if(|arg| arg.starts_with('-')) {
        let mut value = |at: usize| match flag.get(at..) {
            Some(rest) if !rest.is_empty() => rest.to_string(),
            _ => args.next().unwrap_or_default().to_string(),
        };
        match flag.get(..2) {
            Some("-n" | "-L") => count = value(2).parse().unwrap_or(1).max(1),
            Some("-I") => mark = Some(value(2)),
            Some("-d") => cut = crate::tools::unescape(&value(2)).chars().next(),
            Some("-P" | "-s") => drop(value(2)),
            Some("-0") => cut = Some('\0'),
            Some("-r") => quiet = true,
            _ => {}
        }
    }
    let mut line: Vec<String> = args.map(str::to_string).collect();
    if line.is_empty() {
        line.push("echo".into());
    }
    let text = std::mem::take(&mut cx.running.input);
    let items: Vec<String> = match (cut, &mark) {
        (Some(c), _) => text.trim_end_matches([c, '\n']).split(c).map(str::to_string).collect(),
        (None, Some(_)) => text.lines().map(|line| line.trim().to_string()).collect(),
        (None, None) => words(&text),
    };
    let items: Vec<String> = items.into_iter().filter(|item| !item.is_empty()).collect();
    let lists: Vec<Vec<String>> = match mark {
        Some(mark) => items
            .iter()
            .map(|item| line.iter().map(|word| word.replace(&mark, item)).collect())
            .collect(),
        None if items.is_empty() && !quiet => vec![line],
        None => {
            let groups = items.chunks(count.min(items.len().max(1)));
            groups.map(|group| line.iter().chain(group).cloned().collect()).collect()
        }
    };
    if lists.is_empty() {
        return Step::Done(0);
    }
    Step::Child(commands(&lists), Vec::<Str>::new(), None)
}

/// Splits text into words and removes their quotes.
fn words(text: &str) -> Vec<String> {
    let (mut out, mut open, mut quote) = (Vec::new(), None::<String>, None);
    for c in text.chars() {
        match quote {
            Some(q) if q == c => quote = None,
            None if matches!(c, '\'' | '"') => {
                quote = Some(c);
                open.get_or_insert_default();
            }
            None if c.is_whitespace() => out.extend(open.take()),
            _ => open.get_or_insert_default().push(c),
        }
    }
    out.extend(open);
    out
}
