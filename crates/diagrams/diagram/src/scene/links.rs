//! The areas of a scene that navigate. Unlike handles they change nothing, so an exam keeps them.

use protocol::{Key, View};

use super::Scene;
use crate::area::Area;

/// An area that leads somewhere. The scene draws its look, and the page puts a button over it.
#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    /// The area, in the scene's coordinates.
    pub area: Area,
    /// The accessible name.
    pub label: String,
    /// Where it leads.
    pub target: LinkTarget,
}

/// Where a link leads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkTarget {
    /// A diagram, with the object or controller to focus on.
    Diagram(View, Option<Key>),
    /// The component's previous decision.
    Previous,
    /// The component's next decision.
    Next,
    /// The search for objects.
    Find,
    /// The dialog that creates a cluster.
    NewCluster,
    /// The same diagram, with its system Pods and Services drawn if they are counted, and vice versa.
    /// The key is that of the node whose Pods the link counts, and empty for the Services.
    SystemObjects(Key),
}

impl Scene {
    /// Makes an area lead somewhere.
    pub fn lead(&mut self, area: Area, label: &str, target: LinkTarget) {
        self.links.push(Link { area, label: label.into(), target });
    }
}
