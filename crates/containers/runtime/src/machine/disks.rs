//! The disks that back Pod volumes. PersistentVolume disks belong to the cluster, so other nodes
//! can write to them.

use std::sync::Arc;

use api::core::v1::{NFSVolumeSource, PersistentVolume};
use base::{BTreeMap, Str};
use shell::files::{Mount, Tree, clean};

use super::Machine;
use crate::container::Sandbox;

/// The disk name of the node's host filesystem, which backs all `hostPath` volumes.
pub const HOST: &str = "host:";

/// Disk contents by disk name.
pub type Disks = BTreeMap<Str, Arc<Tree>>;

/// Returns the name of a PersistentVolume's disk. Volumes with the same source have the same disk.
pub fn disk_of(volume: &PersistentVolume) -> Str {
    match (&volume.spec.csi, &volume.spec.nfs) {
        (Some(csi), _) => format!("csi:{}:{}", csi.driver, csi.volume_handle).into(),
        (None, Some(nfs)) => share_of(nfs),
        (None, None) => volume.metadata.name.clone(),
    }
}

/// Returns the name of an NFS share's disk.
pub fn share_of(nfs: &NFSVolumeSource) -> Str {
    format!("nfs:{}:{}", nfs.server, nfs.path.trim_end_matches('/')).into()
}

impl Machine {
    /// Returns whether any cluster disks are attached to the node.
    pub fn has_cluster_disks(&self) -> bool {
        !self.cluster_disks.is_empty()
    }

    /// Publishes local writes to `all` and fetches other nodes' writes. Returns the UIDs of the
    /// Pods whose volumes changed.
    pub fn share_disks(&mut self, all: &mut Disks) -> Vec<Str> {
        let mut changed = Vec::new();
        for (name, last) in &mut self.cluster_disks {
            let Some(local) = self.disks.get_mut(name) else { continue };
            let written = last.as_ref().is_some_and(|last| !Arc::ptr_eq(last, local));
            match all.get(name).filter(|_| !written) {
                None => drop(all.insert(name.clone(), local.clone())),
                Some(newest) if Arc::ptr_eq(newest, local) => {}
                Some(newest) => {
                    *local = newest.clone();
                    let users = self.pods.iter().filter(|(_, pod)| pod.disks.contains(name));
                    changed.extend(users.map(|(uid, _)| uid.clone()));
                }
            }
            *last = Some(local.clone());
        }
        if std::mem::take(&mut self.unmounted) {
            let is_used = |name: &Str| self.pods.values().any(|pod| pod.disks.contains(name));
            for (name, _) in self.cluster_disks.extract_if(.., |(name, _)| !is_used(name)) {
                self.disks.remove(&name);
            }
        }
        changed
    }

    /// Sets the capacity of a disk in the containers that mount it. Returns the UIDs of their Pods.
    pub fn resize_disk(&mut self, name: &Str, bytes: u64) -> Vec<Str> {
        let users = self.pods.iter().filter(|(_, pod)| pod.disks.contains(name));
        let uids: Vec<Str> = users.map(|(uid, _)| uid.clone()).collect();

        for uid in &uids {
            let Some(Sandbox { disks, slots, .. }) = self.pods.get_mut(uid) else { continue };
            for container in slots.iter_mut().filter_map(|slot| slot.current.as_deref_mut()) {
                for mount in &mut Arc::make_mut(&mut container.set).mounts {
                    if disks.get(mount.volume) == Some(name) && mount.capacity.is_some() {
                        mount.capacity = Some(bytes);
                    }
                }
            }
        }
        uids
    }

    /// Points the mounts of volumes that share a disk, such as `hostPath` volumes, to the first one.
    pub fn merge_mounts(&self, uid: &str, mounts: &mut [Mount]) {
        let Some(Sandbox { disks, .. }) = self.pods.get(uid) else { return };
        for mount in mounts {
            let disk = disks.get(mount.volume).filter(|disk| !disk.is_empty());
            let first = disks.iter().position(|other| Some(other) == disk);
            mount.volume = first.unwrap_or(mount.volume);
        }
    }

    /// Returns the data directories that running servers have locked, as a container of Pod `uid`
    /// with these mounts sees them.
    pub fn locked_dirs(&self, uid: &str, mounts: &[Mount]) -> Vec<Str> {
        let has_disks = |pod: &&Sandbox| pod.disks.iter().any(|disk| !disk.is_empty());
        let Some(sandbox) = self.pods.get(uid).filter(has_disks) else { return Vec::new() };

        let mut locked = Vec::new();
        for (disk, directory) in self.pods.values().flat_map(locks) {
            let is_on_disk = |mount: &&Mount| sandbox.disks.get(mount.volume) == Some(disk);
            for mount in mounts.iter().filter(is_on_disk) {
                if let Some(rest) = below(&directory, &clean(&format!("/{}", mount.sub_path))) {
                    locked.push(clean(&format!("{}/{rest}", mount.path)).into());
                }
            }
        }
        locked
    }

    /// Returns whether a privileged container has skipped a command, which may have changed the node's files.
    pub fn has_skipped_privileged_program(&self) -> bool {
        let slots = self.pods.values().flat_map(|pod| pod.slots.iter());
        slots.filter_map(|slot| slot.current.as_deref()).any(|container| {
            container.set.is_privileged
                && container.has_skipped_program
                && container.any_server().is_none_or(|server| !server.is_stand_in)
        })
    }

    /// Adds or replaces a disk.
    pub fn insert_disk(&mut self, name: Str, tree: Arc<Tree>) {
        let is_host = name.as_str() == HOST;
        self.disks.insert(name, tree);
        self.disk_replacements += 1;
        if is_host {
            self.find_kernel_changes();
        }
    }

    /// Returns the contents of a disk.
    pub fn disk(&self, name: &str) -> Option<&Arc<Tree>> {
        self.disks.get(name)
    }

    /// Returns the contents of a Pod's volume mutably.
    pub fn volume(&mut self, uid: &str, volume: usize) -> Option<&mut Arc<Tree>> {
        let sandbox = self.pods.get_mut(uid)?;
        match sandbox.disks.get(volume).and_then(|disk| self.disks.get_mut(disk)) {
            Some(tree) => Some(tree),
            None => sandbox.volumes.get_mut(volume),
        }
    }
}

/// Returns the directories that a Pod's servers have locked, each as its disk and its path on that disk.
fn locks(pod: &Sandbox) -> Vec<(&Str, String)> {
    let mut locks = Vec::new();
    for container in pod.slots.iter().filter_map(|slot| slot.current.as_deref()) {
        let data = container.any_server().and_then(|server| server.data.as_ref());
        let Some(data) = data.filter(|data| !data.locked.is_empty()) else { continue };

        for mount in &container.set.mounts {
            if let Some(rest) = below(&data.path, &mount.path)
                && let Some(disk) = pod.disks.get(mount.volume).filter(|disk| !disk.is_empty())
            {
                locks.push((disk, clean(&format!("/{}{rest}", mount.sub_path))));
            }
        }
    }
    locks
}

/// Returns the rest of `path` if it is the directory `dir` or inside it.
fn below<'a>(path: &'a str, dir: &str) -> Option<&'a str> {
    path.strip_prefix(dir.trim_end_matches('/'))
        .filter(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Swaps disk contents into a sandbox's volumes. A second call swaps them back. A disk that backs
/// several volumes goes into the first of them.
pub(super) fn exchange(disks: &mut Disks, sandbox: &mut Sandbox) {
    for (at, (disk, volume)) in sandbox.disks.iter().zip(&mut sandbox.volumes).enumerate() {
        if !disk.is_empty()
            && !sandbox.disks[..at].contains(disk)
            && let Some(kept) = disks.get_mut(disk)
        {
            std::mem::swap(kept, volume);
        }
    }
}
