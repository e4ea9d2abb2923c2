//! Lays out the DaemonSet diagram: a bar with a connector down to each node, and a lock icon where
//! a node has no daemon Pod.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind};

use super::{MARGIN, NAME_GAP, TOP, word};
use crate::board::{Board, Slot};
use crate::painter::n;
use crate::scene::{Scene, Size};
use crate::shapes::PodStyle;
use crate::text::fit;

/// Up to this many nodes are drawn in full, with their other Pods. More are drawn as tiles.
pub const FULL_NODES_MAX: usize = 8;
const GAP: f64 = 13.0;
const HEAD_Y: f64 = TOP + 16.0;
const TRAY_Y: f64 = TOP + 120.0;

/// Lays out the DaemonSet diagram for a wide canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(set) = board.root(Kind::DaemonSet).map(|seat| seat.item.clone()) else {
        return scene;
    };
    let slots = board.capacity(None, Kind::Node);
    let nodes: Vec<&Slot> = board.children(None, Kind::Node).collect();
    let w = size.w - 2.0 * MARGIN;
    if slots > FULL_NODES_MAX {
        return tiles(board, &set, &nodes, w);
    }
    let cols = slots.max(4);
    let node_w = (w - GAP * (cols as f64 - 1.0)) / cols as f64;
    let h = (size.h - TRAY_Y - 20.0).max(240.0);
    let x = |slot: usize| MARGIN + slot as f64 * (node_w + GAP);
    for seat in &nodes {
        node(&mut scene, board, &set, &seat.item, [x(seat.slot), TRAY_Y, node_w, h]);
    }
    connectors(&mut scene, board, &set, &nodes, w, &|slot| x(slot) + node_w / 2.0);
    // Draw the Pods last, so that they cover the ends of the connectors.
    for seat in &nodes {
        pods(&mut scene, board, &set, &seat.item, [x(seat.slot), TRAY_Y, node_w, h]);
    }
    scene.h = TRAY_Y + h + 16.0;
    scene
}

/// Returns the DaemonSet's Pod on a node.
pub fn daemon_pod<'a>(board: &'a Board, set: &Item, node: &str) -> Option<&'a Rc<Item>> {
    let mut pods = board.children(Some(node), Kind::Pod).map(|seat| &seat.item);
    pods.find(|pod| pod.edges.iter().any(|tie| tie.to == set.key))
}

/// Returns a label for the taint that keeps the Pod off a node, or an empty string.
pub fn taint(node: &Item) -> String {
    node.tags.first().map_or_else(String::new, |tag| match tag.value.as_str() {
        "" => format!("Taint {}", tag.key),
        value => format!("Taint {}={value}", tag.key),
    })
}

fn node(scene: &mut Scene, board: &Board, set: &Item, item: &Rc<Item>, [x, y, w, h]: [f64; 4]) {
    let ours = daemon_pod(board, set, &item.key);
    scene.item(item, [x, y, w, h, 8.0], "node", |painter| {
        painter.tray(0.0, 0.0, w, h, 30.0);
        painter.mark(item.state.mark, 10.0, h - 22.0, 14.0);
        painter.fitted(30.0, h - 10.5, w - 40.0, &item.label, "t13 b");
        if ours.is_none() {
            painter.slot(12.0, 20.0, w - 24.0, 44.0, t!("shared-label-no-pod"));
            painter.text(w / 2.0, 86.0, fit(&taint(item), w - 16.0, "t12 mono"), "t12 mono m");
            painter.text(w / 2.0, 103.0, fit(&item.state.note, w - 16.0, "t12"), "t12 q m");
        }
    });
}

/// Draws a node's Pods, with the DaemonSet's Pod first.
fn pods(scene: &mut Scene, board: &Board, set: &Item, item: &Rc<Item>, [x, y, w, h]: [f64; 4]) {
    let ours = daemon_pod(board, set, &item.key).cloned();
    if let Some(pod) = &ours {
        let look = PodStyle { word: Some(word(pod)), tail: true, own: true, ..PodStyle::default() };
        scene.item(pod, [x + 12.0, y + 20.0, w - 24.0, 44.0, 22.0], "capsule", |painter| {
            painter.pod(0.0, 0.0, w - 24.0, 44.0, pod, look);
        });
    }
    let top = y + if ours.is_none() { 124.0 } else { 88.0 };
    let others = board.children(Some(&item.key), Kind::Pod).map(|seat| &seat.item);
    for (i, pod) in others.filter(|pod| ours.as_ref() != Some(pod)).enumerate() {
        let at = top + i as f64 * 40.0;
        if at + 34.0 > y + h - 30.0 {
            scene.stand_in(&pod.key, &item.key);
            continue;
        }
        scene.item(pod, [x + 12.0, at, w - 24.0, 32.0, 16.0], "capsule dimmed", |painter| {
            painter.pod(0.0, 0.0, w - 24.0, 32.0, pod, PodStyle::default());
        });
    }
}

/// Draws the DaemonSet's bar and its connectors. A connector ends at a lock icon if the node has no
/// Pod.
fn connectors(
    scene: &mut Scene,
    board: &Board,
    set: &Rc<Item>,
    nodes: &[&Slot],
    w: f64,
    middle: &dyn Fn(usize) -> f64,
) {
    let (l, r, foot) = (MARGIN, MARGIN + w, HEAD_Y + 44.0);
    let mut d = format!(
        "M{} {}H{}Q{} {} {} {}V{}",
        n(l + 4.0),
        n(HEAD_Y),
        n(r - 4.0),
        n(r),
        n(HEAD_Y),
        n(r),
        n(HEAD_Y + 4.0),
        n(foot)
    );
    let mut locks = Vec::new();
    for seat in nodes.iter().rev() {
        let (x, reaches) = (middle(seat.slot), daemon_pod(board, set, &seat.item.key).is_some());
        let end = if reaches { TRAY_Y + 28.0 } else { TRAY_Y - 34.0 };
        d.push_str(&format!("H{}V{}H{}V{}", n(x + 9.0), n(end), n(x - 9.0), n(foot)));
        if !reaches {
            locks.push(x);
        }
    }
    d.push_str(&format!(
        "H{}V{}Q{} {} {} {}Z",
        n(l),
        n(HEAD_Y + 4.0),
        n(l),
        n(HEAD_Y),
        n(l + 4.0),
        n(HEAD_Y)
    ));
    scene.item(set, [MARGIN, HEAD_Y, w, 44.0, 4.0], "workload", |painter| {
        painter.rect(0.0, 0.0, w, 44.0, 4.0, "hit");
    });
    let painter = scene.painter();
    painter.path(d, "comb");
    painter.glyph("k-daemonset", l + 12.0, HEAD_Y + 10.0, 24.0);
    painter.words(
        l + 46.0,
        HEAD_Y + 27.0,
        NAME_GAP,
        &[("DaemonSet", "t15 b"), (&fit(&set.label, w * 0.4, "t15 b"), "t15 b")],
    );
    let text = set.facts.first().map_or("", |fact| fact.value.as_str());
    painter.text(r - 14.0, HEAD_Y + 27.0, text, "t13 e");
    for x in locks {
        painter.glyph("m-lock", x - 11.0, TRAY_Y - 28.0, 22.0);
    }
}

/// Draws a large cluster as one small tile per node.
fn tiles(board: &Board, set: &Rc<Item>, nodes: &[&Slot], w: f64) -> Scene {
    const TILE: (f64, f64) = (30.0, 34.0);
    let mut scene = Scene::default();
    connectors(&mut scene, board, set, &[], w, &|_| 0.0);
    let cols = ((w + 4.0) / (TILE.0 + 4.0)).floor().max(1.0) as usize;
    for seat in nodes {
        let x = MARGIN + (seat.slot % cols) as f64 * (TILE.0 + 4.0);
        let y = HEAD_Y + 60.0 + (seat.slot / cols) as f64 * (TILE.1 + 4.0);
        let pod = daemon_pod(board, set, &seat.item.key);
        scene.item(&seat.item, [x, y, TILE.0, TILE.1, 4.0], "node", |painter| {
            painter.rect(0.0, 0.0, TILE.0, TILE.1, 4.0, "trayf");
            if pod.is_none() {
                painter.rect(4.0, 10.0, 22.0, 14.0, 7.0, "slot bad");
            }
        });
        if let Some(pod) = pod {
            scene.item(pod, [x + 4.0, y + 10.0, 22.0, 14.0, 7.0], "capsule", |painter| {
                painter.chip(0.0, 0.0, pod.state.mark)
            });
        }
        for other in board.children(Some(&seat.item.key), Kind::Pod) {
            if Some(&other.item) != pod {
                scene.stand_in(&other.item.key, &seat.item.key);
            }
        }
    }
    scene.h = HEAD_Y + 80.0 + nodes.len().div_ceil(cols) as f64 * (TILE.1 + 4.0);
    scene
}
