//! The registry entry and strategy for Pods.

use std::sync::Arc;

use api::core::v1::{Affinity, AppArmorProfile, Pod, PodAffinityTerm, PodSpec, PodStatus};
use api::meta::v1::{LabelSelector, LabelSelectorRequirement};
use api::object::{Kind, Object};
use api::wire::Subresource;
use base::{Str, lit};

use super::{Cx, Row};
use api::qos;

/// The registry entries of this module's kinds.
pub static ROWS: &[Row] = &[Row {
    subresources: &[
        Subresource::Binding,
        Subresource::EphemeralContainers,
        Subresource::Eviction,
        Subresource::Log,
        Subresource::Resize,
        Subresource::Status,
    ],
    generation: true,
    returns_deleted: true,
    prepare_create,
    prepare_update,
    selectable: &[
        "spec.nodeName",
        "spec.restartPolicy",
        "spec.schedulerName",
        "spec.serviceAccountName",
        "spec.hostNetwork",
        "status.phase",
        "status.podIP",
        "status.podIPs",
        "status.nominatedNodeName",
    ],
    read,
    ..Row::new(Pod::INFO)
}];

fn prepare_create(object: &mut Object, cx: &Cx) {
    let Some(pod) = object.edit_as::<Pod>() else { return };
    let mut status = PodStatus {
        phase: lit!("Pending"),
        qos_class: qos::class_of(&pod.spec),
        ..PodStatus::default()
    };
    if !pod.spec.scheduling_gates.is_empty() {
        status.conditions.push(api::core::v1::PodCondition {
            type_: lit!("PodScheduled"),
            status: lit!("False"),
            reason: lit!("SchedulingGated"),
            message: lit!("Scheduling is blocked due to non-empty scheduling gates"),
            last_transition_time: Some(cx.now.into()),
            ..Default::default()
        });
    }
    pod.status = Arc::new(status);
    settle_apparmor(pod);
    if has_label_keys(&pod.spec) {
        merge_label_keys(pod);
    }
}

/// Returns whether a Pod's affinity or spreading depends on its labels, through `matchLabelKeys` or
/// `mismatchLabelKeys`.
pub(crate) fn has_label_keys(spec: &PodSpec) -> bool {
    let has_keys = |term: &mut PodAffinityTerm| {
        !term.match_label_keys.is_empty() || !term.mismatch_label_keys.is_empty()
    };
    let mut constraints = spec.topology_spread_constraints.iter();
    constraints.any(|constraint| !constraint.match_label_keys.is_empty())
        || spec
            .affinity
            .clone()
            .is_some_and(|mut affinity| terms(&mut affinity).into_iter().any(has_keys))
}

fn terms(affinity: &mut Affinity) -> Vec<&mut PodAffinityTerm> {
    let near = affinity.pod_affinity.as_deref_mut().map(|near| {
        (
            &mut near.required_during_scheduling_ignored_during_execution,
            &mut near.preferred_during_scheduling_ignored_during_execution,
        )
    });
    let far = affinity.pod_anti_affinity.as_deref_mut().map(|far| {
        (
            &mut far.required_during_scheduling_ignored_during_execution,
            &mut far.preferred_during_scheduling_ignored_during_execution,
        )
    });
    let mut terms = Vec::new();
    for (required, preferred) in near.into_iter().chain(far) {
        terms.extend(
            required
                .iter_mut()
                .chain(preferred.iter_mut().map(|weighted| &mut weighted.pod_affinity_term)),
        );
    }
    terms
}

/// Adds the Pod's own values for those keys to the label selectors.
fn merge_label_keys(pod: &mut Pod) {
    let labels = &pod.metadata.labels;
    let require = |selector: &mut LabelSelector, keys: &[Str], operator: &str| {
        for (key, value) in keys.iter().filter_map(|key| Some((key, labels.get(key)?))) {
            let requirement = LabelSelectorRequirement {
                key: key.clone(),
                operator: operator.into(),
                values: base::list![value.clone()],
            };
            if !selector.match_expressions.contains(&requirement) {
                selector.match_expressions.push(requirement);
            }
        }
    };

    let spec = pod.spec.edit();
    for term in spec.affinity.iter_mut().flat_map(|affinity| terms(affinity)) {
        let Some(selector) = &mut term.label_selector else { continue };
        require(selector, &term.match_label_keys, "In");
        require(selector, &term.mismatch_label_keys, "NotIn");
    }
    for constraint in spec.topology_spread_constraints.iter_mut() {
        let Some(selector) = &mut constraint.label_selector else { continue };
        require(selector, &constraint.match_label_keys, "In");
    }
}

/// The prefix of the deprecated annotation that sets a container's AppArmor profile.
pub(crate) const APPARMOR: &str = "container.apparmor.security.beta.kubernetes.io/";

/// Returns the profile that an AppArmor annotation's value stands for.
pub(crate) fn annotated_profile(text: &str) -> Option<AppArmorProfile> {
    let (type_, localhost_profile) = match text.strip_prefix("localhost/") {
        Some(name) => (lit!("Localhost"), Some(Str::from(name))),
        None if text == "runtime/default" => (lit!("RuntimeDefault"), None),
        None if text == "unconfined" => (lit!("Unconfined"), None),
        None => return None,
    };
    Some(AppArmorProfile { type_, localhost_profile })
}

/// Converts the deprecated AppArmor annotations to fields.
fn settle_apparmor(pod: &mut Pod) {
    let whole = pod.spec.security_context.as_deref();
    let annotated = pod.metadata.annotations.keys().any(|key| key.starts_with(APPARMOR));
    if !annotated || whole.is_some_and(|context| context.app_armor_profile.is_some()) {
        return;
    }
    let annotations = pod.metadata.annotations.clone();
    let spec = pod.spec.edit();
    for container in spec.containers.iter_mut().chain(&mut spec.init_containers) {
        let text = annotations.text(&format!("{APPARMOR}{}", container.name));
        let Some(profile) = text.and_then(annotated_profile) else { continue };
        let context = container.security_context.get_or_insert_default();
        if context.app_armor_profile.is_none() {
            context.app_armor_profile = Some(Box::new(profile));
        }
    }
}

fn prepare_update(new: &mut Object, old: &Object, cx: &Cx) {
    let (Some(pod), Some(old)) = (new.edit_as::<Pod>(), old.get::<Pod>()) else { return };
    if cx.subresource == Subresource::Status
        && pod.metadata.owner_references != old.metadata.owner_references
    {
        Arc::make_mut(&mut pod.metadata).owner_references = old.metadata.owner_references.clone();
    }
    if cx.subresource == Subresource::Status && pod.status.qos_class.is_empty() {
        Arc::make_mut(&mut pod.status).qos_class = old.status.qos_class.clone();
    }
}

fn read(object: &Object, path: &str) -> Option<Str> {
    let pod = object.get::<Pod>()?;
    Some(match path {
        "spec.nodeName" => pod.spec.node_name.clone(),
        "spec.restartPolicy" => pod.spec.restart_policy.clone(),
        "spec.schedulerName" => pod.spec.scheduler_name.clone(),
        "spec.serviceAccountName" => pod.spec.service_account_name.clone(),
        "spec.hostNetwork" if pod.spec.host_network => lit!("true"),
        "spec.hostNetwork" => lit!("false"),
        "status.phase" => pod.status.phase.clone(),
        "status.podIP" | "status.podIPs" => pod.status.pod_ip.clone(),
        "status.nominatedNodeName" => pod.status.nominated_node_name.clone(),
        _ => return None,
    })
}
