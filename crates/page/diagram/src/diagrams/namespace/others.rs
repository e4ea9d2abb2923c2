//! What is outside the namespace: the other namespaces, and the cluster-scoped objects.

use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, Model, Overflow};

use super::cards::{self, WORKLOAD_H_MIN, WORKLOAD_KINDS};
use super::title::Title;
use super::{GAP, Objects, PADDING, TILE_H, count_hidden};
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::diagrams::area::{children, model};
use crate::diagrams::fitting::{Slots, cut};
use crate::diagrams::overflow::{count_of, hide};
use crate::diagrams::severity;
use crate::marks::glyph_of;
use crate::scene::Scene;
use crate::shapes::{Look, REGION_RADIUS};
use crate::style::T12;

const BUTTON_H: f64 = 24.0;
/// The width of the button beside the namespaces, when those are in a row.
const BUTTON_W: f64 = 72.0;
const TITLE_H: f64 = 22.0;
const COUNT_H: f64 = 19.0;
/// The height of the namespaces when they are in a row.
const ROW_H: f64 = 52.0;
/// The minimum height of a namespace that shows a workload.
const OPEN_H_MIN: f64 = TILE_H + 2.0 + WORKLOAD_H_MIN + PADDING;
/// From this height of the column, it counts the cluster-scoped objects. A namespace that shows a
/// workload adds its height to that.
const COUNTS_FROM_H: f64 = 250.0;

/// The cluster-scoped objects that extend the API, such as CRDs.
pub struct ClusterScoped<'a> {
    shown: Vec<&'a Rc<Item>>,
    /// The counts of those for which there is no space.
    pub hidden: Vec<Overflow>,
    /// Whether the other namespaces are below the region instead of beside it.
    is_stacked: bool,
}

impl<'a> ClusterScoped<'a> {
    /// Chooses the objects that fit in half of the area beside the region, or one below it.
    pub fn fitting(board: &'a Board, area: Area, is_stacked: bool) -> ClusterScoped<'a> {
        let mut all: Slots<'a> = children(board, None, Kind::Object).map(Some).collect();
        let most = if is_stacked { 1 } else { count_fitting(area.h * 0.55, TILE_H, GAP).max(1) };

        let mut hidden = Vec::new();
        for item in cut(&mut all, most, &severity) {
            count_hidden(&mut hidden, item);
        }
        ClusterScoped { shown: all.into_iter().flatten().collect(), hidden, is_stacked }
    }
}

fn has_cluster_scoped(board: &Board) -> bool {
    board.root(Kind::Object).is_some()
}

/// Returns whether another namespace is shown open, because it uses the same names.
pub fn has_reused_names(board: &Board) -> bool {
    let mut namespaces = children(board, None, Kind::Namespace);
    namespaces.any(|namespace| model!(namespace, Tile).is_name_reused)
}

/// Returns the width of the column beside the region.
pub fn width(board: &Board, diagram_w: f64) -> f64 {
    let roomy_w = (diagram_w * 0.21).min(260.0);
    match () {
        () if has_cluster_scoped(board) => roomy_w.max(200.0),
        () if has_reused_names(board) => roomy_w.max(144.0),
        () => (diagram_w * 0.15).max(154.0),
    }
}

/// Returns the height of the rows below the region.
pub fn stacked_height(board: &Board) -> f64 {
    ROW_H + if has_cluster_scoped(board) { TITLE_H + TILE_H + 2.0 } else { 0.0 }
}

/// Draws the other namespaces above the cluster-scoped objects.
pub fn draw(
    scene: &mut Scene,
    board: &Board,
    area: Area,
    objects: &Objects<'_>,
    cluster_scoped: &ClusterScoped<'_>,
) {
    let Objects { contents, is_paired, .. } = *objects;
    let is_open = has_reused_names(board);
    let has_counts = cluster_scoped.shown.is_empty()
        && area.h >= COUNTS_FROM_H + if is_open { OPEN_H_MIN } else { 0.0 };
    let counts = if has_counts { contents.cluster_scoped.as_slice() } else { &[] };
    let mut area = draw_cluster_scoped(scene, area, &cluster_scoped.shown, counts);

    let all = children(board, None, Kind::Namespace);
    let mut others: Vec<&Rc<Item>> = all.filter(|it| matches!(it.model, Model::Tile(_))).collect();
    base::sort::by_key(&mut others, |other| std::cmp::Reverse(other.rank));
    let mut hidden = count_of(&mut contents.omitted.clone(), "Namespace", "").clone();

    let open_h = if area.h >= 300.0 { area.h * 0.7 } else { area.h - BUTTON_H - GAP };
    if is_open && !cluster_scoped.is_stacked && open_h >= OPEN_H_MIN {
        let open;
        (open, area) = area.split_top(open_h, GAP);
        draw_namespace(scene, board, others.remove(0), open, is_paired);
    }

    let count = others.len();
    let fitting = |h: f64| count_fitting(h, TILE_H, GAP);
    let (most, (button, list)) = match cluster_scoped.is_stacked {
        true => (1, area.split_right(BUTTON_W, GAP)),
        false if hidden.hidden == 0 && fitting(area.h) >= count => (count, (area, area)),
        false => (fitting(area.h - BUTTON_H - GAP), area.split_bottom(BUTTON_H, GAP)),
    };
    let mut others: Slots<'_> = others.into_iter().map(Some).collect();
    let priority = |other: &Item| 8 * severity(other) + other.rank.clamp(0, 7) as u8;
    for other in cut(&mut others, most, &priority) {
        hide(&mut hidden, other);
    }

    for (other, row) in others.iter().flatten().zip(list.rows(&vec![1.0; others.len()], GAP)) {
        draw_namespace(scene, board, other, row, false);
    }

    // The count of other namespaces is no reason to draw this one smaller.
    let folding = scene.folding;
    let button = button.centered(button.w, BUTTON_H);
    scene.more([button.x, button.y, button.w, button.h], hidden);
    scene.folding = folding;
}

/// Draws a namespace as a region, with its example of a reused name if there is space.
fn draw_namespace(
    scene: &mut Scene,
    board: &Board,
    namespace: &Rc<Item>,
    area: Area,
    is_paired: bool,
) {
    let child = |kind: &Kind| children(board, Some(&namespace.key), *kind).next();
    let (workload, service) = (WORKLOAD_KINDS.iter().find_map(child), child(&Kind::Service));
    let reused = [service, workload].into_iter().flatten().find(|item| match &item.model {
        Model::Tile(tile) => tile.is_name_reused,
        _ => true,
    });

    let inner = area.inset(PADDING);
    let is_tall = area.h >= OPEN_H_MIN;
    let is_wide = area.w >= 250.0 && reused.is_some_and(|item| item.kind == Kind::Service);
    let (title, rest) = match (is_tall && reused.is_some(), is_wide) {
        (true, _) => inner.split_top(TILE_H + if area.h >= 190.0 { 2.0 * GAP } else { 2.0 }, 0.0),
        (false, true) => inner.split_left(inner.w * 0.45, 0.0),
        (false, false) => (inner, inner),
    };

    let look = Look::of_problem(namespace.state.mark);
    let detail = model!(namespace, Tile).detail;
    let captions = [if severity(namespace) > 0 { namespace.state.word.as_str() } else { &detail }];
    let name = Title { name: &namespace.label, captions: &captions, look, is_large: is_paired };
    scene.object(namespace, area, REGION_RADIUS, &mut |painter, local| {
        painter.region(local, look);
        name.draw(painter, title.moved(-area.x, -area.y).centered(title.w, TILE_H));
    });

    match (workload, reused) {
        (Some(workload), _) if is_tall => {
            let cell = Area { h: rest.h - PADDING, ..rest };
            cards::draw_workload(scene, board, workload, cell, service.is_some());
        }
        (_, Some(service)) if is_tall || is_wide => {
            cards::draw_tile(scene, service, rest.centered(rest.w, TILE_H));
        }
        _ => {}
    }
}

/// Draws cluster-scoped objects, or else their counts, at the bottom of an area. Returns the space
/// above them.
fn draw_cluster_scoped(
    scene: &mut Scene,
    area: Area,
    objects: &[&Rc<Item>],
    counts: &[(Kind, String)],
) -> Area {
    let h = match objects.len() {
        0 if counts.is_empty() => return area,
        0 => counts.len() as f64 * COUNT_H,
        count => count as f64 * (TILE_H + GAP) - GAP,
    };

    let (section, above) = area.split_bottom(TITLE_H + h, 2.0);
    let (title, list) = section.split_top(TITLE_H, 0.0);
    let at = (title.x + 4.0, title.center_y());
    scene.painter().label(at, title.w, t!("namespace-label-cluster-scoped"), T12.bold().quiet());

    for (object, row) in objects.iter().zip(list.rows(&vec![1.0; objects.len()], GAP)) {
        cards::draw_tile(scene, object, row);
    }
    for ((kind, count), row) in counts.iter().zip(list.rows(&vec![1.0; counts.len()], 0.0)) {
        scene.painter().icon((row.x + 12.0, row.center_y()), 15.0, glyph_of(*kind));
        scene.painter().label((row.x + 26.0, row.center_y()), row.w - 26.0, count, T12);
    }
    above
}
