//! What the cells need to know of every pod, kept from change to change: a picture of the nodes looks at no pod.

use api::core::v1::Pod;
use api::object::Key;
use base::{BTreeMap, BTreeSet, HashMap, Instant, Str};
use protocol::StatusIcon;

use crate::diagrams::Subject;
use crate::diagrams::node_resources::{bytes, milli};
use crate::status::pod_state;
use crate::world::{Touched, World};

/// All pods, and what they add up to on each node.
#[derive(Default)]
pub struct Census {
    /// By namespace and name.
    pub pods: BTreeMap<Key, Counted>,
    loads: HashMap<Str, Load>,
    /// The pods that have changed since; none before the first count.
    changed: Option<BTreeSet<Key>>,
    /// That of a node without pods.
    nothing: Load,
}

/// A pod as it was counted.
#[derive(Clone)]
pub struct Counted {
    /// The name of its workload; empty where it has none.
    pub owner: Str,
    /// Its status.
    pub mark: StatusIcon,
    /// When it was made.
    pub born: Option<Instant>,
    /// Thousandths of a core and bytes that it asks for.
    pub asks: [u64; 2],
    node: Str,
}

/// What is on a node.
#[derive(Default)]
pub struct Load {
    /// Its pods.
    pub pods: BTreeSet<Key>,
    /// Thousandths of a core and bytes that they ask for; wide, for a pod may ask for anything.
    pub asks: [i128; 2],
    /// How many of them start or stop.
    pub moving: i32,
    /// How many of them fail again and again.
    pub failing: i32,
}

impl Census {
    /// Hears of a change.
    pub fn touched(&mut self, touched: &Touched) {
        if let Some(changed) = self.changed.as_mut().filter(|_| touched.kind == "Pod") {
            changed.insert(touched.key.clone());
        }
    }

    /// Counts what has changed.
    pub fn count(&mut self, world: &World) {
        let changed = self.changed.replace(BTreeSet::new());
        for key in changed.unwrap_or_else(|| world.keys("Pod").cloned().collect()) {
            if let Some(old) = self.pods.remove(&key) {
                let load = self.weigh(&old, -1);
                load.pods.remove(&key);
                if load.pods.is_empty() {
                    self.loads.remove(&old.node);
                }
            }
            if let Some(new) = world.get::<Pod>(&key).map(|pod| Counted::of(world, &key, pod)) {
                self.weigh(&new, 1).pods.insert(key.clone());
                self.pods.insert(key, new);
            }
        }
    }

    /// What is on a node.
    pub fn load(&self, node: &Str) -> &Load {
        self.loads.get(node).unwrap_or(&self.nothing)
    }

    /// On how many nodes pods fail.
    pub fn failing(&self) -> usize {
        self.loads.values().filter(|load| load.failing > 0).count()
    }

    fn weigh(&mut self, pod: &Counted, sign: i32) -> &mut Load {
        let load = self.loads.entry(pod.node.clone()).or_default();
        match pod.mark {
            // One that has ended takes no room.
            StatusIcon::Succeeded | StatusIcon::Failed => return load,
            StatusIcon::Creating | StatusIcon::Terminating => load.moving += sign,
            StatusIcon::CrashLoop => load.failing += sign,
            _ => {}
        }
        for (sum, ask) in load.asks.iter_mut().zip(pod.asks) {
            *sum += i128::from(sign) * i128::from(ask);
        }
        load
    }
}

impl Counted {
    fn of(world: &World, key: &Key, pod: &Pod) -> Counted {
        let (requests, _) = api::quota::pod_totals(&pod.spec);
        let owner = world.controller(&Subject { kind: "Pod", key: key.clone() });
        let workload = owner.map(|owner| world.controller(&owner).unwrap_or(owner));
        Counted {
            owner: workload.map(|workload| workload.key.name).unwrap_or_default(),
            mark: pod_state(pod).mark,
            born: pod.metadata.creation_timestamp.map(|at| at.instant()),
            asks: [requests.get("cpu").map_or(0, milli), requests.get("memory").map_or(0, bytes)],
            node: pod.spec.node_name.clone(),
        }
    }
}
