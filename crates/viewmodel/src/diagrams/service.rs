//! Service: who asks, the virtual address with its doors, the pods behind it, and those that nearly are.

use api::core::v1::{Pod, Service};
use api::object::Key;
use base::{BTreeMap, Str};
use i18n::t;
use protocol::{Answer, Edge, Fit, Item, Kind, StatusIcon, Tag};

use super::{DiagramContext, Picture, Subject, help, in_namespace, marked};
use crate::item::{fact, key_of, of_object, of_pod, pairs, plain, state};
use crate::world::World;

/// Pods that are drawn.
const PODS_MAX: usize = 120;
/// Clients that are drawn.
const CLIENTS_MAX: usize = 6;
/// Pods that are looked through for those that nearly belong.
const NEIGHBOURS_MAX: usize = 2_000;

/// The key of an endpoint.
pub fn endpoint_key(service: &Key, ip: &str) -> String {
    format!("endpoint/{}/{}/{ip}", service.namespace, service.name)
}

/// Draws it.
pub fn draw(look: &DiagramContext<'_>) -> Picture {
    let key = &look.about.key;
    let Some(service) = look.world.get::<Service>(key) else { return Picture::default() };
    let behind = behind(look.world, key);
    let first = behind.values().find_map(|end| look.world.get::<Pod>(end.pod.as_ref()?));
    let mut head = head(service, key, first);
    let near = near(look.world, service, key, &behind);
    let mut items = Vec::new();
    for (ip, end) in behind.iter().take(PODS_MAX) {
        head.ties.push(Edge { to: endpoint_key(key, ip), word: String::new(), live: end.ready });
        items.extend(end_items(look.world, service, key, ip, end));
    }
    if behind.len() > PODS_MAX {
        let label = t!("shared-view-more", count = behind.len() - PODS_MAX);
        let more = plain(&format!("more/{}", head.key), Kind::More, &label);
        items.push(Item { parent: Some(head.key.clone()), ..more });
    }
    for near in &near {
        let word = t!("service-view-label-differs", actual = near.has, expected = near.wants);
        let mut pod = backend(near.pod, service, &head.key);
        pod.ties.push(Edge { to: head.key.clone(), word, live: false });
        items.push(pod);
    }
    let clients = look.traffic.clients(key).take(CLIENTS_MAX);
    items.extend(clients.filter_map(|key| client(look, key, &behind)));
    items.extend(look.facts.rules(key).iter().enumerate().map(|(i, rule)| Item {
        parent: Some(head.key.clone()),
        ..plain(&format!("rule/{i}"), Kind::Rule, rule)
    }));
    items.push(head);
    let answer = answer(service, key, &behind, &near);
    // Pods that are ready may still be asked at a port where nobody listens.
    let trouble = if answer.mark == StatusIcon::Ready { look.trouble() } else { None };
    let trouble =
        trouble.or_else(|| deaf(look, &behind).filter(|_| answer.mark == StatusIcon::Ready));
    Picture { items, answer: trouble.unwrap_or(answer), ..Picture::default() }
}

/// Pods that count as ready although nothing in them listens: without a probe nobody finds that out.
fn deaf(look: &DiagramContext<'_>, behind: &BTreeMap<Str, End>) -> Option<Answer> {
    let ready = behind.values().filter(|end| end.ready && !end.leaves);
    let all = ready.clone().count();
    let mut deaf = ready.take(PODS_MAX).filter_map(|end| {
        let (pod, port) = (look.world.get::<Pod>(end.pod.as_ref()?)?, end.port?);
        look.facts.is_closed(pod, port).then_some((&pod.metadata.name, port))
    });
    let (name, port) = deaf.next()?;
    let text = match all - 1 - deaf.count() {
        0 => t!("service-view-refused-all", name, port),
        rest => t!("service-view-refused-some", rest, all, name, port),
    };
    Some(marked(StatusIcon::NotReady, text))
}

/// A pod that asks, with the pod to which it keeps a connection open.
fn client(look: &DiagramContext<'_>, key: &Key, behind: &BTreeMap<Str, End>) -> Option<Item> {
    let pod = look.world.get::<Pod>(key)?;
    let mut item = Item { key: client_key(key), kind: Kind::Client, ..of_pod(pod) };
    let ours = |to: &&Key| behind.values().any(|end| end.pod.as_ref() == Some(to));
    if let Some(to) = look.traffic.connection(key).filter(ours) {
        item.facts.push(fact("connection", to.name.as_str()));
    }
    Some(item)
}

/// Somebody behind the address.
#[derive(Clone)]
struct End {
    pod: Option<Key>,
    /// Its first port, if that is of TCP.
    port: Option<u16>,
    ready: bool,
    leaves: bool,
}

/// The endpoints of a Service by address.
fn behind(world: &World, key: &Key) -> BTreeMap<Str, End> {
    let mut all = BTreeMap::new();
    let ends =
        world.slices_of(key).flat_map(|slice| slice.endpoints.iter().map(move |end| (slice, end)));
    for (slice, endpoint) in ends {
        let port = slice
            .ports
            .first()
            .filter(|port| port.protocol.as_deref().is_none_or(|own| own == "TCP"));
        let Some(ip) = endpoint.addresses.first() else { continue };
        let target = endpoint.target_ref.as_ref().filter(|target| target.kind == "Pod");
        let conditions = &endpoint.conditions;
        all.insert(
            ip.clone(),
            End {
                pod: target.map(|t| Key::new(key.namespace.clone(), t.name.clone())),
                port: port.and_then(|port| port.port?.try_into().ok()),
                ready: conditions.ready != Some(false),
                leaves: conditions.terminating == Some(true),
            },
        );
    }
    all
}

/// An endpoint and its pod.
fn end_items(world: &World, service: &Service, key: &Key, ip: &str, end: &End) -> Vec<Item> {
    let parent = service_key(key);
    let status = match (end.leaves, end.ready) {
        (true, _) => state(StatusIcon::Terminating, t!("service-view-terminating")),
        (_, true) => state(StatusIcon::Ready, t!("service-view-ready")),
        (_, false) => state(StatusIcon::NotReady, t!("service-view-not-ready")),
    };
    let mut item = Item {
        parent: Some(parent.clone()),
        spoken: t!("service-view-endpoint", ip),
        state: status,
        ..plain(&endpoint_key(key, ip), Kind::Endpoint, ip)
    };
    let Some(pod) = end.pod.as_ref().and_then(|pod| world.get::<Pod>(pod)) else {
        return vec![item];
    };
    let mut pod = backend(pod, service, &parent);
    if !end.ready {
        let word =
            if end.leaves { t!("service-view-terminating") } else { t!("service-view-not-ready") };
        pod.ties.push(Edge { to: parent, word: word.into(), live: false });
    }
    item.ties.push(Edge { to: pod.key.clone(), word: String::new(), live: end.ready });
    vec![pod, item]
}

/// A pod with the labels that the Service looks at.
fn backend(pod: &Pod, service: &Service, parent: &str) -> Item {
    let labels = &pod.metadata.labels;
    let tags = service.spec.selector.iter().map(|(key, wants)| {
        let value = labels.get(key);
        let fit = if value == Some(wants) { Fit::Fits } else { Fit::Differs };
        let value = value.map_or("", |value| value.as_str());
        Tag { key: key.to_string(), value: value.into(), fit }
    });
    Item { parent: Some(parent.into()), tags: tags.collect(), ..of_pod(pod) }
}

/// A pod that would belong to the Service but for one label.
struct Near<'a> {
    pod: &'a Pod,
    key: Str,
    has: Str,
    wants: Str,
}

impl Near<'_> {
    /// Returns the Pod's label and the one that the selector requires, each as `key=value`.
    fn labels(&self) -> (String, String) {
        (format!("{}={}", self.key, self.has), format!("{}={}", self.key, self.wants))
    }
}

/// Pods that lack one label of the selector and are of the same workload as those behind the Service, or
/// spell the value nearly like it, or are called like a Service that has none.
fn near<'a>(
    world: &'a World,
    service: &Service,
    key: &Key,
    behind: &BTreeMap<Str, End>,
) -> Vec<Near<'a>> {
    const SHOWN_MAX: usize = 4;
    let selector = &service.spec.selector;
    if selector.is_empty() {
        return Vec::new();
    }
    let workload = |key: &Key| {
        let of = Subject { kind: "Pod", key: key.clone() };
        world.controller(&of).map(|set| world.controller(&set).unwrap_or(set))
    };
    let ours = behind.values().find_map(|end| end.pod.as_ref()).and_then(workload);
    let mut found = Vec::new();
    for (name, pod) in world.within::<Pod>(&key.namespace).take(NEIGHBOURS_MAX) {
        let labels = &pod.metadata.labels;
        let mut wrong = selector.iter().filter(|(key, value)| labels.get(key) != Some(*value));
        let (Some((label, wants)), None) = (wrong.next(), wrong.next()) else { continue };
        let Some(has) = labels.get(label) else { continue };
        let related = ours.is_some() && workload(name) == ours;
        let named = behind.is_empty() && name.name.starts_with(key.name.as_str());
        if related || named || alike(has, wants) {
            let (key, has, wants) = (label.clone(), has.clone(), wants.clone());
            found.push(Near { pod, key, has, wants });
            if found.len() == SHOWN_MAX {
                break;
            }
        }
    }
    found
}

/// Whether one text becomes the other by changing, adding, dropping or swapping one letter or two.
pub(super) fn alike(one: &str, other: &str) -> bool {
    let (a, b): (Vec<char>, Vec<char>) = (one.chars().collect(), other.chars().collect());
    if a.len().abs_diff(b.len()) > 1 || a.len().min(b.len()) < 2 || a.len() > 63 {
        return false;
    }
    let start = a.iter().zip(&b).take_while(|(a, b)| a == b).count();
    let rest = a.len().min(b.len()) - start;
    let end = a.iter().rev().zip(b.iter().rev()).take(rest).take_while(|(a, b)| a == b).count();
    a.len().max(b.len()) - start - end <= 2 && start + end > 0
}

/// How many answer, and what is wrong with the others.
fn answer(service: &Service, key: &Key, behind: &BTreeMap<Str, End>, near: &[Near<'_>]) -> Answer {
    let ready = behind.values().filter(|end| end.ready && !end.leaves).count();
    let all = behind.values().filter(|end| !end.leaves).count() + near.len();
    let fix = near.first().map(|near| {
        let (pod, place) = (&near.pod.metadata.name, in_namespace(&key.namespace));
        let line =
            format!("kubectl label pod {pod} {}={} --overwrite{place}", near.key, near.wants);
        help(t!("service-view-fix-label"), line)
    });
    let cure = fix.into_iter().collect();
    if service.spec.type_ == "ExternalName" {
        let text =
            t!("service-view-external-name", name = key.name, target = service.spec.external_name);
        return marked(StatusIcon::Plain, text);
    }
    let selector = pairs(service.spec.selector.iter());
    if let (0, [first, _, ..]) = (ready, near) {
        let (actual, expected) = first.labels();
        let line = format!(
            "kubectl patch service {}{} -p '{{\"spec\":{{\"selector\":{{\"{}\":\"{}\"}}}}}}'",
            key.name,
            in_namespace(&key.namespace),
            first.key,
            first.has
        );
        return Answer {
            help: vec![help(t!("service-view-fix-selector"), line)],
            ..marked(StatusIcon::NotReady, t!("service-view-selector-mismatch", expected, actual))
        };
    }
    if let Some(near) = near.first() {
        let (actual, expected) = near.labels();
        let text = match ready {
            0 => t!("service-view-only-pod-mismatch", actual, expected),
            _ => t!("service-view-pod-mismatch", ready, all, actual, expected),
        };
        return Answer { help: cure, ..marked(StatusIcon::NotReady, text) };
    }
    match (ready, all) {
        (0, 0) if selector.is_empty() => marked(StatusIcon::Plain, t!("service-view-no-selector")),
        (0, 0) => marked(StatusIcon::Failed, t!("service-view-no-match", selector)),
        (0, _) => marked(StatusIcon::Failed, t!("service-view-none-ready", all)),
        _ if ready == all => {
            marked(StatusIcon::Ready, t!("service-view-all-ready", name = key.name, all))
        }
        _ => {
            let text = t!("service-view-some-ready", count = all - ready, ready, all);
            marked(StatusIcon::NotReady, text)
        }
    }
}

/// The key of a pod in its part as a client: it may be a backend as well.
pub fn client_key(pod: &Key) -> String {
    format!("client/{}/{}", pod.namespace, pod.name)
}

fn head(service: &Service, key: &Key, first: Option<&Pod>) -> Item {
    let spec = &service.spec;
    let mut facts = vec![fact("type", spec.type_.as_str())];
    if !spec.cluster_ip.is_empty() {
        facts.push(fact("clusterIP", spec.cluster_ip.as_str()));
    }
    for port in &spec.ports {
        let target =
            port.target_port.as_ref().map_or_else(|| port.port.to_string(), |t| t.to_string());
        let mut value = format!("{} → {target}", port.port);
        if port.node_port != 0 {
            value.push_str(&format!(", nodePort {}", port.node_port));
        }
        facts.push(fact("port", value));
    }
    if !spec.selector.is_empty() {
        facts.push(fact("selector", pairs(spec.selector.iter())));
    }
    Item { facts, tags: doors(service, first), ..of_object(service, key) }
}

/// The numbered doors of the first port, from outside to the container. What a name stands for is known by the
/// first pod.
fn doors(service: &Service, first: Option<&Pod>) -> Vec<Tag> {
    let Some(port) = service.spec.ports.first() else { return Vec::new() };
    let target = port.target_port.as_ref().map_or_else(|| port.port.to_string(), |t| t.to_string());
    let door = |key: &str, value: String| Tag { key: key.into(), value, fit: Fit::Plain };
    let node = (port.node_port != 0).then(|| door("nodePort", port.node_port.to_string()));
    let named = first.into_iter().flat_map(|pod| &pod.spec.containers).flat_map(|c| &c.ports);
    let mut named = named.filter(|own| !own.name.is_empty() && own.name == target.as_str());
    let inner = match named.next() {
        Some(own) => door(&format!("targetPort: {target}"), own.container_port.to_string()),
        None => door("targetPort", target),
    };
    node.into_iter().chain([door("port", port.port.to_string()), inner]).collect()
}

/// The key of a Service's item.
pub fn service_key(key: &Key) -> String {
    key_of(<Service as api::Kind>::INFO, key)
}
