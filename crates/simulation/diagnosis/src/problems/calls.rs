//! Turns the broken calls of the Application map into problems.

use api::core::v1::{Pod, Service};
use api::networking::v1::NetworkPolicy;
use api::object::Key;
use api::{Kind as _, Object};
use base::{BTreeMap, Instant, Str};
use i18n::t;
use protocol::StatusIcon;

use super::scan::{ProblemId, SETTLES_IN, Scan};
use super::{Problem, Symptom, Target};
use crate::FieldRef;
use crate::addresses::Setting;
use crate::inside::RunningContainer;
use crate::lookup::instant;
use crate::rules::containers::ContainerRef;
use crate::rules::{origins, services, workloads};
use crate::wording::qualified_name;

/// The number of a caller's Pods whose containers are inspected.
const PODS_MAX: usize = 12;
/// The number of recent writes that are searched for the edit that broke a call.
const WRITES_MAX: usize = 1_000;

/// A call from a workload, an Ingress or a route to a Service.
pub struct Call {
    /// The object that calls.
    pub caller: Object,
    /// Whether the caller is a workload.
    pub is_workload: bool,
    /// The Service, which may not exist.
    pub service: Key,
    /// The host and port, as the caller gives them.
    pub address: String,
    /// The name of what holds the address. `None` if the call was only observed.
    pub source: Option<Str>,
    /// How the address reaches a container, if it comes from a ConfigMap or Secret.
    pub setting: Option<Setting>,
    /// Why the call fails, unless that lies with the Service as a whole.
    pub fault: Option<CallFault>,
}

/// Why a call fails.
pub enum CallFault {
    /// The Service doesn't exist. Holds when it was deleted, if it was.
    MissingService(Option<Instant>),
    /// The Service doesn't have the port.
    WrongPort,
    /// No Pod listens behind the port.
    ClosedPort,
    /// A NetworkPolicy denies the call.
    Denied {
        /// The first of the policies that apply.
        policy: Key,
        /// Whether it's the DNS lookup that is denied.
        is_dns: bool,
        /// What the policies allow, in words.
        rules: String,
    },
}

/// A workload that a deleted Service selected, and that no other Service selects.
pub struct Unexposed {
    /// The workload.
    pub workload: Object,
    /// The deleted Service.
    pub service: Key,
    /// When it was deleted.
    pub since: Instant,
}

/// Reports broken calls. Runs after the scans of Pods and Services.
pub fn scan(scan: &mut Scan<'_>, calls: &[Call], unexposed: &[Unexposed]) {
    // The callers of one Service share a problem, and so do those that one policy denies. Each wrong
    // port is a mistake of its own.
    let mut reported: BTreeMap<(Key, Symptom, &str), ProblemId> = BTreeMap::new();
    for call in calls {
        let caller = match call.is_workload {
            true => call.caller.name().to_string(),
            false => Target::Object(call.caller.clone()).label(),
        };
        let name = &call.service.name;

        if let Some((key, problem)) = broken(scan, call) {
            let address =
                if problem.symptom == Symptom::CallToWrongPort { &call.address } else { "" };
            let id = *reported.entry((key, problem.symptom, address)).or_insert_with(|| {
                let problem = match problem.symptom {
                    Symptom::CallToMissingService | Symptom::CallToWrongPort => {
                        with_history(scan, call, problem)
                    }
                    _ => problem,
                };
                scan.problems.push(problem);
                scan.problems.len() - 1
            });
            scan.affects(id, &call.caller, t!("problem-impact-call", caller, name));
        } else if let Some(cause) =
            scan.cause("Service", call.service.clone()).filter(|_| call.is_workload)
        {
            scan.affects(cause, &call.caller, t!("problem-impact-caller", caller, name));
        }
    }

    for Unexposed { workload, service, since } in unexposed {
        if scan.has_lasted(*since, SETTLES_IN) {
            let title = t!("problem-title-service-deleted");
            let problem = Problem::new(workload, Symptom::ServiceDeleted, title, *since);
            let cause = Some(t!("problem-unexposed", name = qualified_name(service)));
            scan.report(Problem { cause, ..problem.marked(StatusIcon::NotReady) });
        }
    }
}

/// Returns the problem of a call, and the policy or Service that it's about.
fn broken(scan: &Scan<'_>, call: &Call) -> Option<(Key, Problem)> {
    let Call { caller, service, address, .. } = call;
    let name = qualified_name(service);

    let (symptom, title, fault, deleted) = match call.fault.as_ref()? {
        CallFault::Denied { policy: key, is_dns, rules } => {
            let (title, cause) = match is_dns {
                true => (t!("problem-dns-denied"), t!("problem-policy-dns", rules)),
                false => (t!("problem-denied"), t!("problem-policy", rules)),
            };
            let policy = scan.get::<NetworkPolicy>(key)?;
            let problem =
                Problem::new(&policy, Symptom::CallDenied, title, scan.written(policy.meta()));
            return Some((key.clone(), Problem { cause: Some(cause), ..problem }));
        }
        CallFault::ClosedPort => return Some((service.clone(), closed_port(scan, service)?)),
        // The backends of Ingresses and routes are checked with those objects.
        _ if !call.is_workload => return None,
        CallFault::MissingService(deleted) => {
            let fault = t!("problem-call-no-service", name);
            (Symptom::CallToMissingService, t!("problem-missing-service"), fault, *deleted)
        }
        CallFault::WrongPort => {
            let fault = t!("problem-call-no-port", name);
            (Symptom::CallToWrongPort, t!("problem-wrong-port"), fault, None)
        }
    };

    // An apply may still be creating the Service.
    let since = instant(caller.meta().creation_timestamp).max(deleted.unwrap_or(Instant::START));
    if !scan.has_lasted(since, SETTLES_IN) || caller.meta().deletion_timestamp.is_some() {
        return None;
    }

    let origin = match &call.source {
        Some(source) => t!("problem-call-configured", address, source),
        None => t!("problem-call-observed", address),
    };
    let cause = Some(format!("{origin} {fault}"));
    let summary = (symptom == Symptom::CallToMissingService)
        .then(|| t!("summary-problem-no-service", caller = caller.name(), name));
    let missing = (symptom == Symptom::CallToMissingService)
        .then(|| FieldRef::named(Service::INFO, &service.namespace, &service.name, ""));
    let problem = Problem::new(caller, symptom, title, since);
    Some((service.clone(), Problem { cause, missing, summary, ..problem }))
}

/// Dates the problem of a wrong address from the last change that may have brought it, and says if a
/// correction hasn't reached the caller.
fn with_history(scan: &mut Scan<'_>, call: &Call, mut problem: Problem) -> Problem {
    let objects = match call.caller.get::<Pod>() {
        Some(_) => vec![call.caller.clone()],
        None => workloads::pods_of(scan.cluster, &call.caller),
    };
    let pods: Vec<&Pod> = objects.iter().filter_map(Object::get).collect();
    scan.visits += 1 + pods.len();

    let created = pods.iter().map(|pod| instant(pod.metadata.creation_timestamp));
    problem.since = created.chain(last_edit(scan, call)).fold(problem.since, Instant::max);

    let Some(setting) = &call.setting else { return problem };
    let sample = &pods[..pods.len().min(PODS_MAX)];
    let reads = sample.iter().filter_map(|pod| last_read(scan, pod, setting));
    problem.since = reads.fold(problem.since, Instant::max);

    if setting.is_outdated
        && let Some(cause) = &mut problem.cause
        && let Some(reason) = why_outdated(scan, sample, setting)
    {
        *cause += &format!(" {reason}");
    }
    problem
}

/// Returns the last time that a Pod may have received a new value of a setting.
fn last_read(scan: &Scan<'_>, pod: &Pod, setting: &Setting) -> Option<Instant> {
    if let Some(container) = RunningContainer::find(scan.cluster, pod, &setting.container) {
        return Some(container.last_read(&setting.name));
    }

    // From its exit on, a container is known to get the current value.
    let container = ContainerRef::all(pod).find(|it| it.spec.name == setting.container)?;
    Some(container.process(scan.cluster)?.exit.as_ref()?.at)
}

/// Returns when the caller or its Service was last edited, if that is among the recent writes.
fn last_edit(scan: &Scan<'_>, call: &Call) -> Option<Instant> {
    let caller = Key::of(call.caller.meta());
    let mut writes = scan.cluster.server().writes().take(WRITES_MAX);
    let edit = writes.find(|write| {
        let is_caller = write.kind == call.caller.info() && write.key == caller;
        let is_service = write.kind == Service::INFO && write.key == call.service;
        write.verb != "status" && (is_caller || is_service)
    });
    edit.map(|write| write.time)
}

/// Says why a Pod still has the old value of a setting, unless it only waits for the kubelet's next sync.
fn why_outdated(scan: &Scan<'_>, pods: &[&Pod], setting: &Setting) -> Option<Str> {
    // A subPath can mount the whole directory that has the file.
    let holds_setting = |name: &str| {
        setting.name.strip_prefix(name).is_some_and(|it| it.is_empty() || it.starts_with('/'))
    };
    let mut values =
        pods.iter().flat_map(|pod| origins::outdated(scan.cluster, pod, &setting.container));
    Some(values.find(|value| holds_setting(&value.name))?.origin.message)
}

/// Returns the problem of a Service whose other ports work, so that it has none of its own.
fn closed_port(scan: &Scan<'_>, key: &Key) -> Option<Problem> {
    let object = scan.get::<Service>(key).filter(|object| scan.cause_of(object).is_none())?;
    let finding = services::closed_among_open(scan.cluster, &object, None)?;

    let since = scan.written(object.meta());
    let problem = Problem::new(&object, Symptom::NoTraffic, t!("problem-target-port"), since);
    Some(problem.found(scan.cluster, finding))
}
