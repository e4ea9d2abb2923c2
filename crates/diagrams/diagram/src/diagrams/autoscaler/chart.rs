//! The chart of an HPA's current and needed replicas over the last minutes, with its limits and its
//! stabilization window.

use std::rc::Rc;

use i18n::t;
use protocol::model::autoscaler::{Autoscaler, Series};
use protocol::{Item, Kind};

use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::{children, model};
use crate::diagrams::axis::{Axis, MICROS_PER_SECOND};
use crate::painter::{Painter, n};
use crate::scene::Scene;
use crate::style::{Ink, T12, T13, TextStyle};
use crate::text::width_of;

/// The space around the plot: for the legend, the replica counts and the times.
const LEGEND_H: f64 = 32.0;
const COUNTS_W: f64 = 54.0;
const TIMES_H: f64 = 28.0;
const RIGHT_MARGIN: f64 = 22.0;
/// The lowest replica count at the top edge.
const TOP_MIN: u32 = 4;
const PEAK_RADIUS: f64 = 6.0;
/// The least distance between two counts, and between two times.
const COUNT_PITCH_MIN: f64 = 14.0;
const TIME_PITCH_MIN: f64 = 76.0;
const WINDOW_LABEL_H: f64 = 18.0;
const QUIET: TextStyle = T12.ink(Ink::OnTimeQuiet);
const TIME: TextStyle = T12.centered().ink(Ink::OnTimeAccent);

/// Maps times and replica counts to the plot.
struct Chart<'a> {
    hpa: &'a Autoscaler,
    plot: Area,
    axis: Axis,
    /// The replica count at the top edge.
    top: u32,
}

/// Draws the chart as a time panel that fills an area.
pub fn draw(scene: &mut Scene, board: &Board, item: &Item, hpa: &Autoscaler, area: Area) {
    scene.painter().time_panel(area);
    if hpa.to <= hpa.from {
        return;
    }

    let (legend, rest) = area.split_top(LEGEND_H, 4.0);
    let plot = Area {
        x: rest.x + COUNTS_W,
        w: rest.w - COUNTS_W - RIGHT_MARGIN,
        h: rest.h - TIMES_H,
        ..rest
    };
    let from = (hpa.from as f64, plot.x);
    let to = (hpa.to as f64, plot.right());
    let axis = Axis { from, to, now: hpa.now as f64 };

    let lines = children(board, Some(&item.key), Kind::Cell);
    let lines: Vec<(&Rc<Item>, Series)> = lines.map(|line| (line, model!(line, Series))).collect();
    let counts = lines.iter().flat_map(|(_, series)| &series.steps).map(|step| step.replicas);

    // The scale grows by doubling, so that it rarely changes.
    let top = counts.fold(hpa.current, u32::max).saturating_add(1).next_power_of_two().max(TOP_MIN);
    // The limit is shown unless it would flatten the lines.
    let top = if hpa.max <= 2 * top { top.max(hpa.max) } else { top };

    let chart = Chart { hpa, plot, axis, top };
    chart.draw_window(scene.painter());
    chart.draw_counts(scene.painter());
    chart.draw_times(scene.painter());
    draw_legend(scene.painter(), legend.inset(14.0));

    // The current replicas go on top.
    for (line, series) in lines.iter().rev() {
        scene.object(line, plot, 0.0, &mut |painter, _| chart.draw_line(painter, series));
    }
    if let Some(peak) = &hpa.peak {
        scene.painter().circle(
            axis.x(peak.at as f64),
            chart.y(peak.replicas),
            PEAK_RADIUS,
            "time-now",
        );
    }
}

fn draw_legend(painter: &mut Painter, area: Area) {
    const SAMPLE_W: f64 = 20.0;
    const WORD_X: f64 = SAMPLE_W + 7.0;
    /// The width of an entry apart from its word, with the gap after it.
    const ENTRY_W: f64 = WORD_X + 18.0;

    let entries =
        [("time-curve", t!("hpa-label-running")), ("time-curve needed", t!("hpa-label-needed"))];
    let y = area.center_y() + 2.0;
    let mut x = area.x;
    for (class, word) in entries {
        painter.across(x, x + SAMPLE_W, y, class);
        painter.label(
            (x + WORD_X, y),
            area.right() - x - WORD_X,
            word,
            T13.bold().ink(Ink::OnTime),
        );
        x += width_of(word, T13.bold()) + ENTRY_W;
    }
}

impl Chart<'_> {
    fn y(&self, replicas: u32) -> f64 {
        self.plot.bottom() - f64::from(replicas) / f64::from(self.top) * self.plot.h
    }

    /// Shades the stabilization window, and names it at the bottom.
    fn draw_window(&self, painter: &mut Painter) {
        let seconds = self.hpa.window_secs;
        let now = self.axis.x(self.axis.now);
        let from = self.axis.x(self.axis.now - f64::from(seconds) * MICROS_PER_SECOND);
        let window = Area { x: from, w: now - from, ..self.plot };
        painter.rounded(window, 0.0, "time-shade");

        // The lines are never below the minimum, so the label goes there if it can.
        let is_below = self.plot.bottom() - self.y(self.hpa.min) >= WINDOW_LABEL_H;
        let y = if is_below { window.bottom() - 10.0 } else { window.y + 9.0 };
        painter.label_if_fits((window.center_x(), y), window.w - 4.0, t!("hpa-label-window"), TIME);
    }

    /// Draws the lines of the limits and of the current count, each with its number if it has
    /// space.
    fn draw_counts(&self, painter: &mut Painter) {
        let Autoscaler { min, max, current, .. } = *self.hpa;
        let marks = [(min, "min "), (max, "max "), (current, ""), (self.top, ""), (0, "")];

        let mut taken: Vec<f64> = Vec::new();
        for (count, prefix) in marks.into_iter().filter(|(count, _)| *count <= self.top) {
            let y = self.y(count);
            if taken.iter().any(|other| (other - y).abs() < COUNT_PITCH_MIN) {
                continue;
            }

            taken.push(y);
            if !prefix.is_empty() {
                painter.across(self.plot.x, self.plot.right(), y, "time-limit");
            }
            let text = format!("{prefix}{count}");
            painter.label((self.plot.x - 7.0, y), COUNTS_W - 8.0, &text, QUIET.right());
        }
    }

    fn draw_times(&self, painter: &mut Painter) {
        let now = self.axis.x(self.axis.now);
        let y = self.plot.bottom() + TIMES_H / 2.0 + 2.0;
        painter.time_axis([self.plot.x, self.plot.right()], now, self.plot.bottom());
        painter.label((now, y), 44.0, t!("shared-label-now"), TIME.bold());

        for (at, ago) in self.axis.ago(TIME_PITCH_MIN) {
            let x = self.axis.x(at);
            let seconds = (ago / MICROS_PER_SECOND) as u64;
            let text = match seconds % 60 {
                0 => t!("hpa-label-minutes-ago", count = seconds / 60),
                _ => t!("hpa-label-seconds-ago", count = seconds),
            };
            painter.label((x, y), TIME_PITCH_MIN, &text, TIME);
        }
    }

    /// Draws a series as steps, relative to the plot.
    fn draw_line(&self, painter: &mut Painter, series: &Series) {
        let ends = series.steps.iter().skip(1).map(|next| next.at).chain([self.hpa.now]);
        let x = |at: u64| n(self.axis.x(at as f64) - self.plot.x);

        let mut path = String::new();
        for (step, end) in series.steps.iter().zip(ends).filter(|(_, end)| *end > self.hpa.from) {
            let command = if path.is_empty() { 'M' } else { 'L' };
            let y = n(self.y(step.replicas) - self.plot.y);
            path.push_str(&format!("{command}{} {y}H{}", x(step.at), x(end)));
        }
        painter.path(path, if series.recommended { "time-curve needed" } else { "time-curve" });
    }
}
