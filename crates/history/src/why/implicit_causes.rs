//! Causes that follow from Kubernetes semantics but that no write records. The write ledger has
//! each write's trigger, but not what else the component read or why it did nothing.

use api::apps::v1::DaemonSet;
use api::batch::v1::CronJob;
use api::core::v1::{ContainerStatus, Event, Node, Pod, PodSpec, Service, Taint};
use api::object::{Key, Kind as _, KindInfo};
use api::wire::WatchSpec;
use api::{Json, Object};
use base::Duration;
use cluster::{Command, ComponentKind, Fault};

use super::heuristics::{Next, is_or_depends_on, seen};
use super::{CauseKind, Link, RootCause, policy_probe};
use crate::field_ref::FieldRef;
use crate::records::Records;

/// The reason of the Event that a CronJob emits when it skips a run.
const SKIPPED: &str = "JobAlreadyActive";

/// Returns the implicit cause of a link's value, provided that the field still has that value.
pub(super) fn of(records: &Records<'_>, link: &Link) -> Option<Next> {
    let (place, server) = (&link.place, records.then().server());
    let object = server.get(place.kind, &place.key.namespace, &place.key.name)?;
    if place.path.of(&object.to_json()) != link.after.as_ref() {
        return None;
    }
    let steps: Vec<&str> = place.path.steps().iter().map(|step| step.name().as_str()).collect();
    let is_empty = |value: &Option<Json>| {
        value.as_ref().is_none_or(|value| value.items().is_empty() && value.fields().is_empty())
    };
    let never = is_empty(&link.before) && is_empty(&link.after);
    let service = || {
        let name = object.meta().labels.get("kubernetes.io/service-name").unwrap_or(object.name());
        let service = server.get(Service::INFO, object.namespace(), name);
        service.filter(|_| link.who.ends_with("-controller"))
    };
    let pods = || {
        let all = list(records, Pod::INFO, &place.key.namespace).into_iter();
        all.filter(|pod| is_or_depends_on(records, pod, place))
    };
    let (object, field) = match (place.kind.kind, steps.as_slice()) {
        ("Pod", ["spec", "nodeName"] | ["status", "phase"]) if awaits_scheduler(&object) => {
            return no_scheduler(records).map(Next::RootCause);
        }
        ("Pod", ["status", list, name, "restartCount"]) if link.before.is_some() => {
            (object, format!("status.{list}[{name}].lastState.terminated"))
        }
        ("Pod", ["status", rest @ ..]) => {
            let shut = match rest {
                [_, name, "state" | "lastState", "terminated", ..] => {
                    policy_probe::from_dns(records.then(), object.get()?, name)
                }
                _ => None,
            };
            shut.or_else(|| Some((object.clone(), of_pod(object.get()?, rest, link)?)))?
        }
        ("CronJob", ["status", "lastScheduleTime"]) => skipped_run_cause(records, object, link)?,
        ("Event", _) => of_event(records, object.get()?)?,
        ("EndpointSlice", ["ports", ..]) => {
            let service = service()?;
            let single = service.get::<Service>()?.spec.ports.len() == 1;
            (service, if single { "spec.ports[0].targetPort" } else { "spec.ports" }.into())
        }
        ("EndpointSlice" | "Endpoints", ["endpoints" | "subsets"]) if never => {
            (service()?, "spec.selector".into())
        }
        ("Ingress", ["status", "loadBalancer"]) if never => {
            (object, "spec.ingressClassName".into())
        }
        ("DaemonSet", ["status", "desiredNumberScheduled" | "currentNumberScheduled"]) => {
            let used: base::BTreeSet<_> =
                pods().filter_map(|pod| Some(pod.get::<Pod>()?.spec.node_name.clone())).collect();
            let mut nodes = nodes_for(records, &object.get::<DaemonSet>()?.spec.template.spec);
            nodes.retain(|(node, _)| !used.contains(node.name()));
            nodes.into_iter().find_map(|(node, taint)| Some((node, taint?)))?
        }
        ("Job", ["status", "active"]) => {
            pods().find_map(|pod| container(pod, |one| one.state.running.is_some()))?
        }
        ("Job", ["status", "failed"]) => pods().find_map(|pod| {
            container(pod, |one| {
                one.state.terminated.as_ref().is_some_and(|end| end.exit_code != 0)
            })
        })?,
        (_, ["status", "unavailableReplicas" | "readyReplicas" | "availableReplicas"]) => {
            no_scheduler(records)?;
            (pods().find(awaits_scheduler)?, "spec.nodeName".into())
        }
        _ => return None,
    };
    let (kind, key) = (object.info(), Key::of(object.meta()));
    Some(Next::FieldRef(FieldRef { kind, key, path: field.parse().ok()? }, server.revision()))
}

fn list(records: &Records<'_>, kind: &'static KindInfo, namespace: &str) -> Vec<Object> {
    let interest = WatchSpec { namespace: namespace.into(), ..WatchSpec::all(kind) };
    records.then().server().list(&interest).map(|list| list.items).unwrap_or_default()
}

/// Returns the field of a Pod's spec that explains the status field at `steps`.
fn of_pod(pod: &Pod, steps: &[&str], link: &Link) -> Option<String> {
    let word = link.after.as_ref().and_then(Json::as_str).unwrap_or_default();
    if let ["conditions", "Initialized", ..] = steps {
        let mut inits = pod.status.init_container_statuses.iter().filter(|_| word == "False");
        let runs = inits.rfind(|one| one.state.running.is_some())?;
        return Some(format!("spec.initContainers[{}]", runs.name));
    }
    let [list, name, "state" | "lastState", rest @ ..] = steps else { return None };
    let part = match (rest, word) {
        (_, "OOMKilled") => ".resources.limits.memory",
        (_, "ErrImagePull" | "ImagePullBackOff" | "InvalidImageName") => ".image",
        (["running" | "terminated"], _) => "",
        _ => return None,
    };
    Some(format!("spec.{}s[{name}]{part}", list.strip_suffix("Statuses")?))
}

/// Returns the path of the state of the Pod's first container that matches `is`.
fn container(pod: Object, is: fn(&ContainerStatus) -> bool) -> Option<(Object, String)> {
    let found = pod.get::<Pod>()?.status.container_statuses.iter().find(|one| is(one))?;
    let state = if found.state.running.is_some() { "running" } else { "terminated" };
    let field = format!("status.containerStatuses[{}].state.{state}", found.name);
    Some((pod, field))
}

/// Explains why a CronJob hasn't started another Job: it is suspended, or reported that the
/// previous Job is still active.
fn skipped_run_cause(records: &Records<'_>, cron: Object, link: &Link) -> Option<(Object, String)> {
    if cron.get::<CronJob>()?.spec.suspend == Some(true) {
        return Some((cron, "spec.suspend".into()));
    }
    let skips = |event: &Event| {
        event.reason == SKIPPED
            && event.involved_object.uid == cron.meta().uid
            && seen(event) > link.at + Duration::secs(1)
    };
    let mut events = list(records, Event::INFO, cron.namespace()).into_iter();
    Some((events.find(|event| event.get().is_some_and(skips))?, "message".into()))
}

/// Returns the field behind a Warning event whose message doesn't quote the field's value.
fn of_event(records: &Records<'_>, event: &Event) -> Option<(Object, String)> {
    let about = &event.involved_object;
    let pod = |name: &str| records.then().server().get(Pod::INFO, &about.namespace, name);
    if event.reason == "FailedScheduling" {
        let nodes = nodes_for(records, &pod(&about.name)?.get::<Pod>()?.spec).into_iter();
        // Blame a taint only if every candidate node has an untolerated one.
        let tainted: Option<Vec<_>> = nodes.map(|(node, taint)| Some((node, taint?))).collect();
        return tainted?.pop();
    }
    if event.reason == SKIPPED {
        let cron = records.then().server().get(CronJob::INFO, &about.namespace, &about.name)?;
        return Some((cron, "spec.concurrencyPolicy".into()));
    }
    let (_, lack) = event.message.split_once("missing request for ")?;
    let (container, name) = lack.split_once(" in container ")?.1.split_once(" of Pod ")?;
    Some((pod(name)?, format!("spec.containers[{container}].resources")))
}

/// Returns the nodes that match the `nodeSelector`, each with the path of an untolerated taint if
/// it has one.
fn nodes_for(records: &Records<'_>, spec: &PodSpec) -> Vec<(Object, Option<String>)> {
    let blocks = |taint: &&Taint| {
        taint.effect != "PreferNoSchedule"
            && !spec
                .tolerations
                .iter()
                .any(|toleration| api::node_fit::tolerates(toleration, taint))
    };
    let with_taint = |object: Object| {
        let node = object.get::<Node>()?;
        let has = |(key, value): (&base::Str, _)| node.metadata.labels.get(key) == Some(value);
        let taint = node.spec.taints.iter().find(blocks);
        let field = taint.map(|taint| format!("spec.taints[{}]", taint.key));
        spec.node_selector.iter().all(has).then_some((object, field))
    };
    list(records, Node::INFO, "").into_iter().filter_map(with_taint).collect()
}

/// Returns whether no scheduler has processed the Pod yet.
fn awaits_scheduler(pod: &Object) -> bool {
    pod.get::<Pod>()
        .is_some_and(|pod| pod.spec.node_name.is_empty() && pod.status.conditions.is_empty())
}

/// If no scheduler is running, returns the fault that stopped the last one.
fn no_scheduler(records: &Records<'_>) -> Option<RootCause> {
    let then = records.then();
    if then.processes().iter().any(|one| one.component == ComponentKind::Scheduler && one.running) {
        return None;
    }
    let faults = then.commands().filter_map(|(number, at, command)| match command {
        Command::Fault(
            fault @ (Fault::Unplug(ComponentKind::Scheduler, _)
            | Fault::ShutDown(ComponentKind::Scheduler, _)),
        ) if at <= then.now() => {
            Some(RootCause { act: CauseKind::Fault(number), at, said: fault.to_string() })
        }
        _ => None,
    });
    faults.max_by_key(|end| end.at)
}
