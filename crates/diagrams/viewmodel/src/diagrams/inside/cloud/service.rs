//! The Service whose load balancer is drawn, and the handle for its type.

use api::Key;
use api::core::v1::Service;
use api::object::Kind as _;
use i18n::t;
use protocol::model::inside::cloud::{self as model, Part};
use protocol::{Handle, HandleKind, Item, Kind, StatusIcon};

use super::{Inside, is_system, model};
use crate::diagrams::inside::controllers::handles::unused_name;
use crate::handles::Target;
use crate::item::{component_key, fact, of_object, plain, state};

/// Returns whether a Service is the service controller's to handle.
pub fn wants_balancer(service: &Service) -> bool {
    service.spec.type_ == "LoadBalancer" && service.spec.load_balancer_class.is_none()
}

/// Returns whether a Service waits for a load balancer, or for the deletion of one.
pub fn is_waiting(service: &Service) -> bool {
    let is_wanted = wants_balancer(service) && service.metadata.deletion_timestamp.is_none();
    let holds_balancer = |name: &base::Str| name == "service.kubernetes.io/load-balancer-cleanup";
    if is_wanted {
        service.status.load_balancer.ingress.is_empty()
    } else {
        service.metadata.finalizers.iter().any(holds_balancer)
    }
}

/// Returns the Services that wait for the service controller.
pub fn waiting<'a>(inside: &Inside<'a>) -> impl Iterator<Item = &'a Key> {
    inside.cx.world.all::<Service>().filter(|(_, service)| is_waiting(service)).map(|(key, _)| key)
}

/// Returns the first of the user's Services that wants a load balancer, or else that could have
/// one.
pub fn first_of_user(inside: &Inside<'_>) -> Option<Key> {
    let services = inside.cx.world.all::<Service>().filter(|(key, service)| {
        !is_system(&key.namespace) && key.name != "kubernetes" && can_have_balancer(service)
    });
    services.min_by_key(|(_, service)| !wants_balancer(service)).map(|(key, _)| key.clone())
}

/// Returns the item of a Service. If there is none, the item offers to create one.
pub fn item(inside: &Inside<'_>, key: Option<&Key>) -> Item {
    let parent = Some(component_key("kube-apiserver", ""));
    let Some((key, service)) =
        key.and_then(|key| Some((key, inside.cx.world.get::<Service>(key)?)))
    else {
        return Item { parent, ..absent_item(inside, key) };
    };

    let ingress = service.status.load_balancer.ingress.first();
    let external = match ingress {
        Some(ingress) if ingress.hostname.is_empty() => ingress.ip.as_str(),
        Some(ingress) => ingress.hostname.as_str(),
        None if service.spec.type_ == "LoadBalancer" => "<pending>",
        None => "<none>",
    };
    let state = match ingress {
        _ if service.metadata.deletion_timestamp.is_some() => {
            state(StatusIcon::Terminating, "Terminating")
        }
        Some(_) => state(StatusIcon::Ready, t!("cloud-has-address")),
        None if service.spec.type_ == "LoadBalancer" => state(StatusIcon::Pending, "Pending"),
        None => state(StatusIcon::Plain, ""),
    };

    let drawn = model::Service {
        type_: service.spec.type_.to_string(),
        cluster_ip: service.spec.cluster_ip.to_string(),
        external: external.into(),
    };
    Item {
        parent,
        state,
        facts: vec![
            fact("TYPE", &drawn.type_),
            fact("CLUSTER-IP", &drawn.cluster_ip),
            fact("EXTERNAL-IP", external),
        ],
        model: model(Part::Service(Some(drawn))),
        handles: vec![type_handle(key, service)],
        ..of_object(service, key)
    }
}

fn can_have_balancer(service: &Service) -> bool {
    service.spec.type_ != "ExternalName" && !service.is_headless()
}

fn type_handle(key: &Key, service: &Service) -> Handle {
    let other = if service.spec.type_ == "LoadBalancer" { "ClusterIP" } else { "LoadBalancer" };
    let body = format!(r#"{{"spec":{{"type":"{other}"}}}}"#);
    let label = t!("cloud-handle-type", name = key.name, other);

    let target = Target { resource: Service::INFO.singular, key };
    let reason = (!can_have_balancer(service)).then_some(t!("cloud-needs-cluster-ip"));
    target.patch(HandleKind::ServiceType, label, &body).unless(reason)
}

fn absent_item(inside: &Inside<'_>, deleted: Option<&Key>) -> Item {
    let name = unused_name(inside, "Service");
    let words = ["create", "service", "loadbalancer", &name, "--tcp=80"];
    let label = t!("controllers-handle-create", kind = "Service");

    let title = match deleted {
        Some(key) => t!("cloud-service-gone", name = key.name),
        None => t!("cloud-service-none").into(),
    };
    Item {
        model: model(Part::Service(None)),
        handles: vec![Handle::new(HandleKind::RunNow, label, "default", &words)],
        ..plain("part/kube-apiserver#service", Kind::Object, &title)
    }
}
