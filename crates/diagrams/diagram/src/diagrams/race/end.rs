//! The layout of a Pod's termination: a lane per component, from the Pod at the top to the requests
//! at the bottom, with arrows for notifications. The period in which the Pod has stopped but still
//! receives requests is shaded.

use std::rc::Rc;

use i18n::t;
use protocol::model::pod::Timeline;
use protocol::{Item, Kind, StatusIcon};

use super::{DOT, Lanes, NEAR, draw_name, forms, requests};
use crate::area::{Area, Point};
use crate::board::Board;
use crate::diagrams::area::children;
use crate::diagrams::header::Header;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Card, Look};
use crate::style::{Ink, T12};
use crate::text::{lines, width_of};

/// The lanes from the top. Those of kube-proxy follow, and then the requests.
const POD: usize = 0;
const KUBELET: usize = 1;
const API_SERVER: usize = 2;
const ENDPOINTS: usize = 3;
const FIRST_PROXY: usize = 4;
/// The number of lanes reserved for kube-proxy.
const PROXY_LANES: usize = 2;
/// From this height, the Service has a header card.
const HEADER_FROM_H: f64 = 300.0;
const ARROW_HEAD: f64 = 8.0;
/// The space before the text in a bar or after it, and before the text after a dot.
const BAR_PADDING: f64 = 8.0;
const EVENT_TEXT_GAP: f64 = 12.0;
const WAIT_BAR_H: f64 = 20.0;
/// From this distance between lanes, an event's text can have two lines.
const TWO_LINES_FROM_PITCH: f64 = 40.0;

/// The items of a termination.
struct Termination<'a> {
    pod: &'a Rc<Item>,
    kubelet: &'a Rc<Item>,
    api_server: &'a Rc<Item>,
    endpoints: &'a Rc<Item>,
    /// Sorted by the time of their update, so that arrows only cross lanes that are already
    /// updated.
    proxies: Vec<&'a Rc<Item>>,
}

/// Draws a termination. `head` has the requests. Returns the bottom y.
pub fn draw(
    scene: &mut Scene,
    board: &Board,
    head: &Rc<Item>,
    timeline: &Timeline,
    mut area: Area,
) -> f64 {
    let has_header = head.kind == Kind::Service && area.h >= HEADER_FROM_H;
    if has_header {
        let failed = head.spans.iter().filter(|span| span.mark == StatusIcon::Failed).count();
        let status = t!("lane-failed", count = failed);
        let card = Header { status, ..Header::new(head, "Service") }.draw(scene, board, area);
        area = area.below(card.bottom() + 10.0);
    }

    let termination = Termination::of(board, head);
    let proxy_lanes = match &termination {
        Some(termination) if termination.proxies.is_empty() => 0,
        Some(termination) => termination.proxies.len().max(PROXY_LANES),
        None => 1,
    };
    let last = FIRST_PROXY + proxy_lanes;
    let lanes = Lanes::draw(scene.painter(), area, last + 1, timeline.window);
    match termination {
        Some(termination) => termination.draw(scene, &lanes),
        None => draw_preview(scene.painter(), &lanes),
    }

    let captions = [&*t!("lane-to", target = timeline.target)];
    let card = Card { name: t!("lane-requests"), captions: &captions, ..Card::default() };
    if has_header {
        draw_name(scene.painter(), lanes.name_area(last), card, Look::Normal)
    } else {
        lanes.draw_item(scene, last, head, card)
    }
    requests::draw(scene.painter(), &lanes, last, head);
    lanes.panel.bottom()
}

/// Describes what would happen if a Pod terminated.
fn draw_preview(painter: &mut Painter, lanes: &Lanes) {
    let steps = [
        ("Pod", t!("lane-preview-pod")),
        ("kubelet", t!("lane-preview-kubelet")),
        (t!("lane-api-server"), t!("lane-preview-api-server")),
        ("EndpointSlice", t!("lane-preview-endpoints")),
        ("kube-proxy", t!("lane-preview-kube-proxy")),
    ];
    for (lane, (name, action)) in steps.into_iter().enumerate() {
        draw_name(painter, lanes.name_area(lane), Card { name, ..Card::default() }, Look::Absent);

        let style = lanes.text_style().ink(Ink::OnTimeQuiet);
        let at = (lanes.left(), lanes.y(lane));
        painter.label_if_fits(at, lanes.right() - lanes.left(), action, style);
    }
}

impl<'a> Termination<'a> {
    fn of(board: &'a Board, head: &Item) -> Option<Termination<'a>> {
        let first = |kind: Kind| children(board, Some(&head.key), kind).next();
        let mut proxies: Vec<_> = children(board, Some(&head.key), Kind::KubeProxy).collect();
        base::sort::by_key(&mut proxies, |proxy| rules_updated_at(proxy).unwrap_or(u64::MAX));

        Some(Termination {
            pod: first(Kind::Pod)?,
            kubelet: first(Kind::Kubelet)?,
            api_server: first(Kind::ApiServer)?,
            endpoints: first(Kind::ControllerManager)?,
            proxies,
        })
    }

    fn draw(&self, scene: &mut Scene, lanes: &Lanes) {
        self.draw_names(scene, lanes);

        let painter = scene.painter();
        let stopped = self.pod.spans.iter().find(|span| span.mark == StatusIcon::Failed);
        let old_rules = self.proxies.iter().filter_map(|proxy| proxy.spans.first());
        let to = old_rules.map(|span| lanes.axis.ends(span).1).fold(0.0, f64::max);
        if let Some(from) = stopped.map(|span| lanes.axis.ends(span).0).filter(|from| *from < to) {
            lanes.shade(painter, (from, to), Look::Failed);
        }

        // The arrows to the nodes run along the EndpointSlice lane, and cross the nodes above
        // theirs.
        let updates = self.proxies.iter().filter_map(|proxy| rules_updated_at(proxy));
        let updates: Vec<f64> = updates.map(|at| lanes.axis.x(at as f64)).collect();
        draw_bars(painter, lanes, POD, self.pod, &[]);
        for (index, proxy) in self.proxies.iter().enumerate() {
            let crossings = updates.get(index + 1..).unwrap_or_default();
            draw_bars(painter, lanes, FIRST_PROXY + index, proxy, crossings);
        }

        self.draw_arrows(painter, lanes, &updates);
        draw_events(painter, lanes, KUBELET, self.kubelet, None);
        draw_events(painter, lanes, API_SERVER, self.api_server, None);
        draw_events(painter, lanes, ENDPOINTS, self.endpoints, updates.last().copied());
    }

    fn draw_names(&self, scene: &mut Scene, lanes: &Lanes) {
        let mut draw = |lane: usize, item: &Rc<Item>, captions: &[&str]| {
            let card = Card { name: &item.label, captions, ..Card::default() };
            lanes.draw_item(scene, lane, item, card);
        };
        draw(POD, self.pod, &[]);
        draw(KUBELET, self.kubelet, &[&self.kubelet.name]);
        draw(API_SERVER, self.api_server, &[]);
        draw(ENDPOINTS, self.endpoints, &[t!("lane-controller")]);

        for (index, proxy) in self.proxies.iter().enumerate() {
            let ranked = format!("{}, {}", proxy.name, proxy.state.note);
            let captions: &[&str] =
                if proxy.state.note.is_empty() { &[&proxy.name] } else { &[&ranked, &proxy.name] };
            draw(FIRST_PROXY + index, proxy, captions);
        }
    }

    /// Draws the notifications: from the API server to the kubelet and the Pod, and to the
    /// EndpointSlice controller and the nodes, whose rules change at the x of `updates`.
    fn draw_arrows(&self, painter: &mut Painter, lanes: &Lanes, updates: &[f64]) {
        let event = |lane: usize, item: &Item| {
            let last = item.spans.iter().rfind(|span| span.to.is_none())?;
            Some((lanes.axis.x(last.from as f64), lanes.y(lane)))
        };
        let Some(deleted) = event(API_SERVER, self.api_server) else { return };
        let half_bar = lanes.bar_h() / 2.0;

        if let Some((x, y)) = event(KUBELET, self.kubelet) {
            draw_cause(painter, deleted, (x, y));
            painter.pointed(&[(x, y), (x, lanes.y(POD) + half_bar)], ARROW_HEAD, "on-time");
        }

        let Some((x, y)) = event(ENDPOINTS, self.endpoints) else { return };
        if self.endpoints.edges.iter().any(|edge| edge.live) {
            draw_cause(painter, deleted, (x, y));
        }
        for (index, update) in updates.iter().enumerate() {
            let update = update.max(x);
            let top = lanes.y(FIRST_PROXY + index) - half_bar;
            painter.pointed(&[(x, y), (update, y), (update, top)], ARROW_HEAD, "on-time");
        }
    }
}

/// Returns the time at which a node updated its rules.
fn rules_updated_at(proxy: &Item) -> Option<u64> {
    proxy.spans.iter().find(|span| span.mark == StatusIcon::Ready).map(|span| span.from)
}

/// Draws an arrow from an event to the one in another lane that it caused.
fn draw_cause(painter: &mut Painter, (x, y): Point, (to_x, to_y): Point) {
    let tip_y = to_y + (DOT + 1.0).copysign(y - to_y);
    let middle = (y + to_y) / 2.0;
    if to_x - x < NEAR {
        painter.pointed(&[(to_x, y), (to_x, tip_y)], ARROW_HEAD, "on-time");
    } else {
        // The later lane has a bar for the wait, so the arrow stays between the lanes.
        let points = [(x, y), (x, middle), (to_x, middle), (to_x, tip_y)];
        painter.pointed(&points, ARROW_HEAD, "on-time");
    }
}

/// Draws a lane's states as bars. Arrows cross the lane at the x of `crossings`.
fn draw_bars(painter: &mut Painter, lanes: &Lanes, lane: usize, item: &Item, crossings: &[f64]) {
    for span in &item.spans {
        let (from, to) = lanes.axis.ends(span);
        if to <= from {
            continue;
        }
        let look = match (item.kind, span.mark) {
            (Kind::KubeProxy, StatusIcon::Ready) => Look::Normal,
            (_, StatusIcon::Ready) => Look::Ready,
            (_, mark) => Look::of_problem(mark),
        };
        let bar = lanes.bar(lane, (from, to - 2.0));
        painter.time_bar(bar, &[], look);

        // The text starts after the last arrow that would cross it.
        let style = lanes.text_style().bold();
        let text_end = from + 14.0 + width_of(&span.word, style);
        let crossing = crossings.iter().rfind(|x| (from..text_end.min(to)).contains(x));
        let left = crossing.unwrap_or(&from) + BAR_PADDING;
        let at = (left, bar.center_y());
        let is_named = painter.first_label(at, to - left - 5.0, &forms(&span.word), style);
        if !is_named && look == Look::Failed {
            lanes.caption(
                painter,
                (bar.right() + BAR_PADDING, at.1),
                lanes.right(),
                &forms(&span.word),
            );
        }
    }
}

/// Draws a lane's events as dots and its waits as bars. An arrow runs along it until `arrow_end`.
fn draw_events(
    painter: &mut Painter,
    lanes: &Lanes,
    lane: usize,
    item: &Item,
    arrow_end: Option<f64>,
) {
    let y = lanes.y(lane);
    for span in &item.spans {
        let (from, to) = lanes.axis.ends(span);
        if span.to.is_some() {
            let bar = lanes.bar(lane, (from, to)).centered(to - from, WAIT_BAR_H);
            painter.time_bar(bar, &[&span.word], Look::Normal);
            continue;
        }

        painter.circle(from, y, DOT, "time-event");
        let texts = forms(&span.word);
        let left = arrow_end.unwrap_or(from).max(from) + EVENT_TEXT_GAP;
        let right = lanes.right() + 10.0;
        if lanes.caption(painter, (left, y), right, &texts).is_some() {
            continue;
        }

        if arrow_end.is_some() {
            lanes.caption(painter, (from + EVENT_TEXT_GAP, y - 10.0), right, &texts);
        } else if let [first, second] = &lines(&span.word, right - left, T12, 3)[..]
            && lanes.pitch >= TWO_LINES_FROM_PITCH
        {
            painter.label((left, y - 7.5), right - left, first, T12.ink(Ink::OnTime));
            painter.label((left, y + 7.5), right - left, second, T12.ink(Ink::OnTime));
        }
    }
}
