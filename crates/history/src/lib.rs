//! Every moment of a run again: checkpoints, the log of what was done, and branches.
//!
//! A run is a pure function of its configuration and its log. So a moment of it is the checkpoint before it and what
//! was done from there on, repeated by a [`Seek`]. Whoever does something in the past begins a [`Branch`]: the one
//! that was left is kept, and can be gone on with.
//!
//! [`Past::why`] tells who wrote a value and why, [`compare()`] what differs between two clusters.

mod branch;
mod change;
mod compare;
mod path;
mod place;
mod records;
mod seek;
mod thin;
mod why;

pub use branch::{Branch, BranchId};
pub use change::Change;
pub use compare::{Comparison, Difference, Listed, compare};
pub use path::{Path, PathError, Step};
pub use place::{Place, PlaceError};
pub use seek::{Seek, share, step};
pub use why::{Act, End, Link};

use base::{BTreeMap, Instant, Str};
use cluster::{Cluster, Entry};

i18n::catalog!("../..", "history");

/// So many branches are kept; one more takes the place of the oldest.
const BRANCHES_MAX: usize = 16;

/// All branches of a run. The cluster that runs is somebody else's: it is handed in wherever it matters.
pub struct Past {
    branches: BTreeMap<BranchId, Branch>,
    live: BranchId,
    begun: u32,
}

impl Past {
    /// The past of a cluster from this moment on.
    pub fn new(cluster: &Cluster, name: &str) -> Past {
        let mut branches = BTreeMap::new();
        branches.insert(BranchId(0), Branch::new(name.into(), None, cluster));
        Past { branches, live: BranchId(0), begun: 1 }
    }

    /// The branch that runs.
    pub fn live(&self) -> BranchId {
        self.live
    }

    /// All branches, oldest first.
    pub fn branches(&self) -> impl Iterator<Item = (BranchId, &Branch)> {
        self.branches.iter().map(|(id, branch)| (*id, branch))
    }

    /// The branch with this number.
    pub fn branch(&self, id: BranchId) -> Option<&Branch> {
        self.branches.get(&id)
    }

    /// The cluster that runs has come further. Call it after each slice of work.
    pub fn keep(&mut self, cluster: &Cluster) {
        let live = self.branches.get_mut(&self.live);
        if live.is_some_and(|live| live.keep(cluster)) {
            self.thin(cluster.now());
        }
    }

    /// What all kept moments take in memory, about: at most 200 MB, unless the first and the last of each branch take
    /// more.
    pub fn bytes(&self) -> usize {
        self.branches.values().map(Branch::bytes).sum()
    }

    /// Gives up the moments that would be missed least while there are too many, or they lie close for their age.
    fn thin(&mut self, now: Instant) {
        loop {
            let least = |(id, branch): (&BranchId, &Branch)| {
                branch.least(now).map(|(at, worth)| (*id, at, worth))
            };
            let all = self.branches.iter().filter_map(least);
            let Some((id, at, worth)) = all.min_by(|a, b| a.2.total_cmp(&b.2)) else { return };
            if worth >= thin::GAP && self.bytes() <= thin::BYTES_MAX {
                return;
            }
            if let Some(branch) = self.branches.get_mut(&id) {
                branch.forget(at);
            }
        }
    }

    /// Gives up a branch and its memory; false for the one that runs. Those that came from it keep what they need.
    pub fn forget(&mut self, id: BranchId) -> bool {
        if id == self.live {
            return false;
        }
        let Some(gone) = self.branches.remove(&id) else { return false };
        let came_from = |branch: &&mut Branch| branch.from().is_some_and(|(from, _)| from == id);
        self.branches.values_mut().filter(came_from).for_each(|branch| branch.inherit(&gone));
        true
    }

    /// Begins to repeat the run of a branch up to a moment. `cluster` is the one that runs, whose log is the newest.
    /// None if the moment is before the first checkpoint or after the branch's end.
    pub fn seek(&self, cluster: &Cluster, id: BranchId, at: Instant) -> Option<Seek> {
        let branch = self.branches.get(&id)?;
        let (log, end) = match id == self.live {
            true => (cluster.log(), cluster.now()),
            false => (branch.log(), branch.end()),
        };
        (at <= end).then(|| Seek::new(self.before(id, at)?, log, at))?
    }

    /// A branch as it was kept at precisely this moment, before anything was done there. The moment at which it left
    /// another one is such.
    pub fn kept_at(&self, id: BranchId, at: Instant) -> Option<&Cluster> {
        self.before(id, at).filter(|kept| kept.now() == at)
    }

    /// The last checkpoint of a branch, or of those it came from, that is no later than `at`.
    fn before(&self, id: BranchId, at: Instant) -> Option<&Cluster> {
        let branch = self.branches.get(&id)?;
        branch.before(at).or_else(|| {
            let (from, forked) = branch.from()?;
            self.before(from, at.min(forked))
        })
    }

    /// Who wrote a value, and why: from what one sees back to the act that caused it, in at most five links. `then` is the
    /// cluster at the moment that is asked about: the one that runs, or what [`Seek::arrived`] gave for branch `id`.
    ///
    /// Ask on with the place of a link. Empty where nothing is known of the object.
    pub fn why(&self, then: &Cluster, id: BranchId, place: &Place) -> Vec<Link> {
        why::why(&mut records::Records::new(then, self.kept(id)), place)
    }

    /// The checkpoints of a branch and of those that it came from, newest first.
    fn kept(&self, id: BranchId) -> impl Iterator<Item = &Cluster> {
        let mut next = Some((id, None));
        std::iter::from_fn(move || {
            let (id, until) = next?;
            let branch = self.branches.get(&id)?;
            next = branch.from().map(|(from, forked)| (from, Some(forked)));
            Some(
                branch
                    .checkpoints()
                    .rev()
                    .filter(move |kept| until.is_none_or(|at| kept.now() <= at)),
            )
        })
        .flatten()
    }

    /// Goes on from a moment of the past in a branch of its own: `then` is what [`Seek::arrived`] gave for branch
    /// `of`, and runs from now on. `cluster` is the one that ran.
    pub fn fork(
        &mut self,
        cluster: &Cluster,
        of: BranchId,
        then: &Cluster,
        name: &str,
    ) -> BranchId {
        self.rest(cluster);
        let id = BranchId(self.begun);
        self.begun += 1;
        self.branches.insert(id, Branch::new(name.into(), Some((of, then.now())), then));
        self.live = id;
        while self.branches.len() > BRANCHES_MAX {
            let oldest = self.branches.keys().copied().find(|old| *old != id && *old != of);
            oldest.map(|oldest| self.forget(oldest));
        }
        self.thin(cluster.now().max(then.now()));
        id
    }

    /// Goes on with another branch where it was left: returns its cluster, which runs from now on.
    pub fn switch(&mut self, cluster: &Cluster, to: BranchId) -> Option<Cluster> {
        if to == self.live || !self.branches.contains_key(&to) {
            return None;
        }
        self.rest(cluster);
        self.live = to;
        self.branches.get_mut(&to)?.wake()
    }

    /// Calls a branch by another name.
    pub fn rename(&mut self, id: BranchId, name: &str) {
        if let Some(branch) = self.branches.get_mut(&id) {
            branch.set_name(Str::from(name));
        }
    }

    /// The branch that runs is left as it is.
    fn rest(&mut self, cluster: &Cluster) {
        if let Some(live) = self.branches.get_mut(&self.live) {
            live.rest(cluster);
        }
    }
}

/// What was done to a run after one of its moments.
fn since<'a>(checkpoint: &Cluster, log: &'a [Entry]) -> &'a [Entry] {
    log.get(checkpoint.log().len()..).unwrap_or_default()
}

#[cfg(test)]
mod tests;
