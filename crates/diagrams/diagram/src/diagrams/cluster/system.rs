//! The Pods and Services of Kubernetes and its add-ons, which are only counted until they are asked
//! for or have a problem.

use i18n::t;
use protocol::{Item, Listing, Overflow};

use crate::area::Area;
use crate::board::Board;
use crate::diagrams::fitting::Slots;
use crate::scene::{LinkTarget, Scene};
use crate::shapes::{is_muted, is_system};
use crate::style::{T12, T13, TextStyle};
use crate::text::{ROUNDING, width_of};

/// The height of a line with a count.
pub const COUNT_H: f64 = 20.0;
/// The space on each side of a count's text.
const PADDING: f64 = 4.0;

/// Decides which system objects are drawn.
#[derive(Clone, Copy)]
pub struct SystemFilter<'a> {
    shows_all: bool,
    /// The subject, if it's a system object. Those of its kind and namespace are drawn with it.
    subject: Option<&'a Item>,
}

/// The system Pods of one node, or the system Services.
pub struct SystemCount<'a> {
    /// The node, for its Pods.
    node: Option<&'a Item>,
    objects: Vec<&'a Item>,
    /// Whether they are drawn, so that the text offers to hide them again.
    are_drawn: bool,
}

impl<'a> SystemFilter<'a> {
    /// Creates the filter for a board.
    pub fn of(board: &'a Board) -> SystemFilter<'a> {
        let subject = board.items().find(|item| item.is_subject && is_system(item));
        SystemFilter { shows_all: board.shows_system, subject: subject.map(|item| &**item) }
    }

    /// Returns whether an object is left to a count, unless the user has asked for all.
    pub fn is_countable(self, item: &Item) -> bool {
        let is_asked_for = self.subject.is_some_and(|subject| {
            subject.kind == item.kind && subject.namespace == item.namespace
        });
        is_muted(item) && !is_asked_for
    }

    /// Returns whether an object is drawn, instead of only counted.
    pub fn is_drawn(self, item: &Item) -> bool {
        self.shows_all || !self.is_countable(item)
    }

    /// Removes the objects that are only counted from the Pods of a node, or from the Services.
    pub fn count(self, slots: &mut Slots<'a>, node: Option<&'a Item>) -> Option<SystemCount<'a>> {
        let items = slots.iter().flatten().map(|item| &***item);
        let objects: Vec<&Item> = items.filter(|item| self.is_countable(item)).collect();
        slots.retain(|slot| slot.is_none_or(|item| self.is_drawn(item)));
        (!objects.is_empty()).then_some(SystemCount { node, objects, are_drawn: self.shows_all })
    }
}

impl SystemCount<'_> {
    /// Returns the width of the full text, or else of the short one if that exceeds `w_max`.
    pub fn width(&self, w_max: f64) -> f64 {
        let (text, style) = self.text(w_max);
        width_of(&text, style) + 2.0 * PADDING
    }

    /// Draws the count from the left of an area, as a link that shows or hides the objects.
    pub fn draw(&self, scene: &mut Scene, area: Area) {
        let (text, style) = self.text(area.w);
        let link = Area { w: self.width(area.w).min(area.w), ..area };
        let at = (link.x + PADDING, link.center_y());
        scene.painter().label(at, link.w - 2.0 * PADDING, &text, style);

        let (key, name) =
            self.node.map(|node| (node.key.clone(), node.name.clone())).unwrap_or_default();
        let label = match self.node {
            Some(_) => t!("plane-system-on-node", text = self.full_text(), node = name.as_str()),
            None => self.full_text(),
        };
        scene.lead(link, &label, LinkTarget::SystemObjects(key));

        if !self.are_drawn {
            let kind = if self.node.is_some() { "Pod" } else { "Service" };
            let listing = Listing { kind: kind.into(), filter: name, ..Listing::default() };
            let hidden = self.objects.len() as u32;
            scene.caption_counts.push(Overflow { hidden, failing: 0, listing });
            scene
                .counted_in
                .push((link, self.objects.iter().map(|item| item.key.clone()).collect()));
        }
    }

    fn full_text(&self) -> String {
        match self.node {
            Some(_) if self.are_drawn => t!("plane-system-pods-hide").into(),
            Some(_) => t!("plane-system-pods", count = self.objects.len()),
            None if self.are_drawn => t!("plane-system-services-hide").into(),
            None => t!("plane-system-services", count = self.objects.len()),
        }
    }

    fn text(&self, w_max: f64) -> (String, TextStyle) {
        let full = self.full_text();
        let fits = |style: &TextStyle| width_of(&full, *style) + 2.0 * PADDING <= w_max + ROUNDING;
        match [T13.quiet(), T12.quiet()].into_iter().find(fits) {
            Some(style) => (full, style),
            None if self.are_drawn => (t!("plane-system-hide").into(), T12.quiet()),
            None => (t!("plane-system-short", count = self.objects.len()), T12.quiet()),
        }
    }
}
