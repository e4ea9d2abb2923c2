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
        let mut requests = Vec::new();
        let mut start = 0;
        let mut end = 0;
        let mut connections = self.connections().peekable();
        while let Some(hops) = connections.next() {
            end += hops.len();
            if let Some(HopKind::Arrive { place, routing: None, .. }) =
                hops.last().map(|it| &it.what)
                && connections.peek().is_some()
            {
                requests.push((place, self.request_to_proxy(place, &self.hops[start..end])));
                start = end;
            }
        }

        let mut requests = requests.into_iter();
        let (mut sender, own) = requests.next()?;
        let mut forwarded = Vec::new();
        for (proxy, request) in requests {
            forwarded.push((sender.clone(), request));
            sender = proxy;
        }
        forwarded.push((sender.clone(), self.last_request(&self.hops[start..])));

        Some(Proxied { own: Trace { reused: self.reused, ..own }, forwarded })
    }

    /// Iterates over the hops of each connection: the client's, and one for each proxy. A connection
    /// ends with its arrival. The last server's calls to its dependencies are left out.
    pub fn connections(&self) -> impl Iterator<Item = &[Hop]> {
        let is_call = |hop: &Hop| matches!(hop.what, HopKind::Upstream { .. });
        let own = &self.hops[..self.hops.iter().position(is_call).unwrap_or(self.hops.len())];
        own.split_inclusive(|hop| matches!(hop.what, HopKind::Arrive { .. }))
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
