//! The kubelet's summaries, against its recorded steps, its workers and the container runtime.

use api::core::v1::Pod;
use base::Instant;
use cluster::decisions::{PodStep, Report, StepDetail};
use cluster::{Body, ComponentKind};
use kubelet::{Job, Kubelet, LifecycleEvent, PodProgress, Probe, Stage};
use protocol::Model;
use protocol::model::inside::kubelet::Part;

use super::{is_label_of, names, node_of, report_of};
use crate::tests::oracle::claim::{Check, Claim, Rule, ensure};

pub const RULES: &[Rule] = &[
    // The node.
    ("summary-kubelet-absent", |claim| ensure(Node::of(claim).is_err(), "the node has one")),
    ("summary-kubelet-off", |claim| {
        let node = Node::of(claim)?;
        claim.equals("node", node.name)?;
        ensure(!claim.cluster.has_power(node.name), "it has power")?;
        ensure(node.running().is_empty(), "containers run")
    }),
    ("summary-kubelet-stopped", |claim| {
        let node = Node::of(claim)?;
        ensure(!node.is_running, "it runs")?;
        claim.equals("containers", node.running().len())
    }),
    ("summary-kubelet-idle", |claim| {
        let node = Node::of(claim)?;
        claim.equals("node", node.name)?;
        ensure(node.is_running && !node.is_partitioned, "it sends no heartbeats")?;
        ensure(node.running().is_empty(), "containers run")?;
        let mut pods = claim.api.all("pod");
        ensure(pods.all(|pod| pod.typed::<Pod>().spec.node_name != *node.name), "a Pod is assigned")
    }),
    ("summary-kubelet-unassigned", |claim| {
        let label = claim.argument("pod");
        let mut pods = claim.api.all("pod").filter(|pod| is_label_of(label, &pod.name));
        ensure(pods.any(|pod| pod.typed::<Pod>().spec.node_name.is_empty()), "it has a node")
    }),
    ("summary-kubelet-orphan", |claim| {
        let node = Node::of(claim)?;
        claim.equals("node", node.name)?;
        let label = claim.argument("pod");
        ensure(node.orphans(claim).iter().any(|name| is_label_of(label, name)), "it is no orphan")
    }),
    // A recorded step.
    ("summary-kubelet-step", |claim| {
        let step = step(claim)?;
        claim.equals("reason", step.reason)?;
        ensure(step.detail != StepDetail::ImagePresent, "the image wasn't pulled")?;
        names(claim, "pod", &step.pod.metadata.name)
    }),
    ("summary-kubelet-image-present", |claim| {
        ensure(step(claim)?.detail == StepDetail::ImagePresent, "it wasn't")
    }),
    ("summary-kubelet-restarted", |claim| {
        ensure(step(claim)?.reason == "Started", "it wasn't started")?;
        ensure(Container::of(claim)?.attempt > 0, "this is its first run")
    }),
    ("summary-kubelet-probe-kill", |claim| {
        let step = step(claim)?;
        let probe = claim.argument("probe");
        let is_stated = step.message.contains(&format!("failed {probe} probe"));
        ensure(step.reason == "Killing" && is_stated, &step.message)
    }),
    // A Pod.
    ("summary-kubelet-mounting", |claim| {
        let worker = worker(claim)?;
        ensure(!worker.is_mounted, "they are mounted")?;
        ensure(matches!(worker.job, Job::Mounting | Job::Fetching), "it does something else")
    }),
    ("summary-kubelet-mount-failed", |claim| {
        let worker = worker(claim)?;
        ensure(!worker.is_mounted, "they are mounted")?;
        let mut evidence = claim.cluster.evidence().map(|record| &record.evidence);
        let has_failed = evidence
            .any(|it| it.subject.uid == worker.pod.metadata.uid && it.reason == "FailedMount");
        ensure(has_failed, "no mount has failed")
    }),
    ("summary-kubelet-sandboxing", |claim| {
        ensure(worker(claim)?.job == Job::Sandbox, "it doesn't")
    }),
    ("summary-kubelet-sandbox-failed", |claim| {
        let uid = worker(claim)?.pod.metadata.uid.clone();
        let sandbox = Node::of(claim)?.kubelet.runtime().pod(&uid);
        ensure(!sandbox.is_some_and(|it| it.ready), "it has a sandbox")?;
        let Report::PodStep(_, step) = report_of(claim)? else { return Err("no step".into()) };
        ensure(step.is_warning, "nothing has failed")
    }),
    ("summary-kubelet-awaits-pod", |claim| {
        let (node, (key, _)) = (Node::of(claim)?, drawn_pod(claim)?);
        let uid = &claim.api.get(key).ok_or("it doesn't exist")?.object.meta().uid;
        ensure(node.is_running, "the kubelet is stopped")?;
        ensure(node.kubelet.pod_progress().all(|it| it.pod.metadata.uid != *uid), "it has the Pod")
    }),
    ("summary-kubelet-starting", |claim| {
        let (node, pod) = (Node::of(claim)?, drawn_pod(claim)?);
        let stored = claim.api.get(pod.0).ok_or("it doesn't exist")?.typed::<Pod>();
        let count = stored.spec.init_containers.len() + stored.spec.containers.len();
        let has_started = |index| node.kubelet.runtime().container(&stored.metadata.uid, index);
        ensure((0..count).any(|index| has_started(index).is_none()), "all have started")
    }),
    ("summary-kubelet-steady", |claim| {
        let (node, worker) = (Node::of(claim)?, worker(claim)?);
        ensure(worker.stage == Stage::Syncing, format_args!("it is {:?}", worker.stage))?;
        let is_well = |index| {
            let container = node.kubelet.runtime().container(&worker.pod.metadata.uid, index);
            container.is_some_and(|it| it.exit.as_ref().is_none_or(|exit| exit.code == 0))
        };
        ensure((0..worker.containers.len()).all(is_well), "a container doesn't run")
    }),
    ("summary-kubelet-terminating", |claim| {
        ensure(worker(claim)?.stage == Stage::Terminating, "it doesn't")
    }),
    ("summary-kubelet-ended", |claim| {
        let (key, name) = drawn_pod(claim)?;
        let is_replaced = claim.api.get(key).is_some_and(|pod| pod.is_active());
        ensure(!Node::of(claim)?.running().contains(&name), "a container runs")?;
        let has_ended = |worker: PodProgress| worker.stage != Stage::Syncing;
        ensure(is_replaced || worker(claim).ok().is_none_or(has_ended), "it hasn't ended")
    }),
    ("summary-kubelet-pod-failed", |claim| {
        claim.equals("reason", worker(claim)?.failure.ok_or("it hasn't failed")?.0)
    }),
    // A container.
    ("summary-kubelet-pulling", |claim| {
        let container = Container::of(claim)?;
        ensure(container.worker.job == Job::Pulling(container.index), "it doesn't")
    }),
    ("summary-kubelet-creating", |claim| {
        let Container { worker, index, .. } = Container::of(claim)?;
        ensure([Job::Starting(index), Job::PostStart(index)].contains(&worker.job), "it doesn't")
    }),
    ("summary-kubelet-pull-failed", |claim| waits(claim, |reason| reason.contains("Image"))),
    ("summary-kubelet-back-off", |claim| waits(claim, |reason| reason == "CrashLoopBackOff")),
    ("summary-kubelet-start-failed", |claim| waits(claim, |reason| reason.ends_with("Error"))),
    ("summary-kubelet-exited", |claim| {
        claim.equals("code", Container::of(claim)?.exit_code.ok_or("it hasn't exited")?)
    }),
    ("summary-kubelet-stopping", |claim| {
        let Container { worker, index, since, .. } = Container::of(claim)?;
        ensure(since.is_some() && worker.containers[index].stops_by.is_some(), "it doesn't")
    }),
    ("summary-kubelet-awaits-init", |claim| {
        let Container { worker, index, since, .. } = Container::of(claim)?;
        let spec = worker.pod.spec.init_containers.get(index).ok_or("it is no init container")?;
        ensure(spec.restart_policy.is_none() && since.is_some(), "it doesn't have to finish")
    }),
    ("summary-kubelet-unhealthy", |claim| {
        let Container { worker, index, since, .. } = Container::of(claim)?;
        let kind = match claim.argument("probe") {
            "startup" => Probe::Startup,
            "liveness" => Probe::Liveness,
            _ => Probe::Readiness,
        };
        let last = claim.api.pod_events.iter().rev().find_map(|event| match &event.what {
            LifecycleEvent::Probed(result)
                if event.pod.1 == worker.pod.metadata.name
                    && event.pod.0 == worker.pod.metadata.namespace
                    && result.container == worker.containers[index].name
                    && result.probe == kind =>
            {
                Some((event.at, result.good))
            }
            _ => None,
        });
        let has_failed = last.zip(since).is_some_and(|((at, good), since)| !good && at >= since);
        ensure(has_failed, "its last attempt didn't fail")
    }),
];

/// The node that is drawn.
pub struct Node<'a> {
    name: &'a str,
    kubelet: &'a Kubelet,
    pub is_running: bool,
    pub is_partitioned: bool,
}

impl<'a> Node<'a> {
    /// Looks the node up, and checks that the drawing doesn't hide its orphans.
    pub fn of(claim: &Claim<'a>) -> Result<Node<'a>, String> {
        let name = node_of(claim)?;
        let process = claim.cluster.process(ComponentKind::Kubelet, name).ok_or("no kubelet")?;
        let Body::Kubelet(kubelet) = &process.body else { return Err("no kubelet".into()) };
        let is_running = process.running && claim.cluster.has_power(name);
        let node =
            Node { name, kubelet, is_running, is_partitioned: process.link.is_partitioned() };

        let orphans = node.orphans(claim);
        let is_drawn = |name: &&str| claim.board.items().any(|item| item.name == *name);
        ensure(orphans.is_empty() || orphans.iter().any(is_drawn), format!("{orphans:?} run too"))?;
        Ok(node)
    }

    /// Returns the name of the Pod of each running container.
    fn running(&self) -> Vec<&'a str> {
        self.running_with_uids().into_iter().map(|(_, name)| name).collect()
    }

    fn running_with_uids(&self) -> Vec<(&'a str, &'a str)> {
        let mut running = Vec::new();
        for (uid, sandbox) in self.kubelet.runtime().pods() {
            let containers = sandbox.slots.iter().filter_map(|slot| slot.current.as_deref());
            let count = containers.filter(|container| container.exit.is_none()).count();
            running.extend(std::iter::repeat_n((uid.as_str(), sandbox.name.as_str()), count));
        }
        running
    }

    /// Returns the names of the Pods that run here, but that the API server doesn't have.
    fn orphans(&self, claim: &Claim<'_>) -> Vec<&'a str> {
        let is_stored = |uid: &str| {
            claim.api.all("pod").map(|pod| pod.object.meta()).any(|meta| {
                meta.uid == *uid
                    || meta.annotations.text("kubernetes.io/config.mirror") == Some(uid)
            })
        };
        let running = self.running_with_uids().into_iter();
        running.filter(|(uid, _)| !is_stored(uid)).map(|(_, name)| name).collect()
    }
}

/// The container `$container` of the Pod whose steps are drawn.
struct Container {
    worker: PodProgress,
    index: usize,
    /// When it started, if it runs.
    since: Option<Instant>,
    exit_code: Option<i32>,
    attempt: i32,
}

impl Container {
    fn of(claim: &Claim<'_>) -> Result<Container, String> {
        let (name, worker) = (claim.argument("container"), worker(claim)?);
        let index = worker.containers.iter().position(|it| it.name == *name);
        let index = index.ok_or("the Pod has no such container")?;

        let instance =
            Node::of(claim)?.kubelet.runtime().container(&worker.pod.metadata.uid, index);
        Ok(Container {
            worker,
            index,
            since: instance.filter(|it| it.exit.is_none()).map(|it| it.started),
            exit_code: instance.and_then(|it| Some(it.exit.as_ref()?.code)),
            attempt: instance.map_or(0, |it| it.attempt),
        })
    }
}

/// Returns the key and the name of the Pod whose steps are drawn, which has to be `$pod` if the
/// message has that.
fn drawn_pod<'a>(claim: &Claim<'a>) -> Result<(&'a str, &'a str), String> {
    let item = claim.board.items().find(|item| {
        matches!(&item.model, Model::Kubelet(part) if matches!(&**part, Part::Pod(it) if it.is_first))
    });
    let item = item.ok_or("no Pod is drawn")?;
    if claim.message.arguments.iter().any(|(name, _)| name == "pod") {
        names(claim, "pod", &item.name)?;
    }
    Ok((&item.key, &item.name))
}

/// Returns the running kubelet's newest worker for the drawn Pod.
fn worker(claim: &Claim<'_>) -> Result<PodProgress, String> {
    let (node, (key, _)) = (Node::of(claim)?, drawn_pod(claim)?);
    ensure(node.is_running, "the kubelet is stopped")?;

    let is_drawn = |it: &PodProgress| key == format!("pod/{}", api::Key::of(&it.pod.metadata));
    let newest = node.kubelet.pod_progress().filter(is_drawn).max_by_key(|worker| worker.since);
    newest.ok_or_else(|| "the kubelet doesn't know the Pod".into())
}

/// Returns the recorded step, which has to be about `$container` on the drawn node.
fn step<'a>(claim: &Claim<'a>) -> Result<&'a PodStep, String> {
    let Report::PodStep(node, step) = report_of(claim)? else {
        return Err("the decision is no step".into());
    };
    ensure(*node == *Node::of(claim)?.name, "the step was on another node")?;
    claim.equals("container", &step.container)?;
    Ok(step)
}

fn waits(claim: &Claim<'_>, is_stated: fn(&str) -> bool) -> Check {
    let Container { worker, index, since, .. } = Container::of(claim)?;
    let (reason, _) = worker.containers[index].waiting.as_ref().ok_or("it doesn't wait")?;
    ensure(since.is_none() && is_stated(reason), format_args!("it waits with {reason}"))
}
