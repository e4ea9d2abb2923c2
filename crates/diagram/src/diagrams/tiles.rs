//! Arranges objects in the available space: as tiles with names while those fit, then as status
//! dots, and beyond that not at all. Objects with problems keep their tiles.

use std::rc::Rc;

use protocol::{Item, Kind};

use super::area::{Area, MORE_H};
use crate::board::Board;

/// The distance between adjacent dots.
const DOT_PITCH: f64 = 20.0;

/// The size of the tiles in a grid.
#[derive(Clone, Copy, Debug)]
pub struct Tile {
    /// The minimum width. Tiles grow up to `w_max` to fill a row.
    pub w: f64,
    pub w_max: f64,
    pub h: f64,
    pub gap: f64,
}

/// The positions of a list of objects, each with its index in that list.
#[derive(Debug, Default)]
pub struct Arrangement {
    /// The objects that get a tile.
    pub tiles: Vec<(usize, Area)>,
    /// The objects that get a dot, with its top-left corner.
    pub dots: Vec<(usize, (f64, f64))>,
    /// The y below the last row.
    pub bottom: f64,
}

impl Tile {
    pub const fn new(w: f64, h: f64, gap: f64) -> Tile {
        Tile { w, w_max: 1.5 * w, h, gap }
    }

    /// Returns the index of the first size at which `count` tiles fit, or else of the last.
    pub fn level(sizes: &[Tile], area: Area, count: usize) -> usize {
        let fits = |tile: &Tile| tile.columns(area) * tile.rows(area.h) >= count;
        sizes.iter().position(fits).unwrap_or(sizes.len() - 1)
    }

    pub fn columns(self, area: Area) -> usize {
        (((area.w + self.gap + 0.01) / (self.w + self.gap)) as usize).max(1)
    }

    /// Returns the number of rows that fit in a height.
    pub fn rows(self, h: f64) -> usize {
        ((h + self.gap) / (self.h + self.gap)) as usize
    }

    /// Returns the tile at a position, counted row by row.
    pub fn at(self, area: Area, position: usize) -> Area {
        let columns = self.columns(area);
        let w = ((area.w + self.gap) / columns as f64 - self.gap).min(self.w_max);
        let x = area.x + (position % columns) as f64 * (w + self.gap);
        Area { x, y: area.y + (position / columns) as f64 * (self.h + self.gap), w, h: self.h }
    }

    /// Arranges objects, given each slot's priority or `None` if it is empty. Leaves space for a
    /// "+N more" row if `has_more` is set or not every object gets a tile.
    pub fn arrange(self, area: Area, slots: &[Option<u8>], has_more: bool) -> Arrangement {
        let (columns, pitch) = (self.columns(area), self.h + self.gap);
        let count = slots.iter().flatten().count();
        let mut rows = self.rows(area.h - if has_more { MORE_H } else { 0.0 }).max(1);
        let per_row = ((area.w / DOT_PITCH) as usize).max(1);
        let dots_under = |rows: usize| {
            per_row * ((area.h - MORE_H - rows as f64 * pitch + 4.0) / DOT_PITCH) as usize
        };
        let mut dots = 0;
        if count > rows * columns {
            // Give up rows of tiles for dots, but not the rows that objects with problems need.
            let urgent = slots.iter().flatten().filter(|priority| **priority > 0).count();
            rows = self.rows(area.h - MORE_H).max(1);
            let least = urgent.div_ceil(columns).clamp(1, rows);
            while rows > least && rows * columns + dots_under(rows) < count {
                rows -= 1;
            }
            dots = dots_under(rows);
        }
        let named = rows * columns;
        let mut order = select(slots, (named + dots).min(if dots > 0 { count } else { named }));
        promote(&mut order, slots, named);
        let tile_rows = order.len().min(named).div_ceil(columns) as f64;
        let mut all = Arrangement {
            bottom: area.y + (tile_rows * pitch - self.gap).max(0.0),
            ..Arrangement::default()
        };
        for (position, index) in order.into_iter().enumerate() {
            let Some(index) = index else { continue };
            let Some(dot) = position.checked_sub(named) else {
                all.tiles.push((index, self.at(area, position)));
                continue;
            };
            let y = area.y + tile_rows * pitch + (dot / per_row) as f64 * DOT_PITCH;
            all.dots.push((index, (area.x + 2.0 + (dot % per_row) as f64 * DOT_PITCH, y)));
            all.bottom = y + DOT_PITCH - 4.0;
        }
        all
    }
}

/// Returns the slot index for each of at most `most` positions. An object stays at its slot's
/// position unless that is out of range, or one with a higher priority needs it.
pub fn select(slots: &[Option<u8>], most: usize) -> Vec<Option<usize>> {
    let mut order: Vec<_> = slots.iter().enumerate().map(|(i, slot)| slot.map(|_| i)).collect();
    promote(&mut order, slots, most);
    order.truncate(most);
    order
}

/// Swaps objects into the first `most` positions, in place of gaps and lower priorities.
fn promote(order: &mut [Option<usize>], slots: &[Option<u8>], most: usize) {
    let priority = |index: Option<usize>| slots[index?];
    for outer in most..order.len() {
        let lowest = (0..most).rev().min_by_key(|inner| priority(order[*inner]));
        if let Some(inner) = lowest.filter(|inner| priority(order[*inner]) < priority(order[outer]))
        {
            order.swap(inner, outer);
        }
    }
}

/// Returns a parent's children of a kind by slot. The gaps are closed once they outnumber them.
pub fn slots<'a>(board: &'a Board, parent: Option<&str>, kind: Kind) -> Vec<Option<&'a Rc<Item>>> {
    let mut all = vec![None; board.capacity(parent, kind)];
    board.children(parent, kind).for_each(|seat| all[seat.slot] = Some(&seat.item));
    if all.len() > 2 * all.iter().flatten().count() + 4 {
        all.retain(Option::is_some);
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Arranges slots in two columns and `h` pixels. A digit is a priority, and `_` an empty slot.
    fn check(slots: &str, h: f64, tiles: &[usize], dots: usize) {
        let slots: Vec<_> =
            slots.chars().map(|c| c.to_digit(10).map(|digit| digit as u8)).collect();
        let area = Area { x: 0.0, y: 0.0, w: 210.0, h };
        let all = Tile::new(100.0, 36.0, 8.0).arrange(area, &slots, false);
        let named: Vec<usize> = all.tiles.iter().map(|(index, _)| *index).collect();
        assert_eq!((named.as_slice(), all.dots.len()), (tiles, dots));
        assert!(all.bottom <= h);
    }

    #[test]
    fn objects_keep_their_tiles_while_they_fit() {
        check("0_00", 100.0, &[0, 2, 3], 0);
        check("0_000", 100.0, &[0, 4, 2, 3], 0);
    }
    #[test]
    fn failing_objects_are_the_last_to_become_dots() {
        check("0000020", 100.0, &[0, 5], 5);
    }
    #[test]
    fn names_of_failing_objects_matter_more_than_dots() {
        check("0000222", 110.0, &[0, 6, 5, 4], 0);
    }
}
