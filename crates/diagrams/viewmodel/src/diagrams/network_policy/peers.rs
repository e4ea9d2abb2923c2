//! The peers in the connectivity matrix: groups of a workload's Pods with the same labels, the
//! cluster DNS, and external hosts.

use api::core::v1::{Node, Pod, Service};
use api::object::Key;
use api::well_known::CONTROLLER_REVISION_HASH;
use base::{BTreeMap, Str};
use i18n::t;
use network::{Call, IpAddr, Ipv4Addr, Origin, Payload, Protocol, SocketAddr, To};
use protocol::model::network_policy as model;
use protocol::{Item, Kind, Model};

use crate::diagrams::{Subject, ingress};
use crate::item::{fact, key_of, of_pod, plain, short_name};
use crate::status::{is_failing, pod_problem};
use crate::world::World;

/// The maximum number of Pod groups probed, including those in other namespaces. The number of
/// probes grows with its square.
const GROUPS_MAX: usize = 64;
/// The maximum number of Pods examined in this namespace, and again in the whole cluster.
const PODS_MAX: usize = 5_000;
/// The maximum number of ports probed per group.
const PORTS_MAX: usize = 3;
const ENTRY_POINTS_MAX: usize = 3;
/// The ports that are probed on a Pod that declares none, on the external server and on DNS.
const HTTP_PORT: u16 = 80;
const HTTPS_PORT: u16 = 443;
const DNS_PORT: u16 = 53;
/// The addresses of the external client and server, from ranges reserved for documentation.
const EXTERNAL_CLIENT: IpAddr = IpAddr::V4(Ipv4Addr::new(203, 0, 113, 7));
const EXTERNAL_SERVER: IpAddr = IpAddr::V4(Ipv4Addr::new(192, 0, 2, 1));
/// The namespace of the Ingress controller.
pub const INGRESS: &str = "ingress-nginx";
/// Labels that differ between the Pods of one workload, and are ignored for grouping.
const PER_POD_LABELS: [&str; 5] = [
    "pod-template-hash",
    CONTROLLER_REVISION_HASH,
    "statefulset.kubernetes.io/pod-name",
    "apps.kubernetes.io/pod-index",
    "batch.kubernetes.io/job-completion-index",
];

/// A source or destination of connections.
pub struct Peer {
    pub item: Item,
    pub namespace: Str,
    /// The labels that all Pods in the group share.
    pub labels: BTreeMap<Str, Str>,
    /// The Pods in the group, with their IP addresses. Only the first two are probed.
    pub pods: Vec<(Key, IpAddr)>,
    /// The ports to probe.
    pub ports: Vec<u16>,
    /// The external requests that lead to this group, each with the name of its Service, Ingress or
    /// Gateway.
    pub entry_points: Vec<(String, Call)>,
}

/// The top-level owner of a Pod, or the Pod itself if no owner exists.
struct Workload {
    item_key: String,
    name: Str,
}

impl Peer {
    /// Returns whether this peer represents hosts outside the cluster.
    pub fn is_outside(&self) -> bool {
        self.item.kind == Kind::Client
    }

    /// Returns whether this peer is the cluster DNS.
    pub fn is_dns(&self) -> bool {
        self.item.kind == Kind::Service
    }
}

/// Returns the peers for a namespace: external hosts, DNS, and then the Pod groups. Also returns
/// whether they cover all Pods, which they don't in a very large cluster.
pub fn all(world: &World, namespace: &str) -> (Vec<Peer>, bool) {
    let mut is_complete = world.keys("Pod").nth(PODS_MAX).is_none();
    let mut peers = vec![outside()];
    peers.extend(dns(world));
    let first_group = peers.len();

    let mut unhealthy = base::BTreeSet::new();
    let local = world.within::<Pod>(namespace).take(PODS_MAX);
    let is_skipped = |name: &str| name.starts_with("kube-") || name == INGRESS || name == namespace;
    let others = world.all::<Pod>().take(PODS_MAX).filter(|(key, _)| !is_skipped(&key.namespace));
    for (key, pod) in local.chain(others) {
        let Ok(ip) = pod.status.pod_ip.parse::<IpAddr>() else { continue };
        if pod.spec.host_network || !pod.is_active() {
            continue;
        }

        let labels =
            pod.metadata.labels.iter().filter(|(name, _)| !PER_POD_LABELS.contains(&name.as_str()));
        let labels: BTreeMap<Str, Str> =
            labels.map(|(name, value)| (name.clone(), value.clone())).collect();
        let node = world.infra.machine(&pod.spec.node_name);
        if pod_problem(pod).is_some() || !node.powered || !node.joined {
            unhealthy.insert(ip);
        }

        // A group is named after its workload, so it has no Pods of another one. Pods without an
        // owner share a group if they have labels.
        let workload = workload(world, key);
        let is_loose = workload.item_key.starts_with("pod/") && !labels.is_empty();
        let group = peers[first_group..].iter().position(|peer| {
            let is_alike = peer.namespace == key.namespace && peer.labels == labels;
            let named_after = protocol::object_of(&peer.item.key);
            let has_same_owner =
                named_after == workload.item_key || (is_loose && named_after.starts_with("pod/"));
            is_alike && has_same_owner
        });
        match group {
            Some(group) => {
                let peer = &mut peers[first_group + group];
                peer.pods.push((key.clone(), ip));

                // A group without an owner is named after its first Pod, and has that Pod's status.
                let keeps_state =
                    peer.item.key.starts_with("pod/") || is_failing(peer.item.state.mark);
                if !keeps_state && let Some(state) = pod_problem(pod) {
                    peer.item.state = state;
                }
            }
            None if peers.len() - first_group
                < GROUPS_MAX + usize::from(world.is_subject(&workload.item_key)) =>
            {
                let mut peer = group_of(world, namespace, pod, ip, labels, workload);
                // The revisions of one workload are separate groups if their labels differ.
                if peers.iter().any(|other| other.item.key == peer.item.key) {
                    peer.item.key = format!("{}#{}", peer.item.key, key.name);
                }
                peers.push(peer);
            }
            None => is_complete = false,
        }
    }

    for peer in &mut peers[first_group..] {
        // Probes use the first Pod. One on a lost node would time out before any policy applies.
        base::sort::by_key(&mut peer.pods, |(_, ip)| unhealthy.contains(ip));
        peer.item.facts.insert(0, fact("pods", t!("shared-view-pods", count = peer.pods.len())));
        peer.item.model = Model::Peer(model::Peer { pods: peer.pods.len() as u32 });
    }
    (peers, is_complete)
}

fn workload(world: &World, pod: &Key) -> Workload {
    let mut top = Subject { kind: "Pod", key: pod.clone() };
    let is_workload = |owner: &Subject| owner.kind != "Node" && world.contains(owner);
    while let Some(owner) = world.controller(&top).filter(is_workload) {
        top = owner;
    }
    let info = api::KINDS.iter().find(|info| info.kind == top.kind);
    let item_key = info.map_or_else(String::new, |info| key_of(info, &top.key));
    Workload { item_key, name: top.key.name }
}

/// Creates a group from its first Pod. `namespace` is the diagram's.
fn group_of(
    world: &World,
    namespace: &str,
    pod: &Pod,
    ip: IpAddr,
    labels: BTreeMap<Str, Str>,
    workload: Workload,
) -> Peer {
    let key = Key::of(&pod.metadata);
    let Workload { item_key, name } = workload;
    let services = world.within::<Service>(&key.namespace);
    let selecting = services.filter(|(_, service)| service.selects(&pod.metadata.labels));
    let services: Vec<&Service> = selecting.map(|(_, service)| service).collect();

    let label = if key.namespace == *namespace {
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
        ..plain(&item_key, Kind::Pod, &label)
    };

    let external =
        services.iter().find_map(|service| Some((service, external_address(world, service)?)));
    let external = external.map(|(service, at)| {
        let call = Call::new(
            Origin::Outside(EXTERNAL_CLIENT),
            To::Ip(at.ip()),
            at.port(),
            Payload::Connect,
        );
        (format!("Service {}", service.metadata.name), Call { detail: false, ..call })
    });
    let mut entry_points: Vec<(String, Call)> = external.into_iter().collect();
    entry_points.extend(ingress::external_requests(world, &key.namespace, &services));
    entry_points.truncate(ENTRY_POINTS_MAX);

    Peer {
        item,
        namespace: key.namespace.clone(),
        labels,
        pods: vec![(key.clone(), ip)],
        ports: ports_of(pod, &services),
        entry_points,
    }
}

/// Returns the ports to check for a Pod: its Services' target ports, then its container ports.
fn ports_of(pod: &Pod, services: &[&Service]) -> Vec<u16> {
    let mut ports = Vec::new();
    for port in services.iter().flat_map(|service| &service.spec.ports) {
        let target = port.target_port.as_ref().map_or(port.port.to_string(), ToString::to_string);
        ports.extend(target.parse::<u16>().ok());
    }
    let declared = pod.spec.containers.iter().flat_map(|container| &container.ports);
    ports.extend(declared.filter_map(|port| u16::try_from(port.container_port).ok()));

    let mut distinct = Vec::new();
    for port in ports {
        if distinct.len() < PORTS_MAX && !distinct.contains(&port) {
            distinct.push(port);
        }
    }
    if distinct.is_empty() {
        distinct.push(HTTP_PORT);
    }
    distinct
}

/// Returns a Service's external address: its load balancer, or else its NodePort on the first node.
fn external_address(world: &World, service: &Service) -> Option<SocketAddr> {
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

fn outside() -> Peer {
    let item = Item {
        spoken: t!("network-policy-view-external-spoken").into(),
        ..plain("client/outside", Kind::Client, t!("network-policy-view-external"))
    };
    fixed_peer(item, Vec::new(), HTTPS_PORT)
}

fn dns(world: &World) -> Option<Peer> {
    let services = world.within::<Service>("kube-system");
    let mut serving =
        services.filter(|(_, service)| service.metadata.labels.text("k8s-app") == Some("kube-dns"));
    let (key, service) = serving.next()?;

    let ip = service.spec.cluster_ip.parse().ok()?;
    let id = key_of(<Service as api::Kind>::INFO, key);
    let mut pods = world.within::<Pod>("kube-system").map(|(_, pod)| pod);
    let dns_pod = pods.find(|pod| service.selects(&pod.metadata.labels));

    let mut item = Item {
        spoken: t!("network-policy-view-dns-spoken").into(),
        ..plain(&id, Kind::Service, "DNS")
    };
    if let Some(pod) = dns_pod {
        item.state = of_pod(pod).state;
        item.facts.push(fact("example Pod", short_name(pod)));
    }
    Some(fixed_peer(item, vec![(key.clone(), ip)], DNS_PORT))
}

/// Creates a peer that is no group of Pods.
fn fixed_peer(item: Item, pods: Vec<(Key, IpAddr)>, port: u16) -> Peer {
    Peer {
        item,
        namespace: Str::new(),
        labels: BTreeMap::new(),
        pods,
        ports: vec![port],
        entry_points: Vec::new(),
    }
}

/// Returns the connections to probe between two peers. The list is empty if there is no route.
pub fn calls(from: &Peer, to: &Peer, is_same: bool) -> Vec<Call> {
    let origin = match from.item.kind {
        Kind::Client => Origin::Outside(EXTERNAL_CLIENT),
        Kind::Service => return Vec::new(),
        _ => Origin::Pod(from.pods[0].1),
    };

    let call = |ip: IpAddr, port: u16| {
        let call = Call::new(origin.clone(), To::Ip(ip), port, Payload::Connect);
        Call { detail: false, ..call }
    };
    match (from.item.kind, to.item.kind) {
        (Kind::Client, Kind::Client | Kind::Service) => Vec::new(),
        (Kind::Client, _) => to.entry_points.iter().map(|(_, call)| call.clone()).collect(),
        (_, Kind::Client) => vec![call(EXTERNAL_SERVER, HTTPS_PORT)],
        (_, Kind::Service) => {
            vec![Call { protocol: Protocol::Udp, ..call(to.pods[0].1, DNS_PORT) }]
        }
        _ => {
            // Within a group, the first Pod calls the second.
            let pod = to.pods.get(usize::from(is_same));
            pod.iter().flat_map(|(_, ip)| to.ports.iter().map(|port| call(*ip, *port))).collect()
        }
    }
}
