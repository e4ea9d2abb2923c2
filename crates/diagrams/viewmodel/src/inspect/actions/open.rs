//! The actions that open a Service, an Ingress rule or an HTTPRoute in the Browser tab.

use api::core::v1::Service;
use api::networking::v1::Ingress;
use api::{Json, Object};
use i18n::t;
use protocol::{Action, UserAction};

/// The maximum number of addresses offered for one object.
const ADDRESSES_MAX: usize = 6;

/// Returns one action for each address at which the object can be reached.
pub fn of(object: &Object) -> Vec<Action> {
    let mut addresses = if let Some(service) = object.get::<Service>() {
        of_service(service)
    } else if let Some(ingress) = object.get::<Ingress>() {
        of_ingress(ingress)
    } else if object.info().kind == "HTTPRoute" {
        of_route(&object.to_json())
    } else {
        Vec::new()
    };
    addresses.dedup();
    addresses.truncate(ADDRESSES_MAX);

    let mut actions = Vec::new();
    for address in &addresses {
        let label = if addresses.len() == 1 {
            t!("object-action-open").into()
        } else {
            t!("object-action-open-address", address)
        };
        let scheme = if address.ends_with(":443") { "https" } else { "http" };
        let deed = UserAction::Open(format!("{scheme}://{address}"));
        actions.push(Action { label, deed, expect: String::new(), undo: None, only_prints: false });
    }
    actions
}

fn of_service(service: &Service) -> Vec<String> {
    let meta = &service.metadata;
    let external = service.status.load_balancer.ingress.first();
    let host =
        match external.map(|entry| if entry.ip.is_empty() { &entry.hostname } else { &entry.ip }) {
            Some(address) => address.to_string(),
            None if meta.namespace == "default" => meta.name.to_string(),
            None => format!("{}.{}", meta.name, meta.namespace),
        };

    let ports = service.spec.ports.iter().filter(|port| port.protocol == "TCP");
    ports
        .map(|port| if port.port == 80 { host.clone() } else { format!("{host}:{}", port.port) })
        .collect()
}

fn of_ingress(ingress: &Ingress) -> Vec<String> {
    let external = ingress.status.load_balancer.ingress.first();
    let external =
        external.map_or("", |entry| if entry.ip.is_empty() { &entry.hostname } else { &entry.ip });

    let mut addresses = Vec::new();
    for rule in &ingress.spec.rules {
        let host = if rule.host.is_empty() { external } else { &rule.host };
        let paths = rule.http.iter().flat_map(|http| &http.paths);
        addresses.extend(paths.filter_map(|path| address(host, &path.path)));
    }
    if addresses.is_empty() {
        addresses.extend(address(external, "/"));
    }
    addresses
}

fn of_route(route: &Json) -> Vec<String> {
    let items = |field| route.at(&["spec", field]).map(Json::items).unwrap_or_default();
    let host = items("hostnames").first().and_then(Json::as_str).unwrap_or_default();
    let paths = items("rules").iter().map(|rule| {
        rule.get("matches").and_then(|all| all.items().first()?.at(&["path", "value"])?.as_str())
    });
    paths.filter_map(|path| address(host, path.unwrap_or("/"))).collect()
}

/// Returns an address that matches a rule: `www` replaces a wildcard, and a regular expression is
/// cut down to its literal prefix.
fn address(host: &str, path: &str) -> Option<String> {
    let path = path.split(['(', '[', '*', '?', '$']).next()?.trim_end_matches('.');
    (!host.is_empty()).then(|| format!("{}{path}", host.replacen('*', "www", 1)))
}
