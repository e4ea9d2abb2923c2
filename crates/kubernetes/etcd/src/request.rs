//! etcd request and response types.

use crate::{Error, KeyValue, LeaseId, Range};
use base::{Instant, Str};
use std::sync::Arc;

/// A replicated change to the store. Applying a command is deterministic.
#[derive(Clone, Debug)]
pub enum Command<V> {
    /// Puts one key.
    Put {
        /// The key.
        key: Str,
        /// The new value.
        value: V,
        /// The lease to attach the key to, or [`LeaseId::NONE`].
        lease: LeaseId,
    },
    /// Deletes the keys of a range.
    Delete(Range),
    /// Runs a transaction, whose writes all share one revision.
    Txn(Txn<V>),
    /// Discards the history before a revision.
    Compact {
        /// The oldest revision that stays readable.
        revision: i64,
    },
    /// Grants a lease.
    LeaseGrant {
        /// The lease ID, which must not be in use.
        id: LeaseId,
        /// The TTL in seconds.
        ttl_seconds: i64,
        /// When the command was proposed.
        now: Instant,
    },
    /// Renews a lease.
    LeaseKeepAlive {
        /// The lease ID.
        id: LeaseId,
        /// When the command was proposed.
        now: Instant,
    },
    /// Revokes a lease and deletes its keys.
    LeaseRevoke {
        /// The lease ID.
        id: LeaseId,
    },
}

/// The result of applying a command. An error leaves the store unchanged.
pub type Outcome<V> = Result<Response<V>, Error>;

/// The response to a [`Command`].
#[derive(Clone, Debug)]
pub enum Response<V> {
    /// The response to a put.
    Put(PutResponse<V>),
    /// The response to a delete.
    Delete(DeleteResponse<V>),
    /// The response to a transaction.
    Txn(TxnResponse<V>),
    /// The response to a compaction.
    Compact {
        /// The store's revision.
        revision: i64,
    },
    /// The response to a lease grant or keep-alive.
    Lease {
        /// The lease ID.
        id: LeaseId,
        /// The effective TTL in seconds.
        ttl_seconds: i64,
    },
    /// The response to a lease revocation, listing the deleted keys.
    LeaseRevoke(DeleteResponse<V>),
}

/// A request to read a key range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RangeRequest {
    /// The keys to read.
    pub range: Range,
    /// The revision to read at. `None`, zero or a negative number means the current revision.
    pub revision: Option<i64>,
    /// Maximum number of keys to return. `None` or 0 means no limit.
    pub limit: Option<usize>,
    /// Whether to only count the keys.
    pub count_only: bool,
}

impl RangeRequest {
    /// Creates a request for all of `range` at the current revision.
    pub fn new(range: Range) -> RangeRequest {
        RangeRequest { range, revision: None, limit: None, count_only: false }
    }

    /// Sets the revision to read at.
    pub fn at(mut self, revision: i64) -> RangeRequest {
        self.revision = Some(revision);
        self
    }

    /// Limits the number of keys returned.
    pub fn limit(mut self, limit: usize) -> RangeRequest {
        self.limit = Some(limit);
        self
    }

    /// Requests only the number of keys.
    pub fn count_only(mut self) -> RangeRequest {
        self.count_only = true;
        self
    }
}

/// The response to a range request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RangeResponse<V> {
    /// The keys, in order.
    pub kvs: Vec<Arc<KeyValue<V>>>,
    /// The total number of keys in the range, ignoring the limit.
    pub count: usize,
    /// Whether the limit truncated the result.
    pub more: bool,
    /// The store's revision at the time of the read.
    pub revision: i64,
}

/// The response to a put.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PutResponse<V> {
    /// The store's revision after the put.
    pub revision: i64,
    /// The new key-value pair.
    pub kv: Arc<KeyValue<V>>,
    /// The previous key-value pair, if any.
    pub prev_kv: Option<Arc<KeyValue<V>>>,
}

/// The response to a delete.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeleteResponse<V> {
    /// The store's revision after the delete. Unchanged if nothing was deleted.
    pub revision: i64,
    /// The deleted key-value pairs, in key order.
    pub prev_kvs: Vec<Arc<KeyValue<V>>>,
}

/// A transaction: runs `success` if all `compares` are true, and `failure` otherwise.
#[derive(Clone, Debug)]
pub struct Txn<V> {
    /// The conditions.
    pub compares: Vec<Compare>,
    /// The operations to run if all conditions are true.
    pub success: Vec<Op<V>>,
    /// The operations to run otherwise.
    pub failure: Vec<Op<V>>,
}

/// The response to a transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TxnResponse<V> {
    /// Whether all conditions were true.
    pub succeeded: bool,
    /// The responses to the executed operations, in order.
    pub responses: Vec<OpResponse<V>>,
    /// The store's revision after the transaction.
    pub revision: i64,
}

/// An operation in a transaction. Reads see the writes of earlier operations.
#[derive(Clone, Debug)]
pub enum Op<V> {
    /// Reads a key range.
    Range(RangeRequest),
    /// Puts one key.
    Put {
        /// The key.
        key: Str,
        /// The new value.
        value: V,
        /// The lease to attach the key to, or [`LeaseId::NONE`].
        lease: LeaseId,
    },
    /// Deletes the keys of a range.
    Delete(Range),
}

impl<V> Op<V> {
    /// Creates a put without a lease.
    pub fn put(key: impl Into<Str>, value: V) -> Op<V> {
        Op::Put { key: key.into(), value, lease: LeaseId::NONE }
    }

    /// Creates a read of one key.
    pub fn get(key: impl Into<Str>) -> Op<V> {
        Op::Range(RangeRequest::new(Range::key(key)))
    }

    /// Creates a delete of one key.
    pub fn delete(key: impl Into<Str>) -> Op<V> {
        Op::Delete(Range::key(key))
    }
}

/// The response to an [`Op`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OpResponse<V> {
    /// The response to a read.
    Range(RangeResponse<V>),
    /// The response to a put.
    Put(PutResponse<V>),
    /// The response to a delete.
    Delete(DeleteResponse<V>),
}

/// A condition on one key. For a missing key, the version, revisions and lease are 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Compare {
    /// The key.
    pub key: Str,
    /// The field to compare, and the value to compare it with.
    pub target: Target,
    /// The comparison operator.
    pub order: Order,
}

/// A field of a key, with the value to compare it with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// The key's `version`.
    Version(i64),
    /// The key's `create_revision`.
    CreateRevision(i64),
    /// The key's `mod_revision`.
    ModRevision(i64),
    /// The key's lease ID.
    Lease(LeaseId),
}

/// A comparison operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// The field equals the value.
    Equal,
    /// The field differs from the value.
    NotEqual,
    /// The field is less than the value.
    Less,
    /// The field is greater than the value.
    Greater,
}

impl Compare {
    /// Requires that the key was last modified at `revision`. 0 matches a missing key.
    pub fn mod_revision(key: impl Into<Str>, revision: i64) -> Compare {
        Compare { key: key.into(), target: Target::ModRevision(revision), order: Order::Equal }
    }

    /// Requires that the key has this version. 0 matches a missing key.
    pub fn version(key: impl Into<Str>, version: i64) -> Compare {
        Compare { key: key.into(), target: Target::Version(version), order: Order::Equal }
    }

    /// Requires that the key was created at `revision`. 0 matches a missing key.
    pub fn create_revision(key: impl Into<Str>, revision: i64) -> Compare {
        Compare { key: key.into(), target: Target::CreateRevision(revision), order: Order::Equal }
    }

    /// Requires that the key doesn't exist.
    pub fn absent(key: impl Into<Str>) -> Compare {
        Compare::mod_revision(key, 0)
    }

    /// Requires that the key exists.
    pub fn exists(key: impl Into<Str>) -> Compare {
        Compare { order: Order::Greater, ..Compare::mod_revision(key, 0) }
    }

    /// Evaluates the condition against the current version of the key.
    pub fn holds<V>(&self, kv: Option<&KeyValue<V>>) -> bool {
        let (actual, expected) = match self.target {
            Target::Version(value) => (kv.map_or(0, |kv| kv.version), value),
            Target::CreateRevision(value) => (kv.map_or(0, |kv| kv.create_revision), value),
            Target::ModRevision(value) => (kv.map_or(0, |kv| kv.mod_revision), value),
            Target::Lease(value) => (kv.map_or(0, |kv| kv.lease.0), value.0),
        };
        match self.order {
            Order::Equal => actual == expected,
            Order::NotEqual => actual != expected,
            Order::Less => actual < expected,
            Order::Greater => actual > expected,
        }
    }
}
