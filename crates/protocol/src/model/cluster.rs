//! The view models of the Cluster and All nodes diagrams.

use serde::{Deserialize, Serialize};

use crate::Overflow;

/// A Pod on a node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlacedPod {
    /// The name of its workload, which determines its color.
    pub workload: String,
    /// Whether it belongs to Kubernetes or an add-on, and is therefore muted.
    pub system: bool,
}

/// The share of a node's allocatable resources that its Pods request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeRequests {
    /// The share of CPU.
    pub cpu_percent: u8,
    /// The share of memory.
    pub memory_percent: u8,
}

/// A Service below the nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterService {
    /// The cluster IP and first port, or the external name.
    pub address: String,
    /// Whether it belongs to Kubernetes or an add-on.
    pub system: bool,
}

/// A node that the All nodes diagram draws with its Pods.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedNode {
    /// The formatted number of its Pods.
    pub pod_count: String,
    /// When its Pods are evicted. Empty unless the node is down.
    pub eviction: String,
    /// Its Pods that weren't sent.
    pub omitted: Overflow,
}
