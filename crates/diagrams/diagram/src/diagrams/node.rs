//! The look of a node in the Cluster and All nodes diagrams: a region with its Pods, and below them
//! its name, its status and its Cordon button, which appears on demand.

use std::rc::Rc;

use i18n::t;
use protocol::model::cluster::ClusterNode;
use protocol::{HandleKind, Item, Kind, Model, StatusIcon};

use super::pods::{PillDemand, Pills, Placement, PodGrid};
use super::severity;
use crate::area::Area;
use crate::board::Board;
use crate::marks::mark_name;
use crate::painter::Painter;
use crate::scene::Scene;
use crate::shapes::{
    ASKED, CONTROL_H, Control, Look, PillStyle, REGION_RADIUS, is_muted, small_button_width,
};
use crate::style::{Anchor, Ink, T12, T13, T15};
use crate::text::{fitting_style, width_of};

/// The height of a line with only the name and the status, in a node of usual and of minimum size.
const LINE_H: f64 = 30.0;
const SMALL_LINE_H: f64 = 22.0;
/// The height of a base that has space for the status below the name.
const TWO_LINES_H: f64 = 38.0;
/// From this height, a node has wider margins and larger components.
pub const ROOMY_FROM_H: f64 = 190.0;
/// From this width too. With it, a node that is `TWO_LINES_FROM_H` high has its status below its
/// name.
const ROOMY_FROM_W: f64 = 200.0;
const TWO_LINES_FROM_H: f64 = 140.0;
/// A lower node has the small line.
const LINE_FROM_H: f64 = 84.0;
/// The margin, and the height of the header, in a roomy node and in any other.
const ROOMY_MARGIN: f64 = 10.0;
const ROOMY_HEADER_H: f64 = 26.0;
const MARGIN: f64 = 5.0;
const HEADER_H: f64 = 20.0;
/// The padding of a base that is narrower than `NARROW_BASE_W`, or that the caller draws in.
const BASE_PADDING: f64 = 6.0;
const NARROW_BASE_W: f64 = 130.0;
/// The gap between a name and the status after it.
const STATUS_GAP: f64 = 8.0;
const BUTTON_H: f64 = 26.0;
/// The widths from which the base has the Cordon button's knob, and also its label.
const KNOB_FROM_W: f64 = 100.0;
const LABEL_FROM_W: f64 = 180.0;
/// The percentage of CPU or memory from which a node shows how much is requested.
const GAUGES_FROM_PERCENT: u8 = 10;
/// The distance between the dots of system Pods.
const DOT_PITCH: f64 = 17.0;
/// The maximum height of pills that can't have the same size as those on other nodes.
const UNEVEN_PILL_H: f64 = 46.0;
/// A narrower node shows its Pods only as dots if it has one row for them.
const PILLS_FROM_W: f64 = 110.0;
/// The width that a name and its icon keep beside a problem.
const NAME_W_MIN: f64 = 72.0;
/// The status that kubectl adds for a cordoned node.
const CORDONED: &str = "SchedulingDisabled";

/// The arrangement of a node's box.
pub struct NodeBox {
    area: Area,
    /// The space between the box and its contents.
    margin: f64,
    base_h: f64,
    /// The height of the header that the caller draws in, with its margin.
    top_h: f64,
    /// The width that the caller draws in at the right end of the base.
    reserved_w: f64,
}

impl NodeBox {
    /// Arranges a node in an area.
    pub fn new(area: Area) -> NodeBox {
        let base_h = match (area.w, area.h) {
            (ROOMY_FROM_W.., TWO_LINES_FROM_H..) => TWO_LINES_H,
            (_, LINE_FROM_H..) => LINE_H,
            _ => SMALL_LINE_H,
        };
        let margin =
            if area.h >= ROOMY_FROM_H && area.w >= ROOMY_FROM_W { ROOMY_MARGIN } else { MARGIN };
        NodeBox { area, margin, base_h, top_h: 0.0, reserved_w: 0.0 }
    }

    /// Returns a row across the top of the node, and keeps the Pods below it.
    pub fn reserve_header(&mut self) -> Area {
        let h = if self.area.h >= ROOMY_FROM_H { ROOMY_HEADER_H } else { HEADER_H };
        self.top_h = self.margin + h;
        Area { h, ..self.area.padded(self.margin, self.margin) }
    }

    /// Returns the right end of the base.
    pub fn reserve_in_base(&mut self, width: f64) -> Area {
        self.base_h = LINE_H;
        self.reserved_w = width + 2.0;
        self.area.inset(BASE_PADDING).split_bottom(LINE_H, 0.0).0.split_right(width, 0.0).0
    }

    /// Draws the node, and returns the area for its Pods.
    pub fn draw(&self, scene: &mut Scene, board: &Board, node: &Rc<Item>) -> Area {
        // A node is also marked as the subject if it only contains that.
        let mut pods = board.children(Some(&node.key), Kind::Pod);
        let is_subject = node.is_subject && pods.all(|pod| !pod.item.is_subject);
        let class = if is_subject { format!("node {ASKED}") } else { "node".into() };

        let Area { x, y, w, h } = self.area;
        scene.item(node, [x, y, w, h, REGION_RADIUS], class, |painter| {
            let region = self.area.local();
            painter.region(region, look(node));
            self.draw_base(painter, node, region.split_bottom(self.base_h, 0.0).0);
        });

        let (_, above_base) = self.area.split_bottom(self.base_h, 0.0);
        let pods = above_base.below(y + self.top_h + (self.margin - 1.0).min(8.0));
        draw_timers(scene.painter(), node, pods.inset(self.margin))
    }

    fn draw_base(&self, painter: &mut Painter, node: &Item, base: Area) {
        let row = base.inset(if base.w < NARROW_BASE_W { BASE_PADDING } else { self.margin + 4.0 });
        let mut text = Area { w: row.w - self.reserved_w, ..row };

        // In a narrow base, the status of a node that is down matters more than its button.
        let handle = node.handle(HandleKind::Cordon);
        let problem_w = problem(node).map_or(0.0, |(problem, _)| width_of(problem, T12));
        let needed_w = problem_w + if self.base_h < TWO_LINES_H { NAME_W_MIN } else { 0.0 };
        let has_space = match look(node) {
            Look::Failed => needed_w + BUTTON_H <= text.w,
            _ => text.w >= KNOB_FROM_W,
        };
        if handle.is_some() && has_space && self.base_h >= LINE_H {
            let label = cordon_label(node);
            let labeled_w = small_button_width(label, BUTTON_H);
            let has_label = text.w >= LABEL_FROM_W && needed_w + labeled_w <= text.w;

            let button;
            (button, text) = text.split_right(if has_label { labeled_w } else { BUTTON_H }, 0.0);
            let button = button.centered(button.w, BUTTON_H).moved(3.0, 0.0);
            painter.on_demand(|painter| painter.small_button(button, label, handle));
        }

        if self.base_h >= TWO_LINES_H {
            draw_two_lines(painter, node, text);
        } else {
            draw_line(painter, node, text);
        }
    }
}

/// Returns the button that cordons or uncordons a node.
pub fn cordon_button(node: &Item) -> Control<'_> {
    Control::Button { label: cordon_label(node), handle: node.handle(HandleKind::Cordon) }
}

fn cordon_label(node: &Item) -> &'static str {
    if is_cordoned(node) { t!("node-label-uncordon") } else { t!("node-label-cordon") }
}

/// Draws a lost node's timers at the bottom of an area, as far as they fit, and returns the rest.
fn draw_timers(painter: &mut Painter, node: &Item, mut area: Area) -> Area {
    const TIMER_H: f64 = 17.0;

    let style = T12.bold().centered().ink(Ink::Time);
    for timer in node.spans.iter().rev() {
        let (line, above) = area.split_bottom(TIMER_H, 0.0);
        let at = (line.center_x(), line.center_y() + 1.0);
        if above.h >= LINE_H && painter.label_if_fits(at, line.w, &timer.word, style) {
            area = above;
        }
    }
    area
}

/// Returns the outline of a node.
pub fn look(node: &Item) -> Look {
    match severity(node) {
        0 if is_cordoned(node) => Look::Warning,
        0 => Look::Normal,
        _ => Look::Failed,
    }
}

/// Returns the name of a node's symbol: its status icon, unless it's ready.
pub fn glyph(node: &Item) -> String {
    match node.state.mark {
        StatusIcon::Ready if is_cordoned(node) => "m-lock".into(),
        StatusIcon::Ready | StatusIcon::Plain => "k-node".into(),
        mark => format!("m-{}", mark_name(mark)),
    }
}

/// Returns why a node takes no new Pods, if it doesn't, and the color of that text.
pub fn problem(node: &Item) -> Option<(&str, Ink)> {
    let text = match node.state.mark {
        StatusIcon::Ready if is_cordoned(node) => return Some((CORDONED, Ink::Warning)),
        StatusIcon::Creating => return Some(("NotReady", Ink::Creating)),
        _ if severity(node) == 0 => return None,
        StatusIcon::Off if node.state.word.starts_with("Ready") => t!("node-label-last-report"),
        _ if !node.state.note.is_empty() => &node.state.note,
        StatusIcon::Off => t!("grid-node-off"),
        _ => "NotReady",
    };
    Some((text, Ink::Failed))
}

/// Returns whether a node is marked as unschedulable.
pub fn is_cordoned(node: &Item) -> bool {
    match &node.model {
        Model::ClusterNode(model) => model.is_cordoned,
        Model::ListedNode(model) => model.is_cordoned,
        Model::NodeCapacity(model) => model.is_cordoned,
        _ => false,
    }
}

/// Draws the icon, the name and the status on one line.
fn draw_line(painter: &mut Painter, node: &Item, area: Area) {
    const ICON: f64 = 16.0;

    let y = area.center_y();
    let (icon, text) = area.split_left(ICON, 5.0);
    painter.glyph(glyph(node), icon.x, y - ICON / 2.0, ICON);

    // A cloud's long names must not hide a problem.
    let problem_w = problem(node).map_or(0.0, |(text, _)| width_of(text, T12.bold()) + STATUS_GAP);
    let name_w = (text.w - problem_w).max(NAME_W_MIN).min(text.w);
    let style = if width_of(&node.label, T13.bold()) <= name_w { T13.bold() } else { T12.bold() };
    painter.name((text.x, y), name_w, &node.label, style);
    let (_, rest) = text.split_left(width_of(&node.label, style).min(name_w), STATUS_GAP);
    draw_status(painter, node, rest, Anchor::Right);
}

/// Draws the name above the status, after the icon if there is space for it.
fn draw_two_lines(painter: &mut Painter, node: &Item, area: Area) {
    const ICON: f64 = 24.0;

    let y = area.center_y();
    let (icon, mut text) = area.split_left(ICON, 7.0);
    let status_w = problem(node).map_or(0.0, |(text, _)| width_of(text, T12));
    if width_of(&node.label, T15.bold()).max(status_w) <= text.w {
        painter.glyph(glyph(node), icon.x, y - ICON / 2.0, ICON);
    } else {
        text = area;
    }

    let status = text.centered(text.w, 14.0).moved(0.0, 8.0);
    let shapes_before = painter.shapes.len();
    draw_status(painter, node, status, Anchor::Left);

    let name_y = if painter.shapes.len() > shapes_before { y - 7.5 } else { y };
    let style = fitting_style(&node.label, text.w, &[T15.bold(), T13.bold(), T12.bold()]);
    painter.name((text.x, name_y), text.w, &node.label, style);
}

/// Draws a node's problem, or else how much it runs, if that fits.
fn draw_status(painter: &mut Painter, node: &Item, area: Area, anchor: Anchor) {
    let (text, color) = match (problem(node), &node.model) {
        (Some(problem), _) => problem,
        (None, Model::ClusterNode(model)) => return draw_gauges(painter, model, area, anchor),
        (None, Model::ListedNode(model)) => (model.pod_count.as_str(), Ink::Quiet),
        _ => return,
    };

    let x = if anchor == Anchor::Left { area.x } else { area.right() };
    let style = T12.ink(color).anchor(anchor);
    let at = (x, area.center_y());
    if !painter.label_if_fits(at, area.w, text, style) && look(node) == Look::Failed {
        let short = node.state.word.strip_suffix(CORDONED).unwrap_or(&node.state.word);
        let short = if node.state.mark == StatusIcon::Off { t!("plane-off") } else { short };
        painter.label_if_fits(at, area.w, short.trim_end_matches(','), style);
    }
}

/// Draws the shares of CPU and memory that are requested, as far as they fit and are worth a look.
fn draw_gauges(painter: &mut Painter, node: &ClusterNode, area: Area, anchor: Anchor) {
    const LABEL_W: f64 = 31.0;
    const BAR_W_MIN: f64 = 18.0;
    const BAR_W_MAX: f64 = 44.0;
    const BAR_H: f64 = 6.0;
    const GAP: f64 = 6.0;

    if node.cpu_percent.max(node.memory_percent) < GAUGES_FROM_PERCENT {
        return;
    }

    let mut gauges = [("CPU", node.cpu_percent), (t!("plane-memory-short"), node.memory_percent)];
    let count = crate::area::count_fitting(area.w, LABEL_W + BAR_W_MIN, GAP).min(gauges.len());
    // If only one gauge fits, it's one that is worth a look.
    if count == 1 && node.cpu_percent < GAUGES_FROM_PERCENT {
        gauges.reverse();
    }

    let w = area.w.min(count as f64 * (LABEL_W + BAR_W_MAX + GAP) - GAP);
    let (row, _) =
        if anchor == Anchor::Left { area.split_left(w, 0.0) } else { area.split_right(w, 0.0) };

    for ((label, percent), area) in gauges.into_iter().zip(row.columns(&[1.0; 2][..count], GAP)) {
        let (_, bar) = area.centered(area.w, BAR_H).split_left(LABEL_W, 0.0);
        painter.label(area.left_center(), LABEL_W, label, T12.quiet());
        painter.rounded(bar, BAR_H / 2.0, "well");
        painter.rounded(
            Area { w: bar.w * f64::from(percent) / 100.0, ..bar },
            BAR_H / 2.0,
            "fill-bar",
        );
    }
}

/// Draws a node's Pods, and returns those that are pills. `demand` is what the neighboring nodes
/// need.
///
/// System Pods come last, and become dots before the user's Pods lose their knobs or whole names.
pub fn draw_pods<'a>(
    scene: &mut Scene,
    mut grid: PodGrid<'a>,
    area: Area,
    demand: PillDemand,
) -> Vec<(&'a Rc<Item>, Area)> {
    let part = |muted: bool| {
        let slots = grid.slots.iter().filter(|slot| slot.is_some_and(|pod| is_muted(pod) == muted));
        PodGrid {
            slots: slots.copied().collect(),
            pill_h_max: Some(UNEVEN_PILL_H),
            ..PodGrid::default()
        }
    };
    let own = part(false);
    let system = part(true);
    grid.slots = [own.slots.as_slice(), &system.slots].concat();

    if let Some(all) = grid.place_whole(area, demand, Pills::WithStatus) {
        return draw_plain(scene, all.start_at(area.y));
    }
    grid.pill_h_max = Some(UNEVEN_PILL_H);

    // The dots go below the pills, or else beside them.
    let dots_length = system.slots.len() as f64 * DOT_PITCH;
    let can_split = !own.slots.is_empty() && !system.slots.is_empty() && grid.unsent.hidden == 0;
    let splits = [area.split_bottom(DOT_PITCH, 1.0), area.split_right(DOT_PITCH, 1.0)];
    let splits = splits.iter().filter(|(dots, _)| can_split && dots_length <= dots.w.max(dots.h));

    for pills in [Pills::WithStatus, Pills::NameOnly] {
        if let Some(all) = grid.place_whole(area, PillDemand::default(), pills) {
            return draw_plain(scene, all.start_at(area.y));
        }
        for (dots_area, rest) in splits.clone() {
            if let Some(own) = own.place_whole(*rest, PillDemand::default(), pills) {
                let pills = draw_plain(scene, own.start_at(area.y));
                draw_plain(scene, system.place_dots(*dots_area));
                return pills;
            }
        }
    }

    // Names have to be shortened, so the status and the knob give way.
    grid.pill_h_max = Some(LINE_H);
    let is_tiny = area.h < CONTROL_H && area.w < PILLS_FROM_W;
    let placement = if is_tiny { grid.place_in_row(area) } else { grid.place(area) };
    draw_plain(scene, placement)
}

/// Draws Pods in the default style, and returns those that are pills.
fn draw_plain<'a>(scene: &mut Scene, placement: Placement<'a>) -> Vec<(&'a Rc<Item>, Area)> {
    placement.draw(scene, &|_| PillStyle::default());
    placement.pills
}

#[cfg(test)]
mod tests {
    use protocol::Kind;

    use super::*;
    use crate::sample::item;

    /// Checks which marks a ready node has at a size.
    fn check(is_cordoned: bool, (w, h): (f64, f64), expected: &[&str]) {
        let mut node = item("node-1", Kind::Node, None);
        node.state.mark = StatusIcon::Ready;
        node.model = Model::ClusterNode(ClusterNode { is_cordoned, ..ClusterNode::default() });

        let mut scene = Scene::default();
        NodeBox::new(Area { w, h, ..Area::default() }).draw(
            &mut scene,
            &Board::default(),
            &Rc::new(node),
        );
        let markup = crate::svg::markup("", &scene.figure("node-1").unwrap().shapes);

        let mut marks = vec!["node-1", "is-warning", CORDONED, "m-lock"];
        marks.retain(|mark| markup.contains(mark));
        assert_eq!(marks, expected);
    }

    #[test]
    fn marks_a_cordoned_node_at_any_size() {
        check(false, (280.0, 100.0), &["node-1"]);
        check(true, (280.0, 100.0), &["node-1", "is-warning", CORDONED, "m-lock"]);
        check(true, (280.0, 200.0), &["node-1", "is-warning", CORDONED, "m-lock"]);
        check(true, (100.0, 50.0), &["node-1", "is-warning", "m-lock"]);
    }
}
