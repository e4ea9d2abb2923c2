//! Lays out the DaemonSet diagram: the DaemonSet above a region for each node. If the regions don't
//! fit, the nodes with a problem keep theirs, and the others become squares.

mod node;
mod taint;

use std::rc::Rc;

use i18n::t;
use protocol::model::daemonset::{DaemonSet, Exclusion};
use protocol::{HandleKind, Item, Kind, Overflow};

use super::area::{children, model, of_kind};
use super::fitting::{TileSpec, slots};
use super::header::{FIELD_W_MAX, Field, Header};
use super::overflow::{MORE_H, listing, more_row, unsent};
use super::selection::selector_chip;
use super::severity;
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::goals::is_outline;
use crate::scene::{Folding, Scene, Size};
use crate::shapes::{ChipFill, Control, DOT_SIZE, Look};
use node::{Needs, Node};

const GAP: f64 = 10.0;
/// The smallest region, and the gap between such regions.
const SMALL: (f64, f64) = (96.0, SMALL_H);
const SMALL_H: f64 = 46.0;
const SMALL_GAP: f64 = 5.0;
/// More nodes than this in the smallest regions would be a wall of shortened names.
const SMALL_COUNT_MAX: usize = 16;
/// The sizes of a node that is only a square around its Pod's dot, largest first.
const SQUARE_SIZES: [f64; 4] = [48.0, 40.0, 33.0, 27.0];
const SQUARE_MIN: f64 = 22.0;
const SQUARE_GAP: f64 = 3.0;
/// The range of widths that a region asks for to show its Pod's name.
const NAMED_W_MIN: f64 = 132.0;
const NAMED_W_MAX: f64 = 216.0;
const SQUARE_RADIUS: f64 = 6.0;
/// The arrows are longer from this height below the header, with at most this many nodes.
const ROOMY_FROM_H: f64 = 250.0;
const ROOMY_NODES_MAX: usize = 12;
const ROOMY_ARROW_H: f64 = 28.0;
const ARROW_H: f64 = 14.0;
/// From this height, the row of regions above the squares is higher.
const FOLDED_ROOMY_FROM_H: f64 = 170.0;
const FOLDED_ROW_H: f64 = 76.0;

/// Lays out the DaemonSet diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(set) = children(board, None, Kind::DaemonSet).next() else { return scene };
    let model = model!(set, DaemonSet);
    let area = Area::of(board, size);

    let card = header(set, &model).draw(&mut scene, board, area);
    let nodes = nodes(board);
    let is_roomy = area.bottom() - card.bottom() >= ROOMY_FROM_H && nodes.len() <= ROOMY_NODES_MAX;
    let arrow_h = if is_roomy { ROOMY_ARROW_H } else { ARROW_H };
    let body = area.below(card.bottom() + arrow_h).at_least(SMALL_H + MORE_H);

    let unsent_nodes = unsent(board, None, listing("Node", "", ""));
    let needs = Needs::of(&nodes);
    let areas = if unsent_nodes.hidden == 0 { place(nodes.len(), needs, body) } else { None };
    let Some(areas) = areas else {
        draw_folded(&mut scene, nodes.into_iter().flatten().collect(), needs, body, unsent_nodes);
        return area.finish(scene, board, body.bottom());
    };

    for (node, area) in nodes.iter().zip(areas) {
        let Some(node) = node else { continue };
        let pill = node.draw(&mut scene, area, needs);

        let is_first_row = area.y < body.y + 1.0;
        if is_first_row && node.model.exclusion.is_none() {
            let x = pill.center_x();
            scene.painter().arrow(&[(x, card.bottom()), (x, pill.y)], node.arrow_look());
        }
    }
    area.finish(scene, board, body.bottom())
}

fn header<'a>(set: &'a Rc<Item>, model: &DaemonSet) -> Header<'a> {
    let selector = match model.node_selector.as_str() {
        "" => Control::Chip {
            text: t!("daemonset-label-any-node").into(),
            fill: ChipFill::Empty,
            handle: set.handle(HandleKind::Selector),
        },
        selector => selector_chip(set, selector, FIELD_W_MAX),
    };
    Header {
        fields: vec![Field {
            label: t!("daemonset-label-selector"),
            control: selector,
            path: "spec.template.spec.nodeSelector",
        }],
        status: t!("workload-label-ready", ready = model.ready, all = model.eligible),
        status_path: "status.numberReady",
        ..Header::new(set, "DaemonSet")
    }
}

/// Returns the nodes by position. `None` is the position of a node that has been deleted.
fn nodes(board: &Board) -> Vec<Option<Node<'_>>> {
    let slots = slots(board, None, &[Kind::Node]).into_iter();
    let mut nodes: Vec<_> = slots.map(|slot| slot.map(|item| Node::of(board, item))).collect();

    // The outline of a lesson's goal belongs on a node without a daemon Pod, a worker if possible.
    let mut vacant: Vec<_> = nodes.iter_mut().flatten().filter(|node| node.pod.is_none()).collect();
    base::sort::by_key(&mut vacant, |node| node.model.is_control_plane);
    let outlines = of_kind(board, Kind::Pod).filter(|pod| is_outline(pod));
    for (node, outline) in vacant.into_iter().zip(outlines) {
        node.pod = Some(outline);
    }
    nodes
}

/// Returns the largest regions that fit.
fn place(count: usize, needs: Needs, body: Area) -> Option<Vec<Area>> {
    let named_w = needs.region_w().clamp(NAMED_W_MIN, NAMED_W_MAX);

    let specs = [
        TileSpec { least: (named_w, node::TALL_FROM_H), aspect: 0.8, gap: GAP, always: 0 },
        TileSpec { least: (named_w, node::MEDIUM_FROM_H), aspect: 2.0, gap: GAP, always: 0 },
        TileSpec { least: (124.0, node::LOW_FROM_H), aspect: 2.0, gap: SMALL_GAP, always: 0 },
        TileSpec { least: SMALL, aspect: 2.6, gap: SMALL_GAP, always: 0 },
    ];
    let mut allowed =
        specs.into_iter().filter(|spec| spec.least != SMALL || count <= SMALL_COUNT_MAX);
    allowed.find_map(|spec| spec.areas(count, body, (f64::MAX, f64::MAX)))
}

/// Draws a row of regions for the nodes that matter most, and the others as squares or as a count.
fn draw_folded(
    scene: &mut Scene,
    mut nodes: Vec<Node<'_>>,
    needs: Needs,
    body: Area,
    mut hidden: Overflow,
) {
    scene.folding = Folding::Dots;
    base::sort::by_key(&mut nodes, |node| {
        let is_tainted = matches!(node.model.exclusion, Some(Exclusion::Taint(_)));
        std::cmp::Reverse((node.item.is_subject, node.severity(), is_tainted))
    });

    let named = count_fitting(body.w, NAMED_W_MIN, SMALL_GAP).max(1);
    let (row, mut rest) =
        body.split_top(if body.h >= FOLDED_ROOMY_FROM_H { FOLDED_ROW_H } else { SMALL_H }, 8.0);
    for (node, area) in nodes.iter().zip(row.columns(&vec![1.0; named], SMALL_GAP)) {
        node.draw(scene, area, needs);
    }

    let others = &nodes[named.min(nodes.len())..];
    let capacity = |area: Area| {
        count_fitting(area.w, SQUARE_MIN, SQUARE_GAP)
            * count_fitting(area.h, SQUARE_MIN, SQUARE_GAP)
    };
    if hidden.hidden > 0 || others.len() > capacity(rest) {
        rest.h -= MORE_H;
    }
    let (squares, counted) = others.split_at(others.len().min(capacity(rest)));

    let holds_all = |size: &f64| {
        count_fitting(rest.w, *size, SQUARE_GAP) * count_fitting(rest.h, *size, SQUARE_GAP)
            >= squares.len()
    };
    let size = SQUARE_SIZES.into_iter().find(holds_all).unwrap_or(SQUARE_MIN);
    let columns = count_fitting(rest.w, size, SQUARE_GAP).max(1);
    let pitch_x = (rest.w + SQUARE_GAP) / columns as f64;
    let pitch_y = size + SQUARE_GAP;

    let first = Area { w: pitch_x - SQUARE_GAP, h: size, ..rest };
    for (position, node) in squares.iter().enumerate() {
        let column = (position % columns) as f64;
        let row = (position / columns) as f64;
        draw_square(scene, node, first.moved(column * pitch_x, row * pitch_y));
    }

    hidden.hidden += counted.len() as u32;
    hidden.failing += counted.iter().filter(|node| node.severity() > 0).count() as u32;
    more_row(scene, body, body.bottom() - MORE_H, &[("Nodes", hidden)]);
}

fn draw_square(scene: &mut Scene, node: &Node<'_>, area: Area) {
    let look = if severity(node.item) > 0 { Look::Failed } else { Look::Normal };
    scene.object(node.item, area, SQUARE_RADIUS, &mut |painter, area| {
        painter.rounded(area, SQUARE_RADIUS, &format!("shape-region {}", look.class()));
    });
    if let Some(pod) = node.pod {
        scene.pod_dot(pod, area.center(), (area.h * 0.5).max(DOT_SIZE));
    }
}
