//! Nominated Pods: Pods that are waiting for preemption to free resources on a node.
//!
//! Upstream: `pkg/scheduler/backend/queue/nominator.go`.

use api::core::v1::Pod;
use api::object::Key;

use crate::cache::{Cache, Placed};

/// A Pod nominated to a node.
#[derive(Clone, Debug)]
pub struct Nominee {
    /// The Pod.
    pub key: Key,
    /// The cache entry that the Pod would have on the node.
    pub placed: Placed,
}

impl Cache {
    /// Nominates a Pod to a node. An empty name clears the nomination.
    pub fn nominate(&mut self, pod: &Pod, node: &str) {
        let key = Key::of(&pod.metadata);
        let id = self.by_name.get(node).copied();
        if id.is_some() && self.nominated.get(&key).copied() == id {
            return;
        }

        self.withdraw(&key);
        if let Some(id) = id {
            let placed = self.as_placed(pod);
            self.nominees.entry(id).or_default().push(Nominee { key: key.clone(), placed });
            self.nominated.insert(key, id);
        }
    }

    /// Clears a Pod's nomination.
    pub fn withdraw(&mut self, key: &Key) {
        let Some(id) = self.nominated.remove(key) else { return };
        if let Some(nominees) = self.nominees.get_mut(&id) {
            nominees.retain(|nominee| nominee.key != *key);
            if nominees.is_empty() {
                self.nominees.remove(&id);
            }
        }
    }
}
