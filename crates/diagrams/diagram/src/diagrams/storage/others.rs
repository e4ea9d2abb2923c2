//! The row below the Storage diagram: the other claims and volumes, and the StorageClasses.

use std::cmp::Reverse;
use std::rc::Rc;

use i18n::t;
use protocol::model::storage::Chain;
use protocol::{Item, Kind, Overflow, StatusIcon};

use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::children;
use crate::diagrams::overflow::{hide, listing, more_w, unsent};
use crate::diagrams::severity;
use crate::marks::glyph_of;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::Look;
use crate::style::{T12, TextStyle};
use crate::text::width_of;

/// The height of the row.
pub const ROW_H: f64 = 28.0;

const GAP: f64 = 6.0;
const CHIP_W_MAX: f64 = 260.0;
/// The width of a chip apart from its name and its status.
const CHIP_FRAME_W: f64 = 44.0;
const CHIP_RADIUS: f64 = 8.0;
const ICON: f64 = 16.0;
/// The most of a chip's text width that its status takes from the name.
const STATUS_SHARE_MAX: f64 = 0.7;
const BUTTON_H: f64 = 24.0;
const NAME: TextStyle = T12.bold();
/// The kinds in the row, with their names in the API.
const KINDS: [(Kind, &str); 3] = [
    (Kind::Claim, "PersistentVolumeClaim"),
    (Kind::Volume, "PersistentVolume"),
    (Kind::StorageClass, "StorageClass"),
];

/// The objects that aren't shown large.
pub struct Others<'a> {
    items: Vec<&'a Rc<Item>>,
    /// The objects of each of [`KINDS`] that have no chip.
    counts: [Overflow; 3],
    /// Whether the only other object is the StorageClass that the claim's card names.
    is_named_already: bool,
}

impl<'a> Others<'a> {
    pub fn of(board: &'a Board, chain: &Chain) -> Others<'a> {
        let is_large =
            |item: &Item| [&chain.claim, &chain.volume].contains(&&Some(item.key.clone()));
        // The claims come last, so that a new one moves nothing.
        let all = KINDS.iter().rev().flat_map(|(kind, _)| children(board, None, *kind));
        let items: Vec<_> = all.filter(|item| !is_large(item)).collect();

        let counts = KINDS.map(|(_, name)| unsent(board, None, listing(name, "", "")));
        let is_named_already = counts.iter().all(|count| count.hidden == 0)
            && items.iter().all(|item| item.kind == Kind::StorageClass && item.name == chain.class);
        Others { items, counts, is_named_already }
    }

    pub fn has_row(&self) -> bool {
        !self.is_named_already
    }

    /// Draws a chip for each object that fits, and counts the others. Those with a problem stay.
    pub fn draw(mut self, scene: &mut Scene, row: Area) {
        if !self.has_row() {
            return;
        }

        let mut by_need = self.items.clone();
        base::sort::by_key(&mut by_need, |item| Reverse(need(item)));
        let mut chips_w: f64 = self.items.iter().map(|item| chip_w(item) + GAP).sum();
        while chips_w + self.counts_w() > row.w + GAP
            && let Some(item) = by_need.pop()
        {
            chips_w -= chip_w(item) + GAP;
            let at = KINDS.iter().position(|(kind, _)| *kind == item.kind).unwrap_or_default();
            hide(&mut self.counts[at], item);
        }

        let mut rest = row;
        for item in self.items.iter().filter(|item| by_need.contains(item)) {
            let chip;
            (chip, rest) = rest.split_left(chip_w(item), GAP);
            scene.object(item, chip, CHIP_RADIUS, &mut |painter, local| {
                draw_chip(painter, local, item)
            });
        }
        self.draw_counts(scene, rest);
    }

    /// Returns the counts that aren't 0, each with its label.
    fn labeled_counts(&self) -> impl Iterator<Item = (&str, &Overflow)> {
        let labels = ["PVCs", "PVs", t!("storage-label-classes")];
        labels.into_iter().zip(&self.counts).filter(|(_, count)| count.hidden > 0)
    }

    fn counts_w(&self) -> f64 {
        self.labeled_counts().map(|(label, count)| label_w(label) + more_w(count) + GAP).sum()
    }

    /// Draws the counts at the right end. If they don't fit, the buttons keep only their numbers.
    fn draw_counts(&self, scene: &mut Scene, area: Area) {
        let buttons_w: f64 = self.labeled_counts().map(|(_, count)| more_w(count)).sum();
        let excess = (self.counts_w() - GAP - area.w).max(0.0);
        let mut x = area.right() - self.counts_w() + GAP + excess;

        for (label, count) in self.labeled_counts() {
            let w = more_w(count) * (1.0 - excess / buttons_w);
            scene.painter().label((x + 4.0, area.center_y()), label_w(label), label, T12.quiet());
            let button = Area { x: x + label_w(label), w, ..area.centered(area.w, BUTTON_H) };
            scene.count_context(button, count.clone());
            x = button.right() + GAP;
        }
    }
}

/// Rates how much an object needs a chip. A claim without a status is the outline of a lesson's
/// goal.
fn need(item: &Item) -> u8 {
    let is_goal = item.kind == Kind::Claim && item.state.mark == StatusIcon::Plain;
    if is_goal { u8::MAX } else { severity(item) }
}

fn label_w(label: &str) -> f64 {
    width_of(label, T12) + 10.0
}

/// Returns the text after a chip's name: the status, or the kind of a StorageClass.
fn caption(item: &Item) -> &str {
    if item.kind == Kind::StorageClass { "StorageClass" } else { &item.state.word }
}

fn chip_w(item: &Item) -> f64 {
    (CHIP_FRAME_W + width_of(&item.label, NAME) + width_of(caption(item), T12)).min(CHIP_W_MAX)
}

fn draw_chip(painter: &mut Painter, area: Area, item: &Item) {
    let look = Look::of_problem(item.state.mark);
    painter.raised(area, CHIP_RADIUS, look);

    let y = area.center_y();
    let (icon, text) = area.inset(8.0).split_left(ICON, 5.0);
    painter.icon((icon.center_x(), y), ICON, glyph_of(item.kind));

    let (status, name) =
        text.split_right(width_of(caption(item), T12).min(text.w * STATUS_SHARE_MAX), 6.0);
    painter.name((name.x, y), name.w, &item.label, NAME);
    painter.label((status.x, y), status.w, caption(item), T12.ink(look.ink()));
}
