//! Records Pod startups: what each Pod waited for between its creation and readiness.
//!
//! A wait begins with a change to the Pod or its PVC, or with a kubelet Event, and lasts until the
//! next one. Times come from the writes, because timestamps in objects have only one-second
//! resolution.

use std::cmp::Reverse;
use std::ops::Range;
use std::sync::Arc;

use api::Object;
use api::core::v1::{ContainerStatus, Event, PersistentVolumeClaim, Pod};
use api::discovery::v1::EndpointSlice;
use api::well_known::SERVICE_NAME;
use base::{BTreeMap, Duration, Instant, Str};

use crate::messages;

/// The maximum number of recorded startups. Beyond it, the newest quarter and the slowest quarter
/// are kept.
const STARTS_MAX: usize = 256;
/// The maximum number of waits per Pod. A further wait replaces the last one.
const WAITS_MAX: usize = 48;
/// An endpoint that appears later than this after readiness is not counted as part of the startup.
const LISTED_WITHIN: Duration = Duration::secs(5);
/// The annotation with which the scheduler triggers volume provisioning.
const SELECTED_NODE: &str = "volume.kubernetes.io/selected-node";

/// What a starting Pod is waiting for, in the usual order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Wait {
    /// The scheduler's decision.
    Scheduler,
    /// The removal of its scheduling gates.
    Gate,
    /// A suitable node: the Pod is unschedulable.
    SuitableNode,
    /// A volume for its PVC.
    Disk,
    /// The kubelet to create its sandbox.
    Kubelet,
    /// Its volumes to be attached and mounted.
    Mount,
    /// An image pull.
    Image,
    /// An image that cannot be pulled.
    NoImage,
    /// A missing ConfigMap, Secret or other container configuration.
    Settings,
    /// An init container to finish, or a sidecar to start.
    Init,
    /// A container to start, and the kubelet to report it.
    Container,
    /// The restart of a crashed container.
    Crash,
    /// A startup probe.
    Startup,
    /// A readiness probe.
    Readiness,
    /// Its readiness gates.
    ReadyGate,
}

/// A wait, and the name of the container or image that it concerns.
pub type Step = (Wait, Str);

/// The startup of one Pod, in progress or finished.
#[derive(Clone, Debug)]
pub struct Start {
    /// The latest state of the Pod during startup.
    pub pod: Arc<Pod>,
    /// The creation time.
    pub created: Instant,
    /// The revision that created the Pod.
    pub revision: i64,
    /// The time at which startup ended, and whether the Pod was then ready or had succeeded.
    pub ended: Option<(Instant, bool)>,
    /// The time at which the Pod first became a ready endpoint, and the Service's name.
    pub listed: Option<(Instant, Str)>,
    /// The waits with the times at which they began, in order.
    begun: Vec<(Instant, Step)>,
}

impl Start {
    /// Returns the end time, or `now` if startup is in progress.
    pub fn end(&self, now: Instant) -> Instant {
        self.ended.map_or(now, |(at, _)| at)
    }

    /// Returns the duration of the startup so far.
    pub fn took(&self, now: Instant) -> Duration {
        self.end(now).since(self.created)
    }

    /// Returns the waits with their time ranges, in order and without gaps.
    pub fn waits(&self, now: Instant) -> Vec<(&Step, Range<Instant>)> {
        let end = self.end(now);
        let mut all: Vec<(&Step, Range<Instant>)> = Vec::new();
        for (at, step) in self.begun.iter().filter(|(at, _)| *at <= end) {
            if let Some((last, time)) = all.last_mut() {
                // A busy kubelet may report its first status after its Events.
                if *last == step || (step.0 <= Wait::Mount && last.0 > Wait::Mount) {
                    continue;
                }
                time.end = *at;
            }
            all.push((step, *at..end));
        }
        all
    }

    fn is_failing_at(&self, at: Instant) -> bool {
        let last = self.begun.iter().rfind(|(begun, _)| *begun <= at);
        matches!(last, Some((_, (Wait::Settings | Wait::Crash, _))))
    }

    fn begin(&mut self, at: Instant, step: Step) {
        if self.ended.is_none_or(|(end, _)| at <= end) {
            self.begun.truncate(WAITS_MAX - 1);
            let place = self.begun.partition_point(|(other, _)| *other <= at);
            self.begun.insert(place, (at, step));
        }
    }
}

/// The recorded startups, by Pod UID.
#[derive(Clone, Debug, Default)]
pub struct Starts(BTreeMap<Str, Start>);

impl Starts {
    /// Returns all recorded startups.
    pub fn all(&self) -> impl Iterator<Item = &Start> {
        self.0.values()
    }

    /// Discards everything that happened after `now`.
    pub fn until(&mut self, now: Instant) {
        self.0.retain(|_, start| {
            start.begun.retain(|(at, _)| *at <= now);
            start.ended.take_if(|(at, _)| *at > now);
            start.listed.take_if(|(at, _)| *at > now);
            start.created <= now
        });
    }

    /// Records a change to an object. `after` is `None` if the object was deleted.
    pub fn note(
        &mut self,
        at: Instant,
        revision: i64,
        before: Option<&Object>,
        after: Option<&Object>,
    ) {
        let pod = after.and_then(Object::arc::<Pod>);
        if let Some(old) = before.and_then(Object::get::<Pod>) {
            self.note_pod_change(at, old, pod);
        } else if let Some(pod) = pod {
            self.note_new_pod(at, revision, pod);
        } else if let Some(slice) = after.and_then(Object::get::<EndpointSlice>) {
            self.note_endpoints(at, slice);
        } else if let Some(claim) = after.and_then(Object::get::<PersistentVolumeClaim>) {
            self.note_claim(at, claim);
        }
    }

    fn note_new_pod(&mut self, created: Instant, revision: i64, pod: Arc<Pod>) {
        // Skip mirror Pods and Pods that were already running: their startup was not observed.
        let is_mirror = pod.metadata.owner_references.iter().any(|owner| owner.kind == "Node");
        if pod.status.start_time.is_none() && !is_mirror {
            let begun = waits_for(&pod).map(|step| (created, step)).into_iter().collect();
            let uid = pod.metadata.uid.clone();
            self.0.insert(uid, Start { pod, created, revision, ended: None, listed: None, begun });
        }
    }

    fn note_pod_change(&mut self, at: Instant, old: &Pod, new: Option<Arc<Pod>>) {
        let start = self.0.get_mut(&old.metadata.uid);
        let Some(start) = start.filter(|start| start.ended.is_none()) else { return };
        let Some(pod) = new else {
            start.ended = Some((at, false));
            return;
        };

        let has_succeeded = pod.status.phase == "Succeeded" || pod.is_ready();
        if has_succeeded || !pod.is_active() {
            start.ended = Some((at, has_succeeded));
        } else if let Some(step) = waits_for(&pod)
            && waits_for(old).as_ref() != Some(&step)
        {
            start.begin(at, step);
        }
        start.pod = pod;
    }

    fn note_endpoints(&mut self, at: Instant, slice: &EndpointSlice) {
        let Some(service) = slice.metadata.labels.get(SERVICE_NAME) else { return };
        let ready = slice.endpoints.iter().filter(|endpoint| endpoint.is_ready());
        for pod in ready.filter_map(|endpoint| endpoint.target_ref.as_ref()) {
            if let Some(start) = self.0.get_mut(&pod.uid)
                && start.ended.is_some_and(|(end, has_succeeded)| {
                    has_succeeded && at.since(end) < LISTED_WITHIN
                })
            {
                start.listed.get_or_insert_with(|| (at, service.clone()));
            }
        }
    }

    fn note_claim(&mut self, at: Instant, claim: &PersistentVolumeClaim) {
        let meta = &claim.metadata;
        if claim.status.phase != "Pending" || meta.annotations.get(SELECTED_NODE).is_none() {
            return;
        }
        for start in self.0.values_mut() {
            if start.pod.metadata.namespace == meta.namespace
                && claims(&start.pod).any(|name| *name == meta.name)
            {
                start.begin(at, (Wait::Disk, Str::new()));
            }
        }
    }

    /// Records the first occurrence of an Event.
    pub fn event(&mut self, at: Instant, event: &Event) {
        if let Some(start) = self.0.get_mut(&event.involved_object.uid)
            && let Some(step) = wait_of_event(&start.pod, event)
            // A crashing container reports `Pulled` again at every restart.
            && !(event.reason == "Pulled" && start.is_failing_at(at))
        {
            start.begin(at, step);
        }
    }

    /// Evicts startups if there are too many. Those that ended before `since` are not kept for
    /// being slow.
    pub fn evict(&mut self, now: Instant, since: Instant) {
        if self.0.len() <= STARTS_MAX {
            return;
        }

        // Put the newest quarter first, and then the slowest of the others.
        let mut all: Vec<(Str, Start)> = std::mem::take(&mut self.0).into_iter().collect();
        base::sort::by_key(&mut all, |(_, start)| Reverse(start.revision));
        base::sort::by_key(&mut all[STARTS_MAX / 4..], |(_, start)| {
            Reverse((start.end(now) >= since, start.took(now)))
        });
        self.0.extend(all.into_iter().take(STARTS_MAX / 2));
    }
}

/// Returns the names of a Pod's PVCs.
pub fn claims(pod: &Pod) -> impl Iterator<Item = &Str> {
    let volumes = pod.spec.volumes.iter();
    volumes.filter_map(|volume| Some(&volume.persistent_volume_claim.as_ref()?.claim_name))
}

/// Returns what a Pod is waiting for, according to its spec and status.
fn waits_for(pod: &Pod) -> Option<Step> {
    if pod.spec.node_name.is_empty() {
        return Some((scheduling_wait(pod), Str::new()));
    }

    let inits = &pod.status.init_container_statuses;
    let apps = &pod.status.container_statuses;
    if let Some(step) = inits.iter().chain(apps).find_map(error_of) {
        return Some(step);
    }

    let is_running = |container: &ContainerStatus| container.state.running.is_some();
    if !apps.is_empty() && apps.iter().all(is_running) {
        let Some(unready) = apps.iter().chain(inits).find(|container| !container.ready) else {
            let has_gates = !pod.spec.readiness_gates.is_empty();
            return has_gates.then(|| (Wait::ReadyGate, Str::new()));
        };
        let wait = if unready.started == Some(true) { Wait::Readiness } else { Wait::Startup };
        return Some((wait, unready.name.clone()));
    }

    // Only the first start of a container has an Event of its own.
    if let Some(restarted) = inits.iter().find(|init| is_running(init) && init.restart_count > 0) {
        return Some((Wait::Init, restarted.name.clone()));
    }

    let is_mounting = pod.status.start_time.is_some() && claims(pod).next().is_some();
    Some((if is_mounting { Wait::Mount } else { Wait::Kubelet }, Str::new()))
}

/// Returns why a Pod has no node yet.
fn scheduling_wait(pod: &Pod) -> Wait {
    if !pod.spec.scheduling_gates.is_empty() {
        return Wait::Gate;
    }
    match pod.status.conditions.iter().find(|condition| condition.reason == "Unschedulable") {
        Some(condition) if messages::waits_for_claim(&condition.message) => Wait::Disk,
        Some(_) => Wait::SuitableNode,
        None => Wait::Scheduler,
    }
}

/// Returns the error that prevents a container from running, if any.
fn error_of(container: &ContainerStatus) -> Option<Step> {
    let state = &container.state;
    let failed = state.terminated.as_ref().is_some_and(|ended| ended.exit_code != 0);
    match state.waiting.as_ref().map_or("", |waiting| waiting.reason.as_str()) {
        "ErrImagePull" | "ImagePullBackOff" | "ErrImageNeverPull" | "InvalidImageName" => {
            Some((Wait::NoImage, container.image.clone()))
        }
        "CreateContainerConfigError" => Some((Wait::Settings, container.name.clone())),
        why if failed || why == "CrashLoopBackOff" => Some((Wait::Crash, container.name.clone())),
        _ => None,
    }
}

/// Returns the wait that an Event begins, if any.
fn wait_of_event(pod: &Pod, event: &Event) -> Option<Step> {
    if matches!(event.reason.as_str(), "FailedMount" | "FailedAttachVolume") {
        return Some((Wait::Mount, Str::new()));
    }

    // A container's field path looks like `spec.containers{web}`.
    let (list, name) = event.involved_object.field_path.strip_suffix('}')?.split_once('{')?;
    let mut all = pod.spec.init_containers.iter().chain(&pod.spec.containers);
    let container = all.find(|container| container.name == name)?;

    let wait = match event.reason.as_str() {
        "Pulling" => return Some((Wait::Image, container.image.clone())),
        "Pulled" | "Started" if list == "spec.initContainers" => Wait::Init,
        "Started" if container.startup_probe.is_some() => Wait::Startup,
        "Started" if container.readiness_probe.is_some() => Wait::Readiness,
        "Pulled" | "Started" => Wait::Container,
        _ => return None,
    };
    Some((wait, container.name.clone()))
}
