//! The shapes that all diagrams are built from. Each has fixed corners and stretches in the middle.

mod boxes;
mod cards;
mod controls;
mod files;
mod labels;
mod pods;
mod steel;
mod time;
mod wires;

use protocol::StatusIcon;

pub use boxes::{INNER_RADIUS, Look, PANEL_RADIUS, REGION_RADIUS};
pub use cards::Card;
pub use controls::{
    ASKED, CONTROL_H, ChipFill, Control, KNOB_RADIUS, Knob, small_button_width, usual_button_width,
};
pub use files::{FILE_STYLES, File, file_width};
pub use labels::Heading;
pub use pods::{
    PillStyle, STATUS_PILL_H, is_muted, is_system, pill_width, pod_status, short_status,
};
pub use steel::{Badge, COMPONENT_RADIUS, STEEL_HEAD, Steel};
pub use wires::{BOLD_HEAD, HEAD, THIN_HEAD};

use crate::marks::mark_name;
use crate::painter::{Painter, n};

/// The usual size of the status dot that stands for a Pod when there is no space for its name.
pub const DOT_SIZE: f64 = 14.0;
/// The number of `version-N` classes in `shapes.css`.
pub const VERSION_COLORS: i64 = 4;
/// The width and height of a chip, which is the symbol of such a dot.
pub const CHIP: (f64, f64) = (DOT_SIZE, DOT_SIZE);

impl Painter {
    /// Draws a status icon.
    pub fn mark(&mut self, mark: StatusIcon, x: f64, y: f64, size: f64) {
        if mark != StatusIcon::Plain {
            self.glyph(format!("m-{}", mark_name(mark)), x, y, size);
        }
    }

    /// Draws a cross, which marks a broken connection.
    pub fn cross(&mut self, x: f64, y: f64, size: f64) {
        let [left, right] = [x - size, x + size].map(n);
        let [top, bottom] = [y - size, y + size].map(n);
        self.path(format!("M{left} {top}L{right} {bottom}M{right} {top}L{left} {bottom}"), "lost");
    }
}
