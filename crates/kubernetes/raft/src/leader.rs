//! The leader: appends entries, replicates them and advances the commit index.

use crate::progress::{Progress, Sending};
use crate::{Body, Dropped, Entry, Id, Raft, Role};

impl Raft {
    /// Transfers leadership to another member once its log has caught up. The transfer is aborted
    /// if it doesn't finish within an election timeout.
    pub fn transfer(&mut self, to: Id) -> Result<(), Dropped> {
        if self.role != Role::Leader {
            return Err(Dropped);
        }
        if to == self.id || self.successor == Some(to) {
            return Ok(());
        }
        let place = self.place_of(to).ok_or(Dropped)?;
        self.others[place].waits = false;
        self.silence = 0;
        self.successor = Some(to);
        if self.others[place].matched == self.log.last_index() {
            self.send(to, Body::TakeOver);
        } else {
            self.send_entries(place, true);
        }
        Ok(())
    }

    /// Returns `true` if this member is a leader backed by a quorum and has committed an entry in
    /// its term, so it can answer for the group.
    pub fn is_established(&self) -> bool {
        let committed = self.log.mark(self.log.committed);
        self.role == Role::Leader && committed.is_some_and(|mark| mark.term == self.term)
    }

    /// Returns `true` during a leadership transfer, when proposals are dropped.
    pub fn is_handing_over(&self) -> bool {
        self.successor.is_some()
    }

    /// Returns `true` if the leader has nothing left to send to member `id`.
    pub fn has_told_all(&self, id: Id) -> bool {
        let last = self.log.last_index();
        let knows = |other: &Progress| {
            other.sending == Sending::Streaming
                && other.matched == last
                && other.sent_commit == last
        };
        self.role == Role::Leader
            && self.log.committed == last
            && self.others.iter().any(|other| other.id == id && knows(other))
    }

    pub(crate) fn tick_leader(&mut self) {
        self.beat += 1;
        for other in &mut self.others {
            if let Sending::Snapshot { ticks } = &mut other.sending {
                *ticks += 1;
            }
        }
        if self.silence >= self.config.election_ticks {
            self.silence = 0;
            self.successor = None;
            let active = self.others.iter().filter(|other| other.is_active).count();
            if active + 1 < self.majority() {
                return self.become_follower(self.term, None);
            }
            self.others.iter_mut().for_each(|other| other.is_active = false);
        }
        if self.beat >= self.config.heartbeat_ticks {
            self.beat = 0;
            self.heartbeat(self.reads.newest());
        }
    }

    /// Broadcasts a heartbeat. A nonzero `read` asks followers to confirm that read request.
    pub(crate) fn heartbeat(&mut self, read: u64) {
        for place in 0..self.others.len() {
            let other = &self.others[place];
            // A follower must not commit entries that it may not have.
            let committed = other.matched.min(self.log.committed);
            self.send(other.id, Body::Heartbeat { committed, read });
        }
    }

    pub(crate) fn take_in(&mut self, data: u64) {
        self.log.push(Entry { term: self.term, data });
        self.count();
    }

    /// Broadcasts new entries, or just the commit index if there are none.
    pub(crate) fn spread(&mut self) {
        for place in 0..self.others.len() {
            self.send_entries(place, true);
        }
    }

    /// Commits the entries that a majority has. Returns `false` if the commit index didn't advance.
    fn count(&mut self) -> bool {
        let majority = self.majority();
        let have = |index| self.others.iter().filter(|other| other.matched >= index).count() + 1;
        let matched = self.others.iter().map(|other| other.matched);
        let index = match majority {
            1 => self.log.last_index(),
            _ => matched.filter(|index| have(*index) >= majority).max().unwrap_or(0),
        };
        // Entries from earlier terms are committed only indirectly, by an entry of this term.
        let is_own = self.log.mark(index).is_some_and(|mark| mark.term == self.term);
        let is_news = is_own && index > self.log.committed;
        if is_news {
            self.log.commit(index);
        }
        is_news
    }

    fn place_of(&self, id: Id) -> Option<usize> {
        self.others.iter().position(|other| other.id == id)
    }

    /// Sends a member its next entries, or a snapshot if they were compacted. Returns `false` if
    /// nothing was sent.
    fn send_entries(&mut self, place: usize, even_none: bool) -> bool {
        let other = &mut self.others[place];
        let to = other.id;
        if other.is_paused() {
            return false;
        }
        let Some(after) = self.log.mark(other.next - 1) else {
            // Don't send a snapshot to an inactive member.
            let is_active = other.is_active;
            if is_active {
                other.begin(Sending::Snapshot { ticks: 0 });
                self.send(to, Body::Snapshot(self.log.snapshot));
            }
            return is_active;
        };
        let entries = match other.is_full(self.config.under_way_max) {
            true => Vec::new(),
            false => self.log.from(other.next, self.config.entries_max),
        };
        if entries.is_empty() && !even_none {
            return false;
        }
        let committed = self.log.committed;
        other.sent(entries.len() as u64, committed, self.config.under_way_max);
        self.send(to, Body::Append { after, entries, committed });
        true
    }

    /// Handles a response from a follower.
    pub(crate) fn hear_follower(&mut self, from: Id, body: Body) {
        let Some(place) = self.place_of(from) else { return };
        let other = &mut self.others[place];
        other.is_active = true;
        match body {
            Body::Appended(index) if other.matches(index, self.log.before.index + 1) => {
                self.hear_news(place);
            }
            Body::Refused { at, hint } => {
                // Refine the follower's hint against the leader's log.
                let hint = match hint.term {
                    0 => hint.index,
                    term => self.log.guess(hint.index, term).index,
                };
                if other.refuses(at, hint) {
                    self.send_entries(place, true);
                }
            }
            Body::Alive(read) => {
                other.waits = false;
                if matches!(other.sending, Sending::Snapshot { ticks } if ticks > self.config.election_ticks)
                {
                    other.begin(Sending::Probing);
                }
                if other.matched < self.log.last_index() || other.sending == Sending::Probing {
                    self.send_entries(place, true);
                }
                self.confirm_reads(from, read);
            }
            _ => {}
        }
    }

    /// Handles an increase in a follower's match index.
    fn hear_news(&mut self, place: usize) {
        if self.count() {
            self.release_reads();
            self.spread();
        } else {
            let other = &self.others[place];
            if self.log.committed > other.sent_commit && other.sent_commit < other.next - 1 {
                self.send_entries(place, true);
            }
        }
        while self.send_entries(place, false) {}
        let other = &self.others[place];
        if self.successor == Some(other.id) && other.matched == self.log.last_index() {
            self.send(other.id, Body::TakeOver);
        }
    }
}
