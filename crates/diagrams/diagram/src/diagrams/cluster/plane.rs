//! The control plane in the cluster diagram: a region with the name of its node, a row of
//! components, and below them the API server with the unscheduled Pods.

use std::rc::Rc;

use i18n::t;
use protocol::model::cluster::CONTROL_PLANE;
use protocol::{Item, Kind};

use super::component::{self, Naming};
use super::{Dimensions, is_connected, outside, runs};
use crate::area::{Area, Point};
use crate::board::Board;
use crate::diagrams::area::children;
use crate::diagrams::fitting::slots;
use crate::diagrams::node;
use crate::diagrams::overflow::counted_by;
use crate::diagrams::pods::PodGrid;
use crate::painter::{Painter, n};
use crate::scene::Scene;
use crate::shapes::{Look, PillStyle};
use crate::style::{Ink, T12, T13};
use crate::text::width_of;

/// The key that write pulses target, regardless of the number of etcd members.
pub const ETCD: &str = "part/etcd";
/// The components from left to right. The last is next to the cloud provider.
const ORDER: [Kind; 4] =
    [Kind::ControllerManager, Kind::Scheduler, Kind::Etcd, Kind::CloudControllerManager];
/// The least width of the unscheduled Pods, for which the API server gives up its caption.
const QUEUE_W_MIN: f64 = 150.0;
/// The width of the region's title beside the components, and its height above them.
const TITLE_W: f64 = 122.0;
const TITLE_H: f64 = 20.0;
const TITLE_GAP: f64 = 4.0;
const TITLE_RADIUS: f64 = 6.0;
/// The gap between the API server's caption and the unscheduled Pods.
const QUEUE_GAP: f64 = 10.0;
/// The space for kubectl's wire in a narrow pane, and the gap between components there.
const KUBECTL_WIRE_W: f64 = 12.0;
const NARROW_GAP: f64 = 4.0;
const TITLE_ICON_MAX: f64 = 22.0;
/// The space beside the icons in the title.
const ICON_MARGIN: f64 = 4.0;
/// How far a caption and the name below it are from the middle of the title.
const CAPTION_RISE: f64 = 8.0;
const NAME_DROP: f64 = 7.0;
/// The space around the unscheduled Pods, which is less up to the height that follows.
const QUEUE_PADDING: f64 = 4.0;
const LOW_QUEUE_H: f64 = 40.0;

const TITLE_MARGIN: f64 = 5.0;
const ICON_GAP: f64 = 5.0;
const CAPTION_GAP: f64 = 8.0;
const CROSS_RADIUS: f64 = 4.5;

/// The drawn control plane.
pub struct Plane<'a> {
    /// The region around the components.
    pub area: Area,
    pub api_server: &'a Item,
    pub api_server_area: Area,
    /// Where the wire from a working load balancer starts.
    pub load_balancer: Option<Point>,
}

/// Draws the control plane, kubectl and the cloud provider across the top of an area.
pub fn draw<'a>(
    scene: &mut Scene,
    board: &Board,
    api_server: &'a Rc<Item>,
    area: Area,
    dimensions: &Dimensions,
) -> Plane<'a> {
    let Dimensions { padding, component_h, wire_h, api_server_h, .. } = *dimensions;
    let has_title_above = dimensions.has_title_above || area.is_narrow();
    // The title is in place of most of the top padding.
    let top_h = if has_title_above { TITLE_H + TITLE_MARGIN } else { padding };
    let height = top_h + component_h + wire_h + api_server_h + padding;
    let places = outside::Places::around(board, area, height);

    let nodes: Vec<&Rc<Item>> = children(board, Some(CONTROL_PLANE), Kind::Node).collect();
    let look = nodes.iter().map(|node| node::look(node)).find(|look| *look != Look::Normal);
    scene.painter().region(places.plane, look.unwrap_or_default());

    let (_, inner) = places.plane.inset(padding).split_bottom(padding, 0.0);
    let (bar, above) = inner.split_bottom(api_server_h, wire_h);
    let caption_end = component::draw_api_server(scene, api_server, bar, bar.w - QUEUE_W_MIN);
    if let Some(queue) = board.root(Kind::Waiting) {
        draw_queue(scene, board, &queue.item, bar.split_left(caption_end, QUEUE_GAP).1);
    }

    // In a narrow pane, kubectl's wire passes on the left.
    let (_, above) = above.split_left(if area.is_narrow() { KUBECTL_WIRE_W } else { 0.0 }, 0.0);
    let (row, top) = above.split_bottom(component_h, 0.0);
    let (title, row) = if has_title_above {
        (top.centered(top.w, TITLE_H), row)
    } else if nodes.is_empty() && row.is_compact() {
        // A managed control plane has no node to name, so its title may give way.
        row.split_left(0.0, 0.0)
    } else {
        row.split_left(TITLE_W, TITLE_GAP)
    };
    draw_title(scene, board, &nodes, title);
    draw_components(scene, board, api_server, row, dimensions);

    outside::draw_kubectl(scene, board, api_server, &places, bar, wire_h);
    let load_balancer = outside::draw_provider(scene, board, &places);
    Plane { area: places.plane, api_server, api_server_area: bar, load_balancer }
}

/// Draws the control plane's node by its name, or several nodes as icons.
fn draw_title(scene: &mut Scene, board: &Board, nodes: &[&Rc<Item>], area: Area) {
    const ICON: f64 = 16.0;
    /// The width of a name with its caption beside it.
    const CAPTIONED_W: f64 = 280.0;

    if let ([only], 1) = (nodes, board.capacity(Some(CONTROL_PLANE), Kind::Node)) {
        let status = node::problem(only);
        let caption = status.unwrap_or(("Node", Ink::Quiet));
        let area = Area { w: area.w.min(CAPTIONED_W), ..area };
        return scene.item(
            only,
            [area.x, area.y, area.w, area.h, TITLE_RADIUS],
            "node",
            |painter| {
                draw_caption(painter, area.local(), &only.label, caption, node::glyph(only));
            },
        );
    }
    if area.w <= 0.0 {
        return;
    }
    let Some(plane) = board.item(CONTROL_PLANE) else { return };

    let is_managed = nodes.is_empty() && board.root(Kind::Provider).is_some();
    let caption = if is_managed { t!("plane-managed") } else { "" };
    let (name, icons) = if nodes.is_empty() {
        (Area { w: area.w.min(CAPTIONED_W), ..area }, Area::default())
    } else if area.h > TITLE_H {
        area.split_top(area.h / 2.0, 0.0)
    } else {
        area.split_left(TITLE_W, TITLE_GAP)
    };
    scene.item(plane, [name.x, name.y, name.w, name.h, TITLE_RADIUS], "node", |painter| {
        draw_caption(painter, name.local(), &plane.label, (caption, Ink::Quiet), "k-part".into());
    });

    let pitch = (icons.w / nodes.len() as f64).min(ICON + 6.0);
    for (index, node) in nodes.iter().enumerate() {
        let (x, y) = (icons.x + ICON_MARGIN + index as f64 * pitch, icons.center_y() - ICON / 2.0);
        let size = ICON.min(pitch - ICON_MARGIN);
        scene.item(node, [x, y, size, size, ICON_MARGIN], "node", |painter| {
            painter.rect(0.0, 0.0, size, size, ICON_MARGIN, "hit");
            painter.glyph(node::glyph(node), 0.0, 0.0, size);
        });
    }
}

/// Draws an icon and a name, with a caption and its color above the name or else beside it.
fn draw_caption(
    painter: &mut Painter,
    area: Area,
    name: &str,
    (caption, color): (&str, Ink),
    glyph: String,
) {
    let size = (area.h - ICON_MARGIN).min(TITLE_ICON_MAX);
    let (icon, text) = area.split_left(size + ICON_MARGIN, ICON_GAP);
    let y = area.center_y();
    painter.rounded(area, TITLE_RADIUS, "hit");
    painter.glyph(glyph, icon.right() - size, y - size / 2.0, size);

    let style = T12.ink(color);
    if area.h > TITLE_H + 6.0 && !caption.is_empty() {
        let has_caption = painter.label_if_fits((text.x, y - CAPTION_RISE), text.w, caption, style);
        let name_y = if has_caption { y + NAME_DROP } else { y };
        return painter.name((text.x, name_y), text.w, name, T13.bold());
    }

    let (_, beside) = text.split_left(width_of(name, T13.bold()), CAPTION_GAP);
    painter.name((text.x, y), text.w, name, T13.bold());
    painter.label_if_fits((beside.x, y), beside.w, caption, style);
}

/// Draws the components in a row, each with a wire down to the API server.
fn draw_components(
    scene: &mut Scene,
    board: &Board,
    api_server: &Item,
    row: Area,
    dimensions: &Dimensions,
) {
    let components: Vec<&Rc<Item>> =
        ORDER.iter().flat_map(|kind| children(board, None, *kind)).collect();
    let gap = if row.is_narrow() { NARROW_GAP } else { dimensions.padding };

    let widths = |naming| components.iter().map(move |item| component::width(item, naming));
    let spare_w = |naming| row.w + gap - widths(naming).map(|w| w + gap).sum::<f64>();
    let naming = if spare_w(Naming::Full) >= 0.0 { Naming::Full } else { Naming::Short };

    // The boxes are alike if there is space for that, and otherwise they grow alike.
    let count = components.len() as f64;
    let are_alike = widths(naming).all(|w| w + gap <= (row.w + gap) / count);
    let extra_w = (spare_w(naming) / count).max(0.0);
    let weights: Vec<f64> =
        widths(naming).map(|w| if are_alike { 1.0 } else { w + extra_w }).collect();

    for (item, area) in components.iter().zip(row.columns(&weights, gap)) {
        draw_wire(scene, item, api_server, area, dimensions.wire_h);
        component::draw(scene, item, area, naming);
    }

    // Writes go to the leader.
    let members = || children(board, None, Kind::Etcd);
    let leader = members().find(|member| component::is_leader(member)).or(members().next());
    if let Some(leader) = leader.filter(|leader| leader.key != ETCD) {
        scene.stand_in(ETCD, &leader.key);
    }
}

/// Draws the wire from a component to the API server, or a pulled plug if either is stopped.
fn draw_wire(scene: &mut Scene, item: &Item, api_server: &Item, area: Area, length: f64) {
    let x = area.center_x();
    let top = area.bottom();
    let points = [(x, top), (x, top + length)];
    scene.route_only(&item.key, &api_server.key, &points);

    let painter = scene.painter();
    if !runs(item) || !runs(api_server) {
        draw_plug(painter, x, top, top + length);
    } else if is_connected(item, api_server) {
        painter.down(x, top, top + length, "wire flush");
    } else {
        painter.cross(x, top + length / 2.0, CROSS_RADIUS);
    }
}

/// Draws a plug that hangs from `top`, pulled out of its socket at `socket`.
fn draw_plug(painter: &mut Painter, x: f64, top: f64, socket: f64) {
    /// The height of the plug with its pins and the socket.
    const PARTS_H: f64 = 14.0;
    /// The share of the remaining height that the cord takes.
    const CORD_SHARE: f64 = 0.6;

    let y = top + (socket - top - PARTS_H) * CORD_SHARE + 1.0;
    let plug = format!("M{} {}h14v4h-14zm3.5 4v3m7 -3v3", n(x - 7.0), n(y));
    let outlet = format!("M{} {}h18", n(x - 9.0), n(socket - 1.0));
    painter.down(x, top, y, "wire flush");
    painter.path(plug, "plug");
    painter.path(outlet, "plug");
}

/// Draws the unscheduled Pods on the API server, where they exist only as objects.
fn draw_queue(scene: &mut Scene, board: &Board, queue: &Rc<Item>, area: Area) {
    let slots = slots(board, Some(&queue.key), &[Kind::Pod]);
    let unsent = counted_by(board, "more/", "Pod", "Pending");
    let grid = PodGrid { slots, unsent, ..PodGrid::default() };
    let placement = grid.place_in_row(
        area.padded(QUEUE_PADDING, if area.h > LOW_QUEUE_H { QUEUE_PADDING } else { 2.0 }),
    );

    scene.item(queue, [area.x, area.y, area.w, area.h, component::RADIUS], "lane", |painter| {
        // A dot needs a light background. Otherwise, a click here opens the API server.
        if !placement.dots.is_empty() {
            painter.rounded(area.local().padded(2.0, 2.0), component::RADIUS - 2.0, "well");
        }
    });
    placement.draw(scene, &|_| PillStyle::default());
}
