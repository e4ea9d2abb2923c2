//! Writes the user's objects in a running cluster as manifests, for the resilience test.

use api::wire::WatchSpec;
use api::{Json, KindInfo, Object};
use cluster::Cluster;
use drill::Source;
use viewmodel::is_kubectl;

/// The kinds that can affect a drill.
const KINDS: [(&str, &[&str]); 5] = [
    ("scheduling.k8s.io/v1", &["PriorityClass"]),
    (
        "v1",
        &[
            "LimitRange",
            "ResourceQuota",
            "ServiceAccount",
            "ConfigMap",
            "Secret",
            "PersistentVolumeClaim",
            "Service",
            "Pod",
        ],
    ),
    ("apps/v1", &["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet"]),
    ("autoscaling/v2", &["HorizontalPodAutoscaler"]),
    ("policy/v1", &["PodDisruptionBudget"]),
];
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Returns the user's objects as one file.
pub(super) fn source(cluster: &Cluster) -> Source {
    let kinds = KINDS
        .iter()
        .flat_map(|(version, kinds)| kinds.iter().filter_map(|kind| KindInfo::find(version, kind)));
    let lists = kinds.filter_map(|kind| cluster.server().list(&WatchSpec::all(kind)).ok());
    let objects: Vec<Object> = lists.flat_map(|list| list.items).filter(is_users).collect();
    let texts: Vec<String> =
        objects.iter().map(|object| manifest::to_yaml(&as_written(object))).collect();
    Source { name: "cluster.yaml".into(), text: texts.join("---\n"), rendered: true }
}

/// Returns whether an object is the user's, rather than a controller's or part of the cluster.
fn is_users(object: &Object) -> bool {
    let kind = object.info().kind;
    let namespace = object.namespace();
    let name = object.name().as_str();

    let is_built_in = matches!(
        (kind, name),
        ("ServiceAccount", "default") | ("Service", "kubernetes") | (_, "kube-root-ca.crt")
    );
    let is_system = namespace.starts_with("kube-")
        || namespace == "ingress-nginx"
        || name.starts_with("system-");

    !is_built_in
        && !is_system
        && !name.starts_with("sh.helm.release.")
        && object.meta().owner_references.is_empty()
}

/// Returns an object as it was last applied, or else without what the cluster added to it.
fn as_written(object: &Object) -> Json {
    let applied = object
        .meta()
        .annotations
        .get(LAST_APPLIED)
        .and_then(|text| Json::parse(text.as_bytes()).ok());
    // Commands such as `kubectl scale` change an object without updating the annotation.
    let is_current =
        object.meta().managed_fields.iter().all(|entry| {
            !is_kubectl(&entry.manager) || entry.manager == "kubectl-client-side-apply"
        });
    if is_current && let Some(applied) = applied {
        return applied;
    }

    let mut json = object.to_json();
    json.remove("status");
    json.entry("metadata")
        .fields_mut()
        .retain(|(name, _)| ["name", "namespace", "labels"].contains(&&**name));

    let mut owners = object.meta().managed_fields.iter();
    let is_autoscaled =
        owners.any(|entry| entry.subresource == "scale" && !is_kubectl(&entry.manager));
    if let Some(spec) = json.get_mut("spec") {
        let is_headless = spec.get("clusterIP").and_then(Json::as_str) == Some("None");
        let is_assigned = |name: &str| match name {
            "clusterIP" | "clusterIPs" => !is_headless,
            "replicas" => is_autoscaled,
            name => ["nodeName", "volumeName", "storageClassName"].contains(&name),
        };
        spec.fields_mut().retain(|(name, _)| !is_assigned(name));
    }
    json
}
