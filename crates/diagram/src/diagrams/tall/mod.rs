//! Diagrams where the room is narrow and high, as on a phone or beside an open panel: the same things in the same words,
//! but what stands side by side on a wide stage stands one below the other here.

pub mod autoscaler;
pub mod config;
pub mod cronjob;
pub mod daemonset;
pub mod deployment;
pub mod ingress;
pub mod job;
pub mod namespace;
pub mod node_resources;
pub mod pod;
pub mod rbac;
pub mod service;
pub mod statefulset;
pub mod storage;

use protocol::Answer;

use super::TOP;
use crate::scene::Scene;
use crate::text::{lines, width_of};

/// The margin at the sides.
pub const EDGE: f64 = 12.0;
/// Where a diagram begins.
const START: f64 = TOP + 8.0;

/// What else there is to say of the cause, below a diagram; returns where the next thing begins.
fn why(scene: &mut Scene, answer: &Answer, w: f64, y: f64) -> f64 {
    if answer.why.is_empty() {
        return y;
    }
    let told = lines(&answer.why, w - 2.0 * EDGE, "t13", 3);
    let count = told.len() as f64;
    for (i, line) in told.into_iter().enumerate() {
        scene.pen().text(EDGE, y + 14.0 + i as f64 * 18.0, line, "t13");
    }
    y + 8.0 + count * 18.0
}

/// The buttons of an answer's help, from the left in as many rows as they need; returns where the drawing ends.
pub fn acts(scene: &mut Scene, answer: &Answer, w: f64, y: f64) -> f64 {
    const ROW: f64 = 36.0;
    let (mut x, mut row) = (EDGE, 0.0);
    for help in &answer.help {
        let own = (width_of(&help.label, "t13 b") + 28.0).min(w - 2.0 * EDGE);
        if x > EDGE && x + own > w - EDGE {
            (x, row) = (EDGE, row + 1.0);
        }
        scene.act(x, y + 4.0 + row * ROW, own, &help.label, &help.line);
        x += own + 8.0;
    }
    if answer.help.is_empty() { y + 4.0 } else { y + (row + 1.0) * ROW + 4.0 }
}
