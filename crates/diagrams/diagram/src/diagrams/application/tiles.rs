//! The map of a very large application: one tile per workload, grouped by namespace. Only problems
//! and the subject keep their names.

use protocol::{Kind, Model, StatusIcon};

use super::cards::{self, CardView};
use super::{MARGIN_X, MARGIN_Y, TRAY_GAP, TRAY_HEADER, by_namespace, tray};
use crate::board::Board;
use crate::diagrams::TOP;
use crate::marks::mark_name;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::style::{Ink, T12};
use crate::text::width_of;

/// The size of a tile, and the distance between two.
const TILE: f64 = 14.0;
const PITCH: f64 = 16.0;
const PADDING: f64 = 10.0;
/// The least width of a panel, and of a named problem in it.
const TRAY_W: f64 = 200.0;
/// The height of a named problem with the gap above it.
const PROBLEM_PITCH: f64 = 48.0;
/// The most rows of named problems in a panel.
const PROBLEM_ROWS: usize = 3;
const TILE_RADIUS: f64 = 3.0;
const PROBLEM_H: f64 = 40.0;
const PROBLEM_RADIUS: f64 = 8.0;
const PROBLEM_PADDING: f64 = 8.0;
const CAUSE_BASELINE: f64 = 33.0;
/// About this many rows of panels are visible without scrolling.
const UNSCROLLED_ROWS: usize = 4;
/// The gap above the named problems and above the button.
const SECTION_GAP: f64 = 6.0;
/// The size of the button for the workloads that the worker didn't send.
const MORE_H: f64 = 22.0;
const MORE_W_MAX: f64 = 240.0;

/// Draws the panels, each in the column that is shortest so far.
pub fn draw(scene: &mut Scene, board: &Board, cards: &[CardView<'_>], room: Size) {
    let mut groups: Vec<&[CardView]> = by_namespace(cards).collect();
    // Where panels need scrolling, those with problems come first.
    let fitting = ((room.w + TRAY_GAP) / (TRAY_W + TRAY_GAP)) as usize;
    if groups.len() > UNSCROLLED_ROWS * fitting {
        base::sort::by_key(&mut groups, |group| !group.iter().any(|view| view.card.is_failing()));
    }

    let mut bottoms = vec![TOP + MARGIN_Y; fitting.min(groups.len()).max(1)];
    let w = ((room.w + TRAY_GAP) / bottoms.len() as f64 - TRAY_GAP).floor().max(TRAY_W);
    for group in groups {
        let column = (0..bottoms.len()).min_by_key(|at| bottoms[*at] as i64).unwrap_or(0);
        let x = MARGIN_X + column as f64 * (w + TRAY_GAP);
        bottoms[column] += namespace(scene, board, group, [x, bottoms[column], w]) + TRAY_GAP;
    }
    scene.h = bottoms.into_iter().fold(0.0, f64::max) - TRAY_GAP + MARGIN_Y;
}

/// Draws one namespace, and returns its height.
fn namespace(scene: &mut Scene, board: &Board, cards: &[CardView<'_>], [x, y, w]: [f64; 3]) -> f64 {
    let name = &cards[0].item.namespace;
    let inner = w - 2.0 * PADDING;
    let per_row = (inner / PITCH) as usize;
    let problems_per_row = (w / TRAY_W) as usize;

    // The worst problems get names, and so does the subject.
    let mut named: Vec<&CardView> =
        cards.iter().filter(|view| view.item.is_subject || view.card.is_failing()).collect();
    base::sort::by_key(&mut named, |view| std::cmp::Reverse(view.severity()));
    let most = PROBLEM_ROWS * problems_per_row;
    if let Some(at) = named.iter().position(|view| view.item.is_subject).filter(|at| *at >= most) {
        named.swap(at, most - 1);
    }
    named.truncate(most);

    let more = board.children(Some(&format!("namespace/{name}")), Kind::More).next();
    let tiles_end = y + TRAY_HEADER + PITCH * cards.len().div_ceil(per_row) as f64;
    let problems_end = tiles_end + PROBLEM_PITCH * named.len().div_ceil(problems_per_row) as f64;
    let h = problems_end - y + PADDING + if more.is_some() { SECTION_GAP + MORE_H } else { 0.0 };
    tray(scene, board, name, [x, y, w, h]);

    for (i, view) in cards.iter().enumerate() {
        let left = x + PADDING + 1.0 + PITCH * (i % per_row) as f64;
        let top = y + TRAY_HEADER + PITCH * (i / per_row) as f64;
        let mark = match view.item.state.mark {
            mark @ (StatusIcon::Pending | StatusIcon::NotReady | StatusIcon::Failed) => mark,
            _ if view.card.is_failing() => StatusIcon::CrashLoop,
            mark => mark,
        };

        if named.iter().any(|problem| problem.item.key == view.item.key) {
            tile(scene.painter(), mark, left, top);
            continue;
        }
        scene.item(view.item, [left, top, TILE, TILE, TILE_RADIUS], "map-part", |painter| {
            tile(painter, mark, 0.0, 0.0)
        });
    }

    let pitch = ((inner + PADDING) / problems_per_row as f64).floor();
    for (i, view) in named.into_iter().enumerate() {
        let left = x + PADDING + pitch * (i % problems_per_row) as f64;
        let top = tiles_end + SECTION_GAP + PROBLEM_PITCH * (i / problems_per_row) as f64;
        problem(scene, view, [left, top, pitch - PADDING]);
    }

    if let Some(Model::Overflow(overflow)) = more.map(|slot| &slot.item.model) {
        scene.more(
            [x + PADDING, problems_end + SECTION_GAP, inner.min(MORE_W_MAX), MORE_H],
            overflow.clone(),
        );
    }
    h
}

fn tile(painter: &mut Painter, mark: StatusIcon, x: f64, y: f64) {
    match mark {
        StatusIcon::Ready => {
            painter.rect(x + 1.0, y + 1.0, TILE - 2.0, TILE - 2.0, TILE_RADIUS, "map-tile")
        }
        StatusIcon::Plain => {
            painter.rect(x + 1.0, y + 1.0, TILE - 2.0, TILE - 2.0, TILE_RADIUS, "fill-track")
        }
        _ => painter.glyph(format!("m-{}", mark_name(mark)), x, y, TILE),
    }
}

fn problem(scene: &mut Scene, view: &CardView<'_>, [x, y, w]: [f64; 3]) {
    let cause = view.card.problem.as_ref().map_or("", |problem| &problem.text);
    let readiness = view.readiness(true);
    scene.item(view.item, [x, y, w, PROBLEM_H, PROBLEM_RADIUS], "map-node", |painter| {
        cards::frame(painter, view, w, PROBLEM_H, PROBLEM_RADIUS);
        painter.glyph(view.glyph(), PROBLEM_PADDING, 4.0, 14.0);
        painter.fitted(27.0, 15.5, w - 35.0, &view.item.name, T12.bold());
        painter.fitted(
            PROBLEM_PADDING,
            CAUSE_BASELINE,
            w - 22.0 - width_of(&readiness, T12),
            cause,
            T12.ink(Ink::Failed),
        );
        painter.text(w - PROBLEM_PADDING, CAUSE_BASELINE, readiness, T12.right().quiet());
    });
}
