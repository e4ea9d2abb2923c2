//! Lays out the Pod diagram: one timeline lane per container, above the IP address and volumes that
//! they share.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::axis::Axis;
use super::{MARGIN, TOP};
use crate::board::Board;
use crate::marks::mark_name;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::text::{fit, width_of};

const LANE: f64 = 48.0;
const PROBE: f64 = 34.0;
/// The gap between a lane and its first probe row.
const ASIDE: f64 = 6.0;
/// The height of the Pod's box, excluding its lanes.
const BELOW: f64 = 190.0;
/// The maximum extra height of a lane on a tall canvas.
const STRETCH_MAX: f64 = 64.0;
/// The maximum number of lanes. Further containers are only counted.
const LANES_MAX: usize = 6;

/// Lays out the Pod diagram for a wide canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(pod) = board.root(Kind::Pod).map(|seat| seat.item.clone()) else { return scene };
    let lanes: Vec<&Rc<Item>> =
        board.children(Some(&pod.key), Kind::Container).map(|seat| &seat.item).collect();
    let w = size.w - 2.0 * MARGIN;
    let probes =
        |item: &Item| item.facts.iter().filter(|fact| fact.name.ends_with("Probe")).count();
    let shown = &lanes[..lanes.len().min(LANES_MAX)];
    // The height of a lane's probe rows.
    let below = |item: &Item| match probes(item) {
        0 => 0.0,
        count => ASIDE + count as f64 * PROBE,
    };
    let lanes_h: f64 = shown.iter().map(|item| LANE + below(item)).sum();
    let free = size.h - TOP - 28.0 - lanes_h - BELOW;
    let stretch = (free / shown.len().max(1) as f64).clamp(0.0, STRETCH_MAX).floor();
    let lanes_h = lanes_h + stretch * shown.len() as f64;
    let top = TOP + 60.0;
    let h = lanes_h + BELOW;
    let axis = Axis::of(&pod, 232.0, size.w - 56.0);
    scene.item(&pod, [MARGIN, TOP + 8.0, w, h, 44.0], "capsule", |painter| {
        painter.rect(0.0, 0.0, w, h, 44.0, outline(&pod));
        let place = pod
            .facts
            .iter()
            .find(|fact| fact.name == "placement")
            .map_or("", |fact| fact.value.as_str());
        let name = fit(&pod.label, w * 0.4, "t15 b");
        painter.words(32.0, 34.0, 10.0, &[(&name, "t15 b"), (place, "t13 q")]);
        let word = &pod.state.word;
        let left = w - 32.0 - width_of(word, "t13 b") - 20.0;
        painter.mark(pod.state.mark, left, 21.0, 16.0);
        let bad = matches!(pod.state.mark, StatusIcon::CrashLoop | StatusIcon::Failed);
        painter.text(w - 32.0, 34.0, word.as_str(), if bad { "t13 b badt e" } else { "t13 b e" });
    });
    let foot = top + lanes_h + 2.0;
    if let Some(axis) = &axis {
        ruler(scene.painter(), axis, top - 4.0, foot);
    }
    let mut y = top;
    for item in shown {
        lane(&mut scene, item, axis.as_ref(), (y, LANE + stretch));
        y += LANE + stretch + below(item);
    }
    for item in &lanes[shown.len()..] {
        scene.stand_in(&item.key, &pod.key);
    }
    if lanes.len() > shown.len() {
        scene.painter().text(
            56.0,
            foot + 18.0,
            t!("shared-label-more", count = lanes.len() - shown.len()),
            "t12 q",
        );
    }
    if let Some(axis) = &axis {
        axis.now(scene.painter(), top - 4.0, foot, t!("shared-label-now"));
    }
    shared(&mut scene, board, &pod, (w, TOP + 8.0 + h - 96.0));
    scene.h = TOP + 8.0 + h + 20.0;
    scene
}

/// Returns the CSS class of the Pod's outline. A crash loop gets the normal outline, because the
/// lanes show it.
pub fn outline(pod: &Item) -> String {
    let mark =
        if pod.state.mark == StatusIcon::CrashLoop { StatusIcon::Ready } else { pod.state.mark };
    format!("pod p-{}", mark_name(mark))
}

/// Draws the time axis, with a grid line and the elapsed time at each tick.
pub fn ruler(painter: &mut Painter, axis: &Axis, top: f64, foot: f64) {
    let now = axis.x(axis.now);
    for (at, after) in axis.steps(72.0) {
        let x = axis.x(at);
        if (x - now).abs() > 8.0 {
            painter.down(x, top, foot, "timel hair grid");
        }
        let seconds = (after / 1e6).round() as u64;
        let words = if seconds < 120 {
            format!("{seconds} s")
        } else {
            format!("{}:{:02}", seconds / 60, seconds % 60)
        };
        // Skip labels that the "now" marker would cover.
        if (x - now).abs() > 36.0 && x < axis.to.1 - 14.0 {
            painter.text(x, foot + 18.5, words, "t12 time m");
        }
    }
    painter.across(axis.from.1, axis.to.1, foot, "timel");
}

fn lane(scene: &mut Scene, item: &Rc<Item>, axis: Option<&Axis>, (y, lane_h): (f64, f64)) {
    // The height and vertical center of a run's bar.
    let (h, mid) = (lane_h - 20.0, 4.0 + (lane_h - 20.0) / 2.0);
    let right = axis.map_or(400.0, |axis| axis.to.1);
    let fact = |name: &str| item.facts.iter().find(|fact| fact.name == name);
    scene.item(item, [48.0, y, right - 48.0, lane_h - 6.0, 4.0], "lane", |painter| {
        painter.rect(0.0, 0.0, right - 48.0, lane_h - 6.0, 4.0, "hit");
        painter.fitted(8.0, mid - 3.0, 166.0, &item.label, "t15 b");
        painter.text(8.0, mid + 14.0, fact("role").map_or("", |fact| fact.value.as_str()), "t12 q");
        if let Some(axis) = axis {
            runs(painter, axis, item, [48.0, 4.0, h]);
        }
    });
    let probes = item.facts.iter().filter(|fact| fact.name.ends_with("Probe"));
    for (i, fact) in probes.enumerate() {
        let base = y + lane_h + ASIDE + i as f64 * PROBE + 10.0;
        scene.painter().words(
            56.0,
            base,
            6.0,
            &[(fact.name.trim_end_matches("Probe"), "t13 b"), (&fact.value, "t12 q")],
        );
        let Some(axis) = axis else { continue };
        for span in item.spans.iter().filter(|span| span.word == fact.name) {
            let (from, to) = axis.ends(span);
            answer(scene.painter(), (from, to), base - 4.0, span.mark);
            // Point from the failure that reached `failureThreshold` to the run that it ended.
            if span.mark == StatusIcon::CrashLoop && i == 0 {
                scene.painter().down(from, base - 11.0, y + lane_h - 12.0, "edge thin arrow bad");
            }
        }
    }
}

/// Draws a container's runs and backoff delays as bars of height `h` at `top`. `left` is the x of
/// the lane's item.
pub fn runs(painter: &mut Painter, axis: &Axis, item: &Item, [left, top, h]: [f64; 3]) {
    let mid = top + h / 2.0;
    for span in item.spans.iter().filter(|span| !span.word.ends_with("Probe")) {
        let (from, to) = axis.ends(span);
        let (x, w) = (from - left, (to - from).max(3.0));
        let word = |room: f64| {
            if width_of(&span.word, "t12 b") + 12.0 <= room { span.word.as_str() } else { "" }
        };
        match span.mark {
            StatusIcon::Pending => {
                painter.rect(x, top, w, h, 4.0, "timehat");
                let text = word(w - 8.0);
                if !text.is_empty() {
                    let plate = width_of(text, "t12 b") + 10.0;
                    // Keep the label clear of the "now" line if it fits on either side.
                    let now = axis.x(axis.now).clamp(from, to) - left;
                    let side =
                        [(x, now), (now, x + w)].into_iter().find(|(a, b)| b - a >= plate + 8.0);
                    let center = side.map_or(x + w / 2.0, |(a, b)| (a + b) / 2.0);
                    painter.rect(center - plate / 2.0, mid - 9.0, plate, 18.0, 4.0, "cf");
                    painter.text(center, mid + 4.5, text, "t12 time m b");
                }
            }
            StatusIcon::Succeeded => {
                painter.rect(x, top, w, h, 4.0, "donef");
                // Put the label beside a bar that is too short for it.
                match word(w) {
                    "" => painter.text(x + w + 6.0, mid + 4.5, span.word.as_str(), "t12 b q"),
                    word => painter.text(x + 8.0, mid + 4.5, word, "t12 b mk"),
                }
            }
            StatusIcon::Failed => {
                painter.rect(x, top, w, h, 4.0, "mach2f");
                let text = word(w - 20.0);
                painter.text(x + 8.0, mid + 4.5, text, "t12 b inv");
                if w >= 18.0 {
                    painter.glyph("m-failed", x + w - 18.0, mid - 8.0, 16.0);
                }
            }
            _ => {
                painter.rect(x, top, w, h, 4.0, "mach2f");
                painter.text(x + 8.0, mid + 4.5, word(w), "t12 b inv");
            }
        }
    }
}

/// Draws a probe result as a tick or a cross, or as a bar for a range of results.
pub fn answer(painter: &mut Painter, (from, to): (f64, f64), y: f64, mark: StatusIcon) {
    match (mark, to > from) {
        (StatusIcon::Ready, false) => painter.rect(from - 2.0, y - 6.0, 4.0, 12.0, 2.0, "okf"),
        (_, false) => painter.cross(from, y, 4.5),
        (StatusIcon::Ready, true) => painter.rect(from, y - 5.0, to - from, 10.0, 3.0, "okf"),
        (_, true) => painter.rect(from, y - 5.0, to - from, 10.0, 3.0, "badf"),
    }
}

/// Draws the Pod's IP address and the volumes that its containers can mount.
fn shared(scene: &mut Scene, board: &Board, pod: &Item, (w, y): (f64, f64)) {
    let painter = scene.painter();
    painter.rect(MARGIN + 20.0, y, w - 40.0, 80.0, 24.0, "trayf");
    painter.text(MARGIN + 44.0, y + 24.0, t!("pod-label-shared"), "t13 b");
    let (address, one) = match super::fact(pod, "IP") {
        "" => (t!("shared-label-no-ip-yet"), ""),
        address => (address, t!("pod-label-ip")),
    };
    let address = fit(address, 230.0, "t20 b mono");
    let room = 250.0 - width_of(&address, "t20 b mono");
    let one = if width_of(one, "t12") > room { "" } else { one };
    painter.words(MARGIN + 44.0, y + 58.0, 12.0, &[(&address, "t20 b mono"), (one, "t12 q")]);
    let kinds = [Kind::Volume, Kind::ConfigMap, Kind::Secret];
    let all = kinds.into_iter().flat_map(|kind| board.children(Some(&pod.key), kind));
    let room = w - 306.0 - 36.0 - Scene::help_w(&board.answer);
    let room = (room / 172.0).floor().max(0.0) as usize;
    for (i, seat) in all.enumerate() {
        let item = &seat.item;
        if i >= room {
            scene.stand_in(&item.key, &pod.key);
            continue;
        }
        let x = MARGIN + 306.0 + i as f64 * 172.0;
        scene.item(item, [x, y + 20.0, 164.0, 44.0, 4.0], "volume", |painter| {
            painter.rect(0.0, 0.0, 164.0, 44.0, 4.0, "hit");
            match item.kind {
                Kind::Volume => painter.drum(0.0, 4.0, 28.0, 38.0, 5.0, ""),
                _ => painter.sheet(0.0, 4.0, 28.0, 38.0, 9.0),
            }
            painter.fitted(38.0, 21.0, 122.0, &item.label, "t13 b");
            painter.text(38.0, 38.0, fit(&item.state.word, 122.0, "t12"), "t12 q");
        });
    }
    scene.help(&board.answer, MARGIN + w - 36.0, y + 54.0);
}
