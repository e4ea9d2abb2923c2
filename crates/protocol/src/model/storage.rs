//! The view model of the Storage diagram.

use serde::{Deserialize, Serialize};

/// A PersistentVolumeClaim.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claim {
    /// The requested size.
    pub request: String,
    /// The abbreviated access modes, such as `RWO`.
    pub modes: String,
    /// The number of Pods that mount it.
    pub users: u32,
}

/// A PersistentVolume.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Volume {
    /// The capacity.
    pub size: String,
    /// The only node that can mount it, if there is one.
    pub node: String,
    /// The amount of data on it. Empty if it's unknown or rounds to zero.
    pub stored: String,
    /// That amount as a percentage of the capacity.
    pub percent: u32,
    /// Whether its PVC was deleted.
    pub released: bool,
}

/// A StorageClass.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Class {
    /// Whether it's the default class.
    pub is_default: bool,
    /// `volumeBindingMode`.
    pub binding_mode: String,
    /// `reclaimPolicy`.
    pub reclaim_policy: String,
}
