//! The kubelet's per-Pod and per-container state.
//!
//! Upstream: `pkg/kubelet/pod_workers.go`.

use std::collections::VecDeque;
use std::sync::Arc;

use api::core::v1::{Container, Pod, PodSpec, PodStatus};
use base::{Duration, Instant, Str};

use crate::kill::StopReason;
use crate::probes::Prober;
pub(crate) use runtime::spec::container_of;

/// A Pod worker: the kubelet's state for one Pod, from admission until cleanup.
#[derive(Clone, Debug)]
pub(crate) struct Worker {
    /// The latest Pod from the API server.
    pub pod: Arc<Pod>,
    /// The lifecycle stage.
    pub stage: Stage,
    /// When the kubelet first saw the Pod.
    pub start_time: Instant,
    /// The reason and message, if the whole Pod has failed.
    pub failed: Option<(Str, Str)>,
    /// Whether the Pod was rejected at admission.
    pub rejected: bool,
    /// The operation in progress.
    pub job: Job,
    /// When the operation began and when it ends, if it takes a known time.
    pub job_times: Option<(Instant, Instant)>,
    /// A serial number used to ignore stale operation timers.
    pub serial: u32,
    /// Containers still to start in this sync.
    pub queue: VecDeque<usize>,
    /// Whether this sync had errors.
    pub errors: bool,
    /// Whether another sync was requested while the worker was busy.
    pub sync_requested: bool,
    /// The time of the next scheduled sync.
    pub planned: Option<Instant>,
    /// Whether this sync changed the runtime.
    pub changed_runtime: bool,
    /// The end of the last sync, or `None` if it triggered an on-demand relist.
    pub idle_since: Option<Instant>,
    /// Whether a PLEG relist is scheduled.
    pub relist: bool,
    /// When the volumes were mounted.
    pub mounted: Option<Instant>,
    /// Whether a volume refresh is in progress.
    pub refreshing: bool,
    /// When the Pod started waiting for volumes, and the current retry delay.
    pub mounting: Option<(Instant, Duration)>,
    /// The termination grace period in seconds.
    pub grace: i64,
    /// The state of each container, init containers first.
    pub containers: Vec<ContainerRecord>,
    /// The `targetContainerName` of each ephemeral container. These containers come last.
    pub ephemeral_targets: Vec<Str>,
    /// The time that probe periods are counted from.
    pub probes_from: Instant,
    /// The most recently computed status.
    pub status: Arc<PodStatus>,
    /// Whether the status has unwritten changes.
    pub dirty: bool,
    /// Whether a status write is in flight.
    pub writing: bool,
    /// Whether a delete request has been sent.
    pub deleting: bool,
    /// Whether the Pod has been removed from the API server.
    pub gone: bool,
    /// The spec whose resources the node has allocated.
    pub allocated: Arc<PodSpec>,
    /// The spec whose resources are applied to the containers.
    pub actuated: Arc<PodSpec>,
    /// The reason and message, if a resize is deferred or infeasible.
    pub resize_blocker: Option<Box<(Str, Str)>>,
    /// Why the allocated resources can't be applied yet.
    pub resize_error: Option<Str>,
    /// The Pod's CPU request in millicores and memory request in bytes.
    pub requested_resources: (i64, i64),
    /// The hashes of the assumptions that have been reported.
    pub assumed: Vec<u64>,
    /// The inputs of the Pod and its containers that nothing read, if there are any.
    pub unread: Option<Arc<[String]>>,
}

/// The lifecycle stage of a Pod worker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    /// The Pod is being reconciled with its spec.
    Syncing,
    /// The containers are being stopped.
    Terminating,
    /// All containers have stopped.
    Stopped,
    /// The final status has been computed.
    Finished,
}

/// The operation that a Pod worker is waiting on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Job {
    /// No operation.
    Idle,
    /// Fetching ConfigMaps, Secrets and other referenced objects.
    Fetching,
    /// Waiting for volumes.
    Mounting,
    /// Creating the sandbox.
    Sandbox,
    /// Pulling a container's image, or that of a volume that it mounts.
    Pulling(usize),
    /// Creating and starting a container.
    Starting(usize),
    /// Running a container's `postStart` hook.
    PostStart(usize),
}

/// The kubelet's state for one container.
#[derive(Clone, Debug, Default)]
pub(crate) struct ContainerRecord {
    /// The reason and message, if the container is waiting.
    pub waiting: Option<Box<(Str, Str)>>,
    /// The restart backoff.
    pub restart: Option<Backoff>,
    /// The image pull backoff and the last pull error.
    pub pull: Option<Box<(Backoff, Str)>>,
    /// How many of its image volumes have been pulled for its next start.
    pub pulled_volumes: usize,
    /// The container's probes.
    pub probes: Vec<Prober>,
    /// Whether the container is running and has passed its startup probe, if any.
    pub started: bool,
    /// Whether the container has passed its readiness probe, if any.
    pub ready: bool,
    /// The SIGKILL deadline, while the container is being stopped.
    pub stopping: Option<Instant>,
    /// A running `preStop` hook: its stream ID if it is a command, and the end of the grace period.
    pub hook: Option<Box<(Option<u32>, Instant)>>,
    /// Whether to restart regardless of `restartPolicy`, after a spec change or a restart of all
    /// containers.
    pub force_restart: bool,
    /// Why the container must be killed and restarted, if it must.
    pub unhealthy: Option<StopReason>,
}

/// Exponential backoff state.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Backoff {
    /// The current delay.
    pub wait: Duration,
    /// When the delay was last updated.
    pub since: Instant,
}

/// The initial backoff delay.
const BACKOFF_FIRST: Duration = Duration::secs(10);
/// The maximum backoff delay.
const BACKOFF_MAX: Duration = Duration::secs(300);

impl Backoff {
    /// Returns the backoff after a failure at `event`. It resets after twice the maximum delay
    /// without a failure.
    pub fn next(old: Option<Backoff>, event: Instant, now: Instant) -> Backoff {
        let wait = match old {
            Some(old) if !old.expired(event) => Duration((old.wait.0 * 2).min(BACKOFF_MAX.0)),
            _ => BACKOFF_FIRST,
        };
        Backoff { wait, since: now }
    }

    /// Returns whether the backoff for a failure at `event` is still in effect.
    pub fn holds(&self, event: Instant, now: Instant) -> bool {
        !self.expired(event) && now.since(event) < self.wait
    }

    fn expired(&self, event: Instant) -> bool {
        event.since(self.since) > BACKOFF_MAX * 2
    }
}

impl Worker {
    /// Returns the number of init containers.
    pub fn init_count(&self) -> usize {
        self.pod.spec.init_containers.len()
    }

    /// Returns a container's spec by index.
    pub fn spec(&self, index: usize) -> &Container {
        container(&self.pod, index)
    }

    /// Returns whether a container is a sidecar.
    pub fn is_sidecar(&self, index: usize) -> bool {
        index < self.init_count() && self.spec(index).is_sidecar()
    }

    /// Returns a container's index by name.
    pub fn index_of(&self, name: &str) -> Option<usize> {
        (0..self.containers.len()).find(|index| self.spec(*index).name == name)
    }

    /// Returns the index of the first ephemeral container.
    pub fn first_ephemeral(&self) -> usize {
        self.containers.len() - self.ephemeral_targets.len()
    }

    /// Returns an ephemeral container's `targetContainerName`, if set.
    pub fn target(&self, index: usize) -> Option<&str> {
        let target = self.ephemeral_targets.get(index.checked_sub(self.first_ephemeral())?)?;
        Some(target.as_str()).filter(|target| !target.is_empty())
    }

    /// Returns a container's `fieldPath` for Events, such as `spec.containers{web}`.
    pub fn field_path(&self, index: usize) -> Str {
        let list = match index {
            _ if index < self.init_count() => "initContainers",
            _ if index >= self.first_ephemeral() => "ephemeralContainers",
            _ => "containers",
        };
        base::intern(&["spec.", list, "{", &self.spec(index).name, "}"].concat())
    }
}

/// Returns a container by index, counting init containers first.
pub(crate) fn container(pod: &Pod, index: usize) -> &Container {
    container_of(&pod.spec, index)
}

/// Returns whether a container restarts after exiting with `code`.
pub(crate) fn restarts(pod: &Pod, index: usize, code: i32) -> bool {
    let spec = container(pod, index);
    let init = index < pod.spec.init_containers.len();

    // The container's rules take precedence over its policy, and that over the Pod's.
    if rule_action(spec, code).is_some() {
        return true;
    }

    match spec.restart_policy.as_deref().unwrap_or(&pod.spec.restart_policy) {
        "Never" => false,
        "Always" if init && !spec.is_sidecar() => code != 0,
        "Always" | "" => true,
        _ => code != 0,
    }
}

/// The action of a rule that restarts all of the Pod's containers.
pub(crate) const RESTART_ALL: &str = "RestartAllContainers";

/// Returns the action of the first of a container's restart rules that matches an exit code.
pub(crate) fn rule_action(spec: &Container, code: i32) -> Option<&str> {
    let rule = spec.restart_policy_rules.iter().find(|rule| {
        rule.exit_codes
            .as_ref()
            .is_some_and(|codes| codes.values.contains(&code) == (codes.operator == "In"))
    })?;
    Some(rule.action.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks the backoff delays for failures at the given seconds.
    fn check(failures: &[i64], want: &[i64]) {
        let mut backoff = None;
        let waits: Vec<i64> = failures
            .iter()
            .map(|at| {
                let at = Instant::START + Duration::secs(*at);
                let next = Backoff::next(backoff, at, at);
                backoff = Some(next);
                next.wait.as_secs()
            })
            .collect();
        assert_eq!(waits, want);
    }

    #[test]
    fn backoff_doubles_up_to_five_minutes() {
        check(&[0, 20, 60, 130, 300, 620, 1000], &[10, 20, 40, 80, 160, 300, 300]);
    }

    #[test]
    fn backoff_resets_after_ten_minutes() {
        check(&[0, 20, 700], &[10, 20, 10]);
    }
}
