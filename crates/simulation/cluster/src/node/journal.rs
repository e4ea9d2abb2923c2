//! Simulates a node's systemd journal.
//!
//! Known deviations:
//! - The journal has the starts, stops and startup errors of the services. Of the kubelet's other
//!   messages it has only those about evictions, and the errors that still apply, dated now.

use std::collections::VecDeque;

use base::Instant;
use runtime::machine::SYSTEMD_PID;
use terminal::access::{JournalLine, Unit};

/// The number of lines that a node keeps.
const LINES_MAX: usize = 200;

/// The recent lines of a node's journal.
#[derive(Clone, Debug, Default)]
pub(super) struct Journal(VecDeque<JournalLine>);

impl Journal {
    /// Appends a line from systemd about a unit.
    pub fn systemd(&mut self, at: Instant, unit: Unit, text: String) {
        self.push(JournalLine {
            at,
            unit,
            is_from_systemd: true,
            pid: SYSTEMD_PID,
            text: text.into(),
        });
    }

    /// Appends a line from a unit's program.
    pub fn program(&mut self, at: Instant, unit: Unit, pid: u32, text: String) {
        self.push(JournalLine { at, unit, is_from_systemd: false, pid, text: text.into() });
    }

    /// Returns the lines, oldest first.
    pub fn lines(&self) -> impl Iterator<Item = &JournalLine> {
        self.0.iter()
    }

    fn push(&mut self, line: JournalLine) {
        if self.0.len() == LINES_MAX {
            self.0.pop_front();
        }
        self.0.push_back(line);
    }
}
