//! The narrow Pod layout: each container's name is above its lane, so that the timeline gets the
//! full width.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::super::axis::Axis;
use super::super::fact;
use super::super::pod::{answer, outline, ruler, runs};
use super::{EDGE, START, acts};
use crate::board::{Board, Slot};
use crate::scene::{Scene, Size};
use crate::text::{fit, width_of};

const LANE: f64 = 54.0;
const PROBE: f64 = 34.0;
const HEAD: f64 = 50.0;
/// The padding inside the Pod's box.
const INSET: f64 = 16.0;
const LANES_MAX: usize = 6;

/// Lays out the Pod diagram for a narrow canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(pod) = board.root(Kind::Pod).map(|seat| seat.item.clone()) else { return scene };
    let lanes: Vec<&Rc<Item>> =
        board.children(Some(&pod.key), Kind::Container).map(|seat| &seat.item).collect();
    let shown = &lanes[..lanes.len().min(LANES_MAX)];
    let probes =
        |item: &Item| item.facts.iter().filter(|fact| fact.name.ends_with("Probe")).count();
    let lanes_h: f64 = shown.iter().map(|item| LANE + probes(item) as f64 * PROBE).sum();
    let kinds = [Kind::Volume, Kind::ConfigMap, Kind::Secret];
    let volumes: Vec<&Slot> =
        kinds.into_iter().flat_map(|kind| board.children(Some(&pod.key), kind)).collect();
    let w = size.w - 2.0 * EDGE;
    let shared_h = 56.0 + volumes.len().div_ceil(2) as f64 * 42.0;
    let h = HEAD + lanes_h + 40.0 + shared_h + 14.0;
    scene.item(&pod, [EDGE, START, w, h, 28.0], "capsule", |painter| {
        painter.rect(0.0, 0.0, w, h, 28.0, outline(&pod));
        painter.fitted(INSET, 24.0, w * 0.5, &pod.label, "t15 b");
        painter.fitted(INSET, 41.0, w * 0.5, fact(&pod, "placement"), "t12 q");
        let word = fit(&pod.state.word, w * 0.4, "t12 b");
        painter.mark(pod.state.mark, w - INSET - width_of(&word, "t12 b") - 20.0, 12.0, 15.0);
        let bad = matches!(pod.state.mark, StatusIcon::CrashLoop | StatusIcon::Failed);
        painter.text(w - INSET, 24.0, word, if bad { "t12 b badt e" } else { "t12 b e" });
    });
    let top = START + HEAD;
    let foot = top + lanes_h + 4.0;
    let axis = Axis::of(&pod, EDGE + INSET, size.w - EDGE - INSET);
    if let Some(axis) = &axis {
        ruler(scene.painter(), axis, top, foot);
    }
    let mut y = top;
    for item in shown {
        lane(&mut scene, item, axis.as_ref(), (y, w - 2.0 * INSET));
        y += LANE + probes(item) as f64 * PROBE;
    }
    for item in &lanes[shown.len()..] {
        scene.stand_in(&item.key, &pod.key);
    }
    if let Some(axis) = &axis {
        axis.now(scene.painter(), top, foot, t!("shared-label-now"));
    }
    shared(&mut scene, &pod, &volumes, [EDGE + 8.0, foot + 36.0, w - 16.0, shared_h]);
    scene.h = acts(&mut scene, &board.answer, size.w, START + h + 4.0);
    scene
}

fn lane(scene: &mut Scene, item: &Rc<Item>, axis: Option<&Axis>, (y, w): (f64, f64)) {
    let x = EDGE + INSET;
    scene.item(item, [x, y, w, LANE - 6.0, 4.0], "lane", |painter| {
        painter.rect(0.0, 0.0, w, LANE - 6.0, 4.0, "hit");
        let name = fit(&item.label, w * 0.5, "t13 b");
        painter.words(0.0, 14.0, 8.0, &[(&name, "t13 b"), (fact(item, "role"), "t12 q")]);
        if let Some(axis) = axis {
            runs(painter, axis, item, [x, 20.0, 26.0]);
        }
    });
    let probes = item.facts.iter().filter(|fact| fact.name.ends_with("Probe"));
    for (i, fact) in probes.enumerate() {
        let base = y + LANE + i as f64 * PROBE + 10.0;
        scene.painter().words(x, base, 6.0, &[(&fact.name, "t12 b"), (&fact.value, "t12 q")]);
        let Some(axis) = axis else { continue };
        for span in item.spans.iter().filter(|span| span.word == fact.name) {
            answer(scene.painter(), axis.ends(span), base + 12.0, span.mark);
        }
    }
}

/// Draws the Pod's IP address and the volumes that its containers can mount.
fn shared(scene: &mut Scene, pod: &Item, volumes: &[&Slot], [x, y, w, h]: [f64; 4]) {
    let painter = scene.painter();
    painter.rect(x, y, w, h, 20.0, "trayf");
    painter.text(x + 14.0, y + 20.0, t!("pod-label-shared"), "t12 b");
    let address = match fact(pod, "IP") {
        "" => t!("shared-label-no-ip-yet"),
        address => address,
    };
    painter.text(x + 14.0, y + 42.0, fit(address, w - 28.0, "t15 b mono"), "t15 b mono");
    let half = (w - 28.0) / 2.0;
    for (i, seat) in volumes.iter().enumerate() {
        let (item, room) = (&seat.item, half - 32.0);
        let at = (x + 14.0 + (i % 2) as f64 * half, y + 52.0 + (i / 2) as f64 * 42.0);
        scene.item(item, [at.0, at.1, half - 4.0, 36.0, 4.0], "volume", |painter| {
            painter.rect(0.0, 0.0, half - 4.0, 36.0, 4.0, "hit");
            match item.kind {
                Kind::Volume => painter.drum(0.0, 3.0, 22.0, 30.0, 4.0, ""),
                _ => painter.sheet(0.0, 3.0, 22.0, 30.0, 7.0),
            }
            painter.fitted(28.0, 15.0, room, &item.label, "t12 b");
            painter.fitted(28.0, 31.0, room, &item.state.word, "t12 q");
        });
    }
}
