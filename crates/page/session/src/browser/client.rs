//! Chooses the client that sends the Browser tab's request.

use api::core::v1::{Pod, Service};
use api::selector::Selector;
use api::{Key as ObjectKey, Kind as _, Object};
use cluster::Cluster;
use i18n::t;
use network::{IpAddr, Outcome};
use protocol::{Choice, EXTERNAL_CLIENT, Key};
use viewmodel::{Source as _, key_of};

use super::url::Url;
use crate::observe::source::ClusterSource;

/// The maximum number of Pods offered or considered as clients.
const CLIENTS_MAX: usize = 60;

/// A request's client, and the URL that this client uses.
pub struct Route {
    pub from: Key,
    pub url: Url,
}

/// Routes a request through the `chosen` client. If that is empty, an address that exists only in
/// the cluster is requested from inside, and any other from outside.
pub fn route(cluster: &Cluster, chosen: &str, url: &Url) -> Route {
    let through = |from: &str| Route { from: from.into(), url: url.clone() };
    if !chosen.is_empty() {
        return through(chosen);
    }
    // As in the terminal, `localhost`, nodes and `/etc/hosts` come before the cluster's names.
    if cluster.known_host(&url.host).is_some() {
        return through(EXTERNAL_CLIENT);
    }

    let service = service_at(cluster, &url.host);
    let service = service.as_ref().and_then(|object| object.get::<Service>());
    if service.is_none() && !is_internal(cluster, url) {
        return through(EXTERNAL_CLIENT);
    }

    let namespace = service.map_or("default", |service| &service.metadata.namespace);
    if let Some(pod) = best_pod(cluster, namespace, service) {
        return through(&pod);
    }

    // Without a running Pod, use a node. Nodes can't resolve Service names, but reach cluster IPs.
    let address = service.map(|service| &service.spec.cluster_ip);
    let address = address.and_then(|ip| ip.parse::<network::Ipv4Addr>().ok());
    let host = address.map_or_else(|| url.host.clone(), |ip| ip.to_string());
    let mut nodes = cluster.processes().iter().map(|process| &process.node);
    match nodes.rfind(|node| !node.is_empty() && cluster.has_power(node)) {
        Some(node) => Route { from: format!("node/{node}"), url: Url { host, ..url.clone() } },
        None => through(EXTERNAL_CLIENT),
    }
}

/// Returns the Service that has this DNS name or cluster IP. A name without a namespace matches in
/// any namespace, but `default` comes first.
pub fn service_at(cluster: &Cluster, host: &str) -> Option<Object> {
    let name =
        host.trim_end_matches('.').trim_end_matches(".cluster.local").trim_end_matches(".svc");
    let (name, namespace) = name.split_once('.').unwrap_or((name, ""));

    let matches = |object: &Object| {
        let has_name =
            object.name() == name && (namespace.is_empty() || object.namespace() == namespace);
        has_name || object.get::<Service>().is_some_and(|service| service.spec.cluster_ip == host)
    };
    let all = ClusterSource(cluster).select(Service::INFO, "", &Selector::default());
    all.into_iter().filter(matches).min_by_key(|object| object.namespace() != "default")
}

/// Returns whether a host that isn't a Service is meant for clients in the cluster.
fn is_internal(cluster: &Cluster, url: &Url) -> bool {
    if let Ok(ip) = url.host.trim_matches(['[', ']']).parse::<IpAddr>() {
        return cluster.fabric().pod_at(ip).is_some();
    }

    // `web-0.web` names one Pod of a headless Service.
    let is_cluster_name = url.host.split_once('.').is_none_or(|(_, parent)| {
        url.host.contains(".svc") || service_at(cluster, parent).is_some()
    });
    is_cluster_name
        && cluster
            .preview("", &url.to_string(), 0)
            .is_some_and(|trace| matches!(trace.outcome, Outcome::Unresolved { .. }))
}

/// Returns the Pods that can send a request and use cluster DNS. An empty namespace means all.
fn senders(cluster: &Cluster, namespace: &str) -> Vec<Object> {
    let mut pods = ClusterSource(cluster).select(Pod::INFO, namespace, &Selector::default());
    pods.retain(|object| {
        object.get::<Pod>().is_some_and(|pod| {
            pod.status.phase == "Running"
                && pod.metadata.deletion_timestamp.is_none()
                && !pod.spec.host_network
                && pod.spec.dns_policy != "Default"
                && cluster.has_power(&pod.spec.node_name)
        })
    });
    pods
}

/// Picks a Pod that no Service selects, since it's probably a client. Failing that, picks one of
/// the target's own Pods, so that the request involves no unrelated workload.
fn best_pod(cluster: &Cluster, namespace: &str, target: Option<&Service>) -> Option<Key> {
    let services = ClusterSource(cluster).select(Service::INFO, namespace, &Selector::default());
    let rank = |pod: &&Object| {
        let selects = |service: &Service| service.selects(&pod.meta().labels);
        let is_server = services.iter().filter_map(|object| object.get()).any(selects);
        (is_server, !target.is_some_and(selects))
    };
    senders(cluster, namespace).iter().take(CLIENTS_MAX).min_by_key(rank).map(pod_key)
}

fn pod_key(pod: &Object) -> Key {
    key_of(Pod::INFO, &ObjectKey::of(pod.meta()))
}

/// Converts the network's name of a sender to a key, as the reverse of [`super::sender`].
pub fn key_of_sender(sender: &str) -> Key {
    match sender {
        "" => EXTERNAL_CLIENT.into(),
        pod if pod.contains('/') => format!("pod/{pod}"),
        node => format!("node/{node}"),
    }
}

/// Lists the Pods that the user can choose. Includes the `chosen` one, even if it no longer exists.
pub fn choices(cluster: &Cluster, chosen: &str) -> Vec<Choice> {
    let pods = senders(cluster, "");
    let (in_default, others): (Vec<_>, Vec<_>) =
        pods.iter().partition(|pod| pod.namespace() == "default");
    let mut keys: Vec<Key> =
        in_default.into_iter().chain(others).take(CLIENTS_MAX).map(pod_key).collect();
    if chosen.starts_with("pod/") && !keys.iter().any(|key| key == chosen) {
        keys.push(chosen.into());
    }
    keys.into_iter().map(|key| Choice { label: label(&key), key }).collect()
}

/// Returns a client's name for display.
pub fn label(client: &str) -> String {
    match client.split_once('/') {
        Some(("pod", pod)) => format!("Pod {}", pod.strip_prefix("default/").unwrap_or(pod)),
        Some(("node", node)) => node.into(),
        _ => t!("browser-client-external").into(),
    }
}
