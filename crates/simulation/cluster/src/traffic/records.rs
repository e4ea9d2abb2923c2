//! Buffers the latest requests and Pod lifecycle events until the UI reads them.

use std::collections::VecDeque;

use base::{Instant, Str};
use kubelet::{LifecycleEvent, PodEvent};

/// The maximum number of successful requests buffered.
const SUCCEEDED_MAX: usize = 512;
/// The maximum number of failed requests buffered.
const FAILED_MAX: usize = 2_048;
/// The maximum number of Pod lifecycle events buffered. Probe results are kept only while the
/// buffer is less than half full.
const POD_EVENTS_MAX: usize = 1_024;

/// A recorded request over the cluster network.
#[derive(Clone, Debug)]
pub struct RequestRecord {
    /// The time of the request.
    pub at: Instant,
    /// The namespace and name of the client Pod, or `None` for an external client.
    pub from: Option<(Str, Str)>,
    /// The request's path and outcome.
    pub trace: network::Trace,
}

/// The latest requests from Pods and external clients.
#[derive(Clone, Default)]
pub(crate) struct RequestLog {
    succeeded: VecDeque<RequestRecord>,
    /// Failed requests, buffered separately so that successful ones don't displace them.
    failed: VecDeque<RequestRecord>,
    total: u64,
    total_failed: u64,
}

impl RequestLog {
    pub fn push(&mut self, record: RequestRecord) {
        self.count(&record.trace);

        let has_failed = record.trace.outcome.error().is_some();
        let (records, limit) = match has_failed {
            false => (&mut self.succeeded, SUCCEEDED_MAX),
            true => (&mut self.failed, FAILED_MAX),
        };
        if records.len() == limit {
            records.pop_front();
        }
        records.push_back(record);
    }

    /// Counts a request. A server error is a failure, because that is how a proxy reports an outage.
    pub fn count(&mut self, trace: &network::Trace) {
        let is_server_error = trace.http().is_some_and(|response| response.status >= 500);
        self.total += 1;
        self.total_failed += u64::from(is_server_error || trace.outcome.error().is_some());
    }

    /// Drains the records, in time order.
    pub fn take(&mut self) -> Vec<RequestRecord> {
        let mut records: Vec<RequestRecord> =
            self.succeeded.drain(..).chain(self.failed.drain(..)).collect();
        base::sort::by_key(&mut records, |record| record.at);
        records
    }

    /// Returns the total number of requests, and the number that failed.
    pub fn counts(&self) -> (u64, u64) {
        (self.total, self.total_failed)
    }
}

/// The latest lifecycle events of Pods.
#[derive(Clone, Default)]
pub(crate) struct PodEvents(VecDeque<PodEvent>);

impl PodEvents {
    pub fn extend(&mut self, events: impl IntoIterator<Item = PodEvent>) {
        let keeps_probes = self.0.len() < POD_EVENTS_MAX / 2;
        let is_kept =
            |event: &PodEvent| keeps_probes || !matches!(event.what, LifecycleEvent::Probed(_));
        self.0.extend(events.into_iter().filter(is_kept));

        let excess = self.0.len().saturating_sub(POD_EVENTS_MAX);
        self.0.drain(..excess);
    }

    pub fn take(&mut self) -> Vec<PodEvent> {
        self.0.drain(..).collect()
    }
}
