//! The call graph under construction, and the conversion of its nodes to cards.

use std::rc::Rc;

use api::apps::v1::StatefulSet;
use api::core::v1::{PersistentVolumeClaim, Pod};
use api::object::Key;
use base::{Duration, HashMap, Str};
use diagnosis::verdict::{self, PodCounts};
use i18n::t;
use protocol::model::application::{Card, MapItem, PODS_MAX, Readiness, Role};
use protocol::{Item, Kind, Model, State, StatusIcon};

use super::calls::Edge;
use super::pods::{legend, look};
use super::policies::PolicyProbes;
use super::references::References;
use super::services::Backend;
use super::workloads::{self, Workload};
use crate::diagrams::{DiagramContext, Subject};
use crate::item::{fact, is_marked_terminating, kind_of, of_pod, plain, state};
use crate::status::is_failing;
use crate::world::World;

/// How long an object counts as new.
pub const NEW_FOR: Duration = Duration::secs(20);
/// The most ConfigMaps, Secrets and PVCs sent for one workload.
const CHIPS_MAX: usize = 24;

/// The call graph. Its first nodes are the workloads, in the same order.
pub struct Graph<'a> {
    pub cx: &'a DiagramContext<'a>,
    pub workloads: &'a [Workload<'a>],
    /// Accepts the namespaces that are part of the graph.
    pub includes: &'a dyn Fn(&str) -> bool,
    pub nodes: Vec<Node>,
    pub edges: Vec<Edge>,
    pub services: HashMap<Key, Backend<'a>>,
    /// The node of each object, by kind and key.
    pub index: HashMap<(&'static str, Key), usize>,
}

/// A card with its item and children.
pub struct Node {
    /// The object, which need not exist.
    pub id: Subject,
    pub item: Item,
    pub card: Card,
    pub children: Vec<Item>,
    /// The index of the workload that the node stands for.
    pub workload: Option<usize>,
    pub census: PodCounts,
    /// The number of its live Pods, or of its desired ones if that is higher.
    pub expected_pods: u32,
    /// The number of its calls that fail.
    pub failing_calls: usize,
}

impl<'a> Graph<'a> {
    /// Builds the whole graph. `references` has one entry for each workload.
    pub fn build(
        cx: &'a DiagramContext<'a>,
        workloads: &'a [Workload<'a>],
        includes: &'a dyn Fn(&str) -> bool,
        references: &[Rc<References>],
        probes: &mut PolicyProbes,
    ) -> Graph<'a> {
        let mut graph = Graph::new(cx, workloads, includes);
        graph.add_services();
        graph.add_entries();
        graph.add_calls(references, probes);
        graph
    }

    /// Creates a graph with one node for each workload.
    fn new(
        cx: &'a DiagramContext<'a>,
        workloads: &'a [Workload<'a>],
        includes: &'a dyn Fn(&str) -> bool,
    ) -> Graph<'a> {
        let mut graph = Graph {
            cx,
            workloads,
            includes,
            nodes: Vec::new(),
            edges: Vec::new(),
            services: Default::default(),
            index: Default::default(),
        };

        for (index, workload) in workloads.iter().enumerate() {
            let verdict = verdict::Workload::of(cx.world, workload.object, cx.now);
            let status = workload.state(cx.world, verdict.as_ref());
            let counts_pods =
                workload.census.live() > 0 || !workload.is_batch() && workload.id.kind != "Pod";
            // The census would include the Pods of a deleted workload with the same name.
            let ready = verdict.as_ref().map_or(workload.census.ready(), |it| it.replicas.ready);

            let node = graph.add(&workload.id, Role::Workload, status);
            node.workload = Some(index);
            node.census = workload.census;
            node.expected_pods = workload.expected_pods(cx.world, verdict.as_ref());
            node.card.desired = workload.desired;
            node.card.pods =
                legend(&node.census).iter().map(|count| (count.mark, count.number)).collect();
            node.card.is_new = workloads::age(workload.object, cx.now) < NEW_FOR;

            if counts_pods {
                node.card.readiness = Readiness::Ready(ready);
                node.item.facts.push(fact("READY", format!("{ready}/{}", workload.desired)));
            }
            if workload.id.key.name.is_empty() {
                node.item.key = format!("namespace/{}#pods", node.item.namespace);
                node.item.name = t!("map-standalone-pods").into();
                node.item.label = node.item.name.clone();
            }
        }
        graph
    }

    /// Adds a node for an object.
    pub fn add(&mut self, id: &Subject, role: Role, status: State) -> &mut Node {
        let at = self.nodes.len();
        self.index.insert((id.kind, id.key.clone()), at);
        self.nodes.push(Node {
            id: id.clone(),
            item: Item { state: status, ..item_of(self.cx.world, id.kind, &id.key) },
            card: Card { role, kind: id.kind.into(), ..Card::default() },
            children: Vec::new(),
            workload: None,
            census: PodCounts::default(),
            expected_pods: 0,
            failing_calls: 0,
        });
        &mut self.nodes[at]
    }

    /// Returns the node of a workload. A standalone Pod may share the node of its namespace's Pods.
    pub fn node_of(&self, id: &Subject) -> Option<usize> {
        let shared = || self.index.get(&(id.kind, Key::new(id.key.namespace.clone(), "")));
        self.index.get(&(id.kind, id.key.clone())).or_else(shared).copied()
    }
}

/// Creates the item of an object, which need not exist.
pub fn item_of(world: &World, kind: &str, key: &Key) -> Item {
    let object = world.object(kind, key);
    let info = api::KINDS.iter().find(|info| info.kind == kind);
    let singular = kind.to_ascii_lowercase();
    let shape = info.map_or(Kind::Ingress, |info| kind_of(info));
    Item {
        namespace: key.namespace.to_string(),
        spoken: format!("{singular} {key}"),
        is_terminating: object.is_some_and(|object| is_marked_terminating(object.resource())),
        ..plain(&format!("{singular}/{}/{}", key.namespace, key.name), shape, &key.name)
    }
}

impl Node {
    /// Returns whether the object or one of its Services has failed.
    pub fn is_broken(&self) -> bool {
        std::iter::once(&self.item).chain(&self.children).any(|item| is_failing(item.state.mark))
    }

    /// Drops everything that a tile doesn't show.
    pub fn reduce_to_tile(&mut self) {
        self.children.clear();
        self.card.calls.clear();
    }

    /// Adds the workload's Pods, if there are few enough to list.
    pub fn add_pods(&mut self, world: &World, workload: &Workload<'_>) {
        if workload.census.existing() as usize > PODS_MAX || workload.id.kind == "Pod" {
            return;
        }
        for (pod_state, key) in &workload.sample {
            let Some(pod) = world.get::<Pod>(key) else { continue };
            let model = Model::Application(MapItem::Pod);
            let mut item = Item { parent: Some(self.item.key.clone()), model, ..of_pod(pod) };
            item.state.mark = look(*pod_state).0;
            if !pod.spec.node_name.is_empty() {
                item.facts.push(fact("NODE", pod.spec.node_name.as_str()));
            }
            self.children.push(item);
        }
    }

    /// Adds the ConfigMaps, Secrets and PVCs that the workload uses, missing ones first.
    pub fn add_chips(&mut self, world: &World, workload: &Workload<'_>, references: &References) {
        let mut chips = self.chips(world, workload, references);
        base::sort::by_key(&mut chips, |chip| chip.state.mark == StatusIcon::Plain);
        if chips.len() > CHIPS_MAX {
            base::sort::by_key(&mut chips, |chip| !world.is_subject(&chip.key));
            let count = chips.len() - CHIPS_MAX;
            self.item.facts.push(fact(t!("map-fact-uses"), t!("shared-view-more", count)));
        }
        for chip in chips.into_iter().take(CHIPS_MAX) {
            self.children.push(Item { key: format!("{}#{}", chip.key, self.item.key), ..chip });
        }
    }

    /// Returns the items of the ConfigMaps, Secrets and PVCs that the workload uses.
    pub fn chips(
        &self,
        world: &World,
        workload: &Workload<'_>,
        references: &References,
    ) -> Vec<Item> {
        let declared =
            references.uses.iter().map(|usage| (usage.kind, usage.name.clone(), usage.is_optional));
        let claims = claims_of_replicas(world, workload);
        let claims = claims.into_iter().map(|name| ("PersistentVolumeClaim", name, true));

        let mut chips = Vec::new();
        for (kind, name, is_optional) in declared.chain(claims) {
            let key = Key::new(workload.id.key.namespace.clone(), name);
            let object = world.object(kind, &key);
            let claim = object.and_then(|object| object.get::<PersistentVolumeClaim>());
            let status = match claim.map(|claim| claim.status.phase.as_str()) {
                Some("Pending") => state(StatusIcon::Pending, "Pending"),
                Some("Lost") => state(StatusIcon::Failed, "Lost"),
                _ if object.is_some() => state(StatusIcon::Plain, ""),
                _ if is_optional => state(StatusIcon::Off, t!("map-optional-not-found")),
                _ => state(StatusIcon::Failed, t!("map-not-found")),
            };

            chips.push(Item {
                parent: Some(self.item.key.clone()),
                state: status,
                model: Model::Application(MapItem::Chip),
                ..item_of(world, kind, &key)
            });
        }
        chips
    }
}

/// Returns the existing PVCs that a StatefulSet's `volumeClaimTemplates` give its first replicas.
fn claims_of_replicas(world: &World, workload: &Workload<'_>) -> Vec<Str> {
    let Some(set) = workload.object.get::<StatefulSet>() else { return Vec::new() };
    let Key { namespace, name } = &workload.id.key;
    let first = set.spec.ordinals.as_ref().map_or(0, |ordinals| ordinals.start.max(0) as u32);
    let ordinals = (first..).take((workload.desired as usize).min(CHIPS_MAX));

    let names = ordinals.flat_map(|ordinal| {
        let templates = set.spec.volume_claim_templates.iter();
        templates.map(move |claim| Str::from(format!("{}-{name}-{ordinal}", claim.metadata.name)))
    });
    let exists = |name: &Str| {
        world.get::<PersistentVolumeClaim>(&Key::new(namespace.clone(), name.clone())).is_some()
    };
    names.filter(exists).collect()
}
