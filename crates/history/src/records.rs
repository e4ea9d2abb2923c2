//! What was written when and why: from the store and the ledger, and where they have forgotten, from earlier moments.

use std::collections::VecDeque;

use api::Object;
use api::object::{Key, KindInfo};
use apiserver::ledger::WriteRecord;
use cluster::Cluster;

use crate::place::Place;
use crate::seek::step;

/// A run up to a moment, with what is left of the moments before it.
pub(crate) struct Records<'a> {
    /// The cluster at that moment, then the checkpoints before it, newest first.
    kept: Vec<&'a Cluster>,
    /// Moments that no checkpoint remembered, found by repeating the run.
    repeated: Vec<Cluster>,
}

/// So many stretches are repeated for one question.
const REPEATED_MAX: usize = 8;

impl<'a> Records<'a> {
    /// The records of a cluster and of its checkpoints, newest first.
    pub fn new(then: &'a Cluster, checkpoints: impl Iterator<Item = &'a Cluster>) -> Records<'a> {
        let before = checkpoints.filter(|kept| kept.now() <= then.now());
        Records { kept: std::iter::once(then).chain(before).collect(), repeated: Vec::new() }
    }

    /// The moment that is asked about.
    pub fn then(&self) -> &'a Cluster {
        self.kept[0]
    }

    /// An object as it was at a revision.
    pub fn object(&mut self, kind: &'static KindInfo, key: &Key, revision: i64) -> Option<Object> {
        self.ask(revision, |cluster| {
            cluster.server().get_at(kind, &key.namespace, &key.name, revision).ok()
        })?
    }

    /// The write that made a revision.
    pub fn write(&mut self, revision: i64) -> Option<WriteRecord> {
        self.ask(revision, |cluster| cluster.server().cause_of(revision).cloned())
    }

    /// The last write to an object at or before a revision, be it its deletion.
    pub fn last_write(&mut self, place: &Place, revision: i64) -> Option<WriteRecord> {
        if let Some(object) = self.object(place.kind, &place.key, revision) {
            return self.write(object.meta().resource_version.parse().ok()?);
        }
        let is_it = |write: &&WriteRecord| {
            write.revision <= revision && place.is_of(write.kind, &write.key)
        };
        self.kept.iter().find_map(|cluster| cluster.server().writes().find(is_it)).cloned()
    }

    /// Asks the clusters that have seen a revision, and if all have forgotten it, repeats the run up to there.
    fn ask<T>(&mut self, revision: i64, look: impl Fn(&Cluster) -> Option<T>) -> Option<T> {
        let has_seen = |cluster: &&Cluster| cluster.server().revision() >= revision;
        let all = self.kept.iter().copied().chain(&self.repeated);
        if let Some(found) = all.filter(has_seen).find_map(&look) {
            return Some(found);
        }
        if self.repeated.len() == REPEATED_MAX {
            return None;
        }
        let mut cluster = (*self.kept.iter().find(|cluster| !has_seen(cluster))?).clone();
        let then = self.then();
        let mut log: VecDeque<_> = crate::since(&cluster, then.log()).iter().cloned().collect();
        while cluster.server().revision() < revision && step(&mut cluster, &mut log, then.now()) {}
        let found = look(&cluster);
        self.repeated.push(cluster);
        found
    }
}
