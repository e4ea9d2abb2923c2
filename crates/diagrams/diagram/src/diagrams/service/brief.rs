//! Lays out a brief Service diagram: only the name and one column of Pods, large enough to read in
//! half of a projected screen.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, Model, StatusIcon};

use crate::area::{Area, Point, count_fitting};
use crate::board::Board;
use crate::diagrams::area::{children, model, stand_in_for_hidden};
use crate::diagrams::selection::{draw_wire, wire_look};
use crate::diagrams::{TOP, namespace_caption};
use crate::marks::glyph_of;
use crate::scene::{Scene, Size};
use crate::shapes::{
    Heading, Look, PANEL_RADIUS, PillStyle, STATUS_PILL_H, pill_width, pod_status,
};
use crate::style::{Ink, T12, T13, T15};
use crate::text::width_of;

const MARGIN_X: f64 = 8.0;
const MARGIN_Y: f64 = 3.0;
const CARD_W: f64 = 100.0;
const CARD_H: f64 = 104.0;
const PILL_W_MIN: f64 = 196.0;
const PILL_W_MAX: f64 = 260.0;
/// The space for the wires, between the card and the Pods.
const WIRES_W: f64 = 92.0;
const WIRES_W_MIN: f64 = 36.0;
const ROW_H_MIN: f64 = STATUS_PILL_H;
const ROW_H_MAX: f64 = 52.0;
const ROW_GAP: f64 = 5.0;
/// The height from which a pill has its larger name.
const LARGE_NAME_FROM_H: f64 = 48.0;
/// Three replicas keep their rows while a rollout adds a fourth Pod.
const USUAL_ROWS: usize = 4;

/// Returns the scene, or `None` if the Service needs the full layout: it has many Pods or none,
/// Pods that almost match, or endpoints that aren't Pods.
pub fn layout(board: &Board, service: &Rc<Item>, size: Size) -> Option<Scene> {
    let top = TOP + namespace_caption::height(board);
    let area = Area { x: 0.0, y: top, w: size.w, h: size.h - top }.padded(MARGIN_X, MARGIN_Y);
    let area = area.at_least(span(USUAL_ROWS, ROW_H_MIN));

    let members = children(board, Some(&service.key), Kind::Pod);
    let mut pods: Vec<&Rc<Item>> = members.filter(|pod| pod.model != Model::DeletedPod).collect();
    // With the unrouted Pods last, no wire crosses their labels.
    base::sort::by_key(&mut pods, |pod| !model!(pod, Backend).routed);
    let terminating = fold_terminating(&mut pods);
    let rows = pods.len() + usize::from(terminating > 0);

    let has_others = children(board, None, Kind::Pod).next().is_some()
        || children(board, Some(&service.key), Kind::Endpoint).any(|end| end.edges.is_empty());
    let fits = rows <= count_fitting(area.h, ROW_H_MIN, ROW_GAP).max(USUAL_ROWS)
        && area.w >= CARD_W + WIRES_W_MIN + PILL_W_MIN;
    if pods.is_empty() || has_others || !fits {
        return None;
    }

    let area = area.centered(CARD_W + WIRES_W + PILL_W_MAX, area.h);
    let pill_w = (area.w - CARD_W - WIRES_W).max(PILL_W_MIN);
    let cells = cells(area.split_right(pill_w, 0.0).0, rows);

    // The card is level with a row, so that the wires fan out evenly.
    let middle = if cells.len() > 2 { cells[(cells.len() - 1) / 2] } else { area };
    let card = Area { x: area.x, y: middle.center_y() - CARD_H / 2.0, w: CARD_W, h: CARD_H };

    let mut scene = Scene::default();
    draw_card(&mut scene, service, card);
    draw_wires(&mut scene, board, service, card, &pods, &cells);
    for (pod, cell) in pods.iter().zip(&cells) {
        draw_pod(&mut scene, pod, *cell);
    }
    if terminating > 0 {
        let caption = t!("service-label-terminating", count = terminating);
        scene.painter().placeholder(cells[pods.len()], &caption);
    }

    scene.h = area.bottom() + MARGIN_Y;
    stand_in_for_hidden(&mut scene, board);
    Some(scene)
}

/// Removes the terminating Pods if they would crowd the column. Returns their number.
fn fold_terminating(pods: &mut Vec<&Rc<Item>>) -> usize {
    let is_leaving =
        |pod: &Item| pod.state.mark == StatusIcon::Terminating && !model!(pod, Backend).routed;
    let count = pods.iter().filter(|pod| is_leaving(pod)).count();
    if pods.len() <= USUAL_ROWS || count < 2 {
        return 0;
    }

    pods.retain(|pod| !is_leaving(pod));
    count
}

fn span(rows: usize, row_h: f64) -> f64 {
    rows as f64 * (row_h + ROW_GAP) - ROW_GAP
}

/// Returns the places of at least this many rows.
fn cells(column: Area, rows: usize) -> Vec<Area> {
    let rows = if rows + 1 == USUAL_ROWS { USUAL_ROWS } else { rows };
    column.centered(column.w, span(rows, ROW_H_MAX)).rows(&vec![1.0; rows], ROW_GAP)
}

fn draw_card(scene: &mut Scene, service: &Rc<Item>, area: Area) {
    let heading =
        Heading { glyph: glyph_of(service.kind), caption: "Service", name: &service.label };

    scene.cover([area.x, area.y, area.w, area.h]);
    scene.object(service, area, PANEL_RADIUS, &mut |painter, card| {
        painter.panel(card, Look::Normal);
        painter.stacked_heading(card.padded(8.0, 12.0), heading);
    });
}

/// Draws a wire to each Pod that the Service routes to, and says so of the others.
fn draw_wires(
    scene: &mut Scene,
    board: &Board,
    service: &Item,
    card: Area,
    pods: &[&Rc<Item>],
    cells: &[Area],
) {
    for (pod, cell) in pods.iter().zip(cells) {
        let route = route(card, *cell);
        scene.route_only(&service.key, &pod.key, &route);

        let backend = model!(pod, Backend);
        if let Some(look) = wire_look(&backend, board.hides_causes) {
            draw_wire(scene, &route, look);
        } else if pod.state.mark != StatusIcon::Terminating {
            let style = T12.bold().right().ink(Ink::Warning);
            let at = (cell.x - 8.0, cell.center_y());
            let text = t!("service-label-not-routed");
            scene.painter().label_if_fits(at, at.0 - card.right(), text, style);
        }
    }
}

/// Returns a wire of its own for each row: level if the card is beside the row, and otherwise from
/// the card's nearest corner.
fn route(card: Area, cell: Area) -> Vec<Point> {
    const CORNER: f64 = 28.0;
    const STEP_MIN: f64 = 8.0;
    const BEND_GAP: f64 = 20.0;

    let y = cell.center_y();
    let start_y = y.clamp(card.y + CORNER, card.bottom() - CORNER);
    let bend_x = card.right() + BEND_GAP;

    if (start_y - y).abs() < STEP_MIN {
        return vec![(card.right(), y), (cell.x, y)];
    }
    vec![(card.right(), start_y), (bend_x, start_y), (bend_x, y), (cell.x, y)]
}

fn draw_pod(scene: &mut Scene, pod: &Rc<Item>, cell: Area) {
    let backend = model!(pod, Backend);
    let problem = if backend.is_closed {
        Some(t!("service-label-refused"))
    } else if backend.is_starting {
        Some(t!("service-label-not-listening"))
    } else {
        backend.is_failing.then(|| t!("service-label-no-response"))
    };
    let status = problem.unwrap_or(pod_status(pod));

    let tagged = format!("{} · {status}", backend.image_tag);
    let name_style = if cell.h >= LARGE_NAME_FROM_H { T15.bold() } else { T13.bold() };
    let text_w = cell.w - pill_width(pod, cell.h) + width_of(&pod.label, name_style);
    let has_tag = !backend.image_tag.is_empty() && width_of(&tagged, T12) <= text_w;

    let style = PillStyle {
        look: problem.map(|_| Look::Failed),
        detail: Some(if has_tag { &tagged } else { status }),
        ..PillStyle::default()
    };
    scene.pod(pod, cell, style);
    scene.cover([cell.x, cell.y, cell.w, cell.h]);
}
