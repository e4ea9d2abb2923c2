//! Lists what each workload depends on, so that the Problems list agrees with the map.

use api::object::Key;
use base::Duration;
use diagnosis::problems::{Call, CallFault};
use i18n::t;
use protocol::Impact;
use protocol::model::application::CallStatus;

use super::calls::{Edge, cause};
use super::graph::Graph;
use super::pods::PodIndex;
use super::{Application, is_system, workloads};
use crate::diagrams::{Diagram as _, DiagramContext, describe_allowed};
use crate::world::{ChangedObject, World};

/// In a cluster with more Pods, they aren't indexed, and only the Pod templates are checked.
const PODS_MAX: usize = 5_000;
/// An address that isn't configured is a dependency once it has been called for this long.
const CALLED_FOR: Duration = Duration::secs(3);
/// It stops being one once its next request is this late. A client that backs off doubles its
/// pause.
const IDLE_FOR: Duration = Duration::secs(15);
/// The most failing calls that are named.
const FAILING_MAX: usize = 10;

/// Finds the dependencies of all workloads outside the system namespaces.
#[derive(Default)]
pub struct DependencyTracker(Application);

/// What the call graph says about a cluster.
pub struct Dependencies {
    /// The calls to Services that their callers depend on.
    pub calls: Vec<Call>,
    /// The calls that the map draws as failing, whether their callers depend on them or not.
    pub failing: Vec<Impact>,
    /// The number of the graph's cards and edges.
    pub graph_size: usize,
}

impl DependencyTracker {
    /// Notes a changed object.
    pub fn touched(&mut self, changed: &ChangedObject) {
        self.0.touched(changed);
    }

    /// Builds the call graph, and lists its calls.
    pub fn find(&mut self, cx: &DiagramContext<'_>) -> Dependencies {
        let Application { pods, references, probes, .. } = &mut self.0;
        if cx.world.count("Pod") <= PODS_MAX {
            pods.update(cx.world);
        } else {
            *pods = PodIndex::default();
        }

        let includes = |namespace: &str| !is_system(namespace);
        let workloads = workloads::all(cx.world, pods, &includes);
        let references = references.of_all(cx, &workloads);
        let graph = Graph::build(cx, &workloads, &includes, &references, probes);

        let mut calls = Vec::new();
        for edge in &graph.edges {
            let is_transient = edge.observed.as_ref().is_some_and(|seen| {
                let is_idle = cx.now.since(seen.last) >= seen.pause + seen.pause + IDLE_FOR;
                edge.configured.is_none() && (seen.last.since(seen.first) < CALLED_FOR || is_idle)
            });
            if is_transient {
                continue;
            }

            let id = &graph.nodes[edge.from].id;
            let caller = cx.world.object(id.kind, &id.key);
            let (Some(caller), Some(service)) = (caller, &edge.service) else { continue };
            calls.push(Call {
                caller: caller.clone(),
                is_workload: edge.from < workloads.len(),
                service: service.clone(),
                address: edge.address.clone(),
                source: edge.configured.as_ref().map(|it| it.source.clone()),
                setting: edge.configured.as_ref().and_then(|it| it.setting.clone()),
                fault: fault(cx.world, edge, service),
            });
        }

        let graph_size = graph.nodes.len() + graph.edges.len();
        Dependencies { calls, failing: failing_calls(&graph), graph_size }
    }
}

fn failing_calls(graph: &Graph<'_>) -> Vec<Impact> {
    let describe = |edge: &Edge| {
        let caller = &graph.nodes[edge.from].item;
        let (address, cause) = (&edge.address, cause(edge.status));
        let text = t!("map-failing-call", caller = &caller.name, address, cause);
        Impact { text, key: caller.key.clone() }
    };
    let failing = graph.edges.iter().filter(|edge| edge.status.is_failing());
    failing.take(FAILING_MAX).map(describe).collect()
}

fn fault(world: &World, edge: &Edge, service: &Key) -> Option<CallFault> {
    if let Some(by) = &edge.denied_by {
        let (namespace, name) = network::trace::policies(by).next()?.split_once('/')?;
        let direction = if by.starts_with("egress") { "egress" } else { "ingress" };
        return Some(CallFault::Denied {
            policy: Key::new(namespace, name),
            is_dns: edge.status == CallStatus::DnsDenied,
            rules: describe_allowed(world, namespace, by, direction),
        });
    }

    match edge.status {
        CallStatus::MissingService => {
            Some(CallFault::MissingService(world.memory.deleted_at("Service", service)))
        }
        CallStatus::WrongPort => Some(CallFault::WrongPort),
        CallStatus::WrongTargetPort => Some(CallFault::ClosedPort),
        _ => None,
    }
}
