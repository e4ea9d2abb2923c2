//! The map's largest level, which draws a small application as an [`Overview`].

use protocol::model::application::{MapItem, WireKind};
use protocol::{Kind, Model};

use crate::area::Area;
use crate::board::Board;
use crate::diagrams::area::{children, stand_in_for_hidden};
use crate::diagrams::header::Header;
use crate::diagrams::overview::{Overview, Plan};
use crate::scale::fill;
use crate::scene::{Folding, Scene, Size};

/// The most namespaces, all but one of which fold to a row.
const NAMESPACES_MAX: usize = 3;
/// A phone scrolls, so the picture may be this much higher than its pane.
const SCROLL_STEPS: [f64; 4] = [0.0, 120.0, 240.0, 400.0];

/// Returns the scale at which the largest level fills a pane, if the application is small enough.
pub fn detailed_scale(board: &Board, pane: Size) -> Option<f64> {
    let (scene, scale) = fill(board, pane, 1.0, &|size| {
        let mut scene = Scene::default();
        if draw_cards(&mut scene, board, size).is_none() {
            // `fill` compares scenes, so "doesn't fit" is an empty scene with the worst folding,
            // which makes it try a smaller scale.
            scene.folding = Folding::Counts;
        }
        scene
    });

    // `draw_cards` gives the scene a height only if the application fits.
    let fits = scene.h > 0.0;
    fits.then_some(scale)
}

/// Draws the map at its largest level. Returns `None` if the application doesn't fit.
pub fn draw(board: &Board, size: Size, selected: Option<&str>) -> Option<Scene> {
    let mut scene = Scene::default();
    let (overview, plan) = draw_cards(&mut scene, board, size)?;
    overview.draw_wires(&mut scene, &plan, selected);

    // A card for which its namespace's row has no space is represented by that row.
    for item in board.items().filter(|item| item.parent.is_none()) {
        if scene.figure(&item.key).is_none() {
            scene.stand_in(&item.key, &format!("namespace/{}", item.namespace));
        }
    }
    stand_in_for_hidden(&mut scene, board);
    Some(scene)
}

/// Draws everything but the wires. If the application doesn't fit, returns `None` and leaves the
/// scene unchanged.
fn draw_cards<'a>(
    scene: &mut Scene,
    board: &'a Board,
    size: Size,
) -> Option<(Overview<'a>, Plan<'a>)> {
    let namespaces = || children(board, None, Kind::Namespace);
    let (namespace, workloads, wires) = namespaces().find_map(|item| match &item.model {
        Model::Application(MapItem::Namespace { workloads, wires, .. }) => {
            Some((item, *workloads, wires.as_ref()?))
        }
        _ => None,
    })?;
    if namespaces().count() > NAMESPACES_MAX {
        return None;
    }

    let overview = Overview::of(board, namespace, wires)?;
    // The filter stays in the toolbar at every level.
    let header = Header { offers_choices: false, ..Header::new(namespace, "Namespace") };
    let area = Area::inside_margins(size);

    let has_calls =
        wires.iter().any(|wire| matches!(wire.kind, WireKind::Request | WireKind::Backend));
    let note = super::note(workloads as usize, has_calls, area.w);
    let note_h = super::NOTE_LINE * note.len() as f64;

    let (area, plan) = plan_with_scrolling(&overview, &header, area, note_h)?;
    overview.draw_cards(scene, &plan, header);
    super::draw_note(scene, (area.x, area.bottom()), note);

    scene.w = size.w;
    scene.h = area.bottom() + note_h + super::MARGIN_Y;
    Some((overview, plan))
}

/// Positions the cards above a note that is `note_h` high, and returns their area with the plan. If
/// they don't fit in a narrow pane, tries again at each greater height of [`SCROLL_STEPS`].
fn plan_with_scrolling<'a>(
    overview: &Overview<'a>,
    header: &Header<'_>,
    area: Area,
    note_h: f64,
) -> Option<(Area, Plan<'a>)> {
    let steps = if area.is_narrow() { &SCROLL_STEPS[..] } else { &SCROLL_STEPS[..1] };
    for step in steps {
        let cards_area = Area { h: area.h + step - note_h, ..area };
        if let Some(plan) = overview.plan(cards_area, header) {
            return Some((cards_area, plan));
        }
    }
    None
}
