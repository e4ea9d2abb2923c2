//! Draws the customers, the Service and the Deployments.

use std::rc::Rc;

use i18n::t;
use protocol::model::shop::Part;
use protocol::{HandleKind, Item};

use super::{Shop, part};
use crate::area::Area;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{CONTROL_H, Control, Heading, Look, PANEL_RADIUS};
use crate::style::{T12, T13, T15};
use crate::text::width_of;

/// Where each person stands, as shares of the crowd's free width and height. A crowd has the first
/// few.
const PEOPLE: [(f64, f64); 13] = [
    (0.42, 0.5),
    (0.9, 0.36),
    (0.84, 0.68),
    (0.3, 0.2),
    (0.36, 0.8),
    (0.0, 0.4),
    (0.0, 0.68),
    (0.64, 0.02),
    (0.66, 1.0),
    (0.0, 0.06),
    (0.04, 0.98),
    (1.0, 0.08),
    (1.0, 0.94),
];
/// The same for a crowd that has only the height of a row.
const PEOPLE_IN_ROW: [(f64, f64); 7] =
    [(0.5, 0.0), (1.0, 1.0), (0.0, 1.0), (0.0, 0.0), (1.0, 0.0), (0.5, 1.0), (0.5, 0.5)];
const CROWD_FROM_H: f64 = 70.0;
const PERSON_MAX: f64 = 30.0;

/// Draws a crowd that grows with the number of clients. Without any, it's pale.
pub fn customers(scene: &mut Scene, item: &Rc<Item>, area: Area) {
    let Some(&Part::Customers { senders, .. }) = part(item) else { return };
    let senders = senders as usize;
    let (places, count, size) = if area.h >= CROWD_FROM_H {
        (&PEOPLE[..], 3 + 2 * senders, (area.w * 0.36).min(area.h * 0.22).min(PERSON_MAX))
    } else {
        (&PEOPLE_IN_ROW[..], 2 + senders.max(1), area.h / 2.0)
    };

    let class = if senders == 0 { "object dimmed" } else { "object" };
    scene.item(item, [area.x, area.y, area.w, area.h, PANEL_RADIUS], class, |painter| {
        for (across, down) in places.iter().take(count) {
            painter.glyph("k-client", across * (area.w - size), down * (area.h - size), size);
        }
    });
}

pub fn service(scene: &mut Scene, shop: &Shop<'_>, item: &Rc<Item>, area: Area) {
    let caption = if shop.has_names { "Service" } else { t!("shop-label-address") };
    scene.cover([area.x, area.y, area.w, area.h]);
    scene.object(item, area, PANEL_RADIUS, &mut |painter, area| {
        painter.panel(area, Look::Normal);
        title(painter, area, Heading { glyph: "k-service", caption, name: &item.label });
    });
}

/// Draws a Deployment with the number of Pods that it keeps.
pub fn deployment(scene: &mut Scene, shop: &Shop<'_>, item: &Rc<Item>, area: Area) {
    const CAPTION_FROM_W: f64 = 330.0;
    let Some(Part::Deployment { replicas }) = part(item) else { return };
    let caption = if shop.has_names { "Deployment" } else { t!("shop-label-copies") };

    scene.object(item, area, PANEL_RADIUS, &mut |painter, area| {
        painter.panel(area, Look::Normal);

        let stepper = Control::stepper(item, HandleKind::Replicas, replicas.to_string());
        let margin = ((area.h - CONTROL_H) / 2.0).max(0.0);
        let (control, mut rest) =
            Area { w: area.w - margin, ..area }.split_right(stepper.width(), 0.0);
        painter.control(control, &stepper);
        painter.shows(control, "spec.replicas");

        let keep = t!("shop-label-keep");
        if area.w >= CAPTION_FROM_W || item.handles.is_empty() {
            let style = if area.w >= CAPTION_FROM_W { T15.quiet() } else { T13.quiet() };
            let (word, before) = rest.split_right(width_of(keep, style) + 8.0, 0.0);
            painter.label(word.left_center(), word.w, keep, style);
            rest = before;
        }
        title(painter, rest, Heading { glyph: "k-deployment", caption, name: &item.label });
    });
}

/// Draws a card's heading. A narrow card leaves out the icon, so that the caption stays.
fn title(painter: &mut Painter, card: Area, heading: Heading<'_>) {
    const PADDING: f64 = 12.0;
    const SMALL_PADDING: f64 = 7.0;
    /// The heights of the headings that have a caption, largest first.
    const HEIGHTS: [f64; 3] = [52.0, 38.0, 32.0];

    for h in HEIGHTS.into_iter().filter(|h| h + SMALL_PADDING <= card.h) {
        let area = card.inset(PADDING).centered(card.w, h);
        if heading.width(h) <= area.w {
            painter.heading(area, heading);
            return;
        }
    }

    let text = Area { x: card.x + SMALL_PADDING, w: card.w - SMALL_PADDING - 1.0, ..card };
    let y = text.center_y();
    let has_caption =
        painter.label_if_fits((text.x, y - 8.0), text.w, heading.caption, T12.quiet());
    painter.name((text.x, if has_caption { y + 7.0 } else { y }), text.w, heading.name, T15.bold());
}
