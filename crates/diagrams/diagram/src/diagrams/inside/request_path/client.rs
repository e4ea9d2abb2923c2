//! The client of a path: its name, the URL and what came back.

use i18n::t;
use protocol::{HandleKind, Kind};

use super::Request;
use super::arrange::Plan;
use crate::area::Area;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{ChipFill, Look, PANEL_RADIUS, small_button_width};
use crate::style::{Ink, T12, T13, T14, T15, T20, T24, T28, T40};
use crate::text::{fitting_style, width_of};

const PADDING: f64 = 8.0;
const ROW_H: f64 = 26.0;
const ROW_GAP: f64 = 4.0;
const GAP: f64 = 6.0;
const RESULT_PADDING: f64 = 3.0;
/// The least width of the card. For its URL, it can grow to a share of the row, or to the second
/// width.
const CARD_W_MIN: f64 = 168.0;
const CARD_URL_W: f64 = 176.0;
const CARD_SHARE: f64 = 0.21;
const SEND_H_MAX: f64 = 32.0;
const LARGE_RESULT_FROM_H: f64 = 70.0;
const REASON_H: f64 = 20.0;
/// The shares of a bar's width for the title, the URL and the result.
const BAR_WIDTHS: [f64; 3] = [0.27, 0.39, 0.34];
/// The width of a chip apart from its text, with a knob.
const CHIP_FRAME_W: f64 = ROW_H + 8.0;
/// The step of the motion at which the response arrives.
const STEP_RESPONSE: usize = 9;
/// The gap on each side of the client's name.
const NAME_GAP: f64 = 5.0;

const ICON_W: f64 = 18.0;
const ICON: f64 = 17.0;
const LARGE_STATUS_H: f64 = 46.0;
const STATUS_H: f64 = 32.0;

/// Returns the width of the client's card in a row of this width.
pub fn card_width(request: Request<'_>, row_w: f64) -> f64 {
    let w_max = (row_w * CARD_SHARE).max(CARD_URL_W);
    let widths = request.path.urls.iter().map(|url| chip_width(url) + 2.0 * PADDING);
    let without_scheme = widths.skip(1).find(|width| *width <= w_max);
    without_scheme.unwrap_or(0.0).max(CARD_W_MIN)
}

fn chip_width(url: &str) -> f64 {
    width_of(url, T12.mono()) + CHIP_FRAME_W
}

/// Draws the client as a card or as a bar.
pub fn draw(scene: &mut Scene, request: Request<'_>, plan: &Plan) {
    let look = match request.path.failure {
        _ if !request.path.is_sent => Look::Normal,
        Some(_) => Look::Failed,
        None => Look::Ready,
    };

    let inner = plan.client.inset(PADDING);
    let (title, url, result) = if plan.has_card {
        let (title, rest) = inner.below(inner.y + ROW_GAP).split_top(ROW_H, ROW_GAP / 2.0);
        let (url, rest) = rest.split_top(ROW_H, 0.0);
        (title, url, rest.padded(0.0, RESULT_PADDING))
    } else if plan.is_column {
        let (first, url) = inner.padded(0.0, GAP).split_top(ROW_H, ROW_GAP);
        let (result, title) = first.split_right(first.w / 2.0, GAP);
        (title, url, result)
    } else {
        let columns = inner.centered(inner.w, ROW_H).columns(&BAR_WIDTHS, PADDING);
        (columns[0], columns[1], columns[2])
    };

    scene.object(request.client, plan.client, PANEL_RADIUS, &mut |painter, area| {
        let local = |part: Area| part.moved(-plan.client.x, -plan.client.y);
        painter.panel(area, look);
        draw_title(painter, request, local(title));
        draw_url(painter, request, local(url));
        if !request.path.is_sent {
            draw_send(painter, request, local(result));
        }
    });

    let color = look.ink();
    request.reveal(scene, STEP_RESPONSE, |scene| {
        if plan.has_card {
            draw_large_result(scene.painter(), request, result, color)
        } else {
            draw_result_line(scene.painter(), request, result, color)
        }
    });
}

fn draw_title(painter: &mut Painter, request: Request<'_>, mut area: Area) {
    let send = request.client.handle(HandleKind::Send);
    if request.path.is_sent && send.is_some() {
        let (knob, rest) = area.split_right(ROW_H, 2.0);
        painter.knob((knob.center_x(), area.center_y()), ROW_H / 2.0 - 3.0, send);
        area = rest;
    }

    let y = area.center_y();
    if request.is_last_success {
        let text = t!("drawing-path-last-success");
        return painter.label((area.x + 2.0, y), area.w, text, T13.bold().quiet());
    }

    let label = &request.client.label;
    let glyph = if request.client.kind == Kind::Pod { "k-pod" } else { "k-client" };
    let (icon, beside_icon) = area.split_left(ICON_W, NAME_GAP);
    let has_icon = width_of(label, T12.bold()) <= beside_icon.w;
    if has_icon {
        painter.icon((icon.center_x(), y), ICON, glyph);
    }
    let text = if has_icon { beside_icon } else { area };
    let style = fitting_style(label, text.w, &[T14.bold(), T13.bold(), T12.bold()]);
    painter.name((text.x, y), text.w, label, style);

    let (_, rest) = text.split_left(width_of(label, style), NAME_GAP);
    painter.label_if_fits((rest.x, y + 0.5), rest.w, &request.path.node, T12.quiet());
}

fn draw_url(painter: &mut Painter, request: Request<'_>, area: Area) {
    let urls = &request.path.urls;
    let url = urls.iter().find(|url| chip_width(url) <= area.w).or(urls.last());
    let handle = request.client.handle(HandleKind::Url);
    painter.small_chip(area, url.map_or("", String::as_str), ChipFill::Plain, handle);
}

fn draw_send(painter: &mut Painter, request: Request<'_>, area: Area) {
    let label = t!("drawing-request-send");
    let h = area.h.min(SEND_H_MAX);
    let button = area.centered(small_button_width(label, h), h);
    painter.small_button(button, label, request.client.handle(HandleKind::Send));
}

fn draw_large_result(painter: &mut Painter, request: Request<'_>, area: Area, color: Ink) {
    let result = &request.path.result;
    let Some(status) = request.path.status else {
        let words = result.split(' ');
        let longest = words.max_by_key(|word| word.len()).unwrap_or_default();
        let largest = if area.h >= LARGE_RESULT_FROM_H { T20 } else { T15 };
        let size = fitting_style(longest, area.w, &[largest.bold(), T15.bold()]);
        if !result.is_empty() {
            painter.paragraph(area, result, size.ink(color));
        }
        return;
    };

    let (size, number_h) =
        if area.h >= LARGE_RESULT_FROM_H { (T40, LARGE_STATUS_H) } else { (T28, STATUS_H) };
    let (number, reason) = area.centered(area.w, number_h + REASON_H).split_top(number_h, 0.0);
    let x = area.center_x();
    let style = size.bold().centered().ink(color);
    painter.label((x, number.center_y()), area.w, &status.to_string(), style);

    let size = fitting_style(result, area.w, &[T14.bold(), T12.bold()]);
    painter.label_if_fits((x, reason.center_y()), area.w, result, size.centered().ink(color));
}

fn draw_result_line(painter: &mut Painter, request: Request<'_>, area: Area, color: Ink) {
    let result = &request.path.result;
    let (x, y) = (area.right() - 2.0, area.center_y());
    let Some(status) = request.path.status.map(|status| status.to_string()) else {
        let size = fitting_style(result, area.w, &[T15.bold(), T13.bold(), T12.bold()]);
        painter.label_if_fits((x, y), area.w, result, size.right().ink(color));
        return;
    };

    let status_w = width_of(&status, T24.bold());
    let style = T12.bold().right().ink(color);
    let has_reason =
        painter.label_if_fits((x, y + 1.0), area.w - status_w - PADDING, result, style);
    let reason_w = if has_reason { width_of(result, style) + GAP } else { 0.0 };
    painter.label((x - reason_w, y), area.w, &status, T24.bold().right().ink(color));
}
