//! The PodSecurity admission plugin, which applies the Pod Security Standard named in a namespace's
//! labels.
//!
//! Upstream: `staging/src/k8s.io/pod-security-admission/admission/admission.go`.
//!
//! Known deviations:
//! - The `audit` mode records nothing, and there are no exemptions.

mod checks;

use std::fmt;

use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::batch::v1::{CronJob, Job};
use api::core::v1::*;
use api::evidence::Input;
use api::meta::v1::ObjectMeta;
use api::object::{Kind, Object};
use api::wire::{Subresource, WatchSpec};
use base::Str;

use crate::errors::{self, Refusal, field_error};
use crate::{ApiServer, Write, go_quoted};

const PREFIX: &str = "pod-security.kubernetes.io/";
const LEVELS: [&str; 3] = ["privileged", "baseline", "restricted"];
/// The minor version that stands for `latest`.
const LATEST: u32 = u32::MAX;

/// A Pod Security Standard as of a Kubernetes version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Standard {
    /// An index into [`LEVELS`].
    level: usize,
    minor: u32,
}

impl fmt::Display for Standard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.minor {
            LATEST => write!(f, "\"{}:latest\"", LEVELS[self.level]),
            minor => write!(f, "\"{}:v1.{minor}\"", LEVELS[self.level]),
        }
    }
}

fn label<'a>(namespace: &'a Namespace, name: &str) -> Option<&'a str> {
    namespace.metadata.labels.text(&format!("{PREFIX}{name}"))
}

fn parse_version(text: &str) -> Option<u32> {
    let minor = text.strip_prefix("v1.").and_then(|minor| minor.parse().ok());
    minor.filter(|minor| text == format!("v1.{minor}")).or((text == "latest").then_some(LATEST))
}

impl Standard {
    fn of(namespace: &Namespace, mode: &str) -> Standard {
        Standard {
            level: LEVELS
                .iter()
                .position(|level| label(namespace, mode) == Some(level))
                .unwrap_or(0),
            minor: label(namespace, &format!("{mode}-version"))
                .and_then(parse_version)
                .unwrap_or(LATEST),
        }
    }
}

/// Rejects a namespace whose new labels name an unknown level or version.
pub(super) fn check_labels(old: Option<&Namespace>, new: &Namespace) -> Result<(), Refusal> {
    let mut field_errors = Vec::new();
    for name in ["enforce", "enforce-version", "audit", "audit-version", "warn", "warn-version"] {
        let is_new = |value: &&str| old.is_none_or(|old| label(old, name) != Some(value));
        let Some(value) = label(new, name).filter(is_new) else { continue };
        let why = match name.ends_with("-version") {
            true if parse_version(value).is_none() => "must be \"latest\" or \"v1.x\"",
            false if !LEVELS.contains(&value) => "must be one of privileged, baseline, restricted",
            _ => continue,
        };
        let message = format!("Invalid value: {}: {why}", go_quoted(value));
        field_errors.push(field_error(
            "FieldValueInvalid",
            &format!("metadata.labels[{PREFIX}{name}]"),
            message,
        ));
    }
    if field_errors.is_empty() {
        Ok(())
    } else {
        Err(errors::invalid(Namespace::INFO, &new.metadata.name, &field_errors))
    }
}

/// Rejects Pods that violate the `enforce` level. Returns the warning for the `warn` level.
pub(super) fn validate(server: &ApiServer, object: &Object) -> Result<Option<String>, Refusal> {
    let Some((metadata, spec)) = pod_of(object) else { return Ok(None) };
    let has_labels = |namespace: &&Namespace| {
        namespace.metadata.labels.keys().any(|key| key.starts_with(PREFIX))
    };
    let Some(namespace) = server.namespace(object.namespace()).filter(has_labels) else {
        return Ok(None);
    };

    let enforce = Standard::of(namespace, "enforce");
    let mut warn = Standard::of(namespace, "warn");
    // Pod templates are never rejected, so by default they get a warning for the enforced level.
    if label(namespace, "warn").is_none() {
        warn = Standard {
            minor: label(namespace, "warn-version").map_or(enforce.minor, |_| warn.minor),
            ..enforce
        };
    }

    let describe = |standard| {
        let violations = checks::violations(metadata, spec, standard);
        (!violations.is_empty())
            .then(|| format!("PodSecurity {standard}: {}", violations.join(", ")))
    };
    if let Some(text) = object.get::<Pod>().and_then(|_| describe(enforce)) {
        let label = "metadata.labels[pod-security.kubernetes.io/enforce]";
        server.refuse_for(Input::named::<Namespace>("", object.namespace(), label));
        server.refuse_for_field("spec");
        return Err(errors::forbidden(Pod::INFO, object.name(), &format!("violates {text}")));
    }
    Ok(describe(warn).map(|text| format!("would violate {text}")))
}

/// The most Pods in a namespace that are checked.
const PODS_MAX: usize = 3_000;

/// Returns warnings for existing Pods that violate a namespace's new level.
pub(super) fn of_namespace(server: &ApiServer, old: &Namespace, new: &Namespace) -> Vec<String> {
    let before = Standard::of(old, "enforce");
    let standard = Standard::of(new, "enforce");
    if standard.level == 0 || standard.minor == before.minor && standard.level <= before.level {
        return Vec::new();
    }

    // A stricter level never evicts running Pods, so a warning is all that they get.
    let namespace = &new.metadata.name;
    let selected = WatchSpec { namespace: namespace.clone(), ..WatchSpec::all(Pod::INFO) };
    let pods = server.list(&selected).unwrap_or_default().items;
    let mut reasons: Vec<(String, Vec<&Str>)> = Vec::new();
    for (metadata, spec) in pods.iter().take(PODS_MAX).filter_map(pod_of) {
        let violations = checks::violations(metadata, spec, standard);
        let summary: Vec<&str> =
            violations.iter().map(|text| text.split(" (").next().unwrap_or(text)).collect();
        let summary = summary.join(", ");
        match reasons.iter_mut().find(|(known, _)| *known == summary) {
            Some((_, names)) => names.push(&metadata.name),
            None if summary.is_empty() => {}
            None => reasons.push((summary, vec![&metadata.name])),
        }
    }
    if reasons.is_empty() {
        return Vec::new();
    }

    let head = format!(
        "existing pods in namespace \"{namespace}\" violate the new PodSecurity enforce level {standard}"
    );
    let groups = reasons.into_iter().map(|(why, names)| match names.len() {
        1 => format!("{}: {why}", names[0]),
        2 => format!("{} (and 1 other pod): {why}", names[0]),
        many => format!("{} (and {} other pods): {why}", names[0], many - 1),
    });
    [head].into_iter().chain(groups).collect()
}

/// Returns whether an update is checked again: a Pod with a new image, or a workload whose client
/// sees warnings.
pub(super) fn matters(write: &Write, old: &Object, new: &Object) -> bool {
    let (Some(old), Some(new)) = (old.get::<Pod>(), new.get::<Pod>()) else {
        return write.is_http && write.managed_as == Subresource::None;
    };
    let images = |spec: &PodSpec| {
        let selected = spec
            .init_containers
            .iter()
            .chain(&spec.containers)
            .map(|container| container.image.clone());
        selected
            .chain(spec.ephemeral_containers.iter().map(|container| container.image.clone()))
            .collect::<Vec<_>>()
    };
    let is_shared = std::ptr::eq::<PodSpec>(&*old.spec, &*new.spec);
    !is_shared && images(&old.spec) != images(&new.spec)
}

/// Returns the metadata and spec of a Pod or a Pod template.
fn pod_of(object: &Object) -> Option<(&ObjectMeta, &PodSpec)> {
    if let Some(pod) = object.get::<Pod>() {
        return Some((&pod.metadata, &pod.spec));
    }
    let template = object
        .get::<Deployment>()
        .map(|o| &o.spec.template)
        .or_else(|| object.get::<ReplicaSet>().map(|o| &o.spec.template))
        .or_else(|| object.get::<StatefulSet>().map(|o| &o.spec.template))
        .or_else(|| object.get::<DaemonSet>().map(|o| &o.spec.template))
        .or_else(|| object.get::<Job>().map(|o| &o.spec.template))
        .or_else(|| object.get::<CronJob>().map(|o| &o.spec.job_template.spec.template))
        .or_else(|| object.get::<PodTemplate>().map(|o| &o.template))
        .or_else(|| object.get::<ReplicationController>().map(|o| &o.spec.template))?;
    Some((&template.metadata, &template.spec))
}
