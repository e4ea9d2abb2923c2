//! The narrow HPA layout: the dial and formula side by side, with the chart below.

use i18n::t;
use protocol::{Item, Kind};

use super::super::autoscaler::{Chart, arcs, scaling_delays};
use super::super::axis::Axis;
use super::super::fact;
use super::{EDGE, START, acts};
use crate::board::Board;
use crate::painter::Painter;
use crate::scene::{Scene, Size};
use crate::text::{fit, lines};

const DIAL_H: f64 = 176.0;
/// The minimum and maximum height of the chart.
const CHART: (f64, f64) = (190.0, 360.0);

/// Lays out the HPA diagram for a narrow canvas.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(hpa) = board.root(Kind::Autoscaler).map(|seat| seat.item.clone()) else {
        return scene;
    };
    let w = size.w - 2.0 * EDGE;
    scene.item(&hpa, [EDGE, START, w, DIAL_H, 8.0], "workload", |painter| {
        painter.rect(0.0, 0.0, w, DIAL_H, 8.0, "hit");
        dial(painter, &hpa, w);
    });
    let (left, right) = (EDGE + 58.0, size.w - EDGE - 6.0);
    let Some(axis) = Axis::of(&hpa, left, right) else { return scene };
    let ceiling = START + DIAL_H + 34.0;
    let floor = ceiling + (size.h - ceiling - 70.0).clamp(CHART.0, CHART.1);
    let foot = Chart::draw(&mut scene, board, &hpa, axis, (ceiling, floor));
    scene.h = acts(&mut scene, &board.answer, size.w, foot);
    scene
}

fn dial(painter: &mut Painter, hpa: &Item, w: f64) {
    const RADIUS: f64 = 56.0;
    const SUM: f64 = 2.0 * RADIUS + 44.0;
    painter.glyph("k-hpa", 0.0, 0.0, 22.0);
    painter.fitted(30.0, 16.0, w - 30.0, &hpa.label, "t15 b");
    arcs(painter, hpa, (RADIUS + 12.0, 112.0, RADIUS));
    let room = w - SUM;
    let mut y = 50.0;
    for line in lines(t!("hpa-label-utilization"), room, "t12", 2) {
        painter.text(SUM, y, line, "t12 q");
        y += 16.0;
    }
    y += 4.0;
    for (name, class) in [("formula", "t13"), ("recommendation", "t13 b")] {
        for line in lines(fact(hpa, name), room, class, 2) {
            painter.text(SUM, y, line, class);
            y += 18.0;
        }
    }
    painter.text(0.0, DIAL_H - 8.0, fit(&scaling_delays(hpa).join(" "), w, "t12"), "t12 q");
}
