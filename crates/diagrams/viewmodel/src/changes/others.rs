//! Activity log entries for workloads, Services, configuration and storage.

use api::Object;
use api::apps::v1::{DaemonSet, Deployment, StatefulSet};
use api::autoscaling::v2::HorizontalPodAutoscaler;
use api::batch::v1::{CronJob, Job};
use api::core::v1::{ConfigMap, PersistentVolumeClaim, PodSpec, Secret, Service};
use api::object::Key;
use base::Instant;
use i18n::t;
use protocol::LogLine;

use super::micros;
use crate::item::key_of;

/// The kinds that get log entries.
const KINDS: [&str; 13] = [
    "Deployment",
    "StatefulSet",
    "DaemonSet",
    "Job",
    "CronJob",
    "HorizontalPodAutoscaler",
    "Service",
    "Ingress",
    "NetworkPolicy",
    "ConfigMap",
    "Secret",
    "PersistentVolumeClaim",
    "Namespace",
];
/// The ConfigMap that is created automatically in every namespace.
const ROOT_CERTIFICATE: &str = "kube-root-ca.crt";

/// Returns the log entry for a change to an object, if the change is notable. System objects are
/// skipped.
pub fn of_others(now: Instant, before: Option<&Object>, after: Option<&Object>) -> Option<LogLine> {
    let object = after.or(before)?;
    let info = object.info();
    let meta = object.meta();
    let is_system = meta.namespace.starts_with("kube-") || meta.name == ROOT_CERTIFICATE;
    if is_system || !KINDS.contains(&info.kind) {
        return None;
    }

    let kind = info.kind;
    let key = Key::of(meta);
    let (text, warning) = match (before, after) {
        (_, None) => (t!("activity-deleted", kind, name = key), false),
        (None, Some(_)) => (t!("activity-created", kind, name = key), false),
        (Some(old), Some(new)) => describe_update(old, new)?,
    };
    Some(LogLine { at: micros(now), text, about: Some(key_of(info, &key)), warning })
}

/// Describes an update to an object, and returns whether it is a warning.
fn describe_update(old: &Object, new: &Object) -> Option<(String, bool)> {
    let kind = new.info().kind;
    let name = Key::of(new.meta());

    let replicas = desired_replicas(new);
    if desired_replicas(old) != replicas {
        return replicas.map(|count| (t!("activity-scaled", kind, name, count), false));
    }
    if let (Some(old), Some(new)) = (template(old), template(new))
        && let Some(image) = new_image(old, new)
    {
        return Some((t!("activity-image", kind, name, image), false));
    }

    if let Some((old, new)) = both::<Job>(old, new) {
        let became =
            |condition| new.is_condition_true(condition) && !old.is_condition_true(condition);
        if became("Complete") {
            return Some((t!("activity-job-complete", name), false));
        }
        return became("Failed").then(|| (t!("activity-job-failed", name), true));
    }
    if let Some((old, new)) = both::<CronJob>(old, new)
        && old.status.last_schedule_time != new.status.last_schedule_time
    {
        return Some((t!("activity-cronjob-ran", name), false));
    }

    if let Some((old, new)) = both::<HorizontalPodAutoscaler>(old, new)
        && old.status.desired_replicas != new.status.desired_replicas
    {
        return Some((t!("activity-hpa", kind, name, count = new.status.desired_replicas), false));
    }
    if let Some((old, new)) = both::<PersistentVolumeClaim>(old, new)
        && old.status.phase != new.status.phase
    {
        return Some((
            t!("activity-status", kind, name, status = new.status.phase),
            new.status.phase == "Lost",
        ));
    }

    spec_changed(old, new).then(|| (t!("activity-updated", kind, name), false))
}

/// Returns both versions of an object as a `K`, if that is its kind.
fn both<'a, K: api::Kind>(old: &'a Object, new: &'a Object) -> Option<(&'a K, &'a K)> {
    old.get().zip(new.get())
}

/// Returns the desired replicas of a Deployment or StatefulSet.
fn desired_replicas(object: &Object) -> Option<i32> {
    let deployment = object.get::<Deployment>().and_then(|workload| workload.spec.replicas);
    deployment.or_else(|| object.get::<StatefulSet>()?.spec.replicas)
}

/// Returns the Pod spec in a workload's template.
fn template(object: &Object) -> Option<&PodSpec> {
    let deployment = object.get::<Deployment>().map(|workload| &workload.spec.template);
    let set = || object.get::<StatefulSet>().map(|workload| &workload.spec.template);
    let daemons = || object.get::<DaemonSet>().map(|workload| &workload.spec.template);
    deployment.or_else(set).or_else(daemons).map(|template| &template.spec)
}

/// Returns the new image of the first container whose image changed.
fn new_image<'a>(old: &PodSpec, new: &'a PodSpec) -> Option<&'a str> {
    let mut pairs = old.containers.iter().zip(new.containers.iter());
    pairs.find(|(old, new)| old.image != new.image).map(|(_, new)| new.image.as_str())
}

/// Returns whether an object's spec or data changed. Not every kind has a `generation`.
fn spec_changed(old: &Object, new: &Object) -> bool {
    if let Some((old, new)) = both::<ConfigMap>(old, new) {
        return old.data != new.data || old.binary_data != new.binary_data;
    }
    if let Some((old, new)) = both::<Secret>(old, new) {
        return old.data != new.data;
    }
    if let Some((old, new)) = both::<Service>(old, new) {
        return old.spec != new.spec;
    }
    old.meta().generation != new.meta().generation
}

#[cfg(test)]
mod tests {
    use api::{Decode, Json};

    use super::*;

    fn object(kind: &str, text: &str) -> Option<Object> {
        let info = api::KINDS.iter().copied().find(|info| info.kind == kind)?;
        let text = format!(r#"{{"metadata":{{"name":"a","namespace":"shop"}},{text}}}"#);
        Some(Object::decode(info, Json::parse(text.as_bytes()).ok()?, &mut Decode::new()))
    }

    /// Checks the log entry for a change. Both states are JSON without metadata, or `-` for no
    /// object.
    fn check(kind: &str, before: &str, after: &str, want: &str) {
        let state = |text| if text == "-" { None } else { object(kind, text) };
        let line = of_others(Instant::START, state(before).as_ref(), state(after).as_ref());
        assert_eq!(line.map_or_else(String::new, |line| line.text), want);
    }

    fn pods(replicas: u32, image: &str) -> String {
        format!(
            r#""spec":{{"replicas":{replicas},"template":{{"spec":{{"containers":[{{"name":"c","image":"{image}"}}]}}}}}}"#
        )
    }

    #[test]
    fn logs_workload_spec_changes() {
        let of = |before: &str, after: &str, want| check("Deployment", before, after, want);
        of("-", &pods(1, "a"), "Deployment shop/a was created.");
        of(&pods(1, "a"), &pods(5, "a"), "Deployment shop/a was scaled to 5 replicas.");
        of(&pods(1, "a"), &pods(1, "b:2"), "Deployment shop/a now specifies image b:2.");
        of(&pods(1, "a"), &pods(1, "a"), "");
        of(&pods(1, "a"), "-", "Deployment shop/a was deleted.");
    }

    #[test]
    fn logs_job_results_and_data_changes() {
        let end = |word: &str| {
            format!(r#""status":{{"conditions":[{{"type":"{word}","status":"True"}}]}}"#)
        };
        check("Job", r#""status":{}"#, &end("Failed"), "Job shop/a failed.");
        check("Job", r#""status":{}"#, &end("Complete"), "Job shop/a completed.");
        check(
            "ConfigMap",
            r#""data":{"k":"1"}"#,
            r#""data":{"k":"2"}"#,
            "ConfigMap shop/a was updated.",
        );
        check("ConfigMap", r#""data":{"k":"1"}"#, r#""data":{"k":"1"}"#, "");
        check("ReplicaSet", "-", r#""spec":{}"#, "");
    }
}
