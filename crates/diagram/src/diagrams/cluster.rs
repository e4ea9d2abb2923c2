//! The layout of the cluster diagram. From top to bottom: the control plane components, the API
//! server, the nodes with their Pods, and the network with external clients and Services.

mod network;
mod nodes;
mod plane;

use protocol::{Item, Kind, StatusIcon};

use super::{MARGIN, TOP};
use crate::board::Board;
use crate::scene::{Scene, Size};

const GAP: f64 = 12.0;
/// Below this width, names are abbreviated and Pods use fewer columns.
const NARROW: f64 = 700.0;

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
        let (margin, gap, part_h, lane, api_h) = (12.0, 8.0, 32.0, 22.0, 28.0);
        Dimensions { narrow, margin, gap, part_h, lane, api_h, fall: 18.0, foot: 6.0 }
    } else {
        let (margin, gap, part_h, lane, api_h) = (MARGIN, GAP, 52.0, 32.0, 36.0);
        Dimensions { narrow, margin, gap, part_h, lane, api_h, fall: 20.0, foot: 8.0 }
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
    let services = network::Services::of(board, &form, Size { w, ..size });
    let limit = size.h - services.height() - form.foot;
    let bottom = nodes::nodes(&mut scene, board, &form, &api, [w, nodes_y, limit]);
    scene.h = network::network(&mut scene, board, &form, services, (w, bottom.max(limit)));
    scene
}

fn runs(item: &Item) -> bool {
    item.state.mark != StatusIcon::Off
}
