//! Decides on which nodes a DaemonSet has a Pod.
//!
//! Upstream: `pkg/controller/daemon/daemon_controller.go` and
//! `pkg/controller/daemon/util/daemonset_util.go`.

use base::Str;

use crate::core::v1::{Node, Pod, PodSpec, Taint};
use crate::node_fit;

/// The node field by which a daemon Pod's affinity names its node.
pub const NAME_FIELD: &str = "metadata.name";

const NETWORK_UNAVAILABLE: &str = "node.kubernetes.io/network-unavailable";
const TOLERATED: [(&str, &str); 7] = [
    ("node.kubernetes.io/not-ready", "NoExecute"),
    ("node.kubernetes.io/unreachable", "NoExecute"),
    ("node.kubernetes.io/disk-pressure", "NoSchedule"),
    ("node.kubernetes.io/memory-pressure", "NoSchedule"),
    ("node.kubernetes.io/pid-pressure", "NoSchedule"),
    ("node.kubernetes.io/unschedulable", "NoSchedule"),
    (NETWORK_UNAVAILABLE, "NoSchedule"),
];

/// Whether a node is eligible for a DaemonSet's Pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Eligibility {
    /// A Pod should be created if the node has none.
    pub should_run: bool,
    /// An existing Pod may keep running.
    pub may_stay: bool,
}

/// Returns whether a node should get a daemon Pod with this spec, and whether an existing one may
/// stay. Follows `NodeShouldRunDaemonPod`.
pub fn eligibility(spec: &PodSpec, node: &Node) -> Eligibility {
    if !selects(spec, node) {
        return Eligibility { should_run: false, may_stay: false };
    }

    // A NoSchedule taint keeps new Pods away, but doesn't evict running ones.
    Eligibility {
        should_run: untolerated(spec, node).next().is_none(),
        may_stay: untolerated(spec, node).all(|taint| taint.effect != "NoExecute"),
    }
}

/// Returns whether a node matches the spec's `nodeName`, node selector and required node affinity.
pub fn selects(spec: &PodSpec, node: &Node) -> bool {
    let is_named = spec.node_name.is_empty() || spec.node_name == node.metadata.name;
    is_named && node_fit::fits_affinity(spec, node)
}

/// Iterates over the taints that keep a daemon Pod off a node, despite its default tolerations.
pub fn untolerated<'a>(spec: &'a PodSpec, node: &'a Node) -> impl Iterator<Item = &'a Taint> {
    node_fit::untolerated(node, &spec.tolerations).filter(move |taint| {
        let mut defaults = default_tolerations(spec.host_network);
        matches!(&*taint.effect, "NoSchedule" | "NoExecute")
            && !defaults.any(|(key, effect)| taint.key == key && taint.effect == effect)
    })
}

/// Iterates over the key and the effect of each toleration that the controller adds to its Pods.
pub fn default_tolerations(
    uses_host_network: bool,
) -> impl Iterator<Item = (&'static str, &'static str)> {
    TOLERATED.into_iter().filter(move |(key, _)| uses_host_network || *key != NETWORK_UNAVAILABLE)
}

/// Returns the node that a daemon Pod is bound or pinned to, or an empty name.
pub fn node_of(pod: &Pod) -> Str {
    if !pod.spec.node_name.is_empty() {
        return pod.spec.node_name.clone();
    }

    let affinity = pod.spec.affinity.as_ref().and_then(|affinity| affinity.node_affinity.as_ref());
    let required = affinity
        .and_then(|affinity| affinity.required_during_scheduling_ignored_during_execution.as_ref());
    let fields = required
        .into_iter()
        .flat_map(|selector| &selector.node_selector_terms)
        .flat_map(|term| &term.match_fields);
    let named = fields.into_iter().find(|rule| rule.key == NAME_FIELD && rule.values.len() == 1);
    named.map(|rule| rule.values[0].clone()).unwrap_or_default()
}
