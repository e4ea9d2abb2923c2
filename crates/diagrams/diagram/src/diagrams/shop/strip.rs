//! Draws the counts of served and failed requests, and a tick for each of the latest.

use std::rc::Rc;

use i18n::t;
use protocol::Item;
use protocol::model::shop::{Part, Strip};

use super::part;
use crate::area::Area;
use crate::painter::{Painter, n};
use crate::scene::Scene;
use crate::style::{Ink, T12, T13, T15, T18};

const LARGE_FROM_H: f64 = 44.0;
/// The least distance between two ticks, and the most ticks.
const PITCH_MIN: f64 = 8.0;
const TICKS_MAX: f64 = 128.0;
/// How far a tick's round end reaches beyond its line.
const CAP: f64 = 2.2;
/// The height of a served request's tick, as a share of a failed one's.
const SERVED_SHARE: f64 = 0.58;

pub fn draw(scene: &mut Scene, item: &Rc<Item>, area: Area) {
    let Some(Part::Strip(strip)) = part(item) else { return };
    let (caption, count, text_h) =
        if area.h >= LARGE_FROM_H { (T15, T18, 22.0) } else { (T12, T13, 13.0) };

    let served = t!("shop-label-served", count = strip.counts.all - strip.counts.lost);
    let failed = t!("shop-label-turned-away", count = strip.counts.lost);
    let mut words = vec![
        (t!("shop-label-customers"), caption.quiet()),
        (served.as_str(), count.bold().ink(Ink::Ready)),
    ];
    if strip.counts.lost > 0 {
        words.push((failed.as_str(), count.bold().ink(Ink::Failed)));
    }

    scene.object(item, area, 4.0, &mut |painter, area| {
        let (text, row) = area.split_top(text_h, area.h / 14.0);
        painter.words(0.0, text.center_y() + count.size() * 0.36, count.size() * 0.6, &words);
        ticks(painter, row, strip);
    });
}

/// Draws the ticks as three paths, so that a new request changes no more than those.
fn ticks(painter: &mut Painter, area: Area, strip: &Strip) {
    let count = (area.w / PITCH_MIN).floor().clamp(2.0, TICKS_MAX);
    let pitch = (area.w - 2.0 * CAP) / (count - 1.0);
    let latest = &strip.latest[strip.latest.len().saturating_sub(count as usize)..];

    let (mut unused, mut served, mut failed) = (String::new(), String::new(), String::new());
    for index in 0..count as usize {
        let (path, h) = match latest.get(index) {
            None => (&mut unused, area.h * SERVED_SHARE),
            Some(true) => (&mut served, area.h * SERVED_SHARE),
            Some(false) => (&mut failed, area.h),
        };
        let x = area.x + CAP + index as f64 * pitch;
        path.push_str(&format!(
            "M{} {}V{}",
            n(x),
            n(area.bottom() - CAP),
            n(area.bottom() - h + CAP)
        ));
    }

    painter.path(unused, "ticks");
    painter.path(served, "ticks is-ready");
    painter.path(failed, "ticks is-failed");
}
