//! kube-proxy: the iptables rules that one connection passed.
//!
//! Above, kube-proxy turns a Service and its EndpointSlice into rules. Below, a packet follows them.

mod backends;
mod plan;
mod rules;
mod writer;

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::kube_proxy::{Kernel, Part};
use protocol::{HandleKind, Item, Kind, Model, StatusIcon, View};

use super::Frame;
use super::requests::draw_pod;
use crate::area::Area;
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::shapes::{Look, PillStyle, REGION_RADIUS, small_button_width};
use crate::style::T12;
use crate::text::width_of;
use plan::Plan;
use rules::Rules;

/// Lays out the diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let frame = Frame::new(&mut scene, View::KubeProxy, board, plan::at_least(size));
    let kernel = parts(board).find_map(|(item, part)| match part {
        Part::Kernel(kernel) => Some((item, &**kernel)),
        _ => None,
    });
    let Some((item, kernel)) = kernel else { return frame.finish(scene) };

    let plan = Plan::new(frame.body, kernel.is_client_local);
    for tray in &plan.trays {
        scene.painter().rounded(*tray, REGION_RADIUS, "fill-tray");
    }
    draw_node_name(&mut scene, board, &kernel.node, plan.node_name);
    let slots = backends::draw_trays(&mut scene, board, kernel, &plan);
    frame.beam(&mut scene, plan.proxy);
    writer::draw(&mut scene, board, &frame, &plan);

    let rules = Rules::new(board, kernel, &plan);
    rules.draw(&mut scene, item, &slots);
    backends::draw(&mut scene, board, kernel, &slots);
    draw_client(&mut scene, board, kernel, &plan, rules.packet);
    frame.finish(scene)
}

/// Returns the items that have one of the diagram's models.
fn parts(board: &Board) -> impl Iterator<Item = (&Rc<Item>, &Part)> {
    board.items().filter_map(|item| match &item.model {
        Model::KubeProxy(part) => Some((item, &**part)),
        _ => None,
    })
}

/// Draws a node's name at the left of an area.
fn draw_node_name(scene: &mut Scene, board: &Board, key: &str, area: Area) {
    let Some(node) = board.item(key) else { return };
    let area = Area { w: area.w.min(width_of(&node.label, T12.bold()) + 8.0), ..area };
    scene.object(node, area, 6.0, &mut |painter, area| {
        painter.rounded(area, 6.0, "hit");
        painter.name((4.0, area.center_y()), area.w - 4.0, &node.label, T12.bold().quiet());
    });
}

/// Draws the client, Send, and the arrow to the packet.
fn draw_client(scene: &mut Scene, board: &Board, kernel: &Kernel, plan: &Plan, packet: Area) {
    let Some(client) = board.item(&kernel.client) else { return };
    let pill = if plan.is_stacked {
        plan.client
    } else {
        Area { y: packet.center_y() - plan.client.h / 2.0, ..plan.client }
    };

    if client.kind == Kind::Pod {
        draw_pod(scene, client, &client.label, pill, PillStyle::default());
    } else {
        let look = if client.state.mark == StatusIcon::Off { Look::Absent } else { Look::Normal };
        scene.object(client, pill, 9.0, &mut |painter, area| {
            painter.raised(area, 9.0, look);
            painter.wrapped_label(area.inset(4.0), &client.label, T12.bold());
        });
    }

    let wire = if plan.is_stacked {
        [(pill.center_x(), pill.bottom()), (pill.center_x(), packet.y)]
    } else {
        [(pill.right(), pill.center_y()), (packet.x, pill.center_y())]
    };
    Rules::draw_wire(scene.painter(), &wire, kernel.packet.as_ref().map(|_| rules::STEP_PACKET));

    let Some(send) = client.handle(HandleKind::Send) else { return };
    let label = t!("drawing-request-send");
    let (w, h) = (small_button_width(label, 26.0), 26.0);
    let button = if plan.is_stacked {
        Area { x: pill.right() + 6.0, y: pill.center_y() - h / 2.0, w, h }
    } else {
        Area { x: pill.center_x() - w / 2.0, y: pill.y - h - 30.0, w, h }
    };
    scene.painter().small_button(button, label, Some(send));
    if !plan.is_stacked {
        let x = pill.center_x();
        scene.painter().pointed(
            &[(x, button.bottom() + 5.0), (x, pill.y - 2.0)],
            7.0,
            "looks-up is-active",
        );
    }
}
