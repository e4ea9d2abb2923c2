//! Node eligibility and node affinity for DaemonSet Pods.
//!
//! Upstream: `pkg/controller/daemon/daemon_controller.go` and
//! `pkg/controller/daemon/util/daemonset_util.go`.

use api::apps::v1::DaemonSet;
use api::core::v1::{Node, NodeSelector, NodeSelectorRequirement, NodeSelectorTerm, Pod};
use api::evidence::{Input, Topic};
use api::node_fit;
use base::{Str, list, lit};
use client::Plan;

use super::tolerated;

const NAME_FIELD: &str = "metadata.name";

/// Whether a node is eligible for a DaemonSet's Pod.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Eligibility {
    /// A Pod should be created if the node has none.
    pub should_run: bool,
    /// An existing Pod may keep running.
    pub may_stay: bool,
}

/// Returns whether the node should get a Pod and whether an existing one may stay. Follows
/// `NodeShouldRunDaemonPod`.
pub fn eligibility(set: &DaemonSet, node: &Node) -> Eligibility {
    let spec = &set.spec.template.spec;
    let named = spec.node_name.is_empty() || spec.node_name == node.metadata.name;
    if !named || !node_fit::fits_affinity(spec, node) {
        return Eligibility { should_run: false, may_stay: false };
    }

    if tolerated(set, node, &["NoSchedule", "NoExecute"]) {
        return Eligibility { should_run: true, may_stay: true };
    }

    // A NoSchedule taint keeps new Pods away, but doesn't evict running ones.
    Eligibility { should_run: false, may_stay: tolerated(set, node, &["NoExecute"]) }
}

/// Records why some nodes get no Pod. A taint on a node that the Pod selects takes precedence.
pub fn record_ineligible(set: &DaemonSet, nodes: &[(&Node, Eligibility)], plan: &mut Plan) {
    let spec = &set.spec.template.spec;
    let skipped = || nodes.iter().filter(|(_, fit)| !fit.should_run).map(|(node, _)| *node);
    let tainted = skipped().rfind(|node| node_fit::fits_affinity(spec, node));
    let Some(node) = tainted.or_else(|| skipped().next()) else { return };

    let message =
        format!("{} of {} nodes aren't eligible for a Pod", skipped().count(), nodes.len());
    let evidence = plan.decided(set, Topic::Status, "NodesNotEligible", &message);
    let blocks = |taint: &&api::core::v1::Taint| {
        !spec.tolerations.iter().any(|toleration| node_fit::tolerates(toleration, taint))
    };
    match tainted.and_then(|node| node.spec.taints.iter().find(blocks)) {
        Some(taint) => evidence.input(Input::of(node, &format!("spec.taints[{}]", taint.key))),
        None if spec.node_selector.is_empty() => evidence.field("spec.template.spec.affinity"),
        None => evidence.field("spec.template.spec.nodeSelector"),
    };
    evidence.suspect(Input::any::<Node>("")).suspect(Input::of(set, "spec.template.spec"));
}

/// Pins the Pod to one node with node affinity.
pub fn bound_to(mut pod: Pod, node: &Str) -> Pod {
    let rule = NodeSelectorRequirement {
        key: NAME_FIELD.into(),
        operator: lit!("In"),
        values: list![node.clone()],
    };

    let affinity = pod.spec.edit().affinity.get_or_insert_default();
    let affinity = affinity.node_affinity.get_or_insert_default();
    let required = affinity
        .required_during_scheduling_ignored_during_execution
        .get_or_insert_with(|| Box::new(NodeSelector { node_selector_terms: list![] }));
    let term = NodeSelectorTerm { match_fields: list![rule], ..NodeSelectorTerm::default() };
    required.node_selector_terms = list![term];
    pod
}

/// Returns the node that the Pod is bound or pinned to, or an empty name.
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
