//! Draws the routes of requests, which pulses follow too, and the wires from Pods to their PVCs.

use protocol::model::shop::{Flow, Part, Route};
use protocol::{Item, Kind};

use super::plan::Plan;
use super::{Shop, part, pods};
use crate::area::{Area, Point};
use crate::diagrams::area::of_kind;
use crate::scene::Scene;
use crate::shapes::Look;

/// From this width of the gutter, wires are thick.
const THICK_FROM_W: f64 = 40.0;
const THICK_HEAD: f64 = 12.0;
const HEAD: f64 = 8.0;
/// Where the trunks run in the gutter, as shares of its width.
const SERVICE_TRUNK: f64 = 0.48;
const STACKED_SERVICE_TRUNK: f64 = 0.25;
const BYPASS_TRUNK: f64 = 0.62;
const CLAIM_TRUNK: f64 = 0.78;
/// How far a wire stays from a Pod or a card that it passes.
const CLEARANCE: f64 = 5.0;
/// The length of a wire to an address that nothing has.
const STUB: f64 = 30.0;

/// The line of one route.
struct Wire {
    points: Vec<Point>,
    flow: Flow,
    /// Whether it ends at a cross instead of an arrowhead.
    is_dead_end: bool,
}

/// The geometry that all routes share.
struct Router<'a> {
    scene: &'a Scene,
    shop: &'a Shop<'a>,
    plan: &'a Plan,
}

pub fn draw(scene: &mut Scene, shop: &Shop<'_>, plan: &Plan) {
    claim_wires(scene, shop, plan);

    // A pulse for a Pod that is only counted ends at its node.
    for node in &shop.nodes {
        for pod in node.pods() {
            if scene.figure(&pod.key).is_none() {
                scene.stand_in(&pod.key, &node.item.key);
            }
        }
    }

    let router = Router { scene, shop, plan };
    let mut wires = Vec::new();
    let mut ways = Vec::new();
    for source in shop.customers.into_iter().chain(shop.service) {
        wires.extend(routes(source).iter().filter_map(|route| router.wire(source, route)));

        // A request can still be on its way to a Pod that has just lost its route.
        let kinds = [Kind::Service, Kind::Pod, Kind::Node];
        for target in kinds.into_iter().flat_map(|kind| of_kind(shop.board, kind)) {
            ways.extend(router.points(source, target).map(|points| (source, target, points)));
        }
    }

    for (source, target, points) in ways {
        scene.route_only(&source.key, &target.key, &points);
    }
    base::sort::by_key(&mut wires, |wire| wire.flow);
    paint(scene, &wires, plan.gutter.w >= THICK_FROM_W);
}

fn routes(item: &Item) -> &[Route] {
    match part(item) {
        Some(Part::Customers { routes, .. } | Part::Service { routes }) => routes,
        _ => &[],
    }
}

fn paint(scene: &mut Scene, wires: &[Wire], is_thick: bool) {
    let (weight, head) = if is_thick { ("traffic", THICK_HEAD) } else { ("", HEAD) };
    let painter = scene.painter();
    for wire in wires {
        let look = match wire.flow {
            Flow::Idle => Look::Normal,
            Flow::Failed => Look::Failed,
            Flow::Served => Look::Ready,
        };
        let class = format!("{weight} {}", look.class());
        if wire.is_dead_end {
            painter.line(&wire.points, format!("wire {class}"));
        } else {
            painter.pointed(&wire.points, head, &class);
        }
    }

    for wire in wires.iter().filter(|wire| wire.is_dead_end && wire.flow == Flow::Failed) {
        if let Some(end) = wire.points.last() {
            painter.failure(*end);
        }
    }
}

impl Router<'_> {
    /// Returns the line of a route, unless its end isn't drawn.
    fn wire(&self, source: &Item, route: &Route) -> Option<Wire> {
        let flow = route.flow;
        let Some(to) = &route.to else {
            return Some(Wire { points: self.stub()?, flow, is_dead_end: true });
        };

        let target = self.shop.board.item(to)?;
        let is_dead_end = match target.kind {
            Kind::Service => routes(target).is_empty(),
            Kind::Pod => self.shop.nodes.iter().any(|it| it.is_off() && is_on(target, it.item)),
            _ => true,
        };
        Some(Wire { points: self.points(source, target)?, flow, is_dead_end })
    }

    /// Returns the way from the customers or the Service to the Service, a Pod or a node.
    fn points(&self, source: &Item, target: &Item) -> Option<Vec<Point>> {
        if target.kind == Kind::Service {
            let customers = self.plan.customers.filter(|_| source.kind != Kind::Service)?;
            let (x, y) = customers.right_center();
            return Some(vec![(x + CLEARANCE, y), self.plan.service?.left_center()]);
        }

        let branch = self.branch(target)?;
        let mut points = self.trunk(source)?;
        let &(trunk_x, _) = points.last()?;
        points.push((trunk_x, branch[0].1));
        points.extend(branch);
        points.dedup_by(|a, b| (a.0 - b.0).abs() + (a.1 - b.1).abs() < 0.5);
        Some(points)
    }

    /// Returns the way from the customers or the Service into the gutter.
    fn trunk(&self, source: &Item) -> Option<Vec<Point>> {
        let Plan { customers, service, gutter, is_stacked, .. } = *self.plan;
        let x_at = |share: f64| gutter.x + gutter.w * share;

        if source.kind == Kind::Service {
            let service = service?;
            if !is_stacked {
                return Some(vec![
                    service.right_center(),
                    (x_at(SERVICE_TRUNK), service.center_y()),
                ]);
            }
            let y = (service.bottom() + gutter.y) / 2.0;
            let start = (service.center_x(), service.bottom());
            return Some(vec![start, (start.0, y), (x_at(STACKED_SERVICE_TRUNK), y)]);
        }

        let customers = customers?;
        let (x, y) = (customers.right() + CLEARANCE, customers.center_y());
        Some(match service {
            Some(_) if is_stacked => vec![(x_at(BYPASS_TRUNK), customers.bottom())],
            None if is_stacked => vec![(x_at(STACKED_SERVICE_TRUNK), customers.bottom())],
            Some(service) => {
                let turn_x = (x + service.x) / 2.0;
                let above = service.y - 2.0 * CLEARANCE;
                vec![(x, y), (turn_x, y), (turn_x, above), (x_at(BYPASS_TRUNK), above)]
            }
            None => vec![(x, y), (x_at(SERVICE_TRUNK), y)],
        })
    }

    /// Returns the way from the gutter to a Pod. It ends at the edge of the node if that is the
    /// target, has no power or only counts the Pod.
    fn branch(&self, target: &Item) -> Option<Vec<Point>> {
        let (node, area) = self.plan.nodes.iter().find_map(|(index, area)| {
            let node = &self.shop.nodes[*index];
            (node.item.key == target.key || is_on(target, node.item)).then_some((node, *area))
        })?;

        let figure = self.scene.figure(&target.key)?;
        if node.is_off() || figure.key() == Some(&node.item.key) {
            return Some(vec![(area.whole.x, node.entrance_y(self.shop, area))]);
        }
        Some(way_to_pod(figure.area(), area.whole))
    }

    /// Returns a short way from the customers that leads nowhere.
    fn stub(&self) -> Option<Vec<Point>> {
        let customers = self.plan.customers?;
        let (x, y) = customers.right_center();
        let length = self.plan.service.map_or(STUB, |service| (service.x - x) / 2.0);
        Some(vec![(x, y), (x + length, y)])
    }
}

fn is_on(pod: &Item, node: &Item) -> bool {
    pod.parent.as_ref() == Some(&node.key)
}

/// Returns the way from a node's edge to a Pod's left end, below the Pods before it.
fn way_to_pod(pod: Area, node: Area) -> Vec<Point> {
    const FIRST_WITHIN: f64 = 20.0;
    if pod.x - node.x < FIRST_WITHIN {
        return vec![pod.left_center()];
    }

    let lane_y = (pod.bottom() + CLEARANCE + 1.0).min((pod.bottom() + node.bottom()) / 2.0 + 0.5);
    let x = pod.x - if node.w >= 380.0 { THICK_HEAD + 3.0 } else { HEAD + 2.0 };
    vec![(x, lane_y), (x, pod.center_y()), pod.left_center()]
}

/// Connects each Pod to its PVCs.
fn claim_wires(scene: &mut Scene, shop: &Shop<'_>, plan: &Plan) {
    let trunk_x = plan.gutter.x + plan.gutter.w * CLAIM_TRUNK;
    for (index, node_area) in &plan.nodes {
        for pod in shop.nodes[*index].pods() {
            let Some(from) = scene.figure(&pod.key).map(|figure| figure.area()) else { continue };
            for claim in pods::model(pod).into_iter().flat_map(|pod| &pod.claims) {
                let Some(to) = scene.figure(claim).map(|figure| figure.area()) else { continue };

                let mut points = way_to_pod(from, node_area.whole);
                points.insert(0, (trunk_x, points[0].1));
                points.reverse();
                points.extend(way_to_claim(trunk_x, to, plan));
                scene.painter().line(&points, "wire config");
            }
        }
    }
}

/// Returns the way from the gutter to the near end of a PVC, or over the nearer ones to its top.
fn way_to_claim(trunk_x: f64, claim: Area, plan: &Plan) -> Vec<Point> {
    let distance = |area: &Area| (area.center_x() - trunk_x).abs();
    if plan.claims.iter().any(|other| distance(other) < distance(&claim) - 1.0) {
        let y = claim.y - 2.0;
        return vec![(trunk_x, y), (claim.center_x(), y), (claim.center_x(), claim.y)];
    }

    let end = if claim.x > trunk_x { claim.left_center() } else { claim.right_center() };
    vec![(trunk_x, end.1), end]
}
