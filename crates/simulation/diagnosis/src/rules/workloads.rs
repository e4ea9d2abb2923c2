//! Findings about a workload: its controller's own decisions, refused Pods and failing Pods.

use api::apps::v1::ReplicaSet;
use api::batch::v1::Job;
use api::core::v1::{Node, Pod};
use api::evidence::{Detail, Topic};
use api::meta::v1::ObjectMeta;
use api::predicates::is_observed;
use api::{Json, Key, Kind as _, Object};
use base::{HashSet, Str};
use cluster::{Cluster, ComponentKind, EvidenceRecord};
use i18n::t;

use super::{objects, outcomes, pods, requests};
use crate::lookup::{self, latest, list, owner, stopped};
use crate::references::missing_reference;
use crate::revision::Outdated;
use crate::{Cause, FieldRef, Finding, Path, Severity, Stage};

/// The kinds that manage Pods.
pub const KINDS: [&str; 7] = [
    "Deployment",
    "ReplicaSet",
    "ReplicationController",
    "StatefulSet",
    "DaemonSet",
    "Job",
    "CronJob",
];
/// The number of a healthy workload's Pods whose requests are examined.
const CALLERS_MAX: usize = 4;

/// A workload, with the UIDs of the objects that control its Pods.
struct Workload<'a> {
    cluster: &'a Cluster,
    object: &'a Object,
    document: Json,
    controllers: HashSet<Str>,
}

/// Returns the findings behind a status field of a workload.
pub fn of(cluster: &Cluster, object: &Object, path: &Path) -> Vec<Finding> {
    let workload = Workload::new(cluster, object);
    let wait =
        current_wait(cluster, object).map(|record| outcomes::finding(cluster, record, "status"));
    let hold = wait.clone().filter(|wait| wait.severity() == Severity::Hold);
    if let Some(finding) = hold.or_else(|| workload.stopped_controller()) {
        return vec![finding];
    }

    let has_all_pods = workload.number("status.replicas") == workload.number("spec.replicas");
    if path.has("replicas") && has_all_pods
        || path.has("observedGeneration")
        || path.has("startTime")
    {
        return Vec::new();
    }

    let decision = workload.decision(path);
    if path.has("desiredNumberScheduled") && decision.is_some() {
        return Vec::from_iter(decision);
    }
    if path.has("lastScheduleTime") && wait.is_some() {
        return Vec::from_iter(wait);
    }

    let pods = workload.pods();
    let mut chain = workload.of_pods(&pods, path);
    match chain.last_mut() {
        Some(last) => blame_overlap(cluster, object, last),
        None if path.is_empty() => chain.extend(workload.latent_failure(&pods)),
        None => {}
    }

    // Nodes that a DaemonSet skips have nothing to do with its failing Pods.
    let decision = decision.filter(|_| chain.is_empty() || object.info().kind != "DaemonSet");

    // A controller that waits for a failing Pod does as it should, so its setting isn't to blame.
    let wait = wait
        .map(|wait| if chain.is_empty() { wait } else { Finding { inputs: Vec::new(), ..wait } });
    decision.into_iter().chain(wait).chain(chain).collect()
}

/// Leads to the rollout's setting if a new Pod lacks something that the kept Pods occupy.
fn blame_overlap(cluster: &Cluster, object: &Object, finding: &mut Finding) {
    let wait = current_wait(cluster, object).map(|record| &record.evidence.detail);
    if let Some((Detail::Occupied(fields), input)) = wait.zip(finding.inputs.first())
        && matches!(finding.stage, Some(Stage::Scheduling | Stage::Volumes))
        && let Some((_, setting)) = fields.iter().find(|(field, _)| input.path.has(field))
    {
        finding.inputs.insert(0, FieldRef::of(object, setting));
    }
}

/// Returns why a workload's controller leaves work for later, if it still does.
pub fn current_wait<'a>(cluster: &'a Cluster, object: &Object) -> Option<&'a EvidenceRecord> {
    outcomes::current(cluster, object, Topic::Wait)
}

/// Lists a workload's Pods. For a CronJob, those are the Pods of its last Job.
pub fn pods_of(cluster: &Cluster, object: &Object) -> Vec<Object> {
    Workload::new(cluster, object).pods()
}

impl<'a> Workload<'a> {
    fn new(cluster: &'a Cluster, object: &'a Object) -> Workload<'a> {
        let controllers = HashSet::from_iter([object.meta().uid.clone()]);
        let mut workload = Workload { cluster, object, document: object.to_json(), controllers };

        let mut children = match object.info().kind {
            "Deployment" => list(cluster, ReplicaSet::INFO, object.namespace()),
            "CronJob" => list(cluster, Job::INFO, object.namespace()),
            _ => Vec::new(),
        };
        children.retain(|child| workload.controls(child.meta()));

        // A CronJob's Jobs are named after their time, and only the last one tells its state.
        if object.info().kind == "CronJob" {
            children = Vec::from_iter(children.pop());
        }
        workload.controllers.extend(children.iter().map(|child| child.meta().uid.clone()));
        workload
    }

    fn controls(&self, meta: &ObjectMeta) -> bool {
        meta.owner_references.iter().any(|owner| self.controllers.contains(&owner.uid))
    }

    fn pods(&self) -> Vec<Object> {
        let mut pods = list(self.cluster, Pod::INFO, self.object.namespace());
        pods.retain(|pod| self.controls(pod.meta()));
        pods
    }

    fn has(&self, path: &str) -> bool {
        lookup::value(&self.document, path).is_some()
    }

    fn text(&self, path: &str) -> &str {
        lookup::text(&self.document, path)
    }

    fn number(&self, path: &str) -> i64 {
        lookup::number(&self.document, path)
    }

    fn is_degraded(&self) -> bool {
        let wanted = self.number("spec.replicas").max(self.number("status.replicas"));
        self.number("status.availableReplicas") < wanted
    }

    /// Returns the findings about the Pods that are refused, fail or keep a Job from completing.
    fn of_pods(&self, pods: &[Object], path: &Path) -> Vec<Finding> {
        if let Some(refusal) = self.refusal().or_else(|| self.controller_refusal()) {
            return vec![refusal];
        }

        // A Job that has completed no longer suffers from its failed attempts.
        let is_complete = self.text("status.conditions[Complete].status") == "True";
        if path.has("currentNumberScheduled") || is_complete && path.is_empty() {
            return Vec::new();
        }

        let pods::Worst { mut chain, repaired } = pods::worst(self.cluster, pods);
        if !chain.iter().any(Finding::is_failure)
            && let Some(finding) = repaired.and_then(|pod| self.waits_for_outdated(&pod))
        {
            return vec![finding];
        }

        // Once it is replaced, a Pod that failed or was removed matters only briefly.
        let is_recovered = self.has("spec.replicas") && !self.is_degraded();
        if is_recovered && chain.first().is_some_and(|it| self.cluster.now() - it.at > pods::RECENT)
        {
            chain.clear();
        }
        if chain.is_empty() {
            chain = self.of_deleted_pods();
        }
        if chain.is_empty() { Vec::from_iter(self.running_container(pods)) } else { chain }
    }

    /// Returns a finding if the controller is stopped, and has work to do.
    fn stopped_controller(&self) -> Option<Finding> {
        let observed = self.number("status.observedGeneration");
        let is_observed = is_observed(self.object.meta().generation, observed);
        if is_observed && !self.is_degraded() {
            return None;
        }
        stopped(self.cluster, FieldRef::of(self.object, "status"), ComponentKind::ControllerManager)
    }

    /// Returns the controller's last decision about the workload, if it still applies.
    fn decision(&self, path: &Path) -> Option<Finding> {
        let record = latest(self.cluster, self.object, Topic::Status, "")?;
        let mut finding = Finding::recorded(record, "status");

        match self.object.info().kind {
            "Deployment" => {
                finding.suspects.push(FieldRef::of(self.object, "spec.template"));
                let is_rolling =
                    self.text("status.conditions[Progressing].reason") != "NewReplicaSetAvailable";
                let lacks_pods =
                    self.number("status.availableReplicas") < self.number("spec.replicas");
                (is_rolling && lacks_pods).then(|| finding.expected())
            }
            "DaemonSet" => {
                let eligible = self.number("status.desiredNumberScheduled");
                let skips_nodes = eligible < list(self.cluster, Node::INFO, "").len() as i64;
                let finding = if eligible > 0 { finding.expected() } else { finding };
                (skips_nodes && !path.has("numberUnavailable")).then_some(finding)
            }

            _ => Some(finding),
        }
    }

    /// Returns the refusal of a Pod, PVC or other object that the workload still lacks.
    fn refusal(&self) -> Option<Finding> {
        let cluster = self.cluster;
        let claim_infix = format!("-{}-", self.object.name());
        let records = cluster.evidence().filter(|record| {
            let kind = record.evidence.kind;
            let subject = &record.evidence.subject;
            let is_claim = || {
                kind.kind == "PersistentVolumeClaim"
                    && subject.namespace == *self.object.namespace()
                    && subject.name.contains(&claim_infix)
            };
            let exists = || cluster.server().get(kind, &subject.namespace, &subject.name).is_some();

            record.evidence.topic == Topic::Admission
                && subject.uid.is_empty()
                && (self.controls(subject) || is_claim())
                && (subject.name.is_empty() || !exists())
                && (kind.kind != "Pod" || lacks_pods(cluster, subject))
        });

        // An old ReplicaSet keeps retrying with a mistake that the template no longer has. And a
        // controller that is backing off hasn't yet noticed that a missing object now exists.
        let refusals = records.filter_map(|record| {
            let finding = objects::refusal(cluster, record);
            let subject = &record.evidence.subject;
            let outdated = Outdated::of(cluster, subject);
            let is_repaired = outdated.as_ref().is_some_and(|old| {
                old.is_repaired(std::slice::from_ref(&finding), &Key::of(subject))
            });
            let is_supplied = matches!(&finding.cause, Cause::Missing { object, .. } if object.get(cluster).is_some());
            (!is_repaired && !is_supplied).then_some((outdated.is_none(), finding))
        });
        let (_, mut finding) =
            refusals.max_by_key(|(is_current, finding)| (*is_current, finding.at))?;
        super::quotas::update(cluster, &mut finding);

        let derived = latest(cluster, self.object, Topic::Origin, "").map(|it| &it.evidence);
        let derived = derived.filter(|evidence| evidence.message == finding.observation.message);
        if let Some(origin) = derived.and_then(|evidence| evidence.origin.as_deref()) {
            finding.inputs.clear();
            return Some(finding.traced_to(origin));
        }

        let settings = ["spec.replicas", "spec.template"].into_iter().filter(|path| self.has(path));
        finding.suspects.extend(settings.map(|path| FieldRef::of(self.object, path)));
        Some(finding)
    }

    /// Returns why a controller of the workload can't do its work. A write that admission has refused
    /// is left to [`Workload::refusal`], which knows whether it would be refused again.
    fn controller_refusal(&self) -> Option<Finding> {
        let record = lookup::latest_where(self.cluster, &|evidence| {
            evidence.topic == Topic::Refusal && self.controllers.contains(&evidence.subject.uid)
        })?;
        let written = record.evidence.inputs.first()?;
        let admission = lookup::latest_where(self.cluster, &|evidence| {
            evidence.topic == Topic::Admission
                && written.field.is_empty()
                && evidence.kind == written.kind
                && evidence.subject.namespace == written.key.namespace
                && evidence.subject.name == written.key.name
        });
        admission.is_none().then(|| outcomes::finding(self.cluster, record, "status"))
    }

    /// Returns why the Pods failed that a Job deleted when it gave up: their last exit, and the
    /// request that failed before it.
    fn of_deleted_pods(&self) -> Vec<Finding> {
        let Some(failed) = self.object.get::<Job>().and_then(|job| job.true_condition("Failed"))
        else {
            return Vec::new();
        };
        let exit = self.last_exit().filter(|_| failed.reason == "BackoffLimitExceeded");

        let at = exit.as_ref().map_or(lookup::instant(failed.last_transition_time), |it| it.at);
        match requests::last_failed_among(self.cluster, &|pod| self.controls(pod), at) {
            Some(request) if request.is_explained() => {
                exit.map(Finding::superseded).into_iter().chain([request]).collect()
            }
            _ => Vec::from_iter(exit),
        }
    }

    fn last_exit(&self) -> Option<Finding> {
        let record = lookup::latest_where(self.cluster, &|evidence| {
            (evidence.topic == Topic::Exit || evidence.reason == "RunContainerError")
                && self.controls(&evidence.subject)
        })?;
        let finding = Finding::recorded(record, "");
        Some(match record.evidence.detail {
            Detail::Exit(code) => finding.caused_by(Cause::Exited { code, repeats: false }),
            _ => finding,
        })
    }

    /// Returns which container keeps a Job's Pod from completing.
    fn running_container(&self, pods: &[Object]) -> Option<Finding> {
        pods.iter().filter(|_| self.object.info().group == "batch").find_map(|pod| {
            let statuses = &pod.get::<Pod>()?.status.container_statuses;
            statuses.iter().find(|status| status.state.terminated.is_some())?;
            let name = &statuses.iter().find(|status| status.state.running.is_some())?.name;

            let place =
                FieldRef::of(pod, &format!("status.containerStatuses[{name}].state.running"));
            let cause = Cause::Described(t!("finding-job-container-running", name));
            let finding =
                Finding::observed(self.cluster, place, "job-controller", "ContainerRunning", cause);
            Some(finding.because(&format!("spec.containers[{name}]")))
        })
    }

    /// Returns a finding if the controller won't replace a failing Pod of an earlier revision.
    fn waits_for_outdated(&self, pod: &Object) -> Option<Finding> {
        let wait = &current_wait(self.cluster, self.object)?.evidence;
        let Detail::KeptOutdated { kept, .. } = &wait.detail else { return None };
        let name = kept.iter().find(|name| *name == pod.name())?;
        Some(self.waiting(&wait.inputs.first()?.field, Cause::OutdatedPod(name.clone())))
    }

    /// Returns what is wrong with a workload although none of its Pods fails yet.
    fn latent_failure(&self, pods: &[Object]) -> Option<Finding> {
        let current = pods.iter().filter(|pod| Outdated::of(self.cluster, pod.meta()).is_none());
        let current: Vec<&Object> = current.take(CALLERS_MAX).collect();

        let missing = current.first().and_then(|pod| {
            let pod = pod.get::<Pod>().filter(|pod| pod.is_ready())?;
            missing_reference(self.cluster, self.object.namespace(), &pod.spec)
        });
        if let Some(missing) = missing {
            let place = FieldRef::of(self.object, "status");
            let cause = Cause::MissingForNextPod(missing.clone());
            let finding = Finding::observed(self.cluster, place, "kubelet", "NotFound", cause);
            return Some(Finding { inputs: vec![missing], ..finding });
        }

        current.iter().find_map(|pod| match pod.get::<Pod>()? {
            typed if typed.is_ready() => {
                requests::last_failed(self.cluster, pod, self.cluster.now())
            }
            typed => super::containers::pending_probe(self.cluster, pod, typed),
        })
    }

    fn waiting(&self, field: &str, cause: Cause) -> Finding {
        let place = FieldRef::of(self.object, "status");
        Finding::observed(self.cluster, place, "kube-controller-manager", "Waiting", cause)
            .because(field)
    }
}

/// Returns whether the controller of a refused Pod has fewer Pods than it wants.
fn lacks_pods(cluster: &Cluster, pod: &ObjectMeta) -> bool {
    let Some(owner) = owner(cluster, pod) else { return false };
    let workload = Workload::new(cluster, &owner);
    let wanted = match owner.info().kind {
        "DaemonSet" => "status.desiredNumberScheduled",
        "Job" if workload.has("status.completionTime") => return false,
        "Job" => "spec.parallelism",
        _ => "spec.replicas",
    };

    // A controller doesn't always update its status after a failed create, so count the Pods.

    let active = workload.pods().iter().filter(|pod| pod.get().is_some_and(Pod::is_active)).count();
    (active as i64) < workload.number(wanted)
}
