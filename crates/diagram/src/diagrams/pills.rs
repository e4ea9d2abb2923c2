//! Pods as pills and dots.

use std::rc::Rc;

use protocol::{Item, StatusIcon};

use super::area::Area;
use super::word;
use crate::marks::mark_name;
use crate::scene::Scene;
use crate::text::{begin, fit, width_of};

/// What a pill shows besides the Pod's name.
#[derive(Clone, Copy, Default)]
pub struct Pill<'a> {
    /// The second line. If empty, it is the Pod's status.
    pub detail: &'a str,
    /// A number at the right end.
    pub count: &'a str,
    /// Replaces the Pod's status icon and color.
    pub mark: Option<StatusIcon>,
    pub highlighted: bool,
}

/// Draws a Pod with its name, and with a second line if the pill is high enough.
pub fn pill(scene: &mut Scene, pod: &Rc<Item>, Area { x, y, w, h }: Area, style: Pill<'_>) {
    let mark = style.mark.unwrap_or(pod.state.mark);
    let [pad, icon, gap, end] = if w < 140.0 {
        [6.0, 12.0, 4.0, if style.count.is_empty() { 3.0 } else { 8.0 }]
    } else {
        [11.0, 14.0, 7.0, 10.0]
    };
    let left = pad + icon + gap;
    let count_w = if style.count.is_empty() { 0.0 } else { width_of(style.count, "t12") + 6.0 };
    let room = w - left - end;
    scene.item(pod, [x, y, w, h, h / 2.0], "capsule", |painter| {
        let selected = if style.highlighted { " highlighted" } else { "" };
        painter.rect(0.0, 0.0, w, h, h / 2.0, format!("pod p-{}{selected}", mark_name(mark)));
        painter.mark(mark, pad, (h - icon) / 2.0, icon);
        let name = short_name(&pod.name, room - count_w, "t12 b");
        painter.text(left, h / 2.0 + if h < 34.0 { 4.5 } else { -2.5 }, name, "t12 b");
        if h < 34.0 {
            return;
        }
        let detail = if style.detail.is_empty() { status(pod, room) } else { style.detail };
        painter.text(left, h / 2.0 + 12.0, begin(detail, room, "t12"), tone(mark));
        if count_w > 0.0 {
            // Move the count up to the name's line if the second line needs the space.
            let is_clear = width_of(detail, "t12") + count_w <= room;
            painter.text(
                w - end,
                h / 2.0 + if is_clear { 4.5 } else { -2.5 },
                style.count,
                "t12 q e",
            );
        }
    });
}

/// Returns a Pod's status as kubectl prints it, or abbreviated if that is wider than `room`.
pub fn status(pod: &Item, room: f64) -> &str {
    let fits = width_of(&pod.state.word, "t12") <= room;
    if fits && pod.state.mark != StatusIcon::NotReady { &pod.state.word } else { word(pod) }
}

/// Returns the classes of secondary text about an object with this status.
pub fn tone(mark: StatusIcon) -> &'static str {
    match mark {
        StatusIcon::CrashLoop | StatusIcon::Failed => "t12 text-failed",
        StatusIcon::NotReady | StatusIcon::Pending => "t12 text-warning",
        _ => "t12 q",
    }
}

/// Shortens a name in the middle, at a hyphen if that loses only a hash: `web-…72bjd`.
pub fn short_name(name: &str, room: f64, class: &str) -> String {
    let short = fit(name, room, class);
    let Some((start, end)) = short.split_once('…') else { return short };
    let tail = name.rsplit('-').next().map(|tail| format!("…{tail}")).unwrap_or_default();
    if end.is_empty() && width_of(&tail, class) <= room {
        return tail;
    }
    match start.rsplit_once('-') {
        Some((word, rest)) if rest.contains(|c: char| c.is_ascii_digit()) => {
            format!("{word}-…{end}")
        }
        _ => short,
    }
}

/// Draws an object as a status dot.
pub fn dot(scene: &mut Scene, item: &Rc<Item>, (x, y): (f64, f64), mark: StatusIcon) {
    scene.item(item, [x, y, 16.0, 16.0, 8.0], "capsule", |painter| painter.chip(1.0, 1.0, mark));
}
