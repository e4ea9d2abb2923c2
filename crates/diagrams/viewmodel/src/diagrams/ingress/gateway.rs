//! Converts a Gateway and its HTTPRoutes to the routing model shared with Ingresses.
//!
//! For a rule with several backends, the handle is about the one with the highest weight.

use api::object::Key;
use api::{Json, Object};
use base::Str;
use network::To;

use super::routing::{FieldPath, PathRule, Routing, TlsHost, entry_point};
use crate::diagrams::DiagramContext;
use crate::item::{fact, of_object};
use crate::world::World;

/// The highest weight that the Gateway API allows.
const WEIGHT_MAX: i64 = 1_000_000;

static NULL: Json = Json::Null;

/// Returns a top-level field of a custom resource, or null if it is missing.
fn field<'a>(object: &'a Object, name: &str) -> &'a Json {
    object.custom().and_then(|custom| custom.get(name)).unwrap_or(&NULL)
}

fn text(json: &Json, name: &str) -> Str {
    json.get(name).and_then(Json::as_str).unwrap_or_default().into()
}

fn list<'a>(json: &'a Json, name: &str) -> &'a [Json] {
    json.get(name).map_or(&[], Json::items)
}

/// Returns the message of the first condition whose status is `False`.
fn refusal(json: &Json) -> Option<Str> {
    let condition =
        list(json, "conditions").iter().find(|condition| text(condition, "status") == "False")?;
    Some(text(condition, "message"))
}

/// Converts a Gateway and its attached HTTPRoutes to the shared routing model.
pub fn routing(cx: &DiagramContext<'_>, gateway: &Object) -> Routing {
    let key = &cx.about.key;
    let class = text(field(gateway, "spec"), "gatewayClassName");
    let mut head = of_object(gateway.resource(), key);
    head.facts.push(fact("class", class.as_str()));
    Routing {
        head,
        class,
        namespace: key.namespace.clone(),
        entry_point: entry_point_of(gateway),
        path_rules: path_rules(cx.world, key),
        tls_hosts: tls_hosts(key, gateway),
        default: None,
    }
}

/// Returns the hosts of a Gateway's TLS listeners.
pub fn tls_hosts(key: &Key, gateway: &Object) -> Vec<TlsHost> {
    let listeners = list(field(gateway, "spec"), "listeners").iter().enumerate();
    let hosts = listeners.filter_map(|(index, listener)| {
        let secret = listener.at(&["tls", "certificateRefs"])?.items().first()?;
        let pointer = format!("/spec/listeners/{index}/tls/certificateRefs/0/name");
        Some(TlsHost {
            host: text(listener, "hostname"),
            secret: text(secret, "name"),
            field: FieldPath { kind: "gateway", object: key.clone(), pointer },
        })
    });
    hosts.collect()
}

/// Returns the first address in a Gateway's status.
pub fn entry_point_of(gateway: &Object) -> Option<To> {
    let first = list(field(gateway, "status"), "addresses").first()?;
    entry_point(&text(first, "value"))
}

/// Returns the paths of all HTTPRoutes that reference a Gateway.
pub fn path_rules(world: &World, gateway: &Key) -> Vec<PathRule> {
    let routes =
        world.all_of("HTTPRoute").filter(|(route, object)| is_attached(object, route, gateway));
    routes.flat_map(|(route, object)| route_rules(object, route, gateway)).collect()
}

/// Returns whether a `parentRef` in a route's spec or status refers to the Gateway.
fn is_for(reference: &Json, route: &Key, gateway: &Key) -> bool {
    let namespace = text(reference, "namespace");
    let namespace = if namespace.is_empty() { &route.namespace } else { &namespace };
    text(reference, "name") == gateway.name && *namespace == gateway.namespace
}

fn is_attached(object: &Object, route: &Key, gateway: &Key) -> bool {
    list(field(object, "spec"), "parentRefs")
        .iter()
        .any(|parent_ref| is_for(parent_ref, route, gateway))
}

/// Returns one entry for each combination of hostname and match in an HTTPRoute's rules.
fn route_rules(object: &Object, route: &Key, gateway: &Key) -> Vec<PathRule> {
    let spec = field(object, "spec");
    let parents = list(field(object, "status"), "parents").iter();
    let mut gateway_parents = parents.filter(|parent| {
        parent.get("parentRef").is_some_and(|reference| is_for(reference, route, gateway))
    });
    let refused = gateway_parents.find_map(|parent| {
        let is_accepted = list(parent, "conditions").iter().any(|condition| {
            text(condition, "type") == "Accepted" && text(condition, "status") == "True"
        });
        if is_accepted { None } else { refusal(parent) }
    });

    let mut hosts: Vec<Str> =
        list(spec, "hostnames").iter().filter_map(Json::as_str).map(Str::from).collect();
    if hosts.is_empty() {
        hosts.push(Str::new());
    }

    let mut path_rules = Vec::new();
    for (rule_index, rule) in list(spec, "rules").iter().enumerate() {
        // Of equally heavy backends, the first stands for the rule.
        let backends = list(rule, "backendRefs").iter().enumerate();
        let backend = backends.rev().max_by_key(|(_, backend)| weight(backend));
        let (backend_index, backend) = backend.unwrap_or((0, &NULL));
        let matches = match list(rule, "matches") {
            [] => std::slice::from_ref(&NULL),
            matches => matches,
        };

        let combinations = hosts
            .iter()
            .flat_map(|host| matches.iter().enumerate().map(move |entry| (host, entry)));
        for (host, (match_index, route_match)) in combinations {
            let path = route_match.get("path").unwrap_or(&NULL);
            let header = |entry: &Json| (text(entry, "name"), text(entry, "value"));
            let or_default =
                |text: Str, default: &str| if text.is_empty() { default.into() } else { text };
            let to_backend = |backend_index: usize, backend: &Json, split: String| PathRule {
                host: host.clone(),
                path: or_default(text(path, "value"), "/"),
                kind: or_default(text(path, "type"), "PathPrefix"),
                headers: list(route_match, "headers").iter().map(header).collect(),
                service: Some(text(backend, "name")).filter(|name| !name.is_empty()),
                namespace: or_default(text(backend, "namespace"), &route.namespace),
                port: backend.get("port").and_then(Json::as_i64).unwrap_or(0).to_string().into(),
                is_shared: !split.is_empty(),
                split,
                shares: Vec::new(),
                field: FieldPath {
                    kind: "httproute",
                    object: route.clone(),
                    pointer: format!("/spec/rules/{rule_index}/backendRefs/{backend_index}"),
                },
                path_pointer: path
                    .get("value")
                    .map(|_| format!("/spec/rules/{rule_index}/matches/{match_index}/path/value")),
                refused: refused.as_ref().map(|reason| format!("{}: {reason}", route.name)),
            };

            let shares = shares(list(rule, "backendRefs"));
            let named: Vec<String> =
                shares.iter().map(|(it, share)| format!("{} {share}", text(it, "name"))).collect();
            let shares = shares.into_iter().enumerate();
            path_rules.push(PathRule {
                shares: shares.map(|(index, (it, share))| to_backend(index, it, share)).collect(),
                ..to_backend(backend_index, backend, named.join(", "))
            });
        }
    }
    path_rules
}

fn weight(backend: &Json) -> i64 {
    backend.get("weight").and_then(Json::as_i64).unwrap_or(1).clamp(0, WEIGHT_MAX)
}

/// Returns each of several backends with its share, such as `90%`. Empty for a single backend.
fn shares(backends: &[Json]) -> Vec<(&Json, String)> {
    if backends.len() < 2 {
        return Vec::new();
    }
    let total: i64 = backends.iter().map(weight).sum();
    backends.iter().map(|it| (it, format!("{}%", 100 * weight(it) / total.max(1)))).collect()
}
