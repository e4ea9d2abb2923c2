//! What surrounds the API server: the sender with its object and response, etcd, and the watchers.

use std::rc::Rc;

use i18n::t;
use protocol::{HandleKind, Item, Kind};

use super::{Parts, RESPONSE_STEP, STORE_STEP, Sent, WATCH_STEP};
use crate::area::{Area, Point, count_fitting};
use crate::diagrams::inside::STATUS_PILL_FRAME_W;
use crate::diagrams::inside::wrapped::{draw_lines, height_of, wrap};
use crate::painter::{Painter, n};
use crate::scene::Scene;
use crate::shapes::{COMPONENT_RADIUS, Look, PANEL_RADIUS, PillStyle, pill_width};
use crate::style::{Ink, T12, T13, T14, T15, T18};
use crate::text::{fitting_style, width_of};

const WATCHERS_TITLE_H: f64 = 20.0;
const WATCHER_H_MIN: f64 = 21.0;
const WATCHER_H_MAX: f64 = 34.0;
const WATCHER_GAP: f64 = 4.0;
const RADIUS: f64 = 8.0;
const TAG_RADIUS: f64 = 6.0;
const TAG_H: f64 = 24.0;
/// The gap between a status and the lines above it.
const TAG_GAP: f64 = 3.0;
/// From this height, etcd has the written key below its name, with a disk between them.
const TALL_STORE_FROM_H: f64 = 70.0;
/// From this width, a lower one has that key beside its name.
const WIDE_STORE_FROM_W: f64 = 140.0;
const STORE_TITLE_W: f64 = 54.0;
const STORE_TITLE_H: f64 = 26.0;
const DISK_MIN: f64 = 22.0;
const DISK_MAX: f64 = 52.0;
/// The distance between the API server and the trunk of the watchers' wires.
const TRUNK_GAP: f64 = 12.0;
/// The width that a centered text leaves free.
const TEXT_MARGINS: f64 = 8.0;
/// The distances of an object's name and verb from the middle of its card.
const NAME_RISE: f64 = 8.0;
const VERB_DROP: f64 = 8.5;
/// The width of the disk, and the height of its lid, as shares of its height.
const DISK_ASPECT: f64 = 0.92;
const LID_SHARE: f64 = 0.15;
/// The height that a watcher needs above the least for all of them to be listed.
const WATCHER_SPARE_H: f64 = 5.0;
/// The lamp of a watcher that was sent an event, and the start of its name.
const LAMP_X: f64 = 14.0;
const LAMP_RADIUS: f64 = 4.5;
const WATCHER_NAME_X: f64 = 26.0;

const KEY_H_MIN: f64 = 16.0;
const TWO_LINES_WEIGHT: f64 = 1.5;
const WATCHER_PADDING: f64 = 8.0;

/// Draws the user, with the knob that sends a request as another.
pub fn draw_sender(scene: &mut Scene, sender: &Rc<Item>, area: Area) {
    const ICON_W: f64 = 22.0;
    const KNOB_RADIUS: f64 = 11.0;

    let handle = sender.handle(HandleKind::User);

    scene.object(sender, area, RADIUS, &mut |painter, area| {
        painter.rounded(area, RADIUS, "control");
        let (knob, mut text) =
            area.inset(4.0).split_right(handle.map_or(0.0, |_| 2.0 * KNOB_RADIUS), 0.0);
        painter.knob(knob.center(), KNOB_RADIUS, handle);

        let has_icon = width_of(&sender.label, T13.bold()) + ICON_W + 6.0 <= text.w;
        if has_icon {
            draw_user(painter, (text.x + ICON_W / 2.0, text.center_y()));
        }
        text = text.split_left(if has_icon { ICON_W } else { 0.0 }, 3.0).1;

        let style = fitting_style(&sender.label, text.w, &[T15.bold(), T13.bold(), T12.bold()]);
        draw_lines(painter, text, &wrap(&sender.label, text.w, style, 2));
    });
}

fn draw_user(painter: &mut Painter, (x, y): Point) {
    painter.circle(x, y - 4.5, 3.4, "user-icon");
    painter.path(
        format!("M{} {}c0-4.5 3-6 6.5-6s6.5 1.5 6.5 6z", n(x - 6.5), n(y + 7.5)),
        "user-icon",
    );
}

/// Draws the button that sends a request as the terminal's own user.
pub fn draw_send_button(scene: &mut Scene, sender: &Item, area: Area) {
    let label = t!("drawing-apiserver-create-pod");
    scene.painter().small_button(area, label, sender.handle(HandleKind::Send));
}

/// Draws the request's object, with the verb and the resource.
pub(super) fn draw_object(scene: &mut Scene, parts: &Parts<'_>, area: Area) {
    /// The width of a pill's knob, which this one doesn't have.
    const KNOB_W: f64 = 24.0;

    let Some((object, request)) = parts.object.zip(parts.request) else { return };
    let action = request.model.action.as_str();
    let fits_pill = pill_width(object, area.h) - KNOB_W <= area.w
        && width_of(action, T12) + STATUS_PILL_FRAME_W <= area.w;

    scene.at_step(0, |scene| {
        if object.kind == Kind::Pod && fits_pill {
            let style = PillStyle {
                look: Some(Look::Active),
                detail: Some(action),
                ..PillStyle::default()
            };
            return scene.pod(object, area, style);
        }

        scene.object(object, area, PANEL_RADIUS, &mut |painter, area| {
            painter.panel(area, Look::Active);

            let (x, y) = area.center();
            let w = area.w - TEXT_MARGINS;
            let style = fitting_style(&object.label, w, &[T14.bold(), T12.bold()]);
            painter.name((x, y - NAME_RISE), w, &object.label, style.centered());

            let verb = action.split(' ').next().unwrap_or_default();
            painter.first_label((x, y + VERB_DROP), w, &[action, verb], T12.quiet().centered());
        });
    });
}

/// Draws the response's status.
pub(super) fn draw_status(scene: &mut Scene, request: Sent<'_>, area: Area) {
    let step = request.model.ended_at().map_or(RESPONSE_STEP, |stage| stage + 2);
    scene.result_at_step(step, |scene| draw_tag(scene, request, area));
}

fn draw_tag(scene: &mut Scene, request: Sent<'_>, area: Area) {
    let fill = if request.model.ended_at().is_some() { "fill-failed" } else { "fill-ready" };
    let status = &request.item.state.word;

    scene.object(request.item, area, TAG_RADIUS, &mut |painter, area| {
        painter.rounded(area, TAG_RADIUS, fill);
        let size = fitting_style(status, area.w - TEXT_MARGINS, &[T14.bold(), T12.bold()]);
        let style = size.centered().ink(Ink::OnFill);
        painter.label(area.center(), area.w, status, style);
    });
}

/// Draws the sender and the status of the last rejected request, at the start of its line. They
/// get the part of `side` above that line, so the name is left out first, and then the caption.
pub(super) fn draw_rejected_sender(scene: &mut Scene, rejection: Sent<'_>, side: Area, y: f64) {
    let tag = Area { y: y - TAG_H / 2.0, h: TAG_H, ..side };
    draw_tag(scene, rejection, tag);

    let user = &rejection.model.user;
    let mut lines = wrap(t!("drawing-apiserver-last-rejection"), side.w, T12.quiet(), 1);
    lines.extend(wrap(user, side.w, fitting_style(user, side.w, &[T14.bold(), T12.bold()]), 2));
    while !lines.is_empty() && tag.y - height_of(&lines) - TAG_GAP < side.y {
        lines.pop();
    }

    let h = height_of(&lines);
    draw_lines(scene.painter(), Area { y: tag.y - h - TAG_GAP, h, ..side }, &lines);
}

/// Draws etcd with the key that was written, as far as the area allows.
pub(super) fn draw_store(scene: &mut Scene, parts: &Parts<'_>, area: Area) {
    let has_quorum = Look::of_problem(parts.store.state.mark) == Look::Normal;
    let (note, note_color) = if has_quorum {
        (parts.written_key(), Ink::SteelActive)
    } else {
        (parts.store.state.word.as_str(), Ink::Failed)
    };
    let color = if has_quorum { Ink::OnSteel } else { Ink::Normal };

    scene.object(parts.store, area, COMPONENT_RADIUS, &mut |painter, area| {
        painter.component_body(area, has_quorum);
        let note_lines =
            |w: f64, lines_max| wrap(note, w, T12.bold().centered().ink(note_color), lines_max);

        if area.h < TALL_STORE_FROM_H {
            let (title, rest) = area
                .split_left(if area.w < WIDE_STORE_FROM_W { area.w } else { STORE_TITLE_W }, 0.0);
            painter.label(title.center(), title.w, "etcd", T14.bold().centered().ink(color));
            let lines = note_lines(rest.w - TEXT_MARGINS, usize::MAX);
            if rest.w > 0.0 && lines.len() <= 2 {
                painter.at_step(STORE_STEP, |painter| draw_lines(painter, rest, &lines));
            }
            return;
        }

        let (title, rest) = area.padded(5.0, 6.0).split_top(STORE_TITLE_H, 0.0);
        painter.label(title.center(), title.w, "etcd", T18.bold().centered().ink(color));
        let lines = note_lines(rest.w, 4);
        let (key, middle) = rest.split_bottom(height_of(&lines).max(KEY_H_MIN) + 4.0, 0.0);
        painter.at_step(STORE_STEP, |painter| draw_lines(painter, key, &lines));

        let size = (middle.h - 10.0).min(DISK_MAX);
        if size >= DISK_MIN {
            draw_disk(painter, middle.centered(size * DISK_ASPECT, size), has_quorum);
        }
    });
}

fn draw_disk(painter: &mut Painter, area: Area, is_on_steel: bool) {
    let lid = area.h * LID_SHARE;
    let [left, right] = [area.x, area.right()].map(n);
    let [top, low] = [area.y + lid, area.bottom() - lid].map(n);
    let arc = format!("A{} {} 0 0 0", n(area.w / 2.0), n(lid));

    let outline = format!(
        "M{left} {top}{arc} {right} {top}{arc} {left} {top}V{low}{arc} {right} {low}V{top}"
    );
    painter.path(outline, if is_on_steel { "line-icon on-steel" } else { "line-icon quiet" });
}

/// Returns the height that shows every watcher.
pub(super) fn watchers_h(parts: &Parts<'_>) -> f64 {
    WATCHERS_TITLE_H + parts.watchers.len() as f64 * (WATCHER_H_MIN + WATCHER_SPARE_H + WATCHER_GAP)
}

/// Draws the watchers in a column, with a wire from `source` to each that was sent an event.
pub(super) fn draw_watchers(scene: &mut Scene, parts: &Parts<'_>, area: Area, source: Point) {
    let (title, list) = area.split_top(WATCHERS_TITLE_H, 0.0);
    let at = (title.x + 2.0, title.center_y());
    scene.painter().label(at, title.w, t!("drawing-apiserver-watchers"), T12.bold().quiet());

    // A watcher without an event has a second line.
    let weight = |count: u32| if count == 0 { TWO_LINES_WEIGHT } else { 1.0 };
    let capacity = count_fitting(list.h, WATCHER_H_MIN, WATCHER_GAP).max(1);
    let mut watchers = parts.watchers.as_slice();
    if watchers_h(parts) > area.h + WATCHER_GAP + 1.0 {
        watchers = &watchers[..parts.notified()];
    }
    let hidden = if watchers.len() > capacity { watchers.len() - capacity + 1 } else { 0 };
    let watchers = &watchers[..watchers.len() - hidden];

    let mut weights: Vec<f64> = watchers.iter().map(|(_, count)| weight(*count)).collect();
    weights.extend((hidden > 0).then_some(1.0));
    let h = list.h.min(weights.iter().sum::<f64>() * (WATCHER_H_MAX + WATCHER_GAP));
    let rows = Area { h, ..list }.rows(&weights, WATCHER_GAP);

    scene.at_step(WATCH_STEP, |scene| {
        for ((item, count), row) in watchers.iter().zip(&rows) {
            if *count > 0 {
                let trunk = source.0 + TRUNK_GAP;
                let y = row.center_y();
                let points = [source, (trunk, source.1), (trunk, y), (row.x, y)];
                scene.painter().arrow(&points, Look::Active);
            }
            scene.object(item, *row, RADIUS, &mut |painter, area| {
                draw_watcher(painter, item, *count, area)
            });
        }
        if let Some(row) = rows.get(watchers.len()) {
            let more = t!("drawing-apiserver-more", count = hidden);
            scene.painter().label(
                (row.x + WATCHER_PADDING, row.center_y()),
                row.w - WATCHER_PADDING,
                &more,
                T12.quiet(),
            );
        }
    });
}

fn draw_watcher(painter: &mut Painter, item: &Item, count: u32, area: Area) {
    if count == 0 {
        painter.rounded(area, RADIUS, "shape-panel is-absent");
        let text = area.inset(WATCHER_PADDING);
        let lines = [
            wrap(&item.label, text.w, T12.bold().quiet(), 1),
            wrap(&item.state.word, text.w, T12.quiet(), 1),
        ];
        return draw_lines(painter, text, &lines.concat());
    }

    painter.rounded(area, RADIUS, "machine");
    painter.circle(LAMP_X, area.center_y(), LAMP_RADIUS, "steel-line steel-active");
    let name = if count > 1 { format!("{count} × {}", item.label) } else { item.label.clone() };
    let size = fitting_style(&name, area.w - 30.0, &[T13.bold(), T12.bold()]);
    painter.label((WATCHER_NAME_X, area.center_y()), area.w - 28.0, &name, size.ink(Ink::OnSteel));
}

/// Draws the number of components that were sent an event, with a wire from `source_y` above.
pub(super) fn draw_watcher_count(scene: &mut Scene, parts: &Parts<'_>, area: Area, source_y: f64) {
    if parts.notified() == 0 {
        return;
    }
    let text = t!("drawing-apiserver-watcher-count", count = parts.notified());

    scene.at_step(WATCH_STEP, |scene| {
        let x = area.center_x();
        let painter = scene.painter();
        painter.arrow(&[(x, source_y), (x, area.y)], Look::Active);
        painter.component_body(area, true);
        painter.label(area.center(), area.w, &text, T12.bold().centered().ink(Ink::OnSteel));
    });
}
