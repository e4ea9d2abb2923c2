//! Tracks why a script fails: a file access, an unset variable or a missing program.
//!
//! A cause lasts only until the script gets past it. Nothing in a run depends on it.

use api::evidence::Detail;
use base::Str;

use crate::parse::Code;

/// The commands with which a script reports a failure before it exits.
const REPORTING: [&str; 2] = ["echo", "printf"];

/// What would explain a process's failure if it exited now.
#[derive(Clone, Debug, Default)]
pub(crate) struct Causes {
    /// Why the latest command that did any work failed.
    latest: Option<Box<Detail>>,
    /// What has gone wrong in the current command, which may still succeed.
    pending: Option<Box<Detail>>,
    /// An unset variable in the current command's words.
    unset: Option<Str>,
    /// Whether the current command's words contain `$?`.
    reads_status: bool,
    /// Whether the process is already exiting, so that its `EXIT` trap changes nothing.
    is_final: bool,
}

impl Causes {
    /// Returns the cause of an exit with this status.
    pub fn of_exit(&self, status: i32) -> Option<Detail> {
        self.latest.as_deref().filter(|_| status != 0).cloned()
    }

    /// Starts a command, before its words are expanded.
    pub fn begin_command(&mut self) {
        self.pending = None;
        self.unset = None;
        self.reads_status = false;
    }

    /// Notes that the current command expands a parameter.
    pub fn expand(&mut self, name: &str, is_set: bool) {
        self.reads_status |= name == "?";
        if !is_set && self.unset.is_none() && is_variable(name) {
            self.unset = Some(name.into());
        }
    }

    /// Notes what went wrong in the current command, if anything did.
    pub fn note(&mut self, failure: Option<Detail>) {
        if let Some(failure) = failure {
            self.pending = Some(Box::new(failure));
        }
    }

    /// Ends a command.
    pub fn end_command(&mut self, name: &str, status: i32) {
        let failure = self.pending.take().filter(|_| status != 0);
        match name {
            "test" | "[" => self.end_test(),
            _ if status == 0 && REPORTING.contains(&name) => {}
            _ => self.set(failure.map(|failure| *failure)),
        }
    }

    /// Ends a test. Either result counts, because `-z` succeeds where `-n` fails.
    pub fn end_test(&mut self) {
        if !self.reads_status {
            let unset = self.unset.take();
            self.set(unset.map(Detail::MissingVariable));
        }
    }

    /// Handles a jump over a branch. `skipped` ends with that branch, and `rest` follows it.
    ///
    /// A test of an optional variable, as in `[ -n "$DEBUG" ] && set -x`, explains nothing later.
    pub fn skip_branch(&mut self, skipped: &[Code], rest: &[Code]) {
        if !matches!(self.latest.as_deref(), Some(Detail::MissingVariable(_))) {
            return;
        }

        let enters_else = matches!(skipped.last(), Some(Code::Jump(way)) if *way > 0);
        let next = rest.iter().find(|code| !matches!(code, Code::Nop | Code::Check));
        let is_undecided = matches!(next, None | Some(Code::IfOk(_) | Code::IfFail(_)));
        if !enters_else && !is_undecided {
            self.set(None);
        }
    }

    /// Notes that the script aborts because a parameter isn't set.
    pub fn require(&mut self, name: &str) {
        self.set(is_variable(name).then(|| Detail::MissingVariable(name.into())));
    }

    /// Replaces the cause.
    pub fn set(&mut self, cause: Option<Detail>) {
        if !self.is_final {
            self.latest = cause.map(Box::new);
        }
    }

    /// Keeps the current cause until the process ends.
    pub fn freeze(&mut self) {
        self.is_final = true;
    }
}

/// Returns whether a parameter is a variable, as opposed to a positional or special one.
fn is_variable(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
}
