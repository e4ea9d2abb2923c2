//! Which moments are kept: close together of late, further apart the older they are, and never more than fit.

use base::{Duration, Instant};
use cluster::Cluster;

/// What all checkpoints together may take.
pub(crate) const BYTES_MAX: usize = 200 << 20;
/// What is worth less is given up although there is room: gaps may be an eighth of their age.
pub(crate) const GAP: f64 = 0.125;
/// The moments of so much time are kept while there is room.
const LATELY: Duration = Duration::mins(10);

/// What a checkpoint takes once the cluster has gone on: as much for every cluster, for each of its processes and for each
/// object. What has not changed since is shared.
const CLUSTER_BYTES: usize = 160_000;
const PROCESS_BYTES: usize = 7_500;
const OBJECT_BYTES: usize = 320;

/// What a copy of a cluster takes in memory once the original has gone on, about.
pub(crate) fn bytes(cluster: &Cluster) -> usize {
    let (processes, objects) = (cluster.processes().len(), cluster.server().etcd().store().len());
    CLUSTER_BYTES + processes * PROCESS_BYTES + objects * OBJECT_BYTES
}

/// Of moments in order the one that would be missed least, and how much: by the gap that it would leave between its
/// neighbours, for its age. The first and the last are never given up.
pub(crate) fn least(moments: &[Instant], now: Instant) -> Option<(usize, f64)> {
    let worth = |around: &[Instant]| {
        let age = now - around[2];
        let lately = if age < LATELY { GAP } else { 0.0 };
        lately + (around[2] - around[0]).as_secs_f64() / age.as_secs_f64().max(1.0)
    };
    (1..).zip(moments.windows(3).map(worth)).min_by(|a, b| a.1.total_cmp(&b.1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_long_ago_is_kept_further_apart() {
        let at = |minute| Instant::START + Duration::mins(minute);
        let mut kept = Vec::new();
        for minute in 0..=600 {
            kept.push(at(minute));
            while let Some((least, worth)) = super::least(&kept, at(minute))
                && worth < GAP
            {
                kept.remove(least);
            }
        }
        assert!(kept.len() < 70, "{} of 601", kept.len());
        assert!((590..=600).all(|minute| kept.contains(&at(minute))), "of late all are there");
        assert!(kept[0] == at(0) && kept[2] - kept[1] > Duration::mins(20), "{kept:?}");
    }
}
