//! Marks the objects that are terminating, in any diagram: a dashed outline and a badge, and the
//! word in place of a caption. A Pod's pill shows that by itself.

use std::rc::Rc;

use protocol::{Item, StatusIcon};

use crate::painter::Painter;
use crate::scene::{Part, Scene};

/// The radius of the badge.
const BADGE: f64 = 8.0;

/// Returns `Terminating` if the item is, and otherwise its `usual` caption.
pub fn caption<'a>(item: &Item, usual: &'a str) -> &'a str {
    if item.is_terminating { "Terminating" } else { usual }
}

/// Adds the outline and the badge to the figure of every terminating object.
pub fn mark(scene: &mut Scene) {
    for part in &mut scene.parts {
        if let Part::Figure(figure) = part
            && figure.item.as_ref().is_some_and(|item| item.is_terminating)
        {
            let mut painter = Painter::default();
            painter.rounded(figure.area().local(), figure.r, "terminating-gaps");
            painter.rounded(figure.area().local(), figure.r, "terminating-outline");

            // The other corner is for a lesson's flag and a branch's badge.
            let edge = 2.0 - BADGE;
            let size = 2.0 * BADGE;
            painter.rect(edge, edge, size, size, BADGE, "fill-card");
            painter.mark(StatusIcon::Terminating, edge, edge, size);
            Rc::make_mut(figure).shapes.extend(painter.shapes);
        }
    }
}
