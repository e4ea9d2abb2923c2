//! The name at the top of a namespace's region.

use crate::area::Area;
use crate::painter::Painter;
use crate::shapes::{Card, Look};
use crate::style::{T12, T15, T28, TextStyle};
use crate::text::width_of;

const GLYPH: &str = "k-namespace";
const LARGE_NAME: TextStyle = T28.bold();
const LARGE_ICON: f64 = 28.0;
const GAP: f64 = 10.0;
/// The most width that the text takes from the tiles beside it.
const TEXT_W_MAX: f64 = 200.0;

/// A namespace's icon, name and caption.
pub struct Title<'a> {
    pub name: &'a str,
    /// The caption, from its longest to its shortest form.
    pub captions: &'a [&'a str],
    pub look: Look,
    /// Whether the name is large, with the caption after it. A name that is too long stays small.
    pub is_large: bool,
}

impl Title<'_> {
    /// Returns the width to reserve for the title.
    pub fn width(&self) -> f64 {
        let caption_w = self.captions.first().map_or(0.0, |caption| width_of(caption, T12));
        if self.is_large {
            let text_w = width_of(self.name, LARGE_NAME) + GAP + caption_w;
            return text_w.min(TEXT_W_MAX) + LARGE_ICON + 2.0 * GAP;
        }
        caption_w.max(width_of(self.name, T15.bold())).min(TEXT_W_MAX) + 36.0
    }

    pub fn draw(&self, painter: &mut Painter, area: Area) {
        let Title { name, captions, look, is_large } = *self;
        let (icon, text) = area.split_left(LARGE_ICON, GAP);
        let name_w = width_of(name, LARGE_NAME);
        if !is_large || name_w > text.w {
            let card = Card { glyph: GLYPH, name, captions, look, handle: None };
            return painter.card_contents(area, card);
        }

        let y = area.center_y();
        painter.icon((icon.center_x(), y), LARGE_ICON, GLYPH);
        painter.name((text.x, y - 1.0), text.w, name, LARGE_NAME);

        let (_, after) = text.split_left(name_w, GAP);
        let style = T12.ink(look.ink());
        painter.first_label((after.x, y + 4.5), after.w, captions, style);
    }
}
