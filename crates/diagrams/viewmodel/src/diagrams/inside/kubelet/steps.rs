//! The steps that start a Pod, and what each has created.

use api::core::v1::Container;
use cluster::decisions::PodStep;
use i18n::t;
use kubelet::{Job, Stage};
use protocol::model::inside::kubelet::{self as model, Creates, Part, Progress};
use protocol::model::pod::ContainerRole;
use protocol::{Item, Kind, State, StatusIcon};

use super::summary::Caption;
use super::{LocalPod, Node, part, probes};
use crate::diagrams::containers::{containers_of, role_of};
use crate::item::{fact, plain, state};

/// The reasons for which a container waits that are about its image.
const IMAGE_ERRORS: [&str; 4] =
    ["ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull"];
/// The position of the first container among the steps, after Volumes and Sandbox.
pub const FIRST_CONTAINER: usize = 2;

/// One step, and what it has come to.
pub struct Step {
    /// What the step creates.
    pub creates: Creates,
    /// The container's name. Empty for the other steps.
    pub container: String,
    /// The step's state.
    pub status: Status,
}

/// The state of a step.
#[derive(Clone, Debug, PartialEq)]
pub enum Status {
    /// Not reached.
    Waiting,
    /// The volumes or the sandbox are being set up, or the container is being started.
    Creating,
    /// The image is being pulled, with the elapsed percentage of the time.
    Pulling(Option<u8>),
    /// The image isn't available.
    PullFailed(Problem),
    /// The step failed, or the container can't be started again yet.
    Failed(Problem),
    /// The volumes or the sandbox exist, or the container runs.
    Up,
    /// The container runs, but the last attempt of this probe has failed.
    Unhealthy(&'static str),
    /// The container has been told to stop.
    Stopping,
    /// The container has exited with 0.
    Completed,
    /// The container has exited with another code.
    Exited(Problem, i32),
    /// The Pod has ended.
    Ended,
}

/// A failure in the kubelet's words.
#[derive(Clone, Debug, PartialEq)]
pub struct Problem {
    /// The reason, such as `CrashLoopBackOff`.
    pub reason: String,
    /// The message.
    pub message: String,
}

impl Problem {
    fn new(reason: &str, message: &str) -> Problem {
        Problem { reason: reason.into(), message: message.into() }
    }
}

/// Returns a Pod's steps. `latest` is its latest reported step, which has the errors that the
/// kubelet doesn't keep.
pub fn of_pod(node: &Node<'_>, local: LocalPod<'_>, latest: Option<&PodStep>) -> Vec<Step> {
    let step = |creates, status| Step { creates, container: String::new(), status };
    let mut steps = vec![
        step(Creates::Volumes, volumes(node, local, latest)),
        step(Creates::Sandbox, sandbox(node, local, latest)),
    ];

    steps.extend(containers_of(local.pod).enumerate().map(|(index, spec)| Step {
        creates: Creates::Container(role_of(local.pod, spec)),
        container: spec.name.to_string(),
        status: container(node, local, index),
    }));
    steps
}

/// Returns whether the kubelet has stopped all of a Pod's containers for good.
fn has_ended(local: LocalPod<'_>) -> bool {
    match local.progress {
        Some(progress) => matches!(progress.stage, Stage::Stopped | Stage::Finished),
        None => local.stored.is_none_or(|it| it.has_finished()),
    }
}

fn reported(latest: Option<&PodStep>, reasons: &[&str]) -> Option<Status> {
    let step = latest.filter(|step| reasons.contains(&step.reason))?;
    Some(Status::Failed(Problem::new(step.reason, &step.message)))
}

fn volumes(node: &Node<'_>, local: LocalPod<'_>, latest: Option<&PodStep>) -> Status {
    let sandbox = node.kubelet.runtime().pod(node.uid_of(local));
    if has_ended(local) && !sandbox.is_some_and(|sandbox| sandbox.ready) {
        return Status::Ended;
    }
    if sandbox.is_some() || local.progress.is_some_and(|progress| progress.is_mounted) {
        return Status::Up;
    }

    // Only a volume that has to be attached can keep the kubelet waiting without an error.
    let mut volumes = local.pod.spec.volumes.iter();
    let attaches = volumes.any(|it| it.persistent_volume_claim.is_some() || it.ephemeral.is_some());
    let Some(progress) = local.progress else { return Status::Waiting };
    reported(latest, &["FailedMount"]).unwrap_or(match progress.job {
        Job::Mounting if !attaches => Status::Failed(Problem::new("FailedMount", "")),
        Job::Mounting | Job::Fetching => Status::Creating,
        _ => Status::Waiting,
    })
}

fn sandbox(node: &Node<'_>, local: LocalPod<'_>, latest: Option<&PodStep>) -> Status {
    let sandbox = node.kubelet.runtime().pod(node.uid_of(local));
    if sandbox.is_some_and(|sandbox| sandbox.ready) {
        Status::Up
    } else if has_ended(local) {
        Status::Ended
    } else if local.progress.is_some_and(|progress| progress.job == Job::Sandbox) {
        Status::Creating
    } else {
        reported(latest, &["FailedCreatePodSandBox", "NetworkNotReady"]).unwrap_or(Status::Waiting)
    }
}

fn container(node: &Node<'_>, local: LocalPod<'_>, index: usize) -> Status {
    let instance = node.kubelet.runtime().container(node.uid_of(local), index);
    let record = local.progress.and_then(|progress| progress.containers.get(index));

    match local.progress.map(|progress| progress.job) {
        Some(Job::Pulling(at)) if at == index => return Status::Pulling(elapsed(node, local)),
        Some(Job::Starting(at) | Job::PostStart(at)) if at == index => return Status::Creating,
        _ => {}
    }

    if instance.is_some_and(|instance| instance.running()) {
        let failing = if record.is_some() { probes::failing(node, local, index) } else { None };
        return match record.and_then(|record| record.stops_by) {
            Some(_) => Status::Stopping,
            None => failing.map_or(Status::Up, Status::Unhealthy),
        };
    }

    let waiting =
        if has_ended(local) { None } else { record.and_then(|record| record.waiting.as_ref()) };
    let is_deleted = local.stored.is_none_or(|pod| pod.metadata.deletion_timestamp.is_some());
    match (waiting, instance.and_then(|instance| instance.exit.as_ref())) {
        (Some((reason, message)), _) if IMAGE_ERRORS.contains(&reason.as_str()) => {
            Status::PullFailed(Problem::new(reason, message))
        }
        (Some((reason, message)), _) => Status::Failed(Problem::new(reason, message)),
        (None, Some(_)) if is_deleted || !node.machine.powered => Status::Ended,
        (None, Some(exit)) if exit.code == 0 => Status::Completed,
        (None, Some(exit)) => {
            let message = t!("kubelet-view-exit-code", code = exit.code);
            Status::Exited(Problem::new(&exit.reason, &message), exit.code)
        }
        (None, None) if has_ended(local) || !node.machine.powered => Status::Ended,
        (None, None) => Status::Waiting,
    }
}

/// Returns the percentage of the current operation's time that has passed, in coarse steps.
fn elapsed(node: &Node<'_>, local: LocalPod<'_>) -> Option<u8> {
    const STEPS: i64 = 20;

    let (from, to) = local.progress?.job_times?;
    let steps = (node.inside.cluster.now().since(from).0 * STEPS).checked_div(to.since(from).0)?;
    Some((steps.clamp(0, STEPS) * 100 / STEPS) as u8)
}

impl Step {
    /// Returns the progress of the image pull and of the step itself.
    fn progress(&self) -> (Progress, Progress) {
        let is_init = self.creates == Creates::Container(ContainerRole::Init);
        match self.status {
            Status::Waiting => (Progress::Waiting, Progress::Waiting),
            Status::Pulling(percent) => (Progress::Working(percent), Progress::Waiting),
            Status::PullFailed(_) => (Progress::Failed, Progress::Waiting),
            Status::Creating | Status::Stopping => (Progress::Done, Progress::Working(None)),
            Status::Up if is_init => (Progress::Done, Progress::Working(None)),
            Status::Up | Status::Completed => (Progress::Done, Progress::Done),
            Status::Failed(_) | Status::Exited(..) | Status::Unhealthy(_) => {
                (Progress::Done, Progress::Failed)
            }
            Status::Ended => (Progress::Ended, Progress::Ended),
        }
    }

    fn title(&self) -> &'static str {
        match self.creates {
            Creates::Volumes => "Volumes",
            Creates::Sandbox => "Sandbox",
            Creates::Container(ContainerRole::Init) => "Init",
            Creates::Container(ContainerRole::Sidecar) => "Sidecar",
            Creates::Container(ContainerRole::Application) => t!("kubelet-view-application"),
        }
    }

    fn state(&self) -> State {
        let working = |word: &str| state(StatusIcon::Creating, word);
        match &self.status {
            Status::Waiting => state(StatusIcon::Pending, t!("pod-view-waiting")),
            Status::Pulling(_) => working(t!("kubelet-view-step-pull")),
            Status::Creating if self.container.is_empty() => {
                working(t!("kubelet-view-step-set-up"))
            }
            Status::Creating => working(t!("kubelet-view-step-start")),
            Status::Stopping => state(StatusIcon::Terminating, t!("kubelet-view-step-stop")),
            Status::Up if self.progress().1 != Progress::Done => {
                working(t!("kubelet-view-step-await"))
            }
            Status::Up | Status::Completed => state(StatusIcon::Ready, t!("kubelet-view-done")),
            Status::Unhealthy(probe) => {
                state(StatusIcon::Failed, t!("kubelet-view-step-probe", probe))
            }
            Status::PullFailed(problem) | Status::Failed(problem) | Status::Exited(problem, _) => {
                state(StatusIcon::Failed, problem.reason.as_str())
            }
            Status::Ended => state(StatusIcon::Off, t!("kubelet-view-ended")),
        }
    }
}

/// Returns an item for each step, followed by what it creates.
pub fn items(
    node: &Node<'_>,
    local: LocalPod<'_>,
    steps: Vec<Step>,
    caption: &Caption,
) -> Vec<Item> {
    let mut items = Vec::new();
    for (index, step) in steps.iter().enumerate() {
        let (pull, progress) = step.progress();
        let model = model::Step {
            creates: step.creates,
            pull: (index >= FIRST_CONTAINER).then_some(pull),
            progress,
            is_current: caption.step == Some(index),
        };

        let mut item = plain(&format!("{}#step-{index}", node.key), Kind::Object, step.title());
        item.spoken = format!("{} {}", step.title(), step.container).trim_end().to_owned();
        item.parent = Some(format!("{}#sync", node.key));
        item.rank = index as i64;
        item.state = step.state();
        item.model = part(Part::Step(model));
        if let Status::PullFailed(problem) | Status::Failed(problem) | Status::Exited(problem, _) =
            &step.status
            && !problem.message.is_empty()
        {
            item.facts.push(fact(t!("kubelet-view-fact-message"), problem.message.as_str()));
        }
        if model.is_current && !caption.event.is_empty() {
            item.facts.push(fact("Event", caption.event.as_str()));
        }

        let created = match step.creates {
            Creates::Volumes => volumes_item(node, local),
            Creates::Sandbox => sandbox_item(node, local),
            Creates::Container(_) => container_item(node, local, index - FIRST_CONTAINER),
        };
        let parent = Some(item.key.clone());
        items.extend([item, Item { parent, ..created }]);
    }
    items
}

fn volumes_item(node: &Node<'_>, local: LocalPod<'_>) -> Item {
    let names = || local.pod.spec.volumes.iter().map(|volume| volume.name.as_str());
    let own: Vec<&str> = names().filter(|name| !name.starts_with("kube-api-access-")).collect();
    let label = match own[..] {
        [] if names().next().is_none() => t!("kubelet-view-no-volumes").into(),
        [] => t!("kubelet-view-token").into(),
        [name] => name.to_owned(),
        _ => t!("kubelet-view-volume-count", count = own.len()),
    };

    Item {
        spoken: format!("Volumes: {label}"),
        facts: names().map(|name| fact("Volume", name)).collect(),
        ..plain(&format!("{}#volumes", node.key), Kind::Object, &label)
    }
}

fn sandbox_item(node: &Node<'_>, local: LocalPod<'_>) -> Item {
    let sandbox = node.kubelet.runtime().pod(node.uid_of(local)).filter(|it| it.ready);
    let label = match sandbox.and_then(|sandbox| sandbox.ip) {
        _ if local.pod.spec.host_network => "hostNetwork".into(),
        Some(ip) => ip.to_string(),
        None => t!("kubelet-view-no-ip").into(),
    };
    let item = plain(&format!("{}#sandbox", node.key), Kind::Object, &label);
    Item { spoken: format!("Sandbox: {label}"), ..item }
}

/// Returns the key of a container's item.
pub fn container_key(local: LocalPod<'_>, container: &Container) -> String {
    format!("container/{}/{}", local.key(), container.name)
}

/// Returns the item of a container, in the state that the node knows.
pub fn container_item(node: &Node<'_>, local: LocalPod<'_>, index: usize) -> Item {
    let spec = containers_of(local.pod).nth(index).expect("the index is one of the Pod's");
    let mut item = plain(&container_key(local, spec), Kind::Container, &spec.name);
    item.handles.extend(node.crash_handle(local, index));
    item.facts.push(fact("image", spec.image.as_str()));

    let instance = node.kubelet.runtime().container(node.uid_of(local), index);
    if let Some(restarts) = instance.map(|it| it.attempt).filter(|restarts| *restarts > 0) {
        item.facts.push(fact(t!("object-status-restarts-label"), restarts.to_string()));
        item.state.note = crate::status::restarts_text(restarts);
    }

    let record = local.progress.and_then(|progress| progress.containers.get(index));
    let has_probe = spec.readiness_probe.is_some() || spec.startup_probe.is_some();
    let is_unready = has_probe && record.is_some_and(|it| !it.is_ready || !it.has_started);
    let (mark, word) = match container(node, local, index) {
        Status::Waiting | Status::Pulling(_) => {
            (StatusIcon::Pending, t!("pod-view-waiting").into())
        }
        Status::Creating => (StatusIcon::Creating, t!("kubelet-view-starting").into()),
        Status::Up | Status::Unhealthy(_) if is_unready => {
            (StatusIcon::NotReady, t!("pod-view-not-ready").into())
        }
        Status::Up | Status::Unhealthy(_) => (StatusIcon::Ready, t!("pod-view-running").into()),
        Status::Stopping => (StatusIcon::Terminating, t!("kubelet-view-stopping").into()),
        Status::Completed => (StatusIcon::Succeeded, "Completed".into()),
        Status::PullFailed(problem) | Status::Failed(problem) | Status::Exited(problem, _) => {
            (StatusIcon::Failed, problem.reason)
        }
        Status::Ended => (StatusIcon::Off, t!("kubelet-view-ended").into()),
    };
    item.state.mark = mark;
    item.state.word = word;
    item
}
