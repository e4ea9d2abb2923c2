//! The kubelet's sans-IO state machine, which turns inputs into API requests and network calls.
//!
//! Upstream: `pkg/kubelet/kubelet.go`.

use std::sync::Arc;

use api::core::v1::{Node, ObjectReference, Pod};
use api::object::{Key, Kind, Object};
use api::selector::FieldSelector;
use api::wire::{self, Answer, Cause, Change, Request, Trigger, Verb, WatchEvent, WatchSpec};
use base::{BTreeMap, BTreeSet, Duration, HashMap, Instant, Rng, Str, UidMap, intern};
use client::component::{Component, Input, Outbox};
use client::decision::{Decided, PodStep, StepDetail};
use client::{EventSpec, Recorder};
use compat::Compat;
use network::Trace;

use crate::config::NodeConfig;
use crate::exec::Purpose;
use crate::node::NodeState;
use crate::progress::StepReport;
use crate::refs::References;
use crate::static_pods::{Manifest, Mirror};
use crate::timers::Timer;
use crate::worker::Worker;
use runtime::{ImageRegistry, Machine};

/// The kubelet of one node, together with its container runtime.
#[derive(Clone, Debug)]
pub struct Kubelet {
    pub(crate) config: Arc<NodeConfig>,
    pub(crate) machine: Machine,
    pub(crate) agent: KubeletState,
    pub(crate) now: Instant,
    /// The next request ID. It keeps counting across restarts, so that late responses are not
    /// mismatched.
    next_request_id: u64,
    pub(crate) boot_id: Str,
    /// Whether the node is powered off.
    is_off: bool,
    pub(crate) rng: Rng,
    /// The open exec, attach, port-forward and log sessions.
    pub(crate) sessions: BTreeMap<u32, crate::sessions::Session>,
    pub(crate) sessions_opened: u32,
    pub(crate) host_edits: crate::host::Edits,
    /// The eviction manager's latest log lines, which outlast a restart.
    pub(crate) eviction_log: Arc<Vec<(Instant, Str)>>,
}

/// The in-memory state of the kubelet process, which is lost when it stops.
#[derive(Clone, Debug)]
pub(crate) struct KubeletState {
    pub running: bool,
    pub node: NodeState,
    pub workers: UidMap<Worker>,
    pub uids: HashMap<Key, Str>,
    pub timers: sim::Queue<Timer>,
    pub pending_requests: HashMap<u64, PendingRequest>,
    pub probe_calls: HashMap<u64, (Str, usize, usize, u32)>,
    /// In-flight HTTP hook requests, by call ID.
    pub hook_calls: Vec<(u64, crate::http_hooks::HookRequest)>,
    /// Running hook and probe commands by stream ID: Pod UID, container index and purpose.
    pub execs: HashMap<u32, (Str, usize, Purpose)>,
    /// The port-forward session of each in-flight call.
    pub port_calls: HashMap<u64, u32>,
    pub recorder: Recorder,
    /// The records of decisions that haven't been sent yet.
    pub evidence: Vec<(Str, api::evidence::Evidence)>,
    /// The steps that haven't been reported yet.
    pub steps: Vec<PodStep>,
    pub refs: References,
    pub trigger: Trigger,
    pub requests: Vec<(u64, Request)>,
    /// The offset of PLEG relists within each period.
    pub offset: Duration,
    /// The time at which the serialized image pull queue becomes idle.
    pub pulling_until: Instant,
    /// Images that are being pulled.
    pub pulls: BTreeSet<Str>,
    /// The duration of each running pull, without and with time in the queue.
    pub pull_times: HashMap<(Str, usize), (Duration, Duration)>,
    /// The manifests of static pods by file name.
    pub manifests: BTreeMap<Str, Manifest>,
    /// The mirror Pod of each static Pod, by UID.
    pub mirrors: BTreeMap<Str, Mirror>,
    /// The Pods that a restore of etcd brought back, by UID, until their old workers have finished.
    pub restored_pods: BTreeMap<Str, Arc<Pod>>,
    /// Whether the node's CSINode exists.
    pub csi_node: bool,
    /// When the process started.
    pub started: Instant,
    /// The totals of all admitted Pods: CPU requests, memory requests and Pod count.
    pub reserved: (i64, i64, i64),
    /// The memory and disk pressure state.
    pub pressure: crate::eviction::Pressure,
    /// The totals from the last eviction check.
    pub usage: Option<crate::eviction::TotalUsage>,
    pub collection: crate::image_gc::Collection,
}

/// The number of distinct Events cached for deduplication.
const EVENTS_MAX: usize = 128;

/// The index of the Pod watch in [`Component::interests`]. The other watch is on the Node.
const POD_WATCH: usize = 0;

/// The purpose of an in-flight API request.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PendingRequest {
    /// Creating, reading or updating the Node.
    Node(crate::node::Step),
    /// Creating or renewing the node's Lease.
    Lease,
    /// Writing an Event, identified by the recorder's token.
    Event(u64),
    /// Updating a Pod's status.
    Status(Str),
    /// Reading a Pod again after a conflict.
    Pod(Str),
    /// Deleting a Pod.
    Delete(Str),
    /// Writing the mirror Pod of the static Pod with this UID. The UID is empty for deletions.
    Mirror(Str),
    /// Creating the CSINode.
    CsiNode,
    /// Reading an object that Pods refer to.
    Reference(crate::refs::Name),
}

impl KubeletState {
    fn new(config: &NodeConfig, now: Instant, rng: &mut Rng) -> KubeletState {
        KubeletState {
            running: false,
            node: NodeState::default(),
            workers: UidMap::default(),
            uids: HashMap::default(),
            timers: sim::Queue::new(),
            pending_requests: HashMap::default(),
            probe_calls: HashMap::default(),
            hook_calls: Vec::new(),
            execs: HashMap::default(),
            port_calls: HashMap::default(),
            evidence: Vec::new(),
            steps: Vec::new(),
            recorder: Recorder::new("kubelet", config.name.clone(), "kubelet")
                .remembering(EVENTS_MAX),
            refs: References::default(),
            trigger: Trigger::Start,
            requests: Vec::new(),
            offset: Duration::micros(rng.below(config.times.relist.0.unsigned_abs()) as i64),
            pulling_until: now,
            pulls: BTreeSet::new(),
            pull_times: HashMap::default(),
            manifests: BTreeMap::new(),
            mirrors: BTreeMap::new(),
            restored_pods: BTreeMap::new(),
            csi_node: false,
            started: now,
            reserved: (0, 0, 0),
            pressure: Default::default(),
            usage: None,
            collection: Default::default(),
        }
    }
}

impl Kubelet {
    /// Creates a node that is powered on but whose kubelet has not started yet.
    pub fn new(config: NodeConfig, images: Arc<ImageRegistry>, seed: u64) -> Kubelet {
        let mut rng = Rng::stream(seed, &format!("kubelet/{}", config.name));
        let machine_rng = Rng::stream(seed, &format!("runtime/{}", config.name));
        let mut machine = Machine::new(images, config.internal_ip, machine_rng);
        machine.disk_bytes = Some(config.ephemeral_storage.value() as u64);
        let now = Instant::START;
        let agent = KubeletState::new(&config, now, &mut rng);
        let boot_id = rng.uuid().into();
        Kubelet {
            config: Arc::new(config),
            machine,
            agent,
            now,
            next_request_id: 1,
            boot_id,
            is_off: false,
            rng,
            sessions: BTreeMap::new(),
            sessions_opened: 0,
            host_edits: Default::default(),
            eviction_log: Arc::default(),
        }
    }

    /// Returns the node's configuration.
    pub fn config(&self) -> &NodeConfig {
        &self.config
    }

    /// Sets the changes that apply from now on. A container keeps the programs that it started with.
    pub fn set_compat(&mut self, compat: Compat) {
        self.machine.compat = compat;
    }

    /// Returns whether a Pod has running containers and none of them serves the TCP port.
    pub fn is_closed(&self, uid: &str, port: u16) -> bool {
        let pod = self.machine.pod(uid).filter(|pod| !pod.host_network);
        let slots = pod.iter().flat_map(|pod| &pod.slots);
        let running =
            slots.filter_map(|slot| slot.current.as_deref()).filter(|instance| instance.running());
        running
            .map(|instance| !instance.serves(port))
            .reduce(|all_closed, is_closed| all_closed && is_closed)
            .unwrap_or(false)
    }

    /// Returns whether the kubelet process is running.
    pub fn is_running(&self) -> bool {
        self.agent.running
    }

    /// Stops the kubelet process. Containers keep running, and [`Input::Start`] restarts it.
    pub fn stop(&mut self) {
        self.agent = KubeletState::new(&self.config, self.now, &mut self.rng);
    }

    /// Powers off the node. Containers and the kubelet's in-memory state are lost, but images stay
    /// on disk.
    pub fn power_off(&mut self) {
        self.machine.power_off(self.now);
        self.is_off = true;
        self.boot_id = self.rng.uuid().into();
        self.stop();
    }

    pub(crate) fn send_request(&mut self, pending: PendingRequest, request: Request) {
        let id = self.next_request_id;
        self.next_request_id += 1;
        let cause = Cause { actor: base::lit!("kubelet"), trigger: self.agent.trigger };
        let manager = if request.manager.is_empty() {
            base::lit!("kubelet")
        } else {
            request.manager.clone()
        };

        self.agent.pending_requests.insert(id, pending);
        self.agent.requests.push((id, request.by(manager, cause)));
    }

    pub(crate) fn later(&mut self, wait: Duration, timer: Timer) {
        self.agent.timers.schedule(self.now + wait, timer);
    }

    /// Returns the time of the first PLEG relist after `at`.
    pub(crate) fn tick_after(&self, at: Instant) -> Instant {
        let every = self.config.times.relist.0;
        let since = at.0 - self.agent.offset.0;
        Instant((since.div_euclid(every) + 1) * every + self.agent.offset.0)
    }

    /// Records an Event for a Pod or one of its containers.
    pub(crate) fn pod_event(
        &mut self,
        uid: &str,
        index: Option<usize>,
        type_: &'static str,
        reason: &'static str,
        message: impl Into<Str>,
    ) {
        let report =
            StepReport { type_, reason, message: message.into(), detail: StepDetail::None };
        self.detailed_event(uid, index, report);
    }

    /// Like [`Self::pod_event`], for a step that its reason doesn't identify.
    pub(crate) fn detailed_event(&mut self, uid: &str, index: Option<usize>, report: StepReport) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        let meta = &worker.pod.metadata;
        let about = ObjectReference {
            api_version: base::lit!("v1"),
            kind: base::lit!("Pod"),
            namespace: meta.namespace.clone(),
            name: meta.name.clone(),
            uid: meta.uid.clone(),
            resource_version: meta.resource_version.clone(),
            field_path: index.map(|index| worker.field_path(index)).unwrap_or_default(),
        };

        if report.reason != EventSpec::ASSUMPTION {
            self.report_step(uid, index, report.clone());
        }
        let StepReport { type_, reason, message, .. } = report;
        self.note(EventSpec { about, type_: intern(type_), reason: intern(reason), message });
    }

    pub(crate) fn note(&mut self, note: EventSpec) {
        let now = self.now;
        let trigger = self.agent.trigger;
        self.agent.recorder.record(now, &note, trigger);
    }

    fn start(&mut self) {
        let now = self.now;
        self.agent = KubeletState::new(&self.config, now, &mut self.rng);
        self.agent.running = true;
        self.node_start();
    }

    fn listed(&mut self, watch: usize, objects: Vec<Object>) {
        if watch == POD_WATCH {
            let known: Vec<Str> = self.agent.workers.keys().cloned().collect();
            let listed: Vec<Arc<Pod>> = objects.iter().filter_map(Object::arc::<Pod>).collect();
            self.mirrors_listed(&listed);

            // A list has no deletion events, so Pods that it lacks were deleted in the meantime.
            for uid in known {
                if !self.is_static(&uid) && !listed.iter().any(|pod| pod.metadata.uid == uid) {
                    self.pod_gone(&uid);
                }
            }
            self.drop_orphans(&listed);

            // Account for already started Pods before admitting new ones.
            let (started, new): (Vec<_>, Vec<_>) =
                listed.into_iter().partition(|pod| pod.status.start_time.is_some());
            started.into_iter().chain(new).for_each(|pod| self.pod_seen(pod));

            let static_uids: Vec<Str> = self.agent.mirrors.keys().cloned().collect();
            static_uids.iter().for_each(|uid| self.publish_mirror(uid));
        } else if let Some(node) = objects.iter().find_map(Object::arc::<Node>) {
            self.node_seen(node);
        }
    }

    fn watched(&mut self, watch: usize, event: WatchEvent) {
        self.agent.trigger = Trigger::Revision(event.revision);
        match event.change {
            Change::Bookmark => {}
            Change::Deleted if watch == POD_WATCH => {
                if let Some(pod) = event.object.get::<Pod>()
                    && !self.mirror_gone(pod)
                {
                    let uid = pod.metadata.uid.clone();
                    self.agent.restored_pods.remove(&uid);
                    self.pod_gone(&uid);
                }
            }
            Change::Deleted => self.node_gone(),
            Change::Added | Change::Modified if watch == POD_WATCH => {
                if let Some(pod) = event.object.arc::<Pod>() {
                    if event.change == Change::Added {
                        self.note_return(&pod);
                    }
                    self.pod_seen(pod);
                }
            }
            Change::Added | Change::Modified => {
                if let Some(node) = event.object.arc::<Node>() {
                    self.node_seen(node);
                }
            }
        }
    }

    fn replied(&mut self, id: u64, reply: wire::Reply) {
        let Some(pending) = self.agent.pending_requests.remove(&id) else { return };
        if let Ok(Answer::Object(object, _)) = &reply
            && let Some(version) = object.meta().resource_version.parse::<i64>().ok()
        {
            self.agent.trigger = Trigger::Revision(version);
        }

        match pending {
            PendingRequest::Node(step) => self.node_answered(step, reply),
            PendingRequest::Lease => self.lease_answered(reply),
            PendingRequest::Event(token) => self.agent.recorder.answered(token, &reply),
            PendingRequest::Status(uid) => self.status_answered(&uid, reply),
            PendingRequest::Pod(uid) => self.pod_answered(&uid, reply),
            PendingRequest::Delete(uid) => self.delete_answered(&uid, reply),
            PendingRequest::Mirror(uid) => self.mirror_answered(&uid, reply),
            PendingRequest::CsiNode => self.csi_node_answered(&reply),
            PendingRequest::Reference(name) => self.reference_answered(name, reply),
        }
    }

    fn called(&mut self, id: u64, trace: &Trace) {
        if let Some((uid, index, probe_index, serial)) = self.agent.probe_calls.remove(&id) {
            self.probe_called(&uid, index, probe_index, serial, trace);
        } else if let Some(position) =
            self.agent.hook_calls.iter().position(|(call_id, _)| *call_id == id)
        {
            let (_, request) = self.agent.hook_calls.remove(position);
            self.hook_called(request, trace);
        } else if let Some(session) = self.agent.port_calls.remove(&id) {
            self.port_answered(session, trace);
        } else {
            self.machine.called(id, trace, self.now);
        }
    }

    fn fire(&mut self, timer: Timer) {
        self.agent.trigger = Trigger::Timer;

        match timer {
            Timer::Register => self.register(),
            Timer::Lease => self.renew_lease(),
            Timer::NodeStatus => self.node_status_due(),
            Timer::Relist(uid) => {
                // An on-demand relist may already have handled the change.
                let due = |worker: &mut Worker| std::mem::take(&mut worker.relist);
                if self.agent.workers.get_mut(&uid).is_some_and(due) {
                    self.relisted(&uid);
                }
            }
            Timer::Sync(uid) => {
                let now = self.now;
                let planned =
                    |worker: &mut Worker| worker.planned.take_if(|at| *at <= now).is_some();
                if self.agent.workers.get_mut(&uid).is_some_and(planned) {
                    self.sync(&uid);
                }
            }
            Timer::Job(uid, serial) => {
                if self.agent.workers.get(&uid).is_some_and(|worker| worker.serial == serial) {
                    self.job_done(&uid);
                }
            }
            Timer::Signal(uid, index) => self.signal(&uid, index),
            Timer::Kill(uid, index) => self.kill_due(&uid, index),
            Timer::Final(uid) => self.finish(&uid),
            Timer::Probe(uid, index, probe_index, serial) => {
                self.probe_due(&uid, index, probe_index, serial)
            }
            Timer::Deadline(uid) => self.deadline_due(&uid),
            Timer::Refresh(uid) => self.refresh_due(&uid),
            Timer::Publish(uid) => self.publish(&uid),
        }
    }

    /// Runs the runtime and timers up to the current time, and handles container exits.
    fn catch_up(&mut self) {
        let until = self.now;
        loop {
            let next = match (self.machine.next_wake(), self.agent.timers.peek_time()) {
                (Some(a), Some(b)) => a.min(b),
                (Some(at), None) | (None, Some(at)) => at,
                (None, None) => break,
            };
            if next > until {
                break;
            }

            self.machine.advance(next);
            self.notice_ended();
            while let Some((_, timer)) = self.agent.timers.pop_until(next) {
                self.fire(timer);
                self.notice_ended();
            }
        }
        self.notice_ended();
    }

    fn notice_ended(&mut self) {
        while let Some((uid, at)) = self.machine.ended.pop() {
            self.record_exits(&uid, at);
            self.container_ended(&uid, at);
        }
        self.execs_ended();
    }

    fn flush(&mut self, out: &mut Outbox) {
        out.evidence.append(&mut self.agent.evidence);
        let steps = std::mem::take(&mut self.agent.steps);
        out.decisions.extend(steps.into_iter().map(Decided::Synced));
        self.report_runtime_assumptions();

        for (token, request) in self.agent.recorder.drain() {
            let id = self.next_request_id;
            self.next_request_id += 1;
            self.agent.pending_requests.insert(id, PendingRequest::Event(token));
            out.send(id, request);
        }

        out.requests.append(&mut self.agent.requests);
        for (id, call) in std::mem::take(&mut self.machine.outgoing) {
            out.call(id, call);
        }
    }
}

impl Component for Kubelet {
    fn name(&self) -> &str {
        "kubelet"
    }

    fn interests(&self) -> Vec<WatchSpec> {
        let mut pods = WatchSpec::all(Pod::INFO);
        pods.fields = FieldSelector::equals("spec.nodeName", self.config.name.clone());
        let mut node = WatchSpec::all(Node::INFO);
        node.fields = FieldSelector::equals("metadata.name", self.config.name.clone());
        vec![pods, node]
    }

    fn handle(&mut self, now: Instant, input: Input, out: &mut Outbox) {
        self.now = now;

        if let Input::Start = input {
            self.machine.advance(now);
            if std::mem::take(&mut self.is_off) {
                self.machine.power_on(now);
            }
            self.machine.note_boot(now);
            self.machine.ended.clear();
            self.start();
            self.sync_manifests();
        } else if !self.agent.running {
            // Containers keep running while the kubelet is stopped.
            self.machine.advance(now);
            self.machine.ended.clear();
            if let Input::Called(id, trace) = &input {
                self.machine.called(*id, trace, now);
            }
        } else {
            self.catch_up();
            match input {
                Input::Start | Input::Cloud(..) | Input::Wake => {}
                Input::Listed { watch, objects, revision } => {
                    self.agent.trigger = Trigger::Revision(revision);
                    self.listed(watch, objects);
                }
                Input::Watch { watch, events } => {
                    events.into_iter().for_each(|event| self.watched(watch, event));
                }
                Input::Reply(id, reply) => self.replied(id, reply),
                Input::Called(id, trace) => self.called(id, &trace),
            }

            // The input may have scheduled work for this same instant.
            self.catch_up();
            self.start_restored_pods();
            self.sync_manifests();
        }

        self.flush(out);
    }

    fn next_wake(&self) -> Option<Instant> {
        let timers = if self.agent.running { self.agent.timers.peek_time() } else { None };
        match (timers, self.machine.next_wake()) {
            (Some(a), Some(b)) => Some(a.min(b)),
            (a, b) => a.or(b),
        }
    }
}

/// Builds a GET request for one object.
pub(crate) fn get(kind: &'static api::KindInfo, key: &Key) -> Request {
    Request::new(kind, key, Verb::Get)
}
