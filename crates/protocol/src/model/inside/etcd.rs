//! etcd: the latest revisions, and the members that stored one.

use serde::{Deserialize, Serialize};

/// The data of one of the diagram's items.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    /// The component.
    Component,
}
