//! A Pod's status as kubectl's STATUS column has it.

use api::core::v1::{ContainerStatus, Pod};
use protocol::StatusIcon;

use crate::lookup::is_ready;

/// Returns a Pod's status icon, and the text of kubectl's STATUS column.
pub fn pod_status(pod: &Pod) -> (StatusIcon, String) {
    let word = pod_word(pod);
    (pod_mark(pod, &word), word)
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
        ("Running", _) if is_ready(pod) => StatusIcon::Ready,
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
                word = if is_ready(pod) { "Running".into() } else { "NotReady".into() };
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
