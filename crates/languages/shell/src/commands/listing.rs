//! Commands that list files, their metadata and disk usage.

use std::fmt::Write as _;

use base::Duration;

use super::disk::{below, walk};
use super::output::formatted;
use super::{Cx, Step};
use crate::files::{Kind, MISSING, Node, size};
use crate::process::Handle;

/// Formats a node's type and mode, as in `drwxr-xr-x`.
pub(super) fn format_mode(node: &Node) -> String {
    let kind = match node.kind {
        Kind::Dir => 'd',
        Kind::Link(_) => 'l',
        _ => '-',
    };
    let mut text = String::from(kind);
    for (i, letter) in "rwxrwxrwx".chars().enumerate() {
        let on = node.mode >> (8 - i) & 1 != 0;
        let special = i % 3 == 2 && node.mode >> (11 - i / 3) & 1 != 0;
        text.push(match (on, special) {
            (true, true) => {
                if i == 8 {
                    't'
                } else {
                    's'
                }
            }
            (false, true) => {
                if i == 8 {
                    'T'
                } else {
                    'S'
                }
            }
            (true, false) => letter,
            (false, false) => '-',
        });
    }
    text
}

/// Formats a size, as `4.0K` if `human` is set and otherwise in bytes.
pub(super) fn human(bytes: u64, human: bool) -> String {
    if !human || bytes < 1_024 {
        return bytes.to_string();
    }
    let (mut value, mut unit) = (bytes as f64, 0);
    while value >= 1_024.0 {
        value /= 1_024.0;
        unit += 1;
    }
    let letter = ["", "K", "M", "G", "T", "P"][unit.min(5)];
    if value < 10.0 { format!("{value:.1}{letter}") } else { format!("{value:.0}{letter}") }
}

pub(super) fn ls(cx: &mut Cx<'_, '_>) -> Step {
    let mut paths = cx.plain();
    if paths.is_empty() {
        paths.push(".".into());
    }
    let several = paths.len() > 1 || cx.has('R');
    let (mut files, mut dirs) = (Vec::new(), Vec::new());
    for path in paths {
        let full = cx.path(&path);
        match cx.world.files.node(&full).or(cx.world.files.link(&full)) {
            None => cx.err += &format!("ls: {path}: {}\n", cx.world.files.fail(&full, MISSING)),
            Some(node) if node.is_dir() && !cx.has('d') => {
                if cx.has('R') {
                    let inside =
                        walk(cx, &full, true, false).into_iter().filter(|(_, node)| node.is_dir());
                    let shown = |(inner, _): (String, Node)| {
                        (format!("{path}{}", &inner[full.len()..]), inner)
                    };
                    dirs.extend(inside.map(shown));
                } else {
                    dirs.push((path, full));
                }
            }
            Some(node) if cx.has('L') => files.push((path, node)),
            Some(node) => files.push((path, cx.world.files.link(&full).unwrap_or(node))),
        }
    }
    let some = !files.is_empty();
    if some {
        entries(cx, files);
    }
    for (i, (path, full)) in dirs.into_iter().enumerate() {
        if several {
            let gap = if some || i > 0 { "\n" } else { "" };
            cx.out += &format!("{gap}{path}:\n");
        }
        let all = cx.has('a');
        let mut names = cx.world.files.list(&cx.world.files.real_path(&full));
        names.retain(|name| all || cx.has('A') || !name.starts_with('.'));
        if all {
            names.splice(0..0, [".".to_string(), "..".to_string()]);
        }
        let node = |name: &String| {
            let path = cx.path(&format!("{full}/{name}"));
            cx.has('L')
                .then(|| cx.world.files.node(&path))
                .flatten()
                .or_else(|| cx.world.files.link(&path))
        };
        let found: Vec<(String, Node)> = names
            .iter()
            .map(|name| (name.clone(), node(name).unwrap_or(Node::new(Kind::Dir, 0o755))))
            .collect();
        if cx.has('l') {
            let blocks: u64 = found.iter().map(|(_, node)| node.size().div_ceil(4_096) * 4).sum();
            cx.out += &format!("total {blocks}\n");
        }
        entries(cx, found);
    }
    cx.ended()
}

fn entries(cx: &mut Cx<'_, '_>, mut found: Vec<(String, Node)>) {
    if cx.has('t') {
        base::sort::by_key(&mut found, |(_, node)| -node.time.0);
    } else if cx.has('S') {
        base::sort::by_key(&mut found, |(_, node)| u64::MAX - node.size());
    }
    if cx.has('r') {
        found.reverse();
    }
    let mark = |node: &Node| match node.kind {
        Kind::Dir if cx.has('F') || cx.has('p') => "/",
        Kind::Link(_) if cx.has('F') => "@",
        Kind::File(..) if cx.has('F') && node.mode & 0o111 != 0 => "*",
        _ => "",
    };
    let mut out = String::new();
    if cx.has('l') || cx.has('n') {
        for (name, node) in &found {
            let (user, group) = if cx.has('n') {
                (node.uid.to_string(), node.gid.to_string())
            } else {
                (cx.name_of("/etc/passwd", node.uid), cx.name_of("/etc/group", node.gid))
            };
            let links = if node.is_dir() { 2 } else { 1 };
            let size = human(node.size(), cx.has('h'));
            let time = node.modified();
            let old = cx.world.now.since(time) > Duration::mins(60 * 24 * 180);
            let time = formatted(time, if old { "%b %e  %Y" } else { "%b %e %H:%M" });
            let to = match &node.kind {
                Kind::Link(to) => format!(" -> {to}"),
                _ => mark(node).to_string(),
            };
            // Writing to a `String` can't fail.
            let _ = writeln!(
                out,
                "{} {links:>4} {user:<8} {group:<8} {size:>9} {time} {name}{to}",
                format_mode(node)
            );
        }
    } else {
        let names: Vec<String> =
            found.iter().map(|(name, node)| format!("{name}{}", mark(node))).collect();
        let width = names.iter().map(|name| name.chars().count()).max().unwrap_or(0) + 2;
        let to_tty = cx.process.flags.tty && matches!(cx.process.stream(1), Handle::Terminal(..));
        let columns = if (to_tty || cx.has('C')) && !cx.has('1') { (80 / width).max(1) } else { 1 };
        let rows = names.len().div_ceil(columns);
        for row in 0..rows {
            let line: String =
                names.iter().skip(row).step_by(rows).map(|n| format!("{n:<width$}")).collect();
            out += line.trim_end();
            out.push('\n');
        }
    }
    cx.out += &out;
}

pub(super) fn stat(cx: &mut Cx<'_, '_>) -> Step {
    let format = cx.value('c');
    for path in cx.plain() {
        let (files, full) = (&cx.world.files, cx.path(&path));
        let Some(node) = (if cx.has('L') { files.node(&full) } else { files.link(&full) }) else {
            cx.err += &format!("stat: can't stat '{path}': {}\n", files.fail(&full, MISSING));
            continue;
        };
        let kind = match node.kind {
            Kind::Dir => "directory",
            Kind::Link(_) => "symbolic link",
            _ => "regular file",
        };
        let time = node.modified();
        let form = format.clone().unwrap_or_else(|| {
            "  File: %n\n  Size: %s\t\tBlocks: %b\t%F\nAccess: (%04a/%A)  Uid: (%u/%U)   Gid: (%g/%G)\n\
             Modify: %y"
                .into()
        });
        let text = form
            .replace("%04a", &format!("{:04o}", node.mode))
            .replace("%a", &format!("{:o}", node.mode))
            .replace("%A", &format_mode(&node))
            .replace("%n", &path)
            .replace("%s", &node.size().to_string())
            .replace("%b", &node.size().div_ceil(512).to_string())
            .replace("%F", kind)
            .replace("%u", &node.uid.to_string())
            .replace("%g", &node.gid.to_string())
            .replace("%U", &cx.name_of("/etc/passwd", node.uid))
            .replace("%G", &cx.name_of("/etc/group", node.gid))
            .replace("%Y", &time.unix_seconds().to_string())
            .replace("%y", &formatted(time, "%Y-%m-%d %H:%M:%S.%N +0000"));
        cx.out += &format!("{text}\n");
    }
    cx.ended()
}

pub(super) fn du(cx: &mut Cx<'_, '_>) -> Step {
    let mut paths = cx.plain();
    if paths.is_empty() {
        paths.push(".".into());
    }
    let (all, readable, exact) = (cx.has('a'), cx.has('h'), cx.has('b'));
    let depth = cx.options.value('d').and_then(crate::text::count);
    let depth_max = if cx.has('s') { 0 } else { depth.unwrap_or(usize::MAX) };
    let unit = if cx.has('b') {
        1
    } else if cx.has('m') {
        1 << 20
    } else {
        1_024
    };
    let shown =
        |bytes: u64| if readable { human(bytes, true) } else { bytes.div_ceil(unit).to_string() };
    let used = |(_, node): &(String, Node)| {
        if exact { node.size() } else { node.size().div_ceil(4_096) * 4_096 }
    };
    let mut total = 0;
    for path in paths {
        let full = cx.path(&path);
        let found = below(cx, &full);
        total += found.iter().map(used).sum::<u64>();
        if found.is_empty() {
            cx.fail(&path, MISSING);
        }
        for (at, (place, node)) in found.iter().enumerate().rev() {
            let inner = if at == 0 { "" } else { &place[full.trim_end_matches('/').len()..] };
            if inner.matches('/').count() > depth_max || !node.is_dir() && !all && at > 0 {
                continue;
            }
            let start = format!("{}/", place.trim_end_matches('/'));
            let inside = found[at + 1..].iter().take_while(|(path, _)| path.starts_with(&start));
            let bytes = used(&found[at]) + inside.map(used).sum::<u64>();
            let path = if at == 0 { &path } else { path.trim_end_matches('/') };
            cx.out += &format!("{}\t{path}{inner}\n", shown(bytes));
        }
    }
    if cx.has('c') {
        cx.out += &format!("{}\ttotal\n", shown(total));
    }
    cx.ended()
}

pub(super) fn df(cx: &mut Cx<'_, '_>) -> Step {
    let readable = cx.has('h');
    let files = &cx.world.files;
    let used =
        size(files.own) + files.volumes.iter().map(|tree| size(tree)).sum::<u64>() + (12 << 30);
    let free = files.free;
    let mut rows =
        vec![("overlay", used, free, "/".to_string()), ("tmpfs", 0, 64 << 20, "/dev".into())];
    rows.extend(files.mounts.iter().map(|mount| {
        let device = if mount.memory { "tmpfs" } else { "/dev/vda1" };
        let tmpfs = mount.capacity.zip(files.tmpfs_free(mount));
        let (used, free) = tmpfs.map_or((used, free), |(capacity, free)| (capacity - free, free));
        (device, used, free, mount.path.to_string())
    }));
    let plain = cx.plain();
    if let Some(path) = plain.first() {
        let full = cx.path(path);
        let place =
            files.mounted(&full).map_or("/".to_string(), |(mount, _)| mount.path.to_string());
        rows.retain(|row| row.3 == place);
    }
    let (unit, shift) = if cx.has('m') { ("1M-blocks", 20) } else { ("1K-blocks", 10) };
    let unit = if readable { "Size" } else { unit };
    cx.out = format!(
        "{:<20} {unit:>9} {:>9} {:>9} Use% Mounted on\n",
        "Filesystem", "Used", "Available"
    );
    for (name, used, free, place) in rows {
        let cell =
            |bytes: u64| if readable { human(bytes, true) } else { (bytes >> shift).to_string() };
        let percent = used * 100 / (used + free).max(1);
        cx.out += &format!(
            "{name:<20} {:>9} {:>9} {:>9} {percent:>3}% {place}\n",
            cell(used + free),
            cell(used),
            cell(free)
        );
    }
    Step::Done(0)
}

pub(super) fn mount(cx: &mut Cx<'_, '_>) -> Step {
    if !cx.args.is_empty() {
        cx.err = "mount: permission denied (are you root?)\n".into();
        return Step::Done(1);
    }
    cx.out = cx.world.files.read("/proc/mounts").unwrap_or_default().lines().fold(
        String::new(),
        |out, line| {
            let words: Vec<&str> = line.split(' ').collect();
            match words.as_slice() {
                [what, place, kind, flags, ..] => {
                    out + &format!("{what} on {place} type {kind} ({flags})\n")
                }
                _ => out,
            }
        },
    );
    Step::Done(0)
}
