//! The narrow Service layout: clients above the Service, and its Pods along one vertical line
//! below.

use std::rc::Rc;

use i18n::t;
use protocol::{Fit, Item, Kind, StatusIcon};

use super::super::fact;
use super::{EDGE, START, acts};
use crate::board::{Board, Slot};
use crate::scene::{Scene, Size};
use crate::shapes::{CHIP, CHIP_PITCH, PodStyle};
use crate::text::fit;

/// Up to this many Pods get a row each. More are drawn as chips.
const ROWS_MAX: usize = 8;
const ROW: (f64, f64) = (60.0, 78.0);
const GATE_H: f64 = 72.0;
/// The x of the vertical line from the client through the ports to the Pods.
const TRUNK: f64 = EDGE + 20.0;
const PODS: f64 = TRUNK + 24.0;

/// Lays out the Service diagram for a narrow canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(service) = board.root(Kind::Service).map(|seat| seat.item.clone()) else {
        return scene;
    };
    let w = size.w - 2.0 * EDGE;
    let gate = clients(&mut scene, board, &service, w);
    let pods: Vec<&Slot> = board.children(Some(&service.key), Kind::Pod).collect();
    let slots = board.capacity(Some(&service.key), Kind::Pod);
    let first = inside(&mut scene, &service, gate + GATE_H + 14.0);
    let foot = if slots > ROWS_MAX {
        pod_chips(&mut scene, &service, &pods, (first, w))
    } else {
        let row = ((size.h - first - 50.0) / slots.max(1) as f64).clamp(ROW.0, ROW.1);
        let last = pods.iter().map(|seat| seat.slot).max();
        let end = last.map_or(first, |slot| first + slot as f64 * row + 22.0);
        scene.painter().down(TRUNK, gate + GATE_H, end, "edge");
        for seat in &pods {
            backend(&mut scene, &service, &seat.item, (first + seat.slot as f64 * row, gate, w));
        }
        first + slots as f64 * row
    };
    service_box(&mut scene, &service, (gate, w));
    for seat in board.children(Some(&service.key), Kind::Endpoint) {
        let pod = seat.item.edges.first().map_or(service.key.as_str(), |tie| tie.to.as_str());
        scene.stand_in(&seat.item.key, pod);
    }
    for kind in [Kind::Rule, Kind::More] {
        for seat in board.children(Some(&service.key), kind) {
            scene.stand_in(&seat.item.key, &service.key);
        }
    }
    scene.h = acts(&mut scene, &board.answer, size.w, foot);
    scene
}

/// Draws the external client, the ports above the Service and the client Pods. Returns the y of the
/// Service.
fn clients(scene: &mut Scene, board: &Board, service: &Rc<Item>, w: f64) -> f64 {
    const SHOWN: usize = 2;
    let seats: Vec<&Slot> = board.children(None, Kind::Client).collect();
    let door = service.tags.iter().position(|tag| tag.key == "port").unwrap_or(0);
    let outside = door > 0;
    let gate = START + if outside || !seats.is_empty() { 104.0 } else { 30.0 };
    let painter = scene.painter();
    if outside {
        painter.glyph("k-client", TRUNK - 13.0, START, 26.0);
        painter.text(TRUNK + 20.0, START + 17.0, t!("service-label-external-client"), "t12 b");
    }
    painter.down(TRUNK, START + if outside { 30.0 } else { 0.0 }, gate, "edge");
    for (i, tag) in service.tags.iter().enumerate().take(door + 1) {
        let y = gate - 18.0 - 27.0 * (door - i) as f64;
        painter.door(TRUNK, y, i + 1);
        painter.words(TRUNK + 18.0, y + 4.5, 4.0, &[(&tag.value, "t12 b"), (&tag.key, "t12 q")]);
    }
    let (left, pod_w) = (EDGE + w * 0.5, w * 0.5);
    for (i, seat) in seats.iter().enumerate() {
        if i >= SHOWN {
            scene.stand_in(&seat.item.key, &service.key);
            continue;
        }
        let y = START + i as f64 * 40.0;
        let x = left + pod_w - 20.0 - i as f64 * 16.0;
        scene.painter().down(x, y + 34.0, gate, "edge");
        scene.route_only(&seat.item.key, &service.key, &[(x, y + 34.0), (x, gate)]);
        scene.item(&seat.item, [left, y, pod_w, 34.0, 17.0], "capsule", |painter| {
            painter.pod(0.0, 0.0, pod_w, 34.0, &seat.item, PodStyle::default());
        });
    }
    gate
}

/// Draws the Service with its name, cluster IP and selector.
fn service_box(scene: &mut Scene, service: &Rc<Item>, (y, w): (f64, f64)) {
    scene.cover([EDGE, y, w, GATE_H]);
    let address = match fact(service, "clusterIP") {
        "" => t!("service-label-no-ip"),
        "None" => "headless",
        address => address,
    };
    scene.item(service, [EDGE, y, w, GATE_H, 4.0], "service", |painter| {
        painter.gate(0.0, 0.0, w, GATE_H, 10.0, 10.0);
        painter.text(16.0, 31.0, fit(&service.label, w * 0.42, "t20 b"), "t20 b");
        painter.text(w - 16.0, 31.0, fit(address, w * 0.46, "t15 b"), "t15 b e");
        painter.fitted(
            16.0,
            55.0,
            w * 0.4,
            &format!("Service, {}", fact(service, "type")),
            "t12 q",
        );
        match fact(service, "selector") {
            "" => painter.text(w - 16.0, 55.0, t!("shared-label-no-selector"), "t12 q e"),
            selector => {
                let text = fit(selector, w * 0.34, "t13 mono b");
                let tag_w = crate::text::width_of(&text, "t13 mono b") + 16.0;
                painter.rect(w - 16.0 - tag_w, 40.0, tag_w, 24.0, 4.0, "tag on");
                painter.text(w - 16.0 - tag_w / 2.0, 56.5, text, "t13 mono b m ont");
                painter.text(w - 22.0 - tag_w, 56.0, "selector", "t12 q e");
            }
        }
    });
}

/// Draws the `targetPort` below the Service. Returns the y of the first Pod.
fn inside(scene: &mut Scene, service: &Item, y: f64) -> f64 {
    let door = service.tags.iter().position(|tag| tag.key == "port").map_or(0, |at| at + 1);
    let painter = scene.painter();
    for (i, tag) in service.tags.iter().enumerate().skip(door) {
        let top = y + 20.0 + (i - door) as f64 * 28.0;
        painter.door(TRUNK, top, i + 1);
        painter.words(TRUNK + 18.0, top + 4.5, 4.0, &[(&tag.value, "t12 b"), (&tag.key, "t12 q")]);
    }
    y + 14.0 + (service.tags.len() - door) as f64 * 28.0
}

/// Draws a backend Pod with its label, and either its connection or the reason that it gets no
/// traffic.
fn backend(scene: &mut Scene, service: &Item, pod: &Rc<Item>, (y, gate, w): (f64, f64, f64)) {
    let pod_w = (w - PODS) * 0.56;
    let (mid, cut) = (y + 22.0, pod.edges.iter().find(|tie| !tie.live && tie.to == service.key));
    if cut.is_some() {
        scene.painter().across(TRUNK + 6.0, PODS, mid, "edge gone bad");
    } else {
        scene.painter().across(TRUNK, PODS, mid, "edge");
        let way = [(TRUNK, gate + GATE_H), (TRUNK, mid), (PODS, mid)];
        scene.route_only(&service.key, &pod.key, &way);
    }
    let word = match (pod.state.mark, fact(pod, "IP")) {
        (StatusIcon::Ready, "") => t!("shared-label-no-ip"),
        (StatusIcon::Ready, address) => address,
        _ => pod.state.word.as_str(),
    };
    let look = PodStyle { word: Some(word), ..PodStyle::default() };
    scene.item(pod, [PODS, y, pod_w, 44.0, 22.0], "capsule", |painter| {
        painter.pod(0.0, 0.0, pod_w, 44.0, pod, look);
    });
    let (x, room) = (PODS + pod_w + 8.0, w + EDGE - PODS - pod_w - 8.0);
    if let Some(tag) = pod.tags.iter().find(|tag| tag.fit == Fit::Differs).or(pod.tags.first()) {
        let text = fit(&format!("{}={}", tag.key, tag.value), room - 14.0, "t13 mono b");
        let tag_w = crate::text::width_of(&text, "t13 mono b") + 14.0;
        let (ground, shapes) = match tag.fit {
            Fit::Differs => ("tag no", "t13 mono b badt"),
            _ => ("tag", "t13 mono b"),
        };
        scene.painter().rect(x, y + 3.0, tag_w, 24.0, 4.0, ground);
        scene.painter().text(x + 7.0, y + 19.5, text, shapes);
    }
    if let Some(tie) = cut {
        scene.painter().text(x, y + 42.0, fit(&tie.word, room, "t12"), "t12 badt");
    }
}

/// Draws many Pods as chips below the Service. Returns the bottom y.
fn pod_chips(scene: &mut Scene, service: &Item, pods: &[&Slot], (y, w): (f64, f64)) -> f64 {
    const ZOOM: f64 = 1.25;
    let pitch = (CHIP_PITCH.0 * ZOOM, CHIP_PITCH.1 * ZOOM);
    let chip = (CHIP.0 * ZOOM, CHIP.1 * ZOOM);
    let cols = (w / pitch.0).floor().max(1.0) as usize;
    let rows = pods.iter().map(|seat| seat.slot / cols + 1).max().unwrap_or(0);
    scene.painter().down(TRUNK, y - 12.0, y + 4.0, "edge");
    for seat in pods {
        let x = EDGE + (seat.slot % cols) as f64 * pitch.0;
        let top = y + 8.0 + (seat.slot / cols) as f64 * pitch.1;
        let way = [(TRUNK, y), (x + chip.0 / 2.0, top)];
        scene.route_only(&service.key, &seat.item.key, &way);
        scene.item(&seat.item, [x, top, chip.0, chip.1, chip.1 / 2.0], "capsule", |painter| {
            painter.chip_as(0.0, 0.0, chip, seat.item.state.mark);
        });
    }
    y + 16.0 + rows as f64 * pitch.1
}
