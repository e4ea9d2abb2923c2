//! Counts the objects that aren't drawn, and draws the "+N more" buttons for them.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, Listing, Model, Overflow};

use super::severity;
use crate::area::Area;
use crate::board::Board;
use crate::scene::Scene;
use crate::style::T12;
use crate::text::width_of;

/// The height of a row of "+N more" buttons, including the gap above it.
pub const MORE_H: f64 = 28.0;
/// The gap after a button.
const GAP: f64 = 8.0;
const GAP_ABOVE: f64 = 4.0;
/// The width of a button apart from its text.
const BUTTON_MARGINS: f64 = 16.0;
/// The gap between a button and the label before it, and that label's baseline.
const LABEL_GAP: f64 = 6.0;
const LABEL_BASELINE: f64 = 20.0;

/// Returns the listing of a kind's objects that match a label selector.
pub fn listing(kind: &str, namespace: &str, selector: &str) -> Listing {
    Listing {
        kind: kind.into(),
        namespace: namespace.into(),
        selector: selector.into(),
        filter: String::new(),
    }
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

/// Returns the counts that the worker sent as the item `key`, with a listing of all objects of a
/// kind that contain `filter`.
pub fn counted_by(board: &Board, key: &str, kind: &str, filter: &str) -> Overflow {
    let listing = Listing { kind: kind.into(), filter: filter.into(), ..Listing::default() };
    match board.item(key).map(|item| &item.model) {
        Some(Model::Overflow(overflow)) => Overflow { listing, ..*overflow },
        _ => Overflow { listing, ..Overflow::default() },
    }
}

/// Counts an item that isn't drawn.
pub fn hide(overflow: &mut Overflow, item: &Item) {
    // A Pod without a status has been deleted, or is the outline of a lesson's goal.
    if item.kind == Kind::Pod && item.state.mark == protocol::StatusIcon::Plain {
        return;
    }
    overflow.hidden += 1;
    overflow.failing += u32::from(severity(item) > 0);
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

/// Returns the entry for a kind, adding it if needed.
pub fn count_of<'a>(all: &'a mut Vec<Overflow>, kind: &str, namespace: &str) -> &'a mut Overflow {
    let at = all.iter().position(|omission| omission.listing.kind == kind).unwrap_or_else(|| {
        let listing =
            Listing { kind: kind.into(), namespace: namespace.into(), ..Listing::default() };
        all.push(Overflow { listing, ..Overflow::default() });
        all.len() - 1
    });
    &mut all[at]
}

/// Returns the width of a "+N more" button with its full label.
pub fn more_w(&Overflow { hidden, failing, .. }: &Overflow) -> f64 {
    let label = match failing {
        0 => t!("drawing-overflow", hidden),
        _ => t!("drawing-overflow-failing", hidden, failing),
    };
    (width_of(&label, T12.bold()) + BUTTON_MARGINS).ceil()
}

/// Draws a "+N more" button below `y` for each count that isn't 0, each after its label. They share
/// one row. Returns the bottom y.
pub fn more_row(scene: &mut Scene, area: Area, y: f64, counts: &[(&str, Overflow)]) -> f64 {
    let shown = counts.iter().filter(|(_, count)| count.hidden > 0);
    let each = area.w / shown.clone().count().max(1) as f64;

    let mut x = area.x;
    for (label, count) in shown {
        let label_w = label_w(label);
        let w = (each - label_w - GAP).min(more_w(count));
        if !label.is_empty() {
            scene.painter().text(x, y + LABEL_BASELINE, *label, T12.quiet());
        }
        scene.more([x + label_w, y + GAP_ABOVE, w, MORE_H - GAP_ABOVE], count.clone());
        x += label_w + w + GAP;
    }
    if x > area.x { y + MORE_H } else { y }
}

/// Like [`more_row`], with the kinds as labels and in as many rows as they need.
pub fn more_rows(scene: &mut Scene, all: Vec<Overflow>, [left, right]: [f64; 2], y: f64) -> f64 {
    // Starting at the right end makes the first count open a row.
    let mut x = right;
    let mut bottom = y;
    for count in all.into_iter().filter(|count| count.hidden > 0) {
        let label = plural(&count.listing.kind);
        let w = label_w(&label) + more_w(&count);
        if x + w > right {
            x = left;
            bottom += MORE_H;
        }

        let rest = Area { x, y: bottom - MORE_H, w: right - x + GAP, h: MORE_H };
        more_row(scene, rest, rest.y, &[(&label, count)]);
        x += w + GAP;
    }
    bottom
}

fn plural(kind: &str) -> String {
    match kind {
        "PersistentVolumeClaim" => "PVCs".to_owned(),
        "Ingress" => "Ingresses".to_owned(),
        kind if kind.ends_with("Policy") => format!("{}ies", kind.trim_end_matches('y')),
        kind => format!("{kind}s"),
    }
}

fn label_w(label: &str) -> f64 {
    if label.is_empty() { 0.0 } else { width_of(label, T12) + LABEL_GAP }
}
