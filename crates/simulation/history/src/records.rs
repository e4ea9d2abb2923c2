//! Looks up past writes and object versions in etcd and the write ledger, falling back to
//! checkpoints and replay for compacted revisions.

use std::collections::VecDeque;

use api::Object;
use api::object::{Key, KindInfo};
use apiserver::ledger::WriteRecord;
use base::Instant;
use cluster::Cluster;
use cluster::command::TIMELINE;

use crate::retention::Limits;
use crate::seek::step;
use diagnosis::FieldRef;

/// A cluster at one point in time, with its earlier checkpoints.
pub(crate) struct Records<'a> {
    /// The cluster itself, then its checkpoints, newest first.
    kept: Vec<&'a Cluster>,
    /// Clusters replayed to revisions that no checkpoint still had.
    repeated: Vec<Cluster>,
    limits: Limits,
}

/// Maximum number of replays per query.
const REPEATED_MAX: usize = 8;

impl<'a> Records<'a> {
    /// Creates the lookup for cluster `then`. `checkpoints` must be newest first.
    pub fn new(
        then: &'a Cluster,
        checkpoints: impl Iterator<Item = &'a Cluster>,
        limits: Limits,
    ) -> Records<'a> {
        let before = checkpoints.filter(|kept| kept.now() <= then.now());
        Records {
            kept: std::iter::once(then).chain(before).collect(),
            repeated: Vec::new(),
            limits,
        }
    }

    /// Returns the cluster at the time in question.
    pub fn then(&self) -> &'a Cluster {
        self.kept[0]
    }

    /// Returns the latest checkpoint from before command `number`, which ran at `at`.
    pub fn before_command(&self, number: u32, at: Instant) -> Option<&'a Cluster> {
        let is_before = |kept: &&Cluster| match number < TIMELINE {
            true => kept.log().len() < number as usize,
            false => kept.now() < at,
        };
        self.kept.iter().copied().find(is_before)
    }

    /// Returns an object as it was at `revision`.
    pub fn object(&mut self, kind: &'static KindInfo, key: &Key, revision: i64) -> Option<Object> {
        self.ask(revision, |cluster| {
            cluster.server().get_at(kind, &key.namespace, &key.name, revision).ok()
        })?
    }

    /// Returns the write that created `revision`.
    pub fn write(&mut self, revision: i64) -> Option<WriteRecord> {
        self.ask(revision, |cluster| cluster.server().cause_of(revision).cloned())
    }

    /// Returns the last write to an object at or before `revision`, which may be its deletion.
    pub fn last_write(&mut self, place: &FieldRef, revision: i64) -> Option<WriteRecord> {
        if let Some(object) = self.object(place.kind, &place.key, revision) {
            return self.write(object.meta().resource_version.parse().ok()?);
        }
        let is_it = |write: &&WriteRecord| {
            write.revision <= revision && place.is_of(write.kind, &write.key)
        };
        self.then().server().writes().find(is_it).cloned()
    }

    /// Calls `look` on each cluster that has reached `revision`. If none has the answer, replays to
    /// that revision and tries there.
    fn ask<T>(&mut self, revision: i64, look: impl Fn(&Cluster) -> Option<T>) -> Option<T> {
        let has_seen = |cluster: &&Cluster| cluster.server().revision() >= revision;
        let all = self.kept.iter().copied().chain(&self.repeated);
        if let Some(found) = all.filter(has_seen).find_map(&look) {
            return Some(found);
        }
        if self.repeated.len() == REPEATED_MAX {
            return None;
        }
        let (checkpoint, then) = (*self.kept.iter().find(|kept| !has_seen(kept))?, self.then());
        if !self.limits.allows_writes(revision - checkpoint.server().revision(), then) {
            return None;
        }
        let mut cluster = checkpoint.clone();
        let mut log: VecDeque<_> = crate::since(&cluster, then.log()).iter().cloned().collect();
        while cluster.server().revision() < revision && step(&mut cluster, &mut log, then.now()) {}
        let found = look(&cluster);
        self.repeated.push(cluster);
        found
    }
}
