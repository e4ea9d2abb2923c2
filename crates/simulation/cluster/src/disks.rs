//! Syncs cluster-wide state with kubelets: disk contents, the limits on guest code and ServiceAccount UIDs.

use api::Kind as _;
use api::core::v1::{PersistentVolume, ServiceAccount};

use crate::faults::ComponentKind;
use crate::process::Pid;
use crate::{Body, Cluster};

impl Cluster {
    /// Returns the contents of a disk that any node can attach, or `None` if no Pod has used it.
    pub fn disk(&self, name: &str) -> Option<&shell::files::Tree> {
        self.disks.get(name).map(|tree| &**tree)
    }

    /// Returns the total size of the files on a disk in bytes, or `None` if no Pod has used it.
    pub fn stored_on(&self, disk: &str) -> Option<u64> {
        let Some(content) = self.disks.get(disk) else { return self.stored_on_node(disk) };
        let files = content.values().filter(|node| node.text().is_some());
        Some(files.map(|file| file.size()).sum())
    }

    /// Returns the total size of the files in a local provisioner's volume.
    fn stored_on_node(&self, name: &str) -> Option<u64> {
        let object = self.server.get(PersistentVolume::INFO, "", name)?;
        let volume = object.get::<PersistentVolume>()?;
        let node = volume.metadata.annotations.get("local.path.provisioner/selected-node")?;
        let Body::Kubelet(kubelet) = &self.process(ComponentKind::Kubelet, node)?.body else {
            return None;
        };

        let tree = kubelet.runtime().disk(runtime::machine::HOST)?;
        let directory = volume.spec.host_path.as_ref()?.path.trim_matches('/');
        let prefix = format!("{directory}/");
        let files = shell::files::below(tree, &prefix).filter(|(_, node)| node.text().is_some());
        tree.contains_key(directory).then(|| files.map(|(_, file)| file.size()).sum())
    }

    /// Syncs a node's disks with the cluster's, and supplies the ServiceAccount UIDs that it needs.
    pub(crate) fn sync_disks(&mut self, pid: Pid) {
        let Body::Kubelet(kubelet) = &mut self.processes[pid].body else { return };
        for key in kubelet.take_missing_accounts() {
            let account = self.server.get(ServiceAccount::INFO, &key.namespace, &key.name);
            if let Some(account) = account {
                kubelet.set_account_uid(key, account.meta().uid.clone());
            }
        }
        kubelet.share_disks(&mut self.disks);
        kubelet.share_quota(&mut self.quota);
    }
}
