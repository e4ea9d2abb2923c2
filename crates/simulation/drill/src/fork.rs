//! A cluster that runs the application, with the means to act on it and to watch what happens.

use std::sync::Arc;

use api::core::v1::{Event, Node, Pod};
use api::wire::{Change, WatchSpec};
use api::{Json, Kind as _, KindInfo, Object};
use apiserver::WatchId;
use base::{BTreeMap, Duration, Instant, Str};
use cluster::{Body, Cluster, Command, ComponentKind};
use runtime::{Container, Sandbox};
use scenario::{Origin, Share, ViewSpec};

use crate::application::{Application, Manifest, number_at, text_at};
use crate::job::pause;
use crate::traffic::{Target, Traffic};

/// The number of simulator events in one step of a job.
const STEP_EVENTS: u32 = 100;
/// The longest that a drill waits for anything, in virtual time.
const WAIT_MAX: Duration = Duration::mins(45);
/// The longest that a drill waits for a terminal command.
const COMMAND_MAX: Duration = Duration::secs(15);

#[derive(Clone)]
pub(crate) struct Fork {
    pub cluster: Cluster,
    pub app: Arc<Application>,
    pub seed: u32,
    origin: Origin,
    watch: Option<WatchId>,
    /// The Pods of the application's workloads, including deleted ones.
    pub pods: Vec<TrackedPod>,
    /// The workloads that run and became ready, by their indexes in the application.
    pub healthy: Vec<usize>,
    /// The workloads that aren't ready, perhaps only because the simulator guessed something.
    pub guessed: Vec<usize>,
    /// The Service of each healthy workload that has one.
    pub targets: Vec<Target>,
    pub traffic: Vec<Traffic>,
    /// The first port on which each container listened, by workload and container index.
    pub ports: BTreeMap<(usize, usize), u16>,
    /// When the current drill began.
    pub began: Instant,
    /// When a Pod was last created, deleted, or became ready for the first time.
    pub progressed: Instant,
    /// The time between observations, and between requests to a Service.
    pub tick: Duration,
    /// The exit codes of finished terminal sessions.
    exits: BTreeMap<usize, i32>,
    events: u32,
}

#[derive(Clone)]
pub(crate) struct TrackedPod {
    pub pod: Arc<Pod>,
    pub workload: usize,
    pub created: Instant,
    pub ready: Option<Instant>,
    pub terminating: Option<Instant>,
    pub deleted: Option<Instant>,
}

impl TrackedPod {
    pub fn is_active(&self) -> bool {
        self.terminating.is_none() && self.deleted.is_none() && !self.pod.has_finished()
    }

    pub fn is_ready(&self) -> bool {
        self.is_active() && self.pod.is_ready()
    }

    pub fn name(&self) -> &Str {
        &self.pod.metadata.name
    }

    pub fn node(&self) -> &Str {
        &self.pod.spec.node_name
    }

    pub fn restarts(&self) -> i64 {
        self.pod.statuses().map(|container| i64::from(container.restart_count)).sum()
    }

    /// Returns why the scheduler can't place the Pod, without its remarks on preemption.
    pub fn unschedulable(&self) -> Option<&str> {
        let message = &self.pod.condition("PodScheduled").filter(|c| c.status == "False")?.message;
        let remarks = [" no new claims", " preemption:"].into_iter();
        Some(
            &message
                [..remarks.filter_map(|start| message.find(start)).min().unwrap_or(message.len())],
        )
    }
}

impl Fork {
    pub fn new(mut cluster: Cluster, app: Arc<Application>, origin: Origin, seed: u32) -> Fork {
        Fork {
            watch: cluster.watch(WatchSpec::all(Pod::INFO)),
            began: cluster.now(),
            progressed: cluster.now(),
            cluster,
            app,
            seed,
            origin,
            pods: Vec::new(),
            healthy: Vec::new(),
            guessed: Vec::new(),
            targets: Vec::new(),
            traffic: Vec::new(),
            ports: BTreeMap::new(),
            tick: Duration::secs(1),
            exits: BTreeMap::new(),
            events: 0,
        }
    }

    pub fn now(&self) -> Instant {
        self.cluster.now()
    }

    /// Advances by one tick, and sends that tick's requests.
    pub async fn step(&mut self) {
        let until = self.now() + self.tick;
        loop {
            self.events += 1;
            if self.events.is_multiple_of(STEP_EVENTS) {
                pause().await;
            }
            if !self.cluster.step_before(until) {
                break;
            }
        }
        self.cluster.run_until(until);
        self.observe();
        self.send_requests();
    }

    /// Runs until `done` holds or `limit` has passed, and returns whether it holds.
    pub async fn wait(&mut self, limit: Duration, done: &dyn Fn(&Fork) -> bool) -> bool {
        let end = self.now() + limit.min(WAIT_MAX);
        while !done(self) {
            if self.now() >= end {
                return false;
            }
            self.step().await;
        }
        true
    }

    pub async fn sleep(&mut self, span: Duration) {
        self.wait(span, &|_| false).await;
    }

    /// Like [`Fork::wait`], but gives up only once no Pod has made progress for `patience`.
    pub async fn settle(&mut self, patience: Duration, done: &dyn Fn(&Fork) -> bool) -> bool {
        self.progressed = self.now();
        self.wait(WAIT_MAX, &|fork| done(fork) || fork.now() - fork.progressed > patience).await;
        done(self)
    }

    /// Starts a terminal command, and returns its session number.
    pub fn start(&mut self, line: String) -> usize {
        let session = self.cluster.sessions();
        self.cluster.command(Command::Terminal(line.into()));
        session
    }

    /// Returns a session's exit code, once it has ended.
    pub fn exit_code(&self, session: usize) -> Option<i32> {
        self.exits.get(&session).copied()
    }

    /// Runs a terminal command, and returns whether it succeeded.
    pub async fn run(&mut self, line: String) -> bool {
        let session = self.start(line);
        self.succeeds(session).await
    }

    /// Applies manifests, and returns whether the API server accepted all of them.
    pub async fn apply(&mut self, text: String) -> bool {
        let session = self.cluster.sessions();
        self.cluster.command(Command::Apply(text.into()));
        self.succeeds(session).await
    }

    async fn succeeds(&mut self, session: usize) -> bool {
        self.wait(COMMAND_MAX, &|fork| fork.exit_code(session).is_some()).await;
        self.exit_code(session) == Some(0)
    }

    fn observe(&mut self) {
        let now = self.now();
        for output in self.cluster.take_printed() {
            self.exits.extend(output.done.map(|code| (output.session, code)));
        }
        for event in self.watch.map(|id| self.cluster.take_watched(id)).unwrap_or_default() {
            let Some(pod) = event.object.arc::<Pod>() else { continue };
            let known = self.pods.iter().rposition(|p| p.pod.metadata.uid == pod.metadata.uid);
            if known.is_none() {
                let owner = self.app.workloads().find(|(_, workload)| workload.owns(&pod));
                let Some((workload, _)) = owner else { continue };
                let (pod, ready, terminating, deleted) = (pod.clone(), None, None, None);
                self.pods.push(TrackedPod {
                    pod,
                    workload,
                    created: now,
                    ready,
                    terminating,
                    deleted,
                });
            }
            let at = known.unwrap_or(self.pods.len() - 1);
            let tracked = &mut self.pods[at];
            let before = (tracked.ready, tracked.terminating, tracked.deleted);
            if pod.metadata.deletion_timestamp.is_some() {
                tracked.terminating.get_or_insert(now);
            }
            tracked.pod = pod;
            if event.change == Change::Deleted {
                tracked.deleted = Some(now);
            } else if tracked.is_ready() {
                tracked.ready.get_or_insert(now);
            }
            if known.is_none() || before != (tracked.ready, tracked.terminating, tracked.deleted) {
                self.progressed = now;
            }
        }
    }

    pub fn manifest(&self, object: usize) -> &Manifest {
        &self.app.objects[object]
    }

    /// Returns a workload's Pods that still exist.
    pub fn pods_of(&self, workload: usize) -> impl Iterator<Item = &TrackedPod> {
        self.pods.iter().filter(move |pod| pod.workload == workload && pod.deleted.is_none())
    }

    /// Returns an object of the application as it is in the cluster now.
    pub fn live(&self, object: usize) -> Option<Object> {
        let manifest = self.manifest(object);
        let info = KindInfo::find(manifest.text("apiVersion"), &manifest.kind)?;
        self.cluster.server().get(info, &manifest.namespace, &manifest.name)
    }

    /// Returns the number of Pods that a workload should have.
    pub fn desired(&self, workload: usize) -> usize {
        let Some(live) = self.live(workload) else { return 0 };
        let field = match &*self.manifest(workload).kind {
            "Pod" => {
                return live
                    .get::<Pod>()
                    .map_or(0, |pod| usize::from(pod.status.phase != "Succeeded"));
            }
            "DaemonSet" => "status.desiredNumberScheduled",
            _ => "spec.replicas",
        };
        number_at(&live.to_json(), field).unwrap_or(0) as usize
    }

    pub fn ready(&self, workload: usize) -> usize {
        self.pods_of(workload).filter(|pod| pod.is_ready()).count()
    }

    pub fn restarts(&self, workload: usize) -> i64 {
        self.pods_of(workload).map(TrackedPod::restarts).sum()
    }

    /// Returns whether a container of the Pod has contacted anything outside of it.
    pub fn calls_others(&self, pod: &TrackedPod) -> bool {
        let indexes = self.manifest(pod.workload).all_containers().map(|(index, _)| index);
        indexes.filter_map(|index| self.container(pod, index)).any(|(_, it)| it.calls_others)
    }

    /// Returns whether all of a workload's Pods are ready, and none is missing or terminating.
    pub fn is_settled(&self, workload: usize) -> bool {
        let is_done = |pod: &TrackedPod| pod.is_ready() || pod.pod.status.phase == "Succeeded";
        self.pods_of(workload).all(is_done) && self.ready(workload) >= self.desired(workload)
    }

    fn list(&self, spec: &WatchSpec) -> Vec<Object> {
        self.cluster.server().list(spec).map(|list| list.items).unwrap_or_default()
    }

    pub fn nodes(&self) -> Vec<Arc<Node>> {
        self.list(&WatchSpec::all(Node::INFO)).iter().filter_map(Object::arc).collect()
    }

    /// Returns the messages of the Warning events in a workload's namespace whose object's name
    /// starts with `prefix`, oldest first.
    pub fn warnings(&self, workload: usize, prefix: &str) -> Vec<(String, String)> {
        let namespace = self.manifest(workload).namespace.clone();
        let events = self.list(&WatchSpec { namespace, ..WatchSpec::all(Event::INFO) });
        let about = events.iter().filter(|event| event.name().starts_with(prefix));
        let mut events: Vec<Json> = about.map(Object::to_json).collect();
        events.retain(|event| text_at(event, "type") == "Warning");
        base::sort::by(&mut events, |a, b| {
            text_at(a, "lastTimestamp").cmp(text_at(b, "lastTimestamp"))
        });
        events.iter().map(|e| (text_at(e, "reason").into(), text_at(e, "message").into())).collect()
    }

    /// Returns a running container, by its index in [`Manifest::all_containers`], with its sandbox.
    pub fn container(&self, pod: &TrackedPod, index: usize) -> Option<(&Sandbox, &Container)> {
        let process = self.cluster.process(ComponentKind::Kubelet, pod.node())?;
        let Body::Kubelet(kubelet) = &process.body else { return None };
        let (machine, uid) = (kubelet.runtime(), &pod.pod.metadata.uid);
        let spec = &pod.pod.spec;
        // The runtime counts the init containers first.
        let slot =
            index.checked_sub(spec.containers.len()).unwrap_or(spec.init_containers.len() + index);
        Some((machine.pod(uid)?, machine.container(uid, slot)?))
    }

    /// Records the ports of the running containers, which are unknown once they have exited.
    pub fn note_ports(&mut self) {
        let mut ports = std::mem::take(&mut self.ports);
        for pod in &self.pods {
            for (index, _) in self.manifest(pod.workload).lasting_containers() {
                let server =
                    self.container(pod, index).and_then(|(_, container)| container.any_server());
                let port = server.and_then(|server| server.ports.first());
                ports.extend(port.map(|(port, _)| ((pod.workload, index), *port)));
            }
        }
        self.ports = ports;
    }

    /// Returns whether the simulator guessed at a workload's behavior.
    pub fn has_assumptions(&self, workload: usize) -> bool {
        let Some(live) = self.live(workload) else { return false };
        let recorded = self.cluster.server().assumptions_of(&live);
        recorded.iter().any(|assumption| !assumption.lists_unread())
    }

    /// Returns whether a stand-in serves in place of a container's program.
    pub fn is_stand_in(&self, workload: usize, index: usize) -> bool {
        let mut containers = self.pods_of(workload).filter_map(|pod| self.container(pod, index));
        containers.any(|(_, it)| it.any_server().is_some_and(|server| server.is_stand_in))
    }

    /// Returns what the simulator assumed about the cluster and a workload.
    pub fn assumptions(&self, workload: usize) -> Vec<String> {
        let config = self.cluster.config();
        let cpus = config.node_cpu_milli as f64 / 1e3;
        let memory = config.node_memory as f64 / f64::from(1 << 30);
        let mut all =
            vec![i18n::t!("drill-assume-cluster", nodes = self.nodes().len(), cpus, memory)];
        if let Some(live) = self.live(workload) {
            let recorded = self.cluster.server().assumptions_of(&live);
            all.extend(recorded.iter().map(|assumption| assumption.message.to_string()));
        }
        all
    }

    /// Returns a link to this moment that shows an object of the application.
    pub fn replay(&self, object: usize) -> Share {
        self.replay_of(&self.cluster, object)
    }

    /// Like [`Fork::replay`], for a copy of the cluster that has run further commands.
    pub fn replay_of(&self, cluster: &Cluster, object: usize) -> Share {
        let Manifest { kind, namespace, name, .. } = self.manifest(object);
        let kind = kind.to_lowercase();
        let has_diagram = ["deployment", "statefulset", "daemonset", "pod", "service", "configmap"];
        let focus = Some(format!("{kind}/{namespace}/{name}").into());
        Share {
            view: has_diagram.contains(&&*kind).then(|| ViewSpec { diagram: kind.into(), focus }),
            ..Share::of_run(self.origin.clone(), cluster)
        }
    }
}
