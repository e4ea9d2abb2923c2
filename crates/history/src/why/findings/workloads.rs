//! Findings about a workload: its controller's own decisions, refused Pods and failing Pods.

use api::apps::v1::ReplicaSet;
use api::autoscaling::v2::HorizontalPodAutoscaler;
use api::batch::v1::Job;
use api::core::v1::Pod;
use api::evidence::Topic;
use api::meta::v1::ObjectMeta;
use api::{Json, Kind as _, Object};
use base::{HashSet, Str};
use cluster::{Cluster, ComponentKind, EvidenceRecord};
use i18n::t;

use super::{Finding, controller, latest, list, objects, pods, stopped};
use crate::field_ref::FieldRef;
use crate::path::Path;

/// A workload, with the UIDs of the objects that control its Pods.
struct Workload<'a> {
    cluster: &'a Cluster,
    object: &'a Object,
    document: Json,
    controllers: HashSet<Str>,
}

/// Returns the findings behind a status field of a workload.
pub(super) fn of(cluster: &Cluster, object: &Object, path: &Path) -> Vec<Finding> {
    let workload = Workload::new(cluster, object);
    if let Some(finding) = workload.inaction() {
        return vec![finding];
    }
    let is_complete = path.has("replicas")
        && workload.number("status.replicas") == workload.number("spec.replicas");
    if is_complete || path.has("observedGeneration") || path.has("startTime") {
        return Vec::new();
    }
    let own = workload.own_decision(path);
    let is_about_own =
        ["lastScheduleTime", "desiredNumberScheduled"].iter().any(|name| path.has(name));
    if is_about_own && own.is_some() {
        return Vec::from_iter(own);
    }
    let pods = workload.pods();
    let mut found = Vec::from_iter(workload.refused());
    if found.is_empty() && !path.has("currentNumberScheduled") {
        found = pods::worst(cluster, &pods);
    }
    // Once it is replaced, a Pod that failed or was removed matters only briefly.
    let is_complete = workload.get("spec.replicas").is_some() && !workload.is_degraded();
    if is_complete && found.first().is_some_and(|first| cluster.now() - first.at > pods::RECENT) {
        found.clear();
    }
    if found.is_empty() {
        found = workload.of_job(&pods);
    }
    match found.last_mut() {
        Some(last) => last
            .inputs
            .extend(workload.blocking_strategy(last, &pods).map(|path| FieldRef::of(object, path))),
        None => found.extend(workload.not_yet_available()),
    }
    // Nodes that a DaemonSet skips have nothing to do with its failing Pods.
    let own = own.filter(|_| found.is_empty() || object.info().kind != "DaemonSet");
    own.into_iter().chain(found).collect()
}

/// Returns a finding if an HPA holds a workload at one of its bounds.
pub(super) fn autoscaled(cluster: &Cluster, object: &Object) -> Option<Finding> {
    let replicas = object.to_json().at(&["spec", "replicas"])?.as_i64()?;
    list(cluster, HorizontalPodAutoscaler::INFO, object.namespace()).iter().find_map(|scaler| {
        let HorizontalPodAutoscaler { spec, status, .. } = scaler.get()?;
        let target = &spec.scale_target_ref;
        let is_ours = target.kind == object.info().kind && target.name == *object.name();
        let bounds = [
            (spec.min_replicas.unwrap_or(1), "spec.minReplicas"),
            (spec.max_replicas, "spec.maxReplicas"),
        ];
        let (_, field) = bounds.into_iter().find(|(bound, _)| i64::from(*bound) == replicas)?;
        let place = FieldRef::of(scaler, "status.desiredReplicas");
        let finding = Finding::observed(
            cluster,
            place,
            "horizontal-pod-autoscaler",
            "ScalingLimited",
            &t!("finding-autoscaled", field),
        );
        (is_ours && status.last_scale_time.is_some()).then(|| finding.because(field))
    })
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
        let skipped =
            if object.info().kind == "CronJob" { children.len().saturating_sub(1) } else { 0 };
        workload
            .controllers
            .extend(children.iter().skip(skipped).map(|child| child.meta().uid.clone()));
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

    fn get(&self, path: &str) -> Option<&Json> {
        path.parse::<Path>().ok()?.of(&self.document)
    }

    fn text(&self, path: &str) -> &str {
        self.get(path).and_then(Json::as_str).unwrap_or_default()
    }

    fn number(&self, path: &str) -> i64 {
        self.get(path).and_then(Json::as_i64).unwrap_or(0)
    }

    fn is_degraded(&self) -> bool {
        self.number("status.availableReplicas")
            < self.number("spec.replicas").max(self.number("status.replicas"))
    }

    /// Returns a finding if the controller is stopped, or has been told not to act.
    fn inaction(&self) -> Option<Finding> {
        let place = FieldRef::of(self.object, "status");
        let is_outdated = match self.object.info().kind {
            "DaemonSet" => {
                self.number("status.updatedNumberScheduled")
                    < self.number("status.desiredNumberScheduled")
            }
            _ => self.number("status.updatedReplicas") < self.number("spec.replicas"),
        };
        let is_set = |path| self.get(path).and_then(Json::as_bool) == Some(true);
        let field = match () {
            () if is_set("spec.suspend") => "spec.suspend",
            () if is_set("spec.paused") && is_outdated => "spec.paused",
            () if self.text("spec.updateStrategy.type") == "OnDelete"
                && is_outdated
                && !self.is_degraded() =>
            {
                "spec.updateStrategy.type"
            }
            () if self.number("spec.updateStrategy.rollingUpdate.partition") > 0
                && is_outdated
                && !self.is_degraded() =>
            {
                "spec.updateStrategy.rollingUpdate.partition"
            }
            () if self.number("status.observedGeneration") == self.object.meta().generation
                && !self.is_degraded() =>
            {
                return None;
            }
            () => return stopped(self.cluster, place, ComponentKind::ControllerManager),
        };
        Some(self.waiting(field))
    }

    /// Returns the controller's last decision about the workload, if it still applies.
    fn own_decision(&self, path: &Path) -> Option<Finding> {
        let record = latest(self.cluster, self.object, Topic::Status, "")?;
        let mut finding = Finding::recorded(record, "status");
        let applies = match self.object.info().kind {
            "Deployment" => {
                finding.suspects.push(FieldRef::of(self.object, "spec.template"));
                self.text("status.conditions[Progressing].reason") != "NewReplicaSetAvailable"
                    && self.number("status.availableReplicas") < self.number("spec.replicas")
            }
            "DaemonSet" => {
                let nodes = list(self.cluster, api::core::v1::Node::INFO, "").len() as i64;
                self.number("status.desiredNumberScheduled") < nodes
                    && !path.has("numberUnavailable")
            }
            "CronJob" => {
                let last = self.object.get::<api::batch::v1::CronJob>()?.status.last_schedule_time;
                last.is_none_or(|last| last.instant() < record.at)
                    && record.evidence.subject.generation == self.object.meta().generation
            }
            _ => true,
        };
        applies.then_some(finding)
    }

    /// Returns the refusal of a Pod, PVC or other object that the workload still lacks.
    fn refused(&self) -> Option<Finding> {
        let claims = format!("-{}-", self.object.name());
        let is_current = |record: &&EvidenceRecord| {
            let (evidence, subject) = (&record.evidence, &record.evidence.subject);
            let is_claim = evidence.kind.kind == "PersistentVolumeClaim"
                && subject.namespace == *self.object.namespace()
                && subject.name.contains(&claims);
            evidence.topic == Topic::Admission
                && subject.uid.is_empty()
                && (is_claim || self.controls(subject))
                && (subject.name.is_empty()
                    || self
                        .cluster
                        .server()
                        .get(evidence.kind, &subject.namespace, &subject.name)
                        .is_none())
                && (evidence.kind.kind != "Pod" || lacks_pods(self.cluster, subject))
        };
        let record = self.cluster.evidence().filter(is_current).max_by_key(|record| record.at)?;
        let mut finding = objects::refusal(self.cluster, record);
        finding.suspects.extend(
            ["spec.replicas", "spec.template"]
                .map(|path| FieldRef::of(self.object, path))
                .into_iter()
                .filter(|place| place.path.of(&self.document).is_some()),
        );
        Some(finding)
    }

    /// Returns why a Job's deleted Pods failed, or which container keeps its Pod from completing.
    fn of_job(&self, pods: &[Object]) -> Vec<Finding> {
        if self.text("status.conditions[Failed].reason") == "BackoffLimitExceeded" {
            let exits = self.cluster.evidence().filter(|record| {
                record.evidence.topic == Topic::Exit && self.controls(&record.evidence.subject)
            });
            return Vec::from_iter(
                exits.max_by_key(|record| record.at).map(|record| Finding::recorded(record, "")),
            );
        }
        let is_batch = self.object.info().group == "batch";
        let running = pods.iter().filter(|_| is_batch).find_map(|pod| {
            let all = &pod.get::<Pod>()?.status.container_statuses;
            let name = &all.iter().find(|one| one.state.running.is_some())?.name;
            let place =
                FieldRef::of(pod, &format!("status.containerStatuses[{name}].state.running"));
            let finding = Finding::observed(
                self.cluster,
                place,
                "job-controller",
                "ContainerRunning",
                &t!("finding-job-container-running", name),
            );
            all.iter()
                .any(|one| one.state.terminated.is_some())
                .then(|| finding.because(&format!("spec.containers[{name}]")))
        });
        Vec::from_iter(running)
    }

    /// Returns the setting that keeps a rollout stuck on the failing Pod: a rolling update that needs
    /// something that only one Pod can have, or a StatefulSet that waits for an outdated Pod.
    fn blocking_strategy(&self, finding: &Finding, pods: &[Object]) -> Option<&'static str> {
        let is_exclusive = |input: &FieldRef| {
            ["accessModes", "podAntiAffinity", "ports"].iter().any(|name| input.path.has(name))
        };
        if self.text("spec.strategy.type") == "RollingUpdate"
            && self.number("status.updatedReplicas") < self.number("status.replicas")
            && matches!(
                finding.observation.reason.as_str(),
                "FailedScheduling" | "FailedAttachVolume"
            )
            && finding.inputs.first().is_some_and(is_exclusive)
        {
            return Some("spec.strategy.type");
        }
        let pod = pods.iter().find(|pod| *pod.name() == finding.place.key.name)?;
        let revision = pod.meta().labels.text("controller-revision-hash")?;
        let is_outdated = ["status.currentRevision", "status.updateRevision"]
            .iter()
            .all(|path| self.text(path) != revision);
        (is_outdated && self.text("spec.podManagementPolicy") == "OrderedReady")
            .then_some("spec.podManagementPolicy")
    }

    /// Returns a finding if Pods are ready, but not yet for long enough.
    fn not_yet_available(&self) -> Option<Finding> {
        let field = "spec.minReadySeconds";
        let waits = self.number(field) > 0
            && self.number("status.availableReplicas") < self.number("status.readyReplicas");
        waits.then(|| self.waiting(field))
    }

    fn waiting(&self, field: &str) -> Finding {
        let (place, message) =
            (FieldRef::of(self.object, "status"), t!("finding-controller-waits", field));
        Finding::observed(self.cluster, place, "kube-controller-manager", "Waiting", &message)
            .because(field)
    }
}

/// Returns whether the controller of a refused Pod has fewer Pods than it wants.
fn lacks_pods(cluster: &Cluster, pod: &ObjectMeta) -> bool {
    let owner = controller(pod)
        .and_then(|(kind, key)| cluster.server().get(kind, &key.namespace, &key.name));
    let Some(owner) = owner else { return false };
    let workload = Workload::new(cluster, &owner);
    let wanted = match owner.info().kind {
        "DaemonSet" => "status.desiredNumberScheduled",
        "Job" if workload.get("status.completionTime").is_some() => return false,
        "Job" => "spec.parallelism",
        _ => "spec.replicas",
    };
    // A controller doesn't always update its status after a failed create, so count the Pods.
    let is_active = |pod: &Pod| {
        pod.metadata.deletion_timestamp.is_none()
            && !matches!(pod.status.phase.as_str(), "Failed" | "Succeeded")
    };
    let active = workload.pods().iter().filter(|pod| pod.get().is_some_and(is_active)).count();
    (active as i64) < workload.number(wanted)
}
