//! Lays out the ConfigMap and Secret diagrams: the keys on the left, the kubelet in the middle, and
//! one Pod's files and variables on the right. In a narrow pane, they are stacked.

mod consumer;
mod keys;

use std::rc::Rc;

use i18n::t;
use protocol::model::config::{ConfigSource, Delivery};
use protocol::{Item, Kind, Model, Overflow, StatusIcon};

use super::area::{children, model};
use super::fitting::{Slots, cut, slots};
use super::overflow::{hide, more_w};
use super::severity;
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::shapes::{Look, PANEL_RADIUS, PillStyle};
use crate::style::{Ink, T12, T14, T15, T24, TextStyle};
use crate::text::{fitting_style, width_of};

/// The minimum width. A narrower viewport scrolls.
pub const LEAST_W: f64 = 280.0;
/// Below this width, the diagram is stacked, unless it's also lower than `STACKED_FROM_H`.
const STACKED_BELOW_W: f64 = 520.0;
const STACKED_FROM_H: f64 = 330.0;
/// Below this width, columns would cut every name, so the diagram is stacked even if it has to
/// scroll.
const COLUMNS_W_MIN: f64 = 400.0;
/// The height that it then takes: with a Pod's file and variable, and without a Pod.
const SCROLLING_H: f64 = 350.0;
const SCROLLING_UNUSED_H: f64 = 310.0;
/// From this width, the wires have captions.
const CAPTIONS_FROM_W: f64 = 760.0;
const H_MIN: f64 = 164.0;
/// The width of another Pod, if there are few.
const OTHER_W: f64 = 150.0;
const CLOCK_H: f64 = 56.0;
/// The height of the row of other Pods, and of the kubelet when stacked.
const OTHERS_H: f64 = 24.0;
const KUBELET_H: f64 = 32.0;
/// The space above the row of other Pods, and around its caption.
const OTHERS_GAP: f64 = 6.0;

/// The width of the card with the keys, as a share of the diagram's: for one file, and otherwise.
const FILE_SOURCE_SHARE: f64 = 0.33;
const SOURCE_SHARE: f64 = 0.26;
/// In a small pane, the card keeps this width, up to this share.
const SOURCE_W_MIN: f64 = 164.0;
const SOURCE_SHARE_MAX: f64 = 0.32;
/// The least distance between the kubelet's top and a wire into it.
const KUBELET_INSET: f64 = 8.0;

const CLOCK_GAP: f64 = 8.0;
const OTHER_GAP: f64 = 5.0;
const CAPTION_RISE: f64 = 13.0;

/// The widths between the card and the Pod.
struct MiddleWidths {
    gap_before: f64,
    kubelet: f64,
    wire: f64,
    /// The gap between the clock and the Pod.
    clock_gap: f64,
}

const WITH_CAPTIONS: MiddleWidths =
    MiddleWidths { gap_before: 22.0, kubelet: 74.0, wire: 124.0, clock_gap: 22.0 };
const WITHOUT_CAPTIONS: MiddleWidths =
    MiddleWidths { gap_before: 12.0, kubelet: 54.0, wire: 14.0, clock_gap: 8.0 };

/// An item with its place.
type Placed<'a> = (&'a Rc<Item>, Area);

/// The places of the diagram's parts.
struct Plan {
    source: Area,
    kubelet: Area,
    clock: Area,
    pod: Area,
    is_stacked: bool,
    has_captions: bool,
}

/// Lays out the ConfigMap or Secret diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let head = board.root(Kind::ConfigMap).or_else(|| board.root(Kind::Secret));
    let Some(head) = head.map(|slot| &slot.item) else { return scene };
    let source = model!(head, ConfigSource);
    let pod = source.featured.as_deref().and_then(|key| board.item(key));

    let mut area = Area::of(board, size).at_least(H_MIN);
    let mut is_stacked = area.w < STACKED_BELOW_W && area.h >= STACKED_FROM_H;
    if !is_stacked && area.w < COLUMNS_W_MIN {
        area = area.at_least(if pod.is_some() { SCROLLING_H } else { SCROLLING_UNUSED_H });
        is_stacked = true;
    }

    let keys: Vec<_> = children(board, Some(&head.key), Kind::Cell).collect();
    let plan =
        if is_stacked { stacked(area, &source, &keys) } else { side_by_side(area, &source, &keys) };

    let pod_area = draw_others(&mut scene, board, &source, plan.pod);
    let rows = match pod {
        Some(pod) => consumer::draw(&mut scene, board, pod, &source, pod_area, !plan.has_captions),
        None => consumer::draw_placeholder(scene.painter(), pod_area),
    };
    let keys = keys::draw(&mut scene, board, head, keys, plan.source);

    if plan.is_stacked {
        draw_down(scene.painter(), &plan, !rows.is_empty())
    } else {
        draw_across(scene.painter(), &plan, &keys, &rows)
    }
    draw_kubelet(scene.painter(), plan.kubelet);
    draw_clock(scene.painter(), plan.clock, &source.since_edit);
    area.finish(scene, board, area.bottom())
}

fn side_by_side(area: Area, source: &ConfigSource, keys: &[&Rc<Item>]) -> Plan {
    let has_captions = area.w >= CAPTIONS_FROM_W;
    let widths = if has_captions { WITH_CAPTIONS } else { WITHOUT_CAPTIONS };

    let is_one_file = matches!(keys, [key] if !model!(key, ConfigKey).lines.is_empty());
    let share = if is_one_file { FILE_SOURCE_SHARE } else { SOURCE_SHARE };
    let source_w = (area.w * share).max(SOURCE_W_MIN.min(area.w * SOURCE_SHARE_MAX));
    let (source_area, rest) = area.split_left(source_w, widths.gap_before);
    let (middle, pod) = rest.split_left(widths.kubelet + widths.wire, 0.0);

    // The kubelet has the whole height until an edit starts the clock.
    let (clock, below) =
        Area { w: middle.w - widths.clock_gap, ..middle }.split_top(CLOCK_H, CLOCK_GAP);
    let column = if source.since_edit.is_empty() { middle } else { below };
    let kubelet = Area { w: widths.kubelet, ..column };
    Plan { source: source_area, kubelet, clock, pod, is_stacked: false, has_captions }
}

fn stacked(area: Area, source: &ConfigSource, keys: &[&Rc<Item>]) -> Plan {
    const WIRE_H: f64 = 14.0;
    const SOURCE_H_SHARE_MAX: f64 = 0.38;
    const CLOCK_W_SHARE: f64 = 0.56;

    let (source_area, rest) =
        area.split_top(keys::preferred_h(keys).min(area.h * SOURCE_H_SHARE_MAX), WIRE_H - 4.0);
    let (middle, pod) = rest.split_top(KUBELET_H, WIRE_H);

    let (clock, beside) = middle.split_right(middle.w * CLOCK_W_SHARE, 10.0);
    let kubelet = if source.since_edit.is_empty() { middle } else { beside };
    Plan { source: source_area, kubelet, clock, pod, is_stacked: true, has_captions: false }
}

/// Draws the other Pods that use the object in a row at the bottom. Returns the space above it.
fn draw_others(scene: &mut Scene, board: &Board, source: &ConfigSource, area: Area) -> Area {
    let mut others = slots(board, None, &[Kind::Pod]);
    others.retain(|pod| pod.is_some_and(|pod| Some(&pod.key) != source.featured.as_ref()));
    if others.is_empty() {
        return area;
    }

    let (row, rest) = area.split_bottom(OTHERS_H, OTHERS_GAP);
    let label = t!("config-label-others");
    let (caption, pods) = row.split_left(width_of(label, T12) + OTHERS_GAP, OTHERS_GAP);
    scene.painter().label((caption.x + OTHERS_GAP, row.center_y()), caption.w, label, T12.quiet());

    let w = others.len() as f64 * OTHER_W;
    if w <= pods.w && source.omitted_pods.hidden == 0 {
        let places = Area { w, ..pods }.columns(&vec![1.0; others.len()], OTHER_GAP);
        for (pod, place) in others.into_iter().flatten().zip(places) {
            scene.pod(pod, place, PillStyle::default());
        }
    } else {
        draw_dots(scene, others, source.omitted_pods.clone(), pods);
    }
    rest
}

/// Draws as many Pods as fit in a row as dots, those with a problem first, and counts the rest.
fn draw_dots(scene: &mut Scene, mut pods: Slots<'_>, mut omitted: Overflow, row: Area) {
    const PITCH: f64 = 20.0;
    const DOT: f64 = 15.0;
    const COUNT_GAP: f64 = 4.0;
    const COUNT_W: f64 = 132.0;

    // These Pods are only context, and no reason to draw everything smaller.
    let folding = scene.folding;
    pods.retain(|pod| pod.is_some_and(|pod| pod.model != Model::DeletedPod));
    if omitted.hidden > 0 || pods.len() > count_fitting(row.w, PITCH, 0.0) {
        for pod in cut(&mut pods, count_fitting(row.w - COUNT_W, PITCH, 0.0), &severity) {
            hide(&mut omitted, pod);
        }
    }

    let mut x = row.x;
    for pod in pods.into_iter().flatten() {
        scene.pod_dot(pod, (x + PITCH / 2.0, row.center_y()), DOT);
        x += PITCH;
    }
    let w = more_w(&omitted).min(row.right() - x - COUNT_GAP);
    scene.more([x + COUNT_GAP, row.y, w, row.h], omitted);
    scene.folding = folding;
}

/// Draws the wires from the keys to the kubelet, and from there to each file and variable.
fn draw_across(painter: &mut Painter, plan: &Plan, keys: &[Placed<'_>], rows: &[Placed<'_>]) {
    let Plan { source, kubelet, pod, .. } = *plan;
    if rows.is_empty() {
        let y = kubelet.center_y();
        return painter.wire(&[(source.right(), y), (pod.x, y)], Look::Absent);
    }

    for (key, area) in keys {
        let mut edges = rows.iter().flat_map(|(row, _)| &row.edges);
        if edges.any(|edge| edge.to == key.key && edge.word == key.name) {
            let look = if model!(key, ConfigKey).is_changed { Look::Active } else { Look::Normal };
            let y = area.center_y().max(kubelet.y + KUBELET_INSET);
            painter.wire(&[(source.right(), y), (kubelet.x, y)], look);
        }
    }

    for (row, area) in rows {
        let delivery = model!(row, ConfigReference).delivery;
        let y = area.center_y();
        let look = match (row.state.mark, delivery) {
            (StatusIcon::Failed, _) => Look::Failed,
            (StatusIcon::Ready | StatusIcon::Creating, _) => Look::Active,
            (_, Delivery::File) => Look::Normal,
            _ => Look::Absent,
        };
        painter.arrow(&[(kubelet.right(), y), (area.x, y)], look);

        let x = (kubelet.right() + pod.x) / 2.0;
        if look == Look::Failed && plan.has_captions {
            painter.failure((x, y));
        } else if plan.has_captions {
            let caption = consumer::delivery_caption(delivery);
            let w = pod.x - kubelet.right() - 8.0;
            let style =
                fitting_style(caption, w, &[T14.bold(), T12.bold()]).centered().ink(look.ink());
            painter.label_if_fits((x, y - CAPTION_RISE), w, caption, style);
        }
    }
}

fn draw_down(painter: &mut Painter, plan: &Plan, is_used: bool) {
    let x = plan.kubelet.center_x();
    let look = if is_used { Look::Normal } else { Look::Absent };
    painter.arrow(&[(x, plan.source.bottom()), (x, plan.pod.y)], look);
}

fn draw_kubelet(painter: &mut Painter, area: Area) {
    painter.rounded(area, PANEL_RADIUS, "machine");
    let style = fitting_style("kubelet", area.w - 10.0, &[T15.bold(), T12.bold()]);
    let style = style.centered().ink(Ink::OnSteel);
    painter.label(area.center(), area.w, "kubelet", style);
}

/// Draws the time since the last edit, if there was one.
fn draw_clock(painter: &mut Painter, area: Area, time: &str) {
    const PADDING: f64 = 12.0;
    /// From this width, the icon is beside the time instead of above it.
    const ICON_BESIDE_FROM_W: f64 = 140.0;
    const ICON: f64 = 30.0;
    const SMALL_ICON: f64 = 18.0;
    const GAP: f64 = 8.0;
    /// The distances from the middle of the panel, with the icon above the time and beside it.
    const SMALL_ICON_RISE: f64 = 21.0;
    const TIME_DROP: f64 = 11.0;
    const LARGE_TIME_RISE: f64 = 8.0;
    const CAPTION_DROP: f64 = 15.0;
    const TIME: TextStyle = T15.bold().ink(Ink::OnTimeAccent);
    const CAPTION: TextStyle = T12.ink(Ink::OnTimeQuiet);

    if time.is_empty() {
        return;
    }
    painter.time_panel(area);

    let caption = t!("config-label-after-edit");
    let y = area.center_y();
    if area.h < CLOCK_H {
        let (left, right) = area.inset(PADDING).split_left(width_of(time, TIME), GAP);
        painter.label((left.x, y), left.w, time, TIME);
        painter.label_if_fits((right.x, y), right.w, caption, CAPTION);
    } else if area.w < ICON_BESIDE_FROM_W {
        let icon_x = area.center_x() - SMALL_ICON / 2.0;
        painter.glyph_as(
            "h-clock",
            icon_x,
            y - SMALL_ICON_RISE,
            (SMALL_ICON, SMALL_ICON),
            "line-icon on-time",
        );
        painter.label((area.center_x(), y + TIME_DROP), area.w, time, TIME.centered());
    } else {
        let (icon, text) = area.inset(PADDING).split_left(ICON, 9.0);
        painter.glyph_as("h-clock", icon.x, y - ICON / 2.0, (ICON, ICON), "line-icon on-time");
        painter.label((text.x, y - LARGE_TIME_RISE), text.w, time, T24.ink(Ink::OnTimeAccent));
        painter.label_if_fits((text.x, y + CAPTION_DROP), text.w + GAP, caption, CAPTION);
    }
}
