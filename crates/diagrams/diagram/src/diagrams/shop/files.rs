//! Draws the PVCs, and the lines of a file in a Pod or on a PVC.

use std::rc::Rc;

use i18n::t;
use protocol::Item;
use protocol::model::shop::{File, Part};

use super::{Shop, part};
use crate::area::Area;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{INNER_RADIUS, Look};
use crate::style::{T12, T13, T15, TextStyle};
use crate::text::{lines, width_of};

const LINE_H: f64 = 15.0;
const LINE: TextStyle = T13.mono();
/// From this height of its side, a volume has its name above its file, instead of before it.
const STACKED_FROM_H: f64 = 60.0;
const TITLE_H: f64 = 22.0;
const GAP: f64 = 6.0;

/// Draws a PVC as a cylinder, with its file.
pub fn claim(scene: &mut Scene, shop: &Shop<'_>, item: &Rc<Item>, area: Area) {
    let Some(Part::Claim { file }) = part(item) else { return };
    let caption = if shop.has_names { t!("shop-label-volume") } else { t!("shop-label-disk") };

    scene.object(item, area, INNER_RADIUS, &mut |painter, area| {
        let side = painter.cylinder(area, Look::Normal).inset(2.0 * GAP);
        let is_stacked = side.h >= STACKED_FROM_H;
        let style = if is_stacked { T15 } else { T13 };
        let caption_w = width_of(caption, style);
        let (title, contents) = if file.is_none() {
            (side, side)
        } else if is_stacked {
            side.split_top(TITLE_H, 2.0)
        } else {
            let title_w = caption_w + GAP + width_of(&item.label, style.bold());
            side.split_left(title_w.min(side.w / 2.0), 2.0 * GAP)
        };

        let (kind, name) = title.split_left(caption_w, GAP);
        painter.label(kind.left_center(), kind.w, caption, style.quiet());
        painter.name(name.left_center(), name.w, &item.label, style.bold());
        if let Some(file) = file {
            draw_lines(painter, contents, file);
        }
    });
}

/// Draws a Pod's file in a box. Draws nothing while there is no container to have the file.
pub fn in_box(painter: &mut Painter, area: Area, file: &File) {
    if file.lines.is_some() {
        painter.inner_box(area, Look::Normal);
        draw_lines(painter, area.inset(GAP + 2.0), file);
    }
}

/// Draws a file's last lines, below its path if there is room for that.
fn draw_lines(painter: &mut Painter, area: Area, file: &File) {
    let file_lines = file.lines.as_deref().unwrap_or_default();
    let rows = (((area.h - 2.0) / LINE_H) as usize).max(1);
    let mut texts = Vec::new();
    if rows > 1 {
        texts.push((file.path.clone(), T12.mono().quiet()));
    }
    if file_lines.is_empty() {
        texts.push((t!("shop-label-empty-file").into(), T13.quiet()));
    } else {
        let contents =
            last_lines(file_lines, file.earlier_lines as usize, area.w, rows - texts.len());
        texts.extend(contents.into_iter().map(|line| (line, LINE)));
    }

    let top = area.center_y() - LINE_H * (texts.len() - 1) as f64 / 2.0;
    for (index, (text, style)) in texts.iter().enumerate() {
        painter.label((area.x, top + index as f64 * LINE_H), area.w, text, *style);
    }
}

/// Returns at most `rows` rows: one for each line if they suffice, and otherwise a list of the last
/// lines that fit, after the count of the others.
fn last_lines(all: &[String], earlier: usize, width: f64, rows: usize) -> Vec<String> {
    if earlier == 0 && all.len() <= rows {
        return all.to_vec();
    }

    let mut wrapped = Vec::new();
    for skipped in 0..all.len() {
        let count = earlier + skipped;
        let list = all[skipped..].join(", ");
        let list = if count > 0 { format!("+{count}, {list}") } else { list };

        wrapped = lines(&list, width, LINE, rows);
        if wrapped.iter().all(|row| !row.contains('…')) {
            break;
        }
    }
    wrapped
}
