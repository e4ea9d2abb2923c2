//! The card at the top of a diagram: the subject's kind and name, its controls and its status.

use std::rc::Rc;

use protocol::Item;

use super::containers::CHEVRON_W;
use crate::area::Area;
use crate::board::Board;
use crate::marks::glyph_of;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{CONTROL_H, Control, Heading, Look, PANEL_RADIUS};
use crate::style::{T12, T15, T18, T20, TextStyle};
use crate::text::width_of;

/// From this height of a diagram, its header is large and has a progress bar.
const ROOMY_FROM_H: f64 = 320.0;
/// Below this width, or from this height, controls that don't fit beside the name get rows below
/// it.
const WRAP_BELOW_W: f64 = 520.0;
/// An enlarged diagram has this height, so a larger pane never costs a control.
const WRAP_FROM_H: f64 = 320.0;
const TWO_ROWS_FROM_H: f64 = 400.0;

const PADDING: f64 = 16.0;
/// The minimum and maximum gap between controls.
const GAP_MIN: f64 = 12.0;
const GAP_MAX: f64 = 32.0;
/// The height of a label above its control, and the gap between them.
const LABEL_H: f64 = 14.0;
const LABEL_GAP: f64 = 4.0;
/// The gap after a label that is to the left of its control.
const INLINE_LABEL_GAP: f64 = 8.0;
/// The height of a control with its label above it, and the gap between rows of those.
const FIELD_H: f64 = LABEL_H + LABEL_GAP + CONTROL_H;
const ROW_GAP: f64 = 6.0;
pub const FIELD_W_MAX: f64 = 250.0;
const PROGRESS_W: f64 = 230.0;
const LABEL: TextStyle = T12.quiet();
const HEADING_W_MAX: f64 = 240.0;
const STATUS_W_STEP: f64 = 20.0;

/// From this height below the card, the arrows that leave it are longer.
pub const LONG_ARROW_FROM_H: f64 = 250.0;
/// The distance of such an arrow from the left edge of its target, and from its caption.
pub const ARROW_X: f64 = 30.0;
pub const ARROW_CAPTION_GAP: f64 = 13.0;
/// The part of the target's width that the caption can't use.
pub const ARROW_W: f64 = ARROW_X + ARROW_CAPTION_GAP + 1.0;

/// The contents of a header card.
#[derive(Clone)]
pub struct Header<'a> {
    /// The diagram's subject.
    pub item: &'a Rc<Item>,
    /// The subject's kind, as Kubernetes spells it.
    pub kind: &'a str,
    /// The name of the icon's symbol.
    pub glyph: &'static str,
    /// The controls, most important first. In a small pane, the last ones are left out.
    pub fields: Vec<Field<'a>>,
    /// The status at the right end, such as `2 of 3 ready`. May be empty.
    pub status: String,
    /// The path of the subject's field that the status shows. Empty if there is none.
    pub status_path: &'a str,
    /// A caption for the status, where there is space.
    pub note: String,
    /// The filled and the total segments of a bar below the status.
    pub progress: Option<(u32, u32)>,
    /// The card's outline.
    pub look: Look,
    /// Whether the name opens the choice of subjects. Otherwise the toolbar has it.
    pub offers_choices: bool,
}

/// A control with its label. The label may be empty.
#[derive(Clone)]
pub struct Field<'a> {
    pub label: &'a str,
    pub control: Control<'a>,
    /// The path of the subject's field that the control shows. Empty if there is none.
    pub path: &'a str,
}

/// How a header's contents are arranged.
#[derive(Clone, Copy)]
struct Arrangement {
    /// The height of the row with the name.
    title_h: f64,
    /// The height of the icon, kind and name, which determines their size.
    heading_h: f64,
    status_style: TextStyle,
    has_progress: bool,
    /// Whether labels are to the left of their controls instead of above them.
    has_inline_labels: bool,
}

const ROOMY: Arrangement = Arrangement {
    title_h: 88.0,
    heading_h: 52.0,
    status_style: T20.bold(),
    has_progress: true,
    has_inline_labels: false,
};
const LOW: Arrangement = Arrangement {
    title_h: 54.0,
    heading_h: 40.0,
    status_style: T18.bold(),
    has_progress: false,
    has_inline_labels: true,
};
const DENSE: Arrangement =
    Arrangement { title_h: 68.0, status_style: T15.bold(), has_inline_labels: false, ..LOW };
const WRAPPED: Arrangement = Arrangement { title_h: 54.0, ..DENSE };

impl Field<'_> {
    fn control_w(&self) -> f64 {
        self.control.width().min(FIELD_W_MAX)
    }

    fn width(&self, is_inline: bool) -> f64 {
        let label_w = width_of(self.label, LABEL);
        if is_inline && label_w > 0.0 {
            label_w + INLINE_LABEL_GAP + self.control_w()
        } else {
            label_w.max(self.control_w())
        }
    }

    /// Draws the field from the left edge of an area, centered in its height.
    fn draw(&self, painter: &mut Painter, area: Area, is_inline: bool) {
        let area = Area { w: self.width(is_inline), ..area };
        let (label, control) = if is_inline {
            (area, area.split_right(self.control_w(), 0.0).0)
        } else {
            let (label, control) = area.centered(area.w, FIELD_H).split_top(LABEL_H, LABEL_GAP);
            (label, Area { w: self.control_w(), ..control })
        };

        painter.label_if_fits(label.left_center(), area.w, self.label, LABEL);
        painter.control(control, &self.control);
        if !self.path.is_empty() {
            painter.shows(control.centered(control.w, CONTROL_H), self.path);
        }
    }
}

impl<'a> Header<'a> {
    /// Creates a header with only a kind and a name.
    pub fn new(item: &'a Rc<Item>, kind: &'a str) -> Header<'a> {
        Header {
            item,
            kind,
            glyph: glyph_of(item.kind),
            fields: Vec::new(),
            status: String::new(),
            note: String::new(),
            status_path: "",
            progress: None,
            look: Look::Normal,
            offers_choices: true,
        }
    }

    /// Draws the card across the top of a diagram's area. Returns the area of the card.
    pub fn draw(self, scene: &mut Scene, board: &Board, area: Area) -> Area {
        let look = self.look;
        self.draw_on(scene, board, area, &|painter, card| painter.panel(card, look))
    }

    /// Like [`Header::draw`], but without a card, as the title of a region.
    pub fn draw_flat(self, scene: &mut Scene, board: &Board, region: Area) -> Area {
        // The region's height is for its contents.
        let area = Area { h: 0.0, ..region };
        self.draw_on(scene, board, area, &|painter, card| {
            painter.rounded(card, PANEL_RADIUS, "hit")
        })
    }

    fn draw_on(
        mut self,
        scene: &mut Scene,
        board: &Board,
        area: Area,
        background: &dyn Fn(&mut Painter, Area),
    ) -> Area {
        self.fields.retain(|field| field.control.width() > 0.0);
        if self.item.is_terminating {
            self.status = "Terminating".into();
            self.status_path = "";
            self.note.clear();
            self.progress = None;
        }
        let inner_w = area.w - 2.0 * PADDING;

        let (arrangement, rows) = self.arrange(area, inner_w);
        let rows_h = rows.len() as f64 * (FIELD_H + ROW_GAP);
        let card = Area { h: arrangement.title_h + rows_h + rows_h.min(4.0), ..area };

        let has_choices = self.offers_choices && board.choices.len() > 1;
        let mut name = Area::default();
        scene.cover([card.x, card.y, card.w, card.h]);
        scene.object(self.item, card, PANEL_RADIUS, &mut |painter, card| {
            background(painter, card);

            let (title, mut below) = card.inset(PADDING).split_top(arrangement.title_h, 0.0);
            let beside = if rows.is_empty() { self.fields.as_slice() } else { &[] };
            name = self.draw_title(painter, title, arrangement, beside);
            if has_choices {
                painter.chevron_after(name, 4.0);
            }

            for row in &rows {
                let row_area;
                (row_area, below) = below.split_top(FIELD_H, ROW_GAP);
                draw_fields(painter, row_area, &self.fields[row.clone()], false);
            }
        });

        if has_choices {
            scene.name_area = Some(Area { w: name.w + CHEVRON_W, ..name.moved(card.x, card.y) });
        }
        card
    }

    /// Chooses the arrangement, and returns the fields of each extra row. Drops the fields for
    /// which there is no space.
    fn arrange(&mut self, area: Area, inner_w: f64) -> (Arrangement, Vec<std::ops::Range<usize>>) {
        let preferred = if area.h >= ROOMY_FROM_H && self.progress.is_some() {
            [ROOMY, LOW, DENSE]
        } else {
            [LOW, LOW, DENSE]
        };
        let can_wrap = area.w < WRAP_BELOW_W || area.h >= WRAP_FROM_H;

        loop {
            let fits = |arrangement: &Arrangement| self.width(*arrangement) <= inner_w;
            if let Some(arrangement) = preferred.into_iter().find(fits) {
                return (arrangement, Vec::new());
            }
            if can_wrap || self.fields.len() <= 1 {
                let mut rows = wrap(&self.fields, inner_w);
                rows.truncate(if area.h >= TWO_ROWS_FROM_H { 2 } else { 1 });
                return (WRAPPED, rows);
            }
            self.fields.pop();
        }
    }

    fn heading(&self) -> Heading<'_> {
        Heading { glyph: self.glyph, caption: self.kind, name: &self.item.label }
    }

    /// Returns the width of everything in one row. A long name counts as if it were shortened.
    fn width(&self, arrangement: Arrangement) -> f64 {
        let heading_w = self.heading().width(arrangement.heading_h).min(HEADING_W_MAX) + CHEVRON_W;
        heading_w + fields_w(&self.fields, arrangement) + self.status_w(arrangement)
    }

    fn status_w(&self, arrangement: Arrangement) -> f64 {
        let text_w = width_of(&self.status, arrangement.status_style);
        // Steps keep the controls in place while the numbers change.
        let stable_w = (text_w / STATUS_W_STEP).ceil() * STATUS_W_STEP;
        if !arrangement.has_progress {
            return stable_w;
        }

        let with_note_w = text_w + 10.0 + width_of(&self.note, LABEL);
        with_note_w.max(stable_w).max(PROGRESS_W) + PADDING
    }

    /// Draws the row with the name, and returns the area of the name.
    fn draw_title(
        &self,
        painter: &mut Painter,
        row: Area,
        arrangement: Arrangement,
        fields: &[Field<'_>],
    ) -> Area {
        let (status, rest) = row.split_right(self.status_w(arrangement).min(row.w / 2.0), 0.0);
        self.draw_status(painter, status, arrangement);
        if !self.status_path.is_empty() {
            painter.shows(status.padded(-6.0, 8.0), self.status_path);
        }

        let fields_w = fields_w(fields, arrangement);
        let heading_w =
            self.heading().width(arrangement.heading_h).min(rest.w - fields_w - CHEVRON_W);
        let (heading, middle) = rest.split_left(heading_w, CHEVRON_W);

        // The fields spread out up to a limit, and are centered in the space that is left.
        let gaps = fields.len().saturating_sub(1) as f64;
        let spread_w = fields_w - 2.0 * GAP_MIN + gaps * (GAP_MAX - GAP_MIN);
        let middle = middle.inset(GAP_MIN).centered(spread_w, row.h);
        draw_fields(painter, middle, fields, arrangement.has_inline_labels);

        painter.heading(heading.centered(heading.w, arrangement.heading_h), self.heading())
    }

    fn draw_status(&self, painter: &mut Painter, area: Area, arrangement: Arrangement) {
        let style = arrangement.status_style;
        let y = area.center_y();

        if arrangement.has_progress
            && let Some((filled, total)) = self.progress
        {
            const DIVIDER_H: f64 = 56.0;
            const BAR_H: f64 = 18.0;

            painter.down(area.x, y - DIVIDER_H / 2.0, y + DIVIDER_H / 2.0, "divider");
            let (_, area) = area.split_left(PADDING, 0.0);
            painter.label((area.x, y - 16.0), area.w, &self.status, style);
            painter.progress(Area { y: y + 4.0, h: BAR_H, ..area }, filled, total);

            let note_w = area.w - width_of(&self.status, style) - 8.0;
            painter.label_if_fits((area.right(), y - 14.0), note_w, &self.note, LABEL.right());
            return;
        }

        let has_note =
            painter.label_if_fits((area.right(), y + 12.0), area.w, &self.note, LABEL.right());
        let y = if has_note { y - 7.0 } else { y };
        painter.label((area.right(), y), area.w, &self.status, style.right());
    }
}

/// Returns the width of fields with the minimum gaps between and around them.
fn fields_w(fields: &[Field<'_>], arrangement: Arrangement) -> f64 {
    let widths = fields.iter().map(|field| field.width(arrangement.has_inline_labels) + GAP_MIN);
    widths.sum::<f64>() + GAP_MIN
}

/// Draws fields from the left of an area, with equal gaps.
fn draw_fields(painter: &mut Painter, area: Area, fields: &[Field<'_>], is_inline: bool) {
    let used: f64 = fields.iter().map(|field| field.width(is_inline)).sum();
    let gap = ((area.w - used) / fields.len().saturating_sub(1).max(1) as f64).min(GAP_MAX);

    let mut x = area.x;
    for field in fields {
        field.draw(painter, Area { x, ..area }, is_inline);
        x += field.width(is_inline) + gap;
    }
}

/// Divides fields into rows of at most `width`.
fn wrap(fields: &[Field<'_>], width: f64) -> Vec<std::ops::Range<usize>> {
    let mut rows: Vec<std::ops::Range<usize>> = Vec::new();
    let mut used = 0.0;
    for (index, field) in fields.iter().enumerate() {
        used += GAP_MIN + field.width(false);
        match rows.last_mut() {
            Some(row) if used <= width => row.end = index + 1,
            _ => {
                rows.push(index..index + 1);
                used = field.width(false);
            }
        }
    }
    rows
}
