//! The namespace diagram: a namespace's workloads, Services and ResourceQuotas, next to the other
//! namespaces.

pub(super) mod extensions;
mod quotas;
mod reuse;
mod workloads;

use api::core::v1::{ConfigMap, Namespace, Node, PersistentVolumeClaim, Pod, Secret, Service};
use api::networking::v1::Ingress;
use api::object::Key;
use base::Str;
use diagnosis::verdict::{PodCounts, PodState};
use i18n::t;
use protocol::model::namespace::{NamespaceContents, Tile};
use protocol::{Answer, Edge, Item, Kind, Model, Overflow, StatusIcon};

use super::application::{Application, wiring};
use super::bounded::{has_problem, is_system, keep, keep_items, none_of, truncate};
use super::cluster::is_control_plane_node;
use super::service_health;
use super::{
    Diagram, DiagramContent, DiagramContext, Extent, Subject, amount, marked, query, says,
};
use crate::canvas::Canvas;
use crate::item::{fact, of_object, state};
use crate::world::{ChangedObject, World};
use workloads::Workload;

/// The maximum number of objects sent of each kind.
const EACH_MAX: usize = 90;
/// The maximum number of Pods sent for all workloads together.
const PODS_MAX: usize = 900;
/// The bounds of each workload's share of those.
const WORKLOAD_PODS_MIN: usize = 4;
const WORKLOAD_PODS_MAX: usize = 150;
/// The maximum number of other namespaces sent.
const OTHERS_MAX: usize = 20;
/// The maximum number of unused ConfigMaps and Secrets sent.
const UNUSED_MAX: usize = 4;
/// The ConfigMap that Kubernetes puts in every namespace.
const ROOT_CA: &str = "kube-root-ca.crt";
/// What a namespace's rank gains if a user created it, and if it has Pods.
const USER_RANK: i64 = 2;
const PODS_RANK: i64 = 3;

/// The state of the namespace diagram: the call graph that connects a small namespace's objects.
#[derive(Default)]
pub struct NamespaceDiagram(Application);

impl Diagram for NamespaceDiagram {
    fn touched(&mut self, touched: &ChangedObject) {
        self.0.touched(touched);
    }

    fn covers(&self, about: &Subject, extent: Extent<'_>) -> bool {
        about.key.name == extent.namespace
    }

    fn draw(&mut self, cx: &DiagramContext<'_>, canvas: &mut Canvas) -> Answer {
        let DiagramContent { items, answer, .. } = content(cx, &mut self.0);
        canvas.replace(items);
        answer
    }
}

/// Builds the items and summary of the namespace diagram.
fn content(cx: &DiagramContext<'_>, calls: &mut Application) -> DiagramContent {
    let world = cx.world;
    let name = &cx.about.key.name;
    let Some(namespace) = world.get::<Namespace>(&cx.about.key) else {
        return DiagramContent::default();
    };

    let mut head = of_object(namespace, &cx.about.key);
    // Kubernetes and its add-ons need their namespaces.
    head.is_deletable &= name != "default" && !is_system(name);

    let pods = pod_counts(world, name);
    let mut contents = NamespaceContents { pods: pods.existing(), ..NamespaceContents::default() };
    for (title, counts) in [
        (t!("namespace-view-contains"), &config_counts(world, name)),
        (t!("namespace-view-cluster-scoped"), &cluster_scoped_counts(world)),
    ] {
        head.facts.extend(counts.iter().map(|count| fact(title, count.as_str())));
    }

    let mut workloads = workloads::all(cx, name);
    let is_small = workloads.len() <= wiring::WORKLOADS_MAX;
    workloads::add_deleted_pods(cx, &mut workloads);

    let (quotas, full) = quotas::items(world, name);
    quotas::describe_usage(world, name, &mut contents);
    head.handles = quotas::handles(world, namespace);

    let mut items = Vec::new();
    for (kind, mut all) in [
        ("Service", services(cx, name, &mut workloads)),
        ("Ingress", ingresses(world, name)),
        ("PersistentVolumeClaim", claims(world, name)),
        ("ResourceQuota", quotas),
    ] {
        let mut omitted = none_of(kind, name);
        keep_items(world, &mut all, EACH_MAX, &mut omitted);
        contents.omitted.push(omitted);
        items.extend(all);
    }
    items.extend(workload_items(world, workloads, name, &mut contents.omitted));
    for item in items.iter_mut().filter(|item| item.parent.is_none()) {
        item.parent = Some(head.key.clone());
    }
    items.extend(extensions::items(cx, &head.key, &mut contents.omitted));

    let mut others = other_namespaces(world, name);
    let namesakes = reuse::compare(cx, &mut items, &mut others);
    base::sort::by_key(&mut others, |item| -item.rank);
    let mut omitted = none_of("Namespace", "");
    keep_items(world, &mut others, OTHERS_MAX, &mut omitted);
    contents.omitted.push(omitted);

    let neighbor = others.iter().find(|other| reuse::is_compared(other));
    if !is_small {
        // An index that isn't used would only collect changes.
        *calls = Application::default();
    } else if let Some(wiring) = calls.wiring(cx, name, neighbor.map(|it| it.name.as_str())) {
        let unused = unused_config(world, name, &wiring.config);
        let config = wiring.config.into_iter().chain(unused);
        items.extend(config.map(|item| Item { parent: Some(head.key.clone()), ..item }));
        items.extend(wiring.outside);
        contents.wires = Some(wiring.wires);
    }
    if let Some(config) = subject_config(world, name)
        && !items.iter().any(|item| world.is_subject(&item.key))
    {
        items.push(Item { parent: Some(head.key.clone()), ..config });
    }
    contents.omitted.extend(unsent_config(world, name, &items));

    let is_compared_sent = neighbor.is_some();
    items.extend(others);
    if is_compared_sent {
        items.extend(namesakes);
    }

    items.insert(0, Item { model: Model::NamespaceContents(contents), ..head });
    let answer = summary(world, name, &pods, full);
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Returns the formatted counts of the namespace's ConfigMaps and Secrets.
fn config_counts(world: &World, name: &str) -> Vec<String> {
    let counts = unsent_config(world, name, &[]).into_iter().filter(|all| all.hidden > 0);
    let format = |all: Overflow| {
        t!("namespace-view-objects", count = all.hidden, kind = all.listing.kind.as_str())
    };
    counts.map(format).collect()
}

/// Counts the namespace's ConfigMaps and Secrets that aren't among the `sent` items.
fn unsent_config(world: &World, name: &str, sent: &[Item]) -> [Overflow; 2] {
    let count = |kind: &str, keys: &mut dyn Iterator<Item = &Key>| {
        let of_kind = |item: &&Item| item.kind == Kind::of(kind) && item.namespace == name;
        let sent: Vec<&str> = sent.iter().filter(of_kind).map(|item| item.name.as_str()).collect();
        let hidden = keys.filter(|key| !sent.contains(&key.name.as_str())).count() as u32;
        Overflow { hidden, ..none_of(kind, name) }
    };

    let config_maps = world.within::<ConfigMap>(name).map(|(key, _)| key);
    [
        count("ConfigMap", &mut config_maps.filter(|key| key.name != ROOT_CA)),
        count("Secret", &mut world.within::<Secret>(name).map(|(key, _)| key)),
    ]
}

/// Returns the items of the first ConfigMaps and Secrets that no workload uses, apart from those
/// that Kubernetes and Helm keep for themselves.
fn unused_config(world: &World, name: &str, used: &[Item]) -> Vec<Item> {
    let config_maps = world.within::<ConfigMap>(name).filter(|(key, _)| key.name != ROOT_CA);
    let secrets = world.within::<Secret>(name).filter(|(_, it)| !it.type_.starts_with("helm.sh/"));
    let config_maps = config_maps.map(|(key, config_map)| of_object(config_map, key));
    let all = config_maps.chain(secrets.map(|(key, secret)| of_object(secret, key)));
    let unused = all.filter(|item| used.iter().all(|other| other.key != item.key));
    let mut unused: Vec<Item> = unused.take(EACH_MAX).collect();

    // Kustomize leaves a `NAME-HASH` behind with every edit. Those give way to the others.
    let is_distinct = |item: &Item| {
        let Some(at) = item.name.rfind('-') else { return true };
        !used.iter().any(|other| other.name.starts_with(&item.name[..=at]))
    };
    truncate(&mut unused, UNUSED_MAX, |item| world.is_subject(&item.key), is_distinct);
    unused
}

/// Returns the item of the page's subject, if that is a ConfigMap or Secret in the namespace.
fn subject_config(world: &World, name: &str) -> Option<Item> {
    let subject = crate::subject_of(world.subject.key.as_deref()?)?;
    if !matches!(subject.kind, "ConfigMap" | "Secret") || subject.key.namespace.as_str() != name {
        return None;
    }
    Some(of_object(world.object(subject.kind, &subject.key)?.resource(), &subject.key))
}

fn cluster_scoped_counts(world: &World) -> Vec<String> {
    let all = |kind| world.keys(kind).count();
    let nodes = match world.all::<Node>().filter(|(_, node)| !is_control_plane_node(node)).count() {
        0 => t!("namespace-view-nodes", count = all("Node")),
        count => t!("namespace-view-worker-nodes", count),
    };
    vec![
        nodes,
        t!("namespace-view-volumes", count = all("PersistentVolume")),
        t!("namespace-view-classes", count = all("StorageClass")),
        t!("namespace-view-roles", count = all("ClusterRole")),
    ]
}

/// Returns the items of the workloads and their Pods, and counts those that aren't sent.
fn workload_items(
    world: &World,
    mut all: Vec<Workload<'_>>,
    name: &str,
    omitted: &mut Vec<Overflow>,
) -> Vec<Item> {
    let pod_count = |all: &[Workload<'_>]| all.iter().map(|it| it.pods.len()).sum::<usize>();
    let troubled_count =
        |all: &[Workload<'_>]| all.iter().map(|it| it.troubled_pods).sum::<usize>();
    let pods_before = pod_count(&all);
    let troubled_before = troubled_count(&all);

    // Each kind has its own limit and its own count of the rest.
    let mut kept = Vec::new();
    while let Some(kind) = all.first().map(|first| first.card.kind.clone()) {
        let mut of_kind: Vec<Workload<'_>> =
            all.extract_if(.., |workload| workload.card.kind == kind).collect();
        let mut left_out = none_of(&kind, name);
        keep(
            &mut of_kind,
            EACH_MAX,
            &mut left_out,
            |workload| workload.has_subject(world),
            |workload| has_problem(workload.item.state.mark),
        );
        omitted.push(left_out);
        kept.append(&mut of_kind);
    }

    let hidden = (pods_before - pod_count(&kept)) as u32;
    let failing = (troubled_before - troubled_count(&kept)) as u32;
    omitted.push(Overflow { hidden, failing, ..none_of("Pod", name) });

    let pods_max = (PODS_MAX / kept.len().max(1)).clamp(WORKLOAD_PODS_MIN, WORKLOAD_PODS_MAX);
    kept.into_iter().flat_map(|workload| workload.into_items(world, pods_max)).collect()
}

/// Makes an item a tile. Unless it's empty, the detail is also a fact with the name `title`.
fn tile(mut item: Item, kind: &str, title: &str, detail: String) -> Item {
    if !detail.is_empty() {
        item.facts.push(fact(title, detail.as_str()));
    }
    Item { model: Model::Tile(Tile { kind: kind.into(), detail, is_name_reused: false }), ..item }
}

fn edge_to(to: protocol::Key) -> Edge {
    Edge { to, word: String::new(), live: true }
}

/// Returns the items for all Services, and puts each on the card of a workload that it selects and
/// that has no Service yet.
fn services(cx: &DiagramContext<'_>, namespace: &str, workloads: &mut [Workload<'_>]) -> Vec<Item> {
    let mut all = Vec::new();
    for (key, service) in cx.world.within::<Service>(namespace) {
        let spec = &service.spec;
        let mut item = of_object(service, key);

        item.is_deletable &= key.namespace != "default" || key.name != "kubernetes";

        let selected = workloads.iter_mut().filter(|workload| workload.is_selected_by(service));
        let mut names = Vec::new();
        let mut unplaced = Some(item.key.clone());
        for workload in selected.take(EACH_MAX) {
            item.edges.push(edge_to(workload.item.key.clone()));
            workload.card.service = workload.card.service.take().or_else(|| unplaced.take());
            names.push(workload.item.name.as_str());
        }

        if let Some(problem) = service_health::fault(cx, key, service) {
            item.state = service_health::fault_state(problem);
        }

        all.push(if names.is_empty() {
            tile(item, "Service", "type", spec.type_.to_string())
        } else {
            tile(item, "Service", t!("namespace-view-routes"), format!("→ {}", names.join(", ")))
        });
    }
    all
}

/// Returns the items for all Ingresses, with edges to their backend Services.
fn ingresses(world: &World, name: &Str) -> Vec<Item> {
    let items = world.within::<Ingress>(name).map(|(key, ingress)| {
        let rules = ingress.spec.rules.iter().filter_map(|rule| rule.http.as_ref());
        let backends = rules.flat_map(|http| &http.paths).map(|path| &path.backend);
        let backends = backends.chain(ingress.spec.default_backend.as_deref());
        let names = backends.filter_map(|backend| Some(backend.service.as_ref()?.name.as_str()));
        let names = Vec::from_iter(names.collect::<base::BTreeSet<&str>>());

        let mut item = of_object(ingress, key);
        item.edges = names.iter().map(|to| edge_to(format!("service/{name}/{to}"))).collect();

        let exists = |to: &str| world.get::<Service>(&Key::new(name.clone(), to)).is_some();
        if let Some(name) = names.iter().find(|to| !exists(to)) {
            item.state = state(StatusIcon::Failed, t!("namespace-view-no-backend", name));
        }
        tile(item, "Ingress", t!("namespace-view-routes"), format!("→ {}", names.join(", ")))
    });
    items.collect()
}

/// Returns the items for all PVCs, with their requested sizes.
fn claims(world: &World, name: &str) -> Vec<Item> {
    let items = world.within::<PersistentVolumeClaim>(name).map(|(key, claim)| {
        let phase = claim.status.phase.as_str();
        let mark = match phase {
            "Bound" => StatusIcon::Plain,
            "Lost" => StatusIcon::Failed,
            _ => StatusIcon::Pending,
        };
        let size = claim.spec.resources.requests.get("storage").map(amount::size);
        let item = Item { state: state(mark, phase), ..of_object(claim, key) };
        tile(item, "PersistentVolumeClaim", "storage", size.unwrap_or_default())
    });
    items.collect()
}

/// Returns the items for the other namespaces. Those that users created and that have Pods rank
/// highest.
fn other_namespaces(world: &World, name: &Str) -> Vec<Item> {
    let others = world.all::<Namespace>().filter(|(key, _)| key.name != *name);
    let items = others.map(|(key, other)| {
        let counts = pod_counts(world, &key.name);
        let pods = counts.existing();
        let failing = counts.failing() + counts.of(PodState::Failed);
        let mut item = of_object(other, key);
        item.rank = USER_RANK * i64::from(!is_system(&key.name)) + PODS_RANK * i64::from(pods > 0);
        if failing > 0 {
            item.state =
                state(StatusIcon::CrashLoop, t!("namespace-view-other-failing", failing, pods));
        }
        let detail = t!("shared-view-pods", count = pods);
        tile(item, "Namespace", t!("namespace-view-contains"), detail)
    });
    items.collect()
}

fn pod_counts(world: &World, namespace: &str) -> PodCounts {
    world.within::<Pod>(namespace).map(|(_, pod)| pod).collect()
}

/// Returns the summary of a namespace without a listed problem. `full` is a resource whose quota is
/// used up.
fn summary(world: &World, name: &Str, pods: &PodCounts, full: Option<String>) -> Answer {
    if pods.unready() > 0 {
        let text = t!("summary-namespace-unready", ready = pods.ready(), live = pods.live(), name);
        return marked(StatusIcon::NotReady, text);
    }
    if let Some(resource) = full {
        return marked(StatusIcon::NotReady, t!("summary-namespace-quota-full", resource, name));
    }

    // A beginner whose namespace is empty has often deployed to another one.
    if pods.existing() == 0 {
        let others = world.keys("Namespace").filter(|key| !key.name.starts_with("kube-"));
        let others = others.map(|key| (world.within::<Pod>(&key.name).count(), &key.name));
        if let Some((pods @ 1.., other)) = others.max_by_key(|(pods, _)| *pods) {
            let list = query(t!("namespace-view-list"), format!("kubectl get all -n {other}"));
            let text = t!("summary-namespace-elsewhere", name, other, pods);
            return Answer { help: vec![list], ..says(text) };
        }
    }
    says(t!("summary-namespace-pods", name, pods = pods.existing()))
}
