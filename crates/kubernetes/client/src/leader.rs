//! Lease-based leader election, following client-go's `leaderelection` package.
//!
//! Upstream: `staging/src/k8s.io/client-go/tools/leaderelection/leaderelection.go`.
//!
//! A leader may release its Lease on shutdown. In v1.36 the scheduler does. The controller manager
//! does so only behind a feature gate that is off by default.
//!
//! Known deviations:
//! - A leader that exits records no "stopped leading" event.

use std::sync::Arc;

use api::coordination::v1::{Lease, LeaseSpec};
use api::meta::v1::ObjectMeta;
use api::object::{Key, Kind, Object};
use api::time::MicroTime;
use api::wire::{Answer, Reply, Request, Verb};
use base::{Duration, Instant, Rng, Str};

use crate::plan::EventSpec;

const LEASE_DURATION: Duration = Duration::secs(15);
const RENEW_DEADLINE: Duration = Duration::secs(10);
const RETRY_PERIOD: Duration = Duration::secs(2);
/// The maximum random jitter added to a non-leader's retry period: 120% of the period.
const JITTER_MAX: Duration = Duration::millis(2_400);

/// One candidate in a leader election.
#[derive(Clone, Debug)]
pub struct Elector {
    lease: Key,
    identity: Str,
    known: Option<Arc<Lease>>,
    /// When the cached Lease last changed, by this candidate's clock.
    observed_at: Instant,
    renewed: Option<Instant>,
    next: Instant,
    busy: bool,
    note: Option<EventSpec>,
    rng: Rng,
}

impl Elector {
    /// Creates a candidate for the Lease `name` in `kube-system`.
    ///
    /// The identity is random, and also seeds the jitter.
    pub fn new(name: impl Into<Str>, identity: impl Into<Str>) -> Elector {
        let identity = identity.into();
        Elector {
            lease: Key::new("kube-system", name),
            rng: Rng::stream(0, &identity),
            identity,
            known: None,
            observed_at: Instant::default(),
            renewed: None,
            next: Instant::default(),
            busy: false,
            note: None,
        }
    }

    /// Clears all state after a process restart.
    pub fn reset(&mut self) {
        *self = Elector::new(self.lease.name.clone(), self.identity.clone());
    }

    /// Whether this candidate is the leader.
    pub fn leads(&self, now: Instant) -> bool {
        self.renewed.is_some_and(|at| now - at < RENEW_DEADLINE)
    }

    /// Whether this candidate was the leader, and has missed the renew deadline.
    pub fn has_lost(&self, now: Instant) -> bool {
        self.renewed.is_some() && !self.leads(now)
    }

    /// Returns the time of the next timer.
    pub fn next_wake(&self) -> Option<Instant> {
        let deadline = self.renewed.map(|at| at + RENEW_DEADLINE);
        if self.busy { deadline } else { Some(self.next) }
    }

    /// The request to send now, if any; give its reply to [`Elector::answered`].
    pub fn poll(&mut self, now: Instant) -> Option<Request> {
        // The renew deadline is shorter than the Lease duration, so a leader gives up before anyone
        // else can take over.
        if self.has_lost(now) {
            self.renewed = None;
            self.busy = false;
        }
        if self.busy || now < self.next {
            return None;
        }

        self.busy = true;
        self.next = now + RETRY_PERIOD;
        if !self.leads(now) {
            self.next += Duration::micros(self.rng.between(0, JITTER_MAX.as_micros()));
        }

        // The leader renews without reading first. If its copy is stale, the write conflicts.
        match &self.known {
            Some(known) if self.leads(now) => Some(self.claim(known, now)),
            _ => Some(Request::new(Lease::INFO, &self.lease, Verb::Get)),
        }
    }

    /// Handles the reply to the last request. May return a follow-up request to send immediately.
    pub fn answered(&mut self, now: Instant, reply: &Reply) -> Option<Request> {
        self.busy = false;
        match reply {
            Ok(Answer::Object(object, _)) => {
                let lease = object.arc::<Lease>()?;

                // Expiry counts from when this candidate saw a change, not from `renewTime`, so the
                // candidates' clocks needn't agree.
                if self.known.as_ref().is_none_or(|known| known.spec != lease.spec) {
                    self.observed_at = now;
                }
                self.known = Some(lease.clone());

                if lease.spec.holder_identity.as_ref() == Some(&self.identity)
                    && self.wrote(&lease, now)
                {
                    return None;
                }

                let is_available = lease
                    .spec
                    .holder_identity
                    .as_ref()
                    .is_none_or(|holder| holder.is_empty() || *holder == self.identity);
                if is_available || now - self.observed_at >= LEASE_DURATION {
                    self.busy = true;
                    return Some(self.claim(&lease, now));
                }
                None
            }
            Err(status) if status.reason == "NotFound" => {
                self.busy = true;
                Some(Request::create(Object::new(self.fresh(now))))
            }
            _ => {
                self.known = None;
                None
            }
        }
    }

    /// Returns the request that releases the Lease, or `None` if this candidate isn't the leader.
    pub fn release(&mut self, now: Instant) -> Option<Request> {
        let lease = self.known.clone().filter(|_| self.leads(now))?;
        self.renewed = None;

        let mut released = self.fresh(now);
        released.metadata = lease.metadata.clone();
        let spec = Arc::make_mut(&mut released.spec);
        spec.holder_identity = None;
        spec.lease_duration_seconds = Some(1);
        spec.lease_transitions = lease.spec.lease_transitions;
        Some(Request::update(Object::new(released)))
    }

    /// Takes the pending "became leader" event, if any.
    pub fn take_event(&mut self) -> Option<EventSpec> {
        self.note.take()
    }

    /// Handles the response to this candidate's write. Returns `false` if it reflects an older
    /// write.
    fn wrote(&mut self, lease: &Lease, now: Instant) -> bool {
        let Some(at) = lease.spec.renew_time.map(MicroTime::instant) else { return false };
        if now - at >= RENEW_DEADLINE
            || self.renewed.is_none_or(|old| old < at) && now - at > RETRY_PERIOD
        {
            return false;
        }

        if self.renewed.is_none() {
            let message = format!("{} became leader", self.identity);
            self.note = Some(EventSpec::new(lease, "Normal", "LeaderElection", message));
            self.next = now + RETRY_PERIOD;
        }
        self.renewed = Some(at);
        true
    }

    fn fresh(&self, now: Instant) -> Lease {
        let at = MicroTime::from(now);
        Lease {
            metadata: Arc::new(ObjectMeta {
                name: self.lease.name.clone(),
                namespace: self.lease.namespace.clone(),
                ..ObjectMeta::default()
            }),
            spec: Arc::new(LeaseSpec {
                holder_identity: Some(self.identity.clone()),
                lease_duration_seconds: Some(LEASE_DURATION.as_secs() as i32),
                acquire_time: Some(at),
                renew_time: Some(at),
                lease_transitions: Some(0),
                ..LeaseSpec::default()
            }),
        }
    }

    fn claim(&self, lease: &Lease, now: Instant) -> Request {
        // The update keeps the `resourceVersion` that was read, so only one of several candidates
        // can win.
        let mut claimed = self.fresh(now);
        claimed.metadata = lease.metadata.clone();

        let is_holder = lease.spec.holder_identity.as_ref() == Some(&self.identity);
        let spec = Arc::make_mut(&mut claimed.spec);
        let transitions = lease.spec.lease_transitions.unwrap_or(0);
        spec.lease_transitions = Some(transitions + i32::from(!is_holder));
        if is_holder {
            spec.acquire_time = lease.spec.acquire_time;
        }
        Request::update(Object::new(claimed))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(millis: i64) -> Instant {
        Instant::START + Duration::millis(millis)
    }

    /// Returns a reply with a Lease that has the given holder, or none.
    fn lease(holder: Option<&'static str>) -> Reply {
        let mut lease = Elector::new("test", holder.unwrap_or("nobody")).fresh(at(0));
        Arc::make_mut(&mut lease.spec).holder_identity = holder.map(Str::from);
        Ok(Answer::Object(Object::new(lease), false))
    }

    /// Returns the intervals between a candidate's first reads of a Lease held by another.
    fn waits(identity: &'static str) -> Vec<Duration> {
        let mut elector = Elector::new("test", identity);
        let mut looks = vec![at(0)];
        for _ in 0..20 {
            let now = looks[looks.len() - 1];
            assert!(matches!(elector.poll(now).map(|r| r.verb), Some(Verb::Get)));
            elector.answered(now, &lease(Some("other")));
            looks.push(elector.next_wake().expect("the key is requeued"));
            // Simulate a holder that keeps renewing the Lease.
            elector.known = None;
        }
        looks.windows(2).map(|pair| pair[1] - pair[0]).collect()
    }

    #[test]
    fn candidates_retry_every_two_seconds_with_jitter() {
        let (first, other) = (waits("one"), waits("two"));
        assert_ne!(first, other, "the candidates have different jitter");
        assert_eq!(first, waits("one"), "which repeat");
        let all: Vec<Duration> = first.into_iter().chain(other).collect();
        assert!(all.iter().all(|wait| (RETRY_PERIOD..=RETRY_PERIOD + JITTER_MAX).contains(wait)));
        assert!(all.iter().any(|wait| *wait > RETRY_PERIOD + Duration::secs(1)));
    }

    /// A candidate that has just taken a free Lease.
    fn leader() -> Elector {
        let mut elector = Elector::new("test", "one");
        elector.poll(at(0));
        let claim =
            elector.answered(at(10), &lease(None)).expect("the candidate claims the free Lease");
        let Verb::Update(object) = claim.verb else { panic!("it takes it by an update") };
        assert_eq!(elector.answered(at(20), &Ok(Answer::Object(object, false))).map(|_| ()), None);
        assert!(elector.leads(at(20)));
        elector
    }

    #[test]
    fn a_leader_renews_every_two_seconds() {
        assert_eq!(leader().next_wake(), Some(at(20) + RETRY_PERIOD));
    }

    #[test]
    fn shutdown_releases_the_lease() {
        let mut elector = leader();
        let release = elector.release(at(500)).expect("it holds the Lease");
        let Verb::Update(object) = release.verb else { panic!("it releases it by an update") };
        let left = object.get::<Lease>().expect("it is a Lease").spec.clone();
        assert_eq!((&left.holder_identity, left.lease_duration_seconds), (&None, Some(1)));
        assert_eq!(left.lease_transitions, Some(1), "as it was");
        assert!(!elector.leads(at(500)));
        let mut next = Elector::new("test", "two");
        next.poll(at(600));
        let free = Ok(Answer::Object(object, false));
        assert!(next.answered(at(600), &free).is_some(), "it need not wait");
    }

    #[test]
    fn non_leader_releases_nothing() {
        let mut elector = Elector::new("test", "two");
        elector.poll(at(0));
        elector.answered(at(10), &lease(Some("one")));
        assert!(elector.release(at(500)).is_none());
    }
}
