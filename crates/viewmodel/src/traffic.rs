//! Requests of late: which pods ask which Service, what comes from outside, and how much of it is answered.

use std::collections::VecDeque;

use api::object::Key;
use base::{BTreeMap, Duration, Instant};
use network::{Trace, What};

/// A pod that asked a Service is drawn as its client for so long.
const CLIENT_STAYS: Duration = Duration::secs(30);
/// The rate is counted over so long.
const RATE_OVER: Duration = Duration::secs(1);
/// Requests that are remembered for the rate.
const RECENT_MAX: usize = 4_096;

/// Connections that policies stopped and that are remembered.
const REFUSALS_MAX: usize = 64;

/// A connection that somebody wanted and that a policy stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// When that was last.
    pub at: Instant,
    /// The pod that wanted it; none for somebody outside.
    pub from: Option<Key>,
    /// With which pod.
    pub to: Key,
    /// At which port.
    pub port: u16,
}

/// The requests of the last seconds.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    refusals: VecDeque<Refusal>,
    clients: BTreeMap<Key, BTreeMap<Key, Instant>>,
    /// Pods that sent several requests over one connection: the pod at its other end, and when they did last.
    connections: BTreeMap<Key, (Key, Instant)>,
    /// One of those is new since the last request to a Service.
    connected: bool,
    recent: Recent,
    visits: Recent,
    visited: bool,
}

/// The requests of the last second, and whether each was answered.
#[derive(Clone, Debug, Default)]
struct Recent(VecDeque<(Instant, bool)>);

impl Recent {
    fn add(&mut self, now: Instant, answered: bool) {
        if self.0.len() == RECENT_MAX {
            self.0.pop_front();
        }
        self.0.push_back((now, answered));
    }

    fn forget(&mut self, now: Instant) {
        while self.0.front().is_some_and(|(at, _)| now.since(*at) >= RATE_OVER) {
            self.0.pop_front();
        }
    }

    fn per_second(&self, now: Instant) -> (usize, usize) {
        let last = self.0.iter().rev().take_while(|(at, _)| now.since(*at) < RATE_OVER);
        last.fold((0, 0), |(all, lost), (_, answered)| (all + 1, lost + usize::from(!answered)))
    }
}

impl Traffic {
    /// A pod asked a Service. True if it was not drawn as its client before, or not with this connection.
    pub fn note(&mut self, now: Instant, from: &Key, service: &Key, answered: bool) -> bool {
        self.recent.add(now, answered);
        let before = self.clients.entry(service.clone()).or_default().insert(from.clone(), now);
        std::mem::take(&mut self.connected) || before.is_none()
    }

    /// Somebody outside asked for something in the cluster.
    pub fn visit(&mut self, now: Instant, answered: bool) {
        self.visits.add(now, answered);
        self.visited = true;
    }

    /// Whether anybody has ever asked from outside.
    pub fn is_visited(&self) -> bool {
        self.visited
    }

    /// Notes what became of the connection of a request: a policy stopped it, or it was open already.
    pub fn note_refusal(&mut self, now: Instant, from: Option<&Key>, story: &Trace) {
        if let Some(from) = from.filter(|_| story.reused) {
            self.note_connection(now, from, story);
        }
        let stopped = story.hops.iter().find_map(|hop| match &hop.what {
            What::Denied { place, .. } => Some((place.pod.clone()?, place.at.port())),
            _ => None,
        });
        let Some(((namespace, name), port)) = stopped else { return };
        let to = Key::new(namespace, name);
        let same = |old: &Refusal| (old.from.as_ref(), &old.to, old.port) == (from, &to, port);
        self.refusals.retain(|old| !same(old));
        if self.refusals.len() == REFUSALS_MAX {
            self.refusals.pop_front();
        }
        self.refusals.push_back(Refusal { at: now, from: from.cloned(), to, port });
    }

    fn note_connection(&mut self, now: Instant, from: &Key, story: &Trace) {
        let first = story.hops.iter().find_map(|hop| match &hop.what {
            What::Arrive { place, .. } => place.pod.clone(),
            _ => None,
        });
        let Some(to) = first.map(|(namespace, name)| Key::new(namespace, name)) else { return };
        let before = self.connections.insert(from.clone(), (to.clone(), now));
        self.connected |= before.is_none_or(|(old, _)| old != to);
    }

    /// The pod to which a pod has sent several requests over one connection not long ago.
    pub fn connection(&self, from: &Key) -> Option<&Key> {
        self.connections.get(from).map(|(to, _)| to)
    }

    /// Connections that policies stopped not long ago, the newest last.
    pub fn refusals(&self) -> impl Iterator<Item = &Refusal> {
        self.refusals.iter()
    }

    /// Forgets what is long past. True if somebody stopped being a client.
    pub fn forget(&mut self, now: Instant) -> bool {
        self.recent.forget(now);
        self.visits.forget(now);
        self.refusals.retain(|refusal| now.since(refusal.at) < CLIENT_STAYS);
        let open = self.connections.len();
        self.connections.retain(|_, (_, at)| now.since(*at) < CLIENT_STAYS);
        let mut fewer = self.connections.len() != open;
        for seen in self.clients.values_mut() {
            let before = seen.len();
            seen.retain(|_, at| now.since(*at) < CLIENT_STAYS);
            fewer |= seen.len() != before;
        }
        self.clients.retain(|_, seen| !seen.is_empty());
        fewer
    }

    /// Forgets what was asked after a moment.
    pub fn turn(&mut self, now: Instant) {
        for asked in [&mut self.recent, &mut self.visits] {
            asked.0.retain(|(at, _)| *at <= now);
        }
        self.refusals.retain(|refusal| refusal.at <= now);
        self.connections.retain(|_, (_, at)| *at <= now);
    }

    /// The pods that asked a Service not long ago, by name.
    pub fn clients(&self, service: &Key) -> impl Iterator<Item = &Key> {
        self.clients.get(service).into_iter().flat_map(|seen| seen.keys())
    }

    /// Requests of pods to Services in the last second: all, and those without an answer.
    pub fn per_second(&self, now: Instant) -> (usize, usize) {
        self.recent.per_second(now)
    }

    /// The same of requests from outside.
    pub fn visits_per_second(&self, now: Instant) -> (usize, usize) {
        self.visits.per_second(now)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_client_is_one_for_half_a_minute_and_its_request_counts_for_a_second() {
        let mut traffic = Traffic::default();
        let (from, to) = (Key::new("default", "client"), Key::new("default", "web"));
        let at = |seconds| Instant::START + Duration::secs(seconds);
        assert!(traffic.note(at(0), &from, &to, true));
        assert!(!traffic.note(at(0), &from, &to, false));
        assert_eq!(traffic.per_second(at(0)), (2, 1));
        assert!(!traffic.forget(at(2)));
        assert_eq!(traffic.per_second(at(2)), (0, 0));
        assert_eq!(traffic.clients(&to).count(), 1);
        assert!(traffic.forget(at(31)));
        assert_eq!(traffic.clients(&to).count(), 0);
    }
}
