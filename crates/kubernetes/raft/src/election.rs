//! Leader election: terms, pre-votes and votes.

use crate::progress::Progress;
use crate::reads::Reads;
use crate::{Body, Id, Mark, Raft, Role};

/// The kind of campaign that a member runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Campaign {
    /// A pre-vote, which checks whether the member could win an election.
    Pre,
    /// A regular election.
    Election,
    /// An election that the leader requested in order to transfer leadership.
    Transfer,
}

impl Raft {
    /// Handles a message from a higher term. Returns `false` if the message should be ignored.
    pub(crate) fn enter(&mut self, from: Id, term: u64, body: &Body) -> bool {
        match body {
            Body::RequestVote { is_transfer: false, .. } if self.hears_leader() => return false,
            // Pre-vote requests and granted pre-votes carry a future term, so don't adopt it.
            Body::RequestVote { is_pre: true, .. } | Body::Vote { is_pre: true, granted: true } => {
            }
            Body::Append { .. } | Body::Heartbeat { .. } | Body::Snapshot(_) => {
                self.become_follower(term, Some(from));
            }
            _ => self.become_follower(term, None),
        }
        true
    }

    /// Returns `true` if a leader was heard from within the election timeout. If so, vote requests
    /// are ignored.
    fn hears_leader(&self) -> bool {
        self.leader.is_some() && self.silence < self.config.election_ticks
    }

    /// Replies to a message from a lower term if its sender could otherwise get stuck.
    pub(crate) fn answer_late(&mut self, from: Id, body: &Body) {
        match body {
            // The reply tells a previously partitioned leader about the new term.
            Body::Append { .. } | Body::Heartbeat { .. } => self.send(from, Body::Appended(0)),
            Body::RequestVote { is_pre: true, .. } => {
                self.send(from, Body::Vote { is_pre: true, granted: false });
            }
            _ => {}
        }
    }

    pub(crate) fn become_follower(&mut self, term: u64, leader: Option<Id>) {
        self.reset(term);
        self.role = Role::Follower;
        self.leader = leader;
    }

    /// Records contact with the leader of the current term.
    pub(crate) fn follow(&mut self, leader: Id) {
        assert!(self.role != Role::Leader, "a term has one leader");
        if self.role != Role::Follower {
            self.become_follower(self.term, Some(leader));
        }
        self.silence = 0;
        self.leader = Some(leader);
    }

    fn reset(&mut self, term: u64) {
        if self.term != term {
            (self.term, self.vote) = (term, None);
        }
        self.leader = None;
        (self.silence, self.beat) = (0, 0);
        self.lose_patience_later();
        self.votes.clear();
        self.successor = None;
        self.reads = Reads::default();
        let last = self.log.last_index();
        for other in &mut self.others {
            *other = Progress::new(other.id, last);
        }
    }

    pub(crate) fn seek_votes(&mut self, why: Campaign) {
        let is_pre = why == Campaign::Pre;
        let term = self.term + 1;
        if is_pre {
            // A pre-vote changes neither the term nor the recorded vote.
            self.votes.clear();
            self.role = Role::PreCandidate;
            self.leader = None;
        } else {
            self.reset(term);
            self.role = Role::Candidate;
            self.vote = Some(self.id);
        }
        let last = self.log.last();
        let is_transfer = why == Campaign::Transfer;
        for place in 0..self.others.len() {
            let body = Body::RequestVote { last, is_pre, is_transfer };
            self.send_in(term, self.others[place].id, body);
        }
        self.count_vote(self.id, is_pre, true);
    }

    pub(crate) fn answer_vote(&mut self, from: Id, term: u64, last: Mark, is_pre: bool) {
        let is_free = self.vote.is_none() && self.leader.is_none();
        let may = self.vote == Some(from) || is_free || is_pre && term > self.term;
        let granted = may && last >= self.log.last();
        if granted && !is_pre {
            self.silence = 0;
            self.vote = Some(from);
        }
        // A granted vote carries the election's term, and a rejection carries the voter's term.
        let term = if granted { term } else { self.term };
        self.send_in(term, from, Body::Vote { is_pre, granted });
    }

    pub(crate) fn count_vote(&mut self, from: Id, is_pre: bool, granted: bool) {
        let asked = if is_pre { Role::PreCandidate } else { Role::Candidate };
        if self.role != asked || self.votes.iter().any(|(id, _)| *id == from) {
            return;
        }
        self.votes.push((from, granted));
        let count = |wanted| self.votes.iter().filter(|(_, granted)| *granted == wanted).count();
        let (yes, no, majority) = (count(true), count(false), self.majority());
        if yes >= majority {
            match is_pre {
                true => self.seek_votes(Campaign::Election),
                false => self.become_leader(),
            }
        } else if no > usize::from(self.config.members) - majority {
            self.become_follower(self.term, None);
        }
    }

    fn become_leader(&mut self) {
        self.reset(self.term);
        self.role = Role::Leader;
        self.leader = Some(self.id);
        // Append a no-op entry. Committing it also commits the entries from earlier terms.
        self.take_in(0);
        self.spread();
    }
}
