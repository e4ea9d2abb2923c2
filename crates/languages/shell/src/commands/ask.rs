//! Questions that a command asks on its way, such as those of `rm -i`.
//!
//! A command that has to wait gets a [`Step`] as an error, and returns it. It then runs again from
//! its start, and finds the answer.
//!
//! A command asks only after a logged input has said that a user is there, so scripts and earlier logs
//! never wait.

use base::BTreeMap;

use super::{Cx, Step};
use crate::process::{Handle, Process, Until, Wait};
use crate::report::ErrorKind;
use crate::terminal::{Keyboard, USER_TIMEOUT};

/// The builtin with which a script opens its terminal as file descriptor 9, to `read` a password
/// from it. It fails if no user is there.
pub const OPEN_TERMINAL: &str = "__open_terminal";

/// What a command has asked so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Dialog {
    has_awaited_user: bool,
    /// The question that has been printed, but not answered.
    open: Option<String>,
    answers: BTreeMap<String, bool>,
}

impl Cx<'_, '_> {
    /// Asks a yes-or-no question, unless it has been answered.
    pub(super) fn confirm(&mut self, question: String) -> Result<bool, Step> {
        let running = &mut *self.running;
        if std::mem::take(&mut running.ended)
            && let Some(answered) = running.dialog.open.take()
        {
            let is_yes = std::mem::take(&mut running.input).trim_start().starts_with(['y', 'Y']);
            running.dialog.answers.insert(answered, is_yes);
        }
        if let Some(answer) = self.answer(&question) {
            return Ok(answer);
        }

        // The command's last run finds its errors again.
        self.err.clear();
        if self.running.dialog.open.as_ref() != Some(&question) {
            self.err = format!("{}: {question}? ", self.name);
            self.running.dialog.open = Some(question);
        }
        Err(Step::Line(0, Until::LINE))
    }

    /// Returns the answer that a question has got.
    pub(super) fn answer(&self, question: &str) -> Option<bool> {
        self.running.dialog.answers.get(question).copied()
    }

    /// Returns whether `-i` is given, and none of the `overriding` options follows it.
    pub(super) fn is_interactive(&mut self, overriding: &str) -> Result<bool, Step> {
        let reads_keyboard =
            self.process.has_keyboard() && matches!(self.process.stream(0), Handle::Terminal(..));
        if self.has('i') && reads_keyboard && !self.has_user()? {
            self.fail(
                "-i",
                "only the page's terminal can ask; leave it out, or pipe in the answers",
            );
            self.report(ErrorKind::NotSimulated);
            return Err(Step::Done(2));
        }

        let mut letters = self.options.flags.iter().map(|(letter, _)| *letter);
        Ok(letters.rfind(|letter| *letter == 'i' || overriding.contains(*letter)) == Some('i'))
    }

    /// Returns whether a user watches the controlling terminal.
    fn has_user(&mut self) -> Result<bool, Step> {
        if self.process.keyboard == Keyboard::Open && !self.running.dialog.has_awaited_user {
            self.running.dialog.has_awaited_user = true;
            return Err(Step::Again(USER_TIMEOUT));
        }
        Ok(self.process.keyboard == Keyboard::Attended)
    }
}

impl Process {
    /// Returns whether the current command waits to learn if a user watches this terminal.
    pub(crate) fn awaits_user(&self, terminal: u32) -> bool {
        self.terminal == Some(terminal)
            && matches!(self.wait, Wait::Until(_))
            && self.running.as_ref().is_some_and(|running| running.dialog.has_awaited_user)
    }
}

/// Implements [`OPEN_TERMINAL`].
pub(super) fn open_terminal(cx: &mut Cx<'_, '_>) -> Step {
    match (cx.has_user(), cx.process.terminal) {
        (Ok(true), Some(terminal)) => {
            cx.process.redirect(9, Handle::Terminal(terminal, 1));
            Step::Done(0)
        }
        (Ok(_), _) => Step::Done(1),
        (Err(step), _) => step,
    }
}
