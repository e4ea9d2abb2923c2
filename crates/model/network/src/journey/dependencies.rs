//! Runs a described server's requests to its dependencies, one after another.

use std::sync::Arc;

use super::*;
use crate::upstream::{Responder, Upstream};

/// The progress of a server that calls its dependencies before it responds.
#[derive(Clone, Debug)]
pub(super) struct Dependencies {
    server: Place,
    client: IpAddr,
    arrived: Instant,
    calls: Vec<Upstream>,
    /// The outcomes of the calls that have ended.
    outcomes: Vec<Outcome>,
    responder: Arc<dyn Responder>,
    /// The next call, if it waits for a pending reply.
    pub waiting: Option<Box<Journey>>,
}

impl Dependencies {
    pub fn new(
        server: Place,
        client: IpAddr,
        arrived: Instant,
        calls: Vec<Upstream>,
        responder: Arc<dyn Responder>,
    ) -> Self {
        Dependencies {
            server,
            client,
            arrived,
            calls,
            outcomes: Vec::new(),
            responder,
            waiting: None,
        }
    }

    /// Replaces the status that the server logged, which assumed that every call succeeds.
    #[cold]
    fn correct_log(&self, world: &mut World<'_>, payload: &Payload, status: u16) {
        let Payload::Http(request) = payload else { return };
        let logged = self.responder.respond(&[]).status;
        let correction = StatusCorrection {
            arrived: self.arrived,
            client: self.client,
            request,
            logged,
            status,
        };
        world.site.correct_log(&self.server, &correction);
    }
}

impl Journey {
    /// Makes the remaining calls and records each as a hop, until one has to wait.
    pub(super) fn call_dependencies(
        &mut self,
        world: &mut World<'_>,
        mut progress: Dependencies,
    ) -> Step {
        while let Some(call) = progress.calls.get(progress.outcomes.len()) {
            let mut journey = match progress.waiting.take() {
                Some(journey) => *journey,
                None => self.journey_to(world, &progress.server, call.clone()),
            };
            let trace = loop {
                match journey.go(world) {
                    Step::Arrives(_) => {}
                    Step::Asks(_) => journey.unanswered(),
                    Step::Ends(trace) => break trace,
                    Step::Waits { node, socket, mut wait } => {
                        self.use_reply_timeout();
                        wait.timeout = wait.timeout.min(self.time_left());
                        progress.waiting = Some(Box::new(journey));
                        self.dependencies = Some(Box::new(progress));
                        return Step::Waits { node, socket, wait };
                    }
                }
            };

            let address = match &call.to {
                To::Name(name) => format!("{name}:{}", call.port),
                To::Ip(ip) => SocketAddr::new(*ip, call.port).to_string(),
                To::Resolver => String::new(),
            };
            let took = trace.latency;
            let from = progress.server.clone();
            progress.outcomes.push(trace.outcome.clone());
            self.spent = self.spent + took;
            self.hop(took, HopKind::Upstream { from, to: address.into(), trace: trace.into() });
        }

        let response = progress.responder.respond(&progress.outcomes);
        if response.status >= 300 {
            progress.correct_log(world, &self.call.payload, response.status);
        }
        self.end(Outcome::Answered(Response::Http(response)))
    }

    fn journey_to(&self, world: &World<'_>, from: &Place, dependency: Upstream) -> Journey {
        let Upstream { to, port, protocol, payload } = dependency;
        let call = Call {
            host_pod: world.site.host_pod(from),
            // Each level waits less than its caller, so that it can report its own dependency's timeout.
            timeout: upstream::TIMEOUT - Duration::millis(500) * i64::from(self.depth),
            detail: self.call.detail,
            protocol,
            ..Call::new(from.origin(), to, port, payload)
        };
        Journey { depth: self.depth + 1, ..Journey::new(call, world.now) }
    }
}
