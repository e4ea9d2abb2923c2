//! The layout of the All nodes diagram for a small cluster: each node as a box with its Pods.

use std::rc::Rc;

use protocol::{Item, Kind, StatusIcon};

use super::{MARGIN, TOP, fact_at};
use crate::board::{Board, Slot};
use crate::scene::{Scene, Size};
use crate::shapes::{CHIP, CHIP_PITCH, PodStyle};
use crate::text::{fit, width_of};

const GAP: f64 = 14.0;
/// The padding above a node's Pods, and the height of its footer.
const HEAD: f64 = 12.0;
const LIP: f64 = 30.0;
/// The minimum size of a named Pod, including the gap to the next.
const STRIP: (f64, f64) = (122.0, 32.0);

/// Lays out the nodes in a grid.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let count = board.capacity(None, Kind::Node);
    if count == 0 {
        return scene;
    }
    let (wide, high) = (size.w - 2.0 * MARGIN + GAP, size.h - TOP - 26.0 + GAP);
    let cols = columns(count, wide, high);
    let (w, h) = (wide / cols as f64 - GAP, (high / count.div_ceil(cols) as f64 - GAP).max(70.0));
    let seats: Vec<&Slot> = board.children(None, Kind::Node).collect();
    let pods = seats.iter().map(|seat| board.capacity(Some(&seat.item.key), Kind::Pod));
    let room = PodLayout::of(pods.max().unwrap_or(0), (w, h));
    // If the Pods need more height than is available, the diagram scrolls.
    let h = h.max(HEAD + LIP + room.rows as f64 * room.pitch.1);
    for seat in seats {
        let x = MARGIN + (seat.slot % cols) as f64 * (w + GAP);
        let y = TOP + 12.0 + (seat.slot / cols) as f64 * (h + GAP);
        tray(&mut scene, board, &seat.item, &room, [x, y, w, h]);
    }
    scene.h = TOP + 12.0 + count.div_ceil(cols) as f64 * (h + GAP);
    scene
}

/// Returns the number of columns that keeps nodes wider than tall and leaves few positions empty.
fn columns(count: usize, wide: f64, high: f64) -> usize {
    let cost = |cols: usize| {
        let rows = count.div_ceil(cols);
        let shape = (wide / cols as f64) / (high / rows as f64);
        (shape / 1.6).ln().abs() + 2.0 * (cols * rows - count) as f64 / count as f64
    };
    (1..=count).min_by(|a, b| cost(*a).total_cmp(&cost(*b))).unwrap_or(1)
}

/// The arrangement of Pods in every node, either with names or as chips.
struct PodLayout {
    named: bool,
    cols: usize,
    rows: usize,
    pitch: (f64, f64),
    pod: (f64, f64),
}

impl PodLayout {
    /// Returns the largest Pod size at which `most` Pods fit in a node.
    fn of(most: usize, (w, h): (f64, f64)) -> PodLayout {
        let (w, h) = (w - 20.0, h - HEAD - LIP);
        let fitting = |(across, down): (f64, f64)| {
            ((w / across).floor().max(1.0) as usize, (h / down).floor().max(1.0) as usize)
        };
        let (cols, rows) = fitting(STRIP);
        if cols * rows >= most && w >= STRIP.0 - 12.0 {
            let pitch = (w / cols as f64, (h / rows as f64).min(44.0));
            let pod = (pitch.0 - 6.0, (pitch.1 - 5.0).min(36.0));
            return PodLayout { named: true, cols, rows, pitch, pod };
        }
        let sizes = [2.0, 1.5, 1.25, 1.0].map(|k| (CHIP_PITCH.0 * k, CHIP_PITCH.1 * k, k));
        let fits = |(across, down, _): &(f64, f64, f64)| {
            let (cols, rows) = fitting((*across, *down));
            cols * rows >= most
        };
        let (across, down, k) = sizes.into_iter().find(fits).unwrap_or(sizes[3]);
        let (cols, rows) = fitting((across, down));
        let rows = rows.max(most.div_ceil(cols));
        PodLayout { named: false, cols, rows, pitch: (across, down), pod: (CHIP.0 * k, CHIP.1 * k) }
    }
}

fn tray(
    scene: &mut Scene,
    board: &Board,
    node: &Rc<Item>,
    room: &PodLayout,
    [x, y, w, h]: [f64; 4],
) {
    let place = |slot: usize| {
        let (row, col) = ((slot / room.cols) as f64, (slot % room.cols) as f64);
        (13.0 + col * room.pitch.0, HEAD + row * room.pitch.1)
    };
    scene.item(node, [x, y, w, h, 8.0], "node", |painter| {
        painter.tray(0.0, 0.0, w, h, LIP);
        for slot in (0..room.rows * room.cols).filter(|_| room.named) {
            let (px, py) = place(slot);
            painter.slot(px, py, room.pod.0, room.pod.1, "");
        }
        let trouble = node.state.mark != StatusIcon::Ready;
        if trouble {
            painter.rect(0.0, 0.0, w, h, 8.0, "ringbad");
        }
        painter.mark(node.state.mark, 10.0, h - 22.0, 14.0);

        let says = if trouble { node.state.note.as_str() } else { fact_at(node, 0) };
        let class = if trouble { "t12 b badt e" } else { "t12 q e" };
        let left = 42.0 + width_of(&node.label, "t13 b");
        let says = if left + width_of(says, class) + 12.0 <= w { says } else { "" };
        painter.text(w - 12.0, h - 10.5, says, class);
        let taken = if says.is_empty() { 0.0 } else { width_of(says, class) + 12.0 };
        painter.text(30.0, h - 10.5, fit(&node.label, w - 42.0 - taken, "t13 b"), "t13 b");
    });
    for seat in board.children(Some(&node.key), Kind::Pod) {
        let ((px, py), (pod_w, pod_h)) = (place(seat.slot), room.pod);
        let at = [x + px, y + py, pod_w, pod_h, pod_h / 2.0];
        scene.item(&seat.item, at, "capsule", |painter| match room.named {
            true => painter.pod(0.0, 0.0, pod_w, pod_h, &seat.item, PodStyle::default()),
            false => painter.chip_as(0.0, 0.0, room.pod, seat.item.state.mark),
        });
    }
}
