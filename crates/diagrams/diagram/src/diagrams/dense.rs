//! Lays out the All nodes diagram: a card that counts the nodes, and then each node with its Pods.
//! A large cluster is a grid of cells instead, beside the selected node and those that are down.

mod few;
mod grid;
mod listed;

use i18n::t;
use protocol::model::cluster::{ALL_NODES, NodeCount};

use super::area::model;
use super::header::Header;
use crate::area::Area;
use crate::board::Board;
use crate::scene::{Scene, Size};
use listed::LIST_H_MIN;

/// Below this height, the card is above the listed nodes, to leave the whole height to the grid.
const WIDE_CARD_FROM_H: f64 = 400.0;
/// The width from which the card has space for its status.
const STATUS_FROM_W: f64 = 320.0;
const GRID_H_MIN: f64 = 170.0;
const GAP: f64 = 8.0;
/// The share of the width that the listed nodes get beside the grid, and its limits.
const LIST_W_SHARE: f64 = 0.29;
const LIST_W_MIN: f64 = 190.0;
const LIST_W_MAX: f64 = 320.0;

/// Lays out the All nodes diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    if board.is_empty() {
        return scene;
    }

    let area = Area::of(board, size);
    let bottom = if board.grid.blocks.is_empty() {
        let body = draw_header(&mut scene, board, area);
        few::draw(&mut scene, board, body)
    } else {
        draw_grid_and_list(&mut scene, board, area)
    };
    area.finish(scene, board, bottom)
}

/// Draws the card across the top of an area. Returns the rest of the area.
fn draw_header(scene: &mut Scene, board: &Board, area: Area) -> Area {
    let Some(item) = board.item(ALL_NODES) else { return area };
    let NodeCount { ready, all } = model!(item, NodeCount);

    let mut header = Header { glyph: "k-node", ..Header::new(item, "Cluster") };
    if area.w >= STATUS_FROM_W {
        header.status = t!("grid-ready-count", ready);
    }
    if !area.is_narrow() {
        header.status = t!("workload-label-ready", ready, all);
    }
    area.below(header.draw(scene, board, area).bottom() + GAP)
}

/// Returns the bottom edge.
fn draw_grid_and_list(scene: &mut Scene, board: &Board, area: Area) -> f64 {
    if area.is_narrow() {
        let body = draw_header(scene, board, area);
        let (_, above) = body.split_bottom(LIST_H_MIN, GAP);
        let panel = grid::draw(scene, &board.grid, above.at_least(GRID_H_MIN));

        let list = Area { y: panel.bottom() + GAP, h: LIST_H_MIN, ..body };
        listed::draw(scene, board, list);
        return list.bottom();
    }

    let has_wide_card = area.h >= WIDE_CARD_FROM_H;
    let body = if has_wide_card { draw_header(scene, board, area) } else { area };
    let (side, grid_area) =
        body.split_right((area.w * LIST_W_SHARE).clamp(LIST_W_MIN, LIST_W_MAX), GAP);
    let list = if has_wide_card { side } else { draw_header(scene, board, side) };
    let list = list.at_least(LIST_H_MIN);

    let panel = grid::draw(scene, &board.grid, grid_area.at_least(GRID_H_MIN));
    listed::draw(scene, board, list);
    panel.bottom().max(list.bottom())
}
