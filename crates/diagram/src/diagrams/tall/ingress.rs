//! The narrow Ingress layout: the arch on top, and below it one row per rule.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::super::fact;
use super::super::ingress::{is_failing, outcome};
use super::{EDGE, START, acts};
use crate::board::{Board, Slot};
use crate::scene::{Scene, Size};
use crate::text::{fit, width_of};

const VISITOR_H: f64 = 44.0;
const ARCH_Y: f64 = START + VISITOR_H + 14.0;
const ARCH_H: f64 = 152.0;
const RULES_Y: f64 = ARCH_Y + ARCH_H + 14.0;
const ROW: f64 = 72.0;
const RULE_H: f64 = 60.0;
/// The x of the vertical line that connects the arch to the rules.
const TRUNK: f64 = EDGE + 9.0;

/// The x and width of the rule, Service and Pods columns.
#[derive(Clone, Copy)]
struct Geometry {
    rule: (f64, f64),
    gate: (f64, f64),
    pods: (f64, f64),
}

impl Geometry {
    fn of(w: f64) -> Geometry {
        let left = EDGE + 28.0;
        let room = w - EDGE - left;
        let (rule, gate) = (room * 0.44, room * 0.25);
        let (second, third) = (left + rule + 12.0, left + rule + gate + 24.0);
        Geometry { rule: (left, rule), gate: (second, gate), pods: (third, w - EDGE - third) }
    }
}

/// Lays out the Ingress diagram for a narrow canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(ingress) = board.root(Kind::Ingress).map(|seat| seat.item.clone()) else {
        return scene;
    };
    let (w, geometry) = (size.w - 2.0 * EDGE, Geometry::of(size.w));
    external_client(&mut scene, board, &ingress, w);
    let rules: Vec<&Slot> = board.children(Some(&ingress.key), Kind::Rule).collect();
    let mut y = RULES_Y + board.capacity(Some(&ingress.key), Kind::Rule) as f64 * ROW;
    scene.painter().down(TRUNK, ARCH_Y + ARCH_H, y + RULE_H / 2.0, "edge");
    arch(&mut scene, board, &ingress, w);
    for seat in rules {
        rule(&mut scene, board, &ingress, &seat.item, (RULES_Y + seat.slot as f64 * ROW, geometry));
    }
    for seat in board.children(Some(&ingress.key), Kind::More) {
        scene.stand_in(&seat.item.key, &ingress.key);
    }
    for seat in board.children(Some(&ingress.key), Kind::Cell) {
        default_row(&mut scene, &ingress, &seat.item, (y, geometry));
        y += ROW;
    }
    scene.h = acts(&mut scene, &board.answer, size.w, y);
    scene
}

/// Draws the external client with the host and path that it requests.
fn external_client(scene: &mut Scene, board: &Board, ingress: &Item, w: f64) {
    let Some(item) = board.root(Kind::Client).map(|seat| seat.item.clone()) else { return };
    let class = if fact(ingress, "controller").is_empty() { "edge gone" } else { "edge" };
    let way = [(EDGE + 16.0, START + 36.0), (EDGE + 16.0, ARCH_Y + 30.0)];
    scene.way(&item.key, &ingress.key, &way, class);
    scene.item(&item, [EDGE, START, w, VISITOR_H, 4.0], "client", |painter| {
        painter.rect(0.0, 0.0, w, VISITOR_H, 4.0, "hit");
        painter.glyph("k-client", 0.0, 2.0, 32.0);
        painter.words(
            42.0,
            15.0,
            6.0,
            &[(&item.label, "t13 b"), (t!("ingress-label-requests"), "t12 q")],
        );
        let asks = format!("{}{}", fact(&item, "host"), fact(&item, "path"));
        painter.fitted(42.0, 34.0, w - 42.0, &asks, "t13 mono b");
    });
}

/// Draws the arch with the HTTPS and HTTP ports side by side.
fn arch(scene: &mut Scene, board: &Board, ingress: &Rc<Item>, w: f64) {
    scene.cover([EDGE, ARCH_Y, w, ARCH_H]);
    let runs = fact(ingress, "controller").trim_start_matches("ingress-");
    scene.item(ingress, [EDGE, ARCH_Y, w, ARCH_H, 30.0], "ingress", |painter| {
        painter.arch(0.0, 0.0, w, ARCH_H, 40.0);
        let kind = if ingress.key.starts_with("gateway/") { "Gateway" } else { "Ingress" };
        let name = fit(&format!("{kind} {}", ingress.label), w * 0.6, "t15 b");
        painter.text(w / 2.0, 27.0, name, "t15 b m");
        let by = if runs.is_empty() {
            t!("ingress-label-no-controller").into()
        } else {
            t!("ingress-label-served-by", name = runs)
        };
        painter.text(w / 2.0, 44.0, fit(&by, w * 0.7, "t12"), "t12 q m");
    });
    let certificates: Vec<&Slot> = board.children(Some(&ingress.key), Kind::Secret).collect();
    let (half, y) = ((w - 58.0) / 2.0, ARCH_Y + 56.0);
    let (left, right) = (EDGE + 24.0, EDGE + 34.0 + half);
    let painter = scene.painter();
    for (x, port, name) in [(left, "443", "HTTPS"), (right, "80", "HTTP")] {
        painter.rect(x, y, half, 86.0, 6.0, "trayf");
        painter.words(x + 10.0, y + 21.0, 6.0, &[(port, "t15 b"), (name, "t12 b")]);
    }
    let http = match fact(ingress, "HTTP") {
        "" => t!("ingress-label-no-response"),
        text => text,
    };
    for (i, line) in crate::text::lines(http, half - 18.0, "t12", 3).into_iter().enumerate() {
        painter.text(right + 10.0, y + 42.0 + i as f64 * 16.0, line, "t12 q");
    }
    let Some((first, others)) = certificates.split_first() else {
        painter.text(
            left + 10.0,
            y + 42.0,
            fit(t!("ingress-label-no-certificate"), half - 18.0, "t12"),
            "t12 q",
        );
        return;
    };
    others.iter().for_each(|seat| scene.stand_in(&seat.item.key, &first.item.key));
    let item = &first.item;
    scene.item(item, [left, y + 28.0, half, 56.0, 4.0], "certificate", |painter| {
        painter.rect(0.0, 0.0, half, 56.0, 4.0, "hit");
        let class = match item.state.mark {
            StatusIcon::Failed => "t12 b badt",
            StatusIcon::NotReady => "t12 b warnt",
            _ => "t12 b",
        };
        painter.fitted(10.0, 14.0, half - 18.0, &item.label, "t12 mono b");
        painter.fitted(10.0, 31.0, half - 18.0, t!("ingress-label-certificate"), "t12 q");
        painter.fitted(10.0, 47.0, half - 18.0, &item.state.word, class);
    });
}

/// Draws a path rule, its Service, and the ready Pods or the error.
fn rule(scene: &mut Scene, board: &Board, ingress: &Item, rule: &Rc<Item>, at: (f64, Geometry)) {
    let (y, Geometry { rule: (x, w), gate: (gate_x, gate_w), pods: (pods_x, pods_w) }) = at;
    let (mid, bad) = (y + RULE_H / 2.0, is_failing(rule));
    scene.painter().across(TRUNK, x, mid, "edge");
    scene.route_only(&ingress.key, &rule.key, &[(TRUNK, ARCH_Y + ARCH_H), (TRUNK, mid), (x, mid)]);
    scene.item(rule, [x, y, w, RULE_H, 8.0], "rule", |painter| {
        painter.rect(0.0, 0.0, w, RULE_H, 8.0, if bad { "card bad" } else { "card" });
        let host = if rule.name.is_empty() { t!("ingress-label-any-host") } else { &rule.name };
        painter.fitted(10.0, 20.0, w - 18.0, host, "t12 mono q");
        painter.fitted(10.0, 44.0, w - 18.0, &rule.label, "t15 mono b");
    });
    let service = board.children(Some(&rule.key), Kind::Service).next().map(|seat| &seat.item);
    let ready = service.and_then(|service| service.gauges.first());
    if let Some(service) = service {
        scene.way(&rule.key, &service.key, &[(x + w, mid), (gate_x, mid)], "edge");
        scene.item(service, [gate_x, mid - 20.0, gate_w, 40.0, 4.0], "service", |painter| {
            match ready {
                Some(_) => painter.gate(0.0, 0.0, gate_w, 32.0, 8.0, 8.0),
                None => painter.rect(0.0, 0.0, gate_w, 40.0, 4.0, "nope"),
            }
            painter.text(
                gate_w / 2.0,
                22.5,
                fit(&service.label, gate_w - 12.0, "t12 b"),
                "t12 b m",
            );
        });
    }
    let note = match ready {
        Some(ready) if bad && ready.max > 0 => t!("ingress-label-ready-count", pods = ready.text),
        _ if bad => rule.state.note.clone(),
        _ => String::new(),
    };
    if bad {
        return outcome(scene.painter(), rule, &note, (pods_x, mid - 8.0, pods_w));
    }
    let painter = scene.painter();
    painter.across(gate_x + gate_w, pods_x, mid, "edge");
    painter.rect(pods_x, mid - 17.0, pods_w, 34.0, 17.0, "pod p-ready");
    painter.mark(StatusIcon::Ready, pods_x + 9.0, mid - 7.0, 14.0);
    let text = t!("ingress-label-pods", count = ready.map_or(0, |ready| ready.value));
    painter.text(pods_x + 28.0, mid + 4.5, fit(&text, pods_w - 34.0, "t12 b"), "t12 b");
}

/// Draws the row for requests that match no rule.
fn default_row(scene: &mut Scene, ingress: &Item, item: &Rc<Item>, (y, geometry): (f64, Geometry)) {
    let ((x, w), (gate_x, _), mid) = (geometry.rule, geometry.gate, y + RULE_H / 2.0);
    scene.painter().across(TRUNK, x, mid, "edge");
    scene.route_only(&ingress.key, &item.key, &[(TRUNK, ARCH_Y + ARCH_H), (TRUNK, mid), (x, mid)]);
    scene.item(item, [x, y, w, RULE_H, 8.0], "rule", |painter| {
        painter.rect(0.0, 0.0, w, RULE_H, 8.0, "card");
        painter.fitted(10.0, 20.0, w - 18.0, &item.label, "t12 q");
        let rule = if item.state.note.is_empty() {
            t!("ingress-label-no-rule")
        } else {
            t!("ingress-label-default")
        };
        painter.text(10.0, 44.0, rule, "t15 b");
    });
    let word =
        if item.state.word.is_empty() { t!("ingress-label-no-response") } else { &item.state.word };
    let (word, right) = (fit(word, geometry.gate.1, "t15 b"), geometry.pods.0 + geometry.pods.1);
    let note = fit(&item.state.note, right - gate_x - width_of(&word, "t15 b") - 12.0, "t12");
    scene.painter().across(x + w + 4.0, gate_x, mid, "edge gone");
    scene.painter().words(gate_x + 6.0, mid + 5.0, 6.0, &[(&word, "t15 b"), (&note, "t12 q")]);
}
