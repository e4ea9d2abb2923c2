//! Counts a cluster's requests in each second after a fork.

use base::{Duration, Instant};
use cluster::Cluster;
use protocol::Requests;

use crate::observe::feed::request_counts;

/// The number of seconds that the page gets.
const SECONDS_MAX: i64 = 30;

/// The request counts of one side.
pub(super) struct RequestCounts {
    forked: Instant,
    /// The cluster's totals at the end of each second that changed them. Second 0 ends at the fork.
    totals: Vec<(i64, Requests)>,
}

impl RequestCounts {
    pub(super) fn new(fork: &Cluster) -> RequestCounts {
        RequestCounts { forked: fork.now(), totals: vec![(0, request_counts(fork))] }
    }

    /// Records new requests as sent now. Call it whenever the cluster's clock may move on.
    pub(super) fn note(&mut self, cluster: &Cluster) {
        let total = request_counts(cluster);
        if self.totals.last().is_some_and(|(_, last)| *last == total) {
            return;
        }

        let second = self.second_of(cluster).max(1);
        self.totals.pop_if(|(last, _)| *last == second);
        self.totals.push((second, total));
    }

    /// Returns the requests since the fork. `cluster` may be a copy from an earlier time.
    pub(super) fn since_fork(&self, cluster: &Cluster) -> Requests {
        request_counts(cluster).since(self.total_after(0))
    }

    /// Returns the requests of each of the latest seconds up to `cluster`'s time, oldest first.
    pub(super) fn latest_seconds(&self, cluster: &Cluster) -> Vec<Requests> {
        let current = self.second_of(cluster);
        let sent_in = |second| {
            let total =
                if second == current { request_counts(cluster) } else { self.total_after(second) };
            total.since(self.total_after(second - 1))
        };
        ((current - SECONDS_MAX + 1).max(1)..=current).map(sent_in).collect()
    }

    fn second_of(&self, cluster: &Cluster) -> i64 {
        let second = Duration::secs(1).as_micros();
        (cluster.now().since(self.forked).as_micros() + second - 1) / second
    }

    fn total_after(&self, second: i64) -> Requests {
        let count = self.totals.partition_point(|(earlier, _)| *earlier <= second);
        self.totals[count.saturating_sub(1)].1
    }
}
