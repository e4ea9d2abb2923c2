//! One row of the Ingress diagram: a rule, the status that a request gets, the Service and its Pods.

use std::rc::Rc;

use i18n::t;
use protocol::model::ingress::{Hop, Route};
use protocol::{Handle, HandleKind, Item, Kind};

use crate::area::{Area, Point};
use crate::board::Board;
use crate::diagrams::area::{children, model};
use crate::diagrams::fitting::{cut, priority};
use crate::diagrams::overflow::hide;
use crate::diagrams::pods::PodGrid;
use crate::diagrams::subject::first_fitting;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Look, PANEL_RADIUS, PillStyle};
use crate::style::{Ink, T12, T13, T15, T18, T20, TextStyle};
use crate::text::width_of;

const CARD_H_MAX: f64 = 68.0;
/// From this height, a card has two lines.
const TWO_LINES_FROM_H: f64 = 36.0;
/// From this height, a row has space for the cause of a failure below its cards.
const NOTE_FROM_H: f64 = 66.0;
/// From this width, Pods can have names.
const NAMED_FROM_W: f64 = 140.0;
const DOT_PITCH: f64 = 19.0;

/// The places in a row.
struct Columns {
    rule: Area,
    service: Area,
    pods: Area,
}

/// What a rule's or a Service's card says.
struct Card<'a> {
    /// The small first line, from the longest form to the shortest.
    captions: &'a [&'a str],
    caption_look: Look,
    name: &'a str,
    is_path: bool,
    look: Look,
    handle: Option<&'a Handle>,
}

impl Columns {
    fn of(row: Area) -> Columns {
        let (status_w, gap) = if row.w >= 560.0 { (58.0, 30.0) } else { (40.0, 22.0) };
        let weights = if row.w >= 560.0 { [1.0, 0.95, 1.15] } else { [2.6, 2.3, 1.0] };
        let parts = Area { w: row.w - status_w - gap, ..row }.columns(&weights, 0.0);

        let card_h = if row.h >= NOTE_FROM_H {
            (row.h - 22.0).min(CARD_H_MAX)
        } else {
            (row.h - 6.0).min(44.0)
        };
        let card = |part: Area| part.centered(part.w, card_h);
        Columns {
            rule: card(parts[0]),
            service: card(parts[1]).moved(status_w, 0.0),
            pods: match parts[2].w >= NAMED_FROM_W {
                true => parts[2].padded(0.0, 3.0),
                false => card(parts[2]),
            }
            .moved(status_w + gap, 0.0),
        }
    }
}

/// Draws a row. The wires meet its cards at the middle of its height.
pub fn draw(scene: &mut Scene, board: &Board, rule: &Rc<Item>, area: Area) {
    let route = model!(rule, Route);
    let columns = Columns::of(area);
    let y = area.center_y();

    draw_rule(scene, rule, &route, columns.rule);
    let to_service = [(columns.rule.right(), y), (columns.service.x, y)];
    draw_status(scene.painter(), rule, &route, to_service, columns.rule.h);

    if area.h >= NOTE_FROM_H && route.fails_at.is_some() {
        let at = (area.x + 4.0, columns.rule.bottom() + 11.0);
        let width = if columns.pods.h > columns.rule.h {
            columns.pods.x - at.0 - 6.0
        } else {
            area.w - 4.0
        };
        scene.painter().label_if_fits(at, width, &rule.state.note, T12.ink(Ink::Failed));
    }

    let Some(service) = children(board, Some(&rule.key), Kind::Service).next() else { return };
    let look = wire_look(&route, Hop::Service);
    match look {
        Look::Failed if columns.rule.h < TWO_LINES_FROM_H => {}
        _ => draw_wire(scene.painter(), to_service, look),
    }
    scene.route_only(&rule.key, &service.key, &to_service);
    draw_service(scene, board, service, &route, columns.service);

    if route.endpoints.is_some() {
        let to_pods = [(columns.service.right(), y), (columns.pods.x, y)];
        draw_wire(scene.painter(), to_pods, wire_look(&route, Hop::Pods));
        draw_pods(scene, board, service, &route, columns.pods, to_pods);
    }
}

/// Returns the look of the wire that leads to a hop.
fn wire_look(route: &Route, to: Hop) -> Look {
    match route.fails_at {
        Some(hop) if hop == to => Look::Failed,
        Some(hop) if hop < to => Look::Absent,
        Some(_) => Look::Normal,
        None => Look::Ready,
    }
}

fn draw_wire(painter: &mut Painter, [from, to]: [Point; 2], look: Look) {
    if look == Look::Failed {
        painter.wire(&[from, to], look);
        painter.failure(((from.0 + to.0) / 2.0, to.1));
    } else {
        painter.arrow(&[from, to], look);
    }
}

/// Draws the status that a request gets, above the wire to the Service.
fn draw_status(
    painter: &mut Painter,
    rule: &Item,
    route: &Route,
    [from, to]: [Point; 2],
    card_h: f64,
) {
    let color = if route.fails_at.is_some() { Ink::Failed } else { Ink::Ready };
    let is_large = card_h >= 48.0 && to.0 - from.0 >= 50.0;
    let rise = match (card_h >= TWO_LINES_FROM_H, wire_look(route, Hop::Service)) {
        // In a low row, the status takes the place of the wire and its cross.
        (false, Look::Failed) => 0.0,
        (false, _) => 10.0,
        (true, _) if is_large => 21.0,
        (true, Look::Failed) => 17.0,
        (true, _) => 13.0,
    };

    let at = ((from.0 + to.0) / 2.0 - 1.0, from.1 - rise);
    let style = (if is_large { T18 } else { T13 }).bold().centered().ink(color);
    let is_drawn = painter.label_if_fits(at, to.0 - from.0 - 4.0, &rule.state.word, style);
    if !is_drawn && rise == 0.0 {
        painter.failure(at);
    }
}

fn draw_rule(scene: &mut Scene, rule: &Rc<Item>, route: &Route, area: Area) {
    let host = if rule.name.is_empty() { t!("ingress-label-any-host") } else { &rule.name };
    let with_headers = format!("{host} · {}", route.headers);
    let captions: &[&str] =
        if route.headers.is_empty() { &[host] } else { &[&with_headers, &route.headers] };

    let url = format!("{}{}", rule.name, rule.label);
    let card = Card {
        captions,
        caption_look: Look::Normal,
        name: if area.h >= TWO_LINES_FROM_H { &rule.label } else { &url },
        is_path: true,
        look: if route.fails_at.is_some() { Look::Failed } else { Look::Normal },
        handle: rule.handle(HandleKind::Path),
    };
    card.draw(scene, rule, area);
}

fn draw_service(scene: &mut Scene, board: &Board, service: &Rc<Item>, route: &Route, area: Area) {
    let port = format!("port {}", route.port);
    let with_port = format!("Service · {port}");
    let no_port = t!("ingress-label-no-port", port = route.port);
    let usual = [with_port.as_str(), "Service"];

    let is_at_fault = route.fails_at == Some(Hop::Service);
    let (captions, caption_look, look): (&[&str], _, _) = match route.endpoints {
        _ if board.hides_causes => (&usual, Look::Normal, Look::Normal),
        None => (&[t!("ingress-label-not-found")], Look::Failed, Look::Absent),
        Some(_) if is_at_fault => (&[&no_port], Look::Failed, Look::Failed),
        Some(_) if !route.split.is_empty() => (&[&route.split], Look::Normal, Look::Normal),
        Some(_) => (&usual, Look::Normal, Look::Normal),
    };

    let handle = service.handle(HandleKind::Backend);
    let card = Card { captions, caption_look, name: &service.label, is_path: false, look, handle };
    card.draw(scene, service, area);
}

impl Card<'_> {
    fn draw(&self, scene: &mut Scene, item: &Rc<Item>, area: Area) {
        scene.cover([area.x, area.y, area.w, area.h]);
        scene.object(item, area, PANEL_RADIUS, &mut |painter, card| {
            painter.panel(card, self.look);

            let is_small = card.h < 44.0 || card.w < 150.0;
            let radius = if is_small { 11.0 } else { 14.0 };
            let inner = card.inset(if is_small { 7.0 } else { 11.0 });
            let (knob, mut text) =
                inner.split_right(self.handle.map_or(0.0, |_| 2.0 * radius), 0.0);
            painter.knob((knob.center_x() + 2.0, knob.center_y()), radius, self.handle);

            let caption_w = self.captions.last().map_or(0.0, |it| width_of(it, T12));
            if !self.is_path && text.w - 30.0 >= width_of(self.name, T15.bold()).max(caption_w) {
                let icon;
                (icon, text) = text.split_left(22.0, 8.0);
                painter.icon((icon.center_x(), icon.center_y()), icon.w, "k-service");
            }
            self.draw_text(painter, text);
        });
    }

    fn draw_text(&self, painter: &mut Painter, area: Area) {
        let font = if self.is_path { T12.bold().mono() } else { T12.bold() };
        let sizes: &[TextStyle] = match area.h {
            52.0.. => &[T20, T18, T15, T13],
            TWO_LINES_FROM_H.. => &[T15, T13],
            _ => &[T13],
        };
        let mut styles = sizes.iter().map(|size| font.sized(*size));
        let style = styles.find(|style| width_of(self.name, *style) <= area.w);
        let style = style.unwrap_or(font);

        let y = area.center_y();
        if area.h < TWO_LINES_FROM_H {
            return painter.name((area.x, y), area.w, self.name, style);
        }

        let (above, below) = if area.h >= 52.0 { (12.0, 8.5) } else { (8.5, 7.5) };
        let caption = first_fitting(self.captions, area.w, T12);
        painter.name((area.x, y - above), area.w, caption, T12.ink(self.caption_look.ink()));
        painter.name((area.x, y + below), area.w, self.name, style);
    }
}

/// Draws a Service's Pods in a region: with their names if they all fit, and otherwise as dots.
fn draw_pods(
    scene: &mut Scene,
    board: &Board,
    service: &Item,
    route: &Route,
    area: Area,
    wire: [Point; 2],
) {
    let mut grid = PodGrid::of_children(board, service, &route.selector);
    if grid.slots.iter().all(Option::is_none) {
        let area = area.centered(area.w, CARD_H_MAX);
        let text = first_fitting(&[t!("service-label-no-endpoints"), "0"], area.w - 8.0, T12);
        scene.painter().region(area, Look::Absent);
        return scene.painter().label(
            (area.center_x(), area.center_y()),
            area.w,
            text,
            T12.quiet().centered(),
        );
    }

    grid.pill_h_max = Some(46.0);
    let placement = grid.clone().place(area.padded(6.0, 4.0).at_least(24.0));
    let count = grid.slots.iter().flatten().count() + grid.unsent.hidden as usize;
    let named = placement.pills.iter().map(|(_, pill)| *pill).reduce(Area::union);

    if let Some(pills) =
        named.filter(|_| area.w >= NAMED_FROM_W && area.h >= 32.0 && placement.pills.len() == count)
    {
        scene.painter().region(area.centered(area.w, pills.h + 12.0), Look::Normal);
        placement.draw(scene, &|_| PillStyle { is_background: true, ..PillStyle::default() });
    } else {
        draw_dots(scene, grid, area);
    }

    for pod in children(board, Some(&service.key), Kind::Pod) {
        scene.route_only(&service.key, &pod.key, &wire);
    }
}

/// Draws Pods as dots. If they don't all fit, one button counts them.
fn draw_dots(scene: &mut Scene, mut grid: PodGrid<'_>, area: Area) {
    grid.slots.retain(Option::is_some);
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
    scene.painter().region(area.centered(area.w, dots.h + 18.0), Look::Normal);
    for (index, pod) in grid.slots.into_iter().flatten().enumerate() {
        let x = dots.x + ((index % columns) as f64 + 0.5) * DOT_PITCH;
        let y = dots.y + ((index / columns) as f64 + 0.5) * DOT_PITCH;
        scene.pod_dot(pod, (x, y), 14.0);
    }
}

/// Draws the response to requests that match no rule.
pub fn draw_fallback(scene: &mut Scene, item: &Rc<Item>, area: Area) {
    let state = &item.state;
    let words =
        [(item.label.as_str(), T12.quiet()), (&state.word, T13.bold()), (&state.note, T12.quiet())];
    let text_w: f64 = words.iter().map(|(text, style)| width_of(text, *style) + 8.0).sum();

    let area = Area { w: area.w.min(text_w + 8.0), ..area };
    scene.object(item, area, 9.0, &mut |painter, area| {
        painter.rounded(area, 9.0, "shape-region");
        painter.words(10.0, area.center_y() + 4.5, 8.0, &words);
    });
}
