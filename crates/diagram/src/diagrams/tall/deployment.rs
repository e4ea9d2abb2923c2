//! The narrow Deployment layout: a box per ReplicaSet, with its Pods below the image name.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::super::{NAME_GAP, fact, word};
use super::{EDGE, START, acts, why};
use crate::board::{Board, Slot};
use crate::scene::{Scene, Size};
use crate::shapes::{CHIP, CHIP_PITCH, PodStyle};
use crate::text::{fit, width_of};

const ROWS_MAX: usize = 4;
/// The minimum width and the height of a Pod's cell, including gaps.
const POD: (f64, f64) = (128.0, 52.0);
const HEAD: f64 = 58.0;
/// The height of the text above a ReplicaSet's Pods.
const WORDS: f64 = 70.0;
/// The scale factor that makes chips large enough to tap.
const ZOOM: f64 = 1.5;

/// The Pod grid that all ReplicaSets use.
#[derive(Clone, Copy)]
struct PodGrid {
    chips: bool,
    cols: usize,
    pitch: (f64, f64),
}

impl PodGrid {
    fn of(most: usize, w: f64) -> PodGrid {
        let cols = (w / POD.0).floor().max(1.0) as usize;
        if most <= 4 * cols {
            return PodGrid { chips: false, cols, pitch: (w / cols as f64, POD.1) };
        }
        let pitch = (CHIP_PITCH.0 * ZOOM, CHIP_PITCH.1 * ZOOM);
        PodGrid { chips: true, cols: (w / pitch.0).floor().max(1.0) as usize, pitch }
    }

    fn height(self, pods: usize) -> f64 {
        match pods {
            0 => 66.0,
            _ => WORDS + pods.div_ceil(self.cols) as f64 * self.pitch.1 + 8.0,
        }
    }
}

/// Lays out the Deployment diagram for a narrow canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(head) = board.root(Kind::Deployment).map(|seat| seat.item.clone()) else {
        return scene;
    };
    let mut sets: Vec<&Slot> = board.children(Some(&head.key), Kind::ReplicaSet).collect();
    base::sort::by_key(&mut sets, |seat| std::cmp::Reverse(seat.item.rank));
    let pods = |seat: &Slot| board.capacity(Some(&seat.item.key), Kind::Pod);
    let shown = &sets[..sets.len().min(ROWS_MAX)];
    let w = size.w - 2.0 * EDGE;
    let most = shown.iter().map(|seat| pods(seat)).max().unwrap_or(0);
    let grid = PodGrid::of(most, w - 36.0);
    let h = HEAD + shown.iter().map(|seat| grid.height(pods(seat)) + 8.0).sum::<f64>() + 4.0;
    scene.item(&head, [EDGE, START, w, h, 6.0], "workload", |painter| {
        painter.folder(0.0, 0.0, w, h, 172.0, "folder low");
        painter.glyph("k-deployment", 9.0, 4.0, 20.0);
        let name = fit(&head.label, 62.0, "t13 b");
        painter.words(35.0, 19.0, NAME_GAP, &[("Deployment", "t13 b"), (&name, "t13 b")]);
        painter.fitted(
            186.0,
            19.0,
            w - 192.0,
            &format!("replicas: {}", fact(&head, "replicas")),
            "t13 q",
        );
        let (least, most) = (fact(&head, "at least"), fact(&head, "at most"));
        if !most.is_empty() {
            let max =
                t!("deployment-label-max-pods", count = most, strategy = fact(&head, "strategy"));
            let text = if least == "0" {
                max
            } else {
                format!("{}, {max}", t!("deployment-label-min-ready", count = least))
            };
            painter.fitted(10.0, 45.0, w - 20.0, &text, "t12 b time");
        }
    });
    let mut y = START + HEAD;
    for seat in shown {
        let h = grid.height(pods(seat));
        revision(&mut scene, board, &seat.item, (grid, [EDGE + 8.0, y, w - 16.0, h]));
        y += h + 8.0;
    }
    for seat in &sets[shown.len()..] {
        scene.stand_in(&seat.item.key, &head.key);
        for pod in board.children(Some(&seat.item.key), Kind::Pod) {
            scene.stand_in(&pod.item.key, &head.key);
        }
    }
    let foot = why(&mut scene, &board.answer, size.w, START + h + 4.0);
    scene.h = acts(&mut scene, &board.answer, size.w, foot);
    scene
}

/// Draws a ReplicaSet with its image, its Pods and its empty Pod slots.
fn revision(scene: &mut Scene, board: &Board, set: &Rc<Item>, at: (PodGrid, [f64; 4])) {
    let (grid, [x, y, w, h]) = at;
    let seats: Vec<&Slot> = board.children(Some(&set.key), Kind::Pod).collect();
    let slots = board.capacity(Some(&set.key), Kind::Pod);
    let place = |slot: usize| {
        let (col, row) = ((slot % grid.cols) as f64, (slot / grid.cols) as f64);
        (10.0 + col * grid.pitch.0, WORDS + row * grid.pitch.1)
    };
    let pod_w = grid.pitch.0 - 8.0;
    scene.item(set, [x, y, w, h, 6.0], "workload", |painter| {
        painter.folder(0.0, 0.0, w, h, 192.0, "folder");
        painter.glyph("k-replicaset", 9.0, 4.0, 20.0);
        painter.text(
            35.0,
            19.0,
            t!("deployment-label-replicaset", revision = fact(set, "revision")),
            "t13 b",
        );
        let text = match seats.len() {
            0 => t!("deployment-label-empty-short").into(),
            _ => t!(
                "deployment-label-ready",
                age = "",
                ready = set.gauges.first().map_or("", |gauge| gauge.text.as_str())
            ),
        };
        let image = fit(fact(set, "image"), w - 34.0 - width_of(&text, "t12"), "t13 mono b");
        painter.text(10.0, 50.0, image, "t13 mono b");
        painter.text(w - 10.0, 50.0, text, "t12 q e");
        let free = |slot: &usize| !seats.iter().any(|seat| seat.slot == *slot);
        for slot in (0..slots).filter(free).filter(|_| !grid.chips && !seats.is_empty()) {
            let (px, py) = place(slot);
            painter.slot(px, py, pod_w, 44.0, "");
        }
    });
    for seat in seats {
        let (pod, (px, py)) = (&seat.item, place(seat.slot));
        if grid.chips {
            let chip = (CHIP.0 * ZOOM, CHIP.1 * ZOOM);
            let at = [x + px, y + py, chip.0, chip.1, chip.1 / 2.0];
            scene.item(pod, at, "capsule", |painter| {
                painter.chip_as(0.0, 0.0, chip, pod.state.mark)
            });
            continue;
        }
        let bad = matches!(pod.state.mark, StatusIcon::CrashLoop | StatusIcon::Failed);
        let look = PodStyle { word: Some(word(pod)), bad, tail: true, ..PodStyle::default() };
        scene.item(pod, [x + px, y + py, pod_w, 44.0, 22.0], "capsule", |painter| {
            painter.pod(0.0, 0.0, pod_w, 44.0, pod, look);
        });
    }
}
