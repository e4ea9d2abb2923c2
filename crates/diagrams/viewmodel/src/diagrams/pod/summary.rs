//! The summary of the Pod diagram.

use api::core::v1::{ContainerStatus, Pod};
use diagnosis::verdict::PodState;
use i18n::t;
use protocol::{Answer, Help};

use crate::diagrams::{DiagramContext, in_namespace, marked, query};
use crate::logs;
use crate::status::pod_state;

/// Puts the Pod's state into words.
pub fn answer(cx: &DiagramContext<'_>, pod: &Pod) -> Answer {
    let state = PodState::of(pod);
    let status = || t!("summary-pod-status", status = pod_state(pod).word);
    let running = || pod.statuses().filter(|container| container.state.running.is_some());

    let text = match state {
        PodState::Failing | PodState::Failed => {
            let help = vec![next_step(pod)];
            return Answer { why: cx.cause(pod), help, ..marked(state.icon(), status()) };
        }
        PodState::Unknown | PodState::Terminating | PodState::Succeeded => status(),
        PodState::NotObserved | PodState::Unschedulable => t!("summary-pod-unscheduled").into(),
        PodState::Creating => match running_init_container(pod) {
            Some(init) => t!("summary-pod-initializing", name = init.name),
            None => status(),
        },
        PodState::NotReady => t!("summary-pod-not-ready").into(),
        PodState::Ready => {
            let restarts: i32 = running().map(|container| container.restart_count).sum();
            t!("summary-pod-ready", count = running().count(), restarts)
        }
    };
    marked(state.icon(), text)
}

/// Returns the init container that the containers after it are waiting for.
fn running_init_container(pod: &Pod) -> Option<&ContainerStatus> {
    let is_sidecar = |status: &ContainerStatus| {
        pod.spec.init_containers.iter().any(|it| it.name == status.name && it.is_sidecar())
    };
    let mut statuses = pod.status.init_container_statuses.iter();
    statuses.find(|status| status.state.running.is_some() && !is_sidecar(status))
}

/// Suggests the command that says more about a failing Pod.
pub fn next_step(pod: &Pod) -> Help {
    if let Some(line) = logs::previous_run_command(pod) {
        return query(t!("pod-view-previous-logs"), line);
    }

    let (name, place) = (&pod.metadata.name, in_namespace(&pod.metadata.namespace));
    query(t!("shared-view-describe-pod"), format!("kubectl describe pod {name}{place}"))
}
