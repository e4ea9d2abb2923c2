//! Lays out the ConfigMap and Secret diagrams: keys on the left, and a Pod's variables and files on
//! the right.
//!
//! A line connects each key to its consumers. It is dotted if the value is stale, and has a cross
//! if the key doesn't exist.

use std::rc::Rc;

use i18n::t;
use protocol::{Help, Item, Kind, StatusIcon};

use super::{MARGIN, NAME_GAP, TOP, fact};
use crate::board::{Board, Slot};
use crate::marks::mark_name;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::shapes::CHIP_PITCH;
use crate::text::fit;

/// The minimum and maximum row spacing.
const ROW: (f64, f64) = (80.0, 118.0);
const BOX_H: f64 = 68.0;
const FIRST: f64 = TOP + 76.0;
/// The maximum number of rows drawn.
pub const ROWS_MAX: usize = 8;

/// The row assigned to each key and each consumer (an environment variable or file).
///
/// A key spans one row per consumer, so that no lines cross. Unused keys fill the gaps beside a
/// key's additional consumers, and a consumer of all keys goes beside an unused key.
pub struct RowAssignment {
    /// The row of each key.
    pub keys: Vec<usize>,
    /// The row of each consumer, and the index of the key that it reads.
    pub uses: Vec<(usize, Option<usize>)>,
    /// The total number of rows.
    pub count: usize,
}

impl RowAssignment {
    /// Assigns rows to keys and consumers.
    pub fn of(keys: &[&Slot], uses: &[&Slot]) -> RowAssignment {
        let key_index = |seat: &&Slot| {
            let tie = seat.item.edges.first()?;
            keys.iter().position(|key| key.item.key == tie.to)
        };
        let mut places = RowAssignment {
            keys: Vec::new(),
            uses: uses.iter().map(|seat| (0, key_index(seat))).collect(),
            count: 0,
        };
        let mut free = Vec::new();
        let mut gaps = std::collections::VecDeque::new();
        places.keys = vec![0; keys.len()];
        let is_used = |at: &usize| places.uses.iter().any(|(_, key)| *key == Some(*at));
        let (used, idle): (Vec<usize>, Vec<usize>) = (0..keys.len()).partition(is_used);
        for at in used {
            let first = places.count;
            places.keys[at] = first;
            for (place, _) in places.uses.iter_mut().filter(|(_, key)| *key == Some(at)) {
                *place = places.count;
                places.count += 1;
            }
            gaps.extend(first + 1..places.count);
        }
        for at in idle {
            places.keys[at] = gaps.pop_front().unwrap_or_else(|| {
                free.push(places.count);
                places.count += 1;
                places.count - 1
            });
        }
        let mut free = free.into_iter();
        for (place, _) in places.uses.iter_mut().filter(|(_, key)| key.is_none()) {
            *place = free.next().unwrap_or_else(|| {
                places.count += 1;
                places.count - 1
            });
        }
        places
    }
}

/// Lays out the ConfigMap or Secret diagram for a wide canvas.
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
    let rows = places.count.clamp(3, ROWS_MAX);
    // Space the rows so that three fill the height, leaving space for the footer.
    let pitch = ((size.h - 86.0 - FIRST - BOX_H) / 2.0).clamp(ROW.0, ROW.1);
    let h = (rows as f64 * pitch + 108.0).max(size.h - TOP - 40.0);
    let (left_w, pod_w) = (300.0, 376.0_f64.max(size.w * 0.42));
    let pod_x = size.w - MARGIN - pod_w;
    object_box(&mut scene, &sheet, left_w, h);
    let mut drawn = 0;
    for (at, seat) in keys.iter().enumerate() {
        let row = places.keys[at];
        if row >= ROWS_MAX {
            scene.stand_in(&seat.item.key, &sheet.key);
        } else {
            let y = FIRST + row as f64 * pitch;
            key(&mut scene, &seat.item, (y, left_w - 32.0), is_idle(&seat.item, &uses));
            drawn += 1;
        }
    }
    let all = sheet.facts.iter().find(|fact| fact.name == "keys");
    let all = all.and_then(|fact| fact.value.parse::<usize>().ok()).unwrap_or(keys.len());
    // The vertical center of the space below the last row.
    let foot = (FIRST + (rows as f64 - 1.0) * pitch + BOX_H + TOP + 16.0 + h) / 2.0;
    if sheet.kind == Kind::Secret {
        draw_note(scene.painter(), &sheet, MARGIN + 16.0, foot);
    } else {
        scene.act(
            MARGIN + 16.0,
            foot - 14.0,
            112.0,
            t!("config-label-edit"),
            fact(&sheet, "edit with"),
        );
    }
    if all > drawn {
        let text = t!("config-label-more-keys", count = all - drawn);
        scene.painter().text(MARGIN + left_w - 16.0, foot + 4.5, text, "t12 b e");
    }
    match &shown {
        Some(pod) => pod_box(&mut scene, pod, pods.len(), [pod_x, TOP + 16.0, pod_w, h]),
        None => empty_state(&mut scene, &sheet, [pod_x, TOP + 16.0, pod_w, h], pitch),
    }
    for (seat, &(row, key)) in uses.iter().zip(&places.uses) {
        if row >= ROWS_MAX {
            scene.stand_in(&seat.item.key, &shown.as_ref().unwrap_or(&sheet).key);
        } else {
            let from = key.map(|at| (keys[at], places.keys[at])).filter(|(_, row)| *row < ROWS_MAX);
            let at = [MARGIN + left_w, pod_x, pod_w, pitch];
            consumer(&mut scene, from, &seat.item, row, at);
        }
    }
    let free = others(&mut scene, board, &pods, shown.as_ref(), (pod_x, foot, pod_w));
    let end = pod_x + if free { 36.0 + Scene::help_w(&board.answer) } else { pod_w - 28.0 };
    scene.help(&board.answer, end, foot + 14.0);
    if let Some(help) = board.answer.help.first().filter(|_| free) {
        scene.painter().text(end + 12.0, foot + 4.5, effect(help, &uses), "t12 q");
    } else if free && shown.is_some() && sheet.kind != Kind::Secret {
        draw_note(scene.painter(), &sheet, pod_x + 40.0, foot);
    }
    scene.h = TOP + h + 40.0;
    scene
}

/// Returns a caption for the button's effect. A patch fixes only one key, so it gets no caption if
/// several are missing.
fn effect(help: &Help, uses: &[&Slot]) -> &'static str {
    let missing = uses.iter().filter(|seat| seat.item.state.mark == StatusIcon::Failed).count();
    match help.line.split(' ').nth(1) {
        Some("rollout") => t!("config-label-restart-effect"),
        Some("patch") if missing == 1 => t!("config-label-fix-effect"),
        _ => "",
    }
}

/// Returns whether the Pod shown doesn't use this key.
fn is_idle(key: &Item, uses: &[&Slot]) -> bool {
    let other = |seat: &&Slot| match seat.item.edges.first() {
        Some(tie) => tie.to != key.key,
        None => seat.item.state.mark == StatusIcon::Failed,
    };
    !uses.is_empty() && uses.iter().all(other)
}

/// Draws the two-line note about ConfigMaps or Secrets, centered on `y`.
fn draw_note(painter: &mut Painter, sheet: &Item, x: f64, y: f64) {
    for (i, words) in words(sheet).iter().enumerate() {
        painter.text(x, y - 4.0 + i as f64 * 17.0, *words, "t12 q");
    }
}

/// Returns a two-line note: how ConfigMap updates propagate, or that Secrets aren't encrypted.
pub fn words(sheet: &Item) -> [&'static str; 2] {
    match sheet.kind {
        Kind::Secret => [t!("config-label-secret-note"), t!("config-label-secret-note-2")],
        _ => [t!("config-label-configmap-note"), t!("config-label-configmap-note-2")],
    }
}

fn object_box(scene: &mut Scene, sheet: &Rc<Item>, w: f64, h: f64) {
    scene.item(sheet, [MARGIN, TOP + 16.0, w, h, 4.0], "sheetitem", |painter| {
        if sheet.kind == Kind::Secret {
            painter.rect(0.0, 0.0, w, h, 4.0, "sheet");
            painter.circle(w - 32.0, 24.0, 19.0, "sealwax");
            painter.glyph_as("m-lock", w - 40.0, 15.0, (16.0, 16.0), "oninv");
            painter.glyph("k-secret", 16.0, 14.0, 26.0);
        } else {
            painter.sheet(0.0, 0.0, w, h, 30.0);
            painter.glyph("k-configmap", 16.0, 14.0, 26.0);
        }
        let kind = if sheet.kind == Kind::Secret { "Secret" } else { "ConfigMap" };
        painter.words(
            52.0,
            35.0,
            NAME_GAP,
            &[(kind, "t15 b"), (&fit(&sheet.label, w - 190.0, "t15 b"), "t15 b")],
        );
    });
}

fn key(scene: &mut Scene, item: &Rc<Item>, (y, w): (f64, f64), idle: bool) {
    scene.item(item, [MARGIN + 16.0, y, w, BOX_H, 8.0], "part", |painter| {
        let changed = !item.state.note.is_empty();
        painter.rect(0.0, 0.0, w, BOX_H, 8.0, if changed { "chg" } else { "trayf" });
        let value = item.facts.first().map_or("", |fact| fact.value.as_str());
        let text = if idle { t!("config-label-unused") } else { item.state.word.as_str() };
        let room = w - 36.0 - crate::text::width_of(text, "t12 b");
        painter.text(16.0, 26.0, fit(&item.label, room, "t15 b mono"), "t15 b mono");
        let ago = item.state.note.as_str();
        let room = w - 36.0 - crate::text::width_of(ago, "t12");
        painter.text(16.0, 52.0, fit(value, room, "t13 mono"), "t13 mono");
        painter.text(w - 12.0, 26.0, text, if idle { "t12 q e" } else { "t12 time b e" });
        painter.text(w - 12.0, 52.0, ago, "t12 time e");
    });
    if let Some(line) = item.facts.iter().find(|fact| fact.name == "read with") {
        scene.link(MARGIN + 4.0 + w, y + 52.0, t!("config-label-show"), &line.value);
    }
}

fn pod_box(scene: &mut Scene, pod: &Rc<Item>, all: usize, [x, y, w, h]: [f64; 4]) {
    scene.item(pod, [x, y, w, h, 40.0], "capsule", |painter| {
        painter.rect(0.0, 0.0, w, h, 40.0, format!("pod p-{}", mark_name(pod.state.mark)));
        painter.mark(pod.state.mark, 24.0, 18.0, 16.0);
        let bad = pod.state.mark == StatusIcon::CrashLoop;
        let right = if bad {
            pod.state.word.clone()
        } else if all > 1 {
            t!("shared-label-more", count = all - 1)
        } else {
            String::new()
        };
        let room = w - 76.0 - crate::text::width_of(&right, "t12") - 12.0;
        painter.text(48.0, 31.0, fit(&pod.label, room, "t15 b"), "t15 b");
        painter.text(w - 24.0, 31.0, right, if bad { "t12 badt e" } else { "t12 q e" });
    });
}

/// Draws a placeholder Pod that shows the two ways to consume an object that no Pod uses yet.
fn empty_state(scene: &mut Scene, sheet: &Item, [x, y, w, h]: [f64; 4], pitch: f64) {
    let painter = scene.painter();
    painter.rect(x, y, w, h, 40.0, "next");
    painter.text(x + 28.0, y + 31.0, t!("config-label-no-pod"), "t15 b q");
    let source = if sheet.kind == Kind::Secret { "secretKeyRef" } else { "configMapKeyRef" };
    let volume = if sheet.kind == Kind::Secret { "secret" } else { "configMap" };
    let ways = [
        (t!("config-label-env"), t!("config-label-env-detail"), format!("env: {source}")),
        (t!("config-label-file"), t!("config-label-file-detail"), format!("volumes: {volume}")),
    ];
    for (row, (how, then, field)) in ways.iter().enumerate() {
        let top = FIRST + row as f64 * pitch;
        painter.across(MARGIN + 300.0, x, top + BOX_H / 2.0 - 10.0, "edge gone");
        painter.rect(x + 20.0, top, w - 40.0, BOX_H, 8.0, "trayf");
        painter.text(x + 36.0, top + 26.0, *how, "t13 b");
        painter.text(x + w - 36.0, top + 26.0, field.as_str(), "t12 mono q e");
        painter.text(x + 36.0, top + 50.0, *then, "t12 q");
    }
}

/// Draws an environment variable or file of the Pod, and the line from its key.
fn consumer(
    scene: &mut Scene,
    from: Option<(&Slot, usize)>,
    item: &Rc<Item>,
    row: usize,
    [left, x, w, pitch]: [f64; 4],
) {
    let middle = |row: usize| FIRST + row as f64 * pitch + BOX_H / 2.0 - 10.0;
    let (y, mid) = (FIRST + row as f64 * pitch, middle(row));
    let missing = item.state.mark == StatusIcon::Failed;
    let live = item.edges.first().is_none_or(|tie| tie.live);
    if missing {
        // Shorten the line if the similarly spelled key is in another row, to clear that key's
        // other lines.
        let aside = from.is_some_and(|(_, at)| at != row);
        let cx = if aside { left + (x - left) * 0.75 } else { (left + x) / 2.0 };
        let left = if aside { cx - 30.0 } else { left };
        scene.painter().across(left, cx - 24.0, mid, "edge gone");
        scene.painter().across(cx + 24.0, x, mid, "edge gone");
        scene.painter().cross(cx, mid, 12.0);
    } else if let Some((key, at)) = from {
        let class = if live { "edge" } else { "edge gone" };
        // All lines from one key branch at the same point.
        let (top, lane) = (middle(at), left + (x - left) * 0.5);
        let points = if at == row {
            vec![(left, mid), (x, mid)]
        } else {
            scene.painter().circle(lane, top, 4.0, "edgef");
            vec![(lane, top), (lane, mid), (x, mid)]
        };
        scene.way(&key.item.key, &item.key, &points, class);
    } else {
        scene.painter().across(left, x, mid, "edge");
    }
    let box_w = w - 40.0;
    scene.item(item, [x + 20.0, y, box_w, BOX_H, 8.0], "part", |painter| {
        let (class, words) = match item.state.mark {
            StatusIcon::Failed => ("miss", "t12 b e badt"),
            StatusIcon::NotReady => ("stale", "t12 b e warnt"),
            StatusIcon::Ready => ("trayf", "t12 b e okt"),
            StatusIcon::Creating => ("trayf", "t12 b e"),
            _ => ("trayf", "t12 e q"),
        };
        painter.rect(0.0, 0.0, box_w, BOX_H, 8.0, class);
        painter.text(
            16.0,
            26.0,
            item.facts.first().map_or("", |fact| fact.value.as_str()),
            "t12 q",
        );
        painter.text(box_w - 16.0, 26.0, item.state.word.as_str(), words);
        let value = item.facts.iter().find(|fact| fact.name == "value");
        let asked = item.tags.first().map_or("", |tag| tag.value.as_str());
        let key = value.map_or(asked, |fact| fact.value.as_str());
        let key = fit(key, box_w * 0.4, "t13 mono");
        let room = box_w - 44.0 - crate::text::width_of(&key, "t13 mono");
        painter.text(16.0, 52.0, fit(&item.label, room, "t13 b mono"), "t13 b mono");
        painter.text(
            box_w - 16.0,
            52.0,
            key,
            match (missing, value) {
                (true, _) => "t13 mono e badt b",
                (_, Some(_)) => "t13 mono e",
                _ => "t13 mono e q",
            },
        );
    });
}

/// Draws the other Pods as chips, if there are more than a few. Returns whether the space below the
/// rows is still free.
fn others(
    scene: &mut Scene,
    board: &Board,
    pods: &[&Slot],
    shown: Option<&Rc<Item>>,
    (x, y, w): (f64, f64, f64),
) -> bool {
    const FEW: usize = 4;
    const BEGIN: f64 = 82.0;
    let help = board.answer.help.len() as f64 * 180.0;
    let few = pods.len() <= FEW;
    let room = if few { 0.0 } else { (w - BEGIN - 28.0 - help) / CHIP_PITCH.0 };
    let room = room.floor().max(0.0) as usize;
    if room > 0 {
        scene.painter().text(x + 32.0, y + 4.5, t!("config-label-others"), "t12 q");
    }
    let rest = pods.iter().filter(|seat| Some(&seat.item) != shown);
    for (i, seat) in rest.enumerate() {
        let item = &seat.item;
        if i < room {
            let at = [x + BEGIN + i as f64 * CHIP_PITCH.0, y - 7.0, 22.0, 14.0, 7.0];
            scene.item(item, at, "capsule", |painter| painter.chip(0.0, 0.0, item.state.mark));
        } else if let Some(shown) = shown {
            scene.stand_in(&item.key, &shown.key);
        }
        for row in board.children(Some(&item.key), Kind::Container) {
            scene.stand_in(&row.item.key, &item.key);
        }
    }
    few
}
