//! The amounts behind a node's bar: those that a cycle compared, or those of the displayed time.

use api::Kind as _;
use api::core::v1::{Node, Pod};
use api::{Map, Quantity};
use cluster::Cluster;
use cluster::decisions::{EvaluatedNode, SchedulingCycle};
use protocol::model::inside::scheduler::Load;

use crate::diagrams::inside::pods;

/// One resource of one node, in the scheduler's units.
pub struct Requests {
    /// What the node has.
    pub allocatable: i64,
    /// The requests of all Pods on the node.
    pub total: i64,
    /// The request of the cycle's Pod, if that is on the node or looks for one. Otherwise 0.
    own: i64,
    /// Whether `total` includes `own`.
    is_placed: bool,
}

impl Requests {
    /// Returns what the scheduler compared.
    pub fn in_cycle(cycle: &SchedulingCycle, node: &EvaluatedNode, resource: &str) -> Requests {
        Requests {
            allocatable: node.allocatable.get(resource),
            total: node.requested.get(resource),
            own: cycle.requests.get(resource),
            is_placed: false,
        }
    }

    /// Returns what the API server has now, or `None` if the node is gone.
    pub fn now(
        cluster: &Cluster,
        cycle: &SchedulingCycle,
        node: &str,
        resource: &str,
    ) -> Option<Requests> {
        let amount = |list: &Map<Quantity>| match (list.get(resource), resource) {
            (Some(quantity), "cpu") => quantity.milli_value(),
            (Some(quantity), _) => quantity.value(),
            (None, _) => 0,
        };
        let request = |pod: &Pod| amount(&api::quota::pod_totals(&pod.spec).0);

        let object = cluster.server().get(Node::INFO, "", node)?;
        let allocatable = amount(&object.get::<Node>()?.status.allocatable);
        let assigned = pods::on_node(cluster, node);
        let active = assigned.iter().filter(|pod| !pod.has_finished());
        let total = active.map(|pod| request(pod)).fold(0, i64::saturating_add);

        let pod = pods::current(cluster, &cycle.pod).filter(|pod| !pod.has_finished());
        let pod = pod.filter(|pod| pod.spec.node_name.is_empty() || pod.spec.node_name == node);
        Some(Requests {
            allocatable,
            total,
            own: pod.as_deref().map_or(0, request),
            is_placed: pod.is_some_and(|pod| pod.spec.node_name == node),
        })
    }

    /// Returns the bar, unless the node has none of the resource.
    pub fn load(&self) -> Option<Load> {
        /// The most thousandths of a node that are sent. The bars end well before this.
        const SHARE_MAX: i128 = 2_000;

        let allocatable = i128::from(self.allocatable);
        let share = |amount: i64| (i128::from(amount) * 1_000 / allocatable).clamp(0, SHARE_MAX);
        let others = if self.is_placed { self.total - self.own } else { self.total };
        (allocatable > 0)
            .then(|| Load { requested: share(others) as u32, added: share(self.own) as u32 })
    }
}
