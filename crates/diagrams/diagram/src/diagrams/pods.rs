//! Arranges any number of Pods in an area: as the largest pills that fit, then as status dots, and
//! the rest as a "+N more" button. Pods with a problem are the last to lose their names.

mod row;
mod whole_names;

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, Model, Overflow};

use super::fitting::{Slots, cut, priority, promote, slots};
use super::overflow::{hide, listing, more_w, unsent};
use super::severity;
use crate::area::{Area, Point, count_fitting};
use crate::board::Board;
use crate::scene::Scene;
use crate::shapes::{DOT_SIZE, PillStyle, STATUS_PILL_H, pill_width};
pub use whole_names::{PillDemand, Pills};

/// A range of pill heights.
struct Level {
    h_min: f64,
    h_max: f64,
    gap: f64,
    /// The width that fits a usual status. Longer names widen the pills up to `named_w_max`.
    w_min: f64,
    named_w_max: f64,
}

const LARGE: Level =
    Level { h_min: 48.0, h_max: 76.0, gap: 10.0, w_min: 192.0, named_w_max: 280.0 };
const LOW: Level =
    Level { h_min: STATUS_PILL_H, h_max: 46.0, gap: 6.0, w_min: 140.0, named_w_max: 220.0 };
/// These pills have neither a status line nor a knob.
const NAME_ONLY: Level =
    Level { h_min: 24.0, h_max: 30.0, gap: 5.0, w_min: 96.0, named_w_max: 116.0 };

const PILL_W_MAX: f64 = 300.0;
/// The ratio of width to height at which a pill looks best.
const PILL_ASPECT: f64 = 3.3;
/// A narrow pill gets lower rather than have a smaller ratio.
const PILL_ASPECT_MIN: f64 = 2.8;
const PILL_W_STEP: f64 = 16.0;
/// What one empty cell per Pod costs a grid, in pixels of pill height.
const EMPTY_CELLS_COST: f64 = 12.0;
/// The distances between dots, largest first.
const DOT_PITCHES: [f64; 4] = [32.0, 26.0, DOT_PITCH_USUAL, DOT_PITCH_MIN];
/// Dots don't get closer than this only so that more Pods have names.
const DOT_PITCH_USUAL: f64 = 21.0;
const DOT_PITCH_MIN: f64 = 17.0;
/// The size of a dot, as a share of the distance between two.
const DOT_SHARE: f64 = 0.72;
const BUTTON_H: f64 = 24.0;
const BUTTON_GAP: f64 = 2.0;

/// The Pods to draw in one area.
#[derive(Clone, Default)]
pub struct PodGrid<'a> {
    /// The Pods by position. `None` leaves a position free.
    pub slots: Slots<'a>,
    /// The number of Pods that should exist but don't yet. They are drawn as placeholders.
    pub missing: usize,
    /// The number of positions to plan for even if there are fewer Pods, so that they rarely move.
    pub reserve: usize,
    /// The Pods that the worker didn't send, and the table that lists all of them.
    pub unsent: Overflow,
    /// The height to keep free below each pill, for the caller's chip.
    pub below_h: f64,
    /// The width to keep free to the right of each pill, while all Pods have one.
    pub beside_w: f64,
    /// Limits the height of the pills.
    pub pill_h_max: Option<f64>,
}

/// The positions of a grid's Pods.
#[derive(Default)]
pub struct Placement<'a> {
    /// The Pods that are drawn as pills.
    pub pills: Vec<(&'a Rc<Item>, Area)>,
    /// The Pods that are drawn as dots, with their centers.
    pub dots: Vec<(&'a Rc<Item>, Point)>,
    dot_size: f64,
    /// The positions of the missing Pods.
    pub placeholders: Vec<Area>,
    more: Option<(Area, Overflow)>,
}

/// Equal cells, filled row by row.
#[derive(Clone, Copy)]
struct Cells {
    first: Area,
    columns: usize,
    pitch: Point,
}

impl Cells {
    fn at(self, position: usize) -> Area {
        let column = position % self.columns;
        let row = position / self.columns;
        self.first.moved(column as f64 * self.pitch.0, row as f64 * self.pitch.1)
    }
}

impl<'a> PodGrid<'a> {
    /// Creates the grid of an item's Pods, with the count of those that the worker didn't send.
    pub fn of_children(board: &'a Board, parent: &Item, selector: &str) -> PodGrid<'a> {
        let listing = listing("Pod", &parent.namespace, selector);
        PodGrid {
            slots: slots(board, Some(&parent.key), &[Kind::Pod]),
            unsent: unsent(board, Some(&parent.key), listing),
            ..PodGrid::default()
        }
    }

    /// Draws the Pods with the default style, centered in an area.
    pub fn draw(self, scene: &mut Scene, area: Area) {
        self.place(area).draw(scene, &|_| PillStyle::default());
    }

    /// Positions the Pods in an area that is at least 24 pixels high.
    pub fn place(mut self, area: Area) -> Placement<'a> {
        // Deleted Pods and free positions give way before any Pod loses its status line.
        let spacious = self.cells(area, &[LARGE, LOW]);
        let cells = spacious.or_else(|| {
            self.slots.retain(|slot| slot.is_some_and(|pod| pod.model != Model::DeletedPod));
            self.reserve = 0;
            self.cells(area, &[LARGE, LOW, NAME_ONLY])
        });
        let Some(cells) = cells else { return self.fold(area) };

        let filled =
            self.slots.iter().enumerate().filter_map(|(at, pod)| Some(((*pod)?, cells.at(at))));
        let free = (0..).filter(|at| self.slots.get(*at).is_none_or(Option::is_none));
        Placement {
            pills: filled.collect(),
            placeholders: free.take(self.missing).map(|at| cells.at(at)).collect(),
            ..Placement::default()
        }
    }

    /// Returns the best cells of the first level at which every Pod gets a pill.
    fn cells(&self, area: Area, levels: &[Level]) -> Option<Cells> {
        let wanted = self.slots.iter().flatten().count() + self.missing;
        let count = self.slots.len().max(wanted).max(self.reserve).max(1);
        if self.unsent.hidden > 0 {
            return None;
        }

        levels.iter().find_map(|level| {
            let cell_w = self.pill_w_min(level, area) + self.beside_w;
            let columns_max = count_fitting(area.w, cell_w, level.gap);
            let candidates = (1..=columns_max.min(count))
                .filter_map(|columns| self.cells_in_columns(area, level, count, columns));
            candidates.max_by(|a, b| score(*a, count).total_cmp(&score(*b, count)))
        })
    }

    fn pill_w_min(&self, level: &Level, area: Area) -> f64 {
        let widths = self.slots.iter().flatten().map(|pod| pill_width(pod, level.h_min));
        // Steps keep the grid from changing with the letters of each random suffix.
        let named_w = (widths.fold(0.0, f64::max) / PILL_W_STEP).ceil() * PILL_W_STEP;
        named_w.clamp(level.w_min, level.named_w_max).min(area.w)
    }

    fn cells_in_columns(
        &self,
        area: Area,
        level: &Level,
        count: usize,
        columns: usize,
    ) -> Option<Cells> {
        let rows = count.div_ceil(columns);
        let share = |length: f64, parts: usize| (length + level.gap) / parts as f64 - level.gap;
        let w = (share(area.w, columns) - self.beside_w).min(PILL_W_MAX);
        let h_max = level.h_max.min(self.pill_h_max.unwrap_or(f64::MAX));
        let h = (share(area.h, rows) - self.below_h)
            .min(h_max)
            .min((w / PILL_ASPECT_MIN).max(level.h_min));
        if h < level.h_min {
            return None;
        }

        let pitch = (w + self.beside_w + level.gap, h + self.below_h + level.gap);
        let all =
            area.centered(columns as f64 * pitch.0 - level.gap, rows as f64 * pitch.1 - level.gap);
        Some(Cells { first: Area { w, h, ..all }, columns, pitch })
    }

    /// Gives pills to as many Pods as leave space for the others' dots, and counts what is left.
    fn fold(mut self, area: Area) -> Placement<'a> {
        if area.h < BUTTON_H + DOT_PITCH_MIN + BUTTON_GAP && self.below_h == 0.0 {
            return self.squeeze_into_row(area, NAME_ONLY.w_min);
        }

        let level = &LOW;
        let columns = count_fitting(area.w, self.pill_w_min(level, area), level.gap).max(1);
        let pitch = ((area.w + level.gap) / columns as f64, level.h_min + self.below_h + level.gap);
        let first = Area { w: pitch.0 - level.gap, h: level.h_min, ..area };
        let cells = Cells { first, columns, pitch };

        let rows = self.named_rows(area, cells);
        let named = (rows * columns).min(self.slots.len());
        let mut dots_area = area.below(area.y + rows as f64 * pitch.1);
        let capacity =
            |area: Area, pitch: f64| (area.w / pitch) as usize * (area.h / pitch) as usize;

        let unnamed = self.slots.len() - named;
        let fitting = DOT_PITCHES.into_iter().find(|pitch| capacity(dots_area, *pitch) >= unnamed);

        let mut placement = Placement::default();
        let dot_pitch = match fitting {
            Some(pitch) if self.unsent.hidden == 0 => pitch,
            _ => {
                let button;
                (button, dots_area) = dots_area.split_bottom(BUTTON_H, BUTTON_GAP);
                let positions = named + capacity(dots_area, DOT_PITCH_MIN);
                for pod in cut(&mut self.slots, positions, &priority) {
                    hide(&mut self.unsent, pod);
                }
                let button = button.centered(more_w(&self.unsent), BUTTON_H);
                placement.more = Some((button, self.unsent));
                DOT_PITCH_MIN
            }
        };

        promote(&mut self.slots, named, &priority);
        let pods: Vec<&Rc<Item>> = self.slots.into_iter().flatten().collect();
        let (pills, dots) = pods.split_at(named);
        placement.pills = pills.iter().enumerate().map(|(at, pod)| (*pod, cells.at(at))).collect();
        placement.dots = dot_positions(dots, dots_area, dot_pitch);
        placement.dot_size = (dot_pitch * DOT_SHARE).max(DOT_SIZE);
        placement
    }

    /// Returns the most rows of pills that leave space for all dots, but no fewer than the Pods
    /// with a problem need.
    fn named_rows(&self, area: Area, cells: Cells) -> usize {
        let rows_max = (((area.h - BUTTON_H) / cells.pitch.1) as usize)
            .min(self.slots.len().div_ceil(cells.columns));
        let problems = self.slots.iter().flatten().filter(|pod| severity(pod) > 0).count();
        let rows_min = problems.div_ceil(cells.columns).min(rows_max);

        let holds_all = |rows: &usize| {
            let pitch = DOT_PITCH_USUAL;
            let dot_rows = ((area.h - *rows as f64 * cells.pitch.1) / pitch) as usize;
            rows * cells.columns + dot_rows * (area.w / pitch) as usize >= self.slots.len()
        };
        (rows_min..=rows_max).rev().find(holds_all).unwrap_or(rows_min)
    }
}

/// Rates a grid by the size of its pills, and prefers full rows.
fn score(cells: Cells, count: usize) -> f64 {
    let unused = count.next_multiple_of(cells.columns) - count;
    cells.first.h.min(cells.first.w / PILL_ASPECT) - EMPTY_CELLS_COST * unused as f64 / count as f64
}

/// Arranges dots in rows of equal length, centered in an area.
fn dot_positions<'a>(pods: &[&'a Rc<Item>], area: Area, pitch: f64) -> Vec<(&'a Rc<Item>, Point)> {
    let rows = pods.len().div_ceil(((area.w / pitch) as usize).max(1)).max(1);
    let columns = pods.len().div_ceil(rows).max(1);
    let all = area.centered(columns as f64 * pitch, rows as f64 * pitch);
    let cells = Cells { first: Area { w: pitch, h: pitch, ..all }, columns, pitch: (pitch, pitch) };

    let center = |cell: Area| cell.center();
    pods.iter().enumerate().map(|(at, pod)| (*pod, center(cells.at(at)))).collect()
}

impl Placement<'_> {
    /// Returns whether the grid had no space for every pill with its margins.
    pub fn is_folded(&self) -> bool {
        self.dot_size > 0.0
    }

    /// Moves the pills up, so that the first row starts at `y` and stays there when Pods are added.
    pub fn start_at(mut self, y: f64) -> Self {
        let top = self.pills.iter().map(|(_, pill)| pill.y).fold(f64::MAX, f64::min);
        for (_, pill) in &mut self.pills {
            *pill = pill.moved(0.0, y - top);
        }
        self
    }

    /// Draws the pills, each in the style that `style` returns, and the dots and the button.
    pub fn draw<'s>(&self, scene: &mut Scene, style: &dyn Fn(&Item) -> PillStyle<'s>) {
        for area in &self.placeholders {
            scene.painter().placeholder(*area, t!("drawing-pod-not-created"));
        }
        for (pod, area) in &self.pills {
            scene.pod(pod, *area, style(pod));
        }
        for (pod, center) in &self.dots {
            scene.pod_dot(pod, *center, self.dot_size);
        }
        if let Some((area, overflow)) = &self.more {
            scene.more([area.x, area.y, area.w, area.h], overflow.clone());
        }
    }
}

#[cfg(test)]
mod tests {
    use protocol::StatusIcon;

    use super::*;
    use crate::sample::item;

    /// Returns Pods of which every tenth is failing.
    fn pods(count: usize) -> Vec<Rc<Item>> {
        let pod = |number: usize| {
            let mut pod = item(&format!("pod/web-…{number:05}"), Kind::Pod, None);
            pod.state.mark = if number % 10 == 9 { StatusIcon::Failed } else { StatusIcon::Ready };
            Rc::new(pod)
        };
        (0..count).map(pod).collect()
    }

    fn place(pods: &[Rc<Item>], area: Area) -> Placement<'_> {
        PodGrid { slots: pods.iter().map(Some).collect(), ..PodGrid::default() }.place(area)
    }

    #[test]
    fn every_pod_is_drawn_inside_the_area_or_counted() {
        for (w, h) in [(90.0, 24.0), (160.0, 60.0), (340.0, 200.0), (900.0, 90.0), (900.0, 400.0)] {
            for count in [0, 1, 2, 7, 23, 60, 400] {
                let (pods, area) = (pods(count), Area { x: 10.0, y: 50.0, w, h });
                let placement = place(&pods, area);
                let mut scene = Scene::default();
                placement.draw(&mut scene, &|_| PillStyle::default());

                let hidden = placement.more.map_or(0, |(_, overflow)| overflow.hidden as usize);
                assert_eq!(scene.items().count() + hidden, count, "{count} in {w}x{h}");
                assert!(
                    scene.figures().all(|figure| area.contains(figure.area())),
                    "{count} in {w}x{h}"
                );
                assert_eq!(scene.overlaps(), [""; 0], "{count} in {w}x{h}");
            }
        }
    }

    #[test]
    fn three_pods_keep_their_names_in_one_row_of_a_phone() {
        let pods = pods(3);
        for w in [312.0, 342.0] {
            assert_eq!(place(&pods, Area { w, h: 30.0, ..Area::default() }).pills.len(), 3);
        }
    }

    #[test]
    fn failing_pods_keep_their_names() {
        let pods = pods(60);
        let placement = place(&pods, Area { w: 480.0, h: 160.0, ..Area::default() });

        assert!(!placement.dots.is_empty());
        assert!(placement.dots.iter().all(|(pod, _)| pod.state.mark == StatusIcon::Ready));
    }
}
