//! A stopped scheduler, and the Pending Pods that accumulate.

use i18n::t;

use super::queue::{TRIAL_H, draw_slider};
use super::{Drawing, Frame};
use crate::area::{Area, count_fitting};
use crate::scene::Scene;
use crate::shapes::{Control, Look, PillStyle, REGION_RADIUS, pill_width};
use crate::style::{Ink, T13, T14, T15, T18};

const PILL_H: f64 = 38.0;
const GAP: f64 = 7.0;
const PADDING: f64 = 10.0;
const TITLE_H: f64 = 26.0;
/// The share of the component that the Pending Pods get, above the notice and beside it.
const PENDING_H_SHARE: f64 = 0.6;
const PENDING_W_SHARE: f64 = 0.56;
/// The size of the notice, and its height without the explanation.
const NOTICE_W: f64 = 300.0;
const NOTICE_H: f64 = 130.0;
const SHORT_NOTICE_H: f64 = 66.0;
const BUTTON_H: f64 = 40.0;
const LARGE_TITLE_FROM_W: f64 = 260.0;
const SLIDER_W: f64 = 150.0;
const PILL_W_MIN: f64 = 110.0;
/// What a pill saves by having no knob.
const KNOB_W: f64 = 20.0;

/// Draws the Pending Pods beside the notice and its Plug in button.
pub fn draw(scene: &mut Scene, drawing: &Drawing<'_>, frame: &Frame<'_>) {
    let inside = frame.body.padded(PADDING, PADDING);
    let (pending, notice) = if frame.is_narrow() {
        inside.split_top(inside.h * PENDING_H_SHARE, 6.0)
    } else {
        inside.split_left(inside.w * PENDING_W_SHARE, 12.0)
    };
    draw_pending(scene, drawing, pending);

    let has_effect = notice.h >= NOTICE_H;
    let notice = notice.centered(NOTICE_W, if has_effect { NOTICE_H } else { SHORT_NOTICE_H });
    let (title, rest) = notice.split_top(TITLE_H, 0.0);
    let (button, effect) = rest.split_bottom(BUTTON_H, 6.0);

    let painter = scene.painter();
    let size = if title.w >= LARGE_TITLE_FROM_W { T18 } else { T14 };
    painter.paragraph(title, t!("scheduler-label-stopped"), size.bold().ink(Ink::Failed));
    if has_effect {
        painter.paragraph(effect, t!("scheduler-label-stopped-effect"), T13.quiet());
    }
    let plug = Control::Button { label: t!("inside-plug"), handle: frame.plug_handle() };
    painter.control(button.centered(plug.width(), button.h), &plug);
}

fn draw_pending(scene: &mut Scene, drawing: &Drawing<'_>, area: Area) {
    let count = drawing.cycle.waiting as usize;
    scene.object(drawing.queue, area, REGION_RADIUS, &mut |painter, local| {
        painter.region(local, Look::Normal);
        let title = t!("scheduler-label-pending", count);
        painter.label((12.0, 18.0), local.w - 24.0, &title, T15.bold());
    });

    let mut list = area.below(area.y + TITLE_H).padded(PADDING, 8.0);
    if drawing.slider().is_some() && list.h >= TRIAL_H + PILL_H + GAP {
        let (trial, above) = list.split_bottom(TRIAL_H, GAP);
        draw_slider(scene.painter(), drawing, Area { w: SLIDER_W, ..trial }, true);
        list = above;
    }

    let mut pods = drawing.waiting();
    let widest = pods.iter().map(|pod| pill_width(pod, PILL_H) - KNOB_W).fold(PILL_W_MIN, f64::max);
    let columns = count_fitting(list.w, widest, GAP).max(1);
    let capacity = columns * count_fitting(list.h.max(0.0), PILL_H, GAP);
    if count > pods.len().min(capacity) {
        pods.truncate(capacity.saturating_sub(1));
    }

    let cells = list.columns(&vec![1.0; columns], GAP);
    let place = |index: usize| {
        let y = list.y + (index / columns) as f64 * (PILL_H + GAP);
        Area { y, h: PILL_H, ..cells[index % columns] }
    };
    for (index, pod) in pods.iter().enumerate() {
        scene.pod(pod, place(index), PillStyle { is_background: true, ..PillStyle::default() });
    }
    if count > pods.len() && capacity > 0 {
        let text = t!("scheduler-label-more", count = count - pods.len());
        scene.painter().placeholder(place(pods.len()), &text);
    }
}
