//! The verdict on a Service: what its EndpointSlices list, and whether those Pods listen.

use api::core::v1::{Pod, Service};
use api::discovery::v1::{Endpoint, EndpointSlice};
use api::int_or_string::IntOrString;
use api::object::Key;
use api::well_known::{SLICE_CONTROLLER, SLICE_MANAGED_BY};
use api::{Kind as _, Object};
use base::{BTreeMap, Str};

use super::{Objects, PodCounts};
use crate::lookup::is_addon;

/// The number of ready Pods per workload and EndpointSlice that are checked for a listening process.
const SAMPLE: usize = 3;
/// The maximum number of EndpointSlices whose Pods are checked.
const SLICES_MAX: usize = 8;

/// The verdict on a Service. Only [`Connectivity`](super::Connectivity) says that it delivers traffic.
#[derive(Clone, Debug)]
pub struct ServiceVerdict {
    /// The Service.
    pub subject: Key,
    /// The first of the states that applies.
    pub state: ServiceState,
    /// The endpoints in its EndpointSlices.
    pub endpoints: EndpointCounts,
    /// The Pods that its selector matches, if [`ServiceVerdict::with_pods`] has counted them.
    pub pods: Option<PodCounts>,
    has_no_endpoints: bool,
    pub(crate) ports: Vec<PortHealth>,
}

/// The state of a Service, in the order in which the states are checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceState {
    /// The type is ExternalName, so there are no endpoints.
    Alias,
    /// There is no selector, so Kubernetes doesn't manage the endpoints.
    Unmanaged,
    /// The EndpointSlices haven't caught up with the Pods, or with the Service's ports.
    NotObserved,
    /// There are ready endpoints, but their Pods have no port with the name in `targetPort`.
    UndefinedPort,
    /// There are endpoints, but none is ready.
    NoneReady,
    /// There are no endpoints, except terminating ones.
    NoEndpoints,
    /// The sampled Pods listen on none of the target ports, except any for monitoring. Holds the first.
    ClosedPort(u16),
    /// There are ready endpoints.
    HasEndpoints,
}

/// The number of a Service's endpoints in each condition. A Pod counts once.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EndpointCounts {
    /// Those that should get new connections.
    pub ready: u32,
    /// Those that are neither ready nor terminating.
    pub unready: u32,
    /// Those that aren't ready because their Pod has been deleted.
    pub terminating: u32,
}

/// The sampled Pods behind one TCP port of a Service.
#[derive(Clone, Debug)]
pub(crate) struct PortHealth {
    /// The name of the Service's port.
    pub name: Str,
    pub target: u16,
    pub listening: Vec<Key>,
    pub refusing: Vec<Key>,
}

/// The reason why a Service can't deliver any traffic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceFault {
    /// The Service has a selector, but no ready endpoints.
    NoEndpoints,
    /// The Service's Pods listen on none of its target ports, except any for monitoring. Holds the first.
    ClosedPort(u16),
}

impl ServiceVerdict {
    /// Reads a Service's EndpointSlices. `is_closed` says whether a Pod refuses connections on a port.
    ///
    /// This is cheap enough for every Service on each frame, because it doesn't search for the selected
    /// Pods. So the state is never [`ServiceState::NotObserved`].
    pub fn of<'a>(
        service: &Service,
        slices: impl Iterator<Item = &'a EndpointSlice>,
        is_closed: &dyn Fn(&Key, u16) -> bool,
    ) -> ServiceVerdict {
        let mut verdict = ServiceVerdict {
            subject: Key::of(&service.metadata),
            state: ServiceState::Alias,
            endpoints: EndpointCounts::default(),
            pods: None,
            has_no_endpoints: service.has_pod_selector(),
            ports: Vec::new(),
        };
        if service.spec.type_ == "ExternalName" {
            return verdict;
        }

        // The clients of a headless Service choose the Pod's port themselves.
        let checks_ports = service.has_pod_selector()
            && !service.is_headless()
            && !is_addon(&service.metadata.namespace);
        let mut usable = 0;
        for slice in slices.filter(|slice| is_primary(service, slice)) {
            let ready_before = verdict.endpoints.ready;
            for endpoint in &slice.endpoints {
                verdict.endpoints.add(endpoint);
            }

            // A slice has no ports if its Pods lack the named targetPort.
            let has_ports = !slice.ports.is_empty() || service.spec.ports.is_empty();
            if has_ports && verdict.endpoints.ready > ready_before {
                verdict.has_no_endpoints = false;
                usable += 1;
                if checks_ports && usable <= SLICES_MAX {
                    verdict.add_slice(slice, is_closed);
                }
            }
        }

        verdict.state = match verdict.fault() {
            _ if !service.has_pod_selector() => ServiceState::Unmanaged,
            Some(ServiceFault::NoEndpoints) => match verdict.endpoints {
                EndpointCounts { ready: 1.., .. } => ServiceState::UndefinedPort,
                EndpointCounts { unready: 1.., .. } => ServiceState::NoneReady,
                EndpointCounts { .. } => ServiceState::NoEndpoints,
            },
            Some(ServiceFault::ClosedPort(port)) => ServiceState::ClosedPort(port),
            None => ServiceState::HasEndpoints,
        };
        verdict
    }

    /// Like [`ServiceVerdict::of`], but also compares the EndpointSlices with the namespace's Pods.
    pub fn with_pods(
        objects: &dyn Objects,
        service: &Service,
        is_closed: &dyn Fn(&Key, u16) -> bool,
    ) -> ServiceVerdict {
        let slices = objects.endpoint_slices(&Key::of(&service.metadata));
        let slices: Vec<&EndpointSlice> = slices.iter().filter_map(Object::get).collect();
        let mut verdict = ServiceVerdict::of(service, slices.iter().copied(), is_closed);
        if !service.has_pod_selector() {
            return verdict;
        }

        let pods = objects.list(Pod::INFO, &service.metadata.namespace);
        let mut pods: Vec<&Pod> = pods.iter().filter_map(Object::get).collect();
        pods.retain(|pod| service.selects(&pod.metadata.labels));

        verdict.pods = Some(pods.iter().copied().collect());
        if !has_caught_up(service, &slices, &pods) {
            verdict.state = ServiceState::NotObserved;
        }
        verdict
    }

    /// Returns why the Service delivers nothing. A closed port among open ones isn't a fault,
    /// because many Services list ports for features that are turned off. An open port for monitoring
    /// doesn't count.
    pub fn fault(&self) -> Option<ServiceFault> {
        if self.has_no_endpoints {
            return Some(ServiceFault::NoEndpoints);
        }
        Some(ServiceFault::ClosedPort(self.faulty_port()?.target))
    }

    /// Returns the first port that isn't for monitoring, if all such ports are closed.
    pub(crate) fn faulty_port(&self) -> Option<&PortHealth> {
        let has_main_port = self.ports.iter().any(|port| !is_for_monitoring(&port.name));
        let mut ports =
            self.ports.iter().filter(|port| !has_main_port || !is_for_monitoring(&port.name));
        let first = ports.next()?;
        (first.is_closed() && ports.all(PortHealth::is_closed)).then_some(first)
    }

    /// Returns whether every Pod refuses connections to the Service's port with this name.
    pub fn refuses(&self, port_name: &str) -> bool {
        self.ports.iter().any(|port| port.name == port_name && port.is_closed())
    }

    fn add_slice(&mut self, slice: &EndpointSlice, is_closed: &dyn Fn(&Key, u16) -> bool) {
        let pods = sample(slice);
        for port in &slice.ports {
            let is_tcp = port.protocol.as_deref().is_none_or(|protocol| protocol == "TCP");
            let target = port.port.and_then(|number| u16::try_from(number).ok());
            let Some(target) = target.filter(|_| is_tcp) else { continue };

            let name = port.name.clone().unwrap_or_default();
            let index = self.ports.iter().position(|known| known.name == name);
            let index = index.unwrap_or(self.ports.len());
            if index == self.ports.len() {
                self.ports.push(PortHealth { name, target, listening: vec![], refusing: vec![] });
            }

            let health = &mut self.ports[index];
            for pod in &pods {
                if is_closed(pod, target) {
                    health.refusing.push(pod.clone());
                } else {
                    health.listening.push(pod.clone());
                }
            }
        }
    }
}

impl EndpointCounts {
    /// Counts the endpoints that aren't on their way out. "2 of 3 ready" counts these.
    pub fn live(&self) -> u32 {
        self.ready + self.unready
    }

    fn add(&mut self, endpoint: &Endpoint) {
        if endpoint.is_ready() {
            self.ready += 1;
        } else if endpoint.is_terminating() {
            self.terminating += 1;
        } else {
            self.unready += 1;
        }
    }
}

impl PortHealth {
    pub fn is_closed(&self) -> bool {
        self.listening.is_empty() && !self.refusing.is_empty()
    }
}

/// Returns whether the name of a port or Service says that users' requests don't go there.
pub fn is_for_monitoring(name: &str) -> bool {
    let words = ["metric", "exporter", "prom", "monitor", "stat", "health", "admin", "debug"];
    name.split('-').any(|part| part != "static" && words.iter().any(|word| part.starts_with(word)))
}

/// Returns a few ready Pods of each workload, going by the prefixes of their names.
fn sample(slice: &EndpointSlice) -> Vec<Key> {
    fn prefix(name: &str) -> &str {
        name.rsplit_once('-').map_or(name, |(prefix, _)| prefix)
    }

    let mut pods: Vec<Key> = Vec::new();
    for endpoint in slice.endpoints.iter().filter(|endpoint| endpoint.is_ready()) {
        let Some(target) = &endpoint.target_ref else { continue };
        let siblings = pods.iter().filter(|pod| prefix(&pod.name) == prefix(&target.name));
        if siblings.count() < SAMPLE {
            pods.push(Key::new(slice.metadata.namespace.clone(), target.name.clone()));
        }
    }
    pods
}

/// Returns whether a slice has the addresses of the Service's first IP family. A dual-stack Service
/// lists each Pod in two slices, and only this one counts.
pub(super) fn is_primary(service: &Service, slice: &EndpointSlice) -> bool {
    service.spec.ip_families.first().is_none_or(|family| *family == slice.address_type)
}

/// Returns whether the controller's slices list exactly the selected Pods, as they are now.
fn has_caught_up(service: &Service, slices: &[&EndpointSlice], pods: &[&Pod]) -> bool {
    let mut missing: BTreeMap<&Str, &Pod> = BTreeMap::new();
    for pod in pods {
        if !pod.has_finished() && !pod.status.pod_ip.is_empty() {
            missing.insert(&pod.metadata.name, pod);
        }
    }

    for slice in slices {
        if slice.metadata.labels.text(SLICE_MANAGED_BY) != Some(SLICE_CONTROLLER)
            || !is_primary(service, slice)
        {
            continue;
        }
        for endpoint in &slice.endpoints {
            let pod = endpoint.target_ref.as_ref().and_then(|target| missing.remove(&target.name));
            if !pod.is_some_and(|pod| describes(endpoint, pod, service)) {
                return false;
            }
        }
        if !slice.endpoints.is_empty() && !has_target_ports(slice, service) {
            return false;
        }
    }
    missing.is_empty()
}

/// Returns whether an endpoint has a Pod's current address and conditions.
fn describes(endpoint: &Endpoint, pod: &Pod, service: &Service) -> bool {
    let is_ready = service.spec.publish_not_ready_addresses || pod.is_ready() && pod.is_active();
    let mut ips = pod.status.pod_ips.iter().map(|it| &it.ip).chain([&pod.status.pod_ip]);

    endpoint.is_ready() == is_ready
        && endpoint.is_terminating() == pod.is_terminating()
        && ips.any(|ip| endpoint.addresses.contains(ip))
}

/// Returns whether a slice has each `targetPort` that the Service gives as a number.
fn has_target_ports(slice: &EndpointSlice, service: &Service) -> bool {
    service.spec.ports.iter().all(|port| match &port.target_port {
        Some(IntOrString::Int(number)) => slice.ports.iter().any(|it| it.port == Some(*number)),
        _ => true,
    })
}
