//! The nodes beside the grid: the selected one with its Pods, and those that are down.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind};

use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::diagrams::area::children;
use crate::diagrams::node;
use crate::diagrams::overflow::counted_by;
use crate::diagrams::pods::PillDemand;
use crate::scene::Scene;
use crate::shapes::Look;
use crate::style::{T12, T13};
use crate::text::width_of;

/// The height that the first node keeps, however many others are listed.
const FIRST_H_MIN: f64 = 140.0;
const ROW_H: f64 = 26.0;
const GAP: f64 = 5.0;
/// The minimum height of the list.
pub const LIST_H_MIN: f64 = FIRST_H_MIN + GAP + ROW_H;

/// Draws the listed nodes in an area that is at least [`LIST_H_MIN`] high.
pub fn draw(scene: &mut Scene, board: &Board, area: Area) {
    let mut nodes: Vec<&Rc<Item>> = children(board, None, Kind::Node).collect();
    base::sort::by_key(&mut nodes, |node| node.rank);
    let Some((first, others)) = nodes.split_first() else { return draw_hint(scene, area) };

    // If not all nodes fit, the last row counts the rest. They are listed because they are down.
    let mut more = counted_by(board, "omitted/nodes", "Node", "");
    let rows_max = count_fitting(area.h - FIRST_H_MIN - GAP, ROW_H, GAP).max(1);
    let fits_all = more.hidden == 0 && others.len() <= rows_max;
    let shown = &others[..others.len().min(rows_max - usize::from(!fits_all))];
    more.hidden += (others.len() - shown.len()) as u32;
    more.failing = more.hidden;

    let rows = shown.len() + usize::from(!fits_all);
    let (tile, mut rest) = area.split_top(area.h - rows as f64 * (ROW_H + GAP), GAP);
    super::few::draw_node(scene, board, first, tile, PillDemand::default());
    for node in shown {
        let row;
        (row, rest) = rest.split_top(ROW_H, GAP);
        draw_row(scene, node, row);
    }
    scene.more([rest.x, rest.y, rest.w, ROW_H], more);
}

fn draw_row(scene: &mut Scene, node: &Rc<Item>, area: Area) {
    const RADIUS: f64 = 8.0;
    const ICON: f64 = 14.0;

    scene.item(node, [area.x, area.y, area.w, area.h, RADIUS], "node", |painter| {
        let row = area.local();
        let (icon, text) = row.inset(9.0).split_left(ICON, 6.0);
        let y = row.center_y();
        painter.raised(row, RADIUS, Look::Normal);
        painter.glyph(node::glyph(node), icon.x, y - ICON / 2.0, ICON);
        painter.name((text.x, y), text.w, &node.label, T13.bold());

        let (status, color) = node::problem(node).unwrap_or_default();
        let status_w = text.w - width_of(&node.label, T13.bold()) - 8.0;
        painter.label_if_fits((text.right(), y), status_w, status, T12.right().ink(color));
    });
}

/// Says that no node is listed, and how to see one.
fn draw_hint(scene: &mut Scene, area: Area) {
    const TEXT_H: f64 = 60.0;
    const TITLE_H: f64 = 22.0;

    let (title, hint) = area.inset(10.0).centered(area.w, TEXT_H).split_top(TITLE_H, 0.0);
    let painter = scene.painter();
    painter.region(area, Look::Absent);
    painter.paragraph(title, t!("grid-all-up"), T13.bold());
    painter.paragraph(hint, t!("grid-hint"), T12.quiet());
}
