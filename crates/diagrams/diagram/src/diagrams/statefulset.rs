//! Lays out the StatefulSet diagram: the StatefulSet above a column for each ordinal. If the
//! columns don't fit, it shows only the Pods and counts the PVCs.

mod column;

use std::rc::Rc;

use base::BTreeMap;
use i18n::t;
use protocol::model::statefulset::{Kept, StatefulSet};
use protocol::{HandleKind, Item, Kind, Model};

use super::area::{children, model};
use super::fitting::TileSpec;
use super::header::{ARROW_X, Field, Header, LONG_ARROW_FROM_H};
use super::overflow::{MORE_H, left_out, listing, more_row, unsent};
use super::pods::PodGrid;
use crate::area::Area;
use crate::board::Board;
use crate::goals::is_outline;
use crate::scene::{Folding, Scene, Size};
use crate::shapes::{Control, Look};
use crate::style::{T12, T15};
use crate::text::width_of;
use column::{Column, Detail};

/// The maximum number of columns for Pods that don't exist yet.
const WAITING_MAX: u32 = 100;
const GAP: f64 = 10.0;
/// The width of a column that shows a deleted Pod beside its replacement, in ordinary columns.
const REPLACED_WEIGHT: f64 = 1.85;
/// The distance between columns from which their Pods have knobs.
const KNOB_PITCH: f64 = 152.0;
const BODY_H_MIN: f64 = 56.0;
/// The length of the arrows to the Pods, with and without space to spare.
const LONG_ARROW_H: f64 = 30.0;
const ARROW_H: f64 = 22.0;
/// The preferred ratio of a column's width to its height.
const COLUMN_ASPECT: f64 = 0.8;
/// The least width and height of a roomy column, and its width per PVC.
const ROOMY_SIZE: f64 = 150.0;
const ROOMY_CLAIM_W: f64 = 110.0;
/// The least size of any column with a PV.
const TIGHT_W: f64 = 100.0;
const TIGHT_H: f64 = 112.0;
/// The heights of the Pod and of each PVC in a column that only lists its PVCs.
const LISTED_POD_H: f64 = 46.0;
const CLAIM_PITCH: f64 = 28.0;

/// The Pods and PVCs of one ordinal.
#[derive(Clone, Default)]
struct Ordinal<'a> {
    number: i64,
    pod: Option<&'a Rc<Item>>,
    deleted_pod: Option<&'a Rc<Item>>,
    claims: Vec<&'a Rc<Item>>,
    /// Whether the ordinal should have a Pod.
    is_desired: bool,
    /// What remains of the deleted Pod, while it's being replaced.
    kept: Option<Kept>,
}

/// The places of the columns, and what they show.
struct Plan {
    areas: Vec<Area>,
    detail: Detail,
    /// Whether a deleted Pod has space beside its replacement.
    shows_replaced: bool,
}

/// Lays out the StatefulSet diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(set) = children(board, None, Kind::StatefulSet).next() else { return scene };
    let model = model!(set, StatefulSet);
    let area = Area::of(board, size);

    let card = header(set, &model).draw(&mut scene, board, area);
    let arrow_h =
        if area.bottom() - card.bottom() >= LONG_ARROW_FROM_H { LONG_ARROW_H } else { ARROW_H };
    let body = area.below(card.bottom() + arrow_h).at_least(BODY_H_MIN);

    let ordinals = ordinals(board, set, &model);
    if ordinals.is_empty() {
        scene.painter().region(body, Look::Absent);
        scene.painter().paragraph(body, t!("statefulset-label-empty"), T15.quiet());
        return area.finish(scene, board, body.bottom());
    }

    let is_partial = children(board, Some(&set.key), Kind::More).next().is_some();
    let plan = if is_partial { None } else { plan(&ordinals, model.templates, body) };
    let Some(plan) = plan else {
        let x = body.x + ARROW_X;
        scene.painter().arrow(&[(x, card.bottom()), (x, body.y)], Look::Normal);
        draw_pods_only(&mut scene, board, set, &ordinals, body);
        return area.finish(scene, board, body.bottom());
    };

    // A large pane enlarges the diagram less if that keeps the PVs and the Delete knobs.
    let is_narrow = body.w / (ordinals.len() as f64) < KNOB_PITCH;
    if is_narrow || (plan.detail == Detail::Claims && model.templates > 0) {
        scene.folding = Folding::Dots;
    }
    for (ordinal, area) in ordinals.iter().zip(plan.areas) {
        let detail = plan.detail;
        let shows_replaced = plan.shows_replaced;
        let column = Column { board, set, model: &model, ordinal, detail, shows_replaced };
        let pill = column.draw(&mut scene, area);

        let is_first_row = area.y < body.y + 1.0;
        if is_first_row && (ordinal.is_desired || ordinal.pod.is_some()) {
            let between = Area { y: card.bottom(), h: arrow_h, ..area };
            draw_order(&mut scene, &model, ordinal, between, pill);
        }
    }
    area.finish(scene, board, body.bottom())
}

fn header<'a>(set: &'a Rc<Item>, model: &StatefulSet) -> Header<'a> {
    let replicas = Control::stepper(set, HandleKind::Replicas, model.replicas.to_string());
    let note = model.updated.map(|updated| t!("statefulset-label-updated-count", updated));
    Header {
        fields: vec![Field {
            label: t!("workload-label-replicas"),
            control: replicas,
            path: "spec.replicas",
        }],
        status: t!("workload-label-ready", ready = model.ready, all = model.replicas),
        note: note.unwrap_or_default(),
        status_path: "status.readyReplicas",
        ..Header::new(set, "StatefulSet")
    }
}

/// Returns the number of Pods that the controller maintains: none, once the StatefulSet is deleted.
fn desired(set: &Item, model: &StatefulSet) -> u32 {
    if set.is_terminating { 0 } else { model.replicas }
}

/// Returns the ordinals that have or should have a Pod, or have a PVC.
fn ordinals<'a>(board: &'a Board, set: &Item, model: &StatefulSet) -> Vec<Ordinal<'a>> {
    let first = i64::from(model.first);
    let mut all: BTreeMap<i64, Ordinal<'a>> = BTreeMap::new();
    for number in first..first + i64::from(desired(set, model).min(WAITING_MAX)) {
        all.entry(number).or_default();
    }

    let pods = || children(board, Some(&set.key), Kind::Pod);
    for pod in pods().filter(|pod| !is_outline(pod)) {
        let ordinal = all.entry(pod.rank).or_default();
        let is_deleted = pod.model == Model::DeletedPod;
        let place = if is_deleted { &mut ordinal.deleted_pod } else { &mut ordinal.pod };
        place.get_or_insert(pod);
    }
    for claim in children(board, Some(&set.key), Kind::Claim).filter(|claim| !is_outline(claim)) {
        all.entry(claim.rank).or_default().claims.push(claim);
    }

    // The outline of a lesson's goal has no ordinal, so it takes the first that has no Pod.
    let mut number = first;
    for outline in pods().filter(|pod| is_outline(pod)) {
        while all.entry(number).or_default().pod.is_some() {
            number += 1;
        }
        all.entry(number).or_default().pod = Some(outline);
    }

    let complete = |(&number, ordinal): (&i64, &Ordinal<'a>)| {
        let replacement =
            model.replacements.iter().find(|other| i64::from(other.ordinal) == number);
        let is_desired = (0..i64::from(desired(set, model))).contains(&(number - first));
        Ordinal {
            number,
            is_desired,
            kept: replacement.map(|replacement| replacement.kept),
            ..ordinal.clone()
        }
    };
    all.iter().map(complete).collect()
}

/// Returns the most detailed arrangement that fits.
fn plan(ordinals: &[Ordinal<'_>], templates: u32, body: Area) -> Option<Plan> {
    // The least sizes of a column. PVCs with their PVs are side by side, and otherwise in a list.
    let claims = f64::from(templates.max(1));
    let roomy = Size { w: (ROOMY_CLAIM_W * claims).max(ROOMY_SIZE), h: ROOMY_SIZE };
    let tight = Size { w: TIGHT_W * claims, h: TIGHT_H };
    let listed = Size { w: TIGHT_W, h: LISTED_POD_H + CLAIM_PITCH * f64::from(templates) };

    let weight = |ordinal: &Ordinal<'_>| if ordinal.kept.is_some() { REPLACED_WEIGHT } else { 1.0 };
    let weights: Vec<f64> = ordinals.iter().map(weight).collect();
    if weights.contains(&REPLACED_WEIGHT)
        && let Some(areas) = pack(&weights, body, roomy).or_else(|| pack(&weights, body, tight))
    {
        return Some(Plan { areas, detail: Detail::Volumes, shows_replaced: true });
    }

    let attempts = [(Detail::Volumes, roomy), (Detail::Volumes, tight), (Detail::Claims, listed)];
    attempts.into_iter().find_map(|(detail, least)| {
        let spec =
            TileSpec { least: (least.w, least.h), aspect: COLUMN_ASPECT, gap: GAP, always: 0 };
        let areas = spec.areas(ordinals.len(), body, (f64::MAX, f64::MAX))?;
        Some(Plan { areas, detail, shows_replaced: false })
    })
}

/// Fills rows with columns of different weights. `least` is the minimum size of a weight of 1.
fn pack(weights: &[f64], body: Area, least: Size) -> Option<Vec<Area>> {
    let capacity = (body.w + GAP) / (least.w + GAP);
    let mut rows: Vec<Vec<f64>> = Vec::new();
    for weight in weights {
        match rows.last_mut().filter(|row| row.iter().sum::<f64>() + weight <= capacity) {
            Some(row) => row.push(*weight),
            None => rows.push(vec![*weight]),
        }
    }

    let row_areas = body.rows(&vec![1.0; rows.len()], GAP);
    let fits = capacity >= REPLACED_WEIGHT && row_areas[0].h >= least.h;
    let columns = row_areas.iter().zip(&rows).flat_map(|(area, row)| area.columns(row, GAP));
    fits.then(|| columns.collect())
}

/// Draws the arrow from the StatefulSet to a Pod, with the Pod's turn or its part in an update.
fn draw_order(
    scene: &mut Scene,
    model: &StatefulSet,
    ordinal: &Ordinal<'_>,
    between: Area,
    pill: Area,
) {
    const CAPTION_GAP: f64 = 9.0;
    const CENTERED_FROM_W: f64 = 120.0;
    const LEFT_ARROW_X: f64 = 20.0;

    let position = ordinal.number - i64::from(model.first) + 1;
    let is_outdated = model.updated.and(ordinal.pod).map(|pod| model!(pod, Replica).is_outdated);
    let (caption, look): (String, _) = match is_outdated {
        _ if ordinal.pod.is_some_and(|pod| is_outline(pod)) => return,
        _ if !ordinal.is_desired => (t!("statefulset-label-stopping").into(), Look::Normal),
        Some(true) => (t!("statefulset-label-outdated").into(), Look::Normal),
        Some(false) => (t!("statefulset-label-updated").into(), Look::Active),
        None if model.parallel => (t!("statefulset-label-parallel").into(), Look::Normal),
        None => (t!("statefulset-label-starts", position), Look::Normal),
    };

    // In a narrow column, the arrow moves left to make space for its caption.
    let caption_w = width_of(&caption, T12.bold()) + CAPTION_GAP;
    let fits_beside =
        pill.w >= CENTERED_FROM_W && pill.center_x() + caption_w <= between.right() + GAP;
    let x = if fits_beside { pill.center_x() } else { pill.x + LEFT_ARROW_X };
    let arrow_look = match ordinal.pod {
        None => Look::Absent,
        Some(_) if ordinal.kept.is_some() => Look::Active,
        Some(_) => look,
    };
    let painter = scene.painter();
    painter.arrow(&[(x, between.y), (x, pill.y)], arrow_look);

    let style = T12.bold().ink(look.ink());
    let at = (x + CAPTION_GAP, between.center_y());
    painter.label_if_fits(at, between.right() + GAP - at.0, &caption, style);
}

fn draw_pods_only(
    scene: &mut Scene,
    board: &Board,
    set: &Item,
    ordinals: &[Ordinal<'_>],
    body: Area,
) {
    let model = model!(set, StatefulSet);
    let table = listing("PersistentVolumeClaim", &set.namespace, &model.selector);
    let unsent_claims = unsent(board, Some(&set.key), table);
    let claims = left_out(scene, &mut children(board, Some(&set.key), Kind::Claim), unsent_claims);

    let region = Area { h: body.h - if claims.hidden > 0 { MORE_H } else { 0.0 }, ..body };
    scene.painter().region(region, Look::Normal);
    more_row(scene, body, region.bottom(), &[("PVCs", claims)]);

    let mut grid = PodGrid::of_children(board, set, &model.selector);
    grid.slots = ordinals
        .iter()
        .filter(|ordinal| ordinal.pod.is_some())
        .map(|ordinal| ordinal.pod)
        .collect();
    let existing = grid.slots.len() + grid.unsent.hidden as usize;
    grid.missing = (desired(set, &model) as usize).saturating_sub(existing);
    // The padding gives way to one row of the lowest pills.
    let padding_y = ((region.h - 24.0) / 2.0).min(GAP);
    grid.draw(scene, region.padded(GAP, padding_y));
}
