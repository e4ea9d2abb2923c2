//! The cloud controller manager, between the API server and the provider.

mod exchange;
mod provider;
mod service;

use std::sync::Arc;

use api::Key;
use cluster::Cloud;
use cluster::decisions::{Action, CloudRequest, Decision, Query, Reconciliation, Topic};
use i18n::t;
use protocol::model::inside::cloud::{Controller, Part, Progress, Role};
use protocol::{Answer, Item, Kind, Model, StatusIcon, View};

use super::controllers::{api_server_item, is_system, reconciliation_of};
use super::{Inside, Picture, no_decision};
use crate::diagrams::{marked, says};
use crate::item::{component_key, fact, plain, state};
use crate::status::running;
use exchange::Exchange;

const COMPONENT: &str = "cloud-controller-manager";
const SERVICE_CONTROLLER: &str = "service-controller";
/// The simulator runs the cluster autoscaler in this process. A real one has its own.
const AUTOSCALER: &str = "cluster-autoscaler";

/// What the diagram is about.
struct Shown {
    decision: Option<Arc<Decision>>,
    service: Option<Key>,
}

/// Builds the diagram.
pub fn draw(inside: &Inside<'_>) -> Picture {
    let is_own = |decision: &Decision| decision.sort.controller != AUTOSCALER;
    let steps = Query::all(Topic::Cloud).notable().filter("not the autoscaler".into(), is_own);
    let Some(cloud) = inside.cluster.cloud() else {
        let item = part_item("absent", COMPONENT, Part::Component);
        let items =
            vec![Item { parent: None, state: state(StatusIcon::Off, t!("cloud-absent")), ..item }];
        return Picture { items, ..Picture::new(says(t!("summary-cloud-absent")), steps) };
    };

    let is_running = inside.cx.world.infra.runs(Kind::CloudControllerManager);
    let is_stalled = inside.pinned.is_none() && !(is_running && cloud.is_reachable());
    let Shown { decision, service } =
        if is_stalled { while_stalled(inside, is_running) } else { latest(inside) };
    let report = decision.as_deref().and_then(reconciliation_of);
    let of_service = report.filter(|report| report.controller == SERVICE_CONTROLLER);
    let exchange = of_service.map(|report| Exchange::of(inside.cluster, report));

    let name = provider::name(cloud);
    let answer = match (&exchange, report) {
        _ if is_stalled => stalled_summary(inside, cloud, is_running),
        (Some(exchange), _) if let Some(answer) = exchange.summary(name) => answer,
        (_, Some(report)) => other_summary(report, name),
        (_, None) => idle_summary(inside, service.as_ref()),
    };

    let mut items = vec![
        Item {
            state: running(is_running),
            model: model(Part::Component),
            ..plain(&component_key(COMPONENT, ""), Kind::CloudControllerManager, COMPONENT)
        },
        api_server_item(inside),
        service::item(inside, service.as_ref()),
        exchange::controller_item(exchange.as_ref()),
    ];
    items.extend(exchange::message_items(exchange.as_ref()));
    items.extend(node_and_route_items(inside, cloud, report));

    let error = exchange.as_ref().and_then(Exchange::error);
    let wanted = provider::Wanted { service: service.as_ref(), error, takes_any: is_stalled };
    items.extend(provider::items(inside, cloud, wanted));
    Picture { items, decision: decision.clone(), ..Picture::new(answer, steps) }
}

/// Returns the service controller's latest decision about the Service in focus, or about one of the
/// user's. The Ingress controller's Service stands in only if the user has none.
fn latest(inside: &Inside<'_>) -> Shown {
    let all = Query::all(Topic::Cloud).of_controller(SERVICE_CONTROLLER).notable();
    let focus = inside.focus("Service").cloned();
    let candidate = focus.clone().or_else(|| service::first_of_user(inside));

    let description = focus.as_ref().map_or("the user's".into(), Key::to_string);
    let wanted = all.clone().filter(description, move |decision| {
        let key = service_of(decision);
        key.is_some_and(|key| focus.as_ref().map_or(!is_system(&key.namespace), |it| *it == key))
    });
    let decision = inside.decision([wanted].into_iter().chain(candidate.is_none().then_some(all)));
    Shown { service: decision.as_deref().and_then(service_of).or(candidate), decision }
}

/// Returns the Service that is kept waiting, with the call that failed for it if there is one.
fn while_stalled(inside: &Inside<'_>, is_running: bool) -> Shown {
    let Shown { decision, service } = latest(inside);
    let focus = inside.focus("Service").cloned();
    let service = focus.or_else(|| service::waiting(inside).next().cloned()).or(service);

    let is_current = |decision: &Arc<Decision>| {
        is_running && decision.sort.has_failed && service_of(decision) == service
    };
    Shown { decision: decision.filter(is_current), service }
}

fn service_of(decision: &Decision) -> Option<Key> {
    let report = reconciliation_of(decision).filter(|it| it.controller == SERVICE_CONTROLLER)?;
    // The key for a change of a Service's targets is `NAME/nodes`.
    let name = report.key.name.split('/').next()?;
    Some(Key::new(report.key.namespace.clone(), name))
}

fn role_of(controller: &str) -> Option<Role> {
    match controller {
        "cloud-node-controller" | "cloud-node-lifecycle-controller" => Some(Role::Node),
        "route-controller" => Some(Role::Route),
        _ => None,
    }
}

/// Returns the node controller and the route controller, each with its objects.
fn node_and_route_items(
    inside: &Inside<'_>,
    cloud: &Cloud,
    report: Option<&Reconciliation>,
) -> Vec<Item> {
    let controller = |id: &str, name: &str, role: Role| {
        let report = report.filter(|report| role_of(report.controller) == Some(role));
        let progress = report.map_or(Progress::Idle, exchange::progress_of);
        let part = Part::Controller(Controller { role, progress, ports: None, nodes: None });
        Item {
            state: state(StatusIcon::Plain, report.map_or("", |report| &report.key.name)),
            facts: report.map(exchange::action_facts).unwrap_or_default(),
            ..part_item(id, name, part)
        }
    };
    let objects = |id: &str, name: &str, role: Role, word: &str| Item {
        parent: Some(component_key("kube-apiserver", "")),
        state: state(StatusIcon::Plain, word),
        model: model(Part::Objects(role)),
        ..plain(&format!("part/kube-apiserver#{id}"), Kind::Object, name)
    };

    let world = inside.cx.world;
    let nodes = t!("cloud-nodes", count = world.count("Node"));
    let mut items = vec![
        controller("node", t!("cloud-controller-of-nodes"), Role::Node),
        objects("nodes", &nodes, Role::Node, t!("cloud-node-fields")),
    ];

    if cloud.provider().model().has_routes() {
        let first = world.all::<api::core::v1::Node>().next();
        let range = first.map_or("", |(_, node)| &node.spec.pod_cidr);
        let mut ranges = objects("pod-cidrs", t!("cloud-pod-cidrs"), Role::Route, range);
        if world.count("Node") > 1 && !range.is_empty() {
            ranges.state.note = t!("cloud-pod-cidrs-more", range, count = world.count("Node") - 1);
        }
        ranges.facts.extend(first.map(|(key, _)| fact(&key.name, range)));
        items.extend([controller("route", t!("cloud-route-controller"), Role::Route), ranges]);
    }
    items
}

/// Describes a decision that is not about a load balancer's life cycle.
fn other_summary(report: &Reconciliation, provider: &str) -> Answer {
    let mut created = 0;
    let mut deleted = 0;
    for action in &report.actions {
        match action {
            Action::Cloud(call) if call.1.is_err() => return call_failed(provider),
            Action::Write(write) if write.result.is_err() => return write_failed(),
            Action::Cloud(call) => {
                created += usize::from(matches!(call.0, CloudRequest::CreateRoute(_)));
                deleted += usize::from(matches!(call.0, CloudRequest::DeleteRoute(_)));
            }
            Action::Write(_) => {}
        }
    }

    let of_node = report.writes().filter(|write| write.kind.kind == "Node").last();
    says(match (role_of(report.controller), of_node.map(|write| write.verb)) {
        (Some(Role::Route), _) if created + deleted > 0 => {
            t!("summary-cloud-routes", created, deleted, provider)
        }
        (Some(Role::Node), Some("delete")) => t!("summary-cloud-node-deleted", provider),
        (Some(Role::Node), Some(_)) => t!("summary-cloud-node-updated").into(),
        _ => {
            let controller = report.controller;
            let count = report.actions.len();
            t!("summary-cloud-requests", controller, count)
        }
    })
}

fn call_failed(provider: &str) -> Answer {
    marked(StatusIcon::Failed, t!("summary-cloud-call-failed", provider))
}

fn write_failed() -> Answer {
    marked(StatusIcon::Failed, t!("summary-cloud-write-failed"))
}

fn idle_summary(inside: &Inside<'_>, service: Option<&Key>) -> Answer {
    let service = service.and_then(|key| inside.cx.world.get::<api::core::v1::Service>(key));
    match service {
        Some(service) if service::is_waiting(service) => says(t!("summary-cloud-waiting")),
        Some(service) if service.spec.type_ == "LoadBalancer" => no_decision(View::Cloud),
        Some(_) | None => says(t!("summary-cloud-needs-none")),
    }
}

fn stalled_summary(inside: &Inside<'_>, cloud: &Cloud, is_running: bool) -> Answer {
    let fault = if is_running { "cut" } else { "stopped" };
    let waiting = service::waiting(inside).count();
    let forwarding = cloud.balancers().filter(|it| it.active && !it.in_use().is_empty()).count();
    marked(StatusIcon::Off, t!("summary-cloud-stalled", fault, waiting, forwarding))
}

fn model(part: Part) -> Model {
    Model::Cloud(Box::new(part))
}

/// Creates the item of something inside the component.
fn part_item(id: &str, name: &str, part: Part) -> Item {
    let component = component_key(COMPONENT, "");
    let item = plain(&format!("{component}#{id}"), Kind::Object, name);
    Item { parent: Some(component), model: model(part), ..item }
}
