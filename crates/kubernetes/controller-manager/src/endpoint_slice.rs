//! The EndpointSlice controller: publishes a Service's Pods in slices of up to 100 endpoints.
//!
//! Upstream: `pkg/controller/endpointslice/endpointslice_controller.go`.
//!
//! Known deviations:
//! - Ports are ordered by name instead of by hash, and endpoints by Pod name.
//! - An exact copy of a slice, with its owner, is removed only when the Service is next reconciled.
//! - A failed reconcile is retried until it succeeds, where upstream gives up after 15 retries. A
//!   conflict records no event.
//! - Services with topology-aware routing are reconciled whenever a node's readiness, zone or CPU
//!   changes, not only when a zone becomes overloaded.

use core::net::IpAddr;

use api::core::v1::{Node, ObjectReference, Pod, Service};
use api::discovery::v1::{
    Endpoint, EndpointConditions, EndpointHints, EndpointPort, EndpointSlice, ForNode, ForZone,
};
use api::evidence::{Input, Outcome, Topic};
use api::meta::v1::ObjectMeta;
use api::object::{Key, Kind, KindInfo};
use api::selector::Selector;
pub use api::well_known::SERVICE_NAME;
use api::well_known::SLICE_CONTROLLER;
use api::wire::{Verb, aggregate};
use base::{BTreeMap, BTreeSet, Duration, List, Str, list, lit};
use client::{Counted, Cx, Delta, Enqueue, Failure, Plan, Reconcile, Reconciled};

use crate::services;

mod fill;
mod topology;

/// The maximum number of endpoints per slice.
pub const ENDPOINTS_MAX: usize = 100;
/// The label that names the controller managing a slice.
pub const MANAGED_BY: &str = api::well_known::SLICE_MANAGED_BY;
const ZONE: &str = "topology.kubernetes.io/zone";

/// How long another client's change to a slice lasts before the controller reverts it.
const REVERT_DELAY: Duration = Duration::secs(1);

/// The EndpointSlice controller.
#[derive(Clone, Default)]
pub struct EndpointSlices {
    times: services::TriggerTimes,
    /// The Services that enable topology-aware routing.
    topology: BTreeSet<Key>,
    /// The Services whose endpoints currently have zone hints.
    hinted: BTreeSet<Key>,
    /// The slices whose next change is this controller's own.
    written: BTreeSet<Key>,
}

impl Reconcile for EndpointSlices {
    fn name(&self) -> &'static str {
        "endpoint-slice-controller"
    }

    fn watches(&self) -> Vec<&'static KindInfo> {
        vec![Service::INFO, Pod::INFO, EndpointSlice::INFO, Node::INFO]
    }

    fn reset(&mut self) {
        *self = EndpointSlices::default();
    }

    fn on_delta(&mut self, cx: &Cx<'_>, delta: &Delta, queue: &mut Enqueue) {
        if delta.is::<Node>() {
            let share = |node: Option<&Node>| {
                let capacity = node.and_then(topology::share);
                capacity.map(|capacity| capacity.map(|(zone, cpu)| (zone.clone(), cpu)))
            };
            if !self.topology.is_empty() && share(delta.before()) != share(delta.after()) {
                self.topology.iter().for_each(|key| queue.add(key.clone()));
            }
            return;
        }

        if !delta.is::<EndpointSlice>() {
            return services::concerned(cx, delta, queue);
        }

        // If another client's change came first, our write gets a conflict and is retried.
        let is_own_creation = delta.added() && delta.meta().controller().is_some();
        if self.written.remove(&delta.key()) || is_own_creation {
            return;
        }

        // A relabeled slice concerns both the Service that it left and the one that it joined.
        for slice in delta.old.iter().chain(&delta.new) {
            if let Some(service) = managed_for(slice.meta()) {
                let key = Key::new(slice.meta().namespace.clone(), service.clone());
                queue.after(key, REVERT_DELAY);
            }
        }
    }

    fn backoff(&self) -> (Duration, Duration) {
        (Duration::secs(1), Duration::secs(1_000))
    }

    fn failed(&mut self, cx: &Cx<'_>, key: &Key, failure: &Failure) -> Plan {
        let mut plan = Plan::settled();
        let Some(service) = cx.services().get(key) else { return plan };

        let slice = &failure.request.name;
        self.written.remove(&Key::new(key.namespace.clone(), slice.clone()));
        let action = match failure.request.verb {
            Verb::Create(_) => "create".to_owned(),
            Verb::Delete(_) => format!("delete {slice}"),
            _ => format!("update {slice}"),
        };
        let error = format!(
            "failed to {action} EndpointSlice for Service {}/{}: {}",
            key.namespace,
            key.name,
            failure.message()
        );
        report_errors(service, &[error], &mut plan);
        plan
    }

    fn reconcile(&mut self, cx: &Cx<'_>, key: &Key) -> Reconciled {
        let Some(service) = cx.services().get(key) else {
            self.times.forget(key);
            self.topology.remove(key);
            self.hinted.remove(key);
            return Reconciled::done();
        };
        if !service.has_pod_selector() {
            return Reconciled::done();
        }

        let selector = Selector::from_labels(service.spec.selector.iter());
        let pods: Vec<&Pod> = cx.pods().selected(&key.namespace, &selector).collect();
        let changed_at = self.times.changed(service, &pods);
        let mut plan = Plan::settled();
        if pods.is_empty() {
            let message = format!("No Pod has the labels {selector}");
            plan.decided(service, Topic::Status, "NoPods", &message).field("spec.selector");
        }
        services::record_unresolved_port(service, &pods, &mut plan);

        // Labels decide which slices belong to the Service. The garbage collector deletes those of
        // an earlier Service of the same name, unless they were orphaned.
        let is_ours = |slice: &&EndpointSlice| {
            managed_for(&slice.metadata) == Some(&key.name)
                && slice.metadata.deletion_timestamp.is_none()
        };
        let cache = cx.endpoint_slices();
        let slices: Vec<&EndpointSlice> =
            cache.owned_by(&service.metadata.uid).filter(is_ours).collect();
        let orphans = cache.orphans_in(&key.namespace).filter(is_ours);

        let families = families(service);
        let mut errors = Vec::new();
        let mut work = fill::Work::new(service, changed_at);
        let mut desired = EndpointCounts::default();
        for family in &families {
            let mut groups = desired_endpoints(cx, service, &pods, *family, &mut errors);
            self.sync_zone_hints(cx, service, *family, &mut groups, &mut plan);
            desired.add(groups.values().flatten());
            let existing =
                slices.iter().filter(|slice| slice.address_type == family.name()).copied();
            work.reconcile(*family, existing.collect(), groups);
        }

        let mut current = EndpointCounts::default();
        current.add(slices.iter().flat_map(|slice| &slice.endpoints));
        plan.counted(Counted::ReadyEndpoints, desired.ready, current.ready);
        plan.counted(Counted::Endpoints, desired.all, current.all);

        // Slices are left over when the Service drops an IP family.
        let has_served_family = |slice: &&&EndpointSlice| {
            families.iter().any(|family| slice.address_type == family.name())
        };
        let strays = slices.iter().filter(|slice| !has_served_family(slice)).copied();
        work.finish(strays.chain(orphans).collect(), &mut plan);

        for request in plan.requests().filter(|request| !request.name.is_empty()) {
            self.written.insert(Key::new(key.namespace.clone(), request.name.clone()));
        }
        if !errors.is_empty() {
            report_errors(service, &errors, &mut plan);
            plan.again_with_backoff();

            // The only error is a Pod whose node doesn't exist.
            let has_node = |pod: &Pod| cx.nodes().global(&pod.spec.node_name).is_some();
            if let Some(pod) =
                pods.iter().find(|pod| !pod.spec.node_name.is_empty() && !has_node(pod))
            {
                return plan.ends(Outcome::waiting_for(
                    service,
                    Input::of(*pod, "spec.nodeName"),
                    &errors[0],
                ));
            }
        }
        plan.done()
    }
}

impl EndpointSlices {
    /// Assigns zone hints if the Service enables them, and records events when hints start, fail or
    /// stop.
    fn sync_zone_hints(
        &mut self,
        cx: &Cx<'_>,
        service: &Service,
        family: Family,
        groups: &mut Groups,
        plan: &mut Plan,
    ) {
        let key = Key::of(&service.metadata);
        let mut record = |type_: &'static str, reason: &'static str, summary: &str| {
            let text = format!("{summary}, addressType: {}", family.name());
            plan.event(service, type_, reason, text);
        };
        let disabled = "TopologyAwareHintsDisabled";

        if !topology::is_enabled(service) {
            self.topology.remove(&key);
            if self.hinted.remove(&key) {
                record("Warning", disabled, "Topology Aware Hints has been disabled");
            }
            return;
        }

        self.topology.insert(key.clone());
        match topology::give_hints(cx.nodes().all(), groups) {
            Ok(()) => {
                if self.hinted.insert(key) {
                    let enabled = "TopologyAwareHintsEnabled";
                    record("Normal", enabled, "Topology Aware Hints has been enabled");
                }
            }
            Err(error) => {
                self.hinted.remove(&key);
                record("Warning", disabled, &error);
            }
        }
    }
}

/// Returns the name of the Service that this controller manages a slice for, if it does.
fn managed_for(slice: &ObjectMeta) -> Option<&Str> {
    let labels = &slice.labels;
    labels.get(SERVICE_NAME).filter(|_| labels.text(MANAGED_BY) == Some(SLICE_CONTROLLER))
}

/// Records the event for a reconcile that failed in whole or in part.
fn report_errors(service: &Service, errors: &[String], plan: &mut Plan) {
    let meta = &service.metadata;
    let errors = aggregate(errors);
    let message = format!(
        "Error updating Endpoint Slices for Service {}/{}: {errors}",
        meta.namespace, meta.name
    );
    plan.event(service, "Warning", "FailedToUpdateEndpointSlices", message);
}

/// The address family of a slice.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Family {
    V4,
    V6,
}

impl Family {
    fn name(self) -> &'static str {
        match self {
            Family::V4 => "IPv4",
            Family::V6 => "IPv6",
        }
    }

    fn has(self, ip: &str) -> bool {
        match ip.parse::<IpAddr>() {
            Ok(ip) => ip.is_ipv4() == (self == Family::V4),
            Err(_) => false,
        }
    }
}

fn families(service: &Service) -> Vec<Family> {
    let parse = |name: &Str| if name == "IPv6" { Family::V6 } else { Family::V4 };
    let families: Vec<Family> = service.spec.ip_families.iter().map(parse).collect();
    if families.is_empty() { vec![Family::V4] } else { families }
}

/// Endpoints by the ports that they serve; each list is ordered by the names of the Pods.
type Groups = BTreeMap<Ports, Vec<Endpoint>>;

#[derive(Default)]
struct EndpointCounts {
    ready: usize,
    all: usize,
}

impl EndpointCounts {
    fn add<'a>(&mut self, endpoints: impl Iterator<Item = &'a Endpoint>) {
        for endpoint in endpoints {
            self.ready += usize::from(endpoint.is_ready());
            self.all += 1;
        }
    }
}
/// Name, protocol, number and application protocol of each port, in that order.
type Ports = Vec<(Str, Str, Option<i32>, Option<Str>)>;

/// Returns the desired endpoints for an address family. A Pod whose node doesn't exist is left
/// out with an error, unless the Service publishes addresses that aren't ready.
fn desired_endpoints(
    cx: &Cx<'_>,
    service: &Service,
    pods: &[&Pod],
    family: Family,
    errors: &mut Vec<String>,
) -> Groups {
    let mut endpoints = Vec::with_capacity(pods.len());
    for pod in pods {
        let Some(ip) = address(pod, family).filter(|_| !pod.has_finished()) else { continue };
        let node = cx.nodes().global(&pod.spec.node_name);
        if node.is_none() && !service.spec.publish_not_ready_addresses {
            let meta = &service.metadata;
            errors.push(format!(
                "skipping Pod {} for Service {}/{}: Node {} Not Found",
                pod.metadata.name, meta.namespace, meta.name, pod.spec.node_name
            ));
            continue;
        }
        endpoints.push((*pod, endpoint(service, pod, ip, node)));
    }
    services::group_by_ports(endpoints, |pod| ports(service, pod))
}

fn address(pod: &Pod, family: Family) -> Option<&Str> {
    let ips = pod.status.pod_ips.iter().map(|ip| &ip.ip);
    let first = Some(&pod.status.pod_ip).filter(|ip| !ip.is_empty());
    ips.chain(first).find(|ip| family.has(ip))
}

fn ports(service: &Service, pod: &Pod) -> Ports {
    let resolve = |port: &api::core::v1::ServicePort| {
        let number = services::target_port(&pod.spec, port)?;
        let protocol = base::intern(services::protocol(&port.protocol));
        Some((port.name.clone(), protocol, Some(number), port.app_protocol.clone()))
    };
    let mut ports: Ports = service.spec.ports.iter().filter_map(resolve).collect();
    base::sort::naturally(&mut ports);
    ports
}

fn ports_of(slice: &EndpointSlice) -> Ports {
    let port_key = |port: &EndpointPort| {
        let name = port.name.clone().unwrap_or_default();
        let protocol = port.protocol.clone().unwrap_or(lit!("TCP"));
        (name, protocol, port.port, port.app_protocol.clone())
    };
    let mut ports: Ports = slice.ports.iter().map(port_key).collect();
    base::sort::naturally(&mut ports);
    ports
}

fn endpoint(service: &Service, pod: &Pod, ip: &Str, node: Option<&Node>) -> Endpoint {
    // A terminating Pod can still be serving. kube-proxy falls back to it if no endpoint is ready.
    let serving = pod.is_ready();
    let terminating = pod.metadata.deletion_timestamp.is_some();
    let ready = service.spec.publish_not_ready_addresses || serving && !terminating;
    let zone = node.and_then(|node| node.metadata.labels.get(ZONE));
    let zone = zone.filter(|zone| !zone.is_empty()).cloned();

    Endpoint {
        addresses: list![ip.clone()],
        conditions: EndpointConditions {
            ready: Some(ready),
            serving: Some(serving),
            terminating: Some(terminating),
        },
        hints: hints(service, ready, zone.as_ref(), &pod.spec.node_name).map(Box::new),
        hostname: services::hostname(service, pod).cloned(),
        node_name: Some(pod.spec.node_name.clone()).filter(|node| !node.is_empty()),
        target_ref: Some(Box::new(target(pod))),
        zone,
        ..Endpoint::default()
    }
}

fn hints(service: &Service, ready: bool, zone: Option<&Str>, node: &Str) -> Option<EndpointHints> {
    let distribution = service.spec.traffic_distribution.as_deref()?;
    if !ready || topology::is_enabled(service) {
        return None;
    }

    let for_zones: List<ForZone> =
        zone.map(|name| ForZone { name: name.clone() }).into_iter().collect();
    match distribution {
        "PreferClose" | "PreferSameZone" if !for_zones.is_empty() => {
            Some(EndpointHints { for_zones, ..EndpointHints::default() })
        }
        "PreferSameNode" => {
            Some(EndpointHints { for_zones, for_nodes: list![ForNode { name: node.clone() }] })
        }
        _ => None,
    }
}

/// The reference from an endpoint to its Pod.
pub fn target(pod: &Pod) -> ObjectReference {
    ObjectReference {
        kind: lit!("Pod"),
        namespace: pod.metadata.namespace.clone(),
        name: pod.metadata.name.clone(),
        uid: pod.metadata.uid.clone(),
        ..ObjectReference::default()
    }
}

#[cfg(test)]
mod tests;
