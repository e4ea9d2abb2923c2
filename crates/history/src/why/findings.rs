//! Selects the evidence that still applies to an object, and follows it to the deciding inputs.
//!
//! A component that is stopped, or that isn't responsible for an object, records nothing. Findings
//! about such inaction come from the cluster's state.

mod network;
mod objects;
mod pods;
mod process;
mod workloads;

use std::sync::Arc;

use api::Object;
use api::core::v1::Event;
use api::evidence::{Input, Topic};
use api::meta::v1::ObjectMeta;
use api::object::{Key, Kind as _, KindInfo};
use api::wire::WatchSpec;
use base::{Instant, Str};
use cluster::{Cluster, Command, ComponentKind, EvidenceRecord, Fault};
use i18n::t;

use super::{Link, Observation};
use crate::field_ref::FieldRef;

/// The reason of the finding that finalizers hold up a deletion.
pub(super) const FINALIZERS: &str = "FinalizersPending";
/// Maximum number of objects that a chain of findings passes through.
const DEPTH_MAX: usize = 6;
/// Maximum depth of owner references to follow.
const OWNERS_MAX: usize = 4;

/// A decision that explains an object's current state.
#[derive(Clone, Debug)]
pub(super) struct Finding {
    /// Where the outcome shows.
    pub place: FieldRef,
    /// The metadata of that object, which may no longer exist.
    pub subject: Option<Arc<ObjectMeta>>,
    pub observation: Observation,
    pub at: Instant,
    pub revision: i64,
    /// The inputs that decided the outcome, most important first.
    pub inputs: Vec<FieldRef>,
    /// Other inputs that it may depend on.
    pub suspects: Vec<FieldRef>,
    /// The numbers and times of the faults that decided it, newest first.
    pub faults: Vec<(u32, Instant)>,
    /// Another object's state that the outcome follows from.
    pub follows: Option<FieldRef>,
}

/// Returns the findings behind a field, from the symptom to the deepest one. Empty if the object has
/// no problem that bears on the field.
pub(super) fn of(cluster: &Cluster, place: &FieldRef) -> Vec<Finding> {
    let (mut found, mut seen) = (Vec::<Finding>::new(), vec![place.clone()]);
    while let Some(place) = seen.last().filter(|_| seen.len() <= DEPTH_MAX) {
        let mut direct = of_object(cluster, place);
        direct.retain(|new| {
            !found.iter().any(|old| old.place == new.place && old.observation == new.observation)
        });
        let Some(last) = direct.last() else { break };
        let next = last
            .follows
            .as_ref()
            .or(last.inputs.first().filter(|input| is_derived(input)))
            .cloned();
        found.extend(direct);
        let Some(next) = next.filter(|next| !seen.contains(next)) else { break };
        seen.push(next);
    }
    found
}

/// Returns whether a component maintains a field, so that there may be findings behind it.
pub(super) fn is_derived(place: &FieldRef) -> bool {
    let is_system_taint = |step: &crate::Step| step.name().starts_with("node.kubernetes.io/");
    place.path.is_status()
        || place.path.has("taints") && place.path.steps().iter().any(is_system_taint)
}

fn of_object(cluster: &Cluster, place: &FieldRef) -> Vec<Finding> {
    let Some(object) = place.get(cluster) else {
        let is_it = |record: &&EvidenceRecord| {
            place.is_of(record.evidence.kind, &Key::of(&record.evidence.subject))
        };
        let gone = |record: &&EvidenceRecord| {
            matches!(record.evidence.topic, Topic::Removal | Topic::Admission)
        };
        let record = cluster.evidence().filter(gone).filter(is_it).max_by_key(|record| record.at);
        return Vec::from_iter(record.map(|record| objects::refusal(cluster, record)));
    };
    if let Some(finding) = objects::deletion(cluster, &object, &place.path) {
        return vec![finding];
    }
    let is_observed = place.path.is_empty() || is_derived(place);
    match place.kind.kind {
        "Pod"
            if is_observed || place.path.has("nodeName") || place.path.has("deletionTimestamp") =>
        {
            pods::of(cluster, &object, &place.path)
        }
        "Endpoints" | "EndpointSlice" if !place.path.has("metadata") => {
            network::of_endpoints(cluster, &object)
        }
        _ if place.path.to_string() == "spec.replicas" => {
            Vec::from_iter(workloads::autoscaled(cluster, &object))
        }
        _ if !is_observed => Vec::new(),
        "Deployment"
        | "ReplicaSet"
        | "ReplicationController"
        | "StatefulSet"
        | "DaemonSet"
        | "Job"
        | "CronJob" => workloads::of(cluster, &object, &place.path),
        "Service" => network::of_service(cluster, &object, &place.path),
        "Ingress" => network::of_ingress(cluster, &object),
        _ => objects::of(cluster, &object, &place.path),
    }
}

impl Finding {
    /// Creates a finding from a component's record. `path` is where the outcome shows.
    fn recorded(record: &EvidenceRecord, path: &str) -> Finding {
        let evidence = &record.evidence;
        let place = |input: &Input| {
            FieldRef::named(input.kind, &input.key.namespace, &input.key.name, &input.field)
        };
        let (reason, message) = (evidence.reason.clone(), evidence.message.clone());
        Finding {
            place: place(&evidence.own(path)),
            subject: Some(evidence.subject.clone()),
            observation: Observation { by: record.actor.clone(), reason, message },
            at: record.at,
            revision: record.revision,
            inputs: evidence.inputs.iter().map(place).collect(),
            suspects: evidence.suspects.iter().map(place).collect(),
            faults: Vec::new(),
            follows: None,
        }
    }

    /// Creates a finding from the cluster's current state. `by` is the component that waits.
    fn observed(
        cluster: &Cluster,
        place: FieldRef,
        by: &str,
        reason: &str,
        message: &str,
    ) -> Finding {
        Finding {
            place,
            subject: None,
            observation: Observation {
                by: by.into(),
                reason: reason.into(),
                message: message.into(),
            },
            at: cluster.now(),
            revision: cluster.server().revision(),
            inputs: Vec::new(),
            suspects: Vec::new(),
            faults: Vec::new(),
            follows: None,
        }
    }

    /// Adds a field of the finding's own object as a deciding input.
    fn because(mut self, path: &str) -> Finding {
        self.inputs.push(self.place.at(path.parse().unwrap_or_default()));
        self
    }

    /// Turns the deciding inputs into suspects, because a deeper finding explains this one.
    fn superseded(mut self) -> Finding {
        self.suspects.append(&mut self.inputs);
        self
    }

    /// Returns the link that shows this finding. A refused object has no name, so its controller
    /// stands in for it.
    pub fn link(&self, cluster: &Cluster) -> Link {
        let unnamed = self.subject.as_ref().filter(|meta| meta.name.is_empty());
        let place = match unnamed.and_then(|meta| controller(meta)) {
            Some((kind, key)) => FieldRef::named(kind, &key.namespace, &key.name, "status"),
            None => self.place.clone(),
        };
        let value = place.get(cluster).and_then(|object| place.path.of(&object.to_json()).cloned());
        Link {
            after: value.filter(|value| value.as_array().is_none() && !value.is_object()),
            place,
            at: self.at,
            revision: self.revision,
            before: None,
            who: self.observation.by.clone(),
            verb: "decide",
            evidence: Some(self.observation.clone()),
            end: None,
        }
    }
}

/// Returns the latest record about an object on a topic, and about `container` unless that is empty.
fn latest<'a>(
    cluster: &'a Cluster,
    object: &Object,
    topic: Topic,
    container: &str,
) -> Option<&'a EvidenceRecord> {
    let is_it = |record: &&EvidenceRecord| {
        let evidence = &record.evidence;
        evidence.topic == topic
            && evidence.subject.uid == object.meta().uid
            && (container.is_empty() || evidence.container == container)
    };
    cluster.evidence().filter(is_it).max_by_key(|record| record.at)
}

/// Returns the latest Warning event about an object, as a finding without inputs.
fn warning(cluster: &Cluster, object: &Object) -> Option<Finding> {
    let events = list(cluster, Event::INFO, object.namespace());
    let events = events.iter().filter_map(|event| event.get::<Event>());
    let ours = events
        .filter(|event| event.type_ == "Warning" && event.involved_object.uid == object.meta().uid);
    let event = ours.max_by_key(|event| event.last_timestamp)?;
    Some(Finding::observed(
        cluster,
        FieldRef::of(object, "status"),
        &event.source.component,
        &event.reason,
        &event.message,
    ))
}

/// Returns a finding if no process of a control plane component is running.
fn stopped(cluster: &Cluster, place: FieldRef, component: ComponentKind) -> Option<Finding> {
    if cluster.processes().iter().any(|process| process.component == component && process.running) {
        return None;
    }
    let name = component.as_str();
    let mut finding = Finding::observed(
        cluster,
        place,
        name,
        "NotRunning",
        &t!("finding-component-stopped", name),
    );
    finding.faults = faults(
        cluster,
        &|fault| matches!(fault, Fault::Unplug(part, _) | Fault::ShutDown(part, _) if *part == component),
    );
    Some(finding)
}

/// Returns the numbers and times of the past faults that `wanted` accepts, newest first.
fn faults(cluster: &Cluster, wanted: &dyn Fn(&Fault) -> bool) -> Vec<(u32, Instant)> {
    let past = cluster.commands().filter(|(_, at, command)| {
        *at <= cluster.now() && matches!(command, Command::Fault(fault) if wanted(fault))
    });
    let mut past: Vec<_> = past.map(|(number, at, _)| (number, at)).collect();
    base::sort::by_key(&mut past, |(_, at)| std::cmp::Reverse(*at));
    past
}

/// Returns the name of the node or Pod that a fault breaks.
pub(super) fn fault_target(fault: &Fault) -> Option<&str> {
    match fault {
        Fault::NodeOff(name)
        | Fault::CutLink(name)
        | Fault::StopMachine(name)
        | Fault::TerminateMachine(name)
        | Fault::Unplug(_, name)
        | Fault::ShutDown(_, name)
        | Fault::Crash { pod: name, .. } => Some(name),
        _ => None,
    }
}

/// Lists the objects of a kind in a namespace, or in all if it is empty.
pub(super) fn list(cluster: &Cluster, kind: &'static KindInfo, namespace: &str) -> Vec<Object> {
    let interest = WatchSpec { namespace: namespace.into(), ..WatchSpec::all(kind) };
    cluster.server().list(&interest).map(|list| list.items).unwrap_or_default()
}

/// Returns an object's controller, from its owner references.
pub(super) fn controller(meta: &ObjectMeta) -> Option<(&'static KindInfo, Key)> {
    let owner = meta.owner_references.iter().find(|owner| owner.controller == Some(true))?;
    let kind = KindInfo::find(&owner.api_version, &owner.kind)?;
    let namespace = if kind.namespaced { meta.namespace.clone() } else { Str::new() };
    Some((kind, Key::new(namespace, owner.name.clone())))
}

/// Returns an object, then its controller, then that one's controller and so on.
fn lineage(cluster: &Cluster, object: Object) -> impl Iterator<Item = Object> {
    let above = |object: &Object| {
        let (kind, key) = controller(object.meta())?;
        cluster.server().get(kind, &key.namespace, &key.name)
    };
    std::iter::successors(Some(object), above).take(OWNERS_MAX)
}

/// Returns the last of an object's controllers, or the object itself if it has none.
pub(super) fn top_controller(cluster: &Cluster, object: Object) -> Object {
    lineage(cluster, object.clone()).last().unwrap_or(object)
}

/// Returns whether `object` is the referenced object or one of its dependents.
pub(super) fn is_or_depends_on(cluster: &Cluster, object: &Object, place: &FieldRef) -> bool {
    lineage(cluster, object.clone())
        .any(|object| place.is_of(object.info(), &Key::of(object.meta())))
}
