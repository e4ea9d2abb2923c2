//! The summary of the Ingress diagram, and the commands that it suggests.

use api::Kind as _;
use api::core::v1::Service;
use diagnosis::fixes::Repair;
use diagnosis::problems::shadowed_summary;
use diagnosis::verdict::RouteState;
use i18n::t;
use protocol::{Answer, Help, StatusIcon};

use super::certificate::CertificateStatus;
use super::probe::Probe;
use super::routing::{PathRule, Routing};
use super::{address, wording};
use crate::diagrams::service::alike;
use crate::diagrams::{DiagramContext, marked};

/// Returns the summary, which is about the first rule that fails, or else the first that is in
/// doubt.
pub fn answer(
    cx: &DiagramContext<'_>,
    routing: &Routing,
    probes: &[Probe],
    certificates: &[CertificateStatus],
) -> Answer {
    let name = &cx.about.key.name;
    let count = probes.len();
    let count_paths = |mark| marked(mark, t!("summary-router-paths", name, count));
    if routing.entry_point.is_none() && !probes.iter().any(Probe::is_applied) {
        let help = Vec::from_iter(other_class(cx, routing));
        return Answer {
            help,
            ..marked(StatusIcon::Pending, t!("summary-router-no-address", name))
        };
    }

    let rules = routing.path_rules.iter().zip(probes);
    let worst = rules.min_by_key(|(_, probe)| {
        let state = &probe.verdict().state;
        (wording::fails_at(state).is_none(), *state == RouteState::Reached)
    });
    let Some((rule, probe)) = worst else { return count_paths(StatusIcon::Plain) };
    let verdict = probe.verdict();
    let badge = wording::badge(rule, probe);

    let has_one_host = routing.path_rules.iter().all(|other| other.host == rule.host);
    let path = rule.name(has_one_host && count > 1);
    let answer = match (&verdict.state, verdict.status) {
        (RouteState::Reached, _) => return reached(cx, probes, &path, certificates),
        (RouteState::Shadowed(other), _) => {
            marked(badge.mark, shadowed_summary(other, &verdict.subject.router))
        }
        (RouteState::NoController, _) if routing.entry_point.is_some() => {
            let address = address(routing.entry_point.as_ref());
            return marked(badge.mark, t!("summary-router-no-response", address));
        }
        (_, Some(status)) => marked(badge.mark, t!("summary-route-status", path, status)),
        (_, None) => count_paths(badge.mark),
    };
    Answer { why: diagnosis::sentence(&badge.note), help: fixes(cx, rule, probe), ..answer }
}

/// Returns the summary once a request for each rule has reached its backend.
fn reached(
    cx: &DiagramContext<'_>,
    probes: &[Probe],
    path: &str,
    certificates: &[CertificateStatus],
) -> Answer {
    let name = &cx.about.key.name;
    let count = probes.len();

    // The probes accept any certificate, but clients don't.
    if let Some(invalid) = certificates.iter().find(|it| !it.is_valid()) {
        let text = t!("summary-router-paths", name, count);
        return Answer {
            help: Vec::from_iter(invalid.help.clone()),
            ..marked(StatusIcon::NotReady, text)
        };
    }
    if let Some((host, days)) =
        certificates.iter().find_map(|it| Some((it.label(), it.expires_in_days()?)))
    {
        return marked(StatusIcon::NotReady, t!("summary-certificate-expires", host, days));
    }

    let text = match &probes[0].verdict().subject.service {
        Some(service) if count == 1 => t!("summary-route-reached", path, service = service.name),
        _ => t!("summary-routes-reached", name, count),
    };
    marked(StatusIcon::Ready, text)
}

/// Returns a command that switches an Ingress or a Gateway without an address to a class that
/// exists.
fn other_class(cx: &DiagramContext<'_>, routing: &Routing) -> Option<Help> {
    let (resource, kind) = match cx.about.kind {
        "Gateway" => ("gateway", "GatewayClass"),
        _ => ("ingress", "IngressClass"),
    };
    if cx.world.keys(kind).any(|class| class.name == routing.class) {
        return None;
    }

    let class = &cx.world.keys(kind).next()?.name;
    cx.tried(t!("ingress-view-use-class", class), Repair::use_class(resource, &cx.about.key, class))
}

/// Returns the commands that repair a rule on a fork.
fn fixes(cx: &DiagramContext<'_>, rule: &PathRule, probe: &Probe) -> Vec<Help> {
    let verdict = probe.verdict();
    let backend = &rule.backends()[probe.deciding()].field;
    let Some(key) = &verdict.subject.service else { return Vec::new() };

    let fix = match verdict.state {
        RouteState::MissingService => {
            let mut names = cx.world.within::<Service>(&key.namespace).map(|(it, _)| &it.name);
            names.find(|name| alike(name, &key.name)).and_then(|name| {
                let label = t!("ingress-view-use-service", name);
                backend.put(cx, label, "/name", &format!("\"{name}\""))
            })
        }
        RouteState::MissingPort => {
            let first = cx.world.get::<Service>(key).and_then(|it| it.spec.ports.first());
            first.map(|first| first.port).and_then(|port| {
                let value = match backend.kind {
                    "ingress" => format!("{{\"number\":{port}}}"),
                    _ => port.to_string(),
                };
                backend.put(cx, t!("ingress-view-use-port", port), "/port", &value)
            })
        }
        RouteState::BackendError if verdict.status == Some(404) && rule.path != "/" => {
            probe.call.as_ref().and_then(|call| {
                let repair =
                    Repair::rewrite_path(backend.kind, &backend.object, &backend.pointer, call);
                cx.tried(t!("ingress-view-rewrite"), repair)
            })
        }
        RouteState::NoEndpoints | RouteState::Refused(_) => {
            return cx.facts.fixes(Service::INFO, key);
        }
        _ => None,
    };
    Vec::from_iter(fix)
}
