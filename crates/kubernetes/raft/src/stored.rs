//! A member's output ([`Ready`]) and its persistent state ([`Stored`]).

use std::collections::VecDeque;

use crate::{Entry, Id, Mark, Message, Snapshot};

/// The work that the caller must do after an input, in this order: persist, send, apply, serve
/// reads.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ready {
    /// The term and vote to persist.
    pub vote: Option<(u64, Option<Id>)>,
    /// A snapshot to persist in place of the log, and to restore the state from.
    pub snapshot: Option<Snapshot>,
    /// Entries to persist, starting at the given index and replacing any existing ones.
    pub entries: Option<(u64, Vec<Entry>)>,
    /// Messages to send.
    pub messages: Vec<Message>,
    /// Committed entries to apply, with the index of the first one.
    pub committed: Option<(u64, Vec<Entry>)>,
    /// Read requests as (number, index). Serve each once its index is applied.
    pub reads: Vec<(u64, u64)>,
}

/// The state that survives a restart.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stored {
    /// The latest known term.
    pub term: u64,
    /// The member voted for in that term.
    pub vote: Option<Id>,
    /// The latest snapshot.
    pub snapshot: Snapshot,
    /// The position just before the first retained entry.
    pub before: Mark,
    /// The retained log entries.
    pub entries: VecDeque<Entry>,
    /// The index of the last applied entry.
    pub applied: u64,
}
