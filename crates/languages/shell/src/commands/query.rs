//! Tells a line editor outside the shell what it needs to know: completions and the history.
//!
//! A query is a command line, so it reaches a shell by whatever path its other input takes. Type it
//! into a copy of the simulation.

use base::Str;

use super::{Cx, Step, condition, system};
use crate::tools::shell_quoted;

/// The builtin that answers a [`Query`].
pub(super) const BUILTIN: &str = "__query";
/// Precedes each item of an answer, and follows the last. A terminal never echoes it.
const SEPARATOR: char = '\x1e';

/// A question to a shell that is at its prompt.
#[derive(Clone, Copy, Debug)]
pub enum Query<'a> {
    /// The commands that start with this text.
    Commands(&'a str),
    /// The paths that start with this text. Those of directories end with a slash.
    Paths(&'a str),
    /// [`super::History::dropped`], and then the lines of the history.
    History,
}

impl Query<'_> {
    /// Returns the line to type, which starts with a space to stay out of the history.
    pub fn line(self) -> String {
        let (subject, start) = match self {
            Query::Commands(start) => ("commands", start),
            Query::Paths(start) => ("paths", start),
            Query::History => ("history", ""),
        };
        format!(" {BUILTIN} {subject} {}\n", shell_quoted(&start.replace(char::is_control, "")))
    }

    /// Returns the items of the answer in a terminal's output. A busy shell gives none.
    pub fn items(output: &str) -> Vec<String> {
        let framed = output.rsplit_once(SEPARATOR).map_or("", |(framed, _)| framed);
        framed.split(SEPARATOR).skip(1).map(|item| item.replace("\r\n", "\n")).collect()
    }
}

pub(super) fn answer(cx: &mut Cx<'_, '_>) -> Step {
    let start = cx.args.get(1).copied().unwrap_or_default();
    let items = match cx.args.first().copied() {
        Some("commands") => commands(start, cx),
        Some("paths") => paths(start, cx),
        _ => {
            let history = cx.histories.entry(cx.process.history_owner).or_default();
            let lines = history.lines.iter().map(Str::to_string);
            std::iter::once(history.dropped.to_string()).chain(lines).collect()
        }
    };

    cx.out.push(SEPARATOR);
    for item in items {
        cx.out += &format!("{item}{SEPARATOR}");
    }
    Step::Done(0)
}

fn commands(start: &str, cx: &Cx<'_, '_>) -> Vec<String> {
    let mut names: Vec<String> = super::names().map(String::from).collect();
    names.extend(cx.world.host.program_names());
    names.retain(|name| name.starts_with(start) && system::place(name, cx).is_some());

    names.extend(condition::BUILTINS.iter().map(|name| name.to_string()));
    names.extend(cx.process.aliases.keys().chain(cx.process.functions.keys()).map(Str::to_string));
    for directory in cx.process.get("PATH").unwrap_or_default().split(':') {
        names.extend(cx.world.files.list(&cx.path(directory)));
    }
    names.retain(|name| name.starts_with(start));
    names
}

fn paths(typed: &str, cx: &Cx<'_, '_>) -> Vec<String> {
    let (directory, start) = typed.split_at(typed.rfind('/').map_or(0, |at| at + 1));
    let expanded = match directory.strip_prefix("~/") {
        Some(rest) => format!("{}/{rest}", cx.process.get("HOME").unwrap_or_default()),
        None => directory.into(),
    };

    let files = &cx.world.files;
    let mut paths = Vec::new();
    for name in files.list(&files.real_path(&cx.path(&format!("{expanded}.")))) {
        if name.starts_with(start) {
            let slash = if files.is_dir(&cx.path(&format!("{expanded}{name}"))) { "/" } else { "" };
            paths.push(format!("{directory}{name}{slash}"));
        }
    }
    paths
}
