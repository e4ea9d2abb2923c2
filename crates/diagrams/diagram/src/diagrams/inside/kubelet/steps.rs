//! The row of steps on the kubelet, with an image pull before each container.

use std::f64::consts::TAU;

use i18n::t;
use protocol::model::inside::kubelet::Progress;

use super::{Column, Drawing, STEP_CURRENT};
use crate::area::{Area, Point};
use crate::painter::{Painter, n};
use crate::scene::Scene;
use crate::shapes::{Badge, Steel};
use crate::style::{Ink, T12, T14, T15};
use crate::text::width_of;

/// From this height, there is a row above the line for what is in progress.
const WORDS_FROM_H: f64 = 62.0;
const WORDS_H: f64 = 17.0;
/// The share of the height that the steps' titles take, and its limits.
const TITLES_SHARE: f64 = 0.3;
const TITLES_H_MIN: f64 = 16.0;
const TITLES_H_MAX: f64 = 30.0;
/// The range of a step's radius. A roomy pane has a higher limit.
const RADIUS_MIN: f64 = 6.0;
const RADIUS_MAX: f64 = 12.0;
const ROOMY_RADIUS_MAX: f64 = 16.0;
/// The size of an image pull that is done or waiting, as a share of a step's.
const PULL_SCALE: f64 = 0.66;
const PULL_LABEL_W: f64 = 48.0;
const TITLE_RADIUS: f64 = 8.0;

/// A step or an image pull on the line.
struct Stop {
    x: f64,
    progress: Progress,
    is_pull: bool,
    is_current: bool,
}

/// Draws the steps in an area as high as the kubelet below its title.
pub fn draw(scene: &mut Scene, drawing: &Drawing<'_>, area: Area, columns: &[Column<'_>]) {
    let has_words = area.h >= WORDS_FROM_H;
    let (titles, above) =
        area.split_bottom((area.h * TITLES_SHARE).clamp(TITLES_H_MIN, TITLES_H_MAX), 0.0);
    let (words, line) = above.split_top(if has_words { WORDS_H } else { 0.0 }, 0.0);

    let y = line.center_y();
    let radius = (line.h / 2.0 - 3.0)
        .clamp(RADIUS_MIN, if drawing.is_roomy { ROOMY_RADIUS_MAX } else { RADIUS_MAX });

    let stops = stops(columns);
    for pair in stops.windows(2) {
        let is_reached = !matches!(pair[1].progress, Progress::Waiting | Progress::Ended);
        let class = if is_reached { "wire lane steel-passed" } else { "wire is-absent steel-idle" };
        scene.painter().line(&[(pair[0].x, y), (pair[1].x, y)], class);
    }
    for stop in &stops {
        let draw = |painter: &mut Painter| draw_stop(painter, stop, y, radius);
        if stop.is_current {
            scene.painter().at_step(STEP_CURRENT, draw)
        } else {
            draw(scene.painter())
        }
    }

    for column in columns {
        let title = Area { x: column.area.x, w: column.area.w, ..titles };
        draw_title(scene, drawing, column, title, line.y);
    }
    if has_words {
        draw_words(scene.painter(), drawing, columns, &stops, words);
    }
}

fn stops(columns: &[Column<'_>]) -> Vec<Stop> {
    let mut stops: Vec<Stop> = Vec::new();
    for Column { area, step, .. } in columns {
        let x = area.center_x();
        let is_at_pull = matches!(step.pull, Some(Progress::Working(_) | Progress::Failed));
        if let (Some(progress), Some(last)) = (step.pull, stops.last()) {
            let is_current = step.is_current && is_at_pull;
            stops.push(Stop { x: (last.x + x) / 2.0, progress, is_pull: true, is_current });
        }

        let is_current = step.is_current && !is_at_pull;
        stops.push(Stop { x, progress: step.progress, is_pull: false, is_current });
    }
    stops
}

fn draw_stop(painter: &mut Painter, stop: &Stop, y: f64, radius: f64) {
    let center = (stop.x, y);
    let small = radius * PULL_SCALE;
    match (stop.progress, stop.is_pull) {
        (Progress::Working(percent), _) => {
            draw_ring(painter, center, radius + if stop.is_pull { 2.0 } else { 0.0 }, percent);
            let icon = if stop.is_pull { "h-pull" } else { "h-clock" };
            draw_icon(painter, center, radius * 1.15, icon, "on-steel");
        }
        (Progress::Failed, _) => painter.badge(center, radius, Badge::Refused),
        (Progress::Done, true) => {
            painter.circle(stop.x, y, small, "steel-fill steel-passed");
            draw_icon(painter, center, small * 1.4, "h-pull", "on-lamp");
        }
        (Progress::Done, false) => painter.badge(center, radius, Badge::Passed),
        (Progress::Waiting, true) => {
            painter.badge(center, small, Badge::Waiting);
            draw_icon(painter, center, small * 1.1, "h-pull", "on-steel");
        }
        (Progress::Waiting, false) => painter.badge(center, radius, Badge::Waiting),
        (Progress::Ended, true) => {}
        (Progress::Ended, false) => painter.badge(center, radius, Badge::Skipped),
    }

    if stop.is_current && stop.progress == Progress::Done {
        painter.circle(stop.x, y, radius + 3.0, "steel-line steel-active");
    }
}

fn draw_icon(painter: &mut Painter, (x, y): Point, size: f64, icon: &'static str, color: &str) {
    let class = format!("line-icon {color}");
    painter.glyph_as(icon, x - size / 2.0, y - size / 2.0, (size, size), class);
}

/// Draws a ring that is filled up to a percentage, or all around if that isn't known.
fn draw_ring(painter: &mut Painter, (x, y): Point, radius: f64, percent: Option<u8>) {
    let class = format!("step-arc {}", Steel::Working.class());
    painter.circle(x, y, radius, "step-ring");
    let Some(percent) = percent.filter(|percent| *percent < 100) else {
        return painter.circle(x, y, radius, class);
    };

    // Even at 0%, a little of the arc is visible.
    let angle = TAU * f64::from(percent.max(2)) / 100.0;
    let end = format!("{} {}", n(x + radius * angle.sin()), n(y - radius * angle.cos()));
    let r = n(radius);
    let is_large = u8::from(percent > 50);
    painter.path(format!("M{} {}A{r} {r} 0 {is_large} 1 {end}", n(x), n(y - radius)), class);
}

/// Draws a step's title, as an item that reaches up to `top`.
fn draw_title(scene: &mut Scene, drawing: &Drawing<'_>, column: &Column<'_>, area: Area, top: f64) {
    let is_reached = !matches!(column.step.progress, Progress::Waiting | Progress::Ended);
    let color = if is_reached { Ink::OnSteel } else { Ink::OnSteelQuiet };
    let style = (if drawing.is_roomy { T15 } else { T12 }).bold().centered().ink(color);
    let y = area.center_y() - 2.0;

    let Some(item) = column.item else {
        let text = t!("kubelet-label-more", count = column.folded);
        return scene.painter().label((area.center_x(), y), area.w, &text, style);
    };
    let figure = Area { h: area.bottom() - 1.0 - top, y: top, ..area };
    scene.object(item, figure, TITLE_RADIUS, &mut |painter, local| {
        painter.rounded(local, TITLE_RADIUS, "hit");
        painter.label((local.center_x(), y - top), local.w, &item.label, style);
    });
}

/// Says above the line what is in progress or has failed, and marks the other image pulls.
fn draw_words(
    painter: &mut Painter,
    drawing: &Drawing<'_>,
    columns: &[Column<'_>],
    stops: &[Stop],
    row: Area,
) {
    let Some((first, last)) = columns.first().zip(columns.last()) else { return };
    let row = Area { x: first.area.x, w: last.area.right() - first.area.x, ..row };
    let y = row.center_y() - 1.0;

    let current =
        columns.iter().find(|column| column.step.is_current).and_then(|column| column.item);
    let mut taken = Area::default();
    if let Some((item, stop)) = current.zip(stops.iter().find(|stop| stop.is_current))
        && matches!(stop.progress, Progress::Working(_) | Progress::Failed)
    {
        let color = if stop.progress == Progress::Failed { Steel::Failed } else { Steel::Working };
        let size = if drawing.is_roomy { T14 } else { T12 };
        let style = size.bold().centered().ink(color.ink());

        let w = width_of(&item.state.word, style).min(row.w);
        let x = stop.x.max(row.x + w / 2.0).min(row.right() - w / 2.0);
        painter.at_step(STEP_CURRENT, |painter| painter.label((x, y), w, &item.state.word, style));
        taken = Area { x: x - w / 2.0, w, ..row };
    }

    if !drawing.is_roomy {
        return;
    }
    for stop in stops.iter().filter(|stop| stop.is_pull && stop.progress == Progress::Done) {
        let area = Area { x: stop.x - PULL_LABEL_W / 2.0, w: PULL_LABEL_W, ..row };
        if !area.overlaps(taken) {
            let style = T12.centered().ink(Ink::OnSteelQuiet);
            painter.label((stop.x, y + 3.0), area.w, t!("kubelet-label-image"), style);
        }
    }
}
