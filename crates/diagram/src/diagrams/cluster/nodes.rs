//! The nodes of the cluster diagram, with their kubelet, kube-proxy and Pods.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind};

use super::{Dimensions, TILES_FROM, chip, network, pod, runs};
use crate::board::{Board, Slot};
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::CHIP_PITCH;
use crate::text::{fit, width_of};

/// The y offset of kubelet and kube-proxy within a node.
const PARTS_Y: f64 = 8.0;
/// The minimum node width for two columns of Pods and a gauge.
const WIDE_NODE: f64 = 180.0;

/// The arrangement of Pods, shared by all nodes.
#[derive(Clone, Copy)]
struct PodLayout {
    chips: bool,
    cols: usize,
    rows: usize,
    pod_h: f64,
    pitch: f64,
    head: f64,
    lip: f64,
}

impl PodLayout {
    /// Returns the most spacious arrangement in which `slots` Pods fit, stretched to the available
    /// height.
    fn of(form: &Dimensions, nodes: usize, slots: usize, node_w: f64, height: f64) -> PodLayout {
        let tiles = nodes >= TILES_FROM;
        let (head, lip) = match (tiles, form.narrow) {
            (false, false) => (42.0, 30.0),
            _ => (10.0, 28.0),
        };
        let free = height - head - lip;
        // The candidate row pitches, each with the gap between rows.
        const FORMS: [(f64, f64); 4] = [(40.0, 6.0), (36.0, 6.0), (32.0, 4.0), (30.0, 4.0)];
        let fitting = |pitch: f64| (free / pitch).floor().max(0.0) as usize;
        let pods = |cols: usize, rows: usize, (pitch, between): (f64, f64)| {
            // Distribute the leftover height, so that the nodes fill the viewport.
            let pitch = pitch.max(free / rows as f64);
            let pod_h = (pitch - between).min(36.0);
            PodLayout { chips: false, cols, rows, pod_h, pitch, head, lip }
        };
        let columns: &[usize] = match form.narrow {
            _ if tiles => &[],
            true if node_w < WIDE_NODE => &[1],
            true => &[1, 2],
            false => &[2],
        };
        let all =
            || columns.iter().flat_map(|cols| FORMS.map(|form| (*cols, form, fitting(form.0))));
        let with = |least| all().find(|(cols, _, rows)| *rows >= slots.div_ceil(*cols).max(least));
        if let Some((cols, form, rows)) = with(3).or_else(|| with(2)) {
            return pods(cols, rows, form);
        }
        // In a short viewport, prefer scrolling over shrinking Pods to chips.
        let least = |cols: usize| if cols == 1 { 5 } else { 3 };
        if let Some((cols, form, rows)) =
            all().find(|(cols, _, rows)| least(*cols).max(*rows) * cols >= slots)
        {
            return pods(cols, rows.max(least(cols)), form);
        }
        let cols = ((node_w - 20.0) / CHIP_PITCH.0).floor().max(1.0) as usize;
        let least = if tiles { 1 } else { (free / CHIP_PITCH.1).floor().max(1.0) as usize };
        let rows = slots.div_ceil(cols).max(least);
        PodLayout { chips: true, cols, rows, pod_h: 14.0, pitch: CHIP_PITCH.1, head, lip }
    }

    fn height(&self) -> f64 {
        self.head + self.rows as f64 * self.pitch + self.lip
    }
}

/// Draws the nodes. Returns their bottom edge.
pub(super) fn nodes(
    scene: &mut Scene,
    board: &Board,
    form: &Dimensions,
    api: &str,
    (w, top, stage_h): (f64, f64, f64),
) -> f64 {
    let count = board.capacity(None, Kind::Node);
    if count == 0 {
        return top;
    }
    let least_w = match (count >= TILES_FROM, form.narrow) {
        (true, _) => 100.0,
        (_, true) => 104.0,
        _ => 208.0,
    };
    let across = w - 2.0 * form.margin + form.gap;
    let cols = ((across / (least_w + form.gap)).floor() as usize).clamp(1, count.max(1));
    let cols = if count < 3 && !form.narrow { cols.max(3) } else { cols };
    let node_w = across / cols as f64 - form.gap;
    let seats: Vec<&Slot> = board.children(None, Kind::Node).collect();
    let slots = seats.iter().map(|seat| board.capacity(Some(&seat.item.key), Kind::Pod));
    let lines = count.div_ceil(cols);
    let between = form.gap + 6.0;
    let height = (stage_h - top - network::HEIGHT - form.foot + between) / lines as f64 - between;
    let room = PodLayout::of(form, count, slots.max().unwrap_or(0), node_w, height);
    let pitch = room.height() + between;
    for seat in seats {
        let (line, col) = (seat.slot / cols, seat.slot % cols);
        let x = form.margin + col as f64 * (node_w + form.gap);
        let y = top + line as f64 * pitch;
        let item = &seat.item;
        node(scene, board, item, (x, y, node_w), &room);
        if line == 0 {
            let parts = if room.head < 40.0 { Vec::new() } else { components(board, &item.key) };
            let hears = board.item(api).is_none_or(|api| runs(api));
            api_links(scene, &parts, item, (api, hears), [x, y, node_w, form.fall]);
        }
    }
    top + lines as f64 * pitch - between
}

/// Draws the lines from a node's components to the API server.
fn api_links(
    scene: &mut Scene,
    parts: &[Rc<Item>],
    node: &Item,
    (api, hears): (&str, bool),
    [x, y, w, fall]: [f64; 4],
) {
    let up = y - fall;
    let joined = node.edges.iter().find(|tie| tie.to == api).is_none_or(|tie| tie.live);
    let joined = joined && hears && runs(node);
    if parts.is_empty() {
        let cx = x + w / 2.0;
        let class = if joined { "edge" } else { "edge gone" };
        return scene.way(api, &node.key, &[(cx, up), (cx, y)], class);
    }
    for (i, part) in parts.iter().enumerate() {
        let half = (w - 20.0 - 6.0) / 2.0;
        let cx = x + 10.0 + i as f64 * (half + 6.0) + half / 2.0;
        let class = if joined && runs(part) { "edge" } else { "edge gone" };
        scene.way(api, &part.key, &[(cx, up), (cx, y + PARTS_Y)], class);
    }
    let cx = x + 10.0 + (w - 26.0) / 4.0;
    scene.route_only(api, &node.key, &[(cx, up), (cx, y + PARTS_Y)]);
}

fn components(board: &Board, node: &str) -> Vec<Rc<Item>> {
    let kinds = [Kind::Kubelet, Kind::KubeProxy].into_iter();
    let first = kinds.filter_map(|kind| board.children(Some(node), kind).next());
    first.map(|seat| seat.item.clone()).collect()
}

fn node(
    scene: &mut Scene,
    board: &Board,
    item: &Rc<Item>,
    (x, y, w): (f64, f64, f64),
    room: &PodLayout,
) {
    let h = room.height();
    let (inner, gap) = (w - 20.0, 6.0);
    let cell = (inner - gap * (room.cols as f64 - 1.0)) / room.cols as f64;
    let place = |slot: usize| {
        let (row, col) = ((slot / room.cols) as f64, (slot % room.cols) as f64);
        let across = if room.chips { CHIP_PITCH.0 } else { cell + gap };
        (x + 10.0 + col * across, y + room.head + row * room.pitch)
    };
    let more = board.children(Some(&item.key), Kind::More).next().map(|seat| &*seat.item);
    scene.item(item, [x, y, w, h, 8.0], "node", |painter| {
        painter.tray(0.0, 0.0, w, h, room.lip);
        for slot in (0..room.rows * room.cols).filter(|_| !room.chips) {
            let (px, py) = place(slot);
            painter.slot(px - x, py - y, cell, room.pod_h, "");
        }
        lip(painter, item, more, (w, h), room);
    });
    let parts = components(board, &item.key);
    let half = (inner - gap) / 2.0;
    for (i, part) in parts.iter().enumerate() {
        if room.head < 40.0 {
            scene.stand_in(&part.key, &item.key);
            continue;
        }
        let px = x + 10.0 + i as f64 * (half + gap);
        scene.item(part, [px, y + PARTS_Y, half, 26.0, 4.0], "part", |painter| {
            painter.machine([0.0, 0.0, half, 26.0], &part.label, "", runs(part));
        });
    }
    // Requests travel up between the columns of Pods.
    let aisle = if room.cols > 1 { x + w / 2.0 } else { x + 6.0 };
    for seat in board.children(Some(&item.key), Kind::Pod) {
        let (px, py) = place(seat.slot);
        if room.chips {
            chip(scene, &seat.item, (px, py));
        } else {
            let (mid, near) = (py + room.pod_h / 2.0, if px > aisle { px } else { px + cell });
            let way = [(aisle, y + h), (aisle, mid), (near, mid)];
            scene.route_only(&item.key, &seat.item.key, &way);
            pod(scene, &seat.item, [px, py, cell, room.pod_h, room.pod_h / 2.0]);
        }
    }
    for seat in board.children(Some(&item.key), Kind::More) {
        scene.stand_in(&seat.item.key, &item.key);
    }
}

/// Draws a node's footer: its status, its name, the number of hidden Pods and the resource gauges.
fn lip(
    painter: &mut Painter,
    item: &Item,
    more: Option<&Item>,
    (w, h): (f64, f64),
    room: &PodLayout,
) {
    let base = h - room.lip / 2.0 + 4.5;
    painter.mark(item.state.mark, 10.0, h - room.lip / 2.0 - 7.0, 14.0);
    let bars = if w < WIDE_NODE {
        0
    } else if w < 300.0 {
        1
    } else {
        2
    };
    let mut right = w - 12.0;
    for (gauge, name) in item.gauges.iter().zip(["CPU", t!("plane-memory-short")]).take(bars).rev()
    {
        const BAR: f64 = 56.0;
        right -= BAR;
        let share = if gauge.max == 0 { 0.0 } else { gauge.value as f64 / gauge.max as f64 };
        painter.gauge(right, h - room.lip / 2.0 - 4.0, BAR, 8.0, share);

        painter.text(right - 6.0, base, name, "t12 e");
        right -= 6.0 + width_of(name, "t12") + 12.0;
    }
    if let Some(number) = more.map(|more| more.name.as_str()) {
        painter.text(right + 6.0, base, number, "t12 e");
        right -= width_of(number, "t12") - 4.0;
    }
    painter.text(30.0, base, fit(&item.label, right - 34.0, "t13 b"), "t13 b");
}
