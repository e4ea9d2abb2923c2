//! `cp` and `mv`.

use super::disk::walk;
use super::{Cx, Step};
use crate::files::{DENIED, Kind, MISSING, Node, Why};

pub(super) fn copy(cx: &mut Cx<'_, '_>) -> Step {
    let mut sources = cx.plain();
    let Some(to) = cx.value('t').or_else(|| sources.pop()).filter(|_| !sources.is_empty()) else {
        cx.err = format!("{}: missing operand\n", cx.name);
        return Step::Done(1);
    };
    let is_into = cx.world.files.is_dir(&cx.path(&to)) && !cx.has('T');
    // The directories of an image with unknown contents are assumed to exist.
    let needs_directory = sources.len() > 1 || cx.has('t');
    let is_assumed = cx.world.files.below.open() && (needs_directory || to.ends_with('/'));
    if needs_directory && !is_into && !is_assumed {
        cx.err = format!("{}: target '{to}' is not a directory\n", cx.name);
        return Step::Done(1);
    }
    for from in sources {
        // The last component of `DIRECTORY/.` names the target itself, which copies the contents.
        let name = from.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
        let to = if is_into || is_assumed {
            format!("{}/{name}", to.trim_end_matches('/'))
        } else {
            to.clone()
        };
        if let Err(why) = copy_one(cx, &from, &to) {
            cx.err += &format!("{}: {why}\n", cx.name);
        }
    }
    cx.ended()
}

fn copy_one(cx: &mut Cx<'_, '_>, from: &str, to: &str) -> Result<(), String> {
    let (source, target, moves) = (cx.path(from), cx.path(to), cx.name == "mv");
    let is_deep = moves || cx.has('a') || cx.has('r') || cx.has('R');
    let follows_first =
        cx.has('H') || from.ends_with("/.") || !is_deep && !cx.has('P') && !cx.has('d');
    let mut nodes = walk(cx, &source, follows_first, cx.has('L'));
    let Some((_, first)) = nodes.first() else {
        // An image with unknown contents generates files on demand.
        let text = cx.load(from).map_err(|_| format!("can't stat '{from}': {MISSING}"))?;
        let node = Node::new(Kind::File(text, 0), 0o755);
        return create(cx, &target, &node, true)
            .map_err(|why| format!("can't create '{target}': {why}"));
    };
    if first.is_dir() && !is_deep {
        return Err(format!("omitting directory '{from}'"));
    }
    if target == source {
        return Err(format!("'{from}' and '{to}' are the same file"));
    }
    let is_inside = target.starts_with(&format!("{source}/"));
    if is_inside && moves {
        return Err(format!("can't rename '{from}': Invalid argument"));
    }
    if !first.is_dir() && to.ends_with('/') {
        return Err(format!("can't create '{to}': Not a directory"));
    }
    if is_inside {
        // Like GNU cp, copy everything but the target, and then fail.
        nodes.retain(|(path, _)| !format!("{path}/").starts_with(&format!("{target}/")));
    }
    for (path, node) in &nodes {
        cx.world.files.open(node).map_err(|why| format!("can't open '{path}': {why}"))?;
    }

    // A move needs no space, although it copies first, unless it goes into another tmpfs.
    let volume =
        |path| cx.world.files.mounted(path).map(|(mount, _)| (mount.volume, mount.capacity));
    let fills_tmpfs =
        matches!(volume(&target), Some((_, Some(_)))) && volume(&source) != volume(&target);
    let needs_space = !moves || fills_tmpfs;
    let free = cx.world.files.free;
    let mut is_complete = true;
    let copied = nodes.iter().try_for_each(|(path, node)| {
        let inner = &path[source.trim_end_matches('/').len()..];
        let place = format!(
            "{}{inner}",
            if inner.is_empty() { &target } else { target.trim_end_matches('/') }
        );
        let is_kept =
            |old: Node| !old.is_dir() && (cx.has('n') || cx.has('u') && old.time >= node.time);
        if cx.world.files.node(&place).is_some_and(is_kept) {
            is_complete = false;
            return Ok(());
        }
        if node.text().is_some() && !cx.world.files.user.may(node, 4) {
            cx.world.files.fail(path, DENIED);
        }
        create(cx, &place, node, needs_space)
            .map_err(|why| format!("can't create '{place}': {why}"))?;
        cx.verbose(format_args!(
            "{}'{from}{inner}' -> '{to}{inner}'",
            if moves { "renamed " } else { "" }
        ));
        Ok(())
    });
    let result = copied.and_then(|()| match moves && is_complete {
        true => {
            cx.world.files.remove(&source).map_err(|why| format!("can't rename '{from}': {why}"))
        }
        false if is_inside => {
            Err(format!("cannot copy a directory, '{from}', into itself, '{to}'"))
        }
        false => Ok(()),
    });
    if moves {
        cx.world.files.free = free;
    }
    result
}

/// Creates the copy of one file, directory or symlink.
fn create(cx: &mut Cx<'_, '_>, path: &str, node: &Node, needs_space: bool) -> Result<(), Why> {
    let keeps = cx.name == "mv"
        || cx.has('a')
        || cx.has('p')
        || cx.options.long("preserve").next().is_some();
    let files = &mut cx.world.files;
    let exists = files.link(path).is_some();
    match &node.kind {
        Kind::Dir if files.is_dir(path) => return Ok(()),
        Kind::File(..) if !files.user.may(node, 4) => return Err("Permission denied"),
        Kind::File(text, more) if needs_space => files.write_more(path, text, *more, false)?,
        Kind::File(..) => {
            files.write(path, "", false)?;
            files.replace_contents(path, node.kind.clone())?;
        }
        Kind::Link(_) => {
            if files.link(path).is_some_and(|old| !old.is_dir()) {
                files.remove(path)?;
            }
            return files.make(path, node.kind.clone(), node.mode);
        }
        kind => files.make(path, kind.clone(), node.mode)?,
    }
    let is_root = files.user.uid == 0;
    // Without permission to chown, the copy stays owned by the user.
    let _ = files.change(path, |new| {
        if keeps || !exists {
            new.mode = node.mode;
        }
        if keeps && is_root {
            (new.uid, new.gid) = (node.uid, node.gid);
        }
    });
    Ok(())
}
