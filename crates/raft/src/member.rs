//! One member: its role, its clock, and what goes in and out.

use base::Rng;

use crate::election::Campaign;
use crate::log::Log;
use crate::progress::Progress;
use crate::reads::Reads;
use crate::{Body, Entry, Id, Message, Ready, Stored};

/// One member of a group that agrees on a log.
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
    /// The other members, as a leader knows them.
    pub(crate) others: Vec<Progress>,
    /// The answers to a candidate.
    pub(crate) votes: Vec<(Id, bool)>,
    /// Ticks since the leader was heard; of a leader since it last looked for its quorum.
    pub(crate) silence: u32,
    /// Ticks of silence after which a follower wants an election.
    patience: u32,
    /// Ticks since a leader's last heartbeat.
    pub(crate) beat: u32,
    /// Who is to lead next.
    pub(crate) successor: Option<Id>,
    pub(crate) reads: Reads,
    messages: Vec<Message>,
    answered: Vec<(u64, u64)>,
    /// What was handed out: term and vote, the last entry stored and the last one applied.
    told: (u64, Option<Id>),
    stored: u64,
    applied: u64,
    restored: bool,
}

/// How a member is set up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Config {
    /// How many members there are.
    pub members: Id,
    /// Ticks between two heartbeats.
    pub heartbeat_ticks: u32,
    /// Ticks without a leader after which a member wants an election: so many, or up to twice as many.
    pub election_ticks: u32,
    /// The most entries in one message.
    pub entries_max: usize,
    /// The most messages with entries that are under way to one member.
    pub under_way_max: usize,
    /// A leader answers reads by its lease, without asking the others.
    pub reads_by_lease: bool,
}

impl Config {
    /// What etcd has for a group of this size.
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

/// What a member is at the moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// It follows a leader, or waits for one.
    Follower,
    /// It asks whether an election would be worth it.
    PreCandidate,
    /// It wants to be elected.
    Candidate,
    /// It leads.
    Leader,
}

/// Nobody leads whom this could be passed on to, or the leader is about to hand over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dropped;

impl Raft {
    /// A member that starts, for the first time or from what it has stored.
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
            told: (term, vote),
            applied,
            restored: false,
        };
        raft.lose_patience_later();
        raft
    }

    /// Which member it is.
    pub fn id(&self) -> Id {
        self.id
    }

    /// What it is.
    pub fn role(&self) -> Role {
        self.role
    }

    /// The term that it is in.
    pub fn term(&self) -> u64 {
        self.term
    }

    /// Whom it follows, itself included.
    pub fn leader(&self) -> Option<Id> {
        self.leader
    }

    /// The index of the last entry in its log.
    pub fn last_index(&self) -> u64 {
        self.log.last_index()
    }

    /// The index up to which it knows the log to be committed.
    pub fn committed(&self) -> u64 {
        self.log.committed
    }

    /// What is left of its log: the index of the first entry, and the entries.
    pub fn entries(&self) -> (u64, impl Iterator<Item = Entry>) {
        (self.log.before.index + 1, self.log.entries.iter().copied())
    }

    /// What it has stored, if everything handed out was.
    pub fn into_stored(self) -> Stored {
        let Log { snapshot, before, entries, .. } = self.log;
        let (term, vote) = self.told;
        Stored { term, vote, snapshot, before, entries, applied: self.applied }
    }

    /// Lets time pass.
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

    /// Wants to lead now, as after a long silence.
    pub fn campaign(&mut self) {
        if self.role != Role::Leader {
            self.seek_votes(Campaign::Pre);
        }
    }

    /// Takes a message.
    pub fn step(&mut self, message: Message) {
        let Message { from, term, body, .. } = message;
        match body {
            // What is passed on to a leader belongs to no term; if there is none any more, it is lost.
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

    /// Has the leader take this in. It is committed when it comes back in [`Ready::committed`], and may be lost.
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

    /// Asks from which entry on a read may be answered that must see everything committed by now. The answer comes
    /// in [`Ready::reads`] with the same number, which is neither 0 nor that of another read; it may never come.
    pub fn read(&mut self, number: u64) -> Result<(), Dropped> {
        self.read_for(self.id, number)
    }

    /// Lets a snapshot of this state stand for everything up to an applied entry, but keeps `left` entries.
    pub fn compact(&mut self, index: u64, state: u64, left: u64) {
        assert!(index <= self.applied, "a snapshot is made of what was applied");
        self.log.compact(index, state, left);
    }

    /// Takes out what has to be done now.
    pub fn ready(&mut self) -> Ready {
        let mut ready = Ready::default();
        if self.told != (self.term, self.vote) {
            self.told = (self.term, self.vote);
            ready.vote = Some(self.told);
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

    /// Sends something that belongs to another term than the present one.
    pub(crate) fn send_in(&mut self, term: u64, to: Id, body: Body) {
        self.messages.push(Message { from: self.id, to, term, body });
    }

    /// Passes on to the leader what somebody wants of it.
    pub(crate) fn pass_on(&mut self, from: Id, leader: Id, body: Body) {
        self.messages.push(Message { from, to: leader, term: 0, body });
    }

    /// Answers a read of its own.
    pub(crate) fn answer(&mut self, number: u64, index: u64) {
        self.answered.push((number, index));
    }

    /// Entries from `first` on have taken the places of others.
    pub(crate) fn replaced(&mut self, first: u64) {
        self.stored = self.stored.min(first - 1);
    }

    /// The log was replaced by a snapshot.
    pub(crate) fn restored(&mut self) {
        self.restored = true;
    }

    /// Draws how long it waits for a leader before it wants an election.
    pub(crate) fn lose_patience_later(&mut self) {
        let least = self.config.election_ticks;
        self.patience = least + self.rng.below(least.into()) as u32;
    }

    /// How many members are a majority.
    pub(crate) fn majority(&self) -> usize {
        usize::from(self.config.members) / 2 + 1
    }
}
