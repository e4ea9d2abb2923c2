//! Finds the fields that have to match a field of another object, and whether they do.
//!
//! Where a Pod has a controller, the other end is in the template that a person edits, and in those of its
//! Pods that the diagram draws.

mod references;
mod selectors;
mod taints;

use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::batch::v1::{CronJob, Job};
use api::core::v1::{Pod, PodSpec, Service};
use api::{Json, Kind as _, KindInfo, Map, Object};
use base::Str;
use cluster::Cluster;
use diagnosis::FieldRef;
use diagnosis::lookup::{controller, is_or_depends_on, list};
use protocol::{Field, Fit};

use crate::paths;

const WORKLOADS: &[&str] =
    &["Deployment", "StatefulSet", "DaemonSet", "CronJob", "Job", "ReplicaSet", "Pod"];
/// The most objects at the other end of a pair, and the most that are searched for references.
const OBJECTS_MAX: usize = 50;

/// A field, and the fields that it has to match.
#[derive(Clone, Debug, PartialEq)]
pub struct Pair {
    /// The selector, reference or toleration.
    pub from: Field,
    /// What it matches or, if it doesn't, what it has to match. These fields may be missing.
    pub to: Vec<Field>,
    /// Whether they match.
    pub fit: Fit,
    /// The result, as a sentence. May be empty.
    pub note: String,
}

/// Returns the pairs with an end in the subject, which needn't exist. `drawn` has the diagram's objects.
///
/// With `hides_causes`, no pair says whether it matches, and none has an end that only a diagnosis would find.
pub fn pairs(
    cluster: &Cluster,
    subject: &FieldRef,
    drawn: &[Object],
    hides_causes: bool,
) -> Vec<Pair> {
    let key = subject.object();
    let own = subject.get(cluster).map(|object| Search::run(cluster, &object, drawn, hides_causes));
    let mut pairs = own.unwrap_or_default();

    for referrer in referrers(cluster, subject, drawn).iter().take(OBJECTS_MAX) {
        let (incoming, others): (Vec<_>, Vec<_>) =
            Search::run(cluster, referrer, drawn, hides_causes)
                .into_iter()
                .partition(|pair| pair.to.iter().any(|end| end.object == key));

        // A volume that refers to the subject brings its mounts along.
        let is_connected = |end: &Field| {
            let volume = Field::new(&end.object, end.path.trim_end_matches(".name"));
            incoming.iter().any(|pair| volume.contains(&pair.from))
        };
        pairs.extend(others.into_iter().filter(|pair| pair.to.iter().any(is_connected)));
        pairs.extend(incoming);
    }
    pairs
}

/// Lists the objects that may refer to the subject.
fn referrers(cluster: &Cluster, subject: &FieldRef, drawn: &[Object]) -> Vec<Object> {
    let namespace = &subject.key.namespace;
    let naming = |kinds: &[&str]| {
        let quoted = format!("\"{}\"", subject.key.name);
        let mut objects = list_kinds(cluster, kinds, namespace);
        objects.retain(|object| {
            let mut json = Vec::new();
            object.write(&mut json);
            String::from_utf8_lossy(&json).contains(&quoted)
        });
        objects
    };

    match subject.kind.kind {
        "Service" | "Gateway" => naming(&["Ingress", "HTTPRoute"]),
        "ConfigMap" | "Secret" => naming(&[WORKLOADS, &["Ingress"]].concat()),
        "PersistentVolumeClaim" => {
            // A StatefulSet's template doesn't name its claims.
            let mut users = naming(WORKLOADS);
            if users.is_empty() {
                users.extend(drawn.iter().filter(|it| it.info().kind == "Pod").cloned());
            }
            users
        }
        "PersistentVolume" | "StorageClass" => naming(&["PersistentVolumeClaim"]),
        "Role" | "ClusterRole" | "ServiceAccount" => naming(&["RoleBinding", "ClusterRoleBinding"]),
        "Node" => list_kinds(cluster, WORKLOADS, ""),
        "Namespace" => list_kinds(cluster, &["ResourceQuota"], &subject.key.name),
        kind if WORKLOADS.contains(&kind) => {
            let Some(workload) = subject.get(cluster) else { return Vec::new() };
            let mut objects = list(cluster, Service::INFO, namespace);
            objects.retain(|it| {
                it.get().is_some_and(|it| selectors::concerns(cluster, it, &workload))
            });
            objects.extend(naming(&["HorizontalPodAutoscaler"]));
            objects.extend(list_kinds(cluster, &["NetworkPolicy"], namespace));
            objects
        }
        _ => Vec::new(),
    }
}

/// Lists the objects of some kinds, without those that a workload makes from its template.
fn list_kinds(cluster: &Cluster, kinds: &[&str], namespace: &str) -> Vec<Object> {
    let kinds = kinds.iter().filter_map(|kind| kind_named(cluster, kind));
    let objects =
        kinds.flat_map(|info| list(cluster, info, if info.namespaced { namespace } else { "" }));
    objects.filter(|object| !is_from_template(object)).collect()
}

fn kind_named(cluster: &Cluster, name: &str) -> Option<&'static KindInfo> {
    kubectl::kind_named(&name.to_lowercase(), cluster.server().custom_kinds())
}

/// Returns whether an object is a Pod, Job or ReplicaSet that a workload has created.
pub fn is_from_template(object: &Object) -> bool {
    WORKLOADS.contains(&object.info().kind)
        && controller(object.meta()).is_some_and(|(owner, _)| WORKLOADS.contains(&owner.kind))
}

/// The search for the pairs that start in one object.
struct Search<'a> {
    cluster: &'a Cluster,
    object: &'a Object,
    json: &'a Json,
    drawn: &'a [Object],
    hides_causes: bool,
    found: Vec<Pair>,
}

impl Search<'_> {
    fn run(cluster: &Cluster, object: &Object, drawn: &[Object], hides_causes: bool) -> Vec<Pair> {
        let json = &object.to_json();
        let mut search = Search { cluster, object, json, drawn, hides_causes, found: Vec::new() };
        search.selectors();
        search.references();
        search.taints();
        search.found
    }

    fn add(&mut self, path: &str, to: Vec<Field>, fit: Fit, note: String) {
        let (fit, note) = if self.hides_causes { (Fit::Plain, String::new()) } else { (fit, note) };
        self.found.push(Pair { from: field_of(self.object, path), to, fit, note });
    }

    /// Adds a pair that matches unless it has a `fault`.
    fn check(&mut self, path: &str, to: Vec<Field>, fault: Option<String>) {
        let fit = if fault.is_some() { Fit::Differs } else { Fit::Fits };
        self.add(path, to, fit, fault.unwrap_or_default());
    }
}

fn field_of(object: &Object, path: &str) -> Field {
    Field::new(&FieldRef::of(object, "").object(), path)
}

/// A Pod, or a workload's Pod template.
struct Template<'a> {
    /// What comes before `metadata` and `spec` in a path.
    prefix: &'static str,
    labels: &'a Map<Str>,
    spec: &'a PodSpec,
}

impl Template<'_> {
    fn of(object: &Object) -> Option<Template<'_>> {
        if let Some(pod) = object.get::<Pod>() {
            return Some(Template { prefix: "", labels: &pod.metadata.labels, spec: &pod.spec });
        }

        let mut prefix = "spec.template.";
        let template = match object.info().kind {
            "Deployment" => &object.get::<Deployment>()?.spec.template,
            "StatefulSet" => &object.get::<StatefulSet>()?.spec.template,
            "DaemonSet" => &object.get::<DaemonSet>()?.spec.template,
            "ReplicaSet" => &object.get::<ReplicaSet>()?.spec.template,
            "Job" => &object.get::<Job>()?.spec.template,
            _ => {
                prefix = "spec.jobTemplate.spec.template.";
                &object.get::<CronJob>()?.spec.job_template.spec.template
            }
        };
        Some(Template { prefix, labels: &template.metadata.labels, spec: &template.spec })
    }
}

/// Returns the Pods among `objects` that a workload has created.
fn pods_of<'a>(cluster: &Cluster, workload: &Object, objects: &'a [Object]) -> Vec<&'a Object> {
    let place = FieldRef::of(workload, "");
    let pods = objects.iter().filter(|it| it.info().kind == "Pod" && !it.same_as(workload));
    pods.filter(|pod| is_or_depends_on(cluster, pod, &place)).collect()
}

/// Links each value in a workload's template to the drawn Pods that have the same value.
pub fn link_copies(
    cluster: &Cluster,
    workload: &Object,
    drawn: &[Object],
    lines: &mut [protocol::ManifestLine],
) {
    /// A diagram draws more Pods than this as dots, which show no fields.
    const PODS_MAX: usize = 24;

    let Some(template) = Template::of(workload) else { return };
    let original = workload.to_json();
    for pod in pods_of(cluster, workload, drawn).into_iter().take(PODS_MAX) {
        let copy = pod.to_json();
        for line in &mut *lines {
            let Some(path) = line.path.strip_prefix(template.prefix) else { continue };
            let Some(value) = paths::value(&copy, path) else { continue };

            // Kubernetes adds to a Pod's maps and lists.
            let has_parts = value.is_object() || value.as_array().is_some();
            if has_parts || paths::value(&original, &line.path) == Some(value) {
                line.copies.push(field_of(pod, path));
            }
        }
    }
}
