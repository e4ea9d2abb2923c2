//! Gives a Pod's ephemeral containers their indexes, after those of its other containers.
//!
//! The worker and the runtime address a container by index. An update can put `ephemeralContainers`
//! in any order, so a container's index follows from its name, and not from its place in that list.
//!
//! Upstream: `computePodActions` in `pkg/kubelet/kuberuntime/kuberuntime_manager.go`.

use std::sync::Arc;

use api::core::v1::{Container, EphemeralContainer, Pod};
use base::Str;

use crate::kubelet::Kubelet;

impl Kubelet {
    /// Appends a Pod's ephemeral containers to `containers`. Also returns the `targetContainerName` of
    /// each.
    pub(crate) fn with_ephemeral_containers(&self, pod: Arc<Pod>) -> (Arc<Pod>, Vec<Str>) {
        if pod.spec.ephemeral_containers.is_empty() {
            return (pod, Vec::new());
        }

        let ordered = self.ephemeral_containers_by_index(&pod);
        let targets = ordered.iter().map(|container| container.target_container_name.clone());

        let mut extended = (*pod).clone();
        extended.spec.edit().containers.extend(ordered.iter().copied().map(to_container));
        (Arc::new(extended), targets.collect())
    }

    /// Keeps the index of each container that has one, and gives the free indexes to the others.
    fn ephemeral_containers_by_index<'a>(&self, pod: &'a Pod) -> Vec<&'a EphemeralContainer> {
        let first = pod.spec.init_containers.len() + pod.spec.containers.len();
        let mut places = vec![None; pod.spec.ephemeral_containers.len()];
        let mut added = Vec::new();

        for container in &pod.spec.ephemeral_containers {
            let index = self.known_index(&pod.metadata.uid, &container.name);
            match index.and_then(|index| places.get_mut(index.checked_sub(first)?)) {
                Some(place) => *place = Some(container),
                None => added.push(container),
            }
        }

        let mut added = added.into_iter();
        places.into_iter().filter_map(|place| place.or_else(|| added.next())).collect()
    }

    /// Returns the index that a container already has. After the kubelet restarts, only the runtime
    /// knows it.
    fn known_index(&self, uid: &Str, name: &str) -> Option<usize> {
        if let Some(worker) = self.agent.workers.get(uid) {
            return worker.index_of(name);
        }

        let slots = &self.machine.pod(uid)?.slots;
        slots.iter().position(|slot| slot.current.as_ref().is_some_and(|it| it.set.name == name))
    }
}

/// Converts an ephemeral container into a regular one with `restartPolicy: Never`.
fn to_container(ephemeral: &EphemeralContainer) -> Container {
    Container {
        name: ephemeral.name.clone(),
        image: ephemeral.image.clone(),
        image_pull_policy: ephemeral.image_pull_policy.clone(),
        command: ephemeral.command.clone(),
        args: ephemeral.args.clone(),
        env: ephemeral.env.clone(),
        env_from: ephemeral.env_from.clone(),
        working_dir: ephemeral.working_dir.clone(),
        volume_mounts: ephemeral.volume_mounts.clone(),
        volume_devices: ephemeral.volume_devices.clone(),
        security_context: ephemeral.security_context.clone(),
        stdin: ephemeral.stdin,
        stdin_once: ephemeral.stdin_once,
        tty: ephemeral.tty,
        termination_message_path: ephemeral.termination_message_path.clone(),
        termination_message_policy: ephemeral.termination_message_policy.clone(),
        restart_policy: Some(base::lit!("Never")),
        ..Container::default()
    }
}
