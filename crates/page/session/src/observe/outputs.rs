//! The latest output of a branch's commands, which a link to it will show.
//!
//! A link has no output, because its replay prints the same again. The recipient's
//! transcript is made from this record, and the sender's credential check reads it.

use std::rc::Rc;

use base::BTreeMap;
use cluster::TerminalOutput;
use protocol::output::plain_text;

/// How much of one command's output is kept.
pub(crate) const COMMAND_BYTES_MAX: usize = 16 << 10;
/// How much is kept in all. It's more than a transcript shows, because a link can be to an earlier time.
const BYTES_MAX: usize = 256 << 10;

/// The output of the latest shell sessions, including those of the scenario's timeline.
#[derive(Clone, Default)]
pub(crate) struct Outputs {
    by_session: BTreeMap<usize, Rc<Output>>,
    /// The output of the sessions before this one has been discarded.
    first_session: usize,
    bytes: usize,
}

/// What one session has printed.
#[derive(Clone, Default)]
pub(crate) struct Output {
    /// The latest whole lines.
    pub text: String,
    /// The number of lines before them.
    pub dropped_lines: usize,
    /// The exit code, once the command line has exited.
    pub code: Option<i32>,
}

impl Outputs {
    pub fn add(&mut self, printed: &TerminalOutput) {
        if printed.session < self.first_session {
            return;
        }

        let output = Rc::make_mut(self.by_session.entry(printed.session).or_default());
        self.bytes -= output.text.len();
        output.add(printed);
        self.bytes += output.text.len();

        while self.bytes > BYTES_MAX
            && let Some((session, oldest)) = self.by_session.pop_first()
        {
            self.bytes -= oldest.text.len();
            self.first_session = session + 1;
        }
    }

    /// Returns a session's output, or `None` if that has been discarded.
    pub fn of(&self, session: usize) -> Option<Rc<Output>> {
        let output = self.by_session.get(&session).cloned().unwrap_or_default();
        (session >= self.first_session).then_some(output)
    }

    /// Returns the output of the first `session_count` sessions.
    pub fn until(&self, session_count: usize) -> Outputs {
        let mut by_session = self.by_session.clone();
        by_session.retain(|session, _| *session < session_count);

        let bytes = by_session.values().map(|output| output.text.len()).sum();
        Outputs { by_session, first_session: self.first_session.min(session_count), bytes }
    }

    /// Returns all output as a terminal shows it, without styles.
    pub fn text(&self) -> String {
        self.by_session.values().map(|output| plain_text(&output.text) + "\n").collect()
    }
}

impl Output {
    fn add(&mut self, printed: &TerminalOutput) {
        if printed.fresh {
            self.text.clear();
            self.dropped_lines = 0;
        }
        self.text.extend([printed.job_notice.as_str(), printed.text.as_str()]);
        self.code = printed.done.or(self.code);

        if self.text.len() > COMMAND_BYTES_MAX {
            let end = line_boundary(&self.text, self.text.len() - COMMAND_BYTES_MAX);
            self.dropped_lines += self.text[..end].lines().count();
            self.text.drain(..end);
        }
    }
}

/// Returns where to cut off at least `surplus` bytes from the start of some output. A cut within a line
/// could separate a credential from the name that reveals it.
pub(crate) fn line_boundary(text: &str, surplus: usize) -> usize {
    let newline = text.bytes().skip(surplus).position(|byte| byte == b'\n');
    newline.map_or(text.len(), |at| surplus + at + 1)
}
