//! The API server: the stages of one request.

use serde::{Deserialize, Serialize};

/// The data of one of the diagram's items.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    /// The component.
    Component,
}
