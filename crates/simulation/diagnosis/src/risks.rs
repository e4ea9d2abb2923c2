//! Looks for faults that haven't shown yet, because nothing has sent a request or because the
//! simulator assumed that a program works.
//!
//! These findings come from dry runs and from the configuration, and any of them may be on purpose.
//! So they are only notes: they are never listed as problems, and get no fix.

mod access;
mod calls;
mod intent;
mod ports;
mod routes;

use api::core::v1::{PersistentVolumeClaim, Pod, Service};
use api::evidence::ProbeFailure;
use api::{Kind as _, Object};
use base::Duration;
use cluster::Cluster;
use i18n::t;

use crate::lookup::{list, number, text};
use crate::revision::Outdated;
use crate::rules::containers::ContainerRef;
use crate::rules::services::{pod_labels, selects};
use crate::rules::{autoscalers, command_lines, links, origins, storage, workloads};
use crate::{Cause, FieldRef, Finding, built_images, chain, findings, references};

/// A Job's container that has run for less is just doing its work.
const JOB_RUNS_FOR: Duration = Duration::secs(30);

/// Like [`findings`], but goes on to the most likely risk if they end without a cause.
pub fn findings_and_risks(cluster: &Cluster, place: &FieldRef) -> Vec<Finding> {
    let mut found = links::follow(cluster, findings(cluster, place));
    let is_explained = found.iter().any(Finding::is_blocking);
    let object = place.get(cluster).filter(|_| place.path.is_empty());

    // An outdated image also explains why a failure goes on after the user has fixed it.
    let outdated = object.as_ref().and_then(|object| built_images::outdated(cluster, object));
    let risks = outdated
        .map(alone)
        .or_else(|| match object? {
            _ if is_explained => behind_symptom(cluster, &found).map(alone),
            object => of(cluster, &object),
        })
        .unwrap_or_default();
    let risks = chain::extend(cluster, risks, vec![place.clone()]);
    found.extend(risks.into_iter().map(|finding| Finding { is_latent: true, ..finding }));
    found
}

/// Finds a risk in the Pod whose failure ends a chain, if that failure is only a symptom.
fn behind_symptom(cluster: &Cluster, chain: &[Finding]) -> Option<Finding> {
    let symptom = crate::root_failure(chain).filter(|it| it.faults.is_empty())?;
    let pod = symptom.place.get(cluster)?;
    let risk = match &symptom.cause {
        Cause::Probe { failure: ProbeFailure::Refused(_), .. } => ports::of_pod(cluster, &pod),
        Cause::Probe { failure: ProbeFailure::Other(_) | ProbeFailure::Status(500..), .. }
        | Cause::Exited { code: 1.., .. }
        | Cause::UncaughtError(_)
        | Cause::UnknownHost(_) => origins::flaw(cluster, &pod),
        _ if !symptom.is_explained() => origins::flaw(cluster, &pod),
        _ => None,
    };
    risk.filter(|_| symptom.origin.is_empty() || symptom.inputs.is_empty())
}

fn of(cluster: &Cluster, object: &Object) -> Option<Vec<Finding>> {
    match object.info().kind {
        "Pod" => of_pod(cluster, object)
            .or_else(|| unmatched(cluster, object).map(alone))
            .or_else(|| of_intent(cluster, object)),
        "Service" => of_service(cluster, object),
        "Ingress" => routes::of(cluster, object),
        "HorizontalPodAutoscaler" => autoscalers::overlap(cluster, object).map(alone),
        "NetworkPolicy" => {
            calls::of_policy(cluster, object).or_else(|| unmatched(cluster, object).map(alone))
        }
        "PersistentVolumeClaim" => {
            misnamed_claim(cluster, object).or_else(|| unused_volume(cluster, object)).map(alone)
        }
        "PersistentVolume" => {
            let claims = list(cluster, PersistentVolumeClaim::INFO, "");
            let mut findings = claims.iter().filter_map(|claim| unused_volume(cluster, claim));
            let is_about =
                |it: &Finding| it.inputs.iter().any(|input| input.key.name == *object.name());
            findings.find(is_about).or_else(|| unmatched(cluster, object)).map(alone)
        }
        "ServiceAccount" => {
            let binding = access::of_account(cluster, object.namespace(), object.name());
            binding.or_else(|| unmatched(cluster, object)).map(alone)
        }
        "RoleBinding" | "ClusterRoleBinding" => access::of_binding(cluster, object).map(alone),
        "Role" | "ClusterRole" => access::of_role(cluster, object).map(alone),
        kind if workloads::KINDS.contains(&kind) => of_workload(cluster, object),
        _ => unmatched(cluster, object).map(alone),
    }
}

/// Finds a reference or a selector of an object that matches nothing.
fn unmatched(cluster: &Cluster, object: &Object) -> Option<Finding> {
    // A single Pod has no peers to find, so it needs no Service.
    let has_peers = number(&object.to_json(), "spec.replicas") > 1;
    let references = references::unmatched(cluster, &FieldRef::of(object, ""));
    let reference = references.iter().find(|it| has_peers || !it.field.path.has("serviceName"))?;

    let field = reference.field.path.to_string();
    Some(risk(cluster, object, &field, "NoMatch", reference.explain(cluster)))
}

/// Creates the finding that a field of an object is a risk, for the reason in `sentence`.
pub(crate) fn risk(
    cluster: &Cluster,
    object: &Object,
    field: &str,
    reason: &str,
    sentence: String,
) -> Finding {
    Finding::about(cluster, object, "Orrery", reason, Cause::Risk(sentence)).because(field)
}

fn alone(finding: Finding) -> Vec<Finding> {
    vec![finding]
}

fn of_service(cluster: &Cluster, object: &Object) -> Option<Vec<Finding>> {
    ports::of_service(cluster, object)
        .map(alone)
        .or_else(|| calls::to_service(cluster, object))
        .or_else(|| intent::of_service(cluster, object).map(alone))
}

fn of_workload(cluster: &Cluster, object: &Object) -> Option<Vec<Finding>> {
    let pods = workloads::pods_of(cluster, object);
    let pod = pods.iter().find(|pod| {
        pod.meta().deletion_timestamp.is_none() && Outdated::of(cluster, pod.meta()).is_none()
    });
    let autoscaler = || {
        let scalers = autoscalers::of_workload(cluster, object);
        scalers.iter().filter_map(|it| autoscalers::of(cluster, it)).find(Finding::is_failure)
    };

    pod.and_then(|pod| of_pod(cluster, pod)).or_else(|| {
        let finding = autoscaler()
            .or_else(|| service_name(cluster, object))
            .or_else(|| unmatched(cluster, object))
            .or_else(|| access::unused_account(cluster, object))
            .or_else(|| intent::schedule(cluster, object));
        finding.map(alone).or_else(|| of_intent(cluster, pod?))
    })
}

/// Looks for the least certain risks of a Pod, which come after all others.
fn of_intent(cluster: &Cluster, pod: &Object) -> Option<Vec<Finding>> {
    intent::missed_by_service(cluster, pod).or_else(|| intent::of_pod(cluster, pod).map(alone))
}

fn of_pod(cluster: &Cluster, object: &Object) -> Option<Vec<Finding>> {
    let pod = object.get::<Pod>()?;
    let shell_form = || built_images::shell_form(cluster, object, pod).map(alone);
    if let Some(deadline) = pod.metadata.deletion_timestamp {
        let seconds = deadline.instant().since(cluster.now()).as_secs();
        let sentence = t!("risk-terminating", seconds);
        let field = "spec.terminationGracePeriodSeconds";
        return shell_form().or(Some(alone(risk(cluster, object, field, "Terminating", sentence))));
    }
    if let Some(finding) =
        command_line(cluster, object, pod).or_else(|| origins::flaw(cluster, object))
    {
        return Some(alone(finding));
    }
    if pod.has_finished() {
        return None;
    }

    let account =
        || access::of_account(cluster, object.namespace(), &pod.spec.service_account_name);
    ports::of_pod(cluster, object)
        .or_else(account)
        .map(alone)
        .or_else(|| calls::from_pod(cluster, object))
        .or_else(|| endless_job(cluster, object, pod).map(alone))
        .or_else(shell_form)
}

fn command_line(cluster: &Cluster, object: &Object, pod: &Pod) -> Option<Finding> {
    ContainerRef::all(pod).find_map(|container| {
        let flaw = command_lines::flaw(container.spec)
            .or_else(|| command_lines::probe_flaw(container.spec))?;
        Some(risk(cluster, object, &container.field(&flaw.field), "CommandLine", flaw.sentence))
    })
}

fn endless_job(cluster: &Cluster, object: &Object, pod: &Pod) -> Option<Finding> {
    pod.metadata.owner_references.iter().find(|owner| owner.kind == "Job")?;
    let container = ContainerRef::all(pod).find(|container| {
        let started = container.status.state.running.as_ref().and_then(|it| it.started_at);
        !container.is_init && started.is_some_and(|at| cluster.now() - at.instant() > JOB_RUNS_FOR)
    })?;

    let name = &container.spec.name;
    let sentence = match container.server(cluster) {
        Some(_) => t!("risk-job-server", name),
        None => t!("finding-job-container-running", name),
    };
    Some(risk(cluster, object, &container.field(""), "ContainerRunning", sentence))
}

/// Finds a StatefulSet whose `serviceName` isn't that of a headless Service for its Pods.
fn service_name(cluster: &Cluster, object: &Object) -> Option<Finding> {
    let document = (object.info().kind == "StatefulSet").then(|| object.to_json())?;
    let name = text(&document, "spec.serviceName");
    let labels = pod_labels(object);

    let services = list(cluster, Service::INFO, object.namespace());
    let services = services.iter().filter_map(Object::get::<Service>);
    let is_balanced = services.clone().any(|it| it.metadata.name == name && !it.is_headless());
    let mut headless = services.filter(|it| it.is_headless() && selects(it, &labels));
    if headless.clone().any(|service| service.metadata.name == name) {
        return None;
    }

    let (reason, sentence) = match headless.next() {
        Some(other) => ("OtherService", t!("risk-service-name", service = other.metadata.name)),
        // A single Pod has no peers to find.
        None if is_balanced && number(&document, "spec.replicas") > 1 => {
            ("NotHeadless", t!("risk-service-not-headless", service = name))
        }
        None => return None,
    };
    Some(risk(cluster, object, "spec.serviceName", reason, sentence))
}

/// Finds a Pod that may have been meant to use a pending claim, but names one that doesn't exist.
fn misnamed_claim(cluster: &Cluster, object: &Object) -> Option<Finding> {
    object.get::<PersistentVolumeClaim>().filter(|claim| claim.status.phase == "Pending")?;
    let reference =
        references::meant_for(cluster, &FieldRef::of(object, ""), &[Pod::INFO]).pop()?;

    let cause = Cause::Risk(reference.explain(cluster));
    let finding = Finding::about(cluster, object, "Orrery", "NoMatch", cause);
    Some(Finding { inputs: vec![reference.field], ..finding })
}

/// Finds a volume that was created by hand, and that a claim passes over for a provisioned one.
fn unused_volume(cluster: &Cluster, object: &Object) -> Option<Finding> {
    let claim = object.get::<PersistentVolumeClaim>()?;
    let is_provisioned = claim.spec.volume_name == format!("pvc-{}", claim.metadata.uid).as_str();
    storage::passed_over(cluster, object)
        .filter(|_| is_provisioned || claim.status.phase == "Pending")
}
