//! Draws two futures in a still, each below its title and its count of failed requests.

use i18n::t;
use protocol::{FutureSide, View};

use super::drawing;
use crate::style::{Ink, T13, T18};
use crate::{Area, Board, Painter, Size, fill_half, layout, markup, whole, width_of};

const GAP: f64 = 8.0;
const PADDING: f64 = 14.0;
const CORNER: f64 = 10.0;

/// Returns the elements of both sides. In a narrow pane, one is above the other.
pub(super) fn draw(view: View, sides: &[(FutureSide, Board)], pane: Size) -> String {
    let room = drawing::area_of(pane).inset(GAP);
    let (areas, style) = if room.is_compact() {
        (room.rows(&[1.0, 1.0], GAP), T13.bold())
    } else {
        (room.columns(&[1.0, 1.0], GAP), T18.bold())
    };

    let mut elements = String::new();
    for ((side, board), area) in sides.iter().zip(areas) {
        let (header, body) = area.split_top(style.size() * 2.6, 0.0);
        let baseline = header.center_y() + style.size() / 2.0;
        let count = failed_requests(side);
        let ink = if side.requests.lost > 0 { Ink::Failed } else { Ink::Ready };
        let title_w = area.w - 3.0 * PADDING - width_of(&count, style);

        let mut painter = Painter::default();
        painter.rect(area.x, area.y, area.w, area.h, CORNER, "shape-region");
        painter.fitted(area.x + PADDING, baseline, title_w, &side.title, style);
        painter.text(area.right() - PADDING, baseline, count, style.ink(ink).right());
        elements += &markup("", &painter.shapes);
        elements += &diagram(view, board, body);
    }
    elements
}

/// Returns a side's title and result as a sentence.
pub(super) fn description(side: &FutureSide) -> String {
    format!("{}: {}.", side.title, failed_requests(side))
}

fn failed_requests(side: &FutureSide) -> String {
    t!("still-failed-requests", failed = side.requests.lost, total = side.requests.all)
}

/// Draws one side's diagram. Its knobs get no targets, because both sides have the same labels.
fn diagram(view: View, board: &Board, area: Area) -> String {
    let mut board = board.clone();
    board.is_half = true;
    board.is_brief = true;

    let pane = Size { w: area.w, h: area.h };
    let (mut scene, mut scale) = fill_half(&board, pane, &|size| layout(view, &board, size));
    if !scene.fits(pane, scale) {
        (scene, scale) = whole(view, &board, pane);
    }
    drawing::viewport(area, scale, 0.0, &drawing::parts(&scene))
}
