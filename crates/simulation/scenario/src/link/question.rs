//! Questions and answers exchanged through share links.

use base::{Duration, Instant, Str};
use cluster::Entry;

use super::Share;

/// A question about a moment in a run, and its answer once there is one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Question {
    /// The question text.
    pub asks: Str,
    /// The key of the diagram item that the question is about.
    pub about: Option<Str>,
    /// The time of the question and the log's length at that time, or `None` if it was asked at the
    /// link's `moment`.
    pub asked: Option<(Duration, u32)>,
    /// The text of the answer, which may be empty. `None` until the question is answered.
    pub says: Option<Str>,
}

/// An alias of [`Question`].
pub type Talk = Question;

impl Share {
    /// Returns the entries of `log` that came after the question, or all of them if there is no
    /// question.
    pub fn done_since<'a>(&self, log: &'a [Entry]) -> &'a [Entry] {
        let asked = self.talk.as_ref().and_then(|question| question.asked);
        let before = match (&self.talk, asked) {
            (_, Some((_, done))) => done as usize,
            (Some(_), None) => log.len(),
            (None, None) => 0,
        };
        log.get(before..).unwrap_or_default()
    }

    /// Returns the time of the question, if there is one.
    pub fn asked_at(&self) -> Option<Instant> {
        let asked = self.talk.as_ref()?.asked.map(|(at, _)| at);
        Some(Instant::START + asked.or(self.moment).unwrap_or_default())
    }
}
