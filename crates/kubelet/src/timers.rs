//! The kubelet's timer queue.

use base::{BTreeMap, Instant, Str};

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

/// Timers ordered by due time, then by insertion order.
#[derive(Clone, Debug, Default)]
pub(crate) struct Timers {
    queue: BTreeMap<(Instant, u64), Timer>,
    set: u64,
}

impl Timers {
    pub fn set(&mut self, at: Instant, timer: Timer) {
        self.set += 1;
        self.queue.insert((at, self.set), timer);
    }

    pub fn next(&self) -> Option<Instant> {
        self.queue.first_key_value().map(|((at, _), _)| *at)
    }

    pub fn due(&mut self, now: Instant) -> Option<Timer> {
        let ((at, _), _) = self.queue.first_key_value()?;
        if *at > now {
            return None;
        }
        self.queue.pop_first().map(|(_, timer)| timer)
    }
}
