//! The caption that names the namespace of a diagram's objects, unless that is `default`.

use protocol::model::inside::kubelet::Part;
use protocol::{Item, Kind, Model, View};

use super::TOP;
use super::inside::STRIP_BOTTOM;
use crate::area::Area;
use crate::board::Board;
use crate::scene::{Scene, Size};
use crate::style::T12;
use crate::text::width_of;

/// The height that the caption takes from a layout.
const CAPTION_H: f64 = 14.0;
const ICON: f64 = 13.0;
const GAP: f64 = 5.0;
/// The distance of the caption's middle from a component's strip, and from the summary line.
const BELOW_STRIP_Y: f64 = 12.0;
const BELOW_SUMMARY_Y: f64 = 13.0;

/// Returns the namespace that a diagram's caption has to name. A diagram of the whole cluster has
/// none.
pub fn namespace_of(view: View, board: &Board) -> Option<&str> {
    let namespace = match (view, board.focus.as_deref()) {
        // These have the namespace as their title.
        (View::Application | View::Namespace | View::NetworkPolicies, _) => return None,
        _ if view.is_inside() => &decided_object(board)?.namespace,
        (_, focus) => match focus?.split_once('/')? {
            ("namespace", name) => name,
            (_, path) => path.split_once('/')?.0,
        },
    };
    (namespace != "default").then_some(namespace)
}

/// Returns the object that a component's decision is about: its Service, its Pod, or else any
/// other.
fn decided_object(board: &Board) -> Option<&Item> {
    let rank = |item: &&Item| match (&item.model, item.kind) {
        _ if item.parent.is_some() => 3,
        // The kubelet probes a second Pod beside the one that it starts.
        (Model::Kubelet(part), _) if matches!(&**part, Part::Pod(pod) if !pod.is_first) => 2,
        (_, Kind::Service) => 0,
        _ => 1,
    };
    let items = board.items().map(|item| &**item);
    items.filter(|item| !item.namespace.is_empty()).min_by_key(rank)
}

/// Returns the height that a board's layout has to leave free for the caption.
pub fn height(board: &Board) -> f64 {
    if board.namespace.is_some() { CAPTION_H } else { 0.0 }
}

/// Draws the caption above a diagram, or below the strip of a component's.
pub fn draw(scene: &mut Scene, view: View, board: &Board, size: Size) {
    let Some(namespace) = &board.namespace else { return };
    let y = if view.is_inside() { STRIP_BOTTOM + BELOW_STRIP_Y } else { TOP + BELOW_SUMMARY_Y };
    let (icon, text) = Area::inside_margins(size).split_left(ICON, GAP);
    let (kind, name) = text.split_left(width_of("Namespace", T12), GAP);

    let painter = scene.painter();
    painter.icon((icon.center_x(), y), ICON, "k-namespace");
    painter.label((kind.x, y), kind.w, "Namespace", T12.quiet());
    painter.name((name.x, y), name.w, namespace, T12.bold());
}
