//! Recent network traffic: the clients of each Service, external requests, and success rates.

use std::collections::VecDeque;

use api::object::Key;
use base::{BTreeMap, Duration, Instant};
use network::{HopKind, Trace};

use crate::diagrams::ObservedCalls;
use crate::service_requests::ServiceRequests;

/// How long a Pod is shown as a Service's client after its last request.
const CLIENT_STAYS: Duration = Duration::secs(30);
/// The window over which request rates are measured.
const RATE_OVER: Duration = Duration::secs(1);
/// The maximum number of requests recorded for a rate.
const RECENT_MAX: usize = 4_096;

/// The maximum number of recorded denied connections.
const REFUSALS_MAX: usize = 64;

/// A connection that a NetworkPolicy denied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// The time of the latest attempt.
    pub at: Instant,
    /// The source Pod, or `None` for an external client.
    pub from: Option<Key>,
    /// The destination Pod.
    pub to: Key,
    /// The destination port.
    pub port: u16,
}

/// Recent requests and connections.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    /// The calls between workloads.
    pub calls: ObservedCalls,
    /// The requests to each Service, by endpoint.
    pub service_requests: ServiceRequests,
    refusals: VecDeque<Refusal>,
    /// For each Service, the time of each client's last request.
    clients: BTreeMap<Key, BTreeMap<Key, Instant>>,
    /// For each Pod that reuses a connection: the destination Pod and the time of the last request.
    connections: BTreeMap<Key, (Key, Instant)>,
    /// Whether `connections` gained or changed an entry since the last request to a Service.
    has_new_connection: bool,
    /// The requests from Pods to Services.
    internal: Recent,
    /// The requests from outside the cluster.
    external: Recent,
    has_external: bool,
}

/// The requests of the last second, and whether each succeeded.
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
    /// Records a Pod's request to a Service. Returns whether the client or its connection is new.
    pub fn note(&mut self, now: Instant, from: &Key, service: &Key, answered: bool) -> bool {
        self.internal.add(now, answered);
        let before = self.clients.entry(service.clone()).or_default().insert(from.clone(), now);
        std::mem::take(&mut self.has_new_connection) || before.is_none()
    }

    /// Records a request from an external client.
    pub fn note_external(&mut self, now: Instant, answered: bool) {
        self.external.add(now, answered);
        self.has_external = true;
    }

    /// Returns whether there has ever been an external request.
    pub fn has_external(&self) -> bool {
        self.has_external
    }

    /// Records whether a request's connection was denied by a NetworkPolicy, or was reused.
    pub fn note_refusal(&mut self, now: Instant, from: Option<&Key>, trace: &Trace) {
        if trace.reused
            && let Some(from) = from
        {
            self.note_connection(now, from, trace);
        }

        let denial = trace.hops.iter().find_map(|hop| match &hop.what {
            HopKind::Denied { place, .. } => Some((place.pod.clone()?, place.at.port())),
            _ => None,
        });
        let Some(((namespace, name), port)) = denial else { return };
        let to = Key::new(namespace, name);

        // Only the latest attempt of each connection is kept.
        self.refusals.retain(|old| old.from.as_ref() != from || old.to != to || old.port != port);
        if self.refusals.len() == REFUSALS_MAX {
            self.refusals.pop_front();
        }
        self.refusals.push_back(Refusal { at: now, from: from.cloned(), to, port });
    }

    fn note_connection(&mut self, now: Instant, from: &Key, trace: &Trace) {
        let Some((namespace, name)) = trace.first_pod().cloned() else { return };
        let to = Key::new(namespace, name);
        let before = self.connections.insert(from.clone(), (to.clone(), now));
        self.has_new_connection |= before.is_none_or(|(old, _)| old != to);
    }

    /// Returns the Pod to which `from` recently sent several requests over one connection.
    pub fn connection(&self, from: &Key) -> Option<&Key> {
        self.connections.get(from).map(|(to, _)| to)
    }

    /// Returns the recently denied connections, oldest first.
    pub fn refusals(&self) -> impl Iterator<Item = &Refusal> {
        self.refusals.iter()
    }

    /// Drops expired records. Returns whether a client or connection was dropped.
    pub fn forget(&mut self, now: Instant) -> bool {
        self.calls.forget(now);
        self.internal.forget(now);
        self.external.forget(now);
        self.service_requests.forget(now);
        self.refusals.retain(|refusal| now.since(refusal.at) < CLIENT_STAYS);

        let connection_count = self.connections.len();
        self.connections.retain(|_, (_, at)| now.since(*at) < CLIENT_STAYS);
        let mut has_dropped = self.connections.len() != connection_count;
        for seen in self.clients.values_mut() {
            let before = seen.len();
            seen.retain(|_, at| now.since(*at) < CLIENT_STAYS);
            has_dropped |= seen.len() != before;
        }
        self.clients.retain(|_, seen| !seen.is_empty());
        has_dropped
    }

    /// Discards the requests, denials and connections after `now`.
    pub fn rewind(&mut self, now: Instant) {
        self.calls.rewind(now);
        for requests in [&mut self.internal, &mut self.external] {
            requests.0.retain(|(at, _)| *at <= now);
        }
        self.refusals.retain(|refusal| refusal.at <= now);
        self.connections.retain(|_, (_, at)| *at <= now);
    }

    /// Returns a Service's recent client Pods, sorted by name.
    pub fn clients(&self, service: &Key) -> impl Iterator<Item = &Key> {
        self.clients.get(service).into_iter().flat_map(|seen| seen.keys())
    }

    /// Returns the total and failed requests from Pods to Services in the last second.
    pub fn per_second(&self, now: Instant) -> (usize, usize) {
        self.internal.per_second(now)
    }

    /// Returns the total and failed external requests in the last second.
    pub fn external_per_second(&self, now: Instant) -> (usize, usize) {
        self.external.per_second(now)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_expire_after_30_seconds_and_rates_after_one() {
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
