//! Tracks the field that the user points at, in the pane, the diagram or the editor.
//!
//! The focus, a tap and the editor's cursor hold a field. A hovering pointer overrides it until it leaves.

use std::rc::Rc;

use diagram::Area;
use protocol::{Field, Manifest};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::highlights::{FieldShape, Origin};
use crate::platform::dom::found;
use crate::platform::js::property;
use crate::platform::window_events::{use_window_capture, use_window_event};

/// The editor reports its own lines, through the events of `web/editor/fields.js`.
const EDITOR: &str = ".rich";

#[derive(Clone, PartialEq)]
enum PointerTarget {
    Line(Field),
    Shape(FieldShape),
    /// The index of a line, whose field changes during typing.
    EditorLine(usize),
}

/// Returns the field that the user points at.
#[hook]
pub fn use_pointing(
    manifest: &Manifest,
    shapes: &Rc<Vec<FieldShape>>,
    selected: Option<&FieldShape>,
) -> Option<(Origin, Field)> {
    let hovered = use_state_eq(|| None::<PointerTarget>);
    let held = use_state_eq(|| None::<PointerTarget>);
    let hold = {
        let hovered = hovered.setter();
        let held = held.setter();
        Callback::from(move |target: Option<PointerTarget>| {
            hovered.set(None);
            held.set(target);
        })
    };

    // The listeners outlast this render.
    let latest_shapes = use_mut_ref(|| shapes.clone());
    latest_shapes.replace(shapes.clone());
    let is_tap = use_mut_ref(|| false);

    {
        let latest_shapes = latest_shapes.clone();
        let hovered = hovered.setter();
        use_window_capture("pointermove", move |event| {
            if !is_touch(&event) && closest(&event, EDITOR).is_none() {
                let target = target_of(&event, &latest_shapes.borrow());
                hovered.set(target);
            }
        });
    }

    {
        let latest_shapes = latest_shapes.clone();
        let hold = hold.clone();
        use_window_capture("focusin", move |event| {
            // A handle's text field keeps the highlights of its handle, and so does a line's note.
            if closest(&event, ".rich, .handle-preview, .field-note").is_none() {
                let target = target_of(&event, &latest_shapes.borrow());
                hold.emit(target);
            }
        });
    }

    {
        let is_tap = is_tap.clone();
        use_window_capture("pointerdown", move |event| *is_tap.borrow_mut() = is_touch(&event));
    }

    {
        let held = held.setter();
        let hold = hold.clone();
        use_window_capture("click", move |event| {
            if closest(&event, ".rich, .handles, .field-note").is_some() {
                return;
            }
            let target = target_of(&event, &latest_shapes.borrow());
            match &target {
                Some(PointerTarget::Shape(shape)) if shape.is_whole() || !is_tap.take() => {
                    return held.set(None);
                }
                // A finger can't hover, and selecting the shape's object would replace the manifest.
                Some(PointerTarget::Shape(_)) => event.stop_propagation(),
                _ => {}
            }
            hold.emit(target);
        });
    }

    {
        let hold = hold.clone();
        use_window_capture("keydown", move |event| {
            if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape") {
                hold.emit(None);
            }
        });
    }

    {
        let hovered = hovered.setter();
        let hold = hold.clone();
        use_window_event("orrery-editor-hover", move |event| hovered.set(editor_line(&event)));
        use_window_event("orrery-editor-cursor", move |event| hold.emit(editor_line(&event)));
    }

    // The arrow keys can select a part of an object, such as a label or a container.
    let part = selected.filter(|shape| !shape.is_whole()).cloned();
    use_effect_with(part.as_ref().map(|shape| shape.field.clone()), move |_| {
        hold.emit(part.map(PointerTarget::Shape))
    });

    match hovered.as_ref().or(held.as_ref())? {
        PointerTarget::Line(field) => Some((Origin::Pane, field.clone())),
        PointerTarget::Shape(shape) => Some((Origin::Diagram, shape.field.clone())),
        PointerTarget::EditorLine(index) => {
            Some((Origin::Editor, manifest.editor_fields.get(*index)?.clone()?))
        }
    }
}

/// Returns the line of an event, or the smallest shape under its pointer or its handle.
fn target_of(event: &Event, shapes: &[FieldShape]) -> Option<PointerTarget> {
    if let Some(line) = closest(event, "button.manifest-line") {
        let object = closest(event, "[data-object]")?.get_attribute("data-object")?;
        return Some(PointerTarget::Line(Field { object, path: line.get_attribute("data-path")? }));
    }
    if closest(event, ".canvas").is_none()
        || closest(event, ".handle-preview, .handle-backdrop").is_some()
    {
        return None;
    }

    let (x, y) = match event.dyn_ref::<MouseEvent>() {
        Some(event) => (f64::from(event.client_x()), f64::from(event.client_y())),
        None => {
            let handle = closest(event, ".handle")?.get_bounding_client_rect();
            (handle.x() + handle.width() / 2.0, handle.y() + handle.height() / 2.0)
        }
    };
    let origin = found(".field-rings")?.get_bounding_client_rect();
    let (x, y) = (x - origin.x(), y - origin.y());

    let is_under =
        |area: Area| (area.x..area.right()).contains(&x) && (area.y..area.bottom()).contains(&y);
    let under = shapes.iter().filter(|shape| is_under(shape.area));
    let smallest = under.min_by_key(|shape| (shape.area.w * shape.area.h) as u64);
    smallest.cloned().map(PointerTarget::Shape)
}

fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target_dyn_into::<Element>()?.closest(selector).ok()?
}

fn is_touch(event: &Event) -> bool {
    event.dyn_ref::<PointerEvent>().is_some_and(|event| event.pointer_type() == "touch")
}

fn editor_line(event: &Event) -> Option<PointerTarget> {
    let index = property(event, "detail").as_f64()?;
    Some(PointerTarget::EditorLine(index as usize))
}
