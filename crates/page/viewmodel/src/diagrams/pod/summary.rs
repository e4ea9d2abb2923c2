//! The summary of the Pod diagram.

use api::core::v1::Pod;
use base::Duration;
use i18n::t;
use protocol::{Answer, StatusIcon};

use crate::diagrams::config::spoken;
use crate::diagrams::{DiagramContext, help, in_namespace, marked, says};
use crate::memory::back_off;
use crate::status::pod_state;

/// Returns the summary: the Pod's most serious problem, or else its status.
pub fn answer(cx: &DiagramContext<'_>, pod: &Pod) -> Answer {
    let name = &pod.metadata.name;
    let place = in_namespace(&pod.metadata.namespace);
    let status = pod_state(pod);
    let all = || pod.status.init_container_statuses.iter().chain(&pod.status.container_statuses);
    let crashed = all()
        .filter(|c| c.restart_count > 0 && c.state.running.is_none())
        .max_by_key(|c| c.restart_count);
    if let Some(container) = crashed {
        // The latest crash isn't included in `restartCount` until the container restarts.
        let count = container.restart_count + 1;
        let waits = container.state.waiting.as_ref().and_then(|waiting| back_off(&waiting.message));
        let ended = container.last_state.terminated.as_ref().and_then(|ended| ended.finished_at);
        let left = waits
            .zip(ended)
            .map(|(wait, at)| Duration((at.instant().0 + wait.0 - cx.now.0).max(0)));
        let last = container.last_state.terminated.as_ref();
        let crashing = &container.name;
        let problem = match last.map_or("", |ended| ended.reason.as_str()) {
            "OOMKilled" => match memory_limit(pod, crashing) {
                Some(limit) => t!("pod-view-oom-limit", name = crashing, count, limit),
                None => t!("pod-view-oom", name = crashing, count),
            },
            _ => t!("pod-view-crashed", name = crashing, count),
        };
        let text = match left {
            Some(left) => t!("pod-view-next-restart", time = spoken(left), problem),
            None => problem,
        };
        let mut answer = marked(StatusIcon::CrashLoop, text);
        answer.why = cx.cause(pod);
        let line = format!("kubectl logs {name} -c {} --previous{place}", container.name);
        answer.help.push(help(t!("pod-view-previous-logs"), line));
        return answer;
    }
    if let Some(trouble) = cx.trouble() {
        return trouble;
    }
    // A running init container blocks the containers after it.
    let first = pod.spec.init_containers.iter().find(|container| {
        let observed = pod.status.init_container_statuses.iter().find(|c| c.name == container.name);
        container.restart_policy.as_deref() != Some("Always")
            && observed.is_some_and(|observed| observed.state.running.is_some())
    });
    if let Some(first) = first {
        let text = t!("pod-view-init-running", name = first.name);
        return marked(StatusIcon::Creating, text);
    }
    match status.mark {
        StatusIcon::Pending => {
            let why = pod.status.conditions.iter().find(|c| c.type_ == "PodScheduled");
            let mut answer = marked(StatusIcon::Pending, t!("pod-view-pending"));
            answer.why = why.map_or_else(String::new, |why| why.message.to_string());
            answer.help.push(help(
                t!("shared-view-describe-pod"),
                format!("kubectl describe pod {name}{place}"),
            ));
            answer
        }
        StatusIcon::CrashLoop | StatusIcon::Failed => {
            let mut answer = marked(status.mark, t!("pod-view-cannot-start", status = status.word));
            answer.why = cx.cause(pod);
            answer.help.push(help(
                t!("shared-view-describe-pod"),
                format!("kubectl describe pod {name}{place}"),
            ));
            answer
        }
        StatusIcon::NotReady => {
            let unready = all().filter(|c| !c.ready && c.state.running.is_some()).count();
            let text = t!("pod-view-unready", count = unready);
            marked(StatusIcon::NotReady, text)
        }
        StatusIcon::Ready => {
            let running = all().filter(|c| c.state.running.is_some()).count();
            marked(StatusIcon::Ready, t!("pod-view-ready", count = running))
        }
        StatusIcon::Succeeded => marked(StatusIcon::Succeeded, t!("pod-view-succeeded")),
        StatusIcon::Terminating => marked(StatusIcon::Terminating, t!("pod-view-terminating")),
        StatusIcon::Creating => {
            marked(StatusIcon::Creating, t!("pod-view-creating", status = status.word))
        }
        _ => says(format!("{}.", status.word)),
    }
}

/// Returns a container's memory limit, as written in its spec.
fn memory_limit(pod: &Pod, container: &str) -> Option<String> {
    let all = pod.spec.init_containers.iter().chain(&pod.spec.containers);
    let spec = all.into_iter().find(|spec| spec.name == container)?;
    spec.resources.limits.get("memory").map(|limit| limit.to_string())
}
