//! The view model of the DaemonSet diagram.

use serde::{Deserialize, Serialize};

/// A DaemonSet's Pod counts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DaemonSet {
    /// The number of nodes with a ready Pod.
    pub ready: u32,
    /// The number of nodes that have or should have a Pod.
    pub eligible: u32,
    /// The number of nodes in the cluster.
    pub nodes: u32,
}

/// A node that the DaemonSet doesn't run on. The item's note gives the reason.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DaemonNode {
    /// The taint that isn't tolerated. Empty if the node isn't selected.
    pub taint: String,
}
