//! The sign on a node that names the taint which keeps the daemon Pod away.

use crate::area::Area;
use crate::painter::Painter;
use crate::shapes::Look;
use crate::style::{Ink, T12, T14, T15, T18, T20, T24, TextStyle};
use crate::text::width_of;

const PADDING: f64 = 6.0;
const CAPTION_H: f64 = 18.0;
/// The styles of the taint, largest first.
const STYLES: [TextStyle; 5] = [T24.bold(), T20.bold(), T18.bold(), T15.bold(), T12.bold()];
/// The height of a line, as a multiple of its font size.
const LINE_SPACING: f64 = 1.3;

/// A taint, set in the largest type that fits.
pub struct Sign<'a> {
    lines: Vec<&'a str>,
    style: TextStyle,
    has_caption: bool,
}

impl<'a> Sign<'a> {
    /// Fits `key=value:effect` into an area, on one line or with the effect on a second. A long key
    /// is shortened before the effect is left out.
    pub fn fitting(taint: &'a str, space: Area) -> Option<Sign<'a>> {
        let (pair, effect) = taint.split_at(taint.rfind(':').map_or(0, |colon| colon + 1));
        let sign =
            |lines: &[&'a str], style| Sign { lines: lines.to_vec(), style, has_caption: false };
        let is_whole = |sign: &Sign<'_>| {
            sign.lines.iter().all(|line| width_of(line, sign.style) <= space.w - 2.0 * PADDING)
        };

        let all = STYLES
            .into_iter()
            .flat_map(|style| [sign(&[taint], style), sign(&[pair, effect], style)]);
        let shortened = [sign(&[pair, effect], T12.bold()), sign(&[effect], T12.bold())];
        let sign = all.filter(is_whole).chain(shortened).find(|sign| sign.height() <= space.h)?;
        Some(Sign { has_caption: sign.height() + CAPTION_H <= space.h, ..sign })
    }

    pub fn height(&self) -> f64 {
        self.caption_h()
            + self.lines.len() as f64 * self.style.size() * LINE_SPACING
            + 2.0 * PADDING
    }

    fn caption_h(&self) -> f64 {
        if self.has_caption { CAPTION_H } else { 0.0 }
    }

    pub fn draw(&self, painter: &mut Painter, area: Area) {
        painter.inner_box(area, Look::Warning);

        let (caption, text) = area.padded(PADDING, PADDING).split_top(self.caption_h(), 0.0);
        let x = area.center_x();
        if self.has_caption {
            let style = T14.bold().centered().ink(Ink::Warning);
            painter.label(
                (x, caption.center_y()),
                caption.w,
                i18n::t!("daemonset-label-taint"),
                style,
            );
        }
        for (line, row) in self.lines.iter().zip(text.rows(&vec![1.0; self.lines.len()], 0.0)) {
            painter.name((x, row.center_y()), row.w, line, self.style.centered());
        }
    }
}
