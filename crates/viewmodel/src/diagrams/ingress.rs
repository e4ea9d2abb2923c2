//! The Ingress diagram: where each host and path is routed, and which TLS certificates are served.
//! It also shows a Gateway with its HTTPRoutes.
//!
//! Each path is probed with an external request, which passes through the same controller and
//! iptables rules as other traffic.

mod certificate;
mod gateway;
mod probe;
mod routing;

use api::core::v1::{Pod, Service};
use api::networking::v1::Ingress;
use api::object::Key;
use base::Str;
use i18n::t;
use network::{Call, HopKind, HttpRequest, To, Trace};
use protocol::model::ingress::{Entrypoint, Route};
use protocol::{
    Answer, Edge, Fit, Gauge, Item, Kind, Listing, Model, Pulse, StatusIcon, Tag, Tone,
};

use super::limit::{has_problem, listing, overflow_item, truncate};
use super::service::alike;
use super::{DiagramContent, DiagramContext, marked, shortened};
use crate::external::{VISITORS, is_answered};
use crate::item::{fact, key_of, of_object, plain, short_name, state};
use crate::world::World;
use routing::{PathRule, Routing, TlsHost};

/// The maximum number of paths shown. All paths are probed.
const PATHS_MAX: usize = 48;
/// The maximum number of certificates shown.
const CERTIFICATES_MAX: usize = 24;

/// Builds the items and summary of the Ingress diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let key = &cx.about.key;
    let routing = match cx.about.kind {
        "Gateway" => cx.world.object("Gateway", key).map(|gateway| gateway::routing(cx, gateway)),
        _ => cx.world.get::<Ingress>(key).map(|ingress| routing::of_ingress(cx, ingress)),
    };
    let Some(routing) = routing else { return super::starters::ingress(cx.world) };
    let certificates = certificate::all(cx, &routing);
    let Routing { mut head, class, entry_point, path_rules, default, unserved_reason, .. } =
        routing;
    let mut calls = Vec::new();
    if let Some(to) = &entry_point {
        let ask = |request: HttpRequest| {
            let tls = certificates.iter().any(|known| known.covers(&request.host));
            probe::call(to, HttpRequest { tls, ..request })
        };
        calls.extend(path_rules.iter().map(|path_rule| ask(probe::request(path_rule, to))));
        let tls_hosts = certificates.first().map_or("", |known| known.host());
        calls.push(probe::call(to, HttpRequest::get(probe::host(tls_hosts, to), "/")));
        calls.push(ask(HttpRequest::get(probe::host("", to), "/")));
    }
    let mut traces = cx.facts.tries(&calls, true);
    let (other, http) = (traces.pop(), traces.pop());
    let mut model = describe_entry_point(cx, &mut head, &entry_point, &certificates, http.as_ref());
    let probed = path_rules.iter().zip(&traces);
    let found: Vec<_> = probed.map(|(rule, trace)| probe::probe_result(cx, rule, trace)).collect();
    let is_failing = |i: &usize| found.get(*i).is_some_and(|it| it.mark != StatusIcon::Ready);
    let mut shown: Vec<usize> = (0..path_rules.len()).collect();
    let dropped = truncate(&mut shown, PATHS_MAX, is_failing);
    // Animate a request to the first failing path, or to the first path if all of them work.
    let asked = shown.iter().copied().find(is_failing).unwrap_or(0);
    let (mut items, mut pulses) = (Vec::new(), Vec::new());
    for i in shown {
        let row = row(cx.world, &head.key, &path_rules[i], found.get(i));
        if i == asked {
            let legs: Vec<protocol::Key> = row.iter().map(|item| item.key.clone()).collect();
            pulses.extend(traces.get(i).map(|trace| request_pulse(&head.key, &legs, trace)));
        }
        items.extend(row);
    }
    if let Some(rule) = path_rules.get(asked) {
        let host = if rule.host.is_empty() { address(&entry_point) } else { rule.host.to_string() };
        model.url = format!("{host}{}", rule.path);
        items.push(external_client(rule, host));
    }
    (model.is_gateway, model.class) = (cx.about.kind == "Gateway", class.to_string());
    let rules = match model.is_gateway {
        true => listing("HTTPRoute", "", ""),
        false => Listing { filter: key.name.to_string(), ..listing("Ingress", &key.namespace, "") },
    };
    head.model = Model::Entrypoint(Box::new(model));
    items.extend(overflow_item(Some(&head.key), dropped, rules));
    let mut secrets: Vec<Item> = certificates.iter().map(|known| known.item(&head.key)).collect();
    let dropped = truncate(&mut secrets, CERTIFICATES_MAX, |item| has_problem(item.state.mark));
    items.extend(secrets);
    items.extend(overflow_item(Some(&head.key), dropped, listing("Secret", &key.namespace, "")));
    items.push(fallback(&head.key, default.as_ref(), other.as_ref()));
    let answer = unserved_reason
        .or_else(|| no_response(&entry_point, traces.first().or(other.as_ref())))
        .or_else(|| certificates.iter().find_map(|known| known.trouble.clone()))
        .or_else(|| first_failure(&path_rules, &found))
        .or_else(|| certificates.iter().find_map(|known| known.expiry_warning()))
        .unwrap_or_else(|| healthy_summary(cx.world, key, &path_rules));
    items.push(head);
    DiagramContent { items, answer: shortened(answer), pulses }
}

/// Returns the item for the external client, with the host and path that it requests.
fn external_client(path_rule: &PathRule, host: String) -> Item {
    let spoken = t!("ingress-view-client-spoken", url = path_rule.name(false));
    let facts = vec![fact("host", host), fact("path", path_rule.path.as_str())];
    Item { spoken, facts, ..plain(VISITORS, Kind::Client, t!("ingress-view-client")) }
}

/// Returns the animation of a probe request from the client through the controller to the Service.
fn request_pulse(head: &str, legs: &[protocol::Key], trace: &Trace) -> Pulse {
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

/// Returns an external request for each Ingress or Gateway that routes to one of `services`, with
/// that object's name.
pub fn external_requests(
    world: &World,
    namespace: &str,
    services: &[&Service],
) -> Vec<(String, Call)> {
    let is_meant = |path_rule: &PathRule| {
        path_rule.namespace == namespace
            && services
                .iter()
                .any(|service| Some(&service.metadata.name) == path_rule.service.as_ref())
    };
    let ask = |name: String,
               entry_point: Option<To>,
               path_rules: Vec<PathRule>,
               tls_hosts: &[TlsHost]| {
        let (entry_point, path_rule) = (entry_point?, path_rules.into_iter().find(is_meant)?);
        let tls = tls_hosts.iter().any(|tls_host| tls_host.host == path_rule.host);
        Some((
            name,
            probe::call(
                &entry_point,
                HttpRequest { tls, ..probe::request(&path_rule, &entry_point) },
            ),
        ))
    };
    let ingresses = world.within::<Ingress>(namespace).filter_map(|(key, ingress)| {
        let tls_hosts = routing::tls_hosts(key, ingress);
        let path_rules = routing::path_rules(key, ingress);
        ask(
            format!("Ingress {}", key.name),
            routing::entry_point_of(ingress),
            path_rules,
            &tls_hosts,
        )
    });
    let gateways = world.all_of("Gateway").filter_map(|(key, gateway)| {
        let path_rules = gateway::path_rules(world, key);
        ask(format!("Gateway {}", key.name), gateway::entry_point_of(gateway), path_rules, &[])
    });
    ingresses.chain(gateways).collect()
}

/// Formats the address of an Ingress or Gateway. Returns an empty string if it has none.
fn address(entry_point: &Option<To>) -> String {
    match entry_point {
        Some(To::Ip(ip)) => ip.to_string(),
        Some(To::Name(name)) => name.to_string(),
        Some(To::Resolver) | None => String::new(),
    }
}

/// Adds the address, the ports and the controller Pod to the item of the Ingress or Gateway, and
/// returns them as its model.
fn describe_entry_point(
    cx: &DiagramContext<'_>,
    head: &mut Item,
    entry_point: &Option<To>,
    certificates: &[certificate::CertificateStatus],
    trace: Option<&Trace>,
) -> Entrypoint {
    let model = Entrypoint { address: address(entry_point), ..Entrypoint::default() };
    if entry_point.is_none() {
        return model;
    }
    head.facts.push(fact("address", address(entry_point)));
    let arrived = trace.iter().flat_map(|trace| &trace.hops).find_map(|hop| match &hop.what {
        HopKind::Arrive { place, listening: true, .. } => place.pod.clone(),
        _ => None,
    });
    let Some((namespace, name)) = arrived else { return model };
    let status = trace.and_then(|trace| trace.http()).map_or(0, |http| http.status);
    let http: String = match certificates.first() {
        Some(first) if (300..400).contains(&status) => {
            t!("ingress-view-redirects", host = first.label())
        }
        Some(_) => t!("ingress-view-also-http").into(),
        None => t!("ingress-view-http").into(),
    };
    head.facts.push(fact("HTTP", http.as_str()));
    let pod = cx.world.get::<Pod>(&Key::new(namespace, name.clone()));
    let controller = pod.map_or_else(|| name.to_string(), short_name);
    head.facts.push(fact("controller", controller.as_str()));
    if !certificates.is_empty() {
        head.tags.push(Tag { key: "HTTPS".into(), value: "443".into(), fit: Fit::Plain });
    }
    head.tags.push(Tag { key: "HTTP".into(), value: "80".into(), fit: Fit::Plain });
    Entrypoint { controller, http, ..model }
}

/// Returns the items for a path rule and its backend Service.
fn row(
    world: &World,
    head: &str,
    path_rule: &PathRule,
    probe_result: Option<&probe::ProbeResult>,
) -> Vec<Item> {
    let mut id = format!("{}{} {}", path_rule.host, path_rule.path, path_rule.kind);
    if path_rule.text.kind == "httproute" {
        id.push_str(&format!(" {}{}", path_rule.text.of.name, path_rule.text.at));
    }
    for (name, value) in &path_rule.headers {
        id.push_str(&format!(" {name}={value}"));
    }
    let mut rule = Item {
        parent: Some(head.to_owned()),
        name: path_rule.host.to_string(),
        spoken: t!("ingress-view-path-spoken", path = path_rule.name(false)),
        facts: vec![fact("pathType", path_rule.kind.as_str())],
        ..plain(&format!("{head}#{id}"), Kind::Rule, &path_rule.path)
    };
    if let Some(probe_result) = probe_result {
        rule.state = state(probe_result.mark, probe_result.word.as_str());
        rule.state.note.clone_from(&probe_result.why);
    }
    for (name, value) in &path_rule.headers {
        rule.facts.push(fact(name, value.as_str()));
    }
    let headers: Vec<String> =
        path_rule.headers.iter().map(|(name, value)| format!("{name}: {value}")).collect();
    let mut model =
        Route { headers: headers.join(", "), split: path_rule.split.clone(), endpoints: None };
    if !model.split.is_empty() {
        rule.facts.push(fact("backendRefs", model.split.as_str()));
    }
    let Some(service) = &path_rule.service else {
        return vec![Item { model: Model::Route(Box::new(model)), ..rule }];
    };
    let at = Key::new(path_rule.namespace.clone(), service.clone());
    let backend_key = format!("{}#{id}", key_of(<Service as api::Kind>::INFO, &at));
    rule.edges.push(Edge {
        to: backend_key.clone(),
        word: String::new(),
        live: rule.state.mark == StatusIcon::Ready,
    });
    let (ready, all) = endpoint_counts(world, &at);
    let gauge = Gauge {
        name: "ready".into(),
        value: ready as u64,
        max: all as u64,
        text: t!("ingress-view-ready-pods", ready, all),
    };
    model.endpoints = world.get::<Service>(&at).map(|_| (ready as u32, all as u32));
    rule.model = Model::Route(Box::new(model));
    let item = match world.get::<Service>(&at) {
        Some(service) => Item { gauges: vec![gauge], ..of_object(service, &at) },
        None => Item {
            state: state(StatusIcon::Failed, t!("ingress-view-not-found")),
            ..plain(&backend_key, Kind::Service, service)
        },
    };
    let service = Item { key: backend_key, parent: Some(rule.key.clone()), ..item };
    vec![rule, service]
}

/// Returns the item that shows the response to requests that match no rule.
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

/// Returns the number of a Service's ready endpoints and the total, ignoring terminating ones.
fn endpoint_counts(world: &World, service: &Key) -> (usize, usize) {
    let all = world.slices_of(service).flat_map(|slice| &slice.endpoints);
    let all = all.filter(|end| end.conditions.terminating != Some(true));
    all.fold((0, 0), |(ready, all), end| {
        (ready + usize::from(end.conditions.ready != Some(false)), all + 1)
    })
}

/// Returns an error summary if the probe request got no HTTP response.
fn no_response(entry_point: &Option<To>, trace: Option<&Trace>) -> Option<Answer> {
    trace.filter(|trace| {
        trace.http().is_none() && trace.transfer != network::Transfer::NotAwaited
    })?;
    let text = t!("ingress-view-no-controller", address = address(entry_point));
    Some(marked(StatusIcon::Failed, text))
}

/// Returns a summary of the first failing path, if there is one.
fn first_failure(path_rules: &[PathRule], found: &[probe::ProbeResult]) -> Option<Answer> {
    let one_host =
        path_rules.windows(2).all(|pair| pair[0].host == pair[1].host) && path_rules.len() > 1;
    let bad = |probe_result: &&probe::ProbeResult| probe_result.mark != StatusIcon::Ready;
    let (path_rule, probe_result) =
        path_rules.iter().zip(found).find(|(_, probe_result)| bad(probe_result))?;
    let text = t!(
        "ingress-view-path-fails",
        path = path_rule.name(one_host),
        status = probe_result.word,
        reason = probe_result.why
    );
    Some(Answer { help: probe_result.help.clone(), ..marked(probe_result.mark, text) })
}

/// Returns the summary to use when no path fails.
fn healthy_summary(world: &World, key: &Key, path_rules: &[PathRule]) -> Answer {
    match path_rules {
        [] => marked(StatusIcon::NotReady, t!("ingress-view-no-rules", name = key.name)),
        [path_rule] => {
            let service = path_rule.service.clone().unwrap_or_default();
            let (ready, _) =
                endpoint_counts(world, &Key::new(key.namespace.clone(), service.clone()));
            marked(
                StatusIcon::Ready,
                t!("ingress-view-one-path", path = path_rule.name(false), ready, service),
            )
        }
        all => marked(
            StatusIcon::Ready,
            t!("ingress-view-all-paths", count = all.len(), name = key.name),
        ),
    }
}

/// Returns a Service in the same namespace whose name is spelled almost like `key`'s.
fn similar_service(world: &World, key: &Key) -> Option<Str> {
    let mut names = world.within::<Service>(&key.namespace).map(|(other, _)| &other.name);
    names.find(|name| alike(name, &key.name)).cloned()
}
