//! Lease renewals that take a revision now, and are stored only when something may read them.

use api::coordination::v1::Lease;
use api::object::{Kind as _, Object};

use crate::ledger::WriteRecord;
use crate::{ApiServer, WatchId, registry};

impl ApiServer {
    /// Returns whether updates of this Lease's `renewTime` would succeed and change nothing else.
    pub fn accepts_renewals(&self, lease: &Lease) -> bool {
        let meta = &lease.metadata;
        let is_plain = meta.managed_fields.is_empty() && meta.deletion_timestamp.is_none();
        let is_current = |stored: Object| stored.meta().resource_version == meta.resource_version;

        is_plain
            && !self.dynamic.may_match(Lease::INFO)
            && self.expiry.is_compacting()
            && self.get(Lease::INFO, &meta.namespace, &meta.name).is_some_and(is_current)
    }

    /// Returns the open watches on Leases, in the order in which they were opened.
    pub fn lease_watches(&self) -> Vec<WatchId> {
        self.hub.watches_on(registry::index_of(Lease::INFO).expect("Leases are registered"))
    }

    /// Gives a renewal the next revision, without storing the Lease or notifying watches.
    pub fn reserve_renewal(&mut self, record: WriteRecord) {
        assert_eq!(self.etcd.reserve_revision(), record.revision);
        self.ledger.record(record);
    }

    /// Stores the last of `count` reserved renewals. Returns the Lease with its resourceVersion.
    pub fn store_renewal(&mut self, lease: Lease, revision: i64, count: i64) -> Object {
        let row = registry::of(Lease::INFO).expect("Leases are registered");
        let key = row.key(&lease.metadata.namespace, &lease.metadata.name);
        self.etcd.put_reserved(key, Object::new(lease), revision, count)
    }
}
