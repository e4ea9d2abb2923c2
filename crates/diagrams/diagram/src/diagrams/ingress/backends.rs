//! The backends of the Ingress diagram: a row for each Service, with its Pods.

use std::rc::Rc;

use i18n::t;
use protocol::model::ingress::{Entrypoint, Hop, Route};
use protocol::{Item, Kind, Overflow, object_of};

use super::places::Places;
use crate::area::{Area, Point, count_fitting};
use crate::board::Board;
use crate::diagrams::area::{children, model};
use crate::diagrams::fitting::{cut, priority};
use crate::diagrams::overflow::{MORE_H, hide, listing, more_row};
use crate::diagrams::pods::PodGrid;
use crate::scene::Scene;
use crate::shapes::{Card, DOT_SIZE, Look, PANEL_RADIUS, PillStyle, STATUS_PILL_H, pill_width};
use crate::style::{Ink, T12};

/// The range of distances between rows, and the least at which a Pod has its status.
pub const PITCH_MIN: f64 = 42.0;
pub const PITCH_ROOMY: f64 = 48.0;
const PITCH_MAX: f64 = 120.0;
const CARD_H_MAX: f64 = 60.0;
/// The Service's share of a row's width, and its limits.
const CARD_W_SHARE: f64 = 0.38;
const CARD_W_MIN: f64 = 68.0;
const CARD_W_MAX: f64 = 220.0;
/// The same for the arrow to its Pods.
const ARROW_W_SHARE: f64 = 0.08;
const ARROW_W_MIN: f64 = 22.0;
const ARROW_W_MAX: f64 = 44.0;
/// From this width, Pods can have names.
const NAMED_FROM_W: f64 = 110.0;
const DOT_PITCH: f64 = 19.0;
/// What the region around dots adds to their height.
const DOTS_PADDING: f64 = 18.0;
const PILL_H_MAX: f64 = 46.0;
/// How far before the end of a failing wire its cross is.
const FAILURE_INSET: f64 = 11.0;

/// A Service that rules lead to.
pub struct Backend<'a> {
    /// The Service's item for each of those rules. The first is drawn.
    services: Vec<&'a Rc<Item>>,
    /// The rules, with those that work first.
    routes: Vec<Route>,
    /// Whether a request has reached one of the Service's endpoints.
    is_reached: bool,
}

/// Returns the backends in the order of their first rules.
pub fn all<'a>(board: &'a Board, ingress: &Item) -> Vec<Backend<'a>> {
    let mut backends: Vec<Backend<'a>> = Vec::new();
    let rules = children(board, Some(&ingress.key), Kind::Rule);
    let services = rules.flat_map(|rule| {
        children(board, Some(&rule.key), Kind::Service).map(move |service| (rule, service))
    });
    for (rule, service) in services {
        let route: Box<Route> = model!(service, Route);
        let is_reached = rule.edges.iter().any(|edge| edge.to == service.key && edge.live);

        let object = object_of(&service.key);
        match backends.iter_mut().find(|backend| object_of(&backend.services[0].key) == object) {
            Some(backend) => {
                backend.services.push(service);
                backend.routes.push(*route);
                backend.is_reached |= is_reached;
                base::sort::by_key(&mut backend.routes, |route| route.fails_at.is_some());
            }
            None => {
                backends.push(Backend { services: vec![service], routes: vec![*route], is_reached })
            }
        }
    }
    backends
}

/// Draws the backends that fit, failing ones first, and counts the others.
pub fn draw(
    scene: &mut Scene,
    board: &Board,
    model: &Entrypoint,
    mut backends: Vec<Backend<'_>>,
    places: &Places,
) {
    let controller = model.controller.as_deref().unwrap_or_default();
    let mut space = places.backends;
    if backends.len() > count_fitting(space.h, PITCH_MIN, 0.0) {
        space.h -= MORE_H;
        base::sort::by_key(&mut backends, |backend| {
            (!backend.services[0].is_subject, backend.routes[0].fails_at.is_none())
        });

        let mut hidden = Overflow { listing: listing("Service", "", ""), ..Overflow::default() };
        for backend in backends.split_off(count_fitting(space.h, PITCH_MIN, 0.0)) {
            hidden.hidden += 1;
            hidden.failing += u32::from(backend.routes[0].fails_at.is_some());
            // Their requests end at the controller.
            for service in backend.services {
                scene.stand_in(&service.key, controller);
            }
        }
        more_row(scene, space, space.bottom(), &[("Services", hidden)]);
    }

    // The rows are centered on the controller as far as the space allows.
    let h = space.h.min(backends.len() as f64 * PITCH_MAX);
    let y = (places.controller.center_y() - h / 2.0).min(space.bottom() - h).max(space.y);
    let rows = Area { y, h, ..space }.rows(&vec![1.0; backends.len()], 0.0);

    // The wires share a trunk, which is green if any request works.
    let look = |backend: &Backend<'_>| match model.controller {
        Some(_) => wire_look(backend, Hop::Service),
        None => Look::Absent,
    };
    let mut wires: Vec<_> = backends.iter().zip(&rows).collect();
    base::sort::by_key(&mut wires, |(backend, _)| look(backend) == Look::Ready);
    for (backend, row) in wires {
        let route = places.backend_wire(row.center_y());
        draw_wire(scene, &route, look(backend));
        scene.route_only(controller, &backend.services[0].key, &route);
        if look(backend) == Look::Ready && places.has_long_wires() {
            let style = T12.bold().right().ink(Ink::Ready);
            scene.painter().label((row.x - 8.0, row.center_y() - 14.0), row.w, "HTTP", style);
        }
    }

    for (backend, row) in backends.iter().zip(rows) {
        backend.draw(scene, board, row);
    }
}

/// Returns the look of the wire that leads to a hop.
fn wire_look(backend: &Backend<'_>, to: Hop) -> Look {
    match backend.routes[0].fails_at {
        Some(hop) if hop == to => Look::Failed,
        Some(hop) if hop < to => Look::Absent,
        None if backend.is_reached => Look::Ready,
        Some(_) | None => Look::Normal,
    }
}

fn draw_wire(scene: &mut Scene, route: &[Point], look: Look) {
    if let (Look::Failed, [.., (x, y)]) = (look, route) {
        scene.painter().wire(route, look);
        scene.painter().failure((x - FAILURE_INSET, *y));
    } else {
        scene.painter().arrow(route, look);
    }
}

impl Backend<'_> {
    fn draw(&self, scene: &mut Scene, board: &Board, row: Area) {
        let service = self.services[0];
        let route = &self.routes[0];
        let gap = (row.w * ARROW_W_SHARE).clamp(ARROW_W_MIN, ARROW_W_MAX);
        let card_w = (row.w * CARD_W_SHARE).clamp(CARD_W_MIN, CARD_W_MAX);
        let (card, pods) = row.padded(0.0, 3.0).split_left(card_w, gap);
        self.draw_service(scene, board, card.centered(card.w, CARD_H_MAX));

        if route.endpoints.is_some() {
            draw_pods(scene, board, service, route, pods);
            let wire = [(card.right(), row.center_y()), (pods.x, row.center_y())];
            draw_wire(scene, &wire, wire_look(self, Hop::Pods));
            scene.painter().shows_of(pods, &service.key, "spec.selector");
            for pod in children(board, Some(&service.key), Kind::Pod) {
                scene.route_only(&service.key, &pod.key, &wire);
            }
        }

        // The requests of the other rules take the same way.
        let pods =
            |service: &Item| children(board, Some(&service.key), Kind::Pod).collect::<Vec<_>>();
        for other in &self.services[1..] {
            scene.stand_in(&other.key, &service.key);
            for (pod, drawn) in pods(other).into_iter().zip(pods(service)) {
                scene.stand_in(&pod.key, &drawn.key);
            }
        }
    }

    fn draw_service(&self, scene: &mut Scene, board: &Board, area: Area) {
        let service = self.services[0];
        let route = &self.routes[0];
        let wrong_port = self.routes.iter().find(|route| route.fails_at == Some(Hop::Service));
        let (problem, outline) = match (route.endpoints, wrong_port) {
            _ if board.hides_causes => (None, Look::Normal),
            (None, _) => (Some(t!("ingress-label-not-found").into()), Look::Absent),
            (_, Some(route)) => {
                (Some(t!("ingress-label-no-port", port = route.port)), Look::Failed)
            }
            _ => (None, Look::Normal),
        };

        let split =
            self.routes.iter().map(|route| route.split.as_str()).find(|share| !share.is_empty());
        let with_share = split.map(|share| format!("Service · {share}"));
        let (captions, look) = match &problem {
            Some(problem) => (vec![String::as_str(problem)], Look::Failed),
            None => (
                with_share.as_deref().into_iter().chain(split).chain(["Service"]).collect(),
                Look::Normal,
            ),
        };
        let glyph = if area.w >= NAMED_FROM_W { "k-service" } else { "" };
        let card = Card { glyph, name: &service.label, captions: &captions, look, handle: None };

        scene.cover([area.x, area.y, area.w, area.h]);
        scene.object(service, area, PANEL_RADIUS, &mut |painter, area| {
            painter.panel(area, outline);
            painter.card_contents(area.inset((area.w * 0.08).min(12.0)), card);
            for route in &self.routes {
                painter.shows_of(area, &route.object, &route.backend_field);
            }
        });
    }
}

/// Draws a Service's Pods, in a region unless there is only one.
fn draw_pods(scene: &mut Scene, board: &Board, service: &Item, route: &Route, area: Area) {
    let mut grid = PodGrid::of_children(board, service, &route.selector);
    grid.slots.retain(Option::is_some);
    let low = area.centered(area.w, CARD_H_MAX);
    if grid.slots.is_empty() {
        let texts = [t!("service-label-no-endpoints"), "0"];
        scene.painter().placeholder(low, "");
        let center = low.center();
        scene.painter().first_label(center, low.w - 8.0, &texts, T12.quiet().centered());
        return;
    }

    if area.w < NAMED_FROM_W {
        draw_dots(scene, grid, low);
    } else if let [Some(pod)] = grid.slots[..] {
        scene.pod(pod, low, PillStyle::default());
    } else {
        grid.pill_h_max = Some(PILL_H_MAX);
        scene.painter().region(area, Look::Normal);
        let inner = area.padded(5.0, 3.0);
        // A name matters more than a Delete knob.
        let is_background =
            grid.slots.iter().flatten().any(|pod| pill_width(pod, STATUS_PILL_H) > inner.w);
        grid.place(inner).draw(scene, &|_| PillStyle { is_background, ..PillStyle::default() });
    }
}

/// Draws Pods as dots. If they don't all fit, one button counts them.
fn draw_dots(scene: &mut Scene, mut grid: PodGrid<'_>, area: Area) {
    let columns_max = (((area.w - 6.0) / DOT_PITCH) as usize).max(1);
    let rows = grid.slots.len().div_ceil(columns_max);

    if grid.unsent.hidden > 0 || rows as f64 * DOT_PITCH > area.h - 4.0 {
        for pod in cut(&mut grid.slots, 0, &priority) {
            hide(&mut grid.unsent, pod);
        }
        let Area { x, y, w, h } = area.centered(area.w, CARD_H_MAX / 2.0);
        return scene.more([x, y, w, h], grid.unsent);
    }

    let columns = grid.slots.len().div_ceil(rows);
    let dots = area.centered(columns as f64 * DOT_PITCH, rows as f64 * DOT_PITCH);
    scene.painter().region(area.centered(area.w, dots.h + DOTS_PADDING), Look::Normal);
    for (index, pod) in grid.slots.into_iter().flatten().enumerate() {
        let x = dots.x + ((index % columns) as f64 + 0.5) * DOT_PITCH;
        let y = dots.y + ((index / columns) as f64 + 0.5) * DOT_PITCH;
        scene.pod_dot(pod, (x, y), DOT_SIZE);
    }
}
