//! Lays out the Storage diagram: each PVC with its Pod above and its PV below, then the
//! StorageClasses.
//!
//! An unbound PVC shows what it is waiting for. A PV without a PVC is Available or Released.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::area::{Area, children, left_out, listing, model, more_row, of_kind, unsent};
use super::pills::{Pill, dot, pill};
use super::tiles::{Tile, select, slots};
use super::{severity, volumes};
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::text::{begin, lines, width_of};

const CLASS_H: f64 = 42.0;

/// The minimum width of a column, and the heights of its Pod, PVC, PV and the lines between them.
/// The smallest shows only the PVC.
const DETAILS: [(f64, [f64; 4]); 5] = [
    (160.0, [40.0, 46.0, 104.0, 20.0]),
    (170.0, [36.0, 40.0, 40.0, 10.0]),
    (160.0, [24.0, 40.0, 24.0, 6.0]),
    (104.0, [24.0, 40.0, 24.0, 6.0]),
    (124.0, [0.0, 40.0, 0.0, 0.0]),
];

/// Lays out the Storage diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let (mut scene, area) = (Scene::default(), Area::of(board, size));
    let grid = Area { h: area.h - CLASS_H - 12.0, ..area };
    let mut all = slots(board, None, Kind::Claim);
    all.extend(slots(board, None, Kind::Volume));
    if all.iter().all(Option::is_none) {
        let y = empty_state(&mut scene, board, grid);
        let y = classes(&mut scene, board, area.below(y + 12.0));
        return area.finish(scene, board, y);
    }
    let priority = |item: &Rc<Item>| {
        let pods = children(board, Some(&item.key), Kind::Pod).map(|pod| severity(pod).min(1));
        (2 * severity(subject(board, item))).max(pods.max().unwrap_or(0))
    };
    let priorities: Vec<_> = all.iter().map(|slot| slot.map(priority)).collect();
    let sizes = DETAILS.map(|(w, [pod, claim, volume, link])| {
        Tile::new(w, pod + claim + volume + 2.0 * link, (link + 6.0).min(18.0))
    });
    let level = Tile::level(&sizes, grid, all.len());
    let [claims, volumes] = ["PersistentVolumeClaim", "PersistentVolume"]
        .map(|kind| unsent(board, None, listing(kind, "", "")));
    let has_more = level + 1 == sizes.len() || claims.hidden + volumes.hidden > 0;
    // Spare space goes to long names.
    let names = of_kind(board, Kind::Claim).map(|claim| width_of(&claim.label, "t13 b") + 44.0);
    let name_w = names.fold(sizes[level].w, f64::max).min(2.0 * sizes[level].w).min(grid.w);
    let wide = Tile { w: name_w, w_max: sizes[level].w_max.max(name_w), ..sizes[level] };
    let fits = !has_more && wide.columns(grid) * wide.rows(grid.h) >= all.len();
    let placed = if fits { wide } else { sizes[level] }.arrange(grid, &priorities, has_more);
    for (item, at) in placed.tiles.iter().filter_map(|(i, at)| Some((all[*i]?, *at))) {
        column(&mut scene, board, subject(board, item), at, DETAILS[level].1);
    }
    for (item, at) in placed.dots.iter().filter_map(|(i, at)| Some((subject(board, all[*i]?), *at)))
    {
        dot(&mut scene, item, at, item.state.mark);
    }
    for claim in of_kind(board, Kind::Claim) {
        // A column has one place for a PV.
        let mut bound = children(board, Some(&claim.key), Kind::Volume);
        if let Some(first) = bound.next() {
            bound.for_each(|other| scene.stand_in(&other.key, &first.key));
        }
    }
    let (deleted, existing): (Vec<_>, Vec<_>) =
        of_kind(board, Kind::Claim).partition(|it| it.state.mark == StatusIcon::Off);
    let claims = left_out(&scene, &mut existing.into_iter(), claims);
    let volumes = left_out(&scene, &mut of_kind(board, Kind::Volume), volumes);
    for claim in deleted {
        scene.stand_in(&claim.key, &subject(board, claim).key);
    }
    let y = more_row(&mut scene, area, placed.bottom, &[("PVCs", claims), ("PVs", volumes)]);
    let y = classes(&mut scene, board, area.below(y + 12.0));
    area.finish(scene, board, y)
}

/// Returns the object that a slot shows. A released PV keeps the slot of its deleted PVC.
fn subject<'a>(board: &'a Board, item: &'a Rc<Item>) -> &'a Rc<Item> {
    let volume = children(board, Some(&item.key), Kind::Volume).next();
    volume.filter(|_| item.state.mark == StatusIcon::Off).unwrap_or(item)
}

/// Draws a PVC with its Pod and PV, or a PV that has no PVC.
fn column(
    scene: &mut Scene,
    board: &Board,
    item: &Rc<Item>,
    at: Area,
    [pod_h, claim_h, volume_h, link]: [f64; 4],
) {
    let claim = Area { y: at.y + pod_h + link, h: claim_h, ..at };
    let volume = Area { y: claim.bottom() + link, h: volume_h, ..at };
    if item.kind == Kind::Volume {
        if volume_h == 0.0 {
            return volumes::volume(scene, item, claim);
        }
        let text = if model!(item, Volume).released {
            t!("storage-label-claim-deleted")
        } else {
            t!("storage-label-no-claim")
        };
        scene.painter().rect(claim.x, claim.y, claim.w, claim.h, 8.0, "slot");
        scene.painter().fitted(
            at.x + at.w / 2.0,
            claim.y + claim.h / 2.0 + 4.5,
            at.w - 8.0,
            text,
            "t12 q m",
        );
        return volumes::volume(scene, item, volume);
    }
    volumes::claim(scene, item, claim);
    if volume_h == 0.0 {
        return;
    }
    let pod = children(board, Some(&item.key), Kind::Pod).next();
    volumes::link(scene, claim, link, pod.is_some());
    let others = model!(item, Claim).users.saturating_sub(1);
    let count = if others > 0 { format!("+{others}") } else { String::new() };
    match pod {
        Some(pod) => {
            pill(scene, pod, Area { h: pod_h, ..at }, Pill { count: &count, ..Pill::default() })
        }
        None => scene.painter().slot(at.x, at.y, at.w, pod_h, t!("storage-label-no-pod")),
    }
    volumes::bound_volume(scene, board, item, volume, link);
}

/// Draws a placeholder Pod, PVC and PV with an explanation. Returns the bottom y.
fn empty_state(scene: &mut Scene, board: &Board, area: Area) -> f64 {
    let provisions = match children(board, None, Kind::StorageClass).next() {
        Some(class) => t!("storage-label-step-3-dynamic", class = class.label),
        None => t!("storage-label-step-3-static").into(),
    };
    let steps = [
        ("Pod", t!("storage-label-step-1"), t!("storage-label-step-1-detail")),
        ("PVC", t!("storage-label-step-2"), t!("storage-label-step-2-detail")),
        ("PV", t!("storage-label-step-3"), provisions.as_str()),
    ];
    let (painter, w) = (scene.painter(), (area.w * 0.2).min(160.0));
    let (pitch, left) = ((area.h / 3.0).clamp(58.0, 88.0), area.x + w + 18.0);
    for (i, (kind, title, detail)) in steps.into_iter().enumerate() {
        let y = area.y + i as f64 * pitch;
        if i == 2 {
            painter.drum(area.x, y, w, 48.0, 6.0, "ghost");
        } else {
            painter.rect(area.x, y, w, 44.0, if i == 0 { 22.0 } else { 8.0 }, "next");
            painter.down(area.x + w / 2.0, y + 44.0, y + pitch, "edge gone");
        }
        painter.text(area.x + w / 2.0, y + if i == 2 { 33.0 } else { 26.5 }, kind, "t13 b q m");
        painter.fitted(left, y + 16.0, area.right() - left, title, "t13 b");
        for (i, line) in lines(detail, area.right() - left, "t12", 2).into_iter().enumerate() {
            painter.text(left, y + 33.0 + 15.0 * i as f64, line, "t12 q");
        }
    }
    area.y + 2.0 * pitch + 54.0
}

/// Draws one row of StorageClasses at the top of `area`. Returns the bottom y.
fn classes(scene: &mut Scene, board: &Board, area: Area) -> f64 {
    let all = slots(board, None, Kind::StorageClass);
    if all.iter().all(Option::is_none) {
        scene.painter().slot(area.x, area.y, area.w, CLASS_H, t!("storage-label-no-class"));
        return area.y + CLASS_H;
    }
    let (tile, mut row) = (Tile::new(280.0, CLASS_H, 10.0), area);
    let unsent = unsent(board, None, listing("StorageClass", "", ""));
    if all.iter().flatten().count() > tile.columns(row) || unsent.hidden > 0 {
        row.w -= 96.0;
    }
    let priorities: Vec<_> = all
        .iter()
        .map(|slot| slot.map(|it| u8::from(model!(it, StorageClass).is_default)))
        .collect();
    for (i, index) in select(&priorities, tile.columns(row)).into_iter().enumerate() {
        let Some(class) = index.and_then(|index| all[index]) else { continue };
        let (model, Area { x, y, w, h }) = (model!(class, StorageClass), tile.at(row, i));
        scene.item(class, [x, y, w, h, 12.0], "class", |painter| {
            painter.group([0.0, 0.0, w, h]);
            let room = w - if model.is_default { 84.0 } else { 20.0 };
            painter.title([10.0, 18.0, room], "k-class", "StorageClass", &class.label);
            if model.is_default {
                painter.text(w - 12.0, 18.0, t!("storage-label-default"), "t12 q e");
            }
            let settings =
                format!("{} · reclaimPolicy: {}", model.binding_mode, model.reclaim_policy);
            painter.text(11.0, 34.0, begin(&settings, w - 20.0, "t12"), "t12 q");
        });
    }
    let hidden = left_out(scene, &mut all.into_iter().flatten(), unsent);
    scene.more([area.right() - 88.0, area.y + 9.0, 88.0, 24.0], hidden);
    area.y + CLASS_H
}
