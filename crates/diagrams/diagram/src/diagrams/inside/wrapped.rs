//! Breaks names such as `replicaset-controller` or `ClusterRoleBinding` into lines, instead of
//! cutting them.

use crate::area::Area;
use crate::painter::Painter;
use crate::style::{Anchor, TextStyle};
use crate::text::{ROUNDING, break_lines, fit};

/// The space between two lines.
const LEADING: f64 = 3.5;

/// A line of text with its style.
pub type Line = (String, TextStyle);

/// Breaks a text into at most `lines_max` lines, and shortens those that are still too wide.
pub fn wrap(text: &str, width: f64, style: TextStyle, lines_max: usize) -> Vec<Line> {
    let lines = break_lines(text, width, style, lines_max);
    lines.iter().map(|line| (fit(line.trim_end(), width + ROUNDING, style), style)).collect()
}

/// Returns the height of some lines.
pub fn height_of(lines: &[Line]) -> f64 {
    lines.iter().map(|(_, style)| pitch(*style)).sum()
}

/// Draws lines in the vertical middle of an area. Centered lines are centered in it.
pub fn draw_lines(painter: &mut Painter, area: Area, lines: &[Line]) {
    let mut y = area.center_y() - height_of(lines) / 2.0;
    for (text, style) in lines {
        let is_centered = style.anchored_at() == Anchor::Center;
        let x = if is_centered { area.center_x() } else { area.x };
        painter.label((x, y + pitch(*style) / 2.0), area.w, text, *style);
        y += pitch(*style);
    }
}

fn pitch(style: TextStyle) -> f64 {
    style.size() + LEADING
}
