//! What a node uses of its CPUs, memory and disk. The kubelet and the node's tools both report it.
//!
//! Known deviations:
//! - The operating system and the node's services use a fixed share of the memory. There is no page cache.

use api::core::v1::Volume;
use base::Instant;
use shell::files::Tree;

use super::derived_files::is_derived;
use super::{HOST, Machine};
use crate::container::{Container, Sandbox};

/// The system uses the node's memory divided by this number.
const SYSTEM_MEMORY_DIVISOR: i64 = 24;

/// A node's capacity and usage at one time.
#[derive(Clone, Copy, Debug)]
pub struct NodeUsage {
    /// The CPU capacity.
    pub millicores: i64,
    /// What the containers have used of it in the last seconds.
    pub millicores_used: i64,
    /// The memory capacity.
    pub memory_bytes: i64,
    /// The working set of the system and all containers.
    pub memory_bytes_used: i64,
    /// The size of the root filesystem.
    pub disk_bytes: i64,
    /// What is left of it, which eviction compares with its threshold.
    pub disk_bytes_free: i64,
    /// When the node booted.
    pub booted: Instant,
}

/// Returns the bytes of memory that the system uses on a node with this capacity.
pub fn system_memory(capacity: i64) -> i64 {
    capacity / SYSTEM_MEMORY_DIVISOR
}

impl Machine {
    /// Returns the bytes of memory in use on a node with this capacity.
    pub fn memory_used(&self, capacity: i64) -> i64 {
        let containers = self.pods.values().flat_map(Sandbox::running_containers);
        system_memory(capacity) + containers.map(Container::memory_used).sum::<i64>()
    }

    /// Returns the millicores that the containers have used in the last seconds.
    pub fn cpu_used(&self, now: Instant) -> i64 {
        let containers = self.pods.values().flat_map(Sandbox::running_containers);
        containers.map(|container| container.recent_cpu(now, self.cpu_level)).sum()
    }

    /// Returns the bytes that logins and `hostPath` volumes have written to the node's filesystem.
    pub fn written_bytes(&self) -> i64 {
        if !self.compat.has(compat::Change::VolumeFields) {
            return 0;
        }
        let Some(tree) = self.disks.get(HOST) else { return 0 };

        // The files that a node starts with have no time, and belong to the system's share.
        let written = tree
            .iter()
            .filter(|(key, node)| node.time != Instant(0) && !node.is_dir() && !is_derived(key));
        written.map(|(_, node)| node.size() as i64).fold(0, i64::saturating_add)
    }
}

impl Sandbox {
    /// Returns the containers that are running.
    pub fn running_containers(&self) -> impl Iterator<Item = &Container> {
        let containers = self.slots.iter().filter_map(|slot| slot.current.as_deref());
        containers.filter(|container| container.running())
    }

    /// Returns the `emptyDir` volumes that are on the node's disk, each with its files.
    pub fn empty_dirs(&self) -> impl Iterator<Item = (&Volume, &Tree)> {
        let specs = self.cgroup_spec.iter().flat_map(|pod| pod.volumes.iter());
        let volumes = specs.zip(self.volumes.iter().map(|tree| &**tree));
        volumes.filter(|(spec, _)| spec.empty_dir.as_ref().is_some_and(|it| it.medium != "Memory"))
    }
}
