//! Finds the Pods that use an object or are subject to it, so that their failures bear on it.

use api::autoscaling::v2::HorizontalPodAutoscaler;
use api::core::v1::{PersistentVolumeClaim, Pod, Service};
use api::evidence::Topic;
use api::networking::v1::NetworkPolicy;
use api::policy::v1::PodDisruptionBudget;
use api::rbac::v1::Role;
use api::selector::Selector;
use api::well_known::{LIMIT_RANGER, SERVICE_NAME};
use api::{Json, Key, Kind as _, Object};
use base::{Duration, Str};
use cluster::{Cluster, EvidenceRecord};

use crate::health::OPEN_FOR;
use crate::lookup::list;

/// The number of a log's last lines that are searched for a denial.
const LOG_LINES: usize = 50;
/// How long before its latest repetition a Pod may have logged a denial.
const LOGGED_WITHIN: Duration = Duration::secs(90);

/// Lists the Pods that depend on an object other than a workload, a Service or their
/// configuration. Sharing its namespace isn't enough.
pub fn dependent_pods(cluster: &Cluster, object: &Object) -> Vec<Object> {
    let name = object.name();
    let pods_where = |namespace: &str, depends: &dyn Fn(&Pod) -> bool| {
        let mut pods = list(cluster, Pod::INFO, namespace);
        pods.retain(|pod| pod.get().is_some_and(depends));
        pods
    };
    let namespace = object.namespace().as_str();

    match object.info().kind {
        "Node" => pods_where("", &|pod| pod.spec.node_name == *name),
        "PriorityClass" => pods_where("", &|pod| pod.spec.priority_class_name == *name),
        "RuntimeClass" => pods_where("", &|pod| pod.spec.runtime_class_name.as_ref() == Some(name)),
        "LimitRange" => {
            pods_where(namespace, &|pod| pod.metadata.annotations.contains_key(LIMIT_RANGER))
        }
        // A Pod gets `default` without asking for it, and then needs at most its pull Secrets.
        "ServiceAccount" => pods_where(namespace, &|pod| {
            pod.spec.service_account_name == *name
                && (name != "default" || !pod.spec.image_pull_secrets.is_empty())
        }),
        // Any of these may be the one that was meant to grant a missing permission.
        "Role" | "ClusterRole" | "RoleBinding" | "ClusterRoleBinding" => {
            let denials = denials(cluster, OPEN_FOR);
            let denied: Vec<Key> = denials.map(|it| Key::of(&it.evidence.subject)).collect();
            pods_where(namespace, &|pod| {
                let account = pod.spec.service_account_name.clone();
                denied.contains(&Key::new(pod.metadata.namespace.clone(), account))
            })
        }
        "PersistentVolumeClaim" | "PersistentVolume" | "StorageClass" => {
            pods_where(namespace, &|pod| uses_storage(cluster, pod, object))
        }
        "Gateway" | "GatewayClass" | "IngressClass" => {
            let controllers = cluster.router_ips(object.info().kind);
            pods_where("", &|pod| {
                pod.status.pod_ip.parse().is_ok_and(|ip| controllers.contains(&ip))
            })
        }
        _ => match pod_selector(cluster, object) {
            Some(selector) => {
                pods_where(namespace, &|pod| selector.matches(|key| pod.metadata.labels.text(key)))
            }
            None => pods_where(namespace, &|pod| {
                pod.metadata.owner_references.iter().any(|it| it.uid == object.meta().uid)
            }),
        },
    }
}

/// Iterates over the recent requests that RBAC denied. See [`Topic::Authorization`].
pub fn denials(cluster: &Cluster, within: Duration) -> impl Iterator<Item = &EvidenceRecord> {
    cluster.evidence().filter(move |record| {
        record.evidence.topic == Topic::Authorization && cluster.now() - record.at < within
    })
}

/// Returns whether no role or binding has changed since a denial.
pub fn is_still_denied(cluster: &Cluster, denial: &EvidenceRecord) -> bool {
    let mut later = cluster.server().writes().take_while(|it| it.revision > denial.revision);
    !later.any(|write| write.kind.group == Role::INFO.group)
}

/// Returns whether a Pod has logged a denial. The API server knows only the ServiceAccount, which
/// other Pods may have too, and which a user can test with `kubectl exec` or `--as`.
pub fn has_logged(cluster: &Cluster, object: &Object, denial: &EvidenceRecord) -> bool {
    let Some(Pod { spec, .. }) = object.get() else { return false };
    let key = Key::of(object.meta());
    let since = Some(denial.at - LOGGED_WITHIN);

    spec.init_containers.iter().chain(&spec.containers).any(|container| {
        // A client that prints the response's JSON has escaped the message's quotation marks.
        let log = cluster.log_tail_since(&key, &container.name, LOG_LINES, since);
        log.is_some_and(|log| log.replace("\\\"", "\"").contains(denial.evidence.message.as_str()))
    })
}

/// Returns whether a Pod has a PVC that is `storage`, or has it as its volume or its class.
fn uses_storage(cluster: &Cluster, pod: &Pod, storage: &Object) -> bool {
    let mut claims = pod.spec.volumes.iter().filter_map(|volume| {
        let name: Str = match &volume.persistent_volume_claim {
            Some(source) => source.claim_name.clone(),
            None => {
                volume.ephemeral.as_ref()?;
                format!("{}-{}", pod.metadata.name, volume.name).into()
            }
        };
        cluster.server().get(PersistentVolumeClaim::INFO, &pod.metadata.namespace, &name)
    });

    claims.any(|object| {
        let Some(claim) = object.get::<PersistentVolumeClaim>() else { return false };
        match storage.info().kind {
            "PersistentVolume" => claim.spec.volume_name == *storage.name(),
            "StorageClass" => claim.class_name() == storage.name().as_str(),
            _ => object.name() == storage.name(),
        }
    })
}

/// Returns the selector of a policy or a budget, of an HPA's target or of the Service that
/// endpoints belong to.
fn pod_selector(cluster: &Cluster, object: &Object) -> Option<Selector> {
    if let Some(policy) = object.get::<NetworkPolicy>() {
        return Selector::of(&policy.spec.pod_selector).ok();
    }
    if let Some(budget) = object.get::<PodDisruptionBudget>() {
        return Selector::of_optional(budget.spec.selector.as_deref()).ok();
    }

    if let Some(autoscaler) = object.get::<HorizontalPodAutoscaler>() {
        let (kind, key) = autoscaler.target()?;
        let target = cluster.server().get(kind, &key.namespace, &key.name)?.to_json();
        let labels: &Json = target.at(&["spec", "template", "metadata", "labels"])?;
        let labels: Vec<(&Str, Str)> = labels
            .fields()
            .iter()
            .map(|(key, value)| (key, value.as_str().unwrap_or_default().into()))
            .collect();
        return Some(Selector::from_labels(labels.iter().map(|(key, value)| (*key, value))));
    }

    matches!(object.info().kind, "Endpoints" | "EndpointSlice").then_some(())?;
    let name = object.meta().labels.get(SERVICE_NAME).unwrap_or(object.name());
    let stored = cluster.server().get(Service::INFO, object.namespace(), name)?;
    let service = stored.get::<Service>().filter(|it| it.has_pod_selector())?;
    Some(Selector::from_labels(service.spec.selector.iter()))
}
