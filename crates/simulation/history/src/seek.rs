//! Replays a run from a checkpoint to a target time.

use std::collections::VecDeque;

use apiserver::WatchId;
use base::Instant;
use cluster::{Cluster, Entry};

/// An incremental replay to a target time, so that the caller can report progress.
pub struct Seek {
    cluster: Cluster,
    log: VecDeque<Entry>,
    from: Instant,
    to: Instant,
}

impl Seek {
    pub(crate) fn new(checkpoint: &Cluster, log: &[Entry], to: Instant) -> Option<Seek> {
        let log = crate::since(checkpoint, log).iter().cloned().collect();
        (checkpoint.now() <= to).then(|| Seek {
            cluster: checkpoint.clone(),
            log,
            from: checkpoint.now(),
            to,
        })
    }

    /// Replays up to `events` events. Returns true once the target is reached.
    pub fn work(&mut self, events: u32) -> bool {
        for _ in 0..events {
            if !skip(&mut self.cluster, &mut self.log, self.to) {
                self.cluster.run_until(self.to);
                return true;
            }
        }
        false
    }

    /// Discards the events that the replay has queued for an external watch. They hold every version
    /// of the watched objects.
    pub fn discard_watched(&mut self, watch: WatchId) {
        self.cluster.take_watched(watch);
    }

    /// Returns the virtual time reached so far.
    pub fn now(&self) -> Instant {
        self.cluster.now()
    }

    /// Returns the progress, from 0 to 1.
    pub fn progress(&self) -> f64 {
        progress(self.from, self.now(), self.to)
    }

    /// Finishes the replay and returns the cluster at the target time.
    pub fn finish(mut self) -> Cluster {
        while !self.work(u32::MAX) {}
        self.cluster
    }
}

/// Returns the position of `now` between `from` and `to`, clamped to the range 0 to 1.
pub fn progress(from: Instant, now: Instant, to: Instant) -> f64 {
    ((now - from).0 as f64 / (to - from).0.max(1) as f64).clamp(0.0, 1.0)
}

/// Runs the next simulator event or logged command that is due by `until`. Returns false if there
/// is none.
pub fn step(cluster: &mut Cluster, log: &mut VecDeque<Entry>, until: Instant) -> bool {
    advance(cluster, log, until, Cluster::step_before)
}

/// Like [`step`], with [`Cluster::skip_before`].
pub fn skip(cluster: &mut Cluster, log: &mut VecDeque<Entry>, until: Instant) -> bool {
    advance(cluster, log, until, Cluster::skip_before)
}

fn advance(
    cluster: &mut Cluster,
    log: &mut VecDeque<Entry>,
    until: Instant,
    run_event: fn(&mut Cluster, Instant) -> bool,
) -> bool {
    let Some(at) = log.front().map(|entry| entry.at).filter(|at| *at <= until) else {
        return run_event(cluster, until);
    };
    if run_event(cluster, at) {
        return true;
    }
    cluster.run_until(at);
    if let Some(entry) = log.pop_front() {
        cluster.command(entry.command);
    }
    true
}
