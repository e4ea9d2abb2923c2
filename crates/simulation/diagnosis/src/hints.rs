//! Adds a second sentence to a finding: a detail, a likely typing error or what to check.

use api::apps::v1::StatefulSet;
use api::autoscaling::v2::HorizontalPodAutoscaler;
use api::core::v1::{Node, Pod, Secret, Service};
use api::evidence::{ProbeFailure, ProbeKind, PullError};
use api::networking::v1::IngressClass;
use api::selector::Selector;
use api::storage::v1::StorageClass;
use api::{Json, Key, Kind as _, Object, Quantity};
use base::{BTreeSet, Str};
use cluster::Cluster;
use i18n::t;

use crate::addresses;
use crate::lookup::{controller, list, node_fault};
use crate::references::{Part, Target, missing_in, missing_pull_secret, unmatched};
use crate::rules::containers::ContainerRef;
use crate::rules::services::{is_added_label, pod_labels, selects, servers, workloads};
use crate::suggest::{is_authors_own, nearest};
use crate::wording::{label, listed, sentence};
use crate::{Cause, FieldRef, Finding, NodeFault, Path, PolicyFlaw};

/// No program runs in fewer bytes, so a lower limit has the wrong unit.
const MEMORY_MIN: i64 = 1 << 20;
/// A request for this many CPUs was meant in millicores.
const CPUS_IMPLAUSIBLE: i64 = 100;

/// Returns the further sentences about a finding: the origins behind it, and a detail.
pub(crate) fn hint(cluster: &Cluster, finding: &Finding) -> impl Iterator<Item = String> {
    let origin = (!finding.origin.is_empty()).then(|| finding.origin.to_string());
    origin.into_iter().chain(detail(cluster, finding))
}

fn detail(cluster: &Cluster, finding: &Finding) -> Option<String> {
    let check_field = || Some(t!("why-check-field", field = field_label(finding.inputs.first()?)));
    let namespace = &finding.place.key.namespace;

    match &finding.cause {
        Cause::ImagePull { image, error }
            if let Some(hint) = crate::built_images::pull_hint(cluster, finding, image, *error) =>
        {
            Some(hint)
        }
        Cause::ImagePull { .. } if blames(finding, "imagePullSecrets") => {
            let secret = missing_pull_secret(cluster, finding.place.get(cluster)?.get()?)?;
            let missing = t!("why-pod-image-no-secret", name = secret.key.name);
            let elsewhere = misplaced(cluster, &secret).unwrap_or_default();
            Some(format!("{missing} {elsewhere}").trim_end().to_owned())
        }
        Cause::ImagePull { image, error: PullError::Denied | PullError::NoSuchTag }
            if crate::built_images::is_loaded_but_pulled(cluster, finding, image) =>
        {
            Some(t!("why-image-loaded-but-pulled").into())
        }
        Cause::ImagePull { image, error: PullError::Denied } if is_authors_own(image) => {
            Some(t!("why-pod-image-local", image))
        }
        Cause::Unschedulable { .. } if blames(finding, "cpu") => cpu_unit(cluster, finding),
        Cause::Unschedulable { .. } if blames(finding, "topologySpreadConstraints") => {
            too_few_domains(cluster, finding)
        }
        Cause::OomKilled { limit: Some(limit) } if limit.value() < MEMORY_MIN => {
            Some(t!("why-pod-memory-unit", limit))
        }
        Cause::ImagePull { error, .. } => Some(
            match error {
                PullError::InvalidName => t!("why-pod-image-invalid"),
                PullError::NeverPull => t!("why-pod-image-never"),
                PullError::Denied => t!("why-pod-image-denied"),
                PullError::NoSuchTag => t!("why-pod-image-no-tag"),
            }
            .into(),
        ),
        Cause::Missing { object, key: Some(key) } => other_parts(cluster, object, Part::Key, key),
        Cause::Missing { object, key: None } | Cause::MissingForNextPod(object) => {
            misplaced(cluster, object)
        }
        Cause::MissingCertificate(name) => {
            misplaced(cluster, &FieldRef::named(Secret::INFO, namespace, name, ""))
        }
        Cause::NoStorageClass(Some(name)) => {
            misplaced(cluster, &FieldRef::named(StorageClass::INFO, "", name, ""))
        }
        Cause::MissingBackend { service, port } => {
            let service = FieldRef::named(Service::INFO, namespace, service, "");
            match port {
                Some(port) => other_parts(cluster, &service, Part::Port, port),
                None => misplaced(cluster, &service),
            }
        }
        Cause::NodeDown(fault) => fate_of_pods(cluster, &finding.place.key.name, *fault),
        Cause::NoServicePort { port, .. } => {
            other_parts(cluster, finding.inputs.first()?, Part::Port, &port.to_string())
        }
        Cause::UndefinedPort { name, .. } => {
            other_parts(cluster, &finding.place, Part::TargetPort, name)
        }
        Cause::MissingTarget { name, .. } => other_target(cluster, namespace, name).or_else(|| {
            misplaced(cluster, &missing_in(cluster, &finding.place.at(Path::default()))?)
        }),
        Cause::Reported(_) if let Some(hint) = other_kind(cluster, finding) => Some(hint),
        Cause::UnknownHost(name) => other_host(cluster, namespace, name),
        Cause::Unserved { .. } => Some(ingress_classes(cluster)),
        Cause::Denied { flaw, .. } => flaw.as_ref().map(policy_flaw),
        Cause::Reported(_) if finding.place.kind.kind == "ServiceAccount" => permission(finding),
        Cause::Probe { failure, open_port, .. } => match (failure, open_port) {
            // The port has opened since the probe ran.
            (ProbeFailure::Refused(port), Some(actual)) if port == actual => None,
            (ProbeFailure::Refused(port), Some(actual)) => {
                Some(t!("why-probe-other-port", port, name = finding.container, actual))
            }
            (ProbeFailure::Refused(port), None) => Some(t!("why-probe-refused", port)),
            (ProbeFailure::Status(status), _) => Some(t!("why-probe-status", status)),
            (ProbeFailure::Other(message), _) if !message.is_empty() => {
                let port = finding.inputs.first().and_then(|it| unmatched(cluster, it).pop());
                let names = port.and_then(|port| port.target.alternatives(cluster));
                Some([sentence(message)].into_iter().chain(names).collect::<Vec<_>>().join(" "))
            }
            (ProbeFailure::Other(_) | ProbeFailure::Starting, _) => None,
        },
        Cause::NoMatchingPods { intended, .. } => {
            other_labels(cluster, finding.place.get(cluster)?.get()?, intended.as_ref())
        }
        Cause::Exited { code: 0, repeats: true } => Some(t!("why-pod-exit-zero-hint").into()),
        Cause::Exited { .. } if !finding.faults.is_empty() => Some(t!("why-injected-exit").into()),
        Cause::Exited { .. } if finding.inputs.is_empty() => Some(t!("why-unknown-exit").into()),
        Cause::File { .. }
        | Cause::MissingProgram(_)
        | Cause::QuotaRequires { .. }
        | Cause::AboveTarget { .. }
        | Cause::OtherResolver(_)
        | Cause::UnpublishedName(_) => check_field(),
        _ => None,
    }
}

/// Says that a container which has stopped being ready stays that way.
pub(crate) fn no_restart(cluster: &Cluster, finding: &Finding) -> Option<String> {
    let Cause::Probe { kind: ProbeKind::Readiness, .. } = finding.cause else { return None };
    let object = finding.place.get(cluster)?;
    let pod = object.get::<Pod>()?;
    let container = ContainerRef::all(pod).find(|it| it.spec.name == finding.container)?;

    let started = container.status.state.running.as_ref()?.started_at?;
    let unready = pod.ready_condition()?.last_transition_time?;
    (unready > started).then(|| t!("why-probe-no-restart").into())
}

/// Says what becomes of the Pods of a node that is down.
fn fate_of_pods(cluster: &Cluster, node: &str, fault: NodeFault) -> Option<String> {
    if let Some(pod) = stuck_member(cluster, node) {
        return Some(t!("why-node-holds-member", pod));
    }
    if fault != NodeFault::PoweredOff {
        return None;
    }

    let nodes = list(cluster, Node::INFO, "");
    let is_any_ready = nodes.iter().any(|other| node_fault(cluster, other.name()).is_none());
    Some(if is_any_ready { t!("why-node-evicts") } else { t!("why-node-evicts-nothing") }.into())
}

/// Returns the name of a StatefulSet's Pod that is terminating on a node.
fn stuck_member(cluster: &Cluster, node: &str) -> Option<Str> {
    if list(cluster, StatefulSet::INFO, "").is_empty() {
        return None;
    }

    let is_stuck = |pod: &Pod| {
        pod.spec.node_name == node
            && pod.metadata.deletion_timestamp.is_some()
            && controller(&pod.metadata).is_some_and(|(kind, _)| kind == StatefulSet::INFO)
    };
    let pods = list(cluster, Pod::INFO, "");
    pods.iter().find(|pod| pod.get().is_some_and(is_stuck)).map(|pod| pod.name().clone())
}

fn blames(finding: &Finding, field: &str) -> bool {
    finding.inputs.first().is_some_and(|input| input.path.has(field))
}

/// Points out a CPU request that lacks the suffix for millicores.
fn cpu_unit(cluster: &Cluster, finding: &Finding) -> Option<String> {
    let field = finding.inputs.first()?;
    let document = field.get(cluster)?.to_json();
    let cpus = Quantity::parse(field.path.of(&document)?.as_str()?).ok()?.value();
    (cpus >= CPUS_IMPLAUSIBLE).then(|| t!("why-scheduling-cpu-unit", cpus = cpus.to_string()))
}

/// Points out a `minDomains` that all nodes together don't reach. The Pods then look evenly spread,
/// but the scheduler measures their skew from zero.
fn too_few_domains(cluster: &Cluster, finding: &Finding) -> Option<String> {
    let pod = finding.inputs.first()?.get(cluster)?;
    let nodes = list(cluster, Node::INFO, "");

    pod.get::<Pod>()?.spec.topology_spread_constraints.iter().find_map(|constraint| {
        let key = &constraint.topology_key;
        let minimum = usize::try_from(constraint.min_domains?).ok()?;
        let values: BTreeSet<&str> =
            nodes.iter().filter_map(|node| node.meta().labels.text(key)).collect();

        // Without any domain, the missing label is the cause.
        let domains = values.len();
        let is_too_few = (1..minimum).contains(&domains);
        is_too_few.then(|| t!("why-scheduling-min-domains", minimum, domains, key))
    })
}

/// Says what exists in place of a missing object.
fn misplaced(cluster: &Cluster, missing: &FieldRef) -> Option<String> {
    Target::Object(missing.clone()).alternatives(cluster)
}

/// Says which keys or ports an object has in place of a missing one.
fn other_parts(cluster: &Cluster, object: &FieldRef, part: Part, name: &str) -> Option<String> {
    Target::Part { object: object.clone(), part, name: name.into() }.alternatives(cluster)
}

/// Names the workload that an HPA probably means.
fn other_target(cluster: &Cluster, namespace: &str, name: &str) -> Option<String> {
    let neighbors = workloads(cluster, namespace);
    let named = |name: &str| neighbors.iter().find(|it| it.name() == name);
    let near = nearest(name, neighbors.iter().map(|workload| workload.name().as_str()));
    if let Some(workload) = named(name).or_else(|| named(near?)) {
        return Some(t!("why-did-you-mean", near = label(&FieldRef::of(workload, ""))));
    }

    let namesake = workloads(cluster, "").into_iter().find(|it| it.name() == name)?;
    Some(t!("why-config-other-namespace", namespace = namesake.namespace()))
}

/// Names the workload that an HPA probably means, if it has misspelled its target's kind.
fn other_kind(cluster: &Cluster, finding: &Finding) -> Option<String> {
    if finding.observation.reason != "FailedGetScale" {
        return None;
    }

    let autoscaler = finding.place.get(cluster)?;
    let target = &autoscaler.get::<HorizontalPodAutoscaler>()?.spec.scale_target_ref;
    let namesake = workloads(cluster, autoscaler.namespace())
        .into_iter()
        .find(|it| *it.name() == target.name && it.info().kind != target.kind)?;
    Some(t!("why-did-you-mean", near = label(&FieldRef::of(&namesake, ""))))
}

/// Names the Service that a client in `namespace` probably means.
fn other_host(cluster: &Cluster, namespace: &Str, host: &str) -> Option<String> {
    let name = host.split('.').next()?;
    let services = list(cluster, Service::INFO, "");
    if let Some(service) = services.iter().find(|service| service.name() == name) {
        return Some(t!("why-request-other-namespace", name, namespace = service.namespace()));
    }

    let (keys, _) = addresses::candidates(host, namespace);
    let is_pods_name = keys.first().is_some_and(|it| {
        it.name != name && services.iter().any(|service| Key::of(service.meta()) == *it)
    });
    if is_pods_name {
        return misplaced(cluster, &FieldRef::named(Pod::INFO, &keys[0].namespace, name, ""));
    }

    let key = keys.iter().find(|key| services.iter().any(|it| *it.namespace() == key.namespace))?;
    let missing = FieldRef::named(Service::INFO, &key.namespace, &key.name, "");
    missing.get(cluster).is_none().then(|| misplaced(cluster, &missing))?
}

fn ingress_classes(cluster: &Cluster) -> String {
    let classes = list(cluster, IngressClass::INFO, "");
    let names: Vec<Str> = classes.iter().map(|class| class.name().clone()).collect();
    match names.is_empty() {
        true if cluster.ingress_controller_ips().is_empty() => {
            t!("why-ingress-no-controller").into()
        }
        true => t!("why-ingress-no-classes").into(),
        false => t!("why-ingress-classes", count = names.len(), names = listed(&names)),
    }
}

fn policy_flaw(flaw: &PolicyFlaw) -> String {
    match flaw {
        PolicyFlaw::ServicePort { allowed, target } => {
            t!("why-policy-service-port", allowed, target)
        }
        PolicyFlaw::NoDns => t!("why-policy-no-dns").into(),
        PolicyFlaw::NoPort(port) => t!("why-policy-no-port", port),
        PolicyFlaw::IdlePeer(sentence) => sentence.clone(),
    }
}

/// Says which part of RBAC falls short, going by the field that the API server has recorded.
pub(crate) fn permission(finding: &Finding) -> Option<String> {
    let account = &finding.place.key.name;
    let Some(input) = finding.inputs.first() else {
        return Some(t!("why-rbac-no-binding", account));
    };
    let object = label(input);
    Some(match input.path.steps().last()?.name().as_str() {
        "serviceAccountName" => t!("why-rbac-unbound", account),
        "subjects" => t!("why-rbac-other-subject", object, account),
        "namespace" => t!("why-rbac-other-scope", object),
        "roleRef" => t!("why-rbac-no-role", object),
        _ => t!("why-rbac-no-rule", object),
    })
}

/// Compares a selector that matches no Pods with the workload that comes closest.
fn other_labels(
    cluster: &Cluster,
    service: &Service,
    intended: Option<&FieldRef>,
) -> Option<String> {
    let selector = &service.spec.selector;
    let named = |workload: &Object| label(&FieldRef::of(workload, ""));
    let differences = |workload: &Object| -> Vec<(&Str, Option<Str>)> {
        let labels = pod_labels(workload);
        let actual = |key: &Str| labels.get(key).and_then(Json::as_str).map(Str::from);
        let differing = selector.iter().filter(|(key, value)| actual(key).as_ref() != Some(*value));
        differing.map(|(key, _)| (key, actual(key))).collect()
    };

    let similar = || {
        let namespaces = vec![service.metadata.namespace.clone()];
        let selector = Selector::from_labels(selector.iter());
        Target::Labels { kind: Pod::INFO, namespaces, selector }.alternatives(cluster)
    };
    let with_similar =
        |sentence| [sentence].into_iter().chain(similar()).collect::<Vec<String>>().join(" ");

    let candidates = servers(cluster, &service.metadata.namespace);
    if let Some(workload) = candidates.iter().find(|it| service.selects(&it.meta().labels)) {
        let is_template = workload.info() != Pod::INFO;
        return is_template
            .then(|| with_similar(t!("why-service-own-labels", object = named(workload))));
    }
    let all = workloads(cluster, "");
    let elsewhere = all.iter().find(|workload| selects(service, &pod_labels(workload)));
    if let Some(workload) = elsewhere.filter(|_| intended.is_none()) {
        return Some(t!("why-service-other-namespace", object = named(workload)));
    }

    // Without one workload that was meant, any label may be the one that differs.
    let only = candidates.first().filter(|_| candidates.len() == 1);
    let Some(workload) = intended.and_then(|it| it.get(cluster)).or(only.cloned()) else {
        return similar();
    };

    let object = named(&workload);
    let is_added = |key: &Str| is_added_label(&workload, key);
    Some(match differences(&workload).into_iter().min_by_key(|(key, _)| is_added(key))? {
        (key, _) if is_added(key) => {
            t!("why-service-label-added", object, key, wanted = selector.get(key)?)
        }
        (key, Some(actual)) => {
            t!("why-service-label-differs", object, key, actual, wanted = selector.get(key)?)
        }
        (key, None) => with_similar(t!("why-service-label-missing", object, key)),
    })
}

/// Names a field. A Pod's field needs no object, because the sentence is about that Pod.
fn field_label(field: &FieldRef) -> String {
    match field.kind.kind {
        "Pod" => field.path.to_string(),
        _ => t!("why-field-of", field = field.path, object = label(field)),
    }
}
