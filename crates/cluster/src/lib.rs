//! Wires every part together: virtual time, faults, the log of inputs, checkpoints by cloning, replay.
//!
//! [`Cluster`] is the only value that knows every part. It is a pure function of its [`Config`] and the
//! [`Entry`]s of its log: run twice, it gives the same [`Cluster::trace_hash`].

pub mod bench;
mod boot;
mod cloud;
pub mod command;
pub mod config;
mod control_plane;
mod disks;
mod edge;
mod engine;
pub mod faults;
mod metrics;
pub mod process;
mod proxy;
mod quorum;
mod streams;
mod terminal;
mod traffic;

use api::Kind as _;
use api::core::v1::Pod;
use api::wire::{WatchEvent, WatchSpec};
use apiserver::ledger::WriteRecord;
use apiserver::{ApiServer, WatchId};
use base::{BTreeMap, BTreeSet, HashMap, Instant, Rng, Shared, Str};
use kube_proxy::Memories;
use kubelet::LogOptions;
use network::Fabric;
use sim::Queue;

pub use cloud_controller_manager::Cloud;
pub use command::{Command, Entry, LogError, read_log, write_log};
pub use config::{Config, NodeGroup, Parts, Provider, SchedulerConfig};
pub use edge::{HttpAnswer, HttpWatch};
pub use etcd::members::{MEMBERS_MAX, MemberState};
pub use faults::{ComponentKind, Fault};
pub use process::{Body, Pid, Process};
pub use quorum::Later;
pub use streams::{StreamId, refused_late};
pub use terminal::{Asked, TerminalOutput};
pub use traffic::{Tally, trace_text};

use engine::{Event, Route};

/// A request that a pod made over the cluster's network.
#[derive(Clone, Debug)]
pub struct RequestRecord {
    /// When it was sent.
    pub at: Instant,
    /// The pod, as namespace and name; none for somebody outside.
    pub from: Option<(Str, Str)>,
    /// Everything that happened to it.
    pub trace: network::Trace,
}

/// A whole cluster at a moment of virtual time. A clone is a checkpoint; objects are shared.
#[derive(Clone)]
pub struct Cluster {
    config: Config,
    now: Instant,
    queue: Queue<Event>,
    server: ApiServer,
    server_running: bool,
    server_wake: Option<(Instant, sim::Ticket)>,
    /// The members of etcd, where there are several.
    quorum: Option<Box<quorum::Quorum>>,
    /// How often definitions of custom kinds had changed when those who follow them were told.
    definitions_known: u64,
    processes: Vec<Process>,
    /// The kubelet of each node.
    nodes: BTreeMap<Str, Pid>,
    /// Parts whose pods run, where the control plane has a node.
    parts_as_pods: BTreeSet<ComponentKind>,
    /// The same for kube-proxy, by node.
    proxy_pods: BTreeMap<Str, control_plane::ProxyPod>,
    /// Nodes without power.
    off: BTreeMap<Str, ()>,
    /// Kubelets of machines that are gone; new machines take their places.
    retired: Vec<Pid>,
    catalogue: std::sync::Arc<runtime::Catalogue>,
    cloud: Option<Box<Cloud>>,
    cloud_wake: Option<(Instant, sim::Ticket)>,
    routes: HashMap<WatchId, Route>,
    outside: BTreeMap<WatchId, Vec<WatchEvent>>,
    streams: BTreeMap<WatchId, apiserver::http::Stream>,
    /// Streams into containers.
    opened: streams::Opened,
    /// What lies on the disks that pods have used.
    disks: runtime::Disks,
    fabric: Fabric,
    memories: Memories,
    rng: Rng,
    log: Shared<Vec<Entry>>,
    /// The number of the command that is carried out, or was last.
    commands: u32,
    events_done: u64,
    trace: u64,
    traced: i64,
    heard: std::collections::VecDeque<RequestRecord>,
    /// The same for requests without an answer, which are fewer and matter more.
    lost: std::collections::VecDeque<RequestRecord>,
    /// How many requests pods have made, and how many of them nobody answered.
    asked: (u64, u64),
    /// What happened to pods until somebody takes it.
    moments: std::collections::VecDeque<kubelet::Moment>,
    /// Pods that are parts of the cluster, by address.
    fronts: BTreeMap<network::IpAddr, traffic::Front>,
    /// The metrics server's memory, while one runs.
    meter: Option<metrics::Meter>,
    terminals: terminal::Terminals,
    files: BTreeMap<Str, Str>,
    printed: Vec<TerminalOutput>,
}

impl Cluster {
    /// A cluster with its control plane and nodes started, at [`Instant::START`].
    pub fn new(config: Config) -> Cluster {
        boot::cluster(config)
    }

    /// The virtual time.
    pub fn now(&self) -> Instant {
        self.now
    }

    /// What it was made from.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// The API server, to read.
    pub fn server(&self) -> &ApiServer {
        &self.server
    }

    /// Whether the API server answers.
    pub fn server_running(&self) -> bool {
        self.server_running
    }

    /// The processes.
    pub fn processes(&self) -> &[Process] {
        &self.processes
    }

    /// The process of a component on a node. Without a node, the first of the control plane.
    pub fn process(&self, component: ComponentKind, node: &str) -> Option<&Process> {
        self.pid_of(component, node).map(|pid| &self.processes[pid])
    }

    /// The last lines of a container's log: those of its last run if it has printed nothing in this one.
    pub fn last_words(&self, pod: &api::Key, container: &str, lines: usize) -> Option<String> {
        let object = self.server.get(Pod::INFO, &pod.namespace, &pod.name)?;
        let process = self.process(ComponentKind::Kubelet, &object.get::<Pod>()?.spec.node_name)?;
        let Body::Kubelet(kubelet) = &process.body else { return None };
        [false, true].into_iter().find_map(|previous| {
            let options = LogOptions { tail: Some(lines), previous, ..LogOptions::default() };
            let text = kubelet.logs(&pod.namespace, &pod.name, container, &options).ok();
            text.filter(|text| !text.is_empty())
        })
    }

    /// The network.
    pub fn fabric(&self) -> &Fabric {
        &self.fabric
    }

    /// The cloud provider, if there is one.
    pub fn cloud(&self) -> Option<&Cloud> {
        self.cloud.as_deref()
    }

    /// Whether a node has power.
    pub fn has_power(&self, node: &str) -> bool {
        !self.off.contains_key(node)
    }

    /// Everything done to the cluster from outside, in order.
    pub fn log(&self) -> &[Entry] {
        &self.log
    }

    /// The command that a trigger names. Those of the log count from 1, those of the timeline from [`command::TIMELINE`].
    pub fn command_of(&self, number: u32) -> Option<&Command> {
        let entry = match number.checked_sub(command::TIMELINE) {
            Some(at) => self.config.timeline.get(at as usize),
            None => self.log.get(number.checked_sub(1)? as usize),
        };
        entry.map(|entry| &entry.command)
    }

    /// Every command with its number and time, whether it has come already or not: first those of the timeline.
    pub fn commands(&self) -> impl Iterator<Item = (u32, Instant, &Command)> {
        let start = self.config.start - Instant::START;
        let timeline = (command::TIMELINE..).zip(&self.config.timeline);
        let timeline =
            timeline.map(move |(number, entry)| (number, entry.at + start, &entry.command));
        timeline
            .chain((1..).zip(&*self.log).map(|(number, entry)| (number, entry.at, &entry.command)))
    }

    /// How many events were carried out.
    pub fn events_done(&self) -> u64 {
        self.events_done
    }

    /// A number that two runs share if they made the same writes at the same times.
    pub fn trace_hash(&self) -> u64 {
        self.trace
    }

    /// Tells the API server how Go declares its structs, for a message that shows a whole document.
    pub fn set_field_order(&mut self, order: apiserver::FieldOrder) {
        self.server.set_field_order(order);
    }

    /// Opens a watch for somebody outside (the page, a test). Fetch its events with [`Cluster::take_watched`].
    pub fn watch(&mut self, interest: WatchSpec) -> Option<WatchId> {
        let id = self.server.watch(interest, None).ok()?;
        self.routes.insert(id, Route::Outside);
        self.pump();
        Some(id)
    }

    /// Takes the events that an outside watch has seen.
    pub fn take_watched(&mut self, id: WatchId) -> Vec<WatchEvent> {
        self.outside.get_mut(&id).map(std::mem::take).unwrap_or_default()
    }

    /// Takes the requests of pods and of people outside since the last call, in order; of many the newest, and all that
    /// were lost.
    pub fn take_heard(&mut self) -> Vec<RequestRecord> {
        let mut all: Vec<RequestRecord> = self.heard.drain(..).chain(self.lost.drain(..)).collect();
        base::sort::by_key(&mut all, |heard| heard.at);
        all
    }

    /// How many requests pods have made over the network since the start, and how many of them nobody answered.
    pub fn asked(&self) -> (u64, u64) {
        self.asked
    }

    /// Takes what happened to pods since the last call; of many steps towards their ends the newest.
    pub fn take_moments(&mut self) -> Vec<kubelet::Moment> {
        self.moments.drain(..).collect()
    }

    /// How many pods of namespace `default` are Running.
    pub fn pods_running(&self) -> usize {
        let interest = WatchSpec { namespace: "default".into(), ..WatchSpec::all(Pod::INFO) };
        let pods = self.server.list(&interest).map(|list| list.items).unwrap_or_default();
        let phase =
            |object: &api::Object| object.get::<Pod>().is_some_and(|p| p.status.phase == "Running");
        pods.iter().filter(|object| phase(object)).count()
    }

    /// Why a revision was written, and why that was, back to a person, a timer or the start.
    pub fn chain_of_causes(&self, revision: i64) -> Vec<&WriteRecord> {
        const CHAIN_MAX: usize = 64;
        let mut chain = Vec::new();
        let mut next = Some(revision);
        while let Some(record) = next.and_then(|revision| self.server.cause_of(revision)) {
            chain.push(record);
            next = match record.cause.trigger {
                api::wire::Trigger::Revision(earlier) if earlier < record.revision => Some(earlier),
                _ => None,
            };
            if chain.len() == CHAIN_MAX {
                break;
            }
        }
        chain
    }

    pub(crate) fn pid_of(&self, component: ComponentKind, node: &str) -> Option<Pid> {
        if component == ComponentKind::Kubelet {
            return self.nodes.get(node).copied();
        }
        self.pids_of(component, node).first().copied()
    }

    /// The processes of a component; without a node, all of the control plane.
    pub(crate) fn pids_of(&self, component: ComponentKind, node: &str) -> Vec<Pid> {
        if component == ComponentKind::Kubelet {
            return self.nodes.get(node).copied().into_iter().collect();
        }
        let meant = |p: &Process| p.component == component && (node.is_empty() || p.node == node);
        (0..self.processes.len()).filter(|pid| meant(&self.processes[*pid])).collect()
    }

    /// Folds the writes since the last call into the trace.
    fn note_writes(&mut self) {
        let fresh: Vec<u64> = self
            .server
            .writes()
            .take_while(|record| record.revision > self.traced)
            .map(fingerprint)
            .collect();
        for print in fresh.into_iter().rev() {
            self.trace = (self.trace ^ print).wrapping_mul(0x0100_0000_01b3);
        }
        self.traced = self.server.revision();
    }
}

fn fingerprint(record: &WriteRecord) -> u64 {
    let mut hash = 0xcbf2_9ce4_8422_2325u64;
    let mut eat = |bytes: &[u8]| {
        for byte in bytes {
            hash = (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
        }
    };
    eat(&record.revision.to_le_bytes());
    eat(&record.time.0.to_le_bytes());
    eat(record.kind.kind.as_bytes());
    eat(record.key.namespace.as_bytes());
    eat(record.key.name.as_bytes());
    eat(record.verb.as_bytes());
    hash
}
