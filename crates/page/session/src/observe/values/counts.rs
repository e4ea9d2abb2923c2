//! Maps a count in a diagram, such as `2 of 3`, to the object field that it's derived from.

use api::core::v1::{Pod, ResourceQuota};
use api::discovery::v1::EndpointSlice;
use api::selector::Selector;
use api::well_known::SERVICE_NAME;
use api::wire::WatchSpec;
use api::{Kind as _, Object};
use cluster::Cluster;

/// The number of thousandths in a whole.
const MILLI: f64 = 1_000.0;

/// Returns the object and field behind a count. `text` distinguishes several counts of one object.
pub fn of(cluster: &Cluster, object: &Object, text: &str) -> Option<(Object, String)> {
    let field = match object.info().kind {
        "Deployment" | "ReplicaSet" | "StatefulSet" => "status.readyReplicas".into(),
        "DaemonSet" => "status.currentNumberScheduled".into(),
        "Job" => "status.succeeded".into(),
        "HorizontalPodAutoscaler" => "status.currentReplicas".into(),
        "PersistentVolumeClaim" => "status.capacity.storage".into(),
        "PersistentVolume" => "spec.capacity.storage".into(),
        "ResourceQuota" => used(object.get()?, text)?,
        "Pod" => request(object.get()?, text)?,
        "Service" => return newest_endpoints(cluster, object),
        "Node" => return newest_request(cluster, object, text),
        _ => return None,
    };
    Some((object.clone(), field))
}

/// Returns the endpoints of the Service's EndpointSlice that was written last.
fn newest_endpoints(cluster: &Cluster, service: &Object) -> Option<(Object, String)> {
    let labels = Selector::parse(&format!("{SERVICE_NAME}={}", service.name())).ok()?;
    let namespace = service.namespace().clone();
    let spec = WatchSpec { namespace, labels, ..WatchSpec::all(EndpointSlice::INFO) };
    let slices = cluster.server().list(&spec).ok()?.items;

    let revision = |slice: &Object| slice.meta().resource_version.parse::<i64>().ok();
    Some((slices.into_iter().max_by_key(revision)?, "endpoints".into()))
}

/// Returns the newest Pod's part of a node's requested resources, which are a sum.
fn newest_request(cluster: &Cluster, node: &Object, text: &str) -> Option<(Object, String)> {
    let pods = cluster.server().list(&WatchSpec::all(Pod::INFO)).ok()?.items;
    let requests = pods.into_iter().filter_map(|object| {
        let pod = object.get::<Pod>().filter(|pod| pod.spec.node_name == *node.name())?;
        if pod.has_finished() {
            return None;
        }
        request(pod, text).map(|field| (object, field))
    });
    requests.max_by_key(|(pod, _)| pod.meta().creation_timestamp)
}

/// Returns the numbers in a count's text, such as `2` and `500m`. The words between them depend on
/// the language.
pub fn numbers(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|c: char| c.is_whitespace() || c == '/');
    words.filter(|word| word.starts_with(|c: char| c.is_ascii_digit()))
}

/// Returns whether `text` contains a memory unit.
fn is_memory(text: &str) -> bool {
    text.contains(['B', 'G', 'M'])
}

/// Returns the path of a Pod's first request for the resource that `text` shows.
fn request(pod: &Pod, text: &str) -> Option<String> {
    let resource = if is_memory(text) { "memory" } else { "cpu" };
    let mut containers = pod.spec.containers.iter();
    let container =
        containers.find(|container| container.resources.requests.get(resource).is_some())?;
    Some(format!("spec.containers[{}].resources.requests.{resource}", container.name))
}

/// Returns the path of the quota usage that `text` shows, or else of the one closest to its limit.
fn used(quota: &ResourceQuota, text: &str) -> Option<String> {
    let status = &quota.status;
    let is_shown = |amounts: [String; 2]| numbers(text).eq(amounts.iter().map(String::as_str));

    let (resource, _) = status.hard.iter().max_by_key(|(resource, hard)| {
        let used = status.used.get(resource).cloned().unwrap_or_default();
        let [used_units, hard_units] =
            [&used, *hard].map(|amount| amount.milli_value() as f64 / MILLI);

        // A diagram may write `500m` as `0.5`.
        let has_numbers = is_shown([used.to_string(), hard.to_string()])
            || is_shown([used_units.to_string(), hard_units.to_string()]);
        let has_unit = is_memory(text) && resource.ends_with("memory");
        let used_per_mille = (used_units / hard_units * MILLI) as i64;
        (has_numbers, has_unit, used_per_mille)
    })?;
    Some(format!("status.used[{resource}]"))
}
