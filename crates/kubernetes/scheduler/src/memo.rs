//! Caches filter results and scores for each Pod equivalence class.
//!
//! A plugin that depends only on a node and its Pods runs once per node generation. As with
//! upstream's opportunistic batching, the results are the same as without the cache, but here every
//! sampled node takes part in every cycle.

use std::sync::Arc;

use base::{BTreeMap, HashMap, Str};

use crate::cache::{Cache, ClassId, NodeId};
use crate::cycle::Filters;
use crate::decision::{Diagnosis, NodeReport};
use crate::plugins::{Incoming, Scope, State, Verdict};
use crate::preemption;
use crate::profile::Profile;

/// The maximum number of node-local score plugins.
pub const LOCAL_MAX: usize = 6;
/// The maximum number of node entries across all memos.
const ENTRIES_MAX: usize = 400_000;

/// The cached results for one Pod class.
#[derive(Clone, Default)]
pub struct Memo {
    /// The plugins' incremental state.
    pub state: State,
    /// For each node, the node generation and image version of its cached result, or zero if there
    /// is none.
    generations: Vec<(u64, u32)>,
    /// For each node, a 1-based index into `rejections`, or 0 if it passed.
    verdicts: Vec<u16>,
    scores: Vec<[i32; LOCAL_MAX]>,
    /// The distinct rejections, each with its plugin.
    pub rejections: Vec<(&'static str, Verdict)>,
    /// The last scheduling failure in this class.
    pub failure: Option<Failure>,
    last_used: u64,
}

/// A scheduling failure, reused for other Pods of the class until the cluster changes.
#[derive(Clone)]
pub struct Failure {
    /// The generation of the cache, and the number of other changes.
    pub stamp: (u64, u64),
    /// Why no node is feasible.
    pub diagnosis: Arc<Diagnosis>,
    /// The preemption result, if preemption ran.
    pub preemption: Option<preemption::Outcome>,
    /// The per-node results.
    pub reports: Vec<NodeReport>,
    /// The filter plugins that ran.
    pub filters: Filters,
}

/// The memos of the most recently used classes.
#[derive(Default)]
pub struct Memos {
    by_class: HashMap<(ClassId, Str), Memo>,
    by_use: BTreeMap<u64, (ClassId, Str)>,
    numbering: u64,
    uses: u64,
}

impl Clone for Memos {
    /// A clone starts empty, which affects only performance.
    fn clone(&self) -> Memos {
        Memos::default()
    }
}

impl Memos {
    /// Takes a class's memo. Return it with [`Memos::give`]. `owner` distinguishes Pods of one
    /// class that have different default spread selectors.
    pub fn take(&mut self, cache: &Cache, class: ClassId, owner: &Str) -> Memo {
        if self.numbering != cache.numbering {
            *self = Memos { numbering: cache.numbering, ..Memos::default() };
        }
        let memo = self.by_class.remove(&(class, owner.clone())).unwrap_or_default();
        self.by_use.remove(&memo.last_used);
        memo
    }

    /// Puts a memo back.
    pub fn give(&mut self, cache: &Cache, class: ClassId, owner: &Str, mut memo: Memo) {
        self.uses += 1;
        memo.last_used = self.uses;
        let key = (class, owner.clone());
        self.by_use.insert(self.uses, key.clone());
        self.by_class.insert(key, memo);

        let capacity = (ENTRIES_MAX / cache.nodes.len().max(100)).max(4);
        while self.by_class.len() > capacity {
            let Some((_, oldest)) = self.by_use.pop_first() else { break };
            self.by_class.remove(&oldest);
        }
    }

    /// Forgets everything.
    pub fn clear(&mut self) {
        self.by_class.clear();
        self.by_use.clear();
    }
}

impl Memo {
    /// Resizes the memo to cover every node.
    pub fn fit(&mut self, cache: &Cache) {
        let nodes = cache.nodes.len();
        self.generations.resize(nodes, (0, 0));
        self.verdicts.resize(nodes, 0);
        self.scores.resize(nodes, [0; LOCAL_MAX]);
    }

    /// Returns the node generation and image version that a cached result must have to be valid.
    #[inline]
    fn current_generation(&self, cache: &Cache, index: usize) -> (u64, u32) {
        (cache.generations[index], self.state.images.version)
    }

    /// Whether a node passed the node-local filters, and hasn't changed since.
    #[inline]
    pub fn still_passes(&self, cache: &Cache, id: NodeId) -> bool {
        let index = id as usize;
        self.generations[index] == self.current_generation(cache, index)
            && self.verdicts[index] == 0
    }

    /// Returns a node's first rejection by the active node-local `filters`, or 0 if it passes.
    pub fn first_rejection(
        &mut self,
        cache: &Cache,
        profile: &Profile,
        filters: &[usize],
        pod: &Incoming,
        id: NodeId,
    ) -> u16 {
        let index = id as usize;
        let current = self.current_generation(cache, index);
        let cached = self.generations[index];
        if cached == current {
            return self.verdicts[index];
        }
        self.generations[index] = current;

        // A new image version alone affects only the scores that depend on images.
        let node_changed = cached.0 != current.0;
        if node_changed {
            let rejection = filters.iter().find_map(|slot| {
                let plugin = &profile.slots[*slot].plugin;
                match plugin.filter(pod, cache, id, &self.state) {
                    Verdict::Pass => None,
                    verdict => Some((plugin.name(), verdict)),
                }
            });
            self.verdicts[index] = rejection.map_or(0, |rejection| self.number(rejection));
        }

        if self.verdicts[index] == 0 {
            for (column, slot) in profile.local_scorers.iter().enumerate() {
                let plugin = &profile.slots[*slot].plugin;
                if node_changed || plugin.scope() == Scope::Images {
                    let score = plugin.score(pod, cache, id, &self.state);
                    self.scores[index][column] = score as i32;
                }
            }
        }
        self.verdicts[index]
    }

    /// Interns a rejection and returns its 1-based index.
    pub fn number(&mut self, rejection: (&'static str, Verdict)) -> u16 {
        let existing = self.rejections.iter().position(|other| *other == rejection);
        let index = existing.unwrap_or_else(|| {
            self.rejections.push(rejection);
            self.rejections.len() - 1
        });
        index as u16 + 1
    }

    /// Copies the feasible nodes' scores from the plugin at this index in
    /// [`Profile::local_scorers`].
    pub fn copy_scores(&self, nodes: &[NodeId], column: usize, scores: &mut [i64]) {
        for (id, score) in nodes.iter().zip(scores) {
            *score = i64::from(self.scores[*id as usize][column]);
        }
    }

    /// Clears all per-node results, for tests and for comparison with uncached evaluation.
    pub fn forget(&mut self) {
        *self = Memo::default();
    }
}
