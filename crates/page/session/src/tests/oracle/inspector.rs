//! Checks the inspector's one-line answer. The causes that it can give have tests of their own.

use api::core::v1::{PersistentVolume, PersistentVolumeClaim, Pod, PodSpec, Service};
use base::Duration;
use protocol::{Inspection, StatusIcon};

use super::api_objects::ApiObject;
use super::claim::{Check, Claim, Rule, ensure};
use super::judge::State;
use super::messages::Text;
use super::problems::references;
use super::rules;

/// Checks that an object that Problems names doesn't look healthy, in the heading or in Why?.
pub fn check_icons(state: State<'_>, inspection: &Inspection) -> Check {
    let Inspection { key, answer, state: status, .. } = inspection;
    let problem = state.shown.problems.problems.iter().find(|problem| {
        problem.key == *key
            || problem.evidence.as_ref() == Some(key)
            || problem.impacts.iter().any(|impact| impact.key == *key)
    });
    let Some(problem) = problem else { return Ok(()) };

    let is_calm =
        |mark| matches!(mark, StatusIcon::Ready | StatusIcon::Succeeded | StatusIcon::Plain);
    ensure(
        !is_calm(answer.mark) && !is_calm(status.mark),
        format_args!("Problems lists it: {}", Text::parse(&problem.title).english),
    )
}

/// Checks a message that describes an object's state. A workload has the words of its diagram.
pub fn check_message(claim: &Claim<'_>) -> Check {
    const CATALOG: &str = include_str!("../../../../../../content/locales/en/viewmodel-why.ftl");
    let id = &claim.message.id;
    if id.starts_with("summary-") {
        claim.check(rules::summaries())
    } else if CATALOG.contains(&format!("\n{id} =")) {
        claim.check(STATES)
    } else {
        Ok(())
    }
}

const STATES: &[Rule] = &[
    ("why-pod-ready", |claim| {
        claim.equals("node", &pod(claim)?.spec.node_name)?;
        ensure(claim.subject()?.is_ready(), "it isn't ready")
    }),
    ("why-pod-not-ready", |claim| {
        ensure(pod(claim)?.status.phase == "Running", "it isn't running")?;
        ensure(!claim.subject()?.is_ready(), "it is ready")
    }),
    ("why-pod-succeeded", |claim| has_status(claim, "Completed")),
    ("why-pod-failed", |claim| {
        let Pod { status, .. } = pod(claim)?;
        let reason =
            if status.message.is_empty() { claim.subject()?.status() } else { &status.message };
        let said = claim.argument("message").to_lowercase();
        ensure(reason.to_lowercase().contains(said.trim_end_matches('.')), reason)?;
        ensure(status.phase == "Failed", format_args!("its phase is {}", status.phase))
    }),
    ("why-pod-terminating", |claim| {
        let grace = pod(claim)?.metadata.deletion_grace_period_seconds;
        claim.equals("grace", grace.ok_or("it isn't being deleted")?)
    }),
    ("why-pod-pulling", is_set_up_by_kubelet),
    ("why-pod-creating", is_set_up_by_kubelet),
    ("why-scheduling-waiting", |claim| {
        ensure(pod(claim)?.spec.node_name.is_empty(), "it has a node")
    }),
    ("why-workload-old-revision", |claim| {
        let set = claim.subject()?;
        ensure(set.desired() == Some(0), "it isn't scaled to 0")?;
        ensure(claim.api.controller(set).is_some(), "it has no Deployment")
    }),
    ("why-service-external-name", |claim| {
        claim.equals("name", &service(claim)?.spec.external_name)
    }),
    ("why-service-no-selector", |claim| {
        ensure(service(claim)?.spec.selector.is_empty(), "it has a selector")?;
        ensure(endpoints(claim)? == 0, "it has endpoints")
    }),
    ("why-service-manual-endpoints", |claim| {
        ensure(service(claim)?.spec.selector.is_empty(), "it has a selector")?;
        claim.equals("ready", endpoints(claim)?)
    }),
    ("why-service-none-ready", |claim| {
        let pods = live_pods(claim)?;
        claim.equals("pods", pods.len())?;
        ensure(!pods.iter().any(|pod| pod.is_ready()), "a Pod is ready")?;
        ensure(endpoints(claim)? == 0, "it has endpoints")
    }),
    ("why-service-all-ready", |claim| {
        claim.equals("all", live_pods(claim)?.len())?;
        claim.equals("all", endpoints(claim)?)
    }),
    ("why-service-some-ready", |claim| {
        claim.equals("all", live_pods(claim)?.len())?;
        claim.equals("ready", endpoints(claim)?)
    }),
    ("why-storage-pv-bound", |claim| {
        let reference = claim.subject()?.typed::<PersistentVolume>().spec.claim_ref.as_ref();
        let reference = reference.ok_or("it has no claimRef")?;
        claim.equals("claim", format_args!("{}/{}", reference.namespace, reference.name))?;
        has_status(claim, "Bound")
    }),
    ("why-storage-pv-available", |claim| {
        let status = claim.subject()?.status();
        ensure(matches!(status, "Available" | "Pending"), format_args!("it is {status}"))
    }),
    ("why-storage-pvc-bound", |claim| {
        claim.equals(
            "volume",
            &claim.subject()?.typed::<PersistentVolumeClaim>().spec.volume_name,
        )?;
        has_status(claim, "Bound")
    }),
    ("why-storage-static", |claim| {
        ensure(class_name(claim)?.is_empty(), "it names a StorageClass")?;
        has_status(claim, "Pending")
    }),
    ("why-storage-first-consumer", |claim| {
        let name = &claim.subject()?.name;
        let specs = neighbors(claim)?.into_iter().filter_map(ApiObject::pod_spec);
        let mut used =
            specs.flat_map(|spec| &spec.volumes).flat_map(|it| &it.persistent_volume_claim);
        ensure(!used.any(|source| source.claim_name == **name), "a Pod uses it")?;
        has_status(claim, "Pending")
    }),
    ("why-storage-provisioning", |claim| {
        claim.equals("class", class_name(claim)?)?;
        has_status(claim, "Pending")
    }),
    ("why-node-joining", |claim| {
        let node = claim.subject()?;
        let created = node.object.meta().creation_timestamp.ok_or("it has no age")?;
        ensure(claim.cluster.now().since(created.instant()) < JOINS_IN, "it joined long ago")
    }),
    ("why-node-ready", |claim| {
        ensure(claim.cluster.has_power(&claim.subject()?.name), "it has no power")?;
        ensure(claim.subject()?.status().starts_with("Ready"), "it isn't Ready")
    }),
    ("why-deleting", |claim| ensure(claim.subject()?.is_terminating(), "it isn't being deleted")),
    ("why-config-unused", |claim| ensure(readers(claim)?.is_empty(), "a Pod uses it")),
    ("why-config-not-started", |claim| {
        let said = claim.argument("pod");
        let (start, end) = said.split_once('…').unwrap_or((said, said));
        let is_named = |pod: &&ApiObject| pod.name.starts_with(start) && pod.name.ends_with(end);
        let pod =
            readers(claim)?.into_iter().find(is_named).ok_or("it doesn't refer to the data")?;
        ensure(pod.typed::<Pod>().status.phase == "Pending", "it has started")
    }),
    ("why-config-used", |claim| claim.equals("count", readers(claim)?.len())),
];

/// The time after which a node has no longer just joined.
const JOINS_IN: Duration = Duration::secs(120);

fn pod<'a>(claim: &Claim<'a>) -> Result<&'a Pod, String> {
    Ok(claim.subject()?.typed())
}

fn service<'a>(claim: &Claim<'a>) -> Result<&'a Service, String> {
    Ok(claim.subject()?.typed())
}

fn has_status(claim: &Claim<'_>, expected: &str) -> Check {
    let status = claim.subject()?.status();
    ensure(status == expected, format_args!("it is {status}"))
}

fn is_set_up_by_kubelet(claim: &Claim<'_>) -> Check {
    let Pod { spec, status, .. } = pod(claim)?;
    claim.equals("node", &spec.node_name)?;
    ensure(status.phase == "Pending", format_args!("its phase is {}", status.phase))?;
    ensure(claim.cluster.has_power(&spec.node_name), "the node has no power")
}

fn endpoints(claim: &Claim<'_>) -> Result<usize, String> {
    Ok(claim.api.ready_endpoints(claim.subject()?))
}

fn live_pods<'a>(claim: &Claim<'a>) -> Result<Vec<&'a ApiObject>, String> {
    Ok(claim.api.pods_of(claim.subject()?).into_iter().filter(|pod| pod.is_active()).collect())
}

fn class_name<'a>(claim: &Claim<'a>) -> Result<&'a str, String> {
    let spec = &claim.subject()?.typed::<PersistentVolumeClaim>().spec;
    Ok(spec.storage_class_name.as_deref().unwrap_or_default())
}

/// Returns the unfinished Pods in the subject's namespace.
fn neighbors<'a>(claim: &Claim<'a>) -> Result<Vec<&'a ApiObject>, String> {
    let namespace = &claim.subject()?.namespace;
    Ok(claim
        .api
        .all("pod")
        .filter(|pod| pod.namespace == *namespace && !pod.has_finished())
        .collect())
}

/// Returns the unfinished Pods that take environment variables from the subject.
fn readers<'a>(claim: &Claim<'a>) -> Result<Vec<&'a ApiObject>, String> {
    let source = claim.subject()?;
    let mut pods = neighbors(claim)?;
    pods.retain(|pod| {
        let spec = PodSpec { volumes: Default::default(), ..pod.pod_spec().unwrap().clone() };
        references(&spec, source.kind).contains(&source.name)
    });
    Ok(pods)
}
