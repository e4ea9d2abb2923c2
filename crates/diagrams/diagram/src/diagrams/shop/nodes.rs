//! Draws a node with its name, its buttons, its requested CPU and its rows of Pods.

use std::rc::Rc;

use i18n::t;
use protocol::model::shop::{CAPACITY, Part};
use protocol::{Handle, HandleKind, Item, Kind, Listing, Overflow, StatusIcon};

use super::plan::NodeArea;
use super::{Shop, part, pods};
use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::children;
use crate::diagrams::overflow::{listing, unsent};
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{
    CONTROL_H, Control, Look, REGION_RADIUS, small_button_width, usual_button_width,
};
use crate::style::{Ink, T12, T13, T15, T18, TextStyle};
use crate::text::{fitting_style, width_of};

/// The most Pods that get a row of their own, for their file.
const FILE_ROWS_MAX: usize = 2;
/// From this height of its first row, a node's header is above its Pods, instead of beside them.
const TOP_HEADER_FROM_H: f64 = 84.0;
const SMALL_TOP_HEADER_H: f64 = 34.0;
/// From this height, that header is higher, and has a button of the usual size.
const LARGE_HEADER_FROM_H: f64 = 96.0;
const TOP_HEADER_H: f64 = 44.0;
/// From this height, a header beside the Pods has two lines.
const TWO_LINES_FROM_H: f64 = 46.0;
const NAME_LINE_H: f64 = 16.0;
const SMALL_BUTTON_H: f64 = 28.0;
/// The space between a node's edge and its contents.
const PADDING: f64 = 12.0;
const SMALL_PADDING: f64 = 4.0;
/// The space below a row of Pods, in which a wire runs.
const LANE_H: f64 = 11.0;
const SMALL_LANE_H: f64 = 8.0;
/// The greatest height of a Pod: in a node that has the height to spare, and in any other.
const LARGE_POD_H: f64 = 84.0;
const POD_H_MAX: f64 = 52.0;
/// The Start button keeps its label as long as each Pod beside it has this width.
const POD_W_BESIDE_LABEL: f64 = 104.0;
/// From this width of its row, that button has the usual size.
const LARGE_START_FROM_W: f64 = 360.0;
const SMALL_START_H: f64 = 32.0;
const CAPACITY_W: f64 = 140.0;
const SMALL_CAPACITY_W: f64 = 66.0;
const BAR_H: f64 = 7.0;

const NAME: TextStyle = T18.bold();
const SMALL_NAME: TextStyle = T13.bold();

/// A node and its Pods.
pub struct Node<'a> {
    pub item: &'a Rc<Item>,
    /// The Pods, by row. The first row may be empty.
    rows: Vec<Vec<&'a Rc<Item>>>,
}

/// The parts of a node, in the scene's coordinates.
struct Interior {
    header: Area,
    is_header_on_top: bool,
    /// The area of each row's Pods.
    rows: Vec<Area>,
}

impl<'a> Node<'a> {
    pub fn of(board: &'a Board, item: &'a Rc<Item>) -> Node<'a> {
        let mut rows = vec![Vec::new()];
        for pod in children(board, Some(&item.key), Kind::Pod) {
            let has_file = pods::model(pod).is_some_and(|pod| pod.file.is_some());
            if has_file && rows.len() <= FILE_ROWS_MAX {
                rows.push(vec![pod]);
            } else {
                rows[0].push(pod);
            }
        }

        // The wire to a PVC starts at the left edge of the node.
        base::sort::by_key(&mut rows[0], |pod| {
            pods::model(pod).is_none_or(|it| it.claims.is_empty())
        });
        if rows.len() > 1 && rows[0].is_empty() && item.handle(HandleKind::StartPod).is_none() {
            rows.remove(0);
        }
        Node { item, rows }
    }

    pub fn pods(&self) -> impl Iterator<Item = &'a Rc<Item>> {
        self.rows.iter().flatten().copied()
    }

    /// Returns the count of the node's Pods that the worker didn't send.
    pub fn unsent(&self, shop: &Shop<'_>) -> Overflow {
        let all = listing("Pod", shop.namespace(), "");
        unsent(shop.board, Some(&self.item.key), Listing { filter: self.item.name.clone(), ..all })
    }

    /// Returns the number of rows after the first.
    pub fn further_rows(&self) -> usize {
        self.rows.len() - 1
    }

    /// Returns how much the node deserves its place.
    pub fn priority(&self) -> (bool, bool, bool) {
        (self.item.is_subject, self.pods().next().is_some(), self.is_off())
    }

    pub fn is_off(&self) -> bool {
        self.item.state.mark == StatusIcon::Off
    }

    /// Returns the height at which a wire enters the node: the middle of its first row.
    pub fn entrance_y(&self, shop: &Shop<'_>, area: NodeArea) -> f64 {
        self.interior(shop, area).rows[0].center_y()
    }

    pub fn draw(&self, scene: &mut Scene, shop: &Shop<'_>, area: NodeArea) {
        let whole = area.whole;
        let Interior { header, is_header_on_top, mut rows } = self.interior(shop, area);
        let start = self.take_start_button(&mut rows[0]);
        let local = |area: Area| area.moved(-whole.x, -whole.y);

        let mut capacity = None;
        scene.object(self.item, whole, REGION_RADIUS, &mut |painter, region| {
            if self.is_off() {
                painter.rounded(region, REGION_RADIUS, "shape-region is-off");
            } else {
                painter.region(region, Look::Normal);
            }

            capacity = if is_header_on_top {
                self.top_header(painter, shop, local(header))
            } else {
                self.side_header(painter, shop, local(header))
            };
            if let Some(area) = capacity {
                self.capacity(painter, area);
            }
            if let Some(area) = start {
                let handle = self.item.handle(HandleKind::StartPod);
                button(painter, local(area), t!("shop-label-start"), handle);
            }
        });
        if let Some(area) = capacity {
            scene.counted_in.push((area.moved(whole.x, whole.y), vec![CAPACITY.into()]));
        }

        for (index, (pods, area)) in self.rows.iter().zip(rows).enumerate() {
            let unsent = if index == 0 { self.unsent(shop) } else { Overflow::default() };
            pods::row(scene, shop, pods, area, unsent);
        }
    }

    fn interior(&self, shop: &Shop<'_>, NodeArea { whole, row_h }: NodeArea) -> Interior {
        let (first, further) = whole.split_top(whole.h - self.further_rows() as f64 * row_h, 0.0);
        let is_header_on_top = first.h >= TOP_HEADER_FROM_H;

        let (header, pods) = if is_header_on_top {
            let h = if first.h >= LARGE_HEADER_FROM_H { TOP_HEADER_H } else { SMALL_TOP_HEADER_H };
            let (header, rest) = first.inset(PADDING).split_top(h, 0.0);
            let header = Area { w: header.w + PADDING - 6.0, ..header.moved(0.0, 1.0) };
            (header, rest.split_bottom(LANE_H, 0.0).1)
        } else {
            let inner = first.padded(SMALL_PADDING + 2.0, SMALL_PADDING - 1.0);
            let (header, rest) = inner.split_right(self.side_header_w(shop, first), SMALL_PADDING);
            (header, Area { h: rest.h + SMALL_PADDING - SMALL_LANE_H, ..rest })
        };
        let pod_h = if pods.h >= LARGE_POD_H + PADDING { LARGE_POD_H } else { POD_H_MAX };

        let mut rows = vec![pods.centered(pods.w, pod_h)];
        for index in 0..self.further_rows() {
            let x = pods.x;
            let y = further.y + index as f64 * row_h;
            rows.push(Area { x, y, w: whole.w - 2.0 * (x - whole.x), h: row_h - SMALL_PADDING });
        }
        Interior { header, is_header_on_top, rows }
    }

    /// Takes the space for the Start button from the end of a row, if the node has that handle.
    fn take_start_button(&self, row: &mut Area) -> Option<Area> {
        self.item.handle(HandleKind::StartPod)?;
        let h = if row.w >= LARGE_START_FROM_W { CONTROL_H } else { SMALL_START_H }.min(row.h);
        let labeled_w = button_width(t!("shop-label-start"), h);
        let has_label = row.w - labeled_w >= self.rows[0].len() as f64 * POD_W_BESIDE_LABEL;

        let (button, rest) = row.split_right(if has_label { labeled_w } else { h }, 6.0);
        *row = rest;
        Some(button.centered(button.w, h))
    }

    /// Draws the icon, the name and the power button in one line. Returns the area for the capacity.
    fn top_header(&self, painter: &mut Painter, shop: &Shop<'_>, header: Area) -> Option<Area> {
        const ICON: f64 = 24.0;
        const GAP: f64 = 10.0;

        let handle = self.item.handle(HandleKind::Power);
        let h = if header.h >= TOP_HEADER_H { CONTROL_H } else { SMALL_BUTTON_H };
        let w = handle.map_or(0.0, |_| button_width(self.power_label(), h));
        let (power, mut text) = header.split_right(w, GAP);
        button(painter, power.centered(w, h), self.power_label(), handle);

        // In a narrow node, the name takes the place of the icon.
        let name = self.name(shop);
        let style = fitting_style(&name, text.w, &[NAME, T15.bold(), SMALL_NAME]);
        let name_w = width_of(&name, style).min(text.w);
        let (icon, after_icon) = text.split_left(ICON + 4.0, GAP - 2.0);
        if name_w <= after_icon.w {
            painter.icon(icon.center(), ICON, "k-node");
            text = after_icon;
        }
        painter.name(text.left_center(), text.w, &name, style.ink(self.ink()));

        let free = text.split_left(name_w, GAP).1;
        if shop.has_capacity && free.w > 0.0 {
            return Some(
                free.split_right(free.w.min(CAPACITY_W), 0.0).0.centered(CAPACITY_W, 28.0),
            );
        }
        // Only this word shows that Kubernetes has noticed.
        if shop.has_names && self.item.state.word != "Ready" {
            painter.label_if_fits(free.left_center(), free.w, &self.item.state.word, T13.quiet());
        }
        None
    }

    /// Draws the name above the power button, or before it in a low node. Returns the area for the
    /// capacity.
    fn side_header(&self, painter: &mut Painter, shop: &Shop<'_>, header: Area) -> Option<Area> {
        let handle = self.item.handle(HandleKind::Power);
        let name = self.name(shop);
        let style = SMALL_NAME.ink(self.ink());
        let name_w = width_of(&name, style);

        if header.h + 2.0 * (SMALL_PADDING - 1.0) < TWO_LINES_FROM_H {
            let (button, text) = header.split_right(handle.map_or(0.0, |_| SMALL_BUTTON_H), 0.0);
            painter.small_button(
                button.centered(button.w, SMALL_BUTTON_H),
                self.power_label(),
                handle,
            );
            let (bar, text) = text.split_bottom(if shop.has_capacity { BAR_H } else { 0.0 }, 0.0);
            painter.name(text.left_center(), text.w, &name, style);
            return shop.has_capacity.then_some(bar);
        }

        let has_second_line = handle.is_some() || shop.has_capacity;
        let h = NAME_LINE_H + if has_second_line { SMALL_BUTTON_H } else { 0.0 };
        let (first, second) = header.centered(header.w, h).split_top(NAME_LINE_H, 0.0);
        painter.name((first.x + 2.0, first.center_y()), first.w - 2.0, &name, style);
        painter.small_button(second, self.power_label(), handle);

        let bar =
            if handle.is_some() { first.split_left(name_w, 8.0).1 } else { second.inset(2.0) };
        (shop.has_capacity && bar.w > 0.0).then_some(bar)
    }

    /// Returns the width of a header beside the Pods. It's the same whether the node is on or off.
    fn side_header_w(&self, shop: &Shop<'_>, first_row: Area) -> f64 {
        const NAME_W_MAX: f64 = 110.0;
        let name_w = width_of(&self.name(shop), SMALL_NAME).min(NAME_W_MAX) + SMALL_PADDING;
        let has_power = self.item.handle(HandleKind::Power).is_some();
        if first_row.h < TWO_LINES_FROM_H {
            return name_w + if has_power { SMALL_BUTTON_H } else { 0.0 };
        }

        let labels = [t!("shop-label-unplug"), t!("shop-label-plug")];
        let button_w = labels.map(|label| small_button_width(label, SMALL_BUTTON_H));
        let button_w = if has_power { button_w[0].max(button_w[1]) } else { 0.0 };
        name_w.max(button_w).max(if shop.has_capacity { SMALL_CAPACITY_W } else { 0.0 })
    }

    /// Draws the bar of requested CPU, below its caption if there is room for that.
    fn capacity(&self, painter: &mut Painter, area: Area) {
        let Some(&Part::Node { cpu_percent: percent }) = part(self.item) else { return };

        let mut bar = area.centered(area.w, BAR_H);
        if area.h >= NAME_LINE_H + BAR_H {
            let (caption, rest) = area.split_top(NAME_LINE_H, 0.0);
            let captions = [t!("shop-label-cpu", percent), t!("shop-label-cpu-short", percent)];
            let captions = captions.each_ref().map(String::as_str);
            painter.first_label(caption.left_center(), caption.w, &captions, T12.quiet());
            bar = rest.centered(rest.w, BAR_H);
        }

        painter.rounded(bar, BAR_H / 2.0, "fill-card");
        let share = f64::from(percent.min(100)) / 100.0;
        painter.rounded(Area { w: bar.w * share, ..bar }, BAR_H / 2.0, "fill-bar");
    }

    /// Returns the node's name, or else `computer 2`.
    fn name(&self, shop: &Shop<'_>) -> String {
        if shop.has_names {
            return self.item.label.clone();
        }
        if shop.nodes.len() == 1 {
            return t!("shop-label-only-computer").into();
        }

        let position = shop.nodes.iter().position(|node| node.item.key == self.item.key);
        t!("shop-label-computer", number = position.unwrap_or_default() + 1)
    }

    fn power_label(&self) -> &'static str {
        if self.is_off() { t!("shop-label-plug") } else { t!("shop-label-unplug") }
    }

    fn ink(&self) -> Ink {
        if self.is_off() { Ink::Quiet } else { Ink::Normal }
    }
}

/// Draws a button in the size that the area's height allows.
fn button(painter: &mut Painter, area: Area, label: &str, handle: Option<&Handle>) {
    if area.h >= CONTROL_H {
        painter.control(area, &Control::Button { label, handle });
    } else {
        painter.small_button(area, label, handle);
    }
}

/// Returns the width at which [`button`] draws its label.
fn button_width(label: &str, h: f64) -> f64 {
    if h >= CONTROL_H { usual_button_width(label) } else { small_button_width(label, h) }
}
