//! Draws any number of Pods in a box: as named pills while they fit, then as status dots, and the
//! rest as a "+N more" button. Pods with a problem are the last to lose their names.

use std::rc::Rc;

use protocol::{Item, Model, Overflow, StatusIcon};

use super::fitting::{Slots, cut, hide, more_w, priority, promote};
use super::{severity, word};
use crate::scene::Scene;
use crate::shapes::{CHIP, PodStyle};
use crate::text::width_of;

/// The candidate distances between rows of pills, largest first. The first has space for a status.
const PITCHES: [f64; 3] = [40.0, 31.0, 24.0];
/// The distance between dots.
const DOT: f64 = 18.0;
/// The gaps between columns and between rows of pills.
const GAP: (f64, f64) = (6.0, 4.0);
/// The minimum and maximum width of a pill.
const PILL_W: (f64, f64) = (76.0, 280.0);

/// The Pods to draw in one box.
pub struct PodGrid<'a> {
    /// The Pods.
    pub slots: Slots<'a>,
    /// The number of pills to plan for even if there are fewer Pods, so that they rarely resize.
    pub reserve: usize,
    /// The Pods that the worker didn't send.
    pub omitted: Overflow,
    /// The key of the item that represents the Pods that aren't drawn.
    pub owner: &'a str,
}

/// The arrangement of pills.
#[derive(Clone, Copy)]
struct Pills {
    cols: usize,
    rows: usize,
    pitch: f64,
}

impl PodGrid<'_> {
    /// Draws the Pods in a box that is at least one dot high.
    pub fn draw(mut self, scene: &mut Scene, [x, y, w, h]: [f64; 4]) {
        let live = self.slots.iter().flatten().count();
        // Give up most of the positions that a scale-down has freed.
        cut(&mut self.slots, (live + 4).next_multiple_of(8), &priority);
        let mut pills = self.pills(w, h);
        let per_row = (((w + GAP.1) / DOT) as usize).max(1);
        let dot_rows = |rows: usize| ((h + GAP.1 - rows as f64 * pills.pitch) / DOT) as usize;
        let mut positions = pills.cols * pills.rows;
        let mut button = None;
        if live > positions || self.omitted.hidden > 0 {
            let problems = self.slots.iter().flatten().filter(|pod| severity(pod) > 0).count();
            let most = (0..=pills.rows).rev().find(|rows| dot_rows(*rows) > 0).unwrap_or(0);
            let least = problems.div_ceil(pills.cols.max(1)).min(most);
            let room = |rows: usize| rows * pills.cols + dot_rows(rows).max(1) * per_row;
            let spare = if self.omitted.hidden > 0 { per_row } else { 0 };
            let whole = (least..=most).rev().find(|rows| room(*rows) >= self.slots.len() + spare);
            let rows = whole.unwrap_or(least);
            positions = room(rows);
            if live > positions || self.omitted.hidden > 0 {
                // The exact label depends on the space that the button takes, so measure a long one.
                let failing = if problems > rows * pills.cols { 88 } else { self.omitted.failing };
                let full = more_w(&Overflow { hidden: 888, failing, ..Overflow::default() });
                let button_w = if full <= w * 0.6 { full } else { w.min(40.0) };
                positions -= per_row.min(((button_w + GAP.1) / DOT).ceil() as usize);
                let top = rows as f64 * pills.pitch + (dot_rows(rows).max(1) - 1) as f64 * DOT;
                button = Some([x + w - button_w, y + top - 2.0, button_w, DOT]);
            }
            pills.rows = rows;
        }
        for pod in cut(&mut self.slots, positions, &priority) {
            hide(&mut self.omitted, pod);
            scene.stand_in(&pod.key, self.owner);
        }
        let named = pills.cols * pills.rows;
        promote(&mut self.slots, named, &priority);
        let pill_w = ((w + GAP.0) / pills.cols.max(1) as f64 - GAP.0).floor().min(PILL_W.1);
        for (at, pod) in self.slots.iter().enumerate() {
            let Some(pod) = pod else { continue };
            if let Some(at) = at.checked_sub(named) {
                let top = pills.rows as f64 * pills.pitch + (at / per_row) as f64 * DOT;
                dot(scene, pod, (x + (at % per_row) as f64 * DOT, y + top));
            } else {
                let (col, row) = ((at % pills.cols) as f64, (at / pills.cols) as f64);
                let (left, top) = (x + col * (pill_w + GAP.0), y + row * pills.pitch);
                pill(scene, pod, [left, top, pill_w, pills.pitch - GAP.1]);
            }
        }
        if let Some(at) = button {
            scene.more(at, self.omitted);
        }
    }

    /// Returns the most spacious arrangement that names all Pods, or else the densest one.
    fn pills(&self, w: f64, h: f64) -> Pills {
        let named = self.slots.iter().flatten().filter(|pod| priority(pod) > 0);
        let longest = named.map(|pod| width_of(&pod.label, "t12 b")).fold(0.0, f64::max);
        let [roomy, tight] = if longest > 104.0 { [186.0, 124.0] } else { [120.0, 96.0] };
        let with = |least_w: f64, pitch: f64| {
            let cols = (((w + GAP.0) / (least_w + GAP.0)) as usize).max(usize::from(w >= PILL_W.0));
            Pills { cols, rows: if cols == 0 { 0 } else { ((h + GAP.1) / pitch) as usize }, pitch }
        };
        let wanted = self.slots.len().max(self.reserve);
        // Long names get wider pills if there is space. The steps keep the width stable.
        let whole = (((longest + 36.0) / 40.0).ceil() * 40.0).min(PILL_W.1);
        let wide = (whole > roomy && longest > 104.0).then(|| with(whole, PITCHES[0]));
        let others = [roomy, tight].into_iter().flat_map(|w| PITCHES.map(|pitch| with(w, pitch)));
        let mut all = wide.into_iter().chain(others);
        all.find(|pills| pills.cols * pills.rows >= wanted).unwrap_or(with(tight, PITCHES[2]))
    }
}

/// Returns whether a Pod belongs to the system and needs no attention.
fn is_muted(pod: &Item) -> bool {
    matches!(&pod.model, Model::PlacedPod(placed) if placed.system) && severity(pod) == 0
}

fn pill(scene: &mut Scene, pod: &Rc<Item>, [x, y, w, h]: [f64; 4]) {
    let class = match &pod.model {
        _ if is_muted(pod) => "capsule dimmed".to_owned(),
        _ => "capsule".to_owned(),
    };
    let word = (pod.state.mark != StatusIcon::Ready).then(|| word(pod));
    let style = PodStyle { word, bad: severity(pod) > 1, ..PodStyle::default() };
    scene
        .item(pod, [x, y, w, h, h / 2.0], class, |painter| painter.pod(0.0, 0.0, w, h, pod, style));
}

fn dot(scene: &mut Scene, pod: &Rc<Item>, (x, y): (f64, f64)) {
    scene.item(pod, [x, y, CHIP.0, CHIP.1, 7.0], "capsule", |painter| {
        match pod.state.mark == StatusIcon::Ready && is_muted(pod) {
            true => painter.glyph("c-system", 0.0, 0.0, CHIP.0),
            false => painter.chip(0.0, 0.0, pod.state.mark),
        }
    });
}
