//! A second cluster with its own diagram, for comparing two branches or two futures.

use std::collections::VecDeque;

use cluster::{Cluster, Entry};
use history::{BranchId, RunHistory};
use protocol::{Subscription, ViewFrame};
use scenario::History;
use viewmodel::{HistorySnapshot, Views};

use crate::decisions::{Decisions, Displayed};
use crate::feed::Feed;

/// The cluster that is drawn beside the displayed one.
pub(crate) struct SecondCluster {
    /// The branch that it belongs to.
    pub(crate) branch: BranchId,
    pub(crate) cluster: Cluster,
    /// The log entries that it hasn't run yet.
    pub(crate) left: VecDeque<Entry>,
    pub(crate) feed: Feed,
    pub(crate) views: Views,
    decisions: Decisions,
}

impl SecondCluster {
    /// Starts drawing `cluster`, a copy of the one that `feed` watches.
    pub(crate) fn new(
        branch: BranchId,
        cluster: Cluster,
        feed: &Feed,
        subscriptions: &[Subscription],
    ) -> SecondCluster {
        let mut second = SecondCluster {
            branch,
            cluster,
            left: VecDeque::new(),
            feed: feed.of_copy(),
            views: Views::default(),
            decisions: Decisions::default(),
        };
        second.views.subscribe(subscriptions);
        second.feed.turn(&mut second.cluster, &mut second.views, HistorySnapshot::default());
        second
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

    /// Returns the pending updates of the diagram. `past` has the checkpoints of its branch.
    pub(crate) fn frame(&mut self, past: &RunHistory) -> Vec<ViewFrame> {
        let SecondCluster { branch, cluster, feed, views, decisions, .. } = self;
        decisions.frame(views, Displayed { cluster, feed, past, branch: *branch }).0
    }
}
