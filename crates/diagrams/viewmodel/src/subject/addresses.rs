//! Tells from a URL which object a request is meant for, whether or not it arrives.

use api::Json;
use api::core::v1::{Pod, Service};
use api::networking::v1::Ingress;
use api::object::Key;
use base::{Str, Url};

use super::SCANNED_MAX;
use super::family::with_references;
use crate::diagrams::Subject;
use crate::world::World;

const ROUTERS: [&str; 2] = ["Ingress", "HTTPRoute"];

/// The addresses of an object.
#[derive(Clone, Debug, Default)]
pub struct Addresses {
    /// Hostnames and IP addresses.
    hosts: Vec<Str>,
    /// The Service whose DNS names count.
    service: Option<Key>,
    node_ports: Vec<String>,
}

impl Addresses {
    /// Returns the addresses of an object, and those of the Ingresses and routes that lead to it.
    pub fn leading_to(world: &World, object: &Subject) -> Addresses {
        let mut addresses = Addresses::of(world, object);
        for router in objects(world, &ROUTERS) {
            if with_references(world, &router)[1..].contains(object) {
                addresses.hosts.extend(Addresses::of(world, &router).hosts);
            }
        }
        addresses
    }

    fn of(world: &World, subject: &Subject) -> Addresses {
        let service = (subject.kind == "Service").then(|| subject.key.clone());
        let mut addresses = Addresses { service, ..Addresses::default() };
        let Some(object) = world.object(subject.kind, &subject.key) else { return addresses };

        if let Some(service) = object.get::<Service>() {
            let balancers = service.status.load_balancer.ingress.iter();
            addresses
                .hosts
                .extend(balancers.flat_map(|entry| [entry.ip.clone(), entry.hostname.clone()]));
            addresses.hosts.push(service.spec.cluster_ip.clone());
            let ports = service.spec.ports.iter().filter(|port| port.node_port != 0);
            addresses.node_ports.extend(ports.map(|port| port.node_port.to_string()));
        } else if let Some(ingress) = object.get::<Ingress>() {
            addresses.hosts.extend(ingress.spec.rules.iter().map(|rule| rule.host.clone()));
            // Ingresses share their controller's address, which serves the rules without a host.
            if addresses.hosts.is_empty() || addresses.hosts.iter().any(|host| host.is_empty()) {
                let balancers = ingress.status.load_balancer.ingress.iter();
                addresses
                    .hosts
                    .extend(balancers.flat_map(|entry| [entry.ip.clone(), entry.hostname.clone()]));
            }
        } else if let Some(pod) = object.get::<Pod>().filter(|pod| !pod.spec.host_network) {
            addresses.hosts.push(pod.status.pod_ip.clone());
        } else if subject.kind == "HTTPRoute" {
            let route = object.to_json();
            let names = route.at(&["spec", "hostnames"]).into_iter().flat_map(Json::items);
            addresses.hosts.extend(names.filter_map(Json::as_str).map(Str::from));
        }
        addresses.hosts.retain(|host| !host.is_empty());
        addresses
    }

    /// Returns whether a URL has one of the addresses, for a client in `namespace`.
    pub fn contains(&self, url: &str, namespace: &str) -> bool {
        let Url { host, port, .. } = Url::parse(url);
        let is_host = |own: &Str| match own.strip_prefix('*') {
            Some(domain) => host.ends_with(domain),
            None => *own == host,
        };
        let is_name = |service: &Key| {
            let mut labels = host.split('.');
            labels.next() == Some(service.name.as_str())
                && service.namespace == labels.next().unwrap_or(namespace)
        };

        self.hosts.iter().any(is_host)
            || self.service.as_ref().is_some_and(is_name)
            || self.node_ports.iter().any(|own| Some(own.as_str()) == port)
    }
}

/// Returns the outermost object that one of the URLs or hosts is meant for.
pub fn addressed(world: &World, urls: &[String], namespace: &str) -> Option<Subject> {
    objects(world, &ROUTERS).chain(objects(world, &["Service", "Pod"])).find(|object| {
        let addresses = Addresses::of(world, object);
        urls.iter().any(|url| addresses.contains(url, namespace))
    })
}

fn objects(world: &World, kinds: &'static [&'static str]) -> impl Iterator<Item = Subject> {
    kinds.iter().flat_map(move |&kind| {
        world.keys(kind).take(SCANNED_MAX).map(move |key| Subject { kind, key: key.clone() })
    })
}
