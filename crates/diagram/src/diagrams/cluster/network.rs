//! The network below the nodes: the horizontal bus along which requests travel, the external
//! clients and the Services.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::{Dimensions, TILES_FROM};
use crate::board::Board;
use crate::diagrams::{fact_at, omitted, places_by_severity};
use crate::painter::Painter;
use crate::scene::{Figure, Scene};
use crate::text::width_of;

/// The total height below the nodes.
pub(super) const HEIGHT: f64 = 88.0;
/// The distance from the nodes to the bus.
const DROP: f64 = 23.0;
const SERVICE_H: f64 = 38.0;
/// The minimum width of a Service in the regular and the narrow layout.
const SERVICE_W: (f64, f64) = (168.0, 104.0);
/// The key of the item for external clients.
const VISITORS: &str = "client/visitors";

/// The route from the bus up to one node.
struct Uplink {
    node: Rc<str>,
    way: Vec<(f64, f64)>,
    /// Whether other nodes lie below this one, so that the route passes between them.
    above: bool,
}

impl Uplink {
    /// Returns the routes to all nodes, from a bus that starts at the given point.
    fn all(scene: &Scene, form: &Dimensions, (left, network): (f64, f64)) -> Vec<Uplink> {
        const AWAY: f64 = 20.0;
        let is_node = |item: &Rc<Item>| item.kind == Kind::Node;
        let nodes = || scene.figures().filter(|figure| figure.item.as_ref().is_some_and(is_node));
        let last = nodes().map(|node| node.y + node.h).fold(0.0, f64::max);
        let uplink = |node: &Rc<Figure>| {
            let (center, y, first) = (node.center().0, node.y + node.h, left + AWAY);
            let above = y < last;
            // A node that is only partly above the bus still gets a straight line.
            let straight = if first <= node.x + node.w - AWAY { center.max(first) } else { center };
            let aside = node.x - form.gap / 2.0;
            let aside = if aside < left { node.x + node.w + form.gap / 2.0 } else { aside };
            let x = if above { aside } else { straight };
            let mut way = vec![(x.max(first), network)];
            if first > x {
                way.extend([(first, last + 8.0), (x, last + 8.0)]);
            }
            way.push((x, if above { y + 4.0 } else { y }));
            Uplink { node: Rc::from(node.key().unwrap_or_default()), way, above }
        };
        nodes().map(uplink).collect()
    }
}

/// Draws the network below nodes that end at `top`. Returns its bottom edge.
pub(super) fn network(
    scene: &mut Scene,
    board: &Board,
    form: &Dimensions,
    w: f64,
    top: f64,
) -> f64 {
    let outside = board.item(VISITORS);
    if board.root(Kind::Service).is_none() && outside.is_none() {
        return top + form.foot;
    }
    let (y, begin) = (top + DROP, form.margin + if form.narrow { 64.0 } else { 196.0 });
    let uplinks = Uplink::all(scene, form, (outside.map_or(form.margin, |_| begin), y));
    let (mut left, mut right) = (outside.map_or(w, |_| begin), 0.0_f64);
    for (i, uplink) in uplinks.iter().enumerate() {
        if outside.is_some() {
            scene.route_only(VISITORS, &uplink.node, &[&[(begin, y)], &uplink.way[..]].concat());
        }
        for other in uplinks[i + 1..].iter().filter(|_| uplinks.len() < TILES_FROM) {
            let all: Vec<(f64, f64)> = uplink.way.iter().rev().chain(&other.way).copied().collect();
            scene.route_only(&uplink.node, &other.node, &all);
        }
        if !uplink.above {
            scene.painter().line(&uplink.way, "edge");
        }
        (left, right) = (left.min(uplink.way[0].0), right.max(uplink.way[0].0));
    }
    scene.painter().across(left, right.max(left), y, "edge");
    if let Some(item) = outside {
        external_clients(scene, form, item, (y, begin - form.margin - 4.0));
    }
    services(scene, board, form, &uplinks, [form.margin, top, w - form.margin]);
    top + HEIGHT + form.foot
}

/// Draws the external clients at the start of the bus, with their request rate.
fn external_clients(
    scene: &mut Scene,
    form: &Dimensions,
    item: &Rc<Item>,
    (network, w): (f64, f64),
) {
    const H: f64 = 36.0;
    let class = match item.state.mark {
        StatusIcon::Failed => "t12 b badt",
        StatusIcon::Ready => "t12 b okt",
        _ => "t12 q",
    };
    scene.item(item, [form.margin, network - H / 2.0, w, H, 4.0], "client", |painter| {
        painter.rect(0.0, 0.0, w, H, 4.0, "hit");
        if form.narrow {
            return painter.fitted(0.0, H / 2.0 + 4.5, w, &item.label, class);
        }
        painter.glyph("k-client", 0.0, 4.0, 28.0);
        painter.fitted(34.0, 15.0, w - 34.0, &item.label, "t13 b");
        painter.fitted(34.0, 32.0, w - 34.0, &item.state.word, class);
    });
}

/// Draws the Services below the bus, because a Service belongs to no node.
fn services(
    scene: &mut Scene,
    board: &Board,
    form: &Dimensions,
    uplinks: &[Uplink],
    [left, top, right]: [f64; 3],
) {
    let (room, y) = (right - left, top + HEIGHT - SERVICE_H);
    let cols = (room / if form.narrow { SERVICE_W.1 } else { SERVICE_W.0 }).floor();
    let w = room / cols;
    let (shown, hidden) = places_by_severity(board, None, &[Kind::Service], cols as usize);
    let Some(last) = shown.iter().flatten().next_back() else { return };
    hidden.iter().for_each(|item| scene.stand_in(&item.key, &last.key));
    let count = hidden.len() + omitted(board, "services");
    if count > 0 {
        scene.painter().text(right, y - 5.0, t!("shared-label-more-services", count), "t12 q e");
    }
    // All Services share one box, connected to the bus by one line.
    let hook = match uplinks {
        // Connect between two nodes. A straight line would suggest that a Service belongs to one
        // node.
        [.., one, other] if board.item(VISITORS).is_some() => (one.way[0].0 + other.way[0].0) / 2.0,
        _ => (left + right) / 2.0,
    };
    let network = top + DROP;
    // Draw only the missing part of the bus, because a line drawn twice looks thicker.
    let from =
        uplinks.iter().map(|uplink| uplink.way[0].0.min(hook)).reduce(f64::max).unwrap_or(hook);
    scene.painter().line(&[(from, network), (hook, network), (hook, y)], "edge");
    scene.painter().rect(left, y, room, SERVICE_H, 4.0, "card edged");
    for (place, item) in shown.into_iter().enumerate() {
        let Some(item) = item else { continue };
        let x = left + place as f64 * w;
        let up = [(hook, y), (hook, network)];
        for uplink in uplinks {
            scene.route_only(&item.key, &uplink.node, &[&up, &uplink.way[..]].concat());
        }
        if place > 0 {
            scene.painter().down(x, y + 6.0, y + SERVICE_H - 6.0, "edge hair");
        }
        scene.item(item, [x, y, w, SERVICE_H, 4.0], "service", |painter| service(painter, item, w));
    }
}

/// Draws a Service's name, and below it the address or its problem.
fn service(painter: &mut Painter, item: &Item, w: f64) {
    const INSET: f64 = 10.0;
    const KIND: &str = "Service";
    let (room, silent) = (w - 2.0 * INSET, item.state.mark == StatusIcon::NotReady);
    painter.rect(0.0, 0.0, w, SERVICE_H, 4.0, if silent { "shutb" } else { "hit" });
    // Omit the word "Service" if the name needs the space.
    if width_of(KIND, "t12") + 5.0 + width_of(&item.label, "t13 b") <= room {
        painter.words(INSET, 16.0, 5.0, &[(KIND, "t12 q"), (&item.label, "t13 b")]);
    } else {
        painter.fitted(INSET, 16.0, room, &item.label, "t12 b");
    }
    let address = fact_at(item, 0);
    if silent {
        painter.fitted(INSET, 31.0, room, &item.state.word, "t12 badt");
    } else if width_of(address, "t12") <= room {
        painter.text(INSET, 31.0, address, "t12 q");
    }
}
