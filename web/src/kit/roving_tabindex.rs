//! Arrow-key navigation for lists in which only one button is a tab stop (roving tabindex).

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Moves focus to the previous or next button in the list when an arrow key is pressed.
///
/// The list is the ancestor with `data-roving`, or else the nearest list element. From a tab stop
/// that contains buttons, Down leads to the first of them.
pub fn move_focus(event: KeyboardEvent) {
    let back = match event.key().as_str() {
        "ArrowUp" | "ArrowLeft" => true,
        "ArrowDown" | "ArrowRight" => false,
        _ => return,
    };
    let Some(button) = event.target_dyn_into::<Element>() else { return };
    let closest = |selector| button.closest(selector).ok().flatten();
    let list = closest("[data-roving]").or_else(|| closest("ol, pre, dl"));
    let Some(all) = list.and_then(|list| list.query_selector_all("button").ok()) else { return };
    let at = (0..all.length()).find(|at| all.item(*at).as_ref() == Some(button.as_ref()));
    let next = match at {
        Some(at) if back => at.checked_sub(1),
        Some(at) => Some(at + 1),
        None if event.key() == "ArrowDown" => {
            (0..all.length()).find(|at| button.contains(all.item(*at).as_ref()))
        }
        None => None,
    };
    if let Some(next) = next.and_then(|at| all.item(at)?.dyn_into::<HtmlElement>().ok()) {
        event.prevent_default();
        // Focusing a button can't fail.
        let _ = next.focus();
    }
}
