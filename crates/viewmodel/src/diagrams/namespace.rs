//! The namespace diagram: a namespace's workloads, Services and ResourceQuotas, next to the other
//! namespaces.

use api::Resource;
use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::batch::v1::CronJob;
use api::core::v1::{
    ConfigMap, Namespace, Node, PersistentVolumeClaim, Pod, ResourceQuota, Secret, Service,
};
use api::networking::v1::Ingress;
use api::object::Key;
use api::quantity::Quantity;
use base::{BTreeMap, Str};
use i18n::t;
use protocol::{Answer, Edge, Gauge, Item, Kind, State, StatusIcon};

use super::cluster::is_control_plane_node;
use super::node_resources::{milli, short_cores};
use super::service_health::Problem;
use super::{DiagramContent, DiagramContext, Subject, amount, help, marked};
use crate::item::{fact, key_of, of_object, of_pod, omitted, plain, state};
use crate::status::{is_failing, pod_problem};
use crate::world::World;

/// The maximum number of Ingresses, Services, workloads and other namespaces shown.
const EACH_MAX: usize = 12;
/// The maximum number of Pods shown per workload.
const PODS_MAX: usize = 24;
/// The maximum number of Pods shown for each of the other namespaces.
const OTHER_PODS_MAX: usize = 7;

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
    let nodes = match world.all::<Node>().filter(|(_, node)| !is_control_plane_node(node)).count() {
        0 => t!("namespace-view-nodes", count = world.keys("Node").count()),
        count => t!("namespace-view-worker-nodes", count),
    };
    let cluster_scoped = [
        ("nodes", nodes),
        ("volumes", t!("namespace-view-volumes", count = world.keys("PersistentVolume").count())),
        ("classes", t!("namespace-view-classes", count = world.keys("StorageClass").count())),
        ("roles", t!("namespace-view-roles", count = world.keys("ClusterRole").count())),
    ];
    head.facts.extend(cluster_scoped.map(|(what, all)| fact(what, all)));
    let namespace_key = head.key.clone();
    let inside = |item: Item| Item { parent: Some(namespace_key.clone()), ..item };
    let mut items = Vec::new();
    let (workloads, failing) = workloads(world, name);
    items.extend(world.within::<Ingress>(name).take(EACH_MAX).map(|(key, ingress)| {
        let to = first_backend(ingress).map(|service| Key::new(name.clone(), service.clone()));
        let to = to.map(|key| key_of(<Service as api::Kind>::INFO, &key));
        Item { edges: to.into_iter().map(edge_to).collect(), ..inside(of_object(ingress, key)) }
    }));
    let services = services(cx, &workloads);
    items.extend(omitted("services", services.len().saturating_sub(EACH_MAX)));
    items.extend(services.into_iter().take(EACH_MAX).map(inside));
    items.extend(omitted("workloads", workloads.len().saturating_sub(EACH_MAX)));
    for workload in workloads.iter().take(EACH_MAX) {
        items.push(inside(workload.item.clone()));
        items.extend(workload.contents(world));
    }
    let rejected = world.within::<Deployment>(name).find(|(_, one)| is_rejected(one));
    let rejected = rejected.map(|(key, one)| (key.name.clone(), one.status.replicas + 1));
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
    for (key, quota) in world.within::<ResourceQuota>(name) {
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
    let mut others: Vec<_> = others.collect();
    // Sort user-created namespaces first, and the system namespaces that are normally empty last.
    let rank = |name: &str| match name {
        "default" => 1,
        "kube-system" => 2,
        _ if name.starts_with("kube-") => 3,
        _ => 0,
    };
    base::sort::by_key(&mut others, |(key, _)| (rank(&key.name), key.name.clone()));
    items.extend(omitted("namespaces", others.len().saturating_sub(EACH_MAX)));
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
    let answer = answer(world, name, rejected, full, failing);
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

/// A Deployment, StatefulSet or DaemonSet.
struct Workload<'a> {
    key: &'a Key,
    /// The item, which has the status of the workload's worst Pod if any has a problem.
    item: Item,
    /// The labels of the Pod template.
    labels: &'a api::Map<Str>,
}

impl Workload<'_> {
    /// Returns the items for the workload's Pods, failing ones first, and a StatefulSet's PVCs.
    fn contents(&self, world: &World) -> Vec<Item> {
        let (key, item) = (self.key, &self.item);
        let all: Box<dyn Iterator<Item = (&Key, &Pod)>> = match item.kind {
            Kind::StatefulSet => Box::new(world.owned::<StatefulSet, Pod>(key)),
            Kind::DaemonSet => Box::new(world.owned::<DaemonSet, Pod>(key)),
            _ => {
                let sets = world.owned::<Deployment, ReplicaSet>(key);
                Box::new(sets.flat_map(|(set, _)| world.owned::<ReplicaSet, Pod>(set)))
            }
        };
        let mut all = all.map(|(_, pod)| pod);
        let mut pods: Vec<&Pod> = all.by_ref().take(PODS_MAX).collect();
        if is_failing(item.state.mark) {
            let fails = |pod: &&Pod| pod_problem(pod).is_some_and(|state| is_failing(state.mark));
            for (place, pod) in pods.iter_mut().filter(|pod| !fails(pod)).zip(all.filter(fails)) {
                *place = pod;
            }
        }
        let inside = |pod: &&Pod| Item { parent: Some(item.key.clone()), ..of_pod(pod) };
        let mut items: Vec<Item> = pods.iter().map(inside).collect();
        if item.kind == Kind::StatefulSet {
            items.extend(pods.iter().flat_map(|pod| claims(world, pod, &item.key)));
        }
        items
    }
}

/// Returns whether the API server rejects a Deployment's new Pods.
fn is_rejected(deployment: &Deployment) -> bool {
    let mut conditions = deployment.status.conditions.iter();
    conditions.any(|condition| condition.type_ == "ReplicaFailure" && condition.status == "True")
}

/// Returns all workloads in a namespace, and the number of failing Pods. If there are too many
/// workloads to show, those with problems come first.
fn workloads<'a>(world: &'a World, name: &Str) -> (Vec<Workload<'a>>, usize) {
    let (mut worst, mut failing) = (BTreeMap::<Subject, State>::new(), 0);
    for (key, pod) in world.within::<Pod>(name) {
        let Some(problem) = pod_problem(pod) else { continue };
        failing += usize::from(is_failing(problem.mark));
        let Some(owner) = world.controller(&Subject { kind: "Pod", key: key.clone() }) else {
            continue;
        };
        let owner = world.controller(&owner).unwrap_or(owner);
        if is_failing(problem.mark) || !worst.contains_key(&owner) {
            worst.insert(owner, problem);
        }
    }
    let workload = |key: &'a Key, object: &dyn Resource, labels: &'a api::Map<Str>| {
        let mut item = of_object(object, key);
        if let Some(problem) = worst.get(&Subject { kind: object.info().kind, key: key.clone() }) {
            item.state = problem.clone();
        }
        Workload { key, item, labels }
    };
    let mut all = Vec::new();
    for (key, deployment) in world.within::<Deployment>(name) {
        let mut one = workload(key, deployment, &deployment.spec.template.metadata.labels);
        if is_rejected(deployment) {
            let missing = deployment.spec.replicas.unwrap_or(1) - deployment.status.replicas;
            one.item.facts.push(fact("rejected", missing.max(1).to_string()));
            one.item.state = state(StatusIcon::Failed, "ReplicaFailure");
        }
        all.push(one);
    }
    let sets = world.within::<StatefulSet>(name);
    all.extend(sets.map(|(key, set)| workload(key, set, &set.spec.template.metadata.labels)));
    let sets = world.within::<DaemonSet>(name);
    all.extend(sets.map(|(key, set)| workload(key, set, &set.spec.template.metadata.labels)));
    if all.len() > EACH_MAX {
        base::sort::by_key(&mut all, |one| {
            (!is_failing(one.item.state.mark), one.item.state.mark == StatusIcon::Plain)
        });
    }
    (all, failing)
}

/// Returns the items for all Services in the namespace. If there are too many to show, broken ones
/// come first, and the rest follow the order of their workloads.
fn services(cx: &DiagramContext<'_>, workloads: &[Workload<'_>]) -> Vec<Item> {
    let mut all = Vec::new();
    for (key, service) in cx.world.within::<Service>(&cx.about.key.name) {
        let (selector, mut item) = (&service.spec.selector, of_object(service, key));
        let routes = !selector.is_empty() && service.spec.type_ != "ExternalName";
        let place = workloads.iter().take(EACH_MAX).position(|workload| {
            routes && selector.iter().all(|(k, v)| workload.labels.get(k) == Some(v))
        });
        item.edges.extend(place.map(|place| edge_to(workloads[place].item.key.clone())));
        let problem = Problem::of(cx, key, service);
        if let Some(problem) = problem {
            item.state = problem.state();
        }
        all.push(((problem.is_none(), place.unwrap_or(EACH_MAX)), item));
    }
    if all.len() > EACH_MAX {
        base::sort::by_key(&mut all, |(rank, _)| *rank);
    }
    all.into_iter().map(|(_, item)| item).collect()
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
    failing: usize,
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
        _ if failing > 0 => {
            marked(StatusIcon::CrashLoop, t!("namespace-view-failing", failing, pods, name))
        }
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
