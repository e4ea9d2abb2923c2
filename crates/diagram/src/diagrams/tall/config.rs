//! The narrow ConfigMap and Secret layout: keys and Pod stay side by side, and each box has three
//! lines of text.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::super::config::{ROWS_MAX, RowAssignment, words};
use super::super::fact;
use super::{EDGE, START, acts};
use crate::board::{Board, Slot};
use crate::marks::mark_name;
use crate::scene::{Scene, Size};
use crate::text::{fit, lines};

const HEAD: f64 = 54.0;
const BOX_H: f64 = 74.0;
const ROW: (f64, f64) = (84.0, 104.0);
/// The gap between the keys and the Pod.
const BETWEEN: f64 = 34.0;
const INSET: f64 = 8.0;

/// The column positions and row spacing.
#[derive(Clone, Copy)]
struct Plan {
    sheet_w: f64,
    pod_x: f64,
    pod_w: f64,
    row: f64,
}

impl Plan {
    fn y(self, row: usize) -> f64 {
        START + HEAD + row as f64 * self.row
    }
}

/// Lays out the ConfigMap or Secret diagram for a narrow canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let sheet = board.root(Kind::ConfigMap).or_else(|| board.root(Kind::Secret));
    let Some(sheet) = sheet.map(|seat| seat.item.clone()) else { return scene };
    let keys: Vec<&Slot> = board.children(Some(&sheet.key), Kind::Cell).collect();
    let pods: Vec<&Slot> = board.children(None, Kind::Pod).collect();
    let troubled = pods.iter().find(|seat| seat.item.state.mark == StatusIcon::CrashLoop);
    let shown = troubled.or(pods.first()).map(|seat| seat.item.clone());
    let uses: Vec<&Slot> =
        shown.iter().flat_map(|pod| board.children(Some(&pod.key), Kind::Container)).collect();
    let places = RowAssignment::of(&keys, &uses);
    let rows = places.count.clamp(2, ROWS_MAX) as f64;
    let w = size.w - 2.0 * EDGE - BETWEEN;
    let row = ((size.h - START - HEAD - 110.0) / rows).clamp(ROW.0, ROW.1);
    let pod_w = w * 0.53;
    let plan = Plan { sheet_w: w - pod_w, pod_x: size.w - EDGE - pod_w, pod_w, row };
    let h = HEAD + rows * row + 4.0;
    object_box(&mut scene, &sheet, [plan.sheet_w, h]);
    for (seat, row) in keys.iter().zip(&places.keys) {
        match *row < ROWS_MAX {
            true => key(&mut scene, &seat.item, (plan.y(*row), plan.sheet_w - 2.0 * INSET)),
            false => scene.stand_in(&seat.item.key, &sheet.key),
        }
    }
    if let Some(pod) = &shown {
        pod_box(&mut scene, pod, pods.len(), [plan.pod_x, START, plan.pod_w, h]);
        for other in pods.iter().filter(|seat| seat.item.key != pod.key) {
            scene.stand_in(&other.item.key, &pod.key);
            for row in board.children(Some(&other.item.key), Kind::Container) {
                scene.stand_in(&row.item.key, &pod.key);
            }
        }
    } else {
        scene.painter().rect(plan.pod_x, START, plan.pod_w, h, 28.0, "next");
        scene.painter().text(plan.pod_x + 18.0, START + 28.0, t!("config-label-no-pod"), "t13 b q");
    }
    for (seat, &(row, key)) in uses.iter().zip(&places.uses) {
        if row >= ROWS_MAX {
            scene.stand_in(&seat.item.key, &shown.as_ref().unwrap_or(&sheet).key);
            continue;
        }
        let from = key.map(|at| (keys[at], places.keys[at])).filter(|(_, row)| *row < ROWS_MAX);
        line(&mut scene, from, &seat.item, row, plan);
        consumer(
            &mut scene,
            &seat.item,
            (plan.pod_x + INSET, plan.y(row), plan.pod_w - 2.0 * INSET),
        );
    }
    let mut y = START + h + 20.0;
    for line in lines(&words(&sheet).join(" "), size.w - 2.0 * EDGE, "t12", 2) {
        scene.painter().text(EDGE, y, line, "t12 q");
        y += 16.0;
    }
    scene.h = acts(&mut scene, &board.answer, size.w, y - 8.0);
    scene
}

fn object_box(scene: &mut Scene, sheet: &Rc<Item>, [w, h]: [f64; 2]) {
    let secret = sheet.kind == Kind::Secret;
    scene.item(sheet, [EDGE, START, w, h, 4.0], "sheetitem", |painter| {
        match secret {
            true => painter.rect(0.0, 0.0, w, h, 4.0, "sheet"),
            false => painter.sheet(0.0, 0.0, w, h, 22.0),
        }
        painter.glyph(if secret { "k-secret" } else { "k-configmap" }, 8.0, 11.0, 24.0);
        painter.text(38.0, 20.0, if secret { "Secret" } else { "ConfigMap" }, "t12 q");
        painter.fitted(38.0, 37.0, w - 66.0, &sheet.label, "t13 b");
    });
}

fn key(scene: &mut Scene, item: &Rc<Item>, (y, w): (f64, f64)) {
    scene.item(item, [EDGE + INSET, y, w, BOX_H, 8.0], "part", |painter| {
        let changed = !item.state.note.is_empty();
        painter.rect(0.0, 0.0, w, BOX_H, 8.0, if changed { "chg" } else { "trayf" });
        let value = item.facts.first().map_or("", |fact| fact.value.as_str());
        painter.text(10.0, 22.0, fit(&item.label, w - 18.0, "t13 b mono"), "t13 b mono");
        painter.text(10.0, 42.0, fit(value, w - 18.0, "t12 mono"), "t12 mono");
        let ago = fit(&item.state.note, w - 74.0, "t12");
        painter.words(10.0, 62.0, 4.0, &[(&item.state.word, "t12 time b"), (&ago, "t12 time")]);
    });
    let show = fact(item, "read with");
    if !show.is_empty() {
        scene.link(EDGE + INSET + w - 10.0, y + 62.0, t!("config-label-show"), show);
    }
}

fn pod_box(scene: &mut Scene, pod: &Rc<Item>, all: usize, [x, y, w, h]: [f64; 4]) {
    scene.item(pod, [x, y, w, h, 28.0], "capsule", |painter| {
        painter.rect(0.0, 0.0, w, h, 28.0, format!("pod p-{}", mark_name(pod.state.mark)));
        painter.mark(pod.state.mark, 14.0, 11.0, 16.0);
        painter.pod_name(36.0, 23.0, w - 50.0, &pod.label, false);
        let (text, class) = match pod.state.mark {
            StatusIcon::CrashLoop => (pod.state.word.clone(), "t12 badt"),
            _ if all > 1 => (t!("shared-label-more", count = all - 1), "t12 q"),
            _ => (String::new(), "t12 q"),
        };
        painter.text(18.0, 42.0, fit(&text, w - 28.0, "t12"), class);
    });
}

/// Draws the line from a key to the variable or file that reads it.
fn line(scene: &mut Scene, from: Option<(&Slot, usize)>, item: &Rc<Item>, row: usize, plan: Plan) {
    let (left, right) = (EDGE + plan.sheet_w, plan.pod_x);
    let middle = |row: usize| plan.y(row) + BOX_H / 2.0;
    let (mid, lane) = (middle(row), (left + right) / 2.0);
    if item.state.mark == StatusIcon::Failed {
        let start = if from.is_some_and(|(_, at)| at != row) { lane } else { left };
        scene.painter().across(start, right, mid, "edge gone");
        return scene.painter().cross(lane, mid, 7.0);
    }
    let Some((key, at)) = from else { return scene.painter().across(left, right, mid, "edge") };
    let live = item.edges.first().is_none_or(|tie| tie.live);
    let points = match at == row {
        true => vec![(left, mid), (right, mid)],
        false => vec![(lane, middle(at)), (lane, mid), (right, mid)],
    };
    scene.way(&key.item.key, &item.key, &points, if live { "edge" } else { "edge gone" });
}

/// Draws an environment variable or file of the Pod, with its value and status.
fn consumer(scene: &mut Scene, item: &Rc<Item>, (x, y, w): (f64, f64, f64)) {
    scene.item(item, [x, y, w, BOX_H, 8.0], "part", |painter| {
        let (ground, words) = match item.state.mark {
            StatusIcon::Failed => ("miss", "t12 b badt"),
            StatusIcon::NotReady => ("stale", "t12 b warnt"),
            StatusIcon::Ready => ("trayf", "t12 b okt"),
            _ => ("trayf", "t12 q"),
        };
        painter.rect(0.0, 0.0, w, BOX_H, 8.0, ground);
        let asked = item.tags.first().map_or("", |tag| tag.value.as_str());
        let value = match fact(item, "value") {
            "" => asked,
            value => value,
        };
        painter.text(10.0, 22.0, fit(&item.label, w - 18.0, "t12 b mono"), "t12 b mono");
        painter.text(10.0, 42.0, fit(value, w - 18.0, "t12 mono"), "t12 mono");
        painter.fitted(10.0, 62.0, w - 18.0, &item.state.word, words);
    });
}
