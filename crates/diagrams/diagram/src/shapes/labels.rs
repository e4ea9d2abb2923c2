//! Text that is placed by its vertical middle and fitted to a width, and the headings of objects.

use crate::area::{Area, Point};
use crate::painter::{NameBox, Painter};
use crate::style::{T12, T13, T15, T18, T24, TextStyle};
use crate::text::{ROUNDING, begin, lines, name_pitch, width_of};

/// From this height, a heading has its caption.
const CAPTION_FROM_H: f64 = 30.0;
/// The distance between the lines of a paragraph, as a multiple of the font size.
const LINE_SPACING: f64 = 1.35;

/// The icon, kind and name of an object.
#[derive(Clone, Copy, Debug)]
pub struct Heading<'a> {
    /// The name of the icon's symbol.
    pub glyph: &'static str,
    /// The small first line, usually the kind.
    pub caption: &'a str,
    /// The large second line.
    pub name: &'a str,
}

/// The sizes of a heading that needs `height`.
struct HeadingSize {
    height: f64,
    icon: f64,
    caption: TextStyle,
    name: TextStyle,
}

/// The sizes of headings, largest first.
const HEADING_SIZES: [HeadingSize; 4] = [
    HeadingSize { height: 52.0, icon: 36.0, caption: T13.quiet(), name: T24.bold() },
    HeadingSize { height: 38.0, icon: 28.0, caption: T12.quiet(), name: T18.bold() },
    HeadingSize { height: 32.0, icon: 22.0, caption: T12.quiet(), name: T15.bold() },
    HeadingSize { height: 0.0, icon: 18.0, caption: T12.quiet(), name: T13.bold() },
];
/// The gap between a heading's icon and its text.
const ICON_GAP: f64 = 9.0;
/// How far the baseline is below the middle of a line, as a fraction of the font size.
const BASELINE: f64 = 0.36;
/// The height that a caption or status takes beside a name.
const SMALL_LINE_H: f64 = 15.0;

impl Heading<'_> {
    /// Returns the width that the heading takes at a height, if nothing limits it.
    pub fn width(&self, height: f64) -> f64 {
        self.width_at(self.size(Area { w: f64::MAX, h: height, ..Area::default() }))
    }

    fn width_at(&self, size: &HeadingSize) -> f64 {
        let text_w = width_of(self.caption, size.caption).max(width_of(self.name, size.name));
        size.icon + ICON_GAP + text_w
    }

    /// Returns the largest size at which the whole name fits, or else the smallest.
    fn size(&self, area: Area) -> &'static HeadingSize {
        let fits = |size: &&HeadingSize| {
            let name_w = size.icon + ICON_GAP + width_of(self.name, size.name);
            size.height <= area.h && name_w <= area.w + ROUNDING
        };
        HEADING_SIZES.iter().find(fits).unwrap_or(&HEADING_SIZES[HEADING_SIZES.len() - 1])
    }
}

/// Returns the number of lines for a name in an area that also has a line of small text, and how
/// far that text has to move away for them.
pub(super) fn name_lines(name: &str, area: Area, style: TextStyle) -> (usize, f64) {
    let pitch = name_pitch(style);
    let is_too_wide = name.contains('-') && width_of(name, style) > area.w + ROUNDING;
    if is_too_wide && SMALL_LINE_H + 2.0 * pitch <= area.h { (2, pitch / 2.0) } else { (1, 0.0) }
}

impl Painter {
    /// Draws a line of text with its vertical middle at the point, cut at the end to fit `width`.
    pub fn label(&mut self, (x, y): Point, width: f64, text: &str, style: TextStyle) {
        let baseline = y + style.size() * BASELINE;
        self.text(x, baseline, begin(text, width + ROUNDING, style), style);
    }

    /// Like [`Painter::label`], for a name: it's shortened together with the diagram's other names.
    pub fn name(&mut self, at: Point, width: f64, name: &str, style: TextStyle) {
        self.wrapped_name(at, width, 1, name, style);
    }

    /// Like [`Painter::name`], with room for several lines around the point.
    pub fn wrapped_name(
        &mut self,
        (x, y): Point,
        width: f64,
        lines: usize,
        name: &str,
        style: TextStyle,
    ) {
        let name_box = NameBox { whole: name.into(), width: width + ROUNDING, lines };
        self.name_in_box(x, y + style.size() * BASELINE, name_box, style);
    }

    /// Like [`Painter::label`], for a caption that is left out rather than cut. Returns whether it
    /// was drawn.
    pub fn label_if_fits(&mut self, at: Point, width: f64, text: &str, style: TextStyle) -> bool {
        let fits = !text.is_empty() && width_of(text, style) <= width + ROUNDING;
        if fits {
            self.label(at, width, text, style);
        }
        fits
    }

    /// Draws the first of several texts that fits. Returns whether there was one.
    pub fn first_label(&mut self, at: Point, width: f64, texts: &[&str], style: TextStyle) -> bool {
        texts.iter().any(|text| self.label_if_fits(at, width, text, style))
    }

    /// Draws text in as many lines as it needs, centered in an area.
    pub fn paragraph(&mut self, area: Area, text: &str, style: TextStyle) {
        let pitch = style.size() * LINE_SPACING;
        let lines = lines(text, area.w, style, ((area.h / pitch) as usize).max(1));

        let first_y = area.center_y() - pitch * (lines.len() - 1) as f64 / 2.0;
        for (index, line) in lines.iter().enumerate() {
            let at = (area.center_x(), first_y + index as f64 * pitch);
            self.label(at, area.w, line, style.centered());
        }
    }

    /// Draws a symbol centered on a point.
    pub fn icon(&mut self, (x, y): Point, size: f64, glyph: &'static str) {
        self.glyph(glyph, x - size / 2.0, y - size / 2.0, size);
    }

    /// Draws an icon with a caption and a name to its right, as large as the area allows. Under 30
    /// pixels of height, the caption is left out. Returns the area of the name.
    pub fn heading(&mut self, area: Area, heading: Heading<'_>) -> Area {
        let size = heading.size(area);
        let (icon, text) = area.split_left(size.icon, ICON_GAP);
        self.icon(icon.center(), size.icon, heading.glyph);

        let name_h = size.name.size();
        let (lines, shift) = name_lines(heading.name, text, size.name);
        let caption_at = (text.x, text.center_y() - name_h * 0.6 - shift);
        let has_caption = area.h >= CAPTION_FROM_H
            && self.label_if_fits(caption_at, text.w, heading.caption, size.caption);

        let name_y = text.center_y() + if has_caption { size.caption.size() * 0.62 } else { 0.0 };
        self.wrapped_name((text.x, name_y), text.w, lines, heading.name, size.name);
        let name_w = width_of(heading.name, size.name).min(text.w);
        Area { x: text.x, y: name_y - name_h * 0.6, w: name_w, h: name_h * 1.2 }
    }

    /// Draws an icon above a caption and a name, centered in an area. The icon is left out if the
    /// area is too low for it.
    pub fn stacked_heading(&mut self, area: Area, heading: Heading<'_>) {
        const CAPTION_H: f64 = 18.0;
        const ICON_MAX: f64 = 40.0;
        const ICON_MIN: f64 = 18.0;

        let fits = |size: &&HeadingSize| {
            size.height <= area.h && width_of(heading.name, size.name) <= area.w
        };
        let [.., smallest] = &HEADING_SIZES;
        let size = HEADING_SIZES.iter().find(fits).unwrap_or(smallest);

        let has_caption =
            !heading.caption.is_empty() && width_of(heading.caption, size.caption) <= area.w;
        let caption_h = if has_caption { CAPTION_H } else { 0.0 };
        let (lines, shift) = name_lines(heading.name, area.padded(0.0, 2.0), size.name);
        let text_h = caption_h + size.name.size() * 1.25 + 2.0 * shift;
        let icon = (area.h - text_h - ICON_GAP).min(ICON_MAX);
        let icon_h =
            if icon >= ICON_MIN && !heading.glyph.is_empty() { icon + ICON_GAP } else { 0.0 };

        let (icon_area, text) = area.centered(area.w, icon_h + text_h).split_top(icon_h, 0.0);
        let (caption, name) = text.split_top(caption_h, 0.0);
        let x = area.center_x();
        if icon_h > 0.0 {
            self.icon((x, icon_area.y + icon / 2.0), icon, heading.glyph);
        }
        if has_caption {
            let style = size.caption.centered();
            self.label((x, caption.center_y()), area.w, heading.caption, style);
        }
        self.wrapped_name((x, name.center_y()), area.w, lines, heading.name, size.name.centered());
    }
}
