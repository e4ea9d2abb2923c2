//! Lays out the Ingress diagram: the client above the Ingress or Gateway, and a row for each rule
//! with its Service and Pods. The last row is for requests that match no rule.
//!
//! The rows are beside the Ingress if there is space, and otherwise below it.

mod card;
mod row;

use std::rc::Rc;

use i18n::t;
use protocol::model::ingress::Entrypoint;
use protocol::{Item, Kind, Listing, Overflow};

use super::area::{children, model};
use super::fitting::{Slots, cut, priority, slots};
use super::overflow::{MORE_H, hide, listing, more_row, unsent};
use super::subject::{client_card, first_fitting};
use crate::area::{Area, Point};
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::shapes::Look;
use crate::style::T12;

/// Below this width, the rows are below the Ingress.
const STACKED_BELOW_W: f64 = 560.0;
const WIDE_FROM_W: f64 = 800.0;
/// The range of distances between rows.
const PITCH_MIN: f64 = 33.0;
const PITCH_MAX: f64 = 140.0;
/// The height of the row for requests that match no rule, with the gap above it.
const FALLBACK_H: f64 = 30.0;

/// The places of the client, the Ingress and the rows.
#[derive(Clone, Copy)]
struct Places {
    client: Area,
    card: Area,
    rows: Area,
    is_stacked: bool,
}

/// Lays out the Ingress diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(ingress) = children(board, None, Kind::Ingress).next() else { return scene };
    let model = model!(ingress, Entrypoint);
    let area = Area::of(board, size);

    let places = Places::of(board, ingress, area);
    card::draw(&mut scene, board, ingress, &model, places.card);
    if let Some(client) = children(board, None, Kind::Client).next() {
        draw_client(&mut scene, client, ingress, &model, places);
    }

    let bottom = draw_rows(&mut scene, board, ingress, &model, places);
    area.finish(scene, board, bottom.max(places.card.bottom()).max(area.bottom()))
}

impl Places {
    fn of(board: &Board, ingress: &Item, area: Area) -> Places {
        if area.w < STACKED_BELOW_W {
            let is_roomy = area.h >= 440.0;
            let (client, rest) = area.split_top(if is_roomy { 44.0 } else { 36.0 }, 24.0);
            let card_h = card::height(board, ingress, Area { h: rest.h * 0.3, ..rest });
            let (card, rows) = rest.split_top(card_h, 6.0);

            let (_, rows) = rows.split_left(26.0, 0.0);
            return Places {
                client: client.centered(200.0, client.h),
                card,
                rows,
                is_stacked: true,
            };
        }

        let is_wide = area.w >= WIDE_FROM_W;
        let (column, rows) =
            if is_wide { area.split_left(210.0, 44.0) } else { area.split_left(156.0, 28.0) };
        let (client_h, gap) = if area.h >= 310.0 { (58.0, 44.0) } else { (42.0, 26.0) };
        let card_h = card::height(board, ingress, Area { h: area.h - client_h - gap, ..column });

        // The client and its wire take most of the height that the card leaves.
        let spare_h = (area.h * 0.9 - client_h - gap - card_h).clamp(0.0, 110.0);
        let (client_h, gap) = (client_h + 0.3 * spare_h, gap + 0.7 * spare_h);

        let both_h = client_h + gap + card_h;
        let both = column.at_least(both_h).centered(column.w, both_h);
        let (client, card) = both.split_top(client_h, gap);
        Places { client, card, rows, is_stacked: false }
    }

    /// Returns the wire that leaves the Ingress at `start_y` for the row whose middle is at `y`.
    fn route(self, start_y: f64, y: f64) -> Vec<Point> {
        let trunk = self.rows.x - 18.0;
        let mut route = match self.is_stacked {
            true => vec![(trunk, self.card.bottom())],
            false => vec![(self.card.right(), start_y), (trunk, start_y)],
        };

        route.extend([(trunk, y), (self.rows.x, y)]);
        route.dedup();
        route
    }
}

fn draw_client(
    scene: &mut Scene,
    client: &Rc<Item>,
    ingress: &Item,
    model: &Entrypoint,
    places: Places,
) {
    let x = places.client.center_x();
    let route = [(x, places.client.bottom()), (x, places.card.y)];
    scene.route_only(&client.key, &ingress.key, &route);

    if model.controller.is_empty() {
        scene.painter().wire(&route, Look::Failed);
        scene.painter().failure((x, (route[0].1 + route[1].1) / 2.0));
    } else {
        scene.painter().arrow(&route, Look::Ready);
    }

    let host = first_fitting(&[&model.host, ""], places.client.w - 52.0, T12);
    client_card(scene, client, places.client, host);
}

/// Draws the rules that fit, the count of the others, and the fallback. Returns the bottom y.
fn draw_rows(
    scene: &mut Scene,
    board: &Board,
    ingress: &Item,
    model: &Entrypoint,
    places: Places,
) -> f64 {
    let fallback = children(board, Some(&ingress.key), Kind::Cell).next();
    let fallback_h = if fallback.is_some() { FALLBACK_H } else { 0.0 };
    let space = Area { h: places.rows.h - fallback_h, ..places.rows };
    let (rules, hidden) = rules_fitting(board, ingress, model, space.h);

    let more_h = if hidden.hidden > 0 { MORE_H } else { 0.0 };
    let pitch = ((space.h - more_h) / rules.len().max(1) as f64).clamp(PITCH_MIN, PITCH_MAX);
    let rules_h = pitch * rules.len() as f64;
    let spare_h = if places.is_stacked { 0.0 } else { (space.h - more_h - rules_h).max(0.0) };
    // A single rule continues the line from the Ingress.
    let level_h = (places.card.center_y() - pitch / 2.0 - space.y).clamp(0.0, spare_h);
    let above_h = if rules.len() == 1 { level_h } else { spare_h / 2.0 };
    let list = Area { y: space.y + above_h, h: rules_h, ..space };

    // The wires start level with a row if they can, so that none has a small step.
    let side = places.card.padded(0.0, 12.0);
    let mut middles = (0..rules.len()).map(|index| list.y + (index as f64 + 0.5) * pitch);
    let start_y = middles.find(|y| (side.y..side.bottom()).contains(y)).unwrap_or(side.center_y());

    let mut bottom = more_row(scene, list, list.bottom(), &[(t!("ingress-label-paths"), hidden)]);
    if let Some(fallback) = fallback {
        let area = Area { y: bottom + 4.0, h: FALLBACK_H - 4.0, ..list };
        scene.painter().arrow(&places.route(start_y, area.center_y()), Look::Normal);
        row::draw_fallback(scene, fallback, area);
        bottom = area.bottom();
    }

    let look = if model.controller.is_empty() { Look::Absent } else { Look::Ready };
    for (index, rule) in rules.into_iter().enumerate() {
        let Some(rule) = rule else { continue };
        let area = Area { y: list.y + index as f64 * pitch, h: pitch, ..list };

        let route = places.route(start_y, area.center_y());
        scene.painter().arrow(&route, look);
        scene.route_only(&ingress.key, &rule.key, &route);
        row::draw(scene, board, rule, area);
    }
    bottom
}

/// Returns the rules that fit in a height, failing ones first, and the count of the others.
fn rules_fitting<'a>(
    board: &'a Board,
    ingress: &Item,
    model: &Entrypoint,
    height: f64,
) -> (Slots<'a>, Overflow) {
    let table = match model.is_gateway {
        true => listing("HTTPRoute", "", ""),
        false => {
            Listing { filter: ingress.name.clone(), ..listing("Ingress", &ingress.namespace, "") }
        }
    };
    let mut hidden = unsent(board, Some(&ingress.key), table);
    let mut rules = slots(board, Some(&ingress.key), &[Kind::Rule]);

    let capacity = |height: f64| ((height / PITCH_MIN) as usize).max(1);
    let has_more = hidden.hidden > 0 || rules.iter().flatten().count() > capacity(height);
    for rule in
        cut(&mut rules, capacity(if has_more { height - MORE_H } else { height }), &priority)
    {
        hide(&mut hidden, rule);
    }
    (rules, hidden)
}
