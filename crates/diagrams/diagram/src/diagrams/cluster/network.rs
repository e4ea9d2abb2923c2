//! The network below the nodes: the line along which requests travel, the external clients and the
//! Services.

use std::rc::Rc;

use protocol::{EXTERNAL_CLIENT, Item, Kind, Model, StatusIcon};

use super::Dimensions;
use super::nodes::Nodes;
use super::system::{SystemCount, SystemFilter};
use crate::area::{Area, Point, count_fitting};
use crate::board::Board;
use crate::diagrams::fitting::{Slots, cut, priority, slots};
use crate::diagrams::overflow::{counted_by, hide};
use crate::diagrams::severity;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::Look;
use crate::style::{Ink, T12, T13, TextStyle};
use crate::text::width_of;

/// The minimum width of a Service in a narrow and in a wide pane, and its maximum width.
const SERVICE_W_NARROW: f64 = 88.0;
const SERVICE_W_MIN: f64 = 116.0;
const SERVICE_W_MAX: f64 = 230.0;
/// The width of the count of system Services, in a narrow and in a wide pane.
const SYSTEM_W_NARROW: f64 = 68.0;
const SYSTEM_W: f64 = 130.0;
/// The width of the external clients, in a narrow and in a wide pane.
const CLIENTS_W_NARROW: f64 = 76.0;
const CLIENTS_W: f64 = 170.0;
/// The width of the clients' icon with its margins. Their wire starts at its center.
const CLIENTS_ICON_W: f64 = 28.0;
const CLIENTS_RADIUS: f64 = 6.0;
/// Beyond this height of the diagram, each `EXTRA_ROW_H` allows another row of Services.
const ONE_ROW_H: f64 = 420.0;
const EXTRA_ROW_H: f64 = 140.0;
/// How far the load balancer's wire runs to the right of the nodes.
const LOAD_BALANCER_MARGIN: f64 = 7.0;
/// How far an uplink runs to the left of its node, if the nodes are stacked and if they aren't.
const UPLINK_MARGIN_STACKED: f64 = 10.0;
const UPLINK_MARGIN: f64 = 3.0;
/// How far above a node's bottom edge such an uplink enters it.
const UPLINK_ENTRY_H: f64 = 15.0;
const SERVICE_RADIUS: f64 = 8.0;
const GAP: f64 = 6.0;
/// From this many nodes on, requests between two nodes take no special route.
const ROUTES_MAX: usize = 13;
/// The padding of a Service's card, without and with its icon.
const TIGHT_PADDING: f64 = 6.0;
const PADDING: f64 = 8.0;
const CLIENTS_ICON: f64 = 24.0;

/// The plan of the network.
pub struct Network<'a> {
    board: &'a Board,
    dimensions: &'a Dimensions,
    clients: Option<&'a Rc<Item>>,
    /// The width of the external clients, including the gap after them.
    clients_w: f64,
    /// The Services that get a card if there is space.
    services: Slots<'a>,
    /// The count of the system Services.
    system: Option<SystemCount<'a>>,
    /// The width of that count, at the right end of the row.
    system_w: f64,
    /// The grid of Services.
    columns: usize,
    rows: usize,
}

/// The route from the network's line up to one node.
struct Uplink<'a> {
    node: &'a Item,
    points: Vec<Point>,
    is_drawn: bool,
}

impl<'a> Network<'a> {
    /// Plans one row of Services, or more if the diagram's area has height to spare.
    pub fn plan(
        board: &'a Board,
        filter: SystemFilter<'a>,
        area: Area,
        dimensions: &'a Dimensions,
    ) -> Network<'a> {
        let clients = board.item(EXTERNAL_CLIENT);
        let clients_w = match clients {
            None => 0.0,
            Some(_) if area.is_narrow() => CLIENTS_W_NARROW,
            Some(_) => CLIENTS_W,
        };

        let service_w = if area.is_narrow() { SERVICE_W_NARROW } else { SERVICE_W_MIN };
        let mut services = slots(board, None, &[Kind::Service]);
        let system = filter.count(&mut services, None);
        let system_w = match system {
            None => 0.0,
            Some(_) if area.is_narrow() => SYSTEM_W_NARROW,
            Some(_) => SYSTEM_W,
        };

        let count = services.len().max(1);
        let columns =
            count_fitting(area.w - clients_w - system_w, service_w, GAP).max(2).min(count);
        let rows_max = 1 + ((area.h - ONE_ROW_H) / EXTRA_ROW_H) as usize;
        let rows = count.div_ceil(columns).min(rows_max);
        Network { board, dimensions, clients, clients_w, services, system, system_w, columns, rows }
    }

    /// Returns the total height below the nodes.
    pub fn height(&self) -> f64 {
        let Dimensions { drop_h, service_h, .. } = self.dimensions;
        2.0 * drop_h + self.rows as f64 * (service_h + GAP) - GAP
    }

    /// Draws the network. `load_balancer` is where a wire from the cloud provider starts.
    pub fn draw(
        &self,
        scene: &mut Scene,
        nodes: &Nodes<'_>,
        load_balancer: Option<Point>,
        area: Area,
    ) {
        let y = area.y + self.dimensions.drop_h;
        let uplinks = uplinks(nodes, area, y);
        let (clients, services) =
            area.below(y + self.dimensions.drop_h).split_left(self.clients_w, 0.0);
        let (count, mut services) = services.split_right(self.system_w, GAP);

        if let Some(system) = &self.system {
            let (count, _) = count.split_right(system.width(count.w).min(count.w), 0.0);
            system.draw(scene, Area { h: self.dimensions.service_h, ..count });
        }

        // The cards are centered below the nodes, as far as their neighbors allow.
        let centered = area.inset(self.clients_w.max(self.system_w + GAP));
        if self.columns as f64 * (SERVICE_W_MAX + GAP) <= centered.w {
            services = Area { x: centered.x, w: centered.w, ..services };
        }

        // The x of each wire that meets the line, which spans them all.
        let mut joints = Vec::new();
        let has_neighbors =
            uplinks.len() > 1 || self.clients.is_some() || !self.services.is_empty();
        for uplink in &uplinks {
            if uplink.is_drawn && has_neighbors {
                scene.painter().line(&uplink.points, "wire flush");
                joints.push(uplink.points[0].0);
            }
        }

        if uplinks.len() < ROUTES_MAX {
            route_between_nodes(scene, &uplinks);
        }

        if let Some(item) = self.clients {
            let area = Area { w: clients.w - GAP, h: self.dimensions.service_h, ..clients };
            draw_clients(scene, item, area);
            joints.push(connect(scene, item, (area.x + CLIENTS_ICON_W / 2.0, area.y), y, &uplinks));
        }
        joints.extend(self.draw_services(scene, services, y, &uplinks));

        let left = joints.iter().copied().fold(area.right(), f64::min);
        let right = joints.iter().copied().fold(left, f64::max);
        let mut line = vec![(left, y), (right, y)];
        if let Some((x, from_y)) = load_balancer {
            // The wire passes the nodes in the margin.
            let aside = area.right() + LOAD_BALANCER_MARGIN;
            line.extend([(aside, y), (aside, from_y), (x, from_y)]);
        }
        scene.painter().wire(&line, Look::Normal);
    }

    /// Draws the Services below the line, because a Service belongs to no node. Returns the x of
    /// each of their wires.
    fn draw_services(
        &self,
        scene: &mut Scene,
        area: Area,
        line_y: f64,
        uplinks: &[Uplink<'_>],
    ) -> Vec<f64> {
        let positions = self.columns * self.rows;
        let mut services = self.services.clone();
        let mut more = counted_by(self.board, "omitted/services", "Service", "");

        // The button that counts hidden Services takes the last position.
        let is_crowded = more.hidden > 0 || services.iter().flatten().count() > positions;
        let hidden = cut(&mut services, positions - usize::from(is_crowded), &priority);
        let last = services.iter().flatten().next_back();
        for service in hidden {
            hide(&mut more, service);
            if let Some(last) = last {
                scene.stand_in(&service.key, &last.key);
            }
        }

        let grid = area.centered(self.columns as f64 * (SERVICE_W_MAX + GAP) - GAP, area.h);
        let rows = grid.rows(&vec![1.0; self.rows], GAP).into_iter();
        let cards: Vec<Area> =
            rows.flat_map(|row| row.columns(&vec![1.0; self.columns], GAP)).collect();

        let mut joints = Vec::new();
        for (service, card) in services.iter().zip(&cards) {
            let Some(service) = service else { continue };
            // The wire of a Service in a later row is that of its column.
            joints.push(connect(scene, service, (card.center_x(), grid.y), line_y, uplinks));

            let class = if priority(service) == 0 { "service dimmed" } else { "service" };
            let bounds = [card.x, card.y, card.w, card.h, SERVICE_RADIUS];
            scene.item(service, bounds, class, |painter| {
                draw_service(painter, service, card.local())
            });
        }

        let button = cards[positions - 1];
        scene.more([button.x, button.y, button.w, button.h], more);
        joints
    }
}

/// Returns the routes to all nodes, from the line at `y`.
fn uplinks<'a>(nodes: &Nodes<'a>, area: Area, y: f64) -> Vec<Uplink<'a>> {
    let last_bottom = nodes.boxes.iter().map(|(_, tile)| tile.bottom()).fold(0.0, f64::max);

    let uplink = |&(node, tile): &(&'a Item, Area)| {
        let is_in_last_row = tile.bottom() >= last_bottom && !nodes.is_stacked;
        let points = if is_in_last_row {
            // The buttons that count hidden nodes may be in between.
            vec![(tile.center_x(), y), (tile.center_x(), area.y)]
        } else {
            let margin = if nodes.is_stacked { UPLINK_MARGIN_STACKED } else { UPLINK_MARGIN };
            let x = tile.x - margin;
            let entry_y = tile.bottom() - UPLINK_ENTRY_H;
            vec![(x, y), (x, entry_y), (tile.x, entry_y)]
        };
        Uplink { node, points, is_drawn: is_in_last_row || nodes.is_stacked }
    };
    nodes.boxes.iter().map(uplink).collect()
}

/// Registers a route for each pair of nodes: down one uplink, along the line, and up the other.
fn route_between_nodes(scene: &mut Scene, uplinks: &[Uplink<'_>]) {
    for (index, from) in uplinks.iter().enumerate() {
        for to in &uplinks[index + 1..] {
            let points: Vec<Point> = from.points.iter().rev().chain(&to.points).copied().collect();
            scene.route_only(&from.node.key, &to.node.key, &points);
        }
    }
}

/// Draws a wire from an item up to the line, and registers its routes to the nodes. Returns its x.
fn connect(
    scene: &mut Scene,
    item: &Item,
    from: Point,
    line_y: f64,
    uplinks: &[Uplink<'_>],
) -> f64 {
    let wire = [from, (from.0, line_y)];
    scene.painter().line(&wire, "wire flush");
    for uplink in uplinks {
        scene.route_only(&item.key, &uplink.node.key, &[&wire, uplink.points.as_slice()].concat());
    }
    from.0
}

/// Draws the external clients, with their request rate if that fits.
fn draw_clients(scene: &mut Scene, item: &Rc<Item>, area: Area) {
    let style = match item.state.mark {
        StatusIcon::Failed => T12.bold().ink(Ink::Failed),
        StatusIcon::Ready => T12.bold().ink(Ink::Ready),
        _ => T12.quiet(),
    };

    scene.item(item, [area.x, area.y, area.w, area.h, CLIENTS_RADIUS], "client", |painter| {
        let area = area.local();
        let (icon, text) = area.split_left(CLIENTS_ICON_W, 2.0);
        let y = area.center_y();
        painter.rounded(area, CLIENTS_RADIUS, "hit");
        painter.icon((icon.center_x(), y), CLIENTS_ICON, "k-client");

        let has_rate = painter.label_if_fits((text.x, y + 7.5), text.w, &item.state.word, style);
        if has_rate {
            painter.label((text.x, y - 7.0), text.w, &item.label, T13.bold());
        } else {
            painter.label((text.x, y), text.w, &item.label, style);
        }
    });
}

/// Draws a Service's name, and its problem or else its address.
fn draw_service(painter: &mut Painter, service: &Item, card: Area) {
    const ICON: f64 = 16.0;
    const DETAIL_GAP: f64 = 8.0;
    const NAME: TextStyle = T13.bold();

    let has_problem = severity(service) > 0;
    painter.raised(card, SERVICE_RADIUS, if has_problem { Look::Failed } else { Look::Normal });

    let y = card.center_y();
    let name_w = width_of(&service.label, NAME);
    let (icon, mut text) = card.inset(PADDING).split_left(ICON, 6.0);
    let problem = &service.state.word;
    let is_two_lines = has_problem && name_w + DETAIL_GAP + width_of(problem, T12) > text.w;

    // The icon gives way to a long name or a second line.
    if width_of(&service.label, T12.bold()) <= text.w && !is_two_lines {
        painter.icon((icon.center_x(), y), ICON, "k-service");
    } else {
        text = card.inset(TIGHT_PADDING);
    }

    if is_two_lines {
        painter.name((text.x, y - 6.5), text.w, &service.label, T12.bold());
        return painter.label((text.x, y + 6.0), text.w, problem, T12.ink(Ink::Failed));
    }

    let name_style = if name_w <= text.w { NAME } else { T12.bold() };
    painter.name((text.x, y), text.w, &service.label, name_style);

    let (detail, style) = match &service.model {
        Model::ClusterService(model) if !has_problem => (&model.address, T12.quiet().right()),
        _ => (problem, T12.ink(Ink::Failed).right()),
    };
    painter.label_if_fits((text.right(), y), text.w - name_w - DETAIL_GAP, detail, style);
}
