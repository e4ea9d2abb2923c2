//! The time axis of the CronJob diagram. Each run has a tick beside its region, so the axis keeps
//! the order of times but not their distances.

use i18n::t;
use protocol::Overflow;
use protocol::model::cronjob::{CronJob, Outcome};

use super::Run;
use crate::area::{Area, Point};
use crate::diagrams::job;
use crate::scene::Scene;
use crate::shapes::Look;
use crate::style::{Ink, T12, T14, TextStyle};
use crate::text::width_of;

const LABEL: TextStyle = T14.bold().centered();
/// The distance from the axis line to the panel edge that faces the regions.
const RAIL_INSET: f64 = 11.0;
const END_INSET: f64 = 14.0;
/// The size of the button that counts older Jobs.
const BUTTON_W: f64 = 66.0;
const BUTTON_H: f64 = 24.0;
/// How far a tick reaches to each side of the line.
const TICK_REACH: f64 = 4.0;
const NOW_RADIUS: f64 = 6.0;
/// With more runs than this, those that are only counted are no loss.
const RUNS_MIN: usize = 3;

/// The dark panel with the axis.
pub struct Timeline {
    panel: Area,
    is_vertical: bool,
}

impl Timeline {
    /// Takes the panel from the top or the left of an area. Returns it and the area of the regions.
    pub fn split(area: Area, is_vertical: bool) -> (Timeline, Area) {
        const VERTICAL_W: f64 = 72.0;
        const ROOMY_FROM_H: f64 = 240.0;

        // The gap is the length of the arrows to the regions.
        let (panel, body) = if is_vertical {
            area.split_left(VERTICAL_W, 14.0)
        } else if area.h >= ROOMY_FROM_H {
            area.split_top(42.0, 18.0)
        } else {
            area.split_top(36.0, 12.0)
        };
        (Timeline { panel, is_vertical }, body)
    }

    /// Draws the axis, with an arrow to each run's region. `hidden` counts the Jobs without one.
    pub fn draw(
        &self,
        scene: &mut Scene,
        cron: &CronJob,
        runs: &[(Run<'_>, Area)],
        hidden: Overflow,
    ) {
        let (start, end) = if self.is_vertical {
            (self.panel.y, self.panel.bottom() - END_INSET)
        } else {
            (self.panel.x, self.panel.right() - END_INSET)
        };
        let button_length = if self.is_vertical { BUTTON_H } else { BUTTON_W };
        let start = start + END_INSET + if hidden.hidden > 0 { button_length } else { 0.0 };

        let ticks: Vec<f64> =
            runs.iter().map(|(run, area)| self.tick(*run, *area, start)).collect();
        let now = now_position(cron, runs, &ticks, [start, end]);

        let painter = scene.painter();
        painter.time_panel(self.panel);
        painter.line(&[self.on_rail(start, 0.0), self.on_rail(end, 0.0)], "time-rail");
        painter.line(&[self.on_rail(start, 0.0), self.on_rail(now, 0.0)], "time-past");
        for ((run, area), tick) in runs.iter().zip(&ticks) {
            self.draw_tick(scene, *run, *area, *tick);
        }

        let (x, y) = self.on_rail(now, 0.0);
        scene.painter().circle(x, y, NOW_RADIUS, "time-now");

        // The word for the present appears only where it covers no run's time.
        let label = t!("shared-label-now");
        let is_clear = |((run, _), tick): (&(Run<'_>, Area), &f64)| {
            (tick - now).abs() >= self.half_length(&self.label(*run)) + self.half_length(label)
        };
        if runs.iter().zip(&ticks).all(is_clear) && now >= start + self.half_length(label) {
            let style = T12.centered().ink(Ink::OnTimeQuiet);
            scene.painter().label(self.label_at(now), 60.0, label, style);
        }

        // Old Jobs are no reason to draw everything else smaller.
        let folding = scene.folding;
        let (dx, dy) =
            if self.is_vertical { (3.0, 6.0) } else { (6.0, (self.panel.h - BUTTON_H) / 2.0) };
        scene.more([self.panel.x + dx, self.panel.y + dy, BUTTON_W, BUTTON_H], hidden);
        if runs.len() > RUNS_MIN {
            scene.folding = folding;
        }
    }

    /// Returns the position of a run's tick along the axis, whose line begins at `start`.
    fn tick(&self, run: Run<'_>, area: Area, start: f64) -> f64 {
        let center = if self.is_vertical { area.center_y() } else { area.center_x() };
        center.max(start + self.half_length(&self.label(run)))
    }

    fn draw_tick(&self, scene: &mut Scene, run: Run<'_>, area: Area, tick: f64) {
        let painter = scene.painter();
        let (line, color) = if run.is_upcoming() {
            ("time-future", Ink::OnTimeQuiet)
        } else {
            ("time-past", Ink::OnTimeAccent)
        };
        painter.line(&[self.on_rail(tick, -TICK_REACH), self.on_rail(tick, TICK_REACH)], line);
        painter.label(self.label_at(tick), f64::MAX, &self.label(run), LABEL.ink(color));

        let region = if self.is_vertical { (area.x, tick) } else { (tick, area.y) };
        let points = [self.on_rail(tick, RAIL_INSET + 1.0), region];
        match run.job().map(job::look) {
            Some(Look::Active) => painter.arrow(&points, Look::Active),
            Some(_) => painter.arrow(&points, Look::Normal),
            None => painter.wire(&points, Look::Absent),
        }
    }

    fn label(&self, run: Run<'_>) -> String {
        let time = &run.model.time;
        match run.model.outcome {
            // The narrow panel has space for a date or a time, and the date says more.
            _ if self.is_vertical => time.split(' ').next().unwrap_or(time).into(),
            Outcome::Manual(_) => format!("{time} {}", t!("cronjob-label-manual")),
            _ => time.clone(),
        }
    }

    /// Returns half of the space that a label takes along the axis.
    fn half_length(&self, label: &str) -> f64 {
        if self.is_vertical { 9.0 } else { width_of(label, LABEL) / 2.0 + 1.0 }
    }

    /// Returns the point at a position along the axis, moved by `offset` toward the regions.
    fn on_rail(&self, position: f64, offset: f64) -> Point {
        if self.is_vertical {
            (self.panel.right() - RAIL_INSET + offset, position)
        } else {
            (position, self.panel.bottom() - RAIL_INSET + offset)
        }
    }

    fn label_at(&self, position: f64) -> Point {
        if self.is_vertical {
            (self.panel.x + (self.panel.w - RAIL_INSET) / 2.0 - 2.0, position)
        } else {
            (position, self.panel.y + (self.panel.h - RAIL_INSET) / 2.0 - 1.0)
        }
    }
}

/// Returns the position of the current time: between the last past tick and the next one.
fn now_position(
    cron: &CronJob,
    runs: &[(Run<'_>, Area)],
    ticks: &[f64],
    [start, end]: [f64; 2],
) -> f64 {
    let times = || runs.iter().map(|(run, _)| run.model.at).zip(ticks.iter().copied());
    let (since, from) = times().rfind(|(at, _)| *at <= cron.now).unwrap_or((cron.created, start));
    let Some((until, to)) = times().find(|(at, _)| *at > cron.now) else { return end };

    let share = cron.now.saturating_sub(since) as f64 / until.saturating_sub(since).max(1) as f64;
    from + (to - from) * share
}
