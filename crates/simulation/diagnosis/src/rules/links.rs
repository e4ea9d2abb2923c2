//! Continues a chain along the references in the field where a component's record ends.

use api::core::v1::{PersistentVolumeClaim, Pod, ServiceAccount};
use api::rbac::v1::{ClusterRoleBinding, RoleBinding};
use api::{Kind as _, Object};
use cluster::Cluster;

use super::{services, storage};
use crate::lookup::list;
use crate::references::{self, Target};
use crate::{Cause, FieldRef, Finding, Step, chain};

/// The maximum number of times that a chain goes on to an object that it waits for.
const WAITS_MAX: usize = 3;
/// The maximum number of Pods that are searched for a claim's user.
const PODS_MAX: usize = 64;

/// Continues a chain to the object that its last finding waits for, and narrows its end to the
/// reference that matches nothing.
pub fn follow(cluster: &Cluster, mut found: Vec<Finding>) -> Vec<Finding> {
    for _ in 0..WAITS_MAX {
        let Some(last) = found.last() else { break };
        let awaited = awaited_pods(cluster, last).or_else(|| awaited_consumer(cluster, last));
        let Some(awaited) = awaited else { break };

        // Workloads may wait for each other.
        let deeper = chain::findings(cluster, &awaited);
        let is_new = |new: &Finding| found.iter().all(|old| old.place != new.place);
        if !deeper.iter().any(Finding::is_blocking) || !deeper.iter().all(is_new) {
            break;
        }
        let last = found.pop().map(|last| last.superseded().following(awaited));
        found.extend(last.into_iter().chain(deeper));
    }

    if let Some(last) = found.last_mut() {
        narrow(cluster, last);
    }
    found
}

/// Returns the workload whose Pods an affinity requires, if none of them has a node.
fn awaited_pods(cluster: &Cluster, finding: &Finding) -> Option<FieldRef> {
    let input = finding.inputs.first().filter(|input| input.path.has("podAffinity"))?;
    let references = references::within(cluster, input);

    references.iter().filter(|reference| reference.is_required).find_map(|reference| {
        let Target::Labels { namespaces, selector, .. } = &reference.target else { return None };
        let mut pods = namespaces.iter().flat_map(|namespace| list(cluster, Pod::INFO, namespace));
        if pods.any(|pod| reference.target.selects(&pod) && is_placed(&pod)) {
            return None;
        }

        let mut servers = namespaces.iter().flat_map(|it| services::servers(cluster, it));
        let awaited = servers.find(|server| {
            let labels = services::pod_labels(server);
            reference.field.path.has("labelSelector")
                && selector.matches(|key| labels.get(key)?.as_str())
        })?;
        Some(FieldRef::of(&awaited, "status"))
    })
}

/// Returns the unscheduled Pod that a claim waits for, because it's bound on first use.
fn awaited_consumer(cluster: &Cluster, finding: &Finding) -> Option<FieldRef> {
    let claim = &finding.place;
    if claim.kind != PersistentVolumeClaim::INFO
        || !matches!(
            finding.observation.reason.as_str(),
            "WaitForFirstConsumer" | "WaitForPodScheduled"
        )
    {
        return None;
    }

    let pods = list(cluster, Pod::INFO, &claim.key.namespace);
    let mut pending = pods.into_iter().filter(|pod| !is_placed(pod)).take(PODS_MAX);
    let user = pending.find(|pod| {
        storage::claims_of(cluster, pod).iter().any(|used| *used.name() == claim.key.name)
    })?;
    Some(FieldRef::of(&user, "status"))
}

fn is_placed(pod: &Object) -> bool {
    pod.get::<Pod>().is_some_and(|pod| !pod.spec.node_name.is_empty())
}

/// Narrows a component's record from the field that it read to the reference in it that matches
/// nothing, and says what exists instead.
fn narrow(cluster: &Cluster, finding: &mut Finding) {
    let Some(input) = finding.inputs.first_mut() else { return };
    if input.path.is_empty() || input.path.to_string() == "spec" || !finding.origin.is_empty() {
        return;
    }

    // A binding may name the wrong account, as well as the Pod.
    if finding.place.kind == ServiceAccount::INFO && input.path.has("serviceAccountName") {
        let bindings = [RoleBinding::INFO, ClusterRoleBinding::INFO];
        let mut subjects = references::meant_for(cluster, &finding.place, &bindings).into_iter();
        if let Some(subject) = subjects.find(|it| !it.field.key.name.starts_with("system:")) {
            finding.origin = subject.explain(cluster).into();
        }
        return;
    }

    let unmatched = || references::unmatched(cluster, input).into_iter().find(|it| it.is_required);
    match finding.cause {
        Cause::Reported(_) | Cause::Unschedulable { .. } => {
            let Some(reference) = unmatched() else { return };
            finding.origin = reference.explain(cluster).into();
            *input = reference.field;
        }
        // The kubelet names only the volume, which can have several sources.
        Cause::Missing { .. } if matches!(input.path.steps().last(), Some(Step::Item(_))) => {
            let Some(reference) = unmatched() else { return };
            *input = reference.field;
        }
        _ => {}
    }
}
