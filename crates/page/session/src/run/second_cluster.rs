//! A second cluster with its own diagram, for comparing two branches or two futures.

use std::collections::VecDeque;

use cluster::{Cluster, Entry};
use history::{BranchId, RunHistory};
use protocol::{Subscription, ViewFrame};
use scenario::History;
use viewmodel::{HistorySnapshot, Views};

use crate::observe::decisions::{Decisions, DisplayedBranch};
use crate::observe::feed::Feed;

/// The cluster that is drawn beside the displayed one.
pub(super) struct SecondCluster {
    /// The branch that it belongs to.
    pub branch: BranchId,
    pub cluster: Cluster,
    /// The log entries that it hasn't run yet.
    pub pending: VecDeque<Entry>,
    pub feed: Feed,
    pub views: Views,
    decisions: Decisions,
}

impl SecondCluster {
    /// Starts drawing `cluster`, a copy of the one that `feed` watches.
    pub fn new(
        branch: BranchId,
        cluster: Cluster,
        feed: &Feed,
        subscriptions: &[Subscription],
    ) -> SecondCluster {
        let mut second = SecondCluster {
            branch,
            cluster,
            pending: VecDeque::new(),
            feed: feed.of_copy(),
            views: Views::default(),
            decisions: Decisions::default(),
        };
        second.views.subscribe(subscriptions);
        second.feed.reset(&mut second.cluster, &mut second.views, HistorySnapshot::default());
        second
    }

    /// Replaces the cluster by a copy from another time.
    pub fn show(&mut self, cluster: Cluster) {
        self.cluster = cluster;
        self.feed = self.feed.of_copy();
        self.feed.reset(&mut self.cluster, &mut self.views, HistorySnapshot::default());
    }

    /// Makes the cluster continue with the entries of `log` that it doesn't have yet.
    pub fn follow_log(&mut self, log: &[Entry]) {
        self.pending = log[self.cluster.log().len()..].iter().cloned().collect();
    }

    /// Forwards pending changes to the diagram and to `history`.
    pub fn drain(&mut self, history: &mut History) {
        self.feed.drain(&mut self.cluster, &mut self.views, history);
    }

    /// Returns the pending updates of the diagram. `past` has the checkpoints of its branch.
    pub fn frame(&mut self, past: &RunHistory) -> Vec<ViewFrame> {
        let SecondCluster { branch, cluster, feed, views, decisions, .. } = self;
        decisions.frame(views, DisplayedBranch { cluster, feed, past, branch: *branch }).0
    }
}
