//! Checks that layouts are stable: the same items give the same picture, and adding an object moves
//! no other.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use diagram::sample::frame;
use diagram::{Board, Scene, layout};
use protocol::{Item, Kind, Op, ROWS, View};

use super::SIZES;

/// Layouts that may grow when a kind reaches a new maximum count. Reusing a freed slot moves
/// nothing.
const MAKE_ROOM: &[(View, Kind)] = &[
    (View::Autoscaler, Kind::Pod),
    (View::Cluster, Kind::Node),
    (View::Cluster, Kind::Service),
    (View::DaemonSet, Kind::Node),
    (View::Deployment, Kind::Pod),
    (View::Ingress, Kind::Rule),
    (View::Ingress, Kind::Secret),
    (View::NetworkPolicies, Kind::Pod),
    (View::Service, Kind::Pod),
];
/// Exceptions, where an item's position carries meaning.
const MOVES: &[(View, Kind)] = &[
    // The revisions are in order, and share the width.
    (View::Deployment, Kind::ReplicaSet),
    // The nodes beside the grid are listed by rank, so that the one with its Pods comes first.
    (View::AllNodes, Kind::Node),
    // A node's Pods share its height, and the system's come last.
    (View::Cluster, Kind::Pod),
    (View::AllNodes, Kind::Pod),
    // Each completion shows its attempts in order.
    (View::Job, Kind::Pod),
    // The objects of a namespace share its region, and the bindings share their table.
    (View::Namespace, Kind::Claim),
    (View::Namespace, Kind::ConfigMap),
    (View::Namespace, Kind::CronJob),
    (View::Namespace, Kind::Deployment),
    (View::Namespace, Kind::Ingress),
    (View::Namespace, Kind::Namespace),
    (View::Namespace, Kind::Pod),
    (View::Namespace, Kind::Quota),
    (View::Namespace, Kind::Secret),
    (View::Namespace, Kind::Service),
    (View::Namespace, Kind::StatefulSet),
    (View::Namespace, Kind::Volume),
    (View::Rbac, Kind::Binding),
    // A scene introduces objects one by one, and those that are there share the whole pane.
    (View::Shop, Kind::Deployment),
    (View::Shop, Kind::Node),
    (View::Shop, Kind::Pod),
    // The steps of a startup share the height.
    (View::PodTimeline, Kind::Cell),
    // The matching Pods and the others divide the pane by how many there are of each.
    (View::Labels, Kind::Pod),
    // A rule's Pods are centered on its wire.
    (View::Ingress, Kind::Pod),
    (View::CronJob, Kind::Pod),
    // Jobs are in the order of their times.
    (View::CronJob, Kind::Job),
    // Pods are packed together, so that free capacity is one contiguous bar.
    (View::NodeResources, Kind::Pod),
    // The objects that aren't shown large are packed into one row, which appears with the first.
    (View::ConfigMap, Kind::Pod),
    (View::Secret, Kind::Pod),
    (View::Storage, Kind::Claim),
    (View::Storage, Kind::StorageClass),
    (View::Storage, Kind::Volume),
];

/// Returns the diagram's violations of layout stability.
pub(super) fn stability_errors(view: View, board: &Board) -> Vec<String> {
    let with = |items: Vec<Item>| {
        let mut board = board.clone();
        board.apply(&frame(items.into_iter().rev().map(Box::new).map(Op::Upsert).collect()));
        board
    };

    let mut wrong = Vec::new();
    let again = with(board.items().map(|item| (**item).clone()).collect());
    if SIZES.into_iter().any(|size| layout(view, board, size) != layout(view, &again, size)) {
        wrong.push("the same items give another picture".into());
    }
    // The map keeps its positions in a `MapMemory`, which its own layout tests cover.
    if view == View::Application {
        return wrong;
    }

    // For each kind in each parent, add a copy of the last object.
    let objects = board.items().filter(|item| viewmodel::subject_of(&item.key).is_some());
    let last: BTreeMap<_, _> = objects.map(|item| ((&item.parent, item.kind), item)).collect();
    // A component's diagram is laid out from scratch for each decision.
    let stays = |item: &&Rc<Item>| !view.is_inside() && !MOVES.contains(&(view, item.kind));
    for like in last.into_values().filter(stays) {
        let new = Item { key: format!("{}z", like.key), ..(**like).clone() };
        let mut more = with(vec![new.clone()]);
        let after = layout(view, &more, SIZES[1]);
        more.apply(&frame(vec![Op::Remove(new.key)]));
        let before = if MAKE_ROOM.contains(&(view, like.kind)) { &more } else { board };
        let before = layout(view, before, SIZES[1]);

        let place = |scene: &Scene, key: &str| scene.figure(key).map(|figure| (figure.x, figure.y));
        let moved =
            before.items().find(|item| place(&before, &item.key) != place(&after, &item.key));
        wrong.extend(moved.map(|item| {
            let (from, to) = (place(&before, &item.key), place(&after, &item.key));
            format!(
                "in {view:?} one more {:?} moves {} from {from:.0?} to {to:.0?}",
                like.kind, item.key
            )
        }));
    }
    wrong
}

#[test]
fn every_diagram_has_an_example() {
    let files = std::fs::read_dir(super::root().join("content/examples")).unwrap();
    let texts = files.map(|file| std::fs::read_to_string(file.unwrap().path()).unwrap());
    let shown =
        texts.filter_map(|text| View::named(&scenario::Scenario::parse(&text).ok()?.view?.diagram));
    assert_eq!(shown.collect::<BTreeSet<_>>(), ROWS.iter().map(|row| row.view).collect());
}
