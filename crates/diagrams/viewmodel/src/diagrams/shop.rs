//! The Shop diagram: one namespace as its customers see it, with its Service, Deployments, nodes and
//! Pods, and every request that was served or turned away.
//!
//! Unlike other diagrams, it has many more items than one picture needs. A scene omits those that it
//! hasn't introduced yet.

mod files;
mod nodes;
mod pods;
mod traffic;

use api::apps::v1::Deployment;
use api::core::v1::{Pod, Service};
use api::object::Key;
use i18n::t;
use protocol::model::shop::{CAPACITY, CONTROL_PLANE, NAMES, Part, VERSIONS};
use protocol::{Answer, Handle, HandleKind, Item, Kind, Model};

use self::traffic::Traffic;
use super::bounded::{count, dropped_item, is_system, listing, truncate};
use super::{Diagram, DiagramContext, says, service_key};
use crate::canvas::Canvas;
use crate::handles::Target;
use crate::infra::Component;
use crate::item::{component_key, of_object, plain};
use crate::status::running;
use crate::world::World;

/// The most replicas that the stepper leads to.
const REPLICAS_MAX: u32 = 8;
/// The maximum number of Deployments that are sent.
const DEPLOYMENTS_MAX: usize = 4;

/// The Shop diagram.
#[derive(Default)]
pub struct Shop {
    /// The number of requests at the last drawing. Each later one gets a pulse.
    requests_drawn: u64,
}

/// The namespace that is drawn, and its Service.
struct Scope<'a> {
    /// The Service's key. The name is empty if there is none to wait for.
    key: Key,
    service: Option<&'a Service>,
    /// The Pods of the namespace.
    pods: Vec<&'a Pod>,
}

impl Diagram for Shop {
    fn draw(&mut self, cx: &DiagramContext<'_>, canvas: &mut Canvas) -> Answer {
        let scope = Scope::of(cx);
        let focus = Some(scope.focus());
        if canvas.focus() != focus.as_ref() {
            canvas.refocus(focus);
        }

        let traffic = Traffic::of(cx, &scope);
        let mut items = traffic.items();
        items.extend(deployments(cx.world, &scope));
        items.extend(nodes::items(cx, &scope, &traffic));
        items.extend(files::claims(cx, &scope));
        items.extend(control_plane(cx.world));
        items.extend([
            plain(CAPACITY, Kind::Cell, t!("shop-capacity")),
            plain(VERSIONS, Kind::Cell, t!("shop-versions")),
            plain(NAMES, Kind::Cell, t!("shop-names")),
        ]);
        canvas.replace(items);

        // After a rewind, there are fewer requests than before.
        let requests = cx.facts.request_counts().all;
        let drawn = std::mem::replace(&mut self.requests_drawn, requests);
        for pulse in traffic.pulses(requests.saturating_sub(drawn)) {
            canvas.pulse(pulse);
        }

        let ready = scope.pods.iter().filter(|pod| pod.is_active() && pod.is_ready()).count();
        says(t!("summary-shop-ready", ready, namespace = scope.key.namespace))
    }
}

impl<'a> Scope<'a> {
    fn of(cx: &DiagramContext<'a>) -> Scope<'a> {
        let world = cx.world;
        let key = match cx.wanted {
            Some(wanted) if wanted.kind == "Service" => wanted.key.clone(),
            Some(wanted) if wanted.kind == "Namespace" => first_service(world, &wanted.key.name),
            Some(wanted) if !wanted.key.namespace.is_empty() => {
                first_service(world, &wanted.key.namespace)
            }
            _ => first_service(world, default_namespace(world)),
        };

        let pods = world.within::<Pod>(&key.namespace).map(|(_, pod)| pod).collect();
        Scope { service: world.get(&key), pods, key }
    }

    /// Returns the key of the Service, or else that of the namespace.
    fn focus(&self) -> protocol::Key {
        if self.key.name.is_empty() {
            format!("namespace/{}", self.key.namespace)
        } else {
            service_key(&self.key)
        }
    }

    /// Returns whether Pods with these labels are copies of the shop. Without a Service, all are.
    fn includes(&self, labels: &api::Map<base::Str>) -> bool {
        self.service.is_none_or(|service| service.selects(labels))
    }
}

/// Returns the key of a namespace's first Service with a selector, or one without a name.
fn first_service(world: &World, namespace: &str) -> Key {
    let found = world.within::<Service>(namespace).find(|(_, service)| service.has_pod_selector());
    found.map_or_else(|| Key::new(namespace, ""), |(key, _)| key.clone())
}

/// Returns `default`, unless that has no Pods and another namespace has a Service of the user's.
fn default_namespace(world: &World) -> &str {
    if world.within::<Pod>("default").next().is_some() {
        return "default";
    }

    let mut services = world.all::<Service>();
    let found =
        services.find(|(key, service)| !is_system(&key.namespace) && service.has_pod_selector());
    found.map_or("default", |(key, _)| key.namespace.as_str())
}

fn part(part: Part) -> Model {
    Model::Shop(Box::new(part))
}

/// Returns the Deployments with their steppers. Those of the shop rank first.
fn deployments(world: &World, scope: &Scope<'_>) -> Vec<Item> {
    let namespace = &scope.key.namespace;
    let is_shop =
        |deployment: &Deployment| scope.includes(&deployment.spec.template.metadata.labels);
    let mut all: Vec<_> = world.within::<Deployment>(namespace).collect();
    base::sort::by_key(&mut all, |(_, deployment)| !is_shop(deployment));
    let dropped = truncate(&mut all, DEPLOYMENTS_MAX, |_| false, |_| false);

    let mut items = Vec::new();
    for (key, deployment) in all {
        let replicas = count(deployment.spec.replicas.unwrap_or(1));
        let [fewer, more] = Target { resource: "deployment", key }.replicas(replicas);
        let limit = t!("shop-replicas-max", count = REPLICAS_MAX);
        items.push(Item {
            rank: i64::from(is_shop(deployment)),
            model: part(Part::Deployment { replicas }),
            handles: vec![fewer, more.unless((replicas >= REPLICAS_MAX).then_some(limit.as_str()))],
            is_deletable: false,
            ..of_object(deployment, key)
        });
    }
    items.extend(dropped_item(None, dropped, listing("Deployment", namespace, "")));
    items
}

/// Returns the control plane's box, and the components that run the shop.
fn control_plane(world: &World) -> Vec<Item> {
    let is_shown = |component: &&Component| {
        matches!(component.kind, Kind::ApiServer | Kind::ControllerManager | Kind::Scheduler)
    };

    let mut items =
        vec![plain(CONTROL_PLANE, Kind::Object, t!("cluster-view-control-plane-title"))];
    for Component { kind, name, running: is_running, .. } in
        world.infra.parts.iter().filter(is_shown)
    {
        let key = component_key(name, "");
        let handle = if *is_running {
            let fault = protocol::Fault::Unplug(key.clone());
            Handle::fault(HandleKind::Unplug, t!("handle-unplug", name), fault)
        } else {
            let fault = protocol::Fault::Plug(key.clone());
            Handle::fault(HandleKind::Plug, t!("handle-plug", name), fault)
        };
        items.push(Item {
            parent: Some(CONTROL_PLANE.into()),
            state: running(*is_running),
            handles: vec![handle],
            ..plain(&key, *kind, name)
        });
    }
    items
}
