//! Lays out the Service diagram: clients on top, the Service in the middle and its Pods below.
//!
//! One column shows the numbered ports that a request passes through. A Pod that almost matches the
//! selector keeps its position, with the mismatch shown in place of its connection.

use std::rc::Rc;

use i18n::t;
use protocol::{Fit, Item, Kind, Tag};

use super::{MARGIN, TOP};
use crate::board::{Board, Slot};
use crate::scene::{Scene, Size};
use crate::shapes::{CHIP_PITCH, PodStyle};
use crate::text::{fit, lines, width_of};

const COLS: usize = 4;
const GATE_H: f64 = 76.0;
/// The distance from the top of the Pods to the bottom of the diagram.
const PODS_H: f64 = 104.0;

/// The y of the Service and of the Pods. They move apart on a taller canvas.
#[derive(Clone, Copy)]
struct Rows {
    gate: f64,
    pods: f64,
}

/// Where the line through the numbered ports is drawn, and how far it goes.
struct PortPath {
    x: f64,
    /// Whether any Pod gets traffic.
    has_backend: bool,
    /// Whether the line continues to a Pod. It doesn't when Pods are drawn as chips.
    ends_at_pod: bool,
}

impl Rows {
    fn of(height: f64) -> Rows {
        const LEAST: f64 = TOP + 296.0;
        let more = (height - LEAST - PODS_H - 6.0).clamp(0.0, 110.0);
        Rows { gate: TOP + 116.0 + more * 0.4, pods: LEAST + more }
    }
}

/// Lays out the Service diagram for a wide canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(service) = board.root(Kind::Service).map(|seat| seat.item.clone()) else {
        return scene;
    };
    let w = size.w - 2.0 * MARGIN;
    let pods: Vec<&Slot> = board.children(Some(&service.key), Kind::Pod).collect();
    let slots = board.capacity(Some(&service.key), Kind::Pod).max(1);
    let cols = slots.clamp(COLS, 6);
    let gap = 52.0 * COLS as f64 / cols as f64;
    let col_w = (w - gap * (cols as f64 - 1.0)) / cols as f64;
    let left = |slot: usize| MARGIN + slot as f64 * (col_w + gap);
    let middle = |slot: usize| left(slot) + col_w / 2.0;
    let chips = slots > cols;
    let rows = Rows::of(size.h);

    // Draw the port path in the column of the first Pod that gets traffic.
    let picked =
        |seat: &&&Slot| seat.item.edges.iter().all(|tie| tie.live || tie.to != service.key);
    let entry = pods.iter().find(picked).map_or(0, |seat| seat.slot);
    let entry = if chips { 0 } else { entry };
    let leads = pods.iter().any(|seat| picked(&seat));
    port_path(
        &mut scene,
        &service,
        rows,
        PortPath { x: middle(entry), has_backend: leads, ends_at_pod: !chips },
    );
    let free = clients(&mut scene, board, &service, (cols, entry, rows.gate), &middle);
    if chips {
        pod_chips(&mut scene, &service, &pods, (rows, w));
    } else {
        for seat in &pods {
            let at = (left(seat.slot), col_w, seat.slot == entry);
            backend(&mut scene, &service, &seat.item, rows, at);
        }
        if pods.is_empty() {
            placeholder_pod(&mut scene, &service, rows, (left(0), col_w));
        }
    }
    gate(&mut scene, &service, (rows.gate, w), middle(cols - 1) - MARGIN);
    for seat in board.children(Some(&service.key), Kind::More) {
        scene.item(&seat.item, [MARGIN, rows.pods + 82.0, w, 20.0, 4.0], "more", |painter| {
            painter.text(0.0, 14.0, seat.item.label.as_str(), "t13 b");
        });
    }
    for seat in board.children(Some(&service.key), Kind::Endpoint) {
        let pod = seat.item.edges.first().map_or(service.key.as_str(), |tie| tie.to.as_str());
        scene.stand_in(&seat.item.key, pod);
    }
    // iptables rules appear only in the table view, to keep the diagram simple for beginners.
    for seat in board.children(Some(&service.key), Kind::Rule) {
        scene.stand_in(&seat.item.key, &service.key);
    }
    let foot = rows.pods + if chips { 112.0 } else { PODS_H - 14.0 };
    // Put the buttons above the affected Pod, or else above the Service or at the bottom.
    let buttons_w = Scene::help_w(&board.answer) - 12.0;
    let cut = pods.iter().find(|seat| !picked(seat)).filter(|_| !chips && buttons_w <= col_w);
    let above = free + buttons_w <= size.w - MARGIN;
    let (right, y) = match cut {
        Some(seat) => (middle(seat.slot) + buttons_w / 2.0, rows.pods - 10.0),
        None if above => (size.w - MARGIN, rows.gate - 20.0),
        None => (size.w - MARGIN, foot + 40.0),
    };
    scene.help(&board.answer, right, y);
    scene.h = foot + if above || cut.is_some() { 14.0 } else { 54.0 };
    scene
}

/// Draws the path of a request through `nodePort`, `port` and `targetPort` to a Pod.
fn port_path(scene: &mut Scene, service: &Rc<Item>, rows: Rows, path: PortPath) {
    let PortPath { x, has_backend, ends_at_pod } = path;
    let tags: &[Tag] = &service.tags;
    // Ports up to and including the Service's `port` are drawn above the Service.
    let above = tags.iter().position(|tag| tag.key == "port").map_or(0, |at| at + 1);
    let outside = above > 1;
    let painter = scene.painter();
    if outside {
        painter.glyph("k-client", x - 54.0, TOP + 10.0, 28.0);
        painter.text(x - 18.0, TOP + 23.0, t!("service-label-client"), "t13 b");
        painter.text(x - 18.0, TOP + 40.0, t!("service-label-external"), "t12 q");
    }
    let top = if outside { TOP + 46.0 } else { rows.gate - 20.0 };
    painter.down(x, top, rows.gate, "edge");
    if has_backend && ends_at_pod {
        painter.down(x, rows.gate + GATE_H, rows.pods, "edge");
    }
    // Center the remaining ports between the Service and the Pod.
    let middle = (rows.gate + GATE_H + rows.pods) / 2.0;
    let first = middle - 19.0 * (tags.len() - above) as f64 + 19.0;
    let mut port_markers = Vec::new();
    // Omit the ports below the Service if no Pod gets traffic.
    for (i, tag) in tags.iter().enumerate().filter(|(i, _)| has_backend || *i < above) {
        let y = if i < above {
            rows.gate - 20.0 - 32.0 * (above - 1 - i) as f64
        } else {
            first + 38.0 * (i - above) as f64
        };
        port_markers.push([x - 11.0, y - 11.0, 22.0, 22.0]);
        painter.door(x, y, i + 1);
        painter.words(x + 18.0, y + 4.5, 4.0, &[(&tag.value, "t12 b"), (&tag.key, "t12 q")]);
    }
    port_markers.into_iter().for_each(|door| scene.cover(door));
}

/// Draws the client Pods. Returns the x where the free space to their right starts.
fn clients(
    scene: &mut Scene,
    board: &Board,
    service: &Item,
    (cols, entry, gate): (usize, usize, f64),
    middle: &dyn Fn(usize) -> f64,
) -> f64 {
    let w = (middle(1) - middle(0) - 12.0).min(150.0);
    let (mut last, mut keeps) = (None, None);
    for seat in board.children(None, Kind::Client) {
        let col = seat.slot + usize::from(seat.slot >= entry);
        if col >= cols {
            scene.stand_in(&seat.item.key, &service.key);
            continue;
        }
        let (x, y) = (middle(col), TOP + 10.0);
        last = last.max(Some(col));
        if seat.item.facts.iter().any(|fact| fact.name == "connection") {
            keeps = keeps.or(Some(col));
        }
        tube(scene, x, y + 46.0, gate - 14.0);
        scene.route_only(&seat.item.key, &service.key, &[(x, y + 32.0), (x, gate)]);
        scene.item(&seat.item, [x - w / 2.0, y, w, 32.0, 16.0], "capsule", |painter| {
            painter.pod(0.0, 0.0, w, 32.0, &seat.item, PodStyle::default());
        });
    }
    if let Some(col) = keeps {
        one_connection(scene, (middle(col), gate), middle(1) - middle(0), col + 1 == cols);
        return middle(last.unwrap_or(0).max(entry)) + 190.0;
    }
    // Add a caption if the next column is empty.
    if let Some(col) = last.filter(|col| col + 1 < cols && col + 1 != entry) {
        let (x, y) = (middle(col) + 24.0, (TOP + 56.0 + gate - 14.0) / 2.0);
        scene.painter().text(x, y - 3.0, t!("service-label-dot"), "t12 q");
        scene.painter().text(x, y + 13.0, t!("service-label-dot-2"), "t12 q");
        return x + 140.0;
    }
    middle(last.unwrap_or(0).max(entry)) + 130.0
}

/// Labels a client's persistent connection: on its right, or on its left in the last column.
fn one_connection(scene: &mut Scene, (x, gate): (f64, f64), pitch: f64, is_last: bool) {
    let (x, class) = if is_last { (x - 18.0, "t12 q e") } else { (x + 18.0, "t12 q") };
    let rest = lines(t!("service-label-keep-alive-2"), pitch - 36.0, "t12", 2);
    let y = (TOP + 56.0 + gate - 14.0) / 2.0 + 5.0 - 8.0 * rest.len() as f64;
    scene.painter().text(x, y, t!("service-label-keep-alive"), class);
    for (i, line) in rest.into_iter().enumerate() {
        scene.painter().text(x, y + 16.0 * (i + 1) as f64, line, class);
    }
}

/// Draws a connection as a vertical tube that request dots move through.
fn tube(scene: &mut Scene, x: f64, from: f64, to: f64) {
    if to > from {
        scene.painter().down(x, from, to, "tube");
        scene.painter().down(x, from, to, "tubein");
    }
}

/// Draws the Service. The selector is centered at x = `column` if it fits, above the last Pod's
/// label.
fn gate(scene: &mut Scene, service: &Rc<Item>, (y, w): (f64, f64), column: f64) {
    let fact = |name: &str| {
        service.facts.iter().find(|fact| fact.name == name).map_or("", |fact| fact.value.as_str())
    };
    let address = match fact("clusterIP") {
        "" => t!("service-label-no-ip"),
        "None" => "headless",
        address => address,
    };
    scene.cover([MARGIN, y, w, GATE_H]);
    scene.item(service, [MARGIN, y, w, GATE_H, 4.0], "service", |painter| {
        painter.gate(0.0, 0.0, w, GATE_H, 14.0, 12.0);
        painter.text(24.0, 37.0, fit(&service.label, w * 0.28, "t28 b"), "t28 b");
        painter.text(24.0, 60.0, format!("Service, {}", fact("type")), "t12 q");
        painter.text(w / 2.0, 37.0, fit(address, w * 0.36, "t28 b"), "t28 b m");
        let text = t!("service-label-balancing");
        painter.text(w / 2.0, 60.0, fit(text, w * 0.4, "t12"), "t12 q m");
        let selector = fact("selector");
        if selector.is_empty() {
            painter.text(w - 96.0, 42.0, t!("shared-label-no-selector"), "t12 q m");
        } else {
            let half = width_of(selector, "t15 mono b") / 2.0 + 10.0;
            let x = if column + half <= w - 24.0 { column } else { w - 119.0 };
            painter.text(x, 24.0, "selector", "t12 q m");
            painter.tag(x, 34.0, 190.0, selector, "on");
        }
    });
}

/// Draws a backend Pod with its label, and either its connection or the reason that it gets no
/// traffic.
fn backend(
    scene: &mut Scene,
    service: &Rc<Item>,
    pod: &Rc<Item>,
    rows: Rows,
    (x, w, first): (f64, f64, bool),
) {
    let cx = x + w / 2.0;
    let cut = pod.edges.iter().find(|tie| !tie.live && tie.to == service.key);
    let (top, foot) = (rows.gate + GATE_H, rows.pods);
    if let Some(tie) = cut {
        let (painter, y) = (scene.painter(), (top + foot) / 2.0 - 22.0);
        painter.text(cx, y, t!("service-label-no-traffic"), "t15 b badt m");
        for (i, line) in lines(&tie.word, w, "t13", 1).into_iter().enumerate() {
            painter.text(cx, y + 20.0 + i as f64 * 17.0, line, "t13 badt m");
        }
    } else {
        // The first Pod is already connected by the port path.
        if !first {
            tube(scene, cx, top + 14.0, foot - 14.0);
        }
        scene.route_only(&service.key, &pod.key, &[(cx, top), (cx, foot)]);
    }
    let address = pod.facts.iter().find(|fact| fact.name == "IP").map(|fact| fact.value.as_str());
    let word = match pod.state.mark {
        protocol::StatusIcon::Ready => address.unwrap_or(t!("shared-label-no-ip")),
        _ => pod.state.word.as_str(),
    };
    let look = PodStyle { word: Some(word), ..PodStyle::default() };
    scene.item(pod, [x, rows.pods, w, 48.0, 24.0], "capsule", |painter| {
        painter.pod(0.0, 0.0, w, 48.0, pod, look)
    });
    if let Some(tag) = pod.tags.iter().find(|tag| tag.fit == Fit::Differs).or(pod.tags.first()) {
        let class = if tag.fit == Fit::Differs { "no" } else { "" };
        scene.painter().tag(cx, rows.pods + 54.0, w, &format!("{}={}", tag.key, tag.value), class);
    }
}

/// Draws a placeholder Pod with the labels that the selector requires.
fn placeholder_pod(scene: &mut Scene, service: &Item, rows: Rows, (x, w): (f64, f64)) {
    let (cx, painter) = (x + w / 2.0, scene.painter());
    painter.rect(x, rows.pods, w, 48.0, 24.0, "next");
    painter.text(cx, rows.pods + 28.5, t!("shared-label-no-pod"), "t13 q m");
    let selector = service.facts.iter().find(|fact| fact.name == "selector");
    if let Some(selector) = selector {
        painter.tag(cx, rows.pods + 54.0, w, &selector.value, "");
    }
}

/// Draws many Pods as chips below one wide connection.
fn pod_chips(scene: &mut Scene, service: &Rc<Item>, pods: &[&Slot], (rows, w): (Rows, f64)) {
    let per_row = (w / CHIP_PITCH.0).floor().max(1.0) as usize;
    let (top, foot) = (rows.gate + GATE_H, rows.pods);
    scene.painter().rect(MARGIN + w * 0.25, top + 14.0, w * 0.5, foot - top - 26.0, 8.0, "flow");
    for seat in pods {
        let x = MARGIN + (seat.slot % per_row) as f64 * CHIP_PITCH.0;
        let y = rows.pods + (seat.slot / per_row) as f64 * CHIP_PITCH.1;
        let pod = &seat.item;
        let cx = MARGIN + w / 2.0;
        scene.route_only(&service.key, &pod.key, &[(cx, top), (cx, foot), (x + 11.0, y)]);
        scene.item(pod, [x, y, 22.0, 14.0, 7.0], "capsule", |painter| {
            painter.chip(0.0, 0.0, pod.state.mark)
        });
    }
}
