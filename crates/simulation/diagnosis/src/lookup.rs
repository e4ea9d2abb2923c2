//! Reads objects, owners, evidence and injected faults from a cluster.

use api::core::v1::{Event, Node, Pod};
use api::evidence::{Evidence, Topic};
use api::meta::v1::ObjectMeta;
use api::object::{Key, Kind, KindInfo};
use api::selector::Selector;
use api::time::Time;
use api::wire::WatchSpec;
use api::{Json, Object};
use base::{Duration, Instant, Str};
use cluster::{Cluster, Command, ComponentKind, EvidenceRecord, Fault};
use i18n::t;

use crate::rules::containers::ContainerRef;
use crate::{Cause, FieldRef, Finding, NodeFault, Path};

/// The maximum depth of owner references to follow.
const OWNERS_MAX: usize = 4;
/// How long a Warning still describes its object. Controllers repeat theirs at least this often.
const WARNING_LASTS: Duration = Duration::mins(20);

/// Returns the object of a kind with this key.
pub(crate) fn get<K: Kind>(cluster: &Cluster, key: &Key) -> Option<Object> {
    cluster.server().get(K::INFO, &key.namespace, &key.name)
}

/// Lists the objects of a kind in a namespace, or in all if it is empty.
pub fn list(cluster: &Cluster, kind: &'static KindInfo, namespace: &str) -> Vec<Object> {
    select(cluster, kind, namespace, Selector::default())
}

/// Like [`list`], for the objects with matching labels.
pub(crate) fn select(
    cluster: &Cluster,
    kind: &'static KindInfo,
    namespace: &str,
    labels: Selector,
) -> Vec<Object> {
    let interest = WatchSpec { namespace: namespace.into(), labels, ..WatchSpec::all(kind) };
    cluster.server().list(&interest).map(|list| list.items).unwrap_or_default()
}

/// Returns an object's controller, from its owner references.
pub fn controller(meta: &ObjectMeta) -> Option<(&'static KindInfo, Key)> {
    let owner = meta.controller()?;
    let kind = KindInfo::find(&owner.api_version, &owner.kind)?;
    let namespace = if kind.namespaced { meta.namespace.clone() } else { Str::new() };
    Some((kind, Key::new(namespace, owner.name.clone())))
}

/// Returns the object that controls another. A node doesn't count for its static Pods.
pub(crate) fn owner(cluster: &Cluster, meta: &ObjectMeta) -> Option<Object> {
    let (kind, key) = controller(meta).filter(|(kind, _)| kind.kind != "Node")?;
    cluster.server().get(kind, &key.namespace, &key.name)
}

/// Returns an object, then its controller, then that one's controller and so on.
fn lineage(cluster: &Cluster, object: Object) -> impl Iterator<Item = Object> {
    std::iter::successors(Some(object), |object| owner(cluster, object.meta())).take(OWNERS_MAX)
}

/// Returns the object that a user edits to change this one: the Deployment of a Pod, the CronJob
/// of a Job, or else the object itself.
pub fn top_controller(cluster: &Cluster, object: Object) -> Object {
    lineage(cluster, object.clone()).last().unwrap_or(object)
}

/// Refers to an object's [`top_controller`].
pub(crate) fn workload_of(cluster: &Cluster, object: &Object) -> FieldRef {
    FieldRef::of(&top_controller(cluster, object.clone()), "")
}

/// Returns whether `object` is the referenced object or one of its dependents.
pub fn is_or_depends_on(cluster: &Cluster, object: &Object, place: &FieldRef) -> bool {
    lineage(cluster, object.clone())
        .any(|object| place.is_of(object.info(), &Key::of(object.meta())))
}

/// Returns the value at a path such as `spec.replicas`.
pub(crate) fn value<'a>(document: &'a Json, path: &str) -> Option<&'a Json> {
    path.parse::<Path>().ok()?.of(document)
}

/// Returns the string at a path, or an empty one.
pub(crate) fn text<'a>(document: &'a Json, path: &str) -> &'a str {
    value(document, path).and_then(Json::as_str).unwrap_or_default()
}

/// Returns the items of the list at a path.
pub(crate) fn items<'a>(document: &'a Json, path: &str) -> &'a [Json] {
    value(document, path).map_or(&[], Json::items)
}

/// Returns the number at a path, or 0.
pub(crate) fn number(document: &Json, path: &str) -> i64 {
    value(document, path).and_then(Json::as_i64).unwrap_or(0)
}

/// Returns whether a Pod's Ready condition is true.
#[deprecated(note = "use `Pod::is_ready`")]
pub fn is_ready(pod: &Pod) -> bool {
    pod.is_ready()
}

/// Returns whether an object's own status says that it has reached its desired state.
#[deprecated(
    note = "use `verdict::is_settled`, which counts the Pods instead of trusting a status"
)]
pub fn is_settled(object: &Object) -> bool {
    let document = object.to_json();
    match object.info().kind {
        _ if object.meta().deletion_timestamp.is_some() => false,
        "Pod" => {
            object.get::<Pod>().is_some_and(|pod| pod.is_ready() || pod.status.phase == "Succeeded")
        }
        "Deployment" | "StatefulSet" | "ReplicaSet" | "DaemonSet" => {
            crate::verdict::Workload::reported_complete(object).is_some()
        }
        "Job" => {
            number(&document, "status.ready") > 0
                || text(&document, "status.conditions[Complete].status") == "True"
        }
        "PersistentVolumeClaim" => text(&document, "status.phase") == "Bound",
        _ => true,
    }
}

/// Returns whether a Pod has running containers, none of which listens on a TCP port.
pub fn is_closed(cluster: &Cluster, pod: &Pod, port: u16) -> bool {
    cluster.kubelet(&pod.spec.node_name).is_some_and(|it| it.is_closed(&pod.metadata.uid, port))
}

/// Returns the first declared port on which a running Pod listens, or else the only one that its
/// only container has opened.
pub(crate) fn open_port(cluster: &Cluster, pod: &Pod) -> Option<u16> {
    // Port 0 is closed exactly while the Pod's ports are known.
    is_closed(cluster, pod, 0).then_some(())?;

    let declared = pod.spec.containers.iter().flat_map(|container| &container.ports);
    let mut declared = declared.filter_map(|port| u16::try_from(port.container_port).ok());
    declared.find(|port| !is_closed(cluster, pod, *port)).or_else(|| {
        let server = ContainerRef::only(pod)?.server(cluster)?;
        let [(port, _)] = server.ports[..] else { return None };
        let is_known = !server.is_stand_in && server.loopback.is_empty();
        (is_known && !is_closed(cluster, pod, port)).then_some(port)
    })
}

/// Returns whether a namespace belongs to add-ons, which are simulated outside of their containers.
pub(crate) fn is_addon(namespace: &str) -> bool {
    namespace.starts_with("kube-") || namespace == "ingress-nginx"
}

/// Returns whether a path is a directory, or lies inside it.
pub(crate) fn is_within(path: &str, directory: &str) -> bool {
    let rest = path.strip_prefix(directory.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Returns whether Orrery guessed at a Pod's behavior.
pub(crate) fn has_assumption(cluster: &Cluster, pod: &Object) -> bool {
    cluster.server().assumptions_of(pod).iter().any(|assumption| !assumption.lists_unread())
}

/// Returns how a node is down, or `None` if it works.
pub(crate) fn node_fault(cluster: &Cluster, name: &str) -> Option<NodeFault> {
    match cluster.process(ComponentKind::Kubelet, name) {
        Some(_) if !cluster.has_power(name) => Some(NodeFault::PoweredOff),
        Some(kubelet) if kubelet.is_disconnected() => Some(NodeFault::Partitioned),
        Some(kubelet) if !kubelet.running => Some(NodeFault::KubeletStopped),
        _ => {
            let node = cluster.server().get(Node::INFO, "", name);
            (!node.is_some_and(|node| node.get().is_some_and(Node::is_ready)))
                .then_some(NodeFault::NotReady)
        }
    }
}

/// Returns whether a node has just registered, and has never been ready.
pub fn is_joining(node: &Node) -> bool {
    let unready = node.ready_condition().filter(|ready| ready.status == "False");
    let changed = unready.and_then(|it| it.last_transition_time).map(|time| time.instant());
    changed.is_some_and(|at| at.since(instant(node.metadata.creation_timestamp)).as_secs() <= 1)
}

/// Returns the latest record about an object on a topic, and about `container` unless that is empty.
pub fn latest<'a>(
    cluster: &'a Cluster,
    object: &Object,
    topic: Topic,
    container: &str,
) -> Option<&'a EvidenceRecord> {
    latest_where(cluster, &|evidence| {
        evidence.topic == topic
            && evidence.subject.uid == object.meta().uid
            && (container.is_empty() || evidence.container == container)
    })
}

/// Returns the latest record that `wanted` accepts.
pub(crate) fn latest_where<'a>(
    cluster: &'a Cluster,
    wanted: &dyn Fn(&Evidence) -> bool,
) -> Option<&'a EvidenceRecord> {
    cluster.evidence().filter(|record| wanted(&record.evidence)).max_by_key(|record| record.at)
}

/// Iterates over the Warnings among Events. An assumption says nothing about its object's health.
pub(crate) fn warnings(events: &[Object]) -> impl Iterator<Item = &Event> {
    let events = events.iter().filter_map(Object::get::<Event>);
    events.filter(|event| event.type_ == "Warning" && event.reason != "SimulationAssumption")
}

/// Returns the latest recent Warning about an object, as a finding without inputs.
pub(crate) fn warning(cluster: &Cluster, object: &Object) -> Option<Finding> {
    let events = list(cluster, Event::INFO, object.namespace());
    let recent = warnings(&events).filter(|event| {
        event.involved_object.uid == object.meta().uid
            && event.last_timestamp.is_none_or(|at| cluster.now() - at.instant() < WARNING_LASTS)
    });
    let event = recent.max_by_key(|event| event.last_timestamp)?;

    let place = FieldRef::of(object, "status");
    let cause = Cause::Reported(event.message.clone());
    let mut seen = Finding::observed(cluster, place, &event.source.component, &event.reason, cause);
    seen.observation.is_reported = true;
    Some(seen)
}

/// Returns a finding if a control plane component doesn't work.
pub(crate) fn stopped(
    cluster: &Cluster,
    place: FieldRef,
    component: ComponentKind,
) -> Option<Finding> {
    if cluster.is_working(component) {
        return None;
    }

    let name =
        if matches!(component, ComponentKind::Etcd(_)) { "etcd" } else { component.as_str() };
    let sentence = match component {
        ComponentKind::Etcd(_) if cluster.is_etcd_stopped() => t!("problem-etcd-stopped").into(),
        ComponentKind::Etcd(_) => t!("health-no-quorum").into(),
        ComponentKind::Scheduler => t!("why-scheduling-scheduler-off").into(),
        ComponentKind::ControllerManager => t!("why-workload-controller-manager-off").into(),
        _ => t!("finding-component-stopped", name),
    };
    let cause = Cause::Described(sentence);
    let mut finding = Finding::observed(cluster, place, name, "NotRunning", cause);
    finding.faults = faults(cluster, &|fault| cluster.can_stop(fault, component));
    finding.quote(cluster.static_pod_error(component).filter(|_| finding.faults.is_empty()));
    Some(finding)
}

/// Returns when an object was last written, or its creation time if that is no longer known.
pub(crate) fn written(cluster: &Cluster, meta: &ObjectMeta) -> Instant {
    let write = meta.resource_version.parse().ok().and_then(|it| cluster.server().cause_of(it));
    write.map_or(instant(meta.creation_timestamp), |write| write.time)
}

/// Returns the time of an optional timestamp, or the start of the run.
pub(crate) fn instant(time: Option<Time>) -> Instant {
    time.map_or(Instant::START, |time| time.instant())
}

/// Returns the numbers and times of the past faults that `wanted` accepts, newest first.
pub(crate) fn faults(cluster: &Cluster, wanted: &dyn Fn(&Fault) -> bool) -> Vec<(u32, Instant)> {
    let past = cluster.commands().filter(|(_, at, command)| {
        *at <= cluster.now() && matches!(command, Command::Fault(fault) if wanted(fault))
    });
    let mut past: Vec<_> = past.map(|(number, at, _)| (number, at)).collect();
    base::sort::by_key(&mut past, |(_, at)| std::cmp::Reverse(*at));
    past
}

/// Returns the name of the node or Pod that a fault breaks.
pub fn fault_target(fault: &Fault) -> Option<&str> {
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
