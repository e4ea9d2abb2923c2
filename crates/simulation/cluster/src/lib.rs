//! Connects all simulated components into a cluster, with virtual time, faults, an input log,
//! checkpoints and replay.
//!
//! [`Cluster`] owns every component. Its state is a pure function of its [`Config`] and its log of
//! [`Entry`] values, so two runs give the same [`Cluster::trace_hash`].

mod apply_error;
mod boot;
mod cloud;
pub mod command;
mod component_logs;
pub mod config;
mod containers;
mod control_plane;
pub mod decisions;
pub mod download;
mod edge;
mod effects;
mod engine;
mod etcd_data;
mod evidence;
mod failures;
pub mod faults;
mod input_log;
mod local_changes;
mod local_engine;
mod metrics;
mod node;
mod nodes;
mod outages;
mod outcomes;
mod parked;
mod platform;
pub mod process;
mod proxy;
mod quorum;
mod renewals;
pub mod secret_values;
mod streams;
mod timeline;
mod timer;
mod trace_hash;
mod traffic;
mod watches;
mod webhooks;
mod workstation;

use api::Kind as _;
use api::core::v1::Pod;
use api::wire::{WatchEvent, WatchSpec};
use apiserver::ledger::WriteRecord;
use apiserver::{ApiServer, WatchId};
use base::{BTreeMap, Instant, Shared, Str};
use kubelet::LogOptions;
use network::Fabric;
use sim::Queue;

pub use apply_error::ApplyError;
pub use cloud_controller_manager::Cloud;
pub use command::{Command, Entry, LogError, read_log, write_log};
pub use compat::{Compat, Release, Releases};
pub use config::{Components, Config, NodeGroup, Provider, SchedulerConfig};
pub use edge::{HttpAnswer, HttpWatch};
pub use effects::Effect;
pub use etcd::members::{MEMBERS_MAX, MemberState};
pub use evidence::EvidenceRecord;
pub use failures::{FailedCommand, FailedRequest};
pub use faults::{ComponentKind, Fault};
pub use kubectl::report;
pub use outages::ApiServerState;
pub use outcomes::CommandOutcome;
pub use platform::{Platform, Preset};
pub use process::{Body, Pid, Process};
pub use quorum::Later;
pub use shell::terminal::CANCEL_LINE;
pub use streams::{StreamId, refused_late};
pub use terminal::invocation::{self, Invocation};
pub use terminal::workstation::{
    Asked, Checkout, EDITOR_CLOSED, EDITOR_OPENED, EditRequest, FileTrial, FileUse, FileWatch,
    InvocationLog, InvocationRecord, ProblemsFormat, RunningSession, TerminalOutput,
    executable_placeholder, is_executable_placeholder,
};
pub use traffic::{RequestFailure, RequestId, RequestOutcome, RequestRecord, Tally, trace_text};

use engine::Event;
use watches::Route;

/// A whole cluster at one point in virtual time. A clone serves as a checkpoint and shares
/// unchanged objects.
///
/// To add state, put it in the struct of its concern, such as `Nodes` or `Traffic`. Only what
/// coordinates several of them is a method of `Cluster`.
///
/// # Examples
///
/// ```
/// use base::Duration;
/// use cluster::{Cluster, Command, Config};
///
/// // Commands are the only input, and time passes only when the caller runs the cluster.
/// let mut cluster = Cluster::new(Config::default());
/// let create = "kubectl create deployment web --image=nginx --replicas=3";
/// cluster.command(Command::Terminal(create.into()));
/// cluster.run_for(Duration::secs(60));
/// assert_eq!(cluster.pods_running(), 3);
///
/// // A clone is a fork, which doesn't affect the original.
/// let mut fork = cluster.clone();
/// fork.command(Command::Terminal("kubectl scale deployment web --replicas=5".into()));
/// fork.run_for(Duration::secs(60));
/// assert_eq!(fork.pods_running(), 5);
/// assert_eq!(cluster.pods_running(), 3);
///
/// // The same configuration and log give the same writes at the same times.
/// let mut replay = Cluster::new(Config::default());
/// replay.replay(fork.log());
/// replay.run_until(fork.now());
/// assert_eq!(replay.trace_hash(), fork.trace_hash());
/// ```
#[derive(Clone)]
pub struct Cluster {
    config: Config,
    /// The configurations of the clusters that this one has replaced, oldest first.
    replaced: Shared<Vec<Config>>,
    now: Instant,
    queue: Queue<Event>,
    events_done: u64,
    pending_manifests: Option<timeline::PendingManifests>,

    server: ApiServer,
    server_running: bool,
    server_timer: timer::Timer,
    /// The etcd members, if there is more than one.
    quorum: Option<Box<quorum::Quorum>>,
    etcd_data: etcd_data::EtcdData,
    watches: watches::Watches,
    /// The CRD change count when discovery was last scheduled.
    discovered_crd_changes: u64,
    parked: parked::ParkedRequests,
    streams: streams::Streams,

    processes: process::Processes,
    nodes: nodes::Nodes,
    component_pods: control_plane::ComponentPods,
    renewals: renewals::SkippedRenewals,
    cloud: Option<Box<cloud::CloudProvider>>,
    metrics_server: metrics::MetricsServer,

    fabric: Fabric,
    traffic: traffic::Traffic,

    image_registry: std::sync::Arc<runtime::ImageRegistry>,
    /// Whether any container has run guest code. Until then, no request has to wait for it.
    has_run_code: bool,
    /// The contents of the disks that Pods have used.
    disks: runtime::Disks,
    /// What the containers' guest code has used of its limits.
    quota: nodejs::Quota,

    inputs: input_log::InputLog,
    trace: trace_hash::TraceHash,
    evidence: evidence::EvidenceLog,
    failures: failures::Failures,
    secret_values: secret_values::SecretValues,
    decisions: decisions::Decisions,
    pod_events: traffic::PodEvents,

    /// The systemd state of the nodes whose services have been stopped or started.
    services: BTreeMap<Str, node::Services>,
    user_keys: terminal::programs::UserKeys,

    /// The user's machine.
    workstation: terminal::Workstation,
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

    /// Returns the commands that have run in the terminal.
    pub fn invocations(&self) -> &InvocationLog {
        &self.workstation.invocations
    }

    /// Returns the changes that apply to the log entry with this index.
    pub fn compat_of_entry(&self, index: usize) -> Compat {
        self.config.compat.in_release(self.config.releases.of_entry(index))
    }

    /// Returns a copy for a check's own commands, which get the rules of the run's latest command.
    pub fn copy_for_check(&self) -> Cluster {
        let entries = self.log().len();
        let release = self.config.releases.of_entry(entries.saturating_sub(1));

        let mut copy = self.clone();
        copy.set_releases(self.config.releases.continued_in(release, entries));
        copy
    }

    /// Changes [`Config::releases`], for the commands that follow.
    pub fn set_releases(&mut self, releases: Releases) {
        self.config.releases = releases;
    }

    /// Returns the releases of the commands so far, as this build saves them.
    pub fn releases(&self) -> Releases {
        self.config.releases.continued(self.log().len())
    }

    /// Changes [`Config::compat`] for the rest of the run. The input log doesn't record this.
    pub fn set_compat(&mut self, compat: Compat) {
        self.config.compat = compat;
        self.server.set_compat(compat);
        for process in self.processes.iter_mut() {
            if let Body::Kubelet(kubelet) = &mut process.body {
                kubelet.untracked().set_compat(compat);
            } else if let Body::ControllerManager(runner) = &mut process.body {
                runner.set_compat(compat);
            }
        }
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
        self.find_log_tail(pod, container, lines, &|log, options| self.log_text(log, options))
    }

    /// Like [`Cluster::log_tail`], with only the lines that the container itself has written since a time.
    pub fn log_tail_since(
        &self,
        pod: &api::Key,
        container: &str,
        lines: usize,
        since: Option<Instant>,
    ) -> Option<String> {
        self.find_log_tail(pod, container, lines, &|log, options| {
            log.text(&LogOptions { since, ..options.clone() })
        })
    }

    fn find_log_tail(
        &self,
        pod: &api::Key,
        container: &str,
        lines: usize,
        read: &dyn Fn(&runtime::log::Log, &LogOptions) -> String,
    ) -> Option<String> {
        let object = self.server.get(Pod::INFO, &pod.namespace, &pod.name)?;
        let kubelet = self.kubelet(&object.get::<Pod>()?.spec.node_name)?;
        [false, true].into_iter().find_map(|previous| {
            let options = LogOptions { tail: Some(lines), previous, ..LogOptions::default() };
            let log = kubelet.log(&pod.namespace, &pod.name, container, &options).ok()?;
            Some(read(log, &options)).filter(|text| !text.is_empty())
        })
    }

    /// Returns the network topology.
    pub fn fabric(&self) -> &Fabric {
        &self.fabric
    }

    /// Returns the cloud provider, if there is one.
    pub fn cloud(&self) -> Option<&Cloud> {
        self.cloud.as_ref().map(|provider| &provider.cloud)
    }

    /// Returns whether a node is powered on.
    pub fn has_power(&self, node: &str) -> bool {
        self.nodes.has_power(node)
    }

    /// Returns the input log: all external commands, in order.
    pub fn log(&self) -> &[Entry] {
        self.inputs.entries()
    }

    /// Returns the outcome of each entry of the [log](Cluster::log).
    pub fn outcomes(&self) -> Vec<CommandOutcome> {
        self.inputs.entry_outcomes()
    }

    /// Makes the cluster skip the command with this number, to find out what happens without it.
    /// Other commands and terminal sessions keep their numbers.
    pub fn omit_command(&mut self, number: u32) {
        self.inputs.omit(number);
    }

    /// Returns the latest record for each subject and topic, in no particular order.
    pub fn evidence(&self) -> impl Iterator<Item = &EvidenceRecord> {
        self.evidence.iter()
    }

    /// Looks up a command by number. Logged commands start at 1, and timeline commands at
    /// [`command::TIMELINE`].
    pub fn command_of(&self, number: u32) -> Option<&Command> {
        let entry = match number.checked_sub(command::TIMELINE) {
            Some(at) => self.config.timeline.get(at as usize),
            None => self.log().get(number.checked_sub(1)? as usize),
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
        let logged =
            (1..).zip(self.log()).map(|(number, entry)| (number, entry.at, &entry.command));
        timeline.chain(logged)
    }

    /// Returns the number of simulation events processed.
    pub fn events_done(&self) -> u64 {
        self.events_done
    }

    /// Returns a hash that is equal for two runs that made the same writes at the same times.
    pub fn trace_hash(&self) -> u64 {
        self.trace.value()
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
        self.watches.insert(id, Route::External);
        self.pump();
        Some(id)
    }

    /// Drains the events of an external watch.
    pub fn take_watched(&mut self, id: WatchId) -> Vec<WatchEvent> {
        self.watches.take_events(id)
    }

    /// Returns the number of conntrack entries on all nodes.
    pub fn tracked_connections(&self) -> usize {
        self.traffic.conntrack.tracked()
    }

    /// Drains the recorded requests from Pods and external clients, in time order. Only the newest
    /// are kept, with a larger limit for failed ones.
    pub fn take_request_records(&mut self) -> Vec<RequestRecord> {
        self.traffic.requests.take()
    }

    /// Returns the number of requests from Pods and from outside the cluster, and how many of them got
    /// no response or a server error.
    pub fn asked(&self) -> (u64, u64) {
        self.traffic.requests.counts()
    }

    /// Iterates over the latest of the requests that [`Cluster::asked`] counts, oldest first.
    pub fn latest_requests(&self) -> impl Iterator<Item = &RequestOutcome> {
        self.traffic.requests.outcomes().iter()
    }

    /// Drains the buffered Pod lifecycle events. On overflow, only the newest are kept.
    pub fn take_pod_events(&mut self) -> Vec<kubelet::PodEvent> {
        self.pod_events.take()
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
        match component {
            ComponentKind::Kubelet => self.nodes.pid(node),
            _ => self.processes.replicas(component, node).next(),
        }
    }

    /// Returns a component's processes on a node. With an empty node name, returns all replicas.
    pub(crate) fn pids_of(&self, component: ComponentKind, node: &str) -> Vec<Pid> {
        match component {
            ComponentKind::Kubelet => self.nodes.pid(node).into_iter().collect(),
            _ => self.processes.replicas(component, node).collect(),
        }
    }

    /// Adds the writes since the last call to the decisions, the trace hash, the outcomes and
    /// effects of commands, and the values to hide.
    fn note_writes(&mut self) {
        self.decisions.note_revisions(self.now, &self.server, self.trace.revision());
        self.trace.catch_up(&self.server, |write| {
            self.inputs.outcomes.note_write(write);
            if let api::wire::Trigger::Command(number) = write.cause.trigger {
                self.inputs.effects.note(number, Effect::ApiWrite);
            }
            self.secret_values.note_write(write, &self.server);
        });
    }
}
