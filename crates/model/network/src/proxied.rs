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
        let mut arrivals = self.arrivals_at_proxies();
        let (mut sender, mut start) = arrivals.next()?;
        let own = self.request_to_proxy(sender, &self.hops[..start]);

        let mut forwarded = Vec::new();
        for (proxy, end) in arrivals {
            forwarded.push((sender.clone(), self.request_to_proxy(proxy, &self.hops[start..end])));
            sender = proxy;
            start = end;
        }
        forwarded.push((sender.clone(), self.last_request(&self.hops[start..])));

        let own = Trace { reused: self.reused, is_guess: self.is_guess, ..own };
        Some(Proxied { own, forwarded })
    }

    /// Returns the hops of [`Proxied::own`] without copying them, or `None` if no server forwarded
    /// the request.
    pub fn hops_to_proxy(&self) -> Option<&[Hop]> {
        let (_, end) = self.arrivals_at_proxies().next()?;
        Some(&self.hops[..end])
    }

    /// Iterates over the servers that forwarded the request, each with the number of hops up to it.
    fn arrivals_at_proxies(&self) -> impl Iterator<Item = (&Place, usize)> {
        let mut end = 0;
        let followed = self.connections().zip(self.connections().skip(1));
        followed.filter_map(move |(hops, _)| {
            end += hops.len();
            match &hops.last()?.what {
                HopKind::Arrive { place, routing: None, .. } => Some((place, end)),
                _ => None,
            }
        })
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
