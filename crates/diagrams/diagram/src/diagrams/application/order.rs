//! Orders the nodes of each column so that few edges cross, with the barycenter heuristic followed
//! by sifting. The best of several seeded runs wins.

use base::Rng;

use super::graph::Graph;

const RUNS_MAX: usize = 12;
/// Bounds the work, which grows with the square of the number of segments.
const EFFORT: usize = 120_000;
/// The barycenter sweeps of a run, and the most sifting passes after them.
const SWEEPS: usize = 5;
const SIFTS_MAX: usize = 3;
/// A later run must be cheaper by this much to replace an earlier one.
const IMPROVEMENT_MIN: f64 = 0.3;
/// The cost of an edge from the top of one column to the bottom of the next, in crossings.
const SLOPE_COST: f64 = 0.2;
/// Turns a position into an integer key.
const SORT_PRECISION: f64 = 1e6;

/// Reorders the graph's columns.
pub fn reduce_crossings(graph: &mut Graph<'_>) {
    let count = graph.nodes.len();
    let mut order = Order {
        before: (0..count).map(|node| graph.before(node)).collect(),
        after: (0..count).map(|node| graph.after(node)).collect(),
        place: vec![0.0; count],
    };

    let effort = EFFORT / graph.segments.len().pow(2).max(1);
    let mut rng = Rng::new(1);
    let mut best_cost = f64::MAX;
    let mut columns = graph.columns.clone();
    for run in 0..effort.clamp(1, RUNS_MAX) {
        // The first run starts from the given order, and each later one from a shuffled order.
        for column in &mut columns {
            if run > 0 {
                for index in 1..column.len() {
                    column.swap(index, rng.below(index as u64 + 1) as usize);
                }
            }
            order.number(column);
        }

        for pass in 0..SWEEPS {
            order.sweep(&mut columns, pass % 2 == 0);
        }
        for _ in 0..effort.min(SIFTS_MAX) {
            for column in &mut columns {
                sift(column, &|a, b| order.crossings(a, b));
                order.number(column);
            }
        }

        let cost = order.cost(&columns);
        if cost < best_cost - IMPROVEMENT_MIN {
            best_cost = cost;
            graph.columns.clone_from(&columns);
        }
    }

    // Unconnected nodes go last.
    for column in &mut graph.columns {
        base::sort::by_key(column, |node| {
            order.before[*node].is_empty() && order.after[*node].is_empty()
        });
    }
}

struct Order {
    /// Each node's neighbors in the previous and in the next column.
    before: Vec<Vec<usize>>,
    after: Vec<Vec<usize>>,
    /// Each node's position in its column, from 0 to 1.
    place: Vec<f64>,
}

impl Order {
    fn number(&mut self, column: &[usize]) {
        for (row, node) in column.iter().enumerate() {
            self.place[*node] = (row as f64 + 0.5) / column.len() as f64;
        }
    }

    /// Sorts each column by the average position of its neighbors on one side.
    fn sweep(&mut self, columns: &mut [Vec<usize>], forward: bool) {
        for step in 0..columns.len() {
            let at = if forward { step } else { columns.len() - 1 - step };
            let side = if forward { &self.before } else { &self.after };
            base::sort::by_cached_key(&mut columns[at], |node| {
                let sum: f64 = side[*node].iter().map(|other| self.place[*other]).sum();
                let count = side[*node].len();
                (SORT_PRECISION * if count == 0 { self.place[*node] } else { sum / count as f64 })
                    as i64
            });
            self.number(&columns[at]);
        }
    }

    /// Counts the crossings between the edges of two nodes if `upper` is above `lower`.
    fn crossings(&self, upper: usize, lower: usize) -> i32 {
        let mut count = 0;
        for side in [&self.before, &self.after] {
            for a in &side[upper] {
                count += side[lower].iter().filter(|b| self.place[*a] > self.place[**b]).count();
            }
        }
        count as i32
    }

    /// Returns the number of crossings, plus a little for steep edges.
    fn cost(&self, columns: &[Vec<usize>]) -> f64 {
        let mut cost = 0.0;
        for column in columns {
            for (row, &node) in column.iter().enumerate() {
                let crossed: i32 =
                    column[row + 1..].iter().map(|lower| self.crossings(node, *lower)).sum();
                let rise =
                    self.after[node].iter().map(|to| (self.place[*to] - self.place[node]).abs());
                cost += f64::from(crossed) / 2.0 + SLOPE_COST * rise.sum::<f64>();
            }
        }
        cost
    }
}

/// Moves each element to its cheapest position. `cost(a, b)` applies if `a` comes before `b`.
pub fn sift(order: &mut Vec<usize>, cost: &dyn Fn(usize, usize) -> i32) {
    for element in order.clone() {
        let Some(from) = order.iter().position(|other| *other == element) else { continue };
        order.remove(from);

        // The cost of each position, relative to the first one.
        let mut totals = vec![0];
        for (at, other) in order.iter().enumerate() {
            totals.push(totals[at] + cost(*other, element) - cost(element, *other));
        }
        let best = (0..totals.len()).min_by_key(|at| (totals[*at], at.abs_diff(from)));
        order.insert(best.unwrap_or(from), element);
    }
}
