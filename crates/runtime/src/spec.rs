//! Helpers for reading the containers of a Pod spec.

use api::core::v1::{Container, PodSpec};

/// A container of a spec: init containers come first.
pub fn container_of(spec: &PodSpec, index: usize) -> &Container {
    match index.checked_sub(spec.init_containers.len()) {
        None => &spec.init_containers[index],
        Some(index) => &spec.containers[index],
    }
}

/// Whether an init container stays while the pod runs.
pub fn is_sidecar(spec: &Container) -> bool {
    spec.restart_policy.as_deref() == Some("Always")
}
