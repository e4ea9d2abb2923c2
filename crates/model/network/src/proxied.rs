//! Splits the trace of a proxied request into one request for each sender.

use crate::refusal::Refusal;
use crate::trace::{Hop, HopKind, Outcome, Place, Trace};

/// The requests that make up a proxied request.
#[derive(Clone, Debug)]
pub struct Proxied {
    /// The client's request, which ends at the first proxy.
    pub own: Trace,
    /// Each proxy with the request that it sent, in order.
    pub forwarded: Vec<(Place, Trace)>,
}

impl Trace {
    /// Splits a request wherever a server forwarded it. Returns `None` if no server did.
    ///
    /// The ingress controller doesn't count as such a server: its client calls an Ingress, which
    /// names the backend itself.
    pub fn split_at_proxies(&self) -> Option<Proxied> {
        let (proxy, own, mut rest) = split_at_proxy(&self.hops)?;
        let own = self.request_to_proxy(proxy, own);

        let mut forwarded = Vec::new();
        let mut sender = proxy;
        while let Some((proxy, hops, later)) = split_at_proxy(rest) {
            forwarded.push((sender.clone(), self.request_to_proxy(proxy, hops)));
            sender = proxy;
            rest = later;
        }
        forwarded.push((sender.clone(), self.last_request(rest)));

        Some(Proxied { own: Trace { reused: self.reused, ..own }, forwarded })
    }

    /// Returns the part of the request that reached `proxy`.
    fn request_to_proxy(&self, proxy: &Place, hops: &[Hop]) -> Trace {
        let outcome = match &self.outcome {
            // The name is one that a later sender looked up.
            Outcome::Unresolved { .. } => Outcome::Reset(proxy.at),
            outcome => outcome.clone(),
        };
        Trace { place: Some(proxy.clone()), ..self.part(hops, outcome) }
    }

    /// Returns the last proxy's request, with the outcome that its error page hides from the client.
    fn last_request(&self, hops: &[Hop]) -> Trace {
        let mut place = None;
        let mut has_ingress_controller = false;
        for hop in hops {
            if let HopKind::Arrive { place: reached, routing, .. } = &hop.what {
                place = Some(reached);
                has_ingress_controller |= routing.is_some();
            }
        }

        let outcome = match (self.refusal.as_deref(), place) {
            // The error page is the controller's, so the proxy has seen it too.
            _ if has_ingress_controller => self.outcome.clone(),
            (Some(Refusal::Upstream(outcome)), _) => outcome.clone(),
            (Some(Refusal::Lookup(lookup)), None) => lookup.outcome(),
            (Some(Refusal::ClosedPort { .. } | Refusal::LoopbackOnly { .. }), Some(place)) => {
                Outcome::Refused(place.at)
            }
            _ => self.outcome.clone(),
        };

        Trace {
            place: place.cloned(),
            transfer: self.transfer.clone(),
            refusal: self.refusal.clone(),
            ..self.part(hops, outcome)
        }
    }

    fn part(&self, hops: &[Hop], outcome: Outcome) -> Trace {
        Trace { hops: hops.to_vec(), latency: self.latency, ..Trace::local(outcome) }
    }
}

/// Returns the first proxy, the hops up to the arrival there, and those that follow.
fn split_at_proxy(hops: &[Hop]) -> Option<(&Place, &[Hop], &[Hop])> {
    hops.array_windows().enumerate().find_map(|(index, [hop, next])| {
        let HopKind::Arrive { place, routing: None, .. } = &hop.what else { return None };
        // A server that calls a dependency writes its own response.
        if matches!(next.what, HopKind::Upstream { .. }) {
            return None;
        }

        let (before, after) = hops.split_at(index + 1);
        Some((place, before, after))
    })
}
