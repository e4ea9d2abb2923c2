//! The narrow CronJob layout: time runs downward as in a calendar, and a Job's height shows its
//! duration.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::super::axis::Axis;
use super::super::cronjob::clock;
use super::super::fact;
use super::{EDGE, START, acts};
use crate::board::Board;
use crate::marks::mark_name;
use crate::painter::n;
use crate::scene::{Scene, Size};
use crate::text::{fit, lines, width_of};

const TOP: f64 = START + 62.0;
/// The width of the time axis. `RUNS` is the x of the Jobs.
const RULER_W: f64 = 54.0;
const RUNS: f64 = EDGE + RULER_W + 14.0;
/// The minimum and maximum height of the time axis.
const LONG: (f64, f64) = (330.0, 560.0);
/// The minimum height of a Job.
const RUN_H: f64 = 26.0;

/// Lays out the CronJob diagram for a narrow canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(cron) = board.root(Kind::CronJob).map(|seat| seat.item.clone()) else { return scene };
    let w = size.w - 2.0 * EDGE;
    scene.item(&cron, [EDGE, START, w, 40.0, 4.0], "workload", |painter| {
        painter.rect(0.0, 0.0, w, 40.0, 4.0, "hit");
        painter.glyph("k-cronjob", 0.0, 4.0, 26.0);
        let schedule = fit(fact(&cron, "schedule"), 130.0, "t13 mono");
        let room = w - 56.0 - width_of(&schedule, "t13 mono");
        let name = fit(&format!("CronJob {}", cron.label), room, "t15 b");
        painter.words(36.0, 16.0, 10.0, &[(&name, "t15 b"), (&schedule, "t13 mono")]);
        painter.fitted(36.0, 34.0, w - 36.0, fact(&cron, "summary"), "t12 q");
    });
    let long = (size.h - TOP - 60.0).clamp(LONG.0, LONG.1);
    // The axis is vertical here, so `axis.x` returns a y coordinate.
    let Some(axis) = Axis::of(&cron, TOP, TOP + long) else { return scene };
    let painter = scene.painter();
    painter.rect(EDGE, TOP - 10.0, RULER_W, long + 20.0, 4.0, "times");
    for at in axis.ticks(40.0) {
        let y = axis.x(at);
        painter.text(EDGE + 6.0, y + 4.5, clock(at), "t12 b time");
        painter.across(EDGE + RULER_W - 8.0, EDGE + RULER_W, y, "timel");
    }
    let half = (size.w - EDGE - RUNS) * 0.52;
    for seat in board.children(Some(&cron.key), Kind::Cell) {
        scheduled_time(&mut scene, &axis, &seat.item, (half, size.w - EDGE));
    }
    let mut jobs: Vec<&Rc<Item>> =
        board.children(Some(&cron.key), Kind::Job).map(|seat| &seat.item).collect();
    base::sort::by_key(&mut jobs, |item| item.spans.first().map_or(0, |span| span.from));
    let mut before = f64::MIN;
    for item in jobs {
        before = run(&mut scene, &axis, item, (half, before));
    }
    let words = cron.spans.get(1).map_or(t!("shared-label-now"), |span| span.word.as_str());
    let (now, plate) = (axis.x(axis.now), width_of(words, "t12 b") + 14.0);
    let painter = scene.painter();
    painter.across(EDGE, size.w - EDGE, now, "timel");
    painter.rect(size.w - EDGE - plate, now - 10.0, plate, 20.0, 4.0, "timef");
    painter.text(size.w - EDGE - plate / 2.0, now + 4.5, words, "t12 b m inv2");
    let foot = TOP + long + 30.0;
    painter.fitted(EDGE, foot, w, fact(&cron, "history"), "t12 q");
    scene.h = acts(&mut scene, &board.answer, size.w, foot + 6.0);
    scene
}

/// Draws a Job beside the axis, indented if it overlaps the previous one. Returns its bottom y.
fn run(scene: &mut Scene, axis: &Axis, item: &Rc<Item>, (w, before): (f64, f64)) -> f64 {
    let Some(span) = item.spans.first() else { return before };
    let (from, to) = axis.ends(span);
    let h = (to - from).max(RUN_H);
    let aside = if from < before { 20.0 } else { 0.0 };
    scene.painter().across(EDGE + RULER_W, RUNS + aside, from, "timel");
    scene.item(item, [RUNS + aside, from, w - aside, h, 4.0], "workload", |painter| {
        let class = match span.mark {
            StatusIcon::Failed => "bads",
            StatusIcon::Creating => "next",
            _ => "donesoft",
        };
        painter.rect(0.0, 0.0, w - aside, h, 4.0, class);
        painter.glyph(format!("m-{}", mark_name(span.mark)), 8.0, 5.0, 16.0);
        painter.fitted(32.0, 17.5, w - aside - 38.0, &span.word, "t13 b");
    });
    from + h
}

/// Draws a scheduled time that has no Job: the next run, or a delayed or skipped run with its
/// reason.
fn scheduled_time(scene: &mut Scene, axis: &Axis, item: &Rc<Item>, (w, right): (f64, f64)) {
    let Some(span) = item.spans.first() else { return };
    let y = axis.x(span.from as f64);
    if item.state.mark == StatusIcon::Plain {
        scene.painter().across(EDGE + RULER_W, RUNS, y, "timel dash");
        return scene.item(item, [RUNS, y, w, RUN_H, 4.0], "workload", |painter| {
            painter.rect(0.0, 0.0, w, RUN_H, 4.0, "next");
            painter.text(12.0, 17.5, item.state.word.as_str(), "t13 b q");
        });
    }
    let (x, h) = (RUNS + w + 8.0, 46.0);
    let d = format!("M{} {}H{}", n(EDGE + RULER_W), n(y), n(x - 2.0));
    scene.painter().path(d, "timel dash");
    scene.item(item, [x, y - 10.0, right - x, h, 4.0], "part", |painter| {
        painter.mark(item.state.mark, 0.0, 2.0, 16.0);
        painter.fitted(22.0, 14.5, right - x - 22.0, &item.state.word, "t13 b");
        for (i, line) in lines(&item.state.note, right - x, "t12", 2).into_iter().enumerate() {
            painter.text(0.0, 31.0 + i as f64 * 14.0, line, "t12 q");
        }
    });
}
