//! The cloud controller manager, between the API server and the provider.
//!
//! The three stand side by side with a row for each controller. On a phone they are stacked.

mod cluster;
mod messages;
mod provider;

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::cloud::Part;
use protocol::{Item, Kind, Model, View};

use super::Frame;
use super::managers::{TITLE_H, draw_api_server, tall_enough};
use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::of_kind;
use crate::scene::{LinkTarget, Scene, Size};
use crate::style::{Ink, T14, T15};
use crate::text::width_of;

const PADDING: f64 = 8.0;
/// The shares of the length: the API server, a gap, the component, a gap, and the provider.
const ROOMY_WIDTHS: [f64; 5] = [24.0, 8.0, 20.0, 8.0, 40.0];
const WIDTHS: [f64; 5] = [27.5, 8.6, 21.2, 8.6, 34.1];
const STACKED_HEIGHTS: [f64; 5] = [128.0, 30.0, 92.0, 30.0, 200.0];
/// The shares of the height for the service, node and route controllers.
const ROW_HEIGHTS: [f64; 3] = [52.0, 26.0, 22.0];

const ROW_GAP_SHARE: f64 = 0.05;
const ROW_GAP_MAX: f64 = 16.0;
const ROOMY_PADDING: f64 = 20.0;
const TIGHT_PADDING: f64 = 5.0;

/// The steps of the motion, apart from the messages. Message `n` has step `2 * (n - 1)`.
mod step {
    pub const CONTROLLER: usize = 1;
    pub const BALANCER: usize = 3;
}

/// A place for each of the three controllers, or for their objects.
#[derive(Clone, Copy)]
struct Rows {
    service: Area,
    node: Area,
    route: Area,
}

/// The places of the diagram's parts.
struct Plan {
    api_server: Area,
    component: Area,
    provider: Area,
    objects: Rows,
    controllers: Rows,
    balancer: Area,
    /// The space between the load balancer and the route table.
    machines: Area,
    route_table: Area,
    is_stacked: bool,
}

/// Lays out the diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let frame = Frame::new(&mut scene, View::Cloud, board, tall_enough(board, size));
    let Some(provider) = of_kind(board, Kind::Provider).next() else {
        draw_without_provider(&mut scene, board, frame.body);
        return frame.finish(scene);
    };

    let has_routes = parts(board).any(|(_, part)| *part == Part::RouteTable);
    let mut plan =
        if frame.is_narrow() { Plan::stacked(frame.body) } else { Plan::wide(frame.body) };
    if !has_routes {
        plan.machines.h = plan.route_table.bottom() - plan.machines.y;
    }

    if !plan.is_stacked {
        frame.beam(&mut scene, plan.component);
    }
    draw_api_server(&mut scene, board, plan.api_server);
    cluster::draw_objects(&mut scene, board, plan.objects);
    cluster::draw_component(&mut scene, board, &plan, &frame);
    provider::draw(&mut scene, board, provider, &plan);
    messages::draw(&mut scene, board, &plan, provider, frame.is_running);
    frame.finish(scene)
}

fn parts(board: &Board) -> impl Iterator<Item = (&Rc<Item>, &Part)> {
    board.items().filter_map(|item| match &item.model {
        Model::Cloud(part) => Some((item, &**part)),
        _ => None,
    })
}

impl Plan {
    fn wide(body: Area) -> Plan {
        /// The load balancer's share of its row. The rest is for the wires to the VMs.
        const BALANCER_SHARE: f64 = 0.74;
        const ROUTE_TABLE_H: f64 = 26.0;

        let is_roomy = body.is_wide();
        let weights = if is_roomy { ROOMY_WIDTHS } else { WIDTHS };
        let columns = body.columns(&weights, 0.0);
        let api_server = columns[0];
        let component = columns[2];
        let provider = columns[4];

        let inner = body.below(body.y + TITLE_H).padded(0.0, PADDING);
        let rows = inner.rows(&ROW_HEIGHTS, (inner.h * ROW_GAP_SHARE).min(ROW_GAP_MAX));
        let rows_in = |column: Area, padding: f64| {
            let [service, node, route] =
                [0, 1, 2].map(|row| Area { x: column.x, w: column.w, ..rows[row] }.inset(padding));
            Rows { service, node, route }
        };

        let resources = rows_in(provider, if is_roomy { ROOMY_PADDING } else { PADDING });
        let balancer = Area { h: resources.service.h * BALANCER_SHARE, ..resources.service };
        let route_table = resources.route.centered(resources.route.w, ROUTE_TABLE_H);
        Plan {
            api_server,
            component,
            provider,
            objects: rows_in(api_server, PADDING),
            controllers: rows_in(component, if is_roomy { PADDING } else { TIGHT_PADDING }),
            balancer,
            machines: between(balancer, route_table),
            route_table,
            is_stacked: false,
        }
    }

    fn stacked(body: Area) -> Plan {
        const GAP: f64 = 6.0;
        const SERVICE_SHARE: f64 = 0.58;
        const BALANCER_H: f64 = 56.0;
        const ROUTE_TABLE_H: f64 = 22.0;

        let rows = body.rows(&STACKED_HEIGHTS, 0.0);
        let api_server = rows[0];
        let component = rows[2];
        let provider = rows[4];

        let rows_in = |area: Area| {
            let (service, rest) = area.split_left(area.w * SERVICE_SHARE, GAP);
            let (node, route) = rest.split_top(rest.h / 2.0 - GAP / 2.0, GAP);
            Rows { service, node, route }
        };

        let resources = provider.below(provider.y + TITLE_H).padded(PADDING, PADDING);
        let (balancer, rest) = resources.split_top(BALANCER_H, 0.0);
        let (route_table, _) = rest.split_bottom(ROUTE_TABLE_H, 0.0);
        Plan {
            api_server,
            component,
            provider,
            objects: rows_in(api_server.below(api_server.y + TITLE_H).padded(GAP, GAP)),
            controllers: rows_in(component.padded(GAP, GAP)),
            balancer,
            machines: between(balancer, route_table),
            route_table,
            is_stacked: true,
        }
    }
}

/// Returns the area between the load balancer and the route table, less the table's arrows.
fn between(balancer: Area, route_table: Area) -> Area {
    const MACHINES_SHARE: f64 = 0.88;

    let y = balancer.bottom();
    Area { y, h: (route_table.y - y) * MACHINES_SHARE, ..balancer }
}

fn draw_without_provider(scene: &mut Scene, board: &Board, area: Area) {
    const CONTENT_W: f64 = 420.0;
    const CONTENT_H: f64 = 170.0;
    const ICON: f64 = 60.0;
    const BUTTON_H: f64 = 36.0;
    const BUTTON_FRAME_W: f64 = 28.0;
    const BUTTON_GAP: f64 = 10.0;
    const BUTTON_RADIUS: f64 = 8.0;
    const RADIUS: f64 = 24.0;

    let Some((item, _)) = parts(board).next() else { return };
    let content = area.inset(ROOMY_PADDING).centered(CONTENT_W, CONTENT_H);
    let (button, rest) = content.split_bottom(BUTTON_H, BUTTON_GAP);

    scene.object(item, area, RADIUS, &mut |painter, local| {
        painter.rounded(local, RADIUS, "provider-region");
        let (icon, text) = rest.moved(-area.x, -area.y).split_top(ICON, 0.0);
        painter.icon(icon.center(), icon.h, "k-cloud");
        painter.paragraph(text, t!("provider-missing"), T15);
    });

    let label = t!("provider-new-cluster");
    let button = button.centered(width_of(label, T14.bold()) + BUTTON_FRAME_W, button.h);
    scene.painter().rounded(button, BUTTON_RADIUS, "control solid");
    let center = button.center();
    scene.painter().label(center, button.w, label, T14.bold().centered().ink(Ink::OnAccent));
    scene.lead(button, label, LinkTarget::NewCluster);
}
