//! The edges that the user drags to resize the panes.

use i18n::t;
use web_sys::Element;
use yew::prelude::*;

use crate::page::{Action, Arrangement, Bus, Column, Divider, LayoutAction, Page, Sizes, Tab};
use crate::platform::dom::found;

/// The range of sizes in pixels. The style sheet also reserves space for the neighboring pane.
const SIZE_MIN: f64 = 36.0;
const SIZE_MAX: f64 = 4_000.0;
/// The size change per arrow key press, in pixels: three lines of text.
const STEP: f64 = 54.0;

/// Renders a divider for each edge between two panes that are on screen.
pub fn dividers(page: &Page, bus: &Bus) -> Html {
    let expanded = page.expanded();
    let mut dividers = Vec::new();

    match page.arrangement() {
        Arrangement::Columns => {
            if expanded.is_none() {
                dividers.push(Divider::Columns);
            }
            if page.shows(Tab::Terminal) && page.front_tab() != Tab::Terminal {
                dividers.push(Divider::Terminal);
            }
        }
        Arrangement::Lesson => {
            dividers.push(Divider::LessonText);
            if page.is_writing() && expanded != Some(Column::Diagram) {
                dividers.push(Divider::LessonEditor);
            }
            if expanded.is_none() && page.tutorial_scene().is_none() {
                dividers.push(Divider::LessonTerminal);
            }
        }
        Arrangement::Exam => dividers.push(Divider::Task),
        Arrangement::Phone | Arrangement::Covered | Arrangement::Present => {}
    }
    dividers.into_iter().map(|divider| handle(divider, bus)).collect()
}

/// Renders a handle that resizes a pane by dragging or with the arrow keys. A double click restores
/// the default size.
fn handle(divider: Divider, bus: &Bus) -> Html {
    let resize = bus.act.reform(move |size: Option<f64>| {
        let size = size.map(|size| size.clamp(SIZE_MIN, SIZE_MAX).round() as u16);
        Sizes::save(divider, size);
        Action::Layout(LayoutAction::Resize(divider, size))
    });

    let onpointerdown = Callback::from(|event: PointerEvent| {
        // Capture the pointer, so that the drag continues outside the handle.
        let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    });
    let onpointermove = {
        let resize = resize.clone();
        Callback::from(move |event: PointerEvent| {
            if event.target_unchecked_into::<Element>().has_pointer_capture(event.pointer_id()) {
                resize.emit(size_at(divider, event.client_x().into(), event.client_y().into()));
            }
        })
    };

    let onkeydown = {
        let resize = resize.clone();
        Callback::from(move |event: KeyboardEvent| {
            let (dx, dy) = match &*event.key() {
                "ArrowUp" => (0.0, -STEP),
                "ArrowDown" => (0.0, STEP),
                "ArrowLeft" => (-STEP, 0.0),
                "ArrowRight" => (STEP, 0.0),
                _ => return,
            };
            event.prevent_default();
            let handle = event.target_unchecked_into::<Element>().get_bounding_client_rect();
            resize.emit(size_at(divider, handle.left() + dx, handle.top() + dy));
        })
    };

    let label = match divider {
        Divider::Columns => t!("web-workspace-resize-columns"),
        Divider::Terminal | Divider::LessonTerminal => t!("web-workspace-resize-terminal"),
        Divider::LessonText => t!("web-workspace-resize-text"),
        Divider::LessonEditor => t!("web-workspace-resize-editor"),
        Divider::Task => t!("web-workspace-resize-task"),
    };

    html! {
        <button key={divider.name()} type="button" class="divider" data-size={divider.name()} aria-label={label}
            title={t!("web-workspace-resize-hint")} {onpointerdown} {onpointermove} {onkeydown}
            ondblclick={resize.reform(|_| None)} />
    }
}

/// Returns the size that a pane has when its divider is at a point of the viewport.
fn size_at(divider: Divider, x: f64, y: f64) -> Option<f64> {
    let bounds = |selector| found(selector).map(|element| element.get_bounding_client_rect());
    Some(match divider {
        Divider::Columns | Divider::LessonText => x,
        Divider::LessonEditor => x - bounds("#dock-editor")?.left(),
        Divider::Terminal | Divider::LessonTerminal => bounds(".desk")?.bottom() - y,
        Divider::Task => y - bounds(".desk")?.top(),
    })
}
