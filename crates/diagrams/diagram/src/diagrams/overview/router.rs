//! Orthogonal connector routing: an A* search on the grid of lines that pass the boxes.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use crate::area::{Area, Point};

/// The distance at which a wire passes a box, and another wire.
const CLEARANCE: f64 = 10.0;
const LANE: f64 = 7.0;
/// The least distance between a wire's end and a corner of its box.
const CORNER: f64 = 9.0;
/// The costs, as lengths of wire. Nothing is forbidden, so that there's always a route.
const BEND_COST: f64 = 36.0;
const CROSSING_COST: f64 = 24.0;
const OVERLAP_FACTOR: f64 = 12.0;
const BOX_FACTOR: f64 = 200.0;
const OFF_CENTER_FACTOR: f64 = 1.1;
/// A wire that comes closer to a box counts as crossing it.
const BOX_MARGIN: f64 = 4.0;
/// Up to this length of a side, a port pays the full cost for being off its middle.
const SHORT_SIDE: f64 = 40.0;

/// What a wire has to avoid.
pub struct Router<'a> {
    pub bounds: Area,
    pub boxes: &'a [Area],
    /// The segments of other wires.
    pub taken: Vec<Area>,
}

/// A place where a wire can meet a box.
#[derive(Clone, Copy)]
struct Port {
    edge: Point,
    /// The point in front of `edge`, on the grid.
    front: Point,
    off_center: f64,
}

/// The search's states: each crossing of two lines, reached horizontally or vertically. A state's
/// lowest bit is set for the latter, so flipping it is a bend.
struct Grid {
    xs: Vec<f64>,
    ys: Vec<f64>,
}

/// Returns the bounding box of a line between two points.
pub fn segment(a: Point, b: Point) -> Area {
    Area { x: a.0.min(b.0), y: a.1.min(b.1), w: (a.0 - b.0).abs(), h: (a.1 - b.1).abs() }
}

impl Router<'_> {
    /// Returns the corners of the cheapest route from the edge of one box to the edge of another.
    pub fn route(&self, from: Area, to: Area) -> Vec<Point> {
        let starts = ports(from, to);
        let ends = ports(to, from);
        let grid = self.grid(starts.iter().chain(&ends));
        let port_cost =
            |port: &Port| self.cost(port.edge, port.front) + port.off_center * OFF_CENTER_FACTOR;
        let end_states: Vec<usize> = ends.iter().map(|port| grid.state(port)).collect();

        // One more state follows all the ends.
        let goal = 2 * grid.xs.len() * grid.ys.len();
        // For each state, the cost of the cheapest known route to it, and the state before it
        // there.
        let mut best = vec![(f64::MAX, None); goal + 1];
        let mut is_done = vec![false; goal + 1];
        let mut queue = BinaryHeap::new();

        let mut steps: Vec<(usize, f64)> =
            starts.iter().map(|port| (grid.state(port), port_cost(port))).collect();
        let mut current = None;
        loop {
            for (state, cost) in steps.drain(..) {
                if !is_done[state] && cost < best[state].0 {
                    best[state] = (cost, current);
                    let rest = if state == goal { 0.0 } else { distance(grid.point(state), to) };
                    queue.push(Reverse(((cost + rest) as u32, state)));
                }
            }
            let Some(Reverse((_, state))) = queue.pop() else { break };
            if state == goal {
                break;
            }
            if std::mem::replace(&mut is_done[state], true) {
                continue;
            }

            current = Some(state);
            let cost = best[state].0;
            steps.push((state ^ 1, cost + BEND_COST));
            for next in grid.neighbors(state).filter(|next| !is_done[*next]) {
                steps.push((next, cost + self.cost(grid.point(state), grid.point(next))));
            }
            if let Some(end) = end_states.iter().position(|end| *end == state) {
                steps.push((goal, cost + port_cost(&ends[end])));
            }
        }

        let mut states: Vec<usize> =
            std::iter::successors(best[goal].1, |at| best[*at].1).collect();
        states.reverse();

        let edge = |ports: &[Port], state: Option<&usize>| {
            ports.iter().find(|port| Some(&grid.state(port)) == state).map(|port| port.edge)
        };
        let bends = states.windows(2).filter(|pair| pair[0] ^ 1 == pair[1]);
        let corners = bends.map(|pair| grid.point(pair[0]));
        edge(&starts, states.first())
            .into_iter()
            .chain(corners)
            .chain(edge(&ends, states.last()))
            .collect()
    }

    /// Returns the lines through the ports, around the boxes and beside other wires.
    fn grid<'p>(&self, ports: impl Iterator<Item = &'p Port>) -> Grid {
        let (mut xs, mut ys): (Vec<f64>, Vec<f64>) = ports.map(|port| port.front).unzip();
        let boxes = self.boxes.iter().map(|area| area.padded(-CLEARANCE, -CLEARANCE));
        for area in boxes {
            xs.extend([area.x.round(), area.right().round()]);
            ys.extend([area.y.round(), area.bottom().round()]);
        }
        for wire in &self.taken {
            let (lines, at) = if wire.w == 0.0 { (&mut xs, wire.x) } else { (&mut ys, wire.y) };
            lines.extend([at.round() - LANE, at.round() + LANE]);
        }

        for lines in [&mut xs, &mut ys] {
            base::sort::by(lines, f64::total_cmp);
            lines.dedup();
        }
        Grid { xs, ys }
    }

    /// Returns the cost of a straight piece of wire.
    fn cost(&self, a: Point, b: Point) -> f64 {
        let line = segment(a, b);
        let length = line.w + line.h;
        let is_vertical = line.w == 0.0;
        let widened =
            |by: f64| if is_vertical { line.padded(-by, 0.0) } else { line.padded(0.0, -by) };

        let is_blocked = self.boxes.iter().any(|area| area.overlaps(widened(BOX_MARGIN)));
        if is_blocked || !self.bounds.contains(line) {
            return length * BOX_FACTOR;
        }

        let lane = widened(LANE - 1.0);
        let mut cost = length;
        for wire in &self.taken {
            let meets = wire.x < lane.right()
                && lane.x <= wire.right()
                && wire.y < lane.bottom()
                && lane.y <= wire.bottom();
            if meets {
                let is_parallel = (wire.w == 0.0) == is_vertical;
                cost += if is_parallel { length * OVERLAP_FACTOR } else { CROSSING_COST };
            }
        }
        cost
    }
}

impl Grid {
    fn state(&self, port: &Port) -> usize {
        let column = self.xs.partition_point(|x| *x < port.front.0);
        let row = self.ys.partition_point(|y| *y < port.front.1);
        2 * (row * self.xs.len() + column) + usize::from(port.edge.0 == port.front.0)
    }

    fn point(&self, state: usize) -> Point {
        (self.xs[state / 2 % self.xs.len()], self.ys[state / 2 / self.xs.len()])
    }

    /// Returns the states before and after one on its line.
    fn neighbors(&self, state: usize) -> impl Iterator<Item = usize> {
        let columns = self.xs.len();
        let (at, count, step) = if state % 2 == 1 {
            (state / 2 / columns, self.ys.len(), 2 * columns)
        } else {
            (state / 2 % columns, columns, 2)
        };
        (at > 0).then(|| state - step).into_iter().chain((at + 1 < count).then_some(state + step))
    }
}

/// Returns the ports on all sides of a box: around the middle, and opposite the other box.
fn ports(area: Area, other: Area) -> Vec<Port> {
    let along = |start: f64, length: f64, other_start: f64, other_length: f64| {
        let middle = start + length / 2.0;
        let shared =
            (start.max(other_start) + (start + length).min(other_start + other_length)) / 2.0;
        let aside = length / 4.0;
        let places =
            [middle, middle - aside, middle + aside, other_start + other_length / 2.0, shared];
        let reach = (length / 2.0 - CORNER).max(0.0);
        // Leaving the middle of a long side matters less.
        let weight = (SHORT_SIDE / length).min(1.0);
        let places = places.into_iter().filter(move |at| (at - middle).abs() <= reach);
        places.map(move |at| (at.round(), (at - middle).abs() * weight))
    };

    let mut ports = Vec::new();
    for (y, off_center) in along(area.y, area.h, other.y, other.h) {
        for (x, out) in [(area.x, -CLEARANCE), (area.right(), CLEARANCE)] {
            ports.push(Port { edge: (x, y), front: ((x + out).round(), y), off_center });
        }
    }
    for (x, off_center) in along(area.x, area.w, other.x, other.w) {
        for (y, out) in [(area.y, -CLEARANCE), (area.bottom(), CLEARANCE)] {
            ports.push(Port { edge: (x, y), front: (x, (y + out).round()), off_center });
        }
    }
    ports
}

/// Returns the Manhattan distance to a box, which never overestimates the rest of a route.
fn distance((x, y): Point, to: Area) -> f64 {
    (to.x - x).max(x - to.right()).max(0.0) + (to.y - y).max(y - to.bottom()).max(0.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    const BOX: Area = Area { x: 0.0, y: 0.0, w: 100.0, h: 40.0 };

    fn route(boxes: &[Area], taken: Vec<Area>) -> Vec<Point> {
        Router { bounds: BOX.padded(-500.0, -500.0), boxes, taken }.route(boxes[0], boxes[1])
    }

    #[test]
    fn neighbors_get_a_straight_line_beside_any_other() {
        let boxes = [BOX, BOX.moved(150.0, 0.0)];
        let first = route(&boxes, Vec::new());
        assert_eq!(first, [(100.0, 20.0), (150.0, 20.0)]);
        assert_eq!(
            route(&boxes, vec![segment(first[0], first[1])]),
            [(100.0, 10.0), (150.0, 10.0)]
        );
    }

    #[test]
    fn a_wire_goes_around_a_box() {
        let points = route(&[BOX, BOX.moved(300.0, 0.0), BOX.moved(150.0, 0.0)], Vec::new());
        assert_eq!(points.len(), 4);
        assert!(points[1].1 == points[2].1 && !(0.0..=40.0).contains(&points[1].1), "{points:?}");
    }
}
