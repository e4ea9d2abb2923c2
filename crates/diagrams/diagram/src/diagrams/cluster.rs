//! The layout of the cluster diagram. From top to bottom: the control plane between kubectl and the
//! cloud provider, the nodes with their Pods, and the network with external clients and Services.

mod component;
mod network;
mod nodes;
mod outside;
mod plane;
mod system;

use protocol::{Item, Kind, StatusIcon};

use crate::area::Area;
use crate::board::Board;
use crate::scene::{Scene, Size};
use network::Network;
use system::SystemFilter;

const BOTTOM_MARGIN: f64 = 4.0;

/// The heights of everything but the nodes, which get the rest.
struct Dimensions {
    /// The height of the diagram from which these apply.
    from_h: f64,
    /// Whether the control plane's title is above its components instead of beside them.
    has_title_above: bool,
    /// The padding inside the control plane, and the gap between its components.
    padding: f64,
    component_h: f64,
    /// The length of the wires between the components and the API server.
    wire_h: f64,
    api_server_h: f64,
    /// The gap between the control plane and the nodes.
    gap_h: f64,
    /// The distance from the nodes to the network's line, and from there to the Services.
    drop_h: f64,
    service_h: f64,
}

/// The dimensions, largest first.
const DIMENSIONS: [Dimensions; 3] = [
    Dimensions {
        from_h: 420.0,
        has_title_above: true,
        padding: 10.0,
        component_h: 50.0,
        wire_h: 18.0,
        api_server_h: 44.0,
        gap_h: 14.0,
        drop_h: 7.0,
        service_h: 28.0,
    },
    Dimensions {
        from_h: 330.0,
        has_title_above: false,
        padding: 7.0,
        component_h: 38.0,
        wire_h: 16.0,
        api_server_h: 40.0,
        gap_h: 8.0,
        drop_h: 7.0,
        service_h: 28.0,
    },
    Dimensions {
        from_h: 0.0,
        has_title_above: false,
        padding: 5.0,
        component_h: 32.0,
        wire_h: 14.0,
        api_server_h: 28.0,
        gap_h: 6.0,
        drop_h: 5.0,
        service_h: 28.0,
    },
];

/// Lays out the cluster diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(api_server) = board.root(Kind::ApiServer).map(|slot| &slot.item) else { return scene };

    // The summary has no footer here, so that a problem doesn't resize the whole cluster.
    let area = Area::inside_margins(size);
    let [.., lowest] = &DIMENSIONS;
    let fitting = DIMENSIONS.iter().find(|sizes| sizes.from_h <= area.h && !area.is_narrow());
    let dimensions = fitting.unwrap_or(lowest);

    let plane = plane::draw(&mut scene, board, api_server, area, dimensions);
    let system = SystemFilter::of(board);
    let network = Network::plan(board, system, area, dimensions);
    let below_plane = area.below(plane.area.bottom() + dimensions.gap_h);
    let (_, nodes_area) = below_plane.split_bottom(network.height(), 0.0);

    let nodes = nodes::draw(&mut scene, board, system, &plane, nodes_area);
    let network_area = Area { y: nodes.bottom, h: network.height(), ..area };
    network.draw(&mut scene, &nodes, plane.load_balancer, network_area);

    scene.h = network_area.bottom() + BOTTOM_MARGIN;
    super::area::stand_in_for_hidden(&mut scene, board);
    scene
}

fn runs(item: &Item) -> bool {
    item.state.mark != StatusIcon::Off
}

/// Returns whether no network partition separates an item from the API server.
fn is_connected(item: &Item, api_server: &Item) -> bool {
    item.edges.iter().find(|edge| edge.to == api_server.key).is_none_or(|edge| edge.live)
}

/// Returns the classes of a wire, which is dashed while it carries nothing.
fn wire_class(is_live: bool) -> &'static str {
    if is_live { "wire flush" } else { "wire is-absent" }
}
