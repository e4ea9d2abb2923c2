//! Connects scenarios to the simulator: builds a cluster [`Config`] from a scenario, and implements
//! [`World`] for a cluster.

use std::collections::VecDeque;

use api::apps::v1::Deployment;
use api::core::v1::Pod;
use api::json::Json;
use api::selector::Selector;
use api::wire::{Change as WatchChange, WatchEvent, WatchSpec};
use api::{Kind as _, KindInfo};
use base::{Duration, Instant, Str};
use cluster::{
    ApplyError, Body, Cluster, Command, ComponentKind, Config, Entry, Process, Releases,
    SchedulerConfig,
};
use i18n::t;
use network::{Call, HttpRequest, Outcome, Outside, Payload, To, Trace};

use crate::terminal::RunningCommand;
use crate::{
    Addon, Answer, Ask, Change, ChangeKind, Event, Fault, Query, Scenario, TimelineEvent, World,
};

/// Maximum number of changes kept for `history` checks.
const HISTORY_MAX: usize = 20_000;
/// Timeout of a `script` check, in virtual time.
const SCRIPT_MAX: Duration = Duration::secs(10);

impl Scenario {
    /// Starts the scenario's cluster and applies its manifests. Fails if they are rejected.
    pub fn start(&self) -> Result<Cluster, ApplyError> {
        self.start_in(Releases::default())
    }

    /// Like [`Scenario::start`], for a run whose commands were entered in these releases.
    pub fn start_in(&self, releases: Releases) -> Result<Cluster, ApplyError> {
        let mut cluster = Cluster::new(Config { releases, ..self.config() });
        cluster.apply_start(&self.manifests)?;
        Ok(cluster)
    }

    /// Returns the configuration of the scenario's cluster. The manifests are applied separately.
    pub fn config(&self) -> Config {
        let defaults = Config::default();
        let spec = &self.cluster;

        let mut parts = defaults.parts;
        parts.dns = spec.addons.contains(&Addon::Dns);
        parts.ingress = spec.addons.contains(&Addon::Ingress);
        parts.gateway = spec.addons.contains(&Addon::Gateway);
        parts.metrics = spec.addons.contains(&Addon::Metrics);
        parts.storage = spec.addons.contains(&Addon::Storage);

        Config {
            platform: spec.platform.map(cluster::Platform::of).unwrap_or_default(),
            is_fixed: self.kind == crate::Kind::Lesson,
            seed: self.seed,
            nodes: spec.nodes as usize,
            node_cpu_milli: spec.cpu_milli.unwrap_or(defaults.node_cpu_milli),
            node_memory: spec.memory.unwrap_or(defaults.node_memory),
            node_pods: spec.pods.unwrap_or(defaults.node_pods),
            zones: spec.zones.clone(),
            scheduler: scheduler_of(spec.scheduler.as_ref()),
            provider: spec.provider,
            machines: spec.autoscale.map(|(min, max)| (min as usize, max as usize)),
            groups: spec.groups.clone(),
            images: self.images.clone(),
            outside: Outside::new(self.outside.clone()),
            wildcard_domain: spec.wildcard_domain.clone(),
            pull: None,
            proxy_delay: spec.proxy_delay,
            timeline: self.timeline.iter().filter_map(entry).collect(),
            files: self.files.clone(),
            control_plane_replicas: spec.control_plane_replicas as usize,
            control_plane_node: spec.control_plane_node,
            etcd_members: spec.etcd,
            parts,
            ..defaults
        }
    }
}

/// Parses the scheduler configuration. Errors were already reported when the file was read.
fn scheduler_of(config_json: Option<&Json>) -> SchedulerConfig {
    config_json
        .and_then(|config_json| SchedulerConfig::from_json(config_json).ok())
        .unwrap_or_default()
}

fn entry(event: &Event) -> Option<Entry> {
    Some(Entry { at: Instant::START + event.at, command: event.what.command()? })
}

impl TimelineEvent {
    /// Returns the cluster command for this action, or `None` when it would fix a fault that can't
    /// be undone.
    pub fn command(&self) -> Option<Command> {
        Some(match self {
            TimelineEvent::Apply(manifests) => Command::Apply(manifests.clone()),
            TimelineEvent::Run(line) => Command::Terminal(line.clone()),
            TimelineEvent::Fail(fault) => Command::Fault(fault_of(fault, true)?),
            TimelineEvent::Fix(fault) => Command::Fault(fault_of(fault, false)?),
        })
    }

    /// Converts a cluster command into an action. Returns `None` for commands that files can't
    /// express, such as container stdin.
    pub fn of(command: &Command) -> Option<TimelineEvent> {
        Some(match command {
            Command::Apply(manifests) => TimelineEvent::Apply(manifests.clone()),
            Command::Terminal(line) => TimelineEvent::Run(line.clone()),
            Command::Fault(fault) => match fault_from(fault)? {
                (fault, true) => TimelineEvent::Fail(fault),
                (fault, false) => TimelineEvent::Fix(fault),
            },
            _ => return None,
        })
    }
}

/// Converts a cluster fault to its file form. The flag is true if the fault begins and false if it
/// is fixed.
fn fault_from(fault: &cluster::Fault) -> Option<(Fault, bool)> {
    use cluster::Fault as F;
    Some(match fault {
        F::NodeOff(node) => (Fault::Node(node.clone()), true),
        F::NodeOn(node) => (Fault::Node(node.clone()), false),
        F::CutLink(node) => (Fault::Link(node.clone()), true),
        F::MendLink(node) => (Fault::Link(node.clone()), false),
        F::StopMachine(node) => (Fault::Machine(node.clone()), true),
        F::StartMachine(node) => (Fault::Machine(node.clone()), false),
        F::TerminateMachine(node) => (Fault::MachineTerminated(node.clone()), true),
        F::CutCloud => (Fault::Cloud, true),
        F::MendCloud => (Fault::Cloud, false),
        F::Unplug(part, node) => (Fault::ComponentKind(part.as_str().into(), node.clone()), true),
        F::Plug(part, node) => (Fault::ComponentKind(part.as_str().into(), node.clone()), false),
        F::Crash { namespace, pod, container, code } => {
            let (namespace, name) = (namespace.clone(), pod.clone());
            let (container, exit_code) = (container.clone(), *code);
            (Fault::Pod { namespace, name, container, exit_code }, true)
        }
        _ => return None,
    })
}

fn fault_of(fault: &Fault, fails: bool) -> Option<cluster::Fault> {
    use cluster::Fault as F;
    Some(match (fault, fails) {
        (Fault::Node(node), true) => F::NodeOff(node.clone()),
        (Fault::Node(node), false) => F::NodeOn(node.clone()),
        (Fault::Link(node), true) => F::CutLink(node.clone()),
        (Fault::Link(node), false) => F::MendLink(node.clone()),
        (Fault::Machine(node), true) => F::StopMachine(node.clone()),
        (Fault::Machine(node), false) => F::StartMachine(node.clone()),
        (Fault::MachineTerminated(node), true) => F::TerminateMachine(node.clone()),
        (Fault::Cloud, true) => F::CutCloud,
        (Fault::Cloud, false) => F::MendCloud,
        (Fault::ComponentKind(name, node), true) => {
            F::Unplug(ComponentKind::parse(name)?, node.clone())
        }
        (Fault::ComponentKind(name, node), false) => {
            F::Plug(ComponentKind::parse(name)?, node.clone())
        }
        (Fault::Pod { namespace, name, container, exit_code }, true) => F::Crash {
            namespace: namespace.clone(),
            pod: name.clone(),
            container: container.clone(),
            code: *exit_code,
        },
        (Fault::Pod { .. } | Fault::MachineTerminated(_), false) => return None,
    })
}

/// A bounded log of object changes, oldest first.
#[derive(Clone, Debug, Default)]
pub struct History(VecDeque<(Instant, Change)>);

impl History {
    /// Records a watch event. Bookmarks are ignored.
    pub fn note(&mut self, at: Instant, event: &WatchEvent) {
        let what = match event.change {
            WatchChange::Added => ChangeKind::Added,
            WatchChange::Modified => ChangeKind::Modified,
            WatchChange::Deleted => ChangeKind::Deleted,
            WatchChange::Bookmark => return,
        };
        let meta = event.object.meta();
        let available_replicas = match event.object.get::<Deployment>() {
            Some(deployment) if what != ChangeKind::Deleted => deployment.status.available_replicas,
            _ => 0,
        };
        let change = Change {
            event: what,
            kind: event.object.info().kind.into(),
            namespace: meta.namespace.clone(),
            name: meta.name.clone(),
            labels: meta.labels.iter().map(|(k, v)| (k.clone(), v.clone())).collect(),
            available_replicas: available_replicas as u32,
        };
        self.0.push_back((at, change));
        if self.0.len() > HISTORY_MAX {
            self.0.pop_front();
        }
    }

    /// Returns a copy with only the changes up to and including `now`.
    pub fn until(&self, now: Instant) -> History {
        History(self.0.range(..self.0.partition_point(|(at, _)| *at <= now)).cloned().collect())
    }

    /// Returns the changes to objects of `kind` that happened after `after`.
    pub fn of(&self, kind: &str, after: Instant) -> Vec<Change> {
        let from = self.0.partition_point(|(at, _)| *at <= after);
        self.0.range(from..).filter(|(_, c)| c.kind == kind).map(|(_, c)| c.clone()).collect()
    }
}

/// A borrowed cluster and its change history, which checks read as a [`World`].
pub struct CheckContext<'a> {
    /// The cluster to check.
    pub cluster: &'a Cluster,
    /// The changes to the cluster's objects so far.
    pub history: &'a History,
}

impl CheckContext<'_> {
    /// Like [`World::requests`], but sends no more after an immediate result that `is_last` accepts.
    pub fn requests_until(
        &self,
        ask: Ask<'_>,
        times: u32,
        is_last: &dyn Fn(&Answer) -> bool,
    ) -> Vec<Answer> {
        let sender = match ask.from {
            "" => find_client(self.cluster, &Selector::default()),
            "outside" => Some(Str::new()),
            labels if labels.contains('=') => {
                Selector::parse(labels).ok().and_then(|labels| find_client(self.cluster, &labels))
            }
            name => Some(Str::from(name)),
        };
        let Some(sender) = sender else { return Vec::new() };

        let mut copy = self.cluster.clone();
        let call = match ask.host {
            "" => copy.call_for(&sender, ask.url),
            _ => call_with_host(&copy, &sender, ask),
        };
        let call = match call {
            Ok(call) => call,
            Err(why) => return vec![problem(why); times as usize],
        };

        // Send all requests before waiting for any, so that they all meet the cluster as it is now.
        let mut requests = Vec::new();
        for _ in 0..times {
            let request = copy.begin_request(&call).map(|trace| answer(&trace));
            let is_decided = request.as_ref().is_ok_and(is_last);
            requests.push(request);
            if is_decided {
                break;
            }
        }

        requests
            .into_iter()
            .map(|request| request.unwrap_or_else(|id| answer(&copy.await_response(id))))
            .collect()
    }
}

impl World for CheckContext<'_> {
    fn now(&self) -> Instant {
        self.cluster.now()
    }

    fn objects(&self, query: &Query) -> Vec<Json> {
        let server = self.cluster.server();
        if let Some(info) = kind_of(query) {
            return stored(server, info, query);
        }
        // A custom resource is stored in one version, and has the same fields in all.
        let group = query.api_version.split_once('/').map(|(group, _)| group);
        let is_meant = |it: &&KindInfo| {
            query.kind == it.kind && (query.api_version.is_empty() || group == Some(it.group))
        };
        let versions = server.custom_kinds().into_iter().filter(is_meant);
        let mut found = versions.map(|info| stored(server, info, query));
        let mut found = found.find(|objects| !objects.is_empty()).unwrap_or_default();
        for object in found.iter_mut().filter(|_| group.is_some()) {
            object.set("apiVersion", Json::Str(query.api_version.clone()));
        }
        found
    }

    fn history(&self, kind: &str, after: Instant) -> Vec<Change> {
        self.history.of(kind, after)
    }

    fn requests(&self, ask: Ask<'_>, times: u32) -> Vec<Answer> {
        self.requests_until(ask, times, &|_| false)
    }

    fn cluster(&self) -> Option<&Cluster> {
        Some(self.cluster)
    }

    fn script(&self, text: &str) -> Result<String, String> {
        let mut copy = self.cluster.copy_for_check();
        copy.take_printed();
        let mut typing = RunningCommand::start(&mut copy, Command::Terminal(text.into()));
        let end = copy.now() + SCRIPT_MAX;
        loop {
            match typing.poll(&mut copy) {
                Some(0) => return Ok(typing.own_text),
                Some(code) => {
                    let last = typing.own_text.lines().rfind(|line| !line.trim().is_empty());
                    return Err(last.map_or_else(|| t!("check-script-failed", code), str::to_owned));
                }
                None if copy.step_before(end) => {}
                None => return Err(t!("check-script-timeout").into()),
            }
        }
    }

    fn runs(&self, part: &str, node: &str) -> bool {
        let Some(component) = ComponentKind::parse(part) else { return false };
        if component == ComponentKind::ApiServer {
            return self.cluster.server_running();
        }
        if let ComponentKind::Etcd(id) = component {
            return self
                .cluster
                .etcd_members()
                .iter()
                .any(|member| member.id == id && member.running);
        }
        // One simulated process runs kube-proxy for all nodes.
        if component == ComponentKind::KubeProxy && !node.is_empty() {
            let all = self.cluster.process(component, "").filter(|process| process.running);
            return match all.map(|process| &process.body) {
                Some(Body::Proxy(proxy)) => {
                    proxy.node(node).is_some()
                        && !proxy.is_stopped(node)
                        && self.cluster.has_power(node)
                }
                _ => false,
            };
        }
        let is_target = |process: &&Process| {
            process.component == component && (node.is_empty() || process.node == node)
        };
        self.cluster.processes().iter().filter(is_target).any(|process| process.running)
    }
}

/// Builds a request with a custom Host header, like `curl --header Host:…`.
fn call_with_host(cluster: &Cluster, sender: &str, ask: Ask<'_>) -> Result<Call, String> {
    let url = base::Url::parse(ask.url);
    if url.scheme != Some("http") || url.path.is_empty() {
        return Err(t!("check-bad-url").into());
    }

    let from = cluster.origin(sender).ok_or(t!("check-no-client"))?;
    let get = Payload::Http(HttpRequest::get(ask.host, url.request_target()));
    Ok(Call::new(from, To::Name(url.host.into()), 80, get))
}

/// Returns the objects of a kind that have the query's namespace and name.
fn stored(server: &apiserver::ApiServer, info: &'static KindInfo, query: &Query) -> Vec<Json> {
    let namespace = if info.namespaced { query.namespace.clone() } else { Str::new() };
    if !query.name.is_empty() {
        let found = server.get(info, &namespace, &query.name);
        return found.iter().map(|object| object.to_json()).collect();
    }
    let interest = WatchSpec { namespace, ..WatchSpec::all(info) };
    let list = server.list(&interest).map(|list| list.items).unwrap_or_default();
    list.iter().map(|object| object.to_json()).collect()
}

fn kind_of(query: &Query) -> Option<&'static KindInfo> {
    if !query.api_version.is_empty() {
        return KindInfo::find(&query.api_version, &query.kind);
    }
    let named = |info: &&&'static KindInfo| info.kind == query.kind;
    let is_stored = |info: &&&'static KindInfo| {
        apiserver::registry::of(info).is_some_and(|row| row.stored.is_none())
    };
    let all = || api::KINDS.iter().filter(named);
    // If the query has no `apiVersion`, prefer the kind's storage version.
    all().find(is_stored).or_else(|| all().next()).copied()
}

/// Finds a running Pod in the default namespace that matches `labels`, to use as a client.
fn find_client(cluster: &Cluster, labels: &Selector) -> Option<Str> {
    let interest = WatchSpec {
        namespace: "default".into(),
        labels: labels.clone(),
        ..WatchSpec::all(Pod::INFO)
    };
    let pods = cluster.server().list(&interest).ok()?.items;
    pods.iter()
        .filter_map(|object| object.get::<Pod>())
        .find(|pod| pod.status.phase == "Running" && !pod.status.pod_ip.is_empty())
        .map(|pod| Str::from(format!("{}/{}", pod.metadata.namespace, pod.metadata.name)))
}

fn problem(why: String) -> Answer {
    Answer { status: None, pod: None, problem: why.into() }
}

fn answer(trace: &Trace) -> Answer {
    let pod = trace.place.as_ref().and_then(|place| place.pod.as_ref()).map(|(_, pod)| pod.clone());
    match &trace.outcome {
        Outcome::Answered(_) => {
            Answer { status: trace.http().map(|http| http.status), pod, problem: Str::new() }
        }
        other => Answer { status: None, pod: None, problem: other.to_string().into() },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_component_runs_unless_it_was_stopped() {
        let config = Config { nodes: 3, etcd_members: 3, ..Config::default() };
        let mut cluster = Cluster::new(config);
        cluster.run_for(Duration::secs(20));
        let fault = |component: &str, node: &str| {
            Command::Fault(cluster::Fault::Unplug(
                ComponentKind::parse(component).expect("a known component"),
                node.into(),
            ))
        };
        cluster.command(fault("kube-proxy", "node-2"));
        cluster.command(fault("kubelet", "node-2"));
        cluster.command(fault("etcd-3", ""));
        cluster.command(Command::Fault(cluster::Fault::NodeOff("node-3".into())));
        let history = History::default();
        let world = CheckContext { cluster: &cluster, history: &history };
        for part in ["kube-proxy", "kubelet"] {
            let runs =
                ["", "node-1", "node-2", "node-3", "node-9"].map(|node| world.runs(part, node));
            assert_eq!(runs, [true, true, false, false, false], "{part}");
        }
        assert_eq!([world.runs("etcd-1", ""), world.runs("etcd-3", "")], [true, false]);
    }
}
