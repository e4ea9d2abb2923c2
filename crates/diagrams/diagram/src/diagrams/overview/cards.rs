//! The card of an object, from the model of either the Application map or the Namespace diagram.

use std::rc::Rc;

use i18n::t;
use protocol::model::application::{self, MapItem, ProblemSource, Readiness, Role};
use protocol::{Item, Kind, Model, StatusIcon};

use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::{children, model};
use crate::diagrams::fitting::slots;
use crate::diagrams::pods::PodGrid;
use crate::diagrams::severity;
use crate::marks::glyph_of;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Card, Look, PANEL_RADIUS, PillStyle, STATUS_PILL_H, pill_width, short_status};
use crate::style::{Ink, T12, T13};
use crate::text::width_of;

/// The height of a card without Pods.
pub const TILE_H: f64 = 38.0;
pub const TILE_H_ROOMY: f64 = 50.0;
/// The least height of a workload's Pods.
const PODS_H_MIN: f64 = 28.0;
/// How much more than a tile's height each Pod gets at most.
const POD_GAP: f64 = 8.0;
/// The width of a card apart from its text.
const FRAME_W: f64 = 44.0;
/// The least width of a card, and the most that its text can demand.
const W_MIN: f64 = 112.0;
const TILE_W_MAX: f64 = 210.0;
const SERVICE_W_MAX: f64 = 150.0;
const WORKLOAD_W_MIN: f64 = 148.0;
const WORKLOAD_W_MAX: f64 = 176.0;
const PADDING: f64 = 8.0;
/// A narrower tile has no Delete knob, so that a row of them stays calm.
const KNOB_FROM_W: f64 = 190.0;
/// The greatest height of a Pod, and of one that needs its whole width for its name.
const PILL_H_MAX: f64 = 60.0;
const NAME_ONLY_PILL_H: f64 = 30.0;

fn map_card(item: &Item) -> Option<&application::Card> {
    match &item.model {
        Model::Application(MapItem::Card(card)) => Some(card),
        _ => None,
    }
}

/// Returns whether an item is a controller, a standalone Pod or a group of those.
pub fn is_workload(item: &Item) -> bool {
    use Kind::{Cell, CronJob, DaemonSet, Deployment, Job, StatefulSet};
    matches!(item.kind, Deployment | StatefulSet | DaemonSet | CronJob | Job | Cell)
        || map_card(item).is_some_and(|card| card.role == Role::Workload)
}

/// Returns an object's kind, as Kubernetes spells it. Empty for a group of Pods.
pub fn kind_of(item: &Item) -> &str {
    match (&item.model, item.kind) {
        (Model::Tile(tile), _) => &tile.kind,
        (Model::WorkloadCard(card), _) => &card.kind,
        (Model::Application(MapItem::Card(card)), _) => &card.kind,
        (Model::Application(_), Kind::Service) => "Service",
        (Model::Application(_), Kind::Claim) => "PersistentVolumeClaim",
        (_, Kind::ConfigMap) => "ConfigMap",
        (_, Kind::Secret) => "Secret",
        (_, Kind::Pod) => "Pod",
        _ => "",
    }
}

/// Returns a card's least width. That of a workload or a Service doesn't depend on its status.
pub fn width(item: &Item) -> f64 {
    let named_w = width_of(&item.label, T13.bold()) + FRAME_W;
    if is_workload(item) {
        return named_w.clamp(WORKLOAD_W_MIN, WORKLOAD_W_MAX);
    }
    if item.kind == Kind::Service {
        return named_w.clamp(W_MIN, SERVICE_W_MAX);
    }

    tile_width(item)
}

/// Returns the least width of a card that has no Pods on it.
pub fn tile_width(item: &Item) -> f64 {
    let (captions, look) = captions(item);
    let caption = if look == Look::Normal { captions.last() } else { captions.first() };
    let caption_w = caption.map_or(0.0, |caption| width_of(caption, T12));
    (width_of(&item.label, T13.bold()).max(caption_w) + FRAME_W).clamp(W_MIN, TILE_W_MAX)
}

/// Returns the height to reserve for a card.
pub fn least_height(item: &Item, tile_h: f64) -> f64 {
    if is_workload(item) && item.kind != Kind::Pod { tile_h + PODS_H_MIN } else { tile_h }
}

/// Returns the height that a card takes of `room`, which is at least its [`least_height`].
pub fn height(board: &Board, item: &Item, tile_h: f64, room: f64) -> f64 {
    let card = model!(item, WorkloadCard);
    let has_extra_row = card.rejected > 0 || unlisted_pods(board, item).is_some();
    match board.capacity(Some(&item.key), Kind::Pod) + usize::from(has_extra_row) {
        0 => tile_h,
        rows => room.min(tile_h + rows as f64 * (tile_h + POD_GAP)),
    }
}

/// Returns the ready and the desired Pods of a workload that has too many for the map to list.
fn unlisted_pods(board: &Board, item: &Item) -> Option<(u32, u32)> {
    let card = map_card(item)?;
    let Readiness::Ready(ready) = card.readiness else { return None };
    let is_listed = children(board, Some(&item.key), Kind::Pod).next().is_some();
    (!is_listed && !card.pods.is_empty() && item.kind != Kind::Pod).then_some((ready, card.desired))
}

/// Draws a card, with its name in a row `title_h` high and any Pods below that.
pub fn draw(scene: &mut Scene, board: &Board, item: &Rc<Item>, area: Area, title_h: f64) {
    let (captions, look) = match connection_problem(board, item) {
        Some(problem) => (vec![problem.into()], Look::Failed),
        None => captions(item),
    };
    let captions: Vec<&str> = captions.iter().map(String::as_str).collect();

    scene.cover([area.x, area.y, area.w, area.h]);
    if item.kind == Kind::Pod {
        let style = match look {
            Look::Normal => PillStyle::default(),
            _ => PillStyle {
                look: Some(look),
                detail: captions.first().copied(),
                ..PillStyle::default()
            },
        };
        return scene.pod(item, area, style);
    }

    // A problem matters more than the icon.
    let frame_w = FRAME_W + (title_h - TILE_H) / 2.0;
    let is_long =
        captions.last().is_some_and(|caption| width_of(caption, T12) + frame_w > area.w + 0.5);
    let glyph = match (item.kind, kind_of(item)) {
        _ if is_long && look != Look::Normal && title_h >= TILE_H => "",
        (Kind::Cell, _) => "k-pod",
        (_, "Gateway" | "HTTPRoute") => "k-gateway",
        (kind, _) => glyph_of(kind),
    };
    let delete =
        if area.w >= KNOB_FROM_W || is_workload(item) { item.delete_handle() } else { None };
    let card =
        Card { glyph, name: &item.label, captions: &captions, look, handle: delete.as_ref() };

    let pods = pods_area(area, title_h);
    scene.object(item, area, PANEL_RADIUS, &mut |painter, area| {
        painter.raised(area, PANEL_RADIUS.min(area.h / 3.5), outline(item, look));
        painter.card_contents(Area { h: title_h, ..area.inset(PADDING) }, card);
        match (item.kind, pods) {
            (Kind::Deployment | Kind::StatefulSet, Some(pods)) => {
                painter.shows(pods, "spec.replicas")
            }
            (Kind::Quota, _) => painter.shows(area, "spec.hard"),
            (Kind::Claim, _) => painter.shows(area, "spec.resources"),
            _ => {}
        }
    });
    if let Some(pods) = pods {
        draw_pods(scene, board, item, pods.moved(area.x, area.y));
    }
}

/// Returns how many of a workload's Pods [`draw`] shows as pills or dots.
pub fn shown_pod_count(board: &Board, workload: &Item, area: Area, title_h: f64) -> usize {
    let Some(pods) = pods_area(area, title_h) else { return 0 };
    let placement = pod_grid(board, workload, pods.w).place(pods.moved(area.x, area.y));
    placement.pills.len() + placement.dots.len()
}

/// Returns the space for a card's Pods, relative to the card. `None` if the title fills the card.
fn pods_area(card: Area, title_h: f64) -> Option<Area> {
    let padding = if card.h - title_h >= PODS_H_MIN + 2.0 { 6.0 } else { 3.0 };
    (card.h > title_h + 1.0).then(|| card.local().padded(padding + 1.0, padding).below(title_h))
}

/// Returns what is wrong with a card's calls or its Service, unless the Service's card says that.
fn connection_problem<'a>(board: &Board, item: &'a Item) -> Option<&'a str> {
    let problem = map_card(item)?.problem.as_ref()?;
    let is_own = match problem.source {
        ProblemSource::Call => true,
        ProblemSource::Service => children(board, Some(&item.key), Kind::Service).next().is_none(),
        ProblemSource::Object | ProblemSource::Callee => false,
    };
    is_own.then_some(&problem.text)
}

/// Returns a card's problem or else its kind, from the longest to the shortest form, and their
/// color.
fn captions(item: &Item) -> (Vec<String>, Look) {
    let word = &item.state.word;
    if severity(item) > 0 {
        let long = if item.kind == Kind::Quota { format!("Quota: {word}") } else { word.clone() };
        return (vec![long, short_status(item).into()], Look::of_problem(item.state.mark));
    }

    let detail = match &item.model {
        _ if item.is_terminating => word.clone(),
        Model::WorkloadCard(card) => card.readiness.clone(),
        // The namespace in its DNS name is what tells a Service from its namesake.
        Model::Tile(tile) if tile.is_name_reused => format!("{}.{}", item.name, item.namespace),
        Model::Tile(tile) if item.kind == Kind::Claim => tile.detail.clone(),
        Model::Application(MapItem::Service { ports }) if !ports.is_empty() => {
            format!("port {ports}")
        }
        Model::Application(MapItem::Card(card)) => match (card.role, &card.readiness) {
            (_, Readiness::Ready(ready)) => t!("map-card-ready", ready, desired = card.desired),
            (Role::Entry, _) => card.lines.join(", "),
            _ => word.clone(),
        },
        _ => String::new(),
    };
    let kind = match kind_of(item) {
        "PersistentVolumeClaim" => "PVC",
        "CustomResourceDefinition" => "CRD",
        kind => kind,
    };
    let long = if detail.is_empty() { kind_of(item).into() } else { format!("{kind} · {detail}") };
    (vec![long, crate::terminating::caption(item, kind).into()], Look::Normal)
}

/// Returns a card's outline. A problem matters more than a reused name.
fn outline(item: &Item, problem: Look) -> Look {
    let is_missing = map_card(item).is_some_and(|card| card.role == Role::Missing);
    match (&item.model, problem) {
        _ if item.state.mark == StatusIcon::Off => Look::Absent,
        _ if is_missing => Look::Lost,
        (Model::WorkloadCard(card), Look::Normal) if card.is_name_reused => Look::Active,
        (Model::Tile(tile), Look::Normal) if tile.is_name_reused => Look::Active,
        _ => problem,
    }
}

fn draw_pods(scene: &mut Scene, board: &Board, workload: &Item, area: Area) {
    if let Some((ready, desired)) = unlisted_pods(board, workload) {
        const TEXT_AND_BAR_H: f64 = 26.0;
        const BAR_H: f64 = 8.0;

        let (bar, text) = area.centered(area.w - 4.0, TEXT_AND_BAR_H).split_bottom(BAR_H, 2.0);
        scene.painter().progress(bar, ready, desired);
        return scene.painter().paragraph(text, &t!("map-card-ready", ready, desired), T12.quiet());
    }

    let card = model!(workload, WorkloadCard);
    let grid = pod_grid(board, workload, area.w);
    if grid.slots.iter().all(Option::is_none) && card.rejected == 0 && card.omitted.hidden == 0 {
        let text = t!("namespace-label-pods", count = 0);
        return scene.painter().paragraph(area, &text, T13.quiet());
    }

    let mut placement = grid.place(area);
    for area in std::mem::take(&mut placement.placeholders) {
        let names_quota = card.exceeds_quota && !board.hides_causes;
        draw_rejected(scene.painter(), area, card.rejected, names_quota);
    }
    placement.draw(scene, &|_| PillStyle::default());
}

fn pod_grid<'a>(board: &'a Board, workload: &Item, w: f64) -> PodGrid<'a> {
    let slots = slots(board, Some(&workload.key), &[Kind::Pod]);

    // A pill without a status line and a knob has more space for the name.
    let is_narrow = slots.iter().flatten().any(|pod| pill_width(pod, STATUS_PILL_H) > w);
    let pill_h_max = Some(if is_narrow { NAME_ONLY_PILL_H } else { PILL_H_MAX });

    let card = model!(workload, WorkloadCard);
    let missing = usize::from(card.rejected > 0);
    let mut unsent = card.omitted.clone();
    unsent.listing.kind = "Pod".into();
    unsent.listing.namespace.clone_from(&workload.namespace);
    PodGrid { slots, missing, unsent, pill_h_max, ..PodGrid::default() }
}

/// Draws the outline of the Pods that the API server refuses to create.
fn draw_rejected(painter: &mut Painter, area: Area, count: u32, names_quota: bool) {
    painter.rounded(area, area.h / 2.0, "shape-panel is-absent is-rejected");

    let is_high = area.h >= STATUS_PILL_H;
    let size = if is_high { 17.0 } else { 14.0 };
    let (icon, text) = area.inset((area.h * 0.22).min(12.0)).split_left(size, 6.0);
    painter.mark(StatusIcon::Failed, icon.x, icon.center_y() - size / 2.0, size);

    // The API server's error says this in any language.
    let cause = "exceeded quota";
    let has_cause = names_quota && is_high && width_of(cause, T12) <= text.w;
    let y = text.center_y() - if has_cause { 7.5 } else { 0.0 };
    let size = if is_high { T13 } else { T12 };
    let style = size.bold().ink(Ink::Failed);
    painter.label((text.x, y), text.w, &t!("namespace-label-rejected", count), style);
    if has_cause {
        painter.label((text.x, y + 15.5), text.w, cause, T12.ink(Ink::Failed));
    }
}
