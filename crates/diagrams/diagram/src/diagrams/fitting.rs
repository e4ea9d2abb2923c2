//! Fits a list of items into the available space: chooses a grid, and decides which items get a
//! position.

use std::rc::Rc;

use protocol::{Item, Kind, Model};

use super::severity;
use crate::area::Area;
use crate::board::Board;
use crate::shapes::is_system;

/// Items by position. `None` is a free position.
pub type Slots<'a> = Vec<Option<&'a Rc<Item>>>;

/// Returns a parent's children by kind and then by slot.
pub fn slots<'a>(board: &'a Board, parent: Option<&str>, kinds: &[Kind]) -> Slots<'a> {
    let mut all = Vec::new();
    for kind in kinds {
        let first = all.len();
        all.resize(first + board.capacity(parent, *kind), None);
        for slot in board.children(parent, *kind) {
            all[first + slot.slot] = Some(&slot.item);
        }
    }
    all
}

/// Returns how much an item deserves a position: problems most, system objects least.
pub fn priority(item: &Item) -> u8 {
    let interest = match &item.model {
        _ if is_system(item) => 0,
        Model::Backend(backend) if backend.has_left || backend.is_closed => 2,
        _ => 1,
    };
    // Any problem outweighs every level of interest.
    3 * severity(item) + interest
}

/// Moves items into the `first` positions if those are free or hold an item of lower priority. All
/// other items stay where they are. The subject has the highest priority.
pub fn promote(slots: &mut Slots<'_>, first: usize, priority: &dyn Fn(&Item) -> u8) {
    if slots.len() <= first {
        return;
    }

    let mut ranks: Vec<_> =
        slots.iter().map(|slot| slot.map(|item| (item.is_subject, priority(item)))).collect();
    for from in first..slots.len() {
        let lowest = (0..first).min_by_key(|at| ranks[*at]);
        if let Some(to) = lowest.filter(|to| ranks[*to] < ranks[from]) {
            slots.swap(from, to);
            ranks.swap(from, to);
        }
    }
}

/// Shortens `slots` to `most` positions, and returns the items of lowest priority that this drops.
pub fn cut<'a>(
    slots: &mut Slots<'a>,
    most: usize,
    priority: &dyn Fn(&Item) -> u8,
) -> Vec<&'a Rc<Item>> {
    promote(slots, most, priority);
    slots.split_off(most.min(slots.len())).into_iter().flatten().collect()
}

/// The requirements for a grid of equal tiles.
#[derive(Clone, Copy)]
pub struct TileSpec {
    /// The minimum width and height of a tile.
    pub least: (f64, f64),
    /// The preferred ratio of width to height.
    pub aspect: f64,
    /// The gap between tiles.
    pub gap: f64,
    /// The number of tiles that get a position even if the diagram then has to scroll.
    pub always: usize,
}

/// A grid of equal tiles.
#[derive(Clone, Copy)]
pub struct Tiles {
    /// The number of columns.
    pub cols: usize,
    /// The number of rows.
    pub rows: usize,
    /// The width of a tile.
    pub w: f64,
    /// The height of a tile.
    pub h: f64,
    /// The gap between tiles.
    pub gap: f64,
}

impl TileSpec {
    /// Divides an area into `count` tiles, row by row, unless they would be too small. Tiles that
    /// would be larger than `most` are centered instead.
    pub fn areas(self, count: usize, area: Area, most: (f64, f64)) -> Option<Vec<Area>> {
        let mut tiles = self.fit(count, (area.w, area.h));
        if tiles.positions() < count || tiles.w + 1.0 < self.least.0 || tiles.height() > area.h {
            return None;
        }

        let share = |length: f64, parts: usize| (length + self.gap) / parts as f64 - self.gap;
        tiles.w = share(area.w, tiles.cols).min(most.0);
        tiles.h = share(area.h, tiles.rows).min(most.1);
        let all =
            area.centered(tiles.cols as f64 * (tiles.w + self.gap) - self.gap, tiles.height());

        let boxes = (0..count).map(|position| tiles.at(position, (all.x, all.y)));
        Some(boxes.map(|[x, y, w, h]| Area { x, y, w, h }).collect())
    }

    /// Returns the grid that fills an area with `count` tiles, or with as many as fit.
    pub fn fit(self, count: usize, (w, h): (f64, f64)) -> Tiles {
        /// How much the share of empty positions counts against a deviation from the aspect ratio.
        const EMPTY_WEIGHT: f64 = 3.0;

        let TileSpec { least: (w_min, h_min), aspect, gap, always } = self;
        let count = count.max(1);
        let fitting = |space: f64, each: f64| (((space + gap) / (each + gap)) as usize).max(1);
        let cols_max = fitting(w, w_min);
        let rows_max = fitting(h, h_min).max(count.min(always).div_ceil(cols_max));

        let with_cols = |cols: usize| {
            let rows = count.div_ceil(cols).min(rows_max);
            let share = |space: f64, parts: usize| ((space + gap) / parts as f64 - gap).floor();
            Tiles { cols, rows, w: share(w, cols), h: share(h, rows).max(h_min), gap }
        };
        let cost = |tiles: &Tiles| {
            let ratio = tiles.w / tiles.h / aspect;
            ratio.max(1.0 / ratio)
                + EMPTY_WEIGHT * (tiles.positions() - count) as f64 / count as f64
        };

        let holding_all = (1..=cols_max).map(with_cols).filter(|tiles| tiles.positions() >= count);
        holding_all
            .min_by(|a, b| cost(a).total_cmp(&cost(b)))
            .unwrap_or_else(|| with_cols(cols_max))
    }
}

impl Tiles {
    /// Returns the number of positions.
    pub fn positions(&self) -> usize {
        self.cols * self.rows
    }

    /// Returns the box of a position in a grid whose top-left corner is at `(x, y)`.
    pub fn at(&self, position: usize, (x, y): (f64, f64)) -> [f64; 4] {
        let col = (position % self.cols) as f64;
        let row = (position / self.cols) as f64;
        [x + col * (self.w + self.gap), y + row * (self.h + self.gap), self.w, self.h]
    }

    /// Returns the box of a position in a grid that starts at the top-left corner of `grid`.
    pub fn area(&self, position: usize, grid: Area) -> Area {
        let [x, y, w, h] = self.at(position, (grid.x, grid.y));
        Area { x, y, w, h }
    }

    /// Returns the total height.
    pub fn height(&self) -> f64 {
        self.rows as f64 * (self.h + self.gap) - self.gap
    }
}
