//! A branch of a run's history, with its checkpoints.

use base::{Instant, Str};
use cluster::{Cluster, Entry};

use crate::checkpoint_size;
use crate::retention::{self, Limits};

/// Identifies a branch. IDs are never reused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BranchId(pub u32);

/// One line of a run's history, starting at its fork.
#[derive(Clone)]
pub struct Branch {
    name: Str,
    from: Option<(BranchId, Instant)>,
    /// Sorted by time. Empty while the branch is unloaded.
    checkpoints: Vec<Checkpoint>,
    /// Whether the checkpoints before the fork are those of the parent.
    shares_checkpoints: bool,
    /// The cluster's latest state, while another branch is live.
    left: Option<Checkpoint>,
}

/// A snapshot of the cluster.
#[derive(Clone)]
struct Checkpoint {
    cluster: Cluster,
    /// The estimated memory use.
    bytes: usize,
}

impl Checkpoint {
    fn new(cluster: &Cluster) -> Checkpoint {
        Checkpoint { bytes: checkpoint_size::of(cluster), cluster: cluster.clone() }
    }
}

impl Branch {
    pub(crate) fn new(name: Str, from: Option<(BranchId, Instant)>, cluster: &Cluster) -> Branch {
        let checkpoints = vec![Checkpoint::new(cluster)];
        Branch { name, from, checkpoints, shares_checkpoints: true, left: None }
    }

    pub(crate) fn unloaded(name: Str, from: Option<(BranchId, Instant)>) -> Branch {
        Branch { name, from, checkpoints: Vec::new(), shares_checkpoints: false, left: None }
    }

    /// Returns whether the branch has checkpoints. Without them, only its name and fork are known.
    pub fn is_loaded(&self) -> bool {
        !self.checkpoints.is_empty()
    }

    /// Returns the branch that has the checkpoints before this one's first.
    pub(crate) fn checkpoint_parent(&self) -> Option<BranchId> {
        if self.shares_checkpoints { self.from.map(|(parent, _)| parent) } else { None }
    }

    /// Replaces the checkpoints by ones that reach back to the start of the run.
    pub(crate) fn set_checkpoints(&mut self, newest_first: &[Cluster]) {
        self.checkpoints = newest_first.iter().rev().map(Checkpoint::new).collect();
        self.shares_checkpoints = false;
    }

    /// Returns the display name.
    pub fn name(&self) -> &Str {
        &self.name
    }

    /// Returns the parent branch and the time of the fork.
    pub fn from(&self) -> Option<(BranchId, Instant)> {
        self.from
    }

    /// Returns the time at which the branch was suspended or, if it is live, of its last
    /// checkpoint.
    pub fn end(&self) -> Instant {
        let last = self.left().or(self.checkpoints().next_back());
        last.map_or(Instant::START, Cluster::now)
    }

    /// Returns the suspended cluster, or `None` for the live branch.
    pub fn left(&self) -> Option<&Cluster> {
        self.left.as_ref().map(|left| &left.cluster)
    }

    /// Returns a suspended branch's command log since the start of the run. Empty for the live
    /// branch.
    pub(crate) fn log(&self) -> &[Entry] {
        self.left().map(Cluster::log).unwrap_or_default()
    }

    pub(crate) fn set_name(&mut self, name: Str) {
        self.name = name;
    }

    /// Takes a checkpoint if one is due. Returns whether it did.
    pub(crate) fn keep(&mut self, cluster: &Cluster, limits: &Limits) -> bool {
        let is_due = self.checkpoints().next_back().is_none_or(|last| limits.is_due(last, cluster));
        if is_due {
            self.checkpoints.push(Checkpoint::new(cluster));
        }
        is_due
    }

    /// Returns the checkpoints, oldest first.
    pub(crate) fn checkpoints(&self) -> impl DoubleEndedIterator<Item = &Cluster> {
        self.checkpoints.iter().map(|kept| &kept.cluster)
    }

    /// Returns the estimated memory use of the checkpoints and the suspended cluster.
    pub(crate) fn bytes(&self) -> usize {
        let pairs = self.checkpoints().zip(self.checkpoints().skip(1));
        let causes = pairs.map(|(kept, next)| checkpoint_size::of_dropped_causes(kept, next));
        self.checkpoints.iter().chain(&self.left).map(|kept| kept.bytes).chain(causes).sum()
    }

    /// Returns the index and value of the least valuable checkpoint. See [`retention::least_valuable`].
    pub(crate) fn least_valuable(&self, now: Instant) -> Option<(usize, f64)> {
        retention::least_valuable(&self.checkpoints().map(Cluster::now).collect::<Vec<_>>(), now)
    }

    pub(crate) fn forget(&mut self, at: usize) {
        self.checkpoints.remove(at);
    }

    /// Takes the place of a parent branch that is being removed.
    pub(crate) fn replace_parent(&mut self, parent: &Branch) {
        let Some((_, forked)) = self.from else { return };
        self.from = parent.from.map(|(grandparent, at)| (grandparent, at.min(forked)));
    }

    pub(crate) fn suspend(&mut self, cluster: &Cluster) {
        self.left = Some(Checkpoint::new(cluster));
    }

    pub(crate) fn resume(&mut self) -> Option<Cluster> {
        self.left.take().map(|left| left.cluster)
    }
}
