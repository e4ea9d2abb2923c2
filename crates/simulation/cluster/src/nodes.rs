//! The machines of the cluster's nodes: their kubelet processes and their power.

use base::{BTreeMap, BTreeSet, Str};

use crate::process::Pid;

/// All machines that run a kubelet, whether or not they have a Node object.
#[derive(Clone, Default)]
pub(crate) struct Nodes {
    kubelets: BTreeMap<Str, Pid>,
    powered_off: BTreeSet<Str>,
    /// The process slots of terminated nodes, for reuse by new nodes.
    free_slots: Vec<Pid>,
}

impl Nodes {
    /// Returns the process ID of a node's kubelet.
    pub fn pid(&self, node: &str) -> Option<Pid> {
        self.kubelets.get(node).copied()
    }

    pub fn contains(&self, node: &str) -> bool {
        self.kubelets.contains_key(node)
    }

    pub fn len(&self) -> usize {
        self.kubelets.len()
    }

    /// Returns the names of the nodes, in order.
    pub fn names(&self) -> impl Iterator<Item = &Str> {
        self.kubelets.keys()
    }

    /// Returns each node's name and the process ID of its kubelet, ordered by name.
    pub fn iter(&self) -> impl Iterator<Item = (&Str, Pid)> {
        self.kubelets.iter().map(|(node, pid)| (node, *pid))
    }

    pub fn insert(&mut self, node: Str, kubelet: Pid) {
        self.kubelets.insert(node, kubelet);
    }

    /// Removes a terminated node. Returns its kubelet's process slot, which is now free.
    pub fn remove(&mut self, node: &Str) -> Option<Pid> {
        self.powered_off.remove(node);
        let pid = self.kubelets.remove(node)?;
        self.free_slots.push(pid);
        Some(pid)
    }

    /// Takes the process slot of a terminated node, if there is one.
    pub fn take_free_slot(&mut self) -> Option<Pid> {
        self.free_slots.pop()
    }

    /// Returns `false` only for a node that is powered off.
    pub fn has_power(&self, node: &str) -> bool {
        !self.powered_off.contains(node)
    }

    pub fn power_off(&mut self, node: &Str) {
        self.powered_off.insert(node.clone());
    }

    /// Powers on a node. Returns whether it was off.
    pub fn power_on(&mut self, node: &Str) -> bool {
        self.powered_off.remove(node)
    }
}
