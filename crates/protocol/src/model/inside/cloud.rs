//! The cloud controller manager, between the API server and the provider.

use serde::{Deserialize, Serialize};

/// The data of one of the diagram's items.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    /// The component.
    Component,
}
