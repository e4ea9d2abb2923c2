//! The wires from a Service or Deployment to its Pods. Each endpoint gets its own if there is
//! space, and otherwise one arrow points at the region.

use protocol::model::service::Backend;
use protocol::{Item, Kind, Model};

use super::plan::{GUTTER, Group};
use super::{Plan, Selected};
use crate::area::{Area, Point};
use crate::diagrams::area::children;
use crate::scene::Scene;
use crate::shapes::Look;

/// The least distance between a wire and the corner of a box.
const CORNER: f64 = 26.0;
/// How far before the end of a wire its cross is.
const CROSS_INSET: f64 = 10.0;
/// The length that an arrowhead or a cross needs after a turn.
const LAST_STRETCH: f64 = 26.0;
/// A wire starts level with a row rather than make a smaller step.
const STEP_MIN: f64 = 16.0;
/// A wire leaves a card straight down only this far from its sides.
const CARD_INSET: f64 = 8.0;

/// The card that the wires start from.
#[derive(Clone, Copy)]
pub enum Source {
    Above(Area),
    Left(Area),
}

/// Draws the wires, and registers a route to each matching Pod.
pub fn draw(scene: &mut Scene, selected: &Selected<'_>, plan: &Plan<'_>, source: Source) {
    let group = &plan.matching;
    let from = &selected.subject.key;
    let pills = &group.placement.pills;
    let entrance = source.to_region(group.area);

    let look_of = |pod: &Item| match &pod.model {
        Model::Backend(backend) => wire_look(backend, selected.board.hides_causes),
        _ => None,
    };
    let kinds = [Kind::Pod, Kind::Endpoint].into_iter();
    let members = kinds.flat_map(|kind| children(selected.board, Some(from), kind));
    let looks: Vec<Look> = members.filter_map(|pod| look_of(pod)).collect();

    let routes: Option<Vec<Vec<Point>>> =
        pills.iter().map(|(_, pill)| source.to_pod(group, *pill)).collect();
    if let Some(routes) = routes
        && !looks.is_empty()
        && !pills.is_empty()
    {
        // Where wires overlap, the one that carries traffic is on top.
        for layer in [Look::Failed, Look::Normal, Look::Ready] {
            let wires =
                pills.iter().zip(&routes).filter(|((pod, _), _)| look_of(pod) == Some(layer));
            for (_, route) in wires {
                draw_wire(scene, route, layer);
            }
        }
        for ((pod, _), route) in pills.iter().zip(&routes) {
            scene.route_only(from, &pod.key, route);
        }
        return;
    }

    let overall = match selected.subject.kind {
        Kind::Service => [Look::Ready, Look::Normal].into_iter().find(|look| looks.contains(look)),
        _ => Some(Look::Active),
    };
    let is_idle = selected.selector.is_empty() && looks.is_empty();
    let look = if is_idle { Look::Absent } else { overall.unwrap_or(Look::Failed) };
    draw_wire(scene, &entrance, look);

    let dots = group.placement.dots.iter().map(|(pod, _)| pod);
    for pod in pills.iter().map(|(pod, _)| pod).chain(dots) {
        scene.route_only(from, &pod.key, &entrance);
    }
}

/// Returns the look of the wire to a Pod, or `None` if the Service doesn't route to it. Green means
/// that requests have taken the wire.
pub fn wire_look(backend: &Backend, hides_causes: bool) -> Option<Look> {
    backend.routed.then_some(match backend {
        _ if backend.is_closed || backend.is_starting || backend.is_failing => Look::Failed,
        Backend { requests: 1.., .. } if !hides_causes => Look::Ready,
        _ => Look::Normal,
    })
}

/// Draws an arrow, or a wire that ends in a cross.
pub fn draw_wire(scene: &mut Scene, route: &[Point], look: Look) {
    let painter = scene.painter();
    let ([.., before, end], Look::Failed) = (route, look) else {
        return painter.arrow(route, look);
    };

    // The cross stays clear of the box that the wire leads to.
    let back = |end: f64, before: f64| end - (end - before).clamp(-CROSS_INSET, CROSS_INSET);
    painter.wire(route, look);
    painter.failure((back(end.0, before.0), back(end.1, before.1)));
}

impl Source {
    /// Returns the wire from the card to the edge of the region.
    fn to_region(self, region: Area) -> Vec<Point> {
        match self {
            Source::Above(card) => {
                let start = nearest(region.center_x(), card.x, card.right());
                if (region.x + CORNER..region.right() - CORNER).contains(&start) {
                    return vec![(start, card.bottom()), (start, region.y)];
                }

                let lane = (card.bottom() + 6.0).max(region.y - LAST_STRETCH);
                let x = region.center_x();
                vec![(start, card.bottom()), (start, lane), (x, lane), (x, region.y)]
            }
            Source::Left(card) => {
                let y = nearest(region.center_y(), card.y, card.bottom());
                let y = nearest(y, region.y, region.bottom());
                vec![(card.right(), y), (region.x, y)]
            }
        }
    }

    /// Returns the route to a pill, or `None` if it would have to cross other Pods.
    fn to_pod(self, group: &Group<'_>, pill: Area) -> Option<Vec<Point>> {
        if group.placement.is_folded() {
            return None;
        }

        let pills = || group.placement.pills.iter().map(|(_, pill)| *pill);
        let all = pills().reduce(Area::union)?;
        let trunk = |pill: Area| pill.x - GUTTER + 1.0;
        let y = pill.center_y();

        let mut route = match self {
            Source::Above(card) => {
                let is_single_row = all.h <= pill.h + 1.0;
                let x = if is_single_row { pill.center_x() } else { trunk(pill) };
                let is_under_card = (card.x + CARD_INSET..card.right() - CARD_INSET).contains(&x);
                let start = if is_under_card { x } else { nearest(x, card.x, card.right()) };
                let lane = (card.bottom() + group.area.y) / 2.0;

                let mut route = vec![(start, card.bottom())];
                if !is_under_card {
                    route.extend([(start, lane), (x, lane)]);
                }
                match (is_single_row, group.has_gutters) {
                    (true, _) => route.push((x, pill.y)),
                    (false, true) => route.extend([(x, y), (pill.x, y)]),
                    (false, false) => return None,
                }
                route
            }
            Source::Left(_) if !group.has_gutters => return None,
            Source::Left(card) => {
                // The wires start level with the nearest row, so that none has a small step.
                let middle = self.to_region(group.area)[0].1;
                let level = pills().map(Area::center_y).find(|y| (y - middle).abs() < STEP_MIN);
                let start = level.unwrap_or(middle);

                let mut route = vec![(card.right(), start), (trunk(all), start)];
                // The wires to later columns pass above the first one.
                if pill.x > all.x + 1.0 {
                    let lane = (all.y - 9.0).max((group.area.y + all.y) / 2.0);
                    route.extend([(trunk(all), lane), (trunk(pill), lane)]);
                }
                route.extend([(trunk(pill), y), (pill.x, y)]);
                route
            }
        };
        route.dedup();
        Some(route)
    }
}

/// Returns the position on a side of a box that is nearest to `wanted`, away from the corners.
fn nearest(wanted: f64, from: f64, to: f64) -> f64 {
    wanted.min(to - CORNER).max(from + CORNER)
}
