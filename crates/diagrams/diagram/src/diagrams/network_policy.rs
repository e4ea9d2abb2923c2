//! Lays out the Network policies diagram: the namespace above a [`matrix`] of connections.
//!
//! A region beside or below the matrix shows the egress and ingress checks of the highlighted
//! connection, or else lists the policies.

mod matrix;

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::area::{children, model, of_kind};
use super::header::Header;
use super::overflow::{left_out, listing, unsent};
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::shapes::{Card, Look, PANEL_RADIUS};
use crate::style::{T12, T13, T14};
use crate::text::lines;

/// Below this height, the region stays beside the matrix down to a smaller width.
const STACKED_FROM_H: f64 = 380.0;
const BESIDE_W_MIN: f64 = 410.0;
/// The minimum size of the region.
const REGION_W_MIN: f64 = 180.0;
const REGION_H: f64 = 150.0;
/// The greatest width of the region beside the matrix, and its usual share of the diagram's.
const REGION_W_MAX: f64 = 340.0;
const REGION_W_SHARE: f64 = 0.29;
const TITLE_H: f64 = 32.0;
const GAP: f64 = 8.0;
const HEADER_GAP: f64 = 10.0;
const SIDE_GAP: f64 = 12.0;
const TITLE_PADDING: f64 = 12.0;
const ARROW_GAP: f64 = 16.0;
/// The minimum and maximum height of a policy or a check.
const BOX_H_MIN: f64 = 48.0;
const BOX_H_MAX: f64 = 104.0;
const LINE_H: f64 = 15.0;
const BUTTON_H: f64 = 24.0;

/// The connection that the summary describes.
#[derive(Clone, Copy)]
struct Highlight<'a> {
    cell: &'a Rc<Item>,
    from: &'a Rc<Item>,
    to: &'a Rc<Item>,
}

/// Lays out the Network policies diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(namespace) = children(board, None, Kind::Namespace).next() else { return scene };
    let area = Area::of(board, size);

    let card = header(namespace).draw(&mut scene, board, area);
    let body = area.below(card.bottom() + HEADER_GAP);

    let is_stacked = if area.h < STACKED_FROM_H { area.w < BESIDE_W_MIN } else { area.is_narrow() };
    let highlight = highlight(board);
    let is_empty = highlight.is_none() && board.root(Kind::Object).is_none();
    let (region, matrix) = match (is_stacked, is_empty) {
        (true, true) => body.split_bottom(REGION_H / 2.0, GAP),
        (true, false) => body.split_bottom(REGION_H, GAP),
        (false, true) => body.split_right(REGION_W_MIN, SIDE_GAP),
        (false, false) => {
            body.split_right((area.w * REGION_W_SHARE).clamp(REGION_W_MIN, REGION_W_MAX), SIDE_GAP)
        }
    };

    let bottom = matrix::draw(&mut scene, board, &namespace.name, matrix, highlight);
    let region =
        if is_stacked { Area { y: bottom + GAP, ..region } } else { region.at_least(REGION_H) };

    scene.painter().region(region, Look::Normal);
    match highlight {
        Some(highlight) => {
            draw_checks(scene.painter(), highlight, region);
            for policy in children(board, None, Kind::Object) {
                scene.stand_in(&policy.key, &highlight.cell.key);
            }
        }
        None => draw_policies(&mut scene, board, &namespace.name, region),
    }
    area.finish(scene, board, bottom.max(region.bottom()))
}

fn header(namespace: &Rc<Item>) -> Header<'_> {
    let policies = namespace.state.word.clone();
    let header = Header::new(namespace, "Namespace");
    match namespace.gauges.first() {
        Some(allowed) => Header { status: allowed.text.clone(), note: policies, ..header },
        None => Header { status: policies, ..header },
    }
}

fn highlight(board: &Board) -> Option<Highlight<'_>> {
    let cell = of_kind(board, Kind::Cell).find(|cell| cell.state.mark == StatusIcon::Failed)?;
    let from = board.item(cell.parent.as_ref()?)?;
    Some(Highlight { cell, from, to: board.item(&cell.edges.first()?.to)? })
}

/// Draws a region's title, and returns the space below it.
fn draw_title(painter: &mut Painter, region: Area, title: &str) -> Area {
    let at = (region.x + TITLE_PADDING, region.y + TITLE_H / 2.0 + 1.0);
    painter.name(at, region.w - 2.0 * TITLE_PADDING, title, T14.bold());
    region.padded(GAP, GAP).below(region.y + TITLE_H)
}

/// Draws the two checks that a connection must pass: the source's egress, then the destination's
/// ingress.
fn draw_checks(painter: &mut Painter, highlight: Highlight<'_>, region: Area) {
    let area = draw_title(painter, region, &highlight.cell.label);
    let boxes = area.rows(&[1.0, 1.0], ARROW_GAP);
    let titles = [
        t!("network-policy-label-egress", name = highlight.from.label),
        t!("network-policy-label-ingress", name = highlight.to.label),
    ];

    let connection = model!(highlight.cell, Connection);
    for (rules, area) in connection.rules.iter().zip(&boxes) {
        for rule in rules {
            painter.shows_of(*area, &rule.object, &rule.path);
        }
    }

    let checks = connection.checks;
    for ((check, title), area) in checks.iter().zip(&titles).zip(&boxes) {
        painter.panel(*area, if check.denied { Look::Failed } else { Look::Normal });

        let glyph = if check.denied { "m-failed" } else { "m-done" };
        let card = Card { glyph, name: title, ..Card::default() };
        draw_explained(painter, *area, card, &check.reason);
    }

    let is_stopped = checks.first().is_some_and(|egress| egress.denied);
    let x = area.center_x();
    let look = if is_stopped { Look::Absent } else { Look::Ready };
    painter.arrow(&[(x, boxes[0].bottom()), (x, boxes[1].y)], look);
}

/// Draws a name above as many lines of an explanation as fit, centered in a box.
fn draw_explained(painter: &mut Painter, area: Area, card: Card<'_>, explanation: &str) {
    const HIGH_TITLE_FROM_H: f64 = 72.0;
    const LARGE_TEXT_FROM_H: f64 = 90.0;

    let inner = area.padded(9.0, 3.0);
    let title_h = if area.h >= HIGH_TITLE_FROM_H { 34.0 } else { 22.0 };
    let style = if area.h >= LARGE_TEXT_FROM_H { T13.quiet() } else { T12.quiet() };
    let lines_max = (((inner.h - title_h) / LINE_H) as usize).max(1);
    let lines = lines(explanation, inner.w, style, lines_max);

    let text_h = if explanation.is_empty() { 0.0 } else { lines.len() as f64 * LINE_H + 3.0 };
    let (title, text) = inner.centered(inner.w, title_h + text_h).split_top(title_h, 0.0);
    painter.card_contents(title, card);
    for (line, index) in lines.iter().zip(0..) {
        painter.label((text.x, text.y + (f64::from(index) + 0.5) * LINE_H), text.w, line, style);
    }
}

/// Lists the NetworkPolicies that fit in the region.
fn draw_policies(scene: &mut Scene, board: &Board, namespace: &str, region: Area) {
    let area = draw_title(scene.painter(), region, "NetworkPolicies");
    let mut all: Vec<&Rc<Item>> = children(board, None, Kind::Object).collect();
    if all.is_empty() {
        return scene.painter().paragraph(area, t!("network-policy-label-none"), T14.quiet());
    }

    let unsent = unsent(board, None, listing("NetworkPolicy", namespace, ""));
    let is_crowded = unsent.hidden > 0 || count_fitting(area.h, BOX_H_MIN, GAP) < all.len();
    let (button, list) = if is_crowded { area.split_bottom(BUTTON_H, 5.0) } else { (area, area) };
    let count = count_fitting(list.h, BOX_H_MIN, GAP).min(all.len());

    // The subject always gets a box.
    if let Some(at) = all.iter().position(|policy| policy.is_subject).filter(|at| *at >= count) {
        all.swap(0, at);
    }

    let list = Area { h: list.h.min(count as f64 * (BOX_H_MAX + GAP) - GAP), ..list };
    for (policy, area) in all.iter().zip(list.rows(&vec![1.0; count], GAP)) {
        let delete = policy.delete_handle();
        let card = Card {
            glyph: "k-policy",
            name: &policy.label,
            handle: delete.as_ref(),
            ..Card::default()
        };
        scene.object(policy, area, PANEL_RADIUS, &mut |painter, area| {
            painter.panel(area, Look::Normal);
            draw_explained(painter, area, card, &model!(policy, Policy).rules);
        });
    }

    let hidden = left_out(scene, &mut all.into_iter(), unsent);
    scene.more([button.x, button.y, button.w, button.h], hidden);
}
