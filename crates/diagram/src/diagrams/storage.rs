//! Lays out the storage diagram: a column per PVC, with its Pod above and its PV below.
//!
//! An unbound PVC shows what it is waiting for. A PV without a PVC is Available or Released.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::{MARGIN, NAME_GAP, TOP, fact};
use crate::board::{Board, Slot};
use crate::marks::mark_name;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::shapes::PodStyle;
use crate::text::{fit, lines};

/// Up to this many PVCs and PVs get a column. More are drawn as small icons.
pub const COLUMNS_MAX: usize = 7;
const GAP: f64 = 13.0;
const CLAIM_Y: f64 = TOP + 76.0;
const VOLUME_Y: f64 = TOP + 154.0;
const CLASS_H: f64 = 64.0;

/// Lays out the storage diagram for a wide canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let claims: Vec<&Slot> = board.children(None, Kind::Claim).collect();
    let free: Vec<&Slot> = board.children(None, Kind::Volume).collect();
    let taken = board.capacity(None, Kind::Claim);
    let slots = taken + board.capacity(None, Kind::Volume);
    let w = size.w - 2.0 * MARGIN;
    let foot = if slots > COLUMNS_MAX {
        small(&mut scene, board, &claims, &free, w)
    } else {
        let cols = slots.max(5);
        let col_w = (w - GAP * (cols as f64 - 1.0)) / cols as f64;
        let x = |slot: usize| MARGIN + slot as f64 * (col_w + GAP);
        for seat in &claims {
            let (item, at) = (&seat.item, (x(seat.slot), col_w));
            match board.children(Some(&item.key), Kind::Volume).next() {
                Some(disk) if item.state.mark == StatusIcon::Off => {
                    unbound_volume(&mut scene, &disk.item, at);
                    scene.stand_in(&item.key, &disk.item.key);
                }
                _ => claim(&mut scene, board, item, at),
            }
        }
        for seat in &free {
            unbound_volume(&mut scene, &seat.item, (x(taken + seat.slot), col_w));
        }
        if claims.is_empty() && free.is_empty() {
            empty_state(&mut scene, board, (x(0), col_w), w);
        }
        (size.h - CLASS_H - 16.0).clamp(TOP + 348.0, TOP + 430.0)
    };
    classes(&mut scene, board, w, foot);
    let lacks = |mark: StatusIcon| claims.iter().find(|seat| seat.item.state.mark == mark);
    let lacking = lacks(StatusIcon::Failed).or_else(|| lacks(StatusIcon::Pending));
    let lacking = lacking.filter(|_| slots <= COLUMNS_MAX);
    let column = lacking.and_then(|seat| scene.figure(&seat.item.key));
    // Put the buttons below the affected PVC, or else at the bottom.
    let buttons_w = Scene::help_w(&board.answer) - 12.0;
    let middle =
        column.filter(|figure| buttons_w <= figure.w + 8.0).map(|figure| figure.center().0);
    let (right, y) = match middle {
        Some(middle) => (middle + buttons_w / 2.0, (VOLUME_Y + 184.0).min(foot - 20.0)),
        // With no PVCs, put them beside the placeholder.
        None if slots == 0 => (size.w - MARGIN, CLAIM_Y + 49.0),
        None => (size.w - MARGIN, foot + 104.0),
    };
    scene.help(&board.answer, right, y);
    let beside = middle.is_some() || slots == 0 || buttons_w <= 0.0;
    scene.h = foot + if beside { 76.0 } else { 112.0 };
    scene
}

/// Draws a placeholder Pod, PVC and PV with an explanation, for a cluster that has no PVCs.
fn empty_state(scene: &mut Scene, board: &Board, (x, w): (f64, f64), all: f64) {
    const VOLUME_H: f64 = 112.0;
    let (cx, painter) = (x + w / 2.0, scene.painter());
    painter.rect(x + 10.0, TOP + 12.0, w - 20.0, 36.0, 18.0, "next");
    painter.down(cx, TOP + 48.0, CLAIM_Y, "edge gone");
    painter.socket(x + 4.0, CLAIM_Y, w - 8.0, 70.0, 26.0, "ghost");
    painter.drum(x + 20.0, VOLUME_Y, w - 40.0, VOLUME_H, 12.0, "ghost");
    for (y, word) in [(TOP + 34.5, "Pod"), (CLAIM_Y + 40.0, "PVC"), (VOLUME_Y + 64.0, "PV")] {
        painter.text(cx, y, word, "t15 b q m");
    }
    let class = board.root(Kind::StorageClass).map(|seat| seat.item.label.as_str());
    let makes = match class {
        Some(class) => t!("storage-label-step-3-dynamic", class),
        None => t!("storage-label-step-3-static").into(),
    };
    let steps = [
        (TOP + 30.0, t!("storage-label-step-1"), t!("storage-label-step-1-detail")),
        (CLAIM_Y + 35.0, t!("storage-label-step-2"), t!("storage-label-step-2-detail")),
        (VOLUME_Y + 60.0, t!("storage-label-step-3"), makes.as_str()),
    ];
    let left = x + w + 48.0;
    for (i, (y, head, more)) in steps.into_iter().enumerate() {
        painter.door(left, y, i + 1);
        painter.text(left + 26.0, y - 1.0, head, "t20 b");
        painter.text(left + 26.0, y + 19.0, fit(more, MARGIN + all - left - 26.0, "t13"), "t13 q");
    }
}

/// Returns the height of a PV's cylinder, which grows with its capacity within fixed limits.
fn volume_h(item: &Item) -> f64 {
    let gb = item.gauges.first().map_or(0.0, |gauge| gauge.value as f64 / 1e9);
    (52.0 + 6.0 * gb).clamp(96.0, 181.0)
}

/// Returns the number of pins that depict the access mode: three for the `Many` modes, otherwise
/// one.
pub fn pins(item: &Item) -> usize {
    if item.tags.iter().any(|tag| tag.key.ends_with("Many")) { 3 } else { 1 }
}

/// Draws a PV's capacity and node inside a cylinder of width `w`. Its generated name is omitted.
fn volume_label(painter: &mut Painter, volume: &Item, w: f64) {
    let size = volume.gauges.first().map_or("", |gauge| gauge.text.as_str());
    painter.text(w / 2.0, 60.0, fit(size, w - 8.0, "t20 b"), "t20 b m");
    let node = fact(volume, "node");
    if !node.is_empty() {
        painter.text(
            w / 2.0,
            79.0,
            fit(&t!("storage-label-on-node", node), w - 8.0, "t12"),
            "t12 q m",
        );
    }
}

fn claim(scene: &mut Scene, board: &Board, item: &Rc<Item>, (x, w): (f64, f64)) {
    let cx = x + w / 2.0;
    let pod = board.children(Some(&item.key), Kind::Pod).next();
    let pod_at = [x + 10.0, TOP + 12.0, w - 20.0, 36.0, 18.0];
    match pod {
        Some(seat) => {
            scene.painter().down(cx, TOP + 48.0, CLAIM_Y, "edge");
            scene.item(&seat.item, pod_at, "capsule", |painter| {
                painter.pod(0.0, 0.0, w - 20.0, 36.0, &seat.item, PodStyle::default());
            });
        }
        None => {
            scene.painter().slot(x + 10.0, TOP + 12.0, w - 20.0, 36.0, t!("storage-label-no-pod"));
            scene.painter().down(cx, TOP + 48.0, CLAIM_Y, "edge gone");
        }
    }
    let drum = board.children(Some(&item.key), Kind::Volume).next();
    let open = drum.is_none();
    let mode = item.tags.first().map_or("", |tag| tag.value.as_str());
    let request = item.facts.first().map_or("", |fact| fact.value.as_str());
    let width = w - 8.0;
    scene.item(item, [x + 4.0, CLAIM_Y, width, 70.0, 5.0], "claim", |painter| {
        painter.socket(0.0, 0.0, width, 70.0, 26.0, if open { "open" } else { "" });
        let (bold, quiet) =
            if open { ("t15 b m", "t12 m q") } else { ("t15 b m inv", "t12 m invq") };
        painter.text(width / 2.0, 25.0, fit(&item.label, width - 16.0, "t15 b"), bold);
        painter.text(
            width / 2.0,
            43.0,
            fit(&format!("{request}, {mode}"), width - 12.0, "t12"),
            quiet,
        );
        painter.pins(width / 2.0, 58.0, pins(item), if open { "pin" } else { "pininv" });
    });
    if let Some(seat) = drum {
        let (volume, width) = (&seat.item, w - 40.0);
        let h = volume_h(volume);
        return scene.item(volume, [x + 20.0, VOLUME_Y, width, h, 8.0], "volume", |painter| {
            painter.drum(0.0, 0.0, width, h, 12.0, "");
            painter.pins(width / 2.0, 12.0, pins(volume), "pin");
            volume_label(painter, volume, width);
        });
    }
    let bad = item.state.mark == StatusIcon::Failed;
    let painter = scene.painter();
    painter.glyph(format!("m-{}", mark_name(item.state.mark)), cx - 11.0, VOLUME_Y + 12.0, 22.0);
    painter.text(
        cx,
        VOLUME_Y + 60.0,
        fit(&item.state.word, w, "t15 b"),
        if bad { "t15 b badt m" } else { "t15 b m" },
    );
    for (i, line) in lines(&item.state.note, w - 4.0, "t12", 4).into_iter().enumerate() {
        painter.text(cx, VOLUME_Y + 82.0 + i as f64 * 16.0, line, "t12 q m");
    }
}

fn unbound_volume(scene: &mut Scene, item: &Rc<Item>, (x, w): (f64, f64)) {
    let (cx, width, h) = (x + w / 2.0, w - 40.0, volume_h(item).min(126.0));
    let free = item.state.word == "Available";
    scene.painter().text(
        cx,
        CLAIM_Y + 25.0,
        if free { t!("storage-label-no-claim") } else { t!("storage-label-claim-deleted") },
        "t13 q m",
    );
    scene.item(item, [x + 20.0, VOLUME_Y, width, h, 8.0], "volume", |painter| {
        painter.drum(0.0, 0.0, width, h, 12.0, if free { "" } else { "old" });
        painter.pins(width / 2.0, 12.0, pins(item), "pin");
        volume_label(painter, item, width);
    });
    scene.painter().text(cx, VOLUME_Y + h + 24.0, fit(&item.state.word, w, "t13 b"), "t13 b m");
    scene.painter().text(cx, VOLUME_Y + h + 42.0, fit(&item.state.note, w, "t12"), "t12 q m");
}

/// Draws many PVCs and PVs as small icons. Returns the bottom y.
pub fn small(scene: &mut Scene, board: &Board, claims: &[&Slot], free: &[&Slot], w: f64) -> f64 {
    const PITCH: (f64, f64) = (44.0, 62.0);
    let per_row = (w / PITCH.0).floor().max(1.0) as usize;
    for (i, seat) in claims.iter().chain(free).enumerate() {
        let item = &seat.item;
        let at =
            (MARGIN + (i % per_row) as f64 * PITCH.0, TOP + 24.0 + (i / per_row) as f64 * PITCH.1);
        scene.item(item, [at.0, at.1, 36.0, 50.0, 4.0], "claim", |painter| {
            let bound = item.state.mark == StatusIcon::Ready;
            if item.kind == Kind::Claim {
                painter.socket(0.0, 0.0, 36.0, 12.0, 6.0, if bound { "" } else { "open" });
            }
            if bound || item.kind == Kind::Volume {
                painter.drum(
                    6.0,
                    14.0,
                    24.0,
                    32.0,
                    4.0,
                    if item.kind == Kind::Volume { "old" } else { "" },
                );
            } else {
                painter.mark(item.state.mark, 11.0, 22.0, 14.0);
            }
        });
        for kind in [Kind::Pod, Kind::Volume] {
            for inner in board.children(Some(&item.key), kind) {
                scene.stand_in(&inner.item.key, &item.key);
            }
        }
    }
    let rows = (claims.len() + free.len()).div_ceil(per_row) as f64;
    (TOP + 36.0 + rows * PITCH.1).max(TOP + 200.0)
}

/// Draws the StorageClasses: a single one at full width, or several side by side.
fn classes(scene: &mut Scene, board: &Board, w: f64, y: f64) {
    const SHOWN_MAX: usize = 3;
    let classes: Vec<&Slot> = board.children(None, Kind::StorageClass).collect();
    let Some(first) = classes.first() else {
        let words = t!("storage-label-no-class");
        scene.painter().rect(MARGIN, y, w, CLASS_H, 8.0, "trayf");
        return scene.painter().text(MARGIN + 24.0, y + 37.0, words, "t13 q");
    };
    let shown = classes.len().min(SHOWN_MAX);
    let many = board.items().any(|item| pins(item) > 1);
    let each = (w - GAP * (shown as f64 - 1.0)) / shown as f64;
    for (i, seat) in classes.iter().enumerate() {
        if i < SHOWN_MAX {
            class(
                scene,
                &seat.item,
                (MARGIN + i as f64 * (each + GAP), y, each),
                ClassStyle { alone: shown == 1, many },
            );
        } else {
            scene.stand_in(&seat.item.key, &first.item.key);
        }
    }
}

/// How much detail a StorageClass's box shows.
struct ClassStyle {
    /// Whether it is the only class, which leaves space for its settings and a legend.
    alone: bool,
    /// Whether the legend includes `ReadWriteMany`.
    many: bool,
}

fn class(
    scene: &mut Scene,
    item: &Rc<Item>,
    (x, y, w): (f64, f64, f64),
    ClassStyle { alone, many }: ClassStyle,
) {
    let fact = |name: &str| fact(item, name);
    scene.item(item, [x, y, w, CLASS_H, 8.0], "class", |painter| {
        painter.rect(0.0, 0.0, w, CLASS_H, 8.0, "trayf");
        painter.glyph("k-class", 16.0, 18.0, 28.0);
        if !alone {
            painter.fitted(56.0, 28.0, w - 68.0, &item.label, "t15 b");
            return painter.fitted(56.0, 48.0, w - 68.0, fact("volumeBindingMode"), "t12 q");
        }
        let name = fit(&item.label, w * 0.2, "t15 b");
        painter.words(56.0, 28.0, NAME_GAP, &[("StorageClass", "t15 b"), (&name, "t15 b")]);
        painter.text(56.0, 48.0, fit(fact("summary"), w * 0.36, "t12"), "t12 q");
        // The legend for the access mode pins.
        let pins = w * 0.41;
        if many {
            painter.pins(pins + 14.0, 24.0, 1, "pin");
            painter.text(pins + 28.0, 28.5, "ReadWriteOnce", "t12 q");
            painter.pins(pins, 42.0, 3, "pin");
            painter.text(pins + 28.0, 46.5, "ReadWriteMany", "t12 q");
        } else {
            painter.pins(pins, 32.5, 1, "pin");
            painter.text(pins + 12.0, 37.0, "ReadWriteOnce", "t13");
        }
        painter.text(w * 0.67, 37.0, fit(fact("volumeBindingMode"), w * 0.2, "t13"), "t13 m");
        let reclaim = format!("reclaimPolicy: {}", fact("reclaimPolicy"));
        painter.text(w - 16.0, 37.0, fit(&reclaim, w * 0.22, "t13"), "t13 e");
    });
}
