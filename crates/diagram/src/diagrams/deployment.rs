//! Lays out the Deployment diagram: one row per ReplicaSet, newest first.
//!
//! Old Pods fill slots from the left. During a rollout, new Pods start to the right of the
//! minimum-ready line, as far as the `maxSurge` line allows.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::{MARGIN, NAME_GAP, TOP, word};
use crate::board::{Board, Slot};
use crate::scene::{Scene, Size};
use crate::shapes::{CHIP, CHIP_PITCH, PodStyle};
use crate::text::{fit, width_of};

const ROW: f64 = 100.0;
const EMPTY_ROW: f64 = 74.0;
const PITCH: f64 = 126.0;
/// Wide enough for the status `ErrImagePull`.
const POD_W: f64 = 120.0;
const FIRST: f64 = 224.0;
/// The maximum extra height of a row on a tall canvas.
const EXTRA_HEIGHT_MAX: f64 = 36.0;
/// The maximum number of ReplicaSet rows. Older revisions are only counted.
const ROWS_MAX: usize = 4;

/// Lays out the Deployment diagram for a wide canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(head) = board.root(Kind::Deployment).map(|seat| seat.item.clone()) else {
        return scene;
    };
    let mut sets: Vec<&Slot> = board.children(Some(&head.key), Kind::ReplicaSet).collect();
    base::sort::by_key(&mut sets, |seat| std::cmp::Reverse(seat.item.rank));
    let number = |name: &str| {
        let fact = head.facts.iter().find(|fact| fact.name == name);
        fact.and_then(|fact| fact.value.parse::<usize>().ok()).unwrap_or(0)
    };
    let (least, most) = (number("at least"), number("at most"));
    let right = size.w - MARGIN;
    let mut rows: Vec<Row> = rows(board, &sets, least, most, right);
    let height = |rows: &[Row]| rows.iter().map(|row| row.h).sum::<f64>() + 122.0;
    // Distribute spare canvas height among the rows.
    let free = (size.h - TOP - 34.0 - height(&rows)) / rows.len().max(1) as f64;
    for row in &mut rows {
        row.padding = free.clamp(0.0, EXTRA_HEIGHT_MAX).floor();
        row.h += row.padding;
    }
    let height = height(&rows);
    let top = TOP + 14.0;
    let has_footer = !board.answer.why.is_empty() || !board.answer.help.is_empty();
    let (w, h) = (size.w - 2.0 * MARGIN, if has_footer { height } else { height - 34.0 });
    scene.item(&head, [MARGIN, top, w, h, 6.0], "workload", |painter| {
        painter.folder(0.0, 0.0, w, h, 172.0, "folder low");
        painter.glyph("k-deployment", 9.0, 4.0, 20.0);
        painter.words(
            35.0,
            19.0,
            NAME_GAP,
            &[("Deployment", "t13 b"), (&fit(&head.label, 62.0, "t13 b"), "t13 b")],
        );
        painter.text(200.0, 19.0, format!("replicas: {}", super::fact(&head, "replicas")), "t13 q");
    });
    let first_row = top + 72.0;
    let (x, inner) = (MARGIN + 16.0, w - 32.0);
    let mut y = first_row;
    for row in &rows {
        folder(&mut scene, row, (x, y, inner));
        y += row.h;
    }
    limit_lines(&mut scene, &rows, (least, most), super::fact(&head, "strategy"), first_row, right);
    let mut y = first_row;
    for row in &rows {
        pods(&mut scene, row, (x, y, inner));
        y += row.h;
    }
    for seat in &sets[rows.len()..] {
        scene.stand_in(&seat.item.key, &head.key);
        for pod in board.children(Some(&seat.item.key), Kind::Pod) {
            scene.stand_in(&pod.item.key, &head.key);
        }
    }
    if sets.len() > rows.len() {
        let text = t!("deployment-label-older", count = sets.len() - rows.len());
        scene.painter().text(MARGIN + 16.0, y + 10.0, text, "t12 q");
    }
    let answer = &board.answer;
    let foot = (top + h - 14.0).max(y + 40.0);
    let room: f64 = w - 40.0 - Scene::help_w(answer);
    scene.painter().text(MARGIN + 16.0, foot - 9.0, fit(&answer.why, room, "t15 b"), "t15 b badt");
    scene.help(answer, right - 16.0, foot);
    scene.h = (top + h).max(foot) + 20.0;
    scene
}

/// The layout of one ReplicaSet and its Pods.
struct Row {
    set: Rc<Item>,
    h: f64,
    /// The part of `h` that is extra padding.
    padding: f64,
    /// The Pods, each with its column index.
    pods: Vec<(Rc<Item>, usize)>,
    /// Empty columns left by deleted Pods.
    empty_slots: Vec<usize>,
    /// `new` or `old` during a rollout, otherwise empty. Selects a variant of the row's label.
    age: &'static str,
    chips: bool,
    /// The scale factor for Pods drawn as chips.
    zoom: f64,
}

/// Returns the number of chips that fit on one line.
fn per_row(right: f64, zoom: f64) -> usize {
    ((right - 16.0 - FIRST) / (CHIP_PITCH.0 * zoom)).floor().max(1.0) as usize
}

fn rows(board: &Board, sets: &[&Slot], least: usize, most: usize, right: f64) -> Vec<Row> {
    let fitting = ((right - 16.0 - FIRST) / PITCH).floor().max(1.0) as usize;
    let several =
        sets.iter().filter(|seat| board.capacity(Some(&seat.item.key), Kind::Pod) > 0).count() > 1;
    let has_pods = |seat: &&Slot| board.children(Some(&seat.item.key), Kind::Pod).next().is_some();
    let takes_over = sets.iter().skip(1).any(has_pods);
    let chips = most.max(1) > fitting
        || sets.iter().any(|seat| board.capacity(Some(&seat.item.key), Kind::Pod) > fitting);
    let fullest = sets.iter().map(|seat| board.capacity(Some(&seat.item.key), Kind::Pod)).max();
    let lines = |pods: usize, zoom: f64| pods.div_ceil(per_row(right, zoom)).max(1) as f64;
    // Enlarge the chips as long as that doesn't make the row taller.
    let large = |zoom: &f64| lines(fullest.unwrap_or(0), *zoom) * CHIP_PITCH.1 * zoom <= 54.0;
    let zoom = [2.0, 1.5].into_iter().find(large).unwrap_or(1.0);
    let row = |(i, seat): (usize, &&Slot)| {
        let pods = board.capacity(Some(&seat.item.key), Kind::Pod);
        let lines = lines(pods, zoom);
        let h = match (pods, chips) {
            (0, _) => EMPTY_ROW,
            (_, true) => ROW.max(52.0 + lines * CHIP_PITCH.1 * zoom),
            _ => ROW,
        };
        // Place the newest revision's Pods to the right of the Pods that they replace.
        let from = least.min(most.saturating_sub(pods));
        let from = if i == 0 && takes_over && !chips && pods + from <= fitting { from } else { 0 };
        let kept = if i > 0 && several && !chips { least } else { usize::MAX };
        let (placed, mut empty_slots) = places(board, &seat.item.key, from, kept);
        empty_slots.retain(|place| *place < most);
        let age = match (several, i, pods) {
            (true, 0, _) => "new",
            (true, _, 1..) => "old",
            _ => "",
        };
        Row { set: seat.item.clone(), h, padding: 0.0, pods: placed, empty_slots, age, chips, zoom }
    };
    sets.iter().enumerate().map(row).take(ROWS_MAX).collect()
}

/// Returns the column of each Pod in a ReplicaSet, and the empty columns. A Pod whose slot is
/// `most` or higher moves to an empty column, so that it doesn't cross the limit line.
fn places(
    board: &Board,
    set: &str,
    from: usize,
    most: usize,
) -> (Vec<(Rc<Item>, usize)>, Vec<usize>) {
    let seats: Vec<&Slot> = board.children(Some(set), Kind::Pod).collect();
    let slots = board.capacity(Some(set), Kind::Pod).min(most);
    let free = (0..slots).filter(|slot| !seats.iter().any(|seat| seat.slot == *slot));
    let mut free: std::collections::VecDeque<usize> = free.collect();
    let place = |seat: &&Slot| {
        let beyond = seat.slot >= most;
        let slot = if beyond { free.pop_front().unwrap_or(seat.slot) } else { seat.slot };
        (seat.item.clone(), from + slot)
    };
    let pods = seats.iter().map(place).collect();
    (pods, free.into_iter().map(|slot| from + slot).collect())
}

/// Draws the dashed lines for the rollout limits that `maxUnavailable` and `maxSurge` set.
fn limit_lines(
    scene: &mut Scene,
    rows: &[Row],
    (least, most): (usize, usize),
    strategy: &str,
    y: f64,
    right: f64,
) {
    if rows.iter().any(|row| row.chips) || rows.is_empty() || most == 0 {
        return;
    }
    // Terminating Pods occupy slots but don't count toward the limits. Hide the lines if they would
    // wrongly suggest too many Pods.
    let (leaving, staying): (Vec<_>, Vec<_>) = rows
        .iter()
        .flat_map(|row| &row.pods)
        .partition(|(pod, _)| pod.state.mark == StatusIcon::Terminating);
    if !leaving.is_empty() && staying.len() <= most && staying.iter().any(|(_, at)| *at >= most) {
        return;
    }
    let low: f64 = rows.iter().filter(|row| row.h - row.padding >= ROW).map(|row| row.h).sum();
    let x = |slot: usize| FIRST + slot as f64 * PITCH - 3.0;
    let words = [
        (least, t!("deployment-label-min-ready", count = least)),
        (most, t!("deployment-label-max-pods", count = most, strategy)),
    ];
    let mut end = 0.0;
    for (slot, text) in words {
        let x = x(slot);
        if slot == 0 || x > right || low == 0.0 {
            continue;
        }
        // Center each label over its line, and raise it if it would overlap the previous label.
        let half = width_of(&text, "t13 b") / 2.0;
        // Near the right edge, end the label at its line.
        let middle = if x + half > right - 16.0 { x - half } else { x };
        let lift = if middle - half < end + 8.0 { 30.0 } else { 14.0 };
        scene.painter().down(x, y - lift + 6.0, y + low - 12.0, "timel dash");
        scene.painter().text(middle, y - lift, text, "t13 b time m");
        end = middle + half;
    }
}

/// Draws a ReplicaSet's box with its image and its empty Pod slots.
fn folder(scene: &mut Scene, row: &Row, (x, y, w): (f64, f64, f64)) {
    let item = &row.set;
    let (h, padding) = (row.h - 12.0, row.padding / 2.0);
    let fact = |name: &str| super::fact(item, name);
    scene.item(item, [x, y, w, h, 6.0], "workload", |painter| {
        painter.folder(0.0, 0.0, w, h, 192.0, "folder");
        painter.glyph("k-replicaset", 9.0, 4.0, 20.0);
        painter.text(
            35.0,
            19.0,
            t!("deployment-label-replicaset", revision = fact("revision")),
            "t13 b",
        );
        painter.text(16.0, 51.0 + padding, fit(fact("image"), 160.0, "t15 mono b"), "t15 mono b");
        if !row.pods.is_empty() || h - row.padding > 70.0 {
            let ready = item.gauges.first().map_or("", |gauge| gauge.text.as_str());
            let text = t!("deployment-label-ready", age = row.age, ready);
            painter.text(16.0, 72.0 + padding, text, "t12 q");
        }
        if row.pods.is_empty() {
            return painter.text(FIRST - x, 51.0 + padding, t!("deployment-label-empty"), "t13 q");
        }
        // Put a note in the space left of the new Pods, above the old ones.
        let first = row.pods.iter().map(|(_, place)| *place).min().unwrap_or(0);
        let room = first as f64 * PITCH - 24.0;
        let text = t!("deployment-label-old-pods-stay");
        if row.age == "new" && !row.chips && width_of(text, "t13 q") <= room {
            painter.text(FIRST - x, 61.5 + padding, text, "t13 q");
        }
        for place in row.empty_slots.iter().filter(|_| !row.chips) {
            painter.slot(FIRST + *place as f64 * PITCH - x, 34.0 + padding, POD_W, 46.0, "");
        }
    });
}

fn pods(scene: &mut Scene, row: &Row, (x, y, w): (f64, f64, f64)) {
    let y = y + row.padding / 2.0;
    for (pod, place) in &row.pods {
        if row.chips {
            let (across, zoom) = (per_row(x + w + 16.0, row.zoom), row.zoom);
            let px = FIRST + (place % across) as f64 * CHIP_PITCH.0 * zoom;
            let py = y + 34.0 + (place / across) as f64 * CHIP_PITCH.1 * zoom;
            let (chip_w, chip_h) = (CHIP.0 * zoom, CHIP.1 * zoom);
            scene.item(pod, [px, py, chip_w, chip_h, chip_h / 2.0], "capsule", |painter| {
                painter.chip_as(0.0, 0.0, (chip_w, chip_h), pod.state.mark)
            });
            continue;
        }
        let px = FIRST + *place as f64 * PITCH;
        let bad = matches!(pod.state.mark, StatusIcon::CrashLoop | StatusIcon::Failed);
        let look = PodStyle { word: Some(word(pod)), bad, tail: true, ..PodStyle::default() };
        scene.item(pod, [px, y + 34.0, POD_W, 46.0, 23.0], "capsule", |painter| {
            painter.pod(0.0, 0.0, POD_W, 46.0, pod, look)
        });
    }
}

#[cfg(test)]
mod tests {
    use protocol::{Fact, Gauge, Op, View, ViewFrame};

    use super::*;
    use crate::painter::Shape;
    use crate::sample::{frame, item};
    use crate::scene::Part;

    /// Runs a script against a Deployment with three replicas: `+a1` adds Pod `a` of revision 1,
    /// `~a1` terminates it and `-a1` removes it. `want` lists each Pod's column, then `line` if the
    /// `maxSurge` line is drawn.
    fn check(script: &str, want: &str) {
        let fact =
            |name: &str, value: &str| Fact { name: name.into(), value: value.into(), link: None };
        let head = Item {
            facts: vec![fact("replicas", "3"), fact("at least", "3"), fact("at most", "4")],
            gauges: vec![Gauge { name: "ready".into(), value: 3, max: 3, text: String::new() }],
            ..item("web", Kind::Deployment, None)
        };
        let mut board = Board::default();
        for word in script.split(' ') {
            let (key, set) = (&word[1..], &word[2..]);
            let mut pod = item(key, Kind::Pod, Some(set));
            pod.state.mark =
                if word.starts_with('~') { StatusIcon::Terminating } else { StatusIcon::Ready };
            let set =
                Item { rank: set.parse().unwrap(), ..item(set, Kind::ReplicaSet, Some("web")) };
            let mut ops = [head.clone(), set, pod].map(|item| Op::Upsert(Box::new(item))).to_vec();
            ops.extend(word.starts_with('-').then(|| Op::Remove(key.into())));
            board.apply(&ViewFrame { view: View::Deployment, ..frame(ops) });
        }
        let scene = layout(&board, Size { w: 1_022.0, h: 580.0 });
        let pods = board.items().filter(|item| item.kind == Kind::Pod);
        let place = |pod: &Rc<Item>| (scene.figure(&pod.key).unwrap().x - FIRST) / PITCH;
        let mut actual: Vec<String> =
            pods.map(|pod| format!("{}:{}", pod.key, place(pod))).collect();
        let is_line = |shapes: &Shape| format!("{shapes:?}").contains("≤ 4 Pods");
        let has_line =
            |part: &Part| matches!(part, Part::Loose(shapes) if shapes.iter().any(is_line));
        actual.extend(scene.parts.iter().any(has_line).then(|| "line".into()));
        assert_eq!(actual.join(" "), want, "{script}");
    }

    #[test]
    fn replacement_pods_stay_within_the_max_surge_line() {
        let replaced = "+a1 +b1 +c1 ~a1 ~b1 ~c1 +d1 +e1 +f1";
        check(replaced, "a1:0 b1:1 c1:2 d1:3 e1:4 f1:5");
        check(&format!("{replaced} -b1 -a1 -c1"), "d1:1 e1:0 f1:2 line");
    }
    #[test]
    fn pods_of_a_new_revision_stay_within_the_max_surge_line() {
        check("+a1 +b1 +c1 +d2", "a1:0 b1:1 c1:2 d2:3 line");
        check("+a1 +b1 +c1 +d2 -c1 +e2", "a1:0 b1:1 d2:2 e2:3 line");
        check("+a1 +b1 +c1 +d2 -c1 +e2 -b1 +f2 -a1", "d2:0 e2:1 f2:2 line");
    }
}
