//! Finds the workloads of a cluster, with their Pods and status.

use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::batch::v1::{CronJob, Job};
use api::core::v1::{Pod, PodSpec, PodTemplateSpec};
use api::meta::v1::ObjectMeta;
use api::object::Key;
use api::{Kind as _, Object};
use base::{Duration, HashMap, Instant};
use diagnosis::verdict::{
    self, JobState, JobVerdict, Objects as _, PodCounts, PodState, WorkloadState,
};
use i18n::t;
use protocol::model::application::PODS_MAX;
use protocol::{State, StatusIcon};

use super::pods::{Group, PodIndex, look};
use crate::diagrams::Subject;
use crate::item::state;
use crate::status::{pod_state, workload_state};
use crate::world::World;

const KINDS: [&str; 6] = ["Deployment", "StatefulSet", "DaemonSet", "CronJob", "Job", "ReplicaSet"];
/// The most standalone Pods of a namespace that get a card each. More share one card.
const STANDALONE_MAX: usize = 60;

/// A top-level controller, a standalone Pod, or all standalone Pods of a namespace.
pub struct Workload<'a> {
    /// The object. Its name is empty for the standalone Pods of a namespace.
    pub id: Subject,
    pub object: &'a Object,
    /// The metadata and spec of its Pods, from the template if there is one.
    pub pod_metadata: &'a ObjectMeta,
    pub spec: &'a PodSpec,
    pub desired: u32,
    pub census: PodCounts,
    /// The Pods with the most severe status.
    pub sample: Vec<(PodState, &'a Key)>,
    /// A ready Pod, if there is one.
    pub ready_pod: Option<&'a Key>,
}

/// Returns the workloads in the namespaces that `includes` accepts.
pub fn all<'a>(
    world: &'a World,
    pods: &'a PodIndex,
    includes: &dyn Fn(&str) -> bool,
) -> Vec<Workload<'a>> {
    let mut workloads = Vec::new();
    let mut index: HashMap<(&str, &Key), usize> = HashMap::default();
    for kind in KINDS {
        for (key, object) in world.all_of(kind).filter(|(key, _)| includes(&key.namespace)) {
            let id = Subject { kind, key: key.clone() };
            if parent(world, &id).is_none() {
                index.insert((kind, key), workloads.len());
                workloads.extend(Workload::new(id, object));
            }
        }
    }

    for (owner, group) in pods.groups.iter().filter(|(owner, _)| includes(&owner.key.namespace)) {
        let top = parent(world, owner).unwrap_or_else(|| owner.clone());
        match index.get(&(top.kind, &top.key)) {
            Some(at) => workloads[*at].add(group),
            None => workloads.extend(standalone(world, owner, group)),
        }
    }
    workloads
}

/// Returns the workload that a Pod belongs to, which may be the Pod itself.
pub fn of_pod(world: &World, pod: &Key) -> Subject {
    let pod = Subject { kind: "Pod", key: pod.clone() };
    let owner = world.controller(&pod).filter(|owner| KINDS.contains(&owner.kind));
    let Some(owner) = owner else { return pod };
    parent(world, &owner).unwrap_or(owner)
}

/// Returns the Deployment of a ReplicaSet or the CronJob of a Job, if it exists.
fn parent(world: &World, child: &Subject) -> Option<Subject> {
    let kind = match child.kind {
        "ReplicaSet" => "Deployment",
        "Job" => "CronJob",
        _ => return None,
    };
    let owner = world.controller(child)?;
    (owner.kind == kind && world.object(kind, &owner.key).is_some()).then_some(owner)
}

/// Returns the workloads for Pods that have no controller, or whose controller was deleted.
fn standalone<'a>(world: &'a World, owner: &Subject, group: &'a Group) -> Vec<Workload<'a>> {
    // The Pods of a deleted controller are about to disappear.
    let stays =
        |(state, _): &&(PodState, Key)| owner.kind.is_empty() || *state < PodState::Terminating;

    let mut workloads = group.members.iter().filter(stays).filter_map(|(state, key)| {
        let id = Subject { kind: "Pod", key: key.clone() };
        let mut workload = Workload::new(id, world.object("Pod", key)?)?;
        workload.census.add(*state);
        workload.sample.push((*state, key));
        workload.ready_pod = (*state == PodState::Ready).then_some(key);
        Some(workload)
    });
    if group.members.len() <= STANDALONE_MAX {
        return workloads.collect();
    }

    let Some(first) = workloads.next() else { return Vec::new() };
    let id = match owner.kind {
        "" => Subject { kind: "Pod", key: owner.key.clone() },
        _ => owner.clone(),
    };
    let mut together = Workload {
        id,
        desired: group.census.live(),
        census: PodCounts::default(),
        sample: Vec::new(),
        ..first
    };
    together.add(group);
    vec![together]
}

/// Returns a controller's Pod template and desired number of Pods.
pub fn template(object: &Object) -> Option<(&PodTemplateSpec, Option<i32>)> {
    if let Some(deployment) = object.get::<Deployment>() {
        return Some((&deployment.spec.template, deployment.spec.replicas));
    }
    if let Some(set) = object.get::<StatefulSet>() {
        return Some((&set.spec.template, set.spec.replicas));
    }
    if let Some(set) = object.get::<ReplicaSet>() {
        return Some((&set.spec.template, set.spec.replicas));
    }
    if let Some(job) = object.get::<Job>() {
        return Some((&job.spec.template, job.spec.parallelism));
    }
    if let Some(cron) = object.get::<CronJob>() {
        let job = &cron.spec.job_template.spec;
        return Some((&job.template, job.parallelism));
    }
    let set = object.get::<DaemonSet>()?;
    Some((&set.spec.template, Some(set.status.desired_number_scheduled)))
}

/// Returns the time since an object was created.
pub fn age(object: &Object, now: Instant) -> Duration {
    object.meta().creation_timestamp.map_or(Duration::ZERO, |created| now.since(created.instant()))
}

impl<'a> Workload<'a> {
    fn new(id: Subject, object: &'a Object) -> Option<Workload<'a>> {
        let (pod_metadata, spec, desired): (&ObjectMeta, &PodSpec, _) = match object.get::<Pod>() {
            Some(pod) => (&pod.metadata, pod.spec.shared(), None),
            None => template(object).map(|(it, desired)| (&it.metadata, &it.spec, desired))?,
        };
        let desired = desired.unwrap_or(1).max(0) as u32;
        Some(Workload {
            id,
            object,
            pod_metadata,
            spec,
            desired,
            census: PodCounts::default(),
            sample: Vec::new(),
            ready_pod: None,
        })
    }

    fn add(&mut self, group: &'a Group) {
        self.census += group.census;
        self.sample.extend(group.members.iter().take(PODS_MAX).map(|(state, key)| (*state, key)));
        base::sort::naturally(&mut self.sample);
        self.sample.truncate(PODS_MAX);

        // The members are sorted by state, so the ready ones are adjacent.
        let ready = group.members.range((PodState::Ready, Key::default())..).next();
        let ready = ready.filter(|(state, _)| *state == PodState::Ready).map(|(_, key)| key);
        self.ready_pod = self.ready_pod.or(ready);
    }

    /// Returns whether the workload's Pods are meant to end.
    pub fn is_batch(&self) -> bool {
        matches!(self.id.kind, "Job" | "CronJob")
    }

    /// Returns the workload's status: that of its worst Pod if one is in trouble, or else its
    /// verdict.
    pub fn state(&self, world: &World, verdict: Option<&verdict::Workload>) -> State {
        if self.object.meta().deletion_timestamp.is_some() {
            return state(StatusIcon::Terminating, "Terminating");
        }
        let is_pod = self.object.info() == Pod::INFO;
        let worst = self.sample.first().and_then(|(worst, key)| Some((*worst, world.get(key)?)));
        match worst {
            Some((PodState::NotReady, _)) => {
                return state(StatusIcon::NotReady, t!("map-not-ready"));
            }
            Some((worst, pod)) if worst < PodState::NotReady || is_pod => {
                return state(look(worst).0, pod_state(pod).word);
            }
            _ => {}
        }

        match verdict.map(workload_state) {
            Some(badge) if self.census.starting() == 0 || badge.mark == StatusIcon::Failed => badge,
            _ if self.census.starting() > 0 => state(StatusIcon::Creating, t!("map-starting")),
            _ if self.census.ready() > 0 => state(StatusIcon::Ready, "Running"),
            _ => self.batch_state(world),
        }
    }

    /// Counts the live Pods, and those that the workload desires but doesn't have.
    pub fn expected_pods(&self, world: &World, verdict: Option<&verdict::Workload>) -> u32 {
        let live = self.census.live();
        let lacking = match verdict {
            Some(verdict) if verdict.state == WorkloadState::Deleting => 0,
            Some(verdict) => verdict.replicas.desired.saturating_sub(verdict.replicas.existing),
            None => self.first_pods_of_job(world).unwrap_or(0).saturating_sub(live),
        };
        live + lacking
    }

    /// Returns how many Pods a Job will start with, if its controller hasn't started it yet. Later,
    /// a Job has no desired number, because it waits between retries.
    fn first_pods_of_job(&self, world: &World) -> Option<u32> {
        let job = JobVerdict::of(world, self.object)?;
        let count = self.desired.min(job.completions.unwrap_or(u32::MAX));
        (job.state == JobState::NotObserved).then_some(count)
    }

    /// Returns the status of a Job, or of a CronJob's latest Job, while no Pod runs.
    fn batch_state(&self, world: &World) -> State {
        let cron = self.object.get::<CronJob>();
        if cron.is_some_and(|cron| cron.spec.suspend == Some(true)) {
            return state(StatusIcon::Plain, "Suspended");
        }

        let latest = || {
            let jobs = world.controlled_by(self.object, Job::INFO).into_iter();
            jobs.max_by_key(|job| job.meta().creation_timestamp)
        };
        let job = if cron.is_some() { latest() } else { Some(self.object.clone()) };
        let Some(job) = job.and_then(|job| JobVerdict::of(world, &job)) else {
            return state(StatusIcon::Plain, t!("map-not-run-yet"));
        };
        match job.state {
            JobState::Failed { reason, .. } => state(StatusIcon::Failed, reason.as_str()),
            JobState::Complete => state(StatusIcon::Succeeded, "Complete"),
            JobState::Deleting => state(StatusIcon::Terminating, "Terminating"),
            JobState::Suspended | JobState::NoParallelism => state(StatusIcon::Plain, "Suspended"),
            JobState::NotObserved => state(StatusIcon::Creating, t!("map-starting")),
            JobState::Blocked { .. } | JobState::Running | JobState::Waiting => {
                state(StatusIcon::Creating, "Running")
            }
        }
    }
}
