//! The API server beside the node: the assigned Pods, a Pod's status and the Lease, with their
//! wires.

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::kubelet::Part;
use protocol::{Item, Kind, Listing, Overflow, StatusIcon};

use super::{Drawing, STEP_STATUS, part_of};
use crate::area::{Area, Point, count_fitting};
use crate::diagrams::area::children;
use crate::diagrams::inside::PILL_FRAME_W;
use crate::diagrams::overflow::{left_out, listing};
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Look, PANEL_RADIUS, PillStyle, STEEL_HEAD, short_status};
use crate::style::{Ink, T12, T13, T15};
use crate::text::width_of;

const CAPTION_H: f64 = 22.0;
const GAP: f64 = 5.0;
const FRAME_RADIUS: f64 = 12.0;
/// The range of a card's height, and its share of the API server's.
const CARD_H_MIN: f64 = 38.0;
const CARD_H_MAX: f64 = 58.0;
const CARD_H_SHARE: f64 = 0.22;
const CARD_TEXT_H_MAX: f64 = 42.0;
/// The least height of an assigned Pod, the gap between two, and their greatest distance.
const PILL_H_MIN: f64 = 22.0;
const PILL_GAP: f64 = 3.0;
const PILL_PITCH_MAX: f64 = 37.0;
const HEARTBEAT_ICON: f64 = 18.0;
/// The place of a heartbeat's dot along its wire, and its radius.
const BEAT_SHARE: f64 = 0.75;
const BEAT_RADIUS: f64 = 5.0;
/// Where the two reports turn in the gap, and how far above the kubelet's bottom they leave it.
const STATUS_TURN_SHARE: f64 = 0.3;
const LEASE_TURN_SHARE: f64 = 0.6;
const STATUS_RISE: f64 = 34.0;
const LEASE_RISE: f64 = 16.0;
/// The shares of the assigned Pods, the status and the Lease in a row.
const ROW_WEIGHTS: [f64; 3] = [1.3, 1.1, 0.9];
/// How far a card's text may reach into its right padding.
const TEXT_OVERHANG: f64 = 4.0;

const ROOMY_TITLE_H: f64 = 26.0;
const TITLE_H: f64 = 22.0;
const ROW_TITLE_H: f64 = 20.0;
const LEASE_GAP_SHARE: f64 = 0.04;
const WATCH_HEAD: f64 = 11.0;
const WATCH_Y: f64 = 14.0;
const LIST_PADDING: f64 = 4.0;
const TEXT_PADDING: f64 = 8.0;
const COUNT_FROM_H: f64 = 16.0;

/// The objects in the API server.
struct Objects<'a> {
    server: &'a Rc<Item>,
    assigned: Option<&'a Rc<Item>>,
    status: Option<&'a Rc<Item>>,
    lease: Option<&'a Rc<Item>>,
}

impl<'a> Objects<'a> {
    fn new(drawing: &Drawing<'a>) -> Option<Objects<'a>> {
        let server = &drawing.board.root(Kind::ApiServer)?.item;
        let find = |test: fn(&Part) -> bool| {
            let mut items = children(drawing.board, Some(&server.key), Kind::Object);
            items.find(|item| part_of(item).is_some_and(test))
        };
        Some(Objects {
            server,
            assigned: find(|part| matches!(part, Part::Assigned { .. })),
            status: find(|part| matches!(part, Part::Status)),
            lease: find(|part| matches!(part, Part::Heartbeat { .. })),
        })
    }

    /// Draws the API server's frame. Returns the area inside.
    fn draw_frame(&self, scene: &mut Scene, area: Area, title_h: f64) -> Area {
        scene.object(self.server, area, FRAME_RADIUS, &mut |painter, local| {
            painter.titled_frame(local, &self.server.label, title_h);
            if self.server.state.mark == StatusIcon::Off {
                painter.rounded(local, FRAME_RADIUS, "stopped-outline");
            }
        });
        area.below(area.y + title_h).padded(GAP + 1.0, GAP)
    }

    fn draw_cards(&self, scene: &mut Scene, drawing: &Drawing<'_>, cards: [Area; 3]) {
        if let Some(item) = self.assigned {
            draw_assigned(scene, drawing, item, cards[0]);
        }
        if let Some(item) = self.status {
            scene.result_at_step(STEP_STATUS + 1, |scene| draw_status(scene, item, cards[1]));
        }
        if let Some(item) = self.lease {
            draw_lease(scene, item, cards[2]);
        }
    }

    /// Draws the watch, the status update and the heartbeat, each from its sender.
    fn draw_wires(&self, painter: &mut Painter, drawing: &Drawing<'_>, ways: [&[Point]; 3]) {
        let kubelet = drawing.kubelet;
        if !kubelet.is_running || !kubelet.is_connected {
            let look = if kubelet.is_running { Look::Failed } else { Look::Absent };
            for way in ways {
                painter.wire(way, look);
            }
            return;
        }

        let [watch, status, heartbeat] = ways;
        painter.pointed(watch, WATCH_HEAD, "lane is-active");
        if self.status.is_some() {
            painter
                .at_step(STEP_STATUS, |painter| painter.pointed(status, STEEL_HEAD, "is-active"));
        }
        painter.pointed(heartbeat, STEEL_HEAD, "is-active");

        // A dot on its wire shows a heartbeat that has just been sent.
        if let Some(Part::Heartbeat { is_fresh: true }) =
            self.lease.and_then(|lease| part_of(lease))
            && let [_, (x, top), (_, bottom), _] = *heartbeat
        {
            painter.circle(x, top + (bottom - top) * BEAT_SHARE, BEAT_RADIUS, "cycle-request");
        }
    }
}

/// Draws the API server left of the kubelet.
pub fn draw_column(scene: &mut Scene, drawing: &Drawing<'_>, area: Area, kubelet: Area) {
    let Some(objects) = Objects::new(drawing) else { return };
    let inside =
        objects.draw_frame(scene, area, if drawing.is_roomy { ROOMY_TITLE_H } else { TITLE_H });

    let card_h = (inside.h * CARD_H_SHARE).clamp(CARD_H_MIN, CARD_H_MAX);
    let (lease, rest) = inside.split_bottom(card_h, (inside.h * LEASE_GAP_SHARE).max(GAP));
    let (status, rest) = rest.split_bottom(card_h, GAP);
    let assigned = Area { h: rest.h.min(CAPTION_H + 2.0 * CARD_H_MIN), ..rest };
    objects.draw_cards(scene, drawing, [assigned, status, lease]);

    // The two reports leave the kubelet at different heights, and turn at different places in the
    // gap.
    let left = inside.right();
    let right = kubelet.x;
    let gap = right - area.right();
    let watch_y = assigned.y + WATCH_Y;
    let status_x = area.right() + gap * STATUS_TURN_SHARE;
    let lease_x = area.right() + gap * LEASE_TURN_SHARE;
    let status_y = kubelet.bottom() - STATUS_RISE;
    let lease_y = kubelet.bottom() - LEASE_RISE;
    let report = |from_y: f64, x: f64, card: Area| {
        [(right, from_y), (x, from_y), (x, card.center_y()), (left, card.center_y())]
    };

    let painter = scene.painter();
    let watch = [(left, watch_y), (right, watch_y)];
    let ways = [&watch[..], &report(status_y, status_x, status), &report(lease_y, lease_x, lease)];
    objects.draw_wires(painter, drawing, ways);

    let middle = area.right() + gap / 2.0;
    if drawing.kubelet.is_running && !drawing.kubelet.is_connected {
        painter.failure((middle, watch_y));
    } else if drawing.kubelet.is_running {
        let style = T12.bold().centered().ink(Ink::Accent);
        painter.label_if_fits((middle - 3.0, watch_y - 14.0), gap - 8.0, "watch", style);
    }
}

/// Draws the API server below a node that ends at `node_bottom`.
pub fn draw_row(scene: &mut Scene, drawing: &Drawing<'_>, area: Area, node_bottom: f64) {
    let Some(objects) = Objects::new(drawing) else { return };
    let inside = objects.draw_frame(scene, area, ROW_TITLE_H);
    let cards = inside.columns(&ROW_WEIGHTS, GAP);
    objects.draw_cards(scene, drawing, [cards[0], cards[1], cards[2]]);

    let down = |card: Area| [(card.center_x(), node_bottom), (card.center_x(), area.y)];
    let [top, bottom] = down(cards[0]);
    objects.draw_wires(
        scene.painter(),
        drawing,
        [&[bottom, top], &down(cards[1]), &down(cards[2])],
    );
}

fn draw_assigned(scene: &mut Scene, drawing: &Drawing<'_>, item: &Rc<Item>, card: Area) {
    const MORE_W: f64 = 28.0;

    let Some(&Part::Assigned { hidden, failing }) = part_of(item) else { return };
    let mut pods: Vec<_> = children(drawing.board, Some(&item.key), Kind::Pod).collect();
    base::sort::by_key(&mut pods, |pod| pod.rank);

    let list = card.below(card.y + CAPTION_H).padded(LIST_PADDING, 0.0);
    let count =
        count_fitting((list.h - LIST_PADDING).max(0.0), PILL_H_MIN, PILL_GAP).min(pods.len());
    let has_more = hidden > 0 || count < pods.len();

    scene.object(item, card, PANEL_RADIUS, &mut |painter, local| {
        painter.panel(local, Look::Normal);
        let width = local.w - 12.0 - if has_more { MORE_W } else { 0.0 };
        let texts = [&*item.label, t!("kubelet-label-assigned"), "Pods"];
        painter.first_label((TEXT_PADDING, CAPTION_H / 2.0 + 1.0), width, &texts, T12.quiet());
        if pods.is_empty() && list.h >= COUNT_FROM_H {
            let at = (local.center_x(), CAPTION_H + list.h / 2.0 - 2.0);
            painter.label(at, local.w, &item.state.word, T13.bold().centered().quiet());
        }
    });

    let pitch = ((list.h - 2.0) / count.max(1) as f64).min(PILL_PITCH_MAX);
    for (index, pod) in pods.iter().take(count).enumerate() {
        let area = Area { y: list.y + pitch * index as f64, h: pitch - PILL_GAP, ..list };
        let is_first = drawing.first.is_some_and(|(first, _)| pod.name == first.name);
        draw_pill(scene, pod, area, is_first.then_some(Look::Active));
    }

    let listing = Listing { filter: drawing.kubelet.node.clone(), ..listing("Pod", "", "") };
    let more = left_out(scene, &mut pods.into_iter(), Overflow { hidden, failing, listing });

    // A smaller scale would name no more Pods, so the count is no reason to choose one.
    let button = Area {
        x: card.right() - MORE_W - LIST_PADDING,
        y: card.y + 3.0,
        w: MORE_W,
        h: CAPTION_H - 5.0,
    };
    scene.count_context(button, more);
}

/// Draws a Pod's pill, without its icon if the name needs the space.
fn draw_pill(scene: &mut Scene, pod: &Rc<Item>, area: Area, look: Option<Look>) {
    if width_of(&pod.label, T12.bold()) + PILL_FRAME_W <= area.w {
        let style = PillStyle { look, is_background: true, ..PillStyle::default() };
        return scene.pod(pod, area, style);
    }

    scene.object(pod, area, area.h / 2.0, &mut |painter, local| {
        painter.raised(local, local.h / 2.0, look.unwrap_or(Look::of_problem(pod.state.mark)));
        painter.name(local.center(), local.w - 8.0, &pod.label, T12.bold().centered());
    });
}

/// Draws a card with the first caption that fits. Returns the row for its value.
fn draw_card(painter: &mut Painter, card: Area, captions: &[&str]) -> Area {
    painter.panel(card, Look::Normal);
    let rows = card
        .inset(TEXT_PADDING)
        .centered(card.w, (card.h - 4.0).min(CARD_TEXT_H_MAX))
        .rows(&[1.0, 1.15], 0.0);
    painter.first_label(rows[0].left_center(), rows[0].w + TEXT_OVERHANG, captions, T12.quiet());
    Area { w: rows[1].w + TEXT_OVERHANG, ..rows[1] }
}

/// Draws the first text that fits, as large as possible.
fn draw_value(painter: &mut Painter, row: Area, texts: &[&str], color: Ink) {
    let at = row.left_center();
    let fits = texts.iter().any(|text| {
        let mut styles =
            [T15.bold(), T13.bold(), T12.bold()].into_iter().map(|size| size.ink(color));
        styles.any(|style| painter.label_if_fits(at, row.w, text, style))
    });
    if !fits && let Some(text) = texts.last() {
        painter.label(at, row.w, text, T12.ink(color));
    }
}

fn draw_status(scene: &mut Scene, item: &Rc<Item>, card: Area) {
    let color = match item.state.mark {
        StatusIcon::Ready => Ink::Ready,
        StatusIcon::Creating => Ink::Creating,
        mark => Look::of_problem(mark).ink(),
    };
    scene.object(item, card, PANEL_RADIUS, &mut |painter, local| {
        let row = draw_card(painter, local, &[&item.label, t!("kubelet-label-status")]);
        let word = match item.state.mark {
            StatusIcon::NotReady => crate::shapes::pod_status(item),
            _ => &item.state.word,
        };
        let short = match word {
            "Init:CrashLoopBackOff" => "Init:CrashLoop",
            "Init:ImagePullBackOff" | "Init:ErrImagePull" => "Init:ImagePull",
            _ => short_status(item),
        };
        draw_value(painter, row, &[word, short], color);
    });
}

fn draw_lease(scene: &mut Scene, item: &Rc<Item>, card: Area) {
    let is_overdue = item.state.mark != StatusIcon::Ready;
    scene.object(item, card, PANEL_RADIUS, &mut |painter, local| {
        let row = draw_card(painter, local, &[&item.label, t!("kubelet-label-heartbeat")]);
        let word = &item.state.word;
        let note = &item.state.note;
        if !note.is_empty() {
            return draw_value(painter, row, &[&format!("{word}: {note}"), note], Ink::Failed);
        }

        let (icon, text) = row.split_left(HEARTBEAT_ICON, 5.0);
        let class = if is_overdue { "line-icon quiet" } else { "line-icon heartbeat" };
        painter.glyph_as(
            "h-heartbeat",
            icon.x,
            icon.center_y() - HEARTBEAT_ICON / 2.0,
            (HEARTBEAT_ICON, HEARTBEAT_ICON),
            class,
        );
        draw_value(painter, text, &[word], if is_overdue { Ink::Failed } else { Ink::Normal });
    });
}
