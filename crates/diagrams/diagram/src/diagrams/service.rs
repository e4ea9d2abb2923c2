//! Lays out the Service diagram from left to right: the clients, the Service with its addresses,
//! and its Pods. A narrow pane has them from top to bottom.

mod brief;
mod card;

use std::rc::Rc;

use i18n::t;
use protocol::model::service::Service;
use protocol::{Item, Kind, Model, Overflow};

use super::area::{children, model};
use super::overflow::listing;
use super::selection::{ChipStyle, Plan, Selected, Source, Split};
use super::severity;
use super::subject::client_card;
use crate::area::{Area, Point, count_fitting};
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::shapes::{Heading, Look, PillStyle, STATUS_PILL_H};
use crate::style::T13;
use card::Card;

/// A narrow pane that is lower than this leaves the clients out instead of stacking, unless it's
/// narrower than `COLUMNS_W_MIN`.
const STACKED_FROM_H: f64 = 290.0;
const COLUMNS_W_MIN: f64 = 400.0;
/// From this height, a stacked diagram has higher clients and longer wires.
const ROOMY_FROM_H: f64 = 440.0;
const NOTE_H: f64 = 20.0;

/// The card's width in a medium pane, and its share of the height when stacked.
const CARD_W: f64 = 204.0;
const CARD_H_SHARE: f64 = 0.36;

/// The size at which a client has space for a second line, and that of one without it.
const CLIENT_W: f64 = 144.0;
const CLIENT_H: f64 = 46.0;
const SMALL_CLIENT_W: f64 = 122.0;
const SMALL_CLIENT_H: f64 = 30.0;
/// The range of a client's width in a row above the card.
const ROW_CLIENT_W_MIN: f64 = 104.0;
const ROW_CLIENT_W_MAX: f64 = 160.0;
/// The width of the external client in such a row, as a share of a Pod's.
const EXTERNAL_WEIGHT: f64 = 0.65;
const CLIENT_GAP: f64 = 10.0;
/// The range of the number of places for clients. The last may be a count.
const CLIENTS_MIN: usize = 2;
const CLIENTS_MAX: usize = 5;
const COUNT_W: f64 = 96.0;
const COUNT_H: f64 = 24.0;
/// The distance between the card and the trunk of the clients' wires.
const TRUNK_GAP: f64 = 18.0;
/// The lengths of the wires from the clients and to the Pods, in a wide and a medium pane.
const WIDE_CLIENT_WIRE_W: f64 = 36.0;
const CLIENT_WIRE_W: f64 = 24.0;
const WIDE_POD_WIRE_W: f64 = 30.0;
const POD_WIRE_W: f64 = 20.0;
/// The heights of the wires and the clients in a stacked diagram.
const ROOMY_WIRE_H: f64 = 26.0;
const WIRE_H: f64 = 20.0;
const ROOMY_ROW_CLIENT_H: f64 = 38.0;
const ROW_CLIENT_H: f64 = 28.0;

/// The places of the diagram's parts.
struct Places {
    clients: Option<Area>,
    card: Source,
    pods: Area,
}

/// Lays out the Service diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(service) = children(board, None, Kind::Service).next() else { return scene };
    let model = model!(service, Service);
    if board.is_brief
        && let Some(scene) = brief::layout(board, service, size)
    {
        return scene;
    }
    let area = Area::of(board, size);

    let pinned =
        children(board, None, Kind::Client).find(|client| model!(client, ServiceClient).keep_alive);
    let note_h = match pinned {
        None => 0.0,
        Some(_) if area.is_wide() => NOTE_H,
        Some(_) => 2.0 * NOTE_H,
    };
    let body = Area { h: area.h - note_h, ..area };

    let card = Card::new(service, &model);
    let is_stacked = area.is_compact() && (area.h >= STACKED_FROM_H || area.w < COLUMNS_W_MIN);
    let Places { clients, card: source, pods } =
        if is_stacked { stack(&card, body) } else { line_up(&card, body) };
    let (Source::Above(card_area) | Source::Left(card_area)) = source;

    card.draw(&mut scene, board, card_area, is_stacked);
    if let Some(clients) = clients {
        draw_clients(&mut scene, board, service, clients, source);
    }
    let pods = pods.at_least(Plan::STACKED_H_MIN);
    if model.has_endpoints {
        draw_endpoints(&mut scene, board, service, &model, pods, source);
    } else {
        draw_alias(&mut scene, &model, pods, source);
    }

    let bottom = pods.bottom().max(card_area.bottom());
    if let Some(client) = pinned {
        let note = t!("service-label-keep-alive", name = client.label);
        scene.painter().paragraph(Area { y: bottom + 4.0, h: note_h, ..area }, &note, T13.quiet());
    }
    area.finish(scene, board, bottom + note_h)
}

/// Places the clients, the card and the Pods, from left to right.
fn line_up(card: &Card<'_>, area: Area) -> Places {
    let is_wide = area.is_wide();
    let (clients, rest) = if is_wide {
        area.split_left(CLIENT_W, WIDE_CLIENT_WIRE_W)
    } else if area.is_compact() {
        area.split_left(0.0, 0.0)
    } else {
        area.split_left(SMALL_CLIENT_W, CLIENT_WIRE_W)
    };

    let card_w = if is_wide { card.preferred_w() } else { CARD_W };
    let (column, pods) =
        rest.split_left(card_w, if is_wide { WIDE_POD_WIRE_W } else { POD_WIRE_W });
    let card_h = card.height(Area { w: card_w, ..area }, false);
    let card = column.at_least(card_h).centered(card_w, card_h);
    Places { clients: (clients.w > 0.0).then_some(clients), card: Source::Left(card), pods }
}

/// Places the clients, the card and the Pods, from top to bottom.
fn stack(card: &Card<'_>, area: Area) -> Places {
    let is_roomy = area.h >= ROOMY_FROM_H;
    let gap = if is_roomy { ROOMY_WIRE_H } else { WIRE_H };
    let (clients, rest) =
        area.split_top(if is_roomy { ROOMY_ROW_CLIENT_H } else { ROW_CLIENT_H }, gap);

    let card_h = card.height(Area { h: rest.h * CARD_H_SHARE, ..rest }, true);
    let (card, pods) = rest.split_top(card_h, gap);
    Places { clients: Some(clients), card: Source::Above(card), pods }
}

/// Draws the clients in a row above the Service, or in a column to its left.
fn draw_clients(scene: &mut Scene, board: &Board, service: &Item, area: Area, source: Source) {
    let mut clients: Vec<&Rc<Item>> = children(board, None, Kind::Client).collect();
    let is_pod = |client: &Item| matches!(client.model, Model::ServiceClient(_));
    base::sort::by_key(&mut clients, |client| is_pod(client));

    if clients.is_empty() {
        return draw_no_client(scene, service, area, source);
    }

    let client_h = if area.w < CLIENT_W { SMALL_CLIENT_H } else { CLIENT_H };
    let capacity = match source {
        Source::Above(_) => count_fitting(area.w, ROW_CLIENT_W_MIN, CLIENT_GAP),
        Source::Left(_) => count_fitting(area.h, client_h, CLIENT_GAP),
    };
    let pods = model!(service, Service).client_pods as usize;
    let external = clients.iter().filter(|client| !is_pod(client)).count();
    let all = clients.len().max(pods + external);
    let places = all.clamp(1, capacity.clamp(CLIENTS_MIN, CLIENTS_MAX));
    let unnamed =
        clients.split_off(clients.len().min(if all > places { places - 1 } else { places }));

    // In a row, the external client needs less space than a Pod.
    let is_narrow = |place: usize| place < external && matches!(source, Source::Above(_));
    let weights: Vec<f64> =
        (0..places).map(|at| if is_narrow(at) { EXTERNAL_WEIGHT } else { 1.0 }).collect();
    let span = |each: f64| places as f64 * (each + CLIENT_GAP) - CLIENT_GAP;
    let cells = match source {
        Source::Above(_) => {
            area.centered(span(ROW_CLIENT_W_MAX), area.h).columns(&weights, CLIENT_GAP)
        }
        Source::Left(_) => area.centered(area.w, span(client_h)).rows(&weights, CLIENT_GAP),
    };

    for (client, cell) in clients.iter().zip(&cells) {
        let route = client_route(*cell, source);
        let has_traffic = is_pod(client) && model!(service, Service).ready > 0;
        scene.painter().arrow(&route, if has_traffic { Look::Ready } else { Look::Normal });
        scene.route_only(&client.key, &service.key, &route);

        if is_pod(client) {
            let target = model!(client, ServiceClient).target;
            let detail =
                Some(target.as_str()).filter(|target| !target.is_empty() && severity(client) == 0);
            let pill =
                if cell.w < CLIENT_W { cell.centered(cell.w, STATUS_PILL_H - 1.0) } else { *cell };
            let style = PillStyle { detail, is_background: true, ..PillStyle::default() };
            scene.pod(client, pill, style);
        } else {
            client_card(scene, client, *cell, "");
        }
    }

    if let Some(cell) = cells.get(clients.len()) {
        let failing = unnamed.iter().filter(|client| severity(client) > 0).count() as u32;
        let hidden = (all - clients.len()) as u32;
        let count = Overflow { hidden, failing, listing: listing("Pod", "", "") };
        scene.count_context(cell.centered(COUNT_W, COUNT_H), count);
    }
}

/// Draws a dashed outline in place of the clients.
fn draw_no_client(scene: &mut Scene, service: &Item, area: Area, source: Source) {
    const COLUMN_FROM_H: f64 = 100.0;
    const H_IN_COLUMN: f64 = 64.0;
    const W_IN_ROW: f64 = 220.0;

    let cell = if area.h > COLUMN_FROM_H {
        area.centered(area.w, H_IN_COLUMN)
    } else {
        area.centered(W_IN_ROW, area.h)
    };
    scene.painter().arrow(&client_route(cell, source), Look::Absent);
    scene.painter().panel(cell, Look::Absent);

    // Only requests to a cluster IP can be traced to a Service.
    let model = model!(service, Service);
    let has_cluster_ip = model.has_endpoints && model.address != "None";
    let text = if has_cluster_ip { t!("service-label-no-client") } else { "Clients" };
    scene.painter().paragraph(cell.padded(8.0, 4.0), text, T13.quiet());
}

/// Returns the wire from a client to the middle of the card's nearest side.
fn client_route(client: Area, source: Source) -> Vec<Point> {
    let mut route = match source {
        Source::Above(card) => {
            let x = client.center_x();
            vec![(x, client.bottom()), (x, card.y)]
        }
        Source::Left(card) => {
            let y = client.center_y();
            let to_y = card.center_y();
            let trunk = card.x - TRUNK_GAP;
            vec![(client.right(), y), (trunk, y), (trunk, to_y), (card.x, to_y)]
        }
    };
    route.dedup();
    route
}

fn draw_endpoints(
    scene: &mut Scene,
    board: &Board,
    service: &Item,
    model: &Service,
    area: Area,
    source: Source,
) {
    let ready = t!("workload-label-ready", ready = model.ready, all = model.endpoints);
    let is_unexplained = model.selector.is_empty() || board.hides_causes;
    let selected = Selected {
        board,
        subject: service,
        selector: &model.selector,
        split: Split::Below,
        chip_styles: vec![ChipStyle::Beside, ChipStyle::SmallBeside, ChipStyle::SmallBelow(1)],
        details_endpoints: true,
        captions: vec![format!("EndpointSlice: {ready}"), ready],
        others_caption: String::new(),
        empty_text: if is_unexplained {
            t!("service-label-no-endpoints")
        } else {
            t!("service-label-no-match")
        },
    };
    selected.draw(scene, area, source);

    for endpoint in children(board, Some(&service.key), Kind::Endpoint) {
        if let Some(pod) = endpoint.edges.first().filter(|pod| scene.figure(&pod.to).is_some()) {
            scene.stand_in(&endpoint.key, &pod.to);
        }
    }
}

/// Draws the name that an ExternalName Service stands for.
fn draw_alias(scene: &mut Scene, model: &Service, area: Area, source: Source) {
    const PANEL_H_MAX: f64 = 170.0;
    const NAME_H_SHARE: f64 = 0.4;

    let panel = area.centered(area.w, PANEL_H_MAX);
    let (panel, wire) = match source {
        Source::Above(card) => {
            let x = card.center_x();
            (Area { y: area.y, ..panel }, [(x, card.bottom()), (x, area.y)])
        }
        Source::Left(card) => (panel, [card.right_center(), (area.x, card.center_y())]),
    };

    let painter = scene.painter();
    painter.arrow(&wire, Look::Normal);
    painter.region(panel, Look::Normal);

    let (name, text) = panel.padded(12.0, 10.0).split_top(panel.h * NAME_H_SHARE, 0.0);
    let heading = Heading { glyph: "", caption: "externalName", name: &model.address };
    painter.stacked_heading(name, heading);
    painter.paragraph(text, t!("service-label-alias"), T13.quiet());
}
