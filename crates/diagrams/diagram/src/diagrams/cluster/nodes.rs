//! The nodes of the cluster diagram, with their kubelet, kube-proxy and Pods.

use std::rc::Rc;

use protocol::{Item, Kind, Overflow};

use super::component::{self, Naming};
use super::plane::Plane;
use super::system::{COUNT_H, SystemFilter};
use super::{is_connected, runs, wire_class};
use crate::area::{Area, Point};
use crate::board::Board;
use crate::diagrams::area::children;
use crate::diagrams::fitting::{Slots, TileSpec, Tiles, cut, slots};
use crate::diagrams::node::{self, NodeBox};
use crate::diagrams::overflow::{MORE_H, counted_by, hide, more_rows};
use crate::diagrams::pods::{PillDemand, PodGrid};
use crate::diagrams::severity;
use crate::scene::{Scene, Size};

/// The minimum sizes of a node with its components, and of a node with one row of dots.
const DETAILED: Size = Size { w: 156.0, h: 112.0 };
const SMALLEST: Size = Size { w: 100.0, h: 50.0 };
/// The minimum height of a node that is as wide as a narrow pane.
const STACKED_H: f64 = 84.0;
/// The same for three nodes, which would lose their components side by side.
const THREE_STACKED_H: f64 = 62.0;
/// The space on each side of stacked nodes, for their wires.
const STACKED_MARGIN_LEFT: f64 = 14.0;
const STACKED_MARGIN_RIGHT: f64 = 22.0;
/// Up to this many nodes are in one row, however tall that makes them.
const ONE_ROW_MAX: usize = 4;
const GAP: f64 = 10.0;
const STACKED_GAP: f64 = 6.0;
const SMALLEST_GAP: f64 = 6.0;
/// The preferred ratio of a node's width to its height.
const TILE_ASPECT: f64 = 1.2;
/// The height of kubelet and kube-proxy in a node's base, and the gap between them.
const COMPONENT_H: f64 = 20.0;
const COMPONENT_GAP: f64 = 4.0;
const COMPONENT_W_MAX: f64 = 76.0;
/// The greatest width of both together, in a node's header.
const HEADER_W_MAX: f64 = 240.0;
/// The width from which a low node has the count of its system Pods in its header.
const COUNT_IN_HEADER_FROM_W: f64 = 270.0;
/// The height of a node's Pods from which that count can have a line below them.
const COUNT_BELOW_FROM_H: f64 = 56.0;
/// Their width from which it can be beside them. A node with no place for it has a dot for each
/// Pod.
const COUNT_BESIDE_FROM_W: f64 = 170.0;
/// The share of that width which the count may take.
const COUNT_W_SHARE: f64 = 0.25;
/// How far the wire to a stacked node runs to its right, and how far above its bottom it enters.
const SIDE_WIRE_OFFSET: f64 = 9.0;
const SIDE_WIRE_ENTRY_H: f64 = 15.0;
/// How far a wire stays from the ends of the API server's bar, and from the corners of a node.
const BAR_INSET: f64 = 12.0;
const NODE_INSET: f64 = 10.0;

/// The drawn nodes.
pub struct Nodes<'a> {
    /// Each node with its box.
    pub boxes: Vec<(&'a Item, Area)>,
    /// Whether they are in one column, with space for wires on both sides.
    pub is_stacked: bool,
    /// The bottom edge, including the buttons that count hidden nodes.
    pub bottom: f64,
}

/// Where a node's kubelet and kube-proxy are drawn.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Components {
    /// Above all of the node's Pods.
    InHeader,
    /// Beside the node's name.
    InBase,
    Hidden,
}

/// What all nodes have in common.
#[derive(Clone, Copy)]
struct NodeStyle<'a> {
    components: Components,
    demand: PillDemand,
    system: SystemFilter<'a>,
    /// Whether any node has a count of system Pods. All leave a line for it, so that their Pods are
    /// alike.
    has_counts: bool,
}

/// Draws the nodes in an area, or beyond it if even a few don't fit.
pub fn draw<'a>(
    scene: &mut Scene,
    board: &'a Board,
    system: SystemFilter<'a>,
    plane: &Plane<'_>,
    area: Area,
) -> Nodes<'a> {
    let mut nodes = slots(board, None, &[Kind::Node]);
    let mut hidden = [("omitted/nodes", "Node"), ("omitted/pods", "Pod")]
        .map(|(key, kind)| counted_by(board, key, kind, ""));
    let has_hidden = hidden.iter().any(|overflow| overflow.hidden > 0);

    let count = nodes.len().max(1);
    let stacked_h = if count == 3 { THREE_STACKED_H } else { STACKED_H };
    let is_stacked = area.is_narrow()
        && !has_hidden
        && count > 1
        && count as f64 * (stacked_h + STACKED_GAP) <= area.h;
    let (grid_area, tiles) =
        if is_stacked { stack(area, count) } else { (area, choose_tiles(area, count, has_hidden)) };
    drop_least_important(scene, board, plane, &mut nodes, tiles.positions(), &mut hidden);

    let components = if is_stacked {
        Components::InBase
    } else if tiles.w >= DETAILED.w && tiles.h >= DETAILED.h {
        Components::InHeader
    } else {
        Components::Hidden
    };
    let demand = PillDemand::of_nodes(board, &nodes, &|pod| system.is_drawn(pod));
    let has_counts = board.items().any(|item| item.kind == Kind::Pod && system.is_countable(item));
    let style = NodeStyle { components, demand, system, has_counts };

    let mut boxes = Vec::new();
    for (position, node) in nodes.iter().enumerate() {
        let Some(node) = node else { continue };
        let tile = tiles.area(position, grid_area);
        draw_node(scene, board, node, tile, style);

        if is_stacked {
            draw_side_wire(scene, plane, node, tile);
        } else if position < tiles.cols {
            draw_wire(scene, board, plane, node, tile);
        } else {
            // A wire would cross the nodes above.
            scene.route_only(&plane.api_server.key, &node.key, &from_api_server(plane, tile));
        }
        boxes.push((&***node, tile));
    }

    let bottom = more_rows(scene, hidden.into(), [area.x, area.right()], area.y + tiles.height());
    Nodes { boxes, is_stacked, bottom: bottom.max(area.bottom()) }
}

/// Returns the area and the tiles of nodes that are one above the other.
fn stack(area: Area, count: usize) -> (Area, Tiles) {
    let w = area.w - STACKED_MARGIN_LEFT - STACKED_MARGIN_RIGHT;
    let area = Area { x: area.x + STACKED_MARGIN_LEFT, w, ..area };
    let h = (area.h + STACKED_GAP) / count as f64 - STACKED_GAP;
    (area, Tiles { cols: 1, rows: count, w: area.w, h, gap: STACKED_GAP })
}

/// Returns the largest tiles for the nodes. Small nodes are better than hidden ones.
fn choose_tiles(area: Area, count: usize, has_hidden: bool) -> Tiles {
    let fit = |least: Size, gap: f64, height: f64| {
        TileSpec { least: (least.w, least.h), aspect: TILE_ASPECT, gap, always: 1 }
            .fit(count, (area.w, height))
    };

    // A few nodes are side by side, so that each has its wires to the API server.
    let each_w = (area.w + GAP) / count as f64 - GAP;
    if count <= ONE_ROW_MAX && each_w >= SMALLEST.w && !has_hidden {
        return Tiles { cols: count, rows: 1, w: each_w, h: area.h.max(SMALLEST.h), gap: GAP };
    }

    let candidates = [fit(DETAILED, GAP, area.h), fit(SMALLEST, SMALLEST_GAP, area.h)];
    let holds_all =
        |tiles: &Tiles| !has_hidden && tiles.positions() >= count && tiles.height() <= area.h;
    candidates
        .into_iter()
        .find(holds_all)
        .unwrap_or_else(|| fit(SMALLEST, SMALLEST_GAP, area.h - MORE_H))
}

/// Shortens `nodes` to the positions that there are, and counts the others and their Pods in
/// `hidden`.
fn drop_least_important(
    scene: &mut Scene,
    board: &Board,
    plane: &Plane<'_>,
    nodes: &mut Slots<'_>,
    positions: usize,
    [hidden_nodes, hidden_pods]: &mut [Overflow; 2],
) {
    // A node's own problem outweighs any of its Pods'.
    let importance = |node: &Item| {
        let pods = children(board, Some(&node.key), Kind::Pod).map(|pod| severity(pod));
        3 * severity(node) + pods.max().unwrap_or(0)
    };

    for node in cut(nodes, positions, &importance) {
        let unsent_pods = unsent_pods(board, node);
        hidden_pods.hidden += unsent_pods.hidden;
        hidden_pods.failing += unsent_pods.failing;
        for pod in children(board, Some(&node.key), Kind::Pod) {
            hide(hidden_pods, pod);
        }
        hide(hidden_nodes, node);

        // Pulses to the node end at the API server.
        scene.stand_in(&node.key, &plane.api_server.key);
    }
}

/// Returns the Pods on a node that the worker didn't send.
fn unsent_pods(board: &Board, node: &Item) -> Overflow {
    counted_by(board, &format!("more/{}", node.name), "Pod", &node.name)
}

fn components_of<'a>(board: &'a Board, node: &'a Item) -> impl Iterator<Item = &'a Rc<Item>> {
    [Kind::Kubelet, Kind::KubeProxy]
        .into_iter()
        .flat_map(|kind| children(board, Some(&node.key), kind))
}

/// Draws a node with its components and its Pods.
fn draw_node<'a>(
    scene: &mut Scene,
    board: &'a Board,
    node: &'a Rc<Item>,
    tile: Area,
    style: NodeStyle<'a>,
) {
    let shown: Vec<&Rc<Item>> = match style.components {
        Components::InHeader | Components::InBase => components_of(board, node).collect(),
        Components::Hidden => Vec::new(),
    };
    let widths: Vec<f64> = shown
        .iter()
        .map(|item| component::width(item, Naming::Short).min(COMPONENT_W_MAX) + 3.0)
        .collect();
    let row_w = widths.iter().sum::<f64>() + COMPONENT_GAP * (widths.len() as f64 - 1.0);

    let mut node_box = NodeBox::new(tile);
    let is_low_and_wide = tile.h < node::ROOMY_FROM_H && tile.w >= COUNT_IN_HEADER_FROM_W;
    let mut count_area = None;
    let row = match style.components {
        Components::InBase => node_box.reserve_in_base(row_w).centered(row_w, COMPONENT_H),
        // A low node leaves its height to the Pods.
        Components::InHeader if style.has_counts && is_low_and_wide => {
            let (row, rest) = node_box.reserve_header().split_right(row_w + 20.0, 0.0);
            count_area = Some(rest);
            row
        }
        Components::InHeader => node_box.reserve_header().centered(HEADER_W_MAX, tile.h),
        Components::Hidden => Area::default(),
    };
    let mut pods_area = node_box.draw(scene, board, node);

    for (item, area) in shown.iter().zip(row.columns(&widths, COMPONENT_GAP)) {
        component::draw_on_node(scene, item, area);
    }

    // Without a place in the header, the count of system Pods goes below the Pods, or else beside
    // them.
    if count_area.is_none() && style.has_counts && pods_area.h >= COUNT_BELOW_FROM_H {
        let (line, above) = pods_area.split_bottom(COUNT_H, -2.0);
        count_area = Some(line.moved(0.0, 2.0));
        pods_area = above;
    }

    let mut slots = slots(board, Some(&node.key), &[Kind::Pod]);
    if (count_area.is_some() || pods_area.w >= COUNT_BESIDE_FROM_W)
        && let Some(count) = style.system.count(&mut slots, Some(node))
    {
        let area = count_area.unwrap_or_else(|| {
            let side;
            (side, pods_area) =
                pods_area.split_right(count.width(pods_area.w * COUNT_W_SHARE), 0.0);
            side
        });
        count.draw(scene, area.centered(area.w, COUNT_H));
    }

    let grid = PodGrid { slots, unsent: unsent_pods(board, node), ..PodGrid::default() };
    for (pod, pill) in node::draw_pods(scene, grid, pods_area, style.demand) {
        // Requests travel up beside the Pod's column.
        let (x, y) = (pill.x - 3.0, pill.center_y());
        scene.route_only(&node.key, &pod.key, &[(x, tile.bottom()), (x, y), (pill.x + 12.0, y)]);
    }
}

/// Draws the wire from the API server to a node, along which pulses reach its components.
fn draw_wire(scene: &mut Scene, board: &Board, plane: &Plane<'_>, node: &Item, tile: Area) {
    let key = &plane.api_server.key;
    let points = from_api_server(plane, tile);
    let is_live = is_reachable(node, plane) && components_of(board, node).any(|item| runs(item));
    scene.way(key, &node.key, &points, wire_class(is_live));
}

/// Draws the wire from the API server to the base of a stacked node.
fn draw_side_wire(scene: &mut Scene, plane: &Plane<'_>, node: &Item, tile: Area) {
    let (x, y) = (tile.right() + SIDE_WIRE_OFFSET, tile.bottom() - SIDE_WIRE_ENTRY_H);
    let points = [(x, plane.api_server_area.bottom() - 1.0), (x, y), (tile.right(), y)];
    scene.way(&plane.api_server.key, &node.key, &points, wire_class(is_reachable(node, plane)));
}

fn is_reachable(node: &Item, plane: &Plane<'_>) -> bool {
    runs(plane.api_server) && runs(node) && is_connected(node, plane.api_server)
}

/// Returns a wire from the API server to the top of a box. It's straight if the box is below the
/// bar.
fn from_api_server(plane: &Plane<'_>, to: Area) -> Vec<Point> {
    let bar = plane.api_server_area.inset(BAR_INSET);
    let x = to.center_x().min(bar.right()).max(bar.x);
    if (to.x + NODE_INSET..=to.right() - NODE_INSET).contains(&x) {
        return vec![(x, bar.bottom()), (x, to.y)];
    }

    let turn_y = (plane.area.bottom() + to.y) / 2.0;
    vec![(x, bar.bottom()), (x, turn_y), (to.center_x(), turn_y), (to.center_x(), to.y)]
}
