//! Finds failing and stuck Pods, and merges them by workload and cause.

use api::Object;
use api::batch::v1::Job;
use api::core::v1::{ContainerStatus, Pod, PodCondition, Probe};
use api::object::Key;
use base::{BTreeMap, BTreeSet, Duration, Instant};
use i18n::t;
use protocol::StatusIcon;

use super::scan::{Backend, Finding, FindingId, SETTLES_IN, Scan, Target, instant, subject};
use crate::diagrams::Subject;
use crate::status::pod_state;

/// How long a Pod may be unschedulable, for example while its PVC is bound.
const SCHEDULES_IN: Duration = Duration::secs(5);
/// How long the first nodes take to become ready.
const CLUSTER_STARTS_IN: Duration = Duration::secs(15);
/// How long a Pod may take to be picked up by a scheduler, or to create its containers.
const CREATES_IN: Duration = Duration::secs(60);
/// How long init containers may run.
const INITIALIZES_IN: Duration = Duration::secs(180);
/// The least time that a container gets to become ready.
const READY_IN: Duration = Duration::secs(30);
/// How long a Pod may exist after its grace period.
const TERMINATES_IN: Duration = Duration::secs(10);
/// A container that keeps exiting within this time is in a crash loop.
const SHORT_RUN: Duration = Duration::secs(120);
/// The number of restarts from which a running container may be in a crash loop.
const LOOP_RESTARTS: i32 = 2;

/// The state of a Pod that isn't plainly healthy.
enum Diagnosis {
    /// The Pod is fine, or no longer matters.
    Fine,
    /// The Pod is on its way to becoming ready.
    Starting,
    /// The Pod suffers from the problem of a node, a component or a PVC.
    Victim(FindingId),
    /// The Pod has a problem of its own.
    Fault { reason: &'static str, title: String, mark: StatusIcon, since: Instant },
}

fn fault(reason: &'static str, title: &str, mark: StatusIcon, since: Instant) -> Diagnosis {
    Diagnosis::Fault { reason, title: title.into(), mark, since }
}

/// Returns whether a scan has to look at a Pod.
pub fn is_suspect(pod: &Pod) -> bool {
    let is_ready = condition(pod, "Ready").is_some_and(|ready| ready.status == "True");
    pod.metadata.deletion_timestamp.is_some()
        || !(is_ready || pod.status.phase == "Succeeded")
        || (is_ready && statuses(pod).any(|status| status.restart_count >= LOOP_RESTARTS))
}

/// Reports the problems of the suspected Pods.
pub fn scan(scan: &mut Scan<'_>, suspects: &BTreeSet<Key>) {
    let world = scan.world;
    let mut faults: BTreeMap<(Subject, &'static str), FindingId> = BTreeMap::new();
    let mut groups: BTreeMap<(Option<FindingId>, Subject), usize> = BTreeMap::new();
    scan.visits += 2 * suspects.len();
    let mut previous: Option<(&Pod, &Object)> = None;
    for object in suspects.iter().filter_map(|key| world.object("Pod", key)) {
        let Some(pod) = object.get::<Pod>() else { continue };
        let diagnosis = diagnose(scan, object, pod);
        // Replicas are next to each other, so most Pods have the previous one's workload.
        let sibling = previous.filter(|(other, workload)| {
            workload.get::<Pod>().is_none()
                && other.metadata.namespace == pod.metadata.namespace
                && other.metadata.owner_references == pod.metadata.owner_references
        });
        let workload = sibling.map_or_else(|| scan.workload(object), |(_, workload)| workload);
        previous = Some((pod, workload));
        let cause = match diagnosis {
            Diagnosis::Fine => continue,
            Diagnosis::Starting => None,
            Diagnosis::Victim(cause) => Some(cause),
            Diagnosis::Fault { reason, title, mark, since } => {
                let id = *faults.entry((subject(workload), reason)).or_insert_with(|| {
                    let finding = Finding::new(workload, reason, &title, since);
                    let evidence = Some(object.clone());
                    let cause = wrong_probe_port(scan, pod).filter(|_| reason == "probe-port");
                    scan.report(subject(workload), Finding { mark, evidence, cause, ..finding })
                });
                scan.findings[id].since = scan.findings[id].since.min(since);
                Some(id)
            }
        };
        let count = groups.entry((cause, subject(workload))).or_default();
        if *count == 0 && pod.status.phase != "Failed" {
            let backend = Backend { meta: &pod.metadata, cause };
            scan.backends.entry(pod.metadata.namespace.clone()).or_default().push(backend);
        }
        *count += 1;
    }
    for ((cause, owner), count) in groups {
        let (Some(cause), Some(workload)) = (cause, world.object(owner.kind, &owner.key)) else {
            continue;
        };
        let Target { key, label: object } = Target::of(workload);
        let text = match (scan.findings[cause].target.key == key, owner.kind) {
            (true, "Pod") => continue,
            (true, _) => t!("problem-impact-own-pods", count),
            (false, "Pod") => t!("problem-impact-pod", object),
            (false, _) => t!("problem-impact-pods", count, object),
        };
        scan.affects(cause, workload, text);
        scan.causes.entry(owner).or_insert(cause);
    }
}

fn diagnose(scan: &Scan<'_>, object: &Object, pod: &Pod) -> Diagnosis {
    let node = scan.cause("Node", Key::new("", pod.spec.node_name.clone()));
    let node = node.filter(|id| scan.findings[*id].reason == "down");
    // A Pod's deletion timestamp is the end of its grace period.
    if let Some(deadline) = pod.metadata.deletion_timestamp.map(|time| time.instant()) {
        return match node {
            _ if !scan.has_lasted(deadline, TERMINATES_IN) => Diagnosis::Fine,
            Some(node) => Diagnosis::Victim(node),
            None => fault("stuck", t!("problem-stuck"), StatusIcon::Terminating, deadline),
        };
    }
    let state = pod_state(pod);
    let created = instant(pod.metadata.creation_timestamp);
    let since = condition(pod, "Ready").map_or(created, |c| instant(c.last_transition_time));
    if state.mark == StatusIcon::Failed {
        return match is_of_finished_job(scan, object) {
            true => Diagnosis::Fine,
            false => fault("failed", &state.word, StatusIcon::Failed, since),
        };
    }
    if let Some(cause) = node.or_else(|| unbound_claim(scan, pod)) {
        return Diagnosis::Victim(cause);
    }
    let is_looping = statuses(pod).any(|status| is_between_crashes(scan, status));
    match state.mark {
        // The phase becomes Succeeded a moment after the containers have exited.
        _ if state.word == "Completed" && pod.spec.restart_policy != "Always" => Diagnosis::Fine,
        StatusIcon::CrashLoop => failing(pod, &state.word, since),
        _ if is_looping => failing(pod, "CrashLoopBackOff", since),
        StatusIcon::Pending => unscheduled(scan, pod, created),
        StatusIcon::Creating => creating(scan, pod, &state.word, since),
        StatusIcon::NotReady => unready(scan, pod, since),
        StatusIcon::Unknown => fault("unknown", &state.word, StatusIcon::Unknown, since),
        _ => Diagnosis::Fine,
    }
}

/// Classifies a container error. Statuses that alternate, such as ErrImagePull and
/// ImagePullBackOff, get one title.
fn failing(pod: &Pod, word: &str, since: Instant) -> Diagnosis {
    let (init, word) = word.strip_prefix("Init:").map_or(("", word), |word| ("Init:", word));
    let is_oom = statuses(pod).any(|status| {
        let ended = status.state.terminated.as_ref().or(status.last_state.terminated.as_ref());
        ended.is_some_and(|ended| ended.reason == "OOMKilled")
    });
    let (reason, title) = match word {
        "ErrImagePull" | "ImagePullBackOff" => ("image", "ImagePullBackOff"),
        "InvalidImageName" | "ErrImageNeverPull" => ("image", word),
        "CreateContainerConfigError" | "CreateContainerError" => ("config", word),
        _ if is_oom => ("crash", "OOMKilled"),
        _ if statuses(pod).any(|status| status.restart_count > 0) => ("crash", "CrashLoopBackOff"),
        _ => ("crash", word),
    };
    fault(reason, &format!("{init}{title}"), StatusIcon::CrashLoop, since)
}

/// Returns whether a container keeps restarting, and hasn't yet outlived its previous run.
fn is_between_crashes(scan: &Scan<'_>, status: &ContainerStatus) -> bool {
    let (Some(running), Some(last)) = (&status.state.running, &status.last_state.terminated) else {
        return false;
    };
    let lasted = instant(last.finished_at).since(instant(last.started_at));
    status.restart_count >= LOOP_RESTARTS
        && lasted <= SHORT_RUN
        && !scan.has_lasted(instant(running.started_at), lasted + Duration::secs(10))
}

fn unscheduled(scan: &Scan<'_>, pod: &Pod, created: Instant) -> Diagnosis {
    if !pod.spec.scheduling_gates.is_empty() {
        return Diagnosis::Starting;
    }
    if let Some(scheduler) = scan.outage("kube-scheduler") {
        return Diagnosis::Victim(scheduler);
    }
    let (title, limit) = match condition(pod, "PodScheduled") {
        Some(_) => ("FailedScheduling", SCHEDULES_IN),
        None => ("Pending", CREATES_IN),
    };
    match scan.has_lasted(created, limit) && scan.has_lasted(Instant::START, CLUSTER_STARTS_IN) {
        true => fault("unscheduled", title, StatusIcon::Pending, created),
        false => Diagnosis::Starting,
    }
}

fn creating(scan: &Scan<'_>, pod: &Pod, word: &str, since: Instant) -> Diagnosis {
    let has_started = statuses(pod).any(|status| status.state.waiting.is_none());
    if !has_started && scan.has_lasted(since, SETTLES_IN) && lacks_volume_source(scan, pod) {
        return fault("creating", "FailedMount", StatusIcon::CrashLoop, since);
    }
    match scan.has_lasted(since, if has_started { INITIALIZES_IN } else { CREATES_IN }) {
        true => fault("creating", &t!("problem-stuck-in", word), StatusIcon::Pending, since),
        false => Diagnosis::Starting,
    }
}

/// Returns whether a Pod mounts a ConfigMap or Secret that doesn't exist.
fn lacks_volume_source(scan: &Scan<'_>, pod: &Pod) -> bool {
    pod.spec.volumes.iter().any(|volume| {
        let config_map = volume.config_map.as_ref().map(|c| ("ConfigMap", &c.name, c.optional));
        let secret = volume.secret.as_ref().map(|s| ("Secret", &s.secret_name, s.optional));
        config_map.or(secret).is_some_and(|(kind, name, optional)| {
            let key = Key::new(pod.metadata.namespace.clone(), name.clone());
            optional != Some(true) && scan.world.object(kind, &key).is_none()
        })
    })
}

/// A running Pod is starting until its probes have had their time, unless it was ready before.
fn unready(scan: &Scan<'_>, pod: &Pod, since: Instant) -> Diagnosis {
    let running = statuses(pod).filter_map(|status| status.state.running.as_ref());
    let started = running.map(|running| instant(running.started_at)).max().unwrap_or(since);
    let budget = |probe: &Option<Box<Probe>>| {
        probe.as_ref().map_or(0, |probe| {
            i64::from(probe.initial_delay_seconds)
                + i64::from(probe.period_seconds) * i64::from(probe.failure_threshold)
        })
    };
    let containers = || pod.spec.containers.iter();
    let seconds = containers().map(|c| budget(&c.startup_probe) + budget(&c.readiness_probe)).max();
    let limit = Duration::secs(seconds.unwrap_or(0).min(86_400)).max(READY_IN);
    let is_probed = containers().any(|container| container.readiness_probe.is_some());
    let was_ready = is_probed && since.since(started) > SETTLES_IN;
    if !was_ready && !scan.has_lasted(started.max(since), limit) {
        // A long initial delay would hide this fault for minutes.
        if scan.has_lasted(started.max(since), READY_IN) && wrong_probe_port(scan, pod).is_some() {
            return fault("probe-port", t!("problem-probe-port"), StatusIcon::NotReady, since);
        }
        return Diagnosis::Starting;
    }
    let has_failed = pod.status.container_statuses.iter().any(|status| !status.ready);
    let title =
        if is_probed && has_failed { t!("problem-readiness") } else { t!("problem-unready") };
    fault("unready", title, StatusIcon::NotReady, since)
}

/// Explains a readiness probe for a closed port, in a container that listens on a declared one.
fn wrong_probe_port(scan: &Scan<'_>, pod: &Pod) -> Option<String> {
    pod.spec.containers.iter().find_map(|container| {
        let probe = container.readiness_probe.as_ref()?;
        let port = probe.http_get.as_ref().map(|http| &http.port);
        let port = port.or(probe.tcp_socket.as_ref().map(|tcp| &tcp.port))?;
        let port = u16::try_from(port.int()).ok().filter(|_| port.as_str().is_none())?;
        let mut declared =
            container.ports.iter().filter_map(|it| u16::try_from(it.container_port).ok());
        // A declared port may still open.
        if declared.clone().any(|it| it == port) || !scan.facts.is_closed(pod, port) {
            return None;
        }
        let actual = declared.find(|it| !scan.facts.is_closed(pod, *it))?;
        Some(t!("problem-probe-port-closed", port, name = container.name, actual))
    })
}

/// Returns the problem of a PVC that a Pod is waiting for.
fn unbound_claim(scan: &Scan<'_>, pod: &Pod) -> Option<FindingId> {
    let volumes = pod.spec.volumes.iter().filter(|_| pod.status.phase == "Pending");
    volumes.filter_map(|volume| volume.persistent_volume_claim.as_ref()).find_map(|claim| {
        let key = Key::new(pod.metadata.namespace.clone(), claim.claim_name.clone());
        scan.cause("PersistentVolumeClaim", key)
    })
}

/// Returns whether a Pod belongs to a finished Job, whose own status then tells the outcome.
fn is_of_finished_job(scan: &Scan<'_>, pod: &Object) -> bool {
    let owner = scan.world.controller(&subject(pod)).filter(|owner| owner.kind == "Job");
    owner.and_then(|owner| scan.world.get::<Job>(&owner.key)).is_some_and(|job| {
        let mut conditions = job.status.conditions.iter().filter(|c| c.status == "True");
        conditions.any(|c| c.type_ == "Complete" || c.type_ == "Failed")
    })
}

fn condition<'a>(pod: &'a Pod, type_: &str) -> Option<&'a PodCondition> {
    pod.status.conditions.iter().find(|condition| condition.type_ == type_)
}

fn statuses(pod: &Pod) -> impl Iterator<Item = &ContainerStatus> {
    pod.status.init_container_statuses.iter().chain(&pod.status.container_statuses)
}
