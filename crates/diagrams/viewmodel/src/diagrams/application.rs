//! The Application map: entry points, Services, workloads and their configuration, connected by
//! calls.
//!
//! Pods are indexed as they change, and each Pod template is parsed once, so a redraw takes time in
//! proportion to the number of workloads and not of Pods.

mod calls;
pub mod dependencies;
mod entries;
mod found;
mod graph;
mod marks;
pub mod observed;
mod pods;
mod policies;
pub(super) mod references;
mod services;
pub(super) mod wiring;
pub(super) mod workloads;

use base::{BTreeMap, BTreeSet, Instant, Str};
use diagnosis::problems::{Group, Target};
use diagnosis::verdict::PodCounts;
use i18n::t;
use protocol::model::application::{MapItem, Role, needs_tiles};
use protocol::{Answer, Choice, Item, Kind, Listing, Model, Overflow, StatusIcon, View};

use super::bounded::is_system;
use super::{Diagram, DiagramContext, Extent, Subject, marked};
use crate::canvas::Canvas;
use crate::item::plain;
use crate::status::is_calm;
use crate::world::ChangedObject;
use graph::{Graph, Node};
use pods::PodIndex;
use policies::PolicyProbes;
use references::ReferenceCache;
use wiring::Wiring;

/// The kinds whose changes trigger a redraw.
pub const READS: &[&str] = &[
    "Pod",
    "Deployment",
    "ReplicaSet",
    "StatefulSet",
    "DaemonSet",
    "Job",
    "CronJob",
    "Service",
    "EndpointSlice",
    "Ingress",
    "Gateway",
    "HTTPRoute",
    "ConfigMap",
    "Secret",
    "PersistentVolumeClaim",
    "NetworkPolicy",
    "Namespace",
];
/// The most cards sent to the page. The rest are counted by namespace.
const CARDS_MAX: usize = 600;
/// The most namespaces offered in the filter.
const CHOICES_MAX: usize = 200;

/// The state of the Application map.
#[derive(Default)]
pub struct Application {
    pods: PodIndex,
    references: ReferenceCache,
    probes: PolicyProbes,
    /// The chosen namespace, or `None` for all but the system namespaces.
    filter: Option<Str>,
    drawn: Option<Instant>,
}

impl Diagram for Application {
    fn touched(&mut self, touched: &ChangedObject) {
        match touched.kind {
            "Pod" => self.pods.touch(&touched.key),
            "NetworkPolicy" => self.probes.invalidate(),
            "ConfigMap" | "Secret" => self.references.invalidate(&touched.key.namespace),
            _ => {}
        }
    }

    fn covers(&self, _: &Subject, Extent { namespace, .. }: Extent<'_>) -> bool {
        match &self.filter {
            Some(chosen) => chosen == namespace,
            None => !namespace.is_empty() && !is_system(namespace),
        }
    }

    fn draw(&mut self, cx: &DiagramContext<'_>, canvas: &mut Canvas) -> Answer {
        let filter = chosen_namespace(cx);
        if filter != self.filter {
            *canvas = Canvas::new(View::Application, filter.as_deref().map(namespace_key));
            self.filter = filter;
        }
        canvas.set_choices(choices(cx, self.filter.as_ref()));

        self.pods.update(cx.world);
        let filter = self.filter.as_deref();
        let includes = |namespace: &str| !is_system(namespace) || filter == Some(namespace);
        let workloads = workloads::all(cx.world, &self.pods, &includes);
        let references = self.references.of_all(cx, &workloads);

        let graph = Graph::build(cx, &workloads, &includes, &references, &mut self.probes);
        let pulses = graph.pulses(self.drawn.replace(cx.now));
        let main = filter.or_else(|| graph.main_namespace());
        let wiring = main.and_then(|namespace| graph.wiring(namespace, &references));

        let mut nodes = graph.finish();
        nodes.retain(|node| filter.is_none_or(|chosen| node.item.namespace == chosen));

        marks::apply(cx.problems, &mut nodes);

        let answer = summary(&nodes);
        let count = nodes.iter().filter(|node| node.card.role == Role::Workload).count();
        // A large map has tiles, which show neither Pods nor calls.
        if needs_tiles(count, nodes.len()) {
            for node in &mut nodes {
                node.reduce_to_tile();
            }
        } else {
            for node in &mut nodes {
                let Some(index) = node.workload else { continue };
                node.add_pods(cx.world, &workloads[index]);
                node.add_chips(cx.world, &workloads[index], &references[index]);
            }
            for pulse in pulses {
                canvas.pulse(pulse);
            }
        }
        canvas.replace(items(cx, nodes, wiring));
        answer
    }
}

fn namespace_key(name: &str) -> protocol::Key {
    format!("namespace/{name}")
}

/// Returns the namespace of the requested object, if that namespace exists.
fn chosen_namespace(cx: &DiagramContext<'_>) -> Option<Str> {
    let wanted = cx.wanted?;
    let name = if wanted.kind == "Namespace" { &wanted.key.name } else { &wanted.key.namespace };
    cx.world.object("Namespace", &api::Key::new("", name.clone())).map(|_| name.clone())
}

/// Returns the entries of the namespace filter, with system namespaces last.
fn choices(cx: &DiagramContext<'_>, chosen: Option<&Str>) -> Vec<Choice> {
    let mut names: Vec<&Str> =
        cx.world.keys("Namespace").map(|key| &key.name).take(CHOICES_MAX).collect();
    names.extend(chosen.filter(|chosen| !names.contains(chosen)));

    base::sort::by_key(&mut names, |name| is_system(name));
    let all = Choice { key: String::new(), label: t!("map-all-namespaces").into() };
    let each =
        names.iter().map(|name| Choice { key: namespace_key(name), label: name.to_string() });
    std::iter::once(all).chain(each).collect()
}

/// Returns the summary of a map without a listed problem. It counts the cards that aren't sent too.
fn summary(nodes: &[Node]) -> Answer {
    let mut counts = PodCounts::default();
    for node in nodes {
        counts += node.census;
    }
    let workloads = nodes.iter().filter(|node| node.card.role == Role::Workload).count();
    let pods: u64 = nodes.iter().map(|node| u64::from(node.expected_pods)).sum();
    let text = t!("summary-map", workloads, ready = counts.ready(), pods);

    let is_settled = nodes.iter().all(|node| is_calm(node.item.state.mark));
    let mark = if is_settled { StatusIcon::Ready } else { StatusIcon::Creating };
    Answer { counts: pods::legend(&counts), ..marked(mark, text) }
}

/// The totals of one namespace.
#[derive(Default)]
struct Totals {
    workloads: u32,

    pods: u32,
    problems: u32,
    overflow: Overflow,
}

/// Converts nodes to items. If there are too many, the subject and those with a problem are kept.
fn items(cx: &DiagramContext<'_>, mut nodes: Vec<Node>, mut wiring: Option<Wiring>) -> Vec<Item> {
    if nodes.len() > CARDS_MAX {
        let subject = cx.world.subject.key.as_deref().and_then(crate::subject_of);
        let owners = subject.map(|it| crate::subject::lineage(cx.world, &it)).unwrap_or_default();
        let keys: Vec<_> = owners.iter().filter_map(crate::item::key_of_subject).collect();
        base::sort::by_key(&mut nodes, |node| {
            (!keys.contains(&node.item.key), !node.card.is_failing())
        });
    }

    // The totals are in the order of the cards, and `namespaces` has the index of each.
    let mut namespaces: BTreeMap<String, usize> = BTreeMap::new();
    let mut totals: Vec<Totals> = Vec::new();
    let mut items = Vec::new();
    for (index, node) in nodes.into_iter().enumerate() {
        let slot = *namespaces.entry(node.item.namespace.clone()).or_insert(totals.len());
        let is_first = slot == totals.len();
        if is_first {
            totals.push(Totals::default());
        }

        let sums = &mut totals[slot];
        let failing = u32::from(node.card.is_failing());
        sums.workloads += u32::from(node.card.role == Role::Workload);
        sums.pods += node.census.live();

        // A namespace needs one card to get a panel, which holds its "+N more" button.
        if index < CARDS_MAX || is_first {
            let model = Model::Application(MapItem::Card(Box::new(node.card)));
            items.push(Item { model, ..node.item });
            items.extend(node.children);
            continue;
        }

        if sums.overflow.hidden == 0 {
            let kind = node.card.kind;
            let namespace = node.item.namespace;
            sums.overflow.listing = Listing { kind, namespace, ..Listing::default() };
        }
        sums.overflow.hidden += 1;
        sums.overflow.failing += failing;
    }

    // Details lists the problems that have one cause as one.
    for group in Group::all(cx.problems.all()) {
        let slots = group.problems().filter_map(|problem| match &problem.target {
            Target::Object(object) => namespaces.get(object.namespace().as_str()).copied(),
            _ => None,
        });
        for slot in slots.collect::<BTreeSet<usize>>() {
            totals[slot].problems += 1;
        }
    }

    for (name, slot) in namespaces {
        let Totals { workloads, pods, problems: failing, overflow } =
            std::mem::take(&mut totals[slot]);
        let key = namespace_key(&name);
        let mut wires = None;
        if let Some(wiring) = wiring.take_if(|wiring| wiring.namespace == name) {
            items.extend(wiring.outside);
            wires = Some(wiring.wires);
        }
        let model = Model::Application(MapItem::Namespace { workloads, pods, failing, wires });
        items.push(Item { model, ..plain(&key, Kind::Namespace, &name) });

        if overflow.hidden > 0 {
            let label = t!("shared-view-more", count = overflow.hidden);
            let more = plain(&format!("more/{key}"), Kind::More, &label);
            items.push(Item { parent: Some(key), model: Model::Overflow(overflow), ..more });
        }
    }
    items
}
