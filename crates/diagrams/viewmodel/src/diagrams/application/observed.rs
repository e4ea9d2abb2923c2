//! Remembers which workloads recently sent requests, and to what.

use api::core::v1::Pod;
use api::object::Key;
use base::{BTreeMap, Duration, Instant};
use diagnosis::addresses;
use network::trace::NoAddress;
use network::{HopKind, Outcome, Trace};

use super::workloads;
use crate::diagrams::{DiagramContext, Subject};
use crate::world::World;

/// How long a call is kept after its last request.
const KEPT_FOR: Duration = Duration::secs(60);
/// How long a failed request marks its call, even if its cause may have been repaired.
const FAILURE_SHOWN_FOR: Duration = Duration::secs(5);
/// The most calls that are kept.
const CALLS_MAX: usize = 4_096;

/// The recent calls, by caller and target. A target is a Service, which may not exist, or a
/// workload whose Pod was called by IP address.
#[derive(Clone, Debug, Default)]
pub struct ObservedCalls {
    calls: BTreeMap<(Subject, Subject), Observation>,
    /// When expired calls were last dropped.
    swept: Option<Instant>,
}

/// The requests from one workload to one target.
#[derive(Clone, Debug)]
pub struct Observation {
    /// The Pod that sent the latest request.
    pub sender: Key,
    /// The time of the first request.
    pub first: Instant,
    /// The time of the latest request.
    pub last: Instant,
    /// The time of the latest request that wasn't the simulator's guess.
    pub last_real: Option<Instant>,
    /// The longest time between two requests.
    pub pause: Duration,
    /// The port that the latest request was sent to, if it got that far.
    pub port: Option<u16>,
    /// Whether the latest request failed.
    pub failed: bool,
    /// How long the latest request took.
    pub latency: Duration,
}

impl ObservedCalls {
    /// Records a Pod's request. `service` is the Service whose cluster IP it was sent to.
    pub fn note(
        &mut self,
        world: &World,
        now: Instant,
        from: &Key,
        service: Option<&Key>,
        trace: &Trace,
    ) {
        // A Service never answers a ping, so that isn't a broken call.
        if port(trace) == Some(0) {
            return;
        }

        let service = service.cloned().or_else(|| named_service(world, from, trace));
        let pod = || {
            let (namespace, name) = trace.place.as_ref()?.pod.clone()?;
            Some(workloads::of_pod(world, &Key::new(namespace, name)))
        };
        let service = service.map(|key| Subject { kind: "Service", key });
        let Some(target) = service.or_else(pod) else { return };

        let call = (workloads::of_pod(world, from), target);
        let earlier = self.calls.get(&call);
        if earlier.is_none() && self.calls.len() >= CALLS_MAX {
            return;
        }

        let seen = Observation {
            sender: from.clone(),
            first: earlier.map_or(now, |seen| seen.first),
            last: now,
            last_real: if trace.is_guess { earlier.and_then(|it| it.last_real) } else { Some(now) },
            pause: earlier.map_or(Duration::ZERO, |seen| seen.pause.max(now.since(seen.last))),
            port: port(trace),
            failed: !trace.succeeded(),
            latency: trace.latency,
        };
        self.calls.insert(call, seen);
    }

    /// Drops expired calls, at most once a second.
    pub fn forget(&mut self, now: Instant) {
        if self.swept.is_none_or(|swept| now.since(swept) >= Duration::secs(1)) {
            self.swept = Some(now);
            self.calls.retain(|_, seen| now.since(seen.last) < KEPT_FOR);
        }
    }

    /// Drops what happened after `now`. A call that continued past `now` is kept, without the
    /// result of its latest request.
    pub fn rewind(&mut self, now: Instant) {
        self.swept = None;
        self.calls.retain(|_, seen| {
            if seen.last > now {
                seen.last = now;
                seen.last_real = seen.last_real.map(|at| at.min(now));
                seen.port = None;
                seen.failed = false;
            }
            seen.first <= now
        });
    }

    /// Returns the calls as caller, target and observation.
    pub fn iter(&self) -> impl Iterator<Item = (&Subject, &Subject, &Observation)> {
        self.calls.iter().map(|((from, to), seen)| (from, to, seen))
    }
}

impl Observation {
    /// Returns whether the latest request has failed, and the next one would probably fail too.
    pub fn is_failing(&self, cx: &DiagramContext<'_>) -> bool {
        // A client that retries may still be waiting for its next request to time out.
        let is_recent = cx.now.since(self.last) < FAILURE_SHOWN_FOR + self.latency.min(self.pause);
        self.failed && (is_recent || cx.facts.has_unrepaired_failure(&self.sender, self.last))
    }

    /// Returns whether the caller's own program has recently sent one of the requests.
    pub fn is_real(&self, now: Instant) -> bool {
        self.last_real.is_some_and(|at| now.since(at) < KEPT_FOR)
    }

    /// Returns whether the call failed in a Pod that has been replaced since. Its successor may have
    /// other settings, and brings the call back if it fails too.
    pub fn is_outdated(&self, world: &World, caller: &Subject) -> bool {
        // A StatefulSet's new Pod has the name of the old one.
        let sender = world.get::<Pod>(&self.sender);
        let created = sender.and_then(|pod| pod.metadata.creation_timestamp);
        self.failed
            && !matches!(caller.kind, "Job" | "CronJob")
            && created.is_none_or(|created| created.instant() > self.last)
    }
}

/// Returns the Service that a request's hostname names: a headless or ExternalName Service, one
/// whose lookup was blocked, or one that doesn't exist.
fn named_service(world: &World, from: &Key, trace: &Trace) -> Option<Key> {
    let resolved = trace.hops.iter().find_map(|hop| match &hop.what {
        HopKind::Resolve { name, server: Some(_), .. } => Some(name),
        _ => None,
    });
    let (name, is_unknown) = match &trace.outcome {
        Outcome::Unresolved { name, why, .. } => (name, *why == NoAddress::NoSuchHost),
        _ => (resolved?, false),
    };

    let (keys, is_internal) = addresses::candidates(name, &from.namespace);
    let exists = |key: &Key| world.object("Service", key).is_some();
    keys.into_iter().find(|key| exists(key) || is_internal && is_unknown)
}

/// Returns the port that the client connected to.
fn port(trace: &Trace) -> Option<u16> {
    if matches!(trace.outcome, Outcome::Unresolved { .. }) {
        return None;
    }
    // Skip the hops of the DNS lookup, which has a port of its own.
    let lookup = trace.hops.iter().rposition(|hop| matches!(hop.what, HopKind::Resolve { .. }));
    trace.hops[lookup.map_or(0, |at| at + 1)..].iter().find_map(|hop| match &hop.what {
        HopKind::Tables { to, .. } | HopKind::Nowhere { to } => Some(to.port()),
        _ => None,
    })
}
