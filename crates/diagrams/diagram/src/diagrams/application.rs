//! The Application map: a layered drawing of the call graph, one per namespace.
//!
//! A small application is drawn as an overview, which needs no memory. For any other, a full layout
//! picks the richest [`Level`] that fits, and stores every position in a
//! [`MapMemory`]. Later frames reuse those positions, so cards stay where they are until the size
//! or much of the application changes. If no level fits, the map wraps into bands and grows
//! downward, and [`Landmarks`] lead to its problems.

mod bands;
mod cards;
mod detailed;
mod edges;
mod graph;
mod landmarks;
mod order;
mod plan;
mod stubs;
mod tiles;

use std::rc::Rc;

use base::BTreeMap;
use i18n::t;
use protocol::model::application::{MapItem, Role, needs_tiles};
use protocol::{Item, Model};

use super::TOP;
use crate::board::Board;
use crate::scene::{Figure, Scene, Size};
use crate::style::{Ink, T12, T13};
use crate::text::{lines, width_of};
use bands::{BAND_GAP, BandPlans, Bands};
use cards::CardView;
pub use detailed::detailed_scale;
use graph::{Body, Calls, Graph, Scope};
pub use landmarks::{Landmarks, Rect};
use plan::Plan;

/// The space around the map.
const MARGIN_X: f64 = 16.0;
const MARGIN_Y: f64 = 6.0;
/// The padding of a namespace's panel, the height of its header, and the gap between panels.
const TRAY_PADDING: f64 = 14.0;
const TRAY_HEADER: f64 = 36.0;
const TRAY_RADIUS: f64 = 12.0;
const TRAY_GAP: f64 = 12.0;
/// How far a graph may reach into the padding on its right before it's laid out again.
const OVERHANG_MAX: f64 = 8.0;
/// The line height of the note on a map without calls.
const NOTE_LINE: f64 = 16.0;
const NOTE_LINES_MAX: usize = 3;
/// A smaller change in size, such as from a scroll bar, keeps the layout.
const RESIZE_MIN: f64 = 20.0;
/// The share of the space that a richer level may fill before the map returns to it.
const RICHER_SHARE: f64 = 0.85;

/// How much a card shows, from most to least.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// Every object has its own card, and Pods have names. Only a small application has this level.
    Detailed,
    /// Pods are dots.
    Standard,
    /// Two lines per card.
    Compact,
    /// One square per workload, without edges.
    #[default]
    Tiles,
}

/// The user's choices for the map.
#[derive(Clone, Copy, Debug, Default)]
pub struct MapOptions<'a> {
    /// The level, or `None` for the richest that fits.
    pub level: Option<Level>,
    /// The item whose edges are highlighted.
    pub selected: Option<&'a str>,
    /// The wall-clock time, by which a deleted card's spot is held.
    pub now_ms: f64,
    /// Whether the pointer is on a card, which postpones a full layout.
    pub is_pointed_at: bool,
}

/// The positions of the last layout. An empty memory causes a full layout.
#[derive(Default)]
pub struct MapMemory {
    /// The level in use.
    pub level: Level,
    /// Counts the full layouts.
    pub layouts: u32,
    /// The places to lead to if the map is larger than the view.
    pub landmarks: Landmarks,
    /// Whether a full layout has been postponed. The map must be drawn again soon.
    pub is_due: bool,
    /// Whether the last frame had the same size as the one before, so that cards may slide.
    pub is_same_room: bool,
    /// The space of the last full layout, and the level that the user had chosen for it.
    room: Option<Size>,
    chosen: Option<Level>,
    namespaces: BTreeMap<String, BandPlans>,
    /// The height kept for a note above the map. It stays when the note goes, so that no card
    /// moves.
    note_h: f64,
    /// Whether the last full layout fit the space.
    did_fit: bool,
    /// The number of cards added, removed or moved since the last full layout.
    changes: usize,
    /// The number of cards, calls, Services and chips at the last frame.
    parts: usize,
}

impl MapMemory {
    /// Makes the next layout a full one.
    pub fn clear(&mut self) {
        *self = MapMemory { layouts: self.layouts, ..MapMemory::default() };
    }
}

/// Lays out the map from scratch.
pub fn layout(board: &Board, size: Size) -> Scene {
    draw(board, size, MapOptions::default(), &mut MapMemory::default())
}

/// Lays out the map, keeping cards where `memory` has them if possible.
pub fn map(board: &Board, size: Size, options: MapOptions<'_>, memory: &mut MapMemory) -> Scene {
    let mut scene = draw(board, size, options, memory);
    crate::goals::mark(&mut scene, board);
    crate::differences::mark(&mut scene, board);
    scene.close(size);
    scene.fit_names(board);
    scene
}

fn draw(board: &Board, size: Size, options: MapOptions<'_>, memory: &mut MapMemory) -> Scene {
    let mut cards: Vec<CardView> =
        board.items().filter_map(|item| CardView::of(board, item)).collect();
    base::sort::by_key(&mut cards, |view| (&view.item.namespace, &view.item.name));
    let workloads = cards.iter().filter(|view| view.card.role == Role::Workload).count();

    let room = Size { w: size.w - 2.0 * MARGIN_X, h: size.h - TOP - 2.0 * MARGIN_Y };
    let is_same_room = memory.room.is_some_and(|old| {
        (old.w - room.w).abs() <= RESIZE_MIN && (old.h - room.h).abs() <= RESIZE_MIN
    });

    let chosen = options.level.filter(|level| *level != Level::Detailed);
    if chosen.is_none()
        && let Some(scene) = detailed::draw(board, size, options.selected)
    {
        *memory = MapMemory {
            level: Level::Detailed,
            layouts: memory.layouts + u32::from(memory.level != Level::Detailed || !is_same_room),
            landmarks: Landmarks::new(&scene, &cards, None),
            room: Some(room),
            is_same_room,
            ..MapMemory::default()
        };
        return scene;
    }

    let mut scene = Scene::default();
    if needs_tiles(workloads, cards.len()) || options.level == Some(Level::Tiles) {
        // Tiles keep no layout state. Count a new layout only at first or when they replace cards.
        memory.layouts += u32::from(memory.room.is_some() || memory.layouts == 0);
        memory.clear();
        tiles::draw(&mut scene, board, &cards, room);
        scene.w = size.w;
        memory.landmarks = Landmarks::new(&scene, &cards, None);
        return scene;
    }

    let has_calls = cards.iter().any(|view| !view.card.calls.is_empty());
    let note = note(workloads, has_calls, room.w);
    let note_h = NOTE_LINE * note.len() as f64 + if note.is_empty() { 0.0 } else { MARGIN_Y };

    // While an apply is in progress, each new object may change the best layout.
    let is_applying = 4 * cards.iter().filter(|view| view.card.is_new).count() > workloads;
    let parts = cards.iter().map(CardView::parts).sum();
    let has_changed = std::mem::replace(&mut memory.parts, parts) != parts;
    let is_same_view = is_same_room && memory.chosen == chosen;
    let is_steady = is_same_view && !(is_applying && has_changed);
    memory.is_due |= !is_steady || note_h > memory.note_h;
    memory.is_same_room = is_same_room;

    let mut scope = Scope { all: &cards, hubs: stubs::hubs(&cards), level: memory.level, room };
    let mut kept = if is_same_view { update(&scope, options.now_ms, memory) } else { None };

    // A full layout waits while the pointer is on a card, or a deleted card's spot is held.
    let mut plans = memory.namespaces.values().flat_map(|namespace| &namespace.plans);
    let is_holding = is_steady && plans.any(Plan::is_holding);
    if memory.is_due && !options.is_pointed_at && !is_holding {
        kept = None;
    }
    let mut panels = kept.unwrap_or_else(|| {
        memory.room = Some(room);
        memory.chosen = chosen;
        memory.note_h = note_h;
        let room = Size { h: room.h - note_h, ..room };
        arrange(&mut scope, room, is_steady.then_some(memory.level), memory)
    });

    if note_h <= memory.note_h {
        draw_note(&mut scene, (MARGIN_X, TOP), note);
    }
    paint(&mut scene, board, &mut panels, options.selected, memory);
    scene.w = if scene.w > size.w { scene.w + MARGIN_X } else { size.w };

    // A healthy map starts at the top card of the first column.
    let first_band = panels.iter().flatten().take(1).flat_map(|band| &band.nodes);
    let first_cards = first_band.filter(|node| matches!(node.body, Body::Card(_)));
    let entry = first_cards.min_by_key(|node| (node.column, node.y as i64));
    memory.landmarks = Landmarks::new(&scene, &cards, entry.map(|node| node.id.as_str()));
    scene
}

/// Returns the lines that explain why several workloads have no calls between them.
fn note(workloads: usize, has_calls: bool, width: f64) -> Vec<String> {
    if workloads > 1 && !has_calls {
        lines(t!("map-no-calls"), width, T12, NOTE_LINES_MAX)
    } else {
        Vec::new()
    }
}

fn draw_note(scene: &mut Scene, (x, y): (f64, f64), note: Vec<String>) {
    for (row, line) in note.into_iter().enumerate() {
        scene.painter().text(x, y + NOTE_LINE * (row + 1) as f64, line, T12.quiet());
    }
}

/// Splits sorted cards by namespace.
fn by_namespace<'a, 'b>(cards: &'b [CardView<'a>]) -> impl Iterator<Item = &'b [CardView<'a>]> {
    cards.chunk_by(|a, b| a.item.namespace == b.item.namespace)
}

/// Returns the space that a panel adds around a graph. A single namespace has no panel.
fn tray_extra(trays: usize) -> Size {
    match trays {
        0 | 1 => Size { w: 0.0, h: 0.0 },
        _ => Size { w: 2.0 * TRAY_PADDING, h: TRAY_HEADER + TRAY_PADDING },
    }
}

/// Fits the cards into the remembered layout. Returns `None` if the namespaces or bands have
/// changed.
fn update<'a>(scope: &Scope<'a>, now_ms: f64, memory: &mut MapMemory) -> Option<Vec<Bands<'a>>> {
    let mut panels = Vec::new();
    for group in by_namespace(scope.all) {
        let namespace = memory.namespaces.get_mut(group[0].item.namespace.as_str())?;
        let mut bands = namespace.graphs(group, scope)?;
        for (band, plan) in bands.iter_mut().zip(&mut namespace.plans) {
            let changes = plan.update(band, now_ms);
            let is_too_high = memory.did_fit && changes > 0 && band.size().h > plan.area.h;
            memory.is_due |= is_too_high || plan.right() > plan.area.w + OVERHANG_MAX;
            memory.changes += changes;
        }
        panels.push(bands);
    }

    // Once more than a quarter of the cards has changed, the old positions are no longer good.
    memory.is_due |= memory.changes > (scope.all.len() / 4).max(1);
    (panels.len() == memory.namespaces.len()).then_some(panels)
}

/// Makes a full layout at the richest level that fits. A level richer than `before` needs space to
/// spare, so that the map doesn't alternate between two levels.
fn arrange<'a>(
    scope: &mut Scope<'a>,
    room: Size,
    before: Option<Level>,
    memory: &mut MapMemory,
) -> Vec<Bands<'a>> {
    let extra = tray_extra(by_namespace(scope.all).count());
    scope.room = Size { w: room.w - extra.w, h: room.h - extra.h };
    let mut panels = Vec::new();
    let mut rows = Vec::new();

    for level in [Level::Standard, Level::Compact] {
        if memory.chosen.is_some_and(|chosen| chosen != level) {
            continue;
        }
        scope.level = level;

        // Unbroken edges say more than richer cards, so only the last level wraps.
        let may_wrap = level == memory.chosen.unwrap_or(Level::Compact);
        let panel = |group: &'a [CardView<'a>]| {
            let whole = Graph::new(&Vec::from_iter(group), scope, Calls::Edges, None);
            if may_wrap { bands::wrap(whole, scope) } else { vec![whole] }
        };
        panels = by_namespace(scope.all).map(panel).collect();
        rows = wrap(&panels, extra, room.w);

        let share = if before.is_some_and(|before| level < before) { RICHER_SHARE } else { 1.0 };
        memory.level = level;
        memory.did_fit = rows.iter().all(|row| row.size.w <= room.w * share)
            && stacked_height(&rows) <= room.h * share;
        if memory.did_fit {
            break;
        }
    }

    memory.changes = 0;
    memory.is_due = false;
    memory.layouts += 1;
    memory.namespaces.clear();

    // The rows share the spare height equally, and the panels of a row its spare width.
    let spare_h = ((room.h - stacked_height(&rows)).max(0.0) / rows.len() as f64).floor();
    let mut unplaced = panels.iter_mut();
    for (row, PanelRow { count, size }) in rows.into_iter().enumerate() {
        let spare_w = ((room.w - size.w).max(0.0) / count as f64).floor();
        for bands in unplaced.by_ref().take(count) {
            let area = Size { w: bands::size(bands).w + spare_w, h: size.h - extra.h + spare_h };
            memory.namespaces.insert(bands[0].namespace.into(), BandPlans::new(bands, area, row));
        }
    }
    panels
}

/// A row of namespaces' panels.
struct PanelRow {
    count: usize,
    size: Size,
}

/// Wraps panels into rows. `extra` is the space that each adds around its graph.
fn wrap(panels: &[Bands<'_>], extra: Size, width: f64) -> Vec<PanelRow> {
    let mut rows: Vec<PanelRow> = Vec::new();
    for size in panels.iter().map(|bands| bands::size(bands)) {
        let panel = Size { w: size.w + extra.w, h: size.h + extra.h };
        match rows.last_mut() {
            Some(row) if row.size.w + TRAY_GAP + panel.w <= width => {
                row.count += 1;
                row.size = Size { w: row.size.w + TRAY_GAP + panel.w, h: row.size.h.max(panel.h) };
            }
            _ => rows.push(PanelRow { count: 1, size: panel }),
        }
    }
    rows
}

fn stacked_height(rows: &[PanelRow]) -> f64 {
    rows.iter().map(|row| row.size.h + TRAY_GAP).sum::<f64>() - TRAY_GAP
}

/// Draws the panels, edges and cards.
fn paint(
    scene: &mut Scene,
    board: &Board,
    panels: &mut [Bands<'_>],
    selected: Option<&str>,
    memory: &MapMemory,
) {
    let has_trays = panels.len() > 1;
    let extra = tray_extra(panels.len());
    // Selecting a part of a card highlights the card's edges.
    let selected =
        selected.map(|key| board.item(key).and_then(|item| item.parent.as_deref()).unwrap_or(key));
    let plans_of = |bands: &Bands| &memory.namespaces[bands[0].namespace];

    let mut y = TOP + MARGIN_Y + memory.note_h;
    for row in panels.chunk_by_mut(|a, b| plans_of(a).row == plans_of(b).row) {
        let separate = |bands: &mut Bands| -> Vec<f64> {
            let plans = &plans_of(bands).plans;
            bands.iter_mut().zip(plans).map(|(band, plan)| plan.separate(band) + BAND_GAP).collect()
        };
        let pitches: Vec<Vec<f64>> = row.iter_mut().map(separate).collect();
        let heights = pitches.iter().map(|pitches| pitches.iter().sum::<f64>() - BAND_GAP);
        let h = heights.fold(0.0, f64::max) + extra.h;

        let mut x = MARGIN_X;
        for (bands, pitches) in row.iter_mut().zip(pitches) {
            let plans = &plans_of(bands).plans;
            let widths = plans.iter().map(|plan| plan.area.w.max(plan.right() - OVERHANG_MAX));
            let inner_w = widths.fold(0.0, f64::max);
            if has_trays {
                tray(scene, board, bands[0].namespace, [x, y, inner_w + extra.w, h]);
            }

            let left = x + extra.w / 2.0;
            let mut top = y + extra.h.min(TRAY_HEADER);
            for (index, band) in bands.iter_mut().enumerate() {
                if index > 0 {
                    scene.painter().across(left, left + inner_w, top - BAND_GAP / 2.0, "map-rule");
                }
                plans[index].position(band, left, top);
                paint_band(scene, band, selected, has_trays);
                top += pitches[index];
            }
            scene.w = scene.w.max(x + inner_w + extra.w);
            x += inner_w + extra.w + TRAY_GAP;
        }
        scene.h = y + h + MARGIN_Y;
        y += h + TRAY_GAP;
    }
}

fn paint_band(scene: &mut Scene, band: &Graph<'_>, selected: Option<&str>, on_tray: bool) {
    let ends = edges::draw(scene, band, selected, on_tray);
    for node in &band.nodes {
        cards::draw(scene, node, band.namespace, band.level);
    }
    scene.painter().shapes.extend(ends.shapes);
}

/// Draws a namespace's panel. Its header is the namespace's figure.
fn tray(scene: &mut Scene, board: &Board, namespace: &str, [x, y, w, h]: [f64; 4]) {
    const HEADER_H: f64 = TRAY_HEADER - 4.0;
    const PADDING: f64 = 12.0;
    const BASELINE: f64 = 22.5;
    const NAME_X: f64 = 34.0;
    /// The left edge of the totals, less the width of the name.
    const TOTALS_X: f64 = NAME_X + 10.0;
    /// The width that the name leaves to the icons and a count.
    const RESERVED_W: f64 = 72.0;
    const MARK_SIZE: f64 = 14.0;

    scene.painter().rect(x, y, w, h, TRAY_RADIUS, "map-tray");
    let Some(item) = board.item(&format!("namespace/{namespace}")) else { return };
    let Model::Application(MapItem::Namespace { workloads, pods, failing, .. }) = item.model else {
        return;
    };

    let totals = t!("map-tray-totals", workloads, pods);
    let problems = t!("map-tray-problems", failing);
    let name_w = width_of(&item.name, T13.bold()).min(w - RESERVED_W);
    let totals_end = TOTALS_X + name_w + width_of(&totals, T12);
    let problems_w =
        if failing > 0 { width_of(&problems, T12.bold()) + (MARK_SIZE + PADDING) } else { 0.0 };
    let has_totals = totals_end + problems_w + PADDING <= w;

    scene.item(item, [x, y, w, HEADER_H, TRAY_RADIUS], "map-header", |painter| {
        painter.rect(0.0, 0.0, w, HEADER_H, TRAY_RADIUS, "hit");
        painter.glyph("k-namespace", PADDING, 10.0, 16.0);
        painter.fitted(NAME_X, BASELINE, name_w + 1.0, &item.name, T13.bold());
        if has_totals {
            painter.text(TOTALS_X + name_w, BASELINE, totals, T12.quiet());
        }

        // A narrow header has only one number: that of the problems, or else of the workloads.
        if failing > 0 {
            let text = if has_totals { problems } else { failing.to_string() };
            let mark_x = w - (PADDING + MARK_SIZE + 4.0) - width_of(&text, T12.bold());
            painter.glyph("m-crash", mark_x, 11.0, MARK_SIZE);
            painter.text(w - PADDING, BASELINE, text, T12.bold().right().ink(Ink::Failed));
        } else if !has_totals {
            painter.text(w - PADDING, BASELINE, workloads.to_string(), T12.quiet().right());
        }
    });
}

/// Returns the nearest item in a direction. Arrow keys move between cards, or between the parts of
/// one card.
pub fn neighbor<'a>(
    scene: &'a Scene,
    key: Option<&str>,
    dx: f64,
    dy: f64,
) -> Option<&'a Rc<Figure>> {
    let parent = |figure: &'a Figure| figure.item.as_deref().map(|item: &'a Item| &item.parent);
    let Some(from) = key.and_then(|key| scene.figure(key)) else {
        return scene.figures().find(|figure| parent(figure) == Some(&None));
    };

    let (x, y) = from.center();
    let nearest = |level: Option<&Option<String>>| {
        let others =
            scene.figures().filter(|other| parent(other) == level && !Rc::ptr_eq(other, from));
        let parent_key = from.item.as_ref().and_then(|item| item.parent.as_deref());
        let scored = others.filter(|other| other.key() != parent_key).filter_map(|figure| {
            let (px, py) = figure.center();
            let ahead = (px - x) * dx + (py - y) * dy;
            let aside = ((px - x) * dy + (py - y) * dx).abs();
            // Each key prefers its own quadrant, so that a card far from all others isn't skipped.
            (ahead > 1.0).then_some(((aside > ahead, ahead.hypot(aside) as i64), figure))
        });
        scored.min_by_key(|(cost, _)| *cost).map(|(_, figure)| figure)
    };
    nearest(parent(from)).or_else(|| nearest(Some(&None)))
}

#[cfg(test)]
mod tests;
