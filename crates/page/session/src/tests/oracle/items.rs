//! Checks each drawn object's badge and counts, which are also its text for screen readers.

use api::apps::v1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use api::batch::v1::Job;
use api::core::v1::{Pod, Service};
use cluster::Cluster;
use protocol::model::application::{MapItem, Readiness};
use protocol::{Item, Kind, Model, StatusIcon};

use super::api_objects::{Api, ApiObject};
use super::claim::{Check, ensure};
use super::messages::Text;

/// An item, and the object that it shows.
pub struct Drawn<'a> {
    pub api: &'a Api,
    pub cluster: &'a Cluster,
    pub item: &'a Item,
    pub object: &'a ApiObject,
}

type ItemCheck = fn(&Drawn<'_>) -> Check;

/// The name of each check, the kinds that it applies to, and the check.
pub const CHECKS: &[(&str, &[&str], ItemCheck)] = &[
    ("badge of a Pod", &["pod"], pod),
    ("badge of a node", &["node"], node),
    ("badge of a workload", WORKLOADS, workload),
    ("ready Pods of a workload", WORKLOADS, ready_pods),
    ("badge of a Job", &["job"], job),
    ("badge of a Service", &["service"], service),
    ("badge of a volume", &["persistentvolumeclaim", "persistentvolume"], volume),
];

const WORKLOADS: &[&str] = &["deployment", "replicaset", "statefulset", "daemonset"];

/// Checks what holds for every kind.
pub fn identity(Drawn { item, object, .. }: &Drawn<'_>) -> Check {
    let spoken = Text::parse(&item.spoken).english;
    ensure(
        spoken.contains(&object.name) || object.is_system(),
        format_args!("it is read aloud as {spoken}"),
    )?;
    ensure(!matches!(item.model, Model::Absent | Model::DeletedPod), "it exists")?;
    ensure(!item.is_terminating || object.is_terminating(), "it isn't being deleted")
}

fn pod(&Drawn { cluster, item, object: pod, .. }: &Drawn<'_>) -> Check {
    if item.kind != Kind::Pod {
        return Ok(());
    }
    let (spec, status) = (&pod.typed::<Pod>().spec, pod.status());
    let has_power = spec.node_name.is_empty() || cluster.has_power(&spec.node_name);

    let is_true = match item.state.mark {
        StatusIcon::Ready => pod.is_ready() && has_power,
        StatusIcon::Off => !has_power,
        StatusIcon::Succeeded => status == "Completed",
        StatusIcon::Terminating => pod.is_terminating(),
        StatusIcon::Pending => spec.node_name.is_empty(),
        StatusIcon::Failed => pod.has_finished() || !pod.is_ready(),
        StatusIcon::NotReady | StatusIcon::Creating | StatusIcon::CrashLoop => !pod.is_ready(),
        StatusIcon::Unknown | StatusIcon::Plain => true,
    };
    ensure(is_true, format_args!("it is {status}, and ready is {}", pod.is_ready()))?;

    // A word of Orrery's own says something else than the STATUS column does.
    let word = Text::parse(&item.state.word);
    let is_own = !word.messages.is_empty() || word.english.is_empty();
    let is_true = word.english == status
        || word.english == "Ready" && pod.is_ready()
        || word.english == "Terminating" && pod.is_terminating();
    ensure(is_own || is_true, format_args!("kubectl prints {status}"))
}

fn node(&Drawn { cluster, item, object: node, .. }: &Drawn<'_>) -> Check {
    let (word, status) = (&item.state.word, node.status());
    let is_status = word.starts_with("Ready") || word.starts_with("NotReady");
    ensure(!is_status || word == status, format_args!("kubectl prints {status}"))?;

    match item.state.mark {
        StatusIcon::Ready => {
            ensure(cluster.has_power(&node.name), "it has no power")?;
            ensure(status.starts_with("Ready"), format_args!("it is {status}"))
        }
        StatusIcon::Off => ensure(!cluster.has_power(&node.name), "it has power"),
        _ => Ok(()),
    }
}

fn is_observed(workload: &ApiObject) -> bool {
    let observed = match workload.kind {
        "deployment" => workload.typed::<Deployment>().status.observed_generation,
        "replicaset" => workload.typed::<ReplicaSet>().status.observed_generation,
        "statefulset" => workload.typed::<StatefulSet>().status.observed_generation,
        _ => workload.typed::<DaemonSet>().status.observed_generation,
    };
    observed >= workload.object.meta().generation
}

fn workload(&Drawn { api, item, object: workload, .. }: &Drawn<'_>) -> Check {
    let pods = api.pods_of(workload);
    let live = pods.iter().filter(|pod| pod.is_active()).count();
    let ready = pods.iter().filter(|pod| pod.is_ready()).count();
    let desired = workload.desired().unwrap_or(live);
    let counts = format_args!("{ready} of its {live} Pods are ready, and {desired} are desired");

    if item.state.mark == StatusIcon::Ready {
        // A peer of a NetworkPolicy has the status of the Pod that its connections are tried with.
        let needed = if matches!(item.model, Model::Peer(_)) { 1 } else { desired };
        ensure(ready >= needed, counts)?;
    }
    match Text::parse(&item.state.word).id() {
        Some("object-status-complete") => {
            ensure(is_observed(workload), "its controller hasn't seen the spec")?;
            ensure(ready == desired && live == desired, counts)
        }
        Some("object-status-not-all-ready") => ensure(ready < desired.max(live), counts),
        Some("object-status-not-available" | "object-status-not-reported") => {
            ensure(ready == desired && live == desired, counts)
        }
        Some("object-status-too-many") => {
            ensure(live > desired || workload.kind == "daemonset", counts)
        }
        Some("object-status-not-observed") => ensure(!is_observed(workload), "it was observed"),
        Some("object-status-paused") => {
            ensure(workload.typed::<Deployment>().spec.paused, "it isn't paused")
        }
        _ => Ok(()),
    }
}

/// Every diagram has to count the Pods that exist, so that they agree with each other.
fn ready_pods(&Drawn { api, item, object: workload, .. }: &Drawn<'_>) -> Check {
    let gauge = item.gauges.iter().find(|gauge| gauge.name == "ready");
    let drawn = match &item.model {
        Model::Application(MapItem::Card(card)) => match card.readiness {
            Readiness::Ready(count) => Some(count.to_string()),
            Readiness::Status => None,
        },
        Model::WorkloadCard(card) => {
            let text = Text::parse(&card.readiness);
            text.message().and_then(|it| it.argument("ready")).map(|count| count.english.clone())
        }
        _ => gauge.map(|gauge| gauge.value.to_string()),
    };

    let Some(drawn) = drawn else { return Ok(()) };

    // A deleted workload with the same name may have left Pods behind.
    let is_child =
        |object: &ApiObject| object.object.meta().is_controlled_by(workload.object.meta());
    let is_own = |pod: &ApiObject| is_child(pod) || api.controller(pod).is_some_and(is_child);
    let ready = api.pods_of(workload).iter().filter(|pod| pod.is_ready() && is_own(pod)).count();
    ensure(drawn == ready.to_string(), format_args!("{ready} Pods are ready, and not {drawn}"))
}

fn job(Drawn { item, object, .. }: &Drawn<'_>) -> Check {
    if matches!(item.model, Model::Peer(_)) {
        return Ok(());
    }
    let conditions = &object.typed::<Job>().status.conditions;
    let has = |types: [&str; 2]| {
        conditions.iter().any(|it| types.contains(&it.type_.as_str()) && it.status == "True")
    };
    match (item.state.mark, item.state.word.as_str()) {
        (StatusIcon::Succeeded, _) | (_, "Complete") => {
            ensure(has(["Complete", "SuccessCriteriaMet"]), "it isn't complete")
        }
        (_, "Failed") => ensure(has(["Failed", "FailureTarget"]), "it hasn't failed"),
        (StatusIcon::Ready, _) => ensure(!has(["Failed", "Complete"]), "it has finished"),
        _ => Ok(()),
    }
}

fn service(&Drawn { api, item, object, .. }: &Drawn<'_>) -> Check {
    let needs_endpoints = !object.typed::<Service>().spec.selector.is_empty();

    // The DNS row of the NetworkPolicy matrix has the status of a Pod.
    let is_green = item.state.mark == StatusIcon::Ready && item.state.word != "Running";
    ensure(
        !(is_green && needs_endpoints) || api.ready_endpoints(object) > 0,
        "no endpoint is ready",
    )
}

fn volume(Drawn { item, object, .. }: &Drawn<'_>) -> Check {
    const PHASES: [&str; 6] = ["Pending", "Bound", "Available", "Released", "Lost", "Terminating"];
    let (word, status) = (item.state.word.as_str(), object.status());
    ensure(!PHASES.contains(&word) || word == status, format_args!("kubectl prints {status}"))
}
