//! Draws a card in a still, as `web/styles/card.css` shows it on the page.

use super::drawing;
use crate::style::{T12, T13};
use crate::{Area, CardLayout, CardRow, Painter, markup};

const CORNER: f64 = 10.0;
/// How far a text's baseline is below its middle, as a multiple of the font size.
const BASELINE: f64 = 0.35;

/// Returns the card's elements.
pub(super) fn draw(card: &CardLayout) -> String {
    let CardLayout { area, scale, .. } = *card;

    let mut frame = Painter::default();
    let (w, h) = (area.w / scale, area.h / scale);
    frame.rounded(Area { x: 0.0, y: 0.0, w, h }.padded(0.5, 0.5), CORNER, "stage-card");
    let baseline = CardLayout::TITLE_H / 2.0 + T13.size() * BASELINE;
    let title_w = w - 2.0 * CardLayout::PADDING;
    frame.fitted(CardLayout::PADDING, baseline, title_w, &card.title, T13.bold().quiet());

    let (_, body) = area.inset(1.0).split_top(CardLayout::TITLE_H * scale, 0.0);
    drawing::viewport(area, scale, 0.0, &markup("", &frame.shapes)) + &rows(card, body)
}

/// Draws the rows in the smallest text style, and enlarges them to the card's font size.
fn rows(card: &CardLayout, body: Area) -> String {
    let zoom = card.font_size / T12.size();
    let x = CardLayout::PADDING * card.scale / zoom;

    let mut painter = Painter::default();
    let mut y = 0.0;
    for row in visible_rows(card, body.h) {
        let band = Area { x: 0.0, y, w: body.w / zoom, h: row.pitch() * T12.size() };
        y = band.bottom();

        // SVG collapses ordinary spaces.
        let text = row.text.replace(' ', "\u{a0}");
        painter.rounded(band, 0.0, "card-band");
        painter.text(x, band.center_y() + T12.size() * BASELINE, text, T12.mono());
        let shapes = painter.shapes.iter_mut().rev().take(2);
        for class in shapes.filter_map(|shape| shape.class_mut()) {
            *class = format!("{} {class}", row.class()).into();
        }
    }
    drawing::viewport(body, zoom, 0.0, &markup("", &painter.shapes))
}

/// Returns the rows that fit. A still can't scroll, so it keeps the start, which has a table's header,
/// and the end, which has the result.
fn visible_rows(card: &CardLayout, h: f64) -> Vec<CardRow> {
    if !card.overflows {
        return card.rows.clone();
    }

    let fitting = (h / (card.font_size * CardLayout::LINE_PITCH)) as usize;
    let kept = fitting.saturating_sub(1).min(card.rows.len());
    let (start, end) = (kept.div_ceil(2), card.rows.len() - kept / 2);
    [&card.rows[..start], &[CardRow::gap(0)], &card.rows[end..]].concat()
}
