//! The cluster diagram: the control plane, nodes, Pods and Services, updated incrementally.
//!
//! The page draws a few hundred Pods at most. In a larger cluster, each node shows an equal share
//! and a count of the rest. A Pod that is shown stays shown, unless a failing Pod needs its place.

mod components;
mod counts;
mod items;

use api::core::v1::{Node, Pod, Service};
use api::object::Key;
use base::{BTreeSet, Duration, HashMap, HashSet, Instant, Str};
use i18n::t;
use protocol::model::cluster::{CONTROL_PLANE, ClusterNode};
use protocol::{Answer, Count, Edge, Item, Kind, Model, StatusIcon};

use super::bounded::{has_problem, is_subject, overflow_item, truncate};
use super::lost_node::Timers;
use super::{Diagram, DiagramContext, Extent, Subject, marked, overview, says, service_health};
use crate::canvas::Canvas;
use crate::item::{component_key, of_object, plain, state};
use crate::order::counted;
use crate::status::{is_down, is_failing, node_state, pod_state, running};
use crate::world::{ChangedObject, World};
use crate::{external, handles};
use components::{component_item, control_plane_item};
use counts::{Status, StatusCounts};
use diagnosis::ServiceFault;
use diagnosis::verdict::{JobVerdict, PodState, Workload};
use items::{gauges, is_system_service, load_balancer_item, pod_item, service_item};

/// The kinds whose changes trigger a redraw.
pub const READS: &[&str] = &[
    "Pod",
    "Node",
    "Service",
    "EndpointSlice",
    "Deployment",
    "StatefulSet",
    "DaemonSet",
    "ReplicaSet",
    "ReplicationController",
    "Job",
];
/// The key of the item that holds unscheduled Pods.
const WAITING: &str = "lane/waiting";
/// The maximum number of Pods drawn in total.
const PODS_MAX: usize = 600;
/// The bounds of each node's share of `PODS_MAX`. The upper one is the kubelet's default `maxPods`.
const NODE_PODS_MIN: usize = 4;
const NODE_PODS_MAX: usize = 110;
/// The maximum number of nodes drawn.
const NODES_MAX: usize = 100;
/// The number of failed nodes that are drawn in addition to `NODES_MAX`.
const TROUBLED_MAX: usize = 20;
/// How long the initial nodes take to register.
const JOINING: Duration = Duration::secs(15);
/// The maximum number of unscheduled Pods drawn.
const WAITING_MAX: usize = 24;
/// The maximum number of Services drawn.
const SERVICES_MAX: usize = 40;

/// The state of the cluster diagram.
pub struct Cluster {
    dirty_pods: BTreeSet<Key>,
    dirty_nodes: BTreeSet<Str>,
    services_changed: bool,
    /// The page's subject at the last drawing.
    subject: Option<protocol::Key>,
    /// The number of nodes that were added beyond the limit to show a subject.
    revealed_nodes: usize,
    /// Whether every workload was settled, and neither one of them nor a Pod has changed since.
    are_workloads_settled: bool,
    infra_changed: bool,
    /// Whether the initial scan of all objects is done.
    has_scanned: bool,
    /// Whether the initial nodes may still be registering.
    is_starting: bool,
    /// The nodes that are drawn with their Pods.
    nodes: HashSet<Str>,
    /// The nodes that are drawn as the control plane, because they run nothing else.
    control_plane_nodes: BTreeSet<Str>,
    /// The nodes that exist but are not drawn.
    nodes_hidden: BTreeSet<Str>,
    /// The Pods on each node. Unscheduled Pods are under the empty name.
    by_node: HashMap<Str, NodePods>,
    /// Each Pod's last known node, requests and status.
    known: HashMap<Key, PodRecord>,
    shown: usize,
    counts: StatusCounts,
    /// The status of each Pod that is drawn as a component, and their counts.
    component_pods: HashMap<Key, Status>,
    component_counts: StatusCounts,
}

/// The Pods on one node, and their total requests.
#[derive(Clone, Default)]
struct NodePods {
    shown: BTreeSet<Key>,
    hidden: BTreeSet<Key>,
    requests: Requests,
    /// The number of Pods, shown or hidden, that have a problem.
    problems: usize,
}

impl NodePods {
    fn keys(&self) -> impl Iterator<Item = &Key> {
        self.shown.iter().chain(&self.hidden)
    }

    fn is_empty(&self) -> bool {
        self.shown.len() + self.hidden.len() == 0
    }
}

/// Resource requests: CPU in millicores and memory in bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Requests {
    cpu: u64,
    memory: u64,
}

/// What a Pod was last counted as.
#[derive(Clone)]
struct PodRecord {
    node: Str,
    requests: Requests,
    status: Status,
}

impl Default for Cluster {
    fn default() -> Cluster {
        Cluster {
            dirty_pods: BTreeSet::new(),
            dirty_nodes: BTreeSet::new(),
            services_changed: true,
            subject: None,
            revealed_nodes: 0,
            are_workloads_settled: false,
            infra_changed: true,
            has_scanned: false,
            is_starting: false,
            nodes: HashSet::default(),
            control_plane_nodes: BTreeSet::new(),
            nodes_hidden: BTreeSet::new(),
            by_node: HashMap::default(),
            known: HashMap::default(),
            shown: 0,
            counts: StatusCounts::default(),
            component_pods: HashMap::default(),
            component_counts: StatusCounts::default(),
        }
    }
}

impl Diagram for Cluster {
    fn touched(&mut self, touched: &ChangedObject) {
        self.are_workloads_settled &= !READS.contains(&touched.kind);
        match touched.kind {
            "Pod" => {
                self.dirty_pods.insert(touched.key.clone());
            }
            "Node" => {
                self.dirty_nodes.insert(touched.key.name.clone());
            }
            "Service" | "EndpointSlice" => self.services_changed = true,
            _ => {}
        }
    }

    fn infra(&mut self) {
        self.infra_changed = true;
    }

    fn covers(&self, _: &Subject, _: Extent<'_>) -> bool {
        true
    }

    fn draw(&mut self, cx: &DiagramContext<'_>, canvas: &mut Canvas) -> Answer {
        let world = cx.world;
        self.is_starting = cx.now < Instant::START + JOINING;
        if !self.has_scanned {
            self.has_scanned = true;
            self.dirty_pods = world.keys("Pod").cloned().collect();
            self.dirty_nodes = world.keys("Node").map(|key| key.name.clone()).collect();
            canvas.put(control_plane_item());
            canvas.put(Item {
                state: state(StatusIcon::Plain, t!("cluster-view-kubectl")),
                ..plain("client/kubectl", Kind::Client, "kubectl")
            });
        }

        if std::mem::take(&mut self.infra_changed) {
            for part in &world.infra.parts {
                canvas.put(component_item(part));
            }
            self.services_changed = true;
            self.dirty_nodes.extend(self.nodes.iter().chain(&self.control_plane_nodes).cloned());
            // `machines` lists only nodes with a fault.
            self.dirty_nodes.extend(world.infra.machines.keys().cloned());
            self.dirty_pods.extend(self.by_node.values().flat_map(|pods| &pods.shown).cloned());
        }
        // The timers of a lost node run without a change to any object.
        self.dirty_nodes
            .extend(world.infra.machines.keys().filter(|name| self.nodes.contains(*name)).cloned());

        // Update nodes before Pods, because Pods on hidden nodes are only counted. New nodes take
        // their slots in this order.
        let mut nodes: Vec<Str> = std::mem::take(&mut self.dirty_nodes).into_iter().collect();
        base::sort::by(&mut nodes, |a, b| counted(a, b));
        for name in nodes {
            self.update_node(cx, &name, canvas);
        }
        if self.subject != world.subject.key {
            self.subject.clone_from(&world.subject.key);
            self.reveal_subject(cx, canvas);
        }

        let mut changed_nodes = BTreeSet::from([Str::new()]);
        for key in std::mem::take(&mut self.dirty_pods) {
            self.update_pod(cx, &key, &mut changed_nodes, canvas);
        }
        for name in &changed_nodes {
            self.settle(world, name, canvas);
        }

        // A node's gauges depend on its Pods' requests.
        self.dirty_nodes.extend(changed_nodes.into_iter().filter(|name| !name.is_empty()));
        for name in std::mem::take(&mut self.dirty_nodes) {
            self.update_node(cx, &name, canvas);
        }
        self.count_hidden_nodes(world, canvas);

        if std::mem::take(&mut self.services_changed) {
            self.update_services(cx, canvas);
        }
        if cx.traffic.has_external() {
            canvas.put(external::item(cx.traffic.external_per_second(cx.now)));
        }

        Answer { counts: self.summary_counts(cx), ..self.summary(cx) }
    }
}

impl Cluster {
    /// Brings back a new subject that a limit has hidden, and the node that it runs on.
    fn reveal_subject(&mut self, cx: &DiagramContext<'_>, canvas: &mut Canvas) {
        let Some(subject) = self.subject.as_deref().and_then(crate::subject_of) else { return };
        self.services_changed |= subject.kind == "Service";
        let node = match (subject.kind, cx.world.get::<Pod>(&subject.key)) {
            ("Node", _) => subject.key.name.clone(),
            ("Pod", Some(pod)) => {
                self.dirty_pods.insert(subject.key.clone());
                pod.spec.node_name.clone()
            }
            _ => return,
        };

        if self.nodes_hidden.remove(&node) {
            self.nodes.insert(node.clone());
            self.revealed_nodes += 1;
            self.update_node(cx, &node, canvas);
            if let Some(pods) = self.by_node.get(&node) {
                self.dirty_pods.extend(pods.keys().cloned());
            }
        }
    }

    fn update_node(&mut self, cx: &DiagramContext<'_>, name: &Str, canvas: &mut Canvas) {
        let world = cx.world;
        let key = format!("node/{name}");
        let node = world.get::<Node>(&Key::new("", name.clone()));
        self.control_plane_nodes.remove(name);
        let Some(node) = node else {
            self.release_slot(name, canvas);
            return canvas.remove(&key);
        };

        let machine = world.infra.machine(name);
        let state = node_state(node, machine.powered);
        // A control plane node joins the other nodes only if it runs more than the components.
        if is_control_plane_node(node) && !self.by_node.contains_key(name) {
            self.release_slot(name, canvas);
            self.control_plane_nodes.insert(name.clone());
            return canvas.put(Item {
                parent: Some(CONTROL_PLANE.into()),
                model: Model::ControlPlaneNode,
                spoken: name.to_string(),
                state,
                ..of_object(node, &Key::new("", name.clone()))
            });
        }

        // The initial nodes register in any order, so each takes the slot of its number.
        let number = name.strip_prefix("node-").and_then(|number| number.parse::<usize>().ok());
        let place =
            if self.is_starting { number.and_then(|number| number.checked_sub(1)) } else { None };
        if !self.nodes.contains(name) {
            // Draw failed nodes beyond the limit, so that users can find and repair them.
            let more = if is_down(&state) { TROUBLED_MAX + self.revealed_nodes } else { 0 };
            let is_far = more == 0 && place.is_some_and(|place| place >= NODES_MAX);
            if is_far || self.nodes.len() >= NODES_MAX + more {
                self.nodes_hidden.insert(name.clone());
                return canvas.remove(&key);
            }
            self.nodes_hidden.remove(name);
            self.nodes.insert(name.clone());
        }

        let joined = Edge {
            to: component_key("kube-apiserver", ""),
            word: String::new(),
            live: machine.joined,
        };
        let requests = self.by_node.get(name).map(|pods| pods.requests).unwrap_or_default();
        let gauges = gauges(node, requests);
        let [cpu_percent, memory_percent] = gauges
            .each_ref()
            .map(|gauge| gauge.value.saturating_mul(100).div_ceil(gauge.max.max(1)).min(100) as u8);
        let is_cordoned = node.spec.unschedulable;

        let mut item = Item {
            model: Model::ClusterNode(ClusterNode { cpu_percent, memory_percent, is_cordoned }),
            handles: vec![handles::cordon(node)],
            spoken: name.to_string(),
            state,
            seat: place.filter(|place| *place < NODES_MAX).map(|place| place as u8),
            edges: vec![joined],
            gauges: gauges.into(),
            ..of_object(node, &Key::new("", name.clone()))
        };
        if is_down(&item.state) {
            self.timers(cx, node).add_to(&mut item, cx.now);
        }
        canvas.put(item);

        let mut parts = vec![("kubelet", Kind::Kubelet, machine.kubelet)];
        parts.extend(machine.kube_proxy.map(|runs| ("kube-proxy", Kind::KubeProxy, runs)));
        for (part, kind, runs) in parts {
            canvas.put(Item {
                parent: Some(key.clone()),
                spoken: t!("cluster-view-component-on-node", component = part, name),
                state: running(runs && machine.powered),
                ..plain(&component_key(part, name), kind, part)
            });
        }
    }

    fn timers(&self, cx: &DiagramContext<'_>, node: &Node) -> Timers {
        let pods = self.by_node.get(&node.metadata.name).into_iter();
        Timers::of(cx, node, &mut pods.flat_map(NodePods::keys))
    }

    /// Takes a node out of the row of nodes, and gives its place to a hidden one.
    fn release_slot(&mut self, name: &Str, canvas: &mut Canvas) {
        self.nodes_hidden.remove(name);
        if !self.nodes.remove(name) {
            return;
        }

        for part in ["kubelet", "kube-proxy"] {
            canvas.remove(&component_key(part, name));
        }
        self.dirty_nodes.extend(self.nodes_hidden.pop_first());
    }

    fn update_pod(
        &mut self,
        cx: &DiagramContext<'_>,
        key: &Key,
        changed_nodes: &mut BTreeSet<Str>,
        canvas: &mut Canvas,
    ) {
        let pod = cx.world.get::<Pod>(key);
        self.count_component_pod(key, pod.filter(|pod| is_component_pod(pod)));

        let pod = pod.filter(|pod| !is_component_pod(pod));
        let new = pod.map(record_of);
        let old = match &new {
            Some(new) => self.known.insert(key.clone(), new.clone()),
            None => self.known.remove(key),
        };
        self.counts.change(old.as_ref().map(|it| &it.status), new.as_ref().map(|it| &it.status));

        // Take the old record out of its node's totals. The Pod keeps its place if it stays there.
        if let Some(old) = old {
            let pods = self.by_node.entry(old.node.clone()).or_default();
            pods.requests.cpu = pods.requests.cpu.saturating_sub(old.requests.cpu);
            pods.requests.memory = pods.requests.memory.saturating_sub(old.requests.memory);
            pods.problems -= usize::from(has_problem(old.status.state.icon()));
            if new.as_ref().is_none_or(|new| new.node != old.node) {
                pods.hidden.remove(key);
                self.shown -= usize::from(pods.shown.remove(key));
                changed_nodes.insert(old.node);
            }
        }
        let (Some(pod), Some(new)) = (pod, new) else { return canvas.remove(&pod_key(key)) };

        // Its first Pod moves a control plane node into the row of nodes.
        if self.by_node.entry(new.node.clone()).or_default().is_empty() {
            self.update_node(cx, &new.node, canvas);
        }

        // On a full node, a failing Pod takes the place of a ready one.
        let limit = self.limit(&new.node);
        let pods = self.by_node.entry(new.node.clone()).or_default();
        let is_exempt = limit > 0 && is_subject(cx.world, pod);
        let is_full = !is_exempt && (pods.shown.len() >= limit || self.shown >= PODS_MAX);
        let mut replaced = None;
        if is_full && is_failing(new.status.state.icon()) && !pods.shown.contains(key) {
            let is_ready = |key: &&Key| {
                self.known.get(*key).is_some_and(|pod| pod.status.state == PodState::Ready)
                    && !cx.world.is_subject(&pod_key(key))
            };
            replaced = pods.shown.iter().find(is_ready).cloned();
        }
        if let Some(ready) = &replaced {
            canvas.remove(&pod_key(ready));
            pods.shown.remove(ready);
            pods.hidden.insert(ready.clone());
            self.shown -= 1;
        }

        pods.problems += usize::from(has_problem(new.status.state.icon()));
        pods.requests.cpu += new.requests.cpu;
        pods.requests.memory += new.requests.memory;
        if !pods.shown.contains(key) {
            changed_nodes.insert(new.node.clone());
            if is_full && replaced.is_none() {
                pods.hidden.insert(key.clone());
                return canvas.remove(&pod_key(key));
            }
            pods.hidden.remove(key);
            pods.shown.insert(key.clone());
            self.shown += 1;
        }
        canvas.put(pod_item(pod, &new.node, new.requests));
    }

    /// Draws the Services and their load balancers: broken Services first, system Services last,
    /// and a count of the rest.
    fn update_services(&mut self, cx: &DiagramContext<'_>, canvas: &mut Canvas) {
        let services = cx.world.all::<Service>();
        let services: Vec<_> = services
            .map(|(key, service)| (key, service, service_health::fault(cx, key, service)))
            .collect();

        // A process can start listening without a change to any API object.
        self.services_changed = services
            .iter()
            .any(|(.., problem)| matches!(problem, Some(ServiceFault::ClosedPort(_))));

        let mut shown: Vec<_> = services.iter().collect();
        base::sort::by_key(&mut shown, |(key, _, problem)| {
            let is_healthy = problem.is_none();
            (is_healthy, is_healthy && is_system_service(key))
        });
        let dropped = truncate(
            &mut shown,
            SERVICES_MAX,
            |(_, service, _)| is_subject(cx.world, *service),
            |(.., problem)| problem.is_some(),
        );

        let mut shown: Vec<Item> = shown
            .into_iter()
            .map(|(key, service, problem)| service_item(cx.world, key, service, *problem))
            .collect();
        let balancers = services
            .iter()
            .filter_map(|(key, service, _)| load_balancer_item(cx.world, key, service));
        shown.extend(balancers);

        if dropped.hidden > 0 {
            let hidden = dropped.hidden as usize;
            let failing = dropped.failing as usize;
            shown.push(overflow_item("omitted/services", hidden, failing));
        }

        let gone: Vec<String> = canvas
            .keys()
            .filter(|key| key.starts_with("service/") || *key == "omitted/services")
            .filter(|key| !shown.iter().any(|item| item.key == **key))
            .cloned()
            .collect();
        for key in gone.iter() {
            canvas.remove(key);
        }
        for item in shown {
            canvas.put(item);
        }
    }

    /// Counts the nodes that aren't drawn, and the Pods that are on no drawn node.
    fn count_hidden_nodes(&self, world: &World, canvas: &mut Canvas) {
        let is_hidden_down = |name: &&Str| {
            let node = world.get::<Node>(&Key::new("", (*name).clone()));
            node.is_some_and(|node| {
                has_problem(node_state(node, world.infra.machine(name).powered).mark)
            })
        };
        let nodes_down = self.nodes_hidden.iter().filter(is_hidden_down).count();
        put_overflow(canvas, "omitted/nodes", self.nodes_hidden.len(), nodes_down);

        let mut hidden = 0;
        let mut failing = 0;
        for (name, pods) in &self.by_node {
            if !name.is_empty() && !self.nodes.contains(name) {
                hidden += pods.shown.len() + pods.hidden.len();
                failing += pods.problems;
            }
        }
        put_overflow(canvas, "omitted/pods", hidden, failing);
    }

    /// Counts a Pod that is drawn as a component, so that the counts match `kubectl get pods -A`.
    fn count_component_pod(&mut self, key: &Key, pod: Option<&Pod>) {
        let now = pod.map(status_of);
        let was = match &now {
            Some(now) => self.component_pods.insert(key.clone(), now.clone()),
            None => self.component_pods.remove(key),
        };
        self.component_counts.change(was.as_ref(), now.as_ref());
    }

    /// Returns the summary of a cluster without a listed problem. It matches the desired state only
    /// if every Pod, workload, Service, claim and node was found to be settled.
    fn summary(&mut self, cx: &DiagramContext<'_>) -> Answer {
        let mut pods = self.counts.pods;
        pods += self.component_counts.pods;
        if let Some(summary) = overview::of_pods(&pods) {
            return summary;
        }
        if cx.problems.withheld > 0 {
            let text = t!("summary-cluster-withheld", count = cx.problems.withheld);
            return marked(StatusIcon::NotReady, text);
        }

        if let Some(summary) = self.unsettled_workload(cx) {
            return summary;
        }
        if let Some(symptom) = &cx.problems.unsettled {
            return marked(StatusIcon::Creating, t!("summary-cluster-unsettled", symptom));
        }
        let mut nodes = cx.world.all::<Node>();
        if let Some(summary) = nodes.find_map(|(_, node)| overview::of_node(cx.world, node)) {
            return summary;
        }

        if pods.existing() == 0 {
            return says(t!("summary-no-pods"));
        }
        says(t!("summary-cluster-settled"))
    }

    /// Returns the summary of the first workload that isn't settled.
    fn unsettled_workload(&mut self, cx: &DiagramContext<'_>) -> Option<Answer> {
        if self.are_workloads_settled {
            return None;
        }

        let kinds =
            ["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController"];
        let objects = kinds.into_iter().flat_map(|kind| cx.world.all_of(kind));
        let mut verdicts = objects.filter_map(|(_, it)| Workload::of(cx.world, it, cx.now));
        let mut jobs = cx.world.all_of("Job").filter_map(|(_, it)| JobVerdict::of(cx.world, it));
        let summary = verdicts.find_map(|workload| overview::of_workload(&workload));
        let summary = summary.or_else(|| jobs.find_map(|job| overview::of_job(&job)));
        self.are_workloads_settled = summary.is_none();
        summary
    }

    /// Returns the Pods by status, and the rates of successful and failed requests.
    fn summary_counts(&self, cx: &DiagramContext<'_>) -> Vec<Count> {
        let mut counts = self.counts.merged(&self.component_counts).summary();
        let (total, failed) = cx.traffic.per_second(cx.now);
        for (mark, word, number) in [
            (StatusIcon::Ready, t!("cluster-view-succeeded-rate"), total - failed),
            (StatusIcon::Failed, t!("cluster-view-failed-rate"), failed),
        ] {
            if number > 0 {
                counts.push(Count { mark, word: word.into(), number: number as u32 });
            }
        }
        counts
    }

    /// Returns the maximum number of Pods drawn for a node.
    fn limit(&self, node: &Str) -> usize {
        if node.is_empty() {
            return WAITING_MAX;
        }
        if !self.nodes.contains(node) {
            return 0;
        }
        (PODS_MAX / self.nodes.len().max(1)).clamp(NODE_PODS_MIN, NODE_PODS_MAX)
    }

    /// Fills a node's free slots with hidden Pods, and updates the count of those still hidden.
    fn settle(&mut self, world: &World, name: &Str, canvas: &mut Canvas) {
        let limit = self.limit(name);
        let group = self.by_node.entry(name.clone()).or_default();
        while group.shown.len() < limit && self.shown < PODS_MAX {
            let Some(key) = group.hidden.pop_first() else { break };
            if let (Some(pod), Some(known)) = (world.get::<Pod>(&key), self.known.get(&key)) {
                canvas.put(pod_item(pod, name, known.requests));
                group.shown.insert(key);
                self.shown += 1;
            }
        }

        let shown = group.shown.len();
        let hidden = group.hidden.len();
        let is_troubled = |key: &&Key| {
            self.known.get(*key).is_some_and(|pod| has_problem(pod.status.state.icon()))
        };
        let failing = group.problems - group.shown.iter().filter(is_troubled).count();
        if shown + hidden == 0 && !name.is_empty() {
            self.by_node.remove(name);
        }

        let more = format!("more/{name}");
        if name.is_empty() {
            let word = if shown + hidden == 0 {
                t!("cluster-view-none").into()
            } else {
                (shown + hidden).to_string()
            };
            canvas.put(Item {
                state: state(StatusIcon::Plain, word),
                ..plain(WAITING, Kind::Waiting, t!("cluster-view-unscheduled"))
            });
        }

        if hidden > 0 && name.is_empty() {
            canvas.put(Item {
                parent: Some(WAITING.into()),
                ..overflow_item(&more, hidden, failing)
            });
        } else if hidden > 0 && self.nodes.contains(name) {
            canvas.put(Item {
                parent: Some(format!("node/{name}")),
                spoken: t!("cluster-view-more-pods", hidden, name),
                ..overflow_item(&more, hidden, failing)
            });
        } else {
            canvas.remove(&more);
        }
    }
}

/// Draws the count of hidden objects, or removes it if there are none.
fn put_overflow(canvas: &mut Canvas, key: &str, hidden: usize, failing: usize) {
    if hidden == 0 {
        canvas.remove(key);
    } else {
        canvas.put(overflow_item(key, hidden, failing));
    }
}

/// Returns whether a node is a control plane node.
pub fn is_control_plane_node(node: &Node) -> bool {
    node.metadata.labels.contains_key("node-role.kubernetes.io/control-plane")
}

/// Returns whether a Pod is a control plane component or kube-proxy, which are drawn separately.
fn is_component_pod(pod: &Pod) -> bool {
    let label = |name| pod.metadata.labels.text(name);
    let is_component =
        label("tier") == Some("control-plane") || label("k8s-app") == Some("kube-proxy");
    is_component && pod.metadata.namespace == "kube-system"
}

fn pod_key(key: &Key) -> String {
    format!("pod/{}/{}", key.namespace, key.name)
}

fn record_of(pod: &Pod) -> PodRecord {
    let (totals, _) = api::quota::pod_totals(&pod.spec);
    let requests = Requests {
        cpu: totals.get("cpu").map_or(0, |quantity| quantity.milli_value().max(0) as u64),
        memory: totals.get("memory").map_or(0, |quantity| quantity.value().max(0) as u64),
    };
    PodRecord { node: pod.spec.node_name.clone(), requests, status: status_of(pod) }
}

fn status_of(pod: &Pod) -> Status {
    Status { state: PodState::of(pod), word: pod_state(pod).word }
}
