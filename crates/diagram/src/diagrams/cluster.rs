//! The layout of the cluster diagram. From top to bottom: the control plane components, the API
//! server, the nodes with their Pods, and the network with external clients and Services.

mod network;
mod nodes;
mod plane;

use std::rc::Rc;

use protocol::{Item, Kind, StatusIcon};

use super::{MARGIN, TOP};
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::shapes::PodStyle;

const GAP: f64 = 12.0;
/// Below this width, names are abbreviated and Pods use fewer columns.
const NARROW: f64 = 700.0;
/// From this many nodes on, they are drawn as small tiles without kubelet and kube-proxy.
const TILES_FROM: usize = 13;

/// The dimensions of the regular or the narrow layout.
struct Dimensions {
    narrow: bool,
    margin: f64,
    gap: f64,
    part_h: f64,
    lane: f64,
    api_h: f64,
    /// The gap between the API server and the nodes. `foot` is the gap below the Services.
    fall: f64,
    foot: f64,
}

/// Lays out the cluster diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let narrow = size.w < NARROW;
    let form = if narrow {
        let (margin, gap, part_h, lane, api_h) = (12.0, 8.0, 32.0, 28.0, 32.0);
        Dimensions { narrow, margin, gap, part_h, lane, api_h, fall: 24.0, foot: 6.0 }
    } else {
        let (margin, gap, part_h, lane, api_h) = (MARGIN, GAP, 52.0, 32.0, 36.0);
        Dimensions { narrow, margin, gap, part_h, lane, api_h, fall: 20.0, foot: 14.0 }
    };
    let w = size.w.max(340.0);
    let top = TOP + 8.0;
    let api_y = top + form.part_h + form.lane;
    let Some(api) = board.root(Kind::ApiServer).map(|seat| seat.item.clone()) else {
        return scene;
    };
    plane::parts(&mut scene, board, &form, &api, (w, top, api_y));
    plane::api_server(&mut scene, &form, &api, w, api_y);
    let nodes_y = api_y + form.api_h + form.fall;
    let bottom = nodes::nodes(&mut scene, board, &form, &api.key, (w, nodes_y, size.h));
    let free = size.h - network::HEIGHT - form.foot;
    scene.h = network::network(&mut scene, board, &form, w, bottom.max(free));
    scene
}

fn runs(item: &Item) -> bool {
    item.state.mark != StatusIcon::Off
}

fn pod(scene: &mut Scene, item: &Rc<Item>, [x, y, w, h, r]: [f64; 5]) {
    scene.item(item, [x, y, w, h, r], "capsule", |painter| {
        painter.pod(0.0, 0.0, w, h, item, PodStyle { short: w < 110.0, ..PodStyle::default() });
    });
}

fn chip(scene: &mut Scene, item: &Rc<Item>, (x, y): (f64, f64)) {
    scene.item(item, [x, y, 22.0, 14.0, 7.0], "capsule", |painter| {
        painter.chip(0.0, 0.0, item.state.mark)
    });
}
