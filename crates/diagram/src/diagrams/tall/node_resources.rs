//! The narrow node resources layout: Pods are stacked, each as tall as its request. A Pod that
//! doesn't fit overflows at the top.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::super::fact;
use super::{EDGE, START, acts, why};
use crate::board::{Board, Slot};
use crate::marks::mark_name;
use crate::scene::{Scene, Size};
use crate::text::{fit, width_of};

/// The space above the node for a Pod that overflows.
const ABOVE: f64 = 66.0;
const NODE_TOP: f64 = START + ABOVE;
/// The minimum and maximum height of the stacks.
const HIGH: (f64, f64) = (240.0, 460.0);
const LIP: f64 = 50.0;
const WALL: f64 = 14.0;
/// The minimum block height for showing the Pod's name. `USED` is the minimum for showing its usage
/// bar.
const NAMED: f64 = 19.0;
const USED: f64 = 34.0;

/// The geometry of the CPU stack or the memory stack.
#[derive(Clone, Copy)]
struct Stack {
    name: &'static str,
    x: f64,
    w: f64,
    floor: f64,
    /// Pixels per millicore or per byte.
    scale: f64,
}

/// Lays out the node resources diagram for a narrow canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(node) = board.root(Kind::Node).map(|seat| seat.item.clone()) else { return scene };
    let pods: Vec<&Slot> = board.children(Some(&node.key), Kind::Pod).collect();
    let waiting = board.root(Kind::Pod).map(|seat| seat.item.clone());
    let w = size.w - 2.0 * EDGE;
    let high = (size.h - NODE_TOP - LIP - 90.0).clamp(HIGH.0, HIGH.1);
    let tray_h = high + 28.0 + LIP;
    tray(&mut scene, &node, w, tray_h);
    let lacks = waiting.as_ref().map_or("", |pod| fact(pod, "lacks"));
    let stack_w = (w - 2.0 * WALL - 12.0) / 2.0;
    for (i, name) in ["CPU", "Memory"].into_iter().enumerate() {
        let Some(gauge) = node.gauges.iter().find(|gauge| gauge.name == name) else { continue };
        let scale = if gauge.max == 0 { 0.0 } else { high / gauge.max as f64 };
        let x = EDGE + WALL + i as f64 * (stack_w + 12.0);
        let stack = Stack { name, x, w: stack_w, floor: NODE_TOP + high, scale };
        let text = fit(fact(&node, &format!("allocatable {name}")), stack_w - 54.0, "t12");
        let base = stack.floor + 19.0;
        scene.painter().words(x + 2.0, base, 6.0, &[(name, "t13 b"), (&text, "t12 q")]);
        let mut top = stack.floor;
        for seat in &pods {
            top = block(&mut scene, &seat.item, stack, top);
        }
        let is_short = lacks == name || (lacks.is_empty() && i == 0);
        match waiting.as_ref().filter(|_| is_short) {
            Some(pod) => pending_pod(&mut scene, pod, stack, top),
            None if top - NODE_TOP >= 20.0 => {
                let free = t!(
                    "node-resources-label-amount-free",
                    amount = fact(&node, &format!("free {name}"))
                );
                let free = fit(&free, stack_w - 8.0, "t15 b");
                scene.painter().text(
                    x + stack_w / 2.0,
                    (NODE_TOP + top) / 2.0 + 5.0,
                    free,
                    "t15 b m",
                );
            }
            None => {}
        }
    }
    let foot = why(&mut scene, &board.answer, size.w, NODE_TOP + tray_h + 6.0);
    scene.h = acts(&mut scene, &board.answer, size.w, foot);
    scene
}

/// Draws the node's box, with its name and the legend along the bottom.
fn tray(scene: &mut Scene, node: &Rc<Item>, w: f64, h: f64) {
    scene.item(node, [EDGE, NODE_TOP, w, h, 8.0], "node", |painter| {
        painter.tray(0.0, 0.0, w, h, LIP);
        let base = h - LIP + 20.0;
        painter.mark(node.state.mark, 14.0, base - 11.5, 14.0);
        painter.fitted(36.0, base, w - 50.0, &node.label, "t13 b");
        painter.rect(14.0, base + 9.0, 20.0, 10.0, 3.0, "card");
        painter.text(40.0, base + 18.5, t!("node-resources-label-requested"), "t12");
        painter.rect(110.0, base + 10.0, 20.0, 8.0, 3.0, "machf");
        painter.text(136.0, base + 18.5, t!("node-resources-label-in-use"), "t12");
    });
}

/// Draws a Pod's block on a stack. Returns the y of its top edge.
fn block(scene: &mut Scene, item: &Rc<Item>, stack: Stack, foot: f64) -> f64 {
    let Stack { name, x, w, scale, .. } = stack;
    let gauge = |name: &str| item.gauges.iter().find(|gauge| gauge.name == name);
    let number = |gauge: Option<&protocol::Gauge>| gauge.map_or(0.0, |gauge| gauge.value as f64);
    let (request, used) = (number(gauge(name)), number(gauge(&format!("{name} in use"))));
    let h = (request * scale).max(5.0).min((foot - NODE_TOP).max(1.0));
    let killed = name == "Memory" && item.state.word == "OOMKilled";
    let draw = |painter: &mut crate::Painter, ox: f64, oy: f64| {
        let corner = 10.0_f64.min(h / 2.0 - 1.0).max(0.0);
        painter.rect(ox, oy, w, h - 2.0, corner, if killed { "card bad" } else { "pod" });
        if h < NAMED {
            return;
        }
        let base = oy + if h >= USED { 17.0 } else { h / 2.0 + 3.5 };
        let text = gauge(name).map_or("", |gauge| gauge.text.as_str());
        let text = fit(text, w * 0.45, "t12");
        let short = item.label.split(" ·").next().unwrap_or_default();
        let room = w - 26.0 - width_of(&text, "t12") - if killed { 18.0 } else { 0.0 };
        painter.fitted(ox + 10.0, base, room, short, "t13 b");
        painter.text(ox + w - 10.0, base, text.clone(), "t12 q e");
        if killed {
            let mark = ox + w - 28.0 - width_of(&text, "t12");
            painter.mark(StatusIcon::Failed, mark, base - 11.0, 14.0);
        }
        if h >= USED {
            let share = if request > 0.0 { (used / request).min(1.0) } else { 0.0 };
            painter.rect(ox + 10.0, oy + h - 14.0, w - 20.0, 7.0, 3.0, "trayf");
            if (w - 20.0) * share >= 3.0 {
                painter.rect(ox + 10.0, oy + h - 14.0, (w - 20.0) * share, 7.0, 3.0, "machf");
            }
        }
    };
    if name == "CPU" {
        scene.item(item, [x, foot - h, w, h, 10.0], "capsule", |painter| draw(painter, 0.0, 0.0));
    } else {
        // Both stacks show the same Pods, so only the CPU stack's blocks are selectable.
        draw(scene.painter(), x, foot - h);
    }
    foot - h
}

/// Draws the pending Pod on a stack. The part above the node's top edge is the amount missing.
fn pending_pod(scene: &mut Scene, pod: &Rc<Item>, stack: Stack, foot: f64) {
    let Stack { name, x, w, scale, .. } = stack;
    let gauge = pod.gauges.iter().find(|gauge| gauge.name == name);
    let (request, text) = gauge.map_or((0.0, ""), |g| (g.value as f64, g.text.as_str()));
    let top = (foot - request * scale).clamp(NODE_TOP - ABOVE + 22.0, NODE_TOP - 16.0);
    let h = (foot - top).max(46.0);
    scene.item(pod, [x, top, w, h, 10.0], "capsule", |painter| {
        painter.rect(0.0, 0.0, w, h, 10.0, format!("pod p-{}", mark_name(StatusIcon::Pending)));
        painter.rect(0.0, 0.0, w, NODE_TOP - top, 10.0, "over");
        let base = (NODE_TOP - top + h) / 2.0 + 5.0;
        let text = fit(&t!("node-resources-label-requests", amount = text), w * 0.55, "t12");
        painter.fitted(10.0, base, w - 28.0 - width_of(&text, "t12"), &pod.label, "t13 b");
        painter.text(w - 10.0, base, text, "t12 q e");
    });
    scene.painter().across(EDGE, x + w + 10.0, NODE_TOP, "edge gone bad");
    scene.painter().text(
        x + w / 2.0,
        top - 7.0,
        fit(fact(pod, "over"), w, "t12 b"),
        "t12 b badt m",
    );
}
