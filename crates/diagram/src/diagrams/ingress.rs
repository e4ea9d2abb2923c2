//! Lays out the Ingress diagram: an arch with the HTTPS and HTTP ports, then a row per path with
//! its rule, Service and Pods.
//!
//! The last row is for requests that match no rule.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::{MARGIN, TOP, fact};
use crate::board::{Board, Slot};
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::text::{fit, width_of};

const ARCH_X: f64 = 134.0;
const ARCH_W: f64 = 232.0;
const ARCH_Y: f64 = TOP + 8.0;
/// The height of the arch's curved top.
const BEND: f64 = 110.0;
const POST: f64 = 18.0;
/// The width of a port's box: the arch's opening minus a margin.
const PORT_W: f64 = ARCH_W - 2.0 * POST - 16.0;
/// The y where the arch's opening starts.
const OPEN_Y: f64 = ARCH_Y + 86.0;
const PORT_Y: f64 = OPEN_Y + 16.0;
const CERTIFICATE_H: f64 = 60.0;
const CERTIFICATES: usize = 2;
const PLAIN_H: f64 = 58.0;
const ROW_H: f64 = 74.0;
/// The minimum and maximum row spacing.
const PITCH: (f64, f64) = (100.0, 140.0);
/// The gap between the top of the arch and the first row, and between the fourth row and the bottom
/// of the arch.
const INSET: f64 = 12.0;

/// Lays out the Ingress diagram for a wide canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(ingress) = board.root(Kind::Ingress).map(|seat| seat.item.clone()) else {
        return scene;
    };
    let rows: Vec<&Slot> = board.children(Some(&ingress.key), Kind::Rule).collect();
    let at = Geometry::of(size);
    external_client(&mut scene, board, &ingress, at.row_y(1) + ROW_H / 2.0);
    let ports_bottom = arch(&mut scene, board, &ingress, at.arch_h);
    // For the path that the summary describes, show the buttons instead of repeating the error.
    let mut certificates = board.children(Some(&ingress.key), Kind::Secret);
    let certified = certificates.all(|seat| seat.item.state.mark != StatusIcon::Failed);
    let alone = board.capacity(Some(&ingress.key), Kind::Secret) == 1;
    let has_controller = !fact(&ingress, "controller").is_empty();
    let summarized =
        rows.iter().find(|seat| is_failing(&seat.item)).filter(|_| certified && has_controller);
    for seat in &rows {
        let is_summarized = summarized.is_some_and(|summarized| summarized.slot == seat.slot);
        row(&mut scene, board, &ingress, seat, (&at, is_summarized));
    }
    let mut y = at.row_y(board.capacity(Some(&ingress.key), Kind::Rule));
    for seat in board.children(Some(&ingress.key), Kind::More) {
        scene.painter().text(rule_x(), y + 4.0, seat.item.label.clone(), "t13 q");
        scene.stand_in(&seat.item.key, &ingress.key);
        y += 24.0;
    }
    for seat in board.children(Some(&ingress.key), Kind::Cell) {
        match seat.slot {
            0 => default_row(&mut scene, &ingress, &seat.item, y, &at),
            _ => scene.stand_in(&seat.item.key, &ingress.key),
        }
    }
    let (rows_foot, arch_foot) = (y + ROW_H, ARCH_Y + at.arch_h);
    let foot = rows_foot.max(arch_foot);
    scene.h = foot + 16.0;
    let help = Scene::help_w(&board.answer) - 12.0;
    let beside = summarized.filter(|_| help <= at.right - at.gate_x);
    if let Some(seat) = beside {
        // Put the buttons below the failing path's status.
        let right = at.right.min(at.pods_x + help);
        scene.help(&board.answer, right, at.row_y(seat.slot) + ROW_H / 2.0 + 64.0);
    } else if has_controller && !certified && alone && help <= PORT_W - 24.0 {
        // Put the buttons where a second certificate would be.
        let y = PORT_Y + 36.0 + CERTIFICATE_H + 38.0;
        scene.help(&board.answer, ARCH_X + POST + 20.0 + help, y);
    } else if !has_controller && help > 0.0 && help <= PORT_W {
        // With no controller, put the buttons below the ports.
        let right = ARCH_X + (ARCH_W + help) / 2.0;
        scene.help(&board.answer, right, ports_bottom + 44.0);
    } else if rows_foot + 40.0 <= arch_foot {
        scene.help(&board.answer, at.right, arch_foot);
    } else if help > 0.0 {
        scene.help(&board.answer, at.right, foot + 40.0);
        scene.h = foot + 52.0;
    }
    scene
}

/// The column positions and row spacing. The arch is four rows tall.
struct Geometry {
    pitch: f64,
    arch_h: f64,
    rule_w: f64,
    gate_x: f64,
    gate_w: f64,
    pods_x: f64,
    right: f64,
}

impl Geometry {
    const PODS_W: f64 = 112.0;

    fn of(size: Size) -> Geometry {
        let (x, right) = (rule_x(), size.w - MARGIN);
        let pitch = ((size.h - ARCH_Y - ROW_H - 20.0) / 3.0).clamp(PITCH.0, PITCH.1);
        let gate_w = ((right - x) * 0.24).clamp(100.0, 170.0);
        let pods_x = right - Geometry::PODS_W;
        let gate_x = pods_x - 28.0 - gate_w;
        let arch_h = 3.0 * pitch + ROW_H;
        let pitch = pitch - 2.0 * INSET / 3.0;
        Geometry { pitch, arch_h, rule_w: gate_x - 28.0 - x, gate_x, gate_w, pods_x, right }
    }

    fn row_y(&self, slot: usize) -> f64 {
        ARCH_Y + INSET + slot as f64 * self.pitch
    }

    /// Returns the connector from the arch to a row. For a row below the arch, it starts at the
    /// right post.
    fn connector_to(&self, mid: f64) -> Vec<(f64, f64)> {
        let (x, foot, post) = (rule_x(), ARCH_Y + self.arch_h, ARCH_X + ARCH_W - POST / 2.0);
        match mid < foot {
            true => vec![(arch_edge(mid), mid), (x, mid)],
            false => vec![(post, foot), (post, mid), (x, mid)],
        }
    }
}

/// Returns the x of the arch's right edge at `y`. The edge curves inward above [`BEND`].
fn arch_edge(y: f64) -> f64 {
    let along = 1.0 - ((y - ARCH_Y) / BEND).clamp(0.0, 1.0).sqrt();
    ARCH_X + ARCH_W - ARCH_W / 2.0 * along * along
}

fn rule_x() -> f64 {
    ARCH_X + ARCH_W + 30.0
}

/// Returns whether requests to this path fail.
pub fn is_failing(item: &Item) -> bool {
    matches!(item.state.mark, StatusIcon::Failed | StatusIcon::NotReady)
}

/// Draws the external client with the host and path that it requests.
fn external_client(scene: &mut Scene, board: &Board, ingress: &Item, y: f64) {
    let Some(item) = board.root(Kind::Client).map(|seat| seat.item.clone()) else { return };
    let class = if fact(ingress, "controller").is_empty() { "edge gone" } else { "edge" };
    scene.way(&item.key, &ingress.key, &[(MARGIN + 44.0, y), (ARCH_X, y)], class);
    let w = ARCH_X - MARGIN - 8.0;
    scene.item(&item, [MARGIN, y - 22.0, w, 122.0, 8.0], "client", |painter| {
        painter.glyph("k-client", 0.0, 2.0, 36.0);
        painter.text(0.0, 60.0, fit(&item.label, w, "t13 b"), "t13 b");
        painter.text(0.0, 78.0, t!("ingress-label-requests"), "t12 q");
        painter.fitted(0.0, 98.0, w, fact(&item, "host"), "t12 mono");
        painter.fitted(0.0, 117.0, w, fact(&item, "path"), "t13 mono b");
    });
}

/// Draws the arch with the controller's name, the ports and the certificates. Returns the y below
/// the ports.
fn arch(scene: &mut Scene, board: &Board, ingress: &Rc<Item>, h: f64) -> f64 {
    let (runs, class) = (fact(ingress, "controller"), fact(ingress, "class"));
    scene.cover([ARCH_X, ARCH_Y, ARCH_W, h]);
    scene.item(ingress, [ARCH_X, ARCH_Y, ARCH_W, h, 8.0], "ingress", |painter| {
        painter.path(outline(h), "arch");
        let mid = ARCH_W / 2.0;
        let kind = if ingress.key.starts_with("gateway/") { "Gateway" } else { "Ingress" };
        let both = format!("{kind} {}", ingress.label);
        let name = if width_of(&both, "t15 b") <= 130.0 { &both } else { &ingress.label };
        painter.text(mid, 44.0, fit(name, 130.0, "t15 b"), "t15 b m");
        let by = match (runs, class) {
            ("", "") => t!("ingress-label-no-class").into(),
            ("", class) => t!("ingress-label-class-unserved", class),
            (runs, _) => t!("ingress-label-served-by", name = runs.trim_start_matches("ingress-")),
        };
        painter.text(mid, 64.0, fit(&by, 176.0, "t12"), "t12 q m");
    });
    let (x, w) = (ARCH_X + POST + 8.0, PORT_W);
    let secure = ingress.tags.iter().any(|tag| tag.value == "443");
    // Reserve space for a button below an invalid certificate.
    let failed = |seat: &Slot| seat.item.state.mark == StatusIcon::Failed;
    let mut all = board.children(Some(&ingress.key), Kind::Secret);
    let places = board.capacity(Some(&ingress.key), Kind::Secret) + usize::from(all.any(failed));
    let secure_h = 38.0 + places.clamp(1, CERTIFICATES) as f64 * CERTIFICATE_H;
    let certificates: Vec<&Slot> = board.children(Some(&ingress.key), Kind::Secret).collect();
    let painter = scene.painter();
    painter.rect(x, PORT_Y, w, secure_h, 6.0, "card");
    painter.words(x + 12.0, PORT_Y + 24.0, 8.0, &[("443", "t20 b"), ("HTTPS", "t13 b")]);
    if !certificates.is_empty() && secure {
        painter.glyph("m-lock", x + w - 28.0, PORT_Y + 10.0, 16.0);
    }
    if certificates.is_empty() {
        let text = match ingress.key.starts_with("gateway/") {
            true => [t!("ingress-label-no-listener"), t!("ingress-label-no-listener-2")],
            false => [t!("ingress-label-no-tls"), t!("ingress-label-no-tls-2")],
        };
        painter.text(x + 12.0, PORT_Y + 50.0, text[0], "t12 q");
        painter.text(x + 12.0, PORT_Y + 68.0, text[1], "t12 q");
    }
    for seat in &certificates {
        certificate(scene, ingress, seat, (x, w));
    }
    let y = PORT_Y + secure_h + 12.0;
    let painter = scene.painter();
    painter.rect(x, y, w, PLAIN_H, 6.0, "card");
    painter.words(x + 12.0, y + 24.0, 8.0, &[("80", "t20 b"), ("HTTP", "t13 b")]);
    let text = match fact(ingress, "HTTP") {
        "" => t!("ingress-label-no-response"),
        text => text,
    };
    painter.fitted(x + 12.0, y + 44.0, w - 20.0, text, "t12 q");
    y + PLAIN_H
}

/// Returns the SVG path of the arch, relative to its top left corner.
fn outline(h: f64) -> String {
    const ROUND: f64 = 26.0;
    let (l, r, top) = (POST, ARCH_W - POST, OPEN_Y - ARCH_Y);
    let (mid, under) = (ARCH_W / 2.0, top + ROUND);
    format!(
        "M0 {h:.1}V{BEND}Q0 0 {mid} 0Q{ARCH_W} 0 {ARCH_W} {BEND}V{h:.1}H{r}V{under}\
         Q{r} {top} {} {top}H{}Q{l} {top} {l} {under}V{h:.1}Z",
        r - ROUND,
        l + ROUND
    )
}

fn certificate(scene: &mut Scene, ingress: &Item, seat: &Slot, (x, w): (f64, f64)) {
    let item = &seat.item;
    if seat.slot >= CERTIFICATES {
        scene.stand_in(&item.key, &ingress.key);
        return;
    }
    let y = PORT_Y + 36.0 + seat.slot as f64 * CERTIFICATE_H;
    scene.item(item, [x, y, w, CERTIFICATE_H, 4.0], "certificate", |painter| {
        painter.rect(0.0, 0.0, w, CERTIFICATE_H, 4.0, "hit");
        painter.fitted(12.0, 15.0, w - 20.0, &item.label, "t12 mono b");
        let class = match item.state.mark {
            StatusIcon::Failed => "t12 b badt",
            StatusIcon::NotReady => "t12 b warnt",
            _ => "t12 b",
        };
        painter.text(12.0, 32.0, t!("ingress-label-certificate"), "t12 q");
        painter.fitted(12.0, 48.0, w - 20.0, &item.state.word, class);
    });
}

/// Draws the row for requests that match no rule.
fn default_row(scene: &mut Scene, ingress: &Item, item: &Rc<Item>, y: f64, at: &Geometry) {
    let (mid, x, w) = (y + ROW_H / 2.0, rule_x(), at.rule_w);
    let state = &item.state;
    scene.way(&ingress.key, &item.key, &at.connector_to(mid), "edge");
    scene.item(item, [x, y, w, ROW_H, 8.0], "rule", |painter| {
        painter.rect(0.0, 0.0, w, ROW_H, 8.0, "card");
        painter.fitted(14.0, 24.0, w - 28.0, &item.label, "t12 q");
        let rule = if state.note.is_empty() {
            t!("ingress-label-no-rule")
        } else {
            t!("ingress-label-default")
        };
        painter.text(14.0, 53.0, rule, "t20 b");
    });
    let word = if state.word.is_empty() { t!("ingress-label-no-response") } else { &state.word };
    let word = fit(word, at.gate_w, "t20 b");
    let note = fit(&state.note, at.right - at.gate_x - width_of(&word, "t20 b") - 16.0, "t12");
    let painter = scene.painter();
    painter.across(x + w + 6.0, at.gate_x, mid, "edge gone");
    painter.words(at.gate_x + 8.0, mid + 7.0, 8.0, &[(&word, "t20 b"), (&note, "t12 q")]);
}

/// Draws a path rule, its Service and the Service's Pods.
fn row(
    scene: &mut Scene,
    board: &Board,
    ingress: &Item,
    seat: &Slot,
    (at, is_summarized): (&Geometry, bool),
) {
    let (rule, y, x) = (&seat.item, at.row_y(seat.slot), rule_x());
    let mid = y + ROW_H / 2.0;
    let Geometry { rule_w, gate_x, gate_w, pods_x, right, .. } = *at;
    let bad = is_failing(rule);
    scene.way(&ingress.key, &rule.key, &at.connector_to(mid), "edge");
    scene.item(rule, [x, y, rule_w, ROW_H, 8.0], "rule", |painter| {
        painter.rect(0.0, 0.0, rule_w, ROW_H, 8.0, if bad { "card bad" } else { "card" });
        let host = if rule.name.is_empty() { t!("ingress-label-any-host") } else { &rule.name };
        // The rule's header matches.
        let more = rule.facts.iter().filter(|fact| fact.name != "pathType");
        let more: Vec<String> = more.map(|f| format!("{}: {}", f.name, f.value)).collect();
        let more = fit(&more.join(", "), rule_w * 0.4, "t12");
        let room = rule_w - 34.0 - width_of(&more, "t12");
        painter.fitted(14.0, 24.0, room, host, "t12 mono q");
        painter.text(rule_w - 14.0, 24.0, more, "t12 q e");
        painter.fitted(14.0, 53.0, rule_w - 28.0, &rule.label, "t20 mono b");
    });
    let service = board.children(Some(&rule.key), Kind::Service).next().map(|seat| &seat.item);
    let note = match service.and_then(|service| service.gauges.first()) {
        Some(ready) if ready.value == 0 && ready.max > 0 => {
            t!("ingress-label-ready-count", pods = ready.text)
        }
        _ if is_summarized => String::new(),
        _ => rule.state.note.clone(),
    };
    let said = (pods_x, mid, right - pods_x);
    let Some(service) = service else {
        outcome(scene.painter(), rule, &note, said);
        return;
    };
    let missing = service.gauges.is_empty();
    let class = if missing { "edge gone" } else { "edge" };
    scene.way(&rule.key, &service.key, &[(x + rule_w, mid), (gate_x, mid)], class);
    scene.item(service, [gate_x, mid - 26.0, gate_w, 52.0, 4.0], "service", |painter| {
        if missing {
            painter.rect(0.0, 0.0, gate_w, 52.0, 4.0, "nope");
            painter.text(gate_w / 2.0, 40.0, t!("ingress-label-not-found"), "t12 badt m");
        } else {
            painter.gate(0.0, 0.0, gate_w, 42.0, 10.0, 10.0);
        }
        let y = if missing { 22.0 } else { 36.0 };
        if !missing {
            painter.text(gate_w / 2.0, 20.0, "Service", "t12 q m");
        }
        painter.text(gate_w / 2.0, y, fit(&service.label, gate_w - 16.0, "t13 b"), "t13 b m");
    });
    let class = if bad { "edge gone bad" } else { "edge" };
    let gap = if bad { 6.0 } else { 0.0 };
    scene.painter().across(gate_x + gate_w + gap, pods_x - gap, mid, class);
    if bad {
        outcome(scene.painter(), rule, &note, said);
        return;
    }
    let ready = service.gauges.first().map_or(0, |gauge| gauge.value);
    let painter = scene.painter();
    painter.rect(pods_x, mid - 22.0, Geometry::PODS_W, 44.0, 22.0, "pod p-ready");
    painter.mark(StatusIcon::Ready, pods_x + 13.0, mid - 8.0, 16.0);
    let pods = t!("ingress-label-pods", count = ready);
    painter.text(pods_x + 36.0, mid - 2.0, pods, "t13 b");
    painter.text(pods_x + 36.0, mid + 14.0, t!("ingress-label-ready"), "t12 q");
}

/// Draws a path's HTTP status and its cause, in place of the backend Pods.
pub fn outcome(painter: &mut Painter, rule: &Item, note: &str, (x, mid, w): (f64, f64, f64)) {
    let class = if is_failing(rule) { "t20 b badt" } else { "t20 b" };
    painter.text(x, mid + 7.0, fit(&rule.state.word, w, "t20 b"), class);
    for (i, line) in crate::text::lines(note, w, "t12", 2).into_iter().enumerate() {
        painter.text(x, mid + 24.0 + i as f64 * 15.0, line, "t12 badt");
    }
}
