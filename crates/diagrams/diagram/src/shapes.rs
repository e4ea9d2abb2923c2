//! The shapes that all diagrams are built from. Each has fixed corners and stretches in the middle.

mod boxes;
mod cards;
mod controls;
mod labels;
mod pods;
mod steel;
mod time;
mod wires;

use protocol::StatusIcon;

pub use boxes::{Look, PANEL_RADIUS, REGION_RADIUS};
pub use cards::Card;
pub use controls::{ASKED, CONTROL_H, ChipFill, Control, KNOB_RADIUS, Knob, small_button_width};
pub use labels::Heading;
pub use pods::{PillStyle, is_muted, is_system, pill_width, pod_status, short_status};
pub use steel::{Badge, Steel};

use crate::marks::mark_name;
use crate::painter::{Painter, n};

/// The size of a chip, the status dot that stands for a Pod when there is no space for its name.
pub const CHIP: (f64, f64) = (14.0, 14.0);

impl Painter {
    /// Draws a status icon.
    pub fn mark(&mut self, mark: StatusIcon, x: f64, y: f64, size: f64) {
        if mark != StatusIcon::Plain {
            self.glyph(format!("m-{}", mark_name(mark)), x, y, size);
        }
    }

    /// Draws a cross, which marks a broken connection.
    pub fn cross(&mut self, x: f64, y: f64, size: f64) {
        let (left, right, top, bottom) = (n(x - size), n(x + size), n(y - size), n(y + size));
        self.path(format!("M{left} {top}L{right} {bottom}M{right} {top}L{left} {bottom}"), "lost");
    }
}
