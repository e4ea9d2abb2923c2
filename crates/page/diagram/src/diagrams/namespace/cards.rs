//! The objects in a namespace: a workload with its Pods below its Service, and a tile for any other.

use std::rc::Rc;

use i18n::t;
use protocol::model::namespace::WorkloadCard;
use protocol::{Item, Kind, StatusIcon};

use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::model;
use crate::diagrams::fitting::slots;
use crate::diagrams::pods::PodGrid;
use crate::diagrams::severity;
use crate::marks::glyph_of;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Card, Look, PANEL_RADIUS, PillStyle, pill_width, pod_status, short_status};
use crate::style::{Ink, T12, T13};
use crate::text::width_of;

/// The minimum size of a workload with its Service.
pub const WORKLOAD_W_MIN: f64 = 120.0;
pub const WORKLOAD_H_MIN: f64 = 78.0;
/// The kinds of workloads. The Pods without one are a `Cell`.
pub const WORKLOAD_KINDS: [Kind; 6] =
    [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::CronJob, Kind::Job, Kind::Cell];

const SERVICE_W_MAX: f64 = 210.0;
/// A narrower tile has no Delete knob, so that a row of them stays calm.
const KNOB_FROM_W: f64 = 190.0;

/// The heights inside a workload's cell that is at least `from_h` high.
struct Heights {
    from_h: f64,
    service: f64,
    wire: f64,
    title: f64,
    padding: f64,
}

/// The heights of cells, largest first.
const HEIGHTS: [Heights; 4] = [
    Heights { from_h: 230.0, service: 48.0, wire: 22.0, title: 52.0, padding: 8.0 },
    Heights { from_h: 140.0, service: 38.0, wire: 12.0, title: 40.0, padding: 6.0 },
    Heights { from_h: 100.0, service: 24.0, wire: 6.0, title: 25.0, padding: 3.0 },
    Heights { from_h: 0.0, service: 23.0, wire: 4.0, title: 24.0, padding: 3.0 },
];

/// Returns the Service that is drawn above a workload.
pub fn service_of<'a>(board: &'a Board, workload: &Item) -> Option<&'a Rc<Item>> {
    match &workload.model {
        protocol::Model::WorkloadCard(card) => board.item(card.service.as_deref()?),
        _ => None,
    }
}

/// Draws a workload with its Pods. With `has_service_row`, the top of the area is for its Service.
pub fn draw_workload(
    scene: &mut Scene,
    board: &Board,
    workload: &Rc<Item>,
    area: Area,
    has_service_row: bool,
) {
    let heights = HEIGHTS.iter().find(|heights| heights.from_h <= area.h).unwrap_or(&HEIGHTS[3]);
    let (service_row, below) = area.split_top(heights.service, heights.wire);
    let body = if has_service_row { below } else { area };

    if let Some(service) = service_of(board, workload) {
        let look = if severity(service) > 0 { Look::Failed } else { Look::Normal };
        let x = area.center_x();
        scene.painter().wire(&[(x, service_row.bottom()), (x, body.y)], look);
        draw_tile(scene, service, service_row.centered(SERVICE_W_MAX, service_row.h));
    }

    let card = model!(workload, WorkloadCard);
    scene.object(workload, body, PANEL_RADIUS, &mut |painter, area| {
        let look = look_of(workload, card.is_name_reused);
        painter.rounded(area, PANEL_RADIUS, &format!("shape-panel is-group {}", look.class()));
        draw_title(painter, workload, &card, Area { h: heights.title, ..area.inset(8.0) });
    });

    let pods = body.padded(heights.padding + 1.0, heights.padding).below(body.y + heights.title);
    draw_pods(scene, board, workload, pods);
}

fn draw_title(painter: &mut Painter, workload: &Item, card: &WorkloadCard, area: Area) {
    let both = format!("{} · {}", card.kind, card.readiness);
    let captions = match severity(workload) {
        0 if card.readiness.is_empty() => vec![card.kind.as_str()],
        0 => vec![both.as_str(), card.kind.as_str()],
        _ => vec![pod_status(workload), short_status(workload)],
    };

    let delete = workload.delete_handle();
    let title = Card {
        glyph: if workload.kind == Kind::Cell { "k-pod" } else { glyph_of(workload.kind) },
        name: &workload.label,
        captions: &captions,
        look: Look::of_problem(workload.state.mark),
        handle: delete.as_ref(),
    };
    painter.card_contents(area, title);
}

fn draw_pods(scene: &mut Scene, board: &Board, workload: &Item, area: Area) {
    let card = model!(workload, WorkloadCard);
    let slots = slots(board, Some(&workload.key), &[Kind::Pod]);
    let is_elsewhere = workload.parent != board.focus && board.focus.is_some();

    if slots.iter().all(Option::is_none) && card.rejected == 0 {
        let count = t!("namespace-label-pods", count = card.omitted.hidden);
        if is_elsewhere || card.omitted.hidden == 0 {
            return scene.painter().paragraph(area, &count, T13.quiet());
        }
    }

    // A pill without a status line and a knob has more space for the name.
    let is_narrow = slots.iter().flatten().any(|pod| pill_width(pod, 36.0) > area.w);
    let pill_h_max = Some(if is_narrow { 30.0 } else { 60.0 });

    let missing = usize::from(card.rejected > 0);
    let unsent = card.omitted.clone();
    let grid = PodGrid { slots, missing, unsent, pill_h_max, ..PodGrid::default() };
    let mut placement = grid.place(area);

    for area in std::mem::take(&mut placement.placeholders) {
        let names_quota = card.exceeds_quota && !board.hides_causes;
        draw_rejected(scene.painter(), area, card.rejected, names_quota);
    }

    let folding = scene.folding;
    placement.draw(scene, &|_| PillStyle { is_background: is_elsewhere, ..PillStyle::default() });
    // The Pods of the other namespace are only context, and no reason to draw everything smaller.
    if is_elsewhere {
        scene.folding = folding;
    }
}

/// Draws the outline of the Pods that the API server refuses to create.
fn draw_rejected(painter: &mut Painter, area: Area, count: u32, names_quota: bool) {
    painter.rounded(area, area.h / 2.0, "shape-panel is-absent is-rejected");

    let size = if area.h >= 36.0 { 17.0 } else { 14.0 };
    let (icon, text) = area.inset((area.h * 0.22).min(12.0)).split_left(size, 6.0);
    painter.mark(StatusIcon::Failed, icon.x, icon.center_y() - size / 2.0, size);

    // The API server's error says this in any language.
    let cause = "exceeded quota";
    let has_cause = names_quota && area.h >= 36.0 && width_of(cause, T12) <= text.w;
    let y = text.center_y() - if has_cause { 7.5 } else { 0.0 };
    let style =
        if area.h >= 36.0 { T13.bold().ink(Ink::Failed) } else { T12.bold().ink(Ink::Failed) };
    painter.label((text.x, y), text.w, &t!("namespace-label-rejected", count), style);
    if has_cause {
        painter.label((text.x, y + 15.5), text.w, cause, T12.ink(Ink::Failed));
    }
}

/// Draws an object with its name, and its problem or else its kind.
pub fn draw_tile(scene: &mut Scene, item: &Rc<Item>, area: Area) {
    let tile = model!(item, Tile);
    let kind = match tile.kind.as_str() {
        "PersistentVolumeClaim" => "PVC",
        "CustomResourceDefinition" => "CRD",
        kind => kind,
    };
    let captions = match (item.kind, severity(item) > 0) {
        (Kind::Quota, true) => vec![format!("Quota: {}", item.state.word), item.state.word.clone()],
        (_, true) => vec![item.state.word.clone()],
        // The namespace in its DNS name is what tells a Service from its namesake.
        (Kind::Service, _) if tile.is_name_reused => {
            let dns_name = format!("{}.{}", item.name, item.namespace);
            vec![format!("{kind} · {dns_name}"), dns_name, kind.into()]
        }
        (Kind::Claim | Kind::Ingress, _) => vec![format!("{kind} {}", tile.detail), kind.into()],
        _ => vec![tile.kind.clone(), kind.into()],
    };
    let captions: Vec<&str> = captions.iter().map(String::as_str).collect();

    let delete = item.delete_handle().filter(|_| area.w >= KNOB_FROM_W);
    let card = Card {
        glyph: glyph_of(item.kind),
        name: &item.label,
        captions: &captions,
        look: Look::of_problem(item.state.mark),
        handle: delete.as_ref(),
    };
    scene.object(item, area, PANEL_RADIUS, &mut |painter, area| {
        painter.raised(area, PANEL_RADIUS.min(area.h / 3.5), look_of(item, tile.is_name_reused));
        painter.card_contents(area.inset(8.0), card);
    });
}

/// Returns the outline of an object. A problem matters more than a reused name.
fn look_of(item: &Item, is_name_reused: bool) -> Look {
    match Look::of_problem(item.state.mark) {
        Look::Normal if is_name_reused => Look::Active,
        look => look,
    }
}
