//! The rules of the single endpoints, and the Pods that they lead to.

use api::Key;
use api::core::v1::{Pod, Service};
use base::Str;
use i18n::t;
use network::SocketAddr;
use protocol::model::inside::kube_proxy::{Action, Backend, Branch};
use protocol::{Fact, Item, Kind, StatusIcon};

use super::Shown;
use super::drift::Drift;
use crate::diagrams::inside::Inside;
use crate::diagrams::inside::requests::items::{self, Items};
use crate::diagrams::inside::requests::{SCANNED_MAX, endpoints, is_api_service};
use crate::diagrams::is_system;
use crate::diagrams::selection::PodSelector;
use crate::handles::Target;
use crate::item::{component_key, fact, plain, state};

/// The maximum number of rules shown, and of Pods.
const SHOWN_MAX: usize = 3;

/// One endpoint's rules.
struct Row {
    to: SocketAddr,
    one_in: u32,
    has_matched: Option<bool>,
    facts: Vec<Fact>,
}

/// Adds the items for the rule that was taken and its neighbors, and for their Pods.
pub fn branches(
    inside: &Inside<'_>,
    shown: &Shown<'_>,
    drift: &Drift,
    items: &mut Items,
) -> Vec<Branch> {
    let branch = |row: Row| {
        let is_lost = row.has_matched == Some(true)
            && shown.connection.as_ref().is_some_and(|it| it.leg.leads_nowhere());
        let is_stale = drift.stale.contains(&row.to.ip()) && shown.rules.action != Action::Tracked;
        let (mark, word) = match row.has_matched {
            _ if is_stale => (StatusIcon::Failed, t!("proxy-rule-stale")),
            Some(true) => (StatusIcon::Ready, t!("proxy-rule-matched")),
            Some(false) => (StatusIcon::Plain, t!("proxy-rule-missed")),
            None => (StatusIcon::Plain, t!("proxy-rule-untried")),
        };

        let key = items.add(Item {
            spoken: t!("proxy-rule-spoken", address = row.to),
            state: state(mark, word),
            facts: row.facts,
            ..shown.part(&format!("rule-{}", row.to), Kind::Rule, &row.to.to_string())
        });
        let host = if is_lost { Host::Nothing } else { host_at(inside, shown, row.to) };
        let backend = backend(inside, shown, host, row.to.ip().to_string(), items);
        Branch { key, one_in: row.one_in, has_matched: row.has_matched, is_stale, backend }
    };
    rows(shown, drift).into_iter().map(branch).collect()
}

/// Adds the items for Pods that have no rule, because they aren't ready or have lost a label.
pub fn spare(
    inside: &Inside<'_>,
    shown: &Shown<'_>,
    branches: &[Branch],
    items: &mut Items,
) -> Vec<Backend> {
    let world = inside.cx.world;
    let has_all_rules = shown.is_current && shown.rules.action != Action::Tracked;
    let service = shown.service.as_ref().and_then(|key| world.get::<Service>(key));
    let Some(service) = service else { return Vec::new() };
    if !has_all_rules || branches.len() >= SHOWN_MAX {
        return Vec::new();
    }

    let selector = PodSelector::of_service(service);
    let has_rule =
        |pod: &Pod| branches.iter().any(|it| pod.status.pod_ip == it.backend.ip.as_str());
    let pods = world.within::<Pod>(&service.metadata.namespace).take(SCANNED_MAX);
    let related = pods.filter(|(_, pod)| {
        !has_rule(pod) && (selector.matches(pod) || selector.left_at(world, pod).is_some())
    });

    let spare = |(key, pod): (&Key, &Pod)| {
        let host = Host::Pod(key.clone(), pod.spec.node_name.clone());
        backend(inside, shown, host, String::new(), items)
    };
    related.take(SHOWN_MAX - branches.len()).map(spare).collect()
}

/// Returns the rules around the one that was taken, or else around the first stale one.
fn rows(shown: &Shown<'_>, drift: &Drift) -> Vec<Row> {
    let destination = shown.connection.as_ref().map(|connection| connection.passage.destination);
    if let (Action::Tracked, Some(to)) = (shown.rules.action, destination) {
        return vec![Row { to, one_in: 1, has_matched: Some(true), facts: Vec::new() }];
    }

    let rules = || shown.rules.endpoints();
    let taken = rules().position(|rule| Some(rule.to) == destination);
    let middle = taken.or_else(|| rules().position(|rule| drift.stale.contains(&rule.to.ip())));
    let last_start = rules().count().saturating_sub(SHOWN_MAX);
    let start = middle.unwrap_or(0).saturating_sub(SHOWN_MAX / 2).min(last_start);

    let picker = shown.rules.picker.as_ref().map_or("", |chain| &chain.name);
    let window = rules().enumerate().skip(start).take(SHOWN_MAX);
    window
        .map(|(index, rule)| {
            let dnat = rule.chain.rules.last().map(|dnat| fact(&rule.chain.name, dnat.to_string()));
            Row {
                to: rule.to,
                one_in: rule.one_in(),
                // The kernel tries the rules in order, until one matches.
                has_matched: taken.filter(|taken| index <= *taken).map(|taken| index == taken),
                facts: [fact(picker, rule.rule.to_string())].into_iter().chain(dnat).collect(),
            }
        })
        .collect()
}

/// What has an endpoint's address.
enum Host {
    /// A Pod, with its node.
    Pod(Key, Str),
    /// A process that isn't known to be a Pod, with its node if it has one.
    Other(Str),
    Nothing,
}

/// Returns what the packet found at an address, or else what has it at the displayed time.
fn host_at(inside: &Inside<'_>, shown: &Shown<'_>, to: SocketAddr) -> Host {
    let reached = shown.connection.as_ref().and_then(|connection| connection.leg.destination());
    if let Some(place) = reached.filter(|place| place.at == to)
        && let Some((namespace, name)) = &place.pod
    {
        return Host::Pod(Key::new(namespace.clone(), name.clone()), place.node.clone());
    }

    let fabric = inside.cluster.fabric();
    if let Some(site) = fabric.pod_at(to.ip()) {
        return Host::Pod(Key::new(site.namespace.clone(), site.name.clone()), site.node.clone());
    }

    let ip = to.ip().to_string();
    let mut listed = shown.service.iter().flat_map(|service| endpoints(inside.cx.world, service));
    let Some(endpoint) = listed.find(|it| it.addresses.iter().any(|address| *address == *ip))
    else {
        return fabric.node_at(to.ip()).cloned().map_or(Host::Nothing, Host::Other);
    };

    let node = endpoint.node_name.as_ref().or(fabric.node_at(to.ip())).cloned().unwrap_or_default();
    match &endpoint.target_ref {
        Some(pod) => Host::Pod(Key::new(pod.namespace.clone(), pod.name.clone()), node),
        None => Host::Other(node),
    }
}

fn backend(
    inside: &Inside<'_>,
    shown: &Shown<'_>,
    host: Host,
    ip: String,
    items: &mut Items,
) -> Backend {
    let other = |label: &str| shown.part(&format!("host-{ip}"), Kind::Endpoint, label);
    let (mut item, node) = match &host {
        Host::Pod(key, node) => (items::pod(inside, key), node.as_str()),
        Host::Other(node) if shown.service.as_ref().is_some_and(is_api_service) => {
            let key = component_key("kube-apiserver", "");
            (plain(&key, Kind::ApiServer, t!("request-api-server")), node.as_str())
        }
        Host::Other(node) => (other(t!("request-host")), node.as_str()),
        Host::Nothing => {
            let state = state(StatusIcon::Off, t!("request-no-host-here"));
            (Item { state, ..other(t!("request-no-pod")) }, "")
        }
    };

    let node =
        (!node.is_empty()).then(|| items::node(node)).map(|node| match items.get(&node.key) {
            Some(_) => node.key,
            None => items.add(node),
        });
    // Beside an address that nothing has anymore, a count would suggest that it still answers.
    let exists = matches!(&host, Host::Pod(key, _) if inside.cx.world.get::<Pod>(key).is_some());
    let requests = if exists { recent_requests(inside, shown, &ip).unwrap_or(0) } else { 0 };
    let mut backend =
        Backend { key: String::new(), ip, node, label: String::new(), has_label: false, requests };
    if let Host::Pod(key, _) = &host {
        add_label(inside, shown, key, &mut item, &mut backend);
    }
    Backend { key: items.add(item), ..backend }
}

/// Returns how many recent requests to the Service have reached an IP address.
fn recent_requests(inside: &Inside<'_>, shown: &Shown<'_>, ip: &str) -> Option<u32> {
    let requests = inside.cx.traffic.service_requests.of(shown.service.as_ref()?)?;
    Some(requests.received(ip.parse().ok()?).count)
}

/// Gives a Pod a label of the selector, with the handle that removes it or puts it back.
fn add_label(
    inside: &Inside<'_>,
    shown: &Shown<'_>,
    key: &Key,
    item: &mut Item,
    backend: &mut Backend,
) {
    let world = inside.cx.world;
    let service = shown.service.as_ref().and_then(|service| world.get::<Service>(service));
    let (Some(service), Some(pod)) = (service, world.get::<Pod>(key)) else { return };
    if is_system(&key.namespace) {
        return;
    }

    let labels = &pod.metadata.labels;
    let selector = || service.spec.selector.iter();
    let lacking = selector().find(|(name, value)| labels.get(name) != Some(*value));
    let shortest = || selector().min_by_key(|(name, value)| name.len() + value.len());
    let Some((name, value)) = lacking.or_else(shortest) else { return };

    let target = Target { resource: "pod", key };
    backend.label = format!("{name}={value}");
    backend.has_label = lacking.is_none();
    item.handles.push(match lacking {
        Some(_) => target.add_label(name, value, labels.get(name).map(Str::as_str)),
        None => target.remove_label(name),
    });
}
