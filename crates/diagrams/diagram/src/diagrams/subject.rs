//! The cards that the Labels, Service and Ingress diagrams share: their subject and its clients.

use std::rc::Rc;

use protocol::{Handle, Item};

use super::containers::CHEVRON_W;
use crate::area::Area;
use crate::board::Board;
use crate::marks::glyph_of;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{Heading, Look, PANEL_RADIUS};
use crate::style::{T12, T13, T15, TextStyle};
use crate::text::{fitting_style, width_of};

const DELETE_RADIUS: f64 = 13.0;

/// The card of a diagram's subject, for layouts in which it isn't a header across the top.
pub struct SubjectCard<'a> {
    pub item: &'a Rc<Item>,
    /// The line above the name, such as the kind.
    pub caption: &'a str,
    pub look: Look,
    /// The place of the icon, caption and name, relative to the card.
    pub title: Area,
    /// The handle that deletes the subject, at the right end of `title`.
    pub delete: Option<Handle>,
}

impl SubjectCard<'_> {
    /// Draws the card. `contents` draws the rest of it, relative to its top-left corner.
    pub fn draw(
        &self,
        scene: &mut Scene,
        board: &Board,
        area: Area,
        contents: &dyn Fn(&mut Painter),
    ) {
        let has_choices = board.choices.len() > 1;
        let chevron_w = if has_choices { CHEVRON_W } else { 0.0 };
        let knob_w = if self.delete.is_some() { 2.0 * DELETE_RADIUS + 2.0 } else { 0.0 };
        let (knob, text) = self.title.split_right(knob_w, 0.0);
        let heading = Heading {
            glyph: glyph_of(self.item.kind),
            caption: crate::terminating::caption(self.item, self.caption),
            name: &self.item.label,
        };

        // The chevron follows the name, so a long caption may reach over it.
        let name_only = Heading { caption: "", ..heading };
        let is_crowded = name_only.width(text.h) + chevron_w > text.w;
        let text = if is_crowded { Area { w: text.w - chevron_w, ..text } } else { text };

        let mut name = Area::default();
        scene.cover([area.x, area.y, area.w, area.h]);
        scene.object(self.item, area, PANEL_RADIUS, &mut |painter, card| {
            painter.panel(card, self.look);
            name = painter.heading(text, heading);
            if has_choices {
                painter.chevron_after(name, 4.0);
            }

            let center = (knob.right() - DELETE_RADIUS, knob.center_y());
            painter.knob(center, DELETE_RADIUS, self.delete.as_ref());
            contents(painter);
        });

        if has_choices {
            scene.name_area = Some(Area { w: name.w + CHEVRON_W, ..name.moved(area.x, area.y) });
        }
    }
}

/// Draws a card for clients that aren't single Pods. `caption` is left out if it doesn't fit.
pub fn client_card(scene: &mut Scene, client: &Rc<Item>, area: Area, caption: &str) {
    /// The width of an icon beside the name, with the padding.
    const ICON_W: f64 = 52.0;
    /// The heights from which a card has its icon above its name: by choice, and if it's too
    /// narrow.
    const STACKED_FROM_H: f64 = 64.0;
    const STACKED_ICON_FROM_H: f64 = 48.0;
    const STACKED_H_MAX: f64 = 60.0;
    const NAME_H: f64 = 18.0;
    const ICON_MAX: f64 = 32.0;

    let heading = Heading { glyph: "k-client", caption, name: &client.label };
    let is_stacked = (area.h >= STACKED_FROM_H && caption.is_empty())
        || area.w < ICON_W + width_of(&client.label, T13.bold());

    scene.cover([area.x, area.y, area.w, area.h]);
    scene.object(client, area, PANEL_RADIUS, &mut |painter, card| {
        painter.panel(card, Look::Normal);
        if !is_stacked {
            let heading_h = if card.h >= 54.0 { 40.0 } else { 34.0 };
            let inner = card.inset(10.0).centered(card.w, heading_h);
            painter.heading(inner.centered(heading.width(inner.h), inner.h), heading);
            return;
        }

        let has_icon = card.h >= STACKED_ICON_FROM_H;
        let inner_h = if has_icon { (card.h - 12.0).min(STACKED_H_MAX) } else { NAME_H };
        let (name, icon) = card.centered(card.w - 8.0, inner_h).split_bottom(NAME_H, 2.0);
        if has_icon {
            painter.icon(icon.center(), icon.h.min(ICON_MAX), heading.glyph);
        }

        let style = fitting_style(heading.name, name.w, &[T15.bold(), T12.bold()]);
        painter.name(name.center(), name.w, heading.name, style.centered());
    });
}

/// Returns the first of the texts that fits a width, or else the last.
pub fn first_fitting<'a>(texts: &[&'a str], width: f64, style: TextStyle) -> &'a str {
    let fitting = texts.iter().find(|text| width_of(text, style) <= width);
    fitting.or(texts.last()).copied().unwrap_or_default()
}
