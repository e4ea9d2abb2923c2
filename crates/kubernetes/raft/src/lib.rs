//! The Raft consensus algorithm.
//!
//! Follows the raft library of etcd v3.6 with etcd's settings: pre-vote and check-quorum are on.
//! [`Raft`] is one member, as a sans-IO state machine: [`Raft::step`] takes messages,
//! [`Raft::tick`] advances time, and [`Raft::ready`] returns what to persist, send and apply.
//! Randomness comes from the caller's stream, so the same inputs give the same outputs.
//!
//! Known deviations:
//! - Membership is fixed: there are no learners, witnesses or configuration changes.
//! - Entries and snapshots carry a number instead of a payload. The caller keeps the actual data.
//! - Output is assumed to be persisted by the next input. There are no asynchronous storage writes.
//! - There is no `ReportSnapshot`. A snapshot that isn't acknowledged within an election timeout
//!   counts as lost.
//! - Forwarded proposals are not counted, and the size of the uncommitted log is unlimited.

mod election;
mod follower;
mod leader;
mod log;
mod member;
mod message;
mod progress;
mod reads;
mod stored;

pub use member::{Config, Dropped, Raft, Role};
pub use message::{Body, Entry, Id, Mark, Message, Snapshot};
pub use stored::{Ready, Stored};
