//! Lends the nodes' filesystems to the terminal's shells, and gives back what they change.
//!
//! While a process runs on a node, its copy also has the node's derived files, such as logs and `/proc`.
//! Their sizes account for the images and Pods, so a write fails when the node's disk is full.

use std::sync::Arc;

use base::{BTreeMap, Str, lit};
use runtime::machine::is_derived;
use shell::files::{Device, Mount, Root, SharedDisk, Tree, size};
use shell::{Files, Processes};

use crate::ClusterAccess;

/// The number of nodes that shells can use at once. The process table is full before that.
const SLOTS: usize = 40;
/// The directories of the control plane node that the terminal itself has, as in an exam.
const SHARED: [&str; 2] = ["/etc/kubernetes", "/var/lib"];

/// The node filesystems that shells use, by their index in [`Files::volumes`]. The first is always
/// the control plane node's.
#[derive(Clone, Default)]
pub(super) struct NodeMounts {
    slots: BTreeMap<usize, Slot>,
    /// The slot that was assigned last.
    last: usize,
}

#[derive(Clone)]
struct Slot {
    node: Str,
    /// The files as they were handed to the shells.
    files: Arc<Tree>,
    /// Whether a process was using the slot when the shells last blocked.
    is_held: bool,
    /// Whether `files` has the derived files.
    has_derived_files: bool,
}

/// The terminal's mounts, and the volumes with the files of the nodes in use.
pub(super) struct NodeVolumes {
    pub mounts: Vec<Mount>,
    pub volumes: Vec<Arc<Tree>>,
}

impl Slot {
    fn new(node: Str) -> Slot {
        Slot { node, files: Arc::default(), is_held: false, has_derived_files: false }
    }
}

impl NodeMounts {
    /// Frees the slots that no process uses.
    pub fn release(&mut self, processes: &Processes) {
        let roots = || processes.all().filter_map(|process| process.root.as_ref());
        self.slots.retain(|index, slot| {
            slot.is_held = roots().any(|root| root.mount.volume == *index);
            slot.is_held
        });
    }

    /// Returns the slot that a node has, or else the next free one.
    fn assign(&mut self, node: &Str) -> Option<usize> {
        if let Some((index, _)) = self.slots.iter().find(|(_, slot)| slot.node == *node) {
            return Some(*index);
        }

        let mut candidates = (self.last + 1..SLOTS).chain(1..=self.last);
        self.last =
            candidates.find(|index| self.slots.get(index).is_none_or(|slot| !slot.is_held))?;
        self.slots.insert(self.last, Slot::new(node.clone()));
        Some(self.last)
    }
}

/// Returns whether the terminal shares an absolute path with the control plane node.
pub(crate) fn is_shared(path: &str) -> bool {
    SHARED.iter().any(|shared| path.strip_prefix(shared).is_some_and(|rest| rest.starts_with('/')))
}

/// Returns the current files of the nodes in use.
pub(super) fn load(cluster: &mut dyn ClusterAccess) -> NodeVolumes {
    let node = cluster.control_plane_host().clone();
    let mut mounts = Vec::new();
    if cluster.has_static_control_plane() && cluster.has_node(&node) && cluster.has_power(&node) {
        let capacity = cluster.node_disk_room(&node);
        let device = Some(Arc::new(Device {
            name: lit!("/dev/vda1"),
            file_system: Some(lit!("ext4")),
            shared: shared_disk(cluster, &node),
        }));
        cluster.workstation_mut().node_mounts.slots.insert(0, Slot::new(node));
        for path in SHARED {
            mounts.push(Mount { device: device.clone(), ..mount(path, 0, capacity) });
        }
    }
    for slot in cluster.workstation_mut().node_mounts.slots.values_mut() {
        slot.has_derived_files = false;
    }

    let mut volumes = vec![Arc::default(); SLOTS];
    refresh(cluster, &mut volumes);
    NodeVolumes { mounts, volumes }
}

/// Returns the kubelet's figures for a node's disk, so that the terminal's `df` agrees with the node's.
fn shared_disk(cluster: &dyn ClusterAccess, node: &str) -> Option<SharedDisk> {
    let usage = cluster.node_usage(node)?;
    let files = cluster.node_files(node)?;
    let used_bytes = (usage.disk_bytes - usage.disk_bytes_free) as u64;
    let other_bytes = used_bytes.saturating_sub(size(&files));
    Some(SharedDisk { total_bytes: usage.disk_bytes as u64, other_bytes })
}

fn refresh(cluster: &mut dyn ClusterAccess, volumes: &mut [Arc<Tree>]) {
    let mut slots = std::mem::take(&mut cluster.workstation_mut().node_mounts.slots);
    for (index, slot) in &mut slots {
        if let Some(files) = cluster.node_files(&slot.node) {
            slot.files = files;
        }
        if slot.has_derived_files {
            cluster.catch_up_containers(&slot.node);
            cluster.add_derived_files(&slot.node, &mut slot.files);
        }
        volumes[*index] = slot.files.clone();
    }
    cluster.workstation_mut().node_mounts.slots = slots;
}

/// Gives the nodes the files that shells changed.
pub(super) fn store(cluster: &mut dyn ClusterAccess, volumes: &[Arc<Tree>]) {
    let mut changed = Vec::new();
    for (index, slot) in &mut cluster.workstation_mut().node_mounts.slots {
        if !Arc::ptr_eq(&slot.files, &volumes[*index]) {
            slot.files = volumes[*index].clone();
            changed.push(slot.clone());
        }
    }

    for mut slot in changed {
        if slot.has_derived_files {
            Arc::make_mut(&mut slot.files).retain(|key, _| !is_derived(key));
        }
        cluster.set_node_files(&slot.node, slot.files);
    }
}

/// Calls `act` while the nodes have the shells' latest files, and picks up what it changed.
pub(crate) fn with_stored_files<R>(
    cluster: &mut dyn ClusterAccess,
    files: &mut Files<'_>,
    act: impl FnOnce(&mut dyn ClusterAccess) -> R,
) -> R {
    store(cluster, files.volumes);
    let result = act(cluster);
    refresh(cluster, files.volumes);
    result
}

/// Returns the root directory for a login on a node, or `None` if too many nodes are in use.
pub(crate) fn log_in(
    cluster: &mut dyn ClusterAccess,
    files: &mut Files<'_>,
    node: Str,
) -> Option<Arc<Root>> {
    let slot = with_stored_files(cluster, files, |cluster| {
        let node_mounts = &mut cluster.workstation_mut().node_mounts;
        let index = node_mounts.assign(&node)?;
        node_mounts.slots.get_mut(&index)?.has_derived_files = true;
        Some(index)
    })?;
    let mount = mount("", slot, cluster.node_disk_room(&node));
    Some(Arc::new(Root { mount, hostname: node, is_login: true }))
}

/// Returns the node that a shell is logged in to.
pub(crate) fn login_node<'a>(files: &'a Files<'_>) -> Option<&'a Str> {
    files.root.as_ref().filter(|root| root.is_login).map(|root| &root.hostname)
}

/// Adds the derived files of the node that a shell is logged in to, unless it has them.
pub(super) fn derive_files(cluster: &mut dyn ClusterAccess, files: &mut Files<'_>) {
    let Some(root) = files.root.as_ref().filter(|root| root.is_login) else { return };

    let slot = cluster.workstation_mut().node_mounts.slots.get_mut(&root.mount.volume);
    if let Some(slot) = slot.filter(|slot| !slot.has_derived_files) {
        slot.has_derived_files = true;
        with_stored_files(cluster, files, |_| {});
    }
}

fn mount(path: &str, volume: usize, capacity: Option<u64>) -> Mount {
    let sub_path = path.trim_start_matches('/').into();
    Mount {
        path: path.into(),
        volume,
        sub_path,
        read_only: false,
        memory: false,
        capacity,
        device: None,
    }
}
