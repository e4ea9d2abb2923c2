//! The dark panels that show time: an axis with the present on it, and bars for what has run.

use super::{Look, REGION_RADIUS};
use crate::area::Area;
use crate::painter::Painter;
use crate::style::{Ink, T12, T14};

const NOW_RADIUS: f64 = 6.0;
const BAR_RADIUS: f64 = 8.0;
/// The heights from which a bar has a caption, and a large one.
const CAPTION_FROM_H: f64 = 16.0;
const LARGE_CAPTION_FROM_H: f64 = 34.0;

impl Painter {
    /// Draws a dark panel. Its text has the inks `OnTime`, `OnTimeQuiet` and
    /// `OnTimeAccent`.
    pub fn time_panel(&mut self, area: Area) {
        self.rounded(area, REGION_RADIUS.min(area.h / 4.0), "time-panel");
    }

    /// Draws a horizontal axis at `y`, lit from `left` to a dot at `now`.
    pub fn time_axis(&mut self, [left, right]: [f64; 2], now: f64, y: f64) {
        self.across(left, right, y, "time-rail");
        self.across(left, now, y, "time-past");
        self.circle(now, y, NOW_RADIUS, "time-now");
    }

    /// Draws a span of time, with the first of `captions` that fits.
    pub fn time_bar(&mut self, area: Area, captions: &[&str], look: Look) {
        self.rounded(area, BAR_RADIUS.min(area.w / 2.0), &format!("time-bar {}", look.class()));

        if area.h >= CAPTION_FROM_H {
            let size = if area.h >= LARGE_CAPTION_FROM_H { T14 } else { T12 };
            let at = (area.x + 10.0, area.center_y());
            self.first_label(at, area.w - 18.0, captions, size.bold().ink(Ink::OnTime));
        }
    }
}
