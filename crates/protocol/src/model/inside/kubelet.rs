//! A kubelet: the steps that start a Pod, and its probes.

use serde::{Deserialize, Serialize};

/// The data of one of the diagram's items.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    /// The component.
    Component,
}
