//! Warnings for the spec and annotations of a Pod or a Pod template.
//!
//! Upstream: `pkg/api/pod/warnings.go`.

use api::Object;
use api::core::v1::*;
use api::meta::v1::ObjectMeta;
use api::selector::quote;
use base::{HashMap, HashSet, Str};

use super::{WARNINGS_MAX, fractional_bytes, network, node, projections, storage};
use crate::registry::pod::{APPARMOR, annotated_profile};
use crate::validation::core::container::as_container;

const NULL_SELECTOR: &str = "labelSelector: a null labelSelector results in matching no pod";
const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";
const BYTE_RESOURCES: [&str; 2] = ["memory", "ephemeral-storage"];

/// The annotations that no longer work, with the first release that ignores each and its field.
const DEAD_ANNOTATIONS: [(&str, &str, &str); 3] = [
    ("scheduler.alpha.kubernetes.io/critical-pod", "v1.16", "priorityClassName"),
    ("security.alpha.kubernetes.io/sysctls", "v1.11", "sysctls"),
    ("security.alpha.kubernetes.io/unsafe-sysctls", "v1.11", "sysctls"),
];

/// Adds the warnings for a Pod or a template. `at` is the prefix of the paths `spec` and `metadata`,
/// which is empty for a Pod.
pub fn spec(list: &mut Vec<String>, spec: &PodSpec, meta: &ObjectMeta, at: &str) {
    node_labels(list, spec, at);
    for (key, since, field) in DEAD_ANNOTATIONS {
        dead_annotation(list, meta, key, since, field, at);
    }

    for (i, volume) in spec.volumes.iter().enumerate() {
        storage::pod_volume(list, volume, &format!("{at}spec.volumes[{i}]"));
    }
    for volume in spec.volumes.iter() {
        projections::overlaps(list, volume);
    }

    repeated_items(list, spec, at);
    for resource in BYTE_RESOURCES {
        fractional_bytes(list, &spec.overhead, resource, &format!("{at}spec.overhead"));
    }
    if spec.security_context.as_ref().is_none_or(|context| context.seccomp_profile.is_none()) {
        seccomp_annotation(list, meta, "seccomp.security.alpha.kubernetes.io/pod", at);
    }

    let containers = containers(spec, at);
    for (place, container) in &containers {
        container_annotations(list, container, spec, meta, at);
        resources(list, &container.resources, place);
        hidden_variables(list, &container.env, place);
    }
    ports(list, &containers);

    if spec.termination_grace_period_seconds.is_some_and(|seconds| seconds < 0) {
        list.push(format!(
            "{at}spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and \
             will be treated as 1"
        ));
    }
    if let Some(affinity) = &spec.affinity {
        pod_affinity(list, affinity, at);
    }
    addresses(list, spec, at);
}

/// Returns the warnings for a new Pod's AppArmor annotations. Call it before they're converted to
/// fields, because a container that has the field gets none.
pub fn apparmor_annotations(object: &Object) -> Vec<String> {
    let mut list = Vec::new();
    if let Some(pod) = object.get::<Pod>() {
        for container in pod.spec.init_containers.iter().chain(pod.spec.containers.iter()) {
            apparmor_annotation(&mut list, container, &pod.spec, &pod.metadata, "");
        }
    }
    list
}

/// Returns every container with its path.
fn containers(spec: &PodSpec, at: &str) -> Vec<(String, Container)> {
    let ephemeral: Vec<Container> = spec.ephemeral_containers.iter().map(as_container).collect();
    let lists: [(&str, &[Container]); 3] = [
        ("initContainers", &spec.init_containers),
        ("containers", &spec.containers),
        ("ephemeralContainers", &ephemeral),
    ];

    let mut containers = Vec::new();
    for (field, items) in lists {
        for (i, container) in items.iter().enumerate() {
            containers.push((format!("{at}spec.{field}[{i}]"), container.clone()));
        }
    }
    containers
}

fn node_labels(list: &mut Vec<String>, spec: &PodSpec, at: &str) {
    for key in spec.node_selector.keys() {
        node::label(list, key, &format!("{at}spec.nodeSelector[{key}]"));
    }

    if let Some(affinity) = spec.affinity.as_ref().and_then(|all| all.node_affinity.as_ref()) {
        let at = format!("{at}spec.affinity.nodeAffinity");
        if let Some(required) = &affinity.required_during_scheduling_ignored_during_execution {
            node::selector(list, required, &format!("{at}.{REQUIRED}"));
        }
        let preferred = &affinity.preferred_during_scheduling_ignored_during_execution;
        for (i, term) in preferred.iter().enumerate() {
            node::preference(list, &term.preference, &format!("{at}.{PREFERRED}[{i}].preference"));
        }
    }

    for (i, constraint) in spec.topology_spread_constraints.iter().enumerate() {
        let place = format!("{at}spec.topologySpreadConstraints[{i}]");
        node::label_in_field(list, &constraint.topology_key, &format!("{place}.topologyKey"));
        if constraint.label_selector.is_none() {
            list.push(format!("{place}.{NULL_SELECTOR}"));
        }
    }
}

fn dead_annotation(
    list: &mut Vec<String>,
    meta: &ObjectMeta,
    key: &str,
    since: &str,
    field: &str,
    at: &str,
) {
    if meta.annotations.contains_key(key) {
        list.push(format!(
            "{at}metadata.annotations[{key}]: non-functional in {since}+; use the \"{field}\" field \
             instead"
        ));
    }
}

fn seccomp_annotation(list: &mut Vec<String>, meta: &ObjectMeta, key: &str, at: &str) {
    dead_annotation(list, meta, key, "v1.27", "seccompProfile", at);
}

fn container_annotations(
    list: &mut Vec<String>,
    container: &Container,
    spec: &PodSpec,
    meta: &ObjectMeta,
    at: &str,
) {
    if container.security_context.as_ref().is_none_or(|context| context.seccomp_profile.is_none()) {
        let key = format!("container.seccomp.security.alpha.kubernetes.io/{}", container.name);
        seccomp_annotation(list, meta, &key, at);
    }

    let is_template = !at.is_empty();
    if is_template {
        apparmor_annotation(list, container, spec, meta, at);
    }
}

/// Warns about an AppArmor annotation, unless a field overrides it or says the same.
fn apparmor_annotation(
    list: &mut Vec<String>,
    container: &Container,
    spec: &PodSpec,
    meta: &ObjectMeta,
    at: &str,
) {
    let key = format!("{APPARMOR}{}", container.name);
    let Some(annotation) = meta.annotations.text(&key) else { return };

    let own = container.security_context.as_ref().and_then(|it| it.app_armor_profile.as_deref());
    let shared = spec.security_context.as_ref().and_then(|it| it.app_armor_profile.as_deref());
    let is_redundant = shared.is_some() && shared == annotated_profile(annotation).as_ref();
    if own.is_none() && !is_redundant {
        list.push(format!(
            "{at}metadata.annotations[{key}]: deprecated since v1.30; use the \"appArmorProfile\" \
             field instead"
        ));
    }
}

fn repeated_items(list: &mut Vec<String>, spec: &PodSpec, at: &str) {
    let mut addresses = HashSet::default();
    for (i, alias) in spec.host_aliases.iter().enumerate() {
        if !addresses.insert(&alias.ip) {
            list.push(format!("{at}spec.hostAliases[{i}].ip: duplicate ip {}", quote(&alias.ip)));
        }
    }

    let mut names = HashSet::default();
    for (i, secret) in spec.image_pull_secrets.iter().enumerate() {
        if !names.insert(&secret.name) {
            let name = quote(&secret.name);
            list.push(format!("{at}spec.imagePullSecrets[{i}].name: duplicate name {name}"));
        }
    }
    for (i, secret) in spec.image_pull_secrets.iter().enumerate() {
        if secret.name.is_empty() {
            list.push(format!("{at}spec.imagePullSecrets[{i}].name: invalid empty name \"\""));
        }
    }
}

fn resources(list: &mut Vec<String>, resources: &ResourceRequirements, container: &str) {
    for resource in BYTE_RESOURCES {
        for (field, amounts) in [("limits", &resources.limits), ("requests", &resources.requests)] {
            fractional_bytes(list, amounts, resource, &format!("{container}.resources.{field}"));
        }
    }
}

/// Warns about a variable that is defined again, unless it extends its previous value, as in
/// `PATH=$(PATH):/opt/bin`.
fn hidden_variables(list: &mut Vec<String>, variables: &[EnvVar], container: &str) {
    let mut names = HashSet::default();
    for (i, variable) in variables.iter().enumerate() {
        if names.insert(&variable.name) {
            continue;
        }

        let reference = format!("$({})", variable.name);
        if !variable.value.contains(&reference) || variable.value.as_str() == reference {
            list.push(format!(
                "{container}.env[{i}]: hides previous definition of {}, which may be dropped when \
                 using apply",
                quote(&variable.name)
            ));
        }
    }
}

/// Compares the ports of all containers, which share one network namespace.
fn ports(list: &mut Vec<String>, containers: &[(String, Container)]) {
    let mut ports: Vec<(String, &ContainerPort)> = Vec::new();
    for (place, container) in containers {
        for (i, port) in container.ports.iter().enumerate() {
            ports.push((format!("{place}.ports[{i}]"), port));
        }
    }

    let mut by_number: HashMap<(i32, &Str), Vec<usize>> = HashMap::default();
    for (index, (place, port)) in ports.iter().enumerate() {
        if list.len() >= WARNINGS_MAX {
            return;
        }
        if !port.host_ip.is_empty() && port.host_port == 0 {
            list.push(format!(
                "{place}: hostIP set without hostPort: {{Name:{} HostPort:0 ContainerPort:{} \
                 Protocol:{} HostIP:{}}}",
                port.name, port.container_port, port.protocol, port.host_ip
            ));
        }

        let earlier = by_number.entry((port.container_port, &port.protocol)).or_default();
        for (other_place, other) in earlier.iter().map(|index| &ports[*index]) {
            if let Some(clash) = clash(port, other) {
                list.push(format!("{place}: {clash} port definition with {other_place}"));
            }
        }
        earlier.push(index);
    }

    let mut by_name = HashMap::default();
    for (place, port) in ports.iter().filter(|(_, port)| !port.name.is_empty()) {
        let first = *by_name.entry(&port.name).or_insert(place);
        if first != place {
            list.push(format!(
                "{place}: duplicate port name {} with {first}, services and probes that select \
                 ports by name will use {first}",
                quote(&port.name)
            ));
        }
    }
}

/// Says how two definitions of the same container port clash, if they do.
fn clash(port: &ContainerPort, other: &ContainerPort) -> Option<&'static str> {
    let same_host_port = port.host_port == other.host_port;
    if same_host_port && port.host_ip == other.host_ip {
        Some("duplicate")
    } else if port.host_port == 0 || other.host_port == 0 {
        Some("overlapping")
    } else if same_host_port && port.host_ip.is_empty() != other.host_ip.is_empty() {
        Some("dangerously ambiguous")
    } else {
        None
    }
}

fn pod_affinity(list: &mut Vec<String>, affinity: &Affinity, at: &str) {
    if let Some(near) = &affinity.pod_affinity {
        null_selectors(
            list,
            &near.required_during_scheduling_ignored_during_execution,
            &near.preferred_during_scheduling_ignored_during_execution,
            &format!("{at}spec.affinity.podAffinity"),
        );
    }
    if let Some(far) = &affinity.pod_anti_affinity {
        null_selectors(
            list,
            &far.required_during_scheduling_ignored_during_execution,
            &far.preferred_during_scheduling_ignored_during_execution,
            &format!("{at}spec.affinity.podAntiAffinity"),
        );
    }
}

fn null_selectors(
    list: &mut Vec<String>,
    required: &[PodAffinityTerm],
    preferred: &[WeightedPodAffinityTerm],
    at: &str,
) {
    for (i, term) in required.iter().enumerate() {
        if term.label_selector.is_none() {
            list.push(format!("{at}.{REQUIRED}[{i}].{NULL_SELECTOR}"));
        }
    }
    for (i, weighted) in preferred.iter().enumerate() {
        if weighted.pod_affinity_term.label_selector.is_none() {
            list.push(format!("{at}.{PREFERRED}[{i}].podAffinityTerm.{NULL_SELECTOR}"));
        }
    }
}

fn addresses(list: &mut Vec<String>, spec: &PodSpec, at: &str) {
    if let Some(config) = &spec.dns_config {
        for (i, server) in config.nameservers.iter().enumerate() {
            network::address(list, server, &format!("{at}spec.dnsConfig.nameservers[{i}]"));
        }
    }
    for (i, alias) in spec.host_aliases.iter().enumerate() {
        network::address(list, &alias.ip, &format!("{at}spec.hostAliases[{i}].ip"));
    }
}
