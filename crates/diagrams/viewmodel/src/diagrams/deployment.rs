//! The Deployment diagram: a Deployment, its ReplicaSets from newest to oldest, and their Pods.

mod handles;
mod versions;

use api::apps::v1::{Deployment, ReplicaSet};
use api::core::v1::{Container, Pod, PodTemplateSpec};
use api::object::Key;
use api::policy::v1::PodDisruptionBudget;
use api::selector::Selector;
use diagnosis::verdict::{PodState, Replicas, Workload, WorkloadState};
use i18n::t;
use protocol::model::deployment::{Revision, Rollout};
use protocol::{Answer, Gauge, Item, Model, Overflow, StatusIcon};

use super::bounded::{
    count, dropped_item, has_problem, is_subject, listing, selector_text, truncate,
};
use super::{DiagramContent, DiagramContext};
use crate::item::{fact, of_deleted_pod, of_object, of_pod, state};
use crate::memory::DELETED_POD_SHOWN;
use crate::status::{pod_state, workload_state};
use crate::verdicts;

/// The maximum number of Pods shown per ReplicaSet.
const PODS_MAX: usize = 200;
/// Empty ReplicaSets are omitted once this many are shown. Those with Pods are always shown.
const SETS_MAX: usize = 20;
const REVISION: &str = "deployment.kubernetes.io/revision";

/// Builds the items and summary of the Deployment diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let key = &cx.about.key;
    let (Some(deployment), Some(verdict)) =
        (cx.world.get::<Deployment>(key), cx.workload("Deployment", key))
    else {
        return DiagramContent::default();
    };

    let mut sets: Vec<(&Key, &ReplicaSet)> = cx.world.owned::<Deployment, _>(key).collect();
    base::sort::by_key(&mut sets, |(key, set)| (std::cmp::Reverse(revision(set)), (*key).clone()));

    let head = head(cx, deployment, &verdict);
    let parent = head.key.clone();
    let mut items = vec![head];
    let mut dropped = Overflow::default();

    for (index, (key, set)) in sets.iter().enumerate() {
        let Some(Workload { replicas, pods, .. }) = cx.workload("ReplicaSet", key) else {
            continue;
        };
        let is_empty = replicas.desired == 0 && pods.existing() == 0;
        if is_empty && index >= SETS_MAX && !is_subject(cx.world, *set) {
            dropped.hidden += 1;
            continue;
        }

        let previous = sets.get(index + 1).map(|(_, set)| *set);
        let version = versions::label(set, &sets);
        let mut item =
            Item { parent: Some(parent.clone()), ..set_item(set, replicas, previous, version) };
        if index > 0 {
            item.handles.push(handles::roll_back(deployment, &cx.about.key, item.rank, index == 1));
        }

        let pods = pod_items(cx, (key, set), &item.key);
        items.push(item);
        items.extend(pods);
    }

    let all =
        listing("ReplicaSet", &key.namespace, &selector_text(Some(&deployment.spec.selector)));
    items.extend(dropped_item(Some(&parent), dropped, all));
    DiagramContent {
        items,
        answer: answer(cx, deployment, &verdict, &sets),
        ..DiagramContent::default()
    }
}

/// Adds to a summary that the Deployment is paused, if it is.
pub(super) fn mention_pause(deployment: &Deployment, mut answer: Answer) -> Answer {
    if deployment.spec.paused {
        let pause = t!("deployment-view-paused-effect", name = deployment.metadata.name);
        answer.why = format!("{pause} {}", answer.why).trim_end().into();
    }
    answer
}

fn head(cx: &DiagramContext<'_>, deployment: &Deployment, verdict: &Workload) -> Item {
    let key = &cx.about.key;
    let spec = &deployment.spec;
    let Replicas { desired, ready, up_to_date_ready, .. } = verdict.replicas;
    let (min_available, max_pods) = rollout_limits(deployment);
    let facts = vec![
        fact("replicas", desired.to_string()),
        fact("at least", min_available.to_string()),
        fact("at most", max_pods.to_string()),
        fact("strategy", spec.strategy.type_.as_str()),
    ];

    let container = spec.template.spec.containers.first();
    let model = Rollout {
        replicas: desired,
        min_ready: min_available as u32,
        image: container.map(|container| container.image.to_string()).unwrap_or_default(),
        has_probe: container.is_some_and(|container| container.readiness_probe.is_some()),
        is_paused: spec.paused,
        new_ready: up_to_date_ready,
        old_ready: ready - up_to_date_ready,
        selector: selector_text(Some(&spec.selector)),
        budget: describe_budgets(cx, deployment),
    };

    Item {
        model: Model::Rollout(Box::new(model)),
        state: workload_state(verdict),
        gauges: vec![gauge(ready, desired)],
        facts,
        handles: handles::of_deployment(deployment, key),
        ..of_object(deployment, key)
    }
}

/// Says what the PodDisruptionBudgets that select the Deployment's Pods allow.
fn describe_budgets(cx: &DiagramContext<'_>, deployment: &Deployment) -> String {
    let labels = &deployment.spec.template.metadata.labels;
    let budgets = cx.world.within::<PodDisruptionBudget>(&deployment.metadata.namespace);
    let mut selecting = budgets.filter(|(_, budget)| {
        Selector::of_optional(budget.spec.selector.as_deref())
            .is_ok_and(|selector| selector.matches(|key| labels.text(key)))
    });

    match (selecting.next(), selecting.next()) {
        (None, _) => String::new(),
        (Some((key, budget)), None) => {
            let count = count(budget.status.disruptions_allowed.unwrap_or(0));
            t!("deployment-view-budget", name = key.name, count)
        }
        (Some(_), Some(_)) => t!("deployment-view-budgets").into(),
    }
}

/// Returns the minimum number of ready Pods and the maximum number of Pods during a rollout.
/// `maxUnavailable` rounds down and `maxSurge` rounds up, as in the Deployment controller.
fn rollout_limits(deployment: &Deployment) -> (i64, i64) {
    let wanted = i64::from(deployment.spec.replicas.unwrap_or(1));
    let Some(rolling) = &deployment.spec.strategy.rolling_update else { return (0, wanted) };
    let scaled = |part: &Option<api::int_or_string::IntOrString>, up: bool| {
        part.as_ref().and_then(|part| part.scaled(wanted, up).ok()).unwrap_or(0)
    };
    let surge = scaled(&rolling.max_surge, true);
    let mut unavailable = scaled(&rolling.max_unavailable, false);

    // With both at zero, a rollout could make no progress.
    if surge == 0 && unavailable == 0 {
        unavailable = 1;
    }
    ((wanted - unavailable).max(0), wanted + surge)
}

/// Puts the verdict into words. A complete Deployment names its images, unless a Pod has others.
fn answer(
    cx: &DiagramContext<'_>,
    deployment: &Deployment,
    verdict: &Workload,
    sets: &[(&Key, &ReplicaSet)],
) -> Answer {
    let template = &deployment.spec.template;
    let has_images = |pod: &Pod| {
        let images = pod.spec.containers.iter().map(|container| &container.image);
        images.eq(template.spec.containers.iter().map(|container| &container.image))
    };
    let pods = sets.iter().flat_map(|(key, _)| cx.world.owned::<ReplicaSet, Pod>(key));
    let mut live = pods.map(|(_, pod)| pod).filter(|pod| PodState::of(pod).is_live());

    let mut answer = verdicts::workload(verdict);
    if verdict.state == WorkloadState::Complete && live.all(has_images) {
        let desired = verdict.replicas.desired;
        let image = images(template);
        answer.text = t!("summary-deployment-complete", desired, image);
    }
    if sets.is_empty() { mention_pause(deployment, answer) } else { answer }
}

fn gauge(ready: u32, total: u32) -> Gauge {
    let text = t!("shared-view-ratio", count = ready, total);
    Gauge { name: "ready".into(), value: ready.into(), max: total.into(), text }
}

fn revision(set: &ReplicaSet) -> i64 {
    set.metadata.annotations.get(REVISION).and_then(|text| text.parse().ok()).unwrap_or(0)
}

/// Returns a template's images as `name:tag`, without the registry and repository path.
fn images(template: &PodTemplateSpec) -> String {
    let images: Vec<&str> = template
        .spec
        .containers
        .iter()
        .filter_map(|container| container.image.as_str().rsplit('/').next())
        .collect();
    images.join(", ")
}

/// Names the fields other than images in which two templates differ.
fn changed_fields(old: &PodTemplateSpec, new: &PodTemplateSpec) -> String {
    let before = &old.spec.containers;
    let after = &new.spec.containers;
    let differs = |same: fn(&Container, &Container) -> bool| {
        before.iter().zip(after).any(|(old, new)| !same(old, new))
    };
    let fields = [
        ("containers", before.len() != after.len()),
        ("command", differs(|a, b| a.command == b.command && a.args == b.args)),
        ("env", differs(|a, b| a.env == b.env && a.env_from == b.env_from)),
        ("ports", differs(|a, b| a.ports == b.ports)),
        ("resources", differs(|a, b| a.resources == b.resources)),
        ("readinessProbe", differs(|a, b| a.readiness_probe == b.readiness_probe)),
        ("livenessProbe", differs(|a, b| a.liveness_probe == b.liveness_probe)),
        ("volumes", old.spec.volumes != new.spec.volumes),
        ("nodeSelector", old.spec.node_selector != new.spec.node_selector),
        ("annotations", old.metadata.annotations != new.metadata.annotations),
    ];
    let changed = fields.into_iter().filter(|(_, changed)| *changed).map(|(name, _)| name);
    changed.collect::<Vec<_>>().join(", ")
}

/// Returns the item for a ReplicaSet. `previous` is the revision before it.
fn set_item(
    set: &ReplicaSet,
    replicas: Replicas,
    previous: Option<&ReplicaSet>,
    version: String,
) -> Item {
    let template = &set.spec.template;
    let changed = previous.map(|previous| changed_fields(&previous.spec.template, template));
    let Replicas { desired: wanted, existing, ready, .. } = replicas;
    let status = match (wanted, existing) {
        (0, 0) => state(StatusIcon::Succeeded, t!("deployment-view-empty")),
        (0, _) => state(StatusIcon::Terminating, t!("deployment-view-scaling-down")),
        _ if ready >= wanted => {
            state(StatusIcon::Ready, t!("shared-view-ratio", count = ready, total = wanted))
        }
        _ => state(StatusIcon::NotReady, t!("shared-view-ratio", count = ready, total = wanted)),
    };

    let model = Revision {
        first_revision: versions::first_revision(set),
        version,
        images: images(template),
        changed: changed.unwrap_or_default(),
        ready,
        replicas: wanted,
        selector: selector_text(Some(&set.spec.selector)),
    };
    let mut facts =
        vec![fact("revision", revision(set).to_string()), fact("image", images(template))];
    if !model.changed.is_empty() {
        facts.push(fact(t!("deployment-view-changed"), model.changed.as_str()));
    }

    Item {
        state: status,
        rank: revision(set),
        gauges: vec![gauge(ready, wanted.max(existing))],
        facts,
        model: Model::Revision(Box::new(model)),
        ..of_object(set, &Key::of(&set.metadata))
    }
}

/// Returns the items for a ReplicaSet's Pods, including those that were deleted moments ago.
fn pod_items(cx: &DiagramContext<'_>, (key, set): (&Key, &ReplicaSet), parent: &str) -> Vec<Item> {
    let mut pods: Vec<&Pod> = cx.world.owned::<ReplicaSet, Pod>(key).map(|(_, pod)| pod).collect();
    let dropped = truncate(
        &mut pods,
        PODS_MAX,
        |pod| is_subject(cx.world, *pod),
        |pod| has_problem(pod_state(pod).mark),
    );

    let deleted = cx.world.memory.deleted_pods(cx.now, DELETED_POD_SHOWN);
    let deleted = deleted.filter(|(pod, _)| {
        let mut owners = pod.metadata.owner_references.iter();
        pod.metadata.namespace == key.namespace && owners.any(|owner| owner.name == key.name)
    });
    let deleted = deleted.map(|(pod, _)| of_deleted_pod(cx.world, pod));

    let all = pods.into_iter().map(of_pod).chain(deleted);
    let mut items: Vec<Item> = all.map(|pod| Item { parent: Some(parent.into()), ..pod }).collect();
    let table = listing("Pod", &key.namespace, &selector_text(Some(&set.spec.selector)));
    items.extend(dropped_item(Some(parent), dropped, table));
    items
}
