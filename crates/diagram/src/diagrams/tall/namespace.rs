//! The narrow namespace layout: workloads are stacked, each with its Service on the top edge of its
//! box.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind};

use super::super::namespace::{left_out, other_namespaces, quota_bars, rejected_pods};
use super::super::{places_by_severity, severity};
use super::{EDGE, START, acts, why};
use crate::board::{Board, Slot};
use crate::marks::glyph_of;
use crate::scene::{Scene, Size};
use crate::shapes::{CHIP_PITCH, PodStyle};
use crate::text::fit;

const FOLDERS_MAX: usize = 4;
/// The minimum width and the height of a Pod's cell, including gaps.
const POD: (f64, f64) = (150.0, 36.0);

/// Lays out the namespace diagram for a narrow canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let focus = board.focus.as_deref().and_then(|key| board.item(key));
    let Some(namespace) =
        focus.or_else(|| board.root(Kind::Namespace).map(|seat| &seat.item)).cloned()
    else {
        return scene;
    };
    let w = size.w - 2.0 * EDGE;
    let of = |kind: Kind| -> Vec<&Slot> { board.children(Some(&namespace.key), kind).collect() };
    let kinds = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet];
    let (shown, hidden) = places_by_severity(board, Some(&namespace.key), &kinds, FOLDERS_MAX);
    let shown: Vec<&Rc<Item>> = shown.into_iter().flatten().collect();
    let mut services = of(Kind::Service);
    let take_service = |workload: &&Rc<Item>| {
        let leads = |gate: &&Slot| gate.item.edges.iter().any(|tie| tie.to == workload.key);
        services.iter().position(leads).map(|at| services.remove(at))
    };
    let gates: Vec<Option<&Slot>> = shown.iter().map(take_service).collect();
    let (broken, services): (Vec<&Slot>, Vec<&Slot>) =
        services.into_iter().partition(|gate| severity(&gate.item) > 0);
    let left_out = left_out(board, hidden.len(), services.len());
    let grid = PodGrid::of(w - 24.0);
    let things = [Kind::Ingress, Kind::ConfigMap, Kind::Secret, Kind::CronJob];
    let things: Vec<&Slot> = things.into_iter().flat_map(of).chain(broken).collect();
    let folders = START + 42.0 + things.len().div_ceil(3) as f64 * 30.0;
    let heights: Vec<f64> = shown.iter().map(|item| grid.height(board, item)).collect();
    let limits_y = folders + heights.iter().map(|h| h + 10.0).sum::<f64>().max(30.0) + 2.0;
    let limits_y = limits_y + if left_out.is_empty() { 0.0 } else { 20.0 };
    let foot = limits_y + 66.0;
    scene.item(&namespace, [EDGE, START, w, foot - START, 4.0], "plotitem", |painter| {
        painter.plot(0.0, 0.0, w, foot - START);
        painter.glyph("k-namespace", 12.0, 9.0, 20.0);
        painter.fitted(40.0, 25.0, w - 60.0, &namespace.label, "t15 b");
    });
    object_counts(&mut scene, &things, (START + 38.0, w));
    let mut y = folders;
    for ((item, gate), h) in shown.iter().zip(gates).zip(heights) {
        folder(&mut scene, board, item, (grid, [EDGE + 12.0, y, w - 24.0, h]));
        if let Some(gate) = gate {
            service(&mut scene, &gate.item, (EDGE + w - 24.0, y));
        }
        y += h + 10.0;
    }
    if !left_out.is_empty() {
        scene.painter().fitted(EDGE + 12.0, limits_y - 10.0, w - 24.0, &left_out, "t12 b");
    }
    for item in hidden {
        scene.stand_in(&item.key, &namespace.key);
        board
            .children(Some(&item.key), Kind::Pod)
            .for_each(|pod| scene.stand_in(&pod.item.key, &namespace.key));
    }
    services.iter().for_each(|gate| scene.stand_in(&gate.item.key, &namespace.key));
    if shown.is_empty() {
        scene.painter().text(
            EDGE + w / 2.0,
            folders + 18.0,
            t!("namespace-label-empty"),
            "t13 q m",
        );
    }
    quota_bars(&mut scene, &of(Kind::Quota), (EDGE + 12.0, limits_y, w - 24.0));
    let y = why(&mut scene, &board.answer, size.w, foot + 4.0);
    let y = acts(&mut scene, &board.answer, size.w, y);
    let others: Vec<&Slot> = board
        .children(None, Kind::Namespace)
        .filter(|seat| seat.item.key != namespace.key)
        .collect();
    scene.h =
        other_namespaces(&mut scene, board, &namespace, &others, (EDGE, w, y + 8.0, y + 520.0))
            + 12.0;
    scene
}

/// The Pod grid inside a workload's box.
#[derive(Clone, Copy)]
struct PodGrid {
    cols: usize,
    cell: f64,
}

impl PodGrid {
    fn of(w: f64) -> PodGrid {
        let cols = ((w - 12.0) / POD.0).floor().max(1.0) as usize;
        PodGrid { cols, cell: (w - 12.0) / cols as f64 }
    }

    /// Returns whether `count` Pods are too many to draw with names, and are drawn as chips.
    fn chips(self, count: usize) -> bool {
        count > 3 * self.cols
    }

    fn height(self, board: &Board, item: &Item) -> f64 {
        let count = board.capacity(Some(&item.key), Kind::Pod) + rejected_pods(item).min(1);
        let rows = if self.chips(count) { 1 } else { count.div_ceil(self.cols).max(1) };
        40.0 + rows as f64 * POD.1
    }
}

fn folder(scene: &mut Scene, board: &Board, item: &Rc<Item>, (grid, at): (PodGrid, [f64; 4])) {
    let [x, y, w, h] = at;
    scene.item(item, [x, y, w, h, 6.0], "workload", |painter| {
        let tab = (w * 0.56).min(190.0);
        painter.folder(0.0, 0.0, w, h, tab, "folder clear");
        painter.glyph(glyph_of(item.kind), 9.0, 4.0, 20.0);
        painter.fitted(35.0, 19.0, tab - 44.0, &item.label, "t13 b");
    });
    let slots = board.capacity(Some(&item.key), Kind::Pod);
    let chips = grid.chips(slots + rejected_pods(item).min(1));
    let place = |slot: usize| {
        let (col, row) = ((slot % grid.cols) as f64, (slot / grid.cols) as f64);
        (x + 8.0 + col * grid.cell, y + 34.0 + row * POD.1)
    };
    let pod_w = grid.cell - 6.0;
    let fitting = ((w - 16.0) / CHIP_PITCH.0).floor().max(1.0) as usize;
    for seat in board.children(Some(&item.key), Kind::Pod) {
        let pod = &seat.item;
        if chips && seat.slot >= fitting {
            scene.stand_in(&pod.key, &item.key);
        } else if chips {
            let at = [x + 10.0 + seat.slot as f64 * CHIP_PITCH.0, y + 42.0, 22.0, 14.0, 7.0];
            scene.item(pod, at, "capsule", |painter| painter.chip(0.0, 0.0, pod.state.mark));
        } else {
            let (px, py) = place(seat.slot);
            scene.item(pod, [px, py, pod_w, 31.0, 15.5], "capsule", |painter| {
                painter.pod(0.0, 0.0, pod_w, 31.0, pod, PodStyle::default());
            });
        }
    }
    for seat in board.children(Some(&item.key), Kind::Claim) {
        scene.stand_in(&seat.item.key, &item.key);
    }
    if rejected_pods(item) > 0 && !chips {
        let (px, py) = place(slots);
        scene.painter().rect(px, py, pod_w, 31.0, 15.5, "bads");
        scene.painter().rect(px, py, pod_w, 31.0, 15.5, "nope");
        scene.painter().text(
            px + pod_w / 2.0,
            py + 20.0,
            t!("namespace-label-rejected"),
            "t13 badt b m",
        );
    }
}

/// Draws a Service on the top edge of its workload's box, ending at x = `right`.
fn service(scene: &mut Scene, item: &Rc<Item>, (right, y): (f64, f64)) {
    const W: f64 = 104.0;
    scene.item(item, [right - W, y - 4.0, W, 30.0, 4.0], "service", |painter| {
        painter.gate(0.0, 0.0, W, 22.0, 8.0, 8.0);
        painter.text(W / 2.0, 17.0, fit(&item.label, W - 12.0, "t12 b"), "t12 b m");
    });
}

/// Draws the Ingresses, the counts of other kinds and the broken Services, three per row.
fn object_counts(scene: &mut Scene, things: &[&Slot], (y, w): (f64, f64)) {
    let each = (w - 24.0) / 3.0;
    for (i, seat) in things.iter().enumerate() {
        let (item, at) = (&seat.item, ((i % 3) as f64 * each, (i / 3) as f64 * 30.0));
        scene.item(
            item,
            [EDGE + 12.0 + at.0, y + at.1, each - 4.0, 26.0, 4.0],
            "part",
            |painter| {
                painter.rect(0.0, 0.0, each - 4.0, 26.0, 4.0, "hit");
                painter.glyph(glyph_of(item.kind), 0.0, 2.0, 22.0);
                painter.fitted(
                    28.0,
                    17.5,
                    each - 34.0,
                    &item.label,
                    if severity(item) > 0 { "t12 badt" } else { "t12" },
                );
            },
        );
    }
}
