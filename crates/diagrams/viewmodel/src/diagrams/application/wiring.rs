//! Connects the objects of a small application, for the map's largest level and the Namespace
//! diagram.

use std::rc::Rc;

use api::core::v1::{PersistentVolume, PersistentVolumeClaim};
use api::object::Key;
use i18n::t;
use protocol::model::application::{CallStatus, MapItem, Role, Wire, WireKind};
use protocol::model::namespace::Tile;
use protocol::{Item, Kind, Model};

use super::graph::Graph;
use super::references::References;
use super::{Application, workloads};
use crate::diagrams::{DiagramContext, amount, ingress, service_key};
use crate::external::VISITORS;
use crate::item::{fact, of_object, plain};
use crate::world::World;

/// The most workloads in a namespace that is drawn as a whole application.
pub const WORKLOADS_MAX: usize = 7;
/// The most cards, in all namespaces together, and the most wires.
const CARDS_MAX: usize = 24;
const WIRES_MAX: usize = 60;

/// The lines of a whole application, and the objects at their ends.
#[derive(Default)]
pub struct Wiring {
    pub namespace: String,
    pub wires: Vec<Wire>,
    /// The client, the Ingress controller and the PersistentVolumes.
    pub outside: Vec<Item>,
    /// The ConfigMaps and Secrets that the workloads use.
    pub config: Vec<Item>,
}

impl Application {
    /// Returns the wiring of a namespace, with the requests between it and one neighbor.
    pub fn wiring(
        &mut self,
        cx: &DiagramContext<'_>,
        namespace: &str,
        neighbor: Option<&str>,
    ) -> Option<Wiring> {
        self.pods.update(cx.world);
        let includes = |other: &str| other == namespace || Some(other) == neighbor;
        let workloads = workloads::all(cx.world, &self.pods, &includes);
        let references = self.references.of_all(cx, &workloads);
        let graph = Graph::build(cx, &workloads, &includes, &references, &mut self.probes);
        graph.wiring(namespace, &references)
    }
}

impl Graph<'_> {
    /// Returns the subject's namespace, or else the one with the most cards, if the others are
    /// small enough to fold.
    pub fn main_namespace(&self) -> Option<&str> {
        if self.nodes.len() > CARDS_MAX {
            return None;
        }
        let namespaces = || self.nodes.iter().map(|node| node.item.namespace.as_str());
        let subject = self.cx.world.subject.key.as_deref().and_then(crate::subject_of);
        namespaces().rev().max_by_key(|name| {
            let has_subject = subject.as_ref().is_some_and(|it| it.key.namespace.as_str() == *name);
            (has_subject, namespaces().filter(|other| other == name).count())
        })
    }

    /// Returns the wiring of a namespace, unless that has too many objects.
    pub fn wiring(&self, namespace: &str, references: &[Rc<References>]) -> Option<Wiring> {
        let nodes = || self.nodes.iter().filter(|node| node.item.namespace == namespace);
        let workloads = || nodes().filter_map(|node| Some((node, node.workload?)));
        if workloads().count() > WORKLOADS_MAX || nodes().count() > CARDS_MAX {
            return None;
        }

        let mut wiring = Wiring { namespace: namespace.into(), ..Wiring::default() };
        self.wire_requests(&mut wiring);
        for (key, backend) in self.services.iter().filter(|(key, _)| key.namespace == namespace) {
            for workload in &backend.workloads {
                let to = &self.nodes[*workload].item.key;
                wiring.add(&service_key(key), to, WireKind::Selector, backend.status);
            }
        }

        for (node, index) in workloads() {
            for chip in node.chips(self.cx.world, &self.workloads[index], &references[index]) {
                wiring.add_use(self.cx.world, &node.item.key, chip);
            }
        }

        // Of the wires between two objects, keep the one with the worst status.
        base::sort::by(&mut wiring.wires, |a, b| b.cmp(a));
        wiring.wires.dedup_by(|a, b| a.from == b.from && a.to == b.to);
        wiring.wires.reverse();
        (wiring.wires.len() <= WIRES_MAX).then_some(wiring)
    }

    /// Adds the calls. Those of an entry point come from its controller.
    fn wire_requests(&self, wiring: &mut Wiring) {
        let (controller, served) = self.wire_controller(wiring).unwrap_or_default();
        for edge in self.edges.iter().filter(|edge| edge.from != edge.to) {
            let caller = &self.nodes[edge.from];
            let target = &self.nodes[edge.to].item;
            let from = &caller.item.key;
            let to = edge.service.as_ref().map_or_else(|| target.key.clone(), service_key);
            if edge.service.is_some() && served.contains(&edge.from) {
                wiring.add(&controller, &to, WireKind::Request, edge.status);
            }
            if caller.item.namespace != wiring.namespace && target.namespace != wiring.namespace {
                continue;
            }

            match (caller.card.role, &edge.service) {
                (Role::Workload, _) => wiring.add(from, &to, WireKind::Request, edge.status),
                (Role::Entry, Some(_)) => wiring.add(from, &to, WireKind::Backend, edge.status),
                (Role::Entry, None) => wiring.add(&to, from, WireKind::Config, CallStatus::Ok),
                (Role::Service | Role::Missing, _) => {}
            }
        }
    }

    /// Adds the client and the controller, if one serves the namespace. Returns the controller's
    /// key, and the nodes of the entry points that it serves.
    fn wire_controller(&self, wiring: &mut Wiring) -> Option<(protocol::Key, Vec<usize>)> {
        let is_here = |index: &usize| self.nodes[*index].item.namespace == wiring.namespace;
        let is_listener =
            |index: &usize| matches!(self.nodes[*index].id.kind, "Ingress" | "Gateway");
        let mut listeners: Vec<usize> = (0..self.nodes.len()).filter(is_listener).collect();
        base::sort::by_key(&mut listeners, |index| !is_here(index));
        listeners.truncate(CARDS_MAX);

        let mut responding = listeners.into_iter().filter_map(|index| {
            Some((index, ingress::controller_of(self.cx, &self.nodes[index].id)?))
        });
        let (first, pod) = responding.next()?;
        let mut listeners = vec![first];
        listeners
            .extend(responding.filter(|(_, other)| other.key == pod.key).map(|(index, _)| index));

        let attached = self.edges.iter().filter(|edge| {
            let is_accepted = !self.nodes[edge.to].is_broken();
            edge.service.is_none() && listeners.contains(&edge.from) && is_accepted
        });
        let served: Vec<usize> = attached.map(|edge| edge.to).chain(listeners.clone()).collect();
        if !served.iter().any(is_here) {
            return None;
        }

        listeners.retain(is_here);

        // The Pod may also be on the card of its own workload.
        let key = format!("{}#controller", pod.key);
        for index in listeners {
            wiring.add(&self.nodes[index].item.key, &pod.key, WireKind::Config, CallStatus::Ok);
        }
        wiring.add(VISITORS, &pod.key, WireKind::Request, CallStatus::Ok);
        wiring.outside.push(plain(VISITORS, Kind::Client, t!("ingress-view-client")));

        let object = pod.key.clone();
        wiring.outside.push(Item { key, model: Model::Application(MapItem::Controller), ..pod });
        Some((object, served))
    }
}

impl Wiring {
    fn add(&mut self, from: &str, to: &str, kind: WireKind, status: CallStatus) {
        self.wires.push(Wire { from: from.into(), to: to.into(), kind, status });
    }

    /// Connects a workload with a ConfigMap or Secret, or with a PVC and its PersistentVolume.
    fn add_use(&mut self, world: &World, workload: &str, used: Item) {
        if used.kind != Kind::Claim {
            self.add(&used.key, workload, WireKind::Config, CallStatus::Ok);
            return push_once(&mut self.config, used);
        }

        self.add(workload, &used.key, WireKind::Storage, CallStatus::Ok);
        if let Some(volume) = bound_volume(world, &used) {
            self.add(&used.key, &volume.key, WireKind::Storage, CallStatus::Ok);
            push_once(&mut self.outside, volume);
        }
    }
}

fn push_once(items: &mut Vec<Item>, item: Item) {
    if items.iter().all(|other| other.key != item.key) {
        items.push(item);
    }
}

fn bound_volume(world: &World, claim: &Item) -> Option<Item> {
    let key = Key::new(claim.namespace.as_str(), claim.name.as_str());
    let claim = world.get::<PersistentVolumeClaim>(&key).filter(|it| it.status.phase == "Bound")?;
    let key = Key::new("", claim.spec.volume_name.clone());
    let volume = world.get::<PersistentVolume>(&key)?;

    let detail = volume.spec.capacity.get("storage").map(amount::size).unwrap_or_default();
    let facts = vec![fact("capacity", detail.as_str())];
    let tile = Tile { kind: "PersistentVolume".into(), detail, is_name_reused: false };
    Some(Item { model: Model::Tile(tile), facts, ..of_object(volume, &key) })
}
