//! A member's log: a snapshot and the entries that have not been compacted.

use std::collections::VecDeque;

use crate::{Entry, Mark, Snapshot};

#[derive(Clone, Debug)]
pub(crate) struct Log {
    /// The latest snapshot, for members that need entries that were compacted.
    pub snapshot: Snapshot,
    /// The position just before the first retained entry.
    pub before: Mark,
    pub entries: VecDeque<Entry>,
    pub committed: u64,
}

impl Log {
    pub fn last(&self) -> Mark {
        match self.entries.back() {
            Some(entry) => Mark { term: entry.term, index: self.last_index() },
            None => self.before,
        }
    }

    pub fn last_index(&self) -> u64 {
        self.before.index + self.entries.len() as u64
    }

    /// Returns the entry at `index`, if it is retained.
    pub fn entry(&self, index: u64) -> Option<Entry> {
        let place = index.checked_sub(self.before.index + 1)?;
        self.entries.get(place as usize).copied()
    }

    /// Returns the log position at `index`, if its term is still known.
    pub fn mark(&self, index: u64) -> Option<Mark> {
        if index == self.before.index {
            return Some(self.before);
        }
        self.entry(index).map(|entry| Mark { term: entry.term, index })
    }

    /// Returns up to `max` entries, starting at `index`.
    pub fn from(&self, index: u64, max: usize) -> Vec<Entry> {
        let skipped = index.saturating_sub(self.before.index + 1) as usize;
        self.entries.iter().skip(skipped).take(max).copied().collect()
    }

    pub fn push(&mut self, entry: Entry) {
        self.entries.push_back(entry);
    }

    /// Appends the entries that follow `after`, overwriting any that conflict. Returns the index of
    /// the last entry and of the first new one, or `None` if the log doesn't contain `after`.
    pub fn accept(&mut self, after: Mark, entries: &[Entry]) -> Option<(u64, Option<u64>)> {
        if self.mark(after.index) != Some(after) {
            return None;
        }
        let mut first = None;
        for (index, entry) in (after.index + 1..).zip(entries) {
            match self.entry(index) {
                Some(known) if known.term == entry.term => continue,
                Some(_) => self.cut(index),
                None => {}
            }
            first = first.or(Some(index));
            self.entries.push_back(*entry);
        }
        Some((after.index + entries.len() as u64, first))
    }

    /// Truncates the log, removing the entries from `index` on.
    fn cut(&mut self, index: u64) {
        assert!(index > self.committed, "a committed entry is never replaced");
        self.entries.truncate((index - self.before.index - 1) as usize);
    }

    /// Returns the last position up to `index` where this log could match one whose entry at
    /// `index` has `term`.
    ///
    /// The returned term is 0 if the log doesn't reach back that far.
    pub fn guess(&self, index: u64, term: u64) -> Mark {
        let mut index = index;
        while index > 0 {
            match self.mark(index) {
                None => return Mark { term: 0, index },
                Some(mark) if mark.term <= term => return mark,
                Some(_) => index -= 1,
            }
        }
        Mark::default()
    }

    pub fn commit(&mut self, index: u64) {
        assert!(index <= self.last_index(), "only what is there can be committed");
        self.committed = self.committed.max(index);
    }

    /// Takes a snapshot at a committed entry and compacts the log, retaining `left` entries before
    /// it.
    pub fn compact(&mut self, index: u64, state: u64, left: u64) {
        let Some(last) = self.mark(index).filter(|last| last.index > self.snapshot.last.index)
        else {
            return;
        };
        self.snapshot = Snapshot { last, state };
        if let Some(before) = self.mark(index.saturating_sub(left)) {
            self.entries.drain(..(before.index - self.before.index) as usize);
            self.before = before;
        }
    }

    /// Replaces the log with a snapshot.
    pub fn restore(&mut self, snapshot: Snapshot) {
        self.entries.clear();
        (self.snapshot, self.before) = (snapshot, snapshot.last);
        self.committed = snapshot.last.index;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds a log whose entries have the given terms.
    fn log(terms: &[u64]) -> Log {
        let entries = terms.iter().map(|term| Entry { term: *term, data: 0 }).collect();
        Log { snapshot: Snapshot::default(), before: Mark::default(), entries, committed: 0 }
    }

    /// Appends entries with the `offered` terms after `after`, and checks the log's resulting
    /// terms.
    fn check(initial: &[u64], after: (u64, u64), offered: &[u64], want: Option<&[u64]>) {
        let mut log = log(initial);
        let offered = self::log(offered);
        let accepted =
            log.accept(Mark { index: after.0, term: after.1 }, &offered.from(1, usize::MAX));
        assert_eq!(accepted.is_some(), want.is_some());
        let terms: Vec<u64> = log.entries.iter().map(|entry| entry.term).collect();
        assert_eq!(terms, want.unwrap_or(initial));
    }

    #[test]
    fn a_conflict_truncates_the_rest_of_the_log() {
        check(&[1, 1, 2, 2], (2, 1), &[3], Some(&[1, 1, 3]));
        check(&[1, 1], (2, 1), &[3, 3], Some(&[1, 1, 3, 3]));
    }

    #[test]
    fn a_stale_append_does_not_truncate() {
        check(&[1, 1, 1], (1, 1), &[1], Some(&[1, 1, 1]));
        check(&[1, 1, 1], (0, 0), &[], Some(&[1, 1, 1]));
    }

    #[test]
    fn an_append_after_a_mismatch_is_rejected() {
        check(&[1, 1], (2, 2), &[2], None);
        check(&[1, 1], (3, 1), &[1], None);
    }

    #[test]
    fn a_guess_skips_all_entries_of_later_terms() {
        assert_eq!(log(&[1, 1, 4, 4, 4]).guess(5, 3), Mark { term: 1, index: 2 });
        assert_eq!(log(&[4, 4]).guess(2, 3), Mark::default());
    }

    #[test]
    fn compaction_retains_entries_for_slow_followers() {
        let mut log = log(&[1, 1, 2, 2, 3]);
        log.commit(4);
        log.compact(4, 7, 1);
        assert_eq!((log.before, log.last_index()), (Mark { term: 2, index: 3 }, 5));
        assert_eq!(log.snapshot, Snapshot { last: Mark { term: 2, index: 4 }, state: 7 });
    }
}
