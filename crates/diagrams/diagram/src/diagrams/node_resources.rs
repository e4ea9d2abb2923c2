//! Lays out the Node resources diagram: the node's card above its CPU, its memory and its Pods. A
//! pending Pod that doesn't fit is outside.

mod bars;

use std::rc::Rc;

use i18n::t;
use protocol::model::node_resources::NodeCapacity;
use protocol::{Item, Kind, StatusIcon};

use super::fitting::{Slots, slots};
use super::header::{Field, Header};
use super::node;
use super::pods::{PillDemand, Pills, PodGrid};
use crate::area::Area;
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::shapes::{Look, PillStyle};
use crate::style::{Ink, T13, TextStyle};
use crate::text::width_of;
use bars::{Bar, CAPTION_H, resources_of};

const PADDING: f64 = 10.0;
const GAP: f64 = 8.0;
/// The minimum and maximum height of a bar.
const BAR_H: (f64, f64) = (24.0, 64.0);
/// The minimum height of the node's region.
const REGION_H_MIN: f64 = 2.0 * (CAPTION_H + BAR_H.0 + GAP) + 2.0 * PADDING + 24.0;
const PENDING_H: f64 = 50.0;

/// Lays out the Node resources diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(node) = board.root(Kind::Node).map(|slot| &slot.item) else { return scene };
    let protocol::Model::NodeCapacity(capacity) = &node.model else { return scene };

    let area = Area::of(board, size);
    let card = header(node).draw(&mut scene, board, area);
    let body = area.below(card.bottom() + GAP);

    let pending = board.root(Kind::Pod).map(|slot| &slot.item);
    let (region, pending_area) = divide(body, pending.is_some());
    scene.painter().region(region, Look::Normal);

    let pods = slots(board, Some(&node.key), &[Kind::Pod]);
    let (bars, pods_area) = place_bars(capacity, region.padded(PADDING, PADDING), pods.len());
    for bar in &bars {
        bar.draw(scene.painter(), &pods);
        // A pending Pod's request needs the free space.
        if pending.is_none() {
            bar.draw_excess(scene.painter(), &pods);
        }
    }
    if !region.is_compact() {
        let first = bars[0].area;
        bars::draw_legend(
            scene.painter(),
            Area { y: first.y - CAPTION_H, h: 16.0, ..first }.moved(40.0, 0.0),
        );
    }
    draw_pods(&mut scene, pods, capacity, pods_area);

    let mut bottom = region.bottom();
    if let Some(pod) = pending {
        draw_shortage(&mut scene, pod, &bars, region, pending_area);
        scene.pod(pod, pending_area, PillStyle::default());
        bottom = bottom.max(pending_area.bottom());
    }
    area.finish(scene, board, bottom)
}

fn header(item: &Rc<Item>) -> Header<'_> {
    let status = node::problem(item).map_or(item.state.word.as_str(), |(problem, _)| problem);

    Header {
        fields: vec![Field {
            path: "spec.unschedulable",
            label: "",
            control: node::cordon_button(item),
        }],
        status: status.into(),
        look: node::look(item),
        ..Header::new(item, "Node")
    }
}

/// Returns the areas of the node's region and of the pending Pod's pill.
fn divide(body: Area, has_pending: bool) -> (Area, Area) {
    if !has_pending {
        return (body.at_least(REGION_H_MIN), Area::default());
    }

    if body.is_narrow() {
        let body = body.at_least(REGION_H_MIN + GAP + PENDING_H);
        let (below, above) = body.split_bottom(PENDING_H, GAP);
        return (above.split_right(32.0, 0.0).1, below.split_right(260.0, 0.0).0);
    }
    let (beside, region) =
        body.at_least(REGION_H_MIN).split_right((body.w * 0.27).min(210.0), 10.0);
    (region, beside.split_bottom(PENDING_H, 0.0).0)
}

/// Returns the two bars, and the area that is left for `count` Pods.
fn place_bars(capacity: &NodeCapacity, inner: Area, count: usize) -> ([Bar<'_>; 2], Area) {
    const PILL_PITCH: (f64, f64) = (150.0, 52.0);

    let columns = ((inner.w / PILL_PITCH.0) as usize).max(1);
    let pods_h = count.div_ceil(columns).max(1) as f64 * PILL_PITCH.1;
    let bar_h = ((inner.h - pods_h) / 2.0 - CAPTION_H - GAP).clamp(BAR_H.0, BAR_H.1);

    let mut rest = inner;
    let bars = [0, 1].map(|index| {
        let area;
        (area, rest) = rest.below(rest.y + CAPTION_H).split_top(bar_h, GAP);
        Bar { index, capacity: &capacity.resources[index], area }
    });
    (bars, rest)
}

/// Draws the Pods. Those that are ready show their requests instead of their status.
fn draw_pods(scene: &mut Scene, slots: Slots<'_>, capacity: &NodeCapacity, area: Area) {
    // Taller pills have larger icons, which leave no space for the requests.
    let pill_h_max = Some(46.0);
    let grid =
        PodGrid { slots, unsent: capacity.omitted.clone(), pill_h_max, ..PodGrid::default() };
    let whole = [Pills::WithStatus, Pills::NameOnly]
        .into_iter()
        .find_map(|pills| grid.place_whole(area, PillDemand::default(), pills));
    let placement = whole.unwrap_or_else(|| grid.place(area));

    let ready = placement.pills.iter().filter(|(pod, _)| pod.state.mark == StatusIcon::Ready);
    let details: Vec<(&str, String)> =
        ready.map(|(pod, _)| (pod.key.as_str(), requests_text(pod))).collect();
    placement.draw(scene, &|pod| {
        let detail = details.iter().find(|(key, _)| *key == pod.key);
        PillStyle { detail: detail.map(|(_, text)| text.as_str()), ..PillStyle::default() }
    });
}

/// Returns a Pod's requests: `0.5 CPU, 1 GiB`.
fn requests_text(pod: &Item) -> String {
    let demands = resources_of(pod).into_iter().flat_map(|pod| &pod.resources);
    let amounts: Vec<&str> =
        demands.filter(|it| it.request > 0).map(|it| it.text.as_str()).collect();
    if amounts.is_empty() {
        t!("node-resources-label-no-requests").into()
    } else {
        amounts.join(", ")
    }
}

/// Draws the pending Pod's request in the bar of the resource that is short, and an arrow from its pill.
fn draw_shortage(scene: &mut Scene, pod: &Rc<Item>, bars: &[Bar<'_>; 2], region: Area, pill: Area) {
    const STYLE: TextStyle = T13.bold().ink(Ink::Failed);

    let Some(resources) = resources_of(pod) else { return };
    let Some((index, shortfall)) = &resources.shortage else { return };
    let bar = &bars[usize::from(*index).min(1)];

    let painter = scene.painter();
    let (wall, right) = (region.right(), pill.right());
    let block = bar.draw_pending(painter, &resources.resources[bar.index], wall, right);
    let x = block.right() - 16.0;
    painter.arrow(&[(x, pill.center_y()), (x, block.bottom())], Look::Failed);

    let above = (wall + 8.0, block.y - CAPTION_H + 8.0);
    if !painter.label_if_fits(above, right - above.0, shortfall, STYLE) {
        let w = width_of(shortfall, STYLE);
        painter.label_if_fits(
            (pill.x - w - 8.0, pill.center_y()),
            pill.x - region.x - 8.0,
            shortfall,
            STYLE,
        );
    }
}
