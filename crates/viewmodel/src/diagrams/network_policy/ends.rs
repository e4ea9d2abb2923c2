//! The ends of connections: pods that are equal to policies, the cluster's DNS, and the outside.

use api::core::v1::{Node, Pod, Service};
use api::object::Key;
use base::{BTreeMap, Str};
use i18n::t;
use network::{Call, IpAddr, Ipv4Addr, Origin, Payload, Protocol, SocketAddr, To};
use protocol::{Item, Kind};

use crate::diagrams::{Subject, ingress};
use crate::item::{fact, key_of, of_pod, plain, short_name};
use crate::world::World;

/// Groups that are drawn, those of other namespaces included.
const GROUPS_MAX: usize = 8;
/// Pods that are looked through for them.
const PODS_MAX: usize = 2_000;
/// Ports of a group that are tried, and ways to it from outside.
const PORTS_MAX: usize = 3;
const DOORS_MAX: usize = 3;
/// Somebody on the Internet who asks, and somebody who is asked.
const VISITOR: IpAddr = IpAddr::V4(Ipv4Addr::new(203, 0, 113, 7));
const SITE: IpAddr = IpAddr::V4(Ipv4Addr::new(192, 0, 2, 1));
/// The namespace of the ingress controller.
pub const INGRESS: &str = "ingress-nginx";
/// Labels that differ between pods of one workload.
const OWN: [&str; 5] = [
    "pod-template-hash",
    "controller-revision-hash",
    "statefulset.kubernetes.io/pod-name",
    "apps.kubernetes.io/pod-index",
    "batch.kubernetes.io/job-completion-index",
];

/// One end.
pub struct End {
    pub item: Item,
    pub namespace: Str,
    /// The labels that all its pods have.
    pub labels: BTreeMap<Str, Str>,
    /// Two of its pods at most are tried; all that were looked at are known.
    pub pods: Vec<(Key, IpAddr)>,
    /// Where it is asked.
    ports: Vec<u16>,
    /// How it is asked from outside: through what, and the request.
    pub doors: Vec<(String, Call)>,
}

impl End {
    /// Whether it is everybody outside of the cluster.
    pub fn is_outside(&self) -> bool {
        self.item.kind == Kind::Client
    }

    /// Whether it is the cluster's DNS.
    pub fn is_dns(&self) -> bool {
        self.item.kind == Kind::Service
    }
}

/// All ends that concern a namespace.
pub fn all(world: &World, space: &str) -> Vec<End> {
    let mut ends = vec![outside()];
    ends.extend(dns(world));
    let fixed = ends.len();
    let own = world.within::<Pod>(space).take(PODS_MAX);
    let system = |name: &str| name.starts_with("kube-") || name == INGRESS || name == space;
    let others = world.all::<Pod>().take(PODS_MAX).filter(|(key, _)| !system(&key.namespace));
    for (key, pod) in own.chain(others) {
        let Ok(ip) = pod.status.pod_ip.parse::<IpAddr>() else { continue };
        let ended = matches!(pod.status.phase.as_str(), "Succeeded" | "Failed");
        if pod.spec.host_network || ended || pod.metadata.deletion_timestamp.is_some() {
            continue;
        }
        let labels = pod.metadata.labels.iter().filter(|(name, _)| !OWN.contains(&name.as_str()));
        let labels: BTreeMap<Str, Str> = labels.map(|(k, v)| (k.clone(), v.clone())).collect();
        let workload = workload(world, key);
        let group = ends[fixed..].iter().position(|end| {
            let same = end.namespace == key.namespace && end.labels == labels;
            same && (!labels.is_empty() || end.item.key == workload.0)
        });
        match group {
            Some(group) => ends[fixed + group].pods.push((key.clone(), ip)),
            None if ends.len() - fixed < GROUPS_MAX => {
                ends.push(group_of(world, space, (key, pod, ip), labels, workload));
            }
            None => {}
        }
    }
    for end in &mut ends[fixed..] {
        end.item.facts.insert(0, fact("pods", t!("shared-view-pods", count = end.pods.len())));
    }
    ends
}

/// The key and the name of what made a pod, or its own.
fn workload(world: &World, pod: &Key) -> (String, Str) {
    let mut top = Subject { kind: "Pod", key: pod.clone() };
    while let Some(owner) = world.controller(&top).filter(|owner| owner.kind != "Node") {
        top = owner;
    }
    let info = api::KINDS.iter().find(|info| info.kind == top.kind);
    (info.map_or_else(String::new, |info| key_of(info, &top.key)), top.key.name)
}

fn group_of(
    world: &World,
    space: &str,
    (key, pod, ip): (&Key, &Pod, IpAddr),
    labels: BTreeMap<Str, Str>,
    (id, name): (String, Str),
) -> End {
    let services = world.within::<Service>(&key.namespace);
    let picks = services.filter(|(_, service)| {
        let selector = &service.spec.selector;
        !selector.is_empty() && selector.iter().all(|(k, v)| labels.get(k) == Some(v))
    });
    let services: Vec<&Service> = picks.map(|(_, service)| service).collect();
    let mut ports = Vec::new();
    for port in services.iter().flat_map(|service| &service.spec.ports) {
        let target = port.target_port.as_ref().map_or(port.port.to_string(), ToString::to_string);
        ports.extend(target.parse::<u16>().ok());
    }
    let declared = pod.spec.containers.iter().flat_map(|container| &container.ports);
    ports.extend(declared.filter_map(|port| u16::try_from(port.container_port).ok()));
    let mut seen = Vec::new();
    ports.retain(|port| {
        !seen.contains(port) && {
            seen.push(*port);
            true
        }
    });
    ports.truncate(PORTS_MAX);
    if ports.is_empty() {
        ports.push(80);
    }
    let label = if key.namespace == *space {
        name.to_string()
    } else {
        format!("{}/{name}", key.namespace)
    };
    let item = Item {
        kind: Kind::Pod,
        namespace: key.namespace.to_string(),
        spoken: t!("network-policy-view-group-spoken", name = label),
        facts: vec![fact("example Pod", short_name(pod))],
        state: of_pod(pod).state,
        ..plain(&id, Kind::Pod, &label)
    };
    let open = services.iter().find_map(|service| Some((service, door(world, service)?)));
    let open = open.map(|(service, at)| {
        let call =
            Call::new(Origin::Outside(VISITOR), To::Ip(at.ip()), at.port(), Payload::Connect);
        (format!("Service {}", service.metadata.name), Call { detail: false, ..call })
    });
    let mut doors: Vec<(String, Call)> = open.into_iter().collect();
    doors.extend(ingress::ways_to(world, &key.namespace, &services));
    doors.truncate(DOORS_MAX);
    End {
        item,
        namespace: key.namespace.clone(),
        labels,
        pods: vec![(key.clone(), ip)],
        ports,
        doors,
    }
}

/// Where somebody outside reaches a Service.
fn door(world: &World, service: &Service) -> Option<SocketAddr> {
    let port = service.spec.ports.first()?;
    let balancer = service.status.load_balancer.ingress.first();
    if let Some(ip) = balancer.and_then(|ingress| ingress.ip.parse().ok()) {
        return Some(SocketAddr::new(ip, u16::try_from(port.port).ok()?));
    }
    let open = u16::try_from(port.node_port).ok().filter(|port| *port != 0)?;
    let node = world.all::<Node>().next()?.1;
    let ip = node.status.addresses.iter().find_map(|address| address.address.parse().ok())?;
    Some(SocketAddr::new(ip, open))
}

fn outside() -> End {
    let item = Item {
        spoken: t!("network-policy-view-external-spoken").into(),
        ..plain("client/outside", Kind::Client, t!("network-policy-view-external"))
    };
    end(item, Vec::new(), 443)
}

fn dns(world: &World) -> Option<End> {
    let services = world.within::<Service>("kube-system");
    let mut serving =
        services.filter(|(_, service)| service.metadata.labels.text("k8s-app") == Some("kube-dns"));
    let (key, service) = serving.next()?;
    let ip = service.spec.cluster_ip.parse().ok()?;
    let id = key_of(<Service as api::Kind>::INFO, key);
    let selector = &service.spec.selector;
    let mut pods = world.within::<Pod>("kube-system").map(|(_, pod)| pod);
    let own = pods.find(|pod| selector.iter().all(|(k, v)| pod.metadata.labels.get(k) == Some(v)));
    let mut item = Item {
        spoken: t!("network-policy-view-dns-spoken").into(),
        ..plain(&id, Kind::Service, "DNS")
    };
    if let Some(pod) = own {
        item.state = of_pod(pod).state;
        item.facts.push(fact("example Pod", short_name(pod)));
    }
    Some(end(item, vec![(key.clone(), ip)], 53))
}

fn end(item: Item, pods: Vec<(Key, IpAddr)>, port: u16) -> End {
    let (namespace, labels) = (Str::new(), BTreeMap::new());
    End { item, namespace, labels, pods, ports: vec![port], doors: Vec::new() }
}

/// The connections that are tried between two ends; none where there is no way.
pub fn calls(from: &End, to: &End, same: bool) -> Vec<Call> {
    let origin = match from.item.kind {
        Kind::Client => Origin::Outside(VISITOR),
        Kind::Service => return Vec::new(),
        _ => Origin::Pod(from.pods[0].1),
    };
    let call = |ip: IpAddr, port: u16| {
        let call = Call::new(origin.clone(), To::Ip(ip), port, Payload::Connect);
        Call { detail: false, ..call }
    };
    match (from.item.kind, to.item.kind) {
        (Kind::Client, Kind::Client | Kind::Service) => Vec::new(),
        (Kind::Client, _) => to.doors.iter().map(|(_, call)| call.clone()).collect(),
        (_, Kind::Client) => vec![call(SITE, 443)],
        (_, Kind::Service) => {
            vec![Call { protocol: Protocol::Udp, ..call(to.pods[0].1, 53) }]
        }
        _ => {
            let pod = to.pods.get(usize::from(same));
            pod.iter().flat_map(|(_, ip)| to.ports.iter().map(|port| call(*ip, *port))).collect()
        }
    }
}
