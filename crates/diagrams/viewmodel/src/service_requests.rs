//! Counts the recent requests to each Service by the endpoint that received them.

use std::collections::VecDeque;

use api::object::Key;
use base::{BTreeMap, Duration, Instant};
use network::{HopKind, IpAddr, Outcome, Trace};

/// How long a request is counted.
const WINDOW: Duration = Duration::secs(30);
/// Requests within this time of each other share a counter.
const BUCKET: Duration = Duration::secs(1);

/// The recent requests to all Services.
#[derive(Clone, Debug, Default)]
pub struct ServiceRequests(BTreeMap<Key, Requests>);

/// The recent requests to one Service.
#[derive(Clone, Debug, Default)]
pub struct Requests {
    /// The requests per endpoint, for each bucket by its start time.
    buckets: VecDeque<(Instant, BTreeMap<IpAddr, Received>)>,
    /// The endpoint that received the latest request.
    pub latest: Option<IpAddr>,
    /// The address that each client last requested, and when.
    targets: BTreeMap<Key, (String, Instant)>,
}

/// The requests that one endpoint received.
#[derive(Clone, Copy, Debug, Default)]
pub struct Received {
    pub count: u32,
    /// The number that got no response.
    pub failed: u32,
    /// Whether the last one got none.
    pub is_failing: bool,
}

impl Received {
    fn then(self, later: Received) -> Received {
        Received { count: self.count + later.count, failed: self.failed + later.failed, ..later }
    }
}

impl ServiceRequests {
    /// Records a request. Returns whether it is the first in a second.
    pub fn note(&mut self, now: Instant, from: &Key, service: &Key, trace: &Trace) -> bool {
        let requests = self.0.entry(service.clone()).or_default();
        let is_first = requests.buckets.back().is_none_or(|(at, _)| now.since(*at) >= BUCKET);
        if is_first {
            requests.buckets.push_back((now, BTreeMap::new()));
        }

        requests.latest = trace.place.as_ref().map(|place| place.at.ip());
        if let Some((ip, (_, counts))) = requests.latest.zip(requests.buckets.back_mut()) {
            let is_failing = !matches!(trace.outcome, Outcome::Answered(_));
            let received = counts.entry(ip).or_default();
            *received = received.then(Received { count: 1, failed: is_failing.into(), is_failing });
        }

        if requests.targets.get(from).is_none_or(|(_, at)| now.since(*at) >= BUCKET) {
            requests.targets.insert(from.clone(), (target(trace), now));
        }
        is_first
    }

    /// Drops the requests that are too old, or later than `now` after a rewind.
    pub fn forget(&mut self, now: Instant) {
        let is_recent = |at: Instant| at <= now && now.since(at) < WINDOW;
        self.0.retain(|_, requests| {
            requests.buckets.retain(|(at, _)| is_recent(*at));
            requests.targets.retain(|_, (_, at)| is_recent(*at));
            !requests.buckets.is_empty()
        });
    }

    /// Returns the recent requests to a Service.
    pub fn of(&self, service: &Key) -> Option<&Requests> {
        self.0.get(service)
    }
}

impl Requests {
    /// Returns the requests that an endpoint received.
    pub fn received(&self, endpoint: IpAddr) -> Received {
        let buckets = self.buckets.iter().filter_map(|(_, counts)| counts.get(&endpoint));
        buckets.copied().fold(Received::default(), Received::then)
    }

    /// Returns the address that a client requested.
    pub fn target(&self, client: &Key) -> Option<&str> {
        self.targets.get(client).map(|(target, _)| target.as_str())
    }
}

/// Formats the address that a request was sent to: `http://web`, or `db:5432` for other protocols.
fn target(trace: &Trace) -> String {
    // The first packet after the last DNS lookup has the destination.
    let mut name = None;
    let mut to = None;
    for hop in &trace.hops {
        match &hop.what {
            HopKind::Resolve { name: resolved, .. } => {
                name = Some(resolved);
                to = None;
            }
            HopKind::Tables { to: address, .. } | HopKind::Nowhere { to: address } => {
                to = to.or(Some(*address));
            }
            _ => {}
        }
    }

    let Some(to) = to else { return String::new() };
    let host = name.map_or_else(|| to.ip().to_string(), ToString::to_string);
    match (trace.http(), to.port()) {
        (Some(_), 80) => format!("http://{host}"),
        (_, port) => format!("{host}:{port}"),
    }
}
