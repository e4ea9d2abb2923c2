//! Draws the control plane: each component with its name, its job and its plug.

use std::rc::Rc;

use i18n::t;
use protocol::{HandleKind, Item, Kind, StatusIcon};

use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::children;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{COMPONENT_RADIUS, Look, REGION_RADIUS, small_button_width};
use crate::style::{Ink, T12, T13, T14};
use crate::text::{lines, width_of};

const KINDS: [Kind; 3] = [Kind::ApiServer, Kind::ControllerManager, Kind::Scheduler];
/// From this height, the box has a title, and from the next, its components are below each other.
const TITLE_FROM_H: f64 = 70.0;
const COLUMN_FROM_H: f64 = 150.0;
const TITLE_H: f64 = 22.0;
const GAP: f64 = 4.0;
/// From this width, a component's button is beside its name, instead of below it.
const WIDE_FROM_W: f64 = 190.0;
const BUTTON_H: f64 = 30.0;
const LINE_H: f64 = 14.0;

pub fn draw(scene: &mut Scene, board: &Board, item: &Rc<Item>, area: Area) {
    let has_title = area.h >= TITLE_FROM_H;
    scene.object(item, area, REGION_RADIUS, &mut |painter, area| {
        if has_title {
            painter.region(area, Look::Normal);
            painter.label((12.0, TITLE_H / 2.0 + 2.0), area.w - 24.0, &item.label, T13.bold());
        }
    });

    let inner = if has_title { area.padded(6.0, 6.0).below(area.y + TITLE_H + 2.0) } else { area };
    let components: Vec<_> =
        KINDS.iter().flat_map(|kind| children(board, Some(&item.key), *kind)).collect();
    let areas = if area.h >= COLUMN_FROM_H {
        inner.rows(&vec![1.0; components.len()], GAP)
    } else {
        // The controller manager has the longest name.
        let weight = |it: &&Rc<Item>| if it.kind == Kind::ControllerManager { 1.25 } else { 1.0 };
        inner.columns(&Vec::from_iter(components.iter().map(weight)), GAP)
    };

    for (component, area) in components.into_iter().zip(areas) {
        scene.object(component, area, COMPONENT_RADIUS, &mut |painter, area| {
            draw_component(painter, component, area);
        });
    }
}

fn draw_component(painter: &mut Painter, item: &Item, area: Area) {
    let is_running = item.state.mark != StatusIcon::Off;
    let (name, job) = match item.kind {
        Kind::ApiServer => (t!("shop-label-api-server"), t!("shop-label-api-server-job")),
        Kind::Scheduler => (t!("shop-label-scheduler"), t!("shop-label-scheduler-job")),
        _ => (t!("shop-label-controllers"), t!("shop-label-controllers-job")),
    };
    let (handle, label, job, name_ink, job_ink) = if is_running {
        (
            item.handle(HandleKind::Unplug),
            t!("shop-label-unplug"),
            job,
            Ink::OnSteel,
            Ink::OnSteelQuiet,
        )
    } else {
        let job = t!("shop-label-unplugged");
        (item.handle(HandleKind::Plug), t!("shop-label-plug"), job, Ink::Quiet, Ink::Failed)
    };
    painter.component_body(area, is_running);

    let is_wide = area.w >= WIDE_FROM_W;
    let name_style = if is_wide { T14.bold() } else { T12.bold() };
    let inner = area.padded(if is_wide { 10.0 } else { 8.0 }, 3.0);
    let text_w = width_of(name, name_style).max(width_of(job, T12));
    let labeled_w = small_button_width(label, BUTTON_H);
    let button_w = match handle {
        None => 0.0,
        Some(_) if text_w + labeled_w <= inner.w => labeled_w,
        Some(_) => BUTTON_H,
    };

    let (button, beside) = inner.moved(GAP, 0.0).split_right(button_w, 0.0);
    let button = if is_wide { button } else { button.split_bottom(BUTTON_H, 0.0).0 };
    painter.small_button(button.centered(button.w, BUTTON_H), label, handle);

    let job_w = beside.w + GAP;
    let rows = ((inner.h / LINE_H) as usize).saturating_sub(1).max(1);
    let job = lines(job, job_w, T12, rows);
    let centered_y = inner.center_y() - (LINE_H * job.len() as f64 + 2.0) / 2.0;
    let y = if is_wide { centered_y } else { inner.y + LINE_H / 2.0 + 1.0 };
    painter.label(
        (inner.x, y),
        if is_wide { job_w } else { inner.w },
        name,
        name_style.ink(name_ink),
    );
    for (index, line) in job.iter().enumerate() {
        let at = (inner.x, y + 2.0 + (index + 1) as f64 * LINE_H);
        painter.label(at, job_w, line, T12.ink(job_ink));
    }
}
