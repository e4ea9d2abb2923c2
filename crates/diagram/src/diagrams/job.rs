//! Lays out the Job diagram: a box per completion, the Pods that attempted it, and a row of
//! failures up to `backoffLimit`.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::{MARGIN, TOP, fact};
use crate::board::{Board, Slot};
use crate::painter::n;
use crate::scene::{Scene, Size};
use crate::shapes::PodStyle;
use crate::text::{fit, width_of};

/// Up to this many completions are drawn with their Pods.
const DETAILED_MAX: usize = 8;
const ATTEMPTS_MAX: usize = 2;
/// The maximum extra height that the diagram uses on a tall canvas.
const EXTRA_HEIGHT_MAX: f64 = 110.0;

/// The vertical sizes and positions of the rows, which grow with the canvas height.
#[derive(Clone, Copy)]
struct Rows {
    seat: f64,
    first: f64,
    pitch: f64,
    failures: f64,
}

impl Rows {
    fn of(height: f64) -> Rows {
        let extra = (height - TOP - 412.0).clamp(0.0, EXTRA_HEIGHT_MAX);
        let seat = 56.0 + (extra * 0.2).floor();
        let first = TOP + 96.0 + seat + (extra * 0.15).floor();
        let pitch = 84.0 + (extra * 0.15).floor();
        Rows { seat, first, pitch, failures: TOP + 322.0 + (extra * 0.75).floor() }
    }
}

/// Lays out the Job diagram for a wide canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(job) = board.root(Kind::Job).map(|seat| seat.item.clone()) else { return scene };
    let w = size.w - 2.0 * MARGIN;
    let fact = |name: &str| fact(&job, name);
    let completions: Vec<&Slot> = board.children(Some(&job.key), Kind::Cell).collect();
    let many = completions.len() > DETAILED_MAX;
    let per_row =
        if many { ((w - 60.0) / 30.0).floor() as usize } else { completions.len().max(1) };
    let rows = completions.len().div_ceil(per_row.max(1)).max(1) as f64;
    let heights = Rows::of(size.h);
    let h = if many { 58.0 + rows * 34.0 } else { 58.0 + heights.seat };
    scene.item(&job, [MARGIN, TOP + 14.0, w, h, 4.0], "workload", |painter| {
        let (tip, mid) = (w - 30.0, h / 2.0);
        painter.path(format!("M0 0H{tip:.1}L{w:.1} {mid:.1}L{tip:.1} {h:.1}H0Z"), "folder");
        painter.glyph("k-job", 14.0, 8.0, 24.0);
        let name = format!("Job {}", fit(&job.label, w * 0.4, "t15 b"));
        painter.words(46.0, 25.0, 10.0, &[(&name, "t15 b"), (fact("summary"), "t13 q")]);
    });
    for seat in &completions {
        if many {
            let (x, y) = (
                MARGIN + 16.0 + (seat.slot % per_row) as f64 * 30.0,
                TOP + 60.0 + (seat.slot / per_row) as f64 * 34.0,
            );
            small_completion(&mut scene, board, &seat.item, (x, y));
        } else {
            let pitch = (w - 52.0) / completions.len().max(1) as f64;
            let cell_w = (pitch - 12.0).min(220.0);
            let x = MARGIN + 16.0 + seat.slot as f64 * pitch;
            completion(&mut scene, board, &seat.item, (x, cell_w, heights));
        }
    }
    let (failed, limit) =
        (fact("failed").parse().unwrap_or(0), fact("backoffLimit").parse().unwrap_or(0));
    let y = if many { TOP + 40.0 + h } else { heights.failures };
    failures(&mut scene, (failed, limit), &exit_codes(board, &completions), y, w);
    waits(&mut scene, fact("backoff"), failed, (y + 46.0, w));
    scene.help(&board.answer, size.w - MARGIN, y + 68.0);
    scene.h = y + 90.0;
    scene
}

fn completion(scene: &mut Scene, board: &Board, item: &Rc<Item>, (x, w, rows): (f64, f64, Rows)) {
    let done = item.state.mark == StatusIcon::Succeeded;
    let (y, cx) = (TOP + 56.0, x + w / 2.0);
    let (h, mid) = (rows.seat, rows.seat / 2.0);
    scene.item(item, [x, y, w, h, 4.0], "part", |painter| {
        painter.rect(0.0, 0.0, w, h, 4.0, if done { "donef" } else { "seat" });
        let (shift, class) = if done { (-11.0, "t20 b m mk") } else { (0.0, "t20 b m") };
        painter.text(w / 2.0 + shift, mid + 7.0, item.label.as_str(), class);
        if done {
            painter.path(format!("M{} {}l3.5 3.5 6-7", n(w / 2.0 + 8.0), n(mid + 0.5)), "tick");
        }
    });
    let pods: Vec<&Rc<Item>> =
        board.children(Some(&item.key), Kind::Pod).map(|seat| &seat.item).collect();
    let again = fact(item, "retry");
    let skipped = pods.len().saturating_sub(ATTEMPTS_MAX - usize::from(!again.is_empty()));
    for pod in &pods[..skipped] {
        scene.stand_in(&pod.key, &item.key);
    }
    for (i, pod) in pods[skipped..].iter().enumerate() {
        let top = rows.first + i as f64 * rows.pitch;
        let from = if i == 0 { y + h } else { top - rows.pitch + 48.0 };
        scene.painter().down(cx, from, top, if i == 0 { "edge" } else { "timel" });
        let waited = pod.facts.iter().find(|fact| fact.name == "waited");
        if let Some(waited) = waited.filter(|_| i > 0) {
            let text = fit(&waited.value, w / 2.0 - 8.0, "t12 b");
            scene.painter().text(cx + 8.0, (from + top) / 2.0 + 4.5, text, "t12 b time");
        }
        let bad = matches!(pod.state.mark, StatusIcon::Failed | StatusIcon::CrashLoop);
        let look = PodStyle { word: Some(&pod.state.note), bad, tail: true, ..PodStyle::default() };
        scene.item(pod, [x - 2.0, top, w + 4.0, 48.0, 24.0], "capsule", |painter| {
            painter.pod(0.0, 0.0, w + 4.0, 48.0, pod, look);
        });
    }
    if !again.is_empty() {
        let top = rows.first + (pods.len() - skipped) as f64 * rows.pitch;
        let painter = scene.painter();
        painter.down(cx, top - rows.pitch + 48.0, top, "timel dash");
        painter.rect(x - 2.0, top, w + 4.0, 48.0, 24.0, "next");
        painter.text(cx, top + 21.0, fit(t!("job-label-retry"), w - 12.0, "t12"), "t12 q m");
        painter.text(cx, top + 37.0, fit(again, w - 12.0, "t12 b"), "t12 b time m");
    }
}

/// Draws a completion as a small box, without its Pods.
pub fn small_completion(scene: &mut Scene, board: &Board, item: &Rc<Item>, (x, y): (f64, f64)) {
    let class = match item.state.mark {
        StatusIcon::Succeeded => "donef",
        StatusIcon::Failed => "badf",
        StatusIcon::Creating => "newf",
        _ => "seat",
    };
    scene.item(item, [x, y, 24.0, 28.0, 3.0], "part", |painter| {
        painter.rect(0.0, 0.0, 24.0, 28.0, 3.0, class)
    });
    for pod in board.children(Some(&item.key), Kind::Pod) {
        scene.stand_in(&pod.item.key, &item.key);
    }
}

/// Returns the `exit CODE` labels of the failed Pods that still exist.
pub fn exit_codes(board: &Board, completions: &[&Slot]) -> Vec<String> {
    let pods = completions
        .iter()
        .flat_map(|completion| board.children(Some(&completion.item.key), Kind::Pod));
    let failed = pods.filter(|pod| pod.item.state.note.starts_with("exit "));
    failed.map(|pod| pod.item.state.note.clone()).collect()
}

/// Draws the upcoming backoff delays below the failure boxes that they belong to.
fn waits(scene: &mut Scene, waits: &str, failed: usize, (y, w): (f64, f64)) {
    if waits.is_empty() {
        return;
    }
    let painter = scene.painter();
    painter.text(MARGIN + 16.0, y, t!("job-label-backoff"), "t13 q");
    if failed + waits.split(", ").count() > BOXES_MAX {
        return painter.fitted(BOXES, y, MARGIN + w - BOXES, waits, "t13 b time");
    }
    for (i, wait) in waits.split(", ").enumerate() {
        let x = BOXES + (failed + i) as f64 * BOX + 27.0;
        painter.text(x, y, fit(wait, BOX - 6.0, "t12 b"), "t12 b time m");
    }
}

/// The maximum number of failure boxes. `BOXES` is the x of the first, and `BOX` is their spacing.
const BOXES_MAX: usize = 8;
const BOXES: f64 = MARGIN + 136.0;
const BOX: f64 = 62.0;

/// Draws a box for each failure that `backoffLimit` allows, plus one for the failure that ends the
/// Job.
fn failures(
    scene: &mut Scene,
    (failed, limit): (usize, usize),
    exit_codes: &[String],
    y: f64,
    w: f64,
) {
    let painter = scene.painter();
    painter.text(MARGIN + 16.0, y + 18.0, t!("job-label-failures"), "t15 b");
    let boxes = (limit + 1).min(BOXES_MAX);
    for i in 0..boxes {
        let x = BOXES + i as f64 * BOX;
        let hit = i < failed;
        painter.rect(x, y, 54.0, 24.0, 4.0, if hit { "badd" } else { "seat" });
        let code = exit_codes.get(i).filter(|code| hit && width_of(code, "t12 b") <= 50.0);
        let text = code.cloned().unwrap_or_else(|| (i + 1).to_string());
        painter.text(x + 27.0, y + 16.5, text, if hit { "t12 b m mk" } else { "t12 q m" });
    }
    let x = BOXES + boxes as f64 * BOX + 6.0;
    painter.glyph("m-failed", x, y + 4.0, 16.0);
    let text = t!("job-label-limit", limit);
    painter.text(x + 24.0, y + 17.0, fit(&text, MARGIN + w - x - 24.0, "t13"), "t13 q");
}
