//! Resolves kubectl columns whose field depends on the object's state.

use api::Object;
use api::batch::v1::Job;
use api::core::v1::{ContainerStatus, Node, Pod, Service};

const DELETED: &str = "metadata.deletionTimestamp";

/// A kubectl column whose field depends on the object's state.
#[derive(Clone, Copy)]
pub enum StateColumn {
    Status,
    Restarts,
    ExternalIp,
}

impl StateColumn {
    const ALL: [Self; 3] = [Self::Status, Self::Restarts, Self::ExternalIp];

    /// Returns the column that has this heading.
    pub fn from_heading(heading: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|column| column.heading() == heading)
    }

    /// Returns the heading that kubectl prints.
    pub fn heading(self) -> &'static str {
        match self {
            Self::Status => "STATUS",
            Self::Restarts => "RESTARTS",
            Self::ExternalIp => "EXTERNAL-IP",
        }
    }

    /// Returns the field that the column currently shows for `object`.
    pub fn resolve(self, object: &Object) -> String {
        match self {
            Self::Status => status(object),
            Self::Restarts => restarts(object),
            Self::ExternalIp => external(object),
        }
    }
}

/// Returns the field behind the STATUS column.
fn status(object: &Object) -> String {
    if let Some(pod) = object.get::<Pod>() {
        return of_pod(pod);
    }

    let field = if let Some(node) = object.get::<Node>() {
        if node.is_ready() && node.spec.unschedulable { "spec.unschedulable" } else { "Ready" }
    } else if object.meta().deletion_timestamp.is_some() {
        DELETED
    } else if let Some(job) = object.get::<Job>() {
        let last = job.status.conditions.iter().rfind(|condition| condition.status == "True");
        last.map_or("status.active", |condition| condition.type_.as_str())
    } else {
        "status.phase"
    };
    field.into()
}

fn of_pod(pod: &Pod) -> String {
    let word = viewmodel::pod_state(pod).word;
    let init_reason = word.strip_prefix("Init:");
    let reason = init_reason.unwrap_or(&word);

    // Once the Pod is initialized, its status comes from the other containers.
    let skipped = if init_reason.is_some() { 0 } else { pod.status.init_container_statuses.len() };
    for (place, ContainerStatus { state, .. }) in containers(pod).skip(skipped) {
        if state.waiting.as_ref().is_some_and(|waiting| waiting.reason == reason) {
            return format!("{place}.state.waiting.reason");
        }
        if state.terminated.as_ref().is_some_and(|ended| ended.reason == reason) {
            return format!("{place}.state.terminated.reason");
        }
    }

    let field = match reason {
        "Terminating" => DELETED,
        "SchedulingGated" => "spec.schedulingGates",
        "NotReady" => "Ready",
        _ if init_reason.is_some() => "Initialized",
        _ if pod.status.reason == reason => "status.reason",
        _ => "status.phase",
    };
    field.into()
}

/// Returns the `restartCount` field of the container with the most restarts.
fn restarts(object: &Object) -> String {
    let all = object.get::<Pod>().into_iter().flat_map(containers);
    let most = all.max_by_key(|(_, container)| container.restart_count);
    most.map_or("status.containerStatuses".into(), |(place, _)| format!("{place}.restartCount"))
}

/// Returns the field behind a Service's EXTERNAL-IP column.
fn external(object: &Object) -> String {
    let field = match object.get::<Service>().map(|service| service.spec.type_.as_str()) {
        Some("LoadBalancer") => "status.loadBalancer",
        Some("ExternalName") => "spec.externalName",
        _ => "spec.externalIPs",
    };
    field.into()
}

/// Returns a Pod's container statuses with their field paths, init containers first.
fn containers(pod: &Pod) -> impl Iterator<Item = (String, &ContainerStatus)> {
    let inits = pod.status.init_container_statuses.iter().map(|status| ("initContainer", status));
    let all = inits.chain(pod.status.container_statuses.iter().map(|status| ("container", status)));
    all.map(|(list, status)| (format!("status.{list}Statuses[{}]", status.name), status))
}
