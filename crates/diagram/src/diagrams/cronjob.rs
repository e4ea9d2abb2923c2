//! Lays out the CronJob diagram: a timeline with an arrow for each Job and a stop bar for each
//! skipped run.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::axis::Axis;
use super::{MARGIN, TOP};
use crate::board::Board;
use crate::marks::mark_name;
use crate::scene::{Scene, Size};
use crate::text::{fit, lines};

/// The maximum extra height that the diagram uses on a tall canvas.
const EXTRA_HEIGHT_MAX: f64 = 110.0;

/// The y of the timeline, the height of a Job arrow, and the y of the footer.
#[derive(Clone, Copy)]
struct Rows {
    ruler: f64,
    job: f64,
    foot: f64,
}

impl Rows {
    fn of(height: f64) -> Rows {
        let extra = (height - TOP - 408.0).clamp(0.0, EXTRA_HEIGHT_MAX).floor();
        let job = 92.0 + (extra * 0.5).floor();
        Rows { ruler: TOP + 116.0 + job + (extra * 0.2).floor(), job, foot: TOP + 382.0 + extra }
    }
}

/// Lays out the CronJob diagram for a wide canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(cron) = board.root(Kind::CronJob).map(|seat| seat.item.clone()) else { return scene };
    let w = size.w - 2.0 * MARGIN;
    let fact = |name: &str| super::fact(&cron, name);
    scene.item(&cron, [MARGIN, TOP + 10.0, w, 34.0, 4.0], "workload", |painter| {
        painter.rect(0.0, 0.0, w, 34.0, 4.0, "hit");
        painter.glyph("k-cronjob", 0.0, 4.0, 26.0);
        let name = format!("CronJob {}", fit(&cron.label, w * 0.3, "t15 b"));
        let words =
            [(name.as_str(), "t15 b"), (fact("schedule"), "t15 mono"), (fact("summary"), "t13 q")];
        painter.words(36.0, 23.0, 12.0, &words);
    });
    let Some(axis) = Axis::of(&cron, MARGIN + 24.0, size.w - MARGIN - 24.0) else { return scene };
    let rows = Rows::of(size.h);
    let painter = scene.painter();
    painter.rect(MARGIN, rows.ruler, w, 44.0, 4.0, "times");
    for at in axis.ticks(16.0) {
        painter.down(axis.x(at), rows.ruler, rows.ruler + 8.0, "timel hair");
    }
    for at in axis.ticks(96.0) {
        let x = axis.x(at);
        painter.down(x, rows.ruler, rows.ruler + 18.0, "timel");
        painter.text(x, rows.ruler + 35.0, clock(at), "t13 time b m");
    }
    for seat in board.children(Some(&cron.key), Kind::Cell) {
        scheduled_time(&mut scene, &axis, &seat.item, rows);
    }
    let jobs: Vec<&Rc<Item>> =
        board.children(Some(&cron.key), Kind::Job).map(|seat| &seat.item).collect();
    let many = jobs.len() > 12;
    let mut ends = f64::MIN;
    let mut in_order = jobs.clone();
    base::sort::by_key(&mut in_order, |item| item.spans.first().map_or(0, |span| span.from));
    for item in in_order {
        ends = job(&mut scene, &axis, item, (rows, many, ends));
    }
    let words = cron.spans.get(1).map_or(t!("shared-label-now"), |span| span.word.as_str());
    axis.now(scene.painter(), rows.ruler - rows.job - 40.0, rows.ruler + 68.0, words);
    scene.painter().text(MARGIN, rows.foot, fact("history"), "t13 q");
    scene.help(&board.answer, size.w - MARGIN, rows.foot + 10.0);
    scene.h = rows.foot + 28.0;
    scene
}

/// Formats microseconds since the start as a time of day. The cluster starts at midnight.
pub fn clock(at: f64) -> String {
    let seconds = (at / 1e6).round() as u64 % 86_400;
    match seconds % 60 {
        0 => format!("{:02}:{:02}", seconds / 3_600, seconds / 60 % 60),
        rest => format!("{:02}:{:02}:{rest:02}", seconds / 3_600, seconds / 60 % 60),
    }
}

/// Draws a Job as an arrow that spans its run time, with a minimum width. Returns the x of its
/// right end.
fn job(
    scene: &mut Scene,
    axis: &Axis,
    item: &Rc<Item>,
    (rows, many, before): (Rows, bool, f64),
) -> f64 {
    let Some(span) = item.spans.first() else { return before };
    let (from, to) = axis.ends(span);
    let w = if many { 14.0 } else { (to - from).max(64.0) };
    // Raise a Job that overlaps the previous one.
    let lift = if from < before && !many { 26.0 } else { 0.0 };
    let h = rows.job;
    let y = rows.ruler - 28.0 - h - lift;
    scene.painter().down(from, y + h, rows.ruler, "timel");
    scene.item(item, [from, y, w, h, 4.0], "workload", |painter| {
        let class = match span.mark {
            StatusIcon::Failed => "bads",
            StatusIcon::Creating => "next",
            _ => "donesoft",
        };
        let (neck, mid) = ((w - 14.0).max(1.0), h / 2.0);
        painter.path(format!("M0 0H{neck:.1}L{w:.1} {mid:.1}L{neck:.1} {h:.1}H0Z"), class);
        if !many {
            painter.glyph(format!("m-{}", mark_name(span.mark)), 9.0, 14.0, 18.0);
            painter.fitted(9.0, h - 16.0, w - 12.0, &span.word, "t13 b");
        }
    });
    from + w
}

/// Draws a scheduled time that has no Job: the next run, or a delayed or skipped run with its
/// reason.
fn scheduled_time(scene: &mut Scene, axis: &Axis, item: &Rc<Item>, rows: Rows) {
    let Some(span) = item.spans.first() else { return };
    let (x, ruler, h) = (axis.x(span.from as f64), rows.ruler, rows.job);
    if item.state.mark == StatusIcon::Plain {
        let y = ruler - 28.0 - h;
        scene.painter().down(x, y + h, ruler, "timel dash");
        return scene.item(item, [x, y, 64.0, h, 4.0], "workload", |painter| {
            painter.path(format!("M0 0H50L64 {:.1}L50 {h:.1}H0Z", h / 2.0), "next");
            painter.text(9.0, h - 16.0, item.state.word.as_str(), "t13 b q");
        });
    }
    let w: f64 = 170.0;
    let left = (x - w / 2.0).clamp(MARGIN, axis.to.1 - w + 24.0);
    scene.painter().down(x, ruler - 18.0, ruler, "timel dash");
    scene.painter().across(x - 12.0, x + 12.0, ruler - 20.0, "stopbar");
    scene.painter().down(x, ruler + 44.0, ruler + 68.0, "timel dash");
    scene.item(item, [left, ruler + 72.0, w, 72.0, 4.0], "part", |painter| {
        let cx = x - left;
        painter.mark(item.state.mark, cx - 11.0, 0.0, 22.0);
        let half = (cx.min(w - cx) * 2.0).max(60.0);
        painter.text(cx, 42.0, fit(&item.state.word, half, "t15 b"), "t15 b m");
        for (i, line) in lines(&item.state.note, half, "t12", 2).into_iter().enumerate() {
            painter.text(cx, 60.0 + i as f64 * 15.0, line, "t12 q m");
        }
    });
}
