//! Counts requests, and buffers the latest requests and Pod lifecycle events until the UI reads them.

use std::collections::VecDeque;

use base::{Instant, Str};
use kubelet::{LifecycleEvent, PodEvent};
use network::{HopKind, IpAddr, Outcome, SocketAddr, Trace};

/// The maximum number of successful requests buffered.
const SUCCEEDED_MAX: usize = 512;
/// The maximum number of failed requests buffered.
const FAILED_MAX: usize = 2_048;
/// The number of requests whose outcome is kept.
const OUTCOMES_MAX: usize = 128;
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
    pub trace: Trace,
}

/// Where a counted request went, and whether it was served.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestOutcome {
    /// The time of the request.
    pub at: Instant,
    /// The namespace and name of the client Pod, or `None` for any other client.
    pub from: Option<(Str, Str)>,
    /// The address that the client used, or `None` if its name lookup failed.
    pub sent_to: Option<SocketAddr>,
    /// The address that the nodes' rules made of it, even if nothing was there to receive it.
    pub routed_to: Option<IpAddr>,
    /// Whether the request reached that address.
    pub has_arrived: bool,
    /// Why it wasn't served, if it wasn't.
    pub failure: Option<RequestFailure>,
}

/// Why a request wasn't served.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestFailure {
    /// The connection was refused.
    Refused,
    /// The client connected, and gave up waiting for the response.
    Late,
    /// It got a server error, or failed in any other way.
    Other,
}

impl RequestOutcome {
    /// Returns whether the request got no response in time, or a server error.
    pub fn has_failed(&self) -> bool {
        self.failure.is_some()
    }

    fn of(at: Instant, from: Option<(Str, Str)>, trace: &Trace) -> RequestOutcome {
        // A request that meets no rules, as on its way to a node without power, has no such hop.
        let sent_to = trace.sent_to().or(match trace.outcome {
            Outcome::Refused(to) | Outcome::ConnectTimeout(to) => Some(to),
            _ => trace.place.as_ref().map(|place| place.at),
        });

        let mut destination = sent_to;
        let mut has_arrived = false;
        for hop in trace.hops_after_lookup() {
            match &hop.what {
                HopKind::Tables { passage, .. } => destination = Some(passage.destination),
                HopKind::Arrive { place, .. } => {
                    destination = Some(place.at);
                    has_arrived = true;
                    break;
                }
                _ => {}
            }
        }

        // A server error is a failure, because that is how a proxy reports an outage.
        let is_server_error = trace.http().is_some_and(|response| response.status >= 500);
        let failure = match trace.outcome {
            Outcome::Answered(_) if !is_server_error => None,
            Outcome::Refused(_) => Some(RequestFailure::Refused),
            Outcome::AnswerTimeout(_) => Some(RequestFailure::Late),
            _ => Some(RequestFailure::Other),
        };
        let routed_to = destination.map(|address| address.ip());
        RequestOutcome { at, from, sent_to, routed_to, has_arrived, failure }
    }
}

/// The latest requests from Pods and external clients.
#[derive(Clone, Default)]
pub(crate) struct RequestLog {
    succeeded: VecDeque<RequestRecord>,
    /// Failed requests, buffered separately so that successful ones don't displace them.
    failed: VecDeque<RequestRecord>,
    /// The latest of the requests that the totals count. Reading them doesn't drain them.
    outcomes: VecDeque<RequestOutcome>,
    total: u64,
    total_failed: u64,
}

impl RequestLog {
    pub fn push(&mut self, record: RequestRecord) {
        self.count(record.at, record.from.clone(), &record.trace);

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

    /// Counts a request, and keeps its outcome.
    pub fn count(&mut self, at: Instant, from: Option<(Str, Str)>, trace: &Trace) {
        let outcome = RequestOutcome::of(at, from, trace);
        self.total += 1;
        self.total_failed += u64::from(outcome.has_failed());

        if self.outcomes.len() == OUTCOMES_MAX {
            self.outcomes.pop_front();
        }
        self.outcomes.push_back(outcome);
    }

    /// Returns the outcomes of the latest requests, oldest first.
    pub fn outcomes(&self) -> &VecDeque<RequestOutcome> {
        &self.outcomes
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
