//! What members say to each other.

/// A member, counted from 1.
pub type Id = u8;

/// A place in a log. The greater one ends the log that is more up to date.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Mark {
    /// The term of the entry there.
    pub term: u64,
    /// Its index, counted from 1; 0 is the place before the first entry.
    pub index: u64,
}

/// One entry of the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The term in which a leader took it in.
    pub term: u64,
    /// What was proposed; 0 in the entry with which a leader begins.
    pub data: u64,
}

/// What stands for the beginning of a log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    /// The last entry that it stands for.
    pub last: Mark,
    /// The state that the entries up to there have led to, as the caller numbers it.
    pub state: u64,
}

/// A message on its way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// Who sends it.
    pub from: Id,
    /// To whom.
    pub to: Id,
    /// The sender's term; that of the election in a vote, 0 in what is only passed on to the leader.
    pub term: u64,
    /// What it says.
    pub body: Body,
}

/// What a message says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Body {
    /// To the leader: take this in.
    Propose(u64),
    /// To the leader: from which index on may the read with this number be answered?
    AskRead(u64),
    /// The leader's answer to that.
    Read {
        /// The number of the read.
        number: u64,
        /// Whoever has applied this entry may answer.
        index: u64,
    },
    /// Would you vote for me, or do you?
    RequestVote {
        /// The end of the candidate's log.
        last: Mark,
        /// It only asks whether an election would be worth it.
        is_pre: bool,
        /// The leader itself wants it, so nobody waits for the leader.
        is_transfer: bool,
    },
    /// The answer to that.
    Vote {
        /// It answers the question before an election.
        is_pre: bool,
        /// Yes.
        granted: bool,
    },
    /// From the leader: entries for the log.
    Append {
        /// The entry before them.
        after: Mark,
        /// The entries; none where only `committed` is news.
        entries: Vec<Entry>,
        /// Everything up to here is committed.
        committed: u64,
    },
    /// The log is that of the leader up to here.
    Appended(u64),
    /// The log has another entry, or none, before those that were sent.
    Refused {
        /// The index that did not match.
        at: u64,
        /// The last entry that may match: a hint where to go on.
        hint: Mark,
    },
    /// From the leader: everything up to here is gone from my log.
    Snapshot(Snapshot),
    /// From the leader: I am there.
    Heartbeat {
        /// Everything up to here is committed.
        committed: u64,
        /// The number of the read that waits for the answer; 0 for none.
        read: u64,
    },
    /// The answer to that, with the number of the read.
    Alive(u64),
    /// From the leader: have yourself elected now.
    TakeOver,
}
