//! The view model of the Labels diagram.

use serde::{Deserialize, Serialize};

use crate::Overflow;

/// The Deployment or Service whose selector is shown.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Selection {
    /// The selector. Empty if there is none.
    pub selector: String,
    /// A sentence on what the object does with the matching Pods.
    pub purpose: String,
    /// The matching Pods that weren't sent, then the other Pods that weren't.
    pub omitted: [Overflow; 2],
}

/// How a Pod relates to the selector.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Match {
    /// The selector matches the Pod.
    Selected,
    /// The Pod lost its ReplicaSet because a label changed.
    Orphaned,
    /// The selector doesn't match the Pod.
    #[default]
    Other,
}
