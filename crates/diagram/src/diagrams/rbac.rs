//! Lays out the RBAC diagram: one row per subject and binding, with the role and the namespaces
//! where it applies.

use std::rc::Rc;

use i18n::t;
use protocol::{Fit, Item, Kind, StatusIcon};

use super::{MARGIN, TOP, fact};
use crate::board::{Board, Slot};
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::text::{fit, width_of};

const COLUMN: f64 = 66.0;
const PITCH: f64 = 78.0;
const FIRST: f64 = TOP + 112.0;

/// Lays out the RBAC diagram for a wide canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let rows: Vec<&Slot> = board.children(None, Kind::Binding).collect();
    let asked = |seat: &&&Slot| seat.item.facts.iter().any(|fact| fact.name == "denied request");
    let Some(first) = rows.iter().find(asked).or(rows.first()) else { return scene };
    let slots = board.capacity(None, Kind::Binding);
    let free = (size.h - FIRST - 30.0) / slots.max(1) as f64;
    let row_h = if slots <= 5 { free.clamp(74.0, 96.0).floor() } else { 40.0 };
    let spaces: Vec<&str> = first.item.tags.iter().map(|tag| tag.key.as_str()).collect();
    let left = size.w - MARGIN - spaces.len() as f64 * PITCH + (PITCH - COLUMN);
    let h = slots as f64 * row_h + 12.0;
    let refused = first.item.tags.iter().position(|tag| tag.fit == Fit::Differs);
    example_request(scene.painter(), &first.item, size.w - 2.0 * MARGIN);
    let (binding, role, _) = columns(left);
    let painter = scene.painter();
    for (x, word) in [
        (MARGIN, t!("rbac-label-subject")),
        (MARGIN + binding, t!("rbac-label-binding")),
        (MARGIN + role, t!("rbac-label-role")),
    ] {
        painter.text(x, FIRST - 20.0, word, "t12 q");
    }
    for (i, space) in spaces.iter().enumerate() {
        let x = left + i as f64 * PITCH;
        painter.text(x + COLUMN / 2.0, FIRST - 20.0, fit(space, PITCH - 6.0, "t13 b"), "t13 b m");
        let class = if refused == Some(i) { "bads" } else { "trayf" };
        painter.rect(x, FIRST - 8.0, COLUMN, h, 0.0, class);
        let (r, foot) = (x + COLUMN, FIRST - 8.0 + h);
        let y = FIRST - 8.0;
        painter.path(format!("M{x:.1} {:.1}V{y:.1}H{:.1}M{:.1} {y:.1}H{r:.1}V{:.1}M{r:.1} {:.1}V{foot:.1}H{:.1}M{:.1} {foot:.1}H{x:.1}V{:.1}",
            y + 16.0, x + 18.0, r - 18.0, y + 16.0, foot - 16.0, r - 18.0, x + 18.0, foot - 16.0), "edge hair");
    }
    let ends = ends(&rows, left);
    for seat in &rows {
        let at = (FIRST + seat.slot as f64 * row_h, row_h);
        row(&mut scene, &seat.item, at, (left, ends));
    }
    scene.help(&board.answer, size.w - MARGIN, FIRST + h + 40.0);
    scene.h = FIRST + h + if board.answer.help.is_empty() { 12.0 } else { 48.0 };
    scene
}

/// Returns the label of an access level: `delete`, `write`, `read`, `use` or `none`.
pub fn access_label(level: &str) -> String {
    t!("rbac-label-access", level)
}

/// Draws an example request and whether it is allowed or forbidden.
fn example_request(painter: &mut Painter, first: &Item, w: f64) {
    let fact = |name: &str| first.facts.iter().find(|fact| fact.name == name);
    painter.rect(MARGIN, TOP + 12.0, w, 48.0, 8.0, "card");
    painter.glyph("k-client", MARGIN + 12.0, TOP + 24.0, 24.0);
    let Some(asked) = fact("denied request") else {
        let who = fact("subject").map_or("", |fact| fact.value.as_str());
        let text = t!("rbac-label-anywhere", access = access_label(&first.state.word), who);
        painter.text(MARGIN + 50.0, TOP + 41.5, fit(&text, w - 180.0, "t15 mono b"), "t15 mono b");
        return painter.text(
            MARGIN + w - 16.0,
            TOP + 41.5,
            t!("rbac-label-allowed"),
            "t15 b okt e",
        );
    };
    let text = fit(&asked.value, w - 200.0, "t15 mono b");
    painter.text(MARGIN + 50.0, TOP + 41.5, text, "t15 mono b");
    painter.text(MARGIN + w - 16.0, TOP + 41.5, "403 Forbidden", "t15 b badt e");
}

/// Returns the x of the binding column, the x of the role column, and the row width.
fn columns(left: f64) -> (f64, f64, f64) {
    (left * 0.26, left * 0.59, left - MARGIN - 16.0)
}

/// Returns the x where the connectors after subject, binding and role start, clearing the longest
/// text in any row.
fn ends(rows: &[&Slot], left: f64) -> [f64; 3] {
    let (binding, role, w) = columns(left);
    let longest = |from: f64, room: f64, width: &dyn Fn(&Item) -> f64| {
        from + rows.iter().map(|seat| width(&seat.item)).fold(0.0, f64::max).min(room) + 12.0
    };
    let wide = |item: &Item, name: &str, class: &str| width_of(fact(item, name), class);
    [
        longest(38.0, binding - 70.0, &|item| wide(item, "subject", "t15 b")),
        longest(binding + 36.0, role - binding - 66.0, &|item| {
            wide(item, "scope", "t13 b").max(wide(item, "binding", "t12"))
        }),
        longest(role + 36.0, w - role - 62.0, &|item| {
            wide(item, "role", "t13 b").max(wide(item, "verbs", "t12"))
        }),
    ]
}

fn row(scene: &mut Scene, item: &Rc<Item>, (y, h): (f64, f64), (left, ends): (f64, [f64; 3])) {
    let fact = |name: &str| fact(item, name);
    let (binding, role, w) = columns(left);
    let mid = (h - 12.0) / 2.0;
    let two = h > 60.0;
    scene.item(item, [MARGIN, y, w, h - 12.0, 4.0], "binding", |painter| {
        painter.rect(0.0, 0.0, w, h - 12.0, 4.0, "hit");
        let person = if fact("kind") == "ServiceAccount" { "k-account" } else { "k-client" };
        painter.glyph(person, 0.0, mid - 14.0, 28.0);
        painter.fitted(38.0, mid + 5.0, binding - 70.0, fact("subject"), "t15 b");
        painter.across(ends[0], binding - 8.0, mid, "edge");
        painter.glyph("k-binding", binding, mid - 14.0, 28.0);
        let shift = if two { -2.0 } else { 4.5 };
        painter.fitted(binding + 36.0, mid + shift, role - binding - 66.0, fact("scope"), "t13 b");
        painter.across(ends[1], role - 8.0, mid, "edge");
        painter.glyph("k-role", role, mid - 14.0, 28.0);
        painter.fitted(role + 36.0, mid + shift, w - role - 62.0, fact("role"), "t13 b");
        if two {
            painter.text(binding + 36.0, mid + 15.0, fact("binding"), "t12 q");
            let bad = item.state.mark == StatusIcon::Failed;
            let text = fit(fact("verbs"), w - role - 62.0, "t12");
            painter.text(role + 36.0, mid + 15.0, text, if bad { "t12 badt" } else { "t12 q" });
        }
        painter.across(ends[2], w, mid, "edge");
    });
    for (i, _) in item.tags.iter().enumerate().filter(|(_, tag)| tag.fit == Fit::Differs) {
        let (x, painter) = (left + i as f64 * PITCH + 8.0, scene.painter());
        painter.rect(x, y + mid - 14.0, COLUMN - 16.0, 28.0, 4.0, "nope");
        painter.cross(x + COLUMN / 2.0 - 8.0, y + mid, 7.0);
    }
    for (i, tag) in item.tags.iter().enumerate().filter(|(_, tag)| tag.fit == Fit::Fits) {
        let x = left + i as f64 * PITCH + 8.0;
        let strong = tag.value == "delete" || tag.value == "write";
        let painter = scene.painter();
        painter.rect(
            x,
            y + mid - 14.0,
            COLUMN - 16.0,
            28.0,
            4.0,
            if strong { "machine" } else { "seat" },
        );
        let class = if strong { "t12 b m inv" } else { "t12 m" };
        painter.text(
            x + (COLUMN - 16.0) / 2.0,
            y + mid + 4.5,
            fit(&access_label(&tag.value), COLUMN - 18.0, "t12 b"),
            class,
        );
    }
}
