//! The desired value above the current one, in the middle of the loop.

use i18n::t;
use protocol::Item;
use protocol::model::inside::controllers::{Comparison, Part};

use super::{parts, step};
use crate::area::Area;
use crate::board::Board;
use crate::painter::{Painter, n};
use crate::scene::Scene;
use crate::style::{Ink, T12, T13, T14, T15, T18, T20, T28, T40, TextStyle};
use crate::text::{fitting_style, width_of};

/// Up to this number, each object is a pill. Larger numbers are bars.
const PILLS_MAX: u32 = 8;
const RADIUS: f64 = 15.0;
/// Half the width of the bubble's tail, at the bubble and at the Compare stage.
const TAIL_REACH: f64 = 19.0;
const TAIL_TIP_REACH: f64 = 10.0;
/// The pills are never wider than this many would be.
const SLOTS_MIN: u32 = 4;
const UNIT_H: f64 = 15.0;
const BUTTON_H: f64 = 32.0;
const TEXT_H: f64 = 44.0;
const TRACK_H_MAX: f64 = 32.0;
const BAR_RADIUS: f64 = 6.0;
/// The sizes from which the names, the values and a pill's sign are larger.
const LARGE_NAMES_FROM_W: f64 = 340.0;
const LARGE_VALUES_FROM_H: f64 = 42.0;
const LARGE_SIGN_FROM_W: f64 = 44.0;
/// The most of a row that its value should take.
const VALUE_SHARE_MAX: f64 = 0.36;

/// The name and the value of one of the two rows.
struct Row<'a> {
    name: &'a str,
    value: String,
}

/// Draws the comparison as a bubble that points at the Compare stage.
pub fn draw(scene: &mut Scene, board: &Board, area: Area, compare: Area) {
    let found = parts(board).find_map(|(item, part)| match part {
        Part::Comparison(comparison) => Some((item, comparison)),
        _ => None,
    });
    let Some((item, comparison)) = found else { return };

    let x = compare.center_x();
    let [top, low] = [area.bottom() - 0.5, compare.y + 0.5].map(n);
    let [top_left, top_right] = [x - TAIL_REACH, x + TAIL_REACH].map(n);
    let [low_left, low_right] = [x - TAIL_TIP_REACH, x + TAIL_TIP_REACH].map(n);
    let tail = format!("M{top_left} {top}H{top_right}L{low_right} {low}H{low_left}z");
    scene.painter().path(tail, "steel-part");

    scene.object(item, area, RADIUS, &mut |painter, area| {
        painter.rounded(area, RADIUS, "steel-part");
        draw_values(painter, area.padded((area.w * 0.04).min(16.0), 6.0), item, comparison);
    });
}

fn draw_values(painter: &mut Painter, area: Area, item: &Item, comparison: &Comparison) {
    let row = |name, value: String| Row { name, value };

    match *comparison {
        Comparison::Count { desired, current, change } => {
            let rows = [
                row(t!("loop-desired"), desired.to_string()),
                row(t!("loop-current"), current.to_string()),
            ];
            let tracks = draw_rows(painter, area, &item.state.word, rows);
            match desired.max(current) {
                ..=PILLS_MAX => draw_pills(painter, tracks, desired, current, change),
                _ => draw_bars(painter, tracks, desired, current, change),
            }
        }
        Comparison::Heartbeat { grace_s, age_s } => {
            let rows = [
                row(t!("loop-limit"), format!("{grace_s}s")),
                row(t!("loop-age"), format!("{age_s}s")),
            ];
            let [limit, age] = draw_rows(painter, area, &item.state.word, rows);

            let fill = if age_s >= grace_s { "steel-fill steel-failed" } else { "count-found" };
            let longest = grace_s.max(age_s);
            draw_bar(painter, limit, 0, grace_s, longest, "count-wanted");
            draw_bar(painter, age, 0, age_s, longest, fill);
        }
        Comparison::Schedule { ref due, ref last_started } => {
            let rows = [
                row(t!("loop-due"), due.clone()),
                row(t!("loop-last-started"), last_started.clone()),
            ];
            let [track, _] = draw_rows(painter, area, &item.state.word, rows);
            if track.w >= track.h {
                let x = track.right() - track.h;
                let size = (track.h, track.h);
                painter.glyph_as("h-clock", x, track.y, size, "line-icon on-steel");
            }
        }
        Comparison::None => {
            let handle = item.handles.first();
            let button_h = if handle.is_some() { BUTTON_H } else { 0.0 };
            let (button, text) =
                area.centered(area.w, TEXT_H + button_h).split_bottom(button_h, 0.0);
            painter.paragraph(text, &item.state.word, T14.ink(Ink::OnSteel));
            painter.centered_button(button, handle.map_or("", |handle| &handle.label), handle);
        }
    }
}

/// Draws the unit, and the name and value of each row. Returns the space that is left in the rows.
fn draw_rows(painter: &mut Painter, area: Area, unit: &str, rows: [Row<'_>; 2]) -> [Area; 2] {
    let (caption, area) = area.split_top(UNIT_H, 0.0);
    let unit_style = T12.right().ink(Ink::OnSteelQuiet);
    painter.label((caption.right(), caption.center_y() + 1.0), caption.w, unit, unit_style);

    let places = area.rows(&[1.0, 1.0], 0.0);
    let widest = |style: TextStyle, text: for<'r> fn(&'r Row<'_>) -> &'r str| {
        rows.iter().map(|row| width_of(text(row), style)).fold(0.0, f64::max)
    };
    let name_font = if area.w >= LARGE_NAMES_FROM_W { T15.bold() } else { T13.bold() };
    let name_w = widest(name_font, |row| row.name) + area.w * 0.04;

    let fonts: &[TextStyle] = if places[0].h >= LARGE_VALUES_FROM_H {
        &[T40.bold(), T28.bold(), T20.bold()]
    } else {
        &[T28.bold(), T20.bold()]
    };
    let longest = rows.iter().map(|row| &row.value).max_by_key(|value| value.len());
    let value_font =
        fitting_style(longest.map_or("", |value| value), area.w * VALUE_SHARE_MAX, fonts);
    let value_w = widest(value_font, |row| &row.value);

    [0, 1].map(|index| {
        let y = places[index].center_y();
        let (name, rest) = places[index].split_left(name_w, 0.0);
        let (value, track) = rest.split_left(value_w, area.w * 0.05);
        painter.label((name.x, y), name.w, rows[index].name, name_font.ink(Ink::OnSteel));
        let style = value_font.centered().ink(Ink::OnSteel);
        painter.label((value.center_x(), y), value.w, &rows[index].value, style);
        track.centered(track.w, (track.h - 10.0).min(TRACK_H_MAX))
    })
}

fn draw_pills(painter: &mut Painter, tracks: [Area; 2], desired: u32, current: u32, change: i32) {
    let slots = desired.max(current).max(SLOTS_MIN) as usize;
    let gap = if tracks[0].w / slots as f64 >= 36.0 { 7.0 } else { 3.0 };
    let [wanted, found] = tracks.map(|track| {
        let columns = track.columns(&vec![1.0; slots], gap).into_iter();
        columns.map(|pill| pill.centered(pill.w, pill.w)).collect::<Vec<_>>()
    });
    for pill in &wanted[..desired as usize] {
        painter.rounded(*pill, pill.h / 2.0, "count-wanted");
    }

    let after = current.saturating_add_signed(change);
    for (pill, index) in found.into_iter().zip(0..current.max(after)) {
        let (fill, sign, color) = match (index >= current, index >= after) {
            (true, _) => ("count-added", "+1", Ink::SteelActive),
            (_, true) => ("steel-fill steel-failed", "−1", Ink::OnLamp),
            _ => {
                painter.rounded(pill, pill.h / 2.0, "count-found");
                painter.circle(pill.x + pill.h / 2.0, pill.center_y(), pill.h * 0.19, "count-dot");
                continue;
            }
        };
        painter.at_step(step::ACT, |painter| {
            painter.rounded(pill, pill.h / 2.0, fill);
            let style =
                (if pill.w >= LARGE_SIGN_FROM_W { T18 } else { T13 }).bold().centered().ink(color);
            let at = pill.center();
            painter.first_label(at, pill.w - 6.0, &[sign, sign.trim_end_matches('1')], style);
        });
    }
}

fn draw_bars(painter: &mut Painter, tracks: [Area; 2], desired: u32, current: u32, change: i32) {
    let [wanted, found] = tracks;
    let longest = desired.max(current);
    let after = current.saturating_add_signed(change);
    draw_bar(painter, wanted, 0, desired, longest, "count-wanted");
    draw_bar(painter, found, 0, current.min(after), longest, "count-found");

    let (fill, sign, color) = match change {
        0 => return,
        1.. => ("count-added", '+', Ink::SteelActive),
        _ => ("steel-fill steel-failed", '−', Ink::OnLamp),
    };
    painter.at_step(step::ACT, |painter| {
        let bar = draw_bar(painter, found, current.min(after), current.max(after), longest, fill);
        let text = format!("{sign}{}", change.abs());
        let style = T14.bold().centered().ink(color);
        painter.label_if_fits(bar.center(), bar.w - 4.0, &text, style);
    });
}

/// Draws the part of a track between two values, and returns it.
fn draw_bar(
    painter: &mut Painter,
    track: Area,
    from: u32,
    to: u32,
    longest: u32,
    class: &str,
) -> Area {
    const WIDTH_MIN: f64 = 4.0;
    let unit = track.w / f64::from(longest.max(1));
    let w = (unit * f64::from(to - from)).max(WIDTH_MIN);
    let bar = Area { x: (track.x + unit * f64::from(from)).min(track.right() - w), w, ..track };
    if to > from {
        painter.rounded(bar, BAR_RADIUS.min(w / 2.0), class);
    }
    bar
}
