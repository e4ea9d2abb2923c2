//! Draws one node of the DaemonSet diagram: its daemon Pod or the reason that it has none, its
//! other Pods, and its name and labels.

use std::ops::Range;
use std::rc::Rc;

use i18n::t;
use protocol::model::daemonset::{DaemonNode, Exclusion, NodeLabel};
use protocol::{HandleKind, Item, Kind, Model, StatusIcon};

use super::taint::Sign;
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::diagrams::area::{children, model};
use crate::diagrams::severity;
use crate::goals::is_outline;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{
    CONTROL_H, ChipFill, Control, Look, PillStyle, REGION_RADIUS, STATUS_PILL_H, pill_width,
};
use crate::style::{T12, T13, T14, T15, T18};
use crate::text::width_of;

/// From this height, a node's labels have their own row.
pub const TALL_FROM_H: f64 = 132.0;
/// From these heights, its name has a chip beside it, and a higher row.
pub const MEDIUM_FROM_H: f64 = 84.0;
pub const LOW_FROM_H: f64 = 68.0;
const PILL_W_MAX: f64 = 300.0;
const PILL_H_MIN: f64 = 48.0;
const PILL_H_MAX: f64 = 68.0;
/// Within those limits, a pill takes this share of the height, and keeps this ratio of its sides.
const PILL_H_SHARE: f64 = 0.4;
const PILL_ASPECT_MIN: f64 = 3.4;
const DELETED_PILL_W_MAX: f64 = 200.0;
const PILL_W_STEP: f64 = 6.0;
/// The height of the lowest pill that has a status line, and the width of its knob.
const LOW_PILL_H: f64 = STATUS_PILL_H;
const LOW_KNOB_W: f64 = 24.0;
/// The heights in which another Pod or a taint only fits below a low pill.
const TWO_LOW_ROWS_H: Range<f64> = 68.0..84.0;
const SMALL_CHIP_H: f64 = 26.0;
const BACKGROUND_W: f64 = 140.0;
const BACKGROUND_H: f64 = 24.0;
/// Other Pods are only counted if their names lack more than this width.
const BACKGROUND_CUT_MAX: f64 = 40.0;
/// The height of the count of other Pods.
const COUNT_H: f64 = 16.0;
const GAP: f64 = 5.0;
const ROOMY_PADDING: f64 = 10.0;
/// From this height, the row with the node's name has a caption, or else larger text.
const TALL_NAME_ROW_H: f64 = 30.0;
/// The height of a node's base, from the highest node to the lowest.
const TALL_BASE_H: f64 = 74.0;
const MEDIUM_BASE_H: f64 = 42.0;
const LOW_BASE_H: f64 = 24.0;
const BASE_H_MIN: f64 = 18.0;
/// From this size, the space above the base has more padding. Below the last, it has hardly any.
const ROOMY_FROM_W: f64 = 170.0;
const ROOMY_FROM_H: f64 = 70.0;
const PADDED_FROM_H: f64 = 46.0;
/// The icon beside a node's name, and the gap after it.
const LARGE_ICON: f64 = 20.0;
const ICON: f64 = 14.0;
const ICON_GAP: f64 = 6.0;
/// How far a caption and the name above it are from the middle of their row.
const CAPTION_DROP: f64 = 5.0;
const NAME_RISE: f64 = 9.0;

const PILL_GAP: f64 = 8.0;
const LARGE_REASON_FROM_H: f64 = 60.0;
const REASON_MARGINS: f64 = 14.0;
const BACKGROUND_SPARE_W: f64 = 20.0;
const BASE_PADDING: f64 = 6.0;
const CHIP_MARGIN: f64 = 3.0;

/// A node with its Pods.
pub struct Node<'a> {
    pub item: &'a Rc<Item>,
    pub model: Box<DaemonNode>,
    /// The daemon Pod.
    pub pod: Option<&'a Rc<Item>>,
    deleted_pod: Option<&'a Rc<Item>>,
    background: Vec<&'a Rc<Item>>,
    /// Whether the DaemonSet is terminating, and so creates no Pod.
    is_set_terminating: bool,
}

/// The most that any node needs, so that all of them get the same level of detail.
#[derive(Clone, Copy)]
pub struct Needs {
    /// The width at which a low pill shows a daemon Pod's name and knob.
    pill_w: f64,
    other_pods: usize,
}

impl Needs {
    pub fn of(nodes: &[Option<Node<'_>>]) -> Needs {
        let pods = nodes.iter().flatten().filter_map(|node| node.pod);
        let pill_w = pods.map(|pod| pill_width(pod, LOW_PILL_H)).fold(0.0, f64::max);
        let other_pods = nodes.iter().flatten().map(|node| node.model.other_pods as usize).max();

        // Steps keep the grid from changing with the letters of each random suffix.
        Needs {
            pill_w: (pill_w / PILL_W_STEP).ceil() * PILL_W_STEP,
            other_pods: other_pods.unwrap_or(0),
        }
    }

    /// Returns the width of a region in which the daemon Pod's name is whole.
    pub fn region_w(self) -> f64 {
        self.pill_w - LOW_KNOB_W + 2.0 * GAP
    }
}

impl<'a> Node<'a> {
    pub fn of(board: &'a Board, item: &'a Rc<Item>) -> Node<'a> {
        let pods = || children(board, Some(&item.key), Kind::Pod).filter(|pod| !is_outline(pod));
        Node {
            item,
            is_set_terminating: board
                .root(Kind::DaemonSet)
                .is_some_and(|slot| slot.item.is_terminating),
            model: model!(item, DaemonNode),
            pod: pods().find(|pod| pod.model == Model::None),
            deleted_pod: pods().find(|pod| pod.model == Model::DeletedPod),
            background: pods().filter(|pod| pod.model == Model::BackgroundPod).collect(),
        }
    }

    /// Returns the higher severity of the node and its daemon Pod.
    pub fn severity(&self) -> u8 {
        severity(self.item).max(self.pod.map_or(0, |pod| severity(pod)))
    }

    /// Returns the look of the arrow from the DaemonSet.
    pub fn arrow_look(&self) -> Look {
        match self.pod.map(|pod| pod.state.mark) {
            None | Some(StatusIcon::Plain) => Look::Absent,
            Some(StatusIcon::Creating) => Look::Active,
            Some(_) => Look::Normal,
        }
    }

    /// Draws the node, and returns the area of its daemon Pod.
    pub fn draw(&self, scene: &mut Scene, area: Area, needs: Needs) -> Area {
        let base_h = match area.h {
            TALL_FROM_H.. => TALL_BASE_H,
            MEDIUM_FROM_H.. => MEDIUM_BASE_H,
            LOW_FROM_H.. => LOW_BASE_H,
            _ => BASE_H_MIN,
        };
        let look = if severity(self.item) > 1 { Look::Failed } else { Look::Normal };
        scene.object(self.item, area, REGION_RADIUS, &mut |painter, area| {
            painter.region_with_base(area, base_h, look);
            self.draw_base(painter, area.split_bottom(base_h, 0.0).0);
        });

        let (_, above) = area.split_bottom(base_h, 0.0);
        let is_roomy = area.w >= needs.pill_w.max(ROOMY_FROM_W) + 2.0 * ROOMY_PADDING
            && above.h >= ROOMY_FROM_H;
        let padding = if is_roomy { ROOMY_PADDING } else { GAP };
        let inner = above.padded(padding, if above.h >= PADDED_FROM_H { padding } else { 2.0 });

        let pill_h = if needs.other_pods > 0 && TWO_LOW_ROWS_H.contains(&inner.h) {
            LOW_PILL_H
        } else {
            (inner.h * PILL_H_SHARE)
                .min(inner.w / PILL_ASPECT_MIN)
                .clamp(PILL_H_MIN, PILL_H_MAX)
                .min(inner.h)
        };
        let (row, mut rest) = inner.split_top(pill_h, PILL_GAP);
        let pill = row.centered(PILL_W_MAX, pill_h);

        let sign = self.taint_sign(rest);
        if let Some(sign) = &sign {
            let place;
            (place, rest) = rest.split_bottom(sign.height(), GAP);
            sign.draw(scene.painter(), place);
            scene.painter().shows_of(place, &self.item.key, "spec.taints");
        } else if matches!(
            self.model.exclusion,
            Some(Exclusion::Taint(_) | Exclusion::ControlPlaneTaint)
        ) {
            scene.painter().shows_of(pill, &self.item.key, "spec.taints");
        }

        match self.pod.or(self.deleted_pod) {
            Some(pod) => draw_daemon_pod(scene, pod, pill, needs),
            None => self.draw_reason(scene.painter(), pill, sign.as_ref()),
        }
        if let Some(deleted) = self.deleted_pod
            && self.pod.is_some()
            && rest.h >= LOW_PILL_H
        {
            let row;
            (row, rest) = rest.split_top(LOW_PILL_H, GAP);
            scene.pod(
                deleted,
                row.centered(pill.w.min(DELETED_PILL_W_MAX), row.h),
                PillStyle::default(),
            );
        }
        self.draw_background(scene, rest, needs);
        pill
    }

    /// Returns the sign of the taint that excludes the node, if it fits below the count of other
    /// Pods.
    fn taint_sign(&self, space: Area) -> Option<Sign<'_>> {
        let Some(Exclusion::Taint(taint)) = &self.model.exclusion else { return None };
        let count_h = if self.model.other_pods > 0 { COUNT_H + GAP } else { 0.0 };
        Sign::fitting(taint, Area { h: space.h - count_h, ..space })
    }

    /// Draws the reason that the node has no Pod, in the Pod's place.
    fn draw_reason(&self, painter: &mut Painter, pill: Area, sign: Option<&Sign<'_>>) {
        let tainted = t!("daemonset-label-tainted");
        let not_selected = t!("daemonset-label-not-selected");
        let (reason, short) = match &self.model.exclusion {
            None if !self.is_set_terminating => {
                return painter.placeholder(pill, t!("drawing-pod-not-created"));
            }
            None | Some(Exclusion::Hidden) => {
                return painter.placeholder(pill, t!("drawing-no-pod"));
            }
            Some(Exclusion::NodeSelector) => {
                (t!("daemonset-label-selector-mismatch"), not_selected)
            }
            Some(Exclusion::NodeAffinity) => {
                (t!("daemonset-label-affinity-mismatch"), not_selected)
            }
            Some(Exclusion::ControlPlaneTaint) => {
                (t!("daemonset-label-control-plane-taint"), tainted)
            }
            Some(Exclusion::Taint(_)) if sign.is_some() => {
                (t!("daemonset-label-not-tolerated"), tainted)
            }
            Some(Exclusion::Taint(taint)) => (taint.as_str(), tainted),
        };
        painter.placeholder(pill, "");

        let (x, mut y) = pill.center();
        let is_large =
            pill.h >= LARGE_REASON_FROM_H && width_of(reason, T14) <= pill.w - 2.0 * REASON_MARGINS;
        let (title_style, style, offset) = if is_large {
            (T18.bold().centered(), T14.quiet().centered(), 10.5)
        } else {
            (T13.bold().centered(), T12.quiet().centered(), 8.0)
        };
        if pill.h >= LOW_PILL_H {
            painter.label((x, y - offset), pill.w, t!("drawing-no-pod"), title_style);
            y += offset;
        }
        painter.first_label((x, y), pill.w - REASON_MARGINS, &[reason, short], style);
    }

    /// Stacks the other Pods on the base, and counts those for which there is no space.
    fn draw_background(&self, scene: &mut Scene, area: Area, needs: Needs) {
        let all = self.model.other_pods as usize;
        let whole_w = self.background.iter().map(|pod| pill_width(pod, 0.0)).fold(0.0, f64::max);

        let is_roomy = count_fitting(area.h, LOW_PILL_H, GAP) >= needs.other_pods;
        let h = if is_roomy && area.w >= BACKGROUND_W { LOW_PILL_H } else { BACKGROUND_H };
        let rows = if whole_w > area.w + BACKGROUND_CUT_MAX {
            0
        } else if count_fitting(area.h, h, GAP) >= all {
            all
        } else {
            count_fitting(area.h - COUNT_H - GAP, h, GAP)
        };

        let mut rest = area.centered(BACKGROUND_W.max(whole_w + BACKGROUND_SPARE_W), area.h);
        let shown = &self.background[..rows.min(self.background.len())];
        for pod in shown {
            let row;
            (row, rest) = rest.split_bottom(h, GAP);
            scene.pod(pod, row, PillStyle { is_background: true, ..PillStyle::default() });
        }

        if all > shown.len() && rest.h >= COUNT_H - GAP {
            let text = match all - shown.len() {
                count if shown.is_empty() => t!("daemonset-label-other-pods", count),
                count => t!("shared-label-more", count),
            };
            let at = (rest.center_x(), rest.bottom() - COUNT_H / 2.0);
            scene.painter().label_if_fits(at, area.w, &text, T12.quiet().centered());
        }
    }

    fn draw_base(&self, painter: &mut Painter, base: Area) {
        let inner = base.inset(BASE_PADDING);
        let chips = self.chips();

        let name_row = if base.h > 2.0 * CONTROL_H {
            let (chip_row, name_row) = inner
                .padded(0.0, CHIP_MARGIN)
                .moved(0.0, -CHIP_MARGIN)
                .split_bottom(CONTROL_H, 0.0);
            draw_chips(painter, chip_row, &chips);
            if chips.is_empty() { inner } else { name_row.moved(0.0, 2.0) }
        } else if base.h > CONTROL_H {
            let spare_w = inner.w - width_of(&self.item.label, T13.bold()) - 2.0 * GAP;
            draw_one_chip(painter, inner, spare_w, &chips)
        } else {
            inner
        };
        self.draw_name(painter, name_row);
    }

    /// Draws the node's icon and name, centered, with its role or its problem below them.
    fn draw_name(&self, painter: &mut Painter, row: Area) {
        let label = &self.item.label;
        let state = &self.item.state;
        let (caption, look) = match state.word.as_str() {
            "Ready" if self.model.is_control_plane && label != "control-plane" => {
                (t!("daemonset-label-control-plane"), Look::Normal)
            }
            "Ready" => ("", Look::Normal),
            // Of a status such as `NotReady,SchedulingDisabled`, only the last part fits.
            word => (word.rsplit(',').next().unwrap_or(word), Look::of_problem(state.mark)),
        };

        let mut y = row.center_y();
        let style = T12.centered().ink(look.ink());
        let has_caption = row.h >= TALL_NAME_ROW_H
            && painter.label_if_fits((row.center_x(), y + CAPTION_DROP), row.w, caption, style);
        if has_caption {
            y -= NAME_RISE;
        }

        let is_large = !has_caption
            && row.h >= TALL_NAME_ROW_H
            && width_of(label, T15.bold()) + (LARGE_ICON + ICON_GAP) <= row.w;
        let (style, icon) = if is_large { (T15.bold(), LARGE_ICON) } else { (T13.bold(), ICON) };
        let name_w = width_of(label, style);
        let has_icon = state.mark != StatusIcon::Ready || name_w + icon + 2.0 * ICON_GAP <= row.w;
        let icon_w = if has_icon { icon + ICON_GAP } else { 0.0 };

        let line = row.centered(icon_w + name_w, row.h);
        match state.mark {
            _ if !has_icon => {}
            StatusIcon::Ready => painter.icon((line.x + icon / 2.0, y), icon, "k-node"),
            mark => painter.mark(mark, line.x, y - icon / 2.0, icon),
        }
        painter.name((line.x + icon_w, y), line.w - icon_w, label, style);
    }

    /// Returns a chip for each label, and one that adds any label if the node has that handle.
    /// Each comes with the path of its field.
    fn chips(&self) -> Vec<(Control<'a>, String)> {
        let chip = |label: &NodeLabel| {
            let kind = if label.is_set { HandleKind::RemoveLabel } else { HandleKind::AddLabel };
            let fill = if !label.is_set {
                ChipFill::Empty
            } else if label.is_required {
                ChipFill::Solid
            } else {
                ChipFill::Plain
            };

            // A prefix such as `kubernetes.io/` would leave no space for the rest.
            let key = label.key.rsplit('/').next().unwrap_or_default();
            let handle = self.item.handle_on(kind, &label.key);

            // Without its handle, the chip of a missing label would read as if the node had it.
            let text = format!("{key}={}", label.value);
            let path = format!("metadata.labels[{}]", label.key);
            (label.is_set || handle.is_some())
                .then_some((Control::Chip { text, fill, handle }, path))
        };
        let mut chips: Vec<_> = self.model.labels.iter().filter_map(chip).collect();

        if let handle @ Some(_) = self.item.handle_on(HandleKind::AddLabel, "") {
            let text = t!("daemonset-label-add-label").into();
            chips.push((
                Control::Chip { text, fill: ChipFill::Empty, handle },
                "metadata.labels".into(),
            ));
        }
        chips
    }
}

fn draw_daemon_pod(scene: &mut Scene, pod: &Rc<Item>, pill: Area, needs: Needs) {
    // The knob gives way if the name is then whole.
    let lack = needs.pill_w - pill.w;
    let is_background = lack > 0.0 && lack <= LOW_KNOB_W;

    let is_failing = Look::of_problem(pod.state.mark) == Look::Failed;
    let look = (!is_failing).then_some(Look::Active);
    scene.pod(pod, pill, PillStyle { look, is_background, ..PillStyle::default() });
}

/// Draws the first chip, and as many more as fit, centered in a row.
fn draw_chips(painter: &mut Painter, row: Area, chips: &[(Control<'_>, String)]) {
    let mut widths: Vec<f64> = chips.iter().map(|(chip, _)| chip.width()).collect();
    let total = |widths: &[f64]| widths.iter().map(|w| w + GAP).sum::<f64>() - GAP;
    while widths.len() > 1 && total(&widths) > row.w {
        widths.pop();
    }

    let areas = row.centered(total(&widths), row.h).columns(&widths, GAP);
    for ((chip, path), area) in chips.iter().zip(areas) {
        painter.control(area, chip);
        painter.shows(area.centered(area.w, CONTROL_H), path);
    }
}

/// Draws the first chip that fits into `spare_w` at the right of a row, small if necessary. Returns
/// the rest of the row.
fn draw_one_chip(
    painter: &mut Painter,
    row: Area,
    spare_w: f64,
    chips: &[(Control<'_>, String)],
) -> Area {
    for entry @ (chip, path) in chips {
        if chip.width() <= spare_w {
            let (area, rest) = row.split_right(chip.width(), 0.0);
            draw_chips(painter, area, std::slice::from_ref(entry));
            return rest;
        }

        let Control::Chip { text, fill, handle } = chip else { continue };
        let small_w = width_of(text, T12.mono()) + SMALL_CHIP_H + 9.0;
        if small_w <= spare_w {
            let (area, rest) = row.split_right(small_w, 0.0);
            let area = area.centered(small_w, SMALL_CHIP_H);
            painter.small_chip(area, text, *fill, *handle);
            painter.shows(area, path);
            return rest;
        }
    }
    row
}
