//! Checkpoint retention: dense for recent history, sparser with age, and within a memory budget.

use base::{Duration, Instant};
use cluster::Cluster;

use crate::checkpoint_size;

/// Checkpoints valued below this are dropped even within budget, so gaps can grow to an eighth of
/// their age.
pub(crate) const GAP: f64 = 0.125;
/// Checkpoints younger than this are dropped only to stay within the budget.
const RECENT: Duration = Duration::mins(10);
/// The least number of simulator events between checkpoints. Replaying this many takes no noticeable
/// time.
const EVENTS_MIN: u64 = 2_000;
/// Copying this many bytes takes about a twentieth of the time of a simulator event.
const BYTES_PER_EVENT: usize = 1_000;

/// What history may cost.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// The memory budget for all checkpoints, in bytes.
    pub checkpoint_bytes: usize,
    /// The number of objects that a replay may rebuild. Each of its writes can add one.
    pub replayed_objects: usize,
}

impl Default for Limits {
    fn default() -> Limits {
        Limits { checkpoint_bytes: 200 << 20, replayed_objects: 200_000 }
    }
}

impl Limits {
    /// Returns whether `cluster` needs a checkpoint after `last`.
    ///
    /// The live cluster copies whatever it changes after a checkpoint, so larger clusters take them
    /// more rarely. If the budget holds only one, it stays for as long as it keeps the present in
    /// reach.
    pub(crate) fn is_due(&self, last: &Cluster, cluster: &Cluster) -> bool {
        let bytes = checkpoint_size::of_objects(cluster);
        if bytes > self.checkpoint_bytes / 2 {
            let writes = cluster.server().revision() - last.server().revision();
            return writes as usize >= self.replayed_objects / 4 * 3;
        }
        cluster.events_done()
            >= last.events_done() + EVENTS_MIN.max((bytes / BYTES_PER_EVENT) as u64)
    }

    /// Returns whether the replay from `checkpoint` to `at` is small enough. `later` is the same
    /// run at `at` or afterward.
    pub(crate) fn allows_replay(&self, checkpoint: &Cluster, at: Instant, later: &Cluster) -> bool {
        let allows = |to: i64| self.allows_writes(to - checkpoint.server().revision(), later);
        let after = later.server().writes().take_while(|write| write.time > at);
        checkpoint.now() == at
            || allows(later.server().revision())
            || after.last().is_some_and(|write| allows(write.revision - 1))
    }

    /// Returns whether a replay may make this many writes on its way to `later`.
    pub(crate) fn allows_writes(&self, writes: i64, later: &Cluster) -> bool {
        writes.min(later.server().etcd().store().len() as i64) <= self.replayed_objects as i64
    }
}

/// Returns whether a checkpoint at `at`, after one at `previous`, is still worth keeping at `end`.
pub(crate) fn lasts_until(previous: Instant, at: Instant, end: Instant) -> bool {
    let age = end - at;

    // Dropping a checkpoint joins two gaps.
    age < RECENT || 2.0 * (at - previous).as_secs_f64() >= GAP * age.as_secs_f64()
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
    fn a_fast_forward_skips_only_old_and_dense_checkpoints() {
        let at = |minute| Instant::START + Duration::mins(minute);
        assert!(!lasts_until(at(0), at(1), at(600)));
        assert!(lasts_until(at(0), at(40), at(600)));
        assert!(lasts_until(at(595), at(595), at(600)));
    }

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
