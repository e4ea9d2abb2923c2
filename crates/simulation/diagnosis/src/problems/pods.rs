//! Finds failing and stuck Pods, and merges them by workload and symptom.

use api::Object;
use api::batch::v1::Job;
use api::core::v1::{ContainerStatus, Pod, Probe};
use api::object::Key;
use api::well_known::CONTROLLER_REVISION_HASH;
use base::{BTreeMap, BTreeSet, Duration, Instant, Str};
use i18n::t;
use protocol::StatusIcon;

use super::scan::{Backend, ProblemId, SETTLES_IN, Scan, Subject, subject};
use super::{Problem, Symptom, Target};
use crate::lookup::{instant, owner, top_controller};
use crate::references::missing_reference;
use crate::revision::Outdated;
use crate::rules::containers::pending_probe;
use crate::rules::pods::is_repaired;
use crate::scope::TERMINATES_IN;
use crate::verdict::PodState;
use crate::{Cause, findings_of};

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
/// A container that keeps exiting within this time is in a crash loop.
const SHORT_RUN: Duration = Duration::secs(120);
/// The number of restarts from which a running container may be in a crash loop.
const LOOP_RESTARTS: i32 = 2;
/// The cost of comparing two revisions, in visits.
const REVISION_VISITS: usize = 20;

/// The state of a Pod that isn't plainly healthy.
enum State {
    /// The Pod is fine, or no longer matters.
    Fine,
    /// The Pod is on its way to becoming ready.
    Starting,
    /// The Pod suffers from the problem of a node, a component or a PVC.
    Victim(ProblemId),
    /// The Pod has a problem of its own.
    Fault { symptom: Symptom, title: String, mark: StatusIcon, since: Instant },
}

fn fault(symptom: Symptom, title: &str, mark: StatusIcon, since: Instant) -> State {
    State::Fault { symptom, title: title.into(), mark, since }
}

/// What the failure of a Pod says about its workload.
#[derive(Clone, Copy)]
enum Revision {
    /// The Pod is of the current template.
    Current,
    /// The template has changed, but has the same fault.
    StillFaulty,
    /// The template is repaired, and the controller is replacing the Pod.
    Repaired,
    /// The template is repaired, but the controller waits.
    RepairedButKept,
}

/// The verdict on each revision that has a failing Pod, by its controller's UID and its hash.
#[derive(Default)]
struct Revisions(BTreeMap<(Str, Str), Revision>);

impl Revisions {
    fn of(&mut self, scan: &mut Scan<'_>, pod: &Object, workload: &Object) -> Revision {
        let Some(owner) = pod.meta().owner_references.first() else { return Revision::Current };
        let hash = pod.meta().labels.get(CONTROLLER_REVISION_HASH).cloned().unwrap_or_default();

        *self.0.entry((owner.uid.clone(), hash)).or_insert_with(|| {
            scan.visits += REVISION_VISITS;
            if Outdated::of(scan.cluster, pod.meta()).is_none() {
                return Revision::Current;
            }
            if !is_repaired(scan.cluster, pod) {
                return Revision::StillFaulty;
            }
            let chain = findings_of(scan.cluster, workload);
            match chain.iter().any(|it| matches!(it.cause, Cause::OutdatedPod(_) | Cause::Paused)) {
                true => Revision::RepairedButKept,
                false => Revision::Repaired,
            }
        })
    }
}

/// Returns whether a scan has to look at a Pod.
pub fn is_suspect(pod: &Pod) -> bool {
    let is_ready = pod.is_ready();
    pod.metadata.deletion_timestamp.is_some()
        || !(is_ready || pod.status.phase == "Succeeded")
        || (is_ready && pod.statuses().any(|status| status.restart_count >= LOOP_RESTARTS))
}

/// Reports the problems of the suspected Pods.
pub fn scan(scan: &mut Scan<'_>, suspects: &BTreeSet<Key>) {
    let mut faults: BTreeMap<(Subject, Symptom), ProblemId> = BTreeMap::new();
    let mut groups: BTreeMap<(Option<ProblemId>, Subject), (Object, usize)> = BTreeMap::new();
    let mut previous: Option<(Object, Object)> = None;
    let mut revisions = Revisions::default();
    let mut shown_by_outdated_pod = BTreeSet::new();
    scan.visits += 2 * suspects.len();

    for key in suspects {
        let Some(object) = scan.get::<Pod>(key) else { continue };
        let Some(pod) = object.get::<Pod>() else { continue };

        // Replicas are next to each other, so most Pods have the previous one's workload.
        let sibling = previous.take().filter(|(other, workload)| {
            workload.get::<Pod>().is_none()
                && other.namespace() == object.namespace()
                && other.meta().owner_references == pod.metadata.owner_references
        });
        let workload =
            sibling.map_or_else(|| top_controller(scan.cluster, object.clone()), |(_, it)| it);
        previous = Some((object.clone(), workload.clone()));
        if pod.metadata.deletion_timestamp.is_some() {
            scan.replacing.insert(subject(&workload));
        }

        let mut state = state(scan, &object, pod, &workload);
        let mut evidence = &object;
        let mut is_outdated = false;
        if matches!(state, State::Fault { symptom, .. } if symptom != Symptom::StuckDeleting) {
            match revisions.of(scan, &object, &workload) {
                Revision::Current => {}
                Revision::StillFaulty => is_outdated = true,
                Revision::Repaired => state = State::Starting,
                Revision::RepairedButKept => evidence = &workload,
            }
        }

        // A scheduling gate is a deliberate wait, unless the template no longer has it and the Pod
        // holds up the rollout.
        if matches!(state, State::Starting) && !pod.spec.scheduling_gates.is_empty() {
            let title = "SchedulingGated";
            if matches!(revisions.of(scan, &object, &workload), Revision::RepairedButKept) {
                let created = instant(pod.metadata.creation_timestamp);
                state = fault(Symptom::Unscheduled, title, StatusIcon::Pending, created);
                evidence = &workload;
            } else {
                scan.note_unsettled(&workload, title);
            }
        }

        let cause = match state {
            State::Fine => continue,
            State::Starting => None,
            State::Victim(cause) => Some(cause),
            State::Fault { symptom, title, mark, since } => {
                let problem = |since| {
                    Problem::new(&workload, symptom, &title, since).marked(mark).shown_by(evidence)
                };
                let id = *faults.entry((subject(&workload), symptom)).or_insert_with(|| {
                    let id = scan.report(problem(since));
                    shown_by_outdated_pod.extend(is_outdated.then_some(id));
                    id
                });

                // Why? looks at the current revision first, so its Pod replaces an outdated one.
                if !is_outdated && shown_by_outdated_pod.remove(&id) {
                    scan.problems[id] = problem(scan.problems[id].since);
                }
                scan.problems[id].since = scan.problems[id].since.min(since);
                Some(id)
            }
        };

        scan.affected_pods.extend(cause.map(|cause| (key.clone(), cause)));
        let (_, count) = groups.entry((cause, subject(&workload))).or_insert((workload, 0));
        if *count == 0 && pod.status.phase != "Failed" {
            let backend = Backend { meta: object.meta().clone(), workload: None, cause };
            scan.backends.entry(key.namespace.clone()).or_default().push(backend);
        }
        *count += 1;
    }

    for ((cause, owner), (workload, count)) in groups {
        let Some(cause) = cause else {
            scan.note_unsettled(&workload, t!("problem-not-ready"));
            continue;
        };
        let is_own =
            matches!(&scan.problems[cause].target, Target::Object(it) if subject(it) == owner);
        let object = Target::Object(workload.clone()).label();
        let text = match (is_own, workload.info().kind) {
            (true, "Pod") => continue,
            (true, _) => t!("problem-impact-own-pods", count),
            (false, "Pod") => t!("problem-impact-pod", object),
            (false, _) => t!("problem-impact-pods", count, object),
        };
        scan.affects(cause, &workload, text);
        scan.causes.entry(owner).or_insert(cause);
    }
}

fn state(scan: &Scan<'_>, object: &Object, pod: &Pod, workload: &Object) -> State {
    let node = scan.cause("Node", Key::new("", pod.spec.node_name.clone()));
    let node = node.filter(|id| scan.problems[*id].symptom == Symptom::NodeDown);

    // A Pod's deletion timestamp is the end of its grace period.
    if let Some(deadline) = pod.metadata.deletion_timestamp.map(|time| time.instant()) {
        // A workload can be stuck too, so a title that is filed under one has to name its subject.
        let title = if workload.get::<Pod>().is_some() {
            t!("problem-stuck")
        } else {
            t!("problem-pod-stuck")
        };
        return match node {
            _ if !scan.has_lasted(deadline, TERMINATES_IN) => State::Fine,
            Some(node) => State::Victim(node),
            None => fault(Symptom::StuckDeleting, title, StatusIcon::Terminating, deadline),
        };
    }

    let state = PodState::of(pod);
    let (mark, word) = (state.icon(), apiserver::pod_status_column(pod));
    let created = instant(pod.metadata.creation_timestamp);
    let since = pod.ready_condition().map_or(created, |ready| instant(ready.last_transition_time));
    if state == PodState::Failed {
        let is_history = is_of_finished_job(scan, object);

        // kubectl's status column shows how an evicted Pod's container exited, such as Completed.
        let title: &str = if pod.status.reason == "Evicted" { "Evicted" } else { &word };
        return if is_history { State::Fine } else { fault(Symptom::Failed, title, mark, since) };
    }
    if let Some(cause) = node.or_else(|| unbound_claim(scan, pod)) {
        return State::Victim(cause);
    }

    let is_looping = pod.statuses().any(|status| is_between_crashes(scan, status));
    match state {
        PodState::Succeeded | PodState::Failed | PodState::Terminating => State::Fine,
        // One container has done its work, and the others may yet.
        PodState::Failing if word == "Completed" && pod.spec.restart_policy != "Always" => {
            State::Fine
        }
        PodState::Failing => failing(pod, &word, since),
        _ if is_looping => failing(pod, "CrashLoopBackOff", since),
        PodState::NotObserved | PodState::Unschedulable => unscheduled(scan, pod, created),
        PodState::Creating => creating(scan, pod, &word, since),
        PodState::NotReady => unready(scan, object, pod, since),
        PodState::Unknown => fault(Symptom::NotReady, &word, mark, since),
        PodState::Ready => State::Fine,
    }
}

/// Classifies a container error. Statuses that alternate, such as ErrImagePull and
/// ImagePullBackOff, get one title.
fn failing(pod: &Pod, word: &str, since: Instant) -> State {
    let (init, word) = word.strip_prefix("Init:").map_or(("", word), |word| ("Init:", word));
    let is_oom = pod.statuses().any(|status| {
        let ended = status.state.terminated.as_ref().or(status.last_state.terminated.as_ref());
        ended.is_some_and(|ended| ended.reason == "OOMKilled")
    });

    let (symptom, title) = match word {
        "ErrImagePull" | "ImagePullBackOff" => (Symptom::ImagePull, "ImagePullBackOff"),
        "InvalidImageName" | "ErrImageNeverPull" => (Symptom::ImagePull, word),
        "CreateContainerConfigError" | "CreateContainerError" => (Symptom::Configuration, word),
        _ if is_oom => (Symptom::Crash, "OOMKilled"),
        _ if pod.statuses().any(|status| status.restart_count > 0) => {
            (Symptom::Crash, "CrashLoopBackOff")
        }
        _ => (Symptom::Crash, word),
    };
    fault(symptom, &format!("{init}{title}"), StatusIcon::CrashLoop, since)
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

fn unscheduled(scan: &Scan<'_>, pod: &Pod, created: Instant) -> State {
    if !pod.spec.scheduling_gates.is_empty() {
        return State::Starting;
    }
    if let Some(scheduler) = scan.outage("kube-scheduler") {
        return State::Victim(scheduler);
    }

    let (title, limit) = match pod.condition("PodScheduled") {
        Some(_) => ("FailedScheduling", SCHEDULES_IN),
        None => ("Pending", CREATES_IN),
    };
    match scan.has_lasted(created, limit) && scan.has_lasted(Instant::START, CLUSTER_STARTS_IN) {
        true => fault(Symptom::Unscheduled, title, StatusIcon::Pending, created),
        false => State::Starting,
    }
}

fn creating(scan: &Scan<'_>, pod: &Pod, word: &str, since: Instant) -> State {
    let has_started = pod.statuses().any(|status| status.state.waiting.is_none());
    if !has_started
        && !pod.is_condition_true("PodReadyToStartContainers")
        && scan.has_lasted(since, SETTLES_IN)
        && missing_reference(scan.cluster, &pod.metadata.namespace, &pod.spec).is_some()
    {
        return fault(Symptom::StuckCreating, "FailedMount", StatusIcon::CrashLoop, since);
    }

    match scan.has_lasted(since, if has_started { INITIALIZES_IN } else { CREATES_IN }) {
        true => {
            fault(Symptom::StuckCreating, &t!("problem-stuck-in", word), StatusIcon::Pending, since)
        }
        false => State::Starting,
    }
}

/// A running Pod is starting until its probes have had their time, unless it was ready before.
fn unready(scan: &Scan<'_>, object: &Object, pod: &Pod, since: Instant) -> State {
    let running = pod.statuses().filter_map(|status| status.state.running.as_ref());
    let started = running.map(|running| instant(running.started_at)).max().unwrap_or(since);

    let budget = |probe: &Option<Box<Probe>>| {
        probe.as_ref().map_or(0, |probe| {
            i64::from(probe.initial_delay_seconds)
                + i64::from(probe.period_seconds) * i64::from(probe.failure_threshold)
        })
    };
    let containers = || pod.spec.containers.iter();
    let seconds =
        containers().map(|it| budget(&it.startup_probe) + budget(&it.readiness_probe)).max();
    let limit = Duration::secs(seconds.unwrap_or(0).min(86_400)).max(READY_IN);

    let is_probed = containers().any(|container| container.readiness_probe.is_some());
    let was_ready = is_probed && since.since(started) > SETTLES_IN;
    let title = if was_ready || scan.has_lasted(started.max(since), limit) {
        let has_failed = pod.status.container_statuses.iter().any(|status| !status.ready);
        if is_probed && has_failed { t!("problem-readiness") } else { t!("problem-unready") }
    } else if scan.has_lasted(started, READY_IN)
        && pending_probe(scan.cluster, object, pod).is_some_and(|it| it.is_failure())
    {
        t!("problem-probe-port")
    } else {
        return State::Starting;
    };
    fault(Symptom::NotReady, title, StatusIcon::NotReady, since)
}

/// Returns the problem of a PVC that a Pod is waiting for.
fn unbound_claim(scan: &Scan<'_>, pod: &Pod) -> Option<ProblemId> {
    let volumes = pod.spec.volumes.iter().filter(|_| pod.status.phase == "Pending");
    volumes.filter_map(|volume| volume.persistent_volume_claim.as_ref()).find_map(|claim| {
        let key = Key::new(pod.metadata.namespace.clone(), claim.claim_name.clone());
        scan.cause("PersistentVolumeClaim", key)
    })
}

/// Returns whether a Pod belongs to a finished Job, whose own status then tells the outcome.
fn is_of_finished_job(scan: &Scan<'_>, pod: &Object) -> bool {
    let owner = owner(scan.cluster, pod.meta());
    owner.as_ref().and_then(Object::get::<Job>).is_some_and(Job::has_finished)
}
