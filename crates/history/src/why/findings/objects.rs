//! Findings about nodes, budgets, autoscalers and claims, and about any refused or stuck object.

use api::core::v1::{Node, PersistentVolumeClaim, Pod, Service};
use api::evidence::Topic;
use api::networking::v1::NetworkPolicy;
use api::policy::v1::PodDisruptionBudget;
use api::selector::Selector;
use api::{Json, Kind as _, Object};
use base::Duration;
use cluster::{Cluster, ComponentKind, EvidenceRecord, Fault};
use i18n::t;

use super::{FINALIZERS, Finding, fault_target, faults, latest, list, pods, warning};
use crate::field_ref::FieldRef;
use crate::path::Path;

/// How long an HPA's decision applies. The controller repeats it every 15 seconds.
const HPA_RECENT: Duration = Duration::secs(20);

/// Returns the findings behind a status field of an object that is neither a Pod nor a workload.
pub(super) fn of(cluster: &Cluster, object: &Object, path: &Path) -> Vec<Finding> {
    let own = latest(cluster, object, Topic::Status, "")
        .map(|record| Finding::recorded(record, "status"));
    Vec::from_iter(match object.info().kind {
        "Node" => of_node(cluster, object, path),
        "PodDisruptionBudget" => {
            return own.and_then(|own| of_budget(cluster, object, own)).unwrap_or_default();
        }
        "HorizontalPodAutoscaler" => own.filter(|own| cluster.now() - own.at < HPA_RECENT),
        "PersistentVolumeClaim"
            if object
                .get::<PersistentVolumeClaim>()
                .is_some_and(|claim| claim.status.phase != "Bound") =>
        {
            of_claim(cluster, object, own)
        }
        "ServiceAccount" => {
            let is_ours = |record: &&EvidenceRecord| {
                let subject = &record.evidence.subject;
                record.evidence.topic == Topic::Authorization
                    && (&subject.namespace, &subject.name) == (object.namespace(), object.name())
            };
            cluster.evidence().find(is_ours).map(|record| Finding::recorded(record, ""))
        }
        "HTTPRoute" => of_route(cluster, object),
        _ => None,
    })
}

/// Returns the finding for a request that the API server refused. A webhook that can't be reached
/// leads to its Service.
pub(super) fn refusal(cluster: &Cluster, record: &EvidenceRecord) -> Finding {
    let mut finding = Finding::recorded(record, "");
    let service =
        finding.inputs.first().filter(|input| input.path.has("failurePolicy")).and_then(|input| {
            let client = input.at(input.path.parent()?.field("clientConfig"));
            let document = input.get(cluster)?.to_json();
            let text = |name| client.path.of(&document)?.at(&["service", name])?.as_str();
            Some((
                FieldRef::named(Service::INFO, text("namespace")?, text("name")?, ""),
                client.clone(),
            ))
        });
    // A LimitRange's defaults can make a valid request invalid.
    if finding.observation.reason == "Invalid"
        && finding.inputs.iter().any(|input| input.path.has("resources"))
    {
        let ranges = list(cluster, api::core::v1::LimitRange::INFO, &finding.place.key.namespace);
        finding.inputs.extend(ranges.first().map(|range| FieldRef::of(range, "spec.limits")));
    }
    if let Some((service, client)) = service {
        finding.suspects.extend([
            service.clone(),
            FieldRef::named(NetworkPolicy::INFO, &service.key.namespace, "", ""),
        ]);
        match service.get(cluster) {
            Some(_) => finding.follows = Some(service),
            None => finding.inputs.insert(0, client),
        }
    }
    finding
}

/// Returns what holds up an object's deletion.
pub(super) fn deletion(cluster: &Cluster, object: &Object, path: &Path) -> Option<Finding> {
    let is_asked = path.is_empty()
        || ["deletionTimestamp", "phase", "conditions"].iter().any(|name| path.has(name));
    let due = object.meta().deletion_timestamp?.instant();
    if !is_asked || due > cluster.now() {
        return None;
    }
    let is_held = |object: &Object| !object.meta().finalizers.is_empty();
    let holder = match object.info().kind {
        "Namespace" if !is_held(object) => {
            let kinds = api::KINDS.iter().copied().chain(cluster.server().custom_kinds());
            let mut contents = kinds
                .filter(|kind| kind.namespaced)
                .flat_map(|kind| list(cluster, kind, object.name()));
            contents.find(is_held)?
        }
        _ => is_held(object).then(|| object.clone())?,
    };
    let finalizers: Vec<&str> = holder.meta().finalizers.iter().map(|name| name.as_str()).collect();
    let held = FieldRef::of(&holder, "");
    let message =
        t!("finding-finalizers", object = held.object(), finalizers = finalizers.join(", "));
    let mut finding = Finding::observed(
        cluster,
        FieldRef::of(object, "metadata.deletionTimestamp"),
        "kube-apiserver",
        FINALIZERS,
        &message,
    );
    finding.inputs.extend(claim_user(cluster, &holder));
    finding.inputs.push(FieldRef::of(&holder, "metadata.finalizers"));
    Some(finding)
}

/// Returns the volume through which a Pod uses a PVC.
fn claim_user(cluster: &Cluster, claim: &Object) -> Option<FieldRef> {
    claim.get::<PersistentVolumeClaim>()?;
    list(cluster, Pod::INFO, claim.namespace()).iter().find_map(|pod| {
        let mut volumes = pod.get::<Pod>()?.spec.volumes.iter();
        let volume = volumes.find(|volume| {
            volume
                .persistent_volume_claim
                .as_ref()
                .is_some_and(|one| one.claim_name == *claim.name())
        })?;
        Some(FieldRef::of(
            pod,
            &format!("spec.volumes[{}].persistentVolumeClaim.claimName", volume.name),
        ))
    })
}

/// Adds the provisioner's own error to the record of a pending PVC, if it reported one.
fn of_claim(cluster: &Cluster, claim: &Object, own: Option<Finding>) -> Option<Finding> {
    match (own, warning(cluster, claim)) {
        (Some(own), Some(warning)) if own.observation.reason == "ExternalProvisioning" => {
            Some(Finding { observation: warning.observation, ..own }.because("spec"))
        }
        (own, warning) => own.or(warning),
    }
}

/// Returns whether a node's kubelet is gone, stopped or cut off from the control plane.
pub(super) fn is_down(cluster: &Cluster, node: &str) -> bool {
    let kubelet = cluster.process(ComponentKind::Kubelet, node);
    let is_ready = |node: &Node| {
        node.status.conditions.iter().any(|one| one.type_ == "Ready" && one.status == "True")
    };
    kubelet.is_some_and(|kubelet| !kubelet.running || kubelet.link.is_partitioned())
        || !cluster
            .server()
            .get(Node::INFO, "", node)
            .is_some_and(|node| node.get().is_some_and(is_ready))
}

fn of_node(cluster: &Cluster, object: &Object, path: &Path) -> Option<Finding> {
    let node = object.name();
    let place = FieldRef::of(object, "status.conditions[Ready].status");
    if is_down(cluster, node)
        && (path.has("conditions") || path.has("taints") || path.steps().len() < 2)
    {
        let mut finding = Finding::observed(
            cluster,
            place,
            "node-controller",
            "NodeStatusUnknown",
            &t!("finding-node-down", node),
        );
        let is_proxy = |fault: &Fault| matches!(fault, Fault::Unplug(ComponentKind::KubeProxy, _));
        finding.faults =
            faults(cluster, &|fault| fault_target(fault) == Some(node) && !is_proxy(fault));
        return Some(finding);
    }
    let is_about =
        |word: &str| path.steps().iter().any(|step| step.name().to_lowercase().ends_with(word));
    if is_about("unschedulable") {
        return Some(
            Finding::observed(
                cluster,
                place.at(path.clone()),
                "node-controller",
                "NodeNotSchedulable",
                &t!("finding-node-cordoned", node),
            )
            .because("spec.unschedulable"),
        );
    }
    // A drain leaves refused evictions, and node pressure leaves evicted Pods.
    let topic = if is_about("pressure") {
        Topic::Removal
    } else {
        path.is_empty().then_some(Topic::Admission)?
    };
    let is_here = |record: &&EvidenceRecord| {
        let subject = &record.evidence.subject;
        let pod = || cluster.server().get(Pod::INFO, &subject.namespace, &subject.name);
        record.evidence.topic == topic
            && pod()
                .is_some_and(|pod| pod.get::<Pod>().is_some_and(|pod| pod.spec.node_name == *node))
    };
    cluster
        .evidence()
        .filter(is_here)
        .max_by_key(|record| record.at)
        .map(|record| Finding::recorded(record, ""))
}

/// Explains a budget that allows no disruption: its rule, and any Pod that uses up its slack.
fn of_budget(cluster: &Cluster, object: &Object, mut own: Finding) -> Option<Vec<Finding>> {
    let budget = object
        .get::<PodDisruptionBudget>()
        .filter(|budget| budget.status.disruptions_allowed.unwrap_or(0) == 0)?;
    let selector = Selector::of_optional(budget.spec.selector.as_deref()).ok()?;
    let mut selected = list(cluster, Pod::INFO, object.namespace());
    selected.retain(|pod| selector.matches(|key| pod.meta().labels.text(key)));
    own.suspects.extend(selected.first().map(|pod| FieldRef::of(pod, "")));
    let has_slack = budget.status.expected_pods > budget.status.desired_healthy;
    let unhealthy = if has_slack { pods::worst(cluster, &selected) } else { Vec::new() };
    Some([own].into_iter().chain(unhealthy).collect())
}

/// Reads an HTTPRoute's conditions, each of which the Gateway API defines for one field.
fn of_route(cluster: &Cluster, object: &Object) -> Option<Finding> {
    let document = object.to_json();
    let parents = document.at(&["status", "parents"])?.items();
    let mut conditions =
        parents.iter().filter_map(|parent| parent.get("conditions")).flat_map(Json::items);
    let failed = conditions
        .find(|condition| condition.get("status").and_then(Json::as_str) == Some("False"))?;
    let text = |name| failed.get(name).and_then(Json::as_str).unwrap_or_default();
    let mut finding = Finding::observed(
        cluster,
        FieldRef::of(object, "status"),
        "gateway-controller",
        text("reason"),
        text("message"),
    );
    if text("type") != "ResolvedRefs" {
        return Some(finding.because("spec.parentRefs"));
    }
    finding.suspects.push(FieldRef::named(Service::INFO, "", "", ""));
    let is_missing = |backend: &Json| {
        let text = |name| backend.get(name).and_then(Json::as_str);
        cluster
            .server()
            .get(
                Service::INFO,
                text("namespace").unwrap_or(object.namespace()),
                text("name").unwrap_or_default(),
            )
            .is_none()
    };
    let mut rules = document.at(&["spec", "rules"])?.items().iter();
    let at = rules.position(|rule| {
        rule.get("backendRefs").is_some_and(|all| all.items().iter().any(is_missing))
    });
    Some(
        finding
            .because(&at.map_or("spec.rules".into(), |at| format!("spec.rules[{at}].backendRefs"))),
    )
}
