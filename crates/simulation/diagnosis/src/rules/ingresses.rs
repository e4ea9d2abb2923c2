//! Findings about Ingresses, Gateways and HTTPRoutes.

use api::core::v1::{Service, ServicePort};
use api::networking::v1::{Ingress, IngressClass};
use api::{Json, Key, Kind as _, Object};
use base::Str;
use cluster::Cluster;
use i18n::t;
use network::{Call, Origin, Payload, To};

use super::{requests, services};
use crate::lookup::{get, items, list, number, text};
use crate::references::{self, Part, Target};
use crate::wording::{certificate_problem, listed};
use crate::{Cause, FieldRef, Finding, Path};

/// The annotation that named an Ingress's class before `ingressClassName` did.
pub const CLASS_ANNOTATION: &str = "metadata.annotations[kubernetes.io/ingress.class]";

/// A reference to a Service's port.
pub struct Backend {
    /// The Service.
    pub service: Key,
    /// The port's name or number.
    port: Str,
    /// The path of the reference.
    pub field: String,
}

/// Returns the findings about a router's own configuration or, if that is fine, its backends.
pub fn of(cluster: &Cluster, router: &Object) -> Vec<Finding> {
    let document = router.to_json();
    let backends = backends(router, &document);

    let misconfigured = unserved(cluster, router)
        .or_else(|| missing_backend(cluster, router, &backends))
        .or_else(|| rejected(cluster, router, &document))
        .or_else(|| without_listener(cluster, router, &document));
    if let Some(finding) = misconfigured {
        return vec![finding];
    }

    let mut failures = backends.iter().map(|backend| of_backend(cluster, router, backend));
    let failure = failures.find(|chain| chain.iter().any(Finding::is_failure));
    failure.unwrap_or_else(|| Vec::from_iter(certificate(cluster, router, &document)))
}

/// Lists the backends of an Ingress or an HTTPRoute.
pub fn backends(router: &Object, document: &Json) -> Vec<Backend> {
    let backend = |field: String| {
        let reference = crate::lookup::value(document, &field)?;
        matches!(text(reference, "kind"), "" | "Service").then_some(())?;

        let namespace = reference.get("namespace").and_then(Json::as_str);
        let service = Key::new(namespace.unwrap_or(router.namespace()), text(reference, "name"));
        let port = reference.get("port")?;
        let number = port.get("number").unwrap_or(port).as_i64();
        let port = number.map_or(text(port, "name").into(), |number| number.to_string().into());
        Some(Backend { service, port, field })
    };
    let fields = references::backend_fields(router.info().kind, document);
    fields.iter().map(Path::to_string).filter_map(backend).collect()
}

fn observed(cluster: &Cluster, router: &Object, reason: &str, cause: Cause) -> Finding {
    let by =
        if router.info().kind == "Ingress" { "ingress-controller" } else { "gateway-controller" };
    Finding::observed(cluster, FieldRef::of(router, "status"), by, reason, cause)
}

/// Returns a finding if no controller serves an Ingress.
pub fn unserved(cluster: &Cluster, router: &Object) -> Option<Finding> {
    let ingress = router.get::<Ingress>()?;
    let classes = list(cluster, IngressClass::INFO, "");
    let class = ingress.spec.ingress_class_name.as_ref();
    let missing_class =
        references::missing_in(cluster, &FieldRef::of(router, "spec.ingressClassName"));
    let missing_class = missing_class.map(|class| class.key.name);

    // A controller may serve an Ingress without publishing an address.
    let has_address = !ingress.status.load_balancer.ingress.is_empty();
    let has_controller = !classes.is_empty() && !cluster.ingress_controller_ips().is_empty();
    let is_served = || {
        ingress.spec.rules.is_empty()
            || ingress.spec.rules.iter().any(|rule| {
                let paths = rule.http.iter().flat_map(|http| &http.paths);
                let host = rule.host.replacen('*', "www", 1);
                let mut paths = paths.map(|it| if it.path.is_empty() { "/" } else { &it.path });
                paths.any(|path| cluster.ingress_backend(&host, path).is_some())
            })
    };
    if missing_class.is_none() && (has_address || has_controller && is_served()) {
        return None;
    }

    let finding = observed(cluster, router, "NoIngressClass", Cause::Unserved { missing_class });
    let is_annotated = class.is_none() && !text(&router.to_json(), CLASS_ANNOTATION).is_empty();
    Some(finding.because(if is_annotated { CLASS_ANNOTATION } else { "spec.ingressClassName" }))
}

/// Returns a finding for the first backend whose Service or port doesn't exist.
pub fn missing_backend(
    cluster: &Cluster,
    router: &Object,
    backends: &[Backend],
) -> Option<Finding> {
    backends.iter().find_map(|backend| {
        let Key { namespace, name } = &backend.service;
        let ports = FieldRef::named(Service::INFO, namespace, name, "spec.ports");
        let part =
            Target::Part { object: ports.clone(), part: Part::Port, name: backend.port.clone() };
        let port = part.is_absent(cluster).then(|| backend.port.clone());
        if port.is_none() && !Target::Object(ports.clone()).is_absent(cluster) {
            return None;
        }

        // A namespace that has other Services is likely the intended one, and merely lacks this one.
        let service = backend.service.name.clone();
        let all = list(cluster, Service::INFO, "");
        let is_misplaced = router.info().kind == "Ingress"
            && all
                .iter()
                .all(|it| it.namespace() != router.namespace() || it.name() == "kubernetes");
        let elsewhere =
            all.iter().find(|it| is_misplaced && port.is_none() && *it.name() == service);

        let (cause, field) = match elsewhere {
            Some(other) => {
                let namespace = other.meta().namespace.clone();
                (Cause::BackendElsewhere { service, namespace }, "metadata.namespace")
            }
            None => (Cause::MissingBackend { service, port }, backend.field.as_str()),
        };
        let mut finding = observed(cluster, router, "BackendNotFound", cause).because(field);
        finding.suspects.push(ports);
        Some(finding)
    })
}

/// Returns why a Gateway or an HTTPRoute isn't accepted.
pub fn rejected(cluster: &Cluster, router: &Object, document: &Json) -> Option<Finding> {
    // No controller writes a status for an object whose class or Gateway doesn't exist.
    let is_gateway = router.info().kind == "Gateway";
    let owner = if is_gateway { "spec.gatewayClassName" } else { "spec.parentRefs" };
    if let Some(reference) = references::unmatched(cluster, &FieldRef::of(router, owner)).first() {
        let reason = if is_gateway { "NoGatewayClass" } else { "NoMatchingParent" };
        let finding =
            observed(cluster, router, reason, Cause::Described(reference.explain(cluster)));
        return Some(finding.because(&reference.field.path.to_string()));
    }

    let holders = items(document, "status.parents").iter().chain(document.get("status"));
    let rejection = holders.flat_map(|holder| items(holder, "conditions")).find(|condition| {
        text(condition, "status") == "False"
            && matches!(text(condition, "type"), "Accepted" | "ResolvedRefs")
    })?;
    let reason = text(rejection, "reason");
    let mut finding =
        observed(cluster, router, reason, Cause::Reported(text(rejection, "message").into()));

    // Each reason is defined for one field.
    let listeners = listeners(cluster, router, document);
    let named: Vec<&Listener> = listeners.iter().filter(|listener| listener.is_named).collect();
    Some(match (reason, &named[..]) {
        _ if is_gateway => finding.because("spec.listeners"),
        ("NotAllowedByListeners", [Listener { field, .. }]) => {
            finding.inputs.push(field.at(field.path.field("allowedRoutes")));
            finding
        }
        ("NoMatchingListenerHostname", _) => {
            let own = items(document, "spec.hostnames").iter().filter_map(Json::as_str);
            let own: Vec<Str> = own.map(Str::from).collect();
            let all: Vec<Str> = listeners.iter().map(Listener::describe).collect();
            finding.origin =
                t!("why-route-hostnames", own = listed(&own), listeners = listed(&all)).into();

            // Another listener of the same Gateway may be the one for the route's host.
            let has_host = listeners
                .iter()
                .any(|it| own.iter().any(|host| host == text(&it.spec, "hostname")));
            finding.because(if has_host { "spec.parentRefs" } else { "spec.hostnames" })
        }
        _ if text(rejection, "type") == "Accepted" => finding.because("spec.parentRefs"),
        _ => finding.because("spec.rules"),
    })
}

/// A listener of a Gateway that an HTTPRoute refers to.
struct Listener {
    field: FieldRef,
    spec: Json,
    /// Whether the reference's `sectionName` and `port` allow it.
    is_named: bool,
}

impl Listener {
    fn describe(&self) -> Str {
        let (name, host) = (text(&self.spec, "name"), text(&self.spec, "hostname"));
        format!("{name} ({host}:{})", number(&self.spec, "port")).into()
    }
}

/// Lists the listeners of the Gateways in an HTTPRoute's `parentRefs`.
fn listeners(cluster: &Cluster, route: &Object, document: &Json) -> Vec<Listener> {
    let mut listeners = Vec::new();
    for reference in references::within(cluster, &FieldRef::of(route, "spec.parentRefs")) {
        let Target::Object(gateway) = &reference.target else { continue };
        let parent = reference.field.path.parent().and_then(|path| path.of(document));
        let Some((parent, object)) = parent.zip(gateway.get(cluster)) else { continue };

        for (index, spec) in items(&object.to_json(), "spec.listeners").iter().enumerate() {
            let is_named = ["", text(spec, "name")].contains(&text(parent, "sectionName"))
                && [0, number(spec, "port")].contains(&number(parent, "port"));
            let field = FieldRef::of(&object, &format!("spec.listeners[{index}]"));
            listeners.push(Listener { field, spec: spec.clone(), is_named });
        }
    }
    listeners
}

/// Returns why no listener serves an HTTPRoute that has no fault of its own: its Gateway isn't
/// accepted, or the listeners for its hosts aren't.
fn without_listener(cluster: &Cluster, route: &Object, document: &Json) -> Option<Finding> {
    let hosts = items(document, "spec.hostnames");
    let mut listeners = listeners(cluster, route, document);
    listeners.retain(|Listener { spec, is_named, .. }| {
        let host = text(spec, "hostname");
        let is_exact = !host.is_empty() && !host.starts_with('*') && !hosts.is_empty();
        *is_named && (!is_exact || hosts.iter().any(|it| it.as_str() == Some(host)))
    });

    let faults = listeners.iter().map(|Listener { field: listener, spec, .. }| {
        let gateway = listener.get(cluster)?;
        let document = gateway.to_json();
        let path = format!("status.listeners[{}].conditions[Programmed]", text(spec, "name"));
        let Some(condition) = crate::lookup::value(&document, &path) else {
            return rejected(cluster, &gateway, &document);
        };

        let cause = Cause::Reported(text(condition, "message").into());
        let finding = observed(cluster, &gateway, text(condition, "reason"), cause);
        (text(condition, "status") == "False").then(|| finding.because(&listener.path.to_string()))
    });
    faults.collect::<Option<Vec<Finding>>>()?.into_iter().next()
}

/// Returns a finding for the first TLS Secret that is missing, or whose certificate clients reject.
pub fn certificate(cluster: &Cluster, router: &Object, document: &Json) -> Option<Finding> {
    let mut served = Vec::new();
    for (index, tls) in items(document, "spec.tls").iter().enumerate() {
        let field = format!("spec.tls[{index}].secretName");
        let mut hosts: Vec<&str> = items(tls, "hosts").iter().filter_map(Json::as_str).collect();
        if hosts.is_empty() {
            hosts.extend(items(document, "spec.rules").iter().map(|rule| text(rule, "host")));
        }
        served.extend(hosts.into_iter().map(|host| (host, field.clone())));
    }
    for (index, listener) in items(document, "spec.listeners").iter().enumerate() {
        let field = format!("spec.listeners[{index}].tls.certificateRefs[0]");
        served.push((text(listener, "hostname"), field));
    }

    served.into_iter().find_map(|(host, field)| {
        let reference = references::within(cluster, &FieldRef::of(router, &field)).pop()?;
        let Target::Object(secret) = &reference.target else { return None };
        let secret = secret.at(Path::default().field("data"));
        let cause = match secret.get(cluster) {
            None => Cause::MissingCertificate(secret.key.name.clone()),
            Some(_) if cluster.certificate_in(&secret.key).is_none() => {
                Cause::InvalidCertificate(i18n::t!("problem-empty-secret", name = secret.key.name))
            }
            Some(_) => {
                // A listener without a hostname accepts any name on its certificate.
                let certificate = cluster.certificate_in(&secret.key)?;
                let host = if host.is_empty() { certificate.names.first()? } else { host };
                let error =
                    certificate.fault(&host.replacen('*', "www", 1), cluster.now(), true)?;
                let sentence = certificate_problem(host, &certificate, &error, cluster.now());
                Cause::InvalidCertificate(sentence)
            }
        };

        // The certificate may be right, if no rule has the host that it's served for.
        let rules = items(document, "spec.rules");
        let is_other = |rule: &Json| !["", host].contains(&text(rule, "host"));
        let is_stray = !host.starts_with('*') && !rules.is_empty() && rules.iter().all(is_other);
        let field = match cause {
            Cause::InvalidCertificate(_) if is_stray => field.replace("secretName", "hosts"),
            _ => field,
        };

        let mut finding = observed(cluster, router, "InvalidCertificate", cause).because(&field);
        finding.suspects.push(secret);
        Some(finding)
    })
}

/// Returns why requests to a backend fail: its Service has a fault, or the controller can't connect.
fn of_backend(cluster: &Cluster, router: &Object, backend: &Backend) -> Vec<Finding> {
    let Some(object) = get::<Service>(cluster, &backend.service) else { return Vec::new() };
    let Some(service) = object.get::<Service>() else { return Vec::new() };

    let port = backend.port_of(service).map(|port| port.name.as_str());
    if let Some(finding) =
        port.and_then(|it| services::closed_among_open(cluster, &object, Some(it)))
    {
        return vec![finding];
    }

    let chain = services::of(cluster, &object, &Path::default());
    let slices = services::slices(cluster, service);
    if services::health(cluster, service, &slices).fault().is_some() {
        return chain;
    }
    port.and_then(|port| blocked(cluster, router, &slices, port))
        .map_or(chain, |finding| vec![finding])
}

/// Connects from the controller to an endpoint as a dry run, and returns a finding if a policy
/// denies that.
fn blocked(
    cluster: &Cluster,
    router: &Object,
    slices: &[Object],
    port_name: &str,
) -> Option<Finding> {
    let controller = *cluster.router_ips(router.info().kind).first()?;
    let (address, _) = services::endpoint(slices, port_name)?;

    let to = To::Ip(address.ip());
    let call = Call::new(Origin::Pod(controller), to, address.port(), Payload::Connect);
    let trace = cluster.try_requests(&[call], true).pop()?;
    let cause = Cause::Reported(trace.outcome.to_string().into());
    let symptom = observed(cluster, router, "RequestFailed", cause);
    let finding = requests::read_trace(cluster, &trace, requests::Client::Other, symptom);
    matches!(finding.cause, Cause::Denied { .. }).then_some(finding)
}

impl Backend {
    /// Returns the port of the Service that the backend refers to.
    pub fn port_of<'a>(&self, service: &'a Service) -> Option<&'a ServicePort> {
        let mut ports = service.spec.ports.iter();
        ports.find(|port| port.name == self.port || self.port.parse() == Ok(port.port))
    }
}
