//! NodeResourcesBalancedAllocation: prefers nodes whose resources end up evenly used.
//!
//! Upstream: `pkg/scheduler/framework/plugins/noderesources/balanced_allocation.go`.

use base::{Str, lit};

use super::{Incoming, Plugin, SCORE_MAX, State, node};
use crate::cache::{Cache, NodeId};

/// The plugin with the resources that it balances.
pub struct BalancedAllocation {
    /// Resources.
    pub resources: Vec<Str>,
}

impl Default for BalancedAllocation {
    /// CPU and memory.
    fn default() -> BalancedAllocation {
        BalancedAllocation { resources: vec![lit!("cpu"), lit!("memory")] }
    }
}

impl Plugin for BalancedAllocation {
    fn name(&self) -> &'static str {
        "NodeResourcesBalancedAllocation"
    }

    fn pre_score(&self, pod: &Incoming, _: &Cache, _: &[NodeId], _: &mut State) -> bool {
        // A Pod without requests doesn't affect the balance.
        self.resources.iter().any(|name| pod.needs.requests.get(name) > 0)
    }

    fn score(&self, pod: &Incoming, cache: &Cache, id: NodeId, _: &State) -> i64 {
        let info = node(cache, id);

        // Both lie in 50..=100: a node that becomes more balanced by the Pod scores above 75, a node
        // that becomes less balanced below.
        let with_pod = evenness(&self.fractions(pod, info, true));
        let without_pod = evenness(&self.fractions(pod, info, false));
        let change = with_pod - without_pod;
        SCORE_MAX / 2 + (SCORE_MAX / 2 + change) / 2
    }
}

impl BalancedAllocation {
    /// Returns the requested fraction of each resource on a node, or -1 for one that doesn't count.
    fn fractions(&self, pod: &Incoming, info: &crate::cache::NodeInfo, with_pod: bool) -> [f64; 8] {
        let mut fractions = [-1.0; 8];
        for (fraction, name) in fractions.iter_mut().zip(&self.resources) {
            let capacity = info.allocatable.get(name);
            let request = pod.needs.requests.get(name);
            let is_scalar = !matches!(name.as_str(), "cpu" | "memory" | "ephemeral-storage");
            if capacity == 0 || (request == 0 && is_scalar) {
                continue;
            }

            let used = info.requested.get(name) + if with_pod { request } else { 0 };
            *fraction = (used as f64 / capacity as f64).min(1.0);
        }
        fractions
    }
}

/// Returns the balance score, rounded to an integer before comparison as upstream does.
fn evenness(fractions: &[f64]) -> i64 {
    ((1.0 - spread(fractions)) * SCORE_MAX as f64) as i64
}

/// Returns the standard deviation of the fractions, skipping negative (absent) ones.
fn spread(fractions: &[f64]) -> f64 {
    let present = || fractions.iter().copied().filter(|f| *f >= 0.0);
    let count = present().count();
    if count < 2 {
        return 0.0;
    }

    if count == 2 {
        let mut values = present();
        let a = values.next().unwrap_or(0.0);
        let b = values.next().unwrap_or(0.0);
        return ((a - b) / 2.0).abs();
    }

    let mean = present().sum::<f64>() / count as f64;
    (present().map(|f| (f - mean) * (f - mean)).sum::<f64>() / count as f64).sqrt()
}

#[cfg(test)]
mod tests {
    use crate::testing::scores;

    fn check(pods: &[&str], pod: &str, expect: &str) {
        let nodes = ["a cpu=4 memory=4Gi", "b cpu=4 memory=4Gi"];
        assert_eq!(scores("NodeResourcesBalancedAllocation", &nodes, pods, pod), expect);
    }

    #[test]
    fn a_balanced_pod_changes_no_balance() {
        check(&[], "p cpu=1 memory=1Gi", "a:75 b:75");
    }

    /// On `a` the fractions go from 0.5/0 to 0.5/0.5, on `b` from 0/0 to 0/0.5: deviations fall or
    /// rise by 0.25.
    #[test]
    fn a_node_that_becomes_more_even_scores_higher() {
        check(&["x on=a cpu=2"], "p memory=2Gi", "a:87 b:62");
    }

    /// On `a` the deviation goes from 0.1 to 0.105, on `b` from 0 to 0.005: 90 and 89 points, 100 and 99.
    #[test]
    fn scores_are_rounded_before_comparison() {
        let nodes = ["a cpu=1 memory=1000", "b cpu=1 memory=1000"];
        let pods = ["x on=a cpu=200m"];
        let got = scores("NodeResourcesBalancedAllocation", &nodes, &pods, "p cpu=10m");
        assert_eq!(got, "a:74 b:74");
        let got =
            scores("NodeResourcesBalancedAllocation", &nodes, &["x on=a cpu=204m"], "p cpu=4m");
        assert_eq!(got, "a:75 b:74", "89.8 and 89.6 are both 89");
    }

    #[test]
    fn pod_without_requests_is_not_scored() {
        check(&["x on=a cpu=2"], "p", "");
    }
}
