//! Lets the page read the Cluster diagram's frames before its second module has loaded.
//!
//! The code that deserializes the [`Model`] of every diagram is large, so it is in the second module,
//! as the layouts of those diagrams are.

use std::cell::Cell;

use serde::{Deserialize, Deserializer};

use crate::model::{Model, Overflow, cluster};

#[path = "../../../dev/wasm-split/src/marker.rs"]
mod marker;

thread_local! {
    static IS_RESTRICTED: Cell<bool> = const { Cell::new(false) };
}

/// The models of the Cluster diagram.
#[derive(Deserialize)]
#[serde(remote = "Model")]
enum ClusterModel {
    None,
    Overflow(Overflow),
    PlacedPod(cluster::PlacedPod),
    ClusterNode(cluster::ClusterNode),
    ControlPlaneNode,
    ClusterService(cluster::ClusterService),
    EtcdLeader,
    NodeCount(cluster::NodeCount),
    ListedNode(cluster::ListedNode),
}

/// Calls `read`, during which the items of other diagrams fail to deserialize.
pub fn with_cluster_models_only<T>(read: impl FnOnce() -> T) -> T {
    let previous = IS_RESTRICTED.replace(true);
    let result = read();
    IS_RESTRICTED.set(previous);
    result
}

/// Calls `code`, which a release build of the page moves to the second module. That module must
/// have loaded.
#[inline(never)]
pub fn in_second_module<T>(code: impl FnOnce() -> T) -> T {
    std::hint::black_box(marker::ENTRY_MARKER);
    code()
}

pub(crate) fn deserialize_model<'de, D: Deserializer<'de>>(input: D) -> Result<Model, D::Error> {
    if IS_RESTRICTED.get() {
        ClusterModel::deserialize(input)
    } else {
        in_second_module(|| Model::deserialize(input))
    }
}

#[cfg(test)]
mod tests {
    use serde::de::value::{Error, StrDeserializer};

    use super::*;

    #[test]
    fn other_diagrams_are_refused_only_during_the_restriction() {
        let read = |variant| deserialize_model(StrDeserializer::<Error>::new(variant)).ok();
        assert_eq!(with_cluster_models_only(|| read("EtcdLeader")), Some(Model::EtcdLeader));
        assert_eq!(with_cluster_models_only(|| read("BackgroundPod")), None);
        assert_eq!(read("BackgroundPod"), Some(Model::BackgroundPod));
    }
}
