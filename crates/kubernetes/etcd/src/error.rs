//! The errors that etcd returns.
//!
//! Upstream: `api/v3rpc/rpctypes/error.go` in etcd.

/// The reason a request was rejected. A rejected request never changes the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// The revision has been compacted.
    #[error("etcdserver: mvcc: required revision has been compacted")]
    Compacted,
    /// The revision has not been reached yet.
    #[error("etcdserver: mvcc: required revision is a future revision")]
    FutureRevision,
    /// The key is empty.
    #[error("etcdserver: key is not provided")]
    EmptyKey,
    /// A transaction would write one key twice.
    #[error("etcdserver: duplicate key given in txn request")]
    DuplicateKey,
    /// The transaction has more than 128 comparisons or operations.
    #[error("etcdserver: too many operations in txn request")]
    TooManyOps,
    /// The request exceeds the 1.5 MiB limit.
    #[error("etcdserver: request is too large")]
    RequestTooLarge,
    /// The lease was never granted, has expired or was revoked.
    #[error("etcdserver: requested lease not found")]
    LeaseNotFound,
    /// The requested lease ID is already in use.
    #[error("etcdserver: lease already exists")]
    LeaseExists,
    /// The TTL exceeds 9,000,000,000 seconds.
    #[error("etcdserver: too large lease TTL")]
    LeaseTtlTooLarge,
}
