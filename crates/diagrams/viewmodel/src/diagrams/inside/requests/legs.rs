//! Splits a trace into its connections: the client's, and one for each proxy.

use network::{Hop, HopKind, Place, Routing, Trace};

/// The hops of one connection.
#[derive(Clone, Copy)]
pub struct Leg<'a> {
    /// The proxy or server that opened the connection, or `None` for the request's own client.
    pub client: Option<&'a Place>,
    /// The hops that carried the DNS query.
    pub query: &'a [Hop],
    /// The result of the DNS lookup, if there was one.
    pub resolve: Option<&'a HopKind>,
    /// The hops after the lookup. The last is the arrival, if the packet arrived.
    pub hops: &'a [Hop],
}

/// A server's call to one of its dependencies.
#[derive(Clone, Copy)]
pub struct Dependency<'a> {
    /// The server.
    pub from: &'a Place,
    /// The dependency's host and port.
    pub address: &'a str,
    /// The trace of the call.
    pub trace: &'a Trace,
}

/// Returns the connections of a trace, without the calls to dependencies. `client` sent the request.
pub fn legs<'a>(trace: &'a Trace, mut client: Option<&'a Place>) -> Vec<Leg<'a>> {
    let mut legs = Vec::new();
    for hops in trace.connections() {
        let leg = match hops.iter().position(|hop| matches!(hop.what, HopKind::Resolve { .. })) {
            Some(at) => {
                let resolve = Some(&hops[at].what);
                Leg { client, query: &hops[..at], resolve, hops: &hops[at + 1..] }
            }
            None => Leg { client, query: &[], resolve: None, hops },
        };
        client = leg.destination();
        legs.push(leg);
    }
    legs
}

/// Returns the calls that the last server of a trace made itself.
pub fn dependencies(trace: &Trace) -> impl Iterator<Item = Dependency<'_>> {
    trace.hops.iter().filter_map(|hop| match &hop.what {
        HopKind::Upstream { from, to, trace } => Some(Dependency { from, address: to, trace }),
        _ => None,
    })
}

impl<'a> Leg<'a> {
    /// Returns where the packet arrived, or where a NetworkPolicy kept it from arriving.
    pub fn destination(self) -> Option<&'a Place> {
        match &self.hops.last()?.what {
            HopKind::Arrive { place, .. } | HopKind::Denied { place, .. } => Some(place),
            _ => None,
        }
    }

    /// Returns the lookups of the ingress controller, if the connection leads to one.
    pub fn routing(self) -> Option<&'a Routing> {
        match &self.hops.last()?.what {
            HopKind::Arrive { routing, .. } => routing.as_deref(),
            _ => None,
        }
    }

    /// Returns whether no host had the packet's last destination.
    pub fn leads_nowhere(self) -> bool {
        self.hops.last().is_some_and(|hop| matches!(hop.what, HopKind::Nowhere { .. }))
    }

    /// Returns whether the connection was refused, or its packet was lost.
    pub fn has_failed(self) -> bool {
        self.hops.iter().any(|hop| match &hop.what {
            HopKind::Tables { passage, .. } => passage.verdict != network::Verdict::Accept,
            HopKind::Arrive { listening, .. } => !listening,
            HopKind::Link { cut, .. } => *cut,
            HopKind::Denied { .. } | HopKind::Nowhere { .. } => true,
            _ => false,
        })
    }
}
