//! Breaks names such as `replicaset-controller` or `ClusterRoleBinding` into lines, instead of cutting them.

use crate::area::Area;
use crate::painter::Painter;
use crate::style::{Anchor, TextStyle};
use crate::text::{fit, width_of};

/// A line of text with its style.
pub type Line = (String, TextStyle);

/// Breaks a text into at most `lines_max` lines: between words, or else between the parts of a name.
pub fn wrap(text: &str, width: f64, style: TextStyle, lines_max: usize) -> Vec<Line> {
    let fits = |text: &str| width_of(text.trim_end(), style) <= width + 0.01;
    let words = text.split_inclusive(' ');
    let pieces = words.flat_map(|word| if fits(word) { vec![word] } else { parts_of(word) });

    let mut lines: Vec<String> = Vec::new();
    for piece in pieces {
        let is_last = lines.len() >= lines_max;
        match lines.last_mut() {
            Some(line) if is_last || fits(&format!("{line}{piece}")) => line.push_str(piece),
            _ => lines.push(piece.into()),
        }
    }
    lines.iter().map(|line| (fit(line.trim_end(), width + 0.01, style), style)).collect()
}

/// Splits a name after its punctuation and before its capitals.
fn parts_of(name: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut start = 0;
    for (before, (index, next)) in name.chars().zip(name.char_indices().skip(1)) {
        let follows_punctuation = "-/:.".contains(before) && next != '…' && next != ' ';
        if follows_punctuation || (before.is_lowercase() && next.is_uppercase()) {
            parts.push(&name[start..index]);
            start = index;
        }
    }
    parts.push(&name[start..]);
    parts
}

/// Returns the height of some lines.
pub fn height_of(lines: &[Line]) -> f64 {
    lines.iter().map(|(_, class)| pitch(*class)).sum()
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
    style.size() + 3.5
}
