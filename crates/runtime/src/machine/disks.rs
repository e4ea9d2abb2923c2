//! The disks under the volumes of a node's pods. Those of claims are the cluster's, and other nodes may write to them.

use std::sync::Arc;

use base::{BTreeMap, Str};
use shell::files::Tree;

use super::Machine;
use crate::container::Sandbox;

/// What lies on disks, by their names.
pub type Disks = BTreeMap<Str, Arc<Tree>>;

impl Machine {
    /// Whether it has disks of the cluster.
    pub fn borrows_disks(&self) -> bool {
        !self.borrowed.is_empty()
    }

    /// Gives the cluster what was written here, and takes what was written elsewhere: the pods that see such a change.
    pub fn share_disks(&mut self, all: &mut Disks) -> Vec<Str> {
        let mut changed = Vec::new();
        for (name, last) in &mut self.borrowed {
            let Some(own) = self.disks.get_mut(name) else { continue };
            let written = last.as_ref().is_some_and(|last| !Arc::ptr_eq(last, own));
            match all.get(name).filter(|_| !written) {
                None => drop(all.insert(name.clone(), own.clone())),
                Some(newest) if Arc::ptr_eq(newest, own) => {}
                Some(newest) => {
                    *own = newest.clone();
                    let users = self.pods.iter().filter(|(_, pod)| pod.disks.contains(name));
                    changed.extend(users.map(|(uid, _)| uid.clone()));
                }
            }
            *last = Some(own.clone());
        }
        if std::mem::take(&mut self.unmounted) {
            let is_used = |name: &Str| self.pods.values().any(|pod| pod.disks.contains(name));
            for (name, _) in self.borrowed.extract_if(.., |(name, _)| !is_used(name)) {
                self.disks.remove(&name);
            }
        }
        changed
    }

    /// Brings a disk.
    pub fn bring_disk(&mut self, name: Str, tree: Arc<Tree>) {
        self.disks.insert(name, tree);
    }

    /// What lies on a disk.
    pub fn disk(&self, name: &str) -> Option<&Arc<Tree>> {
        self.disks.get(name)
    }

    /// What a volume of a pod holds.
    pub fn volume(&mut self, uid: &str, volume: usize) -> Option<&mut Arc<Tree>> {
        let sandbox = self.pods.get_mut(uid)?;
        match sandbox.disks.get(volume).and_then(|disk| self.disks.get_mut(disk)) {
            Some(tree) => Some(tree),
            None => sandbox.volumes.get_mut(volume),
        }
    }
}

/// Puts what lies on disks into the volumes of a pod that shows them, or back.
pub(super) fn exchange(disks: &mut Disks, sandbox: &mut Sandbox) {
    for (disk, volume) in sandbox.disks.iter().zip(&mut sandbox.volumes) {
        if !disk.is_empty()
            && let Some(kept) = disks.get_mut(disk)
        {
            std::mem::swap(kept, volume);
        }
    }
}
