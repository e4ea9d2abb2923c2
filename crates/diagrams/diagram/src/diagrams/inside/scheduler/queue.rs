//! The queue: the Pods that wait, the Pod of the cycle, and the slider.

use std::rc::Rc;

use i18n::t;
use protocol::model::inside::scheduler::Outcome;
use protocol::{Effect, Handle, HandleKind, Item};

use super::{Drawing, STEP_POD, TITLE_PADDING, WELL_RADIUS};
use crate::area::{Area, count_fitting};
use crate::painter::{Painter, n};
use crate::scene::Scene;
use crate::shapes::{Look, PillStyle};
use crate::style::{Ink, T12, T13, T14, T15, T18, T24, TextStyle};
use crate::text::width_of;

/// The height of the slider's knob.
const KNOB_H: f64 = 24.0;
/// The height of the card that has the slider while it's about another Pod than the cycle.
pub const TRIAL_H: f64 = 52.0;
const PILL_H: f64 = 24.0;
const GAP: f64 = 5.0;
const PADDING: f64 = 6.0;
/// From this height, a queue in a row has its title above its contents.
const TALL_ROW_FROM_H: f64 = 80.0;
const ROW_TITLE_W: f64 = 50.0;
/// The slider's share of the width of that row.
const TRIAL_SHARE: f64 = 0.48;
/// The least height of a line on the Pod's card.
const LINE_H_MIN: f64 = 18.0;
/// The size of the Pod's status icon, and the width that it takes before the name.
const MARK: f64 = 15.0;
const MARK_W: f64 = 20.0;
/// The width of a waiting Pod's pill apart from its name.
const PILL_FRAME_W: f64 = 38.0;
/// Where the contents of a queue in a row start: below its title, or beside it.
const ROW_TITLE_H: f64 = 22.0;
const ROW_CONTENTS_X: f64 = 58.0;
/// The width that a line on the Pod's card leaves free, and the most of its height that it fills.
const TEXT_SLACK: f64 = 6.0;
const TEXT_SHARE_MAX: f64 = 0.85;

const COUNT_W_MAX: f64 = 200.0;
const TRIAL_RADIUS: f64 = 12.0;
const TRIAL_TITLE_Y: f64 = 13.0;
const WIDE_TRIAL_FROM_W: f64 = 120.0;

/// The sizes of a queue in a column, which depend on whether the pane is roomy.
struct Metrics {
    title_h: f64,
    /// The height of the Pod's card, without the slider and with it.
    card_h: f64,
    slider_card_h: f64,
    card_radius_max: f64,
    /// The distance of the count from the title, if no Pod is drawn there.
    count_y: f64,
}

impl Metrics {
    fn of(drawing: &Drawing<'_>) -> Metrics {
        if drawing.is_roomy {
            Metrics {
                title_h: 30.0,
                card_h: 100.0,
                slider_card_h: 148.0,
                card_radius_max: 26.0,
                count_y: 3.0,
            }
        } else {
            Metrics {
                title_h: 24.0,
                card_h: 76.0,
                slider_card_h: 122.0,
                card_radius_max: 20.0,
                count_y: 6.0,
            }
        }
    }
}

impl Drawing<'_> {
    pub(super) fn slider(&self) -> Option<&Handle> {
        self.queue.handle(HandleKind::Amount)
    }
}

/// Draws the queue from top to bottom. Returns the area of the cycle's Pod.
pub fn draw_column(scene: &mut Scene, drawing: &Drawing<'_>, well: Area) -> Option<Area> {
    scene.object(drawing.queue, well, WELL_RADIUS, &mut |painter, local| {
        painter.steel_well(local);
        drawing.title(painter, local.inset(TITLE_PADDING), &drawing.queue.label);
    });

    let Metrics { title_h, card_h, slider_card_h, .. } = Metrics::of(drawing);
    let inside = well.below(well.y + title_h).padded(PADDING, PADDING);
    let (trial, above) = inside.split_bottom(TRIAL_H, GAP + 1.0);

    let has_slider = drawing.slider().is_some();
    let is_apart = has_slider && !drawing.cycle.is_demo;
    let free = if is_apart { above } else { inside };
    let wanted_h = if has_slider && !is_apart { slider_card_h } else { card_h };
    let (card, waiting) = free.split_bottom(wanted_h.min(free.h), 0.0);
    draw_waiting(scene, drawing, waiting);

    if let Some(pod) = drawing.pod {
        let slider_h = if has_slider && !is_apart { KNOB_H + 8.0 } else { 0.0 };
        draw_card(scene, drawing, pod, card, |local| local.split_bottom(slider_h, 0.0).1);
    }
    draw_slider(scene.painter(), drawing, trial, is_apart);
    drawing.pod.map(|_| card)
}

/// Draws the queue from left to right, for a narrow pane.
pub fn draw_row(scene: &mut Scene, drawing: &Drawing<'_>, well: Area) {
    let is_tall = well.h >= TALL_ROW_FROM_H;
    scene.object(drawing.queue, well, WELL_RADIUS, &mut |painter, local| {
        painter.steel_well(local);
        drawing.title(
            painter,
            Area { w: ROW_TITLE_W, ..local.inset(TITLE_PADDING) },
            &drawing.queue.label,
        );
        if is_tall && (drawing.cycle.waiting > 0 || drawing.cycle.outcome == Outcome::Requeued) {
            let at = (local.right() - TITLE_PADDING, 14.0);
            painter.label(
                at,
                COUNT_W_MAX,
                &drawing.queue.state.word,
                T12.right().ink(Ink::OnSteelQuiet),
            );
        }
    });

    let inside = if is_tall {
        well.below(well.y + ROW_TITLE_H).padded(PADDING, PADDING)
    } else {
        well.split_left(ROW_CONTENTS_X, 0.0).1.padded(4.0, 3.0)
    };
    let (trial, beside) = inside.split_right(inside.w * TRIAL_SHARE, GAP + 1.0);
    let has_slider = drawing.slider().is_some();
    let is_apart = has_slider && !drawing.cycle.is_demo;

    if let Some(pod) = drawing.pod {
        let text_w = if has_slider { beside.w } else { inside.w };
        let card = if is_apart { beside } else { inside };
        draw_card(scene, drawing, pod, card, |local| Area { w: text_w, ..local });
    }
    draw_slider(scene.painter(), drawing, trial.centered(trial.w, TRIAL_H), is_apart);
}

/// Draws the slider at the bottom of an area. If it's apart from the cycle's Pod, it gets a card.
pub fn draw_slider(painter: &mut Painter, drawing: &Drawing<'_>, area: Area, is_apart: bool) {
    let Some(handle) = drawing.slider() else { return };
    if is_apart {
        painter.raised(area, TRIAL_RADIUS, Look::Normal);
    }

    if is_apart && area.h >= TRIAL_H {
        let value = match &handle.effect {
            Effect::Slide { notches, at } => notches.get(*at).map_or("", |notch| &notch.label),
            _ => "",
        };
        let title = t!("scheduler-label-try");
        let texts = [&*format!("{title}: {value}"), title];
        let at = (area.center_x(), area.y + TRIAL_TITLE_Y);
        painter.first_label(at, area.w - 10.0, &texts, T12.bold().centered().ink(Ink::Accent));
    }
    let (track, _) = area
        .padded(if area.w >= WIDE_TRIAL_FROM_W { 9.0 } else { 5.0 }, 6.0)
        .split_bottom(KNOB_H, 0.0);
    painter.slider(track, Some(handle));
}

/// Draws the Pod of the cycle. `text_area` returns the part of the card that is free for text.
fn draw_card(
    scene: &mut Scene,
    drawing: &Drawing<'_>,
    pod: &Rc<Item>,
    card: Area,
    text_area: impl Fn(Area) -> Area,
) {
    let radius = (card.h / 2.0).min(Metrics::of(drawing).card_radius_max);
    scene.at_step(STEP_POD, |scene| {
        scene.object(pod, card, radius, &mut |painter, local| {
            painter.rounded(local, radius, "cycle-pod");
            draw_card_text(painter, drawing, pod, text_area(local).padded(5.0, 7.0));
        });
    });
}

fn draw_card_text(painter: &mut Painter, drawing: &Drawing<'_>, pod: &Item, area: Area) {
    let cycle = drawing.cycle;
    // A long request wraps, and takes the line of the other one.
    let is_long = width_of(&cycle.request, T14.bold()) > area.w - TEXT_SLACK;
    let wrapped = if is_long { cycle.request.rsplit_once(' ') } else { None };
    let (request, below) = wrapped.unwrap_or((&cycle.request, &cycle.other_request));
    let below = if wrapped.is_none() && width_of(below, T12) > area.w { "" } else { below };

    // Each line has its text, its styles and its share of the height.
    let lines: [(&str, &[TextStyle], f64); 3] = [
        (&pod.label, &[T18.bold(), T15.bold(), T13.bold(), T12.bold()], 1.2),
        (request, &[T24.bold(), T18.bold(), T14.bold(), T12.bold()], 1.3),
        (below, &[T12], 0.9),
    ];
    let lines = lines.into_iter().filter(|(text, ..)| !text.is_empty());
    let lines: Vec<_> = lines.take(count_fitting(area.h, LINE_H_MIN, 0.0).max(1)).collect();
    let weights: Vec<f64> = lines.iter().map(|(.., weight)| *weight).collect();

    for (index, (row, (text, styles, _))) in area.rows(&weights, 0.0).iter().zip(lines).enumerate()
    {
        let icon_w = if index == 0 { MARK_W } else { 0.0 };
        let fits = |style: &TextStyle| {
            width_of(text, *style) + icon_w <= row.w - TEXT_SLACK
                && style.size() <= row.h * TEXT_SHARE_MAX
        };
        let fitting = styles.iter().copied().find(fits);
        let style = fitting.unwrap_or(styles[styles.len() - 1]);

        // A long name takes the place of its icon.
        let icon_w = if fitting.is_some() { icon_w } else { 0.0 };
        let x = row.center_x() + icon_w / 2.0;
        if icon_w > 0.0 {
            let left = x - width_of(text, style) / 2.0 - icon_w;
            painter.mark(pod.state.mark, left, row.center_y() - MARK / 2.0, MARK);
        }
        let color = [Ink::Normal, Ink::Accent, Ink::Quiet][index];
        painter.name((x, row.center_y()), row.w, text, style.centered().ink(color));
    }
}

/// Draws the Pods that are next, with the first lowest, and counts the others.
fn draw_waiting(scene: &mut Scene, drawing: &Drawing<'_>, area: Area) {
    const ARROW_H: f64 = 16.0;

    let (arrow, list) = area.split_bottom(ARROW_H, 0.0);
    let capacity = count_fitting(list.h.max(0.0), PILL_H, GAP);
    let waiting = drawing.cycle.waiting as usize;
    if waiting == 0 || capacity == 0 {
        if area.h >= ARROW_H && drawing.cycle.outcome != Outcome::None {
            let at = (area.x + 3.0, area.y + Metrics::of(drawing).count_y);
            let style = T12.ink(Ink::OnSteelQuiet);
            scene.painter().label(at, area.w, &drawing.queue.state.word, style);
        }
        return;
    }

    let (x, y) = arrow.center();
    let triangle = format!("M{} {}h12l-6 9z", n(x - 6.0), n(y - 4.5));
    scene.painter().path(triangle, "steel-fill steel-idle");

    let mut pods = drawing.waiting();
    pods.retain(|pod| width_of(&pod.label, T12.bold()) + PILL_FRAME_W <= list.w);
    let has_rest = waiting > pods.len().min(capacity);
    pods.truncate(capacity - usize::from(has_rest));

    let place = |index: usize| Area {
        y: list.bottom() - PILL_H - index as f64 * (PILL_H + GAP),
        h: PILL_H,
        ..list
    };
    for (index, pod) in pods.iter().enumerate() {
        scene.pod(pod, place(index), PillStyle { is_background: true, ..PillStyle::default() });
    }

    if has_rest {
        let pill = place(pods.len());
        let text = match pods.len() {
            0 => drawing.queue.state.word.clone(),
            named => t!("scheduler-label-more", count = waiting - named),
        };
        scene.painter().raised(pill, PILL_H / 2.0, Look::Normal);
        scene.painter().label(pill.center(), pill.w - 8.0, &text, T12.bold().centered().quiet());
    }
}
