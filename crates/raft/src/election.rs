//! Terms and votes: who leads.

use crate::progress::Progress;
use crate::reads::Reads;
use crate::{Body, Id, Mark, Raft, Role};

/// Why a member wants votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Campaign {
    /// To see whether an election would be worth it.
    Pre,
    /// To lead.
    Election,
    /// To lead, as the leader wishes.
    Transfer,
}

impl Raft {
    /// Meets a message of a later term. False if the message is to be ignored.
    pub(crate) fn enter(&mut self, from: Id, term: u64, body: &Body) -> bool {
        match body {
            Body::RequestVote { is_transfer: false, .. } if self.hears_leader() => return false,
            // Who only asks has not begun the term, and who agrees only repeats it.
            Body::RequestVote { is_pre: true, .. } | Body::Vote { is_pre: true, granted: true } => {
            }
            Body::Append { .. } | Body::Heartbeat { .. } | Body::Snapshot(_) => {
                self.become_follower(term, Some(from));
            }
            _ => self.become_follower(term, None),
        }
        true
    }

    /// Whether there is a leader that has been heard within an election timeout: then nobody else gets a vote.
    fn hears_leader(&self) -> bool {
        self.leader.is_some() && self.silence < self.config.election_ticks
    }

    /// Answers a message of an earlier term where its sender could hang without an answer.
    pub(crate) fn answer_late(&mut self, from: Id, body: &Body) {
        match body {
            // A leader that was cut off learns of the new term.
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

    /// Hears the leader of its term.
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
            // Neither the term nor the vote changes before somebody agrees.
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
        // Who agrees speaks of the election's term, who refuses tells its own.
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
        // An entry of its own term is what commits those of earlier ones.
        self.take_in(0);
        self.spread();
    }
}
