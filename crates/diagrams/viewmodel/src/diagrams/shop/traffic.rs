//! The customers' requests: their strip, the routes that they take, and their pulses.
//!
//! The customers' routes are those of their latest requests. The Service's come from the iptables
//! rules of the customers' node, so they lead to a dead Pod for as long as real requests go there.

use api::core::v1::{Node, Pod, Service};
use api::object::Key;
use base::{BTreeMap, Duration, Str};
use cluster::{RequestFailure, RequestOutcome};
use i18n::t;
use network::{IpAddr, Ipv4Addr, SocketAddr};
use protocol::model::shop::{CUSTOMERS, Failure, Flow, Part, Route, STRIP, Strip};
use protocol::{Item, Kind, Pulse, Tone};

use super::{Scope, part};
use crate::diagrams::service::requests::is_external_address;
use crate::diagrams::{DiagramContext, service_key};
use crate::item::{key_of, of_object, plain};

/// How long a client counts as a customer after its last request.
const CUSTOMER_STAYS: Duration = Duration::secs(5);
/// An older request gets no pulse, as after a jump in time.
const PULSE_AGE_MAX: Duration = Duration::secs(1);

/// The latest requests, and the objects that have their addresses.
pub struct Traffic<'a> {
    cx: &'a DiagramContext<'a>,
    scope: &'a Scope<'a>,
    /// The cluster's latest requests, oldest first.
    latest: Vec<&'a RequestOutcome>,
    /// The last request of each customer.
    customers: Vec<&'a RequestOutcome>,
    pods_by_ip: BTreeMap<IpAddr, &'a Pod>,
}

impl<'a> Traffic<'a> {
    pub fn of(cx: &'a DiagramContext<'a>, scope: &'a Scope<'a>) -> Traffic<'a> {
        // A finished Pod still reports its address, which another one may have by now.
        let running = scope.pods.iter().filter(|pod| !pod.has_finished());
        let pods_by_ip =
            running.filter_map(|pod| Some((pod.status.pod_ip.parse().ok()?, *pod))).collect();
        let latest = cx.facts.latest_requests();
        let mut traffic = Traffic { cx, scope, latest, customers: Vec::new(), pods_by_ip };

        let mut by_client = BTreeMap::new();
        for request in &traffic.latest {
            let has_left = request.from.is_some() && traffic.sender(request).is_none();
            if cx.now.since(request.at) < CUSTOMER_STAYS && !has_left && traffic.is_visit(request) {
                by_client.insert(request.from.clone(), *request);
            }
        }
        traffic.customers = by_client.into_values().collect();
        traffic
    }

    /// Returns the items of the customers, the strip and the Service.
    pub fn items(&self) -> Vec<Item> {
        let service_routes = self.service_routes();
        let mut items = vec![self.customers_item(&service_routes), self.strip_item()];
        if let Some(service) = self.scope.service {
            items.push(Item {
                model: part(Part::Service { routes: service_routes }),
                is_deletable: false,
                ..of_object(service, &self.scope.key)
            });
        }
        items
    }

    /// Returns the pulses of the customers' requests among the latest `count`.
    pub fn pulses(&self, count: u64) -> Vec<Pulse> {
        let newest = self.latest.iter().rev().take(count.try_into().unwrap_or(usize::MAX));
        let recent = newest.filter(|request| self.cx.now.since(request.at) <= PULSE_AGE_MAX);

        let mut pulses = Vec::new();
        for request in recent.filter(|request| self.is_visit(request)) {
            let mut path = vec![CUSTOMERS.to_owned()];
            if self.is_for_service(request) {
                path.push(service_key(&self.scope.key));
            }
            path.extend(self.destination(request));

            let (tone, caption) = if request.has_failed() {
                (Tone::Failed, t!("shop-request-failed"))
            } else {
                (Tone::Request, t!("shop-request-served"))
            };
            if path.len() > 1 {
                let caption = caption.into();
                pulses.push(Pulse { path, tone, caption, word: String::new(), took: 0, count: 1 });
            }
        }
        pulses
    }

    /// Returns how the last request that arrived at a Pod has failed, if it has.
    pub fn failure_at(&self, pod: &Pod) -> Option<Failure> {
        let last = self.requests_to(pod).find(|request| request.has_arrived)?;
        Some(match last.failure? {
            RequestFailure::Refused => Failure::Refused,
            RequestFailure::Late => Failure::Late,
            RequestFailure::Other => Failure::Error,
        })
    }

    fn strip_item(&self) -> Item {
        let counts = self.cx.facts.request_counts();
        let latest = self.latest.iter().map(|request| !request.has_failed()).collect();
        Item {
            spoken: t!(
                "shop-strip-spoken",
                served = counts.all - counts.lost,
                failed = counts.lost
            ),
            model: part(Part::Strip(Strip { counts, latest })),
            ..plain(STRIP, Kind::Object, t!("shop-strip"))
        }
    }

    fn customers_item(&self, service_routes: &[Route]) -> Item {
        // One endpoint that works keeps the way to the Service open.
        let service_flow = service_routes.iter().map(|route| route.flow).max();

        let mut flows = BTreeMap::new();
        for request in &self.customers {
            let outcome = if request.has_failed() { Flow::Failed } else { Flow::Served };
            if self.is_for_service(request) {
                let flow = service_flow.map_or(Flow::Failed, |flow| flow.max(outcome));
                flows.insert(Some(service_key(&self.scope.key)), flow);
            } else {
                let flow = self.pod_of(request).map_or(outcome, |pod| self.flow_to(pod));
                flows.insert(self.destination(request), flow);
            }
        }

        let routes = flows.into_iter().map(|(to, flow)| Route { to, flow }).collect();
        Item {
            model: part(Part::Customers { senders: self.customers.len() as u32, routes }),
            ..plain(CUSTOMERS, Kind::Client, t!("shop-customers"))
        }
    }

    /// Returns the Service's routes to the Pods that a node's rules choose from.
    fn service_routes(&self) -> Vec<Route> {
        let visit = self.customers.iter().copied().find(|request| self.is_for_service(request));
        let Some(address) = self.scope.service.and_then(|service| address_of(service, visit))
        else {
            return Vec::new();
        };

        let sender = visit.and_then(|request| self.sender(request));
        let client = sender.and_then(|pod| pod.status.pod_ip.parse().ok());
        let client = client.unwrap_or(IpAddr::V4(Ipv4Addr::UNSPECIFIED));
        let Some(node) = sender.map(|pod| &pod.spec.node_name).or_else(|| self.working_node())
        else {
            return Vec::new();
        };

        let endpoints = self.cx.facts.routed_to(node, client, address);
        let pods = endpoints.iter().filter_map(|endpoint| self.pods_by_ip.get(&endpoint.ip()));
        let route = |pod: &&Pod| Route {
            to: Some(pod_key(pod)),
            flow: if visit.is_some() { self.flow_to(pod) } else { Flow::Idle },
        };
        pods.map(route).collect()
    }

    /// Returns the first node without a fault.
    fn working_node(&self) -> Option<&'a Str> {
        let world = self.cx.world;
        let mut names = world.keys("Node").map(|key| &key.name);
        names.find(|name| !world.infra.machines.contains_key(*name))
    }

    fn flow_to(&self, pod: &Pod) -> Flow {
        if !self.cx.world.infra.machine(&pod.spec.node_name).powered {
            return Flow::Failed;
        }
        match self.requests_to(pod).next() {
            Some(request) if request.has_failed() => Flow::Failed,
            Some(_) => Flow::Served,
            None => Flow::Idle,
        }
    }

    /// Iterates over the requests that were routed to a Pod, newest first.
    fn requests_to(&self, pod: &Pod) -> impl Iterator<Item = &'a RequestOutcome> {
        let ip: Option<IpAddr> = pod.status.pod_ip.parse().ok();
        // An earlier Pod may have had the same address.
        let created = pod.metadata.creation_timestamp.map(|time| time.instant());
        self.latest.iter().rev().copied().filter(move |request| {
            ip.is_some() && request.routed_to == ip && Some(request.at) >= created
        })
    }

    /// Returns whether a request is a customer's: it's for the Service, or else it comes from outside
    /// the namespace and isn't for another one.
    fn is_visit(&self, request: &RequestOutcome) -> bool {
        if self.is_for_service(request) {
            return true;
        }
        let namespace = &self.scope.key.namespace;
        if request.from.as_ref().is_some_and(|(from, _)| from == namespace) {
            return false;
        }

        let is_untranslated = request.routed_to == request.sent_to.map(|address| address.ip());
        let is_lost = request.has_failed() && !request.has_arrived && is_untranslated;
        self.destination(request).is_some() || is_lost
    }

    fn is_for_service(&self, request: &RequestOutcome) -> bool {
        let (Some(service), Some(to)) = (self.scope.service, request.sent_to) else { return false };
        service.spec.cluster_ip.parse() == Ok(to.ip()) || is_external_address(service, to)
    }

    /// Returns the key of the Pod that a request was routed to, or of the node at which it failed.
    fn destination(&self, request: &RequestOutcome) -> Option<protocol::Key> {
        if let Some(pod) = self.pod_of(request) {
            return Some(pod_key(pod));
        }
        if !request.has_failed() {
            return None;
        }

        let ip = request.routed_to?.to_string();
        let has_address = |node: &Node| node.status.addresses.iter().any(|it| it.address == ip);
        let (key, _) = self.cx.world.all::<Node>().find(|(_, node)| has_address(node))?;
        Some(key_of(<Node as api::Kind>::INFO, key))
    }

    fn pod_of(&self, request: &RequestOutcome) -> Option<&'a Pod> {
        self.pods_by_ip.get(&request.routed_to?).copied()
    }

    fn sender(&self, request: &RequestOutcome) -> Option<&'a Pod> {
        let (namespace, name) = request.from.clone()?;
        self.cx.world.get(&Key::new(namespace, name))
    }
}

/// Returns a Service's cluster IP, with the port that a customer uses on it, or else its first.
fn address_of(service: &Service, visit: Option<&RequestOutcome>) -> Option<SocketAddr> {
    let ip: IpAddr = service.spec.cluster_ip.parse().ok()?;
    match visit.and_then(|request| request.sent_to) {
        Some(address) if address.ip() == ip => Some(address),
        _ => Some(SocketAddr::new(ip, service.spec.ports.first()?.port.try_into().ok()?)),
    }
}

fn pod_key(pod: &Pod) -> protocol::Key {
    key_of(<Pod as api::Kind>::INFO, &Key::of(&pod.metadata))
}
