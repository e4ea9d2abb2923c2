//! Incrementally maintained Pod statistics, so that drawing the node grid never scans Pods.

use api::core::v1::Pod;
use api::object::Key;
use base::{BTreeMap, BTreeSet, HashMap, Instant, Str};
use diagnosis::verdict::{PodCounts, PodState};

use crate::diagrams::Subject;
use crate::diagrams::node_resources::{bytes, milli};
use crate::world::{ChangedObject, World};

/// A record of every Pod, and the totals for each node.
#[derive(Default)]
pub struct PodStats {
    /// The Pods, by namespace and name.
    pub pods: BTreeMap<Key, PodRecord>,
    /// The number of Pods in each state.
    pub counts: PodCounts,
    loads: HashMap<Str, Load>,
    /// The Pods changed since the last update. `None` before the first update.
    changed: Option<BTreeSet<Key>>,
    /// The totals of a node without Pods.
    empty_load: Load,
}

/// The properties of a Pod that the grid uses.
#[derive(Clone)]
pub struct PodRecord {
    /// The name of the Pod's workload. Empty if it has none.
    pub owner: Str,
    /// The Pod's state.
    pub state: PodState,
    /// The creation time.
    pub created: Option<Instant>,
    /// The CPU request in millicores.
    pub cpu: u64,
    /// The memory request in bytes.
    pub memory: u64,
    node: Str,
}

/// The totals for one node.
#[derive(Default)]
pub struct Load {
    /// The Pods on the node.
    pub pods: BTreeSet<Key>,
    /// The sum of the CPU requests in millicores. It's wide, because requests can be arbitrarily
    /// large.
    pub cpu: i128,
    /// The sum of the memory requests in bytes.
    pub memory: i128,
    /// The number of Pods that are starting or terminating.
    pub changing: i32,
    /// The number of Pods that are failing repeatedly.
    pub failing: i32,
}

impl PodStats {
    /// Marks a changed Pod for the next update.
    pub fn touched(&mut self, touched: &ChangedObject) {
        if touched.kind == "Pod"
            && let Some(changed) = &mut self.changed
        {
            changed.insert(touched.key.clone());
        }
    }

    /// Updates the statistics for the changed Pods.
    pub fn count(&mut self, world: &World) {
        let changed = self.changed.replace(BTreeSet::new());
        for key in changed.unwrap_or_else(|| world.keys("Pod").cloned().collect()) {
            if let Some(old) = self.pods.remove(&key) {
                self.counts.remove(old.state);
                let load = self.add_to_load(&old, -1);
                load.pods.remove(&key);
                if load.pods.is_empty() {
                    self.loads.remove(&old.node);
                }
            }
            if let Some(new) = world.get::<Pod>(&key).map(|pod| PodRecord::of(world, &key, pod)) {
                self.counts.add(new.state);
                self.add_to_load(&new, 1).pods.insert(key.clone());
                self.pods.insert(key, new);
            }
        }
    }

    /// Returns the totals for a node.
    pub fn load(&self, node: &Str) -> &Load {
        self.loads.get(node).unwrap_or(&self.empty_load)
    }

    /// Adds a Pod to its node's totals, or subtracts it if `sign` is -1. Returns the totals.
    fn add_to_load(&mut self, pod: &PodRecord, sign: i32) -> &mut Load {
        let load = self.loads.entry(pod.node.clone()).or_default();
        match pod.state {
            // A finished Pod no longer reserves resources.
            PodState::Succeeded | PodState::Failed => return load,
            PodState::Creating | PodState::Terminating => load.changing += sign,
            PodState::Failing => load.failing += sign,
            _ => {}
        }
        load.cpu += i128::from(sign) * i128::from(pod.cpu);
        load.memory += i128::from(sign) * i128::from(pod.memory);
        load
    }
}

impl PodRecord {
    fn of(world: &World, key: &Key, pod: &Pod) -> PodRecord {
        let (requests, _) = api::quota::pod_totals(&pod.spec);
        let owner = world.controller(&Subject { kind: "Pod", key: key.clone() });
        let workload = owner.map(|owner| world.controller(&owner).unwrap_or(owner));
        PodRecord {
            owner: workload.map(|workload| workload.key.name).unwrap_or_default(),
            state: PodState::of(pod),
            created: pod.metadata.creation_timestamp.map(|at| at.instant()),
            cpu: requests.get("cpu").map_or(0, milli),
            memory: requests.get("memory").map_or(0, bytes),
            node: pod.spec.node_name.clone(),
        }
    }
}
