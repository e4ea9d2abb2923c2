//! The NodeDeclaredFeatureValidator and PodResizeValidator admission plugins, which reject a resize
//! that the Pod's node can never carry out.
//!
//! Upstream: `plugin/pkg/admission/nodedeclaredfeatures` and `plugin/pkg/admission/podresize`.

use api::Quantity;
use api::core::v1::{Node, Pod};
use api::meta::v1::StatusCause;
use api::object::{Kind, Object};

use super::Plugin;
use crate::ApiServer;
use crate::errors::{self, Refusal};

/// Checks a write to the `resize` subresource.
#[cold]
pub(super) fn validate(server: &ApiServer, old: &Object, new: &Object) -> Result<(), Refusal> {
    let (Some(old), Some(pod)) = (old.get::<Pod>(), new.get::<Pod>()) else { return Ok(()) };
    let name = pod.spec.node_name.as_str();
    if name.is_empty() || old.spec.shared() == pod.spec.shared() {
        return Ok(());
    }

    let node = super::node_of(server, pod);
    if let Some(node) = node
        && server.admits(Plugin::NodeDeclaredFeatureValidator)
    {
        check_features(old, pod, node)?;
    }
    if server.admits(Plugin::PodResizeValidator) {
        let node = node.ok_or_else(|| forbidden(pod, &format!("node {name:?} not found")))?;
        check_platform(pod, node)?;
        check_allocatable(pod, node)?;
    }
    Ok(())
}

fn check_features(old: &Pod, pod: &Pod, node: &Node) -> Result<(), Refusal> {
    let mut missing = Vec::new();
    if old.spec.resources != pod.spec.resources {
        missing.push("InPlacePodLevelResourcesVerticalScaling");
    }
    let mut pairs = old.spec.init_containers.iter().zip(pod.spec.init_containers.iter());
    if pairs.any(|(old, new)| !old.is_sidecar() && old.resources != new.resources) {
        missing.push("InPlacePodVerticalScalingInitContainers");
    }

    missing.retain(|feature| {
        !node.status.declared_features.iter().any(|name| name.as_str() == *feature)
    });
    if missing.is_empty() {
        return Ok(());
    }
    let why = format!(
        "pod update requires features {} which are not available on node {:?}",
        missing.join(", "),
        node.metadata.name.as_str()
    );
    Err(forbidden(pod, &why))
}

fn check_platform(pod: &Pod, node: &Node) -> Result<(), Refusal> {
    let os = node.metadata.labels.text("kubernetes.io/os").unwrap_or("linux");
    if os == "linux" {
        return Ok(());
    }
    let name = node.metadata.name.as_str();
    let why = format!("pod resize is only supported on linux nodes, node {name:?} is {os:?}");
    Err(with_cause(forbidden(pod, &why), "UnsupportedPlatform"))
}

fn check_allocatable(pod: &Pod, node: &Node) -> Result<(), Refusal> {
    let (requests, _) = api::quota::pod_totals(&pod.spec);
    let mut shortages = Vec::new();
    for resource in ["cpu", "memory"] {
        let amount = |quantity: &Quantity| {
            if resource == "cpu" { quantity.milli_value() } else { quantity.value() }
        };
        let requested = requests.get(resource).map_or(0, amount);
        let allocatable = node.status.allocatable.get(resource).map_or(0, amount);
        if requested > allocatable {
            shortages
                .push(format!("{resource}, requested: {requested}, allocatable: {allocatable}"));
        }
    }

    if shortages.is_empty() {
        return Ok(());
    }
    let why = format!("node didn't have enough allocatable resources: {}", shortages.join("; "));
    Err(with_cause(forbidden(pod, &why), "NodeCapacity"))
}

fn forbidden(pod: &Pod, why: &str) -> Refusal {
    errors::forbidden(Pod::INFO, &pod.metadata.name, why)
}

fn with_cause(mut status: Refusal, reason: &str) -> Refusal {
    let cause = StatusCause { reason: reason.into(), ..StatusCause::default() };
    status.details.get_or_insert_default().causes.push(cause);
    status
}
