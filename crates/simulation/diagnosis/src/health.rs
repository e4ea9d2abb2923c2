//! Decides whether an object is healthy. That takes positive evidence, so the lack of a rule for a
//! fault never reads as "no problem". Without that evidence, the answer states the symptom.
//!
//! Programs report nothing but text, so their logs and the failed commands are searched for errors and
//! for objects' names. Two kinds of log lines are skipped: a server's entry about a refused request,
//! and the notice that a program isn't run. The module that writes such a line also recognizes it.

use api::core::v1::{Event, Node, Pod, Service};
use api::evidence::Topic;
use api::predicates::is_observed;
use api::{Key, Kind as _, Object};
use base::words::is_among;
use base::{BTreeSet, Duration, Instant, Str};
use cluster::{Cluster, ComponentKind, FailedRequest};
use i18n::t;

use crate::failures::aliases::unresolved_alias;
use crate::failures::churn::{contested_field, lost_pods};
use crate::failures::control_plane::needs_service;
use crate::failures::dependents::{denials, is_still_denied};
use crate::failures::failure_involving;
use crate::hints::permission;
use crate::lookup::{self, instant, items, list, node_fault, number, stopped, text};
use crate::rules::containers::ContainerRef;
use crate::rules::requests::{Client, read_trace};
use crate::rules::{autoscalers, data, origins, outcomes, refusals, services, storage, workloads};
use crate::scope::Scope;
use crate::verdict::is_settled;
use crate::wording::label;
use crate::{Cause, FieldRef, Finding, chain, findings_and_risks};

/// How long a failure counts if nothing shows that it's over, and if something does.
pub(crate) const OPEN_FOR: Duration = Duration::mins(10);
const OVER_FOR: Duration = Duration::secs(150);
/// How long a new object's failures are part of its start, provided that they end.
const STARTS_IN: Duration = Duration::secs(45);
/// The number of Pods whose logs are read, and of the last lines of each log.
const LOGS_MAX: usize = 8;
const LOG_LINES: usize = 3;
/// What programs print when something fails.
const ERROR_WORDS: &str =
    "error|fatal|fail|denied|refused|forbidden|no such|not found|can't|cannot";
/// The types of conditions that a working object doesn't have as `False`.
const REQUIRED: &str = "Ready Available Established Accepted Programmed ResolvedRefs ScalingActive";

/// Returns all that is known about a field: its findings, its symptoms and its risks. For an object
/// as a whole, the result is empty only if the object is healthy.
pub fn diagnose(cluster: &Cluster, place: &FieldRef) -> Vec<Finding> {
    let is_whole = place.path.is_empty();
    if let Some(outage) = api_outage(cluster, place).filter(|_| is_whole || place.path.is_status())
    {
        return vec![outage];
    }

    let mut found = findings_and_risks(cluster, place);
    for finding in found.iter_mut().filter(|it| matches!(it.cause, Cause::NodeDown(_))) {
        finding.quote(cluster.kubelet_error(&finding.place.key.name));
    }
    if found.is_empty() && is_whole && was_lost(cluster, place) {
        return Vec::from_iter(data_loss(cluster, place));
    }

    let Some(object) = place.get(cluster).filter(|_| !found.iter().any(Finding::is_blocking))
    else {
        return found;
    };

    // What is wrong with an HPA also bears on the replicas that it sets.
    if is_whole || place.path.to_string().to_lowercase().ends_with("replicas") {
        let scalers = autoscalers::of_workload(cluster, &object);
        let of_scalers =
            scalers.iter().map(|it| findings_and_risks(cluster, &FieldRef::of(it, "")));
        found.extend(of_scalers.flatten().filter(|finding| finding.is_latent));
    }

    let symptom = is_whole.then(|| symptom(cluster, &object)).flatten();
    let symptoms = chain::extend(cluster, Vec::from_iter(symptom), Vec::new());
    if symptoms.last().is_some_and(|last| !last.inputs.is_empty() || !last.faults.is_empty()) {
        symptoms
    } else if found.iter().all(|finding| finding.is_latent) {
        symptoms.into_iter().chain(found).collect()
    } else {
        found
    }
}

/// Returns a finding if nothing can be read or written, so that any status may be out of date.
fn api_outage(cluster: &Cluster, place: &FieldRef) -> Option<Finding> {
    let etcd = ComponentKind::Etcd(1);
    if cluster.is_etcd_stopped() {
        return stopped(cluster, place.clone(), etcd);
    }
    [ComponentKind::ApiServer, etcd].into_iter().find_map(|it| stopped(cluster, place.clone(), it))
}

fn data_loss(cluster: &Cluster, place: &FieldRef) -> Option<Finding> {
    let cause = Cause::Reported(cluster.etcd_data_loss()?.into());
    Some(Finding::observed(cluster, place.clone(), "etcd", "DataLost", cause))
}

/// Returns whether an object is gone because etcd started without data, which the ledger shows as a
/// deletion by the API server itself.
fn was_lost(cluster: &Cluster, place: &FieldRef) -> bool {
    let last_write = || cluster.server().writes().find(|it| place.is_of(it.kind, &it.key));
    place.get(cluster).is_none()
        && last_write().is_some_and(|it| it.cause.actor == "kube-apiserver")
}

/// Returns the first piece of evidence for an object's health that is missing.
fn symptom(cluster: &Cluster, object: &Object) -> Option<Finding> {
    let place = FieldRef::of(object, "");
    let scope = Scope::of(cluster, object);
    let owners = scope.owners(cluster, object);
    let recorded = |find: &dyn Fn(&Object) -> Option<cluster::EvidenceRecord>| {
        Some(Finding::recorded(&owners.iter().find_map(find)?, ""))
    };

    [ComponentKind::ControllerManager, ComponentKind::Scheduler]
        .into_iter()
        .find_map(|component| stopped(cluster, place.clone(), component))
        .or_else(|| recorded(&|it| contested_field(cluster, it)))
        .or_else(|| scope.members(object).find_map(|member| of_status(cluster, member)))
        .or_else(|| storage::left_behind(cluster, object))
        .or_else(|| of_requests(cluster, object, &scope))
        .or_else(|| {
            let mut needed = scope.entries.iter().filter(|it| needs_service(cluster, it));
            scope.pods.is_empty().then(|| needed.find_map(|it| of_status(cluster, it)))?
        })
        .or_else(|| scope.pods.iter().find_map(|pod| of_restarts(cluster, pod)))
        .or_else(|| scope.pods.iter().take(LOGS_MAX).find_map(|pod| of_liveness(cluster, pod)))
        .or_else(|| recorded(&|it| lost_pods(cluster, it)))
        .or_else(|| Some(Finding::recorded(&failure_involving(cluster, object)?, "")))
        .or_else(|| of_commands(cluster, object, &scope))
        .or_else(|| of_events(cluster, object, &scope))
        .or_else(|| scope.pods.iter().take(LOGS_MAX).find_map(|pod| of_logs(cluster, pod)))
        .or_else(|| data_loss(cluster, &place))
        .or_else(|| {
            let host = FieldRef::named(Node::INFO, "", cluster.static_pod_node()?, "status");
            chain::findings(cluster, &host).into_iter().next()
        })
        .or_else(|| {
            let nodes = (!scope.entries.is_empty()).then(|| list(cluster, Node::INFO, ""))?;
            let node = nodes.iter().map(Object::name).find(|node| cluster.lacks_proxy(node))?;
            Some(state(cluster, object, "NotRunning", t!("health-no-proxy", node)))
        })
}

/// Creates a finding that states a symptom, without a cause.
fn state(cluster: &Cluster, object: &Object, reason: &str, sentence: String) -> Finding {
    Finding::about(cluster, object, "Orrery", reason, Cause::Reported(sentence.into()))
}

/// Returns whether a failure still speaks against the health of something created at `created`.
fn counts(cluster: &Cluster, at: Instant, is_over: bool, created: Instant) -> bool {
    match is_over {
        true => cluster.now() - at < OVER_FOR && at - created > STARTS_IN,
        false => cluster.now() - at < OPEN_FOR,
    }
}

fn created(object: &Object) -> Instant {
    instant(object.meta().creation_timestamp)
}

/// Checks that an object's status is current, and shows what its spec asks for.
fn of_status(cluster: &Cluster, member: &Object) -> Option<Finding> {
    let place = FieldRef::of(member, "");
    let says = |reason, sentence| state(cluster, member, reason, sentence);
    let object = label(&place);

    if let Some(pod) = member.get::<Pod>() {
        let is_done = pod.status.phase == "Succeeded";
        let is_reported = is_done || node_fault(cluster, &pod.spec.node_name).is_none();
        return (!is_settled(cluster, member, cluster.now()) || !is_reported)
            .then(|| says("NotReady", t!("health-unsettled", object)).following(place));
    }
    if let Some(target) = unresolved_alias(cluster, member) {
        let sentence = t!("why-request-alias", name = member.name(), target);
        return Some(says("NoSuchHost", sentence).because("spec.externalName"));
    }
    if let Some(service) = member.get::<Service>().filter(|it| it.spec.type_ != "ExternalName") {
        let slices = services::slices(cluster, service);
        let mut ports = service.spec.ports.iter();
        let Some(port) = ports.find(|port| services::endpoint(&slices, &port.name).is_none())
        else {
            return outcomes::of(cluster, member);
        };
        let sentence = t!("health-no-endpoints", object, port = port.port);
        return Some(says("NoEndpoints", sentence).following(place));
    }

    // The rules for workloads have already put their outcomes in the chain.
    if !workloads::KINDS.contains(&member.info().kind)
        && let Some(outcome) = outcomes::of(cluster, member)
    {
        return Some(outcome);
    }

    let document = member.to_json();
    let is_behind = lookup::value(&document, "status.observedGeneration").is_some()
        && !is_observed(member.meta().generation, number(&document, "status.observedGeneration"));
    let is_unreported = member.custom().is_some()
        && document.get("status").is_none_or(|status| status.fields().is_empty());
    if is_behind || is_unreported {
        return Some(says("NotObserved", t!("health-not-observed", object)));
    }

    let failed = items(&document, "status.conditions").iter().find(|it| match text(it, "status") {
        "True" => matches!(text(it, "type"), "Failed" | "Denied" | "ReplicaFailure"),
        _ => is_among(text(it, "type"), REQUIRED),
    });
    if let Some(it) = failed {
        let condition = format!("{}={}", text(it, "type"), text(it, "status"));
        let message = text(it, "message");
        return Some(says("Condition", t!("health-condition", object, condition, message)));
    }
    (!is_settled(cluster, member, cluster.now()))
        .then(|| says("NotReady", t!("health-unsettled", object)))
}

fn of_requests(cluster: &Cluster, object: &Object, scope: &Scope) -> Option<Finding> {
    let newest = scope.services.iter().chain([object]).map(created).max()?;
    let recent = cluster.failed_requests().filter(|failure| {
        // A server that is starting doesn't answer 403 or 404.
        let is_answered = failure.trace.http().is_some_and(|response| response.status < 500);
        let created = if is_answered { Instant::START - STARTS_IN } else { newest };
        counts(cluster, failure.at, failure.is_over, created) && scope.includes(cluster, failure)
    });
    Some(of_request(cluster, object, recent.min_by_key(|failure| failure.is_over)?))
}

/// Describes a failed request, with its cause if the trace shows one that may still hold.
pub(crate) fn of_request(cluster: &Cluster, object: &Object, failure: &FailedRequest) -> Finding {
    let FailedRequest { from, host, address, trace, .. } = failure;
    let target = match address.filter(|_| host.is_empty()) {
        Some(address) if address.port() == 0 => address.ip().to_string(),
        Some(address) => address.to_string(),
        None if host.is_empty() => "localhost".into(),
        None => host.to_string(),
    };
    let sentence = match (from, &failure.api_server_error) {
        (Some(it), _) => t!("health-request-from", pod = it.name, target, outcome = trace.result()),
        (None, Some(outcome)) => t!("health-request-api-server", target, outcome),
        (None, None) => t!("health-request", target, outcome = trace.result()),
    };

    let finding = Finding { at: failure.at, ..state(cluster, object, "RequestFailed", sentence) };
    let pod = from.as_ref().and_then(|it| lookup::get::<Pod>(cluster, it));

    // The cluster may have changed since.
    if failure.is_over || cluster.now() - failure.at > OVER_FOR {
        return finding;
    }
    let client = pod.as_ref().map_or(Client::Other, Client::Pod);
    let explained = read_trace(cluster, trace, client, finding.clone());

    // A node only hosts the client, so advice for that Pod would read as the node's own problem.
    let is_about_hosted_pod = object.get::<Node>().is_some() && explained.faults.is_empty();
    if is_about_hosted_pod || refusals::is_outdated(cluster, failure, &explained) {
        finding
    } else {
        explained
    }
}

fn of_restarts(cluster: &Cluster, member: &Object) -> Option<Finding> {
    let container = ContainerRef::all(member.get()?).find(|container| {
        let exit = container.status.last_state.terminated.as_ref().and_then(|it| it.finished_at);
        exit.is_some_and(|exit| cluster.now() - exit.instant() < OPEN_FOR)
    })?;

    let sentence = t!("health-restarted", name = container.spec.name, pod = member.name());
    let field = container.status_path("restartCount");
    Some(state(cluster, member, "Restarted", sentence).following(FieldRef::of(member, &field)))
}

/// Finds a liveness probe that fails or can't run, but hasn't had its container restarted.
fn of_liveness(cluster: &Cluster, member: &Object) -> Option<Finding> {
    let record = lookup::latest(cluster, member, Topic::Liveness, "")?;
    let container =
        ContainerRef::all(member.get()?).find(|it| it.spec.name == record.evidence.container)?;
    let process = container.process(cluster).filter(|process| process.running())?;
    (record.at >= process.started).then(|| Finding::recorded(record, ""))
}

fn of_commands(cluster: &Cluster, object: &Object, scope: &Scope) -> Option<Finding> {
    let failure = cluster.failed_commands().find(|failure| {
        let line = match &failure.command {
            cluster::Command::Terminal(line) => line.as_str(),
            _ => "",
        };
        let records = cluster.invocations().of_session(failure.session);
        let arguments = records.iter().flat_map(|record| &record.invocation.words[1..]);

        // Only the line has the text of a here-document.
        let texts: Vec<&str> =
            arguments.map(String::as_str).chain([line, &failure.output]).collect();
        if failure.at < created(object) {
            return false;
        }
        if texts.iter().any(|text| scope.is_named_in(text)) {
            return true;
        }

        // A policy can refuse a request about any object, but a wait fails for its own object's sake.
        let is_wait = records.iter().any(|it| {
            it.invocation.kubectl_verb() == "wait" || it.invocation.operand(0) == "status"
        });
        let may_apply = scope.is_open && records.iter().any(|it| it.invocation.is_api_client());
        may_apply && !is_wait
            || (may_apply || failure.lacks_access) && !names_application(cluster, &texts)
    })?;

    let sentence = t!("health-command", command = failure.command.words(), error = failure.error);
    let finding = Finding { at: failure.at, ..state(cluster, object, "CommandFailed", sentence) };
    let finding = origins::with_access(cluster, &scope.pods, finding);
    let finding = data::with_loss(cluster, &scope.pods, &failure.error, finding);
    Some(with_denial(cluster, &failure.output, finding))
}

/// Continues a failed command with the API server's record of the denial that it printed, unless a
/// role or a binding has changed since.
fn with_denial(cluster: &Cluster, output: &str, finding: Finding) -> Finding {
    let mut denials = denials(cluster, OPEN_FOR);
    let Some(record) = denials.find(|it| output.contains(it.evidence.message.as_str())) else {
        return finding;
    };
    if !is_still_denied(cluster, record) {
        return finding;
    }

    let denial = Finding::recorded(record, "");
    let sentences = [permission(&denial).unwrap_or_default(), denial.origin.to_string()];
    Finding {
        cause: Cause::Refusal(finding.observation.message.to_string()),
        origin: sentences.join(" ").trim().into(),
        inputs: denial.inputs,
        suspects: denial.suspects,
        ..finding
    }
}

/// Returns whether a command or its error names a workload, a Pod or a Service of the user's.
fn names_application(cluster: &Cluster, texts: &[&str]) -> bool {
    let words: BTreeSet<&str> =
        texts.iter().flat_map(|text| text.split([' ', '/', '"', '=', '\n'])).collect();
    let kinds = api::KINDS.iter().copied().filter(|kind| workloads::KINDS.contains(&kind.kind));
    let mut objects =
        kinds.chain([Pod::INFO, Service::INFO]).flat_map(|kind| list(cluster, kind, ""));
    objects.any(|object| {
        !lookup::is_addon(object.namespace())
            && object.name() != "kubernetes"
            && words.contains(&object.name().as_str())
    })
}

fn of_events(cluster: &Cluster, object: &Object, scope: &Scope) -> Option<Finding> {
    let events = list(cluster, Event::INFO, object.namespace());
    lookup::warnings(&events).find_map(|event| {
        let member = scope.members(object).find(|it| it.meta().uid == event.involved_object.uid)?;
        let at = instant(event.last_timestamp.or(event.metadata.creation_timestamp));

        // A Pod has recovered if it became ready afterward, and anything else if it was written.
        let is_over = match member.get::<Pod>() {
            Some(pod) => {
                let ready = pod.ready_condition()?.last_transition_time?.instant();
                at <= ready.max(created(member) + STARTS_IN)
            }
            None => at + Duration::secs(1) <= lookup::written(cluster, member.meta()),
        };
        let sentence = t!("health-warning", name = member.name(), message = event.message);
        counts(cluster, at, is_over, created(member))
            .then(|| Finding { at, ..state(cluster, member, &event.reason, sentence) })
    })
}

/// Checks that no container's log ends with an error. A program can fail and keep running.
fn of_logs(cluster: &Cluster, member: &Object) -> Option<Finding> {
    let since = Some(cluster.now() - OPEN_FOR);
    member.get::<Pod>()?.spec.containers.iter().find_map(|container| {
        let log =
            cluster.log_tail_since(&Key::of(member.meta()), &container.name, LOG_LINES, since)?;
        let line: Str = log
            .lines()
            // This notice names a program, which may be called `failover.py`.
            .filter(|line| !runtime::resolve::is_not_run_notice(line))
            // A refused request has its own record, which also knows whether it has worked since.
            .filter(|line| !runtime::ErrorEntry::is_line(line))
            .rfind(|line| ERROR_WORDS.split('|').any(|word| line.to_lowercase().contains(word)))?
            .into();
        let sentence = t!("health-log", name = container.name, pod = member.name(), line);
        let finding = state(cluster, member, "ErrorInLog", sentence);
        let pods = std::slice::from_ref(member);
        Some(data::with_loss(cluster, pods, &line, origins::with_access(cluster, pods, finding)))
    })
}
