//! Commands for files and directories.

use base::Duration;

use super::listing::human;
use super::{Cx, Step};
use crate::files::{Kind, MISSING, Node};
use crate::guess::Basis;

type Did = Result<(), &'static str>;

/// Runs an operation on each path and reports the failures.
fn each(
    cx: &mut Cx<'_, '_>,
    paths: &[String],
    mut act: impl FnMut(&mut Cx<'_, '_>, &str) -> Did,
) -> Step {
    if paths.is_empty() {
        cx.err = format!("{}: missing operand\n", cx.name);
        return Step::Done(1);
    }
    for path in paths {
        let full = cx.path(path);
        if let Err(why) = act(cx, &full) {
            cx.world.files.fail(&full, why);
            let text = match cx.name {
                "mkdir" => format!("mkdir: can't create directory '{path}': {why}\n"),
                "rm" => format!("rm: can't remove '{path}': {why}\n"),
                name => format!("{name}: {path}: {why}\n"),
            };
            cx.err += &text;
        } else {
            match cx.name {
                "mkdir" => cx.verbose(format_args!("mkdir: created directory '{path}'")),
                "rm" => cx.verbose(format_args!("removed '{path}'")),
                "chmod" => cx.verbose(format_args!("mode of '{path}' changed")),
                _ => cx.verbose(format_args!("changed ownership of '{path}'")),
            }
        }
    }
    cx.ended()
}

pub(super) fn touch(cx: &mut Cx<'_, '_>) -> Step {
    let Some(time) = super::output::chosen_time(cx) else { return Step::Done(1) };
    let paths = cx.plain();
    each(cx, &paths, |cx, path| {
        match cx.world.files.node(path) {
            None if cx.has('c') => return Ok(()),
            Some(node) if node.is_dir() => {}
            _ => cx.world.files.write(path, "", true)?,
        }
        if time == cx.world.now {
            Ok(())
        } else {
            cx.world.files.change(path, |node| node.time = time)
        }
    })
}

/// Implements the `umask` builtin. A symbolic mask names the permissions to keep.
pub(super) fn umask(cx: &mut Cx<'_, '_>) -> Step {
    let Some(text) = cx.plain().pop() else {
        cx.out = format!("{:04o}\n", cx.process.umask);
        return Step::Done(0);
    };
    let symbolic = || changed_mode(&text, !cx.process.umask & 0o777, true).map(|mode| !mode);
    match u16::from_str_radix(&text, 8).ok().or_else(symbolic) {
        Some(mask) => (cx.process.umask, cx.world.files.umask) = (mask & 0o777, mask & 0o777),
        None => cx.fail(&text, "invalid mode"),
    }
    cx.ended()
}

pub(super) fn mkdir(cx: &mut Cx<'_, '_>) -> Step {
    let default = 0o777 & !cx.process.umask;
    let (parents, paths) = (cx.has('p'), cx.plain());
    let Some(mode) = cx.value('m').map_or(Some(default), |mode| changed_mode(&mode, 0o777, true))
    else {
        cx.err = "mkdir: invalid mode\n".into();
        return Step::Done(1);
    };
    each(cx, &paths, |cx, path| {
        if !parents {
            return cx.world.files.make(path, Kind::Dir, mode);
        }
        for (end, _) in path.match_indices('/').skip(1).chain([(path.len(), "")]) {
            match cx.world.files.node(&path[..end]) {
                Some(node) if node.is_dir() => {}
                Some(_) => return Err("File exists"),
                None => cx.world.files.make(
                    &path[..end],
                    Kind::Dir,
                    if end == path.len() { mode } else { default },
                )?,
            }
        }
        Ok(())
    })
}

pub(super) fn rm(cx: &mut Cx<'_, '_>) -> Step {
    let (deep, force, dirs) = (cx.has('r') || cx.has('R'), cx.has('f'), cx.name == "rmdir");
    let paths = cx.plain();
    if paths.is_empty() && force {
        return Step::Done(0);
    }
    each(cx, &paths, |cx, path| {
        let Some(node) = cx.world.files.link(path) else {
            return if force { Ok(()) } else { Err(MISSING) };
        };
        if dirs && !node.is_dir() {
            return Err("Not a directory");
        }
        let dirs = dirs || cx.has('d') && !deep;
        if dirs && !cx.world.files.list(path).is_empty() {
            return Err("Directory not empty");
        }
        if node.is_dir() && !deep && !dirs {
            return Err("Is a directory");
        }
        cx.world.files.remove(path)
    })
}

/// Returns a path and all its descendants, the path itself first.
pub(super) fn below(cx: &Cx<'_, '_>, path: &str) -> Vec<(String, Node)> {
    walk(cx, path, false, false)
}

/// Like [`below`], but follows a symlink at the path itself or at every level.
pub(super) fn walk(
    cx: &Cx<'_, '_>,
    path: &str,
    follows_first: bool,
    follows_all: bool,
) -> Vec<(String, Node)> {
    let (files, mut found) = (&cx.world.files, Vec::new());
    let mut work = vec![path.to_string()];
    while let Some(path) = work.pop() {
        let follows = follows_all || follows_first && found.is_empty();
        let target = follows.then(|| files.node(&path)).flatten();
        let Some(node) = target.or_else(|| files.link(&path)).or_else(|| files.node(&path)) else {
            continue;
        };
        if node.is_dir() && found.len() < 20_000 {
            let glue = if path.ends_with('/') { "" } else { "/" };
            let names = files.list(&files.real_path(&path));
            work.extend(names.iter().rev().map(|name| format!("{path}{glue}{name}")));
        }
        found.push((path, node));
    }
    found
}

pub(super) fn link(cx: &mut Cx<'_, '_>) -> Step {
    let (symbolic, force) = (cx.has('s'), cx.has('f'));
    let [from, to] = match cx.plain().as_slice() {
        [from] => [from.clone(), from.rsplit('/').next().unwrap_or_default().to_string()],
        [from, to] => [from.clone(), to.clone()],
        _ => {
            cx.err = "Usage: ln [OPTIONS] TARGET [LINK]\n".into();
            return Step::Done(1);
        }
    };
    let mut place = cx.path(&to);
    let existing =
        if cx.has('n') { cx.world.files.link(&place) } else { cx.world.files.node(&place) };
    if existing.is_some_and(|node| node.is_dir()) && !cx.has('T') {
        place = format!("{place}/{}", from.rsplit('/').next().unwrap_or_default());
    }
    if force && cx.world.files.link(&place).is_some() {
        // If the removal fails, creating the link fails too and reports the error.
        let _ = cx.world.files.remove(&place);
    }
    let done = if symbolic {
        cx.world.files.make(&place, Kind::Link(from.as_str().into()), 0o777)
    } else {
        match cx.world.files.load(&cx.path(&from)) {
            Ok(text) => cx.world.files.write(&place, &text, false),
            Err(why) => Err(why),
        }
    };
    match done {
        Ok(()) => cx.verbose(format_args!("'{to}' -> '{from}'")),
        Err(why) => cx.fail(&to, why),
    }
    cx.ended()
}

/// Parses the arguments of `chmod` and `chown` into the mode or owner, and the paths.
fn changes(cx: &mut Cx<'_, '_>) -> Option<(String, Vec<String>)> {
    let (deep, mut words) = (cx.has('R'), cx.plain().into_iter());
    let Some(what) = words.next() else {
        cx.err = format!("{}: missing operand\n", cx.name);
        return None;
    };
    let paths: Vec<String> = words.collect();
    if !deep {
        return Some((what, paths));
    }
    // A path that doesn't exist stays in the list, so that it is reported.
    let all = |path: &String| {
        let inner = below(cx, &cx.path(path)).into_iter().skip(1);
        std::iter::once(path.clone()).chain(inner.map(|(path, _)| path))
    };
    Some((what, paths.iter().flat_map(all).collect()))
}

pub(super) fn chmod(cx: &mut Cx<'_, '_>) -> Step {
    let Some((mode, paths)) = changes(cx) else { return Step::Done(1) };
    if changed_mode(&mode, 0, false).is_none() {
        cx.err = format!("chmod: invalid mode '{mode}'\n");
        return Step::Done(1);
    }
    each(cx, &paths, |cx, path| {
        cx.world.files.change(path, |node| {
            node.mode = changed_mode(&mode, node.mode, node.is_dir()).unwrap_or(node.mode);
        })
    })
}

/// Applies a `chmod` mode such as `755`, `u+x,g-w`, `+x` or `a=rX`.
pub(super) fn changed_mode(text: &str, old: u16, dir: bool) -> Option<u16> {
    if let Ok(mode) = u16::from_str_radix(text, 8) {
        return Some(mode & 0o7777);
    }
    let mut mode = old;
    for part in text.split(',') {
        let at = part.find(['+', '-', '='])?;
        let (who, what) = part.split_at(at);
        let runs = dir || old & 0o111 != 0;
        let bits = what[1..].chars().try_fold(0, |bits, c| {
            Some(
                bits | match c {
                    'r' => 0o444,
                    'w' => 0o222,
                    'x' => 0o111,
                    'X' => {
                        if runs {
                            0o111
                        } else {
                            0
                        }
                    }
                    's' => 0o6000,
                    't' => 0o1000,
                    _ => return None,
                },
            )
        })?;
        let mask = who.chars().fold(if who.is_empty() { 0o7777 } else { 0 }, |mask, c| {
            mask | match c {
                'u' => 0o4700,
                'g' => 0o2070,
                'o' => 0o1007,
                _ => 0o7777,
            }
        });
        mode = match &what[..1] {
            "+" => mode | bits & mask,
            "-" => mode & !(bits & mask),
            _ => mode & !mask | bits & mask,
        };
    }
    Some(mode)
}

pub(super) fn chown(cx: &mut Cx<'_, '_>) -> Step {
    let Some((who, paths)) = changes(cx) else { return Step::Done(1) };
    let (user, group) = match who.split_once([':', '.']) {
        Some((user, group)) => (user, group),
        None if cx.name == "chgrp" => ("", who.as_str()),
        None => (who.as_str(), ""),
    };
    let number = |file: &str, name: &str| {
        let text = cx.world.files.read(file).unwrap_or_default();
        let line = text.lines().find(|line| line.split(':').next() == Some(name));
        let known = line.and_then(|line| line.split(':').nth(2)?.parse::<u32>().ok());
        known.or(name.parse().ok())
    };
    let (uid, gid) = (number("/etc/passwd", user), number("/etc/group", group));
    for (name, id, what) in [(user, uid, "user"), (group, gid, "group")] {
        if name.is_empty() || id.is_some() {
            continue;
        }
        if !cx.world.host.may_have_user(name) {
            cx.err = format!("{}: unknown {what} {name}\n", cx.name);
            return Step::Done(1);
        }

        // The ID isn't known, so the file keeps the one that it has.
        let guess = format!("the {what} {name}, whose ID the simulator doesn't know");
        cx.process.guesses.note(Basis::Guess(guess.into()));
    }

    each(cx, &paths, |cx, path| {
        // Only root can give a file away. Its owner can choose among their own groups.
        let caller = cx.world.files.user;
        let is_allowed = |node: Node| {
            let is_own_group =
                |gid| [node.gid, caller.gid].contains(&gid) || caller.groups.contains(&gid);
            uid.is_none_or(|uid| uid == node.uid) && gid.is_none_or(is_own_group)
        };
        if caller.uid != 0 && !cx.world.files.node(path).is_none_or(is_allowed) {
            return Err("Operation not permitted");
        }

        cx.world.files.change(path, |node| {
            node.uid = uid.unwrap_or(node.uid);
            node.gid = gid.unwrap_or(node.gid);
        })
    })
}

pub(super) fn readlink(cx: &mut Cx<'_, '_>) -> Step {
    let follows = cx.name == "realpath" || cx.has('f') || cx.has('e') || cx.has('m');
    let end = if cx.has('n') { "" } else { "\n" };
    for path in cx.plain() {
        let (files, full) = (&cx.world.files, cx.path(&path));
        match files.link(&full).map(|node| node.kind) {
            _ if cx.has('e') && files.node(&full).is_none() => return Step::Done(1),
            _ if follows => cx.out += &format!("{}{end}", files.real_path(&full)),
            Some(Kind::Link(to)) => cx.out += &format!("{to}{end}"),
            _ => return Step::Done(1),
        }
    }
    Step::Done(0)
}

pub(super) fn tee(cx: &mut Cx<'_, '_>) -> Step {
    const FAILED: i64 = 2;
    let append = cx.has('a') || cx.running.state > 0;
    cx.running.state = cx.running.state.max(1);
    let text = std::mem::take(&mut cx.running.input);
    for path in cx.plain() {
        let full = cx.path(&path);
        let done = match full.as_str() {
            "/dev/stdout" | "/dev/tty" => {
                cx.out += &text;
                continue;
            }
            "/dev/stderr" => {
                cx.err += &text;
                continue;
            }
            _ => cx.world.files.write(&full, &text, append),
        };
        if let Err(why) = done {
            cx.fail(&path, why);
            cx.running.state = FAILED;
        }
    }
    cx.out += &text;
    if cx.running.ended { Step::Done(i32::from(cx.running.state == FAILED)) } else { Step::More }
}

/// Parses a size such as `10M`, `1G` or `512`.
pub(super) fn bytes(text: &str) -> Option<u64> {
    let end = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    let shift = match text[end..].chars().next() {
        None | Some('c' | 'b') => 0,
        Some('k' | 'K') => 10,
        Some('m' | 'M') => 20,
        Some('g' | 'G') => 30,
        Some('t' | 'T') => 40,
        Some(_) => return None,
    };
    text[..end].parse::<u64>().ok()?.checked_mul(1 << shift)
}

pub(super) fn dd(cx: &mut Cx<'_, '_>) -> Step {
    let args = cx.args.clone();
    // The flags of `conv`, `iflag` and `oflag` that are accepted only affect caching.
    let is_known = |arg: &str| match arg.split_once('=') {
        Some(("conv" | "iflag" | "oflag", flags)) => flags.split(',').all(|flag| {
            ["fsync", "fdatasync", "direct", "dsync", "sync", "fullblock"].contains(&flag)
        }),
        other => {
            other.is_some_and(|(name, _)| ["if", "of", "bs", "count", "status"].contains(&name))
        }
    };
    if let Some(arg) = args.iter().find(|arg| !is_known(arg)) {
        cx.fail(arg, "invalid operand, or not supported in the simulator");
        return Step::Done(1);
    }
    let value = |name: &str| args.iter().find_map(|arg| arg.strip_prefix(name));
    let block = value("bs=").and_then(bytes).unwrap_or(512).max(1);
    let count = value("count=").and_then(|text| text.parse::<u64>().ok());
    let (from, to) = (value("if="), value("of="));
    let endless = matches!(from, Some("/dev/zero" | "/dev/urandom" | "/dev/random"));
    let text = match from {
        _ if endless => String::new(),
        Some(path) => match cx.load(path) {
            Ok(text) => text.to_string(),
            Err(why) => {
                cx.err = format!("dd: can't open '{path}': {why}\n");
                return Step::Done(1);
            }
        },
        None if !cx.running.ended => return Step::More,
        None => std::mem::take(&mut cx.running.input),
    };
    let total = match count {
        Some(count) if endless => count.saturating_mul(block),
        None if endless && to == Some("/dev/null") => return Step::Again(Duration::ZERO),
        None if endless => u64::MAX,
        Some(count) => (text.len() as u64).min(count.saturating_mul(block)),
        None => text.len() as u64,
    };
    let mut status = 0;
    match to {
        Some("/dev/null") => {}
        Some(path) => {
            let full = cx.path(path);
            let part = text.get(..total.min(text.len() as u64) as usize).unwrap_or(&text);
            let more = total - part.len() as u64;
            if let Err(why) = cx.world.files.write_more(&full, part, more, false) {
                cx.err = format!("dd: error writing '{path}': {why}\n");
                status = 1;
            }
        }
        None if endless => match super::output::zeros(cx, total) {
            Step::Done(code) => status = code,
            more => return more,
        },
        None => cx.out = text.get(..total as usize).unwrap_or(&text).into(),
    }
    let (whole, rest) = (total / block, u64::from(total % block > 0));
    let seconds = total as f64 / 1.2e9;
    let report = format!(
        "{whole}+{rest} records in\n{whole}+{rest} records out\n{total} bytes ({}) copied, {seconds:.6} seconds, \
         {}/s\n",
        human(total, true) + "B",
        human((total as f64 / seconds.max(1e-6)) as u64, true) + "B"
    );
    if value("status=") != Some("none") {
        cx.err += &report;
    }
    Step::Later(Duration::micros((seconds * 1e6) as i64), status)
}

/// Implements `truncate -s SIZE` and `fallocate -l SIZE`.
pub(super) fn truncate(cx: &mut Cx<'_, '_>) -> Step {
    let text = cx.value('s').or(cx.value('l')).unwrap_or_default();
    let Some(wanted) = bytes(&text) else {
        cx.err = format!("{}: invalid number '{text}'\n", cx.name);
        return Step::Done(1);
    };
    let paths = cx.plain();
    each(cx, &paths, |cx, path| {
        let old = cx.world.files.read(path).unwrap_or_default();
        let kept = old.get(..wanted.min(old.len() as u64) as usize).unwrap_or_default();
        cx.world.files.write_more(path, kept, wanted - kept.len() as u64, false)
    })
}

pub(super) fn mktemp(cx: &mut Cx<'_, '_>) -> Step {
    let template = cx.plain().pop();
    let named = cx.value('p').or(cx.options.long("tmpdir").last().map(String::from));
    let has_directory = template.is_none() || cx.has('t') || named.is_some();
    let directory = named
        .filter(|name| !name.is_empty())
        .or(cx.process.get("TMPDIR").map(|name| name.to_string()));
    let directory = format!("{}/", directory.as_deref().unwrap_or("/tmp").trim_end_matches('/'));
    let form = template.unwrap_or("tmp.XXXXXX".into());
    let mut rng = base::Rng::stream(cx.world.now.0 as u64, &cx.process.random.to_string());
    let letter = |c: char| if c == 'X' { char::from(b'a' + rng.below(26) as u8) } else { c };
    let name: String = form.chars().map(letter).collect();
    let suffix = cx.options.long("suffix").last().unwrap_or_default();
    let path = format!("{}{name}{suffix}", if has_directory { directory.as_str() } else { "" });
    let full = cx.path(&path);
    let done = if cx.has('u') {
        Ok(())
    } else if cx.has('d') {
        cx.world.files.make(&full, Kind::Dir, 0o700)
    } else {
        cx.world.files.write(&full, "", false)
    };
    match done {
        Ok(()) => cx.out = format!("{path}\n"),
        Err(why) => cx.fail(&path, why),
    }
    cx.ended()
}
