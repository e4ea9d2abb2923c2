//! The leader's view of a follower's replication progress, and flow control.

use std::collections::VecDeque;

use crate::Id;

#[derive(Clone, Debug)]
pub(crate) struct Progress {
    pub id: Id,
    /// The highest index known to match the leader's log.
    pub matched: u64,
    /// The index of the next entry to send.
    pub next: u64,
    pub sending: Sending,
    /// Whether sending is paused until a response arrives.
    pub waits: bool,
    /// Whether the follower has responded since the last quorum check.
    pub is_active: bool,
    /// The last commit index sent to the follower.
    pub sent_commit: u64,
    /// The last entry index of each in-flight message.
    under_way: VecDeque<u64>,
}

/// The replication mode for a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sending {
    /// Sends one message at a time to find where the logs match.
    Probing,
    /// Pipelines messages without waiting for responses.
    Streaming,
    /// Sends nothing while a snapshot is in flight. `ticks` times it out.
    Snapshot { ticks: u32 },
}

impl Progress {
    /// Creates the initial progress, which optimistically assumes that the follower is up to date.
    pub fn new(id: Id, last: u64) -> Progress {
        Progress {
            id,
            matched: 0,
            next: last + 1,
            sending: Sending::Probing,
            waits: false,
            is_active: false,
            sent_commit: 0,
            under_way: VecDeque::new(),
        }
    }

    /// Returns `true` if sending is paused.
    pub fn is_paused(&self) -> bool {
        self.waits || matches!(self.sending, Sending::Snapshot { .. })
    }

    /// Returns `true` if the in-flight limit is reached, so no more entries may be sent.
    pub fn is_full(&self, max: usize) -> bool {
        self.sending == Sending::Streaming && self.under_way.len() >= max
    }

    /// Records that entries were sent.
    pub fn sent(&mut self, count: u64, committed: u64, max: usize) {
        self.sent_commit = committed;
        match self.sending {
            Sending::Streaming => {
                if count > 0 {
                    self.next += count;
                    self.under_way.push_back(self.next - 1);
                }
                self.waits = self.under_way.len() >= max;
            }
            _ => self.waits = count > 0,
        }
    }

    /// Records that the logs match up to `index`. Returns `false` if the response is stale.
    pub fn matches(&mut self, index: u64, first_left: u64) -> bool {
        let is_news = index > self.matched;
        self.matched = self.matched.max(index);
        self.next = self.next.max(index + 1);
        self.waits &= !is_news;
        if !is_news && (self.sending != Sending::Probing || index != self.matched) {
            return false;
        }
        match self.sending {
            Sending::Probing => self.begin(Sending::Streaming),
            Sending::Snapshot { .. } if self.matched + 1 >= first_left => {
                self.begin(Sending::Streaming);
            }
            Sending::Snapshot { .. } => {}
            Sending::Streaming => {
                while self.under_way.front().is_some_and(|last| *last <= index) {
                    self.under_way.pop_front();
                }
            }
        }
        true
    }

    /// Records a rejected append after index `at`, where the logs may match at `hint`. Returns
    /// `false` if the rejection is stale.
    pub fn refuses(&mut self, at: u64, hint: u64) -> bool {
        if self.sending == Sending::Streaming {
            if at <= self.matched {
                return false;
            }
            self.begin(Sending::Probing);
            return true;
        }
        if self.next - 1 != at {
            return false;
        }
        self.next = at.min(hint + 1).max(self.matched + 1);
        self.waits = false;
        true
    }

    /// Switches the replication mode and resumes after the match index.
    pub fn begin(&mut self, sending: Sending) {
        self.next = self.matched + 1;
        self.sent_commit = self.sent_commit.min(self.next - 1);
        self.waits = false;
        self.under_way.clear();
        self.sending = sending;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn streaming_pauses_at_the_in_flight_limit() {
        let mut progress = Progress::new(2, 0);
        progress.begin(Sending::Streaming);
        progress.sent(3, 0, 2);
        assert!(!progress.is_paused());
        progress.sent(1, 0, 2);
        assert!(progress.is_paused() && progress.is_full(2));
        assert!(progress.matches(3, 1));
        assert!(!progress.is_paused() && !progress.is_full(2));
        assert_eq!(progress.next, 5);
    }

    #[test]
    fn rejection_backs_up_to_the_hint_but_not_past_the_match_index() {
        let mut progress = Progress::new(2, 9);
        assert!(progress.refuses(9, 4));
        assert_eq!(progress.next, 5);
        assert!(!progress.refuses(9, 2), "that was answered already");
        progress.matches(4, 1);
        assert_eq!((progress.sending, progress.next), (Sending::Streaming, 5));
        assert!(!progress.refuses(3, 1), "older than what matched");
    }
}
