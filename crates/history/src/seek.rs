//! On the way to another moment of a run.

use std::collections::VecDeque;

use base::Instant;
use cluster::{Cluster, Entry};

/// A copy of a cluster on its way to a moment, in pieces, so that whoever waits can be told how far it is.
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

    /// Goes on for so many events; true once it has arrived.
    pub fn work(&mut self, events: u32) -> bool {
        for _ in 0..events {
            if !step(&mut self.cluster, &mut self.log, self.to) {
                self.cluster.run_until(self.to);
                return true;
            }
        }
        false
    }

    /// How far it has come.
    pub fn now(&self) -> Instant {
        self.cluster.now()
    }

    /// How much of the way is done, from 0 to 1.
    pub fn progress(&self) -> f64 {
        share(self.from, self.now(), self.to)
    }

    /// The cluster at that moment, all of the way.
    pub fn arrived(mut self) -> Cluster {
        while !self.work(u32::MAX) {}
        self.cluster
    }
}

/// How much of a way lies behind one, from 0 to 1.
pub fn share(from: Instant, now: Instant, to: Instant) -> f64 {
    ((now - from).0 as f64 / (to - from).0.max(1) as f64).clamp(0.0, 1.0)
}

/// Carries out the next thing that is due by `until`: an event of a cluster, or a command of a log to repeat.
pub fn step(cluster: &mut Cluster, log: &mut VecDeque<Entry>, until: Instant) -> bool {
    let Some(at) = log.front().map(|entry| entry.at).filter(|at| *at <= until) else {
        return cluster.step_before(until);
    };
    if cluster.step_before(at) {
        return true;
    }
    cluster.run_until(at);
    if let Some(entry) = log.pop_front() {
        cluster.command(entry.command);
    }
    true
}
