//! Connects the pure functions of [`crate::tools`] to a process's input and files.

use std::cell::Cell;

use base::Instant;

use super::disk::{Follow, walk};
use super::{Cx, Step};
use crate::files::{MISSING, Why};
use crate::process::Env;
use crate::tools::{self, Context, Done};

/// Runs a text tool as soon as enough of its input has arrived.
pub(super) fn text_tool(cx: &mut Cx<'_, '_>) -> Step {
    // While more input can arrive, the tool sees only whole lines.
    let is_open = !cx.running.ended;
    let whole_lines = cx.running.input.rfind('\n').map_or(0, |end| end + 1);
    let input = if is_open { &cx.running.input[..whole_lines] } else { &cx.running.input };

    let Attempt { done, reads_stdin, reads_forever } = attempt(cx, input);
    if reads_forever {
        return Step::Full;
    }
    if !reads_stdin || !is_open {
        return finish(cx, done);
    }

    if done.is_per_line {
        cx.running.input.drain(..whole_lines);
        cx.running.state |= i64::from(whole_lines > 0 && done.status == 0);
        cx.out = if whole_lines > 0 { done.out } else { String::new() };
        return Step::More;
    }
    if has_seen_enough(cx, input, &done) { finish(cx, done) } else { Step::More }
}

/// The result of running a tool on the input so far.
struct Attempt {
    done: Done,
    reads_stdin: bool,
    /// Whether the tool would read `/dev/zero` until it runs out of memory.
    reads_forever: bool,
}

fn attempt(cx: &Cx<'_, '_>, input: &str) -> Attempt {
    let reads_stdin = Cell::new(false);
    let reads_forever = Cell::new(false);
    let read = |path: &str| {
        if path == "-" || path == "/dev/stdin" {
            reads_stdin.set(true);
            return Some(input.to_string());
        }
        if path == "/dev/zero" && cx.name != "head" {
            reads_forever.set(true);
        }
        cx.load(path).ok().map(|text| text.to_string())
    };

    let done = tools::run_in(cx.name, &cx.args, &read, cx).unwrap_or_default();
    Attempt { done, reads_stdin: reads_stdin.get(), reads_forever: reads_forever.get() }
}

/// Returns whether a tool that can stop early has done so, which shows in that more input changes nothing.
fn has_seen_enough(cx: &Cx<'_, '_>, input: &str, done: &Done) -> bool {
    let is_limit = |arg: &&str| arg.starts_with('-') && arg.contains(['q', 'm']);
    let can_stop = cx.name == "head" || cx.name == "grep" && cx.args.iter().any(is_limit);

    can_stop
        && !input.is_empty()
        && done.status == 0
        && attempt(cx, &format!("{input}\u{1}\n{input}")).done == *done
}

fn finish(cx: &mut Cx<'_, '_>, mut done: Done) -> Step {
    for (path, text) in std::mem::take(&mut done.files) {
        let path = cx.path(&path);
        if let Err(error) = cx.world.files.write(&path, &text, false) {
            cx.fail(&path, error);
            done.status = 1;
        }
    }

    cx.out = done.out;
    cx.err += &done.err;
    cx.has_gap |= done.lacks_function;
    if let Some(message) = &done.gap {
        cx.report_gap(message);
    }

    if !done.script.is_empty() {
        match crate::compile(&format!("{}exit {}", done.script, done.status)) {
            Ok(script) => return Step::Child(script, Vec::new(), None),
            Err(error) => cx.fail("can't run its commands", &error.to_string()),
        }
        done.status = 2;
    }

    // A match in input that was already consumed also counts for grep's exit status.
    let found = cx.name.ends_with("grep") && done.status == 1 && cx.running.state == 1;
    Step::Done(if found { 0 } else { done.status })
}

impl Context for Cx<'_, '_> {
    fn walk(&self, path: &str) -> Option<Vec<String>> {
        let absolute = self.path(path);
        if !self.world.files.is_dir(&absolute) {
            return None;
        }

        let slash = if path.is_empty() || path.ends_with('/') { "" } else { "/" };
        let as_typed = |found: &str| {
            format!("{path}{slash}{}", found[absolute.len()..].trim_start_matches('/'))
        };
        let entries = walk(self, &absolute, Follow::Start);
        Some(
            entries
                .iter()
                .filter(|(_, node)| node.text().is_some())
                .map(|(found, _)| as_typed(found))
                .collect(),
        )
    }

    fn error(&self, path: &str) -> Why {
        self.load(path).err().unwrap_or(MISSING)
    }

    fn environment(&self) -> Env {
        self.process.environment()
    }

    fn now(&self) -> Instant {
        self.world.now
    }
}
