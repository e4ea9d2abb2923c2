//! How a Gateway and its HTTPRoutes say what lets visitors in.
//!
//! A rule with several backends is shown with the one that gets most of its requests.

use api::object::Key;
use api::{Json, Object};
use base::Str;
use i18n::t;
use network::To;
use protocol::{Answer, StatusIcon};

use super::front::{Classes, Front, Place, Port, Secured, Way, door, unserved};
use crate::diagrams::{DiagramContext, marked};
use crate::item::{fact, of_object};
use crate::world::World;

static NOTHING: Json = Json::Null;

/// A top-level field of a custom object.
fn field<'a>(object: &'a Object, name: &str) -> &'a Json {
    object.custom().and_then(|custom| custom.get(name)).unwrap_or(&NOTHING)
}

fn text(of: &Json, name: &str) -> Str {
    of.get(name).and_then(Json::as_str).unwrap_or_default().into()
}

fn list<'a>(of: &'a Json, name: &str) -> &'a [Json] {
    of.get(name).map_or(&[], Json::items)
}

/// The message of the first condition that says no.
fn refusal(of: &Json) -> Option<Str> {
    let bad = list(of, "conditions").iter().find(|one| text(one, "status") == "False")?;
    Some(text(bad, "message"))
}

/// What a Gateway and the routes that name it say.
pub fn front(look: &DiagramContext<'_>, gateway: &Object) -> Front {
    let key = &look.about.key;
    let (spec, status) = (field(gateway, "spec"), field(gateway, "status"));
    let class = text(spec, "gatewayClassName");
    let mut head = of_object(gateway.resource(), key);
    head.facts.push(fact("class", class.as_str()));
    let door = door_of(gateway);
    let listeners = list(spec, "listeners").iter().enumerate();
    let secured = listeners.filter_map(|(i, listener)| {
        let secret = listener.at(&["tls", "certificateRefs"])?.items().first()?;
        let at = format!("/spec/listeners/{i}/tls/certificateRefs/0/name");
        Some(Secured {
            host: text(listener, "hostname"),
            secret: text(secret, "name"),
            text: Place { kind: "gateway", of: key.clone(), at },
        })
    });
    Front {
        unheard: unheard(look.world, key, &class, status, door.is_some()),
        head,
        namespace: key.namespace.clone(),
        door,
        ways: ways(look.world, key),
        secured: secured.collect(),
        default: None,
    }
}

/// Where a Gateway is reached.
pub fn door_of(gateway: &Object) -> Option<To> {
    let first = list(field(gateway, "status"), "addresses").first()?;
    door(&text(first, "value"))
}

/// The paths of all routes that name a Gateway.
pub fn ways(world: &World, gateway: &Key) -> Vec<Way> {
    let routes = world.all_of("HTTPRoute").filter(|(route, object)| hangs(object, route, gateway));
    routes.flat_map(|(route, object)| ways_of(object, route, gateway)).collect()
}

/// Whether a reference of a route, or a status about one, is for the Gateway.
fn is_for(reference: &Json, route: &Key, gateway: &Key) -> bool {
    let namespace = text(reference, "namespace");
    let near = if namespace.is_empty() { &route.namespace } else { &namespace };
    text(reference, "name") == gateway.name && *near == gateway.namespace
}

fn hangs(object: &Object, route: &Key, gateway: &Key) -> bool {
    list(field(object, "spec"), "parentRefs").iter().any(|one| is_for(one, route, gateway))
}

/// The matches of all rules of a route, each for every host.
fn ways_of(object: &Object, route: &Key, gateway: &Key) -> Vec<Way> {
    let spec = field(object, "spec");
    let parents = list(field(object, "status"), "parents").iter();
    let mut ours = parents.filter(|one| {
        one.get("parentRef").is_some_and(|reference| is_for(reference, route, gateway))
    });
    let refused = ours.find_map(|one| {
        let taken = list(one, "conditions")
            .iter()
            .any(|said| text(said, "type") == "Accepted" && text(said, "status") == "True");
        refusal(one).filter(|_| !taken)
    });
    let mut hosts: Vec<Str> =
        list(spec, "hostnames").iter().filter_map(Json::as_str).map(Str::from).collect();
    if hosts.is_empty() {
        hosts.push(Str::new());
    }
    let mut ways = Vec::new();
    for (r, rule) in list(spec, "rules").iter().enumerate() {
        let share = |backend: &Json| backend.get("weight").and_then(Json::as_i64).unwrap_or(1);
        let backends = list(rule, "backendRefs").iter().enumerate();
        let backend = backends.rev().max_by_key(|(_, backend)| share(backend));
        let (b, backend) = backend.unwrap_or((0, &NOTHING));
        let matches = match list(rule, "matches") {
            [] => std::slice::from_ref(&NOTHING),
            matches => matches,
        };
        for (host, given) in hosts.iter().flat_map(|host| matches.iter().map(move |m| (host, m))) {
            let path = given.get("path").unwrap_or(&NOTHING);
            let header = |one: &Json| (text(one, "name"), text(one, "value"));
            let or = |text: Str, usual: &str| if text.is_empty() { usual.into() } else { text };
            ways.push(Way {
                host: host.clone(),
                path: or(text(path, "value"), "/"),
                kind: or(text(path, "type"), "PathPrefix"),
                headers: list(given, "headers").iter().map(header).collect(),
                service: Some(text(backend, "name")).filter(|name| !name.is_empty()),
                port: Port::Number(backend.get("port").and_then(Json::as_i64).unwrap_or(0) as i32),
                text: Place {
                    kind: "httproute",
                    of: route.clone(),
                    at: format!("/spec/rules/{r}/backendRefs/{b}"),
                },
                refused: refused.as_ref().map(|why| format!("{}: {why}", route.name)),
            });
        }
    }
    ways
}

/// Why no controller answers for the Gateway at all.
fn unheard(world: &World, key: &Key, class: &str, status: &Json, has_door: bool) -> Option<Answer> {
    let known: Vec<&str> = world.keys("GatewayClass").map(|key| key.name.as_str()).collect();
    let merge = " --type=merge";
    let classes = Classes { kind: "gateway", field: "gatewayClassName", merge, known };
    if !classes.has(class) {
        return Some(classes.missing(key, class));
    }
    if has_door {
        return None;
    }
    let refused = refusal(status).map(|why| {
        let text = t!("ingress-view-gateway-rejected", name = key.name, reason = why);
        marked(StatusIcon::Failed, text)
    });
    Some(refused.unwrap_or_else(|| unserved(&key.name, class)))
}
