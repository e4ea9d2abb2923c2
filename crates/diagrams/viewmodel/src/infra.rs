//! The actual state of nodes and components (power, processes and network), regardless of what the
//! API reports.

use api::core::v1::Node;
use base::{BTreeMap, Str};
use diagnosis::NodeFault;
use diagnosis::verdict::NodeState;
use protocol::Kind;

/// The state of a cluster's nodes and components, including injected faults.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Infra {
    /// The control plane components, in drawing order.
    pub parts: Vec<Component>,
    /// The nodes with a fault. A node that is not listed is running and connected.
    pub machines: BTreeMap<Str, Machine>,
}

/// A control plane component.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Component {
    /// The kind of component.
    pub kind: Kind,
    /// The component's name.
    pub name: Str,
    /// Whether the process is running.
    pub running: bool,
    /// The member state, if this is one of several etcd members.
    pub member: Option<Member>,
}

/// The state of an etcd member within its cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Member {
    /// Whether the member is the Raft leader.
    pub leads: bool,
    /// Whether the member can reach the API server and the other connected members.
    pub joined: bool,
}

/// The actual state of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Machine {
    /// Whether the node is powered on.
    pub powered: bool,
    /// Whether the node can reach the control plane.
    pub joined: bool,
    /// Whether the kubelet is running.
    pub kubelet: bool,
    /// Whether kube-proxy is running. `None` if the cluster has no kube-proxy.
    pub kube_proxy: Option<bool>,
}

impl Default for Machine {
    fn default() -> Machine {
        Machine { powered: true, joined: true, kubelet: true, kube_proxy: Some(true) }
    }
}

impl Machine {
    /// Returns whether the kubelet runs and can reach the API server.
    pub(crate) fn has_connected_kubelet(&self) -> bool {
        self.powered && self.joined && self.kubelet
    }
}

impl Infra {
    /// Returns the state of a node.
    pub fn machine(&self, name: &str) -> Machine {
        self.machines.get(name).copied().unwrap_or_default()
    }

    /// Returns the verdict on a node.
    pub fn node_state(&self, node: &Node) -> NodeState {
        let fault = match self.machine(&node.metadata.name) {
            Machine { powered: false, .. } => Some(NodeFault::PoweredOff),
            Machine { joined: false, .. } => Some(NodeFault::Partitioned),
            Machine { kubelet: false, .. } => Some(NodeFault::KubeletStopped),
            _ => None,
        };
        NodeState::of(node, fault)
    }

    /// Returns whether a control plane component of this kind exists and is running.
    pub fn runs(&self, kind: Kind) -> bool {
        self.parts.iter().any(|part| part.kind == kind && part.running)
    }
}
