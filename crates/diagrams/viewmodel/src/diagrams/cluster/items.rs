//! The items of the cluster diagram's Pods, Services and load balancers, and the gauges of its
//! nodes.

use api::core::v1::{Node, Pod, Service};
use api::object::Key;
use base::Str;
use diagnosis::ServiceFault;
use i18n::t;
use protocol::model::cluster::ClusterService;
use protocol::{Gauge, Item, Kind, Model, StatusIcon};

use super::{Requests, WAITING};
use crate::diagrams::bounded::{is_system, placed_pod};
use crate::diagrams::service_health;
use crate::item::{component_key, fact, of_object, state};
use crate::world::World;

pub(super) fn pod_item(pod: &Pod, node: &Str, requests: Requests) -> Item {
    let parent = if node.is_empty() { WAITING.to_owned() } else { format!("node/{node}") };
    let gauges = [("CPU", requests.cpu), ("Memory", requests.memory)]
        .into_iter()
        .map(|(name, value)| Gauge { name: name.into(), value, max: 0, text: String::new() });
    Item { gauges: gauges.collect(), ..placed_pod(pod, &parent) }
}

/// Returns a node's CPU and memory gauges: requested of allocatable.
pub(super) fn gauges(node: &Node, requests: Requests) -> [Gauge; 2] {
    let allocatable = &node.status.allocatable;
    let cpu = allocatable.get("cpu").map_or(0, |quantity| quantity.milli_value().max(0) as u64);
    let memory = allocatable.get("memory").map_or(0, |quantity| quantity.value().max(0) as u64);

    let cores = |milli: u64| rounded(milli as f64 / 1e3);
    let gib = |bytes: u64| rounded(bytes as f64 / f64::from(1 << 30));
    [
        Gauge {
            name: "CPU".into(),
            value: requests.cpu,
            max: cpu,
            text: t!(
                "cluster-view-cpu-requested",
                requested = cores(requests.cpu),
                allocatable = cores(cpu)
            ),
        },
        Gauge {
            name: t!("cluster-view-memory").into(),
            value: requests.memory,
            max: memory,
            text: t!(
                "cluster-view-memory-requested",
                requested = gib(requests.memory),
                allocatable = gib(memory)
            ),
        },
    ]
}

/// Formats a number with one decimal, omitting `.0`.
fn rounded(number: f64) -> String {
    let text = format!("{number:.1}");
    text.strip_suffix(".0").map_or(text.clone(), str::to_owned)
}

pub(super) fn service_item(
    world: &World,
    key: &Key,
    service: &Service,
    problem: Option<ServiceFault>,
) -> Item {
    let (ready, all) = endpoints(world, key);
    let status = problem.map_or_else(|| state(StatusIcon::Plain, ""), service_health::fault_state);
    let address = match (service.spec.cluster_ip.as_str(), service.spec.ports.first()) {
        ("", _) => service.spec.external_name.to_string(),
        ("None", _) => "headless".into(),
        (address, Some(port)) => format!("{address}:{}", port.port),
        (address, None) => address.into(),
    };

    let mut facts = vec![fact(t!("cluster-view-address"), address.as_str())];
    if service.spec.type_ != "ExternalName" {
        facts.push(fact(t!("cluster-view-ready"), t!("cluster-view-endpoints-ready", ready, all)));
    }
    let model = Model::ClusterService(ClusterService { address, system: is_system_service(key) });
    Item { state: status, facts, model, ..of_object(service, key) }
}

/// Returns the item for the load balancer that a Service needs from the cloud provider, if any.
pub(super) fn load_balancer_item(world: &World, key: &Key, service: &Service) -> Option<Item> {
    let provider = world.infra.parts.iter().find(|part| part.kind == Kind::Provider)?;
    if service.spec.type_ != "LoadBalancer" || service.spec.load_balancer_class.is_some() {
        return None;
    }

    let ingress = service.status.load_balancer.ingress.first();
    let address = ingress.map(|it| if it.hostname.is_empty() { &it.ip } else { &it.hostname });
    let item = of_object(service, key);
    Some(Item {
        key: format!("{}#load-balancer", item.key),
        kind: Kind::Object,
        parent: Some(component_key(&provider.name, "")),
        spoken: t!("cluster-view-load-balancer", service = key.to_string()),
        state: match address {
            Some(_) => state(StatusIcon::Plain, ""),
            None => state(StatusIcon::Pending, t!("cluster-view-load-balancer-pending")),
        },
        facts: Vec::from_iter(address.map(|it| fact(t!("cluster-view-address"), it.as_str()))),
        is_deletable: false,
        ..item
    })
}

pub(super) fn is_system_service(key: &Key) -> bool {
    is_system(&key.namespace) || &*key.name == "kubernetes"
}

/// Returns the number of ready endpoints of a Service, and the total.
fn endpoints(world: &World, service: &Key) -> (usize, usize) {
    let all = || world.slices_of(service).flat_map(|slice| &slice.endpoints);
    let ready = all().filter(|endpoint| endpoint.is_ready()).count();
    (ready, all().count())
}
