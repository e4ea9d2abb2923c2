//! Lays out the labels diagram: the selector on top, Pods as cards below it, and a line to each
//! matching Pod.

use std::rc::Rc;

use i18n::t;
use protocol::{Fit, Item, Kind, Tag};

use super::tall::{EDGE, acts};
use super::{MARGIN, TOP, WIDE, fact};
use crate::board::{Board, Slot};
use crate::marks::glyph_of;
use crate::scene::{Scene, Size};
use crate::shapes::CHIP_PITCH;
use crate::text::{fit, width_of};

/// The minimum card width on a wide canvas and on a narrow one.
const CARD_W: (f64, f64) = (186.0, 140.0);
/// The minimum and maximum card height.
const CARD_H: (f64, f64) = (150.0, 190.0);
/// The gap between cards, which the connecting lines run through.
const GAP: f64 = 26.0;
/// The space for the connecting line left of the first card.
const LANE: f64 = 20.0;
/// Up to this many Pods are drawn as cards with labels. More are drawn as pills, and beyond
/// `STRIPS_MAX` as chips.
const CARDS_MAX: usize = 12;
const STRIPS_MAX: usize = 60;

/// The dimensions that depend on the canvas size.
#[derive(Clone, Copy)]
struct Geometry {
    tall: bool,
    margin: f64,
    w: f64,
    /// The y of the selector bar's bottom edge. `first` is the y of the first row of Pods.
    head: f64,
    first: f64,
    cols: usize,
    card_w: f64,
}

impl Geometry {
    fn of(size: Size) -> Geometry {
        let tall = size.w < WIDE;
        let (margin, head, least) =
            if tall { (EDGE, TOP + 76.0, CARD_W.1) } else { (MARGIN, TOP + 52.0, CARD_W.0) };
        let w = size.w - 2.0 * margin;
        let room = w - LANE + GAP;
        let cols = (room / (least + GAP)).floor().max(1.0);
        let card_w = (room / cols - GAP).min(240.0);
        Geometry { tall, margin, w, head, first: head + 24.0, cols: cols as usize, card_w }
    }
}

/// Lays out the labels diagram for any canvas width.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let head = board.root(Kind::Deployment).or_else(|| board.root(Kind::Service));
    let Some(head) = head.map(|seat| seat.item.clone()) else { return scene };
    let geometry = Geometry::of(size);
    selector(&mut scene, &head, geometry, Scene::help_w(&board.answer));
    let pods: Vec<&Slot> = board.children(None, Kind::Pod).collect();
    let slots = board.capacity(None, Kind::Pod);
    let rows = slots.div_ceil(geometry.cols).max(1) as f64;
    if slots <= CARDS_MAX {
        let free = (size.h - geometry.first - 20.0 + GAP) / rows - GAP;
        let h = if geometry.tall { 138.0 } else { free.clamp(CARD_H.0, CARD_H.1).floor() };
        for seat in &pods {
            let x = geometry.margin
                + LANE
                + (seat.slot % geometry.cols) as f64 * (geometry.card_w + GAP);
            let y = geometry.first + (seat.slot / geometry.cols) as f64 * (h + GAP);
            card(&mut scene, &head, &seat.item, [x, y, geometry.card_w, h]);
        }
        scene.h = geometry.first + rows * (h + GAP) - 4.0;
    } else {
        let chips = slots > STRIPS_MAX;
        let (cell, pitch) =
            if chips { ((22.0, 14.0), CHIP_PITCH) } else { ((122.0, 34.0), (134.0, 42.0)) };
        let cols = (geometry.w / pitch.0).floor().max(1.0) as usize;
        for seat in &pods {
            let item = &seat.item;
            let x = geometry.margin + (seat.slot % cols) as f64 * pitch.0;
            let y = geometry.first + (seat.slot / cols) as f64 * pitch.1;
            let class = if is_matched(item, &head) { "capsule" } else { "capsule dimmed" };
            scene.item(item, [x, y, cell.0, cell.1, cell.1 / 2.0], class, |painter| {
                if chips {
                    painter.chip(0.0, 0.0, item.state.mark);
                } else {
                    painter.pod(0.0, 0.0, cell.0, cell.1, item, Default::default());
                }
            });
        }
        scene.h = geometry.first + 14.0 + slots.div_ceil(cols) as f64 * pitch.1;
    }
    if geometry.tall {
        let foot = scene.h - 8.0;
        scene.h = acts(&mut scene, &board.answer, size.w, foot);
    } else {
        scene.help(&board.answer, size.w - MARGIN - 8.0, TOP + 44.0);
    }
    scene
}

fn is_matched(pod: &Item, head: &Item) -> bool {
    pod.edges.iter().any(|tie| tie.to == head.key)
}

/// Draws the selector bar, leaving a width of `acts` free for buttons.
fn selector(scene: &mut Scene, head: &Rc<Item>, geometry: Geometry, acts: f64) {
    let (w, h) = (geometry.w, geometry.head - TOP - 8.0);
    scene.item(head, [geometry.margin, TOP + 8.0, w, h, 8.0], "workload", |painter| {
        painter.rect(0.0, 0.0, w, h, 8.0, "card");
        painter.glyph(glyph_of(head.kind), 12.0, 10.0, 24.0);
        let text = match fact(head, "selector") {
            "" => t!("shared-label-no-selector"),
            text => text,
        };
        let text = fit(text, if geometry.tall { w - 76.0 } else { w * 0.4 }, "t15 mono b");
        let plate = width_of(&text, "t15 mono b") + 20.0;
        painter.rect(46.0, 8.0, plate, 28.0, 4.0, "tag on");
        painter.text(46.0 + plate / 2.0, 27.0, text, "t15 mono b m ont");
        let summary = fact(head, "summary");
        if geometry.tall {
            return painter.fitted(14.0, 57.0, w - 24.0, summary, "t13");
        }
        painter.text(
            46.0 + plate + 14.0,
            27.0,
            fit(summary, w - plate - acts - 80.0, "t15"),
            "t15",
        );
    });
}

fn card(scene: &mut Scene, head: &Item, item: &Rc<Item>, [x, y, w, h]: [f64; 4]) {
    let on = is_matched(item, head);
    let left = item.tags.iter().any(|tag| tag.fit == Fit::Differs);
    let lane = x - 14.0;
    let top = scene.figure(&head.key).map_or(TOP, |figure| figure.y + figure.h);
    if on {
        scene.way(&head.key, &item.key, &[(lane, top), (lane, y + 24.0), (x, y + 24.0)], "edge");
        scene.painter().circle(x, y + 24.0, 4.0, "inkf");
    } else if left && !item.state.note.is_empty() {
        scene.way(
            &head.key,
            &item.key,
            &[(lane, top), (lane, y + 24.0), (x - 6.0, y + 24.0)],
            "edge gone",
        );
    }
    let class = if on || left { "capsule" } else { "capsule dimmed" };
    scene.item(item, [x, y, w, h, 24.0], class, |painter| {
        painter.rect(0.0, 0.0, w, h, 24.0, if on { "pod sel" } else { "pod" });
        painter.mark(item.state.mark, 16.0, 16.0, 16.0);
        match item.label.split_once(" ·") {
            Some((name, id)) if width_of(name, "t15 b") + width_of(id, "t13") + 8.0 <= w - 54.0 => {
                painter.words(40.0, 29.5, 4.0, &[(name, "t15 b"), (&format!("·{id}"), "t13 q")]);
            }
            _ => painter.pod_name(40.0, 29.0, w - 54.0, &item.label, false),
        }
        let first = item.tags.first();
        for (i, tag) in item.tags.iter().take(2).enumerate() {
            label(painter, tag, 20.0, 68.0 + i as f64 * 32.0, w - 40.0);
        }
        if first.is_none() {
            painter.text(20.0, 68.0, t!("labels-label-no-labels"), "t13 q");
        }
        let (note, class) = (item.state.note.as_str(), if left { "t12 badt" } else { "t12 q" });
        let more = item.tags.len().saturating_sub(2);
        let more = if more > 0 { t!("shared-label-more", count = more) } else { String::new() };
        let text = if note.is_empty() { more } else { note.to_owned() };
        painter.text(20.0, h - 18.0, fit(&text, w - 32.0, "t12"), class);
    });
}

fn label(painter: &mut crate::painter::Painter, tag: &Tag, x: f64, y: f64, w: f64) {
    let (plate, key, value) = match tag.fit {
        Fit::Fits => ("tag on", "t15 mono ont", "t15 mono ont b"),
        Fit::Differs => ("tag no", "t15 mono badt", "t15 mono badt b"),
        Fit::Plain => ("", "t15 mono q", "t15 mono"),
    };
    if !plate.is_empty() {
        painter.rect(x - 8.0, y - 20.0, w + 16.0, 30.0, 4.0, plate);
    }
    /// The x offset that aligns the values of short keys.
    const VALUE: f64 = 64.0;
    let name = fit(tag.key.rsplit('/').next().unwrap_or_default(), w * 0.5, "t15 mono");
    let taken = width_of(&name, "t15 mono");
    let wide = width_of(&tag.value, "t15 mono b");
    let gap = if wide <= w - VALUE { (VALUE - taken).max(10.0) } else { 10.0 };
    let text = fit(&tag.value, w - taken - gap, "t15 mono b");
    painter.words(x, y, gap, &[(&name, key), (&text, value)]);
}
