//! The inspector's summary sections for each kind.
//!
//! Row names are fixed keys. [`Fact::label`] translates them for display.
//!
//! To add a row, which needs no code in the page:
//! 1. Add `fact("Restart policy", value)` to the kind's function, or `linked` if the value names
//!    another object.
//! 2. Translate the name in [`Fact::label`], unless it's the same in every language.
//! 3. Name its field in the `*` row of `session`'s `observe/values/columns.txt`, as in
//!    `RESTART-POLICY=spec.restartPolicy`, or write `-` if no field holds the value. A `linked` row and
//!    one of kubectl's columns need no entry.
//! 4. Add a `check` to `session`'s `tests/values.rs`, because nothing else notices a forgotten step.

use api::Object;
use api::apps::v1::{Deployment, ReplicaSet};
use api::core::v1::{ContainerState, ContainerStatus, Node, Pod, Service};
use api::object::Key;
use i18n::t;
use protocol::{Fact, Section};

use super::{Source, related};
use crate::item::{fact, key_of, labels, linked, pairs};
use crate::status::restarts_text;

/// Returns the summary of an object.
pub fn of(object: &Object, source: &dyn Source) -> Vec<Section> {
    let mut sections = if let Some(pod) = object.get::<Pod>() {
        of_pod(pod)
    } else if let Some(node) = object.get::<Node>() {
        of_node(node, source)
    } else if let Some(deployment) = object.get::<Deployment>() {
        of_deployment(deployment)
    } else if let Some(set) = object.get::<ReplicaSet>() {
        of_replica_set(set)
    } else if let Some(service) = object.get::<Service>() {
        of_service(service)
    } else {
        Vec::new()
    };
    sections.insert(0, section(t!("inspect-related"), related::of(object, source)));
    sections.push(of_meta(object));
    sections.retain(|section| !section.facts.is_empty());
    sections
}

fn section(title: &str, facts: Vec<Fact>) -> Section {
    Section { title: title.into(), facts }
}

fn of_meta(object: &Object) -> Section {
    let meta = object.meta();
    let mut facts = Vec::new();
    for owner in &meta.owner_references {
        let info = api::KINDS.iter().find(|info| info.kind == owner.kind);
        let key = Key::new(meta.namespace.clone(), owner.name.clone());
        let words = format!("{} {}", owner.kind, owner.name);
        facts.push(match info {
            Some(info) => linked("Owner", words, key_of(info, &key)),
            None => fact("Owner", words),
        });
    }

    if !meta.labels.is_empty() {
        facts.push(fact("Labels", labels(object)));
    }
    if !meta.finalizers.is_empty() {
        let words: Vec<&str> = meta.finalizers.iter().map(|name| name.as_str()).collect();
        facts.push(fact("Finalizers", words.join(", ")));
    }
    if let Some(created) = meta.creation_timestamp {
        facts.push(fact("Created", created.to_string()));
    }
    if let Some(deleted) = meta.deletion_timestamp {
        facts.push(fact("Deletion", deleted.to_string()));
    }
    facts.push(fact("Revision", meta.resource_version.as_str()));
    section(t!("inspect-metadata"), facts)
}

fn of_pod(pod: &Pod) -> Vec<Section> {
    let spec = &pod.spec;
    let status = &pod.status;

    let mut place = Vec::new();
    if spec.node_name.is_empty() {
        place.push(fact("Node", t!("inspect-unscheduled")));
    } else {
        place.push(linked("Node", spec.node_name.as_str(), format!("node/{}", spec.node_name)));
    }
    for (name, value) in [("IP", &status.pod_ip), ("Class", &status.qos_class)] {
        if !value.is_empty() {
            place.push(fact(name, value.as_str()));
        }
    }

    let containers = spec.init_containers.iter().chain(spec.containers.iter()).map(|container| {
        let words = match pod.statuses().find(|status| status.name == container.name) {
            Some(status) => status_words(status),
            None => t!("inspect-container-not-started").into(),
        };
        fact(&container.name, format!("{}: {words}", container.image))
    });
    let conditions = status
        .conditions
        .iter()
        .map(|condition| condition_fact(&condition.type_, &condition.status, &condition.reason));

    vec![
        section(t!("inspect-placement"), place),
        section(t!("inspect-containers"), containers.collect()),
        section("Conditions", conditions.collect()),
    ]
}

/// Describes a container's state, readiness and restarts.
fn status_words(status: &ContainerStatus) -> String {
    let mut details = vec![container_words(&status.state)];
    if status.ready {
        details.push(t!("inspect-container-ready").into());
    }
    if status.restart_count > 0 {
        details.push(restarts_text(status.restart_count));
    }
    details.join(", ")
}

fn container_words(state: &ContainerState) -> String {
    if let Some(waiting) = &state.waiting {
        t!("inspect-container-waiting", reason = waiting.reason)
    } else if let Some(ended) = &state.terminated {
        t!("inspect-container-terminated", code = ended.exit_code, reason = ended.reason)
    } else if state.running.is_some() {
        t!("inspect-container-running").into()
    } else {
        t!("inspect-container-unknown").into()
    }
}

fn condition_fact(name: &str, status: &str, reason: &str) -> Fact {
    fact(name, if reason.is_empty() { status.into() } else { format!("{status}, {reason}") })
}

fn of_node(node: &Node, source: &dyn Source) -> Vec<Section> {
    let status = &node.status;
    let machine = source.infra().machine(&node.metadata.name);
    let power = if machine.powered { t!("inspect-power-on") } else { t!("inspect-power-off") };
    let link = if machine.joined { t!("inspect-connected") } else { t!("inspect-partitioned") };

    let mut about = vec![fact("Power", power), fact("Link", link)];
    about.extend(status.addresses.iter().map(|entry| fact(&entry.type_, entry.address.as_str())));
    if !node.spec.pod_cidr.is_empty() {
        about.push(fact("Pod CIDR", node.spec.pod_cidr.as_str()));
    }

    let allocatable =
        status.allocatable.iter().map(|(name, quantity)| fact(name, quantity.to_string()));
    let taints = node.spec.taints.iter().map(|taint| fact(&taint.key, taint.effect.as_str()));
    let conditions = status
        .conditions
        .iter()
        .map(|condition| condition_fact(&condition.type_, &condition.status, &condition.reason));
    vec![
        section(t!("inspect-node"), about),
        section(t!("inspect-allocatable"), allocatable.collect()),
        section("Taints", taints.collect()),
        section("Conditions", conditions.collect()),
    ]
}

fn of_deployment(deployment: &Deployment) -> Vec<Section> {
    let spec = &deployment.spec;
    let status = &deployment.status;
    let replicas = vec![
        fact("Desired", spec.replicas.unwrap_or(1).to_string()),
        fact("Up to date", status.updated_replicas.to_string()),
        fact("Ready", status.ready_replicas.to_string()),
        fact("Available", status.available_replicas.to_string()),
        fact("Strategy", spec.strategy.type_.as_str()),
        fact("Selector", pairs(spec.selector.match_labels.iter())),
    ];
    let conditions = status
        .conditions
        .iter()
        .map(|condition| condition_fact(&condition.type_, &condition.status, &condition.reason));
    vec![section("Replicas", replicas), section("Conditions", conditions.collect())]
}

fn of_replica_set(set: &ReplicaSet) -> Vec<Section> {
    let spec = &set.spec;
    let status = &set.status;
    let replicas = vec![
        fact("Desired", spec.replicas.unwrap_or(1).to_string()),
        fact("Current", status.replicas.to_string()),
        fact("Ready", status.ready_replicas.to_string()),
        fact("Available", status.available_replicas.to_string()),
        fact("Selector", pairs(spec.selector.match_labels.iter())),
    ];
    vec![section("Replicas", replicas)]
}

fn of_service(service: &Service) -> Vec<Section> {
    let spec = &service.spec;
    let mut facts = vec![fact("Type", spec.type_.as_str())];
    facts.extend(spec.cluster_ips.iter().map(|ip| fact("Address", ip.as_str())));
    for port in &spec.ports {
        let target =
            port.target_port.as_ref().map_or_else(|| port.port.to_string(), ToString::to_string);
        facts.push(fact("Port", format!("{} {} → {target}", port.port, port.protocol)));
    }
    if !spec.selector.is_empty() {
        facts.push(fact("Selector", pairs(spec.selector.iter())));
    }
    vec![section(t!("inspect-networking"), facts)]
}
