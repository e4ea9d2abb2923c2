//! The Storage diagram's time panel: Pods come and go, and the data stays as long as its volume.

use i18n::t;
use protocol::model::storage::Chain;
use protocol::{StatusIcon, TimeRange};

use crate::area::Area;
use crate::diagrams::axis::Axis;
use crate::painter::Painter;
use crate::shapes::Look;
use crate::style::{Ink, T13, TextStyle};
use crate::text::width_of;

/// The range of the panel's height.
pub const H_MIN: f64 = 70.0;
pub const H_MAX: f64 = 94.0;

const LABEL: TextStyle = T13.ink(Ink::OnTimeQuiet);
/// The space at the end of a deleted Pod's bar, for the icon.
const DELETED_W: f64 = 26.0;
const PADDING: f64 = 15.0;
/// The space before and after the lanes' labels together.
const LABELS_MARGINS: f64 = 26.0;
const BAR_W_MIN: f64 = 4.0;
const ICON: f64 = 16.0;
const RAIL_H: f64 = 10.0;
const LANE_GAP: f64 = 5.0;

/// Draws the panel.
pub fn draw(painter: &mut Painter, panel: Area, chain: &Chain) {
    painter.time_panel(panel);

    let labels = ["Pods", t!("storage-label-data")];
    let now_label = t!("shared-label-now");
    let left = panel.x
        + LABELS_MARGINS
        + labels.iter().map(|label| width_of(label, LABEL)).fold(0.0, f64::max);
    let right = panel.right() - 12.0 - width_of(now_label, T13.bold());
    let Some(axis) = Axis::over(chain.window, left, right) else { return };

    let (rail, lanes) = panel.padded(0.0, 8.0).split_bottom(RAIL_H, 3.0);
    let lanes = lanes.rows(&[1.0, 1.0], LANE_GAP);
    for (label, lane) in labels.into_iter().zip(&lanes) {
        painter.label((panel.x + PADDING, lane.center_y()), left - panel.x, label, LABEL);
    }

    let is_visible = |span: &&TimeRange| span.to.is_none_or(|to| to > chain.window.from);
    for span in chain.pod_spans.iter().filter(is_visible) {
        let (from, to) = axis.ends(span);
        let is_gone = span.mark == StatusIcon::Terminating;
        let has_icon = is_gone && to - from >= 2.0 * DELETED_W;
        let gap = if has_icon { DELETED_W } else { 2.0 * f64::from(is_gone) };
        let look = match span.mark {
            StatusIcon::Ready => Look::Ready,
            StatusIcon::Creating => Look::Warning,
            mark => Look::of_problem(mark),
        };

        let bar = Area { x: from, w: (to - from - gap).max(BAR_W_MIN), ..lanes[0] };
        painter.time_bar(bar, &[&span.word], look);
        if has_icon {
            let (x, y) = (to - DELETED_W / 2.0 - ICON / 2.0, lanes[0].center_y() - ICON / 2.0);
            painter.glyph_as("h-delete", x, y, (ICON, ICON), "line-icon on-time");
        }
    }

    if let Some(span) = &chain.data_span {
        let (from, to) = axis.ends(span);
        let bar = Area { x: from, w: (to - from).max(BAR_W_MIN), ..lanes[1] };
        match chain.left_behind {
            Some(_) => painter.time_bar(bar, &[t!("storage-label-disk-per-node")], Look::Failed),
            None => painter.time_bar(bar, &[t!("storage-label-volume-and-disk")], Look::Ready),
        }

        if span.to.is_some() {
            let lost =
                Area { x: bar.right(), w: (axis.x(axis.now) - bar.right()).max(BAR_W_MIN), ..bar };
            painter.time_bar(lost, &[t!("storage-label-files-lost")], Look::Failed);
        }
    }

    let now = axis.x(axis.now);
    painter.down(now, panel.y + 7.0, rail.center_y(), "wire on-time");
    painter.time_axis([left, panel.right() - PADDING], now, rail.center_y() + 1.0);
    let style = T13.bold().ink(Ink::OnTimeAccent);
    painter.label((now + 8.0, lanes[1].center_y()), panel.right() - now, now_label, style);
}
