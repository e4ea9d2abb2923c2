//! The narrow storage layout: one row per PVC with its Pod and PV.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::super::fact;
use super::super::storage::{COLUMNS_MAX, pins, small};
use super::{EDGE, START, acts};
use crate::board::{Board, Slot};
use crate::marks::mark_name;
use crate::scene::{Scene, Size};
use crate::shapes::PodStyle;
use crate::text::{fit, lines};

const ROW: (f64, f64) = (108.0, 128.0);

/// The geometry of one row.
#[derive(Clone, Copy)]
struct Row {
    y: f64,
    h: f64,
    /// The width of the Pod. `claim` is the x and width of the PVC.
    pod: f64,
    claim: (f64, f64),
}

/// Lays out the storage diagram for a narrow canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let claims: Vec<&Slot> = board.children(None, Kind::Claim).collect();
    let free: Vec<&Slot> = board.children(None, Kind::Volume).collect();
    let taken = board.capacity(None, Kind::Claim);
    let slots = taken + board.capacity(None, Kind::Volume);
    let classes = board.capacity(None, Kind::StorageClass).clamp(1, 3) as f64 * 58.0;
    let h = ((size.h - START - classes - 50.0) / slots.max(1) as f64).clamp(ROW.0, ROW.1);
    let pod = (size.w - 2.0 * EDGE) * 0.42;
    let x = EDGE + pod + 24.0;
    let row =
        |slot: usize| Row { y: START + slot as f64 * h, h, pod, claim: (x, size.w - EDGE - x) };
    let foot = if slots > COLUMNS_MAX {
        small(&mut scene, board, &claims, &free, size.w - 2.0 * EDGE)
    } else {
        for seat in &claims {
            let (item, at) = (&seat.item, row(seat.slot));
            match board.children(Some(&item.key), Kind::Volume).next() {
                Some(disk) if item.state.mark == StatusIcon::Off => {
                    unbound_volume(&mut scene, &disk.item, at);
                    scene.stand_in(&item.key, &disk.item.key);
                }
                _ => claim(&mut scene, board, item, at),
            }
        }
        for seat in &free {
            unbound_volume(&mut scene, &seat.item, row(taken + seat.slot));
        }
        if slots == 0 { empty_state(&mut scene, size.w) } else { START + slots as f64 * h }
    };
    let foot = kinds(&mut scene, board, (foot + 4.0, size.w - 2.0 * EDGE));
    scene.h = acts(&mut scene, &board.answer, size.w, foot);
    scene
}

/// Draws a PVC with its Pod, and either its PV or what it is waiting for.
fn claim(scene: &mut Scene, board: &Board, item: &Rc<Item>, at: Row) {
    let Row { y, h, pod: pod_w, claim: (x, w) } = at;
    let pod = board.children(Some(&item.key), Kind::Pod).next();
    let line = if pod.is_some() { "edge" } else { "edge gone" };
    scene.painter().across(EDGE + pod_w, x, y + 20.0, line);
    match pod {
        Some(seat) => {
            scene.item(&seat.item, [EDGE, y + 2.0, pod_w, 36.0, 18.0], "capsule", |painter| {
                painter.pod(0.0, 0.0, pod_w, 36.0, &seat.item, PodStyle::default());
            });
        }
        None => scene.painter().slot(EDGE, y + 2.0, pod_w, 36.0, t!("storage-label-no-pod")),
    }
    let disk = board.children(Some(&item.key), Kind::Volume).next();
    let open = disk.is_none();
    scene.item(item, [x, y, w, 40.0, 5.0], "claim", |painter| {
        painter.socket(0.0, 0.0, w, 40.0, 14.0, if open { "open" } else { "" });
        let (bold, quiet) =
            if open { ("t13 b m", "t12 m q") } else { ("t13 b m inv", "t12 m invq") };
        let mode = item.tags.first().map_or("", |tag| tag.value.as_str());
        let request = item.facts.first().map_or("", |fact| fact.value.as_str());
        painter.text(w / 2.0, 17.0, fit(&item.label, w - 12.0, "t13 b"), bold);
        painter.text(w / 2.0, 33.0, fit(&format!("{request}, {mode}"), w - 12.0, "t12"), quiet);
    });
    if let Some(seat) = disk {
        return drum(scene, &seat.item, [x + 14.0, y + 44.0, w - 28.0, h - 56.0]);
    }
    let (painter, bad) = (scene.painter(), item.state.mark == StatusIcon::Failed);
    painter.glyph(format!("m-{}", mark_name(item.state.mark)), EDGE, y + 48.0, 16.0);
    let word = fit(&item.state.word, pod_w - 24.0, "t13 b");
    painter.text(EDGE + 22.0, y + 61.0, word, if bad { "t13 b badt" } else { "t13 b" });
    for (i, line) in lines(&item.state.note, w - 32.0, "t12", 3).into_iter().enumerate() {
        painter.text(x + 16.0, y + 61.0 + i as f64 * 15.0, line, "t12 q");
    }
}

fn drum(scene: &mut Scene, item: &Rc<Item>, [x, y, w, h]: [f64; 4]) {
    let free = matches!(item.state.word.as_str(), "Available" | "");
    scene.item(item, [x, y, w, h, 8.0], "volume", |painter| {
        painter.drum(0.0, 0.0, w, h, 7.0, if free { "" } else { "old" });
        painter.pins(w / 2.0, 7.0, pins(item), "pin");
        let size = item.gauges.first().map_or("", |gauge| gauge.text.as_str());
        painter.text(w / 2.0, h / 2.0 + 10.0, fit(size, w - 8.0, "t15 b"), "t15 b m");
    });
}

/// Draws a PV that isn't bound to a PVC.
fn unbound_volume(scene: &mut Scene, item: &Rc<Item>, at: Row) {
    let Row { y, h, pod, claim: (x, w) } = at;
    drum(scene, item, [x + 14.0, y + 24.0, w - 28.0, h - 36.0]);
    let text = if item.state.word == "Available" {
        t!("storage-label-no-claim")
    } else {
        t!("storage-label-claim-deleted")
    };
    let painter = scene.painter();
    painter.text(EDGE, y + 40.0, text, "t12 q");
    painter.text(EDGE, y + 58.0, fit(&item.state.word, pod + 16.0, "t13 b"), "t13 b");
    painter.text(EDGE, y + 74.0, fit(&item.state.note, pod + 16.0, "t12"), "t12 q");
}

/// Explains Pods, PVCs and PVs in three steps, for a cluster that has no PVCs. Returns the bottom
/// y.
fn empty_state(scene: &mut Scene, w: f64) -> f64 {
    let steps = [
        (t!("storage-label-step-1"), t!("storage-label-step-1-detail")),
        (t!("storage-label-step-2"), t!("storage-label-step-2-detail")),
        (t!("storage-label-step-3"), t!("storage-label-step-3-detail")),
    ];
    let painter = scene.painter();
    for (i, (head, more)) in steps.into_iter().enumerate() {
        let y = START + 20.0 + i as f64 * 52.0;
        painter.door(EDGE + 12.0, y, i + 1);
        painter.text(EDGE + 36.0, y, head, "t15 b");
        painter.text(EDGE + 36.0, y + 18.0, fit(more, w - 2.0 * EDGE - 36.0, "t13"), "t13 q");
    }
    START + 166.0
}

/// Draws the StorageClasses. Returns the next free y.
fn kinds(scene: &mut Scene, board: &Board, (y, w): (f64, f64)) -> f64 {
    const SHOWN_MAX: usize = 3;
    const H: f64 = 50.0;
    let classes: Vec<&Slot> = board.children(None, Kind::StorageClass).collect();
    let Some(first) = classes.first() else {
        scene.painter().rect(EDGE, y, w, 32.0, 8.0, "trayf");
        scene.painter().text(EDGE + 12.0, y + 20.5, t!("storage-label-no-class"), "t13 q");
        return y + 40.0;
    };
    for (i, seat) in classes.iter().enumerate() {
        let item = &seat.item;
        if i >= SHOWN_MAX {
            scene.stand_in(&item.key, &first.item.key);
            continue;
        }
        scene.item(item, [EDGE, y + i as f64 * (H + 8.0), w, H, 8.0], "class", |painter| {
            painter.rect(0.0, 0.0, w, H, 8.0, "trayf");
            painter.glyph("k-class", 10.0, 13.0, 24.0);
            let name = fit(&item.label, w - 150.0, "t13 b");
            painter.words(44.0, 21.0, 3.6, &[("StorageClass", "t13 b"), (&name, "t13 b")]);
            let text = format!(
                "{}, reclaimPolicy: {}",
                fact(item, "volumeBindingMode"),
                fact(item, "reclaimPolicy")
            );
            painter.fitted(44.0, 38.0, w - 52.0, &text, "t12 q");
        });
    }
    y + classes.len().min(SHOWN_MAX) as f64 * (H + 8.0)
}
