//! Tracks the progress of a scale-up that starts thousands of Pods.

use api::apps::v1::{DaemonSet, Deployment, StatefulSet};
use base::{Duration, Instant};

use crate::world::World;

/// A scale-up is tracked once this many Pods are missing.
const MISSING_MIN: u64 = 2_000;
/// A scale-up has stalled if no Pod was created or became ready for this long.
const STALLS_AFTER: Duration = Duration::secs(15);

/// The state of the current scale-up.
#[derive(Default)]
pub struct ScaleUp {
    is_tracked: bool,
    /// The numbers of existing and ready Pods, and when they last changed.
    counts: (usize, u64),
    changed: Instant,
}

impl ScaleUp {
    /// Returns the ready and desired Pods of all workloads, while a scale-up is making progress.
    pub fn progress(&mut self, world: &World, now: Instant) -> Option<(u64, u64)> {
        let (ready, desired) = pod_totals(world);
        let counts = (world.count("Pod"), ready);
        if counts != self.counts {
            self.counts = counts;
            self.changed = now;
        }

        // Once a scale-up is tracked, it stays so until its last Pod is ready.
        let missing = desired - ready;
        self.is_tracked = missing >= MISSING_MIN || (self.is_tracked && missing > 0);
        (self.is_tracked && now.since(self.changed) < STALLS_AFTER).then_some((ready, desired))
    }
}

/// Returns the ready and the desired Pods of all workloads. Surplus Pods don't count.
fn pod_totals(world: &World) -> (u64, u64) {
    let mut ready_total = 0;
    let mut desired_total = 0;
    let mut add = |ready: i32, desired: i32| {
        let desired = desired.max(0);
        ready_total += ready.clamp(0, desired) as u64;
        desired_total += desired as u64;
    };

    for (_, deployment) in world.all::<Deployment>() {
        add(deployment.status.ready_replicas, deployment.spec.replicas.unwrap_or(1));
    }
    for (_, set) in world.all::<StatefulSet>() {
        add(set.status.ready_replicas, set.spec.replicas.unwrap_or(1));
    }
    for (_, set) in world.all::<DaemonSet>() {
        add(set.status.number_ready, set.status.desired_number_scheduled);
    }
    (ready_total, desired_total)
}
