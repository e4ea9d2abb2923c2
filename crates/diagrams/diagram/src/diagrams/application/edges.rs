//! Routes and draws the edges. Each caller has one vertical trunk per gutter, from which its calls
//! branch off at right angles.

use protocol::model::application::CallStatus;

use super::Level;
use super::graph::{Body, Graph, Node};
use super::order::sift;
use super::stubs::STUB_GAP;
use crate::area::Point;
use crate::painter::{Painter, n};
use crate::scene::Scene;

const RADIUS: f64 = 8.0;
/// The distance between neighboring trunks.
const TRUNK_PITCH: f64 = 14.0;
/// The part of a gutter that trunks leave free.
const TRUNK_MARGINS: f64 = 32.0;
/// The share of a gutter's free width that is before its first trunk, and the least such width.
const TRUNK_OFFSET_SHARE: f64 = 0.36;
const TRUNK_OFFSET_MIN: f64 = 11.0;
/// The vertical distance between two trunks that share a slot.
const TRUNK_CLEARANCE: f64 = 20.0;
/// Horizontal lines that are closer look like one, which is as bad as this many crossings.
const MERGE_DISTANCE: f64 = 6.0;
const MERGE_COST: i32 = 9;
/// The distance between a card's corner and the first arrow that reaches it.
const LANDING_INSET: f64 = 9.0;
/// How far before the end of a line its request dots stop.
const TIP_CLEARANCE: f64 = 20.0;
const ARROW_LENGTH: f64 = 7.0;
const ARROW_HALF_W: f64 = 3.8;
/// How far before the arrow's tip its line ends.
const LINE_END_INSET: f64 = 5.0;
/// The radius of the dot where a card's calls leave it.
const PORT_RADIUS: f64 = 3.0;

/// One call's line.
struct Route {
    points: Vec<Point>,
    status: CallStatus,
    is_selected: bool,
}

/// Draws the lines, and returns their ends, which belong on top of the cards.
pub fn draw(
    scene: &mut Scene,
    graph: &Graph<'_>,
    selected: Option<&str>,
    on_tray: bool,
) -> Painter {
    let landings = landings(graph);
    let trunks = trunks(graph, &landings);
    let halo = if on_tray { "map-halo on-tray" } else { "map-halo" };

    let mut ends = Painter::default();
    let mut highlighted = String::new();
    let mut all_routes = Vec::new();
    for (at, from) in graph.nodes.iter().enumerate() {
        let mut routes = Vec::new();
        for &(to, status) in &from.calls {
            let points = if from.is_docked {
                docked(from, &graph.nodes[to])
            } else {
                route(graph, (at, to), &landings, &trunks)
            };
            let from_key = key(from);
            let to_key = key(&graph.nodes[to]);
            if matches!((from.body, graph.nodes[to].body), (Body::Card(_), Body::Card(_))) {
                scene.route_only(from_key, to_key, &before_the_tip(&points));
            }
            let is_selected = selected.is_some_and(|key| key == from_key || key == to_key);
            routes.push(Route { points, status, is_selected });
        }

        if !from.is_docked && !routes.is_empty() {
            let common = routes.iter().map(tone).reduce(|a, b| if a == b { a } else { "" });
            let class = format!("map-port {}", common.unwrap_or_default());
            ends.circle(from.x + from.w + 1.0, from.y, PORT_RADIUS, class);
        }

        routes.extend(stub_routes(from, selected));
        if routes.is_empty() {
            continue;
        }

        let painter = scene.painter();
        painter.path(path_of(routes.iter()), halo);

        // Each broken line hides those below it, so that their dashes don't merge.
        let (working, broken): (Vec<&Route>, Vec<&Route>) =
            routes.iter().partition(|route| route.status == CallStatus::Ok);
        for route in &broken {
            painter.path(rounded(&route.points), format!("{halo} thin"));
            painter.path(rounded(&route.points), format!("map-edge dashed {}", tone(route)));
        }
        let working_path = path_of(working.iter().copied());
        if !working_path.is_empty() && !broken.is_empty() {
            painter.path(working_path.clone(), format!("{halo} thin"));
        }
        painter.path(working_path, "map-edge");

        highlighted += &path_of(working.into_iter().filter(|route| route.is_selected));
        all_routes.extend(routes);
    }

    // Calls that share a landing share its end, which is highlighted if one of them is.
    base::sort::by_key(&mut all_routes, |route| !route.is_selected);
    for (at, route) in all_routes.iter().enumerate() {
        if all_routes[..at].iter().all(|other| other.points.last() != route.points.last()) {
            end(&mut ends, route, graph.level);
        }
    }
    scene.painter().path(highlighted, "map-edge selected");
    ends
}

/// Returns the path data of several routes.
fn path_of<'a>(routes: impl Iterator<Item = &'a Route>) -> String {
    routes.map(|route| rounded(&route.points)).collect()
}

/// Returns the short lines between a card and its stubs.
fn stub_routes(node: &Node<'_>, selected: Option<&str>) -> Vec<Route> {
    let x = (node.x + node.w / 2.0).floor();

    let top = node.y - node.anchor;
    let stubs = node.stubs.iter().zip([top - STUB_GAP, top + node.h]);
    let routes = stubs.filter_map(|(stub, y)| {
        let stub = stub.as_ref()?;
        let is_selected = selected
            .is_some_and(|selected| selected == key(node) || stub.peers.contains(&selected));
        let points = vec![(x, y), (x, y + STUB_GAP - 1.0)];
        Some(Route { points, status: stub.status, is_selected })
    });
    routes.collect()
}

/// Returns a route that stops early, so that request dots don't cover its arrowhead or cross.
fn before_the_tip(points: &[Point]) -> Vec<Point> {
    let mut points = points.to_vec();
    if let [.., before, last] = &mut points[..] {
        *last = toward(*last, *before, length(*before, *last).min(TIP_CLEARANCE));
    }
    points
}

fn key<'a>(node: &Node<'a>) -> &'a str {
    match node.body {
        Body::Card(view) => &view.item.key,
        Body::Pill { key, .. } => key,
        Body::Lane => "",
    }
}

/// Returns the class that colors a route.
fn tone(route: &Route) -> &'static str {
    match (route.status.is_failing(), route.is_selected) {
        (true, true) => "failing strong",
        (true, false) => "failing",
        (false, true) => "selected",
        (false, false) => "",
    }
}

/// Returns the y coordinate at which each segment reaches its target. Where a target is too low for
/// all of its calls, the failing ones share one landing and the others another.
fn landings(graph: &Graph<'_>) -> Vec<f64> {
    // The distance between arrows, and how far they may shift to make one of them straight.
    let (pitch, reach) = if graph.level == Level::Compact { (12.0, 10.0) } else { (18.0, 16.0) };
    let mut arriving = vec![Vec::new(); graph.nodes.len()];
    for (segment, (_, to)) in graph.segments.iter().enumerate() {
        arriving[*to].push(segment);
    }

    let source_y = |segment: &usize| graph.nodes[graph.segments[*segment].0].y;
    let mut landings = vec![0.0; graph.segments.len()];
    for (node, mut segments) in graph.nodes.iter().zip(arriving) {
        base::sort::by_key(&mut segments, |segment| source_y(segment) as i64);
        let inset = (node.h / 2.0).min(LANDING_INSET);
        let top = node.y - node.anchor + inset;
        let height = node.h - 2.0 * inset;
        let needed = 2.0 * cross_radius(graph.level) * segments.len().saturating_sub(1) as f64;

        let mut bundles: Vec<Vec<usize>> = Vec::new();
        for segment in segments {
            let is_alike = |other: usize| is_failing(graph, other) == is_failing(graph, segment);
            match bundles.iter_mut().find(|bundle| needed > height && is_alike(bundle[0])) {
                Some(bundle) => bundle.push(segment),
                None => bundles.push(vec![segment]),
            }
        }

        let gaps = bundles.len().saturating_sub(1) as f64;
        let step = (height / gaps.max(1.0)).min(pitch);
        let last_start = top + height - step * gaps;
        let centered = (node.y - step * gaps / 2.0).min(last_start).max(top);

        // Avoid a small jog by shifting all arrows, if that makes one of them straight.
        let mut straight = bundles.iter().enumerate().flat_map(|(i, bundle)| {
            bundle.iter().map(move |segment| source_y(segment) - step * i as f64)
        });
        let fits = |y: &f64| (y - centered).abs() <= reach && (top..=last_start).contains(y);
        let start = straight.find(fits).unwrap_or(centered);
        for (i, bundle) in bundles.iter().enumerate() {
            for segment in bundle.iter() {
                landings[*segment] = start + step * i as f64;
            }
        }
    }
    landings
}

/// Returns whether a segment is the last one of a failing call.
fn is_failing(graph: &Graph<'_>, segment: usize) -> bool {
    let (from, to) = graph.segments[segment];
    let owner = graph.nodes.iter().find(|node| node.lanes.contains(&from));
    let calls = &owner.unwrap_or(&graph.nodes[from]).calls;
    calls.iter().any(|(target, status)| *target == to && status.is_failing())
}

fn cross_radius(level: Level) -> f64 {
    if level == Level::Compact { 6.0 } else { 7.0 }
}

/// Returns the x coordinate of each node's trunk, in the order with the fewest crossings.
fn trunks(graph: &Graph<'_>, landings: &[f64]) -> Vec<f64> {
    let mut branches = vec![Vec::new(); graph.nodes.len()];
    let mut spans: Vec<(f64, f64)> = graph.nodes.iter().map(|node| (node.y, node.y)).collect();
    let mut right = vec![0.0; graph.columns.len()];
    for (&(from, to), &y) in graph.segments.iter().zip(landings) {
        branches[from].push(y);
        spans[from] = (spans[from].0.min(y), spans[from].1.max(y));
        right[graph.nodes[from].column] = graph.nodes[to].x;
    }

    let crosses = |y: f64, trunk: usize| i32::from(y > spans[trunk].0 && y < spans[trunk].1);
    let cost = |left: usize, right: usize| {
        let y = graph.nodes[right].y;
        let costs = branches[left].iter().map(|branch_y| {
            crosses(*branch_y, right)
                + MERGE_COST * i32::from((branch_y - y).abs() < MERGE_DISTANCE)
        });
        costs.sum::<i32>() + crosses(y, left)
    };

    let mut trunks = vec![0.0; graph.nodes.len()];
    for (column, right) in right.into_iter().enumerate() {
        let mut sources = graph.sources(column);
        let Some(left) = sources.first().map(|node| graph.nodes[*node].x + graph.nodes[*node].w)
        else {
            continue;
        };

        for _ in 0..2 {
            sift(&mut sources, &cost);
        }
        let slots = assign_slots(&sources, &spans);

        let gaps = slots.iter().max().map_or(0.0, |last| *last as f64);
        let pitch = ((right - left - TRUNK_MARGINS) / gaps.max(1.0)).clamp(0.0, TRUNK_PITCH);
        let first = left
            + ((right - left - pitch * gaps) * TRUNK_OFFSET_SHARE).max(TRUNK_OFFSET_MIN).floor();
        for (source, slot) in sources.into_iter().zip(slots) {
            trunks[source] = first + pitch * slot as f64;
        }
    }
    trunks
}

/// Gives each source's trunk the first slot to the right of the earlier trunks that run beside it.
fn assign_slots(sources: &[usize], spans: &[(f64, f64)]) -> Vec<usize> {
    let mut slots: Vec<usize> = Vec::new();
    for &source in sources {
        let (top, bottom) = spans[source];
        let is_beside = |(other, _): &(&usize, &usize)| {
            let (from, to) = spans[**other];
            to > from && from < bottom + TRUNK_CLEARANCE && top < to + TRUNK_CLEARANCE
        };
        let taken = sources.iter().zip(&slots).filter(is_beside).map(|(_, slot)| slot + 1);
        slots.push(taken.max().unwrap_or(0));
    }
    slots
}

/// Returns the points of a call's line, through the lanes of the columns that it skips.
fn route(
    graph: &Graph<'_>,
    (from, to): (usize, usize),
    landings: &[f64],
    trunks: &[f64],
) -> Vec<Point> {
    let caller = &graph.nodes[from];
    let target = &graph.nodes[to];
    let lanes = &caller.lanes[..target.column - caller.column - 1];
    let last = lanes.last().copied().unwrap_or(from);
    let segment = graph.segments.iter().position(|segment| *segment == (last, to));
    let landing = segment.map_or(target.y, |segment| landings[segment]);

    let mut points = vec![(caller.x + caller.w, caller.y)];
    let mut source = from;
    for (next, y) in lanes.iter().map(|lane| (*lane, graph.nodes[*lane].y)).chain([(to, landing)]) {
        if y != graph.nodes[source].y {
            points.extend([(trunks[source], graph.nodes[source].y), (trunks[source], y)]);
        }
        source = next;
    }
    points.push((target.x - 1.0, landing));
    points
}

/// Returns the vertical line from a docked caller to its target.
fn docked(from: &Node<'_>, to: &Node<'_>) -> Vec<Point> {
    let x = (to.x + to.w / 2.0).floor();
    let from_top = from.y - from.anchor;
    let to_top = to.y - to.anchor;
    if from_top < to_top {
        vec![(x, from_top + from.h), (x, to_top - 1.0)]
    } else {
        vec![(x, from_top), (x, to_top + to.h + 1.0)]
    }
}

/// Returns the point at `distance` from `from`, on an axis-parallel line toward `to`.
fn toward(from: Point, to: Point, distance: f64) -> Point {
    let share = distance / length(from, to).max(0.01);
    (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share)
}

fn length(a: Point, b: Point) -> f64 {
    (a.0 - b.0).abs() + (a.1 - b.1).abs()
}

fn xy((x, y): Point) -> String {
    format!("{} {}", n(x), n(y))
}

/// Returns the path data of a polyline with rounded corners, which stops short of its arrowhead.
fn rounded(points: &[Point]) -> String {
    let [first, .., before, last] = [&points[..1], points].concat()[..] else {
        return String::new();
    };

    let mut d = format!("M{}", xy(first));
    for corner in points.windows(3) {
        let from = corner[0];
        let at = corner[1];
        let to = corner[2];
        let radius = RADIUS.min(length(from, at) / 2.0).min(length(at, to) / 2.0);
        d +=
            &format!("L{}Q{} {}", xy(toward(at, from, radius)), xy(at), xy(toward(at, to, radius)));
    }
    d + "L" + &xy(toward(last, before, LINE_END_INSET))
}

/// Draws an arrowhead, or a cross if the call fails.
fn end(painter: &mut Painter, route: &Route, level: Level) {
    let [.., before, last] = route.points[..] else { return };
    if route.status.is_failing() {
        let radius = cross_radius(level);
        let (x, y) = toward(last, before, radius + 1.0);
        painter.circle(x, y, radius, "fill-failed");
        painter.path(format!("M{}l5 5m0-5l-5 5", xy((x - 2.5, y - 2.5))), "map-cross");
        return;
    }

    let (x, y) = toward(last, before, ARROW_LENGTH);
    let (dx, dy) = if before.1 == last.1 { (0.0, ARROW_HALF_W) } else { (ARROW_HALF_W, 0.0) };
    let d = format!("M{}L{}L{}Z", xy(last), xy((x - dx, y - dy)), xy((x + dx, y + dy)));
    painter.path(d, format!("map-tip {}", tone(route)));
}
