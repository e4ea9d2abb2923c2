//! Tracks whether a diagram continues below its canvas. A phone has no scroll bar that would show it.

use web_sys::Element;
use yew::prelude::*;

/// The height of a diagram's bottom margin, in which nothing is left to see.
const MARGIN_H: f64 = 8.0;

/// Returns whether there is more to scroll down to, and the canvas's listener for scrolling.
/// `excess_h` is how much taller the drawing is than the canvas.
#[hook]
pub fn use_more_below(frame: NodeRef, excess_h: f64) -> (bool, Callback<Event>) {
    let has_more = use_state_eq(|| false);
    let set_has_more = has_more.setter();
    let measure = move || {
        // Reading the position forces a layout, which a diagram that fits doesn't need.
        let scrolled =
            || frame.cast::<Element>().map_or(0.0, |frame| f64::from(frame.scroll_top()));
        set_has_more.set(excess_h > MARGIN_H && excess_h - scrolled() > MARGIN_H);
    };

    let on_resize = measure.clone();
    use_effect_with(excess_h, move |_| on_resize());
    (*has_more, Callback::from(move |_| measure()))
}
