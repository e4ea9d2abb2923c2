//! Estimates the memory that a checkpoint retains once the live cluster has moved on. Unchanged data
//! is shared. A test in `bench` compares the estimates with the allocator's counts.

use apiserver::ledger::WRITES_MAX;
use cluster::{Body, Cluster};

/// Bytes per checkpoint, process, object and conntrack entry.
const CLUSTER_BYTES: usize = 160_000;
const PROCESS_BYTES: usize = 7_500;
const OBJECT_BYTES: usize = 320;
const CONNECTION_BYTES: usize = 300;

/// Event recorders and the scheduler remember objects that are gone. These caches grow by about
/// this much per write, until they're full.
const CACHE_BYTES_PER_WRITE: usize = 30;
const CACHE_BYTES_MAX: usize = 6_000_000;
/// etcd keeps replaced versions until it compacts them, and Events until they expire.
const REPLACED_BYTES_PER_WRITE: usize = 200;
const REPLACED_BYTES_MAX: usize = 400_000;
/// The writes that an object typically takes to reach its steady state.
const WRITES_PER_OBJECT: usize = 3;

/// A busy Node.js process changes about a third of its memory between two checkpoints.
const GUEST_CHANGE_DIVISOR: usize = 3;

/// The size of one write's cause in the API server's ledger.
const CAUSE_BYTES: usize = 150;

/// Estimates the size of a checkpoint of `cluster`. This visits every container.
pub(crate) fn of(cluster: &Cluster) -> usize {
    let objects = cluster.server().etcd().store().len();
    let churn = (cluster.server().revision() as usize).saturating_sub(WRITES_PER_OBJECT * objects);
    of_objects(cluster)
        + churn.saturating_mul(CACHE_BYTES_PER_WRITE).min(CACHE_BYTES_MAX)
        + churn.saturating_mul(REPLACED_BYTES_PER_WRITE).min(REPLACED_BYTES_MAX)
        + cluster.tracked_connections() * CONNECTION_BYTES
        + of_logs(cluster)
        + cluster.code_usage().memory as usize / GUEST_CHANGE_DIVISOR
}

/// Estimates the part that depends only on the number of processes and objects, in constant time.
pub(crate) fn of_objects(cluster: &Cluster) -> usize {
    let (processes, objects) = (cluster.processes().len(), cluster.server().etcd().store().len());
    CLUSTER_BYTES + processes * PROCESS_BYTES + objects * OBJECT_BYTES
}

/// Estimates the causes that `checkpoint` has, but that `next` has already dropped.
pub(crate) fn of_dropped_causes(checkpoint: &Cluster, next: &Cluster) -> usize {
    let oldest = |cluster: &Cluster| (cluster.server().revision() - WRITES_MAX as i64).max(0);
    let dropped = oldest(next).min(checkpoint.server().revision()) - oldest(checkpoint);
    dropped.max(0) as usize * CAUSE_BYTES
}

fn of_logs(cluster: &Cluster) -> usize {
    let mut bytes = 0;
    for process in cluster.processes() {
        let Body::Kubelet(kubelet) = &process.body else { continue };
        let runtime = kubelet.runtime();
        for (uid, sandbox) in runtime.pods() {
            let containers = (0..sandbox.slots.len()).filter_map(|at| runtime.container(uid, at));
            bytes += containers.map(|container| container.log.clone_bytes()).sum::<usize>();
        }
    }
    bytes
}
