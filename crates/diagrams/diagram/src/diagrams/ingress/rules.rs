//! The card of an Ingress or Gateway: a row for each rule, with the status that a request gets. The
//! last row is for requests that match no rule.

use std::rc::Rc;

use i18n::t;
use protocol::model::ingress::Entrypoint;
use protocol::{HandleKind, Item, Kind, Listing, StatusIcon};

use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::diagrams::area::{children, model};
use crate::diagrams::fitting::{cut, priority, slots};
use crate::diagrams::overflow::{hide, listing, more_row, unsent};
use crate::diagrams::subject::{SubjectCard, first_fitting};
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::Look;
use crate::style::{Ink, T12, T13, T15, TextStyle};
use crate::text::width_of;

const TITLE_H: f64 = 44.0;
const ROW_H: f64 = 25.0;
const BOTTOM_H: f64 = 4.0;
const ROW_RADIUS: f64 = 6.0;
const ROW_PADDING: f64 = 6.0;
/// The space between a row and the card's edge.
const ROW_MARGIN: f64 = 3.0;
const ROWS_MIN: usize = 2;
/// The width of the title apart from its text: the padding, the icon and the knob.
const TITLE_FRAME_W: f64 = 110.0;
/// The height of a card that is short enough never to fold on a phone.
pub const SHORT_H: f64 = TITLE_H + 4.0 * ROW_H + BOTTOM_H;
const KNOB_RADIUS: f64 = 10.0;
const STATUS_W: f64 = 28.0;
const STATUS_ICON: f64 = 14.0;
const ARROW_W: f64 = 16.0;

/// The widths of the longest condition and backend at 12 pixels, which align the rows.
#[derive(Clone, Copy)]
struct ColumnWidths {
    condition: f64,
    backend: f64,
}

/// Returns the kind of the object that has the rules.
pub fn kind(model: &Entrypoint) -> &'static str {
    if model.is_gateway { "Gateway" } else { "Ingress" }
}

fn rows_fitting(h: f64) -> usize {
    count_fitting(h - TITLE_H - BOTTOM_H, ROW_H, 0.0)
}

/// Returns the height that the card takes of `room`, or more if it has to.
pub fn height(board: &Board, ingress: &Item, room: f64) -> f64 {
    let count = |kind| board.capacity(Some(&ingress.key), kind);
    // The fallback and the "+N more" button have one row each.
    let rows = count(Kind::Rule) + count(Kind::Cell).min(1) + count(Kind::More).min(1);
    TITLE_H + rows.min(rows_fitting(room).max(ROWS_MIN)) as f64 * ROW_H + BOTTOM_H
}

/// Draws the card with the rules that fit, failing ones first.
pub fn draw(scene: &mut Scene, board: &Board, ingress: &Rc<Item>, model: &Entrypoint, area: Area) {
    let with_address = format!("{} · {}", kind(model), model.address);
    let captions = [with_address.trim_end_matches([' ', '·']), kind(model)];
    let card = SubjectCard {
        item: ingress,
        caption: first_fitting(&captions, area.w - TITLE_FRAME_W, T12),
        look: Look::Normal,
        title: Area { y: 3.0, h: TITLE_H - 4.0, ..area.local().inset(10.0) },
        delete: ingress.delete_handle(),
    };
    card.draw(scene, board, area, &|_| {});

    let table = if model.is_gateway {
        listing("HTTPRoute", "", "")
    } else {
        Listing { filter: ingress.name.clone(), ..listing("Ingress", &ingress.namespace, "") }
    };
    let mut hidden = unsent(board, Some(&ingress.key), table);
    let mut rules = slots(board, Some(&ingress.key), &[Kind::Rule]);
    let rows = rows_fitting(area.h);
    let has_more = hidden.hidden > 0 || rules.iter().flatten().count() > rows;
    for rule in cut(&mut rules, rows - usize::from(has_more), &priority) {
        hide(&mut hidden, rule);
    }

    let row = |index: usize| Area {
        y: area.y + TITLE_H + index as f64 * ROW_H,
        h: ROW_H,
        ..area.inset(ROW_MARGIN)
    };
    let widest = |text: &dyn Fn(&Item) -> String| {
        rules.iter().flatten().map(|rule| width_of(&text(rule), T12.bold())).fold(0.0, f64::max)
    };
    let widths = ColumnWidths {
        condition: widest(&condition),
        backend: widest(&|rule| backend(board, rule)),
    };
    for (index, rule) in rules.iter().enumerate() {
        if let Some(rule) = rule {
            scene.object(rule, row(index), ROW_RADIUS, &mut |painter, row| {
                draw_rule(painter, board, rule, row, widths)
            });
        }
    }

    let last = row(rules.len());
    more_row(scene, last.inset(7.0), last.y - 3.0, &[(t!("ingress-label-paths"), hidden)]);
    let used = rules.len() + usize::from(has_more);
    if let Some(fallback) = children(board, Some(&ingress.key), Kind::Cell).next()
        && used < rows
    {
        draw_fallback(scene, fallback, row(used));
    }
}

/// Returns what a request has to match: the host, the path and any headers.
fn condition(rule: &Item) -> String {
    format!("{}{} {}", rule.name, rule.label, model!(rule, Route).headers).trim_end().into()
}

/// Returns where a rule leads: a Service and its port, or the shares of several Services.
fn backend(board: &Board, rule: &Item) -> String {
    let route = model!(rule, Route);
    match children(board, Some(&rule.key), Kind::Service).next() {
        Some(service) if route.split.is_empty() => format!("{}:{}", service.label, route.port),
        _ => route.split,
    }
}

/// Draws a rule: its condition, an arrow to its backend, and its status.
fn draw_rule(painter: &mut Painter, board: &Board, rule: &Item, area: Area, widths: ColumnWidths) {
    let route = model!(rule, Route);
    let is_failing = route.fails_at.is_some();
    let class = if is_failing { "rule-row is-failed" } else { "rule-row" };
    painter.rounded(area.padded(0.0, 0.5), ROW_RADIUS, class);

    let y = area.center_y();
    let (status, rest) = area.inset(ROW_PADDING).split_right(STATUS_W, 0.0);
    let style = match rule.state.mark {
        StatusIcon::Failed => T13.bold().right().ink(Ink::Failed),
        StatusIcon::Ready => T13.bold().right().ink(Ink::Ready),
        _ => T13.bold().right(),
    };
    if !painter.label_if_fits((status.right(), y), status.w, &rule.state.word, style) {
        painter.mark(
            rule.state.mark,
            status.right() - STATUS_ICON,
            y - STATUS_ICON / 2.0,
            STATUS_ICON,
        );
    }

    let knob_w = if rule.handles.is_empty() { 0.0 } else { 2.0 * KNOB_RADIUS + 4.0 };
    let text_w = rest.w - 2.0 * knob_w - ARROW_W;
    let at_size = |w: f64, style: TextStyle| (w * style.size() / T12.size()).ceil();
    let size = [T15, T13]
        .into_iter()
        .find(|size| at_size(widths.condition + widths.backend, *size) < text_w);
    let size = size.unwrap_or(T12);

    // A long condition leaves a quarter of the width to the backend.
    let left_w = at_size(widths.condition, size).min(text_w - widths.backend.min(text_w / 4.0));
    let (left, right) = rest.split_left(left_w + knob_w, ARROW_W);
    let right = Area { w: right.w.min(at_size(widths.backend, size) + knob_w), ..right };

    let (knob, text) = left.split_right(knob_w, 0.0);
    let whole = condition(rule);
    let without_host = format!("{} {}", rule.label, route.headers);
    let forms: &[&str] =
        if route.headers.is_empty() { &[&whole] } else { &[&whole, &without_host] };
    painter.name((text.x, y), text.w, first_fitting(forms, text.w, size.bold()), size.bold());
    painter.knob((knob.center_x() + 1.0, y), KNOB_RADIUS, rule.handle(HandleKind::Path));
    for field in &route.condition_fields {
        painter.shows_of(left, &route.object, field);
    }

    let Some(service) = children(board, Some(&rule.key), Kind::Service).next() else { return };
    let (knob, text) = right.split_right(knob_w, 0.0);
    painter.label((left.right() + 2.0, y), ARROW_W, "→", T12.quiet());
    if !painter.label_if_fits((text.x, y), text.w, &backend(board, rule), size) {
        let services = children(board, Some(&rule.key), Kind::Service);
        let shares: Vec<String> = services.map(|service| model!(service, Route).split).collect();
        if shares.len() > 1 {
            let shares = shares.join("/");
            painter.first_label((text.x, y), text.w, &[&shares, &shares.replace('%', "")], T12);
        } else {
            painter.name((text.x, y), text.w, &service.label, T12);
        }
    }
    painter.knob((knob.center_x(), y), KNOB_RADIUS, rule.handle(HandleKind::Backend));
    painter.shows_of(right, &route.object, &route.backend_field);
}

fn draw_fallback(scene: &mut Scene, item: &Rc<Item>, area: Area) {
    let with_note = format!("{} · {}", item.label, item.state.note);
    let texts = [with_note.trim_end_matches([' ', '·']), &item.label];
    scene.object(item, area, ROW_RADIUS, &mut |painter, row| {
        painter.rounded(row, ROW_RADIUS, "hit");
        let (status, text) = row.inset(ROW_PADDING).split_right(STATUS_W, 4.0);
        let y = row.center_y();
        painter.first_label((text.x, y), text.w, &texts, T12.quiet());
        let style = T13.bold().quiet().right();
        painter.label_if_fits((status.right(), y), status.w, &item.state.word, style);
        painter.shows(row, "spec.defaultBackend");
    });
}
