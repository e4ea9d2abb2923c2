//! Pins a DaemonSet's Pods to their nodes, and records why the other nodes get none.
//!
//! Upstream: `pkg/controller/daemon/daemon_controller.go` and
//! `pkg/controller/daemon/util/daemonset_util.go`.

use api::apps::v1::DaemonSet;
use api::core::v1::{Node, NodeSelector, NodeSelectorRequirement, NodeSelectorTerm, Pod};
use api::daemon_fit::{self, Eligibility, NAME_FIELD};
use api::evidence::{Input, Topic};
use base::{Str, list, lit};
use client::Plan;

/// Records why some nodes get no Pod. A taint on a node that the Pod selects takes precedence.
pub fn record_ineligible(set: &DaemonSet, nodes: &[(&Node, Eligibility)], plan: &mut Plan) {
    let spec = &set.spec.template.spec;
    let skipped = || nodes.iter().filter(|(_, fit)| !fit.should_run).map(|(node, _)| *node);
    let tainted = skipped().rfind(|node| daemon_fit::selects(spec, node));
    let Some(node) = tainted.or_else(|| skipped().next()) else { return };

    let message =
        format!("{} of {} nodes aren't eligible for a Pod", skipped().count(), nodes.len());
    let evidence = plan.decided(set, Topic::Status, "NodesNotEligible", &message);
    match tainted.and_then(|node| daemon_fit::untolerated(spec, node).next()) {
        Some(taint) => evidence.input(Input::of(node, &format!("spec.taints[{}]", taint.key))),
        None if !spec.node_name.is_empty() => evidence.field("spec.template.spec.nodeName"),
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
