//! Gives the nodes of a graph their coordinates, and remembers them for later frames.

use base::BTreeMap;

use super::Level;
use super::graph::{Body, Calls, GAP_MIN, Graph};
use super::order::reduce_crossings;
use crate::scene::Size;

/// How long a deleted card's spot stays free.
const HELD_MS: f64 = 5_000.0;
/// The width to which a column grows if there is space, at the standard and the compact level.
const ROOMY_W: f64 = 172.0;
const ROOMY_W_COMPACT: f64 = 140.0;
/// The most spare width that a gutter gets.
const EXTRA_GUTTER_MAX: f64 = 44.0;
/// What the gap between cards gains if there is space, and its maximum in a short column.
const EXTRA_GAP: f64 = 12.0;
const GAP_MAX: f64 = 64.0;
const SPREAD_PASSES: usize = 7;
/// How strongly a node is pulled toward its neighbors, against an even spread.
const NEIGHBOR_PULL: f64 = 0.35;
/// How far a node may move to straighten an edge, and how far if that is its only one.
const STRAIGHTEN_REACH: f64 = 48.0;
const STRAIGHTEN_REACH_SINGLE: f64 = 120.0;

/// The spot of a node.
#[derive(Clone, Copy)]
struct Spot {
    column: usize,
    y: f64,
    /// The space that the node takes above and below `y`.
    extent: (f64, f64),
    is_card: bool,
}

/// The spot of a deleted card.
#[derive(Clone)]
struct HeldSpot {
    id: String,
    spot: Spot,
    until_ms: f64,
}

/// The positions of one band's nodes, relative to its area.
#[derive(Clone)]
pub struct Plan {
    /// How the graph draws its calls.
    pub calls: Calls,
    /// The space that the graph was given.
    pub area: Size,
    spots: BTreeMap<String, Spot>,
    held: Vec<HeldSpot>,
    /// The left edge and width of each column.
    columns: Vec<(f64, f64)>,
}

impl Plan {
    /// Orders and positions a graph's nodes in `area`.
    pub fn new(graph: &mut Graph<'_>, area: Size) -> Plan {
        reduce_crossings(graph);
        spread(graph, area.h);
        straighten(graph, area.h);

        // Center the nodes vertically.
        let placed = graph.columns.concat();
        let top = placed.iter().map(|at| graph.nodes[*at].y - graph.extent(*at).0);
        let bottom = placed.iter().map(|at| graph.nodes[*at].y + graph.extent(*at).1);
        let shift = (area.h - bottom.fold(0.0, f64::max) - top.fold(area.h, f64::min)) / 2.0;
        for at in placed.iter() {
            graph.nodes[*at].y += shift.floor();
        }

        // Spare width goes to the cards first, so that long names and statuses fit, and then to the
        // gutters.
        let count = graph.columns.len();
        let mut spare = area.w - graph.size().w;
        let roomy = match graph.level {
            Level::Standard => ROOMY_W,
            _ => ROOMY_W_COMPACT,
        };
        let lack = |at: usize| {
            let names = graph.columns[at].iter().filter_map(|node| match graph.nodes[*node].body {
                Body::Card(view) => Some(view.named_w()),
                _ => None,
            });
            (names.fold(roomy, f64::max) - graph.width(at)).max(0.0)
        };

        let lacking: f64 = (0..count).map(lack).sum();
        let share = (spare / lacking.max(1.0)).clamp(0.0, 1.0);
        spare -= share * lacking;
        let wider = (spare / (count - 1).max(1) as f64).clamp(0.0, EXTRA_GUTTER_MAX).floor();

        let mut x = ((spare - wider * (count - 1) as f64) / 2.0).max(0.0).floor();
        let column = |at: usize| {
            let left = x;
            let w = graph.width(at) + (share * lack(at)).floor();
            x += w + graph.gutter(at) + wider;
            (left, w)
        };
        let columns = (0..count).map(column).collect();

        let mut plan =
            Plan { calls: graph.calls, area, spots: BTreeMap::new(), held: Vec::new(), columns };
        plan.remember(graph);
        plan
    }

    fn remember(&mut self, graph: &Graph<'_>) {
        let placed = graph.nodes.iter().enumerate().filter(|(_, node)| !node.is_docked);
        let spots = placed.map(|(at, node)| {
            let extent = graph.extent(at);
            let is_card = matches!(node.body, Body::Card(_));
            (node.id.clone(), Spot { column: node.column, y: node.y, extent, is_card })
        });
        self.spots = spots.collect();
    }

    /// Returns whether a deleted card's spot is being held.
    pub fn is_holding(&self) -> bool {
        !self.held.is_empty()
    }

    /// Holds the spots of deleted cards, and releases those that have expired or whose card is
    /// back.
    fn hold(&mut self, graph: &Graph<'_>, now_ms: f64) {
        let exists = |id: &String| graph.nodes.iter().any(|node| node.id == *id);
        self.held.retain(|HeldSpot { id, spot, until_ms }| {
            if exists(id) {
                self.spots.insert(id.clone(), *spot);
            }
            now_ms < *until_ms && !exists(id)
        });

        let gone = self.spots.iter().filter(|(id, spot)| spot.is_card && !exists(id));
        self.held.extend(gone.map(|(id, spot)| HeldSpot {
            id: id.clone(),
            spot: *spot,
            until_ms: now_ms + HELD_MS,
        }));
    }

    /// Returns the column that a node had.
    pub fn column_of(&self, id: &str) -> Option<usize> {
        self.spots.get(id).map(|spot| spot.column)
    }

    /// Returns the number of columns.
    pub fn columns(&self) -> usize {
        self.columns.len()
    }

    /// Returns the right edge of the last column.
    pub fn right(&self) -> f64 {
        self.columns.last().map_or(0.0, |(x, w)| x + w)
    }

    /// Puts known nodes where they were, and each new one in the free spot nearest to its
    /// neighbors. Returns the number of nodes that were added, removed or moved.
    pub fn update(&mut self, graph: &mut Graph<'_>, now_ms: f64) -> usize {
        self.hold(graph, now_ms);

        let mut unplaced = Vec::new();
        let mut is_placed = vec![true; graph.nodes.len()];
        for at in graph.columns.concat() {
            let node = &mut graph.nodes[at];
            match self.spots.get(&node.id) {
                Some(spot) if spot.column == node.column => node.y = spot.y,
                spot => {
                    node.y = spot.map_or(self.area.h / 2.0, |spot| spot.y);
                    is_placed[at] = false;
                    unplaced.push(at);
                }
            }
        }

        let kept = graph.columns.iter().map(Vec::len).sum::<usize>() - unplaced.len();
        let added =
            unplaced.iter().filter(|at| !matches!(graph.nodes[**at].body, Body::Lane)).count();
        let changes = added.max(self.spots.len() - kept);

        for &at in &unplaced {
            let mut neighbors = graph.neighbors(at);
            neighbors.retain(|other| is_placed[*other]);
            let wanted = median(graph, &neighbors).unwrap_or(graph.nodes[at].y);
            graph.nodes[at].y = free_spot(graph, at, wanted, &is_placed, self);
            is_placed[at] = true;
        }
        for column in &mut graph.columns {
            base::sort::by_key(column, |at| graph.nodes[*at].y as i64);
        }

        // Columns only grow, and push those to their right aside.
        let mut x_min = 0.0;
        for at in 0..graph.columns.len() {
            if at == self.columns.len() {
                self.columns.push((0.0, 0.0));
            }
            let (x, w) = &mut self.columns[at];
            *x = x.max(x_min);
            *w = w.max(graph.width(at));
            x_min = *x + *w + graph.gutter(at);
        }

        if changes > 0 || !unplaced.is_empty() {
            self.remember(graph);
        }
        changes
    }

    /// Pushes nodes down where a card above them has grown, and back up where that would leave the
    /// area. Returns the height needed.
    pub fn separate(&self, graph: &mut Graph<'_>) -> f64 {
        let mut needed = self.area.h;
        for (at, column) in graph.columns.clone().into_iter().enumerate() {
            let mut top = 0.0;
            for &node in &column {
                let (up, down) = graph.extent(node);
                graph.nodes[node].y = graph.nodes[node].y.max(top + up);
                top = graph.nodes[node].y + down + GAP_MIN;
            }

            let mut bottom = self.area.h.max(graph.height(at, GAP_MIN));
            needed = needed.max(bottom);
            for &node in column.iter().rev() {
                let (up, down) = graph.extent(node);
                graph.nodes[node].y = graph.nodes[node].y.min(bottom - down);
                bottom = graph.nodes[node].y - up - GAP_MIN;
            }
        }
        needed
    }

    /// Moves all nodes to their final coordinates, for an area that starts at `left` and `top`.
    pub fn position(&self, graph: &mut Graph<'_>, left: f64, top: f64) {
        for at in graph.columns.concat() {
            let (up, down) = graph.extent(at);
            let node = &mut graph.nodes[at];
            node.y += top;
            let y = node.y;
            let [above, below] = node.docks;
            if let Some(above) = above.map(|at| &mut graph.nodes[at]) {
                above.y = y - up + above.anchor;
            }
            if let Some(below) = below.map(|at| &mut graph.nodes[at]) {
                below.y = y + down - below.h + below.anchor;
            }
        }

        for node in &mut graph.nodes {
            let (x, w) = self.columns[node.column];
            let is_end = matches!(node.body, Body::Pill { .. }) && node.calls.is_empty();
            node.x = left + x;
            node.w = if is_end { node.w } else { w };
        }
    }
}

/// Returns the median y coordinate of some nodes.
fn median(graph: &Graph<'_>, nodes: &[usize]) -> Option<f64> {
    let mut ys: Vec<usize> = nodes.iter().map(|at| graph.nodes[*at].y as usize).collect();
    base::sort::by_key(&mut ys, |y| *y);
    Some(((ys.get(ys.len() / 2)? + ys[(ys.len() - 1) / 2]) / 2) as f64)
}

/// Returns the y coordinate nearest to `wanted` at which a node overlaps no placed one and no held
/// spot, within the plan's area if possible.
fn free_spot(graph: &Graph<'_>, node: usize, wanted: f64, is_placed: &[bool], plan: &Plan) -> f64 {
    let (up, down) = graph.extent(node);
    let gap = graph.level.gap();
    let column = graph.nodes[node].column;

    let placed = graph.columns[column].iter().filter(|at| is_placed[**at]);
    let placed = placed.map(|at| (graph.nodes[*at].y, graph.extent(*at)));
    let held = plan.held.iter().map(|held| held.spot).filter(|spot| spot.column == column);
    let others = placed.chain(held.map(|spot| (spot.y, spot.extent)));
    let blocked = others.map(|(y, (above, below))| (y - above - gap - down, y + below + gap + up));

    let blocked: Vec<(f64, f64)> = blocked.collect();

    let candidates = blocked.iter().flat_map(|(from, to)| [*from, *to]).chain([wanted.max(up)]);
    let is_free = |y: &f64| *y >= up && blocked.iter().all(|(from, to)| y <= from || y >= to);
    let cost = |y: &f64| (y + down > plan.area.h, (y - wanted).abs() as i64);
    candidates.filter(is_free).min_by_key(cost).unwrap_or(wanted)
}

/// Returns the gap between the nodes of a column: as much as there is space for, up to `most`.
fn gap(graph: &Graph<'_>, column: usize, height: f64, most: f64) -> f64 {
    let gaps = graph.columns[column].len().saturating_sub(1).max(1);
    ((height - graph.height(column, 0.0)) / gaps as f64).clamp(GAP_MIN, most).floor()
}

/// Spreads each column evenly, and pulls its nodes toward their neighbors.
fn spread(graph: &mut Graph<'_>, height: f64) {
    let usual = graph.level.gap() + EXTRA_GAP;
    let tallest = (0..graph.columns.len()).map(|at| graph.height(at, usual)).fold(0.0, f64::max);
    for pass in 0..SPREAD_PASSES {
        for at in 0..graph.columns.len() {
            let column = graph.columns[at].clone();
            let wide = gap(graph, at, tallest.min(height), GAP_MAX);

            let mut top = (height - graph.height(at, wide)) / 2.0;
            let mut wanted = Vec::new();
            for &node in &column {
                let (up, down) = graph.extent(node);
                let even = top + up;
                let pull = if column.len() == 1 { 1.0 } else { NEIGHBOR_PULL };
                // The first pass only gives the neighbors their positions.
                let near = if pass > 0 { median(graph, &graph.neighbors(node)) } else { None };
                wanted.push(near.map_or(even, |near| pull * near + (1.0 - pull) * even));
                top += up + down + wide;
            }
            fit(graph, &column, &wanted, gap(graph, at, height, usual), height);
        }
    }
}

/// Puts a column's nodes as near to `wanted` as their order and `gap` allow, by pooling adjacent
/// nodes that would overlap.
fn fit(graph: &mut Graph<'_>, column: &[usize], wanted: &[f64], gap: f64, height: f64) {
    let mut offsets = Vec::new();
    let mut end = 0.0;
    // Each pool has the mean position at which its nodes want the column to start, and their count.
    let mut pools: Vec<(f64, usize)> = Vec::new();
    for (node, wanted) in column.iter().zip(wanted) {
        let (up, down) = graph.extent(*node);
        offsets.push(end + up);
        let mut pool = (wanted - end - up, 1);
        while let Some((start, count)) = pools.pop_if(|(start, _)| *start > pool.0) {
            let sum = start * count as f64 + pool.0 * pool.1 as f64;
            pool = (sum / (count + pool.1) as f64, count + pool.1);
        }
        pools.push(pool);
        end += up + down + gap;
    }

    let starts = pools.into_iter().flat_map(|(start, count)| std::iter::repeat_n(start, count));
    for ((node, start), offset) in column.iter().zip(starts).zip(offsets) {
        graph.nodes[*node].y = start.min(height - end + gap).max(0.0).floor() + offset;
    }
}

/// Moves nodes onto a neighbor's line if that is near and there is space.
fn straighten(graph: &mut Graph<'_>, height: f64) {
    let count = graph.columns.len();
    let gap = graph.level.gap();
    // First align nodes with their targets, from the right, and then ends and lanes with their
    // callers.
    for (forward, step) in (0..2 * count).map(|step| (step >= count, step % count)) {
        let column = graph.columns[if forward { step } else { count - 1 - step }].clone();
        for (row, &node) in column.iter().enumerate() {
            let is_lane = matches!(graph.nodes[node].body, Body::Lane);
            if forward && !is_lane && !graph.nodes[node].calls.is_empty() {
                continue;
            }

            let above = row.checked_sub(1).map(|row| column[row]);
            let top = above.map_or(0.0, |at| graph.nodes[at].y + graph.extent(at).1 + gap);
            let below = column.get(row + 1);
            let bottom = below.map_or(height, |at| graph.nodes[*at].y - graph.extent(*at).0 - gap);
            let (up, down) = graph.extent(node);
            let y = graph.nodes[node].y;

            let neighbors = if forward { graph.before(node) } else { graph.after(node) };
            let reach = if forward && neighbors.len() == 1 {
                STRAIGHTEN_REACH_SINGLE
            } else {
                STRAIGHTEN_REACH
            };
            let lines = neighbors.iter().map(|at| graph.nodes[*at].y);
            let fits =
                |line: &f64| line - up >= top && line + down <= bottom && (line - y).abs() < reach;
            let line = lines.filter(fits).min_by_key(|line| (line - y).abs() as i64);
            graph.nodes[node].y = line.unwrap_or(y);
        }
    }
}
