//! Builds the graph of one band of a namespace, and assigns its nodes to columns.
//!
//! A call that leaves the namespace or closes a cycle ends in a pill, so the graph is acyclic. A
//! call that skips columns passes through a lane in each of them. Calls to another band or to a hub
//! are [stubs](super::stubs).

use base::BTreeSet;
use protocol::model::application::{Call, CallStatus, Role};

use super::Level;
use super::cards::{self, CardView};
use super::plan::Plan;
use super::stubs::{STUB_H, Stub};
use crate::scene::Size;

/// The least space between two cards of a column.
pub const GAP_MIN: f64 = 10.0;
/// The width of a gutter that no edge crosses.
const EMPTY_GUTTER: f64 = 20.0;
/// Unconnected nodes form a grid with about this many rows per column.
const GRID_ASPECT: f64 = 1.5;
/// Columns don't fill evenly, so their number is planned for this multiple of the nodes' height.
const HEIGHT_RESERVE: f64 = 1.15;
/// The most further trunks for which a gutter widens.
const EXTRA_TRUNKS_MAX: usize = 3;

/// The sides of a node, as indexes into its docks and stubs.
pub const ABOVE: usize = 0;
pub const BELOW: usize = 1;

/// What all graphs of a map share.
pub struct Scope<'a> {
    /// The cards of all namespaces.
    pub all: &'a [CardView<'a>],
    /// The keys of the cards that most workloads call.
    pub hubs: BTreeSet<&'a str>,
    pub level: Level,
    /// The space for one namespace.
    pub room: Size,
}

impl Scope<'_> {
    /// Returns whether a call is only counted at its target. An entry point keeps its edge.
    fn is_to_hub(&self, caller: &CardView<'_>, call: &Call) -> bool {
        caller.card.role == Role::Workload && self.hubs.contains(call.to.as_str())
    }
}

/// How a graph draws its calls.
#[derive(Clone, Copy, PartialEq)]
pub enum Calls {
    Edges,
    /// Only as stubs, because not even one column of cards fits beside its pills.
    Stubs,
}

/// What a node draws.
#[derive(Clone, Copy)]
pub enum Body<'a> {
    Card(&'a CardView<'a>),
    /// A reference to a card that is drawn elsewhere.
    Pill {
        namespace: &'a str,
        name: &'a str,
        key: &'a str,
        is_failing: bool,
    },
    /// The space for an edge that passes through a column.
    Lane,
}

/// A card, pill or lane.
pub struct Node<'a> {
    /// Identifies the node across frames.
    pub id: String,
    pub body: Body<'a>,
    pub w: f64,
    pub h: f64,
    /// The distance from the top to the line on which edges leave.
    pub anchor: f64,
    pub column: usize,
    /// The left edge, and the y coordinate of the anchor line.
    pub x: f64,
    pub y: f64,
    /// The node and the status of each call that has an edge.
    pub calls: Vec<(usize, CallStatus)>,
    /// The callers that are docked above and below.
    pub docks: [Option<usize>; 2],
    pub is_docked: bool,
    /// The incoming calls without an edge, above, and the outgoing ones, below. A side has either a
    /// stub or a docked caller.
    pub stubs: [Option<Stub<'a>>; 2],
    /// The lanes of the node's calls, in consecutive columns.
    pub lanes: Vec<usize>,
}

/// The graph of one band.
pub struct Graph<'a> {
    pub namespace: &'a str,
    pub level: Level,
    pub calls: Calls,
    pub nodes: Vec<Node<'a>>,
    /// The nodes of each column, from top to bottom. Docked nodes aren't listed.
    pub columns: Vec<Vec<usize>>,
    /// The parts of edges that cross one gutter, as pairs of nodes.
    pub segments: Vec<(usize, usize)>,
}

/// The state of a card in the depth-first search. A call to an open card closes a cycle.
#[derive(Clone, Copy, PartialEq)]
enum Visit {
    New,
    Open,
    Done,
}

impl<'a> Graph<'a> {
    /// Builds the graph of `cards`, which share a namespace. Nodes keep their column in `plan` if
    /// their calls allow it.
    pub fn new(
        cards: &[&'a CardView<'a>],
        scope: &Scope<'a>,
        calls: Calls,
        plan: Option<&Plan>,
    ) -> Graph<'a> {
        let namespace = cards[0].item.namespace.as_str();
        let mut graph = Graph {
            namespace,
            level: scope.level,
            calls,
            nodes: Vec::new(),
            columns: Vec::new(),
            segments: Vec::new(),
        };
        for view in cards {
            graph.add(view.item.key.clone(), Body::Card(view));
        }
        let edges: Vec<Vec<&Call>> =
            (0..cards.len()).map(|from| graph.add_outgoing(from, cards, scope)).collect();

        // Start at the entry points, so that a cycle is cut as far from them as possible.
        let is_called = |key: &str| edges.iter().flatten().any(|call| call.to == key);
        let mut roots: Vec<usize> = (0..cards.len()).collect();
        base::sort::by_cached_key(&mut roots, |at| is_called(&cards[*at].item.key));
        let (mut visits, mut finished) = (vec![Visit::New; cards.len()], Vec::new());
        for root in roots {
            graph.connect(root, &edges, &mut visits, &mut finished);
        }
        finished.extend(graph.add_incoming(cards, scope));

        graph.dock();
        let unconnected = graph.layer(&finished, plan);
        graph.fill(&unconnected, scope.room, plan);
        graph.add_lanes();
        graph
    }

    fn add(&mut self, id: String, body: Body<'a>) -> usize {
        let (w, h, anchor) = cards::measure(body, self.namespace, self.level);
        self.nodes.push(Node {
            id,
            body,
            w,
            h,
            anchor,
            column: 0,
            x: 0.0,
            y: 0.0,
            calls: Vec::new(),
            docks: [None; 2],
            is_docked: false,
            stubs: [None, None],
            lanes: Vec::new(),
        });
        self.nodes.len() - 1
    }

    /// Gives a card a stub for its calls to other bands, and returns the calls that get an edge.
    fn add_outgoing(
        &mut self,
        from: usize,
        cards: &[&'a CardView<'a>],
        scope: &Scope<'a>,
    ) -> Vec<&'a Call> {
        let is_in_other_band = |call: &Call| {
            call.namespace == self.namespace && cards.iter().all(|view| view.item.key != call.to)
        };

        let caller = cards[from];
        let calls = caller.card.calls.iter().filter(|call| !scope.is_to_hub(caller, call));
        let (stubbed, edges): (Vec<&Call>, _) =
            calls.partition(|call| self.calls == Calls::Stubs || is_in_other_band(call));
        self.nodes[from].stubs[BELOW] = Stub::outgoing(&stubbed, self.namespace);
        edges
    }

    /// Adds a pill for each caller outside the graph, and stubs for the incoming calls that get no
    /// edge. Returns the pills.
    fn add_incoming(&mut self, cards: &[&'a CardView<'a>], scope: &Scope<'a>) -> Vec<usize> {
        let mut stubbed = vec![Vec::new(); cards.len()];
        let mut pills = Vec::new();
        for caller in scope.all {
            let protocol::Item { namespace, name, key, .. } = &**caller.item;
            let is_outside = cards.iter().all(|view| view.item.key != *key);
            let mut calls = Vec::new();
            for call in &caller.card.calls {
                let Some(to) = cards.iter().position(|view| view.item.key == call.to) else {
                    continue;
                };
                if self.calls == Calls::Stubs || scope.is_to_hub(caller, call) {
                    stubbed[to].push((caller, call));
                } else if is_outside {
                    calls.push((to, call.status));
                }
            }

            if !calls.is_empty() {
                let body = Body::Pill { namespace, name, key, is_failing: false };
                let pill = self.add(format!("{key}>"), body);
                self.nodes[pill].calls = calls;
                pills.push(pill);
            }
        }

        for (node, calls) in self.nodes.iter_mut().zip(stubbed) {
            node.stubs[ABOVE] = Stub::incoming(&calls, self.namespace);
        }
        pills
    }

    /// Adds the calls that can be reached from a card, depth first. Appends each card to `finished`
    /// after its targets.
    fn connect(
        &mut self,
        from: usize,
        edges: &[Vec<&'a Call>],
        visits: &mut [Visit],
        finished: &mut Vec<usize>,
    ) {
        if visits[from] != Visit::New {
            return;
        }

        visits[from] = Visit::Open;
        for call in &edges[from] {
            let card = self.nodes[..edges.len()].iter().position(|node| node.id == call.to);
            let to = match card.filter(|to| visits[*to] != Visit::Open) {
                Some(to) => {
                    self.connect(to, edges, visits, finished);
                    to
                }
                None => self.pill_for(call),
            };
            self.nodes[from].calls.push((to, call.status));
        }

        visits[from] = Visit::Done;
        finished.push(from);
    }

    /// Returns the pill that stands for the target of a call, and adds it if it's new.
    fn pill_for(&mut self, call: &'a Call) -> usize {
        let id = format!(">{}", call.to);
        if let Some(known) = self.nodes.iter().position(|node| node.id == id) {
            return known;
        }

        let Call { namespace, name, to: key, status } = call;
        self.add(id, Body::Pill { namespace, name, key, is_failing: status.is_failing() })
    }

    /// Counts the callers of each node, except the docked ones.
    fn callers(&self) -> Vec<usize> {
        let mut callers = vec![0; self.nodes.len()];
        for (to, _) in self.nodes.iter().filter(|node| !node.is_docked).flat_map(|node| &node.calls)
        {
            callers[*to] += 1;
        }
        callers
    }

    /// Docks an entry point above its only target and a client below it, if that saves a column.
    fn dock(&mut self) {
        let callers = self.callers();
        let mut candidates = vec![[None; 2]; self.nodes.len()];
        for (at, node) in self.nodes.iter().enumerate().filter(|(at, _)| callers[*at] == 0) {
            let side = match node.body {
                Body::Card(view) if view.is_client() => BELOW,
                Body::Card(view) if view.card.role != Role::Entry => continue,
                _ => ABOVE,
            };
            if let [(to, _)] = node.calls[..]
                && node.stubs.iter().all(Option::is_none)
                && self.nodes[to].stubs[side].is_none()
            {
                candidates[to][side] = Some(at);
            }
        }

        for (at, docks) in candidates.into_iter().enumerate() {
            let has_calls =
                !self.nodes[at].calls.is_empty() || self.nodes[at].stubs[BELOW].is_some();
            if docks.iter().flatten().count() == callers[at] && has_calls {
                self.nodes[at].docks = docks;
                for caller in docks.into_iter().flatten() {
                    self.nodes[caller].is_docked = true;
                }
            }
        }
    }

    /// Puts each connected node in the column after its last caller. Returns the other nodes.
    fn layer(&mut self, finished: &[usize], plan: Option<&Plan>) -> Vec<usize> {
        let remembered = |node: &Node| plan.and_then(|plan| plan.column_of(&node.id));
        for node in &mut self.nodes {
            node.column = remembered(node).unwrap_or(0);
        }

        for &from in finished.iter().rev() {
            let caller = &self.nodes[from];
            let next = caller.column + usize::from(!caller.is_docked);
            let calls = caller.calls.clone();
            for (to, _) in calls {
                self.nodes[to].column = self.nodes[to].column.max(next);
            }
        }

        // A node without callers moves up to the column before its nearest target.
        let callers = self.callers();
        let mut unconnected = Vec::new();
        for (at, callers) in callers.into_iter().enumerate() {
            let node = &self.nodes[at];
            let nearest = node.calls.iter().map(|(to, _)| self.nodes[*to].column).min();
            match nearest {
                _ if node.is_docked => continue,
                _ if callers > 0 || remembered(node).is_some() => {}
                Some(nearest) => self.nodes[at].column = nearest - 1,
                None => {
                    unconnected.push(at);
                    continue;
                }
            }
            self.put(at, self.nodes[at].column);
        }
        unconnected
    }

    fn put(&mut self, node: usize, column: usize) {
        if self.columns.len() <= column {
            self.columns.resize(column + 1, Vec::new());
        }
        self.columns[column].push(node);
        for at in self.nodes[node].docks.into_iter().flatten().chain([node]) {
            self.nodes[at].column = column;
        }
    }

    /// Distributes unconnected nodes over the shortest columns, adding columns if they fit.
    fn fill(&mut self, unconnected: &[usize], room: Size, plan: Option<&Plan>) {
        let widest = unconnected.iter().map(|at| self.nodes[*at].w).fold(0.0, f64::max);
        let spare =
            room.w - self.size().w + if self.columns.is_empty() { EMPTY_GUTTER } else { 0.0 };
        let fitting = self.columns.len() + (spare / (widest + EMPTY_GUTTER)) as usize;

        let stacked: f64 = self.nodes.iter().map(|node| node.h + self.level.gap()).sum();
        let balanced = (unconnected.len() as f64 / GRID_ASPECT).sqrt().round();
        let wanted = balanced.max((HEIGHT_RESERVE * stacked / room.h.max(1.0)).ceil()) as usize;
        let most = self.columns.len() + unconnected.len();
        let count = plan.map_or(wanted.min(fitting).min(most), Plan::columns);
        self.columns.resize(count.max(self.columns.len()).max(1), Vec::new());

        for &node in unconnected {
            let spare = (room.w - self.size().w).max(0.0);
            let shortest = (0..self.columns.len()).min_by_key(|at| {
                let overflows = self.nodes[node].w - self.width(*at) > spare;
                (overflows, self.height(*at, GAP_MIN) as i64)
            });
            self.put(node, shortest.unwrap_or(0));
        }
    }

    /// Splits the calls into segments. A caller's long calls share one lane per skipped column.
    fn add_lanes(&mut self) {
        for from in self.columns.concat() {
            let first = self.nodes[from].column;
            let calls = self.nodes[from].calls.clone();
            let last = calls.iter().map(|(to, _)| self.nodes[*to].column).max().unwrap_or(0);
            let mut path = vec![from];
            for column in first + 1..last {
                let lane = self.add(format!("{}|{column}", self.nodes[from].id), Body::Lane);
                self.put(lane, column);
                self.segments.push((path[path.len() - 1], lane));
                path.push(lane);
            }

            for (to, _) in calls {
                self.segments.push((path[self.nodes[to].column - first - 1], to));
            }
            self.nodes[from].lanes = path.split_off(1);
        }
    }

    /// Returns the space that a node needs above and below its anchor line, with its docked nodes
    /// and stubs.
    pub fn extent(&self, node: usize) -> (f64, f64) {
        let node = &self.nodes[node];
        let docked = |side: usize| {
            let stub_h = if node.stubs[side].is_some() { STUB_H } else { 0.0 };
            node.docks[side].map_or(stub_h, |at| self.nodes[at].h + self.level.dock_gap())
        };
        (node.anchor + docked(ABOVE), node.h - node.anchor + docked(BELOW))
    }

    /// Returns the height of a column with the given gap between its nodes.
    pub fn height(&self, column: usize, gap: f64) -> f64 {
        let extents = self.columns[column].iter().map(|at| self.extent(*at));
        (extents.map(|(up, down)| up + down + gap).sum::<f64>() - gap).max(0.0)
    }

    /// Returns the width of a column's widest node.
    pub fn width(&self, column: usize) -> f64 {
        let nodes = self.columns[column].iter();
        let all = nodes.flat_map(|at| self.nodes[*at].docks.into_iter().flatten().chain([*at]));
        all.map(|at| self.nodes[at].w).fold(0.0, f64::max).ceil()
    }

    /// Returns the nodes of a column from which edges leave.
    pub fn sources(&self, column: usize) -> Vec<usize> {
        let is_source = |at: &usize| {
            matches!(self.nodes[*at].body, Body::Lane) || !self.nodes[*at].calls.is_empty()
        };
        self.columns[column].iter().copied().filter(is_source).collect()
    }

    /// Returns the least width of the gutter after a column.
    pub fn gutter(&self, column: usize) -> f64 {
        let (least, step) = match self.level {
            Level::Standard => (44.0, 22.0),
            _ => (32.0, 14.0),
        };
        match self.sources(column).len() {
            _ if column + 1 == self.columns.len() => 0.0,
            0 => EMPTY_GUTTER,
            trunks => least + step * (trunks - 1).min(EXTRA_TRUNKS_MAX) as f64,
        }
    }

    /// Returns the least size of the graph.
    pub fn size(&self) -> Size {
        let columns = 0..self.columns.len();
        let w = columns.clone().map(|at| self.width(at) + self.gutter(at)).sum();
        Size { w, h: columns.map(|at| self.height(at, GAP_MIN)).fold(0.0, f64::max) }
    }

    /// Returns a node's neighbors in the previous column.
    pub fn before(&self, node: usize) -> Vec<usize> {
        self.segments.iter().filter(|(_, to)| *to == node).map(|(from, _)| *from).collect()
    }

    /// Returns a node's neighbors in the next column.
    pub fn after(&self, node: usize) -> Vec<usize> {
        self.segments.iter().filter(|(from, _)| *from == node).map(|(_, to)| *to).collect()
    }

    /// Returns a node's neighbors on both sides.
    pub fn neighbors(&self, node: usize) -> Vec<usize> {
        [self.before(node), self.after(node)].concat()
    }
}

impl Level {
    /// Returns the usual gap between the cards of a column.
    pub(super) fn gap(self) -> f64 {
        match self {
            Level::Standard => 16.0,
            _ => 12.0,
        }
    }

    /// Returns the gap between a card and one that is docked to it.
    pub(super) fn dock_gap(self) -> f64 {
        self.gap() + 14.0
    }
}
