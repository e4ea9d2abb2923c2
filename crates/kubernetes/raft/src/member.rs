//! A Raft member: its role, timers, inputs and outputs.

use base::Rng;

use crate::election::Campaign;
use crate::log::Log;
use crate::progress::Progress;
use crate::reads::Reads;
use crate::{Body, Entry, Id, Message, Ready, Stored};

/// The state machine of one Raft member.
#[derive(Clone, Debug)]
pub struct Raft {
    pub(crate) id: Id,
    pub(crate) config: Config,
    rng: Rng,
    pub(crate) term: u64,
    pub(crate) vote: Option<Id>,
    pub(crate) log: Log,
    pub(crate) role: Role,
    pub(crate) leader: Option<Id>,
    /// The replication progress of the other members. Used by the leader.
    pub(crate) others: Vec<Progress>,
    /// The votes received as a candidate.
    pub(crate) votes: Vec<(Id, bool)>,
    /// Ticks since the last contact with the leader or, on a leader, since the last quorum check.
    pub(crate) silence: u32,
    /// The randomized election timeout, in ticks.
    patience: u32,
    /// Ticks since a leader's last heartbeat.
    pub(crate) beat: u32,
    /// The target of a pending leadership transfer.
    pub(crate) successor: Option<Id>,
    pub(crate) reads: Reads,
    messages: Vec<Message>,
    answered: Vec<(u64, u64)>,
    /// What `ready` has already returned: term and vote, last stored entry and last applied entry.
    reported_vote: (u64, Option<Id>),
    stored: u64,
    applied: u64,
    restored: bool,
}

/// The configuration of a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Config {
    /// The number of members in the group.
    pub members: Id,
    /// Ticks between two heartbeats.
    pub heartbeat_ticks: u32,
    /// The base election timeout in ticks. The actual timeout is random, up to twice this value.
    pub election_ticks: u32,
    /// Maximum number of entries per message.
    pub entries_max: usize,
    /// Maximum number of in-flight append messages per member.
    pub under_way_max: usize,
    /// Whether the leader serves reads from its lease, without confirming with a quorum.
    pub reads_by_lease: bool,
}

impl Config {
    /// Returns etcd's default settings for a group of this size.
    pub fn new(members: Id) -> Config {
        Config {
            members,
            heartbeat_ticks: 1,
            election_ticks: 10,
            entries_max: 512,
            under_way_max: 512,
            reads_by_lease: false,
        }
    }
}

/// A member's current Raft role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Follows a leader, or waits for one.
    Follower,
    /// Runs a pre-vote to check whether it could win an election.
    PreCandidate,
    /// Requests votes to become the leader.
    Candidate,
    /// Accepts proposals and replicates the log.
    Leader,
}

/// The request was dropped: there is no leader to forward it to, or a leadership transfer is
/// pending.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dropped;

impl Raft {
    /// Starts a member from its persisted state, which is empty on the first start.
    pub fn new(id: Id, config: Config, stored: Stored, rng: Rng) -> Raft {
        let Stored { term, vote, snapshot, before, entries, applied } = stored;
        let log = Log { snapshot, before, entries, committed: applied };
        let others = (1..=config.members).filter(|other| *other != id);
        let mut raft = Raft {
            id,
            config,
            rng,
            term,
            vote,
            others: others.map(|other| Progress::new(other, log.last_index())).collect(),
            stored: log.last_index(),
            log,
            role: Role::Follower,
            leader: None,
            votes: Vec::new(),
            silence: 0,
            patience: 0,
            beat: 0,
            successor: None,
            reads: Reads::default(),
            messages: Vec::new(),
            answered: Vec::new(),
            reported_vote: (term, vote),
            applied,
            restored: false,
        };
        raft.lose_patience_later();
        raft
    }

    /// Returns this member's ID.
    pub fn id(&self) -> Id {
        self.id
    }

    /// Returns the current role.
    pub fn role(&self) -> Role {
        self.role
    }

    /// Returns the current term.
    pub fn term(&self) -> u64 {
        self.term
    }

    /// Returns the known leader, which may be this member.
    pub fn leader(&self) -> Option<Id> {
        self.leader
    }

    /// Returns the index of the last log entry.
    pub fn last_index(&self) -> u64 {
        self.log.last_index()
    }

    /// Returns the commit index.
    pub fn committed(&self) -> u64 {
        self.log.committed
    }

    /// Returns the index of the first retained entry, and the retained entries.
    pub fn entries(&self) -> (u64, impl Iterator<Item = Entry>) {
        (self.log.before.index + 1, self.log.entries.iter().copied())
    }

    /// Returns the persistent state, assuming that every [`Ready`] was stored.
    pub fn into_stored(self) -> Stored {
        let Log { snapshot, before, entries, .. } = self.log;
        let (term, vote) = self.reported_vote;
        Stored { term, vote, snapshot, before, entries, applied: self.applied }
    }

    /// Advances the logical clock by one tick.
    pub fn tick(&mut self) {
        self.silence += 1;
        if self.role == Role::Leader {
            return self.tick_leader();
        }
        if self.silence >= self.patience {
            self.silence = 0;
            self.seek_votes(Campaign::Pre);
        }
    }

    /// Starts a campaign now, as if the election timeout had elapsed.
    pub fn campaign(&mut self) {
        if self.role != Role::Leader {
            self.seek_votes(Campaign::Pre);
        }
    }

    /// Handles a message from another member.
    pub fn step(&mut self, message: Message) {
        let Message { from, term, body, .. } = message;
        match body {
            // Forwarded requests have no term. They are dropped if there is no longer a leader.
            Body::Propose(data) => return self.propose(data).unwrap_or(()),
            Body::AskRead(number) => return self.read_for(from, number).unwrap_or(()),
            _ => {}
        }
        if term > self.term && !self.enter(from, term, &body) {
            return;
        }
        if term < self.term {
            return self.answer_late(from, &body);
        }
        match body {
            Body::RequestVote { last, is_pre, .. } => self.answer_vote(from, term, last, is_pre),
            Body::Vote { is_pre, granted } => self.count_vote(from, is_pre, granted),
            Body::Append { after, entries, committed } => {
                self.follow(from);
                self.take_entries(from, after, &entries, committed);
            }
            Body::Heartbeat { committed, read } => {
                self.follow(from);
                self.log.commit(committed);
                self.send(from, Body::Alive(read));
            }
            Body::Snapshot(snapshot) => {
                self.follow(from);
                self.take_snapshot(from, snapshot);
            }
            Body::TakeOver if self.role == Role::Follower => self.seek_votes(Campaign::Transfer),
            Body::Read { number, index } => self.answered.push((number, index)),
            Body::Appended(_) | Body::Refused { .. } | Body::Alive(_)
                if self.role == Role::Leader =>
            {
                self.hear_follower(from, body);
            }
            _ => {}
        }
    }

    /// Proposes an entry. It is committed once it appears in [`Ready::committed`]. Proposals may be
    /// lost.
    pub fn propose(&mut self, data: u64) -> Result<(), Dropped> {
        match (self.role, self.leader) {
            (Role::Leader, _) if self.successor.is_none() => {
                self.take_in(data);
                self.spread();
                Ok(())
            }
            (Role::Follower, Some(leader)) => {
                self.pass_on(self.id, leader, Body::Propose(data));
                Ok(())
            }
            _ => Err(Dropped),
        }
    }

    /// Requests the read index for a linearizable read. The response appears in [`Ready::reads`]
    /// under `number`, which must be nonzero and unique. The request may be lost.
    pub fn read(&mut self, number: u64) -> Result<(), Dropped> {
        self.read_for(self.id, number)
    }

    /// Takes a snapshot of `state` at an applied entry and compacts the log, retaining `left`
    /// entries.
    pub fn compact(&mut self, index: u64, state: u64, left: u64) {
        assert!(index <= self.applied, "a snapshot is made of what was applied");
        self.log.compact(index, state, left);
    }

    /// Drains the pending output, which the caller must act on.
    pub fn ready(&mut self) -> Ready {
        let mut ready = Ready::default();
        if self.reported_vote != (self.term, self.vote) {
            self.reported_vote = (self.term, self.vote);
            ready.vote = Some(self.reported_vote);
        }
        if std::mem::take(&mut self.restored) {
            ready.snapshot = Some(self.log.snapshot);
            (self.stored, self.applied) = (self.log.before.index, self.log.before.index);
        }
        if self.stored < self.log.last_index() {
            ready.entries = Some((self.stored + 1, self.log.from(self.stored + 1, usize::MAX)));
            self.stored = self.log.last_index();
        }
        if self.applied < self.log.committed {
            let count = (self.log.committed - self.applied) as usize;
            ready.committed = Some((self.applied + 1, self.log.from(self.applied + 1, count)));
            self.applied = self.log.committed;
        }
        ready.messages = std::mem::take(&mut self.messages);
        ready.reads = std::mem::take(&mut self.answered);
        ready
    }

    pub(crate) fn send(&mut self, to: Id, body: Body) {
        self.send_in(self.term, to, body);
    }

    /// Sends a message with an explicit term instead of the current one.
    pub(crate) fn send_in(&mut self, term: u64, to: Id, body: Body) {
        self.messages.push(Message { from: self.id, to, term, body });
    }

    /// Forwards a request to the leader.
    pub(crate) fn pass_on(&mut self, from: Id, leader: Id, body: Body) {
        self.messages.push(Message { from, to: leader, term: 0, body });
    }

    /// Completes a read request that was made on this member.
    pub(crate) fn answer(&mut self, number: u64, index: u64) {
        self.answered.push((number, index));
    }

    /// Records that the entries from `first` on were overwritten.
    pub(crate) fn replaced(&mut self, first: u64) {
        self.stored = self.stored.min(first - 1);
    }

    /// Records that the log was replaced by a snapshot.
    pub(crate) fn restored(&mut self) {
        self.restored = true;
    }

    /// Picks a new random election timeout.
    pub(crate) fn lose_patience_later(&mut self) {
        let least = self.config.election_ticks;
        self.patience = least + self.rng.below(least.into()) as u32;
    }

    /// Returns the quorum size.
    pub(crate) fn majority(&self) -> usize {
        usize::from(self.config.members) / 2 + 1
    }
}
