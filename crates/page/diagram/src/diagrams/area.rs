//! The space that a layout draws in, and the "+N more" buttons for what doesn't fit there.

use std::rc::Rc;

use protocol::{Item, Kind, Listing, Model, Overflow};

use super::TOP;
use super::fitting::hide;
pub use crate::area::Area;
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::text::width_of;

/// The height of a row of "+N more" buttons, including the gap above it.
pub const MORE_H: f64 = 28.0;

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
    /// Returns the space inside the margins, less what the summary's footer needs.
    pub(super) fn of(board: &Board, size: Size) -> Area {
        let area = Area::inside_margins(size);
        let footer = Scene::footer_h(&board.answer, area.w);
        let footer = if footer > 0.0 { footer + 2.0 } else { 0.0 };
        Area { h: area.h - footer, ..area }
    }

    /// Returns the space inside the margins.
    pub(super) fn inside_margins(size: Size) -> Area {
        let margin = if size.w < 680.0 { 12.0 } else { 20.0 };
        Area { x: margin, y: TOP + 12.0, w: size.w - 2.0 * margin, h: size.h - TOP - 24.0 }
    }

    /// Ends a layout whose content reaches down to `y`: draws the footer, sets the height, and finds
    /// stand-ins for the items that are left.
    pub(super) fn finish(self, mut scene: Scene, board: &Board, y: f64) -> Scene {
        let end = scene.footer(&board.answer, [self.x, self.right()], y + 10.0);
        scene.h = end + 2.0;
        stand_in_for_hidden(&mut scene, board);
        scene
    }
}

/// Lets the nearest drawn ancestor, or else the first figure, stand in for each item that isn't drawn.
pub fn stand_in_for_hidden(scene: &mut Scene, board: &Board) {
    let first = scene.items().next().cloned();
    for item in board.items() {
        if scene.figure(&item.key).is_some() {
            continue;
        }
        let parent = |item: &&Rc<Item>| board.item(item.parent.as_deref()?);
        let mut ancestors = std::iter::successors(Some(item), parent).take(4);
        let drawn = ancestors.find_map(|item| scene.figure(&item.key)?.item.clone());
        if let Some(by) = drawn.as_ref().or(first.as_ref()) {
            scene.stand_in(&item.key, &by.key);
        }
    }
}

/// Returns the listing of a kind's objects that match a label selector.
pub fn listing(kind: &str, namespace: &str, selector: &str) -> Listing {
    let (kind, namespace, selector) = (kind.into(), namespace.into(), selector.into());
    Listing { kind, namespace, selector, filter: String::new() }
}

/// Returns the worker's count of the objects of a kind that it didn't send. With a `parent`, only
/// that item's are counted.
pub fn unsent(board: &Board, parent: Option<&str>, listing: Listing) -> Overflow {
    let mut all = Overflow { listing, ..Overflow::default() };
    for more in board.children(parent, Kind::More) {
        if let Model::Overflow(more) = &more.item.model
            && more.listing.kind == all.listing.kind
        {
            all.hidden += more.hidden;
            all.failing += more.failing;
        }
    }
    all
}

/// Adds the `items` that the scene doesn't draw to the count of `unsent` objects.
pub fn left_out(
    scene: &Scene,
    items: &mut dyn Iterator<Item = &Rc<Item>>,
    mut unsent: Overflow,
) -> Overflow {
    for item in items.filter(|item| scene.figure(&item.key).is_none()) {
        hide(&mut unsent, item);
    }
    unsent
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
    board.children(parent, kind).map(|seat| &seat.item)
}

/// Draws a "+N more" button below `y` for each count that isn't 0, each after its label. Returns
/// the bottom y.
pub fn more_row(scene: &mut Scene, area: Area, y: f64, counts: &[(&str, Overflow)]) -> f64 {
    let shown = counts.iter().filter(|(_, count)| count.hidden > 0);
    let (each, mut x) = (area.w / shown.clone().count().max(1) as f64, area.x);
    for (label, count) in shown {
        let label_w = if label.is_empty() { 0.0 } else { width_of(label, "t12") + 6.0 };
        let w = (each - label_w - 8.0).min(if count.failing > 0 { 190.0 } else { 96.0 });
        if !label.is_empty() {
            scene.painter().text(x, y + 20.0, *label, "t12 q");
        }
        scene.more([x + label_w, y + 4.0, w, MORE_H - 4.0], count.clone());
        x += label_w + w + 8.0;
    }
    if x > area.x { y + MORE_H } else { y }
}
