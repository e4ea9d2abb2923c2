//! The view model of the StatefulSet diagram.

use serde::{Deserialize, Serialize};

/// A StatefulSet. The rank of each of its Pods and PVCs is their ordinal.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StatefulSet {
    /// The first ordinal.
    pub first: u32,
    /// The desired replicas.
    pub replicas: u32,
    /// The ready replicas.
    pub ready: u32,
    /// Whether `podManagementPolicy` is `Parallel`.
    pub parallel: bool,
    /// What follows a Pod's name in its DNS name. Empty without a `serviceName`.
    pub domain: String,
    /// The number of `volumeClaimTemplates`.
    pub templates: u32,
    /// The label selector.
    pub selector: String,
}

/// A Pod of a StatefulSet.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replica {
    /// The IP address, if it has one.
    pub ip: String,
}
