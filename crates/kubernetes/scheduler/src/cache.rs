//! The scheduler cache and snapshot: nodes, and Pods grouped into equivalence classes.
//!
//! Pods with the same namespace, labels and spec form a class. Topology spread and Pod affinity
//! match each class once and multiply by its Pod count. Cached per-node results are invalidated by
//! generation, and cached Pod counts are updated from the log of [`Move`]s.
//!
//! Upstream: `pkg/scheduler/backend/cache/cache.go`.

use std::cell::RefCell;
use std::hash::BuildHasher as _;
use std::sync::Arc;

use api::core::v1::{Namespace, Node, Pod, PodSpec};
use api::object::Key;
use api::{Map, PlacedSpec};
use base::{BTreeMap, BTreeSet, HashMap, ShardedMap, Str};

use crate::needs::{Requirements, Terms};
use crate::nominees::Nominee;
use crate::topology::Domains;
use crate::volumes::{self, Volumes};
use client::resources::Resources;

/// An index into [`Cache::nodes`].
pub type NodeId = u32;
/// An index into [`Cache::classes`].
pub type ClassId = u32;

/// A node as the plugins see it.
#[derive(Clone, Debug)]
pub struct NodeInfo {
    /// The node's name.
    pub name: Str,
    /// The Node object, or `None` if the node is known only from its Pods.
    pub node: Option<Arc<Node>>,
    /// The node's allocatable resources.
    pub allocatable: Resources,
    /// The maximum number of Pods.
    pub pods_max: i64,
    /// The total requests of the node's Pods.
    pub requested: Resources,
    /// The total CPU requests, with scoring defaults for missing ones.
    pub assumed_cpu: i64,
    /// The total memory requests, with scoring defaults for missing ones.
    pub assumed_memory: i64,
    /// The Pods on the node.
    pub pods: BTreeMap<Key, Placed>,
    /// Host ports in use, with how many Pods use each.
    pub ports: BTreeMap<(Str, Str, i32), u32>,
    /// The sizes of the node's images, by name.
    pub images: BTreeMap<Str, i64>,
}

/// A Pod on a node.
#[derive(Clone, Debug)]
pub struct Placed {
    /// The Pod's equivalence class.
    pub class: ClassId,
    /// Whether the Pod is being deleted.
    pub terminating: bool,
    /// Whether the Pod is being deleted by preemption.
    pub preempted: bool,
    /// The Pod's priority.
    pub priority: i32,
    /// The Pod's UID.
    pub uid: Str,
    /// The start time in microseconds. Pods that haven't started sort later.
    pub start: i64,
}

/// An equivalence class: Pods that the scheduler treats identically.
#[derive(Clone, Debug)]
pub struct Class {
    /// The Pods' namespace.
    pub namespace: Str,
    /// The Pods' labels.
    pub labels: Map<Str>,
    /// The Pods' scheduling requirements.
    pub needs: Arc<Requirements>,
    /// The Pods' affinity and anti-affinity terms.
    pub terms: Arc<Terms>,
    /// The Pod counts per node: total, and not terminating.
    pub on_node: BTreeMap<NodeId, (u32, u32)>,
}

/// A log entry for a Pod added to or removed from a node.
#[derive(Clone, Copy, Debug)]
pub struct Move {
    /// The Pod's equivalence class.
    pub class: ClassId,
    /// The node.
    pub node: NodeId,
    /// The change in the total Pod count: 1 or -1.
    pub all: i64,
    /// The change in the count of Pods that aren't terminating.
    pub live: i64,
}

/// The cluster state that the plugins read.
#[derive(Clone, Debug, Default)]
pub struct Cache {
    /// The nodes. A removed node's slot is reused.
    pub nodes: Vec<NodeInfo>,
    /// Each node's generation, which changes whenever the node or its Pods do.
    pub generations: Vec<u64>,
    /// Nodes by name.
    pub by_name: BTreeMap<Str, NodeId>,
    /// The Pod equivalence classes.
    pub classes: Vec<Class>,
    /// Labels of namespaces.
    pub namespaces: BTreeMap<Str, Map<Str>>,
    /// The order in which nodes are evaluated, round-robin across zones. Includes only nodes with a
    /// Node object. Updated by [`Cache::refresh`].
    pub order: Vec<NodeId>,
    /// Classes with required anti-affinity that have Pods.
    pub anti_affine: BTreeSet<ClassId>,
    /// Classes with any Pod affinity, required or preferred, that have Pods.
    pub affine: BTreeSet<ClassId>,
    /// How many nodes hold an image.
    pub image_nodes: HashMap<Str, u32>,
    /// A version that changes with the set of nodes, their labels and taints, and namespace labels.
    pub topology: u64,
    /// A version that changes when classes are renumbered.
    pub numbering: u64,
    /// Nominated Pods, by node.
    pub nominees: BTreeMap<NodeId, Vec<Nominee>>,
    /// PVCs, PVs and related storage objects.
    pub volumes: Volumes,
    /// Devices and the claims for them.
    pub devices: crate::devices::Devices,
    /// The number of scheduled Pods that use each PVC.
    pub claim_users: HashMap<Key, u32>,
    /// The number of scheduled Pods at each priority.
    pub priorities: BTreeMap<i32, u32>,
    pub(crate) domains: RefCell<HashMap<Str, Arc<Domains>>>,
    pub(crate) nominated: HashMap<Key, NodeId>,
    generation: u64,
    order_is_stale: bool,
    moves: Vec<Move>,
    moves_before: u64,
    free: Vec<NodeId>,
    class_ids: HashMap<u64, Vec<ClassId>>,
    needs: HashMap<usize, Arc<Requirements>>,
    node_by_pod: ShardedMap<Key, NodeId>,
    classes_max: usize,
}

/// The maximum length of the move log.
const MOVES_MAX: usize = 1 << 16;
/// Empty classes are dropped once there are more classes than this.
const CLASSES_MAX: usize = 4_096;

/// The changes to a node that affect scheduling.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeChange {
    /// The node was added.
    pub added: bool,
    /// The labels changed.
    pub labels: bool,
    /// The taints or `spec.unschedulable` changed.
    pub taints: bool,
    /// The allocatable resources changed.
    pub allocatable: bool,
    /// The images changed.
    pub images: bool,
}

impl NodeChange {
    /// Whether anything changed.
    pub fn any(self) -> bool {
        self != NodeChange::default()
    }

    fn between(old: Option<&Node>, new: &Node) -> NodeChange {
        let Some(old) = old else {
            return NodeChange {
                added: true,
                labels: true,
                taints: true,
                allocatable: true,
                images: true,
            };
        };

        NodeChange {
            added: false,
            labels: old.metadata.labels != new.metadata.labels,
            taints: old.spec.taints != new.spec.taints
                || old.spec.unschedulable != new.spec.unschedulable,
            allocatable: old.status.allocatable != new.status.allocatable,
            images: old.status.images != new.status.images,
        }
    }
}

impl Cache {
    /// Returns a spec's scheduling requirements, computed once per spec.
    pub fn needs_of(&mut self, spec: &Arc<PodSpec>) -> Arc<Requirements> {
        // The address identifies the spec as long as `Requirements` keeps it alive.
        let address = Arc::as_ptr(spec) as usize;
        self.needs.entry(address).or_insert_with(|| Arc::new(Requirements::of(spec))).clone()
    }

    /// The class of a Pod.
    pub fn class_of(&mut self, namespace: &Str, labels: &Map<Str>, spec: &PlacedSpec) -> ClassId {
        let address = Arc::as_ptr(spec.shared()) as usize;
        let hash = self.class_ids.hasher().hash_one((address, namespace, labels));

        let classes = &self.classes;
        let is_match = |id: &&ClassId| {
            let class = &classes[**id as usize];
            Arc::as_ptr(&class.needs.spec) as usize == address
                && class.namespace == *namespace
                && class.labels == *labels
        };
        if let Some(id) = self.class_ids.get(&hash).and_then(|ids| ids.iter().find(is_match)) {
            return *id;
        }

        let needs = self.needs_of(spec.shared());
        let id = self.classes.len() as ClassId;
        let terms = needs.terms_for(labels);
        let namespace = namespace.clone();
        let labels = labels.clone();
        self.classes.push(Class { namespace, labels, needs, terms, on_node: BTreeMap::new() });
        self.class_ids.entry(hash).or_default().push(id);
        id
    }

    /// Returns the cache's generation, which changes whenever any node or its Pods do.
    pub fn generation(&self) -> u64 {
        self.generation
    }

    fn touch(&mut self, id: NodeId) {
        self.generation += 1;
        self.generations[id as usize] = self.generation;
    }

    fn invalidate_topology(&mut self) {
        self.topology += 1;
        self.domains.borrow_mut().clear();
    }

    /// Returns the node's ID, allocating one if the node is new.
    fn node_id(&mut self, name: &Str) -> NodeId {
        if let Some(id) = self.by_name.get(name) {
            return *id;
        }

        let info = NodeInfo {
            name: name.clone(),
            node: None,
            allocatable: Resources::default(),
            pods_max: 0,
            requested: Resources::default(),
            assumed_cpu: 0,
            assumed_memory: 0,
            pods: BTreeMap::new(),
            ports: BTreeMap::new(),
            images: BTreeMap::new(),
        };

        let id = match self.free.pop() {
            Some(id) => {
                self.nodes[id as usize] = info;
                id
            }
            None => {
                self.nodes.push(info);
                self.generations.push(0);
                (self.nodes.len() - 1) as NodeId
            }
        };
        self.touch(id);
        self.by_name.insert(name.clone(), id);
        id
    }

    /// Adds or changes a node.
    pub fn set_node(&mut self, node: Arc<Node>) -> NodeChange {
        let id = self.node_id(&node.metadata.name);
        let before = self.nodes[id as usize].node.clone();
        let change = NodeChange::between(before.as_deref(), &node);

        if change.images {
            let mut images = BTreeMap::new();
            for image in &node.status.images {
                for name in &image.names {
                    images.insert(name.clone(), image.size_bytes.unwrap_or(0));
                }
            }
            self.count_images(&images, 1);
            let old = std::mem::replace(&mut self.nodes[id as usize].images, images);
            self.count_images(&old, -1);
        }

        let info = &mut self.nodes[id as usize];
        if change.allocatable {
            info.allocatable = Resources::of(&node.status.allocatable);
            info.pods_max =
                node.status.allocatable.get("pods").map_or(0, |quantity| quantity.value());
        }

        self.order_is_stale |= before.as_ref().is_none_or(|old| zone_of(old) != zone_of(&node));
        info.node = Some(node);

        // A mere heartbeat leaves the cached results valid.
        if change.any() {
            self.touch(id);
        }
        if change.labels || change.taints {
            self.invalidate_topology();
        }
        change
    }

    /// Removes a node. Its remaining Pods stay in the cache.
    pub fn remove_node(&mut self, name: &str) {
        let Some(id) = self.by_name.get(name).copied() else { return };
        let images = std::mem::take(&mut self.nodes[id as usize].images);
        self.count_images(&images, -1);
        self.nodes[id as usize].node = None;
        for nominee in self.nominees.remove(&id).unwrap_or_default() {
            self.nominated.remove(&nominee.key);
        }

        self.touch(id);
        self.invalidate_topology();
        self.order_is_stale = true;
        self.forget_if_empty(id);
    }

    fn forget_if_empty(&mut self, id: NodeId) {
        let info = &self.nodes[id as usize];
        if info.node.is_none() && info.pods.is_empty() {
            let name = info.name.clone();
            self.by_name.remove(&name);
            self.free.push(id);
        }
    }

    fn count_images(&mut self, images: &BTreeMap<Str, i64>, by: i64) {
        for name in images.keys() {
            let count = self.image_nodes.entry(name.clone()).or_default();
            *count = (i64::from(*count) + by).max(0) as u32;
        }
    }

    /// Updates the node order and drops empty classes. If [`Cache::numbering`] changes, earlier
    /// class IDs are invalid.
    pub fn refresh(&mut self) {
        if std::mem::take(&mut self.order_is_stale) {
            let mut zones: BTreeMap<String, Vec<NodeId>> = BTreeMap::new();
            for id in self.by_name.values() {
                if let Some(node) = &self.nodes[*id as usize].node {
                    zones.entry(zone_of(node)).or_default().push(*id);
                }
            }

            // Alternate between zones, so that a cycle that stops early has sampled them evenly.
            let longest = zones.values().map(Vec::len).max().unwrap_or(0);
            self.order = (0..longest)
                .flat_map(|i| zones.values().filter_map(move |ids| ids.get(i).copied()))
                .collect();
        }

        if self.classes.len() >= self.classes_max.max(CLASSES_MAX) {
            self.compact();
            self.classes_max = self.classes.len() * 2;
        }
    }

    /// Renumbers the classes, dropping the empty ones.
    pub(crate) fn compact(&mut self) {
        let mut used: BTreeSet<ClassId> =
            self.nominees.values().flatten().map(|nominee| nominee.placed.class).collect();
        used.extend(
            (0..self.classes.len() as u32)
                .filter(|id| !self.classes[*id as usize].on_node.is_empty()),
        );

        let new_ids: HashMap<ClassId, ClassId> =
            used.iter().enumerate().map(|(new, old)| (*old, new as ClassId)).collect();
        for (id, class) in std::mem::take(&mut self.classes).into_iter().enumerate() {
            if used.contains(&(id as ClassId)) {
                self.classes.push(class);
            }
        }

        for placed in self.nodes.iter_mut().flat_map(|info| info.pods.values_mut()) {
            placed.class = new_ids[&placed.class];
        }
        for nominee in self.nominees.values_mut().flatten() {
            nominee.placed.class = new_ids[&nominee.placed.class];
        }
        for set in [&mut self.anti_affine, &mut self.affine] {
            *set = set.iter().map(|id| new_ids[id]).collect();
        }

        self.class_ids.clear();
        for (id, class) in self.classes.iter().enumerate() {
            let address = Arc::as_ptr(&class.needs.spec) as usize;
            let hash = self.class_ids.hasher().hash_one((address, &class.namespace, &class.labels));
            self.class_ids.entry(hash).or_default().push(id as ClassId);
        }

        self.needs.clear();
        for class in &self.classes {
            self.needs.insert(Arc::as_ptr(&class.needs.spec) as usize, class.needs.clone());
        }

        // The log holds old class IDs. Skipping a sequence number makes every reader start over.
        self.moves_before += self.moves.len() as u64 + 1;
        self.moves.clear();
        self.numbering += 1;
    }

    /// The node a known Pod is on.
    pub fn node_of_pod(&self, key: &Key) -> Option<NodeId> {
        self.node_by_pod.get(key).copied()
    }

    /// Adds or updates a Pod on a node. Returns `true` if it is new there or its class changed.
    pub fn place(&mut self, pod: &Pod, node: &Str) -> bool {
        let key = Key::of(&pod.metadata);
        let placed = self.as_placed(pod);
        let current = self.node_by_pod.get(&key).copied();
        let is_same_node = |id: &NodeId| self.nodes[*id as usize].name == *node;
        let id = current.filter(is_same_node).unwrap_or_else(|| self.node_id(node));

        // An update in place keeps the node's generation, and with it the cached results.
        if current == Some(id)
            && let Some(existing) = self.nodes[id as usize].pods.get_mut(&key)
            && existing.class == placed.class
            && existing.terminating == placed.terminating
        {
            let old = existing.priority;
            let new = placed.priority;
            *existing = placed;
            if old != new {
                self.forget_priority(old);
                *self.priorities.entry(new).or_default() += 1;
            }
            return false;
        }

        let previous = self.take(&key);
        if let Some((before, _)) = previous
            && before != id
        {
            self.forget_if_empty(before);
        }
        let is_unchanged =
            previous.is_some_and(|(before, old)| before == id && old.class == placed.class);
        self.put(key, id, placed);
        !is_unchanged
    }

    /// Builds the cache entry for a Pod.
    pub fn as_placed(&mut self, pod: &Pod) -> Placed {
        let terminating = pod.metadata.deletion_timestamp.is_some();
        let by_scheduler = |condition: &api::core::v1::PodCondition| {
            condition.type_ == "DisruptionTarget"
                && condition.status == "True"
                && condition.reason == "PreemptionByScheduler"
        };
        Placed {
            class: self.class_of(&pod.metadata.namespace, &pod.metadata.labels, &pod.spec),
            terminating,
            preempted: terminating && pod.status.conditions.iter().any(by_scheduler),
            priority: pod.spec.priority.unwrap_or(0),
            uid: pod.metadata.uid.clone(),
            start: pod.status.start_time.map_or(i64::MAX, |time| time.instant().0),
        }
    }

    /// Permanently removes a Pod. Returns its node and cache entry.
    pub fn remove_pod(&mut self, key: &Key) -> Option<(NodeId, Placed)> {
        let (id, placed) = self.take(key)?;
        self.forget_if_empty(id);
        Some((id, placed))
    }

    /// Puts a Pod on a node.
    pub fn put(&mut self, key: Key, id: NodeId, placed: Placed) {
        let class = &mut self.classes[placed.class as usize];
        let needs = class.needs.clone();
        let counts = class.on_node.entry(id).or_default();
        counts.0 += 1;
        counts.1 += u32::from(!placed.terminating);
        if needs.has_anti_affinity() {
            self.anti_affine.insert(placed.class);
        }
        if needs.has_pod_affinity() {
            self.affine.insert(placed.class);
        }

        let info = &mut self.nodes[id as usize];
        info.requested.add(&needs.requests);
        info.assumed_cpu += needs.assumed.cpu;
        info.assumed_memory += needs.assumed.memory;
        for port in &needs.ports {
            *info.ports.entry(port.clone()).or_default() += 1;
        }
        if needs.has_volumes {
            for claim in volumes::claims_of(&key, &needs.spec) {
                *self.claim_users.entry(claim).or_default() += 1;
            }
        }

        *self.priorities.entry(placed.priority).or_default() += 1;
        self.log(placed.class, id, 1, !placed.terminating);
        self.nodes[id as usize].pods.insert(key.clone(), placed);
        self.node_by_pod.insert(key, id);
        self.touch(id);
    }

    /// Takes a Pod off its node.
    pub fn take(&mut self, key: &Key) -> Option<(NodeId, Placed)> {
        let id = self.node_by_pod.remove(key)?;
        let info = &mut self.nodes[id as usize];
        let placed = info.pods.remove(key)?;
        let class = &mut self.classes[placed.class as usize];
        let needs = class.needs.clone();

        info.requested.sub(&needs.requests);
        info.assumed_cpu -= needs.assumed.cpu;
        info.assumed_memory -= needs.assumed.memory;
        for port in &needs.ports {
            if let Some(users) = info.ports.get_mut(port) {
                *users -= 1;
            }
        }
        if !needs.ports.is_empty() {
            info.ports.retain(|_, users| *users > 0);
        }

        if let Some(counts) = class.on_node.get_mut(&id) {
            counts.0 -= 1;
            counts.1 -= u32::from(!placed.terminating);
            if counts.0 == 0 {
                class.on_node.remove(&id);
            }
        }
        if class.on_node.is_empty() && needs.has_pod_affinity() {
            self.anti_affine.remove(&placed.class);
            self.affine.remove(&placed.class);
        }

        if needs.has_volumes {
            for claim in volumes::claims_of(key, &needs.spec) {
                if let Some(users) = self.claim_users.get_mut(&claim) {
                    *users -= 1;
                    if *users == 0 {
                        self.claim_users.remove(&claim);
                    }
                }
            }
        }

        self.forget_priority(placed.priority);
        self.log(placed.class, id, -1, !placed.terminating);
        self.touch(id);
        Some((id, placed))
    }

    fn forget_priority(&mut self, priority: i32) {
        if let Some(count) = self.priorities.get_mut(&priority) {
            *count -= 1;
            if *count == 0 {
                self.priorities.remove(&priority);
            }
        }
    }

    fn log(&mut self, class: ClassId, node: NodeId, by: i64, live: bool) {
        if self.moves.len() >= MOVES_MAX {
            self.moves.drain(..MOVES_MAX / 2);
            self.moves_before += MOVES_MAX as u64 / 2;
        }
        self.moves.push(Move { class, node, all: by, live: by * i64::from(live) });
    }

    /// Returns the sequence number of the next move.
    pub fn moves_end(&self) -> u64 {
        self.moves_before + self.moves.len() as u64
    }

    /// Returns the moves since sequence number `seen`, or `None` if there are too many or they were
    /// discarded.
    pub fn moves_since(&self, seen: u64) -> Option<&[Move]> {
        let at = seen.checked_sub(self.moves_before)? as usize;
        self.moves.get(at..).filter(|moves| moves.len() <= MOVES_MAX / 4)
    }

    /// Stores a namespace's labels. Returns `true` if they changed.
    pub fn set_namespace(&mut self, namespace: &Namespace) -> bool {
        let labels = namespace.metadata.labels.clone();
        let name = namespace.metadata.name.clone();
        let changed = self.namespaces.insert(name, labels.clone()).as_ref() != Some(&labels);
        if changed {
            self.invalidate_topology();
        }
        changed
    }

    /// Forgets a namespace; true if it was known.
    pub fn remove_namespace(&mut self, name: &str) -> bool {
        let was_known = self.namespaces.remove(name).is_some();
        self.invalidate_topology();
        was_known
    }

    /// Returns a node's labels, or `None` if it has no Node object.
    pub fn labels(&self, id: NodeId) -> Option<&Map<Str>> {
        self.nodes[id as usize].node.as_ref().map(|node| &node.metadata.labels)
    }
}

/// Returns a key that combines a node's region and zone.
fn zone_of(node: &Node) -> String {
    let label = |key: &str| node.metadata.labels.text(key).unwrap_or("");
    format!("{}\0{}", label("topology.kubernetes.io/region"), label("topology.kubernetes.io/zone"))
}
