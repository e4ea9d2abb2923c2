//! The panel of a container's probes, and the arrows of the latest one.

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::kubelet::{Part, Probe};
use protocol::{Item, Kind};

use super::{Drawing, part_of};
use crate::area::{Area, count_fitting};
use crate::diagrams::area::children;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Badge, INNER_RADIUS, Look, THIN_HEAD};
use crate::style::{Ink, T12, T13, T15, TextStyle};
use crate::text::width_of;

/// The title's share of the panel's height, and its limit.
const TITLE_SHARE: f64 = 0.24;
const TITLE_H_MAX: f64 = 26.0;
const PADDING_Y: f64 = 3.0;
const ROW_H_MAX: f64 = 34.0;
/// The height of the strip, the greatest width of a probe in it, and the gap between two.
const STRIP_H: f64 = 28.0;
const STRIP_PROBE_W_MAX: f64 = 150.0;
const STRIP_GAP: f64 = 14.0;
/// The radius of a result, in a roomy pane and in a small one.
const ROOMY_RADIUS: f64 = 8.0;
const RADIUS: f64 = 6.0;
/// From this length, the arrows have labels, this far from them.
const LABELS_FROM_H: f64 = 16.0;
const LABEL_GAP: f64 = 7.0;

fn probes<'a>(drawing: &Drawing<'a>) -> Vec<(&'a Rc<Item>, &'a Probe)> {
    let Some(panel) = drawing.probes else { return Vec::new() };
    let probe = |item: &'a Rc<Item>| match part_of(item)? {
        Part::Probe(probe) => Some((item, probe)),
        _ => None,
    };
    let items = children(drawing.board, Some(&panel.key), Kind::Object);
    let mut probes: Vec<_> = items.filter_map(probe).collect();
    base::sort::by_key(&mut probes, |(item, _)| item.rank);
    probes
}

/// Draws a row of results for each probe.
pub fn draw_panel(scene: &mut Scene, drawing: &Drawing<'_>, area: Area) {
    let Some(panel) = drawing.probes else { return };
    let padding = if drawing.is_roomy { 10.0 } else { 4.0 };
    let (title, list) =
        area.padded(padding, PADDING_Y).split_top((area.h * TITLE_SHARE).min(TITLE_H_MAX), 0.0);

    scene.object(panel, area, INNER_RADIUS, &mut |painter, local| {
        painter.steel_well(local);
        let at = (padding, PADDING_Y + title.h / 2.0);
        let mut sizes = [T15, T12].iter().skip(usize::from(!drawing.is_roomy));
        let style = |size: &TextStyle| size.ink(Ink::OnSteelQuiet);
        if !sizes.any(|size| painter.label_if_fits(at, title.w, &panel.label, style(size))) {
            painter.label(at, title.w, t!("kubelet-label-probes"), style(&T12));
        }

        let at = (local.center_x(), list.center_y() - area.y);
        painter.label_if_fits(at, list.w, &panel.state.word, T13.centered().ink(Ink::OnSteel));
    });

    let count = probes(drawing).len();
    let list = list.centered(list.w, ROW_H_MAX * count as f64);
    draw_probes(scene, drawing, list.rows(&vec![1.0; count], 0.0));
}

/// Draws the probes side by side at the bottom of an area, and returns the rest of it.
pub fn draw_strip(scene: &mut Scene, drawing: &Drawing<'_>, area: Area) -> Area {
    let count = probes(drawing).len();
    if count == 0 {
        return area;
    }

    let (strip, above) = area.split_bottom(STRIP_H, 2.0);
    scene.painter().component_body(strip, true);
    let list = strip.padded(10.0, 3.0);
    let list = list.centered(STRIP_PROBE_W_MAX * count as f64, list.h);
    draw_probes(scene, drawing, list.columns(&vec![1.0; count], STRIP_GAP));
    above
}

fn draw_probes(scene: &mut Scene, drawing: &Drawing<'_>, rows: Vec<Area>) {
    let (style, radius) = if drawing.is_roomy { (T13, ROOMY_RADIUS) } else { (T12, RADIUS) };
    let style = style.ink(Ink::OnSteel);
    let name_w = width_of("readiness", style) + 2.0;

    for ((item, probe), row) in probes(drawing).into_iter().zip(rows) {
        scene.object(item, row, 6.0, &mut |painter, local| {
            painter.label((0.0, local.center_y()), name_w, &item.label, style);
            draw_results(painter, probe, local.split_left(name_w, 0.0).1, radius);
        });
    }
}

/// Draws as many results as fit, with the latest on the right.
fn draw_results(painter: &mut Painter, probe: &Probe, area: Area, radius: f64) {
    const RESULTS_MAX: usize = 5;
    let pitch = 2.0 * radius + if radius > RADIUS { 4.0 } else { 1.0 };
    let count = count_fitting(area.w + pitch - 2.0 * radius, pitch, 0.0).min(RESULTS_MAX);

    let mut results = probe.results.iter().rev();
    for age in 0..count {
        let badge = match results.next() {
            Some(true) => Badge::Passed,
            Some(false) => Badge::Refused,
            None => Badge::Waiting,
        };
        let pulse = if age == 0 && probe.is_fresh { 2.0 } else { 0.0 };
        let x = area.right() - radius - pitch * age as f64;
        painter.badge((x, area.center_y()), radius + pulse, badge);
    }
}

/// Draws a probe's request down to `end`, and its result: that of a failing probe, or else of the
/// first that keeps running.
pub fn draw_arrows(painter: &mut Painter, drawing: &Drawing<'_>, gap: Area, end: f64) {
    let mut probes = probes(drawing);
    probes.retain(|(_, probe)| !probe.results.is_empty());
    let has_failed = |probe: &Probe| probe.results.last() == Some(&false);
    let failing = probes.iter().find(|(_, probe)| has_failed(probe));
    let busiest = probes.iter().rev().max_by_key(|(_, probe)| probe.results.len());
    let Some((item, probe)) = failing.or(busiest) else { return };

    let look = if has_failed(probe) { Look::Failed } else { Look::Ready };
    let down = gap.center_x() - 2.0;
    let up = gap.center_x() + 12.0;
    painter.pointed(&[(down, gap.y), (down, end - 1.0)], THIN_HEAD, "thin");
    painter.pointed(&[(up, end), (up, gap.y + 1.0)], THIN_HEAD, &format!("thin {}", look.class()));

    if gap.h >= LABELS_FROM_H {
        let y = gap.center_y();
        let method = probe.action.split(' ').next().unwrap_or_default();
        let right = down - LABEL_GAP;
        painter.first_label(
            (right, y),
            right - gap.x,
            &[&probe.action, method],
            T12.right().quiet(),
        );

        let style = T12.bold().ink(look.ink());
        painter.label_if_fits((up + LABEL_GAP, y), gap.right() - up - 5.0, &item.state.word, style);
    }
}
