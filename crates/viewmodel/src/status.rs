//! Object statuses as kubectl prints them, with their status icons.

use api::apps::v1::Deployment;
use api::core::v1::{ContainerStatus, Node, NodeCondition, Pod};
use i18n::t;
use protocol::{State, StatusIcon};

use crate::item::state;

/// Returns a Pod's status: the text of kubectl's STATUS column, an icon and an optional note.
pub fn pod_state(pod: &Pod) -> State {
    let word = pod_word(pod);
    let mark = pod_mark(pod, &word);
    let restarts: i32 = pod.status.container_statuses.iter().map(|c| c.restart_count).sum();
    let note = match mark {
        StatusIcon::NotReady => t!("object-status-not-ready").into(),
        StatusIcon::CrashLoop if restarts > 0 => restarts_text(restarts),
        _ => String::new(),
    };
    State { mark, word, note }
}

/// Returns whether a Pod with this icon has failed or can't start its containers.
pub fn is_failing(mark: StatusIcon) -> bool {
    matches!(mark, StatusIcon::CrashLoop | StatusIcon::Failed)
}

/// Returns the status of a Pod that is failing, unschedulable, or running but not ready. Cheap for
/// Pods that are ready or have only just been created.
pub fn pod_problem(pod: &Pod) -> Option<State> {
    let status = &pod.status;
    if condition(pod, "Ready") || (status.conditions.is_empty() && status.phase == "Pending") {
        return None;
    }
    let state = pod_state(pod);
    let waits = matches!(state.mark, StatusIcon::NotReady | StatusIcon::Pending);
    (waits || is_failing(state.mark)).then_some(state)
}

/// Formats a restart count: `1 restart`, `3 restarts`.
pub fn restarts_text(count: i32) -> String {
    t!("object-status-restarts", count)
}

fn pod_mark(pod: &Pod, word: &str) -> StatusIcon {
    if pod.metadata.deletion_timestamp.is_some() {
        return if word == "Unknown" { StatusIcon::Unknown } else { StatusIcon::Terminating };
    }
    match (pod.status.phase.as_str(), word) {
        ("Succeeded", _) => StatusIcon::Succeeded,
        ("Failed", _) => StatusIcon::Failed,
        ("Unknown", _) => StatusIcon::Unknown,
        (_, "CrashLoopBackOff" | "Error" | "OOMKilled" | "Completed") => StatusIcon::CrashLoop,
        (_, word) if is_trouble(word) => StatusIcon::CrashLoop,
        ("Running", _) if condition(pod, "Ready") => StatusIcon::Ready,
        ("Running", _) => StatusIcon::NotReady,
        _ if pod.spec.node_name.is_empty() => StatusIcon::Pending,
        _ => StatusIcon::Creating,
    }
}

/// Returns whether a container's status is an error rather than a normal startup phase.
fn is_trouble(word: &str) -> bool {
    let word = word.strip_prefix("Init:").unwrap_or(word);
    word.ends_with("BackOff")
        || word.starts_with("Err")
        || word.ends_with("Error")
        || word.starts_with("ExitCode:")
        || word.starts_with("Signal:")
        || matches!(word, "InvalidImageName" | "OOMKilled" | "ContainerCannotRun")
}

fn condition(pod: &Pod, type_: &str) -> bool {
    pod.status.conditions.iter().any(|c| c.type_ == type_ && c.status == "True")
}

fn pod_word(pod: &Pod) -> String {
    let status = &pod.status;
    let mut word = status.phase.to_string();
    if !status.reason.is_empty() {
        word = status.reason.to_string();
    }
    let gated = |c: &api::core::v1::PodCondition| {
        c.type_ == "PodScheduled" && c.reason == "SchedulingGated"
    };
    if status.conditions.iter().any(gated) {
        word = "SchedulingGated".into();
    }
    match init_word(pod) {
        Some(init) => word = init,
        None => {
            let mut running = false;
            for container in status.container_statuses.iter().rev() {
                match container_word(container) {
                    Some(reason) => word = reason,
                    None => running |= container.ready && container.state.running.is_some(),
                }
            }
            if word == "Completed" && running {
                word = if condition(pod, "Ready") { "Running".into() } else { "NotReady".into() };
            }
        }
    }
    let ended = matches!(status.phase.as_str(), "Succeeded" | "Failed");
    if pod.metadata.deletion_timestamp.is_some() {
        if status.reason == "NodeLost" {
            word = "Unknown".into();
        } else if !ended {
            word = "Terminating".into();
        }
    }
    word
}

/// Returns the `Init:…` status while init containers have not finished.
fn init_word(pod: &Pod) -> Option<String> {
    let specs = &pod.spec.init_containers;
    let is_sidecar = |name: &str| {
        specs.iter().any(|c| c.name == name && c.restart_policy.as_deref() == Some("Always"))
    };
    for (i, container) in pod.status.init_container_statuses.iter().enumerate() {
        let state = &container.state;
        if let Some(ended) = &state.terminated {
            if ended.exit_code == 0 {
                continue;
            }
            return Some(match (ended.reason.as_str(), ended.signal) {
                ("", Some(signal)) if signal != 0 => format!("Init:Signal:{signal}"),
                ("", _) => format!("Init:ExitCode:{}", ended.exit_code),
                (reason, _) => format!("Init:{reason}"),
            });
        }
        if is_sidecar(&container.name) && container.started == Some(true) {
            continue;
        }
        let waits = state.waiting.as_ref().map_or("", |waiting| waiting.reason.as_str());
        if !waits.is_empty() && waits != "PodInitializing" {
            return Some(format!("Init:{waits}"));
        }
        return Some(format!("Init:{i}/{}", specs.len()));
    }
    None
}

fn container_word(container: &ContainerStatus) -> Option<String> {
    let state = &container.state;
    if let Some(waiting) = &state.waiting
        && !waiting.reason.is_empty()
    {
        return Some(waiting.reason.to_string());
    }
    let ended = state.terminated.as_ref()?;
    Some(match (ended.reason.as_str(), ended.signal) {
        ("", Some(signal)) if signal != 0 => format!("Signal:{signal}"),
        ("", _) => format!("ExitCode:{}", ended.exit_code),
        (reason, _) => reason.into(),
    })
}

/// Explains in one sentence why a container cannot start. Returns `None` if no container is waiting
/// with a message.
pub fn waiting_message(pod: &Pod) -> Option<String> {
    let status = &pod.status;
    let all = status.init_container_statuses.iter().chain(&status.container_statuses);
    let waits = all.filter_map(|container| Some((container, container.state.waiting.as_ref()?)));
    let (container, waiting) = waits.into_iter().find(|(_, w)| !w.message.is_empty())?;
    Some(match waiting.reason.as_str() {
        "ErrImagePull" | "ImagePullBackOff" => {
            let image = &container.image;
            if waiting.message.contains("not found") {
                t!("object-status-image-not-found", image)
            } else {
                t!("object-status-image-denied", image)
            }
        }
        "CrashLoopBackOff" => match &container.last_state.terminated {
            Some(ended) if ended.reason == "OOMKilled" => t!("object-status-oom-killed").into(),
            ended => {
                t!("object-status-crash-loop", code = ended.as_ref().map_or(0, |it| it.exit_code))
            }
        },
        _ => format!("{}.", waiting.message.trim_end_matches('.')),
    })
}

/// Returns a node's status: the text of kubectl's STATUS column and an icon.
pub fn node_state(node: &Node, powered: bool) -> State {
    let ready = node.status.conditions.iter().find(|c| c.type_ == "Ready");
    // A node that has never been ready is still joining.
    let is_first = |ready: &NodeCondition| {
        let times = ready.last_transition_time.zip(node.metadata.creation_timestamp);
        times.is_some_and(|(since, made)| since.instant().since(made.instant()).as_secs() <= 1)
    };
    let (mark, word) = match ready.map(|c| c.status.as_str()) {
        Some("True") => (StatusIcon::Ready, "Ready"),
        Some("False") if ready.is_some_and(is_first) => (StatusIcon::Creating, "NotReady"),
        Some(_) => (StatusIcon::Failed, "NotReady"),
        None => (StatusIcon::Unknown, "Unknown"),
    };
    let cordoned = if node.spec.unschedulable { ",SchedulingDisabled" } else { "" };
    let mark = if powered { mark } else { StatusIcon::Off };
    State { mark, word: format!("{word}{cordoned}"), note: String::new() }
}

/// Returns whether a node with this status is down, as opposed to ready or still joining.
pub fn is_down(node: &State) -> bool {
    !matches!(node.mark, StatusIcon::Ready | StatusIcon::Creating)
}

/// Returns a Deployment's status, based on its conditions and replica counts.
pub fn deployment_state(deployment: &Deployment) -> State {
    let (spec, status) = (&deployment.spec, &deployment.status);
    let wanted = spec.replicas.unwrap_or(1);
    let stuck = status
        .conditions
        .iter()
        .any(|c| c.type_ == "Progressing" && c.status == "False" && c.reason != "DeploymentPaused");
    if stuck {
        state(StatusIcon::Failed, t!("object-status-stalled"))
    } else if spec.paused {
        state(StatusIcon::Pending, t!("object-status-paused"))
    } else if deployment.metadata.deletion_timestamp.is_some() {
        state(StatusIcon::Terminating, "Terminating")
    } else if status.updated_replicas < wanted || status.replicas > wanted {
        state(StatusIcon::Creating, t!("object-status-rolling-out"))
    } else if status.available_replicas < wanted {
        state(StatusIcon::NotReady, t!("object-status-not-all-ready"))
    } else {
        state(StatusIcon::Ready, t!("object-status-complete"))
    }
}

/// Returns the status of a component that is running or stopped.
pub fn running(runs: bool) -> State {
    if runs {
        state(StatusIcon::Ready, t!("object-status-running"))
    } else {
        state(StatusIcon::Off, t!("object-status-off"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::{Decode, Json, Kind, Object};

    fn pod(status: &str) -> Pod {
        let text = format!(
            r#"{{"apiVersion":"v1","kind":"Pod","metadata":{{"name":"p"}},"spec":{{"nodeName":"n","initContainers":[{{"name":"i"}}]}},"status":{status}}}"#
        );
        let json = Json::parse(text.as_bytes()).unwrap();
        let object = Object::decode(Pod::INFO, json, &mut Decode::new());
        object.get::<Pod>().unwrap().clone()
    }

    fn check(status: &str, word: &str, mark: StatusIcon) {
        let state = pod_state(&pod(status));
        assert_eq!((state.word.as_str(), state.mark), (word, mark));
    }

    #[test]
    fn a_crash_loop_names_an_oom_kill_or_the_exit_code() {
        let explain = |reason: &str| {
            let waiting = r#"{"waiting":{"reason":"CrashLoopBackOff","message":"back-off"}}"#;
            let ended = format!(r#"{{"terminated":{{"exitCode":137,"reason":"{reason}"}}}}"#);
            let status =
                format!(r#"{{"containerStatuses":[{{"state":{waiting},"lastState":{ended}}}]}}"#);
            waiting_message(&pod(&status)).unwrap()
        };
        assert_eq!(explain("OOMKilled"), "OOMKilled: the container keeps running out of memory.");
        assert_eq!(explain("Error"), "The container exits with code 137 each time it starts.");
    }

    #[test]
    fn a_ready_pod_is_running() {
        check(
            r#"{"phase":"Running","conditions":[{"type":"Ready","status":"True"}],"containerStatuses":[{"ready":true,"state":{"running":{}}}]}"#,
            "Running",
            StatusIcon::Ready,
        );
    }
    #[test]
    fn a_running_pod_that_is_not_ready_says_so() {
        let state = pod_state(&pod(r#"{"phase":"Running"}"#));
        assert_eq!((state.word.as_str(), state.note.as_str()), ("Running", "not ready"));
        assert_eq!(state.mark, StatusIcon::NotReady);
    }
    #[test]
    fn a_waiting_container_gives_its_reason() {
        check(
            r#"{"phase":"Pending","containerStatuses":[{"state":{"waiting":{"reason":"ContainerCreating"}}}]}"#,
            "ContainerCreating",
            StatusIcon::Creating,
        );
        check(
            r#"{"phase":"Running","containerStatuses":[{"restartCount":2,"state":{"waiting":{"reason":"CrashLoopBackOff"}}}]}"#,
            "CrashLoopBackOff",
            StatusIcon::CrashLoop,
        );
        check(
            r#"{"phase":"Pending","containerStatuses":[{"state":{"waiting":{"reason":"ImagePullBackOff"}}}]}"#,
            "ImagePullBackOff",
            StatusIcon::CrashLoop,
        );
    }
    #[test]
    fn init_containers_come_first() {
        check(
            r#"{"phase":"Pending","initContainerStatuses":[{"name":"i","state":{"running":{}}}]}"#,
            "Init:0/1",
            StatusIcon::Creating,
        );
        check(
            r#"{"phase":"Pending","initContainerStatuses":[{"name":"i","state":{"terminated":{"exitCode":1,"reason":"Error"}}}]}"#,
            "Init:Error",
            StatusIcon::CrashLoop,
        );
    }
    #[test]
    fn a_finished_pod_shows_its_reason() {
        check(
            r#"{"phase":"Succeeded","containerStatuses":[{"state":{"terminated":{"exitCode":0,"reason":"Completed"}}}]}"#,
            "Completed",
            StatusIcon::Succeeded,
        );
        check(r#"{"phase":"Failed","reason":"Evicted"}"#, "Evicted", StatusIcon::Failed);
    }
}
