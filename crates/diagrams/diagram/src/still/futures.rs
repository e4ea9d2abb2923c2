//! Draws two futures in a still, each with its title and its count of failed requests.
//!
//! The lengths are those of `web/styles/futures.css`, so that the live diagrams appear in the same places.

use i18n::t;
use protocol::{FutureSide, View};

use super::drawing;
use crate::diagrams::TOP;
use crate::style::{Ink, T13, T15, T24, T28};
use crate::{Area, Board, Painter, Size, fill_half, layout, markup, whole, width_of};

/// The width of a wide pane, in the style sheet's `--size`.
const WIDE_UNITS: f64 = 1614.0;
/// The lengths of a wide pane, in the same unit.
const MARGIN: (f64, f64) = (39.0, 14.0);
const GAP: f64 = 22.0;
const HEADER_H: f64 = 70.0;
const TITLE_INDENT: f64 = 25.0;
const TALLY_H: f64 = 102.0;
const TALLY_GAP: f64 = 8.0;
const TALLY_MARGIN: f64 = 12.0;

/// The lengths of a narrow pane, in pixels.
const NARROW_GAP: f64 = 6.0;
const NARROW_HEADER_H: f64 = 34.0;
const NARROW_INDENT: f64 = 8.0;

const CORNER: f64 = 10.0;
const LARGE_TITLE_FROM_H: f64 = 50.0;

/// Where the parts of one side are.
struct Places {
    frame: Area,
    header: Area,
    diagram: Area,
    /// The card with the count. A narrow pane has the count in the header.
    tally: Option<Area>,
}

impl Places {
    /// Places the side with this index. In a narrow pane, one is above the other.
    fn of(pane: Size, index: usize) -> Places {
        let area = drawing::area_of(pane);
        if area.is_compact() {
            let frame = area.padded(NARROW_GAP, NARROW_GAP).rows(&[1.0, 1.0], NARROW_GAP)[index];
            let (header, diagram) = frame.split_top(NARROW_HEADER_H, 0.0);
            return Places { frame, header: header.inset(NARROW_INDENT), diagram, tally: None };
        }

        let unit = pane.w / WIDE_UNITS;
        let pair = area.padded(MARGIN.0 * unit, MARGIN.1 * unit);
        let frame = pair.columns(&[1.0, 1.0], GAP * unit)[index];
        let (header, body) = frame.split_top(HEADER_H * unit, 0.0);
        let (footer, diagram) =
            body.split_bottom((TALLY_H + TALLY_MARGIN) * unit, TALLY_GAP * unit);
        let tally = Area { h: TALLY_H * unit, ..footer.inset(TALLY_MARGIN * unit) };
        Places { frame, header: header.inset(TITLE_INDENT * unit), diagram, tally: Some(tally) }
    }
}

/// Returns the size of each future's diagram in a still of this size.
pub fn future_pane(pane: Size) -> Size {
    let Area { w, h, .. } = Places::of(pane, 0).diagram;
    Size { w, h }
}

/// Returns the elements of both sides.
pub(super) fn draw(view: View, sides: &[(FutureSide, Board)], pane: Size) -> String {
    let mut elements = String::new();
    for (index, (side, board)) in sides.iter().enumerate() {
        let places = Places::of(pane, index);
        elements += &frame(side, &places);
        elements += &diagram(view, board, places.diagram);
    }
    elements
}

/// Draws what surrounds one side's diagram.
fn frame(side: &FutureSide, places: &Places) -> String {
    let Places { frame, header, tally, .. } = *places;
    let count = failed_requests(side);
    let ink = if side.requests.lost > 0 { Ink::Failed } else { Ink::Ready };
    let style = match tally {
        None => T13.bold(),
        Some(_) if header.h < LARGE_TITLE_FROM_H => T15.bold(),
        Some(_) => T24.bold(),
    };
    let baseline = header.center_y() + style.size() * 0.45;

    let mut painter = Painter::default();
    painter.rounded(frame, CORNER, "shape-region");
    let mut title_w = header.w;
    if let Some(tally) = tally {
        painter.rounded(tally, CORNER, "shape-panel");
        painter.text(header.x, tally.center_y() + T28.size() * 0.35, count, T28.bold().ink(ink));
    } else {
        title_w -= width_of(&count, style) + NARROW_INDENT;
        painter.text(header.right(), baseline, count, style.ink(ink).right());
    }
    painter.fitted(header.x, baseline, title_w, &side.title, style);
    markup("", &painter.shapes)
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
    drawing::viewport(area, scale, TOP, &drawing::parts(&scene))
}
