//! Chooses how much a diagram is enlarged, so that it fills its pane from a phone to a projector.
//!
//! A layout stretches to any size, and its smallest text is 12 pixels. So a diagram is never
//! shrunk, and a large pane enlarges it unless that would fold objects into dots or counts.

use std::ops::RangeInclusive;

use protocol::View;

use crate::area::Area;
use crate::batch::BATCH_FROM;
use crate::board::Board;
use crate::diagrams::TOP;
use crate::scene::{Folding, Scene, Size};

/// The smallest space that an enlarged layout gets.
const LAYOUT_MIN: Size = Size { w: 900.0, h: 372.0 };
/// The same for a pane that is a column, which has height to make up for the width.
const COLUMN_LAYOUT_MIN: Size = Size { w: 750.0, h: 520.0 };
/// The same for a scene's stage, whose text then keeps its size beside a card.
const STAGE_LAYOUT_MIN: Size = Size { w: 800.0, h: 372.0 };
/// The same for one of two diagrams, which may shrink to this share of its largest scale.
const HALF_LAYOUT_MIN: Size = Size { w: 450.0, h: 214.0 };
const HALF_SCALE_SHARE_MIN: f64 = 0.7;
/// The height below which some diagrams leave out objects or results on a phone.
const COMPLETE_NARROW_H: f64 = 436.0;
const SCALE_MAX: f64 = 3.0;
/// A scale is a multiple of one such step.
const STEPS_PER_UNIT: f64 = 20.0;
/// The scale at which the smallest text is 16 pixels, for reading from a distance.
pub const PROJECTED_SCALE: f64 = 4.0 / 3.0;

/// Returns the largest scale for a pane, rounded down to a step so that it rarely changes.
pub fn scale_for(pane: Size) -> f64 {
    scale_within(pane, LAYOUT_MIN).max(scale_within(pane, COLUMN_LAYOUT_MIN))
}

fn scale_within(pane: Size, layout_min: Size) -> f64 {
    let fitting = (pane.w / layout_min.w).min(pane.h / layout_min.h);
    ((fitting * STEPS_PER_UNIT).floor() / STEPS_PER_UNIT).clamp(1.0, SCALE_MAX)
}

/// Lays out a diagram for a pane at one scale.
pub fn at_scale(pane: Size, scale: f64, layout: &dyn Fn(Size) -> Scene) -> Scene {
    layout(Size { w: pane.w / scale, h: pane.h / scale + TOP })
}

/// Lays out a diagram as large as possible without losing detail. Returns the scene and its scale.
pub fn fill(
    board: &Board,
    pane: Size,
    scale_min: f64,
    layout: &dyn Fn(Size) -> Scene,
) -> (Scene, f64) {
    fill_between(board, pane, scale_min..=scale_for(pane), layout)
}

/// Returns the size to lay out a stage's diagram for. Above a phone's card, most diagrams become more
/// compact. Those that would leave something out keep their height, and scroll to the stage's parts.
pub fn stage_size(view: View, pane: Size) -> Size {
    let needs_height = matches!(
        view,
        View::Pod | View::Namespace | View::NetworkPolicies | View::ApiServer | View::Kubelet
    );
    let is_narrow = Area { w: pane.w, ..Area::default() }.is_narrow();
    if needs_height && is_narrow { Size { h: pane.h.max(COMPLETE_NARROW_H), ..pane } } else { pane }
}

/// Like [`fill`], for a stage of a scene. An audience can't scroll, so a diagram that doesn't fit
/// at the projected scale isn't enlarged.
pub fn fill_stage(board: &Board, pane: Size, layout: &dyn Fn(Size) -> Scene) -> (Scene, f64) {
    let projected = if board.is_half {
        fill_half(board, pane, layout)
    } else {
        let largest = scale_for(pane).max(scale_within(pane, STAGE_LAYOUT_MIN));
        fill_between(board, pane, largest.min(PROJECTED_SCALE)..=largest, layout)
    };
    match projected {
        (scene, scale) if scale <= 1.0 || scene.fits(pane, scale) => (scene, scale),
        _ => (at_scale(pane, 1.0, layout), 1.0),
    }
}

/// Like [`fill`], for one of two diagrams that stand side by side. Half a screen has to be as
/// readable as a whole one, so the layout may get much less space.
pub fn fill_half(board: &Board, pane: Size, layout: &dyn Fn(Size) -> Scene) -> (Scene, f64) {
    let largest = scale_within(pane, HALF_LAYOUT_MIN);
    fill_between(board, pane, (largest * HALF_SCALE_SHARE_MIN).max(1.0)..=largest, layout)
}

fn fill_between(
    board: &Board,
    pane: Size,
    scales: RangeInclusive<f64>,
    layout: &dyn Fn(Size) -> Scene,
) -> (Scene, f64) {
    let (scale_min, largest) = scales.into_inner();
    // A crowded diagram needs all the space, and is costly to lay out several times.
    if board.len() >= BATCH_FROM || largest < scale_min + 1.0 / STEPS_PER_UNIT {
        return (at_scale(pane, scale_min, layout), scale_min);
    }

    let candidate = |scale: f64| (at_scale(pane, scale, layout), scale);
    let loss = |(scene, scale): &(Scene, f64)| (!scene.fits(pane, *scale), scene.folding);
    let mut best = candidate(largest);
    for scale in [(largest + scale_min) / 2.0, scale_min] {
        if loss(&best) == (false, Folding::None) {
            break;
        }

        // If the diagram scrolls at every scale, the smallest shows the most.
        let smaller = candidate(scale);
        let (best_scrolls, best_folding) = loss(&best);
        if loss(&smaller) < loss(&best) || best_scrolls || best_folding == Folding::Counts {
            best = smaller;
        }
    }
    best
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks the scale of a diagram that folds in less than `needed_w` pixels of width.
    fn check(pane: (f64, f64), needed_w: f64, want: f64) {
        let layout = |size: Size| {
            let mut scene = Scene::default();
            scene.folding = if size.w < needed_w { Folding::Dots } else { Folding::None };
            scene
        };
        let (_, scale) = fill(&Board::default(), Size { w: pane.0, h: pane.1 }, 1.0, &layout);
        assert_eq!(scale, want);
    }

    #[test]
    fn a_larger_pane_enlarges_the_diagram() {
        check((390.0, 520.0), 0.0, 1.0);
        check((764.0, 468.0), 0.0, 1.0);
        check((870.0, 790.0), 0.0, 1.15);
        check((1202.0, 474.0), 0.0, 1.25);
        check((1800.0, 800.0), 0.0, 2.0);
    }

    #[test]
    fn enlarging_never_folds_objects() {
        check((1800.0, 800.0), 1100.0, 1.5);
        check((1800.0, 800.0), 1700.0, 1.0);
    }

    #[test]
    fn dots_that_no_scale_avoids_are_drawn_large() {
        check((1800.0, 800.0), 5000.0, 2.0);
    }
}
