//! Time travel for a run: checkpoints, replay and branches.
//!
//! A run is a pure function of its configuration and its command log, so a [`Seek`] can restore any
//! point in time by replaying from the previous checkpoint. Changing something in the past forks a
//! [`Branch`]. The previous branch is kept and can be resumed.
//!
//! [`RunHistory::why`] traces a value to its cause, and [`compare()`] diffs two clusters.

mod assumed;
mod branch;
mod change;
mod checkpoint_size;
mod compare;
mod decisions;
mod records;
mod retention;
mod seek;
mod why;

pub use assumed::assumptions_behind;
pub use branch::{Branch, BranchId};
pub use change::Change;
pub use compare::{Comparison, Difference, Truncated, compare};
pub use decisions::coming_decision;
pub use diagnosis::{FieldRef, FieldRefError, Observation, Path, PathError, Step};
pub use retention::Limits;
pub use seek::{Seek, progress, skip, step};
pub use why::{CauseKind, Link, Replay, RootCause, shown_links};

use base::{BTreeMap, Instant, Str};
use cluster::{Cluster, Entry};

/// The branches and checkpoints of a run. The caller owns the live cluster and passes it in where
/// needed.
pub struct RunHistory {
    branches: BTreeMap<BranchId, Branch>,
    live: BranchId,
    begun: u32,
    limits: Limits,
}

impl RunHistory {
    /// Starts recording history from `cluster`'s current state, in a branch called `name`.
    pub fn new(cluster: &Cluster, name: &str) -> RunHistory {
        let mut branches = BTreeMap::new();
        branches.insert(BranchId(0), Branch::new(name.into(), None, cluster));
        RunHistory { branches, live: BranchId(0), begun: 1, limits: Limits::default() }
    }

    /// Replaces the default limits.
    pub fn set_limits(&mut self, limits: Limits) {
        self.limits = limits;
    }

    /// Returns the live branch, whose cluster the caller is running.
    pub fn live(&self) -> BranchId {
        self.live
    }

    /// Returns all branches, oldest first.
    pub fn branches(&self) -> impl Iterator<Item = (BranchId, &Branch)> {
        self.branches.iter().map(|(id, branch)| (*id, branch))
    }

    /// Returns branch `id`, if it still exists.
    pub fn branch(&self, id: BranchId) -> Option<&Branch> {
        self.branches.get(&id)
    }

    /// Takes a checkpoint of the live cluster if one is due. Call this after each time slice.
    pub fn keep(&mut self, cluster: &Cluster) {
        let live = self.branches.get_mut(&self.live);
        if live.is_some_and(|live| live.keep(cluster, &self.limits)) {
            self.prune(cluster.now());
        }
    }

    /// Like [`Self::keep`], for a cluster that is fast-forwarding to `end`. Takes no checkpoints that
    /// would be too dense for their age by then.
    pub fn keep_on_way_to(&mut self, cluster: &Cluster, end: Instant) {
        let last = self.branches.get(&self.live).and_then(|live| live.checkpoints().next_back());
        if last.is_none_or(|last| retention::lasts_until(last.now(), cluster.now(), end)) {
            self.keep(cluster);
        }
    }

    /// Returns the estimated memory use of all checkpoints. This is within the budget, unless the
    /// first and last checkpoints of each branch alone exceed that.
    pub fn bytes(&self) -> usize {
        self.branches.values().map(Branch::bytes).sum()
    }

    /// Drops the least valuable checkpoints while they exceed the memory budget or are too dense
    /// for their age.
    fn prune(&mut self, now: Instant) {
        loop {
            let least_valuable = |(id, branch): (&BranchId, &Branch)| {
                branch.least_valuable(now).map(|(at, value)| (*id, at, value))
            };
            let all = self.branches.iter().filter_map(least_valuable);
            let Some((id, at, value)) = all.min_by(|a, b| a.2.total_cmp(&b.2)) else { return };
            if value >= retention::GAP && self.bytes() <= self.limits.checkpoint_bytes {
                return;
            }
            if let Some(branch) = self.branches.get_mut(&id) {
                branch.forget(at);
            }
        }
    }

    /// Removes a branch, moving the checkpoints that its children need to them. Returns false for
    /// the live branch or an unknown ID.
    pub fn forget(&mut self, id: BranchId) -> bool {
        if id == self.live {
            return false;
        }
        self.unload(id);
        let Some(gone) = self.branches.remove(&id) else { return false };
        let came_from = |branch: &&mut Branch| branch.from().is_some_and(|(from, _)| from == id);
        for child in self.branches.values_mut().filter(came_from) {
            child.replace_parent(&gone);
        }
        true
    }

    /// Frees the clusters of a branch that isn't live. Its children get those that they need.
    pub fn unload(&mut self, id: BranchId) {
        let children = self.branches().filter(|(_, branch)| branch.checkpoint_parent() == Some(id));
        for child in children.map(|(child, _)| child).collect::<Vec<_>>() {
            let checkpoints: Vec<Cluster> = self.kept(child).cloned().collect();
            if let Some(child) = self.branches.get_mut(&child) {
                child.set_checkpoints(&checkpoints);
            }
        }

        if let Some(branch) = self.branches.get_mut(&id) {
            *branch = Branch::unloaded(branch.name().clone(), branch.from());
        }
    }

    /// Loads a branch from the history of a separate replay of it, which has reached `cluster`.
    pub fn load(&mut self, id: BranchId, replay: &RunHistory, cluster: &Cluster) {
        self.copy_checkpoints(id, replay);
        self.store(id, cluster);
        self.prune(cluster.now());
    }

    fn copy_checkpoints(&mut self, id: BranchId, source: &RunHistory) {
        if let Some(branch) = self.branches.get_mut(&id) {
            branch.set_checkpoints(&source.kept(source.live).cloned().collect::<Vec<_>>());
        }
    }

    /// Replaces the branches by saved ones, each with its name and fork. The live branch becomes
    /// `live`, which must be one of them, and the others are unloaded.
    pub fn restore(
        &mut self,
        live: BranchId,
        saved: impl Iterator<Item = (BranchId, Str, Option<(BranchId, Instant)>)>,
    ) {
        let branches: BTreeMap<BranchId, Branch> =
            saved.map(|(id, name, from)| (id, Branch::unloaded(name, from))).collect();
        let begun = branches.keys().map(|id| id.0 + 1).max().unwrap_or_default();

        let mut restored = RunHistory { branches, live, begun, limits: self.limits };
        restored.copy_checkpoints(live, self);
        *self = restored;
    }

    /// Starts replaying branch `id` to time `at`. `cluster` is the live cluster. Returns `None` if
    /// `at` is before the first checkpoint, after the branch's end or
    /// [out of reach](RunHistory::in_reach).
    pub fn seek(&self, cluster: &Cluster, id: BranchId, at: Instant) -> Option<Seek> {
        let branch = self.branches.get(&id)?;
        let (log, end) = match id == self.live {
            true => (cluster.log(), cluster.now()),
            false => (branch.log(), branch.end()),
        };
        let is_possible = at <= end && self.in_reach(cluster, id, at) == at;
        is_possible.then(|| Seek::new(self.before(id, at)?, log, at))?
    }

    /// Returns the first time from `at` on that a seek can reach. That is `at` itself, unless the
    /// replay would rebuild so much of a large cluster that both copies might not fit in memory.
    pub fn in_reach(&self, cluster: &Cluster, id: BranchId, at: Instant) -> Instant {
        let Some(checkpoint) = self.before(id, at) else { return at };
        let newest = self.branches.get(&id).and_then(Branch::left).unwrap_or(cluster);
        let next = self.kept(id).take_while(|kept| kept.now() > at).last().unwrap_or(newest);
        if self.limits.allows_replay(checkpoint, at, next) { at } else { next.now().max(at) }
    }

    /// Returns the checkpoint at exactly `at`, if there is one. A branch starts with a checkpoint
    /// at its fork, taken before its first command.
    pub fn kept_at(&self, id: BranchId, at: Instant) -> Option<&Cluster> {
        self.before(id, at).filter(|kept| kept.now() == at)
    }

    /// Returns the latest checkpoint at or before `at`, in the branch or its ancestors.
    fn before(&self, id: BranchId, at: Instant) -> Option<&Cluster> {
        self.kept(id).find(|kept| kept.now() <= at)
    }

    /// Traces a field's value back to its root cause, in at most five links. `then` is the cluster
    /// at the time in question: the live one, or the result of [`Seek::finish`] for branch `id`.
    ///
    /// If the cause is a command or a fault, this replays the run without it to confirm that. Call
    /// it again with a link's field to dig deeper. The result is empty if nothing is recorded about
    /// the object.
    pub fn why(&self, then: &Cluster, id: BranchId, place: &FieldRef) -> Vec<Link> {
        why::why(&mut records::Records::new(then, self.kept(id), self.limits), place)
    }

    /// Returns the checkpoints of a branch and its ancestors, newest first.
    fn kept(&self, id: BranchId) -> impl Iterator<Item = &Cluster> {
        let mut next = Some((id, Instant(i64::MAX)));
        std::iter::from_fn(move || {
            let (id, end) = next?;
            let branch = self.branches.get(&id)?;

            // At the time of the fork, the parent's checkpoint may already have other commands.
            let forked = branch.checkpoints().next()?.now();
            next = branch.checkpoint_parent().map(|parent| (parent, forked.min(end)));
            Some(branch.checkpoints().rev().filter(move |kept| kept.now() < end))
        })
        .flatten()
    }

    /// Forks a new live branch from branch `of`. `then` is the result of [`Seek::finish`], which
    /// the caller runs from now on. `cluster` is the previously live cluster.
    pub fn fork(
        &mut self,
        cluster: &Cluster,
        of: BranchId,
        then: &Cluster,
        name: &str,
    ) -> BranchId {
        self.suspend(cluster);
        self.live = BranchId(self.begun);
        let id = self.add(of, then, name);
        self.prune(cluster.now().max(then.now()));
        id
    }

    /// Forks a branch from the live `cluster`, which stays live. The caller runs a copy, and hands
    /// it back with [`Self::store`].
    pub fn branch_off(&mut self, cluster: &Cluster) -> BranchId {
        let id = self.add(self.live, cluster, "");
        self.store(id, cluster);
        id
    }

    /// Sets the latest state of a branch that isn't live.
    pub fn store(&mut self, id: BranchId, cluster: &Cluster) {
        if let Some(branch) = self.branches.get_mut(&id) {
            branch.suspend(cluster);
        }
    }

    /// Adds a branch of `of` that starts at `then`.
    fn add(&mut self, of: BranchId, then: &Cluster, name: &str) -> BranchId {
        let id = BranchId(self.begun);
        self.begun += 1;
        self.branches.insert(id, Branch::new(name.into(), Some((of, then.now())), then));
        id
    }

    /// Suspends `cluster`, makes branch `to` live and returns its cluster. Returns `None` if `to`
    /// is unknown, unloaded or already live.
    pub fn switch(&mut self, cluster: &Cluster, to: BranchId) -> Option<Cluster> {
        if to == self.live || !self.branches.get(&to)?.is_loaded() {
            return None;
        }
        self.suspend(cluster);
        self.live = to;
        self.branches.get_mut(&to)?.resume()
    }

    /// Renames a branch.
    pub fn rename(&mut self, id: BranchId, name: &str) {
        if let Some(branch) = self.branches.get_mut(&id) {
            branch.set_name(Str::from(name));
        }
    }

    /// Stores the live cluster in its branch, so that it can be resumed.
    fn suspend(&mut self, cluster: &Cluster) {
        self.store(self.live, cluster);
    }
}

/// Returns the entries of `log` that came after `checkpoint`.
fn since<'a>(checkpoint: &Cluster, log: &'a [Entry]) -> &'a [Entry] {
    log.get(checkpoint.log().len()..).unwrap_or_default()
}

#[cfg(test)]
mod tests;
