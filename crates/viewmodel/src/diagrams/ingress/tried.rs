//! One request from outside for each path: what came back, who said it, and why.

use api::core::v1::{Pod, Service};
use api::networking::v1::Ingress;
use api::object::Key;
use i18n::t;
use network::{Call, HttpRequest, IpAddr, Ipv4Addr, Origin, Payload, Place, To, Trace, What};
use protocol::{Help, StatusIcon};

use super::front::{Port, Way};
use super::{nearly, pods_behind};
use crate::diagrams::{DiagramContext, help, in_namespace};

/// Somebody on the Internet.
pub const VISITOR: IpAddr = IpAddr::V4(Ipv4Addr::new(203, 0, 113, 7));

/// What became of a request.
pub struct Said {
    pub mark: StatusIcon,
    /// `503`
    pub word: String,
    /// Why, without a full stop.
    pub why: String,
    pub help: Vec<Help>,
}

/// A visitor's request.
pub fn call(door: &To, request: HttpRequest) -> Call {
    let port = if request.tls { 443 } else { 80 };
    let server_name = Some(request.host.clone());
    let call = Call::new(Origin::Outside(VISITOR), door.clone(), port, Payload::Http(request));
    Call { server_name, detail: false, ..call }
}

/// A request that a rule is for.
pub fn request(way: &Way, door: &To) -> HttpRequest {
    let headers = way.headers.clone();
    HttpRequest { headers, ..HttpRequest::get(host(&way.host, door), path(&way.path)) }
}

/// A host that a rule is for: of a wildcard some name, of a rule for all hosts the address.
pub fn host(rule: &str, door: &To) -> String {
    match (rule.strip_prefix('*'), door) {
        (Some(rest), _) => format!("www{rest}"),
        (None, To::Ip(ip)) if rule.is_empty() => ip.to_string(),
        (None, To::Name(name)) if rule.is_empty() => name.to_string(),
        _ => rule.to_owned(),
    }
}

/// A path that a rule is for: of a regular expression its plain beginning.
pub fn path(rule: &str) -> String {
    let special = |c: char| matches!(c, '(' | '[' | '.' | '*' | '?' | '+' | '|' | '$' | '^' | '\\');
    let plain = rule.find(special).filter(|_| rule.contains(['(', '*', '$', '^', '\\']));
    match plain.map_or(rule, |at| &rule[..at]) {
        "" => "/".into(),
        plain => plain.into(),
    }
}

/// The pod that answered, or that was to answer, and whether it listens.
fn last(trace: &Trace) -> Option<(&Place, bool)> {
    trace.hops.iter().rev().find_map(|hop| match &hop.what {
        What::Arrive { place, listening, .. } => Some((place, *listening)),
        _ => None,
    })
}

/// What a path's request came to.
pub fn said(look: &DiagramContext<'_>, way: &Way, trace: &Trace) -> Said {
    let Some(http) = trace.http() else {
        let (word, why) = (trace.outcome.to_string(), t!("ingress-view-controller-down").into());
        return Said { mark: StatusIcon::Failed, word, why, help: Vec::new() };
    };
    let arrivals = trace.hops.iter().filter(|hop| matches!(hop.what, What::Arrive { .. })).count();
    let (why, help) = match http.status {
        ..400 => (String::new(), Vec::new()),
        _ if arrivals < 2 && !denied(trace) => by_controller(look, way),
        502..=504 if last(trace).is_some_and(|(_, listening)| !listening) => {
            refused(look, way, trace)
        }
        502..=504 => match trace.hops.iter().find_map(|hop| match &hop.what {
            What::Denied { by, .. } => Some(by),
            _ => None,
        }) {
            Some(by) => (t!("ingress-view-denied", policy = by), Vec::new()),
            None => (t!("ingress-view-timeout").into(), Vec::new()),
        },
        404 if &*way.path != "/" => no_page(look, way),
        _ => (t!("ingress-view-backend-status").into(), Vec::new()),
    };
    let mark = if http.status < 400 { StatusIcon::Ready } else { StatusIcon::Failed };
    Said { mark, word: http.status.to_string(), why, help }
}

fn denied(trace: &Trace) -> bool {
    trace.hops.iter().any(|hop| matches!(hop.what, What::Denied { .. }))
}

/// The controller knows no pod to ask.
fn by_controller(look: &DiagramContext<'_>, way: &Way) -> (String, Vec<Help>) {
    if let Some(why) = &way.refused {
        return (why.clone(), Vec::new());
    }
    let Some(name) = &way.service else {
        return (t!("ingress-view-not-a-service").into(), Vec::new());
    };
    let key = Key::new(way.text.of.namespace.clone(), name.clone());
    let Some(service) = look.world.get::<Service>(&key) else {
        let near = nearly(look.world, &key);
        let name_it = |near| {
            way.text.put(
                t!("ingress-view-use-service", name = near),
                "/name",
                &format!("\"{near}\""),
            )
        };
        return (t!("ingress-view-no-service", name), near.map(name_it).into_iter().collect());
    };
    let is_there = service.spec.ports.iter().any(|port| match &way.port {
        Port::Name(name) => port.name == *name,
        Port::Number(number) => port.port == *number,
    });
    if !is_there {
        let wanted = match &way.port {
            Port::Name(name) => name.to_string(),
            Port::Number(number) => number.to_string(),
        };
        let first = service.spec.ports.first().map(|port| port.port);
        let cure = first.map(|port| {
            let value = match way.text.kind {
                "ingress" => format!("{{\"number\":{port}}}"),
                _ => port.to_string(),
            };
            way.text.put(t!("ingress-view-use-port", port), "/port", &value)
        });
        return (t!("ingress-view-no-port", port = wanted, name), cure.into_iter().collect());
    }
    let cures = cures(look, &key);
    let why = match pods_behind(look.world, &key) {
        (_, 0) => t!("ingress-view-no-endpoints", name),
        (0, _) => t!("ingress-view-no-ready-endpoints", name),
        _ => t!("ingress-view-not-synced", name),
    };
    (why, cures)
}

/// What helps a Service, or else the first of its pods that is not ready.
fn cures(look: &DiagramContext<'_>, service: &Key) -> Vec<Help> {
    let told = look.facts.why(<Service as api::Kind>::INFO, service);
    let own = told.map(|told| told.help).unwrap_or_default();
    if !own.is_empty() {
        return own;
    }
    let ends = look.world.slices_of(service).flat_map(|slice| &slice.endpoints);
    let mut silent = ends.filter(|end| end.conditions.ready == Some(false));
    let pod = silent.find_map(|end| end.target_ref.as_ref()).map(|target| target.name.clone());
    let pod = pod.map(|name| Key::new(service.namespace.clone(), name));
    let Some(pod) = pod else { return Vec::new() };
    let told = look.facts.why(<Pod as api::Kind>::INFO, &pod);
    let own = told.map(|told| told.help).unwrap_or_default();
    if !own.is_empty() {
        return own;
    }
    let line = format!("kubectl describe pod {}{}", pod.name, in_namespace(&pod.namespace));
    vec![help(t!("shared-view-describe-pod"), line)]
}

/// The pod is there, and nobody listens at the port.
fn refused(look: &DiagramContext<'_>, way: &Way, trace: &Trace) -> (String, Vec<Help>) {
    let port = last(trace).map_or(0, |(place, _)| place.at.port());
    let name = way.service.clone().unwrap_or_default();
    let key = Key::new(way.text.of.namespace.clone(), name.clone());
    (t!("ingress-view-refused", name, port), cures(look, &key))
}

/// The pod knows the page by another path.
fn no_page(look: &DiagramContext<'_>, way: &Way) -> (String, Vec<Help>) {
    const REWRITE: &str = "nginx.ingress.kubernetes.io/rewrite-target";
    let label = t!("ingress-view-rewrite");
    let cure = match look.world.get::<Ingress>(&way.text.of).filter(|_| way.text.kind == "ingress")
    {
        Some(ingress) => {
            let (name, place) = (&way.text.of.name, in_namespace(&way.text.of.namespace));
            let line = format!("kubectl annotate ingress {name}{place} {REWRITE}=/");
            let free = !ingress.metadata.annotations.contains_key(REWRITE);
            free.then(|| help(label, line))
        }
        None => {
            let to = "{\"type\":\"ReplacePrefixMatch\",\"replacePrefixMatch\":\"/\"}";
            let filter = format!("[{{\"type\":\"URLRewrite\",\"urlRewrite\":{{\"path\":{to}}}}}]");
            Some(way.text.rule().add(label.into(), "/filters", &filter))
        }
    };
    let service = way.service.as_ref().map_or("", |service| service.as_str());
    (t!("ingress-view-no-page", service), cure.into_iter().collect())
}
