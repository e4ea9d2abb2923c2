//! Connects the pure functions of [`crate::tools`] to a process's input and files.

use std::cell::Cell;

use base::Instant;

use super::disk::walk;
use super::{Cx, Step};
use crate::files::{MISSING, Why};
use crate::process::Env;
use crate::tools::{self, Context, Done};

/// Runs a text tool as soon as enough of its input has arrived.
pub(super) fn text_tool(cx: &mut Cx<'_, '_>) -> Step {
    let (needs_input, is_endless) = (Cell::new(false), Cell::new(false));
    let run = |input: &str| {
        let read = |path: &str| {
            if path == "-" || path == "/dev/stdin" {
                needs_input.set(true);
                return Some(input.to_string());
            }
            is_endless.set(is_endless.get() || path == "/dev/zero" && cx.name != "head");
            cx.load(path).ok().map(|text| text.to_string())
        };
        tools::run_in(cx.name, &cx.args, &read, cx).unwrap_or_default()
    };
    let is_open = !cx.running.ended;
    let whole = cx.running.input.rfind('\n').map_or(0, |end| end + 1);
    let done = run(if is_open { &cx.running.input[..whole] } else { &cx.running.input });
    if is_endless.get() {
        return Step::Full;
    }
    if needs_input.get() && is_open {
        if done.is_per_line {
            cx.running.input.drain(..whole);
            cx.running.state |= i64::from(whole > 0 && done.status == 0);
            cx.out = if whole > 0 { done.out } else { String::new() };
            return Step::More;
        }
        let has_limit = |arg: &&str| arg.starts_with('-') && arg.contains(['q', 'm']);
        let may_stop = cx.name == "head" || cx.name == "grep" && cx.args.iter().any(has_limit);
        // The tool has seen enough if repeating its input changes nothing.
        let input = &cx.running.input[..whole];
        if !may_stop
            || whole == 0
            || done.status != 0
            || run(&format!("{input}\u{1}\n{input}")) != done
        {
            return Step::More;
        }
    }
    finish(cx, done)
}

fn finish(cx: &mut Cx<'_, '_>, mut done: Done) -> Step {
    for (path, text) in std::mem::take(&mut done.files) {
        let path = cx.path(&path);
        if let Err(why) = cx.world.files.write(&path, &text, false) {
            cx.fail(&path, why);
            done.status = 1;
        }
    }
    cx.out = done.out;
    cx.err += &done.err;
    if !done.script.is_empty() {
        match crate::compile(&format!("{}exit {}", done.script, done.status)) {
            Ok(script) => return Step::Child(script, Vec::new(), None),
            Err(why) => cx.fail("can't run its commands", &why),
        }
        done.status = 2;
    }
    // A match in input that was already consumed also counts for grep's exit status.
    let found = cx.name.ends_with("grep") && done.status == 1 && cx.running.state == 1;
    Step::Done(if found { 0 } else { done.status })
}

impl Context for Cx<'_, '_> {
    fn walk(&self, path: &str) -> Option<Vec<String>> {
        let full = self.path(path);
        self.world.files.is_dir(&full).then(|| {
            let files = walk(self, &full, true, false)
                .into_iter()
                .filter(|(_, node)| node.text().is_some());
            let glue = if path.is_empty() || path.ends_with('/') { "" } else { "/" };
            files
                .map(|(found, _)| {
                    format!("{path}{glue}{}", found[full.len()..].trim_start_matches('/'))
                })
                .collect()
        })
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
