//! Divides a figure between its diagram and its card.

use protocol::CardSpace;

use super::layout::height_for_lines;
use crate::{Area, Size};

/// The least and the most of a wide figure that the card takes, unless it takes half.
const WIDTH_SHARES: (f64, f64) = (0.28, 0.32);
/// The width that a diagram needs to have three parts side by side.
const DIAGRAM_W_MIN: f64 = 600.0;
/// The most of a narrow figure that the card takes.
const HEIGHT_SHARE_MAX: f64 = 0.5;
/// The gap around a card that is beside the diagram, as a share of the figure's height.
const MARGIN_SHARE: f64 = 0.03;
/// The gap around a card that is below the diagram.
const NARROW_MARGIN: f64 = 4.0;

/// The places of a figure's diagram and card, which never overlap.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct FigureAreas {
    /// The diagram's box. It starts at the figure's top-left corner.
    pub diagram: Area,
    /// The most that the card can take. Empty if the figure has no space for one.
    pub card: Area,
}

impl FigureAreas {
    /// Puts the card beside the diagram in a wide figure, and below it in a narrow or upright one.
    pub fn new(figure: Size, space: Option<CardSpace>) -> FigureAreas {
        let whole = Area { x: 0.0, y: 0.0, w: figure.w, h: figure.h };
        let Some(space) = space else {
            return FigureAreas { diagram: whole, card: Area::default() };
        };

        if whole.is_compact() || whole.h > whole.w {
            let h_max = whole.h * HEIGHT_SHARE_MAX;
            let h = match space {
                CardSpace::Lines(count) => height_for_lines(count) + 2.0 * NARROW_MARGIN,
                CardSpace::Half => h_max,
            };
            let (card, diagram) = whole.split_bottom(h.min(h_max).ceil(), 0.0);
            return FigureAreas { diagram, card: card.padded(NARROW_MARGIN, NARROW_MARGIN) };
        }

        let share = match space {
            CardSpace::Lines(_) => {
                (1.0 - DIAGRAM_W_MIN / whole.w).clamp(WIDTH_SHARES.0, WIDTH_SHARES.1)
            }
            CardSpace::Half => 0.5,
        };
        let (card, diagram) = whole.split_right((whole.w * share).round(), 0.0);
        // The diagram has its own margin on the side of the card.
        let margin = (whole.h * MARGIN_SHARE).round();
        FigureAreas { diagram, card: Area { w: card.w - margin, ..card.padded(0.0, margin) } }
    }

    /// Returns the size to lay the diagram out for.
    pub fn diagram_size(&self) -> Size {
        Size { w: self.diagram.w, h: self.diagram.h }
    }

    /// Returns whether the card is below the diagram. The diagram then scrolls to the stage's parts,
    /// because it would be unreadable if it shrank.
    pub fn is_stacked(&self) -> bool {
        self.card.y >= self.diagram.bottom()
    }
}
