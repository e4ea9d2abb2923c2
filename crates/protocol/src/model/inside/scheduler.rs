//! The scheduler: the filters and scores of one scheduling cycle.

use serde::{Deserialize, Serialize};

/// The data of one of the diagram's items.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    /// The component.
    Component,
}
