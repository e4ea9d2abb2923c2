//! The view model of the Shop diagram.

use serde::{Deserialize, Serialize};

use crate::{Key, Requests};

/// The key of whoever sends requests to the namespace.
pub const CUSTOMERS: &str = "customers";
/// The key of the counts and outcomes of the cluster's requests.
pub const STRIP: &str = "strip";
/// The key of the box around the control plane's components.
pub const CONTROL_PLANE: &str = "control-plane";
/// The key of an item without a shape. While it's present, each node has a bar of its requested CPU.
pub const CAPACITY: &str = "capacity";
/// The same for each Pod's image tag.
pub const VERSIONS: &str = "versions";
/// The same for Kubernetes' terms and names, in place of plain words.
pub const NAMES: &str = "names";

/// An item of the Shop diagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum Part {
    Customers { senders: u32, routes: Vec<Route> },
    Strip(Strip),
    Service { routes: Vec<Route> },
    Deployment { replicas: u32 },
    Node { cpu_percent: u32 },
    Pod(Pod),
    Claim { file: Option<File> },
}

/// Where an item sends requests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Route {
    /// The Service, Pod or node, or `None` if nothing has the address.
    pub to: Option<Key>,
    /// What becomes of those requests.
    pub flow: Flow,
}

/// What becomes of the requests on a route. Where routes overlap, the greater one is drawn on top.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Flow {
    /// There have been none lately.
    Idle,
    /// They are turned away.
    Failed,
    /// They are served.
    Served,
}

/// How a request has failed at a Pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Failure {
    /// Nothing listens on its port.
    Refused,
    /// The response came too late.
    Late,
    /// The response was a server error, or the connection was reset.
    Error,
}

/// The cluster's requests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Strip {
    /// The counts since the cluster started.
    pub counts: Requests,
    /// Whether each of the latest requests was served, oldest first.
    pub latest: Vec<bool>,
}

/// A Pod. One without a node has the scheduler's reason as the note of its status.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pod {
    /// The name without the suffix that tells copies apart: `shop`.
    pub family: String,
    /// That suffix: `2` or `x7k2p`. It may be empty.
    pub suffix: String,
    /// The image's tag. Empty for a Pod that the Service doesn't select.
    pub version: String,
    /// How the last request that arrived has failed, if it has.
    pub failure: Option<Failure>,
    /// The file that it shows, unless that is on a PVC.
    pub file: Option<File>,
    /// The PVCs that it uses.
    pub claims: Vec<Key>,
}

/// A file that the annotation `orrery.dev/show-file` names.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct File {
    /// The path in the container.
    pub path: String,
    /// The last lines that aren't blank, or `None` while no container runs to have the file.
    pub lines: Option<Vec<String>>,
    /// The number of lines before those.
    pub earlier_lines: u32,
}
