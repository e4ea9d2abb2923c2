//! Findings about PersistentVolumeClaims and PersistentVolumes that aren't bound, or whose files
//! are out of reach.

use api::apps::v1::StatefulSet;
use api::batch::v1::Job;
use api::core::v1::{PersistentVolume, PersistentVolumeClaim, Pod};
use api::evidence::{Detail, Topic};
use api::storage::v1::{CSIDriver, StorageClass};
use api::{Kind as _, Object, volume_fit};
use base::Duration;
use cluster::Cluster;
use i18n::t;

use super::{outcomes, services};
use crate::failures::dependents::dependent_pods;
use crate::inside::{LeftBehind, files_left_behind};
use crate::lookup::{list, warning, written};
use crate::references::{self, Target};
use crate::{Cause, FieldRef, Finding};

const CONTROLLER: &str = "persistentvolume-controller";
/// How long a provisioner may take before that counts as a failure.
const PROVISIONS_IN: Duration = Duration::secs(15);
/// The annotation that the scheduler sets on a PVC to start its provisioning.
pub const SELECTED_NODE: &str = "volume.kubernetes.io/selected-node";

/// Returns the finding about a PVC or a PersistentVolume that isn't bound.
pub fn of(cluster: &Cluster, object: &Object) -> Option<Finding> {
    let record = outcomes::current(cluster, object, Topic::Status)?;
    let finding = Finding::recorded(record, "status.phase");
    let Some(claim) =
        object.get::<PersistentVolumeClaim>().filter(|it| it.status.phase == "Pending")
    else {
        return Some(finding);
    };

    let reason = record.evidence.reason.as_str();
    if reason == "WaitForFirstConsumer" {
        let follows = awaited_workload(cluster, object).map(|it| FieldRef::of(&it, "status"));
        return Some(Finding { follows, ..finding });
    }
    if let Detail::OtherClass { volume, class } = &record.evidence.detail {
        let (cause, inputs) = other_class(claim, volume, class);
        return Some(Finding { cause, inputs, ..finding.superseded() });
    }
    Some(if reason == "ExternalProvisioning" {
        of_provisioner(cluster, object, claim, finding)
    } else {
        finding
    })
}

/// Returns the workload that is to create the first Pod of a claim, while there is no such Pod.
fn awaited_workload(cluster: &Cluster, claim: &Object) -> Option<Object> {
    if !dependent_pods(cluster, claim).is_empty() {
        return None;
    }

    let mut jobs = list(cluster, Job::INFO, claim.namespace());
    jobs.retain(|job| !job.get().is_some_and(Job::has_finished));
    let mut workloads = services::workloads(cluster, claim.namespace()).into_iter().chain(jobs);
    workloads.find(|workload| {
        claims_of(cluster, workload).iter().any(|used| used.name() == claim.name())
    })
}

/// Lists the claims that a Pod uses, or that the desired Pods of a workload would.
pub fn claims_of(cluster: &Cluster, user: &Object) -> Vec<Object> {
    let mut claims = list(cluster, PersistentVolumeClaim::INFO, user.namespace());
    if claims.is_empty() {
        return claims;
    }

    let references = references::of(cluster, user);
    claims.retain(|claim| {
        let place = FieldRef::of(claim, "");
        references.iter().any(|it| matches!(&it.target, Target::Object(named) if *named == place))
            || user.get().is_some_and(|set| is_from_template(set, claim.name()))
    });
    claims
}

/// Returns whether a claim's name is `TEMPLATE-SET-ORDINAL`, for one of a StatefulSet's replicas.
fn is_from_template(StatefulSet { metadata, spec, .. }: &StatefulSet, claim: &str) -> bool {
    let first = spec.ordinals.as_ref().map_or(0, |ordinals| ordinals.start);
    let ordinals = first..first.saturating_add(spec.replicas.unwrap_or(1));
    spec.volume_claim_templates.iter().any(|template| {
        let prefix = format!("{}-{}-", template.metadata.name, metadata.name);
        let ordinal = claim.strip_prefix(&prefix).and_then(|it| it.parse::<i32>().ok());
        ordinal.is_some_and(|ordinal| ordinals.contains(&ordinal))
    })
}

/// Continues the wait for an external provisioner with what that provisioner says, if anything.
fn of_provisioner(
    cluster: &Cluster,
    object: &Object,
    claim: &PersistentVolumeClaim,
    wait: Finding,
) -> Finding {
    if let Some(refusal) = outcomes::current(cluster, object, Topic::Refusal) {
        return outcomes::finding(cluster, refusal, "status.phase");
    }
    // A provisioner in the user's own code leaves only Events.
    if let Some(Finding { cause, observation, .. }) = warning(cluster, object) {
        return Finding { cause, observation, ..wait }.because("spec");
    }

    let is_overdue = cluster.now() - written(cluster, &claim.metadata) > PROVISIONS_IN;
    let overdue = is_overdue.then(|| Cause::Reported(wait.observation.message.clone()));
    match absent_provisioner(cluster, claim).or(overdue) {
        Some(cause) => wait.caused_by(cause),
        None => wait,
    }
}

/// Returns a finding if a PVC has files on a node where none of its Pods runs.
pub fn left_behind(cluster: &Cluster, object: &Object) -> Option<Finding> {
    let name = &object.get::<PersistentVolumeClaim>()?.spec.volume_name;
    let volume = cluster.server().get(PersistentVolume::INFO, "", name)?;
    let LeftBehind { node, .. } = files_left_behind(cluster, volume.get()?)?;

    let cause = Cause::Described(t!("why-storage-left-behind", volume = name, node));
    let finding = Finding::about(cluster, object, "Orrery", "FilesLeftBehind", cause);
    Some(Finding { inputs: vec![FieldRef::of(&volume, "spec.hostPath")], ..finding })
}

/// Returns a cause if the provisioner of a claim's class is neither built in nor a CSI driver, and no
/// Pod is configured with its name.
fn absent_provisioner(cluster: &Cluster, claim: &PersistentVolumeClaim) -> Option<Cause> {
    let class = cluster.server().get(StorageClass::INFO, "", claim.class_name())?;
    let provisioner = class.get::<StorageClass>()?.external_provisioner()?;
    if cluster.config().platform.has_provisioner(provisioner)
        || cluster.server().get(CSIDriver::INFO, "", provisioner).is_some()
    {
        return None;
    }

    let pods = list(cluster, Pod::INFO, "");
    let mut containers =
        pods.iter().filter_map(Object::get::<Pod>).flat_map(|pod| &pod.spec.containers);
    let is_named = containers.any(|container| {
        let mut values = container.env.iter().map(|it| &it.value).chain(&container.args);
        values.any(|value| value.rsplit('=').next() == Some(provisioner))
    });
    if is_named {
        return None;
    }
    Some(Cause::Described(t!("why-storage-no-provisioner", class = class.name(), provisioner)))
}

/// Finds a free volume that a claim passes over only because of its StorageClass. The binder has no
/// record of that, because nothing holds up a claim that gets a new volume instead.
pub fn passed_over(cluster: &Cluster, object: &Object) -> Option<Finding> {
    let claim = object.get::<PersistentVolumeClaim>()?;
    let volumes = list(cluster, PersistentVolume::INFO, "");
    let volume = volume_fit::find_in_other_class(claim, volumes.iter().filter_map(Object::get))?;

    let (cause, inputs) = other_class(claim, &volume.metadata.name, volume.class_name());
    let place = FieldRef::of(object, "status");
    Some(Finding {
        inputs,
        ..Finding::observed(cluster, place, CONTROLLER, "FailedBinding", cause)
    })
}

/// Returns the cause for a volume that isn't in a claim's StorageClass, and the two deciding fields.
fn other_class(claim: &PersistentVolumeClaim, volume: &str, class: &str) -> (Cause, Vec<FieldRef>) {
    let class = format!("\"{class}\"");
    let wanted = format!("\"{}\"", claim.class_name());
    let cause = Cause::Described(t!("why-storage-other-class", volume, class, wanted));

    let field = "spec.storageClassName";
    let meta = &claim.metadata;
    let inputs = vec![
        FieldRef::named(PersistentVolumeClaim::INFO, &meta.namespace, &meta.name, field),
        FieldRef::named(PersistentVolume::INFO, "", volume, field),
    ];
    (cause, inputs)
}
