//! Finds another namespace that uses the same names, to show that a namespace scopes them.

use api::object::Key;
use base::Str;
use i18n::t;
use protocol::{Item, Model};

use super::{services, workloads};
use crate::diagrams::DiagramContext;
use crate::item::fact;
use crate::world::World;

/// The most Pods that are sent for the other namespace's workload. With more, none are.
const PODS_MAX: usize = 6;
/// Ranks the compared namespace above all others.
const COMPARED_RANK: i64 = 7;

/// Chooses the namespace among `others` that reuses the most names of the Services and workloads
/// in `items`, and marks it and them. Returns the items of one example in that namespace.
pub fn compare(cx: &DiagramContext<'_>, items: &mut [Item], others: &mut [Item]) -> Vec<Item> {
    let reused =
        |other: &Item| items.iter().filter(|item| exists_in(cx.world, item, &other.name)).count();
    let counted = others.iter_mut().map(|other| (reused(other), other));
    let best = counted.filter(|(count, _)| *count > 0).rev().max_by_key(|(count, _)| *count);
    let Some((_, other)) = best else { return Vec::new() };

    other.rank = COMPARED_RANK;
    mark(other);
    for item in items.iter_mut().filter(|item| exists_in(cx.world, item, &other.name)) {
        item.facts.push(fact(t!("namespace-view-also-in"), other.name.as_str()));
        mark(item);
    }
    example(cx, other)
}

/// Returns whether a namespace's item is the one that [`compare`] chose.
pub fn is_compared(namespace: &Item) -> bool {
    matches!(&namespace.model, Model::Tile(tile) if tile.is_name_reused)
}

/// Returns the items of a workload and its Service, of which at least one has a reused name. A
/// Service without a workload comes alone.
fn example(cx: &DiagramContext<'_>, other: &Item) -> Vec<Item> {
    let is_reused = |item: &Item| exists_in(cx.world, item, &cx.about.key.name);
    let mut workloads = workloads::all(cx.world, &Str::from(other.name.as_str()));
    let services = services(cx, &other.name, &mut workloads);

    let candidates = workloads.into_iter().map(|workload| {
        let service = services.iter().find(|it| workload.card.service.as_ref() == Some(&it.key));
        let most = if workload.pods.len() <= PODS_MAX { PODS_MAX } else { 0 };
        let mut items = workload.into_items(most);
        items.extend(service.cloned());
        items
    });
    let alone = services.iter().map(|service| vec![service.clone()]);
    let score =
        |items: &Vec<Item>| std::cmp::Reverse(items.iter().filter(|it| is_reused(it)).count());
    let mut items = candidates.chain(alone).min_by_key(score).unwrap_or_default();

    for item in &mut items {
        item.parent.get_or_insert_with(|| other.key.clone());
        item.is_deletable = false;
        if is_reused(item) {
            mark(item);
        }
    }
    items
}

/// Returns whether an item is a Service or a workload, and a namespace has one with its name.
fn exists_in(world: &World, item: &Item, namespace: &str) -> bool {
    let kind = match &item.model {
        Model::WorkloadCard(card) => &card.kind,
        Model::Tile(tile) if tile.kind == "Service" => &tile.kind,
        _ => return false,
    };
    world.object(kind, &Key::new(namespace, item.name.as_str())).is_some()
}

fn mark(item: &mut Item) {
    match &mut item.model {
        Model::WorkloadCard(card) => card.is_name_reused = true,
        Model::Tile(tile) => tile.is_name_reused = true,
        _ => {}
    }
}
