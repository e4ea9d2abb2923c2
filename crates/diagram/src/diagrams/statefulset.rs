//! Lays out the StatefulSet diagram: a column per ordinal with its Pod, DNS name, PVC and PV.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::{MARGIN, NAME_GAP, TOP, word};
use crate::board::Board;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::shapes::PodStyle;
use crate::text::{fit, width_of};

/// Up to this many ordinals get a column. More are drawn as chips above small volume icons.
pub const COLUMNS_MAX: usize = 6;
const GAP: f64 = 20.0;
const VOLUME_H: f64 = 122.0;
/// The maximum extra height of a volume on a tall canvas.
const EXTRA_HEIGHT_MAX: f64 = 84.0;

/// Lays out the StatefulSet diagram for a wide canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(set) = board.root(Kind::StatefulSet).map(|seat| seat.item.clone()) else {
        return scene;
    };
    let replicas = replicas(board, &set);
    let count = replicas.len();
    let w = size.w - 2.0 * MARGIN;
    scene.item(&set, [MARGIN, TOP + 14.0, w, 146.0, 6.0], "workload", |painter| {
        painter.folder(0.0, 0.0, w, 146.0, 172.0, "folder low");
        painter.glyph("k-statefulset", 9.0, 4.0, 20.0);
        painter.words(
            35.0,
            19.0,
            NAME_GAP,
            &[("StatefulSet", "t13 b"), (&fit(&set.label, 60.0, "t13 b"), "t13 b")],
        );
        let order = set.facts.iter().find(|fact| fact.name == "order");
        let order = order.map_or("", |fact| fact.value.as_str());
        let order = fit(order, 262.0, "t12");
        painter.across(208.0 + width_of(&order, "t12"), w - 8.0, 14.0, "timel arrow");
        painter.text(196.0, 18.0, order, "t12 time");
    });
    if count > COLUMNS_MAX {
        return chips(scene, board, &replicas, w);
    }
    let cols = count.max(4);
    let col_w = (w - GAP * (cols as f64 - 1.0)) / cols as f64;
    // Find the DNS suffix that all the Pods share.
    let named = |pod: &Rc<Item>| {
        let name = pod.facts.iter().find(|fact| fact.name == "DNS")?;
        name.value.strip_prefix(&pod.name).map(str::to_owned)
    };
    let extra = (size.h - TOP - 428.0).clamp(0.0, EXTRA_HEIGHT_MAX).floor();
    let domain = replicas.iter().filter_map(|replica| replica.pod.as_ref()).find_map(named);
    for (i, replica) in replicas.iter().enumerate() {
        let x = MARGIN + i as f64 * (col_w + GAP);
        column(&mut scene, board, &set, (replica, domain.as_deref()), [x, col_w, extra]);
    }
    let note = t!("statefulset-label-note");
    scene.painter().text(MARGIN, TOP + 410.0 + extra, note, "t13 q");
    scene.help(&board.answer, size.w - MARGIN, TOP + 420.0 + extra);
    scene.h = TOP + 430.0 + extra;
    scene
}

/// The Pod and PVC of one StatefulSet ordinal.
pub struct Replica {
    /// The ordinal index.
    pub rank: i64,
    /// The Pod, if it exists.
    pub pod: Option<Rc<Item>>,
    /// The PVC, which outlives the Pod.
    pub claim: Option<Rc<Item>>,
}

/// Returns every ordinal from the lowest to the highest that has a Pod or a PVC.
pub fn replicas(board: &Board, set: &Item) -> Vec<Replica> {
    let of = |kind: Kind| -> Vec<Rc<Item>> {
        board.children(Some(&set.key), kind).map(|seat| seat.item.clone()).collect()
    };
    let (pods, claims) = (of(Kind::Pod), of(Kind::Claim));
    let ranks = || pods.iter().chain(&claims).map(|item| item.rank);
    let find = |all: &[Rc<Item>], rank: i64| all.iter().find(|item| item.rank == rank).cloned();
    let all = ranks().min().unwrap_or(0)..=ranks().max().unwrap_or(0);
    all.map(|rank| Replica { rank, pod: find(&pods, rank), claim: find(&claims, rank) }).collect()
}

fn column(
    scene: &mut Scene,
    board: &Board,
    set: &Item,
    (replica, domain): (&Replica, Option<&str>),
    [x, w, extra]: [f64; 3],
) {
    let (cx, inner) = (x + w / 2.0, w - 24.0);
    let name = format!("{}-{}", set.label, replica.rank);
    let pod_y = TOP + 52.0;
    let (dns, address) = match &replica.pod {
        Some(pod) => {
            let bad = matches!(pod.state.mark, StatusIcon::CrashLoop | StatusIcon::Failed);
            let look = PodStyle { word: Some(word(pod)), bad, ..PodStyle::default() };
            scene.item(pod, [x + 12.0, pod_y, inner, 52.0, 26.0], "capsule", |painter| {
                painter.pod(0.0, 0.0, inner, 52.0, pod, look);
            });
            let fact = |name: &str| pod.facts.iter().find(|fact| fact.name == name);
            let dns = fact("DNS").map_or(name.clone(), |fact| fact.value.clone());
            (dns, fact("IP").map_or(t!("shared-label-no-ip-yet"), |fact| fact.value.as_str()))
        }
        None => {
            scene.painter().slot(
                x + 12.0,
                pod_y,
                inner,
                52.0,
                &t!("statefulset-label-removed", name),
            );
            (format!("{name}{}", domain.unwrap_or_default()), t!("shared-label-no-ip"))
        }
    };
    let class = if replica.pod.is_some() { "t13 mono b m" } else { "t13 mono q strike m" };
    scene.painter().text(cx, pod_y + 76.0, fit(&dns, w, class), class);
    scene.painter().text(cx, pod_y + 93.0, address, "t12 q m");
    let Some(claim) = &replica.claim else { return };
    let (socket_y, drum_y) = (TOP + 184.0, TOP + 230.0);
    let line = if replica.pod.is_some() { "edge" } else { "edge gone" };
    scene.painter().down(cx, TOP + 160.0, socket_y, line);
    let width = w - 48.0;
    scene.item(claim, [x + 24.0, socket_y, width, 38.0, 5.0], "claim", |painter| {
        painter.socket(0.0, 0.0, width, 38.0, 22.0, "");
        painter.text(width / 2.0, 24.0, fit(&claim.label, width - 12.0, "t13 b"), "t13 b m inv");
    });
    for seat in board.children(Some(&claim.key), Kind::Volume) {
        let (drum, width, h) = (&seat.item, w - 76.0, VOLUME_H + extra);
        scene.item(drum, [x + 38.0, drum_y, width, h, 8.0], "volume", |painter| {
            painter.drum(0.0, 0.0, width, h, 11.0, "");
            usage(painter, drum, (width, 36.0 + extra / 2.0));
        });
    }
    let (text, class) = match replica.pod {
        Some(_) => (t!("statefulset-label-used-by", name), "t12 q m"),
        None => (t!("statefulset-label-retained-for", name), "t12 b m"),
    };
    scene.painter().text(cx, drum_y + extra + 140.0, fit(&text, w, class), class);
}

/// Draws a volume's usage and capacity, starting at `y`, inside a cylinder of width `w`.
fn usage(painter: &mut Painter, drum: &Item, (w, y): (f64, f64)) {
    let text = |name: &str| {
        let gauge = drum.gauges.iter().find(|gauge| gauge.name == name);
        gauge.map_or("", |gauge| gauge.text.as_str())
    };
    let (size, stored) = (text("size"), text("stored"));
    let Some(gauge) = drum.gauges.iter().find(|gauge| gauge.name == "stored") else {
        return painter.text(w / 2.0, y + 24.0, fit(size, w - 8.0, "t20 b"), "t20 b m");
    };
    let (first, second) = match stored {
        "" => (size, t!("statefulset-label-almost-empty").to_owned()),
        stored => (stored, t!("statefulset-label-of-size", size)),
    };
    painter.text(w / 2.0, y + 17.0, fit(first, w - 8.0, "t20 b"), "t20 b m");
    painter.text(w / 2.0, y + 37.0, fit(&second, w - 8.0, "t12"), "t12 q m");
    let share = gauge.value as f64 / gauge.max.max(1) as f64;
    painter.rect(16.0, y + 50.0, w - 32.0, 8.0, 2.0, "lipf");
    painter.rect(16.0, y + 50.0, (w - 32.0) * share.clamp(0.0, 1.0), 8.0, 2.0, "fill");
}

fn chips(mut scene: Scene, board: &Board, replicas: &[Replica], w: f64) -> Scene {
    const PITCH: (f64, f64) = (33.0, 52.0);
    let per_row = (w / PITCH.0).floor().max(1.0) as usize;
    for (i, Replica { pod, claim, .. }) in replicas.iter().enumerate() {
        let (x, y) = (
            MARGIN + 4.0 + (i % per_row) as f64 * PITCH.0,
            TOP + 176.0 + (i / per_row) as f64 * PITCH.1,
        );
        if let Some(pod) = pod {
            scene.item(pod, [x, y, 22.0, 14.0, 7.0], "capsule", |painter| {
                painter.chip(0.0, 0.0, pod.state.mark)
            });
        }
        if let Some(claim) = claim {
            scene.item(claim, [x + 1.0, y + 18.0, 20.0, 24.0, 4.0], "volume", |painter| {
                painter.drum(0.0, 0.0, 20.0, 24.0, 4.0, if pod.is_none() { "old" } else { "" });
            });
            for volume in board.children(Some(&claim.key), Kind::Volume) {
                scene.stand_in(&volume.item.key, &claim.key);
            }
        }
    }
    scene.h = TOP + 190.0 + replicas.len().div_ceil(per_row) as f64 * PITCH.1;
    scene
}
