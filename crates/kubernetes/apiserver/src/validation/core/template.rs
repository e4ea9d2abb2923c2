//! Validation for Pod templates and ReplicationControllers.
//!
//! Follows `ValidatePodTemplateSpec` and `ValidateReplicationController`.
//!
//! Known deviations: none.

use api::Object;
use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::batch::v1::{CronJob, Job};
use api::codec::{Map, Value};
use api::core::v1::{PodTemplate, PodTemplateSpec, ReplicationController};
use api::meta::v1::LabelSelector;
use api::selector::Selector;
use base::Str;

use super::pod;
use crate::validation::check::{Errors, json_map};
use crate::validation::path::Path;

/// Validates a Pod template.
pub fn pod_template(e: &mut Errors, template: &PodTemplateSpec, at: &Path) {
    let meta = &template.metadata;
    e.labels(&at.child("labels"), &meta.labels);
    e.annotations(&at.child("annotations"), &meta.annotations);
    let node = &template.spec.node_name;
    pod::annotations(e, meta, &template.spec, node, &at.child("annotations"));
    pod::spec(e, &template.spec, None, &at.child("spec"));
    if !template.spec.ephemeral_containers.is_empty() {
        let why = "ephemeral containers not allowed in pod template";
        e.forbidden(&at.child("spec").child("ephemeralContainers"), why);
    }
}

/// Checks that a controller's selector matches its template's labels.
pub fn matches(e: &mut Errors, selector: &Selector, labels: &Map<Str>, at: &Path) {
    if !selector.is_everything() && !selector.matches(|key| labels.text(key)) {
        let why = "`selector` does not match template `labels`";
        e.invalid(&at.child("metadata.labels"), &json_map(labels), why);
    }
}

/// Checks that a template describes long-running Pods, with `restartPolicy: Always`.
pub fn runs_always(e: &mut Errors, template: &PodTemplateSpec, kind: &str, at: &Path) {
    let at = at.child("spec");
    if template.spec.restart_policy != "Always" {
        e.unsupported(&at.child("restartPolicy"), &template.spec.restart_policy, &["Always"]);
    }
    if template.spec.active_deadline_seconds.is_some() {
        let why = format!("activeDeadlineSeconds in {kind} is not Supported");
        e.forbidden(&at.child("activeDeadlineSeconds"), &why);
    }
}

/// Returns whether a selector was omitted, as opposed to present but empty.
pub fn is_missing(selector: &LabelSelector) -> bool {
    is_empty(selector) && !selector.match_labels.was_given()
}

/// Returns whether a selector has no requirements.
pub fn is_empty(selector: &LabelSelector) -> bool {
    selector.match_labels.is_empty() && selector.match_expressions.is_empty()
}

/// Converts a controller's selector. An omitted selector matches nothing, and an empty one matches
/// everything.
pub fn selector_of(selector: &LabelSelector) -> Option<Selector> {
    match is_missing(selector) {
        true => Selector::of_optional(None).ok(),
        false => Selector::of(selector).ok(),
    }
}

/// Validates a ReplicationController, excluding its metadata.
pub fn replication_controller(e: &mut Errors, controller: &ReplicationController) {
    let (spec, at) = (&controller.spec, Path::root("spec"));
    e.not_negative(&at.child("minReadySeconds"), spec.min_ready_seconds.into());
    if spec.selector.is_empty() {
        e.required(&at.child("selector"), "");
    }
    e.not_negative_if(&at.child("replicas"), spec.replicas);
    let template = at.child("template");
    if spec.template.is_zero() {
        e.required(&template, "");
        return;
    }
    matches(
        e,
        &Selector::from_labels(spec.selector.iter()),
        &spec.template.metadata.labels,
        &template,
    );
    pod_template(e, &spec.template, &template);
    runs_always(e, &spec.template, "ReplicationController", &template);
}

/// Returns an object's Pod template, and the prefix of its fields' paths.
pub fn template_of(object: &Object) -> Option<(&PodTemplateSpec, &'static str)> {
    const IN_SPEC: &str = "spec.template.";

    if let Some(deployment) = object.get::<Deployment>() {
        Some((&deployment.spec.template, IN_SPEC))
    } else if let Some(set) = object.get::<ReplicaSet>() {
        Some((&set.spec.template, IN_SPEC))
    } else if let Some(set) = object.get::<StatefulSet>() {
        Some((&set.spec.template, IN_SPEC))
    } else if let Some(set) = object.get::<DaemonSet>() {
        Some((&set.spec.template, IN_SPEC))
    } else if let Some(controller) = object.get::<ReplicationController>() {
        Some((&controller.spec.template, IN_SPEC))
    } else if let Some(job) = object.get::<Job>() {
        Some((&job.spec.template, IN_SPEC))
    } else if let Some(cron_job) = object.get::<CronJob>() {
        Some((&cron_job.spec.job_template.spec.template, "spec.jobTemplate.spec.template."))
    } else {
        Some((&object.get::<PodTemplate>()?.template, "template."))
    }
}
