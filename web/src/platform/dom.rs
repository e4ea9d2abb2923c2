//! Finds, clicks and measures elements of the document.

use diagram::Size;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{
    Document, Element, HtmlElement, HtmlInputElement, ResizeObserver, ScrollIntoViewOptions,
    ScrollLogicalPosition,
};
use yew::prelude::*;

/// The size that an element is taken to have until it has been measured.
const UNMEASURED_SIZE: Size = Size { w: 900.0, h: 440.0 };

/// Returns the page's document.
pub fn document() -> Option<Document> {
    web_sys::window()?.document()
}

/// Returns the `html` element.
pub fn root_element() -> Option<Element> {
    document()?.document_element()
}

/// Returns the first element that matches `selector`.
pub fn found(selector: &str) -> Option<HtmlElement> {
    document()?.query_selector(selector).ok()??.dyn_into().ok()
}

/// Returns all elements that match `selector`, in document order.
pub fn find_all(selector: &str) -> Vec<Element> {
    root_element().map(|root| descendants(&root, selector)).unwrap_or_default()
}

/// Like [`find_all`], below one element.
pub fn descendants(root: &Element, selector: &str) -> Vec<Element> {
    let Ok(nodes) = root.query_selector_all(selector) else { return Vec::new() };
    (0..nodes.length()).filter_map(|index| nodes.get(index)).map(JsCast::unchecked_into).collect()
}

/// Returns whether an element matches `selector`.
pub fn matches_selector(element: &Element, selector: &str) -> bool {
    element.matches(selector).unwrap_or(false)
}

/// Returns whether the window matches a media query.
pub fn matches_media(query: &str) -> bool {
    let list = web_sys::window().and_then(|window| window.match_media(query).ok()?);
    list.is_some_and(|list| list.matches())
}

/// Returns the text of the field that an event comes from.
pub fn input_value(event: &Event) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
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
    let size = use_state(|| UNMEASURED_SIZE);
    let set_size = size.setter();

    use_effect_with((frame, is_replaced), move |(frame, _)| {
        let element = frame.cast::<Element>();
        let measured = element.clone();
        let measure = Closure::<dyn FnMut()>::new(move || {
            if let Some(element) = &measured {
                let w = f64::from(element.client_width());
                let h = f64::from(element.client_height());
                set_size.set(Size { w, h });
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
    size
}

/// An element's `onscroll` handler, which is removed when this is dropped.
pub struct ScrollListener {
    element: HtmlElement,
    _handler: Closure<dyn Fn()>,
}

impl ScrollListener {
    /// Calls `onscroll` whenever the element has scrolled.
    pub fn new(element: HtmlElement, onscroll: impl Fn() + 'static) -> ScrollListener {
        let handler = Closure::<dyn Fn()>::new(onscroll);
        element.set_onscroll(Some(handler.as_ref().unchecked_ref()));
        ScrollListener { element, _handler: handler }
    }
}

impl Drop for ScrollListener {
    fn drop(&mut self) {
        self.element.set_onscroll(None);
    }
}

/// Formats a length in whole pixels for an attribute.
pub fn px(length: f64) -> AttrValue {
    format!("{}", length.floor()).into()
}

/// Scrolls only `frame`, until an element is visible with a margin above and below it.
pub fn scroll_into_view(frame: &Element, element: &Element, margin: f64) {
    let view = frame.get_bounding_client_rect();
    let area = element.get_bounding_client_rect();
    frame.scroll_by_with_x_and_y(
        scroll_distance(area.left() - view.left(), area.right() - view.right()),
        scroll_distance(area.top() - margin - view.top(), area.bottom() + margin - view.bottom()),
    );
}

/// Returns how far to scroll along one axis, given the offsets of an element's edges from the view's.
/// If the element doesn't fit, its start stays visible.
fn scroll_distance(start_offset: f64, end_offset: f64) -> f64 {
    start_offset.min(0.0) + end_offset.min(start_offset).max(0.0)
}

/// Scrolls an element's ancestors as little as it takes to show it.
pub fn scroll_to_nearest(element: &Element) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// Like [`scroll_to_nearest`], for the first element that matches `selector`.
pub fn scroll_to_first(selector: &str) {
    if let Some(element) = found(selector) {
        scroll_to_nearest(&element);
    }
}

/// Returns `performance.now()`, in milliseconds.
pub fn now_ms() -> f64 {
    let performance = web_sys::window().and_then(|window| window.performance());
    performance.map_or(0.0, |performance| performance.now())
}

/// Asks a question in the browser's own dialog, and returns whether the user agreed.
pub fn confirm(question: &str) -> bool {
    web_sys::window().is_some_and(|window| window.confirm_with_message(question).unwrap_or(false))
}
