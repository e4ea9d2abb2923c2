//! etcd: an MVCC key-value store with revisions, ranges, transactions, watches, leases and
//! compaction.
//!
//! Simulates etcd v3.6, the backing store of the Kubernetes API server. From the bottom up:
//! - [`Store`] is the deterministic state machine: `apply(Command) -> Outcome`. Time enters only
//!   through a command's `now`, so the same commands produce the same store.
//! - [`Watches`] belong to one member and are not replicated, as in etcd.
//! - [`Member`] applies committed commands to its store and notifies its watches.
//! - [`Etcd`] is the client API: it proposes commands, expires leases and compacts.
//! - [`members`] decides when a multi-member cluster commits a write, and when a request fails.
//!
//! Values are generic: the simulator stores typed objects behind `Arc`, not bytes. [`Hooks`]
//! measure a value's size and stamp it with the revision it was written at. All of these types are
//! copy-on-write, so checkpoints are cheap.
//!
//! Known deviations:
//! - A proposed command is applied immediately. With several members, the caller first waits for
//!   the commit (see [`members`]).
//! - Keys are UTF-8 strings. Transactions can't compare values or key ranges.
//! - Transactions don't nest. Ranges can't be sorted or filtered by revision.
//! - Puts don't support `ignore_value` or `ignore_lease`.
//! - Leases expire at their exact time, not at the next 500 ms check, and expiry isn't rate
//!   limited. There are no lease checkpoints. A keep-alive for an unknown lease returns an error,
//!   not TTL 0.
//! - Generated lease IDs are small numbers, not random ones.
//! - There is no authentication, space quota, alarm, defragmentation or member list.
//! - Every watch message holds exactly one revision, whereas etcd batches revisions while a watch
//!   catches up and fragments them on request. There are no event filters, and no message confirms
//!   that a watch was created.

mod error;
mod front;
mod history;
mod keys;
mod lease;
mod member;
pub mod members;
mod request;
mod store;
mod tree;
mod types;
mod watch;

pub use error::Error;
pub use front::{Etcd, Retention};
pub use keys::{End, Range};
pub use lease::{LeaseId, LeaseStatus};
pub use member::Member;
pub use request::{
    Command, Compare, DeleteResponse, Op, OpResponse, Order, Outcome, PutResponse, RangeRequest,
    RangeResponse, Response, Target, Txn, TxnResponse,
};
pub use store::{Hooks, Store};
pub use types::{Event, KeyValue};
pub use watch::{WatchId, WatchMessage, Watches};
