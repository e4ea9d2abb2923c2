//! Lays out the Pod timeline: a name for each lane beside a time panel, which shows either a
//! termination ([`end`]) or a chain of [`steps`].

mod end;
mod requests;
mod steps;

use std::rc::Rc;

use protocol::model::pod::Window;
use protocol::{Item, Kind, Model, StatusIcon};

use super::axis::{Axis, MICROS_PER_SECOND};
use crate::area::{Area, Point};
use crate::board::Board;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::shapes::{Card, Look, PillStyle};
use crate::style::{Ink, T12, T14, TextStyle};
use crate::text::width_of;

/// The height of the axis at the top of the panel.
const AXIS_H: f64 = 32.0;
/// The space below the last lane.
const BOTTOM_H: f64 = 4.0;
/// The names' share of the width, and its limits.
const NAMES_W_SHARE: f64 = 0.27;
const NAMES_W_MIN: f64 = 131.0;
const NAMES_W_MAX: f64 = 196.0;
/// The space between the ends of the axis and the panel's edges.
const AXIS_INSET: f64 = 18.0;
const TICK_PITCH_MIN: f64 = 56.0;
/// The minimum distance between lanes.
const PITCH_MIN: f64 = 20.5;
/// The radius of a point event.
const DOT: f64 = 5.5;
const BAR_H_MIN: f64 = 17.0;
const BAR_H_MAX: f64 = 38.0;
const BAR_W_MIN: f64 = 3.0;
const NAME_H_MAX: f64 = 52.0;
const NAME_RADIUS: f64 = 8.0;
/// From this width, a lane's Pod has its knob.
const KNOB_FROM_W: f64 = 170.0;
/// A cause that is closer than this to its effect gets a straight arrow.
const NEAR: f64 = 3.0 * DOT;

/// The geometry of the lanes.
#[derive(Clone, Copy)]
struct Lanes {
    /// The column of the names.
    names: Area,
    /// The dark panel.
    panel: Area,
    axis: Axis,
    /// The distance between lanes.
    pitch: f64,
}

/// Lays out the Pod timeline.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let kinds = [Kind::Service, Kind::Pod, Kind::Object];
    let Some(head) = kinds.into_iter().find_map(|kind| board.root(kind)) else { return scene };
    let Model::Timeline(timeline) = &head.item.model else { return scene };

    let area = Area::of(board, size);
    let bottom = match board.children(Some(&head.item.key), Kind::Cell).next() {
        Some(_) => steps::draw(&mut scene, board, &head.item, timeline.window, area),
        None => end::draw(&mut scene, board, &head.item, timeline, area),
    };
    area.finish(scene, board, bottom)
}

impl Lanes {
    /// Divides an area into `count` lanes, and draws the panel with its axis.
    fn draw(painter: &mut Painter, area: Area, count: usize, window: Window) -> Lanes {
        let area = area.at_least(AXIS_H + count as f64 * PITCH_MIN + BOTTOM_H);
        let (names, panel) =
            area.split_left((area.w * NAMES_W_SHARE).clamp(NAMES_W_MIN, NAMES_W_MAX), 8.0);
        let pitch = (area.h - AXIS_H - BOTTOM_H) / count as f64;

        let from = (window.from as f64, panel.x + AXIS_INSET);
        let to = (window.to.max(window.from + 1) as f64, panel.right() - AXIS_INSET);
        let axis = Axis { from, to, now: window.now as f64 };

        painter.time_panel(panel);
        let axis_y = panel.y + AXIS_H - 6.0;
        if window.now < window.to {
            painter.time_axis([from.1, to.1], axis.x(axis.now), axis_y);
        } else {
            // The present is off the axis, so it has no dot.
            painter.across(from.1, to.1, axis_y, "time-past");
        }

        let style = T12.centered().ink(Ink::OnTimeAccent);
        for (at, after) in axis.steps(TICK_PITCH_MIN) {
            let label = format!("{} s", after / MICROS_PER_SECOND);
            painter.label((axis.x(at), panel.y + 13.0), TICK_PITCH_MIN, &label, style);
        }
        Lanes { names, panel, axis, pitch }
    }

    /// Returns the y of a lane's center.
    fn y(&self, lane: usize) -> f64 {
        self.panel.y + AXIS_H + (lane as f64 + 0.5) * self.pitch
    }

    fn left(&self) -> f64 {
        self.axis.from.1
    }

    fn right(&self) -> f64 {
        self.axis.to.1
    }

    fn bar_h(&self) -> f64 {
        (self.pitch - 8.0).clamp(BAR_H_MIN, BAR_H_MAX)
    }

    /// Returns the area of a bar in a lane. Even a very short one is visible.
    fn bar(&self, lane: usize, (from, to): (f64, f64)) -> Area {
        let h = self.bar_h();
        Area { x: from, y: self.y(lane) - h / 2.0, w: (to - from).max(BAR_W_MIN), h }
    }

    /// Shades a period across all lanes.
    fn shade(&self, painter: &mut Painter, (from, to): (f64, f64), look: Look) {
        let lanes = self.panel.below(self.panel.y + AXIS_H - 4.0);
        let area = Area { x: from, w: to - from, h: lanes.h - 1.0, ..lanes };
        painter.rounded(area, 0.0, &format!("time-shade {}", look.class()));
    }

    /// Returns the style of the text beside an event.
    fn text_style(&self) -> TextStyle {
        let is_roomy = self.pitch >= 30.0 && self.panel.w >= 400.0;
        let size = if is_roomy { T14 } else { T12 };
        size.ink(Ink::OnTime)
    }

    /// Draws the first of `texts` that fits between `left` and `right`, starting at `left`. Returns
    /// where it ends.
    fn caption(
        &self,
        painter: &mut Painter,
        (left, y): Point,
        right: f64,
        texts: &[&str],
    ) -> Option<f64> {
        let style = self.text_style();
        let text = texts
            .iter()
            .find(|text| painter.label_if_fits((left, y), right - left, text, style))?;
        Some(left + width_of(text, style))
    }

    fn name_area(&self, lane: usize) -> Area {
        let h = (self.pitch - 2.5).min(NAME_H_MAX);
        Area { y: self.y(lane) - h / 2.0, h, ..self.names }
    }

    /// Draws a lane's item at its left end: a Pod as a pill, and any other as a panel.
    fn draw_item(&self, scene: &mut Scene, lane: usize, item: &Rc<Item>, card: Card<'_>) {
        let area = self.name_area(lane);
        if item.kind == Kind::Pod {
            let detail = Some(item.state.note.as_str()).filter(|note| !note.is_empty());
            let look = (item.state.mark == StatusIcon::Plain).then_some(Look::Absent);
            let is_background = area.w < KNOB_FROM_W;
            return scene.pod(
                item,
                area,
                PillStyle { look, detail, is_background, ..PillStyle::default() },
            );
        }
        scene.object(item, area, NAME_RADIUS, &mut |painter, area| {
            draw_name(painter, area, card, Look::Normal)
        });
    }
}

fn draw_name(painter: &mut Painter, area: Area, card: Card<'_>, look: Look) {
    painter.raised(area, NAME_RADIUS, look);
    painter.card_contents(area.inset(9.0).centered(area.w, 42.0), card);
}

/// Returns a caption and its part before the colon.
fn forms(caption: &str) -> [&str; 2] {
    [caption, caption.split(':').next().unwrap_or_default()]
}
