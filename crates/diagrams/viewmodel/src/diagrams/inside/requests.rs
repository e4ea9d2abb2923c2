//! What the kube-proxy and request path diagrams share: choosing a request, and reading its trace.

pub mod items;
pub mod legs;
pub mod rules;
pub mod send;

use std::sync::Arc;

use api::Key;
use api::core::v1::Service;
use api::discovery::v1::Endpoint;
use base::Duration;
use cluster::decisions::{Decision, NetworkRequest, Query, Report};
use network::SocketAddr;

use super::Inside;
use crate::diagrams::is_system;
use crate::world::World;

/// How long the user's request is preferred to newer ones from Pods.
const USER_REQUEST_SHOWN: Duration = Duration::secs(60);
/// How long a Pod's request is shown before a newer one replaces it.
const POD_REQUEST_SHOWN: Duration = Duration::secs(3);
/// The maximum number of Pods or Services that one search looks at.
pub const SCANNED_MAX: usize = 400;

/// The requests that a diagram chooses from.
pub struct Candidates<'a> {
    /// The user's requests.
    pub own: Query,
    /// The requests to fall back on.
    pub others: Query,
    /// Returns whether the cluster has changed so much since a request that it would mislead.
    pub is_outdated: &'a dyn Fn(&Decision) -> bool,
}

impl Candidates<'_> {
    /// Returns the request to show. It's outdated only if it's pinned, or there is no newer one.
    pub fn choose(self, inside: &Inside<'_>) -> Option<Arc<Decision>> {
        // Asking every time keeps both queries tracked.
        let own = inside.latest(self.own);
        let newest = inside.latest(self.others.clone());
        if inside.pinned.is_some() {
            return inside.pinned.clone();
        }

        // The request that the user has just sent stays, whatever Pods send after it.
        let world = inside.cx.world;
        if world.subject.is_request && own.as_ref().is_some_and(|own| !(self.is_outdated)(own)) {
            return own;
        }

        let holds = |decision: &Arc<Decision>, span: Duration| {
            inside.cluster.now() < decision.position.at + span && !(self.is_outdated)(decision)
        };
        let recent = own.clone().filter(|own| holds(own, USER_REQUEST_SHOWN));
        let previous = || {
            let previous = inside.previous.clone().filter(|it| self.others.matches(it));
            previous.filter(|previous| holds(previous, POD_REQUEST_SHOWN))
        };

        // A client that is gone says nothing about the object that the user has turned to since.
        let is_about_object = world.subject.key.is_some() && !world.subject.is_request;
        [recent, previous(), newest, own].into_iter().flatten().find(|decision| {
            let client = request_of(decision).and_then(|request| request.pod.as_ref());
            !is_about_object || client.is_none_or(|pod| world.object("Pod", pod).is_some())
        })
    }
}

/// Returns the report of a decision of the network.
pub fn request_of(decision: &Decision) -> Option<&NetworkRequest> {
    match &decision.report {
        Report::NetworkRequest(request) => Some(request),
        _ => None,
    }
}

/// Returns the endpoints in all of a Service's EndpointSlices.
pub fn endpoints<'a>(world: &'a World, service: &Key) -> impl Iterator<Item = &'a Endpoint> {
    let slices: Vec<_> = world.slices_of(service).collect();
    slices.into_iter().flat_map(|slice| &slice.endpoints)
}

/// Returns the user's Services that have a cluster IP, starting with the one in focus.
pub fn user_services<'a>(inside: &Inside<'a>) -> impl Iterator<Item = (&'a Key, &'a Service)> {
    let world = inside.cx.world;
    let all = world.all::<Service>().take(SCANNED_MAX).filter(|(key, service)| {
        !is_system(&key.namespace) && !is_api_service(key) && cluster_ip(service).is_some()
    });

    let focus = inside.cx.wanted.filter(|wanted| wanted.kind == "Service");
    let focused = focus.and_then(|wanted| Some((&wanted.key, world.get(&wanted.key)?)));
    focused.into_iter().chain(all)
}

/// Returns whether this is the Service of the API server.
pub fn is_api_service(key: &Key) -> bool {
    key.namespace == "default" && key.name == "kubernetes"
}

/// Returns a Service's cluster IP, unless it's headless or an ExternalName.
pub fn cluster_ip(service: &Service) -> Option<network::IpAddr> {
    service.spec.cluster_ip.parse().ok()
}

/// Returns the Service that has a cluster IP or node port at the displayed time. This is for
/// packets that passed none of its rules.
pub fn service_at(inside: &Inside<'_>, to: SocketAddr) -> Option<Key> {
    let is_node = inside.cluster.fabric().node_at(to.ip()).is_some();
    let has_address = |service: &Service| {
        if is_node {
            service.spec.ports.iter().any(|port| port.node_port == i32::from(to.port()))
        } else {
            cluster_ip(service) == Some(to.ip())
        }
    };

    let mut services = inside.cx.world.all::<Service>().take(SCANNED_MAX);
    services.find(|(_, service)| has_address(service)).map(|(key, _)| key.clone())
}
