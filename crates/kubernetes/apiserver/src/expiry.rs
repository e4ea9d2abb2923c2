//! The API server's timers: Event expiry, etcd compaction, and recreating system objects.
//!
//! Simulates the etcd leases that delete an Event an hour after its last write, the compaction of
//! watch history, and the controllers for the `kubernetes` Service and the system namespaces.
//!
//! Known deviations:
//! - Each Event expires individually; upstream shares one lease among the Events of a minute.

use std::collections::VecDeque;

use api::core::v1::Event;
use api::object::Object;
use base::{Duration, Instant, Str, lit};

use crate::registry::{self, Row};
use crate::{ApiServer, Write, bootstrap};

/// The default of `--event-ttl`.
const TTL: Duration = Duration::mins(60);
/// The default of `--etcd-compaction-interval`. Each compaction drops revisions superseded one
/// interval earlier.
const COMPACTION: Duration = Duration::mins(5);

/// How often the API server checks that its system objects exist.
const RECREATE_INTERVAL: Duration = Duration::secs(10);

/// Pending timers. Events expire in write order, because they all have the same TTL.
#[derive(Clone, Debug, Default)]
pub(crate) struct Expiry {
    queue: VecDeque<Due>,
    /// The time of the next compaction; `None` if nothing was written since the last one.
    compaction: Option<Instant>,
    /// The revision seen at the last compaction, which the next one compacts up to.
    seen: i64,
    /// When to recreate deleted system objects.
    recreate_at: Option<Instant>,
}

#[derive(Clone, Debug)]
struct Due {
    at: Instant,
    namespace: Str,
    name: Str,
    revision: i64,
}

impl Expiry {
    /// Returns whether a compaction is scheduled, so that a write needn't schedule one.
    pub(crate) fn is_compacting(&self) -> bool {
        self.compaction.is_some()
    }

    /// Records that an object was deleted.
    pub(crate) fn record_deletion(&mut self, now: Instant, row: &Row, object: &Object) {
        self.compaction.get_or_insert(now + COMPACTION);
        if bootstrap::is_system_object(row, object) {
            self.recreate_at.get_or_insert(now + RECREATE_INTERVAL);
        }
    }

    /// Records that an object was written.
    pub(crate) fn note(&mut self, now: Instant, object: &Object, revision: i64) {
        self.compaction.get_or_insert(now + COMPACTION);
        if object.get::<Event>().is_none() {
            return;
        }
        let (namespace, name) = (object.namespace().clone(), object.name().clone());
        self.queue.push_back(Due { at: now + TTL, namespace, name, revision });
    }
}

impl ApiServer {
    /// Returns when [`ApiServer::tick`] next has work to do.
    pub fn next_wake(&self) -> Option<Instant> {
        let events = self.expiry.queue.front().map(|due| due.at);
        [events, self.expiry.compaction, self.expiry.recreate_at].into_iter().flatten().min()
    }

    /// Runs the timers that are due: deletes expired Events, notifying watches, and compacts old
    /// history.
    pub fn tick(&mut self, now: Instant) {
        self.expire_events(now);
        if self.expiry.recreate_at.is_some_and(|at| at <= now) {
            // Retry later if creation fails, for example because the namespace is still
            // terminating.
            self.expiry.recreate_at =
                self.ensure_system_objects(now).err().map(|_| now + RECREATE_INTERVAL);
        }
        if self.expiry.compaction.is_some_and(|at| at <= now) {
            self.compact(now);
        }
    }

    fn compact(&mut self, now: Instant) {
        let newest = self.revision();
        if self.expiry.seen > 0 {
            // The store's retention limit may already have compacted further.
            let _ = self.etcd.compact(self.expiry.seen);
        }
        self.expiry.compaction = (newest > self.expiry.seen).then_some(now + COMPACTION);
        self.expiry.seen = newest;
    }

    fn expire_events(&mut self, now: Instant) {
        while let Some(due) = self.expiry.queue.front()
            && due.at <= now
        {
            let due = self.expiry.queue.pop_front().expect("seen above");
            let row = registry::of(<Event as api::object::Kind>::INFO).expect("registered");
            let Some(object) = self.stored(row, &due.namespace, &due.name).cloned() else {
                continue;
            };
            // The Event was written again and has a later entry in the queue.
            if *object.meta().resource_version != due.revision.to_string() {
                continue;
            }
            let write = Write::internal(now, "expire", lit!("etcd"));
            // This fails only if etcd is unavailable, and then the Event stays.
            let _ = self.remove(&write, row, &object);
        }
    }
}
