//! `cp` and `mv`.
//!
//! Known deviations:
//! - With `-i`, all questions come before the first file is copied.

use base::path::base_name;

use super::disk::{Follow, walk};
use super::{Cx, Step};
use crate::files::{DENIED, Kind, MISSING, Node, READ, Why};

pub(super) fn copy(cx: &mut Cx<'_, '_>) -> Step {
    let is_interactive = match cx.is_interactive(if cx.name == "mv" { "fn" } else { "n" }) {
        Ok(is_interactive) => is_interactive,
        Err(step) => return step,
    };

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

    let mut pairs = Vec::new();
    for from in sources {
        // The last component of `DIRECTORY/.` names the target itself, which copies the contents.
        let name = base_name(from.trim_end_matches('/'));
        let to = if is_into || is_assumed {
            format!("{}/{name}", to.trim_end_matches('/'))
        } else {
            to.clone()
        };
        if is_interactive && let Err(step) = confirm_overwrites(cx, &from, &to) {
            return step;
        }
        pairs.push((from, to));
    }

    for (from, to) in pairs {
        if let Err(error) = copy_one(cx, &from, &to) {
            cx.err += &format!("{}: {error}\n", cx.name);
        }
    }
    cx.ended()
}

/// Asks about each file that an operand would overwrite.
fn confirm_overwrites(cx: &mut Cx<'_, '_>, from: &str, to: &str) -> Result<(), Step> {
    let source = cx.path(from);
    let follow = if cx.has('L') { Follow::Always } else { Follow::Start };
    for (path, _) in walk(cx, &source, follow) {
        let inner = &path[source.trim_end_matches('/').len()..];
        let existing = cx.world.files.node(&cx.path(&format!("{to}{inner}")));
        if existing.is_some_and(|node| !node.is_dir()) {
            cx.confirm(overwrite_question(to, inner))?;
        }
    }
    Ok(())
}

fn overwrite_question(to: &str, inner: &str) -> String {
    format!("overwrite '{to}{inner}'")
}

/// One operand and its destination, as typed and as absolute paths.
struct Transfer<'a> {
    from: &'a str,
    to: &'a str,
    source: String,
    target: String,
    is_move: bool,
}

fn copy_one(cx: &mut Cx<'_, '_>, from: &str, to: &str) -> Result<(), String> {
    let is_move = cx.name == "mv";
    let transfer = Transfer { from, to, source: cx.path(from), target: cx.path(to), is_move };
    let Transfer { source, target, .. } = &transfer;

    let is_recursive = is_move || cx.has('a') || cx.has('r') || cx.has('R');
    let follow = if cx.has('L') {
        Follow::Always
    } else if cx.has('H') || from.ends_with("/.") || !is_recursive && !cx.has('P') && !cx.has('d') {
        Follow::Start
    } else {
        Follow::Never
    };

    let mut nodes = walk(cx, source, follow);
    let Some((_, top)) = nodes.first() else {
        // An image with unknown contents generates files on demand.
        let text = cx.load(from).map_err(|_| format!("can't stat '{from}': {MISSING}"))?;
        let node = Node::new(Kind::File(text, 0), 0o755);
        return create(cx, target, &node, true)
            .map_err(|error| format!("can't create '{target}': {error}"));
    };
    if top.is_dir() && !is_recursive {
        return Err(format!("omitting directory '{from}'"));
    }
    transfer.check_target(top)?;

    // Like GNU cp, copy everything but the target, and then fail.
    if transfer.is_into_itself() {
        nodes.retain(|(path, _)| !format!("{path}/").starts_with(&format!("{target}/")));
    }
    for (path, node) in &nodes {
        cx.world.files.open(node).map_err(|error| format!("can't open '{path}': {error}"))?;
    }

    let free = cx.world.files.free;
    let result = transfer.run(cx, &nodes);
    if is_move {
        cx.world.files.free = free;
    }
    result
}

impl Transfer<'_> {
    fn is_into_itself(&self) -> bool {
        self.target.starts_with(&format!("{}/", self.source))
    }

    fn check_target(&self, source_node: &Node) -> Result<(), String> {
        let Transfer { from, to, .. } = self;
        if self.target == self.source {
            Err(format!("'{from}' and '{to}' are the same file"))
        } else if self.is_move && self.is_into_itself() {
            Err(format!("can't rename '{from}': Invalid argument"))
        } else if !source_node.is_dir() && to.ends_with('/') {
            Err(format!("can't create '{to}': Not a directory"))
        } else {
            Ok(())
        }
    }

    /// A move needs no space, although it copies first, unless it goes into another volume with a size.
    fn needs_space(&self, cx: &Cx<'_, '_>) -> bool {
        let volume =
            |path| cx.world.files.mounted(path).map(|(mount, _)| (mount.volume, mount.capacity));
        let has_own_size = matches!(volume(&self.target), Some((_, Some(_))));
        !self.is_move || has_own_size && volume(&self.source) != volume(&self.target)
    }

    /// Copies the source's nodes. A move then removes the source, unless a file was skipped.
    fn run(&self, cx: &mut Cx<'_, '_>, nodes: &[(String, Node)]) -> Result<(), String> {
        let Transfer { from, to, source, target, is_move } = self;
        let needs_space = self.needs_space(cx);
        let verb = if *is_move { "renamed " } else { "" };

        let mut is_complete = true;
        for (path, node) in nodes {
            let inner = &path[source.trim_end_matches('/').len()..];
            let destination = match inner {
                "" => target.clone(),
                _ => format!("{}{inner}", target.trim_end_matches('/')),
            };

            let is_kept =
                |old: Node| !old.is_dir() && (cx.has('n') || cx.has('u') && old.time >= node.time);
            let is_declined = cx.answer(&overwrite_question(to, inner)) == Some(false);
            if is_declined || cx.world.files.node(&destination).is_some_and(is_kept) {
                is_complete = false;
                continue;
            }

            if node.text().is_some() && !cx.world.files.user.may(node, READ) {
                cx.world.files.fail(path, DENIED);
            }
            create(cx, &destination, node, needs_space)
                .map_err(|error| format!("can't create '{destination}': {error}"))?;
            cx.verbose(format_args!("{verb}'{from}{inner}' -> '{to}{inner}'"));
        }

        if self.is_into_itself() {
            return Err(format!("cannot copy a directory, '{from}', into itself, '{to}'"));
        }
        if *is_move && is_complete {
            cx.world
                .files
                .remove(source)
                .map_err(|error| format!("can't rename '{from}': {error}"))?;
        }
        Ok(())
    }
}

/// Creates the copy of one file, directory or symlink.
fn create(cx: &mut Cx<'_, '_>, path: &str, node: &Node, needs_space: bool) -> Result<(), Why> {
    let preserves =
        cx.name == "mv" || cx.has('a') || cx.has('p') || cx.options.has_long("preserve");
    let files = &mut cx.world.files;
    let existing = files.link(path);

    match &node.kind {
        Kind::Dir if files.is_dir(path) => return Ok(()),
        Kind::File(..) if !files.user.may(node, READ) => return Err(DENIED),
        Kind::File(text, more) if needs_space => files.write_more(path, text, *more, false)?,
        Kind::File(..) => {
            files.write(path, "", false)?;
            files.replace_contents(path, node.kind.clone())?;
        }
        Kind::Link(_) => {
            if existing.is_some_and(|old| !old.is_dir()) {
                files.remove(path)?;
            }
            return files.make(path, node.kind.clone(), node.mode);
        }
        kind => files.make(path, kind.clone(), node.mode)?,
    }

    // Without permission to chown, the copy stays owned by the user.
    let may_chown = files.user.has(crate::files::Capability::Chown);
    let _ = files.change(path, |copy| {
        if preserves || existing.is_none() {
            copy.mode = node.mode;
        }
        if preserves {
            copy.time = node.time;
        }
        if preserves && may_chown {
            copy.uid = node.uid;
            copy.gid = node.gid;
        }
    });
    Ok(())
}
