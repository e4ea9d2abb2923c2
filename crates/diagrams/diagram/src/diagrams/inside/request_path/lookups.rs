//! The lookups of a path, and the dotted arrows to them.

use std::rc::Rc;

use protocol::model::inside::request_path::{Lookup, Source};
use protocol::{HandleKind, Item};

use super::arrange::Plan;
use super::{Request, horizontal_wire, vertical_wire};
use crate::area::{Area, Point};
use crate::names::fit_selector;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{ChipFill, Look, PANEL_RADIUS, THIN_HEAD};
use crate::style::{Ink, T12, T13, T14, T15};
use crate::text::{fitting_style, width_of};

/// The height of a card with three lines. A lower one has two.
pub const TALL_H: f64 = 72.0;
/// The factor by which a card grows where there is space. Its text grows with it.
pub const ENLARGED: f64 = 1.22;
const PADDING: f64 = 9.0;
const ICON_W: f64 = 21.0;
const ICON: f64 = 16.0;
const CAPTION_GAP: f64 = 5.0;
const TITLE_H: f64 = 22.0;
const CHIP_H: f64 = 22.0;
/// The distance between the names that a DNS lookup tried.
const TRIED_PITCH: f64 = 16.0;
/// The width of the arrow between a question and its answer, with its gaps.
const ARROW_W: f64 = 24.0;
/// The greatest width that a card takes for its question, or for its selector.
const OPTIONAL_W_MAX: f64 = 150.0;
/// The same for the names that it tried.
const TRIED_W_MAX: f64 = 320.0;

/// Returns the height of a card with three lines, or with the names that it tried.
pub fn tall_height(lookup: &Lookup) -> f64 {
    TALL_H + TRIED_PITCH * lookup.tried.len().saturating_sub(1) as f64
}

/// Returns the width that a card needs.
pub fn width(request: Request<'_>, lookup: &Lookup, is_tall: bool) -> f64 {
    let caption_w =
        if lookup.caption.is_empty() { 0.0 } else { width_of(&lookup.caption, T13) + CAPTION_GAP };
    let title_w = ICON_W + caption_w + width_of(request.label(&lookup.key), T13.bold());
    let answer_w = width_of(&lookup.answer, T12.bold());

    // A long question is left out, unless it's the only thing to see.
    let is_alone = request.path.lookups.len() == 1 || request.path.stops.len() <= 2;
    let w_max = if is_alone { 1.5 * OPTIONAL_W_MAX } else { OPTIONAL_W_MAX };
    let mut questions = lookup.questions.iter().map(|question| width_of(question, T12));
    let question_w = questions.find(|width| *width <= w_max).unwrap_or(0.0);
    let chip_w = selector_width(lookup);

    let text_w = match (is_tall, lookup.questions.is_empty()) {
        (true, true) => title_w.max(answer_w).max(chip_w),
        (true, false) => {
            let tried_w = lookup.tried.iter().map(|name| width_of(name, T12)).fold(0.0, f64::max);
            title_w.max(question_w).max(answer_w + ARROW_W).max(tried_w.min(TRIED_W_MAX))
        }
        (false, true) => title_w.max(answer_w) + chip_w + 8.0,
        (false, false) => title_w.max(question_w + ARROW_W + answer_w),
    };
    text_w + 2.0 * PADDING + 2.0
}

/// Returns the width that a card keeps for a lookup's selector, if it has one.
fn selector_width(lookup: &Lookup) -> f64 {
    if lookup.selector.is_empty() { 0.0 } else { chip_width(&lookup.selector).min(OPTIONAL_W_MAX) }
}

fn chip_width(selector: &str) -> f64 {
    width_of(selector, T12.mono()) + CHIP_H + 9.0
}

/// Draws the lookups that have a place.
pub fn draw(scene: &mut Scene, request: Request<'_>, plan: &Plan) {
    for (index, lookup) in request.path.lookups.iter().enumerate() {
        let (Some(area), Some(item)) = (plan.lookups[index], request.board.item(&lookup.key))
        else {
            continue;
        };

        request.reveal(scene, request.step_of_lookup(index), |scene| {
            for wire in wires(request, plan, index, area) {
                scene.painter().pointed(&wire, THIN_HEAD, "looks-up");
            }
            scene.object(item, area, PANEL_RADIUS, &mut |painter, area| {
                draw_card(painter, item, lookup, area)
            });
        });
    }
}

/// Returns the arrow to a lookup, and for a backend also the one to the Pod that it named.
fn wires(request: Request<'_>, plan: &Plan, index: usize, card: Area) -> Vec<Vec<Point>> {
    let lookup = &request.path.lookups[index];
    let (along, across): (fn(_, _) -> _, fn(_, _) -> _) = if plan.is_column {
        (vertical_wire, horizontal_wire)
    } else {
        (horizontal_wire, vertical_wire)
    };
    let stop = |index: usize| plan.stops.get(index).copied().flatten();

    let Some(by) = lookup.by else {
        let wire = if plan.has_card { horizontal_wire } else { vertical_wire };
        return vec![wire(plan.client, card)];
    };

    // A backend is asked by the rule before it, and any other lookup by its stop.
    let is_backend = lookup.source == Source::Backend;
    let rule = if is_backend { plan.lookups[..index].last().copied().flatten() } else { None };
    let asked = rule.map(|rule| along(rule, card)).or_else(|| Some(across(stop(by)?, card)));

    let pod = if is_backend && !lookup.has_failed { stop(by + 1) } else { None };
    let named = pod.map(|pod| across(card, pod));
    asked.into_iter().chain(named).collect()
}

fn draw_card(painter: &mut Painter, item: &Rc<Item>, lookup: &Lookup, area: Area) {
    if lookup.has_failed {
        painter.rounded(area, PANEL_RADIUS, "shape-panel is-failed is-tinted")
    } else {
        painter.panel(area, Look::Normal)
    }

    let text = area.inset(PADDING);
    let color = if lookup.has_failed { Ink::Failed } else { Ink::Normal };
    if area.h < TALL_H {
        return draw_low_card(painter, item, lookup, text, color);
    }

    let margin = if area.h > tall_height(lookup) { 5.0 } else { 0.0 };
    let (title, rest) = text.padded(margin / 2.0, 4.0).split_top(TITLE_H + margin, 0.0);
    let (last, middle) = rest.split_bottom(CHIP_H + 2.0 + margin, 0.0);
    draw_title(painter, item, lookup, title);

    if lookup.questions.is_empty() {
        let line = if lookup.selector.is_empty() { rest } else { middle };
        draw_answer(painter, lookup, line, color);
        return draw_selector(painter, item, lookup, last.centered(last.w, CHIP_H));
    }

    let lines = ((middle.h + 2.0) / TRIED_PITCH) as usize;
    if lookup.tried.is_empty() {
        draw_question(painter, lookup, (middle.x, middle.center_y() + 1.0), middle.w);
    }
    let rows = middle.rows(&vec![1.0; lines.min(lookup.tried.len()).max(1)], 0.0);
    for (name, row) in lookup.tried.iter().zip(rows) {
        // The namespace explains why a name wasn't found, so the cluster's domain is dropped first.
        let short = name.trim_end_matches(".cluster.local");
        let names = [name.as_str(), short, lookup.questions.last().map_or("", String::as_str)];
        painter.first_label((row.x, row.center_y() + 1.0), row.w, &names, T12);
    }
    draw_result(painter, lookup, last, color);
}

/// Draws a card of two lines, with the selector at its right.
fn draw_low_card(painter: &mut Painter, item: &Rc<Item>, lookup: &Lookup, area: Area, color: Ink) {
    let chip_w = selector_width(lookup);
    let (chip, text) = area.split_right(chip_w, 0.0);
    draw_selector(painter, item, lookup, chip.centered(chip_w, CHIP_H));

    let lines = text.padded(0.0, 3.0).rows(&[1.0, 1.0], 0.0);
    draw_title(painter, item, lookup, lines[0]);

    let line = lines[1];
    let free_w = line.w - ARROW_W - width_of(&lookup.answer, T12.bold());
    match draw_question(painter, lookup, line.left_center(), free_w) {
        Some(question_w) => draw_result(painter, lookup, line.split_left(question_w, 4.0).1, color),
        None => draw_answer(painter, lookup, line, color),
    }
}

fn draw_title(painter: &mut Painter, item: &Item, lookup: &Lookup, area: Area) {
    let y = area.center_y();
    match lookup.source {
        Source::Dns => {
            painter.glyph_as("h-globe", area.x, y - ICON / 2.0, (ICON, ICON), "line-icon")
        }
        Source::Rule => painter.icon((area.x + ICON / 2.0, y), ICON, "k-ingress"),
        Source::Backend | Source::Service => {
            painter.icon((area.x + ICON / 2.0, y), ICON, "k-service")
        }
    }

    let (_, mut text) = area.split_left(ICON_W, 0.0);
    let (caption_style, style) =
        // Only an enlarged card has a title this high.
        if area.h > 24.0 { (T15.quiet(), T15.bold()) } else { (T13.quiet(), T13.bold()) };
    let caption_w = width_of(&lookup.caption, caption_style) + CAPTION_GAP;
    let free_w = text.w - CAPTION_GAP - width_of(&item.label, style);
    if painter.label_if_fits((text.x, y), free_w, &lookup.caption, caption_style) {
        text = text.split_left(caption_w, 0.0).1;
    }
    painter.name((text.x, y), text.w, &item.label, style);
}

/// Draws the longest form of the question that fits, and returns its width.
fn draw_question(painter: &mut Painter, lookup: &Lookup, at: Point, width: f64) -> Option<f64> {
    let question =
        lookup.questions.iter().find(|text| painter.label_if_fits(at, width, text, T12))?;
    Some(width_of(question, T12))
}

/// Draws an arrow and the answer.
fn draw_result(painter: &mut Painter, lookup: &Lookup, line: Area, color: Ink) {
    let y = line.center_y();
    let (arrow, text) = line.split_left(ARROW_W - 9.0, 5.0);
    painter.pointed(&[(arrow.x + 1.0, y), (arrow.right(), y)], 6.0, "maps-to");
    draw_answer(painter, lookup, text, color);
}

fn draw_answer(painter: &mut Painter, lookup: &Lookup, line: Area, color: Ink) {
    let styles = [T15.bold(), T14.bold(), T13.bold(), T12.bold()];
    let styles = if line.h >= 23.5 { &styles } else { &styles[2..] };
    let style = fitting_style(&lookup.answer, line.w, styles);
    painter.name(line.left_center(), line.w, &lookup.answer, style.ink(color));
}

/// Draws a Service's selector. If no pair fits, the field's name holds the handle.
fn draw_selector(painter: &mut Painter, item: &Item, lookup: &Lookup, area: Area) {
    if lookup.selector.is_empty() {
        return;
    }

    let pairs = fit_selector(&lookup.selector, area.w - chip_width(""), T12.mono());
    let text = if pairs.trim_start_matches('…').contains('…') { "selector" } else { &pairs };
    let area = Area { w: chip_width(text).min(area.w), ..area };
    painter.small_chip(area, text, ChipFill::Plain, item.handle(HandleKind::Selector));
}
