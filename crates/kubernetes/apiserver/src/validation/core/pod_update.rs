//! Validation for updates to a Pod's spec.
//!
//! Follows `ValidatePodUpdate`, `ValidatePodEphemeralContainersUpdate` and `ValidatePodResize`.
//!
//! Known deviations:
//! - Where upstream prints a diff of the specs, only the names of the changed fields are listed.

use api::codec::{Record, Value};
use api::core::v1::{Container, Pod, PodSpec, ResourceRequirements};
use api::wire::Subresource;
use base::{List, Str};

use super::container::is_restarted_init;
use crate::validation::check::{Errors, Raw, json};
use crate::validation::path::Path;
use api::qos;

const CHANGEABLE: &str = "pod updates may not change fields other than \
     `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,\
     `spec.tolerations` (only additions to existing tolerations),\
     `spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)\n";

/// Validates the new spec against the old one.
pub fn update(e: &mut Errors, new: &Pod, old: &Pod) {
    let at = Path::root("spec");
    match e.cx.subresource {
        Subresource::EphemeralContainers => ephemeral(e, &new.spec, &old.spec, &at),
        Subresource::Resize => resize(e, new, old, &at),
        _ => whole(e, new, old, &at),
    }
}

fn whole(e: &mut Errors, new: &Pod, old: &Pod, at: &Path) {
    let (spec, was): (&PodSpec, &PodSpec) = (&new.spec, &old.spec);
    let mut stop = false;
    for (name, now, before) in [
        ("containers", &spec.containers, &was.containers),
        ("initContainers", &spec.init_containers, &was.init_containers),
    ] {
        if now.len() != before.len() {
            e.forbidden(&at.child(name), "pod updates may not add or remove containers");
            stop = true;
        }
    }
    if stop {
        return;
    }
    if !deadline(e, spec, was, at) {
        return;
    }
    tolerations(e, spec, was, at);
    for (i, gate) in spec.scheduling_gates.iter().enumerate() {
        if !was.scheduling_gates.contains(gate) {
            let why =
                format!("only deletion is allowed, but found new scheduling gate '{}'", gate.name);
            e.forbidden(&at.child("schedulingGates").index(i).child("name"), &why);
        }
    }
    let mut masked = spec.clone();
    masked.active_deadline_seconds = was.active_deadline_seconds;
    masked.tolerations = was.tolerations.clone();
    masked.scheduling_gates = was.scheduling_gates.clone();
    keep_images(&mut masked.containers, &was.containers);
    keep_images(&mut masked.init_containers, &was.init_containers);
    if was.termination_grace_period_seconds.is_some_and(|seconds| seconds < 0)
        && spec.termination_grace_period_seconds == Some(1)
    {
        masked.termination_grace_period_seconds = was.termination_grace_period_seconds;
    }
    if !was.scheduling_gates.is_empty() {
        gated(e, &mut masked, was, at);
    }
    if masked != *was || new.spec.node_name != old.spec.node_name {
        let mut changed = changed_fields(&masked, was);
        if new.spec.node_name != old.spec.node_name {
            changed.push_str("  nodeName\n");
        }
        e.forbidden(at, &format!("{CHANGEABLE}{changed}"));
    }
}

/// `activeDeadlineSeconds` may only be set or lowered.
fn deadline(e: &mut Errors, spec: &PodSpec, was: &PodSpec, at: &Path) -> bool {
    let at = at.child("activeDeadlineSeconds");
    match (spec.active_deadline_seconds, was.active_deadline_seconds) {
        (Some(seconds), before) => {
            if let Some(complaint) = api::names::in_range(seconds, 0, i32::MAX.into()).first() {
                e.invalid(&at, &seconds, complaint);
                return false;
            }
            if before.is_some_and(|before| before < seconds) {
                e.invalid(&at, &seconds, "must be less than or equal to previous value");
                return false;
            }
        }
        (None, Some(_)) => {
            let why = "must not update from a positive integer to nil value";
            e.invalid(&at, &Raw("\"null\"".into()), why);
        }
        (None, None) => {}
    }
    true
}

/// Tolerations may only be added or have `tolerationSeconds` changed.
fn tolerations(e: &mut Errors, spec: &PodSpec, was: &PodSpec, at: &Path) {
    let kept = was.tolerations.iter().all(|before| {
        spec.tolerations.iter().any(|now| {
            let mut timed = now.clone();
            timed.toleration_seconds = before.toleration_seconds;
            timed == *before
        })
    });
    if !kept {
        let why = "existing toleration can not be modified except its tolerationSeconds";
        e.forbidden(&at.child("tolerations"), why);
    }
}

/// While a Pod has scheduling gates, its node selector and affinity may be tightened.
fn gated(e: &mut Errors, masked: &mut PodSpec, was: &PodSpec, at: &Path) {
    let narrowed =
        was.node_selector.iter().all(|(key, v)| masked.node_selector.get(key) == Some(v));
    if !narrowed {
        let why = "only additions to spec.nodeSelector are allowed (no mutations or deletions)";
        e.invalid(&at.child("nodeSelector"), &json(&masked.node_selector), why);
    }
    masked.node_selector = was.node_selector.clone();
    let of =
        |spec: &PodSpec| spec.affinity.as_ref().and_then(|affinity| affinity.node_affinity.clone());
    let terms = |spec: &PodSpec| {
        let required = of(spec)
            .and_then(|affinity| affinity.required_during_scheduling_ignored_during_execution);
        required.map(|required| required.node_selector_terms).unwrap_or_default()
    };
    let (now, before) = (terms(masked), terms(was));
    let at = at.child(
        "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms",
    );
    if !before.is_empty() && now.len() != before.len() {
        e.invalid(
            &at,
            &json(&now),
            "no additions/deletions to non-empty NodeSelectorTerms list are allowed",
        );
    } else {
        for (i, (now, before)) in now.iter().zip(&before).enumerate() {
            if !now.match_expressions.starts_with(&before.match_expressions)
                || !now.match_fields.starts_with(&before.match_fields)
            {
                e.invalid(
                    &at.index(i),
                    &json(now),
                    "only additions are allowed (no mutations or deletions)",
                );
            }
        }
    }
    masked.affinity.get_or_insert_default().node_affinity = of(was);
    masked.affinity.take_if(|affinity| was.affinity.is_none() && **affinity == Default::default());
}

fn keep_images(containers: &mut List<Container>, was: &List<Container>) {
    for (container, before) in containers.iter_mut().zip(was.iter()) {
        container.image = before.image.clone();
    }
}

fn changed_fields(new: &PodSpec, old: &PodSpec) -> String {
    let fields = new.schema().fields.iter().enumerate();
    let changed = fields.filter(|(i, _)| !new.field(*i).same(old.field(*i)));
    changed.map(|(_, field)| format!("  {}\n", field.name)).collect()
}

/// Ephemeral containers may be added, but not changed or removed.
fn ephemeral(e: &mut Errors, new: &PodSpec, old: &PodSpec, at: &Path) {
    let at = at.child("ephemeralContainers");
    for before in old.ephemeral_containers.iter() {
        let now = new.ephemeral_containers.iter().find(|now| now.name == before.name);
        let name = api::selector::quote(&before.name);
        match now {
            None => {
                let why = format!("existing ephemeral containers {name} may not be removed\n");
                e.forbidden(&at, &why);
            }
            Some(now) if now != before => {
                let why = format!("existing ephemeral containers {name} may not be changed\n");
                e.forbidden(&at, &why);
            }
            Some(_) => {}
        }
    }
}

/// A resize applies to no static Pod, and removes no resources.
fn resizable(e: &mut Errors, spec: &PodSpec, old: &Pod, at: &Path) {
    if old.is_mirror() {
        return e.forbidden(at, "static pods cannot be resized");
    }

    let was: &PodSpec = &old.spec;
    match (&spec.resources, &was.resources) {
        (None, Some(_)) => {
            e.forbidden(&at.child("resources"), "pod-level resources cannot be removed")
        }
        (Some(resources), Some(before)) => {
            keeps_resources(e, resources, before, "pod-level resource", at)
        }
        (_, None) => {}
    }
    resized_containers(e, &spec.containers, &was.containers, &at.child("containers"));
    resized_containers(e, &spec.init_containers, &was.init_containers, &at.child("initContainers"));
}

/// A resize keeps the containers in their order, with all of their requests and limits.
fn resized_containers(e: &mut Errors, new: &[Container], old: &[Container], list: &Path) {
    if new.len() != old.len() {
        return e.forbidden(list, "containers may not be added or removed on resize");
    }

    for (index, (container, before)) in new.iter().zip(old).enumerate() {
        let at = list.index(index);
        if container.name == before.name {
            keeps_resources(e, &container.resources, &before.resources, "resource", &at);
        } else {
            e.forbidden(&at.child("name"), "containers may not be renamed or reordered on resize");
        }
    }
}

fn keeps_resources(
    e: &mut Errors,
    new: &ResourceRequirements,
    old: &ResourceRequirements,
    noun: &str,
    owner: &Path,
) {
    let at = owner.child("resources");
    for (field, amounts, before) in
        [("requests", &new.requests, &old.requests), ("limits", &new.limits, &old.limits)]
    {
        if before.iter().any(|(name, _)| !amounts.contains_key(name)) {
            e.forbidden(&at.child(field), &format!("{noun} {field} cannot be removed"));
        }
    }
}

/// A resize may change only container resources, and must keep the Pod's QoS class.
fn resize(e: &mut Errors, new: &Pod, old: &Pod, at: &Path) {
    let (spec, was): (&PodSpec, &PodSpec) = (&new.spec, &old.spec);
    let class: Str = qos::class_of(was);
    if class != qos::class_of(spec) {
        let why = "Pod QOS Class may not change as a result of resizing";
        e.invalid(at, &class, why);
    }

    let errors_before = e.len();
    if e.cx.compat.has(compat::Change::ResizeLimits) {
        resizable(e, spec, old, at);
    }
    if e.len() > errors_before {
        return;
    }

    only_cpu_and_memory(e, spec, was, at);
}

fn only_cpu_and_memory(e: &mut Errors, spec: &PodSpec, was: &PodSpec, at: &Path) {
    let errors_before = e.len();
    let mut masked = spec.clone();

    let stored = was.resources.as_deref().cloned().unwrap_or_default();
    let mut resources = spec.resources.as_deref().cloned().unwrap_or_default();
    keep_cpu_and_memory(&mut resources, &stored);
    if resources != stored && e.is_strict() {
        e.forbidden(at, "only cpu and memory resources are mutable at pod-level");
    }
    masked.resources = was.resources.clone();

    let containers = masked.containers.iter_mut().zip(was.containers.iter());
    let init_containers = masked.init_containers.iter_mut().zip(was.init_containers.iter());
    for (container, before) in containers.chain(init_containers) {
        keep_cpu_and_memory(&mut container.resources, &before.resources);
        container.resize_policy = before.resize_policy.clone();
    }

    let list = at.child("initContainers");
    for (i, (resized, before)) in spec.init_containers.iter().zip(&was.init_containers).enumerate()
    {
        if masked.init_containers[i] != *before {
            let why = "only cpu and memory resources for init or sidecar containers are mutable";
            e.forbidden(&list.index(i), why);
        }
        if resized != before && is_restarted_init(before) && e.is_strict() {
            let why = "non-sidecar init containers with a resize policy of RestartContainer cannot \
                       be resized";
            e.forbidden(&list.index(i), why);
        }
    }

    if e.len() == errors_before && masked != *was {
        e.forbidden(at, "only cpu and memory resources are mutable");
    }
}

/// Undoes the changes to CPU and memory, so that only the others remain.
fn keep_cpu_and_memory(resources: &mut ResourceRequirements, was: &ResourceRequirements) {
    for (amounts, before) in
        [(&mut resources.limits, &was.limits), (&mut resources.requests, &was.requests)]
    {
        for name in ["cpu", "memory"] {
            match before.get(name) {
                Some(amount) => drop(amounts.insert(name, amount.clone())),
                None => drop(amounts.remove(name)),
            }
        }
    }
}
