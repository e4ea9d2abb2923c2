//! The command history of interactive shells, and the `history` builtin.
//!
//! Known deviations:
//! - There is no history file. `HISTCONTROL` is always `ignoreboth`, and `HISTSIZE` is always 500.
//! - The shell doesn't expand `!`. The page does, before a line enters the input log.

use std::sync::Arc;

use base::Str;

use super::{Cx, Step};
use crate::vm::Processes;

const LINES_MAX: usize = 500;

/// The command lines that a shell has read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// The number of older lines that were dropped. Lines are numbered from 1, including those.
    pub dropped: usize,
    /// The lines, oldest first.
    pub lines: Arc<Vec<Str>>,
}

impl History {
    /// Adds a line, unless it's empty, starts with a space or repeats the previous one.
    pub(crate) fn add(&mut self, line: &str) {
        let line = line.trim_end();
        let is_repeated = self.lines.last().is_some_and(|last| last == line);
        if line.is_empty() || line.starts_with(' ') || is_repeated {
            return;
        }

        let lines = Arc::make_mut(&mut self.lines);
        lines.push(line.into());
        if lines.len() > LINES_MAX {
            lines.remove(0);
            self.dropped += 1;
        }
    }
}

impl Processes {
    /// Adds a line to the host's history, for a host that starts a shell for each command line.
    pub fn add_to_history(&mut self, line: &str) {
        self.histories.entry(0).or_default().add(line);
    }

    /// Returns the host's history.
    pub fn history(&self) -> History {
        self.histories.get(&0).cloned().unwrap_or_default()
    }

    /// Gives an interactive shell a history of its own, and drops those of shells that have exited.
    pub(crate) fn start_history(&mut self, at: usize) {
        self.list[at].history_owner = self.list[at].pid;
        self.histories.retain(|owner, _| {
            *owner == 0 || self.list.iter().any(|process| process.history_owner == *owner)
        });
    }
}

/// Implements `history [COUNT]` and `history -c`.
pub(super) fn history(cx: &mut Cx<'_, '_>) -> Step {
    if cx.has('c') {
        cx.histories.remove(&cx.process.history_owner);
        return Step::Done(0);
    }

    let operand = cx.options.words.first().copied();
    let Ok(count) = operand.map_or(Ok(LINES_MAX), str::parse) else {
        cx.fail(operand.unwrap_or_default(), "numeric argument required");
        return Step::Done(1);
    };

    let History { dropped, lines } = cx.histories.entry(cx.process.history_owner).or_default();
    for (index, line) in lines.iter().enumerate().skip(lines.len().saturating_sub(count)) {
        cx.out += &format!("{:5}  {line}\n", *dropped + index + 1);
    }
    Step::Done(0)
}
