//! Serves the hosts outside the cluster, and records what a run assumes about them.

use api::core::v1::Service;
use api::wire::WatchSpec;
use api::{Kind as _, Object};
use base::{Str, lit};
use network::{IpAddr, Origin, Outcome, Payload, Place, Reply, Trace};

use super::hosts::Hosts;
use crate::Cluster;

const GUESSED_HOST: &str = "This Pod reached an external host that may not exist. The simulator has no \
    internet access, and assumes that every name under a public domain has a web server. To define a \
    host, add it to the scenario's outside list.";
const OTHER_HOST_HEADER: &str = "The simulator assumes that the external host answers an HTTP request \
    whose Host header has another name, such as this Service's. Many real servers respond with an \
    error. Set the Host header to the externalName.";

impl Cluster {
    /// Records an assumption if a Pod got its answer from a host that the simulator made up.
    pub(super) fn note_external_host(&mut self, trace: &Trace, from: &Origin) {
        if let (Some(place), Origin::Pod(ip)) = (&trace.place, from)
            && place.node.is_empty()
            && matches!(trace.outcome, Outcome::Answered(_))
            && self.config.outside.is_guessed(place.at.ip())
            && let Some(pod) = self.pod_object(*ip)
        {
            self.assume(&pod, GUESSED_HOST);
        }
    }
}

impl Hosts<'_> {
    /// Returns an external host's reply.
    pub(super) fn answer_outside(&mut self, place: &Place, payload: &Payload) -> Reply {
        let ip = place.at.ip();
        let reply = self.outside.serve(place.at, place.protocol, payload);

        // A scenario's own host responds as the scenario says.
        if let (Reply::Respond { .. }, Payload::Http(request)) = (&reply, payload)
            && self.outside.defined_name(ip).is_none()
            && !self.outside.is_own_name(ip, request.hostname())
            && let Some(service) = self.alias_of(ip)
        {
            self.assumed.push((service, OTHER_HOST_HEADER));
        }
        reply
    }

    /// Returns the name on the certificate that an external host presents to a client that asks for `asked`.
    pub(super) fn external_name(&self, ip: IpAddr, asked: Str) -> Str {
        if self.outside.is_own_name(ip, &asked)
            || !self.compat.has(compat::Change::StrictConnections)
        {
            return asked;
        }

        // An address is a hash, so the host's name is known only from something that names it.
        let aliased = || Some(self.alias_of(ip)?.get::<Service>()?.spec.external_name.clone());
        let known = self.outside.defined_name(ip).cloned().or_else(aliased);
        known.map_or(lit!("default.invalid"), |name| name.trim_end_matches('.').into())
    }

    /// Returns an ExternalName Service that leads to the host at an address.
    fn alias_of(&self, ip: IpAddr) -> Option<Object> {
        let services = self.server.list(&WatchSpec::all(Service::INFO)).ok()?.items;
        services.into_iter().find(|object| {
            let service = object.get::<Service>();
            service.is_some_and(|service| self.outside.is_own_name(ip, &service.spec.external_name))
        })
    }
}
