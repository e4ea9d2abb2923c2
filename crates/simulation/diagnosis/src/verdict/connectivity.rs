//! Tests whether a Service delivers traffic, with dry runs through the simulated network.

use api::core::v1::{Pod, Service, ServicePort};
use api::discovery::v1::EndpointSlice;
use api::networking::v1::NetworkPolicy;
use api::{Key, Kind as _, Object};
use base::{BTreeSet, Str};
use cluster::{Body, Cluster, ComponentKind};
use network::{
    Call, Entry, HopKind, IpAddr, Origin, Outcome, Packet, Payload, Protocol, SocketAddr, To, Trace,
};

use super::Objects;
use super::service::is_primary;
use crate::lookup::{get, list, node_fault};

/// A Service with more ready endpoints isn't tested, because each one gets a connection.
const ENDPOINTS_MAX: usize = 100;
/// The maximum number of Pods that are tried as the client.
const CLIENTS_MAX: usize = 12;
/// The maximum number of nodes whose iptables rules are read.
const NODES_MAX: usize = 8;

/// What happens to connections to a Service's first TCP port.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Connectivity {
    /// Nothing is known. The Service has no cluster IP, no TCP port, or no or too many ready
    /// endpoints, or there is no client to connect from.
    #[default]
    Untested,
    /// NetworkPolicies deny a recent client, or every client that was tried. Holds the hop's text.
    Denied(Str),
    /// The iptables rules on this node lead to other addresses than the ready endpoints.
    RulesDiffer(Str),
    /// Some of the ready endpoints don't accept a connection.
    Failed {
        /// The number of those that do.
        accepting: u32,
        /// The first that doesn't: the name of its Pod, or else its address.
        endpoint: Str,
        /// Its port.
        port: u16,
        /// Whether it refuses the connection. Otherwise, that times out.
        is_refused: bool,
    },
    /// A connection to the cluster IP reached an endpoint, the rules lead to all ready endpoints, and
    /// each of them accepts a connection.
    Reached,
}

/// A ready endpoint.
struct Target {
    address: SocketAddr,
    /// The name of its Pod, or else its IP address.
    name: Str,
}

impl Connectivity {
    /// Tests a Service. `recent_clients` are the Pods that have just sent requests to it.
    pub fn of(cluster: &Cluster, service: &Service, recent_clients: &[Key]) -> Connectivity {
        test(cluster, service, recent_clients).unwrap_or_default()
    }
}

fn test(cluster: &Cluster, service: &Service, recent_clients: &[Key]) -> Option<Connectivity> {
    let port = service.spec.ports.iter().find(|port| port.protocol == "TCP")?;
    let address =
        SocketAddr::new(service.spec.cluster_ip.parse().ok()?, port.port.try_into().ok()?);
    let targets = targets(cluster, service, port)?;
    let nodes = nodes(cluster);

    // One client that gets through is enough, unless a real one doesn't.
    let recent = recent_clients.iter().take(CLIENTS_MAX).filter_map(|key| get::<Pod>(cluster, key));
    let mut clients: Vec<Origin> = recent.filter_map(|pod| origin(cluster, pod.get()?)).collect();
    let recent_count = clients.len();
    clients.extend(other_clients(cluster, service, &nodes));

    let calls: Vec<Call> = clients.iter().map(|client| connect(client, address)).collect();
    let traces = cluster.try_requests(&calls, true);
    // A connection to a dead endpoint meets no policy, so the other endpoints have to tell.
    let admitted = clients.iter().zip(&traces).position(|(client, trace)| {
        let is_denied =
            || connect_each(cluster, client, &targets).iter().any(|it| denial(it).is_some());
        denial(trace).is_none() && (trace.connected() || !is_denied())
    });
    let deciding = if admitted.is_some() { &traces[..recent_count] } else { &traces[..] };
    if let Some(by) = deciding.iter().find_map(denial) {
        return Some(Connectivity::Denied(by.clone()));
    }
    let admitted = admitted?;

    if let Some(node) = nodes.iter().find(|node| rules_differ(cluster, node, address, &targets)) {
        return Some(Connectivity::RulesDiffer(node.clone()));
    }
    if let Some(failure) = failure(cluster, &clients[admitted], &targets) {
        return Some(failure);
    }

    let trace = &traces[admitted];
    let place = trace.place.as_ref()?;
    let has_reached = trace.connected() && targets.iter().any(|it| it.address == place.at);
    has_reached.then_some(Connectivity::Reached)
}

/// Returns the ready endpoints, if there are a few and all of them have the port.
fn targets(cluster: &Cluster, service: &Service, port: &ServicePort) -> Option<Vec<Target>> {
    let slices = cluster.endpoint_slices(&Key::of(&service.metadata));
    let slices = slices.iter().filter_map(Object::get::<EndpointSlice>);

    let mut targets = Vec::new();
    for slice in slices.filter(|slice| is_primary(service, slice)) {
        let named = slice.ports.iter().find(|it| port.name == it.name.as_deref().unwrap_or(""));
        for endpoint in slice.endpoints.iter().filter(|endpoint| endpoint.is_ready()) {
            let ip = endpoint.addresses.first()?;
            let address = SocketAddr::new(ip.parse().ok()?, named?.port?.try_into().ok()?);
            let name = endpoint.target_ref.as_ref().map_or(ip, |pod| &pod.name).clone();
            targets.push(Target { address, name });
        }
    }
    (1..=ENDPOINTS_MAX).contains(&targets.len()).then_some(targets)
}

/// Returns some nodes that can have clients, starting with those whose kube-proxy is stopped.
fn nodes(cluster: &Cluster) -> Vec<Str> {
    let mut stopped = Vec::new();
    let mut running = Vec::new();
    for process in cluster.processes() {
        let node = &process.node;
        if !matches!(process.body, Body::Kubelet(_)) || node.is_empty() {
            continue;
        }

        let group = if cluster.lacks_proxy(node) { &mut stopped } else { &mut running };
        if group.len() < NODES_MAX && node_fault(cluster, node).is_none() {
            group.push(node.clone());
        }
    }
    stopped.into_iter().chain(running).take(NODES_MAX).collect()
}

/// Returns clients that stand for any. A node will do unless a NetworkPolicy may apply, because no
/// policy keeps a node from its own Pods.
fn other_clients(cluster: &Cluster, service: &Service, nodes: &[Str]) -> Vec<Origin> {
    let namespace = &service.metadata.namespace;
    if list(cluster, NetworkPolicy::INFO, namespace).is_empty() {
        return Vec::from_iter(nodes.first().cloned().map(Origin::Node));
    }

    let pods = list(cluster, Pod::INFO, "");
    let pods = pods.iter().filter_map(Object::get::<Pod>);
    let (near, far): (Vec<&Pod>, Vec<&Pod>) =
        pods.partition(|pod| pod.metadata.namespace == *namespace);

    // Replicas are next to each other, and policies treat them alike.
    let mut clients = Vec::new();
    let mut previous: Option<&Pod> = None;
    for pod in near.into_iter().chain(far) {
        let labels = &pod.metadata.labels;
        let is_backend = pod.metadata.namespace == *namespace && service.selects(labels);
        if is_backend || previous.is_some_and(|it| it.metadata.labels == *labels) {
            continue;
        }
        if let Some(origin) = origin(cluster, pod) {
            clients.push(origin);
            previous = Some(pod);
        }
        if clients.len() == CLIENTS_MAX {
            break;
        }
    }
    clients
}

/// Returns a Pod as the source of a connection, if it can send one that policies apply to.
fn origin(cluster: &Cluster, pod: &Pod) -> Option<Origin> {
    let ip: IpAddr = pod.status.pod_ip.parse().ok()?;

    // A status can outlast the Pod's sandbox. A Pod in the host network has no address of its own.
    let has_address = cluster.fabric().pod_at(ip).is_some_and(|it| it.name == pod.metadata.name);
    let can_send = pod.is_active() && node_fault(cluster, &pod.spec.node_name).is_none();
    (has_address && can_send).then_some(Origin::Pod(ip))
}

fn connect(client: &Origin, to: SocketAddr) -> Call {
    let call = Call::new(client.clone(), To::Ip(to.ip()), to.port(), Payload::Connect);
    Call { detail: false, ..call }
}

/// Returns the policies that denied a connection, in the words of its trace.
pub fn denial(trace: &Trace) -> Option<&Str> {
    trace.hops.iter().find_map(|hop| match &hop.what {
        HopKind::Denied { by, .. } => Some(by),
        _ => None,
    })
}

/// Returns whether a node's rules for the Service's address lead anywhere but to exactly `targets`.
fn rules_differ(cluster: &Cluster, node: &str, address: SocketAddr, targets: &[Target]) -> bool {
    let Some(routed) = routed_to(cluster, node, targets[0].address.ip(), address) else {
        return true;
    };
    BTreeSet::from_iter(routed) != targets.iter().map(|target| target.address).collect()
}

/// Returns the endpoints that a node's iptables rules choose from for a client's connection to a
/// Service's address, or `None` if the node has no rules.
pub fn routed_to(
    cluster: &Cluster,
    node: &str,
    client: IpAddr,
    address: SocketAddr,
) -> Option<Vec<SocketAddr>> {
    let Body::Proxy(proxy) = &cluster.process(ComponentKind::KubeProxy, "")?.body else {
        return None;
    };
    let rules = proxy.view_at(node, cluster.now())?;

    let packet = Packet::new(Protocol::Tcp, client, 1, address.ip(), address.port());
    Some(network::reachable(&rules, &packet, Entry::Arrived).endpoints)
}

fn connect_each(cluster: &Cluster, client: &Origin, targets: &[Target]) -> Vec<Trace> {
    let calls: Vec<Call> = targets.iter().map(|target| connect(client, target.address)).collect();
    cluster.try_requests(&calls, true)
}

/// Connects to each endpoint, and describes the first failure.
fn failure(cluster: &Cluster, client: &Origin, targets: &[Target]) -> Option<Connectivity> {
    let traces = connect_each(cluster, client, targets);
    let (target, trace) = targets.iter().zip(&traces).find(|(_, trace)| !trace.connected())?;

    if let Some(by) = denial(trace) {
        return Some(Connectivity::Denied(by.clone()));
    }
    Some(Connectivity::Failed {
        accepting: traces.iter().filter(|trace| trace.connected()).count() as u32,
        endpoint: target.name.clone(),
        port: target.address.port(),
        is_refused: matches!(trace.outcome, Outcome::Refused(_)),
    })
}
