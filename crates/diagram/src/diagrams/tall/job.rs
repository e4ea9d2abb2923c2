//! The narrow Job layout: one row per completion, with the Pods that attempted it.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::super::{fact, job::exit_codes, job::small_completion};
use super::{EDGE, START, acts};
use crate::board::{Board, Slot};
use crate::painter::n;
use crate::scene::{Scene, Size};
use crate::shapes::PodStyle;
use crate::text::{fit, width_of};

/// Up to this many completions are drawn with their Pods.
const ROWS_MAX: usize = 12;
const ROW: f64 = 50.0;
const FIRST: f64 = START + 50.0;
/// The width of the Job's arrow. `PODS` is the x of the first Pod in a row.
const ARROW_W: f64 = 64.0;
const PODS: f64 = EDGE + ARROW_W + 18.0;
/// The gap between two attempts, which shows the backoff delay.
const WAIT_W: f64 = 40.0;

/// Lays out the Job diagram for a narrow canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(job) = board.root(Kind::Job).map(|seat| seat.item.clone()) else { return scene };
    let completions: Vec<&Slot> = board.children(Some(&job.key), Kind::Cell).collect();
    let (w, many) = (size.w - 2.0 * EDGE, completions.len() > ROWS_MAX);
    let per_row = ((w - 16.0) / 30.0).floor().max(1.0) as usize;
    let h = match many {
        true => 58.0 + completions.len().div_ceil(per_row) as f64 * 34.0,
        false => 66.0 + completions.len().max(1) as f64 * ROW,
    };
    scene.item(&job, [EDGE, START, w, h, 4.0], "workload", |painter| {
        let (wide, neck) = (if many { w } else { ARROW_W }, h - 14.0);
        let tip = n(wide / 2.0);
        painter
            .path(format!("M0 42H{}V{}L{tip} {}L0 {}Z", n(wide), n(neck), n(h), n(neck)), "folder");
        painter.glyph("k-job", 0.0, 4.0, 24.0);
        painter.text(32.0, 14.0, format!("Job {}", fit(&job.label, w - 70.0, "t15 b")), "t15 b");
        painter.fitted(32.0, 31.0, w - 32.0, fact(&job, "summary"), "t12 q");
    });
    for seat in &completions {
        if many {
            let (col, row) = ((seat.slot % per_row) as f64, (seat.slot / per_row) as f64);
            small_completion(
                &mut scene,
                board,
                &seat.item,
                (EDGE + 8.0 + col * 30.0, FIRST + row * 34.0),
            );
        } else {
            completion(&mut scene, board, &seat.item, (FIRST + seat.slot as f64 * ROW, size.w));
        }
    }
    let y = failures(&mut scene, &job, &exit_codes(board, &completions), (START + h + 14.0, w));
    scene.h = acts(&mut scene, &board.answer, size.w, y);
    scene
}

/// Draws a completion and its last two attempts.
fn completion(scene: &mut Scene, board: &Board, item: &Rc<Item>, (y, w): (f64, f64)) {
    const SEAT: (f64, f64) = (48.0, 40.0);
    let done = item.state.mark == StatusIcon::Succeeded;
    let pods: Vec<&Rc<Item>> =
        board.children(Some(&item.key), Kind::Pod).map(|seat| &seat.item).collect();
    let mid = y + SEAT.1 / 2.0;
    if !pods.is_empty() {
        scene.painter().across(EDGE + 8.0 + SEAT.0, PODS, mid, "edge");
    }
    scene.item(item, [EDGE + 8.0, y, SEAT.0, SEAT.1, 4.0], "part", |painter| {
        painter.rect(0.0, 0.0, SEAT.0, SEAT.1, 4.0, if done { "donef" } else { "seat" });
        let (x, class) = if done { (16.0, "t15 b m mk") } else { (24.0, "t15 b m") };
        painter.text(x, 25.5, fit(&item.label, 28.0, "t15 b"), class);
        if done {
            painter.path("M28 20.5l3.5 3.5 6-7", "tick");
        }
    });
    let pod_w = (w - EDGE - PODS - WAIT_W) / 2.0;
    let again = fact(item, "retry");
    let skipped = pods.len().saturating_sub(if again.is_empty() { 2 } else { 1 });
    for pod in &pods[..skipped] {
        scene.stand_in(&pod.key, &item.key);
    }
    for (i, pod) in pods[skipped..].iter().enumerate() {
        let x = PODS + i as f64 * (pod_w + WAIT_W);
        if i > 0 {
            scene.painter().across(x - WAIT_W, x, mid, "timel");
            let waited = fit(fact(pod, "waited"), WAIT_W - 6.0, "t12 b");
            scene.painter().text(x - WAIT_W / 2.0, mid - 5.0, waited, "t12 b time m");
        }
        let bad = matches!(pod.state.mark, StatusIcon::Failed | StatusIcon::CrashLoop);
        let look = PodStyle { word: Some(&pod.state.note), bad, tail: true, ..PodStyle::default() };
        scene.item(pod, [x, y - 1.0, pod_w, 42.0, 21.0], "capsule", |painter| {
            painter.pod(0.0, 0.0, pod_w, 42.0, pod, look);
        });
    }
    if !again.is_empty() {
        let x = PODS + (pods.len() - skipped) as f64 * (pod_w + WAIT_W);
        let painter = scene.painter();
        painter.across(x - WAIT_W, x, mid, "timel dash");
        painter.rect(x, y - 1.0, pod_w, 42.0, 21.0, "next");
        painter.text(
            x + pod_w / 2.0,
            y + 17.0,
            fit(t!("job-label-retry"), pod_w - 12.0, "t12"),
            "t12 q m",
        );
        painter.text(x + pod_w / 2.0, y + 32.0, fit(again, pod_w - 12.0, "t12 b"), "t12 b time m");
    }
}

/// Draws a box for each failure up to the one that ends the Job. Returns the next free y.
fn failures(scene: &mut Scene, job: &Item, exit_codes: &[String], (y, w): (f64, f64)) -> f64 {
    const BOXES_MAX: usize = 8;
    let number = |name: &str| fact(job, name).parse::<usize>().unwrap_or(0);
    let (failed, limit) = (number("failed"), number("backoffLimit"));
    let boxes = (limit + 1).min(BOXES_MAX);
    let pitch = (w / boxes as f64).min(60.0);
    let painter = scene.painter();
    painter.text(EDGE, y + 13.0, t!("job-label-failures"), "t13 b");
    for i in 0..boxes {
        let (x, hit, box_w) = (EDGE + i as f64 * pitch, i < failed, pitch - 6.0);
        painter.rect(x, y + 22.0, box_w, 24.0, 4.0, if hit { "badd" } else { "seat" });
        let code = exit_codes.get(i).filter(|code| hit && width_of(code, "t12 b") <= box_w - 2.0);
        let text = code.cloned().unwrap_or_else(|| (i + 1).to_string());
        painter.text(x + box_w / 2.0, y + 38.5, text, if hit { "t12 b m mk" } else { "t12 q m" });
    }
    painter.text(EDGE, y + 64.0, t!("job-label-limit", limit), "t12 q");
    let waits = fact(job, "backoff");
    if waits.is_empty() {
        return y + 74.0;
    }
    let waits = fit(waits, w - 80.0, "t12 b");
    painter.words(
        EDGE,
        y + 82.0,
        8.0,
        &[(t!("job-label-backoff"), "t12 q"), (&waits, "t12 b time")],
    );
    y + 92.0
}
