//! Finds, clicks and measures elements of the document.

use diagram::Size;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Document, Element, HtmlElement, ResizeObserver};
use yew::prelude::*;

/// Returns the page's document.
pub fn document() -> Option<Document> {
    web_sys::window()?.document()
}

/// Returns the first element that matches `selector`.
pub fn found(selector: &str) -> Option<HtmlElement> {
    document()?.query_selector(selector).ok()??.dyn_into().ok()
}

/// Clicks the first element that matches `selector`.
pub fn press(selector: &str) {
    if let Some(element) = found(selector) {
        element.click();
    }
}

/// Tracks an element's size, and keeps the last one while the element is gone. Change `is_replaced`
/// when `frame` starts or stops referring to an element.
#[hook]
pub fn use_size(frame: NodeRef, is_replaced: bool) -> UseStateHandle<Size> {
    let size = use_state(|| Size { w: 900.0, h: 440.0 });
    {
        let size = size.setter();
        use_effect_with((frame, is_replaced), move |(frame, _)| {
            let element = frame.cast::<Element>();
            let measured = element.clone();
            let measure = Closure::<dyn FnMut()>::new(move || {
                if let Some(element) = &measured {
                    let (w, h) = (element.client_width(), element.client_height());
                    size.set(Size { w: f64::from(w), h: f64::from(h) });
                }
            });
            let observer = ResizeObserver::new(measure.as_ref().unchecked_ref()).ok();
            if let (Some(observer), Some(element)) = (&observer, &element) {
                observer.observe(element);
            }
            move || {
                if let Some(observer) = observer {
                    observer.disconnect();
                }
                drop(measure);
            }
        });
    }
    size
}

/// Formats a length in whole pixels for an attribute.
pub fn px(length: f64) -> AttrValue {
    format!("{}", length.floor()).into()
}

/// Scrolls only `frame`, until an element is visible with a margin above and below it.
pub fn scroll_into_view(frame: &Element, element: &Element, margin: f64) {
    let (room, area) = (frame.get_bounding_client_rect(), element.get_bounding_client_rect());
    let by = |before: f64, after: f64| before.min(0.0) + after.min(before).max(0.0);
    frame.scroll_by_with_x_and_y(
        by(area.left() - room.left(), area.right() - room.right()),
        by(area.top() - margin - room.top(), area.bottom() + margin - room.bottom()),
    );
}

/// Returns `performance.now()`, in milliseconds.
pub fn now_ms() -> f64 {
    let performance = web_sys::window().and_then(|window| window.performance());
    performance.map_or(0.0, |performance| performance.now())
}

/// Asks a question in the browser's own dialog, and returns whether the user agreed.
pub fn confirm(question: &str) -> bool {
    matches!(web_sys::window().map(|window| window.confirm_with_message(question)), Some(Ok(true)))
}
