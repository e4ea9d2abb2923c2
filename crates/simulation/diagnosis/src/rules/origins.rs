//! Leads from a container's failure to the origins of the variables and files that it read.
//!
//! The kubelet states each origin, so nothing here knows a particular mistake.

use api::core::v1::Pod;
use api::evidence::{DerivedValue, Detail, Origin, Suspicion};
use api::{Key, KindInfo, Object};
use cluster::Cluster;

use super::containers::ContainerRef;
use crate::lookup::list;
use crate::{Cause, Finding};

/// The maximum number of ordinary values that are named for an unexplained exit.
const READS_MAX: usize = 4;

/// Returns the [`derived_values`] of a container.
pub fn values(
    cluster: &Cluster,
    container: &ContainerRef<'_>,
    failure: &Detail,
) -> Vec<DerivedValue> {
    derived_values(cluster, container.pod, &container.spec.name, failure)
}

/// Lists the variables and mounted files of a container's latest run, with their origins.
/// `failure` is what has gone wrong with it, if anything has.
pub fn derived_values(
    cluster: &Cluster,
    pod: &Pod,
    container: &str,
    failure: &Detail,
) -> Vec<DerivedValue> {
    let Some(kubelet) = cluster.kubelet(&pod.spec.node_name) else { return Vec::new() };

    let objects = |kind: &'static KindInfo, key: &Key| match key.name.is_empty() {
        true => list(cluster, kind, &key.namespace),
        false => Vec::from_iter(cluster.server().get(kind, &key.namespace, &key.name)),
    };
    kubelet.derived_values(&pod.metadata.uid, container, failure, &objects).unwrap_or_default()
}

/// Returns the most suspicious of the values that a failure has read.
pub fn culprit(values: &[DerivedValue]) -> Option<&DerivedValue> {
    let read = values.iter().filter(|it| it.is_read || it.suspicion == Suspicion::Failed);
    read.filter(|it| it.suspicion > Suspicion::None).rev().max_by_key(|it| it.suspicion)
}

/// Continues an error that names a file with the origin of the failed access to it.
pub fn with_access(cluster: &Cluster, pods: &[Object], finding: Finding) -> Finding {
    let mut containers = pods.iter().filter_map(Object::get).flat_map(ContainerRef::all);
    let origin = containers.find_map(|container| {
        let access = container.process(cluster)?.failed_access.as_deref()?;
        let Detail::File { path, .. } = access else { return None };
        finding.observation.message.find(base::path::base_name(path))?;
        Some(culprit(&values(cluster, &container, access))?.origin.clone())
    });
    finding.traced_to(&origin.unwrap_or_default())
}

/// Names the ordinary values that an exit's code or output refers to. Any of them may be wrong, so
/// neither they nor the command line are known to decide it.
pub fn with_reads(finding: Finding, values: &[DerivedValue]) -> Finding {
    let read = values.iter().filter(|it| it.is_read);
    let read: Vec<&Origin> = read.map(|it| &it.origin).take(READS_MAX).collect();
    if read.is_empty() {
        return finding;
    }

    let messages: Vec<&str> = read.iter().map(|origin| origin.message.as_str()).collect();
    let inputs = read.iter().flat_map(|origin| origin.inputs.clone()).collect();
    finding.traced_to(&Origin::new(messages.join(" "), inputs)).superseded()
}

/// Finds a value of a Pod that is flawed or outdated, whether or not anything is known to read it.
pub fn flaw(cluster: &Cluster, object: &Object) -> Option<Finding> {
    suspect(cluster, object, Suspicion::Outdated)
}

/// Like [`flaw`], but also finds a value that may well be on purpose.
pub fn doubt(cluster: &Cluster, object: &Object) -> Option<Finding> {
    suspect(cluster, object, Suspicion::Doubtful)
}

/// Returns the values that a container keeps although their sources have changed.
pub fn outdated(cluster: &Cluster, pod: &Pod, container: &str) -> Vec<DerivedValue> {
    let mut values = derived_values(cluster, pod, container, &Detail::None);
    values.retain(|value| value.suspicion == Suspicion::Outdated);
    values
}

fn suspect(cluster: &Cluster, object: &Object, threshold: Suspicion) -> Option<Finding> {
    let containers = ContainerRef::all(object.get()?);
    let values: Vec<DerivedValue> =
        containers.flat_map(|container| values(cluster, &container, &Detail::None)).collect();
    let flawed = values.iter().filter(|it| it.suspicion >= threshold);
    let Origin { message, inputs } = flawed.rev().max_by_key(|it| it.is_read)?.origin.clone();

    let finding =
        Finding::about(cluster, object, "Orrery", "Origin", Cause::Risk(message.to_string()));
    Some(finding.traced_to(&Origin::new(String::new(), inputs)))
}
