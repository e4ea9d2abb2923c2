//! The view models of the Pod diagram and the Pod timeline.

use serde::{Deserialize, Serialize};

use crate::{Micros, Overflow, TimeRange};

/// The visible part of a time axis.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Window {
    /// The left end.
    pub from: Micros,
    /// The right end.
    pub to: Micros,
    /// The current time.
    pub now: Micros,
}

/// The Pod of the Pod diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PodDetail {
    /// The time axis of its containers.
    pub window: Window,
    /// When it was created. The axis is labeled with the time since then.
    pub created: Micros,
    /// Its IP address. Empty if it has none yet.
    pub ip: String,
    /// Its containers and volumes that weren't sent.
    pub omitted: Overflow,
}

/// A container. Its item's spans are its runs and back-off delays, and its edges lead to the volumes
/// that it mounts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContainerLane {
    /// Its role in the Pod.
    pub role: ContainerRole,
    /// Its image.
    pub image: String,
    /// Its probes.
    pub probes: Vec<ProbeRow>,
    /// Its files, if it's running and is its Pod's only container.
    pub files: Option<ContainerFiles>,
    /// The registry from which the kubelet has failed to pull its image.
    pub failed_registry: Option<String>,
}

/// The files of a running container, apart from its volumes and its base OS.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContainerFiles {
    /// The files that its image is known to have.
    pub of_image: FileNames,
    /// The files that it has written, starting with the newest.
    pub written: FileNames,
    /// Whether it has `readOnlyRootFilesystem`, so that it can write only to its volumes.
    pub is_read_only: bool,
}

/// The start of a list of files.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileNames {
    /// The names of the first files, without their directories.
    pub first: Vec<String>,
    /// The length of the whole list.
    pub count: u32,
}

/// When a container starts, and whether it keeps running.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum ContainerRole {
    /// Must finish before the next container starts.
    Init,
    /// Starts before the application, and keeps running.
    Sidecar,
    /// Starts last.
    #[default]
    Application,
}

/// One probe of a container.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProbeRow {
    /// The kind of probe: `startup`, `liveness` or `readiness`.
    pub name: String,
    /// Its current effect, such as `gets no traffic`.
    pub status: String,
    /// Its failures. Those too close together to draw are merged into a range.
    pub failures: Vec<TimeRange>,
}

/// The lane of the Pod timeline that all other lanes belong to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timeline {
    /// The time axis.
    pub window: Window,
    /// Where the requests in this lane went. Empty if it shows no requests.
    pub target: String,
}
