//! Lays out the Namespace diagram: the namespace and its quota around its objects, above the other
//! namespaces. The objects are an [`Overview`] if that fits, and otherwise a grid.

mod grid;

use std::rc::Rc;

use i18n::t;
use protocol::model::namespace::NamespaceContents;
use protocol::{HandleKind, Item, Kind, Model, Overflow, Step};

use super::area::children;
use super::header::{Field, Header};
use super::overview::Overview;
use crate::area::Area;
use crate::board::Board;
use crate::scene::{Folding, Scene, Size};
use crate::shapes::Control;

/// The width from which the header has space for the knob of Delete.
const KNOB_FROM_W: f64 = 680.0;

/// Lays out the Namespace diagram.
pub fn layout(board: &Board, size: Size) -> Scene {
    let mut scene = Scene::default();
    let area = Area::of(board, size);
    let found = children(board, None, Kind::Namespace).find_map(|item| match &item.model {
        Model::NamespaceContents(contents) => Some((item, contents)),
        _ => None,
    });
    let Some((namespace, contents)) = found else { return scene };

    // Between a phone and a wide pane, Delete has only its knob. Beside a lesson's editor, it has no space.
    let has_label = area.is_narrow() || area.is_wide();
    let handle = if has_label || area.w >= KNOB_FROM_W { namespace.delete_handle() } else { None };
    let label = if has_label { t!("namespace-label-delete") } else { "" };
    let header = header(namespace, contents, Control::Button { label, handle: handle.as_ref() });

    let overview = contents.wires.as_ref().and_then(|wires| Overview::of(board, namespace, wires));
    if let Some(mut overview) = overview {
        overview.unsent = unsent(contents);
        if let Some(plan) = overview.plan(area, &header) {
            overview.draw_cards(&mut scene, &plan, header);
            overview.draw_wires(&mut scene, &plan, None);
            return area.finish(scene, board, area.bottom());
        }
        // The overview may fit at a smaller scale.
        scene.folding = Folding::Counts;
    }

    let bottom = grid::draw(&mut scene, board, contents, header, area);
    area.finish(scene, board, bottom)
}

/// Returns the counts of the objects in the namespace that the worker didn't send.
fn unsent(contents: &NamespaceContents) -> Vec<Overflow> {
    contents.omitted.iter().filter(|count| count.listing.kind != "Namespace").cloned().collect()
}

fn header<'a>(
    namespace: &'a Rc<Item>,
    contents: &NamespaceContents,
    delete: Control<'a>,
) -> Header<'a> {
    let quota = match contents.pod_quota {
        Some(hard) => Field {
            path: "",
            label: t!("namespace-label-quota"),
            control: Control::stepper(namespace, HandleKind::PodQuota, hard.to_string()),
        },
        None => {
            let handle = namespace.handle(HandleKind::PodQuota(Step::Up));
            let label = t!("namespace-label-add-quota");
            Field { label: "", control: Control::Button { label, handle }, path: "" }
        }
    };

    let mut header = Header::new(namespace, "Namespace");
    header.fields = vec![quota, Field { label: "", control: delete, path: "" }];
    header.status = t!("namespace-label-pods", count = contents.pods);
    if let Some(usage) = &contents.usage {
        header.status.clone_from(&usage.text);
        header.note.clone_from(&contents.next_usage);
    }
    header
}
