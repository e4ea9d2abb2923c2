//! Prepares the inspector's form for the annotation that describes a workload's images.

use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::batch::v1::{CronJob, Job};
use api::core::v1::{Pod, PodSpec};
use api::meta::v1::ObjectMeta;
use api::{Kind as _, Object};
use diagnosis::commands::within;
use i18n::t;
use protocol::ImageDescription;

use super::Source;
use super::related::owner;

const ANNOTATION: &str = "orrery.dev/images";

/// Returns the form for an object's Pod template, if that has the annotation or `is_guessed` is set.
pub fn of(object: &Object, source: &dyn Source, is_guessed: bool) -> Option<ImageDescription> {
    let workload = workload(object, source);
    let (path, meta, spec) = template(&workload)?;
    let text = match meta.annotations.text(ANNOTATION) {
        Some(text) => text.into(),
        None if is_guessed => example(spec),
        None => return None,
    };

    // The page puts the edited text between the two halves of a command that nests it in a patch.
    let kind = workload.info().singular;
    let name = workload.name();
    let namespace = within(workload.namespace());
    let fields = [path, &["metadata", "annotations", ANNOTATION]].concat();
    let opening: String = fields.iter().map(|field| format!("{{\"{field}\":")).collect();

    let help = if path.is_empty() {
        t!("image-description-help-pod")
    } else {
        t!("image-description-help")
    };
    Some(ImageDescription {
        text,
        help: help.into(),
        command_start: format!("kubectl patch {kind} {name}{namespace} -p '{opening}"),
        command_end: "}".repeat(fields.len()) + "'",
    })
}

/// Follows the controller references to the object whose template makes the Pods.
fn workload(object: &Object, source: &dyn Source) -> Object {
    let mut object = object.clone();
    for kind in [
        ReplicaSet::INFO,
        Deployment::INFO,
        StatefulSet::INFO,
        DaemonSet::INFO,
        Job::INFO,
        CronJob::INFO,
    ] {
        if let Some(found) =
            owner(object.resource(), kind.kind).and_then(|key| source.object(kind, &key))
        {
            object = found;
        }
    }
    object
}

/// Returns the path, metadata and spec of an object's Pod template. A Job's can't be changed.
fn template(object: &Object) -> Option<(&'static [&'static str], &ObjectMeta, &PodSpec)> {
    if let Some(pod) = object.get::<Pod>() {
        return Some((&[], &pod.metadata, &pod.spec));
    }
    if let Some(cron_job) = object.get::<CronJob>() {
        let template = &cron_job.spec.job_template.spec.template;
        return Some((
            &["spec", "jobTemplate", "spec", "template"],
            &template.metadata,
            &template.spec,
        ));
    }
    let template = (object.get::<Deployment>().map(|deployment| &deployment.spec.template))
        .or_else(|| object.get::<StatefulSet>().map(|set| &set.spec.template))
        .or_else(|| object.get::<DaemonSet>().map(|set| &set.spec.template))?;
    Some((&["spec", "template"], &template.metadata, &template.spec))
}

/// Returns a description of the first container to start from.
fn example(spec: &PodSpec) -> String {
    let Some(container) = spec.containers.first() else { return String::new() };
    let ports: Vec<String> =
        container.ports.iter().map(|port| port.container_port.to_string()).collect();
    let name = &container.name;

    if ports.is_empty() && matches!(spec.restart_policy.as_str(), "Never" | "OnFailure") {
        return format!("{name}:\n  runsFor: 30s\n  exitCode: 0\n");
    }
    let ports = if ports.is_empty() { "8080".into() } else { ports.join(", ") };
    format!("{name}:\n  listens: [{ports}]\n  startsIn: 5s\n  onSigterm: exit\n")
}
