//! Helpers for reading the containers of a Pod spec.

use api::core::v1::{Container, PodSpec};

/// Returns a container by index, counting init containers first.
pub fn container_of(spec: &PodSpec, index: usize) -> &Container {
    match index.checked_sub(spec.init_containers.len()) {
        None => &spec.init_containers[index],
        Some(index) => &spec.containers[index],
    }
}

/// Returns whether an init container is a sidecar (`restartPolicy: Always`).
pub fn is_sidecar(spec: &Container) -> bool {
    spec.restart_policy.as_deref() == Some("Always")
}
