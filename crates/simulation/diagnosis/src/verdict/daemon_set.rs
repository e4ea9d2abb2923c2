//! The nodes on which a DaemonSet should have a Pod, according to the nodes as they are now.

use api::apps::v1::DaemonSet;
use api::core::v1::{Node, Pod, PodSpec, Taint};
use api::daemon_fit::{self, Eligibility};
use api::{Kind as _, Object};
use base::{HashMap, Str};
use protocol::model::daemonset::Exclusion;

use super::{Objects, PodState};

/// The taint that keeps ordinary Pods off the control plane.
pub const CONTROL_PLANE_TAINT: &str = "node-role.kubernetes.io/control-plane";

/// A node, and whether a DaemonSet runs there.
#[derive(Clone, Debug)]
pub struct Placement {
    /// The node.
    pub node: Object,
    /// The DaemonSet's Pod for this node. While one is being replaced, this is the new one.
    pub pod: Option<Object>,
    /// Why the node should have no Pod.
    pub exclusion: Option<Exclusion>,
}

impl Placement {
    /// Returns the placements on all nodes, or none for an object that isn't a DaemonSet.
    pub fn all(objects: &dyn Objects, subject: &Object) -> Vec<Placement> {
        let Some(set) = subject.get::<DaemonSet>() else { return Vec::new() };
        let mut pods = objects.controlled_by(subject, Pod::INFO);
        base::sort::by_key(&mut pods, |pod| (is_live(pod), pod.meta().creation_timestamp));
        let by_node: HashMap<Str, &Object> =
            pods.iter().filter_map(|pod| Some((daemon_fit::node_of(pod.get()?), pod))).collect();

        let placement = |node: Object| {
            let pod = by_node.get(node.name()).map(|pod| (*pod).clone());
            let has_pod = pod.as_ref().is_some_and(is_live);
            let exclusion = exclusion(&set.spec.template.spec, node.get()?, has_pod);
            Some(Placement { node, pod, exclusion })
        };
        objects.list(Node::INFO, "").into_iter().filter_map(placement).collect()
    }

    /// Returns whether the node should have a Pod, but has no live one.
    pub fn is_vacant(&self) -> bool {
        self.exclusion.is_none() && !self.pod.as_ref().is_some_and(is_live)
    }
}

fn is_live(pod: &Object) -> bool {
    pod.get().is_some_and(|pod| PodState::of(pod).is_live())
}

/// Returns the reason that Pods with this spec don't belong on a node.
fn exclusion(spec: &PodSpec, node: &Node, has_pod: bool) -> Option<Exclusion> {
    let Eligibility { should_run, may_stay } = daemon_fit::eligibility(spec, node);
    if should_run || has_pod && may_stay {
        return None;
    }

    // Only NoExecute explains why a Pod is evicted.
    let taint = daemon_fit::untolerated(spec, node)
        .filter(|taint| taint.effect == "NoExecute" || !has_pod)
        .min_by_key(|taint| taint.effect != "NoExecute");
    // No label would bring a Pod to the control plane, so its taint is the first reason.
    if taint.is_some_and(|taint| taint.key == CONTROL_PLANE_TAINT) {
        return Some(Exclusion::ControlPlaneTaint);
    }

    let labels = &node.metadata.labels;
    if spec.node_selector.iter().any(|(key, value)| labels.get(key) != Some(value)) {
        return Some(Exclusion::NodeSelector);
    }
    if !daemon_fit::selects(spec, node) {
        return Some(Exclusion::NodeAffinity);
    }

    let Taint { key, value, effect, .. } = taint?;
    let separator = if value.is_empty() { "" } else { "=" };
    Some(Exclusion::Taint(format!("{key}{separator}{value}:{effect}")))
}
