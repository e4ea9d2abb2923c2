//! Leader election for the scheduler: only the Lease holder schedules Pods.
//!
//! Upstream: `cmd/kube-scheduler/app/server.go`.

use api::wire::{Reply, Trigger};
use base::{Instant, lit};
use client::{Elector, Outbox, Recorder};

use crate::binding::InFlight;
use crate::scheduler::Scheduler;

/// One scheduler's leader election state.
#[derive(Clone)]
pub(crate) struct Candidate {
    elector: Elector,
    /// Records leader election events, which are core/v1 Events with a source and a count.
    recorder: Recorder,
    leads: bool,
    exited: bool,
}

impl Candidate {
    fn new(elector: Elector) -> Candidate {
        let recorder = Recorder::new(lit!("default-scheduler"), "", lit!("kube-scheduler"));
        Candidate { elector, recorder, leads: false, exited: false }
    }

    /// Returns this candidate's state after a process restart.
    pub fn restarted(&self) -> Candidate {
        let mut elector = self.elector.clone();
        elector.reset();
        Candidate::new(elector)
    }

    pub fn has_exited(&self) -> bool {
        self.exited
    }

    pub fn leads(&self) -> bool {
        self.leads
    }

    pub fn next_wake(&self) -> Option<Instant> {
        self.elector.next_wake().filter(|_| !self.exited)
    }
}

impl Scheduler {
    /// Enables leader election.
    pub fn with_election(mut self, elector: Elector) -> Scheduler {
        self.candidate = Some(Candidate::new(elector));
        self
    }

    /// Runs leader election. Returns `true` if this scheduler is the leader. Losing leadership
    /// exits the process.
    pub(crate) fn elect(&mut self, now: Instant, out: &mut Outbox) -> bool {
        let Some(candidate) = &mut self.candidate else { return true };
        let request = candidate.elector.poll(now);
        let leads = candidate.elector.leads(now);
        if candidate.leads && !leads {
            candidate.exited = true;
            out.exits = true;
            return false;
        }
        candidate.leads = leads;

        if let Some(event) = candidate.elector.take_event() {
            candidate.recorder.record(now, &event, Trigger::Timer);
        }
        let events = candidate.recorder.drain();

        if let Some(request) = request {
            self.send(out, InFlight::Lease, self.sign_lease(request));
        }
        for (token, request) in events {
            self.send(out, InFlight::LeaseEvent(token), request);
        }
        leads
    }

    /// Releases the Lease on shutdown, so that another candidate can take over immediately.
    pub(crate) fn resign(&mut self, now: Instant, out: &mut Outbox) {
        if let Some(request) =
            self.candidate.as_mut().and_then(|candidate| candidate.elector.release(now))
        {
            self.send(out, InFlight::Lease, self.sign_lease(request));
        }
    }

    /// Handles the reply to a Lease request.
    pub(crate) fn lease_answered(&mut self, now: Instant, reply: &Reply, out: &mut Outbox) {
        let candidate = self.candidate.as_mut();
        if let Some(request) =
            candidate.and_then(|candidate| candidate.elector.answered(now, reply))
        {
            self.send(out, InFlight::Lease, self.sign_lease(request));
        }
    }

    /// Handles the reply to a leader election event.
    pub(crate) fn on_lease_event_reply(&mut self, token: u64, reply: &Reply) {
        if let Some(candidate) = &mut self.candidate {
            candidate.recorder.answered(token, reply);
        }
    }

    fn sign_lease(&self, request: api::wire::Request) -> api::wire::Request {
        let cause = api::wire::Cause { actor: lit!("kube-scheduler"), trigger: Trigger::Timer };
        request.by(lit!("kube-scheduler"), cause)
    }
}
