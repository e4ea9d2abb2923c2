//! Places Pods as pills that show their whole names, at the same size in neighboring areas.

use protocol::{Item, Kind, StatusIcon};

use super::{Cells, LARGE, LOW, NAME_ONLY, Placement, PodGrid, score};
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::diagrams::fitting::Slots;
use crate::shapes::{is_muted, pill_width};

/// Limits the height of a pill that is alone in its area.
const PILL_H_MAX: f64 = 56.0;
/// Limits the ratio of a pill's width to its height, unless its name needs more.
const ASPECT_MAX: f64 = 5.6;
/// What a pill that is wider than that has beyond the width of its name.
const NAME_SLACK: f64 = 16.0;
const NAME_ONLY_W_MIN: f64 = 72.0;
/// With more nodes than this, each is too small for its pills to be compared with its neighbors'.
const ALIKE_MAX: usize = 12;

/// What pills show.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Pills {
    /// The name, the status and the knob.
    WithStatus,
    NameOnly,
}

/// What the fullest of several areas needs.
#[derive(Clone, Copy, Default)]
pub struct PillDemand {
    /// The number of Pods.
    count: usize,
    /// The width of the widest pill with a status.
    width: f64,
}

impl PillDemand {
    /// Returns what the drawn Pods of these nodes need. A terminating Pod resizes only its own
    /// neighbors.
    pub fn of_nodes(
        board: &Board,
        nodes: &Slots<'_>,
        is_drawn: &dyn Fn(&Item) -> bool,
    ) -> PillDemand {
        let mut demand = PillDemand::default();
        if nodes.len() > ALIKE_MAX {
            return demand;
        }

        for node in nodes.iter().flatten() {
            let all = || board.children(Some(&node.key), Kind::Pod).map(|slot| &*slot.item);
            let pods = || all().filter(|pod| is_drawn(pod));
            let staying = pods().filter(|pod| pod.state.mark != StatusIcon::Terminating);
            demand.count = demand.count.max(staying.count());
            demand.width = demand.width.max(widest(&mut pods(), LOW.h_min));
        }
        demand
    }
}

impl<'a> PodGrid<'a> {
    /// Centers the Pods in an area, as pills that are small enough for `demand` too. Returns `None`
    /// if the name of a user's Pod would be shortened, or a Pod is missing.
    pub fn place_whole(
        &self,
        area: Area,
        demand: PillDemand,
        pills: Pills,
    ) -> Option<Placement<'a>> {
        let (levels, least_w) = match pills {
            _ if self.unsent.hidden > 0 => return None,
            Pills::WithStatus => (&[LARGE, LOW][..], demand.width.max(LOW.w_min)),
            Pills::NameOnly => (&[NAME_ONLY][..], NAME_ONLY_W_MIN),
        };
        let lowest = levels.last()?;
        let count = self.slots.len().max(demand.count).max(1);
        let rows_max = count_fitting(area.h, lowest.h_min, lowest.gap);
        if count > rows_max * count_fitting(area.w, least_w, lowest.gap) {
            return None;
        }

        // Some add-ons have very long names, and most of such a name says more than a dot.
        let may_shorten = |pod: &Item| {
            is_muted(pod) && area.w >= LARGE.w_min && pill_width(pod, lowest.h_min) > area.w
        };
        let mut pods =
            self.slots.iter().flatten().map(|pod| &***pod).filter(|pod| !may_shorten(pod));
        let width = widest(&mut pods, lowest.h_min).max(least_w);

        let (cells, gap) = levels.iter().find_map(|level| {
            let candidates = (1..=count_fitting(area.w, width, level.gap).min(count))
                .filter_map(|columns| self.cells_in_columns(area, level, count, columns));
            let best = candidates.max_by(|a, b| score(*a, count).total_cmp(&score(*b, count)));
            best.map(|cells| (cells, level.gap))
        })?;

        let h = cells.first.h.min(PILL_H_MAX);
        let w = cells.first.w.min((h * ASPECT_MAX).max(width + NAME_SLACK));
        let columns = cells.columns.min(self.slots.len()).max(1);
        let rows = self.slots.len().div_ceil(columns);
        let pitch = (w + gap, h + gap);
        let used = area.centered(columns as f64 * pitch.0 - gap, rows as f64 * pitch.1 - gap);
        let cells = Cells { first: Area { w, h, ..used }, columns, pitch };

        let filled =
            self.slots.iter().enumerate().filter_map(|(at, pod)| Some(((*pod)?, cells.at(at))));
        Some(Placement { pills: filled.collect(), ..Placement::default() })
    }
}

/// Returns the width of the widest pill at a height.
fn widest(pods: &mut dyn Iterator<Item = &Item>, height: f64) -> f64 {
    // Steps keep the pills from changing with the letters of each random suffix.
    const STEP: f64 = 4.0;
    (pods.map(|pod| pill_width(pod, height)).fold(0.0, f64::max) / STEP).ceil() * STEP
}
