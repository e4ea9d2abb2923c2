//! Finds a past decision by replaying the part of the run that contains it, with tracking on.

use std::collections::VecDeque;
use std::sync::Arc;

use base::{Duration, Instant};
use cluster::decisions::{Decision, Query};
use cluster::{Cluster, Entry};

use crate::{BranchId, RunHistory, seek, since};

/// The number of simulator events that one search may replay, which takes a few seconds.
const EVENTS_MAX: u64 = 200_000;

impl RunHistory {
    /// Returns the latest decision that matches a query, or `None` if there is none in reach. `then`
    /// is the cluster at the time in question: the live one, or one from the past of branch `id`.
    pub fn latest_decision(
        &self,
        then: &Cluster,
        id: BranchId,
        query: &Query,
    ) -> Option<Arc<Decision>> {
        // A replay finishes the instant that `then` may be in the middle of.
        let query = query.clone().before(then.next_position(query.topic));

        let mut events_left = EVENTS_MAX;
        for stretch in self.stretches(then, id, &query) {
            events_left = events_left.checked_sub(stretch.events)?;

            // Without a filter, the last decision of the right sort is the match, and no other needs
            // a report.
            let is_last = !query.is_filtered() && query.spans(stretch.last);
            let from = if is_last { stretch.last.at } else { stretch.from(&query) };
            let mut replay = Replay::new(stretch.start, then.log(), from, &query);
            while replay.step(stretch.until(&query)) {}

            if let Some(found) = replay.cluster.latest_decision(&query) {
                return Some(found.clone());
            }
        }
        None
    }

    /// Returns the first decision that matches a query, or `None` if there is none in reach.
    /// `newest` is the latest cluster of branch `id`.
    pub fn first_decision(
        &self,
        newest: &Cluster,
        id: BranchId,
        query: &Query,
    ) -> Option<Arc<Decision>> {
        let query = query.clone().before(newest.next_position(query.topic));

        let mut events_left = EVENTS_MAX;
        for stretch in self.stretches(newest, id, &query).into_iter().rev() {
            events_left = events_left.checked_sub(stretch.events)?;

            let mut replay = Replay::new(stretch.start, newest.log(), stretch.from(&query), &query);
            if let Some(found) = replay.first_match(&query, stretch.until(&query)) {
                return Some(found);
            }
        }
        None
    }

    /// Returns the stretches between checkpoints that may contain a match, newest first.
    fn stretches<'a>(&'a self, end: &'a Cluster, id: BranchId, query: &Query) -> Vec<Stretch<'a>> {
        let is_earlier = |kept: &&Cluster| {
            kept.now() <= end.now()
                && kept.events_done() <= end.events_done()
                && kept.log().len() <= end.log().len()
        };
        let clusters: Vec<&Cluster> =
            std::iter::once(end).chain(self.kept(id).filter(is_earlier)).collect();

        let stretch = |pair: &[&'a Cluster]| {
            let (later, start) = (pair[0], pair[1]);
            let last = later.last_decided(query).filter(|last| {
                Some(*last) > start.last_decided(query) && Some(*last) > query.after
            })?;
            let events = later.events_done().saturating_sub(start.events_done());
            let has_begun = query.before.is_none_or(|before| start.now() <= before.at);
            has_begun.then_some(Stretch { start, last, events })
        };
        clusters.windows(2).filter_map(stretch).collect()
    }
}

/// Returns the next decision that a cluster will make within `span` if no new input comes. `log` has
/// the commands that it has yet to replay.
pub fn coming_decision(
    cluster: &Cluster,
    log: &VecDeque<Entry>,
    query: &Query,
    span: Duration,
) -> Option<Arc<Decision>> {
    let mut replay = Replay { cluster: cluster.clone(), log: log.clone() };
    replay.cluster.track_only(&[]);
    replay.cluster.track(query.clone(), None);
    replay.first_match(query, cluster.now() + span)
}

/// The part of a run between two checkpoints.
struct Stretch<'a> {
    start: &'a Cluster,
    /// The position of its last decision of the query's sort.
    last: cluster::decisions::Position,
    /// Its number of simulator events.
    events: u64,
}

impl Stretch<'_> {
    fn from(&self, query: &Query) -> Instant {
        query.after.map_or(self.start.now(), |after| after.at)
    }

    fn until(&self, query: &Query) -> Instant {
        query.before.map_or(self.last.at, |before| before.at.min(self.last.at))
    }
}

/// A copy of a cluster that tracks one query.
struct Replay {
    cluster: Cluster,
    log: VecDeque<Entry>,
}

impl Replay {
    /// Replays from a checkpoint to just before `from`, where tracking begins.
    fn new(start: &Cluster, log: &[Entry], from: Instant, query: &Query) -> Replay {
        let log = since(start, log).iter().cloned().collect();
        let mut replay = Replay { cluster: start.clone(), log };

        replay.cluster.track_only(&[]);
        while replay.step(from - Duration::micros(1)) {}
        replay.cluster.track(query.clone(), None);
        replay
    }

    fn step(&mut self, until: Instant) -> bool {
        seek::skip(&mut self.cluster, &mut self.log, until)
    }

    fn first_match(&mut self, query: &Query, until: Instant) -> Option<Arc<Decision>> {
        let events_end = self.cluster.events_done() + EVENTS_MAX;
        while self.cluster.first_decision(query).is_none()
            && self.cluster.events_done() < events_end
            && self.step(until)
        {}
        self.cluster.first_decision(query).cloned()
    }
}
