//! The Service diagram: clients, the cluster IP and ports, the endpoints, and Pods that almost
//! match the selector.

mod handles;
pub mod requests;
mod summary;

use api::core::v1::{Pod, Service, ServicePort};
use api::object::Key;
use api::selector::Selector;
use base::{BTreeMap, Str};
use diagnosis::verdict::ServiceVerdict;
use i18n::t;
use protocol::model::service as model;
use protocol::{Edge, Item, Kind, Model, StatusIcon};

use super::bounded::{dropped_item, has_problem, is_subject, listing, truncate};
use super::selection::{LABELED_MAX, PodSelector, SCANNED_MAX, narrowest_first, selector_handle};
use super::{DiagramContent, DiagramContext, Subject};
use crate::external::VISITORS;
use crate::item::{fact, key_of, of_object, of_pod, pairs, plain, state};
use crate::status::pod_state;
use crate::world::World;
use diagnosis::ServiceFault;

/// The maximum number of endpoints shown.
const PODS_MAX: usize = 130;
/// The maximum number of Pods shown that left the Service when their labels changed.
const FORMER_MAX: usize = 8;
/// The maximum number of client Pods shown.
const CLIENTS_MAX: usize = 12;

/// Returns the item key of a Service's endpoint.
fn endpoint_key(service: &Key, ip: &str) -> String {
    format!("endpoint/{}/{}/{ip}", service.namespace, service.name)
}

/// Builds the items and summary of the Service diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let key = &cx.about.key;
    let Some(service) = cx.world.get::<Service>(key) else { return DiagramContent::default() };
    let verdict = ServiceVerdict::with_pods(cx.world, service, &|pod, port| {
        cx.world.get::<Pod>(pod).is_some_and(|pod| cx.facts.is_closed(pod, port))
    });

    let backends = backends(cx.world, key);
    let first = backends.values().find_map(|endpoint| cx.world.get::<Pod>(endpoint.pod.as_ref()?));
    let selector_pairs = narrowest_first(cx.world, service);
    let mut head = head(cx, service, &verdict, &selector_pairs, first);
    let near = near_matches(cx.world, service, key, &backends);
    let waiting = waiting(cx.world, service, key);
    let pod_selector = PodSelector::of_service(service);

    let mut members: Vec<Member<'_>> =
        backends.iter().map(|(ip, endpoint)| Member::Endpoint(ip, endpoint)).collect();
    members.extend(waiting.iter().copied().map(Member::Waiting));
    let dropped = truncate(
        &mut members,
        PODS_MAX,
        |member| member.is_subject(cx.world),
        |member| member.is_failing(cx.world),
    );

    let mut items = Vec::new();
    for member in members {
        match member {
            Member::Endpoint(ip, endpoint) => {
                let to = endpoint_key(key, ip);
                head.edges.push(Edge { to, word: String::new(), live: endpoint.ready });
                items.extend(endpoint_items(cx, ip, endpoint));
            }
            Member::Waiting(pod) => {
                items.push(Item { parent: Some(head.key.clone()), ..of_pod(pod) });
            }
        }
    }

    add_labels(cx.world, &pod_selector, &selector_pairs, &mut items);
    items.extend(pod_selector.deleted_pods(cx, &head.key));
    items.extend(unselected_items(cx, &pod_selector, &near, &head.key));

    let pods = listing("Pod", &key.namespace, &selector(service));
    items.extend(dropped_item(Some(&head.key), dropped, pods));

    items.extend(external_client(service));
    items.extend(client_pods(cx).take(CLIENTS_MAX).filter_map(|key| client(cx, key, &backends)));
    items.extend(cx.facts.rules(key).iter().enumerate().map(|(index, rule)| Item {
        parent: Some(head.key.clone()),
        ..plain(&format!("rule/{index}"), Kind::Rule, rule)
    }));
    items.push(head);

    let answer = summary::answer(cx, service, &verdict, &near);
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Returns the items for the Pods that were probably meant to match the selector, or once did.
fn unselected_items(
    cx: &DiagramContext<'_>,
    selector: &PodSelector,
    near: &[NearMatch<'_>],
    service: &str,
) -> Vec<Item> {
    let namespace = &cx.about.key.namespace;
    let mut shown: Vec<&NearMatch<'_>> = near.iter().collect();
    let dropped = truncate(
        &mut shown,
        PODS_MAX,
        |near| is_subject(cx.world, near.pod),
        |near| has_problem(pod_state(near.pod).mark),
    );
    let mut items: Vec<Item> = shown.into_iter().map(|near| near.item(service)).collect();

    let pods = cx.world.within::<Pod>(namespace).take(SCANNED_MAX).map(|(_, pod)| pod);
    let is_near = |pod: &Pod| near.iter().any(|near| near.pod.metadata.name == pod.metadata.name);
    let former = pods.filter(|pod| selector.left_at(cx.world, pod).is_some() && !is_near(pod));
    items.extend(former.take(FORMER_MAX).map(|pod| {
        let model = model::Backend { has_left: true, ..model::Backend::default() };
        Item { model: Model::Backend(Box::new(model)), ..of_pod(pod) }
    }));

    add_labels(cx.world, selector, &[], &mut items);
    items.extend(dropped_item(None, dropped, listing("Pod", namespace, "")));
    items
}

/// Adds the labels that the selector tests to the Pods among `items`, in the `order` of its pairs.
fn add_labels(
    world: &World,
    selector: &PodSelector,
    order: &[(&Str, &Str)],
    items: &mut Vec<Item>,
) {
    let has_chips = items.iter().filter(|item| item.kind == Kind::Pod).count() <= LABELED_MAX;
    let mut chips = Vec::new();

    for item in items.iter_mut().filter(|item| item.kind == Kind::Pod) {
        let key = Key::new(item.namespace.as_str(), item.name.as_str());
        let Some(pod) = world.get::<Pod>(&key) else { continue };
        let is_mistaken = matches!(&item.model, Model::Backend(it) if !it.mismatch.is_empty());

        let mut labels = selector.labels(pod, is_mistaken);
        labels.retain_tested();
        labels.order_like(order);
        item.tags = labels.tags();
        if has_chips {
            chips.extend(labels.items(item));
        }
    }
    items.extend(chips);
}

/// Returns the Pods that recently sent requests to the Service, and still exist.
fn client_pods<'a>(cx: &'a DiagramContext<'_>) -> impl Iterator<Item = &'a Key> {
    cx.traffic.clients(&cx.about.key).filter(|client| cx.world.get::<Pod>(client).is_some())
}

/// Returns the item for clients outside the cluster, if they can reach the Service.
fn external_client(service: &Service) -> Option<Item> {
    let has_node_port = service.spec.ports.iter().any(|port| port.node_port != 0);
    let is_exposed = has_node_port || !external_addresses(service).is_empty();
    is_exposed.then(|| Item {
        spoken: t!("cluster-clients-description").into(),
        ..plain(VISITORS, Kind::Client, t!("service-view-external-client"))
    })
}

/// Returns the addresses that kubectl prints under EXTERNAL-IP.
fn external_addresses(service: &Service) -> Vec<String> {
    let balancers = service.status.load_balancer.ingress.iter();
    let assigned = balancers.map(|it| if it.ip.is_empty() { &it.hostname } else { &it.ip });
    assigned.chain(&service.spec.external_ips).map(ToString::to_string).collect()
}

/// An endpoint, or a selected Pod that isn't one yet.
enum Member<'a> {
    Endpoint(&'a Str, &'a Endpoint),
    Waiting(&'a Pod),
}

impl Member<'_> {
    fn is_subject(&self, world: &World) -> bool {
        let pod = match self {
            Member::Endpoint(_, endpoint) => {
                endpoint.pod.as_ref().and_then(|pod| world.get::<Pod>(pod))
            }
            Member::Waiting(pod) => Some(*pod),
        };
        pod.is_some_and(|pod| is_subject(world, pod))
    }

    fn is_failing(&self, world: &World) -> bool {
        let pod = match self {
            Member::Endpoint(_, endpoint) if endpoint.ready => None,
            Member::Endpoint(_, endpoint) => {
                endpoint.pod.as_ref().and_then(|pod| world.get::<Pod>(pod))
            }
            Member::Waiting(pod) => Some(*pod),
        };
        pod.is_some_and(|pod| has_problem(pod_state(pod).mark))
    }
}

/// Returns the selected Pods that aren't endpoints because they have no IP address yet.
fn waiting<'a>(world: &'a World, service: &Service, key: &Key) -> Vec<&'a Pod> {
    let pods = world.within::<Pod>(&key.namespace).take(SCANNED_MAX).map(|(_, pod)| pod);
    let starts = |pod: &Pod| {
        let is_deleted = pod.metadata.deletion_timestamp.is_some();
        pod.status.phase == "Pending" && pod.status.pod_ip.is_empty() && !is_deleted
    };
    pods.filter(|pod| starts(pod) && service.selects(&pod.metadata.labels)).collect()
}

/// Formats a Service's selector as `kubectl get -l` takes it.
fn selector(service: &Service) -> String {
    Selector::from_labels(service.spec.selector.iter()).to_string()
}

/// Returns the item for a client Pod, noting the backend that it keeps a connection open to.
fn client(cx: &DiagramContext<'_>, key: &Key, backends: &BTreeMap<Str, Endpoint>) -> Option<Item> {
    let pod = cx.world.get::<Pod>(key)?;
    let mut item = Item { key: client_key(key), kind: Kind::Client, ..of_pod(pod) };
    let ours = |to: &&Key| backends.values().any(|endpoint| endpoint.pod.as_ref() == Some(to));
    let connection = cx.traffic.connection(key).filter(ours);

    item.facts.extend(connection.map(|to| fact("connection", to.name.as_str())));
    let requests = cx.traffic.service_requests.of(&cx.about.key);
    let target = requests.and_then(|requests| requests.target(key)).unwrap_or_default().into();
    item.model = Model::ServiceClient(model::Client { target, keep_alive: connection.is_some() });
    Some(item)
}

/// An endpoint of the Service.
#[derive(Clone)]
pub(super) struct Endpoint {
    pub pod: Option<Key>,
    /// The port that the Service's first TCP port is forwarded to.
    port: Option<u16>,
    ready: bool,
    terminating: bool,
}

impl Endpoint {
    /// Returns the endpoint's model, with the requests that it received through the subject.
    pub fn model(&self, cx: &DiagramContext<'_>, ip: &str) -> model::Backend {
        let pod = self.pod.as_ref().and_then(|pod| cx.world.get::<Pod>(pod));
        let is_closed = pod.zip(self.port).is_some_and(|(pod, port)| cx.facts.is_closed(pod, port));
        let seen = cx.traffic.service_requests.of(&cx.about.key).zip(ip.parse().ok());
        let received = seen.map(|(requests, ip)| requests.received(ip)).unwrap_or_default();

        // The end of a start changes no object, so only a request redraws the diagram after it.
        let has_traffic = self.ready && received.count > 0;
        let starts = |(pod, port)| is_starting(cx, pod, port);

        model::Backend {
            address: self.port.map_or_else(|| ip.to_owned(), |port| format!("{ip}:{port}")),
            routed: self.ready,
            is_closed: self.ready && is_closed,
            is_starting: has_traffic && pod.zip(self.port).is_some_and(starts),
            image_tag: pod.and_then(image_tag).unwrap_or_default().into(),
            requests: received.count,
            failed: received.failed,
            is_failing: self.ready && received.is_failing,
            latest: seen.is_some_and(|(requests, ip)| requests.latest == Some(ip)),
            ..model::Backend::default()
        }
    }
}

/// Returns whether the server for a Pod's port is running, but doesn't listen yet.
fn is_starting(cx: &DiagramContext<'_>, pod: &Pod, port: u16) -> bool {
    let mut running = pod.spec.containers.iter().filter_map(|it| cx.facts.container(pod, &it.name));
    running.any(|container| container.is_starting_on(port))
}

fn image_tag(pod: &Pod) -> Option<&str> {
    let name = pod.spec.containers.first()?.image.split('@').next()?.rsplit('/').next()?;
    name.split_once(':').map(|(_, tag)| tag)
}

/// Returns the endpoints of a Service, by IP address.
pub(super) fn backends(world: &World, key: &Key) -> BTreeMap<Str, Endpoint> {
    let mut ports = world.get::<Service>(key).into_iter().flat_map(|service| &service.spec.ports);
    let first_tcp = ports.find(|port| port.protocol == "TCP");

    let mut all = BTreeMap::new();
    let ends = world
        .slices_of(key)
        .flat_map(|slice| slice.endpoints.iter().map(move |endpoint| (slice, endpoint)));
    for (slice, endpoint) in ends {
        let port = slice.ports.iter().find(|port| {
            let is_tcp = port.protocol.as_deref().is_none_or(|protocol| protocol == "TCP");
            is_tcp && first_tcp.is_none_or(|first| first.name == port.name.as_deref().unwrap_or(""))
        });
        let Some(ip) = endpoint.addresses.first() else { continue };
        let target = endpoint.target_ref.as_ref().filter(|target| target.kind == "Pod");

        all.insert(
            ip.clone(),
            Endpoint {
                pod: target.map(|target| Key::new(key.namespace.clone(), target.name.clone())),
                port: port.and_then(|port| port.port?.try_into().ok()),
                ready: endpoint.is_ready(),
                terminating: endpoint.is_terminating(),
            },
        );
    }
    all
}

/// Returns the items for an endpoint and its Pod.
fn endpoint_items(cx: &DiagramContext<'_>, ip: &str, endpoint: &Endpoint) -> Vec<Item> {
    let key = &cx.about.key;
    let pod = endpoint.pod.as_ref().and_then(|pod| cx.world.get::<Pod>(pod));
    let backend = endpoint.model(cx, ip);
    let requests = backend.requests;
    let model = Model::Backend(Box::new(backend));

    let parent = service_key(key);
    let status = if endpoint.terminating {
        state(StatusIcon::Terminating, t!("service-view-terminating"))
    } else if endpoint.ready {
        state(StatusIcon::Ready, t!("service-view-ready"))
    } else {
        state(StatusIcon::NotReady, t!("service-view-not-ready"))
    };
    let mut item = Item {
        parent: Some(parent.clone()),
        spoken: t!("service-view-endpoint", ip),
        state: status,
        ..plain(&endpoint_key(key, ip), Kind::Endpoint, ip)
    };

    let Some(pod) = pod else { return vec![Item { model, ..item }] };

    let mut pod = Item { model, parent: Some(parent.clone()), ..of_pod(pod) };
    if requests > 0 {
        pod.facts.push(fact(t!("service-view-requests"), requests.to_string()));
    }
    if !endpoint.ready {
        let word = if endpoint.terminating {
            t!("service-view-terminating")
        } else {
            t!("service-view-not-ready")
        };
        pod.edges.push(Edge { to: parent, word: word.into(), live: false });
    }
    item.edges.push(Edge { to: pod.key.clone(), word: String::new(), live: endpoint.ready });
    vec![pod, item]
}

/// A Pod that matches the selector except for one label.
struct NearMatch<'a> {
    pod: &'a Pod,
    key: Str,
    actual: Str,
    expected: Str,
}

impl NearMatch<'_> {
    /// Returns the Pod's item, with a broken edge to the item `service`.
    fn item(&self, service: &str) -> Item {
        let word = t!("service-view-label-differs", actual = self.actual, expected = self.expected);
        let model = model::Backend { mismatch: self.labels().0, ..model::Backend::default() };
        Item {
            edges: vec![Edge { to: service.into(), word, live: false }],
            model: Model::Backend(Box::new(model)),
            ..of_pod(self.pod)
        }
    }

    /// Returns the Pod's label and the one that the selector requires, each as `key=value`.
    fn labels(&self) -> (String, String) {
        (format!("{}={}", self.key, self.actual), format!("{}={}", self.key, self.expected))
    }
}

/// Finds Pods that miss the selector by one label and were probably meant to match.
///
/// Such a Pod belongs to the same workload as the endpoints, has a likely typo in the label's
/// value, or is named after a Service that has no endpoints. A similar label is no mistake on
/// another workload's Pod while the Service has endpoints, nor on a Pod of another Service.
fn near_matches<'a>(
    world: &'a World,
    service: &Service,
    key: &Key,
    backends: &BTreeMap<Str, Endpoint>,
) -> Vec<NearMatch<'a>> {
    let selector = &service.spec.selector;
    if !service.has_pod_selector() {
        return Vec::new();
    }

    let workload = |key: &Key| {
        let pod = Subject { kind: "Pod", key: key.clone() };
        world.controller(&pod).map(|set| world.controller(&set).unwrap_or(set))
    };
    let backend_workload =
        backends.values().find_map(|endpoint| endpoint.pod.as_ref()).and_then(workload);

    let mut found = Vec::new();
    for (name, pod) in world.within::<Pod>(&key.namespace).take(SCANNED_MAX) {
        let labels = &pod.metadata.labels;
        let mut mismatches = selector.iter().filter(|(key, value)| labels.get(key) != Some(*value));
        let (Some((label, expected)), None) = (mismatches.next(), mismatches.next()) else {
            continue;
        };
        let Some(actual) = labels.get(label) else { continue };

        let owner = workload(name);
        let is_sibling = backend_workload.is_some() && owner == backend_workload;
        let has_prefix = backends.is_empty() && name.name.starts_with(key.name.as_str());
        let is_typo = (backends.is_empty() || owner.is_none()) && alike(actual, expected);
        let is_taken = || {
            world
                .within::<Service>(&key.namespace)
                .any(|(_, other)| other.selects(&pod.metadata.labels))
        };
        let is_namesake = has_prefix && owner.is_some_and(|owner| owner.key.name == key.name);

        if is_sibling || is_namesake || ((has_prefix || is_typo) && !is_taken()) {
            let key = label.clone();
            let actual = actual.clone();
            let expected = expected.clone();
            found.push(NearMatch { pod, key, actual, expected });
        }
    }
    found
}

/// Returns whether two strings differ only in one or two adjacent characters, as a typo would.
pub(super) fn alike(text: &str, other: &str) -> bool {
    /// The most characters of a label's value.
    const LEN_MAX: usize = 63;
    const TYPO_LEN_MAX: usize = 2;

    let a: Vec<char> = text.chars().collect();
    let b: Vec<char> = other.chars().collect();
    let shorter = a.len().min(b.len());
    let longer = a.len().max(b.len());
    if longer - shorter > 1 || shorter < TYPO_LEN_MAX || a.len() > LEN_MAX {
        return false;
    }

    // The typo is what remains between the common prefix and the common suffix.
    let prefix = a.iter().zip(&b).take_while(|(a, b)| a == b).count();
    let from_end = a.iter().rev().zip(b.iter().rev()).take(shorter - prefix);
    let shared = prefix + from_end.take_while(|(a, b)| a == b).count();
    shared > 0 && longer - shared <= TYPO_LEN_MAX
}

/// Returns the item key of a Pod as a client. It differs from the Pod's usual key, because a client
/// can also be a backend.
pub fn client_key(pod: &Key) -> String {
    format!("client/{}/{}", pod.namespace, pod.name)
}

fn head(
    cx: &DiagramContext<'_>,
    service: &Service,
    verdict: &ServiceVerdict,
    selector_pairs: &[(&Str, &Str)],
    first: Option<&Pod>,
) -> Item {
    let key = &cx.about.key;
    let spec = &service.spec;
    let problem = verdict.fault();

    let mut facts = vec![fact("type", spec.type_.as_str())];
    if !spec.cluster_ip.is_empty() {
        facts.push(fact("clusterIP", spec.cluster_ip.as_str()));
    }

    let external_addresses = external_addresses(service);
    let external_facts = external_addresses.iter();
    facts.extend(external_facts.map(|address| fact(t!("service-view-external"), address.as_str())));

    let ports: Vec<model::Port> =
        spec.ports.iter().map(|port| port_model(port, first, problem)).collect();
    facts.extend(ports.iter().map(|model::Port { node_port, port, target, .. }| match node_port {
        0 => fact("port", format!("{port} → {target}")),
        _ => fact("port", format!("{port} → {target}, nodePort {node_port}")),
    }));
    if !spec.selector.is_empty() {
        facts.push(fact("selector", pairs(spec.selector.iter())));
    }

    let has_endpoints = spec.type_ != "ExternalName";
    let model = model::Service {
        type_: spec.type_.to_string(),
        address: if has_endpoints { &spec.cluster_ip } else { &spec.external_name }.to_string(),
        external_addresses,
        selector: pairs(selector_pairs.iter().copied()).replace(", ", ","),
        ports,
        has_endpoints,
        ready: verdict.endpoints.ready,
        endpoints: verdict.endpoints.live(),
        client_pods: client_pods(cx).count() as u32,
    };

    let mut handles = handles::target_ports(service, key);
    handles.push(selector_handle(service, key));
    Item { facts, handles, model: Model::Service(Box::new(model)), ..of_object(service, key) }
}

/// Returns a port's model. A named `targetPort` is resolved against the Pod `first`.
fn port_model(
    port: &ServicePort,
    first: Option<&Pod>,
    problem: Option<ServiceFault>,
) -> model::Port {
    let target = port
        .target_port
        .as_ref()
        .map_or_else(|| port.port.to_string(), |target| target.to_string());
    let mut declared = first
        .into_iter()
        .flat_map(|pod| &pod.spec.containers)
        .flat_map(|container| &container.ports);
    let named = declared.find(|declared| declared.name == target.as_str());
    let number = named.map(|declared| declared.container_port).or(target.parse().ok());

    let is_wrong = match (number, problem) {
        (Some(number), Some(ServiceFault::ClosedPort(closed))) => number == i32::from(closed),
        (number, problem) => number.is_none() && first.is_some() && problem.is_some(),
    };

    let target = match named {
        Some(declared) => format!("{target} ({})", declared.container_port),
        None => target,
    };
    let protocol = port.protocol.to_string();
    model::Port { node_port: port.node_port, port: port.port, protocol, target, is_wrong }
}

/// Returns the item key of a Service.
pub fn service_key(key: &Key) -> String {
    key_of(<Service as api::Kind>::INFO, key)
}
