//! Lays out a diagram whose object doesn't exist: a dashed outline with its name, above the orphans
//! that it left behind.

use std::cmp::Reverse;
use std::rc::Rc;

use i18n::t;
use protocol::{Item, Kind, Model};

use super::MARGIN;
use super::area::children;
use super::overflow::{MORE_H, count_of, hide, more_rows, unsent};
use super::pods::PodGrid;
use crate::area::{Area, count_fitting};
use crate::board::Board;
use crate::marks::glyph_of;
use crate::scene::{Scene, Size};
use crate::shapes::{Heading, Look, REGION_RADIUS};
use crate::style::{T13, T14, T15};
use crate::text::fit;

const WIDTH_MAX: f64 = 360.0;
/// The height of the placeholder, and the baselines of its two lines.
const HEIGHT: f64 = 72.0;
const NAME_BASELINE: f64 = 32.0;
const STATUS_BASELINE: f64 = 52.0;
const RADIUS: f64 = 8.0;
const GAP: f64 = 12.0;
/// The minimum size of a region with Pods, and the height of its title.
const REGION_W_MIN: f64 = 260.0;
const REGION_H_MIN: f64 = 92.0;
const TITLE_H: f64 = 50.0;
const TITLE_PADDING_Y: f64 = 5.0;

/// Returns the placeholder of the diagram's object, or `None` if the object exists.
pub fn object(board: &Board) -> Option<&Rc<Item>> {
    board.item(board.focus.as_ref()?).filter(|item| item.model == Model::Absent)
}

/// Lays out the placeholder and the orphans.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let Some(item) = object(board) else { return scene };
    let area = Area::below_caption(board, size);
    let has_orphans = board.items().any(|other| other.parent.as_ref() == Some(&item.key));

    let width = WIDTH_MAX.min(size.w - 2.0 * MARGIN);
    let left = (size.w - width) / 2.0;
    let top = if has_orphans { area.y } else { area.centered(area.w, HEIGHT).y };
    scene.item(item, [left, top, width, HEIGHT, RADIUS], "absent", |painter| {
        painter.rect(0.0, 0.0, width, HEIGHT, RADIUS, "outline-absent");
        let name = fit(&item.label, width - MARGIN, T15.bold());
        painter.text(width / 2.0, NAME_BASELINE, name, T15.bold().centered());
        painter.text(
            width / 2.0,
            STATUS_BASELINE,
            item.state.word.as_str(),
            T13.quiet().centered(),
        );
    });
    scene.h = top + HEIGHT;

    if has_orphans {
        let body = area.below(scene.h + GAP).at_least(REGION_H_MIN + MORE_H);
        scene.h = draw_orphans(&mut scene, board, item, body) + GAP;
    }
    scene
}

/// Draws the orphaned ReplicaSets or Jobs with their Pods, or else the orphaned Pods. Returns the
/// bottom y.
fn draw_orphans(scene: &mut Scene, board: &Board, absent: &Rc<Item>, area: Area) -> f64 {
    let of_kind = |kind| children(board, Some(&absent.key), kind);
    let pods = |owner: &Item| Vec::from_iter(children(board, Some(&owner.key), Kind::Pod));
    let mut owners: Vec<_> = of_kind(Kind::ReplicaSet).chain(of_kind(Kind::Job)).collect();
    let Some(first) = owners.first() else {
        scene.painter().region(area, Look::Normal);
        let at = (area.x + GAP, area.y + TITLE_H / 2.0);
        scene.painter().label(at, area.w - 2.0 * GAP, t!("drawing-orphaned"), T14.bold());
        draw_pods(scene, board, absent, area);
        return area.bottom();
    };
    let kind = if first.kind == Kind::Job { "Job" } else { "ReplicaSet" };

    // The owners with the most Pods get the regions. The others are counted, with their Pods.
    base::sort::by_key(&mut owners, |owner| Reverse((owner.is_subject, pods(owner).len())));
    let shown = count_fitting(area.w, REGION_W_MIN, GAP).clamp(1, owners.len());
    let mut hidden = Vec::new();
    for owner in owners.split_off(shown) {
        hide(count_of(&mut hidden, kind, &owner.namespace), owner);

        let count = count_of(&mut hidden, "Pod", &owner.namespace);
        let unsent = unsent(board, Some(&owner.key), count.listing.clone());
        count.hidden += unsent.hidden;
        count.failing += unsent.failing;
        for pod in pods(owner) {
            hide(count, pod);
        }
    }

    let regions = Area { h: area.h - if hidden.is_empty() { 0.0 } else { MORE_H }, ..area };
    let caption = format!("{kind} · {}", t!("drawing-orphaned"));
    for (owner, region) in owners.into_iter().zip(regions.columns(&vec![1.0; shown], GAP)) {
        scene.object(owner, region, REGION_RADIUS, &mut |painter, region| {
            let heading =
                Heading { glyph: glyph_of(owner.kind), caption: &caption, name: &owner.label };
            painter.region(region, Look::Normal);
            painter.heading(Area { h: TITLE_H, ..region }.padded(GAP, TITLE_PADDING_Y), heading);
        });
        draw_pods(scene, board, owner, region);
    }
    more_rows(scene, hidden, [area.x, area.right()], regions.bottom())
}

fn draw_pods(scene: &mut Scene, board: &Board, owner: &Item, region: Area) {
    let space = region.padded(GAP, GAP).below(region.y + TITLE_H);
    PodGrid::of_children(board, owner, "").draw(scene, space);
}
