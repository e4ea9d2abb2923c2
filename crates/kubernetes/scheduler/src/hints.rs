//! Queueing hints: which cluster changes may make an unschedulable Pod schedulable.
//!
//! Simulates the plugins' `EventsToRegister`. Known deviations:
//! - As observed on a real cluster, a new taint or cordon requeues Pods rejected by any plugin,
//!   except for a missing topology spread label. Upstream's source suggests fewer retries.
//! - The hints are coarser than upstream's. A new node, new node labels or new namespace labels
//!   requeue every Pod rejected by InterPodAffinity, whatever its topology keys. A new node
//!   requeues every Pod rejected by NodeVolumeLimits. Deleting a Pod with volumes requeues every
//!   Pod rejected by VolumeRestrictions or NodeVolumeLimits. A change to a PV, StorageClass,
//!   CSINode, CSIDriver or CSIStorageCapacity requeues every Pod rejected by the plugins that read
//!   it.
//!
//! Upstream: `pkg/scheduler/framework/plugins/`.

use api::Map;
use api::core::v1::{Node, Pod};
use api::node_fit::tolerates;
use api::object::Key;
use base::Str;
use client::resources::Resources;

use crate::cache::NodeChange;
use crate::needs::{Requirements, Term, Terms};
use crate::plugins::{Plugins, node_affinity, set_of};
use crate::queue::Waiting;
use crate::volumes;

/// A change that may make a Pod schedulable.
#[derive(Clone, Copy, Debug)]
pub enum Change<'a> {
    /// A node was added or changed.
    Node(&'a Node, NodeChange, &'a AllocatableChange),
    /// A node was deleted.
    NodeGone,
    /// A Pod was placed on a node, or its labels changed there.
    PodPlaced(&'a Pod),
    /// A Pod with these affinity terms was removed from its node.
    PodGone(&'a Pod, &'a Terms),
    /// A claim was added or changed.
    Claim(&'a Key),
    /// Another storage object changed, which these volume plugins read.
    Volumes(&'static [&'static str]),
    /// A DeviceClass, ResourceSlice or ResourceClaim changed.
    Devices,
    /// A namespace was added, deleted or relabeled.
    Namespaces,
}

/// A node's allocatable resources before and after a change.
#[derive(Clone, Debug, Default)]
pub struct AllocatableChange {
    now: Allocatable,
    before: Option<Allocatable>,
}

#[derive(Clone, Debug, Default)]
struct Allocatable {
    resources: Resources,
    pods: i64,
}

impl AllocatableChange {
    /// Reads the allocatable resources of a node's current and previous states.
    pub fn new(now: &Node, before: Option<&Node>) -> AllocatableChange {
        let allocatable_of = |node: &Node| Allocatable {
            resources: Resources::of(&node.status.allocatable),
            pods: node.status.allocatable.get("pods").map_or(0, |quantity| quantity.value()),
        };
        AllocatableChange { now: allocatable_of(now), before: before.map(allocatable_of) }
    }

    /// Whether the Pod would fit on the empty node, and a resource that it requests has increased.
    fn may_fit(&self, needs: &Requirements) -> bool {
        let requests = &needs.requests;
        let now = &self.now;
        let before = self.before.as_ref();
        let scalars = requests.scalars.iter().map(|(name, amount)| (name.as_str(), *amount));
        let amounts = [
            ("cpu", requests.cpu),
            ("memory", requests.memory),
            ("ephemeral-storage", requests.ephemeral_storage),
        ];
        let requested =
            || amounts.into_iter().chain(scalars.clone()).filter(|(_, amount)| *amount > 0);

        let fits =
            now.pods >= 1 && requested().all(|(name, amount)| amount <= now.resources.get(name));
        let grew = |before: &Allocatable| {
            let more = |(name, _)| now.resources.get(name) > before.resources.get(name);
            now.pods > before.pods || requested().any(more)
        };
        fits && before.is_none_or(grew)
    }
}

const VOLUME_PLUGINS: [&str; 4] =
    ["VolumeRestrictions", "NodeVolumeLimits", "VolumeBinding", "VolumeZone"];

impl Change<'_> {
    /// Returns the plugins whose verdicts this change can affect.
    pub fn plugins(&self) -> Plugins {
        match self {
            Change::Node(_, change, _) if change.added || change.taints || change.labels => {
                Plugins::MAX
            }
            Change::Node(_, change, _) if change.allocatable => set_of(&["NodeResourcesFit"]),
            Change::Node(..) => 0,
            Change::NodeGone => set_of(&["PodTopologySpread"]),
            Change::PodPlaced(_) => set_of(&["InterPodAffinity", "PodTopologySpread"]),
            Change::PodGone(..) => set_of(&[
                "NodeResourcesFit",
                "NodePorts",
                "InterPodAffinity",
                "PodTopologySpread",
                "VolumeRestrictions",
                "NodeVolumeLimits",
            ]),
            Change::Claim(_) => set_of(&VOLUME_PLUGINS),
            Change::Volumes(plugins) => set_of(plugins),
            Change::Devices => set_of(&["DynamicResources"]),
            Change::Namespaces => set_of(&["InterPodAffinity"]),
        }
    }

    /// Whether this change may make a rejected Pod schedulable.
    pub fn may_help(&self, waiting: &Waiting) -> bool {
        let rejected_by = waiting.rejected_by & self.plugins();
        let Some(needs) = &waiting.needs else { return true };
        let rejected_by_any = |names: &[&str]| rejected_by & set_of(names) != 0;

        match self {
            Change::Node(node, change, allocatable) => {
                node_may_help(rejected_by, needs, node, *change, allocatable)
            }
            Change::PodPlaced(pod) => {
                (rejected_by_any(&["InterPodAffinity"]) && matches_affinity(waiting, needs, pod))
                    || (rejected_by_any(&["PodTopologySpread"]) && spread_matches(waiting, pod))
            }
            Change::PodGone(pod, terms) => {
                rejected_by_any(&["NodeResourcesFit"])
                    || (rejected_by_any(&["VolumeRestrictions", "NodeVolumeLimits"])
                        && pod.spec.volumes.iter().any(volumes::matters))
                    || (rejected_by_any(&["NodePorts"]) && shares_port(needs, pod))
                    || (rejected_by_any(&["InterPodAffinity"])
                        && affinity_between(waiting, needs, pod, terms))
                    || (rejected_by_any(&["PodTopologySpread"]) && spread_matches(waiting, pod))
            }
            Change::Claim(claim) => {
                let pod_key = Key::of(&waiting.pod.metadata);
                volumes::claims_of(&pod_key, &needs.spec).any(|key| key == **claim)
            }
            Change::NodeGone | Change::Volumes(_) | Change::Devices | Change::Namespaces => true,
        }
    }
}

/// Whether a new or changed node may fit a Pod that the plugins in `rejected_by` rejected.
fn node_may_help(
    rejected_by: Plugins,
    needs: &Requirements,
    node: &Node,
    change: NodeChange,
    allocatable: &AllocatableChange,
) -> bool {
    let spread = set_of(&["PodTopologySpread"]);
    let fit = set_of(&["NodeResourcesFit"]);
    let taints = set_of(&["TaintToleration", "NodeUnschedulable"]);
    let affinity = set_of(&["NodeAffinity"]);
    let labels = &node.metadata.labels;

    let has_new_taints = change.taints && !change.added;
    if has_new_taints && rejected_by & !spread != 0 {
        return rejected_by & !taints != 0 || tolerated(needs, node);
    }

    let has_new_labels = change.added || change.labels;
    let has_new_capacity = change.added || change.allocatable;
    let others = rejected_by & !(spread | fit | taints | affinity);
    let label_readers = others & set_of(&["InterPodAffinity", "VolumeBinding", "VolumeZone"]);

    (others != 0 && change.added)
        || (label_readers != 0 && has_new_labels)
        || (rejected_by & spread != 0
            && (has_new_labels || has_new_taints)
            && has_spread_labels(needs, labels))
        || (rejected_by & affinity != 0
            && has_new_labels
            && node_affinity::required(needs, labels, &node.metadata.name))
        || (rejected_by & taints != 0 && change.added && tolerated(needs, node))
        || (rejected_by & fit != 0 && has_new_capacity && allocatable.may_fit(needs))
}

fn has_spread_labels(needs: &Requirements, labels: &Map<Str>) -> bool {
    let constraints = &needs.spec.topology_spread_constraints;
    constraints
        .iter()
        .filter(|constraint| constraint.when_unsatisfiable == "DoNotSchedule")
        .all(|constraint| labels.contains_key(&constraint.topology_key))
}

fn tolerated(needs: &Requirements, node: &Node) -> bool {
    let hard = node.spec.taints.iter().filter(|taint| taint.effect != "PreferNoSchedule");
    let cordon = api::core::v1::Taint {
        key: base::lit!("node.kubernetes.io/unschedulable"),
        effect: base::lit!("NoSchedule"),
        ..Default::default()
    };
    let cordon = node.spec.unschedulable.then_some(&cordon);
    hard.chain(cordon)
        .all(|taint| needs.tolerations().iter().any(|toleration| tolerates(toleration, taint)))
}

fn shares_port(needs: &Requirements, pod: &Pod) -> bool {
    let ports = pod.spec.containers.iter().flat_map(|container| &container.ports);
    ports
        .filter(|port| port.host_port > 0)
        .any(|port| needs.ports.iter().any(|host_port| host_port.2 == port.host_port))
}

/// Whether a hard topology spread constraint of the waiting Pod counts `other`.
fn spread_matches(waiting: &Waiting, other: &Pod) -> bool {
    waiting.pod.metadata.namespace == other.metadata.namespace
        && waiting.pod.spec.topology_spread_constraints.iter().any(|constraint| {
            let selector = constraint.label_selector.as_deref().map(api::selector::Selector::of);
matches!(selector, Some(Ok(selector)) if selector.matches(|key| other.metadata.labels.text(key)))
        })
}

/// Whether `other` matches all of the waiting Pod's affinity terms.
fn matches_affinity(waiting: &Waiting, needs: &Requirements, other: &Pod) -> bool {
    let terms = needs.terms_for(&waiting.pod.metadata.labels);
    !terms.affinity.is_empty()
        && terms.affinity.iter().all(|term| term_matches(term, &waiting.pod, other))
}

/// Whether either Pod matches an anti-affinity term of the other.
fn affinity_between(waiting: &Waiting, needs: &Requirements, other: &Pod, others: &Terms) -> bool {
    let pod_terms = needs.terms_for(&waiting.pod.metadata.labels);
    pod_terms.anti_affinity.iter().any(|term| term_matches(term, &waiting.pod, other))
        || others.anti_affinity.iter().any(|term| term_matches(term, other, &waiting.pod))
}

/// Whether `pod` matches a term of `owner`. Namespace selectors are assumed to match, since the
/// scheduling cycle checks them.
fn term_matches(term: &Term, owner: &Pod, pod: &Pod) -> bool {
    let namespace = &pod.metadata.namespace;
    let labels = &pod.metadata.labels;
    if term.namespace_selector.is_some() {
        return term.selector.matches(|key| labels.text(key));
    }
    term.matches(&owner.metadata.namespace, namespace, None, labels)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::queue::Queue;
    use crate::testing::{node, pod};
    use api::wire::Trigger;
    use base::Instant;
    use std::sync::Arc;

    /// Checks whether a change requeues a Pod that the plugin `rejected_by` rejected.
    fn check(text: &str, rejected_by: &str, change: &Change<'_>, expect: bool) {
        let mut queue = Queue::default();
        let pod = Arc::new(pod(text));
        queue.add(Instant::START, pod.clone(), Trigger::Timer);
        let (key, _) = queue.pop().expect("active");
        let needs = Some(Arc::new(Requirements::of(pod.spec.shared())));
        queue.mark_unschedulable(Instant::START, &key, set_of(&[rejected_by]), needs);
        queue.changed(Instant::START, change);
        assert_eq!(queue.lengths().2 == 0, expect, "{text} after {rejected_by}");
    }

    /// Checks whether a new or changed node requeues a Pod.
    fn check_node(pod: &str, rejected_by: &str, before: &str, after: &str, expect: bool) {
        let after = node(after);
        let before = (!before.is_empty()).then(|| node(before));
        let mut cache = crate::cache::Cache::default();
        if let Some(node) = &before {
            cache.set_node(Arc::new(node.clone()));
        }
        let change = cache.set_node(Arc::new(after.clone()));
        let allocatable = AllocatableChange::new(&after, before.as_ref());
        check(pod, rejected_by, &Change::Node(&after, change, &allocatable), expect);
    }

    #[test]
    fn new_node_requeues_only_pods_it_admits() {
        check_node("p", "TaintToleration", "", "a disk=ssd", true);
        check_node("p", "TaintToleration", "", "b taint=x:NoSchedule", false);
    }

    #[test]
    fn new_node_requeues_pods_that_fit_its_allocatable() {
        check_node("p cpu=2", "NodeResourcesFit", "", "a cpu=2", true);
        check_node("p cpu=2", "NodeResourcesFit", "", "a cpu=1", false);
        check_node("p cpu=2", "NodeResourcesFit", "", "a cpu=4 pods=0", false);
        check_node("p cpu=1 gpu/x=1", "NodeResourcesFit", "", "a cpu=4", false);
        check_node("p cpu=1 gpu/x=1", "NodeResourcesFit", "", "a cpu=4 gpu/x=1", true);
    }

    #[test]
    fn more_allocatable_requeues_pods_that_request_it() {
        let fit = "NodeResourcesFit";
        check_node("p cpu=2", fit, "a cpu=2 memory=1Gi", "a cpu=4 memory=1Gi", true);
        check_node("p cpu=2", fit, "a cpu=2 memory=1Gi", "a cpu=2 memory=4Gi", false);
        check_node("p cpu=2", fit, "a cpu=4", "a cpu=3", false);
        check_node("p cpu=2", fit, "a cpu=4 pods=1", "a cpu=4 pods=2", true);
        check_node("p cpu=8", fit, "a cpu=2", "a cpu=4", false);
    }

    #[test]
    fn new_labels_requeue_selector_but_not_resource_failures() {
        let selective = r#"p | {"nodeSelector":{"disk":"ssd"}}"#;
        check_node(selective, "NodeAffinity", "a", "a disk=ssd", true);
        check_node(selective, "NodeAffinity", "a", "a disk=hdd", false);
        check_node("p cpu=1", "NodeResourcesFit", "a cpu=4", "a cpu=4 disk=ssd", false);
        check_node("p", "TaintToleration", "a", "a disk=ssd", false);
    }

    #[test]
    fn new_labels_requeue_volume_and_affinity_but_not_port_failures() {
        for rejected_by in ["InterPodAffinity", "VolumeBinding", "VolumeZone"] {
            check_node("p", rejected_by, "a", "a zone=x", true);
        }
        for rejected_by in ["NodePorts", "VolumeRestrictions", "NodeVolumeLimits"] {
            check_node("p", rejected_by, "a", "a zone=x", false);
            check_node("p", rejected_by, "", "a zone=x", true);
        }
    }

    #[test]
    fn removed_taint_requeues_unless_other_taints_block() {
        let before = "a cpu=1 taint=x:NoSchedule taint=y:NoSchedule";
        check_node("p", "TaintToleration", before, "a cpu=1", true);
        check_node("p", "TaintToleration", before, "a cpu=1 taint=y:NoSchedule", false);
        check_node("p cpu=2", "NodeResourcesFit", before, "a cpu=1", true);
    }

    #[test]
    fn image_changes_requeue_nothing() {
        check_node("p", "NodeResourcesFit", "a", "a image=nginx:1=5", false);
    }

    #[test]
    fn deleted_pod_requeues_port_and_resource_failures() {
        let gone = pod("x on=a port=80");
        check("p port=80", "NodePorts", &Change::PodGone(&gone, &Terms::default()), true);
        check("p port=81", "NodePorts", &Change::PodGone(&gone, &Terms::default()), false);
        check("p cpu=1", "NodeResourcesFit", &Change::PodGone(&gone, &Terms::default()), true);
        check("p", "NodeAffinity", &Change::PodGone(&gone, &Terms::default()), false);
    }

    #[test]
    fn deleted_pod_with_volumes_requeues_volume_limit_failures() {
        let gone = |text: &str| {
            let gone = pod(text);
            let change = Change::PodGone(&gone, &Terms::default());
            let expect = text.contains("volumes");
            check("p", "NodeVolumeLimits", &change, expect);
            check("p", "VolumeRestrictions", &change, expect);
        };
        gone(r#"x on=a | {"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"c"}}]}"#);
        gone("x on=a");
    }

    #[test]
    fn scheduled_pod_requeues_pods_with_affinity_to_it() {
        let near = r#"p | {"affinity":{"podAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":
            [{"labelSelector":{"matchLabels":{"app":"db"}},"topologyKey":"zone"}]}}}"#;
        check(near, "InterPodAffinity", &Change::PodPlaced(&pod("x on=a app=db")), true);
        check(near, "InterPodAffinity", &Change::PodPlaced(&pod("x on=a app=web")), false);
        check(near, "InterPodAffinity", &Change::PodPlaced(&pod("x on=a app=db ns=other")), false);
    }

    #[test]
    fn pvc_change_requeues_its_pods() {
        let pod = r#"p | {"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"c"}},
            {"name":"pod_terms","ephemeral":{"volumeClaimTemplate":{"spec":{}}}}]}"#;
        let claim = |namespace: &str, name: &str, expect: bool| {
            let key = Key::new(namespace, name);
            check(pod, "VolumeBinding", &Change::Claim(&key), expect);
        };
        claim("default", "c", true);
        claim("default", "p-pod_terms", true);
        claim("default", "other", false);
        claim("kube-system", "c", false);
    }

    #[test]
    fn volume_change_requeues_volume_failures() {
        let change = Change::Volumes(&["VolumeBinding", "VolumeZone"]);
        check("p", "VolumeBinding", &change, true);
        check("p", "NodeVolumeLimits", &change, false);
        check("p", "NodeResourcesFit", &change, false);
    }
}
