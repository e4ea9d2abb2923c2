//! The messages that Raft members exchange.

/// A member ID, starting at 1.
pub type Id = u8;

/// A log position. Of two logs, the one with the greater last position is more up to date.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Mark {
    /// The entry's term.
    pub term: u64,
    /// The entry's index, starting at 1. Index 0 is the position before the first entry.
    pub index: u64,
}

/// A log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The term in which the leader appended the entry.
    pub term: u64,
    /// The proposed value, or 0 for a new leader's no-op entry.
    pub data: u64,
}

/// A snapshot that replaces a prefix of the log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    /// The last entry that the snapshot covers.
    pub last: Mark,
    /// The caller's identifier for the state after applying that entry.
    pub state: u64,
}

/// A message between two members.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// The sender.
    pub from: Id,
    /// The recipient.
    pub to: Id,
    /// The sender's term. Votes carry the election's term, and forwarded requests carry 0.
    pub term: u64,
    /// The payload.
    pub body: Body,
}

/// The type and payload of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Body {
    /// A proposal forwarded to the leader (`MsgProp`).
    Propose(u64),
    /// A read index request forwarded to the leader, with its request number (`MsgReadIndex`).
    AskRead(u64),
    /// The response to a read index request (`MsgReadIndexResp`).
    Read {
        /// The request number.
        number: u64,
        /// The read can be served once this index is applied.
        index: u64,
    },
    /// A vote or pre-vote request (`MsgVote`, `MsgPreVote`).
    RequestVote {
        /// The last position in the candidate's log.
        last: Mark,
        /// Whether this is a pre-vote.
        is_pre: bool,
        /// Whether this is a leadership transfer, in which case voters ignore the leader's lease.
        is_transfer: bool,
    },
    /// The response to a vote or pre-vote request.
    Vote {
        /// Whether this responds to a pre-vote.
        is_pre: bool,
        /// Whether the vote was granted.
        granted: bool,
    },
    /// Log entries from the leader (`MsgApp`).
    Append {
        /// The position just before the entries.
        after: Mark,
        /// The entries. Empty if the message only updates the commit index.
        entries: Vec<Entry>,
        /// The leader's commit index.
        committed: u64,
    },
    /// Acknowledges an append: the follower's log matches the leader's up to this index.
    Appended(u64),
    /// Rejects an append because the preceding entry is missing or has a different term.
    Refused {
        /// The index that did not match.
        at: u64,
        /// The last entry that may match, as a hint for where to retry.
        hint: Mark,
    },
    /// A snapshot from the leader, sent when the needed entries were compacted (`MsgSnap`).
    Snapshot(Snapshot),
    /// A heartbeat from the leader (`MsgHeartbeat`).
    Heartbeat {
        /// The index up to which the follower may commit.
        committed: u64,
        /// The number of the read request that awaits confirmation, or 0 if there is none.
        read: u64,
    },
    /// The response to a heartbeat, echoing its read request number (`MsgHeartbeatResp`).
    Alive(u64),
    /// Tells the target of a leadership transfer to campaign immediately (`MsgTimeoutNow`).
    TakeOver,
}
