//! The Pods' items, and the Pod that a new copy is modeled on.

use api::apps::v1::Deployment;
use api::core::v1::Pod;
use api::object::Key;
use base::{BTreeMap, Duration, Instant};
use i18n::t;
use protocol::Item;
use protocol::model::shop::{self, Part};

use super::traffic::Traffic;
use super::{Scope, files, part};
use crate::diagrams::DiagramContext;
use crate::item::{of_pod, workload_name};
use crate::world::World;

/// How long a new Pod may take to get a node before it's drawn as waiting. Its creation time is
/// rounded down to a second.
const SCHEDULING_MAX: Duration = Duration::secs(2);

/// Returns a Pod's item, without a parent.
pub fn item(cx: &DiagramContext<'_>, scope: &Scope<'_>, traffic: &Traffic<'_>, pod: &Pod) -> Item {
    let mut item = of_pod(pod);
    let node = &pod.spec.node_name;
    if node.is_empty() {
        item.state.note = waiting_reason(cx, pod);
    }
    // `kubectl delete` would wait for that kubelet forever.
    item.is_deletable &= cx.world.infra.machine(node).has_connected_kubelet();

    let (family, suffix) = split_name(pod);
    let is_copy = scope.includes(&pod.metadata.labels);
    let model = shop::Pod {
        family: family.into(),
        suffix: suffix.into(),
        version: if is_copy { image_tag(pod).into() } else { String::new() },
        failure: traffic.failure_at(pod),
        file: files::in_pod(cx, pod),
        claims: files::claim_keys(pod),
    };
    Item { model: part(Part::Pod(model)), ..item }
}

/// Returns whether a Pod is so new that the scheduler hasn't decided on it. Drawing it would make
/// the waiting area flash for every Pod.
pub fn is_being_scheduled(pod: &Pod, now: Instant) -> bool {
    let created = pod.metadata.creation_timestamp.map(|time| time.instant());
    pod.spec.node_name.is_empty()
        && pod.status.conditions.is_empty()
        && created.is_some_and(|created| now.since(created) < SCHEDULING_MAX)
}

/// Returns the name that a Pod shares with its copies, and the suffix that tells it from them.
pub fn split_name(pod: &Pod) -> (&str, &str) {
    let name = pod.metadata.name.as_str();
    let Some((start, suffix)) = name.rsplit_once('-') else { return (name, "") };

    let workload = workload_name(pod);
    if workload != name {
        (workload, suffix)
    } else if suffix.bytes().all(|byte| byte.is_ascii_digit()) {
        (start, suffix)
    } else {
        (name, "")
    }
}

/// Returns the unmanaged Pod that a new copy is modeled on, unless a Deployment runs such Pods.
pub fn template<'a>(world: &World, scope: &Scope<'a>) -> Option<&'a Pod> {
    let copies = scope.pods.iter().copied().filter(|pod| scope.includes(&pod.metadata.labels));
    let template = copies.min_by_key(|pod| scope.key.name != split_name(pod).0)?;

    let has_labels = |deployment: &Deployment| {
        let mut required = deployment.spec.selector.match_labels.iter();
        required.all(|(key, value)| template.metadata.labels.get(key) == Some(value))
    };
    let is_managed = template.metadata.controller().is_some()
        || world.within::<Deployment>(&scope.key.namespace).any(|(_, it)| has_labels(it));
    (!is_managed).then_some(template)
}

/// Returns the reason for which the scheduler has rejected the most nodes.
fn waiting_reason(cx: &DiagramContext<'_>, pod: &Pod) -> String {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for verdict in cx.facts.verdicts(&Key::of(&pod.metadata)) {
        *counts.entry(verdict.reason).or_default() += 1;
    }
    if let Some((reason, _)) = counts.into_iter().max_by_key(|(_, count)| *count) {
        return reason;
    }

    let condition = pod.condition("PodScheduled");
    condition.map_or_else(|| t!("shop-not-scheduled").into(), |it| it.message.to_string())
}

fn image_tag(pod: &Pod) -> &str {
    let image = pod.spec.containers.first().map_or("", |container| &container.image);
    let name = image.split('@').next().and_then(|name| name.rsplit('/').next());
    name.and_then(|name| name.split_once(':')).map_or("", |(_, tag)| tag)
}
