//! The objects in the API server: the chain of owners, and below it what the controller wrote.

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::controllers::{Object, Part, Role, Verb};
use protocol::{HandleKind, Item, Kind, StatusIcon};

use super::{parts, step};
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::diagrams::area::of_kind;
use crate::diagrams::inside::managers::ranked;
use crate::diagrams::inside::{PILL_FRAME_W, STATUS_PILL_FRAME_W};
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Look, PANEL_RADIUS, PillStyle, STATUS_PILL_H};
use crate::style::{Ink, T12, T13, T20, TextStyle};
use crate::text::width_of;

const GAP: f64 = 5.0;
const NAME_H: f64 = 22.0;
const NOTE_H: f64 = 16.0;
const SLIDER_H: f64 = 24.0;
const CAPTION_H: f64 = 11.0;
const BRACKET_H: f64 = 6.0;
const CARD_PADDING: f64 = 10.0;
/// On a phone, the chain's share of the width beside the other objects.
const CHAIN_SHARE: f64 = 0.56;
/// From this height, the chain's cards have more padding and longer arrows.
const ROOMY_FROM_H: f64 = 245.0;
/// The least heights of a Pod and of any other object, and the greatest of both.
const POD_H_MIN: f64 = 21.0;
const CARD_H_MIN: f64 = 36.0;
const CELL_H_MAX: f64 = 46.0;

type Drawn<'a> = (&'a Rc<Item>, &'a Object);

/// Where the loop's wires meet the objects.
#[derive(Default)]
pub struct Ends {
    /// The card of the reconciled object.
    pub subject: Option<Area>,
    /// Whether a watch event triggered the reconcile, rather than a timer.
    pub has_event: bool,
    /// The object that was written, or the first of several.
    pub written: Option<Area>,
}

/// Draws the objects in a column, or on a phone in two.
pub fn draw(scene: &mut Scene, board: &Board, area: Area, is_narrow: bool) -> Ends {
    let with_role = |role: Role| -> Vec<Drawn<'_>> {
        let objects = parts(board).filter_map(|(item, part)| match part {
            Part::Object(object) if object.role == role => Some((item, object)),
            _ => None,
        });
        ranked(objects.collect())
    };
    let chain = [with_role(Role::Owner), with_role(Role::Subject)].concat();
    let dependents = with_role(Role::Dependent);
    if chain.is_empty() && dependents.is_empty() {
        scene.painter().paragraph(area, t!("loop-no-objects"), T13.quiet());
    }

    let is_split = is_narrow && !chain.is_empty() && !dependents.is_empty();
    let (column, beside) =
        if is_split { area.split_right(area.w * CHAIN_SHARE, 8.0) } else { (area, area) };
    let (mut ends, below) = draw_chain(scene, board, &chain, column);
    if dependents.is_empty() {
        return ends;
    }

    let space = if is_split { beside } else { below.below(below.y + BRACKET_H) };
    // While the controller runs, its comparison shows what is missing.
    let is_stopped = super::mode_of(board) == super::Mode::Stopped;
    let replicas = chain.last().and_then(|(_, subject)| subject.replicas);
    let desired = if is_stopped { replicas.unwrap_or(0) as usize } else { 0 };
    let cells = draw_dependents(scene, board, &dependents, desired, space);
    let grid = cells.iter().copied().reduce(Area::union);
    if let (Some(subject), Some(grid), false) = (ends.subject, grid, is_split) {
        draw_bracket(scene.painter(), subject, space.below(grid.y - BRACKET_H), &dependents);
    }

    // The arrow can't reach the second column without crossing the first.
    let written = cells.iter().zip(&dependents).filter(|(_, (_, object))| object.write.is_some());
    ends.written = written.map(|(cell, _)| *cell).find(|cell| cell.x < space.x + GAP);
    ends
}

/// Draws the owner above the subject. Returns the wires' ends, and the area below the cards.
fn draw_chain(scene: &mut Scene, board: &Board, chain: &[Drawn<'_>], area: Area) -> (Ends, Area) {
    let is_decided = super::mode_of(board) == super::Mode::Decided;
    let (padding, spacing) = if area.h >= ROOMY_FROM_H { (5.0, 17.0) } else { (3.0, 13.0) };

    let mut ends = Ends::default();
    let mut rest = area;
    for &(item, object) in chain {
        let is_subject = object.role == Role::Subject;
        let notes = match &object.notes[..] {
            [] if item.kind == Kind::Node => std::slice::from_ref(&item.state.word),
            notes if is_subject => notes,
            _ => &[],
        };
        let note_h = if notes.is_empty() { 0.0 } else { NOTE_H };
        let slider_h = if object.replicas.is_some() { SLIDER_H } else { 0.0 };
        let (card, below) = rest.split_top(NAME_H + note_h + slider_h + 2.0 * padding, spacing);
        rest = below;

        let look = match item.state.mark {
            StatusIcon::Off => Look::Absent,
            _ if object.has_failed && object.write != Some(Verb::Status) => Look::Failed,
            _ if is_subject && is_decided => Look::Active,
            _ => Look::Normal,
        };
        scene.object(item, card, PANEL_RADIUS, &mut |painter, area| {
            painter.panel(area, look);
            draw_card(painter, area.padded(CARD_PADDING, padding), (item, object), notes);
        });

        if is_subject {
            ends.subject = Some(card);
            ends.has_event = !object.notes.is_empty();
        } else {
            let x = card.center_x();
            scene.painter().arrow(&[(x, card.bottom() + 1.0), (x, below.y - 1.0)], Look::Normal);
        }
    }
    (ends, rest)
}

fn draw_card(painter: &mut Painter, area: Area, (item, object): Drawn<'_>, notes: &[String]) {
    let (name, mut rest) = area.split_top(NAME_H, 0.0);
    painter.kind_and_name(name.left_center(), name.w, &object.kind, &item.label);

    if !notes.is_empty() {
        let (line, below) = rest.split_top(NOTE_H, 0.0);
        draw_note(painter, line.moved(0.0, -1.0), notes, T12.bold().ink(Ink::Accent));
        rest = below;
    }

    let Some(replicas) = object.replicas else { return };
    let count = replicas.to_string();
    let y = rest.center_y();
    let (field, rest) = rest.split_left(width_of("replicas", T12), 6.0);
    let (value, slider) = rest.split_right(width_of(&count, T20.bold()).max(16.0), 6.0);
    painter.label((field.x, y), field.w, "replicas", T12.quiet());
    match item.handle(HandleKind::Amount) {
        None => painter.label((slider.x + 2.0, y), value.w, &count, T20.bold()),
        handle => {
            painter.slider(slider.centered(slider.w, SLIDER_H - 2.0), handle);
            painter.label((value.right(), y), value.w, &count, T20.bold().right());
        }
    }
}

fn draw_note(painter: &mut Painter, line: Area, notes: &[String], style: TextStyle) {
    let notes: Vec<&str> = notes.iter().map(String::as_str).collect();
    painter.first_label(line.left_center(), line.w, &notes, style);
}

/// Joins the subject to the objects below it.
fn draw_bracket(painter: &mut Painter, subject: Area, below: Area, dependents: &[Drawn<'_>]) {
    // The garbage collector's writes, for one, needn't belong to the object that triggered them.
    let is_owned =
        |(item, _): &Drawn<'_>| matches!(item.kind, Kind::Pod | Kind::ReplicaSet | Kind::Job);
    if !dependents.iter().all(is_owned) {
        return;
    }

    let (x, y) = (subject.center_x(), below.y - 1.0);
    let left = below.x + 2.0;
    let right = below.right() - 2.0;
    painter.down(x, subject.bottom() + 1.0, y, "stem");
    painter.line(&[(left, y + BRACKET_H), (left, y), (right, y), (right, y + BRACKET_H)], "stem");
}

/// Draws as many objects as fit, the written ones first, and returns their places. While all Pods
/// fit, each keeps its slot. Fewer Pods than `desired` leave gaps, whose places come last.
fn draw_dependents(
    scene: &mut Scene,
    board: &Board,
    all: &[Drawn<'_>],
    desired: usize,
    area: Area,
) -> Vec<Area> {
    let are_pods = all.iter().all(|(item, _)| item.kind == Kind::Pod);
    // Counting letters keeps the grid from changing with each random suffix.
    let letters = all.iter().map(|(item, _)| item.label.chars().count()).max().unwrap_or(0);
    let widest = letters as f64 * width_of("0", T12.bold());
    let columns = if are_pods {
        count_fitting(area.w, widest + PILL_FRAME_W, GAP).clamp(1, all.len().min(2))
    } else {
        1
    };
    let height_min = if are_pods { POD_H_MIN } else { CARD_H_MIN };

    let unsent = of_kind(board, Kind::ApiServer).next().map_or("", |item| &item.state.note);
    let capacity = |area: Area| count_fitting(area.h, height_min, GAP).max(1) * columns;
    let is_partial = all.len() > capacity(area) || !unsent.is_empty();
    let (caption, area) = area.split_bottom(if is_partial { CAPTION_H } else { 0.0 }, 0.0);
    let shown = &all[..all.len().min(capacity(area))];
    if is_partial {
        let counted = t!("loop-more-objects", count = all.len() - shown.len());
        let text = if unsent.is_empty() { &counted } else { unsent };
        let at = (caption.center_x(), caption.y + 9.0);
        scene.painter().label(at, caption.w, text, T12.quiet().centered());
    }

    let slot = |(item, _): &Drawn<'_>| {
        let mut pods = board.children(item.parent.as_deref(), Kind::Pod);
        pods.find(|pod| pod.item.key == item.key)
            .map(|pod| pod.slot)
            .filter(|slot| *slot < capacity(area))
    };
    let slots: Option<Vec<usize>> = shown.iter().map(slot).collect();
    let mut slots = slots.unwrap_or_else(|| (0..shown.len()).collect());
    if are_pods && !is_partial && desired <= capacity(area) {
        let free = (0..desired).rev().filter(|slot| !slots.contains(slot));
        let gaps: Vec<usize> = free.take(desired.saturating_sub(all.len())).collect();
        slots.extend(gaps);
    }

    let rows = slots.iter().max().map_or(1, |last| last / columns + 1);

    // A taller pill has a second line, and a larger font in which its name may not fit.
    let is_tight = are_pods
        && widest * T13.size() / T12.size() + STATUS_PILL_FRAME_W
            > (area.w + GAP) / columns as f64 - GAP;
    let height = ((area.h + GAP) / rows as f64 - GAP).min(if is_tight {
        STATUS_PILL_H - 1.0
    } else {
        CELL_H_MAX
    });

    // The slots fill the grid from the bottom, next to the write's arrow.
    let (grid, _) = area.split_bottom(rows as f64 * (height + GAP) - GAP, 0.0);
    let rows = grid.rows(&vec![1.0; rows], GAP).into_iter().rev();
    let cells: Vec<Area> = rows.flat_map(|row| row.columns(&vec![1.0; columns], GAP)).collect();
    let cells: Vec<Area> = slots.into_iter().map(|slot| cells[slot]).collect();

    let is_decided = super::mode_of(board) == super::Mode::Decided;
    for (&(item, object), &cell) in shown.iter().zip(&cells) {
        let draw = |scene: &mut Scene| draw_dependent(scene, (item, object), cell);
        let write = if is_decided { object.write } else { None };
        match write {
            Some(Verb::Create) => scene.result_at_step(step::WRITTEN, draw),
            Some(_) => scene.at_step(step::WRITTEN, draw),
            None => draw(scene),
        }
    }
    for &gap in &cells[shown.len()..] {
        draw_gap(scene.painter(), gap);
    }
    cells
}

fn draw_gap(painter: &mut Painter, area: Area) {
    let style = T12.bold().centered().ink(Ink::Failed);
    painter.rounded(area, area.h / 2.0, "shape-panel is-absent");
    painter.label(area.center(), area.w, t!("loop-missing-pod"), style);
}

fn draw_dependent(scene: &mut Scene, (item, object): Drawn<'_>, area: Area) {
    let look = match (object.has_failed, item.state.mark, object.write) {
        (true, ..) => Some(Look::Failed),
        (_, StatusIcon::Off, _) => Some(Look::Absent),
        (.., Some(_)) => Some(Look::Active),
        _ => None,
    };

    if item.kind == Kind::Pod {
        let detail = object.notes.last().map(String::as_str);
        let style = PillStyle { look, detail, is_background: false, keeps_knob: true };
        return scene.pod(item, area, style);
    }

    let look = look.unwrap_or_default();
    scene.object(item, area, PANEL_RADIUS, &mut |painter, area| {
        painter.panel(area, look);
        let note_h = if object.notes.is_empty() || area.h < CARD_H_MIN { 0.0 } else { NOTE_H };
        let (note, name) =
            area.inset(CARD_PADDING).centered(area.w, 18.0 + note_h).split_bottom(note_h, 0.0);
        painter.kind_and_name(name.left_center(), name.w, &object.kind, &item.label);
        if note_h > 0.0 {
            let style = T12.bold_if(object.write.is_some()).ink(look.ink());
            draw_note(painter, note, &object.notes, style);
        }
    });
}
