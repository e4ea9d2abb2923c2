//! One way that a run took.

use base::{Instant, Str};
use cluster::{Cluster, Entry};

use crate::thin;

/// So many events lie between two checkpoints: repeating them takes no longer than a person notices.
const EVENTS_BETWEEN: u64 = 2_000;

/// Names a branch. Never used again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BranchId(pub u32);

/// One way that a run took, from its fork on.
#[derive(Clone)]
pub struct Branch {
    name: Str,
    from: Option<(BranchId, Instant)>,
    /// By time; there is one at least.
    checkpoints: Vec<Checkpoint>,
    /// Where it was left, while another one runs.
    left: Option<Cluster>,
}

/// A moment that is kept.
#[derive(Clone)]
struct Checkpoint {
    cluster: Cluster,
    /// What it takes in memory, about.
    bytes: usize,
}

impl Checkpoint {
    fn new(cluster: &Cluster) -> Checkpoint {
        Checkpoint { bytes: thin::bytes(cluster), cluster: cluster.clone() }
    }
}

impl Branch {
    pub(crate) fn new(name: Str, from: Option<(BranchId, Instant)>, cluster: &Cluster) -> Branch {
        Branch { name, from, checkpoints: vec![Checkpoint::new(cluster)], left: None }
    }

    /// What people call it.
    pub fn name(&self) -> &Str {
        &self.name
    }

    /// The branch that it left, and when.
    pub fn from(&self) -> Option<(BranchId, Instant)> {
        self.from
    }

    /// How far it has come, as far as is known here.
    pub fn end(&self) -> Instant {
        let last = self.left.as_ref().or(self.checkpoints().next_back());
        last.map_or(Instant::START, Cluster::now)
    }

    /// Where it was left; none for the one that runs.
    pub fn left(&self) -> Option<&Cluster> {
        self.left.as_ref()
    }

    /// Everything that was done to it, since the start of the run.
    pub(crate) fn log(&self) -> &[Entry] {
        self.left.as_ref().map(Cluster::log).unwrap_or_default()
    }

    pub(crate) fn set_name(&mut self, name: Str) {
        self.name = name;
    }

    /// Keeps the moment if enough has happened since the last one; true if it did.
    pub(crate) fn keep(&mut self, cluster: &Cluster) -> bool {
        let last = self.checkpoints().next_back().map_or(0, Cluster::events_done);
        let is_due = cluster.events_done() >= last + EVENTS_BETWEEN;
        if is_due {
            self.checkpoints.push(Checkpoint::new(cluster));
        }
        is_due
    }

    /// Moments of it that are kept, oldest first.
    pub(crate) fn checkpoints(&self) -> impl DoubleEndedIterator<Item = &Cluster> {
        self.checkpoints.iter().map(|kept| &kept.cluster)
    }

    pub(crate) fn before(&self, at: Instant) -> Option<&Cluster> {
        self.checkpoints().rev().find(|kept| kept.now() <= at)
    }

    /// What its moments take in memory, about.
    pub(crate) fn bytes(&self) -> usize {
        let left = self.left.as_ref().map_or(0, thin::bytes);
        self.checkpoints.iter().map(|kept| kept.bytes).sum::<usize>() + left
    }

    /// The moment that would be missed least, and how much; see [`thin::least`].
    pub(crate) fn least(&self, now: Instant) -> Option<(usize, f64)> {
        thin::least(&self.checkpoints().map(Cluster::now).collect::<Vec<_>>(), now)
    }

    pub(crate) fn forget(&mut self, at: usize) {
        self.checkpoints.remove(at);
    }

    /// Takes over what it needs of the branch that it came from, which is given up.
    pub(crate) fn inherit(&mut self, from: &Branch) {
        let Some((_, forked)) = self.from else { return };
        let older = from.checkpoints().filter(|kept| kept.now() <= forked).map(Checkpoint::new);
        self.checkpoints.splice(0..0, older.collect::<Vec<_>>());
        self.from = from.from;
    }

    pub(crate) fn rest(&mut self, cluster: &Cluster) {
        self.left = Some(cluster.clone());
    }

    pub(crate) fn wake(&mut self) -> Option<Cluster> {
        self.left.take()
    }
}
