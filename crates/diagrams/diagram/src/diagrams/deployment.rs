//! Lays out the Deployment diagram: the Deployment above its ReplicaSets, from left to right in the
//! order of their creation, which a rollback doesn't change. In a narrow pane, the last one is on
//! top.

use std::rc::Rc;

use i18n::t;
use protocol::model::deployment::{Revision, Rollout};
use protocol::{HandleKind, Item, Kind, Model, StatusIcon};

use super::area::{children, model, of_kind};
use super::header::{ARROW_CAPTION_GAP, ARROW_W, ARROW_X, Field, Header, LONG_ARROW_FROM_H};
use super::overflow::{MORE_H, left_out, listing, more_row, unsent};
use super::pods::PodGrid;
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::painter::Painter;
use crate::scene::{Part, Scene, Size};
use crate::shapes::{
    CONTROL_H, Control, Heading, Look, PillStyle, REGION_RADIUS, VERSION_COLORS, pod_status,
};
use crate::style::{T12, T13, T14};
use crate::text::width_of;

/// The minimum size of a ReplicaSet with Pods.
const SET_W_MIN: f64 = 220.0;
const SET_H_MIN: f64 = 92.0;
/// The width of a ReplicaSet without Pods, and its height when stacked.
const EMPTY_SET_W: f64 = 184.0;
const EMPTY_SET_H: f64 = 50.0;
/// The gap between ReplicaSets, without and with an arrow in it.
const GAP: f64 = 12.0;
const ARROW_GAP: f64 = 44.0;
const PADDING: f64 = 12.0;
/// The widths of an arrow with its caption, and of the count of older revisions.
const CAPTION_W: f64 = 200.0;
const COUNT_W: f64 = 196.0;
/// The length of the arrows to the ReplicaSets, with and without space to spare.
const ROOMY_ARROW_H: f64 = 48.0;
const ARROW_H: f64 = 28.0;
/// From this height, a ReplicaSet's title is higher.
const ROOMY_SET_FROM_H: f64 = 170.0;
const ROOMY_TITLE_H: f64 = 60.0;
/// The height of a ReplicaSet's heading, and the width before its text.
const HEADING_H: f64 = 40.0;
const HEADING_ICON_W: f64 = 38.0;
const SETS_OF_A_ROLLOUT: usize = 2;
const EMPTY_SETS_MAX: usize = 2;

/// A ReplicaSet to draw.
struct ReplicaSet<'a> {
    item: &'a Rc<Item>,
    model: Box<Revision>,
    is_newest: bool,
    /// Whether it has no Pods and is kept only for a rollback.
    is_empty: bool,
}

/// Lays out the Deployment diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(deployment) = children(board, None, Kind::Deployment).next() else { return scene };
    let rollout = model!(deployment, Rollout);
    let area = Area::of(board, size);

    let mut sets = replica_sets(board, deployment);
    let is_rolling = sets.iter().any(|set| !set.is_newest && !set.is_empty);
    let below_budget = draw_budget(&mut scene, &rollout.budget, area);
    let card = header(deployment, &rollout, is_rolling).draw(&mut scene, board, below_budget);

    let arrow_h =
        if area.bottom() - card.bottom() >= LONG_ARROW_FROM_H { ROOMY_ARROW_H } else { ARROW_H };
    let mut body = area.below(card.bottom() + arrow_h).at_least(SET_H_MIN);
    let has_height = !is_rolling || body.h >= 2.0 * SET_H_MIN + GAP + MORE_H;
    let is_stacked = area.is_narrow() && has_height;

    let all_sets = sets.len();
    keep_fitting(board, &mut sets, body, is_stacked);
    base::sort::by_key(&mut sets, |set| std::cmp::Reverse(set.model.first_revision));
    let handover = handover(&sets);

    let table = listing("ReplicaSet", &deployment.namespace, &rollout.selector);
    let unsent_sets = unsent(board, Some(&deployment.key), table);
    let place =
        |body: Area| if is_stacked { stack(&sets, body) } else { line_up(&sets, body, handover) };
    let mut areas = place(body);

    // The count of older revisions goes beside the arrows if it can, to leave the height to the
    // Pods.
    let has_hidden = sets.len() < all_sets || unsent_sets.hidden > 0;
    let is_count_above = areas.first().is_some_and(|rightmost| rightmost.w >= CAPTION_W + COUNT_W);
    if has_hidden && !is_count_above {
        body = Area { h: body.h - MORE_H, ..body }.at_least(SET_H_MIN);
        areas = place(body);
    }

    for (set, area) in sets.iter().zip(&areas) {
        if !set.is_empty && !set.item.is_terminating && (!is_stacked || *area == areas[0]) {
            draw_scaling(&mut scene, set, *area, card, is_rolling.then_some(&rollout));
        }
        draw_set(&mut scene, board, set, *area, is_rolling);
        color_version(&mut scene, set);
    }

    if !is_stacked && let Some(index) = handover {
        let (x, y) = (areas[index].x - ARROW_GAP / 2.0, areas[index].center_y());
        let toward = if sets[index].is_newest { 1.0 } else { -1.0 };
        scene.painter().bold_arrow((x - 13.0 * toward, y), (x + 16.0 * toward, y), Look::Active);
    }

    let bottom = areas.iter().map(|area| area.bottom()).fold(card.bottom(), f64::max);
    let count_area = if is_count_above {
        area.split_right(COUNT_W, 0.0).0.below(card.bottom() + (arrow_h - MORE_H) / 2.0 - 2.0)
    } else {
        area.below(bottom)
    };
    let bottom = bottom.max(count_hidden(&mut scene, board, count_area, unsent_sets));
    area.finish(scene, board, bottom)
}

/// Draws what a PodDisruptionBudget allows, if there is one. Returns the area below that.
fn draw_budget(scene: &mut Scene, text: &str, area: Area) -> Area {
    if text.is_empty() {
        return area;
    }

    let style = T14.bold();
    let is_one_line = width_of(text, style) <= area.w - 2.0 * PADDING;
    const ONE_LINE_H: f64 = 28.0;
    const TWO_LINES_H: f64 = 46.0;
    let (row, rest) = area.split_top(if is_one_line { ONE_LINE_H } else { TWO_LINES_H }, 6.0);
    scene.painter().panel(row, Look::Normal);
    scene.painter().paragraph(row.inset(PADDING), text, style);
    rest
}

fn header<'a>(deployment: &'a Rc<Item>, rollout: &Rollout, is_rolling: bool) -> Header<'a> {
    let switch = |is_on: bool, kind| Control::Switch { is_on, handle: deployment.handle(kind) };
    let replicas = Control::stepper(deployment, HandleKind::Replicas, rollout.replicas.to_string());
    let image = Control::chip(&rollout.image, deployment.handle(HandleKind::Image));
    let fields = vec![
        Field { label: t!("workload-label-replicas"), control: replicas, path: "spec.replicas" },
        Field {
            label: t!("deployment-label-image"),
            control: image,
            path: "spec.template.spec.containers[0].image",
        },
        Field {
            label: t!("deployment-label-paused"),
            control: switch(rollout.is_paused, HandleKind::Pause),
            path: "spec.paused",
        },
        Field {
            label: t!("deployment-label-probe"),
            control: switch(rollout.has_probe, HandleKind::Probe),
            path: "spec.template.spec.containers[0].readinessProbe",
        },
    ];

    let ready = rollout.old_ready + rollout.new_ready;
    let note = if is_rolling && rollout.min_ready > 0 {
        t!("deployment-label-min-ready", count = rollout.min_ready)
    } else {
        String::new()
    };
    Header {
        fields,
        status: t!("workload-label-ready", ready, all = rollout.replicas),
        note,
        progress: Some((ready, rollout.replicas)),
        status_path: "status.readyReplicas",
        ..Header::new(deployment, "Deployment")
    }
}

/// Returns the ReplicaSets in the order in which they deserve space: those with Pods, then the
/// others, each from the newest to the oldest.
fn replica_sets<'a>(board: &'a Board, deployment: &Item) -> Vec<ReplicaSet<'a>> {
    let items = || children(board, Some(&deployment.key), Kind::ReplicaSet);
    let newest = items().map(|item| item.rank).max();

    let describe = |item: &'a Rc<Item>| {
        let model = model!(item, Revision);
        let is_newest = Some(item.rank) == newest;
        let has_pods = children(board, Some(&item.key), Kind::Pod).next().is_some();
        let is_empty = !is_newest && !has_pods && model.replicas == 0;
        ReplicaSet { item, model, is_newest, is_empty }
    };
    let mut sets: Vec<ReplicaSet<'a>> = items().map(describe).collect();
    base::sort::by_key(&mut sets, |set| (set.is_empty, std::cmp::Reverse(set.item.rank)));
    sets
}

/// Drops the ReplicaSets for which there is no space. The newest always stays.
fn keep_fitting(board: &Board, sets: &mut Vec<ReplicaSet<'_>>, body: Area, is_stacked: bool) {
    // Empty ReplicaSets get space only after the Pods have more than their minimum. Up to four
    // Pods fit in two rows, or in one column.
    let has_few_pods = board.items().filter(|item| item.kind == Kind::Pod).count() <= 4;
    let roomy_h = SET_H_MIN * if has_few_pods { 1.5 } else { 2.0 };
    let roomy_w = SET_W_MIN * if has_few_pods { 1.4 } else { 1.7 };
    let (space, set_min, set_roomy, empty) = if is_stacked {
        (body.h, SET_H_MIN, roomy_h, EMPTY_SET_H)
    } else {
        (body.w, SET_W_MIN, roomy_w, EMPTY_SET_W)
    };

    let active = sets.iter().filter(|set| !set.is_empty).count();
    let spare = space - active as f64 * (set_roomy + GAP);

    // A narrow pane scrolls rather than hide the revision that is being replaced.
    let active_max = count_fitting(space, set_min, ARROW_GAP).max(SETS_OF_A_ROLLOUT);
    let empty_max = count_fitting(spare, empty, GAP).min(EMPTY_SETS_MAX);
    sets.truncate(if active > active_max { active_max } else { active + empty_max });
}

/// Returns the index of the ReplicaSet to the right of a rollout's arrow. The arrow is beside the
/// newest revision, on the side of the Pods that are being replaced.
fn handover(sets: &[ReplicaSet<'_>]) -> Option<usize> {
    let newest = sets.iter().position(|set| set.is_newest)?;
    let old = sets.iter().position(|set| !set.is_newest && !set.is_empty)?;
    Some(if old > newest { newest } else { newest - 1 })
}

/// Places the ReplicaSets from right to left.
fn line_up(sets: &[ReplicaSet<'_>], body: Area, handover: Option<usize>) -> Vec<Area> {
    let gap_after = |index: usize| if Some(index) == handover { ARROW_GAP } else { GAP };
    let gaps: f64 = (0..sets.len().saturating_sub(1)).map(gap_after).sum();
    let empty = sets.iter().filter(|set| set.is_empty).count();
    let active_w = (body.w - gaps - empty as f64 * EMPTY_SET_W) / (sets.len() - empty) as f64;

    let mut rest = body;
    let place = |(index, set): (usize, &ReplicaSet<'_>)| {
        let area;
        (area, rest) =
            rest.split_right(if set.is_empty { EMPTY_SET_W } else { active_w }, gap_after(index));
        area
    };
    sets.iter().enumerate().map(place).collect()
}

/// Places the ReplicaSets from top to bottom.
fn stack(sets: &[ReplicaSet<'_>], body: Area) -> Vec<Area> {
    let gaps = sets.len().saturating_sub(1) as f64 * GAP;
    let empty = sets.iter().filter(|set| set.is_empty).count();
    let active_h = (body.h - gaps - empty as f64 * EMPTY_SET_H) / (sets.len() - empty) as f64;

    let mut rest = body;
    let place = |set: &ReplicaSet<'_>| {
        let area;
        (area, rest) =
            rest.split_top(if set.is_empty { EMPTY_SET_H } else { active_h.max(SET_H_MIN) }, GAP);
        area
    };
    sets.iter().map(place).collect()
}

/// Draws the arrow from the Deployment to a ReplicaSet, with the number of Pods that it asks for.
fn draw_scaling(
    scene: &mut Scene,
    set: &ReplicaSet<'_>,
    area: Area,
    card: Area,
    rollout: Option<&Rollout>,
) {
    let count = set.model.replicas;
    let (caption, look) = match rollout {
        Some(_) if set.is_newest && count > 0 => {
            (t!("deployment-label-scaled-up", count), Look::Active)
        }
        Some(rollout) if !set.is_newest && count < rollout.replicas => {
            (t!("deployment-label-scaled-down", count), Look::Normal)
        }
        _ => (t!("deployment-label-desired", count), Look::Normal),
    };

    let x = area.x + ARROW_X;
    scene.painter().arrow(&[(x, card.bottom()), (x, area.y)], look);
    let at = (x + ARROW_CAPTION_GAP, (card.bottom() + area.y) / 2.0);
    scene.painter().label_if_fits(at, area.w - ARROW_W, &caption, T14.bold().ink(look.ink()));
}

fn draw_set(scene: &mut Scene, board: &Board, set: &ReplicaSet<'_>, area: Area, is_rolling: bool) {
    let look = if set.is_newest && is_rolling { Look::Active } else { Look::Normal };
    let title_h = if area.h >= ROOMY_SET_FROM_H { ROOMY_TITLE_H } else { EMPTY_SET_H };

    scene.object(set.item, area, REGION_RADIUS, &mut |painter, area| {
        painter.region(area, look);

        let (title, rest) = area.inset(PADDING + 2.0).split_top(title_h, 0.0);
        if set.is_newest
            && let Some(deployment) = &set.item.parent
        {
            painter.shows_of(title.padded(-4.0, 4.0), deployment, "spec.template");
        }
        if set.is_empty && rest.h >= CONTROL_H + PADDING {
            draw_title(painter, set, title, None);
            draw_empty(painter, set, Area { h: rest.h - PADDING, ..rest });
        } else {
            draw_title(painter, set, title, Some(roll_back(set)));
        }
    });
    if set.is_empty {
        return;
    }

    let mut grid = PodGrid::of_children(board, set.item, &set.model.selector);
    let stays = |pod: &&&Rc<Item>| {
        pod.model != Model::DeletedPod && pod.state.mark != StatusIcon::Terminating
    };
    let existing = grid.slots.iter().flatten().filter(stays).count() + grid.unsent.hidden as usize;
    let deployment = board.root(Kind::Deployment).map(|slot| &slot.item);
    let rollout = deployment.map(|item| model!(item, Rollout)).unwrap_or_default();
    // A terminating Deployment scales no ReplicaSet, and a terminating ReplicaSet creates no Pod.
    let wanted = if set.item.is_terminating {
        0
    } else if set.is_newest && deployment.is_some_and(|item| !item.is_terminating) {
        rollout.replicas
    } else {
        set.model.replicas
    };
    grid.missing = (wanted as usize).saturating_sub(existing);
    // During a rollout, the remaining old Pods keep their size and place.
    grid.reserve = if is_rolling { rollout.replicas as usize } else { 0 };

    let (_, pods) = area.inset(PADDING).split_top(title_h, 0.0);
    let placement = grid.place(Area { h: pods.h - PADDING, ..pods });
    let version = &set.model.version;
    let mut details = Vec::new();
    if !version.is_empty() {
        for (pod, _) in &placement.pills {
            details.push((&pod.key, format!("{version} · {}", pod_status(pod))));
        }
    }
    placement.draw(scene, &|pod| PillStyle {
        detail: details.iter().find(|(key, _)| **key == pod.key).map(|(_, text)| text.as_str()),
        ..PillStyle::default()
    });
}

/// Gives a ReplicaSet and its pills the color of their version, if there are others.
fn color_version(scene: &mut Scene, set: &ReplicaSet<'_>) {
    if set.model.version.is_empty() {
        return;
    }

    let color = set.model.first_revision.rem_euclid(VERSION_COLORS);
    let is_own =
        |item: &Item| item.key == set.item.key || item.parent.as_ref() == Some(&set.item.key);
    for part in &mut scene.parts {
        // A dot is a single shape, which has only the color of its status.
        if let Part::Figure(figure) = part
            && figure.shapes.len() > 1
            && figure.item.as_deref().is_some_and(is_own)
        {
            let class = format!("{} version version-{color}", figure.class);
            Rc::make_mut(figure).class = class.into();
        }
    }
}

fn roll_back<'a>(set: &ReplicaSet<'a>) -> Control<'a> {
    Control::Button {
        label: t!("deployment-label-roll-back"),
        handle: set.item.handle(HandleKind::RollBack),
    }
}

/// Draws a ReplicaSet's revision, and what distinguishes it from the one before.
fn draw_title(painter: &mut Painter, set: &ReplicaSet<'_>, row: Area, button: Option<Control<'_>>) {
    let name = t!("deployment-label-revision", revision = set.item.rank);
    let mut heading = Heading { glyph: "k-replicaset", caption: "ReplicaSet", name: &name };

    let mut text = row;
    if let Some(button) = button {
        let has_space = heading.width(HEADING_H) + button.width() + 8.0 <= row.w;
        let button_area;
        let (width, gap) = if has_space { (row.w, 6.0) } else { (CONTROL_H, 0.0) };
        (button_area, text) = row.split_right(button.width().min(width), gap);
        painter.control(button_area, &button);
    }

    let Revision { images, changed, first_revision: first, .. } = &*set.model;
    let renumbered = t!("deployment-label-renumbered", revision = set.item.rank, first = *first);
    if *first != set.item.rank
        && (Heading { name: &renumbered, ..heading }).width(HEADING_H) <= text.w
    {
        heading.name = &renumbered;
    }

    let captions = [
        (!changed.is_empty()).then(|| t!("deployment-label-changed", images, fields = changed)),
        Some(format!("ReplicaSet · {images}")),
        Some(images.clone()),
    ];
    let fitting =
        captions.iter().flatten().find(|caption| width_of(caption, T12) <= text.w - HEADING_ICON_W);
    let caption = fitting.map_or(heading.caption, String::as_str);
    heading.caption = crate::terminating::caption(set.item, caption);
    painter.heading(text.centered(text.w, HEADING_H), heading);
}

/// Explains an empty ReplicaSet, above its Roll back button.
fn draw_empty(painter: &mut Painter, set: &ReplicaSet<'_>, area: Area) {
    let button = roll_back(set);
    let (button_area, text) = area.split_bottom(CONTROL_H, 4.0);
    painter.control(button_area.centered(button.width(), CONTROL_H), &button);

    if text.h >= CONTROL_H {
        painter.paragraph(text, t!("deployment-label-empty"), T13.quiet());
    }
}

/// Counts the ReplicaSets that aren't drawn, and their Pods. Returns the bottom y.
fn count_hidden(
    scene: &mut Scene,
    board: &Board,
    area: Area,
    unsent_sets: protocol::Overflow,
) -> f64 {
    let table = protocol::Listing { kind: "Pod".into(), ..unsent_sets.listing.clone() };
    let mut pods = protocol::Overflow { listing: table, ..Default::default() };
    for set in of_kind(board, Kind::ReplicaSet).filter(|set| scene.figure(&set.key).is_none()) {
        let unsent_pods = unsent(board, Some(&set.key), pods.listing.clone());
        let hidden = left_out(scene, &mut children(board, Some(&set.key), Kind::Pod), unsent_pods);
        pods.hidden += hidden.hidden;
        pods.failing += hidden.failing;
    }

    let sets = left_out(scene, &mut of_kind(board, Kind::ReplicaSet), unsent_sets);
    more_row(scene, area, area.y, &[(t!("deployment-label-older"), sets), ("Pods", pods)])
}
