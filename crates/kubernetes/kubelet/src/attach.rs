//! Simulates the kubelet volume manager's handling of attachable volumes, and the creation of the
//! CSINode.
//!
//! Upstream: `pkg/kubelet/volumemanager/volume_manager.go` and
//! `pkg/volume/csi/nodeinfomanager/nodeinfomanager.go`.
//!
//! Known deviations:
//! - The kubelet only creates the CSINode. Drivers register themselves in it.

use base::BTreeSet;
use std::sync::Arc;

use api::core::v1::{PersistentVolume, PersistentVolumeClaim, Pod};
use api::meta::v1::{ObjectMeta, OwnerReference};
use api::object::{Key, Object};
use api::storage::v1::{CSIDriver, CSINode};
use api::wire::{Reply, Request};
use base::{List, Str};

use crate::kubelet::{Kubelet, PendingRequest};
use crate::refs::{Name, References};
use crate::volumes::{claim, is_used};
use crate::worker::{Job, Stage};

/// The in-tree volume plugins that have been migrated to CSI.
const MIGRATED: &str = "kubernetes.io/aws-ebs,kubernetes.io/azure-disk,kubernetes.io/azure-file,\
                        kubernetes.io/cinder,kubernetes.io/gce-pd,kubernetes.io/portworx-volume,\
                        kubernetes.io/vsphere-volume";

/// Returns the objects to fetch once a Pod's PVCs are known: their PersistentVolumes, then their
/// CSIDrivers.
pub(crate) fn indirect_references(pod: &Pod, refs: &References) -> BTreeSet<Name> {
    let mut names = BTreeSet::new();
    for (_, volume) in volumes_of(pod, refs) {
        if let Some(csi) = refs.object(&volume).and_then(|v: &PersistentVolume| v.spec.csi.as_ref())
        {
            names.insert(Name::Driver(csi.driver.clone()));
        }
        names.insert(volume);
    }
    names
}

/// Returns the volume name and PersistentVolume of each bound PVC that the Pod's containers use.
fn volumes_of<'a>(
    pod: &'a Pod,
    refs: &'a References,
) -> impl Iterator<Item = (&'a Str, Name)> + 'a {
    pod.spec.volumes.iter().filter(|spec| is_used(pod, spec)).filter_map(|spec| {
        let key = Key::new(pod.metadata.namespace.clone(), claim(pod, spec)?);
        let claim = refs.object::<PersistentVolumeClaim>(&Name::Claim(key))?;
        let name = &claim.spec.volume_name;
        (!name.is_empty()).then(|| (&spec.name, Name::Volume(name.clone())))
    })
}

/// Returns the Pod's attachable volumes, each with its name in the Pod and its unique name in the
/// Node status.
fn attachable<'a>(pod: &'a Pod, refs: &'a References) -> impl Iterator<Item = (&'a Str, Str)> + 'a {
    volumes_of(pod, refs).filter_map(|(name, volume)| {
        let csi = refs.object::<PersistentVolume>(&volume)?.spec.csi.as_ref()?;
        let driver = refs.object::<CSIDriver>(&Name::Driver(csi.driver.clone()));
        let attach = driver.is_none_or(|driver| driver.spec.attach_required != Some(false));
        let unique = format!("kubernetes.io/csi/{}^{}", csi.driver, csi.volume_handle);
        attach.then(|| (name, unique.into()))
    })
}

impl Kubelet {
    /// Returns the Pod's volumes that the Node status doesn't yet list as both attached and in use.
    pub(crate) fn unattached(&self, uid: &Str) -> Vec<Str> {
        let Some(worker) = self.agent.workers.get(uid) else { return Vec::new() };
        let status = self.agent.node.node.as_ref().map(|node| &node.status);
        let usable = |unique: &Str| {
            status.is_some_and(|status| {
                status.volumes_in_use.contains(unique)
                    && status.volumes_attached.iter().any(|volume| volume.name == *unique)
            })
        };
        attachable(&worker.pod, &self.agent.refs)
            .filter(|(_, unique)| !usable(unique))
            .map(|(name, _)| name.clone())
            .collect()
    }

    /// Computes the Node's `status.volumesInUse`: the volumes that Pods have mounted or are waiting
    /// to mount.
    pub(crate) fn volumes_in_use(&self) -> List<Str> {
        // Each status update asks, and most nodes have no PersistentVolume.
        if !self.agent.refs.has_volumes() {
            return List::default();
        }

        let workers = self.agent.workers.values();
        let active = workers.filter(|worker| worker.stage != Stage::Finished);
        let names: BTreeSet<Str> = active
            .flat_map(|worker| attachable(&worker.pod, &self.agent.refs))
            .map(|(_, unique)| unique)
            .collect();
        names.into_iter().collect()
    }

    /// Schedules a Node status update if adding or removing this Pod changes `volumesInUse`.
    pub(crate) fn volume_use_changed(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        if attachable(&worker.pod, &self.agent.refs).next().is_some() {
            let reported = self.agent.node.node.as_ref().map(|node| &node.status.volumes_in_use);
            if reported != Some(&self.volumes_in_use()) {
                self.node_changed();
            }
        }
    }

    /// Resumes the Pods whose volumes are now attached.
    pub(crate) fn attachments_changed(&mut self) {
        let waiting = self.agent.workers.iter().filter(|(_, worker)| worker.job == Job::Mounting);
        let uids: Vec<Str> = waiting
            .filter(|(uid, worker)| {
                attachable(&worker.pod, &self.agent.refs).next().is_some()
                    && self.unattached(uid).is_empty()
            })
            .map(|(uid, _)| uid.clone())
            .collect();
        uids.iter().for_each(|uid| self.job_done(uid));
    }

    /// Creates the node's CSINode if it doesn't exist.
    pub(crate) fn make_csi_node(&mut self) {
        let Some(node) = self.agent.node.node.clone().filter(|_| !self.agent.csi_node) else {
            return;
        };

        let owner = OwnerReference {
            api_version: base::lit!("v1"),
            kind: base::lit!("Node"),
            name: node.metadata.name.clone(),
            uid: node.metadata.uid.clone(),
            ..OwnerReference::default()
        };
        let mut annotations = api::Map::new();
        annotations.insert("storage.alpha.kubernetes.io/migrated-plugins", Str::from(MIGRATED));

        let object = CSINode {
            metadata: Arc::new(ObjectMeta {
                name: node.metadata.name.clone(),
                annotations,
                owner_references: base::list![owner],
                ..ObjectMeta::default()
            }),
            ..CSINode::default()
        };
        self.send_request(PendingRequest::CsiNode, Request::create(Object::new(object)));
    }

    pub(crate) fn csi_node_answered(&mut self, reply: &Reply) {
        // Other errors are retried at the next Lease renewal.
        self.agent.csi_node = match reply {
            Ok(_) => true,
            Err(status) => status.reason == "AlreadyExists",
        };
    }
}
