//! The chips of a selector and of a Pod's labels.

use std::rc::Rc;

use i18n::t;
use protocol::model::labels::Label;
use protocol::{HandleKind, Item, Kind};

use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::{children, model};
use crate::names::{fit_selector, without_prefix};
use crate::scene::Scene;
use crate::shapes::{CONTROL_H, ChipFill, Control};
use crate::style::{T12, T14};
use crate::text::width_of;

/// The height of a small chip.
const SMALL_H: f64 = 26.0;
/// The length of the line from a Pod to its first chip, and the gap between chips.
const STEM: f64 = 8.0;
const GAP: f64 = 4.0;
const BESIDE_W_MAX: f64 = 230.0;
/// The width of a large and of a small chip apart from their text.
const CHIP_FRAME_W: f64 = 50.0;
/// The width that a large chip asks for beyond its text, which has a little slack.
const CHIP_EXTRA_W: f64 = 52.0;
const RADIUS: f64 = 8.0;
const SMALL_CHIP_FRAME_W: f64 = SMALL_H + 8.0;

/// Where a Pod's labels are drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum ChipStyle {
    /// Nowhere.
    #[default]
    None,
    /// This many chips below the Pod.
    Below(usize),
    /// This many small chips below the Pod.
    SmallBelow(usize),
    /// One chip to the right of the Pod.
    Beside,
    /// One small chip to the right of the Pod.
    SmallBeside,
}

/// A style with the width that its longest chip needs.
#[derive(Clone, Copy, Debug, Default)]
pub struct Chips {
    pub style: ChipStyle,
    pub width: f64,
}

impl ChipStyle {
    /// Returns the number of chips per Pod.
    pub fn count(self) -> usize {
        match self {
            ChipStyle::None => 0,
            ChipStyle::Below(count) | ChipStyle::SmallBelow(count) => count,
            ChipStyle::Beside | ChipStyle::SmallBeside => 1,
        }
    }

    fn is_beside(self) -> bool {
        matches!(self, ChipStyle::Beside | ChipStyle::SmallBeside)
    }

    /// Returns the height of a chip.
    pub fn chip_h(self) -> f64 {
        match self {
            ChipStyle::Below(_) | ChipStyle::Beside => CONTROL_H,
            _ => SMALL_H,
        }
    }

    /// Returns the width of a chip. Its knob always counts, so that a lesson's layout is the same.
    fn chip_w(self, text: &str) -> f64 {
        match self {
            ChipStyle::Below(_) | ChipStyle::Beside => width_of(text, T14.mono()) + CHIP_EXTRA_W,
            _ => width_of(text, T12.mono()) + SMALL_H + 9.0,
        }
    }
}

impl Chips {
    /// Measures the chips of some Pods.
    pub fn of(style: ChipStyle, board: &Board, pods: &[Option<&Rc<Item>>]) -> Chips {
        let labels = pods.iter().flatten().flat_map(|pod| labels(board, pod, style));
        let widths = labels.map(|label| style.chip_w(&without_prefix(&label.label)));
        Chips { style, width: widths.fold(0.0, f64::max).min(BESIDE_W_MAX) }
    }

    /// Returns the height to keep free below each Pod.
    pub fn below_h(self) -> f64 {
        match self.style {
            ChipStyle::Below(count) | ChipStyle::SmallBelow(count) => {
                STEM - GAP + count as f64 * (self.style.chip_h() + GAP)
            }
            _ => 0.0,
        }
    }

    /// Returns the width to keep free to the right of each Pod.
    pub fn beside_w(self) -> f64 {
        if self.style.is_beside() { STEM + self.width + GAP } else { 0.0 }
    }
}

/// Returns the labels that a style shows for a Pod, in order.
fn labels<'a>(
    board: &'a Board,
    pod: &'a Item,
    style: ChipStyle,
) -> impl Iterator<Item = &'a Rc<Item>> {
    let with_rank =
        move |rank| children(board, Some(&pod.key), Kind::Cell).find(|label| label.rank == rank);
    (0..style.count() as i64).filter_map(with_rank)
}

/// Returns those of a Pod's labels for which a style has no chip, as `key=value`.
pub fn without_chip(board: &Board, pod: &Item, style: ChipStyle) -> Vec<String> {
    let all = pod.tags.iter().map(|tag| format!("{}={}", tag.key, tag.value));
    all.filter(|text| labels(board, pod, style).all(|chip| chip.label != *text)).collect()
}

/// Draws the chips of a Pod whose pill is at `pill`.
pub fn draw(scene: &mut Scene, board: &Board, pod: &Item, pill: Area, chips: Chips) {
    let style = chips.style;
    let h = style.chip_h();

    for (index, label) in labels(board, pod, style).enumerate() {
        let area = if style.is_beside() {
            let h = h.min(pill.h);
            Area { x: pill.right() + STEM, y: pill.center_y() - h / 2.0, w: chips.width, h }
        } else {
            let row = Area { y: pill.bottom() + STEM + index as f64 * (h + GAP), h, ..pill };
            row.centered(style.chip_w(&label.label).max(chips.width), h)
        };

        let frame_w = if area.h < CONTROL_H { SMALL_CHIP_FRAME_W } else { CHIP_FRAME_W };
        // A label that was just removed leaves an empty place, or the Pod would seem to still have
        // it.
        let is_removed =
            matches!(model!(label, Label), Label::Missing) && model!(pod, Backend).has_left;
        let text = if is_removed {
            String::new()
        } else {
            fit_selector(&label.label, area.w - frame_w, T12.mono())
        };
        let fill = match model!(label, Label) {
            Label::Matches => ChipFill::Solid,
            Label::Mistaken => ChipFill::Failed,
            Label::Missing => ChipFill::Empty,
            Label::Differs | Label::Untested => ChipFill::Plain,
        };

        scene.object(label, area, RADIUS, &mut |painter, area| {
            match (index, style.is_beside()) {
                (_, true) => painter.across(-STEM, 0.0, area.center_y(), "stem"),
                (0, false) => painter.down(area.center_x(), -STEM, 0.0, "stem"),
                _ => {}
            }

            let key = label.name.split('=').next().unwrap_or_default();
            painter.shows(area, &format!("metadata.labels[{key}]"));

            let handle = label.handles.first();
            if area.h < CONTROL_H {
                painter.small_chip(area, &text, fill, handle);
            } else {
                painter.control(area, &Control::Chip { text: text.clone(), fill, handle });
            }
        });
    }
}

/// Returns the chip of a Service's or Deployment's selector, to be drawn at most `width` wide.
pub fn selector_chip<'a>(subject: &'a Item, selector: &str, width: f64) -> Control<'a> {
    let handle = subject.handle(HandleKind::Selector);
    if selector.is_empty() {
        let text = t!("shared-label-no-selector").into();
        return Control::Chip { text, fill: ChipFill::Empty, handle };
    }

    let text = fit_selector(selector, width - CHIP_FRAME_W, T12.mono());
    Control::Chip { text, fill: ChipFill::Solid, handle }
}
