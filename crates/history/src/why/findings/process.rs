//! Findings about what happened to a container's process: a fault that killed it, a request that
//! failed, or a setting that it complained about.

use api::core::v1::{ConfigMap, Pod};
use api::evidence::Topic;
use api::{Kind as _, Object};
use base::{Duration, Instant};
use cluster::{Cluster, EvidenceRecord, Fault};

use super::{Finding, faults, network};
use crate::field_ref::FieldRef;

/// The path of the annotation that describes how a Pod's images behave.
pub(super) const IMAGES: &str = "metadata.annotations[orrery.dev/images]";
/// How long after a request has failed a process may still be reacting to it.
const REACTION: Duration = Duration::secs(15);
/// Maximum number of a container's last log lines that are read.
const LINES_MAX: usize = 12;

/// Extends a finding about a container's process with what happened to that process: a fault that
/// killed it, or a request of its own that failed.
pub(super) fn explain(cluster: &Cluster, pod: &Object, mut finding: Finding) -> Vec<Finding> {
    finding.suspects.push(FieldRef::of(pod, IMAGES));
    let is_crash = |fault: &Fault| matches!(fault, Fault::Crash { namespace, pod: name, .. } if name == pod.name() && namespace == pod.namespace());
    finding.faults = faults(cluster, &is_crash);
    finding.faults.retain(|(_, at)| (*at..*at + Duration::secs(2)).contains(&finding.at));
    if !finding.faults.is_empty() {
        finding.inputs.clear();
        return vec![finding];
    }
    let (reason, message) = (finding.observation.reason.as_str(), &finding.observation.message);
    let may_depend =
        matches!(reason, "Error" | "Completed" | "ContainersNotInitialized" | "Unhealthy")
            && !message.ends_with(" 404");
    match dependency(cluster, pod, finding.at).filter(|_| may_depend) {
        Some(behind) if behind.inputs.is_empty() && behind.follows.is_none() => {
            vec![behind, finding]
        }
        Some(behind) => vec![finding.superseded(), behind],
        None => {
            if let Some(setting) = setting(cluster, pod, &mut finding) {
                finding = finding.superseded();
                finding.inputs.push(setting);
            }
            vec![finding]
        }
    }
}

/// Returns the setting of an exited container that its own error message points to, and quotes
/// that message in the finding.
fn setting(cluster: &Cluster, object: &Object, finding: &mut Finding) -> Option<FieldRef> {
    let (pod, name) = (object.get::<Pod>()?, finding.place.path.steps().get(2)?.name());
    let is_init = finding.place.path.has("initContainerStatuses");
    let (list, all) = if is_init {
        ("initContainers", &pod.spec.init_containers)
    } else {
        ("containers", &pod.spec.containers)
    };
    let container = all.iter().find(|one| one.name == *name)?;
    let own = |field: &str| FieldRef::of(object, &format!("spec.{list}[{name}].{field}"));
    if finding.observation.reason == "Completed"
        && container.command.is_empty()
        && container.args.is_empty()
    {
        return Some(own("command"));
    }
    let log = cluster
        .log_tail(&finding.place.key, name, LINES_MAX)
        .filter(|_| finding.observation.reason == "Error")?;
    let document = object.to_json();
    let is_set = |place: &FieldRef| place.path.of(&document).is_some();
    let (line, field) = log.lines().find_map(|line| {
        let mount =
            container.volume_mounts.iter().find(|mount| line.contains(mount.mount_path.as_str()));
        let volume = mount
            .and_then(|mount| pod.spec.volumes.iter().find(|volume| volume.name == mount.name));
        let is_variable = |word: &&str| {
            word.contains('_')
                && word.starts_with(char::is_uppercase)
                && !word.contains(char::is_lowercase)
        };
        let variable =
            line.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').find(is_variable);
        let field = if line.contains("Read-only file system") {
            let mounted = mount.map(|mount| own(&format!("volumeMounts[{}]", mount.name)));
            mounted.or(Some(own("securityContext.readOnlyRootFilesystem"))).filter(is_set)
        } else if line.contains("Permission denied") || line.contains("Operation not permitted") {
            let shared = FieldRef::of(
                object,
                if mount.is_some() {
                    "spec.securityContext.fsGroup"
                } else {
                    "spec.securityContext"
                },
            );
            Some(own("securityContext"))
                .filter(|own| mount.is_none() && is_set(own))
                .or(Some(shared))
        } else if let Some(map) = volume.and_then(|volume| volume.config_map.as_ref()) {
            Some(FieldRef::named(ConfigMap::INFO, object.namespace(), &map.name, "data"))
        } else {
            variable
                .filter(|_| container.command.is_empty())
                .map(|variable| own(&format!("env[{variable}]")))
        };
        Some((line, field?))
    })?;
    finding.observation.message = line.trim().into();
    Some(field)
}

/// Returns the Pod's last request that was forbidden or failed around the time `at`.
pub(super) fn dependency(cluster: &Cluster, object: &Object, at: Instant) -> Option<Finding> {
    let pod = object.get::<Pod>()?;
    let is_ours = |record: &&EvidenceRecord| {
        let subject = &record.evidence.subject;
        let took = record.trace.as_ref().map_or(Duration::ZERO, |trace| trace.latency);
        record.at + took + REACTION > at
            && match record.evidence.topic {
                Topic::Request => subject.uid == pod.metadata.uid,
                Topic::Authorization => {
                    subject.namespace == pod.metadata.namespace
                        && subject.name == pod.spec.service_account_name
                }
                _ => false,
            }
    };
    let record = cluster.evidence().filter(is_ours).max_by_key(|record| record.at)?;
    let mut finding = Finding::recorded(record, "");
    match &record.trace {
        Some(trace) => network::read_trace(cluster, trace, Some(object), &mut finding),
        None => {
            let account = FieldRef::of(object, "spec.serviceAccountName");
            if finding.inputs.is_empty() {
                finding.inputs.push(account)
            } else {
                finding.suspects.push(account)
            }
        }
    }
    Some(finding)
}
