//! Feeds the view model from a cluster: object changes, writes, requests and component status.

mod facts;

use api::core::v1::{Event, ServiceAccount};
use api::object::Key;
use api::wire::{Change as WatchChange, Trigger, WatchEvent, WatchSpec};
use api::{Kind as _, KindInfo};
use apiserver::WatchId;
use apiserver::ledger::WriteRecord;
use base::{BTreeMap, Instant, Str};
use cluster::{Body, Cluster, ComponentKind, MemberState, Process};
use kubelet::LifecycleEvent;
use network::Family;
use protocol::{Kind, View};
use scenario::History;
use viewmodel::{Component, HistorySnapshot, Infra, Machine, Views, Write};

pub use facts::ClusterFacts;

/// Maximum number of writes animated per update.
const WRITES_MAX: usize = 64;

/// iptables rules are rendered only up to `SERVICES_MAX` Services, and at most `RULES_MAX` are
/// shown.
const SERVICES_MAX: usize = 300;
const RULES_MAX: usize = 12;

/// The Gateway API group. Its custom resources are watched once their CRDs are installed.
const GATEWAYS: &str = "gateway.networking.k8s.io";

/// The watches on a cluster. They are also valid for its clones.
#[derive(Clone, Default)]
pub struct Feed {
    /// Each watched kind and its watch.
    watches: Vec<(&'static KindInfo, WatchId)>,
    /// The number of watches on built-in kinds, which come first.
    built_in_count: usize,
    /// The watch on Events.
    events: Option<WatchId>,
    /// The API server's CRD change counter at the last discovery.
    definitions: u64,
    revision: i64,
    /// The cache key of `rules`: the Service and kube-proxy's sync count.
    rules_key: Option<(Key, u64)>,
    /// The iptables rules of the Service that a diagram shows.
    rules: Vec<String>,
    /// The fixes that were tried on forks.
    trials: std::cell::RefCell<diagnosis::fixes::Trials>,
    /// Whether no fix is tried or offered, for tests that draw thousands of broken states.
    #[cfg(test)]
    pub(crate) skips_trials: bool,
}

impl Feed {
    /// Opens the watches. Existing objects arrive as `Added` events.
    pub fn open(cluster: &mut Cluster) -> Feed {
        let mut feed = Feed { revision: cluster.server().revision(), ..Feed::default() };
        // Lessons also check ServiceAccounts. Objects are shared with the API server, so watching one
        // costs only a pointer.
        for kind in viewmodel::drawn_kinds().into_iter().chain([ServiceAccount::INFO]) {
            feed.watch(cluster, kind);
        }
        feed.built_in_count = feed.watches.len();

        feed.events = cluster.watch(WatchSpec::all(Event::INFO));
        feed.discover(cluster);
        feed
    }

    /// Sets what shows that the repairs in the next frames work.
    pub fn set_proof(&mut self, proof: diagnosis::fixes::Proof) {
        self.trials.get_mut().set_proof(proof);
    }

    fn watch(&mut self, cluster: &mut Cluster, kind: &'static KindInfo) {
        if self.watches.iter().all(|(followed, _)| followed.kind != kind.kind) {
            self.watches.extend(cluster.watch(WatchSpec::all(kind)).map(|watch| (kind, watch)));
        }
    }

    /// Starts watching any newly installed custom kinds that diagrams draw.
    fn discover(&mut self, cluster: &mut Cluster) {
        let changes = cluster.server().definition_changes();
        if std::mem::replace(&mut self.definitions, changes) == changes {
            return;
        }
        for kind in cluster.server().custom_kinds() {
            let wanted = viewmodel::DEFINED.iter().any(|(name, _)| *name == kind.kind);
            if kind.group == GATEWAYS && wanted {
                self.watch(cluster, kind);
            }
        }
    }

    /// Returns a feed for a copy of the cluster at an earlier time, when custom kinds may not have
    /// been watched yet.
    pub fn of_copy(&self) -> Feed {
        let watches = self.watches.iter().take(self.built_in_count).copied().collect();
        Feed { watches, definitions: 0, ..self.clone() }
    }

    /// Returns the watches that every checkpoint has.
    pub fn initial_watches(&self) -> impl Iterator<Item = WatchId> {
        self.watches.iter().take(self.built_in_count).map(|(_, watch)| *watch).chain(self.events)
    }

    /// Resets the views to `cluster`'s current state, discarding pending watch events.
    pub fn reset(&mut self, cluster: &mut Cluster, views: &mut Views, memory: HistorySnapshot) {
        self.discover(cluster);
        for watch in self.watches.iter().map(|(_, watch)| *watch).chain(self.events) {
            cluster.take_watched(watch);
        }

        let kinds = self.watches.iter().map(|(kind, _)| *kind);
        let list = |kind| {
            let list = cluster.server().list(&WatchSpec::all(kind));
            list.map(|list| list.items).unwrap_or_default()
        };
        let lists = kinds.map(|kind| (kind.kind, list(kind))).collect();
        views.jump_to(cluster.now(), lists, memory);
        views.set_infra(infra(cluster));
        self.revision = cluster.server().revision();
    }

    /// Forwards all pending changes to the views and the object history.
    pub fn drain(&mut self, cluster: &mut Cluster, views: &mut Views, history: &mut History) {
        self.discover(cluster);
        self.drain_watches(cluster, views, history);
        self.drain_writes(cluster, views);
        drain_requests(cluster, views);
        drain_pod_events(cluster, views);

        views.advance_to(cluster.now());
        views.set_infra(infra(cluster));
        self.update_rules(cluster, views);
    }

    /// Forwards the changes of objects in the order of their revisions, and then the new Events.
    fn drain_watches(&self, cluster: &mut Cluster, views: &mut Views, history: &mut History) {
        let now = cluster.now();
        let mut events: Vec<WatchEvent> = Vec::new();
        for (_, watch) in &self.watches {
            events.extend(cluster.take_watched(*watch));
        }
        base::sort::by_key(&mut events, |event| event.revision);

        for event in &events {
            let at = cluster.server().cause_of(event.revision).map_or(now, |record| record.time);
            views.change(at, event);
            if event.change != WatchChange::Bookmark {
                history.note(at, event);
            }
        }

        for event in self.events.map(|watch| cluster.take_watched(watch)).unwrap_or_default() {
            if event.change == WatchChange::Added
                && let Some(event_object) = event.object.get()
            {
                let record = cluster.server().cause_of(event.revision);
                views.event(record.map_or(now, |record| record.time), event_object);
            }
        }
    }

    /// Forwards the writes since the last call, oldest first.
    fn drain_writes(&mut self, cluster: &Cluster, views: &mut Views) {
        let fresh: Vec<Write> = cluster
            .server()
            .writes()
            .take_while(|record| record.revision > self.revision)
            .take(WRITES_MAX)
            .map(write)
            .collect();
        for write in fresh.iter().rev() {
            views.write(write);
        }
        self.revision = cluster.server().revision();
    }

    /// Renders the displayed Service's iptables rules again if kube-proxy has synced since the last
    /// call.
    fn update_rules(&mut self, cluster: &Cluster, views: &mut Views) {
        let Some(service) = views.service_shown() else { return };
        let proxy = cluster.process(ComponentKind::KubeProxy, "").map(|process| &process.body);
        let Some(Body::Proxy(proxy)) = proxy else { return };
        let state = (service.clone(), proxy.publications());
        if self.rules_key.as_ref() == Some(&state) {
            return;
        }

        // The diagram shows the rules of the first node.
        let kubelet =
            cluster.processes().iter().find(|process| matches!(process.body, Body::Kubelet(_)));
        let node = kubelet.map(|process| process.node.clone()).unwrap_or_default();
        self.rules.clear();
        if proxy.rules(&node).services() <= SERVICES_MAX
            && let Some(tables) = proxy.view(&node)
        {
            self.rules = rules_about(service, &tables.save(Family::V4));
        }

        self.rules_key = Some(state);
        views.refresh(View::Service);
    }
}

/// Forwards the requests that Pods and external clients have sent.
fn drain_requests(cluster: &mut Cluster, views: &mut Views) {
    views.set_request_count(request_counts(cluster).all);
    for request in cluster.take_request_records() {
        match request.from {
            Some((namespace, name)) => {
                views.request(request.at, &Key::new(namespace, name), &request.trace);
            }
            None => views.external_request(request.at, &request.trace),
        }
    }
}

/// Forwards what the kubelets report about probes and terminating Pods.
fn drain_pod_events(cluster: &mut Cluster, views: &mut Views) {
    for event in cluster.take_pod_events() {
        let pod = Key::new(event.pod.0, event.pod.1);
        let step = match event.what {
            LifecycleEvent::Asked => viewmodel::LifecycleEvent::Asked,
            LifecycleEvent::Closed => viewmodel::LifecycleEvent::Closed,
            LifecycleEvent::Gone => viewmodel::LifecycleEvent::Gone,
            LifecycleEvent::Probed(result) => {
                views.probed(event.at, &pod, &probed(result));
                continue;
            }
        };
        views.termination_step(event.at, &pod, step);
    }
}

/// Converts the kubelet's probe result to the view model's type.
fn probed(result: kubelet::Probed) -> viewmodel::Probed {
    let kubelet::Probed { container, probe, good, fatal, every } = result;
    let probe = match probe {
        kubelet::Probe::Startup => viewmodel::Probe::Started,
        kubelet::Probe::Liveness => viewmodel::Probe::Alive,
        kubelet::Probe::Readiness => viewmodel::Probe::Ready,
    };
    viewmodel::Probed { container, probe, good, fatal, every }
}

/// Returns a Service's rules from `iptables-save` output, without their comments.
fn rules_about(service: &Key, saved: &str) -> Vec<String> {
    let name = format!("\"{}/{}", service.namespace, service.name);
    let about = |line: &&str| {
        let rest = line.split_once(&name).map(|(_, rest)| rest);
        line.starts_with("-A") && rest.is_some_and(|rest| rest.starts_with(['"', ':', ' ']))
    };
    let lines = saved.lines().filter(about);
    lines.take(RULES_MAX).map(viewmodel::rule_without_comment).collect()
}

/// Returns the newest API version of a kind.
pub fn kind_named(kind: &str) -> Option<&'static KindInfo> {
    api::KINDS.iter().copied().rfind(|info| info.kind == kind)
}

/// Converts the API server's record of a write to the view model's type.
pub fn write(record: &WriteRecord) -> Write {
    Write {
        revision: record.revision,
        kind: record.kind,
        key: record.key.clone(),
        verb: record.verb,
        actor: record.cause.actor.clone(),
        trigger: record.cause.trigger,
        by_hand: matches!(record.cause.trigger, Trigger::Command(_)),
        is_restore: record.is_restore(),
        at: record.time,
    }
}

/// Returns which components and nodes are running and connected.
pub fn infra(cluster: &Cluster) -> Infra {
    // Thousands of processes can be kubelets, so search the others separately.
    let others =
        cluster.processes().iter().filter(|process| !matches!(process.body, Body::Kubelet(_)));
    let others: Vec<&Process> = others.collect();

    let proxy =
        others.iter().copied().find(|process| process.component == ComponentKind::KubeProxy);
    Infra { parts: control_plane(cluster, &others), machines: impaired_machines(cluster, proxy) }
}

/// Returns the state of the control plane's components and of the cloud provider.
fn control_plane(cluster: &Cluster, processes: &[&Process]) -> Vec<Component> {
    let is_server_running = cluster.api_server_state().is_listening();
    let mut parts = vec![status_of(Kind::ApiServer, "kube-apiserver", is_server_running)];
    let members = cluster.etcd_members();
    if members.is_empty() {
        parts.push(status_of(Kind::Etcd, "etcd", !cluster.is_etcd_stopped()))
    } else {
        parts.extend(members.iter().map(member))
    }

    for (component, kind) in [
        (ComponentKind::ControllerManager, Kind::ControllerManager),
        (ComponentKind::Scheduler, Kind::Scheduler),
        (ComponentKind::CloudControllerManager, Kind::CloudControllerManager),
    ] {
        let replicas = processes.iter().filter(|process| process.component == component);
        if let Some(is_running) = replicas.map(|process| process.running).reduce(|a, b| a || b) {
            parts.push(status_of(kind, component.as_str(), is_running));
        }
    }

    if let Some(cloud) = cluster.cloud() {
        parts.push(status_of(Kind::Provider, cloud.provider().name(), cloud.is_reachable()));
    }
    parts
}

/// Returns the nodes that are off or partitioned, or lack a running component. `proxy` is the
/// process that simulates kube-proxy on all nodes.
fn impaired_machines(cluster: &Cluster, proxy: Option<&Process>) -> BTreeMap<Str, Machine> {
    let is_stopped = |node: &str| match proxy.map(|process| &process.body) {
        Some(Body::Proxy(proxy)) => proxy.is_stopped(node),
        _ => false,
    };

    let mut machines = BTreeMap::new();
    for process in cluster.processes() {
        // A kubelet without a node name belongs to a terminated VM.
        if !matches!(process.body, Body::Kubelet(_)) || process.node.is_empty() {
            continue;
        }
        let machine = Machine {
            powered: cluster.has_power(&process.node),
            joined: !process.link.is_partitioned(),
            kubelet: process.running,
            kube_proxy: proxy.map(|proxy| proxy.running && !is_stopped(&process.node)),
        };
        if machine != Machine::default() {
            machines.insert(process.node.clone(), machine);
        }
    }
    machines
}

fn status_of(kind: Kind, name: &str, running: bool) -> Component {
    Component { kind, name: name.into(), running, member: None }
}

fn member(state: &MemberState) -> Component {
    let component = status_of(Kind::Etcd, ComponentKind::Etcd(state.id).as_str(), state.running);
    Component {
        member: Some(viewmodel::Member { leads: state.leads, joined: !state.cut }),
        ..component
    }
}

/// Converts an instant to microseconds since the cluster started.
pub fn micros(at: Instant) -> u64 {
    (at - Instant::START).0.max(0) as u64
}

/// Converts microseconds since the cluster started to an instant.
pub fn instant(at: u64) -> Instant {
    Instant(Instant::START.0.saturating_add_unsigned(at))
}

/// Returns the total and failed counts of the requests from Pods and from outside the cluster.
pub fn request_counts(cluster: &Cluster) -> protocol::Requests {
    let (total, failed) = cluster.asked();
    protocol::Requests { all: total, lost: failed }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn selects_only_the_rules_of_the_named_service() {
        let saved = "\
-A KUBE-SERVICES -d 10.96.0.7/32 -m comment --comment \"default/web cluster IP\" -j KUBE-SVC-A
-A KUBE-SERVICES -d 10.96.0.8/32 -m comment --comment \"default/web-2 cluster IP\" -j KUBE-SVC-B
-A KUBE-SVC-A -m comment --comment \"default/web:http -> 10.244.1.2:80\" -j KUBE-SEP-A
";
        assert_eq!(
            rules_about(&Key::new("default", "web"), saved),
            ["-A KUBE-SERVICES -d 10.96.0.7/32 -j KUBE-SVC-A", "-A KUBE-SVC-A -j KUBE-SEP-A"]
        );
    }
}
