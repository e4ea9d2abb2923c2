//! The Ingress diagram: where each host and path is routed, and which TLS certificates are served.
//! It also shows a Gateway with its HTTPRoutes.
//!
//! Each path is probed with an external request, which passes through the same controller and
//! iptables rules as other traffic.

mod certificate;
mod gateway;
mod probe;
mod routing;
mod row;
mod summary;
mod wording;

use api::core::v1::{Pod, Service};
use api::networking::v1::Ingress;
use api::object::Key;
use base::Str;
use i18n::t;
use network::{Call, HopKind, HttpRequest, To, Trace};
use protocol::model::ingress::Entrypoint;
use protocol::{Fit, Item, Kind, Listing, Model, StatusIcon, Tag};

use super::bounded::{dropped_item, has_problem, listing, truncate};
use super::{DiagramContent, DiagramContext, Subject};
use crate::external::VISITORS;
use crate::item::{fact, of_pod, plain, state};
use crate::status::pod_state;
use crate::world::World;
use probe::Probe;
use routing::{PathRule, Routing, TlsHost};
use row::Row;

/// The maximum number of paths shown. All paths are probed.
const PATHS_MAX: usize = 48;
/// The maximum number of Pods shown, which the paths share.
const PODS_MAX: usize = 240;
/// The maximum number of paths with an animated request.
const PULSES_MAX: usize = 4;
/// The maximum number of certificates shown.
const CERTIFICATES_MAX: usize = 24;

/// Builds the items and summary of the Ingress diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let key = &cx.about.key;
    let Some(routing) = routing_of(cx) else { return DiagramContent::default() };
    let certificates = certificate::all(cx, &routing);
    let is_tls = |host: &str| certificates.iter().any(|known| known.covers(host));
    let probes = probe::all(cx, &routing, &is_tls);
    let answer = summary::answer(cx, &routing, &probes, &certificates);
    let Routing { mut head, class, entry_point, path_rules, default, .. } = routing;

    // One request shows what plain HTTP gets, and one what matches no rule.
    let mut calls = Vec::new();
    if let Some(to) = &entry_point {
        let tls_host = certificates.first().map_or("", |known| known.host());
        calls.push(probe::call(to, HttpRequest::get(probe::host(tls_host, to), "/")));
        let request = HttpRequest::get(probe::host("", to), "/");
        calls.push(probe::call(to, HttpRequest { tls: is_tls(&request.host), ..request }));
    }
    let mut traces = cx.facts.tries(&calls, true);
    let unmatched = traces.pop();
    let http = traces.pop();

    // A controller can serve an Ingress without publishing an address.
    let applied = probes.iter().find(|probe| probe.is_applied()).and_then(Probe::trace);
    let controller = applied.or(http.as_ref()).and_then(|it| responding_controller(cx.world, it));
    let mut model = Entrypoint {
        is_gateway: cx.about.kind == "Gateway",
        class: class.to_string(),
        address: address(entry_point.as_ref()),
        controller: controller.as_ref().map(|pod| pod.key.clone()),
        is_accepted: entry_point.is_some() || applied.is_some(),
        host: String::new(),
    };
    if entry_point.is_some() {
        head.facts.push(fact("address", model.address.as_str()));
    }
    if let (Some(controller), Some(trace)) = (&controller, &http) {
        describe_controller(&mut head, controller, &certificates, trace);
    }

    let is_failing = |index: &usize| wording::fails_at(&probes[*index].verdict().state).is_some();
    let has_subject = |index: &usize| {
        let rule = &path_rules[*index];
        rule.service
            .as_ref()
            .is_some_and(|name| cx.world.is_subject(&format!("service/{}/{name}", rule.namespace)))
    };
    let mut shown: Vec<usize> = (0..path_rules.len()).collect();
    let dropped = truncate(&mut shown, PATHS_MAX, has_subject, is_failing);
    let mut animated = shown.clone();
    truncate(&mut animated, PULSES_MAX, has_subject, is_failing);

    let mut items = Vec::from_iter(controller);
    let mut pulses = Vec::new();
    for &index in &shown {
        let row = Row {
            head: &head.key,
            rule: &path_rules[index],
            probe: &probes[index],
            controller: model.controller.as_deref(),
        };
        let row_items = row.items(cx.world, PODS_MAX / shown.len().max(2));
        if animated.contains(&index) {
            pulses.extend(row.pulse(&row_items));
        }
        items.extend(row_items);
    }

    let asked = shown.iter().copied().find(is_failing).unwrap_or(0);
    if path_rules.windows(2).any(|pair| pair[0].host != pair[1].host) {
        // The client requests every host, so it names none.
        items.push(plain(VISITORS, Kind::Client, t!("ingress-view-client")));
    } else if let Some(rule) = path_rules.get(asked) {
        model.host =
            if rule.host.is_empty() { model.address.clone() } else { rule.host.to_string() };
        items.push(external_client(rule, model.host.clone()));
    }

    let rules = if model.is_gateway {
        listing("HTTPRoute", "", "")
    } else {
        Listing { filter: key.name.to_string(), ..listing("Ingress", &key.namespace, "") }
    };
    head.model = Model::Entrypoint(Box::new(model));
    items.extend(dropped_item(Some(&head.key), dropped, rules));

    let mut secrets = certificate::items(&certificates, &head.key);
    let dropped = truncate(
        &mut secrets,
        CERTIFICATES_MAX,
        |item| cx.world.is_subject(&item.key),
        |item| has_problem(item.state.mark),
    );
    items.extend(secrets);
    items.extend(dropped_item(Some(&head.key), dropped, listing("Secret", &key.namespace, "")));

    items.extend(
        unmatched
            .as_ref()
            .and_then(|trace| fallback(&head.key, &path_rules, default.as_ref(), trace)),
    );
    items.push(head);
    DiagramContent { items, answer, pulses }
}

fn routing_of(cx: &DiagramContext<'_>) -> Option<Routing> {
    let key = &cx.about.key;
    match cx.about.kind {
        "Gateway" => cx.world.object("Gateway", key).map(|gateway| gateway::routing(cx, gateway)),
        _ => cx.world.get::<Ingress>(key).map(|ingress| routing::of_ingress(cx, ingress)),
    }
}

/// Returns the item of the Pod that serves an Ingress or Gateway, if one responds.
pub(super) fn controller_of(cx: &DiagramContext<'_>, about: &Subject) -> Option<Item> {
    let routing = routing_of(&DiagramContext { about, ..*cx })?;
    let to = routing.entry_point?;
    let call = probe::call(&to, HttpRequest::get(probe::host("", &to), "/"));
    responding_controller(cx.world, &cx.facts.tries(&[call], true).pop()?)
}

/// Returns the item of the controller that a request reached. Its first ready replica stands for
/// all of them, so that the picture doesn't change with each request.
fn responding_controller(world: &World, trace: &Trace) -> Option<Item> {
    let (namespace, name) = trace.hops.iter().find_map(|hop| match &hop.what {
        HopKind::Arrive { place, listening: true, .. } => place.pod.clone(),
        _ => None,
    })?;
    let reached = world.get::<Pod>(&Key::new(namespace.clone(), name))?;

    let owners = &reached.metadata.owner_references;
    let first = world.within::<Pod>(&namespace).map(|(_, pod)| pod).find(|pod| {
        let is_replica = !owners.is_empty() && pod.metadata.owner_references == *owners;
        is_replica && pod_state(pod).mark == StatusIcon::Ready
    });
    Some(of_pod(first.unwrap_or(reached)))
}

/// Returns the item for the external client, with the host and path that it requests.
fn external_client(path_rule: &PathRule, host: String) -> Item {
    let spoken = t!("ingress-view-client-spoken", url = path_rule.name(false));
    let facts = vec![fact("host", host), fact("path", path_rule.path.as_str())];
    Item { spoken, facts, ..plain(VISITORS, Kind::Client, t!("ingress-view-client")) }
}

/// Returns an external request for each Ingress or Gateway that routes to one of `services`, with
/// that object's name.
pub fn external_requests(
    world: &World,
    namespace: &str,
    services: &[&Service],
) -> Vec<(String, Call)> {
    let leads_to_services = |path_rule: &PathRule| {
        path_rule.namespace == namespace
            && services
                .iter()
                .any(|service| Some(&service.metadata.name) == path_rule.service.as_ref())
    };
    let request_to = |name: String,
                      entry_point: Option<To>,
                      path_rules: Vec<PathRule>,
                      tls_hosts: &[TlsHost]| {
        let entry_point = entry_point?;
        let path_rule = path_rules.into_iter().find(leads_to_services)?;
        let tls = tls_hosts.iter().any(|tls_host| tls_host.host == path_rule.host);
        let request = HttpRequest { tls, ..probe::request(&path_rule, &entry_point) };
        Some((name, probe::call(&entry_point, request)))
    };

    let ingresses = world.within::<Ingress>(namespace).filter_map(|(key, ingress)| {
        let tls_hosts = routing::tls_hosts(key, ingress);
        let path_rules = routing::path_rules(key, ingress);
        request_to(
            format!("Ingress {}", key.name),
            routing::entry_point_of(ingress),
            path_rules,
            &tls_hosts,
        )
    });
    let gateways = world.all_of("Gateway").filter_map(|(key, gateway)| {
        let path_rules = gateway::path_rules(world, key);
        request_to(
            format!("Gateway {}", key.name),
            gateway::entry_point_of(gateway),
            path_rules,
            &[],
        )
    });
    ingresses.chain(gateways).collect()
}

/// Formats the address of an Ingress or Gateway. Returns an empty string if it has none.
fn address(entry_point: Option<&To>) -> String {
    match entry_point {
        Some(To::Ip(ip)) => ip.to_string(),
        Some(To::Name(name)) => name.to_string(),
        Some(To::Resolver) | None => String::new(),
    }
}

/// Adds the controller and its ports to the item of the Ingress or Gateway.
fn describe_controller(
    head: &mut Item,
    controller: &Item,
    certificates: &[certificate::CertificateStatus],
    trace: &Trace,
) {
    let status = trace.http().map_or(0, |http| http.status);
    let http: String = match certificates.first() {
        Some(first) if (300..400).contains(&status) => {
            t!("ingress-view-redirects", host = first.label())
        }
        Some(_) => t!("ingress-view-also-http").into(),
        None => t!("ingress-view-http").into(),
    };
    head.facts.push(fact("HTTP", http.as_str()));
    head.facts.push(fact("controller", controller.label.as_str()));

    if !certificates.is_empty() {
        head.tags.push(Tag { key: "HTTPS".into(), value: "443".into(), fit: Fit::Plain });
    }
    head.tags.push(Tag { key: "HTTP".into(), value: "80".into(), fit: Fit::Plain });
}

/// Returns the item that shows the response to requests that match no rule, unless all match one.
fn fallback(head: &str, rules: &[PathRule], default: Option<&Str>, trace: &Trace) -> Option<Item> {
    let matches_any_path =
        |rule: &&PathRule| rule.path == "/" && rule.kind != "Exact" && rule.headers.is_empty();
    let covered_hosts: base::BTreeSet<&str> =
        rules.iter().filter(matches_any_path).map(|rule| rule.host.as_str()).collect();
    if covered_hosts.contains("") {
        return None;
    }
    let label = if rules.iter().all(|rule| covered_hosts.contains(rule.host.as_str())) {
        t!("ingress-view-other-host")
    } else {
        t!("ingress-view-other")
    };

    let word = probe::status(trace);
    let note = default.map_or_else(String::new, |service| t!("ingress-view-from-service", service));
    let mut item = Item {
        parent: Some(head.to_owned()),
        state: state(StatusIcon::Plain, word),
        ..plain(&format!("{head}#other"), Kind::Cell, label)
    };
    item.state.note = note;
    Some(item)
}
