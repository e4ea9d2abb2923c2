//! The list of controllers: beside the loop, above it, or instead of it.

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::controllers::{DIRECTORY, Part};
use protocol::{Item, View};

use super::parts;
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::diagrams::inside::managers::ranked;
use crate::scene::{LinkTarget, Scene};
use crate::shapes::{Badge, INNER_RADIUS};
use crate::style::{Ink, T12, T13, T15, T18, TextStyle};
use crate::text::{fitting_style, width_of};

const ROW_H: f64 = 24.0;
const COLUMN_W: f64 = 152.0;
/// The space before a controller's name, for its lamp.
const LAMP_W: f64 = 26.0;
/// The height of the open controller's row, as a multiple of the others'.
const OPEN_WEIGHT: f64 = 1.35;
/// How far the open controller's tab reaches into the well: beside it, and above it.
const TAB_OVERLAP_W: f64 = 16.0;
const TAB_OVERLAP_H: f64 = 20.0;
const LINK_ICON: f64 = 12.0;
const LARGEST_NAME_FROM_H: f64 = 30.0;

/// A controller in the list.
#[derive(Clone, Copy)]
struct Entry<'a> {
    item: &'a Rc<Item>,
    is_open: bool,
    has_written: bool,
}

/// Draws the list at the left of the component. Returns the area for the loop.
pub fn draw_column(scene: &mut Scene, board: &Board, area: Area, is_running: bool) -> Area {
    let (column, well) = area.split_left(COLUMN_W, 0.0);
    let (title, rest) = column.split_top(ROW_H - 2.0, 0.0);
    let (link, rest) = rest.split_bottom(ROW_H, 0.0);
    let style = T12.bold().ink(quiet(is_running));
    let at = (title.x + 6.0, title.center_y());
    scene.painter().label(at, title.w, t!("loop-controllers"), style);

    let entries = choose(board, count_fitting(rest.h - 8.0, ROW_H, 0.0) as f64, |_| 1.0);
    let weights: Vec<f64> =
        entries.iter().map(|entry| if entry.is_open { OPEN_WEIGHT } else { 1.0 }).collect();
    let rows = rest.rows(&weights, 0.0);
    if is_running {
        let open = entries.iter().position(|entry| entry.is_open);
        draw_well(
            scene,
            well,
            open.map(|index| Area { w: column.w + TAB_OVERLAP_W, ..rows[index] }),
        );
    }

    for (entry, row) in entries.iter().zip(rows) {
        entry.draw(scene, row, is_running);
    }
    draw_link(scene, link.split_left(LAMP_W, 0.0).1, [t!("loop-all"); 2], 0, is_running);
    well
}

/// Draws the list as tabs at the top of the component. Returns the area for the loop.
pub fn draw_row(scene: &mut Scene, board: &Board, area: Area, is_running: bool) -> Area {
    let (row, well) = area.split_top(ROW_H, 0.0);
    let label = t!("loop-all-short");
    let (link, mut rest) = row.split_right(width_of(label, T13.bold()) + 24.0, 4.0);

    let mut tabs = Vec::new();
    for entry in choose(board, rest.w, Entry::tab_width) {
        let (tab, later) = rest.split_left(entry.tab_width().min(rest.w), 0.0);
        tabs.push((entry, tab));
        rest = later;
    }
    if is_running {
        let open = tabs.iter().find(|(entry, _)| entry.is_open);
        draw_well(scene, well, open.map(|(_, tab)| Area { h: tab.h + TAB_OVERLAP_H, ..*tab }));
    }

    for (entry, tab) in tabs {
        entry.draw(scene, tab, is_running);
    }
    draw_link(scene, link, [label, t!("loop-all")], 0, is_running);
    well
}

/// Draws as many of all controllers as fit, from the one at index `first`, and a link to the next.
pub fn draw_directory(
    scene: &mut Scene,
    board: &Board,
    area: Area,
    first: usize,
    is_running: bool,
) {
    let entries = entries(board);
    let first = if first < entries.len() { first } else { 0 };
    let widest =
        entries.iter().map(|entry| width_of(&entry.item.label, T12.bold())).fold(0.0, f64::max);
    let columns = count_fitting(area.w, widest + LAMP_W + 4.0, 0.0).max(1);
    let rows = count_fitting(area.h, ROW_H, 0.0).min(entries.len().div_ceil(columns)).max(2);

    let columns = area.columns(&vec![1.0; columns], 0.0).into_iter();
    let mut cells: Vec<Area> =
        columns.flat_map(|column| column.rows(&vec![1.0; rows], 0.0)).collect();
    if (first > 0 || entries.len() > cells.len())
        && let Some(cell) = cells.pop()
    {
        let (label, next) = match first + cells.len() {
            next if next < entries.len() => (t!("loop-more"), next),
            _ => (t!("loop-first"), 0),
        };
        draw_link(scene, cell.split_left(LAMP_W, 0.0).1, [label; 2], next, is_running);
    }

    for (entry, cell) in entries[first..].iter().zip(cells) {
        if entry.is_open && is_running {
            scene.painter().steel_well(cell);
        }
        entry.draw(scene, cell, is_running);
    }
}

fn entries(board: &Board) -> Vec<Entry<'_>> {
    let controllers = parts(board).filter_map(|(item, part)| match *part {
        Part::Controller { is_open, has_written } => {
            Some((item, Entry { item, is_open, has_written }))
        }
        _ => None,
    });
    ranked(controllers.collect()).into_iter().map(|(_, entry)| entry).collect()
}

/// Returns the entries that fit in a length, in the list's order. The open one always does, and
/// those that have written come before the others.
fn choose<'a>(board: &'a Board, length: f64, size: fn(&Entry<'a>) -> f64) -> Vec<Entry<'a>> {
    let mut entries = entries(board);
    base::sort::by_key(&mut entries, |entry| (!entry.is_open, !entry.has_written));

    let mut used = 0.0;
    entries.retain(|entry| {
        used += size(entry);
        entry.is_open || used <= length
    });
    base::sort::by_key(&mut entries, |entry| -entry.item.rank);
    entries
}

/// Draws the well of the loop, with the tab that joins it to the open controller.
fn draw_well(scene: &mut Scene, well: Area, tab: Option<Area>) {
    // The second pass covers the outlines where the two overlap.
    for class in ["steel-well", "steel-well seamless"] {
        for area in tab.into_iter().chain([well]) {
            scene.painter().rounded(area, INNER_RADIUS, class);
        }
    }
}

/// Draws a link to a page of the directory. `name` is the label for screen readers.
fn draw_link(
    scene: &mut Scene,
    area: Area,
    [label, name]: [&str; 2],
    first: usize,
    is_running: bool,
) {
    let (color, icon) = if is_running {
        (Ink::SteelActive, "line-icon on-steel")
    } else {
        (Ink::Accent, "line-icon accent")
    };
    let style = fitting_style(label, area.w - 16.0, &[T13.bold(), T12.bold()]).ink(color);
    scene.painter().label(area.left_center(), area.w, label, style);

    let icon_x = area.x + width_of(label, style) + 3.0;
    if icon_x + LINK_ICON <= area.right() {
        scene.painter().glyph_as(
            "h-right",
            icon_x,
            area.center_y() - LINK_ICON / 2.0,
            (LINK_ICON, LINK_ICON),
            icon,
        );
    }
    let focus = Some(format!("controller/{DIRECTORY}{first}"));
    scene.lead(area, name, LinkTarget::Diagram(View::Controllers, focus));
}

fn quiet(is_running: bool) -> Ink {
    if is_running { Ink::OnSteelQuiet } else { Ink::Quiet }
}

impl Entry<'_> {
    fn tab_width(&self) -> f64 {
        let size = if self.is_open { T13 } else { T12 };
        LAMP_W + width_of(&self.item.label, size.bold()) + 8.0
    }

    fn draw(&self, scene: &mut Scene, area: Area, is_running: bool) {
        let label = &self.item.label;
        let width = area.w - LAMP_W - 3.0;
        let bright = if is_running { Ink::OnSteel } else { Ink::Normal };
        let (fonts, color): (&[TextStyle], _) = match (self.is_open, self.has_written) {
            (true, _) => (&[T18.bold(), T15.bold(), T13.bold(), T12.bold()], bright),
            (false, true) => (&[T13.bold(), T12.bold()], bright),
            (false, false) => (&[T13, T12], quiet(is_running)),
        };
        let fonts = if self.is_open && area.h < LARGEST_NAME_FROM_H { &fonts[1..] } else { fonts };
        let style = fitting_style(label, width - 4.0, fonts).ink(color);

        scene.object(self.item, area, 8.0, &mut |painter, area| {
            const LAMP_X: f64 = 14.0;
            const LAMP_RADIUS: f64 = 7.0;

            let (x, y) = (LAMP_X, area.center_y());
            match (self.is_open && is_running, self.has_written) {
                (true, _) => painter.circle(x, y, LAMP_RADIUS, "steel-fill steel-active"),
                (false, true) => painter.badge((x, y), LAMP_RADIUS, Badge::Passed),
                (false, false) => painter.circle(x, y, LAMP_RADIUS / 2.0, "steel-fill steel-idle"),
            }
            painter.name((LAMP_W, y), width, label, style);
        });

        let target = LinkTarget::Diagram(View::Controllers, Some(self.item.key.clone()));
        scene.lead(area, &self.item.spoken, target);
    }
}
