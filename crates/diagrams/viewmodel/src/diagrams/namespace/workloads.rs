//! Groups the Pods of a namespace by workload.

use api::Resource;
use api::apps::v1::Deployment;
use api::batch::v1::{CronJob, Job};
use api::core::v1::Pod;
use api::object::Key;
use base::{BTreeMap, Str};
use diagnosis::verdict::{self, Replicas, WorkloadState};
use i18n::t;
use protocol::model::namespace::WorkloadCard;
use protocol::{Item, Kind, Model, StatusIcon};

use crate::diagrams::application::workloads::template;
use crate::diagrams::bounded::{is_subject, keep_pods, none_of};
use crate::diagrams::{DiagramContext, Subject};
use crate::item::{fact, of_deleted_pod, of_object, of_pod, pairs, plain, state, workload_name};
use crate::memory::DELETED_POD_SHOWN;
use crate::messages;
use crate::status::{is_failing, pod_problem, workload_state};
use crate::world::World;

/// A workload with its Pods, or the Pods that belong to no workload.
pub struct Workload<'a> {
    /// The item, which has the status of the worst Pod if any has a problem.
    pub item: Item,
    /// The item's model.
    pub card: WorkloadCard,
    /// All its Pods.
    pub pods: Vec<&'a Pod>,
    /// The number of its Pods that are failing, unschedulable, or running but not ready.
    pub troubled_pods: usize,
    /// The items of its Pods that were deleted moments ago.
    deleted: Vec<Item>,
    /// The labels of the Pod template.
    labels: Option<&'a api::Map<Str>>,
}

impl<'a> Workload<'a> {
    fn of(key: &Key, object: &dyn Resource, labels: Option<&'a api::Map<Str>>) -> Self {
        let kind = object.info().kind.into();
        let omitted = none_of("Pod", &key.namespace);
        let mut card = WorkloadCard { kind, omitted, ..WorkloadCard::default() };
        if let Some(labels) = labels {
            card.omitted.listing.selector = pairs(labels.iter()).replace(", ", ",");
        }
        Workload {
            item: of_object(object, key),
            card,
            pods: Vec::new(),
            troubled_pods: 0,
            deleted: Vec::new(),
            labels,
        }
    }

    /// Puts the verdict on the card.
    fn with_verdict(mut self, verdict: &verdict::Workload) -> Self {
        let Replicas { ready, desired, existing, .. } = verdict.replicas;
        self.card.readiness = t!("namespace-view-ready", ready, desired);
        self.item.facts.push(fact("Pods", self.card.readiness.as_str()));

        let badge = workload_state(verdict);
        self.item.facts.push(fact("status", badge.word.as_str()));
        if let WorkloadState::Rejected { .. } = verdict.state {
            // A rollout's extra Pod can be rejected while all desired ones exist.
            let count = desired.saturating_sub(existing).max(1);
            self.item.state = state(badge.mark, t!("namespace-view-rejected-pods", count));
            self.item.state.note = "ReplicaFailure".into();
            self.card.rejected = count;
            self.card.exceeds_quota = verdict.subject.get().is_some_and(exceeds_quota);
        }
        self
    }

    fn add(&mut self, pod: &'a Pod) {
        self.pods.push(pod);
        let Some(mut problem) = pod_problem(pod) else { return };
        self.troubled_pods += 1;
        if problem.mark == StatusIcon::NotReady {
            problem.word = std::mem::take(&mut problem.note);
        }
        if !is_failing(self.item.state.mark) {
            self.item.state = problem;
        }
    }

    /// Returns whether a Service's selector matches the workload's Pods.
    pub fn is_selected_by(&self, service: &api::core::v1::Service) -> bool {
        self.labels.is_some_and(|labels| service.selects(labels))
    }

    /// Returns whether the workload or one of its Pods is the page's subject.
    pub fn has_subject(&self, world: &World) -> bool {
        world.is_subject(&self.item.key) || self.pods.iter().any(|pod| is_subject(world, *pod))
    }

    /// Returns the workload's item, then those of at most `most` Pods.
    pub fn into_items(mut self, world: &World, most: usize) -> Vec<Item> {
        keep_pods(world, &mut self.pods, most, &mut self.card.omitted);
        let parent = Some(self.item.key.clone());
        let mut items = vec![Item { model: Model::WorkloadCard(self.card), ..self.item }];
        let pods = self.pods.into_iter().map(of_pod).chain(self.deleted);
        items.extend(pods.map(|pod| Item { parent: parent.clone(), ..pod }));
        items
    }
}

/// Returns whether a ResourceQuota is why the API server rejects a Deployment's new Pods.
fn exceeds_quota(deployment: &Deployment) -> bool {
    let failure = deployment.true_condition("ReplicaFailure");
    failure.is_some_and(|failure| messages::exceeds_quota(&failure.message))
}

/// Returns all workloads in a namespace. Every Pod is in exactly one of them.
pub fn all<'a>(cx: &DiagramContext<'a>, name: &Str) -> Vec<Workload<'a>> {
    let world = cx.world;
    let mut workloads = without_pods(cx, name);
    let index: BTreeMap<(String, String), usize> = workloads
        .iter()
        .enumerate()
        .map(|(position, workload)| {
            ((workload.card.kind.clone(), workload.item.name.clone()), position)
        })
        .collect();

    let mut others = Workload {
        item: plain("sum/Pod", Kind::Cell, t!("namespace-view-other-pods")),
        card: WorkloadCard { omitted: none_of("Pod", name), ..WorkloadCard::default() },
        pods: Vec::new(),
        troubled_pods: 0,
        deleted: Vec::new(),
        labels: None,
    };

    // Pods are sorted by name, so most have the same owner as the one before.
    let mut last = None;
    for (key, pod) in world.within::<Pod>(name) {
        let owners = &pod.metadata.owner_references;
        let position = match last {
            Some((previous, position)) if previous == owners => position,
            _ => world.controller(&Subject { kind: "Pod", key: key.clone() }).and_then(|owner| {
                let top = world.controller(&owner).unwrap_or(owner);
                index.get(&(top.kind.to_owned(), top.key.name.to_string())).copied()
            }),
        };
        last = Some((owners, position));
        position.map_or(&mut others, |position| &mut workloads[position]).add(pod);
    }

    if !others.pods.is_empty() {
        workloads.push(others);
    }
    workloads
}

/// Gives each workload of the diagram's namespace its Pods that were deleted moments ago.
pub fn add_deleted_pods(cx: &DiagramContext<'_>, workloads: &mut [Workload<'_>]) {
    let deleted = cx.world.memory.deleted_pods(cx.now, DELETED_POD_SHOWN);
    for (pod, _) in deleted.filter(|(pod, _)| pod.metadata.namespace == cx.about.key.name) {
        let name = workload_name(pod);
        if let Some(workload) = workloads.iter_mut().find(|workload| workload.item.name == name) {
            workload.deleted.push(of_deleted_pod(cx.world, pod));
        }
    }
}

fn without_pods<'a>(cx: &DiagramContext<'a>, name: &Str) -> Vec<Workload<'a>> {
    let world = cx.world;
    let mut all = Vec::new();
    for kind in ["Deployment", "StatefulSet", "DaemonSet"] {
        for (key, object) in world.all_of(kind).filter(|(key, _)| key.namespace == *name) {
            let Some(verdict) = verdict::Workload::of(world, object, cx.now) else { continue };
            let labels = template(object).map(|(template, _)| &template.metadata.labels);
            all.push(Workload::of(key, object.resource(), labels).with_verdict(&verdict));
        }
    }

    all.extend(
        world.within::<CronJob>(name).map(|(key, cron_job)| Workload::of(key, cron_job, None)),
    );
    let is_standalone = |key: &Key| {
        let owner = world.controller(&Subject { kind: "Job", key: key.clone() });
        owner.is_none_or(|owner| owner.kind != "CronJob")
    };
    let jobs = world.within::<Job>(name).filter(|(key, _)| is_standalone(key));
    all.extend(
        jobs.map(|(key, job)| Workload::of(key, job, Some(&job.spec.template.metadata.labels))),
    );
    all
}
