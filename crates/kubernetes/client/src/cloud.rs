//! Cloud provider requests and responses, modeled on the interfaces of k8s.io/cloud-provider.
//!
//! Upstream: `staging/src/k8s.io/cloud-provider/cloud.go`.
//!
//! A component puts a [`CloudRequest`] into its outbox and later receives a [`CloudReply`] as an
//! input. The provider is a separate state machine in the simulation.

use std::sync::Arc;

use api::Map;
use api::core::v1::{NodeAddress, Taint};
use base::{Duration, List, Str};

/// A request to the provider.
#[derive(Clone, Debug, PartialEq)]
pub enum CloudRequest {
    /// Looks up a VM by provider ID, or by node name if the ID is empty.
    Machine {
        /// The provider ID, such as `aws:///us-east-1a/i-0123`.
        provider_id: Str,
        /// The node's name.
        node: Str,
    },
    /// Creates or updates a load balancer.
    EnsureBalancer(Box<BalancerSpec>),
    /// Sets a load balancer's backend nodes.
    UpdateBalancer {
        /// The load balancer's name.
        name: Str,
        /// The nodes, in order.
        nodes: Arc<[Str]>,
    },
    /// Looks up a load balancer by name.
    FindBalancer(Str),
    /// Deletes the named load balancer, if it exists.
    DeleteBalancer(Str),
    /// Lists the routes to nodes.
    Routes,
    /// Creates a route, unless it exists.
    CreateRoute(Route),
    /// Deletes a route, if it exists.
    DeleteRoute(Route),
    /// Lists the node groups.
    Groups,
    /// Scales a node group up. Never scales it down.
    Grow {
        /// The group's name.
        group: Str,
        /// The target number of VMs.
        size: usize,
    },
    /// Terminates a VM and reduces its group's size by one.
    Terminate {
        /// The name of the VM's node.
        node: Str,
    },
    /// Creates a disk, unless one with this name exists.
    CreateDisk(Box<DiskSpec>),
    /// Deletes the disk with this ID, if it exists.
    DeleteDisk(Str),
    /// Attaches a disk to a node's VM.
    AttachDisk {
        /// The disk's ID.
        disk: Str,
        /// The node's name.
        node: Str,
    },
    /// Detaches a disk from a node's VM.
    DetachDisk {
        /// The disk's ID.
        disk: Str,
        /// The node's name.
        node: Str,
    },
    /// Expands a disk to at least this size.
    GrowDisk {
        /// The disk's ID.
        disk: Str,
        /// The new size in GiB.
        gib: i64,
    },
}

impl CloudRequest {
    /// Returns whether the request changes nothing.
    pub fn is_lookup(&self) -> bool {
        matches!(
            self,
            CloudRequest::Machine { .. }
                | CloudRequest::FindBalancer(_)
                | CloudRequest::Routes
                | CloudRequest::Groups
        )
    }

    /// Returns the name of the operation.
    pub fn name(&self) -> &'static str {
        match self {
            CloudRequest::Machine { .. } => "Machine",
            CloudRequest::EnsureBalancer(_) => "EnsureBalancer",
            CloudRequest::UpdateBalancer { .. } => "UpdateBalancer",
            CloudRequest::FindBalancer(_) => "FindBalancer",
            CloudRequest::DeleteBalancer(_) => "DeleteBalancer",
            CloudRequest::Routes => "Routes",
            CloudRequest::CreateRoute(_) => "CreateRoute",
            CloudRequest::DeleteRoute(_) => "DeleteRoute",
            CloudRequest::Groups => "Groups",
            CloudRequest::Grow { .. } => "Grow",
            CloudRequest::Terminate { .. } => "Terminate",
            CloudRequest::CreateDisk(_) => "CreateDisk",
            CloudRequest::DeleteDisk(_) => "DeleteDisk",
            CloudRequest::AttachDisk { .. } => "AttachDisk",
            CloudRequest::DetachDisk { .. } => "DetachDisk",
            CloudRequest::GrowDisk { .. } => "GrowDisk",
        }
    }
}

/// The provider's response.
pub type CloudReply = Result<CloudAnswer, CloudError>;

/// A successful response.
#[derive(Clone, Debug, PartialEq)]
pub enum CloudAnswer {
    /// The operation succeeded.
    Done,
    /// The VM, or `None` if it doesn't exist.
    Machine(Option<Box<MachineInfo>>),
    /// The load balancer, or `None` if it doesn't exist.
    Balancer(Option<BalancerAddress>),
    /// Routes, ordered by destination.
    Routes(Vec<Route>),
    /// Node groups, ordered by name.
    Groups(Vec<GroupInfo>),
    /// A disk.
    Disk(Box<DiskInfo>),
}

/// A provider error or timeout. The request had no effect.
#[derive(Clone, Debug, PartialEq)]
pub struct CloudError {
    /// The error message.
    pub message: Str,
    /// When to retry. `None` means normal backoff.
    pub retry_after: Option<Duration>,
}

impl CloudError {
    /// Creates an error that is retried with backoff.
    pub fn new(message: impl Into<Str>) -> CloudError {
        CloudError { message: message.into(), retry_after: None }
    }
}

/// VM metadata, as the cloud node controllers see it.
#[derive(Clone, Debug, PartialEq)]
pub struct MachineInfo {
    /// The provider ID, such as `aws:///us-east-1a/i-0123`.
    pub provider_id: Str,
    /// The instance type, such as `c5.xlarge`.
    pub instance_type: Str,
    /// The VM's region.
    pub region: Str,
    /// The VM's zone. Empty if the provider has no zones.
    pub zone: Str,
    /// The VM's IP addresses and hostnames.
    pub addresses: Vec<NodeAddress>,
    /// Provider-specific node labels.
    pub labels: Map<Str>,
    /// Whether the VM is stopped. A stopped VM can be started again.
    pub stopped: bool,
}

/// A load balancer for a Service.
#[derive(Clone, Debug, PartialEq)]
pub struct BalancerSpec {
    /// The load balancer's name.
    pub name: Str,
    /// The Service, as `namespace/name`.
    pub service: Str,
    /// The requested IP address. Empty lets the provider choose.
    pub address: Str,
    /// The ports to forward.
    pub ports: Vec<BalancerPort>,
    /// The backend nodes.
    pub nodes: Arc<[Str]>,
    /// The Service's `healthCheckNodePort`, or 0 to probe the first node port.
    pub health_port: u16,
    /// The allowed source CIDRs. Empty allows all clients.
    pub ranges: Vec<Str>,
    /// Whether session affinity is on.
    pub sticky: bool,
    /// The Service's annotations.
    pub annotations: Map<Str>,
}

/// A port of a load balancer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BalancerPort {
    /// The port that the load balancer listens on.
    pub port: u16,
    /// The node port that it forwards to.
    pub node_port: u16,
    /// The protocol, such as `TCP` or `UDP`.
    pub protocol: Str,
}

/// The external address of a load balancer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BalancerAddress {
    /// The hostname. Empty if the provider assigns an IP address instead.
    pub hostname: Str,
    /// The IP address. Empty if the provider assigns a hostname instead.
    pub ip: Str,
    /// The `ipMode`: packets arrive addressed to the node (`Proxy`) or to the load balancer
    /// (`VIP`).
    pub ip_mode: Option<Str>,
}

/// A route to the Pods of a node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Route {
    /// The node's Pod CIDR.
    pub destination: Str,
    /// The node.
    pub node: Str,
}

/// A node group: a set of identical VMs.
#[derive(Clone, Debug, PartialEq)]
pub struct GroupInfo {
    /// The group's name.
    pub name: Str,
    /// The target number of VMs.
    pub size: usize,
    /// The minimum size.
    pub min: usize,
    /// The maximum size.
    pub max: usize,
    /// The node names of the group's VMs, including VMs that are still booting.
    pub nodes: Vec<Str>,
    /// The CPU of a new node, in millicores.
    pub cpu_milli: i64,
    /// The memory of a new node, in bytes.
    pub memory: i64,
    /// The Pod capacity of a new node.
    pub pods: i64,
    /// The labels of a new node.
    pub labels: Map<Str>,
    /// The taints of a new node.
    pub taints: List<Taint>,
}

/// The parameters of a new disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiskSpec {
    /// The disk's name, which makes creation idempotent.
    pub name: Str,
    /// The size in GiB.
    pub gib: i64,
    /// The zone to create the disk in. Empty lets the provider choose.
    pub zone: Str,
    /// The disk type, such as `gp3`. Empty selects the default.
    pub kind: Str,
}

/// A disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiskInfo {
    /// The disk ID, which is also the CSI volume handle.
    pub id: Str,
    /// The size in GiB.
    pub gib: i64,
    /// The disk's zone. Empty for a regional disk.
    pub zone: Str,
    /// The disk's region.
    pub region: Str,
    /// The device path on the node. Empty while the disk is detached.
    pub device: Str,
}
