//! A second cluster with its own diagram, for comparing two branches or two futures.

use std::collections::VecDeque;

use cluster::{Cluster, Entry};
use history::{BranchId, RunHistory};
use protocol::{Subscription, ViewFrame};
use scenario::History;
use viewmodel::{HistorySnapshot, Views};

use crate::Host;
use crate::decisions::{Decisions, Displayed};
use crate::feed::Feed;

/// The cluster that is drawn beside the displayed one.
pub(crate) struct Replica {
    /// The branch that it belongs to.
    pub(crate) branch: BranchId,
    pub(crate) cluster: Cluster,
    /// The log entries that it hasn't run yet.
    pub(crate) left: VecDeque<Entry>,
    pub(crate) feed: Feed,
    pub(crate) views: Views,
    decisions: Decisions,
}

impl Replica {
    /// Starts drawing `cluster`, a copy of the one that `feed` watches.
    pub(crate) fn new(
        branch: BranchId,
        cluster: Cluster,
        feed: &Feed,
        subscriptions: &[Subscription],
    ) -> Replica {
        let mut replica = Replica {
            branch,
            cluster,
            left: VecDeque::new(),
            feed: feed.of_copy(),
            views: Views::default(),
            decisions: Decisions::default(),
        };
        replica.views.subscribe(subscriptions);
        replica.feed.turn(&mut replica.cluster, &mut replica.views, HistorySnapshot::default());
        replica
    }

    /// Replaces the cluster by a copy from another time.
    pub(crate) fn show(&mut self, cluster: Cluster) {
        self.cluster = cluster;
        self.feed = self.feed.of_copy();
        self.feed.turn(&mut self.cluster, &mut self.views, HistorySnapshot::default());
    }

    /// Makes the cluster continue with the entries of `log` that it doesn't have yet.
    pub(crate) fn follow_log(&mut self, log: &[Entry]) {
        self.left = log[self.cluster.log().len()..].iter().cloned().collect();
    }

    /// Forwards pending changes to the diagram and to `history`.
    pub(crate) fn drain(&mut self, history: &mut History) {
        self.feed.drain(&mut self.cluster, &mut self.views, history);
    }
}

impl Host {
    /// Returns the second cluster, if there is one, and the checkpoints of its branch.
    fn replica(&mut self) -> Option<(&mut Replica, &RunHistory)> {
        let run = self.run.as_mut()?;
        let compared = self.comparison.as_mut().map(|comparison| &mut comparison.replica);
        let replica = compared.or(run.futures.as_mut().map(|futures| &mut futures.other))?;
        Some((replica, &run.past))
    }

    /// Returns the pending updates of the second diagram.
    pub(crate) fn replica_frame(&mut self) -> Vec<ViewFrame> {
        let Some((replica, past)) = self.replica() else { return Vec::new() };
        let Replica { branch, cluster, feed, views, decisions, .. } = replica;
        decisions.frame(views, Displayed { cluster, feed, past, branch: *branch }).0
    }

    /// Makes the next frame contain the whole second diagram instead of only its changes.
    pub(crate) fn reopen_replica_views(&mut self) {
        if let Some((replica, _)) = self.replica() {
            replica.views.subscribe(&[]);
        }
        self.subscribe_replica();
    }

    /// Switches the second diagram to the displayed view.
    pub(crate) fn subscribe_replica(&mut self) {
        let views = self.visible_views();
        if let Some((replica, _)) = self.replica() {
            replica.views.subscribe(&views);
        }
    }
}
