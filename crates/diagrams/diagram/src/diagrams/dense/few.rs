//! The All nodes diagram of a small cluster: each node with its Pods.

use std::rc::Rc;

use protocol::{Item, Kind};

use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::model;
use crate::diagrams::fitting::{TileSpec, slots};
use crate::diagrams::node::{self, NodeBox};
use crate::diagrams::pods::{PillDemand, PodGrid};
use crate::scene::Scene;

const NODES: TileSpec =
    TileSpec { least: (104.0, 54.0), aspect: 1.25, gap: 8.0, always: usize::MAX };

/// Draws the nodes in a grid. Returns its bottom edge.
pub fn draw(scene: &mut Scene, board: &Board, area: Area) -> f64 {
    let nodes = slots(board, None, &[Kind::Node]);
    let tiles = NODES.fit(nodes.len(), (area.w, area.h));
    let demand = PillDemand::of_nodes(board, &nodes, &|_| true);

    for (position, node) in nodes.iter().enumerate() {
        let Some(node) = node else { continue };
        draw_node(scene, board, node, tiles.area(position, area), demand);
    }
    area.y + tiles.height()
}

/// Draws a node with its Pods.
pub fn draw_node(
    scene: &mut Scene,
    board: &Board,
    node: &Rc<Item>,
    area: Area,
    demand: PillDemand,
) {
    let listed: protocol::model::cluster::ListedNode = model!(node, ListedNode);
    let pods_area = NodeBox::new(area).draw(scene, board, node);

    let slots = slots(board, Some(&node.key), &[Kind::Pod]);
    let grid = PodGrid { slots, unsent: listed.omitted, ..PodGrid::default() };
    node::draw_pods(scene, grid, pods_area, demand);
}
