//! Adds the entry points to the graph: Ingresses, Gateways and HTTPRoutes.

use api::networking::v1::Ingress;
use api::object::Key;
use api::{Json, Object};
use base::Str;
use i18n::t;
use protocol::model::application::Role;
use protocol::{State, StatusIcon};

use super::calls::{Edge, Port, Request};
use super::graph::{Graph, NEW_FOR};
use super::workloads::age;
use crate::diagrams::Subject;
use crate::item::{fact, state};

/// The most lines of hosts on a card.
const HOSTS_MAX: usize = 3;

impl Graph<'_> {
    /// Adds the entry points, with edges to their backends. The Services must be added first.
    pub fn add_entries(&mut self) {
        let world = self.cx.world;
        let includes = self.includes;
        let objects_of = |kind| world.all_of(kind).filter(move |(key, _)| includes(&key.namespace));
        for (key, object) in objects_of("Ingress") {
            self.add_ingress(key, object);
        }
        for (key, gateway) in objects_of("Gateway") {
            let listeners = list(field(gateway, "spec"), "listeners").iter();
            let hosts = listeners.filter_map(|listener| text(listener, "hostname")).collect();
            let has_address = !list(field(gateway, "status"), "addresses").is_empty();
            self.add_entry("Gateway", key, hosts, self.address_state(gateway, has_address));
        }
        for (key, route) in objects_of("HTTPRoute") {
            self.add_route(key, route);
        }
    }

    fn add_ingress(&mut self, key: &Key, object: &Object) {
        let Some(ingress) = object.get::<Ingress>() else { return };
        let rules = &ingress.spec.rules;
        let hosts = rules.iter().map(|rule| rule.host.as_str()).filter(|host| !host.is_empty());
        let status = self.address_state(object, !ingress.status.load_balancer.ingress.is_empty());
        let from = self.add_entry("Ingress", key, hosts.collect(), status);

        let paths = rules.iter().flat_map(|rule| &rule.http).flat_map(|http| &http.paths);
        let backends =
            paths.map(|path| &path.backend).chain(ingress.spec.default_backend.as_deref());
        for backend in backends.filter_map(|backend| backend.service.as_ref()) {
            let port = match backend.port.number.and_then(|number| u16::try_from(number).ok()) {
                Some(number) if backend.port.name.is_empty() => Port::Number(number),
                _ => Port::Name(backend.port.name.clone()),
            };
            let service = Key::new(key.namespace.clone(), backend.name.clone());
            self.call_service(Request { from, service, port, is_needed: true, configured: None });
        }
    }

    fn add_route(&mut self, key: &Key, route: &Object) {
        let spec = field(route, "spec");
        let target = |reference: &Json| {
            let namespace = text(reference, "namespace").map_or(key.namespace.clone(), Str::from);
            Some(Key::new(namespace, text(reference, "name")?))
        };
        let gateways: Vec<Key> = list(spec, "parentRefs").iter().filter_map(target).collect();

        let parents = list(field(route, "status"), "parents").iter();
        let rejection = parents.flat_map(|parent| list(parent, "conditions")).find(|condition| {
            text(condition, "type") == Some("Accepted")
                && text(condition, "status") == Some("False")
        });
        let status = match rejection.and_then(|condition| text(condition, "reason")) {
            Some(reason) => state(StatusIcon::Failed, reason),
            None if gateways.iter().all(|key| self.cx.world.object("Gateway", key).is_none()) => {
                state(StatusIcon::Failed, t!("map-no-gateway"))
            }
            None => state(StatusIcon::Plain, ""),
        };

        let hosts = list(spec, "hostnames").iter().filter_map(Json::as_str).collect();
        let from = self.add_entry("HTTPRoute", key, hosts, status);
        for gateway in gateways {
            let node = self.index.get(&("Gateway", gateway));
            self.edges.extend(node.map(|gateway| Edge::structural(*gateway, from)));
        }

        let backends = list(spec, "rules").iter().flat_map(|rule| list(rule, "backendRefs"));
        let is_service =
            |backend: &&Json| text(backend, "kind").is_none_or(|kind| kind == "Service");
        for backend in backends.filter(is_service) {
            let Some(service) = target(backend) else { continue };
            let number = backend.get("port").and_then(Json::as_i64);
            let port = number
                .and_then(|number| u16::try_from(number).ok())
                .map_or(Port::Any, Port::Number);
            self.call_service(Request { from, service, port, is_needed: true, configured: None });
        }
    }

    /// Returns the status of an Ingress or Gateway, which gets an address from its controller.
    fn address_state(&self, object: &Object, has_address: bool) -> State {
        if has_address {
            state(StatusIcon::Plain, "")
        } else if age(object, self.cx.now) < NEW_FOR {
            state(StatusIcon::Creating, t!("map-no-address"))
        } else {
            state(StatusIcon::Pending, t!("map-no-address"))
        }
    }

    /// Adds the card of an entry point, and returns its node.
    fn add_entry(
        &mut self,
        kind: &'static str,
        key: &Key,
        mut hosts: Vec<&str>,
        status: State,
    ) -> usize {
        base::sort::naturally(&mut hosts);
        hosts.dedup();
        let node = self.add(&Subject { kind, key: key.clone() }, Role::Entry, status);

        if !hosts.is_empty() {
            node.item.facts.push(fact("HOSTS", hosts.join(", ")));
        }

        // If there are too many hosts, the last line counts the rest.
        let shown = if hosts.len() > HOSTS_MAX { HOSTS_MAX - 1 } else { hosts.len() };
        node.card.lines.extend(hosts[..shown].iter().map(|host| (*host).to_owned()));
        if hosts.len() > shown {
            node.card.lines.push(t!("shared-view-more", count = hosts.len() - shown));
        }
        self.nodes.len() - 1
    }
}

/// Returns a top-level field of a custom resource, or null if it is missing.
fn field<'a>(object: &'a Object, name: &str) -> &'a Json {
    static NULL: Json = Json::Null;
    object.custom().and_then(|custom| custom.get(name)).unwrap_or(&NULL)
}

fn text<'a>(json: &'a Json, name: &str) -> Option<&'a str> {
    json.get(name)?.as_str()
}

fn list<'a>(json: &'a Json, name: &str) -> &'a [Json] {
    json.get(name).map_or(&[], Json::items)
}
