//! The narrow StatefulSet layout: one row per ordinal with its Pod, DNS name, PVC and PV.

use i18n::t;
use protocol::{Item, Kind, StatusIcon};

use super::super::statefulset::{self, Replica};
use super::super::{NAME_GAP, fact, word};
use super::{EDGE, START, acts};
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::shapes::PodStyle;
use crate::text::{fit, lines};

/// The minimum and maximum row spacing.
const ROW: (f64, f64) = (94.0, 120.0);
const FIRST: f64 = START + 42.0;

/// Lays out the StatefulSet diagram for a narrow canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(set) = board.root(Kind::StatefulSet).map(|seat| seat.item.clone()) else {
        return scene;
    };
    let replicas = statefulset::replicas(board, &set);
    if replicas.len() > statefulset::COLUMNS_MAX {
        return statefulset::layout(board, size);
    }
    let free = size.h - FIRST - 60.0;
    let row = (free / replicas.len().max(1) as f64).clamp(ROW.0, ROW.1);
    // Draw the volumes outside the StatefulSet's box, because they outlive it.
    let (w, disks) = ((size.w - 2.0 * EDGE) * 0.54, size.w * 0.6);
    let h = FIRST - START + replicas.len() as f64 * row;
    scene.item(&set, [EDGE, START, size.w - 2.0 * EDGE, h, 6.0], "workload", |painter| {
        painter.folder(0.0, 0.0, w, h, 172.0, "folder low");
        painter.glyph("k-statefulset", 9.0, 4.0, 20.0);
        let name = fit(&set.label, 60.0, "t13 b");
        painter.words(35.0, 19.0, NAME_GAP, &[("StatefulSet", "t13 b"), (&name, "t13 b")]);
        let room = size.w - 2.0 * EDGE - 188.0;
        for (i, line) in lines(fact(&set, "order"), room, "t12", 2).into_iter().enumerate() {
            painter.text(188.0, 11.0 + i as f64 * 15.0, line, "t12 time");
        }
    });
    for (i, replica) in replicas.iter().enumerate() {
        let y = FIRST + i as f64 * row;
        ordinal(&mut scene, &set, replica, (y, w - 16.0, disks));
        disk(&mut scene, board, replica, [disks, y, size.w - EDGE - disks, row]);
    }
    let foot = START + h + 18.0;
    scene.painter().text(EDGE, foot, t!("statefulset-label-note"), "t13 q");
    scene.h = acts(&mut scene, &board.answer, size.w, foot + 6.0);
    scene
}

/// Draws an ordinal's Pod, its DNS name and the line to its PVC.
fn ordinal(scene: &mut Scene, set: &Item, replica: &Replica, (y, w, disks): (f64, f64, f64)) {
    let x = EDGE + 8.0;
    let name = format!("{}-{}", set.label, replica.rank);
    let line = if replica.pod.is_some() { "edge" } else { "edge gone" };
    scene.painter().across(x + w, disks, y + 18.0, line);
    let (dns, address) = match &replica.pod {
        Some(pod) => {
            let bad = matches!(pod.state.mark, StatusIcon::CrashLoop | StatusIcon::Failed);
            let look = PodStyle { word: Some(word(pod)), bad, ..PodStyle::default() };
            scene.item(pod, [x, y, w, 44.0, 22.0], "capsule", |painter| {
                painter.pod(0.0, 0.0, w, 44.0, pod, look);
            });
            (fact(pod, "DNS"), fact(pod, "IP"))
        }
        None => {
            scene.painter().slot(x, y, w, 44.0, &t!("statefulset-label-removed", name));
            ("", t!("shared-label-no-ip"))
        }
    };
    let dns = if dns.is_empty() { name.as_str() } else { dns };
    let class = if replica.pod.is_some() { "t12 mono b" } else { "t12 mono q strike" };
    scene.painter().text(x + 6.0, y + 59.0, fit(dns, w - 8.0, class), class);
    scene.painter().text(x + 6.0, y + 75.0, fit(address, w - 8.0, "t12"), "t12 q");
}

/// Draws an ordinal's PVC and PV, marked as retained if the Pod is gone.
fn disk(scene: &mut Scene, board: &Board, replica: &Replica, [x, y, w, row]: [f64; 4]) {
    let Some(claim) = &replica.claim else { return };
    scene.item(claim, [x, y, w, 26.0, 5.0], "claim", |painter| {
        painter.socket(0.0, 0.0, w, 26.0, 12.0, "");
        painter.text(w / 2.0, 17.5, fit(&claim.label, w - 12.0, "t12 b"), "t12 b m inv");
    });
    for seat in board.children(Some(&claim.key), Kind::Volume) {
        let (drum, wide, h) = (&seat.item, w - 28.0, row - 44.0);
        scene.item(drum, [x + 14.0, y + 30.0, wide, h, 8.0], "volume", |painter| {
            painter.drum(0.0, 0.0, wide, h, 7.0, "");
            let stored = drum.gauges.iter().rev().find(|gauge| !gauge.text.is_empty());
            let size = stored.map_or("", |gauge| gauge.text.as_str());
            painter.text(wide / 2.0, h / 2.0 + 5.0, fit(size, wide - 6.0, "t15 b"), "t15 b m");
            if replica.pod.is_none() {
                painter.text(
                    wide / 2.0,
                    h / 2.0 + 19.0,
                    t!("statefulset-label-retained"),
                    "t12 b m",
                );
            }
        });
    }
}
