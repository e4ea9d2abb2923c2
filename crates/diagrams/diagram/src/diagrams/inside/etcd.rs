//! etcd: five revisions as columns, the members that stored one of them, and the API server below.

mod grid;
mod raft;

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::etcd::{
    API_SERVER, Member, Part, QUORUM, Revision, Row, Value, WRITER,
};
use protocol::{HandleKind, Item, Model, StatusIcon, View};

use self::grid::Grid;
use super::wrapped::{draw_lines, height_of, wrap};
use super::{Controls, Frame, GAP, ROW_H, WIDE_FROM};
use crate::area::Area;
use crate::board::Board;
use crate::diagrams::TOP;
use crate::scene::{Scene, Size};
use crate::shapes::{COMPONENT_RADIUS, ChipFill, Look, STEEL_HEAD, Steel};
use crate::style::{Ink, T12, T13, T15, T18};
use crate::text::{fitting_style, width_of};

/// The height of the API server. On a phone, it has its title in a second row.
const BAR_H: f64 = 32.0;
const NARROW_BAR_H: f64 = 1.8 * BAR_H;
const BAR_PADDING: f64 = 12.0;
/// The height of a row in it, and the width for the handle on a phone.
const BAR_ROW_H: f64 = 26.0;
const NARROW_WRITER_W: f64 = 210.0;
/// The space between etcd and the API server, which the watch events cross.
const WATCH_H: f64 = 26.0;
const PADDING: f64 = 8.0;
const TIGHT_PADDING: f64 = 4.0;
/// The least height in which two members fit above each other.
const MEMBERS_H_MIN: f64 = 160.0;

/// The steps of the motion.
const WRITE_STEP: usize = 0;
const APPEND_STEP: usize = 2;
const STORED_STEP: usize = 4;
const COMMIT_STEP: usize = 6;
const WATCH_STEP: usize = 8;
/// How far the outline of an etcd that is down lies outside it.
const DOWN_OUTSET: f64 = 2.5;
/// The width of the change's card, and of the API server's title, apart from their text.
const CARD_FRAME_W: f64 = 10.0;
const TITLE_FRAME_W: f64 = 10.0;

const WRITE_LABEL_GAP: f64 = 9.0;
const WRITE_LABEL_W: f64 = 62.0;

/// How closely the parts are packed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Spacing {
    Usual,
    /// With less padding and no row of controls, so that the members and the keys fit a phone.
    Tight,
}

/// The diagram's items, each with its model.
#[derive(Default)]
struct Parts<'a> {
    revisions: Vec<(&'a Rc<Item>, &'a Revision)>,
    rows: Vec<(&'a Rc<Item>, &'a Row)>,
    values: Vec<(&'a Rc<Item>, &'a Value)>,
    watches: Vec<(&'a Rc<Item>, u8)>,
    members: Vec<(&'a Rc<Item>, Member)>,
}

fn part_of(item: &Item) -> Option<&Part> {
    match &item.model {
        Model::Etcd(part) => Some(part),
        _ => None,
    }
}

impl<'a> Parts<'a> {
    fn of(board: &'a Board) -> Parts<'a> {
        let mut parts = Parts::default();
        for item in board.items() {
            match part_of(item) {
                Some(Part::Revision(revision)) => parts.revisions.push((item, revision)),
                Some(Part::Key(row)) => parts.rows.push((item, row)),
                Some(Part::Value(value)) => parts.values.push((item, value)),
                Some(Part::Watch(column)) => parts.watches.push((item, *column)),
                Some(Part::Member(member)) => parts.members.push((item, *member)),
                _ => {}
            }
        }
        base::sort::by_key(&mut parts.values, |(_, value)| value.column);
        parts
    }

    /// Returns the revision that the diagram is about.
    fn shown(&self) -> Option<&'a Revision> {
        self.revisions.iter().map(|(_, revision)| *revision).find(|revision| revision.is_shown)
    }

    fn is_shown(&self, column: u8) -> bool {
        self.shown().is_some_and(|shown| shown.column == column)
    }
}

/// Lays out the diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let parts = Parts::of(board);
    let (size, spacing) = fit_members(board, &parts, size);
    let (controls, padding) = match spacing {
        Spacing::Usual => (Controls::InRowIfPossible, PADDING),
        Spacing::Tight => (Controls::BesideStrip, TIGHT_PADDING),
    };
    let frame = Frame::with_controls(&mut scene, View::Etcd, board, size, controls);
    let is_narrow = frame.is_narrow();

    let (bar, component) =
        frame.body.split_bottom(if is_narrow { NARROW_BAR_H } else { BAR_H }, WATCH_H);
    frame.beam(&mut scene, component);

    // The members keep their data without a quorum, so only the outline shows that etcd is down.
    scene.painter().component_body(component, true);
    if !frame.is_running {
        scene.painter().rounded(
            component.padded(-DOWN_OUTSET, -DOWN_OUTSET),
            COMPONENT_RADIUS + 2.0,
            "etcd-down",
        );
    }

    let (panel, table) = divide(component.padded(padding, padding), is_narrow, parts.members.len());
    let grid = Grid::new(table, component.bottom(), &parts);
    grid.draw(&mut scene, board, &parts);

    let write_x = match board.item(QUORUM) {
        _ if panel.h == 0.0 => None,
        Some(quorum) => Some(raft::draw(&mut scene, &parts, quorum, panel, !is_narrow, spacing)),
        None => draw_write_panel(&mut scene, &parts, panel),
    };
    if let Some(api_server) = board.item(API_SERVER) {
        let is_served = api_server.state.mark != StatusIcon::Off;
        if is_served
            && !is_narrow
            && let Some(x) = write_x
        {
            draw_write_wire(&mut scene, x, [bar.y, component.bottom(), panel.bottom()]);
        }

        let labels = Area { h: if is_narrow { BAR_ROW_H } else { bar.h }, ..bar };
        let (chip, title) = if is_narrow {
            bar.below(labels.bottom() - TIGHT_PADDING)
                .inset(TIGHT_PADDING)
                .split_right(NARROW_WRITER_W, 0.0)
        } else {
            bar.inset(TIGHT_PADDING).split_right(panel.w + TIGHT_PADDING, 0.0)
        };
        let title_end = draw_api_server(&mut scene, api_server, bar, title);
        let free_from = if is_narrow { bar.x } else { title_end };
        let free_to = if is_narrow { bar.right() } else { chip.x };
        let free = Area { x: free_from, w: free_to - free_from, ..labels };
        draw_watches(&mut scene, &parts, &grid, free);
        draw_writer(&mut scene, board, chip.centered(chip.w, BAR_ROW_H));
    }
    frame.finish(scene)
}

/// Divides etcd into the panel with the members or the write, and the table of keys.
fn divide(inside: Area, is_narrow: bool, members: usize) -> (Area, Area) {
    const GAP: f64 = 4.0;
    /// From this height, a phone has space for a higher panel.
    const TALL_FROM_H: f64 = 340.0;
    const MEMBERS_H: f64 = 176.0;
    const WRITE_H: f64 = 110.0;
    const MEMBERS_W_SHARE: f64 = 0.32;
    const WRITE_W_SHARE: f64 = 0.19;
    const WRITE_W_MIN: f64 = 128.0;

    if !is_narrow {
        let w = match members {
            0 => (inside.w * WRITE_W_SHARE).max(WRITE_W_MIN),
            _ => (inside.w * MEMBERS_W_SHARE).max(raft::width_min(members)),
        };
        return inside.split_right(w, PADDING);
    }

    let is_tall = inside.h >= TALL_FROM_H;
    match members {
        0 if is_tall => inside.split_top(WRITE_H, GAP),
        0 => inside.split_top(0.0, 0.0),
        _ if is_tall => inside.split_top(MEMBERS_H, GAP),
        _ => inside.split_top(MEMBERS_H_MIN, GAP),
    }
}

/// Returns the size and the spacing with which the members fit above the keys. If that size is
/// taller than the pane, the page scrolls.
fn fit_members(board: &Board, parts: &Parts<'_>, size: Size) -> (Size, Spacing) {
    /// The height of the frame, the API server and the grid's header.
    const REST_H: f64 = 186.0;
    const TIGHT_REST_H: f64 = REST_H - ROW_H - GAP - 2.0 * (PADDING - TIGHT_PADDING);
    const KEY_H_MIN: f64 = 24.0;
    const TIGHT_KEY_H_MIN: f64 = 22.0;

    let area = Area::of(board, size);
    if parts.members.is_empty() || area.w >= WIDE_FROM {
        return (size, Spacing::Usual);
    }

    let keys = parts.rows.len().max(3) as f64;

    // From the height of the guide's figure, the row of controls is at least partly in view.
    let is_low = size.h - TOP < crate::still::NARROW.h;
    let tight_h = MEMBERS_H_MIN + keys * TIGHT_KEY_H_MIN + TIGHT_REST_H;
    if is_low && tight_h <= area.h {
        return (size, Spacing::Tight);
    }

    let usual_h = MEMBERS_H_MIN + keys * KEY_H_MIN + REST_H;
    (Size { h: size.h + (usual_h - area.h).max(0.0), ..size }, Spacing::Usual)
}

/// Draws who made the shown write and what it changed, for an etcd without Raft. Returns the x of
/// the write's wire.
fn draw_write_panel(scene: &mut Scene, parts: &Parts<'_>, panel: Area) -> Option<f64> {
    const AUTHOR_W_SHARE: f64 = 0.45;
    const AUTHOR_H_SHARE: f64 = 0.42;
    const ARROW_H: f64 = 22.0;

    scene.painter().steel_well(panel);
    let revision = parts.shown()?;
    let (_, value) = parts.values.iter().find(|(_, value)| value.column == revision.column)?;

    let inside = panel.padded(PADDING, PADDING);
    let is_wide = inside.w > 2.0 * inside.h;
    let (author, change) = if is_wide {
        inside.split_left(inside.w * AUTHOR_W_SHARE, PADDING)
    } else {
        inside.split_bottom(inside.h * AUTHOR_H_SHARE, 0.0)
    };

    let size = fitting_style(&revision.author, author.w, &[T18.bold(), T15.bold(), T13.bold()]);
    let mut lines =
        wrap(t!("drawing-etcd-written-by"), author.w, T12.centered().ink(Ink::OnSteelQuiet), 1);
    lines.extend(wrap(&revision.author, author.w, size.centered().ink(Ink::OnSteel), 3));
    scene.painter().at_step(WRITE_STEP, |painter| draw_lines(painter, author, &lines));

    let caption = value.captions.first()?;
    let size = fitting_style(caption, change.w - CARD_FRAME_W, &[T15.bold(), T13.bold()]);
    let new_lines = wrap(caption, change.w - CARD_FRAME_W, size.centered().ink(Ink::OnLamp), 2);
    let old_lines = wrap(&value.replaced, change.w, T13.centered().ink(Ink::OnSteelQuiet), 2);
    let arrow_h = if old_lines.is_empty() { 0.0 } else { ARROW_H };

    let card_h = height_of(&new_lines) + 2.0 * PADDING;
    let block = change.centered(change.w, height_of(&old_lines) + arrow_h + card_h);
    let (old, card) = block.split_top(height_of(&old_lines), arrow_h);
    draw_lines(scene.painter(), old, &old_lines);
    scene.painter().at_step(STORED_STEP, |painter| {
        if arrow_h > 0.0 {
            let x = card.center_x();
            let points = [(x, old.bottom() + 4.0), (x, card.y - 2.0)];
            painter.pointed(&points, STEEL_HEAD, Steel::Active.class());
        }
        painter.steel_part(card, true);
        draw_lines(painter, card, &new_lines);
    });
    Some(panel.center_x())
}

/// Draws the write's way from the API server, over etcd's edge, to the panel.
fn draw_write_wire(scene: &mut Scene, x: f64, [start, edge, end]: [f64; 3]) {
    scene.painter().at_step(WRITE_STEP, |painter| {
        painter.line(&[(x, start), (x, edge)], "wire bold flush is-active");
        painter.line(&[(x, edge), (x, end)], "wire bold flush steel-active");

        let at = (x + WRITE_LABEL_GAP, (start + edge) / 2.0);
        painter.label(at, WRITE_LABEL_W, t!("drawing-etcd-write"), T12.bold().ink(Ink::Accent));
    });
}

/// Draws the API server as a bar. Returns where its title ends.
fn draw_api_server(scene: &mut Scene, item: &Rc<Item>, bar: Area, title: Area) -> f64 {
    let is_running = item.state.mark != StatusIcon::Off;
    let style = if is_running { T13.bold().ink(Ink::OnSteel) } else { T13.bold().ink(Ink::Failed) };
    let text = format!("{} {}", item.label, item.state.word);
    let text = if width_of(&text, style) <= title.w - TITLE_FRAME_W {
        text.trim_end()
    } else {
        &item.label
    };

    scene.object(item, bar, COMPONENT_RADIUS, &mut |painter, area| {
        painter.component_body(area, is_running);
        painter.label(
            (BAR_PADDING, title.center_y() - bar.y),
            title.w - TITLE_FRAME_W,
            text,
            style,
        );
    });
    bar.x + BAR_PADDING + width_of(text, style)
}

/// Draws each watch event below its column, and its resource within `labels` as far as those fit.
fn draw_watches(scene: &mut Scene, parts: &Parts<'_>, grid: &Grid, labels: Area) {
    /// How far an event's figure reaches to each side of its arrow.
    const REACH: f64 = 9.0;
    const HEAD: f64 = 8.0;
    const EVENT_Y: f64 = 9.5;
    const EVENT_RADIUS: f64 = 4.6;
    /// The caption before the first arrow.
    const CAPTION_GAP: f64 = 14.0;
    const CAPTION_W: f64 = 100.0;

    // The shown revision comes first, so that its label gets space.
    let mut watches = parts.watches.clone();
    base::sort::by_key(&mut watches, |(_, column)| !parts.is_shown(*column));

    let mut taken: Vec<Area> = Vec::new();
    for (item, column) in watches {
        let is_shown = parts.is_shown(column);
        let (look, style) = if is_shown {
            (Look::Active, T12.bold().centered().ink(Ink::SteelActive))
        } else {
            (Look::Normal, T12.centered().ink(Ink::OnSteelQuiet))
        };
        let x = grid.column(column).center_x();

        let w = width_of(&item.label, style) + PADDING;
        let label = Area { x: (x - w / 2.0).min(labels.right() - w), w, ..labels };
        let has_label = labels.contains(label) && taken.iter().all(|other| !other.overlaps(label));
        taken.extend(has_label.then_some(label));

        let draw = |scene: &mut Scene| {
            let area = Area { x: x - REACH, y: labels.y - WATCH_H, w: 2.0 * REACH, h: WATCH_H };
            scene.object(item, area, 6.0, &mut |painter, _| {
                painter.pointed(&[(REACH, 1.0), (REACH, WATCH_H)], HEAD, look.class());
                painter.circle(
                    REACH,
                    EVENT_Y,
                    EVENT_RADIUS,
                    format!("watch-event {}", look.class()),
                );
            });
            if has_label {
                scene.painter().label(label.center(), w, &item.label, style);
            }
        };
        if is_shown { scene.at_step(WATCH_STEP, draw) } else { draw(scene) }
    }

    if let Some(first) = parts.watches.iter().map(|(_, column)| *column).min() {
        let at = (grid.column(first).center_x() - CAPTION_GAP, labels.y - WATCH_H / 2.0);
        scene.painter().label(at, CAPTION_W, t!("drawing-etcd-watches"), T12.quiet().right());
    }
}

/// Draws the handle that writes a ConfigMap, at the right end of an area.
fn draw_writer(scene: &mut Scene, board: &Board, space: Area) {
    const CHIP_FRAME_W: f64 = 36.0;
    const CHIP_W_MIN: f64 = 120.0;

    let Some(item) = board.item(WRITER) else { return };
    let (Some(Part::Writer(forms)), Some(handle)) = (part_of(item), item.handle(HandleKind::Value))
    else {
        return;
    };

    let width = |text: &str| width_of(text, T12.mono()) + CHIP_FRAME_W;
    let Some(text) = forms.iter().find(|text| width(text) <= space.w) else { return };
    let (area, _) = space.split_right(width(text).max(space.w.min(CHIP_W_MIN)), 0.0);
    scene.object(item, area, 7.0, &mut |painter, area| {
        painter.small_chip(area, text, ChipFill::Plain, Some(handle));
    });
}
