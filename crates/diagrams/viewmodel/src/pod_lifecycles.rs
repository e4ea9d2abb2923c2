//! Records recent Pod terminations for the Pod timeline: the time of each step, and the requests
//! sent meanwhile.
//!
//! The steps come from watch events, the container runtime and the nodes' iptables rules. The
//! requests are those that Pods actually sent. Pod startups are recorded in [`starts`].

pub mod starts;

use std::collections::VecDeque;
use std::ops::Range;

use api::Object;
use api::core::v1::{Pod, Service};
use api::discovery::v1::EndpointSlice;
use api::object::Key;
use base::{BTreeMap, Duration, Instant, Str};
use network::{HopKind, IpAddr, SocketAddr, Trace};

use crate::facts::Facts;
use crate::world::World;
use starts::Starts;

/// The maximum number of recorded terminations, and of successful and failed requests each.
const TERMINATIONS_MAX: usize = 200;
const REQUESTS_MAX: usize = 16_384;
/// The maximum number of recorded pairs of a client node and a Service.
const CLIENTS_MAX: usize = 1_024;
/// The maximum number of terminations for which iptables rules are polled at once.
const FOLLOWED_MAX: usize = 16;
/// How long records are retained.
pub const KEPT: Duration = Duration::secs(120);
/// How long after a Pod's deletion the nodes' rules are polled.
const POLLED_FOR: Duration = Duration::secs(60);
/// The maximum number of client nodes whose rules are polled per Pod.
const NODES_MAX: usize = 3;

/// A node counts as a client of a terminating Pod if it sent requests this long before or after the
/// deletion.
const CLIENT_BEFORE: Duration = Duration::secs(1);
const CLIENT_AFTER: Duration = Duration::secs(9);

/// A Pod termination step that no API object reflects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LifecycleEvent {
    /// A container was signaled to stop.
    Asked,
    /// A container stopped listening on its ports.
    Closed,
    /// The Pod's IP address was released.
    Gone,
}

/// The termination of one Pod, in progress or finished.
#[derive(Clone, Debug)]
pub struct Termination {
    /// The Pod's namespace and name.
    pub key: Key,
    /// The Pod just before its deletion.
    pub pod: Pod,
    /// The Pod's IP address.
    pub ip: Option<IpAddr>,
    /// The time and revision of the deletion.
    pub deleted: (Instant, i64),
    /// The time at which its container was signaled to stop.
    pub asked: Option<Instant>,
    /// The time at which it stopped listening.
    pub closed: Option<Instant>,
    /// The time at which its IP address was released.
    pub gone: Option<Instant>,
    /// The time and revision at which it stopped being a ready endpoint.
    pub endpoint_removed: Option<(Instant, i64)>,
    /// The time at which each node stopped routing to it.
    pub rules_updated: BTreeMap<Str, Instant>,
}

impl Termination {
    /// Returns the time from the deletion until the Pod stopped listening and the nodes updated
    /// their rules, or until `now` if it is still listening.
    pub fn took(&self, now: Instant) -> Duration {
        let closed = self.closed.or(self.gone).unwrap_or(now);
        self.rules_updated.values().copied().fold(closed, Instant::max).since(self.deleted.0)
    }
}

/// A request that a Pod sent to a Service.
#[derive(Clone, Debug)]
pub struct Asked {
    /// The time of the request.
    pub at: Instant,
    /// The target Service.
    pub service: Key,
    /// The endpoint that the node's rules selected.
    pub to: Option<IpAddr>,
    /// Whether the request got a response.
    pub answered: bool,
}

/// Recent Pod startups, terminations and requests.
#[derive(Clone, Debug, Default)]
pub struct PodLifecycles {
    /// The time range that the user selected.
    pub stretch: Option<Range<Instant>>,
    /// Recent Pod startups.
    pub starts: Starts,
    terminations: VecDeque<Termination>,
    /// Successful and failed requests are stored separately, so that successes never evict
    /// failures.
    answered: VecDeque<Asked>,
    failed: VecDeque<Asked>,
    /// The times of the first and last request from each node to each Service.
    clients: BTreeMap<(Str, Key), (Instant, Instant)>,
}

impl PodLifecycles {
    /// Discards everything that began after `now`.
    pub fn until(mut self, now: Instant) -> PodLifecycles {
        self.starts.until(now);
        self.terminations.retain(|termination| termination.deleted.0 <= now);
        for all in [&mut self.answered, &mut self.failed] {
            all.retain(|asked| asked.at <= now);
        }
        self
    }

    /// Records a change to an object. `after` is `None` if the object was deleted.
    pub fn note(
        &mut self,
        at: Instant,
        revision: i64,
        before: Option<&Object>,
        after: Option<&Object>,
    ) {
        self.starts.note(at, revision, before, after);
        self.starts.evict(at, self.stretch.as_ref().map_or(at - KEPT, |stretch| stretch.start));

        let is_deleted = |pod: &Pod| pod.metadata.deletion_timestamp.is_some();
        if let Some(old) = before.and_then(Object::get::<Pod>)
            && old.status.phase == "Running"
            && !is_deleted(old)
            && after.and_then(Object::get::<Pod>).is_none_or(is_deleted)
        {
            self.begin_termination(at, revision, old.clone());
        }

        if let Some(old) = before.and_then(Object::get::<EndpointSlice>) {
            let new = after.and_then(Object::get::<EndpointSlice>);
            for termination in self
                .terminations
                .iter_mut()
                .filter(|termination| termination.endpoint_removed.is_none())
            {
                let Some(ip) = termination.ip.map(|ip| ip.to_string()) else { continue };
                if is_ready(old, &ip) && !new.is_some_and(|new| is_ready(new, &ip)) {
                    termination.endpoint_removed = Some((at, revision));
                }
            }
        }
    }

    fn begin_termination(&mut self, at: Instant, revision: i64, pod: Pod) {
        if self.terminations.len() == TERMINATIONS_MAX {
            self.terminations.pop_front();
        }
        self.terminations.push_back(Termination {
            key: Key::of(&pod.metadata),
            ip: pod.status.pod_ip.parse().ok(),
            pod,
            deleted: (at, revision),
            asked: None,
            closed: None,
            gone: None,
            endpoint_removed: None,
            rules_updated: BTreeMap::new(),
        });
    }

    /// Records a termination step reported by the container runtime.
    pub fn note_event(&mut self, at: Instant, pod: &Key, what: LifecycleEvent) {
        let Some(termination) =
            self.terminations.iter_mut().rev().find(|termination| termination.key == *pod)
        else {
            return;
        };
        let step = match what {
            LifecycleEvent::Asked => &mut termination.asked,
            LifecycleEvent::Closed => &mut termination.closed,
            LifecycleEvent::Gone => &mut termination.gone,
        };
        step.get_or_insert(at);
    }

    /// Records a request from a Pod on `node` to a Service.
    pub fn note_request(
        &mut self,
        at: Instant,
        node: Str,
        service: Key,
        trace: &Trace,
        answered: bool,
    ) {
        let to = trace.hops.iter().rev().find_map(|hop| match &hop.what {
            HopKind::Tables { passage, .. } if passage.translated => Some(passage.destination.ip()),
            _ => None,
        });

        let client = (node, service.clone());
        if self.clients.len() < CLIENTS_MAX || self.clients.contains_key(&client) {
            let (_, last) = self.clients.entry(client).or_insert((at, at));
            *last = at;
        }

        let all = if answered { &mut self.answered } else { &mut self.failed };
        if all.len() == REQUESTS_MAX {
            all.pop_front();
        }
        all.push_back(Asked { at, service, to, answered });
    }

    /// Polls whether client nodes still route to terminating Pods, and drops expired records.
    pub fn poll(&mut self, now: Instant, world: &World, facts: &dyn Facts) {
        // Records in the selected time range never expire.
        let first = self.stretch.as_ref().map_or(now, |stretch| stretch.start);
        let is_expired = |at: Instant| now.since(at) > KEPT && at < first;
        while self.terminations.front().is_some_and(|termination| is_expired(termination.deleted.0))
        {
            self.terminations.pop_front();
        }
        for requests in [&mut self.answered, &mut self.failed] {
            while requests.front().is_some_and(|asked| is_expired(asked.at)) {
                requests.pop_front();
            }
        }
        self.clients.retain(|_, (_, last)| !is_expired(*last));

        if self.clients.is_empty() {
            return;
        }

        let is_recent = |termination: &&mut Termination| {
            now.since(termination.deleted.0) < POLLED_FOR && termination.endpoint_removed.is_some()
        };
        for termination in self.terminations.iter_mut().rev().filter(is_recent).take(FOLLOWED_MAX) {
            let Some(ip) = termination.ip else { continue };
            let clients: Vec<(Str, Key)> =
                clients_of(&self.clients, termination).cloned().collect();
            for (node, service) in clients {
                if !termination.rules_updated.contains_key(&node)
                    && let Some(to) = world.get::<Service>(&service).and_then(address)
                    && let Some(at) = facts.endpoint_removed_at(&node, to, ip)
                    && at <= now
                {
                    termination.rules_updated.insert(node, at);
                }
            }
        }
    }

    /// Returns the terminations of Pods that were running, oldest first.
    pub fn left(&self) -> impl Iterator<Item = &Termination> {
        self.terminations.iter()
    }

    /// Returns the successful requests, then the failed ones, each oldest first.
    pub fn requests(&self) -> impl Iterator<Item = &Asked> {
        self.answered.iter().chain(&self.failed)
    }

    /// Returns the failed requests, oldest first.
    pub fn failed_requests(&self) -> impl Iterator<Item = &Asked> {
        self.failed.iter()
    }

    /// Returns the nodes whose Pods sent requests to a Service around the time of a termination.
    pub fn nodes(&self, service: &Key, termination: &Termination) -> Vec<Str> {
        let all = clients_of(&self.clients, termination).filter(|(_, asked)| asked == service);
        all.map(|(node, _)| node.clone()).collect()
    }
}

/// Returns the node and Service pairs in the Pod's namespace that had requests around the time of
/// its termination.
fn clients_of<'a>(
    clients: &'a BTreeMap<(Str, Key), (Instant, Instant)>,
    termination: &'a Termination,
) -> impl Iterator<Item = &'a (Str, Key)> {
    let from = termination.deleted.0 - CLIENT_BEFORE;
    let to = termination.deleted.0 + CLIENT_AFTER;
    let asked = clients.iter().filter(move |((_, service), (first, last))| {
        service.namespace == termination.key.namespace && *last >= from && *first <= to
    });
    asked.map(|(client, _)| client).take(NODES_MAX)
}

/// Returns whether a Service's selector matches a Pod.
pub fn picks(service: &Service, pod: &Pod) -> bool {
    service.metadata.namespace == pod.metadata.namespace && service.selects(&pod.metadata.labels)
}

fn is_ready(slice: &EndpointSlice, ip: &str) -> bool {
    slice.endpoints.iter().any(|endpoint| {
        endpoint.is_ready() && endpoint.addresses.iter().any(|address| address == ip)
    })
}

/// Returns a Service's cluster IP and first port.
fn address(service: &Service) -> Option<SocketAddr> {
    let port = u16::try_from(service.spec.ports.first()?.port).ok()?;
    Some(SocketAddr::new(service.spec.cluster_ip.parse().ok()?, port))
}
