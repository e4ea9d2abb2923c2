//! Commands for the user, host and environment, and wrappers that run other commands.

use std::sync::Arc;

use base::{Duration, Str};

use super::{Cx, Step, is_shell, knows, script};
use crate::files::{MISSING, Mount, Root};
use crate::parse::command;
use crate::vm::{number, signal_name};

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
    let (mut uid, mut gid, mut others) = (user.uid, user.gid, user.groups.as_slice());
    if let Some(name) = cx.plain().pop() {
        let text = cx.world.files.read("/etc/passwd").unwrap_or_default();
        let ids = text.lines().find_map(|line| match line.split(':').collect::<Vec<_>>()[..] {
            [known, _, uid, gid, ..] if name == known || name == uid => {
                uid.parse().ok().zip(gid.parse().ok())
            }
            _ => None,
        });
        let Some(ids) = ids else {
            cx.err = format!("{}: unknown user {name}\n", cx.name);
            return Step::Done(1);
        };
        ((uid, gid), others) = (ids, &[]);
    }
    let mut groups = vec![gid];
    groups.extend(others.iter().copied().filter(|group| *group != gid));
    let name = |cx: &Cx<'_, '_>, file: &str, id: u32| {
        let name = cx.name_of(file, id);
        (name != id.to_string()).then_some(name)
    };
    let shown = |cx: &Cx<'_, '_>, file: &str, id: u32| match name(cx, file, id) {
        Some(name) => format!("{id}({name})"),
        None => id.to_string(),
    };
    let named = cx.name != "id" || cx.has('n');
    let format_id = |cx: &Cx<'_, '_>, file: &str, id: u32| {
        if named { name(cx, file, id).unwrap_or(id.to_string()) } else { id.to_string() }
    };
    cx.out = if cx.name == "groups" || cx.has('G') {
        groups.iter().map(|id| format_id(cx, "/etc/group", *id)).collect::<Vec<_>>().join(" ")
    } else if cx.name == "whoami" || cx.has('u') {
        if cx.name == "whoami" && name(cx, "/etc/passwd", uid).is_none() {
            cx.err = format!("whoami: unknown uid {uid}\n");
            return Step::Done(1);
        }
        format_id(cx, "/etc/passwd", uid)
    } else if cx.has('g') {
        format_id(cx, "/etc/group", gid)
    } else {
        let all: Vec<String> = groups.iter().map(|id| shown(cx, "/etc/group", *id)).collect();
        let (user, group) = (shown(cx, "/etc/passwd", uid), shown(cx, "/etc/group", gid));
        format!("uid={user} gid={group} groups={}", all.join(","))
    };
    cx.out.push('\n');
    Step::Done(0)
}

pub(super) fn hostname(cx: &mut Cx<'_, '_>) -> Step {
    if !cx.options.words.is_empty() {
        cx.err = "hostname: sethostname: Operation not permitted\n".into();
        return Step::Done(1);
    }
    cx.out = match cx.options.flags.last().map(|(letter, _)| letter) {
        Some('s') => format!("{}\n", cx.world.hostname().split('.').next().unwrap_or_default()),
        Some('i' | 'I') => {
            let hosts = cx.world.files.read("/etc/hosts").unwrap_or_default();
            let has_hostname =
                |line: &&str| line.split_whitespace().skip(1).any(|n| n == cx.world.hostname());
            let line = hosts.lines().find(has_hostname).unwrap_or_default();
            format!("{}\n", line.split_whitespace().next().unwrap_or_default())
        }
        // The FQDN is the first name on the hostname's line in `/etc/hosts`.
        Some('f' | 'd') => {
            let hosts = cx.world.files.read("/etc/hosts").unwrap_or_default();
            let mut lines = hosts.lines().map(|line| line.split_whitespace().skip(1));
            let line = lines.find(|names| names.clone().any(|name| name == cx.world.hostname()));
            let name = line.and_then(|mut names| names.next()).unwrap_or(cx.world.hostname());
            let domain = name.split_once('.').map_or("", |(_, domain)| domain);
            format!("{}\n", if cx.has('d') { domain } else { name })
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
        ('p', "unknown"),
        ('i', "unknown"),
        ('o', "GNU/Linux"),
    ];
    let all = cx.has('a');
    let wanted = |(flag, word): &&(char, &str)| {
        all && *word != "unknown" || cx.has(*flag) || cx.args.is_empty() && *flag == 's'
    };
    let words: Vec<&str> = parts.iter().filter(wanted).map(|(_, word)| *word).collect();
    cx.out = format!("{}\n", words.join(" "));
    Step::Done(0)
}

pub(super) fn pwd(cx: &mut Cx<'_, '_>) -> Step {
    let path = if cx.has('P') {
        cx.world.files.real_path(&cx.process.cwd)
    } else {
        cx.process.cwd.to_string()
    };
    cx.out = format!("{path}\n");
    Step::Done(0)
}

/// Implements `env` and `printenv`. Given a command, `env` runs it in the modified environment.
pub(super) fn env(cx: &mut Cx<'_, '_>) -> Step {
    let (mut all, end) = (cx.process.environment(), if cx.has('0') { '\0' } else { '\n' });
    let mut words = cx.plain().into_iter().peekable();
    if cx.name == "printenv" && words.peek().is_some() {
        let values: Vec<Option<&Str>> = words.map(|name| all.get(name.as_str())).collect();
        cx.out = values.iter().flatten().map(|value| format!("{value}{end}")).collect();
        return Step::Done(i32::from(values.contains(&None)));
    }
    let is_unset = |name: &&Str| cx.has('i') || cx.options.values('u').any(|unset| **name == unset);
    let unset: Vec<Str> = all.keys().filter(is_unset).cloned().collect();
    cx.running.vars.retain(|(name, _)| !unset.contains(name));
    all.retain(|name, _| !unset.contains(name));
    cx.running.unset.extend(unset);
    while let Some((name, value)) = words.peek().and_then(|word| word.split_once('=')) {
        cx.running.vars.push((name.into(), value.into()));
        words.next();
    }
    if words.peek().is_some() {
        return Step::Becomes(words.collect());
    }
    all.extend(cx.running.vars.iter().cloned());
    cx.out = all.iter().map(|(name, value)| format!("{name}={value}{end}")).collect();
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
    let mut at = 0;
    while cx.name == "sudo"
        && let Some((name, value)) = cx.options.words.get(at).and_then(|arg| arg.split_once('='))
    {
        cx.running.vars.push((name.into(), value.into()));
        at += 1;
    }
    match cx.options.words.get(at..) {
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
    let mut args = cx.options.words.iter().copied();
    let time = args.next().and_then(parse_duration);
    let words: Vec<&str> = args.collect();
    match time {
        Some(time) if !words.is_empty() => {
            let signal =
                cx.options.value('s').and_then(signal_name).map_or(15, |name| number(&name));
            let is_gnu =
                cx.world.host.lacks("busybox", &cx.world.files) || !cx.world.host.ends_when_full();
            let reports_signal = signal == 9 || cx.options.long("preserve-status").next().is_some();
            let status = if is_gnu && !reports_signal { 124 } else { 128 + signal };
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
    let (host, files) = (&*cx.world.host, &cx.world.files);
    let there =
        (knows(name) || host.knows(name) || host.provides(name, files)) && !host.lacks(name, files);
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
