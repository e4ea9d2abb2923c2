//! Lays out the StatefulSet diagram: a panel per ordinal with its Pod and, as space allows, its DNS
//! name, PVCs and PVs.

use std::rc::Rc;

use base::BTreeMap;
use i18n::t;
use protocol::model::statefulset::StatefulSet;
use protocol::{Item, Kind, StatusIcon};

use super::area::{Area, children, left_out, listing, model, more_row, unsent};
use super::pills::{Pill, TITLE_H, dot, header_card, pill};
use super::tiles::Tile;
use super::{severity, volumes};
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::text::{begin, width_of};

const HEADER_H: f64 = TITLE_H + 28.0;
/// The maximum number of empty panels for Pods that don't exist yet.
const WAITING_MAX: u32 = 100;

/// The heights of the parts of an ordinal's panel. A part with height 0 is left out.
#[derive(Clone, Copy)]
struct Detail {
    w: f64,
    padding: f64,
    pod: f64,
    address: f64,
    claim: f64,
    volume: f64,
    link: f64,
}

const DETAILS: [Detail; 6] = [
    Detail {
        w: 196.0,
        padding: 10.0,
        pod: 44.0,
        address: 40.0,
        claim: 44.0,
        volume: 96.0,
        link: 16.0,
    },
    Detail {
        w: 170.0,
        padding: 8.0,
        pod: 36.0,
        address: 36.0,
        claim: 26.0,
        volume: 26.0,
        link: 8.0,
    },
    Detail {
        w: 128.0,
        padding: 5.0,
        pod: 36.0,
        address: 0.0,
        claim: 24.0,
        volume: 24.0,
        link: 6.0,
    },
    Detail { w: 128.0, padding: 5.0, pod: 36.0, address: 0.0, claim: 24.0, volume: 0.0, link: 6.0 },
    Detail { w: 104.0, padding: 4.0, pod: 24.0, address: 0.0, claim: 22.0, volume: 0.0, link: 3.0 },
    Detail { w: 104.0, padding: 0.0, pod: 36.0, address: 0.0, claim: 0.0, volume: 0.0, link: 0.0 },
];

/// The Pod and PVCs of one ordinal.
#[derive(Clone, Default)]
struct Replica<'a> {
    pod: Option<&'a Rc<Item>>,
    claims: Vec<&'a Rc<Item>>,
}

impl Detail {
    /// Returns the height of one PVC with its PV.
    fn storage_h(self) -> f64 {
        [self.claim, self.volume].iter().filter(|h| **h > 0.0).map(|h| h + self.link).sum()
    }

    fn tile(self, claims: u32) -> Tile {
        let h = 2.0 * self.padding + self.pod + self.address + f64::from(claims) * self.storage_h();
        Tile::new(self.w, h, self.padding.max(6.0))
    }
}

/// Lays out the StatefulSet diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(set) = children(board, None, Kind::StatefulSet).next() else { return scene };
    let (model, area, parent) =
        (model!(set, StatefulSet), Area::of(board, size), Some(set.key.as_str()));
    let ready = t!("workload-label-ready", ready = model.ready, all = model.replicas);
    header_card(
        &mut scene,
        set,
        Area { h: HEADER_H, ..area },
        ["StatefulSet", &ready],
        &|painter| {
            let order = if model.parallel {
                t!("statefulset-label-parallel")
            } else {
                t!("statefulset-label-ordered")
            };
            painter.text(10.0, TITLE_H + 18.5, begin(order, area.w - 20.0, "t12"), "t12 time");
            let note = t!("statefulset-label-note");
            if model.templates > 0
                && width_of(order, "t12") + width_of(note, "t12") + 44.0 <= area.w
            {
                painter.text(area.w - 10.0, TITLE_H + 18.5, note, "t12 q e");
            }
        },
    );
    let unsent = ["Pod", "PersistentVolumeClaim"]
        .map(|kind| unsent(board, parent, listing(kind, &set.namespace, &model.selector)));
    let is_partial = unsent.iter().any(|more| more.hidden > 0);
    let replicas = replicas(
        board,
        set,
        if is_partial { 0 } else { model.replicas.min(WAITING_MAX) },
        model.first,
    );
    let priority =
        |it: &Replica<'_>| it.pod.iter().chain(&it.claims).map(|item| severity(item)).max();
    let priorities: Vec<_> = replicas.iter().map(|(_, it)| priority(it).or(Some(0))).collect();
    let grid = area.below(area.y + HEADER_H + 12.0);
    let sizes = DETAILS.map(|detail| detail.tile(model.templates));
    let level = Tile::level(&sizes, grid, replicas.len());
    let hides_claims = DETAILS[level].claim == 0.0 && model.templates > 0;
    // Spare width goes to the DNS names.
    let dns_w = width_of(&format!("{}-10{}", set.label, model.domain), "t12 mono") + 24.0;
    let wide = Tile { w: dns_w, w_max: dns_w, ..sizes[level] };
    let is_wide =
        level == 0 && dns_w > sizes[0].w && dns_w <= grid.w && replicas.len() <= wide.columns(grid);
    let tile = if is_wide { wide } else { sizes[level] };
    let placed = tile.arrange(grid, &priorities, is_partial || hides_claims);
    for (i, at) in placed.tiles {
        tray(&mut scene, board, (set, &model), &replicas[i], (at, DETAILS[level]));
    }
    for (i, at) in placed.dots {
        match &replicas[i].1 {
            Replica { pod: Some(pod), .. } => dot(&mut scene, pod, at, pod.state.mark),
            _ => scene.painter().slot(at.0 + 2.0, at.1 + 2.0, 12.0, 12.0, ""),
        }
    }
    let [pods, claims] = unsent;
    let pods = left_out(&scene, &mut children(board, parent, Kind::Pod), pods);
    let claims = left_out(&scene, &mut children(board, parent, Kind::Claim), claims);
    let y = more_row(&mut scene, area, placed.bottom, &[("Pods", pods), ("PVCs", claims)]);
    area.finish(scene, board, y)
}

/// Returns the ordinals that have a Pod or a PVC, and the `wanted` ones from `first` on.
fn replicas<'a>(board: &'a Board, set: &Item, wanted: u32, first: u32) -> Vec<(i64, Replica<'a>)> {
    let mut all: BTreeMap<i64, Replica<'a>> = BTreeMap::new();
    for n in 0..wanted {
        all.entry(i64::from(first) + i64::from(n)).or_default();
    }
    // The outline of a lesson's goal has no ordinal, and an empty panel already marks its place.
    for pod in
        children(board, Some(&set.key), Kind::Pod).filter(|pod| pod.state.mark != StatusIcon::Plain)
    {
        all.entry(pod.rank).or_default().pod.get_or_insert(pod);
    }
    for claim in
        children(board, Some(&set.key), Kind::Claim).filter(|it| it.state.mark != StatusIcon::Plain)
    {
        all.entry(claim.rank).or_default().claims.push(claim);
    }
    all.iter().map(|(ordinal, replica)| (*ordinal, replica.clone())).collect()
}

fn tray(
    scene: &mut Scene,
    board: &Board,
    (set, model): (&Item, &StatefulSet),
    (ordinal, replica): &(i64, Replica<'_>),
    (tray, detail): (Area, Detail),
) {
    if detail.padding > 0.0 {
        scene.painter().group([tray.x, tray.y, tray.w, tray.h]);
    }
    let mut at = Area { y: tray.y + detail.padding, h: detail.pod, ..tray.inset(detail.padding) };
    let name = format!("{}-{ordinal}", set.label);
    let is_wanted = (0..i64::from(model.replicas)).contains(&(ordinal - i64::from(model.first)));
    match replica.pod {
        Some(pod) => pill(scene, pod, at, Pill::default()),
        None if is_wanted => scene.painter().slot(at.x, at.y, at.w, at.h, &name),
        None => {
            scene.painter().slot(at.x, at.y, at.w, at.h, &t!("statefulset-label-removed", name))
        }
    }
    if detail.address > 0.0 {
        let (painter, center) = (scene.painter(), at.x + at.w / 2.0);
        let class = if replica.pod.is_some() { "t12 mono m" } else { "t12 mono q strike m" };
        painter.fitted(center, at.bottom() + 18.0, at.w, &format!("{name}{}", model.domain), class);
        let ip = replica.pod.map(|pod| model!(pod, Replica).ip).unwrap_or_default();
        let note = match () {
            () if !ip.is_empty() => &ip,
            () if is_wanted || replica.pod.is_some() => t!("shared-label-no-ip-yet"),
            () => t!("statefulset-label-retained"),
        };
        painter.fitted(center, at.bottom() + 33.0, at.w, note, "t12 q m");
    }
    at.y += detail.pod + detail.address;
    let shown = if detail.claim > 0.0 { model.templates as usize } else { 0 };
    for (i, claim) in replica.claims.iter().take(shown).enumerate() {
        let card =
            Area { y: at.y + detail.link + i as f64 * detail.storage_h(), h: detail.claim, ..at };
        if i == 0 {
            volumes::link(scene, card, detail.link, replica.pod.is_some());
        }
        volumes::claim(scene, claim, card);
        if detail.volume > 0.0 {
            let at = Area { y: card.bottom() + detail.link, h: detail.volume, ..at };
            volumes::bound_volume(scene, board, claim, at, detail.link);
        }
    }
}
