//! The item of a container, with its Restart handle.

use api::core::v1::{Container, ContainerStatus, Pod};
use api::object::Key;
use diagnosis::inside::STOP_COMMAND;
use i18n::t;
use protocol::model::pod::ContainerRole;
use protocol::{Handle, HandleKind, Item, Kind, State, StatusIcon};

use super::DiagramContext;
use crate::item::{fact, plain, state};

/// Returns a Pod's containers in the order in which they start.
pub fn containers_of(pod: &Pod) -> impl Iterator<Item = &Container> {
    pod.spec.init_containers.iter().chain(&pod.spec.containers)
}

/// Returns a container's status, once the kubelet has reported one.
pub fn status_of<'a>(pod: &'a Pod, container: &Container) -> Option<&'a ContainerStatus> {
    pod.statuses().find(|status| status.name == container.name)
}

/// Returns a container's role in its Pod.
pub fn role_of(pod: &Pod, container: &Container) -> ContainerRole {
    let is_init = pod.spec.init_containers.iter().any(|init| init.name == container.name);
    if !is_init {
        ContainerRole::Application
    } else if container.is_sidecar() {
        ContainerRole::Sidecar
    } else {
        ContainerRole::Init
    }
}

/// Creates the item for a container. `parent` is the key of its Pod's item.
pub fn container_item(
    cx: &DiagramContext<'_>,
    pod: &Pod,
    container: &Container,
    parent: &str,
) -> Item {
    let key = format!("container/{}/{}", Key::of(&pod.metadata), container.name);
    let mut item = plain(&key, Kind::Container, &container.name);
    item.parent = Some(parent.into());
    item.facts.push(fact("image", container.image.as_str()));

    let status = status_of(pod, container);
    let role = role_of(pod, container);
    item.state = status.map_or_else(waiting, |status| container_state(status, role));
    if let Some(status) = status.filter(|status| status.restart_count > 0) {
        item.facts.push(fact(t!("object-status-restarts-label"), status.restart_count.to_string()));
    }

    if role != ContainerRole::Init {
        item.handles.push(restart(cx, pod, container));
    }
    item
}

fn waiting() -> State {
    state(StatusIcon::Pending, t!("pod-view-waiting"))
}

/// Returns whether a running container isn't ready. An init container has no readiness: its `ready`
/// stays false until it has completed.
pub fn is_unready(status: &ContainerStatus, role: ContainerRole) -> bool {
    !status.ready && role != ContainerRole::Init
}

fn container_state(status: &ContainerStatus, role: ContainerRole) -> State {
    let current = &status.state;
    match (&current.running, &current.terminated, &current.waiting) {
        (Some(_), ..) if !is_unready(status, role) => {
            state(StatusIcon::Ready, t!("pod-view-running"))
        }
        (Some(_), ..) => state(StatusIcon::NotReady, t!("pod-view-not-ready")),
        (_, Some(ended), _) if ended.exit_code == 0 => state(StatusIcon::Succeeded, "Completed"),
        (_, Some(ended), _) if ended.reason == "OOMKilled" => {
            state(StatusIcon::Failed, "OOMKilled")
        }
        (_, Some(ended), _) => state(StatusIcon::Failed, format!("exit {}", ended.exit_code)),
        (_, _, Some(waits)) => {
            let is_starting = matches!(&*waits.reason, "ContainerCreating" | "PodInitializing");
            let mark = if is_starting { StatusIcon::Creating } else { StatusIcon::CrashLoop };
            state(mark, waits.reason.as_str())
        }
        _ => waiting(),
    }
}

/// Returns the handle that stops a container's main process, so that the kubelet restarts it.
fn restart(cx: &DiagramContext<'_>, pod: &Pod, container: &Container) -> Handle {
    let name = container.name.as_str();
    let mut words = vec!["exec", &pod.metadata.name, "-c", name, "--"];
    words.extend(STOP_COMMAND);

    let label = t!("handle-restart", container = name);
    let handle = Handle::new(HandleKind::Restart, label, &pod.metadata.namespace, &words);
    handle.on(name).unless(restart_obstacle(cx, pod, container))
}

/// Returns why stopping PID 1 would not restart a container.
fn restart_obstacle(
    cx: &DiagramContext<'_>,
    pod: &Pod,
    container: &Container,
) -> Option<&'static str> {
    let Some(running) = cx.facts.container(pod, &container.name) else {
        return Some(t!("handle-not-running"));
    };
    let policy = container.restart_policy.as_deref().unwrap_or(&pod.spec.restart_policy);

    if pod.metadata.deletion_timestamp.is_some() {
        Some(t!("handle-terminating"))
    } else if !running.has_program("sh") {
        Some(t!("handle-no-shell"))
    } else if pod.spec.host_pid || pod.spec.share_process_namespace == Some(true) {
        Some(t!("handle-shared-pids"))
    } else if policy != "Always" {
        Some(t!("handle-restart-policy"))
    } else if running.stops_on_sigterm() == Some(false) {
        Some(t!("handle-ignores-sigterm"))
    } else {
        None
    }
}
