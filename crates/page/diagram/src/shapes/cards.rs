//! The contents of a small box that stands for an object: its icon, name, caption and Delete knob.

use protocol::Handle;

use super::Look;
use crate::area::Area;
use crate::painter::Painter;
use crate::text::{size_of, width_of};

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
    /// Returns the classes of the name and the size of the icon: the largest at which the name fits.
    fn size(&self, area: Area) -> (&'static str, f64) {
        let icon = |size: f64| if self.glyph.is_empty() { -GAP } else { size };
        let sizes = [(44.0, "t18 b", 26.0), (TWO_LINES_H, "t15 b", 20.0)];
        let fitting = sizes.into_iter().find(|(height, class, size)| {
            *height <= area.h && icon(*size) + GAP + width_of(self.name, class) <= area.w
        });
        fitting.map_or(("t13 b", icon(16.0)), |(_, class, size)| (class, icon(size)))
    }
}

impl Painter {
    /// Draws the contents of a small box, without the box.
    pub fn card_contents(&mut self, area: Area, card: Card<'_>) {
        let knob_w = 2.0 * KNOB_RADIUS + GAP;
        let reserved_w = if card.handle.is_some() { knob_w } else { 0.0 };
        let (class, icon) = card.size(Area { w: area.w - reserved_w, ..area });
        let (icon_area, mut text) = area.split_left(icon, GAP);
        if !card.glyph.is_empty() {
            self.icon((icon_area.center_x(), area.center_y()), icon, card.glyph);
        }

        let has_two_lines = area.h >= TWO_LINES_H;
        let name_w = width_of(card.name, class);
        let shortest_w = card.captions.last().map_or(0.0, |caption| width_of(caption, "t12"));
        if card.handle.is_some() && has_two_lines && name_w.max(shortest_w) + knob_w <= text.w {
            self.knob((area.right() - KNOB_RADIUS, area.center_y()), KNOB_RADIUS, card.handle);
            text.w -= knob_w;
        }

        let caption_w = if has_two_lines { text.w } else { text.w - name_w - GAP };
        let is_problem = matches!(card.look, Look::Failed | Look::Warning);
        let fitting = card.captions.iter().find(|caption| width_of(caption, "t12") <= caption_w);
        let caption = fitting.or(card.captions.last().filter(|_| is_problem && caption_w >= 60.0));
        let caption_class = format!("t12 {}", card.look.text_class());

        let y = area.center_y();
        match caption.filter(|caption| !caption.is_empty()) {
            Some(caption) if has_two_lines => {
                self.label((text.x, y - size_of(class) * 0.56), caption_w, caption, &caption_class);
                self.name((text.x, y + 7.0), text.w, card.name, class);
            }
            Some(caption) => {
                self.name((text.x, y), text.w, card.name, class);
                self.label((text.x + name_w + GAP, y), caption_w, caption, &caption_class);
            }
            None => self.name((text.x, y), text.w, card.name, class),
        }
    }
}
