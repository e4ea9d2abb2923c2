//! The facts that Kubernetes derives from one object's fields, as methods on the generated types.
//!
//! Components, diagnosis and diagrams all call these, so that they can't disagree. `cargo xtask tidy`
//! rejects a copy in another crate. The small ones are `#[inline]`, because controllers call them for
//! every Pod, and only published builds optimize across crates.
//!
//! Upstream: `pkg/api/v1/pod/util.go`, `pkg/controller/controller_utils.go`,
//! `pkg/controller/deployment/util/deployment_util.go` and apimachinery's `controller_ref.go`.

use crate::apiextensions::v1::{CustomResourceDefinition, CustomResourceDefinitionCondition};
use crate::apiregistration::v1::{APIService, APIServiceCondition};
use crate::apps::v1::{
    DaemonSet, Deployment, DeploymentCondition, DeploymentStatus, ReplicaSet, ReplicaSetCondition,
    StatefulSet,
};
use crate::autoscaling::v2::{HorizontalPodAutoscaler, HorizontalPodAutoscalerCondition};
use crate::batch::v1::{Job, JobCondition};
use crate::certificates::v1::{CertificateSigningRequest, CertificateSigningRequestCondition};
use crate::core::v1::{
    Container, ContainerStatus, Node, NodeCondition, Pod, PodCondition, ReplicationController,
    ReplicationControllerCondition, Service,
};
use crate::discovery::v1::Endpoint;
use crate::meta::v1::{Condition, ObjectMeta, OwnerReference};
use crate::networking::v1::{NetworkPolicy, ServiceCIDR};
use crate::policy::v1::PodDisruptionBudget;
use crate::selector::Selector;

#[cfg(test)]
mod tests;

/// The annotation that marks the API server's copy of a static Pod.
pub const MIRROR_ANNOTATION: &str = "kubernetes.io/config.mirror";

impl Pod {
    /// Returns the Ready condition, whatever its status.
    #[inline]
    pub fn ready_condition(&self) -> Option<&PodCondition> {
        self.condition("Ready")
    }

    /// Returns whether the Ready condition is True. A terminating Pod can still be ready.
    #[inline]
    pub fn is_ready(&self) -> bool {
        self.ready_condition().is_some_and(|ready| ready.status == "True")
    }

    /// Returns whether the phase is Succeeded or Failed, so that no container will run again.
    #[inline]
    pub fn has_finished(&self) -> bool {
        is_finished_phase(&self.status.phase)
    }

    /// Returns whether the Pod has neither finished nor been deleted. Only such a Pod is a replica.
    #[inline]
    pub fn is_active(&self) -> bool {
        !self.has_finished() && self.metadata.deletion_timestamp.is_none()
    }

    /// Returns whether the Pod has been deleted and hasn't finished yet.
    #[inline]
    pub fn is_terminating(&self) -> bool {
        !self.has_finished() && self.metadata.deletion_timestamp.is_some()
    }

    /// Returns whether the Pod is the API server's copy of a static Pod.
    #[inline]
    pub fn is_mirror(&self) -> bool {
        self.metadata.annotations.contains_key(MIRROR_ANNOTATION)
    }

    /// Iterates over the statuses of the init containers, and then of the application containers.
    /// Ephemeral containers are left out.
    pub fn statuses(&self) -> impl Iterator<Item = &ContainerStatus> + Clone {
        self.status.init_container_statuses.iter().chain(self.status.container_statuses.iter())
    }
}

/// Returns whether a Pod in this phase has finished. With a typed Pod, use [`Pod::has_finished`].
#[inline]
pub fn is_finished_phase(phase: &str) -> bool {
    matches!(phase, "Succeeded" | "Failed")
}

impl Container {
    /// Returns whether this init container is a sidecar, which runs for as long as the Pod does.
    ///
    /// A container doesn't know which list it's in, so ask only about one of `initContainers`.
    #[inline]
    pub fn is_sidecar(&self) -> bool {
        self.restart_policy.as_deref().is_some_and(is_sidecar_policy)
    }
}

/// Returns whether this `restartPolicy` makes an init container a sidecar. With a typed container,
/// use [`Container::is_sidecar`].
#[inline]
pub fn is_sidecar_policy(restart_policy: &str) -> bool {
    restart_policy == "Always"
}

impl Node {
    /// Returns the Ready condition, whatever its status.
    #[inline]
    pub fn ready_condition(&self) -> Option<&NodeCondition> {
        self.condition("Ready")
    }

    /// Returns whether the Ready condition is True. It stays True for a while after a node fails.
    #[inline]
    pub fn is_ready(&self) -> bool {
        self.ready_condition().is_some_and(|ready| ready.status == "True")
    }
}

impl Service {
    /// Returns whether the Service has `clusterIP: None`, so that its name resolves to its Pods.
    #[inline]
    pub fn is_headless(&self) -> bool {
        self.spec.cluster_ip == "None"
    }
}

impl NetworkPolicy {
    /// Returns whether the policy restricts a Pod of its namespace in a direction, which is `Ingress`
    /// or `Egress`. The policy must have its defaults.
    pub fn isolates(&self, pod: &Pod, direction: &str) -> bool {
        let selects = |selector: Selector| selector.matches(|key| pod.metadata.labels.text(key));
        self.spec.policy_types.iter().any(|restricted| restricted == direction)
            && Selector::of(&self.spec.pod_selector).is_ok_and(selects)
    }
}

impl Endpoint {
    /// Returns whether the endpoint should get new connections. An unset condition means that it should.
    #[inline]
    pub fn is_ready(&self) -> bool {
        self.conditions.ready.unwrap_or(true)
    }

    /// Returns whether `conditions.ready` is set and true. Topology hints count only such endpoints.
    #[inline]
    pub fn is_explicitly_ready(&self) -> bool {
        self.conditions.ready == Some(true)
    }

    /// Returns whether the endpoint can answer, even if it's terminating. Unset means that it can.
    #[inline]
    pub fn is_serving(&self) -> bool {
        self.conditions.serving.unwrap_or(true)
    }

    /// Returns whether the endpoint's Pod has been deleted.
    #[inline]
    pub fn is_terminating(&self) -> bool {
        self.conditions.terminating.unwrap_or(false)
    }
}

impl OwnerReference {
    /// Returns whether this owner is the object's controller. An object has at most one.
    #[inline]
    pub fn is_controller(&self) -> bool {
        self.controller == Some(true)
    }
}

impl ObjectMeta {
    /// Returns the owner that controls the object.
    #[inline]
    pub fn controller(&self) -> Option<&OwnerReference> {
        self.owner_references.iter().find(|owner| owner.is_controller())
    }

    /// Returns whether `owner` controls the object. A recreated owner of the same name doesn't.
    #[inline]
    pub fn is_controlled_by(&self, owner: &ObjectMeta) -> bool {
        self.controller().is_some_and(|controller| controller.uid == owner.uid)
    }
}

impl Job {
    /// Returns the Complete or Failed condition, if one of them is True.
    pub fn finished_condition(&self) -> Option<&JobCondition> {
        self.status.conditions.iter().find(|condition| {
            matches!(&*condition.type_, "Complete" | "Failed") && condition.status == "True"
        })
    }

    /// Returns whether the Job has completed or failed.
    #[inline]
    pub fn has_finished(&self) -> bool {
        self.finished_condition().is_some()
    }
}

/// The first thing that a Deployment's rollout is waiting for, according to its status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RolloutStage {
    /// The status describes an earlier generation of the spec.
    NotObserved,
    /// Fewer replicas than desired have the current template.
    Updating,
    /// Replicas with an earlier template are left.
    RemovingOld,
    /// Some of the updated replicas aren't available.
    BecomingAvailable,
    /// There are more replicas than desired. As in Kubernetes, `kubectl rollout status` doesn't wait
    /// for this, although the controller doesn't call the Deployment complete yet.
    ScalingDown,
    /// Exactly the desired replicas exist, and all are updated and available.
    Complete,
}

impl Deployment {
    /// Returns how far the rollout is.
    pub fn rollout_stage(&self) -> RolloutStage {
        self.rollout_stage_with(&self.status)
    }

    /// Returns how far the rollout is according to `status`, which may not have been written yet.
    pub fn rollout_stage_with(&self, status: &DeploymentStatus) -> RolloutStage {
        let desired = self.spec.replicas.unwrap_or(1);
        let counts = [status.replicas, status.updated_replicas, status.available_replicas];
        if !is_observed(self.metadata.generation, status.observed_generation) {
            RolloutStage::NotObserved
        } else if status.updated_replicas < desired {
            RolloutStage::Updating
        } else if status.replicas > status.updated_replicas {
            RolloutStage::RemovingOld
        } else if status.available_replicas < status.updated_replicas {
            RolloutStage::BecomingAvailable
        } else if counts != [desired; 3] {
            RolloutStage::ScalingDown
        } else {
            RolloutStage::Complete
        }
    }

    /// Returns whether exactly the desired replicas exist, and all are updated and available.
    pub fn is_complete(&self) -> bool {
        self.rollout_stage() == RolloutStage::Complete
    }
}

/// Returns whether a status with this `observedGeneration` describes this generation of the spec.
/// With a typed object, use its `is_observed` method.
#[inline]
pub fn is_observed(generation: i64, observed_generation: i64) -> bool {
    observed_generation >= generation
}

macro_rules! impl_is_observed {
    ($($kind:ty),*) => {$(
        impl $kind {
            /// Returns whether the controller has seen the current spec. Until then, the status
            /// describes an earlier one.
            #[inline]
            pub fn is_observed(&self) -> bool {
                is_observed(self.metadata.generation, self.status.observed_generation)
            }
        }
    )*};
}

// Jobs and CronJobs have no `observedGeneration`.
impl_is_observed!(
    DaemonSet,
    Deployment,
    PodDisruptionBudget,
    ReplicaSet,
    ReplicationController,
    StatefulSet
);

macro_rules! impl_conditions {
    ($($kind:ty => $condition:ty,)*) => {$(
        impl $kind {
            /// Returns the condition of this type, whatever its status.
            #[inline]
            pub fn condition(&self, type_: &str) -> Option<&$condition> {
                self.status.conditions.iter().find(|condition| condition.type_ == type_)
            }

            /// Returns the condition of this type, if its status is True.
            #[inline]
            pub fn true_condition(&self, type_: &str) -> Option<&$condition> {
                let mut conditions = self.status.conditions.iter();
                conditions.find(|condition| condition.type_ == type_ && condition.status == "True")
            }

            /// Returns whether the condition of this type is True.
            #[inline]
            pub fn is_condition_true(&self, type_: &str) -> bool {
                self.true_condition(type_).is_some()
            }
        }
    )*};
}

impl_conditions! {
    APIService => APIServiceCondition,
    CertificateSigningRequest => CertificateSigningRequestCondition,
    CustomResourceDefinition => CustomResourceDefinitionCondition,
    Deployment => DeploymentCondition,
    HorizontalPodAutoscaler => HorizontalPodAutoscalerCondition,
    Job => JobCondition,
    Node => NodeCondition,
    Pod => PodCondition,
    ReplicaSet => ReplicaSetCondition,
    ReplicationController => ReplicationControllerCondition,
    ServiceCIDR => Condition,
}
