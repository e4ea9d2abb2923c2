//! The view model of the Node resources diagram. Arrays hold CPU in millicores, then memory in bytes.

use serde::{Deserialize, Serialize};

use crate::Overflow;

/// The node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeCapacity {
    /// Its CPU and memory.
    pub resources: [Capacity; 2],
    /// Whether it accepts no new Pods.
    pub is_cordoned: bool,
    /// Its Pods that weren't sent.
    pub omitted: Overflow,
}

/// One resource of a node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Capacity {
    /// The amount available to Pods.
    pub allocatable: u64,
    /// The sum of the requests of all its Pods.
    pub requested: u64,
    /// The allocatable and the used amount, formatted.
    pub caption: String,
    /// The amount left for requests, formatted.
    pub free: String,
}

/// A Pod on the node, or a pending Pod that doesn't fit on it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PodResources {
    /// Its CPU and memory.
    pub resources: [Demand; 2],
    /// The name of its workload, which labels its blocks.
    pub workload: String,
    /// Whether it belongs to Kubernetes or an add-on, and is therefore muted.
    pub system: bool,
    /// Whether a container was OOMKilled, and hasn't started again.
    pub oom_killed: bool,
    /// For a pending Pod, the index of the resource that is short, and the formatted shortfall.
    pub shortage: Option<(u8, String)>,
}

/// One resource of a Pod.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Demand {
    /// The request.
    pub request: u64,
    /// The limit, or 0 if there is none.
    pub limit: u64,
    /// The current usage.
    pub used: u64,
    /// The request, formatted.
    pub text: String,
    /// The limit, formatted. Empty if there is none.
    pub limit_text: String,
    /// The usage above the request, formatted. Empty if there is none.
    pub excess_text: String,
}
