//! A kubelet: the steps that start a Pod, and its probes.
//!
//! The steps and containers come from the kubelet and the container runtime. The list of Pods, the
//! status and the Lease come from the API server, and lag behind if the node can't reach it. A Pod
//! whose containers run is drawn even if the API server no longer has it.

mod api_side;
mod choice;
mod orphans;
mod probes;
mod steps;
mod summary;

use std::sync::Arc;

use api::core::v1::Pod;
use api::object::Key;
use base::Str;
use cluster::{Body, ComponentKind};
use i18n::t;
use kubelet::{Kubelet, PodProgress};
use protocol::model::inside::kubelet::{self as model, OpenPod, Part};
use protocol::model::pod::ContainerRole;
use protocol::{Fault, Handle, HandleKind, Item, Kind, Model, StatusIcon};

use super::outage::Outage;
use super::{Inside, Picture, pods};
use crate::diagrams::containers::{containers_of, role_of};
use crate::diagrams::{is_system, says};
use crate::infra::Machine;
use crate::item::{component_key, of_pod, plain, short_name, state};
use crate::status::pod_problem;
use choice::Choice;

/// The node that is drawn.
struct Node<'a> {
    inside: &'a Inside<'a>,
    name: Str,
    /// The key of the kubelet's item.
    key: String,
    machine: Machine,
    kubelet: &'a Kubelet,
    /// The node's Pods in the API server, the most interesting first.
    assigned: Vec<Arc<Pod>>,
    /// The Pods whose containers run, although the API server doesn't have them.
    orphans: Vec<Arc<Pod>>,
    /// The kubelet's Pods. Empty while it's stopped.
    workers: Vec<PodProgress>,
}

/// A Pod as its node has it.
#[derive(Clone, Copy)]
struct LocalPod<'a> {
    /// The kubelet's version. A static Pod has another UID than its mirror Pod.
    pod: &'a Pod,
    /// The API server's version.
    stored: Option<&'a Pod>,
    progress: Option<&'a PodProgress>,
}

/// Builds the diagram.
pub fn draw(inside: &Inside<'_>) -> Picture {
    let choice = Choice::new(inside);
    let Some(node) = Node::new(inside, &choice.node) else {
        return Picture::new(says(t!("summary-kubelet-absent")), choice.steps);
    };

    let first = choice.pod(&node).map(|pod| node.local(pod));
    let step = choice.step().filter(|step| first.is_some_and(|first| first.is(&step.pod)));
    let steps = first.map(|first| steps::of_pod(&node, first, step)).unwrap_or_default();
    let news = if choice.is_news { step } else { None };
    let caption = summary::caption(&node, first, &steps, news);

    let mut items = vec![node.item(first, &caption)];
    let mut opened = Vec::from_iter(first);
    if let Some(first) = first {
        items.push(node.pod_item(first, true));
        items.extend(steps::items(&node, first, steps, &caption));

        // A StatefulSet's next Pod has the same key, so its item would replace the first one's.
        let second = node.second_pod(first).filter(|second| second.key() != first.key());
        opened.extend(second);
        items.extend(node.probed_items(first, second));
    }
    items.extend(api_side::items(&node, &opened));

    let decision = step.and(choice.decision.clone());
    let picture = Picture::new(caption.answer, choice.steps.clone());
    let names_difference = first.is_some_and(|first| node.is_orphan(first));
    Picture { items, decision, node: Some(node.name.clone()), names_difference, ..picture }
}

fn part(part: Part) -> Model {
    Model::Kubelet(Box::new(part))
}

impl LocalPod<'_> {
    fn is(self, other: &Pod) -> bool {
        let versions = [Some(self.pod), self.stored];
        versions.into_iter().flatten().any(|pod| pod.metadata.uid == other.metadata.uid)
    }

    fn key(self) -> Key {
        Key::of(&self.pod.metadata)
    }

    /// Returns the Pod's item, with the status that the API server has.
    fn item(self) -> Item {
        self.stored.map_or_else(|| pods::deleted_item(self.pod), of_pod)
    }
}

impl<'a> Node<'a> {
    fn new(inside: &'a Inside<'a>, name: &Str) -> Option<Node<'a>> {
        let process = inside.cluster.process(ComponentKind::Kubelet, name)?;
        let Body::Kubelet(kubelet) = &process.body else { return None };

        let mut assigned = pods::on_node(inside.cluster, name);
        base::sort::by_cached_key(&mut assigned, |pod| {
            let has_finished = pod.status.phase == "Succeeded";
            let created = std::cmp::Reverse(pod.metadata.creation_timestamp);
            (is_system(&pod.metadata.namespace), has_finished, created)
        });

        // An unplugged kubelet keeps its workers, but they no longer follow the containers.
        let machine = inside.cx.world.infra.machine(name);
        let is_running = machine.powered && machine.kubelet;
        let workers = if is_running { kubelet.pod_progress().collect() } else { Vec::new() };

        Some(Node {
            inside,
            name: name.clone(),
            key: component_key("kubelet", name),
            machine,
            kubelet,
            orphans: orphans::of(kubelet, &assigned),
            assigned,
            workers,
        })
    }

    fn is_running(&self) -> bool {
        self.machine.powered && self.machine.kubelet
    }

    fn is_api_server_running(&self) -> bool {
        self.inside.cx.world.infra.runs(Kind::ApiServer)
    }

    fn is_orphan(&self, local: LocalPod<'_>) -> bool {
        self.orphans.iter().any(|pod| local.is(pod))
    }

    /// Finds the kubelet's and the API server's version of a Pod.
    fn local<'b>(&'b self, pod: &'b Pod) -> LocalPod<'b> {
        let is_static = pod.metadata.annotations.get("kubernetes.io/config.source").is_some();
        let is_same = |other: &Pod| {
            let meta = &pod.metadata;
            let other = &other.metadata;
            meta.uid == other.uid
                || is_static && meta.name == other.name && meta.namespace == other.namespace
        };

        let progress = self.workers.iter().find(|worker| is_same(&worker.pod));
        let stored = self.assigned.iter().map(Arc::as_ref).find(|stored| is_same(stored));
        let pod = progress.map(|progress| &*progress.pod).or(stored).unwrap_or(pod);
        LocalPod { pod, stored, progress }
    }

    /// Returns the UID under which the container runtime knows a Pod.
    fn uid_of<'b>(&self, local: LocalPod<'b>) -> &'b str {
        let meta = &local.pod.metadata;
        match meta.annotations.get("kubernetes.io/config.mirror") {
            Some(static_uid) if local.progress.is_none() => static_uid,
            _ => &meta.uid,
        }
    }

    fn is_container_running(&self, local: LocalPod<'_>, index: usize) -> bool {
        let container = self.kubelet.runtime().container(self.uid_of(local), index);
        container.is_some_and(|container| container.running())
    }

    fn item(&self, first: Option<LocalPod<'_>>, caption: &summary::Caption) -> Item {
        let model = model::Kubelet {
            node: self.name.to_string(),
            is_running: self.is_running(),
            is_connected: Outage::of_node(self.inside, &self.name).is_none(),
        };
        let mut item = plain(&format!("{}#sync", self.key), Kind::Kubelet, "kubelet");
        item.spoken = t!("kubelet-view-spoken", node = self.name);
        item.model = part(Part::Kubelet(model));

        if !self.machine.powered {
            let fault = Fault::NodeOn(format!("node/{}", self.name));
            let label = t!("kubelet-view-power-on", node = self.name);
            item.handles.push(Handle::fault(HandleKind::Plug, label, fault));
            item.state = state(StatusIcon::Off, t!("kubelet-view-has-no-power"));
            item.state.note = t!("kubelet-view-grace").into();
        } else if !self.machine.kubelet {
            item.state = state(StatusIcon::Off, t!("kubelet-view-is-stopped"));
            item.state.note = t!("kubelet-view-grace").into();
        } else {
            let activity = first.map(|first| caption.activity.describe(&short_name(first.pod)));
            let word = activity.unwrap_or_else(|| t!("kubelet-view-has-no-pods").into());
            item.state = state(StatusIcon::Ready, word);
        }
        item
    }

    fn pod_item(&self, local: LocalPod<'_>, is_first: bool) -> Item {
        let pod = local.pod;
        let lasting = containers_of(pod).enumerate();
        let lasting = lasting.filter(|(_, spec)| role_of(pod, spec) != ContainerRole::Init);
        let running: Vec<bool> =
            lasting.map(|(index, _)| self.is_container_running(local, index)).collect();

        let model = OpenPod {
            is_first,
            running: running.iter().filter(|is_running| **is_running).count() as u32,
            containers: running.len() as u32,
        };
        Item { model: part(Part::Pod(model)), ..local.item() }
    }

    /// Returns the handle that kills a container. The fault takes the first application container,
    /// and only a running kubelet can find that.
    fn crash_handle(&self, local: LocalPod<'_>, index: usize) -> Option<Handle> {
        let spec = &local.pod.spec;
        let is_possible = index == spec.init_containers.len()
            && local.progress.is_some()
            && self.is_container_running(local, index);
        if !is_possible {
            return None;
        }

        let container = &spec.containers.first()?.name;
        let label = t!("kubelet-view-crash", container, pod = local.pod.metadata.name);
        Some(Handle::fault(
            HandleKind::Crash,
            label,
            Fault::KillPod(format!("pod/{}", local.key())),
        ))
    }

    /// Returns the Pod to open beside the first: an orphan, one with a problem, or else one with
    /// probes. There is none if the first Pod's own probes matter more.
    fn second_pod(&self, first: LocalPod<'_>) -> Option<LocalPod<'_>> {
        if let Some(orphan) = self.orphans.iter().find(|pod| !first.is(pod)) {
            return Some(self.local(orphan));
        }

        let is_beside_system = is_system(&first.pod.metadata.namespace);
        let others = self.assigned.iter().filter(|pod| {
            !first.is(pod)
                && pod.status.phase == "Running"
                && (is_beside_system || !is_system(&pod.metadata.namespace))
        });
        let second =
            others.min_by_key(|pod| (!probes::has_any(pod), pod_problem(pod).is_none()))?;

        let keeps_probes = self.is_running()
            && probes::has_any(first.pod)
            && (self.inside.focus("Pod").is_some()
                || self.inside.pinned.is_some()
                || !probes::has_any(second)
                || probes::has_failed(self, first));
        (!keeps_probes).then(|| self.local(second))
    }

    /// Returns the second Pod with one container and its probes, or else the first Pod's probes.
    fn probed_items(&self, first: LocalPod<'_>, second: Option<LocalPod<'_>>) -> Vec<Item> {
        let probed = second.unwrap_or(first);
        let index = probes::container_index(self, probed);

        let mut items = Vec::new();
        if let Some(second) = second {
            let pod = self.pod_item(second, false);
            let mut container = steps::container_item(self, second, index);
            container.parent = Some(pod.key.clone());
            // The diagram would stay with the Pod in focus, and not show the restart.
            if self.inside.focus("Pod").is_some() {
                container.handles.clear();
            }
            items.extend([pod, container]);
        }

        if self.is_running() && (second.is_some() || probes::has_any(first.pod)) {
            items.extend(probes::items(self, probed, index));
        }
        items
    }
}
