//! Commands for files and directories.

use base::path::base_name;

use super::{Cx, Step, random_stream};
use crate::files::{Kind, MISSING, Node, Why};
use crate::guess::Basis;
use crate::report::ErrorKind;

/// Runs an operation on each path and reports the failures.
fn each(
    cx: &mut Cx<'_, '_>,
    paths: &[String],
    mut operation: impl FnMut(&mut Cx<'_, '_>, &str) -> Result<(), Why>,
) -> Step {
    if paths.is_empty() {
        cx.err = format!("{}: missing operand\n", cx.name);
        return Step::Done(1);
    }

    for path in paths {
        let absolute = cx.path(path);
        let result =
            operation(cx, &absolute).map_err(|error| cx.world.files.fail(&absolute, error));
        report(cx, path, result);
    }
    cx.ended()
}

/// Prints the result of an operation on a path, in the words of the current command.
fn report(cx: &mut Cx<'_, '_>, path: &str, result: Result<(), Why>) {
    match (cx.name, result) {
        ("mkdir", Err(error)) => cx.fail(&format!("can't create directory '{path}'"), error),
        ("rm", Err(error)) => cx.fail(&format!("can't remove '{path}'"), error),
        (_, Err(error)) => cx.fail(path, error),

        ("mkdir", Ok(())) => cx.verbose(format_args!("mkdir: created directory '{path}'")),
        ("rm", Ok(())) => cx.verbose(format_args!("removed '{path}'")),
        ("chmod", Ok(())) => cx.verbose(format_args!("mode of '{path}' changed")),
        (_, Ok(())) => cx.verbose(format_args!("changed ownership of '{path}'")),
    }
}

pub(super) fn touch(cx: &mut Cx<'_, '_>) -> Step {
    let Some(time) = super::date::chosen_time(cx) else { return Step::Done(1) };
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
        Some(mask) => {
            cx.process.umask = mask & 0o777;
            cx.world.files.umask = mask & 0o777;
        }
        None => cx.fail(&text, "invalid mode"),
    }
    cx.ended()
}

pub(super) fn mkdir(cx: &mut Cx<'_, '_>) -> Step {
    let default_mode = 0o777 & !cx.process.umask;
    let mode =
        cx.options.value('m').map_or(Some(default_mode), |mode| changed_mode(mode, 0o777, true));
    let Some(mode) = mode else {
        cx.err = "mkdir: invalid mode\n".into();
        return Step::Done(1);
    };

    let paths = cx.plain();
    each(cx, &paths, |cx, path| {
        if !cx.has('p') {
            return cx.world.files.make(path, Kind::Dir, mode);
        }

        // `-m` applies only to the last directory.
        let parents = path.match_indices('/').skip(1).map(|(end, _)| (&path[..end], default_mode));
        for (directory, mode) in parents.chain([(path, mode)]) {
            match cx.world.files.node(directory) {
                Some(node) if node.is_dir() => {}
                Some(_) => return Err("File exists"),
                None => cx.world.files.make(directory, Kind::Dir, mode)?,
            }
        }
        Ok(())
    })
}

/// Implements `rm` and `rmdir`.
pub(super) fn rm(cx: &mut Cx<'_, '_>) -> Step {
    match cx.is_interactive("f") {
        Ok(true) if !cx.options.words.is_empty() => {
            let removal = cx.plain().iter().try_for_each(|path| remove_if_confirmed(cx, path));
            return removal.err().unwrap_or_else(|| cx.ended());
        }
        Ok(_) => {}
        Err(step) => return step,
    }

    let is_recursive = cx.has('r') || cx.has('R');
    let is_forced = cx.has('f');
    let is_rmdir = cx.name == "rmdir";
    let removes_empty_directories = is_rmdir || cx.has('d') && !is_recursive;

    let paths = cx.plain();
    if paths.is_empty() && is_forced {
        return Step::Done(0);
    }

    each(cx, &paths, |cx, path| {
        let files = &mut cx.world.files;
        match files.link(path) {
            None if is_forced => Ok(()),
            None => Err(MISSING),
            Some(node) if is_rmdir && !node.is_dir() => Err("Not a directory"),
            Some(_) if removes_empty_directories && !files.list(path).is_empty() => {
                Err("Directory not empty")
            }
            Some(node) if node.is_dir() && !is_recursive && !removes_empty_directories => {
                Err("Is a directory")
            }
            Some(_) => files.remove(path),
        }
    })
}

/// Implements `rm -i` for one operand. A directory in which a file is kept stays without a question.
fn remove_if_confirmed(cx: &mut Cx<'_, '_>, operand: &str) -> Result<(), Step> {
    let is_recursive = cx.has('r') || cx.has('R');
    let mut pending = vec![(operand.to_string(), false)];

    while let Some((path, was_entered)) = pending.pop() {
        let absolute = cx.path(&path);
        let question = format!("remove '{path}'");
        let Some(node) = cx.world.files.link(&absolute) else {
            if cx.answer(&question).is_none() {
                report(cx, &path, Err(MISSING));
            }
            continue;
        };

        let names = if node.is_dir() { cx.world.files.list(&absolute) } else { Vec::new() };
        if node.is_dir() && !is_recursive && !cx.has('d') {
            report(cx, &path, Err("Is a directory"));
        } else if names.is_empty() {
            if cx.confirm(question)? {
                let result = cx.world.files.remove(&absolute);
                report(cx, &path, result);
            }
        } else if !is_recursive {
            report(cx, &path, Err("Directory not empty"));
        } else if !was_entered && cx.confirm(format!("descend into directory '{path}'"))? {
            let directory = path.trim_end_matches('/');
            pending.push((path.clone(), true));
            pending.extend(names.iter().rev().map(|name| (format!("{directory}/{name}"), false)));
        }
    }
    Ok(())
}

/// The symlinks that [`walk`] follows, as the options `-P`, `-H` and `-L` select them.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Follow {
    Never,
    /// Only a symlink at the starting path.
    Start,
    Always,
}

/// The number of entries after which [`walk`] enters no more directories.
const WALK_ENTRIES_MAX: usize = 20_000;

/// Returns a path and all its descendants, the path itself first.
pub(super) fn walk(cx: &Cx<'_, '_>, start: &str, follow: Follow) -> Vec<(String, Node)> {
    let files = &cx.world.files;
    let mut found = Vec::new();
    let mut pending = vec![start.to_string()];

    while let Some(path) = pending.pop() {
        let follows = follow == Follow::Always || follow == Follow::Start && found.is_empty();
        let target = follows.then(|| files.node(&path)).flatten();
        let Some(node) = target.or_else(|| files.link(&path)).or_else(|| files.node(&path)) else {
            continue;
        };

        if node.is_dir() && found.len() < WALK_ENTRIES_MAX {
            let slash = if path.ends_with('/') { "" } else { "/" };
            let names = files.list(&files.real_path(&path));
            pending.extend(names.iter().rev().map(|name| format!("{path}{slash}{name}")));
        }
        found.push((path, node));
    }
    found
}

/// Implements `ln`. A hard link is a copy.
pub(super) fn link(cx: &mut Cx<'_, '_>) -> Step {
    let (target, name) = match cx.options.words[..] {
        [target] => (target, base_name(target)),
        [target, name] => (target, name),
        _ => {
            cx.err = "Usage: ln [OPTIONS] TARGET [LINK]\n".into();
            return Step::Done(1);
        }
    };

    let mut path = cx.path(name);
    let existing =
        if cx.has('n') { cx.world.files.link(&path) } else { cx.world.files.node(&path) };
    if existing.is_some_and(|node| node.is_dir()) && !cx.has('T') {
        path = format!("{path}/{}", base_name(target));
    }

    if cx.has('f') && cx.world.files.link(&path).is_some() {
        // If the removal fails, creating the link fails too and reports the error.
        let _ = cx.world.files.remove(&path);
    }

    let result = if cx.has('s') {
        cx.world.files.make(&path, Kind::Link(target.into()), 0o777)
    } else {
        let contents = cx.world.files.load(&cx.path(target));
        contents.and_then(|text| cx.world.files.write(&path, &text, false))
    };
    match result {
        Ok(()) => cx.verbose(format_args!("'{name}' -> '{target}'")),
        Err(error) => cx.fail(name, error),
    }
    cx.ended()
}

/// Parses the arguments of `chmod` and `chown` into the mode or owner, and the paths.
fn changes(cx: &mut Cx<'_, '_>) -> Option<(String, Vec<String>)> {
    let Some((change, operands)) = cx.options.words.split_first() else {
        cx.err = format!("{}: missing operand\n", cx.name);
        return None;
    };

    // A path that doesn't exist stays in the list, so that it is reported.
    let mut paths = Vec::new();
    for operand in operands {
        paths.push(operand.to_string());
        if cx.has('R') {
            let descendants = walk(cx, &cx.path(operand), Follow::Never).into_iter().skip(1);
            paths.extend(descendants.map(|(path, _)| path));
        }
    }
    Some((change.to_string(), paths))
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
pub(super) fn changed_mode(text: &str, old: u16, is_dir: bool) -> Option<u16> {
    if let Ok(mode) = u16::from_str_radix(text, 8) {
        return Some(mode & 0o7777);
    }

    let is_executable = is_dir || old & 0o111 != 0;
    let mut mode = old;
    for clause in text.split(',') {
        let (classes, change) = clause.split_at(clause.find(['+', '-', '='])?);
        let (op, permissions) = change.split_at(1);

        let mask = class_mask(classes);
        let bits = permission_bits(permissions, is_executable)? & mask;
        mode = match op {
            "+" => mode | bits,
            "-" => mode & !bits,
            _ => mode & !mask | bits,
        };
    }
    Some(mode)
}

/// Returns the mode bits that belong to classes of users, such as `ug`.
fn class_mask(classes: &str) -> u16 {
    let masks = classes.chars().map(|class| match class {
        'u' => 0o4700,
        'g' => 0o2070,
        'o' => 0o1007,
        _ => 0o7777,
    });
    masks.reduce(|a, b| a | b).unwrap_or(0o7777)
}

/// Returns the mode bits of permissions such as `rwX`, for all classes of users.
fn permission_bits(permissions: &str, is_executable: bool) -> Option<u16> {
    let mut bits = 0;
    for permission in permissions.chars() {
        bits |= match permission {
            'r' => 0o444,
            'w' => 0o222,
            'X' if !is_executable => 0,
            'x' | 'X' => 0o111,
            's' => 0o6000,
            't' => 0o1000,
            _ => return None,
        };
    }
    Some(bits)
}

pub(super) fn chown(cx: &mut Cx<'_, '_>) -> Step {
    let Some((who, paths)) = changes(cx) else { return Step::Done(1) };
    let (user, group) = match who.split_once([':', '.']) {
        Some((user, group)) => (user, group),
        None if cx.name == "chgrp" => ("", who.as_str()),
        None => (who.as_str(), ""),
    };

    let id_of = |file: &str, name: &str| {
        let text = cx.world.files.read(file).unwrap_or_default();
        let line = text.lines().find(|line| line.split(':').next() == Some(name));
        let known = line.and_then(|line| line.split(':').nth(2)?.parse::<u32>().ok());
        known.or(name.parse().ok())
    };
    let uid = id_of("/etc/passwd", user);
    let gid = id_of("/etc/group", group);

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

    each(cx, &paths, |cx, path| cx.world.files.change_owner(path, uid, gid))
}

pub(super) fn readlink(cx: &mut Cx<'_, '_>) -> Step {
    let follows = cx.name == "realpath" || cx.has('f') || cx.has('e') || cx.has('m');
    let end = if cx.has('n') { "" } else { "\n" };
    for path in cx.plain() {
        let files = &cx.world.files;
        let full = cx.path(&path);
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
        if let Err(error) = done {
            cx.fail(&path, error);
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

/// Implements `truncate -s SIZE` and `fallocate -l SIZE`.
pub(super) fn truncate(cx: &mut Cx<'_, '_>) -> Step {
    let text = cx.value('s').or(cx.value('l')).unwrap_or_default();
    let Some(wanted) = bytes(&text) else {
        cx.err = format!("{}: invalid number '{text}'\n", cx.name);
        return Step::Done(1);
    };
    let paths = cx.plain();
    each(cx, &paths, |cx, path| {
        let files = &cx.world.files;
        let free = files.mounted(path).and_then(|(mount, _)| files.volume_free(mount));
        let growth = wanted.saturating_sub(files.node(path).map_or(0, |node| node.size()));
        if cx.name == "truncate" && free.is_some_and(|free| growth > free) {
            cx.report(ErrorKind::NotSimulated);
            return Err("a sparse file that is larger than the free space isn't simulated");
        }

        let old = cx.world.files.read(path).unwrap_or_default();
        let kept = old.get(..wanted.min(old.len() as u64) as usize).unwrap_or_default();
        cx.world.files.write_more(path, kept, wanted - kept.len() as u64, false)
    })
}

pub(super) fn mktemp(cx: &mut Cx<'_, '_>) -> Step {
    let path = temporary_path(cx);
    let absolute = cx.path(&path);

    let result = if cx.has('u') {
        Ok(())
    } else if cx.has('d') {
        cx.world.files.make(&absolute, Kind::Dir, 0o700)
    } else {
        cx.world.files.write(&absolute, "", false)
    };
    match result {
        Ok(()) => cx.out = format!("{path}\n"),
        Err(error) => cx.fail(&path, error),
    }
    cx.ended()
}

/// Fills in the template of `mktemp`, and puts it in the directory that the options ask for.
fn temporary_path(cx: &Cx<'_, '_>) -> String {
    let template = cx.options.words.last().copied();
    let mut rng = random_stream(cx.process, cx.world);
    let fill = |c: char| if c == 'X' { char::from(b'a' + rng.below(26) as u8) } else { c };
    let mut name: String = template.unwrap_or("tmp.XXXXXX").chars().map(fill).collect();
    name += cx.options.long("suffix").last().unwrap_or_default();

    let requested = cx.options.value('p').or(cx.options.long("tmpdir").last());
    if template.is_some() && !cx.has('t') && requested.is_none() {
        return name;
    }

    let tmpdir = cx.process.get("TMPDIR");
    let directory =
        requested.filter(|path| !path.is_empty()).or(tmpdir.as_deref()).unwrap_or("/tmp");
    format!("{}/{name}", directory.trim_end_matches('/'))
}
