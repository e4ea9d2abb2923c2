//! Checkpoint retention: dense for recent history, sparser with age, and within a memory budget.

use base::{Duration, Instant};
use cluster::Cluster;

/// The memory budget for all checkpoints.
pub(crate) const BYTES_MAX: usize = 200 << 20;
/// Checkpoints valued below this are dropped even within budget, so gaps can grow to an eighth of
/// their age.
pub(crate) const GAP: f64 = 0.125;
/// Checkpoints younger than this are dropped only to stay within the budget.
const RECENT: Duration = Duration::mins(10);

/// Estimated bytes per checkpoint, per process and per object, once the live cluster has moved on.
/// Unchanged data is shared.
const CLUSTER_BYTES: usize = 160_000;
const PROCESS_BYTES: usize = 7_500;
const OBJECT_BYTES: usize = 320;

/// Estimates the memory that a checkpoint of `cluster` retains.
pub(crate) fn bytes(cluster: &Cluster) -> usize {
    let (processes, objects) = (cluster.processes().len(), cluster.server().etcd().store().len());
    CLUSTER_BYTES + processes * PROCESS_BYTES + objects * OBJECT_BYTES
}

/// Returns the index and value of the least valuable checkpoint in sorted `moments`. The value is
/// the gap that dropping it would leave, divided by its age. Never picks the first or last.
pub(crate) fn least_valuable(moments: &[Instant], now: Instant) -> Option<(usize, f64)> {
    let value = |around: &[Instant]| {
        let age = now - around[2];
        let recency_bonus = if age < RECENT { GAP } else { 0.0 };
        recency_bonus + (around[2] - around[0]).as_secs_f64() / age.as_secs_f64().max(1.0)
    };
    (1..).zip(moments.windows(3).map(value)).min_by(|a, b| a.1.total_cmp(&b.1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn older_checkpoints_are_sparser() {
        let at = |minute| Instant::START + Duration::mins(minute);
        let mut kept = Vec::new();
        for minute in 0..=600 {
            kept.push(at(minute));
            while let Some((least_valuable, value)) = super::least_valuable(&kept, at(minute))
                && value < GAP
            {
                kept.remove(least_valuable);
            }
        }
        assert!(kept.len() < 70, "{} of 601", kept.len());
        assert!(
            (590..=600).all(|minute| kept.contains(&at(minute))),
            "recent checkpoints are all kept"
        );
        assert!(kept[0] == at(0) && kept[2] - kept[1] > Duration::mins(20), "{kept:?}");
    }
}
