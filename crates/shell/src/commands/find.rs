//! The `find` command.

use base::Str;

use super::disk::below;
use super::{Cx, Step, commands};
use crate::files::{Kind, MISSING, Node};
use crate::text::fits;

/// The tests that a path must pass.
struct Predicates<'a> {
    args: &'a [&'a str],
    at: usize,
}

pub(super) fn find(cx: &mut Cx<'_, '_>) -> Step {
    let args = std::mem::take(&mut cx.args);
    let first = args.iter().position(|arg| arg.starts_with(['-', '!', '('])).unwrap_or(args.len());
    let (mut paths, asked) = args.split_at(first);
    if paths.is_empty() {
        paths = &["."];
    }
    let depth = |name: &str| {
        let at = asked.iter().position(|arg| *arg == name)?;
        asked.get(at + 1)?.parse::<usize>().ok()
    };
    let (least, most) = (depth("-mindepth").unwrap_or(0), depth("-maxdepth").unwrap_or(99));
    let mut hits: Vec<(String, String)> = Vec::new();
    for path in paths {
        let full = cx.path(path);
        if cx.world.files.node(&full).is_none() {
            cx.fail(path, MISSING);
            continue;
        }
        for (place, node) in below(cx, &full) {
            let inner = &place[full.len().min(place.len())..];
            let level = inner.matches('/').count();
            let shown = format!(
                "{}{}",
                path.trim_end_matches('/'),
                if inner.starts_with('/') || inner.is_empty() {
                    inner.to_string()
                } else {
                    format!("/{inner}")
                }
            );
            let shown = if shown.is_empty() { "/".to_string() } else { shown };
            let mut question = Predicates { args: asked, at: 0 };
            if level >= least && level <= most && question.any(&shown, &node, cx) {
                hits.push((shown, place));
            }
        }
    }
    let action = asked.iter().position(|arg| matches!(*arg, "-exec" | "-delete" | "-print0"));
    match action.map(|at| (at, asked[at])) {
        Some((at, "-exec")) => {
            let end = asked[at..].iter().position(|arg| matches!(*arg, ";" | "+"));
            let end = end.map_or(asked.len(), |end| at + end);
            let words = &asked[at + 1..end];
            let fill = |path: &str| words.iter().map(|word| word.replace("{}", path)).collect();
            let lists: Vec<Vec<String>> = if asked.get(end) == Some(&"+") {
                let plain = words.iter().filter(|word| **word != "{}").map(|word| word.to_string());
                vec![plain.chain(hits.into_iter().map(|(shown, _)| shown)).collect()]
            } else {
                hits.iter().map(|(shown, _)| fill(shown)).collect()
            };
            if lists.is_empty() {
                return Step::Done(0);
            }
            return Step::Child(commands(&lists), Vec::<Str>::new(), None);
        }
        Some((_, "-delete")) => {
            for (shown, place) in hits.iter().rev() {
                if let Err(why) = cx.world.files.remove(place) {
                    cx.fail(shown, why);
                }
            }
        }
        other => {
            let end = if other.is_some() { '\0' } else { '\n' };
            cx.out = hits.iter().map(|(shown, _)| format!("{shown}{end}")).collect();
        }
    }
    cx.ended()
}

impl Predicates<'_> {
    fn any(&mut self, path: &str, node: &Node, cx: &Cx<'_, '_>) -> bool {
        let mut holds = self.all(path, node, cx);
        while matches!(self.args.get(self.at), Some(&("-o" | "-or"))) {
            self.at += 1;
            holds |= self.all(path, node, cx);
        }
        holds
    }

    fn all(&mut self, path: &str, node: &Node, cx: &Cx<'_, '_>) -> bool {
        let mut holds = true;
        while let Some(arg) = self.args.get(self.at)
            && !matches!(*arg, "-o" | "-or" | ")")
        {
            holds &= self.one(path, node, cx);
        }
        holds
    }

    fn one(&mut self, path: &str, node: &Node, cx: &Cx<'_, '_>) -> bool {
        let arg = self.args[self.at];
        self.at += 1;
        match arg {
            "!" | "-not" if self.at < self.args.len() => return !self.one(path, node, cx),
            "(" => {
                let holds = self.any(path, node, cx);
                self.at += 1;
                return holds;
            }
            "-print" | "-print0" | "-delete" | "-a" | "-xdev" | "-mount" => return true,
            "-empty" => {
                return if node.is_dir() {
                    cx.world.files.list(&cx.path(path)).is_empty()
                } else {
                    node.size() == 0
                };
            }
            "-exec" => {
                let rest = &self.args[self.at..];
                let end = rest.iter().position(|arg| matches!(*arg, ";" | "+"));
                self.at += end.map_or(rest.len(), |end| end + 1);
                return true;
            }
            _ => {}
        }
        let value = self.args.get(self.at).copied().unwrap_or_default();
        self.at += 1;
        let name = path.rsplit('/').next().unwrap_or(path);
        let compare = |size: i64, unit: i64| {
            let number =
                value.trim_start_matches(['+', '-']).trim_end_matches(|c: char| c.is_alphabetic());
            let number = number.parse::<i64>().unwrap_or(0).saturating_mul(unit);
            match value.chars().next() {
                Some('+') => size > number,
                Some('-') => size < number,
                _ => (size + unit - 1) / unit * unit == number,
            }
        };
        match arg {
            "-name" => fits(value, name),
            "-iname" => fits(&value.to_lowercase(), &name.to_lowercase()),
            "-path" | "-wholename" => fits(value, path),
            "-type" => match value {
                "d" => node.is_dir(),
                "l" => matches!(node.kind, Kind::Link(_)),
                "f" => matches!(node.kind, Kind::File(..)),
                _ => false,
            },
            "-size" => {
                let unit = match value.chars().last() {
                    Some('c') => 1,
                    Some('k') => 1 << 10,
                    Some('M') => 1 << 20,
                    Some('G') => 1 << 30,
                    _ => 512,
                };
                compare(node.size() as i64, unit)
            }
            "-mmin" => compare(cx.world.now.since(node.time).as_secs() / 60, 1),
            "-mtime" => compare(cx.world.now.since(node.time).as_secs() / 86_400, 1),
            "-user" => {
                cx.name_of("/etc/passwd", node.uid) == value || node.uid.to_string() == value
            }
            "-group" => {
                cx.name_of("/etc/group", node.gid) == value || node.gid.to_string() == value
            }
            "-perm" => {
                let wanted =
                    u16::from_str_radix(value.trim_start_matches(['-', '/']), 8).unwrap_or(0);
                if value.starts_with('-') {
                    node.mode & wanted == wanted
                } else {
                    node.mode == wanted
                }
            }
            "-newer" => {
                cx.world.files.node(&cx.path(value)).is_some_and(|other| node.time > other.time)
            }
            _ => true,
        }
    }
}
