//! The narrow RBAC layout: each subject above its role, with the namespace columns beside them.

use std::rc::Rc;

use i18n::t;
use protocol::{Fit, Item, Kind, StatusIcon};

use super::super::fact;
use super::super::rbac::access_label;
use super::{EDGE, START, acts};
use crate::board::{Board, Slot};
use crate::scene::{Scene, Size};
use crate::text::{fit, width_of};

const FIRST: f64 = START + 92.0;
const ROW: (f64, f64) = (58.0, 74.0);

/// The position and spacing of the namespace columns.
#[derive(Clone, Copy)]
struct Columns {
    left: f64,
    pitch: f64,
}

/// Lays out the RBAC diagram for a narrow canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let rows: Vec<&Slot> = board.children(None, Kind::Binding).collect();
    let asked = |seat: &&&Slot| seat.item.facts.iter().any(|fact| fact.name == "denied request");
    let Some(first) = rows.iter().find(asked).or(rows.first()) else { return scene };
    let slots = board.capacity(None, Kind::Binding) as f64;
    let w = size.w - 2.0 * EDGE;
    let spaces = first.item.tags.len().max(1) as f64;
    let pitch = (w * 0.58 / spaces).min(56.0);
    let columns = Columns { left: size.w - EDGE - spaces * pitch, pitch };
    let row = ((size.h - FIRST - 50.0) / slots.max(1.0)).clamp(ROW.0, ROW.1);
    example_request(&mut scene, &first.item, w);
    for (i, tag) in first.item.tags.iter().enumerate() {
        let x = columns.left + i as f64 * pitch;
        let class = if tag.fit == Fit::Differs { "bads" } else { "trayf" };
        let painter = scene.painter();
        painter.rect(x + 2.0, FIRST, pitch - 4.0, slots * row, 4.0, class);
        painter.text(x + pitch / 2.0, FIRST - 8.0, fit(&tag.key, pitch - 2.0, "t12 b"), "t12 b m");
    }
    scene.painter().text(EDGE, FIRST - 8.0, t!("rbac-label-subject-and-role"), "t12 q");
    for seat in &rows {
        binding(&mut scene, &seat.item, (FIRST + seat.slot as f64 * row, row), columns);
    }
    scene.h = acts(&mut scene, &board.answer, size.w, FIRST + slots * row + 4.0);
    scene
}

/// Draws an example request and whether it is allowed or forbidden.
fn example_request(scene: &mut Scene, first: &Item, w: f64) {
    let painter = scene.painter();
    painter.rect(EDGE, START, w, 56.0, 8.0, "card");
    painter.glyph("k-client", EDGE + 10.0, START + 16.0, 24.0);
    let (text, says, class) = match fact(first, "denied request") {
        "" => {
            let text = t!(
                "rbac-label-anywhere",
                who = fact(first, "subject"),
                access = access_label(&first.state.word)
            );
            (text, t!("rbac-label-allowed"), "t13 b okt")
        }
        asked => (asked.to_owned(), "403 Forbidden", "t13 b badt"),
    };
    painter.text(EDGE + 44.0, START + 23.0, fit(&text, w - 54.0, "t13 mono b"), "t13 mono b");
    painter.text(EDGE + 44.0, START + 43.0, says, class);
}

fn binding(scene: &mut Scene, item: &Rc<Item>, (y, h): (f64, f64), columns: Columns) {
    let (w, mid) = (columns.left - EDGE - 6.0, h / 2.0);
    scene.item(item, [EDGE, y + 2.0, w, h - 4.0, 4.0], "binding", |painter| {
        painter.rect(0.0, 0.0, w, h - 4.0, 4.0, "hit");
        let person = if fact(item, "kind") == "ServiceAccount" { "k-account" } else { "k-client" };
        painter.glyph(person, 0.0, mid - 22.0, 20.0);
        painter.fitted(26.0, mid - 7.0, w - 28.0, fact(item, "subject"), "t13 b");
        painter.glyph("k-role", 0.0, mid - 1.0, 20.0);
        painter.fitted(26.0, mid + 13.5, w - 28.0, fact(item, "role"), "t12");
    });
    let cell_w = columns.pitch - 8.0;
    for (i, tag) in item.tags.iter().enumerate() {
        let (x, top) = (columns.left + i as f64 * columns.pitch + 4.0, y + mid - 13.0);
        let strong = tag.value == "delete" || tag.value == "write";
        let label = access_label(&tag.value);
        let (ground, shapes) = match (tag.fit, strong) {
            (Fit::Plain, _) => continue,
            (Fit::Differs, _) => ("nope", ""),
            (Fit::Fits, true) => ("machine", "t12 b m inv"),
            (Fit::Fits, false) => ("seat", "t12 m"),
        };
        let painter = scene.painter();
        painter.rect(x, top, cell_w, 26.0, 4.0, ground);
        if tag.fit == Fit::Differs {
            painter.cross(x + cell_w / 2.0, top + 13.0, 6.0);
        } else if width_of(&label, shapes) <= cell_w {
            painter.text(x + cell_w / 2.0, top + 17.5, label, shapes);
        } else {
            painter.mark(StatusIcon::Succeeded, x + cell_w / 2.0 - 7.0, top + 6.0, 14.0);
        }
    }
}
