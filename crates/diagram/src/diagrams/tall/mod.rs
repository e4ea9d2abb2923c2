//! Layouts for a narrow canvas, such as a phone or the space beside an open panel. They show the
//! same content as the wide layouts, stacked vertically.

pub mod config;
pub mod namespace;
pub mod node_resources;
pub mod pod;
pub mod rbac;

use protocol::Answer;

use super::TOP;
use crate::scene::Scene;
use crate::text::{lines, width_of};

/// The left and right margin.
pub const EDGE: f64 = 12.0;
/// The y where a diagram starts.
const START: f64 = TOP + 8.0;

/// Draws the summary's explanation below a diagram. Returns the next free y.
fn why(scene: &mut Scene, answer: &Answer, w: f64, y: f64) -> f64 {
    if answer.why.is_empty() {
        return y;
    }
    let wrapped = lines(&answer.why, w - 2.0 * EDGE, "t13", 3);
    let count = wrapped.len() as f64;
    for (i, line) in wrapped.into_iter().enumerate() {
        scene.painter().text(EDGE, y + 14.0 + i as f64 * 18.0, line, "t13");
    }
    y + 8.0 + count * 18.0
}

/// Draws the summary's buttons from the left, wrapping as needed. Returns the bottom y.
pub fn acts(scene: &mut Scene, answer: &Answer, w: f64, y: f64) -> f64 {
    const ROW: f64 = 36.0;
    let (mut x, mut row) = (EDGE, 0.0);
    for help in &answer.help {
        let button_w = (width_of(&help.label, "t13 b") + 28.0).min(w - 2.0 * EDGE);
        if x > EDGE && x + button_w > w - EDGE {
            (x, row) = (EDGE, row + 1.0);
        }
        scene.act(x, y + 4.0 + row * ROW, button_w, &help.label, &help.line);
        x += button_w + 8.0;
    }
    if answer.help.is_empty() { y + 4.0 } else { y + (row + 1.0) * ROW + 4.0 }
}
