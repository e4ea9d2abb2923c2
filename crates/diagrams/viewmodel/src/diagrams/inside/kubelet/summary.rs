//! The sentence above the kubelet diagram, and the step that it's about.

use api::core::v1::Pod;
use api::evidence::ProbeKind;
use cluster::decisions::{PodStep, StepDetail};
use i18n::t;
use kubelet::Stage;
use protocol::model::inside::kubelet::Creates;
use protocol::model::pod::ContainerRole;
use protocol::{Answer, StatusIcon};

use super::steps::{FIRST_CONTAINER, Status, Step};
use super::{LocalPod, Node};
use crate::diagrams::{marked, says};
use crate::item::short_name;

/// The positions of the first steps.
const VOLUMES: usize = 0;
const SANDBOX: usize = 1;

/// What the diagram says about its Pod.
pub struct Caption {
    /// The summary.
    pub answer: Answer,
    /// The position of the step that the summary is about.
    pub step: Option<usize>,
    /// The reason and message of the reported step, if the summary is about one.
    pub event: String,
    /// What the kubelet is doing with the Pod.
    pub activity: Activity,
}

/// What a kubelet is doing with a Pod.
#[derive(Clone, Copy)]
pub enum Activity {
    /// The API server has the Pod and the kubelet doesn't, as after the kubelet's restart.
    Awaits,
    Starts,
    Runs,
    Stops,
    HasStopped,
}

impl Activity {
    /// Returns the words that follow "kubelet" in its title.
    pub fn describe(self, pod: &str) -> String {
        match self {
            Activity::Awaits => t!("kubelet-view-awaits", pod),
            Activity::Starts => t!("kubelet-view-starts", pod),
            Activity::Runs => t!("kubelet-view-runs", pod),
            Activity::Stops => t!("kubelet-view-stops", pod),
            Activity::HasStopped => t!("kubelet-view-has-stopped", pod),
        }
    }
}

/// Describes a fault of the node, or else the step that is news, or else the Pod's state.
pub fn caption(
    node: &Node<'_>,
    local: Option<LocalPod<'_>>,
    steps: &[Step],
    news: Option<&PodStep>,
) -> Caption {
    let activity = local.map_or(Activity::Runs, |local| activity(local, steps));
    let caption = |answer, step| Caption { answer, step, event: String::new(), activity };

    let is_pinned = node.inside.pinned.is_some();
    if !is_pinned && let Some(answer) = of_node(node, local) {
        return caption(answer, None);
    }
    let Some(local) = local else {
        return caption(says(t!("summary-kubelet-idle", node = node.name)), None);
    };

    // Whatever the Pod's containers do, this kubelet has no part in it yet.
    if matches!(activity, Activity::Awaits) && !is_pinned {
        return caption(of_pod(local, activity), None);
    }

    // The state says more than a warning, and a step that went well is old news once the next one
    // has begun. Only the reason for a kill isn't in the state.
    let current = current_step(steps);
    let news = news.filter(|step| match step.reason {
        _ if current.is_none() => true,
        "Killing" => is_pinned || step.detail != StepDetail::None,
        "Pulling" => false,
        _ => is_pinned && !step.is_warning,
    });

    match (news, current) {
        (Some(news), _) => {
            let event = format!("{} {}", news.reason, news.message).trim_end().to_owned();
            let position = position_of(news, steps);
            let is_restart = position.is_some_and(|at| has_restarted(node, local, at));
            Caption { event, ..caption(of_news(news, is_restart), position) }
        }
        (None, Some(index)) => caption(of_step(local, &steps[index], activity), Some(index)),
        (None, None) => caption(of_pod(local, activity), None),
    }
}

/// Returns whether the container of the step at `position` has run before.
fn has_restarted(node: &Node<'_>, local: LocalPod<'_>, position: usize) -> bool {
    let Some(index) = position.checked_sub(FIRST_CONTAINER) else { return false };
    let instance = node.kubelet.runtime().container(node.uid_of(local), index);
    instance.is_some_and(|instance| instance.attempt > 0)
}

fn activity(local: LocalPod<'_>, steps: &[Step]) -> Activity {
    let has_yet_to_start = |step: &Step| {
        matches!(
            step.status,
            Status::Waiting | Status::Creating | Status::Pulling(_) | Status::PullFailed(_)
        )
    };
    match local.progress.map(|progress| progress.stage) {
        Some(Stage::Terminating) => Activity::Stops,
        _ if steps[SANDBOX].status == Status::Ended => Activity::HasStopped,
        None => Activity::Awaits,
        _ if steps.iter().any(has_yet_to_start) => Activity::Starts,
        _ => Activity::Runs,
    }
}

/// Returns the first step that has failed, or else the first that is in progress.
fn current_step(steps: &[Step]) -> Option<usize> {
    let has_failed = |step: &Step| {
        use Status::{Exited, Failed, PullFailed, Unhealthy};
        matches!(step.status, Exited(..) | Failed(_) | PullFailed(_) | Unhealthy(_))
    };
    let is_working = |step: &Step| match step.status {
        Status::Creating | Status::Pulling(_) | Status::Stopping => true,
        Status::Up => step.creates == Creates::Container(ContainerRole::Init),
        _ => false,
    };
    steps.iter().position(has_failed).or_else(|| steps.iter().position(is_working))
}

/// Describes a node whose kubelet can't work on the Pod in focus, or doesn't know that it's
/// deleted.
fn of_node(node: &Node<'_>, local: Option<LocalPod<'_>>) -> Option<Answer> {
    let focus = node.inside.focus("Pod").and_then(|key| node.inside.cx.world.get::<Pod>(key));
    let unassigned = focus.filter(|pod| pod.spec.node_name.is_empty());
    let orphan = local.filter(|local| node.is_orphan(*local)).map(|local| local.pod);

    let name = &node.name;
    Some(if let Some(pod) = unassigned {
        marked(StatusIcon::Pending, t!("summary-kubelet-unassigned", pod = short_name(pod)))
    } else if let Some(pod) = orphan {
        marked(
            StatusIcon::NotReady,
            t!("summary-kubelet-orphan", pod = short_name(pod), node = name),
        )
    } else if !node.machine.powered {
        marked(StatusIcon::Off, t!("summary-kubelet-off", node = name))
    } else if !node.machine.kubelet {
        let slots = node.kubelet.runtime().pods().flat_map(|(_, sandbox)| &sandbox.slots);
        let running = slots.filter(|slot| slot.current.as_ref().is_some_and(|it| it.running()));
        marked(StatusIcon::Off, t!("summary-kubelet-stopped", containers = running.count()))
    } else {
        return None;
    })
}

fn position_of(news: &PodStep, steps: &[Step]) -> Option<usize> {
    match news.reason {
        PodStep::MOUNTED | "FailedMount" => Some(VOLUMES),
        PodStep::SANDBOX_READY | "FailedCreatePodSandBox" | "NetworkNotReady" => Some(SANDBOX),
        _ => (FIRST_CONTAINER..steps.len()).find(|at| steps[*at].container == *news.container),
    }
}

/// Describes a step that the kubelet has reported.
fn of_news(news: &PodStep, is_restart: bool) -> Answer {
    let pod = short_name(&news.pod);
    let container = &news.container;

    let text = match (news.reason, news.detail) {
        ("Killing", StepDetail::Probe(kind)) => {
            let probe = match kind {
                ProbeKind::Startup => "startup",
                ProbeKind::Liveness => "liveness",
                ProbeKind::Readiness => "readiness",
            };
            t!("summary-kubelet-probe-kill", container, probe)
        }
        ("Started", _) if is_restart => t!("summary-kubelet-restarted", container),
        ("Pulled", StepDetail::ImagePresent) => t!("summary-kubelet-image-present", container),
        (reason, _) => t!("summary-kubelet-step", reason, pod, container),
    };
    marked(if news.is_warning { StatusIcon::Failed } else { StatusIcon::Plain }, text)
}

/// Describes a step that has failed or is in progress.
fn of_step(local: LocalPod<'_>, step: &Step, activity: Activity) -> Answer {
    let pod = short_name(local.pod);
    let container = &step.container;
    let failed = |text| marked(StatusIcon::Failed, text);

    match (&step.status, step.creates) {
        (Status::Creating, Creates::Volumes) => says(t!("summary-kubelet-mounting", pod)),
        (Status::Creating, Creates::Sandbox) => says(t!("summary-kubelet-sandboxing", pod)),
        (Status::Creating, Creates::Container(_)) => {
            says(t!("summary-kubelet-creating", container))
        }
        (Status::Failed(_), Creates::Volumes) => failed(t!("summary-kubelet-mount-failed", pod)),
        (Status::Failed(_), Creates::Sandbox) => failed(t!("summary-kubelet-sandbox-failed", pod)),
        (Status::Failed(problem), Creates::Container(_)) => match problem.reason.as_str() {
            "CrashLoopBackOff" => failed(t!("summary-kubelet-back-off", container)),
            _ => failed(t!("summary-kubelet-start-failed", container)),
        },
        (Status::Pulling(_), _) => says(t!("summary-kubelet-pulling", container)),
        (Status::PullFailed(_), _) => failed(t!("summary-kubelet-pull-failed", container)),
        (Status::Exited(_, code), _) => failed(t!("summary-kubelet-exited", container, code)),
        (Status::Unhealthy(probe), _) => failed(t!("summary-kubelet-unhealthy", container, probe)),
        (Status::Stopping, _) => says(t!("summary-kubelet-stopping", container)),
        (Status::Up, Creates::Container(ContainerRole::Init)) => {
            says(t!("summary-kubelet-awaits-init", container))
        }
        (Status::Waiting | Status::Up | Status::Completed | Status::Ended, _) => {
            of_pod(local, activity)
        }
    }
}

/// Describes a Pod on which no step is in progress.
fn of_pod(local: LocalPod<'_>, activity: Activity) -> Answer {
    let pod = short_name(local.pod);
    if let Some((reason, _)) = local.progress.and_then(|progress| progress.failure.as_ref()) {
        return marked(StatusIcon::Failed, t!("summary-kubelet-pod-failed", pod, reason));
    }

    says(match activity {
        Activity::Awaits => t!("summary-kubelet-awaits-pod", pod),
        Activity::Starts => t!("summary-kubelet-starting", pod),
        Activity::Runs => t!("summary-kubelet-steady", pod),
        Activity::Stops => t!("summary-kubelet-terminating", pod),
        Activity::HasStopped => t!("summary-kubelet-ended", pod),
    })
}
