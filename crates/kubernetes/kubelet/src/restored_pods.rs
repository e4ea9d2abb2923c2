//! Handles the Pods that a restore of etcd changes in ways that no API request can.
//!
//! A worker can't undo a termination, so it finishes first, and then the Pod starts again.
//!
//! Upstream: `HandlePodCleanups` in `pkg/kubelet/kubelet_pods.go`.
//!
//! Known deviations:
//! - A Pod that loses an ephemeral container restarts, whereas upstream stops only that container.
//! - A restored Pod whose containers are gone runs again, even with `restartPolicy: Never`.

use std::sync::Arc;

use api::core::v1::Pod;
use base::Str;

use crate::kubelet::Kubelet;
use crate::node::version;

impl Kubelet {
    /// Holds back an added Pod that was removed before, and whose containers are still stopping.
    pub(crate) fn note_return(&mut self, pod: &Arc<Pod>) {
        let uid = &pod.metadata.uid;
        if self.agent.workers.get(uid).is_some_and(|worker| worker.gone) {
            self.agent.restored_pods.insert(uid.clone(), pod.clone());
        }
    }

    /// Holds back an update that the Pod's worker can't follow, and stops that worker. Returns
    /// whether it did.
    pub(crate) fn hold_restored_pod(&mut self, pod: &Arc<Pod>) -> bool {
        let uid = &pod.metadata.uid;
        if let Some(held) = self.agent.restored_pods.get_mut(uid) {
            if is_newer(pod, held) {
                *held = pod.clone();
            }
            return true;
        }

        let Some(worker) = self.agent.workers.get(uid) else { return false };
        if !undoes_changes(pod, &worker.pod) || !is_newer(pod, &worker.pod) {
            return false;
        }

        self.agent.restored_pods.insert(uid.clone(), pod.clone());
        self.pod_gone(uid);
        true
    }

    /// Starts the held Pods whose old workers have finished.
    pub(crate) fn start_restored_pods(&mut self) {
        if self.agent.restored_pods.is_empty() {
            return;
        }

        let held = self.agent.restored_pods.keys();
        let ready: Vec<Str> =
            held.filter(|uid| !self.agent.workers.contains_key(uid)).cloned().collect();
        for uid in ready {
            if let Some(pod) = self.agent.restored_pods.remove(&uid) {
                self.pod_seen(pod);
            }
        }
    }
}

fn is_newer(pod: &Pod, known: &Pod) -> bool {
    version(&pod.metadata.resource_version) > version(&known.metadata.resource_version)
}

/// Returns whether `pod` lacks the deletion or an ephemeral container that `known` has.
fn undoes_changes(pod: &Pod, known: &Pod) -> bool {
    let is_undeleted =
        known.metadata.deletion_timestamp.is_some() && pod.metadata.deletion_timestamp.is_none();

    let keeps_containers = known.spec.ephemeral_containers.iter().all(|old| {
        let mut containers = pod.spec.ephemeral_containers.iter();
        containers.any(|new| new.name == old.name && new.image == old.image)
    });

    is_undeleted || !keeps_containers
}
