//! The namespace diagram: a namespace's workloads, Services and ResourceQuotas, next to the other
//! namespaces.

use api::Resource;
use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::batch::v1::CronJob;
use api::core::v1::{
    ConfigMap, Namespace, PersistentVolumeClaim, Pod, ResourceQuota, Secret, Service,
};
use api::networking::v1::Ingress;
use api::object::Key;
use api::quantity::Quantity;
use base::Str;
use i18n::t;
use protocol::{Answer, Edge, Gauge, Item, Kind, StatusIcon};

use super::node_resources::{milli, short_cores};
use super::{DiagramContent, DiagramContext, amount, help, marked};
use crate::item::{fact, key_of, of_object, of_pod, plain, state};
use crate::world::World;

/// The maximum number of objects shown per kind.
const EACH_MAX: usize = 12;
/// The maximum number of Pods shown per workload.
const PODS_MAX: usize = 24;
/// The maximum number of Pods shown for each of the other namespaces.
const OTHER_PODS_MAX: usize = 7;
const SCANNED_MAX: usize = 1_000;

/// Builds the items and summary of the namespace diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let world = cx.world;
    let name = &cx.about.key.name;
    let Some(space) = world.get::<Namespace>(&cx.about.key) else {
        return DiagramContent::default();
    };
    let mut head = of_object(space, &cx.about.key);
    if space.metadata.deletion_timestamp.is_some() {
        head.state = state(StatusIcon::Terminating, "Terminating");
    }
    let cluster_scoped = [
        ("nodes", t!("namespace-view-nodes", count = world.keys("Node").count())),
        ("volumes", t!("namespace-view-volumes", count = world.keys("PersistentVolume").count())),
        ("classes", t!("namespace-view-classes", count = world.keys("StorageClass").count())),
        ("roles", t!("namespace-view-roles", count = world.keys("ClusterRole").count())),
    ];
    head.facts.extend(cluster_scoped.map(|(what, all)| fact(what, all)));
    let namespace_key = head.key.clone();
    let inside = |item: Item| Item { parent: Some(namespace_key.clone()), ..item };
    let mut items = Vec::new();
    let workload_labels = workload_labels(world, name);
    items.extend(world.within::<Ingress>(name).take(EACH_MAX).map(|(key, ingress)| {
        let to = first_backend(ingress).map(|service| Key::new(name.clone(), service.clone()));
        let to = to.map(|key| key_of(<Service as api::Kind>::INFO, &key));
        Item { edges: to.into_iter().map(edge_to).collect(), ..inside(of_object(ingress, key)) }
    }));
    items.extend(world.within::<Service>(name).take(EACH_MAX).map(|(key, service)| {
        let selector = &service.spec.selector;
        let selects =
            |labels: &api::Map<Str>| selector.iter().all(|(k, v)| labels.get(k) == Some(v));
        let workload =
            workload_labels.iter().find(|(_, labels)| !selector.is_empty() && selects(labels));
        let edges = workload.into_iter().map(|(workload, _)| edge_to(workload.clone())).collect();
        Item { edges, ..inside(of_object(service, key)) }
    }));
    let mut rejected = None;
    for (key, deployment) in world.within::<Deployment>(name).take(EACH_MAX) {
        let mut item = inside(of_object(deployment, key));
        let failure =
            deployment.status.conditions.iter().find(|condition| {
                condition.type_ == "ReplicaFailure" && condition.status == "True"
            });
        if failure.is_some() {
            let wanted = deployment.spec.replicas.unwrap_or(1);
            let missing = (wanted - deployment.status.replicas).max(1);
            item.facts.push(fact("rejected", missing.to_string()));
            rejected = rejected.or(Some((key.name.clone(), deployment.status.replicas + 1)));
        }
        let parent_key = item.key.clone();
        items.push(item);
        let sets = world.owned::<Deployment, ReplicaSet>(key);
        let pods = sets.flat_map(|(set, _)| world.owned::<ReplicaSet, Pod>(set));
        items.extend(
            pods.take(PODS_MAX)
                .map(|(_, pod)| Item { parent: Some(parent_key.clone()), ..of_pod(pod) }),
        );
    }
    for (key, set) in world.within::<StatefulSet>(name).take(EACH_MAX) {
        let item = inside(of_object(set, key));
        let parent_key = item.key.clone();
        items.push(item);
        let pods = || world.owned::<StatefulSet, Pod>(key).take(PODS_MAX).map(|(_, pod)| pod);
        items.extend(pods().map(|pod| Item { parent: Some(parent_key.clone()), ..of_pod(pod) }));
        items.extend(pods().flat_map(|pod| claims(world, pod, &parent_key)));
    }
    for (key, set) in world.within::<DaemonSet>(name).take(EACH_MAX) {
        let item = inside(of_object(set, key));
        let parent_key = item.key.clone();
        items.push(item);
        let pods = world.owned::<DaemonSet, Pod>(key);
        items.extend(
            pods.take(PODS_MAX)
                .map(|(_, pod)| Item { parent: Some(parent_key.clone()), ..of_pod(pod) }),
        );
    }
    for (kind, word, number) in [
        (Kind::ConfigMap, "ConfigMap", world.within::<ConfigMap>(name).count()),
        (Kind::Secret, "Secret", world.within::<Secret>(name).count()),
        (Kind::CronJob, "CronJob", world.within::<CronJob>(name).count()),
    ] {
        if number > 0 {
            let item = plain(
                &format!("sum/{word}"),
                kind,
                &t!("namespace-view-objects", count = number, kind = word),
            );
            items.push(inside(item));
        }
    }
    let mut full = None;
    for (key, quota) in world.within::<ResourceQuota>(name).take(2) {
        let mut item = inside(of_object(quota, key));
        for (what, hard) in quota.status.hard.iter() {
            let used = quota.status.used.get(what).cloned().unwrap_or_default();
            let gauge = gauge(what, &used, hard);
            if gauge.value >= gauge.max && gauge.max > 0 {
                full = full.or(Some((key.name.clone(), gauge.name.clone())));
            }
            item.gauges.push(gauge);
        }
        items.push(item);
    }
    let others = world.all::<Namespace>().filter(|(_, other)| other.metadata.name != *name);
    let mut others: Vec<_> = others.take(SCANNED_MAX).collect();
    // Sort user-created namespaces first, and the system namespaces that are normally empty last.
    let rank = |name: &str| match name {
        "default" => 1,
        "kube-system" => 2,
        _ if name.starts_with("kube-") => 3,
        _ => 0,
    };
    base::sort::by_key(&mut others, |(key, _)| (rank(&key.name), key.name.clone()));
    for (key, other) in others.into_iter().take(EACH_MAX) {
        let mut item = of_object(other, key);
        let parent_key = item.key.clone();
        let first = world.within::<Pod>(&key.name).take(OTHER_PODS_MAX);
        let first: Vec<Item> = first
            .map(|(_, pod)| Item { parent: Some(parent_key.clone()), ..of_pod(pod) })
            .collect();
        let pods = world.within::<Pod>(&key.name).count();
        item.facts = vec![
            fact("pods", t!("shared-view-pods", count = pods)),
            fact("same-name Service", common_service(world, name, &key.name)),
        ];
        items.push(item);
        items.extend(first);
    }
    items.insert(0, head);
    let answer = answer(world, name, rejected, full);
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Returns an item for each PVC that a workload's Pod mounts, with its requested size.
fn claims(world: &World, pod: &Pod, workload: &str) -> Vec<Item> {
    let named =
        pod.spec.volumes.iter().filter_map(|volume| volume.persistent_volume_claim.as_ref());
    let found = named.filter_map(|named| {
        let key = Key::new(pod.metadata.namespace.clone(), named.claim_name.clone());
        let claim = world.get::<PersistentVolumeClaim>(&key)?;
        let size = claim.spec.resources.requests.get("storage").map(amount::size);
        let item = of_object(claim, &key);
        let facts = vec![fact("size", size.unwrap_or_default())];
        Some(Item { parent: Some(workload.to_owned()), facts, ..item })
    });
    found.collect()
}

fn edge_to(to: protocol::Key) -> Edge {
    Edge { to, word: String::new(), live: true }
}

/// Returns the workloads in a namespace, each with the labels of its Pod template.
fn workload_labels<'a>(world: &'a World, name: &Str) -> Vec<(protocol::Key, &'a api::Map<Str>)> {
    let deployments = world.within::<Deployment>(name).take(EACH_MAX);
    let deployments =
        deployments.map(|(key, o)| (key_of(o.info(), key), &o.spec.template.metadata.labels));
    let sets = world.within::<StatefulSet>(name).take(EACH_MAX);
    let sets = sets.map(|(key, o)| (key_of(o.info(), key), &o.spec.template.metadata.labels));
    let daemons = world.within::<DaemonSet>(name).take(EACH_MAX);
    let daemons = daemons.map(|(key, o)| (key_of(o.info(), key), &o.spec.template.metadata.labels));
    deployments.chain(sets).chain(daemons).collect()
}

/// Returns the name of an Ingress's first backend Service.
fn first_backend(ingress: &Ingress) -> Option<&Str> {
    let rules = ingress.spec.rules.iter().filter_map(|rule| rule.http.as_ref());
    let backends = rules.flat_map(|http| &http.paths).map(|path| &path.backend);
    let mut all = backends.chain(ingress.spec.default_backend.as_deref());
    all.find_map(|backend| Some(&backend.service.as_ref()?.name))
}

/// Returns the name of a Service that exists in both namespaces, or an empty string.
fn common_service(world: &World, one: &str, other: &str) -> String {
    let same = world.within::<Service>(one).find(|(key, _)| {
        let same_name = Key::new(other, key.name.clone());
        world.get::<Service>(&same_name).is_some()
    });
    same.map_or_else(String::new, |(key, _)| key.name.to_string())
}

/// Returns a gauge for one resource of a ResourceQuota.
fn gauge(what: &str, used: &Quantity, hard: &Quantity) -> Gauge {
    let cpu = what.ends_with("cpu");
    let number = |quantity: &Quantity| if cpu { quantity.milli_value() } else { quantity.value() };
    let name = what.trim_start_matches("requests.").trim_start_matches("count/");
    Gauge {
        name: if name == "cpu" { "CPU".into() } else { name.into() },
        value: number(used).max(0) as u64,
        max: number(hard).max(0) as u64,
        text: match name {
            "cpu" => t!(
                "shared-view-ratio",
                count = short_cores(milli(used)),
                total = short_cores(milli(hard))
            ),
            "memory" => amount::share(used, hard),
            _ => t!("shared-view-ratio", count = used, total = hard),
        },
    }
}

fn answer(
    world: &World,
    name: &base::Str,
    rejected: Option<(base::Str, i32)>,
    full: Option<(base::Str, String)>,
) -> Answer {
    if let Some((workload, next)) = rejected {
        let mut answer = marked(
            StatusIcon::Failed,
            match full {
                Some(_) => t!("namespace-view-quota-exceeded", number = next, name, workload),
                None => t!("namespace-view-rejected", number = next, workload, name),
            },
        );
        answer.why = t!("namespace-view-rejected-why", workload);
        if let Some((quota, _)) = full {
            let line = format!("kubectl describe resourcequota {quota} -n {name}");
            answer.help.push(help(t!("namespace-view-describe-quota"), line));
        }
        return answer;
    }
    let pods = world.within::<Pod>(name).count();
    match (full, pods) {
        (Some((_, what)), _) => {
            marked(StatusIcon::NotReady, t!("namespace-view-quota-full", resource = what, name))
        }
        (None, 0) => {
            let others = world.all::<Namespace>().filter(|(key, _)| !key.name.starts_with("kube-"));
            let others = others.map(|(key, _)| (world.within::<Pod>(&key.name).count(), &key.name));
            match others.max_by_key(|(pods, _)| *pods).filter(|(pods, _)| *pods > 0) {
                Some((pods, other)) => {
                    let text = t!("namespace-view-elsewhere", name, other, pods);
                    let line = format!("kubectl get all -n {other}");
                    Answer {
                        help: vec![help(t!("namespace-view-list"), line)],
                        ..marked(StatusIcon::Plain, text)
                    }
                }
                None => marked(StatusIcon::Plain, t!("namespace-view-empty", name)),
            }
        }
        (None, _) => marked(StatusIcon::Plain, t!("namespace-view-pods", name, pods)),
    }
}
