//! The actions that the kubelet schedules.

use base::Str;

/// A scheduled kubelet action.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Timer {
    /// Retries node registration.
    Register,
    /// Renews the node's Lease.
    Lease,
    /// Checks whether the Node status must be written.
    NodeStatus,
    /// Relists a Pod's containers (PLEG).
    Relist(Str),
    /// Syncs a Pod.
    Sync(Str),
    /// Completes a worker's current operation.
    Job(Str, u32),
    /// Sends SIGTERM to a container.
    Signal(Str, usize),
    /// Sends SIGKILL to a container.
    Kill(Str, usize),
    /// Computes a Pod's final status.
    Final(Str),
    /// Runs a probe.
    Probe(Str, usize, usize, u32),
    /// Enforces a Pod's `activeDeadlineSeconds`.
    Deadline(Str),
    /// Refreshes a Pod's ConfigMap, Secret, downward API and projected volumes.
    Refresh(Str),
    /// Retries writing a Pod's status.
    Publish(Str),
}
