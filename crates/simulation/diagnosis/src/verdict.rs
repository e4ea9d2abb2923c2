//! One typed verdict for each object: its subject, its state and its counts.
//!
//! A verdict has no sentence in it. Problems, Why?, the diagrams and their badges all call the same
//! function here, and only put its result into words. Verdicts read the cluster through [`Objects`],
//! and count the Pods that exist instead of trusting a status, which lags.

mod autoscaler;
mod claim;
mod connectivity;
mod counts;
mod cron_job;
mod daemon_set;
mod job;
mod node;
mod objects;
mod pod;
mod route;
mod service;
mod workload;

use api::Object;
use api::core::v1::{PersistentVolumeClaim, Pod};
use api::meta::v1::ObjectMeta;
use base::{Instant, Str};

pub use autoscaler::{Autoscaler, AutoscalerState, Utilization};
pub use claim::{ClaimState, ClaimVerdict};
pub use connectivity::{Connectivity, denial, routed_to};
pub use counts::{PodCounts, PodIndex};
pub use cron_job::{CronJobState, CronJobVerdict, Gap, Run};
pub use daemon_set::{CONTROL_PLANE_TAINT, Placement};
pub use job::{JobState, JobVerdict};
pub use node::NodeState;
pub use objects::{Objects, Snapshot};
pub use pod::{PodState, pod_status};
pub use route::{Route, RouteState, RouteVerdict, backend_arrival, is_canary, routing};
pub(crate) use service::PortHealth;
pub use service::{EndpointCounts, ServiceFault, ServiceState, ServiceVerdict, is_for_monitoring};
pub use workload::{Replicas, Workload, WorkloadState};

/// Returns whether an object has reached its desired state. A Job has while one of its Pods is ready.
pub fn is_settled(objects: &dyn Objects, object: &Object, now: Instant) -> bool {
    if object.meta().deletion_timestamp.is_some() {
        false
    } else if let Some(pod) = object.get::<Pod>() {
        matches!(PodState::of(pod), PodState::Ready | PodState::Succeeded)
    } else if let Some(workload) = Workload::of(objects, object, now) {
        workload.is_settled()
    } else if let Some(job) = JobVerdict::of(objects, object) {
        job.state == JobState::Complete || job.pods.ready() > 0
    } else {
        object.get::<PersistentVolumeClaim>().is_none_or(|claim| claim.status.phase == "Bound")
    }
}

fn controller_uid(meta: &ObjectMeta) -> Option<&Str> {
    meta.controller().map(|owner| &owner.uid)
}

/// Converts a number of the API to a count.
fn count(number: i32) -> u32 {
    number.max(0) as u32
}
