//! A lane for each part, for as long as a pod took to leave. Above stands the pod; what one part tells another
//! drops from lane to lane, down to the requests; the time in which the pod was closed and still asked is tinted.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon, TimeRange};

use super::{FIRST, begins, names, scale};
use crate::board::Board;
use crate::diagrams::axis::Axis;
use crate::diagrams::tall::acts;
use crate::diagrams::{MARGIN, WIDE};
use crate::pen::Painter;
use crate::scene::{Scene, Size};
use crate::text::{fit, width_of};

/// From one lane to the next, at least and at most.
const PITCH: (f64, f64) = (52.0, 66.0);
const BAR: f64 = 28.0;
/// The lanes of parts of which there is one, from the top.
const SINGLE: [Kind; 4] = [Kind::Pod, Kind::Kubelet, Kind::ApiServer, Kind::ControllerManager];
/// The lanes of nodes for which room is kept.
const NODES: usize = 2;
/// From one request to the next, so that none hides another.
const APART: f64 = 17.0;
/// The same for many: they are smaller, and stand in rows.
const CLOSE: f64 = 9.0;
const ROWS: f64 = 5.0;

/// Lays it out; the head is the lane of the requests.
pub(super) fn layout(board: &Board, size: Size, head: &Rc<Item>, axis: Axis) -> Scene {
    let mut scene = Scene::default();
    let (left, right, tall) = (axis.from.1, axis.to.1, size.w < WIDE);
    let mut lanes: Vec<(usize, Rc<Item>)> = Vec::new();
    for (lane, kind) in SINGLE.iter().enumerate() {
        let first = board.children(Some(&head.key), *kind).next();
        lanes.extend(first.map(|seat| (lane, seat.item.clone())));
    }
    let proxies = board.children(Some(&head.key), Kind::KubeProxy);
    let mut proxies: Vec<Rc<Item>> = proxies.map(|seat| seat.item.clone()).collect();
    // The news for the others pass one that has them.
    base::sort::by_key(&mut proxies, |proxy| learnt(proxy).unwrap_or(u64::MAX));
    lanes.extend(proxies.into_iter().enumerate().map(|(i, proxy)| (SINGLE.len() + i, proxy)));
    let last = SINGLE.len() + board.capacity(Some(&head.key), Kind::KubeProxy).max(NODES);
    lanes.push((last, head.clone()));
    let pitch = ((size.h - FIRST - 42.0) / (last + 1) as f64).clamp(PITCH.0, PITCH.1);
    let rows = Rows(pitch);
    let foot = FIRST + (last + 1) as f64 * pitch;

    tint(&mut scene, &axis, &lanes, foot);
    let helped = right - if tall { 0.0 } else { Scene::help_w(&board.answer) };
    // The button changes the pod, and stands in its lane unless it would hide there that the pod closed.
    let has_room = closed(&lanes).is_some_and(|at| axis.x(at) + 60.0 < helped);
    let button = usize::from(!has_room);
    for (lane, item) in &lanes {
        // News for lower nodes run along the lane of the endpoints, and cross those of the nodes above.
        let tells = matches!(item.kind, Kind::ControllerManager | Kind::KubeProxy);
        let below = lanes.iter().filter(|(other, _)| tells && other > lane);
        let passes = below.filter(|(_, other)| other.kind == Kind::KubeProxy);
        let passes = passes.filter_map(|(_, other)| learnt(other));
        let passes: Vec<f64> = passes.map(|at| axis.x(at as f64) - MARGIN).collect();
        let end = if *lane == button { helped } else { right };
        draw_lane(&mut scene, &axis, (rows, *lane), item, (end, &passes));
    }
    if find(&lanes, Kind::Pod).is_none() {
        to_come(scene.pen(), rows, (left, helped, right));
    }
    hops(&mut scene, &axis, rows, &lanes);
    scale(&mut scene, &axis, foot);
    scene.h = foot + 40.0;
    if tall {
        scene.h = acts(&mut scene, &board.answer, size.w, foot + 36.0);
    } else {
        scene.help(&board.answer, right, rows.y_of(button) + 14.0);
    }
    scene
}

/// What the lanes will tell once a pod leaves.
fn to_come(pen: &mut Painter, rows: Rows, (left, helped, right): (f64, f64, f64)) {
    let steps = [
        ("Pod", t!("lane-preview-pod")),
        ("kubelet", t!("lane-preview-kubelet")),
        (t!("lane-api-server"), t!("lane-preview-api-server")),
        ("EndpointSlice", t!("lane-preview-endpoints")),
        ("kube-proxy", t!("lane-preview-kube-proxy")),
    ];
    for (lane, (who, does)) in steps.into_iter().enumerate() {
        let (y, end) = (rows.y_of(lane), if lane == 1 { helped } else { right });
        pen.fitted(MARGIN, y + 4.5, left - MARGIN - 4.0, who, "t13 b q");
        pen.across(left, end, y, "edge hair");
        pen.fitted(left + 12.0, y - 6.0, end - left - 12.0, does, "t12 q");
    }
}

/// The lanes, this far apart.
#[derive(Clone, Copy)]
struct Rows(f64);

impl Rows {
    /// The middle of a lane.
    fn y_of(self, lane: usize) -> f64 {
        FIRST + (lane as f64 + 0.5) * self.0
    }
}

fn find(lanes: &[(usize, Rc<Item>)], kind: Kind) -> Option<&(usize, Rc<Item>)> {
    lanes.iter().find(|(_, item)| item.kind == kind)
}

/// When a node had its new rules.
fn learnt(proxy: &Item) -> Option<u64> {
    proxy.spans.get(1).map(|span| span.from)
}

/// The moment of a lane's only event, or of its last.
fn moment(axis: &Axis, item: &Item) -> Option<f64> {
    item.spans.iter().rev().find(|span| span.to.is_none()).map(|span| axis.x(span.from as f64))
}

/// When the pod closed.
fn closed(lanes: &[(usize, Rc<Item>)]) -> Option<f64> {
    let (_, pod) = find(lanes, Kind::Pod)?;
    pod.spans.iter().find(|span| span.mark == StatusIcon::Failed).map(|span| span.from as f64)
}

/// Tints the time from the moment at which the pod closed until the last node knew.
fn tint(scene: &mut Scene, axis: &Axis, lanes: &[(usize, Rc<Item>)], foot: f64) {
    let old = lanes.iter().filter(|(_, item)| item.kind == Kind::KubeProxy);
    let known = old.filter_map(|(_, item)| item.spans.first()).map(|span| axis.ends(span).1);
    let to = known.fold(0.0, f64::max);
    if let Some(from) = closed(lanes).map(|at| axis.x(at)).filter(|from| *from < to) {
        scene.pen().rect(from, FIRST, to - from, foot - FIRST, 0.0, "bads");
    }
}

/// Who told whom: from the API server to the kubelet and the pod, and to the endpoints and the nodes.
fn hops(scene: &mut Scene, axis: &Axis, rows: Rows, lanes: &[(usize, Rc<Item>)]) {
    let at = |kind: Kind| {
        let (lane, item) = find(lanes, kind)?;
        Some((moment(axis, item)?, rows.y_of(*lane), item.clone()))
    };
    let Some((x, y, server)) = at(Kind::ApiServer) else { return };
    if let Some((to, up, kubelet)) = at(Kind::Kubelet) {
        hop(scene, (&server, x, y - 9.0), (&kubelet, to, up), 9.0);
        if let Some((lane, pod)) = find(lanes, Kind::Pod) {
            let foot = rows.y_of(*lane) + BAR / 2.0 + 3.0;
            let way = [(to, up - 9.0), (to, foot)];
            scene.way(&kubelet.key, &pod.key, &way, "edge arrow");
        }
    }
    let Some((to, down, endpoints)) = at(Kind::ControllerManager) else { return };
    if endpoints.ties.iter().any(|tie| tie.live) {
        hop(scene, (&server, x, y + 9.0), (&endpoints, to, down), -9.0);
    }
    for (lane, proxy) in lanes.iter().filter(|(_, item)| item.kind == Kind::KubeProxy) {
        let Some(known) = learnt(proxy).map(|at| axis.x(at as f64)) else { continue };
        let top = rows.y_of(*lane) - BAR / 2.0 - 3.0;
        let way = match known - to < 12.0 {
            true => vec![(known.max(to), down + 9.0), (known.max(to), top)],
            false => vec![(to + 9.0, down), (known, down), (known, top)],
        };
        scene.way(&endpoints.key, &proxy.key, &way, "edge arrow");
    }
}

/// A line from an event to one in another lane; `side` is where it arrives if both are at the same moment.
fn hop(scene: &mut Scene, from: (&Rc<Item>, f64, f64), to: (&Rc<Item>, f64, f64), side: f64) {
    let ((a, x, y), (b, to_x, to_y)) = (from, to);
    let points = match to_x - x < 24.0 {
        true => vec![(x, y), (x, to_y + side)],
        false => vec![(x, y), (x, to_y), (to_x - 11.0, to_y)],
    };
    scene.way(&a.key, &b.key, &points, "edge arrow");
}

/// A lane with its name. Ways to lower lanes cross it at `passes`.
fn draw_lane(
    scene: &mut Scene,
    axis: &Axis,
    (rows, lane): (Rows, usize),
    item: &Rc<Item>,
    (right, passes): (f64, &[f64]),
) {
    let mid = rows.0 / 2.0;
    let y = rows.y_of(lane) - mid;
    let (name, below) = match item.kind {
        Kind::Service | Kind::Object => {
            let to = item.facts.first();
            (
                t!("lane-requests"),
                to.map_or_else(String::new, |to| t!("lane-to", target = to.value)),
            )
        }
        Kind::Pod => (item.label.as_str(), item.state.note.clone()),
        Kind::ControllerManager => (item.label.as_str(), t!("lane-controller").into()),
        Kind::KubeProxy if !item.state.note.is_empty() => {
            (item.label.as_str(), format!("{}, {}", item.name, item.state.note))
        }
        Kind::Kubelet | Kind::KubeProxy => (item.label.as_str(), item.name.clone()),
        _ => (item.label.as_str(), String::new()),
    };
    scene.item(item, [MARGIN, y, right - MARGIN, rows.0, 4.0], "lane", |pen| {
        pen.rect(0.0, 0.0, right - MARGIN, rows.0, 4.0, "hit");
        names(pen, axis, item, mid, (name, &below));
        match item.kind {
            Kind::Service | Kind::Object => requests(pen, axis, item, mid, right),
            Kind::Pod | Kind::KubeProxy => bars(pen, axis, item, mid, (right, passes)),
            _ => events(pen, axis, item, mid, (right, passes)),
        }
    });
}

/// Dots for answers, a cross for each request that was lost, and what became of the later ones.
fn requests(pen: &mut Painter, axis: &Axis, item: &Item, mid: f64, right: f64) {
    let x = |span: &TimeRange| axis.x(span.from as f64) - MARGIN;
    let (later, mut marks): (Vec<&TimeRange>, Vec<&TimeRange>) =
        item.spans.iter().skip(2).partition(|span| span.mark == StatusIcon::Plain);
    base::sort::by_key(&mut marks, |span| span.from);
    let room = right - axis.from.1;
    let (apart, size, rows) = match marks.len() as f64 {
        few if few * APART <= room => (APART, 5.0, 1.0),
        many => (CLOSE, 3.0, (many * CLOSE / room).ceil().clamp(1.0, ROWS)),
    };
    let columns = marks.chunks(rows as usize).map(|column| x(column[0])).collect();
    let places = spaced(columns, apart, right - MARGIN - 6.0);
    let after = places.last().map_or(begins(axis), |last| last + 14.0);
    let words = later.first().map(|span| (x(span).max(after) + 8.0, span.word.as_str()));
    let words = words.filter(|(x, word)| x + width_of(word, "t12") < right - MARGIN);
    let end = words.map_or(right - MARGIN, |(x, _)| x - 8.0);
    pen.across(begins(axis), end, mid, "edge hair");
    if let Some((x, word)) = words {
        pen.text(x, mid + 4.5, word, "t12 q");
    }
    let mut lost = Vec::new();
    for (column, x) in marks.chunks(rows as usize).zip(places) {
        for (row, span) in column.iter().enumerate() {
            let y = mid + (row as f64 - (rows - 1.0) / 2.0) * CLOSE;
            match span.mark {
                StatusIcon::Failed => lost.push((x, y)),
                _ => pen.circle(x, y, size, "dot tone-request"),
            }
        }
    }
    pen.crosses(lost, size);
}

/// Moves marks apart that would hide each other: in their order, and none beyond `right`.
fn spaced(mut places: Vec<f64>, apart: f64, right: f64) -> Vec<f64> {
    let Some(first) = places.first() else { return places };
    let apart = apart.min((right - first).max(0.0) / places.len() as f64);
    for i in 1..places.len() {
        places[i] = places[i].max(places[i - 1] + apart);
    }
    let mut most = right;
    for place in places.iter_mut().rev() {
        *place = place.min(most);
        most = *place - apart;
    }
    places
}

/// As many words as there is room for: all of them, or what stands before the colon.
fn shortest<'a>(words: &'a str, room: f64, class: &str) -> Option<&'a str> {
    let first = words.split(':').next().unwrap_or_default();
    [words, first].into_iter().find(|words| width_of(words, class) <= room)
}

/// What a part was like over time.
fn bars(pen: &mut Painter, axis: &Axis, item: &Item, mid: f64, (right, passes): (f64, &[f64])) {
    for span in &item.spans {
        let (a, b) = axis.ends(span);
        let (x, w) = (a - MARGIN, b.min(right) - a);
        let (ground, class) = match (item.kind, span.mark) {
            (_, StatusIcon::Failed) => ("shutb", "t12 b badt"),
            (Kind::Pod, _) | (_, StatusIcon::NotReady) => ("machf", "t12 b inv2"),
            _ => ("trayf", "t12 b q"),
        };
        if w > 0.0 {
            pen.rect(x, mid - BAR / 2.0, w.max(3.0), BAR, 4.0, ground);
        }
        let mut at = x + 9.0;
        for pass in passes.iter().filter(|pass| **pass < x + w) {
            if *pass > at - 8.0 && *pass < at + width_of(&span.word, class) + 4.0 {
                at = pass + 9.0;
            }
        }
        if let Some(words) = shortest(&span.word, x + w - at - 7.0, class) {
            pen.text(at, mid + 4.5, words, class);
        } else if span.mark == StatusIcon::Failed
            && let Some(words) = shortest(&span.word, right - b - 16.0, class)
        {
            pen.text(x + w.max(3.0) + 8.0, mid + 4.5, words, class);
        }
    }
}

/// What a part did at a moment; a stretch before it is a wait.
fn events(pen: &mut Painter, axis: &Axis, item: &Item, mid: f64, (right, passes): (f64, &[f64])) {
    pen.across(begins(axis), right - MARGIN, mid, "edge hair");
    let mut free = f64::MIN;
    for span in &item.spans {
        let (a, b) = axis.ends(span);
        if span.to.is_some() {
            pen.rect(a - MARGIN, mid - 5.0, b - a, 10.0, 5.0, "times");
            let word = fit(&span.word, b - a - 14.0, "t12");
            pen.text((a + b) / 2.0 - MARGIN, mid - 9.0, word, "t12 time m");
            continue;
        }
        let x = a - MARGIN;
        pen.circle(x, mid, 6.0, "inkf");
        if x + 12.0 < free {
            continue;
        }
        // Words that would stand across the lines to the nodes stand behind them.
        let behind = passes.iter().fold(x, |last, pass| last.max(*pass));
        let fits = behind + 14.0 + width_of(&span.word, "t12 b") <= right - MARGIN;
        let x = if fits && item.spans.len() == 1 { behind } else { x };
        if let Some(words) = shortest(&span.word, right - MARGIN - x - 14.0, "t12 b") {
            pen.text(x + 12.0, mid - 6.0, words, "t12 b");
            free = x + 20.0 + width_of(words, "t12 b");
        } else if let Some(words) = shortest(&span.word, x - 12.0 - free.max(begins(axis)), "t12 b")
        {
            pen.text(x - 12.0, mid - 6.0, words, "t12 b e");
            free = x;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(places: &[f64], want: &[f64]) {
        assert_eq!(spaced(places.to_vec(), APART, 100.0), want);
    }

    #[test]
    fn marks_do_not_hide_each_other() {
        check(&[], &[]);
        check(&[10.0, 40.0], &[10.0, 40.0]);
        check(&[10.0, 12.0, 13.0, 80.0], &[10.0, 27.0, 44.0, 80.0]);
        check(&[60.0, 98.0, 99.0], &[60.0, 100.0 - 40.0 / 3.0, 100.0]);
    }
}
