//! Pod sandboxes, and the records of their containers.

use std::sync::Arc;

use api::core::v1::PodSpec;
use base::{Instant, Str};
use network::IpAddr;
use shell::files::Tree;

use super::Container;
use crate::log::Log;
use crate::tokens::ProjectedTokens;

/// A Pod sandbox: the Pod's network, volumes and containers on the node.
#[derive(Clone, Debug)]
pub struct Sandbox {
    /// The Pod's namespace.
    pub namespace: Str,
    /// The Pod's name.
    pub name: Str,
    /// The Pod's hostname.
    pub hostname: Str,
    /// The Pod's IP address.
    pub ip: Option<IpAddr>,
    /// Whether the Pod uses the host network.
    pub host_network: bool,
    /// Whether the sandbox is running. A stopped sandbox only retains its terminated containers.
    pub ready: bool,
    /// The creation time.
    pub created: Instant,
    /// The number of earlier sandboxes of this Pod.
    pub attempt: u32,
    /// The PID of its shim on the node, which the runtime assigns. The pause process has the next one.
    pub shim_pid: u32,
    /// The contents of the Pod's volumes, in spec order.
    pub volumes: Vec<Arc<Tree>>,
    /// The name of the disk that backs each volume. Empty for ephemeral volumes.
    pub disks: Vec<Str>,
    /// The ServiceAccount tokens, issued once a process in the Pod could read them.
    pub tokens: Option<Box<ProjectedTokens>>,
    /// The kernel parameters that have been set in the Pod's own namespaces.
    pub sysctls: Tree,
    /// The spec whose resources the Pod's cgroup has. `None` outside Kubernetes.
    pub cgroup_spec: Option<Arc<PodSpec>>,
    /// The containers, by the kubelet's container index (init containers first).
    pub slots: Vec<Slot>,
}

/// The current and previous instances of a container.
#[derive(Clone, Debug, Default)]
pub struct Slot {
    /// The current instance.
    pub current: Option<Box<Container>>,
    /// The previous, terminated instance.
    pub previous: Option<Box<PreviousInstance>>,
}

/// The record of a terminated container instance.
#[derive(Clone, Debug)]
pub struct PreviousInstance {
    /// The container ID.
    pub id: Str,
    /// The start time.
    pub started: Instant,
    /// The termination status.
    pub exit: Exit,
    /// The container log.
    pub log: Log,
}

/// The termination status of a container.
#[derive(Clone, Debug, PartialEq)]
pub struct Exit {
    /// The termination time.
    pub at: Instant,
    /// The exit code.
    pub code: i32,
    /// The reason, such as `Completed`, `Error`, `OOMKilled` or `StartError`.
    pub reason: Str,
    /// The termination message, or an empty string.
    pub message: Str,
    /// The error that ended a Node.js program.
    pub error: Option<Arc<nodejs::UncaughtError>>,
}
