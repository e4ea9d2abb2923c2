//! The card of a ConfigMap or Secret, with its keys and their values.

use std::rc::Rc;

use i18n::t;
use protocol::model::config::ConfigKey;
use protocol::{HandleKind, Item, Kind};

use super::Placed;
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::diagrams::area::model;
use crate::diagrams::containers::CHEVRON_W;
use crate::diagrams::fitting::cut;
use crate::marks::glyph_of;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{CONTROL_H, ChipFill, Control, Heading, KNOB_RADIUS, Look, PANEL_RADIUS};
use crate::style::{T12, T13, T15, TextStyle};
use crate::text::width_of;

const PADDING: f64 = 12.0;
const GAP: f64 = 4.0;
const TITLE_H: f64 = 50.0;
/// From this height of the card, its title is larger.
const ROOMY_FROM_H: f64 = 300.0;
const ROOMY_TITLE_H: f64 = 68.0;
/// The heights of a key: with two small lines, with a chip, and with the lines of its value.
const ROW_H_MIN: f64 = 34.0;
const ROW_H_CHIP: f64 = NAME_H + CONTROL_H;
const ROW_H_MAX: f64 = 76.0;
const ROW_H_LINES: f64 = 84.0;
const NAME_H: f64 = 19.0;
const LINE_H: f64 = 15.0;
const COUNT_H: f64 = 24.0;
const COUNT_W: f64 = 110.0;
const KEY_RADIUS: f64 = 8.0;
/// The space inside the box of a value.
const VALUE_PADDING_X: f64 = 8.0;
const VALUE_PADDING_Y: f64 = 6.0;
/// The size of the corner that the knob takes in a value with several lines.
const KNOB_CORNER: f64 = 36.0;
/// The height of the note that a Secret isn't encrypted.
const NOTE_H: f64 = 36.0;
const CODE: TextStyle = T12.mono();

/// Returns the height at which the card shows every key with a chip.
pub fn preferred_h(keys: &[&Rc<Item>]) -> f64 {
    let lines: usize = keys.iter().map(|key| model!(key, ConfigKey).lines.len()).sum();
    TITLE_H + PADDING + keys.len().max(1) as f64 * (ROW_H_CHIP + 2.0 * GAP) + lines as f64 * LINE_H
}

/// Draws the card and as many keys as fit. Returns the keys with the places of their values.
pub fn draw<'a>(
    scene: &mut Scene,
    board: &Board,
    head: &Rc<Item>,
    keys: Vec<&'a Rc<Item>>,
    card: Area,
) -> Vec<Placed<'a>> {
    let source = model!(head, ConfigSource);
    let title_h = if card.h >= ROOMY_FROM_H { ROOMY_TITLE_H } else { TITLE_H };
    let mut space = Area {
        h: card.h - title_h - GAP - PADDING,
        ..card.inset(PADDING).below(card.y + title_h + GAP)
    };

    // The note appears only if it costs no key its chip.
    let spare_h = space.h - keys.len() as f64 * (ROW_H_CHIP + 2.0 * GAP);
    let has_note = head.kind == Kind::Secret && !source.is_missing && spare_h >= NOTE_H;
    space.h -= if has_note { NOTE_H } else { 0.0 };

    let is_changed = keys.iter().any(|key| model!(key, ConfigKey).is_changed);
    scene.object(head, card, PANEL_RADIUS, &mut |painter, local| {
        let look = if is_changed { Look::Active } else { Look::Normal };
        painter.panel(local, if source.is_missing { Look::Absent } else { look });

        let (title, rest) = local.inset(PADDING).split_top(title_h, 0.0);
        let kind = if head.kind == Kind::Secret { "Secret" } else { "ConfigMap" };
        let is_immutable = head.facts.iter().any(|fact| fact.name == "immutable");
        let caption = if is_immutable { t!("config-label-immutable") } else { kind };
        let caption = crate::terminating::caption(head, caption);
        let heading = Heading { glyph: glyph_of(head.kind), caption, name: &head.label };
        painter.heading(Area { w: title.w - CHEVRON_W + 8.0, ..title.padded(0.0, 5.0) }, heading);
        painter.across(title.x, title.right(), title.bottom(), "divider");

        if source.is_missing {
            painter.paragraph(rest, &head.state.word, T15.bold().quiet());
        } else if keys.is_empty() {
            painter.paragraph(rest, t!("config-label-no-keys"), T13.quiet());
        } else if has_note {
            let (note, _) = rest.split_bottom(NOTE_H + 8.0, 0.0);
            painter.paragraph(note, t!("config-label-secret-note"), T12.quiet());
        }
    });
    scene.offer_choices(board, head, &head.label);

    let mut omitted = source.omitted_keys.clone();
    let mut shown = keys.clone();
    if keys.len() > count_fitting(space.h, ROW_H_MIN, GAP) || omitted.hidden > 0 {
        let count;
        (count, space) = space.split_bottom(COUNT_H, GAP);
        let mut slots = keys.iter().copied().map(Some).collect();
        let hidden =
            cut(&mut slots, count_fitting(space.h, ROW_H_MIN, GAP), &|key| interest(board, key));
        shown.retain(|key| !hidden.contains(key));
        omitted.hidden += hidden.len() as u32;
        scene.count_context(count.centered(COUNT_W, COUNT_H), omitted);
    }

    let is_only = shown.len() == 1;
    let place = |(key, area): Placed<'a>| {
        let mut value = area;
        scene.object(key, area, KEY_RADIUS, &mut |painter, local| {
            value = draw_key(painter, local, key, is_only).moved(area.x, area.y);
            painter.shows_of(local, &head.key, &format!("data[{}]", key.name));
        });
        (key, value)
    };
    rows(&shown, space).into_iter().map(place).collect()
}

/// Rates how much a key deserves a row: most if it was edited, then if a drawn container reads it.
fn interest(board: &Board, key: &Item) -> u8 {
    let is_read = board.items().flat_map(|item| &item.edges).any(|edge| edge.to == key.key);
    2 * u8::from(model!(key, ConfigKey).is_changed) + u8::from(is_read)
}

/// Places the keys from the top. Values with several lines share the height that is left over.
fn rows<'a>(keys: &[&'a Rc<Item>], space: Area) -> Vec<Placed<'a>> {
    let share = (space.h + GAP) / keys.len().max(1) as f64 - GAP;
    let h = share.min(ROW_H_MAX);
    let line_count = |key: &Item| model!(key, ConfigKey).lines.len();
    let files = keys.iter().filter(|key| line_count(key) > 0).count().max(1);
    let spare = (share - h) * keys.len() as f64 / files as f64;

    let mut rest = space;
    let place = |key: &&'a Rc<Item>| {
        let wanted = NAME_H + line_count(key) as f64 * LINE_H + 20.0;
        let area;
        (area, rest) = rest.split_top(wanted.clamp(h, h + spare.max(0.0)), GAP);
        (*key, area)
    };
    keys.iter().map(place).collect()
}

/// Draws a key with its value and Value handle. Returns the area of the value.
fn draw_key(painter: &mut Painter, area: Area, key: &Item, is_only: bool) -> Area {
    let model = model!(key, ConfigKey);
    let handle = key.handle(HandleKind::Value);
    if area.h < ROW_H_CHIP {
        painter.inner_box(area, if model.is_changed { Look::Selected } else { Look::Normal });
        let (knob, text) = area.split_right(if handle.is_some() { 32.0 } else { 6.0 }, 0.0);
        let x = text.x + VALUE_PADDING_X;
        let y = text.center_y();
        let w = text.w - VALUE_PADDING_X;
        painter.name((x, y - 7.5), w, &key.label, T12.mono().quiet());
        painter.label((x, y + 7.5), w, &model.value, T12.mono().bold());
        painter.knob((knob.center_x() - 1.0, y), 12.0, handle);
        return area;
    }

    // Several values with cut lines would be hard to read, so those stay on one line.
    let visible =
        count_fitting(area.h - NAME_H - 2.0 * VALUE_PADDING_Y, LINE_H, 0.0).min(model.lines.len());
    let all_fit = model.lines[..visible]
        .iter()
        .all(|line| width_of(line, CODE) <= area.w - 2.0 * VALUE_PADDING_X);
    let has_lines = visible > 0 && area.h >= ROW_H_LINES && (all_fit || is_only);
    let content = if has_lines {
        area
    } else {
        Area { h: area.h.min(ROW_H_MAX), ..area }.centered(area.w, ROW_H_CHIP)
    };

    let (title, value) = content.split_top(NAME_H, 0.0);
    let y = title.center_y() - 1.0;
    painter.name((title.x + 2.0, y), title.w - 4.0, &key.label, T13.mono().quiet());
    let note = match model.was.as_str() {
        "" if has_lines => model.value.clone(),
        "" => String::new(),
        was => t!("config-label-was", value = was),
    };
    let note_w = title.w - width_of(&key.label, T13.mono()) - 14.0;
    painter.label_if_fits((title.right() - 2.0, y), note_w, &note, T12.quiet().right());

    if has_lines {
        draw_lines(painter, value, &model, visible);
        painter.knob(
            (value.right() - KNOB_CORNER / 2.0, value.y + KNOB_CORNER / 2.0),
            KNOB_RADIUS,
            handle,
        );
    } else {
        let fill = if model.is_changed { ChipFill::Solid } else { ChipFill::Plain };
        painter.control(value, &Control::Chip { text: model.value.clone(), fill, handle });
    }
    value
}

/// Draws the first lines of a value, with their indentation.
fn draw_lines(painter: &mut Painter, area: Area, model: &ConfigKey, count: usize) {
    /// The number of lines that end before the knob.
    const BESIDE_KNOB: usize = 2;
    painter.inner_box(area, if model.is_changed { Look::Selected } else { Look::Normal });

    for (at, line) in model.lines.iter().take(count).enumerate() {
        let text = line.trim_start();
        let x = area.x + VALUE_PADDING_X + width_of(&line[..line.len() - text.len()], CODE);
        let right = area.right() - if at < BESIDE_KNOB { KNOB_CORNER } else { VALUE_PADDING_X };
        painter.label(
            (x, area.y + VALUE_PADDING_Y + (at as f64 + 0.5) * LINE_H),
            right - x,
            text,
            CODE,
        );
    }
}
