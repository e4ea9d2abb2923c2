//! Object statuses as kubectl prints them, with their status icons.

use api::core::v1::{Node, Pod};
use diagnosis::verdict::{NodeState, PodState, Workload, WorkloadState};
use i18n::t;
use protocol::{State, StatusIcon};

use crate::item::state;

/// Returns a Pod's status: the text of kubectl's STATUS column, an icon and an optional note.
pub fn pod_state(pod: &Pod) -> State {
    let (mark, word) = diagnosis::pod_status(pod);
    let restarts: i32 =
        pod.status.container_statuses.iter().map(|status| status.restart_count).sum();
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

/// Returns whether an icon suggests that nothing is wrong or unfinished.
pub fn is_calm(mark: StatusIcon) -> bool {
    matches!(mark, StatusIcon::Ready | StatusIcon::Succeeded | StatusIcon::Plain)
}

/// Returns the status of a Pod that is failing, unschedulable, or running but not ready. Cheap for
/// Pods that are ready or have only just been created.
pub fn pod_problem(pod: &Pod) -> Option<State> {
    use PodState::{Failed, Failing, NotReady, Unschedulable};
    matches!(PodState::of(pod), Failing | Unschedulable | NotReady | Failed).then(|| pod_state(pod))
}

/// Formats a restart count: `1 restart`, `3 restarts`.
pub fn restarts_text(count: i32) -> String {
    t!("object-status-restarts", count)
}

/// Returns a node's status: the text of kubectl's STATUS column and an icon.
pub fn node_state(node: &Node, powered: bool) -> State {
    let (mark, word) = match NodeState::of(node, None) {
        NodeState::Ready
        | NodeState::Cordoned
        | NodeState::Pressure(_)
        | NodeState::Unnoticed(_) => (StatusIcon::Ready, "Ready"),
        NodeState::Joining => (StatusIcon::Creating, "NotReady"),
        NodeState::Lost => (StatusIcon::Failed, "NotReady"),
        NodeState::NotObserved => (StatusIcon::Unknown, "Unknown"),
    };
    let cordoned = if node.spec.unschedulable { ",SchedulingDisabled" } else { "" };
    let mark = if powered { mark } else { StatusIcon::Off };
    let note = if !powered && word == "Ready" { t!("lost-node-last-report") } else { "" };
    State { mark, word: format!("{word}{cordoned}"), note: note.into() }
}

/// Returns whether a node with this status is down, as opposed to ready or still joining.
pub fn is_down(node: &State) -> bool {
    !matches!(node.mark, StatusIcon::Ready | StatusIcon::Creating)
}

/// Returns a workload's badge, which is also what a screen reader says about it.
pub fn workload_state(workload: &Workload) -> State {
    let (mark, word) = match &workload.state {
        WorkloadState::Deleting => (StatusIcon::Terminating, "Terminating"),
        WorkloadState::NotObserved => (StatusIcon::Pending, t!("object-status-not-observed")),
        WorkloadState::Paused => (StatusIcon::Pending, t!("object-status-paused")),
        WorkloadState::Rejected { reason } => (StatusIcon::Failed, reason.as_str()),
        WorkloadState::Stalled => (StatusIcon::Failed, t!("object-status-stalled")),
        WorkloadState::Held => (StatusIcon::Plain, t!("object-status-held")),
        WorkloadState::RollingOut => (StatusIcon::Creating, t!("object-status-rolling-out")),
        WorkloadState::TooFewPods => (StatusIcon::Creating, t!("object-status-too-few")),
        WorkloadState::TooManyPods => (StatusIcon::Creating, t!("object-status-too-many")),
        WorkloadState::NotReady => (StatusIcon::NotReady, t!("object-status-not-all-ready")),
        WorkloadState::NotAvailable => (StatusIcon::Creating, t!("object-status-not-available")),
        WorkloadState::NotReported => (StatusIcon::Creating, t!("object-status-not-reported")),
        WorkloadState::Empty => (StatusIcon::Plain, t!("object-status-empty")),
        WorkloadState::Complete => (StatusIcon::Ready, t!("object-status-complete")),
    };
    state(mark, word)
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
