//! The space that a layout draws in, and the items that it draws there.

use std::rc::Rc;

use protocol::{Item, Kind};

use super::{TOP, namespace_caption};
pub use crate::area::Area;
use crate::board::Board;
use crate::scene::{Scene, Size};

/// From this width of the pane, the side margins are wider.
const WIDE_MARGIN_FROM_W: f64 = 680.0;
const WIDE_MARGIN: f64 = 20.0;
const MARGIN: f64 = 12.0;
/// The space above and below the summary's footer.
const FOOTER_GAP: f64 = 10.0;
const FOOTER_MARGIN: f64 = 2.0;
/// The most levels of items inside each other.
const NESTING_MAX: usize = 4;

/// Returns a copy of an item's model of one variant, or the default if it has another.
macro_rules! model {
    ($item:expr, $variant:ident) => {
        match &$item.model {
            protocol::Model::$variant(model) => model.clone(),
            _ => Default::default(),
        }
    };
}
pub(super) use model;

impl Area {
    /// Returns the space inside the margins, less what the namespace's caption and the summary's
    /// footer need.
    pub(super) fn of(board: &Board, size: Size) -> Area {
        let area = Area::below_caption(board, size);
        let footer = Scene::footer_h(&board.answer, area.w);
        let footer = if footer > 0.0 { footer + FOOTER_MARGIN } else { 0.0 };
        Area { h: area.h - footer, ..area }
    }

    /// Returns the space inside the margins, less what the namespace's caption needs.
    pub(super) fn below_caption(board: &Board, size: Size) -> Area {
        let area = Area::inside_margins(size);
        area.below(area.y + namespace_caption::height(board))
    }

    /// Returns the space inside the margins.
    pub(super) fn inside_margins(size: Size) -> Area {
        let margin = if size.w < WIDE_MARGIN_FROM_W { MARGIN } else { WIDE_MARGIN };
        Area {
            x: margin,
            y: TOP + MARGIN,
            w: size.w - 2.0 * margin,
            h: size.h - TOP - 2.0 * MARGIN,
        }
    }

    /// Ends a layout whose content reaches down to `y`: draws the footer, sets the height, and
    /// finds stand-ins for the items that are left.
    pub(super) fn finish(self, mut scene: Scene, board: &Board, y: f64) -> Scene {
        let end = scene.footer(&board.answer, [self.x, self.right()], y + FOOTER_GAP);
        scene.h = end + FOOTER_MARGIN;
        stand_in_for_hidden(&mut scene, board);
        scene
    }
}

/// Lets the nearest drawn ancestor, or else the first figure, stand in for each item that isn't
/// drawn.
pub fn stand_in_for_hidden(scene: &mut Scene, board: &Board) {
    let first = scene.items().next().cloned();
    for item in board.items() {
        if scene.figure(&item.key).is_some() {
            continue;
        }
        let parent = |item: &&Rc<Item>| board.item(item.parent.as_deref()?);
        let mut ancestors = std::iter::successors(Some(item), parent).take(NESTING_MAX);
        let drawn = ancestors.find_map(|item| scene.figure(&item.key)?.item.clone());
        if let Some(by) = drawn.as_ref().or(first.as_ref()) {
            scene.stand_in(&item.key, &by.key);
        }
    }
}

/// Returns all items of a kind.
pub fn of_kind(board: &Board, kind: Kind) -> impl Iterator<Item = &Rc<Item>> {
    board.items().filter(move |item| item.kind == kind)
}

/// Returns a parent's children of a kind, in slot order.
pub fn children<'a>(
    board: &'a Board,
    parent: Option<&str>,
    kind: Kind,
) -> impl Iterator<Item = &'a Rc<Item>> {
    board.children(parent, kind).map(|slot| &slot.item)
}
