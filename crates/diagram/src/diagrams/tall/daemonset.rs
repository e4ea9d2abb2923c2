//! The narrow DaemonSet layout: one row per node, with a connector from a vertical bar to each.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind};

use super::super::daemonset::{self, daemon_pod, taint};
use super::super::{NAME_GAP, word};
use super::{EDGE, START, acts};
use crate::board::{Board, Slot};
use crate::painter::n;
use crate::scene::{Scene, Size};
use crate::shapes::{CHIP_PITCH, PodStyle};
use crate::text::{fit, lines};

const HEAD_H: f64 = 44.0;
const ROW: f64 = 82.0;
const FIRST: f64 = START + HEAD_H + 12.0;
/// The x of the nodes, right of the vertical bar.
const LEFT: f64 = EDGE + 44.0;
const LIP: f64 = 24.0;

/// Lays out the DaemonSet diagram for a narrow canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let slots = board.capacity(None, Kind::Node);
    let Some(set) = board.root(Kind::DaemonSet).map(|seat| seat.item.clone()) else {
        return Scene::default();
    };
    if slots > daemonset::FULL_NODES_MAX {
        return daemonset::layout(board, size);
    }
    let mut scene = Scene::default();
    let nodes: Vec<&Slot> = board.children(None, Kind::Node).collect();
    let w = size.w - EDGE - LEFT;
    for seat in &nodes {
        node(&mut scene, board, &set, &seat.item, (FIRST + seat.slot as f64 * ROW, w));
    }
    connectors(&mut scene, board, &set, &nodes, size.w - 2.0 * EDGE);
    // Draw the Pods last, so that they cover the ends of the connectors.
    for seat in &nodes {
        pods(&mut scene, board, &set, &seat.item, (FIRST + seat.slot as f64 * ROW, w));
    }
    scene.h = acts(&mut scene, &board.answer, size.w, FIRST + slots as f64 * ROW);
    scene
}

/// Returns the width of the DaemonSet's Pod in a node of width `w`.
fn pod_w(w: f64) -> f64 {
    (w * 0.46).min(180.0)
}

fn node(scene: &mut Scene, board: &Board, set: &Item, item: &Rc<Item>, (y, w): (f64, f64)) {
    let h = ROW - 10.0;
    scene.item(item, [LEFT, y, w, h, 8.0], "node", |painter| {
        painter.tray(0.0, 0.0, w, h, LIP);
        painter.mark(item.state.mark, 10.0, h - 19.0, 14.0);
        painter.fitted(30.0, h - 7.5, w - 40.0, &item.label, "t13 b");
        if daemon_pod(board, set, &item.key).is_none() {
            let slot_w = pod_w(w);
            painter.slot(14.0, 7.0, slot_w, 34.0, t!("shared-label-no-pod"));
            let text = format!("{} {}", taint(item), item.state.note);
            for (i, line) in lines(&text, w - slot_w - 36.0, "t12", 2).into_iter().enumerate() {
                painter.text(slot_w + 24.0, 20.5 + i as f64 * 15.0, line, "t12 q");
            }
        }
    });
}

/// Draws the DaemonSet's Pod, with the node's other Pods beside it.
fn pods(scene: &mut Scene, board: &Board, set: &Item, item: &Rc<Item>, (y, w): (f64, f64)) {
    let (ours, own_w) = (daemon_pod(board, set, &item.key).cloned(), pod_w(w));
    if let Some(pod) = &ours {
        let look = PodStyle { word: Some(word(pod)), tail: true, own: true, ..PodStyle::default() };
        scene.item(pod, [LEFT + 14.0, y + 3.0, own_w, 41.0, 20.5], "capsule", |painter| {
            painter.pod(0.0, 0.0, own_w, 41.0, pod, look);
        });
    }
    let left = LEFT + own_w + 26.0;
    let room = ((LEFT + w - 10.0 - left) / CHIP_PITCH.0).floor().max(1.0) as usize;
    let others = board.children(Some(&item.key), Kind::Pod).map(|seat| &seat.item);
    for (i, pod) in others.filter(|pod| ours.as_ref() != Some(pod)).enumerate() {
        if ours.is_none() || i >= 2 * room {
            scene.stand_in(&pod.key, &item.key);
            continue;
        }
        let x = left + (i % room) as f64 * CHIP_PITCH.0;
        let at = [x, y + 8.0 + (i / room) as f64 * CHIP_PITCH.1, 22.0, 14.0, 7.0];
        scene.item(pod, at, "capsule dimmed", |painter| painter.chip(0.0, 0.0, pod.state.mark));
    }
}

/// Draws the DaemonSet's header, its vertical bar and the connectors to its Pods.
fn connectors(scene: &mut Scene, board: &Board, set: &Rc<Item>, nodes: &[&Slot], w: f64) {
    const SPINE: (f64, f64) = (8.0, 22.0);
    let (l, r, foot) = (EDGE, EDGE + w, START + HEAD_H);
    let (near, far) = (n(l + SPINE.0), n(l + SPINE.1));
    let mut d = format!("M{} {}H{}V{}H{far}", n(l), n(START), n(r), n(foot));
    let mut locks = Vec::new();
    for (i, seat) in nodes.iter().enumerate() {
        let mid = FIRST + seat.slot as f64 * ROW + 24.0;
        let reaches = daemon_pod(board, set, &seat.item.key).is_some();
        let end = if reaches { LEFT + 24.0 } else { l + SPINE.1 + 4.0 };
        let back = if i + 1 == nodes.len() { &near } else { &far };
        d.push_str(&format!("V{}H{}V{}H{back}", n(mid - 6.0), n(end), n(mid + 6.0)));
        if !reaches {
            locks.push(mid);
        }
    }
    d.push_str(&format!("V{}H{}Z", n(foot), n(l)));
    scene.item(set, [l, START, w, HEAD_H, 4.0], "workload", |painter| {
        painter.rect(0.0, 0.0, w, HEAD_H, 4.0, "hit");
    });
    let painter = scene.painter();
    painter.path(d, "comb");
    painter.glyph("k-daemonset", l + 10.0, START + 10.0, 24.0);
    let name = fit(&set.label, w - 140.0, "t13 b");
    painter.words(l + 44.0, START + 19.0, NAME_GAP, &[("DaemonSet", "t13 b"), (&name, "t13 b")]);
    let text = set.facts.first().map_or("", |fact| fact.value.as_str());
    painter.fitted(l + 44.0, START + 35.0, w - 56.0, text, "t12 q");
    for mid in locks {
        painter.glyph("m-lock", LEFT - 16.0, mid - 8.0, 16.0);
    }
}
