//! Ingress: which host and path lead where, and the certificate that visitors are shown. A Gateway with its HTTPRoutes is
//! shown in the same way.
//!
//! Each path is tried with a request from outside, through the same controller and tables as real ones.

mod certificate;
mod front;
mod gateway;
mod tried;

use api::core::v1::{Pod, Service};
use api::networking::v1::Ingress;
use api::object::Key;
use base::Str;
use i18n::t;
use network::{Call, HttpRequest, To, Trace, What};
use protocol::{Answer, Edge, Fit, Gauge, Item, Kind, Pulse, StatusIcon, Tag, Tone};

use super::service::alike;
use super::{DiagramContext, Picture, marked, shortened};
use crate::item::{fact, key_of, of_object, plain, short_name, state};
use crate::visits::{VISITORS, is_answered};
use crate::world::World;
use front::{Front, Secured, Way};

/// Paths that are tried and drawn.
const WAYS_MAX: usize = 12;

/// Draws it.
pub fn draw(look: &DiagramContext<'_>) -> Picture {
    let key = &look.about.key;
    let front = match look.about.kind {
        "Gateway" => look.world.object("Gateway", key).map(|one| gateway::front(look, one)),
        _ => look.world.get::<Ingress>(key).map(|ingress| front::of_ingress(look, ingress)),
    };
    let Some(front) = front else { return Picture::default() };
    let certificates = certificate::all(look, &front);
    let Front { mut head, door, ways, default, unheard, .. } = front;
    let mut calls = Vec::new();
    if let Some(to) = &door {
        let ask = |request: HttpRequest| {
            let tls = certificates.iter().any(|known| known.covers(&request.host));
            tried::call(to, HttpRequest { tls, ..request })
        };
        let shown = ways.iter().take(WAYS_MAX);
        calls.extend(shown.map(|way| ask(tried::request(way, to))));
        let secured = certificates.first().map_or("", |known| known.host());
        calls.push(tried::call(to, HttpRequest::get(tried::host(secured, to), "/")));
        calls.push(ask(HttpRequest::get(tried::host("", to), "/")));
    }
    let mut traces = look.facts.tries(&calls, true);
    let (other, http) = (traces.pop(), traces.pop());
    describe_door(look, &mut head, &door, &certificates, http.as_ref());

    let mut items = Vec::new();
    let (mut found, mut legs) = (Vec::new(), Vec::new());
    for (i, way) in ways.iter().take(WAYS_MAX).enumerate() {
        let said = traces.get(i).map(|trace| tried::said(look, way, trace));
        let row = row(look.world, &head.key, way, said.as_ref());
        legs.push(row.iter().map(|item| item.key.clone()).collect::<Vec<protocol::Key>>());
        items.extend(row);
        found.extend(said);
    }
    // The first path that leads nowhere is asked for, or else the first one.
    let asked = found.iter().position(|said| said.mark != StatusIcon::Ready).unwrap_or(0);
    items.extend(ways.get(asked).map(|way| visitor(way, &door)));
    let pulses = traces.get(asked).zip(legs.get(asked));
    let pulses = pulses.map(|(trace, legs)| travels(&head.key, legs, trace)).into_iter().collect();
    if ways.len() > WAYS_MAX {
        let label = t!("shared-view-more", count = ways.len() - WAYS_MAX);
        let more = plain(&format!("more/{}", head.key), Kind::More, &label);
        items.push(Item { parent: Some(head.key.clone()), ..more });
    }
    items.extend(certificates.iter().map(|known| known.item(&head.key)));
    items.push(fallback(&head.key, default.as_ref(), other.as_ref()));
    let answer = unheard
        .or_else(|| nobody(&door, traces.first().or(other.as_ref())))
        .or_else(|| certificates.iter().find_map(|known| known.trouble.clone()))
        .or_else(|| troubled(&ways, &found))
        .or_else(|| certificates.iter().find_map(|known| known.soon()))
        .unwrap_or_else(|| fine(look.world, key, &ways));
    items.push(head);
    Picture { items, answer: shortened(answer), pulses }
}

/// Somebody outside, and what they ask for.
fn visitor(way: &Way, door: &Option<To>) -> Item {
    let host = if way.host.is_empty() { address(door) } else { way.host.to_string() };
    let spoken = t!("ingress-view-client-spoken", url = way.name(false));
    let facts = vec![fact("host", host), fact("path", way.path.as_str())];
    Item { spoken, facts, ..plain(VISITORS, Kind::Client, t!("ingress-view-client")) }
}

/// The request with which a path was tried, on its way through the door to the Service.
fn travels(head: &str, legs: &[protocol::Key], trace: &Trace) -> Pulse {
    let path = [VISITORS, head].map(str::to_owned).into_iter().chain(legs.iter().cloned());
    Pulse {
        path: path.collect(),
        tone: if is_answered(trace) { Tone::Request } else { Tone::Failed },
        caption: t!("ingress-view-client-caption", outcome = trace.outcome),
        word: String::new(),
        took: trace.latency.0.max(0) as u64,
        count: 1,
    }
}

/// Requests from outside that Ingresses and Gateways lead to one of these Services: one for each of them, with its name.
pub fn ways_to(world: &World, namespace: &str, services: &[&Service]) -> Vec<(String, Call)> {
    let is_meant = |way: &Way| {
        way.text.of.namespace == namespace
            && services.iter().any(|one| Some(&one.metadata.name) == way.service.as_ref())
    };
    let ask = |name: String, door: Option<To>, ways: Vec<Way>, secured: &[Secured]| {
        let (door, way) = (door?, ways.into_iter().find(is_meant)?);
        let tls = secured.iter().any(|one| one.host == way.host);
        Some((name, tried::call(&door, HttpRequest { tls, ..tried::request(&way, &door) })))
    };
    let ingresses = world.within::<Ingress>(namespace).filter_map(|(key, ingress)| {
        let secured = front::secured(key, ingress);
        let ways = front::ways(key, ingress);
        ask(format!("Ingress {}", key.name), front::door_of(ingress), ways, &secured)
    });
    let gateways = world.all_of("Gateway").filter_map(|(key, gateway)| {
        let ways = gateway::ways(world, key);
        ask(format!("Gateway {}", key.name), gateway::door_of(gateway), ways, &[])
    });
    ingresses.chain(gateways).collect()
}

/// Where a way in is, in words.
fn address(door: &Option<To>) -> String {
    match door {
        Some(To::Ip(ip)) => ip.to_string(),
        Some(To::Name(name)) => name.to_string(),
        Some(To::Resolver) | None => String::new(),
    }
}

/// What the head item tells of the way in: the address, the doors, and the pod that stands there.
fn describe_door(
    look: &DiagramContext<'_>,
    head: &mut Item,
    door: &Option<To>,
    certificates: &[certificate::Shown],
    trace: Option<&Trace>,
) {
    if door.is_none() {
        return;
    }
    head.facts.push(fact("address", address(door)));
    let arrived = trace.iter().flat_map(|trace| &trace.hops).find_map(|hop| match &hop.what {
        What::Arrive { place, listening: true, .. } => place.pod.clone(),
        _ => None,
    });
    let Some((namespace, name)) = arrived else { return };
    let status = trace.and_then(|trace| trace.http()).map_or(0, |http| http.status);
    let says = match certificates.first() {
        Some(first) if (300..400).contains(&status) => {
            t!("ingress-view-redirects", host = first.label())
        }
        Some(_) => t!("ingress-view-also-http").into(),
        None => t!("ingress-view-http").into(),
    };
    head.facts.push(fact("HTTP", says));
    let pod = look.world.get::<Pod>(&Key::new(namespace, name.clone()));
    head.facts.push(fact("controller", pod.map_or_else(|| name.to_string(), short_name)));
    if !certificates.is_empty() {
        head.tags.push(Tag { key: "HTTPS".into(), value: "443".into(), fit: Fit::Plain });
    }
    head.tags.push(Tag { key: "HTTP".into(), value: "80".into(), fit: Fit::Plain });
}

/// The item of a path and that of its Service.
fn row(world: &World, head: &str, way: &Way, said: Option<&tried::Said>) -> Vec<Item> {
    let mut id = format!("{}{} {}", way.host, way.path, way.kind);
    if way.text.kind == "httproute" {
        id.push_str(&format!(" {}{}", way.text.of.name, way.text.at));
    }
    for (name, value) in &way.headers {
        id.push_str(&format!(" {name}={value}"));
    }
    let mut rule = Item {
        parent: Some(head.to_owned()),
        name: way.host.to_string(),
        spoken: t!("ingress-view-path-spoken", path = way.name(false)),
        facts: vec![fact("pathType", way.kind.as_str())],
        ..plain(&format!("{head}#{id}"), Kind::Rule, &way.path)
    };
    if let Some(said) = said {
        rule.state = state(said.mark, said.word.as_str());
        rule.state.note.clone_from(&said.why);
    }
    for (name, value) in &way.headers {
        rule.facts.push(fact(name, value.as_str()));
    }
    let Some(service) = &way.service else { return vec![rule] };
    let at = Key::new(way.text.of.namespace.clone(), service.clone());
    let own = format!("{}#{id}", key_of(<Service as api::Kind>::INFO, &at));
    rule.ties.push(Edge {
        to: own.clone(),
        word: String::new(),
        live: rule.state.mark == StatusIcon::Ready,
    });
    let (ready, all) = pods_behind(world, &at);
    let gauge = Gauge {
        name: "ready".into(),
        value: ready as u64,
        max: all as u64,
        text: t!("ingress-view-ready-pods", ready, all),
    };
    let item = match world.get::<Service>(&at) {
        Some(service) => Item { gauges: vec![gauge], ..of_object(service, &at) },
        None => Item {
            state: state(StatusIcon::Failed, t!("ingress-view-not-found")),
            ..plain(&own, Kind::Service, service)
        },
    };
    let service = Item { key: own, parent: Some(rule.key.clone()), ..item };
    vec![rule, service]
}

/// What becomes of requests that no rule is for.
fn fallback(head: &str, default: Option<&Str>, trace: Option<&Trace>) -> Item {
    let word = match trace.map(|trace| (trace.http(), &trace.outcome)) {
        Some((Some(http), _)) => http.status.to_string(),
        Some((None, outcome)) => outcome.to_string(),
        None => String::new(),
    };
    let note = default.map_or_else(String::new, |service| t!("ingress-view-from-service", service));
    let mut item = Item {
        parent: Some(head.to_owned()),
        state: state(StatusIcon::Plain, word),
        ..plain(&format!("{head}#other"), Kind::Cell, t!("ingress-view-other"))
    };
    item.state.note = note;
    item
}

/// Ready endpoints of a Service, and all.
fn pods_behind(world: &World, service: &Key) -> (usize, usize) {
    let all = world.slices_of(service).flat_map(|slice| &slice.endpoints);
    let all = all.filter(|end| end.conditions.terminating != Some(true));
    all.fold((0, 0), |(ready, all), end| {
        (ready + usize::from(end.conditions.ready != Some(false)), all + 1)
    })
}

/// Says so where nobody answers at an address that the objects have.
fn nobody(door: &Option<To>, trace: Option<&Trace>) -> Option<Answer> {
    trace.filter(|trace| trace.http().is_none())?;
    let text = t!("ingress-view-no-controller", address = address(door));
    Some(marked(StatusIcon::Failed, text))
}

/// The first path that does not lead to a page.
fn troubled(ways: &[Way], found: &[tried::Said]) -> Option<Answer> {
    let one_host = ways.windows(2).all(|pair| pair[0].host == pair[1].host) && ways.len() > 1;
    let bad = |said: &&tried::Said| said.mark != StatusIcon::Ready;
    let (way, said) = ways.iter().zip(found).find(|(_, said)| bad(said))?;
    let text = t!(
        "ingress-view-path-fails",
        path = way.name(one_host),
        status = said.word,
        reason = said.why
    );
    Some(Answer { help: said.help.clone(), ..marked(said.mark, text) })
}

/// Everything leads somewhere.
fn fine(world: &World, key: &Key, ways: &[Way]) -> Answer {
    match ways {
        [] => marked(StatusIcon::NotReady, t!("ingress-view-no-rules", name = key.name)),
        [way] => {
            let service = way.service.clone().unwrap_or_default();
            let (ready, _) = pods_behind(world, &Key::new(key.namespace.clone(), service.clone()));
            marked(
                StatusIcon::Ready,
                t!("ingress-view-one-path", path = way.name(false), ready, service),
            )
        }
        all => marked(
            StatusIcon::Ready,
            t!("ingress-view-all-paths", count = all.len(), name = key.name),
        ),
    }
}

/// A Service of the namespace whose name is nearly this one.
fn nearly(world: &World, key: &Key) -> Option<Str> {
    let mut names = world.within::<Service>(&key.namespace).map(|(other, _)| &other.name);
    names.find(|name| alike(name, &key.name)).cloned()
}
