//! What a Service's present state proves about an earlier request.
//!
//! `diagnosis` knows more causes, but it explains the present and lists all Pods to do so.

use api::Key;
use api::core::v1::{Pod, Service};
use api::discovery::v1::Endpoint;
use api::meta::v1::ObjectMeta;
use base::Instant;
use network::IpAddr;

use crate::diagrams::inside::Inside;
use crate::diagrams::inside::requests::{SCANNED_MAX, endpoints};
use crate::diagrams::selection::PodSelector;
use crate::world::World;

/// A Service at the displayed time.
pub struct ServiceState<'a> {
    world: &'a World,
    key: Key,
    service: Option<&'a Service>,
    /// Whether the Service or one of its EndpointSlices was written after the request.
    has_changed: bool,
}

/// Why a Service gave a request no endpoint.
pub enum Emptiness<'a> {
    /// Its selector matches no Pod.
    NoMatch(Option<MeantPod<'a>>),
    /// None of its endpoints is ready.
    NoneReady(MeantPod<'a>),
    /// It has ready endpoints, but a stopped kube-proxy has written no rule for them.
    StaleRule,
    /// The state doesn't tell.
    Unknown,
}

/// A Pod that a Service was probably meant to route to.
pub struct MeantPod<'a> {
    /// The Pod.
    pub pod: &'a Pod,
    /// Its label that differs from the selector. Empty if there is none.
    pub label: String,
}

impl<'a> ServiceState<'a> {
    /// Looks up a Service for a request that was made at `at`.
    pub fn new(inside: &Inside<'a>, key: &Key, at: Instant) -> ServiceState<'a> {
        // The API server forgets only old writes.
        let is_newer = |meta: &ObjectMeta| {
            let revision = meta.resource_version.parse().ok();
            let write = revision.and_then(|revision| inside.cluster.server().cause_of(revision));
            write.is_some_and(|write| write.time > at)
        };

        let world = inside.cx.world;
        let service = world.get::<Service>(key);
        let has_changed = service.is_none_or(|service| is_newer(&service.metadata))
            || world.slices_of(key).any(|slice| is_newer(&slice.metadata));
        ServiceState { world, key: key.clone(), service, has_changed }
    }

    /// Returns whether an endpoint has stopped being a ready one since the request.
    pub fn has_lost(&self, ip: IpAddr) -> bool {
        let ip = ip.to_string();
        let mut ready = endpoints(self.world, &self.key).filter(|endpoint| endpoint.is_ready());
        self.has_changed && !ready.any(|it| it.addresses.iter().any(|address| *address == *ip))
    }

    /// Returns whether the Service has changed since the request, and now has a ready endpoint.
    pub fn has_gained_endpoints(&self) -> bool {
        self.has_changed && endpoints(self.world, &self.key).any(Endpoint::is_ready)
    }

    /// Returns whether the Service is known to have lacked a port.
    pub fn lacks_port(&self, port: u16) -> bool {
        let has_port = |it: &Service| it.spec.ports.iter().any(|it| it.port == i32::from(port));
        !self.has_changed && self.service.is_some_and(|service| !has_port(service))
    }

    /// Returns why the Service gave the request no endpoint. `node` has the rules that it passed.
    pub fn emptiness(&self, node: Option<&str>) -> Emptiness<'a> {
        let Some(service) = self.service.filter(|it| !self.has_changed && it.has_pod_selector())
        else {
            return Emptiness::Unknown;
        };

        if endpoints(self.world, &self.key).any(Endpoint::is_ready) {
            let machine = node.map(|node| self.world.infra.machine(node));
            let is_stopped = machine.is_some_and(|machine| machine.kube_proxy == Some(false));
            return if is_stopped { Emptiness::StaleRule } else { Emptiness::Unknown };
        }

        let pods = || self.world.within::<Pod>(&self.key.namespace).map(|(_, pod)| pod);
        let selector = PodSelector::of_service(service);
        let selected = || pods().filter(|pod| selector.matches(pod));
        if pods().nth(SCANNED_MAX).is_some() || selected().any(|pod| pod.is_ready()) {
            return Emptiness::Unknown;
        }
        if let Some(pod) = selected().next() {
            return Emptiness::NoneReady(MeantPod { pod, label: String::new() });
        }

        let is_meant = |pod: &&Pod| {
            pod.metadata.name.starts_with(self.key.name.as_str())
                || selector.left_at(self.world, pod).is_some()
        };
        Emptiness::NoMatch(pods().find(is_meant).map(|pod| {
            let labels = &pod.metadata.labels;
            let differing = service.spec.selector.iter().find_map(|(name, wanted)| {
                labels.get(name).filter(|value| *value != wanted).map(|it| format!("{name}={it}"))
            });
            MeantPod { pod, label: differing.unwrap_or_default() }
        }))
    }
}
