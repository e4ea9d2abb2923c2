//! Writes a `kubectl logs` command for a container that has a log.

use api::core::v1::{ContainerStatus, Pod};

use crate::diagrams::in_namespace;

/// Returns the command for a Pod's most telling log: that of a container that has crashed or failed,
/// or else of the first that has started. Returns `None` if the Pod has no log.
pub fn command(pod: &Pod) -> Option<String> {
    most_telling(pod).map(|container| command_for(pod, container))
}

/// Returns that command if it shows the log of a run that has crashed.
pub fn previous_run_command(pod: &Pod) -> Option<String> {
    let crashed = most_telling(pod).filter(|container| has_crashed(container))?;
    Some(command_for(pod, crashed))
}

fn most_telling(pod: &Pod) -> Option<&ContainerStatus> {
    // The kubelet removes the containers of a Pod that it evicts.
    if pod.status.reason == "Evicted" {
        return None;
    }

    let statuses = pod.status.container_statuses.iter().chain(&pod.status.init_container_statuses);
    let started = statuses.filter(|status| has_started(status));
    started.min_by_key(|status| (!has_crashed(status), !has_failed(status)))
}

fn command_for(pod: &Pod, container: &ContainerStatus) -> String {
    let mut line = format!("kubectl logs {}", pod.metadata.name);
    if pod.spec.containers.len() + pod.spec.init_containers.len() > 1 {
        line += &format!(" -c {}", container.name);
    }
    line += &in_namespace(&pod.metadata.namespace);
    if has_crashed(container) {
        line += " --previous";
    }
    line
}

fn has_started(status: &ContainerStatus) -> bool {
    let run = status.state.terminated.as_ref().or(status.last_state.terminated.as_ref());
    status.state.running.is_some() || run.is_some_and(|run| run.reason != "ContainerStatusUnknown")
}

fn has_crashed(status: &ContainerStatus) -> bool {
    status.restart_count > 0 && (status.state.waiting.is_some() || has_failed(status))
}

fn has_failed(status: &ContainerStatus) -> bool {
    status.state.terminated.as_ref().is_some_and(|run| run.exit_code != 0)
}
