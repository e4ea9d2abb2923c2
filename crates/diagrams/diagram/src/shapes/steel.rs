//! The shapes inside an opened component, which is dark in every theme.
//!
//! Text on it takes `text-on-steel`, `text-on-steel-quiet` or [`Steel::ink`]. Text on a light
//! fill takes `text-on-lamp`. Objects are ordinary panels and Pods.

use super::PANEL_RADIUS;
use super::wires::{BOLD_HEAD, HEAD};
use crate::area::{Area, Point};
use crate::painter::{Painter, n};
use crate::style::{Ink, T12, T14};

/// The corner radius of an opened component.
pub const COMPONENT_RADIUS: f64 = 13.0;
/// From this height, the title of a frame has larger text.
const LARGE_TITLE_FROM_H: f64 = 26.0;
const FRAME_PADDING: f64 = 8.0;
/// The size of a badge's icon, as a multiple of its radius.
const BADGE_ICON_SCALE: f64 = 1.4;
/// The length of a small arrowhead inside a component.
pub const STEEL_HEAD: f64 = 9.0;

/// A color that is legible on a component.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Steel {
    /// Gray: what this decision didn't use.
    Idle,
    /// Lilac: the way of this decision.
    Active,
    /// Green: passed.
    Passed,
    /// Orange: refused or failed.
    Failed,
    /// Blue: in progress.
    Working,
}

/// The result of a stage, a filter or a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Badge {
    /// A green tick.
    Passed,
    /// An orange cross.
    Refused,
    /// A gray dash: there was nothing to do.
    Skipped,
    /// A dashed ring: not reached.
    Waiting,
}

impl Steel {
    /// Returns the class that sets the color of a wire, or of a shape with the class `steel-fill`
    /// or `steel-line`.
    pub fn class(self) -> &'static str {
        match self {
            Steel::Idle => "steel-idle",
            Steel::Active => "steel-active",
            Steel::Passed => "steel-passed",
            Steel::Failed => "steel-failed",
            Steel::Working => "steel-working",
        }
    }

    /// Returns the matching color for text.
    pub fn ink(self) -> Ink {
        match self {
            Steel::Idle => Ink::OnSteelQuiet,
            Steel::Active => Ink::SteelActive,
            Steel::Passed => Ink::SteelPassed,
            Steel::Failed => Ink::SteelFailed,
            Steel::Working => Ink::SteelWorking,
        }
    }
}

impl Painter {
    /// Draws the body of a component. A stopped one is a dashed orange outline, and text on that
    /// takes the ordinary classes.
    pub fn component_body(&mut self, area: Area, is_running: bool) {
        self.rounded(area, COMPONENT_RADIUS, if is_running { "machine" } else { "machine off" });
    }

    /// Draws a darker section of a component.
    pub fn steel_well(&mut self, area: Area) {
        self.rounded(area, PANEL_RADIUS - 2.0, "steel-well");
    }

    /// Draws a raised part of a component. An active one is lilac.
    pub fn steel_part(&mut self, area: Area, is_active: bool) {
        let class = if is_active { "steel-fill steel-active" } else { "steel-part" };
        self.rounded(area, PANEL_RADIUS - 1.0, class);
    }

    /// Draws a wire on a component. The way of the decision is thicker.
    pub fn steel_wire(&mut self, points: &[Point], color: Steel) {
        let weight = if color == Steel::Idle { "" } else { "bold" };
        self.line(points, format!("wire {weight} {}", color.class()));
    }

    /// Draws a wire on a component, with an arrowhead.
    pub fn steel_arrow(&mut self, points: &[Point], color: Steel) {
        let (head, weight) = if color == Steel::Idle { (HEAD, "") } else { (BOLD_HEAD, "bold") };
        self.pointed(points, head, &format!("{weight} {}", color.class()));
    }

    /// Draws a round badge.
    pub fn badge(&mut self, (x, y): Point, radius: f64, badge: Badge) {
        let (class, icon) = match badge {
            Badge::Passed => ("steel-fill steel-passed", "h-on"),
            Badge::Refused => ("steel-fill steel-failed", "h-remove"),
            Badge::Skipped => ("steel-fill steel-idle", "h-minus"),
            Badge::Waiting => return self.circle(x, y, radius - 1.0, "steel-waiting"),
        };
        self.circle(x, y, radius, class);

        let size = radius * BADGE_ICON_SCALE;
        self.glyph_as(icon, x - size / 2.0, y - size / 2.0, (size, size), "line-icon on-lamp");
    }

    /// Draws a neighboring component as a frame with a dark title, such as the API server around
    /// the objects that it holds. Returns the area inside.
    pub fn titled_frame(&mut self, area: Area, title: &str, title_h: f64) -> Area {
        let radius = COMPONENT_RADIUS - 1.0;
        self.rounded(area, radius, "steel-frame");

        let corner = format!("a{radius} {radius} 0 0 1 {radius}");
        let side = n(title_h - radius);
        let across = n(area.w - 2.0 * radius);
        let start = format!("M{} {}", n(area.x), n(area.y + title_h));
        self.path(
            format!("{start}v-{side}{corner} -{radius}h{across}{corner} {radius}v{side}z"),
            "machine",
        );

        let size = if title_h >= LARGE_TITLE_FROM_H { T14 } else { T12 };
        let style = size.bold().ink(Ink::OnSteel);
        self.label((area.x + 12.0, area.y + title_h / 2.0), area.w - 20.0, title, style);
        area.below(area.y + title_h).padded(FRAME_PADDING, FRAME_PADDING)
    }
}
