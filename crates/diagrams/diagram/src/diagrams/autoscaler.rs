//! Lays out the Autoscaler diagram: the HPA above its client and calculation, the workload that it
//! scales, and a chart of the replicas over time. In a narrow pane, these are stacked.

mod chart;

use std::rc::Rc;

use i18n::t;
use protocol::model::autoscaler::Autoscaler;
use protocol::{HandleKind, Item, Kind};

use super::area::{children, model};
use super::header::{Field, Header};
use super::pods::PodGrid;
use crate::area::{Area, Point};
use crate::board::Board;
use crate::marks::glyph_of;
use crate::painter::{Painter, n};
use crate::scene::{Scene, Size};
use crate::shapes::{Card, Control, Look, PANEL_RADIUS, REGION_RADIUS};
use crate::style::{Ink, T12, T13, T15, T18, T20, T28, TextStyle};
use crate::text::{fitting_style, width_of};

/// From this width, the workload is beside the chart instead of above it.
const WORKLOAD_FROM_W: f64 = 850.0;
/// From this height of both together, a workload above the chart has its Pods below its name.
const PODS_FROM_H: f64 = 238.0;
/// The height of a workload whose Pods are beside its name.
const NAME_H: f64 = 30.0;
/// The width of the calculation, and its height when stacked.
const CALCULATION_W: f64 = 204.0;
const CALCULATION_H: f64 = 92.0;
/// The width of two Pods with their knobs.
const WORKLOAD_W_MIN: f64 = 346.0;
/// The height of the client's card, with its slider below or beside its name.
const CLIENT_H: f64 = 56.0;
const CLIENT_ROW_H: f64 = 32.0;
const SLIDER_H: f64 = 24.0;
const CHART_H_MIN: f64 = 120.0;
const GAP: f64 = 10.0;
const ARROW_GAP: f64 = 30.0;
/// The height of the formula, the desired replicas and the adjustment together.
const TEXT_H: f64 = 62.0;
/// The workload's share of the space that it divides with the chart, above it and beside it.
const WORKLOAD_H_SHARE: f64 = 0.48;
const WORKLOAD_W_SHARE: f64 = 0.45;
/// The share of a wide card that its slider or its formula gets.
const RIGHT_SHARE: f64 = 0.56;
const DIAL_AND_TEXT_H_MAX: f64 = 210.0;
/// A lower dial becomes a line of text, if there is space for that.
const DIAL_H_MIN: f64 = 50.0;
const USAGE_LINE_H: f64 = 18.0;
/// The space beside the workload's name, and around its Pods.
const TITLE_INSET: f64 = 12.0;
const PODS_PADDING: f64 = 9.0;

const CLIENT_PADDING: f64 = 10.0;
const SLIDER_GAP: f64 = 6.0;
const COUNT_W_MIN: f64 = 16.0;
const CALCULATION_PADDING: f64 = 8.0;
const TEXT_GAP: f64 = 4.0;

/// Lays out the Autoscaler diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(hpa) = children(board, None, Kind::Autoscaler).next() else { return scene };
    let model = model!(hpa, Autoscaler);
    let area = Area::of(board, size);

    let card = header(hpa, &model, area).draw(&mut scene, board, area);
    let body = area.below(card.bottom() + GAP);
    let is_stacked = area.is_narrow();

    let client = children(board, None, Kind::Deployment).next();
    let client_h = if is_stacked { CLIENT_ROW_H } else { CLIENT_H };
    let column_h = CALCULATION_H + if client.is_some() { client_h + GAP / 2.0 } else { 0.0 };
    let (mut calculation, mut chart) = if is_stacked {
        body.split_top(column_h, GAP)
    } else {
        body.at_least(column_h.max(CHART_H_MIN)).split_left(CALCULATION_W, GAP)
    };

    if let Some(client) = client {
        let (card, below) = calculation.split_top(client_h, GAP / 2.0);
        draw_client(&mut scene, client, model.client_replicas, card);
        calculation = below;
    }
    draw_calculation(scene.painter(), &model, calculation);
    scene.painter().shows_of(calculation, &hpa.key, "spec.metrics");

    let kinds = [Kind::Deployment, Kind::StatefulSet, Kind::ReplicaSet];
    let workload = kinds.into_iter().find_map(|kind| children(board, Some(&hpa.key), kind).next());
    if let Some(workload) = workload {
        let region;
        if area.w < WORKLOAD_FROM_W {
            (region, chart) = if chart.h >= PODS_FROM_H {
                chart.split_top(chart.h * WORKLOAD_H_SHARE, GAP)
            } else {
                chart.split_top(NAME_H, GAP / 2.0)
            };
        } else {
            let (_, rest) = chart.split_left(ARROW_GAP - GAP, 0.0);
            (region, chart) = rest.split_left((rest.w * WORKLOAD_W_SHARE).max(WORKLOAD_W_MIN), GAP);

            let y = region.center_y();
            scene.painter().arrow(&[(calculation.right(), y), (region.x, y)], Look::Active);
        }
        draw_workload(&mut scene, board, workload, &model, region);
        scene.painter().shows_of(region, &hpa.key, "spec.scaleTargetRef");
    }

    if is_stacked {
        chart = chart.at_least(CHART_H_MIN);
    }
    chart::draw(&mut scene, board, hpa, &model, chart);
    area.finish(scene, board, chart.bottom())
}

fn header<'a>(hpa: &'a Rc<Item>, model: &Autoscaler, area: Area) -> Header<'a> {
    let min = Control::stepper(hpa, HandleKind::MinReplicas, model.min.to_string());
    let max = Control::stepper(hpa, HandleKind::MaxReplicas, model.max.to_string());
    let kind = if area.w >= WORKLOAD_FROM_W { "HorizontalPodAutoscaler" } else { "HPA" };
    Header {
        fields: vec![
            Field { label: "minReplicas", control: min, path: "spec.minReplicas" },
            Field { label: "maxReplicas", control: max, path: "spec.maxReplicas" },
        ],
        status: t!("hpa-label-pods", count = model.current),
        progress: Some((model.current, model.max)),
        status_path: "status.currentReplicas",
        ..Header::new(hpa, kind)
    }
}

/// Draws the Deployment that sends the requests, with a slider for its replicas.
fn draw_client(scene: &mut Scene, client: &Rc<Item>, replicas: u32, area: Area) {
    let count = replicas.to_string();
    scene.object(client, area, PANEL_RADIUS, &mut |painter, area| {
        painter.panel(area, Look::Normal);

        let inner = area.padded(CLIENT_PADDING, 4.0);
        let (row, name) = if area.h < CLIENT_H {
            inner.split_right(inner.w * RIGHT_SHARE, SLIDER_GAP)
        } else {
            inner.split_bottom(SLIDER_H, 0.0)
        };
        painter.kind_and_name(name.left_center(), name.w, t!("hpa-label-client"), &client.label);

        let (value, slider) =
            row.split_right(width_of(&count, T18.bold()).max(COUNT_W_MIN), SLIDER_GAP);
        painter.slider(slider, client.handle(HandleKind::Amount));
        painter.label(value.right_center(), value.w, &count, T18.bold().right());
    });
}

/// Draws the utilization, and how the desired replicas follow from it.
fn draw_calculation(painter: &mut Painter, hpa: &Autoscaler, area: Area) {
    painter.panel(area, Look::Normal);

    let inner = area.padded(CALCULATION_PADDING, CALCULATION_PADDING);
    let (text, dial) = if area.w > CALCULATION_W && area.w > 2.0 * area.h {
        inner.split_right(inner.w * RIGHT_SHARE, TEXT_GAP)
    } else {
        inner.centered(inner.w, DIAL_AND_TEXT_H_MAX).split_bottom(TEXT_H, TEXT_GAP)
    };
    if dial.h >= DIAL_H_MIN {
        draw_dial(painter, hpa, dial);
    } else if dial.h >= USAGE_LINE_H {
        let usage = format!("{} {}", hpa.resource, utilization(hpa));
        let center = dial.center();
        painter.label_if_fits(center, dial.w, &usage, T15.bold().centered());
    }

    let desired = match hpa.desired {
        Some(count) => t!("hpa-label-desired", count),
        None => t!("hpa-label-no-desired").into(),
    };
    let lines = [
        (hpa.formula.as_str(), T13.quiet()),
        (desired.as_str(), T18.bold()),
        (hpa.adjustment.as_str(), T13.ink(Ink::Accent)),
    ];
    let rows = text.centered(text.w, TEXT_H).rows(&[1.0, 1.25, 1.0], 0.0);
    for ((line, style), row) in lines.into_iter().zip(rows) {
        let style = fitting_style(line, row.w, &[style, style.sized(T12)]);
        painter.label(row.center(), row.w, line, style.centered());
    }
}

/// Draws the dial, with an arc for the utilization and a tick for the target.
fn draw_dial(painter: &mut Painter, hpa: &Autoscaler, area: Area) {
    const CAPTION_H: f64 = 20.0;
    const STROKE: f64 = 14.0;
    /// How far the target's tick reaches inside and outside the middle of the arc.
    const TICK_INSIDE: f64 = 10.0;
    const TICK_OUTSIDE: f64 = 12.0;

    let radius = (area.w / 2.0 - STROKE).min(area.h - CAPTION_H - STROKE);
    let (caption, dial) =
        area.centered(area.w, radius + STROKE + CAPTION_H).split_bottom(CAPTION_H, 0.0);
    let (x, y) = (dial.center_x(), dial.bottom());

    // Utilization can exceed 100% of requests.
    let used = hpa.percent.unwrap_or(0);
    let target = hpa.target_percent;
    let end = used.max(target).max(1).div_ceil(100) * 100;
    let point = |percent: u32, radius: f64| -> Point {
        let angle = std::f64::consts::PI * (1.0 + f64::from(percent) / f64::from(end));
        (x + radius * angle.cos(), y + radius * angle.sin())
    };
    let arc = |percent: u32| {
        let (end_x, end_y) = point(percent, radius);
        let size = n(radius);
        format!("M{} {}A{size} {size} 0 0 1 {} {}", n(x - radius), n(y), n(end_x), n(end_y))
    };

    painter.path(arc(end), "dial");
    if used > 0 {
        let look = if target > 0 && used > target { Look::Warning } else { Look::Ready };
        painter.path(arc(used), format!("dial {}", look.class()));
    }

    let mut legend = hpa.resource.clone();
    if target > 0 {
        // On a small dial, a tick across the whole arc would look like a needle.
        let start =
            if radius < 3.0 * STROKE { radius + STROKE / 2.0 } else { radius - TICK_INSIDE };
        painter.line(&[point(target, start), point(target, radius + TICK_OUTSIDE)], "dial-target");
        legend = t!("hpa-label-target", resource = hpa.resource, percent = target);
    }
    painter.label((x, caption.center_y() + 2.0), area.w, &legend, T12.quiet().centered());

    let value = utilization(hpa);
    let fits = |style: &TextStyle| width_of(&value, *style) <= 2.0 * radius - 2.0 * STROKE;
    let style = [T28.bold(), T20.bold()].into_iter().find(fits).unwrap_or(T15.bold());
    painter.text(x, y - 2.0, value, style.centered());
}

fn utilization(hpa: &Autoscaler) -> String {
    hpa.percent.map_or_else(|| "?".into(), |used| format!("{used}%"))
}

fn draw_workload(
    scene: &mut Scene,
    board: &Board,
    workload: &Rc<Item>,
    hpa: &Autoscaler,
    area: Area,
) {
    /// The heights of the title, each with the least height of the workload that has it.
    const TITLE_HEIGHTS: [(f64, f64); 2] = [(52.0, 200.0), (42.0, 160.0)];

    let fitting = TITLE_HEIGHTS.into_iter().find(|(_, from_h)| area.h >= *from_h);
    let title_h = fitting.map_or(NAME_H, |(h, _)| h);
    let title = Area { h: title_h, ..area.inset(TITLE_INSET) };
    let (pods, title) = if area.h > NAME_H {
        (area.padded(PODS_PADDING, PODS_PADDING).below(area.y + title_h), title)
    } else {
        let (pods, title) = title.split_right(title.w / 2.0, TEXT_GAP);
        (pods.padded(0.0, 2.0), title)
    };

    let captions = [hpa.target_kind.as_str()];
    let glyph = glyph_of(workload.kind);
    let card = Card { glyph, name: &workload.label, captions: &captions, ..Card::default() };
    scene.object(workload, area, REGION_RADIUS, &mut |painter, area| {
        painter.region(area, Look::Normal);
        painter.card_contents(Area { w: title.w, h: title.h, ..area.inset(TITLE_INSET) }, card);
    });

    PodGrid::of_children(board, workload, &hpa.selector).draw(scene, pods);
}
