//! Lays out the node resources diagram, with one row for CPU and one for memory.
//!
//! A Pod's block is as wide as its request. The dark bar shows its usage, and the dotted line its
//! limit. A pending Pod is drawn above the free space, and overhangs the node by the amount that is
//! missing.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::{MARGIN, TOP};
use crate::board::{Board, Slot};
use crate::marks::mark_name;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::text::{fit, lines, width_of};

/// The x where the resource rows start. `BESIDE` is the space on the right for an overhanging Pod.
const LEFT: f64 = MARGIN + 18.0;
const BESIDE: f64 = 118.0;
const TRAY: f64 = TOP + 102.0;
/// The minimum height of the node's box. `BLOCK_H` is the minimum height of a Pod's block.
const TRAY_H: f64 = 310.0;
const BLOCK_H: f64 = 76.0;
const LIP: f64 = 44.0;
const ROWS_Y: f64 = TOP + 134.0;
/// The vertical gap between the CPU row and the memory row.
const ROW_GAP: f64 = 44.0;
/// The width of the block for a Pod with no request.
const NO_REQUEST_W: f64 = 8.0;
/// The gap between the end of a row and the edge of the node's box.
const WALL: f64 = 10.0;
/// The minimum block width for showing the Pod's name. The next constant is the minimum for showing
/// its request.
const NAME_MIN_W: f64 = 34.0;
const AMOUNT_MIN_W: f64 = 56.0;

/// Lays out the node resources diagram for a wide canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(node) = board.root(Kind::Node).map(|seat| seat.item.clone()) else { return scene };
    let pods: Vec<&Slot> = board.children(Some(&node.key), Kind::Pod).collect();
    let waiting = board.root(Kind::Pod).map(|seat| seat.item.clone());
    let room = size.w - LEFT - MARGIN - BESIDE;
    let block_h = BLOCK_H + ((size.h - TRAY - TRAY_H - 16.0) / 2.0).clamp(0.0, 44.0);
    let tray_h = TRAY_H + 2.0 * (block_h - BLOCK_H);
    tray(&mut scene, &node, (room, tray_h));
    let mut free_at = [LEFT; 2];
    for (row, name) in ["CPU", "Memory"].into_iter().enumerate() {
        let y = ROWS_Y + row as f64 * (block_h + ROW_GAP);
        let Some(gauge) = node.gauges.iter().find(|gauge| gauge.name == name) else { continue };
        let scale = if gauge.max == 0 { 0.0 } else { room / gauge.max as f64 };
        scene.painter().words(
            LEFT + 6.0,
            y - 12.0,
            8.0,
            &[(name, "t13 b"), (&gauge.text, "t12 q")],
        );
        scene.painter().rect(LEFT - 6.0, y + block_h, room + 12.0, 10.0, 0.0, "lipf");
        let mut x = LEFT;
        for seat in &pods {
            x = block(&mut scene, &seat.item, name, [x, y, block_h, scale], LEFT + room);
        }
        free_at[row] = x;
        let left = LEFT + room - x;
        let fact = node.facts.iter().find(|fact| fact.name == format!("free {name}"));
        let free = fact.map_or("", |fact| fact.value.as_str());
        if width_of(free, "t20 b") + 8.0 <= left {
            let mid = y + block_h / 2.0;
            scene.painter().text(x + left / 2.0, mid - 2.0, free, "t20 b m");
            scene.painter().text(
                x + left / 2.0,
                mid + 16.0,
                t!("node-resources-label-free"),
                "t12 q m",
            );
        }
    }
    if let Some(pod) = &waiting {
        pending_pod(&mut scene, &node, pod, room, free_at);
    }
    // Put the explanation to the left of the pending Pod.
    let answer = &board.answer;
    let end = waiting.map_or(LEFT + room, |pod| scene.figure(&pod.key).map_or(LEFT, |f| f.x));
    let (help, text_w) = (Scene::help_w(answer) - 12.0, width_of(&answer.why, "t15"));
    if MARGIN + text_w + 24.0 + help <= end - 24.0 {
        scene.painter().text(MARGIN, TOP + 45.0, answer.why.as_str(), "t15");
        scene.help(answer, MARGIN + text_w + 24.0 + help, TOP + 54.0);
    } else {
        for (i, line) in lines(&answer.why, end - MARGIN - 24.0, "t13", 2).into_iter().enumerate() {
            scene.painter().text(MARGIN, TOP + 24.0 + i as f64 * 18.0, line, "t13 q");
        }
        scene.help(answer, MARGIN + help, TOP + 82.0);
    }
    scene.h = TRAY + tray_h + 16.0;
    scene
}

/// Draws the node's box, with its name and the legend along the bottom.
fn tray(scene: &mut Scene, node: &Rc<Item>, (room, h): (f64, f64)) {
    let w = room + 28.0;
    scene.item(node, [LEFT - 14.0, TRAY, w, h, 8.0], "node", |painter| {
        painter.tray(0.0, 0.0, w, h, LIP);
        let base = h - LIP / 2.0 + 5.0;
        painter.mark(node.state.mark, 16.0, base - 12.0, 14.0);
        let legend = w - 300.0;
        painter.fitted(38.0, base, legend - 50.0, &node.label, "t15 b");
        painter.rect(legend, base - 10.0, 26.0, 12.0, 3.0, "card");
        painter.text(legend + 32.0, base, t!("node-resources-label-requested"), "t12");
        painter.rect(legend + 106.0, base - 9.0, 26.0, 9.0, 3.0, "machf");
        painter.text(legend + 138.0, base, t!("node-resources-label-in-use"), "t12");
        painter.across(legend + 196.0, legend + 226.0, base - 4.0, "edge limit");
        painter.text(legend + 232.0, base, t!("node-resources-label-limit"), "t12");
    });
}

/// Draws a Pod's block in the row for resource `name`. Returns the x of the next block.
fn block(
    scene: &mut Scene,
    item: &Rc<Item>,
    name: &str,
    [x, y, h, scale]: [f64; 4],
    end: f64,
) -> f64 {
    let gauge = |name: &str| item.gauges.iter().find(|gauge| gauge.name == name);
    let number = |gauge: Option<&protocol::Gauge>| gauge.map_or(0.0, |gauge| gauge.value as f64);
    let (request, used) = (number(gauge(name)), number(gauge(&format!("{name} in use"))));
    let limit = gauge(name).map_or(0.0, |gauge| gauge.max as f64);
    let w = (request * scale).max(NO_REQUEST_W).min((end - x).max(2.0));
    let killed = name == "Memory" && item.state.word == "OOMKilled";
    let draw = |painter: &mut Painter, ox: f64, oy: f64| {
        let corner = 12.0_f64.min(w / 2.0 - 3.0).max(0.0);
        let class = if killed { "card bad" } else { "pod" };
        painter.rect(ox + 3.0, oy, w - 6.0, h, corner, class);
        if w >= NAME_MIN_W {
            let short = item.label.split(" ·").next().unwrap_or_default();
            let inner = w - 20.0;
            painter.fitted(
                ox + 12.0,
                oy + 24.0,
                inner,
                short,
                if w >= AMOUNT_MIN_W { "t15 b" } else { "t12 b" },
            );
            if w >= AMOUNT_MIN_W {
                let text = gauge(name).map_or("", |gauge| gauge.text.as_str());
                painter.text(ox + 12.0, oy + 42.0, fit(text, inner, "t12"), "t12 q");
            }
            let share = if request > 0.0 { (used / request).min(1.0) } else { 0.0 };
            painter.rect(ox + 10.0, oy + h - 19.0, inner, 9.0, 3.0, "trayf");
            // Less would look like a scratch.
            if inner * share >= 3.0 {
                painter.rect(ox + 10.0, oy + h - 19.0, inner * share, 9.0, 3.0, "machf");
            }
            if killed {
                painter.mark(StatusIcon::Failed, ox + w - 24.0, oy + 10.0, 16.0);
            }
        }
        if limit > request {
            painter.across(ox + 8.0, ox + (limit * scale).min(end - x), oy - 5.0, "edge limit");
        }
    };
    if name == "CPU" {
        scene.item(item, [x, y, w, h, 12.0], "capsule", |painter| draw(painter, 0.0, 0.0));
    } else {
        // Both rows show the same Pods, so only the CPU row's blocks are selectable.
        draw(scene.painter(), x, y);
    }
    x + w
}

/// Draws the pending Pod above the free space. The part that overhangs the node is the amount
/// missing.
fn pending_pod(scene: &mut Scene, node: &Item, pod: &Rc<Item>, room: f64, free_at: [f64; 2]) {
    let fact = |name: &str| super::fact(pod, name);
    let (lacks, from) = match fact("lacks") {
        "Memory" => ("Memory", free_at[1]),
        _ => ("CPU", free_at[0]),
    };
    let of = |item: &Item| {
        let gauge = item.gauges.iter().find(|gauge| gauge.name == lacks);
        gauge.map_or((0.0, 0.0, String::new()), |g| (g.value as f64, g.max as f64, g.text.clone()))
    };
    let ((_, all, _), (request, _, text)) = (of(node), of(pod));
    // Measure from the edge of the node's box, which is slightly outside the rows.
    let (wall, from) = (LEFT + room + WALL, from + WALL);
    let scale = if all == 0.0 { 0.0 } else { room / all };
    // Clip a very large Pod at the canvas edge, and widen a small one to fit its name.
    let end = (from + request * scale).clamp(wall + 24.0, wall + BESIDE - WALL - 8.0);
    let x = from.min(end - 150.0).max(LEFT);
    let (w, y) = (end - x, TOP + 12.0);
    scene.item(pod, [x, y, w, 56.0, 12.0], "capsule", |painter| {
        painter.rect(0.0, 0.0, w, 56.0, 12.0, format!("pod p-{}", mark_name(StatusIcon::Pending)));
        painter.rect(wall - x, 0.0, end - wall, 56.0, 10.0, "over");
        let inner = wall - x - 20.0;
        painter.fitted(14.0, 24.0, inner, &pod.label, "t15 b");
        painter.text(
            14.0,
            42.0,
            fit(&t!("node-resources-label-requests", amount = text), inner, "t12"),
            "t12 q",
        );
    });
    let painter = scene.painter();
    painter.down(wall, y - 6.0, TRAY, "edge gone bad");
    let over = fit(fact("over"), BESIDE - WALL - 4.0, "t12 b");
    painter.text(wall + 8.0, TRAY - 12.0, over, "t12 b badt");
}
