//! Lays out the Storage diagram: a Pod, its claim, the volume and the disk from left to right,
//! above a time panel and a row of the other objects. In a narrow pane, the chain turns a corner.
//!
//! What doesn't exist is dashed, and an unbound claim's volume says what it's waiting for.

mod cards;
mod history;
mod others;

use std::rc::Rc;

use i18n::t;
use protocol::model::storage::Chain;
use protocol::{HandleKind, Item, Kind, Model, StatusIcon};

use super::area::{children, model};
use super::overflow::more_w;
use crate::area::{Area, Point};
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::shapes::{CONTROL_H, Control, Look, PillStyle, STATUS_PILL_H, pill_width};
use crate::style::{Ink, T14};

/// Below this width, the chain has two rows.
const TWO_ROWS_BELOW_W: f64 = 540.0;
/// The height that a row of the chain needs, and that it keeps before there is a time panel.
const ROW_H_MIN: f64 = 118.0;
const ROW_H_ROOMY: f64 = 164.0;
const GAP: f64 = 10.0;
const COUNT_H: f64 = 24.0;
/// The gaps above the count of other Pods, and above the Write button.
const COUNT_GAP: f64 = 4.0;
const BUTTON_GAP: f64 = 8.0;
/// The time panel's share of the spare height.
const HISTORY_SHARE: f64 = 0.55;
const PILL_W_STEP: f64 = 32.0;

/// The places of the chain's four parts.
struct Places {
    pods: Area,
    claim: Area,
    volume: Area,
    disk: Area,
}

/// Lays out the Storage diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let disk = children(board, None, Kind::Object).next();
    let chain = disk.map(|disk| model!(disk, StorageChain)).unwrap_or_default();
    let item = |key: &Option<String>| board.item(key.as_deref()?);
    let claim = item(&chain.claim);
    let volume = item(&chain.volume);

    let others = others::Others::of(board, &chain);
    let others_h = if others.has_row() { others::ROW_H + GAP } else { 0.0 };
    let area = Area::of(board, size);
    let rows = if area.w < TWO_ROWS_BELOW_W { 2.0 } else { 1.0 };
    let area = area.at_least(rows * (ROW_H_MIN + GAP) + others_h);

    let mut space = Area { h: area.h - others_h, ..area };
    let spare_h = space.h - rows * (ROW_H_ROOMY + GAP);
    if spare_h >= history::H_MIN && chain.data_span.is_some() {
        let panel;
        (panel, space) = space
            .split_bottom((spare_h * HISTORY_SHARE).clamp(history::H_MIN, history::H_MAX), GAP);
        history::draw(scene.painter(), panel, &chain);
    }

    // Steps keep the columns from changing with the letters of each random suffix.
    let name_w = item(&chain.pod)
        .or(item(&chain.former_pod))
        .map_or(0.0, |pod| pill_width(pod, STATUS_PILL_H));
    let pill_w = (name_w / PILL_W_STEP).ceil() * PILL_W_STEP;
    let places = if rows > 1.0 { in_two_rows(space, pill_w) } else { in_one_row(space, pill_w) };

    let is_claimed = claim.is_some_and(|claim| claim.model != Model::Absent);
    let is_reclaimed = volume.is_some_and(|volume| volume.model == Model::Absent);
    let has_disk = volume.is_some() && !is_reclaimed;
    let link = |is_live: bool| if is_live { Look::Ready } else { Look::Absent };
    let is_bound = is_claimed && volume.is_some();
    scene.painter().arrow(&between(places.claim, places.volume), link(is_bound));
    scene.painter().arrow(&between(places.volume, places.disk), link(has_disk));

    cards::draw_claim(&mut scene, board, claim, &chain, places.claim);
    if is_reclaimed && let Some(volume) = volume {
        cards::draw_reclaimed_volume(&mut scene, volume, places.volume);
        cards::draw_lost_disk(scene.painter(), places.disk);
    } else {
        let is_kept =
            chain.is_retained && volume.is_some_and(|volume| model!(volume, Volume).released);
        let note = cards::disk_note(&chain, is_kept);
        cards::draw_volume(&mut scene, board, volume, claim, &chain, places.volume);
        let disk = if has_disk { disk } else { None };
        cards::draw_disk(&mut scene, disk, &chain, note, places.disk);
    }
    draw_pods(&mut scene, board, &chain, &places, is_claimed);
    others.draw(&mut scene, area.split_bottom(others::ROW_H, 0.0).0);
    area.finish(scene, board, area.bottom())
}

fn in_one_row(area: Area, pill_w: f64) -> Places {
    /// From this width, the arrows grow with the pane.
    const GROWING_GAP_FROM_W: f64 = 760.0;
    const ARROW_MIN: f64 = 18.0;
    const ARROW_SHARE: f64 = 0.045;
    const PODS_SHARE_MIN: f64 = 0.24;
    const PODS_SHARE_MAX: f64 = 0.31;

    let gap = if area.w < GROWING_GAP_FROM_W { ARROW_MIN } else { area.w * ARROW_SHARE };
    let (pods, rest) =
        area.split_left(pill_w.clamp(area.w * PODS_SHARE_MIN, area.w * PODS_SHARE_MAX), gap);
    let columns = rest.columns(&[1.1, 1.0, 0.9], gap);
    Places { pods, claim: columns[0], volume: columns[1], disk: columns[2] }
}

fn in_two_rows(area: Area, pill_w: f64) -> Places {
    const ARROW: f64 = 20.0;
    const LEFT_SHARE_MIN: f64 = 0.47;
    const LEFT_SHARE_MAX: f64 = 0.53;

    let rows = area.rows(&[1.0, 1.0], ARROW - 2.0);
    let left_w = pill_w.clamp(area.w * LEFT_SHARE_MIN, area.w * LEFT_SHARE_MAX);
    let (pods, claim) = rows[0].split_left(left_w, ARROW);
    let (disk, volume) = rows[1].split_left(left_w, ARROW);
    Places { pods, claim, volume, disk }
}

/// Returns the straight line from one area to its neighbor on the right, below or on the left.
fn between(from: Area, to: Area) -> [Point; 2] {
    let (x, y) = from.center();
    if to.x >= from.right() {
        [(from.right(), y), (to.x, y)]
    } else if to.y >= from.bottom() {
        [(x, from.bottom()), (x, to.y)]
    } else {
        [(from.x, y), (to.right(), y)]
    }
}

/// Draws the Pod that mounts the claim, the Pod that it replaces above it, and its Write button.
fn draw_pods(scene: &mut Scene, board: &Board, chain: &Chain, places: &Places, is_claimed: bool) {
    const PILL_H_MIN: f64 = 28.0;
    const PILL_H: f64 = 48.0;
    const ROOMY_PILL_H: f64 = 62.0;
    const ROOMY_FROM_W: f64 = 190.0;
    /// The range of the gap between the two Pods, and the least that has an arrow.
    const ARROW_H_MIN: f64 = 8.0;
    const ARROW_H_MAX: f64 = 46.0;
    const ARROW_FROM_H: f64 = 22.0;

    let item = |key: &Option<String>| board.item(key.as_deref()?);
    let pod = item(&chain.pod);
    let former = item(&chain.former_pod);
    let write = Control::Button {
        label: t!("storage-label-write"),
        handle: pod.and_then(|pod| pod.handle(HandleKind::Write)),
    };

    let area = places.pods;
    let count_h = if chain.other_pods.hidden > 0 { COUNT_H + COUNT_GAP } else { 0.0 };
    let button_h = if write.width() > 0.0 { CONTROL_H + BUTTON_GAP } else { 0.0 };
    let free_h = area.h - count_h - button_h;

    // The former Pod gives way to the handle and the count.
    let former = if free_h >= 2.0 * PILL_H_MIN + ARROW_H_MIN { former } else { None };
    let arrow_h = if former.is_some() {
        (free_h - 2.0 * PILL_H).clamp(ARROW_H_MIN, ARROW_H_MAX)
    } else {
        0.0
    };
    let pills = 1.0 + f64::from(former.is_some());
    let pill_h_max = if area.w >= ROOMY_FROM_W { ROOMY_PILL_H } else { PILL_H };
    let pill_h = ((free_h - arrow_h) / pills).min(pill_h_max);

    // A single Pod is level with its claim if the button and the count still fit below it.
    let total_h = pills * pill_h + arrow_h + button_h + count_h;
    let level = Area { y: area.center_y() - pill_h / 2.0, ..area };
    let mut rest = area.centered(area.w, total_h);
    if former.is_none() && level.y + total_h <= area.bottom() {
        rest.y = level.y;
    }

    if let Some(former) = former {
        let pill;
        (pill, rest) = rest.split_top(pill_h, arrow_h);
        scene.painter().wire(&between(pill, places.claim), Look::Absent);
        scene.pod(former, pill, PillStyle::default());
        if chain.is_replacement && arrow_h >= ARROW_FROM_H {
            let x = pill.x + pill.w * 0.22;
            scene.painter().arrow(&[(x, pill.bottom() + 4.0), (x, rest.y - 3.0)], Look::Active);
            let at = (x + 14.0, pill.bottom() + arrow_h / 2.0);
            let style = T14.bold().ink(Ink::Accent);
            scene.painter().label_if_fits(
                at,
                pill.right() - at.0,
                t!("storage-label-replaced"),
                style,
            );
        }
    }

    let (pill, rest) = rest.split_top(pill_h, BUTTON_GAP);
    scene.painter().arrow(&between(pill, places.claim), mount_look(board, pod, is_claimed));
    match pod {
        Some(pod) => scene.pod(pod, pill, PillStyle::default()),
        None => scene.painter().placeholder(pill, t!("storage-label-no-pod")),
    }

    let (button, rest) = rest.split_top(
        (button_h - BUTTON_GAP).max(0.0),
        if button_h > 0.0 { COUNT_GAP } else { -COUNT_GAP },
    );
    scene.painter().control(button.centered(write.width(), CONTROL_H), &write);
    let count = Area { h: COUNT_H, ..rest }.centered(more_w(&chain.other_pods), COUNT_H);
    scene.count_context(count, chain.other_pods.clone());
}

/// Returns the look of the arrow from a Pod to its claim.
fn mount_look(board: &Board, pod: Option<&Rc<Item>>, is_claimed: bool) -> Look {
    match pod.map(|pod| pod.state.mark) {
        Some(_) if !is_claimed && !board.hides_causes => Look::Failed,
        Some(StatusIcon::Ready | StatusIcon::NotReady) => Look::Ready,
        _ => Look::Absent,
    }
}
