//! The cluster in one row, from which a component's neighbors open.

use i18n::t;
use protocol::View;
use protocol::model::inside::{Component, Frame};

use crate::area::Area;
use crate::scene::{LinkTarget, Scene};
use crate::style::{Ink, T12, T13, TextStyle};
use crate::text::width_of;

const STYLE: TextStyle = T12;
const OPEN_STYLE: TextStyle = T12.bold();
const GAP: f64 = 4.0;
/// The padding inside the box of a node or the control plane.
const TRAY_PADDING: f64 = 3.0;
/// The maximum width that a node's name can add to its box.
const NODE_NAME_W_MAX: f64 = 90.0;
/// The most that spare width adds to a chip.
const CHIP_GROWTH_MAX: f64 = 40.0;
/// The width of a chip, and of a box's title, apart from the text.
const CHIP_MARGINS: f64 = 12.0;
const TITLE_MARGINS: f64 = 10.0;
const TRAY_RADIUS: f64 = 8.0;
const CHIP_RADIUS: f64 = 6.0;
/// The number of components at [`Detail::Neighbors`].
const NEIGHBORS: usize = 3;

/// How much the strip says. Each level leaves out something of the one before.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Detail {
    /// Everything, with the next nodes by name.
    Full,
    /// The other nodes are only counted.
    CountedNodes,
    /// The boxes have no titles.
    NoTitles,
    /// The components have short names.
    ShortNames,
    /// There are no other nodes.
    OneNode,
    /// Only the open component and its two neighbors.
    Neighbors,
}

const DETAILS: [Detail; 6] = [
    Detail::Full,
    Detail::CountedNodes,
    Detail::NoTitles,
    Detail::ShortNames,
    Detail::OneNode,
    Detail::Neighbors,
];

/// A gray box: the control plane or a node.
struct Tray {
    title: String,
    chips: Vec<Chip>,
    /// The link for the whole box, if it has no chips.
    link: Option<(String, LinkTarget)>,
}

struct Chip {
    component: Component,
    label: &'static str,
    is_open: bool,
}

/// Draws the strip, and returns the area of the open component.
pub fn draw(scene: &mut Scene, row: Area, open: View, frame: &Frame) -> Option<Area> {
    let row = draw_back_link(scene, row);
    let width = |trays: &[Tray]| trays.iter().map(|tray| tray.width() + GAP).sum::<f64>() - GAP;
    let mut choices = DETAILS.into_iter().map(|detail| trays(open, frame, detail));
    let fitting = choices.find(|trays| width(trays) <= row.w);
    let trays = fitting.unwrap_or_else(|| trays(open, frame, Detail::Neighbors));

    // Share the spare width equally among the chips. An empty box counts as one chip.
    let stretchy: usize = trays.iter().map(|tray| tray.chips.len().max(1)).sum();
    let extra = ((row.w - width(&trays)) / stretchy as f64).clamp(0.0, CHIP_GROWTH_MAX);

    let mut rest = row;
    let mut open_chip = None;
    for tray in &trays {
        let (area, after) =
            rest.split_left(tray.width() + extra * tray.chips.len().max(1) as f64, GAP);
        open_chip = open_chip.or(tray.draw(scene, area, extra, &frame.node));
        rest = after;
    }
    open_chip
}

/// Draws the link to the Cluster diagram, and returns the rest of the row.
fn draw_back_link(scene: &mut Scene, row: Area) -> Area {
    const STYLE: TextStyle = T13.bold().ink(Ink::Accent);
    const ICON: f64 = 13.0;
    let label = View::Cluster.row().title.text();
    let (link, rest) = row.split_left(ICON + 2.0 + width_of(label, STYLE) + 4.0, GAP);

    let top = link.center_y() - ICON / 2.0;
    scene.painter().glyph_as("h-left", link.x, top, (ICON, ICON), "line-icon accent heavy");
    scene.painter().label((link.x + ICON + 2.0, link.center_y()), link.w, label, STYLE);
    scene.lead(link, t!("inside-back"), LinkTarget::Diagram(View::Cluster, None));
    rest
}

fn trays(open: View, frame: &Frame, detail: Detail) -> Vec<Tray> {
    let mut components = frame.components.as_slice();
    if detail == Detail::Neighbors {
        let at = components.iter().position(|other| other.view == open).unwrap_or(components.len());
        let first = at.saturating_sub(1).min(components.len().saturating_sub(NEIGHBORS));
        components = &components[first..components.len().min(first + NEIGHBORS)];
    }

    let chip = |&component: &Component| Chip {
        component,
        label: label(component.view, detail),
        is_open: component.view == open,
    };
    let tray = |title: &str, is_on_node: bool| Tray {
        title: if detail < Detail::NoTitles { title.into() } else { String::new() },
        chips: components
            .iter()
            .filter(|component| runs_on_node(component.view) == is_on_node)
            .map(chip)
            .collect(),
        link: None,
    };
    let mut trays = vec![tray(t!("inside-control-plane"), false), tray(&frame.node, true)];
    trays.retain(|tray| !tray.chips.is_empty());

    // With the kubelet or kube-proxy open, the node's name matters more than the other nodes do.
    if detail >= Detail::NoTitles
        && runs_on_node(open)
        && let Some(node) = trays.last_mut()
    {
        node.title.clone_from(&frame.node);
    }
    if detail < Detail::OneNode {
        trays.extend(other_nodes(open, frame, detail));
    }
    trays
}

fn other_nodes(open: View, frame: &Frame, detail: Detail) -> Vec<Tray> {
    let view = if runs_on_node(open) { open } else { View::Kubelet };
    let opening = |node: &String| {
        let label = t!("inside-open-on-node", title = view.row().title.text(), node);
        (label, LinkTarget::Diagram(view, Some(format!("node/{node}"))))
    };
    let tray = |title: String, link| Tray { title, chips: Vec::new(), link: Some(link) };

    let count = frame.other_nodes;
    let is_few = count as usize <= frame.next_nodes.len();
    match frame.next_nodes.first() {
        None => Vec::new(),
        Some(_) if is_few && detail == Detail::Full => {
            frame.next_nodes.iter().map(|node| tray(node.clone(), opening(node))).collect()
        }
        Some(next) => {
            let choose = (t!("inside-choose-node").into(), LinkTarget::Find);
            let link = if is_few || !runs_on_node(open) { opening(next) } else { choose };
            vec![tray(t!("inside-more-nodes", count), link)]
        }
    }
}

fn runs_on_node(view: View) -> bool {
    matches!(view, View::Kubelet | View::KubeProxy)
}

fn label(view: View, detail: Detail) -> &'static str {
    match (view, detail >= Detail::ShortNames) {
        (View::Controllers, true) => t!("inside-short-controllers"),
        (View::Cloud, true) => t!("inside-short-cloud"),
        _ => view.row().title.text(),
    }
}

impl Chip {
    fn width(&self) -> f64 {
        width_of(self.label, OPEN_STYLE) + CHIP_MARGINS
    }
}

impl Tray {
    fn title_width(&self) -> f64 {
        match self.title.as_str() {
            "" => 0.0,
            title => width_of(title, STYLE).min(NODE_NAME_W_MAX) + TITLE_MARGINS,
        }
    }

    fn width(&self) -> f64 {
        let chips: f64 = self.chips.iter().map(|chip| chip.width() + TRAY_PADDING).sum();
        TRAY_PADDING + self.title_width() + chips
    }

    /// Draws the box with each chip `extra` wider. Returns the open component's area, if it's here.
    fn draw(&self, scene: &mut Scene, area: Area, extra: f64, node: &str) -> Option<Area> {
        scene.painter().rounded(area, TRAY_RADIUS, "fill-tray");
        if let Some((label, target)) = &self.link {
            let center = area.center();
            scene.painter().name(
                center,
                area.w - TITLE_MARGINS,
                &self.title,
                T12.quiet().centered(),
            );
            scene.lead(area, label, target.clone());
            return None;
        }

        let (title, mut rest) =
            area.padded(TRAY_PADDING, TRAY_PADDING).split_left(self.title_width(), 0.0);
        if !self.title.is_empty() {
            let at = (title.x + 4.0, title.center_y());
            scene.painter().name(at, title.w - TITLE_MARGINS, &self.title, T12.quiet());
        }

        let mut open = None;
        for chip in &self.chips {
            let (area, after) = rest.split_left(chip.width() + extra, TRAY_PADDING);
            draw_chip(scene, area, chip, node);
            open = open.or(chip.is_open.then_some(area));
            rest = after;
        }
        open
    }
}

fn draw_chip(scene: &mut Scene, area: Area, chip: &Chip, node: &str) {
    let Component { view, is_running } = chip.component;
    let (fill, text) = match (chip.is_open, is_running) {
        (true, true) => ("strip-chip open", T12.bold().centered().ink(Ink::OnAccent)),
        (true, false) => ("strip-chip stopped", T12.bold().centered().ink(Ink::Failed)),
        (false, true) => ("strip-chip", T12.centered()),
        (false, false) => ("strip-chip stopped", T12.centered().ink(Ink::Failed)),
    };
    scene.painter().rounded(area, CHIP_RADIUS, fill);
    scene.painter().label(area.center(), area.w, chip.label, text);

    if !chip.is_open {
        let focus = runs_on_node(view).then(|| format!("node/{node}"));
        let label = t!("inside-open", title = view.row().title.text());
        scene.lead(area, &label, LinkTarget::Diagram(view, focus));
    }
}
