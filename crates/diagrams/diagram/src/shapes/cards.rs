//! The contents of a small box that stands for an object: its icon, name, caption and Delete knob.

use protocol::Handle;

use super::Look;
use super::labels::name_lines;
use crate::area::Area;
use crate::painter::Painter;
use crate::style::{T12, T13, T15, T18, TextStyle};
use crate::text::width_of;

/// From this height, the name can have the largest size.
const LARGE_FROM_H: f64 = 44.0;
/// The least width at which a problem's caption is cut instead of left out.
const CUT_CAPTION_W_MIN: f64 = 60.0;

/// What a small box says about its object.
#[derive(Clone, Copy, Debug, Default)]
pub struct Card<'a> {
    /// The name of the icon's symbol. May be empty.
    pub glyph: &'static str,
    /// The object's name.
    pub name: &'a str,
    /// The caption, from its longest to its shortest form.
    pub captions: &'a [&'a str],
    /// The color of the caption. A problem is cut rather than left out.
    pub look: Look,
    /// The knob at the right end, if the name leaves space for it.
    pub handle: Option<&'a Handle>,
}

/// From this height, the caption is above the name instead of after it.
const TWO_LINES_H: f64 = 33.0;
const KNOB_RADIUS: f64 = 12.0;
const GAP: f64 = 7.0;

impl Card<'_> {
    /// Returns the style of the name and the size of the icon: the largest at which the name fits.
    fn size(&self, area: Area) -> (TextStyle, f64) {
        // Without an icon, the negative size cancels the gap after it.
        let icon = |size: f64| if self.glyph.is_empty() { -GAP } else { size };
        let sizes = [(LARGE_FROM_H, T18.bold(), 26.0), (TWO_LINES_H, T15.bold(), 20.0)];
        let fitting = sizes.into_iter().find(|(height, style, size)| {
            *height <= area.h && icon(*size) + GAP + width_of(self.name, *style) <= area.w
        });
        fitting.map_or((T13.bold(), icon(16.0)), |(_, style, size)| (style, icon(size)))
    }
}

impl Painter {
    /// Draws the contents of a small box, without the box.
    pub fn card_contents(&mut self, area: Area, card: Card<'_>) {
        let knob_w = 2.0 * KNOB_RADIUS + GAP;
        let reserved_w = if card.handle.is_some() { knob_w } else { 0.0 };
        let (style, icon) = card.size(Area { w: area.w - reserved_w, ..area });
        let (icon_area, mut text) = area.split_left(icon, GAP);
        if !card.glyph.is_empty() {
            self.icon((icon_area.center_x(), area.center_y()), icon, card.glyph);
        }

        let has_two_lines = area.h >= TWO_LINES_H;
        let name_w = width_of(card.name, style);
        let shortest_w = card.captions.last().map_or(0.0, |caption| width_of(caption, T12));
        if card.handle.is_some() && has_two_lines && name_w.max(shortest_w) + knob_w <= text.w {
            self.knob((area.right() - KNOB_RADIUS, area.center_y()), KNOB_RADIUS, card.handle);
            text.w -= knob_w;
        }

        let caption_w = if has_two_lines { text.w } else { text.w - name_w - GAP };
        let is_problem = matches!(card.look, Look::Failed | Look::Warning);
        let fitting = card.captions.iter().find(|caption| width_of(caption, T12) <= caption_w);
        let may_cut = is_problem && caption_w >= CUT_CAPTION_W_MIN;
        let caption = fitting.or(if may_cut { card.captions.last() } else { None });
        let caption_style = T12.ink(card.look.ink());

        let y = area.center_y();
        let (lines, shift) = name_lines(card.name, text.padded(0.0, 1.0), style);
        match caption.filter(|caption| !caption.is_empty()) {
            Some(caption) if has_two_lines => {
                let caption_y = y - style.size() * 0.56 - shift;
                self.label((text.x, caption_y), caption_w, caption, caption_style);
                self.wrapped_name((text.x, y + 7.0), text.w, lines, card.name, style);
            }
            Some(caption) => {
                self.name((text.x, y), text.w, card.name, style);
                self.label((text.x + name_w + GAP, y), caption_w, caption, caption_style);
            }
            None => {
                let lines = if has_two_lines { 2 } else { 1 };
                self.wrapped_name((text.x, y), text.w, lines, card.name, style);
            }
        }
    }
}
