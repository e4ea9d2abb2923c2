//! The stops of a path, the node boxes behind them, and the request's arrows between them.

use i18n::t;
use protocol::StatusIcon;
use protocol::model::inside::request_path::{Failure, Link, Role, Stop};

use super::arrange::{Density, Plan, TRAY_NAME_H, TRAY_PADDING};
use super::{Request, horizontal_wire};
use crate::area::{Area, Point, count_fitting};
use crate::diagrams::inside::requests::{draw_pod, pill_frame_w};
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Look, PillStyle, REGION_RADIUS, STATUS_PILL_H, THIN_HEAD};
use crate::style::{Ink, T12, T13, T14, T15, TextStyle};
use crate::text::{fitting_style, width_of};

/// The width of the box that counts folded stops.
pub const FOLDED_W: f64 = 76.0;
/// The greatest width of a stop's text. An IPv6 address may be longer.
const TEXT_W_MAX: f64 = 190.0;
const RADIUS: f64 = 8.0;
const CALL_H: f64 = 40.0;
const CALL_GAP: f64 = 6.0;
/// The most that a node box reaches below its stops.
const TRAY_BELOW_MAX: f64 = 14.0;
/// The distance of a vertical arrow from the left edge of its stop.
const DOWN_WIRE_X: f64 = 30.0;
/// The distance between the calls and the trunk of their arrows.
const CALL_TRUNK_GAP: f64 = 19.0;
/// From this height, a stop has large text.
const LARGE_FROM_H: f64 = 48.0;
const LOCK: f64 = 16.0;
/// How far a stop's title and address are from its middle: a share of its height, and the least.
const LINE_OFFSET_SHARE: f64 = 0.18;
const LINE_OFFSET_MIN: f64 = 8.0;
/// The place of the mark that says whether a connection has TLS: from the start of a vertical
/// arrow, and from the middle of a horizontal one.
const MARK_BESIDE: Point = (17.0, 11.0);
const MARK_ABOVE: Point = (-4.0, -16.0);

const TRAY_NAME_INSET: f64 = 12.0;
const TEXT_MARGINS: f64 = 8.0;
const PROTOCOL_W: f64 = 40.0;

/// Returns the width that a stop needs.
pub fn width(request: Request<'_>, stop: &Stop, density: Density) -> f64 {
    let (title, address, frame_w) = match (stop.role, density) {
        (Role::Pod, Density::Large) => (T15.bold(), T12, pill_frame_w(LARGE_FROM_H)),
        (Role::Pod, _) => (T13.bold(), T12, pill_frame_w(STATUS_PILL_H)),
        (_, Density::Large) => (T14.bold(), T13.bold(), 18.0),
        (_, Density::Small) => (T13.bold(), T12.bold(), 16.0),
        (_, Density::Tight) => (T12.bold(), T12.bold(), 10.0),
    };
    let text_w =
        width_of(label(request, stop, density), title).max(width_of(&stop.address, address));
    frame_w + text_w.min(TEXT_W_MAX)
}

fn label<'a>(request: Request<'a>, stop: &'a Stop, density: Density) -> &'a str {
    match density {
        Density::Tight if !stop.short_label.is_empty() => &stop.short_label,
        _ => request.label(&stop.key),
    }
}

/// Draws one node box behind consecutive stops that are on the same node.
pub fn draw_trays(scene: &mut Scene, request: Request<'_>, plan: &Plan) {
    let stops = request.path.stops.iter().zip(&plan.stops);
    let placed: Vec<(&Stop, Area)> =
        stops.filter_map(|(stop, area)| Some((stop, (*area)?))).collect();

    for run in placed.chunk_by(|(a, _), (b, _)| a.node == b.node) {
        let Some(node) = run[0].0.node.as_ref().and_then(|key| request.board.item(key)) else {
            continue;
        };
        let stops = run[0].1.union(run[run.len() - 1].1);
        let below = if plan.has_card {
            (plan.client.bottom() - stops.bottom()).min(TRAY_BELOW_MAX)
        } else {
            TRAY_PADDING
        };
        let above = TRAY_NAME_H + below - TRAY_PADDING;
        let tray =
            Area { y: stops.y - above, h: stops.h + above + below, ..stops.inset(-TRAY_PADDING) };

        scene.object(node, tray, REGION_RADIUS, &mut |painter, area| {
            painter.rounded(area, REGION_RADIUS - 2.0, "fill-tray");
            let at = (area.w - TRAY_NAME_INSET, above / 2.0);
            painter.name(at, area.w - 16.0, &node.label, T12.bold().quiet().right());
        });
    }
}

/// Draws the stops and their incoming arrows.
pub fn draw(scene: &mut Scene, request: Request<'_>, plan: &Plan) {
    let path = request.path;
    let mut previous = plan.client;

    if let Some(area) = plan.folded {
        let count = plan.stops.iter().filter(|stop| stop.is_none()).count();
        request.reveal(scene, 1, |scene| {
            let painter = scene.painter();
            painter.request_arrow(&wire(plan, previous, area), traveled(request));
            painter.rounded(area, RADIUS, "shape-panel is-group");
            let text = t!("drawing-path-hops", count);
            painter.wrapped_label(area.inset(3.0), &text, T12.bold().quiet());
        });
        previous = area;
    }

    for (index, stop) in path.stops.iter().enumerate() {
        let Some(area) = plan.stops[index] else { continue };
        let from = std::mem::replace(&mut previous, area);

        request.reveal(scene, request.step_of_stop(index), |scene| {
            if stop.role == Role::Calls
                && let Some(column) = plan.calls
            {
                return draw_calls(scene, request, from, column);
            }
            draw_stop(scene, request, stop, look_of(request, index), (area, plan.density));
            draw_arrow(scene.painter(), request, index, &wire(plan, from, area));
            if path.failure == Some(Failure::At(index)) {
                scene.painter().failure(cross_on(stop, area));
            }
        });
    }
}

/// Returns where the cross is on a stop that failed: on a lower corner, clear of its text.
fn cross_on(stop: &Stop, area: Area) -> Point {
    let inset = if stop.role == Role::Pod { 5.0 } else { 1.0 };
    (area.x + inset, area.bottom() - inset - 2.0)
}

fn wire(plan: &Plan, from: Area, to: Area) -> Vec<Point> {
    if plan.is_column || from == plan.client && !plan.has_card {
        let x = to.x + DOWN_WIRE_X;
        return vec![(x, from.bottom() + 2.0), (x, to.y - 1.0)];
    }
    horizontal_wire(from, to)
}

/// Returns the look of the way that the request has gone.
fn traveled(request: Request<'_>) -> Look {
    if request.path.failure.is_some() { Look::Normal } else { Look::Ready }
}

fn is_reached(request: Request<'_>, index: usize) -> bool {
    match request.path.failure {
        Some(Failure::At(at)) => index <= at,
        Some(Failure::Before(at)) => index < at,
        None => request.path.is_sent,
    }
}

/// Returns the look of a stop: orange if it failed, and green if it answered.
fn look_of(request: Request<'_>, index: usize) -> Look {
    let path = request.path;
    let last_server = path.stops.iter().rposition(|stop| stop.role != Role::Calls);
    match path.failure {
        _ if path.stops[index].role == Role::Absent => Look::Absent,
        Some(Failure::At(at)) if at == index => Look::Failed,
        None if last_server == Some(index) => Look::Ready,
        _ => Look::Normal,
    }
}

fn draw_stop(
    scene: &mut Scene,
    request: Request<'_>,
    stop: &Stop,
    look: Look,
    (area, density): (Area, Density),
) {
    let Some(item) = request.board.item(&stop.key) else { return };
    let label = label(request, stop, density);
    if stop.role == Role::Pod {
        let detail = Some(stop.address.as_str()).filter(|address| !address.is_empty());
        let look = Some(look).filter(|look| *look != Look::Normal);
        let style = PillStyle { look, detail, ..PillStyle::default() };
        return draw_pod(scene, item, label, area, style);
    }

    let (title_color, address_color) = match (look, item.state.mark) {
        (Look::Failed, _) => (Ink::Normal, Ink::Failed),
        (Look::Absent, StatusIcon::Failed) => (Ink::Warning, Ink::Quiet),
        (Look::Absent, _) => (Ink::Quiet, Ink::Quiet),
        (_, StatusIcon::NotReady) => (Ink::Normal, Ink::Warning),
        _ => (Ink::Normal, traveled(request).ink()),
    };
    let radius = if stop.role == Role::Absent { area.h / 2.0 } else { RADIUS };
    scene.object(item, area, radius, &mut |painter, area| {
        painter.raised(area, radius, look);

        let is_large = area.h >= LARGE_FROM_H;
        let x = area.center_x();
        let y = area.center_y();
        let width = area.w - TEXT_MARGINS;
        let offset = if stop.address.is_empty() {
            0.0
        } else {
            (area.h * LINE_OFFSET_SHARE).max(LINE_OFFSET_MIN)
        };
        let titles: &[TextStyle] = if is_large {
            &[T15.bold(), T14.bold(), T13.bold(), T12.bold()]
        } else {
            &[T13.bold(), T12.bold()]
        };
        let style = fitting_style(label, width, titles);
        painter.name((x, y - offset), width, label, style.centered().ink(title_color));

        let largest = if is_large { T13 } else { T12 };
        let style = fitting_style(&stop.address, width, &[largest.bold(), T12.bold()]);
        painter.name((x, y + offset), width, &stop.address, style.centered().ink(address_color));
    });
}

/// Draws the arrow into a stop, or the cross that keeps the request from it.
fn draw_arrow(painter: &mut Painter, request: Request<'_>, index: usize, wire: &[Point]) {
    let path = request.path;
    let start = wire[0];
    let end = wire[wire.len() - 1];
    let is_vertical = start.0 == end.0;
    let middle = ((start.0 + end.0) / 2.0, (start.1 + end.1) / 2.0);

    if path.failure == Some(Failure::Before(index)) {
        painter.line(&[start, middle], "wire carries flush is-failed");
        return painter.failure(middle);
    }
    if !is_reached(request, index) {
        return painter.pointed(wire, THIN_HEAD, "unused is-absent");
    }

    let look = traveled(request);
    painter.request_arrow(wire, look);

    // In a vertical layout, the mark is beside the arrow's start, above the next node box.
    let (x, y) = if is_vertical {
        (start.0 + MARK_BESIDE.0, start.1 + MARK_BESIDE.1)
    } else {
        (middle.0 + MARK_ABOVE.0, start.1 + MARK_ABOVE.1)
    };
    let is_first_plain = index > 0 && path.stops[index - 1].link != Link::Http;
    match path.stops[index].link {
        Link::Tls => {
            let class = format!("line-icon secured {}", look.class());
            painter.glyph_as("h-lock", x - LOCK / 2.0, y - LOCK / 2.0, (LOCK, LOCK), class);
        }
        Link::Http if is_first_plain && is_vertical => {
            painter.label((x - 6.0, y + 2.0), PROTOCOL_W, "HTTP", T12.bold().ink(look.ink()));
        }
        Link::Http if is_first_plain => {
            let style = T12.bold().centered().ink(look.ink());
            let w = end.0 - start.0 - 2.0 * TRAY_PADDING;
            painter.label_if_fits((middle.0, y), w, "HTTP", style);
        }
        _ => {}
    }
}

/// Draws the calls of the last server as a stack that grows upward from its row.
fn draw_calls(scene: &mut Scene, request: Request<'_>, server: Area, column: Area) {
    let calls = &request.path.calls;
    let bottom = server.center_y() + CALL_H / 2.0;
    let places = count_fitting(bottom - column.y, CALL_H, CALL_GAP).max(2);
    let shown = if calls.len() > places { places - 1 } else { calls.len() };
    let place = |index: usize| Area {
        y: bottom - CALL_H - index as f64 * (CALL_H + CALL_GAP),
        h: CALL_H,
        ..column
    };

    for (index, call) in calls.iter().enumerate().take(shown) {
        let area = place(index);
        let start = (server.right() + 2.0, server.center_y());
        let y = area.center_y();
        let lane = area.x - CALL_TRUNK_GAP;
        let wire = match index {
            0 => vec![start, (area.x - 1.0, y)],
            _ => vec![start, (lane, start.1), (lane, y), (area.x - 1.0, y)],
        };

        let has_failed = call.role == Role::Absent;
        scene.painter().arrow(&wire, if has_failed { Look::Warning } else { Look::Ready });
        let look = if has_failed { Look::Absent } else { Look::Normal };
        draw_stop(scene, request, call, look, (area, Density::Small));
    }

    if shown < calls.len() {
        let more = t!("drawing-path-more-calls", count = calls.len() - shown);
        scene.painter().wrapped_label(place(shown), &more, T12.bold().quiet());
    }
}
