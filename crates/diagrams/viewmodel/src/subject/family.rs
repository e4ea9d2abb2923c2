//! Finds an object's relatives: its owners, what it refers to, and what shares its Pods.

use std::cmp::Reverse;

use api::Json;
use api::autoscaling::v2::HorizontalPodAutoscaler;
use api::core::v1::{PersistentVolume, Pod, Service};
use api::networking::v1::{Ingress, NetworkPolicy};
use api::object::Key;
use api::rbac::v1::{ClusterRoleBinding, RoleBinding};
use api::selector::Selector;

use super::{SCANNED_MAX, named};
use crate::diagrams::{Subject, refers_to};
use crate::status::pod_problem;
use crate::world::World;

/// The most of an object's Pods that are compared.
const COMPARED_MAX: usize = 100;
/// The most Pods through which other objects are related.
const PODS_MAX: usize = 8;
/// The longest chain of owners. Owner references can form a cycle.
const GENERATIONS_MAX: usize = 4;

/// An object with its relatives.
pub struct Family<'a> {
    world: &'a World,
    subject: &'a Subject,
    /// The subject, its owners, and what it refers to.
    near: Vec<Subject>,
    /// Some of its Pods: those with a problem first, then the newest.
    pods: Vec<&'a Pod>,
}

impl<'a> Family<'a> {
    pub fn of(world: &'a World, subject: &'a Subject) -> Family<'a> {
        let mut near = with_references(world, subject);
        let namespace =
            near.iter().map(|object| &object.key.namespace).find(|name| !name.is_empty());
        let mut pods: Vec<&Pod> = match subject.kind {
            "Pod" => world.get(&subject.key).into_iter().collect(),
            _ => {
                let all = namespace.into_iter().flat_map(|name| world.within::<Pod>(name));
                let all = all.take(SCANNED_MAX).map(|(_, pod)| pod);
                all.filter(|pod| near.iter().any(|object| concerns(world, object, pod)))
                    .take(COMPARED_MAX)
                    .collect()
            }
        };
        base::sort::by_cached_key(&mut pods, |pod| {
            let created = pod.metadata.creation_timestamp.map(|time| time.instant());
            (
                pod.metadata.deletion_timestamp.is_some(),
                pod_problem(pod).is_none(),
                Reverse(created),
            )
        });
        pods.truncate(PODS_MAX);

        near.extend(lineage(world, subject).into_iter().skip(1));
        Family { world, subject, near, pods }
    }

    /// Returns the nearest relative of a kind.
    pub fn nearest(&self, kind: &'static str) -> Option<Subject> {
        let Key { namespace, name } = &self.subject.key;
        let pod = self.pods.first();
        let found = match kind {
            "Namespace" => named(kind, "", namespace),
            "Node" => {
                let mut nodes = self.pods.iter().map(|pod| &pod.spec.node_name);
                named(kind, "", nodes.find(|node| !node.is_empty())?)
            }
            "Pod" => Subject { kind, key: Key::of(&pod?.metadata) },
            _ => {
                let keys = self.world.keys(kind).take(SCANNED_MAX);
                let all = keys.map(|key| Subject { kind, key: key.clone() });
                // Among equally close relatives, prefer the one with the subject's name.
                let related = all.filter_map(|object| {
                    Some((self.distance(&object)?, object.key.name != *name, object))
                });
                let (.., nearest) = related.min()?;
                nearest
            }
        };
        self.world.contains(&found).then_some(found)
    }

    /// Returns whether an object exists, and is the subject or a relative of another kind.
    pub fn includes(&self, object: &Subject) -> bool {
        let is_related = match object.kind {
            kind if kind == self.subject.kind => object == self.subject,
            "Node" => self.pods.iter().any(|pod| pod.spec.node_name == object.key.name),
            "Pod" => self
                .world
                .get(&object.key)
                .is_some_and(|pod| self.near.iter().any(|near| concerns(self.world, near, pod))),
            _ => self.distance(object).is_some(),
        };
        is_related && self.world.contains(object)
    }

    /// Returns a sort key for a relative, or `None` if the object isn't one.
    fn distance(&self, object: &Subject) -> Option<usize> {
        // Every Pod mounts this ConfigMap.
        if object.key.name == "kube-root-ca.crt" {
            return None;
        }
        if self.near.contains(object) {
            return Some(0);
        }

        let referenced = with_references(self.world, object);
        if referenced.contains(self.subject) {
            return Some(0);
        }
        let is_shared =
            |pod: &&Pod| referenced.iter().any(|object| concerns(self.world, object, pod));
        if let Some(index) = self.pods.iter().position(is_shared) {
            return Some(1 + index);
        }

        // A workload may have no Pods, and a Service's selector may be wrong.
        let is_namesake = self.near.iter().any(|near| near.key == object.key);
        (is_namesake || lineage(self.world, object).contains(self.subject)).then_some(usize::MAX)
    }
}

/// Returns an object, followed by its controller, that one's controller and so on.
pub fn lineage(world: &World, object: &Subject) -> Vec<Subject> {
    let chain = std::iter::successors(Some(object.clone()), |child| world.controller(child));
    chain.take(GENERATIONS_MAX).collect()
}

/// Returns whether an object is a Pod itself, owns or selects it, or is used by it.
pub fn concerns(world: &World, object: &Subject, pod: &Pod) -> bool {
    let Subject { kind, key } = object;
    if key.namespace != pod.metadata.namespace {
        return false;
    }

    let labels = &pod.metadata.labels;
    match *kind {
        "Service" => world.get::<Service>(key).is_some_and(|service| service.selects(labels)),
        "NetworkPolicy" => world
            .get::<NetworkPolicy>(key)
            .and_then(|policy| Selector::of(&policy.spec.pod_selector).ok())
            .is_some_and(|selector| selector.matches(|name| labels.text(name))),
        "ConfigMap" | "Secret" => refers_to(pod, object),
        "ServiceAccount" => pod.spec.service_account_name == key.name,
        "PersistentVolumeClaim" => {
            let mut claims =
                pod.spec.volumes.iter().flat_map(|volume| &volume.persistent_volume_claim);
            claims.any(|claim| claim.claim_name == key.name)
        }
        _ => lineage(world, &Subject { kind: "Pod", key: Key::of(&pod.metadata) }).contains(object),
    }
}

/// Returns an object, followed by those that it refers to by name. A Gateway has its routes.
pub(super) fn with_references(world: &World, subject: &Subject) -> Vec<Subject> {
    let mut all = vec![subject.clone()];
    let Some(object) = world.object(subject.kind, &subject.key) else { return all };
    let namespace = subject.key.namespace.as_str();

    if matches!(subject.kind, "Ingress" | "HTTPRoute") {
        let backends = diagnosis::backends(object, &object.to_json());
        all.extend(
            backends.into_iter().map(|backend| Subject { kind: "Service", key: backend.service }),
        );
    }
    if let Some(ingress) = object.get::<Ingress>() {
        all.extend(ingress.spec.tls.iter().map(|tls| named("Secret", namespace, &tls.secret_name)));
    } else if let Some(autoscaler) = object.get::<HorizontalPodAutoscaler>() {
        let target = &autoscaler.spec.scale_target_ref;
        all.extend(of_kind(&target.kind, namespace, &target.name));
    } else if let Some(volume) = object.get::<PersistentVolume>() {
        let claim = volume.spec.claim_ref.as_ref();
        all.extend(
            claim.map(|claim| named("PersistentVolumeClaim", &claim.namespace, &claim.name)),
        );
    } else if subject.kind == "Gateway" {
        for (key, route) in world.all_of("HTTPRoute").take(SCANNED_MAX) {
            if has_parent(&route.to_json(), &key.namespace, &subject.key) {
                all.extend(with_references(
                    world,
                    &Subject { kind: "HTTPRoute", key: key.clone() },
                ));
            }
        }
    }

    let local = object.get::<RoleBinding>().map(|binding| (&binding.role_ref, &binding.subjects));
    let global =
        object.get::<ClusterRoleBinding>().map(|binding| (&binding.role_ref, &binding.subjects));
    if let Some((role, accounts)) = local.or(global) {
        all.extend(of_kind(&role.kind, namespace, &role.name));
        all.extend(
            accounts
                .iter()
                .filter_map(|account| of_kind(&account.kind, &account.namespace, &account.name)),
        );
    }
    all
}

fn of_kind(kind: &str, namespace: &str, name: &str) -> Option<Subject> {
    let info = api::KINDS.iter().find(|info| info.kind == kind)?;
    Some(named(info.kind, if info.namespaced { namespace } else { "" }, name))
}

/// Returns whether an HTTPRoute in `namespace` attaches to a Gateway.
fn has_parent(route: &Json, namespace: &str, gateway: &Key) -> bool {
    route.at(&["spec", "parentRefs"]).into_iter().flat_map(Json::items).any(|parent| {
        let text = |field| parent.get(field).and_then(Json::as_str);
        text("name") == Some(gateway.name.as_str())
            && gateway.namespace == text("namespace").unwrap_or(namespace)
    })
}
