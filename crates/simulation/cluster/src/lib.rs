//! Connects all simulated components into a cluster, with virtual time, faults, an input log,
//! checkpoints and replay.
//!
//! [`Cluster`] owns every component. Its state is a pure function of its [`Config`] and its log of
//! [`Entry`] values, so two runs give the same [`Cluster::trace_hash`].

mod boot;
mod cloud;
pub mod command;
pub mod config;
mod containers;
mod control_plane;
pub mod decisions;
mod disks;
pub mod download;
mod edge;
mod engine;
mod evidence;
pub mod faults;
mod journal;
mod local_engine;
mod metrics;
mod node;
mod outcomes;
mod parked;
mod platform;
pub mod process;
mod proxy;
mod quorum;
mod renewals;
mod streams;
mod terminal;
mod traffic;
mod webhooks;

use api::Kind as _;
use api::core::v1::Pod;
use api::wire::{WatchEvent, WatchSpec};
use apiserver::ledger::WriteRecord;
use apiserver::{ApiServer, WatchId};
use base::{BTreeMap, BTreeSet, HashMap, Instant, Rng, Shared, Str};
use kube_proxy::ConntrackState;
use kubelet::LogOptions;
use network::Fabric;
use sim::Queue;

pub use cloud_controller_manager::Cloud;
pub use command::{Command, Entry, LogError, read_log, write_log};
pub use config::{Components, Config, NodeGroup, Provider, SchedulerConfig};
pub use edge::{HttpAnswer, HttpWatch};
pub use etcd::members::{MEMBERS_MAX, MemberState};
pub use evidence::EvidenceRecord;
pub use faults::{ComponentKind, Fault};
pub use outcomes::CommandOutcome;
pub use platform::{Platform, Preset};
pub use process::{Body, Pid, Process};
pub use quorum::Later;
pub use streams::{StreamId, refused_late};
pub use terminal::{
    Asked, Checkout, EDITOR_CLOSED, EDITOR_OPENED, EditRequest, FileTrial, FileUse, FileWatch,
    TerminalOutput,
};
pub use traffic::{RequestId, Tally, trace_text};

use engine::{Event, Route};

/// A recorded request over the cluster network.
#[derive(Clone, Debug)]
pub struct RequestRecord {
    /// The time of the request.
    pub at: Instant,
    /// The namespace and name of the client Pod, or `None` for an external client.
    pub from: Option<(Str, Str)>,
    /// The request's path and outcome.
    pub trace: network::Trace,
}

/// A whole cluster at one point in virtual time. A clone serves as a checkpoint and shares
/// unchanged objects.
#[derive(Clone)]
pub struct Cluster {
    config: Config,
    /// The configurations of the clusters that this one has replaced, oldest first.
    replaced: Shared<Vec<Config>>,
    now: Instant,
    queue: Queue<Event>,
    server: ApiServer,
    server_running: bool,
    server_wake: Option<(Instant, sim::Ticket)>,
    /// The etcd members, if there is more than one.
    quorum: Option<Box<quorum::Quorum>>,
    /// The CRD change count when discovery was last scheduled.
    definitions_known: u64,
    processes: Vec<Process>,
    renewals: renewals::SkippedRenewals,
    /// The kubelet of each node.
    nodes: BTreeMap<Str, Pid>,
    /// The components whose static Pods are running, if there is a control plane node.
    static_pod_components: BTreeSet<ComponentKind>,
    /// The state of each node's kube-proxy Pod.
    proxy_pods: BTreeMap<Str, control_plane::ProxyPod>,
    /// The systemd state of the nodes whose services have been stopped or started.
    services: BTreeMap<Str, node::Services>,
    node_mounts: terminal::NodeMounts,
    user_keys: node::UserKeys,
    /// The nodes that are powered off.
    off: BTreeMap<Str, ()>,
    /// The process slots of terminated nodes, for reuse by new nodes.
    retired: Vec<Pid>,
    image_registry: std::sync::Arc<runtime::ImageRegistry>,
    /// The container engine on the user's machine, once a command has used it.
    docker: Option<Shared<docker::Engine>>,
    docker_wake: Option<(Instant, sim::Ticket)>,
    cloud: Option<Box<Cloud>>,
    cloud_wake: Option<(Instant, sim::Ticket)>,
    routes: HashMap<WatchId, Route>,
    outside: BTreeMap<WatchId, Vec<WatchEvent>>,
    streams: BTreeMap<WatchId, apiserver::http::Stream>,
    /// The open streams to containers.
    opened: streams::Opened,
    /// The requests that wait for a pending reply or receive chunks.
    exchanges: traffic::Exchanges,
    polled: traffic::PolledRequests,
    pod_watches: traffic::PodWatches,
    /// The API requests that wait for guest code.
    parked: parked::ParkedRequests,
    /// What the guest code at each address has recently read from the API server.
    observed: BTreeMap<network::IpAddr, traffic::Observations>,
    /// Whether any container has run guest code. Until then, no request has to wait for it.
    has_run_code: bool,
    /// The contents of the disks that Pods have used.
    disks: runtime::Disks,
    /// What the containers' guest code has used of its limits.
    quota: runtime::nodejs::Quota,
    /// The terminal's Node.js processes, once it has had any.
    local_programs: Option<Box<terminal::LocalPrograms>>,
    fabric: Fabric,
    memories: ConntrackState,
    rng: Rng,
    log: Shared<Vec<Entry>>,
    outcomes: outcomes::Outcomes,
    /// The number of the current or most recent command.
    commands: u32,
    /// The number of a command to skip, in a replay that tests its effect.
    omitted: Option<u32>,
    evidence: evidence::EvidenceLog,
    decisions: decisions::Decisions,
    events_done: u64,
    trace: u64,
    traced: i64,
    succeeded: std::collections::VecDeque<RequestRecord>,
    /// Failed requests, buffered separately so that successful ones don't displace them.
    lost: std::collections::VecDeque<RequestRecord>,
    /// The total number of requests from Pods, and the number that failed.
    request_counts: (u64, u64),
    /// Buffered Pod lifecycle events.
    moments: std::collections::VecDeque<kubelet::PodEvent>,
    /// The Pods that back cluster add-ons, by IP address.
    system_pods: BTreeMap<network::IpAddr, traffic::SystemPod>,
    /// The state of metrics-server, while it runs.
    scraper: Option<metrics::Scraper>,
    terminals: terminal::Terminals,
    /// See [`kubectl::Server::is_lenient`].
    has_lenient_tools: bool,
    pagers: terminal::Pagers,
    files: BTreeMap<Str, Str>,
    printed: Vec<TerminalOutput>,
}

impl Cluster {
    /// Creates a cluster and starts its control plane and nodes.
    pub fn new(config: Config) -> Cluster {
        boot::cluster(config)
    }

    /// Returns the current virtual time.
    pub fn now(&self) -> Instant {
        self.now
    }

    /// Returns the cluster's configuration.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// Returns the API server.
    pub fn server(&self) -> &ApiServer {
        &self.server
    }

    /// Returns whether the API server is running.
    pub fn server_running(&self) -> bool {
        self.server_running
    }

    /// Returns whether any guest code has run in the cluster.
    pub fn has_run_code(&self) -> bool {
        self.has_run_code
    }

    /// Returns all component processes.
    pub fn processes(&self) -> &[Process] {
        &self.processes
    }

    /// Returns a component's process on a node. With an empty node name, returns its first replica.
    pub fn process(&self, component: ComponentKind, node: &str) -> Option<&Process> {
        self.pid_of(component, node).map(|pid| &self.processes[pid])
    }

    /// Returns the last lines of a container's log, or of the previous instance's log if the
    /// current one is empty.
    pub fn log_tail(&self, pod: &api::Key, container: &str, lines: usize) -> Option<String> {
        let object = self.server.get(Pod::INFO, &pod.namespace, &pod.name)?;
        let process = self.process(ComponentKind::Kubelet, &object.get::<Pod>()?.spec.node_name)?;
        let Body::Kubelet(kubelet) = &process.body else { return None };
        [false, true].into_iter().find_map(|previous| {
            let options = LogOptions { tail: Some(lines), previous, ..LogOptions::default() };
            let text = kubelet.logs(&pod.namespace, &pod.name, container, &options).ok();
            text.filter(|text| !text.is_empty())
        })
    }

    /// Returns the network topology.
    pub fn fabric(&self) -> &Fabric {
        &self.fabric
    }

    /// Returns the cloud provider, if there is one.
    pub fn cloud(&self) -> Option<&Cloud> {
        self.cloud.as_deref()
    }

    /// Returns whether a node is powered on.
    pub fn has_power(&self, node: &str) -> bool {
        !self.off.contains_key(node)
    }

    /// Returns the input log: all external commands, in order.
    pub fn log(&self) -> &[Entry] {
        &self.log
    }

    /// Looks up a command by number. Logged commands start at 1, and timeline commands at
    /// [`command::TIMELINE`].
    pub fn command_of(&self, number: u32) -> Option<&Command> {
        let entry = match number.checked_sub(command::TIMELINE) {
            Some(at) => self.config.timeline.get(at as usize),
            None => self.log.get(number.checked_sub(1)? as usize),
        };
        entry.map(|entry| &entry.command)
    }

    /// Returns all past and scheduled commands with their numbers and times, timeline commands
    /// first.
    pub fn commands(&self) -> impl Iterator<Item = (u32, Instant, &Command)> {
        let start = self.config.start - Instant::START;
        let timeline = (command::TIMELINE..).zip(&self.config.timeline);
        let timeline =
            timeline.map(move |(number, entry)| (number, entry.at + start, &entry.command));
        timeline
            .chain((1..).zip(&*self.log).map(|(number, entry)| (number, entry.at, &entry.command)))
    }

    /// Returns the number of simulation events processed.
    pub fn events_done(&self) -> u64 {
        self.events_done
    }

    /// Returns a hash that is equal for two runs that made the same writes at the same times.
    pub fn trace_hash(&self) -> u64 {
        self.trace
    }

    /// Gives the API server the field order of the Go structs, for error messages that print a
    /// whole object.
    pub fn set_field_order(&mut self, order: apiserver::FieldOrder) {
        self.server.set_field_order(order);
    }

    /// Opens a watch for an external client, such as the UI or a test. Read its events with
    /// [`Cluster::take_watched`].
    pub fn watch(&mut self, interest: WatchSpec) -> Option<WatchId> {
        self.pause_skipping();
        let id = self.server.watch(interest, None).ok()?;
        self.routes.insert(id, Route::Outside);
        self.pump();
        Some(id)
    }

    /// Drains the events of an external watch.
    pub fn take_watched(&mut self, id: WatchId) -> Vec<WatchEvent> {
        self.outside.get_mut(&id).map(std::mem::take).unwrap_or_default()
    }

    /// Returns the number of conntrack entries on all nodes.
    pub fn tracked_connections(&self) -> usize {
        self.memories.tracked()
    }

    /// Drains the recorded requests from Pods and external clients, in time order. Only the newest
    /// are kept, with a larger limit for failed ones.
    pub fn take_request_records(&mut self) -> Vec<RequestRecord> {
        let mut records: Vec<RequestRecord> =
            self.succeeded.drain(..).chain(self.lost.drain(..)).collect();
        base::sort::by_key(&mut records, |record| record.at);
        records
    }

    /// Returns the total number of requests from Pods, and the number that failed.
    pub fn asked(&self) -> (u64, u64) {
        self.request_counts
    }

    /// Drains the buffered Pod lifecycle events. On overflow, only the newest are kept.
    pub fn take_pod_events(&mut self) -> Vec<kubelet::PodEvent> {
        self.moments.drain(..).collect()
    }

    /// Returns the number of Running Pods in the `default` namespace.
    pub fn pods_running(&self) -> usize {
        self.server.pods_running("default")
    }

    /// Returns the chain of writes that caused a revision, back to a user command, a timer or
    /// startup.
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

    /// Returns a component's processes on a node. With an empty node name, returns all replicas.
    pub(crate) fn pids_of(&self, component: ComponentKind, node: &str) -> Vec<Pid> {
        if component == ComponentKind::Kubelet {
            return self.nodes.get(node).copied().into_iter().collect();
        }
        let is_match = |process: &Process| {
            process.component == component && (node.is_empty() || process.node == node)
        };
        (0..self.processes.len()).filter(|pid| is_match(&self.processes[*pid])).collect()
    }

    /// Adds the writes since the last call to the trace hash and the outcomes of commands.
    fn note_writes(&mut self) {
        self.note_revisions(self.traced);

        let fresh = self.server.writes().take_while(|record| record.revision > self.traced);
        let mut fresh = fresh.inspect(|record| self.outcomes.note_write(record));
        if let Some(newest) = fresh.next() {
            // Most requests write once, and then this allocates nothing.
            let earlier: Vec<u64> = fresh.map(fingerprint).collect();
            let fingerprints = earlier.into_iter().rev().chain([fingerprint(newest)]);
            self.trace = fingerprints.fold(self.trace, base::fnv::mix);
        }
        self.traced = self.server.revision();
    }
}

fn fingerprint(record: &WriteRecord) -> u64 {
    let mut hash = base::fnv::OFFSET_64;
    let mut add = |bytes: &[u8]| hash = base::fnv::extend(hash, bytes);
    add(&record.revision.to_le_bytes());
    add(&record.time.0.to_le_bytes());
    add(record.kind.kind.as_bytes());
    add(record.key.namespace.as_bytes());
    add(record.key.name.as_bytes());
    add(record.verb.as_bytes());
    hash
}
