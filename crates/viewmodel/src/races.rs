//! How pods left of late: when each step was, and which requests were under way meanwhile.
//!
//! The steps come from changes of objects, from the runtime and from the rules of the nodes; the requests are those that
//! pods really made. How pods came is in [`starts`].

pub mod starts;

use std::collections::VecDeque;
use std::ops::Range;

use api::Object;
use api::core::v1::{Pod, Service};
use api::discovery::v1::EndpointSlice;
use api::object::Key;
use base::{BTreeMap, Duration, Instant, Str};
use network::{IpAddr, SocketAddr, Trace, What};

use crate::facts::Facts;
use crate::world::World;
use starts::Starts;

/// Pods that are remembered after they were asked to go, and requests with an answer and without.
const LEFT_MAX: usize = 200;
const ASKED_MAX: usize = 16_384;
/// Nodes and the Services that their pods ask.
const CLIENTS_MAX: usize = 1_024;
/// Pods whose end is followed at the same time.
const FOLLOWED_MAX: usize = 16;
/// All are forgotten after this time.
pub const KEPT: Duration = Duration::secs(120);
/// Nodes are asked about their rules for so long after a pod was asked to go.
const WATCHED: Duration = Duration::secs(60);
/// Nodes whose rules are followed for a pod: those whose pods ask.
const NODES_MAX: usize = 3;

/// A step towards the end of a pod that no object tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LifecycleEvent {
    /// A container is asked to end.
    Asked,
    /// A container that listened does so no longer.
    Closed,
    /// The pod has given its address back.
    Gone,
}

/// A pod that leaves, or has left.
#[derive(Clone, Debug)]
pub struct Left {
    /// Its name.
    pub key: Key,
    /// How it was.
    pub pod: Pod,
    /// Its address.
    pub ip: Option<IpAddr>,
    /// When it was deleted, and the revision that did it.
    pub deleted: (Instant, i64),
    /// When its container was asked to end.
    pub asked: Option<Instant>,
    /// When it closed its port.
    pub closed: Option<Instant>,
    /// When its address was free again.
    pub gone: Option<Instant>,
    /// When it was taken off the list of endpoints, and by which revision.
    pub off: Option<(Instant, i64)>,
    /// When each node stopped sending to it.
    pub known: BTreeMap<Str, Instant>,
}

impl Left {
    /// How long it took until it had closed and the nodes knew, or has taken so far.
    pub fn took(&self, now: Instant) -> Duration {
        let closed = self.closed.or(self.gone).unwrap_or(now);
        self.known.values().copied().fold(closed, Instant::max).since(self.deleted.0)
    }
}

/// A request that a pod made to a Service.
#[derive(Clone, Debug)]
pub struct Asked {
    /// When.
    pub at: Instant,
    /// Whom.
    pub service: Key,
    /// The endpoint that the node chose.
    pub to: Option<IpAddr>,
    /// Somebody answered.
    pub answered: bool,
}

/// All of it.
#[derive(Clone, Debug, Default)]
pub struct Races {
    /// What somebody wants to see of it.
    pub stretch: Option<Range<Instant>>,
    /// How pods started.
    pub starts: Starts,
    left: VecDeque<Left>,
    /// The requests that were answered, and those that were not: many of the first push none of the second away.
    answered: VecDeque<Asked>,
    lost: VecDeque<Asked>,
    /// From which nodes a Service was asked: first and last.
    clients: BTreeMap<(Str, Key), (Instant, Instant)>,
}

impl Races {
    /// The same without what began after a moment.
    pub fn until(mut self, now: Instant) -> Races {
        self.starts.until(now);
        self.left.retain(|left| left.deleted.0 <= now);
        for all in [&mut self.answered, &mut self.lost] {
            all.retain(|asked| asked.at <= now);
        }
        self
    }

    /// Looks at a change: `after` is none where the object is gone.
    pub fn note(
        &mut self,
        at: Instant,
        revision: i64,
        before: Option<&Object>,
        after: Option<&Object>,
    ) {
        self.starts.note(at, revision, before, after);
        self.starts.thin(at, self.stretch.as_ref().map_or(at - KEPT, |stretch| stretch.start));
        let pod = |object: Option<&Object>| object.and_then(|object| object.get::<Pod>()).cloned();
        if let Some(old) = pod(before) {
            let new = pod(after);
            let leaves = |pod: &Pod| pod.metadata.deletion_timestamp.is_some();
            if old.status.phase == "Running" && !leaves(&old) && new.as_ref().is_none_or(leaves) {
                self.leaves(at, revision, old);
            }
        }
        let slice = |object: Option<&Object>| {
            object.and_then(|object| object.get::<EndpointSlice>()).cloned()
        };
        if let Some(old) = slice(before) {
            let new = slice(after);
            for left in self.left.iter_mut().filter(|left| left.off.is_none()) {
                let Some(ip) = left.ip.map(|ip| ip.to_string()) else { continue };
                if is_ready(&old, &ip) && !new.as_ref().is_some_and(|new| is_ready(new, &ip)) {
                    left.off = Some((at, revision));
                }
            }
        }
    }

    fn leaves(&mut self, at: Instant, revision: i64, pod: Pod) {
        if self.left.len() == LEFT_MAX {
            self.left.pop_front();
        }
        self.left.push_back(Left {
            key: Key::of(&pod.metadata),
            ip: pod.status.pod_ip.parse().ok(),
            pod,
            deleted: (at, revision),
            asked: None,
            closed: None,
            gone: None,
            off: None,
            known: BTreeMap::new(),
        });
    }

    /// The runtime tells a step of a pod.
    pub fn passes(&mut self, at: Instant, pod: &Key, what: LifecycleEvent) {
        let Some(left) = self.left.iter_mut().rev().find(|left| left.key == *pod) else { return };
        let step = match what {
            LifecycleEvent::Asked => &mut left.asked,
            LifecycleEvent::Closed => &mut left.closed,
            LifecycleEvent::Gone => &mut left.gone,
        };
        step.get_or_insert(at);
    }

    /// A pod asked a Service.
    pub fn ask(&mut self, at: Instant, node: Str, service: Key, story: &Trace, answered: bool) {
        let to = story.hops.iter().rev().find_map(|hop| match &hop.what {
            What::Tables { passage, .. } if passage.translated => Some(passage.destination.ip()),
            _ => None,
        });
        let seen = (node, service.clone());
        if self.clients.len() < CLIENTS_MAX || self.clients.contains_key(&seen) {
            self.clients.entry(seen).or_insert((at, at)).1 = at;
        }
        let all = if answered { &mut self.answered } else { &mut self.lost };
        if all.len() == ASKED_MAX {
            all.pop_front();
        }
        all.push_back(Asked { at, service, to, answered });
    }

    /// Asks the nodes of clients whether they still send to pods that leave, and forgets what is long past.
    pub fn follow(&mut self, now: Instant, world: &World, facts: &dyn Facts) {
        // A stretch that somebody looks at is kept whole.
        let first = self.stretch.as_ref().map_or(now, |stretch| stretch.start);
        let old = |at: Instant| now.since(at) > KEPT && at < first;
        while self.left.front().is_some_and(|left| old(left.deleted.0)) {
            self.left.pop_front();
        }
        for all in [&mut self.answered, &mut self.lost] {
            while all.front().is_some_and(|asked| old(asked.at)) {
                all.pop_front();
            }
        }
        self.clients.retain(|_, (_, last)| !old(*last));
        if self.clients.is_empty() {
            return;
        }
        let lately = |left: &&mut Left| now.since(left.deleted.0) < WATCHED && left.off.is_some();
        for left in self.left.iter_mut().rev().filter(lately).take(FOLLOWED_MAX) {
            let Some(ip) = left.ip else { continue };
            let wanted: Vec<(Str, Key)> = near(&self.clients, left).cloned().collect();
            for (node, service) in wanted {
                let to = world.get::<Service>(&service).and_then(address);
                if let Some(to) = to.filter(|_| !left.known.contains_key(&node))
                    && let Some(at) = facts.let_go(&node, to, ip).filter(|at| *at <= now)
                {
                    left.known.insert(node, at);
                }
            }
        }
    }

    /// The pods that ran and were asked to go, in order.
    pub fn left(&self) -> impl Iterator<Item = &Left> {
        self.left.iter()
    }

    /// The requests: those that were answered, then those that were not, each in order.
    pub fn asked(&self) -> impl Iterator<Item = &Asked> {
        self.answered.iter().chain(&self.lost)
    }

    /// Those that were not answered.
    pub fn lost(&self) -> impl Iterator<Item = &Asked> {
        self.lost.iter()
    }

    /// The nodes whose pods asked a Service around the end of a pod.
    pub fn nodes(&self, service: &Key, left: &Left) -> Vec<Str> {
        let all = near(&self.clients, left).filter(|(_, asked)| asked == service);
        all.map(|(node, _)| node.clone()).collect()
    }
}

/// The nodes from which a Service of the pod's namespace was asked around its end.
fn near<'a>(
    clients: &'a BTreeMap<(Str, Key), (Instant, Instant)>,
    left: &'a Left,
) -> impl Iterator<Item = &'a (Str, Key)> {
    let (from, to) = (left.deleted.0 - Duration::secs(1), left.deleted.0 + Duration::secs(9));
    let asked = clients.iter().filter(move |((_, service), (first, last))| {
        service.namespace == left.key.namespace && *last >= from && *first <= to
    });
    asked.map(|(client, _)| client).take(NODES_MAX)
}

/// Whether a Service selects a pod.
pub fn picks(service: &Service, pod: &Pod) -> bool {
    let (selector, meta) = (&service.spec.selector, &pod.metadata);
    service.metadata.namespace == meta.namespace
        && !selector.is_empty()
        && selector.iter().all(|(key, value)| meta.labels.get(key) == Some(value))
}

fn is_ready(slice: &EndpointSlice, ip: &str) -> bool {
    slice.endpoints.iter().any(|end| {
        end.conditions.ready != Some(false) && end.addresses.iter().any(|address| address == ip)
    })
}

/// The address at which a Service is asked.
fn address(service: &Service) -> Option<SocketAddr> {
    let port = u16::try_from(service.spec.ports.first()?.port).ok()?;
    Some(SocketAddr::new(service.spec.cluster_ip.parse().ok()?, port))
}
