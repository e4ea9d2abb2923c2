//! Finds misconfigured Ingresses, Gateways and HTTPRoutes.

use api::networking::v1::{Ingress, IngressClass};
use api::{Key, Kind as _, Object};
use base::{BTreeMap, Duration, Str};
use i18n::t;
use network::{Call, HttpRequest, MatchedRule, Origin, Payload, To};
use protocol::StatusIcon;

use super::scan::{SETTLES_IN, Scan};
use super::{Problem, Symptom, Target};
use crate::Cause;
use crate::lookup::{instant, list, text};
use crate::rules::ingresses;
use crate::verdict::{Route, RouteState, RouteVerdict, is_canary};

/// How long an Ingress controller may take to start and publish an address.
const PUBLISHES_IN: Duration = Duration::secs(120);
/// The cost of a dry run, in visits.
const REQUEST_VISITS: usize = 20;
const GATEWAY_API: &str = "gateway.networking.k8s.io";

/// Reports the problems of all Ingresses, Gateways and HTTPRoutes. Runs after the scan of Services.
pub fn scan(scan: &mut Scan<'_>) {
    let ingresses = scan.each::<Ingress>();
    let mut routers = Vec::new();
    let mut classes = Vec::new();
    for kind in scan.cluster.server().custom_kinds() {
        match (kind.group, kind.kind) {
            (GATEWAY_API, "Gateway" | "HTTPRoute") => routers.extend(scan.each_of(kind)),
            (GATEWAY_API, "GatewayClass") => classes.extend(scan.each_of(kind)),
            _ => {}
        }
    }

    for object in ingresses.iter().chain(&routers) {
        router(scan, object);
    }
    for gateway in routers.iter().filter(|object| object.info().kind == "Gateway") {
        gateway_class(scan, gateway, &classes);
    }
    shadowed(scan, &ingresses);
}

fn router(scan: &mut Scan<'_>, object: &Object) {
    let cluster = scan.cluster;
    let since = scan.written(object.meta());
    let is_new = !scan.has_lasted(instant(object.meta().creation_timestamp), SETTLES_IN);

    let document = object.to_json();
    let backends = ingresses::backends(object, &document);
    for backend in &backends {
        if let Some(cause) = scan.cause("Service", backend.service.clone()) {
            let router = Target::Object(object.clone()).label();
            scan.affects(cause, object, t!("problem-impact-route", object = router));
        }
    }

    // A controller rejects a route for its missing backend, which is one problem.
    let missing = ingresses::missing_backend(cluster, object, &backends);
    let rejection = ingresses::rejected(cluster, object, &document)
        .filter(|_| missing.is_none() && scan.has_lasted(since, SETTLES_IN));
    let unserved = ingresses::unserved(cluster, object).filter(|finding| {
        finding.cause != Cause::Unserved { missing_class: None }
            || scan.has_lasted(since, PUBLISHES_IN)
            || list(cluster, IngressClass::INFO, "").is_empty()
    });
    let certificate =
        ingresses::certificate(cluster, object, &document).filter(|_| unserved.is_none());

    for finding in [missing, rejection, unserved, certificate].into_iter().flatten() {
        let (symptom, title, mark) = match &finding.cause {
            Cause::MissingBackend { port: Some(_), .. } => {
                (Symptom::MissingBackendPort, t!("problem-missing-backend"), StatusIcon::CrashLoop)
            }
            Cause::MissingBackend { .. } | Cause::BackendElsewhere { .. } => {
                (Symptom::MissingBackend, t!("problem-missing-backend"), StatusIcon::CrashLoop)
            }
            Cause::Unserved { .. } => {
                (Symptom::Unserved, t!("problem-no-controller"), StatusIcon::NotReady)
            }
            Cause::MissingCertificate(_) => {
                (Symptom::Certificate, t!("problem-no-certificate"), StatusIcon::NotReady)
            }
            Cause::InvalidCertificate(_) => {
                (Symptom::Certificate, t!("problem-bad-certificate"), StatusIcon::CrashLoop)
            }
            _ => (Symptom::Unserved, finding.observation.reason.as_str(), StatusIcon::CrashLoop),
        };
        if is_new {
            return scan.note_unsettled(object, title);
        }

        // Without its Secret, an Ingress gets the default certificate, but a Gateway's listener fails.
        let is_minor =
            matches!(finding.cause, Cause::MissingCertificate(_)) && object.info() == Ingress::INFO;
        let problem = Problem::new(object, symptom, title, since).marked(mark);
        scan.report(Problem { is_minor, ..problem.found(cluster, finding) });
    }
}

/// Reports a Gateway whose class doesn't exist.
fn gateway_class(scan: &mut Scan<'_>, gateway: &Object, classes: &[Object]) {
    let document = gateway.to_json();
    let name = text(&document, "spec.gatewayClassName");
    let since = scan.written(gateway.meta());
    let is_known = classes.iter().any(|class| class.name() == name);
    if is_known || scan.cause_of(gateway).is_some() || !scan.has_lasted(since, SETTLES_IN) {
        return;
    }

    let problem =
        Problem::new(gateway, Symptom::Unserved, t!("problem-no-gateway-controller"), since);
    let cause = Some(t!("problem-no-gateway-class", name));
    scan.report(Problem { cause, ..problem.marked(StatusIcon::NotReady) });
}

/// Reports the Ingresses whose requests go to another one. Only a rule that two of them have is tested.
fn shadowed(scan: &mut Scan<'_>, ingresses: &[Object]) {
    let mut by_rule: BTreeMap<(&Str, &Str, Option<&Str>), Vec<&Object>> = BTreeMap::new();
    for object in ingresses {
        let Some(ingress) = object.get::<Ingress>().filter(|it| !is_canary(it)) else { continue };
        // An Ingress that no controller has taken competes with no other.
        let is_unserved = |problem: &Problem| {
            problem.symptom == Symptom::Unserved && problem.evidence.as_ref() == Some(object)
        };
        if scan.cause_of(object).is_some_and(|first| scan.problems[first..].iter().any(is_unserved))
        {
            continue;
        }

        for rule in &ingress.spec.rules {
            for path in rule.http.iter().flat_map(|http| &http.paths) {
                let key = (&rule.host, &path.path, path.path_type.as_ref());
                by_rule.entry(key).or_default().push(object);
            }
        }
    }
    by_rule.retain(|_, objects| objects.len() > 1);

    let mut reported: Vec<&Object> = Vec::new();
    for ((host, path, _), objects) in by_rule {
        let Some(&controller) = scan.cluster.ingress_controller_ips().first() else { return };
        let path = if path.is_empty() { Str::from("/") } else { path.clone() };
        let request = Payload::Http(HttpRequest::get(host.replacen('*', "www", 1), path.as_str()));
        let call = Call::new(Origin::Pod(controller), To::Ip(controller), 80, request);
        let traces = scan.cluster.try_requests(&[call], true);
        scan.visits += REQUEST_VISITS;

        for object in objects {
            let since = scan.written(object.meta());
            let route = Route {
                kind: "Ingress",
                router: Key::of(object.meta()),
                host: host.clone(),
                path: path.clone(),
                service: None,
                port: Str::new(),
                is_shared: false,
            };
            let RouteVerdict { subject, state, .. } =
                RouteVerdict::of(scan.cluster, route, &traces);
            let RouteState::Shadowed(other) = state else { continue };
            if reported.contains(&object) || !scan.has_lasted(since, SETTLES_IN) {
                continue;
            }

            let rival = format!("{} {}/{}", other.kind, other.namespace, other.name);
            let problem = Problem::new(object, Symptom::Shadowed, t!("problem-shadowed"), since);
            scan.report(Problem {
                cause: Some(t!("risk-shadowed", object = rival, path)),
                summary: Some(shadowed_summary(&other, &subject.router)),
                ..problem.marked(StatusIcon::NotReady)
            });
            reported.push(object);
        }
    }
}

/// Returns the summary for a `router` whose requests match the rule of an `other` object.
pub fn shadowed_summary(other: &MatchedRule, router: &Key) -> String {
    let MatchedRule { kind, namespace, name, .. } = other;
    let place = if *namespace == router.namespace { "same" } else { "other" };
    t!("summary-problem-shadowed", kind, place, namespace, name)
}
