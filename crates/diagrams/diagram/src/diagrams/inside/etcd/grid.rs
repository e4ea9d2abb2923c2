//! Keys against revisions. A light bar lasts as long as the value of a drawn write is current.

use std::rc::Rc;

use i18n::t;
use protocol::Item;
use protocol::model::inside::etcd::{KEY_SPACE, Revision, Row, Value};

use super::{COMMIT_STEP, Parts};
use crate::area::Area;
use crate::board::Board;
use crate::painter::{Painter, n};
use crate::scene::Scene;
use crate::shapes::INNER_RADIUS;
use crate::style::{Ink, T12, T13, T15, T18, T20, TextStyle};
use crate::text::{fitting_style, width_of};

/// The columns' shares of the width. The last is wider, because its caption has nowhere else to go.
const WIDTHS: [f64; 5] = [1.0, 1.0, 1.0, 1.0, 1.45];
const COLUMNS: usize = WIDTHS.len();
/// The width of the bars before the first column.
const LEAD_W: f64 = 10.0;
/// The indent of a key below the prefix.
const INDENT: f64 = 20.0;
const ROW_H_MAX: f64 = 50.0;
const BAR_H_MAX: f64 = 26.0;
const BAR_RADIUS: f64 = 4.0;
/// The width that the dot at the start of a value takes.
const DOT_W: f64 = 17.0;
/// The distance of that dot's center from the start of its bar.
const DOT_X: f64 = 9.0;
/// From this width, the keys are indented as a tree.
const TREE_FROM_W: f64 = 130.0;
/// From these heights, a key has larger text, and its folder above it.
const LARGE_KEY_FROM_H: f64 = 36.0;
const FOLDER_FROM_H: f64 = 27.0;
const LARGE_VALUE_FROM_W: f64 = 72.0;
/// The gap between the bars of two rows, and that before the next column.
const BAR_GAP: f64 = 6.0;
const BAR_END_GAP: f64 = 2.0;
/// The least distance between two texts in the header.
const HEADER_GAP: f64 = 12.0;
/// The distance of the tree's trunk from the left edge of the keys.
const TRUNK_X: f64 = 8.0;
/// How far a key and its folder are from the middle of their row, with its limits.
const LINE_OFFSET_SHARE: f64 = 0.2;
const LINE_OFFSET_MIN: f64 = 6.5;
const LINE_OFFSET_MAX: f64 = 8.5;
/// The width that a caption leaves free: after the dot, without it, and before the bar.
const CAPTION_END_GAP: f64 = 3.0;
const CAPTION_MARGINS: f64 = 4.0;
const OUTSIDE_MARGINS: f64 = 8.0;

const LABEL_RADIUS: f64 = 6.0;
const PREFIX_INDENT: f64 = 4.0;
const PREFIX_FRAME_W: f64 = 6.0;
const DOT_RADIUS: f64 = 4.0;

/// Where the rows and columns are.
pub struct Grid {
    header: Area,
    keys: Area,
    columns: Vec<Area>,
    row_h: f64,
    /// The bottom edge of etcd, where the lines of the revisions end.
    edge_y: f64,
}

impl Grid {
    /// Divides an area. Fewer than five revisions take the last columns.
    pub(super) fn new(area: Area, edge_y: f64, parts: &Parts<'_>) -> Grid {
        const HEADER_SHARE: f64 = 0.14;
        const HEADER_H_MIN: f64 = 22.0;
        const HEADER_H_MAX: f64 = 32.0;
        const KEYS_SHARE: f64 = 0.29;
        const KEYS_W_MIN: f64 = 122.0;
        const KEYS_W_MAX: f64 = 200.0;

        let (header, below) =
            area.split_top((area.h * HEADER_SHARE).clamp(HEADER_H_MIN, HEADER_H_MAX), 2.0);
        let keys_w = (area.w * KEYS_SHARE).clamp(KEYS_W_MIN, KEYS_W_MAX);
        let (keys, _) = below.split_left(keys_w, 0.0);

        let (_, cells) = area.split_left(keys_w, LEAD_W);
        let mut columns = cells.columns(&WIDTHS, 0.0);
        columns.drain(..COLUMNS - parts.revisions.len().clamp(1, COLUMNS));

        let row_h = (keys.h / parts.rows.len().max(1) as f64).min(ROW_H_MAX);
        Grid { header, keys, columns, row_h, edge_y }
    }

    /// Returns a column, with its header.
    pub fn column(&self, column: u8) -> Area {
        self.columns[usize::from(column).min(self.columns.len() - 1)]
    }

    fn row(&self, row: &Row) -> Area {
        Area { y: self.keys.y + f64::from(row.row) * self.row_h, h: self.row_h, ..self.keys }
    }

    /// Returns the bar of a row between two x coordinates.
    fn bar(&self, row: &Row, left: f64, right: f64) -> Area {
        let row = Area { x: left, w: right - left, ..self.row(row) };
        row.centered(row.w, (self.row_h - BAR_GAP).min(BAR_H_MAX))
    }

    /// Draws the grid.
    pub(super) fn draw(&self, scene: &mut Scene, board: &Board, parts: &Parts<'_>) {
        if let Some(key_space) = board.item(KEY_SPACE) {
            self.draw_prefix(scene, key_space);
        }
        for (item, revision) in &parts.revisions {
            self.draw_revision(scene, item, revision);
        }

        for (item, row) in &parts.rows {
            self.draw_key(scene, item, row);
            self.draw_other_versions(scene.painter(), row);

            // A caption that doesn't fit on its bar can take the free space before it.
            let mut free_from = self.keys.right();
            let values =
                parts.values.iter().filter(|(value, _)| value.parent.as_ref() == Some(&item.key));
            for (item, value) in values {
                let is_shown = parts.is_shown(value.column);
                let draw = |scene: &mut Scene| {
                    self.draw_value(scene, item, value, row, free_from, is_shown)
                };
                if is_shown {
                    scene.result_at_step(COMMIT_STEP, draw)
                } else {
                    draw(scene)
                }
                free_from = self.column(value.column + value.span.max(1) - 1).right();
            }
        }
    }

    fn draw_prefix(&self, scene: &mut Scene, item: &Rc<Item>) {
        let space = Area { w: self.columns[0].x - self.header.x, ..self.header };
        let sizes = [T18.bold(), T15.bold(), T13.bold(), T12.bold()];
        let style = fitting_style(&item.label, space.w - PREFIX_FRAME_W, &sizes).ink(Ink::OnSteel);
        let area =
            Area { w: (width_of(&item.label, style) + PREFIX_FRAME_W).min(space.w), ..space };

        // The end of a long prefix names the resource.
        let resource = item.label.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
        scene.object(item, area, LABEL_RADIUS, &mut |painter, area| {
            let at = (PREFIX_INDENT, area.center_y());
            if !painter.label_if_fits(at, area.w - PREFIX_INDENT, &item.label, style) {
                painter.name(at, area.w - PREFIX_INDENT, &format!("{resource}/"), style);
            }
        });

        let at = (space.right() - 2.0, space.center_y());
        let free_w = space.w - area.w - HEADER_GAP;
        let style = T12.right().ink(Ink::OnSteelQuiet);
        scene.painter().label_if_fits(at, free_w, t!("drawing-etcd-revision"), style);
    }

    fn draw_revision(&self, scene: &mut Scene, item: &Rc<Item>, revision: &Revision) {
        let column = self.column(revision.column);
        let header = Area { h: self.header.h, ..column };
        let below = column.below(header.bottom());

        if revision.is_shown {
            scene.painter().at_step(COMMIT_STEP, |painter| {
                painter.rounded(column, INNER_RADIUS, "shown-revision")
            });
        } else {
            scene.painter().down(below.center_x(), below.y, self.edge_y, "revision-line");
        }
        if revision.follows_gap {
            // Two slashes mark the revisions that are skipped.
            let (x, y) = (n(header.x - 4.0), n(header.center_y() + 7.0));
            scene.painter().path(format!("M{x} {y}l4-14m0 14l4-14"), "key-tree");
        }

        let (sizes, color): (&[TextStyle], _) = if revision.is_shown {
            (&[T20.bold(), T18.bold(), T15.bold(), T13.bold(), T12.bold()], Ink::OnSteel)
        } else {
            (&[T15, T13, T12], Ink::OnSteelQuiet)
        };
        let style = fitting_style(&item.label, header.w - HEADER_GAP, sizes).centered().ink(color);
        scene.object(item, header, 8.0, &mut |painter, area| {
            painter.label(area.center(), area.w, &item.label, style);
        });
    }

    fn draw_key(&self, scene: &mut Scene, item: &Rc<Item>, row: &Row) {
        let indent = if self.keys.w >= TREE_FROM_W { INDENT } else { 0.0 };
        let (branch, area) = self.row(row).split_left(indent, 0.0);
        if indent > 0.0 {
            let (x, y) = (branch.x + TRUNK_X, branch.center_y());
            let points = [(x, self.keys.y), (x, y), (branch.right() - 2.0, y)];
            scene.painter().line(&points, "key-tree");
        }

        let folders: Vec<&str> = row.folders.iter().map(String::as_str).collect();
        let sizes: &[TextStyle] = if area.h >= LARGE_KEY_FROM_H {
            &[T15.bold(), T13.bold(), T12.bold()]
        } else {
            &[T13.bold(), T12.bold()]
        };
        let style = fitting_style(&item.label, area.w - 4.0, sizes).ink(Ink::OnSteel);
        let offset = (area.h * LINE_OFFSET_SHARE).clamp(LINE_OFFSET_MIN, LINE_OFFSET_MAX);

        scene.object(item, area, LABEL_RADIUS, &mut |painter, area| {
            let y = area.center_y();
            let w = area.w - 2.0;
            let has_folder = area.h >= FOLDER_FROM_H
                && painter.first_label((2.0, y - offset), w, &folders, T12.ink(Ink::OnSteelQuiet));
            painter.name((2.0, if has_folder { y + offset } else { y }), w, &item.label, style);
        });
    }

    /// Draws a dark bar wherever the key exists. The drawn writes cover parts of it.
    fn draw_other_versions(&self, painter: &mut Painter, row: &Row) {
        let lead = (self.columns[0].x - LEAD_W, self.columns[0].x);
        let spans =
            [lead].into_iter().chain(self.columns.iter().map(|column| (column.x, column.right())));

        let mut bars: Vec<(f64, f64)> = Vec::new();
        for ((left, right), _) in spans.zip(&row.exists).filter(|(_, exists)| **exists) {
            match bars.last_mut() {
                Some((_, end)) if left - *end < 1.0 => *end = right,
                _ => bars.push((left, right)),
            }
        }
        for (left, right) in bars {
            painter.rounded(self.bar(row, left, right - BAR_END_GAP), BAR_RADIUS, "steel-part");
        }
    }

    fn draw_value(
        &self,
        scene: &mut Scene,
        item: &Rc<Item>,
        value: &Value,
        row: &Row,
        free_from: f64,
        is_shown: bool,
    ) {
        let first = self.column(value.column);
        let last = self.column(value.column + value.span.max(1) - 1);
        let captions: Vec<&str> = value.captions.iter().map(String::as_str).collect();

        let size = if first.w >= LARGE_VALUE_FROM_W { T13.bold() } else { T12.bold() };
        let fitting = |w: f64| captions.iter().position(|caption| width_of(caption, size) <= w);

        // The dot is on the revision's line, if an earlier version leads up to it and the caption
        // fits.
        let whole = self.bar(row, first.x + 1.0, last.right() - BAR_END_GAP);
        let from_line = self.bar(row, first.center_x() - DOT_X, whole.right());
        let has_space =
            fitting(from_line.w - DOT_W - CAPTION_END_GAP) == fitting(whole.w - CAPTION_MARGINS);
        let follows_dark_bar = row.exists[usize::from(value.column)] && free_from < first.x - 1.0;
        let is_on_line = has_space && value.span > 0 && follows_dark_bar;
        let bar = if is_on_line { from_line } else { whole };

        // The caption goes after the dot, or else takes the dot's place, or else goes before the
        // bar.
        let is_deletion = value.span == 0;
        let on_bar = if is_deletion { None } else { fitting(bar.w - DOT_W - CAPTION_END_GAP) };
        let without_dot = if is_deletion { None } else { fitting(bar.w - CAPTION_MARGINS) };
        let before = fitting(first.x - free_from - OUTSIDE_MARGINS);

        scene.object(item, bar, BAR_RADIUS, &mut |painter, area| {
            if is_deletion {
                return draw_deletion(painter, area, first.w / 2.0 - 1.0, is_shown);
            }

            painter.rounded(area, BAR_RADIUS, fill_of(is_shown));
            let style = size.ink(Ink::OnLamp);
            if let (None, Some(index)) = (on_bar, without_dot) {
                return painter.label(area.center(), area.w, captions[index], style.centered());
            }

            let y = area.center_y();
            let caption = on_bar.map(|index| captions[index]);
            painter.circle(DOT_X, y, DOT_RADIUS, Ink::OnLamp.class());
            painter.first_label((DOT_W, y), area.w, caption.as_slice(), style);
        });

        if without_dot.is_none()
            && let Some(index) = before
        {
            let style = size.right().ink(Ink::OnSteel);
            scene.painter().label((first.x - 5.0, bar.center_y()), first.x, captions[index], style);
        }
    }
}

/// Draws a cross at `x`, and extends the key's dark bar up to it.
fn draw_deletion(painter: &mut Painter, bar: Area, x: f64, is_shown: bool) {
    const OVERLAP: f64 = 6.0;
    const CROSS: f64 = 16.0;

    let y = bar.center_y();
    painter.rounded(Area { x: -OVERLAP, w: x + OVERLAP, ..bar }, 0.0, "steel-part");
    painter.circle(x, y, bar.h / 2.0, fill_of(is_shown));
    painter.glyph_as(
        "h-remove",
        x - CROSS / 2.0,
        y - CROSS / 2.0,
        (CROSS, CROSS),
        "line-icon on-lamp",
    );
}

fn fill_of(is_shown: bool) -> &'static str {
    if is_shown { "steel-fill steel-active" } else { "stored-value" }
}
