//! The lines and arrows between objects.

use super::Look;
use crate::area::Point;
use crate::painter::{Painter, n};

/// The length of an arrowhead: on an ordinary arrow, on a thick one and on a thin one.
pub const HEAD: f64 = 10.0;
pub const BOLD_HEAD: f64 = 15.0;
pub const THIN_HEAD: f64 = 8.0;
/// How far an arrowhead reaches to each side, as a share of its length.
const HEAD_SPREAD: f64 = 0.6;
const FAILURE_RADIUS: f64 = 10.0;
const CROSS_SIZE: f64 = 14.0;

impl Painter {
    /// Draws a line through the points, with its right angles rounded.
    pub fn wire(&mut self, points: &[Point], look: Look) {
        self.line(points, format!("wire {}", look.class()));
    }

    /// Draws a wire with an arrowhead at its last point.
    pub fn arrow(&mut self, points: &[Point], look: Look) {
        self.pointed(points, HEAD, look.class());
    }

    /// Draws a thin, dashed arrow that means "configures".
    pub fn config_arrow(&mut self, points: &[Point], look: Look) {
        self.pointed(points, THIN_HEAD, &format!("config {}", look.class()));
    }

    /// Draws a short, thick arrow that means "is replaced by".
    pub fn bold_arrow(&mut self, from: Point, to: Point, look: Look) {
        self.pointed(&[from, to], BOLD_HEAD, &format!("bold {}", look.class()));
    }

    /// Draws a round cross where a request fails.
    pub fn failure(&mut self, (x, y): Point) {
        self.circle(x, y, FAILURE_RADIUS, "fill-failed");
        self.glyph_as(
            "h-remove",
            x - CROSS_SIZE / 2.0,
            y - CROSS_SIZE / 2.0,
            (CROSS_SIZE, CROSS_SIZE),
            "line-icon on-fill",
        );
    }

    /// Draws a wire with these classes, and an arrowhead `head` long.
    pub fn pointed(&mut self, points: &[Point], head: f64, class: &str) {
        let [.., (from_x, from_y), (x, y)] = *points else { return };
        let length = (x - from_x).hypot(y - from_y).max(0.1);
        let head = head.min(length);
        let (dx, dy) = ((x - from_x) / length * head, (y - from_y) / length * head);

        // The line ends at the base of the arrowhead, so that the tip stays sharp.
        let base_x = x - dx;
        let base_y = y - dy;
        let mut line = points.to_vec();
        line[points.len() - 1] = (base_x, base_y);
        self.line(&line, format!("wire {class}"));

        let corner = |side: f64| format!("{} {}", n(base_x - dy * side), n(base_y + dx * side));
        let triangle =
            format!("M{} {}L{}L{}z", n(x), n(y), corner(HEAD_SPREAD), corner(-HEAD_SPREAD));
        self.path(triangle, format!("wire-head {class}"));
    }
}
