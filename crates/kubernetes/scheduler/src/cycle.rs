//! One scheduling cycle: filter, score, choose.
//!
//! Upstream: `pkg/scheduler/schedule_one.go`.

use base::{Rng, Str};

use crate::cache::{Cache, NodeId};
use crate::decision::{Diagnosis, NodeReport};
use crate::memo::Memo;
use crate::plugins::{Incoming, Prepared, Scope, State, Verdict};
use crate::profile::Profile;

/// In clusters smaller than this, all nodes are evaluated.
const SAMPLE_MIN: usize = 100;
/// The lower bound of the adaptive `percentageOfNodesToScore`.
const SAMPLE_PERCENT_MIN: usize = 5;
/// Per-node reports for the UI are kept only in clusters up to this size.
pub const REPORT_NODES_MAX: usize = 100;

/// Where the next search for nodes begins.
#[derive(Clone, Debug, Default)]
pub struct Cursor {
    next: usize,
}

/// The outcome of a cycle.
pub struct Outcome {
    /// The chosen node, or why there is none.
    pub chosen: Result<NodeId, Diagnosis>,
    /// The per-node results, if requested.
    pub reports: Vec<NodeReport>,
    /// The filter plugins that ran.
    pub filters: Filters,
}

/// The filter plugins that are active for one Pod, as indexes into the profile.
#[derive(Clone, Debug, Default)]
pub struct Filters {
    /// The plugins whose result depends on one node only.
    pub local: Vec<usize>,
    /// The plugins whose result depends on the whole cluster.
    pub wide: Vec<usize>,
    /// The nodes that PreFilter restricted the search to, if any.
    pub only: Option<Vec<NodeId>>,
    /// The plugins that restricted the search.
    pub narrowed_by: Vec<&'static str>,
}

/// Returns how many feasible nodes to find among `nodes`. A percentage of 0 adapts to the cluster
/// size.
pub fn sample_size(nodes: usize, percentage: usize) -> usize {
    if nodes < SAMPLE_MIN || percentage >= 100 {
        return nodes;
    }
    let percent = match percentage {
        0 => 50usize.saturating_sub(nodes / 125).max(SAMPLE_PERCENT_MIN),
        configured => configured,
    };
    (nodes * percent / 100).max(SAMPLE_MIN)
}

/// Runs the PreFilter plugins. The error names the plugin that rejected the Pod and its reason.
pub fn prepare(
    cache: &Cache,
    profile: &Profile,
    pod: &Incoming,
    state: &mut State,
) -> Result<Filters, (&'static str, Verdict)> {
    let mut filters = Filters::default();
    for (index, slot) in profile.slots.iter().enumerate().filter(|(_, slot)| slot.filters) {
        match slot.plugin.pre_filter(pod, cache, state) {
            Prepared::Skip => continue,
            Prepared::Run => {}
            Prepared::Only(ids) => {
                filters.narrowed_by.push(slot.plugin.name());
                filters.only = Some(match filters.only.take() {
                    None => ids,
                    Some(earlier) => earlier.into_iter().filter(|id| ids.contains(id)).collect(),
                });
            }
            Prepared::Reject(verdict) => return Err((slot.plugin.name(), verdict)),
        }

        match slot.plugin.scope() {
            Scope::Cluster => filters.wide.push(index),
            _ => filters.local.push(index),
        }
    }
    Ok(filters)
}

/// The inputs of a scheduling cycle.
pub struct Cycle<'a> {
    /// The cluster.
    pub cache: &'a mut Cache,
    /// The plugins.
    pub profile: &'a Profile,
    /// The cached results for the Pod's class.
    pub memo: &'a mut Memo,
    /// `percentageOfNodesToScore`. 0 adapts to the cluster size.
    pub percentage: usize,
    /// Whether a report on each node is wanted.
    pub report: bool,
}

impl Cycle<'_> {
    /// Looks for the best node for a Pod.
    pub fn run(&mut self, cursor: &mut Cursor, rng: &mut Rng, pod: &Incoming) -> Outcome {
        self.memo.fit(self.cache);
        self.memo.state.binding = None;
        self.memo.state.images.update(pod, self.cache);

        let total = self.cache.order.len();
        let mut diagnosis = Diagnosis { total, ..Diagnosis::default() };
        let filters = match prepare(self.cache, self.profile, pod, &mut self.memo.state) {
            Ok(filters) => filters,
            Err((plugin, verdict)) => {
                diagnosis.before_filtering = Some((plugin, verdict));
                let filters = Filters::default();
                return Outcome { chosen: Err(diagnosis), reports: Vec::new(), filters };
            }
        };

        let feasible = self.feasible(cursor, pod, &filters, &mut diagnosis);
        let mut reports = if self.report { self.rejections(&diagnosis) } else { Vec::new() };
        let chosen = match feasible.len() {
            0 => {
                diagnosis.rejections = self.memo.rejections.clone();
                Err(diagnosis)
            }
            1 => {
                // With a single feasible node, scoring is skipped.
                if self.report {
                    reports.push(self.empty_report(feasible[0]));
                }
                Ok(feasible[0])
            }
            _ => Ok(feasible[choose(&self.score(pod, &feasible, &mut reports), rng)]),
        };
        Outcome { chosen, reports, filters }
    }

    /// Finds nodes that pass all filters, up to the sample size.
    fn feasible(
        &mut self,
        cursor: &mut Cursor,
        pod: &Incoming,
        filters: &Filters,
        diagnosis: &mut Diagnosis,
    ) -> Vec<NodeId> {
        // Preemption freed resources on the nominated node, so try it before any other.
        if let Some(id) = self.cache.by_name.get(&pod.pod.status.nominated_node_name).copied()
            && self.cache.nodes[id as usize].node.is_some()
            && filters.only.as_ref().is_none_or(|only| only.contains(&id))
            && self.rejection(pod, id, filters) == 0
        {
            return vec![id];
        }

        let mut feasible = Vec::new();
        if let Some(only) = &filters.only {
            for id in only {
                match self.rejection(pod, *id, filters) {
                    0 => feasible.push(*id),
                    rejection => diagnosis.nodes.push((*id, rejection - 1)),
                }
            }
            diagnosis.narrowed_by = filters.narrowed_by.clone();
            return feasible;
        }

        // A large cluster is only sampled. Each cycle starts where the last one stopped, so that
        // every node gets its turn.
        let total = self.cache.order.len();
        let wanted = sample_size(total, self.percentage);
        feasible.reserve(wanted);
        let is_node_local = filters.wide.is_empty() && self.cache.nominees.is_empty();
        let mut evaluated = 0;
        let mut position = if total > 0 { cursor.next % total } else { 0 };
        while evaluated < total && feasible.len() < wanted {
            let id = self.cache.order[position];
            evaluated += 1;
            position = if position + 1 == total { 0 } else { position + 1 };
            if is_node_local && self.memo.still_passes(self.cache, id) {
                feasible.push(id);
                continue;
            }
            match self.rejection(pod, id, filters) {
                0 => feasible.push(id),
                rejection => diagnosis.nodes.push((id, rejection - 1)),
            }
        }
        cursor.next = position;
        base::meter::count(|usage| usage.steps += evaluated as u64);
        feasible
    }

    /// Returns a node's first rejection as a 1-based index into the memo's list, or 0 if the node
    /// passes.
    ///
    /// If Pods of equal or higher priority are nominated to the node, the Pod must fit both with
    /// and without them.
    fn rejection(&mut self, pod: &Incoming, id: NodeId, filters: &Filters) -> u16 {
        if !self.cache.nominees.is_empty() && self.cache.nominees.contains_key(&id) {
            let rejection = self.with_nominees(pod, id, filters);
            if rejection != 0 {
                return rejection;
            }
        }
        self.plain_rejection(pod, id, filters)
    }

    /// Filters a node against the current cache, including moves since [`prepare`]. Returns the
    /// rejection, if any.
    pub fn rejects(&mut self, pod: &Incoming, id: NodeId, filters: &Filters) -> Option<Verdict> {
        self.memo.state.follow(self.cache);
        match self.rejection(pod, id, filters) {
            0 => None,
            rejection => Some(self.memo.rejections[usize::from(rejection) - 1].1.clone()),
        }
    }

    fn plain_rejection(&mut self, pod: &Incoming, id: NodeId, filters: &Filters) -> u16 {
        let local = self.memo.first_rejection(self.cache, self.profile, &filters.local, pod, id);
        if local != 0 {
            return local;
        }
        for slot in &filters.wide {
            let plugin = &self.profile.slots[*slot].plugin;
            match plugin.filter(pod, self.cache, id, &self.memo.state) {
                Verdict::Pass => {}
                verdict => return self.memo.number((plugin.name(), verdict)),
            }
        }
        0
    }

    fn with_nominees(&mut self, pod: &Incoming, id: NodeId, filters: &Filters) -> u16 {
        let priority = pod.priority();
        let pod_key = &pod.key;
        let nominees: Vec<_> = self.cache.nominees[&id]
            .iter()
            .filter(|nominee| nominee.placed.priority >= priority && nominee.key != *pod_key)
            .filter(|nominee| self.cache.node_of_pod(&nominee.key).is_none())
            .cloned()
            .collect();
        if nominees.is_empty() {
            return 0;
        }

        for nominee in &nominees {
            self.cache.put(nominee.key.clone(), id, nominee.placed.clone());
        }
        self.memo.state.follow(self.cache);
        let rejection = self.plain_rejection(pod, id, filters);

        for nominee in &nominees {
            self.cache.take(&nominee.key);
        }
        self.memo.state.follow(self.cache);
        rejection
    }

    /// Computes the weighted total score of each feasible node.
    fn score(
        &mut self,
        pod: &Incoming,
        nodes: &[NodeId],
        reports: &mut Vec<NodeReport>,
    ) -> Vec<i64> {
        let first_report = reports.len();
        if self.report {
            reports.extend(nodes.iter().map(|id| self.empty_report(*id)));
        }

        let mut totals = vec![0; nodes.len()];
        let mut scores = vec![0; nodes.len()];
        let mut column = 0;
        for slot in self.profile.slots.iter().filter(|slot| slot.weight > 0) {
            let plugin = &slot.plugin;

            // Node-local scores were computed during filtering, and are in the memo.
            let memo_column = (plugin.scope() != Scope::Cluster).then_some(column);
            column += usize::from(memo_column.is_some());
            if !plugin.pre_score(pod, self.cache, nodes, &mut self.memo.state) {
                continue;
            }

            let memo = &*self.memo;
            match memo_column {
                Some(column) => memo.copy_scores(nodes, column, &mut scores),
                None => plugin.score_all(pod, self.cache, nodes, &memo.state, &mut scores),
            }

            let raw = if self.report { scores.clone() } else { Vec::new() };
            plugin.normalize(nodes, &mut scores, &memo.state);
            totals.iter_mut().zip(&scores).for_each(|(total, score)| *total += score * slot.weight);
            for (i, row) in reports[first_report..].iter_mut().enumerate() {
                row.scores.push((plugin.name(), raw[i], scores[i], slot.weight));
                row.total = totals[i];
            }
        }
        totals
    }

    fn empty_report(&self, id: NodeId) -> NodeReport {
        NodeReport { node: name_of(self.cache, id).clone(), ..NodeReport::default() }
    }

    fn rejections(&self, diagnosis: &Diagnosis) -> Vec<NodeReport> {
        let report = |(id, at): &(NodeId, u16)| {
            let (plugin, verdict) = &self.memo.rejections[usize::from(*at)];
            let rejected = Some((*plugin, verdict.reasons().to_vec()));
            NodeReport { rejected, ..self.empty_report(*id) }
        };
        diagnosis.nodes.iter().map(report).collect()
    }
}

/// Returns the index of the highest score, breaking ties at random.
fn choose(totals: &[i64], rng: &mut Rng) -> usize {
    let best = totals.iter().copied().max().unwrap_or(0);
    let ties = totals.iter().filter(|total| **total == best).count();
    let pick = rng.below(ties as u64) as usize;
    let mut of_best = totals.iter().enumerate().filter(|(_, total)| **total == best);
    of_best.nth(pick).map_or(0, |(i, _)| i)
}

/// A node's name.
pub fn name_of(cache: &Cache, id: NodeId) -> &Str {
    &cache.nodes[id as usize].name
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::testing::{cluster, pod};
    use base::BTreeSet;

    #[test]
    fn sample_percentage_shrinks_with_cluster_size() {
        let sizes = [50, 100, 500, 1_000, 5_000, 10_000].map(|nodes| sample_size(nodes, 0));
        assert_eq!(sizes, [50, 100, 230, 420, 500, 500]);
    }

    #[test]
    fn configured_percentage_applies_only_to_large_clusters() {
        assert_eq!([50, 1_000].map(|nodes| sample_size(nodes, 20)), [50, 200]);
    }

    /// Schedules Pods one at a time and returns their nodes.
    fn place(nodes: usize, pods: usize) -> Vec<String> {
        let texts: Vec<String> =
            (0..nodes).map(|i| format!("n{i:03} cpu=10 memory=100Gi")).collect();
        let mut cache = cluster(&texts.iter().map(String::as_str).collect::<Vec<_>>(), &[]);
        let profile = Profile::standard("default-scheduler".into());
        let (mut memo, mut cursor, mut rng) = (Memo::default(), Cursor::default(), Rng::new(1));
        let place = |i: usize| {
            let pod = Arc::new(pod(&format!("p{i} cpu=1")));
            let incoming = Incoming::new(&mut cache, &pod, None);
            let (cache, memo, profile) = (&mut cache, &mut memo, &profile);
            let mut cycle = Cycle { cache, profile, memo, percentage: 0, report: false };
            let id = cycle.run(&mut cursor, &mut rng, &incoming).chosen.expect("every Pod fits");
            let name = name_of(cycle.cache, id).clone();
            cycle.cache.place(&pod, &name);
            name.to_string()
        };
        (0..pods).map(place).collect()
    }

    #[test]
    fn equal_nodes_are_used_in_turn() {
        let used: BTreeSet<String> = place(20, 20).into_iter().collect();
        assert_eq!(used.len(), 20);
    }

    /// Each cycle evaluates 144 of the 300 nodes: 0 to 143, then 144 to 287, then the rest and 0 to
    /// 131.
    #[test]
    fn the_next_search_begins_where_the_last_one_ended() {
        let used = place(300, 3);
        let numbers: Vec<usize> = used.iter().map(|n| n[1..].parse().expect("a number")).collect();
        assert!(numbers[0] < 144, "{numbers:?}");
        assert!((144..288).contains(&numbers[1]), "{numbers:?}");
        assert!(!(132..288).contains(&numbers[2]), "{numbers:?}");
    }
}
