//! A file on a disk or in a container's layer.

use super::{INNER_RADIUS, Look};
use crate::area::Area;
use crate::painter::Painter;
use crate::style::{T12, T14, TextStyle};
use crate::text::{fitting_style, width_of};

/// The styles of a file's name, largest first.
pub const FILE_STYLES: [TextStyle; 2] = [T14.mono().bold(), T12.mono().bold()];

const PADDING: f64 = 7.0;
const ICON_SIZE: f64 = 17.0;
const ICON_W: f64 = 18.0;
const ICON_GAP: f64 = 6.0;

/// A file, drawn as a box with its name.
#[derive(Clone, Copy)]
pub struct File<'a> {
    pub name: &'a str,
    /// The styles that the name may have. The first one that fits is used.
    pub styles: &'a [TextStyle],
    pub has_icon: bool,
    pub is_highlighted: bool,
}

/// Returns the width of a file with an icon and its whole name.
pub fn file_width(name: &str, style: TextStyle) -> f64 {
    2.0 * PADDING + ICON_W + ICON_GAP + width_of(name, style)
}

impl Painter {
    /// Draws a file that fills an area.
    pub fn file(&mut self, area: Area, file: File<'_>) {
        if file.is_highlighted {
            self.inner_box(area, Look::Ready);
        } else {
            self.rounded(area, INNER_RADIUS, "shape-panel");
        }

        let mut text = area.inset(PADDING);
        if file.has_icon {
            self.icon((text.x + ICON_W / 2.0, area.center_y()), ICON_SIZE, "k-file");
            (_, text) = text.split_left(ICON_W, ICON_GAP);
        }

        let style = fitting_style(file.name, text.w, file.styles);
        self.name((text.x, area.center_y()), text.w, file.name, style);
    }
}
