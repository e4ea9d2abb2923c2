//! Says when a running component has lost the API server, so that its knowledge is no longer current.

use cluster::ApiServerState;
use i18n::t;
use protocol::{Answer, Kind, StatusIcon, View};

use super::Inside;
use super::etcd::has_quorum;
use crate::diagrams::marked;

/// Why a component can't watch or write.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Outage {
    /// The API server's process doesn't run.
    Stopped,
    /// The API server runs, but etcd's static Pod doesn't.
    NoEtcd,
    /// The API server can't reach a majority of etcd's members.
    NoQuorum,
    /// The component's node can't reach the control plane.
    Partition,
}

impl Outage {
    /// Returns what keeps the API server from serving any client.
    pub fn of_cluster(inside: &Inside<'_>) -> Option<Outage> {
        match inside.cluster.api_server_state() {
            ApiServerState::Stopped => Some(Outage::Stopped),
            ApiServerState::WithoutEtcd => Some(Outage::NoEtcd),
            ApiServerState::Serving => (!has_quorum(inside.cluster)).then_some(Outage::NoQuorum),
        }
    }

    /// Returns what keeps the API server from serving a node.
    pub fn of_node(inside: &Inside<'_>, node: &str) -> Option<Outage> {
        if !inside.cx.world.infra.machine(node).joined {
            return Some(Outage::Partition);
        }
        Outage::of_cluster(inside)
    }
}

/// Returns the summary that replaces a diagram's own. A pinned decision keeps its summary, and a
/// component that doesn't run says so itself.
pub fn summary(inside: &Inside<'_>, view: View, node: &str) -> Option<Answer> {
    if inside.pinned.is_some() {
        return None;
    }

    let infra = &inside.cx.world.infra;
    let machine = infra.machine(node);
    let (component, outage) = match view {
        View::ApiServer => ("apiserver", Outage::of_cluster(inside)?),
        View::Controllers if infra.runs(Kind::ControllerManager) => {
            ("controllers", Outage::of_cluster(inside)?)
        }
        View::Cloud if infra.runs(Kind::CloudControllerManager) => {
            ("controllers", Outage::of_cluster(inside)?)
        }
        View::Scheduler if infra.runs(Kind::Scheduler) => {
            ("scheduler", Outage::of_cluster(inside)?)
        }
        View::Kubelet if machine.powered && machine.kubelet && !node.is_empty() => {
            ("kubelet", Outage::of_node(inside, node)?)
        }
        // etcd's diagram counts the members, and a node's rules carry packets without an API server.
        _ => return None,
    };

    let (mark, cause) = match outage {
        Outage::Stopped => (StatusIcon::Off, "stopped"),
        Outage::NoEtcd => (StatusIcon::Failed, "etcd"),
        Outage::NoQuorum => (StatusIcon::Failed, "quorum"),
        Outage::Partition => (StatusIcon::Off, "partition"),
    };
    Some(marked(mark, t!("summary-component-outage", component, cause)))
}
