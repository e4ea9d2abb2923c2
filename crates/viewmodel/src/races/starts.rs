//! How pods started: what each waited for, from when it was made until it was ready.
//!
//! A wait begins with a change of the pod or of its claim, or with an event of its kubelet, and lasts until the next one.
//! The times are those of the writes, since objects tell whole seconds only.

use std::cmp::Reverse;
use std::ops::Range;
use std::sync::Arc;

use api::Object;
use api::core::v1::{ContainerStatus, Event, PersistentVolumeClaim, Pod};
use api::discovery::v1::EndpointSlice;
use base::{BTreeMap, Duration, Instant, Str};

/// Starts that are remembered. Of more, a quarter as many of the newest stay, and as many of the slowest.
const STARTS_MAX: usize = 256;
/// Waits of one pod; one more takes the place of the last.
const WAITS_MAX: usize = 48;
/// A list of endpoints that has a pod later than this after it was ready has it for another reason.
const LISTED_WITHIN: Duration = Duration::secs(5);
/// By this the scheduler asks for a disk.
const SELECTED_NODE: &str = "volume.kubernetes.io/selected-node";

/// What a pod waits for, in the order in which it usually does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Wait {
    /// The scheduler's decision.
    Scheduler,
    /// Its scheduling gates to be taken off.
    Gate,
    /// A node that takes it: the scheduler has found none.
    Room,
    /// The disk of a claim.
    Disk,
    /// Its kubelet, which makes its sandbox.
    Kubelet,
    /// Its volumes to be attached and mounted.
    Mount,
    /// An image that is pulled.
    Image,
    /// An image that cannot be pulled.
    NoImage,
    /// A ConfigMap, a Secret or another setting of a container.
    Settings,
    /// An init container to end, or a sidecar to have started.
    Init,
    /// A container to start, and its kubelet to say so.
    Container,
    /// A container that has failed to be started again.
    Crash,
    /// A startup probe.
    Startup,
    /// A readiness probe.
    Readiness,
    /// Its readiness gates.
    ReadyGate,
}

/// A wait, and the name of the container or image that it is about.
pub type Step = (Wait, Str);

/// A pod that starts, or has started.
#[derive(Clone, Debug)]
pub struct Start {
    /// How it was seen last on its way.
    pub pod: Arc<Pod>,
    /// When it was made.
    pub made: Instant,
    /// The revision that made it.
    pub revision: i64,
    /// When its start was over, and whether it was ready or done then.
    pub over: Option<(Instant, bool)>,
    /// When it was first a ready endpoint, and of which Service.
    pub listed: Option<(Instant, Str)>,
    begun: Vec<(Instant, Step)>,
}

impl Start {
    /// When it was over; `now` while it lasts.
    pub fn end(&self, now: Instant) -> Instant {
        self.over.map_or(now, |(at, _)| at)
    }

    /// How long it took, or has taken so far.
    pub fn took(&self, now: Instant) -> Duration {
        self.end(now).since(self.made)
    }

    /// What it waited for, in order and without gaps.
    pub fn waits(&self, now: Instant) -> Vec<(&Step, Range<Instant>)> {
        let end = self.end(now);
        let mut all: Vec<(&Step, Range<Instant>)> = Vec::new();
        for (at, step) in self.begun.iter().filter(|(at, _)| *at <= end) {
            if let Some((last, time)) = all.last_mut() {
                // The first status of a busy kubelet may come after its events.
                if *last == step || (step.0 <= Wait::Mount && last.0 > Wait::Mount) {
                    continue;
                }
                time.end = *at;
            }
            all.push((step, *at..end));
        }
        all
    }

    fn fails(&self, at: Instant) -> bool {
        let last = self.begun.iter().rfind(|(begun, _)| *begun <= at);
        matches!(last, Some((_, (Wait::Settings | Wait::Crash, _))))
    }

    fn begin(&mut self, at: Instant, step: Step) {
        if self.over.is_none_or(|(over, _)| at <= over) {
            self.begun.truncate(WAITS_MAX - 1);
            let place = self.begun.partition_point(|(other, _)| *other <= at);
            self.begun.insert(place, (at, step));
        }
    }
}

/// The starts that are remembered, by the uid of the pod.
#[derive(Clone, Debug, Default)]
pub struct Starts(BTreeMap<Str, Start>);

impl Starts {
    /// All of them.
    pub fn all(&self) -> impl Iterator<Item = &Start> {
        self.0.values()
    }

    /// Forgets what happened after a moment.
    pub fn until(&mut self, now: Instant) {
        self.0.retain(|_, start| {
            start.begun.retain(|(at, _)| *at <= now);
            start.over.take_if(|(at, _)| *at > now);
            start.listed.take_if(|(at, _)| *at > now);
            start.made <= now
        });
    }

    /// Looks at a change: `after` is none where the object is gone.
    pub fn note(
        &mut self,
        at: Instant,
        revision: i64,
        before: Option<&Object>,
        after: Option<&Object>,
    ) {
        let pod = after.and_then(Object::arc::<Pod>);
        if let Some(old) = before.and_then(Object::get::<Pod>) {
            self.changed(at, old, pod);
        } else if let Some(pod) = pod {
            self.made(at, revision, pod);
        } else if let Some(slice) = after.and_then(Object::get::<EndpointSlice>) {
            self.listed(at, slice);
        } else if let Some(claim) = after.and_then(Object::get::<PersistentVolumeClaim>) {
            self.claimed(at, claim);
        }
    }

    fn made(&mut self, made: Instant, revision: i64, pod: Arc<Pod>) {
        // What ran before anybody looked, or before it had an object, has no start to tell.
        let is_mirror = pod.metadata.owner_references.iter().any(|owner| owner.kind == "Node");
        if pod.status.start_time.is_none() && !is_mirror {
            let begun = waits_for(&pod).map(|step| (made, step)).into_iter().collect();
            let uid = pod.metadata.uid.clone();
            self.0.insert(uid, Start { pod, made, revision, over: None, listed: None, begun });
        }
    }

    fn changed(&mut self, at: Instant, old: &Pod, new: Option<Arc<Pod>>) {
        let start = self.0.get_mut(&old.metadata.uid);
        let Some(start) = start.filter(|start| start.over.is_none()) else { return };
        let Some(pod) = new else { return start.over = Some((at, false)) };
        let conditions = &pod.status.conditions;
        let well = pod.status.phase == "Succeeded"
            || conditions.iter().any(|c| c.type_ == "Ready" && c.status == "True");
        if well || pod.status.phase == "Failed" || pod.metadata.deletion_timestamp.is_some() {
            start.over = Some((at, well));
        } else if let Some(step) = waits_for(&pod)
            && waits_for(old).as_ref() != Some(&step)
        {
            start.begin(at, step);
        }
        start.pod = pod;
    }

    fn listed(&mut self, at: Instant, slice: &EndpointSlice) {
        let Some(service) = slice.metadata.labels.get("kubernetes.io/service-name") else { return };
        let ready = slice.endpoints.iter().filter(|end| end.conditions.ready != Some(false));
        for pod in ready.filter_map(|end| end.target_ref.as_ref()) {
            if let Some(start) = self.0.get_mut(&pod.uid)
                && start.over.is_some_and(|(over, well)| well && at.since(over) < LISTED_WITHIN)
            {
                start.listed.get_or_insert_with(|| (at, service.clone()));
            }
        }
    }

    fn claimed(&mut self, at: Instant, claim: &PersistentVolumeClaim) {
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

    /// Looks at an event that is told for the first time.
    pub fn event(&mut self, at: Instant, event: &Event) {
        if let Some(start) = self.0.get_mut(&event.involved_object.uid)
            && let Some(step) = told(&start.pod, event)
            // A container that fails has its image at every new try.
            && !(event.reason == "Pulled" && start.fails(at))
        {
            start.begin(at, step);
        }
    }

    /// Makes room where there are too many. What was over before `since` does not count as slow.
    pub fn thin(&mut self, now: Instant, since: Instant) {
        if self.0.len() <= STARTS_MAX {
            return;
        }
        let mut all: Vec<(Str, Start)> = std::mem::take(&mut self.0).into_iter().collect();
        base::sort::by_key(&mut all, |(_, start)| Reverse(start.revision));
        base::sort::by_key(&mut all[STARTS_MAX / 4..], |(_, start)| {
            Reverse((start.end(now) >= since, start.took(now)))
        });
        self.0.extend(all.into_iter().take(STARTS_MAX / 2));
    }
}

/// The names of a pod's claims.
pub fn claims(pod: &Pod) -> impl Iterator<Item = &Str> {
    let volumes = pod.spec.volumes.iter();
    volumes.filter_map(|volume| Some(&volume.persistent_volume_claim.as_ref()?.claim_name))
}

/// What a pod says that it waits for.
fn waits_for(pod: &Pod) -> Option<Step> {
    let (spec, status) = (&pod.spec, &pod.status);
    let plain = |wait| Some((wait, Str::new()));
    if spec.node_name.is_empty() {
        return plain(match status.conditions.iter().find(|c| c.reason == "Unschedulable") {
            _ if !spec.scheduling_gates.is_empty() => Wait::Gate,
            Some(c) if c.message.to_lowercase().contains("persistentvolumeclaim") => Wait::Disk,
            Some(_) => Wait::Room,
            None => Wait::Scheduler,
        });
    }
    let (inits, apps) = (&status.init_container_statuses, &status.container_statuses);
    let runs = |container: &ContainerStatus| container.state.running.is_some();
    if let Some(trouble) = inits.iter().chain(apps).find_map(trouble) {
        return Some(trouble);
    }
    if !apps.is_empty() && apps.iter().all(runs) {
        let Some(late) = apps.iter().chain(inits).find(|c| !c.ready) else {
            return plain(Wait::ReadyGate).filter(|_| !spec.readiness_gates.is_empty());
        };
        let wait = if late.started == Some(true) { Wait::Readiness } else { Wait::Startup };
        return Some((wait, late.name.clone()));
    }
    if let Some(again) = inits.iter().find(|c| runs(c) && c.restart_count > 0) {
        return Some((Wait::Init, again.name.clone()));
    }
    let mounts = status.start_time.is_some() && claims(pod).next().is_some();
    plain(if mounts { Wait::Mount } else { Wait::Kubelet })
}

/// What keeps a container from running.
fn trouble(container: &ContainerStatus) -> Option<Step> {
    let state = &container.state;
    let failed = state.terminated.as_ref().is_some_and(|ended| ended.exit_code != 0);
    match state.waiting.as_ref().map_or("", |waiting| waiting.reason.as_str()) {
        why if why.contains("Image") => Some((Wait::NoImage, container.image.clone())),
        "CreateContainerConfigError" => Some((Wait::Settings, container.name.clone())),
        why if failed || why == "CrashLoopBackOff" => Some((Wait::Crash, container.name.clone())),
        _ => None,
    }
}

/// The wait that begins with an event.
fn told(pod: &Pod, event: &Event) -> Option<Step> {
    if matches!(event.reason.as_str(), "FailedMount" | "FailedAttachVolume") {
        return Some((Wait::Mount, Str::new()));
    }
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
