//! What the diagrams with an open Pod or a chain of objects share: a container's title row, the
//! chevron that chooses another subject, and counts of secondary objects.

use i18n::t;
use protocol::{HandleKind, Item, Overflow, StatusIcon};

use crate::area::Area;
use crate::board::Board;
use crate::painter::{Painter, Shape};
use crate::scene::Scene;
use crate::shapes::{CONTROL_H, Control, Look};
use crate::style::{T12, T13, T15};
use crate::text::{fitting_style, width_of};

/// The width that the chevron takes after a name.
pub const CHEVRON_W: f64 = 22.0;
/// A lower row has no space for a knob.
const KNOB_FROM_H: f64 = 32.0;
/// The width and the radius of a Restart knob without its label.
const KNOB_W: f64 = 30.0;
const KNOB_RADIUS: f64 = 13.0;
const GAP: f64 = 6.0;

/// Returns a container's Restart button.
pub fn restart_button(container: &Item) -> Control<'_> {
    Control::Button {
        label: t!("pod-label-restart"),
        handle: container.handle(HandleKind::Restart),
    }
}

/// Returns a container's status, unless it's running and ready.
pub fn notable_status(container: &Item) -> &str {
    if container.state.mark == StatusIcon::Ready { "" } else { &container.state.word }
}

impl Painter {
    /// Draws the chevron that opens the choice of subjects, `gap` after the subject's name.
    pub(super) fn chevron_after(&mut self, name: Area, gap: f64) {
        const SIZE: f64 = 16.0;

        let (x, y) = (name.right() + gap, name.center_y() - 7.0);
        self.glyph_as("h-choose", x, y, (SIZE, SIZE), "line-icon quiet");
    }

    /// Draws a container's Restart button at the right end of a row, or only its knob if the name
    /// needs the space. Returns the rest of the row.
    pub(super) fn restart_at_end(&mut self, row: Area, container: &Item, name_w: f64) -> Area {
        let button = restart_button(container);
        if button.width() == 0.0 || row.h < KNOB_FROM_H {
            return row;
        }

        let has_label = row.h >= CONTROL_H + 4.0 && name_w + button.width() + GAP <= row.w;
        let (end, rest) = row.split_right(if has_label { button.width() } else { KNOB_W }, 3.0);
        if has_label {
            self.control(end, &button)
        } else {
            let center = end.center();
            self.knob(center, KNOB_RADIUS, container.handle(HandleKind::Restart));
        }
        rest
    }

    /// Draws a container in one row: its status icon, its name, its status or else `caption` if
    /// that fits, and its Restart button.
    pub(super) fn container_row(&mut self, row: Area, container: &Item, caption: &str) {
        const ICON: f64 = 16.0;

        let name_w = ICON + GAP + width_of(&container.label, T15.bold());
        let rest = self.restart_at_end(row, container, name_w);
        let (icon, text) = rest.split_left(ICON, GAP);
        let y = row.center_y();
        self.mark(container.state.mark, icon.x, y - ICON / 2.0, ICON);

        let style = fitting_style(&container.label, text.w, &[T15.bold(), T13.bold(), T12.bold()]);
        self.name((text.x, y), text.w, &container.label, style);

        let (_, after) = text.split_left(width_of(&container.label, style), 9.0);
        let status = notable_status(container);
        let note = if status.is_empty() { caption } else { status };
        let style = T12.ink(Look::of_problem(container.state.mark).ink());
        self.label_if_fits((after.x, y + 1.0), after.w, note, style);
    }
}

impl Scene {
    /// Draws a chevron after an item's name, which then opens the list of other subjects.
    pub(super) fn offer_choices(&mut self, board: &Board, item: &Item, shown_name: &str) {
        if board.choices.len() <= 1 {
            return;
        }
        let Some(figure) = self.figure(&item.key).cloned() else { return };

        let is_name = |shape: &&Shape| {
            let Shape::Text { runs, .. } = shape else { return false };
            runs.iter().any(|run| {
                run.name_box.as_ref().is_some_and(|name_box| name_box.whole == shown_name)
            })
        };
        let Some([left, top, right, bottom]) =
            figure.shapes.iter().find(is_name).and_then(Shape::text_box)
        else {
            return;
        };

        let name =
            Area { x: left, y: top, w: right - left, h: bottom - top }.moved(figure.x, figure.y);
        self.painter().chevron_after(name, 3.0);
        self.name_area = Some(Area { w: name.w + CHEVRON_W, ..name.padded(0.0, -2.0) });
    }

    /// Draws a "+N more" button for objects that are only context, and so no reason to draw the
    /// rest of the diagram smaller.
    pub(super) fn count_context(&mut self, area: Area, overflow: Overflow) {
        let folding = self.folding;
        self.more([area.x, area.y, area.w, area.h], overflow);
        self.folding = folding;
    }
}
