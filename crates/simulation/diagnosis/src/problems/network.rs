//! Finds Services that can't deliver traffic, and clients whose requests keep failing.

use api::core::v1::{Pod, Service};
use api::discovery::v1::EndpointSlice;
use api::well_known::SERVICE_NAME;
use api::{Key, Kind as _, Object};
use base::{BTreeMap, Duration};
use cluster::{Cluster, FailedRequest};
use i18n::t;
use network::trace::NoAddress;
use network::{HopKind, Outcome};
use protocol::StatusIcon;

use super::scan::{ProblemId, SETTLES_IN, Scan, subject};
use super::{Call, CallFault, Problem, Symptom, Target, calls};
use crate::addresses;
use crate::lookup::{get, instant, is_addon, top_controller};
use crate::rules::containers::LISTENS_IN;
use crate::rules::{refusals, requests, services};
use crate::scope::Scope;
use crate::verdict::{ServiceFault, ServiceState, ServiceVerdict};
use crate::wording::qualified_name;

/// How long a client's requests must keep failing, and how late the next of them may be.
const FAILS_FOR: Duration = Duration::secs(30);
/// The longest pause of a client that still counts as retrying, and of one whose Service is still missing.
const PAUSE_MAX: Duration = Duration::secs(60);
const BACK_OFF_MAX: Duration = Duration::mins(5);
/// The number of recent writes that are searched for a Service's deletion.
const WRITES_MAX: usize = 10_000;

/// Reports the problems of all Services.
pub fn scan(scan: &mut Scan<'_>) {
    let mut slices: BTreeMap<Key, Vec<Object>> = BTreeMap::new();
    for slice in scan.each::<EndpointSlice>() {
        if let Some(name) = slice.meta().labels.get(SERVICE_NAME) {
            let service = Key::new(slice.namespace().clone(), name.clone());
            slices.entry(service).or_default().push(slice);
        }
    }
    for object in &scan.each::<Service>() {
        service(scan, object, slices.get(&Key::of(object.meta())).map_or(&[], Vec::as_slice));
    }
}

/// Reports a client whose requests keep failing, if no other problem can account for that. A
/// NetworkPolicy may deny them on purpose.
pub fn unexplained_requests(scan: &mut Scan<'_>) {
    let cluster = scan.cluster;
    let lasting = cluster.failed_requests().filter(|failure| {
        let is_missing = missing_service(cluster, failure).is_some();
        let pause =
            (failure.at - failure.since).min(if is_missing { BACK_OFF_MAX } else { PAUSE_MAX });

        // The address may be optional. The map reports it if anything shows that it's needed.
        let is_optional = is_missing && failure.trace.is_guess;
        !failure.is_over
            && !is_optional
            && failure.at - failure.since >= FAILS_FOR
            && !scan.has_lasted(failure.at, pause + FAILS_FOR)
            && !failure.trace.hops.iter().any(|hop| matches!(hop.what, HopKind::Denied { .. }))
    });

    let mut lasting: Vec<&FailedRequest> = lasting.filter(|it| it.from.is_some()).collect();
    for problem in &scan.problems {
        if lasting.is_empty() {
            return;
        }
        scan.visits += remove_explained(cluster, problem, &mut lasting);
    }

    // After a repair, only the next failure shows that the problem is still there.
    lasting.retain(|failure| refusals::is_unrepaired(cluster, failure));

    // The oldest failure stays the same while several clients take turns.
    let found = lasting.into_iter().filter_map(|failure| {
        let pod = scan.get::<Pod>(failure.from.as_ref()?)?;

        // The user's request says nothing about the Pod that it was sent through.
        if failure.is_from_user {
            let server = requests::pod_at(cluster, failure.trace.place.as_ref()?)?;
            return Some((failure, pod, server));
        }
        Some((failure, pod.clone(), pod))
    });
    let oldest = found.min_by_key(|(it, ..)| (it.since, it.from.clone()));
    let Some((failure, pod, affected)) = oldest else { return };
    let client = top_controller(cluster, affected);

    // The map reports the same call while it remembers it, so both must give the same problem.
    if !failure.is_from_user
        && let Some(service) = missing_service(cluster, failure)
    {
        let mut writes = cluster.server().writes().take(WRITES_MAX);
        let deletion = writes.find(|write| write.kind == Service::INFO && write.key == service);
        let call = Call {
            caller: client,
            is_workload: true,
            address: service.name.to_string(),
            service,
            source: None,
            setting: None,
            fault: Some(CallFault::MissingService(deletion.map(|write| write.time))),
        };
        return calls::scan(scan, &[call], &[]);
    }

    // If a server fails because its own call does, the client is only affected.
    let caller = requests::failed_caller(cluster, &failure.trace);
    let target = caller.map_or_else(|| client.clone(), |pod| top_controller(cluster, pod));
    let title = match failure.count {
        2 => t!("problem-requests-twice"),
        _ => t!("problem-requests"),
    };
    let problem = Problem::new(&target, Symptom::RequestsFail, title, failure.since);
    let finding = crate::health::of_request(cluster, &pod, failure);
    let id = scan.report(problem.marked(StatusIcon::NotReady).found(cluster, finding));
    if subject(&target) != subject(&client) {
        let impact = t!("problem-impact-caller", caller = client.name(), name = target.name());
        scan.affects(id, &client, impact);
    }
}

/// Removes the failures that a problem may account for. Returns the number of objects visited.
#[cold]
fn remove_explained(
    cluster: &Cluster,
    problem: &Problem,
    failures: &mut Vec<&FailedRequest>,
) -> usize {
    let target = match &problem.target {
        Target::Object(it) if it.info().kind != "Node" && !is_addon(it.namespace()) => it,
        // Any request may depend on the cluster's own components, and so on their nodes.
        _ => {
            failures.clear();
            return 0;
        }
    };

    let blocks_traffic = problem.is_outage
        || matches!(target.info().kind, "Ingress" | "Gateway" | "HTTPRoute" | "NetworkPolicy")
        || matches!(
            problem.symptom,
            Symptom::CallToMissingService | Symptom::CallToWrongPort | Symptom::ServiceDeleted
        );
    if blocks_traffic {
        failures.retain(|failure| shows_whole_path(cluster, failure));
    }

    let mut visits = 0;
    for object in [target].into_iter().chain(problem.impacts.iter().map(|it| &it.0)) {
        if failures.is_empty() {
            break;
        }
        let scope = Scope::of(cluster, object);
        visits += 1 + scope.pods.len();
        failures.retain(|failure| !scope.includes(cluster, failure));
    }
    visits
}

/// Returns whether a request reached its Pod, and can't have failed for a backend behind that.
fn shows_whole_path(cluster: &Cluster, failure: &FailedRequest) -> bool {
    let place = failure.trace.place.as_ref();
    place.is_some_and(|it| it.pod.is_some() && !cluster.is_ingress_controller(it.at.ip()))
        && failure.trace.http().is_none_or(|response| response.status < 500)
}

/// Returns the Service that a failed lookup was meant for, if it still doesn't exist.
fn missing_service(cluster: &Cluster, failure: &FailedRequest) -> Option<Key> {
    let Outcome::Unresolved { name, why: NoAddress::NoSuchHost, .. } = &failure.trace.outcome
    else {
        return None;
    };
    let (keys, is_internal) = addresses::candidates(name, &failure.from.as_ref()?.namespace);
    if !is_internal || keys.iter().any(|key| get::<Service>(cluster, key).is_some()) {
        return None;
    }
    keys.into_iter().next()
}

fn service(scan: &mut Scan<'_>, object: &Object, slices: &[Object]) {
    let Some(service) = object.get::<Service>() else { return };
    let health = services::health(scan.cluster, service, slices);
    let Some(fault) = health.fault() else { return too_wide(scan, object, &health) };

    // Between two crashes, a Pod without probes is ready although it may not listen.
    let is_empty = fault == ServiceFault::NoEndpoints;
    let server = health.faulty_port().and_then(|port| scan.get::<Pod>(port.refusing.first()?));
    let server = server.as_ref().and_then(Object::get::<Pod>);
    let has_restarted = server
        .is_some_and(|pod| pod.status.container_statuses.iter().any(|it| it.restart_count > 0));
    if is_empty || has_restarted {
        let backends = scan.backends.get(object.namespace()).map_or(&[][..], Vec::as_slice);
        scan.visits += backends.len() / 8;

        let selected = backends.iter().filter(|backend| {
            let set = backend.workload.as_ref().and_then(Object::get);
            service.selects(&backend.meta.labels)
                || set.is_some_and(|set| services::selects_member(service, set))
        });
        match selected.map(|backend| backend.cause).max() {
            Some(Some(cause)) => {
                return takes_down(scan, cause, object);
            }
            // The Pods are starting.
            Some(None) if is_empty => {
                return scan.note_unsettled(object, t!("problem-no-endpoints"));
            }
            _ => {}
        }
    }

    // Only the controller is to blame if the Pods are there, and the slices don't say so.
    if is_empty && is_behind(scan, service) {
        return match scan.outage("kube-controller-manager") {
            Some(cause) => takes_down(scan, cause, object),
            None => scan.note_unsettled(object, t!("problem-no-endpoints")),
        };
    }

    let writes = slices.iter().chain([object]).map(|it| scan.written(it.meta()));
    let since = writes.max().unwrap_or(scan.cluster.now());
    let (title, is_settled) = match fault {
        ServiceFault::NoEndpoints => (
            t!("problem-no-endpoints"),
            scan.has_lasted(since, SETTLES_IN)
                && !services::awaits_operator(scan.cluster, object, service),
        ),
        // The slices of a Service with a wrong port may never settle, so its own age counts.
        ServiceFault::ClosedPort(_) => (
            t!("problem-target-port"),
            scan.has_lasted(scan.written(object.meta()), SETTLES_IN)
                && !server.is_some_and(|pod| may_still_listen(scan, service, pod)),
        ),
    };
    if is_settled {
        let summary = Some(fault.summary(&qualified_name(&health.subject)));
        let problem = Problem::new(object, Symptom::NoTraffic, title, since);
        scan.report(Problem { summary, is_outage: true, ..problem });
    } else {
        scan.note_unsettled(object, if is_empty { title } else { t!("problem-refused") });
    }
}

/// Records that a problem leaves a Service without ready endpoints.
fn takes_down(scan: &mut Scan<'_>, cause: ProblemId, service: &Object) {
    let name = qualified_name(&Key::of(service.meta()));
    scan.affects(cause, service, t!("problem-impact-service", name));
    scan.causes.insert(subject(service), cause);
    scan.problems[cause].is_outage = true;
}

/// Returns whether a Service selects ready Pods that its EndpointSlices haven't caught up with.
fn is_behind(scan: &mut Scan<'_>, service: &Service) -> bool {
    scan.visits += scan.cluster.server().pods_running(&service.metadata.namespace) / 8;
    let verdict = ServiceVerdict::with_pods(scan.cluster, service, &|_, _| false);
    verdict.state == ServiceState::NotObserved && verdict.pods.is_some_and(|pods| pods.ready() > 0)
}

/// Returns whether a Pod is ready only for lack of a probe, and its server may still be starting.
fn may_still_listen(scan: &Scan<'_>, service: &Service, pod: &Pod) -> bool {
    let running = pod.status.container_statuses.iter().filter_map(|it| it.state.running.as_ref());
    let started = running.map(|running| instant(running.started_at)).max();
    started.is_some_and(|started| !scan.has_lasted(started, LISTENS_IN))
        && services::open_main_port(scan.cluster, service, pod).is_none()
}

/// Reports a Service that also selects a workload which doesn't listen.
fn too_wide(scan: &mut Scan<'_>, object: &Object, health: &ServiceVerdict) {
    let Some(service) = object.get::<Service>() else { return };
    let is_settled = |key: &Key| {
        scan.get::<Pod>(key)
            .is_some_and(|pod| pod.get().is_some_and(|pod| !may_still_listen(scan, service, pod)))
    };
    let mut mixed = health.ports.iter().filter(|port| {
        !port.listening.is_empty()
            && !port.refusing.is_empty()
            && port.refusing.iter().all(is_settled)
    });
    let Some(finding) = mixed.find_map(|port| services::of_port(scan.cluster, object, port)) else {
        return;
    };

    let since = scan.written(object.meta());
    let problem = Problem::new(object, Symptom::NoTraffic, t!("problem-too-wide"), since);
    scan.report(problem.marked(StatusIcon::NotReady).found(scan.cluster, finding));
}

impl ServiceFault {
    /// Returns the summary of the Service `name`.
    pub fn summary(self, name: &str) -> String {
        match self {
            ServiceFault::NoEndpoints => t!("summary-problem-no-endpoints", name),
            ServiceFault::ClosedPort(port) => t!("summary-problem-port-closed", name, port),
        }
    }
}
